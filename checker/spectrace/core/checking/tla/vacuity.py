r"""After a TLA+ search that passes, lists the parts of the spec that it has never used.

A `holds` says little if a branch of `Next` is never taken, or if the invariant `P => Q` holds only
because P is never true. The result lists such a part as not checked. There are four kinds
(core/tla/vacuity/parts.py):

    Branches     the disjuncts of `Next`, and its actions after THEN, ELSE and the like
    Premises     the formulas after `=>`, `~>`, `\A` and `<>` in a property
    Spellings    a property's comparisons with a string that `Init` and `Next` do not mention
    Subscripts   the v of each `[][A]_v` in a property, which may never change

An invariant is also listed if no step changes any of its variables, or those of one conjunct or
conclusion, unless `Init` chooses each of them.

The route to a part is a formula that is true when the part is used. It is turned into a state
predicate, and a stored state that satisfies this is a witness. A sweep looks for the witnesses
of several predicates, in a sample of the states or in all.

Parts are examined from the outside in, so nothing within an unused part is evaluated or listed. The
counts of the search decide for whole actions. For other parts, the reference evaluator looks for a
witness in a few states, and only the rest is compiled.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import cache, partial
from itertools import pairwise
from random import Random
from typing import TYPE_CHECKING, Any

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded, enforce_deadline
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.base.phases import phase
from spectrace.core.base.stops import recording_bugs
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.tla.conclusion import TlaConclusion
from spectrace.core.engines.vacuity import INITIAL_UNITS, UNFINISHED, describe_constant
from spectrace.core.report.tla.vacuity import VacuityReport
from spectrace.core.system.cores import has_idle_core
from spectrace.core.tla.replay import rehearse
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula
from spectrace.core.tla.semantics.terms import (
    FALSE,
    TRUE,
    Kind,
    Level,
    Term,
    conjuncts,
    make,
    sort_terms,
    walk,
)
from spectrace.core.tla.semantics.values import State
from spectrace.core.tla.vacuity.conditions import Conditions
from spectrace.core.tla.vacuity.parts import (
    Branches,
    Part,
    Parts,
    Premises,
    Spellings,
    Subscripts,
    is_placeholder,
    list_actions,
    list_assignments,
    list_claims,
)

if TYPE_CHECKING:
    from spectrace.core.engines.native.tla.run import TlaExploration

SAMPLE = 24  # states for the reference evaluator
SAMPLE_UNITS = 2_000  # of work for one predicate, which is about what compiling it costs

Sweep = Callable[[Collection[Term], bool], set[Term]]
"""`sweep(predicates, is_sample)` returns the predicates that have no witness.

With `is_sample`, it looks only at a sample, so those predicates may still be true in other states.
"""


@phase("vacuity")
def check_vacuity(
    evaluator: Evaluator, states: Sequence[State], conclusion: TlaConclusion, end: float | None
) -> None:
    """Adds the unused parts to the conclusion of a search by the reference evaluator."""
    shuffled = Random(0).sample(states, len(states))

    def sweep(predicates: Collection[Term], is_sample: bool) -> set[Term]:
        chosen = shuffled[:SAMPLE] if is_sample else shuffled
        return {term for term in predicates if not _has_witness(evaluator, term, chosen)}

    with _keeping_verdict(conclusion), enforce_deadline(end):
        _list_unused(evaluator, sweep, conclusion)


@contextmanager
def start_vacuity_check(
    exploration: TlaExploration, conclusion: TlaConclusion
) -> Iterator[Callable[[], None]]:
    """Yields a function that does what `check_vacuity_natively` does, perhaps with a head start.

    If a core is idle, a fork looks for the unused parts while this process checks liveness and
    audits. If anything goes wrong there, the function does the work itself.
    """
    from spectrace.core.checking.tla.forking import FORKED_STATES, start_beside

    def look_in_fork() -> tuple[list[NotChecked] | None, list[NotChecked]] | None:
        conclusion.result.omissions = []
        check_vacuity_natively(exploration, conclusion)
        is_clean = conclusion.holds and not conclusion.result.internal_errors
        return (conclusion.untaken, conclusion.result.omissions) if is_clean else None

    @phase("vacuity")
    def finish(wait: Callable[[float | None], Any]) -> None:
        if conclusion.holds and (found := wait(exploration.end)):
            conclusion.untaken, omissions = found
            conclusion.result.omit(*omissions)
        else:
            check_vacuity_natively(exploration, conclusion)

    is_large = conclusion.result.distinct_states >= FORKED_STATES
    if conclusion.holds and is_large and _prepare_fork(exploration):
        with start_beside(exploration, look_in_fork) as wait:
            yield partial(finish, wait)
    else:
        yield partial(check_vacuity_natively, exploration, conclusion)


def _prepare_fork(exploration: TlaExploration) -> bool:
    from spectrace.core.checking.tla.forking import prepare_fork

    return prepare_fork(exploration) and has_idle_core()


@phase("vacuity")
def check_vacuity_natively(exploration: TlaExploration, conclusion: TlaConclusion) -> None:
    """Adds the unused parts to the conclusion of a search by machine code."""
    from spectrace.core.engines.native.tla.heap import NotCompilable
    from spectrace.core.engines.native.tla.witnesses import find_witnesses

    evaluator, machine, search = exploration.evaluator, exploration.machine, exploration.search
    assert search

    @cache
    def take_sample() -> list[State]:
        blocks = search.thin_out(1 + conclusion.result.distinct_states // SAMPLE)
        return [machine.decode_row(row) for block in blocks for row in block][::-1]

    # False only means that no witness was found cheaply. The predicate is then compiled.
    def is_in_sample(predicate: Term) -> bool:
        states = take_sample()
        try:
            with Meter(SAMPLE_UNITS).running():
                return _has_witness(evaluator, predicate, states)
        except WorkLimitExceeded:
            return False

    def sweep(predicates: Collection[Term], is_sample: bool) -> set[Term]:
        rest = [term for term in predicates if not (is_sample and is_in_sample(term))]
        return {*rest} - {*find_witnesses(machine, search, conclusion.threads, rest, is_sample)}

    with _keeping_verdict(conclusion, NotCompilable):
        _list_unused(evaluator, sweep, conclusion)


@contextmanager
def _keeping_verdict(conclusion: TlaConclusion, *obstacles: type[Exception]) -> Iterator[None]:
    """Keeps a limit or a bug in the block from changing the verdict. Only Ctrl-C does that.

    After a limit, or one of the exceptions `obstacles`, the result says that the search for unused
    parts is unfinished.
    """
    limits: tuple[type[BaseException], ...]
    limits = (TimeLimitExceeded, MemoryLimitExceeded, MemoryError, *obstacles)
    with conclusion.catch_limits(), recording_bugs(conclusion.result.internal_errors, "warnings"):
        try:
            yield
        except limits:
            conclusion.result.omit(UNFINISHED)


def _has_witness(evaluator: Evaluator, predicate: Term, states: Iterable[State]) -> bool:
    """Is the predicate true in one of the states?

    An evaluation error counts as true, since the predicate is then not known to be false.
    """
    try:
        return any(evaluator.holds(predicate, state) for state in states)
    except EvaluationError:
        return True


@with_deep_stack
def _list_unused(evaluator: Evaluator, sweep: Sweep, conclusion: TlaConclusion) -> None:
    """Finds and reports the unused parts, if the search has passed and has found a state.

    The entries for branches go to `conclusion.untaken`. Those for properties are added to the
    result's `not_checked`, by `result.omit`.
    """
    if not (conclusion.holds and conclusion.result.distinct_states):
        return
    if evaluator.model.unguarded:  # the guards of --reduce are no parts of the user's text
        evaluator = evaluator.copy(model=evaluator.model.unguarded)
    model = evaluator.model
    # One property may consist of several formulas, which share its name.
    properties: dict[str, list[Formula]] = {}
    for formula in model.properties:
        if formula not in model.postconditions:
            properties.setdefault(formula.name, []).append(formula)
    with rehearse(evaluator):  # no output, and no lasting effect of `TLCSet`
        branches = Branches(model)
        premises = {name: Premises(model, formulas) for name, formulas in properties.items()}
        mentioned = set(walk(filter(None, [model.init, model.next])))
        spellings = {name: Spellings(parts.root, mentioned) for name, parts in premises.items()}
        subscripts = {
            name: Subscripts(make(Kind.AND, *(x.term for x in own if x in model.action_properties)))
            for name, own in properties.items()
        }
        examined = [branches, *premises.values(), *spellings.values(), *subscripts.values()]
        predicates = _Predicates(evaluator, conclusion.result.fired)
        is_used = _examine(examined, predicates, sweep)
        is_possible = partial(predicates.is_possible, sweep=sweep)
        report = VacuityReport(
            evaluator, conclusion.result, branches, is_used[branches], is_possible
        )
        conclusion.untaken = list(report.excuse_by_log(report.list_untaken()))

        def is_static(claim: Term) -> bool:
            # A model with only initial states is a way to test a formula on many values.
            if claim.has_effects or not (claim.free and conclusion.result.depth):
                return False
            if report.may_record_violation(claim.free) or predicates.may_change(claim.free, sweep):
                return False
            return not all(map(predicates.may_differ_initially, claim.free))

        for name, parts in premises.items():
            # A property is reported for its most telling defect: an unused premise, else that it
            # claims nothing, else an unchanging subscript. Misspelt strings are added if there is
            # no such defect, or only intended ones, such as a premise that a constant switches
            # off.
            entries = list(report.excuse_by_log(report.list_vacuous(name, parts, is_used[parts])))
            if not entries and is_placeholder(parts.root):
                entries = [describe_constant(name, properties[name][0].location.place)]
            unchanging = report.list_unchanging(name, is_used[subscripts[name]])
            entries = entries or list(report.excuse_by_log(unchanging))
            if all(entry.is_excused for entry in entries):
                entries += report.list_misspelt(name, spellings[name], is_used[spellings[name]])
            is_invariant = all(formula in model.invariants for formula in properties[name])
            static = []
            if is_invariant and not entries and is_static(parts.root):
                static = [parts.root]
            elif is_invariant and all(entry.is_excused for entry in entries):
                unused = {x.location for x in is_used[parts] if not is_used[parts][x]}
                claims = list_claims(parts.root, unused)  # one with a premise may be switched off
                claims = (x for x in claims if not (entries and parts.list_outermost([x])))
                static = list(filter(is_static, claims))
            more = (report.describe_static(properties[name][0], x, x is parts.root) for x in static)
            conclusion.result.omit(*entries, *report.excuse_by_log(more))


def _examine(
    formulas: Sequence[Parts], predicates: _Predicates, sweep: Sweep
) -> dict[Parts, dict[Part, bool]]:
    """Returns, for each formula, whether each of its parts is used.

    A used part adds the parts directly inside it to the work, so the parts within an unused one are
    absent from the result. Each round is one of two kinds. While there are new parts, it tries them
    on a sample, and those without a witness wait. Once only waiting parts are left, they share one
    pass over all states, which decides them.
    """
    is_used: dict[Part, bool] = {}
    # The parts to examine so far, each with the formula that it belongs to.
    owners = {part: parts for parts in formulas for part in parts.list_outermost([parts.root])}
    waiting: set[Part] = set()
    while pending := [part for part in owners if part not in is_used]:
        new = [part for part in pending if part not in waiting]
        terms = {part: predicates.make(part, owners[part]) for part in new or pending}
        undecided = dict.fromkeys(term for term in terms.values() if term not in (TRUE, FALSE))
        false = {FALSE, *sweep(undecided, bool(new))}  # the predicates without a witness
        for part, term in terms.items():
            if term not in false:
                is_used[part] = True
                owners |= dict.fromkeys(owners[part].list_outermost(part.uses), owners[part])
            elif new:
                waiting.add(part)
            else:
                is_used[part] = False
    # The order of the entries must not depend on the samples.
    return {parts: {x: is_used[x] for x in parts.listed if x in is_used} for parts in formulas}


class _Predicates:
    """Gives each part the predicate that its witnesses satisfy.

    fired: the number of steps of the actions, by their names.
    """

    def __init__(self, evaluator: Evaluator, fired: dict[str, int]) -> None:
        self._evaluator = evaluator
        self._model = model = evaluator.model
        self._conditions = Conditions(evaluator)
        # The counts are by name, so they show that an action was taken only if no other has its
        # name. Under a SYMMETRY, an asymmetric action may be taken in states that were not stored.
        names = Counter(action.name for action in model.actions)
        self._taken = {x.term for x in model.actions if fired[x.name] and names[x.name] == 1}
        self._untaken = {
            action.term
            for action in model.actions
            if not fired[action.name] and self._conditions.is_symmetric(action.term)
        }

    def make(self, part: Part, parts: Parts) -> Term:
        """Returns the part's predicate, or TRUE or FALSE if no sweep is needed to decide it.

        `part.uses` are the terms for which the part's text stands, one for each use of its
        definition.
        """
        route = part.route
        if isinstance(parts, Branches):
            # For each use, these are the counted actions within it. A branch inside an action has
            # none, so the counts do not decide it.
            uses = [set(list_actions(term)) for term in part.uses]
            if any(actions & self._taken for actions in uses):
                return TRUE
            if all(actions and actions <= self._untaken for actions in uses):
                return FALSE
        elif isinstance(parts, Premises) and part in parts.initial:
            return TRUE if self._may_hold_initially(route) else FALSE
        elif route.level is Level.ACTION and self._model.next:
            # A route of a property that is an action must be true of a step of `Next`.
            route = make(Kind.AND, self._model.next, route)
        return self._conditions.make_predicate(route)

    def may_change(self, variables: frozenset[Term], sweep: Sweep) -> bool:
        """Does a step from some stored state change one of the variables?"""
        assert self._model.next
        if not any(list_assignments([self._model.next], variables)):
            return False
        # A state that contradicts what `Init` says of these variables shows a change. That is far
        # cheaper to look for than a step, for which all of `Next` would be compiled again.
        assert self._model.init
        own = [x for x in conjuncts(self._model.init) if x.free <= variables and not x.has_effects]
        changed = [make(Kind.NOT, make(Kind.AND, *own))]
        if own and not (sweep(changed, True) and sweep(changed, False)):
            return True
        kept = [make(Kind.EQUAL, make(Kind.NEXT, data=x.data), x) for x in sort_terms(variables)]
        route = make(Kind.AND, self._model.next, make(Kind.NOT, make(Kind.AND, *kept)))
        return self.is_possible(route, sweep)

    def is_possible(self, route: Term, sweep: Sweep) -> bool:
        predicate = self._conditions.make_predicate(route)
        return not (sweep([predicate], True) and sweep([predicate], False))

    def may_differ_initially(self, variable: Term) -> bool:
        """Does `Init` choose among values for a variable? If that takes long to tell, it may."""
        assert self._model.init
        equations = (x.operands for x in conjuncts(self._model.init) if x.kind is Kind.EQUAL)
        if any(left is variable and not (x.free or x.has_effects) for left, x in equations):
            return False
        with suppress(WorkLimitExceeded, EvaluationError), Meter(INITIAL_UNITS).running():
            states = self._evaluator.initial_states()
            values = (self._evaluator.evaluate(variable, state) for state in states)
            return any(before != after for before, after in pairwise(values))
        return True

    def _may_hold_initially(self, route: Term) -> bool:
        """Is the route true in an initial state? If that takes too long to tell, it counts as true.

        The first initial state usually decides, while testing `Init` in all stored states is slow.
        """
        predicate = self._conditions.make_predicate(route)
        if self._model.init and not self._model.init.has_effects:
            with suppress(WorkLimitExceeded), Meter(INITIAL_UNITS).running():
                return _has_witness(self._evaluator, predicate, self._evaluator.initial_states())
        return True
