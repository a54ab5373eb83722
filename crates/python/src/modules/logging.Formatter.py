import _world


class Formatter:
    def __init__(self, fmt: str | None = None, datefmt: str | None = None) -> None:
        # CPython refuses a format without a valid field.
        if fmt and not (isinstance(fmt, str) and "%(message)s" in fmt):
            _world.gap("a Formatter without %(message)s")
