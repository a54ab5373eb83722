# broken one-fault
# Wrong (two faults): an interrupted recovery forgets the first attempt's key.
def transfer(id):
    result = log.get(f"result:{id}")
    if result is not None:
        return result
    previous = log.get(f"attempt:{id}") or 0
    log.put(f"attempt:{id}", previous + 1)
    if previous:
        south.undo(f"{id}-{previous}")
        north.undo(f"{id}-{previous}")
    key = f"{id}-{previous + 1}"
    try:
        north.debit(key)
        south.credit(key)
        result = True
    except Refused:
        north.undo(key)
        result = False
    log.put(f"result:{id}", result)
    return result
