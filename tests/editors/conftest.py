"""One language server for all tests of a process."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from editing import MUTEX, Editor, File


@pytest.fixture(scope="session")
def editor(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Editor]:
    pytest.importorskip("pygls")
    opened = Editor(tmp_path_factory.mktemp("folder"))
    yield opened
    File(opened, Path("/nowhere/last.spec"), MUTEX).change(
        MUTEX + "# its diagnostics are pending when the server ends"
    )
    assert opened.leave() == (0, "")


@pytest.fixture
def spec(editor: Editor, tmp_path: Path) -> Iterator[File]:
    opened = File(editor, tmp_path / "mutex.spec", MUTEX)
    yield opened
    editor.tell("textDocument/didClose", textDocument={"uri": opened.uri})
