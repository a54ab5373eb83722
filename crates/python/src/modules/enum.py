from typing import Any

from _world import gap, kind


class auto:
    _value: Any = None


# A metaclass: see metaclasses.rs.
class _EnumType:
    def __defined__(cls: Any) -> None:
        for base in cls.__bases__:
            if not issubclass(base, (Enum, _Mixin)):
                gap(f"an enum with the base class {base.__name__}")
            if getattr(base, "__members__", None):
                raise TypeError(f"{cls!r} cannot extend {base!r}")

        # Its `__dict__` cannot be changed, like CPython's `__members__`.
        class ByName: ...

        members: list = []
        values: list = []
        for name, value in cls.__dict__.items():
            if not _is_member(name, value, members):
                continue
            if isinstance(value, auto):
                if value._value is None:
                    value._value = cls._generate_next_value_(name, 1, len(members), values[:])
                value = value._value
            values.append(value)
            member = _new_member(cls, name, value)
            equal = [known for known in members if known._value_ == member._value_]
            members += [] if equal else [member]
            setattr(ByName, name, (*equal, member)[0])
        cls.__unique__, cls.__members__ = tuple(members), ByName.__dict__
        for name, member in cls.__members__.items():
            setattr(cls, name, member)

    def __call__(cls: Any, value: Any, *names: Any, **options: Any) -> Any:
        if names or options or not cls.__unique__:
            gap("making an enum by a call")
        for member in cls.__unique__:
            if member is value or member._value_ == value:
                return member
        found = cls._missing_(value)
        if found is None:
            raise ValueError(f"{value!r} is not a valid {cls.__qualname__}")
        return found if isinstance(found, cls) else gap("a _missing_ that returns no member")

    def __getitem__(cls: Any, name: str) -> Any:
        return cls.__members__[name]

    def __iter__(cls: Any) -> Any:
        return iter(cls.__unique__)

    def __len__(cls: Any) -> int:
        return len(cls.__unique__)

    def __contains__(cls: Any, member: Any) -> bool:
        if not isinstance(member, Enum):
            gap("`in` with an enum and a plain value, which Python 3.12 has changed,")
        return isinstance(member, cls)

    def __repr__(cls: Any) -> str:
        return f"<enum '{cls.__name__}'>"

    def __getattr__(cls: Any, name: str) -> Any:
        if name.startswith("_") or name == "mro" or issubclass(cls, _Mixin) and name.islower():
            gap(f"{cls.__name__}.{name}")
        raise AttributeError(name)

    def __frozen__(cls: Any, name: str) -> None:
        if name in cls.__members__:
            raise AttributeError(f"cannot reassign member '{name}'")


def _is_member(name: str, value: Any, earlier: list) -> bool:
    if name == "_missing_" or name == "_generate_next_value_" and not earlier:
        return False
    is_method = kind(value) in ("function", "property", "classmethod", "staticmethod")
    is_special = name.startswith("__")
    is_reserved = name in ("name", "value", "mro") and not is_method or name[0] == name[-1] == "_" and not is_special
    if is_reserved or name == "__getattr__" or kind(value) in ("type", "method") and not is_special:
        gap(f"an enum with this {name}")
    return not is_method and not is_special


def _new_member(cls: Any, name: str, value: Any) -> Any:
    if issubclass(cls, str) and type(value) is int and not issubclass(cls, StrEnum):
        value = str(value)
    arguments = value if isinstance(value, tuple) else (value,)
    if type(value) is not getattr(cls, "__native__", type(value)) or auto in [type(one) for one in arguments]:
        gap(f"this value of {cls.__name__}.{name}")
    member = _blank_object(cls)  # type: ignore[name-defined]  # noqa: F821
    member._name_, member._value_ = name, value
    member.__init__(*arguments)
    return member


class Enum(metaclass=_EnumType):  # type: ignore[metaclass]
    __unique__ = ()
    _name_: str
    _value_: Any

    def __init__(self, *values: Any) -> None:
        pass

    @staticmethod
    def _generate_next_value_(name: str, start: int, count: int, last_values: list) -> Any:
        if any([type(value) is not int for value in last_values]):
            gap("auto() after a value that is no int")
        return max(last_values) + 1 if last_values else start

    @classmethod
    def _missing_(cls, value: Any) -> None:
        pass

    def __getattr__(self, name: str) -> Any:
        if name in ("name", "value"):
            return self._name_ if name == "name" else self._value_
        if name.startswith("_"):
            gap(f"{kind(self)}.{name}")
        if isinstance(self, _Mixin):
            return getattr(self._value_, name)
        raise AttributeError(f"'{kind(self)}' object has no attribute '{name}'")

    def __frozen__(self, name: str) -> None:
        if name in ("name", "value"):
            raise AttributeError(f"<enum 'Enum'> cannot set attribute '{name}'")

    def __repr__(self) -> str:
        return f"<{kind(self)}.{self._name_}: {self._value_!r}>"

    def __str__(self) -> str:
        return f"{kind(self)}.{self._name_}"

    def __format__(self, spec: str) -> str:
        if spec and isinstance(self, (IntEnum, StrEnum)):
            return format(self._value_, spec)
        return format(str(self), spec)


# What `str` and `int` give an enum. The interpreter compares and computes with `_value_`.
class _Mixin:
    _value_: Any

    def __bool__(self) -> bool:
        return bool(self._value_)

    def __int__(self) -> int:
        return int(self._value_)

    def __float__(self) -> float:
        return float(self._value_)


class _int(_Mixin):
    __native__ = int


class _str(_Mixin):
    __native__ = str

    def __len__(self) -> int:
        return len(self._value_)

    def __iter__(self) -> Any:
        return iter(self._value_)


class IntEnum(_int, Enum):
    def __str__(self) -> str:
        return str(self._value_)


class StrEnum(_str, Enum):
    __str__ = IntEnum.__str__

    @staticmethod
    def _generate_next_value_(name: str, start: int, count: int, last_values: list) -> str:
        return name.lower()


def unique(enumeration: Any) -> Any:
    aliases = [f"{name} -> {one._name_}" for name, one in enumeration.__members__.items() if name != one._name_]
    if aliases:
        raise ValueError(f"duplicate values found in {enumeration!r}: {', '.join(aliases)}")
    return enumeration
