"""`drive --replay`: takes the steps of a given trace in real code, such as a counterexample.

A trace may come from a result, an ITF file (the JSON traces of Apalache and Quint), a scenario, or
a record, the log that `spectrace run` writes. `read_script` first turns it into a *script*: a
path in the spec's own graph, found by matching the states, and the names of the steps where several
fit.

A path is `(first, [(number, key), ...])`. A key is the compact form of a state, and a number
stands for a label, a step without its states, such as `Take(w1)`. `spec.table.expand(key)` lists
the `(number, key)` edges of a state. A label's *signature* is its kind of step, such as `Take`.

`methods` tells which role the driver gives to each signature. Only the inputs of a path can be
played: the steps that the test takes. The code takes the others, its outputs, by itself, and may
decide otherwise than the trace did. So `play_script` also says whether the code has arrived at the
last state; if it has not, the replay does not show the trace's violation in the code.

A request is a call by a client of the spec. Either it causes an action, and the test makes the
request to take that action, or it is a read, which takes no step.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from spectrace.core.interface.diagrams import read_itf
from spectrace.core.interface.errors import Exit, UsageError
from spectrace.core.interface.files import spec_files
from spectrace.core.interface.machine import Key, State, list_violations
from spectrace.core.interface.runtime import Limits
from spectrace.core.interface.search import Result, Step, Trace
from spectrace.drivers.graph import TURN, AbstractInput, InputGraph, Plan, Situation
from spectrace.drivers.methods import DriverMethods
from spectrace.drivers.models.machine import DrivenModel, KeyPath
from spectrace.drivers.models.recorded import DrivenRecord, load_record
from spectrace.drivers.models.spec import DrivenSpec
from spectrace.drivers.player import Behaviour, Player

MAX_TURNS = 10_000  # of the event loop, in one replay
ACTION = "mbt::actionTaken"  # the two variables with which Quint names the step to a state of ITF
PICKS = "mbt::nondetPicks"


@dataclass(frozen=True)
class Script:
    """A path to take, and what is wrong with it."""

    path: KeyPath
    violation: str | None
    """The property that it violates, or "deadlock"; None if nothing is wrong with it."""
    exit: int
    """The exit code of `check` for that."""


def open_recorded(spec: Any, source: object, has_own_sizes: bool) -> DrivenRecord | None:
    """Returns the model for a file that `spectrace run` has written, or None for another source.

    has_own_sizes: the user has chosen an instance, sizes or faults. A record is then a UsageError,
    since it brings its own, and an ITF file of a run is read like any other.
    """
    if not (_names_file(source) and os.path.isfile(str(source))):
        return None
    return load_record(spec, str(source), has_own_sizes)


def _follow_record(spec: DrivenRecord, methods: DriverMethods) -> Script:
    """Tells the machine of a record what the code decides, and finds the recorded path in it.

    `spec.run` is that machine: it supplies the steps of the spec at the sizes of the recorded run
    (models/recorded.py).
    """
    run = spec.run
    signatures = dict(zip(run.actions, spec.signatures))
    # The machine offers the recorded steps and their alternatives. For that it must know which
    # actions the code takes by itself, and which parameters and choices the test fixes.
    run.outputs = [action for action, s in signatures.items() if s in methods.outputs]
    run.dictated = {
        action: methods.list_given(s) + methods.list_dictated(s) for action, s in signatures.items()
    }
    table = spec.table
    first = key = table.key(run.start)
    edges: list[tuple[int, Key]] = []
    for position in range(len(run.recorded)):
        number, key = next(
            edge
            for edge in table.expand(key)
            if run.is_recorded(table.make_step(edge[0], {}), position)
        )
        edges.append((number, key))
    # `rejection` is the violation with which the recorded run has ended, if any.
    violation = run.rejection and run.rejection.property
    if not violation:
        return Script((first, edges), None, Exit.OK)
    return Script(
        (first, edges), violation, Exit.FAULT if run.rejection.is_fault else Exit.VIOLATED
    )


def read_script(methods: DriverMethods, source: Any) -> Script:
    """The path of a result, a trace, a file or the lines of a scenario. Raises UsageError."""
    spec = methods.spec
    if isinstance(spec, DrivenRecord):
        return _follow_record(spec, methods)
    if _names_file(source):
        document = read_itf(spec_files.load_bytes(Path(source)), str(source))
        states = spec.presenter.read_states(document)
        if not states:
            raise UsageError(f"{source} has no states")
        path = _find_path(spec, states, document["states"][1:])
    else:
        trace = _find_trace(spec, source)
        path = _find_path(spec, spec.presenter.read_trace(trace).states, trace.steps)
    if isinstance(source, Result) and source.verdict in ("violated", "deadlock"):
        return Script(path, source.property or "deadlock", source.exit)
    found = list_violations(spec.machine, list(map(spec.table.state, list_keys(path))))
    if not found:
        return Script(path, None, Exit.OK)
    return Script(path, found[0].property, Exit.FAULT if found[0].is_fault else Exit.VIOLATED)


def _names_file(source: object) -> bool:
    if isinstance(source, str):
        return source.endswith((".json", ".ndjson")) or os.path.isfile(source)
    return isinstance(source, Path)


def _find_trace(spec: DrivenModel, source: Any) -> Trace:
    """Returns the `Trace` of a scenario, a result or a trace. Raises UsageError."""
    if isinstance(source, str | list | tuple):
        return _follow_scenario(spec, source)
    trace = getattr(source, "trace", source)
    if isinstance(trace, Trace):
        return trace
    if hasattr(source, "verdict"):
        raise UsageError(f"there is no trace to replay: the verdict is `{source.verdict}`")
    raise UsageError(
        f"replay={source!r}: it must be a result, a trace, an ITF file or the steps of a scenario"
    )


def _follow_scenario(spec: DrivenModel, steps: str | Sequence[str]) -> Trace:
    from spectrace.core.interface.search import join_steps

    lines = map(str.strip, join_steps(steps).split("\n"))
    text = "\n".join(line for line in lines if not line.startswith("scenario "))
    outcome = spec.presenter.follow(text, Limits())
    if outcome.status != "possible" or outcome.trace is None:
        hint = "`spectrace scenario` says why"
        raise UsageError(f"these steps are not possible in the instance {spec.instance_name}", hint)
    return spec.presenter.show(outcome.trace).trace()


def _find_path(
    spec: DrivenModel, states: Sequence[State], steps: Sequence[Step | dict[str, Any]]
) -> KeyPath:
    """Returns the path in the spec through these states. Raises UsageError if there is none.

    `steps[i]` describes the step to `states[i + 1]`, in a form that `_is_step` takes. It only
    decides between several edges that lead to such a state; if it fits none of them, the first is
    taken.
    """
    hint = "is it from another spec or instance?"
    first = next((key for key in spec.table.initial() if spec.has_values(key, states[0])), None)
    # A state that has none of the spec's variables could match any initial state.
    if first is None or not states[0].keys() & spec.machine.variables.keys():
        raise UsageError(f"the trace does not begin in an initial state of {spec.title}", hint)
    edges: list[tuple[int, Key]] = []
    key = first
    for step, state in zip(steps, states[1:], strict=True):
        found = [edge for edge in spec.table.expand(key) if spec.has_values(edge[1], state)]
        if not found:
            raise UsageError(f"step {len(edges) + 1} is not possible in {spec.title}", hint)
        if len(found) > 1:
            found = [edge for edge in found if _is_step(spec, (key, [edge]), step)] or found
        edges.append(found[0])
        key = found[0][1]
    return first, edges


def _is_step(spec: DrivenModel, path: KeyPath, step: Step | dict[str, Any]) -> bool:
    """Is `step` the single step of the path? A dict is a state of ITF, which may name its step."""
    if isinstance(step, dict):
        if not isinstance(step.get(PICKS), dict):
            return False
        _, ((number, _),) = path
        name, picks = encode_step(spec, number)
        return name == step.get(ACTION) and picks.items() <= step[PICKS].items()
    (own,) = spec.presenter.show(spec.make_trace(path)).trace().steps
    return _identify(own) == _identify(step)


def encode_step(spec: DrivenModel, number: int) -> tuple[str, dict[str, Any]]:
    """Returns the values of ITF's variables ACTION and PICKS for the step with this number.

    A handler is named `on_Vote`, or `Leader_on_Vote` if two kinds of processes have one.
    """
    label = spec.make_label(number)
    own = label.signature
    name = f"on {own.name}" if own.kind == "handler" else own.name
    if own.process and sum((s.kind, s.name) == (own.kind, own.name) for s in spec.actions) > 1:
        name = f"{own.process} {name}"
    picks = {key: {"tag": "Some", "value": x} for key, x in spec.encode_arguments(label).items()}
    return re.sub(r"\W", "_", name), convert_units(spec, picks)


def convert_units(spec: DrivenModel, encoded: Any) -> Any:
    """Gives the empty variants in ITF, such as `None`, Quint's value instead of Apalache's."""
    if not isinstance(spec, DrivenSpec):  # in TLA+, that string is a value like any other
        return encoded
    return json.loads(json.dumps(encoded).replace('"value": "U_OF_UNIT"', '"value": {"#tup": []}'))


def _identify(step: Step) -> tuple[object, ...]:
    action = step.action.partition("#")[0]  # the suffix that makes it unique may differ
    return action, step.process, step.choices, step.received


def list_keys(path: KeyPath) -> list[Key]:
    first, edges = path
    return [first, *(key for _, key in edges)]


def _list_recorded_reads(graph: InputGraph) -> dict[int, list[AbstractInput]]:
    """Returns the reads of a record, by the position of the step before which they were made.

    Reads after the last step have the length of the path as their position.
    """
    requests = graph.methods.requests
    if not (requests and isinstance(graph.spec, DrivenRecord)):
        return {}
    return {
        position: [graph.calls[requests.labels[x]] for x in calls if x in requests.labels]
        for position, calls in graph.spec.run.reads.items()
    }


def play_script(player: Player, script: Script) -> tuple[Behaviour, bool]:
    """Gives the inputs of a script to the code. Raises UsageError for a step that is skipped.

    Returns the outcome of playing them, and whether the code has followed the script: it has taken
    all inputs without an error, and has passed through the last state.
    """
    graph = player.graph
    first, edges = script.path
    inputs: list[AbstractInput] = []
    # A request that only reads is no step of the path, so those of a record are inserted.
    reads = _list_recorded_reads(graph)
    keys = list_keys(script.path)
    for position, (number, _) in enumerate(edges):
        inputs += reads.get(position, [])
        label, input = graph.classify(number)
        # The test takes such an action by making the request that causes it.
        if label.signature in graph.methods.requested:
            input = graph.find_input(keys[position], label)
        if input:
            inputs.append(input)
        elif label.signature not in graph.methods.outputs:
            step = graph.spec.describe(label, ())
            raise UsageError(f"the trace has the step `{step}`, which the driver skips")
    inputs += reads.get(len(edges), [])
    remaining = inputs[::-1]  # a stack, with the next input at its end
    every_read = {read for own in reads.values() for read in own}
    turns = iter(range(MAX_TURNS))

    def choose(situation: Situation, is_busy: bool) -> AbstractInput | None:
        # The player calls this for each next input, and stops at None. `situation.inputs` has those
        # that the spec allows in all states in which the code may be. While the code's event loop
        # has work (`is_busy`), it gets a turn instead, so it comes to rest before each input.
        if is_busy and next(turns, None) is not None:
            return TURN
        # A read is made even if the spec would refuse it now, unless the driver wants only accepted
        # requests of this kind (`unrefused`). It is then passed over.
        while remaining and remaining[-1] in every_read:
            read = remaining.pop()
            if read in situation.inputs or read.signature not in graph.methods.unrefused:
                return read
        # The replay ends at any other input that is not possible here.
        return remaining.pop() if remaining and remaining[-1] in situation.inputs else None

    # The plan names the initial state, and the seed 0 for the code's use of `random`.
    behaviour = player.play(Plan(graph.starts.index(first), 0), choose)
    last = keys[-1]
    # Each link ends a path of the spec that explains what the code has done. The code may have gone
    # on by itself after the trace, so the last state may be anywhere on such a path.
    has_arrived = any(last in list_keys(link.path()) for link in behaviour.links)
    return behaviour, has_arrived and not remaining and behaviour.error is None
