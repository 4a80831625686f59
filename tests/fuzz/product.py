"""Runs the product on rendered specs, through its library, and keeps what must be comparable."""

from __future__ import annotations

import inspect
import traceback
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

import spectrace
from fuzz.survey import Survey
from fuzz.tree import MAIN, Rendered

DISAGREEMENT = 71  # the exit code of a failed audit or cross-check


@cache
def has_audit(command: Callable) -> bool:
    """Earlier releases have none."""
    return "audit" in inspect.signature(command).parameters


class Finding(Exception):
    """A bug.  `kind` stays the same while its spec is shrunk."""

    def __init__(self, kind: str, detail: str = "") -> None:
        super().__init__(f"{kind}\n{detail}".strip())
        self.kind = kind
        self.detail = detail


@dataclass
class Outcome:
    """verdict: that of the command, or "refused" (an error in the spec) or "unable"."""

    verdict: str
    message: str = ""
    property: str | None = None
    length: int | None = None  # of a counterexample that is a shortest one
    counts: dict[str, int] = field(default_factory=dict)
    witnesses: dict[str, int] = field(default_factory=dict)
    result: object = field(default=None, repr=False)


class Workspace:
    """A folder for the files of one case.

    Each text gets a path of its own, and so a cold cache.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.folders = 0
        self.calls: list[str] = []  # for the report of a finding
        self.texts: dict[str, str] = {}
        self._surveys: dict[str, Survey] = {}
        self._references: dict[str, Outcome] = {}

    def new_folder(self) -> Path:
        self.folders += 1
        folder = self.folder / str(self.folders)
        folder.mkdir(parents=True)
        return folder

    def write(self, rendered: Rendered, folder: Path | None = None) -> Path:
        folder = folder or self.new_folder()
        for name, text in rendered.files.items():
            (folder / name).write_text(text, encoding="utf-8")
        return folder / MAIN

    def survey(self, rendered: Rendered, any_names: bool = False) -> Survey:
        """Raises TooLarge, and the errors of the spec."""
        key = repr((rendered, any_names))
        if key not in self._surveys:
            path = self.write(rendered)
            self._surveys[key] = Survey(path, rendered.faults, rendered.sizes, any_names)
        return self._surveys[key]

    def reference(self, rendered: Rendered, **options: object) -> Outcome:
        """What the reference interpreter says."""
        key = repr((rendered, options))
        if key in self._references:
            self.record("check", rendered, {"engine": "python", **options})
        else:
            self._references[key] = self.check(rendered, engine="python", **options)
        return self._references[key]

    def check(self, rendered: Rendered, path: Path | None = None, **options: object) -> Outcome:
        options.setdefault("max_states", 5000)  # a bug may make a small instance infinite
        options.setdefault("max_memory", 1 << 29)  # or a single state huge
        return self.run(spectrace.check, rendered, path, **options)

    def record(self, command: str, rendered: Rendered, options: dict[str, object]) -> None:
        name = f"call{len(self.calls) + 1}"
        self.texts |= {f"{name}/{file}": text for file, text in rendered.files.items()}
        given = {"faults": rendered.faults, "sizes": rendered.sizes}
        shown = {name: value for name, value in given.items() if value} | options
        arguments = "".join(f", {name}={value!r}" for name, value in shown.items())
        self.calls.append(f'spectrace.{command}("{name}/{MAIN}"{arguments})')

    def run(
        self, command: Callable, rendered: Rendered, path: Path | None = None, **options: object
    ) -> Outcome:
        """Calls a function of the library.  Raises Finding if it crashes, or if its audit fails."""
        self.record(command.__name__, rendered, options)
        if has_audit(command):
            options.setdefault("audit", False)  # references and laws do without
        if rendered.faults:
            options["faults"] = rendered.faults
        try:
            result = command(path or self.write(rendered), sizes=rendered.sizes, **options)
            text = str(result)
            result.data()
        except (spectrace.SpecErrors, spectrace.BindError) as error:
            return Outcome("refused", _describe(error))
        except spectrace.UnsupportedError as error:
            return Outcome("unable", str(error))
        except spectrace.Error as error:
            if error.exit == DISAGREEMENT:
                raise Finding("the audit disagrees", str(error)) from None
            if isinstance(error, OSError):
                raise _crash(error) from None
            return Outcome("usage", str(error))
        except Exception as error:
            raise _crash(error) from None
        if result.exit == DISAGREEMENT:
            raise Finding("engines disagree", text)
        return outcome_of(result, text)


def _describe(error: Exception) -> str:
    diagnostics = getattr(error, "diagnostics", None)
    return "\n".join(d.render() for d in diagnostics) if diagnostics else str(error)


def _crash(error: Exception) -> Finding:
    frames = traceback.extract_tb(error.__traceback__)
    place = f"{Path(frames[-1].filename).name}:{frames[-1].name}"
    detail = "".join(traceback.format_exception(error, limit=-8))
    return Finding(f"crash: {type(error).__name__} in {place}", detail)


def outcome_of(result: object, text: str = "") -> Outcome:
    # The modes differ in their gaps, so what each has found is compared.
    found = result.verdict
    if found == "unknown" and getattr(result, "gaps", None):  # earlier releases have none
        found = "nothing_found" if isinstance(result, spectrace.Simulation) else "holds"
    outcome = Outcome(str(found), text, result=result)
    trace = getattr(result, "trace", None)
    if trace is not None and trace.loop is None:
        outcome.length = len(trace)
    if isinstance(result, spectrace.Result):
        outcome.property = result.property
        outcome.witnesses = dict(result.witnesses)
        outcome.counts = {
            "states": result.distinct_states,
            "transitions": result.transitions,
            "cut": result.cut,
            "depth": result.depth,
        }
    return outcome
