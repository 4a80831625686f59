"""Finds the binding if the user names none."""

from __future__ import annotations

from itertools import islice
from pathlib import Path

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import TomlFile, read_toml, spec_files
from spectrace.logs.events.expressions import FieldCompiler
from spectrace.logs.files.lines import preview_log


def find_binding(spec: str, traces: list[str]) -> str:
    """The binding near a trace, or else the one shipped for the spec. Raises UsageError."""
    if nearby := find_nearby_binding(spec, traces):
        return nearby
    if known := _find_shipped_binding(Path(spec).stem):
        return str((_matching_binding(known, traces[0]) if traces else None) or known)
    hint = "give it with --binding; `spectrace docs validate` explains bindings"
    hint += ". A record of `run` needs none, unless it has lost its first line"
    raise UsageError("there is no binding.toml beside the log", hint)


def find_nearby_binding(spec: str, traces: list[str]) -> str | None:
    """`binding.toml`, or one named after the spec, in the trace's folder or the two above.

    Another binding in the same folder wins if its `lines` match the trace.
    """
    name = Path(spec).stem
    for trace in traces:
        folder = Path(trace).resolve().parent if trace != "-" else Path.cwd()
        for place in (folder, *list(folder.parents)[:2]):
            for file in (place / "binding.toml", place / f"{name}.toml"):
                if file.is_file():
                    return spec_files.display_path(_matching_binding(file, trace) or file)
    return None


def _matching_binding(file: Path, trace: str) -> Path | None:
    """A binding in the same folder whose `lines` match the first lines of a trace."""
    others = [p for p in sorted(file.parent.glob("*.toml")) if p != file]
    first = list(islice(preview_log(trace), 8)) if others and trace != "-" else []
    for p in others if first else ():
        try:
            wanted = TomlFile(str(p), read_toml(p)).data().get("lines")
        except UsageError:
            continue
        if isinstance(wanted, str) and any(
            map(FieldCompiler().read_leniently(wanted), (line.data for line in first))
        ):
            return p
    return None


def _find_shipped_binding(name: str) -> Path | None:
    """The shipped binding for the logs of a protocol's implementation, if there is one."""
    path = spec_files.HERE / "traces" / name / "binding.toml"
    return path if path.is_file() else None
