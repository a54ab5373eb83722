"""Limits that the operating system enforces, so that they also hold inside code in C.

Past a limit, `faulthandler` writes the stack to Faultline and the process ends. `process.rs` reads the line from it.
"""

from __future__ import annotations

import _signal
import contextlib
import faulthandler
import os
import resource
import signal
import struct
import sys

from . import link

CPU_SECONDS = 2.0
"""Between two calls."""

REAL_SECONDS = 30.0
"""Between two calls. Only a wait that is not simulated takes so long without using the processor."""

MEMORY_BYTES = 1 << 30

ALARMS = (signal.SIGPROF, signal.SIGALRM)

_set_timer = signal.setitimer

# For each processor: its name in the kernel's audit.h, and the number of the system call `socket`.
_SOCKET_CALLS = {"x86_64": (0xC000003E, 41), "aarch64": (0xC00000B7, 198)}


def install() -> None:
    sizes = {resource.RLIMIT_CORE: 0, resource.RLIMIT_DATA: MEMORY_BYTES}
    for limit, most in sizes.items():
        with contextlib.suppress(ValueError, OSError):  # It is lower already.
            resource.setrlimit(limit, (most, most))
    faulthandler.enable(link.DESCRIPTOR, all_threads=False)
    for alarm in ALARMS:
        signal.signal(alarm, signal.SIG_DFL)
        faulthandler.register(alarm, link.DESCRIPTOR, all_threads=False, chain=True)
    # A driver may open its socket in a thread that Python does not know.
    faulthandler.register(signal.SIGSYS, link.DESCRIPTOR, all_threads=True, chain=True)
    with contextlib.suppress(ImportError):
        _forbid_network()


def start_timers(cpu: float = CPU_SECONDS, real: float = REAL_SECONDS) -> None:
    _set_timer(signal.ITIMER_PROF, cpu)
    _set_timer(signal.ITIMER_REAL, real)


def stop_timers() -> None:
    start_timers(0, 0)


def take_alarms(takes: bool) -> None:
    """Lets the alarms interrupt this thread, or not. They must reach the thread that runs, to show its stack."""
    _signal.pthread_sigmask(signal.SIG_UNBLOCK if takes else signal.SIG_BLOCK, ALARMS)


def _forbid_network() -> None:
    """Has Linux send SIGSYS when this process opens any socket but a local one. See seccomp(2)."""
    known = _SOCKET_CALLS.get(os.uname().machine)
    if sys.platform != "linux" or not known:
        return
    import ctypes

    processor, socket_call = known
    load, jump_if_equal, answer = 0x20, 0x15, 0x06
    trap, allow, local = 0x0003_0000, 0x7FFF_0000, 1
    steps = [
        (load, 0, 0, 4),  # the processor
        (jump_if_equal, 0, 5, processor),
        (load, 0, 0, 0),  # the system call
        (jump_if_equal, 0, 3, socket_call),
        (load, 0, 0, 16),  # its first argument
        (jump_if_equal, 1, 0, local),
        (answer, 0, 0, trap),
        (answer, 0, 0, allow),
    ]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    program = struct.pack("HP", len(steps), ctypes.addressof(code))
    set_no_new_privileges, set_seccomp, filter_mode = 38, 22, 2
    prctl, number = ctypes.CDLL(None).prctl, ctypes.c_ulong
    prctl(set_no_new_privileges, number(1), number(0), number(0), number(0))
    prctl(set_seccomp, number(filter_mode), program, number(0), number(0))
