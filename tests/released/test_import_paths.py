"""Modules that were moved are found under the names that releases gave them."""

# The old names are no folders, so their order would depend on what is left in a checkout.
# isort: skip_file

import importlib.util

import pytest

import spectrace
from spectrace import compat
from spectrace.spec.typed import cache_keys


def test_an_old_name_gives_the_present_module():
    for old, present in compat.MOVED.items():
        if present.startswith(".editors.mcp."):  # importing these needs an extra
            assert importlib.util.find_spec(old, "spectrace"), old
        elif f"spectrace{old}" not in compat.PUBLIC:
            module = importlib.import_module(old, "spectrace")
            assert dir(module) == dir(importlib.import_module(present, "spectrace")), old


@pytest.mark.parametrize(
    ("old", "present"),
    [
        ("checking.unused", "checking.spec.unused"),
        ("conformance.validation.template", "conformance.spec.template"),
        ("engines.native.codegen.emit", "engines.native.codegen.llvm.emit"),
        ("engines.smt.unbounded.quorums", "engines.smt.unbounded.theories.quorums"),
        ("language.parse", "spec.language.parsing.parse"),
        ("checker.language.parse", "spec.language.parsing.parse"),
        ("report.explain", "report.explanations.explain"),
        ("report.tla.module", "report.export.module"),
    ],
)
def test_a_module_of_a_package_that_was_split(old, present):
    module = importlib.import_module(f"spectrace.{present}")
    assert importlib.import_module(f"spectrace.{old}") is module


def test_the_imports_of_released_examples():
    from spectrace.checker.core.typed.values import Id as FirstId
    from spectrace.core.typed.values import Id
    from spectrace.loading.api import load

    from spectrace.report import export as exporter
    from spectrace.report.tla import export
    from spectrace.spec.typed import values

    assert FirstId is Id is values.Id
    assert load is spectrace.load
    assert export is exporter.export


def test_the_cache_follows_folders_that_exist(pytestconfig):
    package = pytestconfig.rootpath / "checker/spectrace/core"
    assert [folder for folder in cache_keys.FOLDERS if not (package / folder).is_dir()] == []
