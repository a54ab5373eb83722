# broken refusal
# Late-binding lambda undoes south twice and north never.
def transfer(id):
    undo = []
    try:
        for bank, op in ((north, north.debit), (south, south.credit)):
            undo.append(lambda: bank.undo(id))
            op(id)
    except Refused:
        while undo:
            undo.pop()()
        return False
    return True
