# Apart from contextlib, so that only a program that uses it has it in its state.
from typing import Any

_NO_ERROR = (None, None, None)


class ExitStack:
    def __init__(self) -> None:
        self._exits: list = []

    def __enter__(self) -> Any:
        return self

    def enter_context(self, cm: Any) -> Any:
        leave = type(cm).__exit__
        entered = type(cm).__enter__(cm)
        self._exits.append(lambda *error: leave(cm, *error))
        return entered

    def push(self, exit: Any) -> Any:
        self._exits.append(exit.__exit__ if hasattr(type(exit), "__exit__") else exit)
        return exit

    def callback(self, callback: Any, /, *args: Any, **named: Any) -> Any:
        def leave(*error: Any) -> None:
            callback(*args, **named)

        self._exits.append(leave)
        return callback

    def pop_all(self) -> Any:
        other = ExitStack()
        other._exits, self._exits = self._exits, []
        return other

    def close(self) -> None:
        self.__exit__(*_NO_ERROR)

    def __exit__(self, *error: Any) -> bool:
        last = _LastError(error)
        while self._exits:
            with last:
                if self._exits.pop()(*last.error):
                    last.error = _NO_ERROR
        if last.error[1] is not error[1] and last.error[1] is not None:
            raise last.error[1]
        return error[0] is not None and last.error[0] is None


# Catches an exception with its class and traceback, which the next exit is given.
class _LastError:
    def __init__(self, error: tuple) -> None:
        self.error = error

    def __enter__(self) -> None:
        pass

    def __exit__(self, *error: Any) -> bool:
        if error[0] is not None:
            self.error = error
        return True
