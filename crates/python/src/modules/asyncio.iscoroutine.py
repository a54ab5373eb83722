from typing import Any

import _world


def iscoroutine(obj: Any) -> bool:
    # CPython 3.11 counts a generator, but not the result of map() or zip(), which is a generator here.
    if _world.kind(obj) == "generator":
        _world.gap("asyncio.iscoroutine() of a generator or an iterator")
    return _world.kind(obj) == "coroutine"
