"""The formatter for `.spec` files, as used by `spectrace fmt` and by editors.

It indents by four spaces, separates groups of declarations by a blank line, breaks long lines and
keeps comments in place. Formatting is idempotent.

This module walks the syntax tree and decides the structure of blocks. printing/ formats each line
as a document (`Doc`), which is text with the places where it may break. The tree has no comments,
so each line is written with its source line number, by which `LineWriter` puts the comments back.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from spectrace.core.base.source import Source
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.parsing.parse import not_too_deep, parse
from spectrace.core.spec.language.parsing.pasted import normalize
from spectrace.core.spec.language.printing.declarations import (
    format_binding,
    format_declaration,
    format_event,
    format_header,
    format_header_expr,
    format_items,
    format_statement,
)
from spectrace.core.spec.language.printing.expressions import format_expr, format_pattern, word
from spectrace.core.spec.language.printing.pretty import INDENT, WIDTH, Doc, Nest, Text
from spectrace.core.spec.language.printing.writer import LineWriter
from spectrace.core.spec.language.syntax.trees import Copy, nodes

# A blank line separates declarations of different groups, and surrounds every block.
GROUPS: list[tuple[type[s.Decl], ...]] = [
    (s.Protocol,),
    (s.ImportDecl,),
    (s.SortDecl, s.ParamDecl, s.TypeDecl, s.EnumDecl, s.RecordDecl, s.QuorumDecl, s.AssumeDecl),
    (s.NetworkDecl, s.MessageDecl),
    (s.Dials,),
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


def format_text(source: Source) -> str:
    """The text in canonical format. Raises SpecErrors if it does not parse."""
    source = normalize(source)
    with not_too_deep(source):
        return Formatter(source.text).format(_respell_literals(source, parse(source)))


def _respell_literals(source: Source, tree: s.File) -> s.File:
    """Writes `None` as `none`, unless it may be a name of this file or of one that it extends."""
    if not any(name in source.text for name in s.PYTHON_LITERALS):
        return tree
    if not any(isinstance(d, s.Protocol) for d in tree.decls):  # perhaps a lemma file
        return tree
    declared = {x.name for x in nodes(tree) if isinstance(x, s.Ident)}
    for x in nodes(tree):
        if isinstance(x, s.Setting) and isinstance(x.value, s.SetOf):  # names of identities
            declared |= {name.name for name in nodes(x.value) if isinstance(name, s.Name)}

    class Respelling(Copy):
        def node(self, x: s.Node) -> s.Node:
            if isinstance(x, s.Name) and x.name not in declared and (literal := s.get_word(x)):
                return s.Literal(x.span, literal, inside=x.inside)
            return x if isinstance(x, s.RefinesDecl) else self.copy_fields(x)

    respelt: s.File = Respelling().copy(tree)
    return respelt


class Formatter:
    """Writes the blocks of one file.

    `indent` is the column of the construct itself, `header_indent` that of the enclosing header.
    """

    def __init__(self, source_text: str) -> None:
        self.out = LineWriter(source_text)

    def format(self, tree: s.File) -> str:
        self._write_declarations(tree.decls, 0)
        return self.out.finish()

    def _write_declarations(self, decls: list[s.Decl], indent: int) -> None:
        for i, d in enumerate(decls):
            self._write_declaration(d, indent, i > 0 and _needs_blank_line(decls[i - 1], d))

    def _write_declaration(self, d: s.Decl, indent: int, separate: bool) -> None:
        line = d.span.line
        if isinstance(d, s.Protocol):
            self.out.write([word(f"protocol {d.name.name}", d)], indent, line, separate)
            for doc in d.doc:
                self.out.write([word(f'"{doc.text}"', doc)], indent + INDENT, doc.span.line)
        elif isinstance(d, s.InstanceDecl):
            self._write_instance(d, indent, separate)
        elif isinstance(d, (*BLOCKS, s.ImportDecl, s.RefinesDecl)):
            self.out.open_block(format_header(d), indent, line, separate)
            self._write_body(d, indent)
        else:
            self.out.write(format_declaration(d), indent, line, separate)

    def _write_body(self, d: s.Decl, header_indent: int) -> None:
        indent = header_indent + INDENT
        match d:
            case s.StepsDecl():
                self._write_stages(d.body, header_indent)
            case s.ProcedureDecl() | s.ActionDecl() | s.Handler() | s.Restart():
                self._write_statements(d.body, header_indent)
            case s.ProcessDecl():
                self._write_declarations(d.members, indent)
                self.out.close_block(indent, header_indent)
            case s.ImportDecl() | s.RefinesDecl():
                for item in d.items:
                    docs = format_binding(item.name.name, "=", item.value, item)
                    self.out.write(docs, indent, item.span.line)
                self.out.close_block(indent, header_indent)
            case s.ScenarioDecl():
                for event in d.events:
                    self.out.write(format_event(event), indent, event.span.line)
                self.out.close_block(indent, header_indent)

    def _write_stages(self, body: list[s.Stage], header_indent: int) -> None:
        """Writes the body of `steps`: actions and the control flow between them."""
        indent = header_indent + INDENT
        for stage in body:
            line = stage.span.line
            match stage:
                case s.StepIf():
                    self._write_if(stage, stage.arms, stage.orelse, indent, self._write_stages)
                case s.StepWhile():
                    header = [Text("while ", stage.cond.span.line), *format_header_expr(stage.cond)]
                    self.out.open_block(header, indent, line)
                    self._write_stages(stage.body, indent)
                case s.StepEither():
                    for i, choice in enumerate(stage.choices):
                        at = stage.ors[i - 1].line if 0 < i <= len(stage.ors) else line
                        self.out.open_block([Text("or" if i else "either", at)], indent, at)
                        self._write_stages(choice, indent)
                case s.StepAwait():
                    docs: list[Doc] = [word("await ", stage), Nest(format_expr(stage.cond))]
                    self.out.write(docs, indent, line)
                case s.StepJump():
                    self.out.write([word(stage.word, stage)], indent, line)
                case s.Pass():
                    self.out.write(format_statement(stage), indent, line)
                case _:
                    self._write_declaration(stage, indent, separate=False)
        self.out.close_block(indent, header_indent)

    def _write_statements(self, body: list[s.Stmt], header_indent: int) -> None:
        indent = header_indent + INDENT
        for stmt in body:
            match stmt:
                case s.If():
                    self._write_if(stmt, stmt.arms, stmt.orelse, indent, self._write_statements)
                case s.For():
                    keyword = word(f"for {format_pattern(stmt.name)} in ", stmt)
                    header = [keyword, *format_header_expr(stmt.domain)]
                    self.out.open_block(header, indent, stmt.span.line)
                    self._write_statements(stmt.body, indent)
                case s.While():
                    header = [word("while ", stmt), *format_header_expr(stmt.cond)]
                    self.out.open_block(header, indent, stmt.span.line)
                    self._write_statements(stmt.body, indent)
                case _:
                    self.out.write(format_statement(stmt), indent, stmt.span.line)
        self.out.close_block(indent, header_indent)

    def _write_if[Body](
        self,
        node: s.If | s.StepIf,
        arms: Sequence[tuple[s.Expr, Body]],
        orelse: Body | None,
        indent: int,
        write_body: Callable[[Body, int], None],
    ) -> None:
        for i, (cond, body) in enumerate(arms):
            header = [Text("elif " if i else "if ", cond.span.line), *format_header_expr(cond)]
            self.out.open_block(header, indent, cond.span.line if i else node.span.line)
            write_body(body, indent)
        if orelse is not None:
            line = (node.else_at or node.span).line
            self.out.open_block([Text("else", line)], indent, line)
            write_body(orelse, indent)

    def _write_instance(self, d: s.InstanceDecl, indent: int, separate: bool) -> None:
        head = f"instance {d.name.name}: "
        first, *rows = _split_into_rows(d, head)
        last_line = max([d.span.line, *(item.span.end_line for item in first)])
        header = Text((head + format_items(first)).rstrip(), last_line)
        self.out.open_block([header], indent, d.span.line, separate)
        for row in rows:
            text = Text(format_items(row), row[-1].span.end_line)
            self.out.write([text], indent + INDENT, row[0].span.line)
        self.out.close_block(indent + INDENT, indent)


def _split_into_rows(d: s.InstanceDecl, head: str) -> list[list[s.Item]]:
    """The items of an instance, by output line. They keep their source lines as long as they fit.

    The first row follows `head`, and may be empty.
    """
    rows: list[list[s.Item]] = [[]]
    for item in d.items:
        row = rows[-1]
        previous = row[-1] if row else d
        start = len(head) if len(rows) == 1 else INDENT
        too_long = start + len(format_items([*row, item])) > WIDTH
        after_view = isinstance(previous, s.ViewItem)  # a view extends to the end of its line
        if item.span.line > previous.span.end_line or after_view or too_long:
            rows.append([])
        rows[-1].append(item)
    return rows


def _needs_blank_line(previous: s.Decl, d: s.Decl) -> bool:
    if isinstance(previous, BLOCKS) or isinstance(d, BLOCKS):
        return True
    return not any(isinstance(previous, group) and isinstance(d, group) for group in GROUPS)
