"""The shape of `--json`: every documented key of `check` with its type, and one object on stdout
for `test`, `simulate`, `show`, `export` and `new`.
"""

from __future__ import annotations

from typing import Any

import msgspec
import pytest


class Seconds(msgspec.Struct, forbid_unknown_fields=True):
    compile: float
    explore: float
    total: float


class Audit(msgspec.Struct, forbid_unknown_fields=True):
    states: int
    depth: int
    walks: int
    sampled: int
    complete: bool
    liveness: bool
    stopped_by: str | None
    spliced: int
    rechecked: int


class Check(msgspec.Struct, forbid_unknown_fields=True):
    """Exactly what `check --json` prints."""

    spec: str
    file: str
    instance: str
    sizes: dict[str, int | bool | str]
    verdict: str
    property: str | None
    message: str
    place: str | None
    distinct_states: int
    transitions: int
    depth: int
    exhaustive: bool
    cut: int
    excluded: int
    beyond_bound: str | None
    bound: str | None
    view: str | None
    needed: dict[str, int | list[int]]
    faults: list[str]
    assumptions: list[str]
    symmetry: bool
    symmetric_sorts: list[str]
    reduced: bool
    safety: dict[str, object] | None
    obstacles: list[str]
    advice: str
    hint: str | None
    deadlock_checked: bool
    stopped_by: str | None
    limits: dict[str, float]
    engine: str
    threads: int
    seconds: Seconds
    cpu_seconds: float
    phase_seconds: dict[str, dict[str, float]]
    states_per_second: float | None
    peak_memory_bytes: int
    bytes_per_state: float
    fired: dict[str, int]
    warnings: list[str]
    not_checked: list[dict[str, Any]]
    switched_off: dict[str, list[str]]
    others: list[dict[str, object]]
    witnesses: dict[str, int]
    expected: dict[str, Any] | None
    as_expected: bool | None
    problems: list[str]
    trace: list[dict[str, Any]] | None
    shortest: bool | None
    swarm: dict[str, Any] | None
    loop: int | None
    fairness: list[str]
    witness: list[dict[str, Any]] | None
    reason: dict[str, Any] | None
    audit: Audit | None
    internal_errors: dict[str, str]
    crosscheck: dict[str, Any] | None
    profile: dict[str, Any] | None


def read(out: str) -> Check:
    return msgspec.json.decode(out, type=Check)


SPECS = [
    "lock.spec",
    "stuck.spec",
    "counter.spec",
    "steps.spec",
    "unreachable.spec",
    "shapes.spec",
    "bounded.spec",
]


@pytest.mark.parametrize("engine", ["native", "python"])
@pytest.mark.parametrize("spec", SPECS)
def test_check(cli, spec, engine):
    data = read(cli("check", spec, "--engine", engine, "--no-symmetry", "--json").out)
    assert data.engine == engine
    assert data.verdict in ("holds", "violated", "deadlock", "spec_fault", "unknown")


@pytest.mark.slow
def test_counts(cli):
    data = read(cli("check", "two_phase_commit", "-i", "three", "--no-symmetry", "--json").out)
    assert (data.spec, data.instance, data.sizes["RM"]) == ("two_phase_commit", "three", 3)
    assert (data.verdict, data.distinct_states, data.transitions, data.depth) == (
        "holds",
        288,
        1145,
        10,
    )
    assert data.exhaustive and not data.symmetry and data.cut == 0 and data.stopped_by is None
    assert data.seconds.total >= data.seconds.explore
    assert list(data.phase_seconds)[:2] == ["start", "load"]
    assert data.seconds.total >= sum(phase["wall"] for phase in data.phase_seconds.values()) - 1e-3
    assert sum(data.fired.values()) == data.transitions
    with_symmetry = read(cli("check", "two_phase_commit", "-i", "three", "--json").out)
    assert (with_symmetry.distinct_states, with_symmetry.symmetric_sorts) == (80, ["RM"])


def test_sizes_set_on_the_command_line(cli):
    data = read(cli("check", "lock.spec", "-D", "Client=3", "-D", "careful=false", "--json").out)
    assert data.sizes == {"Client": 3, "careful": False}
    assert data.expected is None and data.as_expected is None


def test_trace(cli):
    data = read(cli("check", "lock.spec", "-i", "careless", "--json").out)
    assert (data.verdict, data.property) == ("violated", "Exclusive")
    assert data.trace is not None
    first, *steps = data.trace
    assert first["state"]["phase"] == {"alice": "idle", "bob": "idle"}
    assert [s["step"] for s in steps] == [1, 2, 3, 4, 5, 6]
    assert steps[1]["kind"] == "handler" and steps[1]["received"]["message"] == "Ask"
    assert steps[1]["sent"][0]["message"] == "Grant"
    assert set(steps[-1]["state"]["phase"].values()) == {"holding"}
    assert data.reason is not None
    assert data.reason["property"] == "Exclusive"
    assert sorted(v for _, v in data.reason["bindings"]) == ["alice", "bob"]


def test_deadlock_and_fault_say_why(cli):
    stuck = read(cli("check", "stuck.spec", "--json").out)
    assert stuck.reason is not None
    assert {b["action"] for b in stuck.reason["blocked"]} == {
        "First",
        "FirstThen",
        "Second",
        "SecondThen",
    }
    fault = read(cli("check", "counter.spec", "--json").out)
    assert fault.reason is not None
    assert (fault.place, fault.reason["line"]) == ("counter.spec:12", 12)
    assert fault.reason["values"]["n + by"] == "4"


def test_witness(cli):
    data = read(cli("check", "lock.spec", "--witness", "Held", "--json").out)
    assert data.witnesses == {"Held": 3}
    assert data.witness is not None and len(data.witness) == 4
    assert "holding" in data.witness[-1]["state"]["phase"].values()


def test_main_keys_of_test_simulate_show_export_and_new(cli, tmp_path):
    """Each command prints one object, and nothing else."""
    itf = tmp_path / "t.itf.json"
    commands: list[tuple[list[Any], set[str]]] = [
        (["test", "lock.spec"], {"ok", "instances", "seconds"}),
        (
            ["simulate", "lock.spec", "--traces", 2, "--seed", 1],
            {"verdict", "seed", "traces", "steps", "files"},
        ),
        (["show", "lock.spec"], {"spec", "processes", "messages", "sends", "instances"}),
        (["export", "lock.spec", "--to", "itf", "-o", itf], {"format", "written"}),
        (["export", "stuck.spec", "--to", "dot"], {"format", "files"}),
        (["show", itf], {"file", "states"}),
        (["new", tmp_path / "fresh"], {"file"}),
    ]
    for args, keys in commands:
        outcome = cli(*args, "--json")
        assert outcome.code == 0, outcome
        assert keys <= outcome.json.keys(), args
        assert outcome.err == ""
