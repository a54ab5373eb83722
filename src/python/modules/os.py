from typing import Any

import _world


# Returns the names and values of the environment, in turn.
def _texts() -> list:
    return _environment or []  # type: ignore[name-defined]  # noqa: F821


# Programs get their defaults, unless a search tries another value.
class _Environ:
    def get(self, key: str, default: Any = None) -> Any:
        if not isinstance(key, str):
            raise TypeError("str expected, not " + _world.kind(key))
        texts = _texts()
        for at in range(0, len(texts), 2):
            if texts[at] == key:
                return texts[at + 1]
        return default

    def __getitem__(self, key: str) -> str:
        if key not in self:
            raise KeyError(key)
        return self.get(key)

    def __contains__(self, key: str) -> bool:
        return self.get(key) is not None

    def __len__(self) -> int:
        return len(_texts()) // 2

    def __setitem__(self, key: str, value: str) -> None:
        _world.gap("changing os.environ")


environ = _Environ()
getenv = environ.get


def getpid() -> int:
    return _world.call("pid")


def urandom(size: int, /) -> bytes:
    if size < 0:
        raise ValueError("negative argument not allowed")
    return bytes.fromhex(_world.unique(2 * size))
