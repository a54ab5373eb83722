# broken one-fault
# A finished transfer is reported declined when replayed after a crash.
class Transfer:
    def __init__(self, id):
        self.id = id
    def run(self):
        if log.get(self.id):
            return False
        try:
            north.debit(self.id)
            south.credit(self.id)
        except Refused:
            north.undo(self.id)
            return False
        log.put(self.id, "done")
        return True
def transfer(id):
    return Transfer(id).run()
