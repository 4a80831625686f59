"""Tells the user which parts of a spec the lemma search cannot talk about.

Found lemmas consist of generated conditions (atoms), and no atom covers, say, a quotient or a
product of unknowns. If the proof needs such a part, the lemma has to be written by hand. The texts
appear in a note before the search, and after `cannot express:` in the report of a failed one.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from spectrace.core.interface.spec import Model, ir, statements, types, walk_with_definitions
from spectrace.proofs.account import describe_recursion
from spectrace.proofs.proof import Proof


def describe_gaps(model: Model, relevant: Collection[str] | None = None) -> list[str]:
    """Returns the texts of the gaps; by default, of all.

    relevant: the variables and messages on which a counterexample to induction depends.
    """
    texts = [text for name, text in _of_arithmetic(model) if relevant is None or name in relevant]
    return list(dict.fromkeys([*describe_recursion(model), *texts]))


def name_blocking_range(proof: Proof) -> str:
    """The advice if a counter overflows in the counterexample to induction; otherwise ""."""
    cti = proof.cti
    if cti is None or cti.query.action is None or not cti.fault:
        return ""
    instance = proof.cti_instance
    action = instance.actions[cti.query.action]
    assigned = (x.var for x in statements(action.body) if isinstance(x, ir.Assign))
    for name in (x for x in assigned if cti.fault.text.endswith(f"does not fit `{x}`")):
        kind = instance.vars[name].type
        if isinstance(kind.val if isinstance(kind, types.MapOf) else kind, types.Int):
            return f"the range of `{name}` blocks the proof: make it `int`, or add a guard"
    return ""


def _of_arithmetic(model: Model) -> Iterator[tuple[str, str]]:
    """Yields the variables that are computed by more than linear arithmetic, each with a text."""
    for action in model.actions:
        for step in statements(action.body):
            if isinstance(step, ir.Assign):
                for node in walk_with_definitions(model, step.value):
                    if what := _name_operation(model, node):
                        place = f" ({model.place(step)})" if step.span else ""
                        yield step.var, f"{what} in the value of `{step.var}`{place}"


def _name_operation(model: Model, node: ir.Node) -> str | None:
    match node:
        case ir.Apply(op="div", args=(_, divisor)) if getattr(divisor, "value", None) != 0:
            return "quotients"  # `1 // 0` stands for an undefined value of TLA+
        case ir.Apply(op="mul", args=factors) if not any(_is_literal(model, x) for x in factors):
            return "products"
        case ir.Fold(kind="sum"):
            return "sums of selected or computed numbers"
    return None


def _is_literal(model: Model, factor: ir.Expr) -> bool:
    """Does it consist of literal numbers, such as `2` or `60 * 1000`?"""
    nodes = walk_with_definitions(model, factor)
    return all(isinstance(x, ir.Const | ir.Apply | ir.Call | ir.Fit) for x in nodes)
