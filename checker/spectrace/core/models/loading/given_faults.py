"""The value of `--faults`, which has one grammar in every command.

    crash, crash(Server) <= 2, loss=0.1, loss(Vote) <= 1

A search needs the target and the budget of a fault, and a timed run of `run --simulate` needs its
rate. Each has defaults for what the text leaves out.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.settings import validate_instance_name
from spectrace.core.spec.typed.ir import Const
from spectrace.core.spec.typed.model import FaultDecl, InstanceDecl, Model, NetworkKind
from spectrace.core.spec.typed.types import INT

# The faults that an instance can declare, and the kind of target of each.
TARGETS = {
    "crash": "process",
    "stop": "process",
    "byzantine": "process",
    "loss": "message",
    "duplication": "message",
    "disconnect": None,
}
# The other faults of a timed run, and what covers them in a search. That has no clocks, delays any
# message, and takes a step entirely or not at all. So only broken connections are new to it.
TIMED = {"leader": "crash", "partition": "disconnect", "torn": None, "delay": None, "drift": None}
ITEM = r"(\w+)\s*(?:\(\s*(\w+)\s*\))?\s*(?:<=\s*(\d{1,18}))?\s*(?:=\s*(.*))?"


class GivenFault(NamedTuple):
    text: str
    kind: str
    target: str | None
    budget: int | None
    rate: float | None


def parse(faults: str | Iterable[str]) -> Iterator[GivenFault]:
    """Raises UsageError."""
    listed = faults if isinstance(faults, str) else ",".join(faults)
    for text in filter(None, map(str.strip, listed.split(","))):
        parts = re.fullmatch(ITEM, text)
        kind, target, budget, rate = parts.groups() if parts else ("", None, None, None)
        kind = "duplication" if kind == "duplicate" else kind
        if kind not in TARGETS | TIMED:
            examples = "for example `crash`, `stop(P)`, `loss <= 2`, `loss=0.1`"
            hint = suggest_name(kind, TARGETS | TIMED) or examples
            raise UsageError(f"--faults {text}: there is no such fault", hint)
        if target and not TARGETS.get(kind):
            raise UsageError(f"--faults {text}: this fault has no argument", f"`{kind} <= 1`")
        try:
            number = None if rate is None else float(rate)
        except ValueError:
            hint = f"for example {kind}=0.1"
            raise UsageError(f"--faults {text}: `{rate}` is not a number", hint) from None
        yield GivenFault(text, kind, target, None if budget is None else int(budget), number)


def with_faults(model: Model, instance: str | None, faults: str | Iterable[str]) -> Model:
    """Returns the model with more faults in one instance. Its `expect` is dropped.

    A budget is 1 by default, and replaces that of a fault that is already declared. A fault of
    processes that names none is one of each process. Raises UsageError.
    """
    name = validate_instance_name(model, instance) or next(iter(model.instances), "default")
    decl = model.instances.get(name) or InstanceDecl(name)
    declared = {(f.kind, f.target): f for f in decl.faults}
    named: dict[tuple[str, str | None], FaultDecl] = {}
    for text, given, target, budget, rate in parse(faults):
        kind = TIMED.get(given, given)
        if (
            not kind
            or rate == 0
            or (given == "partition" and model.network.kind != NetworkKind.TCP)
        ):
            continue
        known = model.processes if TARGETS[kind] == "process" else model.messages
        if target not in known and (target or (TARGETS[kind] == "process" and not known)):
            names = ", ".join(known) or "none"
            hint = suggest_name(target or "", known) or f"{model.name} has {names}"
            raise UsageError(f"--faults {text}: it names no {TARGETS[kind]}", hint)
        is_general = TARGETS[kind] == "process" and not target
        for each in list(known) if is_general else [target]:
            fault = FaultDecl(kind, each, Const(INT, 1 if budget is None else budget))
            if budget is None and (is_general or given in TIMED or rate):
                declared.setdefault((kind, each), fault)  # it must not lower a declared budget
            elif named.setdefault((kind, each), fault) != fault:
                raise UsageError(f"--faults {text}: this fault is given twice")
    decl = replace(decl, faults=tuple((declared | named).values()), expect=None)
    return replace(model, instances={**model.instances, name: decl})


def describe_added(model: Model, instance: str) -> str:
    """The faults that `with_faults` has added to an instance, as a value of `--faults`."""
    faults = model.instances[instance].faults if instance in model.instances else ()
    return ", ".join(
        f"{x.kind}{f'({x.target})' if x.target else ''} <= {x.budget.value}"
        for x in faults
        if x.span is None and isinstance(x.budget, Const)
    )
