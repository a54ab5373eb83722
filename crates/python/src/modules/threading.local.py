# A worker has one thread here, so this is a plain object. See `Class::is_thread_local`.
class _local:
    def __init__(self) -> None:
        pass


local = _local
