"""The command line: runs a command, and reports errors in one line and by the exit code.

Each command is a file, `commands/NAME.py`, whose function `command` is decorated with its flags.
Only the file of the given command is imported. With `--json` there is exactly one object on stdout,
also after an error.
"""

from __future__ import annotations

import gc
import os
import sys
from collections.abc import Callable
from functools import cache
from importlib import import_module
from types import ModuleType
from typing import Annotated, Any, NoReturn, get_args, get_origin, get_type_hints

import typer
from typer.core import TyperGroup

from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import Exit, require_posix
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.base.version import __version__
from spectrace.core.report.output import (
    StdoutError,
    prepare_streams,
    run_and_flush,
    write_stdout,
)
from spectrace.core.system import POSIX_COMMANDS
from spectrace.core.system.shell import read_arguments
from spectrace.core.system.signals import release_interrupts

GROUPS = {  # what a user wants: the commands for it, each with a summary
    "Write a spec": {
        "new": "Write a starter spec, a driver, or a binding for a log.",
        "show": "Show the structure of a spec, or the steps of a trace.",
        "fmt": "Format specs in place.",
        "list": "List the shipped protocols.",
    },
    "Check a spec": {
        "check": "Explore every reachable state of an instance.",
        "test": "Check every instance against what it expects.",
        "simulate": "Look for bugs on random walks.",
        "explore": "Step through a spec, in a browser or in the terminal.",
        "scenario": "Check whether some steps are possible, and if not, why.",
        "prove": "Prove properties with a solver, also for any size.",
        "weaken": "List the changes of a spec that no property notices.",
        "tlc": "Check a TLA+ module with TLC's flags and output.",
    },
    "Test code": {
        "drive": "Test code by taking the steps of a spec in it.",
        "validate": "Check an implementation's log against a spec.",
        "extract": "Convert text logs into input for `validate`.",
        "linearizable": "Check a history for linearizability or an isolation level.",
        "mutate": "Count the changes of a log that `validate` notices.",
    },
    "Run and measure": {
        "run": "Run a spec as a cluster, over TCP or simulated.",
        "client": "Use the replicated store of a running cluster.",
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


class Commands(TyperGroup):
    """Imports a command when it is used."""

    def list_commands(self, ctx: Any) -> list[str]:
        return list(COMMANDS)

    def get_command(self, ctx: Any, cmd_name: str) -> Any:
        return _command(cmd_name) if cmd_name in COMMANDS else None

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        width = max(map(len, COMMANDS))
        sections = {"Main commands": list(FIRST_COMMANDS)}
        for title, group in GROUPS.items():
            sections[title] = [name for name in group if name not in FIRST_COMMANDS]
        for title, names in sections.items():
            with formatter.section(title):
                formatter.write_dl([(name.ljust(width), COMMANDS[name]) for name in names])


def import_command(name: str) -> ModuleType:
    """The file of a command."""
    package = PACKAGES.get(name, "spectrace.core")
    return import_module(f"{package}.commands.{name}")


@cache
def _command(name: str) -> Any:
    from spectrace.core.commands.help import GroupedCommand  # too slow for `spectrace --help`

    module = import_command(name)
    single = typer.Typer(add_completion=False, rich_markup_mode=None, context_settings=HELP)
    single.command(name, cls=getattr(module, "Command", GroupedCommand))(module.command)
    return _with_fast_conversion(typer.main.get_command(single), module.command.__annotations__)


def _with_fast_conversion(command: Any, types: dict[str, Any]) -> Any:
    """Patches a command to bypass typer's conversion of simple values.

    That conversion imports pydantic, which takes as long as exploring a small spec.
    """
    params_of = command.get_params

    def get_params(ctx: Any) -> Any:
        params = params_of(ctx)
        for param in params:
            if hasattr(param, "process_value") and "process_value" not in vars(param):
                param.process_value = _make_converter(param, types.get(str(param.name)))
        return params

    command.get_params = get_params
    return command


def _make_converter(param: Any, hint: Any) -> Callable[[Any, Any], Any]:
    convert = param.process_value
    many = param.multiple or param.nargs != 1
    kind, option = get_args(hint)[:2] if get_origin(hint) is Annotated else (hint, None)

    def process_value(ctx: Any, value: Any) -> Any:
        converted: Any
        if isinstance(value, str) and kind in (str, str | None):
            converted = value
        elif isinstance(value, str) and kind in (int, int | None) and _is_within(value, option):
            converted = int(value)
        elif isinstance(value, list | tuple) and value and kind in (list[str], list[str] | None):
            converted = list(value)
        elif (
            value is param.default
            and not param.required
            and not isinstance(value, str)
            and (value is None or not many)
        ):
            converted = () if many else value
        else:
            return convert(ctx, value)
        return param.callback(ctx, param, converted) if param.callback else converted

    return process_value


def _is_within(text: str, option: Any) -> bool:
    """Is it a plain number that the option allows?"""
    if not (text.isascii() and text.isdigit() and len(text) < 19):
        return False
    least = getattr(option, "min", None)
    most = getattr(option, "max", None)
    return (least is None or least <= int(text)) and (most is None or int(text) <= most)


HELP = {"help_option_names": ["-h", "--help"]}
app = typer.Typer(
    name="spectrace",
    cls=Commands,
    add_completion=False,
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    context_settings=HELP,
    help=(
        "Check, prove and test distributed protocols. A SPEC is a .spec file, a TLA+ module "
        "(.tla), or the name of a shipped protocol.\n\n"
        "Start with: spectrace new lock && spectrace check lock.spec"
    ),
)


@app.callback(invoke_without_command=True)
def top(
    context: typer.Context,
    version: Annotated[bool, typer.Option("--version", help="Print the version.")] = False,
) -> None:
    if version:
        write_stdout(f"spectrace {__version__}\n")
        raise typer.Exit(0)
    if context.invoked_subcommand is None:
        write_stdout(context.get_help() + "\n")
        raise typer.Exit(Exit.USAGE)


def main() -> NoReturn:
    """Runs the command line and exits."""
    prepare_streams()
    code = run_and_flush(lambda: with_deep_stack(run)(read_arguments()))
    gc.freeze()  # skips the garbage collection of all objects at exit
    sys.exit(code)


def run(argv: list[str]) -> int:
    """Runs one command, and returns its exit code."""
    try:
        release_interrupts()  # start.py has held them
        return _complete(argv) if "_SPECTRACE_COMPLETE" in os.environ else _dispatch(argv)
    except (StdoutError, SystemExit):
        raise
    except BrokenPipeError as error:
        raise StdoutError(error) from None
    except BaseException as error:
        from spectrace.core.report.failures import print_failure

        return print_failure(error, "--json" in argv, "--brief" in argv)


def _complete(argv: list[str]) -> int:
    """Prints the completions of the last word, one a line."""
    from spectrace.core.commands.candidates import find_candidates

    group: Any = typer.main.get_command(app)
    candidates = find_candidates(argv, COMMANDS, lambda name: group.get_command(None, name))
    write_stdout("".join(f"{candidate}\n" for candidate in candidates))
    return 0


@cache
def _top() -> Any:
    return _with_fast_conversion(
        typer.main.get_command(app), get_type_hints(top, include_extras=True)
    )


def _check_repeated_flags(argv: list[str]) -> None:
    """Warns of a flag that is given twice though only its last value counts."""
    if not argv or argv[0] not in COMMANDS:
        return
    own = argv[: argv.index("--")] if "--" in argv else argv
    names = [word.partition("=")[0] for word in own if word.startswith("-")]
    for param in _command(argv[0]).params:
        if sum(map(names.count, param.opts)) < 2 or param.multiple or param.is_flag:
            continue
        flag = max(param.opts, key=len)
        if flag == "--faults":  # a lost fault would give a wrong `holds`
            raise UsageError("--faults is given twice", "list all faults in one, with commas")
        sys.stderr.write(f"warning: {flag} is given twice, and only the last value counts\n")


def _dispatch(argv: list[str]) -> int:
    if argv and argv[0] in POSIX_COMMANDS:
        require_posix(f"spectrace {argv[0]}")
    _check_repeated_flags(argv)
    try:
        command = _top()
        # `app()` would end at Ctrl-C without a message
        with command.make_context("spectrace", list(argv)) as context:
            code = command.invoke(context)
        return code if isinstance(code, int) else 0
    except typer.Exit as done:
        return int(done.exit_code)
    except typer.Abort:
        raise KeyboardInterrupt from None
    except Exception as error:
        # a ClickException; typer may bring its own copy of click
        if hasattr(error, "format_message"):
            raise _to_usage_error(error) from None
        raise


def _to_usage_error(error: Any) -> UsageError:
    """Converts an error of typer to a UsageError."""
    text = str(error.format_message()).split("\n")[0].rstrip(".")
    context = getattr(error, "ctx", None)
    return UsageError(
        text[:1].lower() + text[1:],
        f"see `{context.command_path if context else 'spectrace'} --help`",
    )
