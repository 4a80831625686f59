"""Checks the configurations of a TLA+ module, for `spectrace test` and for pytest.

A model should hold, unless a comment in its configuration expects something else.
"""

from __future__ import annotations

import re
import time
from collections.abc import Iterator
from pathlib import Path

from spectrace.base.errors import UsageError
from spectrace.base.source import decode_text
from spectrace.base.spec_files import find_configs, find_configured_module, load_bytes
from spectrace.checking.api import check
from spectrace.checking.testing import (
    Case,
    ProgressCallback,
    format_expectation,
    record_error,
    record_result,
)
from spectrace.engines.results import Limits, Result
from spectrace.report.search import SearchReport
from spectrace.spec.typed.model import Expect

EXPECT_LINE = re.compile(r"^\s*\\\*\s*expect\s+(holds|deadlock|fault|violates\s+\S+)\s*$", re.M)
SLOW_LINE = re.compile(r"^\s*\\\*\s*slow\s*$", re.M)


def list_models(spec: Path) -> list[tuple[Path, Path]]:
    """The module and the configuration of each model that a `.tla` or `.cfg` file stands for."""
    if spec.suffix.lower() == ".cfg":
        return [(find_configured_module(spec) or spec.with_suffix(".tla"), spec)]
    return [(spec, config) for config in find_configs(spec) or [spec.with_suffix(".cfg")]]


def _read_config(config: Path) -> str:
    try:
        return decode_text(load_bytes(config), errors="replace")
    except UsageError:
        return ""  # the check reports it


def read_expectation(config: Path) -> Expect:
    """What a comment such as `\\* expect violates Safe` says; by default `holds`."""
    comment = EXPECT_LINE.search(_read_config(config))
    verdict, *names = comment[1].split() if comment else ["holds"]
    return Expect(verdict, names[0] if names else None)


def find_expectation(result: Result) -> Expect | None:
    """What the configuration of a check expects; None if a limit was hit before it was read."""
    from spectrace.report.tla.check import TlaReport

    report = result.reporter and result.reporter(result)
    if not isinstance(report, TlaReport):
        return None
    return read_expectation(Path(report.display.config_file))


def is_slow(config: Path) -> bool:
    return SLOW_LINE.search(_read_config(config)) is not None


def run_models(
    spec: Path, slow: bool, threads: int, progress: ProgressCallback | None, limits: Limits
) -> Iterator[Case]:
    for module, config in list_models(spec):
        yield run_model(module, config, slow, threads, progress, limits)


def run_model(
    module: Path,
    config: Path,
    slow: bool = False,
    threads: int = 1,
    progress: ProgressCallback | None = None,
    limits: Limits | None = None,
) -> Case:
    """Checks one model. slow: also if it is marked slow."""
    expect = read_expectation(config)
    expected = format_expectation(expect)
    case = Case(module.stem, config.name, expected=expected, file=str(config), line=1)
    if is_slow(config) and not slow:
        case.status = "skipped"
        return case
    limits = limits or Limits()
    started = time.perf_counter()
    try:
        result = check(
            module,
            config=config,
            threads=threads,
            max_memory=limits.max_memory,
            time_limit=limits.time_limit,
            swarm=False,  # a test must not depend on the speed of the machine
            progress=progress,
        )
        report = result.reporter and result.reporter(result)
        if isinstance(report, SearchReport):
            case.bound = report.bound
            case.view = report.view
            record_result(case, expect, report)
        else:  # a limit was hit before the search
            case.status = case.found = "unknown"
            case.problems = result.lines()
    except Exception as error:  # the other models are still tested
        record_error(case, error)
    case.seconds = time.perf_counter() - started
    return case
