from typing import Any

import _world
from logging import Formatter


class NullHandler:
    def setLevel(self, level: int | str) -> None:
        if not isinstance(level, int) and level not in "NOTSET DEBUG INFO WARN WARNING ERROR FATAL CRITICAL".split():
            _world.gap(f"the level {level!r}")

    def setFormatter(self, fmt: Any) -> None:
        if fmt is not None and not isinstance(fmt, Formatter):
            _world.gap("a formatter of the program's own")
