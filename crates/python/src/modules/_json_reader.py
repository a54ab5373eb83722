# json.loads. Each function takes the text and a place in it, and returns what it has read and the place after it.
from json import JSONDecodeError
from typing import Any

from _world import gap, kind

# Each level takes several of the interpreter's, which has fewer than CPython.
_DEEPEST = 20
_DIGITS = "0123456789"


def read(text: Any) -> Any:
    if isinstance(text, bytes):
        text = text.decode()
    if not isinstance(text, str):
        raise TypeError("the JSON object must be str, bytes or bytearray, not " + kind(text))
    if text.startswith("\ufeff") or "\0" in text[:4]:
        gap("JSON with a byte order mark, or in UTF-16")
    value, at = _value(text, _skip(text, 0), 0)
    if _skip(text, at) < len(text):
        raise JSONDecodeError("Extra data", text, _skip(text, at))
    return value


def _skip(text: str, at: int, letters: str = " \t\r\n") -> int:
    return len(text) - len(text[at:].lstrip(letters))


def _value(text: str, at: int, depth: int) -> tuple:
    first = text[at : at + 1]
    if first == '"':
        return _string(text, at)
    if first in ("[", "{"):
        return _several(text, _skip(text, at + 1), "]" if first == "[" else "}", depth + 1)
    for word, value in (
        ("true", True),
        ("false", False),
        ("null", None),
        ("NaN", "nan"),
        ("Infinity", "inf"),
        ("-Infinity", "-inf"),
    ):
        if text[at : at + len(word)] == word:
            return float(value) if isinstance(value, str) else value, at + len(word)
    return _number(text, at)


def _number(text: str, start: int) -> tuple:
    at = start + 1 if text[start : start + 1] == "-" else start
    end = whole = at + 1 if text[at : at + 1] == "0" else _skip(text, at, _DIGITS)
    if end == at:
        raise JSONDecodeError("Expecting value", text, start)
    if text[end : end + 1] == "." and _skip(text, end + 1, _DIGITS) > end + 1:
        end = _skip(text, end + 1, _DIGITS)
    if text[end : end + 1] in ("e", "E"):
        at = end + 2 if text[end + 1 : end + 2] in ("+", "-") else end + 1
        if _skip(text, at, _DIGITS) > at:
            end = _skip(text, at, _DIGITS)
    return int(text[start:end]) if end == whole else float(text[start:end]), end


def _several(text: str, at: int, closing: str, depth: int) -> tuple:
    if depth > _DEEPEST:
        gap(f"JSON that is nested more than {_DEEPEST} deep")
    found: Any = [] if closing == "]" else {}
    if text[at : at + 1] == closing:
        return found, at + 1
    while True:
        if closing == "]":
            value, at = _value(text, at, depth)
            found.append(value)
        else:
            if text[at : at + 1] != '"':
                raise JSONDecodeError("Expecting property name enclosed in double quotes", text, at)
            key, at = _string(text, at)
            found[key], at = _value(text, _after(":", text, _skip(text, at)), depth)
        at = _skip(text, at)
        if text[at : at + 1] == closing:
            return found, at + 1
        at = _after(",", text, at)


def _after(sign: str, text: str, at: int) -> int:
    if text[at : at + 1] != sign:
        raise JSONDecodeError(f"Expecting '{sign}' delimiter", text, at)
    return _skip(text, at + 1)


def _string(text: str, start: int) -> tuple:
    found, at = "", start + 1
    while True:
        plain = text[at:].partition('"')[0].partition("\\")[0]
        if plain and min(plain) < " ":
            raise JSONDecodeError(
                "Invalid control character at", text, at + [letter < " " for letter in plain].index(True)
            )
        found, at = found + plain, at + len(plain)
        if text[at:] in ("", "\\"):
            raise JSONDecodeError("Unterminated string starting at", text, start)
        if text[at] == '"':
            return found, at + 1
        letter, at = _escape(text, at)
        found += letter


def _escape(text: str, at: int) -> tuple:
    known = '"\\/nrtbf'.find(text[at + 1])
    if known >= 0:
        return '"\\/\n\r\t\b\f'[known], at + 2
    if text[at + 1] != "u":
        raise JSONDecodeError("Invalid \\escape", text, at)
    code = _code(text, at)
    if not 0xD800 <= code < 0xE000:
        return chr(code), at + 6
    low = _code(text, at + 6) if text[at + 6 : at + 8] == "\\u" else 0
    if code >= 0xDC00 or not 0xDC00 <= low < 0xE000:
        gap("half of a surrogate pair in JSON")
    return chr((code - 0xD7C0) * 0x400 + low - 0xDC00), at + 12


def _code(text: str, at: int) -> int:
    if at + 6 >= len(text) or text[at + 2 : at + 6].strip(_DIGITS + "abcdefABCDEF"):
        raise JSONDecodeError("Invalid \\uXXXX escape", text, at + 1)
    return int(text[at + 2 : at + 6], 16)
