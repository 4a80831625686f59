"""Definitions whose block has `return e`.

One that changes nothing outside itself is a definition of a value, which any expression can call.
Any other is inlined like a procedure, and its call is a statement or a whole right side.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.rules.views import is_view
from spectrace.core.spec.language.syntax.trees import (
    find_root_name,
    has_result,
    list_bound_names,
    list_changed,
    list_changed_names,
    nodes,
    statements_in,
    with_members,
)

EFFECTS = (s.Require, s.Discard, s.Choose, s.Send, s.Close)


def never_ends(
    body: list[s.Stmt], jumps: tuple[str, ...] = ("return", "break", "continue")
) -> bool:
    """Does every path through a block take one of these jumps, fail, or stay in a loop?"""
    for x in body:
        match x:
            case s.Jump():
                return x.word in jumps
            case s.Assert() if s.get_word(x.cond) == "false":
                return True
            case s.If() if all(
                never_ends(b, jumps) for b in (*(b for _, b in x.arms), x.orelse or [])
            ):
                return True
            case s.While() if is_true(x.cond) and not _has_break(x.body):
                return True
    return False


def is_true(e: s.Expr) -> bool:
    return isinstance(e, s.Literal) and e.word == "true"


def _has_break(body: list[s.Stmt]) -> bool:
    return any(
        any(map(_has_break, (*(b for _, b in x.arms), x.orelse or [])))
        if isinstance(x, s.If)
        else isinstance(x, s.Jump) and x.word == "break"
        for x in body
    )


def desugar_results(tree: s.File) -> s.File:
    """Turns each block that only computes a result into the definition of a value."""
    blocks = [d for d in with_members(tree.decls) if isinstance(d, s.ProcedureDecl)]
    pure = [d for d in blocks if has_result(d) and not _has_effects(d)]
    if not pure:
        return tree
    while True:
        effective = {d.name.name for d in blocks if d not in pure}
        rest = [d for d in pure if effective.isdisjoint(list_mentioned(d.body))]
        if len(rest) == len(pure):
            break
        pure = rest

    def convert(d: s.Decl) -> s.Decl:
        if isinstance(d, s.ProcessDecl):
            return replace(d, members=list(map(convert, d.members)))
        if isinstance(d, s.ProcedureDecl) and d in pure:
            whole = d.span.to([*statements_in(d.body)][-1].span)
            return s.DefDecl(d.span, d.name, d.params, d.result, s.Computed(whole, d.body))
        return d

    return replace(tree, decls=list(map(convert, tree.decls)))


def list_mentioned(body: list[s.Stmt]) -> list[str]:
    """The names that the statements use or call."""
    uses = (x for x in nodes(body) if isinstance(x, s.Name | s.Call))
    return [x.name if isinstance(x, s.Name) else x.name.name for x in uses]


def _list_changed_in_place(body: list[s.Stmt]) -> set[str]:
    """Also has the d of `for v in d.values()`, if the loop changes v in place."""
    names = set()
    for x in statements_in(body):
        targets = (
            t for t in list_changed(x) if not isinstance(x, s.Assign) or type(t) is not s.Name
        )
        names |= set(map(find_root_name, targets))
        if isinstance(x, s.For) and is_view(view := x.domain, "values", "items"):
            bound = list_bound_names([replace(x, body=[])])
            if bound & _list_changed_in_place(x.body):
                names.add(find_root_name(view.base))
    return names


def _has_effects(d: s.ProcedureDecl) -> bool:
    own = list_bound_names(d.body) | {f.name.name for f in d.params or []}
    changed = list_changed_names(d.body) | _list_changed_in_place(d.body)
    return not changed <= own or any(
        isinstance(x, EFFECTS) or (isinstance(x, s.Run) and isinstance(x.call, s.Call))
        for x in statements_in(d.body)
    )
