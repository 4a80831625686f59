"""Imports on first use behave like ordinary ones."""

import pytest

from spectrace.core.base.lazy import import_on_use


def make_getter(folder, imports):
    (folder / "facade.py").write_text(f"if TYPE_CHECKING:\n{imports}")
    return import_on_use("facade", str(folder / "facade.py"))


def test_comments_are_skipped(tmp_path):
    imports = """
    from math import (  # rounding (both ways)
        ceil,  # up, not down
        floor as down,
    )
    from json import tool  # a module
"""
    get = make_getter(tmp_path, imports)
    assert (get("ceil")(1.5), get("down")(1.5), get("tool").__name__) == (2, 1, "json.tool")


def test_an_error_of_the_imported_module_is_shown(tmp_path, monkeypatch):
    (tmp_path / "misspelt.py").write_text("import os\nos.patth")
    monkeypatch.syspath_prepend(tmp_path)
    get = make_getter(tmp_path, "    from misspelt import name\n    from math import flor")
    with pytest.raises(ImportError, match="patth"):
        get("name")
    with pytest.raises(ImportError, match="has no attribute 'flor'"):
        get("flor")
