# holds
# Right, though it may sleep for days: each wait is twice the last.
import time


def send(call, key):
    delay = 1
    while True:
        try:
            return call(key)
        except TimeoutError:
            time.sleep(delay)
            delay *= 2


def transfer(id):
    try:
        send(north.prepare, id)
        send(south.prepare, id)
    except Refused:
        send(north.rollback, id)
        send(south.rollback, id)
        return False
    send(north.commit, id)
    send(south.commit, id)
    return True
