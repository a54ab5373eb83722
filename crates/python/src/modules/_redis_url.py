# Reads the options of a connection from a URL such as redis://:secret@cache:6379/1?socket_timeout=2
from typing import Any

from _world import gap


def options(url: str) -> dict:
    scheme, found, rest = url.partition("://")
    if not found or scheme.lower() not in ("redis", "rediss", "unix"):
        raise ValueError("Redis URL must specify one of the following schemes (redis://, rediss://, unix://)")
    rest, _, query = rest.partition("?")
    place, _, path = rest.partition("/")
    host, _, port = place.split("@")[-1].partition(":")
    if scheme.lower() == "unix" or "#" in url or "[" in place or "%" in host + path + query:
        gap("this form of a Redis URL")
    read: dict = {}
    for pair in query.split("&"):
        name, _, text = pair.partition("=")
        if text and name not in read:
            read[name] = _value(name, text)
    if host:
        read["host"] = host.lower()
    if port:
        read["port"] = port
    if "db" not in read and path.replace("/", "").isdigit():
        read["db"] = path.replace("/", "")
    return read


def _value(name: str, text: str) -> Any:
    if name == "retry_on_error":
        gap("retry_on_error in a Redis URL")
    if name == "retry_on_timeout":
        return text.upper() not in ("0", "F", "FALSE", "N", "NO")
    try:
        if name in ("db", "max_connections", "health_check_interval"):
            return int(text)
        return float(text) if name in ("socket_timeout", "socket_connect_timeout") else text
    except ValueError:
        raise ValueError(f"Invalid value for '{name}' in connection URL.")
