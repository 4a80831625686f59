"""Finds the state after a line of a record (the log of `spectrace run`), for `explore --from`.

The record is replayed up to that line, which gives the variables of all nodes and the messages in
transit. But a cluster runs with huge ranges, as for ballots, and `explore` must list all steps of a
state. So the state is moved into a smaller instance, whose large parameters are the least power of
two that it fits. Its maps are cut to the remaining keys, and its network is rebuilt from the
messages.
"""

from __future__ import annotations

from collections import Counter
from contextlib import suppress

from spectrace.core.interface.errors import BindError, UsageError
from spectrace.core.interface.spec import (
    Bag,
    Instance,
    Map,
    Model,
    Rec,
    State,
    TypeMismatch,
    Value,
    bind,
    initial_states,
    present_instance,
    types,
)
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.instance import without_capacity
from spectrace.logs.spec.resuming import Resumption, describe_start
from spectrace.logs.validation.explanation import RECORDED_KEY, write_instance
from spectrace_impl.records.checks import LineRejected
from spectrace_impl.records.record import read_in_order
from spectrace_impl.records.replay import Replay
from spectrace_impl.records.versions import sizes_from_json

MAX_PARAMETER = 64  # a larger parameter value is taken to mean "no limit"


def resume_record(model: Model, log: Log, line: int | None) -> Resumption:
    """Returns the state after `line`, or by default after the last line that the spec accepts."""
    header, events = read_in_order([log])
    replay = Replay(model, header)
    replay.instance.model.require_network(("set", "bag", "fifo"), "exploring from a record")
    replay.follower.keep_messages()
    last_line = 0
    rejected = False
    for event in events:
        number = event.lines[-1].number
        if line is not None and number > line:
            break
        try:
            replay.line(event)
        except LineRejected as error:
            if line is not None:
                message = f"line {number} of {log.name} is rejected: {error}"
                raise UsageError(message, "`spectrace validate` gives the details") from None
            rejected = True
            break
        last_line = number
    model = replay.instance.model
    name = header.data.get("instance")
    if name not in model.instances:
        name = None
    sizes = sizes_from_json(model, header.data["sizes"])
    instance, state = _shrink_instance(model, name, sizes, replay)
    plain = {key: x for key, x in instance.sizes.items() if type(x) in (int, bool, str)}
    origin = write_instance({"instance": name, "sizes": plain}) | {RECORDED_KEY: True}
    position = describe_start(log, last_line, rejected)
    return Resumption(present_instance(instance), [state], position, origin)


def _shrink_instance(
    model: Model, name: str | None, sizes: dict[str, Value], replay: Replay
) -> tuple[Instance, State]:
    """Returns a small instance that contains the replayed state, and that state.

    A cluster's numbers are practically unbounded, so its steps could not be enumerated. Parameters
    above MAX_PARAMETER become the least power of two that fits. Raises UsageError if none does.
    """
    variables = {var: value for var, value in replay.follower.state.items() if var in model.vars}
    unbounded = [
        param
        for param, value in sizes.items()
        if param in model.params and type(value) is int and value > MAX_PARAMETER
    ]
    # A size that is too small raises one of these errors, or fails the test of the types.
    for exponent in range(2, 12):
        with suppress(BindError, TypeMismatch, types.Infinite):
            smaller_sizes = sizes | dict.fromkeys(unbounded, 2**exponent)
            instance = bind(without_capacity(model), name, smaller_sizes)
            state = dict(next(initial_states(instance)))
            for var, value in (variables | _network_state(instance, replay)).items():
                state[var] = _restrict_maps(value, instance.vars[var].type)
            if all(types.is_member(value, instance.vars[var].type) for var, value in state.items()):
                return instance, state
    hint = "choose an earlier line: --from FILE:N"
    raise UsageError("the numbers in this state are too large to explore from it", hint)


def _restrict_maps(value: Value, t: types.Type) -> Value:
    """Restricts the maps in a value to the keys of type t."""
    if isinstance(value, Map) and isinstance(t, types.MapOf) and not types.is_sparse(t):
        return Map((key, _restrict_maps(value[key], t.val)) for key in types.values(t.key))
    if isinstance(value, Rec) and isinstance(t, types.Record | types.Union):
        record = t if isinstance(t, types.Record) else t.variants[t.index(value.name)]
        fields = zip(value.values, record.fields, strict=True)
        return Rec(value.name, tuple(_restrict_maps(x, of) for x, (_, of) in fields))
    if isinstance(t, types.Set | types.Seq):
        elements = [_restrict_maps(x, t.elem) for x in value]
        return frozenset(elements) if isinstance(t, types.Set) else tuple(elements)
    if isinstance(t, types.BagOf):
        return Bag({_restrict_maps(x, t.elem): value[x] for x in value})
    return _restrict_maps(value, t.elem) if isinstance(t, types.Option) else value


def _network_state(instance: Instance, replay: Replay) -> State:
    """The variables that hold the messages in transit."""
    if instance.network == "fifo":
        return _channel_state(instance, replay)
    contents: dict[str, Counter[Rec]] = {}
    for message, copies in replay.follower.log.all.items():
        if copies > 0:
            contents.setdefault(instance.messages[message.name].var, Counter())[message] = copies
    if instance.network == "set":
        return {var: frozenset(messages) for var, messages in contents.items()}
    return {var: Bag(messages) for var, messages in contents.items()}


def _channel_state(instance: Instance, replay: Replay) -> State:
    state: State = {}
    for (source, target), message_ids in replay.channels.items():
        sender = replay.nodes[source].party
        receiver = replay.nodes[target].party
        for sent in filter(None, map(replay.sent.get, message_ids)):
            var = instance.messages[sent.message].var
            channels: Map = state[var] if var in state else next(initial_states(instance))[var]
            message = Rec(sent.message, (*sent.payload, receiver, sender))
            queue = (*channels[sender][receiver], message)
            state[var] = channels.set(sender, channels[sender].set(receiver, queue))
    return state
