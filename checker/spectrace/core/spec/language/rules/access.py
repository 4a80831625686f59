"""Checks, while a spec is type-checked, which state an expression may read in its place.

- A process sees only its own variables. It learns of others by messages, not by `sent`.
- The protocol must not depend on ghosts, the auxiliary variables that exist for properties.
- A constant expression reads no state at all.
- A lemma file cannot change a behaviour, so its blocks see the other processes and the network.

`checker.scope.where` names the place: "constant", "action" (a global one), "process", "property",
"step" (a property with primes) or "def". What the body of a definition reads is recorded as its
footprint, and checked at each call, so that a call cannot get around these rules.

A variable of a process with identities is `keyed`: the model stores it as a map from identities to
values, and a process may read only its own entry.
"""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.language.names import Definition, Process, Variable
from spectrace.core.spec.language.rules.checker import TypeChecker


def sees_everything(checker: TypeChecker, at: Span) -> bool:
    """Is this a place in a lemma file that may read the state?"""
    is_in_lemma_file = checker.report.source.lemma_file_of(at.line) is not None
    return is_in_lemma_file and checker.scope.where != "constant"


def may_read(checker: TypeChecker, v: Variable, at: Span, via: str = "") -> bool:
    """Returns whether the variable may be read here, and reports an error if not.

    `via` names the definition that reads it, if it is read through a call.
    """
    where = checker.scope.where
    own = checker.scope.process
    subject = f"`{via}` reads `{v.name}`, which" if via else f"`{v.name}`"
    if where == "constant":
        checker.report.error(
            "E311",
            f"{subject} is a variable, but {checker.scope.what} is constant",
            at,
            "parameters, sizes, and numbers",
        )
    elif v.ghost and where in ("action", "process") and not checker.scope.ghosts:
        checker.report.error(
            "E404",
            f"{subject} is a ghost: the protocol may not depend on it",
            at,
            "a variable that is not a ghost",
            "ghosts are read in properties and in assignments to ghosts",
        )
    elif (
        own
        and v.process is not own
        and not v.ghost
        # A parameter such as `param root: Node` is stored as a variable, but everyone knows it.
        and v.decl.kind != "param"
        and where in ("process", "def")
        and not sees_everything(checker, at)
    ):
        if v.process:
            whose = f"a variable of {v.process.name}"
            hint = f"let {v.process.name} send it in a message"
        else:
            whose = "a global variable"
            hint = _suggest_copy(checker, v, own)
        checker.report.error(
            "E401",
            f"{subject} is {whose}, and {own.name} cannot see it",
            at,
            f"variables of {own.name}, parameters, and the message's fields",
            hint,
        )
    else:
        return True
    return False


def _suggest_copy(checker: TypeChecker, v: Variable, reader: Process) -> str:
    """The hint for a global variable that a process reads, such as a clock that all share."""
    copy = checker.find_unused(f"own_{v.name}")
    text = checker.report.source.snippet(v.decl.span)
    declaration = f"durable {copy}:{text.partition(':')[2]}"
    p = checker.find_unused("p")
    value = f"{{{p}: {v.name} for {p} in {reader.name}}}" if reader.ident else v.name
    if v.decl.choice or v.after:
        return "keep it in the process, or send it in a message"
    return (
        f"declare `{declaration}` in {reader.name}, and read that; "
        f"end each global action that changes `{v.name}` with `{reader.name}.{copy} := {value}`"
    )


def report_not_local(checker: TypeChecker, at: Span, what: str) -> None:
    """Reports that `what`, a fact about the whole system, is read in a process or a constant."""
    if sees_everything(checker, at):
        return
    if checker.scope.where == "constant":
        checker.report.error(
            "E311",
            f"{what} depends on the state, but {checker.scope.what} is constant",
            at,
            "parameters, sizes, and numbers",
        )
        return
    name = checker.scope.process.name if checker.scope.process else "a process"
    checker.report.error(
        "E403",
        f"{what} is not known to {name}",
        at,
        "variables of the process, parameters, and the message's fields",
        "receive the message with `on`, and remember what matters in a variable",
    )


def check_reads(checker: TypeChecker, d: Definition, at: Span) -> None:
    """Checks that the calling scope may read everything that the definition reads."""
    variables = checker.names.by_key
    # The reads of a process's own definition were checked in its body, except for ghosts.
    own = d.process is not None and d.process is checker.scope.process
    own &= checker.scope.where != "constant"
    for key in d.footprint.reads:
        v = variables[key]
        if own and not v.ghost:
            continue
        if not may_read(checker, v, at, via=d.name):
            return
        if not own and not _check_own_cell(checker, v, at, d):
            return
    if (
        d.footprint.sent
        and not own
        and (checker.scope.where == "constant" or checker.scope.process)
    ):
        report_not_local(checker, at, f"`{d.name}` reads `sent`, which")
    if d.footprint.byzantine:
        check_byzantine_use(checker, at, f"`{d.name}`")
    if d.footprint.enabled:
        check_enabled_use(checker, at)


def _check_own_cell(checker: TypeChecker, v: Variable, at: Span, d: Definition) -> bool:
    """Reports an error and returns False if `d` would show a process its peers' `v`."""
    p = checker.scope.process
    if p is None or v.process is not p or not v.keyed or v.ghost:
        return True
    if sees_everything(checker, at):
        return True
    checker.report.error(
        "E401",
        f"`{d.name}` reads `{v.name}` of every {p.name}, and each {p.name} sees only its own",
        at,
        f"variables of {p.name}, parameters, and the message's fields",
        f"a `def` inside the process reads the `{v.name}` of `self`",
    )
    return False


def check_byzantine_use(checker: TypeChecker, at: Span, what: str) -> None:
    """Reports a use of who is Byzantine where that cannot be known.

    Only properties and assignments to ghosts may read which processes are Byzantine.
    """
    if checker.scope.where == "constant":
        report_not_local(checker, at, f"{what}: who is faulty")
    elif checker.scope.where in ("action", "process") and not checker.scope.ghosts:
        checker.report.error(
            "E418",
            f"{what}: the protocol cannot know who is faulty",
            at,
            "what a process can know",
            "only properties and assignments to ghosts may read this",
        )


def check_enabled_use(checker: TypeChecker, at: Span) -> None:
    """Reports `enabled` outside properties. In a global definition, its calls are checked."""
    in_global_definition = checker.scope.where == "def" and not checker.scope.process
    if checker.scope.where not in ("property", "step") and not in_global_definition:
        hint = "repeat the condition in the action, or share it through a `def`"
        checker.report.error(
            "E418",
            "`enabled` is only allowed in properties",
            at,
            "a condition on the state",
            hint,
        )
