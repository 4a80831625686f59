"""The symbol tables of one `.spec`, and the report that collects its errors.

`resolve` fills Names once; `infer` and later passes only look names up (and record uses, for
warnings). One table holds all global names except those of messages, actions, properties and
instances, which never occur as values.

The key of a variable or definition is its name in the model: `x`, or `P.x` if two kinds of
process declare an `x`. The lines of imported modules are numbered from multiples of
LINES_PER_MODULE, so a span shows whether it is in the spec's own file.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import field
from difflib import get_close_matches
from functools import cached_property

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import LINES_PER_MODULE, Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.hints import FixableDiagnostic, did_you_mean
from spectrace.core.spec.language.uses import Uses
from spectrace.core.spec.language.wording import no_method
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.traversal import parts
from spectrace.core.spec.typed.types import Enum, Type, Unknown

# limits "did you mean": the candidates for one name, and the errors that get a hint
FOREIGN_NAMES = {  # hints for unknown names of these kinds
    ("message", "crash"): "a crash runs no code, but `on restart` runs after it",
    ("message", "timeout"): "a timeout is an `action`, which may happen whenever its guards hold",
    ("name", "this"): "a process is `self`, and names its own variables without a prefix",
    ("variable", "this"): "a process names its own variables without `this.`",
}
MAX_COMPARED = 500


class Report:
    """Collects diagnostics.

    `unparsed_names` occur in text that failed to parse or import. They are not reported as unknown.
    """

    def __init__(self, source: Source, unparsed_names: frozenset[str] = frozenset()) -> None:
        self.source = source
        self.unparsed_names = unparsed_names
        self.is_stored = source.is_stored
        self.errors: list[Diagnostic] = []
        self.at: Span | None = None  # the declaration that is being checked
        self._muted: list[Span] = []
        self._codes_at: dict[Span, set[str]] = {}  # error codes by location
        # The locations of expressions that could not be typed, and got a placeholder instead
        # (`TypeChecker.placeholder`). If no error explains them, load.py reports them itself.
        self.placeholders: list[Span] = []
        self.warnings: dict[tuple[Span, str], Diagnostic] = {}  # by location and message
        # The names that an import has left out, as they need the actions of their module.
        self.not_imported: set[str] = set()

    def error(
        self,
        code: str,
        message: str,
        span: Span,
        expected: str | None = None,
        hint: str | None = None,
    ) -> None:
        """Adds an error, unless this span already has one with the same code.

        E202, which is about the choice of a name, is left out if the span has any error.
        """
        if any(_starts_in(span, part) for part in self._muted):
            return
        codes = self._codes_at.setdefault(span, set())
        if code not in codes and not (codes and code == "E202"):
            codes.add(code)
            source, at = self.source.place(span)
            self.errors.append(FixableDiagnostic(code, message, at, source, expected, hint))

    def refuse(self, code: str, message: str, span: Span, hint: str | None) -> None:
        """Reports a misleading text that releases have accepted, and stored data may still have."""
        if not self.is_stored:
            self.error(code, message, span, None, hint)

    @contextmanager
    def try_out(self) -> Iterator[list[Diagnostic]]:
        """Drops what is reported within a `with` block. Yields the list that gets its errors."""
        outer = self.errors, self.warnings, self.placeholders, self._codes_at
        self.errors, self.warnings, self.placeholders, self._codes_at = [], {}, [], {}
        yield self.errors
        self.errors, self.warnings, self.placeholders, self._codes_at = outer

    def unknown(
        self,
        code: str,
        kind: str,
        at: s.Ident | s.Name | s.Named,
        known: Iterable[str],
        expected: str,
        of: str = "",
    ) -> None:
        """Reports an unknown name, and suggests the closest known one.

        The text is "unknown KIND `name` of OF", and `expected` says what may stand there.
        """
        if at.name in self.unparsed_names:
            return
        name = at.name
        # Importing has given a module's names a prefix: its `x` is `M.x`. An error inside the
        # module shows the name, and suggests others, without that.
        prefix, dot, last = name.rpartition(".")
        if dot and at.span.line > LINES_PER_MODULE and self.source.snippet(at.span) == last:
            name = last  # as the module writes it
            known = [x.removeprefix(prefix + dot) for x in known if x.startswith(prefix + dot)]
        hint = nearest(name, known) if len(self.errors) < MAX_COMPARED else None
        hint = FOREIGN_NAMES.get((kind, name), hint)
        if dot and last in self.not_imported:
            hint = "it needs the actions of its module, which are not imported"
        text = f"unknown {kind} `{name}`{f' of {of}' if of else ''}"
        self.error(code, text, at.span, expected, hint)

    def duplicate(self, what: str, at: Span) -> None:
        self.error("E508", f"{what} is given twice", at, "one value")

    def not_set(self, code: str, names: list[str], at: Span, of: str = "") -> None:
        """Reports the sorts, parameters or variables that lack a value, if there are any."""
        if names and self.unparsed_names.isdisjoint(names):
            what = " and ".join(f"`{name}`" for name in names) + (f" of {of}" if of else "")
            text = f"{what} {'is' if len(names) == 1 else 'are'} not set"
            self.error(code, text, at, ", ".join(f"`{name} = …`" for name in names))

    def keeps_default(self, name: str, at: Span, of: str) -> None:
        """Warns of a parameter that looks as if a declaration of the same name had set it."""
        text = f"`{name}` of {of} keeps its default: the `{name}` here is not a global constant"
        self.warning("W607", text, at, f"set it with a line `{name} = …`")

    def method_call(self, call: s.Call) -> None:
        name = call.name.name.rpartition(".")[2]
        hint = no_method(name)
        self.error("E103", f"unknown method `{name}`", call.name.span, None, hint)

    @contextmanager
    def muted(self, part: Span) -> Iterator[None]:
        """Drops the errors in a part of the text, which is typed only on trial."""
        outer = self._muted
        placeholders = len(self.placeholders)
        self._muted = [*outer, part]
        yield
        self._muted = outer
        # A definition is typed only once, so what is found in it must stay.
        added = self.placeholders[placeholders:]
        self.placeholders[placeholders:] = [at for at in added if not _starts_in(at, part)]

    def warning(self, code: str, message: str, span: Span, hint: str | None = None) -> None:
        # no warnings in imported modules: other specs may use the rest
        if span.line < LINES_PER_MODULE:
            warning = FixableDiagnostic(code, message, span, self.source, None, hint)
            self.warnings.setdefault((span, message), warning)


def _starts_in(span: Span, part: Span) -> bool:
    return (part.line, part.column) <= (span.line, span.column) < (part.end_line, part.end_column)


# Words of other languages, with the word of this one that a hint suggests for them.
SYNONYMS = {
    "null": "none",
    "nil": "none",
    "undefined": "none",
    "boolean": "bool",
    "integer": "int",
    "string": "enum",
    "size": "len",
    "card": "len",
}


def nearest(name: str, candidates: Iterable[str]) -> str | None:
    """A hint at the known name that was probably meant."""
    names = [k for k in candidates if k != name]
    if len(names) > MAX_COMPARED:  # fuzzy matching is slow
        similar = [k for k in names if k[:1] == name[:1] and abs(len(k) - len(name)) < 3]
        names = similar[:MAX_COMPARED]
    synonym = SYNONYMS.get(name.lower(), name.lower())
    close = [k for k in names if k.lower() == synonym] or get_close_matches(name, names, 1, 0.6)
    return did_you_mean(close[0]) if close else None


@dataclass
class Process:
    """A process type. `ident`: the type of its identities; None for a single process."""

    name: str
    decl: s.ProcessDecl
    ident: Type | None
    vars: dict[str, Variable] = field(default_factory=dict)
    defs: dict[str, Definition] = field(default_factory=dict)
    procedures: dict[str, Procedure] = field(default_factory=dict)

    def name_single(self, at: Span | None = None) -> ir.Const:
        """The only identity of a single process, as in `ProcessDecl.identities`."""
        return ir.Const(Enum(self.name, (self.name,)), self.name, span=at)


@dataclass(eq=False)
class Variable:
    """A state variable, global or of a process."""

    name: str
    key: str  # its name in the model
    decl: s.VarDecl
    process: Process | None
    type: Type  # in the model: a map from identities to `cell` if its process has identities
    cell: Type  # the declared type
    read: bool = False
    written: bool = False
    after: tuple[str, ...] = ()  # the variables on which its initial value depends

    @property
    def is_local(self) -> bool:
        """Is it a local that is assigned again (actions/variables.py)?"""
        return self.decl.kind == "let"

    @property
    def ghost(self) -> bool:
        return self.decl.kind == "ghost"

    @property
    def keyed(self) -> bool:
        return self.process is not None and self.process.ident is not None


@dataclass
class Footprint:
    """The state that an expression reads, with the location of each first read.

    `reads` is by the keys of variables. `sent`, `byzantine` and `enabled` have the first use of
    that operator, or None. `uses_self` says that the value depends on which process evaluates it.
    """

    reads: dict[str, Span] = field(default_factory=dict)
    sent: Span | None = None
    byzantine: Span | None = None
    enabled: Span | None = None
    uses_self: bool = False

    def add(self, other: Footprint, at: Span) -> None:
        """Adds the reads of `other`, attributed to the place `at`."""
        for key in other.reads:
            self.reads.setdefault(key, at)
        self.sent = self.sent or (at if other.sent else None)
        self.byzantine = self.byzantine or (at if other.byzantine else None)
        self.enabled = self.enabled or (at if other.enabled else None)
        self.uses_self = self.uses_self or other.uses_self


@dataclass(eq=False)
class Definition:
    """A definition of a value, `def f(…) = EXPR`.

    state: "new", "busy" (its body is being typed) or "done".
    locals: its parameters under their unique names in the model, with their types.
    """

    name: str
    key: str
    decl: s.DefDecl
    process: Process | None
    params: list[tuple[s.Ident, Type]]
    result: Type | None
    footprint: Footprint = field(default_factory=Footprint)
    state: str = "new"
    locals: tuple[tuple[str, Type], ...] = ()
    body: ir.Expr | None = None
    present: dict[bool, frozenset[ir.Expr]] | None = None  # what it tests (rules/options.py)
    has_unwrapped: bool = False  # as in the scope of its body
    used: bool = False
    callers: list[Definition] = field(default_factory=list)  # the definitions that call it
    pending: list[Callable[[], None]] = field(default_factory=list)  # checks that wait for its body

    @property
    def type(self) -> Type:
        return self.result or (self.body.type if self.body else Unknown())


@dataclass(eq=False)
class Procedure:
    """A definition with a block of statements, which is inlined at each call."""

    name: str
    decl: s.ProcedureDecl
    process: Process | None
    params: list[tuple[s.Ident, Type]]
    result: Type | None = None  # as declared
    used: bool = False
    circular: bool = False  # it is on a cycle of calls, which has been reported


@dataclass(eq=False)
class Message:
    """A message type, with the places where it is sent, handled and tested by `sent`.

    These are added as bodies are typed.
    """

    name: str
    decl: s.MessageDecl
    fields: list[tuple[str, Type]]
    sends: list[SendSite] = field(default_factory=list)
    handlers: list[tuple[Process, s.Handler]] = field(default_factory=list)
    sent_sites: list[SentSite] = field(default_factory=list)


@dataclass
class SendSite:
    """A `send` statement.

    Its process is None in a global action, and its addressee type is None in a broadcast.
    """

    span: Span
    process: Process | None
    to: Type | None
    to_span: Span | None
    single: Process | None = None  # the single process that it names; `to` is then None


@dataclass
class SentSite:
    """A `sent` expression, with the type and location of its `to` and `from`, if it has them."""

    span: Span
    to: tuple[Type, Span] | None
    sender: tuple[Type, Span] | None


@dataclass
class Symbol:
    """A global name.

    kind: sort, param, type, enum, member, record, quorum, var, def, procedure, process.
    """

    kind: str
    name: str
    span: Span
    used: bool = False


DISCONNECT = "disconnect"


@dataclass
class Names:
    """Everything declared in one protocol."""

    source: Source
    report: Report
    symbols: dict[str, Symbol] = field(default_factory=dict)
    types: dict[str, Type] = field(default_factory=dict)  # sorts, enums, declared types, records
    params: dict[str, Type] = field(default_factory=dict)
    members: dict[str, Enum] = field(default_factory=dict)  # the enum of each member's name
    quorums: dict[str, s.QuorumDecl] = field(default_factory=dict)
    vars: dict[str, Variable] = field(default_factory=dict)  # global ones
    defs: dict[str, Definition] = field(default_factory=dict)  # global ones
    procedures: dict[str, Procedure] = field(default_factory=dict)  # global ones
    processes: dict[str, Process] = field(default_factory=dict)
    messages: dict[str, Message] = field(default_factory=dict)
    network: NetworkKind = NetworkKind.SET
    networks: list[NetworkKind] = field(default_factory=list)  # the spec's, then the instances'
    reads_numbers: bool = False  # does the spec use the number of any connection?
    reads_connections: bool = False  # does an expression ask for a current connection?
    reads_talked: bool = False  # does one call `have_talked`?
    counter: int = 0  # see `fresh`
    # the locals that name `keys(m)` for a map with optional values
    optional_keys: set[str] = field(default_factory=set)
    busy: list[Definition] = field(default_factory=list)  # definitions whose bodies are being typed
    uses: Uses = field(default_factory=Uses)  # which declaration each use of a name refers to
    properties: dict[str, Span] = field(default_factory=dict)  # where they are declared
    # the actions outside of any process
    global_actions: dict[str, s.ActionDecl] = field(default_factory=dict)
    actions: dict[str, list[Span]] = field(default_factory=dict)  # action name → its declarations
    # the name of the `steps` block to which a step or program counter belongs, by its span
    steps: dict[Span, str] = field(default_factory=dict)

    # The locals that are assigned again: their types so far, by the places of their names.
    local_types: dict[Span, Type] = field(default_factory=dict)
    # The statements that change a value in place, by their spans, with the method or operator.
    changes: dict[Span, str] = field(default_factory=dict)
    copies: set[Span] = field(default_factory=set)  # the calls of `copy`
    views: set[Span] = field(default_factory=set)  # each `d.keys()` and `d.items()`
    # The locals that hold the result of a `pop`, with the variable that it changes.
    removed: dict[str, str] = field(default_factory=dict)
    defaults: set[str] = field(default_factory=set)  # the parameters that got their default

    def fresh(self, name: str) -> str:
        """Returns a name for a bound variable that is unique in the model, such as `x#7`."""
        self.counter += 1
        return f"{name.rpartition('.')[2]}#{self.counter}"

    def find_single(self, t: Type | None) -> Process | None:
        """The single process whose identity has this type."""
        process = self.processes.get(t.name) if isinstance(t, Enum) else None
        return (
            process
            if process and process.ident is None and t == process.name_single().type
            else None
        )

    def process_vars(self, name: str) -> list[Variable]:
        """The process variables of this name."""
        return [p.vars[name] for p in self.processes.values() if name in p.vars]

    @cached_property
    def by_key(self) -> dict[str, Variable]:
        """Every variable by its name in the model, once all are declared."""
        return {v.key: v for v in self.all_vars()}

    @cached_property
    def defs_by_key(self) -> dict[str, Definition]:
        """Every definition by its name in the model, once all are declared."""
        return {d.key: d for d in self.all_defs()}

    def reads(self, e: ir.Expr) -> set[str]:
        """The variables that `e` reads, also through the definitions that it calls."""
        if isinstance(e, ir.Read):
            return {e.var}
        called = self.defs_by_key.get(e.name) if isinstance(e, ir.Call) else None
        return set(called.footprint.reads if called else ()).union(*map(self.reads, parts(e)))

    def all_vars(self) -> list[Variable]:
        return [*self.vars.values(), *(v for p in self.processes.values() for v in p.vars.values())]

    def all_defs(self) -> list[Definition]:
        return [*self.defs.values(), *(d for p in self.processes.values() for d in p.defs.values())]

    def all_procedures(self) -> list[Procedure]:
        return [
            *self.procedures.values(),
            *(d for p in self.processes.values() for d in p.procedures.values()),
        ]

    def require_tcp(self, what: str, at: Span) -> None:
        """Reports a construct about connections if the spec or an instance has none."""
        if others := [kind for kind in self.networks if kind != NetworkKind.TCP]:
            text = f"{what} needs connections, which a {others[0]} network does not have"
            self.report.error("E423", text, at, "`network tcp`, and no instance with another")

    def is_disconnect(self, handler: s.Handler) -> bool:
        """Is this `on disconnect(P)`? A spec may also have a message of that name."""
        return handler.message.name == DISCONNECT and DISCONNECT not in self.messages

    def declares(self, name: str) -> bool:
        """Is this a global name, a message, or a variable or definition of a process?"""
        own = any(name in p.vars or name in p.defs for p in self.processes.values())
        return own or name in self.symbols or name in self.messages

    def imports(self, name: str) -> bool:
        """Is the part of the name before the last `.` an imported module?"""
        start = name.rpartition(".")[0] + "."
        own = (n for p in self.processes.values() for n in (*p.vars, *p.defs, *p.procedures))
        is_left_out = name.removeprefix(start) in self.report.not_imported
        return is_left_out or any(n.startswith(start) for n in (*self.symbols, *own))

    def use(self, name: str, at: Span | None = None) -> None:
        """Notes that a global name is used, and where."""
        if name in self.symbols:
            self.symbols[name].used = True
            if at:
                self.uses.refer(at, self.symbols[name].span)
