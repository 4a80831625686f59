"""Warns where the official translation of PlusCal to TLA+ does not mean what the algorithm says.

The official translator works on text, and has some quirks, such as a macro parameter that captures
another name. The translator here reproduces them, so that states and verdicts are those of the
official tools. But the verdict is then about another algorithm than the one that the user wrote, so
each check in this file recognises one quirk and says how to avoid it.

Name clashes that make the translation invalid TLA+ need no warning, since loading it fails.

A *routine* is a process or a procedure. The translation renames variables and labels that clash. So
a variable's `token.text` and a label's `name` are as the user wrote them, while the variable's
`name` and the label's `action` are those in TLA+.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.fairness import find_callees
from spectrace.core.tla.pluscal.layout import find_names, split_tokens
from spectrace.core.tla.pluscal.options import Options
from spectrace.core.tla.pluscal.syntax import Algorithm, Block, Call, Routine, Statement
from spectrace.core.tla.pluscal.tokens import Token

_TRANSLATION_OR_COMMENT = re.compile(r"\\\*\s*BEGIN TRANSLATION(?s:.*?)END TRANSLATION|\\\*.*")


def _warn(token: Token, problem: str, remedy: str) -> str:
    place = f"{Path(token.source.name).name}:{token.line}:{token.indent + 1}"
    return f"{place}: PlusCal's translation changes the meaning: {problem}; {remedy}"


def _find_reads(statement: Statement) -> set[str]:
    """Returns the names in the expressions of a statement, but not those in its blocks."""
    match statement:
        case syntax.Evaluation():
            return find_names(statement.expression)
        case syntax.Application():
            return set().union(*map(find_names, statement.arguments))
        case syntax.Assign():
            return set().union(*(find_names(a.selector + a.value) for a in statement.assignments))
    return set()


def _find_writes(statement: Statement) -> set[str]:
    if isinstance(statement, syntax.Assign):
        return {assignment.variable for assignment in statement.assignments}
    return set()


def _find_target(statement: Statement) -> str | None:
    """Returns the label of a `goto` or the procedure of a `call`; None for other statements."""
    if isinstance(statement, syntax.Goto):
        return statement.target
    return statement.name if isinstance(statement, Call) else None


# ── before macros are expanded ──


def list_captures(algorithm: Algorithm) -> list[str]:
    """Warns of names that a macro's argument replaces by accident, or fails to replace.

    An argument replaces each name that is spelt like the parameter, whatever it stands for. With
    `macro inner() { x := k }` and `macro outer(k) { inner() }`, `outer(1)` is `x := 1`. But it does
    not replace the target of a `goto` or a `call`.
    """
    macros = {macro.token.text: macro for macro in algorithm.macros}
    # For each macro, the result of `scan` for its body.
    other_names: dict[str, dict[str, Token]] = {}
    warnings = []

    def scan(block: Block, parameters: set[str]) -> dict[str, Token]:
        """Returns the names in the expansion of a block that do not stand for these parameters.

        Each comes with the token of a statement that uses it. Warnings are appended on the way.
        """
        names: dict[str, Token] = {}
        for statement in block:
            used = _find_reads(statement) | _find_writes(statement)
            names |= dict.fromkeys(used - parameters, statement.token)
            if (target := _find_target(statement)) in parameters:
                problem = f"the macro's argument does not replace the target `{target}`"
                warnings.append(_warn(statement.token, problem, "jump outside the macro"))
            bound = {statement.name} if isinstance(statement, syntax.With) else set()
            for inner in statement.blocks:
                names |= scan(inner, parameters - bound)
            if isinstance(statement, syntax.MacroCall) and statement.name in macros:
                names |= scan_call(statement)
        return names

    def scan_call(call: syntax.MacroCall) -> dict[str, Token]:
        """Warns of the names that a call's arguments capture, and returns the macro's other
        names."""
        macro = macros[call.name]
        if call.name not in other_names:
            other_names[call.name] = {}  # recursion is reported by the expansion
            other_names[call.name] = scan(macro.body, set(macro.parameters))
        names = dict(other_names[call.name])
        for name, argument in zip(macro.parameters, call.arguments, strict=False):
            # It is harmless if the argument is that very name, as in `outer(k)`.
            if name in names and split_tokens(argument) != [name]:
                problem = (
                    f"this `{name}` is not the parameter of the macro `{call.name}`, "
                    "but is replaced by its argument"
                )
                remedy = f"rename the parameter in line {macro.token.line}"
                warnings.append(_warn(names.pop(name), problem, remedy))
        return names

    for routine in algorithm.routines if macros else ():
        scan(routine.body, set())
    return warnings


# ── after macros are expanded and names are final ──


def list_mistranslations(algorithm: Algorithm, options: Options) -> Iterator[str]:
    """Yields the warnings about calls, fairness, initial values and renamed names.

    The algorithm must have its labels and its final names, and all its calls must be valid.
    """
    for procedure in algorithm.procedures:
        yield from _check_tail_calls(algorithm, procedure)
    for process in algorithm.processes:
        if algorithm.is_multiprocess:
            yield from _check_fairness(algorithm, process, options)
        yield from _check_renamed_labels(process)
        if process.is_set:
            yield from _check_initial_sets(process)
    for routine in algorithm.routines:
        yield from _check_renamed_variables(algorithm, routine)


def _list_calls(routine: Routine) -> list[Call]:
    return [statement for statement in syntax.walk(routine.body) if isinstance(statement, Call)]


def _find_reachable(algorithm: Algorithm, calls: Iterable[Call]) -> dict[str, Call]:
    """The procedures that these calls can lead to, each with a call of it."""
    procedures = {procedure.name: procedure for procedure in algorithm.procedures}
    reached: dict[str, Call] = {}
    pending = list(calls)
    for call in pending:  # it grows during the loop
        if call.name not in reached:
            reached[call.name] = call
            pending += _list_calls(procedures[call.name])
    return reached


def _check_tail_calls(algorithm: Algorithm, procedure: Routine) -> Iterator[str]:
    """Warns that `call Q(); return` in P drops the frame of P without restoring its parameters.

    That matters if an outer call of P continues afterwards.
    """
    calls = _list_calls(procedure)
    # `call.then` is a `goto` or `return` directly after the call. P has an outer call that
    # continues only if one of its calls that are no tail calls can lead back to P.
    continued = [call for call in calls if not isinstance(call.then, syntax.Return)]
    if not procedure.parameters or procedure.name not in _find_reachable(algorithm, continued):
        return
    for call in calls:
        if isinstance(call.then, syntax.Return) and call.name != procedure.name:
            problem = (
                f"this tail call of `{call.name}` does not restore the parameters of an outer "
                f"call of `{procedure.name}`"
            )
            yield _warn(call.token, problem, "put a label before the `return`")


def _check_fairness(algorithm: Algorithm, process: Routine, options: Options) -> Iterator[str]:
    """Warns of a procedure that lacks the fairness of its caller, since a macro calls it."""
    # The options of the algorithm can turn fairness off ("nof"), or make all processes fair.
    if options.fairness == "nof" or not (process.fairness or options.fairness in ("wf", "sf")):
        return
    # `find_callees` follows only the calls outside macros, as the official translator does.
    fair = {procedure.name for procedure in find_callees(algorithm, process)}
    for name, call in _find_reachable(algorithm, _list_calls(process)).items():
        if name not in fair and call.macro_call:
            problem = (
                f"`{name}` is called in a macro, and so lacks the fairness of `{process.name}`"
            )
            yield _warn(call.place, problem, "write the `call` in place of the macro")


def _check_initial_sets(process: Routine) -> Iterator[str]:
    r"""Warns that in `variables a = self, b \in 0..a`, all processes get the set of one of them."""
    # The names whose initial values may differ between the processes.
    varying = {"self"}
    for variable in process.variables:
        # `is_set` means that the variable is declared with `\in`.
        used = find_names(variable.value) & varying
        if used and variable.is_set:
            problem = (
                f"the set of initial values of `{variable.name}` is computed from the "
                f"`{min(used)}` of a single process, for all of them"
            )
            yield _warn(variable.token, problem, "choose the value in a first step")
        if used or variable.is_set:
            varying.add(variable.name)


def _check_renamed_variables(algorithm: Algorithm, routine: Routine) -> Iterator[str]:
    """Warns of a procedure that uses a variable of its caller which has been renamed.

    A variable is renamed in its own routine only, and not in the procedures that it calls.
    """
    renamed = {v.token.text for v in routine.variables if v.name != v.token.text}
    reached = _find_reachable(algorithm, _list_calls(routine)) if renamed else {}
    for procedure in algorithm.procedures:
        own = {variable.name for variable in procedure.parameters + procedure.variables}
        for statement in syntax.walk(procedure.body) if procedure.name in reached else ():
            if used := (_find_reads(statement) | _find_writes(statement)) & (renamed - own):
                problem = (
                    f"this `{min(used)}` is never the variable of its caller `{routine.name}`, "
                    "but another of that name"
                )
                yield _warn(statement.token, problem, "pass it as an argument, or make it global")
                break


def _check_renamed_labels(routine: Routine) -> Iterator[str]:
    """Warns of a test like `pc[p] = "cs"` for a label that has been renamed.

    Of two labels `cs`, one becomes `cs_`, but the string in the test stays as it is.
    """
    renamed = [label for label in routine.labels if label.action != label.name]
    # The test may be anywhere in the module, as in an invariant, so its whole text is searched.
    text = _TRANSLATION_OR_COMMENT.sub("", routine.token.source.text) if renamed else ""
    for label in renamed:
        # This matches `pc = "cs"`, `pc[p] # "cs"`, `pc[p] /= "cs"` and `pc[p] \in {"a", "cs"}`,
        # also with `\notin`. If the module mentions "cs_" too, the user knows of the renaming.
        test = rf'\bpc(\[[^]]*\])?\s*([=#]|/=|\\(not)?in\s*\{{[^}}]*)\s*"{re.escape(label.name)}"'
        if re.search(test, text) and f'"{label.action}"' not in text:
            problem = (
                f'this label is renamed to `{label.action}`, so `pc` is not "{label.name}" here, '
                "which the module tests"
            )
            yield _warn(label.token, problem, "give the label a name of its own")
