"""Lists what a search or random walks have left unchecked, for the "not checked" part of a report.

`holds` would mislead if, say, an action was never taken, a bound cut off states, or the instance
leaves out a property. Each of these is an entry, a `NotChecked` with a reason and a remedy.
`list_omitted_properties` decides for every command which properties a verdict leaves out: those
that the spec has, minus those that were checked.

This module has the entries that both languages share, and the list for an instance of a `.spec`
file. tla/account.py has the list for TLA+.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    leave_to_check,
    make_blocking,
)
from spectrace.core.base.source import Span
from spectrace.core.engines.results import Result
from spectrace.core.engines.vacuity import NO_PROPERTY
from spectrace.core.report import text

if TYPE_CHECKING:
    from spectrace.core.spec.typed.instance import BoundRefinement, Instance, Transition
    from spectrace.core.spec.typed.model import InstanceDecl, Model

ASKED_ELSEWHERE = "checked only in other instances (-i)"
MAY_SKIP = "skipped where the bound cuts a step in which a value does not fit its variable"
USE_CHECK = "use `spectrace check`"
NOT_IN_WALKS = "not evaluated by random walks"
WRITE_THEM = "let a step write them"
WALK_MORE = "walk more, or use `spectrace check`"


NO_DEADLOCK = NotChecked(
    Unchecked.DEADLOCK,
    "deadlock",
    "switched off",
    "switch the check on",
    Weight.INTENDED,
    Cause.SWITCHED_OFF,
)


def describe_untaken(name: str, place: str | None, result: Result, walked: bool) -> NotChecked:
    reason, remedy = "never happens", "correct its guard, or choose sizes that enable it"
    if walked:
        reason, remedy = "never taken", WALK_MORE
    elif result.reduced:
        reason, remedy = "never taken in the reduced search", "leave out --reduce"
    elif not result.exhaustive:
        reason = "not taken in any explored state"
    return NotChecked(Unchecked.ACTION, name, reason, remedy, Weight.REMARK, Cause.UNUSED, place)


def describe_undecided(name: str) -> NotChecked:
    reason, remedy = "undecided until a search ends", "raise the limit, or choose smaller sizes"
    return NotChecked(
        Unchecked.PROPERTY, name, reason, remedy, Weight.GAP, Cause.LIMIT, declare_as=()
    )


def describe_switched_off(name: str, settings: str) -> NotChecked:
    reason = f"switched off by {settings}"
    return NotChecked(
        Unchecked.ACTION, name, reason, "give it another value", Weight.INTENDED, Cause.SWITCHED_OFF
    )


def list_spec_omissions(
    instance: Instance, result: Result, walked: bool, deadlock: bool
) -> Iterator[NotChecked]:
    """Yields the properties, actions and states that a result without a failure does not cover.

    walked: the result is that of random walks.
    deadlock: it could have been a deadlock.
    """
    if walked:
        checked = {each.name for each in instance.properties if each.kind != "reachable"}
        unreached = text.unreached_properties(instance, result)
        gaps = dict.fromkeys(unreached, ("not reached", WALK_MORE))
        checked.update(result.witnesses)
        # Walks claim no proof, and have evaluated these properties in every state.
        for entry in list_omitted_properties(instance, checked, gaps, checks_more=deadlock):
            yield replace(entry, weight=Weight.REMARK) if entry.subject in gaps else entry
    else:
        yield from (
            x
            for x in list_omitted_properties(instance)
            if result.cut or x.cause is not Cause.CUT_STEP
        )
    for refinement in (x for x in instance.refinements if x.drops_fairness and not walked):
        yield _describe_dropped_fairness(instance, refinement)
    if walked or result.stopped_by is None:
        untaken = list(list_untaken(instance, result, walked))
        yield from untaken
        yield from list_unwritten(instance, {x.subject: x.reason for x in untaken if x.is_excused})
    if result.cut and instance.limits_backlog:
        yield _describe_backlog(instance)
    elif result.cut or result.excluded:
        limit = text.name_bound(instance)
        reason = f"{limit} cut {text.format_cut(result)} (TLC checks one step further)"
        yield NotChecked(
            Unchecked.STATES, "states", reason, f"raise {limit}", Weight.INTENDED, Cause.BOUND
        )
    if result.viewed:
        from spectrace.core.spec.typed.view import ignored_variables

        reason = "all but one for each value of the view, so behaviours may be missing"
        if omitted := ignored_variables(instance):
            reason += f" (it omits {', '.join(omitted)})"
        yield NotChecked(
            Unchecked.STATES, "states", reason, "remove the view", Weight.INTENDED, Cause.VIEW
        )


def list_omitted_properties(
    instance: Instance,
    checked: Collection[str] | None = None,
    gaps: Mapping[str, tuple[str, str]] | None = None,
    checks_more: bool = True,
    is_run: bool = False,
) -> list[NotChecked]:
    """Returns an entry for each property of the spec that a verdict about the instance leaves out.

    checked: those that the command has decided; by default all that the instance has.
    gaps: those that it could have decided but has not, each with the reason and the remedy.
    checks_more: the verdict is also about deadlocks, or about whether a log fits the spec.
    is_run: it is about one run or log, which contradicts no scenario, and leaves the `reachable`
        properties to `check`.

    Any other property of the instance is left to `check`, unless it is an invariant or a step
    property. Every command can evaluate those, so to omit one is never intended. Nor is any
    omission of a verdict that has checked nothing at all.
    """
    # An instance that hides ghosts (auxiliary variables) has a model without the properties that
    # read them. `unhidden` is the whole one.
    model = instance.unhidden or instance.model
    own = _find_properties(instance)
    behavioural = model.locate_behavioural()
    safety = {each.name for each in model.properties if each.kind != "reachable"}
    # An example that is given for other instances is no omission.
    elsewhere = {
        s.name
        for s in model.scenarios
        if s.possible
        and instance.name not in s.instances
        and any(_may_decide(model.instances.get(x), s.name) for x in s.instances)
    }
    # A cluster, a log or a watcher binds other temporal properties and refinements than `check`.
    declared = _find_declaration(model, instance)
    candidates = () if checked is None else behavioural
    in_check = {name for name in candidates if _is_checked_in(model, name, declared)}
    places = _find_properties(model)
    reachable = {x.name for x in model.properties if x.kind == "reachable" and is_run}
    if is_run:
        listed = {*safety, *behavioural, *reachable}
        places = {name: span for name, span in places.items() if name in listed}
    entries = list(list_unevaluated(instance, checked or ()))
    entries += _leave_abstract_fairness(instance)
    for name, span in places.items():
        place = model.source.locate(span)
        entry = partial(
            NotChecked,
            Unchecked.PROPERTY,
            name,
            place=place,
            weight=Weight.GAP,
            cause=Cause.NOT_EVALUATED,
        )
        if name in instance.unevaluated:
            continue
        if gaps and name in gaps:
            entries.append(entry(*gaps[name]))
        elif name in (own if checked is None else checked) or name in elsewhere:
            continue
        elif name in own and name in safety:
            entries.append(entry("it was not evaluated", USE_CHECK))
        elif name in in_check | reachable or (name in own and name not in behavioural):
            entries.append(leave_to_check(Unchecked.PROPERTY, name, place))
        elif instance.is_resized and _is_own_scenario(name, instance):
            reason = "it does not apply to these sizes"
            entries.append(entry(reason, "omit -D", weight=Weight.NOTE, cause=Cause.UNSUPPORTED))
        else:
            reason, remedy, is_intended = _explain_omission(model, name, instance)
            entries.append(
                entry(
                    reason,
                    remedy,
                    weight=Weight.INTENDED if is_intended else Weight.GAP,
                    cause=Cause.OTHER_INSTANCE,
                )
            )
    for each in (x for x in instance.properties if x.may_skip_cuts):
        entries.append(
            NotChecked(
                Unchecked.PROPERTY,
                f"{each.name} on cut steps",
                MAY_SKIP,
                "widen its type",
                Weight.NOTE,
                Cause.CUT_STEP,
            )
        )
    # A proof may have found its lemmas itself, so they are not what the user has asked about.
    lemmas = {each.name for each in instance.properties if each.kind == "lemma"}
    if checks_more or places.keys() & {*(checked or ())} - {*lemmas, *(gaps or ())}:
        return entries
    entries = make_blocking(entries)
    return entries if is_run or not all(x.is_excused for x in entries) else [*entries, NO_PROPERTY]


def list_unevaluated(instance: Instance, skipped: Collection[str] = ()) -> Iterator[NotChecked]:
    """Yields an entry for each refinement that a command cannot evaluate on its steps."""
    for prop in instance.model.list_lowered():
        if prop.name in instance.unevaluated and prop.name not in skipped:
            reason, remedy = (
                instance.unevaluated[prop.name],
                f"choose smaller sizes, or {USE_CHECK}",
            )
            weight, cause = Weight.GAP, Cause.LIMIT
            if prop.is_optional:
                reason, remedy = ASKED_ELSEWHERE, "choose one of them with -i"
                weight, cause = Weight.INTENDED, Cause.OTHER_INSTANCE
            place = instance.model.place(prop)
            entry = NotChecked(Unchecked.PROPERTY, prop.name, reason, remedy, weight, cause, place)
            yield replace(entry, seen="on steps")  # its declaration must not excuse `check`


def _leave_abstract_fairness(instance: Instance) -> Iterator[NotChecked]:
    """Steps show only the safety part of a refinement."""
    lowered = {x.name for x in instance.properties}
    for r in instance.model.refinements:
        if r.name in lowered and any(action.fair for action in r.spec.actions):
            yield leave_to_check(
                Unchecked.PROPERTY, f"fairness of {r.name}", instance.model.place(r)
            )


def drop_named_states(entries: list[NotChecked]) -> list[NotChecked]:
    """Leaves out the entries for a bound or a view, which the verdict itself names."""
    return [x for x in entries if x.is_declared or not x.is_excused or x.title != Unchecked.STATES]


def _find_declaration(model: Model, instance: Instance) -> InstanceDecl:
    from spectrace.core.spec.typed.model import InstanceDecl

    return model.instances.get(instance.name, InstanceDecl(instance.name))


def _describe_backlog(instance: Instance) -> NotChecked:
    backlog = instance.model.get_backlog(instance.name)
    reason = f"those with more than {backlog} closed connections of a client at a server"
    declaration = instance.model.instances.get(instance.name)
    if declaration and declaration.backlog is not None:
        return NotChecked(
            Unchecked.STATES, "states", reason, "raise `backlog`", Weight.INTENDED, Cause.BOUND
        )
    remedy = f"state that limit in the instance, as `backlog {backlog}`"
    return NotChecked(
        Unchecked.STATES, "states", reason, remedy, Weight.GAP, Cause.BOUND, declare_as=()
    )


def _describe_dropped_fairness(instance: Instance, refinement: BoundRefinement) -> NotChecked:
    """It is no gap if another, quick instance has fair actions, and checks the refinement."""
    model, name = instance.model, refinement.name
    others = (x for x in model.instances.values() if x.name != instance.name)
    others = (x for x in others if not x.slow and (not x.expect or x.expect.verdict == "holds"))
    has_fair_actions = any(x.fair for x in model.actions)
    is_covered = any(
        model.checks(name, x) and (any(f for *_, f in x.fair) if x.fair else has_fair_actions)
        for x in others
    )
    reason = "no action of this instance is fair, so it may stop where the abstract spec goes on"
    remedy = "make the actions `fair` that must happen"
    place = model.source.locate(refinement.span)
    weight = Weight.NOTE if is_covered else Weight.GAP
    return NotChecked(
        Unchecked.PROPERTY, f"fairness of {name}", reason, remedy, weight, Cause.VACUOUS, place
    )


def _find_properties(owner: Model | Instance) -> dict[str, Span | None]:
    groups: tuple[Sequence[Any], ...]
    groups = (owner.properties, owner.temporal, owner.refinements, owner.scenarios)
    return {each.name: getattr(each, "span", None) for group in groups for each in group}


def _explain_omission(model: Model, name: str, instance: Instance) -> tuple[str, str, bool]:
    """Returns why an instance lacks a property, the remedy, and whether that is intended.

    It is intended if the spec leaves the property to another instance, which `asks` for it or has
    no `hide` or `view` that drops it.
    """
    declared = _find_declaration(model, instance)
    others = [x for x in model.instances.values() if x is not declared and _may_decide(x, name)]
    owners = next((x.instances for x in model.scenarios if x.name == name), ())
    is_foreign = instance.name not in owners
    if any(name in other.asks or (is_foreign and other.name in owners) for other in others):
        return ASKED_ELSEWHERE, "choose one of them with -i", True
    is_asked = any(name in other.asks for other in model.instances.values())
    if (is_asked and name not in declared.asks) or (owners and is_foreign):
        reason = "it belongs only to instances that stop at another failure"
        return reason, "give it to an instance that holds", False
    is_covered = any(_is_checked_in(model, name, other) for other in others)
    if name not in _find_properties(instance.model):
        return "it reads a hidden ghost", "check an instance without `hide`", is_covered
    if any(scenario.name == name for scenario in model.scenarios):
        return "it names what these sizes lack", "choose larger ones", False
    is_covered &= bool(declared.view)
    return "this instance leaves it out", "check one without a view", is_covered


def _is_own_scenario(name: str, instance: Instance) -> bool:
    return any(x.name == name and instance.name in x.instances for x in instance.model.scenarios)


def locate_stated(model: Model) -> dict[str, str | None]:
    """The place of each property of a spec."""
    return {name: model.source.locate(span) for name, span in _find_properties(model).items()}


def list_evaluated(model: Model, declared: InstanceDecl) -> set[str]:
    """The properties that the search of an instance evaluates, if it has the expected result."""
    in_each_state = {x.name for x in model.properties}
    return {
        name
        for name in _find_properties(model)
        if (name in in_each_state or _may_decide(declared, name))
        and _is_checked_in(model, name, declared)
    }


def _may_decide(declared: InstanceDecl | None, name: str) -> bool:
    """The search of an instance that expects another failure stops there."""
    expect = declared.expect if declared else None
    return not expect or expect.verdict == "holds" or expect.property == name


def _is_checked_in(model: Model, name: str, declared: InstanceDecl) -> bool:
    """Does an instance have a property, in spite of its `hide` and `view`?"""
    from spectrace.core.spec.instantiate.hiding import list_visible_properties

    if any(x.name == name and declared.name not in x.instances for x in model.scenarios):
        return False
    needs_graph = name in [x.name for x in model.temporal] + [x.name for x in model.refinements]
    if needs_graph and not model.checks(name, declared):
        return False
    return name in list_visible_properties(model, declared)


def list_untaken(instance: Instance, result: Result, walked: bool) -> Iterator[NotChecked]:
    declared = (each for each in instance.actions if not each.is_implicit)
    untaken = {each.name: each for each in declared if not result.fired.get(each.name)}
    if not untaken:
        return
    from spectrace.core.report.display import Display
    from spectrace.core.spec.instantiate.switches import find_disabled_actions  # slow to import

    disabled = result.switched_off or find_disabled_actions(instance, untaken)
    display = Display(instance)
    unbroken = {entry.subject: entry for entry in list_unbroken(instance)}
    for name, action in untaken.items():
        if params := disabled.get(name):
            settings = (f"{param} = {display.value(instance.sizes[param])}" for param in params)
            entry = describe_switched_off(name, ", ".join(settings))
        elif name in unbroken:
            entry = unbroken[name]
        elif result.cut and action.is_fault and not (walked or instance.limits_backlog):
            entry = describe_cut_fault(instance, action)
        else:
            entry = describe_untaken(
                name, instance.model.source.locate(action.span), result, walked
            )
        yield replace(entry, cause=Cause.UNUSED_FAULT) if action.is_fault else entry


def describe_cut_fault(instance: Instance, fault: Transition) -> NotChecked:
    """The entry for a fault of which no step is within the bound, or the network's capacity."""
    from spectrace.core.spec.semantics.bounds import FULL

    limit = text.name_bound(instance)
    reason, remedy = f"never happens within {limit}", f"raise {limit}"
    place = instance.model.source.locate(fault.span)
    # These steps lead to the states that a capacity leaves out.
    is_accepted = FULL in instance.vars and "states" in instance.intended
    weight = Weight.INTENDED if is_accepted else Weight.REMARK
    return NotChecked(
        Unchecked.ACTION, fault.name, reason, remedy, weight, Cause.UNUSED_FAULT, place
    )


def _can_break(instance: Instance, handler: Transition) -> bool:
    """Might the connection of an untaken `on disconnect` have ended all the same?"""
    from spectrace.core.spec.typed.ir import Require
    from spectrace.core.spec.typed.traversal import statements

    process, peer = handler.ends
    faults = (a for a in instance.actions if a.kind in ("disconnect", "crash", "stop"))
    declared = next(a for a in instance.model.actions if a.span == handler.span)
    has_guard = any(isinstance(x, Require) for x in statements(declared.body))
    is_closed = has_guard and (peer, process) in instance.model.closing
    return is_closed or any(fault.process in (None, peer) for fault in faults)


def list_unbroken(instance: Instance) -> Iterator[NotChecked]:
    """Yields the entry that an unused `on disconnect` gets if the instance has no fault for it."""
    reason = "no fault of this instance breaks its connection"
    for action in instance.actions:
        is_handler = action.kind == "handler" and action.ends and not action.is_implicit
        if is_handler and not _can_break(instance, action):
            remedy = "add `fault disconnect <= 1`"
            yield NotChecked(
                Unchecked.ACTION, action.name, reason, remedy, Weight.NOTE, Cause.UNUSED
            )


def list_unwritten(instance: Instance, switched_off: dict[str, str]) -> Iterator[NotChecked]:
    """Yields the invariants that no step can violate. `switched_off` has a reason by action."""
    from spectrace.core.spec.typed.ir import Sent
    from spectrace.core.spec.typed.traversal import assigned_variables, reads
    from spectrace.core.spec.typed.uses import walk_with_definitions

    writes = [(action.name, assigned_variables(action.body)) for action in instance.actions]
    for prop in instance.properties:
        names = reads(prop.expr)
        if prop.kind == "invariant" and names and names <= instance.model.vars.keys():
            reasons = [switched_off.get(action) for action, written in writes if written & names]
            nodes = walk_with_definitions(instance.model, prop.expr)
            if all(reasons) and not any(isinstance(node, Sent) for node in nodes):
                reason = "no step writes its variables"
                if reasons:
                    reason = f"the steps that write its variables are {reasons[0]}"
                yield NotChecked(
                    Unchecked.PROPERTY, prop.name, reason, WRITE_THEM, Weight.NOTE, Cause.VACUOUS
                )
