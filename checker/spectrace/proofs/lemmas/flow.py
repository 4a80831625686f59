"""Narrows the lemma search in large specs, by following the flow of data.

The search builds lemmas from *atoms*, which are simple conditions such as `term[$0] <= $1`. These
are `Pattern`s: texts with *slots* (`$0`, `$1`) for the quantified variables of a lemma.

A spec with terms, positions and amounts has far more pairs of numbers than a search can try. So it
compares only those that the spec assigns to each other or compares, directly or not. `Flow` finds
these, much like a union-find. A *place* is anything that holds a number: a variable, a field, a
bound name or a named range. After `term[n] := m.ballot`, the places `term` and `ballot` are in one
class, and atoms may compare them. A place is only a name, so two fields of the same name are one
place. That is good enough, since a wrong class can only slow the search or miss a lemma.

`without_unused` removes the variables that no condition or property depends on, so that the search
can try that smaller spec first.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace

from spectrace.core.interface.spec import (
    BINDERS,
    Instance,
    Model,
    bind,
    ir,
    parts,
    statements,
    types,
    walk_with_definitions,
    without_assignments,
)
from spectrace.proofs.lemmas.patterns import ANY_INT, Pattern, type_text

LENGTH = "#length"  # the place of all positions and sizes
INDEX = re.compile(r"\[[^][]*\]")  # an innermost pair of brackets, with its content
# Matches `len(`, or the last name of a dotted path, such as `term` in `m.term`.
LAST_NAME = re.compile(r"(len\(|[^\W\d]\w*(?=[^.\w(]|$))")


class Flow:
    """Groups the places of a spec into classes that hold the same kind of number."""

    def __init__(self, model: Model) -> None:
        self.model = model
        self._classes: dict[str, set[str]] = {}  # place → all places of its class
        for name, definition in model.defs.items():
            self._link([name, self._place(definition.body)])
        for var in model.vars.values():
            self._link([var.name.rpartition(".")[2], self._place(var.init)])
        for prop in model.properties:
            self._place(prop.expr)
        for action in model.actions:
            if action.receive:
                self._link_fields(action.receive.message, action.receive.fields)
            for statement in statements(action.body):
                self._follow(statement)

    def relates(self, a: Pattern, b: Pattern) -> bool:
        """Do two terms or slots have the same kind of number?"""
        first, second = _name_place(a), _name_place(b)
        return first == second or second in self._classes.get(first, ())

    def _link(self, places: Iterable[str | None]) -> str | None:
        """Joins the classes of some places, ignoring None. Returns the first place, or None if
        there is none."""
        names = [place for place in places if place]
        joined = set(names).union(*(self._classes.get(name, ()) for name in names))
        self._classes.update(dict.fromkeys(joined, joined))
        return names[0] if names else None

    def _link_fields(self, message: str, places: Iterable[str | None]) -> None:
        fields = self.model.messages[message].payload.fields
        for (name, _), place in zip(fields, places, strict=False):
            self._link([name, place])

    def _follow(self, statement: ir.Stmt) -> None:
        """Links the places between which a statement moves numbers, and those in its conditions."""
        match statement:
            case ir.Assign(var, path, value):
                # The place of `log[i].term := …` is its last field. Without one it is the variable.
                fields = [step for step in path if isinstance(step, str)]
                self._link([(fields or var.split("."))[-1], self._place(value)])
            case ir.LetStmt(name, value) | ir.Choose(name, domain=value) | ir.ForAll(name, value):
                self._link([name, self._place(value)])
            case ir.Send(message, args):
                self._link_fields(message, map(self._place, args))
        for test in (getattr(statement, part, None) for part in ("cond", "where")):
            if test is not None:
                self._place(test)

    def _place(self, e: ir.Expr) -> str | None:
        """Returns the place from which the numbers in a value come, or None if there is none.

        On the way, it links the places that meet inside the expression.
        """
        # The places that flow into the result: those of all operands, unless a case says otherwise.
        inner = [self._place(part) for part in parts(e)]
        match e:
            case ir.Read(var=name) | ir.Local(name=name) | ir.Param(name=name):
                inner = [name.rpartition(".")[2]]
            case ir.Call(name=name) if name in self.model.defs:
                for (param, _), place in zip(self.model.defs[name].params, inner, strict=True):
                    self._link([param, place])
                inner = [name]
            case ir.Apply(op="field" | "shape_field"):
                inner = [str(e.attr)]
            case ir.Apply(op="record", type=types.Record(_, fields)):
                for (name, _), place in zip(fields, inner, strict=True):
                    self._link([name, place])
                inner = []
            case ir.Apply(op="len" | "indices" | "count") | ir.Size():
                inner = [LENGTH]
            case ir.Apply(op="index" | "slice"):
                # The indices flow into each other, and in a sequence they are positions. Only the
                # collection, which is the first operand, flows into the result.
                is_position = isinstance(e.args[0].type, types.Seq)
                self._link([*inner[1:], LENGTH if is_position else None])
                del inner[1:]
            case ir.Mapping():  # it binds a name too, but its only part is its body
                pass
            case _ if isinstance(e, BINDERS):
                # The bound name gets its numbers from the first part: its domain or value.
                self._link([e.name, inner.pop(0)])
        # Numbers of the same named range are of one class, too.
        kind = type_text(e.type) if isinstance(e.type, types.Int) else None
        is_declared = isinstance(e, ir.Read | ir.Local | ir.Apply) and kind in self.model.types
        # This also links the operands of a comparison, although no number flows out of it.
        place = self._link([*inner, kind if is_declared else None])
        return None if isinstance(e.type, types.Bool) else place


def _name_place(term: Pattern) -> str:
    """Returns the place of a pattern, as read from its text without the keys in brackets.

    That is its first variable or the field of it, so `term` for `log[$0].term`. A bare slot has its
    type as its place, and a constant the empty text. Lengths and slots of the type `int` have
    LENGTH.
    """
    text, count = term.text, 1
    while count:
        text, count = INDEX.subn("", text)
    found = LAST_NAME.search(text)
    place = found[0] if found else next(iter(term.slots), "")
    return LENGTH if place in ("len(", ANY_INT) else place


def without_unused(given: Instance) -> Instance:
    """Returns the instance without the variables that only record history, or else unchanged."""
    model = given.model
    decl = model.instances.get(given.name)
    steps = [step for action in model.actions for step in statements(action.body)]
    # A variable is used if a root reads it. The roots are all that can affect a verdict directly,
    # and then the assignments to used variables.
    roots: list[ir.Node | None] = [*model.properties, *model.defs.values(), model.terminal]
    # An assignment is no root yet. Of an `if` or a loop, which may contain assignments, only the
    # condition or the domain is one.
    roots += [x for x in steps if not isinstance(x, ir.Assign | ir.IfStmt | ir.ForAll)]
    roots += [getattr(x, part, None) for x in steps for part in ("cond", "domain")]
    roots += [decl.bound, decl.steps] if decl else []
    used: set[str] = set()
    while roots:
        nodes = walk_with_definitions(model, *filter(None, roots))
        new = {node.var for node in nodes if isinstance(node, ir.Read)} - used
        used |= new
        roots = [x for x in steps if isinstance(x, ir.Assign) and x.var in new]
        roots += [model.vars[name].init for name in new]
    unused = model.vars.keys() - used
    if not unused or model.processes or model.temporal or model.refinements or model.scenarios:
        return given
    kept = {name: var for name, var in model.vars.items() if name in used}
    actions = tuple(replace(x, body=without_assignments(x.body, unused)) for x in model.actions)
    return bind(replace(model, vars=kept, actions=actions), given.name, given.sizes)
