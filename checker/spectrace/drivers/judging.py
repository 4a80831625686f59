"""Decides whether a run of `drive` without a failure earns ACCEPT, and with which warnings.

An output is a step that the code takes by itself.

A test also finds no failure if it tries or compares nothing. So there are two questions:

- How much of the spec was tried? Few transitions give a warning if the spec has many more. The
  verdict is inconclusive if no step was taken, the time ran out after next to none, or no call of
  some action ever finished.
- What was compared? If no variable, message, output or result was, the driver is *blind*. That is a
  DriverError, unless it has assertions of its own. If nothing compared ever changed, code that does
  nothing would pass too, which gives a warning.

A run is a search, which chooses its own steps, or a replay of a given trace. Only in a replay
is `result.reproduced` not None. The `Player` has taken the steps: its `evidence` counts what was
compared, and `graph.taken` the different transitions. docs/reference/drivers.md states all rules.
"""

from __future__ import annotations

from spectrace.core.interface.errors import Error
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, format_count
from spectrace.drivers.assertions import has_assertions
from spectrace.drivers.calls import describe_unfinished
from spectrace.drivers.errors import DriverError
from spectrace.drivers.player import Player
from spectrace.drivers.result import DriveResult

FEW_TRANSITIONS = 20  # fewer say next to nothing if the spec has many more
MANY_TRANSITIONS = 10_000  # so many are worth a pass, however many the spec has
MIN_COMPARED_SHARE = 0.25  # it is a warning if a smaller fraction of the steps was compared


def add_evidence(result: DriveResult, player: Player) -> None:
    """Copies into the result what the run has compared, and how often."""
    evidence = player.evidence
    observer = player.observer
    visible = [name for name, x in player.graph.spec.variables.items() if not x.is_hidden]
    result.compared = [name for name in observer.observed if name in observer.compared]
    result.not_compared = [name for name in visible if name not in observer.compared]
    result.unchanged = [name for name in result.compared if name not in observer.changed]
    result.compared_messages = evidence.compares_messages and bool(_list_messages(player))
    result.message_count = evidence.messages
    result.refused_count = evidence.refused
    result.output_count = evidence.outputs + evidence.initial_outputs
    # Code that takes all its steps by itself reports them before any step of the test.
    result.compared_outputs = bool(evidence.outputs if player.steps else result.output_count)
    # If messages or outputs are compared, it is also a check that a step has none.
    is_each_step = result.compared_messages or result.compared_outputs
    result.compared_steps = evidence.steps if is_each_step else evidence.observed_steps
    result.result_count = evidence.results
    # A value that a call has returned counts as one compared step.
    if evidence.results:
        result.compared_steps = max(result.compared_steps, min(evidence.results, evidence.steps))
    result.unfinished_calls = player.calls.count_unfinished()


def _list_messages(player: Player) -> set[str]:
    return player.graph.spec.messages.keys() - player.graph.methods.ignored_messages


class Judge:
    """Adds warnings to a result, and may make it inconclusive."""

    def __init__(self, result: DriveResult, player: Player) -> None:
        self.result = result
        self.player = player
        self.graph = player.graph

    def warn(
        self, kind: Unchecked, subject: str, reason: str, remedy: str, gap: bool = False
    ) -> None:
        """Lists `subject` in the result as not checked, with a warning."""
        self.result.add_not_checked(
            NotChecked(
                kind, subject, reason, remedy, Weight.GAP if gap else Weight.REMARK, Cause.UNUSED
            ),
            warns=True,
        )

    def judge_search(self) -> None:
        """Notes what a search has left untested. Raises DriverError if nothing was compared."""
        if not self.graph.taken:
            self.doubt("has taken no step")
        else:
            self._judge_extent()
        for name in self.player.calls.list_endless():
            self.doubt(f"never finishes a call of `{name}`")
        self._judge_steps()

    def judge_replay(self) -> None:
        """Notes what a replay has left untested. Raises DriverError if nothing was compared."""
        if self.result.steps or self.result.output_count:
            self._judge_steps()
        elif self.result.provisional == "accept":
            reason = "the trace has no step, so at most the initial state was compared"
            self.warn(Unchecked.STATES, "states", reason, "replay a longer one", gap=True)

    def doubt(self, reason: str) -> None:
        """Makes the verdict inconclusive. The first reason is the one that is reported."""
        if self.result.provisional != "inconclusive":
            self.result.provisional = "inconclusive"
            self.result.reason = reason

    def _judge_extent(self) -> None:
        """Warns if the run has taken few transitions, and less than half of the spec's.

        A run that was cut short (`stopped_by`) needs MANY_TRANSITIONS to escape the test, and is
        inconclusive with less than FEW_TRANSITIONS. A run that has ended by itself needs only
        FEW_TRANSITIONS or a finished tour.
        """
        result = self.result
        taken = self.graph.taken
        if taken >= (MANY_TRANSITIONS if result.stopped_by else FEW_TRANSITIONS):
            return
        has_tried_all = "tour" in result.phases and not result.stopped_by
        if has_tried_all or not self.graph.has_untried():
            return
        if not self._has_more_transitions(2 * taken):
            return
        extent = f"{format_count(taken, 'different transition')}, less than half of the spec's"
        if not result.stopped_by:
            reason = f"the test has taken only {extent}"
            self.warn(Unchecked.STATES, "states", reason, "allow the tour, or more `steps`")
            return
        reason = f"the time limit has ended the test after {extent}"
        self.warn(Unchecked.STATES, "states", reason, "allow more time")
        if taken < FEW_TRANSITIONS:
            self.doubt("has run out of time before taking half of the spec's transitions")

    def _has_more_transitions(self, count: int) -> bool:
        """Has the spec more than `count` transitions? The counting stops there."""
        try:
            return self.graph.count_transitions(count) is None
        except Error:  # an evaluation error in a state that the test has not reached
            return True

    def judge_calls(self) -> None:
        """Warns of unfinished calls, and of errors in the background."""
        player = self.player
        self.result.add_not_checked(*player.calls.list_unfinished(), warns=True)
        for name in player.runtime.background.list_endless():
            reason = f"no thread or job that `{name}` starts has ended, so it may yet fail"
            entry = describe_unfinished(name, reason, "end it in `teardown`", gap=False)
            self.result.add_not_checked(entry, warns=True)
        # These are exceptions in the background that may not be the fault of the code.
        self.result.add_not_checked(*player.runtime.background.list_doubts())

    def _judge_steps(self) -> None:
        """Warns of what `judge_calls` finds, and of too few comparisons."""
        player = self.player
        self.judge_calls()
        if self.result.provisional != "inconclusive":
            self._judge_comparisons()
        for name, (actual, expected) in player.evidence.ignored_results.items():
            self.warn(
                Unchecked.RESULT,
                name,
                f"`{name}` has returned {actual} where its `result` is {expected}, but that is "
                "not compared, since the driver gets `result` as an argument",
                "write an `@action` method without a parameter for it, or assert it",
            )
        if mismatch := player.evidence.late_mismatch:
            reason = f"while timers fire after the last step, {mismatch}; this was not judged"
            self.warn(Unchecked.CLOCK, "timers", reason, "call `self.advance()` in a step")
        if player.evidence.was_uncertain:
            self.warn(
                Unchecked.STATES,
                "choices",
                "some steps were not tried, since it was unknown what the code had chosen",
                "let `observe` return more, or let the test choose: name a `choose` in the method, "
                "read initial values from `self.initial`",
            )

    def _judge_comparisons(self) -> None:
        """Warns if the comparisons were too few to mean much. Raises DriverError if there was none.

        `checks_itself` is the driver's own statement: True if its assertions are the test, False if
        they are not, and None if it does not say.
        """
        result = self.result
        evidence = self.player.evidence
        methods = self.graph.methods
        if methods.driver.checks_itself:
            return
        # A short trace may have no output, and then it is a check that none came.
        awaits_outputs = methods.outputs and result.reproduced is not None
        if not (result.compared_steps or result.compared_outputs or awaits_outputs):
            self._judge_blind()
            return
        has_output = result.message_count or result.compared_outputs or evidence.results
        if not (self.player.observer.changed or has_output):
            self.warn(
                Unchecked.STATES,
                "changes",
                "nothing that is compared has ever changed, so code that does nothing would pass",
                "let `observe` return what the steps change",
            )
        elif result.compared_steps < MIN_COMPARED_SHARE * result.steps:
            self.warn(
                Unchecked.STATES,
                "steps",
                f"only {result.compared_steps:,} of {result.steps:,} steps were compared; "
                "after the others, `observe` has returned no value",
                "let it return one",
            )
        if evidence.was_output_enabled and not result.output_count and result.reproduced is None:
            reason = "the code has never reported one of the `outputs` with `self.did`"
            for name in sorted(output.name for output in methods.outputs):
                self.warn(Unchecked.ACTION, name, reason, "let it, or move them to `skip`")
        for name in () if result.compared_messages else sorted(_list_messages(self.player)):
            reason = "messages are not compared, since the driver does not use `self.network`"
            self.warn(Unchecked.EVENT, name, reason, "use it, or list them in `ignored_messages`")

    def _judge_blind(self) -> None:
        """Raises DriverError for a driver that compares nothing, or warns if it has assertions."""
        driver = self.graph.methods.driver
        if driver.checks_itself is None and has_assertions(driver):
            self.warn(
                Unchecked.STATES,
                "changes",
                "nothing is compared, so only an exception can fail this test",
                "define `observe`, or set `checks_itself = True` if the driver's assertions are "
                "the test",
            )
            return
        cause = "no variable, message or output came after any step"
        if self.graph.methods.outputs:
            cause += ", although the driver has `outputs`"
        raise DriverError(
            f"{driver.__name__}: nothing was checked: {cause}", driver._advice_on_comparing
        )
