# holds
# Right: a durable counter numbers the keys, and a transfer keeps its number.
def key_of(id):
    if log.get(f"key:{id}") is None:
        number = log.get("counter", 0) + 1
        log.put("counter", number)
        log.put(f"key:{id}", f"TX{number:06d}")
    return log.get(f"key:{id}")


def transfer(id):
    key = key_of(id)
    try:
        north.debit(key)
        south.credit(key)
    except Refused:
        south.undo(key)
        north.undo(key)
        return False
    return True
