"""`spectrace tlc`: takes TLC's command line, and gives its output and exit codes."""

from __future__ import annotations

from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag
from spectrace.core.report.output import print_json, write_stdout
from spectrace.tlc_cli.api import tlc

AS_JAVA = "--as-java"  # from the `bin/java` of --java-home, before a command line of Java
OTHER_CLASSES = ("pcal.trans", "tla2sany.SANY")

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


def arrange_words(words: list[str]) -> list[str]:
    """Puts all words but the own flags after `--`: `-config` is no group of short flags."""
    if words[:1] == [AS_JAVA]:
        return ["--", *words]
    words = ["--help" if word == "-help" else word for word in words]
    own = {"-h", "--help", *(x for flag in vars(command)["flags"].values() for x in flag.spellings)}
    return [*(x for x in words if x in own), "--", *(x for x in words if x not in own)]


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
