"""Symbolic execution of actions for any size: each path has a condition and a new state.

Parameters, the message and choices are new constants. The number of crashes is not limited,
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

    def execute(self, step: SymbolicStep) -> tuple[list[ActionPath], list[ActionPath]]:
        """The paths that complete a step, and those that end in an evaluation error."""
        self.faults: list[ActionPath] = []
        if step.kind == "crash":
            completed = self._crash(step)
        elif step.action is None:
            completed = self._fault_paths(step)
        else:
            completed = self._action(step.action)
        return [self._discard(step, path) for path in completed], self.faults

    def _discard(self, step: SymbolicStep, path: ActionPath) -> ActionPath:
        """The path with useless messages removed.

        An undefined `discard` condition is an evaluation error.
        """
        for useless in self.discarded.useless(self._here(path), step):
            path = self._unless_fault(
                path, negation(useless.exists(path.net, useless.is_undefined))
            )
            path = replace(path, net=useless.without(path.net, useless.is_discarded))
        return path

    def _action(self, a: Action) -> Iterator[ActionPath]:
        params = [*self._self(a.process), *a.params]
        for path in self._with_params(ActionPath((), self.state, self.net, {}), params):
            if a.receive is None:
                yield from self.run(a.body, path)
                continue
            for got in self._receive(a, path):
                yield from self.run(a.body, got)

    def _self(self, process: str | None) -> list[tuple[str, Type]]:
        ident = self.model.processes[process].ident if process else None
        return [("self", ident)] if ident is not None else []

    def _with_params(
        self, path: ActionPath, params: list[tuple[str, Type]]
    ) -> Iterator[ActionPath]:
        """Adds a new constant for every parameter."""
        if not params:
            yield path
            return
        (name, t) = params[0]
        rest = params[1:]
        for _, sorts, make in self.w.alternatives(t):
            xs = [unknown(s, name.split("#")[0]) for s in sorts]
            v = make(xs)
            grown = replace(
                path,
                env={**path.env, name: v},
                guards=add(path.guards, self.w.fits(t, v)),
                chosen=(*path.chosen, *xs),
            )
            yield from self._with_params(grown, rest)

    def _receive(self, a: Action, path: ActionPath) -> Iterator[ActionPath]:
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
        for got in self._with_params(path, asked):
            me = got.env.get("self")
            # addresses may span the ranges of several processes
            if me is not None and d.to is not None:
                _, me = self.w.narrowed(d.to, me)
            vs = [me if n == "self" else got.env[n] for n in names]
            got = replace(got, guards=add(got.guards, self._in_network(r.message, vs)))
            yield got
            if self.model.network.kind != "set":
                yield self._without(r.message, vs, got)

    def _without(self, message: str, vs: list[Value], path: ActionPath) -> ActionPath:
        """The path on which the last copy of this message leaves the network."""
        kind = MessageKind(self.w, message)
        return replace(path, net=kind.without(path.net, kind.is_one(vs)))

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
        present: F = self.w.within_all(xs, lambda ts: self.net(message, tuple(tags), ts))
        return both(all_of(conds), present)

    def run(self, body: tuple[ir.Stmt, ...], path: ActionPath) -> Iterator[ActionPath]:
        """Every path through a block."""
        if any(is_false(g) for g in path.guards):
            return
        if not body:
            yield path
            return
        for following in self._step(body[0], path):
            yield from self.run(body[1:], following)

    def _step(self, s: ir.Stmt, path: ActionPath) -> Iterator[ActionPath]:
        try:
            yield from self._statement(s, path)
        except NotEncodable as why:
            why.node = why.node or s
            raise

    def _statement(self, s: ir.Stmt, path: ActionPath) -> Iterator[ActionPath]:
        match s:
            case ir.Require():
                path = self._safe(path, s.cond)
                yield replace(
                    path, guards=add(path.guards, self._here(path).formula(s.cond, path.env))
                )
            case ir.LetStmt():
                path = self._safe(path, s.value)
                yield replace(
                    path, env={**path.env, s.name: self._here(path).value(s.value, path.env)}
                )
            case ir.Assign():
                yield self._assign(s, path)
            case ir.Send():
                path = self._safe(path, *s.args, *([s.to] if s.to else []))
                path = self._unless_fault(path, self._sendable(s, path, path.env))
                yield replace(path, net=self._sent(s, path, path.env, path.net))
            case ir.IfStmt():
                path = self._safe(path, s.cond)
                c = self._here(path).formula(s.cond, path.env)
                yield from self.run(s.then, replace(path, guards=add(path.guards, c)))
                yield from self.run(s.orelse, replace(path, guards=add(path.guards, negation(c))))
            case ir.Choose():
                yield from self._choose(s, path)
            case ir.ForAll():
                yield self._for_all(s, path)
            case _:
                raise AssertionError(s)

    def _choose(self, s: ir.Choose, path: ActionPath) -> Iterator[ActionPath]:
        if isinstance(s.domain, ir.Call) and s.domain.name in self.model.quorums:
            yield from self._chosen_quorum(s, s.domain.name, path)
            return
        path = self._safe(path, s.domain)
        for got in self._with_params(path, [(s.name, s.type)]):
            inside = self._here(path)._inside(s.domain, path.env)(got.env[s.name])
            got = self._safe(replace(got, guards=add(got.guards, inside)), s.where)
            yield replace(got, guards=add(got.guards, self._here(got).formula(s.where, got.env)))

    def _chosen_quorum(self, s: ir.Choose, family: str, path: ActionPath) -> Iterator[ActionPath]:
        q = unknown(self.w.quorum(family)[0], s.name.split("#")[0])
        guards = add(path.guards, self.w.some_quorum(family))
        env = {**path.env, s.name: self.w.members(family, q)}
        got = self._safe(replace(path, env=env, guards=guards, chosen=(*path.chosen, q)), s.where)
        yield replace(got, guards=add(got.guards, self._here(got).formula(s.where, got.env)))

    def _crash(self, step: SymbolicStep) -> Iterator[ActionPath]:
        """Resets volatile variables, then restarts the process."""
        assert step.process
        paths = list(
            self._with_params(ActionPath((), self.state, self.net, {}), self._self(step.process))
        )
        restart = restart_of(self.model, self.decl, step.process)
        for v in restart.reset:
            paths = [after for path in paths for after in self._reset(v, path)]
        for path in paths:
            yield from self.run(restart.body, path)

    def durable(self, v: VarDecl) -> bool:
        return self.decl.keeps(v)

    def _reset(self, v: VarDecl, path: ActionPath) -> Iterator[ActionPath]:
        """Resets a variable; if its initial value is chosen, one path for each case of its type."""
        if not v.choice:
            here = self._here(path)
            path = self._unless_fault(path, has_initial_value(here, v, path.env))
            yield self._with_value(v, path, here.fit(v.cell, here.value(v.init, path.env)))
            return
        for drawn in self._with_params(path, [(v.name + "#reset", v.cell)]):
            value = drawn.env[v.name + "#reset"]
            here = self._here(drawn)
            drawn = self._unless_fault(drawn, has_initial_value(here, v, drawn.env, value))
            inside = here._inside(v.init, drawn.env)(value)
            yield self._with_value(v, replace(drawn, guards=add(drawn.guards, inside)), value)

    def _with_value(self, v: VarDecl, path: ActionPath, value: Value) -> ActionPath:
        me = path.env.get("self")
        if me is None:
            return replace(path, state={**path.state, v.name: value})
        old = path.state[v.name]
        new = SymbolicMap(old.key, lambda k: self.w.merge(self.w.equal(k, me), value, old.at(k)))
        return replace(path, state={**path.state, v.name: new})
