"""Reads the command line of `spectrace tlc`, which is that of TLC and its JVM, into `Settings`.

The table `FLAGS` says what becomes of each flag and each Java property (`-Dname=value`). A
*supported* one changes the settings. An *ignored* one cannot matter here, such as the tuning of
fingerprints, and is accepted so that existing scripts work. A *refused* one asks for something that
spectrace does not do, and is an error.
"""

from __future__ import annotations

import os
import re
from collections import deque
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple, get_args

from spectrace.core.base.arguments import MAX_COUNT, MAX_THREADS, suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.spec_files import load_bytes
from spectrace.core.models.loading.tla_options import PlusCalChoice

MAIN_CLASS = "tlc2.TLC"
TLC_PACKAGES = ("tlc2.", "tla2sany.", "util.")  # an unknown property of these is refused
# Java reads these variables, except for JAVA_OPTS, which the scripts that start TLC pass on.
JAVA_VARIABLES = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "JAVA_OPTS", "_JAVA_OPTIONS")
QUOTED = re.compile(r"""(["'])(.*?)\1""", re.S)
VARIABLE_WORD = re.compile(r"""(?:[^\s"']|"[^"]*"|'[^']*')+""", re.A)
# In a file of arguments, a quote also ends with its line, and only there does a backslash escape.
FILE_QUOTED = re.compile(r"""(["'])((?:\\[\r\n]\s*|\\.|(?!\1)[^\r\n])*)\1?""")
FILE_WORD = re.compile(rf"""(?:[^\s"'#]|{FILE_QUOTED.pattern})*(?P<comment>#[^\r\n]*)?""", re.A)
ESCAPES = {"n": "\n", "r": "\r", "t": "\t", "f": "\f"}
EXTENDED_STATISTICS = "-Dtlc2.tool.Simulator.extendedStatistics"
QUEUES = ("StateDeque", "MemStateQueue", "DiskStateQueue", "DiskByteArrayQueue")
SIMULATION_OPTION = re.compile(r"(num|file|stats|sched)=.*")
INVARIANT_ON_LEVEL = (
    'LET _TLC == INSTANCE TLC _Nat == INSTANCE Naturals IN _Nat!<(_TLC!TLCGet("level"), {})'
)
DOT_OPTIONS = ("actionlabels", "colorize", "constrained", "snapshot", "strict", "stuttering")
TRACE_FORMATS = ("tlc", "json", "tla", "tlcplain", "tlcaction", "dot")


class Dump(NamedTuple):
    path: Path
    options: frozenset[str] | None
    """The options of `-dump dot`; None for a list of states."""


@dataclass
class Settings:
    """What a command line asks for."""

    module: Path = Path()
    config: Path | None = None
    library: list[Path] = field(default_factory=list)
    class_path: str = ""
    """Its folders and jars are searched for modules after the library."""
    invariants: list[str] = field(default_factory=list)
    postconditions: list[str] = field(default_factory=list)
    """Each is `Module!Operator`."""
    properties: dict[str, str] = field(default_factory=dict)
    """All Java properties that were given, by `-Dname`, which is how `TLCGet` names them."""

    mode: str = "bfs"
    """One of "bfs", "simulate" and "generate"."""
    deadlock: bool = True
    continues: bool = False
    strict: bool = False
    writes_anywhere: bool = False
    depth_first: bool = False
    pluscal: PlusCalChoice | None = None
    early_liveness: bool = True
    workers: int | None = 1
    """None for all cores."""
    max_memory: int | None = None
    time_limit: int | None = None
    seed: int | None = None
    depth: int = 100
    traces: int | None = None
    """How many behaviours each worker simulates."""
    trace_prefix: str | None = None
    """How the names of the files for the behaviours of a simulation begin."""

    checkpoint_minutes: int = 0
    recover: Path | None = None
    metadir: Path | None = None

    dump: Dump | None = None
    trace_files: list[tuple[str, Path]] = field(default_factory=list)
    """The format and the path of each `-dumpTrace`."""
    coverage_minutes: int | None = None

    tool: bool = False
    difftrace: bool = False
    warnings: bool = True
    suppressed: list[int] = field(default_factory=list)
    escalated: list[int] = field(default_factory=list)  # the codes of -messagesAsErrors
    user_file: Path | None = None
    progress_seconds: int = 60
    width: int = 80


class Words:
    """The rest of a command line. `flag` is the one whose values come next."""

    def __init__(self, words: Sequence[str]) -> None:
        self.rest = deque(words)
        self.flag = ""

    def peek(self) -> str:
        return self.rest[0] if self.rest else ""

    def take(self, what: str = "a value") -> str:
        """Takes the next word. Raises UsageError if there is none."""
        if not self.rest:
            raise UsageError(f"{self.flag} needs {what}")
        return self.rest.popleft()

    def take_path(self) -> Path:
        return Path(self.take("a path"))

    def take_number(self, least: int = 0, most: int = MAX_COUNT) -> int:
        return self.parse_number(self.take("a number"), least, most)

    def parse_number(self, text: str, least: int = 0, most: int = MAX_COUNT) -> int:
        if not re.fullmatch(r"[-+]?[0-9]{1,19}", text.strip()):
            raise UsageError(f"{self.flag} needs a whole number, not `{text}`")
        if not least <= int(text) <= most:
            limit = f"at least {least}" if int(text) < least else f"at most {most}"
            raise UsageError(f"{self.flag} needs a number of {limit}, not {text}")
        return int(text)


Reader = Callable[[Settings, Words], object]


class Flag(NamedTuple):
    support: str
    """"supported", "ignored" or "refused"."""
    read: Reader


def supported(read: Reader) -> Flag:
    return Flag("supported", read)


def stores(name: str, take: Callable[[Words], Any]) -> Flag:
    """A flag that sets one field of the settings."""
    return supported(lambda settings, words: setattr(settings, name, take(words)))


def ignored(take: Callable[[Words], object] = lambda _: None) -> Flag:
    """A flag that cannot matter. `take` checks and skips its values."""
    return Flag("ignored", lambda _, words: take(words))


def refused(hint: str | None = None) -> Flag:
    def refuse(_: Settings, words: Words) -> None:
        raise UsageError(f"{words.flag} is not supported by spectrace", hint)

    return Flag("refused", refuse)


def _read_workers(words: Words) -> int | None:
    text = words.take("a number or `auto`")
    return None if text.strip().lower() == "auto" else min(words.parse_number(text, 1), MAX_THREADS)


def _read_simulation(settings: Settings, words: Words) -> None:
    settings.mode = words.flag[1:]
    for option in words.take().split(",") if SIMULATION_OPTION.fullmatch(words.peek()) else ():
        name, _, value = option.partition("=")
        if name == "num":
            settings.traces = words.parse_number(value, most=2**63)
        elif name == "file":
            settings.trace_prefix = value
        else:
            raise UsageError(f"{words.flag} {option} is not supported by spectrace")
    if settings.trace_prefix is not None and settings.traces is None:
        raise UsageError(f"{words.flag} file=… needs num=…, as in `num=5,file=trace`")


def _read_postcondition(settings: Settings, words: Words) -> None:
    name = words.take("Module!Operator")
    if not re.fullmatch(r"\w+!\w+", name):
        raise UsageError(f"{words.flag} needs Module!Operator, not `{name}`")
    settings.postconditions.append(name)


def _read_dump(words: Words) -> Dump:
    name = words.take("a file")
    form, *options = name.lower().split(",")
    if form == "class" and options:
        raise UsageError("-dump class,… is not supported by spectrace", "it loads no Java classes")
    if form != "dot" or not (words.rest or options):
        return Dump(Path(f"{name.removesuffix('.dump')}.dump"), None)
    for option in options:
        if option not in DOT_OPTIONS:
            hint = f"the options are {', '.join(DOT_OPTIONS)}"
            raise UsageError(f"-dump dot has no option `{option}`", hint)
    return Dump(Path(f"{words.take('a file').removesuffix('.dot')}.dot"), frozenset(options))


def _read_trace_file(settings: Settings, words: Words) -> None:
    form = words.take("a format and a file")
    if form.lower() not in TRACE_FORMATS:
        hint = f"the formats are {', '.join(TRACE_FORMATS)}"
        raise UsageError(f"{words.flag} {form} is not supported by spectrace", hint)
    settings.trace_files.append((form.lower(), words.take_path()))


def _read_level(settings: Settings, words: Words) -> None:
    settings.invariants.append(INVARIANT_ON_LEVEL.format(words.take_number(most=2**31 - 1)))


def _read_codes(settings: Settings, words: Words) -> None:
    settings.suppressed += map(words.parse_number, words.take("message codes").split(","))


def _read_escalated(settings: Settings, words: Words) -> None:
    settings.escalated += map(words.parse_number, words.take("message codes").split(","))
    for code in sorted(set(settings.escalated) - WARNING_CODES):
        raise UsageError(f"{words.flag}: spectrace gives no warning {code}", WARNINGS_HINT)


def _read_folders(words: Words) -> list[Path]:
    """The folders of a search path. As in TLC, an entry that does not exist is skipped."""
    return [Path(entry) for entry in words.take().split(os.pathsep) if os.path.isdir(entry)]


def _read_memory(words: Words) -> int:
    text = words.take()
    size = re.fullmatch(r"([1-9][0-9]{0,15})([kmgt]?)", text.lower())
    if not size:
        raise UsageError(f"-Xmx needs a size such as 4G, not `{text}`")
    # Each further suffix is another factor of 1024.
    return int(size[1]) << 10 * " kmgt".index(size[2] or " ")


def _is_stack(words: Words) -> bool:
    """Reads the class of TLC's queue. Is it depth-first? The others differ only in storage."""
    name = words.take()
    if name not in QUEUES:
        raise UsageError(f"{words.flag} does not know `{name}`", suggest_name(name, QUEUES))
    return name == "StateDeque"


def _read_choice(words: Words) -> str:
    choice = words.take()
    if choice not in get_args(PlusCalChoice):
        raise UsageError(f"{words.flag} needs `algorithm` or `translation`, not `{choice}`")
    return choice


def _read_seed(words: Words) -> int:
    return words.take_number(-(2**63), 2**63 - 1)


def _read_time_limit(words: Words) -> int | None:
    return max(words.take_number(-MAX_COUNT, 2**31), 0) or None


NO_TRACE_SPEC = "spectrace writes no spec for a trace; `spectrace explore --from` reads this output"
# The warnings of TLC and SANY that spectrace gives too, or whose causes it does not have.
WARNING_CODES = {2139, 2140, 2143, 2144, 2149, 2255, 2257, 2258, 2259, 2279, 2400, 2402, 2403}
WARNING_CODES |= {4800, 4801, 4803, 4804, 4805}
WARNINGS_HINT = "`spectrace docs tlc#warnings` lists them"
FINAL_ONLY = ("final", "seqfinal", "off")  # the values of -lncheck that wait for the whole search
TUNING = ignored(Words.take)

FLAGS = {
    "-config": stores("config", Words.take_path),
    "-workers": stores("workers", _read_workers),
    "-deadlock": stores("deadlock", lambda _: False),
    "-continue": stores("continues", lambda _: True),
    "-inv": supported(lambda settings, words: settings.invariants.append(words.take())),
    "-invlevel": supported(_read_level),
    "-postCondition": supported(_read_postcondition),
    "-simulate": supported(_read_simulation),
    "-generate": supported(_read_simulation),
    "-depth": stores("depth", lambda words: words.take_number(-1)),
    "-seed": stores("seed", _read_seed),
    "-checkpoint": stores("checkpoint_minutes", Words.take_number),
    "-recover": stores("recover", Words.take_path),
    "-metadir": stores("metadir", Words.take_path),
    "-tool": stores("tool", lambda _: True),
    "-difftrace": stores("difftrace", lambda _: True),
    "-userFile": stores("user_file", Words.take_path),
    "-nowarning": stores("warnings", lambda _: False),
    "-suppressMessages": supported(_read_codes),
    "-messagesAsErrors": supported(_read_escalated),
    "-lncheck": stores("early_liveness", lambda words: words.take().lower() not in FINAL_ONLY),
    "-coverage": stores("coverage_minutes", Words.take_number),
    "-dump": stores("dump", _read_dump),
    "-dumpTrace": supported(_read_trace_file),
    "--pluscal": stores("pluscal", _read_choice),
    "--allow-writes": stores("writes_anywhere", lambda _: True),
    "-strict": stores("strict", lambda _: True),
    "--strict": stores("strict", lambda _: True),
    "-modelcheck": ignored(),
    "-cleanup": ignored(),
    "-gzip": ignored(),
    "-terse": ignored(),
    "-debug": ignored(),
    "-fp": ignored(Words.take_number),
    "-fpbits": ignored(Words.take_number),
    "-fpmem": TUNING,
    "-maxSetSize": ignored(Words.take_number),
    "-aril": ignored(_read_seed),
    "-noGenerateSpecTE": ignored(),
    "-noTE": ignored(),
    "-noGenerateSpecTEBin": ignored(),
    "-noTEBin": ignored(),
    "-teSpecOutDir": ignored(Words.take_path),
    "-generateSpecTE": refused(NO_TRACE_SPEC),
    "-loadTrace": refused("`spectrace explore --from` follows a trace"),
    "-debugger": refused("`spectrace explore` steps through a spec"),
    "-dfid": refused("without it, the search is breadth first, and continues on disk"),
    "-view": refused("an ALIAS in the configuration changes what a trace shows"),
    # Options of the JVM. A `*` stands for any text; the first row that matches counts.
    "-cp": stores("class_path", Words.take),
    "-classpath": stores("class_path", Words.take),
    "-Xmx*": stores("max_memory", _read_memory),
    "-X*": TUNING,
    "-jar": ignored(Words.take_path),
    "-ea": ignored(),
    "-server": ignored(),
    "--add-opens": TUNING,
    "--add-opens=*": TUNING,
    # Properties. Those of other programs only give values to TLCGet("-Dname").
    "-DTLA-Library": stores("library", _read_folders),
    "-Dtlc2.TLC.stopAfter": stores("time_limit", _read_time_limit),
    "-Dtlc2.TLC.progressInterval": stores("progress_seconds", lambda words: words.take_number(1)),
    "-Dtlc2.value.Values.width": stores("width", Words.take_number),
    "-Dtlc2.tool.queue.IStateQueue": stores("depth_first", _is_stack),
    "-Dtlc2.tool.impl.Tool.cdot": TUNING,
    f"{EXTENDED_STATISTICS}*": TUNING,
    "-Dtlc2.TLC.ide": TUNING,
    "-Dtlc2.tool.fp.*": TUNING,
    "-Dtlc2.tool.ModelChecker.BAQueue": TUNING,
    "-Dtlc2.tool.queue.DiskStateQueue.*": TUNING,
    "-Dutil.ExecutionStatisticsCollector.*": TUNING,
}
# TLC compares these without regard to case.
ANY_CASE = ("-noTE", "-noTEBin", "-loadTrace", "-dumpTrace", "-postCondition")


def split_file(path: str) -> list[str]:
    """Returns the words of Java's `@file`. Raises UsageError."""

    def unquote(quoted: re.Match[str]) -> str:
        return re.sub(r"\\(?:[\r\n]\s*|(.))", lambda x: ESCAPES.get(x[1], x[1] or ""), quoted[2])

    words = FILE_WORD.finditer(os.fsdecode(load_bytes(Path(path))))
    return [FILE_QUOTED.sub(unquote, x[0]) for x in words if x[0] and not x["comment"]]


def split_variable(name: str) -> list[str]:
    """Returns the words of a variable. Java knows only spaces and quotes. Raises UsageError."""
    text = os.environ.get(name, "")
    if VARIABLE_WORD.sub("", text).strip():
        raise UsageError(f"cannot read the options in {name}: no closing quotation")
    words = []
    for word in (QUOTED.sub(r"\2", x) for x in VARIABLE_WORD.findall(text)):
        is_file = word.startswith("@") and name in ("JDK_JAVA_OPTIONS", "JAVA_OPTS")
        words += split_file(word[1:]) if is_file else [word]
    return words


def read_java_options(*prefixes: str) -> tuple[list[str], list[str]]:
    """Returns Java's options in the environment that begin with a prefix. Raises UsageError.

    The command line overrides the first list, and the second overrides the command line.
    """
    *first, last = (
        [x for x in split_variable(name) if x.startswith(prefixes)] for name in JAVA_VARIABLES
    )
    return [word for words in first for word in words], last


def parse_arguments(arguments: Sequence[str]) -> Settings:
    """Reads TLC's command line into settings. Raises UsageError."""
    settings = Settings()
    defaults, overrides = read_java_options("-D", "-Xmx")
    words = Words([*defaults, *arguments])
    modules = []
    while words.rest:
        word = words.take()
        if word.startswith("-"):
            _read_flag(word, settings, words)
        elif word != MAIN_CLASS:
            modules.append(word)
    for word in overrides:
        _read_flag(word, settings, words)
    if set(settings.suppressed) & set(settings.escalated):
        raise UsageError("a code is given to both -suppressMessages and -messagesAsErrors")
    if not modules:
        raise UsageError("Missing input TLA+ module.")
    if len(modules) > 1:
        raise UsageError(f"more than one input files: {modules[0]} and {modules[1]}")
    settings.module = Path(f"{modules[0].removesuffix('.tla')}.tla")
    return settings


def _read_flag(word: str, settings: Settings, words: Words) -> None:
    """Applies one flag. A value within the word, as in `-Xmx4G`, is read like a following word."""
    value = None
    if word.startswith("-D"):
        word, _, value = word.partition("=")
        settings.properties[word] = value
    name = find_flag(word)
    if name is None:
        if value is not None and not word[2:].startswith(TLC_PACKAGES):
            return
        if value is not None:
            raise UsageError(f"{word} is not supported by spectrace", suggest_name(word, FLAGS))
        raise UsageError(f"unrecognized option: {word}", suggest_name(word, FLAGS))
    if value is None and name.endswith("*"):
        value = word[len(name) - 1 :]
    if value is not None:
        words.rest.appendleft(value)
    words.flag = word
    FLAGS[name].read(settings, words)


def find_flag(word: str) -> str | None:
    """Returns the key in `FLAGS` that matches a word, or None."""
    for name in FLAGS:
        if name == word or (name in ANY_CASE and name.lower() == word.lower()):
            return name
        if name.endswith("*") and word.startswith(name[:-1]):
            return name
    return None
