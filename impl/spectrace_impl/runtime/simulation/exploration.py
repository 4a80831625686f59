"""Lets the checker look for a failure before the timed run, and the nodes replay what it finds.

A timed run starts once and keeps one pace, while most flaws need a certain order of a few dozen
steps. The compiled walks of `simulate --swarm` try a million steps in the time of one run. They
walk the instance, and then copies with what the settings and `--faults` change in it. A
counterexample counts once it keeps the stated timers (timing.py), and fails on the nodes too.
One that no node can show, such as a forgery, is reported as the checker has found it.

The walks tend to the same short counterexample, so one that is dismissed could hide another. They
are therefore repeated without its cause (`_search`).

Work is counted, in rounds, so a seed gives the same verdict on every machine.
"""

from __future__ import annotations

import random
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from spectrace.core.interface.errors import BindError, UnsupportedError
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, find_declared
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    perf_counter,
)
from spectrace.core.interface.search import (
    CountedSwarm,
    Result,
    Trace,
    Verdict,
    deliver_late,
    find_idle_states,
    find_revived,
)
from spectrace.core.interface.spec import (
    Fairness,
    FaultDecl,
    Instance,
    NetworkKind,
    SpecReport,
    Value,
    bind,
    find_declaration,
    ir,
    types,
)
from spectrace_impl.local_instance import find_wide_initials
from spectrace_impl.records.account import USE_CHECK, describe_gaps
from spectrace_impl.records.faults import read_budgets
from spectrace_impl.runtime.account import list_uncrashable
from spectrace_impl.runtime.goals import DEADLOCK
from spectrace_impl.runtime.protocol import UNBOUNDED
from spectrace_impl.runtime.simulation.hangs import HangJudge, with_fair_timers, with_obligations
from spectrace_impl.runtime.simulation.outcome import Exploration
from spectrace_impl.runtime.simulation.player import Player
from spectrace_impl.runtime.simulation.replay import Replay
from spectrace_impl.runtime.simulation.result import BY_TIMERS
from spectrace_impl.runtime.simulation.short_run import BiasedRun, ShortRun
from spectrace_impl.runtime.simulation.simulator import Simulator
from spectrace_impl.runtime.simulation.timing import Schedule, Timing
from spectrace_impl.runtime.simulation.traces import add_failing_step, judge_end, still_fails

# What one round may do:
WALK_WORK = 10_000  # about microseconds, in the instance itself
COPY_WORK = 2_000  # and in each copy
REPLAYED_STEPS = 1  # of passing walks
SHORT_STEPS = 15  # of short runs
HISTORY_STEPS = 70  # instead, if the replies to a spec's own requests have to be linearizable

MIN_ROUNDS = 15  # for short runs; fewer would pay for only one or two
SHORT_LENGTHS = (50, 120, 200)  # steps
TRY_WORK = 150_000  # to shorten and replay a counterexample
MAX_DISMISSED = 6  # counterexamples to one property; then the walks go on without it
SELDOM = 0.001  # the weight of a time-out that is meant to happen when nothing else can
UNFITTED = "was neither fitted to the stated timers nor ruled out by them"
MAX_NODES = 16  # more take too long to compile
MAX_INITIAL = 400_000  # values of a variable in all nodes; the walks would list them
LIFTED = 64  # walks keep the instance's size in place of so large a one of the settings
GROWTH = ((2, 1), (2, 2), (1, 1), (1, 2))  # times and plus, for such a size; the first that binds
EXTRA_FAULTS = ir.Const(types.INT, 2)  # crashes of a process, or breaks, if the instance has none
GUARD_SECONDS = 120  # and one more for each round; a stop by the clock is a gap


class Explorer:
    """Explores for one simulation.

    sizes, declared: those that the user has given, and the patterns of `not_checked`.
    keywords: those of the timed run's `Simulator`.
    """

    def __init__(
        self,
        player: Player,
        timing: Timing,
        sizes: Mapping[str, Value],
        keywords: Mapping[str, Any],
        rounds: int,
        declared: Sequence[str],
    ) -> None:
        self.summary = Exploration(rounds)
        self.hangs = HangJudge(player, self.summary, declared)
        self._delayed: set[str] = set()  # the actions that had to wait in a dismissed trace
        self._player = player
        self._plan = player.plan
        self._sizes = dict(sizes)
        self._declared_sizes: dict[str, Value] = {}
        self._bind_byzantine: Callable[[], Instance] | None = None  # if the instance has that fault
        self._keywords = keywords
        self._timing = timing
        self._declared = declared
        self._end = perf_counter() + GUARD_SECONDS + rounds

    def find_failure(self) -> Simulator | None:
        """Returns the cluster that has failed. A hang is only noted, as a violation comes first."""
        summary = self.summary
        failed = None
        try:
            for number, (instance, may_hang) in enumerate(self._list_instances()):
                if failed := self._search(instance, COPY_WORK if number else WALK_WORK, may_hang):
                    break
                if not number and (failed := self._search_with_late_messages(instance)):
                    break
            if not failed and self._bind_byzantine:
                self._search_with_forgeries(self._bind_byzantine())
        except (BindError, UnsupportedError) as why:
            self._omit(f"short runs replace the checker's walks: {why.text}", is_intended=True)
        except TimeLimitExceeded, MemoryLimitExceeded:
            self._omit("the checker's walks have run out of time or memory", is_intended=False)
        if not failed and (self._player.clients or summary.dismissed or summary.omissions):
            failed = self._play_short_runs()
        failed = failed or self._play_biased_run()
        summary.has_failed = bool(failed)
        return failed

    def _play_biased_run(self) -> Simulator | None:
        actions = (x for p in self._plan.nodes.processes.values() for x in p.spontaneous.values())
        drawn = [x.action.name for x in actions if x.is_drawn_at_random]
        protocol = self._plan.protocol
        if all(protocol.needs_client(name) or protocol.timer(name).per for name in drawn):
            return None
        plan, seed = self._timing.plan, self._player.seed
        cluster = self._player.make(BiasedRun, plan, seed, **self._keywords)
        outcome = cluster.run(self._timing.duration)
        self.summary.short_runs += 1
        self.summary.counts += outcome.counts
        return cluster if outcome.has_failed else None

    def _omit(self, reason: str, is_intended: bool, gap: bool = True) -> None:
        weight = Weight.NOTE if is_intended else Weight.GAP if gap else Weight.REMARK
        entry = NotChecked(
            Unchecked.CONFIGURATION, "--explore", reason, USE_CHECK, weight, Cause.LIMIT
        )
        if entry not in self.summary.omissions:
            self.summary.omissions.append(entry)

    def _list_instances(self) -> Iterator[tuple[Instance, bool]]:
        """Yields the instances to walk, each with whether its hangs are those of the cluster."""
        plan, local = self._plan, self._plan.nodes.instance
        if not self._player.check:
            return
        for name, t in find_wide_initials(local).items():
            if types.card(t) * len(plan.addresses) > MAX_INITIAL:
                raise UnsupportedError(f"`{name}` has too many initial values")
        if len(plan.addresses) > MAX_NODES:
            raise UnsupportedError(f"there are more than {MAX_NODES} nodes")
        decl = find_declaration(local.model, local.name)
        if not any(action.fair for action in local.actions):  # as in a recovery
            decl = replace(
                decl, fair=tuple(("process", x, Fairness()) for x in plan.nodes.processes)
            )
        faults = [fault for fault in read_budgets(local) if fault.kind != "byzantine"]

        def bind_with(sizes: dict[str, Value], faults: Sequence[FaultDecl] = faults) -> Instance:
            changed = replace(decl, faults=tuple(faults), view=(), hidden=(), expect=None)
            instances = local.model.instances | {decl.name: changed}
            model = replace(local.model, instances=instances, capacities={})
            bound = bind(model, decl.name, self._sizes | sizes)
            return replace(bound, refinements=(), scenarios=())

        def list_variants(instance: Instance) -> Iterator[tuple[Instance, bool]]:
            yield instance, True
            if self.hangs.is_excused and plan.protocol.may_block:  # another may need no fault
                yield bind_with(instance.sizes, ()), True

        declared = bind_with({})
        self._declared_sizes = declared.sizes
        if len(faults) < len(read_budgets(local)):
            self._bind_byzantine = partial(bind_with, {}, list(read_budgets(local)))
        names = sorted(plan.protocol.sizes.keys() & local.sizes.keys())
        settings = {x: local.sizes[x] for x in names if not _is_lifted(local.sizes[x])}
        is_changed = not settings.items() <= declared.sizes.items()
        yield from list_variants(replace(declared, temporal=()) if is_changed else declared)
        wanted = list_uncrashable(plan) if self._keywords["faults"].crash else []
        crashing = [name for name in wanted if name not in self._keywords["spared"]]
        extra = [FaultDecl("crash", name, EXTRA_FAULTS) for name in crashing]
        may_break = plan.network == NetworkKind.TCP and self._keywords["faults"].disconnect
        if may_break and all(fault.kind != "disconnect" for fault in faults):
            extra.append(FaultDecl("disconnect", None, EXTRA_FAULTS))
        if is_changed and (declared.temporal or not extra):
            yield from list_variants(bind_with(settings))
        if extra:
            added = (f"{x.kind}({x.target})" if x.target else x.kind for x in extra)
            self.summary.added_faults = [f"{x} <= {EXTRA_FAULTS.value}" for x in added]
            yield bind_with(settings, faults + extra), False
        # `check` has covered the instance's sizes, and the run goes beyond them.
        lifted = [x for x in names if x not in settings and not _is_lifted(declared.sizes[x])]
        if not lifted:
            return
        for times, plus in GROWTH:
            larger = {x: times * declared.sizes[x] + plus for x in lifted}
            with suppress(BindError):  # an assumption may exclude these
                yield from list_variants(bind_with(settings | larger))
                return
        reason = f"the spec's assumptions allow no walks with more {', '.join(lifted)}"
        self._omit(reason, False, gap=False)

    def _search(self, instance: Instance, work: int, may_hang: bool) -> Simulator | None:
        """Walks an instance, and again wherever a dismissed counterexample may hide another."""
        hangs = self.hangs
        self._delayed, hangs.escaped = set(), set()
        failed = self._walk(instance, work, may_hang)
        if self._delayed and not failed:
            failed = self._walk(instance, work, may_hang, dict.fromkeys(self._delayed, SELDOM))
        for adapt in (partial(with_fair_timers, self._plan.protocol), with_obligations):
            temporal = tuple(x for x in instance.temporal if x.name in hangs.escaped)
            if temporal and not (failed or hangs.is_final):
                hangs.escaped = set()
                narrowed = replace(instance, temporal=temporal)
                failed = self._walk(narrowed, COPY_WORK, may_hang, adapt=adapt)
        return failed

    def _walk(
        self,
        instance: Instance,
        work: int,
        may_hang: bool,
        weights: dict[str, float] | None = None,
        adapt: Callable[[Instance], Instance] = lambda x: x,
    ) -> Simulator | None:
        """weights: those of the time-outs that could not happen; if that goes on, they get 0."""
        summary = self.summary
        is_own = may_hang and instance.sizes == self._declared_sizes  # and so its own faults
        may_hang &= not self.hangs.is_final
        names = [x.name for x in instance.temporal]
        for skipped in sorted(find_declared(names, self._declared)) if may_hang else names:
            instance = instance.without(skipped)
        work *= summary.runs
        swarm = CountedSwarm(instance, self._player.seed, work, may_hang, self._end, adapt)
        switched_off = dict.fromkeys(self._timing.list_switched_off(), 0.0)
        if weights:
            swarm.set_weights(weights | switched_off)
        failed = None
        tries = Counter[str | None]()
        while not failed and (result := swarm.run()).trace is not None:
            failed = self._try(swarm.instance, result)
            name = result.property
            tries[name] += 1
            swarm.work -= min(TRY_WORK, swarm.work // 8)
            if self.hangs.is_final:
                swarm.ignore_hangs()
            is_often = tries[name] >= MAX_DISMISSED
            if weights and is_often and any(weights.get(x, 1) for x in self._delayed):
                weights = dict.fromkeys(self._delayed, 0.0)
            elif is_often and result.verdict is Verdict.SPEC_FAULT:
                break
            elif is_often or name in self.hangs.escaped:
                swarm.ignore(name)
            swarm.set_weights((weights or {}) | switched_off)
        self._count_walks(swarm, result, is_own)
        if result.stopped_by and not failed:
            raise TimeLimitExceeded
        has_idled = any(x.kind == Unchecked.DEADLOCK for x in result.omissions)
        if is_own and instance.model.terminal and has_idled and not failed:
            idle = find_idle_states(swarm.instance, self._end, is_known=True)
            summary.omissions += [x for x in idle.entries if x not in summary.omissions]
            summary.unplayed = summary.unplayed or (idle.deadlock and idle.deadlock.explain())
        if swarm.skips_choices:
            self._omit("the walks try only some choices of an action that has thousands", True)
        return failed or self._replay_samples(swarm)

    def _search_with_late_messages(self, instance: Instance) -> Simulator | None:
        """The checker's walks drop a discarded message, which a node may still get later."""
        revived, _ = find_revived(instance, self._end)
        return self._search(deliver_late(instance, revived), COPY_WORK, False) if revived else None

    def _search_with_forgeries(self, instance: Instance) -> None:
        """No node is Byzantine, so only the checker can show a failure that needs one."""
        summary, model = self.summary, instance.model
        may_hang = self.hangs.would_fail and bool(model.terminal or model.temporal)
        names = [x.name for x in instance.temporal]
        for name in sorted(find_declared(names, self._declared)) if may_hang else names:
            instance = instance.without(name)
        # If timers have ended a cycle, only a hang that nothing ends is sure to last.
        cycles = (x for x in instance.temporal if x.kind != "recoverable")
        doubted = tuple(x for x in cycles if x.name in summary.dismissed)
        rest = tuple(x for x in instance.temporal if x not in doubted)
        self._walk_with_forgeries(replace(instance, temporal=rest), may_hang)
        if doubted and not summary.unplayed:
            self._walk_with_forgeries(replace(instance, temporal=doubted), True, with_obligations)

    def _walk_with_forgeries(
        self,
        instance: Instance,
        may_hang: bool,
        adapt: Callable[[Instance], Instance] = lambda x: x,
    ) -> None:
        """Walks past the counterexamples that have been dismissed without forgeries."""
        summary = self.summary
        work = WALK_WORK * summary.runs
        swarm = CountedSwarm(instance, self._player.seed, work, may_hang, self._end, adapt)
        switched_off = dict.fromkeys(self._timing.list_switched_off(), 0.0)
        swarm.set_weights(switched_off)
        tries = Counter[str]()
        while (result := swarm.run()).trace is not None:
            name = _name_failure(result)
            if name not in summary.dismissed or self._survives(swarm.instance, result):
                summary.unplayed = SpecReport(swarm.instance, result).explain()
                break
            tries[name] += 1
            swarm.work -= min(TRY_WORK, swarm.work // 8)
            if tries[name] >= MAX_DISMISSED:
                self._omit(f"the walks with forgeries have given up on {name}", False)
                if result.verdict is Verdict.SPEC_FAULT:
                    break
                swarm.ignore(result.property)
            weight = SELDOM if tries.total() < MAX_DISMISSED // 2 else 0.0
            swarm.set_weights(dict.fromkeys(self._delayed, weight) | switched_off)
        self._count_walks(swarm, result, is_own=True)
        if result.stopped_by and not summary.unplayed:
            raise TimeLimitExceeded

    def _survives(self, instance: Instance, result: Result) -> bool:
        """Does a counterexample stand, although one to the same property has been dismissed?"""
        assert result.trace is not None
        name = _name_failure(result)
        is_error = result.verdict is Verdict.SPEC_FAULT
        walked = add_failing_step(instance, result.trace) if is_error else result.trace
        schedule = Schedule(self._timing, instance)
        trace = schedule.fit(walked)
        self._delayed |= schedule.delayed
        if trace is None:
            self._omit(f"the checker has a counterexample ({name}) that {UNFITTED}", False)
            return False
        is_forged = any(step.kind == "byzantine" for step in trace)
        if not (is_forged or self.summary.dismissed[name] == BY_TIMERS):
            return False
        return trace is walked or still_fails(instance, trace, name)

    def _count_walks(self, swarm: CountedSwarm, result: Result, is_own: bool) -> None:
        summary = self.summary
        summary.walks += swarm.hunt.tally.walks
        summary.steps += swarm.hunt.tally.steps
        (summary.reached if is_own else summary.reached_outside).update(result.witnesses)
        taken = {name for name, n in result.fired.items() if n}
        taken.difference_update(self._timing.list_switched_off())
        summary.counts.update(x for x in taken if not self._plan.protocol.needs_client(x))
        spans = {action.span for action in swarm.instance.actions if action.name in taken}
        summary.injected.update(
            x for x in read_budgets(self._plan.nodes.instance) if x.span in spans
        )

    def _try(self, instance: Instance, result: Result) -> Simulator | None:
        """Returns the cluster that a counterexample makes fail. Notes any other outcome."""
        assert result.trace is not None
        is_error = result.verdict is Verdict.SPEC_FAULT
        name = _name_failure(result)
        walked = add_failing_step(instance, result.trace) if is_error else result.trace
        schedule = Schedule(self._timing, instance)
        trace = schedule.fit(walked)
        is_hang = result.verdict is Verdict.DEADLOCK or name in [x.name for x in instance.temporal]
        reason: str | None = BY_TIMERS
        if trace is None:
            self._omit(f"the checker has a counterexample ({name}) that {UNFITTED}", False)
            reason = None
        else:
            exact = self._player.replay(instance, trace)
            if exact.outcome.has_diverged:
                return exact
            hang = None
            if is_hang:  # with added steps, a lasso may no longer close, and still hang
                hang = result if trace is walked else judge_end(instance, trace, name)
                hang = result if hang is None and walked.loop is not None else hang
            if exact.outcome.has_failed or hang is not None:
                real = self._replay_at_own_sizes(instance, trace, exact)
                if real and real.outcome.has_failed:
                    return self._player.add_clients(instance, trace, real)
                reason = "the sizes of the settings rule it out"
                if real and hang is not None:
                    reason = self.hangs.judge(instance, hang, trace, exact, real)
            elif trace is walked:  # such as an error in `terminal`, which no node evaluates
                reason = f"the checker has a counterexample ({name}) that nodes do not show"
                self._omit(reason, False)
                own_faults = set(read_budgets(self._plan.nodes.instance))
                has_own_faults = own_faults.issuperset(read_budgets(instance))
                is_declared = instance.sizes == self._declared_sizes and has_own_faults
                if is_declared and not self.summary.unplayed:
                    self.summary.unplayed = SpecReport(instance, result).explain()
                return None
        self._delayed |= schedule.delayed
        if reason:
            self.summary.dismissed.setdefault(name, reason)
        return None

    def _replay_at_own_sizes(
        self, instance: Instance, trace: Trace, exact: Replay
    ) -> Replay | None:
        """Returns None if the sizes of the run keep the nodes from following."""
        changed = self._plan.nodes.instance.sizes.items() - instance.sizes.items()
        real = self._player.replay(instance, trace, is_exact=False)
        if not real.outcome.has_diverged:
            return real
        # A choice such as a map over all values has no counterpart without the limit.
        is_unbounded = all(isinstance(size, int) and size >= UNBOUNDED for _, size in changed)
        return exact if is_unbounded else None

    def _replay_samples(self, swarm: CountedSwarm) -> Simulator | None:
        """Nodes must also follow the walks that pass. Returns a cluster that does not."""
        steps = 0 if self.summary.replayed else REPLAYED_STEPS * self.summary.runs
        for trace in swarm.sample_traces(steps):
            cluster = self._player.replay(swarm.instance, trace)
            self.summary.replayed += 1
            if cluster.outcome.has_diverged:
                return cluster
        return None

    def _play_short_runs(self) -> Simulator | None:
        """Returns the first one that fails, without the steps after its wrong reply."""
        rng = random.Random(self._player.seed)
        interface = self._plan.protocol.interface
        has_history = self._player.clients and interface and interface.object
        work = (HISTORY_STEPS if has_history else SHORT_STEPS) * max(self.summary.runs, MIN_ROUNDS)
        while work > 0:
            play = partial(self._play_short_run, rng.getrandbits(64))
            length = rng.choice(SHORT_LENGTHS) * max(1, len(self._plan.addresses) // 3)
            work -= length
            self.summary.short_runs += 1
            if play(length):
                return play(bisect_left(range(length), True, key=lambda n: bool(play(n))))
        return None

    def _play_short_run(self, seed: int, length: int) -> Simulator | None:
        """Returns the run if it fails within the instance's bound."""
        summary = self.summary
        run = self._player.make(ShortRun, self._plan, seed, **self._keywords)
        run.play(self._timing.duration, length, self._timing.max_delay)
        summary.counts += run.outcome.counts
        summary.injected |= run.outcome.injected
        if shadow := run.shadow:
            summary.reached_outside.update(shadow.witnesses)
            summary.gaps |= {x: f"in a short run, {y}" for x, y in describe_gaps(shadow).items()}
            if shadow.left_bound_at is not None or shadow.may_be_cut(run.outcome.error):
                return None
        return run if run.outcome.has_failed else None


def _name_failure(result: Result) -> str:
    is_error = result.verdict is Verdict.SPEC_FAULT
    return result.property or ("evaluation error" if is_error else DEADLOCK)


def _is_lifted(size: Value) -> bool:
    return isinstance(size, int) and size >= LIFTED
