# broken refusal
# Wrong: the log has one decision, so an abort also decides every later transfer.
def transfer(id):
    if log.get("aborted") is None and log.get(f"commit:{id}") is None:
        try:
            north.prepare(id)
            south.prepare(id)
            log.put(f"commit:{id}", True)
        except (Refused, TimeoutError):
            log.put("aborted", True)
    commits = log.get(f"commit:{id}", False)
    for bank in (north, south):
        (bank.commit if commits else bank.rollback)(id)
    return commits
