"""Requests and timers that are under way, and the calls `wait` and `order` that tell the world of them."""

from __future__ import annotations

import os
from collections.abc import Callable
from typing import Any

from . import calls, clocks, frames
from .frames import Place

FAILURES = ("timeout", "reset", "no-server")
"""The events that end a connection."""

MOST_CHANNELS = 16
SHORTEST_TIMER = 0.001


class Channel:
    """At most one request and one timer. It has a number only while the world knows of it."""

    def __init__(self, on_event: Callable[[list[Any]], None]) -> None:
        self.on_event = on_event
        """Gets each event, without the channel's number."""
        self.is_held = False
        """Whether the world keeps state for it between requests, as after WATCH."""
        self._number: int | None = None
        self._requests: list[list[object]] = []
        self._timer: list[object] | None = None
        self._is_asking = False
        self._is_closed = False
        self._deadline: float | None = None
        self._place = Place()
        self._line = 0  # outlasts the place, whose frame keeps variables alive

    def has_request(self) -> bool:
        return self._is_asking or bool(self._requests)

    def request(self, kind: str, *arguments: object) -> None:
        """Sends a request with the next call, or after the reply to an earlier one."""
        self._requests.append([kind, *arguments])
        self._changed()

    def start_timer(self, kind: str, seconds: float) -> None:
        self._timer = [kind, max(round(float(seconds), 4), SHORTEST_TIMER)]
        self._deadline = clocks.monotonic.estimate + seconds
        self._changed()

    def close(self) -> None:
        """Drops the timer, and any reply. A request that was made is still sent."""
        self._timer, self._is_closed = None, True
        if not self._requests:
            self._place = Place()
            _changed.pop(self, None)
            if self._number is not None:
                _closed.append(self._number)
                self._free()

    def _changed(self) -> None:
        global _last_line
        if not self._place.line:
            # A library may wait outside of any line, as a decorator does between two tries.
            self._place = place if (place := frames.here()).line else Place(_last_line)
            self._line = _last_line = self._place.line
        _changed[self] = None

    def _free(self) -> None:
        if self._number is not None:
            del _open[self._number]
            self._number = None

    def _items(self) -> list[list[object]]:
        """Takes what the world does not know yet."""
        if self._number is None:
            self._number = min(set(range(MOST_CHANNELS + 1)) - _open.keys())
            if self._number == MOST_CHANNELS:
                calls.gap(f"more than {MOST_CHANNELS} requests and timers at once are not simulated", self._place)
            _open[self._number] = self
        items: list[list[object]] = []
        if self._requests and not self._is_asking:
            items, self._requests, self._is_asking = self._requests, [], True
        if self._timer:
            items.append(self._timer)
        self._timer, self._place = None, Place()
        return [[kind, self._number, *arguments] for kind, *arguments in items]

    def _deliver(self, event: list[Any]) -> None:
        if event[0] == "timeout" and self._deadline is not None:
            clocks.monotonic.reach(self._deadline)
        if event[0] in FAILURES:
            self.is_held = False
            self._requests.clear()
        self._is_asking, self._deadline = False, None
        self.on_event(event)
        if self._requests:
            _changed[self] = None
        elif not self.is_held:
            self._free()


class Orders:
    """The worker's side of the call `order`."""

    take: Callable[[int], None] | None = None
    """Gets the next order. It is None while `pay` runs."""
    ended: object = None
    """How `pay` ended, until the world is told."""


_open: dict[int, Channel] = {}
_changed: dict[Channel, None] = {}  # a set that keeps its order
_closed: list[int] = []
_last_line = 0


def exchange(waiting_at: Place) -> None:
    """Tells the world what was started and stopped, waits for one event, and delivers it."""
    senders_first = sorted(_changed, key=lambda channel: not channel._requests)
    place = next((channel._place for channel in senders_first if channel._place.line), waiting_at)
    items: list[list[object]] = [["close", number] for number in sorted(_closed)]
    for channel in _changed:
        items += channel._items()
    for channel in _changed:
        if channel._is_closed:
            items.append(["close", channel._number])
            channel._free()
    if not place.line and not Orders.take:
        place = Place(next((channel._line for channel in _open.values() if channel._line), 0))
    _changed.clear()
    _closed.clear()
    take, ended, Orders.ended = Orders.take, Orders.ended, None
    reply = calls.call("order" if take else "wait", *items, place=place, ended=ended)
    clocks.let_time_pass()
    try:
        if take and isinstance(reply, int):
            Orders.take = None
            take(reply)
        elif isinstance(reply[0], str):
            os.environ.update(zip(reply[::2], reply[1::2]))
        else:
            _open[reply[0]]._deliver(reply[1:])
    except Exception as error:  # noqa: BLE001 - The program must not take it for an error of its own.
        calls.gap(f"a reply does not fit the program's call: “{reply!r}, {error!r}”", place)
