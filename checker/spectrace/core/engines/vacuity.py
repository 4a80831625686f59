"""Words the remarks on a check that could not have failed, for `.spec` files and TLA+ alike.

`A implies B` holds vacuously if A is never true, and so does a `forall` over a set that is always
empty. The verdict is then `holds`, but probably not for the reason that the author had in mind. So
the report lists the property among the things that were not checked. Each such entry is a
`NotChecked`: a kind, a subject, a reason and a remedy.

This module only builds the entries. native/vacuous.py and checking/tla/vacuity.py find the vacuous
properties.
"""

from __future__ import annotations

from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.engines.results import Result

INITIAL_UNITS = 200_000  # the budget of work for evaluating a condition on the initial states
NO_PROPERTY = NotChecked(
    Unchecked.PROPERTY,
    "property",
    "there is none, and deadlocks are allowed, so only an evaluation error could fail this check",
    "add a property, or check for deadlocks",
    Weight.REMARK,
    Cause.NOTHING_STATED,
    declare_as=("property any",),  # its title would cover the whole kind
)
UNFINISHED = NotChecked(
    Unchecked.PROPERTY,
    "vacuity",
    "a limit has ended the search for vacuous properties and for branches that never happen",
    "allow more time or memory",
    Weight.REMARK,
    Cause.LIMIT,
)
NOT_WITH_REDUCTION = NotChecked(
    Unchecked.PROPERTY,
    "vacuity",
    "--reduce skips this",
    "leave out --reduce",
    Weight.INTENDED,
    Cause.SWITCHED_OFF,
)
# See checking/spec/idle_states.py.
IDLE = NotChecked(
    Unchecked.DEADLOCK,
    "deadlock",
    "old messages can be received again, which counts as a step",
    "declare `terminal`, or use `network bag`",
    Weight.NOTE,
    Cause.NOTHING_STATED,
)
IDLE_BIT = 30  # in a walk's count of an action's self-loops: it has met such a state
MAY_BE_IDLE = NotChecked(
    Unchecked.DEADLOCK,
    "deadlock",
    "only random walks have looked for one that an old message hides",
    "use a plain `spectrace check`",
    Weight.NOTE,
    Cause.LIMIT,
)


def describe_vacuous(
    name: str,
    place: str | None,
    result: Result,
    condition: str,
    *,
    is_set: bool,
    is_whole: bool,
    is_initial: bool = False,
) -> NotChecked:
    """The entry for a premise that was never true, or a set that was always empty.

    condition: the words for that premise or set.
    is_whole: does the property claim nothing else?
    is_initial: is the condition evaluated only in initial states?
    """
    finding = "always empty" if is_set else "never true"
    if is_initial or not result.exhaustive:
        states = f"{'initial ' * is_initial}state {describe_scope(result)}".strip()
        finding = f"empty in every {states}" if is_set else f"not true in any {states}"
    reason = f"holds vacuously{'' if is_whole else ' in part'}: {condition} is {finding}"
    remedy = f"correct it, or choose sizes that {'fill it' if is_set else 'make it true'}"
    if is_initial:
        remedy = "write `[]` or `~>` if it is meant for all states"
    return NotChecked(Unchecked.PROPERTY, name, reason, remedy, Weight.REMARK, Cause.VACUOUS, place)


def describe_reached(
    name: str, place: str | None, result: Result, goal: str, *, is_whole: bool, is_initial: bool
) -> NotChecked:
    """Returns the entry for a temporal property whose goal never has to be waited for."""
    when = "in every initial state" if is_initial else "whenever it is due"
    finding = f"{goal} is already true {when} {'' if is_initial else describe_scope(result)}"
    reason = f"holds vacuously{'' if is_whole else ' in part'}: {finding.strip()}"
    remedy = "correct it, so that it demands progress"
    return NotChecked(Unchecked.PROPERTY, name, reason, remedy, Weight.REMARK, Cause.VACUOUS, place)


def describe_constant(name: str, place: str | None) -> NotChecked:
    reason = "holds vacuously: it is true whatever values the variables have"
    remedy = "complete it, or make it an assumption"
    return NotChecked(
        Unchecked.PROPERTY, name, reason, remedy, Weight.REMARK, Cause.VACUOUS, place, codes=(2149,)
    )


def describe_idle_refinement(name: str, result: Result) -> NotChecked:
    step = f"step {describe_scope(result)}".rstrip()
    reason = f"holds vacuously: no {step} changes the abstract state"
    warning = f"refinement {name} {reason}"
    remedy = "correct its mapping"
    return NotChecked(
        Unchecked.PROPERTY, name, reason, remedy, Weight.REMARK, Cause.VACUOUS, warning=warning
    )


def describe_scope(result: Result) -> str:
    """Returns a phrase like "within the bound" if the search left out states; else it is empty."""
    if result.exhaustive:
        return ""
    if result.viewed:
        return "under the view"
    return "within the bound" if result.cut or result.excluded else "that was explored"
