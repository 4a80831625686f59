"""The report of a proof by induction, as text and as JSON.

The text is laid out like that of `check`. Below the verdict and its scope comes a table of the
properties that are not proved, or with --verbose of all, and then the counterexample.

`proof.scope` is None for a proof of one instance. A proof for any size fixes only the Boolean and
enum parameters.

The fields of a `Proof` (proof.py) that decide what is reported are:

    counterexample   the report of a real violation, whose trace begins in an initial state
    cti, cti_report  a CTI and its explanation; `reachability` is the search for its first state
    obligations      the answers to the queries that must be proved. IMPLIED queries are not among
                     them: they only ask whether an invariant follows from the others
    assumed          inferred capacities of collections or numbers that are not proved to suffice
    vacuous          why there is no initial state to prove anything about, or ""
    relevant         the variables and messages on which the CTI depends
    suspects         some of these, whose values in the CTI no sampled state has together
"""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterator, Sequence
from textwrap import shorten, wrap
from typing import Any

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.reports import (
    NotChecked,
    Text,
    format_count,
    format_groups,
    format_seconds,
    join_properties,
    paragraph,
    text,
)
from spectrace.core.interface.search import Result, Verdict, capacities_of
from spectrace.core.interface.spec import (
    Bag,
    EvaluationScope,
    Instance,
    SpecReport,
    State,
    ir,
    messages_in_network,
)
from spectrace.proofs.abstraction import OF_BOUND
from spectrace.proofs.account import describe_recursion, list_assumed
from spectrace.proofs.proof import Proof, Reachability
from spectrace.proofs.sizes import format_sizes
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Answered, Query
from spectrace.proofs.tcp import FUNCTIONS
from spectrace.proofs.tcp_failures import find_overtaken
from spectrace.proofs.undecided import (
    ADVICE,
    find_obstacle,
    list_failed_hints,
    list_inductive_sizes,
    suggest_hint,
)

COPIES_HINT = (
    "hint: a message is in the network more than once; a lemma can exclude that with "
    "`len(sent M(…)) <= 1`"
)
ORDER_HINT = (
    "hint: the step may overtake {} on the same connection; a proof for any size does not know "
    "that order"
)
STATE_ABOVE = "the state above"
FIRST_STATE = "the first state"  # on a page, the explanation comes before it
MAY_BE_UNREACHABLE = f"{FIRST_STATE} may be unreachable: induction starts from any state"
IN_NETWORK = "in the network"  # the name of the messages in a printed state
MISSING_LEMMA = "a lemma that excludes it is missing"
SEARCH_HINT = "; add `--find-lemmas` to search for it"
STATUS_COLOURS = {"refuted": text.BAD, "unknown": text.DOUBT, "not tried": text.DOUBT}
MAX_UNDECIDED = 3  # so many undecided queries are explained without --verbose, at so many sizes
# The lines of a scope that tell how a proof is encoded, and not what it assumes or covers.
OF_METHOD = ("numbers taken as", "any order of messages", "any number of messages in the network")
NO_ERRORS = "absence of evaluation errors"
# In the first state of a trace, a variable that tcp.py has added and the failure does not need.
UNMARKED_CONNECTIONS = re.compile(rf" {{4}}(losses|(len\()?({FUNCTIONS})\(.*?\)+): ")
# What a query without a target property establishes.
GOALS = {p.START: NO_ERRORS, p.FAULT: NO_ERRORS, p.DEADLOCK: "deadlock freedom"}


def format_report(
    proof: Proof,
    cost: Sequence[str],
    lemma_report: text.Lines | None,
    verbose: bool,
    hang: SpecReport | None = None,
) -> text.Lines:
    """The report as text.

    cost: the lines about the time, the audit and what was not checked.
    lemma_report: that of the search for lemmas, if there was one.
    hang: a deadlock or a violation of liveness, which is then the verdict.
    """
    lines = _format_heading(proof, verbose)
    if hang:
        where = "" if proof.scope is None else f", in the instance {hang.instance.name}"
        lines[1] = text.with_verdict(hang.result, hang.format_claim() + where)
    causes = *list_causes(proof), *_describe_failed_hints(proof)
    details = *causes, *_list_scope(proof, verbose), *cost
    lines += [Text(f"  {line}") for line in details]
    counterexample = proof.counterexample
    if not proof.vacuous and (verbose or not counterexample):
        lines += paragraph(list(_format_table(proof, verbose)))
    if counterexample:
        lines += paragraph(counterexample.behaviour()) + counterexample.why()
    elif proof.verdict is Verdict.NOT_INDUCTIVE:
        lines += _format_cti(proof, bool(lemma_report))
    else:
        for answer in _list_undecided(proof)[: None if verbose else MAX_UNDECIDED]:
            lines += paragraph([Text(line) for line in _explain_undecided(proof, answer)])
        lines += paragraph([Text(line) for line in _list_hints(proof)])
    if hang:
        lines += paragraph(hang.behaviour()) + hang.why()
    return lines + (lemma_report or []) + (hang.format_footer() if hang else _format_footer(proof))


def _lemma_file(proof: Proof) -> str | None:
    lemmas = proof.instance.model.source.lemmas
    return lemmas.name if lemmas and not proof.is_lemma_file_new else None


def _format_heading(proof: Proof, verbose: bool) -> text.Lines:
    """The title and the verdict."""
    headline = _with_verdict(proof, format_claim(proof))
    if proof.scope is None:
        return SpecReport(proof.instance, Result(proof.verdict)).format_heading(headline, verbose)
    return [Text.assemble((proof.instance.model.name, text.BOLD), ", any sizes"), headline]


def _with_verdict(proof: Proof, claim: str) -> Text:
    is_error = proof.verdict is Verdict.SPEC_FAULT
    word = "evaluation error" if is_error else proof.verdict.value.replace("_", " ")
    return Text.assemble((f"{word}:", text.COLOURS.get(proof.verdict, text.BAD)), " ", claim)


def format_claim(proof: Proof) -> str:
    """The text after the verdict."""
    if proof.counterexample:
        claim = proof.counterexample.format_claim()
        if proof.scope is not None:
            claim += _format_sizes(", at ", proof, proof.counterexample.instance)
        return claim
    if proof.verdict is Verdict.HOLDS:
        return _format_holds(proof)
    if refuted := proof.status("refuted"):
        goals = ", ".join(dict.fromkeys(name_goal(answer.query) for answer in refuted))
        return f"{goals} ({len(refuted)} of {_count_queries(len(proof.obligations))} failed)"
    if proof.assumed:
        return f"proved only as long as these sizes are enough: {', '.join(proof.assumed)}"
    if proof.vacuous == p.NO_START_IN_BOUND:
        return "no initial state is within the bound, so nothing is proved"
    if proof.vacuous:
        return f"{proof.vacuous}, so nothing is proved"
    if proof.is_part_proved:
        names = ", ".join(proof.settings.only)
        return f"proved {names}, but only if the other claims hold; omit --only to prove all"
    if proof.artefact.endswith(OF_BOUND):
        claim = proof.artefact.removesuffix(f" fails {OF_BOUND}")
        return f"{claim} depends on the bound, which a proof for any size does not assume"
    if proof.artefact and proof.original:
        return f"no proof for any size, since {proof.artefact}"
    total = _count_queries(len(proof.obligations))
    untried = sum(map(proof.is_untried, proof.obligations))
    undecided = len(proof.status("unknown")) - untried
    if not undecided:
        return f"{untried} of {total} not tried"
    rest = f"; {untried} not tried" if untried else ""
    return f"the solver left {undecided} of {total} undecided{rest}"


def _format_holds(proof: Proof) -> str:
    method = "induction" if proof.settings.k == 1 else f"{proof.settings.k}-induction"
    if proof.plan.lemmas:
        method += f" with {format_count(len(proof.plan.lemmas), 'lemma')}"
    limit = text.name_bound(proof.instance)
    scope = "of this instance" if proof.instance.bound is None else f"within {limit}"
    scope = scope if proof.scope is None else "at any size"
    if not (proof.plan.invariants or proof.plan.steps):
        has_no_deadlock = proof.plan.deadlock and not proof.idle_states
        errors = "deadlock or evaluation error" if has_no_deadlock else "evaluation error"
        return f"no invariant to prove, only that no {errors} occurs in any state {scope}"
    return f"in all reachable states {scope}, by {method}"


def _format_sizes(prefix: str, proof: Proof, instance: Instance) -> str:
    """The sizes of an instance, if it has any. The switches have their own line."""
    sizes = {name: value for name, value in instance.sizes.items() if name not in proof.switches}
    return prefix + format_sizes(sizes) if sizes else ""


def list_causes(proof: Proof, keyword: str = "assume") -> Iterator[str]:
    """Yields what the user has to add for a proof, or else where it is stuck."""
    if proof.counterexample:
        if proof.lower_limit:
            name, least = proof.lower_limit
            what = f"is always at least {least}" if least else "cannot be negative"
            yield f"if {name} {what}, add `{keyword} {name} >= {least}`"
    elif proof.cti and not proof.artefact:
        query = proof.cti.query
        actions = p.name_actions(proof.cti_instance.actions)
        step = "a state" if query.action is None else f"`{actions[query.action]}`"
        line = f"{step} breaks {name_goal(query)}"
        if query.kind in (p.START, p.FAULT, p.DEFINED) and proof.cti_report:
            line = f"{step} may cause an evaluation error: {proof.cti_report.result.message}"
        # A lone suspect is often only too large for the small instance.
        if names := proof.suspects if proof.suspects[1:] else proof.relevant:
            verb = "relates" if names[1:] else "restricts"
            line += f"; look for a lemma that {verb} {', '.join(names)}"
        yield line
    else:
        for answer in _list_undecided(proof)[:1]:
            where = name_step(proof, answer)
            yield f"still open: {name_goal(answer.query)}" + (f" ({where})" if where else "")


def _describe_failed_hints(proof: Proof) -> Iterator[str]:
    if names := ", ".join(list_failed_hints(proof)):
        yield f"the hint `follows from` has failed for {names}: the solver could not confirm it"


def _list_scope(proof: Proof, verbose: bool) -> Iterator[str]:
    """What the verdict is about, and what it depends on."""
    if proof.verdict is Verdict.HOLDS:
        yield _format_proved(proof, verbose)
    if proof.verdict is Verdict.NOT_INDUCTIVE:
        yield "this need not be a bug: induction also starts from unreachable states"
    if proof.interrupted:
        yield f"stopped by {text.name_stop_cause(StopCause.INTERRUPT)}"
    if proof.assumed:
        # This line continues the claim, which lists the assumed sizes.
        yield "a lemma can limit them, and --unbounded needs none"
    is_proved = proof.verdict is Verdict.HOLDS
    yield from text.join_lines(_list_conditions(proof, verbose), verbose or not is_proved)
    if proof.scope is None:
        if proof.is_general and proof.verdict is Verdict.UNKNOWN and not proof.is_part_proved:
            yield "this instance is too large to show a state; --unbounded tries smaller ones"
    elif proof.artefact.endswith(OF_BOUND):
        yield proof.artefact
    elif proof.artefact and (verbose or proof.artefact not in format_claim(proof)):
        yield f"this failure is due to the encoding: {proof.artefact}"
    elif proof.verdict is Verdict.UNKNOWN and not (
        proof.artefact or proof.vacuous or proof.interrupted
    ):
        yield from _list_evidence(proof)


def _list_conditions(proof: Proof, verbose: bool) -> Iterator[str]:
    """Yields the parameters, faults and assumptions. Most of them only qualify a pass."""
    is_pass = verbose or proof.verdict is Verdict.HOLDS
    if proof.scope is None:
        if conditions := text.format_conditions(proof.instance):
            yield conditions
    else:
        if proof.switches:
            yield _format_switches(proof, verbose)
        if is_pass:
            yield from (x for x in proof.scope if verbose or not x.startswith(OF_METHOD))
        if bound := text.format_bound(proof.instance):
            yield f"not assuming the bound {bound}"
    if is_pass:
        assumed = list_assumed(proof.original or proof.instance, proof.plan.deadlock)
        yield from text.describe_assumptions(assumed)
    if lemma_file := _lemma_file(proof):
        yield f"with the lemmas in {lemma_file}"


def _list_evidence(proof: Proof) -> Iterator[str]:
    """Yields what finite instances say of a proof for any size that is left undecided."""
    if proof.is_part_proved:
        return
    yield from list_undecided_facts(proof)
    if proof.stopped and any(map(proof.is_untried, proof.obligations)):
        proved = _count_queries(len(proof.status("proved")))
        yield f"{proved} proved; the next run begins with the others, and --only takes one claim"
    yield from (f"a proof knows little of {x}" for x in describe_recursion(proof.instance.model))
    if largest := proof.largest_proved:
        sizes = _format_sizes("at sizes up to ", proof, largest)
        yield f"no counterexample {sizes or 'with small numbers and collections'}"
    elif not proof.inductive_at:
        yield "no small instance was checked"


def list_undecided_facts(proof: Proof, has_limits: bool = False) -> Iterator[str]:
    """Yields what is known of an undecided proof.

    has_limits: a range stands for `Nat` in the configured instance, as in a translation of TLA+.
    Capacities and a bound are limits too, and are found here.
    """
    if proof.stopped and not proof.interrupted:
        yield "stopped by the time or memory limit"
    if proof.is_inductive_as_configured and not proof.settings.only:
        subject = "invariants and lemmas" if proof.plan.lemmas else "invariants"
        has_limits = has_limits or bool(capacities_of(proof.instance) or proof.instance.bound)
        limits = ", for small numbers and collections" if has_limits else ""
        yield f"the {subject} are inductive at the configured size{limits}"


def _fits(detail: str) -> bool:
    """Does a line below the verdict fit into the width, with its indentation of two spaces?"""
    return len(detail) + 2 <= text.COLUMNS


def _format_proved(proof: Proof, verbose: bool) -> str:
    properties = [*proof.plan.invariants, *proof.plan.steps]
    parts = [join_properties(properties, verbose)] if properties else []
    parts.append("no evaluation errors")
    if proof.plan.deadlock and not proof.idle_states:
        parts.append("no deadlock")
    return f"proved: {'; '.join(parts)}"


def _format_switches(proof: Proof, verbose: bool) -> str:
    """Returns a line such as `with eager = false`.

    If it would be too long, the switches that have their default values are only counted.
    """
    params = proof.instance.model.params
    line = f"with {format_sizes(proof.switches)}"
    changed = {
        name: value
        for name, value in proof.switches.items()
        if not (isinstance(default := params[name].default, ir.Const) and default.value == value)
    }
    defaults = len(proof.switches) - len(changed)
    if verbose or _fits(line) or not defaults:
        return line
    rest = f"the defaults of {format_count(defaults, 'parameter')} (see -v)"
    return f"with {format_sizes(changed)}, and {rest}" if changed else f"with {rest}"


def _format_footer(proof: Proof) -> text.Lines:
    """Returns the last line, which editors can follow: `lock.spec:16: not inductive: Mutex`."""
    if proof.counterexample:
        return proof.counterexample.format_footer()
    if proof.cti is None or proof.cti_report is None:
        return []
    file, line = proof.cti_report.locate()
    location = Text(f"{file}:{line}: " if line else f"{file}: ")
    return paragraph([location + _with_verdict(proof, name_goal(proof.cti.query))])


def _count_queries(count: int) -> str:
    return format_count(count, "query", "queries")


def _reachability_properties(proof: Proof) -> list[str]:
    properties = (proof.original or proof.instance).properties
    return [prop.name for prop in properties if prop.kind == "reachable"]


# The table


def name_goal(query: Query) -> str:
    """What the query helps to establish, which is the name of its row."""
    if query.kind == p.DEFINED:
        return f"{NO_ERRORS} in {query.target}"
    return query.target or GOALS.get(query.kind, query.kind)


def _format_table(proof: Proof, verbose: bool) -> Iterator[Text]:
    """A row for each property that is not proved. verbose: for all, with their times."""
    rows: dict[str, list[Answered]] = {}
    implied = [x for x in proof.answered if x.query.kind == p.IMPLIED and x.status == "proved"]
    for answer in (*implied, *proof.obligations):
        rows.setdefault(name_goal(answer.query), []).append(answer)
    kinds = {prop.name: prop.kind for prop in proof.instance.properties}
    labels = {
        goal: f"{kinds[goal]} {goal}" if goal in kinds else goal
        for goal, answers in rows.items()
        if verbose or any(answer.status != "proved" for answer in answers)
    }
    untried = [goal for goal in labels if not any(_has_failed(proof, x) for x in rows[goal])]
    if not verbose and len(untried) > MAX_UNDECIDED:
        labels = {goal: label for goal, label in labels.items() if goal not in untried}
    width = max(map(len, labels.values()), default=0)
    for goal, label in labels.items():
        seconds = format_seconds(sum(answer.seconds for answer in rows[goal]))
        start = f"  {label:<{width}}  {seconds:>8}  " if verbose else f"  {label:<{width}}  "
        yield Text(start) + _summarise(proof, rows[goal])
    if not verbose and len(untried) > MAX_UNDECIDED:
        names = ", ".join(untried[:MAX_UNDECIDED])
        yield Text(f"  {len(untried)} claims have queries that were not tried: {names}, … (see -v)")


def _has_failed(proof: Proof, answer: Answered) -> bool:
    return answer.status != "proved" and not proof.is_untried(answer)


def _summarise(proof: Proof, answers: list[Answered]) -> Text:
    """`induction fails: Grant; unknown: Release`, or how the property was proved."""
    parts = []
    for status, colour in STATUS_COLOURS.items():
        steps = [name_step(proof, x) for x in answers if _name_status(proof, x) == status]
        if steps:
            names = ", ".join(dict.fromkeys(filter(None, steps)))
            if status == "not tried" and len(steps) > MAX_UNDECIDED:
                names = _count_queries(len(steps))
            # The query is refuted, but the property may well be true.
            word = "induction fails" if status == "refuted" else status
            parts.append(Text.assemble((word, colour), f": {names}" if names else ""))
    if parts:
        return Text("; ").join(parts)
    is_implied = answers[0].query.kind == p.IMPLIED
    how = "implied by the others" if is_implied else _count_queries(len(answers))
    return Text.assemble(("proved", text.GOOD), f": {how}")


def _name_status(proof: Proof, answer: Answered) -> str:
    return "not tried" if proof.is_untried(answer) else answer.status


def name_step(proof: Proof, answer: Answered) -> str | None:
    """Returns where a query applies: "initially", an action's name, or None if it has neither."""
    is_initial = answer.query.kind in (p.START, p.INITIALLY)
    return "initially" if is_initial else _action_name(proof, answer)


def _action_name(proof: Proof, answer: Answered) -> str | None:
    return None if answer.query.action is None else proof.actions[answer.query.action]


# Undecided queries


def _list_undecided(proof: Proof) -> list[Answered]:
    """The queries that the solver has tried in vain, if nothing else keeps the proof open."""
    if proof.scope is None or proof.verdict is not Verdict.UNKNOWN or proof.artefact:
        return []
    return [answer for answer in proof.status("unknown") if not proof.is_untried(answer)]


def _explain_undecided(proof: Proof, answer: Answered) -> Iterator[str]:
    step = name_step(proof, answer)
    yield f"undecided: {name_goal(answer.query)}" + (f" ({step})" if step else "")
    if answer.query.target in proof.plan.derived:
        yield "  its hint `follows from` was tried first, and the solver could not confirm it"
    if sizes := list_inductive_sizes(proof, answer.query):
        shown = "; ".join(map(format_sizes, sizes[-MAX_UNDECIDED:]))
        yield f"  inductive at {shown}" if shown else "  inductive for small values"
    elif proof.stopped:
        yield "  the limit came before it was tried in a finite instance; --only gives it more time"
        return
    else:
        yield "  no finite instance has decided it either; a longer --timeout may decide it"
    obstacle = find_obstacle(proof, answer.query)
    if obstacle:
        yield f"  likely cause: the {obstacle.kind} at {obstacle.place}"
        yield f"    {shorten(obstacle.text, text.COLUMNS - 4, placeholder=' …')}"
        yield f"  hint: {ADVICE[obstacle.kind]}"


def _list_hints(proof: Proof) -> Iterator[str]:
    """Yields the hints for all undecided queries, ready to be pasted."""
    suggested = (suggest_hint(proof, answer.query) for answer in _list_undecided(proof))
    if hints := dict.fromkeys(filter(None, suggested)):
        yield "a finite instance needs only these lemmas; paste the hints beside them,"
        yield "so that the solver tries them alone"
        yield "(`# A follows from B, C` if they imply A in one state):"
    for hint in hints:
        yield from wrap(hint, text.COLUMNS, subsequent_indent="#     ", break_long_words=False)


# The counterexample to induction


def _format_cti(proof: Proof, has_searched: bool) -> text.Lines:
    """Returns the CTI's trace, and what `explain_cti` says."""
    if proof.cti_report is None or proof.cti is None or proof.reachability is None:
        reason = "by then" if proof.interrupted else "in time: increase --timeout or --time-limit"
        return paragraph([Text(f"no counterexample was constructed {reason}")])
    trace = proof.cti_report.result.trace
    assert trace is not None
    article = "the smallest" if proof.cti.minimal else "a"
    heading = f"{article} state in which all lemmas and invariants hold"
    lines = [Text("")]
    if proof.small_instance and (sizes := _format_sizes("at ", proof, proof.small_instance)):
        lines.append(Text(sizes))
    steps = text.format_trace(proof.cti_instance, trace, heading)
    steps = mark_variables(steps, list_marked(proof))
    if proof.original and (proof.relevant or proof.artefact):
        declared = proof.original.model.vars
        steps = [line for line in steps if not _is_added_variable(line.plain, declared)]
    return lines + steps + explain_cti(proof, has_searched)


def _is_added_variable(line: str, declared: Container[str]) -> bool:
    """A spec may have a variable `losses` of its own."""
    match = UNMARKED_CONNECTIONS.match(line)
    return match is not None and match[1] not in declared


def list_marked(proof: Proof) -> list[str]:
    return [IN_NETWORK if x in proof.instance.messages else x for x in proof.relevant]


def explain_cti(proof: Proof, has_searched: bool, state: str = STATE_ABOVE) -> text.Lines:
    """Returns why the CTI fails, and what is known of its first state's reachability.

    has_searched: whether lemmas were searched for. state: what to call the first state.
    """
    assert proof.cti_report and proof.reachability
    trace = proof.cti_report.result.trace
    assert trace is not None
    advice = MISSING_LEMMA + ("" if has_searched else SEARCH_HINT)
    lines = proof.cti_report.why()
    lines += paragraph([Text(format_reachability(proof.reachability, state), text.BOLD)])
    if proof.artefact:
        return lines
    lines += format_suspects(proof)
    if proof.settings.fixes_sizes or not proof.reachability.why_not:
        # `reachable` is None if the search was incomplete and did not find the state.
        condition = "" if proof.reachability.reachable is False else "if it is unreachable, "
        lines.append(Text(f"hint: {condition}{advice}"))
    if _has_duplicate_messages(proof.cti_instance, trace.initial):
        lines.append(Text(COPIES_HINT))
    if proof.original and (rival := find_overtaken(proof.cti_instance, trace)):
        lines.append(Text(ORDER_HINT.format(rival.name)))
    return lines


def mark_variables(trace: text.Lines, names: Sequence[str]) -> text.Lines:
    """Puts a star before these variables in the first state of a trace. Steps are indented more."""
    starts = tuple(f"    {name}: " for name in names)
    return [Text(f"  * {x.plain.lstrip()}") if x.plain.startswith(starts) else x for x in trace]


def format_suspects(proof: Proof, rename: Callable[[str], str] = str) -> Iterator[Text]:
    """Yields the lines that say which variables the missing lemma is about.

    rename: for a translated spec, replaces the generated names in a text by the user's.
    """
    if proof.relevant:
        yield Text(f"the failure depends on {rename(', '.join(proof.relevant))} (marked *)")
    if proof.suspects:
        values = "this combination" if proof.suspects[1:] else "this value"
        names = rename(", ".join(proof.suspects))
        yield Text(f"no sampled reachable state has {values} of {names}")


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


def format_reachability(reachability: Reachability, state: str = STATE_ABOVE) -> str:
    if reachability.why_not:
        return f"whether {state} is reachable was not checked: {reachability.why_not}"
    states = format_count(reachability.states, "state")
    if reachability.symmetry:
        states += " up to symmetry"
    within = " within the bound" if reachability.cut else ""
    if reachability.reachable is False:
        reason = "only the initial state is reachable"
        if reachability.states > 1:
            reason = f"the search covered all {states}"
        return f"{state} is unreachable{within}: {reason}"
    explored = f"{states} explored{within}, to depth {reachability.depth}"
    return f"{state} is not among the {explored}"


# JSON


def to_json(
    proof: Proof, total: float, omitted: Sequence[NotChecked] = (), hang: SpecReport | None = None
) -> dict[str, Any]:
    """The report as JSON."""
    counterexample = proof.counterexample or hang
    result = counterexample.result if counterexample else None
    first_refuted = next((answer.query.target for answer in proof.status("refuted")), None)
    data = {
        "verdict": (proof if result is None else result).verdict.value,
        "property": result.property if result is not None else first_refuted,
        "message": result.message if result is not None else proof.vacuous,
        "place": result.place if result is not None else None,
        "k": proof.settings.k,
        "jobs": proof.settings.jobs,
        "timeout": proof.settings.timeout,
        "deadlock_checked": proof.settings.deadlock,
        "within_bound": proof.instance.bound is not None and proof.scope is None,
        "unbounded": proof.scope is not None,
        "assumed": proof.assumed,
        "scope": [*_list_scope(proof, verbose=True), *format_groups(omitted)],
        "interrupted": proof.interrupted,
        "proved_only": list(proof.settings.only) if proof.is_part_proved else [],
        "lemmas": list(proof.plan.lemmas),
        "lemma_file": _lemma_file(proof),
        "implied": sorted(proof.implied),
        "not_asked": _reachability_properties(proof),
        "queries": [_query_to_json(proof, answer) for answer in proof.answered],
        "warnings": [entry.warning for entry in omitted if entry.warning],
        "seconds": {**proof.seconds, "total": total},
        "cti": _cti_to_json(proof),
        "undecided": [_undecided_to_json(proof, answer) for answer in _list_undecided(proof)],
        "failed_hints": list_failed_hints(proof),
        "artefact": proof.artefact,
        "relevant": proof.relevant,
        "suspects": proof.suspects,
        "inductive_as_configured": proof.is_inductive_as_configured,
        "trace_sizes": None,
        "trace": None,
        "reason": None,
    }
    if counterexample:
        data["trace_sizes"] = counterexample.sizes_data()
        data["trace"] = JsonEncoder(counterexample.instance).trace(counterexample.result.trace)
        data["reason"] = counterexample.reason_data()
    return data


def _query_to_json(proof: Proof, answer: Answered) -> dict[str, Any]:
    return {
        "kind": answer.query.kind,
        "target": answer.query.target,
        "action": _action_name(proof, answer),
        "status": answer.status,
        "tried": not proof.is_untried(answer),
        "seconds": answer.seconds,
    }


def _undecided_to_json(proof: Proof, answer: Answered) -> dict[str, Any]:
    obstacle = find_obstacle(proof, answer.query)
    return {
        "property": name_goal(answer.query),
        "action": name_step(proof, answer),
        "inductive_at": list_inductive_sizes(proof, answer.query),
        "construct": obstacle and {**obstacle._asdict(), "hint": ADVICE[obstacle.kind]},
        "hint": suggest_hint(proof, answer.query),
    }


def _cti_to_json(proof: Proof) -> dict[str, Any] | None:
    if proof.cti_report is None or proof.cti is None or proof.reachability is None:
        return None
    return {
        "kind": proof.cti.query.kind,
        "property": proof.cti.query.target,
        "minimal": proof.cti.minimal,
        "sizes": proof.cti_report.sizes_data(),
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
