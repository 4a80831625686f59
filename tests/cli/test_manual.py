"""`spectrace docs`: pages and sections by name, by link, and by a name that is nearly right."""

from __future__ import annotations

from pathlib import Path

import pytest
from called import REPO, Command

PROVE = (REPO / "docs" / "how-to" / "prove.md").read_text(encoding="utf-8")


@pytest.mark.slow
def test_all_pages_are_listed(cli: Command) -> None:
    found = cli("docs")
    assert found.code == 0 and "prove " in found.out and "tutorial " in found.out
    pages = [page["page"] for page in cli("docs", "--json").json["pages"]]
    assert [line.split()[0] for line in found.out.splitlines()] == pages
    assert all(cli("docs", page).code == 0 for page in pages)


@pytest.mark.parametrize(
    "name",
    [
        "prove",
        "../how-to/prove.md",
        "docs/how-to/prove.md",
    ],
)
def test_a_page_by_name_or_link(cli: Command, name: str) -> None:
    assert cli("docs", name).out == PROVE
    assert cli("docs", name, "--json").json["text"] == PROVE


@pytest.mark.parametrize(
    ("name", "row"),
    [
        ("errors#names", "| `E203` |"),
        ("flags#spectrace-check", "| `--max-states N` |"),
        ("functions#watch", "| `on_reject` |"),
    ],
)
def test_a_page_gets_its_generated_list(cli: Command, name: str, row: str) -> None:
    found = cli("docs", name, "--json").json
    assert row in found["text"]
    assert row not in Path(found["file"]).read_text(encoding="utf-8")


def test_the_list_begins_with_the_tutorial(cli: Command) -> None:
    assert cli("docs").out.startswith("tutorial ")


@pytest.mark.parametrize("command", [[], ["check"]], ids=["all", "check"])
def test_help_is_also_a_word(cli: Command, command: list[str]) -> None:
    outcome = cli("help", *command)
    assert (outcome.code, outcome.out) == (0, cli(*command, "--help").out)


def test_a_recipe_needs_no_folder(cli: Command) -> None:
    assert cli("docs", "reconnect").out == cli("docs", "cookbook/reconnect").out != ""


def test_one_section(cli: Command) -> None:
    found = cli("docs", "prove#time-limits").out
    assert found.startswith("## Time limits\n") and found.count("\n## ") == 0 and found in PROVE


def test_a_section_has_those_below_it(cli: Command) -> None:
    assert cli("docs", "prove#prove-a-spec").out == PROVE


@pytest.mark.parametrize(
    ("name", "hint"),
    [
        ("proove", "did you mean `prove`?"),
        ("leader-leases", "did you mean `cookbook/leader-lease`?"),
        ("zzz", "`spectrace docs` lists the pages"),
        ("prove#time-limit", "did you mean `time-limits`?"),
        ("prove#zzz", "its sections are prove-a-spec, lemmas, "),
    ],
)
def test_an_unknown_name_gets_a_hint(cli: Command, name: str, hint: str) -> None:
    found = cli("docs", name)
    assert found.code == 1 and hint in found.err
    assert hint in cli("docs", name, "--json").json["error"]["hint"]
