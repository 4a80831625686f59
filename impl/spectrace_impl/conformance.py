"""Checks the requests and replies of a user's implementation against a spec's `.run.toml`.

That settings file declares the requests of clients: the action that each causes, and when and with
what it is answered. `drive`, and `validate` with a binding (a mapping from log lines to steps),
report each request, step and reply of the code to `FollowedService`. It raises WrongCall at a reply
that the settings do not allow, and at the end checks the linearizability of the history.

A call is one request at one node, a process of the spec with the identity `call.me`. An
ending is a reply that the settings allow, with the status "ok", "refused" or "unknown" (the code
gives up). The fields of a `Call` tell its stage:

    waiting  not `is_taken`: the node has not taken its action yet
    running  `progress` is set, to (its named values, the node's variables after its action)
    due      `is_taken`, and `endings` has the replies that are allowed

A request without an action is a read. The code may have served it at any moment, so while it
waits, it collects an ending for each state of its node. A call whose `id` is None was given up
while it waited. It gets no reply, but may still cause a step.

The records of our own runtime say which call has caused each step, and have one state at each
moment. Other code says less: if two equal requests wait and the node takes their action, either may
be the cause. So the checker keeps several candidate states, each with its own `OpenCalls`, and
`follow` returns one for each cause. This module applies the runtime's `PendingRequests` and
`History` to those, so the settings mean the same for all code. A `PendingRequests` is a mutable
dict of a node's running requests, so a temporary one is built for each question. `OpenCalls` and
`Call` are never changed in place.

`Service` in `spectrace/core/models/requests.py` is the interface of the public methods.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator
from dataclasses import replace
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import (
    STATUSES,
    Call,
    Ending,
    OpenCalls,
    RequestType,
    State,
    Step,
    WrongCall,
)
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.spec import (
    Binder,
    EvaluationError,
    Instance,
    SpecFaultError,
    Value,
    types,
)
from spectrace_impl.requests.history import History, check_object, omit
from spectrace_impl.requests.interface import Status
from spectrace_impl.requests.pending import Key, Outcome, Pending, PendingRequests, name_values
from spectrace_impl.requests.reading import read_interface
from spectrace_impl.requests.values import ValueConverter
from spectrace_impl.settings import parse_run_file, read_run_file

STATUS_NAMES = dict(zip((Status.OK, Status.REFUSED, Status.UNKNOWN), STATUSES, strict=True))
STATUS_BY_NAME = {name: status for status, name in STATUS_NAMES.items()}
KEY = ("", 0)  # the key of a call that is alone in a temporary `PendingRequests`


class FollowedService:
    """A `Service` for the declared requests with these `names`. Raises UsageError."""

    def __init__(self, instance: Instance, names: Collection[str]) -> None:
        self.instance = instance
        model = instance.model
        if not model.processes:
            raise UsageError(f"{model.name} has no process that could take a request")
        interface = read_interface(parse_run_file(model, read_run_file(model)), instance)
        assert interface
        check_object(interface, model)
        # The identities of a `data` sort have names like any others, except at the sizes of a run.
        data = [x for x in interface.values.data if instance.sorts[x] > types.MAX_DENSE_KEYS]
        self.interface = replace(interface, values=ValueConverter(instance, data))
        self.display = self.interface.values.display
        self.requests: dict[str, RequestType] = {}
        for name in names:
            request = interface.requests[name]
            ident = model.processes[request.process].ident
            identity = Binder(model, instance.sizes).type(ident) if ident else None
            self.requests[name] = RequestType(
                request.process, identity, request.action, request.arguments
            )
        others = [request for name, request in interface.requests.items() if name not in names]
        # `called` has the pairs (process, action) whose steps need a call as their cause. An action
        # needs none if a request that is not followed may have caused it.
        self.called = {(x.process, x.action) for x in self.requests.values()}
        self.called -= {(x.process, x.action) for x in others}
        # Without these requests the history is incomplete, and is not checked.
        self._missing = [x.name for x in others if x.action and x.in_history]
        # These three accumulate over all candidates and runs: the requests that got an "ok", the
        # histories that have passed, and an ordered set of what their checks have left out.
        self._answered: set[str] = set()
        self._linearizable: set[Hashable] = set()
        self._omissions: dict[NotChecked, None] = {}

    def describe(self, call: Call) -> str:
        type_of = self.requests[call.name].arguments
        values = ", ".join(self.display.value(x, type_of[name]) for name, x in call.arguments)
        return f"{self._name_node(call)}: {call.name}({values})"

    def _name_node(self, call: Call) -> str:
        process, me = self._locate(call)
        if me is None:
            return process
        return f"{process} {me}" if isinstance(me, int) else self.display.value(me)

    def _locate(self, call: Call) -> tuple[str, Value]:
        return self.requests[call.name].process, call.me

    def _read_variables(self, call: Call, state: State) -> State:
        """Returns the variables of a call's node, as that node has them.

        The spec's state has a `keyed` variable as a map from the identities to each node's value.
        """
        process, me = self._locate(call)
        own = (x for x in self.instance.vars.values() if x.process == process)
        visible = (x for x in own if not (x.hidden or x.ghost))
        return {x.name: state[x.name][me] if x.keyed else state[x.name] for x in visible}

    # ── steps ──

    def find_parameters(self, call: Call, state: State) -> dict[str, Value] | None:
        """Returns the parameters that a call gives to its action; None if it has to wait here.

        A read has no parameters, and gets `{}` once it has a reply.
        """
        request = self.interface.requests[call.name]
        if request.action is None:
            return {} if self._read(call, state).endings else None
        variables = self._read_variables(call, state)
        try:
            return request.compute_parameters(variables, call.me, dict(call.arguments))
        except EvaluationError:  # as for the head of an empty queue; a node waits then, too
            return None

    def admits(self, opened: OpenCalls, call: Call) -> bool:
        """May the node begin this call? Only one of its running calls may be not `concurrent`."""
        pending = PendingRequests(self.interface, call.me)
        for number, other in enumerate(opened.calls):
            if other.progress and self._locate(other) == self._locate(call):
                pending["", number] = Pending(self.interface.requests[other.name], {})
        return pending.admits(self.interface.requests[call.name])

    def arrive(self, opened: OpenCalls, call: Call, state: State, position: int = 0) -> OpenCalls:
        """Adds a new call. Raises WrongCall if an open one has the same id."""
        for other in opened.calls:
            if other.id == call.id:
                text = f"`{self.describe(other)}` has the same id, and no reply yet"
                if self._locate(other) != self._locate(call):
                    text += '; if each node counts for itself, write `id = "[node, id]"`'
                raise WrongCall(text)
        if self.requests[call.name].action is None and self.admits(opened, call):
            call = self._read(call, state)
        # The caller sets `is_taken` to say that a read is served at once. That stands only if the
        # read has a reply in this state.
        call = call._replace(is_taken=call.is_taken and bool(call.endings))
        past = self._extend_history(opened, call, None, position)
        return replace(opened, calls=(*opened.calls, call), past=past)

    def follow(self, opened: OpenCalls, before: State, step: Step) -> list[OpenCalls]:
        """Returns the open calls after a step of the spec, once for each possible cause of the
        step.

        A cause is a waiting call of the node whose action and parameters are those of the step. The
        cause and the node's running calls advance, and then its waiting reads see the new state.
        The list is empty if the step needs a call and none fits. A node that crashes or stops loses
        its calls.
        """
        action = step.action.origin
        node = action.process, dict(step.arguments).get("self")
        if action.kind in ("crash", "stop"):
            kept = tuple(call for call in opened.calls if self._locate(call) != node)
            return [replace(opened, calls=kept)]
        # `bound` gets the step's parameters, choices and message fields by their names. The values
        # of a message are its fields, and at the end its sender if a handler names that. `(None,)`
        # stands in for no message, so that there is a last value.
        message = (step.received.values if step.received else ()) or (None,)
        choices = [pair for pair in step.arguments if pair[0] != "self"]
        bound = dict(name_values(action, (), (message, message[-1]), choices))
        name = action.name
        # The waiting calls that may have caused this step. None stands for a step without a call.
        causes: list[Call | None] = [] if (action.process, name) in self.called else [None]
        for call in _drop_repeated(opened.waiting):
            is_its_action = self._locate(call) == node and self.requests[call.name].action == name
            if is_its_action and self.admits(opened, call):
                known = self.find_parameters(call, before)
                if known is not None and all(bound.get(n, x) == x for n, x in known.items()):
                    causes.append(call)

        def advance(call: Call, cause: Call | None) -> Call:
            if self._locate(call) == node and (call is cause or call.progress):
                return self._run(call, name, bound, before, step.require_state())
            return call

        def retry_read(call: Call, after: OpenCalls) -> Call:
            is_waiting_read = not call.is_taken and self.requests[call.name].action is None
            if is_waiting_read and self._locate(call) == node and self.admits(after, call):
                return self._read(call, step.require_state())
            return call

        outcomes = []
        for cause in causes:
            # A call that was given up while it waited is over once it has had its effect.
            left = (call for call in opened.calls if call is not cause or call.id is not None)
            after = OpenCalls(tuple(advance(call, cause) for call in left))
            calls = tuple(retry_read(call, after) for call in after.calls)
            outcomes.append(OpenCalls(calls, opened.past, opened.given_up))
        return outcomes

    def _read(self, call: Call, state: State) -> Call:
        """Adds the reply that a request without an action gets in this state, if any."""
        request = self.interface.requests[call.name]
        pending = PendingRequests(self.interface, call.me)
        variables = self._read_variables(call, state)
        try:
            outcome = pending.begin(KEY, request, dict(call.arguments), variables)
        except EvaluationError as fault:
            raise self._describe_fault(call, fault) from None
        endings = [*call.endings, _to_ending(outcome)] if outcome else call.endings
        call = call._replace(endings=tuple(dict.fromkeys(endings)))
        # If the log never shows the reply, further endings would only pile up. So the read stops
        # waiting as soon as it has a reply.
        return call._replace(is_taken=True) if call.has_reply and not call.expects_reply else call

    def _run(self, call: Call, step: str, bound: State, before: State, after: State) -> Call:
        """Returns a call after a step of its node, which is its action if it was waiting.

        bound: the values of the step's parameters and of its message's fields.
        """
        request = self.interface.requests[call.name]
        pending = PendingRequests(self.interface, call.me)
        # A waiting call starts with only its arguments, and is passed as the cause of the step. A
        # running one is restored from both parts of its `progress`.
        pending[KEY] = Pending(request, *map(dict, call.progress or [call.arguments]))
        old, new = self._read_variables(call, before), self._read_variables(call, after)
        try:
            ended = dict(pending.follow(step, None if call.progress else KEY, bound, old, new))
        except EvaluationError as fault:
            raise self._describe_fault(call, fault) from None
        if ended:
            return call._replace(is_taken=True, progress=None, endings=(_to_ending(ended[KEY]),))
        _, values, called = pending[KEY]
        assert called is not None
        return call._replace(is_taken=True, progress=(tuple(values.items()), tuple(called.items())))

    def _describe_fault(self, call: Call, fault: EvaluationError) -> SpecFaultError:
        where = f"the settings of the request `{self.describe(call)}`"
        return SpecFaultError(f"evaluation error in {where}: {fault.text}")

    # ── replies ──

    def reply(
        self,
        opened: OpenCalls,
        id: Hashable,
        status: str,
        fits: Callable[[Ending], bool],
        shown: str,
        position: int = 0,
    ) -> OpenCalls:
        """Ends the call `id` with the code's reply. Raises WrongCall if the settings forbid it.

        fits: says whether the reply's value is that of an ending. shown: that value, for messages.
        position: the caller's number for this reply, by which `check_history` refers to it.
        """
        call = next((call for call in opened.calls if call.id == id), None)
        others = tuple(other for other in opened.calls if other is not call)
        # The code may always give a call up. A waiting one stays without its id, since the node may
        # yet take it. One that was running or had a reply is remembered for `list_omissions`.
        if status == "unknown":
            if call and not call.is_taken and self.requests[call.name].action:
                others += (call._replace(id=None),)
            is_early = call and (call.has_reply or call.progress)
            withheld = {(call.name, call.has_reply)} if call and is_early else set()
            return replace(opened, calls=others, given_up=opened.given_up | withheld)
        if call is None:
            why = "it was never made, has had its reply, or was lost in a crash"
            raise WrongCall(f"there is a reply to a request that is not open: {why}")
        # A node may refuse any call that it has not taken.
        allowed = call.endings if call.is_taken else (*call.endings, Ending("refused"))
        for ending in allowed:
            if ending.status == status and (status == "refused" or fits(ending)):
                if status == "ok":
                    self._answered.add(call.name)
                past = self._extend_history(opened, call, ending, position)
                return replace(opened, calls=others, past=past)
        done = "refused" if status == "refused" else f"answered with {shown}"
        raise WrongCall(f"`{self.describe(call)}` is {done}, but {self._explain(opened, call)}")

    def _explain(self, opened: OpenCalls, call: Call) -> str:
        """Says what the settings expect of a call now, for the message about a wrong reply."""
        request = self.interface.requests[call.name]
        if call.endings:
            return f"its reply should be {' or '.join(map(self._show, call.endings))}"
        if not call.is_taken and not self.admits(opened, call):
            return "its node is busy with another request, and neither is `concurrent`"
        if call.is_taken or request.action is None:
            moments = [
                (x.step or "a step") + (f" with `{x.when.text}`" if x.when else "")
                for x in request.endings
                if x.status is Status.OK
            ]
            return f"its reply is due only after {' or '.join(moments)}"
        return f"the spec has not taken its action {request.action}"

    def _show(self, ending: Ending) -> str:
        if ending.type:
            return self.display.value(ending.value, ending.type)
        return "`ok` without a value" if ending.status == "ok" else f"`{ending.status}`"

    # ── the history ──

    def list_reply_types(self, name: str) -> list[types.Type | None]:
        answers = [x for x in self.interface.requests[name].endings if x.status is Status.OK]
        return [x.value.type if x.value else None for x in answers]

    def is_in_history(self, name: str) -> bool:
        return bool(self.interface.object and self.interface.requests[name].in_history)

    def record(self, opened: OpenCalls, call: Call, ending: Ending | None) -> OpenCalls:
        if ending and ending.status == "ok":
            self._answered.add(call.name)
        return replace(opened, past=self._extend_history(opened, call, ending, 0))

    @property
    def has_checked_history(self) -> bool:
        return bool(self._linearizable)

    def _extend_history(
        self, opened: OpenCalls, call: Call, ending: Ending | None, position: int
    ) -> Any:
        """Returns the history with the begin or the end of a call, if the history will be checked.

        It is a linked list of pairs (earlier events, event), so that candidates can share its
        start. An event is (call, ending, position), where the ending is None for a begin. It is
        checked against `interface.object`, the sequential object that the settings name, if any.
        """
        if self._missing or not self.is_in_history(call.name):
            return opened.past
        return opened.past, (Call(call.name, call.me, call.arguments, call.id), ending, position)

    def check_history(self, opened: OpenCalls) -> tuple[int, str] | None:
        """Checks that the clients' history is linearizable for the settings' `object`.

        Returns the position of a reply that the object does not allow, and the reason; otherwise
        None.
        """
        events = []
        past = opened.past
        while past:
            past, event = past
            events.append(event)
        if tuple(events) in self._linearizable:  # many behaviours of a driver look alike to clients
            return None
        history = History(self.interface, self.instance.model)
        keys: dict[Hashable, Key] = {}  # of the latest call with each id
        positions: dict[Key, int] = {}
        for time, (call, ending, position) in enumerate(reversed(events)):
            node = self._name_node(call)
            if ending is None:
                # An id may be used again after its reply, so each call gets a number of its own.
                keys[call.id] = "the clients", len(positions) + 1
                request = self.interface.requests[call.name]
                history.begin(node, keys[call.id], request, dict(call.arguments), time)
            else:
                history.end(node, keys[call.id], self._to_outcome(ending), time)
            positions[keys[call.id]] = position
        if not history.ends:
            return None
        violation, omissions = history.check()
        # The culprit is the pair (node, key) of the call whose reply was refuted.
        if history.culprit:
            text = f"the replies contradict the settings' `object`: {violation}"
            return positions[history.culprit[1]], text
        self._omissions |= dict.fromkeys(omissions)
        self._linearizable.add(tuple(events))
        return None

    def _to_outcome(self, ending: Ending) -> Outcome:
        if ending.type is None:
            return Outcome(STATUS_BY_NAME[ending.status])
        typed = ending.type, ending.value
        return Outcome(Status.OK, self.interface.values.write(*typed), typed)

    def list_omissions(
        self, given_up: Collection[tuple[str, bool]], needs_replies: bool = True
    ) -> Iterator[NotChecked]:
        """Yields what the replies and histories so far have left unchecked.

        given_up: a pair (request, was a reply ready?) for each call that the code gave up although
        it was running or had a reply. needs_replies: also list the requests that were never
        answered.
        """
        remedy = "let the code answer it"
        for name in self.requests:
            if needs_replies and name not in self._answered:
                yield NotChecked(
                    Unchecked.RESULT,
                    f"request {name}",
                    "never answered",
                    remedy,
                    Weight.REMARK,
                    Cause.STALL,
                )
            elif (name, True) in given_up:
                reason = "the code has given up a call whose reply was ready"
                yield NotChecked(
                    Unchecked.RESULT,
                    f"request {name}",
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                )
            if (name, False) in given_up:
                reason = "the code has given up a running call, where the settings go on waiting"
                how = "add that case to `unknown` in the settings"
                yield NotChecked(
                    Unchecked.RESULT,
                    f"abandoned {name}",
                    reason,
                    how,
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                )
        if self.interface.object and self._missing:
            yield omit(f"the history lacks {', '.join(self._missing)}", "report these requests too")
        elif needs_replies and self.interface.object and not self._linearizable:
            yield omit("no history with a reply was checked", "let the code answer some requests")
        yield from self._omissions


def _drop_repeated(calls: list[Call]) -> Iterable[Call]:
    """Keeps the oldest of equal calls that no reply will tell apart.

    If each of them could be the cause of a step, there would be a candidate for each subset.
    """
    oldest: dict[Call, Call] = {}
    for call in calls:
        oldest.setdefault(call if call.expects_reply else call._replace(id=None), call)
    return oldest.values()


def _to_ending(outcome: Outcome) -> Ending:
    return Ending(STATUS_NAMES[outcome.status], *(outcome.typed or ()))
