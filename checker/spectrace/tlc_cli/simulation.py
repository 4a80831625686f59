"""`spectrace tlc -simulate` and `-generate`: random walks through a spec, with TLC's messages.

The walks are those of `spectrace simulate`. This module translates TLC's options for them, and
their outcome into TLC's output, exit code and trace files. session.py has what a search shares.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any, cast

from spectrace.core.base.arguments import MAX_COUNT
from spectrace.core.base.exits import StopCause
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.spec_files import write
from spectrace.core.checking.options import loading_within
from spectrace.core.checking.simulation import walk_model
from spectrace.core.checking.simulation_result import Simulation
from spectrace.core.checking.walk_options import (
    NO_START,
    SWARM_DEPTH,
    TOO_WIDE,
    UNLISTED_START,
    WalkOptions,
)
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.report.tla.traces import ShownBehaviour
from spectrace.core.report.units import format_count
from spectrace.core.system.cores import count_cores
from spectrace.core.tla.replay import Behaviour, rehearse
from spectrace.tlc_cli.failures import Status, is_initial
from spectrace.tlc_cli.messages import Code, format_now
from spectrace.tlc_cli.session import Session
from spectrace.tlc_cli.traces import TracePrinter


class Walks:
    def __init__(self, session: Session) -> None:
        self.session = session
        self.settings = settings = session.settings
        self.writer = session.writer
        self.seed = session.seed
        self.workers = settings.workers or count_cores()
        # `num=` is for each of TLC's workers, and each makes at least one walk.
        traces = None if settings.traces is None else max(settings.traces, 1) * self.workers
        self.options = WalkOptions(
            self.seed % 2**64,
            traces=traces if traces is not None and traces < MAX_COUNT else None,
            depth=SWARM_DEPTH if settings.depth < 0 else settings.depth,
            deadlock=settings.deadlock,
            limits=session.limits,
            swarm=False,
            threads=self.workers,
            full_liveness=True,
            progress=self._report_progress,
            mode=settings.mode,
            keeps_walks=traces is not None and settings.trace_prefix is not None,
        )

    def run(self) -> int:
        """Loads, walks and reports. Returns the exit code, and raises as `simulate` does."""
        session = self.session
        workers = format_count(self.workers, "worker")
        text = f"Running Random Simulation with seed {self.seed} with {workers}."
        self.writer.write(Code.MODE_SIMULATION, text)
        if self.settings.dump or self.settings.coverage_minutes is not None:
            self.writer.write_warning("A simulation writes no -dump and no -coverage.")
        if self.settings.continues:
            self.writer.write_warning(
                "A simulation ends at its first violation, despite -continue."
            )
        session.configuration |= self._describe()
        with loading_within(session.limits, session.end):
            model = session.load_for_walks(self.options)
        session.held = []
        simulation = walk_model(model, self.options, session.end)
        session.result = simulation.result
        return self._conclude(simulation)

    def _describe(self) -> dict[str, Any]:
        """Returns the fields that a simulation adds to `TLCGet("config")`."""
        traces = self.options.traces
        return {
            "mode": self.settings.mode,
            "worker": self.workers,
            "depth": min(self.settings.depth, 2**31 - 1),
            "traces": -1 if traces is None else min(traces, 2**31 - 1),
        }

    def _write_initial(self) -> None:
        """Writes the count of initial states once, and then the spec's output held for it."""
        if self.session.held is not None:
            count = self.session.evaluator.statistics.distinct_initial
            self.session.write_initial(count, count)
            self.session.release_output()

    def _report_progress(self, walks: int, steps: int) -> None:
        self._write_initial()
        if self.session.is_progress_due():
            self._write_progress(walks, steps)

    def _write_progress(self, walks: int, steps: int) -> None:
        states = self.session.evaluator.statistics.generated
        text = f"Progress: {states} states checked, {walks} traces generated"
        text += f" (trace length: mean={round(steps / max(walks, 1))})"
        if self.writer.tool:
            text = f"Progress({walks}) at {format_now()}: {states} states generated, "
            text += "-1 distinct states found, -1 states left on queue."
        self.writer.write(Code.SIMULATION_PROGRESS, text)

    def _conclude(self, simulation: Simulation) -> int:
        session = self.session
        result = simulation.result
        report = cast(TlaReport, simulation.report)
        failure = report.failure
        if failure and is_initial(failure, report.model):
            return session.write_failure(failure)
        if result.message == NO_START:
            text = "There is no state satisfying the initial state predicate."
            self.writer.write_error(Code.NO_INITIAL_STATE, text)
            return Status.ERROR
        self._write_initial()
        for warning in (UNLISTED_START, TOO_WIDE):
            if warning in result.warnings:
                self.writer.write_warning(warning)
        if result.advice:
            self.writer.write_warning(result.advice)
        for caveat in report.caveats:
            self.writer.write(Code.GENERAL, caveat)
        statistics = session.evaluator.statistics
        walks = statistics.traces = max(statistics.traces, len(simulation.traces))
        session.verdict = "nothing_found"
        status: int = Status.SUCCESS
        if failure:
            status = session.write_failure(failure)
        elif session.evaluator.context.exit_requested:
            status = session.write_stop(StopCause.EXIT)
        elif result.stopped_by or self.options.traces is None:
            status = session.write_stop(result.stopped_by or StopCause.TIME)
        if result.stopped_by != StopCause.INTERRUPT:
            self._write_files(simulation)
            status = max(status, session.check_postconditions(failure))
        self._write_progress(walks, result.transitions)
        text = f"The number of states generated: {statistics.generated}\n"
        self.writer.write(
            Code.SIMULATION_COUNTS, f"{text}Simulation using seed {self.seed} and aril 0"
        )
        return status

    def _write_files(self, simulation: Simulation) -> None:
        """Writes each behaviour as a module. The names have the numbers of a worker and a walk."""
        prefix = self.settings.trace_prefix
        if prefix is None:
            return
        evaluator = self.session.evaluator
        printer = TracePrinter(evaluator, self.settings)
        for number, trace in enumerate(simulation.traces):
            name = f"{prefix}_{number % self.workers}_{number // self.workers}"
            behaviour = cast(ShownBehaviour, trace.drawer).behaviour
            steps = zip(behaviour.states, behaviour.steps)
            moves = tuple(step for before, step in steps if step.state != before)
            behaviour = Behaviour(behaviour.initial, moves)
            with rehearse(evaluator):
                labels = printer.list_labels(behaviour)
            text = f"---------------- MODULE {name} -----------------\n"
            for index, (label, state) in enumerate(zip(labels, behaviour.states, strict=True), 1):
                text += f"\\* {label}\nSTATE_{index} == \n{printer.format_state(state)}\n\n"
            write(Path(name), f"{text}{'=' * 49}\n", OutputKind.TLC_TRACE)
