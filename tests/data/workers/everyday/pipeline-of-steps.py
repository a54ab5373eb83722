# Exit 0: the charging step is keyed, and a failed step stops the pipeline with an error.
import logging
import bank


def prepare(context):
    context["key"] = "-".join(["checkout", str(context["order"])])


def charge(context):
    bank.charge(context["order"], key=context["key"])


def report(context):
    logging.info("Order %s is paid", context["order"])


STEPS = [prepare, charge, report]


def pay(order):
    context = {"order": order}
    for step in STEPS:
        step(context)
