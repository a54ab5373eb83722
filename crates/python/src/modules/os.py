from typing import Any

import _world


# The environment is empty, so programs get their defaults.
class _Environ:
    def get(self, key: str, default: Any = None) -> Any:
        if not isinstance(key, str):
            raise TypeError("str expected, not " + _world.kind(key))
        _world.note_unset(key)
        return default

    def __getitem__(self, key: str) -> str:
        self.get(key)
        raise KeyError(key)

    def __contains__(self, key: str) -> bool:
        return self.get(key) is not None

    def __len__(self) -> int:
        return 0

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
