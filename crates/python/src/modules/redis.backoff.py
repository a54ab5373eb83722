# Jitter takes its least value.


class ConstantBackoff:
    def __init__(self, backoff: float) -> None:
        self._backoff = backoff

    def compute(self, failures: int) -> float:
        return self._backoff


class NoBackoff(ConstantBackoff):
    def __init__(self) -> None:
        self._backoff = 0


class ExponentialBackoff:
    _least_share = 1.0

    def __init__(self, cap: float = 0.512, base: float = 0.008) -> None:
        self._cap = cap
        self._base = base

    def compute(self, failures: int) -> float:
        return min(self._cap, self._base * 2.0**failures) * self._least_share


class EqualJitterBackoff(ExponentialBackoff):
    _least_share = 0.5


class FullJitterBackoff(ExponentialBackoff):
    _least_share = 0.0


class ExponentialWithJitterBackoff(FullJitterBackoff): ...
