"""`drive --write-tour`: writes paths that cover a spec, for a test runner in any language.

Each file is one path from an initial state, in ITF, the JSON format for traces of Apalache and
Quint. Together they take every transition, which makes them a tour. A path goes by a shortest way
to a state with an untaken transition, and continues while further ones are near. The tour of a
driver (strategies.py) does the same, but has to follow the choices of the code; here the files make
them all. For a graph that is too large for that, the files can be random walks instead.

The files follow `quint run --mbt`: a state names the action that has led to it, and has an option
for every argument of any action, its picks. After `Prepare(r1)`, the pick for its parameter is
`Some(r1)`, and those that only other actions have are `None`.

The graph comes from `spec.table` (core/models/step_table.py), which knows a state by a compact
key, and a step by the number of its label: the action with its arguments. A label is `beyond`
if its step leaves the instance's bound. A `KeyPath` is a pair of the first key and a list of edges.
"""

from __future__ import annotations

import json
import random
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import StopCause, UsageError
from spectrace.core.interface.files import OutputKind, check_output, spec_files
from spectrace.core.interface.machine import Key, list_other_requests
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, format_count
from spectrace.core.interface.runtime import TimeLimitExceeded, enforce_deadline
from spectrace.drivers.graph import MAX_INITIAL_STATES, AbstractInput, Situation, list_starts
from spectrace.drivers.models.machine import DrivenModel, KeyPath
from spectrace.drivers.models.tla import DrivenTla
from spectrace.drivers.replay import ACTION, PICKS, convert_units, encode_step, list_keys
from spectrace.drivers.result import DriveResult
from spectrace.drivers.runner import DriveOptions, Stopwatch
from spectrace.drivers.strategies import MAX_NEARBY, Walker

NONE = {"tag": "None", "value": {"#tup": []}}
OUT_OF_TIME = "the time limit was reached before the tour was planned"
FILE_NAME = re.compile(r"tour_\d{6}\.itf\.json")

Edge = tuple[int, Key]  # the number of a label, and the key of the next state


@dataclass(repr=False)
class WrittenTour(DriveResult):
    """The result of `drive` with `write_tour`. Its verdict is "done", since it tests no code."""

    folder: Path = Path()
    files: list[Path] = field(default_factory=list)
    omitted: str = ""
    """What a driver would test beyond the transitions."""

    def _format(self, verbose: bool) -> list[str]:
        size = f"{format_count(len(self.files), 'file')} with {format_count(self.steps, 'step')}"
        omitted = f"left out: {self.omitted}; to test these, drive the code as a program"
        details = [self._describe_transitions(), omitted, *self.format_not_checked(verbose)]
        return [self.title, f"wrote {size} to {self.folder}", *(f"  {x}" for x in details)]

    def data(self) -> dict[str, Any]:
        return {**super().data(), "files": list(map(str, self.files)), "left_out": self.omitted}


def _expand(spec: DrivenModel, key: Key, limit: int) -> list[Edge]:
    """The edges of a state within the bound. Raises UsageError if it has more than `limit`."""
    if spec.has_more_successors(key, limit):
        text = f"{spec.title} has more than {limit:,} transitions from one state"
        raise UsageError(text, "choose a smaller instance, or raise --max-transitions")
    return [edge for edge in spec.table.expand(key) if not spec.table.labels[edge[0]].beyond]


class RandomPaths:
    """Random walks of `options.steps` steps in all. It has the members of a `Tour`."""

    size = None

    def __init__(self, spec: DrivenModel, options: DriveOptions) -> None:
        self.spec = spec
        self.options = options
        self.edges: dict[Key, list[Edge]] = {}
        self._paths: list[KeyPath] = []
        rng = random.Random(options.seed)
        starts = list_starts(spec)
        left = options.steps
        while left > 0:
            first = rng.choice(starts)
            edges = list(self._walk(first, Walker(rng, min(left, options.depth))))
            self._paths.append((first, edges))
            left -= max(1, len(edges))

    def _walk(self, key: Key, walker: Walker) -> Iterator[Edge]:
        spec = self.spec
        while True:
            if key not in self.edges:
                self.edges[key] = _expand(spec, key, self.options.max_transitions)
            inputs = {
                AbstractInput(None, (), "", spec.find_signature(e[0])): e for e in self.edges[key]
            }
            chosen = walker(Situation((), tuple(inputs), False, {}), False)
            if chosen is None:
                return
            yield inputs[chosen]
            _, key = inputs[chosen]

    def list_paths(self, depth: int) -> Iterator[KeyPath]:
        return iter(self._paths)


class Tour:
    """The whole graph of a spec within its bound. Raises UsageError if it is too large."""

    def __init__(self, spec: DrivenModel, max_transitions: int, stopwatch: Stopwatch) -> None:
        self.edges: dict[Key, list[Edge]] = {}
        self.size = 0
        queue = list_starts(spec, max(max_transitions, MAX_INITIAL_STATES))
        # For each state, the state and the label before it on a shortest way; None at the start.
        self._parents: dict[Key, tuple[Key, int] | None] = dict.fromkeys(queue)
        for key in queue:
            self.edges[key] = _expand(spec, key, max_transitions)
            self.size += len(self.edges[key])
            if self.size > max_transitions:
                text = f"{spec.title} has more than {max_transitions:,} transitions"
                hint = "--no-tour writes random walks instead; or raise --max-transitions"
                raise UsageError(text, hint)
            if stopwatch.has_run_out():
                raise UsageError(OUT_OF_TIME)
            for number, target in self.edges[key]:
                if target not in self._parents:
                    self._parents[target] = key, number
                    queue.append(target)
        # The edges that no path has yet, reversed so that `pop` gives them in order.
        self.untaken = {key: edges[::-1] for key, edges in self.edges.items()}

    def list_paths(self, depth: int) -> Iterator[KeyPath]:
        """Yields paths that together take all edges, and removes these from `untaken` as it goes.

        A path is longer than `depth` only if it needs that to reach a distant edge.
        """
        for key in self.edges:  # the nearest first
            if self._parents[key] is None and not self.untaken[key]:
                yield key, []  # every initial state begins a path
            while self.untaken[key]:
                first, path = self._find_shortest_way(key)
                path.append(self.untaken[key].pop())
                while way := self._take_nearby(path[-1][1], depth - len(path)):
                    path += way
                yield first, path

    def _find_shortest_way(self, key: Key) -> tuple[Key, list[Edge]]:
        edges = []
        while parent := self._parents[key]:
            edges.append((parent[1], key))
            key = parent[0]
        return key, edges[::-1]

    def _take_nearby(self, start: Key, length: int) -> list[Edge]:
        """Returns a way of at most `length` edges that ends with an untaken one, and takes that.

        It searches about MAX_NEARBY states breadth first, and returns [] if they have no such edge.
        """
        ways: dict[Key, list[Edge]] = {start: []}
        queue = [start]
        for visited, key in enumerate(queue):
            if visited > MAX_NEARBY or len(ways[key]) >= length:
                break
            if self.untaken[key]:
                return [*ways[key], self.untaken[key].pop()]
            for number, target in self.edges[key]:
                if target not in ways:
                    ways[target] = [*ways[key], (number, target)]
                    queue.append(target)
        return []


class TourEncoder:
    """Converts the paths of a tour to ITF. Each state and each step is encoded only once."""

    def __init__(self, spec: DrivenModel, tour: Tour | RandomPaths) -> None:
        numbers = {number for edges in tour.edges.values() for number, _ in edges}
        # For each label, this has the name of its action and its picks in ITF.
        steps = {number: encode_step(spec, number) for number in numbers}
        no_picks = dict.fromkeys(sorted({n for _, picks in steps.values() for n in picks}), NONE)
        self._title = spec.title
        self.ambiguous: set[str] = set()
        """The actions that lead from one state to several, although they have the same picks."""
        texts = {number: json.dumps(step) for number, step in steps.items()}
        for edges in tour.edges.values():
            targets: dict[str, Key] = {}
            for number, target in edges:
                if targets.setdefault(texts[number], target) != target:
                    self.ambiguous.add(steps[number][0])
        self._start = {ACTION: "init", PICKS: no_picks}
        self._steps = {
            number: {ACTION: name, PICKS: no_picks | picks}
            for number, (name, picks) in steps.items()
        }
        # This gives the ITF document of a trace with only that state. The documents are cached, so
        # the changes that `unify_functions` makes in them below reach the files.
        self._encode_state = cache(
            lambda key: convert_units(spec, spec.presenter.show(spec.make_trace((key, []))).itf())
        )
        if isinstance(spec, DrivenTla):
            states = [self._encode_state(key)["states"][0] for key in tour.edges]
            for name in spec.variables:
                unify_functions([(state, name) for state in states])

    def encode(self, path: KeyPath) -> str:
        first, edges = path
        steps = [(self._start, first), *((self._steps[number], key) for number, key in edges)]
        states = [
            self._encode_state(key)["states"][0] | {"#meta": {"index": index}} | step
            for index, (step, key) in enumerate(steps)
        ]
        plain = self._encode_state(first)
        # Quint writes no lists or objects here, so a reader need not expect any.
        meta = {key: value for key, value in plain["#meta"].items() if isinstance(value, str)}
        meta["description"] = f"a part of the tour of {self._title}"
        document = {"#meta": meta, "vars": [*plain["vars"], ACTION, PICKS], "states": states}
        return json.dumps(document) + "\n"


def unify_functions(places: list[tuple[Any, Any]]) -> None:
    """Rewrites ITF values in place so that they have one form, for readers with static types.

    places: a pair (container, key) for each value `container[key]`, such as a variable in all
    states.

    In TLA+, a function on {1} is a sequence, and one on {2} is not. So a map that grows would be a
    list in some states and a `#map` in others. If any value is a `#map`, the lists become one too:
    `[x]` becomes `{"#map": [[{"#bigint": "1"}, x]]}`. The same is then done for their parts.
    """
    # In ITF, a sequence is a list, a record has its fields as keys, and other values have a key
    # such as "#map" or "#set". `parts` groups the places one level down that need one form in turn.
    forms = {key for x, at in places if isinstance(x[at], dict) for key in x[at]}
    has_records = any(not key.startswith("#") for key in forms)
    parts: dict[str, list[tuple[Any, Any]]] = defaultdict(list)
    for container, at in places:
        value = container[at]
        if isinstance(value, list) and "#map" in forms:
            value = {"#map": [[{"#bigint": str(n)}, x] for n, x in enumerate(value, 1)]}
        # The empty sequence is also the empty record.
        container[at] = {} if value == [] and has_records else value
        match value:
            case {"#map": pairs}:
                parts["#map"] += [(pair, 1) for pair in pairs]
            case {"#set": items} | (list() as items):
                parts["#items"] += [(items, n) for n in range(len(items))]
            case dict():
                for field_name in value:
                    parts[field_name].append((value, field_name))
    for inner in parts.values():
        unify_functions(inner)


def write_files(
    spec: DrivenModel, folder: Path, options: DriveOptions, started: float
) -> WrittenTour:
    """Replaces the tour in a folder, and returns what it covers. Raises UsageError."""
    earlier = _list_earlier_files(folder)
    result = WrittenTour("done", spec.title, "the tour", options.seed, spec.coverage, folder=folder)
    stopwatch = Stopwatch(result.seconds, started, options.time_limit)
    try:
        with enforce_deadline(stopwatch.end):  # a single state may take any time
            tour = (
                Tour(spec, options.max_transitions, stopwatch)
                if options.tour
                else RandomPaths(spec, options)
            )
            encoder = TourEncoder(spec, tour)
    except TimeLimitExceeded:
        raise UsageError(OUT_OF_TIME) from None
    _clear_folder(folder, earlier)
    written: set[tuple[Key, int]] = set()  # each transition, as its source and its label
    for path in tour.list_paths(options.depth):
        written.update(zip(list_keys(path), (number for number, _ in path[1])))
        result.behaviours += 1
        result.steps += len(path[1])
        result.files.append(folder / f"tour_{result.behaviours:06}.itf.json")
        spec_files.write(result.files[-1], encoder.encode(path), OutputKind.TOUR, verbatim=True)
        if stopwatch.has_run_out():
            result.provisional, result.stopped_by = "inconclusive", StopCause.TIME
            break
    for key, number in written:
        spec.record(key, number)
    taken = {spec.find_signature(number) for _, number in written}
    result.transitions_taken = len(written)
    result.transitions = tour.size
    result.coverage = spec.coverage
    for signature in spec.actions:
        if signature not in taken and not signature.is_switched_off:
            remedy = "choose an instance that reaches it"
            result.add_not_checked(
                NotChecked(
                    Unchecked.ACTION,
                    signature.name,
                    "in no file",
                    remedy,
                    Weight.REMARK,
                    Cause.UNUSED,
                )
            )
    for name in sorted(encoder.ambiguous):
        reason = "it makes a choice that only the next state shows"
        remedy = "make that choice a parameter of the action"
        result.add_not_checked(
            NotChecked(Unchecked.ACTION, name, reason, remedy, Weight.REMARK, Cause.UNSUPPORTED)
        )
    result.omitted = _describe_omitted(spec)
    stopwatch.end_phase("search")
    return result


def _describe_omitted(spec: DrivenModel) -> str:
    """The files have only steps that the spec allows, and nothing of its settings."""
    parts = ["calls that the spec refuses", "timers that fire late"]
    if any(signature.kind == "handler" for signature in spec.actions):
        parts.append("stale and early messages")
    if any(list_other_requests(spec.source, (), "")):
        parts.append("the replies that the settings declare")
    return ", ".join(parts)


def _list_earlier_files(folder: Path) -> list[Path]:
    """The files of an earlier tour. Raises UsageError if another file has such a name."""
    files = sorted(file for file in folder.glob("tour_*") if FILE_NAME.fullmatch(file.name))
    for file in files:
        check_output(file, OutputKind.TOUR)
    return files


def _clear_folder(folder: Path, earlier: list[Path]) -> None:
    """Removes the files of an earlier tour, which a test runner would replay, too."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for file in earlier:
            file.unlink()
    except OSError as error:
        raise UsageError(f"cannot write into {folder}: {error.strerror}") from None
