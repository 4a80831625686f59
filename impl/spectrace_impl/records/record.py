"""The entry point for validating a record, the NDJSON log of `spectrace run`, against its spec.

`spectrace validate` comes here, and so does a real cluster when it checks itself after its run. The
lines of all nodes are put into one order and given to `Replay` (replay.py), which takes each step
in the spec and raises `LineRejected` at the first difference or violated property. The result has
the verdict, the coverage of the spec, and a list of what an acceptance does not cover.

A record uses the spec's own names, so it needs no binding (a file that maps log lines to steps).

The first line is the header, which describes the run (header.py). Its `part` is true if the
record lacks earlier steps (pieces.py). Clients may be served in two ways: by the key-value store
on top of a consensus spec (`replay.clients`), or by the spec's *own requests*, which its settings
file declares (`replay.own_requests`, else None). `replay.follower` takes the steps in the spec.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.core.interface.reports import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    mark_intended,
)
from spectrace.core.interface.runtime import Budget
from spectrace.core.interface.search import Trace
from spectrace.core.interface.spec import Instance, Model, SpecCoverage
from spectrace.logs.events.binding import Binding, OrderSection
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import FieldCompiler
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.validation.audit import LogAudit
from spectrace.logs.validation.validate import OpenGoal
from spectrace_impl.records.account import list_unchecked_properties
from spectrace_impl.records.audit import RecordAudit
from spectrace_impl.records.checks import LineRejected
from spectrace_impl.records.follower import Follower
from spectrace_impl.records.header import Chosen, choose_instance, has_other_requests
from spectrace_impl.records.merge import merge_lines
from spectrace_impl.records.pieces import EARLIER, MISSING, Pieces
from spectrace_impl.records.replay import Replay
from spectrace_impl.records.requests import PARTIAL
from spectrace_impl.records.unfinished import OpenGoals
from spectrace_impl.records.versions import is_released_text, is_shipped
from spectrace_impl.requests.history import omit

UNSEEN_LOSSES = "real nodes do not see when a break loses a message", "use `run --simulate`"


@dataclass
class RecordResult:
    """The result for a record."""

    instance: Instance
    verdict: str = "accept"  # or "reject"
    lines: int = 0
    unread: int = 0  # further lines, which are torn or belong to a piece that was left out
    steps: int = 0
    unchecked_steps: int = 0  # those after which no property was evaluated
    starts: int = 0  # of nodes; they count in `steps`, but are no steps of the spec
    place: str = ""  # the location of the rejected line
    line: dict[str, Any] = field(default_factory=dict)  # its content
    rejected: LineRejected | None = None
    counts: Counter[str] = field(default_factory=Counter)  # lines for each kind of event
    actions: Counter[str] = field(default_factory=Counter)  # lines for each action
    unchecked: list[str] = field(default_factory=list)  # properties that could not be evaluated
    sampled: list[str] = field(default_factory=list)  # those that were checked in only some states
    # properties that depend on what happened before the record
    unknown: list[str] = field(default_factory=list)
    # what an acceptance does not cover: the three lists above, and `_list_omissions`
    not_checked: list[NotChecked] = field(default_factory=list)
    unfinished: list[OpenGoal] = field(default_factory=list)
    coverage: SpecCoverage | None = None
    served: bool = False  # the record says how clients are served, so their answers were checked
    has_store: bool = False  # they are served by the key-value store
    is_partial: bool = False  # the record does not begin with the run, or has a gap
    answered: dict[str, bool] = field(default_factory=dict)  # request name → did one get a reply?
    trace: Trace | None = None  # the last steps before a rejection
    audit: LogAudit | None = None


def order_lines(logs: Sequence[Iterable[LogLine]]) -> Ordering:
    """Returns the ordering of a record's lines: as in the file, or by vector clocks for several."""
    order = OrderSection("clock" if len(logs) > 1 else "file", clock="clock")
    ordering = Ordering(Binding("<record>", "", order=order), FieldCompiler())
    # This switches off the ordering's check that clocks only grow, since a restarted node has
    # forgotten those of others. `Replay` checks the clocks.
    ordering.forgets = True
    return ordering


def read_in_order(logs: Sequence[Log]) -> tuple[LogLine, Iterator[LogEvent]]:
    """The header and the ordered events of a record, or of the records of all nodes of a run."""
    pieces = Pieces(logs)
    return pieces.header, _list_events(pieces)


def _list_events(pieces: Pieces) -> Iterator[LogEvent]:
    lines = pieces.read()
    if len(lines) > 1 or pieces.header.data.get("part"):  # in the order in which `run` merges them
        lines = [merge_lines(lines)]
    return order_lines(lines).events(lines)


def validate_record(
    model: Model,
    logs: list[Log],
    watch: Callable[[Iterator[LogEvent]], Iterator[LogEvent]] = iter,
    observe: Callable[[Replay, LogLine], None] = lambda replay, line: None,
    budget: Budget | None = None,
    chosen: Chosen = (None, {}),
) -> RecordResult:
    """Validates a record, or those of all nodes of a run, against its spec.

    watch: passes on the events, and may end the check by an exception.
    observe: is called after each line that the spec explains, even if it violates a property.
    budget: that of the audit; None for no audit.
    Raises UsageError, BindError, AuditError.
    """
    pieces = Pieces(logs)
    header = choose_instance(model, pieces.header, chosen)
    if header.data.get("gaps") and EARLIER not in dict(pieces.missing):
        whole = replace(header, data=header.data | {"part": False, "gaps": {}})
        header = (
            whole if _is_violated(Replay(model, whole), watch(_list_events(pieces))) else header
        )
    replay = Replay(model, header)
    goals = OpenGoals(replay)
    result = RecordResult(replay.instance, unread=pieces.unread)
    last = header
    audit = budget and RecordAudit(replay.follower, budget, logs)
    try:
        for event in watch(_list_events(pieces)):
            last = event.lines[0]
            result.lines += 1
            replay.line(event)
            goals.follow()
            observe(replay, last)
            if audit:
                audit.observe(replay.follower)
            if isinstance(last.data.get("action"), str):
                result.actions[last.data["action"]] += 1
        replay.finish()
        result.audit = audit.summarise() if audit else None
    except LineRejected as why:
        if why.about == "property":
            observe(replay, last)
        # A changed spec or changed settings are a likely cause, so the rejection mentions them.
        recorded_text = header.data.get("text", model.source.packed)
        if recorded_text != model.source.packed and not is_shipped(model):
            why.reasons.append(
                f"the record was made with a version of {model.name} that differs from "
                f"{model.source.name}"
            )
        if has_other_requests(header, replay.instance.model):
            why.reasons.append("the record was made with other settings than those beside the spec")
        result.verdict = "reject"
        result.rejected = why
        follower = replay.follower
        # The `culprit` is a request whose reply is not linearizable. That reply is reported.
        if (requests := replay.own_requests) and requests.history.culprit:
            last, follower = _find_reply(model, header, logs, requests.history.culprit)
        result.trace = follower.make_trace()
        result.place = last.place
        result.line = last.data
    result.steps = replay.follower.taken
    result.starts = sum(bool(node.clock) for node in replay.nodes.values())
    result.unchecked_steps = replay.unchecked_steps
    written = tuple(x for x in replay.follower.instance.actions if not x.is_implicit)
    result.coverage = SpecCoverage(replace(replay.follower.instance, actions=written))
    for action in written:
        steps = replay.follower.step_counts[id(action)]
        result.coverage.add(action, replay.follower.branches, steps)
    result.counts = replay.counts
    if connections := replay.follower.connections:
        result.counts["disconnect"] += connections.inferred
    result.served = replay.clients.process is not None or replay.own_requests is not None
    result.has_store = replay.clients.process is not None
    result.unknown = replay.unknown
    result.is_partial = replay.earlier is not None
    result.sampled = sorted(replay.follower.sampled)
    result.unchecked = replay.follower.unchecked()
    if not result.rejected:
        # PARTIAL is the reason and the remedy for a record that does not begin with the run.
        why_not = UNSEEN_LOSSES if connections and not result.is_partial else PARTIAL
        gaps = {}
        is_in_gap = len(replay.follower.started) < len(replay.nodes)
        if (replay.unchecked_steps or is_in_gap) and not pieces.absent:
            count = (
                format_count(replay.unchecked_steps, "step") if replay.unchecked_steps else "a gap"
            )
            reason = f"it was not evaluated in {count}, where a node's state is unknown"
            gaps = {x.name: reason for x in replay.instance.properties}
        gaps |= dict.fromkeys(replay.unknown, why_not[0])  # `replay.instance` lacks these
        result.not_checked = list_unchecked_properties(
            replay.instance, replay.follower, *why_not, gaps
        )
        omissions = [*_list_omissions(model, replay, result), *pieces.list_omissions()]
        if result.is_partial and not pieces.missing:
            omissions.append(
                NotChecked(Unchecked.EVENT, MISSING, *PARTIAL, weight=Weight.GAP, cause=Cause.LOST)
            )
        result.unfinished = list(goals.list_unfinished())
        result.not_checked += mark_intended(omissions, replay.instance.intended)
        result.answered = replay.own_requests.history.answered if replay.own_requests else {}
    return result


def _is_violated(replay: Replay, events: Iterable[LogEvent]) -> bool:
    """Does a property fail before the first line that depends on a gap?

    Up to that line, the record is a whole behaviour, on which every property can be evaluated.
    """
    try:
        for event in events:
            replay.line(event)
    except LineRejected as why:
        return why.about == "property"
    return False


def _list_omissions(model: Model, replay: Replay, result: RecordResult) -> Iterator[NotChecked]:
    """Yields what an accepted record leaves unchecked, apart from the properties of the spec."""
    text = replay.instance.model.source.packed
    if text != model.source.packed and not is_released_text(model, text):
        reason = "the record has another text of this spec, and was checked against that"
        remedy = "validate it with a copy of the spec's file"
        yield NotChecked(
            Unchecked.CONFIGURATION, model.name, reason, remedy, Weight.REMARK, Cause.STALE
        )
    requests = replay.own_requests
    # `has_history` says that the replies are to be checked for linearizability, which needs the
    # records of all nodes.
    has_history = requests.interface.object if requests else result.has_store
    absent = [name for name, node in replay.nodes.items() if not node.clock]
    if has_history and absent:
        yield omit(f"there is no record of {', '.join(absent)}", "give the records of all nodes")
    elif requests:
        yield from requests.omissions
    # An early reply answers a request from before the record begins.
    if (replay.own_requests or replay.clients).has_early_replies:
        yield NotChecked(
            Unchecked.RESULT, "answers", *PARTIAL, weight=Weight.REMARK, cause=Cause.LOST
        )
    elif result.counts["return"] and not result.served:
        reason = "nothing says where the requests of clients were executed"
        remedy = "use `spectrace linearizable`"
        yield NotChecked(
            Unchecked.RESULT, "answers", reason, remedy, Weight.GAP, Cause.NOT_COMPARED
        )


def _find_reply(
    model: Model, header: LogLine, logs: list[Log], call: tuple[str, tuple[str, int]]
) -> tuple[LogLine, Follower]:
    """Replays a record up to a node's reply to a request, and returns that line and the spec there.

    Linearizability is checked only after the last line. This finds the place to report for the
    reply that it has refuted. `call` is (node, (client, number)).
    """
    _, events = read_in_order(logs)
    replay = Replay(model, header)
    for event in events:
        replay.line(event)
        data = event.lines[0].data
        if data["event"] == "return" and (data["node"], (data["client"], data["number"])) == call:
            break
    return event.lines[0], replay.follower
