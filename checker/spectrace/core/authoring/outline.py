"""`spectrace show`: the declarations of a spec on one page, or the steps of a trace."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Unpack

from spectrace.core.base import arguments, hooks, spec_files
from spectrace.core.base.command_result import to_lines
from spectrace.core.base.errors import UsageError
from spectrace.core.base.output_kinds import FORMAT_KINDS
from spectrace.core.base.styled_text import Text
from spectrace.core.checking.loading import choose_loader
from spectrace.core.models.loading.tla_options import LoadOptions, TlaKeywords
from spectrace.core.report import text as report
from spectrace.core.report import trace
from spectrace.core.report.document import TextDocument, document_from_lines, file_of
from spectrace.core.report.outline import format_outline
from spectrace.core.spec.typed.model import Model

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import Diagram


@arguments.validate_arguments
def show(
    spec: str | Path | Model,
    *,
    form: str | None = None,
    unused: bool = False,
    output: str | Path | None = None,
    **tla: Unpack[TlaKeywords],
) -> TextDocument:
    """The structure of a spec, or the steps of a trace (ITF, TLC).

        print(spectrace.show("two_phase_commit"))
        instances = spectrace.show("two_phase_commit").data()["instances"]
        assert "hasty" in [instance["name"] for instance in instances]

    form: draw the trace, or a record of `run`, as "html", "svg", "mermaid" or "plantuml". The
        diagram is the `text` of the result.
    unused: list the declarations that no instance needs.
    output: the file to write the diagram to.

    A TLA+ module needs no configuration here. The keywords for TLA+ are those of `check`.

    Raises the same errors as `load`.
    """
    from spectrace.core.report.diagrams.diagram import (
        as_dict,
        diagram_from_itf,
        list_stored_failures,
    )

    if unused and form:
        raise UsageError("--unused is for specs, and --as for traces")
    if unused:
        return _list_unused(spec)
    if output and not form:
        raise UsageError("-o is for --as", "for example --as html")
    path = None
    if isinstance(spec, str | Path) and spec_files.has_file(str(spec)):
        path = spec_files.find(str(spec))
    if form and path is not None:
        diagram = hooks.draw_record(path)
        if diagram:
            return _draw(diagram, form, file_of(output))
    if path is not None and _is_trace(path):
        data = trace.read_itf(spec_files.load_bytes(path), str(path))
        if form:
            return _draw(diagram_from_itf(data, path.name), form, file_of(output))
        frames = trace.read_frames(data)
        states = [{"label": f.label, "sent": list(f.sent), "values": f.values} for f in frames]
        steps = trace.describe_frames(frames)
        meta = as_dict(data.get("#meta"))
        is_lasso = "loop" in data and ("closing" in meta or "why" in meta)
        closing = diagram_from_itf(data, path.name).steps[len(frames) - 1 :] if is_lasso else ()
        lines = report.format_frames(steps, data.get("loop"), closing)
        if why := list_stored_failures(data):
            lines += [Text(line) for line in ("", *why)]
        return document_from_lines(to_lines(lines), {"file": str(path), "states": states})
    if form:
        if path is not None:
            spec_files.refuse_gzip(spec_files.load_bytes(path), str(path))
        raise UsageError(
            f"--as draws a trace, and {spec} is not one",
            "`spectrace check SPEC --html FILE` draws what it finds",
        )
    outline = choose_loader(spec, LoadOptions(**tla)).load_outline()
    return document_from_lines(format_outline(outline), outline)


def _is_trace(path: Path) -> bool:
    if path.suffix == ".json":
        return True
    if spec_files.is_named_spec(path):
        return False
    data = spec_files.load_bytes(path)
    # TLC also writes traces into .tla files, which then declare no variables.
    is_model = spec_files.is_tla(path) and b"VARIABLE" in data
    return not is_model and trace.is_trace(data)


def _list_unused(spec: str | Path | Model) -> TextDocument:
    from spectrace.core.checking.spec.unused import unused

    result = unused(spec)
    return document_from_lines(result.lines(), result.data())


def _draw(diagram: Diagram, form: str, file: Path | None) -> TextDocument:
    from spectrace.core.report.diagrams.formats import render_diagram

    text = render_diagram(diagram, form)
    if file:
        spec_files.write(file, text, FORMAT_KINDS[form])
    details = {
        "format": form,
        "written": [str(file)] if file else [],
        "picture": None if file else text,
    }
    return TextDocument(text, details, [] if file else None)
