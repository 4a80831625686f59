"""The commands in the guides to proofs and refinements print what the guides show."""

from __future__ import annotations

import re

from called import REPO, Command

GUIDE = REPO / "docs" / "guides" / "from-a-bounded-check-to-a-proof.md"


def plain(text: str) -> list[str]:
    """The lines of an output, without empty lines, timing lines, and the times in tables."""
    kept = (
        line
        for line in text.splitlines()
        if line.strip() and not re.search(r"\d s: (encoded|compiled) in", line)
    )
    return [re.sub(r" +[\d.]+ s  ", "  ", line) for line in kept]


def test_each_command_prints_what_is_shown(cli: Command, tmp_path, monkeypatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "200")
    blocks = re.findall(r"(?:^(?:    .*)?\n)+", GUIDE.read_text(encoding="utf-8"), flags=re.M)
    spec = ""
    typed = 0
    for block in ("\n".join(line[4:] for line in b.strip("\n").splitlines()) for b in blocks):
        if block.startswith("protocol"):
            spec = block + "\n"
        elif block.startswith("lemma"):
            spec = spec.replace("\nreachable", f"\n{block}\nreachable")
        elif block.startswith("$ spectrace"):
            (tmp_path / "vote.spec").write_text(spec)
            (tmp_path / "changed.spec").write_text(
                spec.replace("require voted[a] == none", "require voted[a] != n")
            )
            first, *shown = block.splitlines()
            found = plain(cli(*first.split()[2:]).out)
            parts = "\n".join(plain("\n".join(shown))).split("…")
            assert all(part.strip("\n") in "\n".join(found) for part in parts), block
            assert len(parts) > 1 or plain("\n".join(shown)) in (found, []), block
            typed += 1
    assert typed == 8 and (tmp_path / "proof").is_dir()


def test_the_guide_to_refinements_shows_what_is_printed(
    cli: Command, tmp_path, monkeypatch
) -> None:
    monkeypatch.chdir(tmp_path)
    text = (REPO / "docs" / "guides" / "refine.md").read_text(encoding="utf-8")
    block = r"(?:(?:    .*)?\n)+"
    found = re.findall(
        rf"^    (protocol first_vote\n{block}|\$ spectrace check.*\n{block})", text, flags=re.M
    )
    spec, shown = (re.sub("^    ", "", x, flags=re.M) for x in found)
    (tmp_path / "first_vote.spec").write_text(spec)
    file = r"\(\S*atomic_commit.spec\)"
    printed = re.sub(file, "", cli("check", "first_vote.spec").out)
    parts = re.sub(file, "", shown).split("\n", 1)[1].split("…\n")
    assert len(parts) > 2 and all(part.strip() in printed for part in parts)
