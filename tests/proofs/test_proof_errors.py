"""Every evaluation error that `check` reports is also reported by each method of `prove`."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.errors import BindError

METHODS: dict[str, dict[str, Any]] = {
    "induction": {},
    "k-induction": {"method": "k-induction"},
    "bmc": {"method": "bmc"},
    "unbounded": {"unbounded": True},
}
# k-induction is made of the other two, so it needs no place in the quick run.
EACH_METHOD = ["induction", pytest.param("k-induction", marks=pytest.mark.slow), "bmc", "unbounded"]


def write(folder: Path, text: str) -> Path:
    (folder / "abstract.spec").write_text(
        "protocol abstract\nvar lit: bool = false\nvar level: 0..1 = 0\n"
    )
    path = folder / "sample.spec"
    path.write_text("protocol sample\n" + text)
    return path


def prove(path: Path, **options: Any) -> Any:
    """The proof alone: an audit would find these errors, too."""
    return spectrace.prove(
        path, deadlock=False, jobs=1, audit=False, **{"unbounded": False} | options
    )


BAD_STARTS = {
    "none in an earlier variable": """
var given: bool? in {none, true}
var taken: bool = the(given)
""",
    "in every initial state": """
var slots: seq[bool, 2] = []
var first: bool = slots[0]
""",
    "for one process": """
type Seat = 0..2
process Seat
    var base: 0..1 in {0, 1}
    var sum: 0..2 = base + self
""",
    "in the set of choices": """
var low: 0..3 in 0..3
var high: 0..3 in {low, low + 1}
""",
    "in the condition on a choice": """
var marks: seq[bool, 2] = [true]
var at: 0..1 in 0..1 where marks[at]
""",
    "in the condition on a chosen set": """
sort Node
var boss: Node? = none
var team: set[Node] in subsets(Node) where the(boss) in team
instance two: Node = 2
""",
    "in the condition on a chosen map": """
type Table = map bool -> 0..1
var marks: seq[bool, 2] = [true]
var table: Table in {t for t in Table if marks[t[true]]}
""",
    "in a value that cannot be encoded for any size": """
sort Node
process Node
    var friends: set[Node] in subsets(Node)
    var count: 0..1 = len(friends)
instance two: Node = 2
""",
}


@pytest.mark.parametrize("method", EACH_METHOD)
@pytest.mark.parametrize("case", BAD_STARTS)
def test_an_error_in_an_initial_value_is_reported_as_in_check(
    case: str, method: str, tmp_path: Path
) -> None:
    path = write(tmp_path, BAD_STARTS[case])
    with pytest.raises(BindError, match="has no initial value") as expected:
        spectrace.check(path, engine="python")
    with pytest.raises(BindError, match="has no initial value") as raised:
        prove(path, **METHODS[method])
    assert (raised.value.place, raised.value.exit) == (expected.value.place, 2)


@pytest.mark.parametrize("method", EACH_METHOD)
def test_a_condition_on_an_earlier_choice_protects_an_initial_value(
    method: str, tmp_path: Path
) -> None:
    text = (
        "var low: 0..3 in 0..3 where low < 3\nvar high: 0..3 = low + 1\n"
        "invariant Above: low < high\n"
    )
    assert prove(write(tmp_path, text), **METHODS[method]).verdict == "holds"


SEATS = (
    "param seats: int\nvar taken: 0..seats = 2\ninvariant Two: seats >= 2\n"
    "instance hall: seats = 5\n"
)


@pytest.mark.parametrize("find_lemmas", [False, True])
def test_an_initial_value_must_fit_at_every_size(find_lemmas: bool, tmp_path: Path) -> None:
    with pytest.raises(BindError, match="`taken` has no initial value") as raised:
        prove(write(tmp_path, SEATS), unbounded=True, find_lemmas=find_lemmas)
    assert "seats = 0" in str(raised.value.hint)
    assert prove(write(tmp_path, SEATS + "assume seats > 1\n"), unbounded=True).verdict == "holds"


@pytest.mark.verdict
def test_an_initial_value_that_fails_only_at_large_sizes_is_not_proved(tmp_path: Path) -> None:
    text = (
        "param n: int\nassume n >= 0\nvar x: 0..1000 = n\ninvariant Small: n <= 1000\n"
        "instance one: n = 1\n"
    )
    assert prove(write(tmp_path, text), unbounded=True).verdict == "unknown"


FORGETS = "var note: bool? = true\naction Forget\n    note := none\n"
CRASHES = "instance one: fault crash(Disk) <= 1\n"
FAULTS = {
    "terminal": FORGETS + "terminal: the(note)\n",
    "bound": FORGETS + "instance one: bound the(note)\n",
    "bound of steps": FORGETS + "instance one: bound the(note') == the(note)\n",
    "reachable": FORGETS + "reachable Seen: the(note)\n",
    "liveness": FORGETS + "liveness Kept: always eventually the(note)\n",
    "leads_to": FORGETS + "liveness Kept: note == true leads_to the(note)\n",
    "mapping": FORGETS + "refines abstract\n    lit = false\n    level = 0 if the(note) else 1\n",
    "range of a mapping": (
        "var n: 0..2 = 0\naction Jump\n    n := 2\nrefines abstract\n    lit = false\n"
        "    level = n\n"
    ),
    "terminal that counts": """
sort Node
var seen: set[Node] = {}
var note: bool? = none
action See(n: Node)
    seen += {n}
terminal: len(seen) == 2 and the(note)
instance two: Node = 2
""",
    "reset": """
single process Disk
    durable used: 0..2 = 0
    var next: 0..2 = used + 1
    action Fill
        used := 2
"""
    + CRASHES,
    "reset to a choice": """
single process Disk
    durable used: 0..2 = 0
    var next: 0..2 in {used, used + 1}
    action Fill
        used := 2
"""
    + CRASHES,
    "condition of a reset": """
single process Disk
    durable label: bool? = true
    var guess: bool in {true, false} where guess == the(label)
    action Wipe
        label := none
"""
    + CRASHES,
    "first condition of steps": """
single process Disk
    durable label: bool? = true
    action Wipe
        label := none
    steps boot
        if the(label)
            action Mount
                pass
"""
    + CRASHES,
    "receiver": """
type Floor = 1..2
message Call
process Floor
    action Down
        send Call to self - 1
    on Call
        pass
""",
    "receiver in a loop": """
type Floor = 1..2
message Call
process Floor
    action All
        for other in Floor
            send Call to other + 1
    on Call
        pass
""",
    "key of an assignment": """
type Key = 0..1
var used: map Key -> bool = {k: false for k in Key}
action Use(k: Key)
    used[k + 1] := true
""",
    "position of a loop": """
var cells: seq[bool, 2] = [false]
action Use
    for i in 0..1
        cells[i] := true
""",
    "item of a loop": """
var cells: seq[0..1, 2] = [0, 1]
action Raise
    for i in indices(cells)
        cells[i] := cells[i] + 1
""",
}


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("method", EACH_METHOD)
@pytest.mark.parametrize("case", FAULTS)
def test_a_spec_fault_of_check_is_found(case: str, method: str, tmp_path: Path) -> None:
    path = write(tmp_path, FAULTS[case])
    expected = spectrace.check(path, engine="python", deadlock=False)
    assert expected.verdict == "spec_fault"
    assert prove(path, **METHODS[method]).verdict == "spec_fault"


LOOP = """
var cells: seq[0..2] = [0, 1]
action Grow
    cells := cells + [0]
action Raise
    for i in indices(cells)
        if i > 0
            cells[i] := 2
"""


@pytest.mark.parametrize(
    ("claim", "verdict"),
    [("len(cells) > 0 and cells[0] == 0", "holds"), ("2 not in cells", "violated")],
)
def test_a_loop_assigns_to_positions_at_any_length(
    claim: str, verdict: str, tmp_path: Path
) -> None:
    path = write(
        tmp_path, f"{LOOP}invariant Claim: {claim}\ninstance short: bound len(cells) <= 3\n"
    )
    assert prove(path, unbounded=True).verdict == verdict


KNOWN_OF_PARAMETERS = {
    "a named range": ("param n: int\ntype Slot = 2..n", "n + 1 > 2"),
    "a field": ("param n: int\nmessage Put(at: 1..n)", "n + 1 > 1"),
    "an element": ("param n: int\nvar free: set[3..n] = {}", "n + 1 > 3"),
    "the range of a parameter": ("param n: 2..4", "n + 1 > 2 and n + 1 < 6"),
}


@pytest.mark.parametrize("case", KNOWN_OF_PARAMETERS)
def test_the_constraints_of_binding_are_assumed_for_any_size(case: str, tmp_path: Path) -> None:
    declared, claim = KNOWN_OF_PARAMETERS[case]
    text = f"{declared}\nvar on_: bool = true\ninstance one: n = 3\ninvariant Known: {claim}"
    assert prove(write(tmp_path, text + "\n"), unbounded=True).verdict == "holds"
    assert prove(write(tmp_path, text + " and n > 3\n"), unbounded=True).verdict == "violated"


@pytest.mark.slow
def test_a_false_candidate_is_no_violation_of_the_spec(tmp_path, monkeypatch):
    def keep_false_lemma(finder):
        finder.result.lemmas = ["lemma Found1: x < 2"]

    monkeypatch.setattr("spectrace.proofs.lemmas.find.Finder._search", lambda _: "it gave up")
    monkeypatch.setattr("spectrace.proofs.lemmas.find.Finder._salvage", keep_false_lemma)
    spec = tmp_path / "even.spec"
    spec.write_text(
        "protocol even\nvar x: 0..7 = 0\naction Add\n    x := (x + 2) % 8\n"
        "invariant NotFive: x != 5\n"
    )
    for unbounded in (False, True):
        result = spectrace.prove(spec, unbounded=unbounded, find_lemmas=True, jobs=1)
        assert result.exit not in (0, 12) and "Found1" not in str(result)


@pytest.mark.slow
def test_a_recursion_without_end_refutes_the_induction(tmp_path):
    spec = tmp_path / "chain.spec"
    spec.write_text(
        "protocol chain\nvar up: map 0..1 -> (0..1)? = {i: none for i in 0..1}\n"
        "def top(i: 0..1): 0..1 = i if up[i] == none else top(the(up[i]))\n"
        "action Join\n    require top(0) != top(1)\n    up[top(0)] := top(1)\nterminal: true\n"
    )
    result = spectrace.prove(spec, unbounded=False)
    assert result.exit == 15 and "calls itself without" in str(result)
