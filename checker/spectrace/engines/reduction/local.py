"""One process in isolation: its variables and actions, and what the rest of the system can observe
of them.

A process reads only its own variables, its parameters and the received message, so its steps can be
enumerated without the other processes, for every message that may arrive. An assignment to a ghost
becomes a pseudo-message (a "note") with the values that it reads, which keeps those values
observable.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from spectrace.core.instantiate.bind import bind_expression
from spectrace.core.lower.total import TotalExpressions
from spectrace.core.typed import ir, types
from spectrace.core.typed.instance import Instance, MessageType, Transition, Var
from spectrace.core.typed.operators.table import FALSE, TRUE, apply, fresh_name
from spectrace.core.typed.traversal import assigned_variables, free_names, parts, reads, statements
from spectrace.core.typed.types import BOOL
from spectrace.engines.reduction.residue import inline_lets

OWN_KINDS = ("action", "handler", "crash")


@dataclass(frozen=True)
class IsolatedProcess:
    """A process that can be analysed in isolation. `discards`: the discard conditions of its
    handlers, as guarded actions. `visible`: its variables that are fully observable.
    `conditions`: the state predicates that read its variables.
    """

    name: str
    variables: tuple[str, ...]
    identity: types.Type | None  # the type of `self`
    actions: tuple[Transition, ...]
    discards: tuple[Transition, ...]
    notes: dict[str, MessageType]
    visible: frozenset[str]
    conditions: tuple[ir.Expr, ...]

    @property
    def keyed(self) -> bool:
        return self.identity is not None


class NotIsolated(Exception):
    """A process cannot be analysed in isolation; the message says why."""


# what expressions read


def expressions(s: ir.Stmt) -> Iterator[ir.Expr]:
    """The expressions of a statement itself, without nested statements."""
    for name in ("cond", "value", "domain", "where", "to", "sender"):
        if isinstance(e := getattr(s, name, None), ir.Expr):
            yield e
    yield from (
        e for e in (*getattr(s, "path", ()), *getattr(s, "args", ())) if isinstance(e, ir.Expr)
    )


def subexpressions(e: ir.Expr) -> Iterator[ir.Expr]:
    """The expression and all its parts."""
    yield e
    for p in parts(e):
        yield from subexpressions(p)


def queried_messages(e: ir.Expr) -> set[str]:
    """The kinds of messages that the expression queries with `sent`."""
    return {x.message for x in subexpressions(e) if isinstance(x, ir.Sent)}


class ReadClassifier:
    """Separates reads of a process's own variables from reads of other variables."""

    def __init__(self, instance: Instance, process: str | None) -> None:
        self.instance = instance
        self.process = process

    def own(self, e: ir.Expr) -> str | None:
        """The name of the process's own variable that this expression reads, if it is such a
        read.
        """
        match e:
            case ir.Apply(op="index", args=(ir.Read(var=var, primed=False), ir.Local(name="self"))):
                v = self.instance.vars[var]
                return var if v.keyed and v.process == self.process and not v.ghost else None
            case ir.Read(var=var, primed=False):
                v = self.instance.vars[var]
                return (
                    var
                    if self.process and not v.keyed and v.process == self.process and not v.ghost
                    else None
                )
        return None

    def owned(self, e: ir.Expr) -> Iterator[ir.Expr]:
        """Expressions for what `e` reads of the process's own variables, also as part of those of
        all processes.
        """
        if self.own(e):
            yield e
        elif isinstance(e, ir.Read) and isinstance(e.type, types.MapOf):
            cell = apply("index", e, ir.Local(e.type.key, "self"))
            if self.own(cell):
                yield cell
        else:
            yield from (x for p in parts(e) for x in self.owned(p))

    def others(self, e: ir.Expr) -> set[str]:
        """The variables read other than as the process's own."""
        if self.own(e):
            return set()
        return {e.var} if isinstance(e, ir.Read) else {v for p in parts(e) for v in self.others(p)}


# the system around the processes


@dataclass(frozen=True)
class Surroundings:
    """What properties and other processes observe. `visible`: fully observable variables;
    `conditions`: the state predicates; `queried_messages`: kinds of messages queried with
    `sent`.
    """

    visible: frozenset[str]
    conditions: tuple[ir.Expr, ...]
    asked: frozenset[str]


def surroundings(instance: Instance, forged: bool) -> Surroundings:
    """What is observed of the processes. `forged`: include the `sent` queries of Byzantine
    actions, which forge only messages that were not sent yet.
    """
    steps = [p.expr for p in instance.properties if p.kind == "step"]
    conditions = tuple(inline_lets(p.expr) for p, _ in instance.asked())
    visible = {v for e in steps for v in reads(e)}
    # `in_flight`
    visible |= {v for e in conditions for v in reads(e) if instance.vars[v].hidden == "network"}
    wanted = {m for e in (*steps, *conditions) for m in queried_messages(e)}
    for a in instance.actions:
        reader = ReadClassifier(instance, a.process)
        if (useless := discard_condition(instance, a)) is not None:
            visible |= reader.others(useless)
        for s in statements(a.body):
            if (
                isinstance(s, ir.Assign)
                and instance.network == "set"
                and instance.vars[s.var].hidden == "network"
            ):
                continue  # removes what handlers discard
            for e in expressions(s):
                visible |= reader.others(e)
                wanted |= queried_messages(e) if forged or a.kind != "byzantine" else set()
    return Surroundings(frozenset(visible), conditions, frozenset(wanted))


def discard_condition(instance: Instance, a: Transition) -> ir.Expr | None:
    """The condition under which messages are removed because this handler discards them (see
    core/instantiate/discard.py).
    """
    if (
        not a.receive
        or a.receive.discard is None
        or len(instance.model.handlers[a.receive.message]) > 1
    ):
        return None
    m = instance.messages[a.receive.message]
    env = {
        **dict(a.params),
        **{local: t for local, (_, t) in zip(a.receive.fields, m.payload.fields, strict=True)},
    }
    if a.receive.sender and m.sender:
        env[a.receive.sender] = m.sender
    return bind_expression(instance, a.receive.discard, env)


def isolate_process(instance: Instance, name: str, around: Surroundings) -> IsolatedProcess:
    """A process of an instance. Raises NotIsolated."""
    reader = ReadClassifier(instance, name)
    notes = dict[str, MessageType]()
    mine = [v for v in instance.vars.values() if v.process == name and not v.ghost and not v.hidden]
    for a in instance.actions:
        if a.process != name and any(v.name in assigned_variables(a.body) for v in mine):
            raise NotIsolated(f"{a.name} changes variables of {name}")
    own = [a for a in instance.actions if a.process == name and a.kind in OWN_KINDS]
    actions = tuple(replace(a, body=_Body(reader, a, notes).block(a.body)) for a in own)
    tests = [
        (a, e) for a in actions if (e := discard_condition(instance, a)) is not None and e != FALSE
    ]
    discards = tuple(replace(a, body=(ir.Require(e),)) for a, e in tests)
    names = frozenset(v.name for v in mine)
    conditions = tuple(e for e in around.conditions if reads(e) & names)
    visible = names & around.visible
    identity = _identity_type(mine, own)
    return IsolatedProcess(
        name, tuple(v.name for v in mine), identity, actions, discards, notes, visible, conditions
    )


def _identity_type(variables: list[Var], actions: list[Transition]) -> types.Type | None:
    """The type of `self`; None for a single process, and for one with neither variables nor
    actions.
    """
    for v in variables:
        if v.keyed and isinstance(v.type, types.MapOf):
            return v.type.key
    return dict(actions[0].params).get("self") if actions else None


class _Body:
    """Rewrites an action's body without network updates, and with notes in place of updates that
    the process cannot see.
    """

    def __init__(
        self, reader: ReadClassifier, action: Transition, notes: dict[str, MessageType]
    ) -> None:
        self.reader = reader
        self.action = action
        self.notes = notes
        self.total = TotalExpressions(reader.instance)
        # an earlier statement whose fault the process in isolation would not see
        self.may_have_faulted = ""
        conditions = [s.cond for s in statements(action.body) if isinstance(s, ir.IfStmt)]
        self.branches_on_network = any(_reads_network(reader.instance, e) for e in conditions)

    def block(self, body: tuple[ir.Stmt, ...]) -> tuple[ir.Stmt, ...]:
        return tuple(x for s in body for x in self.statement(s))

    def statement(self, s: ir.Stmt) -> Iterator[ir.Stmt]:
        name = self.action.name
        variables = self.reader.instance.vars
        if isinstance(s, ir.Assign) and variables[s.var].hidden == "network":
            return
        if isinstance(s, ir.Assign) and (
            variables[s.var].ghost or variables[s.var].hidden == "bound"
        ):
            yield self._note(s)
            return
        self._check_guard(s)
        seen = {v for e in expressions(s) for v in self.reader.others(e)}
        if isinstance(s, ir.IfStmt) and seen:
            yield from self._both_branches(s)
            return
        # the guards and counters of faults: no step is lost without faults so far
        if isinstance(s, ir.Require | ir.Assign):
            seen = {v for v in seen if variables[v].hidden != "fault"}
        if seen:
            raise NotIsolated(f"{name} reads `{min(seen)}`")
        if kinds := sorted(m for e in expressions(s) for m in queried_messages(e)):
            raise NotIsolated(f"{name} asks for `sent {kinds[0]}`")
        match s:
            case ir.IfStmt():
                yield replace(s, then=self.block(s.then), orelse=self.block(s.orelse))
            case ir.ForAll():
                yield replace(s, body=self.block(s.body))
                for again in statements(s.body):
                    self._check_guard(again)
            case ir.Send():
                yield s
                # it matters which messages are sent before the condition
                if self.branches_on_network:
                    yield self._note(s)
                if self.reader.instance.model.limited:
                    self.may_have_faulted = "a `send` that may exceed a capacity"
            case _:
                yield s

    def _both_branches(self, s: ir.IfStmt) -> Iterator[ir.Stmt]:
        """An `if` whose condition depends on the rest of the system, such as a bound: either branch
        may be taken.

        The local values that the condition reads become choices, because a step that faults keeps
        its choices but not its notes.
        """
        note = self._note(s)
        yield note
        for value in note.args:
            yield ir.Choose(fresh_name("read"), value.type, apply("set", value), TRUE)
        either = ir.Local(BOOL, fresh_name("inside"))
        yield ir.Choose(either.name, BOOL, apply("all", attr=BOOL), TRUE)
        yield ir.IfStmt(either, self.block(s.then), self.block(s.orelse), span=s.span)

    def _check_guard(self, s: ir.Stmt) -> None:
        """Refuses a guard after a statement that may fault unseen: the real action would fault
        before the guard can disable it.
        """
        if self.may_have_faulted and isinstance(s, ir.Require | ir.Choose):
            raise NotIsolated(
                f"{self.action.name} has a `require` or `choose` after {self.may_have_faulted}"
            )

    def _note(self, s: ir.Stmt) -> ir.Send:
        """A note with the local values that the statement reads, not counting nested statements."""
        if any(self.total.uncertain(e) for e in expressions(s)) or self._may_index_sequence(s):
            self.may_have_faulted = "an assignment to a ghost that may fault"
        parts_read = dict.fromkeys(x for e in expressions(s) for x in self.reader.owned(e))
        for e in expressions(s):
            names = free_names(e) - {"", "self"}
            parts_read |= dict.fromkeys(
                x for x in subexpressions(e) if isinstance(x, ir.Local) and x.name in names
            )
        values = tuple(parts_read)
        name = f"ghost {len(self.notes)}"
        record = types.Record(name, tuple((str(i), e.type) for i, e in enumerate(values)))
        self.notes[name] = MessageType(name, record, record, None, None, "")
        return ir.Send(name, values, span=s.span)

    def _may_index_sequence(self, s: ir.Stmt) -> bool:
        """May the statement assign to an element of a sequence? Its index can be out of range."""
        if not isinstance(s, ir.Assign):
            return False
        outer = [self.reader.instance.vars[s.var].type]
        for _ in s.path:
            if any(isinstance(t, types.Seq) for t in outer):
                return True
            outer = [inner for t in outer for inner in types.children(t)]
        return False


def _reads_network(instance: Instance, e: ir.Expr) -> bool:
    return bool(queried_messages(e)) or any(instance.vars[v].hidden == "network" for v in reads(e))


__all__ = ["IsolatedProcess", "NotIsolated", "Surroundings", "isolate_process", "surroundings"]
