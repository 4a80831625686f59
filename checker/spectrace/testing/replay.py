"""Takes the steps of a given trace in the code, such as those of a counterexample."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path as FilePath
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.base.spec_files import load_bytes
from spectrace.engines.replay import evaluate_property
from spectrace.engines.results import Result, State, Step, Trace
from spectrace.report.named_values import strip_names
from spectrace.spec.semantics.bounds import describes_cut
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.ir import base_name
from spectrace.testing.graph import TURN, Situation, Stimulus
from spectrace.testing.player import Behaviour, Player
from spectrace.testing.specs import Key, Path
from spectrace.testing.typed_spec import TypedSpec

MAX_TURNS = 10_000  # of the event loop, in one replay


@dataclass(frozen=True)
class Script:
    """A path to take, and what is wrong with it."""

    path: Path
    violation: str | None = None
    """The property that it violates, or "deadlock"."""
    exit: int = 0
    """The exit code of `check` for that."""


def find_instance(source: object) -> Instance | None:
    """The instance that a result or trace comes from, if it is known."""
    trace = getattr(source, "trace", source)
    instance = getattr(getattr(trace, "drawer", None), "instance", None)
    return instance if isinstance(instance, Instance) else None


def read_script(spec: TypedSpec, source: Any) -> Script:
    """The path of a result, a trace, an ITF file or the lines of a scenario. Raises UsageError."""
    steps: Sequence[Step | None]
    if isinstance(source, FilePath) or (isinstance(source, str) and source.endswith(".json")):
        states = _read_itf(spec.instance, FilePath(source))
        steps = [None] * (len(states) - 1)
    else:
        trace = strip_names(_find_trace(spec.instance, source))
        states = trace.states
        steps = trace.steps
    path = _find_path(spec, states, steps)
    if isinstance(source, Result) and source.verdict in ("violated", "deadlock"):
        return Script(path, source.property or "deadlock", source.exit)
    violation = _find_violation(spec, path)
    return Script(path, violation, 12 if violation else 0)


def _read_itf(instance: Instance, file: FilePath) -> list[State]:
    from spectrace.report.trace import read_itf, states_from_itf

    states = states_from_itf(instance, read_itf(load_bytes(file), str(file)))
    if not states:
        raise UsageError(f"{file} has no states")
    return states


def _find_trace(instance: Instance, source: Any) -> Trace:
    if isinstance(source, str | list | tuple):
        return _follow_scenario(instance, source)
    trace = getattr(source, "trace", source)
    if isinstance(trace, Trace):
        return trace
    if hasattr(source, "verdict"):
        raise UsageError(f"there is no trace to replay: the verdict is `{source.verdict}`")
    raise UsageError(
        f"replay={source!r}: it must be a result, a trace, an ITF file or the steps of a scenario"
    )


def _follow_scenario(instance: Instance, steps: str | Sequence[str]) -> Trace:
    from spectrace.checking.scenario_api import join_steps
    from spectrace.engines.results import Limits
    from spectrace.models.spec_scenarios import follow_scenario
    from spectrace.spec.language.load import parse_steps

    text = join_steps(steps)
    declared = {scenario.name: scenario for scenario in instance.model.scenarios}
    if text.strip() in declared:
        scenario = declared[text.strip()]
    else:
        lines = [line for line in text.splitlines() if not line.lstrip().startswith("scenario ")]
        _, scenario = parse_steps(instance.model, "\n".join(map(str.strip, lines)), instance.names)
    outcome = follow_scenario(instance, scenario, Limits())
    if outcome.status != "possible" or outcome.trace is None:
        hint = "`spectrace scenario` says why"
        raise UsageError(f"these steps are not possible in the instance {instance.name}", hint)
    return outcome.trace


def _find_path(spec: TypedSpec, states: Sequence[State], steps: Sequence[Step | None]) -> Path:
    system = spec.system

    def is_at(key: Any, state: State) -> bool:
        names = [name for name in state if name in system.readers and not describes_cut(name)]
        return all(system.readers[name](key) == state[name] for name in names)

    hint = "is it from another spec or instance?"
    first = next((key for key in system.initial() if is_at(key, states[0])), None)
    if first is None or not states[0].keys() & system.readers.keys():
        raise UsageError(f"the trace does not begin in an initial state of {spec.title}", hint)
    edges: list[tuple[int, Key]] = []
    key = first
    for step, state in zip(steps, states[1:], strict=True):
        found = [edge for edge in system.expand(key) if is_at(edge[1], state)]
        if not found:
            raise UsageError(f"step {len(edges) + 1} is not possible in {spec.title}", hint)
        label, key = next((edge for edge in found if _has_label(spec, edge[0], step)), found[0])
        edges.append((label, key))
    return first, edges


def _has_label(spec: TypedSpec, number: int, step: Step | None) -> bool:
    own = spec.system.make_step(number, {})
    if step is None or base_name(own.action) != base_name(step.action):
        return False
    return (own.process, own.choices, own.received) == (step.process, step.choices, step.received)


def _find_violation(spec: TypedSpec, path: Path) -> str | None:
    """The first invariant or step property that is false on a path."""
    keys: list[Any] = [path[0], *(key for _, key in path[1])]
    states = [spec.system.state(key) for key in keys]
    for i, state in enumerate(states):
        for prop in spec.instance.properties:
            value = None
            if prop.kind in ("invariant", "lemma"):
                value = evaluate_property(spec.instance, prop, state)
            elif prop.kind == "step" and i:
                value = evaluate_property(spec.instance, prop, states[i - 1], state)
            if value is False:
                return prop.name
    return None


def play_script(player: Player, script: Script) -> tuple[Behaviour, bool]:
    """Plays the steps that are the test's. Also returns whether the code has reached the end."""
    graph = player.graph
    first, edges = script.path
    stimuli = []
    for label, _ in edges:
        move, stimulus = graph.role(label)
        if stimulus:
            stimuli.append(stimulus)
        elif move.signature not in graph.methods.outputs:
            step = graph.spec.describe(move, ())
            raise UsageError(f"the trace has the step `{step}`, which the driver skips")
    remaining = stimuli[::-1]
    turns = iter(range(MAX_TURNS))

    def choose(situation: Situation, is_busy: bool) -> Stimulus | None:
        if is_busy and next(turns, None) is not None:
            return TURN
        return remaining.pop() if remaining and remaining[-1] in situation.stimuli else None

    behaviour = player.play(graph.starts.index(first), 0, choose)
    last = edges[-1][1] if edges else first
    # The code may have gone on by itself, and what it does then is not part of the trace.
    paths = [link.path() for link in behaviour.links]
    has_arrived = any(last in (start, *(key for _, key in taken)) for start, taken in paths)
    return behaviour, has_arrived and not remaining and behaviour.error is None
