"""The errors that users of the command line and of the library see.

The front end reports errors in the text of a spec as `Diagnostic`s. CODES lists all their codes; a
code never changes its meaning.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from spectrace.core.base.escaping import one_line, printable, quote_line, shorten_lines
from spectrace.core.base.exits import Error as Error
from spectrace.core.base.exits import Exit
from spectrace.core.base.exits import UsageError as UsageError
from spectrace.core.base.fast_dataclass import strict_dataclass

if TYPE_CHECKING:
    from spectrace.core.base.source import Source, Span

CODES: dict[str, str] = {
    # E1: the text cannot be read
    "E101": "tab",
    "E102": "invalid character",
    "E103": "unexpected token",
    "E104": "indentation",
    "E105": "missing block",
    "E106": "unmatched bracket",
    "E107": "reserved word as a name",
    "E109": "nested too deeply",
    "E110": "brackets are needed",
    # E2: names
    "E201": "declared twice",
    "E202": "shadows another name",
    "E203": "unknown name",
    "E204": "unknown type",
    "E205": "ambiguous name",
    "E206": "unknown field",
    "E207": "unknown message",
    "E208": "unknown process",
    "E209": "wrong number of arguments",
    "E210": "not callable, or called without arguments",
    "E211": "not a value",
    "E212": "recursive definition",
    "E213": "recursive type",
    "E214": "unknown sort or quorum",
    "E215": "unknown action",
    # E3: types
    "E301": "type mismatch",
    "E302": "invalid operand",
    "E303": "comparison of incompatible types",
    "E304": "comparison of unordered values",
    "E305": "not a condition",
    "E306": "not a set",
    "E307": "no fields or no index",
    "E308": "type is not finite",
    "E309": "option of an option",
    "E310": "capacity is missing",
    "E311": "not constant",
    "E312": "quantified over a quorum where a type is needed",
    "E313": "empty",
    "E314": "not a record in a union of records",
    "E315": "equal values count once",
    # E4: what may be read and written where
    "E401": "not local: read",
    "E402": "not local: write",
    "E403": "sent is not local",
    "E404": "ghost is read",
    "E405": "no initial value",
    "E406": "assigned twice",
    "E407": "self outside a process",
    "E408": "prime outside a step property",
    "E409": "not a variable",
    "E410": "iterations of a for loop do not commute",
    "E411": "handler does not match its message",
    "E412": "message is sent both with and without `to`, or to different kinds",
    "E413": "sender is not one kind of process",
    "E414": "fifo or tcp message without a sender",
    "E415": "message of this network needs exactly one kind of receiver",
    "E416": "message without a receiver",
    "E417": "declaration does not belong here",
    "E418": "the protocol cannot know who is faulty",
    "E419": "discard not at the beginning of a handler",
    "E420": "discard outside a set network",
    "E421": "not a block that can run here",
    "E422": "steps that have no order, or a jump that does not fit",
    "E423": "connections outside a tcp network",
    "E424": "no such connection",
    "E425": "a second name for a value that changes",
    # E5: instances
    "E501": "size or parameter without a value",
    "E502": "unknown name in an instance",
    "E503": "wrong kind of value in an instance",
    "E504": "size is not positive",
    "E505": "unknown property",
    "E506": "unknown fault or fault target",
    "E507": "not a variable of a process",
    "E508": "given twice",
    "E509": "unknown expectation",
    "E510": "fairness of something that is not an action",
    "E511": "only ghosts can be hidden",
    "E512": "property that a view cannot have",
    # E7: refinements
    "E701": "unknown abstract spec",
    "E702": "spec that refines itself",
    "E703": "abstract spec with messages",
    "E704": "part of the abstract spec without a counterpart",
    "E705": "unknown name of the abstract spec",
    "E706": "lemma file that changes its spec",
    # E8: TLA+ modules and configurations
    "E801": "module cannot be imported",
    "E802": "operators need parentheses",
    "E803": "wrong level",
    "E804": "invalid name of a subexpression",
    "E805": "invalid configuration",
    "E806": "not supported",
    "E807": "PlusCal label is missing or not allowed",
    # W6: warnings
    "W601": "never read",
    "W602": "never assigned",
    "W603": "never used",
    "W604": "never sent",
    "W605": "neither received nor read",
    "W607": "keeps its default",
    "W609": "hides the connection of a handler",
    "W610": "closes the connection after a broken one",
}


@strict_dataclass(frozen=True)
class Diagnostic:
    """One error or warning."""

    code: str
    """A key of CODES."""
    message: str
    """What is wrong."""
    span: Span
    """Where it is wrong."""
    source: Source
    """The file that `span` refers to."""
    expected: str | None = None
    """What would be valid at this location."""
    hint: str | None = None
    """How to fix it."""

    @property
    def severity(self) -> str:
        return "warning" if self.code.startswith("W") else "error"

    def render(self) -> str:
        """The text for the terminal, with the line of the spec and a caret."""
        number = str(self.span.line)
        pad = " " * len(number)
        line = self.source.line(self.span.line).replace("\t", " ")
        end = self.span.end_column - 1 if self.span.end_line == self.span.line else len(line)
        line, carets = quote_line(line, self.span.column - 1, end)
        lines = [
            f"{self.severity}[{self.code}]: {self.message}",
            f"{pad}--> {one_line(self.source.name)}:{self.span.line}:{self.span.column}",
            f"{pad} |",
            f"{number} | {line}".rstrip(),
            f"{pad} | {carets}",
        ]
        if self.expected:
            lines.append(f"{pad} = expected: {self.expected}")
        if self.hint:
            lines.append(f"{pad} = hint: {self.hint}")
        return printable(shorten_lines("\n".join(lines)))


class SpecErrors(Error):
    """All errors in the text of one spec, in the order of the text."""

    exit = Exit.SPEC
    kind = "spec"

    def __init__(self, diagnostics: list[Diagnostic]) -> None:
        self.diagnostics = sorted(diagnostics, key=lambda d: (d.span.line, d.span.column, d.code))
        count = sum(d.severity == "error" for d in diagnostics)
        noun = "error" if count == 1 else "errors"
        super().__init__(f"{count} {noun} in {diagnostics[0].source.name}" if diagnostics else "")

    def __str__(self) -> str:
        return self.render()

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.diagnostics,)

    def render(self) -> str:
        return "\n\n".join(d.render() for d in self.diagnostics)


class BindError(Error):
    """An instance cannot be built: its sizes are wrong, or the spec is invalid for them.

    `span` is the location in the spec; None if the error is in the sizes that the caller gave.
    """

    source: Source | None = None
    given: bool = False
    """Is the error in the sizes or names that the caller gave?"""

    def __init__(self, text: str, span: Span | None = None, hint: str | None = None) -> None:
        super().__init__(text, hint)
        self.span = span

    @property
    def exit(self) -> int:  # type: ignore[override]
        return Exit.USAGE if self.given else Exit.SPEC

    @property
    def kind(self) -> str:  # type: ignore[override]
        return "usage" if self.given else "instance"

    @property
    def place(self) -> str | None:
        return f"{self.source.name}:{self.span.line}" if self.source and self.span else None


class AssumptionFails(BindError):
    """An `assume`, or a claimed quorum intersection, is false for these sizes."""

    exit = Exit.ASSUMPTION
    kind = "assumption"


class UndefinedAssumption(AssumptionFails):
    """An assumption of a TLA+ module cannot be evaluated."""

    exit = Exit.FAULT
    kind = "evaluation"

    assumption: tuple[Source, Span]
    """Where it is written. `span` is where the evaluation has failed."""


class UnsupportedError(Error):
    """An instance that an engine cannot represent, or cannot encode within the time limit."""

    exit = Exit.UNKNOWN
    kind = "unable"


class SettingsError(UsageError):
    """A mistake in the file NAME.run.toml beside a spec."""


class NoReplyError(Error):
    """A request that got no reply in time, so its outcome is unknown."""

    exit = Exit.UNKNOWN
    kind = "unanswered"


class AuditError(Error):
    """The reference interpreter contradicts the answer of an engine: a bug in spectrace."""

    exit = Exit.DISAGREE
    kind = "disagreement"

    reproducer: str | None = None
    """The command that reproduces the error."""


class Disagreement(AuditError, AssertionError):
    """The reference interpreter does not confirm a failure that an engine has found."""

    def __init__(self, finding: str) -> None:
        super().__init__(
            f"the reference interpreter refutes a failure, which is a bug in spectrace: {finding}",
            "please report it, with the spec and the command",
        )
