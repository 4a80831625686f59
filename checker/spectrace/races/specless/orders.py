"""The oracle of `spectrace.race`: compares overlapping calls with the same calls one at a time.

A *schedule* is one interleaving of the calls, and an *order* runs them without any overlap.

Without a spec, the code is its own reference. An *outcome* is the results of the calls and what
`observe` gives after them. If two calls of `increment` leave 2 when one follows the other, a
schedule that leaves 1 has an outcome that no order explains, and is a race.

That is valid only if an order always has the same outcome. So each is played twice, with different
seeds, and once more before the first mismatch is reported. Calls of the same function are
interchangeable, so only one of their orders is played. With an `invariant`, schedules are not
compared with orders.

The machinery is that of race tests with a spec. A stand-in spec has one action, which is always
enabled, and its driver (driver.py) makes the user's calls and leaves what they give in
`subject.outcome`, which each run replaces. A call is named by its *position* in `subject.calls`,
and runs in thread number position + 1. Its *kind* is the first position of the same function, so
the calls `[put, get, put]` have the kinds `[0, 1, 0]`. A call *aborts* if it raises an exception
that the user has declared for that, such as a serialisation failure. It has no result then, and the
schedule is compared with the orders of the other calls. A call that the schedule has *cancelled*
has no result either, but may have had its effect, so the orders with it count as well.

A schedule is played by these methods, each of which calls the next:

    play           the base class rules out failures that the scheduler has caused
    _play          plays the orders if they are not known yet, then the schedule, and compares
    play_order     plays one order, through the `_play` of the base class

The *tracer* (../memory/tracer.py) records accesses to memory. An instruction at which threads
conflict becomes a *switch*: in later schedules, another thread may take over there.
"""

from __future__ import annotations

import math
import random
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations, islice
from typing import Any

from spectrace.core.interface.machine import show_plain
from spectrace.drivers.errors import DriverError, Mismatch
from spectrace.drivers.graph import AbstractInput, InputGraph, Node
from spectrace.drivers.player import Player
from spectrace.drivers.result import describe_failure, shorten_path
from spectrace.races.events import HIDDEN, OWN_PACKAGE
from spectrace.races.judge import Stall, join_choices
from spectrace.races.memory.tracer import AccessTracer
from spectrace.races.playing import Run
from spectrace.races.scenarios import Orders, Scenario, Scenarios
from spectrace.races.schedules import Kind, Schedule
from spectrace.races.searching import Searcher
from spectrace.races.specless.driver import Outcome, Subject
from spectrace.races.specless.values import Raised, WithFields

MAX_ORDERS = 720
SEEDS = (0, 2)  # for `random`. With an odd one, async calls may leave their loop for threads

Order = tuple[int, ...]  # positions of calls


class AllCalls(Scenarios):
    """The only *scenario* of `race`, that is, the only assignment of calls to threads: each call
    has a thread of its own, and all may overlap."""

    def __init__(self, graph: InputGraph, names: Sequence[str]) -> None:
        # There are no preconditions (the set) and no identities of callers (the tuple).
        super().__init__(graph, len(names), set(), ())
        # The steps `Call(number)` of the stand-in spec, by position. Reports show their `text`.
        self.inputs = list(graph.expand(graph.node(graph.starts[0])))
        for input, name in zip(self.inputs, names):
            input.text = name

    def make(self, order: Sequence[int], seed: int, prefix: int = 0) -> Scenario:
        """Returns the scenario of the calls at these positions, from the only initial state.

        The first `prefix` of them are made one after another, and the others may overlap.
        """
        return Scenario(0, seed, tuple((i + 1, self.inputs[i]) for i in order), prefix)

    def draw(self, rng: random.Random, depth: int, writers: int = 0) -> Scenario:
        return self.make(range(len(self.inputs)), rng.getrandbits(32))

    def explore(self, scenario: Scenario, starts: Sequence[Node]) -> Orders:
        """Accepts only the whole scenario, so that shrinking neither removes a call nor moves one
        into the sequential prefix.

        An invariant may need all calls, and a call that is made first and alone may wait for
        another.
        """
        return Orders(is_valid=len(scenario.calls) == len(self.inputs) and not scenario.prefix)

    def find_inputs(self, start: int, texts: Sequence[str]) -> list[AbstractInput] | None:
        return self.inputs if [input.text for input in self.inputs] == list(texts) else None


class SequentialFailure(Exception):
    """The code fails although no calls overlap."""

    def __init__(self, run: Run) -> None:
        self.run = run


class OrderSearcher(Searcher):
    """A searcher for which a schedule also fails if no order of its calls has its outcome."""

    scenarios: AllCalls
    tracer: AccessTracer

    def __init__(self, player: Player, subject: Subject) -> None:
        self.subject = subject
        super().__init__(player, len(subject.calls))
        self.scenarios = AllCalls(player.graph, subject.names)
        # These settings of the scheduler are described in ../findings.py.
        self.findings.sees_all_accesses = self.tracer.sees_all
        self.findings.awaits_delayed_work = self.findings.may_suspect_files = True
        # The kind of each call, by its position.
        self._kinds = [subject.calls.index(call) for call in subject.calls]
        self.outcomes: dict[Order, dict[Order, Outcome]] = {}
        """For a set of calls, as their sorted positions, the outcome of each order in which none
        stays waiting: `{(0, 1): {(0, 1): ..., (1, 0): ...}}`."""
        self._paused_outcomes: dict[Order, list[Outcome]] = {}
        self._waits = ""  # the stacks of the latest order in which a call has stayed waiting
        self._is_confirmed = False  # were the orders played again, before the first mismatch?
        counts = map(math.factorial, Counter(self._kinds).values())
        orders = math.factorial(len(self._kinds)) // math.prod(counts)
        if orders > MAX_ORDERS and not subject.invariant:
            raise DriverError(
                f"these calls have {orders:,} orders, and at most {MAX_ORDERS} are compared",
                "pass fewer calls, the same function several times, or an `invariant`",
            )

    def _make_tracer(self, modules: list[str]) -> AccessTracer:
        return AccessTracer(modules if self.subject.names_modules else None)

    def _identify(self, scenario: Scenario, call: int) -> object:
        """Returns the key under which the length of a call is remembered.

        The base class uses the action, but here all calls share one, so the key is the call itself.
        """
        return scenario.calls[call][1]

    def measure_knowledge(self) -> object:
        """Returns a value that changes whenever a schedule has revealed new places to switch at."""
        own = self.tracer.measure_knowledge(), self.findings.longest_wait
        return super().measure_knowledge(), own

    def find_twins(self, run: Run) -> dict[int, int]:
        """Maps each thread that repeats a function to the number of the choice at which its *twin*,
        the previous thread with that function, first runs.

        To start the later thread before then would only mirror another schedule. If no choice has
        started the twin, the number is past the last choice.
        """
        twins = {}
        latest: dict[int, int] = {}  # the last thread of each function
        for thread, kind in enumerate(self._kinds, 1):
            if kind in latest:
                twins[thread] = run.schedule.first_chosen.get(
                    latest[kind], len(run.schedule.options)
                )
            latest[kind] = thread
        return twins

    def play_order(self, order: Sequence[int], seed: int = 0) -> Run:
        return super()._play(self.scenarios.make(order, seed, len(order)), Schedule())

    def _play(
        self, scenario: Scenario, schedule: Schedule, grace: float = 0.0, is_ahead: bool = False
    ) -> Run:
        """Plays a schedule, and sets its `error` if no order has its outcome.

        If the code fails in one of the orders, that run is returned instead.
        """
        try:
            if not self.subject.invariant:
                # This plays the orders the first time, and is cached afterwards.
                self._list_outcomes(range(len(self._kinds)))
            run = super()._play(scenario, schedule, grace, is_ahead)
            outcome = self.subject.outcome
            self._show_results(run, outcome)
            if run.error is None and not self.subject.invariant:
                run.error = self._compare(outcome, run)
        except SequentialFailure as failure:
            run = failure.run
        # A `Stall` is a call that stays waiting. Its text must not mention the stand-in spec.
        if isinstance(run.error, Stall):
            run.error = Stall(run.error.text.replace(", although the spec enables it", ""))
        return run

    def _show_results(self, run: Run, outcome: Outcome) -> None:
        """Writes the results of the calls into the events of the run, for the report.

        The events lack them, because the driver returns nothing to the stand-in spec. Events at
        lines of spectrace itself, such as the one that calls a native function, are hidden.
        """
        positions = {x.thread: self.scenarios.inputs.index(x.input) for x in run.calls.values()}
        events = run.schedule.events
        for i, event in enumerate(events):
            if event.kind is Kind.END and positions[event.thread] in outcome.results:
                result = outcome.results[positions[event.thread]]
                verb = "" if isinstance(result, Raised) else "returns "
                events[i] = event._replace(text=verb + show_plain(result))
            elif event.kind is Kind.END and positions[event.thread] in outcome.cancelled:
                events[i] = event._replace(text="ends without a result")
            elif event.place and event.place.file.startswith(OWN_PACKAGE):
                events[i] = event._replace(thread=HIDDEN)

    # one call at a time

    def _list_orders(self, positions: Order) -> Iterator[Order]:
        """Yields the permutations in which the calls of each function keep their order."""
        if not positions:
            yield ()
        # Only the earliest call of each kind may come first. In reverse, it is the last to be
        # entered into the dict, and so stays there.
        for first in {self._kinds[i]: i for i in reversed(positions)}.values():
            others = tuple(i for i in positions if i != first)
            yield from ((first, *order) for order in self._list_orders(others))

    def _find_outcome(self, order: Order, seed: int) -> Outcome | None:
        """Plays one order and returns its outcome; None if a call waits for a later one."""
        run = self.play_order(order, seed)
        if isinstance(run.error, Stall) and run.waiting:
            self._waits = run.error.text.partition("\n")[2]
            return None
        if run.error is not None:
            self._show_results(run, self.subject.outcome)
            raise SequentialFailure(run)
        return self.subject.outcome

    def _list_outcomes(self, positions: Iterable[int]) -> list[Outcome]:
        """Returns the outcomes of all orders of these calls, and plays them if they are not known.

        `positions` are all calls, or those that have not aborted in some schedule. Raises
        SequentialFailure if the code fails in an order, and DriverError if the orders are no use as
        a reference.
        """
        key = tuple(sorted(positions))
        if key not in self.outcomes:
            found = {x: self._find_outcome(x, SEEDS[0]) for x in sorted(self._list_orders(key))}
            self.outcomes[key] = {order: x for order, x in found.items() if x}
            self._require_same_again(key, SEEDS[1])
            if len(key) == len(self._kinds):
                self._require_returns(list(self.outcomes[key].values()))
        return list(self.outcomes[key].values())

    def _list_paused_outcomes(self, key: Order, seed: int) -> list[Outcome]:
        """Returns the outcomes of orders in which some calls begin only after all timers have run.

        A cache may expire between two calls, and that is no race.
        """
        if key not in self._paused_outcomes:
            found = self._paused_outcomes[key] = []
            # Each order is tried with each non-empty set of calls that begin late.
            groups = (x for size in range(len(key)) for x in combinations(key, size + 1))
            plans = ((order, late) for late in groups for order in self.outcomes[key])
            for order, late in islice(plans, MAX_ORDERS):
                schedule = Schedule()
                schedule.latecomers = [position + 1 for position in late]
                run = super()._play(self.scenarios.make(order, seed, len(order)), schedule)
                # The pause is cut if a late call has begun while a timer or outside work was
                # pending.
                if run.error is None and not schedule.is_pause_cut:
                    found.append(self.subject.outcome)
        return self._paused_outcomes[key]

    def _list_results(self, kind: int) -> list[Any]:
        """Returns what a function has given in all orders of all calls."""
        outcomes = self._list_outcomes(range(len(self._kinds)))
        return [x for y in outcomes for i, x in y.results.items() if self._kinds[i] == kind]

    def has_varying_results(self) -> bool:
        """Does any function give different results? A constant status 200 says little."""
        return any(x != own[0] for own in map(self._list_results, self._kinds) for x in own)

    def has_constant_state(self) -> bool:
        """Does `observe` give the same after `setup`, after all calls, and after each one alone?"""
        subject = self.subject
        everyone = tuple(range(len(self._kinds)))
        orders = [*self.outcomes.get(everyone, [everyone]), *((x,) for x in set(self._kinds))]
        invariant, subject.invariant = subject.invariant, None  # it may need all calls
        try:
            start = self._find_outcome((), SEEDS[0])
            known = self.outcomes.get(everyone, {})
            outcomes = (known.get(x) or self._find_outcome(x, SEEDS[0]) for x in orders)
            return all(start and outcome and outcome.state == start.state for outcome in outcomes)
        except SequentialFailure, DriverError:  # `observe` needs a call, or cannot be compared
            return False
        finally:
            subject.invariant = invariant

    def _require_returns(self, outcomes: list[Outcome]) -> None:
        """Raises DriverError if no order ends, or if a function raises in every order.

        A misspelt name fails in the same way in every schedule, and must not pass for that.
        """
        if not outcomes:
            text = "in every order of the calls, one stays waiting"
            hint = "if they have to overlap, pass an `invariant`; otherwise the code hangs"
            raise DriverError(text, f"{hint}\n{self._waits}".strip())
        for kind in set(self._kinds):
            own = self._list_results(kind)
            if own and all(isinstance(result, Raised) for result in own):
                place = describe_failure(own[0].error, None).place
                where = f" (at {shorten_path(place)})" if place else ""
                raise DriverError(
                    f"in every order, `{self.subject.names[kind]}` {own[0]!r}{where}",
                    "if that is intended, catch it in the call",
                ) from own[0].error

    def _require_same_again(self, key: Order, seed: int) -> None:
        for order, first in self.outcomes[key].items():
            self.require_same(first, self._find_outcome(order, seed) or Outcome())

    def require_same(self, first: Outcome, second: Outcome) -> None:
        """Raises DriverError if two outcomes of one order differ.

        Fields that `==` ignores may differ, and are left out of all comparisons from then on.
        """
        names = enumerate(self.subject.names)
        pairs = [(name, first.results.get(i), second.results.get(i)) for i, name in names]
        for name, one, other in (*pairs, ("observe", first.state, second.state)):
            if isinstance(one, WithFields) and isinstance(other, WithFields):
                self.subject.varying |= one.list_differences(other)
            if one != other:
                raise DriverError(
                    f"`{name}` gives {show_plain(one)} in one run and {show_plain(other)} in "
                    "the next, although the calls are made one at a time, in the same order",
                    "leave out what changes, such as a timestamp or an id: let it return only "
                    "the other fields, or None. Or let `setup` reset what the calls have left",
                )

    # the comparison

    def _compare(self, actual: Outcome, run: Run) -> Mismatch | None:
        """Returns the failure of a schedule whose outcome no order has, or None.

        Two other explanations are tried first. If time has passed in the schedule while a thread
        could have run (`has_delay`), orders with pauses count too. And before the first mismatch,
        all orders are played again, which raises DriverError if they do not repeat.
        """
        outcomes: list[Outcome] = []
        for size in range(len(actual.cancelled), -1, -1):
            for effective in combinations(actual.cancelled, size):
                key = tuple(sorted((*actual.results, *effective)))
                outcomes += self._list_outcomes(key)
                if run.schedule.has_delay and not self._is_among(actual, outcomes):
                    outcomes += self._list_paused_outcomes(key, run.scenario.seed)
                if self._is_among(actual, outcomes):
                    return None
        if not self._is_confirmed:  # a clock may have moved on, or `random` give a rare value
            for key in list(self.outcomes):
                self._require_same_again(key, run.scenario.seed)
            self._is_confirmed = True
            return self._compare(actual, run)  # a field may have turned out to vary
        if similar := [x for x in outcomes if self._has_same_results(x, actual)]:
            expected = join_choices([show_plain(x.state) for x in similar])
            text = "no order of the calls gives this final state"
            text += ", with or without what was cancelled" * bool(actual.cancelled)
            return Mismatch(text, expected, show_plain(actual.state))
        expected = join_choices([self._describe(x) for x in outcomes]) or "a call waits"
        text = "no order of the calls gives these results"
        mismatch = Mismatch(text, expected, self._describe(actual))
        # An exception that no order raises is attached as the cause of the failure.
        known = [result for x in outcomes for result in x.results.values()]
        raised = [x for x in actual.results.values() if isinstance(x, Raised) and x not in known]
        mismatch.__cause__ = raised[0].error if raised else None
        return mismatch

    def _is_among(self, actual: Outcome, outcomes: list[Outcome]) -> bool:
        return any(self._has_same_results(x, actual) and x.state == actual.state for x in outcomes)

    def _has_same_results(self, one: Outcome, other: Outcome) -> bool:
        """Has `one` all results of `other`, if calls of the same function may swap theirs?

        It has further ones only for calls that were cancelled in `other`.
        """
        left = [(self._kinds[i], result) for i, result in one.results.items()]
        for i, result in other.results.items():
            if (self._kinds[i], result) not in left:
                return False
            left.remove((self._kinds[i], result))
        return True

    def _describe(self, outcome: Outcome) -> str:
        results = sorted(outcome.results.items())
        return ", ".join(f"{self.subject.names[i]} → {show_plain(x)}" for i, x in results)
