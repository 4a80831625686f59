r"""Writes the TLA+ translation of a PlusCal algorithm, paragraph by paragraph.

This is the translator's last pass: macros are expanded, and labels and names are final. It writes
the declarations, `Init`, an action for each label (steps.py, actions.py), `Next`, `Spec` and
`Termination`. Spaces and line breaks are those of the official translator, so that translating a
file again changes as little as possible. That is the reason for the arithmetic on widths.

A *routine* is a process, a procedure, or the body of an algorithm without processes. The variable
`pc` has the label at which each process stands, or "Done". A `Text` is a block of lines, which
`join` puts side by side and `stack` one below the other (layout.py).

A *step* is the code from one label to the next, and becomes one action. Of a routine, `operator`
is its name in the translation, and `identity` is the `e` of `process (P = e)` or
`process (P \in e)`. `is_set` says that a process or a variable is declared with `\in`. A routine
is *endless* if its body is just one `while (TRUE)` loop. `fill` joins words into lines of a given
width.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.actions import ActionWriter, parenthesize
from spectrace.core.tla.pluscal.fairness import write_fairness
from spectrace.core.tla.pluscal.layout import (
    Text,
    attribute,
    bullets,
    conjoin,
    fill,
    join,
    list_names,
    stack,
    substitute,
)
from spectrace.core.tla.pluscal.options import Options
from spectrace.core.tla.pluscal.steps import Step, cut_steps, find_subscript, is_endless
from spectrace.core.tla.pluscal.syntax import Algorithm, Routine, Variable
from spectrace.core.tla.pluscal.tokens import SYNTAX

_OR = " \\/ "
_CONTINUED_OR = "   \\/ "


class SpecificationWriter:
    """Writes the translation of one algorithm.

    has_pc     is there a variable `pc`? Not if each process repeats one step forever
    can_end    may the algorithm reach "Done", so that `Termination` is defined?
    stutters   does `Next` have the disjunct `Terminating`, so that the end is no deadlock?
    indexed    the local variables that are functions, with a value for each process
    """

    def __init__(self, algorithm: Algorithm, options: Options) -> None:
        self.algorithm = algorithm
        self.options = options
        self.width = options.line_width
        # The user can ask for the output of a translator before version 1.5. That always has `pc`,
        # and has `Termination` even for an endless algorithm without processes.
        is_old = options.version is not None and options.version < 1.5
        self.has_pc = is_old or _needs_pc(algorithm)
        self.can_end = (
            syntax.DONE in algorithm.goto_targets
            or not any(is_endless(process) for process in algorithm.processes)
            or (is_old and not algorithm.is_multiprocess)
        )
        self.stutters = self.can_end and "noDoneDisjunct" not in options.switches
        self.steps = [(r, cut_steps(algorithm, r, self.has_pc)) for r in algorithm.routines]
        self.globals = ["pc"] if self.has_pc else []
        self.globals += [variable.name for variable in algorithm.variables]
        self.globals += ["stack"] if algorithm.procedures else []
        self.locals = [v.name for r in algorithm.routines for v in r.parameters + r.variables]
        self.indexed = {
            variable.name
            for routine in algorithm.routines
            if self.takes_self(routine)
            for variable in routine.parameters + routine.variables
        }

    def takes_self(self, routine: Routine) -> bool:
        """Can several processes run this routine, so that its actions have the parameter `self`?"""
        return routine.is_set or (routine.kind == "procedure" and self.algorithm.is_multiprocess)

    def name_action(self, routine: Routine, step: Step) -> str:
        return step.label.action if self.has_pc else routine.operator

    def write_paragraphs(self) -> Iterator[Text]:
        algorithm = self.algorithm
        yield from self.write_declarations()
        if algorithm.is_multiprocess:
            yield self.write_process_set()
        yield join("Init == ", stack(*self.write_initial_state()))
        for routine, steps in self.steps:
            yield from self.write_routine(routine, steps)
        is_done = 'pc = "Done"'
        if algorithm.is_multiprocess:
            is_done = '\\A self \\in ProcSet: pc[self] = "Done"'
        if self.stutters:
            conjuncts = [is_done, "UNCHANGED vars"]
            formula = conjoin(conjuncts) if algorithm.is_multiprocess else " /\\ ".join(conjuncts)
            comment = "(* Allow infinite stuttering to prevent deadlock on termination. *)"
            yield stack(comment, join("Terminating == ", formula))
        if self.has_pc or algorithm.is_multiprocess:  # else the only action is called `Next`
            yield self.write_next()
        safety = "Init /\\ [][Next]_vars"
        fairness = write_fairness(algorithm, self.options)
        yield join("Spec == ", conjoin([safety, *fairness]) if fairness else safety)
        if self.can_end:
            yield join(f"Termination == <>({is_done})")

    def write_declarations(self) -> Iterator[Text]:
        algorithm = self.algorithm
        variables = self.globals + self.locals
        if not variables:
            raise algorithm.token.error(SYNTAX, "this algorithm has no variables")
        constants = [f"CONSTANT {syntax.DEFAULT_VALUE}"] if algorithm.has_default_value else []
        # The `define` block must not see the local variables, so these are declared after it.
        if algorithm.definitions:
            yield stack(*constants, self.declare_variables(self.globals))
            yield stack("(* define statement *)", algorithm.definitions)
            yield self.declare_variables(self.locals)
        else:
            yield stack(*constants, self.declare_variables(variables))
        names = join("vars == << ", list_names(variables, self.width - len("vars == << ,")))
        is_full = len(f"{names[-1].text} >>") >= self.width
        yield stack(names, "        >>") if is_full else join(names, " >>")

    def declare_variables(self, names: list[str]) -> Text:
        if not names:
            return ()
        keyword = "VARIABLES " if len(names) > 1 else "VARIABLE "
        return join(keyword, list_names(names, self.width - len(f"{keyword},")))

    def write_process_set(self) -> Text:
        r"""Writes the set of all processes, such as `ProcSet == (1..N) \cup {0}`."""
        parts: list[Text | str] = []
        for process in self.algorithm.processes:
            opening, closing = "()" if process.is_set else "{}"
            parts += [" \\cup ", opening, process.identity, closing]
        return join("ProcSet == ", *parts[1:])

    def write_initial_state(self) -> Iterator[Text | str]:
        algorithm = self.algorithm
        if algorithm.variables:
            yield "(* Global variables *)"
            yield conjoin(_write_initial_value(variable) for variable in algorithm.variables)
        for routine in algorithm.routines:
            if variables := routine.parameters + routine.variables:
                yield f"(* {routine.kind.capitalize()} {routine.operator} *)"
                yield conjoin(self.write_local_value(routine, variable) for variable in variables)
        if algorithm.procedures:
            empty = "[self \\in ProcSet |-> << >>]" if algorithm.is_multiprocess else "<< >>"
            yield f"/\\ stack = {empty}"
        if self.has_pc:
            yield join("/\\ pc = ", self.write_initial_pc())

    def write_local_value(self, routine: Routine, variable: Variable) -> Text:
        r"""Writes the conjunct of `Init` for a local variable or a parameter.

        In a set of processes `Procs`, the variable is a function:

            variable v = e      v = [self \in Procs |-> e]
            variable v \in S    v \in [Procs -> S]

        Another such variable `w` in `e` becomes `w[self]`.
        """
        if not self.takes_self(routine):
            return _write_initial_value(variable)
        domain = routine.identity or "ProcSet"
        # `v \in [Procs -> S]` binds no `self`. So, as in the official translation, S reads the
        # local variables of one arbitrary process (warnings.py reports that).
        owner = join("CHOOSE self \\in ", domain, " : TRUE") if variable.is_set else "self"
        value = substitute(variable.value, {v: join(f"{v}[", owner, "]") for v in self.indexed})
        if variable.is_set:
            return join(f"{variable.name} \\in [", domain, " -> ", value, "]")
        bracket = "[ " if routine.kind == "procedure" else "["
        return join(f"{variable.name} = {bracket}self \\in ", domain, " |-> ", value, "]")

    def write_initial_pc(self) -> Text:
        r"""Writes the first label of each process.

        That is `"a"` without processes, `[self \in ProcSet |-> "a"]` with one declaration of
        processes, and the same with a `CASE` on `self` with several.
        """
        processes = self.algorithm.processes
        starts = [f'"{process.labels[0].action}"' for process in processes]
        if not self.algorithm.is_multiprocess:
            return join(starts[0])
        value = join(starts[0])
        if len(processes) > 1:
            first, *others = (
                join("self \\in " if p.is_set else "self = ", p.identity, f" -> {start}")
                for p, start in zip(processes, starts, strict=True)
            )
            value = stack(join("CASE ", first), bullets("  []", others))
        return join("[self \\in ProcSet |-> ", value, "]")

    def write_routine(self, routine: Routine, steps: list[Step]) -> Iterator[Text]:
        """Yields an action for each step, and then their disjunction under the routine's name."""
        subscript = find_subscript(self.algorithm, routine)
        writer = ActionWriter(self.globals + self.locals, self.indexed, subscript, self.width)
        parameter = "(self)" if self.takes_self(routine) else ""
        heads = [self.name_action(routine, step) + parameter for step in steps]
        for head, step in zip(heads, steps, strict=True):
            yield writer.write_step(head, step, self.has_pc)
        if self.has_pc and routine.name:
            start = f"{routine.operator}{parameter} == "
            lines = fill(heads, _OR, self.width - len(start) - 3, len(_CONTINUED_OR))
            # `attribute` records the line of the algorithm from which this text comes.
            yield attribute(join(start, _disjoin(list(lines))), routine.token.line)

    def write_next(self) -> Text:
        """Writes `Next`.

        Its disjuncts are, in order: the routines without the parameter `self`, the procedures that
        have it, each set of processes, and `Terminating`.
        """
        algorithm = self.algorithm
        names = [r.operator for r in algorithm.routines if r.name and not self.takes_self(r)]
        if not algorithm.is_multiprocess:
            # The body is the last routine. It has no name, so `Next` lists its steps itself.
            names += [step.label.action for step in self.steps[-1][1]]
        disjuncts: list[Text | str] = [*fill(names, _OR, self.width - len("Next == \\/ "))]
        if algorithm.is_multiprocess and algorithm.procedures:
            start = "(\\E self \\in ProcSet: "
            calls = [f"{procedure.operator}(self)" for procedure in algorithm.procedures]
            lines = fill(calls, _OR, self.width - len(f"Next == \\/ {start}\\/ "))
            disjuncts.append(join(start, bullets(" \\/", lines) if lines[1:] else lines[0], ")"))
        disjuncts += [
            join("(\\E self \\in ", process.identity, f": {process.operator}(self))")
            for process in algorithm.processes
            if process.is_set
        ]
        if self.stutters:
            disjuncts.append("Terminating")
        return join("Next == ", _disjoin(disjuncts))


def _needs_pc(algorithm: Algorithm) -> bool:
    """Does the translation need `pc`? Not if each process repeats one step forever."""
    if algorithm.procedures or algorithm.goto_targets:
        return True
    return any(
        not is_endless(process) or len(process.labels) > 1 or process.labels[0].fairness
        for process in algorithm.processes
    )


def _write_initial_value(variable: Variable) -> Text:
    return join(variable.name, " \\in " if variable.is_set else " = ", parenthesize(variable.value))


def _disjoin(disjuncts: list[Text | str]) -> Text:
    first, *others = disjuncts
    return stack(first, *(join(_CONTINUED_OR, other) for other in others))
