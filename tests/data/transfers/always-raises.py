# broken no-faults
def transfer(id):
    raise RuntimeError("later")
