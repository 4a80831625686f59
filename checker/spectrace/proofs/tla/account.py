"""Builds the "not checked" list in the report of `prove` on a TLA+ module.

A user who reads `holds` will assume that it covers the whole `.cfg` file. But a proof by induction
skips a liveness PROPERTY, for example, and a proof for any size does not look for deadlocks. So
each such part gets a `NotChecked` entry with a reason and a remedy. The list is found by
subtraction: all that the configuration has, minus what the `Theorem`, the statement of what was
proved, mentions. An entry is intended if the user has asked for the omission.

The gaps of two cross-checks are listed too: the audit, which compares the module with its
translation for the prover on sample states (audit.py), and the files with which TLC tests the
induction (tlc_check.py).

VIEW, SYMMETRY, ALIAS, and a constraint or an ASSUME that the proof ignores, get no entry: without
them, it claims more. A `Bridge` holds the module's constants and its translation.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from spectrace.core.interface.loading import OpenModel
from spectrace.core.interface.reports import (
    NO_DEADLOCK,
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    leave_to_check,
)
from spectrace.core.interface.search import Result, Verdict
from spectrace.core.interface.tla import (
    EnabledBranches,
    format_assignment,
    list_omitted_tla_properties,
    list_untaken,
    syntax,
)
from spectrace.proofs import account as shared
from spectrace.proofs.tla.audit import TranslationAudit
from spectrace.proofs.tla.constants import list_instantiated_assumptions
from spectrace.proofs.tla.instances import Bridge
from spectrace.proofs.tla.theorem import OWN_NAME, Theorem

AUDIT_OFF = NotChecked(
    Unchecked.AUDIT, "audit", "switched off", "switch it on", Weight.INTENDED, Cause.SWITCHED_OFF
)
NOT_REPEATED = NotChecked(
    Unchecked.AUDIT,
    "lemmas",
    "the proof from their text was stopped",
    "run `prove` again",
    Weight.REMARK,
    Cause.LIMIT,
    warning="the second proof, from the text of the lemmas, was stopped; run `prove` again",
)


def list_omissions(opened: OpenModel, bridge: Bridge, theorem: Theorem) -> list[NotChecked]:
    """Returns an entry for each part of the configuration that the theorem does not cover."""
    model = opened.model
    entries = [*_list_unloaded(opened, bridge), *_list_unstated(opened, bridge, theorem)]
    proved = [x for x in model.safety_properties if x.name in theorem.properties]
    # A POSTCONDITION may have the name of an invariant, so it gets another kind of entry.
    entries += list_omitted_tla_properties(model, [*proved, *model.postconditions])
    for formula in filter(None, (*model.postconditions, model.periodic)):
        entries.append(
            leave_to_check(Unchecked.CONFIGURATION, formula.name, formula.location.place)
        )
    if not model.check_deadlock:
        entries.append(NO_DEADLOCK)
    elif bridge.constants.unbounded:
        entries.append(shared.describe_deadlock(shared.NOT_FOR_ANY_SIZE))
    elif not bridge.deadlock:
        entries.append(shared.describe_deadlock("a CHOOSE may take any candidate in a proof"))
    return entries


def describe_named_set(name: str) -> NotChecked:
    """The entry for a set that keeps its size, although a proof for any size was asked for."""
    reason = f"{name} is not arbitrary, since the spec or a fixed constant names an element of it"
    remedy = f"for a constant C, state `ASSUME C \\in {name}` or the like"
    return NotChecked(
        Unchecked.CONFIGURATION,
        name,
        reason,
        remedy,
        Weight.REMARK,
        Cause.ASSUMED,
        warning=f"{reason}; {remedy}",
    )


def _list_unloaded(opened: OpenModel, bridge: Bridge) -> Iterator[NotChecked]:
    """Yields what `check` leaves out too, except the assumptions that the proof has evaluated.

    These are the ASSUMEs of instantiated modules. One counts as evaluated only if it holds in every
    INSTANCE of its module.
    """
    instantiated = list_instantiated_assumptions(opened.module)
    satisfied = bridge.constants.instantiated
    places = set(map(_locate_assumption, satisfied))
    places -= {_locate_assumption(symbol) for symbol in instantiated if symbol not in satisfied}
    for entry in opened.module.list_omissions():
        if entry.kind not in (Unchecked.ASSUMPTION, Unchecked.PROPERTY):
            yield entry
        elif entry.kind is Unchecked.ASSUMPTION and entry.place not in places:
            yield replace(entry, reason="neither the proof nor a counterexample respects it")


def _locate_assumption(symbol: syntax.Symbol) -> str:
    definition = syntax.original_of(symbol)
    assert isinstance(definition, syntax.Definition)
    return definition.body.location.place


def _list_unstated(opened: OpenModel, bridge: Bridge, theorem: Theorem) -> Iterator[NotChecked]:
    """Yields the effective assignments under CONSTANT that the theorem neither has nor covers."""
    constants = bridge.constants
    # An entry such as `Nil = Nil` only declares a model value, and the theorem omits it.
    own_names = [x for x, value in constants.values.items() if str(value) == x]
    stated = {*theorem.arbitrary, *theorem.fixed, *own_names}
    for entry in opened.module.assignments:
        text = format_assignment(entry)
        is_stated = text in theorem.overrides or constants.name_constant(entry) in stated
        if opened.module.find_replaced(entry) and not (is_stated or OWN_NAME.fullmatch(text)):
            reason = "the proof is without this replacement, which may change a property"
            place = entry.name.location.place
            yield NotChecked(
                Unchecked.CONFIGURATION,
                entry.name.text,
                reason,
                shared.USE_CHECK,
                Weight.REMARK,
                Cause.UNSUPPORTED,
                place,
            )


def list_audit_gaps(
    opened: OpenModel, bridge: Bridge, audit: TranslationAudit, encoded: set[str] | None
) -> Iterator[NotChecked]:
    """Yields entries for the constants and actions at which the translation was not compared.

    `encoded` has the actions that the prover's own audit of its SMT encoding has reached, if there
    was one. An action counts as covered only if both audits have taken it.
    """
    has_sizes = bridge.constants.unbounded and bridge.translation.sizes
    gaps = {
        "at the configured constants": not audit.includes_configured,
        "at the values that the theorem states": not audit.includes_theorem,
        "at two sizes": has_sizes and len(audit.sizes) < 2,
    }
    if missing := [where for where, is_missing in gaps.items() if is_missing]:
        where = f" {' or '.join(missing)}" if audit.states else ""
        reason = f"the translation was not compared with the TLA+ evaluator{where}"
        remedy = f"it must be able to list initial states; {shared.RAISE_AUDIT}"
        yield shared.describe_unaudited("translation", reason, remedy)
    if not audit.states:
        return
    reached = {name for name in audit.actions if encoded is None or name in encoded}
    # `list_untaken` reads the result of a search, so make one in which these actions were taken.
    result = Result(Verdict.UNKNOWN, fired=dict.fromkeys(reached, 1))
    untaken = list_untaken(opened.model, opened.evaluator, result, walked=True)
    yield from _give_reason(untaken, shared.NOT_AUDITED, shared.RAISE_AUDIT)


def list_unexercised(opened: OpenModel, enabled: EnabledBranches) -> Iterator[NotChecked]:
    """The actions and branches that TLC may never take from the starting states written for it."""
    reason = "not known to be enabled in a starting state of the configurations for TLC"
    remedy = "configure constants with which it is enabled sooner"
    return _give_reason(enabled.describe_missing(opened.evaluator), reason, remedy)


def _give_reason(untaken: Iterable[NotChecked], reason: str, remedy: str) -> Iterator[NotChecked]:
    """Sets the reason and remedy of entries, except for actions that a constant switches off."""
    for entry in untaken:
        yield entry if entry.is_excused else replace(entry, reason=reason, remedy=remedy)
