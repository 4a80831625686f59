"""What an instance or `--faults` sets behaves as if the spec said it."""

from __future__ import annotations

from itertools import permutations
from pathlib import Path

import pytest
from written import check_both, summarize, write

import spectrace
from spectrace import cli
from spectrace.core.base.errors import SpecErrors

VOTES = """
sort Voter
message Vote(yes: bool)
process Voter
    var voted: bool = false
    action Cast(yes: bool)
        require not voted
        voted := true
        send Vote(yes)
single process Clerk
    var last: bool = false
    on Vote(yes)
        last := yes
terminal: true
"""


@pytest.mark.parametrize(("declared", "used"), list(permutations(("set", "bag", "fifo"), 2)))
def test_a_network_of_the_instance(tmp_path: Path, declared: str, used: str) -> None:
    plain = write(tmp_path, f"network {used}{VOTES}instance i: Voter = 2\n", "plain")
    other = write(tmp_path, f"network {declared}{VOTES}instance i: Voter = 2, network {used}\n")
    assert spectrace.bind(other).messages == spectrace.bind(plain).messages
    results = [spectrace.check(file, engine="python") for file in (plain, other)]
    assert summarize(results[0]) == summarize(results[1])


def test_a_loop_in_a_definition_must_suit_the_fifo_network_of_an_instance(tmp_path: Path) -> None:
    text = (
        VOTES
        + "single process Forger\n    def flood\n        for b in bool\n            send Note(b)\n"
    )
    text += "    action Go\n        flood()\n    on Note(_)\n        pass\nmessage Note(b: bool)\n"
    spectrace.load(write(tmp_path, text + "instance i: Voter = 1, network bag\n"))
    with pytest.raises(SpecErrors, match="order of these messages"):
        spectrace.load(write(tmp_path, text + "instance i: Voter = 1, network fifo\n"))


def test_a_scenario_names_senders_if_its_instance_keeps_them(tmp_path: Path) -> None:
    text = VOTES + "scenario s\n    Voter2: Cast(true)\n    Clerk receives Vote(true) from Voter2\n"
    fifo = write(tmp_path, f"network bag{text}instance i: Voter = 2, network fifo\n")
    assert spectrace.check(fifo, engine="python").verdict == "holds"
    with pytest.raises(SpecErrors, match="does not record the sender"):
        spectrace.load(write(tmp_path, f"network fifo{text}instance i: Voter = 2, network bag\n"))


@pytest.mark.parametrize("fault", ["loss <= 1", "duplication(Vote) <= 1", "byzantine(Voter) <= 1"])
def test_faults_of_the_flag_meet_the_network_of_the_instance(tmp_path: Path, fault: str) -> None:
    plain = write(tmp_path, f"network fifo{VOTES}instance i: Voter = 2, fault {fault}\n", "plain")
    other = write(tmp_path, f"{VOTES}instance i: Voter = 2, network fifo\n")
    flagged = spectrace.check(other, engine="python", faults=fault)
    assert summarize(flagged) == summarize(spectrace.check(plain, engine="python"))


def test_a_spec_may_use_the_names_of_hidden_variables(tmp_path: Path) -> None:
    text = (
        "network bag" + VOTES + "ghost {}: 5..6 = 5\nghost {}: 5..6 = 6\ninvariant Own: {} < {}\n"
    )
    text += "instance i: Voter = 2, fault loss <= 1\n"
    plain = write(tmp_path, text.format(*("a", "b") * 2), "plain")
    named = write(tmp_path, text.format(*("losses", "network") * 2))
    assert summarize(check_both(named)) == summarize(
        spectrace.check(plain, engine="python", symmetry=False)
    )


BLOCKS = """
message Ping
single process Left
    {prefix}steps work
        action Tick
            send Ping
        on Ping
            pass
    on Ping
        pass
single process Middle
    {prefix}steps work
        await true
single process Right
    {other}action Tick
        pass
    {other}on Ping
        pass
"""


@pytest.mark.parametrize(
    ("declared", "item", "used"),
    [
        ("", "strongly fair", "strongly fair "),
        ("fair ", "unfair", ""),
        ("fair ", "jointly fair", "jointly fair "),
    ],
)
@pytest.mark.parametrize("other", ["", "fair "])
def test_fairness_of_steps_in_the_instance(
    tmp_path: Path, declared: str, item: str, used: str, other: str
) -> None:
    plain = write(tmp_path, BLOCKS.format(prefix=used, other=other), "plain")
    changed = write(
        tmp_path, BLOCKS.format(prefix=declared, other=other) + f"instance i: {item} work\n"
    )
    assert [a.fair for a in spectrace.bind(changed).actions] == [
        a.fair for a in spectrace.bind(plain).actions
    ]


@pytest.mark.parametrize(
    ("items", "expected"),
    [
        (("fair Voter", "unfair Cast"), set()),
        (("unfair Voter", "fair Cast"), {(False, False)}),
        (("strongly fair Voter", "fair Cast"), {(False, False)}),
        (("fair Voter", "jointly strongly fair Cast"), {(False, False), (True, True)}),
    ],
)
def test_the_more_specific_fairness_wins_in_any_order(
    tmp_path: Path, items: tuple[str, ...], expected: set[tuple[bool, bool]]
) -> None:
    for order in permutations(items):
        file = write(tmp_path, f"{VOTES}instance i: Voter = 1, {', '.join(order)}\n")
        assert {(f.strong, f.joint) for f in spectrace.bind(file).actions[0].fair} == expected


@pytest.mark.parametrize("item", ["asks Counted", "expect violates Unseen"])
def test_a_named_property_cannot_be_hidden(tmp_path: Path, item: str) -> None:
    ghost = "ghost seen: bool = false\nrecoverable Counted: seen\ninvariant Unseen: not seen\n"
    file = write(tmp_path, f"{VOTES}{ghost}instance i: Voter = 1, hide seen, {item}\n")
    with pytest.raises(spectrace.BindError, match="hides a ghost that it reads"):
        spectrace.bind(file)


@pytest.mark.parametrize(
    "flags",
    [
        ["--faults", "crash(Voter) <= 2, crash(Voter)"],
        ["--faults=stop(Clerk)", "--faults", "crash(Voter)"],
    ],
)
def test_no_fault_flag_overrides_another(
    tmp_path: Path, flags: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    file = write(tmp_path, f"{VOTES}instance i: Voter = 1\n")
    assert cli.run(["check", str(file), *flags]) == 1
    assert "given twice" in capsys.readouterr().err


@pytest.mark.parametrize(("guard", "verdict"), [("t != me", "holds"), ("true", "spec_fault")])
def test_a_step_may_assign_only_the_counters_of_others(
    tmp_path: Path, guard: str, verdict: str
) -> None:
    text = f"""sort Thread
steps at(me: Thread)
    action Kill(t: Thread)
        require {guard}
        at[t] := Done
terminal: true
instance i: Thread = 2
"""
    assert check_both(write(tmp_path, text)).verdict == verdict


@pytest.mark.parametrize("bound", ["x' >= x", "x' >= x and x < 3", "x < 3 and x' >= x and x != 2"])
def test_a_bound_on_steps_is_shown(bound: str, tmp_path: Path) -> None:
    path = tmp_path / "t.spec"
    path.write_text(
        f"var x: 0..3 = 0\naction Up\n    x := (x + 1) % 4\ninstance a: bound {bound}\n"
    )
    assert f"a: bound {bound}" in spectrace.show(path).text
    assert spectrace.check(path, engine="python").data()["bound"] == bound
