"""Runs one action on a symbolic state, with the arguments that a line gives.

This adapts the prover's symbolic execution (proofs/smt/rules.py) in two ways. The solver makes each
open choice, so that the paths exclude each other. And the instance of a log has no
capacities, so nothing may list the values of a type unless they are few.

The guard of a path includes all choices that lead to it within its event. So whatever is recorded
with a guard, such as a sent message, has happened just if that is true in a model.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any, cast

from spectrace.core.interface.runtime import active_meter, replace
from spectrace.core.interface.spec import (
    Instance,
    Lowering,
    MessageType,
    Rec,
    Transition,
    Value,
    conjuncts,
    ir,
    reads,
    types,
    without_assignments,
)
from spectrace.logs.compiled.valuations import fits_declared_type
from spectrace.logs.spec.messages import WantedMessage
from spectrace.logs.spec.solving import numbers, values
from spectrace.logs.spec.solving.formula import Facts, Formula
from spectrace.logs.spec.solving.numbers import Number, is_wide, to_number
from spectrace.proofs.smt.bits import Bit, any_of, both, negation
from spectrace.proofs.smt.expr import Env, FiniteExpressions
from spectrace.proofs.smt.rules import ExecutionPath, RuleBuilder
from spectrace.proofs.smt.terms import (
    FiniteMap,
    FiniteSequence,
    Mask,
    OneHot,
    SlotList,
    Sym,
    TooLarge,
    cases,
    check_cases,
    pick,
)

# Local names that no spec can have.
SENT = "sent message"
RECEIVED = "received message"
FACTS = "facts of the path"
# How a size changes if the element was in the set, and if it was not.
SIZE_STEPS = {"union": (0, 1), "diff": (-1, 0)}
MAX_LISTED = 64  # of the values of a compound type; more are a variable for each part

Messages = dict[Rec, Bit]  # each under a condition


class LogLowering(Lowering):
    """Names the messages of an action, and omits the assignments to `unread` variables."""

    def __init__(self, instance: Instance, unread: frozenset[str], has_network: bool) -> None:
        super().__init__(instance)
        self._unread = set(unread)
        self._has_network = has_network

    def lower(self, action: Transition, is_delivered: bool) -> tuple[ir.Stmt, ...]:
        """With `is_delivered`, a handler gets its message as RECEIVED, and not from the network."""
        action = replace(action, body=without_assignments(action.body, self._unread))
        if not (action.receive and is_delivered):
            return self.action(action).body
        kind = self.instance.messages[action.receive.message]
        fields = self._bind_fields(action, kind, ir.Local(kind.full, RECEIVED))
        return *fields, *self.block(action.body)

    def _bind_fields(self, a: Transition, m: MessageType, message: ir.Expr) -> list[ir.Stmt]:
        return [ir.LetStmt(RECEIVED, message), *super()._bind_fields(a, m, message)]

    def _add_to_network(self, s: ir.Send, m: MessageType, message: ir.Expr) -> Iterator[ir.Stmt]:
        yield ir.LetStmt(SENT, message)
        if self._has_network:  # it has room, which needs no check
            yield list(super()._add_to_network(s, m, message))[-1]

    def _total(self, e: ir.Expr) -> ir.Expr:
        if isinstance(e, ir.Apply) and e.op == "range":  # its expansion lists the whole type
            return replace(e, args=tuple(map(self.total, e.args)))
        return super()._total(e)


class LogExpressions(FiniteExpressions):
    """Evaluates expressions, and simplifies each value that it reads."""

    def __init__(self, facts: Facts, state: Env, after: Env | None = None) -> None:
        super().__init__(state, after)
        self._facts = facts

    def value(self, e: ir.Expr, env: Env) -> Any:
        if meter := active_meter():
            meter.spend(1)
        match e:
            case ir.Local():  # the most frequent by far
                return self._facts.simplify(env[e.name])
            case ir.Apply(op="range", args=ends):
                return self._make_range(*(self.value(x, env) for x in ends))
            case ir.Apply(op="in_set", args=(item, members)) if ends := _find_ends(members):
                if isinstance(item.type, types.Int):
                    return self.is_between(*(self.value(x, env) for x in (item, *ends)))
            case ir.Apply(op="add" | "sub" | "mul" | "div" | "mod"):
                a, b = (self.value(x, env) for x in e.args)
                return self._facts.simplify(
                    self.arith(e.op, to_number(a) if is_wide(a, b) else a, b)
                )
            case ir.Apply(op="union" | "diff") if only := _find_only(e.args[1]):
                return self._change_set(e, only, env)
            case ir.Apply(op="all"):
                check_cases(types.card(e.attr), "values")
            case ir.Fit(what=ir.NETWORK_CAPACITY, type=types.BagOf() | types.Seq()):
                e = e.value  # a conversion would copy the messages, which `join` must recognise
            case ir.Recursion():
                raise TooLarge("the depth of a recursion is a guess")
        return self._facts.simplify(super().value(e, env))

    def arith(self, op: str, a: OneHot, b: OneHot) -> OneHot:
        if isinstance(a, Number) or isinstance(b, Number):
            return numbers.calculate(op, to_number(a), to_number(b))
        return super().arith(op, a, b)

    def equal(self, a: Sym, b: Sym) -> Bit:
        return values.equal(a, b)

    def is_between(self, n: OneHot, start: OneHot, end: OneHot) -> Bit:
        return both(negation(self.less(types.INT, n, start)), self.less(types.INT, n, end))

    def fits(self, v: Any, t: types.Type) -> Bit:
        match v, t:
            case Number(), types.Int(int(low), int(high)):
                return self.is_between(v, OneHot({low: True}), OneHot({high + 1: True}))
        return super().fits(v, t)

    def convert(self, v: Any, t: types.Type) -> Any:
        match v, t:
            case Number(), types.Int(int(low), int(high)):
                return Number(v.term, *(min(max(x, low), high) for x in (v.low, v.high)))
        return super().convert(v, t)

    def index(self, c: Any, i: Sym) -> Sym:
        cells = c.cells if isinstance(c, FiniteMap) else dict(enumerate(c.items))
        guards = {key: bit for key, bit in cases(i) if key in cells}
        items = [cells[key] for key in guards]
        if items[1:] and any(map(values.has_number, items)):
            return self._facts.join_all(list(guards.values()), items)
        return super().index(c, i)

    def with_index(self, c: Any, i: Sym, x: Sym) -> Sym:
        if not isinstance(c, FiniteMap):
            return super().with_index(c, i, x)
        new = {key: self.choose(bit, x, c.cells[key]) for key, bit in cases(i) if key in c.cells}
        return FiniteMap(c.cells | new)

    def _change_set(self, e: ir.Apply, item: ir.Expr, env: Env) -> Sym:
        old, part = (self.value(x, env) for x in e.args)
        new = self.set_merge("or" if e.op == "union" else "andnot", e.type, old, part)
        if self._facts.find_size(old) and isinstance(new, Mask):
            was_in = _is_member(self.value(item, env), old)
            step = self.choose(was_in, *(OneHot({n: True}) for n in SIZE_STEPS[e.op]))
            self._facts.note_size(new, self.arith("add", self.length(old), step))
        return new

    def _make_range(self, start: OneHot, end: OneHot) -> Mask:
        items = range(min(start.cases, default=0), max(end.cases, default=0))
        check_cases(items.stop - items.start, "numbers")
        return Mask({n: self.is_between(OneHot({n: True}), start, end) for n in items})

    def _less(self, a: OneHot, b: OneHot, position: Callable[[Any], int]) -> Bit:
        """After `require n < 3`, the cases of n from 3 on are dropped."""
        if isinstance(a, Number) or isinstance(b, Number):
            return numbers.is_less(to_number(a), to_number(b))
        if min(len(a.cases), len(b.cases)) != 1:
            return super()._less(a, b, position)
        outcomes: dict[bool, list[Bit]] = {True: [], False: []}
        for x, is_x in a.cases.items():
            for y, is_y in b.cases.items():
                outcomes[position(x) < position(y)].append(both(is_x, is_y))
        is_less = not outcomes[False] or any_of(outcomes[True])
        for truth in outcomes:
            self._facts.exclude(is_less, truth, outcomes[not truth])
        return is_less

    def each(self, t: types.Type, v: Any) -> list[tuple[Bit, Sym]]:
        is_mask = isinstance(v, Mask)
        return super().each(t, Mask(self._facts.select_possible(v.bits.items())) if is_mask else v)

    def length(self, v: Any) -> OneHot:
        """Once a set is counted, its size is updated with each element that comes or goes.

        The solver would take very long to see that two counts of similar sets differ by one.
        """
        size = self._facts.find_size(v) or super().length(v)
        if isinstance(v, Mask):
            self._facts.note_size(v, size)
        return cast(OneHot, self._facts.simplify(size))

    def seq_concat(self, t: types.Seq, a: FiniteSequence, b: FiniteSequence) -> FiniteSequence:
        """Appending one item needs no term for each pair of a position and a length."""
        if list(b.length.cases) != [1]:
            return super().seq_concat(t, a, b)
        new = b.items[0]
        items = (self.choose(a.length.cases.get(n, False), new, x) for n, x in enumerate(a.items))
        return FiniteSequence(self.arith("add", a.length, b.length), (*items, new), t.elem)

    def choose(self, c: Bit, a: Sym, b: Sym) -> Sym:
        return self._facts.join(self._facts.simplify(c), a, b)

    def constant(self, t: types.Type, v: Value) -> Any:
        if isinstance(t, types.MapOf):
            check_cases(types.card(t.key), "keys")
        return super().constant(t, v)


class StepBuilder(RuleBuilder):
    """Runs the statements of one step, and records what it chooses, receives and sends."""

    def __init__(self, formula: Formula, variables: dict[str, types.Type]) -> None:
        super().__init__(variables)
        self._formula = formula
        self.given: Mapping[str, Value] = {}  # by unique name
        self.live_ids: Mapping[str, list[Value]] = {}  # of open parameters: all that may fit
        self.wanted: WantedMessage | None = None
        self.arriving: Messages | None = None  # the message of the line, if it has one
        self.forks = False  # at each choice, which tells whether any step is enabled
        self.max_paths = 1
        self.choices: list[tuple[Bit, str, Sym]] = []
        self.sent: list[tuple[Rec, Bit]] = []
        self.passed: list[Bit] = []  # the guard after each conjunct of a `require`

    def run(self, body: tuple[ir.Stmt, ...], path: ExecutionPath) -> Iterator[ExecutionPath]:
        yield from super().run(body, path)
        self.start = None  # the builder is kept for the replay, and must not keep a whole state

    def _step(self, s: ir.Stmt, path: ExecutionPath) -> Iterator[ExecutionPath]:
        facts = path.env.get(FACTS, self._formula.facts)
        self.start = here = LogExpressions(facts, path.state)
        if isinstance(s, ir.Require):
            for conjunct in conjuncts(s.cond):
                holds = LogExpressions(facts, path.state).value(conjunct, path.env)
                if holds is False:
                    return
                facts = facts.assuming(holds)
                path = restrict(path, holds)
                self.passed.append(path.guard)
            yield replace(path, env={**path.env, FACTS: facts})
        elif isinstance(s, ir.LetStmt) and s.name == SENT:
            messages = cases(here.value(s.value, path.env))
            self.sent += [(message, both(path.guard, bit)) for message, bit in messages]
            yield path
        elif isinstance(s, ir.LetStmt) and s.name == RECEIVED:
            message = here.value(s.value, path.env)
            self.choices.append((path.guard, RECEIVED, message))
            yield restrict(path, self._is_wanted(message))
        else:
            yield from super()._step(s, path)

    def _fault(self, guard: Bit, s: ir.Check) -> None:
        if s.kind is not ir.ErrorKind.UNDEFINED:  # only a limit of this program
            self._formula.note_gap(guard)
        super()._fault(guard, s)

    def _is_wanted(self, message: Sym) -> Bit:
        assert self.wanted
        return any_of(
            both(bit, self.arriving is None or self.arriving.get(x, False))
            for x, bit in cases(message)
            if self.wanted.matches(x)
        )

    def _choose(
        self, s: ir.Choose, path: ExecutionPath, here: FiniteExpressions
    ) -> Iterator[ExecutionPath]:
        options = self._list_options(s, path.env, here)
        # An identity mostly selects an entry, and as a variable would mix the values of all.
        if not self.forks and isinstance(s.type, types.Sort) and 0 < len(options) <= self.max_paths:
            self.max_paths //= len(options)
            picks = self._formula.select([fits for fits, _ in options])
            options = [(bit, value) for bit, (_, value) in zip(picks, options)]
        elif not self.forks:
            options = select_value(self._formula, options)
        for fits, value in options:
            self.choices.append((both(path.guard, fits), s.name, value))
            env = {**path.env, s.name: value}
            facts = path.env.get(FACTS, self._formula.facts)
            is_set = reads(s.domain) and not _find_ends(s.domain)
            if is_set and facts.find_size(domain := here.value(s.domain, path.env)):
                env[FACTS] = facts.assuming(_is_member(facts.simplify(value), domain))
            yield replace(restrict(path, fits), env=env)

    def _list_options(
        self, s: ir.Choose, env: Env, here: FiniteExpressions
    ) -> list[tuple[Bit, Sym]]:
        is_all = isinstance(s.domain, ir.Apply) and s.domain.op == "all" and s.domain.attr == s.type
        assert isinstance(here, LogExpressions)
        is_number = isinstance(s.type, types.Int) and not (is_all and s.name in self.given)
        ends = [here.value(x, env) for x in _find_ends(s.domain) if is_number]
        if s.name in self.given:
            given = self.given[s.name]
            if not types.is_member(given, s.type):
                self._formula.note_gap(fits_declared_type(given, s.type))
                return []
            value = here.constant(s.type, given)
            if ends:
                return [(here.is_between(value, *ends), value)]
            return [(is_all or here.set_member(value, here.value(s.domain, env)), value)]
        if s.name in self.live_ids:
            return [(True, here.constant(s.type, x)) for x in self.live_ids[s.name]]
        if ends and not self.forks:
            low, end = to_number(ends[0]).low, to_number(ends[1]).high
            if end - low > numbers.FEW_NUMBERS:
                number = self._formula.make_number(low, end - 1)
                return [(here.is_between(number, *ends), number)]
        if is_all and types.children(s.type) and types.card(s.type) > MAX_LISTED and not self.forks:
            return [(True, self._formula.make_value(s.type))]
        domain = here.value(s.domain, env)
        # A handler's first choice is its message, which is worth narrowing at once.
        if not self.wanted or self.choices or not isinstance(s.domain, ir.Read):
            return here.each(s.domain.type, domain)
        if isinstance(domain, SlotList):
            return [(both(bit, self._is_wanted(x)), x) for bit, x in domain.items]
        messages = filter(self.wanted.matches, self.arriving or domain.bits)
        return here.each(s.domain.type, Mask({x: domain.bits.get(x, False) for x in messages}))


def _is_member(item: Sym, members: Mask) -> Bit:
    return any_of(both(bit, members.bits.get(x, False)) for x, bit in cases(item))


def _find_ends(e: ir.Expr) -> tuple[ir.Expr, ...]:
    """If a set is a range: its first number, and the one after its last."""
    match e:
        case ir.Fit():
            return _find_ends(e.value)
        case ir.Let():
            return tuple(replace(e, type=x.type, body=x) for x in _find_ends(e.body))
        case ir.Apply(op="range"):
            return e.args
        case ir.Apply(op="all", attr=types.Int(int(low), int(high))):
            return ir.Const(types.INT, low), ir.Const(types.INT, high + 1)
        case ir.Const(type=types.Set(types.Int()), value=xs) if xs and max(xs) - min(xs) < len(xs):
            return ir.Const(types.INT, min(xs)), ir.Const(types.INT, max(xs) + 1)
    return ()


def _find_only(e: ir.Expr) -> ir.Expr | None:
    """The x of `{x}`."""
    match e:
        case ir.Fit():
            return _find_only(e.value)
        case ir.Apply(op="set", args=(item,)):
            return item
    return None


def restrict(path: ExecutionPath, condition: Bit) -> ExecutionPath:
    return path if condition is True else replace(path, guard=both(path.guard, condition))


def select_value(formula: Formula, options: list[tuple[Bit, Sym]]) -> list[tuple[Bit, Sym]]:
    """Returns one option that stands for any of these, or none if none is possible."""
    picks = formula.select([condition for condition, _ in options])
    picked = [(bit, x) for bit, (_, x) in zip(picks, options) if bit is not False]
    return [(any_of(picks), pick(picked, FiniteMap({})))] if picked else []
