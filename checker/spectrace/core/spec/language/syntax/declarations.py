"""The syntax nodes of a spec's declarations and of the members of its processes.

They hold what was written, before names and types are resolved. Most are named after their keyword;
docs/reference/language.md says what each means. A list of parameters or fields is None if the text
has no brackets, so that the formatter can print it as it was.
"""

from __future__ import annotations

import re
from dataclasses import field
from pathlib import PurePosixPath

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Span
from spectrace.core.spec.language.syntax.base import Ident, Node, words
from spectrace.core.spec.language.syntax.expressions import Argument, Binder, Expr, TypeExpr
from spectrace.core.spec.language.syntax.statements import Pass, Stmt

# The keywords that begin a declaration, and those that begin a member of a process.
DECLARATIONS = words(
    "protocol sort param type enum record quorum network message import assume var ghost def "
    "action steps process single invariant lemma step reachable recoverable liveness refines "
    "terminal instance scenario impossible jointly strongly fair"
)
MEMBERS = words("import var durable ghost def action steps on jointly strongly fair")
# The kinds of a `LivenessDecl` other than "nested".
SIMPLE_FORMS = (
    *("eventually", "eventually always", "always eventually"),
    *("leads_to", "leads_to always"),
)


@dataclass(slots=True)
class Decl(Node):
    """Base of declarations and members of processes; the span is that of the head."""


@dataclass(slots=True)
class DocLine(Node):
    """A quoted string: a line of a protocol's description, or a path."""

    text: str


@dataclass(slots=True)
class Protocol(Decl):
    name: Ident
    doc: list[DocLine]


@dataclass(slots=True)
class SortDecl(Decl):
    """`sort Node, Value`: types of interchangeable identities, whose sizes an instance sets."""

    names: list[Ident]


@dataclass(slots=True)
class ParamDecl(Decl):
    name: Ident
    type: TypeExpr
    default: Expr | None


@dataclass(slots=True)
class TypeDecl(Decl):
    name: Ident
    type: TypeExpr


@dataclass(slots=True)
class EnumDecl(Decl):
    name: Ident
    members: list[Ident]
    steps: bool = False  # generated for the labels of a `steps` block; other enums may repeat them


@dataclass(slots=True)
class Field(Node):
    """`name: type`: a field of a record or message, or a parameter of an action or definition."""

    name: Ident
    type: TypeExpr
    default: Expr | None = None


@dataclass(slots=True)
class RecordDecl(Decl):
    name: Ident
    fields: list[Field]


@dataclass(slots=True)
class QuorumDecl(Decl):
    """`quorum name(binder) of sort where predicate meets others`"""

    name: Ident
    binder: Ident | None
    sort: Ident
    predicate: Expr | None
    meets: list[Ident]


@dataclass(slots=True)
class NetworkDecl(Decl):
    kind: Ident
    capacity: Expr | None


@dataclass(slots=True)
class MessageDecl(Decl):
    name: Ident
    fields: list[Field] | None
    capacity: Expr | None


@dataclass(slots=True)
class AssumeDecl(Decl):
    expr: Expr


@dataclass(slots=True)
class VarDecl(Decl):
    """`var x: T = init`, or `var x: T in init where …`"""

    kind: str  # "var", "durable", "ghost", or "param" for a parameter whose type is a sort
    name: Ident
    type: TypeExpr
    init: Expr | None
    choice: bool  # `in`: the initial value is any element of `init`
    where: Expr | None = None


@dataclass(slots=True)
class DefDecl(Decl):
    """`def f(a: T): R = body`. `params` is None if the name has no brackets after it."""

    name: Ident
    params: list[Field] | None
    result: TypeExpr | None
    body: Expr
    is_constant: bool = False  # written with `const`, so it may read no variable


@dataclass(slots=True)
class ProcedureDecl(Decl):
    """`def` with a block: statements that actions share, or that compute a result"""

    name: Ident
    params: list[Field] | None
    body: list[Stmt]
    result: TypeExpr | None = None


@dataclass(slots=True)
class Fairness(Node):
    """The fairness prefix of an action: `[jointly] [strongly] fair`."""

    strong: bool
    joint: bool


@dataclass(slots=True)
class ActionDecl(Decl):
    name: Ident
    params: list[Field] | None
    body: list[Stmt]
    fair: Fairness | None = None


@dataclass(slots=True)
class Handler(Decl):
    """`on M(a, b) from q`: the step in which a process receives a message."""

    message: Ident
    fields: list[Ident] | None
    sender: Ident | None
    body: list[Stmt]
    fair: Fairness | None = None


@dataclass(slots=True)
class Restart(Decl):
    """`on restart`: the statements that a process runs after a crash."""

    body: list[Stmt]
    fair: Fairness | None = None


@dataclass(slots=True)
class StepsDecl(Decl):
    """`steps`: actions in sequence."""

    name: Ident  # of the program counter
    params: list[Field] | None
    body: list[Stage]
    durable: bool = False
    fair: Fairness | None = None


@dataclass(slots=True)
class StepIf(Node):
    """`if` between steps. `arms` has the condition and the steps of `if` and of each `elif`."""

    arms: list[tuple[Expr, list[Stage]]]
    orelse: list[Stage] | None
    else_at: Span | None = field(compare=False, repr=False, default=None)


@dataclass(slots=True)
class StepWhile(Node):
    cond: Expr
    body: list[Stage]


@dataclass(slots=True)
class StepEither(Node):
    """`either` with its `or` branches. `ors` has the spans of these keywords."""

    choices: list[list[Stage]]
    ors: list[Span] = field(compare=False, repr=False, default_factory=list)


@dataclass(slots=True)
class StepAwait(Node):
    cond: Expr


@dataclass(slots=True)
class StepJump(Node):
    """`break` or `continue`"""

    word: str


# What a `steps` block consists of.
type Stage = ActionDecl | Handler | Pass | StepIf | StepWhile | StepEither | StepAwait | StepJump


@dataclass(slots=True)
class Dials(Decl):
    """`dials A, B` in a process, which makes it the client of these kinds."""

    names: list[Ident]


@dataclass(slots=True)
class ProcessDecl(Decl):
    """`process P`: one process for each value of the type P, or just one if `single`."""

    name: Ident
    single: bool
    members: list[Decl]


@dataclass(slots=True)
class PropertyDecl(Decl):
    kind: str  # "invariant", "lemma", "step", "reachable", "recoverable" or "terminal"
    name: Ident | None  # None for `terminal`
    expr: Expr


@dataclass(slots=True)
class LivenessDecl(Decl):
    """A liveness property, which must hold for each value of the binders.

    The kinds "eventually", "eventually always" and "always eventually" apply to `first`. The kinds
    "leads_to" and "leads_to always" lead from `first` to `then`. In these five, both are conditions
    on a state. Any other formula has the kind "nested", and is `first`.
    """

    name: Ident
    binders: list[Binder]
    kind: str
    first: Expr
    then: Expr | None


@dataclass(slots=True)
class Mapped(Node):
    """`name = value` in `refines` or `import`, for a sort, parameter or variable of that spec."""

    name: Ident
    value: Expr


@dataclass(slots=True)
class RefinesDecl(Decl):
    spec: Ident | DocLine  # the name of a protocol, or a quoted path
    items: list[Mapped]

    @property
    def written(self) -> str:
        """The abstract spec's name or path, as written."""
        return self.spec.name if isinstance(self.spec, Ident) else self.spec.text

    @property
    def name(self) -> Ident:
        """The name of the property: that of the abstract spec, without its folder."""
        if isinstance(self.spec, Ident):
            return self.spec
        return Ident(self.spec.span, stem(self.spec.text))


@dataclass(slots=True)
class ImportDecl(Decl):
    spec: Ident | DocLine  # the name of a module, or a quoted path
    alias: Ident | None
    items: list[Mapped]  # the values of its sorts and parameters

    @property
    def written(self) -> str:
        return self.spec.name if isinstance(self.spec, Ident) else self.spec.text

    @property
    def called(self) -> str:
        """The prefix of the module's names."""
        return self.alias.name if self.alias else stem(self.written)


@dataclass(slots=True)
class ArgumentDecl(Decl):
    """A sort or parameter of an imported module, to be checked against what it was given."""

    type: TypeExpr  # of a parameter, as declared; for a sort, the type that stands for it
    value: Argument | None  # None for a sort
    # the earlier parameters of the same sort
    distinct: list[Argument] = field(default_factory=list)


def stem(path: str) -> str:
    """A spec's name: its file name without the extension, with `_` for invalid characters."""
    return re.sub(r"\W", "_", PurePosixPath(path.replace("\\", "/")).stem)


@dataclass(slots=True)
class File(Node):
    """All declarations, in the order of the text."""

    decls: list[Decl]
