"""Looks for speed cliffs: raises each size of each shipped spec, and compares the cost of a state.

    python benchmarks/sizes.py [SPEC …] [--steps N] [--states N] [--all]

Each size of a spec's first instance is raised by one, several times. A cost is the CPU time of the
search for each transition, since larger instances have more of them in a state. A row is printed
where that cost jumps. The exit code is 1 if there is one.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Iterator
from typing import NamedTuple

import spectrace
from spectrace.core.base.spec_files import shipped_specs

JUMP = 3.0  # times the cost at the size before
MIN_MICROSECONDS = 1.0  # a transition that costs less is no cliff
MIN_TRANSITIONS = 2_000  # fewer only measure the start of the search
MAX_SECONDS = 40  # for one check


class Cost(NamedTuple):
    states: int
    transitions: int
    seconds: float

    @property
    def microseconds(self) -> float:
        return 1e6 * self.seconds / self.transitions


def measure_cost(spec: str, sizes: dict[str, int], states: int) -> Cost | None:
    """None if the spec does not allow these sizes."""
    try:
        result = spectrace.check(
            spec,
            sizes=sizes,
            max_states=states,
            time_limit=MAX_SECONDS,
            audit=False,
            swarm=False,
            early_liveness=False,
        )
    except spectrace.AssumptionFails:
        return None
    except spectrace.Error as error:
        print(f"{spec} {sizes}: {str(error).splitlines()[0]}", file=sys.stderr)
        return None
    if result.stopped_by == "time":
        print(f"{spec} {sizes}: out of time at {result.distinct_states} states", file=sys.stderr)
    return Cost(result.distinct_states, result.transitions, result.cpu_seconds)


def list_costs(spec: str, options: argparse.Namespace) -> Iterator[tuple[str, Cost, Cost]]:
    """Each raised size, with the cost before and after."""
    first = measure_cost(spec, {}, options.states)
    for name, size in spectrace.bind(spec).sizes.items():
        if type(size) is not int:
            continue
        before = first
        for raised in range(size + 1, size + 1 + options.steps):
            after = measure_cost(spec, {name: raised}, options.states)
            if before and after and min(before.transitions, after.transitions) >= MIN_TRANSITIONS:
                if after.microseconds >= JUMP * before.microseconds:  # it may have been disturbed
                    again = measure_cost(spec, {name: raised}, options.states) or after
                    after = min(after, again, key=lambda cost: cost.microseconds)
                yield f"{name}={raised}", before, after
            before = after or before


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("specs", nargs="*", default=list(shipped_specs()), help="default: all")
    parser.add_argument("--steps", type=int, default=4, help="how often each size is raised")
    parser.add_argument("--states", type=int, default=20_000, help="the most in one search")
    parser.add_argument("--all", action="store_true", help="also print the rows without a jump")
    options = parser.parse_args()
    print("| spec | size | µs a state | µs a transition | times the size before |")
    print("|---|---|--:|--:|--:|")
    jumps = 0
    for spec in options.specs:
        for size, before, after in list_costs(spec, options):
            ratio = after.microseconds / before.microseconds
            is_jump = ratio >= JUMP and after.microseconds >= MIN_MICROSECONDS
            jumps += is_jump
            if is_jump or options.all:
                costs = f"{1e6 * after.seconds / after.states:.1f} | {after.microseconds:.2f}"
                print(f"| {spec} | {size} | {costs} | {ratio:.1f} |", flush=True)
    return int(jumps > 0)


if __name__ == "__main__":
    sys.exit(main())
