"""How a flag is declared, and the flags that mean the same in every command that has them.

A command has the flag of each keyword of its library function (see `deriving.py`). `--help`, shell
completion, and the reference of both the flags and the functions come from these declarations.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any, Literal, NamedTuple

from spectrace.core.base.arguments import MAX_THREADS
from spectrace.core.spec.language.settings import parse_definitions, parse_duration, parse_memory

# As a `Flag.default`, this means: use the default of the function's parameter.
INHERITED: Any = object()


class Flag(NamedTuple):
    """A flag or an argument of a command."""

    usage: str
    """The spellings and the name of the value: "--instance -i NAME", or for an argument "SPEC"."""
    help: str
    keyword: str = ""
    """The parameter to set, if its name differs from the flag's. `--no-x` sets `x` to False."""
    kind: Any = None
    """The type on the command line. By default int if there is a `least`, and otherwise str."""
    least: int | None = None  # with `most`, the range of an integer value
    most: int | None = None
    parse: Callable[[Any], object] | None = None
    """Converts what was given to the value of the parameter. Raises UsageError."""
    default: Any = INHERITED
    """The value if the flag is absent. With None, the parameter is then left out of the call."""
    heading: str = ""
    """Its heading in `--help`; by default that of the shared flag for the same parameter."""

    @property
    def spellings(self) -> list[str]:
        return [word for word in self.usage.split() if word.startswith("-")]

    @property
    def metavar(self) -> str:
        """The name of its value. A switch has none."""
        return " ".join(word for word in self.usage.split() if not word.startswith("-"))

    @property
    def given_type(self) -> Any:
        """The type of its value on the command line."""
        return self.kind or (bool if not self.metavar else str if self.least is None else int)

    @property
    def is_negated(self) -> bool:
        return self.usage.startswith("--no-")

    @property
    def parameter(self) -> str:
        name = self.usage.split()[0].removeprefix("--no-").removeprefix("--")
        return self.keyword or name.lower().replace("-", "_")


def split_commas(text: str) -> list[str]:
    return [name for name in map(str.strip, text.split(",")) if name]


def group_flags(*items: Flag | str) -> list[Flag]:
    """Returns the flags. A string among them is the heading in `--help` of those that follow it."""
    flags, heading = [], ""
    for item in items:
        if isinstance(item, str):
            heading = item
        else:
            flags.append(item._replace(heading=heading or item.heading))
    return flags


COMMON_FLAGS = "Common options"
WHAT_TO_CHECK = "What to check"
OTHER_FLAGS = "Other options"
# The shared flags, under their headings in `--help`.
GROUPS = {
    COMMON_FLAGS: [
        Flag("--instance -i NAME", "The instance to use (default: the first)."),
        Flag(
            "-D NAME=VALUE",
            "Override a sort size or a parameter.",
            keyword="sizes",
            kind=list[str],
            parse=parse_definitions,
        ),
        Flag("--time-limit TIME", "Stop after this time: 30s, 2m, 1h.", parse=parse_duration),
        Flag("--not-checked NAME", "Accept this `not checked` entry.", kind=list[str]),
        Flag("--strict", "Exit with 20 also for remarks on coverage, unless they are intended."),
        Flag("--verbose -v", "Also print the method, timings and all that was not checked."),
        Flag("--json", "Print one JSON object instead of text."),
    ],
    WHAT_TO_CHECK: [
        Flag("--faults LIST", "Add faults to the instance: crash, stop(P), loss <= 2."),
        Flag("--no-deadlock", "Do not report deadlocks."),
        Flag("--witness NAME", "Show a trace that reaches this `reachable` property."),
    ],
    "Second checks": [
        Flag(
            "--audit TIME",
            "Time for rechecking a pass with the reference interpreter: 10s, `full` or `off`.",
        ),
    ],
    OTHER_FLAGS: [
        Flag("SPEC", "A .spec or .tla file, `-`, or a shipped protocol's name."),
        Flag("--encoding NAME", "That of a log, unless it is UTF-8 or has a byte order mark."),
        Flag("--seed S", "Random seed, to reproduce a run.", least=0),
    ],
    "Large runs": [
        Flag("--threads N", "Number of threads.", least=1, most=MAX_THREADS),
        Flag("--jobs N", "Number of parallel runs (default: one per core).", least=1, most=64),
        Flag("--max-states N", "Stop at N states.", least=1),
        Flag("--max-depth N", "Explore only traces of up to N steps.", least=0),
        Flag("--max-memory SIZE", "Memory limit: 500M, 4G.", parse=parse_memory),
        Flag("--save FOLDER", "Write checkpoints here, and resume from the last one.", kind=Path),
        Flag(
            "--resume FOLDER", "Like --save, but fail if the folder has no checkpoint.", kind=Path
        ),
        Flag(
            "--disk FOLDER",
            "Spill here when memory is full (default: the cache); `none`: stop instead.",
            parse=lambda folder: folder != "none" and folder,
        ),
        Flag("--ray ADDRESS", "Run on this Ray cluster; `local` starts one on this machine."),
    ],
    "TLA+": [
        Flag("--config FILE", "TLA+: the configuration (default: SPEC's .cfg)."),
        Flag("--library FOLDER", "TLA+: also look for modules here.", kind=list[str]),
        Flag("--allow-writes", "TLA+: let the spec write files."),
        Flag(
            "--pluscal PART",
            "TLA+: use the `algorithm` or its `translation`.",
            kind=Literal["algorithm", "translation"],
        ),
    ],
    "Output": [
        Flag("--output -o FILE", "Output file (default, or `-`: stdout).", kind=Path),
        Flag("--html FILE", "Also write the result as an HTML page (`-`: to stdout).", kind=Path),
        Flag("--brief", "Print at most a page: verdict, step names and reason."),
        Flag("--help", "Show this message and exit."),
    ],
}
SHARED = {
    flag.parameter: flag for title, flags in GROUPS.items() for flag in group_flags(title, *flags)
}
REPORT_FLAGS = [SHARED["html"], SHARED["brief"], SHARED["verbose"]]


def reword(parameter: str, text: str, **changes: Any) -> Flag:
    """Returns the shared flag for `parameter`, with another help text and changed fields."""
    return SHARED[parameter]._replace(help=text, **changes)
