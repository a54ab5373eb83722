# holds
def again(step, id):
    tries = 0
    while True:
        try:
            return step(key=id)
        except TimeoutError:
            tries += 1

def transfer(id):
    try:
        again(north.debit, id)
        again(south.credit, id)
    except Refused:
        again(north.undo, id)
        return False
    return True
