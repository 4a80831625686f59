"""The table of the functions into which a TLA+ model is compiled, and of its bound names.

A *unit* is a term or a list of conjuncts that is compiled to one function. It is also what can be
handed to the reference evaluator in Python when its code meets something unusual, and what can have
a *memo*: a table of its values, keyed by the *paths* that it reads, such as `log[i]`. A costly
`Agree(log[i], log[j])` is thus computed once for each pair of logs, in whichever states they occur.

A unit for an action has a `Goal` as well, since `x' = e` assigns x if it has no value yet, and is a
test otherwise.

The code generator asks for units as it meets them, and linker.py compiles those that are `pending`.
Units take no arguments: each bound name has a fixed word in the context, the memory of the
running thread.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Hashable
from dataclasses import dataclass
from enum import Enum, auto
from functools import cache, partial

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import MAX_KEYS, Analysis
from spectrace.core.engines.native.tla.composition import expand_composition
from spectrace.core.engines.native.tla.heap import NotCompilable
from spectrace.core.engines.native.tla.layout import Layout
from spectrace.core.engines.native.tla.partition import Partitions
from spectrace.core.engines.native.tla.selecting import Selector
from spectrace.core.tla.semantics.lost_updates import LostUpdates
from spectrace.core.tla.semantics.terms import Kind, Term, Variable, new_bound, sort_terms, walk

ACTION_NUMBER = new_bound("action")  # reads the number of the current action, which is not an id
LISTING = "listing"  # marks an ACTION whose operand is a large set, of which Python tells the user
CULPRIT = new_bound("culprit")  # the unit because of which the enclosing ones go to Python, or 0


class Mode(Enum):
    """What the code of a unit does with its term."""

    VALUE = auto()  # evaluates it
    FORMULA = auto()  # the same at the top level, where an error is final
    REFERENCE = auto()  # there is no code: the reference evaluator evaluates it
    WAYS = auto()  # counts how often TLC passes it as a guard
    STEPS = auto()  # emits a step for each way to satisfy it
    VIEW = auto()  # pushes the value of each operand


@dataclass(frozen=True)
class Goal:
    """What remains to be done for a step."""

    missing: frozenset[Term]
    """The VARIABLE or NEXT terms that have no value yet."""
    is_test: bool = False
    """Is this an ENABLED, for which the first way suffices?"""
    outer: Goal | None = None
    """Within the first action of a composition, the goal of the whole."""
    kernel: str = "emit"
    """The precompiled function that is called with each finished step."""
    draws_values: bool = False
    """Are the ways tried in random order?"""
    is_initial: bool = False
    """Is this the goal of the initial predicate?"""


@dataclass(eq=False)
class Unit:
    number: int
    mode: Mode
    term: Term
    goal: Goal | None
    """What the code has to assign; None unless the mode is STEPS."""
    keys: tuple[Term, ...] | None
    """The paths that its memo is keyed by; None if it has no memo."""
    loop_depth: int = 0
    """How deeply the loops of its code are nested. That is known once the code is written."""
    skips_memo: bool = False
    """Has its memo had too few hits to be used by optimised code?"""

    @property
    def emits_steps(self) -> bool:
        return self.goal is not None and not self.goal.is_test


class Units:
    """Numbers units and bound names as they are needed.

    encode_constant: gives the id of a constant term's value, or 0 if it is not at hand.
    expand_builtin: gives the definition of a term's operator, or None.
    variables: those of the model.
    memos: give units memos. Constants always have one.
    """

    def __init__(
        self,
        analysis: Analysis,
        encode_constant: Callable[[Term], int],
        expand_builtin: Callable[[Term], Term | None],
        memos: bool,
        variables: tuple[Variable, ...],
        layout: Layout,
        partitions: Partitions,
    ) -> None:
        self.layout = layout
        self.partitions = partitions
        self.variables = variables
        self.row_constraint: Term | None = None
        """The constraint on the next state, if steps need no other check; flat.py inlines it."""
        self.expand_composition = cache(partial(expand_composition, variables=variables))
        self.analysis = analysis
        self.selector = Selector(self._note_origin)
        self.encode_constant = encode_constant
        self.expand_builtin = expand_builtin
        self._memos = memos
        self.is_stateful = False
        """Does the code use registers or chance? Then it matters how often a term is evaluated."""
        self.has_effects = False
        """Does any term of the model have side effects, such as output?"""
        self.lost_updates = LostUpdates()
        self.uses: Counter[Term] = Counter()
        """How often each term is an operand."""
        self.homes: dict[Term, Unit] = {}
        """For each costly term that gets no unit at its first use, the unit of that use."""
        self.origins: dict[Term, Term] = {}
        """For some terms that were made for the code, the term that they are a part of."""
        self.recursive_bodies: set[Term] = set()
        self.by_number: dict[int, Unit] = {}
        self.pending: list[Unit] = []
        """The units that have no code yet."""
        self._known: dict[tuple[Mode, Term, Goal | None], Unit] = {}
        self._words: dict[Term, int] = {ACTION_NUMBER: h.ACTION}
        self._names: dict[Hashable, Term] = {}

    def _note_origin(self, made: Term, binder: Term) -> None:
        """Notes that the new parts of a term stand for the set of a binder."""
        self.origins.update(dict.fromkeys({*walk([made])} - {*walk([binder])}, binder.operands[0]))

    def find(self, mode: Mode, term: Term) -> Unit | None:
        return self._known.get((mode, term, None))

    def get(self, mode: Mode, term: Term, goal: Goal | None = None) -> Unit:
        """Returns the unit for a term, and creates it if it is new. The number 0 means no unit."""
        unit = self._known.get((mode, term, goal))
        if unit is not None:
            return unit
        number = len(self.by_number) + 1
        if number == h.MAX_UNITS:
            raise NotCompilable("the model is too large to compile")
        has_memo = mode in (Mode.VALUE, Mode.REFERENCE, Mode.WAYS)
        has_memo &= self._memos or not term.free  # a constant has a memo without keys
        keys = self.list_keys(term) if has_memo else None
        # Without a memo, Python would be called each time, or a recursion might be exponential.
        needs_memo = mode is Mode.REFERENCE or term in self.recursive_bodies
        if has_memo and keys is None and needs_memo and not term.has_effects:
            keys = self._list_names(term)
        unit = Unit(number, mode, term, goal, keys)
        self._known[mode, term, goal] = self.by_number[number] = unit
        if mode is not Mode.REFERENCE:
            self.pending.append(unit)
        return unit

    def list_keys(self, term: Term) -> tuple[Term, ...] | None:
        """Returns the keys for a term's memo, or None if it can have none.

        A variable that is stored in parts (partition.py) gives one key for each part.
        """
        keys = self.analysis.keys(term)
        if keys is None or not self.partitions.listed:
            return keys
        wholes = [
            key.operands[0] if key.kind is Kind.DOMAIN and self.partitions.find(key) else key
            for key in keys
        ]
        columns = [column for key in wholes for column in self.partitions.list_columns(key)]
        return tuple(columns) if len(columns) <= MAX_KEYS else None

    def _list_names(self, term: Term) -> tuple[Term, ...]:
        """Returns the columns that a term reads, as the keys of a memo that may have too many.

        The last ones are then interned as a tuple. Bound names come first, as they change most.
        """
        names = sorted(sort_terms(term.free), key=is_in_state)
        return tuple(column for name in names for column in self.partitions.list_columns(name))

    def word_of(self, name: Term) -> int:
        """The word of a context that holds a name which is no part of a state."""
        if name not in self._words and len(self._words) == h.MAX_BOUND_NAMES:
            raise NotCompilable("the model is too large to compile")
        return self._words.setdefault(name, h.BOUND_NAMES + len(self._words))

    def name_for(self, purpose: Hashable) -> Term:
        """Returns a bound name for a temporary value. The same purpose gives the same name.

        Terms that are made with it are then equal too, and share their code and memos.
        """
        if purpose not in self._names:
            self._names[purpose] = new_bound("value")
        return self._names[purpose]


def is_in_state(name: Term) -> bool:
    """Is a name stored in a state? Bound names are not, nor the variables with the index -1.

    These exist only within an ENABLED or a composition, and are stored in the context.
    """
    return name.kind is not Kind.BOUND and name.data.index >= 0
