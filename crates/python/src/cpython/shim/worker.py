"""Loads the program with its first order, and works on one order after the other."""

from __future__ import annotations

import asyncio
import inspect
import os
import sys
import types
from typing import Any, NoReturn

from . import calls, identity, link, source, threads
from .channels import Orders
from .frames import Place

LONGEST_ERROR = 500
"""Letters."""


class Worker:
    def __init__(self, text: str, file: str | None) -> None:
        self._module = types.ModuleType("worker")
        self._loop: asyncio.AbstractEventLoop | None = None
        self._program: source.Compiled | Exception
        self._module.__file__ = file or "worker.py"
        identity.equip(self._module)
        try:
            self._program = source.compile_program(text)
        except Exception as error:  # noqa: BLE001 - It is reported with the first order.
            self._program = error

    def serve(self) -> NoReturn:
        order = self._next_order()
        self._load()
        while True:
            try:
                Orders.ended = {"Returned": link.encode(_flat(self._pay(order)))}
            except BaseException as error:  # noqa: BLE001
                Orders.ended = _raised(error)
            order = self._next_order()

    def _load(self) -> None:
        if isinstance(self._program, Exception):
            error = self._program
            text = f"SyntaxError: {getattr(error, 'msg', None) or str(error) or 'this is nested too deeply'}"
            calls.die({"Raised": {"error": text, "line": getattr(error, "lineno", None) or 0}})
        sys.modules["worker"] = self._module
        calls.lines = self._program.lines
        try:
            exec(self._program.code, vars(self._module))  # noqa: S102
        except BaseException as error:  # noqa: BLE001
            calls.die(_raised(error))

    def _pay(self, order: int) -> object:
        if "pay" not in vars(self._module):
            raise NameError("define a function pay(order)")
        result = self._module.pay(order)
        if not inspect.isawaitable(result):
            return result
        self._loop = self._loop or _programs_loop()
        return self._loop.run_until_complete(result)

    def _next_order(self) -> int:
        """Waits for an order, while the program's threads and tasks go on."""
        if self._loop and not self._loop.is_closed():
            future: asyncio.Future[int] = self._loop.create_future()
            Orders.take = future.set_result
            try:
                return self._loop.run_until_complete(future)
            except BaseException as error:  # noqa: BLE001
                calls.gap(f"stopping the event loop is not simulated: “{error!r}”", Place(source.line_of(error)))
        orders: list[int] = []
        Orders.take = orders.append
        threads.wait(lambda: bool(orders))
        return orders[0]


def _programs_loop() -> asyncio.AbstractEventLoop:
    """Finds the loop that the program took when it was loaded, or makes one."""
    try:
        loop = asyncio.get_event_loop_policy().get_event_loop()
    except RuntimeError:
        loop = None
    if loop is None or loop.is_closed():
        asyncio.set_event_loop(loop := asyncio.new_event_loop())
    return loop


def _flat(result: Any) -> object:
    """Cuts off lists inside lists, which could be endless."""
    if isinstance(result, (list, tuple)):
        return [f"<{type(it).__name__}>" if isinstance(it, (list, tuple)) else it for it in result[:100]]
    return result[:LONGEST_ERROR] if isinstance(result, (str, bytes)) else result


def _raised(error: BaseException) -> object:
    source.refuse_if_ours(error)
    try:
        text = str(error)[:LONGEST_ERROR]
    except Exception:  # noqa: BLE001
        text = ""
    if isinstance(error, ModuleNotFoundError) and error.name:
        text += f" in {sys.executable}; install it there, or give --python another Python"
    elif isinstance(error, KeyError) and _is_from_environment(error):
        text += "; the program runs with an empty environment, so give os.environ.get a default"
    name = type(error).__name__
    return {"Raised": {"error": f"{name}: {text}" if text else name, "line": source.line_of(error)}}


def _is_from_environment(error: BaseException) -> bool:
    entry = source.innermost(error)
    return entry is not None and entry.tb_frame.f_code is type(os.environ).__getitem__.__code__
