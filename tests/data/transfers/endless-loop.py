# cannot-tell no-faults
def transfer(id):
    while True:
        pass
