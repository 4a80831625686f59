"""A small instance as the lemma search sees it: its atoms as Boolean terms over a state's bits.

The lemma search looks for invariants that make a proof inductive. It tries very many candidates on
an *instance*, the spec with small finite sizes, so each test has to be cheap.

An *atom* is a condition with *slots* for the variables of a lemma, such as `voted[$0]`. It becomes
one Z3 term for each *assignment* of values to its slots, so three terms if there are three nodes. A
clause, which is a quantified disjunction of atoms, is then a conjunction of disjunctions of these.

The same terms serve the solver, and a circuit (circuit.py) that evaluates them in many states at
once. The result of that is a `Table`, so testing a clause on the sampled states needs no solver.
States come as `Flags`, a byte for each bit, or `Sliced`, with 64 states in a word. A `Bit` is a
Boolean term or a Python bool, and a `Sym` is a value of any type that is built from such bits.

The type of a slot is named by its text, often called `kind`. A slot may also range over a *stored
set*, a set in the state (elements.py). Its values are then the *positions* at which the encoding of
that set can hold an element. In a given state a position may be empty, and an expression on it is
then false.

The results only propose lemmas, which are proved afterwards. So where an atom cannot be encoded,
any value will do: a wrong one can only make the search fail.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import product
from math import prod

import numpy as np

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import seconds_left
from spectrace.core.interface.spec import (
    Binder,
    CapacityExceeded,
    EvaluationError,
    Instance,
    Lowering,
    State,
    TypeMismatch,
    Value,
    bind_expression,
    elem,
    evaluate,
    has_capacities,
    ir,
    types,
)
from spectrace.proofs.lemmas.atoms import Atom, Expression, Family, Literal, Quantified, SlotType
from spectrace.proofs.lemmas.circuit import Circuit, Flags, Sliced, slice_states, unslice_states
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.integers import open_type
from spectrace.proofs.lemmas.patterns import ANY_INT
from spectrace.proofs.lemmas.walks import Numbers, Walker
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.bits import Bit, all_of, any_of, negation
from spectrace.proofs.smt.expr import SharedQuantifiers
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.terms import Sym, TooLarge

MAX_ASSIGNMENTS = 4096  # of the slots of an atom, or the variables of a clause
MAX_COLLECTIONS = 128  # values of one slot that is a set, map or sequence
UNBINDABLE = (BindError, TypeMismatch, CapacityExceeded, types.Infinite)


@dataclass(frozen=True)
class Table:
    """The truth of all atoms in some states of one instance."""

    truth: Sliced
    """A row for each atom and each assignment of its slots, in lexicographic order."""
    offsets: Numbers
    """The first row of each atom."""
    sizes: Numbers
    """The number of values of each type, in the order of `SmallInstance.domains`."""


class SmallInstance:
    """Encodes and evaluates atoms in one instance. Raises TooLarge.

    The value of a slot is given by its index in `domains[kind]`.

    induction: the instance's encoding for the solver. Its `template.pre` is the state before a
        step, whose `bits` are the inputs of all terms here.
    slot_types: the types of all slots, by their text. For a stored set, it is the set's expression.
    end: the deadline, by `perf_counter`.
    """

    def __init__(self, induction: Induction, slot_types: dict[str, SlotType], end: float) -> None:
        self.induction = induction
        self.instance: Instance = induction.instance
        self.template = induction.template
        self.end = end
        self._types = bind_types(self.instance, slot_types)
        self.domains = {text: list_values(t) for text, t in self._types.items()}
        self.walker = Walker(self.template)
        self._lowering = Lowering(self.instance)
        self._here = SharedQuantifiers(self.template.pre.state)  # evaluates before a step
        # For each slot over a set, its positions: whether one is in use, and the element there.
        self._elements = {
            kind: self._list_elements(kind, x)
            for kind, x in slot_types.items()
            if isinstance(x, ir.Expr)
        }
        self.domains |= {kind: list(range(len(x))) for kind, x in self._elements.items()}
        self._bits: list[dict[tuple[int, ...], Bit]] = []  # by atom, then by assignment
        self._circuit = Circuit(self.template.pre.bits, [])
        self._quorums: dict[Family, list[list[int]]] = {}

    def _list_elements(self, kind: str, stored: ir.Expr) -> list[tuple[Bit, Sym]]:
        """Returns the positions of a stored set, each as (is it in use?, its element).

        It returns none if they are too many. It also enters the type of the elements in `_types`.
        """
        bound = self._lowering.total(bind_expression(self.instance, stored, {}))
        self._types[kind] = elem(bound)
        positions = self._here.each(bound.type, self._here.value(bound, {}))
        return positions if len(positions) <= MAX_COLLECTIONS else []

    def assignments(self, kinds: Sequence[str]) -> Iterator[tuple[int, ...]]:
        """All choices of values for variables of these types."""
        return product(*(range(len(self.domains[kind])) for kind in kinds))

    def count_assignments(self, kinds: Sequence[str]) -> int:
        return prod(len(self.domains[kind]) for kind in kinds)

    def can_evaluate(self, atom: Atom, states: Sliced) -> bool:
        """Is the atom defined in these states, and has it neither too many assignments nor none?"""
        if not 0 < self.count_assignments(atom.types) <= MAX_ASSIGNMENTS:
            return False
        assert isinstance(atom.meaning, Expression)
        try:
            expr = self._bind(atom)
            # The checks are the conditions under which the atom is defined, such as `$0 in
            # indices(log)` for `log[$0]`. An atom with a guard has them in its own text. An empty
            # position counts as passing them.
            checks = () if atom.meaning.pattern.guard else self._lowering.uncertain(expr)
            for check in checks:
                fails = any_of(map(negation, self._instantiate(atom, check.cond, True)))
                if Circuit(self.template.pre.bits, [fails]).evaluate(states).any():
                    return False
        except (TooLarge, *UNBINDABLE):
            return False
        return True

    # terms

    def encode_atoms(self, atoms: Sequence[Atom]) -> None:
        """Builds the terms of the atoms that were added to the list since the last call."""
        if len(atoms) == len(self._bits):
            return
        for atom in atoms[len(self._bits) :]:
            seconds_left(self.end)  # raises an exception after the deadline
            if isinstance(atom.meaning, Quantified):
                self._bits.append(self._encode_quantified(atom, atom.meaning))
            else:
                try:
                    self._bits.append(self._encode_expression(atom))
                except (TooLarge, *UNBINDABLE):  # a wrong value can only make the search fail
                    self._bits.append(dict.fromkeys(self.assignments(atom.types), False))
        self._build_circuit()

    def keep_atoms(self, kept: Sequence[int]) -> None:
        """Keeps only the atoms with these indices, and renumbers them."""
        self._bits = [self._bits[atom] for atom in kept]
        self._build_circuit()

    def _build_circuit(self) -> None:
        outputs = [bit for bits in self._bits for bit in bits.values()]
        self._circuit.set_outputs(outputs)

    def _bind(self, atom: Atom) -> ir.Expr:
        """Returns an atom's expression with the sizes of this instance. Its slots stay free
        names."""
        assert isinstance(atom.meaning, Expression)
        slots = zip(atom.meaning.slots, atom.types, strict=True)
        env = {name: self._types[kind] for (name, _), kind in slots}
        return bind_expression(self.instance, atom.meaning.expr, env)

    def _encode_expression(self, atom: Atom) -> dict[tuple[int, ...], Sym]:
        # `total` rewrites the expression in primitive operators, without its checks for errors.
        terms = self._instantiate(atom, self._lowering.total(self._bind(atom)))
        return dict(zip(self.assignments(atom.types), terms, strict=True))

    def _instantiate(self, atom: Atom, expr: ir.Expr, absent: bool = False) -> Iterator[Sym]:
        """Yields the term of an expression for each assignment of the atom's slots.

        absent: its truth where a slot is an empty position.
        """
        assert isinstance(atom.meaning, Expression)
        names = [name for name, _ in atom.meaning.slots]
        choices = [
            self._elements.get(kind)
            or [(True, self._here.constant(self._types[kind], x)) for x in self.domains[kind]]
            for kind in atom.types
        ]
        for chosen in product(*choices):
            term = self._here.value(
                expr, {x: value for x, (_, value) in zip(names, chosen, strict=True)}
            )
            yield self._here.choose(all_of(is_used for is_used, _ in chosen), term, absent)

    def _encode_quantified(self, atom: Atom, meaning: Quantified) -> dict[tuple[int, ...], Bit]:
        """Returns the terms of an atom that quantifies over earlier atoms, by assignment.

        It says that its literals hold for some values of its bound variables. With a `family`, a
        set of quorums, it says that they hold for all members of some quorum. There is then one
        bound variable, so `cases[i]` is the term for member i.
        """
        join = all_of if meaning.conjunctive else any_of
        bits = {}
        for values in self.assignments(atom.types):
            cases = [
                join(self._literal(literal, values + bound) for literal in meaning.literals)
                for bound in self.assignments(meaning.bound)
            ]
            if meaning.family is None:
                bits[values] = any_of(cases)
            else:
                quorums = self.list_quorums(meaning.family)
                bits[values] = any_of(all_of(cases[i] for i in quorum) for quorum in quorums)
        return bits

    def list_quorums(self, family: Family) -> list[list[int]]:
        """Returns the minimal quorums, each as the indices of its members in `domains`."""
        if family not in self._quorums:
            quorums = self._evaluate_family(family)
            index = {member: i for i, member in enumerate(self.domains[family.sort])}
            self._quorums[family] = sorted(
                sorted(index[member] for member in quorum)
                for quorum in quorums
                if not any(quorum - {member} in quorums for member in quorum)
            )
        return self._quorums[family]

    def _evaluate_family(self, family: Family) -> Collection[frozenset[Value]]:
        """Returns all quorums of a family, by evaluating its definition or its threshold."""
        if isinstance(family.test, str):
            call = ir.Call(self.instance.model.defs[family.test].body.type, family.test)
            return frozenset(evaluate(bind_expression(self.instance, call, {}), {}))
        ((name, _),) = family.test.slots
        subset = types.Set(self._types[family.sort])
        test = bind_expression(self.instance, family.test.expr, {name: subset})
        try:
            return {members for members in types.values(subset) if evaluate(test, {name: members})}
        except EvaluationError:  # a wrong family can only make the search fail
            return ()

    def _literal(self, literal: Literal, values: tuple[int, ...]) -> Bit:
        """Returns the term of a literal, where variable v has the value with the index `values[v]`.

        The literal `(4, (1, 0), False)` is the negation of atom 4, with variable 1 in its first
        slot and variable 0 in its second.
        """
        atom, variables, sign = literal
        bit = self._bits[atom][tuple([values[v] for v in variables])]
        return bit if sign else negation(bit)

    def encode_clause(self, clause: Clause) -> Bit:
        """The clause as a term over the state before a step."""
        return all_of(
            any_of([self._literal(literal, values) for literal in clause.literals])
            for values in self.assignments(clause.types)
        )

    # states

    def to_bits(self, state: State) -> Flags:
        """Encodes a state of the interpreter as an array that has this one state."""
        bits: list[Bit] = []
        for name, t in self.template.program.vars.items():
            bits += self.template.pre.write(name, t, self._here.constant(t, state[name]))
        return np.array([bits], np.uint8)

    def tabulate(self, states: Flags) -> Table:
        """The truth of the encoded atoms in these states."""
        counts = np.array([0, *map(len, self._bits)], np.int64)
        sizes = np.array([len(domain) for domain in self.domains.values()], np.int64)
        return Table(self._circuit.evaluate(slice_states(states)), counts.cumsum(), sizes)

    def measure(self, atom: Atom, states: Flags) -> Numbers:
        """Returns the value of the left operand of an atom that is a comparison.

        The result has a row for each assignment of the slots, and a column for each state.
        """
        assert isinstance(atom.meaning, Expression) and isinstance(atom.meaning.expr, ir.Apply)
        operand = replace(atom.meaning, expr=atom.meaning.expr.args[0])
        values = np.zeros((self.count_assignments(atom.types), len(states)), np.int64)
        sliced = slice_states(states)
        with suppress(TooLarge, *UNBINDABLE):  # a wrong value can only make the search fail
            terms = self._encode_expression(replace(atom, meaning=operand))
            for row, term in zip(values, terms.values(), strict=True):
                truth = Circuit(self.template.pre.bits, list(term.cases.values())).evaluate(sliced)
                # `term.cases` maps each value that the number can have to the condition under which
                # it has it. One of these is true in each state, so the product selects that value.
                row[:] = unslice_states(truth)[: len(states)] @ np.array(list(term.cases))
        return values

    def has_violation(self, states: Flags) -> bool:
        """Does one of the states violate an invariant, or have an evaluation error or deadlock?"""
        return bool(self._violations.evaluate(slice_states(states)).any())

    @cached_property
    def _violations(self) -> Circuit:
        induction = self.induction
        plan = induction.plan
        conditions = [induction.bad(name) for name in (*plan.lemmas, *plan.invariants)]
        for action in plan.actions:
            conditions += [fault.guard for fault in induction.faults(Query(p.FAULT, None, action))]
        if plan.deadlock:
            conditions.append(self.template.stuck)
        return Circuit(self.template.pre.bits, [any_of(conditions)])


def bind_types(instance: Instance, slot_types: dict[str, SlotType]) -> dict[str, types.Type]:
    """Returns the type of each slot in an instance, except for slots over stored sets."""
    binder = Binder(instance.model, instance.sizes)
    return {
        text: find_int_range(instance) if text == ANY_INT else binder.type(open_type(t))
        for text, t in slot_types.items()
        if isinstance(t, types.Type)
    }


def find_int_range(instance: Instance) -> types.Int:
    """Returns the finite range that stands for `int` as the type of a slot.

    It covers 0, the positions in the state's sequences, and the range that the instance gives to
    any `int` inside a collection or an optional value.
    """
    ends = [0]
    for part in (part for var in instance.vars.values() for part in types.walk_type(var.type)):
        if isinstance(part, types.Seq) and isinstance(part.cap, int):
            ends.append(part.cap)
        if isinstance(part, types.Set | types.Seq | types.BagOf | types.Option):
            for inner in types.walk_type(part.elem):
                if isinstance(inner, types.Int) and has_capacities(inner):
                    ends += [end for end in (inner.lo, inner.hi) if isinstance(end, int)]
    return types.Int(int(min(ends)), int(max(ends)))


def list_values(t: types.Type) -> list[Value]:
    """The values of a type; none if they are too many."""
    with suppress(types.Infinite):
        if types.card(t) <= (MAX_ASSIGNMENTS if types.is_scalar(t) else MAX_COLLECTIONS):
            return list(types.values(t))
    return []
