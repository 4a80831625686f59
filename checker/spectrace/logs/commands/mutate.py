"""`spectrace mutate`: which small changes of a log does validation notice?"""

from __future__ import annotations

from typing import Any

from spectrace.core.interface.commands import SHARED, Flag, Printer, derive_flags, reword
from spectrace.logs.api.mutate import mutate
from spectrace.logs.commands.validate import BINDING, INSTANCE
from spectrace.logs.mutation.mutants import KINDS

FLAGS = [
    Flag("LOG...", "Logs that are accepted (NDJSON, .gz too), or `-`.", "traces", list[str]),
    BINDING,
    INSTANCE,
    Flag(
        "--kinds LIST",
        "Kinds of mutants.",
        parse=lambda text: [kind.strip() for kind in text.split(",")],
        default=",".join(KINDS),
    ),
    Flag("--limit N", "At most N of each kind.", least=1),
    reword("seed", "Seed for choosing the mutants."),
    Flag("--horizon N", "Accept a mutant if N events after the change are accepted.", least=1),
    reword("jobs", "Number of processes."),
    SHARED["verbose"],
]


@derive_flags(mutate, FLAGS)
def command(printer: Printer, **keywords: Any) -> int:
    """Score a spec and a binding by how many small changes of an accepted log they reject.

    A mutant changes a field, drops or duplicates a line, or swaps two adjacent lines.

    Exit codes: 0 done, 1 usage error or a log that is not accepted, 2 error in the spec,
    10 assumption fails, 20 something was not checked.
    """
    return printer.print(mutate(**keywords))
