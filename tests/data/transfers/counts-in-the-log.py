# holds
def transfer(id):
    log.put(f"tries:{id}", log.get(f"tries:{id}", 0) + 1)
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        north.undo(key=id)
        return False
    return True
