"""`spectrace scenario`: are these steps possible, in this order?"""

from __future__ import annotations

import sys
from typing import Any

from spectrace.core.checking.scenario_api import scenario
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import REPORT_FLAGS, Flag
from spectrace.core.commands.printing import Printer


def _read_steps(steps: list[str]) -> list[str]:
    lines: list[str] = []
    for step in steps:
        lines += sys.stdin.read().split("\n") if step == "-" else [step]
    return lines


FLAGS = [
    Flag(
        "[STEP]...",
        "Steps as `check` prints them, `...`, `expect EXPR`, or the name of a scenario; "
        "`-` reads stdin. Default: all scenarios.",
        keyword="steps",
        kind=list[str],
        parse=_read_steps,
    ),
    *REPORT_FLAGS,
]


@derive_flags(scenario, FLAGS)
def command(printer: Printer, **keywords: Any) -> int:
    """Check whether a sequence of steps is possible, and if not, which guard blocks it.

    Exit codes: 0 possible (or as the spec expects), 1 usage, 2 error in a step or the spec, 10
    assumption fails, 12 not possible (or not as the spec expects), 20 a limit was hit or there is
    a gap.
    """
    return printer.run(lambda _: scenario(**keywords))
