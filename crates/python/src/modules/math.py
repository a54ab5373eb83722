from typing import Any

import _world

e = 2.718281828459045
pi = 3.141592653589793
inf = float("inf")
nan = float("nan")


def _real(x: Any) -> Any:
    if x is None or isinstance(x, (str, bytes, list, tuple, dict)):
        raise TypeError("must be real number, not " + _world.kind(x))
    if not isinstance(x, (int, float)):
        _world.gap("math with a " + _world.kind(x))
    return x


def trunc(x: float, /) -> int:
    return int(_real(x))


def floor(x: float, /) -> int:
    return trunc(x) - 1 if trunc(x) > x else trunc(x)


def ceil(x: float, /) -> int:
    return trunc(x) + 1 if trunc(x) < x else trunc(x)


def fabs(x: float, /) -> float:
    return abs(float(_real(x)))


def pow(x: float, y: float, /) -> float:
    if _real(x) <= 0:
        _world.gap("math.pow() of a number that is not positive")
    return float(x) ** float(_real(y))


def sqrt(x: float, /) -> float:
    return _in_domain("sqrt", x, _real(x) >= 0)


def exp(x: float, /) -> float:
    if 709.782712893384 < _real(x) < inf:
        raise OverflowError("math range error")
    return _world.math("exp", float(x))


def log(x: float, base: float | None = None, /) -> float:
    return _in_domain("log", x, _real(x) > 0) / (1 if base is None else log(base))


def _in_domain(name: str, x: float, is_inside: bool) -> float:
    if not is_inside and not isnan(x):
        raise ValueError("math domain error")
    return _world.math(name, float(x))


def isnan(x: float, /) -> bool:
    return _real(x) != x


def isinf(x: float, /) -> bool:
    return fabs(x) == inf


def isfinite(x: float, /) -> bool:
    return fabs(x) < inf
