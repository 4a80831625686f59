"""Plays one *behaviour* of `drive`: a sequence of steps on fresh objects of the code under test.

`drive` tests real code against a spec: it takes steps in both, and compares what they do.

A `Chooser` picks the steps, the `Runtime` calls the user's driver class, which takes them in the
code, and `Candidates` follows them in the spec. These terms matter here (__init__.py has all):

    input       a step that the test takes, such as a call. A *plan* lists those of a behaviour
    output      a step that the code takes by itself. A fair one is *due* while it is enabled
    candidate   a state of the spec in which the code may be; a *link* also has the path to it
    situation   all candidates between two inputs
    refused     said of an input that the code gets although the spec disables it
    label       a step of the spec with its values; its *signature* names the action and its kind
    request     an input that is a client's call, to which the code owes a *reply*
    evidence    counts and flags from which the final report says what was not checked
    scope       the errors and threads of one behaviour, which may outlive it (aio/background.py)

A behaviour goes like this:

1. A new driver runs `setup`, and what it shows is compared with the initial states.
2. For each input, the candidates take the step, the code takes it, and the two are compared. The
   input TURN only lets the event loop run, and is no step of the spec.
3. The loop comes to rest. Timers fire until the outputs that are due and the replies that are owed
   have come. It is a failure if they do not.
4. `teardown` runs, also after a failure.

The loop is *at rest* if nothing can run before time passes, and *idle* if it has no timer either.
An exception of the code is not raised, but kept as the `error` of the behaviour.
"""

from __future__ import annotations

import asyncio
import inspect
import random
import sys
from abc import ABC, abstractmethod
from collections.abc import Callable, Hashable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from spectrace.core.interface.errors import Error
from spectrace.core.interface.machine import Key, show_plain
from spectrace.drivers.aio.loop import INCARNATION
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.calls import Calls, WaitingCall
from spectrace.drivers.driver import Driver, Input, Reply, Session
from spectrace.drivers.errors import DriverError, Mismatch, refuse_trio
from spectrace.drivers.evidence import Evidence
from spectrace.drivers.graph import (
    REFUSED_SUFFIX,
    TURN,
    AbstractInput,
    InputGraph,
    Node,
    Plan,
    Situation,
)
from spectrace.drivers.methods import RESULT, DriverMethods
from spectrace.drivers.models.machine import CONNECTION, Label
from spectrace.drivers.network import Mailbox
from spectrace.drivers.observing import Observer
from spectrace.drivers.refusals import Outstanding, Refusals
from spectrace.drivers.serving import ServingCandidates
from spectrace.drivers.tracking import (
    Candidates,
    CannotFollow,
    Link,
    SpecSideError,
    has_result,
    show_result,
)

MAX_TIMERS = 1_000  # that may fire before a due output counts as lost
PROBED_TIMERS = 100  # that fire after the last step, to see whether one raises an exception

# Gets the situation and whether the event loop has work, and returns the next step or None.
Chooser = Callable[[Situation, bool], AbstractInput | None]


@dataclass(eq=False)
class Behaviour:
    """The outcome of playing one plan."""

    plan: Plan
    situations: list[Situation] = field(default_factory=list)
    """The situations after `setup` and after each input, as far as they were right."""
    starts: Sequence[Node] = ()
    """The initial states between which the driver has not decided."""
    links: Sequence[Link] = ()
    """The paths in the spec that fit. After a failure, the first ends in what the spec expected."""
    error: BaseException | None = None
    waits: list[tuple[int, Situation]] = field(default_factory=list)
    """After how many inputs a fair output was due, and only a timer could still bring it."""
    phase: str = ""
    """The part of the search that has played it."""
    failed_in_background: bool = False
    """Did the error come from a thread or a finalizer, at a time that no step determines?"""


def list_pytest_outcomes() -> list[type[BaseException]]:
    """The exceptions with which a driver ends its test without failing it."""
    pytest = sys.modules.get("pytest")
    return [x.Exception for x in (pytest.skip, pytest.xfail, pytest.exit)] if pytest else []


def as_failure(error: BaseException) -> BaseException:
    """Returns an error that is a failure of the code, and raises any other."""
    if isinstance(error, (Error, KeyboardInterrupt, SpecSideError, *list_pytest_outcomes())):
        raise error
    refuse_trio(error)
    return error


def make_input(
    methods: DriverMethods, session: Session, input: AbstractInput, label: Label
) -> Input:
    """Builds the `Input` that the driver gets for a step, with plain Python values."""
    signature = label.signature
    arguments = {}
    message = None
    name = signature.name
    if label.message is not None:
        message = session.mailbox.take(label)
        name = label.message.name
    if signature.kind not in ("loss", "duplication"):
        for given in methods.list_given(signature) + input.choices:
            if argument := label.values.get(given):
                arguments[given] = argument.shape.to_plain(argument.value)
    if signature.kind == "handler" and session.spec.network == "tcp":
        arguments.setdefault(CONNECTION, label.connection)
    return Input(
        signature.kind,
        name,
        signature.process,
        label.actor,
        arguments,
        message,
        label.sender,
        input.text.removesuffix(REFUSED_SUFFIX),
        input.is_refused,
    )


class Player:
    """Plays the behaviours of one driver, and counts them."""

    def __init__(self, graph: InputGraph, runtime: Runtime, fixtures: Mapping[str, Any]) -> None:
        self.graph = graph
        self.runtime = runtime
        self.fixtures = fixtures
        self.observer = Observer(graph.spec)
        self.evidence = Evidence()
        self.calls = Calls()
        self.steps = 0
        self.behaviours = 0
        self.is_covering = True
        """Do the transitions count for the coverage?"""
        self.waits_for_background = False
        """Does each behaviour wait for its threads and finalizers?"""
        self.refusals = Refusals.find(graph)
        """Finds the refused inputs; None if the spec can refuse none."""
        self.offers_refused = False
        """Do the situations offer the inputs that the spec refuses?"""
        self.checks_history = True
        """Are the replies of each behaviour checked for linearizability? That takes longer than
        its steps."""
        self.has_time_passed = False
        """Has the loop's clock advanced during the inputs of any behaviour?"""
        # The runner repeats the following plans with time passing, to see what timers would do.
        self.with_timers: Plan | None = None
        """The longest behaviour that has ended with timers that steps may have set."""
        self.with_calls: dict[tuple[str, str], Plan] = {}
        """For each request and stage of its call, such as "running" (serving.py): the shortest
        behaviour that ends in it, with timers."""
        # For `list_starts`: the initial states, grouped by the values of each set of variables.
        self._start_groups: dict[frozenset[str], dict[tuple[Any, ...], list[Node]]] = {}

    def play(self, plan: Plan, choose: Chooser, fires_timers: bool = False) -> Behaviour:
        """Plays one behaviour, with the start and the seed of a plan. The inputs come from
        `choose`.

        fires_timers: let time pass after the last step, and compare only replies then.
        Raises DriverError and other errors of spectrace.
        """
        run = _ComparedRun(self, plan, fires_timers)
        was_uncertain = self.evidence.was_uncertain
        self.play_run(run, choose)
        # `was_uncertain` warns that an input was left out, because only some candidates allowed it.
        # A behaviour with refused inputs must not set it: the other behaviours take those steps.
        if self.offers_refused:
            self.evidence.was_uncertain = was_uncertain
        elif self.is_covering and run.behaviour.error is None:
            run.candidates.mark_transitions()
        return run.behaviour

    def play_run(self, run: Run, choose: Chooser) -> Behaviour:
        self.behaviours += 1
        try:
            run.play(choose)
        except DriverError as error:
            if inputs := run.behaviour.plan.inputs:
                error.text += f" (in step {len(inputs)}, `{inputs[-1].text}`)"
            raise
        # This wrapper has carried an error of spectrace past the handlers for errors of the code.
        except SpecSideError as carrier:
            assert carrier.__cause__
            raise carrier.__cause__ from None
        return run.behaviour

    def find_late_failure(self) -> Behaviour | None:
        """A behaviour whose thread or finalizer has failed after its end."""
        for scope in self.runtime.background.failed:
            if scope.errors:
                behaviour: Behaviour = scope.behaviour
                behaviour.error = as_failure(scope.errors[0])
                behaviour.failed_in_background = True
                return behaviour
        return None

    def list_starts(self, wanted: Key, dictated: set[str]) -> list[Node]:
        """Returns the initial states in which the code may be after `setup`, the wanted one first.

        They agree with the wanted one in the hidden variables, and in the `dictated` ones, whose
        initial values the driver has read. The code is free to choose the others.
        """
        graph = self.graph
        if len(graph.starts) == 1:
            return [graph.node(wanted)]
        variables = graph.spec.variables
        names = frozenset(dictated | {n for n, variable in variables.items() if variable.is_hidden})
        readers = [variable.read for name, variable in variables.items() if name in names]
        if names not in self._start_groups:
            groups = self._start_groups[names] = {}
            for key in graph.starts:
                groups.setdefault(tuple(read(key) for read in readers), []).append(graph.node(key))
        group = self._start_groups[names][tuple(read(wanted) for read in readers)]
        return [graph.node(wanted), *(node for node in group if node.key != wanted)]


class Run(ABC):
    """One behaviour while it is played: the life of its driver, and its first error."""

    driver: Driver
    session: Session

    def __init__(self, player: Player, plan: Plan, fires_timers: bool = False) -> None:
        self.player = player
        self.fires_timers = fires_timers
        self.graph = graph = player.graph
        self.runtime = player.runtime
        self.inputs: list[AbstractInput] = []
        self.behaviour = Behaviour(Plan(plan.start, plan.seed, self.inputs))
        self.start = graph.starts[plan.start]
        self.waiting: list[WaitingCall] = []  # the calls of async steps that have not ended

    @abstractmethod
    def _make_mailbox(self) -> Mailbox: ...

    @abstractmethod
    def _run(self, choose: Chooser) -> None:
        """Sets the code up, and takes inputs until the chooser has none."""

    def play(self, choose: Chooser) -> None:
        try:
            self._play_on_new_driver(choose)
        finally:
            self.session.mailbox.close()
        # The finalizers of the code run now, unless its objects are in cycles.
        del self.driver, self.session
        scope = self.runtime.scope
        if self.player.waits_for_background and self.behaviour.error is None:
            self.runtime.background.wait(scope)
        if scope.errors and self.behaviour.error is None:
            self.behaviour.error = as_failure(scope.errors[0])
        self.behaviour.failed_in_background = scope.was_in_background

    def _play_on_new_driver(self, choose: Chooser) -> None:
        methods = self.graph.methods
        random.seed(self.behaviour.plan.seed)
        # `_set_up` calls `__init__` later, when the driver has its session and the runtime is
        # active.
        self.driver = driver = methods.driver.__new__(methods.driver)
        mailbox = self._make_mailbox()
        self.session = Session(self.graph.spec, self.start, mailbox, methods.dispatch)
        driver._session = self.session
        with self.runtime.behaviour(driver):
            self.runtime.scope.behaviour = self.behaviour
            try:
                self._catch_failure(self._run, choose)
            finally:
                self._end_steps()
                if methods.driver.teardown is not Driver.teardown:
                    self._catch_failure(self._tear_down)
                elif self.waiting:
                    self._abandon_calls()

    def _end_steps(self) -> None:  # noqa: B027
        """Runs before `teardown`, also after a failure."""

    def _set_up(self) -> None:
        driver = self.driver
        if type(driver).__init__ is not object.__init__:
            self.runtime.evaluate(type(driver).__init__, driver)
        self.runtime.evaluate(partial(driver.setup, **self.player.fixtures))

    def _tear_down(self) -> None:
        self._abandon_calls()
        self.runtime.scope.step = "teardown"
        if self.fires_timers:  # they may have left the code in any state
            with suppress(Exception):
                self.runtime.evaluate(self.driver.teardown)
            return
        was_at_rest = self.runtime.at_rest
        self.runtime.evaluate(self.driver.teardown)
        if was_at_rest and not self.runtime.at_rest:
            self.runtime.settle()

    def _abandon_calls(self) -> None:
        self.player.calls.abandon(self.waiting, self.runtime.holds_calls, self.runtime.has_timers)
        self.waiting = []

    def _catch_failure(self, function: Callable[..., Any], *args: Any) -> None:
        """Calls a function, and keeps its exception as the behaviour's error if that has none
        yet."""
        try:
            function(*args)
        except CannotFollow:  # the behaviour ends here, through no fault of the code
            pass
        except BaseException as error:  # also `SystemExit` and `pytest.fail`
            if self.behaviour.error is None:
                self.behaviour.error = as_failure(error)
            elif isinstance(error, KeyboardInterrupt):  # nothing else in `teardown` hides a failure
                raise

    def _follow_task(
        self, task: asyncio.Future[Any], input: AbstractInput, before: Situation
    ) -> None:
        if self.runtime.is_being_cancelled(task):
            self.player.calls.cancelled_at_once.add(input.name)
        elif task.done():
            self.player.calls.ended[input] += 1
        else:
            # INCARNATION is the current life of the process, between two crashes, as `act_as` has
            # set it. The call stops counting as waiting if that life ends.
            self.waiting.append(WaitingCall(task, input, before, INCARNATION.get()))

    def _hand_request(self, label: Label, step: Input) -> None:
        methods = self.graph.methods
        if methods.has_method(label.signature):
            self.runtime.step(methods.dispatch, self.driver, step)
        else:
            self.runtime.step(self.driver.perform, step)


class _ComparedRun(Run):
    """A behaviour whose steps are those of the spec."""

    def __init__(self, player: Player, plan: Plan, fires_timers: bool) -> None:
        super().__init__(player, plan, fires_timers)
        graph = player.graph
        tracking = ServingCandidates if graph.methods.requests else Candidates
        self.candidates = tracking(graph, player.observer, player.evidence, graph.node(self.start))
        # The same candidates, if the driver makes the requests of clients.
        self.serving = self.candidates if isinstance(self.candidates, ServingCandidates) else None
        # The messages and timers that may still come as refused inputs, if those are offered.
        self.past = Outstanding()
        # The tasks of async methods that got their `result` as an argument, with their steps.
        self.given_results: dict[asyncio.Future[Any], Label] = {}
        self.observes = graph.methods.driver.observe is not Driver.observe
        # The numbers, from 1, of the steps after which `observe` has returned no value.
        self.blind_steps: set[int] = set()

    def _make_mailbox(self) -> Mailbox:
        return Mailbox(self.graph.spec, self.driver.translate, self.graph.methods.ignored_messages)

    def _run(self, choose: Chooser) -> None:
        try:
            self._catch_failure(self._take_inputs, choose)
            if self.serving and self.player.checks_history and self.behaviour.error is None:
                self.serving.check_history()
        finally:
            self.behaviour.links = self.candidates.links
            self._count_steps()

    def _count_steps(self) -> None:
        steps = range(1, len(self.behaviour.situations))
        evidence = self.player.evidence
        evidence.steps += len(steps)
        if self.observes:
            evidence.observed_steps += len(steps) - len(self.blind_steps.intersection(steps))

    def _take_inputs(self, choose: Chooser) -> None:
        """Sets the code up, takes inputs until the chooser has none, and waits for what is due."""
        runtime = self.runtime
        driver = self.driver
        situations = self.behaviour.situations
        self._set_up()
        situation = self._compare()
        situations.append(situation)
        # Until here, an observed value that cannot be converted counts as a mistake in the driver.
        self.candidates.is_first = False
        self.player.observer.begin(self.candidates.links[0].node.key)
        began = runtime.now
        # TURN is offered only if the driver has turned off `settle`, which runs the loop to rest
        # after each step.
        while input := choose(situation, not (driver.settle or runtime.at_rest)):
            self.inputs.append(input)
            self.player.steps += 1
            if input is TURN:
                self.candidates.forget_sent()  # the last step's messages have been compared
                runtime.turn()
                situation = self._compare()
            else:
                results = situation.results
                # The input counts as tried even if it ends the behaviour.
                if input not in results:
                    results[input] = None
                self._perform(input, situation)
                situation = results[input] = self._compare()
            situations.append(situation)
            if self.serving and runtime.has_timers:
                self._note_stages(self.serving)
            if self.waiting:
                at_rest = situation if runtime.at_rest else None
                self.waiting = self.player.calls.follow(self.waiting, at_rest)
        self.player.has_time_passed |= runtime.now != began
        self._finish()
        for task, label in self.given_results.items():
            if task.done() and not task.cancelled() and not task.exception():
                self._note_ignored(label, task.result())
        if not runtime.idle:
            self._leave_timers()

    def _note_stages(self, serving: ServingCandidates) -> None:
        """Remembers this plan for each stage of a request that no shorter plan has reached."""
        plans = self.player.with_calls
        plan = self.behaviour.plan
        for stage in serving.list_stages():
            if stage not in plans or len(self.inputs) < len(plans[stage].inputs):
                plans[stage] = Plan(plan.start, plan.seed, list(self.inputs))

    def _leave_timers(self) -> None:
        """Remembers the plan of a behaviour that ends with timers, and fires them if asked to."""
        longest = self.player.with_timers
        if longest is None or len(longest.inputs) < len(self.inputs):
            self.player.with_timers = self.behaviour.plan
        for _ in range(PROBED_TIMERS if self.fires_timers else 0):
            if not self.runtime.idle:
                self.runtime.fire_next_timer()
        if self.fires_timers and self.serving:
            observed = self.runtime.evaluate(self.driver.observe) if self.observes else {}
            self.serving.check_timeouts(self.session, observed, self.runtime.idle)

    def _set_up(self) -> None:
        super()._set_up()
        starts = self.player.list_starts(self.start, self.session.dictated)
        self.behaviour.starts = starts
        self.candidates.begin(starts)

    def _perform(self, input: AbstractInput, before: Situation) -> None:
        """Takes an input in the candidates and in the code, and notes whether its call ended.

        `runtime.step` calls a method of the driver. It returns a task if that is async, and
        otherwise None. A task that has not ended is added to `waiting`.
        """
        self.candidates.take(input)
        label = input.label
        assert label is not None
        # A Byzantine process has no code. Its step only adds a message to the spec's network.
        if label.signature.kind == "byzantine" or self.graph.methods.is_silent(label.signature):
            return
        # The tasks that the step starts belong to its process, so that a crash of that can kill
        # them.
        self.runtime.act_as(label.actor if label.signature.process else None)
        self.runtime.scope.step = label.signature.name
        self.player.evidence.refused += input.is_refused
        if input.is_refused and input.timer:
            self.player.evidence.late_timers.add(label.signature)
        if label.signature.kind == "request":
            self._make_request(input, label)
            return
        # An earlier use of this input has found the method and its arguments.
        if input.call:
            method, args = input.call
            task = self.runtime.step(getattr(self.driver, method), *args)
        elif input.is_refused:  # it has no step, and hence no `result`
            step = make_input(self.graph.methods, self.session, input, label)
            task = self.runtime.step(self.driver.perform, step)
        # An action's parameter `result` is what its call returns. The method either returns it,
        # which selects among the candidates, or gets it as an argument.
        elif label.signature in self.graph.methods.returning:
            step = make_input(self.graph.methods, self.session, input, label)
            task = self._perform_with_result(step)
        elif RESULT in label.signature.parameters and label.signature.kind == "action":
            step = make_input(self.graph.methods, self.session, input, label)
            task = self.runtime.step(self._perform_given_result, step, label)
            if task:
                self.given_results[task] = label
        else:
            step = make_input(self.graph.methods, self.session, input, label)
            input.call = self.graph.methods.find_constant_call(step)
            task = self.runtime.step(self.driver.perform, step)
        # The task of a refused input is not followed: it may wait for ever for the right moment.
        if task is not None and not input.is_refused:
            self._follow_task(task, input, before)

    def _make_request(self, input: AbstractInput, label: Label) -> None:
        """Passes a request to the driver.

        An async method may go on waiting: its reply says whether it ends in time.
        """
        assert self.serving
        methods = self.graph.methods
        step = make_input(methods, self.session, input, label)
        # `candidates.take` has just appended this request to `made`. Its index identifies its
        # reply.
        step.reply = Reply(len(self.serving.made) - 1, self.session.replies)
        self._hand_request(label, step)

    def _await_replies(self, serving: ServingCandidates, owed: set[Hashable]) -> None:
        """Lets time pass after the last step, until the calls with these ids have their replies."""
        for _ in range(MAX_TIMERS):
            serving.follow_late_replies(self.session, owed)
            if self.runtime.idle or not owed & serving.list_unanswered():
                break
            self.runtime.fire_next_timer()
        if owed & serving.list_unanswered():
            serving.require_replies("none comes, even if time passes")

    def _perform_with_result(self, step: Input) -> asyncio.Future[Any] | None:
        """Compares what a call returns. An async one has to end in its own step."""
        values = []

        def call() -> Any:
            values.append(self.driver.perform(step))
            return values[0] if inspect.isawaitable(values[0]) else None

        if task := self.runtime.step(call):
            self._await_call(task, step.action)
        self.candidates.select_by_result(task.result() if task else values[0])
        self.player.evidence.results += 1
        return task

    def _await_call(self, task: asyncio.Future[Any], name: str) -> None:
        """Lets time pass until a call has ended, since its result may be that of a timeout."""
        runtime = self.runtime
        if not task.done():
            runtime.settle()
        for _ in range(MAX_TIMERS):
            if task.done() or runtime.idle:
                break
            runtime.fire_next_timer()
        if not task.done() and (runtime.holds_calls or not runtime.idle):
            where = "in a gate" if runtime.holds_calls else f"for over {MAX_TIMERS:,} timers"
            hint = "let the method take `result`, or report the end of the call as an output"
            raise DriverError(f"`{name}` returns its `result`, so it cannot wait {where}", hint)
        if not task.done() or task.cancelled():
            raise Mismatch("the call does not return, but the spec has a result for it")

    def _perform_given_result(self, step: Input, label: Label) -> Any:
        returned = self.driver.perform(step)
        if not inspect.isawaitable(returned):
            self._note_ignored(label, returned)
        return returned

    def _note_ignored(self, label: Label, returned: Any) -> None:
        """Notes for a warning if a method that was given `result` has returned another value."""
        name = label.signature.name
        ignored = self.player.evidence.ignored_results
        if returned is not None and name not in ignored and not has_result(label, returned):
            ignored[name] = (show_plain(returned), show_result(label))

    def _compare(self) -> Situation:
        """Checks all that the code has done since the last input, and returns the new situation.

        `candidates.compare` keeps the candidates that agree with the code, and raises Mismatch if
        none does. Then come the checks for what is missing: replies, and outputs that are due.
        """
        runtime = self.runtime
        if self.observes:
            # `observe` may run the loop, so it comes before the reports and messages are collected.
            observation = runtime.evaluate(self.driver.observe)
            if type(observation) is not dict:
                check_observation(observation)
            self.candidates.compare(self.session, observation)
            observer = self.player.observer
            # A step is blind if `observe` has returned nothing, or only `...`. `converted` has the
            # values that the observer did not recognise from earlier steps. `learn` remembers
            # these, and returns how many are blank. Recognised values are never blank.
            has_news = observer.converted or not observation
            if has_news and self.inputs and observer.learn() == len(observation):
                self.blind_steps.add(len(self.inputs))
        else:
            self.candidates.compare(self.session, None)
        if self.serving and runtime.idle:
            self.serving.require_replies("the code is idle")
            self.serving.note_left_waiting()
        situation = self.candidates.find_situation()
        if situation.nodes[0].outputs:
            self.player.evidence.was_output_enabled = True
            # A due output is lost if nothing can wake the code. If a timer still can, the runner
            # repeats the behaviour up to here, and lets time pass.
            if situation.nodes[0].due and runtime.at_rest and self.candidates.is_output_due():
                if runtime.idle:
                    raise self.candidates.describe_lost_wake_up("the code is idle")
                self.behaviour.waits.append((len(self.inputs), situation))
        if self.player.offers_refused and self.player.refusals:
            links = self.candidates.links
            self.past.update(self.inputs[-1] if self.inputs else None, links[0].sent, situation)
            return self.player.refusals.extend(situation, links, self.past)
        return situation

    def _finish(self) -> None:
        """Lets the loop come to rest, and waits for what is due and only a timer can bring."""
        if not self.runtime.at_rest:
            self.candidates.forget_sent()
            self.runtime.settle()
            self._compare()
        owed = self.serving.list_unanswered() if self.serving else set()
        self._await_outputs()
        if self.serving and owed:
            self._await_replies(self.serving, owed)

    def _await_outputs(self) -> None:
        """Fires timers until each due output has come or is disabled. Raises Mismatch otherwise."""
        runtime = self.runtime
        candidates = self.candidates
        due = candidates.list_due()
        for _ in range(MAX_TIMERS):
            if not due:
                return
            if runtime.idle:
                raise candidates.describe_lost_wake_up("the code is idle")
            candidates.forget_sent()
            runtime.fire_next_timer()
            if self.session.reports:
                candidates.follow_late_outputs(self.session)
                due &= candidates.list_due()
        raise candidates.describe_lost_wake_up(f"{MAX_TIMERS:,} timers have fired")


def check_observation(observation: object) -> None:
    if not isinstance(observation, Mapping):
        raise DriverError(
            f"`observe` returns {show_plain(observation)}",
            "it must return a dict from variables of the spec to their values",
        )
