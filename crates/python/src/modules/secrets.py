from typing import Any

import _world


def token_hex(nbytes: int | None = None) -> str:
    if nbytes is not None and nbytes < 0:
        raise ValueError("negative argument not allowed")
    return _world.unique(64 if nbytes is None else 2 * nbytes)


def token_bytes(nbytes: int | None = None) -> bytes:
    return bytes.fromhex(token_hex(nbytes))


def token_urlsafe(nbytes: int | None = None) -> str:
    import base64

    return base64.urlsafe_b64encode(token_bytes(nbytes)).decode().rstrip("=")


def randbits(k: int) -> int:
    import random

    return random.getrandbits(k)


def randbelow(exclusive_upper_bound: int) -> int:
    if exclusive_upper_bound <= 0:
        raise ValueError("Upper bound must be positive.")
    return randbits(120) % exclusive_upper_bound


def choice(seq: Any) -> Any:
    if len(seq) == 0:
        raise IndexError("Cannot choose from an empty sequence")
    return seq[randbelow(len(seq))]


def compare_digest(a: Any, b: Any, /) -> bool:
    import hmac

    return hmac.compare_digest(a, b)
