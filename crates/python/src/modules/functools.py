from typing import Any

import _world


def update_wrapper(wrapper: Any, wrapped: Any) -> Any:
    for name in ("__module__", "__name__", "__qualname__", "__doc__"):
        if hasattr(wrapped, name):
            setattr(wrapper, name, getattr(wrapped, name))
    for name, value in getattr(wrapped, "__dict__", {}).items():
        setattr(wrapper, name, value)
    wrapper.__wrapped__ = wrapped
    return wrapper


def wraps(wrapped: Any) -> Any:
    return lambda wrapper: update_wrapper(wrapper, wrapped)


class partial:
    def __init__(self, func: Any, /, *args: Any, **keywords: Any) -> None:
        self.func = func
        self.args = args
        self.keywords = keywords

    def __call__(self, /, *args: Any, **keywords: Any) -> Any:
        return self.func(*self.args, *args, **{**self.keywords, **keywords})


def lru_cache(maxsize: Any = 128) -> Any:
    if callable(maxsize):
        return _cached(maxsize, 128)
    return lambda function: _cached(function, maxsize)


def cache(user_function: Any, /) -> Any:
    return _cached(user_function, None)


def _cached(function: Any, maxsize: int | None) -> Any:
    # The one that was used last comes last.
    results: dict = {}

    def wrapper(*args: Any, **keywords: Any) -> Any:
        # CPython tells f(1) from f(1.0), but not f(1, 2) from f(1.0, 2).
        key = (args, tuple(keywords.items()), len(args) == 1 and not keywords and _world.kind(args[0]) == "int")
        result = results[key] = results.pop(key) if key in results else function(*args, **keywords)
        if maxsize is not None and len(results) > maxsize:
            del results[list(results)[0]]
        return result

    update_wrapper(wrapper, function).cache_clear = results.clear
    return wrapper
