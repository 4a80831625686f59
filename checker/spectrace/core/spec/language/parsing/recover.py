"""Error recovery: parses as much of a broken spec as possible, and reports all syntax errors.

The parser stops at its first error. To go on, the text is split into chunks, one for each top-level
declaration, and the failing ones are found by bisection. In each, the offending line is reported
and replaced by a harmless line of the same kind, and the chunk is parsed again:

    a statement                  pass
    the header of `if` or `for`  if true                       its block is still checked
    the header of an action      action broken_12              likewise; 12 is the line number
    a member of a process        ghost broken_12: bool = true  a block must not be empty
    a line of a scenario         ...
    a line of an instance        slow

Line numbers are preserved, so spans stay valid. Names in discarded lines are returned as
`unparsed_names`: later checks report no errors about them.

Errors have two sources. The parser raises one and stops. The *builder*, which makes the syntax tree
during parsing, only records its problems, such as a reserved word that is used as a name.
`code(line)` is a line without its comment, and with its strings blanked.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from difflib import get_close_matches

from lark.exceptions import UnexpectedInput

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building import Builder
from spectrace.core.spec.language.parsing.explain import explain
from spectrace.core.spec.language.parsing.lalr import CURRENT, run
from spectrace.core.spec.language.parsing.layout import BadIndent
from spectrace.core.spec.language.parsing.raw_lines import code
from spectrace.core.spec.language.parsing.tables import parse_cleanly
from spectrace.core.spec.language.syntax import DECLARATIONS, MEMBERS

# Matches the start of a line that opens an indented block. A `def` does so only if it has no `=`.
BLOCK_HEAD = re.compile(
    r"(protocol|process|single|(jointly|strongly|fair)\b.*\b(action|on|steps)"
    r"|(durable +)?steps(?= +\w)"
    r"|action|on|refines|import|instance|scenario|impossible|if|elif|else|for|while|either|or)\b"
    r"|def\b(\([^()#]*\)|[^=#(]|\((?![^()#]*\)))*+(#.*)?$"
)
# Matches the start of a statement or a member of a process: a keyword, or an assignment (`x[i]
# :=`).
STATEMENT_START = re.compile(
    r"(require|let|choose|if|for|send|pass|var|durable|ghost|action|on|steps|while|either"
    r"|jointly|strongly|fair)\b|[\w.\[\]]+\s*(:=|\+=|-=)"
)
WORD = re.compile(r"\w+")
MAX_REPAIRS = 40  # errors in one declaration before it is abandoned
MAX_ERRORS = 100  # errors in a text before the rest is skipped: it may not be a spec at all


def recover(
    source: Source, broken: bool = False
) -> tuple[s.File, list[Diagnostic], frozenset[str]]:
    """The declarations that parse, the diagnostics, and the names in the discarded lines.

    broken: the text is already known to have an error, so the first parse of all of it is skipped.
    """
    decls: list[s.Decl] = []
    diagnostics: list[Diagnostic] = []
    unparsed_names: set[str] = set()
    # This stack has runs of consecutive chunks, with the earliest on top. A run that does not parse
    # is halved. A chunk is the number of its first line, and its lines.
    parts = [chunks(source.text)]
    while parts:
        part = parts.pop()
        if len(diagnostics) >= MAX_ERRORS:
            unparsed_names.update(WORD.findall("\n".join(map(_join_chunks, [part, *parts]))))
            diagnostics.append(_too_many_errors(source, part[0][0]))
            break
        if len(part) == 1:
            chunk = Chunk(source, *part[0])
            decls += chunk.read()
            diagnostics += chunk.diagnostics
            unparsed_names |= chunk.unparsed_names
        elif not broken and (whole := parse_cleanly(_join_chunks(part), part[0][0])):
            decls += whole[0].decls
        else:
            parts += [part[len(part) // 2 :], part[: len(part) // 2]]
            broken = False
    return (
        s.File(s.NOWHERE, decls),
        _without_follow_ups(source, diagnostics),
        frozenset(unparsed_names),
    )


def _join_chunks(part: list[tuple[int, list[str]]]) -> str:
    return "\n".join(line for _, lines in part for line in lines)


def _without_follow_ups(source: Source, diagnostics: list[Diagnostic]) -> list[Diagnostic]:
    """Drops follow-up errors: each use of a reserved word that was declared as a name."""
    # A repair may leave the parser at the same error again.
    diagnostics = list({(d.span, d.message): d for d in diagnostics}.values())
    # E107 is a reserved word in the place of a name, and E103 the general syntax error.
    names = {source.snippet(d.span) for d in diagnostics if d.code == "E107"}

    def follows(d: Diagnostic) -> bool:
        before = WORD.findall(source.line(d.span.line)[: d.span.column - 1])
        return d.code == "E103" and bool(before) and before[-1] in names

    return [d for d in diagnostics if not follows(d)] if names else diagnostics


def _too_many_errors(source: Source, line: int) -> Diagnostic:
    at = Span(line, 1, line, len(source.line(line)) + 1)
    what = f"more than {MAX_ERRORS} errors: the rest of the file was not read"
    return Diagnostic(
        "E103", what, at, source, "a spec", "`spectrace new NAME` writes one to start from"
    )


def chunks(text: str) -> list[tuple[int, list[str]]]:
    """The top-level declarations: number of the first line, and the lines."""
    out: list[tuple[int, list[str]]] = [(1, [])]
    for number, line in enumerate(text.split("\n"), 1):
        if line and line[0] not in " #)]}" and any(code(x).strip() for x in out[-1][1]):
            out.append((number, []))
        out[-1][1].append(line)
    return out


@dataclass
class LogicalLine:
    """A line with its continuation lines: `lines[start:end]` of its chunk."""

    start: int
    end: int
    indent: int


class Chunk:
    """One top-level declaration that may be broken."""

    def __init__(self, source: Source, start: int, lines: list[str]) -> None:
        self.source = source
        self.start = start
        self.lines = list(lines)
        self.diagnostics: list[Diagnostic] = []
        self.unparsed_names: set[str] = set()

    def read(self) -> list[s.Decl]:
        """The chunk's declarations, after repairs; none if MAX_REPAIRS attempts are too few."""
        for attempt in range(MAX_REPAIRS):
            try:
                tree, builder = run(self._text())
            except (UnexpectedInput, BadIndent) as e:
                # Brackets come first: an unclosed one makes the parser fail in a later line.
                # Otherwise an error that the builder had found before the parser failed is
                # reported, as it is the earlier one.
                if attempt or not self._repair_brackets():
                    self._report_and_repair(
                        self._next_builder_problem()
                        or explain(Source(self.source.name, self._text()), e)
                    )
                continue
            assert isinstance(tree, s.File)
            while d := self._next_builder_problem(builder):
                self.diagnostics.append(d)
                self.unparsed_names |= set(WORD.findall(self.source.line(d.span.line)))
            return tree.decls
        self.unparsed_names |= set(WORD.findall("\n".join(self.lines)))
        return []

    def _next_builder_problem(self, builder: Builder | None = None) -> Diagnostic | None:
        """Pops the next problem that the builder has recorded, if any."""
        problems = (builder or CURRENT.builder).problems
        if not problems:
            return None
        code, text, span, expected, hint = problems.pop(0)
        return Diagnostic(code, text, span, self.source, expected, hint)

    def _text(self) -> str:
        """The chunk's present text, after blank lines that give it its real line numbers."""
        return "\n" * (self.start - 1) + "\n".join(self.lines) + "\n"

    # ── brackets ──

    def _repair_brackets(self) -> bool:
        """Reports unmatched brackets and repairs their lines. True if there were any."""
        repaired = False
        for line in self.logical():
            # a repair may have discarded the remaining lines
            if len(self.diagnostics) >= MAX_ERRORS or line.end > len(self.lines):
                break
            if span := self._find_unmatched_bracket(line):
                self.diagnostics.append(self._explain_bracket(span))
                self._repair(line)
                repaired = True
        return repaired

    def _explain_bracket(self, span: Span) -> Diagnostic:
        bracket = self.source.snippet(span)
        partner = dict(zip("([{)]}", ")]}([{", strict=True))[bracket]
        is_block = code(self.source.line(span.line)).endswith("{") or bracket == "}"
        hint = "blocks are made by indentation, without braces" if is_block else None
        if bracket in "([{":
            text, expected = f"`{bracket}` is never closed", f"`{partner}`"
        else:
            text, expected = f"`{bracket}` has no opening bracket", f"`{partner}` before it"
        return Diagnostic("E106", text, span, self.source, expected, hint)

    def _find_unmatched_bracket(self, line: LogicalLine) -> Span | None:
        """The first bracket of a logical line that has no partner."""
        stack: list[tuple[str, Span]] = []
        for i in range(line.start, line.end):
            for column, char in enumerate(code(self.lines[i]), 1):
                at = Span(self.start + i, column, self.start + i, column + 1)
                if char in "([{":
                    stack.append((char, at))
                elif char in ")]}":
                    if not stack or stack[-1][0] + char not in ("()", "[]", "{}"):
                        return stack[-1][1] if stack else at
                    stack.pop()
        return stack[-1][1] if stack else None

    def logical(self) -> list[LogicalLine]:
        """The logical lines.

        An indented line is a continuation, unless the line above opens a block.
        """
        out: list[LogicalLine] = []
        for i, line in enumerate(self.lines):
            text = code(line)
            if not text.strip():
                continue
            indent = len(text) - len(text.lstrip())
            last = out[-1] if out else None
            if last and (
                text.lstrip()[0] in ")]}"
                or (indent > last.indent and not self._begins_block(last, text))
            ):
                last.end = i + 1
            else:
                out.append(LogicalLine(i, i + 1, indent))
        return out

    def _begins_block(self, head: LogicalLine, text: str) -> bool:
        """Does this indented line begin a block?

        While a bracket of the head is open, only if it starts like a statement.
        """
        if not BLOCK_HEAD.match(self.lines[head.start].lstrip()):
            return False
        return not self._find_unmatched_bracket(head) or bool(STATEMENT_START.match(text.lstrip()))

    # ── repairs ──

    def _report_and_repair(self, d: Diagnostic) -> None:
        """Records the error and repairs its line."""
        self.diagnostics.append(replace(d, source=self.source))
        at = d.span.line - self.start
        line = next((x for x in reversed(self.logical()) if x.start <= at), None)
        if line is None:
            self.lines = []
        elif d.code == "E105":  # a missing block
            self._replace_blockless_head(line)
        elif d.code == "E104":  # wrong indentation
            self._drop_misindented(line, at)
        else:
            self._repair(line)

    def _replace_blockless_head(self, line: LogicalLine) -> None:
        """Replaces a header that lacks its block by a line that needs no block."""
        text = self.lines[line.start].strip()
        if text.startswith(("if", "for")):
            self._replace(line, "pass")
        elif line.indent and not text.startswith(("elif", "else")):
            self._replace(line, f"ghost broken_{self.start + line.start}: bool = true")
        else:
            self._replace(line, "")

    def _drop_misindented(self, line: LogicalLine, at: int) -> None:
        """Discards the wrongly indented line with index `at`.

        If it was taken as a continuation of `line`, the rest is kept.
        """
        if line.start == at:
            self._drop(line)
        else:
            self._replace(LogicalLine(at, at + 1, 0), "")

    def _repair(self, line: LogicalLine) -> None:
        """Puts a harmless line in the place of a broken one; the module's docstring has the table.

        A misspelt keyword is corrected instead. A header is replaced so that its block stays, if
        there is a harmless one. Any other line is replaced according to the block that it is in.
        """
        text = self.lines[line.start].strip()
        number = self.start + line.start
        inside = self._enclosing_keyword(line)
        word = _first_word(text)
        if meant := self._intended_keyword(line, word):
            self.lines[line.start] = " " * line.indent + meant + text[len(word) :]
        elif self._has_block(line) and (header := _harmless_header(text, number)):
            if header == text:  # the header is not at fault: the block cannot stand here
                self._drop(line)
            else:
                self._replace(line, header)
        elif word == "else" and text != "else":
            self._replace(line, "else")
        elif line.indent == 0:
            self._drop(line)
        elif inside == "process":
            self._drop(line)
            self.lines[line.start] = " " * line.indent + f"ghost broken_{number}: bool = true"
        elif inside in ("scenario", "impossible"):
            self._replace(line, "...")
        elif inside in ("instance", "protocol", "refines"):
            self._replace(line, "slow" if inside == "instance" else "")
        else:
            self._drop(line)
            self.lines[line.start] = " " * line.indent + "pass"

    def _intended_keyword(self, line: LogicalLine, word: str) -> str | None:
        """The keyword that the misspelt first word of a declaration most likely is, if any."""
        inside = self._enclosing_keyword(line)
        if line.indent and inside != "process":
            return None
        keywords = MEMBERS if line.indent else DECLARATIONS
        if word in keywords:
            return None
        near = get_close_matches(word, keywords, 1, 0.7)
        return near[0] if near else None

    def _enclosing_keyword(self, line: LogicalLine) -> str:
        """The first word of the innermost line that opens a block around this one."""
        indent = line.indent
        for other in reversed([x for x in self.logical() if x.start < line.start]):
            if other.indent < indent:
                word = _first_word(self.lines[other.start])
                return "process" if word == "single" else word
        return ""

    def _has_block(self, line: LogicalLine) -> bool:
        """Is the next logical line indented further?"""
        following = next((x for x in self.logical() if x.start > line.start), None)
        return (
            following is not None and following.start >= line.end and following.indent > line.indent
        )

    def _replace(self, line: LogicalLine, text: str) -> None:
        """Replaces a logical line, and adds its names to `unparsed_names`."""
        for i in range(line.start, line.end):
            self.unparsed_names |= set(WORD.findall(code(self.lines[i])))
            self.lines[i] = ""
        self.lines[line.start] = " " * line.indent + text if text else ""

    def _drop(self, line: LogicalLine) -> None:
        """Removes a line together with its block."""
        end = next(
            (x.start for x in self.logical() if x.start >= line.end and x.indent <= line.indent),
            len(self.lines),
        )
        self._replace(LogicalLine(line.start, end, line.indent), "")


def _first_word(line: str) -> str:
    return re.split(r"\W", line.strip(), maxsplit=1)[0]


def _harmless_header(text: str, number: int) -> str | None:
    """A header that can replace the broken one in line `number`, and keep its block."""
    name = re.match(r"(?:single\s+)?\w+\s+(\w+)", text)
    match _first_word(text):
        case "process" | "refines" as word if name:
            return f"{word} {name[1]}"
        case "single" if name:
            return f"single process {name[1]}"
        case "action" | "on":
            return f"action broken_{number}"
        case "if" | "for":
            return "if true"
        case "elif":
            return "elif true"
    return None
