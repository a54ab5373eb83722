# broken no-faults
def transfer(id):
    return False
