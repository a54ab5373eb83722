from typing import Any

import _world


class UUID:
    def __init__(self, hex: Any = None, bytes: Any = None, *, int: Any = None, version: Any = None) -> None:
        if [hex, bytes, int].count(None) != 2:
            raise TypeError("one of the hex, bytes, bytes_le, fields, or int arguments must be given")
        if bytes is not None:
            if len(bytes) != 16:
                raise ValueError("bytes is not a 16-char string")
            hex = bytes.hex()
        elif int is not None:
            if int < 0:
                raise ValueError("int is out of range (need a 128-bit value)")
            hex = f"{int:032x}"
        digits = hex.replace("urn:", "").replace("uuid:", "").strip("{}").replace("-", "")
        if len(digits) != 32:
            raise ValueError("badly formed hexadecimal UUID string")
        if digits.strip("0123456789abcdefABCDEF"):
            raise ValueError(f"invalid literal for int() with base 16: {digits!r}")
        if version is not None and not 1 <= version <= 5:
            raise ValueError("illegal version number")
        self.hex: str = digits.lower() if version is None else _stamped(digits, str(version)).hex

    @property
    def bytes(self) -> Any:
        return bytes.fromhex(self.hex)

    @property
    def int(self) -> Any:
        return int(self.hex, 16)

    @property
    def version(self) -> Any:
        return int(self.hex[12], 16) if self.hex[16] in "89ab" else None

    def __str__(self) -> str:
        digits = self.hex
        return f"{digits[:8]}-{digits[8:12]}-{digits[12:16]}-{digits[16:20]}-{digits[20:]}"

    def __repr__(self) -> str:
        return f"UUID('{self}')"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, UUID) and self.hex == other.hex

    def __hash__(self) -> Any:
        return hash(self.hex)

    def __lt__(self, other: "UUID") -> bool:
        if not isinstance(other, UUID):
            return NotImplemented
        return self.hex < other.hex


def _stamped(digits: str, version: str) -> UUID:
    return UUID(digits[:12] + version + digits[13:16] + "89ab"[int(digits[16], 16) % 4] + digits[17:32])


def uuid1() -> UUID:
    return _stamped(_world.call("unique"), "1")


def uuid3(namespace: UUID, name: str) -> UUID:
    return _stamped(_world.digest("md5", namespace.bytes + bytes(name, "utf-8")).hex(), "3")


def uuid4() -> UUID:
    return _stamped(_world.call("unique"), "4")


def uuid5(namespace: UUID, name: str) -> UUID:
    return _stamped(_world.digest("sha1", namespace.bytes + bytes(name, "utf-8")).hex(), "5")


NAMESPACE_DNS = UUID("6ba7b8109dad11d180b400c04fd430c8")
NAMESPACE_URL = UUID("6ba7b8119dad11d180b400c04fd430c8")
NAMESPACE_OID = UUID("6ba7b8129dad11d180b400c04fd430c8")
NAMESPACE_X500 = UUID("6ba7b8149dad11d180b400c04fd430c8")
