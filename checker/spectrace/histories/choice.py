"""Chooses the sequential objects for a history, and splits it into independent subhistories.

This prepares the search of `spectrace linearizable`. The object defines what the operations do
when they run one at a time. It is a spec that ships with spectrace (OBJECTS), a spec or TLA+ module
of the user's, or the built-in store for transactions (the imported NAME, "transactions"). Of an
operation, `f` is the name, `given` the argument and `answer` the result; it is `known` if it surely
took effect. `kind(f)` is "r", "w", "append", "cas" or "txn" for the operations of that store, and
else None.

A history is linearizable exactly if the operations on each object are (Herlihy and Wing, 1990), and
the search is exponential in those that overlap. So each key is searched by itself. Transactions tie
keys together, and are split only into groups that share no key.

Unless the user names an object, it is the first shipped one that has all the operations and fits
their results: `read`, `write` and `cas` give a register. If none has them all, each key gets its
own. `push` and `pop` fit both a stack and a queue, so both are checked then: the choice is
noted in `history.questions`, and api.py calls again with `history.is_second_reading` set.

Other ambiguities, such as the replies to deletes, are handled in the same way. What a choice leaves
unchecked is added to `history.omissions`, for the report.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from itertools import chain
from pathlib import Path

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import spec_files
from spectrace.core.interface.loading import TlaOptions, load, locating_errors, model_of
from spectrace.core.interface.machine import normalize
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, leave_to_check
from spectrace.core.interface.spec import Model
from spectrace.histories.distinct_values import decide_register, decide_transactions
from spectrace.histories.objects import conventions, quick_search
from spectrace.histories.objects.columns import have_types
from spectrace.histories.objects.decided import CollectionCall, DecidedKey, NotLinearizable
from spectrace.histories.objects.distinct_queue import linearize_queue
from spectrace.histories.objects.drains import read_drains
from spectrace.histories.objects.fields import action_key, is_read, possible_actions
from spectrace.histories.objects.growing_set import linearize_set
from spectrace.histories.objects.history_values import are_transactions
from spectrace.histories.objects.initial_values import InitialValues
from spectrace.histories.objects.json_values import format_key, format_value, identity_name
from spectrace.histories.objects.linearize import (
    Subhistory,
)
from spectrace.histories.objects.operations import (
    ClientOperation,
    History,
    select_named,
)
from spectrace.histories.objects.plain_register import ACTIONS, PlainRegister
from spectrace.histories.objects.queue import Queue, Stack, without_unobserved
from spectrace.histories.objects.replies import resolve_outer_keys
from spectrace.histories.objects.spec_object import SpecObject
from spectrace.histories.objects.store import NAME, StoreObject, components
from spectrace.histories.objects.total_queue import TOTAL_QUEUE, order_deliveries
from spectrace.histories.objects.transactions import kind
from spectrace.histories.spec.instance import OBJECTS, has_operation
from spectrace.histories.spec.objects import TypedObject
from spectrace.logs.events.expressions import MISSING

READ_TYPES = {"counter": int, "element_set": list}  # the type that a read of these objects returns
STACK = "lifo_stack"
CONTAINERS = {"fifo_queue": Queue, STACK: Stack}
ALGORITHMS = {
    "element_set": linearize_set,
    "fifo_queue": linearize_queue,
    TOTAL_QUEUE: order_deliveries,
}
QUEUES = ("fifo_queue", TOTAL_QUEUE)
STACK_OPERATIONS = {"push", "pop", "peek", "top"}
MAX_EXPLAINED = 100
NAMED_LOCKS = "named_locks"  # a `mutex` for each argument


def _load_shipped(name: str) -> Model:
    """Loads an object by its path, since the user's folder may have a spec of that name."""
    return load(spec_files.shipped_specs()[name])


def _list_objects_with(names: Collection[str]) -> Iterator[str]:
    """The shipped objects that have all these operations."""
    # `push` and `pop` are also synonyms of a queue's actions. If no other names occur, only the
    # stack is offered, and `_choose_container` decides. Otherwise the stack is left out.
    is_stack = bool(names) and STACK_OPERATIONS.issuperset(map(action_key, names))
    candidates = (n for n in OBJECTS if (n == STACK) == is_stack)
    return (n for n in candidates if all(has_operation(_load_shipped(n), f) for f in names))


def _apply_conventions(history: History, spec: str | Path | Model | None, whole: bool) -> None:
    """Rewrites deletes, named locks and decrements as a shipped object expects them.

    The operations are changed in place. Raises UsageError.
    """
    if all(map(kind, {operation.f for operation in history.operations + history.aborted})):
        return  # reads, writes and transactions need no translation
    if spec in (None, "deletable_register", "register", "append_register", NAME):
        # The argument says whether the replies to deletes are checked; None leaves that open.
        conventions.read_deletes(history, None if spec is None else spec == "deletable_register")
    if spec in (None, "mutex", NAMED_LOCKS) and not whole:
        conventions.read_lock_names(history, spec == NAMED_LOCKS)
    if spec in (None, "counter"):
        conventions.read_decrements(history)


def _find_matching_object(operations: list[ClientOperation]) -> str | None:
    """The first shipped object that has all these operations and matches their results."""
    names = {operation.f for operation in operations}
    if any(kind(f) == "txn" for f in names):
        return NAME
    candidates = list(_list_objects_with(names))
    # Without writes, only the type of the values read identifies the object.
    if not {"write", "cas"} & {n for f in names for n in possible_actions(f)}:
        reads = [op for op in select_named(operations, is_read) if op.known]
        read = [normalize(op.answer) for op in reads if op.answer not in (None, MISSING)]
        candidates = [
            n for n in candidates if all(isinstance(x, READ_TYPES.get(n, object)) for x in read)
        ]
    # A read of an empty string that nobody wrote points to `append_register`, which starts as one.
    reads_empty = "" in [operation.answer for operation in operations]
    if reads_empty and all(op.given != "" for op in operations) and "append_register" in candidates:
        return "append_register"
    return next(iter(candidates), None)


def _choose_container(history: History, operations: list[ClientOperation]) -> str:
    """Returns the object for `push` and `pop`: a stack, or in the second reading a queue.

    Some libraries use these names for a queue, too. With `peek`, only a stack is tried.
    """
    if any("peek" in possible_actions(operation.f) for operation in operations):
        reason = "`push`, `pop` and `peek` are checked as a stack"
        remedy = "confirm it with --object lifo_stack"
        entry = NotChecked(
            Unchecked.CONFIGURATION,
            "object",
            reason,
            remedy,
            Weight.REMARK,
            Cause.ASSUMED,
            warning=reason,
        )
        history.omissions.append(entry)
        return STACK
    history.questions.append(
        "`push` and `pop` may be those of a stack (--object lifo_stack) "
        "or of a queue (--object fifo_queue)"
    )
    return "fifo_queue" if history.is_second_reading else STACK


def choose_objects(
    history: History,
    spec: str | Path | Model | None,
    instance: str | None,
    whole: bool,
    initial: InitialValues,
    tla: TlaOptions | None,
    max_states: int,
    decided: dict[str, DecidedKey],
) -> list[tuple[SpecObject | StoreObject, dict[str, list[ClientOperation]]]]:
    """Returns the objects, each with its operations by key, or by group of connected keys.

    The first case that applies decides:

    1. Transactions get the built-in store.
    2. A TLA+ module serves all keys; if it has keys of its own, the history is not split.
    3. One spec, named or matched to all operations, serves all keys.
    4. Otherwise each key gets the shipped object that matches its operations.

    This rewrites the operations of `history`, and adds to its questions and omissions.

    spec: the object that the user has named, if any; `tla` is set if that is a TLA+ module.
    instance: the name of the spec's `instance` to use, if any.
    whole: do not split the history by key.
    decided: an output. It gets the keys of registers and stores that need no search with a spec.
    """
    operations = history.operations
    if spec in (None, NAME) and are_transactions(operations):
        for operation in operations:
            operation.f = operation.f if kind(operation.f) == "txn" else "txn"
    _apply_conventions(history, spec, whole)
    if spec in (None, *QUEUES):
        for operation in operations if whole and spec == TOTAL_QUEUE else ():
            operation.key = None  # an item may come out under another key
        initial_items = sum(len(x) for x in initial.values if isinstance(x, list))
        read_drains(history, initial_items, needs_order=spec != TOTAL_QUEUE)
    if spec == NAMED_LOCKS:
        spec = "mutex"
    if spec is None and (spec := _find_matching_object(operations)) == STACK:
        spec = _choose_container(history, operations)
    if spec == "counter":
        conventions.read_absent_counters(history, operations, initial.values)
    if spec == NAME:
        history.omissions += resolve_outer_keys(operations, whole)
        store = StoreObject(operations, initial, history.aborted)
        # An unanswered operation is left out if nobody has read or expected what it writes.
        operations = list(filter(store.matters, operations))
        connected = [operations] if whole else components(store, operations)
        groups = {store.names(group): group for group in connected}
        for k, group in groups.items():
            if found := decide_transactions(store, group, initial, history.aborted):
                decided[k] = found
        return [(store, groups)]
    groups = {"": operations} if whole and operations else _group_by_key(operations)
    if tla:
        from spectrace.histories.tla import TlaObject

        obj = TlaObject(tla, operations, initial.values)
        liveness = obj.machine.liveness.items()
        history.omissions += [leave_to_check(Unchecked.PROPERTY, *each) for each in liveness]
        history.intended = [*history.intended, *obj.machine.intended]
        history.has_custom_object = True
        history.omissions += obj.unapplied
        return [(obj, {"": operations} if obj.has_keys else groups)]
    if spec == TOTAL_QUEUE:  # the spec only reads the operations, and is never run
        queue = _load_object("fifo_queue", operations, None, initial)
        queue.name = TOTAL_QUEUE
        return [(queue, groups)]
    is_long = len(operations) >= quick_search.MIN_OPERATIONS
    # The keys of ACTIONS are the shipped registers that plain_register.py implements.
    if spec in tuple(ACTIONS) and not instance:
        register = PlainRegister(str(spec), initial)
        for k, group in groups.items():
            found = register.search(group, max_states) if is_long else None
            if found := found or decide_register(register, group, history.aborted):
                decided[k] = found
        groups = {k: group for k, group in groups.items() if is_searched(decided.get(k))}
        remaining = set(map(id, chain.from_iterable(groups.values())))
        operations = [op for op in operations if id(op) in remaining] if remaining else []
    # One spec serves all keys. Without operations any will do.
    if spec is not None or not operations:
        typed = _load_object(spec or OBJECTS[0], operations, instance, initial)
        if spec not in (None, *OBJECTS):
            typed.is_custom = history.has_custom_object = True
            history.omissions += typed.list_omitted()
            history.intended = [*history.intended, *typed.instance.intended]
        return [(typed, groups)]
    # each key is an object of its own, perhaps of another kind
    by_object: dict[str, dict[str, list[ClientOperation]]] = {}
    for k, group in groups.items():
        name = _find_matching_object(group) or _find_object_by_names(group)
        by_object.setdefault(name, {})[k] = group
    objects: list[tuple[SpecObject | StoreObject, dict[str, list[ClientOperation]]]] = []
    for name, own_groups in by_object.items():
        own_operations = [operation for group in own_groups.values() for operation in group]
        if name == STACK:
            name = _choose_container(history, own_operations)
        if name == "counter":
            conventions.read_absent_counters(history, own_operations, initial.values)
        objects.append((_load_object(name, own_operations, instance, initial), own_groups))
    return objects


def _group_by_key(operations: list[ClientOperation]) -> dict[str, list[ClientOperation]]:
    """Groups the operations by key. Each group is named as its first operation spells the key."""
    keys = [operation.key for operation in operations]
    if not (have_types(keys, str) or have_types(keys, int)):
        keys = list(map(identity_name, keys))
    groups = defaultdict(list)
    for key, operation in zip(keys, operations, strict=True):
        groups[key].append(operation)
    return {format_value(group[0].key): group for group in groups.values()}


def _load_object(
    spec: str | Path | Model,
    operations: list[ClientOperation],
    instance: str | None,
    initial: InitialValues,
) -> TypedObject:
    is_shipped = isinstance(spec, str) and spec in OBJECTS
    model = _load_shipped(str(spec)) if is_shipped else model_of(spec)
    with locating_errors(model, given=True):
        obj = TypedObject(model, operations, instance, initial.values)
        if model.sorts and not is_shipped:
            # Unlike the shipped objects, it may count the members of a sort, or choose among them.
            members = obj.find_members(operations, initial.values)
            obj = TypedObject(model, operations, instance, initial.values, members)
    # A spec with exactly the actions of the shipped queue or stack gets its Python implementation.
    for name, container in CONTAINERS.items():
        if (
            instance is None
            and has_operation(model, "push")
            and model.actions == _load_shipped(name).actions
        ):
            obj.container = container
    return obj


def _find_object_by_names(operations: list[ClientOperation]) -> str:
    """The first shipped object that has these operations, whatever their results.

    Raises UsageError.
    """
    names = list(dict.fromkeys(operation.f for operation in operations))
    if name := next(_list_objects_with(names), None):
        return name
    unsupported = (
        op for op in operations if not any(has_operation(_load_shipped(n), op.f) for n in OBJECTS)
    )
    culprit = next(unsupported, operations[0])
    listed = ", ".join(f"`{name}`" for name in (names if culprit is operations[0] else [culprit.f]))
    hint = (
        "--object takes a spec whose global actions are the operations, "
        "see `spectrace docs linearizable`"
    )
    raise UsageError(
        f"{culprit.at.place}: no shipped object has {listed}{format_key(culprit.key)}", hint
    )


def decide_collections(
    obj: SpecObject | StoreObject, groups: dict[str, list[ClientOperation]], initial: InitialValues
) -> Iterator[tuple[str, DecidedKey]]:
    """Yields the keys of a shipped set or queue that need no search."""
    if isinstance(obj, StoreObject) or obj.is_custom or obj.name not in ALGORITHMS:
        return
    for key, group in groups.items():
        if initial.anything or initial.of(group[0].key) not in (MISSING, []):
            continue
        calls = []
        for operation in group:
            action, values = obj.read_call(operation)
            item = values.get("x", MISSING)
            calls.append(
                CollectionCall(operation, action.name, item, values.get("result", MISSING))
            )
        try:
            if (order := ALGORITHMS[obj.name](calls)) is not None:
                operations = [call.operation for call in order]
                yield key, DecidedKey(group, len(order), operations, object=obj, calls=order)
        except NotLinearizable as violation:
            yield key, DecidedKey(group, 0, [], violation, obj)


def is_searched(key: DecidedKey | None) -> bool:
    """A short rejected history is searched too, as that shows how far a linearization gets."""
    if key and key.object and key.object.name == TOTAL_QUEUE:
        return False
    return key is None or (key.is_rejected and len(key.operations) <= MAX_EXPLAINED)


def make_subhistories(
    obj: SpecObject | StoreObject, groups: dict[str, list[ClientOperation]], initial: InitialValues
) -> dict[str, Subhistory]:
    """Returns the search problem for each group of operations, with its initial state."""
    if isinstance(obj, StoreObject):
        if initial.anything:
            raise UsageError(
                "--any-initial is for single operations, not for transactions",
                "--initial KEY=VALUE gives the initial values",
            )
        return {k: Subhistory(obj, group) for k, group in groups.items()}
    parts = {}
    for k, group in groups.items():
        value = initial.of(group[0].key)
        peeks = (op for op in group if "peek" in possible_actions(op.f))
        # For a queue or stack that starts empty and is never peeked at, only dequeues show what it
        # holds. So the operations with an unknown outcome that no dequeue needs can be dropped.
        if obj.container and value is MISSING and not any(peeks):
            enqueues = {op.f for op in group if "enqueue" in possible_actions(op.f)}
            group = without_unobserved(group, enqueues)
        # With `--any-initial`, the object may also start with any value of the history. None stands
        # for the object's own initial states.
        if value is MISSING and initial.anything:
            parts[k] = Subhistory(obj, group, obj.anything(group))
        else:
            parts[k] = Subhistory(obj, group, None if value is MISSING else obj.starting(value))
    return parts
