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


def strftime(format: str, moment: None = None, /) -> str:
    import datetime

    if moment is not None or "%f" in format:
        _world.gap("this use of time.strftime()")
    return datetime.datetime.now(datetime.timezone.utc).strftime(format)


perf_counter = monotonic
perf_counter_ns = monotonic_ns
