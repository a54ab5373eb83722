# broken refusal
def transfer(id):
    north.debit()
    south.credit()
    return True
