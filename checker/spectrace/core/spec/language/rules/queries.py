"""Typing rules for `sent`, `enabled` and `byzantine`, which query the whole system.

    sent M(a, _) to p from q    was such a message sent? `_` matches anything
    enabled A(x, _)             can this action be taken, or such a message be received?
    byzantine(P)                the processes of kind P that do not follow the protocol

Each rule checks the syntax node and returns a typed expression (IR), or a placeholder after an
error. A real process cannot know these things, so access.py restricts where they may be used. Each
use is also noted in `checker.scope.footprint`, the record of what the enclosing definition reads,
so that calls of the definition are restricted like its body. `checker.reject` reports an error and
returns the placeholder.
"""

from __future__ import annotations

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Process, SentSite
from spectrace.core.spec.language.rules.access import (
    check_byzantine_use,
    check_enabled_use,
    report_not_local,
)
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.coercion import retype
from spectrace.core.spec.language.rules.definitions import check_arity
from spectrace.core.spec.language.rules.lookup import check_global
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.language.wording import describe, describe_fields, pluralize
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import can_fail
from spectrace.core.spec.typed.subtyping import TypeMismatch, join

CONNECTION_FIELD = "connection", types.INT


def check_sent(checker: TypeChecker, e: s.Sent) -> ir.Expr:
    checker.scope.footprint.sent = checker.scope.footprint.sent or e.span
    if not checker.scope.sees_network:
        report_not_local(checker, e.span, "what was sent")
    m = checker.names.messages.get(e.message.name)
    if m is None:
        checker.report.unknown("E207", "message", e.message, checker.names.messages, "a message")
        for a in e.args or []:
            check_pattern(checker, a, None)
        return checker.placeholder(e.span)
    checker.names.uses.refer(e.message.span, m.decl.name.span)
    to = checker.expr(e.to) if e.to else None
    sender = checker.expr(e.sender) if e.sender else None
    # The addresses are checked later, when it is known who sends and who handles the message.
    ends = [(end.type, end.span or e.span) if end else None for end in (to, sender)]
    m.sent_sites.append(SentSite(e.span, *ends))
    # No message stores the name of a single process.
    to, sender = (_drop_single(checker, end) for end in (to, sender))
    args = e.args or []
    connection: tuple[ir.Expr | None, ...] = ()
    last = args[-1] if args and "connection" not in dict(m.fields) else None
    if isinstance(last, s.Keyword) and last.name.name == "connection":
        checker.names.reads_numbers = True
        checker.names.require_tcp("`connection`", last.span)
        args, connection = args[:-1], (check_pattern(checker, last.value, CONNECTION_FIELD),)
    # `sent M` without parentheses has `_` for every field, and so has `sent M(connection = n)`.
    if not args and (e.args is None or connection):
        wildcards = (None,) * len(m.fields)
        return ir.Sent(types.BOOL, m.name, wildcards + connection, to, sender, span=e.span)
    if len(args) != len(m.fields):
        text = f"`{m.name}` has {pluralize(len(m.fields), 'field')}, not {len(args)}"
        pattern = f"`{m.name}({', '.join(describe_fields(m.fields))})`; `_` matches anything"
        return checker.reject("E209", text, e.span, pattern if m.fields else f"`sent {m.name}`")
    patterns = tuple(
        check_pattern(checker, a, field) for a, field in zip(args, m.fields, strict=True)
    )
    return ir.Sent(types.BOOL, m.name, patterns + connection, to, sender, span=e.span)


def _drop_single(checker: TypeChecker, end: ir.Expr | None) -> ir.Expr | None:
    single = checker.names.find_single(end.type if end else None)
    if end and end.span and single and can_fail(end):
        checker.report.error(
            "E416", f"this can only be {single.name}", end.span, f"`{single.name}`"
        )
    return None if single else end


def check_pattern(
    checker: TypeChecker, a: s.Expr, field: tuple[str, types.Type] | None
) -> ir.Expr | None:
    """Types an argument of `sent`; None for `_`, which matches anything.

    field: its name and type. The value is only compared, so it need not fit that type.
    """
    if isinstance(a, s.Name) and a.name == "_":
        return None
    value = checker.expr(a)
    if field is not None:
        value = retype(value, field[1])
        try:
            join(value.type, field[1])
        except TypeMismatch:
            checker.report.error(
                "E303",
                f"the field `{field[0]}` is of type `{describe(field[1])}`, "
                f"but this is of type `{describe(value.type)}`",
                a.span,
                f"`{describe(field[1])}` or `_`",
            )
    return value


def check_enabled(checker: TypeChecker, e: s.Expr, action: s.Expr) -> ir.Expr:
    """`enabled A(x, _)`: can this action be taken, or such a message be received?"""
    checker.scope.footprint.enabled = checker.scope.footprint.enabled or e.span
    check_enabled_use(checker, e.span)
    match = _find_action(checker, action)
    if match is None:
        return checker.placeholder(e.span)
    process, decl = match
    name = _action_name(decl)
    # The arguments are the identity of the process, if it has one, and then the parameters of the
    # action or the fields of the message. None stands for `_`.
    params = [("self", process.ident)] if process and process.ident is not None else []
    # These are the positions in `params` of the parameters whose type is a family of quorums.
    quorum_positions = []
    if isinstance(decl, s.ActionDecl):
        for f in decl.params or []:
            if isinstance(f.type, s.Named) and f.type.name in checker.names.quorums:
                quorum_positions.append(len(params))
                family = check_global(checker, s.Name(f.type.span, f.type.name))
                params.append((f.name.name, element(family.type)))
            else:
                params.append((f.name.name, checker.types.read(f.type)))
    elif name in checker.names.messages:
        params += checker.names.messages[name].fields
    else:  # the handler is for an undeclared message, which has been reported already
        return checker.placeholder(e.span)
    args: list[ir.Expr | None] = [None] * len(params)
    if isinstance(action, s.Call):
        if not check_arity(checker, action, name, describe_fields(params), action.args):
            return checker.placeholder(e.span)
        for i, (arg, (param, t)) in enumerate(zip(action.args, params, strict=True)):
            if not (isinstance(arg, s.Name) and arg.name == "_"):
                args[i] = checker.expr_as(arg, t, f"`{param}`")
    # A Model lists the parameters that range over quorums last.
    plain = [arg for i, arg in enumerate(args) if i not in quorum_positions]
    quorums = [args[i] for i in quorum_positions]
    owner = process.name if process else None
    return ir.Enabled(types.BOOL, name, owner, (*plain, *quorums), span=e.span)


def _find_action(
    checker: TypeChecker, action: s.Expr
) -> tuple[Process | None, s.ActionDecl | s.Handler] | None:
    """The declaration that the operand of `enabled` names. Reports an error if there is none."""
    expected = "the name of an action, or of a message that is handled"
    if isinstance(action, s.Name):
        name = s.Ident(action.span, action.name)
    elif isinstance(action, s.Call) and not action.generators:
        name = action.name
    else:
        message = f"`{checker.text(action)}` is not an action"
        checker.report.error("E215", message, action.span, expected)
        return None
    matches = _actions_named(checker, name.name)
    if not matches:
        members = [m for p in checker.names.processes.values() for m in p.decl.members]
        candidates = [*checker.names.global_actions, *filter(None, map(_action_name, members))]
        checker.report.unknown("E215", "action", name, candidates, expected)
        return None
    if len({p.name if p else "" for p, _ in matches}) > 1:
        owners = " and ".join(dict.fromkeys(p.name for p, _ in matches if p))
        message = f"`{name.name}` belongs to {owners}"
        checker.report.error("E205", message, name.span, "a name that is used once")
        return None
    _, decl = matches[0]
    if isinstance(decl, s.Handler) and checker.names.is_disconnect(decl):
        checker.report.error("E215", "`enabled` cannot test `on disconnect`", name.span, expected)
        return None
    declared = decl.name if isinstance(decl, s.ActionDecl) else decl.message
    checker.names.uses.refer(name.span, declared.span)
    return matches[0]


def _actions_named(
    checker: TypeChecker, name: str
) -> list[tuple[Process | None, s.ActionDecl | s.Handler]]:
    """The actions and handlers of this name, each with its process."""
    matches: list[tuple[Process | None, s.ActionDecl | s.Handler]] = []
    if name in checker.names.global_actions:
        matches.append((None, checker.names.global_actions[name]))
    for process in checker.names.processes.values():
        for member in process.decl.members:
            if isinstance(member, s.ActionDecl | s.Handler) and _action_name(member) == name:
                matches.append((process, member))
    return matches


def _action_name(member: s.Decl) -> str:
    """The name of an action, or the message of a handler; otherwise empty."""
    if isinstance(member, s.ActionDecl):
        return member.name.name
    if isinstance(member, s.Handler):
        return member.message.name
    return ""


def check_byzantine(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """byzantine(P) or stopped(P): such processes of P. The protocol itself must not read this."""
    fault = e.name.name
    expected = f"`{fault}(P)` for a process P"
    if not check_arity(checker, e, fault, ["P"], e.args):
        return checker.placeholder(e.span)
    at = e.args[0]
    if not isinstance(at, s.Name) or at.name in checker.scope.locals:
        return checker.reject("E208", f"`{checker.text(at)}` is not a process", at.span, expected)
    if at.name not in checker.names.processes:
        checker.report.unknown("E208", "process", at, checker.names.processes, expected)
        return checker.placeholder(e.span)
    checker.names.use(at.name, at.place)
    checker.scope.footprint.byzantine = checker.scope.footprint.byzantine or e.span
    check_byzantine_use(checker, e.span, f"`{checker.text(e)}`")
    ident = checker.names.processes[at.name].ident
    t = types.BOOL if ident is None else types.Set(ident)
    return ir.Byzantine(t, at.name, fault=fault, span=e.span)
