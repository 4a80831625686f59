"""The index for editors: the declaration that each name refers to, and the type of each expression.

It is recorded during name resolution, so it always agrees with the model.
"""

from __future__ import annotations

from dataclasses import field

from spectrace.base.fast_dataclass import dataclass
from spectrace.base.source import Source, Span
from spectrace.core.typed.types import Record, Type

NOWHERE = Span(1, 1, 1, 1)  # the span of a declaration in another file


@dataclass(frozen=True)
class ExternalDecl:
    """A declaration in an abstract spec or imported module.  `spec`: as written after `refines` or
    `import`.  `name`: its name there, `R.f` for a field of a record, or empty for the spec
    itself.
    """

    spec: str
    name: str


@dataclass
class Bound:
    """A bound name: `what` describes it, such as "the parameter"."""

    what: str
    type: Type


@dataclass
class Uses:
    """`found`: span of a name → span of its declaration.  `bound`: bound names by the span of their
    binder.  `types`: types of expressions by span, without enclosing brackets.  `fields`: (record,
    field) → span of the declaration.
    """

    found: dict[Span, Span | ExternalDecl] = field(default_factory=dict)
    bound: dict[Span, Bound] = field(default_factory=dict)
    types: dict[Span, Type] = field(default_factory=dict)
    fields: dict[tuple[str, str], Span] = field(default_factory=dict)

    def refer(self, at: Span, to: Span | ExternalDecl) -> None:
        """Records that the name at `at` refers to the declaration `to`."""
        self.found[at] = to

    def refer_to_field(self, at: Span, record: Record, name: str) -> None:
        self.found[at] = self.fields.get((record.name, name)) or ExternalDecl(
            "", f"{record.name}.{name}"
        )

    def mark_external(self, spec: str, source: Source) -> None:
        """Marks the references to another file that name no spec yet as references to `spec`."""
        for at, to in self.found.items():
            if to == NOWHERE:
                self.found[at] = ExternalDecl(spec, source.snippet(at))
            elif isinstance(to, ExternalDecl) and not to.spec:
                self.found[at] = ExternalDecl(spec, to.name)
