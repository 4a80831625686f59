"""`spectrace prove`: proofs by induction, and bounded model checking."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, TypeVar

from rich.text import Text

from spectrace.auditing.budget import Budget, parse_budget
from spectrace.base import arguments
from spectrace.base.command_result import CommandResult, to_lines
from spectrace.base.deadline import (
    TimeLimitExceeded,
    cap_timeout,
    enforce_deadline,
    enforce_limits,
    interruptible,
    memory_limit,
)
from spectrace.base.errors import AuditError, BindError, UnsupportedError, UsageError
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.model import Model
from spectrace.core.typed.types import Int
from spectrace.engines.results import Limits, Progress, Trace, Verdict
from spectrace.engines.smt.lock import using_z3
from spectrace.language.settings import Size
from spectrace.loading.api import bind, model_of
from spectrace.loading.instances import with_faults
from spectrace.report import liveness
from spectrace.report import text as report
from spectrace.report.check import CheckReport
from spectrace.report.names import TraceNamer
from spectrace.report.needed_sizes import describe_needed_sizes
from spectrace.report.trace import JsonEncoder
from spectrace.sizing.trial import with_trial_capacities
from spectrace.sizing.widening import capacities_of, explore_with_widening

if TYPE_CHECKING:
    from spectrace.proving.audit import Claim, ProofAudit
    from spectrace.proving.induction import Attempt, Proof, Settings
    from spectrace.proving.lemmas.find import FoundLemmas
    from spectrace.report.epr import EprReport

T = TypeVar("T")
# with --find-lemmas: the part of the time for a first proof without new lemmas
FIRST_PROOF_SHARE = 0.4
# with --find-lemmas: the most seconds reserved for explaining why that proof fails
EXPLAIN_SECONDS = 10.0


@dataclass(frozen=True)
class ProveArguments:
    """The arguments of `prove`."""

    spec: str | Path | Model
    instance: str | None = None
    sizes: Mapping[str, Size] = field(default_factory=dict)
    method: str = "induction"
    depth: int = 20
    k: int = 2
    jobs: int = 1
    timeout: float | None = None
    deadlock: bool = True
    max_states: int = 1_000_000
    unbounded: bool = False
    find_lemmas: bool = False
    time_limit: float | None = None
    max_memory: int | None = None
    show: str | None = None
    started: float = field(default_factory=time.perf_counter, compare=False)

    @property
    def end(self) -> float | None:
        """The end of the time limit, by `time.perf_counter`."""
        return None if self.time_limit is None else self.started + self.time_limit

    def flags(self) -> list[str]:
        """The flags of the command that decide what is proved, and how."""
        words = []
        if self.method == "bmc":
            words += ["--method", "bmc", "--depth", str(self.depth)]
        if self.method == "k-induction":
            words += ["--method", "k-induction", "--k", str(self.k)]
        if self.unbounded:
            words.append("--unbounded")
        if self.find_lemmas:
            words.append("--find-lemmas")
        if not self.deadlock:
            words.append("--no-deadlock")
        if self.timeout is not None:
            words += ["--timeout", f"{self.timeout:g}s"]
        return words


@dataclass
class Bounded(CommandResult):
    """The answer of bounded model checking.

    audit: what the reference interpreter has confirmed.
    """

    asked: ProveArguments
    report: CheckReport
    audit: ProofAudit | None = None

    @property
    def verdict(self) -> Verdict:  # type: ignore[override]
        return self.report.result.verdict

    @property
    def trace(self) -> Trace | None:
        """The counterexample."""
        return TraceNamer(self.report.instance).trace(self.report.result.trace)

    @property
    def exhaustive(self) -> bool:
        """Were all behaviours covered?"""
        return self.report.result.exhaustive

    @property
    def exit(self) -> int:
        return self.report.exit

    def pictured(self) -> bool:
        return self.trace is not None

    def draw(self, form: str = "html") -> str:
        return _drawn(self, self.report, form)

    def lines(self) -> list[str]:
        r = self.report.result
        i = self.report.instance
        colour = report.COLOURS.get(r.verdict, report.BAD)
        word = {Verdict.SPEC_FAULT: "spec fault"}.get(r.verdict, r.verdict.value)
        lines = [report.format_title(i), Text.assemble((f"{word}:", colour), " " + self.claim())]
        lines += [Text("  " + line) for line in self._scope()]
        seconds = r.seconds
        lines.append(
            Text(
                f"  {report.format_seconds(self.total)}: encoded in "
                f"{report.format_seconds(seconds['compile'])}, "
                f"solved in {report.format_seconds(seconds['explore'])}, bounded model checking"
            )
        )
        lines += [Text("  " + self.audit.line())] if self.audit else []
        lines += report.format_witnesses(r)
        if r.trace is not None:
            lines += [Text(""), *report.format_trace(i, r.trace)]
        return to_lines(lines + self.report.explain().why())

    def claim(self) -> str:
        """The text after the verdict."""
        r = self.report.result
        i = self.report.instance
        scope = report.VerdictScope(self.asked.deadlock)
        match r.verdict:
            case Verdict.HOLDS:
                safety = replace(i, temporal=(), refinements=(), scenarios=())
                return f"{report.format_properties(safety, scope)} — {self._all_behaviours()}"
            case Verdict.VIOLATED if r.trace is None:
                return f"{r.property} — {r.message}: {self._all_behaviours()}"
            case Verdict.UNKNOWN if r.stopped_by == "bound":
                if r.depth < 0:
                    return (
                        "no initial state is within the bound of the instance, "
                        "so nothing was looked at"
                    )
                missing = ", ".join(report.unreached_properties(i, r))
                return (
                    f"{missing} was not reached within the bound of the instance; "
                    "nothing was looked at beyond"
                )
            case Verdict.UNKNOWN if r.stopped_by is None:
                return report.format_unknown(i, r)
            case Verdict.UNKNOWN:
                why = (
                    ""
                    if r.stopped_by == "depth"
                    else f" ({report.STOPS.get(r.stopped_by or '', 'stopped')} came first)"
                )
                if r.depth < 0:
                    return f"nothing was decided{why}"
                steps = report.format_count(r.depth, "step")
                return (
                    f"no counterexample of up to {steps}{why}; longer behaviours were not looked at"
                )
        return report.format_claim(i, r, scope)

    def _all_behaviours(self) -> str:
        """The text that says why the verdict covers all behaviours: none is longer than the depth
        that was reached.
        """
        i = self.report.instance
        steps = report.format_count(self.report.result.depth, "step")
        if i.bound is not None:
            return (
                f"{report.format_conditions(i)}: without steps that change nothing, "
                f"behaviours have at most {steps} there"
            )
        where = " ".join(x for x in ("in all behaviours", report.format_conditions(i)) if x)
        return f"{where}: without steps that change nothing they have at most {steps}"

    def _scope(self) -> list[str]:
        r = self.report.result
        i = self.report.instance
        out = [] if self.asked.deadlock else ["deadlocks were not looked for (--no-deadlock)"]
        missing = report.unreached_properties(i, r)
        if i.bound is not None and r.verdict is not Verdict.HOLDS:
            out.append("only within the bound of the instance")
        if r.verdict is Verdict.UNKNOWN and missing and r.stopped_by != "bound":
            out.append(f"not reached so far: {', '.join(missing)}")
        return out + liveness.skipped_lines(i)

    def data(self) -> dict[str, Any]:
        r = self.report.result
        plain = JsonEncoder(self.report.instance)
        return {
            **_common_data(self.report.instance, self.asked),
            "verdict": r.verdict.value,
            "property": r.property,
            "message": r.message,
            "place": r.place,
            "depth": r.depth,
            "exhaustive": r.exhaustive,
            "within_bound": self.report.instance.bound is not None,
            "stopped_by": None if r.stopped_by == "event" else r.stopped_by,
            "deadlock_checked": self.asked.deadlock,
            "witnesses": r.witnesses,
            "seconds": {
                "encode": r.seconds["compile"],
                "solve": r.seconds["explore"],
                "total": self.total,
            },
            "trace": plain.trace(r.trace),
            "reason": self.report.explain().reason_data(),
            "audit": asdict(self.audit) if self.audit else None,
        }


def _drawn(
    answer: CommandResult, shown: CheckReport | None, form: str, begin: str = "initially"
) -> str:
    """A picture of the counterexample in `shown`; without one, only the verdict."""
    from spectrace.report.diagrams.diagram import Diagram, diagram_from_trace
    from spectrace.report.diagrams.formats import render_diagram

    title, claim, *_ = map(str, answer.lines())
    if shown is None or shown.result.trace is None:
        return render_diagram(
            Diagram(title, claim, answer.verdict not in (Verdict.HOLDS, Verdict.UNKNOWN)), form
        )
    why = [line.plain for line in shown.why()[1:]]
    return render_diagram(
        diagram_from_trace(
            shown.instance,
            shown.result.trace,
            title=title,
            claim=claim,
            wrong=True,
            why=why,
            begin=begin,
        ),
        form,
    )


def _common_data(i: Instance, asked: ProveArguments) -> dict[str, Any]:
    """The instance and the method, as data."""
    plain = JsonEncoder(i)
    sizes = {n: plain.value(v) for n, v in i.sizes.items()}
    what = {
        "spec": i.model.name,
        "file": i.model.source.name,
        "instance": i.name,
        "sizes": sizes,
        "method": asked.method,
    }
    return (
        what
        if asked.unbounded
        else {**what, "faults": report.format_faults(i), "bound": report.format_bound(i)}
    )


@dataclass
class Inductive(CommandResult):
    """The answer of a proof by induction.  found: the result of the search for lemmas, with
    `find_lemmas`.
    audit: what the reference interpreter has confirmed of `holds`.
    """

    asked: ProveArguments
    proof: Proof
    found: FoundLemmas | None = None
    audit: ProofAudit | None = None

    @property
    def verdict(self) -> Verdict:  # type: ignore[override]
        return self.proof.verdict

    @property
    def trace(self) -> Trace | None:
        """The counterexample, or the counterexample to induction, which need not be reachable."""
        shown = self.proof.found or self.proof.step
        return TraceNamer(shown.instance).trace(shown.result.trace) if shown else None

    def pictured(self) -> bool:
        return self.trace is not None

    def draw(self, form: str = "html") -> str:
        begin = (
            "initially"
            if self.proof.found
            else "in a state in which all lemmas and invariants hold"
        )
        return _drawn(self, self.proof.found or self.proof.step, form, begin)

    def lines(self) -> list[str]:
        from spectrace.proving.lemmas.report import lines as lemma_lines
        from spectrace.proving.report import lines

        audited = [self.audit.line()] if self.audit else []
        return to_lines(
            lines(self.proof, self.total, audited) + (lemma_lines(self.found) if self.found else [])
        )

    def data(self) -> dict[str, Any]:
        from spectrace.proving.lemmas.report import data as lemma_data
        from spectrace.proving.report import data

        return {
            **_common_data(self.proof.instance, self.asked),
            **data(self.proof, self.total),
            **(lemma_data(self.found) if self.found else {}),
            "audit": asdict(self.audit) if self.audit else None,
        }


@arguments.validate_arguments
def prove(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    method: Literal["induction", "k-induction", "bmc"] = "induction",
    depth: int = 20,
    k: int = 2,
    jobs: int = 2,
    timeout: float | None = None,
    max_states: int | None = 1_000_000,
    unbounded: bool = False,
    find_lemmas: bool = False,
    max_memory: int | None = None,
    time_limit: float | None = None,
    deadlock: bool = True,
    show: Literal["epr"] | None = None,
    faults: str | Sequence[str] = "",
    progress: Callable[[Progress], None] | None = None,
    audit: bool | float | str = True,
) -> Inductive | Bounded | EprReport:
    """Proves an instance with a solver, without exploring it.

        assert spectrace.prove("two_phase_commit").verdict == "holds"

    method: "induction", "k-induction" (of `k` states) or "bmc" (counterexamples of up to `depth`
    steps).  unbounded: for any sizes.  find_lemmas: look for the lemmas that the proof needs.
    timeout: seconds for each query.  max_states: how many states to explore to see whether a
    counterexample to induction is reachable.  show="epr": with `unbounded`, return the quantifier
    graph instead of proving.  faults, audit: as for `check`.  With `unbounded`, `timeout` is for
    each attempt at a query.

    Raises what `bind` does, Unable if the solver cannot represent the instance, and AuditError if
    the audit refutes the result.
    """
    budget = parse_budget(audit)
    asked = _checked_arguments(
        ProveArguments(
            with_faults(model_of(spec), instance, faults) if faults else spec,
            instance,
            sizes or {},
            method,
            depth,
            k,
            jobs,
            timeout,
            deadlock,
            arguments.MAX_COUNT if max_states is None else max_states,
            unbounded,
            find_lemmas,
            time_limit,
            max_memory,
            show,
        )
    )
    with _solving(asked):
        bound = instance_of(asked)
        if asked.show:
            found: Inductive | Bounded | EprReport = _quantifier_graph(asked, bound)
        elif asked.method == "bmc":
            found = reporting_too_large(lambda: _bounded(asked, bound, progress))
        else:
            found = (
                _any_size(asked, bound)
                if asked.unbounded
                else reporting_too_large(lambda: _inductive(asked, bound))
            )
    if budget and isinstance(found, Inductive | Bounded):
        found.audit = _audit(found, bound, budget, faults)
    found.total = time.perf_counter() - asked.started
    return found


def _audit(
    result: Inductive | Bounded, requested: Instance, budget: Budget, faults: str | Sequence[str]
) -> ProofAudit | None:
    """Audits what a result claims; None if it claims nothing.  Raises AuditError."""
    from spectrace.auditing.disagreement import add_reproducer, instance_flags
    from spectrace.proving.audit import audit_claim

    asked = result.asked
    claim = _claim(result, requested)
    if claim is None:
        return None
    try:
        with interruptible():
            return audit_claim(claim, budget, asked.end, asked.max_memory)
    except AuditError as error:
        flags = [
            *instance_flags(requested, asked.sizes, faults),
            *asked.flags(),
        ]
        if text := budget.text():
            flags += ["--audit", text]
        add_reproducer(error, ["prove", *flags])
        raise


def _claim(result: Inductive | Bounded, requested: Instance) -> Claim | None:
    """What a result says cannot happen: in any trace, or in those up to the depth that was
    checked.
    """
    from spectrace.proving.audit import Claim

    asked = result.asked
    if isinstance(result, Bounded):
        checked = result.report.result
        queries = (checked.depth + 1) * len(requested.actions)
        if checked.verdict is Verdict.HOLDS:
            return Claim(requested, queries, asked.deadlock)
        if (
            checked.verdict is Verdict.UNKNOWN
            and checked.stopped_by in ("depth", "bound")
            and checked.depth >= 0
        ):
            return Claim(requested, queries, asked.deadlock, max_depth=checked.depth)
        return None
    if result.verdict is not Verdict.HOLDS:
        return None
    queries = len(result.proof.answered) + (result.found.tried.bad if result.found else 0)
    if asked.unbounded:
        return Claim(requested, queries, any_size=True, unread=result.proof.unread)
    return Claim(requested, queries, asked.deadlock)


def _checked_arguments(asked: ProveArguments) -> ProveArguments:
    """Checks the arguments.  Raises UsageError."""
    arguments.check_numbers(0, depth=asked.depth)
    arguments.check_numbers(1, arguments.MAX_INDUCTION_STEPS, k=asked.k)
    arguments.check_numbers(1, max_states=asked.max_states, max_memory=asked.max_memory)
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=asked.jobs)
    for flag, given in (("--unbounded", asked.unbounded), ("--find-lemmas", asked.find_lemmas)):
        if given and asked.method != "induction":
            raise UsageError(f"{flag} is for a proof by induction: leave --method away")
    if asked.show and not asked.unbounded:
        raise UsageError("--show epr is about a proof for any size: add --unbounded")
    timeout = arguments.validate_seconds(timeout=asked.timeout)
    limit = arguments.validate_seconds(time_limit=asked.time_limit)
    return replace(asked, timeout=timeout, time_limit=limit)


@contextmanager
def _solving(asked: ProveArguments) -> Iterator[None]:
    """Reserves the solver for this thread.

    Ctrl-C and the memory limit also end its calls in the block.
    """
    with interruptible(), using_z3(asked.end):
        from spectrace.engines.smt.solve import interrupted_beyond

        with (
            enforce_limits(None, memory_limit(asked.max_memory)),
            interrupted_beyond(asked.max_memory),
        ):
            yield


FALLBACK_SIZES = (2, 1, 3, 0)  # tried for sorts and parameters without a value


def instance_of(asked: ProveArguments) -> Instance:
    """The instance to prove.  Raises UnsupportedError if the time limit comes first."""
    from spectrace.proving.induction import encoding

    with encoding(settings_of(asked)):
        return _bound(asked)


def _bound(asked: ProveArguments) -> Instance:
    """Binds the instance.

    With --unbounded and a spec without instances, any valid sizes will do.
    """
    model = model_of(asked.spec)
    # --faults adds one without a place
    declared = any(decl.span for decl in model.instances.values())
    if not asked.unbounded or declared:
        return bind(model, asked.instance, asked.sizes)
    numbers = (n for n, d in model.params.items() if isinstance(d.type, Int) and d.default is None)
    missing = [n for n in (*model.sorts, *numbers) if n not in asked.sizes]
    for size in FALLBACK_SIZES[:-1] if missing else ():
        with suppress(BindError):
            return bind(model, asked.instance, {**asked.sizes, **dict.fromkeys(missing, size)})
    return bind(
        model, asked.instance, {**asked.sizes, **dict.fromkeys(missing, FALLBACK_SIZES[-1])}
    )


def _inductive(asked: ProveArguments, instance: Instance) -> Inductive:
    from spectrace.proving.induction import (
        Attempt,
        capacities_suffice,
        encoding,
        prove,
        widen_for_initial_values,
    )

    with encoding(settings_of(asked)):
        instance, enough = with_trial_capacities(instance)
        if not enough:
            instance = widen_for_initial_values(instance, cap_timeout(asked.end, asked.timeout))
    found = (
        _with_lemmas(asked, instance, Attempt)
        if asked.find_lemmas
        else Inductive(asked, prove(instance, settings_of(asked)))
    )
    if not enough and found.proof.verdict is Verdict.HOLDS and not capacities_suffice(found.proof):
        found.proof.assumed = describe_needed_sizes(instance, capacities_of(instance)) or list(
            capacities_of(instance)
        )
    return found


def settings_of(asked: ProveArguments) -> Settings:
    from spectrace.proving.induction import Settings

    k = asked.k if asked.method == "k-induction" else 1
    return Settings(
        k,
        asked.jobs,
        asked.timeout,
        asked.deadlock and not asked.unbounded,
        asked.max_states,
        asked.end,
        asked.max_memory,
    )


def _with_lemmas(asked: ProveArguments, instance: Instance, attempt: type[Attempt]) -> Inductive:
    """A proof, with new lemmas if it needs them.

    If none are found, the result of the attempt without them.
    """
    from spectrace.proving.lemmas.find import SECONDS, Finder, FoundLemmas

    settings = settings_of(asked)
    end = settings.end or time.perf_counter() + SECONDS
    limit = max(end - time.perf_counter(), 0.0)
    plain = attempt(instance, replace(settings, end=end - limit * (1 - FIRST_PROOF_SHARE)))
    encoded = plain.ask()
    if encoded and plain.proof.vacuous:
        return Inductive(asked, plain.proof)
    if encoded and plain.proof.verdict is Verdict.HOLDS:
        return Inductive(asked, plain.proof, FoundLemmas(proof=plain.proof))
    left = end - time.perf_counter()
    found = Finder(
        instance,
        replace(settings, end=None),
        asked.unbounded,
        left - min(EXPLAIN_SECONDS, left / 3),
    ).run()
    if found.proof is not None:
        return Inductive(asked, found.proof, found)
    proof = plain.finish(end)
    return Inductive(
        asked, proof, FoundLemmas(proof=proof) if proof.verdict is Verdict.HOLDS else found
    )


def _any_size(asked: ProveArguments, instance: Instance) -> Inductive:
    from spectrace.proving.any_size import AttemptAny, prove_any, search_unread

    if asked.find_lemmas:
        result = reporting_refusals(
            instance, lambda: reporting_too_large(lambda: _with_lemmas(asked, instance, AttemptAny))
        )
    else:
        result = Inductive(
            asked, reporting_refusals(instance, lambda: prove_any(instance, settings_of(asked)))
        )
    if result.verdict is Verdict.HOLDS:
        search_unread(result.proof)
    return result


def _quantifier_graph(asked: ProveArguments, instance: Instance) -> EprReport:
    from spectrace.proving.any_size import prepare
    from spectrace.proving.induction import encoding
    from spectrace.report.epr import build_epr_report

    settings = settings_of(asked)
    with encoding(settings):
        return reporting_refusals(
            instance, lambda: build_epr_report(instance, prepare(instance, settings)[1])
        )


def reporting_refusals(instance: Instance, work: Callable[[], T]) -> T:
    """Calls `work`.

    Raises UnsupportedError if the spec has something that a proof for any size cannot encode.
    """
    from spectrace.engines.smt.unbounded.shapes import NotEncodable

    try:
        return work()
    except NotEncodable as why:
        place = f" ({instance.model.place(why.node)})" if why.node is not None else ""
        hint = "; ".join(
            [*([why.hint] if why.hint else []), "without --unbounded the instance is proved"]
        )
        raise UnsupportedError(
            f"this cannot be proved for any size: {why.text}{place}", hint
        ) from why


def reporting_too_large(work: Callable[[], T]) -> T:
    """Calls `work`.

    Raises UnsupportedError if the instance is too large to encode for the solver.
    """
    from spectrace.engines.smt.terms import TooLarge

    try:
        return work()
    except TooLarge as why:
        hint = (
            "`spectrace check` explores it; `--unbounded` takes numbers and collections of any size"
        )
        raise UnsupportedError(f"the solver cannot represent this instance: {why}", hint) from why


def _bounded(
    asked: ProveArguments, instance: Instance, progress: Callable[[Progress], None] | None
) -> Bounded:
    from spectrace.engines.smt.bmc import check

    if capacities_of(instance):  # unused capacity slows the solver down, so find tight sizes first
        with suppress(TimeLimitExceeded), enforce_deadline(asked.end):
            instance = with_trial_capacities(instance)[0]
    left = None if asked.end is None else max(asked.end - time.perf_counter(), 0.001)
    seconds = min((x for x in (asked.timeout, left) if x is not None), default=None)
    instance, result = explore_with_widening(
        instance,
        Limits(time_limit=seconds),
        lambda i, rest, _: check(i, asked.depth, asked.deadlock, rest.time_limit, progress),
    )
    return Bounded(asked, CheckReport(instance, result, asked.deadlock).explain())
