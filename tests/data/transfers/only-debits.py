# broken no-faults
def transfer(id):
    north.debit(id)
    return True
