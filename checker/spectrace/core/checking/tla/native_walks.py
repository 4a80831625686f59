r"""Plain random walks through a TLA+ model by machine code, as TLC's simulation takes them.

Plain walks each begin in an initial state, unlike those of a swarm (swarm.py). They are not
stored: to show or confirm one, it is repeated from its number, and the reference evaluator follows
it (sampling.py). Each step tries ground actions (`instances`) in random order until one is enabled.
A ground action has values for the quantifiers around it, as in `Send(n1)`.

A walk usually chooses among all initial states, and among all successors of a ground action. For
`x \in [1..20 -> 1..20]` these are too many to list. Then the model is compiled again to *draw*: its
choices are tried in random order, up to the first that succeeds. `draws_start` does so for the
initial predicate, and `draws_values` for the steps. The result warns if either was forced.

The `Simulator` (engines/native/tla/simulator.py) has a *walker* for each thread. Of n walkers,
number i takes the walks i, i + n, and so on. A walker's `q` is an array of settings and counters,
whose indices are in `fields`. Its `bank` has its own registers for `TLCSet` and `TLCGet`.

The mode "weighted" is that of `simulate`: it chooses an action by weight, and then its arguments.
"simulate" and "generate" are those of `spectrace tlc`, in which all ground actions are equally
likely. "generate" always draws.
"""

from __future__ import annotations

import time
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from spectrace.core.base.deadline import MemoryLimitExceeded, enforce_deadline
from spectrace.core.base.exits import StopCause
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.base.stops import STOPS, name_stop
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.tla.periodic import PeriodicCheck
from spectrace.core.checking.tla.sampling import Replay
from spectrace.core.checking.walk_options import NO_START, TOO_WIDE, UNLISTED_START, WalkOptions
from spectrace.core.engines.native.kernels.walks import tla_fields as fields
from spectrace.core.engines.native.swarm.walker import scale_weights
from spectrace.core.engines.native.tla.heap import TOO_MANY_ATOMS, NotCompilable, Unrepresentable
from spectrace.core.engines.native.tla.machine import limit_threads
from spectrace.core.engines.native.tla.simulator import MAX_INITIAL, Simulator, TooWide
from spectrace.core.engines.native.tla.slowness import describe_slowness
from spectrace.core.engines.native.tla.walker import STATISTIC, WalkMachine
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.models.search import Path
from spectrace.core.models.tla.machine import TlaMachine
from spectrace.core.system.memory import available_memory
from spectrace.core.tla.effects import list_effects, uses_register
from spectrace.core.tla.replay import Behaviour, Inspector, ReplayError, is_level, rehearse
from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Step
from spectrace.core.tla.semantics.sampling import Instance, group_instances
from spectrace.core.tla.semantics.terms import Kind, Level, conjuncts

if TYPE_CHECKING:
    from spectrace.core.checking.tla.early_liveness import WalkLiveness

HEAP_BYTES = 1 << 30  # for each thread; only the initial states and single steps need so much
UNLIMITED = 1 << 62
# With more successors of one instance, the walks begin again and draw values.
MAX_WIDTH = {"weighted": 1 << 12, "simulate": 1 << 18}


class PlainWalks:
    """The plain walks of a model. Call `run` once, and then read `result`.

    inspector: has the model and its reference evaluator.
    end: the time limit, as a time of `perf_counter`.
    liveness: checks temporal properties on finished walks, which it fetches with `take_unchecked`.
    The walks pause for it whenever it is due.
    """

    def __init__(
        self,
        inspector: Inspector,
        options: WalkOptions,
        end: float | None,
        liveness: WalkLiveness | None,
    ) -> None:
        self.result = Result(Verdict.UNKNOWN, exhaustive=False)
        self.count = 0
        """The walks that were begun."""
        self._inspector = inspector
        self._evaluator = inspector.evaluator
        self._options = options
        self._end = end
        self._liveness = liveness
        self._taken = 0  # the walks that were passed to `liveness`
        # Replays run on a copy of the evaluator that prints nothing, since the walk itself has
        # already had its effects.
        self._machine = TlaMachine(self._evaluator.copy(quiet=True))
        self._replay = Replay(self._machine, options)
        self._first_registers = dict(self._evaluator.context.registers)
        # A model is repeatable if a state and its depth decide everything, and neither chance nor
        # registers. An effect is a call of an operator such as `Print`, `TLCGet` or `TLCSet`.
        self._is_repeatable = inspector.is_repeatable()
        self._effects = list_effects(inspector.model.list_searched_terms())
        self._simulator: Simulator | None = None

    @with_deep_stack
    def run(self) -> None:
        """Takes the walks in machine code, and records them in `result`.

        It returns if no walk has failed; a limit or Ctrl-C only sets `result.stopped_by`. Machine
        code tells only that a walk has failed, so the reference evaluator follows that walk and
        raises the failure: WalkFailure, or EvaluationError for the initial predicate. If it finds
        nothing wrong, the two disagree, which is a ReplayError.

        Raises NotCompilable if machine code cannot run the model.
        """
        started = time.process_time()
        with self._evaluator.session():
            try:
                is_start_correct = self._simulate()
            except STOPS as stop:
                is_start_correct = True
                self.result.stopped_by = name_stop(stop)
            if simulator := self._simulator:
                self._record(simulator)
                context = self._evaluator.context
                # The evaluator takes over the final registers of all threads, the first as its own.
                banks = [dict(walker.bank) for walker in simulator.walkers]
                context.registers, *context.other_registers = banks
                seconds = time.process_time() - started
                slowness = describe_slowness(simulator.machine, seconds)
                self.result.advice = self.result.advice or slowness
                # The replay of a failure raises it, and so does not return.
                if not is_start_correct:
                    self._replay.follow(None, simulator.listing)
                if simulator.failure:
                    self.result.stopped_by = None
                    self.count = simulator.failure.walk + 1
                    self.replay(simulator.failure.walk, confirms=True)
                    raise ReplayError("it cannot be repeated")

    def _simulate(self) -> bool:
        """Compiles and walks, and does so again with drawing if there is too much to list.

        Returns False if the listing of the initial states has failed.
        """
        draws_start = self._has_huge_start()
        draws_values = self._options.mode == "generate"
        while True:
            with enforce_deadline(self._end):
                simulator = self._simulator = self._compile(draws_start, draws_values)
            is_prepared = False
            try:
                if is_prepared := simulator.prepare():
                    self._walk(simulator, draws_start)
                return is_prepared
            except TooWide, MemoryLimitExceeded:
                # The phase that was too large, the steps or the initial states, draws next time. If
                # it has drawn already, nothing helps.
                if draws_values if is_prepared else draws_start:
                    raise
                draws_start |= not is_prepared
                draws_values |= is_prepared

    def _has_huge_start(self) -> bool:
        r"""Does the form of the initial predicate show that it has too many states to list?

        It multiplies the sizes of the constant sets in conjuncts `x \in S`. Any conjunct other
        than a first `x \in S` or `x = e` for a variable may filter the states. Then the answer is
        False, and the listing has to be tried.
        """
        size = 1
        assigned = set()
        for term in conjuncts(self._machine.model.init) if self._machine.model.init else ():
            if term.kind not in (Kind.IN, Kind.EQUAL) or term.operands[0] in assigned:
                return False
            name, domain = term.operands
            if name.kind is not Kind.VARIABLE:
                return False
            assigned.add(name)
            if term.kind is Kind.IN and domain.level is Level.CONSTANT:
                with suppress(EvaluationError):
                    size *= sets.cardinality(self._evaluator.evaluate(domain))
        return size > MAX_INITIAL

    def _compile(self, draws_start: bool, draws_values: bool) -> Simulator:
        """Returns a new simulator for the model, and notes in `result` what drawing leaves out."""
        options = self._options
        init = self._machine.model.init
        if init is None:
            raise NotCompilable("the model has no states")
        is_weighted = options.mode == "weighted"
        # The effects whose order matters, such as output and registers. `TLCGet("level")` and
        # random draws do not depend on other walks.
        ordered = [x for x in self._effects if not is_level(x) and "!Random" not in x.data]
        # With such effects, `simulate` uses one thread, which keeps them in order. `spectrace tlc`
        # uses the threads that were asked for, as TLC does with its workers.
        threads = 1 if is_weighted and ordered else limit_threads(options.threads)
        memory = options.limits.max_memory or min(HEAP_BYTES * threads, available_memory() // 2)
        try:
            groups = group_instances(self._evaluator, is_weighted, draws_values)
            start = Instance("Init", init, {}, draws_start)
            machine = WalkMachine(self._evaluator, start, groups, memory, threads)
        except EvaluationError, Unrepresentable:
            raise NotCompilable("the actions cannot be listed") from None
        # The successors of an instance are limited only if `_simulate` can begin again with
        # drawing. A second start would write the spec's files twice.
        may_restart = not (draws_values or self._inspector.writes_files())
        settings = {
            # Machine code takes the seed as a signed 64-bit number.
            fields.SEED: (options.seed + 2**63) % 2**64 - 2**63,
            fields.WEIGHTS: scale_weights([options.weights.get(name, 1.0) for name in groups]),
            fields.MAX_DEPTH: min(options.depth, UNLIMITED),
            fields.MAX_WIDTH: MAX_WIDTH[options.mode] if may_restart else UNLIMITED,
            fields.DRAWS_VALUES: draws_values,
            fields.SKIPS_STUTTERING: is_weighted and self._is_repeatable,
        }
        is_too_wide = draws_values and options.mode != "generate"
        # Each warning is included if its flag is true.
        self.result.warnings = [UNLISTED_START] * draws_start + [TOO_WIDE] * is_too_wide
        self.result.omissions = [  # intended, since a simulation is meant to take a sample
            NotChecked(Unchecked.STATES, "states", text, "use `check`", Weight.NOTE, Cause.LIMIT)
            for text in self.result.warnings
        ]
        self._taken = 0
        # May a walk depend on the earlier ones of its thread? Then repeating it repeats those too.
        inherits = any(uses_register(term) or term.data == "TLC!TLCGet" for term in ordered)
        return Simulator(machine, settings, threads, inherits, self._end)

    def _walk(self, simulator: Simulator, draws_start: bool) -> None:
        """Runs rounds of walks, until `options.traces` are done or something ends them.

        A round is a batch of walks, after which all threads stand still. Only then can Python
        report progress, check liveness, and evaluate the configuration's `_PERIODIC` expression.

        A failure is left in `simulator.failure`. The spec can also exit, that is, end the
        simulation with `TLCSet("exit", TRUE)`.
        """
        options = self._options
        liveness = self._liveness
        periodic = PeriodicCheck(self._evaluator)
        self._evaluator.statistics.distinct_initial = simulator.initial_count
        has_start = draws_start or simulator.initial_count > 0
        while has_start and simulator.finished != options.traces and not simulator.has_exited:
            if options.limits.max_memory and simulator.machine.heap.has_too_many_atoms:
                self.result.stopped_by = StopCause.MEMORY
                self.result.advice = TOO_MANY_ATOMS
                return
            simulator.run_round(options.traces)
            if simulator.failure:
                return
            self._record(simulator)
            # If the initial state is drawn, only a round shows whether there is one.
            has_start = self.count > 0
            if options.progress:
                options.progress(self.count, self.result.transitions)
            if liveness and liveness.is_due() and liveness.pause(self.take_unchecked):
                return
            with simulator.walkers[0].bank.lend(self._evaluator):
                periodic.evaluate_if_due()
            if periodic.is_exit_requested:
                return
        if not has_start:
            self.result.message = NO_START

    def _record(self, simulator: Simulator) -> None:
        """Copies the totals of all threads to `count`, `result` and the evaluator's statistics."""
        result = self.result
        context = self._evaluator.context
        # TAKEN has the number of walks, and then the number of steps of each action. ENABLED, in
        # the same layout, flags an action that had successors but none that could be taken, such as
        # only stuttering ones. Such an action counts as fired once.
        self.count, *taken = simulator.add_up(fields.TAKEN)
        counts = zip(simulator.machine.actions, taken, simulator.add_up(fields.ENABLED)[1:])
        result.fired = {name: times or min(enabled, 1) for name, times, enabled in counts}
        result.transitions = sum(taken)
        result.depth = max(int(walker.q[fields.LONGEST]) for walker in simulator.walkers)
        context.statistics.traces = self.count
        context.statistics.generated = simulator.count_generated()
        context.exit_requested |= simulator.has_exited

    @with_deep_stack
    def replay(self, number: int, confirms: bool = False) -> Path:
        """Repeats the walk with this number, and returns it with the reference evaluator's steps.

        With `confirms`, an initial state that machine code has listed is confirmed too.
        """
        simulator = self._simulator
        assert simulator
        with rehearse(self._evaluator):
            # `rehearse` suppresses printing and writing. The registers are those at the start of
            # the walk. A move is one step: the instances tried, and the state reached (None if the
            # step has failed).
            registers, moves = simulator.repeat(number)
        context = self._machine.evaluator.context
        with self._machine.session():
            path = None
            # If the initial states were listed, the first move only names one of them.
            if simulator.initial_count:
                state = moves.pop(0).state
                assert state
                path = Path(self._machine.make_state(state))
                if confirms:
                    context.registers = dict(self._first_registers)
                    self._replay.confirm_listed(replace(simulator.listing, state=state))
            context.registers = registers
            # `TLCGet` must give the replay the statistics that the machine code saw in this walk.
            # There, "diameter" counts the walks of the thread, from 1.
            statistics = context.statistics
            statistics.traces = number + 1
            statistics.diameter, statistics.worker = divmod(number, len(simulator.walkers))
            statistics.diameter += 1
            statistics.generated = registers[STATISTIC + "generated"]
            for move in moves:
                statistics.started = time.monotonic() - registers[STATISTIC + "duration"]
                path = self._replay.follow(path, move)
        assert path
        return path

    @with_deep_stack
    def take_unchecked(self) -> Behaviour | None:
        """Returns the next finished walk that `liveness` has not had yet, or None.

        The walk is repeated in machine code only, so its steps have states but no actions. It is up
        to the liveness check to replay a lasso that it finds.
        """
        simulator = self._simulator
        # A walk in which the spec has exited is not among the `finished` ones, but is checked too.
        if not simulator or self._taken >= min(
            self.count, simulator.finished + simulator.has_exited
        ):
            return None
        self._taken += 1
        with rehearse(self._evaluator):
            moves = simulator.repeat(self._taken - 1)[1]
        states = [move.state for move in moves if move.state]
        return Behaviour(states[0], tuple(map(Step, states[1:]))) if states else None
