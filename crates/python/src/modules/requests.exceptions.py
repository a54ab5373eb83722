import json
from typing import Any


class RequestException(OSError):
    def __init__(self, *args: Any, response: Any = None) -> None:
        self.args = args
        self.response = response


class HTTPError(RequestException): ...


class ConnectionError(RequestException): ...


class ProxyError(ConnectionError): ...


class SSLError(ConnectionError): ...


class Timeout(RequestException): ...


class ConnectTimeout(ConnectionError, Timeout): ...


class ReadTimeout(Timeout): ...


class ChunkedEncodingError(RequestException): ...


class ContentDecodingError(RequestException): ...


class RetryError(RequestException): ...


class TooManyRedirects(RequestException): ...


class InvalidHeader(RequestException, ValueError): ...


class InvalidSchema(RequestException, ValueError): ...


class InvalidURL(RequestException, ValueError): ...


class MissingSchema(RequestException, ValueError): ...


class InvalidJSONError(RequestException): ...


class JSONDecodeError(InvalidJSONError, json.JSONDecodeError):
    def __init__(self, msg: str, doc: str, pos: int) -> None:
        json.JSONDecodeError.__init__(self, msg, doc, pos)
        self.response = None
