"""`spectrace tlc --parse`: stands in for SANY, the parser of the TLA+ tools.

It parses and resolves modules without a configuration. diagnose.py finds the errors, and this
module has SANY's flags, exit codes and wording, which editors and scripts rely on. A search prints
the same lines while it loads (`render_parsing`).

A module with a PlusCal algorithm also holds its *translation* to TLA+, between marker comments
that may record checksums. SANY warns if either text was edited since.
"""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from spectrace.core.base.errors import Diagnostic, SpecErrors, UsageError
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.source import Source, Span
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.base.version import __version__
from spectrace.core.models.loading.tla_options import LIBRARY_VARIABLE
from spectrace.core.tla.language import errors, text
from spectrace.core.tla.language.modules import ModuleLoader
from spectrace.tlc_cli.flags import read_java_options
from spectrace.tlc_cli.traces import format_span, name_module

FAILURE = 255
ESCALATED_IN_PARSING = 2  # -messagesAsErrors has made an error of a warning about PlusCal
SEMANTIC_FAILURE = 4  # only with -error-codes: otherwise SANY ends with 0
USAGE = """\
usage: spectrace tlc --parse [-error-codes] [-s] [-l] [-suppressMessages CODES]
                             [-messagesAsErrors CODES] [-DTLA-Library=FOLDERS] FILE..."""

# SANY's codes of warnings
TWICE_BY_EXTENDS = 4800
TWICE_BY_INSTANCE = 4801
FIELD_NAMED_LIKE_DEFINITION = 4802  # never reported here
BOTH_CHANGED = 4803  # reported as TRANSLATION_CHANGED
ALGORITHM_CHANGED = 4804
TRANSLATION_CHANGED = 4805
WARNINGS = range(TWICE_BY_EXTENDS, TRANSLATION_CHANGED + 1)


@dataclass
class _Options:
    files: list[str] = field(default_factory=list)
    library: list[str] = field(default_factory=list)
    resolves: bool = True  # false with -s: only the syntax is checked
    checks_levels: bool = True  # false with -l
    has_error_codes: bool = False
    suppressed: set[int] = field(default_factory=set)  # the codes of -suppressMessages
    escalated: set[int] = field(default_factory=set)  # the codes of -messagesAsErrors


@with_deep_stack
def run_parser(arguments: Sequence[str], emit: Callable[[str], None]) -> tuple[int, bool]:
    """Does what `tla2sany.SANY` does. Returns its exit code, and whether all modules are valid."""
    if not arguments or "-help" in arguments:
        emit(USAGE)
        return (0 if arguments else FAILURE), False
    is_valid = True
    try:
        options = _read_options(arguments)
        for name in options.files:
            emit(f"\n****** SANY2 Version spectrace {__version__}\n")
            code = _parse_file(name, options, emit)
            if code == FAILURE or (code and options.has_error_codes):
                return code, False
            is_valid &= code == 0
    except UsageError as error:
        emit(error.text)
        return FAILURE, False
    return 0, is_valid


def _read_options(arguments: Sequence[str]) -> _Options:
    options = _Options()
    defaults, overrides = read_java_options("-DTLA-Library=")
    words = iter([*defaults, *arguments, *overrides])
    class_path = []
    for word in words:
        match word.lower():
            case "-s":
                options.resolves = False
            case "-l":
                options.checks_levels = False
            case "-cp":
                class_path = next(words, "").split(os.pathsep)
            case "-error-codes":
                options.has_error_codes = True
            case "-suppressmessages":
                options.suppressed |= _read_codes(word, next(words, ""), WARNINGS)
            case "-messagesaserrors":
                options.escalated |= _read_codes(word, next(words, ""), range(4000, WARNINGS.stop))
            case "-g" | "-stat":  # no linting and no statistics to switch
                pass
            case "-d":
                raise UsageError(f"Error: {word}, the explorer of syntax trees, is not supported.")
            case _ if word.startswith("-DTLA-Library="):
                options.library = word.partition("=")[2].split(os.pathsep)
            case _ if word.startswith("-"):
                raise UsageError(f"Invalid option: {word}")
            case _:
                options.files.append(word)
    if not options.files:
        raise UsageError("At least 1 filename is required.")
    if options.suppressed & options.escalated:
        raise UsageError("Error: a code is given to both -suppressMessages and -messagesAsErrors.")
    if FIELD_NAMED_LIKE_DEFINITION in options.escalated:
        raise UsageError(f"Error: the check {FIELD_NAMED_LIKE_DEFINITION} is not supported.")
    if BOTH_CHANGED in options.escalated:
        options.escalated.add(TRANSLATION_CHANGED)
    options.library += class_path + os.environ.get(LIBRARY_VARIABLE, "").split(os.pathsep)
    return options


def _read_codes(flag: str, written: str, allowed: range) -> set[int]:
    codes = [code.strip() for code in written.split(",")]
    if not set(codes) <= set(map(str, allowed)):
        raise UsageError(f"Error: {flag} needs codes from {allowed[0]} to {allowed[-1]}.")
    return set(map(int, codes))


def _parse_file(name: str, options: _Options, emit: Callable[[str], None]) -> int:
    """Prints the findings for one file, and returns the exit code that -error-codes asks for."""
    folders = [Path(folder) for folder in [os.curdir, *options.library] if folder]
    file = name if name.lower().endswith(".tla") else f"{name}.tla"
    path = next(filter(os.path.isfile, (folder / file for folder in folders)), None)
    if path is None:
        raise UsageError(f"Cannot find the specified file {name}.")
    from spectrace.tlc_cli.diagnose import diagnose

    source = text.read_source(path)
    loader, found = diagnose(
        source,
        [path.parent, *folders],
        resolves=options.resolves,
        checks_levels=options.checks_levels,
    )
    for each in dict.fromkeys(loader.sources):
        _report_algorithm_errors(each, emit)
    warnings = [w for w in _list_warnings(loader) if int(w.code) not in options.suppressed]
    emit(render_parsing(loader.sources or [source], found, warnings))
    if any(map(errors.is_syntax_error, found)):
        return FAILURE
    escalated = {int(warning.code) for warning in warnings} & options.escalated
    for code in sorted(escalated):
        emit(f"Warning treated as error: {code}")
    if not found and not escalated:
        return 0
    # The codes from BOTH_CHANGED on are the warnings about PlusCal.
    return SEMANTIC_FAILURE if found or min(escalated) < BOTH_CHANGED else ESCALATED_IN_PARSING


def _report_algorithm_errors(source: Source, emit: Callable[[str], None]) -> None:
    """Reports the errors of a PlusCal algorithm.

    As in SANY, they are printed if there is a translation, and do not change the exit code.
    """
    from spectrace.core.tla.algorithms import markers
    from spectrace.core.tla.pluscal.tokens import find_algorithm

    if not markers.BEGIN.search(source.text) or find_algorithm(source.text) is None:
        return
    from spectrace.core.tla.algorithms.comparison import translate_with_labels  # slow to import
    from spectrace.tlc_cli.translate import report_errors

    try:
        translate_with_labels(source)
    except SpecErrors as error:
        report_errors(error, emit)


def _list_warnings(loader: ModuleLoader) -> Iterator[Diagnostic]:
    """Yields the loader's warnings that SANY has too, with SANY's codes."""
    sources = {Path(source.name).name: source for source in loader.sources}
    for location, message in loader.clashes:
        source = location.source
        line, column = location.span.line, location.span.column
        word = re.split(r"\W", source.line(line)[column - 1 :])[0]
        code = TWICE_BY_INSTANCE if word == "INSTANCE" else TWICE_BY_EXTENDS
        yield Diagnostic(str(code), message, Span(line, column, line, column + len(word)), source)
    for source in sources.values():
        yield from _check_translation(source)


def _check_translation(source: Source) -> Iterator[Diagnostic]:
    """Yields a warning if a PlusCal algorithm or its translation was edited afterwards.

    The editor relies on these words to ask before it overwrites an edited translation.
    """
    from spectrace.core.tla.algorithms import markers

    recorded = markers.TRANSLATION_SUM.search(source.text)
    if recorded is None:
        return
    from spectrace.core.tla.algorithms.reading import read_with_algorithm  # slow to import

    try:
        # `gap` has the lines of the translation. If they no longer have the recorded checksum, they
        # were edited. Otherwise the algorithm was, if the translation is "stale": it no longer
        # matches it.
        gap = markers.find_markers(source, recorded.start(), len(source.text))
        if gap and recorded[1] != markers.sum_translation(source.lines[gap.start : gap.end]):
            code, subject = TRANSLATION_CHANGED, "TLA+ translation"
        else:
            _, algorithm = read_with_algorithm(source, text.find_first_module(source), ())
            if algorithm is None or algorithm.translation != "stale":
                return
            code, subject = ALGORITHM_CHANGED, "PlusCal algorithm"
    except SpecErrors:
        return
    module = name_module(source)
    message = f"The {subject} in module {module} has changed since its last translation."
    yield Diagnostic(str(code), message, text.locate_offset(source, *recorded.span()).span, source)


def render_parsing(
    sources: Sequence[Source], found: Sequence[Diagnostic] = (), warnings: Sequence[Diagnostic] = ()
) -> str:
    """Returns SANY's output for the files of a spec, of which the first is the root.

    `found` are the errors. A syntax error ends the output after the "Parsing file" lines. Otherwise
    the modules are processed in reverse order, up to the first that has errors.
    """
    on_disk = [source for source in sources if source.name.endswith(".tla")]
    files = dict.fromkeys([*on_disk, *(diagnostic.source for diagnostic in found)])
    # Editors put an error into the file that was named last.
    if error := next(filter(errors.is_syntax_error, found), None):
        parsed = [*(source for source in files if source != error.source), error.source]
        return "\n".join([*map(_announce, parsed), *_render_syntax_error(error)])
    lines = list(map(_announce, files))
    for source in reversed(files):
        lines.append(f"Semantic processing of module {name_module(source)}")
        lines += _render_list("*** Warnings", [w for w in warnings if w.source == source])
        if own := [diagnostic for diagnostic in found if diagnostic.source == source]:
            lines += ["Semantic errors:", "", *_render_list("*** Errors", own)]
            break
    return "\n".join(lines)


def _announce(source: Source) -> str:
    return f"Parsing file {os.path.abspath(source.name)}"


def _render_syntax_error(error: Diagnostic) -> list[str]:
    module = name_module(error.source)
    place = f"at line {error.span.line}, column {error.span.column}"
    hint = f"({error.hint})" if error.hint else f"of module {module}"
    fatal = ["", f"Fatal errors while parsing TLA+ spec in file {module}.tla", ""]
    if error.code == errors.UNKNOWN_MODULE:
        return [*fatal, *_render_list("*** Errors", [error])]
    if errors.get_mistake(error) is errors.Mistake.LEXICAL:
        lines = [f"Lexical error {place}.  {error.message} {hint}"]
    else:
        lines = ["***Parse Error***", f"{error.message} {place} {hint}"]
    summary = [f"In module {module}", "", f"Could not parse module {module} from file {module}.tla"]
    return [*lines, *fatal, *summary, "*** Errors: 1", "", *summary, "", ""]


def _render_list(title: str, diagnostics: Sequence[Diagnostic]) -> list[str]:
    lines = [f"{title}: {len(diagnostics)}", ""] if diagnostics else []
    for diagnostic in diagnostics:
        lines += [format_span(diagnostic.source, diagnostic.span), "", _reword(diagnostic)]
        lines += [f"Hint: {diagnostic.hint}", "", ""] if diagnostic.hint else ["", ""]
    return lines


def _reword(diagnostic: Diagnostic) -> str:
    """SANY's words for the errors that scripts look for."""
    match diagnostic:
        case errors.TlaDiagnostic(mistake=errors.Mistake.UNKNOWN_OPERATOR, name=name):
            return f"Unknown operator: `{name}'."
        case errors.TlaDiagnostic(mistake=errors.Mistake.MISSING_MODULE, name=name):
            importer = name_module(diagnostic.source)
            return f"Cannot find source file for module {name} imported in module {importer}."
    return diagnostic.message
