# holds
# Right: after five attempts it decides to cancel, logs that first, and repeats the undos until both are confirmed.
def transfer(id):
    state = log.get(f"{id}:state")
    if state is None:
        attempts = log.get(f"{id}:attempts", 0) + 1
        log.put(f"{id}:attempts", attempts)
        state = "cancel"
        if attempts <= 5:
            try:
                north.debit(id)
                south.credit(id)
                state = "paid"
            except Refused:
                pass
        log.put(f"{id}:state", state)
    if state == "cancel":
        south.undo(id)
        north.undo(id)
    return state == "paid"
