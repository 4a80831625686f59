"""What differs in the rows that earlier releases have written to the store of a sweep.

A row is upgraded when it is read, so a finished store can stay read-only.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

from spectrace.core.interface.files import FILE
from spectrace.experiments.sweeps.kind import DATA, OMISSIONS, SAMPLES, SIMULATED, Row, SweepRun
from spectrace.experiments.sweeps.modules import find_lemma_file

IS_BIASED = "is_biased"


def upgrade_row(row: Row) -> Row:
    """Takes the entries that are no figures out of these, with defaults, and adds IS_BIASED."""
    figures = row["figures"]
    row[DATA] = figures.pop(DATA, {})
    row[OMISSIONS] = figures.pop(OMISSIONS, None)
    row[SAMPLES] = figures.pop(SAMPLES, None)
    return row | {IS_BIASED: _is_biased(row)}


def relocate_data(run: SweepRun, row: Row) -> dict[str, str]:
    """The hashes of a row's inputs, under the names of the files that the run would read now.

    Releases before 0.12 stored the absolute paths of networks and objects, which stay behind when a
    folder is copied. Those of the run's own settings, and beside its spec, take their place.
    """
    hashes: dict[str, str] = row.get(DATA, {})
    if run.command == "prove" and _is_older(row, 12) and (lemmas := find_lemma_file(run.spec)):
        return hashes | {f"{FILE}{lemmas.absolute()}": "missing"}  # they did not record it
    if not (hashes and row["command"] in SIMULATED and _is_older(row, 12)):
        return hashes
    given = {Path(x).name: x for x in run.settings.values() if isinstance(x, str)}
    relocated = {}
    for name, old in hashes.items():
        file = Path(name.removeprefix(FILE))
        beside = Path(run.spec).absolute().with_name(file.name)
        is_beside = os.path.isfile(run.spec) and os.path.isfile(beside)
        relocated[f"{FILE}{given.get(file.name) or (beside if is_beside else file)}"] = old
    return relocated


def _is_biased(row: Row) -> bool:
    """Has a release measured it whose simulations or message delays were wrong?"""
    if row["command"] in SIMULATED:
        has_faults = row["command"] == "compare" or {"faults", "network"} & row["settings"].keys()
        if has_faults:  # 0.14.0 took loss and slow nodes for overload
            return _is_older(row, 15)
        return _is_older(row, 14 if "latency_mean" in row["figures"] else 13)
    return any(name.endswith("delays") for name in row["figures"]) and _is_older(row, 11)


def _is_older(row: Row, minor_version: int) -> bool:
    release = re.match(r"spectrace 0\.(\d+)\.", row["versions"])
    return bool(release and int(release[1]) < minor_version)
