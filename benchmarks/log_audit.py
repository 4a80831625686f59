"""Measures what the audit adds to `validate` and `linearizable --isolation`.

    python benchmarks/log_audit.py [LINES...] [--repeat N]

Each input is checked with the default audit, and with `--audit off` and no steps kept. The two
commands run at the same time, so that the load of the machine affects them alike.
"""

from __future__ import annotations

import argparse
import json
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median

from measuring import measure

import spectrace

FILES = {
    "seats.spec": """protocol seats
sort Seat
var stage: map Seat -> 0..3 = {s: 0 for s in Seat}
action Advance(s: Seat)
    stage[s] += 1
invariant SoldOnce: forall s: Seat. stage[s] < 3
""",
    "Seats.tla": r"""---- MODULE Seats ----
EXTENDS Naturals
CONSTANT Seat
VARIABLE stage
Init == stage = [s \in Seat |-> 0]
Advance(s) == stage' = [stage EXCEPT ![s] = @ + 1]
Next == \E s \in Seat : Advance(s)
SoldOnce == stage \in [Seat -> 0..3] /\ \A s \in Seat : stage[s] < 3
====
""",
    "Seats.cfg": "CONSTANT Seat = {} INIT Init NEXT Next INVARIANT SoldOnce",
    "binding.toml": 'sizes.Seat = { from = "seat" }\nevent = [{ do = "Advance(s = seat)" }]',
}
PROGRAM = """
import sys
from spectrace.cli import main
if sys.argv[1] == "validate" and sys.argv[-1] == "off":
    from spectrace.logs.validation.validate import TrailKeeper
    TrailKeeper.__init__ = TrailKeeper.shorten = lambda *_: None
main()
"""
COMMANDS = [
    "validate seats.spec log",
    "validate Seats.tla log",
    "validate paxos record",
    "linearizable history --isolation si",
]


def write_inputs(folder: Path, count: int) -> None:
    seats = (json.dumps({"seat": f"s{n // 2}"}) for n in range(count))
    (folder / "log").write_text("\n".join(seats))
    with (folder / "history").open("w") as file:
        for n in range(count):
            value = [["r", n % 50, n - 50 if n >= 50 else None], ["w", n % 50, n]]
            print(json.dumps({"process": 0, "type": "ok", "f": "txn", "value": value}), file=file)
    record = folder / "record"
    spectrace.run("paxos", duration=count / 30, record=record, check=False)
    lines = record.read_text().splitlines(keepends=True)
    assert len(lines) >= count
    record.write_text("".join(lines[:count]))


def time_both(folder: Path, command: str) -> list[float]:
    def time_one(audit: str) -> float:
        run = measure([sys.executable, "-c", PROGRAM, *command.split(), "--audit", audit], folder)
        if run.exit_code:
            sys.exit(f"the input was not accepted:\n{run.stdout}{run.stderr}")
        return run.cpu

    with ThreadPoolExecutor() as pool:
        return list(pool.map(time_one, ["on", "off"]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("lines", nargs="*", type=int, default=[10_000])
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for file, text in FILES.items():
            (folder / file).write_text(text)
        for count in options.lines:
            write_inputs(folder, count)
            for command in COMMANDS:
                pairs = [time_both(folder, command) for _ in range(options.repeat)]
                seconds = median(audited for audited, _ in pairs)
                ratios = [audited / plain for audited, plain in pairs]
                costs = f"{seconds:.1f} s | {median(ratios):.2f} | {max(ratios):.2f}"
                print(f"| `{command}` | {count:,} | {costs} |", flush=True)


if __name__ == "__main__":
    main()
