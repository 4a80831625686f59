"""Restricts the lemma search to the atoms that have to do with one counterexample to induction.

The search looks for a clause, a disjunction of simple conditions (atoms), that excludes the first
state of the counterexample. In a large spec, most of that state is arbitrary, and the cheapest such
clause is about that part and does not help the proof.

So a search that is swamped keeps to what the failed step reads: the names in its target (the
property or clause that the step breaks), in the action's conditions, and in the values that it
gives to the target's names. An atom is selected if it has no other names. This is the variable
slicing of Schultz et al., "Scalable, Interpretable Distributed Protocol Verification by Inductive
Proof Slicing" (2024), for the fields and kinds of records too.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from spectrace.core.interface.spec import (
    Model,
    expressions_of,
    ir,
    parts,
    statements,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.atoms import Atom, Expression
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.queries import Target

# The operators that read a field, or test or select a kind of record. Their `attr` is its name.
SELECTORS = ("field", "shape_field", "is", "project")


class Focus:
    """Selects atoms by the variables, messages, records, fields and numbers that they name."""

    def __init__(self, model: Model, atoms: Sequence[Atom]) -> None:
        self.model = model
        self.atoms = atoms  # the list may grow
        self._names: list[set[str]] = []  # for each atom, the names that it reads

    def _name_new_atoms(self) -> None:
        for atom in self.atoms[len(self._names) :]:
            meaning = atom.meaning
            if isinstance(meaning, Expression):
                self._names.append(self._read(meaning.expr))
            else:
                names = set().union(*(self._names[x[0]] for x in meaning.literals))
                if meaning.family and isinstance(meaning.family.test, str):
                    names.add(meaning.family.test)
                self._names.append(names)

    def select(self, target: Target, action: str | None) -> tuple[int, ...]:
        """Returns the indices of the atoms that matter for a step of `action` that breaks `target`.

        If the action is not in the spec's text, all atoms are selected.
        """
        self._name_new_atoms()
        actions = [x for x in self.model.actions if x.name == action]
        if not actions:
            return tuple(range(len(self._names)))
        if isinstance(target, Clause):
            wanted = set().union(*(self._names[atom] for atom, _, _ in target.literals))
        else:
            claims = [x.expr for x in self.model.properties if x.name == target.target]
            wanted = self._read(*claims)
        names = wanted | {x.receive.message for x in actions if x.receive}
        for step in (step for x in actions for step in statements(x.body)):
            # A target without names, such as "no evaluation error", makes all assignments count.
            if not (wanted and isinstance(step, ir.Assign)):
                names |= self._read(*expressions_of(step))
            elif step.var in wanted:
                names |= self._read(*(y for x in expressions_of(step) for y in _slice(x, wanted)))
        return tuple(i for i, used in enumerate(self._names) if used <= names)

    def _read(self, *exprs: ir.Expr) -> set[str]:
        """Returns the names in some expressions.

        Numbers above 1 and `%` count as names too, so that an atom which only the samples have
        suggested is left out unless the step has these.
        """
        names = set()
        for node in walk_with_definitions(self.model, *exprs):
            match node:
                case ir.Read(var=name) | ir.Sent(message=name):
                    names.add(name)
                case ir.Call(name=name) if name in self.model.quorums:
                    names.add(name)
                case ir.Apply(op="mod"):
                    names.add("%")
                case ir.Const(value=int(number)) if number > 1:
                    names.add(str(number))
                case ir.Apply() if node.op in SELECTORS:
                    names.add(str(node.attr))
        return names


def _slice(expr: ir.Expr, wanted: set[str]) -> Iterator[ir.Expr]:
    """Yields the parts of a value, without the unwanted fields of the records that it builds."""
    match expr:
        case ir.Apply(op="record", type=types.Record(_, fields)):
            kept = [x for (name, _), x in zip(fields, expr.args, strict=True) if name in wanted]
            yield from kept or expr.args
        case ir.Apply() if expr.op not in SELECTORS:
            yield from (x for part in parts(expr) for x in _slice(part, wanted))
        case ir.If() | ir.Fit():
            yield from (x for part in parts(expr) for x in _slice(part, wanted))
        case _:
            yield expr
