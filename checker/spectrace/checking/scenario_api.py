"""`spectrace scenario`: are these steps possible, in this order?"""

from __future__ import annotations

import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from rich.text import Text

from spectrace.base import arguments
from spectrace.base.command_result import CommandResult, to_lines
from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.checking.scenarios import ScenarioOutcome, follow_scenario
from spectrace.core.instantiate.hiding import hide_ghosts
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model, Scenario
from spectrace.engines.results import Limits, Trace
from spectrace.language.settings import Size
from spectrace.loading.api import bind_within, model_of
from spectrace.loading.instances import locating_errors
from spectrace.report import text as report
from spectrace.report.names import TraceNamer
from spectrace.report.trace import JsonEncoder

# a step of a printed behaviour; its changes are on the lines below
NUMBERED = re.compile(r"\s*\d+  +(?=[^\W\d])(.*)")


class Scenarios(CommandResult):
    """Which scenarios are possible.

    verdict: of a single scenario "possible", "impossible" or "unknown"; of several "as_expected",
    "unexpected" or "unknown". found: the result of each. trace: the behaviour of the first
    scenario, or its longest possible prefix.
    """

    def __init__(
        self, found: Sequence[tuple[Instance, ScenarioOutcome]], seconds: float = 0.0
    ) -> None:
        self.instances = [i for i, _ in found]
        self.found = [f for _, f in found]
        self.total = seconds

    @property
    def trace(self) -> Trace | None:
        return TraceNamer(self.instances[0]).trace(self.found[0].trace)

    @property
    def verdict(self) -> str:  # type: ignore[override]
        if len(self.found) == 1:
            return self.found[0].status
        if any(f.status == "unknown" for f in self.found):
            return "unknown"
        return "as_expected" if all(f.expected for f in self.found) else "unexpected"

    @property
    def exit(self) -> int:
        if any(f.stopped_by == "interrupt" for f in self.found):
            return Exit.INTERRUPTED
        if any(f.status != "unknown" and not f.expected for f in self.found):
            return Exit.VIOLATED
        return Exit.UNKNOWN if any(f.status == "unknown" for f in self.found) else Exit.OK

    def lines(self) -> list[str]:
        out: report.Lines = []
        for i, f in zip(self.instances, self.found, strict=True):
            out += [Text("")] if out else []
            out += [report.format_title(i), *verdict_of(f)]
            if f.trace is not None and (len(self.found) == 1 or not f.expected):
                out += [Text(""), *report.format_trace(i, f.trace)]
                out += [Text(""), Text(f.message)] if f.status == "impossible" else []
                strict = (
                    f.status == "impossible" and not f.loose and not f.text.startswith("expect ")
                )
                out += (
                    [Text("With `...` before it other steps may come first.", report.DIM)]
                    if strict
                    else []
                )
        return to_lines(out)

    def data(self) -> dict[str, Any]:
        told = [_data(i, f) for i, f in zip(self.instances, self.found, strict=True)]
        return {
            "verdict": self.verdict,
            "ok": not self.exit,
            "scenarios": told,
            "seconds": self.total,
        }

    def pictured(self) -> bool:
        return self.found[0].trace is not None

    def draw(self, form: str = "html") -> str:
        from spectrace.report.diagrams.diagram import Diagram, diagram_from_trace
        from spectrace.report.diagrams.formats import render_diagram

        i = self.instances[0]
        f = self.found[0]
        claim = f"`{f.text}` cannot follow" if f.status == "impossible" else f.message
        told: dict[str, Any] = {
            "title": f"{i.model.name} · {i.name}",
            "claim": f"{f.status}: {claim}",
        }
        told["why"] = [f.message] if f.status == "impossible" else []
        return render_diagram(
            diagram_from_trace(i, f.trace, **told) if f.trace else Diagram(**told), form
        )


def verdict_of(f: ScenarioOutcome) -> report.Lines:
    """The verdict of a scenario."""
    name = f"{f.scenario.name} — " if f.scenario.name else ""
    claim = f"`{f.text}` cannot follow" if f.status == "impossible" else f.message
    colour = report.DOUBT if f.status == "unknown" else report.GOOD if f.expected else report.BAD
    said = (
        []
        if f.expected or f.status == "unknown" or not f.scenario.name
        else [Text("  the spec says otherwise", report.DOUBT)]
    )
    head = Text.assemble((f"{f.status}:", colour), f" {name}{claim}")
    broken = [Text.assemble(("  violated:", report.BAD), f" {v.message}") for v in f.violations]
    return [
        head,
        *said,
        *broken,
        Text(f"  {report.format_count(f.states, 'state')} looked at", report.DIM),
    ]


def _data(i: Instance, f: ScenarioOutcome) -> dict[str, Any]:
    source = i.model.source.name
    first = f.scenario.span
    return {
        "spec": i.model.name,
        "file": source,
        "instance": i.name,
        "scenario": f.scenario.name or None,
        "line": first.line if first and f.scenario.name else None,
        "status": f.status,
        "expected": "possible" if f.scenario.possible else "impossible",
        "message": f.message,
        "step": f.at + 1 if f.status == "impossible" else None,
        "why": f.why or None,
        "violations": [
            {"property": v.property, "step": v.step, "message": v.message} for v in f.violations
        ],
        "states": f.states,
        "stopped_by": f.stopped_by,
        "trace": JsonEncoder(i).trace(f.trace),
    }


@arguments.validate_arguments
def scenario(
    spec: str | Path | Model,
    steps: str | Sequence[str] = (),
    instance: str | None = None,
    sizes: Mapping[str, Size] | None = None,
    *,
    faults: str | Sequence[str] = "",
    max_states: int | None = None,
    max_memory: int | None = None,
    time_limit: float | None = None,
) -> Scenarios:
    """Are these steps possible, in this order? If not, which guard forbids them?

        found = spectrace.scenario("two_phase_commit", ["RM1: Prepare", "...", "TM: DecideCommit"])
        assert found.verdict == "possible", found

    steps: as they are printed, `...` for any steps between, and `expect EXPR` for a condition; or
    the name of a scenario in the spec. By default all scenarios of the spec are looked at. Raises
    what `bind` does, and SpecErrors for mistakes in the steps.
    """
    started = time.perf_counter()
    arguments.check_numbers(1, max_states=max_states, max_memory=max_memory)
    limits = Limits(max_states, None, max_memory, time_limit)
    model = model_of(spec)
    text = join_steps(steps)
    declared = {x.name: x for x in model.scenarios}
    if text and text.strip() not in declared:
        from spectrace.language.load import parse_steps

        bound, rest = bind_within(model, instance, sizes, limits, faults)
        more, one = parse_steps(replace(model, network=bound.model.network), text, bound.names)
        with locating_errors(more, False):
            bound = replace(bound, model=replace(bound.model, source=more.source))
            return Scenarios(
                [(bound, follow_scenario(bound, one, rest))], time.perf_counter() - started
            )
    chosen = [declared[text.strip()]] if text else list(declared.values())
    if not chosen:
        hint = 'for example: spectrace scenario SPEC "A1: Act" ... "B2: Other"'
        raise UsageError(f"{model.name} has no scenario, and no steps are given", hint)
    outcomes = []
    for x in chosen:
        for name in [instance] if instance or not x.instances else x.instances:
            bound, rest = bind_within(_with_ghosts_of(x, model, name), name, sizes, limits, faults)
            with locating_errors(model, bool(sizes or instance)):
                outcomes.append((bound, follow_scenario(bound, x, rest)))
    return Scenarios(outcomes, time.perf_counter() - started)


def _with_ghosts_of(scenario: Scenario, model: Model, instance: str | None) -> Model:
    """The model, in which the instance hides nothing if the scenario reads what it hides."""
    decl = model.instances.get(instance or next(iter(model.instances), ""))
    if decl is None or any(s is scenario for s in hide_ghosts(model, decl.hidden).scenarios):
        return model
    return replace(model, instances={**model.instances, decl.name: replace(decl, hidden=())})


def join_steps(steps: str | Sequence[str]) -> str:
    """The steps as one text. If they are a printed behaviour, its other lines are dropped."""
    text = steps if isinstance(steps, str) else "\n".join(steps)
    nonblank = [line for line in text.split("\n") if line.strip()]
    if any(NUMBERED.fullmatch(line) for line in nonblank):
        matches = [
            NUMBERED.fullmatch(line) or re.fullmatch(r"\s*((?:\.\.\.|…|expect ).*)", line)
            for line in nonblank
        ]
        nonblank = [x[1] for x in matches if x]
    return "\n".join(nonblank)
