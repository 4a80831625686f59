"""`TLCGet("spec")`: the names and places of the formulas that the configuration has selected."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import PurePath

from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.model import Formula
from spectrace.core.tla.semantics.terms import Location
from spectrace.core.tla.semantics.values import Function, Value


def describe_specification(context: Context) -> Value:
    model = context.model

    def make_record(**fields: Value) -> Function:
        # Strings are ordered by when they are first seen, which must not depend on their hashes.
        for text in (*fields, *fields.values()):
            if isinstance(text, str):
                context.note_string(text)
        return Function(fields)

    def describe(name: str, location: Location | None) -> Function:
        if location is None:
            return make_record(name=name)
        span = location.span
        place = make_record(
            beginLine=span.line,
            beginColumn=span.column,
            endLine=span.end_line,
            endColumn=span.end_column - 1,
            module=PurePath(location.source.name).stem,
        )
        return make_record(name=name, location=place)

    def describe_all(formulas: Iterable[Formula]) -> frozenset[Function]:
        return frozenset([describe(x.name, x.location) for x in formulas if not x.is_possibility])

    start = model.init.location if model.init else None
    return make_record(
        inits=frozenset([describe(start.definition, start)] if start else []),
        actions=frozenset([describe(x.name, x.definition or x.location) for x in model.actions]),
        temporals=describe_all(model.fairness),
        invariants=describe_all(model.invariants),
        impliedinits=describe_all(model.initial_properties),
        impliedtemporals=describe_all(model.temporal_properties),
        variables=frozenset([describe(x.name, x.location) for x in model.variables]),
        actionconstraints=describe_all(model.action_constraints),
        constraints=describe_all(model.constraints),
        impliedactions=describe_all(model.action_properties),
    )
