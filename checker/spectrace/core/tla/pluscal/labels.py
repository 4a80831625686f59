"""Checks where a PlusCal algorithm must have labels and where it cannot, and adds missing ones.

A step of an algorithm runs from one label to the next. It becomes one TLA+ action, which can
neither loop nor give a variable two next values. So a statement needs a label if it:

- is the first of its process, procedure or algorithm, or is a `while`;
- follows `goto`, `call` or `return`, or a statement that contains one of these or a label;
- assigns a variable that the step has assigned already, as the second in `x := 1; x := 2`.

A `with` becomes a quantifier or LET inside one action, so it can contain no label. One pass over
each block carries the variables assigned so far, and adds or reports the missing labels.
"""

from __future__ import annotations

from itertools import count

from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.options import Options
from spectrace.core.tla.pluscal.syntax import Algorithm, Block, Label, Routine, Statement
from spectrace.core.tla.pluscal.tokens import LABELS, SYNTAX

_AFTER_JUMP = "it follows `goto`, `call` or `return`"
_AFTER_BRANCH = "it follows a statement that contains a label, `goto`, `call` or `return`"
_WITH_HINT = "all of a `with` is in one step; to keep its value for longer, assign it to a variable"


def add_labels(algorithm: Algorithm, options: Options) -> None:
    """Adds the missing labels if that is allowed, and else raises SpecErrors with all of them."""
    written = {label.name for routine in algorithm.routines for label in routine.labels}
    labeller = _Labeller(algorithm, options.label_root, written)
    routines = algorithm.routines
    if algorithm.is_multiprocess:  # the order decides the numbers of the labels
        routines = algorithm.processes + algorithm.procedures
    for routine in routines:
        labeller.label_routine(routine)
    # Even without `-label`, they are added to an algorithm that has no processes and no labels.
    may_add = options.adds_labels or not (written or algorithm.is_multiprocess)
    if labeller.missing and not may_add:
        raise SpecErrors(labeller.missing)


class _Labeller:
    """Adds each missing label, named `root` and a number, and keeps an error for it in `missing`.

    The caller decides whether those errors count. `procedure` names the procedure that is being
    labelled.
    """

    def __init__(self, algorithm: Algorithm, root: str, written: set[str]) -> None:
        self.names = (f"{root}{n}" for n in count(1) if f"{root}{n}" not in written)
        self.procedure_variables = {
            variable.name
            for procedure in algorithm.procedures
            for variable in procedure.parameters + procedure.variables
        }
        self.missing: list[Diagnostic] = []
        self.procedure: str | None = None

    def label_routine(self, routine: Routine) -> None:
        if not routine.body:
            raise routine.token.error(SYNTAX, f"this {routine.kind} has no statement")
        self.procedure = routine.name if routine.kind == "procedure" else None
        self.require_label(routine.body[0], f"it is the first of its {routine.kind}", False)
        self.label_block(routine.body, set(), False)

    def require_label(self, statement: Statement, reason: str, in_with: bool) -> None:
        place = statement.place
        if in_with:
            message = f"this statement cannot be inside `with`: {reason}, and so needs a label"
            raise place.error(LABELS, message, _WITH_HINT)
        if not statement.label:
            statement.label = Label(next(self.names), place, is_added=True)
            hint = (
                "write one, or have labels added with the comment `(* PlusCal options (-label) *)`"
            )
            message = f"this statement needs a label: {reason}"
            self.missing.append(place.diagnose(LABELS, message, hint))

    def label_block(self, block: Block, before: set[str], in_with: bool) -> tuple[set[str], bool]:
        """Finds the statements of a block that need a label.

        `before`: the variables that the step has assigned so far.

        Returns those after the block, and whether a step can end inside the block.
        """
        assigned = before
        reason = None  # why the next statement needs a label
        for statement in block:
            if statement.label and in_with:
                message = "there can be no label inside `with`"
                raise statement.label.token.error(LABELS, message, _WITH_HINT)
            if isinstance(statement, syntax.While):
                reason = "it is a `while`"
            if reason:
                self.require_label(statement, reason, in_with)
            if statement.label:
                assigned = set()
            if isinstance(statement, syntax.With):
                assigned, reason = self.label_with(statement, before, in_with)
            else:
                assigned, reason = self.label_statement(statement, assigned, in_with)
        return assigned, reason is not None or any(statement.label for statement in block)

    def label_statement(
        self, statement: Statement, assigned: set[str], in_with: bool
    ) -> tuple[set[str], str | None]:
        """Labels a statement other than `with`, and the blocks inside it.

        Returns the variables that the step has assigned after it, and the reason why the next
        statement needs a label, or None.
        """
        if isinstance(statement, syntax.While):
            self.label_block(statement.blocks[0], set(), False)
            return set(), None
        if statement.blocks:
            branches = [self.label_block(block, assigned, in_with) for block in statement.blocks]
            after = {name for names, _ in branches for name in names}
            return after, _AFTER_BRANCH if any(ends for _, ends in branches) else None
        targets = self.find_targets(statement)
        if twice := assigned & targets:
            self.require_label(statement, _describe_clash(twice), in_with)
            assigned = set()
        is_jump = isinstance(statement, syntax.Goto | syntax.Call | syntax.Return)
        return assigned | targets, _AFTER_JUMP if is_jump else None

    def label_with(
        self, statement: syntax.With, before: set[str], in_with: bool
    ) -> tuple[set[str], str | None]:
        """Does for a `with` what `label_statement` does for other statements.

        Like the official translator, it looks only at what was assigned before the block that
        contains the `with`. Adding other labels than that translator would change the states.
        actions.py refuses the second assignments that this misses.
        """
        assigned, ends = self.label_block(statement.blocks[0], before if in_with else set(), True)
        if not in_with and (twice := before & assigned):
            self.require_label(statement, _describe_clash(twice), False)
            assigned = set()
        return assigned, _AFTER_BRANCH if ends else None

    def find_targets(self, statement: Statement) -> set[str]:
        """Returns the variables that a statement without blocks counts as assigning.

        A `return`, a tail call and a procedure's call of itself count for the variables of all
        procedures.
        """
        match statement:
            case syntax.Assign():
                return {assignment.variable for assignment in statement.assignments}
            case (
                syntax.Return()
                | syntax.Call(then=syntax.Return())
                | syntax.Call(name=self.procedure)
            ):
                return {"stack", *self.procedure_variables}
            case syntax.Call():
                return {"stack"}
        return set()


def _describe_clash(variables: set[str]) -> str:
    return f"it assigns `{min(variables)}` a second time in one step"
