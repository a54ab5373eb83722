# broken no-faults
import time

def transfer(id):
    while True:
        time.sleep(5)
