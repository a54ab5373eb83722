from typing import Any

import _world


def sleep(seconds: float, /) -> None:
    if not isinstance(seconds, (int, float)):
        raise TypeError(f"'{_world.kind(seconds)}' object cannot be interpreted as an integer")
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    _world.sleep(seconds)


def time() -> float:
    return _world.call("now")


def monotonic() -> float:
    return _world.call("monotonic")


def time_ns() -> int:
    return int(time() * 1e9)


def monotonic_ns() -> int:
    return int(monotonic() * 1e9)


class struct_time:
    def __init__(self, moment: Any) -> None:
        self._moment = moment
        self.tm_year, self.tm_mon, self.tm_mday = moment.year, moment.month, moment.day
        self.tm_hour, self.tm_min, self.tm_sec = moment.hour, moment.minute, moment.second
        self.tm_wday = moment.weekday()
        self.tm_yday = (moment - moment.replace(month=1, day=1)).days + 1

    def _as_tuple(self, *others: Any) -> Any:
        _world.gap("time.struct_time as a tuple")

    __eq__ = __getitem__ = __hash__ = __iter__ = __len__ = __lt__ = __repr__ = _as_tuple


def gmtime(seconds: float | None = None, /) -> struct_time:
    import datetime

    whole = (time() if seconds is None else seconds) // 1
    return struct_time(datetime.datetime.fromtimestamp(whole, datetime.timezone.utc))


def strftime(format: str, moment: struct_time | None = None, /) -> str:
    is_known = moment is None or isinstance(moment, struct_time) and "%Z" not in format
    if not is_known or "%f" in format:
        _world.gap("this use of time.strftime()")
    return (gmtime() if moment is None else moment)._moment.strftime(format)


perf_counter = monotonic
perf_counter_ns = monotonic_ns
