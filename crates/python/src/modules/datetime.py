# Local time is UTC. A moment is kept as microseconds since the start of 1970, on the clock of its own zone.
from typing import Any

import _calendar
import _world

_SECOND = 1_000_000
_DAY = 86_400 * _SECOND


class _Ordered:
    _key: Any

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Ordered) and self._key() == other._key()

    def __hash__(self) -> int:
        return hash(self._key())

    def _minus(self, other: Any) -> int:
        if not isinstance(other, _Ordered) or self._key()[0] != other._key()[0]:
            if isinstance(self, datetime) and isinstance(other, datetime):
                raise TypeError("can't compare offset-naive and offset-aware datetimes")
            raise TypeError(f"can't compare datetime.{_world.kind(self)} to {_world.kind(other)}")
        return self._key()[1] - other._key()[1]

    def __lt__(self, other: Any) -> bool:
        return self._minus(other) < 0

    def __le__(self, other: Any) -> bool:
        return self._minus(other) <= 0

    def __gt__(self, other: Any) -> bool:
        return self._minus(other) > 0

    def __ge__(self, other: Any) -> bool:
        return self._minus(other) >= 0


class timedelta(_Ordered):
    def __init__(
        self,
        days: float = 0,
        seconds: float = 0,
        microseconds: float = 0,
        milliseconds: float = 0,
        minutes: float = 0,
        hours: float = 0,
        weeks: float = 0,
    ) -> None:
        counts = (microseconds, milliseconds, seconds, minutes, hours, days, weeks)
        whole, rest = 0, 0.0
        for count, unit in zip(counts, (1, 1000, _SECOND, 60 * _SECOND, 3600 * _SECOND, _DAY, 7 * _DAY)):
            if not isinstance(count, (int, float)):
                raise TypeError("unsupported type for timedelta component: " + _world.kind(count))
            if count:
                part = (count - int(count)) * unit
                whole, rest = whole + int(count) * unit + int(part), rest + (part - int(part))
        # Half a microsecond goes to the even neighbour.
        self._length = whole - whole % 2 + round(rest + whole % 2)
        if abs(self._length) >= 999_999_999 * _DAY:
            _world.gap("so long a timedelta")

    def _key(self) -> tuple:
        return "length", self._length

    @property
    def days(self) -> int:
        return self._length // _DAY

    @property
    def seconds(self) -> int:
        return self._length % _DAY // _SECOND

    @property
    def microseconds(self) -> int:
        return self._length % _SECOND

    def total_seconds(self) -> float:
        return self._length / _SECOND

    def __bool__(self) -> bool:
        return self._length != 0

    def __neg__(self) -> "timedelta":
        return timedelta(0, 0, -self._length)

    def __abs__(self) -> "timedelta":
        return timedelta(0, 0, abs(self._length))

    def __add__(self, other: Any) -> Any:
        return timedelta(0, 0, self._length + other._length) if isinstance(other, timedelta) else NotImplemented

    def __sub__(self, other: Any) -> Any:
        return self + -other if isinstance(other, timedelta) else NotImplemented

    def __mul__(self, other: Any) -> Any:
        return timedelta(0, 0, self._length * other) if isinstance(other, (int, float)) else NotImplemented

    __rmul__ = __mul__

    def __truediv__(self, other: Any) -> Any:
        return self._length / other._length if isinstance(other, timedelta) else timedelta(0, 0, self._length / other)

    def __floordiv__(self, other: Any) -> Any:
        if isinstance(other, int):
            return timedelta(0, 0, self._length // other)
        return self._length // other._length if isinstance(other, timedelta) else NotImplemented

    def __str__(self) -> str:
        days = f"{self.days} day{'' if abs(self.days) == 1 else 's'}, " if self.days else ""
        fraction = f".{self.microseconds:06}" if self.microseconds else ""
        return f"{days}{self.seconds // 3600}:{self.seconds // 60 % 60:02}:{self.seconds % 60:02}{fraction}"

    def __repr__(self) -> str:
        parts = [f"{name}={getattr(self, name)}" for name in ("days", "seconds", "microseconds") if getattr(self, name)]
        return f"datetime.timedelta({', '.join(parts) or 0})"


class timezone:
    utc: "timezone"

    def __init__(self, offset: timedelta) -> None:
        if offset._length % (60 * _SECOND) or abs(offset._length) >= _DAY:
            _world.gap(f"a time zone of {offset}")
        self._offset = offset._length

    def __eq__(self, other: object) -> bool:
        return isinstance(other, timezone) and self._offset == other._offset

    def __repr__(self) -> str:
        return f"datetime.timezone({timedelta(0, 0, self._offset)!r})" if self._offset else "datetime.timezone.utc"

    def _suffix(self) -> str:
        minutes = abs(self._offset) // (60 * _SECOND)
        return f"{'-' if self._offset < 0 else '+'}{minutes // 60:02}:{minutes % 60:02}"

    def __str__(self) -> str:
        return "UTC" + self._suffix() if self._offset else "UTC"


UTC = timezone.utc = timezone(timedelta())


class date(_Ordered):
    def __init__(self, year: int, month: int, day: int) -> None:
        self._at = _calendar.days(year, month, day) * _DAY

    @classmethod
    def today(cls) -> Any:
        return cls.fromtimestamp(_world.call("now"))

    @classmethod
    def fromtimestamp(cls, timestamp: float) -> Any:
        return datetime.fromtimestamp(timestamp).date()

    def _key(self) -> tuple:
        return "day", self._at

    @property
    def year(self) -> int:
        return _calendar.date(self._at // _DAY)[0]

    @property
    def month(self) -> int:
        return _calendar.date(self._at // _DAY)[1]

    @property
    def day(self) -> int:
        return _calendar.date(self._at // _DAY)[2]

    def weekday(self) -> int:
        return (self._at // _DAY + 3) % 7

    def __add__(self, other: Any) -> Any:
        return date(*_calendar.date(self._at // _DAY + other.days)) if isinstance(other, timedelta) else NotImplemented

    def __radd__(self, other: Any) -> Any:
        return self + other

    def __sub__(self, other: Any) -> Any:
        if isinstance(other, timedelta):
            return self + (-other if isinstance(self, datetime) else timedelta(-other.days))
        if type(other) is not type(self):
            return NotImplemented
        if self._key()[0] != other._key()[0]:
            raise TypeError("can't subtract offset-naive and offset-aware datetimes")
        return timedelta(0, 0, self._minus(other))

    def strftime(self, format: str) -> str:
        return _calendar.strftime(format, self._at, getattr(self, "tzinfo", None))

    def isoformat(self) -> str:
        return self.strftime("%F")

    def __format__(self, spec: str) -> str:
        return self.strftime(spec) if spec else str(self)

    def __str__(self) -> str:
        return self.isoformat()

    def __repr__(self) -> str:
        return f"datetime.date{_calendar.date(self._at // _DAY)}"


class datetime(date):
    def __init__(
        self,
        year: int,
        month: int,
        day: int,
        hour: int = 0,
        minute: int = 0,
        second: int = 0,
        microsecond: int = 0,
        tzinfo: timezone | None = None,
    ) -> None:
        self._at = _calendar.days(year, month, day) * _DAY + _calendar.time(hour, minute, second, microsecond)
        self.tzinfo = tzinfo
        if tzinfo is not None and not isinstance(tzinfo, timezone):
            _world.gap("this kind of time zone")

    @classmethod
    def now(cls, tz: timezone | None = None) -> "datetime":
        return cls.fromtimestamp(_world.call("now"), tz)

    @classmethod
    def utcnow(cls) -> "datetime":
        return cls.now()

    @classmethod
    def fromtimestamp(cls, timestamp: float, tz: timezone | None = None) -> "datetime":
        return datetime(1970, 1, 1, tzinfo=tz) + timedelta(0, timestamp, 0 if tz is None else tz._offset)

    @classmethod
    def utcfromtimestamp(cls, timestamp: float) -> "datetime":
        return cls.fromtimestamp(timestamp)

    @classmethod
    def fromisoformat(cls, text: str, /) -> "datetime":
        *fields, minutes = _calendar.read(text)
        return datetime(*fields).replace(tzinfo=None if minutes is None else timezone(timedelta(minutes=minutes)))

    def _key(self) -> tuple:
        return ("naive", self._at) if self.tzinfo is None else ("aware", self._at - self.tzinfo._offset)

    @property
    def hour(self) -> int:
        return _calendar.fields(self._at)[3]

    @property
    def minute(self) -> int:
        return _calendar.fields(self._at)[4]

    @property
    def second(self) -> int:
        return _calendar.fields(self._at)[5]

    @property
    def microsecond(self) -> int:
        return self._at % _SECOND

    def timestamp(self) -> float:
        return self._key()[1] / _SECOND

    def date(self) -> Any:
        return date(*_calendar.date(self._at // _DAY))

    def replace(self, **changes: Any) -> "datetime":
        names = ("year", "month", "day", "hour", "minute", "second", "microsecond", "tzinfo")
        old: Any = (*_calendar.fields(self._at), self.tzinfo)
        return datetime(**{**dict(zip(names, old)), **changes})

    def astimezone(self, tz: timezone) -> "datetime":
        return datetime(1970, 1, 1, tzinfo=tz) + timedelta(0, 0, self._key()[1] + tz._offset)

    def __add__(self, other: Any) -> Any:
        if not isinstance(other, timedelta):
            return NotImplemented
        return datetime(*_calendar.fields(self._at + other._length), tzinfo=self.tzinfo)  # type: ignore[misc]

    def isoformat(self, sep: str = "T", timespec: str = "auto") -> str:
        if timespec == "auto":
            timespec = "microseconds" if self.microsecond else "seconds"
        length = {"hours": 2, "minutes": 5, "seconds": 8, "milliseconds": 12, "microseconds": 15}.get(timespec)
        if length is None:
            raise ValueError("Unknown timespec value")
        zone = "" if self.tzinfo is None else self.tzinfo._suffix()
        return self.strftime("%F") + sep + self.strftime("%T.%f")[:length] + zone

    def __str__(self) -> str:
        return self.isoformat(" ")

    def __repr__(self) -> str:
        fields = _calendar.fields(self._at)
        shown = fields if fields[6] else fields[:6] if fields[5] else fields[:5]
        return "datetime.datetime" + str(shown)[:-1] + (")" if self.tzinfo is None else f", tzinfo={self.tzinfo!r})")
