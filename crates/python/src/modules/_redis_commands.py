# The commands of a Redis client or pipeline: the words that they send, and what their replies become.
from typing import Any

from _world import gap
from redis.exceptions import DataError

_AS_IT_IS = (
    " GET DEL EVAL EXISTS INCRBY DECRBY INCR DECR TTL PTTL GETSET GETDEL GETEX MGET UNLINK TYPE LPUSH RPUSH LPOP RPOP"
    " LLEN LINDEX LRANGE LREM RPOPLPUSH HSET HSETNX HGET HMGET HDEL HLEN HINCRBY SADD SREM SISMEMBER SCARD "
)
_YES_OR_NO = (
    " SETNX SETEX PSETEX EXPIRE PEXPIRE EXPIREAT PEXPIREAT PERSIST MSET MSETNX HEXISTS HMSET LTRIM PING WATCH UNWATCH "
)


def check(name: Any) -> None:
    if f" {name} ".upper() not in _AS_IT_IS + _YES_OR_NO + "SET HGETALL SMEMBERS INCRBYFLOAT TIME ":
        gap(f"the Redis command {name}")


def result(name: str, reply: Any, get: bool) -> Any:
    name = name.upper()
    if name == "SET":
        return reply if get else reply and reply in (b"OK", "OK")
    if f" {name} " in _YES_OR_NO:
        return bool(reply)
    if name == "HGETALL":
        return {reply[at]: reply[at + 1] for at in range(0, len(reply), 2)}
    if name == "SMEMBERS":
        return set(reply)
    return float(reply) if name == "INCRBYFLOAT" else reply


# Turns a timedelta into units of which `per_second` make a second. Redis judges other values.
def _whole(time: Any, per_second: int) -> Any:
    if isinstance(time, (int, float, str, bytes)):
        return time
    import datetime

    if not isinstance(time, datetime.timedelta):
        return time
    units = abs(time) // datetime.timedelta(seconds=1 / per_second)
    return -units if time.days < 0 else units


# Turns a datetime into units since 1970, of which `per_second` make a second.
def _moment(when: Any, per_second: int) -> Any:
    if isinstance(when, (int, float, str, bytes)):
        return when
    import datetime

    if not isinstance(when, datetime.datetime):
        return when
    return _whole(datetime.timedelta(seconds=when.timestamp()), per_second)


def _expiry(ex: Any, px: Any, exat: Any, pxat: Any, flag: bool, name_of_flag: str) -> list:
    if (ex is not None) + (px is not None) + (exat is not None) + (pxat is not None) + bool(flag) > 1:
        raise DataError(f"``ex``, ``px``, ``exat``, ``pxat``, and ``{name_of_flag}`` are mutually exclusive.")
    if ex is not None or px is not None:
        name, time = ("ex", _whole(ex, 1)) if px is None else ("px", _whole(px, 1000))
        if not (isinstance(time, int) or isinstance(time, str) and time.isdigit()):
            raise DataError(name + " must be datetime.timedelta, int, or a digit string")
        return [name.upper(), int(time) if isinstance(time, str) else time]
    if exat is not None:
        return ["EXAT", _moment(exat, 1)]
    if pxat is not None:
        return ["PXAT", _moment(pxat, 1000)]
    return [name_of_flag.upper()] if flag else []


def _conditions(*flags: bool) -> list:
    return [word for word, flag in zip(("NX", "XX", "GT", "LT"), flags) if flag]


def _flat(mapping: Any) -> list:
    return [word for pair in mapping.items() for word in pair]


def _listed(keys: Any, more: tuple) -> list:
    return [keys, *more] if keys is None or isinstance(keys, (str, bytes, int, float)) else [*keys, *more]


class Commands:
    execute_command: Any

    def ping(self) -> Any:
        return self.execute_command("PING")

    # The server refuses it, so the answer does not point to `--python`.
    def time(self) -> Any:
        return self.execute_command("TIME")

    def set(
        self,
        name: Any,
        value: Any,
        ex: Any = None,
        px: Any = None,
        nx: bool = False,
        xx: bool = False,
        keepttl: bool = False,
        get: bool = False,
        exat: Any = None,
        pxat: Any = None,
    ) -> Any:
        words = _expiry(ex, px, exat, pxat, keepttl, "keepttl")
        if nx and xx:
            raise DataError("``nx``, ``xx``, ``ifeq``, ``ifne``, ``ifdeq``, ``ifdne`` are mutually exclusive.")
        if get:
            words.insert(0, "GET")
        if nx or xx:
            words.insert(0, "NX" if nx else "XX")
        return self.execute_command("SET", name, value, *words, get=get)

    def setnx(self, name: Any, value: Any) -> Any:
        return self.execute_command("SETNX", name, value)

    def setex(self, name: Any, time: Any, value: Any) -> Any:
        return self.execute_command("SETEX", name, _whole(time, 1), value)

    def psetex(self, name: Any, time_ms: Any, value: Any) -> Any:
        return self.execute_command("PSETEX", name, _whole(time_ms, 1000), value)

    def mset(self, mapping: Any) -> Any:
        return self.execute_command("MSET", *_flat(mapping))

    def msetnx(self, mapping: Any) -> Any:
        return self.execute_command("MSETNX", *_flat(mapping))

    def getex(
        self, name: Any, ex: Any = None, px: Any = None, exat: Any = None, pxat: Any = None, persist: bool = False
    ) -> Any:
        return self.execute_command("GETEX", name, *_expiry(ex, px, exat, pxat, persist, "persist"))

    def mget(self, keys: Any, *args: Any) -> Any:
        return self.execute_command("MGET", *(_listed(keys, args) or gap("mget() of no keys")))

    def expire(
        self, name: Any, time: Any, nx: bool = False, xx: bool = False, gt: bool = False, lt: bool = False
    ) -> Any:
        return self.execute_command("EXPIRE", name, _whole(time, 1), *_conditions(nx, xx, gt, lt))

    def pexpire(
        self, name: Any, time: Any, nx: bool = False, xx: bool = False, gt: bool = False, lt: bool = False
    ) -> Any:
        return self.execute_command("PEXPIRE", name, _whole(time, 1000), *_conditions(nx, xx, gt, lt))

    def expireat(self, name: Any, when: Any) -> Any:
        return self.execute_command("EXPIREAT", name, _moment(when, 1))

    def pexpireat(self, name: Any, when: Any) -> Any:
        return self.execute_command("PEXPIREAT", name, _moment(when, 1000))

    def lpop(self, name: Any, count: Any = None) -> Any:
        return self.execute_command("LPOP", name, *([] if count is None else [count]))

    def rpop(self, name: Any, count: Any = None) -> Any:
        return self.execute_command("RPOP", name, *([] if count is None else [count]))

    def hset(self, name: Any, key: Any = None, value: Any = None, mapping: Any = None, items: Any = None) -> Any:
        if key is None and not mapping and not items:
            raise DataError("'hset' with no key value pairs")
        one = [] if key is None else [key, value]
        return self.execute_command("HSET", name, *(items or []), *one, *_flat(mapping or {}))

    def hmset(self, name: Any, mapping: Any) -> Any:
        if not mapping:
            raise DataError("'hmset' with 'mapping' of length 0")
        return self.execute_command("HMSET", name, *_flat(mapping))

    def hmget(self, name: Any, keys: Any, *args: Any) -> Any:
        return self.execute_command("HMGET", name, *_listed(keys, args))

    def get(self, name: Any) -> Any:
        return self.execute_command("GET", name)

    def getset(self, name: Any, value: Any) -> Any:
        return self.execute_command("GETSET", name, value)

    def getdel(self, name: Any) -> Any:
        return self.execute_command("GETDEL", name)

    def delete(self, *names: Any) -> Any:
        return self.execute_command("DEL", *names)

    def unlink(self, *names: Any) -> Any:
        return self.execute_command("UNLINK", *names)

    def exists(self, *names: Any) -> Any:
        return self.execute_command("EXISTS", *names)

    def type(self, name: Any) -> Any:
        return self.execute_command("TYPE", name)

    def ttl(self, name: Any) -> Any:
        return self.execute_command("TTL", name)

    def pttl(self, name: Any) -> Any:
        return self.execute_command("PTTL", name)

    def persist(self, name: Any) -> Any:
        return self.execute_command("PERSIST", name)

    def incrby(self, name: Any, amount: Any = 1) -> Any:
        return self.execute_command("INCRBY", name, amount)

    def decrby(self, name: Any, amount: Any = 1) -> Any:
        return self.execute_command("DECRBY", name, amount)

    def incrbyfloat(self, name: Any, amount: Any = 1.0) -> Any:
        return self.execute_command("INCRBYFLOAT", name, amount)

    def lpush(self, name: Any, *values: Any) -> Any:
        return self.execute_command("LPUSH", name, *values)

    def rpush(self, name: Any, *values: Any) -> Any:
        return self.execute_command("RPUSH", name, *values)

    def llen(self, name: Any) -> Any:
        return self.execute_command("LLEN", name)

    def lrange(self, name: Any, start: Any, end: Any) -> Any:
        return self.execute_command("LRANGE", name, start, end)

    def lindex(self, name: Any, index: Any) -> Any:
        return self.execute_command("LINDEX", name, index)

    def ltrim(self, name: Any, start: Any, end: Any) -> Any:
        return self.execute_command("LTRIM", name, start, end)

    def lrem(self, name: Any, count: Any, value: Any) -> Any:
        return self.execute_command("LREM", name, count, value)

    def rpoplpush(self, src: Any, dst: Any) -> Any:
        return self.execute_command("RPOPLPUSH", src, dst)

    def hsetnx(self, name: Any, key: Any, value: Any) -> Any:
        return self.execute_command("HSETNX", name, key, value)

    def hget(self, name: Any, key: Any) -> Any:
        return self.execute_command("HGET", name, key)

    def hgetall(self, name: Any) -> Any:
        return self.execute_command("HGETALL", name)

    def hexists(self, name: Any, key: Any) -> Any:
        return self.execute_command("HEXISTS", name, key)

    def hdel(self, name: Any, *keys: Any) -> Any:
        return self.execute_command("HDEL", name, *keys)

    def hlen(self, name: Any) -> Any:
        return self.execute_command("HLEN", name)

    def hincrby(self, name: Any, key: Any, amount: Any = 1) -> Any:
        return self.execute_command("HINCRBY", name, key, amount)

    def sadd(self, name: Any, *values: Any) -> Any:
        return self.execute_command("SADD", name, *values)

    def srem(self, name: Any, *values: Any) -> Any:
        return self.execute_command("SREM", name, *values)

    def sismember(self, name: Any, value: Any) -> Any:
        return self.execute_command("SISMEMBER", name, value)

    def smembers(self, name: Any) -> Any:
        return self.execute_command("SMEMBERS", name)

    def scard(self, name: Any) -> Any:
        return self.execute_command("SCARD", name)

    def eval(self, script: Any, numkeys: Any, *keys_and_args: Any) -> Any:
        return self.execute_command("EVAL", script, numkeys, *keys_and_args)

    incr = incrby
    decr = decrby
    __contains__ = exists

    def __getitem__(self, name: Any) -> Any:
        value = self.get(name)
        if value is None:
            raise KeyError(name)
        return value

    def __setitem__(self, name: Any, value: Any) -> None:
        self.set(name, value)

    def __delitem__(self, name: Any) -> None:
        self.delete(name)
