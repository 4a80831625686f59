"""Replays the prover's counterexamples on the TLA+ module itself, before they are reported.

`prove` works on a translation of the module into spectrace's typed language, in which symbols
stand for the arbitrary constants. The translation may allow more than the module, and the prover
may find a trace with four nodes although three are configured. So `Decoder` converts the values of
the trace to TLA+, `TlaInstance` loads the module with those constants, and `confirm` replays the
trace with the TLA+ evaluator. The audit of a proof (audit.py) uses the same classes.

constants.py lists the kinds of constants. For a family such as `Quorum`, finite instances of the
translation take the majorities. A frozen constant is kept in a variable that never changes.

The evaluator cannot list `Nat`, so quantifiers range over `0..TOP`, where TOP is one more symbol. A
failure that may be due to that end is not confirmed (`may_depend_on_top`).

A trace `is_from_start` if it begins in an initial state. Otherwise it is a counterexample to
induction (CTI), which begins in any state that satisfies the invariants. `Instance`, `TypedModel`
and `TypedState` belong to the translation; `Model`, `State` and `Term` to TLA+.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext, suppress
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import chain, count, islice
from math import comb
from typing import Any

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import (
    Meter,
    TimeLimitExceeded,
    WorkLimitExceeded,
    enforce_deadline,
)
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import Binder, Id, Instance, bind, initial_states, ir
from spectrace.core.interface.spec import Model as TypedModel
from spectrace.core.interface.tla import (
    BINDERS,
    EVALUATOR_LIMITS,
    Behaviour,
    EvaluationError,
    Evaluator,
    Failure,
    Formula,
    Function,
    Inspector,
    Kind,
    Model,
    ModelValue,
    State,
    Term,
    Value,
    expand,
    make,
    number,
    quote_value,
    silence,
    walk,
)
from spectrace.proofs import shares
from spectrace.proofs.proof import Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.sizes import vary_sizes
from spectrace.proofs.tla.constants import Constants, list_claims
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.bags import to_bag
from spectrace.proofs.tla.translation.bounds import TOP
from spectrace.proofs.tla.translation.infinite import (
    limit_numbers,
    list_quantifiers,
    restrict_choices,
)
from spectrace.proofs.tla.translation.spec import Translation

TypedState = Mapping[str, Any]
Loader = Callable[[Mapping[str, Term]], Model]
UNITS_PER_STEP = 100  # the evaluator only counts the elements that it lists
SEARCH_UNITS = 200_000  # of work, for a search that confirms what cannot be replayed
REPLAY_UNITS = 5_000_000  # for a trace of a large instance
SIZES_STATES = 100_000  # in each search at other sizes
FEW_SIZES = 4
# The operators that `may_depend_on_top` accepts. "" stands for a term that is no library call.
WITHOUT_ARITHMETIC = ("", "..", "Nat", "Int", "Len", "Head", "Tail", *forms.COMPARISONS)
DEPENDS_ON_TOP = (
    "which may depend on where the numbers end; "
    "give a quantifier over `Nat` or `Int` a finite set, such as `0..x`"
)


@dataclass
class Bridge:
    """A module and its translation.

    `constants` has the module, and the configured `values` of its constants and elements of its
    `sorts`. `translation.declared` maps names from TLA+ to the translation, and decodes its values.
    """

    constants: Constants
    translation: Translation
    deadlock: bool
    """Is a deadlock a violation?"""
    choices: set[int] | None = None
    """If given, the evaluator chooses only these numbers from a range that is too large to list."""
    collections: dict[str, set[Value]] = field(default_factory=dict)
    """Likewise the subsets and functions, by the place of the set from which they are chosen."""


def with_configured_families(bridge: Bridge, model: TypedModel) -> TypedModel:
    """Returns the translation with the configured families in place of the majorities.

    These need not be symmetric, so the compiled search must not explore it.
    """
    rename = bridge.translation.declared.constant
    definitions = dict(model.defs)
    for family, sort in bridge.translation.problem.families.items():
        ids = {x: Id(rename(sort), n) for n, x in enumerate(bridge.constants.sorts[sort])}
        sets = frozenset(frozenset(map(ids.get, x)) for x in bridge.constants.values[family])
        old = definitions[rename(family)]
        definitions[old.name] = replace(old, body=ir.Const(old.body.type, sets))
    return replace(model, defs=definitions)


def has_only_majorities(bridge: Bridge) -> bool:
    """Are the smallest sets of each configured family exactly the smallest majorities?"""
    for family, sort in bridge.translation.problem.families.items():
        total = len(bridge.constants.sorts[sort])
        least = total // 2 + 1
        smallest = [len(x) for x in bridge.constants.values[family] if len(x) <= least]
        if smallest != [least] * comb(total, least):
            return False
    return True


class Decoder:
    """Converts the values of one instance of the translation to TLA+."""

    def __init__(self, bridge: Bridge, instance: Instance) -> None:
        self.bridge = bridge
        self.instance = instance
        self.translation = translation = bridge.translation
        self.sizes = {
            x: instance.sizes[translation.declared.constant(x)] for x in translation.sizes
        }
        self.members = {sort: self._name_members(sort) for sort in translation.problem.sorts}

    def _name_members(self, sort: str) -> list[Value]:
        """Returns the elements of a sort: the configured ones, then new ones such as `Node4`."""
        constants = self.bridge.constants
        known = constants.sorts[sort]
        model = constants.module.model
        names = (f"{sort}{index}" for index in count(len(known) + 1))
        new = (ModelValue(x) for x in names if x not in model.model_values)
        return list(islice(chain(known, new), self.sizes[sort]))

    def value(self, value: Any, term: Term) -> Value:
        """Returns the TLA+ value of a variable or symbol `term`, given its typed value."""
        translation = self.translation
        decoded = translation.declared.decode(value, translation.types.type_of(term), self.members)
        return to_bag(decoded) if term in translation.bags else decoded

    def variable(self, state: TypedState, variable: Term) -> Value:
        return self.value(state[self.translation.declared.name(variable, variable)], variable)

    def state(self, state: TypedState) -> State:
        return tuple(self.variable(state, variable) for variable in self.translation.variables)

    def read_choices(self, trace: Trace) -> dict[str, set[Value]]:
        """Returns what a trace has chosen, for `Bridge.collections`."""
        made = [trace.initial, *(dict(step.choices) for step in trace.steps)]
        chosen: dict[str, set[Value]] = {}
        for name, place, term in self.translation.writer.sources:
            values = (self.value(x[name], term) for x in made if name in x)
            chosen.setdefault(place, set()).update(values)
        return chosen

    def read_symbols(self, state: TypedState | None) -> dict[str, Value]:
        """Returns the value of each symbol.

        Frozen constants are read from the state. Without one, they are as configured.
        """
        translation = self.translation
        values = self.sizes | {sort: frozenset(members) for sort, members in self.members.items()}
        model = self.instance.model
        for family in translation.problem.families:
            name = translation.declared.constant(family)
            call = ir.Call(model.defs[name].body.type, name)
            sets = Binder(model, self.instance.sizes).evaluate_constant(call)
            values[family] = self.value(sets, forms.symbol(family))
        for name in translation.problem.frozen:
            variable = translation.frozen[forms.symbol(name)]
            configured = self.bridge.constants.values[name]
            values[name] = configured if state is None else self.variable(state, variable)
        return values


class TlaInstance:
    """The module with values for the symbols, and an evaluator for it.

    `load` builds the model from terms for the constants. By default it is loaded as for the prover.
    `unlimited` is that model, and `model` the same with finite ranges for `Nat`. `evaluator`
    computes values and successors in `model`, and `inspector` checks its properties and
    constraints.
    """

    def __init__(
        self, bridge: Bridge, symbols: Mapping[str, Value], load: Loader | None = None
    ) -> None:
        constants = bridge.constants
        self.symbols = symbols
        self.load = load
        self.has_exact_ranges = bridge.translation.has_exact_ranges
        self.forget_counts = bridge.translation.forget_counts
        quoting = Evaluator(constants.module.model)
        known = frozenset(bridge.choices or ())
        self._choices = quote_value(known, quoting, None) if known else None
        self._collections = {
            place: make(Kind.SET, *(quote_value(x, quoting, None) for x in values))
            for place, values in bridge.collections.items()
        }
        self._terms = {forms.symbol(x): quote_value(v, quoting, None) for x, v in symbols.items()}
        terms = {name: self.fill_in(term) for name, term in constants.terms.items()}
        # A constant whose symbol has no value here keeps its configured one.
        terms = {name: term for name, term in terms.items() if not forms.find_symbols([term])}
        self.load_whole = partial(constants.load, terms)
        self.lemmas = bridge.translation.problem.lemmas
        if load:
            self.unlimited = load(terms)
        else:
            self.unlimited = constants.select_claims(constants.load(terms), constants.invariants)
        self.model = self._restrict(self.unlimited, bridge)
        self.evaluator = silence(Evaluator(self.model))
        self.inspector = Inspector(self.model, self.evaluator)

    def fill_in(self, term: Term) -> Term:
        """Replaces the symbols in a term by their values."""
        return forms.rewrite(term, lambda part: self._terms.get(part, part))

    def limit(self, term: Term, target: Kind | None = None) -> Term:
        r"""Replaces `Nat` and the like by finite ranges in a term, so that it can be evaluated.

        `target` is the kind of variable to which the term gives values, as in `x' \in Nat`:
        VARIABLE in the initial predicate, and NEXT in an action.
        """
        if target and self._choices:
            return restrict_choices(term, target, self._choices, self._collections)
        if TOP not in self.symbols:
            return term
        return limit_numbers(term, number(self.symbols[TOP]), self.has_exact_ranges, target)

    def _restrict(self, model: Model, bridge: Bridge) -> Model:
        """Returns the model with finite ranges, and only the constraints that the proof used."""

        def limit_all(formulas: Sequence[Formula]) -> tuple[Formula, ...]:
            return tuple(replace(formula, term=self.limit(formula.term)) for formula in formulas)

        assert model.init
        assert model.next
        used = [formula.name for formula in bridge.translation.constraints]
        return replace(
            model,
            init=self.limit(model.init, Kind.VARIABLE),
            next=self.limit(model.next, Kind.NEXT),
            actions=tuple(replace(x, term=self.limit(x.term, Kind.NEXT)) for x in model.actions),
            invariants=limit_all(model.invariants),
            action_properties=limit_all(model.action_properties),
            constraints=tuple(x for x in model.constraints if x.name in used),
            action_constraints=tuple(x for x in model.action_constraints if x.name in used),
            check_deadlock=bridge.deadlock,
        )

    def satisfies_assumptions(self) -> bool:
        """Do the constants satisfy every ASSUME, also those that the proof has left out?"""
        with suppress(EvaluationError):
            return all(self.evaluator.holds(self.limit(x.term)) for x in self.model.assumptions)
        return False

    def replay(self, states: Sequence[State], is_from_start: bool = True) -> Failure | None:
        """Returns the first failure along some states, as far as they are a behaviour of the
        module.

        The first state must be initial, or for a CTI satisfy all invariants. None means that no
        failure is confirmed: there is none, or before it a state does not follow or cannot be
        evaluated.
        """
        assert self.model.init
        behaviour = Behaviour(states[0])
        hypotheses = [self.model.init] if is_from_start else [x.term for x in self.model.invariants]
        with suppress(EvaluationError):
            if not all(self.evaluator.holds(term, states[0]) for term in hypotheses):
                return None
            for state in states[1:]:
                if failure := self._check(behaviour):
                    return failure
                steps = self.evaluator.successors(behaviour.last)
                # The trace has only the elements of a bag that is taken as a set, not their counts.
                steps = [step for step in steps if self.forget_counts(step.state) == state]
                if not steps:
                    return None
                behaviour = behaviour.then(steps[0])
            return self._check(behaviour)
        return None

    def _check(self, behaviour: Behaviour) -> Failure | None:
        """Returns the failure at the end of a behaviour, unless it is a limit of the evaluator."""
        failure = self.inspector.check_last(behaviour)
        is_limit = failure and isinstance(failure.error, EVALUATOR_LIMITS)
        return None if is_limit else failure

    def search(self) -> Failure | None:
        """The first failure of a short breadth-first search."""
        inspector = self.inspector
        meter = Meter(SEARCH_UNITS)
        with suppress(WorkLimitExceeded, EvaluationError), meter.running():
            seen = dict.fromkeys(
                islice(self.evaluator.initial_states(), SEARCH_UNITS // UNITS_PER_STEP)
            )
            # `allows_state` and `allows_step` test the constraints. Initial states have the level
            # 1.
            queue = [Behaviour(state) for state in seen if inspector.allows_state(state, 1)]
            for behaviour in queue:
                if failure := self._check(behaviour):
                    return failure
                for step in inspector.list_steps(behaviour.last, behaviour.level):
                    meter.spend(UNITS_PER_STEP)
                    is_new = step.state not in seen
                    if is_new and inspector.allows_step(
                        behaviour.last, step.state, behaviour.level
                    ):
                        seen[step.state] = None
                        queue.append(behaviour.then(step))
        return None


def load_as_configured(bridge: Bridge, model: TypedModel) -> TlaInstance:
    """The module with its configured constants, and with a range for `Nat` if it lists that."""
    symbols = Decoder(bridge, bind(model, "configured", {})).read_symbols(None)
    families = {x: bridge.constants.values[x] for x in bridge.translation.problem.families}
    return TlaInstance(bridge, symbols | families)


@dataclass
class Counterexample:
    """A failure that the TLA+ evaluator has confirmed."""

    instance: TlaInstance
    failure: Failure

    def is_beyond(self) -> bool:
        """Does it say nothing against the module's own claims within its constraints?"""
        tla, formula, behaviour = self.instance, self.failure.formula, self.failure.behaviour
        assert behaviour
        whole = tla.load_whole()
        on_states, on_steps = list_claims(whole)
        own = {x.name for x in (*on_states, *on_steps)} - set(tla.lemmas)
        if formula and formula.name not in own:
            return True
        inspector = Inspector(whole.model, silence(Evaluator(whole.model)))
        states = behaviour.states[:-1]  # the first state beyond a constraint is still checked
        is_inside = True
        with suppress(EvaluationError):
            is_inside = all(
                inspector.allows_step(states[i - 1], x, i) if i else inspector.allows_state(x, 1)
                for i, x in enumerate(states)
            )
        return not is_inside


class Unconfirmed(Exception):
    """The TLA+ evaluator rejects a trace. Its text, if any, continues "the counterexample, …"."""


def confirm(
    bridge: Bridge,
    instance: Instance,
    trace: Sequence[TypedState],
    is_from_start: bool,
    load: Loader | None = None,
) -> Counterexample:
    """Replays a trace of the prover, with constants that must satisfy every ASSUME.

    A trace from the start may depend on a CHOOSE that TLC makes otherwise, or end in an error that
    TLA+ does not have. Then another one is searched for. Raises Unconfirmed."""
    decoder = Decoder(bridge, instance)
    symbols = decoder.read_symbols(trace[0] if trace else None)
    # A real failure must not depend on where the numbers end, so the replay gets more of them than
    # the prover had.
    if TOP in symbols and is_from_start:
        symbols[TOP] = 2 * symbols[TOP] + 2
    tla = TlaInstance(bridge, symbols, load)
    if not tla.satisfies_assumptions():
        raise Unconfirmed("whose constants are not known to satisfy every ASSUME")
    try:
        with Meter(REPLAY_UNITS).running() if bridge.choices else nullcontext():
            failure = tla.replay(list(map(decoder.state, trace)), is_from_start) if trace else None
    except WorkLimitExceeded:
        raise Unconfirmed("which is too large to replay") from None
    if failure is None and is_from_start:
        failure = tla.search()
    if failure is None and not is_from_start:
        raise Unconfirmed(_describe_undefined(tla, decoder.state(trace[0])))
    if failure is None:
        raise Unconfirmed
    if may_depend_on_top(bridge, tla, failure, is_from_start):
        raise Unconfirmed(DEPENDS_ON_TOP)
    return Counterexample(tla, failure)


def _describe_undefined(tla: TlaInstance, state: State) -> str:
    """Names the invariant that cannot be evaluated in the first state of a CTI, or returns ""."""
    failure = tla.inspector.check("invariant", tla.model.invariants, state)
    if failure and failure.formula and failure.error:
        return (
            f"in whose first state it cannot evaluate {failure.formula.name}: {failure.error.text}"
        )
    return ""


def search_sizes(
    bridge: Bridge, model: TypedModel, settings: Settings, is_thorough: bool
) -> Counterexample | None:
    """Looks for a violation after a failed proof, which has only searched small instances.

    The evaluator tries a few sizes briefly. With `is_thorough` it tries more, and the compiled
    model checker searches the translation at those sizes too.
    """
    end = shares.OTHER_SIZES.end_before(settings.end)
    settings = replace(settings, end=end, max_states=min(settings.max_states, SIZES_STATES))
    with suppress(TimeLimitExceeded, BindError), enforce_deadline(end):
        if bridge.constants.families:  # instances of the translation only have majorities
            configured = TlaInstance(bridge, {})
            if (failure := configured.search()) and not failure.error:
                return Counterexample(configured, failure)
        given = bind(model, "configured", {})
        for instance in islice(
            vary_sizes(given), None if is_thorough else len(given.sizes) + FEW_SIZES
        ):
            # `confirm` searches from the start if there is nothing to replay. The trace is empty,
            # or has one initial state if frozen constants have to get their values from it.
            starts = islice(initial_states(instance), bool(bridge.translation.problem.frozen))
            with suppress(Unconfirmed):
                return confirm(bridge, instance, list(starts), True)
        for instance in vary_sizes(given) if is_thorough else ():
            report = search_counterexample(instance, settings)
            trace = report.result.trace if report else None
            if trace is not None:
                with suppress(Unconfirmed):
                    return confirm(bridge, instance, trace.states, True)
    return None


def may_depend_on_top(
    bridge: Bridge, tla: TlaInstance, failure: Failure, is_from_start: bool
) -> bool:
    r"""Might the failure exist only because quantifiers over `Nat` end at TOP?

    `\E n \in Nat : x = 2 * n` is false of a large even x only because the numbers end. The danger
    lies in each quantifier that the failure needs to hold of all numbers: a true `\A` or a false
    `\E`. If such a formula only compares numbers, also with fixed offsets, it cannot tell those
    apart that are far above all its values. So the failure is replayed with a TOP that includes
    some of them. With other arithmetic, or with alternating quantifiers, the answer is yes.
    """
    if TOP not in tla.symbols:
        return False
    model = tla.unlimited
    assert model.init
    assert failure.behaviour
    name = failure.formula and failure.formula.name
    claims = [x for x in (*model.invariants, *model.action_properties) if x.name == name]
    hypotheses = [model.init] if is_from_start else [x.term for x in model.invariants]
    taken = {step.action for step in failure.behaviour.steps}
    # A failure without a claim, such as a deadlock, may depend on any action.
    actions = [x.term for x in model.actions if x.name in taken or not claims]
    # The failure needs these facts to be true, and the claims to be false.
    facts = [clause for term in hypotheses for clause in forms.split_clauses(term)]
    facts += [*actions, *(x.term for x in model.assumptions)]
    states = failure.behaviour.states
    # The loop computes the TOP that a replay needs, and returns True where none would do. If the
    # work runs out, the answer is True as well.
    top = 0
    with suppress(WorkLimitExceeded), Meter(SEARCH_UNITS).running():
        for term, truth in [*((x, True) for x in facts), *((x.term, False) for x in claims)]:
            for quantifier in list_quantifiers(term, truth):
                if quantifier.alternates:
                    return True
                if not quantifier.is_universal:
                    continue
                sources = _list_sources(quantifier.term, term)
                constants = [x for part in sources for x in _list_constants(tla.evaluator, part)]
                if None in constants:
                    return True
                names = sum(part.kind is Kind.BOUND for part in walk([quantifier.term]))
                greatest = max(map(_find_magnitude, chain(constants, *states)))
                offsets = sum(map(_read_offset, walk([term])))
                # Go well beyond every value and offset, with room for one more number for each
                # bound name.
                top = max(top, 2 * (greatest + offsets) + names)
        if top <= tla.symbols[TOP]:
            return False
        wider = TlaInstance(bridge, {**tla.symbols, TOP: top}, tla.load)
        again = wider.replay(states, is_from_start) if wider.satisfies_assumptions() else None
        return again is None or (again.formula and again.formula.name) != name
    return True


def _list_sources(quantifier: Term, formula: Term) -> list[Term]:
    """Returns the parts of a formula that supply the numbers which a quantifier in it compares.

    These are the quantifier itself, and the sets over which the formula's bound names range. If one
    of those uses a name that is bound outside the formula, it is the whole formula.
    """
    binders = [part for part in walk([formula]) if part.kind in BINDERS]
    names = {x for part in (quantifier, *binders) for x in part.free if x.kind is Kind.BOUND}
    if not names <= {binder.data for binder in binders}:  # a parameter may have any value
        return [formula]
    return [quantifier, *(binder.operands[0] for binder in binders)]


def _list_constants(evaluator: Evaluator, term: Term) -> list[Value]:
    """Returns the values of a term's largest constant parts, and None for each other arithmetic.

    None marks a part that may compute a number, other than by a fixed offset.
    """
    if not term.free and term.kind is not Kind.LAMBDA and not list_quantifiers(term, True):
        with suppress(EvaluationError):
            return [expand(evaluator.evaluate(term))]
    is_simple = forms.operator(term) in WITHOUT_ARITHMETIC or _read_offset(term)
    if term.kind is Kind.CALL or not is_simple:
        return [None]
    return [value for part in term.operands for value in _list_constants(evaluator, part)]


def _read_offset(term: Term) -> int:
    """The 2 of `x + 2` or `x - 2`, and 0 for any other term."""
    has_offset = forms.operator(term) in ("+", "-") and term.operands[1].kind is Kind.NUMBER
    return abs(term.operands[1].data) if has_offset else 0


def _find_magnitude(value: Value) -> int:
    """Returns the greatest absolute value of a number, or size of a collection, within a value."""
    if isinstance(value, Function):
        value = tuple(value.items())
    if isinstance(value, tuple | frozenset):
        return max([len(value), *map(_find_magnitude, value)])
    return abs(value) if type(value) is int else 0
