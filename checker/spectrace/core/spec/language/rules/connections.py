"""Typing rules for `close` and `connection(…)`, which name the process at the other end.

A single process is named by its name, and any other by its identity: `close Server`, `close c`. If
several kinds of process have such identities, the kind must be written too: `close Client(1)`.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Process
from spectrace.core.spec.language.rules.access import report_not_local
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.syntax.trees import nodes
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import can_fail
from spectrace.core.spec.typed.connections import FINISHED, TALKED
from spectrace.core.spec.typed.model import CONNECTION
from spectrace.core.spec.typed.subtyping import same_declaration
from spectrace.core.spec.typed.types import BOOL, INT, Int, Set, Type, Unknown

Party = tuple[Process, ir.Expr | None]  # a kind of process, and an identity unless it is single
# The functions that ask for the past of connections, with their `CurrentConnection.past` and type.
PAST = {"ended_connections": (FINISHED, Set(INT)), "have_talked": (TALKED, BOOL)}
BROKEN_HINT = "the connection of `on disconnect` has ended, and needs no `close`"
EXPECTED = "a single process, or the identity of a process"


def check_current_connection(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Types `connection(peer)` in a process, and `connection(process, peer)` elsewhere.

    Those in PAST have the second form only, since no process may act on them.
    """
    scope, name = checker.scope, e.name.name
    checker.names.require_tcp(f"`{name}`", e.span)
    past, t = PAST.get(name, ("", INT))
    checker.names.reads_connections |= past != TALKED
    checker.names.reads_talked |= past == TALKED
    scope.footprint.sent = scope.footprint.sent or e.span
    parties = [_check_party(checker, x) for x in e.args]
    process = None if past else scope.process
    if len(parties) == 1 and process and scope.where != "constant":
        ident = process.ident
        scope.footprint.uses_self |= ident is not None
        parties.insert(0, (process, ir.Local(ident, "self") if ident else None))
    elif len(parties) != 2:
        expected = "`connection(peer)`" if process else f"`{name}(process, peer)`"
        return checker.reject("E209", f"`{name}` needs to know whose it is", e.span, expected)
    elif not scope.sees_network:
        report_not_local(checker, e.span, "the connection between two given processes")
    own, peer = parties
    if not (own and peer):
        return checker.placeholder(e.span)
    ends = own[0].name, peer[0].name, own[1], peer[1]
    return ir.CurrentConnection(t, *ends, past=past, span=e.span)


def name_connection(checker: TypeChecker, items: s.Expr, name: s.Ident, users: object) -> s.Expr:
    """Turns `sent M` into `sent M(connection = _)`, if `users` ask for that field of its element.

    Only then does the element have this field, so that equal messages otherwise count once.
    """
    if not (isinstance(items, s.Sent) and "tcp" in checker.names.networks):
        return items
    message = checker.names.messages.get(items.message.name)
    args = items.args or []
    members = (x for x in nodes(users) if isinstance(x, s.Member) and x.name.name == "connection")
    is_wanted = any(isinstance(x.base, s.Name) and x.base.name == name.name for x in members)
    has_own = not message or "connection" in dict(message.fields)
    if not is_wanted or has_own or any(isinstance(x, s.Keyword) for x in args):
        return items
    keyword = s.Keyword(items.span, s.Ident(items.span, "connection"), s.Name(items.span, "_"))
    return replace(items, args=[*args, keyword])


def check_number(checker: TypeChecker, e: s.Expr, statement: str) -> ir.Expr:
    """Types the number of a connection, after `on`."""
    checker.names.require_tcp(statement, e.span)
    checker.names.reads_connections = True
    return checker.expr_as(e, INT, "the connection")


def check_close(checker: TypeChecker, stmt: s.Close) -> ir.Close | None:
    """Types a `close`; None after an error."""
    checker.names.require_tcp("`close`", stmt.span)
    number = checker.expr_as(stmt.number, INT, "the connection") if stmt.number else None
    checker.names.reads_numbers |= number is not None
    if checker.scope.process is None:
        text = "no process closes a connection here"
        checker.report.error("E424", text, stmt.span, "`close` in an action of a process")
        return None
    if stmt.peer and not _is_own_connection(checker, stmt):
        peer = _check_party(checker, stmt.peer)
    elif checker.scope.origin:
        peer, number = checker.scope.origin, ir.Local(INT, CONNECTION)
    else:
        text = "no message arrives here whose connection could be closed"
        hint = "`close p` closes the current connection to p, and `close p on n` that with number n"
        hint = BROKEN_HINT if checker.scope.broken else hint
        checker.report.error("E424", text, stmt.span, EXPECTED, hint)
        return None
    if peer and peer[0].name == checker.scope.broken and number is None:
        text = "this closes the current connection, which may already be the next one"
        checker.report.warning("W610", text, stmt.span, BROKEN_HINT)
    return peer and ir.Close(peer[0].name, peer[1], number, span=stmt.span)


def _is_own_connection(checker: TypeChecker, stmt: s.Close) -> bool:
    """Is it `close connection`, which says the same as `close` alone?"""
    name = stmt.peer.name if isinstance(stmt.peer, s.Name) and not stmt.number else ""
    is_declared = name in checker.scope.locals or checker.names.declares(name)
    return name == "connection" and not is_declared


def _check_party(checker: TypeChecker, e: s.Expr) -> Party | None:
    """The process that an expression names; None after an error."""
    name = e.name.name if isinstance(e, s.Call) else e.name if isinstance(e, s.Name) else ""
    kind = None if name in checker.scope.locals else checker.names.processes.get(name)
    if kind is None:
        return _check_identity(checker, e)
    checker.names.use(name, e.name.span if isinstance(e, s.Call) else e.place)
    args = e.args if isinstance(e, s.Call) else []
    if len(args) != (kind.ident is not None):
        expected = f"`{name}(p)` or `p`, for an identity p" if kind.ident else f"`{name}`"
        hint = f"`forall p: {name}. …` and `for p in {name}` reach each" if kind.ident else None
        checker.report.error("E416", f"this is not one {name}", e.span, expected, hint)
        return None
    return kind, checker.expr_as(args[0], kind.ident, f"the {name}") if kind.ident else None


def _check_identity(checker: TypeChecker, e: s.Expr) -> Party | None:
    identity = checker.expr(e)
    identity = checker.present(identity)
    t = identity.type
    if (single := checker.names.find_single(t)) and not can_fail(identity):
        return single, None
    kinds = [p for p in checker.names.processes.values() if p.ident and _is_alike(p.ident, t)]
    kinds = [p for p in kinds if isinstance(t, Int) and t.name == p.name] or kinds
    text = checker.text(e)
    if len(kinds) == 1:
        return kinds[0], checker.fit(identity, kinds[0].ident or t, f"the {kinds[0].name}", e.span)
    if kinds:
        expected = " or ".join(f"`{p.name}({text})`" for p in kinds)
        checker.report.error("E416", f"`{text}` fits several kinds of process", e.span, expected)
    elif not isinstance(t, Unknown):
        checker.report.error("E416", f"`{text}` names no process", e.span, EXPECTED)
    return None


def _is_alike(a: Type, b: Type) -> bool:
    return (isinstance(a, Int) and isinstance(b, Int)) or a == b or same_declaration(a, b)
