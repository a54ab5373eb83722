# Exit 0: the steps run in order and any error stops them
import logging
from dataclasses import dataclass, field

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


@dataclass
class Context:
    order: int
    key: str = ""
    trail: list = field(default_factory=list)


def make_key(ctx):
    ctx.key = "_".join(str(p) for p in ("shop", 7, ctx.order))


def capture(ctx):
    bank.charge(ctx.order, key=ctx.key)


def record(ctx):
    r.set(f"ledger:{ctx.order}", ctx.key)

STEPS = [("key", make_key), ("capture", capture), ("record", record)]


def pay(order):
    ctx = Context(order)
    for name, step in STEPS:
        step(ctx)
        ctx.trail.append(name)
    log.info("did %s", ", ".join(ctx.trail))
