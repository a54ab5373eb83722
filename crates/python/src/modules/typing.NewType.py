from typing import Any


class NewType:
    def __init__(self, name: str, tp: Any) -> None:
        self.__name__ = name.rpartition(".")[2]
        self.__supertype__ = tp

    def __call__(self, value: Any, /) -> Any:
        return value

    def __or__(self, other: Any) -> Any:
        return Any

    __ror__ = __or__
