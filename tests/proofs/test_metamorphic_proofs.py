"""Changes one item of a random spec, and compares `prove` with `check`."""

from __future__ import annotations

from pathlib import Path
from random import Random
from typing import Any

import pytest
from judgements import judgement
from tiers import chunks

import spectrace
from spectrace.core.base.errors import AssumptionFails

pytestmark = pytest.mark.verdict
MODES = [
    {"unbounded": True},
    {"unbounded": True, "find_lemmas": True},
    {},
    {"method": "k-induction"},
    {"method": "bmc", "depth": 8},
]
SPEC = """
sort Node
param most: int
param eager: bool
assume most >= <assume>
network set capacity <network>
message Done(node: Node)
var done: set[Node] = {}
var count: int = 0
fair action Finish(n: Node)
    require n not in done
    done += {n}
    send Done(n)
action Count
    require count < most or eager and count == most
    count += <Count>
terminal: <deadlock>
invariant Within: count <= most and <Within>
instance given: Node = 2, most = 2, eager = <eager>
"""
OPTIONAL = {
    "Grows": "step Grows: count' <Grows> count",
    "Full": "reachable Full: count == <Full>",
    "Ends": "liveness Ends: eventually <Ends>",
    "twice": "scenario twice\n    Count\n    expect count == <twice>",
}
ITEMS = {  # the correct and the broken text
    "assume": ("0", "3"),
    "network": ("2", "1"),
    "Count": ("1", "3"),
    "deadlock": ("done == Node", "done == {}"),
    "Within": ("true", "done != Node"),
    "eager": ("false", "true"),
    "Grows": (">=", "<="),
    "Full": ("most", "most + 1"),
    "Ends": ("done == Node", "count > most"),
    "twice": ("1", "2"),
}
TCP = """network tcp
message Hello
single process Host
    on Hello
        pass
single process Guest
    var greeted: bool = false
    action Greet
        require not greeted
        greeted := true
        send Hello
"""
TRIVIAL = ["true", "count == count", "forall n in done. n in Node"]


def draw(random: Random) -> tuple[str, dict[str, Any]]:
    """A spec with places for the items, and the options of its proof."""
    parts = random.sample(list(OPTIONAL.values()), 2)
    return "\n".join(["protocol drawn", SPEC, *parts, ""]), random.choice(MODES)


def write(path: Path, text: str, broken: str = "") -> Path:
    for key, texts in ITEMS.items():
        text = text.replace(f"<{key}>", texts[key == broken])
    path.write_text(text)
    return path


def prove(path: Path, mode: dict[str, Any], **options: Any) -> Any:
    return spectrace.prove(
        path, jobs=1, max_states=500, audit=False, **{"unbounded": False} | mode, **options
    )


def list_named(result):
    """The gaps, and what the report leaves to `check` by name."""
    return {x.subject for x in result.not_checked if not x.is_excused or x.cause == "needs_check"}


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(10))
def test_a_broken_item_is_refuted_or_named(tmp_path, chunk):
    for seed in range(8 * chunk, 8 * chunk + 8):
        random = Random(seed)
        text, mode = draw(random)
        item = random.choice([key for key in ITEMS if f"<{key}>" in text])
        path = write(tmp_path / f"broken{seed}.spec", text, item)
        if item == "assume":
            with pytest.raises(AssumptionFails):
                prove(path, mode)
            continue
        assert spectrace.check(path, engine="python").exit not in (0, 20), (seed, item)
        result = prove(path, mode)
        assert result.verdict != "holds" or item in list_named(result), (seed, item)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(10))
def test_trivial_lemmas_and_unused_definitions_change_nothing(tmp_path, chunk):
    for seed in range(3 * chunk, 3 * chunk + 3):
        random = Random(seed)
        text, mode = draw(random)
        path = write(tmp_path / f"plain{seed}.spec", text)
        before = prove(path, mode)
        write(path, f"{text}def unused() = 0\n")
        path.with_suffix(".lemmas").write_text(f"lemma Trivial: {random.choice(TRIVIAL)}\n")
        after = prove(path, mode)
        assert (after.verdict, after.not_checked) == (before.verdict, before.not_checked), seed


def test_strict_passes_what_no_proof_covers_with_or_without_declarations(tmp_path):
    text = f"protocol drawn\n{OPTIONAL['Ends']}\n{SPEC}"
    result = prove(write(tmp_path / "open.spec", text), MODES[0], strict=True)
    subjects = [entry["subject"] for entry in result.data()["not_checked"]]
    assert (result.verdict, result.exit, subjects) == ("holds", 0, ["Ends", "deadlock", "network"])
    text += "".join(f'    not_checked "{subject}"\n' for subject in subjects)
    assert prove(write(tmp_path / "listed.spec", text), MODES[0], strict=True).exit == 0


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("unbounded", [False, True])
@pytest.mark.parametrize("claim", ["b <= a", "b <= most or most < 0"])  # the second needs a lemma
def test_a_search_for_lemmas_excuses_no_scenario(claim, unbounded):
    text = "protocol steps\nparam most: int\nvar a: int = 0\nvar b: int = 0\nterminal: true\n"
    text += "action A\n    require a < most\n    a += 1\naction B\n    require b < a\n    b += 1\n"
    text += f"invariant Claim: {claim}\nscenario Wrong\n    B\ninstance i: most = 2\n"
    options = {"unbounded": unbounded, "find_lemmas": True, "jobs": 1, "audit": False}
    result = spectrace.prove(spectrace.load(text), **options)
    assert result.verdict == "holds"
    assert "Wrong" in list_named(result)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("network", ["", TCP], ids=["none", "tcp"])
@pytest.mark.parametrize("mode", [*MODES, {"find_lemmas": True}], ids=str)
def test_a_proof_names_scenarios_and_what_reads_a_hidden_ghost(mode, network):
    text = f"protocol steps\n{network}param most: int\nvar a: int = 0\nvar b: int = 0\n"
    text += "ghost g: bool = false\nterminal: true\n"
    text += "action A\n    require a < most\n    a += 1\n    g := true\n"
    text += "action B\n    require b < a\n    b += 1\n"
    text += f"invariant Claim: {'b <= most or most < 0' if 'find_lemmas' in mode else 'b <= a'}\n"
    text += "invariant Wrong: not g\nscenario Early\n    B\ninstance i: most = 2, hide g\n"
    result = spectrace.prove(
        spectrace.load(text), jobs=1, audit=False, **{"unbounded": False} | mode
    )
    assert judgement(result) == ("unknown", 20, "property Wrong")
    assert {"Wrong", "Early"} <= list_named(result)
    assert "not checked: property Wrong" in str(result)


def test_sizes_that_a_proof_chooses_excuse_no_scenario():
    text = "protocol open\nsort Node\nvar a: bool = false\naction A\n    a := true\n"
    model = spectrace.load(text + "invariant Any: a or not a\nscenario Wrong\n    expect a\n")
    result = spectrace.prove(model, unbounded=True, jobs=1, audit=False)
    assert "Wrong" in list_named(result)
