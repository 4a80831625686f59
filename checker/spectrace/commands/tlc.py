"""`spectrace tlc`: takes TLC's command line, and gives its output and exit codes."""

from __future__ import annotations

from typing import Annotated, Any

from typer import Argument, Option

from spectrace.commands import options
from spectrace.commands.help import GroupedCommand
from spectrace.report.output import print_json, write_stdout
from spectrace.tools.tlc.api import tlc


class Command(GroupedCommand):
    """Leaves all words but its own flags as they are: `-config` is no group of short flags."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        args = ["--help" if word == "-help" else word for word in args]
        own = {flag for param in self.get_params(ctx) for flag in param.opts if flag[0] == "-"}
        flags = [word for word in args if word in own]
        others = [word for word in args if word not in own]
        return super().parse_args(ctx, [*flags, "--", *others])


def command(
    arguments: Annotated[
        list[str] | None,
        Argument(metavar="ARGS...", help="Options of TLC and of the JVM, and the module."),
    ] = None,
    translate: Annotated[
        bool,
        Option("--translate", help="Translate PlusCal in place, with the flags of pcal.trans."),
    ] = False,
    json: options.Json = False,
) -> int:
    """Check a TLA+ module with TLC's flags, output and exit codes.

    Write `spectrace tlc` in place of `java -cp tla2tools.jar tlc2.TLC`. `spectrace docs tlc`
    lists the flags, and what differs.
    """
    words = arguments or []
    if json:
        run = tlc(words, translate=translate)
        print_json(run.data())
        return run.exit
    return tlc(words, translate=translate, echo=lambda text: write_stdout(f"{text}\n")).exit
