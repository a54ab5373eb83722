from typing import Any

import _world
from functools import partial as _partial


def iscoroutinefunction(obj: Any) -> bool:
    while isinstance(obj, _partial):
        obj = obj.func
    if callable(obj) and hasattr(type(obj), "__getattr__"):
        _world.gap("iscoroutinefunction() of an object with __getattr__")
    return _is_async(obj)  # type: ignore[name-defined]  # noqa: F821


def iscoroutine(object: Any) -> bool:
    return _world.kind(object) == "coroutine"


def isawaitable(object: Any) -> bool:
    return iscoroutine(object) or hasattr(type(object), "__await__")
