"""Builds the syntax nodes of declarations and statements while a spec is parsed.

Each method is the parser's callback for the rule or `->` alias of that name in
parsing/grammar/declarations.lark. Its argument `c` lists all that the rule matched, in order: the
tokens, keywords and punctuation included, and the results of inner rules. So the indices below are
positions in the rule. For example:

    "param" NAME ":" type ("=" expr)? _NL -> param
     c[0]   c[1] c[2] c[3]  after(c, "=")

The first argument of every node is its span, the part of the text that error messages underline.
For most declarations it covers only the head, not the block.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building.children import (
    Children,
    after,
    all_after,
    end_of,
    head_span,
    nodes,
    span_of,
    span_over,
    start_of,
)
from spectrace.core.spec.language.building.temporal import classify
from spectrace.core.spec.language.syntax.tokens import Token


@dataclass(slots=True)
class Endpoint(s.Node):
    """The receiver or sender of a message in a scenario: `to RM2`, `from Byzantine RM2`."""

    role: str
    who: s.Who
    forged: bool


class Declarations(Children):
    """The callbacks for declarations, instances, scenarios and statements."""

    # ── declarations ──

    def start(self, c: list[Any]) -> s.File:
        return s.File(s.NOWHERE, nodes(c))

    def protocol(self, c: list[Any]) -> s.Decl:
        return s.Protocol(
            span_over(c[:2]),
            self.ident(c[1]),
            [s.DocLine(span_of(t), t[1:-1]) for t in c if t.type == "STRING"],
        )

    def sort(self, c: list[Any]) -> s.Decl:
        return s.SortDecl(head_span(c), self.idents(c))

    def param(self, c: list[Any]) -> s.Decl:
        return s.ParamDecl(head_span(c), self.ident(c[1]), c[3], after(c, "="))

    def typedef(self, c: list[Any]) -> s.Decl:
        return s.TypeDecl(head_span(c), self.ident(c[1]), c[3])

    def enum(self, c: list[Any]) -> s.Decl:
        first, *rest = self.idents(c)
        return s.EnumDecl(head_span(c), first, rest)

    def record(self, c: list[Any]) -> s.Decl:
        return s.RecordDecl(head_span(c[:2]), self.ident(c[1]), c[2])

    def quorum(self, c: list[Any]) -> s.Decl:
        binder = self.ident(c[3]) if c[2] == "(" else None
        meets = self.idents(all_after(c, "meets"))
        return s.QuorumDecl(
            span_over(c[:2]),
            self.ident(c[1]),
            binder,
            self.ident(after(c, "of")),
            after(c, "where"),
            meets,
        )

    def network(self, c: list[Any]) -> s.Decl:
        return s.NetworkDecl(head_span(c), self.ident_of_any_word(c[1]), after(c, "capacity"))

    def message(self, c: list[Any]) -> s.Decl:
        fields = next((x for x in c if isinstance(x, list)), None)
        return s.MessageDecl(span_over(c[:2]), self.ident(c[1]), fields, after(c, "capacity"))

    def assume(self, c: list[Any]) -> s.Decl:
        return s.AssumeDecl(head_span(c), c[1])

    def variable(self, c: list[Any]) -> s.Decl:
        init = c[5] if len(c) > 5 else None
        return s.VarDecl(
            head_span(c),
            str(c[0]),
            self.ident(c[1]),
            c[3],
            init,
            init is not None and c[4] == "in",
            after(c, "where"),
        )

    def define(self, c: list[Any]) -> s.Decl:
        """`def` with a block (a list of statements), or with `= expr` and the line end."""
        params = c[2] if isinstance(c[2], s.Listed) else None
        result = next((x for x in c if isinstance(x, s.TypeExpr)), None)
        if isinstance(c[-1], list):
            is_none = isinstance(result, s.Named) and result.name in ("None", "none")
            name = self.ident(c[1])
            return s.ProcedureDecl(
                span_over(c[:2]), name, params, c[-1], None if is_none else result
            )
        return s.DefDecl(span_over(c[:-2]), self.ident(c[1]), params, result, c[-2])

    def constant(self, c: list[Any]) -> s.Decl:
        name = self.ident(c[1])
        return s.DefDecl(span_over(c[:-2]), name, None, after(c, ":"), c[-2], is_constant=True)

    def action(self, c: list[Any]) -> s.Decl:
        fair, c = _fairness(c)
        return s.ActionDecl(
            span_over(c[:2]), self.ident(c[1]), c[2] if len(c) > 3 else None, c[-1], fair
        )

    def fairness(self, c: list[Any]) -> s.Fairness:
        return s.Fairness(span_over(c), "strongly" in c, "jointly" in c)

    def steps(self, c: list[Any]) -> s.Decl:
        fair, c = _fairness(c)
        durable = c[0] == "durable"
        params = c[-2] if isinstance(c[-2], list) else None
        return s.StepsDecl(
            # The word `durable` shifts the other children by one.
            span_over(c[: 2 + durable]),
            self.ident(c[1 + durable]),
            params,
            c[-1],
            durable,
            fair,
        )

    def stages(self, c: list[Any]) -> list[s.Stage]:
        return nodes(c)

    def step_if(self, c: list[Any]) -> s.StepIf:
        branch = self.branch(c)
        return s.StepIf(branch.span, branch.arms, branch.orelse, branch.else_at)  # type: ignore[arg-type]

    def step_while(self, c: list[Any]) -> s.StepWhile:
        return s.StepWhile(span_over(c[:2]), c[1], c[2])

    def step_either(self, c: list[Any]) -> s.StepEither:
        return s.StepEither(
            span_of(c[0]), nodes(c), [span_of(x) for x in c if isinstance(x, Token) and x == "or"]
        )

    def step_await(self, c: list[Any]) -> s.StepAwait:
        return s.StepAwait(head_span(c), c[1])

    def step_jump(self, c: list[Any]) -> s.StepJump:
        return s.StepJump(span_of(c[0]), str(c[0]))

    def process(self, c: list[Any]) -> s.Decl:
        single = c[0] == "single"
        return s.ProcessDecl(
            span_over(c[: 2 + single]), self.ident(c[1 + single]), single, nodes(c)
        )

    def dials(self, c: list[Any]) -> s.Decl:
        return s.Dials(head_span(c), self.idents(c[1:]))

    def handler(self, c: list[Any]) -> s.Decl:
        fair, c = _fairness(c)
        fields = self.idents(c[3 : c.index(")")]) if c[2] == "(" else None
        sender = self.ident(name) if (name := after(c, "from")) else None
        return s.Handler(span_over(c[:2]), self.ident(c[1]), fields, sender, c[-1], fair)

    def restart(self, c: list[Any]) -> s.Decl:
        fair, c = _fairness(c)
        return s.Restart(span_over(c[:2]), c[2], fair)

    def property_(self, c: list[Any]) -> s.Decl:
        named = c[0] != "terminal"
        return s.PropertyDecl(
            span_over(c[: 1 + named]), str(c[0]), self.ident(c[1]) if named else None, c[-2]
        )

    def liveness(self, c: list[Any]) -> s.Decl:
        binders, kind, first, then = classify(c[3])
        return s.LivenessDecl(span_over(c[:2]), self.ident(c[1]), binders, kind, first, then)

    def spec_name(self, t: Token) -> s.Ident | s.DocLine:
        return s.DocLine(span_of(t), t[1:-1]) if t.type == "STRING" else self.ident(t)

    def import_(self, c: list[Any]) -> s.Decl:
        spec = self.spec_name(c[1])
        alias = after(c, "as")
        return s.ImportDecl(
            span_over(c[: 4 if alias else 2]),
            spec,
            self.ident(alias) if alias else None,
            _mapping_lines(c),
        )

    def refines(self, c: list[Any]) -> s.Decl:
        spec = self.spec_name(c[1])
        return s.RefinesDecl(span_over(c[:2]), spec, _mapping_lines(c))

    def fields(self, c: list[Any]) -> list[s.Field]:
        return s.Listed(span_over(c), nodes(c))

    def field(self, c: list[Any]) -> s.Field:
        return s.Field(span_over(c), self.ident(c[0]), c[2], after(c, "="))

    # ── instances ──

    def instance(self, c: list[Any]) -> s.Decl:
        return s.InstanceDecl(span_over(c[:2]), self.ident(c[1]), nodes(c))

    def setting(self, c: list[Any]) -> s.Item:
        return s.Setting(span_over(c), self.ident(c[0]), c[2])

    def fault(self, c: list[Any]) -> s.Item:
        return s.FaultItem(
            span_over(c), self.ident(c[1]), self.ident(c[3]) if c[2] == "(" else None, c[-1]
        )

    def reset(self, c: list[Any]) -> s.Item:
        """`volatile x`, `durable x` or `hide x` in an instance, where x may be `Process.x`."""
        names = self.idents(c)
        return s.ResetItem(span_over(c), str(c[0]), names[0] if len(names) > 1 else None, names[-1])

    def bound(self, c: list[Any]) -> s.Item:
        return s.BoundItem(span_over(c), c[1])

    def view(self, c: list[Any]) -> s.Item:
        return s.ViewItem(span_over(c), nodes(c))

    def count(self, c: list[Any]) -> s.Item:
        """An expected count, such as `states 288`, perhaps followed by `by "…"`."""
        return s.CountItem(
            span_over(c), self.ident(c[0]), int(c[1]), c[3][1:-1] if len(c) > 2 else None
        )

    def slow(self, c: list[Any]) -> s.Item:
        return s.SlowItem(span_over(c))

    def asks(self, c: list[Any]) -> s.Item:
        return s.AsksItem(span_over(c), self.ident(c[1]))

    def not_checked(self, c: list[Any]) -> s.Item:
        return s.NotCheckedItem(span_over(c), c[1][1:-1])

    def network_item(self, c: list[Any]) -> s.Item:
        return s.NetworkItem(span_over(c), self.ident_of_any_word(c[1]))

    def fair(self, c: list[Any]) -> s.Item:
        """`fair A`, `unfair A` or `fair on M` in an instance. A third child is the `on`."""
        how = c[0] if isinstance(c[0], s.Fairness) else None
        return s.FairItem(span_over(c), how, len(c) > 2, self.ident_of_any_word(c[-1]))

    def expectation(self, c: list[Any]) -> s.Item:
        return s.ExpectItem(
            span_over(c), self.ident(c[1]), self.ident(c[2]) if len(c) > 2 else None
        )

    # ── scenarios ──

    def scenario(self, c: list[Any]) -> s.Decl:
        possible = c[0] != "impossible"
        head = c[: 2 + (not possible)]
        instances = self.idents(all_after(c, "in"))
        return s.ScenarioDecl(
            span_over(head),
            self.ident(head[-1]),
            possible,
            instances,
            [x for x in c if isinstance(x, s.Event)],
        )

    def anything(self, c: list[Any]) -> s.Event:
        return s.Event(span_over(c), "anything")

    def condition(self, c: list[Any]) -> s.Event:
        return s.Event(span_over(c), "expect", cond=c[1])

    def acts(self, c: list[Any]) -> s.Event:
        return self.event_of("action", c)

    def receives(self, c: list[Any]) -> s.Event:
        return self.event_of("handler", c)

    def crashes(self, c: list[Any]) -> s.Event:
        return self.event_of("crash", c)

    def stops(self, c: list[Any]) -> s.Event:
        return self.event_of("stop", c)

    def forges(self, c: list[Any]) -> s.Event:
        return self.event_of("byzantine", c)

    def network_fault(self, c: list[Any]) -> s.Event:
        return self.event_of("loss" if c[2] == "loses" else "duplication", c)

    def learns(self, c: list[Any]) -> s.Event:
        return self.event_of("notice", c)

    def refused(self, c: list[Any]) -> s.Event:
        return replace(self.event_of("refusal", c), to=c[3])

    def listens(self, c: list[Any]) -> s.Event:
        return s.Event(span_over(c), "listen", c[0], to=c[3])

    def breaks(self, c: list[Any]) -> s.Event:
        return s.Event(span_over(c), "disconnect", c[-3], to=c[-1], connection=c[3])

    def connection(self, c: list[Any]) -> s.Expr:
        number: s.Expr = c[1]
        return number

    def event_of(self, kind: str, c: list[Any]) -> s.Event:
        """A step of a scenario. Its children are identified by type, not by position."""
        args = self.message_fields(c)
        ends = {x.role: x for x in c if isinstance(x, Endpoint)}
        return s.Event(
            span_over([c[0], c[-1][2] if isinstance(c[-1], tuple) else c[-1]]),
            kind,
            next((x for x in c if isinstance(x, s.Who)), None),
            next((self.ident(x) for x in c if isinstance(x, Token) and x.type == "NAME"), None),
            args,
            ends["to"].who if "to" in ends else None,
            ends["from"].who if "from" in ends else None,
            kind == "byzantine" or any(e.forged for e in ends.values()),
            next((list(x) for x in c if isinstance(x, s.Listed)), []),
            connection=next((x for x in c if isinstance(x, s.Expr)), None),
        )

    def who(self, c: list[Any]) -> s.Who:
        """A process in a scenario: `RM2`, or `Node 3`."""
        number = "".join(c[1:])  # with its sign
        return s.Who(span_over(c), self.ident(c[0]), int(number) if number else None)

    def target(self, c: list[Any]) -> Endpoint:
        """`to P`, or as `source`, `from P`. A third child is the word `Byzantine`."""
        return Endpoint(span_over(c), str(c[0]), c[-1], len(c) > 2)

    source = target

    def choosing(self, c: list[Any]) -> list[s.Keyword]:
        return s.Listed(span_over(c), nodes(c))

    # ── statements ──

    def indented(self, c: list[Any]) -> list[s.Stmt]:
        return nodes(c)

    def after_colon(self, c: list[Any]) -> list[s.Stmt]:
        body: list[s.Stmt] = c[1]
        return body

    def guard(self, c: list[Any]) -> s.Stmt:
        return (s.Require if c[0] == "require" else s.Discard)(head_span(c), c[1])

    def assign(self, c: list[Any]) -> s.Stmt:
        at = next(i for i, x in enumerate(c) if isinstance(x, Token) and x.endswith("="))
        op = ":=" if c[at] == "=" else str(c[at])
        return s.Assign(head_span(c), _as_one(c[:at]), op, _as_one(c[at + 1 : -1]), _has_rest(c))

    def let(self, c: list[Any]) -> s.Stmt:
        pattern = c[1]
        if _has_rest(c):
            first = pattern.items if isinstance(pattern, s.Unpacking) else [pattern]
            pattern = s.Unpacking(span_over(c[1:4]), [*first, self.ident(c[3])])
        value = _as_one(all_after(c, "=")[:-1])
        return s.Let(head_span(c), pattern, value, after(c, ":"), _has_rest(c))

    def assert_(self, c: list[Any]) -> s.Stmt:
        return s.Assert(head_span(c), c[1], c[3][1:-1] if len(c) > 3 else None)

    def docstring(self, c: list[Any]) -> s.Stmt:
        return s.Docstring(span_of(c[0]), str(c[0]))

    def choose(self, c: list[Any]) -> s.Stmt:
        names = [i for i, x in enumerate(c) if isinstance(x, Token) and x.type == "NAME"]
        return s.Choose(
            head_span(c),
            [s.Choice(span_over(c[i : i + 3]), self.ident(c[i]), c[i + 2]) for i in names],
            after(c, "where"),
        )

    def branch(self, c: list[Any]) -> s.If:
        arms = [
            (c[i + 1], c[i + 2])
            for i, x in enumerate(c)
            if isinstance(x, Token) and x in ("if", "elif")
        ]
        else_at = next((span_of(x) for x in c if isinstance(x, Token) and x == "else"), None)
        return s.If(span_over(c[:2]), arms, after(c, "else"), else_at)

    def loop(self, c: list[Any]) -> s.Stmt:
        return s.For(span_over(c[:4]), c[1], c[3], c[4])

    def while_(self, c: list[Any]) -> s.Stmt:
        return s.While(span_over(c[:2]), c[1], c[2])

    def return_(self, c: list[Any]) -> s.Stmt:
        return s.Jump(head_span(c), "return", _as_one(c[1:-1]) if len(c) > 2 else None)

    def jump(self, c: list[Any]) -> s.Stmt:
        return s.Jump(span_of(c[0]), str(c[0]))

    def pass_(self, c: list[Any]) -> s.Stmt:
        return s.Pass(span_of(c[0]))

    def run(self, c: list[Any]) -> s.Stmt:
        return s.Run(c[0].span, c[0])

    def delete(self, c: list[Any]) -> s.Stmt:
        return s.Delete(head_span(c), nodes(c))

    def close(self, c: list[Any]) -> s.Stmt:
        return s.Close(head_span(c), c[1] if len(c) > 2 else None, after(c, "on"))

    def send(self, c: list[Any]) -> s.Stmt:
        args = self.message_fields(c)
        span = Span(*start_of(c[0]), *end_of(c[-2]))
        return s.Send(span, self.ident(c[1]), args, after(c, "to"), after(c, "on"))


def _has_rest(c: list[Any]) -> bool:
    return any(isinstance(x, Token) and x.type == "REST" for x in c)


def _as_one(c: list[Any]) -> s.Expr:
    """One expression, or the tuple of several that have commas and no brackets."""
    return c[0] if len(c) == 1 else s.TupleOf(span_over(c), nodes(c))


def _mapping_lines(c: list[Any]) -> list[s.Mapped]:
    """The lines below an import or a refinement."""
    return [s.Mapped(x.span, x.name, x.value) for x in nodes(c)]


def _fairness(c: list[Any]) -> tuple[s.Fairness | None, list[Any]]:
    """Splits the children of a declaration into its fairness prefix (or None) and the rest."""
    return (c[0], c[1:]) if isinstance(c[0], s.Fairness) else (None, c)
