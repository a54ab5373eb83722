from inspect import iscoroutinefunction  # noqa: F401
