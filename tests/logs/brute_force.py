"""What the guide says that `validate` decides, by brute force on the reference interpreter.

It tries every linear extension of the order, and every step without a line wherever one is allowed.
It shares no code
with `checker/conformance`.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import permutations
from typing import Any, NamedTuple

from spectrace.core.spec.semantics.interpreter import (
    ActionOutcome,
    EvaluationScope,
    State,
    evaluate,
    messages_in_network,
)
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Rec

from .drawn_logs import HANDLERS, Line, Setup, actor, as_json, identity, outcomes, start_states

Before = set[tuple[int, int]]  # pairs of the numbers of lines
UNLOGGED = "unlogged"  # stands for the id of a message that no line sends


def order_of(setup: Setup, files: list[list[Line]]) -> Before:
    """The pairs of lines whose order is known."""
    files = [[line for line in file if line["ev"] != "banner"] for file in files]
    lines = [line for file in files for line in file]
    if len(files) > 1 and (setup.merge or setup.order == "time"):
        lines.sort(key=lambda line: line["ts"])
    file_of = {line["n"]: i for i, file in enumerate(files) for line in file}
    before: Before = set()
    for (i, first), (j, second) in permutations(enumerate(lines), 2):
        is_known = i < j and first["node"] == second["node"]
        if setup.order == "file" or setup.merge:
            is_known |= i < j and (
                first["ts"] < second["ts"] or file_of[first["n"]] == file_of[second["n"]]
            )
        if setup.order == "clock":
            is_known |= all(
                second["vc"].get(node, 0) >= count for node, count in first["vc"].items()
            )
        if setup.order == "pairs" and "id" in second:
            senders = [
                x
                for x in lines
                if any(message["id"] == second["id"] for message in x.get("sent", ()))
            ]
            is_known |= (
                bool(senders) and senders[0] is first and len({x["node"] for x in senders}) == 1
            )
        if setup.order == "time" and i < j:
            loose = [
                x
                for x in lines[: i + 1]
                if x["node"] == first["node"] and (setup.loose is None or x["ev"] in setup.loose)
            ]
            is_known |= (
                not loose or second["ts"] > min(first["ts"], loose[-1]["ts"]) + setup.uncertainty
            )
        if is_known:
            before.add((first["n"], second["n"]))
    # the clock of a receipt includes that of its send
    for line in lines if setup.order == "clock" else ():
        senders = [
            x
            for x in lines
            if any(message["id"] == line.get("id") for message in x.get("sent", ()))
        ]
        if senders and not any(
            all(line["vc"].get(node, 0) >= k for node, k in x["vc"].items()) for x in senders
        ):
            before.add((line["n"], line["n"]))
    return before


class Point(NamedTuple):
    """A point of a run."""

    values: tuple[Any, ...]
    done: frozenset[int]
    ids: tuple[tuple[Any, Rec], ...]  # the messages in flight under an id, each copy once
    ever_sent: frozenset[Rec]  # only with `discard`
    used: tuple[int, ...]
    killed: frozenset[str]  # nodes that have taken a last step
    has_extra_step: bool
    kept: tuple[tuple[tuple[str, Any], Rec], ...] = ()  # refused messages, by node and id


@dataclass
class BruteForce:
    """`extra_step_before`: one step of any kind may come before this line."""

    setup: Setup
    lines: list[Line]
    before: Before
    instance: Instance
    checks_properties: bool = True
    extra_step_before: int | None = None
    handles_kept: bool = False  # a node may handle a refused message during any later event
    attempts: dict[int, list[Point]] = field(default_factory=dict)  # where each line was tried
    steps: dict[Any, list[ActionOutcome]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        features = self.setup.spec.features
        self.rules = list(self.setup.silent)
        self.declares_duplicates = any(rule.action == "duplication" for rule in self.rules)
        self.duplicates_freely = "duplication" in features and not self.declares_duplicates
        self.is_set = self.instance.network == "set"

    def explains(self, required: set[int] | None = None) -> bool:
        """Does a run explain these lines (default: all), and perhaps others?"""
        required = {line["n"] for line in self.lines} if required is None else required
        starts = [state for state in start_states(self.instance) if self._holds(None, state)]
        zeros = (0,) * len(self.rules)
        todo = [
            Point(tuple(s.values()), frozenset(), (), frozenset(), zeros, frozenset(), False)
            for s in starts
        ]
        seen = set(todo)
        while todo:
            point = todo.pop()
            if required <= point.done:
                return True
            for line in self._next_lines(point):
                for start in self._after_hidden_steps(point, line):
                    self.attempts.setdefault(line["n"], []).append(start)
                    new = set(self.after_line(start, line)) - seen
                    seen |= new
                    todo += new
        return False

    def state(self, point: Point) -> State:
        return dict(zip(self.instance.vars, point.values, strict=True))

    def _next_lines(self, point: Point) -> list[Line]:
        blocked = {second for first, second in self.before if first not in point.done}
        return [line for line in self.lines if line["n"] not in point.done | blocked]

    # ── single steps ──

    def _holds(self, before: State | None, after: State) -> bool:
        for p in self.instance.properties if self.checks_properties else ():
            if p.kind == "invariant" and not evaluate(
                p.expr, {}, EvaluationScope(self.instance, after)
            ):
                return False
            if (
                p.kind == "step"
                and before is not None
                and not evaluate(p.expr, {}, EvaluationScope(self.instance, before, after))
            ):
                return False
        return True

    def _steps(
        self, point: Point, name: str, node: str | None
    ) -> Iterator[tuple[Point, ActionOutcome]]:
        """The steps of an action, by one node or any, that violate no property."""
        if (name, point.values) not in self.steps:
            state = self.state(point)
            self.steps[name, point.values] = [
                x for x in outcomes(self.instance, name, state) if self._holds(state, x.state)
            ]
        for outcome in self.steps[name, point.values]:
            if node is None or actor(outcome) == node:
                ever_sent = point.ever_sent.union(
                    outcome.sent if "discard" in self.setup.spec.features else ()
                )
                values = tuple(outcome.state[v] for v in self.instance.vars)
                yield point._replace(values=values, ever_sent=ever_sent), outcome

    # ── steps without a line ──

    def _after_hidden_steps(self, start: Point, line: Line) -> set[Point]:
        todo = [(start, (0,) * len(self.rules))]
        seen = set(todo)
        while todo:
            new = set(self._hidden_steps(*todo.pop(), line)) - seen
            seen |= new
            todo += new
        return {point for point, _ in seen}

    def _hidden_steps(
        self, point: Point, runs: tuple[int, ...], line: Line
    ) -> Iterator[tuple[Point, tuple[int, ...]]]:
        for i, rule in enumerate(self.rules):
            if (
                runs[i] < rule.run
                and point.used[i] < rule.limit
                and rule.only_before in (None, line["ev"])
            ):
                for after, _ in self._steps(
                    point, rule.action, line["node"] if rule.own_node else None
                ):
                    yield after._replace(used=_plus_one(point.used, i)), _plus_one(runs, i)
        if self.duplicates_freely:
            yield from ((after, runs) for after in self._duplications(point))
        for node in self._about_to_restart(point):
            for name in self.setup.unlogged:
                for after, outcome in self._steps(point, name, node):
                    sent = [(UNLOGGED, m) for m in outcome.sent for _ in range(self._ids_of(m))]
                    ids = _with(after.ids, sent if self.setup.ids else [])
                    yield after._replace(ids=ids, killed=point.killed | {node}), runs
        if self.extra_step_before == line["n"] and not point.has_extra_step:
            for name in {action.name.split("#")[0] for action in self.instance.actions}:
                yield from (
                    (after._replace(has_extra_step=True), runs)
                    for after, _ in self._steps(point, name, None)
                )

    def _ids_of(self, message: Rec) -> int:
        """A broadcast in a set network may have an id for each receiver."""
        return 1 if self.instance.messages[message.name].to else len(self.setup.spec.nodes)

    def _duplications(self, point: Point) -> Iterator[Point]:
        for after, _ in self._steps(point, "duplication", None):
            yield after
            for entry in set(point.ids):
                if self.copies(after, entry[1]) > self.copies(point, entry[1]):
                    yield after._replace(ids=_with(point.ids, [entry]))

    def copies(self, point: Point, message: Rec) -> int:
        state = self.state(point)
        if self.instance.network == "bag":
            return int(state["network"][message])
        return messages_in_network(EvaluationScope(self.instance, state), message.name).count(
            message
        )

    def _about_to_restart(self, point: Point) -> Iterator[str]:
        for node in self.setup.spec.nodes if self.setup.unlogged else ():
            own = [
                line for line in self.lines if line["node"] == node and line["n"] not in point.done
            ]
            first = [
                line
                for line in own
                if not any((other["n"], line["n"]) in self.before for other in own)
            ]
            if node not in point.killed and any(line["ev"] == "restart" for line in first):
                yield node

    # ── lines ──

    def _after_kept(self, point: Point, node: str) -> list[tuple[Point, tuple[Rec, ...]]]:
        results = [(point, ())]
        for before, sent in results if self.handles_kept else ():
            for i, ((owner, key), message) in enumerate(before.kept):
                for name in HANDLERS if owner == node else ():
                    for after, outcome in self._steps(before, name, node):
                        after = after._replace(kept=before.kept[:i] + before.kept[i + 1 :])
                        line = {} if key is None else {"id": key}
                        if outcome.received == message:
                            ends = self._with_received_id(after, line, message)
                            results += [(end, sent + outcome.sent) for end in ends]
        return results

    def _own_steps(self, point: Point, line: Line) -> list[tuple[Point, tuple[Rec, ...]]]:
        if line["ev"] == "recv":
            return [*self._receipts(point, line), *((p, ()) for p in self._refusals(point, line))]
        return self._plan(point, self.setup.plans[line["ev"]], line["node"])

    def after_line(self, point: Point, line: Line, compares: bool = True) -> Iterator[Point]:
        results = [
            (end, first + own + last)
            for start, first in self._after_kept(point, line["node"])
            for middle, own in self._own_steps(start, line)
            for end, last in self._after_kept(middle, line["node"])
        ]
        me = identity(line["node"])
        for after, sent in results:
            state = self.state(after)
            values = {"x": state["x"][me], "d": state["d"][me], "g": state["g"]}
            if compares and any(line.get(name, value) != value for name, value in values.items()):
                continue
            killed = after.killed - {line["node"]} if line["ev"] == "restart" else after.killed
            for ids in self._with_sent_ids(after, line, sent) if compares else [after.ids]:
                yield after._replace(done=after.done | {line["n"]}, ids=ids, killed=killed)

    def _plan(self, point: Point, plan: str, node: str) -> list[tuple[Point, tuple[Rec, ...]]]:
        """Only actions that send nothing are repeated."""
        results = {(point, ())}
        for part in plan.split(";"):
            names = [name.strip(" *?") for name in part.split("|")]
            reached = set(results) if part[-1] in "*?" else set()
            while results:
                steps = (
                    (sent, step)
                    for p, sent in results
                    for name in names
                    for step in self._steps(p, name, node)
                )
                new = {(after, sent + outcome.sent) for sent, (after, outcome) in steps} - reached
                reached |= new
                results = new if part[-1] == "*" else set()
            results = reached
        return list(results)

    def fits(self, message: Rec, line: Line) -> bool:
        """Is it a message that this line may have received?"""
        fields = as_json(self.instance, message)
        logged = {
            **line["msg"],
            "to": line["node"],
            **({"from": line["src"]} if "src" in line else {}),
        }
        return all(fields.get(name, value) == value for name, value in logged.items())

    def _receipts(self, point: Point, line: Line) -> Iterator[tuple[Point, tuple[Rec, ...]]]:
        for name in HANDLERS:
            for after, outcome in self._steps(point, name, line["node"]):
                if self.fits(outcome.received, line):
                    yield from (
                        (p, outcome.sent)
                        for p in self._with_received_id(after, line, outcome.received)
                    )
        durable = self.state(point)["d"][identity(line["node"])]
        for message in point.ever_sent:
            if message.name == "M" and message.values[0] < durable and self.fits(message, line):
                yield from ((p, ()) for p in self._with_received_id(point, line, message))

    def _refusals(self, point: Point, line: Line) -> Iterator[Point]:
        """The message has arrived, and no handler takes it."""
        state = self.state(point)
        node = line["node"]
        steps = [x for name in HANDLERS for x in outcomes(self.instance, name, state)]
        accepted = {x.received for x in steps if actor(x) == node}
        for message in set(self._arriving(point, line)) - accepted:
            for after in self._with_received_id(point, line, message):
                entry = line.get("id"), message
                ids = (
                    after.ids
                    if entry in after.ids or "id" not in line
                    else _with(after.ids, [entry])
                )
                ids = point.ids if entry in point.ids else ids
                kept = _with(point.kept, [((node, line.get("id")), message)])
                yield after._replace(ids=ids, kept=kept)

    def _arriving(self, point: Point, line: Line) -> Iterator[Rec]:
        """From a fifo channel, the messages up to the first that its receiver has not kept."""
        scope = EvaluationScope(self.instance, self.state(point))
        if self.instance.network != "fifo":
            yield from (
                m for m in messages_in_network(scope, line["msg"]["type"]) if self.fits(m, line)
            )
            return
        for queue in (q for row in scope.state["network"].values() for q in row.values()):
            kept = [message for (node, _), message in point.kept if node == line["node"]]
            for message in queue:
                if self.fits(message, line):
                    yield message
                if message not in kept:
                    break
                kept.remove(message)

    def _with_received_id(self, point: Point, line: Line, message: Rec) -> Iterator[Point]:
        if "id" not in line:
            yield point
            return
        ids = list(point.ids)
        if all(message_id != line["id"] for message_id, _ in ids) and (UNLOGGED, message) in ids:
            ids[ids.index((UNLOGGED, message))] = line["id"], message
        if (line["id"], message) in ids:
            if not self.is_set and not self.declares_duplicates:
                ids.remove((line["id"], message))
            yield point._replace(ids=_with((), ids))

    def _with_sent_ids(
        self, point: Point, line: Line, sent: tuple[Rec, ...]
    ) -> Iterator[tuple[tuple[Any, Rec], ...]]:
        if "sent" not in line:
            yield point.ids
            return
        for messages in permutations(sent) if len(sent) == len(line["sent"]) else ():
            entries = [
                (logged["id"], message)
                for logged, message in zip(line["sent"], messages, strict=True)
            ]
            fields = [as_json(self.instance, message) for message in messages]
            if any(
                own[name] != logged[name]
                for own, logged in zip(fields, line["sent"], strict=True)
                for name in own.keys() - {"from"}
            ):
                continue
            clashes = [
                old
                for key, new in entries
                for old_key, old in point.ids
                if key == old_key and old != new
            ]
            if self.declares_duplicates:
                clashes = [old for old in clashes if self.copies(point, old)]
            if not clashes:
                yield _with(point.ids, entries)


def _with(
    ids: tuple[tuple[Any, Rec], ...], more: list[tuple[Any, Rec]]
) -> tuple[tuple[Any, Rec], ...]:
    return tuple(sorted((*ids, *more), key=repr))


def _plus_one(counts: tuple[int, ...], i: int) -> tuple[int, ...]:
    return (*counts[:i], counts[i] + 1, *counts[i + 1 :])
