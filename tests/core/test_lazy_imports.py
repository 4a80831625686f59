"""Imports on first use behave like ordinary ones."""

import os
import subprocess
import sys

import pytest

import spectrace
from spectrace.core.base.lazy import import_on_use
from spectrace.core.base.python_process import python_command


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


def test_only_our_own_modules_are_exempt_from_lazy_imports(monkeypatch):
    filters = [lambda importer, *_: importer != "eager"]
    monkeypatch.setattr(sys, "get_lazy_imports", lambda: "all", raising=False)
    monkeypatch.setattr(sys, "get_lazy_imports_filter", filters.pop, raising=False)
    monkeypatch.setattr(sys, "set_lazy_imports_filter", filters.append, raising=False)
    spectrace._keep_imports_eager()
    importers = "spectrace", "spectrace_impl.records", "eager", "spectrace_plugin", None
    assert [filters[0](x, "os", None) for x in importers] == [False, False, False, True, True]


@pytest.mark.parametrize("start", ["lazy", "eager"])
def test_commands_work_if_all_imports_are_lazy(start):
    program = """
import spectrace
spectrace.__version__
getattr(sys, "set_lazy_imports", str)("all")  # Python 3.14 lacks it
result = spectrace.check("die_hard", engine="python", time_limit=6000)
print(result.verdict, int(result.exit))
"""
    mode = {"PYTHON_LAZY_IMPORTS": "all" if start == "lazy" else "normal"}
    output = subprocess.check_output(python_command(program), env=os.environ | mode, text=True)
    assert output == "holds 0\n"
