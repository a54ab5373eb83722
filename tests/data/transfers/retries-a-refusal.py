# cannot-tell refusal
def transfer(id):
    while True:
        try:
            north.debit(id)
            south.credit(id)
            return True
        except Exception:
            pass
