# Coroutines run in turn here, so each object of redis.asyncio hands its work to a synchronous one.
import redis as _sync
from redis.asyncio.client import Redis
from redis.asyncio.connection import ConnectionPool  # noqa: F401

AuthenticationError = _sync.AuthenticationError
BusyLoadingError = _sync.BusyLoadingError
ConnectionError = _sync.ConnectionError
DataError = _sync.DataError
OutOfMemoryError = _sync.OutOfMemoryError
ReadOnlyError = _sync.ReadOnlyError
RedisError = _sync.RedisError
ResponseError = _sync.ResponseError
TimeoutError = _sync.TimeoutError
WatchError = _sync.WatchError

StrictRedis = Redis
from_url = Redis.from_url
