"""Describes why a `.spec` file rejects a log: false guards, messages, and faults that would help.

The search rejects the first event that no step explains in any configuration, and records a
`RejectionNote` for each step that failed. ../validation/reasons.py ranks the notes and describes
those that any language has. This subclass puts the others into words. Their details, `what`, are
named tuples:

    blocked    a `require` of the step is false                              TriedCall
    received   no message in flight fits the line                            MissingMessage
    astray     the message has another receiver or sender than the line's    WrongEndpoints
    sent       the step sends other messages than the line lists             UnmatchedSends
    twice      a message is sent under the id of another one in flight       ReusedId

The first is in ../validation/configs.py, and the others are in delivery.py.

What a line says about a message is its `id`, or MISSING, and `patterns`: for each kind of message
that it may be, the fields that are known. With `network_outside`, the messages in flight are only
in `config.in_flight`, by id, and the network in the spec's state stays empty.

Only after a rejection is a blocked action interpreted again to find its false guard, so accepted
logs do not pay for that.

The diagnosis also asks for the steps that were enabled instead. Undeclared crashes and losses are
tried too, since the binding may just lack such a fault.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import cached_property, lru_cache
from itertools import islice, product
from typing import Any

from spectrace.core.interface.errors import BindError, UsageError
from spectrace.core.interface.files import line_name
from spectrace.core.interface.machine import Action, TooManyOpenValues
from spectrace.core.interface.reports import truncate
from spectrace.core.interface.runtime import Meter, Same, WorkLimitExceeded
from spectrace.core.interface.search import Step
from spectrace.core.interface.spec import (
    Display,
    Env,
    EvaluationError,
    EvaluationScope,
    Explainer,
    FaultDecl,
    Instance,
    LoweredRefinement,
    NetworkKind,
    Rec,
    State,
    Transition,
    Value,
    bind,
    conjuncts,
    consume_message,
    evaluate,
    free_names,
    ir,
    messages_in_network,
    obstacle,
    parts,
    run,
    sort_elements,
    statements,
    types,
    used_sizes,
    walk_with_definitions,
)
from spectrace.logs.compiled.restarts import InferredStep
from spectrace.logs.compiled.steps import MAX_VALUES, CompiledMachine
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.events.values import OutOfRange
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.footprints import list_reads
from spectrace.logs.spec.message_history import MessageHistory, message_history
from spectrace.logs.spec.messages import WantedMessage, fits_any
from spectrace.logs.spec.search import SpecSearch
from spectrace.logs.spec.state_expressions import overlap
from spectrace.logs.validation.configs import Config, RejectionNote
from spectrace.logs.validation.footprints import Access
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.reasons import RANK, EnabledStep, Reasons, Writer
from spectrace.logs.validation.results import StopPoint
from spectrace.logs.validation.rules import StateComparison
from spectrace.logs.validation.sizes import suggest_size

MAX_WORK = 1_000_000  # of the interpreter, to explain a condition: about a second
MAX_GUARDS = 4  # of a step with open parameters, whose variables give the context
IGNORED_HINT = (
    "if the code ignores such a message or keeps it for later, make the step optional, as in "
    "`receive?`; or `discard` the message in the spec"
)


@lru_cache(maxsize=8)
def _with_other_faults(of: Same[Instance]) -> Instance:
    """Returns the instance with the faults that it does not declare, instead of its own.

    These are a crash of each kind of process and the loss of a message, each at most once. `Same`
    makes the cache compare instances by identity. Raises BindError.
    """
    instance = of.value
    model = instance.model
    name = instance.name
    known = {(f.kind, f.target) for f in model.instances[name].faults}
    new: list[tuple[str, str | None]] = [("crash", p) for p in model.processes]
    if instance.network != "set":
        new.append(("loss", None))
    faults = tuple(FaultDecl(k, p, ir.Const(types.INT, 1)) for k, p in new if (k, p) not in known)
    declared = replace(model.instances[name], faults=faults)
    return bind(replace(model, instances={name: declared}), name, dict(instance.sizes))


class SpecReasons(Reasons):
    """Describes the notes of one search.

    A note `n` has its `kind`, the details in `what`, the `call` of the action that was tried, and
    the `state` and `config` where that was. The `origin` of an action or an expression is its node
    in the typed spec. `machine`, which computes steps, replaces that of the search when undeclared
    faults are tried.
    """

    search: SpecSearch

    def __init__(
        self,
        search: SpecSearch,
        stopped: StopPoint,
        logs: list[Log],
        machine: CompiledMachine | None = None,
    ) -> None:
        super().__init__(search, stopped.event)
        self.stopped = stopped
        self.logs = logs
        self.machine = machine or search.machine
        self.instance = self.machine.instance
        self.display = Display(self.instance)
        self.explainer = _StateExplainer(self.instance)
        self.source = self.instance.model.source

    @cached_property
    def history(self) -> MessageHistory:
        """The other lines of the logs that concern the message of the rejected event."""
        return message_history(self.search, self.logs, self.stopped)

    def list_related(self) -> list[str]:
        return self.history.lines()

    def is_early(self, notes: list[RejectionNote]) -> bool:
        """Is the event rejected because it receives a message before the line that sends it?"""
        return self.history.is_sent_later and any(n.kind == "received" for n in notes)

    def _list_reasons(self, n: RejectionNote) -> Iterator[tuple[str, ...]]:
        reasons = super()._list_reasons(n)
        if n.kind == "property" and not n.what.violation.error:
            yield *next(reasons), *filter(None, [self._explain_property(n)])
        yield from reasons

    def _describe_note(self, n: RejectionNote) -> Iterator[str]:
        match n.kind:
            case "blocked" if n.call and n.state:
                arguments, message = n.what
                with suppress(EvaluationError):
                    yield from self._describe_blocked(n.call, arguments, message, n.state)
            case "received":
                yield from self._describe_missing_message(n)
            case "astray":
                yield self._describe_wrong_endpoints(n)
            case "sent":
                yield self._describe_sent(n)
            case "twice":
                one, other = map(self.display.sent, (n.what.in_flight, n.what.sent))
                yield (
                    f"the id {n.what.id} belongs to {one}, which is in flight, "
                    f"so it cannot also belong to {other}"
                )
            case _:
                yield from super()._describe_note(n)
        model = self.instance.model
        for name in sorted(used_sizes(tuple(self._list_exceeded(n))) & model.params.keys()):
            yield suggest_size(name, self.value(self.instance.sizes[name]))

    def _list_exceeded(self, n: RejectionNote) -> Iterator[types.Type | ir.Expr]:
        """Yields the types and ranges that a value does not fit, as the spec writes them."""
        model = self.instance.model
        variables = set[str]()
        if n.kind == "foreign" and isinstance(n.what, OutOfRange):
            paths = walk_with_definitions(model, *(x.path.origin for x in self.stopped.kind.sets))
            variables = {x.var for x in paths if isinstance(x, ir.Read)}
        elif n.kind == "fault" and n.what.error.cause:
            nodes = walk_with_definitions(model, *filter(None, [n.what.error.cause.node]))
            if isinstance(first := next(nodes, None), ir.Fit):
                variables = set(re.findall(r"\w+", first.what))
            variables = variables & model.vars.keys() or {
                x.var for x in nodes if type(x) is ir.Read
            }
        elif n.kind == "blocked" and n.call:
            action = n.call.action
            given = n.what.arguments.items()
            outside = {
                x for x, v in given if x in action.types and not types.is_member(v, action.types[x])
            }
            for each in model.actions:
                if (each.name, each.process) == (action.name, action.process):
                    choices = [
                        (x.name, x.domain) for x in statements(each.body) if type(x) is ir.Choose
                    ]
                    yield from (t for x, t in each.params if ir.base_name(x) in outside)
                    yield from (e for x, e in choices if ir.base_name(x) in outside)
        yield from (model.vars[name].type for name in variables & model.vars.keys())

    # ── one method for each kind of note ──

    def _contrast(self, comparison: StateComparison, n: RejectionNote) -> str:
        """Returns the sentence for a logged field that differs from an expression of the spec.

        `n.what` has the logged value as `want`, and the spec's as `got`. A constant expression gets
        a shorter sentence, and `_record_difference` records no difference of states for it.
        """
        if not isinstance(comparison.expr.origin, ir.Const):
            return super()._contrast(comparison, n)
        log, spec = (self.value(x, comparison.expr.type) for x in (n.what.want, n.what.got))
        return f"`{comparison.field}` is {log}, and has to be {spec}"

    def _record_difference(self, n: RejectionNote) -> dict[str, Any] | None:
        is_constant = isinstance(n.what.comparison.expr.origin, ir.Const)
        return None if is_constant else super()._record_difference(n)

    def _operands(self, comparison: StateComparison, n: RejectionNote) -> str:
        """Returns the values that make a condition of the binding false, as a suffix."""
        # Its parts are quoted from one text, which also has the definitions that it uses.
        text = "(" + "\n" * len(self.source.lines) + comparison.text + "\n)"
        explainer = _StateExplainer(self.instance)
        explainer.source = replace(self.source, text=f"{self.source.text}\n{comparison.text}")
        reader = self.search.rules.phrase_reader
        reader = reader.without_names() if self.event.is_end else reader
        world = EvaluationScope(self.instance, n.state or {})
        with _if_quick():
            e = reader.expr(text).origin
            values = _format_values(explainer.condition(e, self._read_names(), world))
            return f": {values}" if values else ""
        return ""

    def _read_names(self) -> Env:
        return self.search.rules.phrase_reader.readable_env(self.event)

    def _explain_property(self, n: RejectionNote) -> str:
        """Returns a further line with the false parts of a property, and their values."""
        with _if_quick():
            violation, before = n.what
            prop = next(x for x in self.instance.properties if x.name == violation.property.name)
            if isinstance(prop, LoweredRefinement):
                before = before if violation.property.kind == "step" else None
                reason = self.explainer.refinement(prop, before, n.state or {})
            else:
                reason = self.explainer.condition(*next(self._list_conditions(n)))
            claims = ", and ".join(leaf.claim for leaf in reason.leaves())
            return f"  {claims}, as {_format_values(reason)}".removesuffix(", as ")
        return ""

    def _list_conditions(self, n: RejectionNote) -> Iterator[tuple[ir.Expr, Env, EvaluationScope]]:
        """Yields the expressions on which a step has failed, with what they were evaluated in."""
        world = EvaluationScope(self.instance, n.state or {})
        if n.kind in ("before", "after"):
            yield n.what.comparison.expr.origin, self._read_names(), world
        elif n.kind == "property":
            violation, before = n.what
            named = (x for x in self.instance.properties if x.name == violation.property.name)
            prop = next(x for x in named if x.kind == violation.property.kind)
            if prop.kind == "step":
                world = EvaluationScope(self.instance, before or world.state, world.state)
            # The search has found a false case, which spares trying all.
            known = {ir.base_name(name): value for name, value in violation.bindings}
            e, env = prop.expr, {}
            while type(e) is ir.Quant and e.kind == "forall" and ir.base_name(e.name) in known:
                env[e.name] = known.pop(ir.base_name(e.name))
                e = e.body
            yield (prop.expr, {}, world) if evaluate(e, env, world) else (e, env, world)
        elif n.kind == "blocked" and n.call and n.state:
            for stop in self._list_stops(n.call, n.what.arguments, n.what.selection, n.state):
                guard = stop.statement
                if isinstance(guard, ir.Require):
                    false = (
                        e for e in conjuncts(guard.cond) if not evaluate(e, stop.env, stop.world)
                    )
                    yield next(false, guard.cond), stop.env, stop.world

    def list_writers(self, notes: list[RejectionNote]) -> set[Writer]:
        if not notes:
            return set()
        best = min(notes, key=lambda n: RANK.index(n.kind))
        writers = self.search.writers.fork()
        if best.config.trail:
            writers.note(best.config.trail.unwind(to_checkpoint=True), self.event.seq)
        if best.kind == "received":
            there = self._list_other_messages(best)
            return {x for message in there for x in writers.senders.get(message, ())[:1]}
        reads: list[Access] = []
        with _if_quick():
            for e, env, world in islice(self._list_conditions(best), MAX_GUARDS):
                # A false `forall` is about its first counterexample.
                while type(e) is ir.Quant and e.kind == "forall" and not evaluate(e, env, world):
                    cases = self.display.sort(evaluate(e.domain, env, world))
                    rows = [{**env, e.name: x} for x in cases]
                    e = e.body
                    env = next(row for row in rows if not evaluate(e, row, world))
                reads += list_reads(self.instance, e, env)
        return writers.find(reads) - {Writer(self.event.seq)}

    def _list_other_messages(self, n: RejectionNote) -> Iterable[Rec]:
        """The messages that a handler could receive instead of the logged one."""
        wanted = n.what.wanted
        if wanted is None or n.state is None:
            return ()
        others = replace(wanted, patterns=[])
        return filter(others.matches, self.search.delivery.in_flight(n.config, n.state, others))

    def _describe_blocked(
        self, call: ActionCall, args: dict[str, Value], message: Rec | None, state: State
    ) -> Iterator[str]:
        """Yields the guards that stop a step."""
        label = self._label(call, args)
        seen = False
        for stop in self._list_stops(call, args, message, state):
            seen = True
            yield self._name_indices(f"{label}: {obstacle(self.explainer, stop)}", stop.env)
        if message is not None and self._could_be_ignored(call, args, message, state):
            yield IGNORED_HINT
        if not seen:
            outside = [f"{k} = {self.value(v)}" for k, v in args.items()]
            yield f"{label}: not possible with {', '.join(outside) or 'anything'}"

    def _list_stops(
        self, call: ActionCall, args: dict[str, Value], message: Rec | None, state: State
    ) -> Iterator[Any]:
        """Runs an action in the interpreter, and yields the ends of the runs that are blocked.

        args: the arguments that the log gives. The other parameters get their first values.
        message: the one that the step receives, or None if the action is no handler.
        """
        for env in islice(_assign_parameters(call.action.origin, args), MAX_VALUES):
            world = EvaluationScope(self.instance, state)
            if message is not None and call.action.origin.receive:
                # The handler starts with the payload and sender bound, and the message consumed.
                env.update(zip(call.action.origin.receive.fields, message.values, strict=False))
                if call.action.origin.receive.sender:
                    env[call.action.origin.receive.sender] = message.values[-1]
                if not self.search.machine.network_outside:
                    rest = consume_message(world, self.instance.messages[message.name], message)
                    world = EvaluationScope(self.instance, rest)
            yield from (x for x in run(call.action.origin.body, env, world) if x.kind == "blocked")

    def _name_indices(self, reason: str, env: dict[str, Value]) -> str:
        """Adds the value of `n` to a reason that speaks of `term[n]` without giving it."""
        for name, value in {ir.base_name(name): value for name, value in env.items()}.items():
            if f"[{name}]" in reason and not re.search(rf"\b{re.escape(name)} = ", reason):
                reason += f", {name} = {self.value(value)}"
        return reason

    def _could_be_ignored(
        self, call: ActionCall, args: dict[str, Value], message: Rec, state: State
    ) -> bool:
        """Does a rule demand a step for a message that no handler accepts?"""
        items = (item for kind in self.search.rules.kinds for plan in kind.plans for item in plan)
        # A plan is a sequence of steps that a rule allows for an event. An item of it `is_once`
        # if it is neither optional nor repeated.
        is_demanded = any(item.is_once and call in item.calls for item in items)
        return is_demanded and self.search.refused.is_refused(
            message, args.get("self"), state, call.action.process
        )

    def _describe_missing_message(self, n: RejectionNote) -> Iterator[str]:
        """Yields why a handler, or the event as a whole, has no message to receive.

        It yields the most specific reason, or none. These facts choose it:

            line     what the event says about the message; None if it names none
            known    the message in flight under the line's id, or None
            wanted   what the handler needs; None if the note has no handler of the line's message
            has_id   the line has an id, and the binding pairs sends and receipts by their ids
            queued   a fitting message that waits behind others in a fifo channel
        """
        line, known, wanted = n.what
        delivery = self.search.delivery
        who = f"{self._label(n.call, {})}: " if n.call else ""
        receiver = wanted.receiver if wanted else None
        # The message may have been sent, but dropped by the handler's `discard` condition.
        if line is not None and wanted and n.call and n.state:
            useless = delivery.discarded_message(n.config, n.state, n.call, {}, line)
            if useless is not None and wanted.matches(useless):
                guard = self.machine.discard_guards[id(n.call.action.origin)].span
                assert guard is not None
                why = f"`{self.source.line(guard.line).strip()}` (line {line_name(guard.line)})"
                yield f"{who}{self.display.message(useless)} was discarded by its receiver: {why}"
                return
        has_id = line is not None and line.id is not MISSING and self.search.rules.messages.paired
        is_known = has_id and known is not None
        sent = self.display.message(known) if is_known else ""
        queued = (
            self._find_queued(n, wanted, known) if wanted and (is_known or not has_id) else None
        )
        if is_known and not fits_any(line.patterns, known):
            logged = " or ".join(map(self._pattern, line.patterns))
            yield f"{who}the id {line.id} belongs to {sent}, but the log says {logged}"
        elif is_known and wanted and not wanted.matches(known):
            if known.name == wanted.kind.name:  # otherwise the handler of that message says why
                yield f"{who}the message {line.id}, {sent}, is not for {self.value(receiver)}"
        elif queued:
            shown = self.display.message(queued)
            yield f"{who}{shown} is in flight, but not the first in its channel"
        elif has_id and self.history.received_at and self.instance.network != "set":
            received = f"was already received at {self.history.received_at}"
            yield f"the message {line.id} {received}, and {self._no_duplicate()}"
        elif is_known:
            yield f"the message {line.id}, {sent}, is no longer in flight"
        elif has_id:
            kind = f" {self._pattern(line.patterns[0])}" if len(line.patterns) == 1 else ""
            prefix = who if kind else ""
            yield f"{prefix}no message{kind} with the id {line.id} is in flight to this receiver"
        elif wanted:
            shown = self._pattern(wanted.patterns[0]) if wanted.patterns else wanted.kind.name
            yield f"{who}no message {shown} is in flight to this receiver"

    def _find_queued(
        self, n: RejectionNote, wanted: WantedMessage, known: Rec | None
    ) -> Rec | None:
        """A message in a channel that a handler could receive if it were the first."""
        if not self.instance.has_channels or n.state is None:
            return None
        messages = messages_in_network(EvaluationScope(self.instance, n.state), wanted.kind.name)
        return next((x for x in messages if known in (None, x) and wanted.matches(x)), None)

    def _no_duplicate(self) -> str:
        """Returns why a message that was received before cannot have arrived again as a copy."""
        if self.instance.network == NetworkKind.TCP:
            return "a connection makes no copies"
        if any(a.kind == "duplication" for a in self.instance.actions):
            if self.search.delivery.duplicates:
                return "no step that the binding allows has made another copy"
            return "the faults of the instance allow no further copy here"
        return 'the network makes no copies (`faults = ["duplication"]` in the binding allows them)'

    def _describe_wrong_endpoints(self, n: RejectionNote) -> str:
        # `r` is the receiving line, and `m` the message. `to` has the receivers that the sending
        # line names, and `sender` the senders that `r` names. Each is None if that end fits.
        r, m, to, sender = n.what
        mismatches = []
        if to:
            receivers = " or ".join(sorted(map(self.value, to)))
            mismatches.append(f"was sent to {receivers}, but another process receives it")
        if sender:
            senders = "a single process" if None in sender else " or ".join(map(self.value, sender))
            mismatches.append(f"was sent by {self.value(m.sender)}, but the log says by {senders}")
        return f"the message {r.id}, {self.display.message(m)}, {', and '.join(mismatches)}"

    def _describe_sent(self, n: RejectionNote) -> str:
        # `lines` has the messages that the log lists, and `sent` counts those of the spec's step.
        lines, sent = n.what
        spec = ", ".join(self.display.sent(m) for m in Counter(sent).elements()) or "nothing"
        log = ", ".join(" or ".join(map(self._pattern, x.patterns)) for x in lines) or "nothing"
        ids = [x.id for x in lines if x.id is not MISSING]
        twice = next((f", where several share the id {i}" for i in ids if ids.count(i) > 1), "")
        return f"the step sends {spec} in the spec, but {log} in the log{twice}"

    def _pattern(self, p: Any) -> str:
        """Returns a `MessagePattern` as text, with only its known fields: `Vote(term = 3)`."""
        fields = p.message.full.fields
        inside = [
            f"{n} = {self.value(p.known[i], t)}" for i, (n, t) in enumerate(fields) if i in p.known
        ]
        return f"{p.message.name}({', '.join(inside)})"

    # ── values and locations ──

    def value(self, v: Value, t: types.Type | None = None) -> str:
        return truncate(self.display.value(v, t), 160)

    def _label(self, call: ActionCall, args: dict[str, Value]) -> str:
        inside = ", ".join(f"{n} = {self.value(v)}" for n, v in args.items())
        is_fault = call.action.name.startswith(("crash", "stop"))
        process = f"{call.action.process}." if call.action.process and not is_fault else ""
        return process + ir.base_name(call.action.name) + (f"({inside})" if inside else "")

    # ── alternatives ──

    def steps(
        self, config: Config, e: LogEvent, actions: Iterable[Action]
    ) -> Iterator[EnabledStep]:
        """Yields enabled steps of these actions, for the event's own process where that applies."""
        # `env` has the values that the event gives to the binding's names. Its `self` is passed to
        # an action only if the action's own `self` has a type that it may belong to.
        env = self.search.rules.phrase_reader.readable_env(e)
        names = self.search.rules.phrase_reader.names
        for action in (x for x in actions if not isinstance(x.origin, InferredStep)):
            mine = dict(action.origin.params).get("self")
            is_own = "self" in env and mine and overlap(mine, names["self"].type)
            own = {"self": env["self"]} if is_own else {}
            for message in self._messages(action.origin, config, own.get("self")):
                yield from self._steps(action, config, own, message)

    def faults(self, config: Config, e: LogEvent) -> Iterator[EnabledStep]:
        """The enabled crashes and losses of the kinds that the binding does not declare."""
        try:
            other = _with_other_faults(Same(self.instance))
            machine = CompiledMachine(other, self.machine.network_outside)
            with_faults = SpecReasons(self.search, self.stopped, [], machine)
            _ = machine.compiled  # compiles it here, where a UsageError for its size is caught
        except BindError, UsageError:
            return
        # The other instance has more variables, such as counters of its faults. They are added for
        # the step, and removed after it.
        extra = {
            v.name: v.init.value
            for v in other.vars.values()
            if v.name not in config.state and isinstance(v.init, ir.Const)
        }
        inside = replace(config, state={**config.state, **extra})
        for step in with_faults.steps(
            inside, e, [a for a in machine.actions if a.kind in ("crash", "loss")]
        ):
            state = {k: v for k, v in step.after.state.items() if k in config.state}
            yield step._replace(after=replace(step.after, state=state))

    def _messages(self, action: Transition, config: Config, me: Value) -> list[Rec | None]:
        """Returns a few messages in flight that the process `me` could receive by this action.

        For an action that is no handler, that is `[None]`.
        """
        if action.receive is None:
            return [None]
        wanted = WantedMessage(self.instance.messages[action.receive.message], me, [])
        there = self.search.delivery.in_flight(config, config.state, wanted)
        return list(sort_elements(list(set(filter(wanted.matches, there)))))[:4]

    def _steps(
        self, action: Action, config: Config, own: dict[str, Value], message: Rec | None
    ) -> Iterator[EnabledStep]:
        """Yields the first few steps of an action that change the state or send something.

        own: the value of `self`, if it is fixed.
        """
        in_flight = config.in_flight
        # The step cannot consume a message that is kept outside the state, so that is done here.
        if self.machine.network_outside and not self.search.delivery.set_network:
            received_id = next((k for k, m in in_flight.items() if m == message), None)
            # This adds no message, and removes the one with that id.
            in_flight = in_flight.changed({}, received_id)
        with suppress(TooManyOpenValues):
            for count, out in enumerate(
                self.machine.steps(config.state, action, own, message=message)
            ):
                if out.state is None or (out.state == config.state and not out.sent):
                    continue
                step = Step(
                    action.name,
                    action.kind,
                    action.process,
                    out.arguments,
                    message,
                    out.sent,
                    out.state,
                )
                after = replace(config, state=out.state, in_flight=in_flight)
                values = dict(out.arguments)
                arguments = message, *(values[name] for name, _ in action.origin.params)
                if action.kind in ("loss", "duplication", "byzantine"):  # it chooses its message
                    arguments = out.arguments
                yield EnabledStep(
                    self.display.label(step, config.state),
                    after,
                    # Further handlers of one message are named "on M#2" and so on, and count as
                    # one.
                    action=(action.name.partition("#")[0], action.process, values.get("self")),
                    arguments=arguments,
                    receives=message is not None,
                )
                if count >= 8:
                    return


def _assign_parameters(action: Transition, given: dict[str, Value]) -> Iterator[dict[str, Value]]:
    """All values of the parameters of an action, of which some are given."""
    domains: dict[str, Iterable[Value]] = {}
    for name, t in action.params:
        value = given.get(ir.base_name(name), MISSING)
        if value is not MISSING and not types.is_member(value, t):
            return
        domains[name] = types.values(t) if value is MISSING else [value]
    for row in product(*domains.values()):
        yield dict(zip(domains, row, strict=True))


@contextmanager
def _if_quick() -> Iterator[None]:
    """Gives up a detail of a diagnosis if the interpreter fails or takes too long."""
    with suppress(EvaluationError, UsageError, WorkLimitExceeded), Meter(MAX_WORK).running():
        yield


def _format_values(reason: Any) -> str:
    return ", ".join(f"{text} = {truncate(value, 160)}" for text, value in reason.leaf_values())


class _StateExplainer(Explainer):
    """Also shows the state that a quantifier reads, such as the votes that are no quorum.

    A counterexample has its states beside it, but a rejection has not.
    """

    def values(self, node: Any, env: Env, world: EvaluationScope) -> tuple[tuple[str, str], ...]:
        values = dict(super().values(node, env, world))
        pending: list[ir.Expr] = [node] if isinstance(node, ir.Quant) else []
        for e in pending:
            root = e
            while isinstance(root, ir.Apply) and root.op == "index":
                root = root.args[0]
            if not (isinstance(root, ir.Read) and free_names(e) <= {"", *env}):
                pending += parts(e)
            elif e is root:
                values[e.var] = self.display.value(evaluate(e, env, world), e.type)
            else:
                values.update(self.value(e, env, world))
        return tuple(values.items())
