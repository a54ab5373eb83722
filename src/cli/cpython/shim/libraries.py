"""Imports the program's libraries once, in the process that all workers are forked from."""

from __future__ import annotations

import ast
import contextlib
import functools
import importlib
import os
import platform
import sys
from collections.abc import Iterable, Iterator
from importlib.machinery import PathFinder
from pathlib import Path

from . import frames
from .frames import patch


def prepare(text: str, folder: str | None) -> str:
    """Imports the libraries that the program and the modules beside it name. Returns their versions."""
    if folder:
        frames.own_packages.update(_packages_in(folder))
        sys.path.insert(0, folder)
    names = list(_libraries_of(text, folder, set()))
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


def _packages_in(folder: str) -> Iterator[str]:
    with contextlib.suppress(OSError):
        for entry in os.listdir(folder):
            name = entry.removesuffix(".py")
            if name.isidentifier() and name not in sys.modules and (spec := PathFinder.find_spec(name, [folder])):
                # A folder without `__init__.py` gives way to a library of the same name.
                if spec.origin or not PathFinder.find_spec(name):
                    yield name


def _libraries_of(text: str | bytes, folder: str | None, seen: set[str]) -> Iterator[str]:
    for name in _imports(text):
        if name in seen:
            continue
        seen.add(name)
        if name.partition(".")[0] not in frames.own_packages:
            yield name
        elif folder:
            path = Path(folder, *name.split("."))
            for file in (path.with_suffix(".py"), path / "__init__.py"):
                if file.is_file():
                    yield from _libraries_of(file.read_bytes(), folder, seen)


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
    if (attributes.get("__file__") or "").startswith(os.path.dirname(os.__file__)) and "-packages" not in attributes["__file__"]:
        return None
    versions = (attributes.get(name) for name in ("__version__", "VERSION"))
    return next((version for version in versions if isinstance(version, str)), None)
