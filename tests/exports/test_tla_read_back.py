"""Every shipped instance is exported as TLA+, read back, and explored again.

The two searches share neither the front end, nor the values, nor the code generator. A large
instance is compared on its first levels. The instances of two specs are slow tests, and
all others are long.
"""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

import pytest
from judgements import ANY_GAP, passes_despite
from shipped import load
from tiers import long

import spectrace
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.engines.results import Limits, Result
from spectrace.core.report.export import Exporter
from spectrace.core.spec.typed.instance import Instance

MAX_STATES = int(os.environ.get("SPECTRACE_READ_BACK", "10000"))
SECONDS = 60  # then the test is skipped
ALWAYS_COMPARED = {"peterson", "two_phase_commit"}


def list_cases() -> list[object]:
    cases = []
    for spec in shipped_specs():
        for name, declaration in load(spec).instances.items():
            is_quick = spec in ALWAYS_COMPARED and not declaration.slow
            cases.append((spec, name) if is_quick else long(spec, name))
    return cases


def write_module(instance: Instance, folder: Path) -> Path:
    exporter = Exporter(instance, symmetry=False, deadlock=True)
    module, config = exporter.text()
    name = module.split("MODULE", 1)[1].split()[0]
    for other, text in {name: module, **exporter.abstract()}.items():
        (folder / f"{other}.tla").write_text(text, encoding="utf-8")
    (folder / f"{name}.cfg").write_text(config, encoding="utf-8")
    return folder / f"{name}.tla"


def explore(instance: Instance) -> Result:
    return spectrace.explore(instance, Limits(max_states=MAX_STATES), symmetry=False, audit=False)


@pytest.mark.slow
@pytest.mark.parametrize(("spec", "name"), list_cases())
def test_the_exported_instance_has_the_same_states(spec: str, name: str, tmp_path: Path) -> None:
    instance = spectrace.bind(spec, name)
    # TLA+ has no counterpart of these.
    instance = replace(
        instance,
        scenarios=(),
        properties=tuple(p for p in instance.properties if p.kind != "reachable"),
        temporal=tuple(t for t in instance.temporal if t.kind != "recoverable"),
    )
    ours = explore(instance)
    # The states of the last level are checked one step further, so one more must be finished.
    depth = max(0, len(ours.levels) - 2) if ours.stopped_by == "states" else None
    module = write_module(instance, tmp_path)
    read = spectrace.check(module, max_depth=depth, time_limit=SECONDS, early_liveness=False)
    if {ours.stopped_by, read.stopped_by} & {"time", "memory", "size"}:
        pytest.skip("out of time or memory")

    if depth is not None:
        assert read.stopped_by == "depth", str(read)
        assert read.distinct_states == sum(ours.levels[: depth + 1])
    elif ours.stopped_by == "bound":  # we give no verdict on liveness there
        assert read.distinct_states == ours.distinct_states
    elif passes_despite(ours, ANY_GAP):
        assert passes_despite(read, ANY_GAP), str(read)
        assert (read.distinct_states, read.depth) == (ours.distinct_states, ours.depth)
    else:
        assert read.trace is not None and ours.trace is not None, str(read)
        assert (read.trace.loop is None) == (ours.trace.loop is None)
        if ours.trace.loop is None:
            # A fault is a further step in the module, and a level may have several failures.
            is_invariant = ours.verdict == "violated" and read.property == ours.property
            lengths = [len(ours.trace)] if is_invariant else [len(ours.trace), len(ours.trace) + 1]
            assert len(read.trace) in lengths
