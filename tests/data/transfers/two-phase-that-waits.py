# holds
def transfer(id):
    try:
        north.prepare(id)
        south.prepare(id)
        north.commit(id)
        south.commit(id)
        return True
    except Refused:
        south.rollback(id)
        north.rollback(id)
        return False
