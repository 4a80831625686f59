"""Tests, and the processes that they start, run the checkout and not an installed copy."""

import gc
import os
import signal
import sys
import threading
import zlib
from pathlib import Path

import command_fixtures
import pytest
import rendering
import seconds
import shared_imports
import skips
import tiers
from hypothesis import core, settings
from hypothesis.internal.conjecture import providers

collect_ignore = ["corpus"]  # its programs are inputs of run_corpus.py

ROOT = Path(__file__).parent.parent
os.environ["PYTHONPATH"] = os.pathsep.join([str(ROOT / "checker"), str(ROOT / "impl")])

if sys.dont_write_bytecode:  # each of the many processes would compile all modules again
    sys.dont_write_bytecode = False
    sys.pycache_prefix = str(ROOT / ".pytest_cache" / "bytecode")
    os.environ["PYTHONPYCACHEPREFIX"] = sys.pycache_prefix
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)

# A background job of a shell ignores SIGINT, and its child processes inherit that.
if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
    signal.signal(signal.SIGINT, signal.default_int_handler)

gc.set_threshold(1_000_000, 20, 100)  # garbage is collected before each test
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
os.environ.setdefault("RAY_worker_niceness", "0")  # else other tests starve the workers of Ray
os.environ.setdefault("SPECTRACE_SWARM", "off")  # no result may depend on the speed of the machine
os.environ.setdefault("SPECTRACE_DIAGRAMS", "off")

# On a CI server, Hypothesis would ignore the seeds below, and draw other examples than elsewhere.
settings.register_profile("everywhere", settings.get_profile("ci"), derandomize=False)
settings.load_profile("everywhere")

# Hypothesis would parse every loaded module for constants to try: slow, and the examples would
# depend on the other tests.
if hasattr(providers, "is_local_module_file"):
    providers.is_local_module_file = lambda _: False


@pytest.fixture(autouse=True)
def wide_reports(monkeypatch: pytest.MonkeyPatch) -> None:
    """Reports are not wrapped, so that tests find whole sentences in them."""
    monkeypatch.setenv("COLUMNS", "1000")


@pytest.fixture(autouse=True)
def results_are_not_tested_for_truth(monkeypatch: pytest.MonkeyPatch) -> None:
    """In the product, `if result` would take a violation for the lack of a result."""
    from spectrace.core.base.command_result import CommandResult

    is_pass = CommandResult.__bool__

    def refuse_product(result: CommandResult) -> bool:
        caller = sys._getframe(1)
        is_product = caller.f_globals.get("__name__", "").startswith(
            ("spectrace.", "spectrace_impl.")
        )
        assert not is_product or caller.f_code.co_name == "__bool__", "compare it with None"
        return is_pass(result)

    monkeypatch.setattr(CommandResult, "__bool__", refuse_product)


@pytest.fixture(autouse=True)
def audits_ignore_the_clock(monkeypatch: pytest.MonkeyPatch) -> None:
    """Only its counted work ends an audit, so it covers the same states on a busy machine."""
    monkeypatch.setattr("spectrace.core.checking.auditing.budget.OVERRUN_SECONDS", 500.0)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--store-seconds", action="store_true", help="update tests/seconds.json")


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(rendering)
    config.pluginmanager.register(seconds)
    config.pluginmanager.register(skips)
    config.pluginmanager.register(tiers)
    config.pluginmanager.register(shared_imports)
    config.pluginmanager.register(command_fixtures)
    if config.option.collectonly:  # then no snapshot is used
        config.option.disable_unused_snapshots = True


@pytest.hookimpl(tryfirst=True)  # before `-m` selects
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if "long" not in config.option.markexpr:
        config.hook.pytest_deselected(items=[x for x in items if x.get_closest_marker("long")])
        items[:] = [x for x in items if not x.get_closest_marker("long")]


def pytest_runtest_setup(item: pytest.Item) -> None:
    """Seeds Hypothesis from the test's id, so that a new failure comes from a change, not chance."""
    if "SPECTRACE_RANDOM" not in os.environ:
        core.global_force_seed = zlib.crc32(item.nodeid.encode()) + tiers.OFFSET


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Tests may recurse as deeply as the command line."""
    from spectrace.core.base.thread_stack import with_deep_stack

    item.runtest = with_deep_stack(item.runtest)


def pytest_runtest_logstart() -> None:
    """Excludes long-lived objects, such as cached specs, from garbage collection.

    Scanning them again and again would take a twelfth of the time.
    """
    gc.collect()
    gc.freeze()


@pytest.fixture
def may_fork(monkeypatch: pytest.MonkeyPatch) -> None:
    """Hides the threads that earlier tests have left, beside which spectrace would not fork."""
    list_threads = threading.enumerate
    older = set(list_threads())
    monkeypatch.setattr(threading, "enumerate", lambda: list(set(list_threads()) - older))
