"""The faults of an instance as variables and actions: crashes, stops, Byzantine processes, lost and
duplicated messages.
"""

from __future__ import annotations

from functools import reduce
from itertools import combinations

from spectrace.base.errors import BindError
from spectrace.base.fast_dataclass import replace
from spectrace.core.instantiate.actions import ActionBinder
from spectrace.core.instantiate.network import MASK_LIMIT, count_messages
from spectrace.core.typed import ir, types
from spectrace.core.typed.build import build, elem, elem_type, fit
from spectrace.core.typed.capacities import Capacity
from spectrace.core.typed.instance import MessageType, Transition, hidden_var
from spectrace.core.typed.model import Action, FaultDecl
from spectrace.core.typed.operators.table import TRUE, apply, either, number
from spectrace.core.typed.subtyping import card_of, trim_capacity
from spectrace.core.typed.traversal import statements

VARIABLES = {
    "crash": "crashes",
    "stop": "stopped",
    "byzantine": "byzantine",
    "loss": "losses",
    "duplication": "duplications",
}


class FaultBuilder:
    """Makes the variables and actions of the declared faults."""

    def __init__(self, actions: ActionBinder, declared: tuple[FaultDecl, ...]) -> None:
        self.actions = actions
        self.declared = declared
        self.binder = actions.binder
        self.model = actions.model
        self.variables = actions.variables

    def declare(self) -> None:
        """Adds the variables that count faults or hold the faulty processes."""
        for f in self.declared:
            name = self._variable(f)
            n = self._budget(f)
            if f.kind in ("stop", "byzantine"):
                assert f.target
                t: types.Type = trim_capacity(
                    self.binder.type(self.model.processes[f.target].identities), None
                )
                self.variables[name] = hidden_var(name, t, frozenset(), "fault")
                if f.kind == "byzantine":
                    self.variables[name] = replace(
                        self.variables[name], init=_subsets(t, n), choice=True
                    )
            else:
                t = types.Int(0, n)
                self.variables[name] = hidden_var(name, t, 0, "fault")

    def transitions(self) -> list[Transition]:
        """One or more actions for each fault."""
        return [a for f in self.declared for a in self._fault(f)]

    def _fault(self, f: FaultDecl) -> list[Transition]:
        name = self._variable(f)
        n = self._budget(f)
        if f.kind in ("crash", "stop"):
            assert f.target
            return [self._crash(f, name, n) if f.kind == "crash" else self._stop(f, name, n)]
        if f.kind == "byzantine":
            return self._byzantine(f, name)
        return self._message_faults(f, name, n)

    def _variable(self, f: FaultDecl) -> str:
        """The name of the variable of a fault; a spec may have its own `losses`."""
        name = f"{VARIABLES[f.kind]} {f.target}" if f.target else VARIABLES[f.kind]
        return f"{name} in the network" if name in self.model.vars else name

    def _budget(self, f: FaultDecl) -> int:
        n = self.binder.closed(f.budget)
        if n < 0:
            raise BindError(f"a budget of {n}", f.span)
        return int(n)

    # processes

    def _budget_statements(self, name: str, n: int) -> tuple[ir.Stmt, ir.Stmt]:
        """The condition that fewer than n such faults have happened, and the statement that counts
        one more.
        """
        t = self.variables[name].type
        used = ir.Read(t, name)
        up = fit(apply("add", used, number(1)), t)
        return ir.Require(apply("lt", used, number(n))), ir.Assign(name, (), up)

    def _crash(self, f: FaultDecl, name: str, n: int) -> Transition:
        assert f.target
        params, me = self.actions.process_identity(f.target)
        within_budget, count = self._budget_statements(name, n)
        alive = self.actions.running_guards(f.target, me)
        body = (*alive, within_budget, count, *self.actions.restart(f.target))
        return Transition(f"crash {f.target}", params, body, f.target, None, "crash", span=f.span)

    def _stop(self, f: FaultDecl, name: str, n: int) -> Transition:
        assert f.target
        params, me = self.actions.process_identity(f.target)
        stopped = ir.Read(self.variables[name].type, name)
        within_budget = ir.Require(apply("lt", apply("len", stopped), number(n)))
        stop = ir.Assign(name, (), fit(build("union", (stopped, apply("set", me))), stopped.type))
        return Transition(
            f"stop {f.target}",
            params,
            (*self.actions.running_guards(f.target, me), within_budget, stop),
            f.target,
            None,
            "stop",
            span=f.span,
        )

    def _byzantine(self, f: FaultDecl, name: str) -> list[Transition]:
        """A Byzantine process sends any message that its process type can send, with any content.
        A set network keeps the message. On the others it is received in the same step, so it takes
        no room in the network.
        """
        assert f.target
        bodies = [a.body for a in self.model.actions if a.process == f.target] + [
            self.model.processes[f.target].on_restart
        ]
        sent = {s.message for body in bodies for s in statements(body) if isinstance(s, ir.Send)}
        out: list[Transition] = []
        for m in (m for m in self.binder.messages.values() if m.name in sent):
            self.binder.check_enumerable(m.payload, self.model.messages[m.name])
            if (n := types.card(m.payload)) > MASK_LIMIT:
                hint = "bound its fields: in every state a Byzantine process may send each of them"
                raise BindError(
                    f"{m.name} has {n:,} possible contents", self.model.messages[m.name].span, hint
                )
            if self.model.network.kind == "set":
                out.append(self._forge(f, name, m))
            else:
                out += [
                    self._handle_forged(f, name, m, a)
                    for a in self.model.actions
                    if a.receive and a.receive.message == m.name
                ]
        return out

    def _forge(self, f: FaultDecl, name: str, m: MessageType) -> Transition:
        """A Byzantine process sends a message that is not in the set network yet."""
        assert f.target
        own, me = self.actions.process_identity(f.target)
        byzantine = ir.Require(apply("in_set", me, ir.Read(self.variables[name].type, name)))
        fields = tuple(ir.Local(t, f"{n}#byzantine") for n, t in m.payload.fields)
        to = ir.Local(m.to, "to#byzantine") if m.to else None
        sender = me if m.sender else None
        body: list[ir.Stmt] = [
            byzantine,
            ir.Require(apply("not", ir.Sent(types.BOOL, m.name, fields, to, sender))),
        ]
        if to:
            body += self._address_guard(m, to)
        t = self.variables[m.var].type
        if (
            isinstance(t, types.Set)
            and isinstance(t.cap, int)
            and not isinstance(t.cap, Capacity)
            and t.cap < card_of(t.elem)
        ):
            body.append(ir.Require(apply("lt", apply("len", ir.Read(t, m.var)), number(t.cap))))
        if (limit := self.binder.message_limit) is not None:
            body.append(ir.Require(apply("lt", count_messages(self.binder), number(limit))))
        body.append(ir.Send(m.name, fields, to, sender, span=f.span))
        params = (*own, *((x.name, x.type) for x in (*([to] if to else []), *fields)))
        return Transition(
            f"byzantine {f.target} {m.name}",
            params,
            tuple(body),
            f.target,
            None,
            "byzantine",
            span=f.span,
        )

    def _address_guard(self, m: MessageType, to: ir.Local) -> list[ir.Stmt]:
        """The condition that `to` is no number in a gap between the ranges of the handlers."""
        handlers = (self.model.processes[p] for p in self.model.handlers.get(m.name, ()))
        ranges = dict.fromkeys(self.binder.type(p.identities) for p in handlers)
        if not ranges or to.type in ranges:
            return []
        tests: list[ir.Expr] = [ir.Apply(types.BOOL, "fits", (to,), t) for t in ranges]
        return [ir.Require(reduce(either, tests))]

    def _handle_forged(self, f: FaultDecl, name: str, m: MessageType, a: Action) -> Transition:
        """A handler receives a message with any content from a Byzantine process."""
        assert f.target and a.receive
        own, sender = self.actions.process_identity(f.target)
        handler = self.actions.action(a)
        if own:
            sender = ir.Local(sender.type, a.receive.sender or "from#byzantine")
        fields = zip(a.receive.fields, (t for _, t in m.payload.fields), strict=True)
        params = (
            *handler.params,
            *([(sender.name, sender.type)] if isinstance(sender, ir.Local) else []),
            *fields,
        )
        byzantine = ir.Require(apply("in_set", sender, ir.Read(self.variables[name].type, name)))
        return Transition(
            f"byzantine {f.target} {m.name}",
            params,
            (byzantine, *handler.body),
            a.process,
            None,
            "byzantine",
            span=f.span,
        )

    # messages

    def _message_faults(self, f: FaultDecl, name: str, n: int) -> list[Transition]:
        if self.model.network.kind == "set":
            hint = "a set network already loses and duplicates at will: leave the fault out"
            raise BindError(f"{f.kind} in a set network", f.span, hint)
        within_budget, count = self._budget_statements(name, n)
        kind = f"{f.kind} of {f.target}" if f.target else f.kind
        where = {m.var for m in self.binder.messages.values() if f.target in (None, m.name)}
        out = []
        for net in (ir.Read(v.type, v.name) for v in self.variables.values() if v.name in where):
            if isinstance(net.type, types.BagOf):
                body = self._bag_fault(f, net)
            else:
                body = self._fifo_fault(f, net)
            out.append(
                Transition(kind, (), (within_budget, *body, count), None, None, f.kind, span=f.span)
            )
        return out

    def _is_target(self, f: FaultDecl, m: ir.Expr) -> ir.Expr:
        """Is the message of the type that the fault is declared for?"""
        return apply("is", m, attr=f.target) if f.target else TRUE

    def _bag_fault(self, f: FaultDecl, net: ir.Read) -> list[ir.Stmt]:
        assert isinstance(net.type, types.BagOf)
        m = ir.Local(net.type.elem, "message#fault")
        chosen = ir.Choose(m.name, m.type, net, self._is_target(f, m))
        if f.kind == "loss":
            return [chosen, ir.Assign(net.var, (), apply("bag_remove", net, m))]
        return [
            chosen,
            *_capacity_guard(net, net.type.cap),
            ir.Assign(net.var, (), fit(apply("bag_add", net, m), net.type)),
        ]

    def _fifo_fault(self, f: FaultDecl, net: ir.Read) -> list[ir.Stmt]:
        assert (
            isinstance(net.type, types.MapOf)
            and isinstance(net.type.val, types.MapOf)
            and isinstance(net.type.val.val, types.Seq)
        )
        s = ir.Local(net.type.key, "sender#fault")
        r = ir.Local(net.type.val.key, "receiver#fault")
        queue = apply("index", apply("index", net, s), r)
        domain = apply("indices", queue)
        i = ir.Local(elem(domain), "at#fault")
        choose: list[ir.Stmt] = [
            ir.Choose(s.name, s.type, apply("all", attr=s.type), TRUE),
            ir.Choose(r.name, r.type, apply("all", attr=r.type), TRUE),
            ir.Choose(i.name, i.type, domain, TRUE),
        ]
        if f.target:
            choose.append(ir.Require(self._is_target(f, apply("index", queue, i))))
        if f.kind == "duplication":
            choose += _capacity_guard(queue, net.type.val.val.cap)
        upto = apply("add", i, number(1 if f.kind == "duplication" else 0))
        head = apply("slice", queue, number(0), upto)
        after = apply("add", i, number(0 if f.kind == "duplication" else 1))
        tail = apply("slice", queue, after, apply("len", queue))
        new = fit(apply("concat", head, tail), net.type.val.val)
        return [*choose, ir.Assign(net.var, (s, r), new)]


def _capacity_guard(content: ir.Expr, cap: types.Bound) -> list[ir.Stmt]:
    """The condition that a declared capacity is not used up."""
    if isinstance(cap, Capacity) or not isinstance(cap, int):
        return []
    return [ir.Require(apply("lt", apply("len", content), number(cap)))]


def _subsets(t: types.Type, n: int) -> ir.Const:
    """All sets of type t with at most n elements."""
    found = frozenset(
        frozenset(c) for k in range(n + 1) for c in combinations(types.values(elem_type(t)), k)
    )
    return ir.Const(types.Set(t), found)
