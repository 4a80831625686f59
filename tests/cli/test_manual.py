"""`spectrace docs`: pages and sections by name, by link, and by a name that is nearly right."""

from __future__ import annotations

import re
import tomllib
from pathlib import Path

import pytest
from called import REPO, Command

import spectrace
from spectrace.core.base import spec_files
from spectrace.core.manual.pages import GENERATED, pages, read

DOCS = REPO / "docs"
PROVE = (DOCS / "how-to" / "prove.md").read_text(encoding="utf-8")


def list_groups(cli: Command) -> dict[str, list[str]]:
    """The names of the pages below each heading of `spectrace docs`."""
    *groups, _ = (part.splitlines() for part in cli("docs").out.split("\n\n"))
    return {head: re.findall(r"^  (\S+)", "\n".join(rows), flags=re.M) for head, *rows in groups}


def test_every_page_is_listed_once_in_the_order_of_the_index(cli: Command) -> None:
    listed = cli("docs", "--json").json["pages"]
    files = [Path(entry["file"]).relative_to(DOCS).as_posix() for entry in listed]
    every = [page.relative_to(DOCS).as_posix() for page in DOCS.rglob("*.md")]
    assert sorted([*files, "index.md"]) == sorted(every)
    index = (DOCS / "index.md").read_text(encoding="utf-8").partition("\n## ")[2]
    assert files == sorted(files, key=lambda file: index.index(f"]({file}"))
    printed = [(group, page) for group, names in list_groups(cli).items() for page in names]
    assert printed == [(entry["group"], entry["page"]) for entry in listed]


def test_the_list_has_the_groups_of_the_index(cli: Command) -> None:
    groups = list_groups(cli)
    assert next(iter(groups.items())) == ("Start here", ["tutorial"])
    assert "drive" in groups["I have code or logs"]
    assert "drivers" in groups["Reference: testing code"]
    assert "cookbook/saga" in groups["Cookbook"]


def test_an_installation_without_pages_says_so(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(spec_files, "HERE", tmp_path)
    with pytest.raises(spectrace.UsageError, match="has no manual"):
        spectrace.docs()


def test_a_printed_page_links_only_to_what_is_installed() -> None:
    settings = tomllib.loads((REPO / "pyproject.toml").read_text(encoding="utf-8"))
    installed = settings["tool"]["hatch"]["build"]["targets"]["wheel"]["force-include"]
    for name in pages().keys() - GENERATED:  # their lists link only to their own sections
        file, text = read(name)
        for target in re.findall(r"\]\(([^)#:]+)[)#]", text):
            path = (file.parent / target).resolve()
            assert any(path.is_relative_to(REPO / folder) for folder in installed), (name, target)


def test_a_link_into_the_repository_becomes_a_path(cli: Command) -> None:
    assert "| [shipped protocols](protocols.md)" in (text := cli("docs", "index").out)
    assert "changelog (`CHANGELOG.md` in the repository)" in text
    assert "](../specs/raft/README.md)" in cli("docs", "protocols").out


def test_new_without_a_name_suggests_one(cli: Command) -> None:
    found = cli("new")
    assert found.code == 1 and "`spectrace new lock`" in found.err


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
        ("cookbook/sagas", "did you mean `cookbook/saga`?"),
        ("zzz", "`spectrace docs` lists the pages"),
        ("prove#time-limit", "did you mean `time-limits`?"),
        ("prove#zzz", "its sections are prove-a-spec, lemmas, "),
    ],
)
def test_an_unknown_name_gets_a_hint(cli: Command, name: str, hint: str) -> None:
    found = cli("docs", name)
    assert found.code == 1 and hint in found.err
    assert hint in cli("docs", name, "--json").json["error"]["hint"]
