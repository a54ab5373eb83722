# broken two-faults
# A late "declined" ends the retries while a newer key is prepared.
def release(key):
    for bank in (south, north):
        bank.rollback(key)


def transfer(id):
    key = log.get(f"{id}:winner")
    if key is None:
        attempt = log.get(f"{id}:attempt") or 0
        if attempt:
            release(f"{id}.{attempt}")
        log.put(f"{id}:attempt", attempt + 1)
        key = f"{id}.{attempt + 1}"
        try:
            north.prepare(key)
            south.prepare(key)
        except Refused:
            release(key)
            return False
        log.put(f"{id}:winner", key)
    north.commit(key)
    south.commit(key)
    return True
