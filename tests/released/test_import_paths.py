"""Modules that were moved are found under the names that releases gave them."""

import importlib

import pytest

import spectrace
from spectrace import compat
from spectrace.spec.typed import cache_keys

INSIDE_SPECTRACE = [old for old in compat.MOVED if old.startswith("spectrace.")]


@pytest.mark.parametrize("old", INSIDE_SPECTRACE)
def test_an_old_name_gives_the_present_module(old):
    present = importlib.import_module(compat.MOVED[old])
    assert dir(importlib.import_module(old)) == dir(present)


def test_the_imports_of_released_examples():
    from spectrace.checker.core.typed.values import Id as FirstId
    from spectrace.core.typed.values import Id
    from spectrace.loading.api import load

    from spectrace.spec.typed import values

    assert FirstId is Id is values.Id
    assert load is spectrace.load


def test_the_cache_follows_folders_that_exist(pytestconfig):
    package = pytestconfig.rootpath / "checker/spectrace"
    assert [folder for folder in cache_keys.FOLDERS if not (package / folder).is_dir()] == []
