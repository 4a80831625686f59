"""Cuts the body of a PlusCal process or procedure into steps, one for each label.

A step is what runs atomically, from its label to the next one. actions.py writes a TLA+ action for
each. So a step must have no `while`, `goto`, `call` or `return`: they are *lowered* to assignments
to `pc`, the label of the next step, and to `stack`, the sequence of call frames.

    A: while (x < 3) {        step A:  if (x < 3) { x := x + 1; pc := "A" }
         x := x + 1                    else { y := 0; pc := "B" }
       };
       y := 0;
    B: ...

A label may stand inside an `if` or a loop, so lowering one statement can give further steps.
Throughout, `after` is the label at which control goes on if it runs off the end of a block. Lowered
code is *open* while none of its paths has set `pc`, and to *close* it is to append that assignment.
labels.py has already made sure that there is a label wherever one is needed.
"""

from __future__ import annotations

from typing import NamedTuple

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.layout import Text, join, split_tokens, stack
from spectrace.core.tla.pluscal.macros import check_arity
from spectrace.core.tla.pluscal.syntax import Algorithm, Assign, Assignment, Block, Label, Routine
from spectrace.core.tla.pluscal.tokens import SYNTAX, UNKNOWN_NAME, Token


class Step(NamedTuple):
    label: Label
    body: Block


class _Lowered(NamedTuple):
    """The statements of a block up to its first label."""

    body: Block
    is_open: bool
    """Do all its paths reach its end without having set `pc`?"""
    steps: list[Step]
    """The steps for the labels that are nested inside its statements."""


def is_endless(routine: Routine) -> bool:
    """Is the body of a routine just one `while (TRUE)` loop?"""
    loop, *rest = routine.body
    return not rest and isinstance(loop, syntax.While) and split_tokens(loop.expression) == ["TRUE"]


def find_subscript(algorithm: Algorithm, routine: Routine) -> Text:
    """Returns the subscript, such as `[self]`, for a routine's part of `pc` and other variables."""
    if not algorithm.is_multiprocess:
        return ()
    is_single = routine.kind == "process" and not routine.is_set
    # Only the text is copied. With its line numbers, every statement that uses the subscript would
    # be traced to the head of the process.
    identity = stack(*(line.text for line in routine.identity)) if is_single else "self"
    return join("[", identity, "]")


def cut_steps(algorithm: Algorithm, routine: Routine, has_pc: bool) -> list[Step]:
    """The steps in the official order, which is the order in which TLC tries them."""
    end = syntax.ERROR if routine.kind == "procedure" else syntax.DONE
    return _Cutter(algorithm, routine, has_pc).cut(routine.body, end)


def _split(block: Block, after: str) -> tuple[Block, Block, str]:
    """Splits a block at its first label.

    Returns the statements before it, the others, and the label that follows the former.
    """
    for index, statement in enumerate(block):
        if statement.label:
            return block[:index], block[index:], statement.label.action
    return block, [], after


def _assign(token: Token, variable: str, value: Text) -> Assign:
    return Assign(token, [Assignment(variable, (), value)])


class _Cutter:
    def __init__(self, algorithm: Algorithm, routine: Routine, has_pc: bool) -> None:
        self.procedures = {procedure.name: procedure for procedure in algorithm.procedures}
        self.routine = routine
        self.has_pc = has_pc
        self.stack = join("stack", find_subscript(algorithm, routine))

    def cut(self, block: Block, after: str) -> list[Step]:
        """The steps of a block that begins with a label. `after`: the label that follows it."""
        steps: list[Step] = []
        while block:
            first = block[0]
            assert first.label
            rest, block, following = _split(block[1:], after)
            if isinstance(first, syntax.While):
                body, inner = self.lower_loop(first, first.label.action, rest, following)
            else:
                lowered = self.lower([first, *rest], following)
                body, inner = self.close(lowered, following, first.place), lowered.steps
            steps += [Step(first.label, body), *inner]
        return steps

    def close(self, lowered: _Lowered, target: str, place: Token) -> Block:
        """Returns the lowered statements, followed by `pc := target` if they are still open."""
        if not (lowered.is_open and self.has_pc):
            return lowered.body
        place = lowered.body[-1].place if lowered.body else place
        return [*lowered.body, _assign(place, "pc", join(f'"{target}"'))]

    def lower_loop(
        self, loop: syntax.While, label: str, rest: Block, after: str
    ) -> tuple[Block, list[Step]]:
        """Returns the body of the step at a `while`, and the steps for the labels inside.

        rest: the statements between the loop and the next label, which run in the step that leaves
        it.
        """
        head, labelled, following = _split(loop.blocks[0], label)
        lowered = self.lower(head, following)
        body = self.close(lowered, following, loop.place)
        steps = self.cut(labelled, label) + lowered.steps
        leaving = self.lower(rest, after)
        # An endless loop needs no test, and `rest` is never reached.
        if split_tokens(loop.expression) in (["TRUE"], ["(", "TRUE", ")"]):
            return body, steps
        blocks = [body, self.close(leaving, after, loop.place)]
        return [syntax.If(loop.token, loop.expression, blocks=blocks)], steps + leaving.steps

    def lower(self, block: Block, after: str) -> _Lowered:
        """Lowers a block whose own statements have no labels, except perhaps the first.

        By the rules for labels, only the last statement can jump or contain labels.
        """
        if not block:
            return _Lowered([], True, [])
        *before, last = block
        match last:
            case syntax.Goto():
                jump: Block = [_assign(last.token, "pc", join(f'"{last.target}"'))]
            case syntax.Return():
                jump = self.lower_return(last)
            case syntax.Call():
                jump = self.lower_call(last, after)
            case syntax.If() | syntax.Either() | syntax.With():
                lowered = self.lower_branches(last, after)
                return lowered._replace(body=before + lowered.body)
            case _:
                return _Lowered(block, True, [])
        return _Lowered(before + jump, False, [])

    def lower_branches(self, statement: syntax.Statement, after: str) -> _Lowered:
        """Lowers an `if`, `either` or `with`. If one branch sets `pc`, all of them are closed."""
        branches, labelled_steps = [], []
        for block in statement.blocks:
            head, labelled, following = _split(block, after)
            branch = self.lower(head, following)
            if labelled:
                body = self.close(branch, following, statement.place)
                branch = _Lowered(body, False, branch.steps)
            branches.append(branch)
            labelled_steps.append(self.cut(labelled, after))
        inner_steps = [branch.steps for branch in branches]
        # The official translator orders the steps of an `if` and of an `either` differently.
        if isinstance(statement, syntax.If):
            groups = labelled_steps + inner_steps
        else:
            groups = [a + b for a, b in zip(inner_steps, labelled_steps, strict=True)]
        is_open = all(branch.is_open for branch in branches)
        blocks = [b.body if is_open else self.close(b, after, statement.place) for b in branches]
        steps = [step for group in groups for step in group]
        return _Lowered([replace(statement, blocks=blocks)], is_open, steps)

    def read_frame(self, field: str) -> Text:
        return join("Head(", self.stack, f").{field}")

    def check_return(self, statement: syntax.Return) -> None:
        if self.routine.kind != "procedure":
            hint = "`goto Done` ends a process"
            raise statement.place.error(SYNTAX, "this `return` is not in a procedure", hint)

    def lower_return(self, statement: syntax.Return) -> Block:
        """Returns assignments that restore `pc` and the local variables, and pop the frame."""
        self.check_return(statement)
        saved = ["pc", *(v.name for v in self.routine.variables + self.routine.parameters)]
        return [
            *(_assign(statement.token, name, self.read_frame(name)) for name in saved),
            _assign(statement.token, "stack", join("Tail(", self.stack, ")")),
        ]

    def lower_call(self, call: syntax.Call, after: str) -> Block:
        """Returns assignments that push a frame, pass the arguments and jump to the procedure.

        A `call` followed by `return` is a tail call: its frame replaces that of the caller.
        """
        callee = self.procedures.get(call.name)
        if callee is None:
            hint = "a macro is called without `call`"
            raise call.token.error(UNKNOWN_NAME, f"unknown procedure `{call.name}`", hint)
        check_arity(call, len(callee.parameters))
        values = dict(zip((p.name for p in callee.parameters), call.arguments, strict=True))
        if isinstance(call.then, syntax.Return):
            self.check_return(call.then)
            if callee is not self.routine:  # else the frame stays as it is
                values |= {v.name: self.read_frame(v.name) for v in self.routine.variables}
                below = join("Tail(", self.stack, ")")
                values["stack"] = _push_frame(callee, self.read_frame("pc"), below)
        else:
            target = call.then.target if call.then else after
            values["stack"] = _push_frame(callee, join(f'"{target}"'), self.stack)
        assignments = [Assignment(name, (), value) for name, value in values.items()]
        return [
            *([Assign(call.token, assignments)] if assignments else []),
            # afterwards, since initial values may read the parameters
            *(_assign(call.token, variable.name, variable.value) for variable in callee.variables),
            _assign(call.token, "pc", join(f'"{callee.labels[0].action}"')),
        ]


def _push_frame(callee: Routine, return_to: Text, below: Text) -> Text:
    """Returns the text of a stack with a new frame on top.

    The frame saves the label to return to, and the old values of the callee's variables.
    """
    fields = {"procedure": join(f'"{callee.operator}"'), "pc": return_to}
    fields |= {v.name: join(v.name) for v in callee.variables + callee.parameters}
    *rows, last = [join(f"{name:9} |->  ", value) for name, value in fields.items()]
    record = stack(*(join(row, ",") for row in rows), last)
    return stack(join("<< [ ", record, " ] >>"), join(" \\o ", below))
