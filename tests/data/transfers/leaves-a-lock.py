# broken refusal
def transfer(id):
    try:
        north.prepare(id)
        south.prepare(id)
    except Refused:
        return False
    north.commit(id)
    south.commit(id)
    return True
