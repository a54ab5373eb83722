# Follows requests 2.34. Its other parts are in requests.exceptions.py and _requests_encoding.py.
import json as _json
from typing import Any

import _requests_encoding
import _world
import requests.exceptions as exceptions  # type: ignore[import-untyped]

ConnectionError = exceptions.ConnectionError
ConnectTimeout = exceptions.ConnectTimeout
HTTPError = exceptions.HTTPError
JSONDecodeError = exceptions.JSONDecodeError
ReadTimeout = exceptions.ReadTimeout
RequestException = exceptions.RequestException
Timeout = exceptions.Timeout
TooManyRedirects = exceptions.TooManyRedirects


class codes:
    ok = OK = 200
    created = CREATED = 201
    bad_request = BAD_REQUEST = 400
    payment_required = PAYMENT_REQUIRED = 402
    not_found = NOT_FOUND = 404
    conflict = CONFLICT = 409
    too_many_requests = TOO_MANY_REQUESTS = 429
    service_unavailable = SERVICE_UNAVAILABLE = 503


class Response:
    def __init__(self, url: str, status_code: int, text: str) -> None:
        self.url = url
        self.status_code = status_code
        self.text = text

    @property
    def ok(self) -> bool:
        return self.status_code < 400

    @property
    def content(self) -> bytes:
        return self.text.encode()

    @property
    def headers(self) -> Any:
        content_type = "text/html" if self.status_code == 502 else "application/json"
        return _requests_encoding.CaseInsensitiveDict(
            {"Content-Type": content_type, "Content-Length": str(len(self.content))}
        )

    @property
    def reason(self) -> str:
        known = {
            200: "OK",
            201: "Created",
            202: "Accepted",
            400: "Bad Request",
            402: "Payment Required",
            404: "Not Found",
            405: "Method Not Allowed",
            409: "Conflict",
            422: "Unprocessable Entity",
            429: "Too Many Requests",
            500: "Internal Server Error",
            502: "Bad Gateway",
            503: "Service Unavailable",
            504: "Gateway Timeout",
        }
        return known.get(self.status_code, "")

    def json(self) -> Any:
        try:
            return _json.loads(self.text)
        except _json.JSONDecodeError as error:
            raise JSONDecodeError(error.msg, error.doc, error.pos)

    def raise_for_status(self) -> None:
        if not self.ok:
            side = "Client" if self.status_code < 500 else "Server"
            raise HTTPError(f"{self.status_code} {side} Error: {self.reason} for url: {self.url}", response=self)

    def __bool__(self) -> bool:
        return self.ok

    def __repr__(self) -> str:
        return f"<Response [{self.status_code}]>"

    def close(self) -> None:
        pass

    def __enter__(self) -> "Response":
        return self

    def __exit__(self, *error: Any) -> None:
        pass


_USUAL_HEADERS = {
    "User-Agent": "python-requests/2.34.2",
    "Accept-Encoding": "gzip, deflate",
    "Accept": "*/*",
    "Connection": "keep-alive",
}


# A request as a function for `auth=` sees it.
class PreparedRequest:
    def __init__(self, method: str, url: str, headers: Any, body: Any) -> None:
        self.method = method
        self.url = url
        self.headers = headers
        self.body = body


class Session:
    def __init__(self) -> None:
        self.headers = _requests_encoding.CaseInsensitiveDict(_USUAL_HEADERS)
        self.params: Any = {}
        self.auth: Any = None
        self.verify: Any = True
        self.hooks: dict = {"response": []}

    def request(
        self, method: str, url: Any, params: Any = None, data: Any = None, headers: Any = None, **options: Any
    ) -> Response:
        if self.hooks != {"response": []}:
            _world.gap("Session.hooks")
        merged = _requests_encoding.CaseInsensitiveDict(self.headers)
        merged.update(headers or {})
        if isinstance(params or {}, dict):
            params = {**self.params, **(params or {})}
        if options.get("auth") is None:
            options["auth"] = self.auth
        return request(method, url, params=params, data=data, headers=merged, **options)

    def get(self, url: Any, params: Any = None, **options: Any) -> Response:
        return self.request("GET", url, params=params, **options)

    def post(self, url: Any, data: Any = None, json: Any = None, **options: Any) -> Response:
        return self.request("POST", url, data=data, json=json, **options)

    def put(self, url: Any, data: Any = None, **options: Any) -> Response:
        return self.request("PUT", url, data=data, **options)

    def patch(self, url: Any, data: Any = None, **options: Any) -> Response:
        return self.request("PATCH", url, data=data, **options)

    def delete(self, url: Any, **options: Any) -> Response:
        return self.request("DELETE", url, **options)

    def close(self) -> None:
        pass

    def __enter__(self) -> "Session":
        return self

    def __exit__(self, *error: Any) -> None:
        self.close()


session = Session


# `allow_redirects` and `verify` change nothing, as no server here redirects or has a bad certificate.
def request(
    method: str,
    url: Any,
    *,
    params: Any = None,
    data: Any = None,
    json: Any = None,
    headers: Any = None,
    auth: Any = None,
    timeout: Any = None,
    allow_redirects: bool = True,
    verify: Any = None,
) -> Response:
    url = _requests_encoding.url(url, params)
    chosen = _requests_encoding.CaseInsensitiveDict(_USUAL_HEADERS if callable(auth) else None)
    chosen.update(headers or {})
    for name, value in chosen.items():
        if value is None:
            del chosen[name]
    body, content_type = _requests_encoding.body(data, json)
    if content_type and "Content-Type" not in chosen:
        chosen["Content-Type"] = content_type
    if callable(auth):
        chosen = _sign(auth, method.upper(), url, chosen, body.decode() if data and not isinstance(data, bytes) else body)
    elif auth:
        chosen["Authorization"] = _requests_encoding.basic_auth(auth)
    message = ["http", _world.CHANNEL, method.upper(), url, body, *_requests_encoding.headers(chosen)]
    seconds = _read_timeout(timeout)
    event = _world.call("wait", message, *([] if seconds is None else [["timeout", _world.CHANNEL, float(seconds)]]))
    if event[1] == "timeout":
        raise ReadTimeout(f"{_pool(url)}: Read timed out. (read timeout={seconds})")
    if event[1] == "reset":
        raise ConnectionError("('Connection aborted.', ConnectionResetError(104, 'Connection reset by peer'))")
    return Response(url, event[2], event[3])


# Returns the headers that a function for `auth=` leaves.
def _sign(auth: Any, method: str, url: str, headers: Any, body: Any) -> Any:
    _requests_encoding.headers(headers)
    if body or method not in ("GET", "HEAD"):
        headers["Content-Length"] = str(len(body.encode() if isinstance(body, str) else body))
    signed = auth(PreparedRequest(method, url, headers, body or None))
    if not isinstance(signed, PreparedRequest) or (signed.method, signed.url, signed.body) != (method, url, body or None):
        _world.gap("an auth= that changes more than the headers")
    # requests does not check these again, and each version of urllib3 does so in another way.
    for name, value in signed.headers.items():
        if not isinstance(value, str) or value != value.strip() or "\r" in value or "\n" in value:
            _world.gap(f"the header {name!r}: {value!r} from auth=")
    return signed.headers


# A pair is the time to connect, which is never reached here, and the time to wait for the answer.
def _read_timeout(timeout: Any) -> float | None:
    pair = timeout if isinstance(timeout, tuple) and len(timeout) == 2 else (timeout, timeout)
    for seconds in pair:
        if seconds is not None and (isinstance(seconds, bool) or not isinstance(seconds, (int, float)) or seconds <= 0):
            raise ValueError(f"Invalid timeout {timeout!r}: it must be a number above 0, None, or a pair of these")
    return pair[1]


def _pool(url: str) -> str:
    scheme, _, place = url.split("/")[:3]
    host, _, port = place.partition(":")
    return f"{scheme[:-1].upper()}ConnectionPool(host='{host}', port={port or (443 if scheme == 'https:' else 80)})"


def get(url: Any, params: Any = None, **options: Any) -> Response:
    return request("GET", url, params=params, **options)


def post(url: Any, data: Any = None, json: Any = None, **options: Any) -> Response:
    return request("POST", url, data=data, json=json, **options)


def put(url: Any, data: Any = None, **options: Any) -> Response:
    return request("PUT", url, data=data, **options)


def patch(url: Any, data: Any = None, **options: Any) -> Response:
    return request("PATCH", url, data=data, **options)


def delete(url: Any, **options: Any) -> Response:
    return request("DELETE", url, **options)
