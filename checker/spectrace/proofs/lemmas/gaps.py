"""Tells the user which parts of a spec the lemma search cannot talk about.

Found lemmas consist of generated conditions (atoms), and no atom covers, say, a product or the
order of messages. If the proof needs such a *gap*, the lemma has to be written by hand. The texts
appear in a note before the search, and after `cannot express:` in the report of a failed one.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from spectrace.core.interface.spec import (
    Model,
    free_names,
    ir,
    reads,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.account import describe_recursion
from spectrace.proofs.lemmas.elements import is_wide
from spectrace.proofs.lemmas.quantities import list_increments
from spectrace.proofs.lemmas.search import LANGUAGES
from spectrace.proofs.lemmas.vocabulary import Vocabulary

GENERAL_GAP = (
    f"a lemma with more than {LANGUAGES[-1].literals} conditions, with nested quantifiers, "
    "or about earlier states"
)


def describe_gaps(
    model: Model, suspects: Collection[str], has_whole_messages: bool = False
) -> list[str]:
    """Returns the texts of the gaps that concern the suspects, or all if none does.

    suspects: the variables and messages that the missing lemma seems to be about (suspects.py).
    has_whole_messages: whether messages/ was tried too, which takes any field, and sums of them.
    """
    gaps = [] if has_whole_messages else [*_of_types(model), *_of_sums(model)]
    gaps += _of_arithmetic(model)
    texts = [text for name, text in gaps if name in suspects] or [text for _, text in gaps]
    if model.messages and model.network.kind == "fifo":
        texts.append(f"the order of {'more than two ' * has_whole_messages}messages in a channel")
    return list(dict.fromkeys([*describe_recursion(model), *texts]))


def _of_types(model: Model) -> Iterator[tuple[str, str]]:
    """Yields the variables and messages whose contents no atom can name, each with a text."""
    vocabulary = Vocabulary(model)
    for name, var in model.vars.items():
        for t in types.walk_type(var.type):
            inner = t.key if isinstance(t, types.MapOf) else t
            if isinstance(t, types.Set | types.BagOf | types.Option):
                inner = t.elem
            if is_wide(t):
                break
            if (inner is not t or isinstance(t, types.Union)) and not vocabulary.has_values(inner):
                yield name, f"the values of type {types.show(inner)} in `{name}`"
    for name, message in model.messages.items():
        for field, t in message.payload.fields:
            if not vocabulary.has_values(t):
                yield name, f"the field `{field}` of `{name}`, of type {types.show(t)}"


def _of_sums(model: Model) -> Iterator[tuple[str, str]]:
    """Yields the variables to which received numbers are added, each with a text."""
    for action in model.actions:
        choices = (x for x in statements(action.body) if isinstance(x, ir.Choose))
        received = {x.name for x in choices if not types.is_scalar(x.type)}
        received.update(action.receive.fields if action.receive else ())
        for assignment, amount in list_increments(model, action):
            if received.intersection(free_names(amount)) and not reads(amount):
                name = assignment.var
                yield name, f"sums over messages or records in a set, which change `{name}`"


def _of_arithmetic(model: Model) -> Iterator[tuple[str, str]]:
    """Yields the variables that are computed by more than linear arithmetic, each with a text."""
    for action in model.actions:
        for step in statements(action.body):
            if isinstance(step, ir.Assign):
                for node in walk_with_definitions(model, step.value):
                    if what := _name_operation(node):
                        place = f" ({model.place(step)})" if step.span else ""
                        yield step.var, f"{what} in the value of `{step.var}`{place}"


def _name_operation(node: ir.Node) -> str | None:
    match node:
        case ir.Apply(op="div", args=(_, divisor)) if getattr(divisor, "value", None) != 0:
            return "quotients"  # `1 // 0` stands for an undefined value of TLA+
        case ir.Apply(op="mul"):
            return "products"
        case ir.Fold(kind="sum"):
            return "sums of selected or computed numbers"
    return None
