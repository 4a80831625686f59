"""`spectrace export`: specs, traces and proofs in the formats of other tools.

This module validates the options and chooses the writer: a TLA+ module for TLC, a trace in ITF (the
JSON format of Apalache), a drawing of the state graph, or proof obligations in SMT-LIB.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Unpack

import msgspec

from spectrace.core.base import arguments, hooks, spec_files
from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.exits import Exit, StopCause, describe_error
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.files import is_stream
from spectrace.core.base.output_kinds import FORMAT_KINDS, OutputKind
from spectrace.core.base.outputs import check_output
from spectrace.core.base.source import Source
from spectrace.core.checking.api import check, explore
from spectrace.core.checking.interface import make_report
from spectrace.core.checking.loading import choose_loader
from spectrace.core.engines.results import Result
from spectrace.core.models.graph import StateGraph
from spectrace.core.models.loading.api import bind
from spectrace.core.models.loading.tla_options import (
    LoadOptions,
    TlaKeywords,
    find_tla_options,
)
from spectrace.core.report.document import InterruptedFiles, TextDocument, file_of
from spectrace.core.sizing import widening
from spectrace.core.spec.language.settings import Size
from spectrace.core.spec.typed.capacities import FIRST_ELEMENTS
from spectrace.core.spec.typed.connections import NUMBERS
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Model

Files = dict[str, str]  # name: text


def export_tla(instance: Instance, warnings: list[str] | None = None) -> Files:
    """A module and its configuration for TLC.

    Appends the reasons why TLC may fail to `warnings`.
    Raises UsageError if TLC cannot represent the instance.
    """
    from spectrace.core.report.export import Exporter

    warnings = [] if warnings is None else warnings
    if NUMBERS in (guesses := widening.capacities_of(instance)):  # TLC has to list them
        model = replace(instance.model, has_all_numbers=True)
        size = max(guesses[NUMBERS], FIRST_ELEMENTS)
        instance = widening.rebind(
            replace(instance, model=model), {**model.capacities, NUMBERS: size}
        )
        if model.closing:
            warnings.append(f"the module follows the connections up to number {size}, and no later")
    exporter = Exporter(instance, symmetry=False, deadlock=True)
    module, config = exporter.text()
    warnings += exporter.numbers.warnings
    header = re.match(r"-+ MODULE (\w+)", module)
    name = header[1] if header else instance.model.name
    files = {f"{name}.tla": module, f"{name}.cfg": config}
    for abstract, text in exporter.abstract().items():
        files[f"{abstract}.tla"] = text
    for file, text in files.items():
        _check_readable(file, text)
    return files


def _check_readable(file: str, text: str) -> None:
    """Raises UsageError for a module that `check` could not read."""
    from spectrace.core.tla.language.nesting import check_nesting
    from spectrace.core.tla.language.text import Code, blank_comments

    try:
        check_nesting(Code(source := Source(file, text), blank_comments(source)))
    except SpecErrors:
        hint = "split the longest action, or use smaller sizes"
        raise UsageError("an action is too long to be written out for TLA+", hint) from None


def export_itf(result: Result, witness: str | None = None) -> Files:
    """Returns an ITF file with the trace to `witness`, or else with the result's own trace.

    That is a counterexample, or without one a trace to a deepest state.
    """
    report = make_report(result)
    spec, instance = report.names
    name = f"{spec}, instance {instance}"
    description = "a shortest trace to a deepest state"
    trace = result.witness_traces.get(witness) if witness else result.trace
    if trace is None and result.stopped_by == StopCause.INTERRUPT:
        raise KeyboardInterrupt  # the search has caught it
    if witness:
        description = f"a witness of {witness}"
        if trace is None:
            raise UsageError(f"{witness} was not reached")
    elif report.has_failed:
        description = f"{result.verdict.value} {result.property or result.message}".strip()
    if trace is None:
        raise UsageError(
            f"{name} has no trace to write: {result.message or result.verdict.value}",
            "`spectrace simulate SPEC -o FILE` writes random traces",
        )
    why = [] if witness else [line.plain for line in report.format_explanation()]
    data = report.itf(trace, f"{name}: {description}", why)
    text = msgspec.json.format(msgspec.json.encode(data), indent=1).decode() + "\n"
    return {f"{spec}.itf.json": text}


GRAPHS = ("dot", "html", "svg")
FORMATS = ("dot", "html", "itf", "smt2", "svg", "tla")


@dataclass(kw_only=True)
class Exported(TextDocument):
    """The result of `export`."""

    files: Files = field(repr=False)
    """The text of each file, by its name."""
    written: list[str]
    """The paths that were written."""
    warnings: list[str]
    """What the files leave out or assume, and why TLC may fail on a module."""

    @property
    def verdict_exit(self) -> int:
        return Exit.INTERRUPTED if isinstance(self.files, InterruptedFiles) else Exit.OK


@arguments.validate_arguments
def export(
    spec: str | Path | Model,
    to: str,
    instance: str | None = None,
    sizes: Mapping[str, Size] | None = None,
    *,
    witness: str | None = None,
    every_state: bool = False,
    unbounded: bool = False,
    time_limit: float | None = None,
    output: str | Path | None = None,
    invariants: str | Sequence[str] = (),
    **tla: Unpack[TlaKeywords],
) -> Exported:
    """Exports an instance in the format of another tool.

        files = spectrace.export("two_phase_commit", to="tla").files
        assert list(files) == ["two_phase_commit.tla", "two_phase_commit.cfg"]

    to: the format.
        "tla": a module and its configuration for TLC.
        "itf": the counterexample, the trace to `witness`, or a shortest trace to a deepest state.
        "dot", "svg", "html": the state graph.
        "smt2": the proof obligations of an induction.
    time_limit: for "smt2", the seconds for encoding and solving.
    output: the file to write, or the folder if there are several.
    spec: of a TLA+ module, graphs, traces and proof obligations can be exported.

    The other keywords are like the flags of `spectrace export --help`.

    Raises the same errors as `bind`, and UsageError if the format cannot represent the instance.
    """
    seconds = arguments.validate_seconds(time_limit=time_limit)
    file = file_of(output)
    if to not in FORMATS:
        raise UsageError(
            f"--to {to}: no such format",
            suggest_name(to, FORMATS) or f"there are {', '.join(FORMATS)}",
        )
    if unbounded and to != "smt2":
        raise UsageError("--unbounded is for --to smt2")
    if every_state and to not in GRAPHS:
        raise UsageError("--every-state is for --to dot, svg and html")
    if seconds and to != "smt2":
        raise UsageError("--time-limit is for --to smt2")
    if witness and to != "itf":
        raise UsageError("--witness is for --to itf")
    if to == "tla" and file and file.suffix in (".tla", ".cfg"):
        raise UsageError(
            f"-o {file}: two files are written, named as the module must be",
            "-o FOLDER, for example `-o .`",
        )
    kind = FORMAT_KINDS[to]
    if file and to == "smt2" and file.is_dir():  # only the work reveals the names
        for path in sorted(file.glob("[0-9][0-9][0-9]_*.smt2")):
            check_output(path, kind)
    elif file:
        check_output(file, kind)
    warnings: list[str] = []
    loading = LoadOptions(instance, sizes, **tla)
    if invariants and not (to == "smt2" and find_tla_options(spec, loading)):
        raise UsageError("--invariant is for --to smt2 of a TLA+ module")
    if to in GRAPHS:
        presenter = choose_loader(spec, loading).open_presenter(compiled=True)
        warnings += [f"the graph is {presenter.caveat}"] if presenter.caveat else []
        files = {f"{presenter.names[0]}.{to}": StateGraph(presenter, every_state).draw(to)}
    elif module := find_tla_options(spec, loading, witnesses=witness):
        if to == "tla":
            raise UsageError("--to tla does not work for TLA+", "all other formats do")
        if to == "smt2":
            names = [invariants] if isinstance(invariants, str) else invariants
            files = hooks.export_tla_smt2(module, names, unbounded, seconds, warnings)
        else:
            files = export_itf(check(spec, instance, sizes, **tla))
    elif to == "itf":
        witnesses = [witness] if witness else []
        files = export_itf(
            explore(bind(spec, instance, sizes), witnesses=witnesses, deepest=True), witness
        )
    elif to == "smt2":
        files = hooks.export_smt2(spec, instance, sizes, unbounded, seconds)
    else:
        files = export_tla(bind(spec, instance, sizes), warnings)
    written = _write_files(files, file, kind) if file else []
    text = _join_files(files, kind)
    details = {"format": to, "written": written, "files": {} if file else dict(files)}
    return Exported(
        text, details, [] if file else None, files=files, written=written, warnings=warnings
    )


def _write_files(files: Files, output: Path, kind: OutputKind) -> list[str]:
    """Writes one file to `output`, or several files into the folder `output`.

    Returns their paths. Raises UsageError.
    """
    if is_stream(output) or (len(files) == 1 and not output.is_dir()):
        spec_files.write(output, _join_files(files, kind), kind)
        return [str(output)]
    try:
        output.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise UsageError(f"cannot write into {output}: {describe_error(error)}") from None
    kinds = {name: OutputKind.CONFIG if name.endswith(".cfg") else kind for name in files}
    for name, text in files.items():  # all are written, or none
        check_output(output / name, kinds[name], text.encode())
    for name, text in files.items():
        spec_files.write(output / name, text, kinds[name])
    return [str(output / name) for name in files]


def _join_files(files: Files, kind: OutputKind) -> str:
    return ("(reset)\n" if kind is OutputKind.SMT else "\n").join(files.values())
