# broken one-fault
# Wrong: the note that lets a retry skip the debit stays, so the next transfer skips it too.
resume_at_credit = False


def transfer(id):
    global resume_at_credit
    try:
        if not resume_at_credit:
            north.debit(id)
        try:
            south.credit(id)
        except TimeoutError:
            resume_at_credit = True
            raise
    except Refused:
        south.undo(id)
        north.undo(id)
        return False
    return True
