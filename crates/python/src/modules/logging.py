# Nobody reads the log of a simulated worker, so no message is formatted. Handlers and filters of the program's own,
# which could act on a message, are not simulated.
from typing import Any

import _world

# In `extra`, these raise KeyError, but only if the level lets the message through.
_OF_A_RECORD = (
    "args asctime created exc_info exc_text filename funcName levelname levelno lineno message module msecs msg name "
    "pathname process processName relativeCreated stack_info thread threadName"
)

NOTSET, DEBUG, INFO, WARNING, ERROR, CRITICAL = 0, 10, 20, 30, 40, 50


class Logger:
    def __init__(self, name: str) -> None:
        self.name = name

    def debug(
        self,
        msg: Any,
        *args: Any,
        exc_info: Any = None,
        extra: Any = None,
        stack_info: bool = False,
        stacklevel: int = 1,
    ) -> None:
        for name in extra or ():
            if name in _OF_A_RECORD.split():
                _world.gap(f"the reserved name {name!r} in extra=")

    info = warning = warn = error = exception = critical = debug

    def log(self, level: int, msg: Any, *args: Any, **options: Any) -> None:
        self.debug(msg, *args, **options)

    def setLevel(self, level: int | str) -> None:
        pass


_root = Logger("root")
debug = info = warning = warn = error = exception = critical = _root.debug
log = _root.log


def getLogger(name: str | None = None) -> Logger:
    return Logger(name) if name else _root


def basicConfig(
    *, level: Any = None, format: Any = None, datefmt: Any = None, style: str = "%", force: bool = False
) -> None:
    pass
