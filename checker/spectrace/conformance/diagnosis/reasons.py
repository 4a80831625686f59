"""Describes a rejection: false guards, values that differ, and the steps that were enabled."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from itertools import product
from typing import Any

from spectrace.base.errors import BindError, UsageError
from spectrace.base.fast_dataclass import Same
from spectrace.base.source import line_name
from spectrace.conformance.diagnosis.message_history import MessageHistory
from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.validation.configs import Config, RejectionNote
from spectrace.conformance.validation.messages import WantedMessage, fits_any
from spectrace.conformance.validation.plans import ActionCall
from spectrace.conformance.validation.rules import EventRule, StateComparison
from spectrace.conformance.validation.search import LogSearch
from spectrace.conformance.validation.state_expressions import overlap
from spectrace.conformance.validation.validate import StopPoint
from spectrace.engines.results import Step
from spectrace.models.compiled.steps import CompiledMachine, TooManyOpenValues, fault_text
from spectrace.report.display import Display
from spectrace.report.explanations.explain import Explainer
from spectrace.report.explanations.stuck import obstacle, run
from spectrace.report.units import truncate
from spectrace.spec.instantiate.bind import bind
from spectrace.spec.semantics.interpreter import (
    EvaluationError,
    EvaluationScope,
    State,
    consume_message,
    messages_in_network,
    sort_elements,
)
from spectrace.spec.typed import model as m
from spectrace.spec.typed.instance import Instance, Transition
from spectrace.spec.typed.ir import Const, base_name
from spectrace.spec.typed.types import INT, Type, is_member, values
from spectrace.spec.typed.values import Rec, Value

# The kinds of notes, in the order in which their reasons are shown.
RANK: tuple[str, ...] = ("foreign", "property", "after", "sent", "twice", "fault", "blocked")
RANK += ("astray", "received", "before", "late", "early")


@lru_cache(maxsize=8)
def _with_other_faults(of: Same[Instance]) -> Instance:
    """The instance with the faults that it does not declare, instead of its own.

    These are a crash of each kind of process and the loss of a message, each at most once.
    Raises BindError.
    """
    instance = of.value
    model = instance.model
    name = instance.name
    known = {(f.kind, f.target) for f in model.instances[name].faults}
    new: list[tuple[str, str | None]] = [("crash", p) for p in model.processes]
    if instance.network != "set":
        new.append(("loss", None))
    faults = tuple(m.FaultDecl(k, p, Const(INT, 1)) for k, p in new if (k, p) not in known)
    declared = replace(model.instances[name], faults=faults)
    return bind(replace(model, instances={name: declared}), name, dict(instance.sizes))


class Reasons:
    """Describes the notes of one search."""

    def __init__(self, search: LogSearch, instance: Instance | None = None) -> None:
        self.search = search
        self.instance = instance or search.instance
        self.machine = search.machine
        self.display = Display(self.instance)
        self.explainer = Explainer(self.instance)
        self.source = self.instance.model.source
        self.history = MessageHistory()
        self._event: LogEvent | None = None  # the rejected event; set by `reads_as`

    def describe(
        self, notes: list[RejectionNote], s: StopPoint, limit: int
    ) -> tuple[list[str], list[dict[str, Any]]]:
        """At most `limit` distinct reasons, best first; and the values that differ, as data."""
        rows: dict[str, int] = {}
        different: list[dict[str, Any]] = []
        for n in notes:
            try:
                lines = list(self._describe_note(n, s, different))
            except (EvaluationError, UsageError, TooManyOpenValues):
                lines = []
            for line in lines:
                rows.setdefault(line, RANK.index(n.kind))
        best = sorted(rows, key=rows.__getitem__)
        unique = {(d["expression"], d["when"], str(d["spec"])): d for d in different}
        return best[:limit], list(unique.values())[:limit]

    def _describe_note(
        self, n: RejectionNote, s: StopPoint, different: list[dict[str, Any]]
    ) -> Iterator[str]:
        match n.kind:
            case "after" | "before":
                yield self._describe_difference(n, different)
            case "blocked" if n.call and n.state:
                yield from self._describe_blocked(n.call, n.what[0], n.what[1], n.state)
            case "fault" if n.call:
                yield f"{self._label(n.call, n.what[0])}: {fault_text(self.instance, n.what[1])}"
            case "received":
                yield from self._describe_missing_message(n)
            case "astray":
                yield self._describe_wrong_endpoints(n)
            case "sent":
                yield self._describe_sent(n)
            case "twice":
                mid = n.what[0]
                one, other = map(self.display.sent, n.what[1:])
                yield (
                    f"the id {mid} belongs to {one}, which is in flight, "
                    f"so it cannot also belong to {other}"
                )
            case "property":
                yield self._describe_violation(n)
            case "early":
                yield s.event.clock_error or s.event.conflict
            case "foreign":
                what = n.what.text.removeprefix(f"{s.event.place}: ")
                hint = f" ({n.what.hint})" if n.what.hint else ""
                yield f"{what}, though other lines have valid values{hint}"
            case "late":
                yield "it gives the initial state, but steps have been taken already"

    # ── one method for each kind of note ──

    def _describe_difference(self, n: RejectionNote, different: list[dict[str, Any]]) -> str:
        comparison, want, got = n.what
        when = "after the step" if n.kind == "after" else "before the step"
        if isinstance(got, EvaluationError):
            return f"{when} `{comparison.text}` has no value: {got.text}"
        spec = self.value(got, comparison.type)
        if comparison.want is None:
            return f"{when} `{comparison.text}` is false{self._operands(comparison, n)}"
        if want is MISSING:
            return f"{when} `{comparison.text}` is {spec}, but the log says that it did not change"
        log = self.value(want, comparison.type)
        if isinstance(comparison.expr, Const):
            return f"`{comparison.field}` is {log}, and has to be {spec}"
        difference = {"expression": comparison.text, "when": n.kind, "spec": spec, "log": log}
        different.append({**difference, "field": comparison.field})
        return (
            f"{when} `{comparison.text}` is {spec} in the spec, "
            f"but {log} in the log (`{comparison.field}`)"
        )

    def _operands(self, comparison: StateComparison, n: RejectionNote) -> str:
        env = self.search.rules.phrase_reader.env(self._event) if self._event else {}
        pairs = self.explainer.values(
            comparison.expr, env, EvaluationScope(self.instance, n.state or {})
        )
        return ": " + ", ".join(f"{a} = {b}" for a, b in pairs) if pairs else ""

    def _describe_blocked(
        self, call: ActionCall, args: dict[str, Value], message: Rec | None, state: State
    ) -> Iterator[str]:
        label = self._label(call, args)
        seen = False
        for env in _assign_parameters(call.action, args):
            world = EvaluationScope(self.instance, state)
            if message is not None and call.action.receive:
                env.update(zip(call.action.receive.fields, message.values, strict=False))
                if call.action.receive.sender:
                    env[call.action.receive.sender] = message.values[-1]
                if not self.search.machine.network_outside:
                    rest = consume_message(world, self.instance.messages[message.name], message)
                    world = EvaluationScope(self.instance, rest)
            for stop in run(call.action.body, env, world):
                if stop.kind == "blocked":
                    seen = True
                    yield f"{label}: {obstacle(self.explainer, stop)}"
        if not seen:
            outside = [f"{k} = {self.value(v)}" for k, v in args.items()]
            yield f"{label}: not possible with {', '.join(outside) or 'anything'}"

    def _describe_missing_message(self, n: RejectionNote) -> Iterator[str]:
        """Why a handler, or the event as a whole, has no message to receive."""
        line, known, receiver = n.what
        delivery = self.search.delivery
        who = f"{self._label(n.call, {})}: " if n.call else ""
        wanted = delivery.wanted_by(n.call, receiver, line) if n.call else None
        if line is not None and wanted and n.call and n.state:
            useless = delivery.discarded_message(n.config, n.state, n.call, {}, line)
            if useless is not None and wanted.matches(useless):
                guard = self.machine.discard_guards[id(n.call.action)].span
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
        """A message in a fifo channel that a handler could receive if it were the first."""
        if self.instance.network != "fifo" or n.state is None:
            return None
        messages = messages_in_network(EvaluationScope(self.instance, n.state), wanted.kind.name)
        return next((x for x in messages if known in (None, x) and wanted.matches(x)), None)

    def _no_duplicate(self) -> str:
        if any(a.kind == "duplication" for a in self.instance.actions):
            if self.search.delivery.duplicates:
                return "no step that the binding allows has made another copy"
            return "the faults of the instance allow no further copy here"
        return 'the network makes no copies (`faults = ["duplication"]` in the binding allows them)'

    def _describe_wrong_endpoints(self, n: RejectionNote) -> str:
        r, m, to, sender = n.what
        mismatches = []
        if to:
            receivers = " or ".join(sorted(map(self.value, to)))
            mismatches.append(f"was sent to {receivers}, but another process receives it")
        if sender:
            senders = " or ".join(map(self.value, sender))
            mismatches.append(f"was sent by {self.value(m.sender)}, but the log says by {senders}")
        return f"the message {r.id}, {self.display.message(m)}, {', and '.join(mismatches)}"

    def _describe_sent(self, n: RejectionNote) -> str:
        lines, sent = n.what
        spec = ", ".join(self.display.sent(m) for m in Counter(sent).elements()) or "nothing"
        log = ", ".join(" or ".join(map(self._pattern, x.patterns)) for x in lines) or "nothing"
        ids = [x.id for x in lines if x.id is not MISSING]
        twice = next((f", where several share the id {i}" for i in ids if ids.count(i) > 1), "")
        return f"the step sends {spec} in the spec, but {log} in the log{twice}"

    def _pattern(self, p: Any) -> str:
        fields = p.message.full.fields
        inside = [
            f"{n} = {self.value(p.known[i], t)}" for i, (n, t) in enumerate(fields) if i in p.known
        ]
        return f"{p.message.name}({', '.join(inside)})"

    def _describe_violation(self, n: RejectionNote) -> str:
        breach = n.what
        p = breach.property
        assignment = ", ".join(f"{k} = {self.value(v)}" for k, v in breach.env)
        at = f" ({self.instance.model.place(p)})"
        who = f"{self._label(n.call, {})}: " if n.call else ""
        case = f" for {assignment}" if assignment else ""
        if breach.fault:
            return f"{who}{p.name}{case}: {fault_text(self.instance, breach.fault)}"
        return f"{who}the {p.kind} {p.name}{at} is false after it{case}"

    # ── values and locations ──

    def value(self, v: Value, t: Type | None = None) -> str:
        return truncate(self.display.value(v, t), 160)

    def _label(self, call: ActionCall, args: dict[str, Value]) -> str:
        inside = ", ".join(f"{n} = {self.value(v)}" for n, v in args.items())
        is_fault = call.action.name.startswith(("crash", "stop"))
        process = f"{call.action.process}." if call.action.process and not is_fault else ""
        return process + base_name(call.action.name) + (f"({inside})" if inside else "")

    def reads_as(self, e: LogEvent, kind: EventRule) -> str:
        """How the binding reads a line."""
        self._event = e
        names = self.search.rules.phrase_reader.readable_env(e)
        assignment = ", ".join(f"{n} = {self.value(v)}" for n, v in names.items())
        at = f", {self.search.binding.file}:{kind.rule.at}" if kind.rule.at else ""
        return f"{kind.title}{at}" + (f", with {assignment}" if assignment else "")

    # ── alternatives ──

    def enabled(self, config: Config, e: LogEvent) -> list[str]:
        """The steps that the process of the event (or any, if unknown) could take.

        At most two for each action, and one for steps that differ only in a choice.
        """
        by_action: dict[str, dict[str, str]] = {}
        logged_actions = [
            a for a in self.instance.actions if a.name not in self.search.rules.unlogged_only
        ]
        for label, _ in self.steps(config, e, logged_actions):
            name = label.split(", choosing")[0]
            by_action.setdefault(name.split("(")[0], {}).setdefault(name, label)
        shown = [label for labels in by_action.values() for label in list(labels.values())[:2]]
        return sorted(shown, key=lambda x: " receives " not in x)[:8]

    def steps(
        self, config: Config, e: LogEvent, actions: Iterable[Transition] | None = None
    ) -> Iterator[tuple[str, Config]]:
        """The enabled steps of the event's process, as (label, configuration after it)."""
        env = self.search.rules.phrase_reader.readable_env(e)
        names = self.search.rules.phrase_reader.names
        for action in self.instance.actions if actions is None else actions:
            mine = dict(action.params).get("self")
            is_own = "self" in env and mine and overlap(mine, names["self"].type)
            own = {"self": env["self"]} if is_own else {}
            for message in self._messages(action, config, own.get("self")):
                yield from self._steps(action, config, own, message)

    def faults(self, config: Config, e: LogEvent) -> Iterator[tuple[str, Config]]:
        """The enabled crashes and losses of the kinds that the binding does not declare."""
        try:
            other = _with_other_faults(Same(self.instance))
            with_faults = Reasons(self.search, other)
            with_faults.machine = CompiledMachine(other, self.search.machine.network_outside)
        except (BindError, UsageError):
            return
        extra = {
            v.name: v.init.value
            for v in other.vars.values()
            if v.name not in config.state and isinstance(v.init, Const)
        }
        inside = replace(config, state={**config.state, **extra})
        for label, d in with_faults.steps(
            inside, e, [a for a in other.actions if a.kind in ("crash", "loss")]
        ):
            yield label, replace(d, state={k: v for k, v in d.state.items() if k in config.state})

    def _messages(self, action: Transition, config: Config, me: Value) -> list[Rec | None]:
        if action.receive is None:
            return [None]
        wanted = WantedMessage(self.instance.messages[action.receive.message], me, [])
        there = self.search.delivery.in_flight(config, config.state, wanted)
        return list(sort_elements(list(set(filter(wanted.matches, there)))))[:4]

    def _steps(
        self, action: Transition, config: Config, own: dict[str, Value], message: Rec | None
    ) -> Iterator[tuple[str, Config]]:
        in_flight = config.in_flight
        if self.machine.network_outside and not self.search.delivery.set_network:
            received_id = next((k for k, m in in_flight.items() if m == message), None)
            in_flight = in_flight.changed({}, received_id)
        with suppress(TooManyOpenValues):
            for count, out in enumerate(self.machine.outcomes(action, own, message, config.state)):
                if out.state is None or (out.state == config.state and not out.sent):
                    continue
                step = Step(
                    action.name,
                    action.kind,
                    action.process,
                    out.choices,
                    message,
                    out.sent,
                    out.state,
                )
                after = replace(config, state=out.state, in_flight=in_flight)
                yield self.display.label(step, config.state), after
                if count >= 8:
                    return


def _assign_parameters(action: Transition, given: dict[str, Value]) -> Iterator[dict[str, Value]]:
    """All values of the parameters of an action, of which some are given."""
    domains: dict[str, Iterable[Value]] = {}
    for name, t in action.params:
        value = given.get(base_name(name), MISSING)
        if value is not MISSING and not is_member(value, t):
            return
        domains[name] = values(t) if value is MISSING else [value]
    for row in product(*domains.values()):
        yield dict(zip(domains, row, strict=True))
