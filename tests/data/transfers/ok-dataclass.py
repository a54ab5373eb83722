# holds
# Saga class compensates all steps in reverse on refusal.
from __future__ import annotations
from dataclasses import dataclass, field
from collections.abc import Callable
import logging
logger = logging.getLogger(__name__)
@dataclass(frozen=True)
class Step:
    do: Callable
    undo: Callable
@dataclass
class Saga:
    key: str
    steps: list[Step] = field(default_factory=list)
    def run(self) -> bool:
        try:
            for s in self.steps:
                s.do(self.key)
        except Refused as e:
            logger.warning("refused: %s", e)
            for s in reversed(self.steps):
                s.undo(self.key)
            return False
        return True
def transfer(id):
    return Saga(str(id), [Step(north.debit, north.undo), Step(south.credit, south.undo)]).run()
