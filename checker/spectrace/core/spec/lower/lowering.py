"""Lowers an Instance, a spec with finite sizes, to the simpler Program that engines compile.

Machine code and solver terms are both generated from the Program, so neither generator has to know
when an operator fails, or how networks work:

- A Check precedes each statement with partial operations, so engines can treat all operators as
  total. `x := q[i]` becomes a Check of `0 <= i and i < len(q)`, and then the assignment. total.py
  computes these conditions, and check_elimination.py drops those that cannot fail.
- The network consists of ordinary variables: a send is an assignment, and a handler chooses a
  message. Parameters are choices, too.

The type of a network variable tells the kind of network:

    Set      set network    a send adds the message, and a handler leaves it there
    BagOf    bag network    a send adds one copy, and a handler removes one
    MapOf    fifo network   sender -> receiver -> sequence; a handler takes the first message

A variable that holds several types of message has a Union of them as its element type. "inject"
wraps a message in it, "is" tests for a type, and "project" unwraps it.

Two inherited methods do the work on expressions: `checks(e)` returns the Checks under which e has a
value, and `total(e)` returns e in primitive operators. A failed Check is an evaluation error,
whereas a failed Require only disables the step. `apply(op, *args, attr=...)` builds an operator
node, where `attr` is a static argument such as a field's name. `apply("all", attr=t)` is the set of
all values of type t.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import reduce

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.lower.check_elimination import KnownFacts
from spectrace.core.spec.lower.program import (
    ErrorSite,
    Program,
    ProgramAction,
    StateCheck,
    StepCheck,
)
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import elem, fit
from spectrace.core.spec.typed.connections import begins_connection, read_connection
from spectrace.core.spec.typed.instance import Instance, MessageType, Transition
from spectrace.core.spec.typed.operators.table import (
    TRUE,
    apply,
    both,
    fresh_name,
    is_nonempty,
    number,
)
from spectrace.core.spec.typed.subtyping import is_subtype
from spectrace.core.spec.typed.traversal import assigned_variables, statements
from spectrace.core.spec.typed.types import BOOL, BagOf, MapOf, Seq, Set, Type, Union, values

__all__ = ["Lowering", "Program", "ProgramAction", "lower"]


class Lowering(TotalExpressions):
    """Lowers the statements and actions of one instance.

    expand: replace derived operators by primitive ones.
    certain: leave out the checks that provably cannot fail.
    """

    def __init__(self, instance: Instance, expand: bool = True, certain: bool = True) -> None:
        super().__init__(instance, expand, certain)
        # the lowered form of each assignment of a comprehension; see `_assign`
        self.filters: dict[ir.Assign, tuple[ir.Stmt, ...]] = {}

    def block(
        self, body: tuple[ir.Stmt, ...], known: KnownFacts | None = None
    ) -> tuple[ir.Stmt, ...]:
        """Lowers statements, omitting checks that `known` and the block itself prove.

        `known` has the facts that hold before the block, and is updated to those after it.
        """
        known = known or KnownFacts()
        out: list[ir.Stmt] = []
        for x in (x for s in body for x in self.stmt(s)):
            if isinstance(x, ir.Check) and self.certain and known.implies(x.cond):
                continue
            out.append(self._lower_blocks(x, known) if isinstance(x, ir.IfStmt | ir.For) else x)
            self._update_facts(x, known)
        return tuple(out)

    def _written(self, s: ir.Stmt) -> set[str]:
        """Returns the variables that a statement may write, including networks that it sends to."""
        sent = {
            self.instance.messages[x.message].var
            for x in statements((s,))
            if isinstance(x, ir.Send)
        }
        return sent | assigned_variables((s,))

    def _lower_blocks(self, s: ir.IfStmt | ir.For, known: KnownFacts) -> ir.Stmt:
        """The statement with its inner blocks lowered."""
        inner = known.copy()
        if isinstance(s, ir.For):
            inner.forget(self._written(s))  # an earlier iteration may have written them
            return replace(s, body=self.block(s.body, inner))
        other = known.copy()
        inner.learn(s.cond)
        other.learn(s.cond, False)
        return replace(s, then=self.block(s.then, inner), orelse=self.block(s.orelse, other))

    def _update_facts(self, s: ir.Stmt, known: KnownFacts) -> None:
        """Updates the facts after a statement."""
        match s:
            case ir.Check() | ir.Require():
                known.learn(s.cond)
            case ir.LetStmt():
                known.define(s.name, s.value)
            case ir.Assign() | ir.IfStmt() | ir.For():
                known.forget(self._written(s))

    def stmt(self, s: ir.Stmt) -> Iterator[ir.Stmt]:
        """Yields the checks of a statement and its lowered form. `block` lowers inner blocks."""
        match s:
            case ir.Require():
                yield from self.checks(s.cond)
                yield replace(s, cond=self.total(s.cond))
            case ir.LetStmt():
                yield from self.checks(s.value)
                yield replace(s, value=self.total(s.value))
            case ir.SetFlag():
                yield s
            case ir.Assign():
                yield from self._assign(s)
            case ir.Send():
                yield from self._send(s)
            case ir.IfStmt():
                yield from self.checks(s.cond)
                yield replace(s, cond=self.total(s.cond))  # `block` lowers what is inside
            case ir.For():
                yield from self.checks(s.domain)
                yield replace(s, domain=self.total(s.domain))
            case ir.Choose():
                # `where` becomes a Require, so that its checks can follow the choice that they use.
                yield from self.checks(s.domain)
                yield replace(s, domain=self.total(s.domain), where=TRUE)
                yield from self.checks(s.where)
                if s.where != TRUE:
                    yield ir.Require(self.total(s.where), span=s.span)

    def _assign(self, s: ir.Assign) -> Iterator[ir.Stmt]:
        """Lowers an assignment.

        Equal assignments of a comprehension share their statements, so engines can share code.
        """
        if isinstance(s.value, ir.SetOf) and not s.path:
            if s not in self.filters:
                self.filters[s] = tuple(self._lower_assignment(s))
            yield from self.filters[s]
        else:
            yield from self._lower_assignment(s)

    def _lower_assignment(self, s: ir.Assign) -> Iterator[ir.Stmt]:
        """Yields the checks of the value and of each index of the target, then the assignment."""
        yield from self.checks(s.value)
        t: Type = self.instance.vars[s.var].type
        # The part of the variable that the path has selected so far.
        at: ir.Expr = ir.Read(t, s.var)
        path: list[ir.Expr | str] = []
        for p in s.path:
            if isinstance(p, str):
                at = apply("field", at, attr=p)
                path.append(p)
                continue
            yield from self.checks(p)
            path.append(self.total(p))
            # Only the index of a sequence can be out of range, since maps are total.
            if isinstance(at.type, Seq):
                element = ir.Apply(at.type.elem, "index", (at, self.total(p)))
                yield from (replace(check, span=s.span) for check in self.own_checks(element))
            at = apply("index", at, self.total(p))
        yield replace(s, path=tuple(path), value=self.total(s.value))

    def _send(self, s: ir.Send) -> Iterator[ir.Stmt]:
        m = self.instance.messages[s.message]
        # `m.to` and `m.sender` are the types of the addresses, or None if messages of this type do
        # not store them. `m.full` is the record of the fields and the stored addresses.
        if m.to is not None and s.to is None:
            yield from self._broadcast(s, m)
            return
        extra = [e for e, kept in ((s.to, m.to), (s.sender, m.sender)) if kept is not None]
        message = ir.Apply(
            m.full, "record", (*s.args, *(e for e in extra if e is not None)), m.full
        )
        yield from self.checks(message)
        yield from self._add_to_network(s, m, self.total(message))

    def _broadcast(self, s: ir.Send, m: MessageType) -> Iterator[ir.Stmt]:
        """Lowers a send without `to` to one send for each possible receiver."""
        assert m.to is not None
        for a in s.args:
            yield from self.checks(a)
        if len(list(values(m.to))) == 1:
            yield from self._send(replace(s, to=ir.Const(m.to, next(values(m.to)))))
            return
        to = ir.Local(m.to, fresh_name("to"))
        yield ir.ForAll(
            to.name, apply("all", attr=m.to), tuple(self._send(replace(s, to=to))), span=s.span
        )

    def _add_to_network(self, s: ir.Send, m: MessageType, message: ir.Expr) -> Iterator[ir.Stmt]:
        """Yields the check that the network has room for a message, and the assignment."""
        net = self.read(m.var)
        t: Type = net.type
        path: tuple[ir.Expr | str, ...] = ()
        new: ir.Expr
        if isinstance(t, MapOf):
            assert isinstance(t.val, MapOf) and s.sender is not None and s.to is not None
            path = (self.total(s.sender), self.total(s.to))
            queue = apply("index", apply("index", net, path[0]), path[1])
            t = t.val.val
            assert isinstance(t, Seq)
            last = ir.Apply(Seq(t.elem, 1), "seq", (_inject(message, t.elem),))
            new = apply("concat", queue, last)
        elif isinstance(t, BagOf):
            new = apply("bag_add", net, _inject(message, t.elem))
        else:
            assert isinstance(t, Set)
            new = apply("union", net, apply("set", _inject(message, t.elem)))
        # `fit` converts the grown collection back to its declared type. The check of that
        # conversion is the one for room.
        assign = ir.Assign(m.var, path, fit(new, t, ir.NETWORK_CAPACITY, s.span), span=s.span)
        yield from self.checks(assign.value)
        yield replace(assign, value=self.total(assign.value))

    # actions

    def action(self, a: Transition) -> ProgramAction:
        """Lowers an action, and adds choices for its parameters and its message."""
        # Parameters that range over quorums are already the first `a.drawn` choices of the body.
        # `given` lists the locals by which fairness tells the instances of the action apart.
        drawn = [s for s in a.body if isinstance(s, ir.Choose)][: a.drawn]
        given = [ir.Local(t, n) for n, t in a.params] + [ir.Local(s.type, s.name) for s in drawn]
        if a.receive:
            head, source = self._receive(a)
            given += source
        else:
            head = [_choose_any(n, t) for n, t in a.params]
        return ProgramAction(a.name, (*head, *self.block(a.body)), tuple(given), a.is_own)

    def _receive(self, a: Transition) -> tuple[list[ir.Stmt], list[ir.Local]]:
        """Returns the statements that receive a message, and the locals that matter for fairness.

        These hold the message, or its sender in a fifo network, or also the connection.
        """
        assert a.receive
        m = self.instance.messages[a.receive.message]
        net = self.read(m.var)
        # The parameters are chosen in `_receive_from_fifo`, or else in `_bind_fields`.
        if isinstance(net.type, MapOf):
            return self._receive_from_fifo(a, m, net)
        x = ir.Local(elem(net), fresh_name("message"))
        out: list[ir.Stmt] = [ir.Choose(x.name, x.type, net, TRUE)]
        if isinstance(x.type, Union):
            out.append(ir.Require(apply("is", x, attr=m.name)))
        message = ir.Local(m.full, fresh_name(m.name))
        out.append(ir.LetStmt(message.name, self.as_message(m, x)))
        out += self._bind_fields(a, m, message)
        if isinstance(net.type, BagOf):
            out.append(ir.Assign(m.var, (), apply("bag_remove", net, x), span=a.span))
        return out, [message]

    def _bind_fields(self, a: Transition, m: MessageType, message: ir.Expr) -> list[ir.Stmt]:
        """Returns the statements that name the fields, the sender and the receiver of a message.

        The receiver is the parameter `self`. It is bound to the message's `to` if that is stored.
        Otherwise it becomes a choice, like all other parameters of the action.
        """
        assert a.receive
        names = m.bound_fields(a.receive).items()
        params = dict(a.params)
        addressed = m.to is not None and "self" in params
        out: list[ir.Stmt] = [ir.LetStmt(n, apply("field", message, attr=f)) for n, f in names]
        if addressed:
            to = apply("field", message, attr=m.field("to"))
            if not is_subtype(to.type, params["self"]):  # it may be for a process of another range
                out.append(ir.Require(self.total(ir.Apply(BOOL, "fits", (to,), params["self"]))))
            out.append(ir.LetStmt("self", fit(to, params["self"])))
        return out + [_choose_any(n, t) for n, t in a.params if not (addressed and n == "self")]

    def _receive_from_fifo(
        self, a: Transition, m: MessageType, net: ir.Read
    ) -> tuple[list[ir.Stmt], list[ir.Local]]:
        """Like `_receive`: chooses a sender, and takes the first message of its channel."""
        assert isinstance(net.type, MapOf) and isinstance(net.type.val, MapOf)
        sender = ir.Local(net.type.key, fresh_name("from"))
        me: ir.Expr = ir.Local(net.type.val.key, "self")
        out: list[ir.Stmt] = [_choose_any(n, t) for n, t in a.params]
        # A single process has no parameter for its identity.
        if "self" not in dict(a.params):
            me = ir.Const(net.type.val.key, m.receiver)
        out.append(_choose_any(sender.name, sender.type))
        queue = apply("index", apply("index", net, sender), me)
        out.append(ir.Require(is_nonempty(queue)))
        at: ir.Expr = number(0)
        source = [sender]
        if m.has_connection:
            choices, connection, at = self._choose_connection(queue)
            out += choices
            source.insert(0, connection)
        first = ir.Apply(elem(queue), "index", (queue, at))
        out.append(ir.Require(apply("is", first, attr=m.name)))
        message = ir.Local(m.full, fresh_name(m.name))
        out.append(ir.LetStmt(message.name, apply("project", first, attr=m.name)))
        # The parameters were chosen above, since they select the channel.
        out += self._bind_fields(replace(a, params=()), m, message)
        rest: ir.Expr = ir.Apply(queue.type, "slice", (queue, number(1), apply("len", queue)))
        if m.has_connection:
            later = apply("slice", queue, apply("add", at, number(1)), apply("len", queue))
            others = apply("concat", apply("slice", queue, number(0), at), later)
            rest = self.total(fit(others, queue.type))
        return [*out, ir.Assign(m.var, (sender, me), rest, span=a.span)], source

    def _choose_connection(self, queue: ir.Expr) -> tuple[list[ir.Stmt], ir.Local, ir.Local]:
        """Returns the statements that choose a connection and its first position, and these two."""
        positions = self.total(apply("indices", queue))
        at = ir.Local(elem(positions), fresh_name("at"))
        stored = read_connection(queue, at)
        connection = ir.Local(stored.type, fresh_name("connection"))
        is_first = both(apply("eq", stored, connection), begins_connection(queue, at))
        choices: list[ir.Stmt] = [
            _choose_any(connection.name, connection.type),
            ir.Choose(at.name, at.type, positions, TRUE),
            ir.Require(self.total(is_first)),
        ]
        return choices, connection, at


def _inject(message: ir.Expr, t: Type) -> ir.Expr:
    return apply("inject", message, attr=t) if isinstance(t, Union) else message


def _choose_any(name: str, t: Type) -> ir.Choose:
    return ir.Choose(name, t, apply("all", attr=t), TRUE)


# the whole program


def lower(instance: Instance, certain: bool = True) -> Program:
    """The program of an instance. `certain`: leave out the checks that provably cannot fail."""
    lowering = Lowering(instance, certain=certain)
    return Program(
        instance,
        {v.name: v.type for v in instance.vars.values()},
        lowering.block(instance.initial),
        tuple(lowering.action(a) for a in instance.actions),
        tuple(_predicates(lowering, instance)),
        tuple(
            StepCheck(p.name, lowering.uncertain(p.expr), lowering.total(p.expr))
            for p in instance.properties
            if p.kind == "step"
        ),
        _bound(lowering, instance),
        lowering.total(instance.terminal),
        instance.may_idle,
    )


def _bound(lowering: Lowering, instance: Instance) -> ir.Expr | None:
    """Lowers the condition that limits which states are explored.

    It is true where it has an evaluation error: the state must be visited to report that.
    """
    if instance.bound is None:
        return None
    defined, _ = _definedness(lowering, instance.bound)
    inside = lowering.total(instance.bound)
    return inside if defined == TRUE else ir.If(BOOL, defined, inside, TRUE)


def _definedness(lowering: Lowering, e: ir.Expr) -> tuple[ir.Expr, ErrorSite | None]:
    """The condition under which an expression has a value, and its first error site, if any."""
    checks = lowering.uncertain(e)
    if not checks:
        return TRUE, None
    # The site is an overflow only if nothing else can fail.
    first = min(checks, key=lambda check: check.kind is ir.ErrorKind.OVERFLOW)
    return reduce(both, (c.cond for c in checks)), ErrorSite.of(first)


def _predicates(lowering: Lowering, instance: Instance) -> Iterator[StateCheck]:
    """Yields the conditions that the search evaluates in every state, and reports if true.

    An invariant gives its negation, and a `reachable` property itself. A property that can have an
    evaluation error first gets a "fault" condition for that. The bound, `terminal` and temporal
    properties get only the "fault" condition, as their being false is no violation. `index` is a
    rank: of several reports at one depth, the lowest wins.
    """
    for p, index in instance.asked():
        kind = "reachable" if p.kind == "reachable" else "invariant"
        defined, site = _definedness(lowering, p.expr)
        if site:
            yield StateCheck("fault", p.name, index, apply("not", defined), site)
        if p.kind not in ("bound", "terminal", "temporal"):
            e = lowering.total(p.expr)
            is_reported = e if kind == "reachable" else apply("not", e)
            yield StateCheck(
                kind, p.name, index, is_reported if not site else both(defined, is_reported)
            )
