r"""Checks the temporal properties of a TLA+ model after its whole search.

A property is violated if the graph of states has a lasso, a path into a cycle, that satisfies the
fairness but not the property. The check has four steps:

1. Translate the fairness and the properties to formulas over atoms, which are their state
   predicates and actions (formulas.py).
2. Get the graph, from the first search if possible. TLC looks for cycles in the graph that SYMMETRY
   has reduced, which can give a wrong verdict. Here a second search finds the states without it,
   unless the symmetry is proved (orbits.py).
3. Look for a lasso in machine code (core/engines/native/liveness/).
4. Replay the lasso with the reference evaluator, and evaluate the formulas on it again. Only a
   violation that is confirmed so is reported.

A safety property such as `\A n : [](P => []Q)` is not translated at first. A pass over the graph
finds the values of n for which a finite path violates it (core/tla/safety.py). Without any it
holds, and otherwise steps 1 and 3 begin with a few of them.

CONSTRAINT and VIEW are treated as by TLC. A VIEW merges states, so a lasso of the graph may be no
behaviour. If its replay fails, the verdict is unknown.

These steps evaluate expressions again, which matters for effects such as `TLCGet` and
`RandomElement`. So they use the plain model of core/tla/effects.py, which lacks the effects whose
values are known. A property is exact if no remaining effect bears on it. Any other is a key of
`EffectRule.obstacles`: it may be found violated, but is never said to hold.

`confirm_temporal` is the audit of a `holds`: it repeats step 3 in Python (audit_temporal.py).

`searched` is the result of the first search: a `TlaSearchResult` from the reference evaluator, or a
`TlaExploration` from machine code. A `level` is a position in a behaviour, counted from 1, as
`TLCGet("level")` gives it.
"""

from __future__ import annotations

import math
import random
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, suppress
from functools import cache
from typing import TYPE_CHECKING

from spectrace.core.base.deadline import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    cap_timeout,
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.limits import Limits
from spectrace.core.base.meter import active_meter
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.base.phases import phase
from spectrace.core.base.temporal.evaluation import holds_on_lasso
from spectrace.core.base.temporal.formulas import (
    FALSE,
    And,
    Atom,
    Fair,
    Formula,
    Not,
    atoms_of,
    operands_of,
)
from spectrace.core.base.temporal.tableau import FormulaTooLarge, name_formula
from spectrace.core.checking.auditing.interface import Refuted
from spectrace.core.checking.options import find_end
from spectrace.core.checking.tla.audit_temporal import BehaviourSearch, Edge
from spectrace.core.checking.tla.recorded import RecordedStates
from spectrace.core.engines.python.tla import TlaSearchOptions, TlaSearchResult, search
from spectrace.core.engines.vacuity import UNFINISHED
from spectrace.core.report.tla.vacuity import describe_unfair
from spectrace.core.system.memory import UNLIMITED, address_space_left, available_memory
from spectrace.core.tla.effects import DRAWS, EffectRule
from spectrace.core.tla.replay import Behaviour, Failure, Inspector, ReplayError
from spectrace.core.tla.safety import BadPrefix, list_bad_prefixes
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.model import Formula as Property
from spectrace.core.tla.semantics.symmetry import Canonicalizer
from spectrace.core.tla.semantics.values import State
from spectrace.core.tla.temporal_formulas import Translator
from spectrace.core.tla.vacuity.fairness import drop_goal, list_doubtful_properties

if TYPE_CHECKING:  # `confirm_temporal` needs neither NumPy nor LLVM
    from spectrace.core.checking.tla.graphs import ModelGraph, PartialGraph
    from spectrace.core.engines.native.liveness.formula_search import FormulaSearch
    from spectrace.core.engines.native.tla.run import TlaExploration
    from spectrace.core.spec.semantics.lasso import Lasso

MAX_REFERENCE_STATES = 2_000  # for more, compiling the second search pays
FIRST_INSTANCES = 4  # of a safety property, in which a lasso is looked for before all others
MAX_REPLAYS = 200  # of a lasso, if several steps lead to the same VIEW; of a step with chance

VIEW_CYCLE_CAVEAT = "The cycle returns to a state with the same VIEW, not to the same state."
VIEW_UNKNOWN_CAVEAT = (
    "{} is violated on the states that the VIEW keeps, but no behaviour was found that confirms "
    "it. Check it without the VIEW."
)
UNDEFINED_CAVEAT = "{}: a condition has no value in some states, but {} does not depend on it."
SYMMETRY_CAVEAT = "Temporal properties were checked without SYMMETRY, on {:,} states."

Claims = Sequence[tuple[Property, Formula | None]]
"""Properties with their formulas. That of a safety property may be left for later."""


@dataclass(frozen=True)
class TemporalOutcome:
    """The result of a check. Without `failure` and `stopped_by`, the exact properties hold."""

    failure: Failure | None = None
    """A violation that the reference evaluator has confirmed, or an evaluation error."""
    stopped_by: StopCause | None = None
    """The limit that left the verdict unknown, or "view"."""
    caveats: tuple[str, ...] = ()
    """Sentences on the scope of the verdict."""
    reasons: tuple[str, ...] = ()
    """For a violation, why its behaviour satisfies each fairness condition."""
    unfair: tuple[NotChecked, ...] = ()
    """The properties that hold because no fair behaviour triggers them."""


def check_temporal(
    evaluator: Evaluator,
    searched: TlaSearchResult | TlaExploration,
    limits: Limits,
    threads: int = 1,
    may_compile: bool = True,
) -> TemporalOutcome:
    """Checks the temporal properties after a complete search that found no failure.

    may_compile: may a second search be a native one, although the first was not?

    Raises BindError for a formula that is not valid, FormulaTooLarge, and ReplayError.
    """
    # A reference search without SYMMETRY has recorded the graph, in TLC's order. Any other graph
    # is of use only if no effect makes it depend on the order of the search.
    is_recorded = isinstance(searched, TlaSearchResult) and not evaluator.model.symmetry
    check = TemporalCheck(evaluator, limits, threads, has_queue=is_recorded)
    if not (check.model.temporal_properties and (is_recorded or check.rule.has_fixed_graph)):
        return TemporalOutcome()
    outcome = check.catch_stops(lambda: check.run(searched, may_compile))
    return replace(outcome, caveats=(*dict.fromkeys(check.caveats), *outcome.caveats))


def confirm_temporal(
    evaluator: Evaluator, searched: TlaSearchResult | None, is_alone: bool = False
) -> bool:
    """Checks the temporal properties again without machine code.

    Returns whether they were decided. Raises Refuted if one is violated. The work counts against
    the meter that the caller has made active, which limits the cost of an audit.

    searched: a reference search that has kept its graph; with None, one is run here.
    is_alone: there is no other check, so they are undecided if a condition lacks a value anywhere.
    """
    check = TemporalCheck(evaluator, Limits(), threads=1)
    # The first check may not have needed an atom in a state in which it has no value.
    with suppress(EvaluationError, FormulaTooLarge), check.evaluator.session():
        return not check.rule.obstacles and check.confirm(searched, is_alone)
    return False


def replay_lasso(
    evaluator: Evaluator, name: str, states: list[State], loop: int
) -> TemporalOutcome:
    """Confirms that a lasso violates a part of the named property. Raises ReplayError."""
    check = TemporalCheck(evaluator, Limits(), threads=1)
    with check.evaluator.session():
        fairness = And(tuple(map(check._translate, check.model.fairness)))
        for each in (x for x in check.model.temporal_properties if x.name == name):
            with suppress(ReplayError):
                return check._confirm_states(states, loop, fairness, check._translate(each))
    raise ReplayError(f"it is no fair behaviour that violates {name}")


class _SearchStopped(Exception):
    """The second search did not find all states."""

    def __init__(self, outcome: TemporalOutcome) -> None:
        super().__init__(outcome)
        self.outcome = outcome


class StepChooser:
    """Chooses among steps to states with the same VIEW."""

    def __init__(self) -> None:
        self.is_random = False
        self.had_choice = False  # could another choice have led to another state?
        self._random = random.Random(0)

    def choose(self, steps: list[Step], stored: State) -> Step:
        """Picks a step: at random if `is_random`, else preferably one to the stored state."""
        self.had_choice |= len({step.state for step in steps}) > 1
        if self.is_random:
            return self._random.choice(steps)
        return next((step for step in steps if step.state == stored), steps[0])


class TemporalCheck:
    """One check of a model's temporal properties, with its own evaluator for the plain model.

    `model` has no SYMMETRY, and only the properties whose violation a replay could confirm.
    has_queue: were the states found in TLC's order, so that `TLCGet("queue")` is known?
    """

    accepted_stops: tuple[str, ...] = ()
    """The limits after which the graph is checked although it is partial (early_liveness.py)."""

    def __init__(
        self, evaluator: Evaluator, limits: Limits, threads: int, has_queue: bool = False
    ) -> None:
        self.has_symmetry = evaluator.model.symmetry is not None
        self._all_properties = evaluator.model.properties
        # the most states that one state of the first search stands for
        self.max_orbit = 1 + len(Canonicalizer(evaluator).permutations)
        self.rule = rule = EffectRule(evaluator.model)
        refutable = rule.list_refutable(has_queue)
        self.model = replace(rule.plain, symmetry=None, temporal_properties=refutable)
        actions = zip(self.model.actions, evaluator.model.actions, strict=True)
        # A counterexample shows the actions as the user has written them, with their effects.
        self._written_actions = {plain.term: written.term for plain, written in actions}
        options = replace(evaluator.context.options, quiet=True)
        self.evaluator = Evaluator(self.model, options, evaluator.order)
        self.evaluator.context.registers = dict(evaluator.context.registers)
        self.evaluator.context.model = evaluator.model  # for `TLCGet("config")`
        self.evaluator.statistics.mode = evaluator.statistics.mode
        self.evaluator.statistics.configuration = evaluator.statistics.configuration
        self.translator = Translator(self.evaluator)
        self.limits = limits
        self.threads = threads
        self.end = find_end(limits)
        self.resources = ExitStack()
        self.caveats: list[str] = []
        self.current: Property | None = None  # the property that is being checked
        self._bad_prefixes: dict[Property, list[BadPrefix]] = {}  # of those left for later

    @phase("liveness")
    def catch_stops(self, check: Callable[[], TemporalOutcome]) -> TemporalOutcome:
        """The outcome of a check, also if an error, a limit or Ctrl-C ends it."""
        try:
            with self.evaluator.session(), self.resources:
                return check()
        except EvaluationError as error:
            return TemporalOutcome(Failure("error", formula=self.current, error=error))
        except _SearchStopped as stopped:
            return stopped.outcome
        except TimeLimitExceeded:
            return TemporalOutcome(stopped_by=StopCause.TIME)
        except MemoryLimitExceeded, MemoryError:
            return TemporalOutcome(stopped_by=StopCause.MEMORY)
        except KeyboardInterrupt:
            return TemporalOutcome(stopped_by=StopCause.INTERRUPT)

    def run(self, searched: TlaSearchResult | TlaExploration, may_compile: bool) -> TemporalOutcome:
        """Builds the graph, from the first search or by a second one, and checks the properties."""
        fairness, properties = self._translate_liveness()
        # After a reference search, machine code pays only for a large second search. But safety
        # properties always get it: its pass meets fewer errors, which must not depend on the size.
        is_native = True
        if isinstance(searched, TlaSearchResult):
            most_states = searched.distinct * self.max_orbit
            is_large = self.has_symmetry and most_states > MAX_REFERENCE_STATES
            is_whole = self.rule.has_fixed_graph and searched.stopped_by is None
            is_native = may_compile and (is_large or (is_whole and bool(self._bad_prefixes)))
        if is_native:
            from spectrace.core.engines.native.tla.heap import NotCompilable

            with suppress(NotCompilable):
                return self._check_all(self._build_native_graph(searched), fairness, properties)
        return self._check_all(self._build_reference_graph(searched), fairness, properties)

    def confirm(self, searched: TlaSearchResult | None, is_alone: bool) -> bool:
        """Checks the properties in plain Python; see `confirm_temporal`."""
        fairness, properties = self._translate_all()
        if searched is None or self.has_symmetry:
            searched = search(self.evaluator, TlaSearchOptions(keep_graph=True))
        if searched.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        if searched.outcome != "complete":
            return False
        graph = RecordedStates(searched, self.translator)

        def truth(atom: Atom, edge: Edge) -> bool:
            source, target = edge
            following = searched.states[target] if atom.is_action else None
            term = self.translator.term_of(atom)
            return self.evaluator.holds(term, graph.state(source), following)

        meter = active_meter()
        assert meter
        targets = [list({target for target, _ in steps}) for steps in searched.edges]
        behaviours = BehaviourSearch(searched.initial, targets, truth, meter)
        for each, formula in properties:
            if behaviours.is_violated(formula, fairness):
                raise Refuted(f"{each.name} is violated")
        if is_alone:
            meter.limit = math.inf
            # The steps of a fair action have been evaluated with its ENABLED.
            atoms = {atom for atom in atoms_of(fairness) if not atom.is_action}
            behaviours.evaluate_everywhere(atoms.union(*(atoms_of(f) for _, f in properties)))
        return True

    def _translate_all(self) -> tuple[Formula, list[tuple[Property, Formula]]]:
        """The fairness, and each property with its formula."""
        fairness = And(tuple(map(self._translate, self.model.fairness)))
        properties = [(each, self._translate(each)) for each in self.model.temporal_properties]
        self.current = None
        return fairness, properties

    def _translate_liveness(self) -> tuple[Formula, Claims]:
        """Like `_translate_all`, but leaves the safety properties to `_list_formulas`."""
        fairness = And(tuple(map(self._translate, self.model.fairness)))
        properties: list[tuple[Property, Formula | None]] = []
        for each in self.model.temporal_properties:
            if prefixes := list_bad_prefixes(each.term):
                self._bad_prefixes[each] = prefixes
            properties.append((each, None if prefixes else self._translate(each)))
        self.current = None
        return fairness, properties

    def _list_formulas(
        self, built: ModelGraph, properties: Claims
    ) -> Iterator[tuple[Property, Formula]]:
        """Yields the formulas in which to look for a lasso, each with its property."""
        for each, formula in properties:
            if formula is None:
                parts = self._narrow(built, each, self._bad_prefixes[each])
                yield from ((each, part) for part in parts)
            else:
                yield each, formula

    def _narrow(
        self, built: ModelGraph, each: Property, prefixes: list[BadPrefix]
    ) -> Iterator[Formula]:
        """Yields parts of a safety property that include all instances with one of the prefixes.

        The first has only those that end earliest, since one violation is enough.
        """
        from spectrace.core.engines.native.tla.safety import SafetyGraph, Undecided

        self.current = each
        if isinstance(built, SafetyGraph):
            with suppress(Undecided):
                with self._within_limits():
                    found, is_complete = built.find_instances(prefixes)
                if first := found[:FIRST_INSTANCES]:
                    yield self.translator.translate_instances(each.term, each.location, first)
                if is_complete and first == found:
                    return
        yield self._translate(each)

    def _check_all(
        self, built: ModelGraph, fairness: Formula, properties: Claims
    ) -> TemporalOutcome:
        """Looks for a lasso for each property in turn, and stops at the first failure.

        If the replay of a lasso fails, a property that is not exact is passed over. With a VIEW the
        verdict is unknown, unless a later property is violated. Otherwise the ReplayError is
        raised.
        """
        from spectrace.core.checking.tla.graphs import PartialGraph
        from spectrace.core.engines.native.liveness.formula_search import FormulaSearch

        graph = PartialGraph(built, self.translator)
        # `ends` has one entry more than the graph has states.
        self.caveats = [SYMMETRY_CAVEAT.format(len(graph.ends) - 1)] if self.has_symmetry else []
        formula_search = FormulaSearch(graph, fairness)
        self._prepare(formula_search, [formula for _, formula in properties if formula])
        unconfirmed = []  # caveats for lassos whose replay has failed because of the VIEW
        formulas = self._list_formulas(built, properties)
        for self.current, formula in formulas:
            try:
                with name_formula(self.current.name), self._within_limits():
                    outcome = self._check(graph, formula_search, fairness, formula)
            except (ReplayError, EvaluationError) as error:
                if self.current in self.rule.obstacles:  # it is reported as not checked
                    continue
                if self.model.view is None or isinstance(error, EvaluationError):
                    raise
                unconfirmed.append(VIEW_UNKNOWN_CAVEAT.format(self.current.name))
                continue
            if outcome is not None:
                return outcome
        if unconfirmed:
            return TemporalOutcome(None, StopCause.VIEW, tuple(dict.fromkeys(unconfirmed)))
        return TemporalOutcome(
            unfair=tuple(self._list_unfair(built, formula_search.is_violated, properties))
        )

    def _prepare(self, finder: FormulaSearch, formulas: list[Formula]) -> None:
        """Lets several threads work ahead. An error is left to the property that has it."""
        from spectrace.core.checking.tla.graphs import UndefinedAtom

        # With effects, the order of evaluation matters.
        if self.threads == 1 or self.rule.obstacles:
            return
        room = min(self.limits.max_memory or UNLIMITED, available_memory(), address_space_left())
        # Goals may fit into the memory one by one, and yet not together.
        errors = UndefinedAtom, FormulaTooLarge, MemoryLimitExceeded, MemoryError
        with suppress(*errors), self._within_limits():
            finder.prepare(formulas, self.threads, room // 2)

    def _list_unfair(
        self, built: ModelGraph, search: Callable[[Formula], bool], properties: Claims
    ) -> Iterator[NotChecked]:
        """Yields the properties that hold vacuously, such as `P ~> Q` if `P ~> FALSE` holds too.

        search: tells whether a formula is violated.
        """
        from spectrace.core.checking.tla.graphs import UndefinedAtom

        # Vacuity is judged only on a complete graph, and if all properties are exact. `drop_goal`
        # puts FALSE in the place of a property's goal, as in the example above.
        is_exact = not (self.accepted_stops or self.rule.obstacles)
        doubtful = list_doubtful_properties(self.model) if is_exact else []
        may_lack_fair = is_exact and self.model.bounds and self.model.fairness
        if not (doubtful or may_lack_fair):
            return
        is_violated = cache(search)
        names = [each.name for each in self._all_properties]

        def is_vacuous(each: Property, formula: Formula | None) -> bool:
            if formula is None:  # a few instances that are triggered mostly show that it is not
                starts = [x.drop_last_stage() for x in self._bad_prefixes[each]]
                part = next(self._narrow(built, each, starts), None)
                if part and is_violated(drop_goal(part)):
                    return False
                formula = self._translate(each)
            return bool(list(atoms_of(formula))) and not is_violated(drop_goal(formula))

        try:
            with suppress(UndefinedAtom, EvaluationError, FormulaTooLarge), self._within_limits():
                is_unfair = may_lack_fair and not is_violated(FALSE)
                for each, formula in properties:
                    if is_unfair or (each in doubtful and is_vacuous(each, formula)):
                        # The conjuncts of a property share its name. FALSE is violated if the
                        # model has any fair behaviour.
                        is_whole = names.count(each.name) == 1
                        yield describe_unfair(each, is_whole, is_violated(FALSE), self.model)
        except TimeLimitExceeded, MemoryLimitExceeded, MemoryError:
            yield UNFINISHED

    def _check(
        self, graph: PartialGraph, finder: FormulaSearch, fairness: Formula, formula: Formula
    ) -> TemporalOutcome | None:
        """The violation of one property, or the error in evaluating it; None if it holds.

        An atom may have no value in some state, as `f[x] = 1` outside the domain of f. A stronger
        formula, which does not rely on the atom there, is then tried. The error is reported only
        if that formula neither holds nor leads to a confirmed violation.
        """
        from spectrace.core.checking.tla.graphs import UndefinedAtom

        try:
            lasso = finder.find_counterexample(formula)
            return None if lasso is None else self._confirm(graph, lasso, fairness, formula)
        except UndefinedAtom as first:
            undefined = first
        with suppress(UndefinedAtom, EvaluationError, ReplayError):
            lasso = finder.find_counterexample(graph.strengthen(formula))
            if lasso is not None:
                return self._confirm(graph, lasso, fairness, formula)
            assert self.current
            place = undefined.error.place or self.current.location
            self.caveats.append(UNDEFINED_CAVEAT.format(place, self.current.name))
            return None
        # The error stands. Show a path to the state, or through the step, where the atom has it.
        path = graph.find_path(undefined.source)
        if undefined.target is not None:
            path.append(undefined.target)
        behaviour = self._replay([graph.state(number) for number in path], None, StepChooser())
        return TemporalOutcome(Failure("error", behaviour, self.current, undefined.error))

    def _within_limits(self) -> AbstractContextManager[None]:
        return enforce_limits(self.end, memory_limit(self.limits.max_memory))

    def _translate(self, formula: Property) -> Formula:
        self.current = formula
        return self.translator.translate(formula.term, formula.location)

    # ── the graph ──

    def _build_native_graph(self, searched: TlaSearchResult | TlaExploration | None) -> ModelGraph:
        translator = self.translator
        if self.has_symmetry or searched is None or isinstance(searched, TlaSearchResult):
            searched = self._explore_natively()
        assert searched.search
        atoms = translator.state_terms, translator.action_terms
        if self._bad_prefixes:
            from spectrace.core.engines.native.tla.safety import SafetyGraph

            prefixes = [prefix for own in self._bad_prefixes.values() for prefix in own]
            return SafetyGraph(searched, *atoms, prefixes)
        return searched.build_graph(*atoms)

    def _explore_natively(self) -> TlaExploration:
        """The second search, in machine code. Raises _SearchStopped."""
        from spectrace.core.engines.native.tla.run import TlaExploration

        exploration = TlaExploration(self.model, self.evaluator, deadlock=False)
        self.resources.callback(exploration.close)
        limits = replace(self.limits, time_limit=cap_timeout(self.end, None))
        outcome = exploration.run(limits, self.threads)
        if outcome.kind is not None:  # an error that a symmetric state does not have
            failure = Inspector(self.model, self.evaluator).find_failure(outcome.states)
            raise _SearchStopped(TemporalOutcome(failure))
        if not outcome.search.exhausted and outcome.search.stopped_by not in self.accepted_stops:
            raise _SearchStopped(TemporalOutcome(stopped_by=outcome.search.stopped_by))
        return exploration

    def _build_reference_graph(
        self, searched: TlaSearchResult | TlaExploration | None
    ) -> ModelGraph:
        """The recorded graph, or else that of a second search with the reference evaluator."""
        from spectrace.core.checking.tla.graphs import ReferenceGraph

        with self._within_limits():
            if isinstance(searched, TlaSearchResult) and searched.edges and not self.has_symmetry:
                return ReferenceGraph(searched, self.translator)
            options = TlaSearchOptions(
                self.limits.max_states, self.limits.max_depth, keep_graph=True
            )
            searched = search(self.evaluator, options)
            if searched.error:
                raise searched.error
            if searched.stopped_by not in (None, *self.accepted_stops):
                raise _SearchStopped(TemporalOutcome(stopped_by=searched.stopped_by))
            return ReferenceGraph(searched, self.translator)

    # ── counterexamples ──

    def _confirm_states(
        self, states: list[State], loop: int, fairness: Formula, formula: Formula
    ) -> TemporalOutcome:
        """Like `_confirm`, for the states of a lasso whose cycle begins at the position `loop`."""
        from spectrace.core.spec.semantics.lasso import Lasso

        cycle = range(loop + 1, len(states))
        lasso = Lasso(list(range(loop + 1)), [(n, frozenset()) for n in cycle], {})
        return self._confirm_steps(states.__getitem__, lasso, fairness, formula, StepChooser())

    def _confirm(
        self, graph: PartialGraph, lasso: Lasso, fairness: Formula, formula: Formula
    ) -> TemporalOutcome:
        """Replays a lasso, and returns it as a violation. Raises ReplayError if it is none.

        The lasso has only states. With a VIEW several steps may connect them, so random choices
        among these are tried if the first replay fails.
        """
        chooser = StepChooser()
        for _ in range(MAX_REPLAYS):
            with suppress(ReplayError):
                return self._confirm_steps(graph.state, lasso, fairness, formula, chooser)
            if not chooser.had_choice:
                break
            chooser.is_random = True
        return self._confirm_steps(graph.state, lasso, fairness, formula, StepChooser())

    def _confirm_steps(
        self,
        get_state: Callable[[int], State],
        lasso: Lasso,
        fairness: Formula,
        formula: Formula,
        chooser: StepChooser,
    ) -> TemporalOutcome:
        """Replays a lasso, and evaluates the fairness and the property on it.

        Returns the violation. Raises ReplayError unless the behaviour is fair and violates the
        property.
        """
        # The stem ends in the state at which the cycle starts, and `cycle` leads back to it.
        cycle = [state for state, _ in lasso.cycle]

        def judge(stem: list[int]) -> tuple[Behaviour, _JudgedLasso]:
            path = stem + cycle
            behaviour = self._replay(list(map(get_state, path)), len(stem) - 1, chooser)
            judged = _JudgedLasso(self.translator, behaviour, lambda at: get_state(path[at]))
            if not judged.satisfies(fairness):
                raise ReplayError("its cycle is not fair")
            if judged.satisfies(formula):
                raise ReplayError("the property is true of it")
            return behaviour, judged

        behaviour, judged = judge(lasso.stem)
        is_closed = behaviour.last == behaviour.states[judged.loop]
        if not is_closed:  # what the VIEW hides may spoil the second round
            judge(lasso.stem + cycle)
        reasons = tuple(judged.explain(fairness))
        prefix = judged.find_prefix(And((fairness, Not(formula))))
        return TemporalOutcome(
            Failure("temporal_property", behaviour, self.current, bad_prefix=prefix),
            caveats=() if is_closed else (VIEW_CYCLE_CAVEAT,),
            reasons=reasons,
        )

    def _replay(self, stored: list[State], loop: int | None, chooser: StepChooser) -> Behaviour:
        """Returns a behaviour whose states have the same VIEW as these. Raises ReplayError.

        loop: the position at which its cycle starts, or None for a plain path.
        """
        model = self.model
        if not self.rule.has_fixed_graph:  # the constraints have allowed the stored steps
            model = replace(model, constraints=(), action_constraints=())
        inspector = Inspector(model, self.evaluator)
        canonicalizer = Canonicalizer(self.evaluator)

        def key(state: State, level: int) -> object:
            self.evaluator.level = level
            return canonicalizer.key(state)

        # Yields the steps from `state` to the VIEW of the next stored state. That is
        # `stored[level]`, since `level` is that of `state` and counts from 1.
        def match(state: State, level: int) -> Iterator[Step]:
            for step in inspector.list_steps(state, level):
                is_same = key(step.state, level + 1) == key(stored[level], level + 1)
                if is_same and inspector.allows_step(state, step.state, level):
                    yield replace(step, term=step.term and self._written_actions[step.term])

        # With random operators, each step is tried repeatedly: it exists if any draw gives it.
        has_chance = self.rule.name_remaining(model.init, model.next) & DRAWS
        tries = range(MAX_REPLAYS if has_chance else 1)
        state = stored[0]
        if not any(inspector.is_initial(state) for _ in tries):
            raise ReplayError("its first state is not initial")
        steps: list[Step] = []
        for level, wanted in enumerate(stored[1:], 1):
            matches = next(filter(None, (list(match(state, level)) for _ in tries)), None)
            if not matches:
                raise ReplayError(f"no action takes its step {level}")
            changing = [step for step in matches if step.state != state] or matches
            steps.append(chooser.choose(changing, wanted))
            state = steps[-1].state
        return Behaviour(stored[0], tuple(steps), loop)


class _JudgedLasso:
    """Evaluates formulas on a behaviour that ends in a cycle, with the reference evaluator."""

    def __init__(
        self, translator: Translator, behaviour: Behaviour, enter: Callable[[int], object]
    ) -> None:
        """Takes a behaviour with a loop. `enter` prepares `TLCGet` for the state at a position."""
        assert behaviour.loop is not None
        self.enter = enter
        self.translator = translator
        self.loop = behaviour.loop
        self.states = behaviour.states
        self._behaviour = behaviour
        # The last of `states` closes the cycle, and is no position of its own. A behaviour that
        # ends in stuttering gets its last state again for that.
        if self.loop == len(behaviour.steps):
            self.states.append(behaviour.last)
        self.length = len(self.states) - 1

    def satisfies(self, formula: Formula) -> bool:
        return holds_on_lasso(formula, self.length, self.loop, self._truth)

    def find_prefix(self, formula: Formula) -> Behaviour | None:
        """Returns the start of the behaviour after which the formula is true, whatever follows.

        Returns None if no such start is found, as for a violation of liveness that needs the whole
        cycle.
        """
        from spectrace.core.checking.tla.prefixes import find_decisive_prefix, measure_nesting

        steps = self._behaviour.steps
        is_cycle = self.states[-1] == self.states[self.loop]  # with a VIEW it may not be
        # The cycle is unrolled, since the prefix may end only in a later round.
        if is_cycle:
            steps += steps[self.loop :] * measure_nesting(formula)

        @cache
        def evaluate(atom: Atom, position: int) -> bool | None:
            with suppress(EvaluationError):
                return self._truth(atom, position)
            return None

        def truth(atom: Atom, position: int) -> bool | None:
            if position >= self.length and is_cycle:
                position = self.loop + (position - self.loop) % (self.length - self.loop)
            return evaluate(atom, position)

        count = find_decisive_prefix(formula, len(steps) + 1, truth)
        return None if count is None else Behaviour(self.states[0], steps[:count])

    def _truth(self, atom: Atom, position: int) -> bool:
        evaluator = self.translator.evaluator
        self.enter(position)
        evaluator.level = position + 1
        following = self.states[position + 1] if atom.is_action else None
        return evaluator.holds(self.translator.term_of(atom), self.states[position], following)

    def explain(self, fairness: Formula) -> Iterator[str]:
        """Why each WF and SF is satisfied that is enabled somewhere in the cycle."""
        cycle = range(self.loop, self.length)
        for fair in dict.fromkeys(_list_fairness(fairness)):
            disabled = [n for n in cycle if not self._truth(fair.enabled, n)]
            if len(disabled) == len(cycle):
                continue
            description = self.translator.descriptions[fair]
            if taken := [n for n in cycle if self._truth(fair.taken, n)]:
                yield f"{description}: taken in step {taken[0] + 1}"
            elif disabled and not fair.strong:
                when = f"after step {disabled[0]}" if disabled[0] else "initially"
                yield f"{description}: disabled {when}"


def _list_fairness(formula: Formula) -> Iterator[Fair]:
    if isinstance(formula, Fair):
        yield formula
    for operand in operands_of(formula):
        yield from _list_fairness(operand)
