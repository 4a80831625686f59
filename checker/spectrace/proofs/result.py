"""The results of `prove`: `Inductive` for a proof by induction, and `Bounded` for `--method bmc`.

Each has the verdict, the counterexample, and a list of what was not checked. A positive one also
has its audit (audit.py). report.py and bmc_report.py write the text and the JSON.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import asdict, dataclass
from functools import cached_property
from operator import attrgetter
from typing import TYPE_CHECKING, Any, Self

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.errors import VERDICTS, Exit, StopCause, format_bugs
from spectrace.core.interface.reports import (
    JudgedResult,
    NotChecked,
    Text,
    TraceNamer,
    format_count,
    format_seconds,
    mark_intended,
    text,
    to_lines,
)
from spectrace.core.interface.search import Trace, Verdict
from spectrace.core.interface.spec import Instance, SpecReport
from spectrace.proofs import account, bmc_report
from spectrace.proofs.options import ProveArguments

if TYPE_CHECKING:
    from spectrace.proofs.audit import ProofAudit
    from spectrace.proofs.confirmation import Confirmation
    from spectrace.proofs.lemmas.result import FoundLemmas
    from spectrace.proofs.proof import Proof

OTHER_SIZES = "this is not at the given sizes: assume more of the sizes, or use --instance-only"


def withhold_pass(result: JudgedResult, lines: text.Lines) -> text.Lines:
    """Puts `unknown` above the verdict of a report, if a gap rules out its pass."""
    if not (gaps := result.describe_gaps()):
        return lines
    headline = Text.assemble(("unknown:", text.DOUBT), f" {gaps}")
    return [lines[0], headline, Text(f"  otherwise it {lines[1].plain}"), *lines[2:]]


class ProofOutcome(JudgedResult):
    """What strategy.py needs to know of a result, in either language."""

    not_for_any_size = ""
    """Why the proof for any size has failed, if this one has taken its place."""

    if TYPE_CHECKING:

        @property
        def is_final(self) -> bool:
            """Would no proof of the instance alone change what the user has to do?"""

        @property
        def needs_instance(self) -> bool:
            """Does the claim need the bound, the order or the budgets of the instance?"""

    def mark_interrupted(self) -> None:
        """Notes that Ctrl-C has ended the work."""

    def stand_in_for(self, general: Self) -> None:
        """Takes over what the user should know of the failed proof for any size."""
        self.not_for_any_size = str(general.lines()[1])

    def describe_choice(self, has_searched: bool, is_at_other_sizes: bool) -> list[str]:
        """The lines that say why the verdict is only about the instance, or not about it."""
        if is_at_other_sizes:
            return [OTHER_SIZES]
        if not self.not_for_any_size or self.is_final:
            return []
        flags = "--unbounded" + " --find-lemmas" * has_searched
        return [f"no proof for any size (`{flags}` shows more): {self.not_for_any_size}"]


class ProofResult(ProofOutcome):
    """What the results of all methods share."""

    options: ProveArguments
    audit: ProofAudit | None
    is_prose = True  # the command may break long lines

    @property
    def trace(self) -> Trace | None:
        """The counterexample, or the counterexample to induction, which need not be reachable."""
        report = self._shown
        return TraceNamer(report.instance).trace(report.result.trace) if report else None

    @property
    def _shown(self) -> SpecReport | None:
        """The report that has the trace."""
        raise NotImplementedError

    @cached_property
    def audit_errors(self) -> dict[str, str]:
        return {}

    @cached_property
    def further_entries(self) -> list[NotChecked]:
        """Those from the searches after a proof, such as for faults that the bound always cuts."""
        return []

    @cached_property
    def cut_short(self) -> set[str]:
        """The unproved properties, or "deadlock", whose search a limit has ended."""
        return set()

    @property
    def internal_errors(self) -> dict[str, str]:
        """The internal errors of the audit and of the search, as in the result of `check`."""
        return self.audit_errors | (self._shown.result.internal_errors if self._shown else {})

    @property
    def not_checked(self) -> list[NotChecked]:
        ignored = map(account.describe_ignored, self.options.warnings)
        entries = [*ignored, *self._list_omissions(), *account.list_audit_gaps(self.audit)]
        listed = {entry.title for entry in entries}
        entries += [entry for entry in self.further_entries if entry.title not in listed]
        entries = account.note_cut_short(entries, self.cut_short)
        return mark_intended(entries, self._instance.intended, self._instance.declared_in)

    @property
    def _instance(self) -> Instance:
        raise NotImplementedError

    def _list_omissions(self) -> Iterator[NotChecked]:
        raise NotImplementedError

    def pictured(self) -> bool:
        return self.trace is not None

    def lines(self) -> list[str]:
        return to_lines(withhold_pass(self, self._format(verbose=False)))

    def verbose(self) -> list[str]:
        return to_lines(withhold_pass(self, self._format(verbose=True)))

    def _format(self, verbose: bool) -> text.Lines:
        raise NotImplementedError

    def _format_cost(self, work: str, encoding: float, solving: float, verbose: bool) -> list[str]:
        """`55 queries, 0.9 s`, and then what was not checked."""
        audit = self.audit
        total = format_seconds(self.total)
        notes = [*format_bugs(self.internal_errors), *self.format_not_checked(verbose)]
        if verbose:
            phases = f"encoded in {format_seconds(encoding)}, solved in {format_seconds(solving)}"
            return [f"{work}, {total}: {phases}", *(audit.lines() if audit else []), *notes]
        return [f"{work}, {total}", *notes]

    def _common_data(self, instance: Instance, deadlock: bool) -> dict[str, Any]:
        """The instance, the method and the audit, as JSON."""
        encoder = JsonEncoder(instance)
        data: dict[str, Any] = {
            "spec": instance.model.name,
            "file": instance.model.source.name,
            "instance": instance.name,
            "sizes": {name: encoder.value(value) for name, value in instance.sizes.items()},
            "method": self.options.method,
            "assumptions": account.list_assumed(instance, deadlock),
            "audit": asdict(self.audit) if self.audit else None,
            "internal_errors": self.internal_errors,
            "not_checked": self.not_checked_data(),
        }
        if self.options.is_plain or not self.options.unbounded:
            data["faults"] = text.format_faults(instance)
            data["bound"] = text.format_bound(instance)
        return data


@dataclass
class Bounded(ProofResult):
    """The result of bounded model checking."""

    options: ProveArguments
    """The request."""
    report: SpecReport
    """The verdict and the counterexample, in the form that `check` uses."""
    audit: ProofAudit | None = None
    """What the reference interpreter has confirmed."""
    is_general: bool = False
    """Whether the instance was so large that only invariants, steps and errors were checked."""

    @property
    def provisional(self) -> Verdict:  # type: ignore[override]
        return self.report.result.verdict

    @property
    def covers_deadlocks(self) -> bool:
        return self.options.deadlock and not self.is_general

    @property
    def _shown(self) -> SpecReport:
        return self.report

    @property
    def _instance(self) -> Instance:
        return self.report.instance

    def _list_omissions(self) -> Iterator[NotChecked]:
        instance = self._instance
        searched = [
            x.name for x in instance.properties if x.kind != "reachable" or not self.is_general
        ]
        yield from account.list_unproved(instance, searched, self.options.deadlock, self.is_general)
        is_open = self.options.deadlock and self.provisional is not Verdict.DEADLOCK
        if self.is_general and is_open and instance.may_deadlock:
            yield account.describe_deadlock(account.TOO_LARGE)
        yield from bmc_report.list_idle_entries(self.report)
        if self.is_general and instance.model.limited:
            yield account.FULL_NETWORK

    def add_failure(self, failure: SpecReport) -> None:
        """Takes a failure of the instance that the audit has met, outside of what was claimed."""
        failure.result.seconds = self.report.result.seconds
        self.report = failure

    def mark_interrupted(self) -> None:
        self.report.result = self.report.result.with_(
            verdict=Verdict.UNKNOWN, stopped_by=StopCause.INTERRUPT, exhaustive=False
        )

    @property
    def exhaustive(self) -> bool:
        """Whether all behaviours were covered."""
        return self.report.result.exhaustive

    @property
    def verdict_exit(self) -> int:
        return Exit.BUG if self.internal_errors else self.report.verdict_exit

    def draw(self, form: str = "html") -> str:
        return _draw(self, self.report, form)

    def claim(self) -> str:
        """The text after the verdict."""
        return bmc_report.format_claim(self.report)

    def _format(self, verbose: bool) -> text.Lines:
        seconds = self.report.result.seconds
        cost = self._format_cost("bounded search", seconds["compile"], seconds["explore"], verbose)
        return bmc_report.format_report(self.report, cost, verbose, not self.is_general)

    def data(self) -> dict[str, Any]:
        return {
            **self._common_data(self.report.instance, self.report.deadlock),
            **bmc_report.to_json(self.report, self.total),
            "warnings": list(self.options.warnings),
            "verdict": str(self.verdict),
        }


@dataclass
class Inductive(ProofResult):
    """The result of a proof by induction."""

    options: ProveArguments
    """The request."""
    proof: Proof
    """The proof obligations, their status, and any counterexample."""
    lemma_search: FoundLemmas | None = None
    """With `find_lemmas`, the result of the lemma search."""
    audit: ProofAudit | None = None
    """What the reference interpreter has confirmed, if the verdict is `holds`."""
    confirmation: Confirmation | None = None
    """With `cvc5`, which queries of a finished proof that solver has confirmed."""

    is_general = property(attrgetter("proof.is_general"))
    covers_deadlocks = property(attrgetter("proof.plan.deadlock"))

    @property
    def internal_errors(self) -> dict[str, str]:
        of_lemmas = self.lemma_search.internal_errors if self.lemma_search else {}
        return super().internal_errors | of_lemmas

    @property
    def provisional(self) -> Verdict:  # type: ignore[override]
        """A hang of the instance outweighs a proof of safety."""
        return self._hang.result.verdict if self._hang else self.proof.verdict

    @property
    def _shown(self) -> SpecReport | None:
        return self.proof.counterexample or self._hang or self.proof.cti_report

    @property
    def _instance(self) -> Instance:
        return self.proof.original or self.proof.instance

    def _list_omissions(self) -> Iterator[NotChecked]:
        if self._hang:  # it is the verdict
            title = account.describe_hang(self._hang).title
            return (entry for entry in self._list_unproved() if entry.title != title)
        return account.note_failure(self._list_unproved(), self.proof.instance_failure)

    @property
    def _hang(self) -> SpecReport | None:
        """A deadlock, or a false liveness property or refinement, found beside the proof."""
        failure = self.proof.instance_failure
        return None if not failure or failure.result.error_kind else failure

    def _list_unproved(self) -> Iterator[NotChecked]:
        plan = self.proof.plan
        asked = (*plan.lemmas, *plan.invariants, *plan.steps)
        yield from account.list_unproved(
            self._instance, asked, self.options.deadlock, self.is_general
        )
        is_open = self.options.deadlock and self.proof.verdict is not Verdict.DEADLOCK
        if is_open and not plan.deadlock and self._instance.may_deadlock:
            reason = account.TOO_LARGE if self.is_general else account.FORGED
            yield account.describe_deadlock(
                account.NOT_FOR_ANY_SIZE if self.options.unbounded else reason
            )
        if plan.deadlock and self.provisional is Verdict.HOLDS:
            yield from self.proof.idle_states
        yield from account.list_omissions(self.proof, self.audit)
        yield from self.confirmation.list_gaps() if self.confirmation else ()

    @property
    def verdict_exit(self) -> int:
        if self.internal_errors:
            return Exit.BUG
        if self._hang:
            return self._hang.verdict_exit
        is_cut_short = self.proof.interrupted and not self.proof.counterexample
        return Exit.INTERRUPTED if is_cut_short else VERDICTS[self.provisional]

    @property
    def is_proved(self) -> bool:
        """Is the proof of safety complete, even if the instance can hang?"""
        is_sound = not (self.internal_errors or self.proof.interrupted)
        return is_sound and self.proof.verdict is Verdict.HOLDS

    @property
    def is_final(self) -> bool:
        """A lemma may have been meant for one instance, so its violation at another is not."""
        proof = self.proof
        if not proof.counterexample:
            return bool(self._hang or proof.is_part_proved)
        result = proof.counterexample.result  # the message of an error begins with its property
        is_lemma = (result.property or result.message.partition(":")[0]) in proof.plan.lemmas
        return not (is_lemma and self.is_at_other_sizes)

    @property
    def is_at_other_sizes(self) -> bool:
        """Has the plain command found a counterexample, but not in the given instance?"""
        found = self.proof.counterexample
        is_general = self.options.is_plain and self.options.unbounded
        return bool(is_general and found and found.instance.sizes != self._instance.sizes)

    def stand_in_for(self, general: Inductive) -> None:
        super().stand_in_for(general)
        if artefact := general.proof.artefact:  # without its advice, which this proof has followed
            self.not_for_any_size = artefact.partition(";")[0]

    @property
    def needs_instance(self) -> bool:
        search = self.lemma_search
        is_artefact = bool(self.proof.artefact or (search and search.walk))
        # The proof of the instance would go without such a lemma file.
        return is_artefact and not self.proof.instance.model.has_channel_ghosts

    def add_failure(self, failure: SpecReport) -> None:
        """Takes a failure of the instance that the audit has met, outside of what was claimed."""
        # The verdict of the proof itself is about the properties that the solver was asked about.
        if self.options.unbounded or failure.result.verdict is Verdict.VIOLATED:
            self.proof.instance_failure = failure
        else:
            self.proof.counterexample = failure

    def mark_interrupted(self) -> None:
        self.proof.interrupted = True

    def draw(self, form: str = "html") -> str:
        from spectrace.proofs import report

        proof = self.proof
        if proof.counterexample or self._shown is not proof.cti_report or not proof.cti_report:
            return _draw(self, self._shown, form)
        why = proof.cti_report.why()
        if proof.reachability:
            why = report.explain_cti(proof, bool(self.lemma_search), report.FIRST_STATE)
        is_unreachable = proof.reachability and proof.reachability.reachable is False
        doubts = [] if is_unreachable else [report.MAY_BE_UNREACHABLE]
        return _draw(
            self,
            proof.cti_report,
            form,
            why=[line.plain for line in why if line.plain],
            facts=[*doubts, *report.list_causes(proof)],
            begin="in a state in which all lemmas and invariants hold",
            marked=report.list_marked(proof),
        )

    @property
    def is_prose(self) -> bool:  # type: ignore[override]
        return not (self.lemma_search and self.lemma_search.lemmas)  # these are to be pasted

    def _format(self, verbose: bool) -> text.Lines:
        from spectrace.proofs import report
        from spectrace.proofs.lemmas import report as lemma_report

        proof = self.proof
        queries = format_count(len(proof.obligations), "query", "queries")
        cost = self._format_cost(queries, proof.seconds["encode"], proof.seconds["solve"], verbose)
        cost[1:1] = self.confirmation.list_lines(verbose) if self.confirmation else ()
        search = self.lemma_search
        cost[:0] = self.describe_choice(self.options.find_lemmas, self.is_at_other_sizes)
        lemmas = lemma_report.format_report(search, verbose) if search else None
        if search and self.options.lemma_work and search.is_final and not search.lemmas:
            lemmas = None  # nobody has asked for the search, and it has nothing to add
        return report.format_report(proof, cost, lemmas, verbose, self._hang)

    def data(self) -> dict[str, Any]:
        from spectrace.proofs import report
        from spectrace.proofs.lemmas import report as lemma_report

        hang = self._hang
        return {
            **self._common_data(self._instance, self.proof.plan.deadlock),
            **report.to_json(self.proof, self.total, self.not_checked, hang),
            "verdict": str(self.verdict),
            "hang": hang and {"property": hang.result.property, "trace": hang.data()["trace"]},
            "cvc5": self.confirmation and asdict(self.confirmation),
            "not_for_any_size": self.not_for_any_size,
            **(lemma_report.to_json(self.lemma_search) if self.lemma_search else {}),
        }


def _draw(result: JudgedResult, report: SpecReport | None, form: str, **fields: Any) -> str:
    """Draws the counterexample of `report`, or only the verdict if there is none."""
    from spectrace.core.interface.diagrams import Diagram, diagram_from_trace, render_diagram

    title, claim, *_ = map(str, result.lines())
    if report is None or report.result.trace is None:
        return render_diagram(Diagram(title, claim), form, result)
    fields = {"why": [line.plain for line in report.why()[1:]], **fields}
    diagram = diagram_from_trace(
        report.instance, report.result.trace, title=title, claim=claim, wrong=True, **fields
    )
    return render_diagram(diagram, form, result)
