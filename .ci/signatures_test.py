"""Tests signatures.py. Each case is a module of one small crate, which rustdoc reads before and after the change."""

from __future__ import annotations

import subprocess
import tempfile
import unittest
from pathlib import Path

from signatures import Library, breaks, read, write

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


def document(folder: Path, modules: dict[str, str]) -> Path:
    source = folder / "cases.rs"
    source.write_text("\n".join(f"pub mod {name} {{ {code} }}" for name, code in modules.items()))
    subprocess.run([Path(__file__).with_name("rustdoc-json"), "--edition=2024", source, "-o", folder], check=True)
    return folder / "cases.json"


class Signatures(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def test_exactly_the_breaking_changes_are_reported(self) -> None:
        cases = BREAKING + ALLOWED
        before = document(self.folder, {name: code for name, code, _, _ in cases})
        released = read(write(Library(before, {}).lines))
        self.assertEqual(list(breaks(released, Library(before, released))), [])

        for name, code, old, _ in cases:
            self.assertIn(old, code, name)
        after = document(self.folder, {name: code.replace(old, new) for name, code, old, new in cases})
        messages = list(breaks(released, Library(after, released)))
        reported = {message.replace("_::P", "pathless").split()[0].split("::")[0] for message in messages}
        self.assertEqual(reported, {name for name, *_ in BREAKING})
        self.assertIn("new_variant::E\n  was: enum { A }\n  now: enum { A, B }\n  new: B\n", "".join(messages))

    def test_an_unknown_format_is_refused(self) -> None:
        file = self.folder / "future.json"
        file.write_text('{"format_version": 999}')
        with self.assertRaisesRegex(SystemExit, "has format 999"):
            Library(file, {})


if __name__ == "__main__":
    unittest.main()
