"""Actions that an instance switches off by its parameters, such as `resend = false`.

An action that is never taken is usually a mistake, and gets a warning. But `require resend` is
meant to be false in an instance with `resend = false`, and then the handler of a message that only
this action sends never runs either. This module finds the parameters that explain such an action,
or a false antecedent: the left side of an implication, or the set of a `forall`, in a property.

In an instance, parameters are already replaced by their values. So each condition is paired with
the one as written, by its place in the source: the first shows that it is false, and the second
names the parameters.

A result is a tuple of the names of such parameters, like `("resend",)`. The empty tuple means that
no parameter explains it. In the typed tree, `a and b` is `If(a, b, false)`, and `a implies b` is
`If(a, b, true)`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.lower.check_elimination import KnownFacts
from spectrace.core.spec.typed.antecedents import Antecedent
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.ir import (
    Call,
    Expr,
    For,
    If,
    IfStmt,
    Let,
    Param,
    Quant,
    Require,
    Send,
    Stmt,
)
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    conjuncts,
    free_names,
    parts,
    reads,
    statements,
)
from spectrace.core.spec.typed.types import BOOL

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
            # One send that no parameter disables, shown by (), is enough to keep the message.
            known[a.name] = settings if known.get(a.name, settings) else ()
    handlers = {a.name: senders.get(a.receive.message, {}) for a in actions if a.receive}

    # `handlers` has the senders of each handler's message. For each but the handler itself, this
    # gives the parameters that disable the send or the whole sender, or () if it may send.
    def reasons(name: str) -> list[tuple[str, ...]]:
        return [
            settings or off.get(sender, ())
            for sender, settings in sorted(handlers[name].items())
            if sender != name
        ]

    # A disabled handler may be the only sender of another message, so repeat until nothing changes.
    while True:
        causes = {name: reasons(name) for name in handlers if name not in off}
        disabled = {name: cause for name, cause in causes.items() if cause and all(cause)}
        if not disabled:
            break
        for name, cause in disabled.items():
            off[name] = tuple(dict.fromkeys(param for params in cause for param in params))
    return {a.name: off[a.name] for a in actions if a.name in off}


def find_premise_params(
    instance: Instance,
    antecedent: Antecedent,
    off: Mapping[str, tuple[str, ...]],
    may_be_true: Callable[[Expr], bool],
) -> tuple[str, ...]:
    """The parameters that explain why an antecedent is never true, if any.

    They make its premise false in all states, or they disable every action that could make one of
    its conjuncts true. A disabled `Crash` explains `down and P`, but not `not down and P`.

    off: the disabled actions. may_be_true: tests a condition on the stored states.
    """
    model = instance.model
    premises = list(_list_premises(instance, antecedent, model))
    # If the premise reads no state, every parameter in it is a cause. Otherwise only those count
    # that make one of its conjuncts false. `reads` gives the state variables of an expression, and
    # `free_names` is empty only if it has neither these nor unbound locals.
    is_constant = not reads(antecedent.condition) or not any(map(free_names, premises))
    for premise in premises:
        for written in _list_premises(model, antecedent, model):
            if is_constant:
                params = tuple(x.name for x in _walk(written, model) if isinstance(x, Param))
            else:
                params = _falsifying_params(premise, written) if premise.type == BOOL else ()
            if params:
                return tuple(dict.fromkeys(params))
    # Otherwise look for frozen variables, which only disabled actions assign. They explain the
    # antecedent if its conjuncts about them are never true. `writers` has, for each action that
    # assigns a variable, the parameters that disable it, or () if none do.
    writers: dict[str, list[tuple[str, ...]]] = {}
    for action in instance.actions:
        for variable in assigned_variables(action.body):
            writers.setdefault(variable, []).append(off.get(action.name, ()))
    frozen = {x for x in reads(antecedent.condition) if x in writers and all(writers[x])}
    awaited = _keep_conjuncts_on(frozen, antecedent.condition)
    # If no conjunct was dropped, the condition is known to be never true, and needs no test.
    if not frozen or (awaited != antecedent.condition and may_be_true(awaited)):
        return ()
    return writers[min(frozen)][0]


def _keep_conjuncts_on(variables: set[str], e: Expr) -> Expr:
    """A condition without the conjuncts that read only other variables."""
    if reads(e) and variables.isdisjoint(reads(e)):
        return TRUE
    match e:
        case Quant(kind="exists"):
            return replace(e, body=_keep_conjuncts_on(variables, e.body))
        case Let() if variables.isdisjoint(reads(e.value)):
            return replace(e, body=_keep_conjuncts_on(variables, e.body))
        case If() if e.orelse == FALSE:
            first, second = (_keep_conjuncts_on(variables, x) for x in (e.cond, e.then))
            return replace(e, cond=first, then=second)
    return e


def _list_premises(owner: Instance | Model, antecedent: Antecedent, model: Model) -> Iterator[Expr]:
    """Yields the left sides or sets at the place of an antecedent.

    owner: the instance, to get them with the values of parameters, or the model, as written.
    """
    if not antecedent.span:
        return
    yield from (prop.first for prop in owner.temporal if prop.span == antecedent.span)
    for prop in owner.properties:
        for e in _walk(prop.expr, model):
            if isinstance(e, If | Quant) and e.span == antecedent.span:
                yield e.cond if isinstance(e, If) else e.domain


def _walk(e: Expr, model: Model) -> Iterator[Expr]:
    """An expression, its parts, and those of the definitions that it calls."""
    pending = [e]
    unseen = dict(model.defs)
    while pending:
        yield (e := pending.pop())
        pending += reversed(parts(e))
        if isinstance(e, Call) and e.name in unseen:
            pending.append(unseen.pop(e.name).body)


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
    """Yields the messages that statements send, each with the parameters that disable the send.

    off: the parameters that already disable all of `body`, by an enclosing `if`.
    """
    for s in body:
        match s:
            case Send():
                yield s.message, off
            case IfStmt():
                written = conditions.get(s.span)
                yield from _sent(s.then, conditions, off or _falsifying_params(s.cond, written))
                negated = written and _falsifying_params(
                    apply("not", s.cond), apply("not", written)
                )
                yield from _sent(s.orelse, conditions, off or negated or ())
            case For():
                yield from _sent(s.body, conditions, off)


def _falsifying_params(bound: Expr, written: Expr | None) -> tuple[str, ...]:
    """Returns the parameters of the first conjunct that they make false in all states, or ().

    bound: the condition in the instance, such as `false and n > 0`.
    written: the same in the model, such as `resend and n > 0`; None if it is not known.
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
        # Without any known facts, this proves the negation for all states.
        if params and KnownFacts().implies(apply("not", conjunct)):
            return params
    return ()


def _params_in(e: Expr) -> tuple[str, ...]:
    """The parameters that an expression of the model reads."""
    below = [n for part in parts(e) for n in _params_in(part)]
    return tuple(dict.fromkeys([e.name, *below] if isinstance(e, Param) else below))
