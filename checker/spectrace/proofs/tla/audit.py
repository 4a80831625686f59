"""Tests the translation of a TLA+ module after a proof, so that a bug in it gives no false `holds`.

`prove` works on a translation of the module into spectrace's typed language. Here both are run side
by side: the translation by the interpreter of that language, and the module by the TLA+ evaluator.
`Decoder` turns a state of the first (a `TypedState`) into one of the second. This is done with the
configured constants and at other sizes, and a difference raises AuditError.

Random walks compare the initial states, all successors and the properties. Proved properties are
true in all those states, which says little about their translation. So states that mix the
variables of several visited ones are compared as well.

The translation may never lack a state or step of the module. It may have more only if it is
*loosened*, which lets a CHOOSE take any candidate, or if it takes bags as sets. Two more of its
devices appear here. A *frozen* constant is a variable that never changes, and TOP is the number at
which `Nat` is cut off. The module is loaded in two ways that are independent of the translation
(witnesses.py): as configured, and from the printed theorem.

Further terms:

    configured   with the values that the `.cfg` file gives to the constants
    unbounded    said of a proof for all values of the constants (`--unbounded`)
    theorem      the statement that the report prints: what was proved, and for which constants
    bridge       the module together with its translation
    instance     the translation with a value for each size, such as the number of nodes
    family       a constant set of sets, such as the quorums. The proof may take the majorities
    symbol       the placeholder term for a constant that the translation leaves open

Names of the typed language (`Model`, `Instance`, `machine`) belong to the translation, and `State`,
`Term` and `tla` to the module. A `Meter` limits each comparison by counting units of the
interpreters' work, and raises WorkLimitExceeded at its `limit`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import chain, islice
from math import inf
from random import Random
from typing import Any

from spectrace.core.interface.errors import AuditError, BindError, SpecErrors
from spectrace.core.interface.machine import ModelError
from spectrace.core.interface.runtime import (
    Budget,
    Meter,
    TimeLimitExceeded,
    WorkLimitExceeded,
    enforce_deadline,
)
from spectrace.core.interface.search import deadline
from spectrace.core.interface.spec import (
    UNLIMITED_CAPACITIES,
    Instance,
    Model,
    SpecMachine,
    Var,
    bind,
    initial_states,
)
from spectrace.core.interface.tla import (
    EVALUATOR_LIMITS,
    EvaluationError,
    State,
    Term,
    TlaDisplay,
    Value,
    as_mapping,
)
from spectrace.proofs.sizes import LEVELS, small_instances, vary_sizes
from spectrace.proofs.tla.instances import (
    Bridge,
    Counterexample,
    Decoder,
    Loader,
    TlaInstance,
    with_configured_families,
)
from spectrace.proofs.tla.translation.bags import to_bag
from spectrace.proofs.tla.translation.bounds import TOP
from spectrace.proofs.tla.translation.forms import symbol
from spectrace.proofs.tla.witnesses import Witnesses

TypedState = dict[str, Any]
INITIAL_STATES = 8  # the most that are taken from each side
INITIAL_UNITS = 20_000  # of work, after which no further ones are taken
FIRST_STATE_FACTOR = 40  # the budget is stretched by this much until one state is compared
UNITS_PER_VALUE = 50  # for decoding one
ACTIONS_FACTOR = 3  # the budget is stretched by this much until every action is compared
SPARE_SIZES = 6  # further instances to try if fewer than two sizes could be compared
BUDGET_FACTOR = 2  # two interpreters share it


@dataclass
class TranslationAudit:
    """What was compared without finding a difference."""

    states: int = 0
    sizes: list[dict[str, int]] = field(default_factory=list)
    includes_configured: bool = False
    includes_theorem: bool = False
    """Was a model compared that was loaded from the text of the theorem?"""
    actions: list[str] = field(default_factory=list)
    """The actions of which a step was compared."""


class RealFailure(Exception):
    """The module itself has an evaluation error in a reachable state: a counterexample."""

    def __init__(self, counterexample: Counterexample) -> None:
        self.counterexample = counterexample


def audit_translation(
    bridge: Bridge, model: Model, witnesses: Witnesses, budget: Budget, end: float | None
) -> TranslationAudit:
    """Compares the translation with the module. Raises AuditError or RealFailure."""
    audit = TranslationAudit()
    units = budget.units() * BUDGET_FACTOR
    all_actions = {action.name for action in bridge.constants.model.actions}

    def compare(instance: Instance, load: Loader | None, is_configured: bool = False) -> bool:
        """Compares one instance, and adds to `audit`. Returns whether any state was compared.

        load: loads the module to compare with. None loads it as it was for the prover.
        """
        meter = Meter(units * FIRST_STATE_FACTOR)
        comparison = _Comparison(Decoder(bridge, instance), load, meter, is_configured)
        limit = enforce_deadline(deadline(meter.limit, end))
        # The work up to the first compared state. The budget proper counts from there.
        first = inf
        with suppress(WorkLimitExceeded, TimeLimitExceeded), limit, meter.running():
            for _ in comparison.run():
                first = min(first, meter.spent)
                is_covered = all_actions <= {*audit.actions, *comparison.actions}
                allowed = units if is_covered else units * ACTIONS_FACTOR
                meter.limit = min(meter.limit, first + allowed)
        audit.states += comparison.states
        audit.actions = sorted({*audit.actions, *comparison.actions})
        if comparison.states and comparison.decoder.sizes not in audit.sizes:
            audit.sizes.append(comparison.decoder.sizes)
        return comparison.states > 0

    unbounded = bridge.constants.unbounded
    given, *others = usual = _list_instances(bridge, model)
    # `given` has the configured sizes. It is compared with the module as `check` loads it, and then
    # as the theorem states it. The other sizes follow.
    #
    # If the proof drops an override such as `Nat <- Few`, then `check` explores another spec, as
    # the verdict says, and only the theorem can be compared.
    if bridge.constants.dropped:
        audit.includes_configured = audit.includes_theorem = compare(given, witnesses.load_stated)
    elif compare(given, witnesses.load_configured, is_configured=True):
        audit.includes_configured = True
        audit.includes_theorem = compare(given, witnesses.load_stated, is_configured=not unbounded)
    for instance in chain(others, _list_spares(model, usual, audit)):
        if unbounded:
            audit.includes_theorem |= compare(instance, witnesses.load_stated)
        else:  # the theorem says nothing of this size, but it may reveal a wrong translation
            compare(instance, None)
    return audit


def _list_instances(bridge: Bridge, model: Model) -> list[Instance]:
    """Returns the instances that are usually compared, at most three.

    The first has the configured sizes and families. The others are the first and the last of the
    LEVELS smallest instances, among those whose sizes differ from it.
    """
    model = replace(model, capacities=UNLIMITED_CAPACITIES)
    given = bind(with_configured_families(bridge, model), "configured", {})
    others = []
    with suppress(BindError):
        others = [
            x for x in islice(small_instances(model, given), LEVELS) if x.sizes != given.sizes
        ]
    return [given, *others[:1], *others[1:][-1:]]


def _list_spares(
    model: Model, usual: list[Instance], audit: TranslationAudit
) -> Iterator[Instance]:
    """Yields further instances until two sizes are compared.

    The usual ones may have no initial state.
    """
    with suppress(BindError):
        given = replace(usual[0], model=replace(model, capacities=UNLIMITED_CAPACITIES))
        others = chain(islice(small_instances(given.model, given), LEVELS), vary_sizes(given))
        new = (x for x in others if all(x.sizes != old.sizes for old in usual))
        spares = islice(new, SPARE_SIZES)
        while len(audit.sizes) < 2 and (spare := next(spares, None)):
            yield spare


class _Comparison:
    """Runs one instance of the translation beside the module with the same constants.

    `is_configured` says that all constants, also frozen ones, must have their configured values.
    """

    def __init__(
        self, decoder: Decoder, load: Loader | None, meter: Meter, is_configured: bool
    ) -> None:
        self.load = load
        self.meter = meter
        self.decoder = decoder
        self.translation = decoder.translation
        self.is_configured = is_configured
        self.machine = SpecMachine(decoder.instance)
        self.random = Random(is_configured)  # a fixed seed, 0 or 1
        self.states = 0
        self.actions: set[str] = set()
        values = decoder.bridge.constants.values
        frozen = self.translation.frozen
        # The configured value of each frozen constant, by the variable that holds it.
        self.configured = {frozen[symbol(x)]: values[x] for x in self.translation.problem.frozen}

    def run(self) -> Iterator[None]:
        """Walks through the states, mostly depth first, and yields after comparing each."""
        try:
            starts = self._compare_initial_states()
        except BindError, EvaluationError, SpecErrors:
            return  # the proof does not cover these sizes, or the evaluator cannot list the states
        paths = [[state] for state in starts]
        seen = set(map(self.decoder.state, starts))
        visited = []
        while paths:
            goes_on = self.random.random() < 0.9
            path = paths.pop(-1 if goes_on else self.random.randrange(len(paths)))
            successors = self._compare_reached(path)
            new = [state for key, state in successors.items() if key not in seen]
            seen.update(successors)
            self.random.shuffle(new)
            paths += [[*path, x] for x in new]
            self.states += 1
            yield
            visited.append(path[-1])
            # Compare a mixed state too. It need not be reachable, so an error in it means nothing.
            with suppress(EvaluationError):
                self._compare({name: self.random.choice(visited)[name] for name in path[-1]})

    def _find_initial(self, values: Mapping[Term, Value]) -> TypedState | None:
        """Returns a random initial state of the translation in which the TLA+ variables in `values`
        have those values, or None if there is none."""

        def pick(var: Var, _process: object, options: list[Any]) -> Iterator[Any]:
            """Yields the initial values to try for a typed variable, in random order."""
            variable = self.translation.declared.meanings[var.name]  # the TLA+ one
            options = self.random.sample(options, len(options))
            # The configured value of a frozen constant goes last if it is first, since another one
            # says more about an arbitrary constant.
            is_constant = options and variable in self.configured
            if (
                is_constant
                and self.decoder.value(options[0], variable) == self.configured[variable]
            ):
                options.reverse()
            for option in options:
                if (
                    variable not in values
                    or self.decoder.value(option, variable) == values[variable]
                ):
                    yield option

        return next(initial_states(self.decoder.instance, pick), None)

    def _compare_initial_states(self) -> list[TypedState]:
        """Loads the module as `self.tla`, compares initial states, and returns those to start from.

        The list is empty if nothing can be compared at this size.
        """
        translation = self.translation
        # The module needs values for the frozen constants, which an initial state of the
        # translation supplies. With TOP, even the configured values may occur in none.
        example = None
        if translation.problem.frozen and (TOP in translation.sizes or not self.is_configured):
            example = self._find_initial(self.configured if self.is_configured else {})
            if example is None:
                return []
        self.tla = TlaInstance(self.decoder.bridge, self.decoder.read_symbols(example), self.load)
        # Does the theorem cover these constants? Only then is an evaluation error a real failure.
        self.is_claimed = self.is_configured or translation.problem.unbounded
        if not self.tla.satisfies_assumptions():
            self.is_claimed = False
            # If assumptions are part of the translation's initial condition, it may rightly have no
            # initial state with these constants.
            if translation.assumes_initially:
                return []
        evaluator = self.tla.evaluator
        # The values that the evaluator gives to the frozen constants, and to each constant CHOOSE.
        frozen: dict[Term, Value] = {}
        for term, variable in translation.frozen.items():
            frozen[variable] = evaluator.evaluate(self.tla.fill_in(term), bound=frozen)
        # Each initial state of the module must be one of the translation. For the converse, which
        # is tested below, a random one of the translation is added each time.
        starts: dict[State, TypedState] = {}
        for state in map(
            self.tla.forget_counts, islice(evaluator.initial_states(), INITIAL_STATES)
        ):
            same = self._find_initial(frozen | dict(zip(translation.variables, state, strict=True)))
            if same is None:
                raise self._disagree("it lacks an initial state", state)
            other = self._find_initial(frozen) or same
            starts |= {state: same, self.decoder.state(other): other}
            if self.meter.spent > INITIAL_UNITS:
                break
        # The converse is required only if the translation of the initial states is exact.
        for state in () if translation.loosened_initially or translation.bags else starts:
            assert self.tla.model.init
            if not evaluator.holds(self.tla.model.init, state):
                raise self._disagree("it has an initial state too many", state)
        return list(starts.values())

    def _compare_reached(self, path: list[TypedState]) -> dict[State, TypedState]:
        """Compares the last state of a path, and returns its successors as `_compare` does.

        After an evaluation error of the module, the path is replayed in the module alone. If that
        fails too, and the theorem covers these constants, this raises RealFailure. Otherwise the
        path just ends.
        """
        try:
            return self._compare(path[-1])
        except EvaluationError:
            failure = self.tla.replay(list(map(self.decoder.state, path)))
            if failure and self.is_claimed:
                raise RealFailure(Counterexample(self.tla, failure)) from None
            return {}

    def _compare(self, typed: TypedState) -> dict[State, TypedState]:
        """Compares the properties and steps of a state, and returns the module's successors.

        Each is mapped to its typed form. Where the translation has an error, it claims nothing, and
        no successors are returned. Raises AuditError at a difference, and EvaluationError if the
        module has an error.
        """
        state = self._draw_counts(self.decoder.state(typed))
        self._compare_properties(None, typed)
        steps = []
        for outcome in self.machine.steps(typed):  # there may be billions
            self.meter.spend(UNITS_PER_VALUE * len(typed))
            steps.append(outcome)
        if any(step.error for step in steps):
            return {}
        self.meter.spend(UNITS_PER_VALUE * len(typed))
        successors = {self.decoder.state(step.state): step.state for step in steps if step.state}
        # The translation takes a step that violates an ACTION_CONSTRAINT, but sets the variable
        # with this name, and stops there. The name is "" without such a constraint.
        cut_off = self.translation.cut_off
        inspector = self.tla.inspector
        expected = {}
        # `expected` gets the module's successors, each with its action. A state that is cut off or
        # violates a CONSTRAINT has none. The argument 1 is the state's level, for `TLCGet`.
        # `forget_counts` undoes `_draw_counts`, so that the states of both sides can be equal.
        if not typed.get(cut_off) and inspector.allows_state(state, 1):
            real_steps = inspector.list_steps(state, 1)
            expected = {self.tla.forget_counts(step.state): step.action for step in real_steps}
            self.actions.update(str(step.action) for step in real_steps)
        # The translation must have each step, and may mark it as rejected only if the module does.
        for successor, action in expected.items():
            if successor not in successors or (
                successors[successor].get(cut_off) and inspector.allows_step(state, successor, 1)
            ):
                raise self._disagree(f"it lacks a step of {action}", state)
            self._compare_properties(typed, successors[successor])
        is_exact = not (self.translation.loosened or self.translation.bags)
        if len(successors) > len(expected) and is_exact:
            raise self._disagree("it has a step too many", state)
        return {successor: successors[successor] for successor in expected}

    def _draw_counts(self, state: State) -> State:
        """Gives random counts to the bags that are taken as sets, which stand for any counts."""
        return tuple(
            to_bag(as_mapping(value), self.random.randint(1, 2))
            if variable in self.translation.bags
            else value
            for variable, value in zip(self.translation.variables, state, strict=True)
        )

    def _compare_properties(self, before: TypedState | None, typed: TypedState) -> None:
        """Compares the invariants in a state, or, given the state `before`, the properties of that
        step.

        The translation may split a property into several clauses, whose conjunction must have the
        value of the module's formulas of that name. A property that cannot be evaluated is skipped.
        """
        model = self.tla.model
        formulas = model.invariants if before is None else model.action_properties
        for name in dict.fromkeys(formula.name for formula in formulas):
            states = [self.decoder.state(x) for x in (before, typed) if x is not None]
            clauses = [
                clause
                for clause in self.machine.properties
                if self.translation.restore_names(clause.name) == name
                and (clause.kind == "step") == (before is not None)
            ]
            with suppress(ModelError, *EVALUATOR_LIMITS):
                holds = all(clause.holds(before, typed, 1) for clause in clauses)
                terms = [formula.term for formula in formulas if formula.name == name]
                if holds != all(
                    self.tla.evaluator.holds(term, states[0], states[-1]) for term in terms
                ):
                    raise self._disagree(f"{name} is {str(holds).upper()} in it", states[0])

    def _disagree(self, difference: str, state: State) -> AuditError:
        display = TlaDisplay(self.tla.model, self.tla.evaluator.order)
        pairs = display.state({**self.tla.symbols, **display.name_values(state)})
        return AuditError(
            "the TLA+ evaluator refutes the translation for the prover, which is a bug in "
            f"spectrace: {difference}, at {', '.join(map(' = '.join, pairs))}",
            "please report it, with the spec and the command",
        )
