from typing import Any

import _world
from logging import NullHandler, StreamHandler


def addHandler(self: Any, hdlr: Any) -> None:
    if not isinstance(hdlr, (NullHandler, StreamHandler)):
        _world.gap("a handler of the program's own")
