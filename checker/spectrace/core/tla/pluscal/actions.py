r"""Writes the TLA+ action for one step of a PlusCal algorithm: the code from a label to the next.

steps.py has already turned control flow into assignments to `pc`. Each statement becomes a
conjunct, and the variables that are not assigned stay UNCHANGED. Statements run in order, so once
a step has assigned a variable, its later expressions read the primed variable:

    A: x := x + 1;        A == /\ pc = "A"
       y := x;                 /\ x' = x + 1
    B: ...                     /\ y' = x'
                               /\ pc' = "B"

The set `assigned` that the methods pass around has the variables assigned so far. The result is a
`Text`, a block of lines (layout.py), laid out as by the official translator.
"""

from __future__ import annotations

import re
from itertools import groupby

from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.layout import (
    Text,
    attribute,
    bullets,
    conjoin,
    join,
    list_names,
    split_tokens,
    stack,
    substitute,
)
from spectrace.core.tla.pluscal.steps import Step
from spectrace.core.tla.pluscal.syntax import Assign, Assignment, Block, Statement
from spectrace.core.tla.pluscal.tokens import ASSIGNED_TWICE, CLOSING, NOT_A_VARIABLE, OPENING

# matches at least the operators that bind no tighter than `=`
_LOOSE_OPERATOR = re.compile(r'[^"]*[=#<>].*|\|-|-\||/\\|\\[^oX].*|[^\x00-\x7fℕℤℝ]')
_LONGEST_REPEATED = 5  # up to this length, `x' = x` is shorter than `UNCHANGED x`


def parenthesize(value: Text) -> Text:
    r"""Returns an expression in parentheses if it needs them on the right of `=` or `\in`."""
    depth = 0
    for token in split_tokens(value):
        if token in OPENING or token in CLOSING:
            depth += 1 if token in OPENING else -1
        elif depth == 0 and _LOOSE_OPERATOR.fullmatch(token):
            return join("(", value, ")")
    return value


class ActionWriter:
    """Writes the steps of one process or procedure, or of an algorithm without processes.

    `subscript` selects the running process in a variable, as `[self]` does. A `column` is the
    number of characters before a formula, which is needed to wrap lines at `width`.
    """

    def __init__(self, variables: list[str], indexed: set[str], subscript: Text, width: int):
        self.variables = variables
        self.indexed = indexed  # the variables that have a value for each process
        self.subscript = subscript
        self.width = width

    def write_step(self, head: str, step: Step, has_pc: bool) -> Text:
        column = len(f"{head} == /\\ ")
        assigned: set[str] = set()
        conjuncts = [join("pc", self.subscript, f' = "{step.label.action}"')] if has_pc else []
        conjuncts += self.write_block(step.body, assigned, column)
        conjuncts += self.write_unchanged(set(self.variables) - assigned, column)
        formula = conjoin(conjuncts) if len(conjuncts) > 1 else conjuncts[0]
        return attribute(join(f"{head} == ", formula), step.label.token.line)

    def write_expression(self, text: Text, assigned: set[str]) -> Text:
        """Primes the variables that the step has assigned, and adds subscripts to local ones."""
        replacements = {
            name: join(
                name,
                "'" if name in assigned else "",
                self.subscript if name in self.indexed else "",
            )
            for name in (assigned | self.indexed).intersection(split_tokens(text))
        }
        return substitute(text, replacements)

    def write_unchanged(self, names: set[str], column: int, wraps: bool = True) -> list[Text]:
        ordered = [name for name in self.variables if name in names]
        if len(ordered) > 1 and not wraps:
            return [join(f"UNCHANGED <<{', '.join(ordered)}>>")]
        if len(ordered) > 1:
            room = self.width - column - len("UNCHANGED << ")
            return [join("UNCHANGED << ", list_names(ordered, room), " >>")]
        return [
            join(f"UNCHANGED {name}" if len(name) > _LONGEST_REPEATED else f"{name}' = {name}")
            for name in ordered
        ]

    def write_block(self, block: Block, assigned: set[str], column: int) -> list[Text]:
        """Returns the conjuncts for a list of statements, and adds their targets to `assigned`."""
        return [
            attribute(self.write_statement(statement, assigned, column), statement.token.line)
            for statement in block
        ] or [join("TRUE")]

    def write_statement(self, statement: Statement, assigned: set[str], column: int) -> Text:
        if isinstance(statement, Assign):
            return self.write_assign(statement, assigned)
        if isinstance(statement, syntax.Either):
            return bullets("\\/", self.write_branches(statement, assigned, column + len("\\/ ")))
        if not isinstance(statement, syntax.Evaluation):
            return join("TRUE")
        expression = self.write_expression(statement.expression, assigned)
        match statement:
            case syntax.If():
                then, otherwise = self.write_branches(statement, assigned, column + len("   THEN "))
                branches = stack(join("THEN ", then), join("ELSE ", otherwise))
                return stack(join("IF ", expression), join("   ", branches))
            case syntax.With():
                return self.write_with(statement, expression, assigned, column)
            case syntax.Print():
                return join("PrintT(", expression, ")")
            case syntax.Assert():
                return self.write_assert(statement, expression, column)
        return expression

    def write_branches(self, statement: Statement, assigned: set[str], column: int) -> list[Text]:
        """Returns a formula for each branch of an `if` or an `either`.

        Each branch leaves unchanged what only other branches assign.
        """
        column += len("/\\ ")
        branches = []
        for block in statement.blocks:
            own = set(assigned)
            branches.append((self.write_block(block, own, column), own))
        assigned.update(*(own for _, own in branches))
        # In the official layout, a long UNCHANGED is not wrapped in the branches of an `either`.
        wraps = isinstance(statement, syntax.If)
        return [
            conjoin(conjuncts + self.write_unchanged(assigned - own, column, wraps))
            for conjuncts, own in branches
        ]

    def write_with(self, bind: syntax.With, value: Text, assigned: set[str], column: int) -> Text:
        if bind.is_set:
            head = join(f"\\E {bind.name} \\in ", value, ":")
        else:
            head = join(f"LET {bind.name} == ", value, " IN")
        is_list = len(bind.blocks[0]) > 1
        column += len("  /\\ " if is_list else "  ")
        conjuncts = self.write_block(bind.blocks[0], assigned, column)
        return stack(head, join("  ", conjoin(conjuncts) if is_list else conjuncts[0]))

    def write_assert(self, statement: Statement, condition: Text, column: int) -> Text:
        place = f"line {statement.token.line}, column {statement.token.column}"
        if call := statement.macro_call:
            place += f" of macro called at line {call.line}, column {call.column}"
        message = f'"Failure of assertion at {place}."'
        text = join("Assert(", condition, ", ", message, ")")
        if column + len(text[-1].text) < self.width:
            return text
        return join("Assert(", stack(join(condition, ", "), message), ")")

    def write_assign(self, statement: Assign, assigned: set[str]) -> Text:
        """Writes an assignment, or several joined by `||`, which all read the values before it."""
        ordered = sorted(statement.assignments, key=lambda assignment: assignment.variable)
        groups = {name: list(group) for name, group in groupby(ordered, lambda a: a.variable)}
        for name, group in groups.items():
            self.check_assignment(statement, group, name in assigned)
        equations = [self.write_equation(group, assigned) for group in groups.values()]
        assigned.update(groups)
        return conjoin(equations) if len(equations) > 1 else equations[0]

    def check_assignment(self, statement: Assign, group: list[Assignment], is_second: bool) -> None:
        name = group[0].variable
        if name not in self.variables:
            hint = "only names that are declared with `variables`, and parameters, can be assigned"
            raise statement.token.error(NOT_A_VARIABLE, f"`{name}` is not a variable", hint)
        if is_second:
            hint = "put a label between the two assignments, outside any `with`"
            message = f"`{name}` is assigned a second time in one step"
            raise statement.place.error(ASSIGNED_TWICE, message, hint)
        if len(group) > 1 and not all(assignment.selector for assignment in group):
            hint = f"`||` can assign several parts of it, such as `{name}[1]` and `{name}[2]`"
            raise statement.place.error(ASSIGNED_TWICE, f"`{name}` is assigned twice", hint)

    def write_equation(self, group: list[Assignment], assigned: set[str]) -> Text:
        """Returns `x' = ...` for the simultaneous assignments to one variable or to parts of it."""
        name = group[0].variable
        is_indexed = name in self.indexed or name in ("pc", "stack")
        updates = []
        for _, selector, value in group:
            path = (self.subscript if is_indexed else (), self.write_expression(selector, assigned))
            new = self.write_expression(value, assigned)
            if not any(path):
                return join(f"{name}' = ", parenthesize(new))
            updates.append(join("!", *path, " = ", new))
        listed = stack(*(join(update, ",") for update in updates[:-1]), updates[-1])
        return join(f"{name}' = [{name} EXCEPT ", listed, "]")
