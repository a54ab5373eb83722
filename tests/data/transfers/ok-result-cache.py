# holds
# Right: the cache only saves calls, and holds only final answers.
RESULTS: dict[int, bool] = {}


def run(id):
    try:
        north.debit(f"{id}/out")
        south.credit(f"{id}/in")
    except Refused:
        south.undo(f"{id}/in")
        north.undo(f"{id}/out")
        return False
    return True


def transfer(id):
    if id not in RESULTS:
        RESULTS[id] = run(id)
    return RESULTS[id]
