"""The first process. It prepares everything that workers share, forks them, and cleans up when Faultline ends."""

from __future__ import annotations

import contextlib
import gc
import io
import os
import resource
import signal
import sys
import tempfile
import warnings

from . import bank, calls, chance, clocks, environment, guard, identity, libraries, limits, link, loop, sockets
from . import threads, tls
from .worker import Worker

IMPORT_SECONDS = 120.0


def serve(text: str, file: str | None) -> None:
    address = os.path.join(tempfile.mkdtemp(prefix="faultline-"), "socket")
    if os.fork():
        _clean_up_after(address)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # The system then reaps the forks.
    open_files = resource.getrlimit(resource.RLIMIT_NOFILE)[0]
    _isolate()
    limits.start_timers(IMPORT_SECONDS, IMPORT_SECONDS)
    versions = libraries.prepare(text, file and os.path.dirname(file))
    worker = Worker(text, file)
    link.send({"address": address, "versions": versions, "open_files": open_files if open_files > 0 else 1 << 20})
    while True:
        # Collections would come at other moments in each replay, and copy every page of the fork.
        gc.disable()
        gc.freeze()
        limits.stop_timers()
        message = link.receive() or link.leave()
        if "Import" in message:
            limits.start_timers(IMPORT_SECONDS, IMPORT_SECONDS)
            libraries.import_all(message["Import"])
        elif link.fork(message["Fork"]):
            calls.begin()
            worker.serve()


def _clean_up_after(address: str) -> None:
    """Waits until Faultline has ended in whatever way. Then removes the socket, and ends every process."""
    os.close(link.DESCRIPTOR)
    os.close(0)
    # Standard output is a second connection, on which nothing is ever sent.
    with contextlib.suppress(OSError):
        os.read(1, 1)
    with contextlib.suppress(OSError):
        os.remove(address)
    with contextlib.suppress(OSError):
        os.rmdir(os.path.dirname(address))
    os.killpg(0, signal.SIGKILL)


def _isolate() -> None:
    """Replaces everything by which the program could reach or see the real world."""
    nothing = os.open(os.devnull, os.O_RDWR)
    for descriptor in (0, 1, 2):
        os.dup2(nothing, descriptor)
    sys.stdout = sys.stderr = io.TextIOWrapper(calls.Output(), "utf-8", "backslashreplace", write_through=True)
    warnings.simplefilter("ignore")
    for part in (environment, limits, threads, clocks, chance, identity, tls, sockets, loop, bank, guard):
        part.install()
