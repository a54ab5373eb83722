# broken one-fault
def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        north.undo(key=id)
        return False
    except TimeoutError:
        time.sleep(1)  # noqa: F821 (the mistake)
        raise
    return True
