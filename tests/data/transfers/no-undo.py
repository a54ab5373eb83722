# broken refusal
def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        return False
    return True
