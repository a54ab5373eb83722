"""Random numbers and random bytes. A generator that the program seeds stays the real one."""

from __future__ import annotations

import hashlib
import itertools
import os
import random
import sys
from typing import Any

from . import calls, frames
from .frames import Builtin, patch

# These use chance only to spread their retries, and get the least value.
_JITTER = ("redis.backoff", "urllib3.util.retry", "stripe._http_client", "stripe.http_client", "tenacity", "backoff")

# These only label their connection pools for metrics.
_LABELS = ("redis.connection", "redis.asyncio.connection")

_constants = itertools.count(1)

_real = random.Random.__mro__[1]
_real_random, _real_bits = vars(_real)["random"], vars(_real)["getrandbits"]
_real_seed, _real_set_state, _real_below = random.Random.seed, random.Random.setstate, vars(random.Random)["_randbelow"]


def can_ask() -> bool:
    """Tells whether the world may be asked. Libraries are imported once for all workers, so they get constants."""
    return calls.is_running and not frames.is_importing_library()


def unique_bytes(count: int) -> bytes:
    if count < 0:
        raise ValueError("negative argument not allowed")
    matters = count and can_ask() and _drawing_module() not in _LABELS
    first = bytes.fromhex(calls.call("unique")) if matters else next(_constants).to_bytes(16, "little")
    return (first + hashlib.shake_128(first).digest(max(0, count - len(first))))[:count]


def _drawing_module() -> str:
    modules = (frames.module_of(frame) for frame in frames.stack())
    return next((it for it in modules if it not in ("random", "secrets", __name__, frames.__name__)), "")


def _is_jitter() -> bool:
    caller = _drawing_module()
    return caller in _JITTER or caller.partition(".")[0] in _JITTER


def _is_seeded(generator: random.Random) -> bool:
    return bool(vars(generator).get("_faultline_seeded"))


def _seed(generator: random.Random, a: Any = None, version: int = 2) -> None:
    vars(generator)["_faultline_seeded"] = a is not None
    _real_seed(generator, 0 if a is None else a, version)


def _set_state(generator: random.Random, state: Any) -> None:
    vars(generator)["_faultline_seeded"] = True
    _real_set_state(generator, state)


def _get_state(generator: random.Random, real: Any = random.Random.getstate) -> Any:
    if not _is_seeded(generator):
        _seed(generator, unique_bytes(16))
    return real(generator)


def _random(generator: random.Random) -> float:
    if _is_seeded(generator) or not can_ask():
        return float(_real_random(generator))
    return 0.0 if _is_jitter() else float(calls.call("random"))


def _below(generator: random.Random, bound: int) -> int:
    """Picks a number below `bound` that grows with the world's, so that the world can try both ends."""
    if _is_seeded(generator):
        return int(_real_below(generator, bound))
    return int(_random(generator) * 2**53) * bound >> 53


def _bits(generator: random.Random, count: int) -> int:
    if _is_seeded(generator) or count <= 0:
        return int(_real_bits(generator, count))
    return int.from_bytes(unique_bytes((count + 7) // 8), "big") >> (-count % 8)


def install() -> None:
    urandom = Builtin(lambda _caller, count, flags=0: unique_bytes(count))
    patch(os, urandom=urandom, getrandom=urandom)
    patch(sys.modules["ssl"], RAND_bytes=urandom)
    patch(random, _urandom=urandom)
    patch(random.Random, seed=_seed, setstate=_set_state, getstate=_get_state)
    patch(random.Random, random=_random, getrandbits=_bits, _randbelow=_below)
    shared = vars(random)["_inst"]
    shared.seed()
    for name in ("seed", "setstate", "getstate", "random", "getrandbits"):
        setattr(random, name, getattr(shared, name))
