import hashlib
from typing import Any

from _world import kind


class HMAC:
    def __init__(self, key: bytes, msg: Any = None, digestmod: Any = "") -> None:
        if not isinstance(key, bytes):
            raise TypeError(f"key: expected bytes or bytearray, but got '{kind(key)}'")
        if not digestmod:
            raise TypeError("Missing required parameter 'digestmod'.")
        self._name = digestmod if isinstance(digestmod, str) else digestmod().name
        block = 128 if self._name.lower() == "sha512" else 64
        key = hashlib.new(self._name, key).digest() if len(key) > block else key
        self._key = key + b"\0" * (block - len(key))
        self._inner = self._keyed(0x36)
        if msg is not None:
            self.update(msg)

    def _keyed(self, pad: int) -> Any:
        return hashlib.new(self._name, bytes([byte ^ pad for byte in self._key]))

    def update(self, msg: bytes) -> None:
        self._inner.update(msg)

    def digest(self) -> bytes:
        outer = self._keyed(0x5C)
        outer.update(self._inner.digest())
        return outer.digest()

    def hexdigest(self) -> str:
        return self.digest().hex()


new = HMAC


def compare_digest(a: Any, b: Any, /) -> bool:
    if kind(a) != kind(b) or not isinstance(a, (str, bytes)):
        raise TypeError("compare_digest() needs two strings or two bytes objects")
    if isinstance(a, str) and len((a + b).encode()) != len(a + b):
        raise TypeError("comparing strings with non-ASCII characters is not supported")
    return a == b
