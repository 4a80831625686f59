"""Plays the schedules of a race test, and tells bugs from failures that have another cause.

A race test calls the user's code from several threads, under a scheduler that lets one run at a
time and skips sleeps by moving the clocks ahead. A scenario says which calls each thread makes:
the first `prefix` calls one after another, and the rest concurrently. A schedule says how the
threads interleave, by deciding each choice of the thread that runs next. A `Run` is the outcome
of playing both. It has an `error`, or an `order` of the calls in which the spec explains them.

The runner, the shrinker and the systematic search all play through one `Searcher`, which installs
the patches and keeps what earlier runs have shown. A run that fails is not yet a bug of the code,
and `play` first rules out two other causes:

- The scheduler may have caused it, by skipping time that a server's clock did not skip, or by
  stopping or not knowing a thread that the code needs. `_confirm` tests these by playing a schedule
  again under other conditions. Such a failure gets a `Limit`, which has the reason and a remedy for
  the user. It is *excused*, and the verdict is inconclusive.
- The calls may have broken a precondition. If the spec disables `Take` on an empty queue, the code
  may have to wait there, or callers may have to avoid it. A *probe* makes that call alone. If it
  returns, the code does not treat the guard as a reason to wait, and the failure proves nothing.
"""

from __future__ import annotations

import inspect
import random
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from copy import copy
from dataclasses import replace
from types import ModuleType

from spectrace.core.interface.reports import Unchecked, Weight
from spectrace.drivers.aio.server_time import REAL_SECONDS
from spectrace.drivers.driver import MARKS
from spectrace.drivers.errors import DriverError, describe_exception, suggest
from spectrace.drivers.methods import list_members
from spectrace.drivers.player import Player
from spectrace.drivers.runner import SHRINK_SECONDS
from spectrace.races.adoption import ADOPTION, list_other_threads, release_threads
from spectrace.races.affinity import restoring_cpus
from spectrace.races.aliases import ALIASES
from spectrace.races.async_calls import AsyncRun
from spectrace.races.children import CHILDREN
from spectrace.races.clients import CLIENTS
from spectrace.races.clocks import CLOCKS, SKIPPED
from spectrace.races.files import FILES
from spectrace.races.findings import Findings, Limit
from spectrace.races.judge import MissingWait
from spectrace.races.lines import LineTracer
from spectrace.races.logs import LOGS
from spectrace.races.loops import LOOPS, shift_timers
from spectrace.races.memory.tracer import AccessTracer
from spectrace.races.playing import Run
from spectrace.races.primitives import PRIMITIVES
from spectrace.races.scenarios import Scenario, Scenarios
from spectrace.races.schedules import LONG_STREAK, NO_CALL, Point, Schedule
from spectrace.races.sockets import SOCKETS
from spectrace.races.sqlite import SQLITE
from spectrace.races.threads import ThreadRun
from spectrace.races.tracing import Tracer

PATCHES = (PRIMITIVES, ADOPTION, CLOCKS, SOCKETS, LOOPS, FILES, CHILDREN, SQLITE, CLIENTS, LOGS)
GRACE_SECONDS = 2.0  # for threads that were running before, to end a wait
PROFILED_CALLS = 8  # of each action, in which native extensions are looked for
# To look for writes that no patch sees is slow. So it is done in the first COUNTED_SCHEDULES
# schedules, and then in one of COUNTED_EVERY, which does not divide the schedules of a scenario.
COUNTED_SCHEDULES = 30
COUNTED_EVERY = 23
SHORT_PAUSES = 100  # schedules, after which every second one has a long pause
EVEN_DRAWS = (2, 4, 5)  # of every six random schedules, those whose preemptions are drawn evenly
MAX_PROBES = 20  # sequences that are tried to see whether a failure breaks a precondition
REPEATS = 2  # of an experiment, so that a sporadic failure does not pass for its outcome
SHORTER_SLEEPS = "shorten its sleeps and expiry times for the test"


class Searcher:
    """Plays schedules for one driver. Raises DriverError if that cannot be used with threads."""

    def __init__(self, player: Player, threads: int) -> None:
        self.player = player
        self.methods = methods = player.graph.methods
        self._driver = driver = methods.driver
        self._check_driver()
        actions = methods.spec.actions
        # The driver may declare what a guard means: that the call waits (`blocking`), or that
        # callers must avoid it (`preconditions`). The other actions are probed.
        self._blocking = methods.select("blocking", actions)
        preconditions = methods.select("preconditions", actions)
        if both := self._blocking & preconditions:
            raise self._error(f"`{both.pop().name}` is in `blocking` and in `preconditions`")
        callers = methods.spec.sorts[driver.callers] if driver.callers else ()
        self.scenarios = Scenarios(player.graph, threads, preconditions, callers)
        modules = [x.__name__ if isinstance(x, ModuleType) else x for x in driver.switch_in]
        self.tracer = self._make_tracer(modules)
        steps = [n for n, x in list_members(driver) if n == "perform" or hasattr(x, MARKS)]
        self.is_async = any(inspect.iscoroutinefunction(getattr(driver, n)) for n in steps)
        self.findings = Findings(modules)
        self.is_blocked = False
        """Has a limit come up that would make every further schedule slow or wrong?"""
        self._stopping: Run | None = None  # the last run that has passed and stopped a thread
        self.excused: Run | None = None
        """The first failure that may be due to a limit. It makes the run inconclusive."""
        self.most_skipped = 0.0
        """The most seconds by which skipped sleeps have put the date ahead of the real one."""
        self.stays_ahead = False
        """Does the code remember the time, so that the date must not go back?"""
        self._drawn = self._played = 0  # the numbers of random schedules, and of all schedules
        self._profiled: Counter[object] = Counter()  # action → its calls under the profiler
        # The most choices at which a call could be preempted in one run, by its key from
        # `_identify`. For a thread outside any call, the key is the thread's number.
        self._lengths: Counter[object] = Counter()
        self._has_tried_grace = False
        self._has_bug = False  # has a failure been repeated in real time?
        self.not_waiting: set[str] = set()
        """The actions whose guards may be preconditions, so that a failure proves nothing."""
        self._probes: dict[object, Run] = {}

    def _make_tracer(self, modules: list[str]) -> Tracer | None:
        return LineTracer(modules) if modules else None

    def measure_knowledge(self) -> object:
        """Returns a value that changes whenever a schedule has revealed new places to switch at."""
        findings = self.findings
        return findings.suspects_all_files, len(findings.blocking), findings.tries_locks

    def find_twins(self, run: Run) -> dict[int, int]:
        """Returns, for each caller with a *twin*, the choice at which that twin first runs.

        A twin is an earlier caller with the same call. Until it has begun, to choose the later
        caller would only mirror another schedule. Only `race`, the test without a spec, has twins;
        its subclass is in specless/orders.py.
        """
        return {}

    def _error(self, text: str, hint: str | None = None) -> DriverError:
        return DriverError(f"{self._driver.__name__}: {text}", hint)

    def _check_driver(self) -> None:
        driver, methods = self._driver, self.methods
        if methods.outputs:
            raise self._error("`threads` cannot be combined with `outputs`")
        for step in methods.spec.actions:
            if not (step.kind == "action" or step.is_switched_off or step in methods.skipped):
                text = f"with `threads`, only actions are taken, not the {step.kind} `{step.name}`"
                raise self._error(text, "list it in `skip`")
        if not _is_list(driver.switch_in, str | ModuleType):
            raise self._error("`switch_in` must be a list of modules or their names")
        if not _is_list(driver.clients, object) or not all(map(callable, driver.clients)):
            raise self._error("`clients` must be a list of functions that return context managers")
        if not (isinstance(driver.aborts, tuple) and _is_list(driver.aborts, type)):
            raise self._error("`aborts` must be a tuple of classes of exceptions")
        if not _is_list(driver.allowed_errors, type):
            raise self._error("`allowed_errors` must be a tuple of classes of exceptions")
        if not (isinstance(driver.patience, int | float) and driver.patience >= 0):
            raise self._error("`patience` must be a number of seconds")
        if driver.callers is not None and driver.callers not in list(methods.spec.sorts):
            text = f"`callers` is {driver.callers!r}, but {methods.spec.name} has no such sort"
            raise self._error(text, suggest(driver.callers, methods.spec.sorts))

    @contextmanager
    def patching(self) -> Iterator[None]:
        """A context in which schedules can be played, since locks, clocks and I/O are patched."""
        runtime = self.player.runtime
        runtime.background.follows_threads = False
        # The aliases come first, since the runtime hides all objects from the garbage collector.
        with ALIASES, runtime, restoring_cpus(), ExitStack() as stack:
            for context in PATCHES:
                stack.enter_context(context)
            if self.tracer:
                stack.enter_context(self.tracer.monitoring())
            for client in self._driver.clients:
                try:
                    stack.enter_context(client())
                except Exception as error:
                    text = f"a function in `clients` fails with {describe_exception(error)}"
                    hint = "it takes no argument, and returns a context manager"
                    raise self._error(text, hint) from error
            stack.callback(self._release)
            self._patches = stack
            yield

    def trace_accesses(self) -> None:
        """Lets threads also switch where their accesses to memory conflict, as in `race`."""
        self.tracer = AccessTracer(None)
        self._patches.enter_context(self.tracer.monitoring())
        self.findings.sees_all_accesses = True

    def _release(self) -> None:
        """Sets the timers of older event loops back to real time, and frees the parked threads.

        A thread is *parked* if it outlives a schedule, as the workers of a pool do.
        """
        for loop in self.findings.loops:
            shift_timers(loop, -SKIPPED.monotonic)
        release_threads(self.findings.parked)

    def _play(
        self, scenario: Scenario, schedule: Schedule, grace: float = 0.0, is_ahead: bool = False
    ) -> Run:
        """Plays a schedule, without looking into a failure.

        grace: the real seconds that threads outside the scheduler get to end a wait.
        is_ahead: the date begins where earlier schedules have left it.
        """
        tracer = self.tracer
        if not isinstance(tracer, AccessTracer):
            return self._play_once(scenario, schedule, grace, is_ahead)
        schedule.max_streak = LONG_STREAK  # the tracer notices most threads that spin
        # A preempted thread waits for all others, so one preemption lets a whole request pass it.
        schedule.defers_preempted = True
        with tracer.watching(schedule.forced):
            run = self._play_once(scenario, schedule, grace, is_ahead)
        if run.is_hanging and tracer.is_needed and not run.recording:
            with tracer.recording_all():  # it may spin at a site that is no switch yet
                return Searcher._play(self, scenario, Schedule(schedule.taken), grace, is_ahead)
        # So far the calls were tasks of one loop, which need no tracing. This run has had a thread.
        if run.has_threads and not tracer.is_needed:
            tracer.is_needed = tracer.has_new_path = True
        return run

    def _play_once(
        self, scenario: Scenario, schedule: Schedule, grace: float, is_ahead: bool
    ) -> Run:
        findings = self.findings
        actions = [input.signature for _, input in scenario.calls]
        fewest = min(map(self._profiled.__getitem__, actions), default=0)
        findings.is_profiling = fewest < PROFILED_CALLS
        if findings.is_profiling:
            self._profiled.update(actions)
        self._played += 1
        is_counted = self._played <= COUNTED_SCHEDULES or self._played % COUNTED_EVERY == 0
        kind = AsyncRun if self.is_async else ThreadRun
        run = kind(self.player, scenario, schedule, self.tracer, findings, grace, is_counted)
        # `SKIPPED.wall` is how far the date is ahead of the real one. It grows as the run skips
        # sleeps.
        SKIPPED.set_date(self.most_skipped if is_ahead or self.stays_ahead else 0.0)
        SKIPPED.server = findings.clock
        findings.clock.begin_run(is_date_ahead=SKIPPED.wall > 0)
        try:
            run.play()
        finally:
            findings.is_profiling = False
        findings.clock.cause = findings.clock.find_cause()
        for (thread, call), length in schedule.lengths.items():
            worker = thread if call == NO_CALL else self._identify(scenario, call)
            self._lengths[worker] = max(self._lengths[worker], length)
        self.most_skipped = max(self.most_skipped, SKIPPED.wall)
        return run

    def fails(self, scenario: Scenario, is_ahead: bool = False) -> bool:
        """Does the scenario fail in the schedule without forced switches?"""
        return self._play(scenario, Schedule(), is_ahead=is_ahead).error is not None

    def _play_in_real_time(self, failure: Run) -> Run:
        """Replays a failure with real sleeps, since a server's clock may have fallen behind.

        The result is one of these:

            the replay, which fails    a bug; but it has a `limit` if sleeps were skipped even so
            the replay, which passes   skipped time is the cause, as the failure returns with it
            `failure` with a `limit`   the replay passes, but the failure is sporadic
        """
        findings, clock = self.findings, self.findings.clock
        statement = clock.find_cause(can_try=SKIPPED.wall < REAL_SECONDS and not self._has_bug)
        if not statement:
            return failure
        # Sleeps really pass as long as there is a cause, and they fit into `real_seconds`.
        known, left = clock.cause, findings.real_seconds
        clock.cause, findings.real_seconds = statement, REAL_SECONDS
        run = self._replay(failure)
        self._list_skipped_time()
        findings.real_seconds = 0
        # If the date is ahead even now, the sleeps did not fit into REAL_SECONDS.
        if run.error is not None and SKIPPED.wall:
            reason = f"sleeps too long for the server's clock in `{statement}`"
            run.limit = Limit(reason, SHORTER_SLEEPS, True)  # True: it ends the search
        elif run.error is None and not all(self._replay(failure).error for _ in range(REPEATS)):
            reason = f"has failed in a schedule that does not repeat, perhaps for `{statement}`"
            failure.limit = Limit(reason, SHORTER_SLEEPS, True)
            return failure
        elif run.error is not None:  # so a mere stamp need not slow the shrinking down
            self._has_bug, clock.cause = True, known
        findings.real_seconds = left
        return run

    def _list_skipped_time(self) -> None:
        """Adds a gap if the last run has skipped time although a server's clock matters."""
        if SKIPPED.wall and (statement := self.findings.clock.cause):
            reason = "skipped time was not applied to the server's clock, which matters in"
            self.findings.omit(
                Unchecked.CLOCK,
                "server",
                f"{reason} `{statement}`",
                SHORTER_SLEEPS,
                weight=Weight.GAP,
            )

    def _excuse(self, run: Run) -> None:
        """Turns a failure with a `limit` into an inconclusive verdict that still shows it."""
        assert run.limit
        self.findings.add_limit(run.limit.reason, run.limit.remedy)
        self.is_blocked |= run.is_hanging or run.limit.is_final
        self.excused = self.excused or copy(run)
        run.error = run.order = None

    def play(self, scenario: Scenario, schedule: Schedule) -> Run:
        """Plays a schedule, and repeats it with its accesses recorded if it has taken a new path.

        To record is slow, so not every schedule is. But a new path may have conflicts that call for
        new switches.
        """
        run = self._play_and_confirm(scenario, schedule)
        has_new_path = isinstance(self.tracer, AccessTracer) and self.tracer.has_new_path
        if run.order and not run.error and has_new_path:
            again = self.repeat_recorded(run.scenario, run.schedule.taken)
            return again if again.error else run
        return run

    def repeat_recorded(self, scenario: Scenario, forced: Mapping[Point, int]) -> Run:
        assert isinstance(self.tracer, AccessTracer)
        with self.tracer.recording_all():
            return self._play_and_confirm(scenario, Schedule(forced))

    def _play_and_confirm(self, scenario: Scenario, schedule: Schedule) -> Run:
        """Plays a schedule, and clears its error if the code may not be at fault.

        A run that has neither an `error` nor an `order` broke a precondition, or met a limit.
        """
        was_known = self.findings.clock.cause
        run = self._play(scenario, schedule)
        if self.findings.clock.cause != was_known and SKIPPED.wall and run.error is None:
            run = self._replay(run)  # it has skipped time before it was known that this matters
        run = self._confirm(run)
        if run.limit:
            self._excuse(run)
        elif run.error is None:
            self._stopping = run if run.stopped else self._stopping
        elif not run.is_hanging and self._breaks_precondition(run):
            run.error = run.order = None
        else:
            self.findings.real_seconds = SHRINK_SECONDS  # so that its replays can sleep as it did
        return run

    def _replay(self, run: Run, grace: float = 0.0) -> Run:
        """Plays the scenario of a run again, with the same switches between threads."""
        return self._play(run.scenario, Schedule(run.schedule.taken), grace)

    def _confirm(self, run: Run) -> Run:
        """Tests whether the scheduler has caused a failure, and returns the run that counts.

        That is `run` or a replay, and it has a `limit` if the scheduler may be at fault. Four
        suspicions are tested in turn: a server's clock has missed skipped time; a call that hangs
        would also hang without concurrency; the code needs a thread that was stopped after an
        earlier run; it waits for a thread that the scheduler does not control.
        """
        findings = self.findings
        if SKIPPED.wall and run.error is not None and not run.is_hanging:
            run = self._play_in_real_time(run)
        else:
            self._list_skipped_time()
        # A hang that recurs when all calls are made one after another is reported in that form.
        if run.is_hanging and run.limit and not run.limit.is_final:
            alone = self._play(replace(run.scenario, prefix=len(run.scenario.calls)), Schedule())
            return alone if alone.is_hanging else run
        if run.error is None or run.is_hanging or run.limit:
            return run
        # The code may miss a thread that was stopped at the end of an earlier run. The sign is that
        # this earlier run, which passed, fails when it is replayed, and leaves fewer threads to
        # stop.
        earlier, self._stopping = self._stopping, None
        again = earlier and self._replay(earlier)
        if earlier and again and again.error and len(again.stopped) < len(earlier.stopped):
            reason = f"needs `{earlier.stopped[0]}`, which was stopped after an earlier schedule"
            run.limit = Limit(reason, "start it in each `setup`, or before the run", True)
        # The code may wait for a thread that the scheduler could not take over. Once in a test,
        # such threads get real time to end the wait, which `was_helped` reports.
        if not self._has_tried_grace and list_other_threads(findings.parked):
            self._has_tried_grace = True
            if self._replay(run, GRACE_SECONDS).was_helped:
                reason = f"waits for a thread that is not scheduled, in {run.describe_waiting()}"
                run.limit = Limit(reason, "start that thread in `setup`", True)
        return run

    def repeat(self, scenario: Scenario, forced: Mapping[Point, int]) -> Run:
        """Plays the schedule that has these exceptions to the usual order, and no random ones.

        Usually a thread runs until it waits. `forced` maps a choice to the thread that runs
        instead.
        """
        return self.play(scenario, Schedule(forced))

    def play_random(self, scenario: Scenario, rng: random.Random, count: int) -> Iterator[Run]:
        """Plays up to `count` random schedules, whose preemptions are drawn in two ways.

        A toss of a coin at each point finds races that need many switches. A few points that are
        drawn evenly from the whole calls find late ones.
        """
        points = 10  # the choices of the previous schedule; at first a guess
        for number in range(count):
            # This is the probability of a preemption at each choice. Long calls need few switches,
            # at any of their points, so two of the values aim at about 4 and 2 in the whole run.
            chance = rng.choice((0.5, 0.2, min(0.5, 4 / points), min(0.2, 2 / points)))
            self._drawn += 1
            # A preempted thread stays paused for so many choices, which lets whole calls pass it.
            pause = 2 * points if self._drawn > SHORT_PAUSES and self._drawn % 2 else 0
            targets = self._draw_targets(scenario, rng) if number % 6 in EVEN_DRAWS else None
            run = self.play(scenario, Schedule(None, rng, chance, pause, targets))
            yield run
            points = len(run.schedule.options)
            if not points:  # without a choice, there is no other schedule
                return

    def _identify(self, scenario: Scenario, call: int) -> object:
        """Returns a key that is the same for calls which are expected to be equally long."""
        return scenario.calls[call][1].signature

    def _draw_targets(self, scenario: Scenario, rng: random.Random) -> set[Point]:
        """Draws up to three preemptions, evenly from the longest runs of the calls so far.

        Each is a thread, the position of its call in the scenario (or NO_CALL), and the number of a
        choice within that call.
        """
        lengths = {(x, NO_CALL): n for x, n in self._lengths.items() if isinstance(x, int)}
        for call in range(scenario.prefix, len(scenario.calls)):
            lengths[scenario.calls[call][0], call] = self._lengths[self._identify(scenario, call)]
        if not any(lengths.values()):
            return set()
        # A schedule without preemptions shows how long the calls are when nothing cuts them short.
        count = rng.choice((0, 1, 1, 1, 2, 2, 2, 3, 3, 3))
        workers = rng.choices(list(lengths), list(lengths.values()), k=count)
        return {(*worker, rng.randint(1, lengths[worker])) for worker in workers}

    def _breaks_precondition(self, run: Run) -> bool:
        """May a run have failed only because a call was made where the spec disables it?

        A guard may be a precondition if the code does not wait there even when called alone. Code
        that raises there does check the guard, so that explains only an exception.
        """
        if not run.calls:
            return False
        aborted = [position for position, call in run.calls.items() if call.is_aborted]
        unbegun = [i for i in range(len(run.scenario.calls)) if i not in run.calls]
        scenario = run.scenario.without(*aborted, *unbegun)
        # The spec takes the remaining calls in every order. `is_excluded` says that some order
        # leaves the spec's bound or breaks a declared precondition. `disabled` has sequences of
        # calls whose last one the spec disables. Each item of `calls` is a pair of a thread and its
        # input.
        orders = self.scenarios.explore(scenario, run.starts)
        if orders.is_excluded:
            return True
        sequences = [x for x in orders.disabled if x.calls[-1][1].signature not in self._blocking]
        for sequence in sequences[:MAX_PROBES]:
            probe = self._probe(sequence)
            last = probe.calls.get(len(sequence.calls) - 1)
            returns = isinstance(probe.error, MissingWait)  # a disabled call has returned
            if last and (returns or (probe.has_raised and run.has_raised)):
                self.not_waiting.add(last.input.name)
                return True
        return False

    def _probe(self, sequence: Scenario) -> Run:
        """Plays a sequence of calls without concurrency, or recalls the run if it has been
        played."""
        key = (sequence.start, sequence.calls)
        if key not in self._probes:
            self._probes[key] = self._play(sequence, Schedule())
        return self._probes[key]


def _is_list(value: object, kind: object) -> bool:
    return isinstance(value, list | tuple) and all(isinstance(x, kind) for x in value)  # type: ignore[arg-type]
