"""What Python has without an import, as far as it is easier to say in Python. The rest is in builtins.rs."""


class object:
    def __init__(self):
        pass


class BaseException:
    __cause__ = None

    def __init__(self, *args):
        self.args = args

    def __str__(self):
        if len(self.args) == 1:
            return str(self.args[0])
        return repr(self.args) if self.args else ""

    def __repr__(self):
        return type(self).__name__ + "(" + ", ".join([repr(one) for one in self.args]) + ")"

    def with_traceback(self, traceback):
        return self


class GeneratorExit(BaseException): pass
class KeyboardInterrupt(BaseException): pass
class SystemExit(BaseException): pass
class Exception(BaseException): pass
class ArithmeticError(Exception): pass
class OverflowError(ArithmeticError): pass
class ZeroDivisionError(ArithmeticError): pass
class AssertionError(Exception): pass
class AttributeError(Exception): pass
class EOFError(Exception): pass
class ImportError(Exception): pass
class ModuleNotFoundError(ImportError): pass
class LookupError(Exception): pass
class IndexError(LookupError): pass
class MemoryError(Exception): pass
class NameError(Exception): pass
class UnboundLocalError(NameError): pass
class RuntimeError(Exception): pass
class NotImplementedError(RuntimeError): pass
class RecursionError(RuntimeError): pass
class StopIteration(Exception): pass
class SyntaxError(Exception): pass
class TypeError(Exception): pass
class ValueError(Exception): pass
class UnicodeError(ValueError): pass
class Warning(Exception): pass
class DeprecationWarning(Warning): pass
class RuntimeWarning(Warning): pass
class UserWarning(Warning): pass


class KeyError(LookupError):
    def __str__(self):
        return repr(self.args[0]) if len(self.args) == 1 else super().__str__()


class UnicodeDecodeError(UnicodeError):
    def __init__(self, *args):
        _refuse("making a " + type(self).__name__)


class UnicodeEncodeError(UnicodeError):
    __init__ = UnicodeDecodeError.__init__


class OSError(Exception):
    errno = None
    strerror = None

    def __init__(self, *args):
        # With a number, CPython picks the subclass itself.
        if len(args) > 2 or (len(args) == 2 and type(self) is OSError):
            _refuse("OSError() with an error number")
        self.args = args
        if len(args) == 2:
            self.errno, self.strerror = args

    def __str__(self):
        if self.errno is not None and self.strerror is not None:
            return f"[Errno {self.errno}] {self.strerror}"
        return super().__str__()


class BlockingIOError(OSError): pass
class ConnectionError(OSError): pass
class BrokenPipeError(ConnectionError): pass
class ConnectionAbortedError(ConnectionError): pass
class ConnectionRefusedError(ConnectionError): pass
class ConnectionResetError(ConnectionError): pass
class FileExistsError(OSError): pass
class FileNotFoundError(OSError): pass
class InterruptedError(OSError): pass
class PermissionError(OSError): pass
class TimeoutError(OSError): pass


EnvironmentError = IOError = OSError
_NOTHING = object()


def _refuse(what):
    _host("gap", what + " is not simulated; --python runs the program with your own Python")


def all(items, /):
    for item in _in_any_order(items):
        if not item:
            return False
    return True


def any(items, /):
    for item in _in_any_order(items):
        if item:
            return True
    return False


def sum(items, /, start=0):
    if isinstance(start, (str, bytes)):
        raise TypeError("sum() can't sum strings [use ''.join(seq) instead]")
    for item in items:
        start = start + item
    return start


def min(first, /, *others, key=None, default=_NOTHING):
    return _extreme("min", first, others, key, default)


def max(first, /, *others, key=None, default=_NOTHING):
    return _extreme("max", first, others, key, default)


def _extreme(name, first, others, key, default):
    if others and default is not _NOTHING:
        raise TypeError(f"Cannot specify a default for {name}() with multiple positional arguments")
    best = best_rank = _NOTHING
    for item in (first, *others) if others else _in_any_order(first) if key is None else first:
        rank = item if key is None else key(item)
        if best is _NOTHING or (rank < best_rank if name == "min" else rank > best_rank):
            best, best_rank = item, rank
    if best is _NOTHING and default is _NOTHING:
        raise ValueError(name + "() arg is an empty sequence")
    return default if best is _NOTHING else best


def sorted(items, /, *, key=None, reverse=False):
    items = list(_in_any_order(items) if key is None else items)
    items.sort(key=key, reverse=reverse)
    return items


def reversed(items, /):
    if not isinstance(items, (list, tuple, str, bytes, range)):
        _refuse("reversed() of anything but a sequence")
    return _backwards(items, len(items))


def _backwards(items, at):
    while 0 < at <= len(items):
        at -= 1
        yield items[at]


def enumerate(iterable, start=0):
    if type(start) is not int:
        _refuse("enumerate() with this start")
    return _numbered(iter(iterable), start)


def _numbered(items, number):
    while (item := next(items, _NOTHING)) is not _NOTHING:
        yield number, item
        number += 1


def zip(*columns):
    return _rows([iter(column) for column in columns])


def _rows(columns):
    while columns:
        row = []
        for column in columns:
            if (item := next(column, _NOTHING)) is _NOTHING:
                return
            row.append(item)
        yield tuple(row)


def map(function, first, /, *others):
    return (function(*row) for row in zip(first, *others))


def filter(function, items, /):
    return (item for item in items if (item if function is None else function(item)))


def vars(of, /):
    if callable(of) or not hasattr(of, "__dict__"):
        _refuse("vars() of this value")
    return of.__dict__


def _in_base(number, kind):
    if not isinstance(number, int):
        _refuse("the digits of anything but an int")
    return format(number, kind)


def bin(number, /):
    return _in_base(number, "#b")


def oct(number, /):
    return _in_base(number, "#o")


def hex(number, /):
    return _in_base(number, "#x")


def _cast(kind, value):
    return value


def _type_variable(name, *constraints, bound=None, covariant=False, contravariant=False):
    return list[name]


def _named_like(wrapper, wrapped):
    for name in ("__module__", "__name__", "__qualname__", "__doc__"):
        if hasattr(wrapped, name):
            setattr(wrapper, name, getattr(wrapped, name))
    wrapper.__wrapped__ = wrapped
    return wrapper


def _contextmanager(function):
    return _named_like(lambda *args, **named: _GeneratorContextManager(function, args, named), function)


class _GeneratorContextManager:
    def __init__(self, function, args, named):
        self._again = lambda: _GeneratorContextManager(function, args, named)
        self._generator = function(*args, **named)
        self._was_entered = False

    def __enter__(self):
        if self._was_entered:
            _refuse("entering a context manager twice")
        self._was_entered = True
        for value in _resume(self._generator):
            return value
        raise RuntimeError("generator didn't yield")

    def __exit__(self, kind, error, traceback):
        if kind is not None and error is None:
            error = kind()
        if _resume(self._generator) if kind is None else _resume(self._generator, error):
            _refuse("a context manager that yields twice")
        return kind is not None

    def __call__(self, function):
        def inner(*args, **named):
            with self._again():
                return function(*args, **named)

        return _named_like(inner, function)
