# holds
# Right: each state is logged after its step, and every step can be repeated.
from enum import Enum, auto


class Stage(Enum):
    DEBIT = auto()
    CREDIT = auto()
    REFUND = auto()
    PAID = auto()
    DECLINED = auto()


def advance(stage, key):
    try:
        if stage is Stage.DEBIT:
            north.debit(key)
            return Stage.CREDIT
        if stage is Stage.CREDIT:
            south.credit(key)
            return Stage.PAID
    except Refused:
        return Stage.REFUND
    south.undo(key)
    north.undo(key)
    return Stage.DECLINED


def transfer(id):
    stage = Stage[log.get(f"stage:{id}", "DEBIT")]
    while stage not in (Stage.PAID, Stage.DECLINED):
        stage = advance(stage, f"transfer:{id}")
        log.put(f"stage:{id}", stage.name)
    return stage is Stage.PAID
