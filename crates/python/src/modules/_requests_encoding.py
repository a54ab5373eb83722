# How requests writes the URL, the headers and the body of a request.
import json
from typing import Any

from _world import gap, kind
from requests.exceptions import InvalidHeader, InvalidJSONError, MissingSchema  # type: ignore[import-untyped]

_UNRESERVED = "abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-._~"
_IN_URL = _UNRESERVED + "/?=&!$'()*+,;:@%"


class CaseInsensitiveDict:
    def __init__(self, data: Any = None) -> None:
        self._pairs: dict = {}
        self.update(data or {})

    def update(self, other: Any = (), /, **more: Any) -> None:
        for name, value in [*(other if isinstance(other, (list, tuple)) else other.items()), *more.items()]:
            self[name] = value

    def get(self, key: str, default: Any = None) -> Any:
        return self._pairs.get(key.lower(), (key, default))[1]

    def items(self) -> list:
        return list(self._pairs.values())

    def __setitem__(self, key: str, value: Any) -> None:
        self._pairs[key.lower()] = (key, value)

    def __getitem__(self, key: str) -> Any:
        return self._pairs[key.lower()][1]

    def __delitem__(self, key: str) -> None:
        del self._pairs[key.lower()]

    def __contains__(self, key: str) -> bool:
        return key.lower() in self._pairs

    def __len__(self) -> int:
        return len(self._pairs)

    def __repr__(self) -> str:
        return repr(dict(self.items()))


def _quote(text: str | bytes, safe: str) -> str:
    if isinstance(text, str) and not text.strip(safe):
        return text
    data = text.encode() if isinstance(text, str) else text
    return "".join([chr(byte) if chr(byte) in safe else f"%{byte:02X}" for byte in data])


def _form(fields: Any) -> str:
    pairs = []
    for name, values in fields.items() if isinstance(fields, dict) else fields:
        for value in values if isinstance(values, (list, tuple, dict)) else [values]:
            if isinstance(value, (list, tuple, dict, set, frozenset)) or kind(value) in ("range", "generator"):
                gap(f"a {kind(value)} in a form or query")
            if value is not None:
                # Str enums
                parts = [_quote(it if isinstance(it, (str, bytes)) else str(it), _UNRESERVED + " ") for it in (name, value)]
                pairs.append("=".join(parts).replace(" ", "+"))
    return "&".join(pairs)


def url(given: Any, params: Any) -> str:
    text = (given.decode() if isinstance(given, bytes) else str(given)).lstrip()
    if ":" not in text:
        raise MissingSchema(f"Invalid URL {text!r}: No scheme supplied. Perhaps you meant https://{text}?")
    scheme, _, rest = text.partition("://")
    rest, _, query = rest.partition("?")
    host, _, path = rest.partition("/")
    if params:
        more = params if isinstance(params, str) else _form(params)
        query = query + "&" + more if query and more else query or more
    is_plain = host[:1] not in ".:" and not host.strip(_UNRESERVED + ":") and "/." not in "/" + path and "#" not in text
    if scheme.lower() not in ("http", "https") or not is_plain:
        gap(f"the URL {text!r}")
    first, *escaped = _quote(path + "?" + query if query else path, _IN_URL).split("%")
    return f"{scheme.lower()}://{host.lower()}/{first}" + "".join([_unescaped(part) for part in escaped])


# Takes what follows a "%", and writes it in its one normal form.
def _unescaped(part: str) -> str:
    if len(part) < 2 or part[:2].strip("0123456789abcdefABCDEF"):
        gap("a lone % in a URL")
    letter = chr(int(part[:2], 16))
    return (letter if letter in _UNRESERVED else "%" + part[:2].upper()) + part[2:]


# Returns the body and its Content-Type.
def body(data: Any, value: Any) -> tuple:
    if not data and value is not None:
        try:
            return json.dumps(value, allow_nan=False).encode(), "application/json"
        except ValueError as error:
            raise InvalidJSONError(error)
    if not data:
        return b"", None
    if isinstance(data, (str, bytes)):
        return data.encode() if isinstance(data, str) else data, None
    if not isinstance(data, (dict, list, tuple)):
        gap(f"a {kind(data)} as the body of a request")
    return _form(data).encode(), "application/x-www-form-urlencoded"


# Returns names and values in turn, without the headers that say nothing about the request.
def headers(given: CaseInsensitiveDict) -> list:
    words = []
    for name, value in given.items():
        if not isinstance(value, (str, bytes)):
            named = "uuid.UUID" if kind(value) == "UUID" else kind(value)
            raise InvalidHeader(
                f"Header part ({value!r}) from {(name, value)} must be of type str or bytes, not <class '{named}'>"
            )
        text = value.decode() if isinstance(value, bytes) else value
        if not isinstance(name, str) or not name or name.strip(_UNRESERVED) or len(text.encode()) != len(text):
            gap(f"the header {name!r}: {value!r}")
        if text != text.lstrip() or "\r" in text or "\n" in text:
            named = "uuid.UUID" if kind(value) == "UUID" else kind(value)
            raise InvalidHeader(
                f"Invalid leading whitespace, reserved character(s), or return character(s) in header value: {value!r}"
            )
        if not name.lower().startswith("accept") and name.lower() not in (
            "user-agent",
            "connection",
            "host",
            "content-length",
        ):
            words += [name, text]
    return words


def basic_auth(auth: Any) -> str:
    import base64

    if not isinstance(auth, tuple) or len(auth) != 2:
        gap("this kind of auth=")
    text = ":".join([part.decode() if isinstance(part, bytes) else part if isinstance(part, str) else str(part) for part in auth])
    if len(text.encode()) != len(text):
        gap("auth= that is not ASCII")
    return "Basic " + base64.b64encode(text.encode()).decode()
