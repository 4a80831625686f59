"""Compares the speed of `spectrace simulate` with TLC's `-simulate` on the exported module.

    python benchmarks/walks.py [two_phase_commit] [raft] [paxos]
    python benchmarks/walks.py --public FOLDER [--scale 0.2] [MODEL ...]

Both use one thread, take walks of at most 50 steps, and check all invariants in every state.

With `--public`, it compares `spectrace tlc` with TLC on simulation models with chance or registers.
FOLDER has checkouts of tlaplus/Examples, GerardoGran/dualtor-tla-verification,
Vanlightly/formal-methods-playground and heidihoward/pbft-tlaplus. TLA2TOOLS_JAR must name a current
TLC, with CommunityModules.jar beside it. The copies that are run start no other programs.
"""

from __future__ import annotations

import argparse
import os
import re
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from measuring import measure
from tools import (
    SERIAL_GC,
    export_tla,
    find_tlc_jar,
    make_java_command,
    spectrace_command,
    tlc_command,
)

import spectrace

DEPTH = 50


class PublicModel(NamedTuple):
    module: str
    flags: str
    walks: int  # for about 10 s of TLC; spectrace takes ten times as many


EXAMPLES = "Examples/specifications"
TALK = "formal-methods-playground/tla/tlaplus-conf"
PUBLIC = {
    "ewd998": PublicModel(
        f"{EXAMPLES}/ewd998/EWD998_opts",
        "-config EWD998_opts.tla -deadlock -depth -1 -generate",
        600,
    ),
    "dualtor": PublicModel("dualtor-tla-verification/dualtor_stats", "-depth 10000 -generate", 30),
    "rabbitmq": PublicModel(
        f"{TALK}/rabbitmq/RebalancingClientsWithStats",
        "-config ConfigConcurrentStart -deadlock -depth -1 -generate",
        10,
    ),
    "kafka": PublicModel(
        f"{TALK}/kafka/KafkaRebalancingProtocol3",
        "-config KafkaRebalancingProtocol3Sim -deadlock -depth 1000 -generate",
        20,
    ),
    "swim": PublicModel(
        f"{TALK}/swim/swim_stats_single_config",
        "-config swim_stats_single_config_sim_dead -deadlock -depth 1000 -generate",
        100,
    ),
    "pbft": PublicModel("pbft-tlaplus/MCpbft", "-depth 30 -simulate", 20),
}
EDITS = {
    "IOExec(": "LET Skip(words) == [exitValue |-> 0] IN Skip(",
    "POSTCONDITION \n    PostCondition": "",  # that of dualtor only starts a program
    # Otherwise ewd998 has 43 million initial states, and fails in a walk without messages.
    "RandomSubset(1000,": "RandomSubset(20,",
    ".behavior.actions": ".behavior.actions @@ [SendMsgOpts |-> 0, RecvMsg |-> 0]",
}
ENVIRONMENT = {"N": "43", "F": "{}", "Out": "out.csv"}  # of ewd998


def measure_spectrace(spec: str, walks: int) -> float:
    """Returns the steps per CPU second, excluding start-up and compilation."""
    instance = spectrace.bind(spec)
    spectrace.simulate(instance, traces=walks, depth=DEPTH, seed=1)  # caches the optimised code
    start = time.process_time()
    result = spectrace.simulate(instance, traces=walks, depth=DEPTH, seed=2)
    return result.steps / (time.process_time() - start)


def run_tlc(spec: str, walks: int, folder: Path) -> tuple[int, float]:
    """Returns the number of states that TLC visited, and its CPU seconds."""
    flags = ["-seed", "1", "-depth", str(DEPTH), "-simulate", f"num={walks}"]
    run = measure([*tlc_command(folder), *flags, spec], folder)
    counts = re.findall(r"([\d,]+) states (?:checked|generated)", run.stdout)
    if not counts:
        sys.exit(f"TLC reported no state count for {spec}:\n{(run.stdout + run.stderr)[-1000:]}")
    return max(int(count.replace(",", "")) for count in counts), run.cpu


def measure_tlc(spec: str, walks: int) -> float:
    """Returns the states per CPU second, excluding start-up: the cost of a single walk."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        export_tla(spec, [], folder)
        startup_states, startup_cpu = run_tlc(spec, 1, folder)
        states, cpu = run_tlc(spec, walks, folder)
    return (states - startup_states) / (cpu - startup_cpu)


def copy_model(module: Path, folder: Path) -> None:
    """The copy writes its tables into its own folder, and skips `IOExec`."""
    for file in [*module.parent.glob("*.tla"), *module.parent.glob("*.cfg")]:
        text = file.read_text()
        for old, new in EDITS.items():
            text = text.replace(old, new)
        (folder / file.name).write_text(re.sub(r'"[^"\s]*/(\w+\.csv)"', r'"\1"', text))


def measure_rate(command: list[str], model: PublicModel, walks: int, folder: Path) -> float:
    """Returns the generated states per CPU second, excluding the cost of a single walk."""
    results = []
    for number in (1, walks):
        words = ["-seed", "1", *model.flags.split(), f"num={number}", Path(model.module).name]
        run = measure([*command, *words], folder)
        count = re.search(r"number of states generated: (\d+)", run.stdout)
        if run.exit_code or not count:
            sys.exit(f"{command[0]} failed on {model.module}:\n{(run.stdout + run.stderr)[-1000:]}")
        results.append((int(count[1]), run.cpu))
    (startup_states, startup_cpu), (states, cpu) = results
    return (states - startup_states) / (cpu - startup_cpu)


def compare_public(checkouts: Path, names: list[str], scale: float) -> None:
    os.environ.update(ENVIRONMENT)
    print(f"{'model':<20}{'spectrace, states/s':>20}{'TLC, states/s':>16}{'ratio':>8}")
    for name in names:
        model = PUBLIC[name]
        walks = max(2, round(scale * model.walks))
        with tempfile.TemporaryDirectory() as path:
            folder = Path(path)
            copy_model(checkouts / model.module, folder)
            jars = str(find_tlc_jar(folder).with_name("*"))
            tlc = make_java_command(jars, folder, SERIAL_GC)
            rate = measure_rate([*spectrace_command(), "tlc"], model, 10 * walks, folder)
            tlc_rate = measure_rate(tlc, model, walks, folder)
        print(f"{name:<20}{rate:>20,.0f}{tlc_rate:>16,.0f}{rate / tlc_rate:>8.1f}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*")
    parser.add_argument("--public", type=Path)
    parser.add_argument("--scale", type=float, default=1.0)
    arguments = parser.parse_args()
    if arguments.public:
        compare_public(arguments.public, arguments.names or list(PUBLIC), arguments.scale)
        return
    print(f"{'spec':<20}{'spectrace, steps/s':>20}{'TLC, states/s':>16}{'ratio':>8}")
    for spec in arguments.names or ["two_phase_commit", "paxos", "raft"]:
        rate = measure_spectrace(spec, 1_000_000)
        tlc_rate = measure_tlc(spec, 1_000)
        print(f"{spec:<20}{rate:>20,.0f}{tlc_rate:>16,.0f}{rate / tlc_rate:>8.0f}")


if __name__ == "__main__":
    main()
