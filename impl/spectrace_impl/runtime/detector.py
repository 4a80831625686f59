"""Loads failure detectors, which tell the nodes of `spectrace run` when to try a timed action.

A detector can, for example, keep a node from starting an election while it hears a leader. That
depends on other nodes, which an expression in the settings file NAME.run.toml cannot read, so it is
written in Python. Nodes send each other *pulses*, which are heartbeats with a summary of their
variables. The detector gets a *snapshot* with the node's variables and its peers' latest pulses.

A settings file names one of spectrace_impl/detectors/, or a file of the user's. As settings are
data, that file runs only if the user has also named it, in the environment variable that
`permitting` sets. The processes of nodes and of sweeps inherit it.
"""

from __future__ import annotations

import importlib
import os
import runpy
import traceback
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial, wraps
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import note_file
from spectrace.core.interface.spec import EvaluationError, types
from spectrace_impl.expressions import Fields
from spectrace_impl.runtime.compiled import CompiledProcesses
from spectrace_impl.runtime.drawing import MAX_TRIED
from spectrace_impl.runtime.protocol import Protocol, Snapshot
from spectrace_impl.runtime.wire import DECODER, ENCODER
from spectrace_impl.settings import Table

VARIABLE = "SPECTRACE_DETECTORS"
BUILT_IN = Path(__file__).parent.with_name("detectors")


@dataclass(frozen=True, kw_only=True)
class Detector:
    """A failure detector, which decides when the timers of a spec's nodes try their actions.

    It cannot make a node take a step that the spec does not allow. A Python file defines it as
    `DETECTOR`. The keys of `unless`, `choose` and `resets_if` are actions that have a timer.
    """

    pulse: Callable[[dict[str, Any]], Any] | None = None
    """Computes from a node's variables what it tells its peers ten times a second."""
    unless: Mapping[str, Callable[[Snapshot, Any, Snapshot | None], bool]] = field(
        default_factory=dict
    )
    """Whether to skip an attempt, given the snapshot, the node's identity and the last snapshot."""
    choose: Mapping[str, Callable[[Snapshot, Any, tuple[Any, ...]], list[dict[str, Any]]]] = field(
        default_factory=dict
    )
    """The parameters of each attempt, given the snapshot, the identity and those of its process."""
    resets_if: Mapping[str, Callable[[str, dict[str, Any]], bool]] = field(default_factory=dict)
    """Whether a step in `resets` restarts the timer, given its name and the variables after it."""

    def __post_init__(self) -> None:
        if not all(isinstance(x, Mapping) for x in (self.unless, self.choose, self.resets_if)):
            raise TypeError("unless, choose and resets_if are dicts of functions, by action")


@contextmanager
def permitting(files: str | Path | Iterable[str | Path]) -> Iterator[None]:
    """Lets settings load these Python files. Raises UsageError."""
    paths = [Path(file) for file in ([files] if isinstance(files, str | Path) else files)]
    for path in paths:
        if not os.path.isfile(path):
            raise UsageError(f"--detector {path}: there is no such file")
    before = os.environ.get(VARIABLE, "")
    if paths:
        os.environ[VARIABLE] = os.pathsep.join([*(str(p.resolve()) for p in paths), before])
    try:
        yield
    finally:
        if paths:
            os.environ[VARIABLE] = before


def takes_detector[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Makes a function permit the files in its keyword `detector`."""

    @wraps(function)
    def permitted(*args: P.args, **keywords: P.kwargs) -> R:
        files: Any = keywords.get("detector")
        with permitting(files or ()):
            return function(*args, **keywords)

    return permitted


def check_used(files: str | Path | Iterable[str | Path], protocols: Iterable[Protocol]) -> None:
    """Raises UsageError for a file that none of these protocols has loaded."""
    used = {protocol.detector for protocol in protocols}
    for file in [files] if isinstance(files, str | Path) else files:
        if (name := Path(file).name) not in used:
            hint = f'write detector = "{name}" into the file NAME.run.toml'
            raise UsageError(f"--detector {file}: no settings name this file", hint)


def add_detector(protocol: Protocol, settings: Table, nodes: CompiledProcesses) -> Protocol:
    """The protocol with the detector that its settings name, if any. Raises UsageError."""
    name = settings.get("detector", str)
    if name is None:
        return protocol
    detector = _run_file(settings, name) if name.endswith(".py") else _import(settings, name)
    model = nodes.instance.model
    actions = {n: a for p in nodes.processes.values() for n, a in p.spontaneous.items()}
    timed = {n: dict(a.params) for n, a in actions.items() if protocol.is_timed(n)}
    timers = dict(protocol.timers)

    # An exception in a detector becomes an evaluation error, which ends the run as a spec fault.
    def guard(function: Callable[..., Any]) -> Callable[..., Any]:
        def call(*args: Any) -> Any:
            try:
                return function(*args)
            except Exception as why:
                where = next(iter(model.processes.values()))
                raise EvaluationError(where, f"the detector {name}: {_describe(why)}") from None

        return call

    for kind in ("unless", "choose", "resets_if"):
        for action, function in getattr(detector, kind).items():
            if action not in timed and settings.is_strict:
                raise settings.error("detector", f"it needs an action `{action}` with a timer")
            checked = partial(_list_choices, function, timed.get(action, {}))
            changes: dict[str, Any] = {kind: guard(checked if kind == "choose" else function)}
            timers[action] = replace(timers.get(action, protocol.default), **changes)
    pulse = detector.pulse and guard(partial(_compute_pulse, detector.pulse))
    return replace(protocol, timers=timers, pulse=pulse, detector=Path(name).name)


def _compute_pulse(pulse: Callable[[dict[str, Any]], Any], state: dict[str, Any]) -> Any:
    """Computes a pulse and passes it through msgpack, so that simulated and real nodes agree."""
    return DECODER.decode(ENCODER.encode(pulse(state)))


def _list_choices(choose: Callable[..., Any], known: Fields, *args: Any) -> list[dict[str, Any]]:
    """Calls a detector's `choose`, and raises ValueError unless its parameters fit the action."""
    choices = [dict(parameters) for parameters in choose(*args)]
    for name, value in (item for choice in choices for item in choice.items()):
        if name not in known or not _has_type(value, known[name]):
            raise ValueError(f"{name} = {value!r} fits no parameter of the action")
    return choices


def _has_type(value: Any, t: types.Type) -> bool:
    """Does a value fit a parameter? A number out of range does, as it only disables the action."""
    if isinstance(t, types.Int):
        return type(value) is int
    return value in types.values(t) if types.card(t) <= MAX_TRIED else types.is_member(value, t)


def _import(settings: Table, name: str) -> Detector:
    known = sorted(path.stem for path in BUILT_IN.glob("[a-z]*.py"))
    if name not in known:
        raise settings.error("detector", f"this is neither FILE.py nor one of {', '.join(known)}")
    detector: Detector = importlib.import_module(f"spectrace_impl.detectors.{name}").DETECTOR
    return detector


def _run_file(settings: Table, name: str) -> Detector:
    permitted = map(Path, os.environ.get(VARIABLE, "").split(os.pathsep))
    path = next((path for path in permitted if path.name == Path(name).name), None)
    if path is None:
        hint = f"pass --detector {name}, or set {VARIABLE} to its path"
        raise settings.error("detector", "Python runs only if you name it yourself", hint)
    note_file(path)
    try:
        detector = runpy.run_path(str(path)).get("DETECTOR")
    except (Exception, SystemExit) as why:
        raise UsageError(f"{path} cannot be loaded: {_describe(why)}") from None
    if not isinstance(detector, Detector):
        raise UsageError(f"{path} does not define DETECTOR = spectrace.Detector(…)")
    return detector


def _describe(error: BaseException) -> str:
    frame = traceback.extract_tb(error.__traceback__)[-1]
    return f"{type(error).__name__}: {error} ({frame.filename}:{frame.lineno})"
