# broken refusal
# Wrong: the default list outlives the call, so a refusal also undoes earlier transfers.
def run(steps, done=[]):  # noqa: B006 (the mistake)
    try:
        for action, compensation, key in steps:
            done.append((compensation, key))
            action(key)
    except Refused:
        for compensation, key in reversed(done):
            compensation(key)
        return False
    return True


def transfer(id):
    return run([(north.debit, north.undo, id), (south.credit, south.undo, id)])
