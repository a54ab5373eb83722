# holds
# Right: the counters outlive a transfer, but decide nothing.
import logging

logger = logging.getLogger("transfers")
metrics = {"calls": 0, "timeouts": 0, "declined": 0}


def transfer(id):
    metrics["calls"] += 1
    try:
        north.debit(id)
        south.credit(id)
    except TimeoutError:
        metrics["timeouts"] += 1
        logger.warning("transfer %s timed out", id)
        raise
    except Refused:
        south.undo(id)
        north.undo(id)
        metrics["declined"] += 1
        return False
    return True
