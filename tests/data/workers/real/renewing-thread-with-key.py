# Exit 0: A thread that renews the lease shares nothing with the charge.
import threading

import bank
import redis

r = redis.Redis.from_url("redis://localhost?socket_timeout=2")


def renew(lock, done):
    while not done.wait(2):
        lock.reacquire()


def pay(order):
    lock, done = r.lock(f"lock:{order}", timeout=5, thread_local=False), threading.Event()
    if not lock.acquire(blocking=False):
        return False
    threading.Thread(target=renew, args=(lock, done), daemon=True).start()
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        done.set()
        lock.release()
