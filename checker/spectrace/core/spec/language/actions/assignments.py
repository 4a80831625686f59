"""Type-checks the assignments of an action, and translates them to the IR.

It also checks which variables they may write: an action of a process may assign only that process's
variables and ghosts. Errors are reported without stopping.

The target of an assignment becomes a variable and an access path of indices and fields. A variable
of a process with several members is *keyed*: it is a map from their identities. So within that
process, `log[i].term := t` has the path `self`, `i`, `term`.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.loops import keep_value
from spectrace.core.spec.language.actions.sends import reads_network
from spectrace.core.spec.language.actions.targets import find_present_after, read_along
from spectrace.core.spec.language.actions.variables import note_type
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.names import Variable
from spectrace.core.spec.language.rules.indexing import (
    count_from_end,
    get_negative,
    report_not_indexable,
)
from spectrace.core.spec.language.rules.lookup import (
    as_member,
    is_process_member,
    report_missing_field,
)
from spectrace.core.spec.language.rules.operators import (
    check_merge,
    count_truth,
    report_bare_element,
    resolve_overload,
)
from spectrace.core.spec.language.rules.options import (
    unwrap,
    unwrap_if_present,
)
from spectrace.core.spec.language.rules.unpacking import list_components
from spectrace.core.spec.language.syntax.trees import list_targets
from spectrace.core.spec.language.wording import a_kind, kind_of
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import can_fail
from spectrace.core.spec.typed.types import (
    Int,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Tuple,
    Type,
    Unknown,
    dict_of,
    dict_parts,
    is_dict,
)


class Assignments:
    """Types the assignments of one action. Errors are handled as in `Statements`."""

    def __init__(self, infer: Infer) -> None:
        self.infer = infer
        self.names = infer.names
        self.report = infer.report
        self.scope = infer.scope

    def assign_several(self, stmt: s.Assign, out: list[ir.Stmt], given: ir.Expr | None) -> None:
        """Computes all values of `a, b := x, y`, and then assigns them from left to right."""
        pairs = self._compute_values(stmt.target, stmt.value, out)
        for target, value in list(self._unpack(stmt.target, given) if given else pairs):
            self.assign(replace(stmt, target=target, span=target.span), out, value)

    def _compute_values(
        self, target: s.Expr, e: s.Expr, out: list[ir.Stmt]
    ) -> Iterator[tuple[s.Expr, ir.Expr]]:
        match target, e:
            case s.TupleOf(items=targets), s.TupleOf(items=items) if len(targets) == len(items):
                for pair in zip(targets, items, strict=True):
                    yield from self._compute_values(*pair, out)
                return
        roots = [self.find_root(x) for x in list_targets(target)]
        self.scope.ghosts = all(root is None or root[0].ghost for root in roots)
        value = self.infer.expr(e)
        self.scope.ghosts = False
        # A literal such as `{}` takes its type from its target.
        is_literal = not (
            can_fail(value) or self.names.reads(value) or reads_network(self.names, value)
        )
        yield from self._unpack(target, value if is_literal else keep_value(self.names, value, out))

    def _unpack(self, target: s.Expr, value: ir.Expr) -> Iterator[tuple[s.Expr, ir.Expr]]:
        if not isinstance(target, s.TupleOf):
            yield target, value
            return
        parts = list_components(self.infer, value, len(target.items), target.span)
        for item, part in zip(target.items, parts, strict=True):
            yield from self._unpack(item, part)

    def assign(self, stmt: s.Assign, out: list[ir.Stmt], given: ir.Expr | None = None) -> None:
        """given: the value, if it is typed already."""
        target = self.find_root(stmt.target)
        if target is None:
            if given is None:
                self.infer.expr(stmt.value)
            return
        v, steps = target
        # Only an assignment to a ghost may read ghosts.
        before = self.scope.ghosts
        self.scope.ghosts = v.ghost
        path, t = self._path(v, steps)
        self.names.uses.types[stmt.target.place] = t
        v.written = True
        value = self._value(stmt, given or self.infer.expr(stmt.value), v, path, t)
        self.scope.ghosts = before
        assignment = ir.Assign(v.key, tuple(path), value, span=stmt.span)
        out.append(assignment)
        self.scope.present = find_present_after(self.names, self.scope.present, assignment)

    def _value(
        self, stmt: s.Assign, value: ir.Expr, v: Variable, path: list[ir.Expr | str], t: Type
    ) -> ir.Expr:
        """Returns the expression that an assignment stores; `x += e` is `x := x + e`."""
        what = f"`{self.infer.text(stmt.target)}`"
        if stmt.op == ":=":
            note_type(self.names, v, path, value.type)
            return self.infer.fit(value, t, what, stmt.value.span)
        old = self.infer.present(unwrap_if_present(self._old(v, path, stmt), self.scope.present))
        kind = old.type if isinstance(t, Option) else t
        if is_dict(kind) and stmt.op == "|=":
            merged = check_merge(self.infer, old, self.infer.present(value), stmt.span)
            self.names.changes[stmt.span] = stmt.op
            note_type(self.names, v, path, merged.type)
            return self.infer.fit(merged, t, what, stmt.value.span)
        can_append = isinstance(kind, Seq) and stmt.op == "+="
        if not isinstance(kind, Int | Set | Unknown) and not can_append:
            self.report.error(
                "E302",
                f"`{stmt.op}` does not take {kind_of(t)}",
                stmt.span if isinstance(kind, Seq) else stmt.target.span,
                "a number or a set (or a sequence, for `+=`)",
                "`remove` takes out one copy, and a comprehension all"
                if isinstance(kind, Seq)
                else None,
            )
            return value
        sign = stmt.op[:-1]
        value = self.infer.present_parts(value, kind) if sign == "+" else self.infer.present(value)
        value = count_truth(value, stmt.value) if isinstance(kind, Int) else value
        node = s.Binary(stmt.span, sign, stmt.target, stmt.value, stmt.span)
        placeholder = report_bare_element(self.infer, node, stmt.op, old, value)
        op = resolve_overload(sign, kind, value.type)
        combined = placeholder or self.infer.apply(
            op, [old, value], node, [stmt.target, stmt.value], label=f"`{stmt.op}`"
        )
        self.names.changes[stmt.span] = stmt.op
        note_type(self.names, v, path, combined.type)
        return self.infer.fit(combined, t, what, stmt.value.span)

    def _old(self, v: Variable, path: list[ir.Expr | str], stmt: s.Assign) -> ir.Expr:
        """An expression for the target's value before the assignment."""
        at = stmt.target.span
        self.scope.footprint.reads.setdefault(v.key, at)
        return read_along(v, path, at)[-1]

    def find_root(self, e: s.Expr) -> tuple[Variable, list[s.Expr]] | None:
        """Returns the variable that a target assigns, and the accesses below it; None after an
        error.

        For `log[i].term`, these are the variable `log` and the nodes `log[i]` and `log[i].term`.
        """
        steps: list[s.Expr] = []
        while isinstance(e, s.Member | s.Index) and not is_process_member(self.infer, e):
            steps.insert(0, e)
            e = e.base
        # If a module is imported as q, every `q.f` has been rewritten to one dotted name. Where q
        # is also a variable with the field f, that is undone here.
        if member := as_member(self.infer, e):
            root = self.find_root(member)
            return root and (root[0], [*root[1], *steps])
        v = self._variable(e)
        if v:
            self.names.uses.refer(
                e.name.span if isinstance(e, s.Member) else e.place, v.decl.name.span
            )
        return (v, steps) if v and self._may_write(v, e) else None

    def _variable(self, e: s.Expr) -> Variable | None:
        """Resolves the variable `x` or `P.x` of a target. If there is none, reports an error."""
        own = self.scope.process
        if isinstance(e, s.Member) and isinstance(e.base, s.Name):
            p = self.names.processes[e.base.name]
            self.names.use(p.name, e.base.place)
            if e.name.name not in p.vars:
                self.report.unknown(
                    "E203", "variable", e.name, p.vars, f"a variable of {p.name}", p.name
                )
            elif p is own and p.vars[e.name.name].keyed:
                self.infer.expr(e)  # to report the error
                return None
            return p.vars.get(e.name.name)
        if not isinstance(e, s.Name):
            hint = (
                "`x'` stands for the value after a step, in `step` properties; assign to `x`"
                if isinstance(e, s.Prime)
                else None
            )
            if self.infer.text(e) == "self":
                hint = "a process names its own variables without `self.`"
            self.report.error(
                "E409",
                "this cannot be assigned",
                e.span,
                "a variable, or an index or field of one",
                hint,
            )
            return None
        if e.name in self.scope.locals:
            local = self.scope.locals[e.name]
            local.used = True
            self.names.uses.refer(e.place, local.span)
            return local.variable
        if own and e.name in own.vars:
            return own.vars[e.name]
        if e.name in self.names.vars:
            self.names.use(e.name, e.place)
            return self.names.vars[e.name]
        return self._out_of_scope(e)

    def _out_of_scope(self, e: s.Name) -> Variable | None:
        """Resolves a name that is neither local, global, nor a variable of the acting process.

        It is accepted if exactly one process has such a variable; `_may_write` decides the rest.
        """
        own = self.scope.process
        variables = self.names.process_vars(e.name)
        if len(variables) == 1:
            return variables[0]
        if variables:
            self.infer.expr(e)  # to report the error
        elif e.name in self.names.symbols:
            self._report_not_variable(e.name, a_kind(self.names.symbols[e.name].kind), e)
        elif own and e.name in own.defs:
            self._report_not_variable(e.name, "a definition", e)
        else:
            visible = [*(own.vars if own else ()), *self.names.vars]
            candidates = visible or [v.name for v in self.names.all_vars()]
            expected = f"a variable, or `let {e.name.rpartition('.')[2]} = …` for a new local"
            self.report.unknown("E203", "variable", e, candidates, expected)
        return None

    def _report_not_variable(self, name: str, what: str, e: s.Expr) -> None:
        self.report.error("E409", f"`{name}` is {what}, not a variable", e.span, "a variable")

    def _may_write(self, v: Variable, e: s.Expr) -> bool:
        own = self.scope.process
        if v.decl.kind == "param":
            self._report_not_variable(v.name, "a parameter", e)
            return False
        if own is None or v.process is own or v.ghost or v.is_local:
            return True
        v.written = True
        whose = f"a variable of {v.process.name}" if v.process else "a global variable"
        hint = (
            f"tell {v.process.name} in a message"
            if v.process
            else "declare it in the process, or as a `ghost` if only properties read it"
        )
        self.report.error(
            "E402",
            f"`{v.name}` is {whose}, and {own.name} cannot write it",
            e.span,
            f"variables of {own.name}, and ghosts",
            hint,
        )
        return False

    def _path(self, v: Variable, steps: list[s.Expr]) -> tuple[list[ir.Expr | str], Type]:
        """The typed path, and the type of the value at its end."""
        path: list[ir.Expr | str] = []
        t = v.type
        if v.keyed and v.process is self.scope.process:
            assert v.process is not None and v.process.ident is not None
            self.scope.footprint.uses_self = True
            path = [ir.Local(v.process.ident, "self")]
            t = v.cell  # the declared type, of one member's value
        for e in steps:
            if isinstance(t, Option):
                option = read_along(v, path, e.span)[-1]
                t = self.infer.present(unwrap_if_present(option, self.scope.present)).type
            if t == Set(Unknown()) and isinstance(e, s.Index):  # `{}` is to be a dictionary
                note_type(self.names, v, path, dict_of(self.infer.expr(e.index).type, Unknown()))
            whole = t
            step, t = self._step(t, e)
            if isinstance(whole, Seq) and isinstance(e, s.Index) and get_negative(e.index):
                assert isinstance(step, ir.Expr)
                step = count_from_end(unwrap(read_along(v, path, None)[-1]), step)
            if step is not None:
                path.append(step)
        return path, t

    def _step(self, t: Type, e: s.Expr) -> tuple[ir.Expr | str | None, Type]:
        """Types one index or field of a target of type t. Returns it, and the type of that part."""
        assert isinstance(e, s.Member | s.Index)
        if isinstance(e, s.Member):
            if isinstance(t, Record) and e.name.name in dict(t.fields):
                self.names.uses.refer_to_field(e.name.span, t, e.name.name)
                return e.name.name, dict(t.fields)[e.name.name]
            report_missing_field(self.infer, t, e.name, self.infer.text(e.base))
        elif is_dict(t):
            key, value = dict_parts(t)
            return self.infer.expr_as(e.index, key, f"a key of `{self.infer.text(e.base)}`"), value
        elif isinstance(t, MapOf):
            what = f"the index of `{self.infer.text(e.base)}`"
            return self.infer.expr_as(e.index, t.key, what), t.val
        elif isinstance(t, Seq):
            return self._sequence_index(e), t.elem
        elif isinstance(t, Tuple):
            self.report.error(
                "E409",
                "a component of a tuple cannot be assigned",
                e.span,
                "the whole tuple",
                f"`{self.infer.text(e.base)} := {self.infer.text(e.base)} with [i] = …`",
            )
        elif not isinstance(t, Unknown):
            report_not_indexable(self.infer, t, e.base)
        return None, Unknown()

    def _sequence_index(self, e: s.Index) -> ir.Expr | None:
        index = self.infer.present(self.infer.expr(e.index))
        if not isinstance(index.type, Int | Unknown):
            self.report.error(
                "E302",
                f"an index of a sequence is a number, not {kind_of(index.type)}",
                e.index.span,
                "a non-negative number",
            )
        return index
