"""Finds what `spectrace test` and the pytest plugin would pass over.

That is a property which no tested instance evaluates, a spec whose instances are all skipped, a
TLA+ model without a configuration, and a configuration without a module. Each gives a `Case`
without a verdict, unless the user has declared it.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from spectrace.core.base import spec_files
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import (
    CONFIG_DECLARATION,
    Cause,
    DeclaredIn,
    Fix,
    NotChecked,
    Unchecked,
    Weight,
    describe_gaps,
    mark_intended,
)
from spectrace.core.checking.cases import Case
from spectrace.core.checking.interface import ModelTest
from spectrace.core.system.shell import join_words


def describe_untested(spec: str, tests: Sequence[ModelTest], slow: bool) -> Case | None:
    """Returns a case for the properties that no instance evaluates, if there are any."""
    tested = [x for x in tests if slow or not x.is_slow]
    evaluated = {name for x in tested for name in x.evaluated}
    with_slow = Fix("run", (join_words(["spectrace", "test", spec, "--slow"]),))
    # An instance of a `.spec` that holds names by itself what no other instance has.
    is_named = not spec_files.is_tla(spec) and any(x.expect.verdict == "holds" for x in tested)
    entries = []
    for name, place in {name: at for x in tests for name, at in x.stated.items()}.items():
        is_slow = any(name in x.evaluated for x in tests)
        if name in evaluated or (is_named and not is_slow):
            continue
        reason, remedy = "only slow instances have it", "add --slow, or give it to another instance"
        if not is_slow:
            reason, remedy = "no instance that should hold has it", "give it to such an instance"
        entry = NotChecked(
            Unchecked.PROPERTY, name, reason, remedy, Weight.GAP, Cause.OTHER_INSTANCE, place
        )
        entries.append(replace(entry, fix=with_slow if is_slow else None))
    first = tests[0]
    if not tested:
        reason, remedy = "all its instances are slow", "add --slow, or a quick instance"
        entry = NotChecked(
            Unchecked.CONFIGURATION, first.spec, reason, remedy, Weight.GAP, Cause.SWITCHED_OFF
        )
        entries = [replace(entry, fix=with_slow)]
    where = DeclaredIn.CONFIGURATION if spec_files.is_tla(spec) else DeclaredIn.INSTANCE
    entries = mark_intended(entries, [name for x in tests for name in x.intended], where)
    return _make_case(first.spec, first.file, entries) if entries else None


def describe_unmatched(file: str) -> Case:
    """The case of a configuration without a module, or of a TLA+ model without a configuration."""
    path = Path(file)
    reason, fix = "not tested", None
    remedy = "put it beside its module, with a name that begins with the module's"
    if path.suffix == ".tla":
        reason, remedy = "not tested, as it has no configuration", "write one"
        fix = Fix("draft a configuration", (join_words(["spectrace", "new", file]),))
    entry = NotChecked(
        Unchecked.CONFIGURATION, file, reason, remedy, Weight.GAP, Cause.NOT_EVALUATED, file
    )
    entry = replace(entry, fix=fix, declare_as=(f"{entry.kind} {path.name}",))
    # The declaration is in the file itself, so it holds from whichever folder the file is named.
    texts = CONFIG_DECLARATION.findall(spec_files.peek(path))
    declared = [entry.title if x.strip().endswith(path.name) else x for x in texts]
    return _make_case(file, file, mark_intended([entry], declared, DeclaredIn.CONFIGURATION))


def _make_case(spec: str, file: str, entries: list[NotChecked]) -> Case:
    gaps = [entry for entry in entries if entry.is_gap]
    status, problems = ("unknown", [describe_gaps(gaps)]) if gaps else ("skipped", [])
    return Case(spec, "", status, problems=problems, file=file, not_checked=entries)
