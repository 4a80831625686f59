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
from spectrace.core.spec.language.actions.changes import delete, name_value, run_method
from spectrace.core.spec.language.actions.entries import (
    as_copied_view,
    check_head,
    inline_changed_value,
    report_removals,
    split_pair,
)
from spectrace.core.spec.language.actions.jumps import end_region
from spectrace.core.spec.language.actions.loops import (
    Items,
    count_rounds,
    index_sequence,
    keep_value,
)
from spectrace.core.spec.language.actions.procedures import inline_procedure
from spectrace.core.spec.language.actions.results import (
    is_true,
    list_mentioned,
    never_ends,
)
from spectrace.core.spec.language.actions.searches import rewrite_set_loop
from spectrace.core.spec.language.actions.sends import Sends, reads_network
from spectrace.core.spec.language.actions.sharing import check_sharing
from spectrace.core.spec.language.actions.steps import Test, Tested
from spectrace.core.spec.language.actions.targets import find_present_after
from spectrace.core.spec.language.actions.variables import Result, make_variable, note_type
from spectrace.core.spec.language.actions.versions import compute
from spectrace.core.spec.language.infer import RULES, Infer
from spectrace.core.spec.language.names import Procedure
from spectrace.core.spec.language.rules.checker import TypeChecker, is_placeholder
from spectrace.core.spec.language.rules.comprehensions import as_sequence, is_range
from spectrace.core.spec.language.rules.connections import check_close
from spectrace.core.spec.language.rules.definitions import check_definition
from spectrace.core.spec.language.rules.functions import MAX_TRIALS
from spectrace.core.spec.language.rules.methods import fail_unless
from spectrace.core.spec.language.rules.options import (
    Present,
    find_present,
)
from spectrace.core.spec.language.rules.quantifiers import check_elements
from spectrace.core.spec.language.rules.unpacking import bind_pattern
from spectrace.core.spec.language.rules.views import is_view
from spectrace.core.spec.language.scope import LET_NAME, element
from spectrace.core.spec.language.syntax.trees import (
    has_result,
    is_change,
    list_changed_names,
    list_targets,
)
from spectrace.core.spec.language.wording import value_of_type
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import Block, assigned_variables, parts
from spectrace.core.spec.typed.types import (
    BOOL,
    INT,
    Option,
    Seq,
    Set,
    Type,
    Unknown,
)

LOOP_NAME = "the name of the `for`"


@dataclass
class Region:
    """The statements that a jump leaves (jumps.py)."""

    flag: str = ""  # it gets one at its first jump
    present: list[Present] = field(default_factory=list)  # the tested options at each jump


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
        self.result: Result | None = None  # of the definition that a `return` would leave
        self.returned: ir.Expr | None = None  # see `procedure`

    def body(self, body: list[s.Stmt], result: Result | None = None) -> Block:
        """The statements of a step or a definition, which a `return` ends."""
        own = self.scope.process.vars if self.scope.process else {}
        if result or any(
            x not in own and x not in self.names.vars for x in list_changed_names(body)
        ):
            # Each trial can only fill in the type of another `none`, `{}` or `[]`.
            known, trials = None, 0
            while known != self.names.local_types and trials < MAX_TRIALS:
                known, trials = dict(self.names.local_types), trials + 1
                with self._on_trial():
                    self._run_body(body, result)
        return self._run_body(body, result)

    def _run_body(self, body: list[s.Stmt], result: Result | None) -> Block:
        outer = self.regions, self.result
        self.regions, self.result = {"return": Region()}, result
        start = result.declare(self.names) if result else ()
        block = self._end_region("return", self.block(body))
        self.regions, self.result = outer
        return (*start, *block)

    def procedure(self, d: Procedure) -> Block:
        """The block of a definition. If it has a result, `returned` is that afterwards."""
        if not has_result(d.decl):
            return self.body(d.decl.body)
        block, self.returned = self.function(d.decl.body, d.decl.name, d.result)
        return block

    def function(self, body: list[s.Stmt], name: s.Ident, t: Type | None) -> tuple[Block, ir.Expr]:
        """The block of a definition with a result, and the expression for that after it."""
        if not never_ends(body, ("return",)):
            # A `return` may be in a line that did not parse.
            if not isinstance(t, Option | None) and "return" not in self.report.unparsed_names:
                text = f"`{name.written}` may reach the end of its block, where it has no result"
                self.report.error("E422", text, name.span, "a `return` on every path")
            body = [*body, s.Jump(name.span, "return")] if isinstance(t, Option | None) else body
        result = Result(name, t)
        return self.body(body, result), result.read()

    def _end_region(self, word: str, body: Block) -> Block:
        region = self.regions[word]
        self.scope.present = self.scope.present.intersection(*region.present)
        return end_region(body, region.flag) if region.flag else body

    def _jump(self, stmt: s.Jump, out: list[ir.Stmt]) -> None:
        region = self.regions.get(stmt.word)
        if region is None:
            hint = "`return` ends a step; between steps, it is not indented below the `action`"
            self.report.error("E422", f"`{stmt.word}` outside a loop", stmt.span, "a `for`", hint)
        else:
            if self.result and stmt.word == "return":
                e = stmt.value or s.Literal(stmt.span, "none")
                value = self._run_effects(e, out) or self.infer.expr(e)
                out.append(self.result.assign(self.infer, value, e.span))
            elif stmt.value:
                text = "a step has no result"
                self.report.error("E422", text, stmt.value.span, "`return` alone, or a `send`")
            region.flag = region.flag or self.names.fresh("flag") + ir.FLAG
            region.present.append(self.scope.present)
            out.append(ir.SetFlag(region.flag, True, span=stmt.span))

    def block(self, body: list[s.Stmt]) -> tuple[ir.Stmt, ...]:
        """The statements of a block. Its local names go out of scope at the end."""
        if body and isinstance(body[0], Tested):
            return self._block_after_tests(body[0], body[1:])
        outer = dict(self.scope.locals)
        out: list[ir.Stmt] = []
        changed = list_changed_names(body)
        for stmt in body:
            self._make_variables(changed, out)
            self._statement(stmt, out)
        for name, local in self.scope.locals.items():
            if outer.get(name) is not local and not local.used and not name.startswith("_"):
                self.report.warning("W603", f"{local.what} `{name}` is never used", local.span)
        self.scope.locals = outer
        return tuple(out)

    def _make_variables(self, changed: set[str], out: list[ir.Stmt]) -> None:
        """Turns each local that is to be changed into a variable (variables.py)."""
        for name, local in list(self.scope.locals.items()):
            if name in changed and not local.variable:
                v = make_variable(self.names, name, local.span, local.expr.type)
                note_type(self.names, v, (), local.expr.type)
                value = self.infer.fit(local.expr, v.type, f"`{name}`", local.span)
                out.append(ir.LetStmt(v.key, value, span=local.span))
                first = ir.Assign(v.key, (), value)
                self.scope.present = find_present_after(self.names, self.scope.present, first)
                local.used = True
                read = ir.Read(v.type, v.key)
                self.scope.locals[name] = replace(local, expr=read, variable=v)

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
        self.regions = {word: Region() for word in regions}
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
            case s.Assert():
                self._assert(stmt, out)
            case s.Assign(has_rest=True) | s.Let(has_rest=True):
                self._unpack_sequence(stmt, out)
            case s.Assign():
                self._assign(stmt, out)
            case s.Delete():
                delete(self.infer, stmt, out)
            case s.Let():
                check = self.infer.expr if stmt.type else self.infer.orderless
                value = self._run_effects(stmt.value, out) or check(stmt.value)
                if stmt.type:
                    t = self.infer.types.read(stmt.type, stored=False)
                    value = self.infer.fit(value, t, "the local", stmt.value.span)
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
            case s.While():
                self._while(stmt, out)
            case s.Send():
                Sends(self.infer).send(stmt, out)
                self._forget_network()
            case s.Close():
                out += filter(None, [check_close(self.infer, stmt)])
                self._forget_network()
            case s.Run(call=s.Method() as method):
                run_method(self.infer, method, out, is_used=False)
            case s.Run(call=s.Call() as call):
                out += inline_procedure(self.infer, call, self.running, self.procedure)

    def _assert(self, stmt: s.Assert, out: list[ir.Stmt]) -> None:
        if any(d.decl.name.written == "assert" for d in self.names.all_procedures()):
            text = "`assert` is both a statement and a definition of this spec"
            self.report.error("E202", text, stmt.span, "`assert(…)` without a space, for a call")
        cond = self.infer.boolean(stmt.cond, "the condition of `assert`")
        text = f"the assertion fails: {stmt.text or self.infer.text(stmt.cond)}"
        keep_value(self.names, fail_unless(self.infer, cond, text, stmt), out)
        self.infer.assume(cond)

    def _unpack_sequence(self, stmt: s.Assign | s.Let, out: list[ir.Stmt]) -> None:
        """`a, *rest = q` is `a, rest = q[0], q[1:]`, if q is long enough."""
        targets = stmt.target if isinstance(stmt, s.Assign) else stmt.name
        assert isinstance(targets, s.TupleOf | s.Unpacking)
        count, at = len(targets.items) - 1, stmt.value.span
        value = self._run_effects(stmt.value, out) or self.infer.expr(stmt.value)
        value = as_sequence(self.infer.present(value))
        if not (isinstance(value.type, Seq) or is_placeholder(value)):
            text = f"this unpacks a sequence, but gets {value_of_type(value.type)}"
            value = self.infer.reject("E306", text, at, "a sequence")
        value = keep_value(self.names, value, out)
        length = ir.Apply(INT, "len", (value,))
        is_long = ir.Apply(BOOL, "ge", (length, ir.Const(INT, count)))
        text = "there are not enough elements to unpack"
        keep_value(self.names, fail_unless(self.infer, is_long, text, stmt), out)
        with name_value(self.infer, value, at) as q:
            first = [s.Index(at, q, s.Number(at, i)) for i in range(count)]
            items = s.TupleOf(at, [*first, s.Slice(at, q, s.Number(at, count), None)])
            self._statement(replace(stmt, value=items, has_rest=False), out)

    def _run_effects(self, e: s.Expr, out: list[ir.Stmt]) -> ir.Expr | None:
        """Runs a right side that changes something, and returns its value. None for any other."""
        if is_change(e):
            return run_method(self.infer, e, out, is_used=True)
        # A lemma file must not run the blocks of its spec.
        is_lemma = self.report.source.lemma_file_of(e.span.line) is not None
        procedures = {} if is_lemma else (self.scope.process or self.names).procedures
        if isinstance(e, s.Call) and (d := procedures.get(e.name.name)) and has_result(d.decl):
            block = inline_procedure(self.infer, e, self.running, self.procedure)
            out += block
            if not (block and self.returned):
                return self.infer.placeholder(e.span)
            return keep_value(self.names, replace(self.returned, span=e.span), out)
        return None

    def _assign(self, stmt: s.Assign, out: list[ir.Stmt]) -> None:
        start = len(out)
        given = self._run_effects(stmt.value, out)
        new = [x for x in list_targets(stmt.target) if isinstance(x, s.Name) and self._is_new(x)]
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
        # Each has been reported. As a local, it causes no further errors.
        for x in new if stmt.op == ":=" else ():
            with self._on_trial():
                t = (given or self.infer.expr(stmt.value)).type if x is stmt.target else Unknown()
            self.infer.declare(s.Ident(x.span, x.name), t, LET_NAME)
            self.scope.locals[x.name].used = True

    def _is_new(self, e: s.Name) -> bool:
        is_known = e.name in self.scope.locals or self.names.declares(e.name)
        return not is_known and "." not in e.name and e.name != "_"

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
        if all(map(never_ends, others)):
            self.scope.present = after_then
        elif not never_ends(body):
            self.scope.present &= after_then
        return ir.IfStmt(test, then, orelse, span=cond.span)

    def _loop(self, stmt: s.For, out: list[ir.Stmt]) -> None:
        start = len(out)
        stmt = inline_changed_value(self.infer, stmt)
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
        self._repeat(stmt, domain, items, is_ordered, out)
        report_removals(self.infer, stmt.domain, domain, tuple(out[start:]))

    def _while(self, stmt: s.While, out: list[ir.Stmt]) -> None:
        """A `while` is a `for` over the numbers of its iterations, which ends by `break`."""
        at = stmt.span
        test = s.If(at, [(stmt.cond, stmt.body)], [s.Jump(at, "break")])
        loop = s.For(at, s.Ident(at, "_"), stmt.cond, stmt.body if is_true(stmt.cond) else [test])
        self._repeat(loop, *count_rounds(self.infer, stmt), True, out)

    def _repeat(
        self,
        stmt: s.For,
        domain: ir.Expr,
        items: Items | None,
        is_ordered: bool,
        out: list[ir.Stmt],
    ) -> None:
        # Over a set, no iteration reads what another assigns (commute.py), so earlier tests hold in
        # each. Otherwise only those do that no iteration can undo.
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
        self.regions = outer | {"break": Region(), "continue": Region()}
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
        block: Block = (ir.Loop(each.name, domain, body, span=stmt.span),)
        if not is_ordered:
            words = {self.regions[word].flag: word for word in ("break", "return")}
            loop = ir.ForAll(each.name, domain, body, span=stmt.span)
            block = rewrite_set_loop(self.names, loop, words)
        block = self._end_region("break", block)
        self.regions, self.scope.locals = outer, names
        self.scope.present &= before
        return block

    def _forget_network(self) -> None:
        """Ends the effect of the tests for `none` that depend on the network."""
        self.scope.present = frozenset(
            x for x in self.scope.present if not reads_network(self.names, x)
        )


def check_computed(infer: TypeChecker, e: s.Computed) -> ir.Expr:
    """Types the block of a definition that only computes its result."""
    assert isinstance(infer, Infer)
    names = infer.names
    d = names.busy[-1]
    # What is typed on trial reports no errors, and a definition is typed only once.
    for name in list_mentioned(e.body):
        called = [x for x in names.all_defs() if x.name == name and x.state == "new"]
        for other in called:
            check_definition(infer, other)
    params = [x.expr for x in infer.scope.locals.values()]
    body, result = Statements(infer).function(e.body, d.decl.name, d.result)
    check_sharing(names, body, params)
    read = infer.scope.footprint.reads
    for key in [x for x in read if names.by_key[x].is_local]:
        del read[key]
    return replace(compute(names, body, result), span=e.span)


RULES[s.Computed] = check_computed
