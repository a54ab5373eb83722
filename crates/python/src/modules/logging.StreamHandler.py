from logging import NullHandler


class StreamHandler:
    setLevel = NullHandler.setLevel
    setFormatter = NullHandler.setFormatter
