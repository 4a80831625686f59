"""The audit of a proof stops the wrong `holds` of each known bug, and accepts correct ones."""

from __future__ import annotations

import shlex
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.errors import AuditError, BindError, UsageError
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model
from spectrace.proofs.lemmas import find
from spectrace.proofs.lemmas.instances import Setup
from spectrace.proofs.smt import bmc, initial, order
from spectrace.proofs.smt.template import Template
from spectrace.proofs.smt.unbounded import encoding, steps
from spectrace.proofs.smt.unbounded.terms.formula import TRUE, all_of
from spectrace.proofs.smt.unbounded.writing import Writer

pytestmark = pytest.mark.verdict
Patch = Callable[[pytest.MonkeyPatch], None]


def write(folder: Path, text: str) -> Path:
    path = folder / "sample.spec"
    path.write_text("protocol sample\n" + text)
    return path


def replacing(owner: Any, name: str, replacement: Any) -> Patch:
    return lambda monkeypatch: monkeypatch.setattr(owner, name, replacement)


def check_only_fields(writer: Writer, send: Any, path: Any, env: Any) -> Any:
    fields = writer.model.messages[send.message].payload.fields
    here = writer._here(path)
    return all_of(
        here.expression_fits(t, a, env) for a, (_, t) in zip(send.args, fields, strict=True)
    )


def read_everything_again(finder: find.Finder) -> Any:
    source = finder.model.source
    return load_model(Source(source.name, "\n".join([source.text, *finder.result.lemmas, ""])))


def drop_faults_of_lemmas(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(find.Finder, "_model_with_lemmas", read_everything_again)
    monkeypatch.setattr("spectrace.proofs.lemmas.find.find_violation", lambda *_: None)
    monkeypatch.setattr("spectrace.proofs.provable.search_briefly", lambda *_: (None, False))

    def list_setups(given, *_):
        """The search would notice the leak at the given size."""
        yield Setup(spectrace.bind(given.model, given.name, {"full": 2}), is_single=True)

    monkeypatch.setattr("spectrace.proofs.lemmas.rounds.list_setups", list_setups)


@dataclass(frozen=True)
class Bug:
    """A bug, a request on which it gives `holds`, and what the audit then says."""

    bring_back: Patch
    text: str
    finding: str
    options: dict[str, Any] = field(default_factory=dict)


GUEST = """
sort Person
param host: Person
var guests: set[Person] = {}
action Arrive(p: Person)
    require p != host and guests == {}
    guests += {p}
invariant Quiet: guests == {}
instance party: Person = 3
"""
WINDOW = """
param size: int
var first: 0..size in 0..size
var last: 0..size = first + 2
invariant Inside: first + 2 <= size
instance wide: size = 4
"""
TANK = """
param full: int
single process Tank
    durable level: 0..full = 0
    durable closed: bool = false
    durable sealed: bool = false
    durable leaks: bool = false
    action Fill
        require level < full
        level += 1
    action Seal
        closed := true
        sealed := true
    action Burst
        require sealed and not closed
        leaks := true
    on restart
        leaks := level == 12
invariant Tight: not leaks
instance large: full = 12
"""
RESET = """
sort Disk
process Disk
    durable blocks: seq[bool] = [true]
    var head: bool = blocks[0]
    action Format
        blocks := []
"""
LIFT = """
param top: int
type Floor = 1..top
message Call
process Floor
    action Down
        send Call to self - 1
    on Call
        pass
instance house: top = 3
"""
SHRINKS = """
var queue: seq[bool] = [true]
action Clear
    queue := []
instance one: bound queue == [] or last(queue')
"""

no_fixed_identities = replacing(order, "fixed_identities", lambda _: {})
no_initial_faults = replacing(initial, "initial_faults", lambda _: [])
any_initial_value = replacing(encoding, "has_initial_value", lambda *_: TRUE)
UNBOUNDED = {"unbounded": True}
BUGS = {
    "identity parameter, bmc": Bug(no_fixed_identities, GUEST, "Quiet is false", {"method": "bmc"}),
    "identity parameter, k-induction": Bug(
        no_fixed_identities, GUEST, "Quiet is false", {"method": "k-induction"}
    ),
    "initial value": Bug(no_initial_faults, WINDOW, "`last` has no initial value"),
    "initial value, bmc": Bug(
        no_initial_faults, WINDOW, "`last` has no initial value", {"method": "bmc"}
    ),
    "initial value, any size": Bug(
        any_initial_value, WINDOW, "`last` has no initial value", UNBOUNDED
    ),
    "initial value at another size": Bug(
        any_initial_value,
        "param size: int\nvar x: 0..size = 1\ninvariant Some: size > 0\ninstance wide: size = 4\n",
        "`x` has no initial value.*size = 0",
        UNBOUNDED,
    ),
    "faults of found lemmas": Bug(
        drop_faults_of_lemmas,
        TANK,
        "Tight is false",
        {"find_lemmas": True, "faults": "crash(Tank)"},
    ),
    "reset": Bug(
        replacing(steps, "has_initial_value", lambda *_: TRUE),
        RESET,
        "crash Disk has an evaluation error",
        {"unbounded": True, "faults": "crash(Disk)"},
    ),
    "receiver": Bug(
        replacing(Writer, "_sendable", check_only_fields),
        LIFT,
        "Down has an evaluation error",
        UNBOUNDED,
    ),
    "bound with primes": Bug(
        replacing(encoding.Encoding, "_step_bound_faults", lambda *_: []),
        SHRINKS,
        "evaluation error",
        UNBOUNDED,
    ),
}


def verdict_of(path: Path, **options: Any) -> str:
    try:
        return spectrace.prove(
            path, deadlock=False, jobs=1, **{"unbounded": False} | options
        ).verdict
    except BindError:
        return "error"


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("name", BUGS)
def test_the_audit_stops_a_wrong_holds(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    bug = BUGS[name]
    path = write(tmp_path, bug.text)
    assert verdict_of(path, **bug.options) in ("violated", "spec_fault", "error")
    bug.bring_back(monkeypatch)
    assert verdict_of(path, audit=False, **bug.options) == "holds"
    with pytest.raises(AuditError, match=bug.finding) as raised:
        verdict_of(path, **bug.options)
    assert raised.value.exit == 71


def test_the_reproducer_repeats_the_request(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    BUGS["reset"].bring_back(monkeypatch)
    path = write(tmp_path, RESET)
    with pytest.raises(AuditError) as raised:
        verdict_of(path, sizes={"Disk": 5}, unbounded=True, faults="crash(Disk) <= 2", audit="full")
    request = [
        "-i",
        "default",
        "-D",
        "Disk=5",
        "--faults",
        "crash(Disk) <= 2",
        "--unbounded",
        "--no-deadlock",
    ]
    assert shlex.split(raised.value.reproducer or "") == [
        "spectrace",
        "prove",
        str(path),
        *request,
        "--audit",
        "full",
    ]


COUNTS = "var x: 0..9 = 0\naction Up\n    require x < 9\n    x += 1\ninvariant Low: x < 4\n"


def test_a_bounded_claim_is_audited_to_its_depth(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = write(tmp_path, COUNTS)
    result = spectrace.prove(path, method="bmc", depth=3)
    audited = "  audited: the reference interpreter agrees on all 4 states within 3 steps"
    assert audited in result.verbose() and "audited" not in str(result)
    monkeypatch.setattr(bmc.Bmc, "_first", lambda *_: None)
    with pytest.raises(AuditError, match="Low is false"):
        spectrace.prove(path, method="bmc", depth=4)


def test_deadlocks_are_audited_if_they_are_claimed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = write(tmp_path, COUNTS.replace("x < 4", "x < 10"))
    assert spectrace.prove(path, deadlock=False, unbounded=False).audit.complete
    assert spectrace.prove(path, unbounded=True).audit.complete
    monkeypatch.setattr(Template, "stuck", False)
    with pytest.raises(AuditError, match="deadlock"):
        spectrace.prove(path, unbounded=False)


def test_the_audit_for_any_size_takes_the_smallest_sizes_that_are_allowed(tmp_path: Path) -> None:
    text = """
sort Node
param f: int
param rounds: int
param fast: bool = false
assume f >= 1 and len(Node) > 2 * f
assume rounds >= 20
var ready: bool = false
action Start
    ready := fast
invariant Fast: ready implies fast
instance large: Node = 9, f = 4, rounds = 50
"""
    audit = spectrace.prove(write(tmp_path, text), sizes={"fast": True}, unbounded=True).audit
    assert audit.sizes[0] == {"Node": 3, "f": 1, "rounds": 20}
    assert {"Node": 9, "f": 4, "rounds": 50} in audit.sizes
    assert all(sizes["Node"] > 2 * sizes["f"] and sizes["rounds"] >= 20 for sizes in audit.sizes)
    # without the switch there would be one
    assert audit.complete and audit.states == 2 * len(audit.sizes)


NOT_CLAIMED = {
    "a full network": (
        "network bag capacity 1\nmessage M\nprocess Node\n    action Go\n        send M\n"
        "    on M\n        pass\n"
    ),
    "an error at other sizes in what cannot be encoded": "var o: bool? = none\nterminal: len(Node) < 2 and the(o)\n",
    "a refinement": "var x: bool = false\naction Flip\n    x := true\nrefines still\n",
}


@pytest.mark.parametrize("case", NOT_CLAIMED)
def test_the_audit_ignores_what_a_proof_does_not_claim(case: str, tmp_path: Path) -> None:
    (tmp_path / "still.spec").write_text("protocol still\nvar x: bool = false\n")
    path = write(tmp_path, f"sort Node\n{NOT_CLAIMED[case]}instance two: Node = 2\n")
    result = spectrace.prove(path, unbounded=True)
    assert result.proof.verdict == "holds" and result.audit.states


@pytest.mark.slow(drafts=True)
def test_the_audit_is_reproducible_and_follows_its_budget() -> None:
    def audit(budget: Any) -> Any:
        return spectrace.prove("two_phase_commit", jobs=1, audit=budget, unbounded=False).data()[
            "audit"
        ]

    short = audit("10ms")
    assert short == audit(0.01) and short["walks"] and not short["complete"]
    whole = audit("full")
    assert whole["complete"] and whole["states"] == 288 > short["states"]
    assert audit("off") is None
    with pytest.raises(UsageError, match="--audit"):
        audit("sometimes")


def test_a_broadcast_is_encoded_for_the_identities_only(tmp_path: Path) -> None:
    text = """network bag
type Node = 0..1
message Ping
single process Sender
    var pings: 0..3 = 0
    action Go
        require pings == 0
        pings += 1
        send Ping
process Node
    on Ping
        pass
"""
    result = spectrace.prove(write(tmp_path, text), unbounded=True, deadlock=False)
    assert result.verdict == "holds"
