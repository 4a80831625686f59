"""Encodes Byzantine processes for proofs that hold for any number of processes.

`fault byzantine(P) <= f` lets a fixed set of processes of type P send any message. Its *budget* f
is the most that there may be. The set is a symbol of the solver that no step changes, and
`byzantine(P)` is its value. If P is a single process, without identities, that value is a Boolean.

A budget of 0 or 1 is an axiom here: the set has no f + 1 different members. Other budgets matter
through the axioms about quorums (quorums.py) and about the sizes of sets (counting.py).

A *forgery* is an extra action, in which a member sends one of its process's kinds of message with
any content. In a *set network*, which keeps all messages, it adds the message. In others it is a
copy of each handler, with the fields as parameters, so the message is received in the same step.

Invariant: these are the steps that core/spec/instantiate/faults.py adds for a search of fixed size.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import z3

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import (
    Action,
    FaultDecl,
    MessageDecl,
    Model,
    ir,
    statements,
    types,
)
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.boxes import without_name
from spectrace.proofs.smt.unbounded.terms.formula import FALSE, negation
from spectrace.proofs.smt.unbounded.terms.shapes import Members, NotEncodable, Value
from spectrace.proofs.smt.unbounded.terms.state import Symbols
from spectrace.proofs.smt.unbounded.theories.claims import NotArithmetic
from spectrace.proofs.smt.unbounded.theories.parameters import Parameters


@dataclass(frozen=True, eq=False)
class Faulty:
    """The Byzantine processes of a type with identities."""

    process: str
    members: Members
    budget: Any  # the term for the most that there may be


class ByzantineSets:
    """The symbols for the Byzantine processes of a spec, and the axioms about their budgets."""

    def __init__(self, theory: Parameters) -> None:
        self.theory = theory
        self.symbols = Symbols(theory, names.BYZANTINE)
        self.values: dict[str, Value] = {}  # of `byzantine(P)`, by P
        self.sets: list[Faulty] = []

    def declare(self, fault: FaultDecl) -> None:
        """Declares the symbol for the Byzantine processes of a `fault`. Raises NotEncodable."""
        theory = self.theory
        assert fault.target
        ident = theory.model.processes[fault.target].ident
        if ident is None:
            self.values[fault.target] = self.symbols.value(fault.target, types.BOOL)([])
            return
        try:
            budget = z3.simplify(theory.arithmetic.term(fault.budget))
        except NotArithmetic:
            raise NotEncodable(
                "this budget of Byzantine processes",
                "write it with parameters, `len` of a sort, +, -, * and // by a constant",
                fault,
            ) from None
        members = self.symbols.value(fault.target, types.Set(ident))([])
        self.values[fault.target] = members
        self.sets.append(Faulty(fault.target, members, budget))
        if z3.is_int_value(budget) and budget.as_long() in (0, 1):
            self.symbols.axioms.append(negation(theory.at_least(members, budget.as_long() + 1)).pos)

    def of(self, process: str) -> Value:
        """The value of `byzantine(process)`."""
        if process in self.values:
            return self.values[process]
        ident = self.theory.model.processes[process].ident
        return FALSE if ident is None else Members(ident, lambda _: FALSE)

    def among(self, t: types.Type) -> list[Faulty]:
        """The sets of Byzantine processes whose identities are of type t."""
        return [faulty for faulty in self.sets if without_name(faulty.members.elem) == t]

    def assumptions(self) -> Iterator[str]:
        """The budgets, as lines of the report."""
        for process in self.values:
            budgets = [names.shown_term(x.budget) for x in self.sets if x.process == process]
            if budgets:
                yield f"at most {budgets[0]} of {process} Byzantine"
            else:
                yield f"{process} may be Byzantine"


def is_byzantine(model: Model, process: str, identity: str = "self") -> ir.Expr:
    """Returns the condition that a process is Byzantine. The local name `identity` says which."""
    ident = model.processes[process].ident
    if ident is None:
        return ir.Byzantine(types.BOOL, process)
    faulty = ir.Byzantine(types.Set(ident), process)
    return ir.Apply(types.BOOL, "in_set", (ir.Local(ident, identity), faulty))


def list_forgeries(model: Model, process: str) -> Iterator[Action]:
    """The steps in which a Byzantine process sends a message, as actions."""
    bodies = [action.body for action in model.actions if action.process == process]
    bodies.append(model.processes[process].on_restart)
    sent = {s.message for body in bodies for s in statements(body) if isinstance(s, ir.Send)}
    for message in model.messages.values():
        if message.name not in sent:
            continue
        if model.network.kind == "set":
            yield _send_forged(model, process, message)
            continue
        for handler in model.actions:
            if handler.receive and handler.receive.message == message.name:
                yield _receive_forged(model, process, handler)


def _sender(model: Model, process: str) -> tuple[list[tuple[str, types.Type]], ir.Expr, ir.Stmt]:
    """Returns what a forgery needs for its sender: its parameters (none for a single process), the
    expression for its identity, and the guard that it is Byzantine."""
    declared = model.processes[process]
    # No name in a spec has a `#`, so this one hides none of the handler's.
    name = "sender#byzantine"
    guard = ir.Require(is_byzantine(model, process, name))
    if declared.ident is None:
        return [], ir.Const(declared.identities, process), guard
    return [(name, declared.ident)], ir.Local(declared.ident, name), guard


def _send_forged(model: Model, process: str, message: MessageDecl) -> Action:
    """Returns the forgery for a set network: it sends any such message that is not there yet."""
    params, identity, guard = _sender(model, process)
    fields = tuple(ir.Local(t, f"{name}#byzantine") for name, t in message.payload.fields)
    to = ir.Local(message.to, "to#byzantine") if message.to else None
    sender = identity if message.sender else None
    params += [(x.name, x.type) for x in (*fields, to) if x is not None]
    is_sent = ir.Sent(types.BOOL, message.name, fields, to, sender)
    is_new = ir.Require(ir.Apply(types.BOOL, "not", (is_sent,)))
    body = (guard, is_new, ir.Send(message.name, fields, to, sender))
    return Action(f"byzantine {process} {message.name}", tuple(params), body)


def _receive_forged(model: Model, process: str, handler: Action) -> Action:
    """The forgery for other networks, in which a handler receives the message in the same step."""
    receive = handler.receive
    assert receive
    params, identity, guard = _sender(model, process)
    declared = model.messages[receive.message].payload.fields
    params += [(name, t) for name, (_, t) in zip(receive.fields, declared, strict=True)]
    binding = [ir.LetStmt(receive.sender, identity)] if receive.sender else []
    return replace(
        handler,
        name=f"byzantine {process} {receive.message}",
        params=(*handler.params, *params),
        body=(guard, *binding, *handler.body),
        receive=None,
    )
