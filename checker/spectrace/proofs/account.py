"""Lists what a proof of a `.spec` has not checked, for the report of `spectrace prove`.

`holds` must not be taken for more than it is: a proof skips liveness, and says nothing of an action
that is never enabled. Each such gap is a `NotChecked` entry with a reason and a remedy. Those that
no proof can close are left to `check`, and pass `--strict`. The gaps of the audit (audit.py) are
entries too. tla/account.py has the same for TLA+.

What can only make the claim stronger is no entry, such as a view or a bound that a proof ignores.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from spectrace.core.interface.reports import (
    NO_DEADLOCK,
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    leave_to_check,
    list_omitted_properties,
    list_unbroken,
    text,
)
from spectrace.core.interface.spec import (
    Instance,
    Model,
    find_disabled_actions,
    find_recursive_definitions,
    ir,
    walk_with_definitions,
)
from spectrace.proofs.smt.plan import is_added_step

if TYPE_CHECKING:
    from spectrace.core.interface.spec import SpecReport
    from spectrace.proofs.audit import ProofAudit
    from spectrace.proofs.proof import Proof

NOT_FOR_ANY_SIZE = "not part of a proof for any size"
NOT_AUDITED = "the audit reached no step of it"
RAISE_AUDIT = "raise --audit"
USE_CHECK = "use `spectrace check`"
TOO_LARGE = "the solver does not decide this for so large an instance"
FORGED = "no lemma can say which messages are forged, unless their handlers have `from`"
MAY_FILL = "the proof does not show that it suffices"
FULL_NETWORK = leave_to_check(Unchecked.CONFIGURATION, "network", reason=MAY_FILL)
IMPOSSIBLE = "cannot happen where the lemmas and invariants hold"
CUT_SHORT = "a limit ended the search for a counterexample"


def list_assumed(instance: Instance, deadlock: bool) -> list[str]:
    """What a proof assumes of the network. It claims nothing about liveness."""
    return text.list_assumptions(replace(instance, temporal=(), refinements=()), deadlock)


def list_unproved(
    instance: Instance, proved: Collection[str], deadlock: bool, is_general: bool
) -> list[NotChecked]:
    """Lists the properties of the spec, minus those that the solver was asked about.

    is_general: the encoding is that for any size, which knows no deadlocks.
    """
    has_deadlocks = deadlock and instance.may_deadlock and not is_general
    entries = list_omitted_properties(instance, proved, checks_more=has_deadlocks)
    return entries if deadlock else [*entries, NO_DEADLOCK]


def list_omissions(proof: Proof, audit: ProofAudit | None) -> Iterator[NotChecked]:
    """Yields the gaps of a proof by induction, other than the properties of `list_unproved`."""
    instance = proof.instance
    only = proof.settings.only
    claims = *proof.plan.lemmas, *proof.plan.invariants, *proof.plan.steps, "no evaluation errors"
    for name in claims if only else ():
        if name not in only:
            yield NotChecked(
                Unchecked.PROPERTY,
                name,
                "left out by --only",
                "omit --only",
                Weight.GAP,
                Cause.SWITCHED_OFF,
            )
    unbroken = {entry.subject: entry for entry in list_unbroken(proof.original or instance)}
    for name in (x for x in proof.impossible if not is_added_step(x)):
        warning = f"action {name} {IMPOSSIBLE}"
        remedy = "correct its guard"
        entry = NotChecked(
            Unchecked.ACTION, name, IMPOSSIBLE, remedy, Weight.REMARK, Cause.UNUSED, warning=warning
        )
        yield unbroken.get(name, entry)
    for name in proof.unencoded:
        reason = "not proved free of evaluation errors, for lack of an encoding"
        if name in (proof.original or instance).model.locate_behavioural():  # no proof decides it
            yield leave_to_check(Unchecked.PROPERTY, name, reason=reason)
        else:
            yield NotChecked(
                Unchecked.PROPERTY, name, reason, USE_CHECK, Weight.GAP, Cause.UNSUPPORTED
            )
    if proof.is_general and (proof.original or instance).model.limited:
        yield FULL_NETWORK
    # The audit of an encoding for any size should have checked a real step of each action.
    if audit and audit.encoding and not audit.encoding.is_empty:
        reached = {*audit.encoding.actions, *proof.impossible}
        names = [action.name for action in instance.actions if action.name not in reached]
        names = [name for name in names if not is_added_step(name)]
        switched_off = find_disabled_actions(instance, names)
        for name in dict.fromkeys(name for name in names if name not in switched_off):
            yield unbroken.get(name) or NotChecked(
                Unchecked.ACTION, name, NOT_AUDITED, RAISE_AUDIT, Weight.REMARK, Cause.LIMIT
            )


def describe_recursion(model: Model) -> list[str]:
    """Names the recursive definitions in the claims, since no proof uses induction over them."""
    claims = [prop.expr for prop in model.properties if prop.kind != "reachable"]
    called = {x.name for x in walk_with_definitions(model, *claims) if isinstance(x, ir.Call)}
    return [
        f"how a step changes the recursive `{name}` (keep its value in a ghost variable)"
        for name in sorted(called.intersection(find_recursive_definitions(model.defs)))
    ]


def describe_deadlock(reason: str) -> NotChecked:
    """Returns the entry for a proof that cannot exclude deadlocks, although the user wants that."""
    return leave_to_check(Unchecked.DEADLOCK, NO_DEADLOCK.subject, reason=reason)


def describe_hang(failure: SpecReport) -> NotChecked:
    """The entry that a declaration must match to accept a deadlock or a violation of liveness."""
    name = failure.result.property
    kind = Unchecked.PROPERTY if name else Unchecked.DEADLOCK
    reason = "the instance has a counterexample"
    return NotChecked(kind, name or kind.value, reason, USE_CHECK, Weight.GAP, Cause.STALL)


def note_failure(entries: Iterable[NotChecked], failure: SpecReport | None) -> Iterator[NotChecked]:
    """Says in the entry for a property, deadlocks or the network that the instance fails there."""
    for entry in entries:
        if failure and failure.result.trace is not None and entry != NO_DEADLOCK:
            is_full = failure.result.error_kind is not None
            if entry.title == (FULL_NETWORK if is_full else describe_hang(failure)).title:
                steps = format_count(len(failure.result.trace), "step")
                event = "exceed it" if is_full else "get stuck"
                found = f"instance `{failure.instance.name}` can {event} after {steps}"
                entry = replace(entry, reason=found, remedy=USE_CHECK, weight=Weight.GAP)
        yield entry


def note_cut_short(entries: Iterable[NotChecked], subjects: Collection[str]) -> list[NotChecked]:
    """Makes gaps of the unproved properties or deadlocks whose search a limit has ended."""
    remedy = f"raise it, or {USE_CHECK}"
    return [
        replace(
            x, reason=CUT_SHORT, remedy=remedy, weight=Weight.GAP, cause=Cause.LIMIT, declare_as=()
        )
        if x.cause is Cause.NEEDS_CHECK and x.subject in subjects
        else x
        for x in entries
    ]


def list_audit_gaps(audit: ProofAudit | None) -> Iterator[NotChecked]:
    if audit and not audit.states:
        yield describe_unaudited("states", "not audited: no state fits the budget")
    if audit and audit.encoding and audit.encoding.is_empty:
        yield describe_unaudited("encoding", "encoding not audited: no step fits")


def describe_unaudited(part: str, reason: str, remedy: str = RAISE_AUDIT) -> NotChecked:
    entry = NotChecked(Unchecked.AUDIT, "audit", reason, remedy, Weight.REMARK, Cause.LIMIT)
    return replace(entry, declare_as=(f"audit of the {part}",))


def describe_ignored(warning: str) -> NotChecked:
    """The entry for a warning that begins with the flag or the file which the proof has ignored."""
    subject, _, reason = warning.partition(" is ")
    remedy = "change the flags"
    return NotChecked(
        Unchecked.CONFIGURATION,
        subject,
        reason,
        remedy,
        Weight.REMARK,
        Cause.ASSUMED,
        warning=warning,
    )
