# broken one-fault
# Wrong: after 25 attempts a commit is parked for a person, and Alice is told that all is done.
def transfer(id):
    if log.get(f"decision:{id}") is None:
        try:
            north.prepare(id)
            south.prepare(id)
            log.put(f"decision:{id}", "commit")
        except (Refused, TimeoutError):
            log.put(f"decision:{id}", "rollback")
    decision = log.get(f"decision:{id}")
    try:
        for bank in (north, south):
            getattr(bank, decision)(id)
    except TimeoutError:
        failures = log.get(f"failures:{id}", 0) + 1
        log.put(f"failures:{id}", failures)
        if failures < 25:
            raise
        log.put(f"dead-letter:{id}", decision)
    return decision == "commit"
