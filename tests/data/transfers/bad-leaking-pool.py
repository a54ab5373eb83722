# broken refusal
# Wrong: a refusal keeps its permit, so the pool runs dry.
class Pool:
    free = 5
def transfer(id):
    if Pool.free == 0:
        return False
    Pool.free -= 1
    try:
        try:
            north.debit(id)
            south.credit(id)
        except Refused:
            south.undo(id)
            north.undo(id)
            return False
    except TimeoutError:
        Pool.free += 1
        raise
    Pool.free += 1
    return True
