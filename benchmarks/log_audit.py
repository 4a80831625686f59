"""Measures what the audit adds to `validate`, and how its time grows with the ids of a log.

    python benchmarks/log_audit.py [LINES...] [--repeat N]

Each log has two lines for each id. It is validated with the default audit and with `--audit off`.
"""

from __future__ import annotations

import argparse
import json
import sys
import tempfile
from pathlib import Path
from statistics import median

from measuring import measure
from tools import spectrace_command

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


def time_validation(folder: Path, spec: str, audit: str) -> float:
    run = measure([*spectrace_command(), "validate", spec, "log", "--audit", audit], folder)
    if run.exit_code:
        sys.exit(f"the log was not accepted:\n{run.stdout}{run.stderr}")
    return run.cpu


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("lines", nargs="*", type=int, default=[5_000, 50_000])
    parser.add_argument("--repeat", type=int, default=3)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for file, text in FILES.items():
            (folder / file).write_text(text)
        for count in options.lines:
            lines = (json.dumps({"seat": f"s{n // 2}"}) for n in range(count))
            (folder / "log").write_text("\n".join(lines))
            for spec in ("seats.spec", "Seats.tla"):
                pairs = [
                    (time_validation(folder, spec, "on"), time_validation(folder, spec, "off"))
                    for _ in range(options.repeat)
                ]
                seconds = median(audited for audited, _ in pairs)
                ratios = [audited / plain for audited, plain in pairs]
                costs = f"{seconds:.1f} s | {median(ratios):.2f} | {max(ratios):.2f}"
                print(f"| `{spec}` | {count:,} | {costs} |", flush=True)


if __name__ == "__main__":
    main()
