"""Collects the terms that a spec computes, so that the lemma search can build conditions on them.

The search otherwise knows only the variables and their parts (vocabulary.py). It would miss terms
such as `the(lease[k]).until`, `owner[next[m.node]]` and `max(votes)`. Each is written back as text.
A name that an action or quantifier has bound becomes a *slot* (`$0`) for a variable of the lemma,
and a partial operator adds a *guard*, the condition under which the term is defined. So the first
example gives `the(lease[$0])` with the guard `lease[$0] != none`.

Sums are terms too, which gives the weakest preconditions of comparisons. If a handler assigns
`until[n] := m.at + term`, then a lemma about `now < until[n]` needs one about `now < $0 + term`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import cast

from spectrace.core.interface.spec import Model, free_names, ir, parts, types, walk_with_definitions
from spectrace.proofs.lemmas.patterns import TermTemplate, type_text

MAX_TERMS = 12
MAX_SLOTS = 2
SUMS = ("add", "sub")
ORDERS = ("lt", "le", "gt", "ge")
# The text of an operator, and the value of its operand for which it is undefined.
FORMS = {
    "add": ("({} + {})", ""),
    "sub": ("({} - {})", ""),
    "lt": ("{} < {}", ""),
    "le": ("{} <= {}", ""),
    "gt": ("{} > {}", ""),
    "ge": ("{} >= {}", ""),
    "len": ("len({})", ""),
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
    """Returns the shortest of the terms that the actions and properties compute."""
    terms = dict.fromkeys(
        term for root in (*model.actions, *model.properties) for term in _find_in(root, model)
    )
    return sorted(terms, key=lambda term: len(term.text))[:MAX_TERMS]


def _find_in(root: ir.Node, model: Model) -> Iterator[TermTemplate]:
    nodes = list(walk_with_definitions(model, root))
    named = {x.name: x.value for x in nodes if isinstance(x, ir.LetStmt)}
    for node in (*nodes, *(x for given in nodes for x in _generalise(given))):
        if isinstance(node, ir.Expr) and _is_computed(node, model):
            writer = _TermWriter(named)
            with suppress(_NoText):
                text = writer.write(node)
                slots = tuple(writer.slots.values())
                if len(slots) <= MAX_SLOTS:
                    yield TermTemplate(text, slots, 1, "".join(writer.guards), node.type)


def _generalise(e: ir.Node) -> Iterator[ir.Expr]:
    """Yields a comparison such as `now - since[n] < ttl` with a slot for each stored summand."""
    if isinstance(e, ir.Apply) and e.op in ORDERS:
        for side in filter(_adds_variables, e.args):
            for summand in parts(side):
                # No `let` binds this name, so it is written as a slot.
                args = tuple(ir.Local(x.type, "$") if x is summand else x for x in parts(side))
                changed = replace(cast(ir.Apply, side), args=args)
                yield replace(e, args=tuple(changed if x is side else x for x in e.args))


def _adds_variables(e: ir.Expr) -> bool:
    """Is the expression a sum or difference of which no operand is constant?"""
    return isinstance(e, ir.Apply) and e.op in SUMS and all(map(free_names, e.args))


def _is_computed(e: ir.Expr, model: Model) -> bool:
    """Is the expression worth a term of its own, beyond the parts of variables?"""
    match e:
        case ir.Apply() if e.op in ORDERS:
            return any(map(_adds_variables, e.args))
        case ir.Call():
            is_plain = e.name not in model.quorums and not isinstance(e.type, types.Bool)
            return is_plain and bool(free_names(model.defs[e.name].body))
        case ir.Apply(op="index", args=(_, key)):
            # The empty name means that the key reads the state.
            return "" in free_names(key)
        case ir.Apply(op="add" | "sub", type=types.Int()):
            # relations.py finds offsets of 1, and sums of several variables.
            fixed = [x for x in e.args if not free_names(x)]
            return len(fixed) == 1 and getattr(fixed[0], "value", None) != 1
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
            case ir.Param():
                return e.name
            case ir.Apply() if e.op in (*SUMS, *ORDERS):
                texts = (
                    str(x.value) if isinstance(x, ir.Const) else self._operand(x) for x in e.args
                )
                return FORMS[e.op][0].format(*texts)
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
            # A trial run, so that a failure leaves no slots or guards behind.
            _TermWriter(self.named).write(e)
            return self.write(e)
        kind = type_text(e.type)
        if kind is None:
            raise _NoText
        self.slots.setdefault(e, kind)
        return f"${list(self.slots).index(e)}"
