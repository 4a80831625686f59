"""The command line: runs a command, and reports errors in one line and by the exit code.

Each command is a file, `commands/NAME.py`, whose function `command` is decorated with its flags.
Only the file of the given command is imported. With `--json` there is exactly one object on stdout,
also after an error.

The parser is built with typer, which takes longer to load than a small check. So `_dispatch` reads
an ordinary command line without it, and uses it only for help, errors and unusual arguments.
"""

from __future__ import annotations

import gc
import os
import sys
from functools import cache
from importlib import import_module
from types import ModuleType
from typing import TYPE_CHECKING, Any, NoReturn

from spectrace.core.base.exits import require_posix
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.report.output import (
    StdoutError,
    prepare_streams,
    run_and_flush,
)
from spectrace.core.system import POSIX_COMMANDS
from spectrace.core.system.shell import exit_at_once, read_arguments
from spectrace.core.system.signals import release_interrupts, terminating_as_interrupt

if TYPE_CHECKING:
    from spectrace.core.commands.parser import Parser

GROUPS = {  # what a user wants: the commands for it, each with a summary
    "More ways to write a spec": {
        "new": "Write a starter spec, a driver, or a binding for a log.",
        "show": "Show the structure of a spec, or the steps of a trace.",
        "fmt": "Format specs in place.",
        "list": "List the shipped protocols.",
    },
    "More ways to check a spec": {
        "check": "Explore every reachable state of one instance.",
        "test": "Like `check`, for every instance and what it expects.",
        "simulate": "Take random walks; unlike `run`, with no nodes or timers.",
        "explore": "Step through a spec, in a browser or in the terminal.",
        "scenario": "Check whether some steps are possible, and if not, why.",
        "prove": "Prove properties with a solver, also for any size.",
        "weaken": "Change a spec, and list what no property notices.",
        "tlc": "Check a TLA+ module with TLC's flags and output.",
    },
    "More ways to test code": {
        "drive": "Test code with the steps of a spec, also for races.",
        "validate": "Check an implementation's log against a spec.",
        "extract": "Convert text logs into input for `validate`.",
        "linearizable": "Like `validate`, but for the calls and results of clients.",
        "mutate": "Like `weaken`, but change a log: does `validate` notice?",
    },
    "More ways to run and measure": {
        "run": "Run a spec as a cluster, over TCP or in simulated time.",
        "client": "Send requests to a running cluster or its store.",
        "compare": "Compare protocols under the same simulated load.",
        "sweep": "Run commands over ranges of sizes, faults and seeds.",
    },
    "Other": {
        "export": "Export a state graph, a trace, SMT-LIB or a TLA+ module.",
        "docs": "Print a page of the manual, or list its pages.",
        "guide": "Print the language on one page, with an example.",
        "lsp": "Run the language server, for editors.",
        "mcp": "Run a Model Context Protocol server, for language models.",
        "completion": "Print a script for shell completion.",
    },
}
COMMANDS = {name: summary for group in GROUPS.values() for name, summary in group.items()}
FIRST_COMMANDS = ("new", "check", "explore", "prove", "drive", "validate", "run", "docs")
PART_COMMANDS = {  # the packages that have the files of the commands that are not the core's
    "spectrace.drivers": ("drive",),
    "spectrace.editors": ("lsp", "mcp"),
    "spectrace.experiments": ("sweep", "weaken"),
    "spectrace.histories": ("linearizable",),
    "spectrace.logs": ("extract", "mutate", "validate"),
    "spectrace.proofs": ("prove",),
    "spectrace.tlc_cli": ("tlc",),
    "spectrace_impl": ("client", "compare", "run"),
}
PACKAGES = {name: package for package, names in PART_COMMANDS.items() for name in names}


def import_command(name: str) -> ModuleType:
    """Imports the module that defines a command."""
    package = PACKAGES.get(name, "spectrace.core")
    return import_module(f"{package}.commands.{name}")


@cache
def load_parser() -> Parser:
    """Builds the parser of the whole command line, with its help and its error messages."""
    from spectrace.core.commands.parser import Parser

    sections = {"Main commands": {name: COMMANDS[name] for name in FIRST_COMMANDS}}
    for title, group in GROUPS.items():
        sections[title] = {name: x for name, x in group.items() if name not in FIRST_COMMANDS}
    return Parser(COMMANDS, sections, import_command)


def main() -> NoReturn:
    """Runs the command line and exits."""
    prepare_streams()
    arguments = read_arguments()
    code = run_and_flush(lambda: with_deep_stack(run)(arguments))
    if arguments[:1] in (["check"], ["tlc"]):  # no code of the user has run
        exit_at_once(code)
    gc.freeze()  # skips the garbage collection of all objects at exit
    sys.exit(code)


def run(argv: list[str]) -> int:
    """Runs one command, and returns its exit code."""
    try:
        release_interrupts()  # start.py has held them
        if "_SPECTRACE_COMPLETE" in os.environ:
            return load_parser().complete(argv)
        with terminating_as_interrupt():
            return _dispatch(argv)
    except StdoutError, SystemExit:
        raise
    except BrokenPipeError as error:
        raise StdoutError(error) from None
    except BaseException as error:
        from spectrace.core.report.failures import print_failure

        return print_failure(error, "--json" in argv, "--brief" in argv)


def _dispatch(argv: list[str]) -> int:
    if argv[:1] == ["help"]:
        argv = [*argv[1:2], "--help"]
    if argv and argv[0] in POSIX_COMMANDS:
        require_posix(f"spectrace {argv[0]}")
    if argv and argv[0] in COMMANDS:
        from spectrace.core.commands.plain_words import UnusualWords, read_words

        module = import_command(argv[0])
        # A command may rearrange its words first, as `tlc` does for flags such as `-config`.
        arrange = getattr(module, "arrange_words", list)
        try:
            values = read_words(module.command.flags, arrange(argv[1:]))
        except UnusualWords:
            pass
        else:
            return int(module.command(**values))
    return load_parser().dispatch(argv)


# `app`, the typer application, is built only on demand: tests and the generator of the docs use it.
def __getattr__(name: str) -> Any:
    if name != "app":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return load_parser().app
