"""Completion and signature help for `.spec` files in the language server.

The cursor's line often does not parse, so it is analysed by its words: after `send` come messages,
after `forall x:` types, after a dot fields, and so on. The enclosing blocks are found by their
indentation. Names and types come from the document's reading, which is what the parser and the
type checker have made of the text, in spite of its errors.

A `Place` is the editor's position, counted from 0, whereas the parser's lines and columns, and
those of a `CursorContext`, count from 1. An expression is typed in its own small run of the type
checker (`_type_of`).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from spectrace.core.base import spec_files
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import LINES_PER_MODULE, Source
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.instances import COUNTS, FAULTS, VERDICTS
from spectrace.core.spec.language.load import Reading
from spectrace.core.spec.language.names import DISCONNECT, Names, Process, Report
from spectrace.core.spec.language.parsing.parse import parse_expression
from spectrace.core.spec.language.parsing.raw_lines import code
from spectrace.core.spec.language.resolve import BUILT_IN, NETWORKS
from spectrace.core.spec.language.rules.comprehensions import BOUND_NAME
from spectrace.core.spec.language.scope import LocalName, Scope
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.uses import NOWHERE, Uses
from spectrace.core.spec.language.wording import KIND, describe
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators import CALLS
from spectrace.core.spec.typed.types import Option, Record, Seq, Set, Tuple, Type, Unknown
from spectrace.editors.keywords import list_keywords
from spectrace.editors.lsp.document import Document, indent_of
from spectrace.editors.lsp.positions import Place
from spectrace.editors.lsp.words import describe_word

# By the first word of a block, the rules of the grammar for its lines. Others have statements.
RULES = {
    "": ("declaration", "_anywhere"),
    "process": ("_member",),
    "instance": ("_row",),
    **dict.fromkeys(("scenario", "impossible"), ("event",)),
    **dict.fromkeys(("steps", "either", "or"), ("stage",)),
    **dict.fromkeys(("protocol", "refines", "import"), ()),
}
STEPS_HEAD = re.compile(r"\s*((jointly|strongly|fair|durable)\s+)*steps\s+\w")
NAMED_TYPES = ("sort", "enum", "type", "record", "quorum")
STATEMENT_BLOCK_HEADS = {
    "action",
    "on",
    "if",
    "elif",
    "else",
    "for",
    "while",
    "fair",
    "strongly",
    "jointly",
}
STEP_HEADS = ("action", "on", "fair", "strongly", "jointly")
TYPED_DECLARATIONS = ("param", "var", "durable", "ghost", "record", "message", "action", "def")
NAMES = r"(?P<names>\w+(?:\s*,\s*\w+)*)"
DOMAIN = r"in\s+(?P<domain>.+?)(?=\.\s|\b(?:if|for)\b|$)"
# What binds names within a line, with their type, their domain or their value.
BINDERS = (
    rf"\b(?:forall|exists)\s+{NAMES}\s*(?::\s*(?P<type>\w+)|{DOMAIN})",
    rf"\b(?P<unpacks>for\s|(?:forall|exists|for)\s*\()\s*{NAMES}\)?\s+{DOMAIN}",
    rf"\b(?P<unpacks>let)\s+{NAMES}\s*=(?P<value>.+?)\.\s",
    rf"\b(?:min|max|sorted)\((?P<domain>.+?),\s*key\s*=\s*lambda\s+{NAMES}\s*:",
    rf"\blambda\s+{NAMES}\s*:",
)


@dataclass(frozen=True)
class Item:
    """A completion.

    kind: such as "variable", "keyword", "function" or "field". detail: its type or parameters.
    """

    label: str
    kind: str
    detail: str = ""
    documentation: str = ""


@dataclass
class CursorContext:
    """Where in a spec the cursor is.

    For a cursor in an `if` of an action of `process Server`, `block` is "if", `process` is Server,
    and `start` is the action's first line. At the top level, `block` is "".
    """

    document: Document
    reading: Reading  # that of the document
    line: int
    before: str  # the text of the line before the cursor
    process: Process | None  # the enclosing process
    block: str  # the first word of the enclosing block
    start: int  # the first line of the enclosing declaration or member

    @property
    def names(self) -> Names:
        return self.reading.names


def _find_context(document: Document, place: Place) -> CursorContext | None:
    """The context of the cursor; None if the text cannot be read.

    An action with an empty or broken block may not parse, so names are then looked up in a text
    that has `pass` in the cursor's line.
    """
    if document.reading is None:
        return None
    cursor = _context_at(document, document.reading, place)
    # Syntax errors have the codes E1xx.
    has_syntax_error = any(
        problem.code.startswith("E1") and cursor.start <= problem.span.line <= cursor.line
        for problem in document.problems
    )
    if cursor.block in STATEMENT_BLOCK_HEADS and has_syntax_error:
        lines = list(document.source.lines)
        lines[cursor.line - 1] = " " * indent_of(cursor.before) + "pass"
        repaired = Document(document.path, "\n".join(lines), load=None)
        if repaired.reading:
            place = Place(cursor.line - 1, len(cursor.before))
            return replace(_context_at(repaired, repaired.reading, place), before=cursor.before)
    return cursor


def _context_at(document: Document, reading: Reading, place: Place) -> CursorContext:
    """Finds the blocks around a position, by going up through the lines with less indentation."""
    number, column = document.places.parsed(place)
    line = document.source.line(number)
    before = line[: column - 1]
    indent = indent_of(line) if line.strip() else len(before)
    block = ""
    is_in_step = False
    process = None
    start = number
    for above in range(number - 1, 0, -1):
        text = code(document.source.line(above))
        line_indent = indent_of(text)
        # Each line that is indented less than the last one found opens an enclosing block. The
        # innermost gives `block`, and the outermost that is no process gives `start`.
        if indent and text.strip() and line_indent < indent:
            words = text.replace(":", " ").split() or [""]
            indent = line_indent
            word = "steps" if STEPS_HEAD.match(text) else words[0]
            block = block or word
            # A `while` repeats statements in an action, and otherwise steps.
            is_in_step = is_in_step or (word in STEP_HEADS)
            block = "steps" if (block, word, is_in_step) == ("while", "steps", False) else block
            if words[0] in ("process", "single"):
                process = reading.names.processes.get(words[-1])
            else:
                start = above
    block = "process" if block == "single" else block
    return CursorContext(document, reading, number, before, process, block, start)


def complete(document: Document, place: Place) -> list[Item]:
    """The completions at a position. The editor filters them by the typed prefix."""
    cursor = _find_context(document, place)
    if cursor is None:
        return []
    # `code` strips a line's comment. If it strips a letter typed here, the cursor is in one.
    if code(cursor.before + "x") != cursor.before + "x":
        return []
    names = cursor.names
    base = _before_dot(cursor.before)
    if base is not None:
        return [*_module_members(cursor, base), *_member_items(cursor, base)]
    # The line's words and symbols, without the word that is being typed. The first and the last of
    # them say what can follow.
    words = re.findall(r"[\w.]+|[^\w\s]+", re.sub(r"\w+$", "", cursor.before))
    first, last = (words[0], words[-1]) if words else ("", "")
    if not words:
        openings = list(_line_keywords(cursor))
        if cursor.block not in STATEMENT_BLOCK_HEADS:
            return openings
        return [*openings, *_procedure_items(cursor), *_value_items(cursor)]
    if last in ("send", "sent") or (last == "on" and first not in ("instance", "close")):
        events = _keyword_items(("restart", DISCONNECT) if last == "on" else ())
        return [*(_message_item(names, name) for name in names.messages), *events]
    if last == "network":
        return [Item(n, "keyword") for n in NETWORKS]
    if first == last == "import":
        return [Item(name, "spec") for name in spec_files.shipped_modules()]
    if first == last == "refines":
        return [Item(name, "spec") for name in spec_files.shipped_specs() if "/" not in name]
    if (first == "instance" or cursor.block == "instance") and last in ("view", "bound"):
        return list(_value_items(cursor))
    if first == "instance" or (cursor.block == "instance" and first != "view"):
        return list(_instance_items(names, last))
    if _expects_type(first, last, cursor.before):
        keywords = ["bool", "int", *list_keywords("type")]
        return [*_keyword_items(keywords), *_global_items(names, NAMED_TYPES)]
    later = set(_line_keywords(cursor, opening=False))
    if last not in list_keywords("fairness"):
        later -= set(_line_keywords(cursor))
    return list(dict.fromkeys([*_value_items(cursor), *sorted(later, key=lambda x: x.label)]))


def _expects_type(first: str, last: str, before: str) -> bool:
    """Is a type expected here: after the colon of a declaration or quantifier, or within a type?"""
    if last == "->":
        return True
    if first in ("type", "quorum") and last in ("=", "of", ",", "["):
        return True
    if first in TYPED_DECLARATIONS and "=" not in before and last in (":", "[", "(", ","):
        return True
    return bool(re.search(r"\b(forall|exists)\s+[\w, ]+:\s*\w*$", before))


def _line_keywords(cursor: CursorContext, opening: bool = True) -> Iterator[Item]:
    """The keywords that can begin this line, or else all that it can have."""
    rules = RULES.get(cursor.block, ("statement",))
    yield from _keyword_items(word for rule in rules for word in list_keywords(rule, opening))
    if cursor.block == "instance":
        yield from _keyword_items(COUNTS)
        yield from _global_items(cursor.names, ("sort", "param"))


def _instance_items(names: Names, last: str) -> Iterator[Item]:
    """The completions inside an instance, after the word or symbol `last`."""
    if last in ("violates", "asks"):
        yield from (Item(name, "property") for name in names.properties)
    elif last == "expect":
        yield from (Item(v, "keyword", documentation=describe_word("expect")) for v in VERDICTS)
    elif last == "fault":
        yield from (Item(f, "keyword", documentation=describe_word("fault")) for f in FAULTS)
    elif last == "(":  # as in `fault crash(Server)`
        yield from (Item(p, "process") for p in names.processes)
        yield from (_message_item(names, name) for name in names.messages)
    elif last == "hide":
        yield from (Item(v.name, "ghost") for v in names.all_vars() if v.ghost)
    elif last in ("volatile", "durable"):
        yield from (
            Item(v.key, "variable", describe(v.cell)) for v in names.all_vars() if v.process
        )
    elif last in ("fair", "unfair"):
        yield from (Item(name, "action") for name in (*names.actions, *names.processes))
    else:
        yield from _global_items(names, ("sort", "param"))
        yield from _keyword_items([*list_keywords("_row"), *COUNTS])


def _keyword_items(keywords: Iterable[str]) -> list[Item]:
    return [
        Item(text, "keyword", documentation=describe_word(text)) for text in dict.fromkeys(keywords)
    ]


def _global_items(names: Names, kinds: Iterable[str]) -> Iterator[Item]:
    """Yields the global names of these kinds, such as "sort", except variables and definitions."""
    for symbol in names.symbols.values():
        name = symbol.name
        if symbol.kind not in kinds or name in names.vars or name in names.defs:
            continue
        t = names.params.get(name) or names.members.get(name) or names.types.get(name)
        detail = describe(t) if t else ""
        yield Item(name, KIND[symbol.kind], "" if detail == name else detail)


def _message_item(names: Names, name: str) -> Item:
    fields = _format_fields(names.messages[name].fields)
    return Item(name, "message", f"({', '.join(fields)})")


def _format_fields(fields: Iterable[tuple[str, Type]]) -> list[str]:
    return [f"{name}: {describe(t)}" for name, t in fields]


def _format_params(params: Iterable[tuple[s.Ident, Type]]) -> list[str]:
    return _format_fields((ident.written, t) for ident, t in params)


def _comment_at(document: Document, line: int) -> str:
    """Returns the comment of a declaration, unless that is in an imported module.

    The lines of modules are numbered from LINES_PER_MODULE on.
    """
    return document.comment(line) if line < LINES_PER_MODULE else ""


def _procedure_items(cursor: CursorContext) -> Iterator[Item]:
    """The procedures (definitions whose body is a block of statements) that can be called here."""
    owner = cursor.process or cursor.names
    for procedure in owner.procedures.values():
        if " " not in procedure.name:  # skip those that `steps` generates
            params = ", ".join(_format_params(procedure.params))
            comment = _comment_at(cursor.document, procedure.decl.span.line)
            yield Item(procedure.name, "function", f"({params})", comment)


def _module_members(cursor: CursorContext, base: str) -> Iterator[Item]:
    """The completions after `module.`: the names that the module declares."""
    items = [*_procedure_items(cursor), *_value_items(cursor)]
    for item in items:
        if item.label.startswith(f"{base}."):
            yield replace(item, label=item.label.removeprefix(f"{base}."))


def _value_items(cursor: CursorContext) -> Iterator[Item]:
    """Everything that can be part of an expression."""
    names = cursor.names
    process = cursor.process
    for name, t in _find_locals(cursor).items():
        yield Item(name, "local", describe(t))
    if process:
        variables = [*process.vars.values(), *names.vars.values()]
        definitions = [*process.defs.values(), *names.defs.values()]
    else:
        variables = [*names.vars.values(), *names.all_vars()]
        definitions = list(names.defs.values())
    for var in variables:
        is_own = process is not None and var.process is process
        # A process sees its own entry of a variable (`cell`), and others see the whole map.
        yield Item(var.name, "variable", describe(var.cell if is_own else var.type))
    for definition in definitions:
        detail = f": {describe(definition.type)}"
        if definition.decl.params is not None:
            detail = f"({', '.join(_format_params(definition.params))}){detail}"
        comment = _comment_at(cursor.document, definition.decl.span.line)
        yield Item(definition.name, "function", detail, comment)
    yield from _global_items(names, KIND)
    for name in sorted(BUILT_IN):
        if not names.declares(name):
            # CALLS has a row for each form of a built-in function. The first one's call is shown.
            rows = CALLS.get(name, [])
            yield Item(
                name,
                "function",
                rows[0].call.removeprefix(name) if rows else "",
                describe_word(name),
            )
    yield from _keyword_items(list_keywords("expr"))


# ── names that are bound here ──


def _find_locals(cursor: CursorContext) -> dict[str, Type]:
    """Returns the local names that are visible at the cursor, with their types.

    These are parameters, names of `let`, `choose` and `for`, and what the line binds before the
    cursor.
    """
    source = cursor.document.source
    indent = indent_of(cursor.before)
    local_types: dict[str, Type] = {}
    # The type checker has noted where each local name is bound. One from an earlier line of this
    # declaration is offered unless that line is indented more than the cursor's.
    for span, bound in cursor.names.uses.bound.items():
        if cursor.start <= span.line < cursor.line:
            # What a quantifier or a comprehension binds (BOUND_NAME) is not offered in later lines.
            if indent_of(source.line(span.line)) <= indent and bound.what != BOUND_NAME:
                local_types[source.snippet(span)] = bound.type
        elif span.line == cursor.line and span.column <= len(cursor.before):
            local_types[source.snippet(span)] = bound.type
    # The cursor's line may not parse, so its binders are also read from its text.
    binders = [found for pattern in BINDERS for found in re.finditer(pattern, cursor.before)]
    for binder in sorted(binders, key=re.Match.start):
        local_types = _read_binder(cursor, binder.groupdict(), local_types) | local_types
    return local_types


def _read_binder(
    cursor: CursorContext, groups: dict[str, str], outer: dict[str, Type]
) -> dict[str, Type]:
    """The names that a match of BINDERS binds, with their types."""
    names = cursor.names
    type_name = groups.get("type", "")
    t: Type = names.types.get(type_name, Unknown())
    if type_name in names.quorums:
        t = Set(names.types.get(names.quorums[type_name].sort.name, Unknown()))
    elif value := groups.get("value"):
        t = _type_of(cursor, value.strip(), outer)
    elif domain := groups.get("domain"):
        items = _type_of(cursor, domain.strip(), outer)
        t = items.elem if isinstance(items, Set | Seq) else Unknown()
    bound = re.split(r"\s*,\s*", groups["names"])
    if "unpacks" in groups and len(bound) > 1 and isinstance(t, Tuple):
        return dict(zip(bound, t.elems, strict=False))
    return dict.fromkeys(bound, t)


def _type_of(cursor: CursorContext, text: str, bound: dict[str, Type]) -> Type:
    """The type of the expression `text` in the cursor's scope."""
    source = Source("here", text)
    # The type checker runs on this text alone. Its errors and uses must not get into the
    # document's.
    names = replace(cursor.names, report=Report(source), uses=Uses())
    scope = Scope(
        "process" if cursor.process else "property",
        cursor.process,
        self_type=cursor.process.ident if cursor.process else None,
    )
    scope.locals = {name: LocalName(ir.Local(t, name), "", NOWHERE) for name, t in bound.items()}
    infer = Infer(names, TypeReader(names, cursor.reading.types.decls), scope)
    try:
        return infer.expr(parse_expression(source)).type
    except SpecErrors:
        return Unknown()


def _before_dot(before: str) -> str | None:
    """Returns the expression whose member is being typed; None if there is none.

    For `x := the(vote[p]).ba` it is `the(vote[p])`. The `..` of a range is no such dot.
    """
    dot = re.search(r"(?<!\.)\.\w*$", before)
    if not dot:
        return None
    end = start = dot.start()
    depth = 0
    while start > 0:
        char = before[start - 1]
        if char in ")]}":
            depth += 1
        elif char in "([{":
            if depth == 0:
                break
            depth -= 1
        elif depth == 0 and not (char.isalnum() or char in "_.'"):
            break
        start -= 1
    text = before[start:end]
    return text if text and not text[0].isdigit() else None


def _member_items(cursor: CursorContext, base: str) -> Iterator[Item]:
    """The fields of a record, or what a process declares."""
    names = cursor.names
    bound = _find_locals(cursor)
    if base in names.processes and base not in bound:
        process = names.processes[base]
        yield from (Item(v.name, "variable", describe(v.type)) for v in process.vars.values())
        yield from (Item(d.name, "function", describe(d.type)) for d in process.defs.values())
        return
    t = _type_of(cursor, base, bound)
    if isinstance(t, Option):  # a test before the cursor makes it its value
        t = t.elem
    if isinstance(t, Record):
        yield from (Item(n, "field", describe(f)) for n, f in t.fields)


# ── calls ──


@dataclass(frozen=True)
class Signature:
    """A call's signature. active: the index of the parameter at the cursor."""

    name: str
    params: list[str]
    active: int
    documentation: str = ""


def signature(document: Document, place: Place) -> Signature | None:
    """The signature of the call around a position."""
    cursor = _find_context(document, place)
    if cursor is None:
        return None
    # The scan goes left to the first bracket that is still open, and counts the commas outside any
    # brackets that are closed.
    depth = commas = 0
    for i in range(len(cursor.before) - 1, -1, -1):
        char = cursor.before[i]
        if char in ")]}":
            depth += 1
        elif char in "([{" and depth:
            depth -= 1
        elif char == "," and not depth:
            commas += 1
        elif char in "([{":
            called = re.search(r"(\w[\w.]*)$", cursor.before[:i])
            if char != "(" or called is None:
                return None
            return _find_signature(cursor.names, cursor.process, called[1], commas)
    return None


def _find_signature(
    names: Names, process: Process | None, name: str, active: int
) -> Signature | None:
    """Looks `name` up as a procedure or definition, a message or record, or a built-in function.

    Of the forms of a built-in one, the first that has a parameter at the index `active` is taken.
    """
    definition = (process.defs.get(name) if process else None) or names.defs.get(name)
    called = (process or names).procedures.get(name) or definition
    if called:
        return Signature(name, _format_params(called.params), active)
    record = names.messages.get(name) or names.types.get(name)
    if fields := getattr(record, "fields", None):
        return Signature(name, _format_fields(fields), active)
    rows = CALLS.get(name, [])
    row = next((r for r in rows if len(r.params) > active), None)
    return Signature(name, row.params, active, row.doc) if row else None
