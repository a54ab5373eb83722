"""Tests signatures.py. Each case is a module of a small crate, which rustdoc reads before and after the change."""

from __future__ import annotations

import subprocess
import tempfile
import unittest
from pathlib import Path

from signatures import Library, Listing, breaks, promised, read, write
from signatures_crates import Crates

# A name, the code before, a piece of it, and what replaces that piece.
BREAKING = [
    ("new_variant", "pub enum E { A }", "A", "A, B"),
    ("new_hidden_variant", "pub enum E { A }", "A", "A, #[doc(hidden)] B"),
    ("lost_variant", "#[non_exhaustive] pub enum E { A, B }", ", B", ""),
    ("new_field_of_variant", "pub enum E { A { x: u8 } }", "u8", "u8, y: u8"),
    ("first_field_of_variant", "pub enum E { A }", "A", "A(u8)"),
    ("type_in_variant", "pub enum E { A(u8) }", "u8", "u16"),
    ("non_exhaustive_enum", "pub enum E { A }", "pub", "#[non_exhaustive] pub"),
    ("non_exhaustive_variant", "pub enum E { A }", "A", "#[non_exhaustive] A"),
    ("non_exhaustive_struct", "pub struct S;", "pub", "#[non_exhaustive] pub"),
    ("new_field", "pub struct S { pub x: u8 }", "u8", "u8, pub y: u8"),
    ("new_private_field", "pub struct S(pub u8);", "u8", "u8, u8"),
    ("field_type", "pub struct S { pub x: u8, y: u8 }", "x: u8", "x: u16"),
    ("private_method", "pub struct S; impl S { pub fn f() {} }", "pub fn", "pub(crate) fn"),
    ("receiver", "pub struct S; impl S { pub fn f(&self) {} }", "&", "&mut "),
    ("lost_receiver", "pub struct S; impl S { pub fn f(&self) {} }", "&self", "_: &Self"),
    ("hidden_function", "#[doc(hidden)] pub mod m { pub fn f(_: u8) {} }", "u8", "u16"),
    ("renamed", "pub fn old() {}", "old", "new"),
    ("lost_path", "pub mod m { pub struct S; } pub use m::S;", "pub use m::S;", ""),
    ("lost_glob", "mod m { pub struct S; } pub use m::*;", "pub use m::*;", ""),
    ("shadowed_glob", "mod m { pub fn f() {} } pub use m::*;", "*;", "*; fn f() {}"),
    ("namesake", "pub struct S; pub mod m { pub struct S; } pub fn f(_: S) {}", "_: S", "_: m::S"),
    ("foreign_namesake", "pub fn f(_: std::io::Error) {}", "io", "fmt"),
    ("behind_alias", "type T = u8; pub fn f(_: T) {}", "u8", "u16"),
    ("new_bound", "pub fn f<T: Clone>(_: T) {}", "Clone", "Clone + Send"),
    ("bound_of_impl", "pub struct S<T>(T); impl<T> S<T> { pub fn f() {} }", "impl<T>", "impl<T: Send>"),
    ("lifetime", "pub fn f(_: &str) {}", "&", "&'static "),
    ("lost_const", "pub const fn f() {}", "const", ""),
    ("array_length", "pub const A: [u8; 1] = [0; 1];", "1", "2"),
    ("lost_derive", "#[derive(Clone, Debug)] pub struct S;", "Clone, ", ""),
    ("lost_send", "pub struct S(u8);", "u8", "std::rc::Rc<u8>"),
    ("impl_for_foreign_type", "pub struct S; impl From<S> for u8 { fn from(_: S) -> u8 { 0 } }", "u8", "u16"),
    ("blanket_impl", "pub trait T {} impl<X: Clone> T for X {}", "Clone", "Copy"),
    ("associated_type", "pub trait T { type X; } impl T for () { type X = u8; }", "u8", "u16"),
    ("required_method", "pub trait T { fn f(&self); }", ";", "; fn g(&self);"),
    ("lost_default", "pub trait T { fn f(&self) {} }", " {}", ";"),
    ("supertrait", "pub trait T {}", "T", "T: Send"),
    ("lost_dyn", "pub trait T {}", "{}", "{ fn f() {} }"),
    ("pathless", "mod m { pub struct P; impl P { pub fn old() {} } } pub fn f(_: m::P) {}", "old", "new"),
    ("macro_rule", "#[macro_export] macro_rules! macro_rule { ($x:expr) => {} }", "expr", "ident"),
]
ALLOWED = [
    ("additions", "pub struct S;", ";", "; impl S { pub fn f() {} } pub enum E {}"),
    ("new_derive", "#[derive(Clone)] pub struct S;", "Clone", "Clone, Debug"),
    ("open_enum", "#[non_exhaustive] pub enum E { A }", "A", "A, B"),
    ("open_struct", "pub struct S { x: u8 }", "u8", "u8, pub y: u8, z: u8"),
    ("opened_field", "pub struct S { x: u8 }", "x", "pub x"),
    ("reordered", "pub struct S { pub x: u8, pub y: u8 }", "x: u8, pub y", "y: u8, pub x"),
    ("moved", "pub struct S; pub fn f(_: S) {}", "pub struct S;", "pub mod m { pub struct S; } pub use m::S;"),
    ("moved_up", "pub mod m { pub struct S; } pub fn f(_: m::S) {}", "struct S; }", "use super::S; } pub struct S;"),
    ("moved_module", "pub mod z { pub enum E {} }", "pub mod z", "pub use a as z; pub mod a"),
    ("glob", "pub fn f() {}", "pub fn f() {}", "mod m { pub fn f() {} } pub use m::*;"),
    ("glob_beside_module", "mod m { pub fn f() {} } pub use m::*;", "*;", "*; mod f {}"),
    ("new_name", "pub struct Z; pub fn f(_: Z) {}", "Z; pub fn f(_: Z)", "A; pub use A as Z; pub fn f(_: A)"),
    ("first_path", "mod m { pub struct Q; } pub fn f(_: m::Q) {}", "mod", "pub mod"),
    ("sealed", "mod m { pub trait Seal {} } pub trait T: m::Seal {}", "Seal {} }", "Seal { fn f(&self); } }"),
    ("parameter", "pub fn f(old: u8) {}", "old", "new"),
    ("type_parameter", "pub fn f<X>(_: X) {}", "X", "Y"),
    ("lifetime_name", "pub fn f<'x>(_: &'x u8) {}", "'x", "'y"),
    ("where_clause", "pub fn f<T: Clone + Send>() {}", ": Clone + Send>()", ">() where T: Send + Clone"),
    ("spelled_self", "pub struct S; impl S { pub fn f(_: S) {} }", "_: S", "_: Self"),
    ("alias", "pub type V<T> = Vec<T>; pub fn f(_: Vec<u8>) {}", "Vec<u8>", "V<u8>"),
    ("new_const", "pub fn f() {}", "fn", "const fn"),
    ("default_method", "pub trait T {}", "{}", "{ fn f(&self) {} }"),
    ("new_default", "pub trait T { fn f(&self); }", ";", " {}"),
    ("private_items", "pub struct S; trait Old {} impl Old for S {}", "Old", "New"),
]

# A library's modules. `WHOLE` has them in one crate, and `SPLIT` in three.
KERNEL = """pub mod kernel {
    mod node {
        #[derive(Clone)] pub struct Node(pub u8);
        pub struct Pathless;
        impl Pathless { pub fn count(&self) -> u8 { 0 } }
        pub enum Fault { Crash, Pause(u8) }
    }
    pub use node::{Fault, Node};
    pub type Nodes<T = Node> = Vec<T>;
    pub trait Dated { type Date; }
    pub fn pathless() -> node::Pathless { node::Pathless }
    pub const LIMIT: u8 = 1;
    #[macro_export] macro_rules! rule { ($name:ident) => {} }
}"""
REDIS = "pub mod redis { pub struct Key; pub fn flush() {} }"
SQL = """
    pub use crate::kernel::{Fault::{self, Pause}, Node};
    pub struct Table { pub nodes: crate::kernel::Nodes, key: crate::services::redis::Key }
    impl crate::kernel::Dated for Table { type Date = Fault; }
    impl From<Table> for Node { fn from(_: Table) -> Node { Node(0) } }
    pub trait Row { fn row(&self) {} }
    impl Row for Node {}
    impl Row for crate::kernel::Nodes<u8> {}
    pub fn connect(_: &crate::services::redis::Key) -> std::io::Result<Table> { todo!() }
"""
HTML = "pub mod html { pub fn draw(_: crate::services::sql::Table) {} }"
WHOLE = {"facade": f"{KERNEL} pub mod services {{ {REDIS} pub mod sql {{ {SQL} }} {HTML} }}"}
SPLIT = {
    "lower": f"{KERNEL} pub mod services {{ {REDIS} }} pub mod internal {{ pub fn helper() {{}} }}",
    "upper": f"use lower::{{kernel, services}}; {SQL}",
    "facade": f"""#[doc(inline)] pub use lower::{{kernel, rule}};
        pub mod services {{ pub use lower::services::*; pub use upper as sql; {HTML} }}""",
}
# A crate of `SPLIT`, a piece of it, what replaces that piece, and the path that is reported.
BREAKING_INSIDE = [
    ("lower", "pub const LIMIT: u8 = 1;", "", "kernel::LIMIT"),
    ("lower", "pub fn count", "fn count", "_::Pathless"),
    ("lower", "$name:ident", "$name:expr", "rule"),
    ("upper", "type Date = Fault", "type Date = Node", "services::sql::Table"),
    ("upper", "impl Row for Node {}", "", "kernel::Node"),
    ("upper", "pub fn connect", "fn connect", "services::sql::connect"),
    ("lower", "pub fn flush() {}", "", "services::redis::flush"),
]

RELEASED = """
    pub struct Run { pub seed: u8, steps: u8 }
    impl Run { fn rewind(&self) {} }
    trait Replay {}
    impl Replay for Run {}
    mod json { pub struct Text; impl From<super::Run> for u8 { fn from(_: super::Run) -> u8 { 0 } } }
    #[doc(hidden)] pub mod page { pub struct Lecture; pub fn open(_: Lecture) {} }
"""
OPENED = """
    pub struct Run { pub seed: u8, #[doc(hidden)] pub steps: u8 }
    impl Run { #[doc(hidden)] pub fn rewind(&self) {} }
    #[doc(hidden)] impl Run { pub fn skip(&self) {} }
    #[doc(hidden)] pub trait Replay {}
    impl Replay for Run {}
    #[doc(hidden)] pub mod json {
        pub struct Text;
        impl From<super::Run> for u8 { fn from(_: super::Run) -> u8 { 0 } }
        impl From<Text> for super::Run { fn from(_: Text) -> Self { todo!() } }
    }
    #[doc(hidden)] pub use json::Text;
    #[doc(hidden)] pub mod page {
        pub struct LessonState;
        pub use LessonState as Lecture;
        pub fn open(_: LessonState) {}
        pub fn close() {}
    }
    pub enum Speed { Slow, #[doc(hidden)] Instant }
    pub trait Clock { #[doc(hidden)] fn tick(&self); }
"""


def modules(cases: dict[str, str]) -> dict[str, str]:
    return {"cases": "\n".join(f"pub mod {name} {{ {code} }}" for name, code in cases.items())}


def listing(crates: Crates) -> Listing:
    return read(write(Library(crates, {}).lines))


def messages(released: Listing, crates: Crates) -> list[str]:
    return list(breaks(released, Library(crates, released)))


class Signatures(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def document(self, sources: dict[str, str]) -> Crates:
        """Runs rustdoc on each crate. A crate may use those before it, and the last one is the facade."""
        options = ["--edition=2024", "--crate-type=lib", f"-L{self.folder}", f"--out-dir={self.folder}"]
        for number, (name, code) in enumerate(sources.items(), 1):
            source = self.folder / f"{name}.rs"
            source.write_text(code)
            subprocess.run([Path(__file__).with_name("rustdoc-json"), source, *options], check=True)
            if number < len(sources):
                subprocess.run(["rustc", "--emit=metadata", "--cap-lints=allow", source, *options], check=True)
                options.append(f"--extern={name}={self.folder}/lib{name}.rmeta")
        return Crates([self.folder / f"{name}.json" for name in reversed(sources)])

    def test_exactly_the_breaking_changes_are_reported(self) -> None:
        cases = BREAKING + ALLOWED
        before = self.document(modules({name: code for name, code, _, _ in cases}))
        released = listing(before)
        self.assertEqual(messages(released, before), [])

        for name, code, old, _ in cases:
            self.assertIn(old, code, name)
        after = self.document(modules({name: code.replace(old, new) for name, code, old, new in cases}))
        said = messages(released, after)
        reported = {message.replace("_::P", "pathless").split()[0].split("::")[0] for message in said}
        self.assertEqual(reported, {name for name, *_ in BREAKING})
        self.assertIn("new_variant::E\n  was: enum { A }\n  now: enum { A, B }\n  new: B\n", "".join(said))

    def test_several_crates_are_listed_and_checked_like_one(self) -> None:
        released = listing(self.document(WHOLE))
        self.assertEqual(listing(self.document(SPLIT)), released)

        changed = dict(SPLIT)
        for crate, old, new, _ in BREAKING_INSIDE:
            changed[crate] = changed[crate].replace(old, new)
        reported = {message.split()[0] for message in messages(released, self.document(changed))}
        self.assertEqual(reported, {path for *_, path in BREAKING_INSIDE})

    def test_a_release_keeps_old_hidden_items_and_skips_new_ones(self) -> None:
        released = listing(self.document({"facade": RELEASED}))
        opened = self.document({"inner": OPENED, "facade": "pub use inner::*;"})
        self.assertEqual(messages(released, opened), [])

        listed = read(write(promised(released, opened)))
        self.assertEqual(messages(listed, opened), [])
        self.assertEqual(listed.pop("Speed"), {"enum { .. }", "variant Slow", "impl Send", "impl Sync"})
        self.assertEqual(listed.pop("Clock"), {"trait", "dyn compatible"})
        self.assertEqual(listed, released)
        self.assertIn("struct { .. }", listed["Run"])

    def test_an_unknown_format_is_refused(self) -> None:
        file = self.folder / "future.json"
        file.write_text('{"format_version": 999}')
        with self.assertRaisesRegex(SystemExit, "has format 999"):
            Crates([file])


if __name__ == "__main__":
    unittest.main()
