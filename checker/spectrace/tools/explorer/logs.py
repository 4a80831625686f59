"""The state of a spec after a line of a log."""

from __future__ import annotations

from collections import Counter
from contextlib import suppress
from pathlib import Path

from spectrace.base.errors import BindError, UsageError
from spectrace.conformance.events.binding import Binding, load_binding
from spectrace.conformance.logs.lines import Log
from spectrace.conformance.records.checks import LineRejected
from spectrace.conformance.records.record import is_record, read_in_order
from spectrace.conformance.records.replay import Replay
from spectrace.conformance.records.versions import sizes_from_json
from spectrace.conformance.validation.instance import without_capacity
from spectrace.conformance.validation.validate import LogResult, Validation, find_binding
from spectrace.core.instantiate.bind import bind
from spectrace.core.semantics.initial import initial_states
from spectrace.core.typed import types
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model
from spectrace.core.typed.subtyping import TypeMismatch
from spectrace.core.typed.values import Bag, Map, Rec, Value
from spectrace.engines.results import State
from spectrace.tools.explorer.session import Explorer

MAX_PARAMETER = 64  # a larger parameter value is taken to mean "no limit"


def explore_from_log(
    model: Model,
    file: str,
    line: int | None,
    binding: str | Path | Binding | None,
    instance: str | None,
) -> Explorer:
    """An exploration that begins after a line of a log (default: the last that the spec explains).
    Every state that explains the log up to there is an initial state.  Raises UsageError.
    """
    log = Log(file)
    if binding is None and is_record(log):
        return _after_record(model, log, line)
    rules = (
        binding
        if isinstance(binding, Binding)
        else load_binding(binding or find_binding(model.source.name, [file]))
    )
    validation = Validation(model, rules, [log], instance)
    validation.outside = False  # the messages in transit are part of the state
    search = validation.search(thorough=bool(rules.silent))
    frontier = validation.start(search)
    last = 0
    rejected = False
    for e, kind in validation.events(
        search, LogResult("accept", validation.instance, rules, search.rules, search)
    ):
        number = e.lines[-1].number
        if line is not None and number > line:
            break
        found = search.advance(frontier, e, kind)
        if not found:
            rejected = True
            if line is not None and number <= line:
                raise UsageError(
                    f"nothing explains line {number} of {file}",
                    f"--from {file}:{last} begins before it",
                )
            break
        frontier = found
        last = number
    states = list(
        {
            frozenset(c.state.items()): dict(c.state)
            for c in frontier
            if c.waiting == frontier[0].waiting
        }.values()
    )
    return Explorer(validation.instance, states, _start_text(log, last, rejected))


def _start_text(log: Log, last: int, rejected: bool) -> str:
    where = (
        f"after line {last} of {log.path.name}"
        if last
        else f"before the first line of {log.path.name}"
    )
    return where + ", the last one that the spec explains" * rejected


def _after_record(model: Model, log: Log, line: int | None) -> Explorer:
    """`explore_from_log` for a record of `spectrace run`."""
    about, events = read_in_order([log])
    replay = Replay(model, about)
    last = 0
    rejected = False
    replay.follower.keep_messages()
    for e in events:
        number = e.lines[-1].number
        if line is not None and number > line:
            break
        try:
            replay.line(e)
        except LineRejected as why:
            if line is not None:
                raise UsageError(
                    f"line {number} of {log.name} is rejected: {why}",
                    "`spectrace validate` says more",
                ) from None
            rejected = True
            break
        last = number
    own = replay.instance.model
    data = about.data
    name = data.get("instance") if data.get("instance") in own.instances else None
    instance, state = _small_instance(own, name, sizes_from_json(own, data["sizes"]), replay)
    return Explorer(instance, [state], _start_text(log, last, rejected))


def _small_instance(
    model: Model, name: str | None, sizes: dict[str, Value], replay: Replay
) -> tuple[Instance, State]:
    """The replayed state, and a small instance that contains it.  A cluster's numbers are
    practically unbounded, so its steps could not be enumerated; parameters above MAX_PARAMETER
    become the least power of two that fits.  Raises UsageError.
    """
    replayed = {n: v for n, v in replay.follower.state.items() if n in model.vars}
    unbounded = [
        n for n, v in sizes.items() if n in model.params and type(v) is int and v > MAX_PARAMETER
    ]
    for k in range(2, 12):
        with suppress(BindError, TypeMismatch, types.Infinite):
            instance = bind(without_capacity(model), name, sizes | dict.fromkeys(unbounded, 1 << k))
            there = replayed | _network(instance, replay)
            state = next(initial_states(instance)) | {
                n: _within(v, instance.vars[n].type) for n, v in there.items()
            }
            if all(types.is_member(v, instance.vars[n].type) for n, v in state.items()):
                return instance, state
    raise UsageError(
        "the numbers in this state are too large to go on from it",
        "take an earlier line: --from FILE:N",
    )


def _within(v: Value, t: types.Type) -> Value:
    """The value with its maps restricted to the keys of type t."""
    if isinstance(v, Map) and isinstance(t, types.MapOf) and not types.is_sparse(t):
        return Map((k, _within(v[k], t.val)) for k in types.values(t.key))
    return v


def _network(instance: Instance, replay: Replay) -> State:
    """The variables that hold the messages in transit."""
    content: dict[str, Counter[Rec]] = {}
    for m, n in replay.follower.log.all.items():
        if n > 0:
            content.setdefault(instance.messages[m.name].var, Counter())[m] = n
    if instance.network == "set":
        return {var: frozenset(found) for var, found in content.items()}
    if instance.network == "bag":
        return {var: Bag(found) for var, found in content.items()}
    state: State = {}
    for (source, target), ids in replay.channels.items():
        a = replay.nodes[source].party
        b = replay.nodes[target].party
        for sent in filter(None, map(replay.sent.get, ids)):
            var = instance.messages[sent.message].var
            rows: Map = (state if var in state else next(initial_states(instance)))[var]
            state[var] = rows.set(
                a, rows[a].set(b, (*rows[a][b], Rec(sent.message, (*sent.payload, b, a))))
            )
    return state
