"""`spectrace show`: the declarations of a spec on one page, or the steps of a trace."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from typer import Argument, Option

from spectrace.checker import arguments, library
from spectrace.checker.answer import styled
from spectrace.checker.checking.api import model_of
from spectrace.checker.commands import options
from spectrace.checker.core.model import Model
from spectrace.checker.report import text as report
from spectrace.checker.report import trace
from spectrace.checker.report.document import Document, file_of, of_lines, printed
from spectrace.checker.report.outline import Outline
from spectrace.checker.settings import Mistake

if TYPE_CHECKING:
    from spectrace.checker.report.pictures.behaviour import Behaviour


@arguments.checked
def show(
    spec: str | Path | Model,
    *,
    form: str | None = None,
    unused: bool = False,
    output: str | Path | None = None,
) -> Document:
    """The structure of a spec, or the steps of a trace (ITF, TLC).

        print(spectrace.show("two_phase_commit"))
        assert "hasty" in [i["name"] for i in spectrace.show("two_phase_commit").data()["instances"]]

    form: draw the trace, or a record of `run`, as "html", "svg", "mermaid" or "plantuml"; the picture is `text`, and `output` the
    file to write.  unused: what the spec declares and no instance needs.  Raises what `load` does."""
    from spectrace.checker.report.pictures.behaviour import of_itf

    if unused and form:
        raise Mistake("--unused is for specs, and --as for traces")
    if unused:
        return _unused(spec)
    if output and not form:
        raise Mistake("-o is for --as", "for example --as html")
    path = library.find(str(spec)) if isinstance(spec, str | Path) and str(spec) != "-" else None
    if form and path is not None and (recorded := _recorded(path)):
        return _picture(recorded, form, file_of(output))
    named = path is None or library.is_named_spec(path)
    if path is not None and (path.suffix == ".json" or (not named and trace.is_trace(library.load_bytes(path)))):
        data = trace.read_itf(library.load_bytes(path), str(path))
        if form:
            return _picture(of_itf(data, path.name), form, file_of(output))
        frames = trace.frames(data)
        states = [{"label": f.label, "sent": list(f.sent), "values": f.values} for f in frames]
        return of_lines(styled(report.frames(frames)), {"file": str(path), "states": states})
    if form:
        raise Mistake(f"--as draws a trace, and {spec} is none", "`spectrace check SPEC --html FILE` draws what it finds")
    outline = Outline(model_of(spec))
    return of_lines(outline.lines(), outline.data())


def _unused(spec: str | Path | Model) -> Document:
    from spectrace.checker.checking.unused import unused

    answer = unused(spec)
    return of_lines(answer.lines(), answer.data())


def _recorded(path: Path) -> Behaviour | None:
    """The run in a record of `spectrace run`; None if the file is something else."""
    from spectrace.checker.conformance.logs.lines import Log
    from spectrace.checker.conformance.records.record import in_order, is_record
    from spectrace.checker.report.pictures.records import of_record

    log = Log(str(path))
    if not is_record(log):
        return None
    about, events = in_order([log])
    return of_record((e.lines[0].data for e in events), title=f"{about.data['spec']}, {path.name}")


def _picture(behaviour: Behaviour, form: str, file: Path | None) -> Document:
    from spectrace.checker.report.pictures.formats import drawn

    text = drawn(behaviour, form)
    if file:
        library.write(file, text)
    details = {"format": form, "written": [str(file)] if file else [], "picture": None if file else text}
    return Document(text, details, [] if file else None)


# ── on the command line ──


def command(
    spec: Annotated[str, Argument(metavar="SPEC|TRACE", help="A spec, or a trace (ITF, TLC); with --as also a record of `run`.")],
    form: Annotated[
        str | None,
        Option("--as", metavar="FORMAT", help="Draw the trace: html (a page), svg, mermaid, plantuml."),
    ] = None,
    unused: Annotated[
        bool, Option("--unused", help="Show what the spec declares and no instance needs; at most a minute.")
    ] = False,
    output: options.Output = None,
    json: options.Json = False,
) -> int:
    """Show the structure of a spec, or the steps of a trace."""
    return printed(show(spec, form=form, unused=unused, output=output), json)
