"""`spectrace tlc`: takes TLC's command line, and gives its output and exit codes."""

from __future__ import annotations

from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag
from spectrace.core.commands.help import GroupedCommand
from spectrace.core.report.output import print_json, write_stdout
from spectrace.tlc_cli.api import tlc

AS_JAVA = "--as-java"  # from the `bin/java` of --java-home, before a command line of Java
OTHER_CLASSES = ("pcal.trans", "tla2sany.SANY")


class Command(GroupedCommand):
    """Leaves all words but its own flags as they are: `-config` is no group of short flags."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        if args[:1] == [AS_JAVA]:
            return super().parse_args(ctx, ["--", *args])
        args = ["--help" if word == "-help" else word for word in args]
        own = {flag for param in self.get_params(ctx) for flag in param.opts if flag[0] == "-"}
        flags = [word for word in args if word in own]
        others = [word for word in args if word not in own]
        return super().parse_args(ctx, [*flags, "--", *others])


FLAGS = [
    Flag(
        "ARGS...",
        "Options of TLC and of the JVM, and the module.",
        "arguments",
        list[str],
        default=None,
    ),
    Flag("--translate", "Translate PlusCal in place, with the flags of pcal.trans."),
    Flag("--parse", "Only parse modules, with the flags and output of SANY."),
    Flag("--java-home", "Make a folder whose bin/java runs this, for the editor."),
]


@derive_flags(tlc, FLAGS)
def command(arguments: list[str] | None, java_home: bool, json: bool, **switches: Any) -> int:
    """Check a TLA+ module with TLC's flags, output and exit codes.

    Write `spectrace tlc` in place of `java -cp tla2tools.jar tlc2.TLC`. `spectrace docs tlc`
    lists the flags, and what differs.
    """
    words = arguments or []
    if java_home:
        from spectrace.tlc_cli.java_home import make_java_home

        if json or any(switches.values()):
            raise UsageError("--java-home takes no other flags")
        return make_java_home(words)
    if words[:1] == [AS_JAVA] or (not json and set(OTHER_CLASSES) & set(words)):
        from spectrace.tlc_cli.java_home import run_as_java

        return run_as_java(words[1:] if words[0] == AS_JAVA else words, _echo)
    if json:
        run = tlc(words, **switches)
        print_json(run.data())
        return run.exit
    return tlc(words, **switches, echo=_echo).exit


def _echo(text: str) -> None:
    write_stdout(f"{text}\n")
