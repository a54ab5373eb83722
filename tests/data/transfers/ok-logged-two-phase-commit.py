# holds
# Right: the decision is durable before phase two, which is always replayed.
def vote(banks, key):
    try:
        for bank in banks:
            bank.prepare(key)
    except (Refused, TimeoutError):
        return "rollback"
    return "commit"


def transfer(id):
    key = f"tx:{id}"
    banks = (north, south)
    if (decision := log.get(key)) is None:
        decision = vote(banks, key)
        log.put(key, decision)
    for bank in banks:
        getattr(bank, decision)(key)
    return decision == "commit"
