"""The results of `prove`. Their text and JSON are written by `report` and `bmc_report`."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from spectrace.base.command_result import CommandResult, to_lines
from spectrace.engines.results import Trace, Verdict
from spectrace.proving import bmc_report
from spectrace.proving.options import ProveArguments
from spectrace.report.names import TraceNamer
from spectrace.report.spec import SpecReport
from spectrace.report.text import format_bound, format_faults
from spectrace.report.trace import JsonEncoder
from spectrace.spec.typed.instance import Instance

if TYPE_CHECKING:
    from spectrace.proving.audit import ProofAudit
    from spectrace.proving.induction import Proof
    from spectrace.proving.lemmas.find import FoundLemmas


@dataclass
class Bounded(CommandResult):
    """The result of bounded model checking."""

    options: ProveArguments
    """The request."""
    report: SpecReport
    """The verdict and the counterexample, in the form that `check` uses."""
    audit: ProofAudit | None = None
    """What the reference interpreter has confirmed."""

    asked = property(attrgetter("options"))  # the former name

    @property
    def verdict(self) -> Verdict:  # type: ignore[override]
        return self.report.result.verdict

    @property
    def trace(self) -> Trace | None:
        """The counterexample."""
        return TraceNamer(self.report.instance).trace(self.report.result.trace)

    @property
    def exhaustive(self) -> bool:
        """Whether all behaviours were covered."""
        return self.report.result.exhaustive

    @property
    def exit(self) -> int:
        return self.report.exit

    def pictured(self) -> bool:
        return self.trace is not None

    def draw(self, form: str = "html") -> str:
        return _draw(self, self.report, form)

    def claim(self) -> str:
        """The text after the verdict."""
        return bmc_report.format_claim(self.report)

    def lines(self) -> list[str]:
        audit = _audit_lines(self.audit)
        warnings = self.options.warnings
        return to_lines(bmc_report.format_report(self.report, self.total, audit, warnings))

    def data(self) -> dict[str, Any]:
        return {
            **_request_data(self.report.instance, self.options),
            **bmc_report.to_json(self.report, self.total),
            "warnings": list(self.options.warnings),
            "audit": asdict(self.audit) if self.audit else None,
        }


@dataclass
class Inductive(CommandResult):
    """The result of a proof by induction."""

    options: ProveArguments
    """The request."""
    proof: Proof
    """The proof obligations, their status, and any counterexample."""
    lemma_search: FoundLemmas | None = None
    """With `find_lemmas`, the result of the lemma search."""
    audit: ProofAudit | None = None
    """What the reference interpreter has confirmed, if the verdict is `holds`."""

    # Former names.
    asked = property(attrgetter("options"))
    found = property(attrgetter("lemma_search"))

    @property
    def verdict(self) -> Verdict:  # type: ignore[override]
        return self.proof.verdict

    @property
    def trace(self) -> Trace | None:
        """The counterexample, or the counterexample to induction, which need not be reachable."""
        report = self.proof.counterexample or self.proof.cti_report
        return TraceNamer(report.instance).trace(report.result.trace) if report else None

    def pictured(self) -> bool:
        return self.trace is not None

    def draw(self, form: str = "html") -> str:
        if self.proof.counterexample:
            return _draw(self, self.proof.counterexample, form)
        begin = "in a state in which all lemmas and invariants hold"
        return _draw(self, self.proof.cti_report, form, begin)

    def lines(self) -> list[str]:
        from spectrace.proving import report
        from spectrace.proving.lemmas import report as lemma_report

        audit = _audit_lines(self.audit)
        options = self.options
        lines = report.format_report(
            self.proof, self.total, audit, options.warnings, options.find_lemmas
        )
        if self.lemma_search:
            lines += lemma_report.format_report(self.lemma_search)
        return to_lines(lines)

    def data(self) -> dict[str, Any]:
        from spectrace.proving import report
        from spectrace.proving.lemmas import report as lemma_report

        return {
            **_request_data(self.proof.instance, self.options),
            **report.to_json(self.proof, self.total, self.options.warnings),
            **(lemma_report.to_json(self.lemma_search) if self.lemma_search else {}),
            "audit": asdict(self.audit) if self.audit else None,
        }


def _audit_lines(audit: ProofAudit | None) -> list[str]:
    return audit.lines() if audit else []


def _draw(
    result: CommandResult, report: SpecReport | None, form: str, begin: str = "initially"
) -> str:
    """Draws the counterexample of `report`, or only the verdict if there is none."""
    from spectrace.report.diagrams.diagram import Diagram, diagram_from_trace
    from spectrace.report.diagrams.formats import render_diagram

    title, claim, *_ = map(str, result.lines())
    if report is None or report.result.trace is None:
        failed = result.verdict not in (Verdict.HOLDS, Verdict.UNKNOWN)
        return render_diagram(Diagram(title, claim, failed), form)
    diagram = diagram_from_trace(
        report.instance,
        report.result.trace,
        title=title,
        claim=claim,
        wrong=True,
        why=[line.plain for line in report.why()[1:]],
        begin=begin,
    )
    return render_diagram(diagram, form)


def _request_data(instance: Instance, options: ProveArguments) -> dict[str, Any]:
    """The instance and the method, as JSON."""
    encoder = JsonEncoder(instance)
    data: dict[str, Any] = {
        "spec": instance.model.name,
        "file": instance.model.source.name,
        "instance": instance.name,
        "sizes": {name: encoder.value(value) for name, value in instance.sizes.items()},
        "method": options.method,
    }
    if not options.unbounded:
        data["faults"] = format_faults(instance)
        data["bound"] = format_bound(instance)
    return data
