"""Finds the message fields that contain all relevant values of a quantified variable.

When a property is checked against a log, a type may be huge, while the run has few messages. In
`forall v: Value. sent Chosen(v) implies …`, only values that a Chosen message carries can make the
body false. So the generated loop (loops.py) tries only these. That field of Chosen is a *source*
for v.

The analysis follows the formula, asking what it takes for a part to have a given truth value, its
*outcome*. `sent` is true only for values in its field; `not` flips the outcome; and `and`, `or` and
`implies` are all conditionals, in which each branch needs sources of its own or from the condition.

A quantifier fails if its body fails for any value, so the other values are left out only if the
body is defined for them.
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import is_partial
from spectrace.core.spec.typed.subtyping import is_subtype
from spectrace.core.spec.typed.traversal import parts


class SourceField(NamedTuple):
    """A field of a message, in which values of the variable are found."""

    message: str
    position: int
    constraints: tuple[tuple[int, str], ...]  # other positions, and the variables that they equal


Sources = frozenset[SourceField]


def find_source_fields(name: str, e: ir.Expr, outcome: bool) -> Sources | None:
    """Returns the sources of the variable `name` for which `e` can have this outcome.

    `e` equals `outcome`, or fails, only if a sent message has the variable's value in one of these
    fields. The empty set means that `e` never equals `outcome`. None means that no such fields were
    found, so any value can matter.
    """
    aliases: dict[str, str] = {}  # names that `let` binds to other names

    def search(
        e: ir.Expr, outcome: bool, copies: frozenset[str], nonempty: frozenset[str]
    ) -> Sources | None:
        """Returns the sources for a subexpression.

        `copies` are the names for the value of `name`, and `nonempty` those of nonempty sets.
        """
        match e:
            case ir.Const(value=bool(value)):
                return frozenset() if value != outcome else None
            case ir.Sent(primed=False) if outcome and not _can_fail(e):
                position = next(
                    (i for i, arg in enumerate(e.args) if _is_one_of(arg, copies)), None
                )
                if position is None:
                    return None
                constraints = tuple(
                    (i, aliases.get(arg.name, arg.name))
                    for i, arg in enumerate(e.args)
                    if isinstance(arg, ir.Local) and i != position
                )
                return frozenset({SourceField(e.message, position, constraints)})
            case ir.Apply(op="not"):
                return search(e.args[0], not outcome, copies, nonempty)
            case ir.If():
                # Each side needs sources: its own, or those of the condition that leads to it.
                then = search(e.then, outcome, copies, nonempty)
                orelse = search(e.orelse, outcome, copies, nonempty)
                if_true = search(e.cond, True, copies, nonempty)
                if_false = search(e.cond, False, copies, nonempty)
                if then is not None and orelse is not None and _can_fail(e.cond):
                    # Only sources of the condition show that it is defined for the other values.
                    then, orelse = (then, None) if if_true is None else (None, orelse)
                then = if_true if then is None else then
                orelse = if_false if orelse is None else orelse
                return None if then is None or orelse is None else then | orelse
            case ir.Let() if not _can_fail(e.value):
                if _is_one_of(e.value, copies):
                    copies |= {e.name}
                aliases.pop(e.name, None)
                if isinstance(e.value, ir.Local):
                    aliases[e.name] = aliases.get(e.value.name, e.value.name)
                return search(e.body, outcome, copies, nonempty)
            case ir.Quant() if not _can_fail(e.domain):
                may_be_empty = not (isinstance(e.domain, ir.Local) and e.domain.name in nonempty)
                # Otherwise some element gives the body this outcome, so the body's sources will do.
                if outcome == (e.kind == "forall") and may_be_empty:
                    return None  # an empty domain gives this outcome
                if _has_only_nonempty_sets(e.domain):
                    nonempty |= {e.name}
                return search(e.body, outcome, copies, nonempty)
        return None

    return search(e, outcome, frozenset({name}), frozenset())


def _can_fail(e: ir.Expr) -> bool:
    """May an expression have an evaluation error? A conversion to a wider type cannot."""
    is_widening = isinstance(e, ir.Fit) and is_subtype(e.value.type, e.type)
    return (is_partial(e) and not is_widening) or any(map(_can_fail, parts(e)))


def _is_one_of(e: ir.Expr | None, names: frozenset[str]) -> bool:
    """Is an expression one of these variables, possibly converted to another type?"""
    if isinstance(e, ir.Fit):
        e = e.value
    return isinstance(e, ir.Local) and e.name in names


def _has_only_nonempty_sets(domain: ir.Expr) -> bool:
    if not (isinstance(domain, ir.Const) and domain.value):
        return False
    return all(isinstance(element, frozenset) and element for element in domain.value)
