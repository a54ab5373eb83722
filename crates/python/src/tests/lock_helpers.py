"""What lock helpers use. lock_helpers.out is what CPython prints: python3 lock_helpers.py > lock_helpers.out"""
import functools
from contextlib import contextmanager

attempts = 0


class LockError(Exception):
    pass


class NotAcquired(LockError):
    def __init__(self, name, *, after=0):
        super().__init__("could not lock %s after %d tries" % (name, after))
        self.name = name


class Lock:
    opened = []

    def __init__(self, name, ttl=30, **options):
        self.name, self.ttl, self.options = name, ttl, options

    @property
    def key(self):
        return f"lock:{self.name}"

    def __enter__(self):
        Lock.opened.append(self.key)
        return self

    def __exit__(self, kind, error, traceback):
        print("exit", self.key, kind.__name__ if kind else None, error)
        return isinstance(error, KeyError)


class QuietLock(Lock):
    def __exit__(self, *exc):
        return super().__exit__(*exc) or False


@contextmanager
def held(name):
    print("acquire", name)
    try:
        yield name.upper()
    except ValueError as error:
        print("swallowed", repr(error))
    finally:
        print("release", name)


def retry(times, *errors, delay=0.5):
    def decorate(function):
        @functools.wraps(function)
        def wrapper(*args, **kwargs):
            for attempt in range(1, times + 1):
                try:
                    result = function(*args, **kwargs)
                except errors as error:
                    print(f"{attempt}/{times} {type(error).__name__}: {error}, wait {delay * 2 ** attempt:.2f}")
                else:
                    return result
                finally:
                    print("tried", attempt)
            raise NotAcquired(args[0], after=times)
        return wrapper
    return decorate


@retry(3, LockError, TimeoutError)
def acquire(name, good=2):
    global attempts
    attempts += 1
    if attempts % 4 < good:
        raise TimeoutError("no answer") if attempts == 1 else NotAcquired(name)
    return attempts


def squares(count):
    for number in range(count):
        yield number ** 2


def leave(names):
    for name in names:
        with held(name) as upper:
            if name == "b":
                continue
            if name == "d":
                return upper
            print("in", upper)


def pay(order):
    print(acquire("order:%s" % order), acquire("x", good=1))
    try:
        acquire("y", good=9)
    except (KeyError, NotAcquired) as error:
        print(error, error.name, error.args, isinstance(error, LockError))
    with Lock(f"order:{order}", ttl=5, db=1) as one, QuietLock("inner"):
        print(one.key, one.ttl, one.options, Lock.opened[-2:])
        raise KeyError("gone")
    try:
        with held("z"), Lock("v"):
            raise ValueError("bad", 7)
        with QuietLock("w"):
            raise RuntimeError("out")
    except RuntimeError as error:
        print("caught", error)
    print(leave("abcde"), [n for n in squares(6) if n % 2], sum(n + 1 for n in squares(3)), any(n > 3 for n in squares(9)))
    token = "0123-4567-89ab"
    print(token[:4], token[-4:], token[5:-5], token.split("-")[1:], token[::-1], (1, 2, 3)[1:], b"ab" == "ab", b"ab".decode())
    print("%-6s|%5.1f|%03d|%r|%%" % ("ab", 2.25, 7, "x"), f"{order:>6}|{order:06d}|{1234567.891:,.2f}|{token[:2]!r}|{order=}")
    print("{0} {name:^7} {0}".format("p", name="mid"), {k: v for k, v in zip("ab", [1, None])}, sorted({3, 1, 2}, reverse=True))
    first, *rest = [order, "b", 2.0, None, True]
    print(first, rest, -7 // 2, -7 % 3, 7 / 2, 1e16, 1e-5, 10 ** 9, 3 if rest else 4, not rest, 1 < 2 <= 2)


if __name__ == "__main__":
    pay(42)
