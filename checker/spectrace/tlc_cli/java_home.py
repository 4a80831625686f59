"""A folder whose `bin/java` runs spectrace in place of TLC, its parser SANY and `pcal.trans`.

The TLA+ extension of VS Code and many scripts start these tools through `java`, but let the user
choose the Java home. `spectrace tlc --java-home` makes one whose `java` is a shell script. That
calls `run_as_java`, which reads the command line as Java would, and looks at the main class. Any
other class, and TLC's debugger, is handed to a real Java.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import shlex
import sys
import zlib
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NoReturn

from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import describe_error, require_posix
from spectrace.core.base.spec_files import write
from spectrace.core.base.version import __version__
from spectrace.core.report.output import write_stdout
from spectrace.core.system.processes import replace_process
from spectrace.tlc_cli.api import tlc
from spectrace.tlc_cli.class_path import list_module_folders, read_manifest
from spectrace.tlc_cli.flags import split_file, split_variable

TLC = "tlc2.TLC"
SANY = "tla2sany.SANY"
TRANSLATOR = "pcal.trans"
LIBRARY = "-DTLA-Library="
SCRIPT_START = "#!/bin/sh\n# Made by `spectrace tlc --java-home`.\n"
# Editors and scripts ask for a version of Java that is recent enough for TLC.
VERSION = f'java version "21.0.0"\nspectrace {__version__}, in place of Java for the TLA+ tools'
# The editor asks for the version before every run, so the shell answers without starting Python.
SCRIPT = """\
if [ "$*" = -version ]; then echo {version} >&2; exit; fi
exec {python} -P -m spectrace tlc --as-java "$@"
"""
TRIED_VARIABLE = "SPECTRACE_JAVA_TRIED"  # a hash of the command, and the `java`s tried for it
CLASS_PATH_OPTIONS = ("-cp", "-classpath", "--class-path")
OPTIONS_WITH_VALUE = re.compile(
    r"-p|--((upgrade-)?module-path|add-(modules|opens|exports|reads)|(limit-modules|patch-module)"
    r"|enable-native-access|source)"
)


def make_java_home(arguments: Sequence[str]) -> int:
    """Makes the folder, and prints its path and the editor's setting. Raises UsageError."""
    require_posix("tlc --java-home")
    if len(arguments) > 1 or any(not word or word.startswith("-") for word in arguments):
        raise UsageError("--java-home takes one folder at most, and no flags")
    home = Path(os.path.abspath(arguments[0] if arguments else _choose_home()))
    java = home / "bin" / "java"
    if os.path.lexists(java) and not _is_ours(java):
        raise UsageError(f"{java} exists, and spectrace did not make it", "name another folder")
    is_on_path = os.path.realpath(java.parent) in map(os.path.realpath, os.get_exec_path())
    if is_on_path and not os.path.lexists(java):
        raise UsageError(f"{java.parent} is on the PATH", "name another folder")
    script = SCRIPT.format(version=shlex.quote(VERSION), python=shlex.quote(sys.executable))
    try:
        java.parent.mkdir(parents=True, exist_ok=True)
        write(java, os.fsencode(SCRIPT_START + script), rewrites=True)
        java.chmod(0o755)
    except OSError as error:
        raise UsageError(f"cannot make {java}: {describe_error(error)}") from None
    write_stdout(f"{home}\n")  # alone on stdout, for `JAVA_HOME=$(…)`
    setting = json.dumps(str(home), ensure_ascii=False)
    sys.stderr.write(f'In the settings of VS Code, add:\n    "tlaplus.java.home": {setting}\n')
    return 0


def _choose_home() -> Path:
    data = os.environ.get("XDG_DATA_HOME") or os.path.expanduser("~/.local/share")
    if not os.path.isabs(data):
        raise UsageError("there is no data folder for this user", "name one: --java-home FOLDER")
    return Path(data, "spectrace", "java")


def _is_ours(java: Path) -> bool:
    with contextlib.suppress(OSError), java.open("rb") as file:
        return file.read(len(SCRIPT_START)) == SCRIPT_START.encode()
    return False


@dataclass
class _Command:
    """A command line of Java."""

    class_path: str
    options: list[str] = field(default_factory=list)
    main: str = ""
    """The main class, if there is one."""
    arguments: list[str] = field(default_factory=list)


def run_as_java(words: Sequence[str], echo: Callable[[str], None]) -> int:
    """Runs a command line of Java, and returns its exit code. Raises UsageError."""
    command = _read_command(words)
    if not command.main and {"-version", "--version"} & set(command.options):
        print(VERSION, file=sys.stdout if "--version" in command.options else sys.stderr)
        return 0
    if command.main == TRANSLATOR:
        return tlc(command.arguments, translate=True, echo=echo).exit
    if command.main not in (TLC, SANY) or "-debugger" in command.arguments:
        _hand_over(words, command)
    # Of several values of a property, Java takes the last.
    settings = {word.partition("=")[0]: word for word in command.options if word.startswith("-D")}
    library = settings.pop(LIBRARY[:-1], "").partition("=")[2].split(os.pathsep)
    heap = [word for word in command.options if word.startswith("-Xmx")][-1:]
    with TemporaryDirectory(prefix="spectrace") as unpacked:
        class_path = list_module_folders(command.class_path, Path(unpacked))
        folders = [LIBRARY + os.pathsep.join(filter(os.path.isdir, library))]
        folders += ["-cp", os.pathsep.join(filter(os.path.isdir, class_path))]
        if command.main == SANY:
            return tlc([*folders, *command.arguments], parse=True, echo=echo).exit
        return tlc([*settings.values(), *heap, *folders, *command.arguments], echo=echo).exit


def _read_command(words: Sequence[str]) -> _Command:
    command = _Command(os.environ.get("CLASSPATH", os.curdir))
    pending = [*split_variable("JAVA_TOOL_OPTIONS"), *split_variable("JDK_JAVA_OPTIONS"), *words]
    while pending and not command.main:
        word = pending.pop(0)
        if word.startswith("@"):
            # As in Java, one such file cannot name another.
            pending[:0] = [re.sub("^@", "./@", part) for part in split_file(word[1:])]
        elif word in CLASS_PATH_OPTIONS and pending:
            command.class_path = pending.pop(0)
        elif word.startswith("--class-path="):
            command.class_path = word.partition("=")[2]
        elif word == "-jar" and pending:
            jar = command.class_path = pending.pop(0)
            default = TLC if Path(jar).name.startswith("tla2tools") else jar
            command.main = read_manifest(Path(jar), "Main-Class") or default
        elif OPTIONS_WITH_VALUE.fullmatch(word):
            del pending[:1]
        elif word.startswith("-"):
            command.options.append(word)
        else:
            command.main = word.replace("/", ".")
    command.options += split_variable("_JAVA_OPTIONS")
    command.arguments = pending
    return command


def _hand_over(words: Sequence[str], command: _Command) -> NoReturn:
    """Replaces this process by a real Java. Raises UsageError if there is none."""
    require_posix("tlc --as-java")
    environment = dict(os.environ)
    folders = os.get_exec_path()
    if home := environment.get("JAVA_HOME"):
        folders.insert(0, os.path.join(home, "bin"))
        if _is_ours(Path(home, "bin", "java")):
            del environment["JAVA_HOME"]  # some launchers follow it
    # A launcher may lead back here all the same. Then the next one gets its turn.
    task = str(zlib.crc32(repr([command.main, *command.arguments]).encode()))
    last_task, *tried = environment.get(TRIED_VARIABLE, "").split(os.pathsep)
    if last_task != task:
        tried = []
    for java in (os.path.abspath(os.path.join(folder, "java")) for folder in folders):
        if java not in tried and not _is_ours(Path(java)):
            environment[TRIED_VARIABLE] = os.pathsep.join([task, *tried, java])
            with contextlib.suppress(OSError):
                replace_process([java, *words], environment)
    wanted = "the debugger" if command.main == TLC else command.main or "this command"
    raise UsageError(
        f"{wanted} needs Java, and there is none in JAVA_HOME or on the PATH",
        f"spectrace stands in only for {TLC}, {SANY} and {TRANSLATOR}",
    )
