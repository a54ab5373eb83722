# broken no-faults
# Wrong: long ids share their record in the log, so the second is answered without a booking.
def transfer(id):
    record = "result:" + str(id)[:8]
    if log.get(record) is None:
        try:
            north.debit(id)
            south.credit(id)
            log.put(record, True)
        except Refused:
            south.undo(id)
            north.undo(id)
            log.put(record, False)
    return log.get(record)
