"""Swarm walks through an instance: compiles it, widens capacities, and replays what they find.

A swarm is a set of random walks that vary their weights and restart from states with new
coverage. `simulate --swarm` uses it, and so does `check` beside a long search.
engines/native/swarm/ has the method. `space` is the compiled instance. A `Hunt` takes the walks in
numbered batches, and adds up their statistics in its `tally`.

Where a spec leaves a size open, machine code needs a guessed capacity (sizing/__init__.py). A walk
that overflows one has found no bug: the capacity is enlarged, the instance is compiled again, and
the hunt continues.

But a walk may append to a log forever. So capacities grow only up to the limits below. After that,
an overflow only ends its walk, and the result says so.

Between two batches, the hunt pauses now and then to look for violations of liveness
(swarm/hangs.py).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import replace
from functools import partial
from math import inf, prod

from spectrace.core.base.deadline import (
    enforce_limits,
    memory_limit,
)
from spectrace.core.base.errors import UnsupportedError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.checking.spec.initial_states import sample_initial
from spectrace.core.checking.walk_options import NO_START, WalkOptions
from spectrace.core.engines.native.codegen.drawing import find_drawn_choices
from spectrace.core.engines.native.kernels.walks import swarm_fields as f
from spectrace.core.engines.native.random_walks import NativeWalker, WalkingExploration
from spectrace.core.engines.native.swarm.bits import BitSpace
from spectrace.core.engines.native.swarm.crew import Pace
from spectrace.core.engines.native.swarm.hangs import HangSearch
from spectrace.core.engines.native.swarm.hunt import SLICE_WALKS, Hunt
from spectrace.core.engines.native.swarm.shortening import FailingPath
from spectrace.core.engines.native.swarm.space import Rows
from spectrace.core.engines.native.swarm.walker import WalkSettings
from spectrace.core.engines.results import Result, Trace, Verdict
from spectrace.core.sizing import widening
from spectrace.core.sizing.exploring import reporting_unsupported
from spectrace.core.spec.lower.packing import state_layout
from spectrace.core.spec.semantics.initial import InitialOverflowError
from spectrace.core.spec.typed.capacities import LOWER_PREFIX, UPPER_PREFIX, enlarge_capacities
from spectrace.core.spec.typed.connections import NUMBERS
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import ErrorKind
from spectrace.core.spec.typed.types import card

# A walk may fill a collection without end. These limit how often and how far capacities grow.
MAX_WIDENINGS = 12
MAX_ELEMENTS = 256
CUT_REMARK = "some walks were ended because their values grew very large"
# A look for hangs takes about as long as the walks between two of them.
LOOK_STEPS = 200_000
LOOK_EDGES = 60_000
FURTHER_STEPS = 20_000_000  # after a hang, at a `step_cost` of 1
LOOK_WALKS = 1000  # of the plain ones
TAILS = 4  # for each of those
# These are for `CountedSwarm`.
COUNTED_DEPTH = 1000
MIN_DEPTH = 60  # if there is little work to spend
MAX_WORDS = 1000  # of a state; the cost of a step in a larger one is hard to estimate
MAX_TRIES = 4096  # choices of an action in one state; all of them might take seconds
COMPILING_WORK = 25_000  # for each action


class InstanceSwarm:
    """The swarm walks of an instance. Call `run` once; it widens `instance` as needed."""

    def __init__(self, instance: Instance, options: WalkOptions, pace: Pace) -> None:
        self.instance = instance
        self.options = options
        self.hunt = options.make_hunt(pace)
        self.space: BitSpace | None = None
        self._result = Result(Verdict.UNKNOWN, exhaustive=False)
        self._widenings = 0
        self._hangs: HangSearch | None = None
        self._looked_at = 0  # the hunt's steps at the last look for hangs
        self._look_steps = LOOK_STEPS
        self._last_step = inf

    def run(self, on_draft: Callable[[Result], None] | None = None) -> Result:
        """Walks until a property fails or a limit is hit.

        Raises UnsupportedError, and the errors of limits that are hit before the first walk.

        on_draft: gets the result before its counterexample is fully minimised.
        """
        # The walks must not depend on the capacities of earlier runs.
        if self.instance.model.capacities and not self.space:
            self._rebind({})
        try:
            return self._find_failure(on_draft)
        except STOPS as stop:  # while compiling
            if self.space is None:
                raise
            self.instance = self.space.exploration.instance
            return self._result.with_(stopped_by=name_stop(stop))
        finally:
            if self.space:
                self.space.close()

    def run_past_hang(self) -> Result:
        """Like `run`, but walks on for a while after a hang, as a flaw of safety weighs more."""
        result = self.run()
        instance = self.instance
        is_hang = any(prop.name == result.property for prop in instance.temporal)
        if not (is_hang and self.space and any(x.kind != "reachable" for x in instance.properties)):
            return result
        self.ignore_hangs()
        self._last_step = self.hunt.tally.steps + FURTHER_STEPS // self.space.step_cost
        self.hunt.until_saturated = True
        further = self.run()
        if further.trace is not None:
            return further
        self.instance = instance
        return result

    def ignore_hangs(self) -> None:
        """Further walks check neither liveness nor deadlocks."""
        assert self.space
        self.options = replace(self.options, deadlock=False, finds_hangs=False)
        self.space.exploration.deadlock = False

    def build_sample(self) -> Trace:
        """The trace of one long walk, if `hunt.deepest` has one."""
        assert self.space and self.hunt.deepest is not None
        return self.space.exploration.replay(self.hunt.deepest)

    def _find_failure(self, on_draft: Callable[[Result], None] | None) -> Result:
        """Hunts until there is a counterexample or the hunt ends, and deals with overflows.

        `hunt.search` returns the path of a walk that fails or overflows, and the next call repeats
        the run of that walk. An overflow widens the capacities if they may still grow. If not, the
        hunt is told to end overflowing walks silently. An overflow that comes even then has its run
        skipped.
        """
        hunt = self.hunt
        space = self.space = self.space or self._compile()
        while len(space.initial):
            path = hunt.search(space, lambda: self._is_spent() or self._is_look_due())
            self._record(space)
            if path is None:
                if not hunt.stopped_by and (hang := self._find_hang(space)) is not None:
                    return hang
                if hunt.is_paused and not (hunt.stopped_by or self._is_spent()):
                    continue
                return self._result.with_(stopped_by=hunt.stopped_by)
            result = self._report(space, path, on_draft)
            has_overflowed = widening.has_overflowed(result)
            if not has_overflowed and result.error_kind not in space.overflows:
                self.instance = space.exploration.reported
                return self._shorten(space, result)
            if has_overflowed and self._widen(widening.needed_capacities(self.instance, result)):
                self._hangs = None
                space.close()
                space = self.space = self._compile()
                # The estimate of distinct states and the steps to each predicate start again,
                # since the new code packs states and numbers predicates differently.
                hunt.tally.registers[:] = 0
                hunt.tally.least_steps[:] = f.NEVER
            elif hunt.settings.skips_overflows:
                # The machine code has taken this overflow for a failure, so its run is skipped.
                hunt.finished_runs += 1
                if self._is_spent():
                    return self._result
            else:
                hunt.settings = replace(hunt.settings, skips_overflows=True)
        return self._result.with_(message=NO_START)

    def _is_spent(self) -> bool:
        return self.hunt.tally.steps + self.hunt.tally.walks >= self._last_step

    def _is_look_due(self) -> bool:
        steps = self.hunt.tally.steps + self.hunt.tally.walks - self._looked_at
        return bool(self.instance.temporal) and steps >= self._look_steps

    def _find_hang(self, space: BitSpace) -> Result | None:
        hunt = self.hunt
        self._looked_at = hunt.tally.steps + hunt.tally.walks
        if not (self.options.finds_hangs and can_find_hangs(space.exploration)):
            return None
        self._hangs = self._hangs or HangSearch(space.exploration, hunt.settings, hunt.pace.end)
        edges = LOOK_EDGES * self._look_steps // LOOK_STEPS
        return self._hangs.look(hunt.sample_paths(space), edges, self._result)

    def _shorten(self, space: BitSpace, result: Result) -> Result:
        return result if self.hunt.stopped_by else space.exploration.shorten(result)

    def _compile(self) -> BitSpace:
        """Compiles the instance, after enlarging any capacity that its initial states exceed."""
        options = self.options
        max_memory = memory_limit(options.limits.setup_memory)
        with enforce_limits(self.hunt.pace.end, max_memory), reporting_unsupported():
            while True:
                try:
                    sample = partial(sample_initial, self.instance, options.seed)
                    return BitSpace(WalkingExploration(self.instance, options.deadlock, sample))
                except InitialOverflowError as overflow:
                    self._enlarge(overflow.needs)

    def _widen(self, needed: dict[str, int]) -> bool:
        """Enlarges the capacities and returns True, or returns False if they have grown enough.

        `needed` maps the name of each capacity that has overflowed to the size that it needs. A
        name with LOWER_PREFIX or UPPER_PREFIX is an end of a range of numbers, which may be
        negative. Any other limits the number of elements of a collection.
        """
        for name, size in needed.items():
            is_number = name.startswith((LOWER_PREFIX, UPPER_PREFIX))
            if abs(size) > (widening.MAX_MAGNITUDE >> 2 if is_number else MAX_ELEMENTS):
                return False
        if self._widenings == MAX_WIDENINGS:
            return False
        self._widenings += 1
        self._enlarge(needed)
        return True

    def _enlarge(self, needed: dict[str, int]) -> None:
        """Replaces `instance` by one with larger capacities.

        They are not cached, since the exhaustive search of `check` must not inherit them.
        """
        instance = self.instance
        capacities = {**instance.model.capacities, **widening.capacities_of(instance)}
        for name, size in needed.items():
            is_number = name.startswith((LOWER_PREFIX, UPPER_PREFIX))
            # A collection gets twice the need, and a number about its square, up to a limit.
            times = max(2, min(abs(size), (widening.MAX_MAGNITUDE >> 1) // abs(size or 1)))
            capacities = enlarge_capacities(capacities, {name: size}, times if is_number else 2)
        self._rebind(capacities)

    def _rebind(self, capacities: dict[str, int]) -> None:
        self.instance = widening.rebind(self.instance, capacities)

    def _record(self, space: BitSpace) -> None:
        """Puts the statistics into the result."""
        tally = self.hunt.tally
        witnesses = self._result.witnesses
        # `watched` has the `reachable` properties that the machine code looks for, by their bits.
        # For each that a walk has reached, `witnesses` keeps the fewest steps that this took.
        for bit, name in space.watched.items():
            if (steps := int(tally.least_steps[bit])) < witnesses.get(name, f.NEVER):
                witnesses[name] = steps
        self._result = tally.describe(self._result, space.actions, self.options.seed)
        reachable = [p.name for p in self.instance.properties if p.kind == "reachable"]
        remark = CUT_REMARK if self.hunt.settings.skips_overflows else ""
        assert self._result.swarm
        unwatched = tuple(name for name in reachable if name not in space.watched.values())
        self._result.swarm = replace(self._result.swarm, unwatched=unwatched, remark=remark)

    def _report(
        self, space: BitSpace, path: FailingPath, on_draft: Callable[[Result], None] | None
    ) -> Result:
        """Returns the result for a path that a walk has found. It minimises all but an overflow."""
        assert self._result.swarm
        result = self._result.with_(swarm=replace(self._result.swarm, found_steps=path.steps))

        def report_draft(draft: FailingPath) -> None:
            if on_draft and not widening.has_overflowed(reported := space.report(result, draft)):
                on_draft(reported)

        if not (path.is_overflow or space.exploration.draws.are_huge):
            path = self.hunt.minimise(space, path, report_draft)
        return space.report(result, path)


class CountedSwarm(InstanceSwarm):
    """Walks for `run` and `prove`, with a budget of work, so that a seed fixes their result.

    Each call of `run` returns a further failure. A full network is none, and only ends its walk.

    work: about the microseconds that the walks may take.
    adapt: changes the instance, again whenever it gets other capacities.
    """

    def __init__(
        self,
        instance: Instance,
        seed: int,
        work: int,
        deadlock: bool,
        end: float | None,
        adapt: Callable[[Instance], Instance] = lambda x: x,
    ) -> None:
        options = WalkOptions(seed, depth=COUNTED_DEPTH, deadlock=deadlock)
        self._change = adapt
        super().__init__(self._adapt(instance), options, Pace(end=end))
        self.work = work
        self.skips_choices = False  # has an action more choices than a walk tries?
        self.max_words = inf  # a larger state is not widened

    def run(self, on_draft: Callable[[Result], None] | None = None) -> Result:
        """Like that of any swarm, but raises KeyboardInterrupt."""
        result = self._result if self.space and self._is_spent() else super().run()
        self.hunt.finished_runs += 1
        if result.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        return result

    def _adapt(self, instance: Instance) -> Instance:
        return replace(self._change(instance), max_tries=MAX_TRIES)

    def set_weights(self, weights: dict[str, float]) -> None:
        """Further walks take these actions less often, or with the weight 0 never."""
        self.hunt.settings = replace(self.hunt.settings, weights=weights)
        self._hangs = None

    def ignore(self, name: str | None) -> None:
        """Further walks do not check this property, or for None no deadlocks."""
        assert self.space
        if name:
            self.instance = self.space.exploration.instance.without(name)
            self.space = self._hangs = None
        else:
            self.options = replace(self.options, deadlock=False)
            self.space.exploration.deadlock = False

    def sample_traces(self, steps: int) -> Iterator[Trace]:
        """Yields some of the walks so far, with this many steps in all."""
        space = self.space
        if space and len(space.initial) and steps:
            for rows in self.hunt.sample_paths(space, steps):
                yield space.exploration.replay(rows, steps)
                if (steps := steps - len(rows)) <= 0:
                    return
        if self.hunt.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt

    def _compile(self) -> BitSpace:
        with reporting_unsupported():
            layout = state_layout({name: var.type for name, var in self.instance.vars.items()})
        if layout.words > MAX_WORDS and not self._widenings:
            raise UnsupportedError("the states are too large")
        space = super()._compile()
        space.overflows += (ErrorKind.NETWORK_FULL,)
        drawn = (find_drawn_choices(x.body) for x in space.program.actions)
        self.skips_choices = any(prod(card(x.type) for x in each) > MAX_TRIES for each in drawn)
        # A step tries each action with all its parameters, and copies the state for each successor.
        tries = sum(min(1000, prod(card(t) for _, t in x.params)) for x in self.instance.actions)
        self._step_cost = max(2, (1 + space.words / 25) * (1 + tries / 150))
        self._look_steps = min(LOOK_STEPS, self._max_steps // 2)
        depth = min(COUNTED_DEPTH, max(MIN_DEPTH, self._max_steps // SLICE_WALKS))
        self.hunt.settings = replace(self.hunt.settings, depth=depth, run_steps=self._max_steps / 4)
        return space

    def _rebind(self, capacities: dict[str, int]) -> None:
        super()._rebind(capacities)
        self.instance = self._adapt(self.instance)

    def _widen(self, needed: dict[str, int]) -> bool:
        spent = self._widenings * COMPILING_WORK * len(self.instance.actions)
        # Walks that close for ever would fill any room, and each step would get slower.
        is_endless = self.instance.limits_backlog and NUMBERS in needed
        is_large = self.space is not None and self.space.words > self.max_words
        return spent <= self.work and not (is_endless or is_large) and super()._widen(needed)

    @property
    def _max_steps(self) -> int:
        return int(self.work / self._step_cost)

    def _find_hang(self, space: BitSpace) -> Result | None:
        if self.instance.temporal and self.options.finds_hangs:
            self.work -= 2 * self._look_steps
        return super()._find_hang(space)

    def _is_spent(self) -> bool:
        hunt = self.hunt
        steps = hunt.tally.steps + hunt.tally.walks + hunt.finished_runs * COUNTED_DEPTH
        patience = min(self._max_steps, 100 * hunt.tally.states)
        return steps >= self._max_steps or hunt.is_saturated(patience)

    def _report(self, space: BitSpace, path: FailingPath, on_draft: object) -> Result:
        assert self._result.swarm
        result = self._result.with_(swarm=replace(self._result.swarm, found_steps=path.steps))
        if not (path.is_overflow or space.exploration.draws.are_huge):
            shorter = space.report(result, self.hunt.shorten(space, path))
            if not any(step.action in self.hunt.settings.weights for step in shorter.trace or ()):
                return shorter
            path = FailingPath(path.rows[_skip_cycles(path.rows)], path.status, path.which)
        return space.report(result, path)

    def _shorten(self, space: BitSpace, result: Result) -> Result:
        return result  # a search would make all failures the same


def _skip_cycles(rows: Rows) -> list[int]:
    """The positions that remain of a path without its cycles. The last step stays as it is."""
    last_visit = {row.tobytes(): at for at, row in enumerate(rows[:-1])}
    kept = [-1]
    while kept[-1] < len(rows) - 2:
        kept.append(last_visit[rows[kept[-1] + 1].tobytes()])
    return [*kept[1:], len(rows) - 1]


def can_find_hangs(walks: WalkingExploration) -> bool:
    """Fairness depends on all steps of a state, and huge choices have too many."""
    return bool(walks.instance.temporal) and not walks.draws.are_huge


def find_hang(walker: NativeWalker, count: int, result: Result, end: float | None) -> Result:
    """The result of plain walks with a violation of liveness, if the first ones lead to one."""
    if not can_find_hangs(walker):
        return result
    walks = map(walker.list_rows, range(min(count, LOOK_WALKS)))
    paths = (rows for rows in walks for _ in range(TAILS))
    hangs = HangSearch(walker, WalkSettings(walker.seed, walker.depth, walker.weights), end)
    hang = hangs.look(paths, LOOK_EDGES, result)
    return result if hang is None else hang


def minimise(walker: NativeWalker, result: Result, end: float | None) -> Result:
    """The result of plain walks with a shorter counterexample, if local search finds one."""
    assert walker.failing_rows is not None
    space = BitSpace(walker)
    path = FailingPath(walker.failing_rows, f.STEP, 0)  # any path that is found replaces this one
    hunt = Hunt(WalkSettings(walker.seed, walker.depth, walker.weights), Pace(end=end))
    with closing(space):
        shorter = hunt.minimise(space, path)
    if shorter is path or result.trace is None or shorter.steps >= len(result.trace):
        return result
    cleared = result.with_(property=None, message="", place=None, error_kind=None)
    minimised = space.report(cleared, shorter)
    return result if widening.has_overflowed(minimised) else minimised
