"""Lists a library's public signatures from rustdoc's JSON, or checks that such a list still holds.

    signatures.py check|release|write LIST.txt FACADE.json [INNER_CRATE.json …]

`check` names each line of the list that no longer holds. `release` adds to the list what is not hidden. `write` makes
a new list of everything, hidden or not.

Two spellings of one signature give the same line: type aliases are expanded, generic parameters are named by
position, and all bounds move to `where`. An item with several paths keeps the one that the list has for it.
A type without a public path, which a signature hands out all the same, is listed as `_::Name`.
"""

from __future__ import annotations

import gc
import re
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path

from signatures_crates import Crates, Json

HEADER = "# The public signatures of the last release. Written by `.ci/compatible --release`.\n"
TYPES = ("struct", "enum", "union", "trait")
# The standard library has several items of these names, so they keep their module.
AMBIGUOUS = {"Error", "Write", "Iter", "IterMut", "IntoIter", "Entry", "Ordering"}
NAMESPACES = {"function": "value", "constant": "value", "static": "value", "macro": "macro"}  # the rest are types
UNCHECKED = {"Freeze", "RefUnwindSafe", "TrivialClone", "Unpin", "UnsafeUnpin", "UnwindSafe"}

Scope = dict[str, str]  # the text for each generic parameter, and the type that `Self` stands for
Listing = dict[str, set[str]]  # the lines under each path


def tagged(value: Json) -> tuple[str, Json]:
    """Splits a serialized Rust enum into its variant and its content."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


def spell(name: str, scope: Scope) -> str:
    return scope.get(name, name)


def enclosed(start: str, parts: Iterable[str], end: str = "") -> str:
    text = ", ".join(parts)
    return start + text + end if text else ""


def braces(parts: Iterable[str]) -> str:
    return enclosed("{ ", sorted(parts), " }") or "{}"


def mentioned(value: Json) -> Iterator[int]:
    """Yields the ids of the types and traits in a piece of JSON."""
    if isinstance(value, dict):
        if "path" in value:
            yield value["id"]
        value = list(value.values())
    if isinstance(value, list):
        for part in value:
            yield from mentioned(part)


class Library:
    """The public interface of a library. `lines` is what a release promises; `implied` follows from it.

    With `skips_hidden`, an item counts as private if it has `#[doc(hidden)]`, or if its module has.
    """

    def __init__(self, crates: Crates, released: Listing, skips_hidden: bool = False) -> None:
        self.items, self.origins, self.skips_hidden = crates.items, crates.origins, skips_hidden
        self.lines: Listing = defaultdict(set)
        self.implied: Listing = defaultdict(set)
        self.names: dict[int, str] = {}

        listed = {path for path, lines in released.items() if any(line.startswith(TYPES) for line in lines)}
        exports = list(self.exports(crates.roots[0], "", ()))
        for path, id, is_skipped in sorted(exports, key=lambda e: (e[0] not in listed, e[0].count("::"), e[0])):
            if self.kind(id) in TYPES and id not in self.names and (path in listed or not is_skipped):
                pathless = f"_::{self.items[id]['name']}"
                self.names[id] = pathless if pathless in listed and path not in listed else path
        self.exported = {id for _, id, is_skipped in exports if not is_skipped}
        self.pending = [id for id in self.names if id in self.exported]

        skipped = {id for root in crates.roots for id in self.skipped_below(root)} - self.exported
        self.impls: dict[int, list[Json]] = defaultdict(list)
        for item in self.items.values():
            impl = item["inner"].get("impl")
            if impl and not impl["is_negative"] and not self.skips(item):
                local = [id for id in mentioned([impl["for"], impl["trait"]]) if id in self.items]
                if local and all(self.items[id]["visibility"] == "public" and id not in skipped for id in local):
                    self.impls[self.unaliased(local[0])].append(impl)

        for path, id, is_skipped in exports:
            if is_skipped:
                continue
            if self.kind(id) not in (*TYPES, "variant", "foreign"):
                self.describe(path, self.items[id], {})
            elif self.name(id) != path:
                self.lines[path].add(f"use {self.name(id)}")
        while self.pending:
            self.describe_type(self.pending.pop())

    def skips(self, item: Json) -> bool:
        return self.skips_hidden and {"other": "#[doc(hidden)]"} in item["attrs"]

    def skipped_below(self, id: int, is_skipped: bool = False) -> Iterator[int]:
        """Yields the items that are hidden where they are defined."""
        is_skipped = is_skipped or self.skips(self.items[id])
        if is_skipped:
            yield id
        for child in self.items[id]["inner"].get("module", {}).get("items", []):
            yield from self.skipped_below(child, is_skipped)

    def members(self, ids: list[int]) -> list[Json]:
        return [self.items[id] for id in ids if id in self.items and not self.skips(self.items[id])]

    def kind(self, id: int) -> str:
        return tagged(self.items[id]["inner"])[0] if id in self.items else "foreign"

    def unaliased(self, id: int) -> int:
        if self.kind(id) != "type_alias":
            return id
        return self.unaliased(next(mentioned(self.items[id]["inner"]["type_alias"]["type"]), -1))

    def bindings(self, module: int, outer: tuple[int, ...] = ()) -> dict[tuple[str, str], tuple[int, bool]]:
        """Maps a module's public names, each with its namespace, to the item and to whether it is skipped."""
        if module in outer or module not in self.items:
            return {}
        content = tagged(self.items[module]["inner"])[1]
        globbed, public, declared = {}, {}, set()
        for item in (self.items[id] for id in content.get("items", content.get("variants"))):
            is_public = item["visibility"] == "public" or "variant" in item["inner"]
            named = item["inner"].get("use", item)
            id = named["id"]
            if not named.get("is_glob"):
                key = (named["name"], NAMESPACES.get(self.kind(id), "type"))
                declared.add(key)
                if is_public:
                    public[key] = (id, self.skips(item) or (id in self.items and self.skips(self.items[id])))
            elif is_public:
                for key, (member, is_skipped) in self.bindings(id, (*outer, module)).items():
                    globbed[key] = (member, is_skipped or self.skips(item))
        # A module's own name shadows that of a glob, even if it is private.
        return {key: binding for key, binding in globbed.items() if key not in declared} | public

    def exports(self, module: int, prefix: str, outer: tuple[int, ...]) -> Iterator[tuple[str, int, bool]]:
        """Yields every public path below a module, the id of its item, and whether the path is skipped."""
        for (name, _), (id, is_skipped) in self.bindings(module).items():
            yield prefix + name, id, is_skipped
            if self.kind(id) == "module" and id not in (*outer, module):
                for path, member, is_member_skipped in self.exports(id, f"{prefix}{name}::", (*outer, module)):
                    yield path, member, is_skipped or is_member_skipped

    def name(self, id: int) -> str:
        if id in self.names:
            return self.names[id]
        if self.kind(id) in TYPES:  # It has no public path, but a signature hands it out.
            self.names[id] = f"_::{self.items[id]['name']}"
            self.pending.append(id)
            return self.names[id]
        path: list[str] = self.origins[id]
        if self.kind(id) == "variant":
            return "::".join(path[-2:])
        if path[0] not in ("core", "alloc", "std"):
            return f"{path[0]}::{path[-1]}"
        is_ambiguous = path[-1] in AMBIGUOUS or (path[-1] == "Result" and path[1] != "result")
        return f"{path[1]}::{path[-1]}" if is_ambiguous else path[-1]

    def type(self, type: Json, scope: Scope) -> str:
        kind, content = tagged(type)
        if kind == "resolved_path":
            text = self.path(content, scope)
        elif kind in ("primitive", "generic"):
            text = spell(content, scope)
        elif kind == "borrowed_ref":
            lifetime = spell(content["lifetime"], scope)
            text = "&" + (f"{lifetime} " if lifetime not in (None, "'_") else "") + "mut " * content["is_mutable"]
            text += self.type(content["type"], scope)
        elif kind == "raw_pointer":
            text = ("*mut " if content["is_mutable"] else "*const ") + self.type(content["type"], scope)
        elif kind == "tuple":
            text = f"({', '.join(self.type(part, scope) for part in content)}{',' * (len(content) == 1)})"
        elif kind == "slice":
            text = f"[{self.type(content, scope)}]"
        elif kind == "array":
            text = f"[{self.type(content['type'], scope)}; {spell(content['len'], scope)}]"
        elif kind == "impl_trait":
            text = "impl " + " + ".join(self.bounds(content, scope))
        elif kind == "dyn_trait":
            parts = sorted(self.trait(part, scope) for part in content["traits"])
            lifetime = spell(content["lifetime"], scope)
            text = "dyn " + " + ".join(parts + [lifetime] if lifetime else parts)
        elif kind == "function_pointer":
            inner = self.declare(content["generic_params"], scope)
            text = "unsafe " * content["header"]["is_unsafe"] + "fn" + self.call(content["sig"], inner)
        elif kind == "qualified_path":
            arguments = enclosed("<", self.arguments(content["args"], scope), ">")
            text = f"{self.type(content['self_type'], scope)}::{content['name']}{arguments}"
        else:
            sys.exit(f".ci/signatures.py cannot write this type yet: {type}")
        return "Self" if text == scope.get("own type") else text

    def term(self, term: Json, scope: Scope) -> str:
        kind, content = tagged(term)
        if kind == "type":
            return self.type(content, scope)
        return spell(content if kind == "lifetime" else content["expr"], scope)

    def arguments(self, arguments: Json, scope: Scope) -> list[str]:
        if not arguments:
            return []
        content = arguments["angle_bracketed"]
        texts = [self.term(argument, scope) for argument in content["args"]]
        for constraint in content["constraints"]:
            kind, value = tagged(constraint["binding"])
            parts = [self.term(value, scope)] if kind == "equality" else self.bounds(value, scope)
            texts.append(constraint["name"] + (" = " if kind == "equality" else ": ") + " + ".join(parts))
        return texts

    def path(self, path: Json, scope: Scope) -> str:
        id = path["id"]
        if path["args"] and "parenthesized" in path["args"]:
            call = path["args"]["parenthesized"]
            return self.name(id) + self.call({**call, "inputs": [("", type) for type in call["inputs"]]}, scope)
        arguments = self.arguments(path["args"], scope)
        if self.kind(id) != "type_alias":
            return self.name(id) + enclosed("<", (text for text in arguments if text != "'_"), ">")
        alias, inner = self.items[id]["inner"]["type_alias"], {"own type": scope.get("own type", "")}
        for parameter in alias["generics"]["params"]:
            kind, content = tagged(parameter["kind"])
            if kind == "lifetime":
                text = arguments.pop(0) if arguments and arguments[0].startswith("'") else "'_"
            elif arguments:
                text = arguments.pop(0)
            else:
                text = self.type(content["default"], inner) if kind == "type" else content["default"]
            inner[parameter["name"]] = text
        return self.type(alias["type"], inner)

    def call(self, signature: Json, scope: Scope) -> str:
        inputs = (("self: " if name == "self" else "") + self.type(type, scope) for name, type in signature["inputs"])
        output = self.type(signature["output"], scope) if signature["output"] else "()"
        text = re.sub(r"self: (&(?:'\w+ )?(?:mut )?)?Self\b", r"\1self", ", ".join(inputs))
        return f"({text})" + (f" -> {output}" if output != "()" else "")

    def trait(self, bound: Json, scope: Scope) -> str:
        text = self.path(bound["trait"], self.declare(bound["generic_params"], scope))
        return "?" + text if bound.get("modifier") == "maybe" else text

    def bounds(self, bounds: Json, scope: Scope) -> list[str]:
        texts = set()
        for kind, content in map(tagged, bounds):
            if kind == "use":
                texts.add(f"use<{', '.join(spell(name, scope) for _, name in map(tagged, content))}>")
            else:
                texts.add(self.trait(content, scope) if kind == "trait_bound" else spell(content, scope))
        return sorted(texts)

    @staticmethod
    def declare(parameters: Json, scope: Scope) -> Scope:
        """Adds generic parameters to a scope, named `A`, `B`, … and `'a`, `'b`, …"""
        scope = dict(scope)
        for name in (parameter["name"] for parameter in parameters if " " not in parameter["name"]):
            count = sum(known != "own type" and (known[0] == "'") == (name[0] == "'") for known in scope)
            scope[name] = "'" + chr(ord("a") + count) if name[0] == "'" else chr(ord("A") + count)
        return scope

    def generics(self, generics: Json, scope: Scope) -> tuple[str, str]:
        """Returns the parameters and the `where` clause. The scope must have the parameters already."""
        parameters = []
        bounds: dict[str, set[str]] = defaultdict(set)
        for parameter in generics["params"]:
            kind, content = tagged(parameter["kind"])
            if content.get("is_synthetic"):
                continue
            text = scope[parameter["name"]]
            bounds[text].update(self.bounds(content.get("bounds", []), scope))
            bounds[text].update(spell(name, scope) for name in content.get("outlives", []))
            if kind == "const":
                text = f"const {text}: {self.type(content['type'], scope)}"
            if default := content.get("default"):
                text += f" = {default if kind == 'const' else self.type(default, scope)}"
            parameters.append(text)
        for kind, content in map(tagged, generics["where_predicates"]):
            if kind == "lifetime_predicate":
                bounds[scope[content["lifetime"]]].update(spell(name, scope) for name in content["outlives"])
            else:
                inner = self.declare(content["generic_params"], scope)
                bounds[self.type(content["type"], inner)].update(self.bounds(content["bounds"], inner))
        clauses = (f"{name}: {' + '.join(sorted(texts))}" for name, texts in sorted(bounds.items()) if texts)
        return enclosed("<", parameters, ">"), enclosed(" where ", clauses)

    def describe(self, path: str, item: Json, scope: Scope, name: str = "", context: str = "") -> None:
        """Lists an item that is no type or trait. With a `name`, it is a member of the one at `path`."""
        kind, content = tagged(item["inner"])
        parameters = where = ""
        if "generics" in content and kind != "macro":
            scope = self.declare(content["generics"]["params"], scope)
            parameters, where = self.generics(content["generics"], scope)
        if kind == "function":
            header = content["header"]
            line = "async " * header["is_async"] + "unsafe " * header["is_unsafe"]
            line += f"fn{name}{parameters}{self.call(content['sig'], scope)}{where}"
            if header["is_const"]:
                self.implied[path].add(line + context)
                line = "const " + line
        elif kind in ("constant", "assoc_const", "static"):
            line = f"{'static' if kind == 'static' else 'const'}{name}: {self.type(content['type'], scope)}"
        elif kind == "type_alias":
            line = f"type{parameters} = {self.type(content['type'], scope)}"
        elif kind == "assoc_type":
            bounds = " + ".join(self.bounds(content["bounds"], scope))
            line = f"type{name}{parameters}{': ' + bounds if bounds else ''}{where}"
        elif kind == "macro":
            for rule in content.split("{", 1)[1].split("=> { ... };")[:-1]:
                self.lines[path].add("macro " + " ".join(re.sub(r"\$\w+:", "$_:", rule).split()))
            return
        else:
            line = "mod"
        self.lines[path].add(line + context)

    def describe_fields(self, path: str, item: Json, scope: Scope, start: str, prefix: str) -> None:
        """Lists a struct or a variant. If outsiders can build it, the line has the names of all fields."""
        kind, content = tagged(tagged(item["inner"])[1]["kind"])
        ids = content["fields"] if isinstance(content, dict) else content or []
        fields = [field for field in self.members(ids) if field["visibility"] in ("public", "default")]
        for field in fields:
            self.lines[path].add(f"field {prefix}{field['name']}: {self.type(field['inner']['struct_field'], scope)}")
        names = [field["name"] for field in fields]
        shape = "" if content is None else f" ({', '.join(names)})" if kind == "tuple" else f" {braces(names)}"
        is_closed = len(fields) == len(ids) and "non_exhaustive" not in item["attrs"]
        self.lines[path].add(start + (shape if is_closed else " { .. }"))
        self.implied[path].add(start + " { .. }")

    def describe_type(self, id: int) -> None:
        path, item = self.names[id], self.items[id]
        kind, content = tagged(item["inner"])
        scope = self.declare(content["generics"]["params"], {})
        parameters, where = self.generics(content["generics"], scope)
        start = kind + parameters
        if kind != "trait":
            scope["own type"] = path + enclosed("<", scope.values(), ">")
        if kind == "struct":
            self.describe_fields(path, item, scope, start + where, "")
        elif kind == "enum":
            variants, names = self.members(content["variants"]), []
            is_open = "non_exhaustive" in item["attrs"] or len(variants) < len(content["variants"])
            for variant in variants:
                name = variant["name"]
                is_plain = variant["inner"]["variant"]["kind"] == "plain" and "non_exhaustive" not in variant["attrs"]
                names.append(name if is_plain else f"{name}(..)")
                self.describe_fields(path, variant, scope, f"variant {name}", f"{name}.")
                if is_plain and not is_open:  # The enum's own line says it all.
                    self.lines[path].remove(f"variant {name}")
                    self.implied[path].add(f"variant {name}")
            self.lines[path].add(f"{start}{where} {braces(['..'] if is_open else names)}")
            self.implied[path].add(f"{start}{where} {{ .. }}")
        elif kind == "trait":
            parents = " + ".join(self.bounds(content["bounds"], scope))
            self.lines[path].add(f"{start}{': ' + parents if parents else ''}{where}{' unsafe' * content['is_unsafe']}")
            if content["is_dyn_compatible"]:
                self.lines[path].add("dyn compatible")
            required = []
            for member in self.members(content["items"]):
                self.describe(path, member, scope, f" {member['name']}")
            for member in (self.items[id] for id in content["items"]):
                member_kind, details = tagged(member["inner"])
                if not details[{"function": "has_body", "assoc_const": "value", "assoc_type": "type"}[member_kind]]:
                    required.append(member)
            if id in self.exported and not any(map(self.skips, required)):  # Else outsiders cannot implement it.
                self.lines[path].add(f"requires {braces(member['name'] for member in required)}")
        else:
            sys.exit(f".ci/signatures.py cannot list a {kind} yet: {path}")
        for impl in self.impls[id]:
            self.describe_impl(path, impl)

    def describe_impl(self, path: str, impl: Json) -> None:
        scope = self.declare(impl["generics"]["params"], {})
        type = scope["own type"] = self.type(impl["for"], scope)
        parameters, where = self.generics(impl["generics"], scope)
        members = self.members(impl["items"])
        if not impl["trait"]:
            context = "" if type == path else f" in impl{parameters} {type}{where}"
            for member in members:
                if member["visibility"] == "public":
                    self.describe(path, member, scope, f" {member['name']}", context)
        elif (trait := self.path(impl["trait"], scope)) not in UNCHECKED:
            types = [
                f"{member['name']} = {self.type(member['inner']['assoc_type']['type'], scope)}"
                for member in members
                if "assoc_type" in member["inner"]
            ]
            line = f"impl{parameters} {trait}{'' if type == path else ' for ' + type}{where}"
            self.lines[path].add(f"{line} {braces(types)}" if types else line)


def write(listing: Listing) -> str:
    text = HEADER
    for path, lines in sorted(listing.items()):
        plain = {line for line in lines if re.fullmatch(r"impl [\w:]+", line)}
        traits = enclosed("impl ", sorted(line.removeprefix("impl ") for line in plain))
        ordered = sorted((lines - plain | {traits}) - {""}, key=lambda line: (not line.startswith(TYPES), line))
        text += path + "\n" + "".join(f"  {line}\n" for line in ordered)
    return text


def read(text: str) -> Listing:
    listing: Listing = {}
    lines: set[str] = set()
    for line in text.splitlines():
        if re.fullmatch(r"  impl [\w:, ]+", line) and " for " not in line:
            lines.update(f"impl {name}" for name in line.removeprefix("  impl ").split(", "))
        elif line.startswith("  "):
            lines.add(line.strip())
        elif line and not line.startswith("#"):
            lines = listing.setdefault(line, set())
    return listing


REMEDIES = {
    "struct": "Callers build and destructure it. Keep its fields and parameters, and put new data in another type.",
    "enum": "Callers match every variant. Keep its variants and parameters, and put new cases in another type.",
    "variant": "Callers build and match it. Keep it, with the same fields.",
    "requires": "Callers implement this trait. Give the new item a default.",
    "dyn": "Callers use this trait with `dyn`. Add `where Self: Sized` to the new method.",
    "impl": "Keep this implementation. Send and Sync also depend on private fields.",
}


def subject(line: str) -> str:
    """Returns the start of a line, such as `fn parse`, which stays the same when the signature changes."""
    return re.split(r"[<(]|:(?: |$)| [{=]| where | for ", re.sub(r"^const fn|^use .*", "fn", line))[0].strip()


def words(line: str) -> set[str]:
    return set(re.findall(r"\w+", line))


def breaks(released: Listing, library: Library) -> Iterator[str]:
    """Yields a message for each line that no longer holds."""
    for path, lines in sorted(released.items()):
        now = library.lines.get(path)
        if not now:
            yield f"{path}\n  is gone. If it has moved or has a new name, leave a `pub use` at the old path."
            continue
        for line in sorted(lines - now - library.implied[path]):
            changed = sorted(new for new in now - lines if subject(new) == subject(line))
            if subject(line) == "requires" and changed and words(changed[0]) <= words(line):
                continue
            remedy = REMEDIES.get(subject(line).split()[0], "Keep it as it was, and give the new form another name.")
            after = " | ".join(changed) or "gone"
            if changed and line.endswith("}"):
                after += enclosed("\n  new: ", sorted(words(after) - words(line)))
            yield f"{path}\n  was: {line}\n  now: {after}\n  {remedy}"


def promised(released: Listing, crates: Crates) -> Listing:
    """Returns the list of a new release: what is not hidden, and all that the last release promised."""
    library = Library(crates, released, skips_hidden=True)
    for path, lines in released.items():
        library.lines[path] |= lines - library.implied[path]
    return library.lines


def main(command: str, listed: Path, files: list[Path]) -> None:
    crates = Crates(files)
    if command == "write":
        listed.write_text(write(Library(crates, {}).lines), encoding="utf-8")
        return
    released = read(listed.read_text(encoding="utf-8"))
    if not released:
        sys.exit(f"{listed} lists nothing. Restore it with git.")
    if messages := list(breaks(released, Library(crates, released))):
        sys.exit("\n".join([*messages, f"Changes that break programs written against {listed}: {len(messages)}"]))
    print(f"all {sum(map(len, released.values()))} signatures in {listed} hold")
    if command == "release":
        listed.write_text(write(promised(released, crates)), encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) < 4 or sys.argv[1] not in ("check", "release", "write"):
        sys.exit(__doc__)
    gc.disable()  # It would take longer than reading the JSON.
    main(sys.argv[1], Path(sys.argv[2]), [Path(file) for file in sys.argv[3:]])
