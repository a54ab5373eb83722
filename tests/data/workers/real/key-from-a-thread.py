# Exit 2: A thread changes the key, and may do so before or after it is read.
import threading

import bank


def pay(order):
    state = {"version": 1}
    thread = threading.Thread(target=lambda: state.update(version=2))
    thread.start()
    bank.charge(order, key=f"{state['version']}-{order}")
    thread.join()
