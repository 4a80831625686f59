"""Plays one behaviour on fresh objects of the code, and compares each step with the spec."""

from __future__ import annotations

import random
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from spectrace.base.errors import Error
from spectrace.models.driving.machine import Key, Message, Move, Path
from spectrace.testing.aio.loop import INCARNATION
from spectrace.testing.aio.runtime import Runtime
from spectrace.testing.calls import Calls, WaitingCall
from spectrace.testing.driver import Driver, Input, Session
from spectrace.testing.errors import DriverError, Mismatch
from spectrace.testing.evidence import Evidence
from spectrace.testing.graph import TURN, Node, Plan, Situation, Stimulus, StimulusGraph
from spectrace.testing.network import Mailbox
from spectrace.testing.observing import Observer
from spectrace.testing.outputs import ReportedStep, read_report

MAX_CANDIDATES = 1_000  # states in which the code may be after a step
MAX_TIMERS = 1_000  # that may fire before a due output counts as lost
PROBED_TIMERS = 100

# Gets the situation and whether the event loop has work, and returns the next step or None.
Chooser = Callable[[Situation, bool], Stimulus | None]


@dataclass(eq=False, slots=True)
class Link:
    """A way through the spec that explains what the code has done so far."""

    node: Node
    move: Move | None
    previous: Link | None
    sent: tuple[Message, ...]
    """What the spec has sent in this step of the code: for a stimulus and the outputs so far."""

    def path(self) -> Path:
        edges = []
        link = self
        while link.previous and link.move:
            edges.append((link.move.label, link.node.key))
            link = link.previous
        return link.node.key, edges[::-1]


@dataclass(eq=False)
class Behaviour:
    """What came of playing."""

    plan: Plan
    situations: list[Situation] = field(default_factory=list)
    """Those after `setup` and after each stimulus, as far as they were right."""
    starts: Sequence[Node] = ()
    """The initial states between which the driver has not decided."""
    links: Sequence[Link] = ()
    """The explanations. After a failure, the first one ends in what the spec expected."""
    error: BaseException | None = None
    waits: list[tuple[int, Situation]] = field(default_factory=list)
    """After how many stimuli a fair output was due, and only a timer could still bring it."""
    phase: str = ""
    """The part of the search that has played it."""
    is_erratic: bool = False
    """Did the error come from a thread or a finalizer, at a time that no step determines?"""


class _Stop(Exception):
    """The behaviour cannot be followed further, through no fault of the code."""


class _SpecError(BaseException):
    """Carries an error of spectrace past the handler for those of the code."""


def _as_failure(error: BaseException) -> BaseException:
    """Raises the errors that are no failures of the code."""
    is_for_pytest = type(error).__name__ in ("Skipped", "XFailed", "Exit")
    if is_for_pytest or isinstance(error, Error | KeyboardInterrupt | _SpecError):
        raise error
    return error


class Player:
    """Plays the behaviours of one driver, and counts them."""

    def __init__(self, graph: StimulusGraph, runtime: Runtime, fixtures: Mapping[str, Any]) -> None:
        self.graph = graph
        self.runtime = runtime
        self.fixtures = fixtures
        self.observer = Observer(graph.spec)
        self.evidence = Evidence(self.observer)
        self.calls = Calls()
        self.steps = 0
        self.behaviours = 0
        self.is_covering = True
        """Do the transitions count for the coverage?"""
        self.compares_messages = False
        self.was_uncertain = False
        """Was a step left out, since it was unknown what the code had chosen?"""
        self.is_patient = False
        """Does each behaviour wait for its threads and finalizers?"""
        self.has_time_passed = False
        self.with_timers: Plan | None = None
        """The longest behaviour that has ended with timers that steps may have set."""
        self._start_groups: dict[frozenset[str], dict[tuple[Any, ...], list[Node]]] = {}

    def play(self, start: int, seed: int, choose: Chooser, fires_timers: bool = False) -> Behaviour:
        """Raises DriverError, and the other errors of spectrace.

        fires_timers: let time pass after the last step, and compare nothing then.
        """
        self.behaviours += 1
        run = _Run(self, start, seed, fires_timers)
        try:
            run.play(choose)
        except DriverError as error:
            if stimuli := run.behaviour.plan.stimuli:
                error.text += f" (in step {len(stimuli)}, `{stimuli[-1].text}`)"
            raise
        except _SpecError as carrier:
            assert carrier.__cause__
            raise carrier.__cause__ from None
        if self.is_covering and run.behaviour.error is None:
            run.mark_transitions()
        return run.behaviour

    def find_late_failure(self) -> Behaviour | None:
        """A behaviour whose thread or finalizer has failed after its end."""
        for scope in self.runtime.background.failed:
            if scope.errors:
                behaviour: Behaviour = scope.behaviour
                behaviour.error = _as_failure(scope.errors[0])
                behaviour.is_erratic = True
                return behaviour
        return None

    def list_starts(self, wanted: Any, dictated: set[str]) -> list[Node]:
        """The initial states that agree with the wanted one in these variables, itself first."""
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


class _Run:
    """The state of one behaviour while it is played."""

    driver: Driver
    session: Session
    start: Key
    has_observed = False
    """Did the latest observation have a value?"""

    def __init__(self, player: Player, start: int, seed: int, fires_timers: bool) -> None:
        self.player = player
        self.fires_timers = fires_timers
        self.evidence = player.evidence
        self.waiting: list[WaitingCall] = []
        self.graph = player.graph
        self.runtime = player.runtime
        self.stimuli: list[Stimulus] = []
        self.behaviour = Behaviour(Plan(start, seed, self.stimuli))
        self.links = [Link(self.graph.node(self.graph.starts[start]), None, None, ())]
        self.merged: list[tuple[Link, Link]] = []  # a link that was dropped for another
        self.observes = self.graph.methods.driver.observe is not Driver.observe

    def play(self, choose: Chooser) -> None:
        self._play_on_new_driver(choose)
        # The finalizers of the code run now, unless its objects are in cycles.
        self.session.mailbox.close()
        del self.driver, self.session
        scope = self.runtime.scope
        if self.player.is_patient and self.behaviour.error is None:
            self.runtime.background.wait(scope)
        if scope.errors and self.behaviour.error is None:
            self.behaviour.error = _as_failure(scope.errors[0])
        self.behaviour.is_erratic = scope.was_in_background

    def _play_on_new_driver(self, choose: Chooser) -> None:
        methods = self.graph.methods
        random.seed(self.behaviour.plan.seed)
        self.driver = driver = methods.driver.__new__(methods.driver)
        mailbox = Mailbox(self.graph.spec, driver.translate, methods.ignored_messages)
        self.session = Session(self.graph.spec, self.links[0].node.key, mailbox, methods.dispatch)
        driver._session = self.session
        with self.runtime.behaviour(driver):
            self.runtime.scope.behaviour = self.behaviour
            try:
                self._catch_failure(self._run, choose)
            finally:
                self.behaviour.links = self.links
                if methods.driver.teardown is not Driver.teardown:
                    self._catch_failure(self._tear_down)
                elif self.waiting:
                    self._abandon_calls()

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
        self.player.calls.abandon(self.waiting, self.runtime.holds_calls)
        self.waiting = []

    def _catch_failure(self, function: Callable[..., Any], *args: Any) -> None:
        try:
            function(*args)
        except _Stop:
            pass
        except BaseException as error:  # also `SystemExit` and `pytest.fail`
            failure = _as_failure(error)
            if self.behaviour.error is None:
                self.behaviour.error = failure

    def _run(self, choose: Chooser) -> None:
        runtime = self.runtime
        driver = self.driver
        situations = self.behaviour.situations
        self._set_up()
        situation = self._compare()
        situations.append(situation)
        self.start = self.links[0].node.key
        began = runtime.now
        while stimulus := choose(situation, not (driver.settle or runtime.at_rest)):
            self.stimuli.append(stimulus)
            self.player.steps += 1
            if stimulus is TURN:
                self._forget_sent()
                runtime.turn()
                situation = self._compare()
            else:
                results = situation.results
                if stimulus not in results:
                    results[stimulus] = None
                self._perform(stimulus, situation)
                situation = results[stimulus] = self._compare()
            self.evidence.steps += 1
            self.evidence.observed_steps += self.has_observed
            situations.append(situation)
            if self.waiting:
                at_rest = situation if runtime.at_rest else None
                self.waiting = self.player.calls.follow(self.waiting, at_rest)
        self.player.has_time_passed |= runtime.now != began
        self._finish()
        if not runtime.idle:
            self._leave_timers()

    def _leave_timers(self) -> None:
        longest = self.player.with_timers
        if longest is None or len(longest.stimuli) < len(self.stimuli):
            self.player.with_timers = self.behaviour.plan
        for _ in range(PROBED_TIMERS if self.fires_timers else 0):
            if not self.runtime.idle:
                self.runtime.fire_next_timer()

    def _set_up(self) -> None:
        driver = self.driver
        if type(driver).__init__ is not object.__init__:
            self.runtime.evaluate(type(driver).__init__, driver)
        self.runtime.evaluate(driver.setup, **self.player.fixtures)
        starts = self.player.list_starts(self.session.start, self.session.dictated)
        self.behaviour.starts = starts
        self.links = [Link(node, None, None, ()) for node in starts]

    def _perform(self, stimulus: Stimulus, before: Situation) -> None:
        graph = self.graph
        links = []
        for link in self.links:
            for outcome, target in (link.node.inputs or graph.expand(link.node))[stimulus]:
                node = graph.nodes.get(target) or graph.node(target)
                links.append(Link(node, outcome, link, outcome.sent))
        self.links = links
        move = stimulus.move
        assert move is not None
        if move.signature.kind == "byzantine":
            return
        self.runtime.act_as(move.actor if move.signature.process else None)
        self.runtime.scope.step = move.signature.name
        if stimulus.call:
            method, args = stimulus.call
            task = self.runtime.step(getattr(self.driver, method), *args)
        else:
            step = self._make_input(stimulus, move)
            stimulus.call = graph.methods.find_constant_call(step)
            task = self.runtime.step(self.driver.perform, step)
        if task is None:
            return
        if task.done():
            self.player.calls.ended[stimulus] += 1
        else:
            self.waiting.append(WaitingCall(task, stimulus, before, INCARNATION.get()))

    def _make_input(self, stimulus: Stimulus, move: Move) -> Input:
        signature = move.signature
        arguments = {}
        message = None
        name = signature.name
        if move.message is not None:
            message = self.session.mailbox.take(move)
            name = move.message.name
        if signature.kind not in ("loss", "duplication"):
            for given in signature.parameters + stimulus.choices:
                if argument := move.values.get(given):
                    arguments[given] = argument.shape.to_plain(argument.value)
        return Input(
            signature.kind,
            name,
            signature.process,
            move.actor,
            arguments,
            message,
            move.sender,
            stimulus.text,
        )

    # the comparison

    def _compare(self) -> Situation:
        """Checks all that the code has done since the last stimulus."""
        session = self.session
        if session.mailbox.error:
            raise session.mailbox.error
        # `observe` may run the loop, so it comes before the reports and messages are collected.
        observation = self.runtime.evaluate(self.driver.observe) if self.observes else None
        while session.reports:
            self._follow_output(read_report(session.reports.pop(0), self.graph.methods.outputs))
        if self.graph.has_bound:
            self._stop_if_beyond(only_unknown=True)
        if session.uses_network:
            self._compare_messages()
        if self.observes:
            if type(observation) is not dict:
                observation = self.player.observer.check_form(observation)
            self._compare_variables(observation)
            if self.stimuli:
                key = self.links[0].node.key
                self.has_observed = self.evidence.add_observation(observation, key, self.start)
        if self.graph.has_bound:
            self._stop_if_beyond(only_unknown=False)
        situation: Situation
        if len(self.links) == 1:
            node = self.links[0].node
            situation = node.situation or self._guard(self.graph.certain, node)
        else:
            self._merge_links()
            situation = self._guard(self.graph.situation, tuple(link.node for link in self.links))
            self.player.was_uncertain |= situation.is_restricted
        if not situation.nodes[0].outputs:
            return situation
        self.evidence.was_output_enabled = True
        if situation.nodes[0].due and self.runtime.at_rest and self._is_due():
            if self.runtime.idle:
                raise self._lost_wake_up("the code is idle")
            self.behaviour.waits.append((len(self.stimuli), situation))
        return situation

    def _guard(self, function: Callable[[Any], Any], argument: Any) -> Any:
        """Calls the spec's side, whose errors are no failures of the code."""
        try:
            return function(argument)
        except Exception as error:
            raise _SpecError from error

    def _stop_if_beyond(self, only_unknown: bool) -> None:
        for link in self.links:
            is_beyond = link.move is not None and link.move.is_beyond
            if is_beyond and not (only_unknown and self.graph.spec.is_known(link.node.key)):
                raise _Stop

    def _follow_output(self, reported: ReportedStep) -> None:
        self._stop_if_beyond(only_unknown=False)
        graph = self.graph
        followed: dict[tuple[Node, tuple[Message, ...]], Link] = {}
        for link in self.links:
            self._guard(graph.expand, link.node)
            for move, target in link.node.outputs:
                if reported.allows(move):
                    new = Link(graph.node(target), move, link, link.sent + move.sent)
                    if followed.setdefault((new.node, new.sent), new) is not new:
                        self.merged.append((new, followed[new.node, new.sent]))
        if not followed:
            raise self._forbidden_output(reported)
        self.links = list(followed.values())
        if self.stimuli:
            self.evidence.outputs += 1
        else:
            self.evidence.initial_outputs += 1
        self._limit_links()

    def _forbidden_output(self, reported: ReportedStep) -> Mismatch:
        spec = self.graph.spec
        node = self.links[0].node
        enabled = dict.fromkeys(spec.describe(m, m.signature.choices) for m, _ in node.outputs)
        text = f"the code takes {reported}, which the spec does not allow here"
        signature = next(iter(reported.signatures))
        given = dict(reported.name_arguments(signature))
        if why := spec.explain_disabled(node.key, signature, given):
            text += f": {why}"
        return Mismatch(text, " or ".join(enabled) or "no step by itself", str(reported))

    def _compare_messages(self) -> None:
        self.player.compares_messages = True
        mailbox = self.session.mailbox
        links = self.links
        if len(links) == 1 and not links[0].sent and not mailbox.outbox:
            return
        matches = [(link, mailbox.match(link.sent)) for link in links]
        kept = [(link, pairs) for link, pairs in matches if pairs is not None]
        if not kept:
            raise self._one_of([mailbox.describe_difference(link.sent) for link in links[:20]])
        self.links = [link for link, _ in kept]
        self.evidence.messages += len(mailbox.outbox)
        mailbox.accept(kept[0][1])

    def _compare_variables(self, observation: Mapping[str, Any]) -> None:
        find_difference = self.player.observer.find_difference
        is_first = not self.stimuli
        if len(self.links) == 1:
            if difference := find_difference(observation, self.links[0].node.key, is_first):
                raise difference
            return
        kept = []
        differences = []
        for link in self.links:
            if difference := find_difference(observation, link.node.key, is_first):
                differences.append(difference)
            else:
                kept.append(link)
        if not kept:
            raise self._one_of(differences)
        self.links = kept

    def _one_of(self, differences: Sequence[Mismatch]) -> Mismatch:
        """The difference from the first outcome, with the values that the others allow."""
        first = differences[0]
        allowed = list(dict.fromkeys(d.expected or "" for d in differences if d.text == first.text))
        shown = allowed[:4] + ["…"] * (len(allowed) > 4)
        text = first.text
        if any(difference.text != text for difference in differences):
            text += ", and no other outcome that the spec allows fits either"
        return Mismatch(text, " or ".join(shown), first.actual)

    def _merge_links(self) -> None:
        by_node: dict[Node, Link] = {}
        for link in self.links:
            if by_node.setdefault(link.node, link) is not link:
                self.merged.append((link, by_node[link.node]))
        self.links = list(by_node.values())
        self._limit_links()

    def _limit_links(self) -> None:
        if len(self.links) > max(MAX_CANDIDATES, len(self.behaviour.starts)):
            self.player.was_uncertain = True
            raise _Stop

    # progress

    def _is_due(self) -> bool:
        """Does the spec owe a fair output, in whichever state the code is?"""
        return all(link.node.due for link in self.links)

    def _lost_wake_up(self, circumstance: str) -> Mismatch:
        due = dict.fromkeys(self.graph.spec.describe(move, ()) for move in self.links[0].node.due)
        text = f"a wake-up is lost: {circumstance}, but a fair step is due"
        return Mismatch(text, " or ".join(due), "no step")

    def _finish(self) -> None:
        """Lets the loop come to rest, and waits for the outputs that only a timer can bring."""
        runtime = self.runtime
        if not runtime.at_rest:
            self._forget_sent()
            runtime.settle()
            self._compare()
        owed = self._list_owed()
        for _ in range(MAX_TIMERS):
            if not owed:
                return
            if runtime.idle:
                raise self._lost_wake_up("the code is idle")
            self._forget_sent()
            runtime.fire_next_timer()
            if self.session.reports:
                self._follow_late_outputs()
                owed &= self._list_owed()
        raise self._lost_wake_up(f"{MAX_TIMERS:,} timers have fired")

    def _list_owed(self) -> set[tuple[Any, ...]]:
        """The fair outputs that are due in every state in which the code may be."""
        owed = [{(m.signature, m.actor) for m in link.node.due} for link in self.links]
        return set.intersection(*owed)

    def _follow_late_outputs(self) -> None:
        """The timers may take steps that only the test should take, so nothing is a failure."""
        try:
            while self.session.reports:
                report = self.session.reports.pop(0)
                self._follow_output(read_report(report, self.graph.methods.outputs))
        except Mismatch:
            raise _Stop from None
        self._stop_if_beyond(only_unknown=False)
        for link in self.links:
            self._guard(self.graph.expand, link.node)

    def _forget_sent(self) -> None:
        cleared = [Link(link.node, link.move, link.previous, ()) for link in self.links]
        self.merged += zip(self.links, cleared)
        self.links = cleared

    # coverage

    def mark_transitions(self) -> None:
        """Marks the transitions of all explanations that have lasted to the end."""
        mark = self.graph.mark
        for link in self._list_history():
            if link.previous and link.move and link.move not in link.previous.node.taken:
                mark(link.previous.node, link.move)

    def _list_history(self) -> Iterator[Link]:
        if len(self.links) == 1 and not self.merged:
            last: Link | None = self.links[0]
            while last:
                yield last
                last = last.previous
            return
        equivalents: dict[Link, list[Link]] = {}
        for dropped, kept in self.merged:
            equivalents.setdefault(kept, []).append(dropped)
        seen = set()
        todo = list(self.links)
        while todo:
            link = todo.pop()
            if link not in seen:
                seen.add(link)
                yield link
                todo += equivalents.get(link, ())
                if link.previous:
                    todo.append(link.previous)
