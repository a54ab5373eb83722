# A worker has one thread here, so a lock that is held stays held while the worker waits for it.
from typing import Any

import _world


class Lock:
    def __init__(self) -> None:
        self._holds = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1 and not blocking:
            raise ValueError("can't specify a timeout for a non-blocking call")
        if timeout != -1 and timeout < 0:
            raise ValueError("timeout value must be positive")
        if self._holds == 0 or isinstance(self, RLock):
            self._holds += 1
            return True
        if blocking and timeout == -1:
            _world.call("gap", "the worker waits for ever for a threading.Lock that it holds itself")
        if timeout > 0:
            _world.sleep(timeout)
        return False

    def release(self) -> None:
        if self._holds == 0:
            raise RuntimeError(
                "cannot release un-acquired lock" if isinstance(self, RLock) else "release unlocked lock"
            )
        self._holds -= 1

    def locked(self) -> bool:
        return self._holds > 0

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *error: Any) -> None:
        self.release()


class RLock(Lock): ...


_idents: list = []


# Like an address, it differs between workers.
def get_ident() -> int:
    if not _idents:
        _idents.append(0x7F00_0000_0000 + int(_world.unique(9), 16) * 16)
    return _idents[0]
