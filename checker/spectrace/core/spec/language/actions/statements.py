"""Type-checks the statements of an action in a `.spec`, and translates them from syntax to the IR.

It also checks which variables they may write: an action of a process may assign only that process's
variables and *ghosts*, which are auxiliary variables that no step depends on. Errors are reported
without stopping.

The target of an assignment becomes a variable and a *path* of indices and fields. A variable of a
process with several members is *keyed*: it is a map from their identities. So within that process,
`log[i].term := t` has the path `self`, `i`, `term`.

Checks across statements run on the result: double assignments in flow.py, the order of `for`
iterations in commute.py.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.jumps import end_region
from spectrace.core.spec.language.actions.loops import Items, index_sequence, keep_value
from spectrace.core.spec.language.actions.procedures import inline_procedure
from spectrace.core.spec.language.actions.steps import Test, Tested
from spectrace.core.spec.language.actions.targets import find_present_after, read_along
from spectrace.core.spec.language.hints import unwrap_hint
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.names import Message, Procedure, SendSite, Variable
from spectrace.core.spec.language.rules.comprehensions import is_range
from spectrace.core.spec.language.rules.connections import check_close, check_number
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
from spectrace.core.spec.language.rules.operators import report_bare_element, resolve_overload
from spectrace.core.spec.language.rules.options import (
    Present,
    find_present,
    unwrap,
    unwrap_if_present,
)
from spectrace.core.spec.language.rules.quantifiers import check_elements
from spectrace.core.spec.language.rules.unpacking import bind_pattern, list_components
from spectrace.core.spec.language.scope import LET_NAME, element
from spectrace.core.spec.language.syntax.trees import list_targets
from spectrace.core.spec.language.wording import a_kind, describe_fields, kind_of, pluralize
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.build import can_fail
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import Block, parts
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
)

FOLD_HINT = "compute it in its `let`, with `a if c else b`, `sum`, a comprehension or `reduce`"
LOOP_NAME = "the name of the `for`"


@dataclass
class Region:
    """The statements that a jump leaves (jumps.py)."""

    flag: str = ""  # it gets one at its first jump
    present: list[Present] = field(default_factory=list)  # the tested options at each jump
    set_loops: int = 0  # how many loops over sets a jump from here would leave


class Statements:
    """Types the statements of one action, and returns them in the IR, the typed tree (`ir`).

    `infer` types expressions, and has the action's `scope`: its process, its local names, and its
    `footprint`, which records what it reads. `infer.fit` and `infer.expr_as` convert a value to a
    type or report a mismatch. `names` has the spec's declarations, and `names.uses` records for
    editors what each place in the text refers to.

    `report.error` takes a code, a text, a span, what was expected, and a hint. After an error, a
    method returns None, a placeholder or the type `Unknown`. The remaining expressions are still
    typed, with the result dropped, so that their errors are reported too.
    """

    def __init__(self, infer: Infer, running: tuple[Procedure, ...] = ()) -> None:
        """`running`: the stack of definitions that are being inlined."""
        self.running = list(running)
        self.infer = infer
        self.names = infer.names
        self.report = infer.report
        self.scope = infer.scope
        self.regions: dict[str, Region] = {}  # by the word of the jump that leaves each

    def body(self, body: list[s.Stmt]) -> Block:
        """The statements of a step or a procedure, which a `return` ends."""
        outer = self.regions
        self.regions = {"return": Region()}
        block = self._end_region("return", self.block(body))
        self.regions = outer
        return block

    def _end_region(self, word: str, body: Block) -> Block:
        region = self.regions[word]
        self.scope.present = self.scope.present.intersection(*region.present)
        return end_region(body, region.flag) if region.flag else body

    def _jump(self, stmt: s.Jump, out: list[ir.Stmt]) -> None:
        region = self.regions.get(stmt.word)
        if region is None:
            hint = "`return` ends a step; between steps, it is not indented below the `action`"
            self.report.error("E422", f"`{stmt.word}` outside a loop", stmt.span, "a `for`", hint)
        elif region.set_loops:
            text = f"`{stmt.word}` in a `for` over a set, which has no order"
            hint = "pick an element with `choose`, or order numbers with `sorted(…)`"
            self.report.error("E410", text, stmt.span, "a sequence or a range", hint)
        else:
            region.flag = region.flag or self.names.fresh("flag") + ir.FLAG
            region.present.append(self.scope.present)
            out.append(ir.SetFlag(region.flag, True, span=stmt.span))

    def block(self, body: list[s.Stmt]) -> tuple[ir.Stmt, ...]:
        """The statements of a block. Its local names go out of scope at the end."""
        if body and isinstance(body[0], Tested):
            return self._block_after_tests(body[0], body[1:])
        outer = dict(self.scope.locals)
        out: list[ir.Stmt] = []
        for stmt in body:
            self._statement(stmt, out)
        for name, local in self.scope.locals.items():
            if outer.get(name) is not local and not local.used and not name.startswith("_"):
                self.report.warning("W603", f"{local.what} `{name}` is never used", local.span)
        self.scope.locals = outer
        return tuple(out)

    def _block_after_tests(self, tested: Tested, body: list[s.Stmt]) -> tuple[ir.Stmt, ...]:
        """The block of a step, which may rely on the conditions that have led to it.

        Another process may have assigned `none` since, and then using the value is an evaluation
        error. So an option stays an option if the block is well typed without its test.
        """
        with self.infer.nested_scope(), self.report.try_out():
            self.scope.locals = {n: x for n, x in self.scope.locals.items() if n in tested.params}
            for test in tested.tests:
                self._assume_earlier(test)
            present = self.scope.present
        earlier = present - self.scope.present
        if earlier and not self._is_well_typed(body, self.scope.present):
            needed = {x for x in earlier if not self._is_well_typed(body, present - {x})}
            self.scope.present |= needed
        return self.block(body)

    def _assume_earlier(self, test: Test) -> None:
        for option in find_present(self.names, self.infer.expr(test.cond)).get(test.truth, ()):
            read = {self.names.by_key[key].name for key in self.names.reads(option)}
            if read.isdisjoint(test.assigned):
                self.scope.present |= {option}

    def _is_well_typed(self, body: list[s.Stmt], present: Present) -> bool:
        with self._on_trial() as errors:
            self.scope.present = present
            self.block(body)
        return not errors

    @contextmanager
    def _on_trial(self) -> Iterator[list[Diagnostic]]:
        """What is typed within a `with` block leaves no trace. Yields its errors."""
        regions = self.regions
        self.regions = {word: Region(set_loops=x.set_loops) for word, x in regions.items()}
        sends = [(message, len(message.sends)) for message in self.names.messages.values()]
        with self.infer.nested_scope(), self.report.try_out() as errors:
            yield errors
        for message, count in sends:
            del message.sends[count:]
        self.regions = regions

    def _statement(self, stmt: s.Stmt, out: list[ir.Stmt]) -> None:
        match stmt:
            case s.Require():
                cond = self.infer.boolean(stmt.cond, "the condition of `require`")
                out.append(ir.Require(cond, span=stmt.span))
                self.infer.assume(cond)
            case s.Discard():
                self.report.error(
                    "E419",
                    "`discard` is not the first statement of a handler",
                    stmt.span,
                    "`require not …`",
                )
            case s.Assign(target=s.TupleOf(), op=":="):
                self._assign_several(stmt, out)
            case s.Assign():
                self._assign(stmt, out)
            case s.Let():
                value = self.infer.expr(stmt.value)
                lets = bind_pattern(self.infer, stmt.name, value, LET_NAME)
                out += [replace(let, span=stmt.span) for let in lets]
            case s.Jump():
                self._jump(stmt, out)
            case s.Finally():
                out[:] = self._end_region("return", tuple(out))
                self.regions["return"] = Region()
            case s.Choose():
                self._choose(stmt, out)
            case s.If():
                out.append(self._branch(stmt, 0))
            case s.For():
                self._loop(stmt, out)
            case s.Send():
                self._send(stmt, out)
                self._forget(self._reads_network)
            case s.Close():
                out += filter(None, [check_close(self.infer, stmt)])
                self._forget(self._reads_network)
            case s.Run():
                out += inline_procedure(self.infer, stmt.call, self.running, self.body)

    def _choose(self, stmt: s.Choose, out: list[ir.Stmt]) -> None:
        """Appends one `ir.Choose` for each name. The last gets the condition, which may use them
        all."""
        for c in stmt.choices:
            domain = check_elements(self.infer, c.domain)
            local = self.infer.declare(c.name, element(domain.type), "the chosen value")
            out.append(ir.Choose(local.name, local.type, domain, TRUE, span=stmt.span))
        if stmt.where:
            where = self.infer.boolean(stmt.where, "the condition")
            self.infer.assume(where)
            last = out[-1]
            assert isinstance(last, ir.Choose)
            out[-1] = ir.Choose(last.name, last.type, last.domain, where, span=stmt.span)

    def _branch(self, stmt: s.If, arm: int) -> ir.IfStmt:
        """Translates the arms of an `if` from the index `arm` on, as nested two-way branches."""
        cond, body = stmt.arms[arm]
        test = self.infer.boolean(cond, "the condition")
        with self.infer.nested_scope():
            self.infer.assume(test)
            then = self.block(body)
            after_then = self.scope.present
        self.infer.assume(test, False)
        if arm + 1 < len(stmt.arms):
            orelse: tuple[ir.Stmt, ...] = (self._branch(stmt, arm + 1),)
        else:
            orelse = self.block(stmt.orelse or [])
        others = [*(x for _, x in stmt.arms[arm + 1 :]), stmt.orelse or []]
        if all(map(_never_ends, others)):
            self.scope.present = after_then
        elif not _never_ends(body):
            self.scope.present &= after_then
        return ir.IfStmt(test, then, orelse, span=cond.span)

    def _loop(self, stmt: s.For, out: list[ir.Stmt]) -> None:
        domain = self.infer.expr(stmt.domain)
        items = None
        if isinstance(stmt, s.ForReceivers) and not isinstance(domain.type, Set):
            assert isinstance(stmt.name, s.Ident)
            with self.infer.nested_scope():
                self.infer.stands_for(stmt.name, domain, LOOP_NAME)
                out += self.block(stmt.body)
            return
        if isinstance(domain.type, Seq):
            domain, items = index_sequence(self.names, domain, out)
        domain = self.infer.set_domain(domain, stmt.domain)
        is_ordered = is_range(domain) or isinstance(domain.type, Unknown)
        # Over a set, no round reads what another assigns (commute.py), so earlier tests hold in
        # each. Otherwise only those do that no round can undo.
        while is_ordered and (before := self.scope.present):
            with self._on_trial():
                self._run_rounds(stmt, domain, items, is_ordered)
                kept = self.scope.present
            self.scope.present = kept
            if kept == before:
                break
        out += self._run_rounds(stmt, domain, items, is_ordered)

    def _run_rounds(
        self, stmt: s.For, domain: ir.Expr, items: Items | None, is_ordered: bool
    ) -> Block:
        outer, names, before = self.regions, dict(self.scope.locals), self.scope.present
        self.regions = outer | {"break": Region(set_loops=not is_ordered), "continue": Region()}
        outer["return"].set_loops += not is_ordered
        lets = []
        if isinstance(stmt.name, s.Ident) and not items:
            each = self.infer.declare(stmt.name, element(domain.type), LOOP_NAME)
        else:
            each = ir.Local(element(domain.type), self.names.fresh("each"))
            lets = bind_pattern(self.infer, stmt.name, items(each) if items else each, LOOP_NAME)
        body = self._end_region("continue", self.block(stmt.body))
        body = (*(replace(let, span=stmt.span) for let in lets), *body)
        loop = (ir.Loop if is_ordered else ir.ForAll)(each.name, domain, body, span=stmt.span)
        block = self._end_region("break", (loop,))
        outer["return"].set_loops -= not is_ordered
        self.regions, self.scope.locals = outer, names
        self.scope.present &= before
        return block

    def _forget(self, may_have_changed: Callable[[ir.Expr], bool]) -> None:
        """Ends the effect of the tests that have shown options not to be `none`."""
        self.scope.present = frozenset(x for x in self.scope.present if not may_have_changed(x))

    def _reads_network(self, e: ir.Expr) -> bool:
        called = self.names.defs_by_key.get(e.name) if isinstance(e, ir.Call) else None
        if isinstance(e, ir.Sent | ir.InFlight | ir.CurrentConnection) or (
            called and called.footprint.sent
        ):
            return True
        return any(map(self._reads_network, parts(e)))

    # ── assignment ──

    def _assign_several(self, stmt: s.Assign, out: list[ir.Stmt]) -> None:
        """Computes all values of `a, b := x, y`, and then assigns them from left to right."""
        for target, value in list(self._compute_values(stmt.target, stmt.value, out)):
            self._assign(replace(stmt, target=target, span=target.span), out, value)

    def _compute_values(
        self, target: s.Expr, e: s.Expr, out: list[ir.Stmt]
    ) -> Iterator[tuple[s.Expr, ir.Expr]]:
        match target, e:
            case s.TupleOf(items=targets), s.TupleOf(items=items) if len(targets) == len(items):
                for pair in zip(targets, items, strict=True):
                    yield from self._compute_values(*pair, out)
                return
        roots = [self._root(x) for x in list_targets(target)]
        self.scope.ghosts = all(root is None or root[0].ghost for root in roots)
        value = self.infer.expr(e)
        self.scope.ghosts = False
        # A literal such as `{}` takes its type from its target.
        is_literal = not (can_fail(value) or self.names.reads(value) or self._reads_network(value))
        yield from self._unpack(target, value if is_literal else keep_value(self.names, value, out))

    def _unpack(self, target: s.Expr, value: ir.Expr) -> Iterator[tuple[s.Expr, ir.Expr]]:
        if not isinstance(target, s.TupleOf):
            yield target, value
            return
        parts = list_components(self.infer, value, len(target.items), target.span)
        for item, part in zip(target.items, parts, strict=True):
            yield from self._unpack(item, part)

    def _assign(self, stmt: s.Assign, out: list[ir.Stmt], given: ir.Expr | None = None) -> None:
        """given: the value, if it is typed already."""
        target = self._root(stmt.target)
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
            return self.infer.fit(value, t, what, stmt.value.span)
        old = unwrap_if_present(self._old(v, path, stmt), self.scope.present)
        kind = old.type if isinstance(t, Option) else t
        can_append = isinstance(kind, Seq) and stmt.op == "+="
        if not isinstance(kind, Int | Set | Unknown) and not can_append:
            self.report.error(
                "E302",
                f"`{stmt.op}` does not take {kind_of(t)}",
                stmt.target.span,
                "a number or a set (or a sequence, for `+=`)",
                self._suggest_filter(stmt) if isinstance(kind, Seq) else None,
            )
            return value
        sign = stmt.op[0]
        node = s.Binary(stmt.span, sign, stmt.target, stmt.value, stmt.span)
        placeholder = report_bare_element(self.infer, node, stmt.op, old, value)
        op = resolve_overload(sign, kind, value.type)
        combined = placeholder or self.infer.apply(
            op, [old, value], node, [stmt.target, stmt.value], label=f"`{stmt.op}`"
        )
        return self.infer.fit(combined, t, what, stmt.value.span)

    def _suggest_filter(self, stmt: s.Assign) -> str:
        q, unwanted = self.infer.text(stmt.target), self.infer.text(stmt.value)
        x = self.infer.find_unused("x")
        return f"write `{q} := [{x} for {x} in {q} if {x} not in {unwanted}]` to remove all copies"

    def _old(self, v: Variable, path: list[ir.Expr | str], stmt: s.Assign) -> ir.Expr:
        """An expression for the target's value before the assignment."""
        at = stmt.target.span
        self.scope.footprint.reads.setdefault(v.key, at)
        return read_along(v, path, at)[-1]

    def _root(self, e: s.Expr) -> tuple[Variable, list[s.Expr]] | None:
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
            root = self._root(member)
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
            self._report_not_variable(e.name, f"{local.what} of line {local.span.line}", e)
            return None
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
            self.report.unknown("E203", "variable", e, candidates, "a variable")
        return None

    def _report_not_variable(self, name: str, what: str, e: s.Expr) -> None:
        hint = FOLD_HINT if what.startswith(f"{LET_NAME} of line") else None
        self.report.error("E409", f"`{name}` is {what}, not a variable", e.span, "a variable", hint)

    def _may_write(self, v: Variable, e: s.Expr) -> bool:
        own = self.scope.process
        if v.decl.kind == "param":
            self._report_not_variable(v.name, "a parameter", e)
            return False
        if own is None or v.process is own or v.ghost:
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
                t = unwrap_if_present(option, self.scope.present).type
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
            self._no_field(t, e)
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

    def _no_field(self, t: Type, e: s.Member) -> None:
        if isinstance(t, Option) and isinstance(t.elem, Record):
            text = self.infer.text(e.base)
            self.report.error(
                "E307",
                f"`{text}` may be none, and none has no fields",
                e.name.span,
                "a record before the `.`",
                f"assign the whole: `{text} := the({text}) with {e.name.name} = …`",
            )
        else:
            report_missing_field(self.infer, t, e.name, self.infer.text(e.base))

    def _sequence_index(self, e: s.Index) -> ir.Expr | None:
        index = self.infer.expr(e.index)
        if not isinstance(index.type, Int | Unknown):
            self.report.error(
                "E302",
                f"an index of a sequence is a number, not {kind_of(index.type)}",
                e.index.span,
                "a non-negative number",
            )
        return index

    # ── sending ──

    def _send(self, stmt: s.Send, out: list[ir.Stmt]) -> None:
        m = self.names.messages.get(stmt.message.name)
        if m is None:
            self.report.unknown("E207", "message", stmt.message, self.names.messages, "a message")
        args = self._fields(stmt, m)
        to = self._identity(stmt.to) if stmt.to else None
        number = check_number(self.infer, stmt.number, "`send … on`") if stmt.number else None
        if m is None:
            return
        self.names.uses.refer(stmt.message.span, m.decl.name.span)
        own = self.scope.process
        t = (element(to.type) if isinstance(to.type, Set) else to.type) if to else None
        single = self.names.find_single(t)
        m.sends.append(
            SendSite(
                stmt.span, own, None if single else t, stmt.to.span if stmt.to else None, single
            )
        )
        if args is None:
            return
        sender = ir.Local(own.ident, "self") if own and own.ident is not None else None
        send = ir.Send(m.name, args, None if single else to, sender, number, span=stmt.span)
        if to and t and isinstance(to.type, Set):
            # The message is computed once, before any copy of it is in the network.
            args = tuple(keep_value(self.names, x, out) for x in args)
            each = ir.Local(t, self.names.fresh("receiver"), span=to.span)
            number = number and keep_value(self.names, number, out)
            send = replace(send, args=args, to=send.to and each, number=number)
            out.append(ir.ForAll(each.name, to, (send,), span=stmt.span))
            return
        if to and single:
            keep_value(self.names, to, out)  # it may fail
        out.append(send)

    def _identity(self, e: s.Expr) -> ir.Expr:
        """Types an address, which must not be optional."""
        to = self.infer.expr(e)
        if not isinstance(to.type, Option) or isinstance(to.type.elem, Unknown):
            return to
        text = self.infer.text(e)
        self.report.error(
            "E416", f"`{text}` is optional", e.span, "the identity of a process", unwrap_hint(text)
        )
        return ir.Apply(to.type.elem, "the", (to,), span=e.span)

    def _fields(self, stmt: s.Send, m: Message | None) -> tuple[ir.Expr, ...] | None:
        """Types the arguments of a `send`; None if the message is unknown or their number is
        wrong."""
        given = stmt.args or []
        if m is None or len(given) != len(m.fields):
            for a in given:
                self.infer.expr(a)
            if m is not None:
                count = pluralize(len(m.fields), "field")
                fields = ", ".join(describe_fields(m.fields))
                self.report.error(
                    "E209",
                    f"`{m.name}` has {count}, not {len(given)}",
                    stmt.span,
                    f"`send {m.name}({fields})`" if m.fields else f"`send {m.name}`",
                )
            return None
        return tuple(
            self.infer.expr_as(a, t, f"the field `{n}` of `{m.name}`")
            for a, (n, t) in zip(given, m.fields, strict=True)
        )


def _never_ends(body: list[s.Stmt]) -> bool:
    """Does every path through a block take a jump?"""
    return any(
        all(map(_never_ends, [*(arm for _, arm in x.arms), x.orelse or []]))
        if isinstance(x, s.If)
        else isinstance(x, s.Jump)
        for x in body
    )
