# holds
# Right: the random key is saved before use, and every state can be replayed.
import json
import uuid
from dataclasses import asdict, dataclass, field


@dataclass
class Saga:
    id: int
    state: str = "new"
    key: str = field(default_factory=lambda: uuid.uuid4().hex)

    @classmethod
    def load(cls, id):
        raw = log.get(f"saga/{id}")
        return cls(**json.loads(raw)) if raw else cls(id)

    def move(self, state):
        self.state = state
        log.put(f"saga/{self.id}", json.dumps(asdict(self)))


def transfer(id):
    saga = Saga.load(id)
    steps = {
        "new": (lambda key: None, "debit", None),
        "debit": (north.debit, "credit", "declined"),
        "credit": (south.credit, "done", "refund"),
        "refund": (north.undo, "declined", None),
    }
    while saga.state in steps:
        action, success, failure = steps[saga.state]
        try:
            action(saga.key)
        except Refused:
            saga.move(failure)
        else:
            saga.move(success)
    return saga.state == "done"
