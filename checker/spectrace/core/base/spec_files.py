"""Finds and reads the specs that a command names, and writes the files that it produces.

The argument SPEC of a command is `-` (standard input), the path of a file, or the name of a
protocol that is shipped with spectrace. The shipped file `specs/PROTOCOL/NAME.spec` is called
PROTOCOL if both names are the same, else PROTOCOL/NAME.

Specs end in `.spec` or `.spectrace`. Files of PyInstaller and RPM end in `.spec`, too, so in a
folder only those with a line such as `protocol NAME` are specs. A TLA+ module owns the `.cfg` files
beside it whose names begin with its own. A lemma file, `NAME.lemmas`, has the extra invariants
for the proof of the spec beside it.

`check --follow` checks again whenever an input changes, and `mcp` limits what may be read. So each
file that is read or looked for is reported to `note_inputs`.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import cache, lru_cache
from pathlib import Path
from typing import TextIO

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.base.escaping import escape_controls
from spectrace.core.base.exits import describe_error, not_a_file, system_error
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.files import exists, is_below, is_dir, is_file, is_stream, replace
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.outputs import check_output, guard_input
from spectrace.core.base.source import LEMMAS_ENDING, Source, decode_text
from spectrace.core.system.shell import join_words

PACKAGE = Path(__file__).resolve().parents[2]
# The folder with specs/, docs/ and traces/: the package, or the root of a checkout.
HERE = PACKAGE if (PACKAGE / "specs").is_dir() else PACKAGE.parent.parent
ENDINGS = (".spec", ".spectrace")
TLA_ENDINGS = (".tla", ".cfg")
TLA_COMMANDS = "`spectrace docs tla` lists the commands that do"
# This matches the word `protocol`, after white space, invisible characters and comments, but not in
# Python code such as `protocol = 4`.
SPEC_BEGINNING = compile_on_use(
    r"(?:[\s\u200b-\u200f\u2060\ufeff]|#[^\r\n\x0b\x0c\x85\u2028\u2029]*+)*+protocol\b(?!\s*[=(.])"
)
# Declarations may come in any order, and a spec that lacks its first line must fail its test.
SPEC_LINE = compile_on_use(r"^(protocol +\w+ *(#.*)?\r?$|(instance|invariant) +\w+:)", re.M)
CONFIG_LINE = compile_on_use(
    r"^\s*(SPECIFICATION|INIT|NEXT|INVARIANTS?|PROPERT(Y|IES)|CONSTANTS?)\b(?! *[=:])", re.M
)
MODEL_LINE = compile_on_use(r"^\s*VARIABLES?\b|--(fair\s+)?algorithm\s", re.M)
IMPORTED_NAMES = compile_on_use(r"\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)")
TLA_COMMENT = r"\\\*.*|\(\*(?s:.*?)\*\)"
MODULES = "modules"  # the folder of shipped specs that others import
RUN_FILE = ".run.toml"  # the ending of the file beside a spec that says how to run it
# folders of third-party or generated files
SKIPPED_FOLDERS = ("node_modules", "site-packages", "__pycache__")
# a folder with one of these is a virtual or conda environment
ENVIRONMENT_MARKERS = ("pyvenv.cfg", "conda-meta")
TEXT_FOR_PATH = (
    "this is the text of a spec, but a file is needed here",
    "write the text to a file, and pass its path",
)
# `mcp` sets this variable for its commands and their workers: only these folders may be read.
READABLE_VARIABLE = "_SPECTRACE_READABLE"
READABLE = list(filter(None, os.environ.get(READABLE_VARIABLE, "").split("\n")))
INPUT_OBSERVERS: list[Callable[[Path], None]] = []  # see `note_inputs`
OUTPUT_OBSERVERS: list[Callable[[Path], None]] = []  # see `note_output`


def note_inputs(*paths: Path) -> None:
    """Announces files that are about to be read, or would be if they existed. Raises UsageError."""
    for path in paths:
        require_readable(path, READABLE)
        guard_input(path)
        for observe in INPUT_OBSERVERS:
            observe(path)


def require_readable(path: str | Path, folders: Sequence[str]) -> None:
    """Raises UsageError if there are `folders`, and a path is in none of them."""
    if folders and is_below(path, ["/proc"]):  # it shows the environment of each process
        raise UsageError(f"the server does not read {path}")
    if folders and not is_below(path, folders):
        hint = "its user can allow a folder by starting it with `spectrace mcp --folder FOLDER`"
        raise UsageError(f"{path} is outside the folders that the server may read", hint)


def probe_input(path: str | Path) -> bool:
    """Is there a file at this path? If not, `check --follow` waits for it to appear."""
    note_inputs(Path(path))
    return os.path.isfile(path)


def note_output(path: Path) -> None:
    """Tells `check --follow` that the spec will write a file, which is then no user's edit."""
    for observe in OUTPUT_OBSERVERS:
        observe(path)


def shipped_folder() -> Path | None:
    """The folder of the shipped specs, if there is one."""
    return HERE / "specs" if (HERE / "specs").is_dir() else None


def shipped_specs() -> dict[str, Path]:
    """All shipped specs by name, sorted."""
    return dict(_shipped_in(shipped_folder()))


@cache
def _shipped_in(root: Path | None) -> dict[str, Path]:
    specs: dict[str, Path] = {}
    for path in sorted(root.glob("*/*.spec")) if root else []:
        folder = path.parent.name
        if folder == MODULES:
            continue
        specs[folder if path.stem == folder else f"{folder}/{path.stem}"] = path
    return specs


def run_file(spec: str) -> Path | None:
    """The file beside a spec with its timers and sizes for `run` and `compare`, if any."""
    path = Path(spec)
    beside = path.with_name(path.stem + RUN_FILE) if path.name else path
    return beside if is_named_spec(path) and is_file(beside) else None


def is_named_spec(path: Path) -> bool:
    """Does the file have one of the endings of specs?"""
    return path.suffix.lower() in ENDINGS


def is_tla(spec: object) -> bool:
    """Is this the path of a TLA+ module, or of a configuration of TLC?"""
    return isinstance(spec, str | Path) and Path(spec).suffix.lower() in TLA_ENDINGS


def find_configured_module(
    config: Path, is_file: Callable[[Path], bool] = os.path.isfile
) -> Path | None:
    """Returns the TLA+ module that a configuration is for: `Spec.tla` for `SpecSmall.cfg`.

    It is the one in the same folder whose name is the longest prefix of the configuration's.
    """
    prefixes = [config.stem[:length] for length in range(len(config.stem), 0, -1)]
    modules = (config.with_name(f"{prefix}.tla") for prefix in prefixes)
    return next(filter(is_file, modules), None)


def find_configs(module: Path) -> list[Path]:
    """The configurations of a TLA+ module: `Spec.cfg`, `SpecSmall.cfg` and so on, sorted."""
    configs = sorted(module.parent.glob("*.cfg"))
    return [config for config in configs if find_configured_module(config) == module]


def has_own_config(module: Path) -> bool:
    """Does the file of a module have a section `---- CONFIG NAME ----` with its name?"""
    return bool(re.search(rf"^-{{4,}}\s*CONFIG\s+{re.escape(module.stem)}\b", peek(module), re.M))


def is_tla_model(path: Path) -> bool:
    """Is this a TLA+ module with a configuration, which was not exported from another spec?"""
    is_configured = path.suffix == ".tla" and (find_configs(path) or has_own_config(path))
    return bool(is_configured) and not _is_generated(peek(path))


def _is_generated(text: str) -> bool:
    """Is a module a trace or an export? One that may have been edited is the user's model."""
    export = OutputKind.MODULE
    if export.is_sealed(text):
        return export.is_intact(text.encode())
    return OutputKind.TLC_TRACE.matches(text)


def find(spec: str) -> Path:
    """The file of SPEC. Raises UsageError."""
    path = Path(spec)
    try:
        if exists(path) and not is_dir(path):
            return path
    except OSError as error:
        raise (
            system_error(error, *TEXT_FOR_PATH) if is_text(spec) else system_error(error)
        ) from None
    if is_text(spec):
        raise UsageError(*TEXT_FOR_PATH)
    if path.is_symlink() and not path.exists():
        text = f"{spec} is a link to {path.readlink()}, which is not there"
        raise UsageError(text) from not_a_file(spec)
    shipped = shipped_specs()
    if shipped_file := shipped.get(spec) or shipped_modules().get(spec):
        for ending in (*ENDINGS, ".tla"):
            own = Path(spec + ending)
            if os.path.isfile(own) and (is_tla_model(own) if is_tla(own) else is_spec(own)):
                _refuse_ambiguous(spec, own, shipped_file)
        return shipped_file
    if path.is_dir():
        inside = specs_in(path)
        hint = f"it has {', '.join(p.name for p in inside)}" if inside else None
        raise UsageError(f"{spec} is a directory", hint) from not_a_file(spec)
    text = f"no file and no shipped protocol is called `{spec}`"
    raise UsageError(text, _suggest_spec(spec, path, shipped)) from not_a_file(spec)


def _refuse_ambiguous(name: str, own: Path, shipped: Path) -> None:
    if not os.path.samefile(own, shipped):
        hint = f"write {os.curdir}{os.sep}{own} for yours, or {shipped} for the shipped one"
        raise UsageError(f"`{name}` means both a shipped protocol and {own} in this folder", hint)


def is_text(spec: object) -> bool:
    """Is this the text of a spec rather than a name?"""
    return isinstance(spec, str) and "\n" in spec.strip() and not os.path.lexists(spec)


def has_file(spec: str) -> bool:
    """Is SPEC a name, and neither standard input nor the text itself?"""
    return spec != "-" and not is_text(spec)


def find_abstract_spec(of: str, name: str) -> Path | None:
    """The file that the spec `of` means by `refines NAME`.

    The name is a path relative to its folder, a spec in that folder, or a shipped spec or module.
    """
    return _find_beside(of, name) or shipped_specs().get(name) or shipped_modules().get(name)


def shipped_modules() -> dict[str, Path]:
    """The shipped modules by name, sorted."""
    here = shipped_folder()
    return {path.stem: path for path in sorted((here / MODULES).glob("*.spec"))} if here else {}


def find_module(of: str, name: str) -> Path | None:
    """The file that the spec `of` means by `import NAME`.

    The name is a path relative to its folder, a spec in that folder, or a shipped module.
    """
    return _find_beside(of, name) or shipped_modules().get(name)


def _find_beside(spec: str, name: str) -> Path | None:
    folder = Path(spec).parent
    if is_named_spec(Path(name)):
        note_inputs(folder / name)
        return folder / name if is_file(folder / name) else None
    usual = [folder / f"{name}{ending}" for ending in ENDINGS]
    note_inputs(*usual)
    specs = specs_in(folder) or filter(os.path.isfile, usual)  # a folder may forbid only listing
    return next((path for path in specs if path.stem == name), None)


def specs_in(folder: Path) -> list[Path]:
    """The files of a folder that are named like specs, sorted."""
    try:
        return sorted(p for p in folder.iterdir() if is_named_spec(p)) if folder.is_dir() else []
    except OSError:
        return []


def _suggest_spec(spec: str, path: Path, shipped: dict[str, Path]) -> str | None:
    beside = [str(p) for p in specs_in(path.parent)]
    for ending in (*ENDINGS, ".tla"):
        if os.path.isfile(f"{spec}{ending}"):
            return f"did you mean `{spec}{ending}`?"
    names = [*shipped, *(n.rsplit("/", 1)[1] for n in shipped if "/" in n), *beside]
    return suggest_name(spec, names) or "`spectrace list` shows the shipped protocols"


@dataclass
class SpecSelection:
    """The specs for `test`, and the `.spec` files in the given folders that are not specs."""

    specs: list[str] = field(default_factory=list)
    others: list[str] = field(default_factory=list)
    unmatched: list[str] = field(default_factory=list)
    """The configurations of TLC without a module, and the TLA+ models without a configuration."""


def specs_to_test(specs: list[str]) -> SpecSelection:
    """The given specs and those below given folders, each once; by default the current folder.

    Raises UsageError.
    """
    selection = SpecSelection()
    shipped = shipped_specs()
    for spec in specs or [os.curdir]:
        if (
            spec in shipped
            and os.path.isdir(spec)
            and any(map(is_spec, _find_specs_below(Path(spec))))
        ):
            _refuse_ambiguous(spec, Path(spec), shipped[spec].parent)
        # unlike Path.is_dir, this never raises
        if os.path.isdir(spec or os.curdir) and spec not in shipped:
            os.scandir(spec or os.curdir).close()  # raises if it cannot be read
            inside = list(_find_specs_below(Path(spec)))
            unmatched = list(filter(is_unmatched, inside))
            selection.unmatched += map(str, unmatched)
            inside = [path for path in inside if path not in unmatched]
            ours = [path for path in inside if is_spec(path)]
            others = [str(path) for path in inside if path not in ours]
            if not ours:
                hint = f"{others[0]} has no line `protocol`" if others else None
                if models := [str(path) for path in unmatched if path.suffix == ".tla"]:
                    hint = f"`{join_words(['spectrace', 'new', models[0]])}` drafts a configuration"
                name = spec if specs else "the current folder"
                raise UsageError(f"{name} has no specs in it", hint)
            selection.specs += map(str, ours)
            selection.others += others
        else:
            if has_file(spec):
                find(spec)
            selection.specs.append(spec)
    by_file: dict[str, str] = {}
    for spec in selection.specs:
        by_file.setdefault(_identity(spec, shipped), spec)
    selection.specs = list(by_file.values())
    return selection


def _identity(spec: str, shipped: dict[str, Path]) -> str:
    """A key that is equal for two names of the same file."""
    if not has_file(spec):
        return spec
    if spec in shipped and not os.path.isfile(spec):
        return os.path.realpath(shipped[spec])
    return os.path.realpath(spec)


def _find_specs_below(folder: Path) -> Iterator[Path]:
    """The spec files below a folder, sorted; without hidden ones and those in environments."""
    try:
        inside = sorted(folder.iterdir())
    except OSError as error:  # often the volume of a container, but it may have specs
        hint = "it may have specs; make it readable, or name the folders to test"
        raise UsageError(f"cannot read {folder}: {describe_error(error)}", hint) from error
    for path in inside:
        if path.name.startswith(".") or path.name in SKIPPED_FOLDERS:
            continue
        if is_dir(path):
            if not path.is_symlink() and not _is_environment(path):
                yield from _find_specs_below(path)
        elif is_named_spec(path) or is_tla_model(path) or is_unmatched(path):
            yield path


def is_unmatched(path: Path) -> bool:
    """Is this a configuration of TLC without a module, or a model that no configuration uses?"""
    if path.suffix == ".tla":
        text = peek(path)
        is_model = MODEL_LINE.search(text) and not _is_generated(text)
        return bool(is_model) and path not in _list_used_modules(path.parent)
    if path.suffix != ".cfg" or find_configured_module(path):
        return False
    return CONFIG_LINE.search(peek(path)) is not None


def _list_used_modules(folder: Path) -> set[Path]:
    """The modules that have a configuration, and those that they extend or instantiate."""
    modules = {path.stem: path for path in folder.glob("*.tla")}
    configured = set(map(find_configured_module, folder.glob("*.cfg")))
    pending = [path for path in modules.values() if path in configured or has_own_config(path)]
    used = set(pending)
    while pending:
        names = " ".join(IMPORTED_NAMES.findall(re.sub(TLA_COMMENT, " ", peek(pending.pop()))))
        found = {modules[name] for name in re.findall(r"\w+", names) if name in modules} - used
        used |= found
        pending += found
    return used


def peek(path: Path) -> str:
    """The text of a file that may belong to another program; empty if it cannot be read."""
    try:
        return decode_text(path.read_bytes(), errors="replace") if is_file(path) else ""
    except OSError:
        return ""


def _is_environment(folder: Path) -> bool:
    return any(os.path.exists(folder / name) for name in ENVIRONMENT_MARKERS)


def is_spec(path: Path) -> bool:
    """Is a file that is named like a spec really one?

    An unreadable file counts as a spec, so that the error is reported.
    """
    if path.suffix.lower() != ENDINGS[0] or not is_file(path):
        return path.is_file() or path.is_symlink()
    try:
        text = decode_text(path.read_bytes(), errors="replace")
        is_rpm = "\n%description" in text  # which is followed by free text
        return bool(SPEC_BEGINNING.match(text) or (SPEC_LINE.search(text) and not is_rpm))
    except OSError:
        return True


def read(spec: str) -> Source:
    """The text of SPEC. Raises UsageError."""
    if spec == "-":
        if find_piped_module():
            raise UsageError("this command does not work for TLA+", TLA_COMMANDS)
        return Source("<stdin>", _decode_spec(_read_stream(sys.stdin), "standard input"))
    if is_text(spec) and not find_module_name(spec):
        from textwrap import dedent

        return Source("<text>", dedent(spec))
    path = find(spec)
    if is_tla(path):
        raise UsageError(f"this command does not work for TLA+, such as {spec}", TLA_COMMANDS)
    return Source(display_path(path), _decode_spec(load_bytes(path), str(path)))


@lru_cache(maxsize=1)
def _read_stream(stream: TextIO) -> bytes:
    """Returns the bytes of standard input, which can be read only once.

    They are cached, since they are first looked at to tell their language.
    """
    return stream.buffer.read()


def find_module_name(text: str) -> str | None:
    """The name of the first module, if a text is TLA+."""
    header = None if SPEC_BEGINNING.match(text) else re.search(r"-{4,}\s*MODULE\s+(\w+)", text)
    return header[1] if header else None


def find_piped_module() -> Source | None:
    """Standard input if it is TLA+, named as its file in the current folder would be."""
    text = decode_text(_read_stream(sys.stdin), errors="replace")
    name = find_module_name(text)
    return Source(f"{name}.tla", text) if name else None


def lemma_file(spec: str | Path) -> Path | None:
    """Where the lemma file of a spec's file is, or would be. Standard input has none."""
    path = Path(spec)
    return path.with_suffix(LEMMAS_ENDING) if is_named_spec(path) else None


def with_lemmas(source: Source) -> Source:
    """A spec with the lemma file beside it, if there is one. Raises UsageError."""
    path = lemma_file(source.name)
    if source.lemmas or path is None or not os.path.lexists(path):
        return source
    text = _decode_spec(load_bytes(path), str(path), may_be_empty=True)
    return Source(source.name, source.text, (*source.imported, Source(str(path), text)))


def read_with_lemmas(spec: str) -> Source:
    """Like `read`, but `NAME.lemmas` stands for its spec with these lemmas."""
    if not spec.endswith(LEMMAS_ENDING):
        return read(spec)
    stem = spec.removesuffix(LEMMAS_ENDING)
    name = next(filter(probe_input, (stem + ending for ending in ENDINGS)), None)
    if name is None and (os.path.lexists(spec) or stem not in shipped_specs()):
        find(spec)  # raises a better error if the lemma file is missing too
        raise UsageError(f"{spec} has no spec beside it", f"it belongs to {stem}{ENDINGS[0]}")
    source = with_lemmas(read(name or str(shipped_specs()[stem])))
    if source.lemmas is None:
        raise UsageError(f"{name or stem} has no lemma file")
    return source


def as_argument(source: Source) -> str:
    """The SPEC argument that names this source on the command line."""
    path = Path(source.name)
    shipped = shipped_specs().get(path.stem)
    if shipped and shipped.resolve() == path.resolve():
        return path.stem + LEMMAS_ENDING if source.lemmas else path.stem
    return join_words([(source.lemmas or source).name])


def display_path(path: Path) -> str:
    """The path, relative if the file is below the current folder."""
    try:
        return str(path.relative_to(Path.cwd()))
    except ValueError, OSError:
        return str(path)


def load_bytes(path: Path) -> bytes:
    """The content of a file. Raises UsageError."""
    note_inputs(path)
    try:
        return path.read_bytes()
    except OSError as error:
        raise UsageError(f"cannot read {path}: {describe_error(error)}") from None


def refuse_gzip(data: bytes, name: str) -> None:
    if data.startswith(b"\x1f\x8b"):
        raise UsageError(f"{name} is compressed with gzip", "decompress it with `gunzip`")


def _decode_spec(data: bytes, name: str, may_be_empty: bool = False) -> str:
    refuse_gzip(data, name)
    try:
        text = decode_text(data)
    except UnicodeDecodeError as error:
        line = data[: error.start].count(b"\n") + 1
        encoding = error.encoding.upper()
        raise UsageError(
            f"{name} is not {encoding} text (line {line}, byte {data[error.start]:#04x})"
        ) from None
    if not text.strip() and not may_be_empty:
        raise UsageError(f"{name} is empty", "`spectrace new NAME` writes a spec to start from")
    return text


def write(
    path: Path,
    text: str | bytes,
    kind: OutputKind | None = None,
    *,
    verbatim: bool = False,
    rewrites: bool = False,
) -> None:
    """Writes a file, of text or of bytes. Raises UsageError.

    kind: what it may replace; see `check_output`.
    verbatim: keep the control characters of a text, since it is the user's own.
    rewrites: it is the command's job to change this file, so the guard of outputs does not apply.
    """
    if isinstance(text, str):
        text = (text if verbatim else escape_controls(text)).encode()
    try:
        if not rewrites:
            check_output(path, kind, text)
        with suppress(FileExistsError):  # writing gives the better reason
            path.parent.mkdir(parents=True, exist_ok=True)
        replace(path, kind.seal(text) if kind and not is_stream(path) else text)
    except OSError as error:
        name = "to standard output" if str(path) == "-" else path
        raise UsageError(f"cannot write {name}: {describe_error(error)}") from None
