# broken two-faults
decided = {}

def transfer(id):
    if decided.get(id) is None:
        try:
            north.prepare(id)
            south.prepare(id)
            decided[id] = "commit"
        except (Refused, TimeoutError):
            decided[id] = "abort"
    for bank in (north, south):
        if decided.get(id) == "commit":
            bank.commit(id)
        else:
            bank.rollback(id)
    return decided.get(id) == "commit"
