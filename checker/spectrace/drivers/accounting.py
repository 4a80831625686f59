"""Lists what a run of `drive` without a failure has left out, as entries of `not_checked`.

An ACCEPT must not hide that an action was never taken, or a variable never compared.

The list is all that the spec and the driver have, minus what the run has used. An item is
supplied to an `Account` with the entry that reports it if it stays unused. For example, each
variable that the code could have is supplied as "never compared", and those that were compared are
then taken out. Actions, requests, properties and the members of the driver are entered too.

A signature is a kind of step, such as an action or the handlers of a message. A refused input
is one that the code gets although the spec disables it. A replay follows one given trace, and a
`DrivenRecord` is a recorded run that stands in for a spec. `graph` has the states of the spec that
the run has met, and `graph.methods` says which method of the driver takes each signature.
judging.py adds the entries for what the run did use, but too weakly to trust.

An entry is `NotChecked(kind, subject, reason, remedy, place, intended)`. It is intended if the
user has asked for the omission, as by the driver's `skip`.
"""

from __future__ import annotations

from collections import Counter

from spectrace.core.interface.machine import (
    list_other_requests,
)
from spectrace.core.interface.reports import (
    Account,
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    leave_to_check,
)
from spectrace.drivers.assertions import list_used_names
from spectrace.drivers.driver import MARKS, Driver
from spectrace.drivers.graph import InputGraph
from spectrace.drivers.methods import FAULT_HOOKS, REFUSED, RESULT, DriverMethods
from spectrace.drivers.models.machine import DISCONNECT
from spectrace.drivers.models.recorded import DrivenRecord
from spectrace.drivers.player import Player
from spectrace.drivers.result import DriveResult


def list_unused(result: DriveResult, player: Player, has_threads: bool) -> list[NotChecked]:
    """Returns the entries for all that the spec and the driver have, and the run has not used."""
    graph = player.graph
    account = Account()
    if result.reproduced is None:  # a replay is meant to take only its own steps
        _enter_steps(account, result, graph, "schedules" if has_threads else "steps")
        _enter_refusals(account, result, player, has_threads)
        for name, place in graph.spec.machine.liveness.items():
            account.supply(leave_to_check(Unchecked.PROPERTY, name, place))
        for entry in graph.spec.list_omissions():
            account.supply(entry)
    if isinstance(graph.spec, DrivenRecord):
        for entry in graph.spec.list_unrecorded_steps():
            account.supply(entry)
    enter_members(account, graph.methods)
    enter_requests(account, player, result.reproduced is not None)
    _enter_comparisons(account, result, player)
    for entry in result.not_checked:  # an entry that the result has already says more
        account.use(entry.kind, entry.subject)
    return account.list_unused()


def _enter_steps(account: Account, result: DriveResult, graph: InputGraph, budget: str) -> None:
    """Supplies the kinds of steps that were never taken. budget: the option that allows more."""
    # There are two sources. `taken_steps` has one signature for all handlers of a message. The
    # coverage tells these handlers apart, but leaves out faults. So a signature is reported if it
    # was never taken, or if the coverage has a gap for it, whose source line is `place`.
    gaps = result.coverage.data()["never_taken"]
    places = {x["action"]: f"{x['file']}:{x['line']}" for x in gaps if x["kind"] != "branch"}
    counts = Counter(signature.name for signature in graph.spec.actions)
    for signature in graph.spec.actions:
        name = signature.name
        place = places.get(f"on {name}" if signature.kind == "handler" else name)
        # If several kinds of process have a step of this name, the gap may belong to another of
        # them. So only `taken_steps` decides.
        if counts[name] > 1 and signature.process:
            name = f"{signature.process}.{name}"
            place = None if signature in graph.taken_steps else place
        if signature.is_implicit and signature.kind != DISCONNECT:
            continue
        if signature.is_switched_off or (signature in graph.taken_steps and not place):
            continue
        is_skipped = signature in graph.methods.skipped
        reason = "in `skip`" if is_skipped else "never taken"
        remedy = f"choose an instance or more `{budget}` that reach it"
        weight = Weight.INTENDED if is_skipped else Weight.REMARK
        account.supply(
            NotChecked(Unchecked.ACTION, name, reason, remedy, weight, Cause.UNUSED, place)
        )


def _enter_refusals(
    account: Account, result: DriveResult, player: Player, has_threads: bool
) -> None:
    """Supplies the refused inputs that the code never got.

    These are the ones that the driver skips, all of them if the run had no phase for them, and the
    driver's `late_timers` that never fired after the spec had disabled their actions.
    """
    for name in sorted(signature.name for signature in player.graph.methods.unrefused):
        entry = NotChecked(
            Unchecked.ACTION,
            f"{REFUSED} {name}",
            "in `skip`",
            "remove it there",
            Weight.INTENDED,
            Cause.SWITCHED_OFF,
        )
        account.supply(entry)
    if player.refusals and "refused" not in result.phases:
        how = "drive it without `threads`, too" if has_threads else "allow more time"
        reason = "the code got no input that the spec refuses"
        account.supply(
            NotChecked(Unchecked.ACTION, REFUSED, reason, how, Weight.REMARK, Cause.UNUSED)
        )
    methods = player.graph.methods
    unfired = methods.late_timers - methods.skipped - player.evidence.late_timers
    for name in sorted(signature.name for signature in unfired):
        remedy = "choose an instance in which another step disables it"
        reason = "never fired late"
        account.supply(
            NotChecked(
                Unchecked.ACTION, f"late {name}", reason, remedy, Weight.REMARK, Cause.UNUSED
            )
        )


def enter_requests(account: Account, player: Player, is_replay: bool) -> None:
    """Supplies the requests of clients that were not made, not answered, or not compared."""
    methods = player.graph.methods
    # A request is a call by a client that the spec declares. `followed` has those for which the
    # driver has a method, and `list_other_requests` reports the rest.
    service = methods.requests.service if methods.requests else None
    followed = service.requests if service else {}
    how = "add a `@request` method (for a program, `requests` in its answer to `hello`)"
    entries = list(list_other_requests(methods.spec.source, followed, how))
    if service:  # a trace need not have a reply to each request
        entries += service.list_omissions(player.evidence.given_up, needs_replies=not is_replay)
    for name in sorted(player.evidence.left_waiting):
        reason = "the code leaves a call untaken that the spec does not hold back"
        remedy = "let it take the call"
        entries.append(
            NotChecked(
                Unchecked.RESULT, f"unanswered {name}", reason, remedy, Weight.REMARK, Cause.STALL
            )
        )
    for name in sorted(s.name for s in methods.requested if methods.has_method(s)):
        reason = "its method is never called, since a request takes this action"
        entries.append(
            NotChecked(
                Unchecked.ACTION, name, reason, "remove the method", Weight.REMARK, Cause.UNUSED
            )
        )
    for name in sorted(player.runtime.steps_with_values & followed.keys()):
        reason = "what its method returns is not compared"
        remedy = "pass it to `reply` instead"
        entries.append(
            NotChecked(Unchecked.RESULT, name, reason, remedy, Weight.REMARK, Cause.NOT_COMPARED)
        )
    for entry in entries:
        account.supply(entry)


def enter_members(account: Account, methods: DriverMethods) -> None:
    """Supplies the unused members of the driver: misspelt hooks, or undecorated methods."""
    driver = methods.driver
    classes = [cls for cls in driver.__mro__ if issubclass(cls, Driver) and cls is not Driver]
    members = [member for cls in classes for member in vars(cls).items()]
    # `called` collects the members that `drive` may call. The hook for a fault, such as `restart`,
    # is among them only if the instance has that fault.
    hooks = {"crash", *FAULT_HOOKS.values()}
    is_record = isinstance(methods.spec, DrivenRecord)  # it knows only the faults of its own run
    called = set(dir(Driver)) | hooks if is_record else set(dir(Driver)) - hooks
    # A method with a decorator of `drive` has the attribute MARKS.
    called |= {name for name, member in members if hasattr(member, MARKS)}
    for signature in methods.spec.actions:
        called |= {signature.kind, FAULT_HOOKS.get(signature.kind, "")}
        if driver.perform is not Driver.perform:  # it may look methods up by the names of steps
            called.add(signature.name)
    spare = {name: x for name, x in members if name not in called and not name.startswith("_")}
    used = list_used_names(driver) if spare else set()
    for name in sorted(spare.keys() - used):
        kind = Unchecked.ACTION if callable(spare[name]) else Unchecked.CONFIGURATION
        reason = "a member of the driver that no step and no method uses"
        remedy = "correct its name, or add its decorator or its fault"
        account.supply(NotChecked(kind, name, reason, remedy, Weight.REMARK, Cause.UNUSED))


def _enter_comparisons(account: Account, result: DriveResult, player: Player) -> None:
    """Supplies the variables, messages and results, and takes out those that were compared."""
    graph = player.graph
    methods = graph.methods

    def supply(kind: Unchecked, name: str, how: str, is_ignored: bool = False) -> None:
        intended = is_ignored or bool(methods.driver.checks_itself)
        weight = Weight.INTENDED if intended else Weight.REMARK
        account.supply(NotChecked(kind, name, "never compared", how, weight, Cause.NOT_COMPARED))

    for name, variable in graph.spec.variables.items():
        if not (variable.is_hidden or variable.is_ghost):
            supply(Unchecked.VARIABLE, name, "let `observe` return it")
    account.use(Unchecked.VARIABLE, *result.compared)
    for name in graph.spec.messages:
        is_ignored = name in methods.ignored_messages
        supply(Unchecked.EVENT, name, "give `self.network` to the code", is_ignored)
    if result.compared_messages:
        account.use(Unchecked.EVENT, *graph.spec.messages.keys() - methods.ignored_messages)
    # A parameter called `result` is compared only if the method returns it (`returning`), the code
    # reports the step (`outputs`), or a request takes it (`requested`). The methods of the other
    # steps get it as an argument, so nothing checks it.
    given = graph.taken_steps - methods.outputs - methods.returning - methods.requested
    for name in sorted(s.name for s in given if s.kind == "action" and RESULT in s.parameters):
        supply(Unchecked.RESULT, name, methods.driver._advice_on_results)
    # These methods have returned a value, but the spec has nothing to compare it with.
    for name in sorted(player.runtime.steps_with_values - {s.name for s in methods.returning}):
        supply(Unchecked.RESULT, name, "give its action a parameter `result`")
