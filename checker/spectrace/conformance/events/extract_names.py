"""Finds names in the rules for text logs that no line can have."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.conformance.events.compiler import WORDS, free_names, parse_expression
from spectrace.conformance.events.expressions import FieldCompiler
from spectrace.conformance.events.toml_file import TomlFile

BUILT_IN = {*WORDS, "missing", "_"}


def names_in(expression: Any, reader: FieldCompiler) -> set[str]:
    """The groups and fields that an expression reads, also through `[fields]`."""
    if not isinstance(expression, str):
        return set()
    names = set(free_names(parse_expression(expression)))
    defined = reader.names.uses
    names = names.union(*(defined[name] for name in names & defined.keys()))
    return names - defined.keys() - reader.budget.functions.keys() - BUILT_IN


def rule_expressions(rule: dict[str, Any]) -> list[Any]:
    """All expressions of an [[event]]."""
    learned = [x for entry in rule.get("learn", {}).values() for x in entry.values()]
    return [*rule.get("give", {}).values(), *learned, rule.get("when")]


def check_names(
    source: TomlFile, names: Iterable[str], known: set[str], near: Any, what: str
) -> None:
    """Raises UsageError for a name that is not known. `what`: what such a name should be."""
    for name in sorted(set(names) - known):
        groups = ", ".join(sorted(known))
        hint = (
            suggest_name(name, known)
            or f"there are {groups}; a string needs quotes, as in \"'{name}'\""
        )
        raise source.error(f"`{name}` is not a {what}", near, hint)
