# broken no-faults
def transfer(id):
    north.prepare(id)
    south.prepare(id)
    return True
