# broken one-fault
# Rolls back only acknowledged prepares; a lost reply leaves a lock.
def transfer(id):
    if log.get(id) != "commit":
        ready = []
        try:
            for b in (north, south):
                b.prepare(id)
                ready.append(b)
        except (Refused, TimeoutError):
            for b in ready:
                b.rollback(id)
            return False
        log.put(id, "commit")
    north.commit(id)
    south.commit(id)
    return True
