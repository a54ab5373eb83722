from typing import Any


class JSONDecodeError(ValueError):
    def __init__(self, msg: str, doc: str, pos: int) -> None:
        self.msg = msg
        self.doc = doc
        self.pos = pos
        lines = doc[:pos].split("\n")
        self.lineno = len(lines)
        self.colno = len(lines[-1]) + 1
        self.args = (f"{msg}: line {self.lineno} column {self.colno} (char {pos})",)


class decoder:
    JSONDecodeError = JSONDecodeError


def dumps(
    obj: Any,
    *,
    ensure_ascii: bool = True,
    allow_nan: bool = True,
    indent: int | str | None = None,
    separators: Any = None,
    default: Any = None,
    sort_keys: bool = False,
) -> str:
    from _json_writer import Writer

    return Writer(ensure_ascii, allow_nan, indent, separators, default, sort_keys).text(obj, ())


def loads(s: str | bytes) -> Any:
    import _json_reader

    return _json_reader.read(s)
