# json.dumps
from typing import Any

from _world import gap, kind

# Each level takes several of the interpreter's, which has fewer than CPython.
_DEEPEST = 20
_PLAIN = "abcdefghijklmnopqrstuvwxyz0123456789-_:. ABCDEFGHIJKLMNOPQRSTUVWXYZ!#$%&'()*+,/;<=>?@[]^`{|}~"


class Writer:
    def __init__(
        self, ensure_ascii: bool, allow_nan: bool, indent: Any, separators: Any, default: Any, sort_keys: bool
    ) -> None:
        self.ensure_ascii = ensure_ascii
        self.allow_nan = allow_nan
        self.indent = indent if indent is None or isinstance(indent, str) else " " * indent
        self.comma: str = (", " if indent is None else ",") if separators is None else separators[0]
        self.colon: str = ": " if separators is None else separators[1]
        self.default = default
        self.sort_keys = sort_keys

    def text(self, value: Any, parents: tuple) -> str:
        if isinstance(value, str):
            return self.string(value)
        if value is None or isinstance(value, (int, float)):
            return self.scalar(value)
        if any([value is parent for parent in parents]):
            raise ValueError("Circular reference detected")
        if len(parents) >= _DEEPEST:
            gap(f"JSON that is nested more than {_DEEPEST} deep")
        inside = (*parents, value)
        if isinstance(value, (list, tuple)):
            return self.several("[]", [self.text(one, inside) for one in value])
        if isinstance(value, dict):
            keys = sorted(value) if self.sort_keys else value
            return self.several("{}", [self.key(key) + self.colon + self.text(value[key], inside) for key in keys])
        if self.default is None:
            raise TypeError(f"Object of type {kind(value)} is not JSON serializable")
        return self.text(self.default(value), inside)

    def several(self, brackets: str, parts: list) -> str:
        if self.indent is None or not parts:
            return brackets[0] + self.comma.join(parts) + brackets[1]
        lines = "\n" + (self.comma + "\n").join(parts)
        return brackets[0] + lines.replace("\n", "\n" + self.indent) + "\n" + brackets[1]

    def key(self, key: Any) -> str:
        if key is not None and not isinstance(key, (str, int, float)):
            raise TypeError("keys must be str, int, float, bool or None, not " + kind(key))
        return self.string(key if isinstance(key, str) else self.scalar(key))

    def scalar(self, value: Any) -> str:
        text = repr(getattr(value, "value", value)).lower()  # unwraps IntEnums
        if text in ("nan", "inf", "-inf") and not self.allow_nan:
            raise ValueError("Out of range float values are not JSON compliant")
        return text.replace("none", "null").replace("nan", "NaN").replace("inf", "Infinity")

    def string(self, text: str) -> str:
        return '"' + ("".join([self.letter(letter) for letter in text]) if text.strip(_PLAIN) else text) + '"'

    def letter(self, letter: str) -> str:
        at, code = '"\\\n\r\t\b\f'.find(letter), ord(letter)
        if at >= 0:
            return "\\" + '"\\nrtbf'[at]
        if code >= 0x20 and (code < 0x7F or not self.ensure_ascii):
            return letter
        if code < 0x10000:
            return f"\\u{code:04x}"
        return f"\\u{0xD7C0 + code // 0x400:04x}\\u{0xDC00 + code % 0x400:04x}"
