"""Coordinates a run in which the code leads: saved failures, then walks, and the verdict."""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import replace
from pathlib import PurePath

from spectrace.core.interface.reports import (
    Account,
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    mark_intended,
    write_stderr,
)
from spectrace.drivers.accounting import enter_members, enter_requests
from spectrace.drivers.assertions import has_assertions
from spectrace.drivers.errors import PropertyViolation, WrongHistory
from spectrace.drivers.judging import FEW_TRANSITIONS, Judge
from spectrace.drivers.leading.events import BREAK, DELIVERY, Event
from spectrace.drivers.leading.player import SimulatedBehaviour
from spectrace.drivers.leading.recovery import HASTY_PATIENCE, PATIENCE, RecoveringPlayer
from spectrace.drivers.leading.result import ObservedTrace, SimulationResult
from spectrace.drivers.leading.walks import play_walks
from spectrace.drivers.player import Behaviour
from spectrace.drivers.result import describe_failure
from spectrace.drivers.runner import (
    GUIDED_FACTOR,
    REPORTS_INTERRUPT,
    Phase,
    Runner,
    stopping_at_interrupt,
)
from spectrace.drivers.saved import FailureStore
from spectrace.drivers.shrinking import Shrinker, repeat

LINEARIZABLE = "Linearizable"
STALL_SECONDS = 5.0  # for shrinking a stall


def _is_shown(file: str) -> bool:
    """A recovery runs below the judge of liveness, whose frames are of no use to the user."""
    return not PurePath(file).match("spectrace_impl/runtime/judging.py")


class SimulationRunner(Runner):
    player: RecoveringPlayer
    result: SimulationResult
    result_type = SimulationResult

    def _list_phases(self, store: FailureStore | None) -> Iterator[Phase]:
        self._store = store
        if store:
            yield "saved", store.replay(self.player)
        options = self.options
        rng = random.Random(options.seed)
        # As in a graph that is too large for a tour, further walks take its place.
        steps = options.steps * (1 + GUIDED_FACTOR if options.tour else 1)
        yield "walks", self._end_at_stall(play_walks(self.player, rng, steps, options.depth))

    def _end_at_stall(self, walks: Iterator[Behaviour]) -> Iterator[Behaviour]:
        """A stall rules out a pass. The run goes on, since a violation would say more."""
        for walk in walks:
            yield walk
            if self.player.stalled and not self._is_stall_intended():
                if self.options.strict:
                    return
                if REPORTS_INTERRUPT.get():  # in the command
                    write_stderr(
                        "the code stalls; still looking for violations, which --strict skips\n"
                    )
                yield from walks

    def _is_stall_intended(self) -> bool:
        declared = [*self.graph.methods.intended, *self.graph.spec.machine.intended]
        entry, *_ = mark_intended(self.player.list_unrecovered(), declared)
        return entry.is_excused

    def _add_counts(self) -> None:
        super()._add_counts()
        result = self.result
        machine = self.graph.spec.machine
        names = dict.fromkeys(prop.name for prop in (*machine.properties, *machine.refinements))
        result.properties = [name for name in names if name in self.player.monitor.tested]
        if (requests := self.graph.methods.requests) and requests.service.has_checked_history:
            result.properties.append(LINEARIZABLE)
        if obligations := self.player.obligations:
            result.properties += sorted(
                obligations.judged - obligations.gaps.keys() | obligations.stalled
            )
        result.recoveries = self.player.recoveries
        for signature, count in self.player.counts.most_common():
            result.events[signature.name] = result.events.get(signature.name, 0) + count

    def _shrink(self, failure: Behaviour, store: FailureStore | None) -> Behaviour:
        self.player.patience = 0  # the steps of a recovery are among the inputs of its failure
        return super()._shrink(failure, store)

    def _shrink_stall(self, stalled: SimulatedBehaviour) -> SimulatedBehaviour:
        """The trials wait only briefly, so a last one has to confirm their result."""
        player = self.player
        player.is_shrinking_stall = True
        player.checks_history = False
        player.patience = HASTY_PATIENCE
        shrinker = Shrinker(
            player, stalled, min(STALL_SECONDS, self.options.time_limit or STALL_SECONDS)
        )
        shrinker.shrink()
        player.patience = PATIENCE
        shorter = repeat(player, shrinker.best.plan)
        assert isinstance(shorter, SimulatedBehaviour)
        return shorter if shorter.error else stalled

    def _report_stall(self, stalled: SimulatedBehaviour) -> None:
        result = self.result
        if not self._is_stall_intended():
            result.found_by = stalled.phase
            result.found_with = len(stalled.plan.inputs)
            with stopping_at_interrupt(result):
                stalled = self._shrink_stall(stalled) if self.options.shrink else stalled
            if self._store:
                self._store.save(stalled.plan)
            if not stalled.stalls:  # a trial has met a failure, which weighs more
                self.player.stalled = None
                self._report(stalled)
                return
            assert stalled.model
            result.report = ObservedTrace(stalled, stalled.model, self.player.observer.compared)
            result.inputs = [input.text for input in stalled.plan.inputs]
            self._stopwatch.end_phase("shrink")
            self.player.stalled = stalled
        result.stalls = [{"node": node, "problem": problem} for node, problem in stalled.stalls]
        result.lost = stalled.lost

    def _report(self, behaviour: Behaviour) -> None:
        assert isinstance(behaviour, SimulatedBehaviour) and behaviour.error is not None
        result = self.result
        error = behaviour.error
        model = behaviour.model or self.player.monitor.base
        result.report = trace = ObservedTrace(behaviour, model, self.player.observer.compared)
        result.provisional = "reject"
        result.inputs = trace.labels
        failure = describe_failure(error, None, _is_shown)
        if isinstance(error, PropertyViolation):
            result.violation = error.property.name
            why = "" if error.fault else "\n".join(trace.explain(error.property))
            failure = replace(failure, text=why or error.text, place=error.property.place)
        elif isinstance(error, WrongHistory):
            result.violation = LINEARIZABLE
        remarks = dict.fromkeys(
            f"the spec may forbid `{x.name}` here: its guard reads `{name}`, which is not observed"
            for x in behaviour.plan.inputs
            if isinstance(x, Event)
            for name in sorted(x.unobserved)
        )
        result.failure = replace(failure, remark="\n".join(remarks))

    def _judge_pass(self) -> None:
        result = self.result
        driver = self.graph.methods.driver
        judge = Judge(result, self.player)
        if not result.steps:
            judge.doubt("has taken no step")
        if result.stopped_by and result.steps < FEW_TRANSITIONS:
            judge.doubt(f"has run out of time after fewer than {FEW_TRANSITIONS} steps")
        if not (result.properties or self.player.monitor.partly_tested or driver.checks_itself):
            reason = "no property was tested, so only an exception can fail this test"
            remedy = (
                "let an invariant read something observed that changes also in correct code; or "
                "assert in the driver, and set `checks_itself = True`"
            )
            judge.warn(Unchecked.STATES, "changes", reason, remedy)
            if driver.checks_itself is False or not has_assertions(driver):
                judge.doubt("has shown nothing that a property could judge")
        judge.judge_calls()
        account = Account()
        enter_members(account, self.graph.methods)
        enter_requests(account, self.player, is_replay=False)
        properties = self.player.monitor.list_unchecked()
        if obligations := self.player.obligations:
            properties = obligations.revise(properties)
        result.add_not_checked(*properties, *self.graph.spec.list_omissions())
        result.add_not_checked(
            *self._list_untaken(), *self._list_unjudged(), *account.list_unused()
        )
        if stalled := self.player.stalled or self.player.excused:
            self._report_stall(stalled)
        result.add_not_checked(*self.player.list_unrecovered())

    def _list_untaken(self) -> Iterator[NotChecked]:
        methods = self.graph.methods
        player = self.player
        remedy = "let the driver and the instance allow it"
        covered = player.counts.keys() | methods.outputs | methods.requested
        for step in self.graph.spec.actions:
            if step in methods.skipped:
                yield NotChecked(
                    Unchecked.ACTION,
                    step.name,
                    "in `skip`",
                    remedy,
                    Weight.INTENDED,
                    Cause.SWITCHED_OFF,
                )
            elif step.is_notice and not (step.is_implicit or player.listeners):
                if not methods.takes_notice(step.process):
                    reason = "the driver has no method for it"
                    yield NotChecked(
                        Unchecked.ACTION,
                        "on disconnect",
                        reason,
                        "name it in `@on`",
                        Weight.REMARK,
                        Cause.UNUSED,
                    )
            elif step.is_implicit or step.kind == "handler":
                continue
            elif not (step in covered or step.is_switched_off):
                reason = (
                    "never taken" if methods.is_called(step) else "the driver has no method for it"
                )
                yield NotChecked(
                    Unchecked.ACTION, step.name, reason, remedy, Weight.REMARK, Cause.UNUSED
                )
        wants_breaks = player.listeners or self.graph.spec.break_budget[1]
        if BREAK.name in methods.driver.skip:
            yield NotChecked(
                Unchecked.ACTION,
                BREAK.name,
                "in `skip`",
                remedy,
                Weight.INTENDED,
                Cause.SWITCHED_OFF,
            )
        elif wants_breaks and not player.counts[BREAK]:
            how = "give the instance a `fault disconnect`, and let the code use `self.network`"
            yield NotChecked(
                Unchecked.ACTION,
                BREAK.name,
                "no connection was broken",
                how,
                Weight.REMARK,
                Cause.UNUSED,
            )
        faults = sorted({x.name for x in player.counts if x.kind in ("crash", "stop")})
        for name in faults if player.listeners and not player.has_lost_sockets else ():
            how = "call `listen` inside `with self.running_as(process):`"
            yield NotChecked(
                Unchecked.ACTION,
                name,
                "it has hit no process with a socket",
                how,
                Weight.REMARK,
                Cause.UNUSED,
            )
        for name in sorted(player.listeners - player.reached):
            yield NotChecked(
                Unchecked.IO,
                name,
                "the code never connects to it",
                "let it do so",
                Weight.REMARK,
                Cause.UNUSED,
            )
        for name in sorted(s.name for s in methods.unrefused if s.kind == "handler"):
            reason = "it is in `skip`, but the simulated network holds no message back"
            yield NotChecked(
                Unchecked.CONFIGURATION,
                f"refused {name}",
                reason,
                "do not skip it",
                Weight.REMARK,
                Cause.UNUSED,
            )
        if any(action.kind == "byzantine" for action in self.graph.spec.machine.actions):
            yield NotChecked(
                Unchecked.ACTION,
                "byzantine",
                "no message is forged",
                "leave out --code-leads",
                Weight.REMARK,
                Cause.UNUSED,
            )
        unused = player.handlers - set(player.used_handlers.values())
        for name in sorted(
            unused if player.counts[DELIVERY] else unused or self.graph.spec.messages
        ):
            yield NotChecked(
                Unchecked.ACTION,
                name,
                "no such message was delivered",
                remedy,
                Weight.REMARK,
                Cause.UNUSED,
            )
        for name in sorted(player.undelivered):
            reason = "it is sent but never delivered, since no process handles it"
            yield NotChecked(
                Unchecked.ACTION,
                f"on {name}",
                reason,
                "name it in `@on`",
                Weight.NOTE,
                Cause.UNUSED,
            )
        if methods.driver.max_delay is not None and not player.has_time_passed:
            reason = "it has no effect, since the virtual clock has never moved"
            yield NotChecked(
                Unchecked.CONFIGURATION,
                "max_delay",
                reason,
                "leave it out",
                Weight.REMARK,
                Cause.UNUSED,
            )
        if player.has_exceeded_delay:
            reason = "a step has moved the clock beyond it, while a message was in transit"
            yield NotChecked(
                Unchecked.CLOCK,
                "max_delay",
                reason,
                "let only timers move the clock",
                Weight.REMARK,
                Cause.ASSUMED,
            )
        if player.has_held_time:
            reason = (
                "after a crash or stop, time stood still for a timer that belongs to no process"
            )
            remedy = "in `setup`, start each process inside `with self.running_as(process):`"
            yield NotChecked(Unchecked.CLOCK, "timers", reason, remedy, Weight.REMARK, Cause.UNUSED)

    def _list_unjudged(self) -> Iterator[NotChecked]:
        requests = self.graph.methods.requests
        for name in requests.service.requests if requests else ():
            if requests and not requests.service.is_in_history(name):
                reason = "no `object` of the settings judges its replies"
                yield NotChecked(
                    Unchecked.RESULT,
                    f"request {name}",
                    reason,
                    "name one",
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                )
        for name in sorted(self.player.runtime.steps_with_values):
            reason = "what its method returns is not compared"
            yield NotChecked(
                Unchecked.RESULT, name, reason, "assert it", Weight.REMARK, Cause.NOT_COMPARED
            )
