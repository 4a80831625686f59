"""Formats the verdict of a check or a simulation.

A verdict always comes with its scope: the number of states, whether these are all, and the
symmetry, bound and limits that applied.

The headline of a report is the verdict followed by a claim, which states that scope or names
the failure:

    holds: all 80 reachable states up to symmetry of RM, exhaustive
    violated: Safe (shortest counterexample: 3 steps)

The lines below it give the conditions and the cost.

The verdict SPEC_FAULT is an evaluation error, such as an index out of range. It has nothing to do
with the faults that an instance allows, such as crashes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import NO_PROCESSES, Result, Trace, Verdict
from spectrace.core.report.text.instances import (
    describe_assumptions,
    describe_connections,
    format_conditions,
    format_view,
    name_bound,
    symmetric_sorts,
)
from spectrace.core.report.text.styles import BAD, COLOURS, DOUBT, Lines
from spectrace.core.report.text.swarm import describe_origin, format_length, name_counterexample
from spectrace.core.report.units import (
    format_bytes,
    format_count,
    format_large_number,
    format_seconds,
)
from spectrace.core.system.signals import was_terminated

if TYPE_CHECKING:
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.model import Expect

SAMPLED_FROM = 1 << 22  # with more states, the engine measures sizes on a sample of them
MAX_PROPERTIES = 20  # that a pass names without --verbose
PASS_LINES = 6  # with the title
DEADLOCK = "no action is enabled"
STOPS: dict[str, str] = {  # by `Result.stopped_by`
    StopCause.STATES: "the state limit",
    StopCause.DEPTH: "the depth limit",
    StopCause.MEMORY: "the memory limit",
    StopCause.TIME: "the time limit",
    StopCause.INTERRUPT: "Ctrl-C",
    StopCause.DISK: "a full disk or another storage error",
    StopCause.EXIT: 'TLCSet("exit", TRUE)',
    StopCause.SIZE: "a size that seems to be unbounded",
    StopCause.VIEW: "the view, which may hide a witness",
    StopCause.BOUND: "the bound, beyond which infinite behaviours may continue",
}


def name_stop_cause(cause: str) -> str:
    is_terminated = cause == StopCause.INTERRUPT and was_terminated()
    return "SIGTERM" if is_terminated else STOPS.get(cause, cause)


# ── the headline ──


def with_verdict(result: Result, claim: str) -> Text:
    """Puts the verdict in front of a claim."""
    word = (f"{_verdict_word(result)}:", COLOURS.get(result.verdict, BAD))
    return Text.assemble(word, " ", claim)


def _verdict_word(result: Result) -> str:
    return "evaluation error" if result.verdict is Verdict.SPEC_FAULT else result.verdict.value


def format_claim(instance: Instance, result: Result) -> str:
    """Returns the part of the headline that follows the verdict."""
    match result.verdict:
        case Verdict.HOLDS:
            return _format_coverage(instance, result)
        case Verdict.VIOLATED if result.property in {s.name for s in instance.scenarios}:
            return f"{result.property} — the scenario does not have the declared outcome"
        # A `reachable` property fails without a counterexample.
        case Verdict.VIOLATED if result.trace is None:
            return f"{result.property} — {result.message or 'no reachable state is a witness'}"
        case Verdict.VIOLATED | Verdict.DEADLOCK | Verdict.SPEC_FAULT:
            return f"{name_failure(result, False)} ({_summarise_counterexample(instance, result)})"
    if is_left_open_by_bound(instance, result):
        names = temporal_property_names(instance)
        if instance.refines_fairly:
            names.append("the fairness of the refinement")
        cause = "endless closing" if result.is_renumbered else name_bound(instance)
        return f"{cause} leaves {join_properties(names, verbose=False)} undecided"
    if result.is_renumbered and result.stopped_by == StopCause.BOUND:
        return "endless closing leaves the verdict open"
    return describe_stop(result)


def is_left_open_by_bound(instance: Instance, result: Result) -> bool:
    """Is the search complete, and has found no failure, while the bound cuts some behaviours?"""
    has_liveness = bool(instance.temporal or instance.refines_fairly)
    return has_liveness and result.stopped_by == StopCause.BOUND and result.engine != "smt"


def describe_stop(result: Result) -> str:
    """Why a search ended without a verdict."""
    if result.stopped_by is None:
        return f"nothing was explored: {result.message}"
    if result.stopped_by == StopCause.EFFECTS:
        return "an effect leaves a temporal property undecided"
    return f"stopped by {name_stop_cause(result.stopped_by)}, not exhaustive"


def format_unknown(result: Result, progress: str) -> str:
    """Says why a search ended without a verdict, and what it has covered until then.

    progress: as `SearchReport.describe_progress` words it.
    """
    if result.stopped_by is None:
        return describe_stop(result)
    remark = f" ({result.message})" if result.message else ""
    return f"{describe_stop(result)}{remark}; {progress} to depth {result.depth}"


def format_properties(instance: Instance, deadlock: bool, verbose: bool = True) -> str:
    """Lists everything that was checked, as in `Safe, 2 lemmas; Done reachable; no deadlock`."""
    names = [p.name for p in instance.properties if p.kind not in ("reachable", "lemma")]
    names += list_beyond_safety(instance)
    asserted = [join_properties(names, verbose)] if names else []
    if lemmas := sum(p.kind == "lemma" for p in instance.properties):
        asserted.append(format_count(lemmas, "lemma"))
    parts = [", ".join(asserted)] if asserted else []
    if reachable := [p.name for p in instance.properties if p.kind == "reachable"]:
        parts.append(f"{join_properties(reachable, verbose)} reachable")
    for word, possible in (("possible", True), ("impossible", False)):
        if scenarios := [each.name for each in instance.scenarios if each.possible == possible]:
            parts.append(f"{join_properties(scenarios, verbose)} {word}")
    if deadlock and instance.may_deadlock:
        parts.append("no deadlock")
    return "; ".join(parts) or "no property"


def describe_safety(instance: Instance, safety: Result, deadlock: bool) -> str:
    """Says what holds by a search that has ended before liveness was decided."""
    part = replace(instance, temporal=(), refinements=(), scenarios=())
    scope = _format_coverage(part, safety).removeprefix("in ").removesuffix(", exhaustive")
    checked = format_properties(part, deadlock and not part.may_idle, verbose=False)
    return f"safety holds ({checked}) in {scope}"


def list_beyond_safety(instance: Instance) -> list[str]:
    """The names of the refinements and the temporal properties."""
    return [each.name for each in instance.refinements] + temporal_property_names(instance)


def join_properties(names: list[str], verbose: bool) -> str:
    """Joins names with commas. Unless `verbose`, a very long list ends like `and 9 more`."""
    if verbose or len(names) <= MAX_PROPERTIES:
        return ", ".join(names)
    return f"{', '.join(names[:MAX_PROPERTIES])} and {len(names) - MAX_PROPERTIES:,} more"


def claim_failure(result: Result) -> str:
    """A clause that says what is wrong."""
    name = name_failure(result)
    return f"{name} is violated" if result.verdict is Verdict.VIOLATED else name


def name_failure(result: Result, located: bool = True) -> str:
    """Names the violated property, the deadlock or the evaluation error.

    located: add the place of an evaluation error.
    """
    if result.verdict is Verdict.DEADLOCK:
        return result.message or DEADLOCK
    if result.verdict is Verdict.SPEC_FAULT:
        return f"{result.message} at {result.place}" if result.place and located else result.message
    return result.property or result.message


def _summarise_counterexample(instance: Instance, result: Result) -> str:
    """Describes the shape or length of a counterexample, for the parentheses in a headline."""
    trace = result.trace
    is_temporal = result.property in temporal_property_names(instance)
    if trace is not None and (is_temporal or trace.loop is not None):
        renewed = (
            " that repeats on new connections" if instance.model.closing and trace.is_open else ""
        )
        return f"counterexample: {describe_lasso(trace)}{renewed}"
    if not trace:  # also for a trace without steps
        return "in an initial state"
    return name_counterexample(result, len(trace))


def format_states(instance: Instance, result: Result, noun: str = "state") -> str:
    """Counts the states and says what has merged them, as in `80 states up to symmetry of RM`."""
    equivalences = []
    if result.symmetry:
        equivalences.append(f"symmetry of {' and '.join(symmetric_sorts(instance))}")
    if result.is_renumbered:
        equivalences.append("the numbers of connections")
    if result.viewed:
        equivalences.append("the view")
    states = format_count(result.distinct_states, noun)
    if result.reduced:
        states += " after reduction," if equivalences else " after reduction"
    return f"{states} up to {' and '.join(equivalences)}" if equivalences else states


def _format_coverage(instance: Instance, result: Result) -> str:
    """Describes the states that a finished search has covered.

    It says "exhaustive" only if no view was used, and the bound has left out no transition
    (`cut`) and no initial state (`excluded`).
    """
    if result.cut and instance.limits_backlog:
        return f"in {format_states(instance, result)}, assuming that {describe_backlog(instance)}"
    if result.cut or result.excluded:
        return f"in {format_states(instance, result)} within {name_bound(instance)}"
    if result.viewed:
        return f"in {format_states(instance, result)}, not exhaustive"
    if result.distinct_states == 1 and not result.reduced:
        return "the one reachable state, exhaustive"
    word = "in" if result.distinct_states == 1 else "all"
    return f"{word} {format_states(instance, result, 'reachable state')}, exhaustive"


def describe_backlog(instance: Instance) -> str:
    closed = format_count(instance.model.get_backlog(instance.name), "closed connection")
    return f"a server has at most {closed} of a client left to finish"


def format_cut(result: Result) -> str:
    """Counts the initial states and the transitions that the bound has excluded."""
    parts = []
    if result.excluded:
        parts.append(format_count(result.excluded, "initial state"))
    if result.cut:
        is_counted = result.engine != "symbolic"
        parts.append(format_count(result.cut, "transition") if is_counted else "some transitions")
    return " and ".join(parts)


# ── the lines below the headline ──


def join_lines(lines: Iterable[str], verbose: bool = False) -> list[str]:
    """Puts related facts into one line, so that a pass stays short. `verbose` keeps them apart."""
    lines = list(lines)
    return ["; ".join(lines)] if lines and not verbose else lines


def fit_pass(lines: Lines) -> Lines:
    """Joins the first lines below the verdict of a pass, until it has only PASS_LINES."""
    title, headline, *details = lines
    while len(details) + 2 > PASS_LINES:
        details[:2] = [details[0] + f"; {details[1].plain.lstrip()}"]
    return [title, headline, *details]


def list_conditions(
    instance: Instance, result: Result, assumptions: list[str], verbose: bool
) -> Iterator[str]:
    """Yields the lines that say under which conditions a verdict was reached.

    They name the allowed faults, the bound, the view, and what has hindered the reduction. A
    missing witness also gets the states that were explored, which its headline lacks.
    """
    if result.verdict is Verdict.VIOLATED and result.trace is None:
        yield f"explored: {_format_coverage(instance, result)}"
    if conditions := format_conditions(instance):
        yield conditions
    if verbose or result.verdict in (Verdict.HOLDS, Verdict.UNKNOWN):
        yield from describe_assumptions(assumptions)
        yield from describe_connections(instance)
    if result.viewed:
        yield f"with the view {format_view(instance)}"
    for obstacle in result.obstacles:
        if obstacle == NO_PROCESSES:
            yield "no partial-order reduction: the spec has no processes"
        else:
            yield f"--reduce saves less here: {obstacle}"
    is_under_way = result.verdict is Verdict.UNKNOWN and not is_diagram_unfinished(result)
    if is_under_way and (unreached := unreached_properties(instance, result)):
        yield f"not reached so far: {', '.join(unreached)}"


def is_diagram_unfinished(result: Result) -> bool:
    return result.engine == "symbolic" and bool(result.stopped_by) and not result.distinct_states


def describe_capacities(instance: Instance, result: Result) -> Iterator[str]:
    """Yields a line with the largest values reached by the sizes that the spec leaves out."""
    from spectrace.core.report.needed_sizes import describe_needed_sizes

    if sizes := describe_needed_sizes(instance, result.needed):
        is_open = result.verdict is Verdict.UNKNOWN
        heading = "capacities so far" if is_open else "capacities that were needed"
        if result.distinct_states > SAMPLED_FROM:
            heading += " in a sample of the states"
        yield f"{heading}: {', '.join(sizes)}"


def format_origin(result: Result) -> Iterator[str]:
    """Yields the lines that say why a check's counterexample is from random walks, if it is."""
    cause = result.swarm and result.swarm.search_stopped_by
    return describe_origin(result, name_stop_cause(cause) if cause in STOPS else "")


def format_cost(result: Result, total: float) -> str:
    """The time and the memory of a search. `total`: the seconds of the whole request."""
    compiling = result.seconds.get("compile", 0.0)
    exploring = result.seconds.get("explore", 0.0)
    text = f"{format_seconds(total)}: compiled in {format_seconds(compiling)}"
    text += f", explored in {format_seconds(exploring)}"
    if exploring > 0.05 and result.transitions and result.distinct_states > 10_000:  # else noise
        text += f" ({format_large_number(result.distinct_states / exploring)} states/s)"
    if result.peak_memory_bytes:
        text += f", {format_bytes(result.peak_memory_bytes)}"
    if result.engine != "native":
        text += f", {result.engine} engine"
    return text


def unreached_properties(instance: Instance, result: Result) -> list[str]:
    """The `reachable` properties for which no witness was found."""
    names = [p.name for p in instance.properties if p.kind == "reachable"]
    # If there are very many such properties, random walks do not evaluate them all.
    unwatched = result.swarm.unwatched if result.swarm else ()
    return [name for name in names if name not in result.witnesses and name not in unwatched]


def format_witnesses(result: Result) -> Lines:
    """When each `reachable` property was first reached; nothing if the check failed."""
    if result.verdict not in (Verdict.HOLDS, Verdict.UNKNOWN):
        return []
    searched = result if result.safety is None else result.safety
    reached = "reached" if searched.macro_steps else "first reached"
    return [
        Text(f"  {name} {reached} after {format_count(depth, 'step')}")
        for name, depth in result.witnesses.items()
        if depth >= 0
    ]


def describe_expectation(
    expect: Expect | None, mismatches: list[str], result: Result
) -> Iterator[str]:
    """Whether the result agrees with the instance's `expect`."""
    for mismatch in mismatches:
        yield f"not as the spec expects: {mismatch}"
    if expect is None or mismatches:
        return
    text = "as the spec expects"
    # With symmetry, a search counts orbits, so these two expected counts were not compared.
    unchecked = [name for name in ("states", "transitions") if name in expect.counts]
    if unchecked and result.symmetry and result.exhaustive and not result.reduced:
        text += f"; pass --no-symmetry to verify the number of {' and '.join(unchecked)}"
    yield text


def format_warnings(warnings: Iterable[str]) -> Lines:
    return [Text.assemble(("warning: ", DOUBT), warning) for warning in warnings]


# ── random walks ──


def format_walk_failure(result: Result) -> Text:
    """The headline for a failure that a random walk found."""
    steps = format_length(result, len(result.trace or ()))
    if result.trace is not None and result.trace.loop is not None:
        steps = describe_lasso(result.trace)
    failure = name_failure(result, False)
    return with_verdict(result, f"{failure} (counterexample from a random walk: {steps})")


def describe_stepwise(names: list[str]) -> list[str]:
    """Returns the line that names the properties that random walks have evaluated."""
    return [f"checked: {join_properties(names, verbose=False) or 'no invariant'}"]


def describe_walks(
    instance: Instance, result: Result, assumptions: list[str], verbose: bool = False
) -> list[str]:
    """What random walks without a failure have covered."""
    checked = describe_stepwise([p.name for p in instance.properties if p.kind != "reachable"])
    if verbose:
        for name, depth in result.witnesses.items():
            checked.append(f"{name} reached after as few as {format_count(depth, 'step')}")
    elif result.witnesses:
        checked.append(f"{join_properties(list(result.witnesses), verbose)} reachable")
    conditions = [format_conditions(instance), *describe_assumptions(assumptions)]
    conditions += describe_connections(instance)
    return [*join_lines(checked, verbose), *join_lines(filter(None, conditions), verbose)]


def temporal_property_names(instance: Instance) -> list[str]:
    """The names of the temporal properties that the instance checks."""
    return [temporal.name for temporal in instance.temporal]


def describe_lasso(trace: Trace) -> str:
    """Describes the shape of a liveness counterexample, as in `2 steps, then stuttering`.

    `trace.loop` is the number of steps before the cycle; if that is all, the last state stutters.
    Without a loop, the trace ends in a state from which a `recoverable` property cannot be reached.
    """
    if trace.loop is None:
        return f"no recovery after {format_count(len(trace), 'step')}"
    stem = format_count(trace.loop, "step")
    if trace.loop == len(trace):
        return f"{stem}, then stuttering"
    cycle = f"a cycle of {format_count(len(trace) - trace.loop, 'step')}"
    return f"{stem}, then {cycle}" if trace.loop else cycle
