from _world import kind

_FIRST_62 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"


def _encode(data: bytes, letters: str) -> bytes:
    if not isinstance(data, bytes):
        raise TypeError(f"a bytes-like object is required, not '{kind(data)}'")
    digits, text = data.hex(), ""
    for at in range(0, len(digits), 6):
        group = digits[at : at + 6]
        number = int((group + "0000")[:6], 16)
        four = "".join([letters[number // place % 64] for place in (262144, 4096, 64, 1)])
        text += (four[: len(group) // 2 + 1] + "==")[:4]
    return text.encode()


def b64encode(s: bytes) -> bytes:
    return _encode(s, _FIRST_62 + "+/")


def urlsafe_b64encode(s: bytes) -> bytes:
    return _encode(s, _FIRST_62 + "-_")
