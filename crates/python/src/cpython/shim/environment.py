"""Empties the environment, and notes the variables that the program looks for. Those of libraries do not count."""

from __future__ import annotations

import os
from typing import Any

from . import calls, frames

# Without `no_proxy`, libraries would ask macOS for its proxies.
_KEPT = {"HOME": "/nonexistent", "TZ": "UTC", "no_proxy": "*", "PYTHON_DOTENV_DISABLED": "1"}

# `os.getenv` and `os.environ.get` pass through these.
_BETWEEN = {__name__, "os", "collections.abc", "_collections_abc"}


def _missing(name: str) -> None:
    caller = next(frame for frame in frames.stack() if frames.module_of(frame) not in _BETWEEN)
    if frames.is_own(caller.f_code.co_filename):
        calls.unset.add(name)


class _Variables(dict[bytes, bytes]):
    """The dictionary inside `os.environ`."""

    def __missing__(self, name: bytes) -> Any:
        _missing(os.fsdecode(name))
        raise KeyError(name)


def install() -> None:
    os.environ.clear()
    variables = _Variables()
    for view in (os.environ, os.environb):
        frames.patch(view, _data=variables)
    os.environ.update(_KEPT)
