# Each result grows with random(), so the world reaches both ends of a range by giving numbers near 0 and near 1.
from typing import Any

import _world


def random() -> float:
    return _world.call("random")


def uniform(a: float, b: float) -> float:
    return a + (b - a) * random()


def _below(count: int) -> int:
    return min(int(random() * count), count - 1)


def randrange(start: int, stop: Any = None, step: int = 1) -> int:
    if stop is None and step == 1:
        start, stop = 0, start
    if not (isinstance(start, int) and isinstance(stop, int) and isinstance(step, int) and step > 0):
        _world.gap("a random integer with these bounds")
    if stop <= start:
        raise ValueError(f"empty range for randrange() ({start}, {stop}, {stop - start})")
    return start + step * _below((stop - start + step - 1) // step)


def randint(a: int, b: int) -> int:
    return randrange(a, b + 1)


def choice(seq: Any) -> Any:
    if len(seq) == 0:
        raise IndexError("Cannot choose from an empty sequence")
    return seq[_below(len(seq))]


def choices(population: Any, *, k: int = 1) -> list:
    return [choice(population) for _ in range(k)]


def sample(population: Any, k: int) -> list:
    if not isinstance(population, (list, tuple, str)):
        _world.gap("random.sample() of a " + _world.kind(population))
    if not 0 <= k <= len(population):
        raise ValueError("Sample larger than population or is negative")
    left = list(population)
    return [left.pop(_below(len(left))) for _ in range(k)]


def shuffle(x: list) -> None:
    for at, item in enumerate(sample(x, len(x))):
        x[at] = item


def getrandbits(k: int, /) -> int:
    if k < 0:
        raise ValueError("number of bits must be non-negative")
    return int("0" + _world.unique((k + 3) // 4), 16) >> (-k % 4)
