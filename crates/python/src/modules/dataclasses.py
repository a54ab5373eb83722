from typing import Any

import _world


class MISSING: ...


class FrozenInstanceError(AttributeError): ...


class Field:
    def __init__(
        self,
        *,
        default: Any = MISSING,
        default_factory: Any = MISSING,
        init: bool = True,
        repr: bool = True,
        compare: bool = True,
    ) -> None:
        self.default = default
        self.default_factory = default_factory
        self.init = init
        self.repr = repr
        self.compare = compare

    def _is_required(self) -> bool:
        return self.init and self.default is MISSING and self.default_factory is MISSING


field = Field


def dataclass(cls: Any = None, /, *, frozen: bool = False) -> Any:
    if cls is None:
        return lambda cls: dataclass(cls, frozen=frozen)
    if len(cls.__bases__) > 1:
        _world.gap("a dataclass with several base classes")
    own = cls.__dict__
    fields = cls.__dataclass_fields__ = {**getattr(cls, "__dataclass_fields__", {}), **_own_fields(cls)}
    has_defaults = False
    for name, one in fields.items():
        if has_defaults and one._is_required():
            raise TypeError(f"non-default argument '{name}' follows default argument")
        has_defaults = has_defaults or one.init and not one._is_required()

    def __init__(self: Any, /, *args: Any, **named: Any) -> None:
        _fill(self, cls.__name__ + ".__init__()", fields, args, named)
        if hasattr(cls, "__post_init__"):
            self.__post_init__()

    def compared(self: Any) -> tuple:
        return tuple([getattr(self, name) for name, one in fields.items() if one.compare])

    def __eq__(self: Any, other: Any) -> Any:
        return compared(self) == compared(other) if type(self) is type(other) else NotImplemented

    def __repr__(self: Any) -> str:
        shown = [f"{name}={getattr(self, name)!r}" for name, one in fields.items() if one.repr]
        return f"{type(self).__qualname__}({', '.join(shown)})"

    __hash__ = (lambda self: hash(compared(self))) if frozen else None
    for name, method in (("__init__", __init__), ("__eq__", __eq__), ("__repr__", __repr__), ("__hash__", __hash__)):
        if own.get(name) is None:
            setattr(cls, name, method)
    if frozen:
        cls.__frozen__ = _refuse
    return cls


def _refuse(self: Any, name: str) -> None:
    raise FrozenInstanceError(f"cannot assign to field '{name}'")


def _own_fields(cls: Any) -> dict:
    fields = {}
    for name, annotation in cls.__dict__.get("__annotations__", {}).items():
        if "InitVar" in annotation or "KW_ONLY" in annotation:
            _world.gap(annotation + " in a dataclass")
        if "ClassVar" in annotation:
            continue
        one = getattr(cls, name, MISSING)
        if not isinstance(one, Field):
            one = Field(default=one)
        elif one.default is not MISSING:
            setattr(cls, name, one.default)
        if isinstance(one.default, (list, dict, set)):
            raise ValueError(
                f"mutable default <class '{_world.kind(one.default)}'> for field {name} is not allowed: use default_factory"
            )
        fields[name] = one
    return fields


def _fill(self: Any, called: str, fields: dict, args: tuple, named: dict) -> None:
    names = [name for name, one in fields.items() if one.init]
    if len(args) > len(names):
        raise TypeError(f"{called} takes {len(names) + 1} positional arguments but {len(args) + 1} were given")
    given = dict(zip(names, args))
    for name, value in named.items():
        if name in given or name not in names:
            raise TypeError(
                f"{called} got {'multiple values for' if name in given else 'an unexpected keyword'} argument '{name}'"
            )
        given[name] = value
    for name, one in fields.items():
        if name in given:
            setattr(self, name, given[name])
        elif one.default_factory is not MISSING:
            setattr(self, name, one.default_factory())
        elif one._is_required():
            raise TypeError(f"{called} missing 1 required positional argument: '{name}'")
        elif one.init:
            setattr(self, name, one.default)


def asdict(obj: Any) -> dict:
    if isinstance(obj, type) or not hasattr(obj, "__dataclass_fields__"):
        raise TypeError("asdict() should be called on dataclass instances")
    return _copy(obj)


def _copy(value: Any) -> Any:
    if (
        value is None
        or isinstance(value, (str, bytes, int, float))
        or _world.kind(value) in ("UUID", "date", "datetime")
    ):
        return value
    if isinstance(value, (list, tuple)):
        return type(value)([_copy(one) for one in value])
    if isinstance(value, dict):
        return {key: _copy(one) for key, one in value.items()}
    if not hasattr(value, "__dataclass_fields__"):
        _world.gap("asdict() with a " + _world.kind(value))
    return {name: _copy(getattr(value, name)) for name in value.__dataclass_fields__}


def replace(obj: Any, /, **changes: Any) -> Any:
    kept = {name: getattr(obj, name) for name, one in obj.__dataclass_fields__.items() if one.init}
    return type(obj)(**{**kept, **changes})
