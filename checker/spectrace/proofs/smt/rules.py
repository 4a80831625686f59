"""Translates the actions of one instance into guarded rules for the solver, by symbolic execution.

Each combination of choices (parameters, the message, `choose`) gives a rule: a guard, and new
values for the variables that it writes, all as terms over the state before the step. With three
clients, an action `enter(c: Client)` has three rules. The branches of an `if` are merged into one
rule where possible. template.py joins the rules into the transition relation.

The program must be total (spec/lower/lowering.py): a Check statement precedes each operation that
may be undefined. A failing Check gives an evaluation error (in `faults`), with the condition under
which it is reached.

A `Bit` is a Python bool or a Boolean term of Z3, so `guard is False` means that a path is known to
be impossible. A `Sym` is a value of the spec with Bits at its leaves (terms.py), and a `Mask` is a
set with a Bit for each possible element. `choose(c, a, b)` is `a if c else b`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import field, replace

from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import ErrorSite, Id, Program, Rec, Value, ir, types
from spectrace.proofs.smt.bits import Bit, all_of, any_of, both, either, negation
from spectrace.proofs.smt.cells import declare_value
from spectrace.proofs.smt.expr import Env, FiniteExpressions, SharedQuantifiers
from spectrace.proofs.smt.terms import (
    Mask,
    OneHot,
    Sym,
    TooLarge,
    arbitrary,
    cases,
    constant_value,
    is_flat,
)

MAX_RULES = 1 << 13

IN_LOOP = "in a loop"  # a local name that no spec can have


@dataclass(frozen=True)
class Rule:
    """One path through an action."""

    action: int  # its index in `program.actions`
    guard: Bit
    after: dict[str, Sym]  # the new values of the variables that it writes
    chosen: tuple[Id, ...] = ()  # the identities among its choices, for order.py


@dataclass(frozen=True)
class FaultRule:
    """A path on which an action has an evaluation error."""

    action: int
    guard: Bit
    site: ErrorSite


@dataclass(frozen=True)
class ExecutionPath:
    """A partial run through an action.

    guard: the condition under which the run gets this far.
    state: the current value of each variable. An assignment makes a new dict, and never changes
    one.
    env: the values of the local and chosen names.
    written: the variables that it has assigned.
    chosen: the identities among its choices, in order, for symmetry breaking (order.py).
    """

    guard: Bit
    state: dict[str, Sym]
    env: Env
    written: frozenset[str] = frozenset()
    chosen: tuple[Id, ...] = ()


@dataclass
class RuleBuilder:
    """Runs statements over a symbolic state.

    faults: collects the evaluation errors of all runs, with their conditions.
    start: an evaluator for the first state. Paths use it until they write, and so share its terms.
    """

    vars: dict[str, types.Type]
    faults: list[tuple[Bit, ErrorSite]] = field(default_factory=list)
    start: FiniteExpressions | None = None

    def run(self, body: tuple[ir.Stmt, ...], path: ExecutionPath) -> Iterator[ExecutionPath]:
        """Every path through a block."""
        if path.guard is False:
            return
        if not body:
            yield path
            return
        for following in self._step(body[0], path):
            yield from self.run(body[1:], following)

    def _step(self, s: ir.Stmt, path: ExecutionPath) -> Iterator[ExecutionPath]:
        """Yields the paths after one statement. `here` evaluates expressions in the state before
        it."""
        here = self.start
        if here is None or here.state is not path.state:
            here = FiniteExpressions(path.state)
        match s:
            case ir.Require():
                yield replace(path, guard=both(path.guard, here.value(s.cond, path.env)))
            case ir.Check():
                cond = here.value(s.cond, path.env)
                self._fault(both(path.guard, negation(cond)), s)
                yield replace(path, guard=both(path.guard, cond))
            case ir.LetStmt():
                yield replace(path, env={**path.env, s.name: here.value(s.value, path.env)})
            case ir.SetFlag():
                yield replace(path, env={**path.env, s.name: s.value})
            case ir.Assign():
                yield self._assign(s, path, here)
            case ir.IfStmt():
                yield from self._if(s, path, here)
            case ir.For():
                yield self._for_all(s, path, here)
            case ir.Choose():
                yield from self._choose(s, path, here)
            case _:
                raise AssertionError(s)

    def _choose(
        self, s: ir.Choose, path: ExecutionPath, here: FiniteExpressions
    ) -> Iterator[ExecutionPath]:
        """Yields a path for each possible element of the domain, guarded by its being in the
        domain."""
        domain = here.value(s.domain, path.env)
        flat = isinstance(domain, Mask) and is_flat(s.domain.type)  # then each choice is a constant
        for in_domain, x in here.each(s.domain.type, domain):
            chosen = (*path.chosen, *_find_identities(constant_value(x))) if flat else path.chosen
            yield replace(
                path, guard=both(path.guard, in_domain), env={**path.env, s.name: x}, chosen=chosen
            )

    def _fault(self, guard: Bit, s: ir.Check) -> None:
        if guard is not False:
            self.faults.append((guard, ErrorSite.of(s)))

    def _assign(self, s: ir.Assign, path: ExecutionPath, here: FiniteExpressions) -> ExecutionPath:
        """Runs an assignment, which may be to a part of a variable.

        For `x[k].f = v`, `s.path` is the expression k and the field name "f". `_put` follows it
        into the old value, and rebuilds each level around the new part.
        """
        value = here.value(s.value, path.env)
        new = _put(here, s, path.env, value, path.state[s.var], self.vars[s.var], s.path)
        return replace(path, state={**path.state, s.var: new}, written=path.written | {s.var})

    def _if(
        self, s: ir.IfStmt, path: ExecutionPath, here: FiniteExpressions
    ) -> Iterator[ExecutionPath]:
        """Runs an `if`. Its branches are merged, unless one has a `choose` or a `require`.

        In a loop they always are, since each round would double the paths.
        """
        condition: Bit = here.value(s.cond, path.env)
        if isinstance(condition, bool):
            yield from self.run(s.then if condition else s.orelse, path)
            return
        then_path = replace(path, guard=both(path.guard, condition))
        else_path = replace(path, guard=both(path.guard, negation(condition)))
        if IN_LOOP not in path.env and not _has_single_path((*s.then, *s.orelse)):
            yield from self.run(s.then, then_path)
            yield from self.run(s.orelse, else_path)
            return
        ends = [*self.run(s.then, then_path), *self.run(s.orelse, else_path)]
        # Each branch has one end, or none if its guard has become False.
        if len(ends) < 2:
            yield from ends
            return
        a, b = ends
        written = a.written | b.written
        merged = {v: here.choose(condition, a.state[v], b.state[v]) for v in sorted(written)}
        state = {**path.state, **merged}
        env = _merge_flags(here, path.env, condition, a.env, b.env)
        yield ExecutionPath(either(a.guard, b.guard), state, env, written, path.chosen)

    def _for_all(self, s: ir.For, path: ExecutionPath, here: FiniteExpressions) -> ExecutionPath:
        """Unrolls the loop. Its body has no `choose`, and so a single path.

        The body runs for each possible element, like an `if` whose condition is that the element is
        in the domain. If the body has no end, as when a Check always fails, only the path that
        skips it is left.
        """
        rounds = here.each(s.domain.type, here.value(s.domain, path.env))
        for in_domain, x in _sort_numbers(rounds) if isinstance(s, ir.Loop) else rounds:
            if in_domain is False or path.guard is False:
                continue
            env = {**path.env, s.name: x, IN_LOOP: True}
            ends = list(self.run(s.body, replace(path, guard=both(path.guard, in_domain), env=env)))
            skipped = both(path.guard, negation(in_domain))
            if not ends:
                path = replace(path, guard=skipped)
                continue
            (end,) = ends
            state = {
                v: here.choose(in_domain, end.state[v], x) if v in end.written else x
                for v, x in path.state.items()
            }
            env = _merge_flags(here, path.env, in_domain, end.env, path.env)
            path = ExecutionPath(either(end.guard, skipped), state, env, end.written, path.chosen)
        return path


def _sort_numbers(elements: list[tuple[Bit, Sym]]) -> list[tuple[Bit, Sym]]:
    """The possible elements of a set of numbers, as ascending constants."""
    conditions = defaultdict(list)
    for in_set, x in elements:
        for n, is_n in cases(x):
            conditions[n].append(both(in_set, is_n))
    return [(any_of(conditions[n]), OneHot({n: True})) for n in sorted(conditions)]


def _merge_flags(here: FiniteExpressions, outer: Env, condition: Bit, a: Env, b: Env) -> Env:
    """The names after an `if`: those from before it, with the new values of the flags."""
    flags = [name for name in outer if name.endswith(ir.FLAG)]
    return outer | {name: here.choose(condition, a[name], b[name]) for name in flags}


def _find_identities(v: Value) -> Iterator[Id]:
    """The identities in a value by position, so that the order does not depend on their names.

    Skips sets and maps.
    """
    if isinstance(v, Id):
        yield v
    elif isinstance(v, Rec | tuple):
        for part in v.values if isinstance(v, Rec) else v:
            yield from _find_identities(part)


def _put(
    here: FiniteExpressions,
    s: ir.Assign,
    env: Env,
    value: Sym,
    old: Sym,
    t: types.Type,
    rest: tuple[ir.Expr | str, ...],
) -> Sym:
    """As a recursive closure, this would keep each old state until a garbage collection."""
    if not rest:
        return value if s.value.type == t else here.convert(value, t)
    at = rest[0]
    if isinstance(at, str):
        assert isinstance(t, types.Record)
        i = t.index(at)
        part = _put(here, s, env, value, here.part(old, i), t.fields[i][1], rest[1:])
        return here.with_part(old, i, part)
    assert isinstance(t, types.MapOf | types.Seq)
    key = here.value(at, env)
    item_type = t.val if isinstance(t, types.MapOf) else t.elem
    item = _put(here, s, env, value, here.index(old, key), item_type, rest[1:])
    return here.with_index(old, key, item)


def _has_single_path(body: tuple[ir.Stmt, ...]) -> bool:
    """Is the block free of `require` and `choose`, so that it has a single path?"""
    for s in body:
        if isinstance(s, ir.Require | ir.Choose):
            return False
        if isinstance(s, ir.IfStmt) and not _has_single_path((*s.then, *s.orelse)):
            return False
    return True


def build_rules(program: Program, state: dict[str, Sym]) -> tuple[list[Rule], list[FaultRule]]:
    """All rules of a program over a state, and all its evaluation errors."""
    all_rules: list[Rule] = []
    faults: list[FaultRule] = []
    for i, action in enumerate(program.actions):
        runner = RuleBuilder(program.vars, start=SharedQuantifiers(state))
        for end in runner.run(action.body, ExecutionPath(True, state, {})):
            if len(all_rules) == MAX_RULES:
                raise TooLarge(f"there are more than {MAX_RULES:,} paths through the actions")
            after = {v: end.state[v] for v in program.vars if v in end.written}
            all_rules.append(Rule(i, end.guard, after, end.chosen))
        faults += [FaultRule(i, g, site) for g, site in runner.faults]
    return all_rules, faults


class _InitialBuilder(RuleBuilder):
    """Runs the initial statements.

    A choice becomes a solver variable instead of a fork, since processes choose independently. So
    there is at most one path. In this class, `rules` are constraints on those variables, and not
    `Rule`s.
    """

    def __init__(self, vars: dict[str, types.Type], prefix: str = "start") -> None:
        super().__init__(vars)
        self.prefix = prefix  # of the solver's variables
        self.rules: list[Bit] = []  # the constraints on these variables
        self.failed: list[ExecutionPath] = []  # the paths up to a Check that fails

    def _step(self, s: ir.Stmt, path: ExecutionPath) -> Iterator[ExecutionPath]:
        if isinstance(s, ir.Check):
            fails = negation(FiniteExpressions(path.state).value(s.cond, path.env))
            self.failed.append(replace(path, guard=all_of([path.guard, *self.rules, fails])))
        if not isinstance(s, ir.Choose):
            yield from super()._step(s, path)
            return
        here = FiniteExpressions(path.state)
        unknown, rule = declare_value(s.type, f"{self.prefix}.{s.name}")
        self.rules.append(rule)
        if not _has_all_values(s.domain, s.type):
            self.rules.append(here.set_member(unknown, here.value(s.domain, path.env)))
        yield replace(path, env={**path.env, s.name: unknown})


def _has_all_values(domain: ir.Expr, t: types.Type) -> bool:
    """Is the domain of a choice the whole type? Then the choice needs no further constraint."""
    if isinstance(domain, ir.Fit) and domain.type == domain.value.type:
        domain = domain.value
    if isinstance(domain, ir.Const) and isinstance(domain.type, types.Set):
        return domain.type.elem == t and len(domain.value) == types.card(t)
    return isinstance(domain, ir.Apply) and domain.op == "all" and domain.attr == t


def run_initial(
    program: Program, body: Sequence[ir.Stmt] | None = None
) -> tuple[dict[str, Sym], list[Bit]]:
    """The initial state, and the constraints on its choices.

    body: if given, only these initial statements are run.
    """
    runner = _InitialBuilder(program.vars)
    start = _start_path(program)
    ends = list(runner.run(program.initial if body is None else tuple(body), start))
    if not ends:
        return start.state, [False]
    (end,) = ends
    return end.state, [end.guard, *runner.rules]


def _start_path(program: Program) -> ExecutionPath:
    """Returns the path before the initial statements. Its values are placeholders, not unknowns."""
    return ExecutionPath(True, {name: arbitrary(t) for name, t in program.vars.items()}, {})


def initial_faults(program: Program) -> list[ExecutionPath]:
    """The paths on which an initial value has an error, each with the values chosen before it."""
    if not any(isinstance(s, ir.Check) for s in program.initial):
        return []
    runner = _InitialBuilder(program.vars, "before a fault")
    list(runner.run(program.initial, _start_path(program)))
    return [path for path in runner.failed if path.guard is not False]
