"""Measures a spec for `spectrace compare`, without running it as a cluster.

The metrics are its length, its states, the faults that its properties tolerate, and whether it is
proved for any size.

The tolerated faults are found by model checking an instance in which all processes may stop, and
one in which each kind of process may crash and restart `CRASHES` times. A property that breaks
there is checked again with 1, 2, … faults of a single kind of process. For example, with three
acceptors, `most={"Acceptor": 3}` and `breaks={"Acceptor": 2}` say that one may stop, but not two.

A *fault* is such a stop or crash. The verdict "spec_fault" is unrelated: it means an evaluation
error in the spec. A `Model` is the whole spec, whose `instances` declare sizes, the expected
verdict (`expect`) and the temporal properties to check (`asks`); `bind` makes an `Instance` of one.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import msgspec

from spectrace.core.interface.errors import Error
from spectrace.core.interface.loading import bind, with_faults
from spectrace.core.interface.runtime import Limits, perf_counter
from spectrace.core.interface.search import Result, explore
from spectrace.core.interface.spec import Instance, Model, types
from spectrace.experiments.sweeps.kind import format_value

EXPLORE_SECONDS = 30.0  # seconds for one exploration
TOTAL_SECONDS = 120.0  # seconds for all of them
PROOF_SECONDS = 20.0  # seconds for the proof
CRASHES = 2  # tried for each kind of process. Unlike stops, crashes have no natural maximum


class Tolerance(msgspec.Struct):
    """The faults of one kind that properties tolerate in an instance."""

    properties: list[str]
    instance: str
    # "stop" or "crash".
    fault: str
    # How many faults were tried for each kind of process.
    most: dict[str, int]
    # For each kind of process whose faults alone break the property, the fewest that do. It is
    # empty if the properties hold, or if `together` is set.
    breaks: dict[str, int] = {}
    # Whether it takes faults of several kinds of process to break it.
    together: bool = False
    # The sizes of the instance.
    sizes: str = ""


def count_spec_lines(model: Model) -> int:
    """The number of lines of a spec, not counting instances, comments and empty lines."""
    count = 0
    in_instance = False
    for line in model.source.text.splitlines():
        if line and not line[0].isspace():
            in_instance = bool(re.match(r"instance\b", line))
        text = line.strip()
        if text and not in_instance and not text.startswith("#"):
            count += 1
    return count


def find_holding_instance(
    model: Model, liveness: str | None = None, preferred: str | None = None
) -> str | None:
    """Returns the first instance that has no `expect`, or expects to hold and is not slow.

    liveness: a property that the instance must ask for.
    preferred: an instance to prefer.
    """
    holding = [
        d
        for d in model.instances.values()
        if not d.expect or (d.expect.verdict == "holds" and not d.slow)
    ]
    holding.sort(key=lambda d: d.name != preferred)
    return next((d.name for d in holding if liveness is None or liveness in d.asks), None)


class ToleranceSearch:
    """Searches for the faults that the properties of a spec tolerate, until a deadline."""

    def __init__(self, model: Model, deadline: float, preferred: str | None = None) -> None:
        """`preferred`: the instance to use for the properties that it has."""
        self.deadline = deadline
        self.preferred = preferred
        # Drop the faults that the instances declare, since each search adds its own, and the
        # refinements, which are not measured.
        self.model = replace(
            model,
            instances={n: replace(d, faults=()) for n, d in model.instances.items()},
            refinements=(),
        )

    def run(self) -> Iterator[Tolerance]:
        model = self.model
        # A temporal property that an instance asks for by name is checked in such an instance, and
        # only with stops. All other properties share one instance.
        on_request = {name for d in model.instances.values() for name in d.asks}
        instance_for = {
            t.name: find_holding_instance(model, t.name, self.preferred)
            for t in model.temporal
            if t.name in on_request
        }
        always = [p.name for p in model.properties if p.kind in ("invariant", "step")]
        always += [t.name for t in model.temporal if t.name not in instance_for]
        if always:
            for fault in ("stop", "crash"):
                yield from self._find_tolerances(
                    bind(model, find_holding_instance(model, None, self.preferred)), fault, always
                )
        for name, instance in instance_for.items():
            if instance:
                yield from self._find_tolerances(bind(model, instance), "stop", [name])

    def _find_tolerances(
        self, instance: Instance, fault: str, names: list[str]
    ) -> Iterator[Tolerance]:
        """Yields what the properties with these names tolerate of the fault "stop" or "crash".

        It explores with the most faults and all remaining properties. A property that breaks gets
        its own `Tolerance` and is removed; those that hold at the end share one. Nothing is yielded
        for a property whose search meets a limit or an error.
        """
        most = {
            p: count_identities(instance, p) if fault == "stop" else CRASHES
            for p in self.model.processes
        }
        unchecked = list(names)
        name = instance.name
        given = self.model.instances[name].sizes if name in self.model.instances else {}
        sizes = ", ".join(
            f"{n} = {format_value(instance.sizes[n])}"
            for n in given
            if isinstance(instance.sizes[n], int)
        )
        while unchecked:
            result = self._explore(name, fault, most, unchecked)
            # The search was too large, so try it with a single crash of each kind.
            if result is None and fault == "crash" and max(most.values()) > 1:
                most = dict.fromkeys(most, 1)
                continue
            if result is None or result.verdict == "spec_fault":
                return
            if result.verdict == "holds":
                yield Tolerance(unchecked, name, fault, most, sizes=sizes)
                return
            broken = str(result.property)
            unchecked = [n for n in unchecked if n != broken]
            least = {p: self._find_least_faults(name, fault, p, n, broken) for p, n in most.items()}
            if None in least.values():  # an unfinished search shows no tolerance
                continue
            # If no kind of process breaks it alone, they do so `together`.
            breaks = {p: n for p, n in least.items() if n}
            yield Tolerance([broken], name, fault, most, breaks, not breaks, sizes)

    def _find_least_faults(
        self, instance: str, fault: str, process: str, most: int, name: str
    ) -> int | None:
        """Returns the fewest faults of one kind of process that break a property.

        The answer is 0 if `most` faults do not break it, and None after a limit or an error.
        """
        for n in range(1, most + 1):
            result = self._explore(instance, fault, {process: n}, [name])
            if result is None or result.verdict == "spec_fault":
                return None
            if result.verdict == "violated":
                return n
        return 0

    def _explore(
        self, instance: str, fault: str, budgets: dict[str, int], names: list[str]
    ) -> Result | None:
        """Explores with only these properties and fault budgets; None after a limit or an error."""
        seconds_left = self.deadline - perf_counter()
        if seconds_left <= 0:
            return None
        properties = tuple(p for p in self.model.properties if p.name in names)
        temporal = tuple(t for t in self.model.temporal if t.name in names)
        faults = ", ".join(f"{fault}({process}) <= {n}" for process, n in budgets.items())
        model = with_faults(
            replace(self.model, properties=properties, temporal=temporal), instance, faults
        )
        try:
            result = explore(
                bind(model, instance),
                Limits(time_limit=min(seconds_left, EXPLORE_SECONDS)),
                deadlock=False,
            )
        except Error:
            return None
        return None if result.verdict == "unknown" else result


def count_identities(instance: Instance, process: str) -> int:
    """How many processes of a kind there are."""
    # A `keyed` variable is a map with one entry for each process of its kind.
    keyed_type = next(
        (v.type for v in instance.vars.values() if v.process == process and v.keyed), None
    )
    return types.card(keyed_type.key) if keyed_type else 1  # type: ignore[attr-defined]


def proof_status(model: Model) -> str:
    """Is there a proof for any size?  "yes", "no", or "unknown" where the solver gave up."""
    from spectrace.proofs.api import prove

    try:
        proof = prove(model, unbounded=True, jobs=1, time_limit=PROOF_SECONDS)
    except Error:
        return "no"
    return {"holds": "yes", "unknown": "unknown"}.get(str(proof.verdict), "no")


def measure_spec(model: Model, instance: str | None = None) -> dict[str, Any]:
    """Returns the figures of a spec, by the names that figures.py gives them.

    They are "lines", "proof", "tolerates" (a list of `Tolerance` as JSON) and, if the first search
    ends with "holds", "orbits": the number of states up to symmetry.

    instance: the instance to prefer.
    """
    deadline = perf_counter() + TOTAL_SECONDS
    figures: dict[str, Any] = {"lines": count_spec_lines(model), "proof": proof_status(model)}
    first = explore(
        bind(model, find_holding_instance(model, None, instance)),
        Limits(time_limit=EXPLORE_SECONDS),
    )
    if first.verdict == "holds":
        figures["orbits"] = first.distinct_states
    tolerances = list(ToleranceSearch(model, deadline, instance).run())
    return {**figures, "tolerates": msgspec.json.encode(tolerances).decode()}


def decode_tolerances(text: str) -> list[Tolerance]:
    """Decodes the value of the figure `tolerates`."""
    return msgspec.json.decode(text, type=list[Tolerance])
