"""The terms that a spec computes, which no list of its variables and their parts would have.

`the(lease[k]).until`, `owner[next[m.node]]` and `max(votes)` are such terms. What an action or
quantifier has bound becomes a slot, and a partial operator adds a guard. So the first gives
`the(lease[$0])`, if `lease[$0] != none`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from spectrace.proving.lemmas.patterns import TermTemplate, type_text
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.model import Model
from spectrace.spec.typed.traversal import free_names
from spectrace.spec.typed.uses import walk_with_definitions

MAX_TERMS = 12
MAX_SLOTS = 2
# The text of an operator, and the value of its operand for which it is undefined.
FORMS = {
    "index": ("{}[{}]", ""),
    "field": ("{}.{attr}", ""),
    "item": ("{}[{attr}]", ""),
    "the": ("the({})", "none"),
    "last": ("last({})", "[]"),
    "minset": ("min({})", "{}"),
    "maxset": ("max({})", "{}"),
}


class _NoText(Exception):
    """The term has an operator that is not in FORMS."""


def find_terms(model: Model) -> list[TermTemplate]:
    """The shortest of the terms."""
    terms = dict.fromkeys(
        term for root in (*model.actions, *model.properties) for term in _find_in(root, model)
    )
    return sorted(terms, key=lambda term: len(term.text))[:MAX_TERMS]


def _find_in(root: ir.Node, model: Model) -> Iterator[TermTemplate]:
    nodes = list(walk_with_definitions(model, root))
    named = {x.name: x.value for x in nodes if isinstance(x, ir.LetStmt)}
    for node in nodes:
        if isinstance(node, ir.Expr) and _is_computed(node, model):
            writer = _TermWriter(named)
            with suppress(_NoText):
                text = writer.write(node)
                slots = tuple(writer.slots.values())
                if len(slots) <= MAX_SLOTS:
                    yield TermTemplate(text, slots, 1, "".join(writer.guards), node.type)


def _is_computed(e: ir.Expr, model: Model) -> bool:
    match e:
        case ir.Call():
            is_plain = e.name not in model.quorums and not isinstance(e.type, types.Bool)
            return is_plain and bool(free_names(model.defs[e.name].body))
        case ir.Apply(op="index", args=(_, key)):
            return "" in free_names(key)
        case ir.Apply(op="the"):
            return not types.is_scalar(e.type)  # other options are compared as they are
    return isinstance(e, ir.Apply) and e.op in ("last", "minset", "maxset")


class _TermWriter:
    """Writes one term. `named`: the values of the names that `let` has bound."""

    def __init__(self, named: dict[str, ir.Expr]) -> None:
        self.named = dict(named)
        self.slots: dict[ir.Expr, str] = {}
        self.guards: list[str] = []

    def write(self, e: ir.Expr) -> str:
        match e:
            case ir.Read():
                return e.var
            case ir.Fit():
                return self.write(e.value)
            case ir.Local() if e.name in self.named:
                return self.write(self.named.pop(e.name))
            case ir.Call():
                return f"{e.name}({', '.join(map(self._operand, e.args))})" if e.args else e.name
            case ir.Apply(op="index") if isinstance(e.args[0].type, types.Seq):
                pass  # a lemma about one position would need another about the next
            case ir.Apply() if e.op in FORMS:
                form, undefined = FORMS[e.op]
                first = self.write(e.args[0])
                if undefined:
                    self.guards.append(f"{first} != {undefined} and ")
                return form.format(first, *map(self._operand, e.args[1:]), attr=e.attr)
        raise _NoText

    def _operand(self, e: ir.Expr) -> str:
        """A key or argument. It is a slot if it has no text of its own."""
        with suppress(_NoText):
            _TermWriter(self.named).write(e)
            return self.write(e)
        kind = type_text(e.type)
        if kind is None:
            raise _NoText
        self.slots.setdefault(e, kind)
        return f"${list(self.slots).index(e)}"
