"""Imports the program's libraries once, in the process that all workers are forked from."""

from __future__ import annotations

import ast
import contextlib
import functools
import importlib
import importlib.util
import platform
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path

from . import calls, frames, limits
from .frames import patch


class ImportAllowance:
    """Restarts the time limit for each new module, so that a large library is not taken for an endless loop."""

    def __init__(self) -> None:
        self._seen: set[str] = set()

    def find_spec(self, name: str, path: object = None, target: object = None) -> None:
        if calls.is_running and name not in self._seen:
            self._seen.add(name)
            limits.start_timers()


def prepare(text: str, folder: str | None) -> str:
    """Imports the libraries that the program and the user's other modules name. Returns their versions."""
    sys.meta_path.insert(0, ImportAllowance())
    if folder:
        sys.path.insert(0, folder)
    names = list(_libraries_of(text, set()))
    import_all(names)
    packages = dict.fromkeys(name.partition(".")[0] for name in names)
    versions = [f"{package} {version}" for package in packages if (version := _version(package))]
    return ", ".join([f"{platform.python_implementation()} {platform.python_version()}", *versions])


def import_all(names: Iterable[str]) -> None:
    for name in names:
        with contextlib.suppress(BaseException):  # The program meets the error itself, with its line.
            importlib.import_module(name)
    if stripe := sys.modules.get("stripe"):
        patch(stripe, enable_telemetry=False)  # It writes into the home folder.
    if (metadata := sys.modules.get("importlib.metadata")) and not hasattr(metadata.version, "cache_info"):
        _cache_versions(metadata)


def _cache_versions(metadata: object) -> None:
    """Keeps redis-py from reading its own version from the disk for each client."""
    real = vars(metadata)["version"]
    cached = functools.cache(real)
    for module in list(sys.modules.values()):
        if getattr(module, "__dict__", {}).get("version") is real:
            patch(module, version=cached)
    with contextlib.suppress(ImportError):
        cached("redis")


def _libraries_of(text: str | bytes, seen: set[str]) -> Iterator[str]:
    for name in _imports(text):
        if name in seen:
            continue
        seen.add(name)
        package, *inner = name.split(".")
        place = _place_of(package)
        if not frames.is_own(place):
            yield name
            continue
        path = Path(place, *inner)
        for file in (path, path.with_suffix(".py"), path / "__init__.py"):
            if file.suffix == ".py" and file.is_file():
                yield from _libraries_of(file.read_bytes(), seen)


def _place_of(package: str) -> str:
    """Finds the folder or the file of a top-level module, without importing it."""
    with contextlib.suppress(BaseException):
        if spec := importlib.util.find_spec(package):
            return next(iter(spec.submodule_search_locations or ()), spec.origin or "")
    return ""


def _imports(text: str | bytes) -> Iterator[str]:
    try:
        tree = ast.parse(text)
    except (SyntaxError, ValueError, RecursionError, MemoryError):
        return
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module and not node.level:
            yield node.module
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def _version(package: str) -> str | None:
    """Finds the version of an imported library. The standard library has none."""
    attributes = getattr(sys.modules.get(package), "__dict__", {})
    if not frames.is_installed(attributes.get("__file__") or ""):
        return None
    versions = (attributes.get(name) for name in ("__version__", "VERSION"))
    return next((version for version in versions if isinstance(version, str)), None)
