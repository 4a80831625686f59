"""`spectrace explore` follows the edits of a spec, and keeps the steps that are still possible."""

from __future__ import annotations

import os
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest
from called import Command

import spectrace
from spectrace.core.checking.api import check

DIAL = "protocol dial\nvar n: 0..3 = 0\naction Up\n    require n < 2\n    n += 1\n"
RESET = DIAL.replace("action Up", "action Reset\n    n := 0\naction Up")
MODULE = """---- MODULE Dial ----
EXTENDS Naturals
CONSTANT Top
VARIABLE n
Init == n = 0
Up == n < Top /\\ n' = n + 1
====
"""

Explore = Callable[..., list[str]]


@pytest.fixture
def explore(cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Explore:
    """Types lines into the terminal, and returns what each prints.

    A dictionary among them has files to write before the next line, or to delete if None.
    """
    monkeypatch.chdir(tmp_path)
    Path("dial.spec").write_text(DIAL)
    Path("binding.toml").write_text('[[event]]\nwhen = "ev == \'up\'"\ndo = "Up"\n')

    def call(words: str, *script: str | dict[str, str | None]) -> list[str]:
        typed = iter([*script, "quit"])

        def read(_prompt: str) -> str:
            while isinstance(line := next(typed), dict):
                for name, text in line.items():
                    Path(name).unlink() if text is None else Path(name).write_text(text)
            print("PROMPT")
            return line

        monkeypatch.setattr("spectrace.core.commands.explore._read_line", read)
        outcome = cli("explore", *words.split(), "--terminal")
        assert outcome.code == 0, outcome.err
        return outcome.out.split("PROMPT\n")[1:-1]

    return call


def test_a_search_answers_for_the_new_text(explore: Explore) -> None:
    edit = {"dial.spec": RESET.replace("n < 2", "n < 3")}
    _, before, after = explore("dial.spec", "Up", "reach n == 3", edit, "reach n == 3")
    assert "no such state" in before and "has changed" not in before
    assert "dial.spec has changed, and was loaded again" in after and "after 3 steps" in after


def test_a_number_of_the_earlier_list_is_not_taken(explore: Explore) -> None:
    _, refused, listed = explore("dial.spec", "0", {"dial.spec": RESET}, "0", "trace")
    assert "0 was not taken" in refused and "0  Reset" in refused and listed == "1  Up\n"


def test_the_steps_end_at_one_that_is_no_longer_possible(explore: Explore) -> None:
    edit = {"dial.spec": DIAL.replace("n < 2", "n < 1")}
    *_, shown, later = explore("dial.spec", "Up", "Up", edit, "", "back")
    assert shown.count("step 2 is no longer possible: Up") == 1 and "after 1 step" in shown
    assert "no longer" not in later


def test_the_values_are_kept_where_labels_do_not_tell(explore: Explore) -> None:
    text = DIAL.replace("0..3 = 0", "0..3 in {0, 1}") + "action Up2\n    n += 2\n"
    Path("dial.spec").write_text(text)
    _, shown = explore("dial.spec --at 1", "Up2", {"dial.spec": text + "var b: bool = true\n"}, "")
    assert "n: 3" in shown and "b: true" in shown


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (DIAL + "invariant Low: m < 1\n", "dial.spec:6: unknown name `m`"),
        (DIAL + "invariant (\n", "dial.spec:6: "),
        (DIAL + "assume 1 > 2\n", "assum"),
        ("", "empty"),
        (None, "no file"),
    ],
    ids=["name", "syntax", "assumption", "empty", "deleted"],
)
def test_a_mistake_leaves_the_earlier_text(explore: Explore, text: str | None, reason: str) -> None:
    script = "Up", {"dial.spec": text}, "", "Up", {"dial.spec": RESET}, ""
    _, broken, later, mended = explore("dial.spec", *script)
    assert all("still the earlier text" in x and reason in x for x in (broken, later))
    assert "after 2 steps" in mended and "Reset" in mended and "earlier" not in mended


def test_a_missing_file_is_awaited(explore: Explore) -> None:
    edits = {"dial.spec": DIAL + "refines other\n"}, {"other.spec": DIAL.replace("dial", "other")}
    broken, mended = explore("dial.spec", edits[0], "", edits[1], "")
    assert "earlier text" in broken and "other.spec has changed, and was loaded" in mended


@pytest.mark.parametrize("flags", ["--counterexample", "--from saved.json"])
def test_a_fix_forbids_a_step_of_the_counterexample(explore: Explore, flags, monkeypatch) -> None:
    monkeypatch.setattr("spectrace.core.checking.api.check", partial(check, engine="python"))
    Path("dial.spec").write_text(text := DIAL + "invariant Low: n < 2\nterminal: true\n")
    spectrace.explorer("dial.spec").take("Up").take("Up").save("saved.json")
    edit = {"dial.spec": text.replace("require n < 2", "require n < 1")}
    shown, later = explore(f"dial.spec {flags}", edit, "", {"saved.json": ""}, "")
    assert "step 2 is no longer possible" in shown and "Low is false" not in shown
    assert "saved.json" not in later


def test_a_saved_trace_keeps_its_instance_but_not_its_first_state(explore: Explore) -> None:
    text = DIAL + "param top: int\ninstance one: top = 1\ninstance two: top = 2\n"
    Path("dial.spec").write_text(text)
    spectrace.explorer("dial.spec", "two", {"top": 3}).take("Up").save("saved.json")
    (shown,) = explore("dial.spec --from saved.json", {"dial.spec": text.replace("= 0", "= 1")}, "")
    assert "dial · two (top = 3)" in shown and "n: 2" in shown


def test_a_configuration_is_followed_too(explore: Explore) -> None:
    Path("Dial.tla").write_text(MODULE)
    Path("Dial.cfg").write_text(config := "INIT Init NEXT Up CONSTANT Top = 1")
    edits = {"Dial.cfg": config.replace("1", "2")}, {"Dial.tla": MODULE.replace("+ 1", "+")}
    _, shown, broken = explore("Dial.tla", "Up", edits[0], "Up", edits[1], "")
    assert "Dial.cfg has changed, and was loaded again" in shown and "n: 2" in shown
    assert "still the earlier text" in broken and "Dial.tla:" in broken


def test_a_log_is_followed_again_but_not_watched(explore: Explore) -> None:
    Path("log.ndjson").write_text(line := '{"ev": "up"}\n')
    edits = {"dial.spec": RESET}, {"log.ndjson": line * 2}
    shown, later = explore("dial.spec --from log.ndjson", edits[0], "", edits[1], "")
    assert "after line 1" in shown and "Reset" in shown and later == shown


@pytest.mark.skipif(not os.path.isdir("/dev/fd"), reason="pipes have no names")
def test_a_pipe_is_not_read_again(explore: Explore) -> None:
    source, sink = os.pipe()
    os.write(sink, b'{"ev": "up"}\n')
    os.close(sink)
    with open(source, "rb"):
        (shown,) = explore(
            f"dial.spec --from /dev/fd/{source} -b binding.toml", {"dial.spec": RESET}, ""
        )
    assert "dial.spec has changed; start the explorer again" in shown and "n: 1" in shown
