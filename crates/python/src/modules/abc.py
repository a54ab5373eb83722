from typing import Any

import _world


def abstractmethod(funcobj: Any) -> Any:
    funcobj.__isabstractmethod__ = True
    return funcobj


def _is_abstract(value: Any) -> bool:
    # `contextmanager` does not copy the mark to its wrapper.
    return getattr(getattr(value, "__wrapped__", value), "__isabstractmethod__", False)


# A metaclass: see metaclasses.rs.
class ABCMeta:
    def __defined__(cls: Any) -> None:
        names = [*cls.__dict__]
        for base in cls.__bases__:
            names += getattr(base, "__abstract__", ())
        cls.__abstract__ = tuple(sorted({name for name in names if _is_abstract(getattr(cls, name))}))

    def __call__(cls: Any, /, *args: Any, **named: Any) -> Any:
        names = cls.__abstract__
        if not names or issubclass(cls, BaseException):
            return NotImplemented
        if not all([_is_abstract(getattr(cls, name)) for name in names]):
            _world.gap("replacing an abstract method after its class is defined")
        methods = "methods" if len(names) > 1 else "method"
        raise TypeError(f"Can't instantiate abstract class {cls.__name__} with abstract {methods} {', '.join(names)}")

    def __getattr__(cls: Any, name: str) -> Any:
        if name in ("register", "mro") or name.startswith("_abc"):
            _world.gap("ABCMeta." + name)
        raise AttributeError(f"type object '{cls.__name__}' has no attribute '{name}'")


class ABC(metaclass=ABCMeta):  # type: ignore[metaclass]
    __abstract__ = ()
