"""Follows the code that `drive` tests through the states of the spec, and finds where they differ.

The test does not always know the state of the code. So it keeps *candidates*: the states of the
spec that fit all that the code has shown. If `Take(w1)` may choose either of two jobs, `take`
leaves a candidate for each. When the driver's `observe` then shows which job is gone, `compare`
drops the other. Messages and *outputs*, the steps that the code takes by itself, rule out
candidates too. It is a `Mismatch` if none is left.

Each candidate is a `Link` to the one before it, so its path can be reported. Only the paths that
last to the end of a *behaviour*, one run on fresh objects of the code, count for the coverage. If
there are too many candidates, or one leaves the instance's bound, the behaviour ends with
`CannotFollow`, which is no failure.

The test also delivers messages that the spec refuses. Such a message may be *held*: the code may
drop it, or keep it and handle it once the spec allows that. Both stay candidates.

player.py calls `begin` once. For each step of the test it calls `take`, lets the code run, and
calls `compare` and then `find_situation`. `mark_transitions` records the coverage at the end.

    input      a step that the test takes; its *outcomes* differ only in what the code decides
    label      a step of the spec without its states
    node       a state of the spec. `graph.expand` fills in its `inputs`, `outputs` and `due`
    edge       a pair (label, key of the target), where a *key* is a state in compact form
    situation  the set of all candidates' states
    receipt    the delivery of a message: a tuple (handlers, process, message)
    due        an output that is fair and enabled, so that the code must not stay idle
    bound      the state constraint of the instance
    evidence   the counts for the report of what the test has compared
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from operator import attrgetter
from typing import Any

from spectrace.core.interface.machine import (
    ConversionError,
    Key,
    OpenCalls,
    Tracker,
    search_breadth_first,
    show_plain,
)
from spectrace.drivers.closing import compare_closes
from spectrace.drivers.driver import Session
from spectrace.drivers.errors import Mismatch, WrongStep
from spectrace.drivers.evidence import Evidence
from spectrace.drivers.graph import AbstractInput, Edge, InputGraph, Node, Receipt, Situation
from spectrace.drivers.methods import RESULT
from spectrace.drivers.models.machine import KeyPath, Label, Message
from spectrace.drivers.network import ORDERED, Mailbox
from spectrace.drivers.observing import Observer
from spectrace.drivers.outputs import ReportedStep, read_report

MAX_CANDIDATES = 1_000  # states in which the code may be after a step
MAX_DESCRIBED = 20  # candidates whose messages a failure is compared with
MAX_SHOWN = 4  # values that a failure lists as expected


class CannotFollow(Exception):
    """The behaviour ends here, through no fault of the code."""


class SpecSideError(BaseException):
    """Carries an error of spectrace past the handler for those of the code."""


@dataclass(eq=False, slots=True)
class Link:
    """The end of a path through the spec that explains what the code has done so far."""

    node: Node
    label: Label | None = None
    """The step that led here from `previous`. Both are None at the start of the path."""
    previous: Link | None = None
    sent: tuple[Message, ...] = ()
    """What the spec has sent in this step of the code: for an input and the outputs so far."""
    held: tuple[Receipt, ...] = ()
    """The refused messages that the code may have kept, and may yet handle by itself."""
    calls: OpenCalls | None = None
    """The requests without a reply, if the driver makes any: see serving.py."""

    def path(self) -> KeyPath:
        """Returns the key of the first state, and each step as (number of its label, next key)."""
        edges = []
        link = self
        while link.previous and link.label:
            edges.append((link.label.number, link.node.key))
            link = link.previous
        return link.node.key, edges[::-1]


class Candidates:
    """The candidates of one behaviour. Its methods raise Mismatch and CannotFollow."""

    def __init__(
        self, graph: InputGraph, observer: Observer, evidence: Evidence, start: Node
    ) -> None:
        self.graph = graph
        self.observer = observer
        self.evidence = evidence
        self.links = [Link(start)]
        self.is_first = True
        """Has the test taken no step yet?"""
        # For each link, those that were dropped in its favour. Their paths count for the coverage.
        merged: dict[Link, list[Link]] = defaultdict(list)
        self._merged = merged

        def give_up() -> None:
            evidence.was_uncertain = True
            raise CannotFollow

        def merge(dropped: Link, kept: Link) -> None:
            merged[kept].append(dropped)

        def make_tracker(key: Callable[[Link], Hashable]) -> Tracker[Link]:
            return Tracker(key, MAX_CANDIDATES, give_up, on_merge=merge)

        # A tracker holds no candidates. It merges those of a list that have the same key, and gives
        # up if too many remain. Between two inputs, their states are enough. Until the messages are
        # compared, it also matters what they have sent: in order for `_by_output`, and only as far
        # as the kind of network can tell for `_by_messages`.
        self._by_state = make_tracker(attrgetter("node", "held", "calls"))
        self._by_output = make_tracker(attrgetter("node", "sent", "held", "calls"))
        self._by_messages = make_tracker(partial(_identify_by_messages, graph.spec.network))
        self._compared: set[Node] = set()  # in a tcp network, the states before this step
        self._has_held = False  # has the code got a refused input in this behaviour?

    def begin(self, starts: Sequence[Node]) -> None:
        self.links = [Link(node) for node in starts]
        self._by_state.limit = self._by_output.limit = max(MAX_CANDIDATES, len(starts))

    def take(self, input: AbstractInput) -> None:
        """Replaces each candidate by the outcomes of a step of the test."""
        self._has_held |= input.is_refused
        if self._has_held:
            self._take_after_held(input)
            return
        graph = self.graph
        links = []
        for link in self.links:
            for outcome, target in (link.node.inputs or graph.expand(link.node))[input]:
                node = graph.nodes.get(target) or graph.node(target)
                links.append(Link(node, outcome, link, outcome.sent))
        self.links = links

    # messages that the code may have kept

    def _take_after_held(self, input: AbstractInput) -> None:
        """Like `take`, once an input was refused.

        The code may handle held messages first, and thereby change whether it accepts a message. So
        a refused input is looked up again in each candidate, with one of three results:

        - The candidate has edges for the same message or timer, and follows them.
        - It has none, and the input fires a timer that the spec has disabled. Nothing changes.
        - It has none, and the input delivers a message. The message becomes held.
        """
        self.forget_sent()
        self._handle_held()
        is_set = self.graph.spec.network == "set"
        links = []
        for link in filter(is_within_bound, self.links):
            inputs = call_spec(self.graph.expand, link.node)
            alike = [x for x in inputs if x.is_like(input)] if input.is_refused else [input]
            edges = [edge for x in alike for edge in inputs.get(x, ())]
            links += [after for edge in edges for after in self._follow(link, edge, link.held)]
            if input.timer and not edges:
                links.append(link)
            if input.receipt and not edges:
                is_known = is_set and input.receipt in link.held
                links.append(link if is_known else replace(link, held=(*link.held, input.receipt)))
        self.links = links

    def _handle_held(self) -> None:
        """Adds the candidates in which the code has handled some of the held messages."""
        if self._has_held:
            self.links = self._by_messages.close(self.links, self._list_late_receipts)

    def _list_late_receipts(self, link: Link) -> Iterator[Link]:
        """Yields the candidates after the code has handled one of the messages that it holds."""
        inputs = call_spec(self.graph.expand, link.node) if is_within_bound(link) else {}
        for input, edges in inputs.items():
            if input.receipt in link.held:
                held = list(link.held)
                # From a set network, the code may have any number of copies.
                if self.graph.spec.network != "set":
                    held.remove(input.receipt)
                for edge in edges:
                    yield from self._follow(link, edge, tuple(held))

    def _follow(self, link: Link, edge: Edge, held: tuple[Receipt, ...]) -> Iterator[Link]:
        """Yields the candidate after an edge.

        The subclass in serving.py yields several, if several open requests may have caused the
        step.
        """
        label, target = edge
        yield Link(self.graph.node(target), label, link, link.sent + label.sent, held)

    def select_by_result(self, returned: Any) -> None:
        """Keeps the candidates whose last step has `returned` as its parameter `result`.

        `returned` is what the driver's method for that step has returned.
        """
        kept = [link for link in self.links if link.label and has_result(link.label, returned)]
        if not kept:
            results = (show_result(link.label) for link in self.links if link.label)
            allowed = " or ".join(list(dict.fromkeys(results))[:MAX_SHOWN])
            raise Mismatch("the result differs", allowed, show_plain(returned))
        self.links = kept

    def forget_sent(self) -> None:
        """Clears the messages that the candidates have sent, before the code goes on by itself."""
        cleared = [Link(x.node, x.label, x.previous, (), x.held, x.calls) for x in self.links]
        # A copy stands for its original, so the links that were merged into that stay reachable.
        self._merged.update((new, [old]) for old, new in zip(self.links, cleared))
        self.links = cleared

    # the comparison

    def compare(self, session: Session, observation: Mapping[str, Any] | None) -> None:
        """Drops the candidates that do not fit what the code has done since the last input.

        The outputs that the code has reported advance the candidates. Then its replies, its
        messages and the `observation` select among them. That has the variables that the driver's
        `observe` shows, or is None if they are not compared now. The reports and the outbox of
        `session` are used up.
        """
        if session.mailbox.error is not None:
            raise session.mailbox.error
        self._handle_held()
        if session.reports:
            self._follow_reports(session)
        # A step that leaves the bound is still compared, if its state is known. `find_situation`
        # then ends the behaviour.
        if self.graph.has_bound:
            self._stop_if_beyond(only_unknown=True)
        if session.replies:
            self._compare_replies(session)
        if session.uses_network:
            self._compare_messages(session.mailbox)
        if session.uses_network and self.graph.spec.network == "tcp":
            self._compare_connections(session.mailbox)
        if observation is None:
            return
        if len(self.links) > 1:
            self._select_by_variables(observation)
        elif mismatch := self.observer.compare(
            observation, self.links[0].node.key, self.is_first, is_detailed=True
        ):
            raise mismatch

    def _compare_replies(self, session: Session) -> None:
        """Compares the code's replies with the spec's. Only a driver with requests has replies."""
        raise NotImplementedError

    def find_situation(self) -> Situation:
        """Merges equal candidates, and returns their situation, from which the next input comes."""
        graph = self.graph
        if graph.has_bound:
            self._stop_if_beyond()
        if len(self.links) == 1:
            node = self.links[0].node
            return node.situation or call_spec(graph.situation, (node,))
        self.links = self._by_state.distinct(self.links)
        situation = call_spec(
            graph.situation, tuple(dict.fromkeys(link.node for link in self.links))
        )
        # The test offers only inputs that all candidates allow. If that leaves some out, it is
        # incomplete.
        self.evidence.was_uncertain |= situation.is_restricted
        return situation

    def _stop_if_beyond(self, only_unknown: bool = False) -> None:
        """Raises CannotFollow if a candidate has left the bound.

        only_unknown: go on if its state is known, so that it can still be compared. A state beyond
        the bound is unknown if its values may not be the true ones, as when one did not fit its
        variable.
        """
        for link in self.links:
            if is_within_bound(link) or (only_unknown and self.graph.spec.is_known(link.node.key)):
                continue
            raise CannotFollow

    def _follow_reports(self, session: Session) -> None:
        while session.reports:
            self._follow_output(read_report(session.reports.pop(0), self.graph.methods.outputs))
            self._handle_held()

    def _follow_output(self, reported: ReportedStep) -> None:
        """Advances the candidates by an output of the code, and drops those that do not allow
        it."""
        self._stop_if_beyond()
        graph = self.graph

        def take(link: Link) -> Iterator[Link]:
            call_spec(graph.expand, link.node)
            for edge in link.node.outputs:
                if reported.allows(edge[0]):
                    yield from self._follow(link, edge, link.held)

        followed = self._by_output.advance(self.links, take)
        if not followed:
            raise self._describe_forbidden(reported)
        self.links = followed
        if self.is_first:
            self.evidence.initial_outputs += 1
        else:
            self.evidence.outputs += 1

    def _describe_forbidden(self, reported: ReportedStep) -> Mismatch:
        spec = self.graph.spec
        node = self.links[0].node
        enabled = dict.fromkeys(spec.describe(m, m.signature.choices) for m, _ in node.outputs)
        text = f"the code takes {reported}, which the spec does not allow here"
        signature = next(iter(reported.signatures))
        given = dict(reported.name_arguments(signature))
        if why := spec.explain_disabled(node.key, signature, given):
            text += f": {why}"
        return WrongStep(text, " or ".join(enabled) or "no step by itself", str(reported))

    def _compare_messages(self, mailbox: Mailbox) -> None:
        """Keeps the candidates that have sent what the code has, and moves that into the
        network."""
        self.evidence.compares_messages = True
        links = self.links
        if len(links) == 1 and not links[0].sent and not mailbox.outbox:
            return
        # `match` pairs the spec's messages with the code's objects, or gives None if they differ.
        matches = [(link, mailbox.match(link.sent)) for link in links]
        kept = [(link, pairs) for link, pairs in matches if pairs is not None]
        if not kept:
            described = links[:MAX_DESCRIBED]
            raise _combine([mailbox.describe_difference(link.sent) for link in described])
        self.links = [link for link, _ in kept]
        self.evidence.messages += len(mailbox.outbox)
        mailbox.accept(kept[0][1])

    def _compare_connections(self, mailbox: Mailbox) -> None:
        """Keeps the candidates that have closed what the code has, and drops lost messages."""
        done = ((self._list_new_steps(x), mailbox.drop_ignored(x.sent)) for x in self.links)
        self._keep_fitting([compare_closes(self.graph.spec, *x, mailbox.closes) for x in done])
        mailbox.closes.clear()
        self._compared = {link.node for link in self.links}
        last = self.links[0].label
        was_refused = bool(last and last.signature.is_notice and last.connection is None)
        mailbox.forget_lost(self.links[0].node.key, was_refused)

    def _list_new_steps(self, link: Link) -> list[tuple[Key, Label, Key]]:
        """The steps to a candidate since the last comparison; at least one, if it has any."""
        steps: list[tuple[Key, Label, Key]] = []
        while link.previous and link.label and not (steps and link.node in self._compared):
            source = link if link.node in self._compared else link.previous
            steps.insert(0, (source.node.key, link.label, link.node.key))
            link = source
        return steps

    def _select_by_variables(self, observation: Mapping[str, Any]) -> None:
        observer = self.observer
        links = self.links
        results = [observer.compare(observation, link.node.key, self.is_first) for link in links]
        self._keep_fitting(results)

    def _keep_fitting(self, results: Sequence[Mismatch | None]) -> None:
        kept = [link for link, difference in zip(self.links, results) if difference is None]
        if not kept:
            raise _combine(list(filter(None, results)))
        self.links = kept

    # fair outputs

    def is_output_due(self) -> bool:
        """Is a fair output enabled, in whichever state the code is?"""
        return all(link.node.due for link in self.links)

    def list_due(self) -> set[tuple[Any, ...]]:
        """Returns the outputs that are due in every candidate, as pairs (kind of step, process)."""
        due = [{(m.signature, m.actor) for m in link.node.due} for link in self.links]
        return set.intersection(*due)

    def describe_lost_wake_up(self, circumstance: str) -> Mismatch:
        due = dict.fromkeys(self.graph.spec.describe(label, ()) for label in self.links[0].node.due)
        text = f"a wake-up is lost: {circumstance}, but a fair step is due"
        return Mismatch(text, " or ".join(due), "no step")

    def follow_late_outputs(self, session: Session) -> None:
        """Follows the outputs that come while timers fire after the last step.

        The timers may take steps that only the test should take, so a mismatch is no failure.
        """
        try:
            self._follow_reports(session)
        except Mismatch as mismatch:
            self.evidence.late_mismatch = self.evidence.late_mismatch or mismatch.text
            raise CannotFollow from None
        self._stop_if_beyond()
        for link in self.links:
            call_spec(self.graph.expand, link.node)

    # coverage

    def mark_transitions(self) -> None:
        """Marks the transitions of all explanations that have lasted to the end."""
        mark = self.graph.mark
        for link in self._list_history():
            if link.previous and link.label and link.label not in link.previous.node.taken:
                mark(link.previous.node, link.label)

    def _list_history(self) -> Iterator[Link]:
        """Yields each link on a path to a present candidate, also on paths that were merged
        away."""
        if len(self.links) == 1 and not self._merged:  # the usual case, which needs no sets
            last: Link | None = self.links[0]
            while last:
                yield last
                last = last.previous
            return
        yield from search_breadth_first(self.links, self._list_earlier)

    def _list_earlier(self, link: Link) -> Iterator[Link]:
        return filter(None, (link.previous, *self._merged.get(link, ())))


def is_within_bound(link: Link) -> bool:
    return link.label is None or not link.label.is_beyond


def _identify_by_messages(network: str, link: Link) -> Hashable:
    """A key that is equal for two links that the same messages of the code fit."""
    if network in ORDERED:
        return link.node, link.held, link.calls, link.sent
    sent = link.sent if network == "set" else Counter(link.sent).items()
    return link.node, link.held, link.calls, frozenset(sent)


def has_result(label: Label, returned: Any) -> bool:
    """Is what a method has returned the value of the label's parameter `result`?

    A *shape* converts between the plain values of the code and the spec's values of one type.
    """
    value, shape = label.values[RESULT]
    try:
        # In a plain value, `...` would match anything.
        return returned is not ... and bool(shape.from_plain(returned, value) == value)
    except ConversionError:
        return False


def show_result(label: Label) -> str:
    value, shape = label.values[RESULT]
    return shape.show(value)


def call_spec[T](function: Callable[[Any], T], argument: Any) -> T:
    """Calls the spec's side, whose errors are no failures of the code."""
    try:
        return function(argument)
    except Exception as error:
        raise SpecSideError from error


def _combine(differences: Sequence[Mismatch]) -> Mismatch:
    """The difference from the first outcome, with the values that the others allow."""
    first = differences[0]
    allowed = list(dict.fromkeys(d.expected or "" for d in differences if d.text == first.text))
    if len(allowed) > MAX_SHOWN:
        allowed[MAX_SHOWN:] = ["…"]
    text = first.text
    if any(difference.text != text for difference in differences):
        text += ", and no other outcome that the spec allows fits either"
    return type(first)(text, " or ".join(allowed), first.actual)
