"""What the Language Server Protocol says about unusual messages."""

from __future__ import annotations

from pathlib import Path

import pytest
from editing import Editor, File


@pytest.mark.slow
def test_an_empty_change_and_an_exit_without_shutdown(tmp_path: Path) -> None:
    editor = Editor(tmp_path)
    file = File(editor, tmp_path / "a.spec", "protocol a\nvar lit: bool = false\n")
    editor.tell(
        "textDocument/didChange", textDocument={"uri": file.uri, "version": 2}, contentChanges=[]
    )
    assert "lit" in str(file.ask("hover", "l|it"))
    editor.tell("exit")
    _, errors = editor.process.communicate(timeout=60)
    assert (editor.process.returncode, errors) == (1, b"")
