"""Runs the actions of an instance on unknown states, and asks for each cell when it is needed.

For `require role == leader; term += 1; send Ping(term)`, the runs form a decision tree:

    role?  follower: disabled
           leader:   term?  0: the step "term := 1, add Ping(1)"
                            1: the step "term := 2, add Ping(2)"

The search answers a question only with values that reachable states have. Each finished run stands
for all states with its answers, however many these are. Since a run can read nothing without
asking, no analysis has to predict what an action depends on.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.engines.symbolic import cells as c
from spectrace.core.engines.symbolic.cells import Cell, Edits, SplitCollection, SplitMap
from spectrace.core.engines.symbolic.reads import (
    Frame,
    Reader,
    UnknownCell,
    as_lookup,
    find_split,
    order_elements,
)
from spectrace.core.spec.semantics import interpreter
from spectrace.core.spec.semantics.interpreter import (
    Env,
    EvaluationError,
    evaluate,
    split_first_round,
)
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.capacities import Capacity
from spectrace.core.spec.typed.instance import Transition
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply
from spectrace.core.spec.typed.traversal import Block, is_local, map_expressions, reads, rewrite
from spectrace.core.spec.typed.values import Rec, Value

STEP, CUT, ERROR = "step", "cut", "error"  # how a run can end
RECEIVED = "#received"  # the name of a handler's message in its `env`
ELEMENT_EDITS = {"union": c.ADD, "diff": c.REMOVE, "bag_add": c.ADD, "bag_remove": c.REMOVE}


@dataclass(eq=False)
class Run:
    """An action as far as it gets with the `known` values."""

    action: Transition
    known: dict[Cell, Value]
    edits: dict[Cell, Edits]
    env: Env
    rest: Block
    wanted: Cell | None = None
    """The cell that it asks for."""
    end: str = ""
    answers: dict[int, list[Run]] = field(default_factory=dict)
    """How it goes on for each label of the wanted cell."""


@dataclass(frozen=True)
class EditElements(ir.Stmt):
    """`var[path] += elements`, or `-=`, which need not read the other elements."""

    var: str
    path: tuple[ir.Expr, ...]
    kind: str
    elements: ir.Expr


@dataclass(frozen=True)
class Discard(ir.Stmt):
    """Keeps the messages `name` that satisfy `where`, in the `channels` of one receiver."""

    name: str
    where: ir.Expr
    channels: tuple[Cell, ...]
    inputs: tuple[Cell, ...]
    """All that `where` may read."""
    is_blind: bool
    """Can it filter a channel without asking for its content? Not if `where` may fail."""


class Steps:
    """The decision trees of an instance. `roots` are those of all actions but the handlers."""

    def __init__(self, reader: Reader, poll: Callable[[], None]) -> None:
        self.reader = reader
        self.instance = instance = reader.instance
        self.cells = reader.cells
        self.poll = poll
        self.receiving = c.get_receiving_edit(instance)
        for network in sorted(reader.networks):
            if instance.network == "bag" and _get_capacity(instance.vars[network].type) is not None:
                reader.add_total(network)
        self._bound = reader.rewrite(instance.bound or TRUE, is_in_step=True)
        limits = reader.split_conjuncts(self._bound, {})
        self._limits = [(e, env, reader.find_cells(e, env)) for e, env in limits]
        self._limits.sort(key=lambda limit: len(limit[2]))  # `in_flight` may ask for every channel
        self._is_bound_total = not reader.total.uncertain(instance.bound or TRUE)
        self._bodies = [(action, tuple(self._rewrite(action.body))) for action in instance.actions]
        self._filters: dict[object, Callable[[Rec], bool]] = {}  # so that equal ones share a label
        self._received: dict[Rec, list[Run]] = {}
        self.answered: Counter[type] = Counter()  # questions, by the statement that has asked
        self.roots = [x for a, body in self._bodies if not a.receive for x in self._start(a, body)]

    def _rewrite(self, body: Block) -> Iterator[ir.Stmt]:
        for written in body:
            match written:
                case ir.Assign(var=var, value=ir.SetOf() as kept) if var in self.reader.networks:
                    yield from self._split_discard(var, kept)
                    continue
            s = map_expressions(written, lambda e: self.reader.rewrite(e, is_in_step=True))
            match s:
                case ir.IfStmt():
                    then, orelse = (tuple(self._rewrite(x)) for x in (s.then, s.orelse))
                    yield replace(s, then=then, orelse=orelse)
                case ir.For():
                    yield replace(s, body=tuple(self._rewrite(s.body)))
                case ir.Choose() if loop := self.reader.split_domain(s.domain):
                    name, cells, part = loop
                    yield ir.Choose(name, cells.type, cells, TRUE)
                    yield replace(s, domain=part)
                case ir.Assign():
                    yield self._find_element_edit(s) or s
                case _:
                    yield s

    def _split_discard(self, network: str, kept: ir.SetOf) -> Iterator[Discard]:
        """Yields a statement for each kind of message and each receiver. A `to` of None is anyone.

        A `discard` cannot read the network or another process (E401, E403).
        """
        tree: Any = self.cells.trees[network]
        for variant, positions in tree.fields.items():
            m = self.instance.messages[variant]
            where = rewrite(kept.where, partial(_assume_variant, kept.name, variant))
            rewritten = self.reader.rewrite(where, is_in_step=True)
            is_total = not self.reader.total.uncertain(where)
            keyed = {var for var in reads(where) if self.instance.vars[var].keyed}
            inboxes = defaultdict(list)
            for (kind, *values), cell in tree.items():
                if kind == variant:
                    to = dict(zip(positions, values)).get(len(m.payload.fields)) if m.to else None
                    inboxes[to].append(cell)
            for to, channels in inboxes.items():
                inputs = []
                for var in sorted(reads(where)):
                    whole: Any = self.cells.trees[var]
                    inputs += c.list_cells(whole[to] if to is not None and var in keyed else whole)
                # The variables of all processes have more combinations than a broadcast's channels.
                is_blind = is_total and (to is not None or not keyed)
                yield Discard(kept.name, rewritten, tuple(channels), tuple(inputs), is_blind)

    def _find_element_edit(self, s: ir.Assign) -> EditElements | None:
        value = s.value.value if isinstance(s.value, ir.Fit) else s.value
        if not isinstance(value, ir.Apply) or value.op not in ELEMENT_EDITS:
            return None
        old, elements = value.args
        found = as_lookup(old)
        if not found or (found[0].variable, found[1]) != (s.var, s.path):
            return None
        kind = ELEMENT_EDITS[value.op]
        if s.var in self.reader.networks:  # a loss or duplication, which has tested that it can
            return EditElements(s.var, (), kind, apply("set", elements))
        if not isinstance(old.type, types.Set) or _get_capacity(old.type) is not None:
            return None
        elements = ir.Fit(old.type, elements) if kind == c.ADD else elements
        is_split = isinstance(find_split(old), SplitCollection)
        return EditElements(s.var, found[1], kind, elements) if is_split else None

    def is_channel(self, cell: Cell) -> bool:
        is_total = cell is self.cells.totals.get(cell.variable)
        return cell.variable in self.reader.networks and not is_total

    # The trees

    def _start(self, action: Transition, body: Block) -> Iterator[Run]:
        listed = action
        if action.numbers:  # the values of the last parameter depend on the state
            listed = replace(action, params=action.params[:-1], numbers=None)
            choice = ir.Choose(*action.params[-1], action.numbers, TRUE)
            body = (*self._rewrite((choice,)), *body)
        for _, env in interpreter.list_parameters(self.instance, listed, {}):
            yield from self._advance(Run(action, {}, {}, env, body))

    def receive(self, channel: Cell, message: Rec) -> list[Run]:
        """The trees of all handlers for a message."""
        if message not in self._received:
            self._received[message] = list(self._start_handlers(channel, message))
        return self._received[message]

    def _start_handlers(self, channel: Cell, message: Rec) -> Iterator[Run]:
        m = self.instance.messages[message.name]
        fields = dict(zip(types.positions(m.full), message.values, strict=True))
        to = fields.get(m.field("to"))
        for action, body in self._bodies:
            if action.receive and action.receive.message == message.name:
                bound = {name: fields[x] for name, x in m.bound_fields(action.receive).items()}
                bound[RECEIVED] = message
                for _, env in interpreter.list_parameters(self.instance, action, {}):
                    if to is None or env.get("self", to) == to:
                        edits: dict[Cell, Edits] = {channel: ((self.receiving, message),)}
                        self._count(edits, m.var, -1)
                        yield from self._advance(Run(action, {}, edits, env | bound, body))

    def answer(self, run: Run, label: int) -> list[Run]:
        if label not in run.answers:
            self.answered.update(map(type, run.rest[:1]))
            cell, value = self.cells.meanings[label]
            is_enabled = c.apply_edits(run.edits.get(cell, ()), value) is not c.DISABLED
            longer = Run(run.action, run.known | {cell: value}, run.edits, run.env, run.rest)
            run.answers[label] = list(self._advance(longer)) if is_enabled else []
        return run.answers[label]

    def _advance(self, run: Run) -> Iterator[Run]:
        """Runs on to a question or to the end, once for each choice on the way."""
        self.poll()
        try:
            while True:
                # A statement that asks a question is run again, so it edits a copy.
                frame = self.reader.frame = Frame(self.cells.constants, run.known, run.edits.copy())
                if not run.rest:
                    break
                s, rest = run.rest[0], run.rest[1:]
                match s:
                    case ir.Require() if not evaluate(s.cond, run.env):
                        return
                    case ir.LetStmt():
                        run.env = run.env | {s.name: evaluate(s.value, run.env)}
                    case ir.IfStmt():
                        rest = (s.then if evaluate(s.cond, run.env) else s.orelse) + rest
                    case ir.SetFlag():
                        run.env = run.env | {s.name: s.value}
                    case ir.Loop():
                        rest = (*split_first_round(s, run.env), *rest)
                    case ir.ForAll():
                        elements = order_elements(evaluate(s.domain, run.env))
                        rest = (*s.list_rounds(elements), *rest)
                    case ir.Choose():
                        rest = (ir.Require(s.where), *rest)
                        for x in order_elements(evaluate(s.domain, run.env)):
                            env = run.env | {s.name: x}
                            yield from self._advance(
                                Run(run.action, run.known, run.edits, env, rest)
                            )
                        return
                    case ir.Assign():
                        self._assign(s, run.env, frame)
                    case EditElements():
                        self._edit_elements(s, run.env, frame)
                    case ir.Send():
                        self._send(s, run.env, frame)
                    case Discard():
                        self._discard(s, frame)
                run.rest, run.edits = rest, frame.edits
            run.end = STEP if self._is_within_bound(frame) else CUT
        except UnknownCell as unknown:
            (run.wanted,) = unknown.args
        except EvaluationError:
            run.end = ERROR
        yield run

    # Statements

    def _find_tree(self, var: str, path: tuple[Any, ...], env: Env) -> tuple[Any, tuple[Any, ...]]:
        """Follows a path as far as the variable is split. Also returns the rest of the path."""
        tree = self.cells.trees[var]
        while path and isinstance(tree, SplitMap):
            tree, path = tree[evaluate(path[0], env)], path[1:]
        return tree, path

    def _assign(self, s: ir.Assign, env: Env, frame: Frame) -> None:
        value = evaluate(s.value, env)
        tree, path = self._find_tree(s.var, s.path, env)
        if path:
            scope = interpreter.EvaluationScope(
                self.instance, {s.var: c.join_value(tree, frame.read_new)}
            )
            inner = ir.Assign(s.var, path, ir.Const(s.value.type, value))
            value = interpreter.execute(inner, env, scope).state[s.var]
        for cell, part in c.split_value(tree, value):
            if s.var in self.cells.totals:
                self._count(frame.edits, s.var, len(part) - len(frame.read_new(cell)))
            frame.edits[cell] = ((c.SET, part),)

    def _edit_elements(self, s: EditElements, env: Env, frame: Frame) -> None:
        tree, _ = self._find_tree(s.var, s.path, env)
        for element in order_elements(evaluate(s.elements, env)):
            if cell := tree.find(element):
                self._edit(frame, cell, s.kind, element)

    def _edit(self, frame: Frame, cell: Cell, kind: str, element: Value) -> None:
        frame.edits[cell] = (*frame.edits.get(cell, ()), (kind, element))
        self._count(frame.edits, cell.variable, 1 if kind == c.ADD else -1)

    def _count(self, edits: dict[Cell, Edits], network: str, change: int) -> None:
        if total := self.cells.totals.get(network):
            change += sum(earlier for _, earlier in edits.pop(total, ()))
            edits |= {total: ((c.ADD, change),)} if change else {}

    def _send(self, s: ir.Send, env: Env, frame: Frame) -> None:
        m = self.instance.messages[s.message]
        tree: Any = self.cells.trees[m.var]
        t = self.instance.vars[m.var].type
        while isinstance(t, types.MapOf):
            t = t.val
        capacity = _get_capacity(t)
        for message in interpreter.make_messages(s, m, env):
            interpreter.fit(s, message, m.full)
            is_fifo = isinstance(tree, SplitMap)
            cell = tree[message.values[-1]][message.values[-2]] if is_fifo else tree.find(message)
            self._edit(frame, cell, c.ADD, message)
            if capacity is not None:
                counted = cell if is_fifo else self.cells.totals.get(m.var, tree)
                content = c.join_value(counted, frame.read_new)
                if (content if type(content) is int else len(content)) > capacity:
                    raise EvaluationError(s, ir.NETWORK_CAPACITY)

    def _discard(self, s: Discard, frame: Frame) -> None:
        """Tests the new messages, and the old ones if an input has changed.

        To ask for each channel would list all combinations of their contents. So it asks for the
        inputs instead, and gives each channel an edit such as "keep what is useful in term 2".
        """
        has_changed = any(_may_change(frame, cell) for cell in s.inputs if cell in frame.edits)
        for cell in s.channels:
            edits = frame.edits.get(cell, ())
            if has_changed and s.is_blind:
                values = tuple(map(frame.read_new, s.inputs))
                test = self._filters.setdefault((cell, values), partial(self._is_kept, s, values))
                frame.edits[cell] = (*edits, (c.KEEP, test))
                continue
            added = [x for kind, x in edits if kind == c.ADD]
            for message in order_elements(frame.read_new(cell)) if has_changed else added:
                if not evaluate(s.where, {s.name: message}):
                    self._edit(frame, cell, c.REMOVE, message)

    def _is_kept(self, s: Discard, values: tuple[Value, ...], message: Rec) -> bool:
        outer = self.reader.frame  # an expression may be reading the edited channel
        self.reader.frame = Frame({}, dict(zip(s.inputs, values, strict=True)), {})
        is_kept: bool = evaluate(s.where, {s.name: message})
        self.reader.frame = outer
        return is_kept

    def _is_within_bound(self, frame: Frame) -> bool:
        """Tests the conjuncts that the step may have changed. An undefined bound counts as true."""
        changed = [cell for cell in frame.edits if _may_change(frame, cell)]
        limits = [(e, env) for e, env, cells in self._limits if not cells.isdisjoint(changed)]
        whole: list[tuple[ir.Expr, Env]] = [(self._bound, {})]
        for conditions in (limits, whole):  # the whole decides if an error counts
            try:
                results = (evaluate(e, env) for e, env in conditions)
                return all(results if self._is_bound_total else list(results))
            except EvaluationError:
                continue
        return True


def _assume_variant(name: str, variant: str, e: ir.Expr) -> ir.Expr:
    """Simplifies a node, given the kind of the message `name`."""
    match e:
        case ir.Apply(op="is", args=(message,)) if is_local(message, name):
            return TRUE if e.attr == variant else FALSE
        case ir.If(cond=ir.Const(value=is_true)):
            return e.then if is_true else e.orelse
    return e


def _may_change(frame: Frame, cell: Cell) -> bool:
    return cell not in frame.known or bool(frame.read_new(cell) != frame.known[cell])


def _get_capacity(t: Any) -> int | None:
    """The declared size of a collection, if it can be exceeded."""
    capacity: int | None = t.cap
    if capacity is None or isinstance(capacity, Capacity):
        return None
    is_ample = isinstance(t, types.Set) and capacity >= types.card(t.elem)
    return None if is_ample else capacity
