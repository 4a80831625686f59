"""The index for editors: the declaration that each name refers to, and the type of each expression.

It is recorded during name resolution, so it always agrees with the model.
"""

from __future__ import annotations

from dataclasses import field

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.typed.types import Record, Type

NOWHERE = Span(1, 1, 1, 1)  # the span of a declaration in another file


@dataclass(frozen=True)
class ExternalDecl:
    """A declaration in an abstract spec or imported module."""

    spec: str  # as written after `refines` or `import`
    name: str  # its name there: `R.f` for a field of a record, empty for the spec itself
    span: Span | None = None  # in place of the name, for the spec of a lemma file


@dataclass
class Bound:
    """A bound name: `what` describes it, such as "the parameter"."""

    what: str
    type: Type


@dataclass
class Uses:
    """What the names and expressions of one spec refer to."""

    # the declaration of each name, by the name's span
    references: dict[Span, Span | ExternalDecl] = field(default_factory=dict)
    # bound names, by the span of their binder
    bound: dict[Span, Bound] = field(default_factory=dict)
    # the span of each binder, by its unique name in the model
    binders: dict[str, Span] = field(default_factory=dict)
    # the types of expressions, by their span without enclosing brackets
    types: dict[Span, Type] = field(default_factory=dict)
    # the declaration of each record field, by (record, field)
    fields: dict[tuple[str, str], Span] = field(default_factory=dict)

    def refer(self, at: Span, to: Span | ExternalDecl) -> None:
        """Records that the name at `at` refers to the declaration `to`."""
        self.references[at] = to

    def refer_to_field(self, at: Span, record: Record, name: str) -> None:
        self.references[at] = self.fields.get((record.name, name)) or ExternalDecl(
            "", f"{record.name}.{name}"
        )

    def mark_external(self, spec: str, source: Source) -> None:
        """Marks the references to another file that name no spec yet as references to `spec`."""
        for at, to in self.references.items():
            if to == NOWHERE:
                self.references[at] = ExternalDecl(spec, source.snippet(at))
            elif isinstance(to, ExternalDecl) and not to.spec:
                self.references[at] = ExternalDecl(spec, to.name)
