"""Every command has a function in the library, and every flag a keyword, or a row in a table
here.
"""

from __future__ import annotations

import inspect
import re
from pathlib import Path

import pytest
from called import REPO

import spectrace
from spectrace.cli import COMMANDS, load_parser
from spectrace.core.checking.test_results import Tests
from spectrace.core.explorer.session import Explorer
from spectrace.experiments.sweeps.result import Sweep
from spectrace.logs.api.validation_results import Validated

# functions with another name than their command
FUNCTIONS = {"explore": "explorer", "list": "shipped"}
NO_FUNCTION = {"lsp", "mcp", "completion"}

# In the tables, a flag without a command stands for that flag of every command.
KEYWORDS = {
    "-D": "sizes",
    "check --all": "every",
    "check --witness": "witnesses",
    "drive --verbose": "echo",
    "explore --counterexample": "start",
    "explore --from": "start",
    "fmt --check": "write",
    "linearizable more": "history",
    "prove --instance-only": "unbounded",
    "prove --invariant": "invariants",
    "export --invariant": "invariants",
    "show --as": "form",
    "simulate --weight": "weights",
}
METHODS = {  # flags that correspond to a method of the result, or to another function
    "--brief": spectrace.CommandResult.brief,
    "--html": spectrace.CommandResult.html,
    "--json": spectrace.CommandResult.data,
    "--verbose": spectrace.CommandResult.verbose,
    "compare --output": Sweep.save,
    "explore --at": Explorer.go,
    "simulate --output": spectrace.Simulation.save,
    "sweep --output": Sweep.save,
    "sweep --summary": Sweep.save_summary,
    "test --github": Tests.github,
    "test --junit": Tests.junit,
    "test --sarif": Tests.sarif,
    "validate --coverage": Validated.lines,
    "validate --coverage-html": Validated.coverage_html,
    "validate --history": spectrace.linearizable,
}
ONLY_IN_A_TERMINAL = {
    "check --follow",
    "explore --no-open",
    "explore --port",
    "explore --terminal",
    "run --data",  # a real cluster is a server
    "run --addresses",
    "run --node",
    "run --no-record",
    "run --record-size",
    "run --max-data",
    "run --replace",
    "run --force",
    "run --simulate",
    "tlc --java-home",
}


def flags_of(command: str) -> list[str]:
    """The long name of each flag, and the name of each argument."""
    return [max(p.opts, key=len) for p in load_parser().load_command(command).params]


@pytest.mark.parametrize("command", sorted(COMMANDS.keys() - NO_FUNCTION))
def test_every_flag_can_be_given_in_python(command: str) -> None:
    function = getattr(spectrace, FUNCTIONS.get(command, command), None)
    assert inspect.isfunction(function), f"`{command}` has no function: see CONTRIBUTING.md"
    keywords = inspect.signature(function).parameters
    for flag in flags_of(command):
        names = {flag, f"{command} {flag}"}
        if f"{command} {flag}" in KEYWORDS or names.isdisjoint({*METHODS, *ONLY_IN_A_TERMINAL}):
            usual = flag.removeprefix("--").removeprefix("no-").replace("-", "_")
            keyword = KEYWORDS.get(f"{command} {flag}") or KEYWORDS.get(flag) or usual
            assert keyword in keywords, (
                f"{flag} needs the keyword `{keyword}` in `{function.__name__}`, "
                "or a row in this file"
            )


def test_the_tables_have_only_flags_that_exist() -> None:
    known = {
        key
        for command in COMMANDS
        for flag in flags_of(command)
        for key in (flag, f"{command} {flag}")
    }
    assert {*KEYWORDS, *METHODS, *ONLY_IN_A_TERMINAL} <= known


def test_the_page_states_the_names_that_differ() -> None:
    page = (REPO / "docs/reference/library.md").read_text(encoding="utf-8")
    section = page.partition("## Names that differ")[2].partition("\n## ")[0]
    rows = [set(re.findall(r"[\w-]+", line)) for line in section.splitlines()]
    methods = {flag: method.__name__ for flag, method in METHODS.items()}
    flags = {flag: name for flag, name in (KEYWORDS | methods).items() if "-" in flag}
    for typed, name in (FUNCTIONS | dict.fromkeys(NO_FUNCTION, "none") | flags).items():
        assert any({*typed.split(), name} <= row for row in rows), (
            f"docs/reference/library.md has no row for `{typed}`"
        )


def test_a_type_checker_sees_the_public_names_and_no_others() -> None:
    source = Path(spectrace.__file__).read_text(encoding="utf-8")
    seen: dict[str, object] = {}
    exec(source.replace("TYPE_CHECKING = False", "TYPE_CHECKING = True"), seen)
    assert "__getattr__" not in seen  # with it, `from spectrace import Nonsense` passes mypy
    assert {name: seen.get(name) for name in spectrace.__all__} == {
        name: getattr(spectrace, name) for name in spectrace._HOME
    }
