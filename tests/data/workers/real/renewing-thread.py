# Exit 1: A pause stops the thread that renews the lease, too.
import threading
import time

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
        if not bank.is_paid(order):
            time.sleep(6)
            bank.charge(order)
    finally:
        done.set()
        lock.release()
