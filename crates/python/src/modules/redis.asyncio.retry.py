from typing import Any

import redis.retry as _sync


class Retry:
    def __init__(self, *arguments: Any, **options: Any) -> None:
        self._sync = _sync.Retry(*arguments, **options)
