"""Runs each snippet of a JSON list on stdin, and writes a list of what they print and raise."""

import contextlib
import io
import json
import sys
import types
import warnings


def outcome(snippet: str) -> str:
    printed = io.StringIO()
    module = sys.modules["worker"] = types.ModuleType("worker")
    try:
        with contextlib.redirect_stdout(printed):
            exec(snippet, module.__dict__)
    except BaseException as error:
        printed.write("raises " + type(error).__name__)
    return printed.getvalue()


warnings.simplefilter("ignore")
json.dump([outcome(snippet) for snippet in json.loads(sys.stdin.buffer.read())], sys.stdout)
