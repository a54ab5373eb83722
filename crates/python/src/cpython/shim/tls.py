"""TLS that encrypts nothing and trusts everyone. A connection only learns that its scheme is https."""

from __future__ import annotations

import ssl
from typing import Any

from . import calls
from .frames import patch

HELLO = b"\x16"
"""The whole handshake: the first byte of a real one."""


class Session:
    """What a client may ask about a connection with TLS."""

    server_hostname: Any = None

    def getpeercert(self, binary_form: bool = False) -> Any:
        return b"" if binary_form else {"subjectAltName": (("DNS", self.server_hostname),)}

    def cipher(self) -> tuple[str, str, int]:
        return ("TLS_AES_128_GCM_SHA256", "TLSv1.3", 128)

    def version(self) -> str:
        return "TLSv1.3"

    def selected_alpn_protocol(self) -> None:
        return None

    def compression(self) -> None:
        return None

    def pending(self) -> int:
        return 0

    def get_channel_binding(self, kind: str = "tls-unique") -> None:
        return None

    def shared_ciphers(self) -> None:
        return None

    def __getattr__(self, name: str) -> Any:
        if not name.startswith("_") and hasattr(ssl.SSLSocket, name):
            calls.gap(f"socket.{name} is not simulated")
        raise AttributeError(name)


class BufferedSession(Session):
    """`ssl.SSLObject`, which asyncio and anyio use."""

    server_side = False

    def __init__(self, incoming: ssl.MemoryBIO, outgoing: ssl.MemoryBIO, server_hostname: Any) -> None:
        self._incoming, self._outgoing, self.server_hostname = incoming, outgoing, server_hostname

    def do_handshake(self) -> None:
        self._outgoing.write(HELLO)

    def write(self, data: bytes) -> int:
        return self._outgoing.write(data)

    def read(self, most: int = 1024, buffer: Any = None) -> bytes | int:
        if not self._incoming.pending and not self._incoming.eof:
            raise ssl.SSLWantReadError(ssl.SSL_ERROR_WANT_READ, "The operation did not complete (read)")
        data = self._incoming.read(most)
        if buffer is None:
            return data
        buffer[: len(data)] = data
        return len(data)

    def unwrap(self) -> None:
        return None


def _wrap_socket(_context: object, sock: Any, *_: object, server_hostname: Any = None, **__: object) -> Any:
    sock.is_secure, sock.server_hostname = True, server_hostname
    return sock


def _wrap_bio(
    _context: object,
    incoming: ssl.MemoryBIO,
    outgoing: ssl.MemoryBIO,
    server_side: bool = False,
    server_hostname: Any = None,
    session: object = None,
) -> BufferedSession:
    return BufferedSession(incoming, outgoing, server_hostname)


def _load_nothing(*_: object, **__: object) -> None:
    """Skips the certificates, which take longer to read than all the rest of a request."""


def install() -> None:
    patch(ssl.SSLContext, wrap_socket=_wrap_socket, wrap_bio=_wrap_bio)
    patch(ssl.SSLContext, load_verify_locations=_load_nothing, set_default_verify_paths=_load_nothing)
