# The settings of a connection to Redis, and one exchange on it.
from typing import Any

from _world import call, gap, kind, sleep
from redis.exceptions import ConnectionError, DataError, TimeoutError, _from_reply

# These only shape how a connection is opened and kept open, which never fails here.
_ABOUT_CONNECTING = (
    "username password client_name socket_connect_timeout socket_keepalive socket_keepalive_options "
    "health_check_interval ssl ssl_cert_reqs ssl_ca_certs ssl_certfile ssl_keyfile ssl_check_hostname"
)


class ConnectionPool:
    def __init__(
        self,
        *,
        host: str = "localhost",
        port: int | str = 6379,
        db: int | str | None = 0,
        socket_timeout: float | None = 5,
        decode_responses: bool = False,
        retry: Any = None,
        retry_on_timeout: bool = False,
        retry_on_error: Any = (),
        **others: Any,
    ) -> None:
        for name, value in others.items():
            if not _changes_nothing(name, value):
                gap(f"the option {name}={value!r} of redis-py")
        if socket_timeout is not None and not (isinstance(socket_timeout, (int, float)) and socket_timeout > 0):
            gap(f"socket_timeout={socket_timeout!r}")
        if not (isinstance(host, str) and str(port).isdigit() and str(db or 0).isdigit()):
            gap(f"Redis at {host!r}, port {port!r}, database {db!r}")
        self._address = f"{host}:{port}"
        self._db = int(db or 0)
        self._timeout = None if socket_timeout is None else float(socket_timeout)
        self._decodes = decode_responses
        self._scripts: dict = {}
        more_errors = (*(retry_on_error or ()), TimeoutError) if retry_on_timeout else tuple(retry_on_error or ())
        self._retries = 1 if more_errors else 0
        self._retried: tuple = (ConnectionError, TimeoutError)
        self._backoff = None
        if retry is not None:
            self._retries, self._retried, self._backoff = retry._retries, retry._supported_errors, retry._backoff
        self._retried += more_errors

    @classmethod
    def from_url(cls, url: str, **options: Any) -> "ConnectionPool":
        import _redis_url

        return cls(**{**options, **_redis_url.options(url)})

    def disconnect(self) -> None:
        pass

    close = disconnect

    # Sends commands as one message. An error of Redis is returned in its place; a lost connection is raised.
    def _exchange(self, channel: int, commands: list, first: tuple = ()) -> list:
        items: list = [
            ["redis", channel, self._address, self._db, *[encode(word) for word in words]] for words in commands
        ]
        if self._timeout is not None:
            items.append(["timeout", channel, self._timeout])
        event = call("wait", *first, *items)
        if event[1] == "timeout":
            raise TimeoutError("Timeout reading from " + self._address)
        if event[1] == "reset":
            raise ConnectionError(f"Error while reading from {self._address} : (104, 'Connection reset by peer')")
        return self._decode(event[2:] or self._no_server())

    def _decode(self, reply: Any) -> Any:
        if isinstance(reply, bytes):
            return reply.decode() if self._decodes else reply
        if isinstance(reply, str):
            return reply if self._decodes else reply.encode()
        if not isinstance(reply, list):
            return reply
        return _from_reply(reply[1]) if reply and reply[0] is False else [self._decode(one) for one in reply]

    # Raises `error` unless the command is to be sent again. Returns the number of failures so far.
    def _forgive(self, error: Exception, failures: int) -> int:
        if not isinstance(error, self._retried) or 0 <= self._retries <= failures:
            raise error
        if self._backoff is None:
            return failures + 1
        pause = self._backoff.compute(failures + 1)
        if pause > 0:
            sleep(pause)
        # An endless retry stops counting once its pause stops growing, so that it comes back to the same state.
        return failures if self._retries < 0 and self._backoff.compute(failures + 2) == pause else failures + 1


def _changes_nothing(name: str, value: Any) -> bool:
    if name == "encoding":
        return value.lower() in ("utf-8", "utf8")
    if name == "max_connections":
        return not value or value > 1
    return name in _ABOUT_CONNECTING.split()


def encode(value: Any) -> str | bytes:
    if isinstance(value, (str, bytes)):
        return value
    if isinstance(value, bool) or not isinstance(value, (int, float)):
        raise DataError(f"Invalid input of type: '{kind(value)}'. Convert to a bytes, string, int or float first.")
    return repr(value)


# `_no_server` has a file of its own, so that only a program that is refused has it in its state.
# mypy: disable-error-code="attr-defined"
