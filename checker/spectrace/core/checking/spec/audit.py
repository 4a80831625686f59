"""The native search of a `.spec` instance, as the audit sees it.

A `holds` has no trace to replay, so the *audit* lets the reference interpreter try to refute it
(../auditing/search.py). `SpecEngine` gives it the stored states and the machine code of the search.
../auditing/interface.py says what each method does. A *flag* is a bit that the machine code sets in
a state where a property is violated, has an evaluation error, or is reached. A `Path` is a state of
the interpreter. The *bound* is the instance's constraint on states, and it *cuts* the steps that
leave it. A *view* is a list of expressions by which alone the search tells states apart.

The interpreter runs the plain instance, but the search stores a *row*: a state that is reduced,
packed into bits, and made canonical. The test that a row may stand for a state must not rely on the
code that is audited. So under symmetry it compares *roles*: the state as one identity sees it, when
all others look alike. A renaming only permutes the roles, so states whose roles differ must not
have been merged. States of different orbits may have equal roles, so the test can miss a wrong
merge.
"""

from __future__ import annotations

import ctypes
from collections import Counter
from collections.abc import Hashable, Iterable
from dataclasses import replace
from random import Random
from typing import TYPE_CHECKING

import numpy as np

from spectrace.core.base.meter import Meter
from spectrace.core.base.phases import phase
from spectrace.core.checking.auditing.budget import Budget
from spectrace.core.checking.auditing.division import make_audit
from spectrace.core.checking.auditing.interface import Refuted
from spectrace.core.checking.spec.audit_reference import make_audited
from spectrace.core.engines.native.codegen.property_bits import predicate_bits
from spectrace.core.engines.native.kernels import event_fields as e
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.replay import evaluate_property
from spectrace.core.engines.results import Limits, Result, Verdict
from spectrace.core.models.search import Path
from spectrace.core.sizing import widening
from spectrace.core.spec.semantics.bounds import make_uncut_values
from spectrace.core.spec.semantics.interpreter import EvaluationError, State
from spectrace.core.spec.typed.capacities import has_capacities
from spectrace.core.spec.typed.ir import ErrorKind
from spectrace.core.spec.typed.renaming import rename_identities
from spectrace.core.spec.typed.types import is_member
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec, Value

if TYPE_CHECKING:
    from spectrace.core.engines.native.run import Exploration
    from spectrace.core.spec.typed.instance import Instance

# The duration of a search is estimated from its counts, so that the audit is the same in every run.
SECONDS_PER_TRANSITION = 3e-9
SECONDS_PER_WORD = 10e-9  # of each successor
# A search by macro steps is audited like a longer one, since finding covers is slow.
MIN_MACRO_SECONDS = 5.0

# The compiled successor function: (row, out, room in `out`, steps, event) -> number of successors.
EXPAND = ctypes.CFUNCTYPE(*[ctypes.c_int64] * 6)


@phase("audit")
def audit_instance(
    instance: Instance, exploration: Exploration, result: Result, budget: Budget, limits: Limits
) -> Result:
    """Audits `holds`, or that a `reachable` property has no witness. Raises AuditError.

    The interpreter runs the plain instance: no symmetry, no reduction, no guessed capacities.
    """
    words = exploration.compiled.layout.words
    seconds = result.transitions * (SECONDS_PER_TRANSITION + SECONDS_PER_WORD * words)
    if result.macro_steps:
        seconds = max(seconds, MIN_MACRO_SECONDS)
    meter = Meter(budget.units(seconds))
    plain = widening.with_unlimited_capacities(instance)
    if result.verdict is not Verdict.HOLDS:  # then the search has not checked these
        plain = replace(plain, temporal=(), refinements=())
    # The reduction drops useless messages, so they do not count against a declared capacity.
    model = make_audited(plain, exploration.deadlock, result.reduced)
    engine = SpecEngine(exploration, plain, meter)
    if result.macro_steps:
        from spectrace.core.checking.spec.audit_coverage import CoverageAudit

        coverage = CoverageAudit(model, engine, result, meter, exploration)
        return coverage.run(exploration.end, limits.max_memory)
    return make_audit(model, engine, result, meter).run(exploration.end, limits.max_memory)


class SpecEngine:
    """The audit's access to a native search. `plain` is the instance that the interpreter runs."""

    def __init__(self, exploration: Exploration, plain: Instance, meter: Meter) -> None:
        assert exploration.search and exploration.outcome
        self.search = exploration.search
        self._meter = meter
        self._instance = instance = exploration.instance
        self._layout = exploration.compiled.layout
        # Internal variables that say why the bound has cut a state. The layout may lack them, and
        # within the bound they have these values.
        self._uncut = make_uncut_values(plain)
        self._reduction = exploration.forgetting  # of `--reduce`
        self._is_symmetric = exploration.symmetry
        # The variables whose types have a capacity: a size that spectrace has guessed.
        self._guessed = {name: t for name, t in self._layout.types.items() if has_capacities(t)}
        self._identities = [[Id(sort, i) for i in range(n)] for sort, n in instance.sorts.items()]
        predicates = exploration.program.predicates
        # The predicates behind each flag; with very many, several share one. A predicate of the
        # kind "fault" is true where its property has an evaluation error.
        self._flags = [[predicates[i] for i in bit] for bit in predicate_bits(exploration.program)]
        self._expand = EXPAND(self.search.kernel.expand)
        self._out = np.zeros((1, self._layout.words), np.uint64)

        self.flag_names = [" or ".join(p.name for p in members) for members in self._flags]
        self.error_flags = sum(
            any(p.kind == "fault" for p in members) << bit
            for bit, members in enumerate(self._flags)
        )
        self.goals = [prop.name for prop in instance.properties if prop.kind == "reachable"]
        witnesses = exploration.outcome.witnesses.values()
        self.witnesses = [exploration.last_row(state_id) for state_id, _ in witnesses]
        self.min_flag_units = 0.02
        self.keeps_first = bool(instance.view)
        self.hider = "the view" if instance.view else None

    def encode(self, path: Path) -> Rows:
        state = self._reduce(path.state)
        for name, t in self._guessed.items():
            if not is_member(state[name], t):
                raise Refuted(f"`{name}` exceeds the capacity with which the search ended", path)
        return self.search.canonical(np.array(self._layout.pack(state), np.uint64))

    def decode(self, row: Rows) -> Path:
        return Path(self._uncut | self._layout.unpack(row.tolist()), from_start=False)

    def expand(self, row: Rows) -> Rows | None:
        kernel = self.search.kernel
        steps = np.zeros(kernel.actions + 1, np.int64)  # of each action, with those that are cut
        event = np.zeros(e.EVENT_WORDS, np.int64)  # where the code reports a failure
        while True:
            cap = len(self._out) - 1  # successors that do not fit overwrite one spare row
            out = address_of(self._out)
            count = self._expand(address_of(row), out, cap, address_of(steps), address_of(event))
            if count <= cap:
                break
            self._out = np.zeros((2 * count, kernel.words), np.uint64)
        is_stuck = event[e.NO_DEADLOCK] == e.STUCK or not (event[e.NO_DEADLOCK] or steps.any())
        if (is_stuck and kernel.check_deadlock) or event[e.ERROR_SITE] or event[e.VIOLATED]:
            return None
        return self.search.canonical(self._out[:count].copy())

    def evaluate(self, rows: Rows, wanted: int) -> int:
        return self.search.sweep_rows(self.search.kernel.check, wanted, rows)

    def predict(self, path: Path) -> int | None:
        # The properties that the machine code tests for errors. An error in another one is a bug.
        partial = {p.index for members in self._flags for p in members if p.kind == "fault"}
        flagged = {p.index for members in self._flags for p in members}
        values = {}
        for prop, index in self._instance.asked():
            if index not in flagged:
                continue
            value = values[index] = evaluate_property(self._instance, prop, path.state)
            if isinstance(value, EvaluationError):
                if value.kind is ErrorKind.OVERFLOW:
                    return None
                if index not in partial:
                    raise Refuted(f"{prop.name} has an evaluation error: {value.text}", path)

        # A predicate is set where it has to be reported: that of a `reachable` property where the
        # property is true, that of an invariant where it is false, and a "fault" where it has an
        # error.
        def is_set(kind: str, value: bool | EvaluationError) -> bool:
            if isinstance(value, EvaluationError):
                return kind == "fault"
            return kind == ("reachable" if value else "invariant")

        return sum(
            any(is_set(p.kind, values[p.index]) for p in members) << bit
            for bit, members in enumerate(self._flags)
        )

    def is_equivalent(self, path: Path, stored: Path) -> bool:
        state = self._reduce(path.state)
        # Under a view, the stored state may differ in all that the view leaves out. So this only
        # tests that packing loses nothing of the state.
        if self.keeps_first:
            return self._uncut | self._layout.unpack(self._layout.pack(state)) == state
        if not self._is_symmetric:
            return bool(state == stored.state)
        return self._list_roles(state) == self._list_roles(stored.state)

    def rename(self, state: State, random: Random) -> State:
        return self._shuffle(state, random) if self._is_symmetric else state

    def splice(self, first: State, second: State, random: Random) -> State:
        def mix(one: Value, other: Value) -> Value:
            if one is None or other is None:  # of an optional type
                return random.choice((one, other))
            if type(one) is Map and random.random() < 0.5:
                return Map({key: mix(value, other[key]) for key, value in one.items()})
            if type(one) is frozenset and random.random() < 0.5:
                return one | other
            return random.choice((one, other))

        # In canonical forms the same role tends to have the same identity.
        second = self._shuffle(second, random)
        spliced = dict(first)
        for name, t in self._layout.types.items():
            if is_member(value := mix(first[name], second[name]), t):  # a union may be too large
                spliced[name] = value
        return spliced

    def _reduce(self, state: State) -> State:
        """Returns the state with the local states merged and the messages dropped by `--reduce`."""
        return self._reduction.light(state) if self._reduction else state

    def _shuffle(self, state: State, random: Random) -> State:
        names: dict[Id, Id] = {}
        for identities in self._identities:
            names.update(zip(identities, random.sample(identities, len(identities)), strict=True))
        return {name: rename_identities(value, names) for name, value in state.items()}

    def _list_roles(self, state: State) -> Counter[Hashable]:
        """The state as each identity sees it, to which all others look alike.

        The result is the same throughout an orbit, and needs no search among the permutations.
        """
        values = tuple(state[name] for name in self._layout.types)
        return Counter(self._blur(values, me) for sort in self._identities for me in sort)

    def _blur(self, value: Value, me: Id) -> Hashable:
        """Returns a value in which each identity is replaced by its sort and whether it is `me`."""
        self._meter.spend(1)
        match value:
            case Id():
                return value.sort, value == me
            case Rec():
                return value.name, self._blur(value.values, me)
            case tuple():
                return tuple([self._blur(part, me) for part in value])
            case Map() | Bag():
                return self._blur_all(value.items(), me)
            case frozenset():
                return self._blur_all(value, me)
        return value  # type: ignore[no-any-return]

    def _blur_all(self, values: Iterable[Value], me: Id) -> Hashable:
        return frozenset(Counter([self._blur(value, me) for value in values]).items())
