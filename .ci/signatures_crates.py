"""Reads rustdoc's JSON of several crates as if they were one.

Each file numbers its items by itself, and knows an item of another crate only by its kind and the path of its
definition. Here an item has one id, whichever crate mentions it.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

FORMAT_VERSION = 57  # of Rust 1.95
IDS_PER_CRATE = 1 << 32
LISTS_OF_IDS = ("items", "fields", "variants", "tuple")

Json = Any


def load(file: Path) -> Json:
    crate = json.loads(file.read_bytes())
    if crate["format_version"] != FORMAT_VERSION:
        sys.exit(
            f"{file} has format {crate['format_version']}, but .ci/signatures*.py read format {FORMAT_VERSION}. "
            "Use the Rust of rust-toolchain.toml, or adapt the scripts."
        )
    return crate


def renumber(value: Json, offset: int, imported: dict[int, int], is_id: bool = False) -> Json:
    """Copies a piece of JSON with new ids: those in `imported` are replaced, and the others get the offset."""
    if isinstance(value, dict):
        return {key: renumber(part, offset, imported, key in ("id", *LISTS_OF_IDS)) for key, part in value.items()}
    if isinstance(value, list):
        return [renumber(part, offset, imported, is_id) for part in value]
    return imported.get(value, offset + value) if is_id and isinstance(value, int) else value


class Crates:
    """The items of a library's crates. The first file is the facade, whose paths are the public ones."""

    def __init__(self, files: list[Path]) -> None:
        crates = {number * IDS_PER_CRATE: load(file) for number, file in enumerate(files)}
        self.roots: list[int] = [offset + crate["root"] for offset, crate in crates.items()]
        self.items: dict[int, Json] = {}
        self.origins: dict[int, list[str]] = {}  # where each item is defined, also those of foreign crates

        defined = {
            (entry["kind"], *entry["path"]): offset + int(id)
            for offset, crate in crates.items()
            for id, entry in crate["paths"].items()
            if entry["crate_id"] == 0
        }
        for offset, crate in crates.items():
            imported = {}
            for id, entry in crate["paths"].items():
                self.origins[offset + int(id)] = entry["path"]
                if entry["crate_id"] != 0 and (key := (entry["kind"], *entry["path"])) in defined:
                    imported[int(id)] = defined[key]
            for item in crate["index"].values():
                # The copies of blanket implementations are most of a file, and follow from their originals.
                if item["crate_id"] == 0 and not item["inner"].get("impl", {}).get("blanket_impl"):
                    self.items[offset + item["id"]] = renumber(item, offset, imported)
