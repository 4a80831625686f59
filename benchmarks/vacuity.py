"""Measures which share of a check goes into the search for dead branches and vacuous premises.

python benchmarks/vacuity.py

Each model is checked as it is, and then with a branch and a premise that have no witness, so that
they are evaluated in every state.
"""

from __future__ import annotations

import shutil
import tempfile
import time
from pathlib import Path
from typing import Any
from unittest import mock

import spectrace
from spectrace.core.checking.tla import native, vacuity

FOLDER = Path(__file__).resolve().parent / "tla"
# the constants of each model, and a condition that is never true
MODELS = {
    "Paxos": ({"MaxBallot": "3", "Value": "{v1}"}, r'\E m \in msgs : m.type = "3a"'),
    "TwoPhaseCommit": (
        {"RM": "{r1, r2, r3, r4, r5, r6, r7, r8, r9}"},
        r'\E r \in RM : rmState[r] = "lost"',
    ),
}
PLANTED = r"""---- MODULE Planted ----
EXTENDS {name}
Never == {never}
WithBranch == IF Never THEN Next /\ Never' ELSE Next
Vacuous == (Never /\ TRUE) => Init
====
"""


def measure(title: str, module: Path, constants: dict[str, str]) -> None:
    seconds = []

    def run_timed(*arguments: Any) -> None:
        started = time.process_time()
        vacuity.check_vacuity_natively(*arguments)
        seconds.append(time.process_time() - started)

    started = time.process_time()
    with mock.patch.object(native, "check_vacuity_natively", run_timed):
        result = spectrace.check(module, sizes=constants, threads=1)
    total = time.process_time() - started
    print(
        f"{title}: {result.distinct_states:,} states, {len(result.not_checked)} entries, "
        f"{total:.1f} CPU s, of which {sum(seconds) / total:.1%} for vacuity",
        flush=True,
    )


def main() -> None:
    for name, (constants, never) in MODELS.items():
        module = FOLDER / f"{name}.tla"
        measure(name, module, constants)
        config = module.with_suffix(".cfg").read_text().replace("NEXT Next", "NEXT WithBranch")
        with tempfile.TemporaryDirectory() as folder:
            shutil.copy(module, folder)
            planted = Path(folder, "Planted.tla")
            planted.write_text(PLANTED.format(name=name, never=never))
            planted.with_suffix(".cfg").write_text(f"{config}\nINVARIANT Vacuous")
            measure(f"{name}, planted", planted, constants)


if __name__ == "__main__":
    main()
