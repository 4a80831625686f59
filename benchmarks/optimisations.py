"""Measures how much longer a search takes without an optimisation of the machine code.

    python benchmarks/optimisations.py raft paxos --without all lanes

Times are CPU seconds of the search alone, with one thread and fully optimised code. The searches
take short turns, so that changes in the speed of the machine affect all alike. `--without nothing`
shows the noise that remains.

This does not show the gain in a first check, for which `lanes` and `filter_tables` are kept. To see
that, delete their code and time `spectrace check --threads 1 --no-swarm --rivals off`, uncached, on
`lamport_paxos -D max_ballot=3` and `raft -i four_terms -D max_term=6`.
"""

from __future__ import annotations

import argparse
import multiprocessing
import os
import signal
import time
from typing import Any
from unittest.mock import patch

import spectrace
from spectrace.core.engines.native.run import Exploration

TURN_SECONDS = 0.1
NATIVE = "spectrace.core.engines.native"
RAFT = {"spec": "raft", "instance": "four_terms"}
CASES: dict[str, dict[str, Any]] = {
    "raft": RAFT | {"sizes": {"max_term": 7}, "max_states": 800_000},
    "raft-plain": RAFT | {"sizes": {"max_term": 7}, "symmetry": False, "max_states": 1_500_000},
    "paxos": {"spec": "paxos", "sizes": {"Acceptor": 4, "proposers": 3}, "max_states": 1_500_000},
    "lamport": {"spec": "lamport_paxos", "sizes": {"max_ballot": 3}},
    "lamport-plain": {"spec": "lamport_paxos", "sizes": {"max_ballot": 3}, "symmetry": False},
    "bracha": {"spec": "bracha", "sizes": {"Value": 2}, "max_states": 500_000},
    "lamport-five": {
        "spec": "lamport_paxos",
        "sizes": {"Acceptor": 5, "max_ballot": 2},
        "symmetry": False,
        "max_states": 1_000_000,
    },
    "raft-five": RAFT | {"sizes": {"max_term": 2, "Server": 5}},
    "fast-paxos": {
        "spec": "fast_paxos",
        "sizes": {"Acceptor": 4, "rounds": 4},
        "max_states": 300_000,
    },
}
# what to replace in codegen/, in order to switch an optimisation off
SWITCHES: dict[str, dict[str, object]] = {
    "nothing": {},
    "filter_tables": {"filters.tabulate": lambda *_: None},
    "lanes": {
        "expressions.ExpressionEmitter._try_branch_free_quantifier": lambda *_: None,
        "filters.tabulate": lambda *_: None,
    },
    "moves": {
        "canonical.moves.is_movable": lambda _: False,
        "canonical.symmetry.is_movable": lambda _: False,
        "canonical.moves.is_guardable": lambda _: False,
        "canonical.symmetry.is_guardable": lambda _: False,
    },
}
SWITCHES["all"] = {name: value for switch in SWITCHES.values() for name, value in switch.items()}


def time_search(case: str, replacements: dict[str, object], results: Any) -> None:
    """Compiles, stops this process until its turn, and stores the seconds and the states."""
    search = Exploration._run_search

    def optimise_and_search(exploration: Exploration, *arguments: Any) -> Any:
        exploration.compiled.optimise()
        signal.raise_signal(signal.SIGSTOP)
        started = time.process_time()
        outcome = search(exploration, *arguments)
        results[0] += time.process_time() - started
        return outcome

    patch.object(Exploration, "_run_search", optimise_and_search).start()
    # Otherwise every variant would run the cached code of the first.
    patch(f"{NATIVE}.jit.program_cache.get_cache_key", lambda _: None).start()
    for name, value in replacements.items():
        patch(f"{NATIVE}.codegen.{name}", value).start()
    result = spectrace.check(**CASES[case], threads=1, audit=False, swarm=False, rivals="off")
    results[1] = result.distinct_states


def compare(case: str, switches: list[str]) -> None:
    context = multiprocessing.get_context("fork")
    results = []
    for variant in [{}, *(SWITCHES[name] for name in switches)]:
        results.append(context.RawArray("d", 2))
        process = context.Process(target=time_search, args=(case, variant, results[-1]))
        process.start()
        os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
    while running := context.active_children():
        for process in running:
            os.kill(process.pid, signal.SIGCONT)
            time.sleep(TURN_SECONDS)
            os.kill(process.pid, signal.SIGSTOP)

    (baseline, states), *others = results
    print(f"{case}: {states:,.0f} states in {baseline:.2f} s")
    for name, (seconds, count) in zip(switches, others, strict=True):
        assert count == states, f"{count} states without {name}"
        print(f"  without {name}: {seconds / baseline:.2f} times as long", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cases", nargs="+", choices=CASES)
    parser.add_argument("--without", nargs="+", choices=SWITCHES, default=["all"])
    options = parser.parse_args()
    for case in options.cases:
        compare(case, options.without)


if __name__ == "__main__":
    main()
