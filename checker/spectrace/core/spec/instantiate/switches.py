"""Actions that an instance switches off by its parameters, such as `resend = false`."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from spectrace.core.base.source import Span
from spectrace.core.spec.lower.check_elimination import KnownFacts
from spectrace.core.spec.typed.antecedents import Antecedent
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.ir import (
    Expr,
    ForAll,
    If,
    IfStmt,
    Param,
    Require,
    Send,
    Stmt,
)
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    conjuncts,
    parts,
    reads,
    statements,
)

Conditions = Mapping[Span | None, Expr]  # the conditions of a model, by source span


def find_disabled_actions(instance: Instance, never: Collection[str]) -> dict[str, tuple[str, ...]]:
    """The actions that the parameters of this instance disable, each with these parameters.

    An action is disabled if the parameters make a leading `require` false in all states. A handler
    is also disabled if they rule out every send of its message.

    never: the names of the actions to consider, such as those that a search has never taken.
    """
    conditions = {
        s.span: s.cond
        for a in instance.model.actions
        for s in statements(a.body)
        if isinstance(s, Require | IfStmt)
    }
    actions = [a for a in instance.actions if a.name in never]
    off = {a.name: settings for a in actions if (settings := _disabling_params(a, conditions))}
    # message → sending action → the parameters that disable the send
    senders: dict[str, dict[str, tuple[str, ...]]] = {}
    for a in instance.actions:
        for message, settings in _sent(a.body, conditions, ()):
            known = senders.setdefault(message, {})
            known[a.name] = settings if known.get(a.name, settings) else ()
    handlers = {a.name: senders.get(a.receive.message, {}) for a in actions if a.receive}

    def reasons(name: str) -> list[tuple[str, ...]]:
        return [
            settings or off.get(sender, ())
            for sender, settings in sorted(handlers[name].items())
            if sender != name
        ]

    while True:
        causes = {name: reasons(name) for name in handlers if name not in off}
        disabled = {name: cause for name, cause in causes.items() if cause and all(cause)}
        if not disabled:
            break
        for name, cause in disabled.items():
            off[name] = tuple(dict.fromkeys(param for params in cause for param in params))
    return {a.name: off[a.name] for a in actions if a.name in off}


def find_premise_params(
    instance: Instance, antecedent: Antecedent, off: Mapping[str, tuple[str, ...]]
) -> tuple[str, ...]:
    """The parameters that explain why an antecedent is never true, if any.

    They make its premise false in all states, or they disable every action that assigns a variable
    which it reads. off: the disabled actions.
    """
    premises = [
        {e.span: e.cond for p in owner.properties for e in _walk(p.expr) if isinstance(e, If)}
        for owner in (instance, instance.model)
    ]
    bound, written = (each.get(antecedent.span) for each in premises)
    if antecedent.span and bound and (params := _falsifying_params(bound, written)):
        return params
    writers: dict[str, list[tuple[str, ...]]] = {}
    for action in instance.actions:
        for variable in assigned_variables(action.body):
            writers.setdefault(variable, []).append(off.get(action.name, ()))
    for variable in sorted(reads(antecedent.condition)):
        if variable in writers and all(writers[variable]):
            return writers[variable][0]
    return ()


def _walk(e: Expr) -> Iterator[Expr]:
    yield e
    for part in parts(e):
        yield from _walk(part)


def _disabling_params(action: Transition, conditions: Conditions) -> tuple[str, ...]:
    """The parameters that make a leading `require` of the action false in all states."""
    for s in action.body:
        if not isinstance(s, Require):
            break
        if settings := _falsifying_params(s.cond, conditions.get(s.span)):
            return settings
    return ()


def _sent(
    body: tuple[Stmt, ...], conditions: Conditions, off: tuple[str, ...]
) -> Iterator[tuple[str, tuple[str, ...]]]:
    """The messages that the statements send, each with the parameters that disable the send."""
    for s in body:
        match s:
            case Send():
                yield s.message, off
            case IfStmt():
                yield from _sent(
                    s.then, conditions, off or _falsifying_params(s.cond, conditions.get(s.span))
                )
                yield from _sent(s.orelse, conditions, off)
            case ForAll():
                yield from _sent(s.body, conditions, off)


def _falsifying_params(bound: Expr, written: Expr | None) -> tuple[str, ...]:
    """The parameters that make a condition false in all states, if any.

    `written`: the condition before binding.
    """
    if written is None:
        return ()
    actual = list(conjuncts(bound))
    originals = list(conjuncts(written))
    if len(actual) != len(originals):  # binding has simplified it
        actual = [bound]
        originals = [written]
    for conjunct, original in zip(actual, originals, strict=True):
        params = _params_in(original)
        if params and KnownFacts().implies(apply("not", conjunct)):
            return params
    return ()


def _params_in(e: Expr) -> tuple[str, ...]:
    """The parameters that an expression of the model reads."""
    below = [n for part in parts(e) for n in _params_in(part)]
    return tuple(dict.fromkeys([e.name, *below] if isinstance(e, Param) else below))
