# broken one-fault
# Wrong: twenty time-outs open the breaker, and nothing closes it.
class Breaker:
    failures = 0

    def call(self, action, key):
        try:
            action(key)
        except TimeoutError:
            self.failures += 1
            raise


breaker = Breaker()


def transfer(id):
    if log.get(id) is None:
        if breaker.failures >= 20:
            return False
        log.put(id, "begun")
    try:
        breaker.call(north.debit, id)
        breaker.call(south.credit, id)
    except Refused:
        south.undo(id)
        north.undo(id)
        return False
    return True
