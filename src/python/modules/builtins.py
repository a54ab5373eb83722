class BaseException:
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


class KeyboardInterrupt(BaseException): pass
class SystemExit(BaseException): pass
class Exception(BaseException): pass
class ArithmeticError(Exception): pass
class OverflowError(ArithmeticError): pass
class ZeroDivisionError(ArithmeticError): pass
class AssertionError(Exception): pass
class AttributeError(Exception): pass
class ImportError(Exception): pass
class ModuleNotFoundError(ImportError): pass
class LookupError(Exception): pass
class IndexError(LookupError): pass


class KeyError(LookupError):
    def __str__(self):
        return repr(self.args[0]) if self.args else ""


class MemoryError(Exception): pass
class NameError(Exception): pass
class UnboundLocalError(NameError): pass
class OSError(Exception): pass
class ConnectionError(OSError): pass
class ConnectionResetError(ConnectionError): pass
class ConnectionRefusedError(ConnectionError): pass
class TimeoutError(OSError): pass
class RuntimeError(Exception): pass
class NotImplementedError(RuntimeError): pass
class RecursionError(RuntimeError): pass
class StopIteration(Exception): pass
class SyntaxError(Exception): pass
class TypeError(Exception): pass
class ValueError(Exception): pass


IOError = OSError
