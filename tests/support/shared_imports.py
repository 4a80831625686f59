"""Lets the workers share the first import of the test files, which fills the caches.

One worker at a time imports a file, and the second begins each folder at its end. This is a plugin,
since pytest does not call the hook of a conftest.py for its subfolders.
"""

import fcntl
import os
from collections.abc import Generator, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    if isinstance(collector, pytest.Module):
        with locking(collector.path):
            return (yield)
    report = yield
    needs_all = collector.config.args_source == pytest.Config.ArgsSource.TESTPATHS
    if needs_all and os.environ.get("PYTEST_XDIST_WORKER") == "gw1":
        for node in reversed(report.result):
            if isinstance(node, pytest.Module):
                import_early(node)
    return report


def import_early(module: pytest.Module) -> None:
    """Leaves an error or a skip to the module's own collection, which imports it again."""
    with locking(module.path), suppress(Exception, pytest.skip.Exception):
        _ = module.obj


@contextmanager
def locking(path: Path) -> Iterator[None]:
    with path.open() as file:
        with suppress(OSError):  # a file system without locks
            fcntl.flock(file, fcntl.LOCK_EX)
        yield
