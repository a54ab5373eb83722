from typing import Any

import _world


class _Hash:
    def __init__(self, name: str, data: Any) -> None:
        self.name = name
        self._data = b""
        self.update(data)

    def update(self, data: Any, /) -> None:
        if isinstance(data, str):
            raise TypeError("Strings must be encoded before hashing")
        if not isinstance(data, bytes):
            raise TypeError("object supporting the buffer API required")
        self._data += data

    def digest(self) -> bytes:
        return _world.digest(self.name, self._data)

    def hexdigest(self) -> str:
        return self.digest().hex()

    def copy(self) -> "_Hash":
        return _Hash(self.name, self._data)


def new(name: str, data: Any = b"", *, usedforsecurity: bool = True) -> _Hash:
    if name.lower() not in ("md5", "sha1", "sha256", "sha512"):
        _world.gap(f"the hash function {name}")
    return _Hash(name.lower(), data)


def md5(string: Any = b"", *, usedforsecurity: bool = True) -> _Hash:
    return _Hash("md5", string)


def sha1(string: Any = b"", *, usedforsecurity: bool = True) -> _Hash:
    return _Hash("sha1", string)


def sha256(string: Any = b"", *, usedforsecurity: bool = True) -> _Hash:
    return _Hash("sha256", string)


def sha512(string: Any = b"", *, usedforsecurity: bool = True) -> _Hash:
    return _Hash("sha512", string)
