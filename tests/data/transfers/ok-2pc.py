# holds
# Decision is logged before phase two and replayed.
def transfer(id):
    banks = (north, south)
    if (d := log.get(id)) is None:
        try:
            for b in banks:
                b.prepare(id)
            d = "commit"
        except (Refused, TimeoutError):
            d = "rollback"
        log.put(id, d)
    for b in banks:
        getattr(b, d)(id)
    return d == "commit"
