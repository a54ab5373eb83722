"""Compiles the program so that it notes each statement that it begins. Libraries run at full speed."""

from __future__ import annotations

import ast
import builtins
import dis
import linecache
import sys
from types import CodeType, TracebackType
from typing import Any, NamedTuple

from . import calls, frames
from .frames import Place, patch

_BLOCKS = ("body", "orelse", "finalbody")

# An exception that leaves the body of one of these may be swallowed.
_GUARDED = ("Try", "TryStar", "With", "AsyncWith", "FunctionDef", "AsyncFunctionDef")
_GUARD = "try: pass\nexcept __faultline_suspects__: __faultline_check__(); raise"

# Errors that may come from a limit, or from a use of the shim that it does not foresee.
_SUSPECTS = (MemoryError, AssertionError, AttributeError, LookupError, NameError, TypeError)

_reserve = [bytes(4 << 20)]
"""Room to report that memory has run out."""


class Compiled(NamedTuple):
    code: CodeType
    lines: list[int]
    """The first lines of the statements that can run."""


def compile_program(text: str) -> Compiled:
    tree = ast.parse(text, frames.PROGRAM)
    compile(tree, frames.PROGRAM, "exec", dont_inherit=True)  # so that errors speak of the program as it was written
    lines: set[int] = set()
    _mark(tree, lines)
    patch(builtins, __faultline_ran__=calls.ran.add, __faultline_suspects__=_SUSPECTS)
    patch(builtins, __faultline_check__=lambda: refuse_if_ours(sys.exc_info()[1]))
    linecache.cache[frames.PROGRAM] = (len(text), None, text.splitlines(keepends=True), frames.PROGRAM)
    return Compiled(compile(tree, frames.PROGRAM, "exec", dont_inherit=True), sorted(lines))


def line_of(error: BaseException) -> int:
    """Finds the innermost line of the program that an exception passed."""
    line, entry = 0, error.__traceback__
    while entry:
        if entry.tb_frame.f_code.co_filename == frames.PROGRAM:
            line = entry.tb_lineno or line
        entry = entry.tb_next
    return line


def refuse_if_ours(error: BaseException | None) -> None:
    """Reports a gap if an exception would not have happened outside the simulation."""
    if isinstance(error, MemoryError):
        _reserve.clear()
        calls.gap("the program needs more than 1 GB of memory", Place(line_of(error)))
    if isinstance(error, _SUSPECTS) and (entry := innermost(error)):
        code = entry.tb_frame.f_code
        is_meant = dis.opname[code.co_code[entry.tb_lasti]] == "RAISE_VARARGS" and type(error) is not AssertionError
        if code.co_filename.startswith("<faultline") and not is_meant:
            calls.gap(f"this use of a library is not simulated: “{error!r}”", Place(line_of(error)))


def innermost(error: BaseException) -> TracebackType | None:
    entry = error.__traceback__
    while entry and entry.tb_next:
        entry = entry.tb_next
    return entry


def _mark(node: Any, lines: set[int]) -> None:
    """Puts a note before each statement inside `node`, and collects their lines."""
    for part in (*getattr(node, "handlers", ()), *getattr(node, "cases", ())):
        _mark(part, lines)
    for field in _BLOCKS:
        block = getattr(node, field, None)
        if not block or (field == "body" and _is_main_block(node)):
            continue
        # A docstring and imports from `__future__` must stay first.
        start = next((index for index, it in enumerate(block) if not _is_preamble(it)), len(block))
        marked: list[ast.stmt] = []
        for statement in block[start:]:
            _mark(statement, lines)
            if not _is_preamble(statement) and not (_is_main_block(statement) and not statement.orelse):
                line = min(it.lineno for it in (statement, *getattr(statement, "decorator_list", ())))
                lines.add(line)
                marked.append(_parse_at(f"__faultline_ran__({line})", statement))
            marked.append(statement)
        if marked and field == "body" and type(node).__name__ in _GUARDED:
            guard = _parse_at(_GUARD, node)
            guard.body, marked = marked, [guard]
        block[start:] = marked


def _parse_at(text: str, original: ast.stmt) -> Any:
    statement = ast.parse(text).body[0]
    for node in ast.walk(statement):
        patch(node, lineno=original.lineno, end_lineno=original.lineno, col_offset=0, end_col_offset=0)
    return statement


def _is_preamble(statement: ast.stmt) -> bool:
    if isinstance(statement, ast.Expr):
        return isinstance(statement.value, ast.Constant) and isinstance(statement.value.value, str)
    return isinstance(statement, ast.ImportFrom) and statement.module == "__future__"


def _is_main_block(node: ast.AST) -> bool:
    tests = ("__name__ == '__main__'", "'__main__' == __name__")
    return isinstance(node, ast.If) and isinstance(node.test, ast.Compare) and ast.unparse(node.test) in tests
