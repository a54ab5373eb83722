# holds
def transfer(id):
    if log.get(id) is None:
        try:
            north.prepare(id)
            south.prepare(id)
            log.put(id, "commit")
        except (Refused, TimeoutError):
            log.put(id, "abort")
    for bank in (north, south):
        if log.get(id) == "commit":
            bank.commit(id)
        else:
            bank.rollback(id)
    return log.get(id) == "commit"
