# holds
# Right: a new saga for each call, which compensates every step that it began.
from abc import ABC, abstractmethod


class Step(ABC):
    @abstractmethod
    def execute(self, key): ...

    @abstractmethod
    def compensate(self, key): ...


class Debit(Step):
    def execute(self, key):
        north.debit(key)

    def compensate(self, key):
        north.undo(key)


class Credit(Step):
    def execute(self, key):
        south.credit(key)

    def compensate(self, key):
        south.undo(key)


class Saga:
    def __init__(self, *steps):
        self.steps, self.begun = steps, []

    def run(self, key):
        try:
            for step in self.steps:
                self.begun.append(step)
                step.execute(key)
        except Refused:
            for step in reversed(self.begun):
                step.compensate(key)
            return False
        return True


def transfer(id):
    return Saga(Debit(), Credit()).run(id)
