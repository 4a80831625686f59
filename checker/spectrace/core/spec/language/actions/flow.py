"""Data flow within an action: finds variables that are assigned twice with no read in between.

`x := 1` followed by `x := 2` is an error in a `.spec`. An action is one atomic step, so nothing can
ever observe the first value. Only assignments to a whole variable count.

The analysis passes through the statements with the set of *pending* assignments, whose values have
not been read yet. It works on the typed IR, where all reads are explicit. A call reads what its
definition reads. Procedures, which are definitions with a block, are already inlined, so the line
of an assignment tells which of them it comes from.
"""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.language.names import Names, Procedure
from spectrace.core.spec.language.syntax.trees import statements_in
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import expressions_of, is_local
from spectrace.core.spec.typed.types import Unknown


def _lines(p: Procedure) -> range:
    """The lines of a definition with a block."""
    return range(
        p.decl.span.line, max((x.span.end_line for x in statements_in(p.decl.body)), default=0) + 1
    )


class Flow:
    """Checks the bodies of one spec for overwritten values, one at a time."""

    def __init__(self, names: Names) -> None:
        self.report = names.report
        self.user_name = {v.key: v.name for v in names.all_vars()}
        self.procedure_at_line = {line: p for p in names.all_procedures() for line in _lines(p)}
        self.inside: Procedure | None = None
        self.reads = names.reads

    def check(self, body: tuple[ir.Stmt, ...], inside: Procedure | None = None) -> None:
        """Reports values that are overwritten before they are read.

        Both assignments must be in this body: it may overwrite what a called definition assigned.
        `inside` is the definition whose body this is, or None for an action.
        """
        self.inside = inside
        self._find_overwrites(body, {}, set())

    # ── assigned twice ──

    def _find_overwrites(
        self, body: tuple[ir.Stmt, ...], pending: dict[str, Span], seen: set[str]
    ) -> dict[str, Span]:
        """Returns the assignments that are still unread after `body`.

        pending: the span of each whole-variable assignment that is unread before it.
        seen: receives the variables that `body` reads.
        """
        pending = dict(pending)
        for st in body:
            read_here = {name for e in expressions_of(st) for name in self.reads(e)}
            seen |= read_here
            for name in read_here:
                pending.pop(name, None)
            match st:
                case ir.Assign() if (
                    self._assigns_whole(st) and st.span and not isinstance(st.value.type, Unknown)
                ):
                    if st.var in pending:
                        self._report_overwrite(st.var, pending[st.var], st.span)
                    pending[st.var] = st.span
                case ir.IfStmt():
                    pending = self._after_branches(st, pending, seen)
                case ir.Loop():
                    # It may not run at all, and an iteration may read what the one before has
                    # assigned.
                    self._find_overwrites(st.body, {}, read := set[str]())
                    seen |= read
                    pending = {k: v for k, v in pending.items() if k not in read}
                case ir.For():
                    # The loop may not run at all, so what only it assigns is not pending after it.
                    pending = {
                        k: v
                        for k, v in self._find_overwrites(st.body, pending, seen).items()
                        if k in pending
                    }
        return pending

    def _after_branches(
        self, st: ir.IfStmt, pending: dict[str, Span], outer: set[str]
    ) -> dict[str, Span]:
        """Checks an `if`, and returns the assignments that are pending after both of its branches.

        A default that one branch overrides is fine; one that both do is not. `outer` receives the
        variables that the branches read.
        """
        seen: set[str] = set()
        then = self._find_overwrites(st.then, {}, seen)
        orelse = self._find_overwrites(st.orelse, {}, seen)
        outer |= seen
        before = {k: v for k, v in pending.items() if k not in seen}
        for name in before.keys() & then.keys() & orelse.keys():
            self._report_overwrite(name, before[name], then[name])
        left = {**before, **then}
        right = {**before, **orelse}
        return {k: left[k] for k in left.keys() & right.keys()}

    def _report_overwrite(self, var: str, first: Span, at: Span) -> None:
        # Both assignments must be written in the body that is being checked; see `check`.
        owners = {self.procedure_at_line.get(span.line) for span in (first, at)}
        if owners != {self.inside}:
            return
        line = self.report.source.place(first)[1].line
        self.report.error(
            "E406",
            f"`{self.user_name[var]}` is assigned again, but the value from line "
            f"{line} was never read",
            at,
            "one assignment on each path",
            f"remove the assignment in line {line}",
        )

    def _assigns_whole(self, st: ir.Assign) -> bool:
        """Is a whole variable of the state assigned (in a process: the entry for `self`)?"""
        is_own = all(isinstance(x, ir.Expr) and is_local(x, "self") for x in st.path)
        return st.var in self.user_name and len(st.path) < 2 and is_own
