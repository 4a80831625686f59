"""`spectrace weaken`: which small changes of a spec does no property notice?

This is the command line of mutation testing, which ../mutants/ implements. `derive_flags` takes the
options from the signature of the library function `weaken`; FLAGS adds to them or rewords their
help.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.interface.commands import (
    SHARED,
    Flag,
    Printer,
    derive_flags,
    reword,
    split_commas,
)
from spectrace.experiments.mutants.api import weaken
from spectrace.experiments.mutants.changes import KINDS

FLAGS = [
    Flag("--all-instances", "Judge each change by every instance, as `test` does."),
    Flag("--no-counts", "With --all-instances: ignore the declared counts."),
    Flag("--kinds LIST", "Kinds of changes to try.", parse=split_commas, default=",".join(KINDS)),
    reword("max_states", "Stop each changed instance at N states."),
    reword("verbose", "Also print defaults, and every unnoticed change."),
    SHARED["brief"],
]


@derive_flags(weaken, FLAGS)
def command(printer: Printer, spec: str, **keywords: Any) -> int:
    """Change a spec in small ways, and list the changes that no property notices.

    A change drops a `require`, an assignment or a send, shifts or reverses a comparison, swaps
    `min` and `max`, or shrinks a quorum by one. In TLA+ and PlusCal, it drops or negates a guard,
    changes a comparison, or leaves a variable unchanged. Changes that affect no reachable state or
    step do not count.

    Exit codes: 0 done; 1 usage, or the instance does not hold; 2 error in the spec; 10 assumption
    fails; 20 a limit was hit before the last change, or --strict fails; 130 interrupted.
    """
    from spectrace.experiments.sweeps.progress import ProgressBar

    with ProgressBar(spec) as bar:
        result = weaken(spec, **keywords, progress=bar)
    return printer.print(result)
