"""The formatter: indents by 4 spaces, separates groups by a blank line, breaks long lines and keeps
comments in place.

The text is split into units (a declaration, a member, a statement, a line of an instance). A
comment on its own line stays before its unit; a trailing comment stays after the same words.
Formatting is idempotent.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from spectrace.base.source import Source
from spectrace.language import syntax as s
from spectrace.language.parse import not_too_deep, parse
from spectrace.language.pasted import normalize
from spectrace.language.pretty import (
    INDENT,
    WIDTH,
    Break,
    Doc,
    Group,
    IfBroken,
    Line,
    Nest,
    Text,
    lay_out,
)
from spectrace.language.unparse import (
    NO_WITH,
    NOTHING,
    POSTFIX,
    arguments,
    brackets,
    end,
    expr,
    flat,
    inner_span,
    is_split,
    quantifier,
    type_text,
    word,
)

# Declarations of different groups are a blank line apart; blocks always are.
GROUPS: list[tuple[type[s.Decl], ...]] = [
    (s.Protocol,),
    (s.ImportDecl,),
    (s.SortDecl, s.ParamDecl, s.TypeDecl, s.EnumDecl, s.RecordDecl, s.QuorumDecl, s.AssumeDecl),
    (s.NetworkDecl, s.MessageDecl),
    (s.VarDecl,),
    (s.DefDecl,),
    (s.PropertyDecl, s.LivenessDecl),
    (s.RefinesDecl,),
    (s.InstanceDecl,),
    (s.ScenarioDecl,),
]
BLOCKS = (
    s.ProcessDecl,
    s.StepsDecl,
    s.ProcedureDecl,
    s.ActionDecl,
    s.Handler,
    s.Restart,
    s.ScenarioDecl,
)


@dataclass(frozen=True)
class Comment:
    line: int
    column: int
    text: str
    alone: bool


def comments_of(text: str) -> list[Comment]:
    """Every comment, in the order of the text."""
    out = []
    for number, line in enumerate(text.split("\n"), 1):
        for match in re.finditer(r'"[^"]*"|#.*', line):
            if match.group(0).startswith("#"):
                out.append(
                    Comment(
                        number,
                        match.start(),
                        match.group(0).rstrip(),
                        not line[: match.start()].strip(),
                    )
                )
    return out


def format_text(source: Source) -> str:
    """The text in canonical format. Raises SpecErrors if it does not parse."""
    source = normalize(source)
    with not_too_deep(source):
        return Formatter(parse(source), source).text()


def format_tree(tree: s.File) -> str:
    """The text of a generated tree, which has no source positions."""
    return Formatter(tree, Source("", "")).text()


class Formatter:
    """Writes one file."""

    def __init__(self, tree: s.File, source: Source) -> None:
        self.tree = tree
        self.comments = comments_of(source.text)
        lines = source.text.split("\n")
        self.blank = {n for n, line in enumerate(lines, 1) if not line.strip()}
        self.code = [
            n
            for n, line in enumerate(lines, 1)
            if re.sub(r'"[^"]*"', '"', line).split("#")[0].strip()
        ]
        self.out: list[str] = []
        self.written = 0  # the last source line written so far

    def text(self) -> str:
        before: s.Decl | None = None
        for d in self.tree.decls:
            self.declaration(d, 0, needs_blank_line(before, d))
            before = d
        self.comments_before(10**9, 0, False)
        return "\n".join(self.out) + "\n" if self.out else ""

    # ── units and comments ──

    def unit(self, docs: Sequence[Doc], indent: int, line: int, blank: bool = False) -> None:
        """Writes a unit that began at this source line. `blank`: put a blank line before it."""
        taken = self.comments_before(line, indent, blank)
        if (blank and not taken) or line - 1 in self.blank:
            self.blank_line()
        self.lines(lay_out(docs, indent))

    def lines(self, lines: list[Line]) -> None:
        """Writes the lines of one unit, with the comments between and after them."""
        for i, x in enumerate(lines):
            if i:
                self.comments_before(min(x.sources, default=0), x.indent, False)
            following = min((n for y in lines[i + 1 :] for n in y.sources), default=10**9)
            last = max(x.sources, default=0)
            text = " " * x.indent + x.text
            while (
                self.comments
                and not self.comments[0].alone
                and self.comments[0].line <= last
                and self.comments[0].line < following
            ):
                text = with_trailing_comment(text, self.comments.pop(0))
            self.out.append(text)
            self.written = max(self.written, last)

    def comments_before(self, line: int, indent: int, blank: bool) -> bool:
        """Writes the comments above a source line. Returns whether the last one is directly above
        it. `blank`: put a blank line before the comments that are directly above it.
        """
        above = []
        while self.comments and self.comments[0].line < line:
            above.append(self.comments.pop(0))
        for i, c in enumerate(above):
            joined = (
                all(b.line == a.line + 1 for a, b in zip(above[i:], above[i + 1 :], strict=False))
                and above[-1].line == line - 1
            )
            first = joined and (i == 0 or above[i - 1].line != c.line - 1)
            if (blank and first) or (c.line - 1 in self.blank):
                self.blank_line()
            self.out.append(" " * indent + c.text)
        return bool(above) and above[-1].line == line - 1

    def block_end(self, indent: int, outer: int) -> None:
        """Writes the comments after the last unit of a block that are indented deeper than its
        head, which is at `outer`.
        """
        until = next((n for n in self.code if n > self.written), 10**9)
        mine = []
        for c in self.comments:
            if not (c.alone and c.line < until and c.column > outer):
                break
            mine.append(c)
        if mine:
            self.comments_before(mine[-1].line + 1, indent, False)

    def blank_line(self) -> None:
        if self.out and self.out[-1] and not self.opened:
            self.out.append("")

    @property
    def opened(self) -> bool:
        """Has a block just been opened? (No blank line after its head.)"""
        return bool(self.out) and self.out[-1] is self.head

    head: str | None = None

    # ── declarations ──

    def declaration(self, d: s.Decl, indent: int, blank: bool) -> None:
        line = d.span.line
        match d:
            case s.Protocol():
                self.unit([word(f"protocol {d.name.name}", d)], indent, line, blank)
                for x in d.doc:
                    self.unit([word(f'"{x.text}"', x)], indent + INDENT, x.span.line)
            case s.ProcessDecl():
                self.open(
                    [word(f"{'single ' if d.single else ''}process {d.name.name}", d)],
                    indent,
                    line,
                    blank,
                )
                before: s.Decl | None = None
                for m in d.members:
                    self.declaration(
                        m, indent + INDENT, before is not None and needs_blank_line(before, m)
                    )
                    before = m
                self.block_end(indent + INDENT, indent)
            case s.StepsDecl():
                head = f"{fairness(d.fair)}{'durable ' * d.durable}steps {d.name.name}"
                self.open([word(head, d), *self.fields(d.params, d)], indent, line, blank)
                self.stages(d.body, indent)
            case s.ProcedureDecl():
                self.open(
                    [word(f"def {d.name.name}", d), *self.fields(d.params, d)], indent, line, blank
                )
                self.block(d.body, indent)
            case s.ActionDecl():
                self.open(
                    [word(f"{fairness(d.fair)}action {d.name.name}", d), *self.fields(d.params, d)],
                    indent,
                    line,
                    blank,
                )
                self.block(d.body, indent)
            case s.Handler():
                fields = (
                    []
                    if d.fields is None
                    else [word(f"({', '.join(f.name for f in d.fields)})", d)]
                )
                sender = [word(f" from {d.sender.name}", d)] if d.sender else []
                self.open(
                    [word(f"{fairness(d.fair)}on {d.message.name}", d), *fields, *sender],
                    indent,
                    line,
                    blank,
                )
                self.block(d.body, indent)
            case s.Restart():
                self.open([word(f"{fairness(d.fair)}on restart", d)], indent, line, blank)
                self.block(d.body, indent)
            case s.ImportDecl():
                alias = f" as {d.alias.name}" if d.alias else ""
                self.mapping_block(f"import {spec_name_text(d.spec)}{alias}", d, indent, blank)
            case s.RefinesDecl():
                self.mapping_block(f"refines {spec_name_text(d.spec)}", d, indent, blank)
            case s.InstanceDecl():
                self.instance(d, indent, blank)
            case s.ScenarioDecl():
                within = f" in {', '.join(i.name for i in d.instances)}" if d.instances else ""
                self.open(
                    [
                        word(
                            f"{'' if d.possible else 'impossible '}scenario {d.name.name}{within}",
                            d,
                        )
                    ],
                    indent,
                    line,
                    blank,
                )
                for e in d.events:
                    self.unit(event(e), indent + INDENT, e.span.line)
                self.block_end(indent + INDENT, indent)
            case _:
                self.unit(self.simple(d), indent, line, blank)

    def stages(self, body: list[s.Stage], outer: int) -> None:
        """Writes the body of `steps`: actions and the control flow between them."""
        indent = outer + INDENT
        for x in body:
            match x:
                case s.StepIf():
                    for i, (cond, then) in enumerate(x.arms):
                        at = cond.span.line if i else x.span.line
                        self.open(
                            [Text("elif " if i else "if ", cond.span.line), *head_expr(cond)],
                            indent,
                            at,
                        )
                        self.stages(then, indent)
                    if x.orelse is not None:
                        at = x.else_at.line if x.else_at else x.span.line
                        self.open([Text("else", at)], indent, at)
                        self.stages(x.orelse, indent)
                case s.StepWhile():
                    self.open(
                        [Text("while ", x.cond.span.line), *head_expr(x.cond)], indent, x.span.line
                    )
                    self.stages(x.body, indent)
                case s.StepEither():
                    for i, then in enumerate(x.choices):
                        number = (x.ors[i - 1] if 0 < i <= len(x.ors) else x.span).line
                        self.open([Text("or" if i else "either", number)], indent, number)
                        self.stages(then, indent)
                case s.StepAwait():
                    self.unit([word("await ", x), Nest(expr(x.cond))], indent, x.span.line)
                case s.StepJump():
                    self.unit([word(x.word, x)], indent, x.span.line)
                case s.Pass():
                    self.statement(x, indent)
                case _:
                    self.declaration(x, indent, False)
        self.block_end(indent, outer)

    def open(self, docs: Sequence[Doc], indent: int, line: int, blank: bool = False) -> None:
        """Writes the head of a block."""
        self.unit(docs, indent, line, blank)
        self.head = self.out[-1]

    def simple(self, d: s.Decl) -> list[Doc]:
        """A declaration without a block."""
        match d:
            case s.SortDecl():
                return filled_names("sort", d.names)
            case s.EnumDecl():
                return filled_names(f"enum {d.name.name} =", d.members)
            case s.ParamDecl():
                return with_value(f"param {d.name.name}: {type_text(d.type)}", "=", d.default, d)
            case s.TypeDecl():
                return [word(f"type {d.name.name} = {type_text(d.type)}", d)]
            case s.RecordDecl():
                return [word(f"record {d.name.name}", d), *self.fields(d.fields, d)]
            case s.QuorumDecl():
                head = (
                    f"quorum {d.name.name}{f'({d.binder.name})' if d.binder else ''} of "
                    f"{d.sort.name}"
                )
                where: list[Doc] = (
                    [Nest([Break(), word("where ", d.predicate), *expr(d.predicate)])]
                    if d.predicate
                    else []
                )
                meets: list[Doc] = (
                    [word(f" meets {', '.join(other.name for other in d.meets)}", d.meets[-1])]
                    if d.meets
                    else []
                )
                return [Group([word(head, d), *where, *meets])]
            case s.NetworkDecl():
                return [word(f"network {d.kind.name}", d), *capacity(d.capacity)]
            case s.MessageDecl():
                return [
                    word(f"message {d.name.name}", d),
                    *self.fields(d.fields, d),
                    *capacity(d.capacity),
                ]
            case s.AssumeDecl():
                return [word("assume ", d), Nest(expr(d.expr))]
            case s.VarDecl():
                head = f"{d.kind} {d.name.name}: {type_text(d.type)}"
                if d.init is None or d.where is None:
                    return with_value(head, "in" if d.choice else "=", d.init, d)
                parts: list[Doc] = [
                    *expr(d.init, 0, NO_WITH),
                    Break(),
                    word("where ", d.where),
                    *expr(d.where),
                ]
                return [word(f"{head} in ", d), Group([Nest(parts)], is_split([d.init, d.where]))]
            case s.DefDecl():
                result = [Text(f": {type_text(d.result)}", d.result.span.line)] if d.result else []
                return [
                    word(f"def {d.name.name}", d),
                    *self.fields(d.params, d),
                    *result,
                    *body(" =", d.body, d.span.end_line),
                ]
            case s.PropertyDecl():
                return [
                    word(f"{d.kind}{f' {d.name.name}' if d.name else ''}", d),
                    *body(":", d.expr, d.span.end_line),
                ]
            case s.LivenessDecl():
                return [word(f"liveness {d.name.name}", d), *temporal(d)]
        raise AssertionError(d)

    def fields(self, fields: list[s.Field] | None, node: s.Node) -> list[Doc]:
        if fields is None:
            return []
        return brackets(
            "(",
            [[word(f"{f.name.name}: {type_text(f.type)}", f)] for f in fields],
            ")",
            node.span,
            fields,
        )

    def mapping_block(
        self, head: str, d: s.RefinesDecl | s.ImportDecl, indent: int, blank: bool
    ) -> None:
        """Writes an `import` or `refines` with its `name = value` lines."""
        self.open([word(head, d)], indent, d.span.line, blank)
        for x in d.items:
            self.unit(with_value(x.name.name, "=", x.value, x), indent + INDENT, x.span.line)
        self.block_end(indent + INDENT, indent)

    # ── instances ──

    def instance(self, d: s.InstanceDecl, indent: int, blank: bool) -> None:
        """Writes an instance. Items stay on their source lines as long as they fit."""
        rows: list[list[s.Item]] = [[]]
        for item in d.items:
            text = self.row(
                f"instance {d.name.name}: " if len(rows) == 1 else " " * INDENT, [*rows[-1], item]
            )
            above = rows[-1][-1].span.end_line if rows[-1] else d.span.end_line
            # a view would parse the item as an expression
            after_view = bool(rows[-1]) and isinstance(rows[-1][-1], s.ViewItem)
            if (
                item.span.line > above
                or after_view
                or (len(text) > WIDTH and (rows[-1] or len(rows) == 1))
            ):
                rows.append([])
            rows[-1].append(item)
        first = self.row(f"instance {d.name.name}: ", rows[0]).rstrip()
        self.unit(
            [Text(first, max([d.span.line, *(x.span.end_line for x in rows[0])]))],
            indent,
            d.span.line,
            blank,
        )
        self.head = self.out[-1]
        for row in rows[1:]:
            lines = [Text(self.row("", row), n) for n in (row[0].span.line, row[-1].span.end_line)]
            self.unit([lines[1]], indent + INDENT, lines[0].line)
        self.block_end(indent + INDENT, indent)

    def row(self, start: str, items: list[s.Item]) -> str:
        text = start
        for i, item in enumerate(items):
            apart = isinstance(item, s.ExpectItem) and not isinstance(items[i - 1], s.ExpectItem)
            if i > 0:
                text += "   " if apart else ", "
            text += item_text(item)
        return text

    # ── statements ──

    def block(self, body: list[s.Stmt], outer: int) -> None:
        for stmt in body:
            self.statement(stmt, outer + INDENT)
        self.block_end(outer + INDENT, outer)

    def statement(self, x: s.Stmt, indent: int) -> None:
        line = x.span.line
        match x:
            case s.If():
                for i, (cond, then) in enumerate(x.arms):
                    keyword = "elif" if i else "if"
                    self.open(
                        [Text(f"{keyword} ", cond.span.line), *head_expr(cond)],
                        indent,
                        cond.span.line if i else line,
                    )
                    self.block(then, indent)
                if x.orelse is not None:
                    at = x.else_at.line if x.else_at else line
                    self.open([Text("else", at)], indent, at)
                    self.block(x.orelse, indent)
            case s.For():
                self.open([word(f"for {x.name.name} in ", x), *head_expr(x.domain)], indent, line)
                self.block(x.body, indent)
            case _:
                self.unit(self.plain(x), indent, line)

    def plain(self, x: s.Stmt) -> list[Doc]:
        """A statement without a block."""
        match x:
            case s.Require():
                return [word("require ", x), Nest(expr(x.cond))]
            case s.Discard():
                return [word("discard ", x), Nest(expr(x.cond))]
            case s.Assign():
                return [*expr(x.target, POSTFIX), end(f" {x.op} ", x.target), Nest(expr(x.value))]
            case s.Let():
                return [word(f"let {x.name.name} = ", x), Nest(expr(x.value))]
            case s.Choose():
                return self.choose(x)
            case s.Send():
                args = arguments(x.args, x) if x.args is not None else []
                to: list[Doc] = [word(" to ", x.to), Nest(expr(x.to))] if x.to else []
                return [word(f"send {x.message.name}", x), *args, *to]
            case s.Pass():
                return [word("pass", x)]
            case s.Run():
                return expr(x.call)
        raise AssertionError(x)

    def choose(self, x: s.Choose) -> list[Doc]:
        docs: list[Doc] = []
        for i, c in enumerate(x.choices):
            docs += [word(f"{c.name.name} in ", c), *expr(c.domain, 0, NO_WITH)]
            docs += [Text(",", c.span.end_line), Break()] if i < len(x.choices) - 1 else []
        where: list[Doc] = [Break(), word("where ", x.where), *expr(x.where)] if x.where else []
        parts = [*x.choices, *([x.where] if x.where else [])]
        return [word("choose ", x), Group([Nest([*docs, *where])], is_split(parts))]


def needs_blank_line(before: s.Decl | None, d: s.Decl) -> bool:
    """Do these two declarations need a blank line between them?"""
    if before is None:
        return False
    if isinstance(before, BLOCKS) or isinstance(d, BLOCKS):
        return True
    return group_of(before) != group_of(d)


def spec_name_text(spec: s.Ident | s.DocLine) -> str:
    return f'"{spec.text}"' if isinstance(spec, s.DocLine) else spec.name


def group_of(d: s.Decl) -> int:
    return next(i for i, kinds in enumerate(GROUPS) if isinstance(d, kinds))


def with_trailing_comment(text: str, c: Comment) -> str:
    """Appends a trailing comment, in its original column if there is room."""
    return text.ljust(c.column - 2) + "  " + c.text


def with_value(head: str, sign: str, value: s.Expr | None, node: s.Node) -> list[Doc]:
    """`head`, `sign` and the value, as in `var x: T = e`.

    Breaks the line after the sign only if it must.
    """
    return [word(head, node), *(body(f" {sign}", value, value.span.line) if value else [])]


def body(sign: str, value: s.Expr, line: int) -> list[Doc]:
    """`sign` (from this source line), then the expression on the same line or indented on the
    next.
    """
    return [Text(sign, line), Group([Nest([Break(), *expr(value)])], value.span.line > line)]


def fairness(f: s.Fairness | None) -> str:
    """The fairness prefix of an action."""
    return f"{'jointly ' * f.joint}{'strongly ' * f.strong}fair " if f else ""


def temporal(d: s.LivenessDecl) -> list[Doc]:
    """What follows the name of a liveness property."""
    last = (d.then or d.first).span
    docs: list[Doc] = [Break()]
    if d.binders:
        docs += [*quantifier("forall", d.binders[0], d.binders), Break()]
    if d.then is None:
        docs += [word(f"{d.kind} ", d.first), *expr(d.first)]
    else:
        docs += [*expr(d.first, 1, NOTHING), Break(), word(f"{d.kind} ", d.then), *expr(d.then)]
    return [Text(":", d.name.span.line), Group([Nest(docs)], last.end_line > d.name.span.line)]


def head_expr(e: s.Expr) -> list[Doc]:
    """The expression in a block header.

    It is bracketed if it spans lines, as indented lines would start the block.
    """
    line = e.span.line
    inner = expr(e)
    broken = any(isinstance(d, Group) and d.broken for d in inner) or inner_span(e).line > line
    return [
        Group(
            [
                IfBroken("(", line),
                Nest([Break(""), *inner]),
                Break(""),
                IfBroken(")", e.span.end_line),
            ],
            broken,
        )
    ]


def filled_names(head: str, names: list[s.Ident]) -> list[Doc]:
    """Names after a head, as many on a line as fit."""
    docs: list[Doc] = []
    for i, n in enumerate(names):
        docs.append(Group([Break(), word(n.name + ("," if i < len(names) - 1 else ""), n)]))
    return [Text(head, names[0].span.line), Nest(docs)]


def capacity(e: s.Expr | None) -> list[Doc]:
    return [word(" capacity ", e), Nest(expr(e))] if e else []


def who(w: s.Who | None) -> str:
    """A process in a scenario."""
    if w is None:
        return ""
    return w.name.name if w.number is None else f"{w.name.name} {w.number}"


def event(e: s.Event) -> list[Doc]:
    """A line of a scenario."""
    if e.cond is not None:
        return [word("expect ", e), Nest(expr(e.cond))]
    start = {
        "anything": "...",
        "action": f"{who(e.who)}: " if e.who else "",
        "handler": f"{who(e.who)} receives ",
        "crash": f"{who(e.who)} crashes and restarts",
        "stop": f"{who(e.who)} stops for good",
        "byzantine": f"Byzantine {who(e.who)} sends ",
        "loss": "the network loses ",
        "duplication": "the network duplicates ",
    }[e.kind]
    docs: list[Doc] = [word(start + (e.name.name if e.name else ""), e)]
    docs += arguments(e.args, e) if e.args is not None else []
    forged = "Byzantine " * (e.forged and e.kind == "handler")
    more = (f" to {who(e.to)}" if e.to else "") + (
        f" from {forged}{who(e.sender)}" if e.sender else ""
    )
    docs += [Text(more, e.span.end_line)] if more else []
    for i, c in enumerate(e.chosen):
        docs += [word(", " if i else ", choosing ", c), Nest(expr(c, 0, NO_WITH))]
    return docs


def item_text(item: s.Item) -> str:
    """An item of an instance, on one line."""
    match item:
        case s.Setting():
            return f"{item.name.name} = {flat(expr(item.value, 0, NO_WITH))}"
        case s.FaultItem():
            target = f"({item.target.name})" if item.target else ""
            return f"fault {item.kind.name}{target} <= {flat(expr(item.budget, 0, NO_WITH))}"
        case s.ResetItem():
            return f"{item.kind} {f'{item.process.name}.' if item.process else ''}{item.name.name}"
        case s.BoundItem():
            return f"bound {flat(expr(item.expr, 0, NO_WITH))}"
        case s.ViewItem():
            return "view " + ", ".join(flat(expr(e, 0, NO_WITH)) for e in item.exprs)
        case s.CountItem():
            witness = f' by "{item.witness}"' if item.witness is not None else ""
            return f"{item.what.name} {item.number}{witness}"
        case s.NetworkItem():
            return f"network {item.kind.name}"
        case s.SlowItem():
            return "slow"
        case s.AsksItem():
            return f"asks {item.name.name}"
        case s.FairItem():
            return (
                f"{fairness(item.fair) or 'unfair '}{'on ' if item.handler else ''}{item.name.name}"
            )
        case s.ExpectItem():
            return f"expect {item.verdict.name}{f' {item.name.name}' if item.name else ''}"
    raise AssertionError(item)
