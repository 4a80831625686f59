"""The report of a search, as text, as JSON and as a diagram, for both languages.

The text has a title, the verdict with its scope, and then any counterexample with its explanation.
A failure is repeated in the last line as `file:line: verdict`, which editors can follow. The
verdict is always the second line, since programs read it there.

A verdict may cover less than the user thinks. A bound cuts off states, a view merges those that
agree on some expressions, and random walks only sample. `not_checked` lists such gaps; one is
intended if the user has asked for it or declared it.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any

from spectrace.core.base.command_result import JudgedResult, to_lines
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import asdict
from spectrace.core.base.not_checked import (
    DeclaredIn,
    NotChecked,
    Unchecked,
    format_not_checked,
    mark_intended,
)
from spectrace.core.base.source import LINES_PER_MODULE
from spectrace.core.base.stops import format_bugs, recording_bugs
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import Limits, Result, Trace, Verdict
from spectrace.core.report import text
from spectrace.core.report.account import NO_DEADLOCK, describe_undecided, drop_named_states
from spectrace.core.report.audit import format_audit
from spectrace.core.report.explanations.reasons import BlockedAction, Reason
from spectrace.core.report.forecast import forecast
from spectrace.core.report.text import verdicts
from spectrace.core.report.text.swarm import origin_data

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import Diagram


class SearchReport(JudgedResult, ABC):
    """What `spectrace check` prints. A subclass describes the model of one language."""

    result: Result
    threads: int
    limits: Limits
    walked = False
    """Is the result that of random walks?"""

    def __bool__(self) -> bool:
        """No library function returns a report. As a `counterexample`, it is true if it exists."""
        return True

    # ── what a language supplies ──

    @property
    @abstractmethod
    def names(self) -> tuple[str, str]:
        """The names of the spec, and of its instance or configuration."""

    @property
    @abstractmethod
    def checks_deadlock(self) -> bool: ...

    @property
    @abstractmethod
    def has_liveness(self) -> bool: ...

    @property
    @abstractmethod
    def bound(self) -> str | None:
        """What bounds the search, as the user has written or named it."""

    @property
    @abstractmethod
    def view(self) -> str | None:
        """The view of the search, if it has one."""

    @property
    @abstractmethod
    def declared_in(self) -> DeclaredIn:
        """Where the user can add to `intended`."""

    @property
    @abstractmethod
    def intended(self) -> Sequence[str]:
        """What the instance or configuration declares as `not_checked`."""

    @abstractmethod
    def format_sizes(self, defaults: bool = True) -> str:
        """Formats the sizes and parameters, such as `RM = 3, max_ballot = 2`.

        defaults: also list the parameters that have their default.
        """

    @abstractmethod
    def format_claim(self) -> str:
        """The verdict's line without its first word."""

    @abstractmethod
    def format_checked(self, verbose: bool) -> str:
        """The names of the properties. Only a very long list needs `verbose` to be complete."""

    @abstractmethod
    def format_states(self) -> str:
        """Formats the number of states, such as `80 states up to symmetry of RM`."""

    @abstractmethod
    def list_conditions(self, verbose: bool) -> Iterator[str]:
        """What else the verdict depends on, or leaves out."""

    @abstractmethod
    def list_omissions(self) -> Iterator[NotChecked]:
        """Yields the parts of the model that a result without a failure does not cover."""

    @abstractmethod
    def list_counts(self) -> list[str]:
        """The size of the search."""

    @abstractmethod
    def locate(self) -> tuple[str, int | None]:
        """The file and line of the property that fails, or of the evaluation error."""

    @abstractmethod
    def behaviour(self) -> text.Lines:
        """The counterexample, if there is one."""

    @abstractmethod
    def list_steps(self) -> list[tuple[str, int | None]]:
        """Lists the steps of the counterexample as (label, line of the action).

        The lines are in the file that `locate` returns.
        """

    @abstractmethod
    def format_explanation(self) -> text.Lines: ...

    @abstractmethod
    def describe_walks(self, verbose: bool = False) -> list[str]:
        """What random walks without a failure have covered."""

    @abstractmethod
    def itf(self, trace: Trace, description: str, why: Sequence[str] = ()) -> dict[str, Any]:
        """Converts a trace of this model to ITF, the JSON format for traces of Apalache and
        Quint."""

    @abstractmethod
    def picture(self) -> Diagram: ...

    @abstractmethod
    def sizes_data(self) -> dict[str, Any]:
        """The sizes and parameters, or the constants, as JSON."""

    @abstractmethod
    def model_data(self) -> dict[str, Any]:
        """The JSON keys whose values depend on the language."""

    @property
    def caveat(self) -> str | None:
        """A qualification that is put before the claim of `holds`, if that could be misread."""
        return None

    def list_warnings(self) -> list[str]:
        return self.result.warnings

    @abstractmethod
    def list_postponed(self) -> list[str]:
        """The properties that a search decides only once it has ended, such as liveness."""

    def list_undecided(self) -> list[str]:
        """Those of them that a limit has kept from being decided."""
        result = self.result
        has_ended = result.stopped_by in (None, StopCause.BOUND, StopCause.VIEW, StopCause.EFFECTS)
        if has_ended or self.walked or result.verdict is not Verdict.UNKNOWN:
            return []
        holding = result.safety.holding if result.safety is not None else ()
        return [name for name in self.list_postponed() if name not in holding]

    def describe_progress(self) -> str:
        """Says how far a stopped search has come, as in `no violation in 80 states`."""
        if self.result.property:  # a signal has come before the trace was rebuilt
            return f"searched {self.format_states()}"
        if self.list_undecided():
            return f"no invariant fails in {self.format_states()}"
        return f"no violation in {self.format_states()}"

    @cached_property
    def not_checked(self) -> list[NotChecked]:
        """The parts of the user's model that the verdict does not cover, with the reasons."""
        entries = list(self.result.omissions)
        if not self.has_failed:  # a counterexample stands, whatever else was left out
            # Skip the omissions that the engine has listed already. Those of the kind STATES are
            # not skipped, since they can have the same subject for different reasons.
            known = {(each.kind, each.subject) for each in entries if each.kind != Unchecked.STATES}
            entries += [x for x in self.list_omissions() if (x.kind, x.subject) not in known]
        entries += map(describe_undecided, self.list_undecided())
        if not self.checks_deadlock and self.result.verdict is not Verdict.DEADLOCK:
            entries.append(NO_DEADLOCK)
        return mark_intended(dict.fromkeys(entries), self.intended, self.declared_in)

    def format_warnings(self) -> text.Lines:
        """Formats the warnings that do not repeat an entry of `not_checked`."""
        repeated = {entry.warning for entry in self.not_checked}
        warnings = [warning for warning in self.list_warnings() if warning not in repeated]
        return text.format_warnings(warnings)

    def format_appendix(self) -> text.Lines:
        """What follows the explanation, such as witnesses and hints."""
        if self.result.profile is None:
            return []
        from spectrace.core.report.profile import format_profile

        return paragraph(format_profile(self.result.profile, self.result.distinct_states))

    # ── text ──

    @property
    def provisional(self) -> Verdict:  # type: ignore[override]
        return self.result.verdict

    @property
    def has_failed(self) -> bool:
        return self.result.verdict not in (Verdict.HOLDS, Verdict.UNKNOWN)

    def lines(self) -> list[str]:
        return to_lines(self._format(verbose=False))

    def verbose(self) -> list[str]:
        return to_lines(self._format(verbose=True))

    def _format(self, verbose: bool) -> text.Lines:
        reports = self._list_others()
        behaviour = self.behaviour() if verbose else self.summarise_behaviour()
        body = paragraph(behaviour) + self.why() + self.format_appendix()
        body += self.format_footer()
        for report in reports:
            if report.result.trace is not None:
                body += paragraph([report.headline()])
                body += paragraph(report.behaviour()) + report.why() + report.format_footer()
        details = [*self._list_details(verbose), *format_bugs(self.result.internal_errors)]
        lines = self.format_heading(self.headline(), verbose)
        details += format_not_checked(self._list_shown_entries(verbose), verbose=verbose)
        lines += [Text(f"  {line}") for line in details]
        if self.is_clean_pass and not verbose:
            lines = verdicts.fit_pass(lines)
        lines += self.format_warnings()
        lines += [Text("  also ") + report.headline() for report in reports]
        return lines + body + [Text(f"  {line}") for line in self.format_declarations()]

    def _list_others(self) -> list[SearchReport]:
        """The further violations of a check that goes on after the first."""
        others = [other.reporter(other) for other in self.result.others if other.reporter]
        return [report for report in others if isinstance(report, SearchReport)]

    def _list_shown_entries(self, verbose: bool) -> list[NotChecked]:
        if self.has_failed and not verbose:  # intended entries only qualify a pass
            return [entry for entry in self.not_checked if not entry.is_excused]
        return self.not_checked if verbose else drop_named_states(self.not_checked)

    def title(self, defaults: bool = True) -> Text:
        """The first line, such as `two_phase_commit · small (RM = 3)`."""
        return text.make_title(*self.names, self.format_sizes(defaults))

    def format_heading(self, headline: Text, verbose: bool = False) -> text.Lines:
        """The title and the verdict. Sizes that do not fit into the title follow them."""
        title = self.title(defaults=verbose)
        if len(title) <= text.COLUMNS:
            return [title, headline]
        sizes = Text(f"  with {self.format_sizes(defaults=verbose)}")
        return [text.make_title(*self.names, ""), headline, sizes]

    def headline(self) -> Text:
        """The verdict's line, such as `violated: Consistent (shortest counterexample: 3 steps)`."""
        if gaps := self.describe_gaps():
            return verdicts.with_verdict(Result(Verdict.UNKNOWN), gaps)
        claim = self.format_claim()
        if self.caveat and self.result.verdict is Verdict.HOLDS:
            claim = f"{self.caveat}: {claim}"
        return verdicts.with_verdict(self.result, claim)

    def summarise_behaviour(self) -> text.Lines:
        """What is shown of the counterexample without `--verbose`."""
        return self.behaviour()

    def why(self) -> text.Lines:
        """The explanation after an empty line, or nothing if there is none."""
        with recording_bugs(self.result.internal_errors, "explanation"):
            return paragraph(self.format_explanation())
        return []

    def format_footer(self) -> text.Lines:
        """Formats the last line of a failure, such as `commit.spec:16: violated: Unanimous`."""
        if not self.has_failed:
            return []
        file, line = self.locate()
        failure = verdicts.with_verdict(self.result, verdicts.name_failure(self.result, False))
        return paragraph([Text(f"{file}:{line}: " if line else f"{file}: ") + failure])

    def _list_details(self, verbose: bool) -> Iterator[str]:
        """The lines below the verdict."""
        result = self.result
        yield from self._list_scope(verbose)
        if verbose:
            if counts := self.list_counts():
                yield ", ".join(counts)
            yield verdicts.format_cost(result, self.total)
        audit = result.audit
        if audit and (verbose or not audit.states):
            yield format_audit(audit, self.has_liveness)
        if not verbose and not self.has_failed:
            yield ", ".join([*self.list_counts(), text.format_seconds(self.total)])

    def _list_scope(self, verbose: bool) -> Iterator[str]:
        """Yields the lines that say what the verdict covers, and how far a stopped search has
        come."""
        result = self.result
        if result.verdict is Verdict.HOLDS:
            yield f"checked: {self.format_checked(verbose)}"
            if self.gaps:
                yield f"otherwise it holds: {self.format_claim()}"
        if result.verdict is Verdict.UNKNOWN and result.engine == "symbolic":
            if verdicts.is_diagram_unfinished(result):
                yield "the decision diagram is unfinished, so no property was checked"
        elif result.verdict is Verdict.UNKNOWN and result.stopped_by:
            depth = "" if result.depth_first else f", to depth {result.depth}"
            yield f"{self.describe_progress()}{depth}"
            if result.message:
                yield result.message
            estimate = None
            with recording_bugs(result.internal_errors, "hint"):
                # The time of the runs before a resumed one is not known.
                seconds = 0 if result.resumed else result.seconds.get("explore", 0)
                rate = sum(result.levels) / seconds if seconds else 0.0
                estimate = forecast(result.levels, result.bytes_per_state, rate)
            if estimate and estimate.left is not None and result.growing:
                estimate = None  # such a search may never end, however slowly its levels grow
            if estimate and result.stopped_by not in (
                StopCause.VIEW,
                StopCause.EFFECTS,
                StopCause.BOUND,
            ):
                yield str(estimate)
        yield from verdicts.format_origin(result)
        is_pass = result.verdict is Verdict.HOLDS
        yield from verdicts.join_lines(self.list_conditions(verbose), verbose or not is_pass)
        if result.advice:
            yield result.advice

    # ── diagram ──

    def draw(self, form: str = "html") -> str:
        from spectrace.core.report.diagrams.formats import render_diagram

        return render_diagram(self.picture(), form, self)

    def make_captions(self) -> dict[str, Any]:
        """The texts above a diagram."""
        facts = [self.format_sizes(), *self._list_scope(True), ", ".join(self.list_counts())]
        others = [
            [Text("also ") + x.headline(), *x.behaviour(), *x.why()] for x in self._list_others()
        ]
        return {
            "others": [[line.plain for line in lines] for lines in others],
            "why": [],
            "title": " · ".join(self.names),
            "claim": self.headline().plain,
            "facts": [fact for fact in facts if fact],
        }

    # ── JSON ──

    def data(self) -> dict[str, Any]:
        result = self.result
        compiling = result.seconds.get("compile", 0.0)
        exploring = result.seconds.get("explore", 0.0)
        spec, instance = self.names
        return {
            "spec": spec,
            "instance": instance,
            "sizes": self.sizes_data(),
            "verdict": str(self.verdict),
            "property": result.property,
            "message": result.message,
            "place": result.place,
            "distinct_states": result.distinct_states,
            "transitions": result.transitions,
            "depth": result.depth,
            "exhaustive": result.exhaustive,
            "cut": result.cut,
            "excluded": result.excluded,
            "bound": self.bound,
            "view": self.view,
            "symmetry": result.symmetry,
            "reduced": result.reduced,
            "obstacles": result.obstacles,
            "safety": None,
            "advice": result.advice,
            "deadlock_checked": self.checks_deadlock,
            "stopped_by": None if result.stopped_by == StopCause.EVENT else result.stopped_by,
            "limits": limits_data(self.limits),
            "engine": result.engine,
            "threads": self.threads,
            "seconds": {"compile": compiling, "explore": exploring, "total": self.total},
            "cpu_seconds": result.cpu_seconds,
            "states_per_second": min(result.distinct_states, 1e300) / exploring
            if exploring
            else None,
            "peak_memory_bytes": result.peak_memory_bytes,
            "bytes_per_state": result.bytes_per_state,
            "fired": result.fired,
            "warnings": self.list_warnings(),
            "not_checked": self.not_checked_data(),
            "switched_off": result.switched_off,
            "witnesses": result.witnesses,
            **origin_data(result),
            "loop": None if result.trace is None else result.trace.loop,
            "others": [other.data() for other in result.others],
            "audit": asdict(result.audit) if result.audit else None,
            "profile": asdict(result.profile) if result.profile else None,
            **self.model_data(),
            "internal_errors": result.internal_errors,
        }


def paragraph(lines: text.Lines) -> text.Lines:
    """Puts an empty line before some lines, unless there are none."""
    return [Text(""), *lines] if lines else []


def blocked_data(actions: list[BlockedAction]) -> list[dict[str, Any]]:
    return [{"who": b.who, "action": b.action, "why": b.why} for b in actions]


def reason_data(reason: Reason) -> dict[str, Any]:
    return {
        **({"file": reason.file} if reason.file else {}),
        "line": reason.line and reason.line % LINES_PER_MODULE,  # without a module's offset
        "bindings": [list(binding) for binding in reason.bindings],
        "parts": [
            {"text": p.text, "value": p.truth, "values": dict(p.values), **reason_data(p)}
            for p in reason.parts
        ],
    }


def limits_data(limits: Limits) -> dict[str, Any]:
    return {name: value for name, value in asdict(limits).items() if value is not None}
