import _world

error = OSError
timeout = TimeoutError


def gethostname() -> str:
    return _world.call("hostname")
