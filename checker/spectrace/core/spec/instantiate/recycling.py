"""Makes each step renumber the connections, so that a search of endless retries ends.

../semantics/renumbering.py explains that. The statements here are ordinary ones, so no engine knows
of them. A step that exceeds the limit of the backlog is cut, and so still counts as enabled.

Fairness applies to each connection, but a number now stands for one connection after another. It
must not force a step at a number that connections only pass through. So each such handler gets a
further parameter, its *tenant*, which changes whenever another connection that has something to do
takes over the number. That makes weak fairness exact. Strong fairness becomes weak, so a lasso must
be confirmed with the real numbers.

A client that never pauses may *starve* its oldest connection, while ever more pile up behind it. No
cycle within the backlog shows that. So one search lets the client go on, and forgets the connection
after the oldest. From then on it cuts the steps that finish the oldest, since only that can hang.
Only a cycle that keeps forgetting stands for a pile that grows, so fairness excludes the others.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial, reduce

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.instantiate.connections import Connections
from spectrace.core.spec.instantiate.ends import End
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import elem, fit
from spectrace.core.spec.typed.connections import BROKEN, FINISHED, NOTICED, POSITION, USED
from spectrace.core.spec.typed.instance import Instance, Transition, Var, hidden_var
from spectrace.core.spec.typed.model import Fairness, Recycling, Temporal
from spectrace.core.spec.typed.operators.table import (
    FALSE,
    TRUE,
    apply,
    both,
    either,
    fresh_element,
    fresh_name,
    is_nonempty,
    number,
)
from spectrace.core.spec.typed.traversal import Block, assigned_variables, statements
from spectrace.core.spec.typed.values import Map

TURN = "turn"  # flips at each removal, so that such a step never stutters
MOVED = "moved"  # 1 + the lowest number that the last removal gave to a busy connection, or 0
STARVING = "starving"  # 1 once a connection was forgotten, and 2 if the oldest has then finished
FORGOT = "forgot"  # has a connection been forgotten since the step that clears this?
TENANT = "tenant#tcp"

Pair = tuple[str, str]  # the kinds of a client and its server
Test = Callable[[ir.Expr], ir.Expr]


class Recycler:
    """An `end` is always that of the client."""

    def __init__(self, connections: Connections, recycling: Recycling) -> None:
        self.connections = connections
        self.model = connections.model
        self.binder = connections.binder
        self.recycling = recycling
        self.pairs = self.model.list_closed_pairs()

    def list_variables(self) -> Iterator[Var]:
        if self.recycling.forgets:
            yield hidden_var(FORGOT, types.Int(-1, 1), 0, "connection")
        for client, server in self.pairs if self.recycling.has_liveness else ():
            yield hidden_var(f"{TURN} {client} {server}", types.BOOL, False, "connection")
            row = Map((x, 0) for x in types.values(self.connections.get_identities(server)))
            rows = Map((x, row) for x in types.values(self.connections.get_identities(client)))
            t = self.connections.make_map(client, server, self.connections.numbers)
            yield hidden_var(f"{MOVED} {client} {server}", t, rows, "connection")
            if self.recycling.forgets:
                t = self.connections.make_map(client, server, types.Int(0, 2))
                yield hidden_var(f"{STARVING} {client} {server}", t, rows, "connection")

    def extend(self, instance: Instance) -> Instance:
        extended = [self._extend_action(instance, x) for x in instance.actions]
        actions = tuple(map(self._add_tenant, extended))
        if self.recycling.forgets:
            actions += tuple(filter(None, map(self._copy_for_oldest, extended)))
            actions += (self._demand_forgetting(),)
        instance = replace(instance, actions=actions, guarantees=(), scenarios=())
        if self.recycling.blocks_above is not None:
            return replace(instance, properties=(), temporal=tuple(map(self._drains, self.pairs)))
        is_within = partial(self._is_within, self.recycling.backlog)
        bound = reduce(both, (self._for_all(pair, is_within) for pair in self.pairs))
        for pair in self.pairs if self.recycling.forgets else ():
            bound = both(
                bound, self._for_all(pair, lambda x: apply("not", self._is_starving(x, 2)))
            )
        if self.recycling.forgets:
            bound = both(bound, apply("le", number(0), self._read_forgot()))
        bound = self.binder.expr(bound, {})
        if not self.recycling.is_confined:
            return replace(instance, bound=bound)
        actions = tuple(replace(x, body=(*x.body, ir.Require(bound))) for x in actions)
        recoverable = tuple(x for x in instance.temporal if x.kind == "recoverable")
        return replace(instance, actions=actions, properties=(), temporal=recoverable)

    def _extend_action(self, instance: Instance, action: Transition) -> Transition:
        assigned = (instance.vars[x] for x in assigned_variables(action.body))
        kinds = [set(x.name.split()[1:]) for x in assigned if x.hidden == "connection"]
        before: list[ir.LetStmt] = []
        after: list[ir.Stmt] = []
        for pair in (pair for pair in self.pairs if set(pair) in kinds):
            if self.recycling.blocks_above is not None:
                remember, guard = self._block(pair)
                before.append(remember)
                after.append(guard)
            if self.recycling.forgets:
                remember, forget = self._forget(instance, pair)
                before.append(remember)
                after += forget
            after += self._renumber(pair)
        ending = self.binder.block(tuple(after), {x.name: x.value.type for x in before})
        return replace(action, body=(*before, *action.body, *ending))

    # conditions

    def _is_done(self, end: End, n: ir.Expr) -> ir.Expr:
        """The condition that the server has nothing more to do on a connection."""
        is_done = apply("not", self.connections.is_unfinished(end.opposite, n))
        if self.model.needs_notice(end.process, end.peer):
            return is_done
        is_broken = apply("lt", n, self.connections.read(BROKEN, end))
        return either(is_done, both(is_broken, apply("not", self.connections.has_messages(end, n))))

    def _list_dead(self, end: End) -> ir.Expr:
        left = apply("range", number(0), self.connections.read(NOTICED, end))
        current = self.connections.read(USED, end.opposite)
        return _select(left, lambda n: both(apply("ne", n, current), self._is_done(end, n)))

    def _is_within(self, limit: int, end: End, noticed: ir.Expr | None = None) -> ir.Expr:
        """The condition on the backlog, or on its part below `noticed`."""
        left = apply("range", number(0), noticed or self.connections.read(NOTICED, end))
        backlog = _count(left, lambda n: apply("not", self._is_done(end, n)))
        return apply("le", backlog, number(limit))

    def _make_end(self, pair: Pair) -> tuple[End, list[tuple[str, ir.Expr]]]:
        """Returns an end, and the names of its identities with their domains."""
        end = self.connections.make_end(*pair, fresh_name("client"), fresh_name("server"))
        names = (x for x in (end.me, end.other) if isinstance(x, ir.Local))
        return end, [(x.name, apply("all", attr=x.type)) for x in names]

    def _for_all(self, pair: Pair, test: Callable[[End], ir.Expr]) -> ir.Expr:
        end, binders = self._make_end(pair)
        condition = test(end)
        for name, domain in binders:
            condition = ir.Quant(types.BOOL, "forall", name, domain, condition)
        return condition

    # the search that shows that the backlog shrinks

    def _block(self, pair: Pair) -> tuple[ir.LetStmt, ir.Stmt]:
        """The first and last statement of a step that must not add to a large backlog."""
        limit = self.recycling.blocks_above
        assert limit is not None
        name = " ".join((NOTICED, *pair))
        old = ir.Local(self.binder.vars[name], fresh_name("noticed"))

        def is_allowed(end: End) -> ir.Expr:
            noticed = apply("index", apply("index", old, end.me), end.other)
            has_left_none = apply("eq", noticed, self.connections.read(NOTICED, end))
            return either(has_left_none, self._is_within(limit, end, noticed))

        remember = ir.LetStmt(old.name, ir.Read(old.type, name))
        return remember, ir.Require(self._for_all(pair, is_allowed))

    def _drains(self, pair: Pair) -> Temporal:
        assert self.recycling.blocks_above is not None
        end, binders = self._make_end(pair)
        env = {name: elem(domain) for name, domain in binders}
        is_small = self.binder.expr(self._is_within(self.recycling.blocks_above, end), env)
        return Temporal("always eventually", " ".join(pair), tuple(binders), is_small)

    # the search for a connection that starves

    def _is_starving(self, end: End, stage: int = 1) -> ir.Expr:
        return apply("eq", self.connections.read(STARVING, end), number(stage))

    def _forget(self, instance: Instance, pair: Pair) -> tuple[ir.LetStmt, Block]:
        """The first and last statements of a step that may exceed the backlog."""
        connections = self.connections
        end, binders = self._make_end(pair)
        name = " ".join((NOTICED, *pair[::-1]))
        old = ir.Local(self.binder.vars[name], fresh_name("oldest"))
        oldest = apply("index", apply("index", old, end.other), end.me)
        has_ended = both(self._is_starving(end), self._is_done(end, oldest))
        block: list[ir.Stmt] = [
            ir.IfStmt(has_ended, (connections.write(STARVING, end, number(2)),), ())
        ]
        # Only a step that need not come may be forgotten. Otherwise a server would miss the
        # `Release` after an `Acquire`, or an `on disconnect`, and so never free its slot.
        starvable = list_starvable(instance)
        may_skip_notice = any(x.ends == pair[::-1] for x in starvable)
        may_wait = {x.receive.message for x in starvable if x.receive}

        def is_spare(n: ir.Expr) -> ir.Expr:
            is_waiting = both(apply("lt", oldest, n), apply("not", self._is_done(end, n)))
            is_read = apply("not", connections.has_messages(end, n)) if may_skip_notice else FALSE
            return both(is_waiting, either(is_read, connections.has_next(end, n, may_wait)))

        spare = _select(apply("range", number(0), connections.read(NOTICED, end)), is_spare)
        is_over = apply("not", self._is_within(self.recycling.backlog, end))
        is_due = both(both(is_over, apply("not", self._is_starving(end, 2))), is_nonempty(spare))
        for _ in range(self.model.most_closes):
            n = ir.Local(connections.numbers, fresh_name("forgotten"))
            effects = *connections.drop(end, n), *connections.finish(end.opposite, n)
            effects += connections.write(STARVING, end, number(1)), self._write_forgot(number(1))
            block.append(
                ir.IfStmt(is_due, (ir.LetStmt(n.name, apply("minset", spare)), *effects), ())
            )
        return ir.LetStmt(old.name, ir.Read(old.type, name)), _repeat(tuple(block), binders)

    def _read_forgot(self) -> ir.Expr:
        return ir.Read(self.binder.vars[FORGOT], FORGOT)

    def _write_forgot(self, value: ir.Expr) -> ir.Stmt:
        return ir.Assign(FORGOT, (), fit(value, self.binder.vars[FORGOT]))

    def _demand_forgetting(self) -> Transition:
        """A fair step that is always enabled, but cut unless a connection has been forgotten."""
        lower = self._write_forgot(apply("sub", self._read_forgot(), number(1)))
        return Transition(FORGOT, (), self.binder.block((lower,), {}), fair=(Fairness(),))

    def _copy_for_oldest(self, action: Transition) -> Transition | None:
        """A starving connection keeps its number, so its strong fairness can stay strong."""
        is_strong = action.kind == "handler" and any(x.strong and not x.joint for x in action.fair)
        if not (is_strong and (end := self._find_end(action)) and action.process == end.peer):
            return None
        oldest = self.connections.read(NOTICED, end.opposite)
        guard = both(self._is_starving(end), apply("eq", self.connections.connection, oldest))
        return self._require(action, guard)

    # the statements at the end of a step

    def _renumber(self, pair: Pair) -> Block:
        end, binders = self._make_end(pair)
        removes = ir.Local(types.BOOL, fresh_name("removes"))
        block = _repeat(tuple(self._renumber_end(end, removes)), binders)
        if not self.recycling.has_liveness:
            return block
        keeps_all = self._for_all(pair, lambda x: apply("not", is_nonempty(self._list_dead(x))))
        turn = ir.Read(types.BOOL, " ".join((TURN, *pair)))
        flip = ir.IfStmt(removes, (ir.Assign(turn.var, (), apply("not", turn)),), ())
        return ir.LetStmt(removes.name, apply("not", keeps_all)), *block, flip

    def _renumber_end(self, end: End, removes: ir.Expr) -> Iterator[ir.Stmt]:
        connections, server = self.connections, end.opposite
        numbers = connections.read(FINISHED, server).type
        done, dead = (ir.Local(numbers, fresh_name(name)) for name in ("done", "dead"))
        oldest = ir.Local(connections.numbers, fresh_name("oldest"))

        def rank(n: ir.Expr) -> ir.Expr:
            older = _count(dead, lambda x: apply("lt", x, n))
            return ir.Fit(connections.numbers, apply("sub", n, older))

        every = apply("span", number(0), connections.read(BROKEN, end))
        yield ir.LetStmt(done.name, _select(every, partial(self._is_done, end)))
        yield ir.LetStmt(dead.name, self._list_dead(end))
        pending = _select(every, partial(_lacks, done))
        yield ir.LetStmt(oldest.name, apply("minset", pending))
        newer = _select(done, lambda n: both(apply("lt", oldest, n), _lacks(dead, n)))
        ranks = replace(newer, body=rank(newer.body))
        yield connections.write(FINISHED, server, ir.Fit(numbers, ranks))
        yield connections.write(NOTICED, server, rank(oldest))

        counters = (BROKEN, end), (BROKEN, server), (USED, end), (USED, server), (NOTICED, end)
        moves = [
            connections.write(name, x, rank(connections.read(name, x))) for name, x in counters
        ]
        # Has a connection that has moved down something to do? Then it is a new tenant.
        is_busy: ir.Expr = apply("lt", apply("minset", dead), connections.read(BROKEN, end))
        for x in end, server:
            if queue := connections.read_queue(x):
                moves.append(connections.write_queue(x, _renumber_queue(queue, rank)))
                is_busy = either(is_busy, is_nonempty(queue))
        if self.recycling.has_liveness:
            yield ir.IfStmt(removes, (connections.write(MOVED, end, number(0)),), ())
            lowest = apply("add", apply("minset", dead), number(1))
            moves.append(ir.IfStmt(is_busy, (connections.write(MOVED, end, lowest),), ()))
        yield ir.IfStmt(is_nonempty(dead), tuple(moves), ())

    # fairness

    def _find_end(self, handler: Transition) -> End | None:
        """The renumbered end on whose connection a handler runs."""
        assert handler.process
        if handler.receive:
            if not (senders := self.model.senders.get(handler.receive.message)):
                return None
            peer, other = min(senders), handler.receive.sender
        else:  # `on disconnect`, whose last parameters are the peer, if any, and the number
            assert handler.ends
            peer, other = handler.ends[1], handler.params[-2:][0][0]
        end = self.connections.make_end(handler.process, peer, other=other or "")
        end = end.opposite if self.connections.listens(end) else end
        return end if (end.process, end.peer) in self.pairs else None

    def _add_tenant(self, action: Transition) -> Transition:
        is_fair = action.kind == "handler" and not all(x.joint for x in action.fair)
        if not (self.recycling.has_liveness and is_fair and (end := self._find_end(action))):
            return action
        moved = self.connections.read(MOVED, end)
        # A refusal has no number, and its tenant is always 0.
        has_moved = apply("le", moved, apply("add", self.connections.connection, number(1)))
        is_new = both(apply("lt", number(0), moved), has_moved)
        tenant = ir.Local(types.Int(0, 2), TENANT)
        is_odd = ir.Read(types.BOOL, f"{TURN} {end.process} {end.peer}")
        turn = ir.If(tenant.type, is_odd, number(1), number(2))
        guard = apply("eq", tenant, ir.If(tenant.type, is_new, turn, number(0)))

        at = len(action.params) - (not action.receive)  # the connection stays the last parameter
        params = (*action.params[:at], (TENANT, tenant.type), *action.params[at:])
        fair = tuple(dict.fromkeys(replace(x, strong=x.strong and x.joint) for x in action.fair))
        return self._require(replace(action, params=params, fair=fair), guard)

    def _require(self, action: Transition, guard: ir.Expr) -> Transition:
        env = dict(action.params)
        if action.receive:
            env |= self.binder.messages[action.receive.message].bound_types(action.receive)
        return replace(action, body=(ir.Require(self.binder.expr(guard, env)), *action.body))


def list_starvable(instance: Instance) -> list[Transition]:
    """The handlers of servers that need not run: they have a guard, or no fairness of their own."""
    model = instance.model
    servers = {server for _, server in model.list_closed_pairs()}
    guarded = {
        action.span
        for action in model.actions
        if any(isinstance(s, ir.Require | ir.Choose) for s in statements(action.body))
    }
    handlers = (x for x in instance.actions if x.kind == "handler" and x.process in servers)
    declared = (x for x in handlers if not x.is_implicit)
    return [x for x in declared if x.span in guarded or all(each.joint for each in x.fair)]


def _repeat(block: Block, binders: list[tuple[str, ir.Expr]]) -> Block:
    for name, domain in binders:
        block = (ir.ForAll(name, domain, block),)
    return block


def _select(numbers: ir.Expr, test: Test) -> ir.SetOf:
    n = fresh_element(numbers, "n")
    return ir.SetOf(numbers.type, n.name, numbers, test(n), n)


def _count(numbers: ir.Expr, test: Test) -> ir.Expr:
    n = fresh_element(numbers, "n")
    return ir.Fold(types.INT, "sum", n.name, numbers, test(n), number(1))


def _lacks(numbers: ir.Expr, n: ir.Expr) -> ir.Expr:
    return apply("not", apply("in_set", n, numbers))


def _renumber_queue(queue: ir.Expr, rank: Test) -> ir.Expr:
    positions = apply("indices", queue)
    at = fresh_element(positions, "at")
    message = apply("index", queue, at)
    assert isinstance(message.type, types.Union)

    def move(record: types.Record) -> ir.Expr:
        name, _ = record.fields[POSITION]
        old = apply("project", message, attr=record.name)
        new = apply("with_field", old, rank(apply("field", old, attr=name)), attr=name)
        return fit(new, message.type)

    moved = move(message.type.variants[0])
    for record in message.type.variants[1:]:
        moved = ir.If(moved.type, apply("is", message, attr=record.name), move(record), moved)
    whole = ir.Fold(queue.type, "concat", at.name, positions, TRUE, apply("seq", moved))
    return ir.Fit(queue.type, whole)
