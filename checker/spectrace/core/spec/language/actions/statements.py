"""Type-checks the statements of an action in a `.spec`, and translates them from syntax to the IR.

Assignments are in assignments.py, and sends in sends.py. Errors are reported without stopping.

Checks across statements run on the result: double assignments in flow.py, the order of `for`
iterations in commute.py.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.assignments import Assignments
from spectrace.core.spec.language.actions.changes import delete, run_method
from spectrace.core.spec.language.actions.entries import (
    as_copied_view,
    check_head,
    report_removals,
    split_pair,
)
from spectrace.core.spec.language.actions.jumps import end_region
from spectrace.core.spec.language.actions.loops import Items, index_sequence
from spectrace.core.spec.language.actions.procedures import inline_procedure
from spectrace.core.spec.language.actions.sends import Sends, reads_network
from spectrace.core.spec.language.actions.steps import Test, Tested
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.names import Procedure
from spectrace.core.spec.language.rules.comprehensions import is_range
from spectrace.core.spec.language.rules.connections import check_close
from spectrace.core.spec.language.rules.options import (
    Present,
    find_present,
)
from spectrace.core.spec.language.rules.quantifiers import check_elements
from spectrace.core.spec.language.rules.unpacking import bind_pattern
from spectrace.core.spec.language.rules.views import is_view
from spectrace.core.spec.language.scope import LET_NAME, element
from spectrace.core.spec.language.syntax.trees import is_change
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import Block, assigned_variables, parts
from spectrace.core.spec.typed.types import (
    Seq,
    Set,
    Unknown,
)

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
        error. So an option stays an option if the block never needs its value.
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
        """Does the block need no conversion of an option but those that are present?"""
        before = self.scope.conversions
        with self._on_trial() as errors:
            self.scope.present = present
            self.block(body)
        return not errors and self.scope.conversions == before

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
            case s.Assign():
                self._assign(stmt, out)
            case s.Delete():
                delete(self.infer, stmt, out)
            case s.Let():
                value = self._run_effects(stmt.value, out) or self.infer.orderless(stmt.value)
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
                Sends(self.infer).send(stmt, out)
                self._forget_network()
            case s.Close():
                out += filter(None, [check_close(self.infer, stmt)])
                self._forget_network()
            case s.Run(call=s.Method() as method):
                run_method(self.infer, method, out, is_used=False)
            case s.Run(call=s.Call() as call):
                out += inline_procedure(self.infer, call, self.running, self.body)

    def _run_effects(self, e: s.Expr, out: list[ir.Stmt]) -> ir.Expr | None:
        """Runs a right side that changes something, and returns its value. None for any other."""
        return run_method(self.infer, e, out, is_used=True) if is_change(e) else None

    def _assign(self, stmt: s.Assign, out: list[ir.Stmt]) -> None:
        start = len(out)
        given = self._run_effects(stmt.value, out)
        if given and stmt.op != ":=":
            with self._on_trial():
                read = self.names.reads(self.infer.expr(stmt.target))
            if read & assigned_variables(out[start:]):
                text = f"the right side may change `{self.infer.text(stmt.target)}`"
                self.report.error("E421", text, stmt.span, "a `let` for the right side")
        if isinstance(stmt.target, s.TupleOf) and stmt.op == ":=":
            Assignments(self.infer).assign_several(stmt, out, given)
        else:
            Assignments(self.infer).assign(stmt, out, given)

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
        start = len(out)
        stmt = replace(stmt, domain=as_copied_view(self.infer, stmt.domain))
        domain, items = check_head(self.infer, stmt.domain, out)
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
        report_removals(self.infer, stmt.domain, domain, tuple(out[start:]))

    def _run_rounds(
        self, stmt: s.For, domain: ir.Expr, items: Items | None, is_ordered: bool
    ) -> Block:
        outer, names, before = self.regions, dict(self.scope.locals), self.scope.present
        self.regions = outer | {"break": Region(set_loops=not is_ordered), "continue": Region()}
        outer["return"].set_loops += not is_ordered
        lets = []
        if items and is_view(stmt.domain, "items") and (pair := split_pair(stmt.name)):
            each = self.infer.declare(pair[0], element(domain.type), LOOP_NAME)
            lets = bind_pattern(self.infer, pair[1], parts(items(each))[1], LOOP_NAME)
        elif isinstance(stmt.name, s.Ident) and not items:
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

    def _forget_network(self) -> None:
        """Ends the effect of the tests for `none` that depend on the network."""
        self.scope.present = frozenset(
            x for x in self.scope.present if not reads_network(self.names, x)
        )


def _never_ends(body: list[s.Stmt]) -> bool:
    """Does every path through a block take a jump?"""
    return any(
        all(map(_never_ends, [*(arm for _, arm in x.arms), x.orelse or []]))
        if isinstance(x, s.If)
        else isinstance(x, s.Jump)
        for x in body
    )
