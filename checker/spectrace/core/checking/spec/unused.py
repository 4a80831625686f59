"""`spectrace show --unused`: finds the declarations that no instance of a spec needs.

Variables and message fields are judged statically: they are needed if a guard or property depends
on them, so a counter that only feeds itself is unused. Actions and enum members are judged by
exploring the instances, so the report names those that were skipped, or whose search ended at a
limit or a violation.

A line `discard EXPR` in a message handler says that the message can never be of use again, so that
it can leave the network. It is reported if it discards nothing, or if the analysis behind
`--reduce` finds these messages by itself.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any

import numpy as np

from spectrace.core.base import arguments
from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.errors import UnsupportedError
from spectrace.core.base.limits import Limits
from spectrace.core.base.source import Span
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.reduction.build import analyse
from spectrace.core.engines.reduction.residue import subexpressions
from spectrace.core.models.loading.api import model_of
from spectrace.core.models.loading.instances import locating_errors
from spectrace.core.models.search import search_breadth_first
from spectrace.core.sizing.exploring import explore_with
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.instantiate.switches import find_disabled_actions
from spectrace.core.spec.lower.packing import read
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.traversal import expressions_of, free_names, reads, statements
from spectrace.core.spec.typed.types import (
    BagOf,
    Enum,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Tuple,
    Type,
    Union,
    show,
    walk_type,
)
from spectrace.core.spec.typed.values import Value
from spectrace.core.system.clocks import perf_counter

MAX_STATES = 100_000  # that are explored in each instance
SECONDS = 60.0
Node = tuple[str, ...]  # (variable,) or (message, field)


@dataclass(frozen=True)
class UnusedDeclaration:
    """An unused declaration.

    kind: "action", "variable", "field", "member" or "discard".
    why: the reason why it counts as unused.
    """

    kind: str
    name: str
    why: str
    line: int | None
    file: str = ""  # the spec, or a module that it imports


@dataclass
class Unused(CommandResult):
    """The declarations that no instance needs.

    partly: the instances that were not fully explored: they are declared slow, hit a limit, or
    violate a property.
    """

    model: Model
    found: list[UnusedDeclaration] = field(default_factory=list)
    partly: list[str] = field(default_factory=list)
    verdict: str = "done"

    def lines(self) -> list[str]:
        if not self.found:
            return [f"{self.model.name} has no unused declarations"]
        lines = []
        for finding in self.found:
            location = f"{finding.file}:{finding.line}: " if finding.line else ""
            lines.append(f"{location}{finding.kind} {finding.name} {finding.why}")
        if self.partly:
            lines.append(f"not all states were explored: {', '.join(self.partly)}")
        return lines

    def data(self) -> dict[str, Any]:
        return {
            "spec": self.model.name,
            "file": self.model.source.name,
            "verdict": self.verdict,
            "unused": [asdict(finding) for finding in self.found],
            "incomplete": self.partly,
        }


@arguments.validate_arguments
def unused(spec: str | Path | Model, *, time_limit: float | None = SECONDS) -> Unused:
    """Finds the declarations that no instance of a spec needs.

        for item in spectrace.unused("lock_server").found:
            print(item.line, item.kind, item.name, item.why)

    Explores the instances in turn, until every declaration has been used or the time limit (in
    seconds) is reached.
    """
    model = model_of(spec)
    seconds = arguments.validate_seconds(over=True, time_limit=time_limit)
    end = perf_counter() + (arguments.MAX_SECONDS if seconds is None else seconds)
    report = Unused(model)
    unseen = _Unseen(model)
    for decl in model.instances.values():
        if not unseen.any_left:
            break
        if decl.slow or perf_counter() > end:
            report.partly.append(decl.name)
            continue
        with locating_errors(model, False):  # False: no sizes were overridden
            instance = bind(model, decl.name)
        unseen.mark_needed(instance)
        if unseen.needs_search(instance):
            limits = Limits(max_states=MAX_STATES, time_limit=max(0.1, end - perf_counter()))
            with (
                suppress(UnsupportedError),
                # False: deadlocks are not checked, and so do not end the search.
                explore_with(instance, limits, False) as (exploration, result),
            ):
                unseen.mark_reached(exploration, result.fired)
                if result.stopped_by:
                    report.partly.append(decl.name)
    findings = sorted(
        [*unseen.report(), *_find_unneeded_discards(model, end)],
        key=lambda finding: finding.line or 0,
    )
    report.found = [_locate(model, finding) for finding in findings]
    return report


class _Unseen:
    """The actions, variables, message fields and enum members not yet seen in use."""

    def __init__(self, model: Model) -> None:
        self.model = model
        self.never_fired = {a.name: a for a in model.actions}
        self.unread = {(v.name,) for v in model.vars.values() if not v.local} | {
            (m.name, name) for m in model.messages.values() for name, _ in m.payload.fields
        }
        self.members: set[tuple[Type, Value]] = {
            (t, x) for t in model.types.values() if isinstance(t, Enum) for x in t.members
        }

    @property
    def any_left(self) -> bool:
        return bool(self.never_fired or self.unread or self.members)

    def mark_needed(self, instance: Instance) -> None:
        """Marks the variables and fields that this instance depends on as used."""
        self.unread -= _find_needed(instance)

    def needs_search(self, instance: Instance) -> bool:
        """Could exploring this instance show a use of a remaining enum member or action?"""
        return bool(self.members) or bool(
            self.never_fired.keys() - find_disabled_actions(instance, self.never_fired)
        )

    def mark_reached(self, exploration: Exploration, fired: dict[str, int]) -> None:
        """Marks the actions that fired, and the enum members in the stored states, as used."""
        self.never_fired = {n: a for n, a in self.never_fired.items() if not fired.get(n)}
        layout = exploration.compiled.layout
        seen = set[tuple[Type, Value]]()
        # A variable is skipped unless its type contains an enum that still has an unseen member.
        for name, t in layout.types.items():
            if not exploration.search or not any(e in walk_type(t) for e, _ in self.members - seen):
                continue
            # Only the distinct values of this variable's bits in the packed states are decoded.
            mask = np.array(layout.mask([name]), np.uint64)
            for block in exploration.search.states():
                for row in np.unique(block & mask, axis=0):
                    slot = layout.slots[name]
                    _collect_members(read([int(w) for w in row], slot.word, slot.shift, t), t, seen)
        self.members -= seen

    def report(self) -> Iterator[UnusedDeclaration]:
        m = self.model
        for a in self.never_fired.values():
            yield UnusedDeclaration("action", a.name, "never happens", _line(a))
        for node in sorted(self.unread):
            if len(node) == 1:
                yield UnusedDeclaration(
                    "variable", node[0], "has no effect on anything else", _line(m.vars[node[0]])
                )
            elif m.handlers.get(node[0]):
                yield UnusedDeclaration(
                    "field",
                    f"{node[1]} of {node[0]}",
                    "is never read",
                    _line(m.messages[node[0]]),
                )
        for t, x in sorted(self.members, key=repr):
            name = show(t)
            yield UnusedDeclaration(
                "member",
                f"{x} of {name}",
                "never occurs in a state",
                self._member_line(name, x),
            )

    def _member_line(self, enum: str, member: str) -> int | None:
        """Where the member is declared."""
        text = self.model.source.text
        match = re.search(
            rf"\benum\s+{re.escape(enum)}\b[^=]*=(?s:.*?)\b{re.escape(member)}\b", text
        )
        return text.count("\n", 0, match.end()) + 1 if match else None


def _locate(model: Model, finding: UnusedDeclaration) -> UnusedDeclaration:
    """Gives a finding its file. The number of a line in an imported module has an offset that
    stands for the module, and that is removed."""
    source, span = model.source.place(Span(finding.line or 0, 1, finding.line or 0, 1))
    return replace(finding, file=source.name, line=span.line or None)


def _line(x: ir.Node) -> int | None:
    return x.span.line if x.span else None


# dependencies


def _find_needed(instance: Instance) -> set[Node]:
    """Returns the variables and message fields that the properties and guards depend on.

    The roots are needed for their own sake: they are read by a property, by the address of a
    message, or by a statement that neither assigns nor sends, such as a guard. `needs` leads from a
    variable or field to those from which it is computed: if x is assigned `y + z`, from x to y and
    z. The result is what can be reached from the roots.
    """
    needs: dict[Node, set[Node]] = {}
    roots = set[Node]()
    # `asked` yields all that is evaluated in every state, which leaves out the step properties.
    steps = [p.expr for p in instance.properties if p.kind == "step"]
    for e in [*(p.expr for p, _ in instance.asked()), *steps]:
        roots |= _reads(instance, e, {})
    for a in instance.actions:
        fields: dict[str, Node] = {}
        if a.receive:
            declared = instance.messages[a.receive.message].payload.fields
            fields = {
                local: (a.receive.message, name)
                for local, (name, _) in zip(a.receive.fields, declared, strict=True)
            }
        for s in statements(a.body):
            needed = {n for e in expressions_of(s) for n in _reads(instance, e, fields)}
            if isinstance(s, ir.Assign):
                needs.setdefault((s.var,), set()).update(needed - {(s.var,)})
            elif isinstance(s, ir.Send):
                declared = instance.messages[s.message].payload.fields
                for (name, _), e in zip(declared, s.args, strict=True):
                    needs.setdefault((s.message, name), set()).update(_reads(instance, e, fields))
                for address in (s.to, s.sender):
                    if address is not None:
                        roots |= _reads(instance, address, fields)
            else:
                roots |= needed
    # Variables that spectrace has added, such as the network, always count as needed.
    roots |= {(v.name,) for v in instance.vars.values() if v.hidden}
    return set(search_breadth_first(roots, lambda node: needs.get(node, ())))


def _reads(instance: Instance, e: ir.Expr, fields: dict[str, Node]) -> set[Node]:
    """The variables and message fields that an expression reads.

    `fields`: a handler's local name → message field.
    """
    nodes: set[Node] = {(v,) for v in reads(e)} | {fields[n] for n in free_names(e) if n in fields}
    for x in subexpressions(e):
        match x:  # `sent` as a collection takes the messages from the network's variable
            case ir.Apply(op="field", args=(ir.Expr(type=types.Record(name=message)),)):
                nodes.add((message, x.attr))
        # A test for a sent message reads the fields for which it gives a value, and not the others.
        if isinstance(x, ir.Sent):
            declared = instance.messages[x.message].payload.fields
            nodes |= {
                (x.message, name)
                for (name, _), wanted in zip(declared, x.args, strict=True)
                if wanted is not None
            }
    return nodes


# values


def _collect_members(v: Value, t: Type, seen: set[tuple[Type, Value]]) -> None:
    """Adds the enum members in a value of type t to `seen`."""
    match t:
        case Enum():
            seen.add((t, v))
        case Option(e):
            if v is not None:
                _collect_members(v, e, seen)
        case MapOf(k, e):
            for key, x in v.items():
                _collect_members(key, k, seen)
                _collect_members(x, e, seen)
        case Record(_, fs):
            for x, (_, e) in zip(v.values, fs, strict=True):
                _collect_members(x, e, seen)
        case Tuple(es):
            for x, e in zip(v, es, strict=True):
                _collect_members(x, e, seen)
        case Union(vs):
            variant = next(e for e in vs if isinstance(e, Record) and e.name == v.name)
            _collect_members(v, variant, seen)
        case Set(e, _) | BagOf(e, _) | Seq(e, _):
            for x in v:
                _collect_members(x, e, seen)


# discard


def _analyse_discards(instance: Instance) -> Iterator[tuple[UnusedDeclaration, bool]]:
    """Yields a pair for each `discard` line: a finding, and whether the line discards anything.

        the line discards nothing             the `why` says so     False
        `--reduce` drops the same messages    the `why` says so     True
        the line is needed                    the `why` is empty    True

    Lines for messages that are never sent in this instance are skipped.
    """
    # The analysis of `--reduce` explores each process alone, and merges its local states into
    # classes. For a process `c`, `c.of` has the class of each local state, `c.useful` the messages
    # that each class can still use, and `c.graph.discarded` those that each local state discards.
    # `analysis.kinds` are the kinds of messages that `--reduce` can drop.
    analysis = analyse(instance)
    sent = {m.name for c in analysis.classes for m in c.graph.sent}
    for a in instance.actions:
        if not a.receive or a.receive.discard is None or a.receive.message not in sent:
            continue
        kind = a.receive.message
        line = _line(a.receive.discard)
        classes = [c for c in analysis.classes if c.graph.process.name == a.process]
        useful = set()  # for each discarded message, whether the process could still use it
        for c in classes:
            for n, discarded in zip(c.of, c.graph.discarded, strict=True):
                useful |= {message in c.useful[n] for message in discarded if message.name == kind}
        if classes and not useful:
            yield UnusedDeclaration("discard", a.name, "discards nothing", line), False
        else:
            # The line is needless only if every message that it discards is known to be useless,
            # and `--reduce` can drop messages of that kind.
            is_needed = useful != {False} or kind not in analysis.kinds
            reason = "" if is_needed else f"is not needed with --reduce in {instance.name}"
            yield UnusedDeclaration("discard", a.name, reason, line), True


def _find_unneeded_discards(model: Model, end: float) -> list[UnusedDeclaration]:
    """Finds the `discard` lines that are needless with `--reduce`, or that never discard.

    Instances that are declared slow are ignored. Whether a line is needless is judged by the first
    of the others alone. That it never discards must be true of all, and is not reported if the time
    `end` comes before all are analysed.
    """
    if all(a.receive is None or a.receive.discard is None for a in model.actions):
        return []
    findings: list[UnusedDeclaration] = []
    idle: dict[str, UnusedDeclaration] = {}  # the lines that have discarded nothing so far
    for n, decl in enumerate(d for d in model.instances.values() if not d.slow):
        if n and (not idle or perf_counter() > end):
            break
        results = list(_analyse_discards(bind(model, decl.name)))
        if n == 0:
            findings = [finding for finding, discards in results if discards and finding.why]
            idle = {finding.name: finding for finding, discards in results if not discards}
        for finding, discards in results:
            if discards:
                idle.pop(finding.name, None)
    else:
        return [*findings, *idle.values()]
    return findings
