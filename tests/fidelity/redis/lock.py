# What the `Lock` of redis-py does at the server on this port.
import sys
import time

import redis

server = redis.Redis(port=int(sys.argv[1]))
ours, theirs = (server.lock("lock:order:42", timeout=5, blocking=False) for _ in range(2))


def tell(what, action):
    try:
        answer = action()
    except redis.exceptions.RedisError as error:
        answer = f"{type(error).__name__}: {error}"
    print(f"{what}: {answer}, {round(server.pttl('lock:order:42') / 1000)} s left")


tell("acquire", ours.acquire)
tell("acquire by another", theirs.acquire)
tell("extend", lambda: ours.extend(10))
tell("extend to", lambda: ours.extend(3, replace_ttl=True))
tell("reacquire", ours.reacquire)
tell("owned", ours.owned)
tell("owned by another", theirs.owned)
tell("release", ours.release)
tell("release again", ours.release)
tell("acquire by another", theirs.acquire)
tell("extend", lambda: theirs.extend(-4))
time.sleep(1.1)
tell("acquire after it has expired", ours.acquire)
tell("extend too late", lambda: theirs.extend(10))
tell("reacquire too late", theirs.reacquire)
tell("release too late", theirs.release)
tell("locked", ours.locked)
