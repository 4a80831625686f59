"""Checks the clients' requests and replies in a log against what the spec allows.

A spec's `.run.toml` may declare requests: which action a request causes, when its reply is due, and
with which value. With `[[request]]` and `[[reply]]`, the user's binding marks the lines at which a
node gets and answers them. A reply that comes too early or has a wrong value is then rejected:

    {"ev": "call", "id": 7, "v": 3}     [[request]]  the call waits
    {"ev": "write"}                     [[event]]    it causes the step `Write(3)`
    {"ev": "acked"}                     [[event]]    the settings make its reply due
    {"ev": "done", "id": 7}             [[reply]]    one line earlier, this would be rejected

A `Call` is one request of a client, and is open until its reply. (An `ActionCall` is something
else: a step that the binding names.) The `Service` (core/models/requests.py) knows how each step
changes the open calls. The classes here connect it to the reading of lines, to the search, and to
the footprints by which the search skips orders of independent events.

A call waits until its action is taken, and may then be running (`progress`). Its `me` is the node
that got it, and its `endings` are the replies that it may get.

The `when`, `id` and `value` of a `[[request]]` or `[[reply]]` are expressions over the fields of a
line, each compiled to a `Getter`. An `env` has the values of the binding's `[names]` for one line,
above all `self`, the node that wrote it.

The open calls are one more variable of the search's states. So steps without a line, messages that
are handled late and other orders of events affect them like any variable, and need no special code.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import chain
from math import inf
from typing import Any, NamedTuple

from spectrace.core.interface.commands import hooks
from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import (
    STATUSES,
    Action,
    Call,
    Ending,
    OpenCalls,
    Service,
    Step,
    TooManyOpenValues,
    UnreadableValue,
    WrongCall,
    read_run_table,
)
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, format_count
from spectrace.core.interface.runtime import replace
from spectrace.core.interface.spec import Env, State, Transition
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.events.binding import Binding, EventSection, ReplySection, RequestSection
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING, FieldCompiler, Fields, Getter, key_of
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import json_text
from spectrace.logs.spec.footprints import Argument, SpecFootprints
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.search import SpecSearch
from spectrace.logs.validation.configs import Attempt, Config, EventProgress, TriedCall
from spectrace.logs.validation.footprints import ANY, Access, Flow, Footprint, Footprints, Mode
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import DecodedEvent, EventRule

CALLS = "#calls"  # the variable with the `OpenCalls`; no spec can have this name
NO_CALLS = OpenCalls()


class LoggedReply(NamedTuple):
    """A reply in a line. Its value is MISSING if the binding does not read one."""

    id: Hashable
    status: str
    value: Any


def read_calls(state: State) -> OpenCalls:
    calls: OpenCalls = state.get(CALLS, NO_CALLS)
    return calls


class RequestRules(SpecRules):
    """Reads requests and replies from lines, for a binding that has a [[request]].

    The base class finds the rule (`kind`) that says which steps a line stands for, and decodes the
    line by it. This class adds the line's `Call` and `LoggedReply` items, as `decoded.calls`.
    """

    def __init__(self, machine: CompiledMachine, binding: Binding, reader: FieldCompiler) -> None:
        super().__init__(machine, binding, reader)
        declared = read_run_table(self.instance.model.source.name, "requests")
        for section in binding.request:
            if section.name not in declared:
                what = f"the `.run.toml` of {machine.name} has no request `{section.name}`"
                raise binding.error(what, section.at, suggest_name(section.name, declared))
        names = dict.fromkeys(section.name for section in binding.request)
        self.service: Service = hooks.FollowedService(self.instance, names)
        # Each [[request]] with the expression for each of its arguments.
        self._requests = [(x, self._list_arguments(x)) for x in binding.request]
        sections: list[RequestSection | ReplySection] = [*binding.request, *binding.reply]
        texts = [text for x in sections for text in (x.when, x.id) if text is not None]
        texts += [text for _, arguments in self._requests for text in arguments.values()]
        for reply in binding.reply:
            if reply.status not in STATUSES:
                raise binding.error(f"`status` is one of {', '.join(STATUSES)}", reply.status)
            texts += [text for text in (reply.each, reply.value) if text is not None]
        self._getters = {text: reader.read(text) for text in texts}
        # Rules (`kinds`) for lines that are only a request or a reply, and take no step.
        self._stepless = [self._kind(EventSection(x.title, x.when, at=x.at)) for x in sections]
        # survey.py looks for fields that nothing reads, separately for each outcome of a rule's
        # `branches`. Being a request or a reply is such a branch, since it decides which fields are
        # read.
        branches = reader.read_branches([text for text in texts if text in reader.codes])
        branches += [reader.read_leniently(section.when) for section in sections]
        for kind in (*self.kinds, *self._stepless):
            kind.branches += branches
        self._unused_sections = {id(section): section for section in sections}
        # For each action, the parameters that every call so far has given to it. The report does
        # not list them as left open by the log.
        self.supplied: dict[Action, set[str]] = {}
        self.has_unread_value = False  # a reply should have a value, but the binding reads none
        self.replied: set[Hashable] | None = None  # from `find_replied`; None while a log grows

    def _list_arguments(self, section: RequestSection) -> dict[str, str]:
        """Returns, for each argument of a request, the expression that reads it from a line.

        That is the field of the same name, unless the section's `args` has another. `self` is
        included only if `args` has it. `request.identity` is the type of `self`, or None for a
        single process.
        """
        request = self.service.requests[section.name]
        for name in section.args:
            allowed = [*request.arguments, *(["self"] if request.identity else [])]
            self.binding.check_key(name, allowed, f"`args` of the request `{section.name}`")
        needs_name = request.identity and "self" not in section.args
        if needs_name and not self.phrase_reader.applies("self", request.identity):
            what = f"which {request.process} gets the request `{section.name}`?"
            raise self.binding.error(what, section.at, "give `self` in [names] or in `args`")
        return {name: name for name in request.arguments} | section.args

    def _find_other_rule(self, e: LogEvent) -> EventRule:
        """Returns the rule for a line that no [[event]] matches, if it is a request or a reply."""
        for kind in self._stepless:
            if kind.when(e.data):
                return kind
        return super()._find_other_rule(e)

    def decode(self, e: LogEvent, kind: EventRule) -> DecodedEvent:
        decoded = super().decode(e, kind)
        for section, item in self._read_line(e, decoded.env):
            self._unused_sections.pop(id(section), None)
            decoded.calls += (item,)
        return decoded

    def _read_line(self, e: LogEvent, env: Env) -> Iterator[tuple[object, Call | LoggedReply]]:
        """The request and the replies of an event, each by the first section that matches."""
        getters = self._getters
        for section, arguments in self._requests:
            if getters[section.when](e.data):
                yield section, self._read_request(e, env, section, arguments)
                break
        for reply in self.binding.reply:
            if getters[reply.when](e.data):
                for data in self._list_items(e, reply):
                    yield reply, self._read_reply(LogEvent(e.lines, data), env, reply)
                break

    def _read_request(
        self, e: LogEvent, env: Env, section: RequestSection, arguments: dict[str, str]
    ) -> Call:
        request = self.service.requests[section.name]
        types = {"self": request.identity, **request.arguments}
        values = {
            name: self.read(e, types[name], self._getters[text](e.data), text)
            for name, text in arguments.items()
        }
        if request.identity and "self" not in values:
            self.require_names(e, frozenset(["self"]), env)
            values["self"] = env["self"]
        me = values.pop("self", None)
        call = Call(section.name, me, tuple(values.items()), self._read_id(e, env, section.id))
        return call._replace(expects_reply=self.replied is None or call.id in self.replied)

    def find_replied(self, events: Iterable[LogEvent]) -> set[Hashable]:
        """Returns the ids of all replies in the log, to tell which calls will never get one.

        It stops at the first line that cannot be read, at which the search will end too.
        """
        ids = set[Hashable]()
        with suppress(UsageError):
            for e in filter(self.kind, events):
                items = self._read_line(e, self.phrase_reader.env(e))
                ids.update(item.id for _, item in items if isinstance(item, LoggedReply))
        return ids

    def _list_items(self, e: LogEvent, section: ReplySection) -> list[Fields]:
        """Returns the fields of each reply in a line.

        With `each`, the line has a list of replies, and each gets the line's fields and itself as
        `it`.
        """
        if section.each is None:
            return [e.data]
        items = self._getters[section.each](e.data)
        if items is MISSING or items is None:
            return []
        if not isinstance(items, list | tuple):
            raise UsageError(f"{e.place}: `{section.each}` is not a list of replies")
        return [{**e.data, "it": item} for item in items]

    def _read_reply(self, e: LogEvent, env: Env, section: ReplySection) -> LoggedReply:
        value: Any = MISSING
        if section.value and section.status == "ok":
            logged = self._getters[section.value](e.data)
            value = None if logged is MISSING else logged
        return LoggedReply(self._read_id(e, env, section.id), section.status, value)

    def _read_id(self, e: LogEvent, env: Env, text: str | None) -> Hashable:
        """Returns the id of a call: the pair of the line's node and the logged id.

        The node is a part of it since each may count for itself. `key_of` makes 7 and "7" one id;
        values such as null go by their JSON text.
        """
        logged = self._getters[text](e.data) if text else None
        if logged is MISSING:
            raise UsageError(f"{e.place}: this line has no `{text}`", "the binding needs it")
        name = key_of(logged)
        return env.get("self"), json_text(logged) if name is MISSING else name

    def has_value(self, logged: Any, ending: Ending) -> bool:
        """Is this value of the log the one that a reply should have?

        MISSING, which means that the binding reads no value, fits every ending; `has_unread_value`
        then records the gap. An ending without a type has no value, so only null or an absent field
        fits it.
        """
        if logged is MISSING:
            self.has_unread_value |= ending.type is not None
            return True
        if ending.type is None:
            return logged is None
        try:
            return bool(self.decoder.read(ending.type, logged) == ending.value)
        except UnreadableValue:
            return False

    # ── for the report on what the validation has not checked ──

    def note_taken(self, call: ActionCall, arguments: Iterable[str], e: LogEvent) -> None:
        super().note_taken(call, [*arguments, *sorted(self.supplied.get(call.action, ()))], e)

    def list_uses(self, decoded: DecodedEvent) -> Iterator[Getter]:
        """Yields a function of a line's fields for each thing that was read from them.

        survey.py changes a field, and calls it unread if none of these functions then changes.
        """
        yield from super().list_uses(decoded)

        def read(data: Fields) -> list[Any]:
            e = LogEvent(decoded.event.lines, data)
            return [item for _, item in self._read_line(e, decoded.env)]

        yield read
        if decoded.calls and "self" in decoded.env:
            yield self.phrase_reader.names["self"].want

    def _can_take(self, call: Call, state: State) -> bool:
        """Is this a waiting call whose action is enabled in the spec?"""
        process, identity, name, _ = self.service.requests[call.name]
        if call.is_taken or name is None or not self.service.admits(read_calls(state), call):
            return False
        known = self.service.find_parameters(call, state)
        if known is None:
            return False
        known |= {"self": call.me} if identity else {}
        action = next(a for a in self.machine.named_actions[name] if a.process == process)
        try:
            return any(self.machine.steps(state, action, known))
        except TooManyOpenValues:  # only a line could tell the parameter that the node chooses
            return True

    def _is_overtaken(self, call: Call, opened: OpenCalls) -> bool:
        """Does a call wait because its node is busy with a later one of the same request?"""
        later = opened.calls[opened.calls.index(call) + 1 :]
        is_begun = any(x.progress and (x.name, x.me) == (call.name, call.me) for x in later)
        return is_begun and not call.is_taken and not self.service.admits(opened, call)

    def list_omissions(self, last: State) -> Iterator[NotChecked]:
        """Yields what was not checked, given the last state: calls without a reply, unused tables
        of the binding, and values of replies that were not read."""
        left_open = read_calls(last)
        yield from self.service.list_omissions(left_open.given_up)
        for name in self.service.requests:
            calls = [call for call in left_open.calls if call.name == name and call.id is not None]
            if not calls:
                continue
            reason = f"the log ends without a reply to {format_count(len(calls), 'call')}"
            remedy = "log every reply"
            entry = NotChecked(
                Unchecked.RESULT, f"unanswered {name}", reason, remedy, Weight.REMARK, Cause.STALL
            )
            # Any log can end while a call is under way, so that is only a note. But a
            # call that the node could have answered or taken, or has passed over, may be lost.
            is_ready = any(call.has_reply or self._can_take(call, last) for call in calls)
            is_lost = is_ready or any(self._is_overtaken(call, left_open) for call in calls)
            yield replace(entry, weight=Weight.REMARK if is_lost else Weight.NOTE)
        for section in self._unused_sections.values():
            place = f"{self.binding.file}:{section.at}"
            remedy = "correct it"
            yield NotChecked(
                Unchecked.RULE,
                section.title,
                "no line matches it",
                remedy,
                Weight.REMARK,
                Cause.UNUSED,
                place,
            )
        if self.has_unread_value:
            reason = "the settings give it a value, which is not compared"
            remedy = "give `value` in [[reply]]"
            yield NotChecked(
                Unchecked.RESULT, "reply", reason, remedy, Weight.REMARK, Cause.NOT_COMPARED
            )


class RequestSearch(SpecSearch):
    """The search for a binding that has a [[request]]. It keeps CALLS up to date in each state.

    Requests and replies change it in `explain`, and steps of the spec in `_take`. A configuration
    that contradicts the settings is dropped, and `_note` records why, for the report of a
    rejection.
    """

    rules: RequestRules
    # The position of a reply that makes the clients' history not linearizable, and the reason.
    # validation.py finds it after a first pass, and sets it so that a second pass rejects that
    # line.
    wrong_reply: tuple[int, str] | None = None
    last: State | None = None  # the final state, once the whole log is explained

    def finish(self, frontier: list[Config]) -> list[Config]:
        """Ends the search, and sets `last` to the final state with the fewest unanswered calls."""

        def count_withheld(state: State) -> tuple[int, int]:
            calls = read_calls(state)
            return len(calls.given_up) + len(calls.due), len(calls.waiting)

        ends = super().finish(frontier)
        self.last = min((end.state for end in ends), key=count_withheld, default=None)
        return ends

    def make_footprints(self, exact: bool) -> Footprints:
        plain = super().make_footprints(exact)
        is_analysed = isinstance(plain, SpecFootprints)
        return RequestFootprints(self.rules, exact, self.refusals) if is_analysed else plain

    def _take_directly(self, config: Config, decoded: DecodedEvent) -> Config | None:
        return None  # the shortcut of direct.py would not update the open calls

    def _key(self, config: Config) -> Hashable:
        """Returns what identifies a configuration, so that those with different calls stay
        apart."""
        return super()._key(config), read_calls(config.state)

    def happen(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        """Returns the configurations after an event, without those that others make needless.

        A call that never gets a reply can explain a later step while it waits, and is of no use
        once it has ended. So of two configurations that differ only in such calls, the one in which
        more still wait suffices.
        """
        plain_key = super()._key

        def key(config: Config) -> Hashable:
            opened = read_calls(config.state)
            active = tuple(call for call in opened.calls if call.expects_reply or call.progress)
            return plain_key(config), active, opened.given_up

        def subsumes(a: Config, b: Config) -> bool:
            assert self.tracker.subsumes
            more, fewer = ({call.id for call in read_calls(x.state).waiting} for x in (a, b))
            return more >= fewer and self.tracker.subsumes(a, b)

        # `distinct` drops a configuration if another with the same `key` subsumes it.
        tracker = replace(self.tracker, key=key, subsumes=subsumes)
        return tracker.distinct(super().happen(configs, decoded))

    def explain(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        """Yields the configurations after a line's request, then its steps, then its replies."""
        arrived = self._apply(config, decoded, [x for x in decoded.calls if isinstance(x, Call)])
        replies = [x for x in decoded.calls if isinstance(x, LoggedReply)]
        for after in super().explain(arrived, decoded) if arrived else ():
            if answered := self._apply(after, decoded, replies):
                yield answered

    def _apply(
        self, config: Config, decoded: DecodedEvent, items: Sequence[Call | LoggedReply]
    ) -> Config | None:
        """The configuration after some requests or replies of an event; None if one is wrong."""
        calls = read_calls(config.state)
        try:
            for item in items:
                if isinstance(item, Call):
                    calls = self.rules.service.arrive(calls, item, config.state, decoded.event.seq)
                else:
                    calls = self._reply(calls, item, decoded.event.seq)
        except WrongCall as why:
            self._note("call", config, str(why))
            return None
        return replace(config, state={**config.state, CALLS: calls}) if items else config

    def _reply(self, calls: OpenCalls, reply: LoggedReply, position: int) -> OpenCalls:
        if self.wrong_reply and self.wrong_reply[0] == position:
            raise WrongCall(self.wrong_reply[1])
        fits = partial(self.rules.has_value, reply.value)
        shown = "no value" if reply.value is MISSING else self.rules.decoder.show(reply.value)
        return self.rules.service.reply(calls, reply.id, reply.status, fits, shown, position)

    def _run_call(
        self, attempt: Attempt, progress: EventProgress, call: ActionCall, args: Env
    ) -> Iterator[EventProgress]:
        """Yields the results of running one step that the binding names, with the line's `args`.

        The action of a request is run once for each waiting call, which supplies the arguments that
        the line lacks; where both have one, the line's counts. `progress` is the result of the
        line's earlier steps. Which call the step has served is decided afterwards, in `_follow`.
        """
        service = self.rules.service
        action = call.action
        # `called` has the actions that are taken only for a request.
        if (action.process, action.name) not in service.called:
            yield from super()._run_call(attempt, progress, call, args)
            return
        tried = []
        for waiting in read_calls(progress.state).waiting:
            request = service.requests[waiting.name]
            is_its_action = (request.process, request.action) == (action.process, action.name)
            if not is_its_action or args.get("self", waiting.me) != waiting.me:
                continue
            known = service.find_parameters(waiting, progress.state)
            if known is None:
                continue
            known |= {"self": waiting.me} if request.identity else {}
            self.rules.supplied.setdefault(action, set(known)).intersection_update(known)
            if known | args not in tried:
                tried.append(known | args)
                yield from super()._run_call(attempt, progress, call, tried[-1])
        if not tried:
            self._note("call", attempt.config, f"no open request asks for {action.name}")

    def _take(
        self,
        config: Config,
        run: EventProgress,
        call: ActionCall,
        steps: Iterator[Step],
        tried: TriedCall,
    ) -> Iterator[EventProgress]:
        """Continues `run`, the line's steps so far, by each of `steps`, with its effect on the
        calls."""
        followed = (after for step in steps for after in self._follow(config, run.state, step))
        return super()._take(config, run, call, followed, tried)

    def _follow(self, config: Config, before: State, step: Step) -> list[Step]:
        """Returns a copy of the step for each effect that it can have on the open calls."""
        # A step without a state has an evaluation error, which the base class handles.
        if step.state is None:
            return [step]
        outcomes = self.rules.service.follow(read_calls(before), before, step)
        if not outcomes:
            why = "each has other arguments, or is not `concurrent` while its node is busy"
            self._note("call", config, f"no open request allows this {step.action.name}: {why}")
        return [replace(step, state={**step.state, CALLS: calls}) for calls in outcomes]


def overlap_calls(calls: OpenCalls, order: Ordering, events: dict[int, LogEvent]) -> OpenCalls:
    """Moves each request of a history before all replies that it may have preceded.

    Calls that overlap more allow more. So if this history is not linearizable, no order's is.
    """
    entries = []  # the last one first, each with the least position and time from there on
    past = calls.past
    least = earliest = inf
    while past:
        past, (call, ending, position) = past
        least, earliest = min(least, position), min(earliest, events[position].time)
        entries.append((call, ending, position, least, earliest))
    slots: list[list[Any]] = []  # each has an entry, after the requests that were moved before it
    replies = deque[tuple[LogEvent, list[Any]]]()  # those that a request may still overtake
    begun: dict[Hashable, int] = {}  # calls that use an id in turn may now overlap
    for call, ending, position, least, earliest in reversed(entries):
        while replies and replies[0][0].seq < least and replies[0][0].deadline < earliest:
            replies.popleft()
        slot: list[Any] = []
        slots.append(slot)
        if ending is None:
            begun[call.id] = len(slots)
            slot = next((x for e, x in replies if order.may_swap(e, events[position])), slot)
        else:
            replies.append((events[position], slot))
        slot.insert(0, (call._replace(id=begun[call.id]), ending, position))
    for entry in chain(*slots):
        past = past, entry
    return replace(calls, past=past)


class RequestFootprints(SpecFootprints):
    """Adds the open calls to the footprints, the sets of what each event may read and write.

    Events with conflicting footprints are tried in both orders. Every step, request and reply of a
    node counts as a write to that node's cell of CALLS, and with the key ANY to those of all nodes.
    """

    def list_flows(self) -> Iterator[Flow]:
        yield from super().list_flows()
        # The settings may read any variable of a node. A flow without a target says that a
        # condition reads the variable, so that footprints do not leave it out as irrelevant.
        yield from (Flow(name) for name, x in self.instance.vars.items() if not x.ghost)

    def of_event(self, decoded: DecodedEvent, with_silent: bool = True) -> Footprint:
        footprint = super().of_event(decoded, with_silent)
        if not decoded.calls:
            return footprint
        names_node = any("self" in section.args for section in self.rules.binding.request)
        # If `args` of a request gives its node, that need not be the `self` of the line.
        node = ANY if names_node else decoded.env.get("self", ANY)
        return footprint | {Access(CALLS, node, Mode.WRITE)}

    def _action_template(self, action: Transition) -> Footprint:
        return super()._action_template(action) | {Access(CALLS, Argument("self"), Mode.WRITE)}
