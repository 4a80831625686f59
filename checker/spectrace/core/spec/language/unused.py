"""Warnings about unused declarations and variables that never change."""

from __future__ import annotations

from spectrace.core.spec.language.names import Definition, Names, Procedure
from spectrace.core.spec.language.wording import KIND

READ_BY_RUNTIME = ("decided", "leads")  # definitions of a process that `run` and `compare` read
WORTH_A_WARNING = ("param", "type", "record", "quorum", "sort", "enum")


def warn_unused(names: Names) -> None:
    """Adds the warnings of one file to its report."""
    for v in names.all_vars():
        if not v.read:
            names.report.warning("W601", f"`{v.name}` is never read", v.decl.name.span)
        elif not v.written and not v.decl.choice and not v.after:
            names.report.warning(
                "W602",
                f"`{v.name}` never changes",
                v.decl.name.span,
                "a constant is a `param` or a `def`",
            )
    definitions = [d for d in names.all_defs() if not (d.name in READ_BY_RUNTIME and d.process)]
    candidates: list[Definition | Procedure] = [*definitions, *names.all_procedures()]
    for d in candidates:
        if not d.used:
            text = f"the definition `{d.name}` is never used"
            names.report.warning("W603", text, d.decl.name.span)
    # enums of which a member is used
    by_member = {t.name for m, t in names.members.items() if names.symbols[m].used}
    for symbol in names.symbols.values():
        if not symbol.used and symbol.name not in by_member and symbol.kind in WORTH_A_WARNING:
            names.report.warning(
                "W603", f"the {KIND[symbol.kind]} `{symbol.name}` is never used", symbol.span
            )
