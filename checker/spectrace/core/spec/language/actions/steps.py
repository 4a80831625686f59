"""Desugars `steps`, the sequential code of a `.spec`, to ordinary actions and a program counter.

This works on the syntax tree, before names are resolved, much as PlusCal is translated to TLA+.
Each `action` or `on` in the block is one atomic step. It gets a label, which is a member of a
generated enum, and runs only when the counter has that value. Control flow between two steps is
evaluated at the end of the first, which assigns the next value of the counter:

    steps order                 enum OrderStep = Ask, GiveUp, Done
        while tries < 3         var order: OrderStep = Ask if tries < 3 else GiveUp
            action Ask          action Ask
                tries += 1          require order == Ask
        action GiveUp               tries += 1
            send Cancel             order := Ask if tries < 3 else GiveUp
                                action GiveUp
                                    require order == GiveUp
                                    send Cancel
                                    order := Done

The alternatives of an `either` share the label of their first steps, such as `Answer_or_Timeout`,
so any of these may be taken.

A stage is an item of the block: a step, or an `if`, `while`, `either`, `break`, `continue` or
`pass`. The target after a step is found by following the stages until each path reaches a step,
which gives a tree of conditions with labels as leaves. Targets are passed as functions, since the
end of a loop leads back to its start, and `Done` is only created if some path reaches it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import count
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Report
from spectrace.core.spec.language.syntax.trees import (
    Copy,
    declared_names,
    list_changed_names,
    list_targets,
    nodes,
    statements_in,
    with_members,
)

END = "Done"


@dataclass(frozen=True)
class Branch:
    """A conditional jump.

    Each target is a label (a value of the program counter) or another Branch.
    """

    cond: s.Expr
    then: Branch | str
    orelse: Branch | str


Target = Branch | str
LazyTarget = Callable[[], Target]


@dataclass(frozen=True)
class Test:
    """A condition on every path to a step, its value, and the variables assigned since."""

    cond: s.Expr
    truth: bool
    assigned: frozenset[str] = frozenset()


@dataclass(slots=True)
class Tested(s.Pass):
    """Begins a block that may use the options that these tests have found not to be `none`."""

    tests: list[Test]
    params: list[str]  # those of `steps`


Tests = dict[tuple[int, bool], Test]  # by id() of the condition, and its value
Step = s.ActionDecl | s.Handler


def desugar_awaits(tree: s.File) -> s.File:
    """Replaces each `await` by an action: `Await`, `Await_2` and so on, in source order."""
    inside = list(nodes(_steps_blocks(tree)))
    if not any(isinstance(x, s.StepAwait) for x in inside):
        return tree
    named = (*with_members(tree.decls), *inside)
    taken = {x.name.name for x in named if isinstance(x, s.ActionDecl | s.MessageDecl)}
    desugared: s.File = _AwaitRewriter(taken).copy(tree)
    return desugared


class _AwaitRewriter(Copy):
    def __init__(self, taken: set[str]) -> None:
        candidates = (f"Await_{n}" if n > 1 else "Await" for n in count(1))
        self.names = (name for name in candidates if name not in taken)

    def node(self, x: s.Node) -> Any:
        if isinstance(x, s.StepAwait):
            name = s.Ident(empty_span_after(x.span), next(self.names))
            return s.ActionDecl(x.span, name, None, [s.Require(x.span, x.cond)])
        return x if isinstance(x, s.Expr | s.Stmt) else self.copy_fields(x)


def desugar_steps(tree: s.File, report: Report) -> s.File:
    """The tree with all `steps` desugared; the same object if there are none."""
    if not _steps_blocks(tree):
        return tree
    # A generated label must not have one of these names.
    taken = set(declared_names(with_members(tree.decls)))
    taken.update(d.name.name for d in tree.decls if isinstance(d, s.ProcessDecl))
    decls = list[s.Decl]()

    def desugar(d: s.Decl, process: s.ProcessDecl | None) -> list[s.Decl]:
        if isinstance(d, s.ProcessDecl):
            return [replace(d, members=[x for member in d.members for x in desugar(member, d)])]
        if not isinstance(d, s.StepsDecl):
            return [d]
        labels, *generated = Steps(d, process, taken, report).declarations()
        decls.append(labels)  # a type is global
        return generated

    for d in tree.decls:
        decls.extend(desugar(d, None))
    return replace(tree, decls=decls)


def steps_by_span(tree: s.File) -> dict[Span, str]:
    """The name of the `steps` block that each step and program counter belongs to, by its span."""
    names: dict[Span, str] = {}
    for block in _steps_blocks(tree):
        steps = [x for x in nodes(block.body) if isinstance(x, s.ActionDecl | s.Handler)]
        names |= {x.span: block.name.name for x in (block, *steps)}
    return names


def _steps_blocks(tree: s.File) -> list[s.StepsDecl]:
    return [d for d in with_members(tree.decls) if isinstance(d, s.StepsDecl)]


def empty_span_after(span: Span) -> Span:
    """The empty span at the end of `span`, for generated nodes."""
    return Span(span.end_line, span.end_column, span.end_line, span.end_column)


class Steps:
    """Desugars one `steps` declaration.

    taken: the names that generated ones must avoid.
    """

    def __init__(
        self, d: s.StepsDecl, process: s.ProcessDecl | None, taken: set[str], report: Report
    ) -> None:
        self.d = d
        self.process = process
        self.taken = taken
        self.report = report
        self.here = empty_span_after(d.name.span)  # the span of generated nodes
        self.labels: dict[int, str] = {}  # by id() of a step or an `either`
        self.members: list[s.Ident] = []  # of the enum of labels
        self.written = {_ident(x).name for x in nodes(d.body) if isinstance(x, Step)}
        self.end = ""  # the label after the last step, once it is needed
        self.looping: list[s.StepWhile] = []  # loops entered without reaching a step yet
        self.generated: list[s.Decl] = []
        self.jumps: dict[int, LazyTarget] = {}  # the target of each `break` and `continue`, by id()

    def declarations(self) -> Iterator[s.Decl]:
        """Yields the enum of the labels, then the program counter, the actions and the handlers.

        `_label` names the steps, `_walk` pairs each with its lazy target, and `_step` generates its
        code. Computing the targets may add `Done` to the enum, so that is made last.
        """
        d = self.d
        self._check_conditions(d)
        self._label(d.body)
        # The walk also fills `jumps`, so it must end before any target is computed.
        steps = list(self._walk(d.body, self._end, {}))
        first = self._enter(d.body, 0, self._end)
        jumps = [(x, follow()) for x, follow in steps]
        tests = self._find_tests(first, jumps)
        for x, following in jumps:
            self._step(x, following, tests.get(self.labels[id(x)], {}))
        kind = self._unused_name(
            "".join(part[:1].upper() + part[1:] for part in d.name.name.split("_")) + "Step"
        )
        self.taken.add(kind)
        yield s.EnumDecl(d.span, s.Ident(self.here, kind), self.members, steps=True)
        t: s.TypeExpr = s.Named(self.here, kind)
        init = self._value(first)
        # With parameters, as in `steps at(me: Thread)`, the counter is a map over each of them.
        for p in reversed(d.params or []):
            name = p.type.name if isinstance(p.type, s.Named) else ""
            if not name or self.process:
                expected = (
                    "no parameters: each process has its steps"
                    if self.process
                    else "`p: T` for the name of a type"
                )
                self.report.error(
                    "E422", "steps are taken for each value of a named type", p.span, expected
                )
                self.report.unparsed_names |= {"", p.name.name}  # suppresses follow-up errors
            generator = s.Generator(
                self.here, [s.Ident(self.here, p.name.name)], s.Name(self.here, name), None
            )
            init = s.Mapping(self.here, s.Name(self.here, p.name.name), init, [generator])
            t = s.MapType(self.here, p.type, t)
        yield s.VarDecl(d.span, "durable" if d.durable else "var", d.name, t, init, False)
        yield from self.generated

    def _check_conditions(self, d: s.StepsDecl) -> None:
        """Reports conditions between steps that use a step's local names.

        Those are the names that a handler, `let` or `choose` binds, and parameters. One is accepted
        if it also names a declaration, or is bound within a condition. `report.unparsed_names` has
        the names about which no further error is reported.
        """
        inside = list(nodes(d.body))
        bound = {
            f.name
            for x in inside
            if isinstance(x, s.Handler)
            for f in (*(x.fields or []), *([x.sender] if x.sender else []))
        }
        binding = [x.name for x in inside if isinstance(x, s.Field | s.Let | s.Choice)]
        bound |= {x.name for x in nodes(binding) if isinstance(x, s.Ident)}
        conditions = [c for x in inside if isinstance(x, s.StepIf) for c, _ in x.arms]
        conditions += [x.cond for x in inside if isinstance(x, s.StepWhile)]
        # An `Ident` in an expression binds a name, as in a quantifier, whereas a `Name` uses one.
        own = {x.name for x in nodes(conditions) if isinstance(x, s.Ident)}
        for x in nodes(conditions):
            if (
                isinstance(x, s.Name)
                and x.name in bound - self.taken - own
                and x.name not in self.report.unparsed_names
            ):
                text = f"`{x.name}` is local to a step and not visible after it"
                self.report.error(
                    "E203", text, x.place, "a variable", f"store it in a variable: `x := {x.name}`"
                )
                self.report.unparsed_names |= {x.name}

    # ── names ──

    def _unused_name(self, name: str, reserved: Iterable[str] = ()) -> str:
        """`name`, with a numeric suffix if it is taken or `reserved`."""
        used = {*self.taken, *reserved, *(m.name for m in self.members)}
        candidate = name
        n = 1
        while candidate in used:
            n += 1
            candidate = f"{name}_{n}"
        return candidate

    def _end(self) -> str:
        """The label of the final state, created on first use."""
        if not self.end:
            self.end = self._unused_name(END, self.written - {END})
            self.members.append(s.Ident(self.here, self.end))
        return self.end

    def _label(self, stages: Iterable[s.Stage]) -> None:
        """Assigns a label to each point at which the program counter can rest."""
        for x in stages:
            match x:
                case s.ActionDecl() | s.Handler():
                    if id(x) not in self.labels:
                        self._add_label([x], [x])
                case s.StepEither():
                    if id(x) not in self.labels:
                        self._add_label([x], list(self._first_steps(x)))
                    for body in x.choices:
                        self._label(body)
                case s.StepWhile():
                    self._label(x.body)
                case s.StepIf():
                    for body in [*(body for _, body in x.arms), x.orelse or []]:
                        self._label(body)

    def _add_label(self, nodes: list[s.Stage], steps: list[s.ActionDecl | s.Handler]) -> None:
        """Gives `nodes` and `steps` one new label, which is named after the steps."""
        names = [_ident(x) for x in steps]
        own = dict.fromkeys(n.name for n in names)
        # `Done` is the end, and the name of another step is that step.
        label = self._unused_name("_or_".join(own) or END, {END, *self.written.difference(own)})
        self.members.append(s.Ident(names[0].span if names else self.here, label))
        self.labels |= {id(x): label for x in (*nodes, *steps)}

    def _first_steps(self, x: s.StepEither) -> Iterator[s.ActionDecl | s.Handler]:
        """The steps with which the alternatives begin."""
        for body in x.choices:
            first = body[0]
            if isinstance(first, s.ActionDecl | s.Handler):
                yield first
            elif isinstance(first, s.StepEither):
                # A nested `either` shares the outer label. This keeps `_label` from adding one.
                self.labels[id(first)] = ""
                yield from self._first_steps(first)
            else:
                text = "each alternative of `either` must begin with a step"
                self.report.error("E422", text, first.span, "`action`, `on` or `await`")

    # ── order ──

    def _enter(self, stages: list[s.Stage], i: int, after: LazyTarget) -> Target:
        """The jump target on entering stage i. `after` gives the target past the last stage."""
        if i == len(stages):
            return after()
        x = stages[i]
        match x:
            case s.StepIf():
                follow = partial(self._enter, stages, i + 1, after)
                # The arms are the `if` and each `elif`. Their chain is built from the `else` up.
                target = self._enter(x.orelse or [], 0, follow)
                for cond, body in reversed(x.arms):
                    target = Branch(cond, self._enter(body, 0, follow), target)
                return target
            case s.Pass():
                return self._enter(stages, i + 1, after)
            case s.StepJump():
                return self.jumps[id(x)]()
            case s.StepWhile():
                return self._loop(x, stages, i, after)
        return self.labels[id(x)]

    def _loop(self, x: s.StepWhile, stages: list[s.Stage], i: int, after: LazyTarget) -> Target:
        """Returns the jump target on entering a `while`, which is stage i.

        `_enter` stops at the first step. So if it comes back to a loop that it is still entering,
        some path through the body has no step, which is an error.
        """
        if any(x is y for y in self.looping):
            text = "this `while` can loop without taking a step"
            self.report.error("E422", text, x.span, "an `action` or `on` on every path through it")
            return self._end()
        self.looping.append(x)
        inside = self._enter(x.body, 0, lambda: self._enter(stages, i, after))
        self.looping.pop()
        if s.get_word(x.cond) == "true":
            return inside
        return Branch(x.cond, inside, self._enter(stages, i + 1, after))

    def _walk(
        self, stages: list[s.Stage], after: LazyTarget, loop: dict[str, LazyTarget]
    ) -> Iterator[tuple[s.ActionDecl | s.Handler, LazyTarget]]:
        """Yields the steps of a block, each with the jump target after it, and fills `jumps`.

        after: the target past the end of the block.
        loop: the targets for "break" and "continue". It is empty outside a loop.
        """
        for i, x in enumerate(stages):
            # The targets on entering this stage once more, and on entering the next one.
            again, follow = (partial(self._enter, stages, at, after) for at in (i, i + 1))
            match x:
                case s.ActionDecl() | s.Handler():
                    yield x, follow
                case s.StepIf():
                    for body in [*(body for _, body in x.arms), x.orelse or []]:
                        yield from self._walk(body, follow, loop)
                case s.StepWhile():
                    yield from self._walk(x.body, again, {"break": follow, "continue": again})
                case s.StepEither():
                    for body in x.choices:
                        yield from self._walk(body, follow, loop)
                case s.StepJump():
                    self.jumps[id(x)] = loop.get(x.word, follow)
                    if not loop:
                        self.report.error(
                            "E422", f"`{x.word}` outside a loop", x.span, "a `while` around it"
                        )

    def _find_tests(self, first: Target, jumps: list[tuple[Step, Target]]) -> dict[str, Tests]:
        """Returns the tests on every path to each label, by a forward data-flow analysis."""
        found: dict[str, Tests] = {}
        todo: list[tuple[Target, Tests]] = [(first, {})]
        while todo:
            target, tests = todo.pop()
            if isinstance(target, Branch):
                todo.append((target.then, _add_test(tests, target.cond, True)))
                todo.append((target.orelse, _add_test(tests, target.cond, False)))
                continue
            known = found.get(target, tests)
            common = {
                key: replace(test, assigned=test.assigned | known[key].assigned)
                for key, test in tests.items()
                if key in known
            }
            if common != found.get(target):
                found[target] = common
                todo += [
                    (to, _pass_step(common, x)) for x, to in jumps if self.labels[id(x)] == target
                ]
        return found

    # ── generated code ──

    def _step(self, x: s.ActionDecl | s.Handler, following: Target, tests: Tests) -> None:
        """Adds a step to `generated`, with a guard on the counter and a jump to `following`."""
        at = empty_span_after(_ident(x).span)
        params = self.d.params or []
        for own in sorted(list_changed_names(x.body) & {p.name.name for p in params}):
            text = f"this step changes `{own}`, which says whose step it is"
            self.report.error("E409", text, _ident(x).span, "a `let` with another name")
        now = s.Binary(at, "==", self._counter(at), s.Name(at, self.labels[id(x)]), at)
        if isinstance(following, str):
            last = self._jump(following, at)
        else:  # a separate definition keeps the step's locals out of the conditions' scope
            name = s.Ident(at, f"after {_ident(x).name} in line {x.span.line}")
            jump = [*self._mark_tested(_pass_step(tests, x)), self._jump(following, at)]
            self.generated.append(s.ProcedureDecl(at, name, params or None, jump))
            last = s.Run(at, s.Call(at, name, [s.Name(at, p.name.name) for p in params]))
        # A `discard` must remain the first statement of its handler.
        discards = [b for b in x.body[:1] if isinstance(b, s.Discard)]
        body = [
            *discards,
            *self._mark_tested(tests),
            s.Require(at, now),
            *x.body[len(discards) :],
            s.Finally(at),
            last,
        ]
        if isinstance(x, s.ActionDecl):
            x = replace(x, params=[*params, *(x.params or [])])
        elif self.process is None:
            text = "a global step cannot receive a message"
            hint = "declare the steps inside a `process`"
            self.report.error("E417", text, x.message.span, "`action`", hint)
        self.generated.append(replace(x, body=body, fair=x.fair or self.d.fair))

    def _mark_tested(self, tests: Tests) -> list[s.Stmt]:
        params = [p.name.name for p in self.d.params or []]
        return [Tested(self.here, list(tests.values()), params)] if tests else []

    def _counter(self, at: Span) -> s.Expr:
        """The program counter, indexed by the parameters of `steps`."""
        counter: s.Expr = s.Name(at, self.d.name.name)
        for p in self.d.params or []:
            counter = s.Index(at, counter, s.Name(at, p.name.name))
        return counter

    def _jump(self, following: Target, at: Span) -> s.Stmt:
        if isinstance(following, str):
            return s.Assign(at, self._counter(at), ":=", s.Name(at, following))
        then, orelse = (self._jump(x, at) for x in (following.then, following.orelse))
        return s.If(following.cond.span, [(following.cond, [then])], [orelse])

    def _value(self, following: Target) -> s.Expr:
        """The initial value of the program counter."""
        if isinstance(following, str):
            return s.Name(self.here, following)
        return s.Ternary(
            self.here, self._value(following.then), following.cond, self._value(following.orelse)
        )


def _add_test(tests: Tests, cond: s.Expr, truth: bool) -> Tests:
    return tests | {(id(cond), truth): Test(cond, truth)}


def _pass_step(tests: Tests, step: Step) -> Tests:
    """Returns the tests after a step."""
    match step:
        case s.ActionDecl(params=None, body=[s.Require(cond=cond)]):  # as in an `await`
            return _add_test(tests, cond, True)
    assigned = set()
    written = (x for x in statements_in(step.body) if isinstance(x, s.Assign) and x.op == ":=")
    for target in (target for x in written for target in list_targets(x.target)):
        while isinstance(target, s.Index):
            target = target.base
        if isinstance(target, s.Name):
            assigned.add(target.name)
    return {key: replace(test, assigned=test.assigned | assigned) for key, test in tests.items()}


def _ident(x: s.ActionDecl | s.Handler) -> s.Ident:
    return x.name if isinstance(x, s.ActionDecl) else x.message
