"""The result of `prove` for a TLA+ module, as text, as JSON and as a diagram.

The prover has worked on a translation of the module into spectrace's typed language. Its own result
(`translated`) has generated names, and its verdict need not be that of the module. `TlaProof` wraps
it with what api.py has checked with the TLA+ evaluator. The verdict is the first that applies:

1. a replayed `counterexample`, which starts in an initial state, gives its violation;
2. a replayed counterexample to induction (`cti`), which need not be reachable, gives "not
   inductive";
3. a `doubt`, such as a trace that could not be replayed, gives "unknown";
4. otherwise the prover's verdict stands.

The prover's result is `Inductive` for a proof by induction, and `Bounded` for a check up to some
depth.

The text has these parts in order: the verdict with its claim; the scope, which says what was to
be proved under which assumptions; the cost; the warnings; and then either the counterexample, or
the unproved queries, the counterexample to induction and the lemmas that `--find-lemmas` has found.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, field
from functools import cached_property
from typing import Any

from spectrace.core.interface.errors import VERDICTS, Exit, StopCause, format_bugs
from spectrace.core.interface.reports import (
    DeclaredIn,
    NotChecked,
    Text,
    format_count,
    format_groups,
    format_seconds,
    make_blocking,
    mark_intended,
    paragraph,
    text,
    to_lines,
)
from spectrace.core.interface.search import Result, Trace, Verdict
from spectrace.core.interface.tla import ShownBehaviour, TlaReport, with_wide_integers
from spectrace.proofs import report as typed_report
from spectrace.proofs.lemmas.report import format_candidates
from spectrace.proofs.lemmas.result import VIOLATED, FoundLemmas
from spectrace.proofs.result import Bounded, Inductive, ProofOutcome, withhold_pass
from spectrace.proofs.smt.plan import PRESERVED, STEP
from spectrace.proofs.tla.audit import TranslationAudit
from spectrace.proofs.tla.instances import Counterexample
from spectrace.proofs.tla.theorem import Theorem

CTI_HEADING = "a state in which all lemmas and invariants hold"
# The keys of the prover's JSON that mean the same for the module.
SHARED_KEYS = (
    *("method", "k", "jobs", "timeout", "interrupted", "seconds", "depth", "exhaustive"),
    *("stopped_by", "queries", "open", "suspects", "cannot_express", "not_found", "tried", "audit"),
    *("cvc5", "relevant", "inductive_as_configured"),
)


def make_report(counterexample: Counterexample) -> TlaReport:
    """Wraps a confirmed failure in the report of `check`, which can show its trace."""
    tla = counterexample.instance
    failure = counterexample.failure
    assert failure.behaviour
    result = Result(Verdict.DEADLOCK if failure.kind == "deadlock" else Verdict.VIOLATED)
    result.property = failure.formula.name if failure.formula else None
    if failure.error:
        result.verdict = Verdict.SPEC_FAULT
        result.message = failure.error.text
        result.place = next((location.place for location in failure.error.locations), None)
    result.trace = ShownBehaviour(tla.model, tla.evaluator, failure.behaviour).trace()
    return TlaReport(tla.model, tla.evaluator, result, failure)


@dataclass
class TlaProof(ProofOutcome):
    """The result of a proof, or of bounded model checking, of a TLA+ module."""

    configured: TlaReport
    """The module with its configuration."""
    theorem: Theorem
    """What was to be proved."""
    translated: Inductive | Bounded
    """The prover's result for the translation."""
    restore_names: Callable[[str], str]
    """Gives a message about the translation the names of the module."""
    counterexample: TlaReport | None = None
    """A behaviour that the TLA+ evaluator has replayed."""
    cti: TlaReport | None = None
    """A counterexample to induction that the TLA+ evaluator has replayed."""
    doubt: str = ""
    """Why the prover's verdict is not that of the module."""
    missing_assumptions: list[str] = field(default_factory=list)
    """What the module must assume for the proof to be valid."""
    found_lemmas: dict[str, str] = field(default_factory=dict)
    """The formulas of the found lemmas in TLA+, by name."""
    candidates: list[str] = field(default_factory=list, kw_only=True)
    """Likewise those that a stopped search has not proved."""
    lemma_file: str | None = None
    """The module whose lemmas were used."""
    written_to: str | None = None
    """The module to which the found lemmas were added."""
    tlc_files: list[str] = field(default_factory=list)
    """The module with which TLC checks the induction, and its configurations."""
    translation_audit: TranslationAudit | None = None
    """What was compared with the TLA+ evaluator."""
    warnings: list[str] = field(default_factory=list)
    """What the user should know about the files and the options."""
    omissions: list[NotChecked] = field(default_factory=list)
    """`not_checked`, before the declarations of the configuration are applied."""
    not_written: str = ""
    """With `write`, how the proof failed when it was repeated from the text of the found lemmas."""
    limits_numbers: bool = False
    """Whether a range stands for `Nat` in the finite instances of the translation."""
    is_beyond_configuration: bool = False
    """Whether `counterexample` leaves a constraint, or only breaks a lemma with other constants."""

    def set_counterexample(self, found: Counterexample) -> None:
        self.counterexample = make_report(found)
        self.is_beyond_configuration = self.translated.options.unbounded and found.is_beyond()

    @property
    def is_final(self) -> bool:
        return bool(self.counterexample) and not self.is_beyond_configuration

    @property
    def needs_instance(self) -> bool:
        return bool(self.counterexample) and self.is_beyond_configuration

    def stand_in_for(self, general: TlaProof) -> None:
        super().stand_in_for(general)
        self.missing_assumptions = general.missing_assumptions
        self.not_for_any_size += ", beyond the configuration" * general.is_beyond_configuration

    def mark_interrupted(self) -> None:
        self.translated.mark_interrupted()

    @property
    def lemma_search(self) -> FoundLemmas | None:
        """The search for the lemmas of the translation, if there was one."""
        return self.translated.lemma_search if isinstance(self.translated, Inductive) else None

    @property
    def covers_deadlocks(self) -> bool:
        return bool(self.translated.covers_deadlocks)

    @property
    def has_claim(self) -> bool:
        """Has the prover found nothing wrong, at all or up to its depth?"""
        if self.counterexample or self.verdict_exit in (Exit.BUG, Exit.INTERRUPTED):
            return False
        return self.provisional is Verdict.HOLDS or isinstance(self.translated, Bounded)

    @property
    def not_checked(self) -> list[NotChecked]:
        has_claim = self.theorem.properties or not self.translated.is_general
        entries = self.omissions if has_claim else make_blocking(self.omissions)
        return mark_intended(entries, self.configured.intended, DeclaredIn.CONFIGURATION)

    @property
    def provisional(self) -> Verdict:  # type: ignore[override]
        if self.counterexample:
            return self.counterexample.result.verdict
        if self.cti:
            return Verdict.NOT_INDUCTIVE
        return Verdict.UNKNOWN if self.doubt else self.translated.provisional

    @property
    def verdict_exit(self) -> int:
        if self.translated.exit in (Exit.BUG, Exit.INTERRUPTED):
            return self.translated.exit
        if self.not_written:
            return Exit.UNKNOWN
        return self.counterexample.exit if self.counterexample else VERDICTS[self.provisional]

    @property
    def trace(self) -> Trace | None:
        """The counterexample, or the counterexample to induction, which need not be reachable."""
        report = self.counterexample or self.cti
        return report.result.trace if report else None

    @property
    def is_prose(self) -> bool:  # type: ignore[override]
        return not (self.found_lemmas or self.missing_assumptions)  # these are to be pasted

    @cached_property
    def _shared(self) -> dict[str, Any]:
        """The `SHARED_KEYS` of the prover's JSON, with the names of the module."""

        def restore(value: Any) -> Any:
            if isinstance(value, dict):
                return {restore(key): restore(item) for key, item in value.items()}
            if isinstance(value, list):
                return list(map(restore, value))
            return self.restore_names(value) if isinstance(value, str) else value

        data = self.translated.data()
        return {key: restore(data[key]) for key in SHARED_KEYS if key in data}

    def _list_unproved(self, status: str) -> dict[str, list[str]]:
        """Maps each property with queries of this status to their actions, by the module's names.

        `status` is "refuted" or "unknown". A query without an action adds no name, so a list can be
        empty.
        """
        rows: dict[str, list[str]] = {}
        if isinstance(self.translated, Inductive):
            proof = self.translated.proof
            for answer in proof.status(status):
                # The lemma search names its lemmas `Found1`, `Found2` and so on.
                goal = re.sub(r"^Found\d+$", "a found lemma", typed_report.name_goal(answer.query))
                goal = self.restore_names(goal)
                step = self.restore_names(typed_report.name_step(proof, answer) or "")
                # This appends the step, unless it is empty or listed already.
                rows[goal] = [*filter(None, dict.fromkeys([*rows.get(goal, []), step]))]
        return rows

    def _list_refuted(self) -> list[str]:
        """The properties that the solver refutes, or else the one that the evaluator does."""
        shown = self.cti and self.cti.result.property
        return list(self._list_unproved("refuted")) or ([shown] if shown else [])

    def _format_claim(self) -> str:
        """Returns the text after the verdict: what was proved or violated, or why neither."""
        options = self.translated.options
        if report := self.counterexample:
            steps = format_count(len(self.trace or ()), "step")
            where = f"counterexample: {steps}" if self.trace else "in an initial state"
            if self.trace is not None and self.trace.loop is not None:
                return report.format_claim()
            sizes = report.format_sizes() if options.unbounded else ""
            failure = text.name_failure(report.result, False)
            return f"{failure} ({where}){f', at {sizes}' if sizes else ''}"
        if self.doubt:
            return self.doubt
        if isinstance(self.translated, Bounded):
            scope = "in all behaviours" + " within the constraint" * bool(self.theorem.constraints)
            return self.translated.claim().replace("in all behaviours", scope)
        if self.provisional is Verdict.NOT_INDUCTIVE:
            return ", ".join(self._list_refuted())
        if self.provisional is not Verdict.HOLDS:
            return self.restore_names(typed_report.format_claim(self.translated.proof))
        scope = "within the constraint" if self.theorem.constraints else "of this configuration"
        if set(self.theorem.arbitrary.values()) - {"not used"}:
            scope = "for all values of the arbitrary constants"
        # The proof ignores some entries of the configuration. To ignore a constraint only widens
        # the claim. But an override (`Op <- Other`, `Op = value`) may have strengthened a property,
        # so the claim must say that it holds without it.
        if overrides := [x for x in self.theorem.ignored if "<-" in x or "=" in x]:
            scope += f", without {', '.join(overrides)}"
        if not self.theorem.properties:
            return f"no invariant to prove, only that no error occurs in any state {scope}"
        method = f"{options.k}-induction" if options.method == "k-induction" else "induction"
        return f"in all reachable states {scope}, by {method}"

    def _with_verdict(self, claim: str) -> Text:
        word = self.provisional.value.replace("_", " ")
        return Text.assemble((f"{word}:", text.COLOURS.get(self.provisional, text.BAD)), " ", claim)

    def _list_scope(self, verbose: bool = True) -> Iterator[str]:
        deadlock = self.translated.options.deadlock and not self.translated.is_general
        verb = "proved" if self.provisional is Verdict.HOLDS else "to prove"
        yield f"{verb}: {', '.join(self.theorem.properties)}{'; no deadlock' * deadlock}"
        conditions = list(self.theorem.list_scope(verbose))
        if self.lemma_file:
            conditions.append(f"with the lemmas in {self.lemma_file}")
        yield from text.join_lines(conditions, verbose or self.provisional is not Verdict.HOLDS)
        is_elsewhere = getattr(self.translated, "is_at_other_sizes", False) and self.is_final
        yield from self.describe_choice(self.translated.options.find_lemmas, is_elsewhere)
        if self.exit == Exit.INTERRUPTED:
            yield f"stopped by {text.name_stop_cause(StopCause.INTERRUPT)}"
        if self.provisional is Verdict.UNKNOWN and isinstance(self.translated, Inductive):
            yield from typed_report.list_undecided_facts(self.translated.proof, self.limits_numbers)
        if self.not_written:
            yield f"nothing is written, as the lemmas' text gives no proof: {self.not_written}"

    def _list_cost(self, verbose: bool) -> Iterator[str]:
        parts = [format_seconds(self.total)]
        audit = self.translation_audit
        if verbose and audit and audit.states:
            states = format_count(audit.states, "state")
            sizes = format_count(len(audit.sizes), "size")
            sizes += "" if audit.includes_configured else " (not the configured one)"
            parts.insert(0, f"the TLA+ evaluator agrees on {states} at {sizes}")
        if queries := self._shared.get("queries"):
            parts.insert(0, format_count(len(queries), "query", "queries"))
        yield ", ".join(parts)
        if isinstance(self.translated, Inductive) and self.translated.confirmation:
            yield from self.translated.confirmation.list_lines(verbose)
        if self.tlc_files:
            module, *configs = self.tlc_files
            yield f"for TLC to check the induction: {module}, with {', '.join(configs)}"
        if verbose and self.translated.audit:
            yield from map(self.restore_names, self.translated.audit.lines())
        yield from format_bugs(self.translated.internal_errors)
        yield from self.format_not_checked(verbose)

    def lines(self) -> list[str]:
        return to_lines(withhold_pass(self, self._format(verbose=False)))

    def verbose(self) -> list[str]:
        return to_lines(withhold_pass(self, self._format(verbose=True)))

    @with_wide_integers
    def _format(self, verbose: bool) -> text.Lines:
        claim = self._format_claim()
        # A caveat says, for example, that the verdict is for a stale translation of PlusCal.
        if self.configured.caveat and self.provisional is Verdict.HOLDS:
            claim = f"{self.configured.caveat}: {claim}"
        lines = [text.make_title(*self.configured.names, ""), self._with_verdict(claim)]
        if (
            isinstance(self.translated, Inductive)
            and self.provisional is self.translated.provisional
        ):
            causes = typed_report.list_causes(self.translated.proof, "ASSUME")
            lines += [Text(f"  {self.restore_names(line)}") for line in causes]
        details = *self._list_scope(verbose), *self._list_cost(verbose)
        lines += [Text(f"  {line}") for line in details]
        # A warning that belongs to an omission is left to the lines about what was not checked.
        repeated = {entry.warning for entry in self.omissions}
        lines += text.format_warnings(x for x in self.warnings if x not in repeated)
        if report := self.counterexample:
            lines += paragraph(report.behaviour()) + report.why()
            return lines + self._format_search() * bool(self.found_lemmas) + report.format_footer()
        if self.missing_assumptions:
            lines += paragraph([Text("if this is meant, add it to the module:", text.BOLD)])
            lines += paragraph([Text(f"ASSUME {formula}") for formula in self.missing_assumptions])
        failure = "unconfirmed" if self.doubt else "induction fails"
        words = {"refuted": failure, "unknown": "unknown"}
        rows = [
            Text(f"  {goal}: {word}{' for ' * bool(steps)}{', '.join(steps)}")
            for status, word in words.items()
            for goal, steps in self._list_unproved(status).items()
        ]
        lines += paragraph(rows) + self._format_cti() + self._format_search()
        if self.cti:
            file, line = self.cti.locate()
            place = Text(f"{file}:{line}: " if line else f"{file}: ")
            lines += paragraph([place + self._with_verdict(claim)])
        return lines

    def _format_cti(self) -> text.Lines:
        if not (self.cti and self.cti.shown and isinstance(self.translated, Inductive)):
            return []
        sizes = self.cti.format_sizes()
        lines = [Text(f"at {sizes}")] if sizes else []
        trace = self.cti.shown.lines(CTI_HEADING)
        lines += typed_report.mark_variables(trace, self._shared["relevant"])
        return paragraph(lines) + self._explain_cti(typed_report.STATE_ABOVE)

    def _explain_cti(self, state: str) -> text.Lines:
        assert self.cti and isinstance(self.translated, Inductive)
        lines = self.cti.why()
        if reachability := self.translated.proof.reachability:
            lines += paragraph(
                [Text(typed_report.format_reachability(reachability, state), text.BOLD)]
            )
        lines += typed_report.format_suspects(self.translated.proof, self.restore_names)
        hint = "hint: define an invariant that excludes it, and name that with --invariant"
        return [
            *lines,
            Text(hint if self.translated.lemma_search else f"{hint}; or try --find-lemmas"),
        ]

    def _format_search(self) -> text.Lines:
        lines = []
        if failure := self._shared.get("not_found"):
            if failure.startswith(VIOLATED):  # a confirmed violation is shown without these lines
                failure += ", but only in the translation, which may allow more than the module"
            lines += paragraph([Text.assemble(("no proof found", text.BOLD), f": {failure}")])
        if self.found_lemmas:
            found = f"{format_count(len(self.found_lemmas), 'lemma')} found"
            advice = f"added to {self.written_to}" if self.written_to else "--write keeps them"
            search = self.lemma_search
            if self.not_written:
                advice = "they are not stored"
            if search and self.cti and not search.are_assumed:
                advice += "; the state above need not satisfy them"
            lines += paragraph([Text(f"{found}{' so far' * bool(failure)}; {advice}:", text.BOLD)])
            lines += paragraph(list(map(Text, self._list_definitions())))
        return lines + format_candidates(self.candidates)

    def _list_definitions(self) -> list[str]:
        return [f"{name} == {formula}" for name, formula in self.found_lemmas.items()]

    def pictured(self) -> bool:
        return self.trace is not None

    @with_wide_integers
    def draw(self, form: str = "html") -> str:
        from spectrace.core.interface.diagrams import render_diagram

        diagram = (self.counterexample or self.cti or self.configured).picture()
        diagram.claim = self.lines()[1]  # the line with the verdict, after the title
        diagram.facts = [*self._list_scope()]
        diagram.why = diagram.why if diagram.wrong else []
        if self.cti and not self.counterexample:
            diagram.begin = CTI_HEADING
            diagram.facts = [typed_report.MAY_BE_UNREACHABLE, *diagram.facts]
            why = self._explain_cti(typed_report.FIRST_STATE)
            diagram.why = [line.plain for line in why if line.plain]
            diagram.marked = self._shared["relevant"]
        return render_diagram(diagram, form, self)

    @with_wide_integers
    def data(self) -> dict[str, Any]:
        options = self.translated.options
        module = self.configured.data()
        failure = self.counterexample.data() if self.counterexample else {}
        is_partial = bool(self._shared.get("not_found"))  # it says why the lemma search has failed
        return {
            **{key: module.get(key) for key in ("spec", "file", "instance", "config", "sizes")},
            **self._shared,
            "seconds": self._shared["seconds"] | {"total": self.total},
            "verdict": str(self.verdict),
            "caveat": self.configured.caveat,
            "property": failure.get("property", next(iter(self._list_refuted()), None)),
            "message": failure.get("message", self.doubt),
            **{key: failure.get(key) for key in ("place", "trace", "reason")},
            "trace_sizes": failure.get("sizes"),
            "cti": self._cti_data(),
            "unbounded": options.unbounded,
            "within_bound": bool(self.theorem.constraints),
            "deadlock_checked": options.deadlock and not self.translated.is_general,
            "theorem": asdict(self.theorem),
            "scope": [*self._list_scope(), *format_groups(self.not_checked)],
            "not_checked": self.not_checked_data(),
            "missing_assumptions": self.missing_assumptions,
            "found_lemmas": [] if is_partial else self._list_definitions(),
            "partial_lemmas": self._list_definitions() if is_partial else [],
            "candidate_lemmas": self.candidates,
            "lemma_file": self.lemma_file,
            "written_to": self.written_to,
            "not_written": self.not_written,
            "not_for_any_size": self.not_for_any_size,
            "tlc_files": self.tlc_files,
            "translation_audit": self.translation_audit and asdict(self.translation_audit),
            "warnings": self.warnings,
            "internal_errors": self.translated.internal_errors,
        }

    def _cti_data(self) -> dict[str, Any] | None:
        if self.cti is None:
            return None
        replayed = self.cti.data()
        is_step = self.cti.failure and self.cti.failure.kind == "action_property"
        explored = {"states": 0, "depth": 0, "symmetry": False, "cut": False}
        kind = STEP if is_step else PRESERVED
        # The evaluator can find a counterexample to induction on its own (splicing.py). The prover
        # has no data about such a one, so these defaults give the JSON the same keys.
        spliced = {"kind": kind, "minimal": False, "reachable": None, "explored": explored}
        own = {key: replayed[key] for key in ("property", "sizes", "trace", "reason")}
        return {**(self.translated.data()["cti"] or spliced), **own}
