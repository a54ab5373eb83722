# The Gregorian calendar, and dates as text. Days and microseconds count from the start of 1970.
from typing import Any

from _world import gap, kind

_MONTHS = "January February March April May June July August September October November December"
_WEEKDAYS = "Thursday Friday Saturday Sunday Monday Tuesday Wednesday"


def _check(name: str, value: Any, least: int, most: int) -> None:
    if not isinstance(value, int):
        raise TypeError(f"'{kind(value)}' object cannot be interpreted as an integer")
    if not least <= value <= most:
        raise ValueError("day is out of range for month" if name == "day" else f"{name} must be in {least}..{most}")


# Years begin in March here, so that a leap day comes last. `month` may be 13.
def _first_of(year: int, month: int) -> int:
    year -= month < 3
    return year * 365 + year // 4 - year // 100 + year // 400 + (153 * ((month + 9) % 12) + 2) // 5 - 719_468


def days(year: int, month: int, day: int) -> int:
    if not (isinstance(year, int) and 1000 <= year <= 9999):
        gap(f"the year {year!r}")
    _check("month", month, 1, 12)
    _check("day", day, 1, _first_of(year, month + 1) - _first_of(year, month))
    return _first_of(year, month) + day - 1


def time(hour: int, minute: int, second: int, microsecond: int) -> int:
    _check("hour", hour, 0, 23)
    _check("minute", minute, 0, 59)
    _check("second", second, 0, 59)
    _check("microsecond", microsecond, 0, 999_999)
    return ((hour * 60 + minute) * 60 + second) * 1_000_000 + microsecond


def date(days: int) -> tuple:
    year = 1971 + days * 400 // 146_097
    while _first_of(year, 1) > days:
        year -= 1
    month = 1 + (days - _first_of(year, 1)) // 31
    if month < 12 and _first_of(year, month + 1) <= days:
        month += 1
    return year, month, days - _first_of(year, month) + 1


def fields(at: int) -> tuple:
    seconds = at // 1_000_000
    return (*date(seconds // 86_400), seconds // 3600 % 24, seconds // 60 % 60, seconds % 60, at % 1_000_000)


def strftime(format: str, at: int, zone: Any) -> str:
    year, month, day, hour, minute, second, microsecond = fields(at)
    numbers = {"Y": year, "y": year % 100, "m": month, "d": day, "H": hour, "M": minute, "S": second}
    texts = []
    for part in format.split("%%"):
        text, *coded = part.replace("%F", "%Y-%m-%d").replace("%T", "%H:%M:%S").split("%")
        for piece in coded:
            code = piece[:1]
            if code in numbers:
                text += f"{numbers[code]:02}"
            elif code == "f":
                text += f"{microsecond:06}"
            elif code in ("B", "b"):
                text += _MONTHS.split()[month - 1][: 9 if code == "B" else 3]
            elif code in ("A", "a"):
                text += _WEEKDAYS.split()[at // 86_400_000_000 % 7][: 9 if code == "A" else 3]
            elif code not in ("Z", "z"):
                gap(f"%{code} in strftime()")
            elif zone is not None:
                text += str(zone) if code == "Z" else zone._suffix().replace(":", "")
            text += piece[1:]
        texts.append(text)
    return "%".join(texts)


# Reads what isoformat() writes. Returns the seven fields, and the zone in minutes or None.
def read(text: str) -> list:
    if not isinstance(text, str):
        raise TypeError("fromisoformat: argument must be str")
    minutes = None
    shape = "".join(["0" if letter in "0123456789" else letter for letter in text]).replace(" ", "T")
    if shape[19:].endswith("Z"):
        minutes, shape = 0, shape[:-1]
    elif shape[19:].endswith(("+00:00", "-00:00")):
        minutes, shape = int(text[-6] + "1") * (int(text[-5:-3]) * 60 + int(text[-2:])), shape[:-6]
    if len(shape) not in (10, 16, 19, 23, 26) or not "0000-00-00T00:00:00.000000".startswith(shape):
        gap(f"fromisoformat({text!r})")
    full = text[: len(shape)] + "0" * 16
    return [
        *[int(full[at:end]) for at, end in ((0, 4), (5, 7), (8, 10), (11, 13), (14, 16), (17, 19), (20, 26))],
        minutes,
    ]
