"""The command line: runs a command, and reports errors in one line and by the exit code.

Each command is a file, `commands/NAME.py`, whose function `command` has the flags.  Only the file
of the given command is imported.  With `--json` there is exactly one object on stdout, also after
an error.
"""

from __future__ import annotations

import gc
import os
import signal
import sys
from collections.abc import Callable
from functools import cache
from importlib import import_module
from typing import Annotated, Any, NoReturn, get_args, get_origin, get_type_hints

import typer
from typer.core import TyperGroup

from spectrace import __version__
from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.base.stack import call_with_stack
from spectrace.report.output import (
    StdoutError,
    prepare_streams,
    print_json,
    run_and_flush,
    write_stdout,
)

CHECKER = "spectrace.commands"
CLUSTER = "spectrace_impl.commands"
COMMANDS = {  # name: (package of its file, first line of its help)
    "check": (CHECKER, "Explore every reachable state of an instance."),
    "prove": (CHECKER, "Prove an instance with a solver, without exploring it."),
    "test": (CHECKER, "Check every instance against what it expects."),
    "explore": (
        CHECKER,
        "Run a spec step by step: choose what happens next, in a browser or in the terminal.",
    ),
    "scenario": (
        CHECKER,
        "Are these steps possible, in this order? If not, which guard forbids them?",
    ),
    "simulate": (CHECKER, "Walk through an instance at random."),
    "sweep": (CHECKER, "Run commands over ranges of sizes, parameters, faults and seeds."),
    "validate": (CHECKER, "Hold a log of an implementation against a spec."),
    "mutate": (
        CHECKER,
        "Score a spec and a binding: how many small changes of an accepted log are noticed.",
    ),
    "weaken": (
        CHECKER,
        "Change a spec in small ways, and list the changes that no property notices.",
    ),
    "extract": (
        CHECKER,
        "Make a log that `validate` can read from text logs, by regular expressions.",
    ),
    "linearizable": (CHECKER, "Is a history of clients linearizable?"),
    "list": (CHECKER, "List the shipped protocols."),
    "show": (CHECKER, "Show the structure of a spec, or the steps of a trace."),
    "fmt": (CHECKER, "Bring specs into their one proper layout, in place."),
    "new": (CHECKER, "Write a small working spec to start from, or a binding for a log."),
    "export": (CHECKER, "Write a state graph, a behaviour, a proof's questions, or a TLA+ module."),
    "guide": (CHECKER, "Print the language on one page, with an example."),
    "lsp": (CHECKER, "Answer an editor in the Language Server Protocol, on stdin and stdout."),
    "mcp": (
        CHECKER,
        "Offer tools to language models by the Model Context Protocol, on stdin and stdout.",
    ),
    "docs": (CHECKER, "Print a page of the manual, or list its pages."),
    "completion": (
        CHECKER,
        "Print the script by which a shell completes commands, flags, specs and instances.",
    ),
    "run": (CLUSTER, "Run a spec as a cluster: for real over TCP, or simulated."),
    "compare": (
        CLUSTER,
        "Compare protocols under the same load, on the same simulated machines, network and disks.",
    ),
    "client": (CLUSTER, "Use the replicated store of a running cluster."),
}


class Commands(TyperGroup):
    """Imports a command when it is used."""

    def list_commands(self, ctx: Any) -> list[str]:
        return list(COMMANDS)

    def get_command(self, ctx: Any, cmd_name: str) -> Any:
        return _command(cmd_name) if cmd_name in COMMANDS else None

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        with formatter.section("Commands"):
            formatter.write_dl([(name, text) for name, (_, text) in COMMANDS.items()])


@cache
def _command(name: str) -> Any:
    module = import_module(f"{COMMANDS[name][0]}.{name}")
    single = typer.Typer(add_completion=False, rich_markup_mode=None, context_settings=HELP)
    single.command(name)(module.command)
    return _with_fast_conversion(typer.main.get_command(single), module.command)


def _with_fast_conversion(command: Any, function: Callable[..., Any]) -> Any:
    """Patches a command to bypass typer's conversion for simple values.  That conversion imports
    pydantic, which takes as long as exploring a small spec.
    """
    types = get_type_hints(function, include_extras=True)
    params_of = command.get_params

    def get_params(ctx: Any) -> Any:
        params = params_of(ctx)
        for param in params:
            if "process_value" not in vars(param):
                param.process_value = _converter(param, types.get(str(param.name)))
        return params

    command.get_params = get_params
    return command


def _converter(param: Any, hint: Any) -> Callable[[Any, Any], Any]:
    convert = param.process_value
    many = param.multiple or param.nargs != 1
    kind, option = get_args(hint)[:2] if get_origin(hint) is Annotated else (hint, None)

    def process_value(ctx: Any, value: Any) -> Any:
        found: Any
        if isinstance(value, str) and kind in (str, str | None):
            found = value
        elif isinstance(value, str) and kind in (int, int | None) and _is_within(value, option):
            found = int(value)
        elif isinstance(value, list | tuple) and value and kind in (list[str], list[str] | None):
            found = list(value)
        elif (
            value is param.default
            and not param.required
            and not isinstance(value, str)
            and (value is None or not many)
        ):
            found = () if many else value
        else:
            return convert(ctx, value)
        return param.callback(ctx, param, found) if param.callback else found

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
        "Model checker for distributed protocols: SPEC is a path, "
        "or the name of a shipped protocol."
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
    code = run_and_flush(lambda: call_with_stack(lambda: run(sys.argv[1:])))
    gc.freeze()  # skips the garbage collection of all objects at exit
    sys.exit(code)


def run(argv: list[str]) -> int:
    """Runs one command, and returns its exit code."""
    try:
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGINT})  # start.py has blocked it
        return _complete(argv) if "_SPECTRACE_COMPLETE" in os.environ else _dispatch(argv)
    except (StdoutError, SystemExit):
        raise
    except BrokenPipeError as why:
        raise StdoutError(why) from None
    except BaseException as why:
        from spectrace.report.failures import failure_from, wrap_for_terminal

        found = failure_from(why)
        if "--json" in argv:
            print_json(found.data(brief="--brief" in argv))
        else:
            text = (
                "".join(f"{line}\n" for line in found.brief())
                if "--brief" in argv
                else found.text()
            )
            sys.stderr.write(
                wrap_for_terminal(text, os.get_terminal_size(sys.stderr.fileno()).columns or 80)
                if sys.stderr.isatty()
                else text
            )
        return found.exit


def _complete(argv: list[str]) -> int:
    """Prints the completions of the last word, one a line."""
    from spectrace.commands.candidates import find_candidates

    group: Any = typer.main.get_command(app)
    write_stdout(
        "".join(
            f"{found}\n"
            for found in find_candidates(argv, COMMANDS, lambda name: group.get_command(None, name))
        )
    )
    return 0


@cache
def _top() -> Any:
    return _with_fast_conversion(typer.main.get_command(app), top)


def _dispatch(argv: list[str]) -> int:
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
    except Exception as why:
        # a ClickException; typer may bring its own copy of click
        if hasattr(why, "format_message"):
            raise _usage(why) from None
        raise


def _usage(why: Any) -> UsageError:
    """An error of typer as a Mistake."""
    text = str(why.format_message()).split("\n")[0].rstrip(".")
    context = getattr(why, "ctx", None)
    return UsageError(
        text[:1].lower() + text[1:],
        f"see `{context.command_path if context else 'spectrace'} --help`",
    )
