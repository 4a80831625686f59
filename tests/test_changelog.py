"""The changelog says first which passes were wrong, and is otherwise short."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path

from spectrace.cli import COMMANDS

TEXT = (Path(__file__).parent.parent / "CHANGELOG.md").read_text(encoding="utf-8")
WRONG_PASSES = "Wrong passes"
CORRECTIONS = [WRONG_PASSES, "Wrong figures", "Other corrections"]
ORDER = [*CORRECTIONS, "Upgrading", "New"]
LEAD_INS = [
    "In stable commands:",
    "In experimental commands:",
    "Only a remark was missing from the report:",
]


def split_at(marker: str, text: str) -> dict[str, str]:
    """The text below each heading of this level."""
    _, *parts = re.split(rf"^{marker} (.+)$", text, flags=re.M)
    return dict(zip(parts[::2], parts[1::2], strict=True))


RELEASES = split_at("##", TEXT)
OLDER = RELEASES.pop("Older releases")


def get_section(release: str, heading: str) -> str:
    return split_at("###", RELEASES[release]).get(heading, "")


def list_entries(*headings: str) -> list[str]:
    """The entries below these headings in all releases, each joined into one line."""
    text = "".join(get_section(release, heading) for release in RELEASES for heading in headings)
    entries = re.findall(r"^- (.*)", re.sub(r"\n +", " ", text), flags=re.M)
    assert entries
    return entries


def count_limited_words(release: str) -> int:
    """Wrong passes have no limit, since each must say enough to be recognised."""
    return len(RELEASES[release].split()) - len(get_section(release, WRONG_PASSES).split())


def test_a_release_has_at_most_1200_words_beside_its_wrong_passes() -> None:
    words = {release: count_limited_words(release) for release in RELEASES}
    assert max(words.values()) <= 1200, words


def test_older_releases_share_one_short_section() -> None:
    assert len(RELEASES) <= 2
    assert TEXT.endswith(OLDER)
    assert len(OLDER.split()) <= 1500


def test_each_release_has_its_date() -> None:
    dates = []
    for position, release in enumerate(RELEASES):
        heading = re.fullmatch(r"\d+\.\d+\.\d+ \((\d{4}-\d\d-\d\d|unreleased)\)", release)
        assert heading, release
        if position > 0 or heading[1] != "unreleased":
            dates.append(date.fromisoformat(heading[1]))
    assert dates == sorted(dates, reverse=True)


def test_wrong_passes_come_first() -> None:
    for release, text in RELEASES.items():
        headings = list(split_at("###", text))
        assert headings == [heading for heading in ORDER if heading in headings], release


def test_wrong_passes_are_grouped_with_those_of_stable_commands_first() -> None:
    for release in RELEASES:
        lines = get_section(release, WRONG_PASSES).splitlines()
        lead_ins = [line for line in lines if line in LEAD_INS]
        assert lead_ins == [line for line in LEAD_INS if line in lead_ins], release
        first = next((line for line in lines if line in LEAD_INS or line.startswith("- ")), None)
        assert first is None or first in LEAD_INS, release


def test_a_wrong_pass_is_one_sentence_with_a_link_to_the_manual() -> None:
    for entry in list_entries(WRONG_PASSES):
        prose = re.sub(r"`[^`]*`", "code", entry)
        assert prose.endswith("."), entry
        assert ". " not in prose, entry
        assert "](docs/" in prose, entry


def test_a_correction_begins_with_its_command() -> None:
    commands = "|".join([*COMMANDS, "race", "watch"])
    entries = list_entries(*CORRECTIONS)
    assert not [entry for entry in entries if not re.match(rf"`({commands})\b", entry)]
