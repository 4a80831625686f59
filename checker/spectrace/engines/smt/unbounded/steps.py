"""Symbolic execution of actions over sorts without a size: each path has conditions and a new
state.

Parameters, the message and choices are new constants.  The number of crashes is not limited,
stopped processes may continue, and bounds are ignored: this only adds steps, so proofs remain
valid.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from spectrace.core.instantiate.restart import restart_of
from spectrace.core.typed import ir
from spectrace.core.typed.model import Action, VarDecl
from spectrace.core.typed.types import Type
from spectrace.engines.smt.unbounded.formula import F, all_of, both, is_false, negation, unknown
from spectrace.engines.smt.unbounded.initial import has_initial_value
from spectrace.engines.smt.unbounded.loops import SymbolicLoops
from spectrace.engines.smt.unbounded.paths import ActionPath, SymbolicStep, add
from spectrace.engines.smt.unbounded.removal import Discarded, MessageKind
from spectrace.engines.smt.unbounded.shapes import NotEncodable, SymbolicMap, Value


class SymbolicExecutor(SymbolicLoops):
    """Runs actions and faults."""

    def __post_init__(self) -> None:
        super().__post_init__()
        self.discarded = Discarded(self.model)

    def ways(self, step: SymbolicStep) -> tuple[list[ActionPath], list[ActionPath]]:
        """The paths through a step that complete it, and the paths that end in a spec fault."""
        self.faults: list[ActionPath] = []
        ends = (
            self._crash(step)
            if step.kind == "crash"
            else self._fault_paths(step)
            if step.action is None
            else self._action(step.action)
        )
        return [self._discard(step, w) for w in ends], self.faults

    def _discard(self, step: SymbolicStep, way: ActionPath) -> ActionPath:
        """The path with useless messages removed.

        An undefined `discard` condition is a spec fault.
        """
        for useless in self.discarded.useless(self._here(way), step):
            way = self._unless_fault(way, negation(useless.exists(way.net, useless.is_undefined)))
            way = replace(way, net=useless.without(way.net, useless.is_discarded))
        return way

    def _action(self, a: Action) -> Iterator[ActionPath]:
        params = [*self._self(a.process), *a.params]
        for way in self._with_params(ActionPath((), self.state, self.net, {}), params):
            if a.receive is None:
                yield from self.run(a.body, way)
                continue
            for got in self._received(a, way):
                yield from self.run(a.body, got)

    def _self(self, process: str | None) -> list[tuple[str, Type]]:
        ident = self.model.processes[process].ident if process else None
        return [("self", ident)] if ident is not None else []

    def _with_params(self, way: ActionPath, params: list[tuple[str, Type]]) -> Iterator[ActionPath]:
        """Adds a new constant for every parameter."""
        if not params:
            yield way
            return
        (name, t) = params[0]
        rest = params[1:]
        for _, sorts, make in self.w.alternatives(t):
            xs = [unknown(s, name.split("#")[0]) for s in sorts]
            v = make(xs)
            grown = replace(
                way,
                env={**way.env, name: v},
                guards=add(way.guards, self.w.fits(t, v)),
                chosen=(*way.chosen, *xs),
            )
            yield from self._with_params(grown, rest)

    def _received(self, a: Action, way: ActionPath) -> Iterator[ActionPath]:
        """The paths on which the handler receives a message from the network."""
        r = a.receive
        assert r is not None
        d = self.model.messages[r.message]
        fields = self.w.relations.fields(r.message)
        names = [
            *r.fields,
            *(["self"] if d.to else []),
            *([r.sender or "from#message"] if d.sender else []),
        ]
        asked = [(n, t) for n, (_, t) in zip(names, fields, strict=True) if n != "self"]
        for got in self._with_params(way, asked):
            me = got.env.get("self")
            # addresses may span the ranges of several processes
            if me is not None and d.to is not None:
                _, me = self.w.narrowed(d.to, me)
            vs = [me if n == "self" else got.env[n] for n in names]
            got = replace(got, guards=add(got.guards, self._in_network(r.message, vs)))
            yield got
            if self.model.network.kind != "set":
                yield self._without(r.message, vs, got)

    def _without(self, message: str, vs: list[Value], way: ActionPath) -> ActionPath:
        """The path on which the last copy of this message leaves the network."""
        kind = MessageKind(self.w, message)
        return replace(way, net=kind.without(way.net, kind.is_one(vs)))

    def _fault_paths(self, step: SymbolicStep) -> Iterator[ActionPath]:
        """A message is lost or duplicated, or a process stops."""
        if step.kind == "stop":
            yield ActionPath((), self.state, self.net, {})
        for m in step.messages:
            asked = [(f"{n}#fault", t) for n, t in self.w.relations.fields(m)]
            for got in self._with_params(ActionPath((), self.state, self.net, {}), asked):
                vs = [got.env[n] for n, _ in asked]
                got = replace(got, guards=add(got.guards, self._in_network(m, vs)))
                yield got
                if step.kind == "loss":
                    yield self._without(m, vs, got)

    def _in_network(self, message: str, vs: list[Value]) -> F:
        """A message of these fields is in the network."""
        tags: list[str] = []
        xs: list[Value] = []
        conds = []
        for v, (_, t) in zip(vs, self.w.relations.fields(message), strict=True):
            if v is None:
                tags.append("_")
                continue
            cases = [c for c in self.w.scalars(t, v) if not is_false(c[0])]
            conds.append(cases[0][0])
            tags.append(cases[0][1])
            xs += cases[0][2]
        found: F = self.w.within_all(xs, lambda ts: self.net(message, tuple(tags), ts))
        return both(all_of(conds), found)

    def run(self, body: tuple[ir.Stmt, ...], way: ActionPath) -> Iterator[ActionPath]:
        """Every path through a block."""
        if any(is_false(g) for g in way.guards):
            return
        if not body:
            yield way
            return
        for following in self._step(body[0], way):
            yield from self.run(body[1:], following)

    def _step(self, s: ir.Stmt, way: ActionPath) -> Iterator[ActionPath]:
        try:
            yield from self._statement(s, way)
        except NotEncodable as why:
            why.node = why.node or s
            raise

    def _statement(self, s: ir.Stmt, way: ActionPath) -> Iterator[ActionPath]:
        match s:
            case ir.Require():
                way = self._safe(way, s.cond)
                yield replace(way, guards=add(way.guards, self._here(way).formula(s.cond, way.env)))
            case ir.LetStmt():
                way = self._safe(way, s.value)
                yield replace(way, env={**way.env, s.name: self._here(way).value(s.value, way.env)})
            case ir.Assign():
                yield self._assign(s, way)
            case ir.Send():
                way = self._safe(way, *s.args, *([s.to] if s.to else []))
                way = self._unless_fault(way, self._sendable(s, way, way.env))
                yield replace(way, net=self._sent(s, way, way.env, way.net))
            case ir.IfStmt():
                way = self._safe(way, s.cond)
                c = self._here(way).formula(s.cond, way.env)
                yield from self.run(s.then, replace(way, guards=add(way.guards, c)))
                yield from self.run(s.orelse, replace(way, guards=add(way.guards, negation(c))))
            case ir.Choose():
                yield from self._choose(s, way)
            case ir.ForAll():
                yield self._for_all(s, way)
            case _:
                raise AssertionError(s)

    def _choose(self, s: ir.Choose, way: ActionPath) -> Iterator[ActionPath]:
        if isinstance(s.domain, ir.Call) and s.domain.name in self.model.quorums:
            yield from self._chosen_quorum(s, s.domain.name, way)
            return
        way = self._safe(way, s.domain)
        for got in self._with_params(way, [(s.name, s.type)]):
            inside = self._here(way)._inside(s.domain, way.env)(got.env[s.name])
            got = self._safe(replace(got, guards=add(got.guards, inside)), s.where)
            yield replace(got, guards=add(got.guards, self._here(got).formula(s.where, got.env)))

    def _chosen_quorum(self, s: ir.Choose, family: str, way: ActionPath) -> Iterator[ActionPath]:
        q = unknown(self.w.quorum(family)[0], s.name.split("#")[0])
        guards = add(way.guards, self.w.some_quorum(family))
        env = {**way.env, s.name: self.w.members(family, q)}
        got = self._safe(replace(way, env=env, guards=guards, chosen=(*way.chosen, q)), s.where)
        yield replace(got, guards=add(got.guards, self._here(got).formula(s.where, got.env)))

    def _crash(self, step: SymbolicStep) -> Iterator[ActionPath]:
        """Resets volatile variables, then restarts the process."""
        assert step.process
        ways = list(
            self._with_params(ActionPath((), self.state, self.net, {}), self._self(step.process))
        )
        restart = restart_of(self.model, self.decl, step.process)
        for v in restart.reset:
            ways = [after for way in ways for after in self._reset(v, way)]
        for way in ways:
            yield from self.run(restart.body, way)

    def durable(self, v: VarDecl) -> bool:
        return self.decl.keeps(v)

    def _reset(self, v: VarDecl, way: ActionPath) -> Iterator[ActionPath]:
        """Resets a variable; if its initial value is chosen, one path for each case of its type."""
        if not v.choice:
            here = self._here(way)
            way = self._unless_fault(way, has_initial_value(here, v, way.env))
            yield self._with_value(v, way, here.fit(v.cell, here.value(v.init, way.env)))
            return
        for drawn in self._with_params(way, [(v.name + "#reset", v.cell)]):
            value = drawn.env[v.name + "#reset"]
            here = self._here(drawn)
            drawn = self._unless_fault(drawn, has_initial_value(here, v, drawn.env, value))
            inside = here._inside(v.init, drawn.env)(value)
            yield self._with_value(v, replace(drawn, guards=add(drawn.guards, inside)), value)

    def _with_value(self, v: VarDecl, way: ActionPath, value: Value) -> ActionPath:
        me = way.env.get("self")
        if me is None:
            return replace(way, state={**way.state, v.name: value})
        old = way.state[v.name]
        new = SymbolicMap(old.key, lambda k: self.w.merge(self.w.equal(k, me), value, old.at(k)))
        return replace(way, state={**way.state, v.name: new})
