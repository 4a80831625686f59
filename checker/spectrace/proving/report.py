"""The report of a proof by induction, as text and as JSON.

It has the verdict, a table of the proof obligations, and the counterexample (to induction).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from rich.text import Text

from spectrace.engines.results import State, Verdict
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.plan import Answered
from spectrace.proving.proof import Proof, Reachability
from spectrace.report import text
from spectrace.report.explanations import liveness
from spectrace.report.trace import JsonEncoder
from spectrace.spec.semantics.interpreter import EvaluationScope, messages_in_network
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.values import Bag

COPIES_HINT = (
    "a message is in the network more than once, and a lemma cannot count copies (only "
    "`in_flight` can, and only in an instance); "
    "number the messages, or let the receiver ignore duplicates"
)
MISSING_LEMMA = "a lemma that excludes it is missing"
SEARCH_HINT = " (`--find-lemmas` searches for it)"
VERDICT_COLOURS = {Verdict.HOLDS: text.GOOD, Verdict.UNKNOWN: text.DOUBT}
VERDICT_NAMES = {Verdict.NOT_INDUCTIVE: "not inductive", Verdict.SPEC_FAULT: "spec fault"}
STATUS_COLOURS = {"proved": text.GOOD, "refuted": text.BAD, "unknown": text.DOUBT}
# What a query without a target property establishes.
GOALS = {p.FAULT: "no spec fault", p.DEADLOCK: "no deadlock"}


def format_report(
    proof: Proof,
    total: float,
    audit_lines: Sequence[str] = (),
    warnings: Sequence[str] = (),
    searched: bool = False,
) -> text.Lines:
    """The report as text.

    total: the duration of the request in seconds.
    searched: whether lemmas were searched for.
    """
    verdict = VERDICT_NAMES.get(proof.verdict, proof.verdict.value)
    colour = VERDICT_COLOURS.get(proof.verdict, text.BAD)
    lines = [
        _format_title(proof),
        Text.assemble((f"{verdict}:", colour), " " + _format_claim(proof)),
    ]
    details = [*_format_caveats(proof), _format_timing(proof, total), *audit_lines]
    if lemma_file := _lemma_file(proof):
        details.insert(0, f"with the lemmas in {lemma_file}, which have to be proved too")
    lines += [Text("  " + line) for line in details]
    if not proof.vacuous:
        lines += [Text(""), *_format_table(proof)]
    lines += text.format_warnings([*warnings, *_warnings(proof)])
    counterexample = proof.counterexample
    if counterexample and counterexample.result.trace is not None:
        trace = text.format_trace(counterexample.instance, counterexample.result.trace)
        return [*lines, Text(""), *trace, *counterexample.why(), *counterexample.format_footer()]
    return lines + _format_cti(proof, MISSING_LEMMA + ("" if searched else SEARCH_HINT))


def _lemma_file(proof: Proof) -> str | None:
    lemmas = proof.instance.model.source.lemmas
    return lemmas.name if lemmas else None


def _format_title(proof: Proof) -> Text:
    if proof.scope is None:
        return text.format_title(proof.instance)
    parts = [f"{proof.instance.model.name}, any sizes"]
    for name, value in proof.switches.items():
        parts.append(f"{name} = {str(value).lower() if isinstance(value, bool) else value}")
    return Text("; ".join(parts), style=text.BOLD)


def _format_claim(proof: Proof) -> str:
    """The text after the verdict."""
    match proof.verdict:
        case Verdict.HOLDS:
            return _format_holds(proof)
        case Verdict.UNKNOWN:
            return _format_unknown(proof)
        case Verdict.NOT_INDUCTIVE:
            refuted = proof.status("refuted")
            goals = ", ".join(dict.fromkeys(_goal(answer) for answer in refuted))
            verb = "has" if len(refuted) == 1 else "have"
            queries = _count_queries(len(_obligations(proof)))
            return f"{goals} — {len(refuted)} of {queries} {verb} a counterexample to induction"
    assert proof.counterexample
    claim = proof.counterexample.format_claim()
    if proof.scope is not None:
        claim += f", at {_format_sizes(proof, proof.counterexample.instance)}"
    return claim


def _format_holds(proof: Proof) -> str:
    properties = [*proof.plan.invariants, *proof.plan.steps]
    proved = [", ".join(properties)] if properties else []
    if proof.scope is not None and proof.instance.model.limited:
        proved.append("no spec fault except network overflow")
    else:
        proved.append("no spec fault")
    if proof.plan.deadlock:
        proved.append("no deadlock")

    method = "induction" if proof.settings.k == 1 else f"{proof.settings.k}-induction"
    if proof.plan.lemmas:
        method += f" with {text.format_count(len(proof.plan.lemmas), 'lemma')}"

    conditions = text.format_conditions(proof.instance)
    if proof.scope is not None:
        scope = "whatever the sizes"
    elif conditions:
        scope = f"of this instance, {conditions}"
    else:
        scope = "of this instance"
    return f"{'; '.join(proved)} — by {method}, in every reachable state {scope}"


def _format_unknown(proof: Proof) -> str:
    if proof.assumed:
        return (
            f"proved only as long as these sizes are enough: {', '.join(proof.assumed)}; "
            "a lemma can limit them, and --unbounded needs none"
        )
    if proof.vacuous == p.NO_START_IN_BOUND:
        return "no initial state is within the bound of the instance, so nothing is proved"
    if proof.vacuous:
        return f"{proof.vacuous}, so nothing is proved"
    undecided = _count_queries(len(proof.status("unknown")))
    return f"the solver left {undecided} of {len(_obligations(proof))} undecided"


def _format_sizes(proof: Proof, instance: Instance) -> str:
    """The sizes of an instance, without the switches, which are in the title."""
    sizes = [
        f"{name} = {value}" for name, value in instance.sizes.items() if name not in proof.switches
    ]
    return ", ".join(sizes) or "the only sizes"


def _format_caveats(proof: Proof) -> list[str]:
    """What the verdict does not cover."""
    caveats = list(proof.scope or ())
    if proof.scope is not None:
        if proof.verdict is Verdict.UNKNOWN and not proof.vacuous:
            evidence = "no small instance was checked"
            if proof.largest_proved:
                evidence = (
                    f"no counterexample at sizes up to {_format_sizes(proof, proof.largest_proved)}"
                )
            caveats.append(f"the undecided queries may be an artefact of the encoding: {evidence}")
        caveats.append("deadlocks were not checked: use `spectrace check`")
    else:
        if not proof.settings.deadlock:
            caveats.append("deadlocks were not checked (--no-deadlock)")
        if proof.instance.bound is not None and proof.verdict is not Verdict.HOLDS:
            caveats.append("only within the bound of the instance")
    skipped = _reachability_properties(proof)
    if skipped and not proof.counterexample:
        caveats.append(f"not checked: {', '.join(skipped)} (induction cannot show reachability)")
    return caveats + liveness.skipped_lines(proof.instance)


def _format_timing(proof: Proof, total: float) -> str:
    return (
        f"{text.format_seconds(total)}: "
        f"encoded in {text.format_seconds(proof.seconds['encode'])}, "
        f"{_count_queries(len(proof.answered))} in {text.format_seconds(proof.seconds['solve'])}"
    )


def _count_queries(count: int) -> str:
    return text.format_count(count, "query", "queries")


def _reachability_properties(proof: Proof) -> list[str]:
    return [prop.name for prop in proof.instance.properties if prop.kind == "reachable"]


def _warnings(proof: Proof) -> list[str]:
    return [
        f"action {name} cannot happen where the lemmas and invariants hold"
        for name in proof.impossible
    ]


# The table


def _obligations(proof: Proof) -> list[Answered]:
    return [answer for answer in proof.answered if answer.query.kind not in (p.POSSIBLE, p.IMPLIED)]


def _goal(answer: Answered) -> str:
    """What the query helps to establish, which is the name of its row."""
    query = answer.query
    if query.kind == p.START:
        return "no spec fault"
    if query.kind == p.DEFINED:
        return f"no spec fault in {query.target}"
    return query.target or GOALS.get(query.kind, query.kind)


def _format_table(proof: Proof) -> Iterator[Text]:
    """A row for each property: its status, the time, and which queries are not proved."""
    rows: dict[str, list[Answered]] = {}
    for answer in _obligations(proof):
        rows.setdefault(_goal(answer), []).append(answer)
    kinds = {prop.name: prop.kind for prop in proof.instance.properties}
    labels = {
        goal: f"{kinds[goal]} {goal}" if goal in kinds else goal for goal in (*proof.implied, *rows)
    }
    width = max(map(len, labels.values()), default=0)

    def format_row(goal: str, status: str, summary: str, answers: list[Answered]) -> Text:
        seconds = text.format_seconds(sum(answer.seconds for answer in answers))
        return Text.assemble(
            f"  {labels[goal]:<{width}}  ",
            (f"{status:<7}", STATUS_COLOURS[status]),
            f"  {seconds:>8}  {summary}".rstrip(),
        )

    for name in (*proof.plan.invariants, *proof.plan.lemmas):
        if name in proof.implied:
            answers = [answer for answer in proof.answered if answer.query.target == name]
            yield format_row(name, "proved", "implied by the others", answers)
    for goal, answers in rows.items():
        yield format_row(goal, _worst_status(answers), _summarise(proof, answers), answers)


def _worst_status(answers: list[Answered]) -> str:
    statuses = {answer.status for answer in answers}
    return next(status for status in ("refuted", "unknown", "proved") if status in statuses)


def _summarise(proof: Proof, answers: list[Answered]) -> str:
    proved = sum(answer.status == "proved" for answer in answers)
    if proved == len(answers):
        return _count_queries(proved)
    parts = [f"{proved} of {len(answers)}"]
    if len(answers) > 1:
        for status in ("refuted", "unknown"):
            actions = [
                _action_name(proof, answer) or "initially"
                for answer in answers
                if answer.status == status
            ]
            if actions:
                parts.append(f"{status}: {', '.join(dict.fromkeys(actions))}")
    return "; ".join(parts)


def _action_name(proof: Proof, answer: Answered) -> str | None:
    return None if answer.query.action is None else proof.actions[answer.query.action]


# The counterexample to induction


def _format_cti(proof: Proof, advice: str) -> text.Lines:
    if proof.cti_report is None or proof.cti is None or proof.reachability is None:
        if proof.verdict is not Verdict.NOT_INDUCTIVE:
            return []
        return [Text(""), Text("no counterexample was constructed in time: increase --timeout")]
    trace = proof.cti_report.result.trace
    assert trace is not None
    article = "the smallest" if proof.cti.minimal else "a"
    heading = f"{article} state in which all lemmas and invariants hold"
    lines = [Text("")]
    if proof.small_instance:
        lines.append(Text(f"at {_format_sizes(proof, proof.small_instance)}"))
    lines += text.format_trace(proof.cti_instance, trace, heading)
    lines += proof.cti_report.why()
    lines += [Text(""), Text(_format_reachability(proof.reachability, advice), text.BOLD)]
    if _has_duplicate_messages(proof.cti_instance, trace.initial):
        lines.append(Text(COPIES_HINT))
    return lines


def _has_duplicate_messages(instance: Instance, state: State) -> bool:
    scope = EvaluationScope(instance, state)
    messages = [m for name in instance.messages for m in messages_in_network(scope, name)]
    if len(set(messages)) < len(messages):
        return True
    for declaration in instance.messages.values():
        content = state[declaration.var]
        if isinstance(content, Bag) and any(content[message] > 1 for message in content):
            return True
    return False


def _format_reachability(reachability: Reachability, advice: str) -> str:
    if reachability.why_not:
        return f"whether the first state is reachable was not checked: {reachability.why_not}"
    states = text.format_count(reachability.states, "state")
    if reachability.symmetry:
        states += " up to symmetry"
    within = " within the bound" if reachability.cut else ""
    if reachability.reachable is False:
        reason = "only the initial state is reachable"
        if reachability.states > 1:
            reason = f"the search covered all {states}"
        return f"the first state is unreachable{within}: {reason}; {advice}"
    return (
        f"the first state is not among the {states} explored{within}, "
        f"to depth {reachability.depth}: if it is unreachable, {advice}"
    )


# JSON


def to_json(proof: Proof, total: float, warnings: Sequence[str] = ()) -> dict[str, Any]:
    """The report as JSON."""
    counterexample = proof.counterexample
    result = counterexample.result if counterexample else None
    first_refuted = next((answer.query.target for answer in proof.status("refuted")), None)
    data = {
        "verdict": proof.verdict.value,
        "property": result.property if result else first_refuted,
        "message": result.message if result else proof.vacuous,
        "place": result.place if result else None,
        "k": proof.settings.k,
        "jobs": proof.settings.jobs,
        "timeout": proof.settings.timeout,
        "deadlock_checked": proof.settings.deadlock,
        "within_bound": proof.instance.bound is not None and proof.scope is None,
        "unbounded": proof.scope is not None,
        "assumed": proof.assumed,
        "lemmas": list(proof.plan.lemmas),
        "lemma_file": _lemma_file(proof),
        "implied": sorted(proof.implied),
        "not_asked": _reachability_properties(proof),
        "queries": [_query_to_json(proof, answer) for answer in proof.answered],
        "warnings": [*warnings, *_warnings(proof)],
        "seconds": {**proof.seconds, "total": total},
        "cti": _cti_to_json(proof),
        "trace_sizes": None,
        "trace": None,
        "reason": None,
    }
    if counterexample:
        data["trace_sizes"] = _sizes_to_json(counterexample.instance)
        data["trace"] = JsonEncoder(counterexample.instance).trace(counterexample.result.trace)
        data["reason"] = counterexample.reason_data()
    return data


def _query_to_json(proof: Proof, answer: Answered) -> dict[str, Any]:
    return {
        "kind": answer.query.kind,
        "target": answer.query.target,
        "action": _action_name(proof, answer),
        "status": answer.status,
        "seconds": answer.seconds,
    }


def _sizes_to_json(instance: Instance) -> dict[str, Any]:
    encoder = JsonEncoder(instance)
    return {name: encoder.value(value) for name, value in instance.sizes.items()}


def _cti_to_json(proof: Proof) -> dict[str, Any] | None:
    if proof.cti_report is None or proof.cti is None or proof.reachability is None:
        return None
    return {
        "kind": proof.cti.query.kind,
        "property": proof.cti.query.target,
        "minimal": proof.cti.minimal,
        "sizes": _sizes_to_json(proof.cti_instance),
        "reachable": proof.reachability.reachable,
        "explored": {
            "states": proof.reachability.states,
            "depth": proof.reachability.depth,
            "symmetry": proof.reachability.symmetry,
            "cut": proof.reachability.cut,
        },
        "trace": JsonEncoder(proof.cti_instance).trace(proof.cti_report.result.trace),
        "reason": proof.cti_report.reason_data(),
    }
