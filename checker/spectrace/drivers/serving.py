"""Follows code that serves the requests of clients, for a `drive` with `@request` methods.

`drive` tests real code against a spec: it gives the code one *input* after another, such as a
message or a request, and compares what the code does. It does not always know the state of the
code, so tracking.py keeps *candidates*: states of the spec that fit all that the code has shown.
Here, each candidate also has its *calls* without a reply. A call is one request of a client to a
process, its *node*, and usually stands for an action of the spec. A call goes through these stages:

    waiting    the node has not taken it. It is *held back* while the spec disables its action,
               and *ready* if it is not, and is the first in line at its node
    taken      its action has happened, but its reply may depend on later steps
    due        the spec has a reply for it, which the code has to give

The test makes a call, and the code has to take the call's action in that step. If the spec holds
the call back, it waits, and the code may take it by itself in any later step, like a message that
it has kept. For example, a `Read` reaches a replica that the spec requires to be fresh. Once a
later step has refreshed it, there are two candidates: with the call still waiting, and with it
taken. A reply rules out the candidates in which it is early or has another value, and silence rules
out those in which one is due.

A reply has the status "ok", "refused" (no effect) or "unknown" (the code has *given up* the call,
which may still have an effect). `requests.service` knows which replies the spec allows. A ready
call that idle code leaves waiting, or *turns away* with a status other than "ok", is no failure,
but is noted in `evidence`, the counts for the report.

Timers may take steps that the test does not see. `check_timeouts` therefore adds all the states
that they can reach, before it compares what they have brought.

These names come from tracking.py and graph.py:

    link             a candidate. `link.node` is its state of the spec, and not a process;
                     `link.calls` has its calls, and `link.held` the messages that it has kept
    input.owner      the process that gets an input
    label, edge      a step without its states; a pair (label, key), where a key is a compact state
    graph.expand     gives the inputs that are enabled in a state, each with its edges
    graph.calls      the input that makes each possible call, by its label
    session.replies  the code's replies that are not compared yet, as (id of call, status, value)
    call_spec(f, x)  `f(x)`, where an exception does not count as a failure of the code
    CannotFollow     ends this *behaviour*, one run of the code, without a failure
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from spectrace.core.interface.machine import Call, OpenCalls, WrongCall, show_plain
from spectrace.drivers.driver import Session
from spectrace.drivers.errors import Mismatch, WrongHistory, WrongTimeout
from spectrace.drivers.graph import AbstractInput, Edge, Node, Receipt, Situation
from spectrace.drivers.models.recorded import DrivenRecord
from spectrace.drivers.models.requests import DrivenRequests
from spectrace.drivers.refusals import MAX_WAITING
from spectrace.drivers.tracking import Candidates, CannotFollow, Link, call_spec, is_within_bound

MAX_UNSEEN = 1000  # candidates that timers may have led to; with more, the behaviour ends unjudged


class ServingCandidates(Candidates):
    """The candidates of one behaviour of a driver with requests."""

    requests: DrivenRequests
    made: list[AbstractInput]
    """The calls so far. The position of each is its id."""

    def begin(self, starts: Sequence[Node]) -> None:
        super().begin(starts)
        assert self.graph.methods.requests
        self.requests = self.graph.methods.requests
        self.made = []
        # The calls that were answered or refused, each with the status of its reply.
        self._ended: set[tuple[AbstractInput, str]] = set()
        # The ids of the calls that were ready on arrival: at most given-up ones were before them.
        self._unhindered: set[Hashable] = set()
        # For such a call that was refused or given up: a candidate in which it was still ready,
        # and the name of its request.
        self._turned_away: list[tuple[Link, str]] = []
        for link in self.links:
            link.calls = OpenCalls()

    # ── steps ──

    def take(self, input: AbstractInput) -> None:
        """Replaces each candidate by its outcomes. A request also becomes a new call in each."""
        # The base class follows an input that is no request. Only its path for kept messages goes
        # through `_follow`, which updates the calls, so that path is always used.
        self._has_held |= input.is_refused
        if input.label not in self.graph.calls:
            self._take_after_held(input)
            return
        assert input.label
        # A new step begins, in which the code may first have handled what it has kept.
        self.forget_sent()
        self._handle_held()
        self.made.append(self.graph.calls[input.label])
        self.links = [
            after for link in filter(is_within_bound, self.links) for after in self._receive(link)
        ]
        number = len(self.made) - 1
        if any(number in self._list_ready(link) for link in self.links):
            self._unhindered.add(number)

    def _receive(self, link: Link) -> list[Link]:
        """Returns the candidates that one leads to when the newest call arrives.

        The call is added to `link.calls` in place. If another call waits at its node, it may queue
        behind that one. Otherwise the node has to take it now, if the spec allows that.
        """
        input = self.made[-1]
        assert input.label and link.calls
        may_wait = any(other.owner == input.owner for other in self._list_waiting(link))
        call = self.requests.calls[input.label]
        call = call._replace(id=len(self.made) - 1, is_taken=not may_wait)
        state = self.graph.spec.table.state(link.node.key)
        link.calls = self.requests.service.arrive(link.calls, call, state)
        if may_wait:  # `compare` adds the candidates in which the node has taken it
            return [link]
        # A call that is held back, or that only reads, leaves the state as it is.
        return list(self._take_call(link, input)) or [link]

    def _list_waiting(self, link: Link) -> list[AbstractInput]:
        """Returns the inputs that made the waiting calls of a candidate, without repetitions."""
        assert link.calls
        return list(dict.fromkeys(map(self._find_input, link.calls.waiting)))

    def _find_input(self, call: Call) -> AbstractInput:
        """Returns the input that makes a call, whatever the call's id and stage are."""
        return self.graph.calls[self.requests.labels[Call(call.name, call.me, call.arguments)]]

    def _take_call(self, link: Link, input: AbstractInput) -> Iterator[Link]:
        """Yields the candidates after the action of a call; none if it is disabled, or has none."""
        assert input.label
        if self.requests.actions[input.label.signature] is None:
            return
        edges = call_spec(self.graph.expand, link.node).get(input, ())
        # Real code would take a call that is disabled only because the model is finite.
        if not edges and self.requests.is_beyond_model(input.label, link.node.key):
            raise CannotFollow
        for edge in edges:
            yield from self._follow(link, edge, link.held)

    def _list_late_receipts(self, link: Link) -> Iterator[Link]:
        """Yields the candidates after the code has taken a kept message or a waiting call."""
        yield from super()._list_late_receipts(link)
        for input in self._list_waiting(link) if is_within_bound(link) else ():
            yield from self._take_call(link, input)

    def _follow(self, link: Link, edge: Edge, held: tuple[Receipt, ...]) -> Iterator[Link]:
        """Yields the candidates after an edge, with their calls advanced by that step.

        There is one for each waiting call that may have caused the step.
        """
        assert link.calls
        label, target = edge
        spec = self.graph.spec
        outcomes = [link.calls]
        # The values of a state beyond the instance's bound may be unknown.
        if link.calls.calls and spec.is_known(target):
            step = spec.table.make_step(label.number, spec.table.state(target))
            before = spec.table.state(link.node.key)
            outcomes = self.requests.service.follow(link.calls, before, step)
            # The test makes every call, so no other client can have caused the action of one.
            if label.signature in self.graph.methods.requested:
                outcomes = [x for x in outcomes if len(x.waiting) < len(link.calls.waiting)]
        for calls in outcomes:
            yield Link(self.graph.node(target), label, link, link.sent + label.sent, held, calls)

    def find_situation(self) -> Situation:
        """Returns the candidates' states, and the inputs from which the test picks the next.

        Unlike in the base class, these lack the calls that a busy node would not take now. `admits`
        says whether a node may take a call beside those that it is running.
        """
        plain = super().find_situation()
        admits = self.requests.service.admits
        opened = [link.calls for link in self.links if link.calls and link.calls.calls]
        # Each waiting call multiplies the candidates, so no call is offered while too many wait.
        is_full = any(len(calls.waiting) > MAX_WAITING for calls in opened)
        is_full &= not isinstance(self.graph.spec, DrivenRecord)  # a replay makes every call
        blocked = set()
        for input in plain.inputs if opened else ():
            call = self.requests.calls.get(input.label) if input.label else None
            if call and (is_full or not all(admits(calls, call) for calls in opened)):
                blocked.add(input)
        if not blocked:
            return plain
        inputs = tuple(input for input in plain.inputs if input not in blocked)
        # A situation remembers which inputs were tried in it (the `{}`), so an equal one is reused.
        narrowed = Situation(plain.nodes, inputs, plain.is_restricted, {})
        return self.graph.situations.setdefault((plain, inputs), narrowed)

    # ── replies ──

    def compare(self, session: Session, observation: Mapping[str, Any] | None) -> None:
        super().compare(session, observation)
        self._note_turned_away()

    def _note_turned_away(self) -> None:
        """Notes the ready calls that the code has turned away, if their candidates still fit.

        A call that was given up may delay later ones, but is no reason to turn them away.
        """
        for link, name in self._turned_away:
            if any(link is kept for kept in self.links):
                self.evidence.left_waiting.add(name)
        self._turned_away.clear()

    def _compare_replies(self, session: Session) -> None:
        """Keeps the candidates that allow each new reply. Raises Mismatch if none is left."""
        while session.replies:
            number, status, value = session.replies.pop(0)
            # `fits` says whether one of the replies that the spec allows has the code's value.
            fits = partial(self.requests.has_value, value)
            shown = show_plain(value)
            kept = []
            reason = ""
            # The report notes a call that is turned away although nothing has hindered it.
            is_suspect = status != "ok" and number in self._unhindered
            for link in self.links:
                assert link.calls
                if is_suspect and number in self._list_ready(link):
                    self._turned_away.append((link, self.made[number].name))
                try:
                    link.calls = self.requests.service.reply(
                        link.calls, number, status, fits, shown
                    )
                    kept.append(link)
                except WrongCall as why:  # the last candidate has taken the most waiting calls
                    reason = str(why)
            if not kept:
                raise Mismatch(reason)
            self.links = kept
            # The report counts the replies whose values were compared. It also lists the requests
            # that were given up after they had begun to run, if all candidates agree on that.
            self.evidence.results += status == "ok"
            if status == "unknown":
                given_up = [link.calls.given_up for link in kept if link.calls]
                self.evidence.given_up |= frozenset.intersection(*given_up)
            else:
                self._ended.add((self.made[number], status))

    def follow_late_replies(self, session: Session, due: set[Hashable]) -> None:
        """Compares the due replies that timers have brought after the last step, and drops the
        rest.

        `due` has the ids of the calls whose replies were due. Timers may take steps that the test
        does not see, so other replies cannot be judged. And a time-out ("unknown") is no substitute
        for a reply that was due.
        """
        session.replies[:] = [x for x in session.replies if x[0] in due and x[1] != "unknown"]
        self._compare_replies(session)

    def list_stages(self) -> list[tuple[str, str]]:
        """Returns the request and the stage of each call on which a timer could act.

        For each such pair, player.py remembers the shortest behaviour that reaches it. The runner
        repeats that and lets time pass, to test the code's time-outs. A stage only serves as a key:
        it is "running" (taken), "held" (waiting), "ready", or for a call that has ended a text like
        "refused, enabled: True". Only the first candidate is described, and nothing is listed while
        it owes a reply.
        """
        opened = self.links[0].calls
        assert opened
        if opened.due:
            return []
        stages = [(x.name, "running" if x.is_taken else "held") for x in opened.calls]
        stages += [(name, "ready") for name in sorted(self._list_left_waiting())]
        # A timer that still tries a refused call shows only where the call would succeed.
        enabled = self.links[0].node.inputs or {}
        ended = ((x.name, f"{status}, enabled: {x in enabled}") for x, status in self._ended)
        return stages + sorted(ended)

    def check_timeouts(self, session: Session, observed: Mapping[str, Any], is_idle: bool) -> None:
        """Compares what timers have brought, after any steps that these may have taken.

        A timer can take an action of its node, but cannot deliver a message. So a write that waits
        for an acknowledgement can neither succeed nor fail by a time-out, unless the spec says so.
        A call that the code could take, and that no timer has taken either, may be lost.

        `observed` has the code's variables. A difference in them is a failure only if the code is
        idle, since periodic timers can take it beyond any finite instance. Raises WrongTimeout.
        """
        was_waiting = self._list_left_waiting()
        if not (session.replies or was_waiting or is_idle):
            return
        owners = {self.made[number].owner for number, _, _ in session.replies}
        owners |= {call.owner for call in self._list_waiting(self.links[0])}
        self._add_unseen_steps(owners)
        try:
            self._compare_replies(session)
            with suppress(Mismatch):  # the timers of other nodes may have changed the variables
                self._select_by_variables(observed)
                self._note_turned_away()
            self.evidence.left_waiting |= was_waiting & self._list_left_waiting()
            if is_idle:
                self._add_unseen_steps(None)
                self._select_by_variables(observed)
        except Mismatch as why:
            raise WrongTimeout(why.text) from None

    def _add_unseen_steps(self, owners: set[Hashable] | None) -> None:
        """Adds the candidates that the timers of these nodes may have led to; None means all
        nodes."""
        seen = {(link.node, link.calls) for link in self.links}
        for link in self.links:  # a breadth-first search, which appends to this list
            if len(seen) > MAX_UNSEEN or not is_within_bound(link):
                raise CannotFollow
            for after in self._list_own_steps(link, owners):
                if (after.node, after.calls) not in seen:
                    seen.add((after.node, after.calls))
                    self.links.append(after)

    def _list_own_steps(self, link: Link, owners: set[Hashable] | None) -> Iterator[Link]:
        """The candidates after a step that these nodes can take without a new input."""
        yield from self._list_late_receipts(link)
        methods = self.graph.methods
        for number, target in call_spec(self.graph.spec.table.expand, link.node.key):
            label, _ = self.graph.classify(number)
            step = label.signature
            # A timer may take an action of its own node, unless only a request causes that action.
            # An *output* is a step that the code takes by itself, at any node.
            is_own = owners is None or step.process is None or (step.process, label.actor) in owners
            is_timed = step.kind == "action" and step not in methods.requested
            if (is_own and is_timed) or step in methods.outputs:
                yield from self._follow(link, (label, target), link.held)

    def require_replies(self, circumstance: str) -> None:
        """Rules out the candidates in which a reply is due, now that no more can come.

        Raises Mismatch if none is left. `circumstance` ends its message, as in "the code is idle".
        """
        kept = [link for link in self.links if link.calls and not link.calls.due]
        if not kept:
            assert self.links[0].calls
            call = self.requests.service.describe(self.links[0].calls.due[0])
            raise Mismatch(f"the reply to `{call}` is due, but {circumstance}")
        self.links = kept

    def note_left_waiting(self) -> None:
        """Notes the requests that idle code could take now. It may have lost them."""
        self.evidence.left_waiting |= self._list_left_waiting()

    def _list_left_waiting(self) -> set[str]:
        """The requests that are ready in every candidate that does not owe a reply."""
        links = [link for link in self.links if link.calls and not link.calls.due]
        ready = [set(self._list_ready(link).values()) for link in links]
        return set.intersection(*ready) if ready else set()

    def _list_ready(self, link: Link) -> dict[Hashable, str]:
        """The id and request of each call that is first in line at its node, and not held back."""
        assert link.calls
        # The first call at each node, or None if that one is held back. A call that was given up
        # has no id.
        first: dict[Hashable, Call | None] = {}
        for call in link.calls.waiting if is_within_bound(link) else ():
            input = self._find_input(call)
            is_admitted = self.requests.service.admits(link.calls, call)
            if not (is_admitted and input in call_spec(self.graph.expand, link.node)):
                first.setdefault(input.owner, None)
            elif call.id is not None:  # one that was given up is no reason to wait behind it
                first.setdefault(input.owner, call)
        return {call.id: call.name for call in first.values() if call}

    def check_history(self) -> None:
        """Raises WrongHistory unless the calls and replies so far are linearizable.

        They are the same in all candidates, so only the first is checked.
        """
        opened = [link.calls for link in self.links if link.calls]
        if violation := call_spec(self.requests.service.check_history, opened[0]):
            raise WrongHistory(violation[1])

    def list_unanswered(self) -> set[Hashable]:
        """The ids of the calls whose replies are due in every candidate."""
        due = [{call.id for call in link.calls.due} for link in self.links if link.calls]
        return set.intersection(*due)
