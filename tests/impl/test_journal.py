"""The record file of a real node: complete after any crash, and of limited size."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from spectrace_impl.runtime.records.journal import Journal, JournalChunk, list_pieces, older_path


def line(n: int, **more: Any) -> bytes:
    return json.dumps({"n": n, **more}).encode() + b"\n"


@pytest.mark.verdict
@pytest.mark.slow
@settings(deadline=None, max_examples=60)
@given(st.data())
def test_the_record_has_all_committed_lines_after_any_crash(
    tmp_path_factory: Any, data: Any
) -> None:
    """A crash cuts off any part of the lines since the last transaction."""
    path = tmp_path_factory.mktemp("journal") / "A.ndjson"
    journal = Journal(path)
    last = None
    kept = b""
    n = 0
    for _ in range(data.draw(st.integers(1, 3))):
        assert journal.open(last) is (last is not None)
        last = journal.make_chunk(b"")
        for _ in range(data.draw(st.integers(1, 4))):
            text = b"".join(
                line(n := n + 1, piece=journal.piece) for _ in range(data.draw(st.integers(2, 4)))
            )
            committed = last.offset == 0 or data.draw(st.booleans())
            last = journal.make_chunk(text) if committed else last
            journal.write(text)
        journal.close()
        whole = path.read_bytes()
        cut = data.draw(st.integers(last.offset, len(whole)))
        path.write_bytes(whole[:cut])
        kept = whole[: max(last.offset + len(last.text), whole.rfind(b"\n", 0, cut) + 1)]
    assert journal.open(last)
    journal.close()
    assert path.read_bytes() == kept


def test_a_record_with_missing_lines_is_not_continued(tmp_path: Path) -> None:
    """Lines are missing after a power cut, if the file was deleted, and if recording was off for a
    while.
    """
    path = tmp_path / "A.ndjson"
    journal = Journal(path)
    assert not journal.open(None) and list_pieces(path) == [path]
    journal.write(line(1, piece=journal.piece) + line(2))
    journal.close()
    for offset, text in ((-1, b""), (1000, b"x"), (0, b"something else")):
        before = journal.piece
        last = JournalChunk(before, offset, text) if offset >= 0 else None
        assert not journal.open(last) and journal.piece > before + 1
        journal.write(line(1, piece=journal.piece) + line(2))
        assert list_pieces(path) == [path]
        journal.close()


def test_a_full_file_is_rotated(tmp_path: Path) -> None:
    path = tmp_path / "A.ndjson"
    journal = Journal(path, 1000)
    journal.open(None)
    journal.write(line(0, piece=journal.piece))
    for n in range(200):
        journal.write(line(n))
        if journal.full:
            journal.begin_piece()
            journal.write(line(0, piece=journal.piece))
        assert sum(p.stat().st_size for p in (path, older_path(path)) if p.exists()) < 1100
    assert list_pieces(path) == [older_path(path), path]
