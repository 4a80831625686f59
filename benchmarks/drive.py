"""Measures `spectrace.drive`: its speed on trivial code, and its way to planted bugs.

    python benchmarks/drive.py [speed] [bugs] [--seeds N]

The bugs are those of the asyncio shard handoff in tests/drivers/. Hypothesis tests the same code in
the same run, with a `RuleBasedStateMachine` that has the spec's guards and properties.
"""

from __future__ import annotations

import argparse
import asyncio
import os
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

from measuring import measure

import spectrace
from spectrace.testing import Driver, action

sys.path.insert(0, str(Path(__file__).parent.parent / "tests" / "drivers"))

MAX_STEPS = 20_000  # after which Hypothesis gives up
REPEATS = 3

GRID = """protocol grid
type Axis = 0..3
var at: map Axis -> 0..11 = {a: 0 for a in Axis}
action Up(a: Axis)
    require at[a] < 11
    at[a] += 1
action Reset(a: Axis)
    require at[a] == 11
    at[a] := 0
action Stay
    pass
"""


def make_grid_driver(spec: Path) -> type[Driver]:
    class Grid(Driver, spec=spec):
        def setup(self) -> None:
            self.at = dict.fromkeys(range(4), 0)

        @action
        def Up(self, a: int) -> None:
            self.at[a] += 1

        @action
        def Reset(self, a: int) -> None:
            self.at[a] = 0

        @action
        def Stay(self) -> None:
            pass

        def observe(self) -> dict[str, object]:
            return {"at": self.at}

    return Grid


def measure_speed() -> None:
    with tempfile.TemporaryDirectory() as name:
        spec = Path(name, "grid.spec")
        spec.write_text(GRID)
        driver = make_grid_driver(spec)
        spectrace.drive(driver, steps=1, tour=False, saved=False)
        for title, tour in (("walks", False), ("walks and tour", True)):
            rates = []
            for seed in range(REPEATS):
                start = time.process_time()
                result = spectrace.drive(driver, seed=seed, tour=tour, saved=False)
                rates.append(result.steps / (time.process_time() - start))
            print(f"{title}: {median(rates):,.0f} steps/s")
        print(f"the graph has {result.transitions:,} transitions")

        command = [sys.executable, __file__, "--first-step", str(spec)]
        seconds: dict[str, list[float]] = {"empty cache": [], "new spec": [], "same spec": []}
        for i in range(REPEATS):
            os.environ["SPECTRACE_CACHE_DIR"] = str(Path(name, f"cache{i}"))
            spec.write_text(GRID.replace("11", "10"))
            seconds["empty cache"].append(measure(command).cpu)
            spec.write_text(GRID)
            seconds["new spec"].append(measure(command).cpu)
            seconds["same spec"].append(measure(command).cpu)
        for title, values in seconds.items():
            print(f"a process with one step, {title}: {median(values):.2f} s")


class HandMadeWorld:
    """The network and the store of the handoff, for Hypothesis."""

    def __init__(self) -> None:
        self.loop = asyncio.new_event_loop()
        self.messages: list[tuple[str, object]] = []
        self.waiting: dict[tuple[str, str], asyncio.Future[None]] = {}

    def send(self, to: str, message: object) -> None:
        self.messages.append((to, message))

    async def load(self, worker: str) -> None:
        await self.waiting.setdefault(("load", worker), self.loop.create_future())

    async def flush(self, worker: str) -> None:
        await self.waiting.setdefault(("flush", worker), self.loop.create_future())

    def run(self, function, *args) -> None:
        async def call() -> None:
            function(*args)
            for _ in range(2):
                await asyncio.sleep(0)

        self.loop.run_until_complete(call())

    def close(self) -> None:
        self.run(lambda: [future.cancel() for future in self.waiting.values()])
        self.loop.close()


def run_hypothesis(bug: str, seed: int) -> tuple[int, float] | None:
    """The steps and CPU seconds to the first failure."""
    import hypothesis
    from handoff_code import Coordinator, Worker
    from hypothesis import stateful
    from hypothesis import strategies as st

    names = ["Worker1", "Worker2"]
    steps = 0
    found = []
    start = time.process_time()

    def require(condition: bool) -> None:
        if not condition:
            found.append((steps, time.process_time() - start))
            raise AssertionError

    class Machine(stateful.RuleBasedStateMachine):
        def __init__(self) -> None:
            super().__init__()
            self.world = world = HandMadeWorld()
            self.coord = Coordinator(world, bug)
            self.workers = {name: Worker(name, world, world, bug) for name in names}
            self.may_duplicate = True

        def run(self, function, *args) -> None:
            nonlocal steps
            steps += 1
            self.world.run(function, *args)

        @stateful.precondition(lambda self: self.coord.target is None)
        @stateful.rule(data=st.data())
        def move(self, data) -> None:
            others = [name for name in names if name != self.coord.owner]
            self.run(self.coord.move, data.draw(st.sampled_from(others)))

        @stateful.precondition(lambda self: self.world.messages)
        @stateful.rule(data=st.data(), duplicate=st.booleans())
        def deliver(self, data, duplicate: bool) -> None:
            to, message = data.draw(st.sampled_from(self.world.messages))
            if duplicate and self.may_duplicate:
                self.may_duplicate = False
            else:
                self.world.messages.remove((to, message))
            self.run(self.workers.get(to, self.coord).handle, message)

        @stateful.precondition(lambda self: self.world.waiting)
        @stateful.rule(data=st.data())
        def finish(self, data) -> None:
            call = data.draw(st.sampled_from(sorted(self.world.waiting)))
            self.run(self.world.waiting.pop(call).set_result, None)

        @stateful.precondition(lambda self: self.list_busy("serving"))
        @stateful.rule()
        def write(self) -> None:
            self.run(self.list_busy("serving")[0].write, 1)

        def list_busy(self, *phases: str) -> list[Worker]:
            return [worker for worker in self.workers.values() if worker.phase in phases]

        @stateful.invariant()
        def properties(self) -> None:
            require(len(self.list_busy("loading", "serving", "flushing")) <= 1)
            require(not any(worker.writes for worker in self.list_busy("idle")))
            require(bool(self.coord.target is None or self.world.messages or self.world.waiting))
            if steps > MAX_STEPS:
                raise AssertionError

        def teardown(self) -> None:
            self.world.close()

    settings = hypothesis.settings(
        max_examples=MAX_STEPS,
        database=None,
        deadline=None,
        phases=[hypothesis.Phase.generate],
        suppress_health_check=list(hypothesis.HealthCheck),
        verbosity=hypothesis.Verbosity.quiet,
        report_multiple_bugs=False,
    )
    try:
        stateful.run_state_machine_as_test(hypothesis.seed(seed)(Machine), settings=settings)
    except AssertionError, hypothesis.errors.HypothesisException:
        return found[0] if found else None
    return None


def run_spectrace(bug: str, seed: int) -> tuple[int, float] | None:
    from handoff_code import Handoff

    start = time.process_time()
    result = spectrace.drive(Handoff, seed=seed, shrink=False, saved=False, fixtures={"bug": bug})
    return (result.steps, time.process_time() - start) if result.failure else None


def measure_bugs(seeds: int) -> None:
    from handoff_code import BUGS

    run_spectrace("no flush", 0)  # imports and compiles
    print("| bug | spectrace: found | steps | seconds | Hypothesis: found | steps | seconds |")
    for bug in BUGS:
        cells = [bug]
        for run in (run_spectrace, run_hypothesis):
            found = list(filter(None, (run(bug, seed) for seed in range(seeds))))
            cells.append(f"{len(found)}/{seeds}")
            cells.append(f"{median(steps for steps, _ in found):,.0f}" if found else "")
            cells.append(f"{median(seconds for _, seconds in found):.2f}" if found else "")
        print(f"| {' | '.join(cells)} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", default=["speed", "bugs"])
    parser.add_argument("--seeds", type=int, default=5)
    parser.add_argument("--first-step", type=Path, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if arguments.first_step:
        spectrace.drive(make_grid_driver(arguments.first_step), steps=1, tour=False, saved=False)
        return
    if "bugs" in arguments.parts:
        measure_bugs(arguments.seeds)
    if "speed" in arguments.parts:
        measure_speed()


if __name__ == "__main__":
    main()
