# holds
# Prepares north; south's keyed credit is the decision.
def transfer(id):
    try:
        north.prepare(id)
        south.credit(id)
    except Refused:
        north.rollback(id)
        return False
    north.commit(id)
    return True
