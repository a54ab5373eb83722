from typing import Any

from redis.exceptions import ConnectionError, TimeoutError


class Retry:
    def __init__(self, backoff: Any, retries: int, supported_errors: tuple = (ConnectionError, TimeoutError)) -> None:
        self._backoff = backoff
        self._retries = retries
        self._supported_errors = supported_errors
