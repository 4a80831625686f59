"""Says which line keeps an action from being postponed or taken at once, for `check --reduce -v`.

An action counts as reduced if some path through it has no such line. The search can do better than
that, since an assignment may leave its variable as it is.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial

from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Transition
from spectrace.core.spec.typed.traversal import Block, statements


def explain_actions(rules: Independence) -> Iterator[str]:
    """Yields a line for each action of the spec that neither reduction applies to."""
    if rules.obstacle:
        yield f"no step is postponed or taken at once: {rules.obstacle}"
        return
    for i, action in enumerate(rules.actions):
        if not action.is_own:
            continue
        place = _format_line(rules, action)
        if i not in rules.local:
            reason = "depends on the network" if action.process else "belongs to no process"
            yield f"{action.name} is not reduced: it {reason} ({place})"
        elif visible := _explain_visible(rules, action):
            if not _sends_to_set(rules, action):
                yield f"{action.name} is not reduced: {visible}"
            elif changing := _explain_changing(rules, action):
                yield f"{action.name} is not reduced: {visible}; {changing}"
            elif rules.deadlock:
                yield f"{action.name} is not reduced: {visible}, and deadlocks are checked"


def list_postponed(rules: Independence) -> list[str]:
    """The actions with a path that is invisible."""
    return [a.name for a in rules.local.values() if not _explain_visible(rules, a)]


def list_sending(rules: Independence) -> list[str]:
    """The actions that send, and have a path that changes nothing else."""
    sending = (a for a in rules.local.values() if _sends_to_set(rules, a))
    return [a.name for a in sending if not _explain_changing(rules, a)]


def _format_line(rules: Independence, node: ir.Node) -> str:
    """`line 12`, or `file:12` in an imported module."""
    model = rules.instance.model
    return model.place(node).replace(f"{model.source.name}:", "line ")


def _sends_to_set(rules: Independence, action: Transition) -> bool:
    sends = any(isinstance(s, ir.Send) for s in statements(action.body))
    return sends and rules.instance.network == "set"


def _explain_visible(rules: Independence, action: Transition) -> str | None:
    place = partial(_format_line, rules)
    if action.receive and rules.takes_observed(action):
        message = action.receive.message
        return f"it takes {message}, which {place(rules.observed[message])} reads"

    def explain(s: ir.Stmt) -> str | None:
        line = place(s if s.span else action)
        if isinstance(s, ir.Send):
            return f"{line} sends {s.message}"
        if shared := rules.find_shared(action, s):
            return f"{line} uses `{shared[0]}`, which others change"
        if isinstance(s, ir.Assign) and s.var in rules.visible:
            return f"{line} assigns `{s.var}`, which {place(rules.visible[s.var])} reads"
        return None

    return _find_on_every_path(action.body, explain)


def _explain_changing(rules: Independence, action: Transition) -> str | None:
    place = partial(_format_line, rules)

    def explain(s: ir.Stmt) -> str | None:
        if isinstance(s, ir.Send) and s.message in rules.observed:
            return f"{place(rules.observed[s.message])} reads {s.message}"
        if isinstance(s, ir.Assign):
            return f"{place(s if s.span else action)} changes a variable"
        return None

    return _find_on_every_path(action.body, explain)


def _find_on_every_path(body: Block, explain: Callable[[ir.Stmt], str | None]) -> str | None:
    """The first reason that `explain` gives, unless a path has none. Loops are taken to run."""
    for s in body:
        reason = explain(s)
        if isinstance(s, ir.IfStmt) and _find_on_every_path(s.orelse, explain):
            reason = reason or _find_on_every_path(s.then, explain)
        if isinstance(s, ir.For):
            reason = reason or _find_on_every_path(s.body, explain)
        if reason:
            return reason
    return None
