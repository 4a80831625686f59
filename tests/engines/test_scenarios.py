"""Scenarios: both engines agree with a search over the printed steps, and printed behaviours are
possible.
"""

from __future__ import annotations

import random
from functools import cache

import pytest

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.python.explore import state_key
from spectrace.core.engines.replay import as_step, outcomes
from spectrace.core.engines.results import State
from spectrace.core.models.spec import scenarios
from spectrace.core.report.display import Display
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.bounds import FULL
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.typed.instance import Instance

SPEC = """
protocol t
sort Node
enum Colour = red, blue
record Note(colour: Colour, seen: set[Node])
network KIND
message Ask(from_node: Node, note: Note)
message Answer(notes: map Node -> Colour?)
process Node
    var colour: Colour in Colour
    durable notes: map Node -> Colour? = {n: none for n in Node}
    action Paint
        choose c in Colour where c != colour
        colour := c
    action Tell(c: Colour)
        require c == colour and notes[self] == none
        notes[self] := c
        send Ask(self, Note(c, {self})) FROM
    on Answer(n)
        notes := n
single process Hub
    var heard: map Node -> Colour? = {n: none for n in Node}
    on Ask(n, note)
        require heard[n] == none
        heard[n] := note.colour
        send Answer(heard) to n
instance two: Node = {ann, bob}, FAULTS
"""
KINDS = {
    "bag capacity 2": "fault crash(Node) <= 1, fault stop(Hub) <= 1, fault loss <= 1",
    "fifo capacity 2": "fault crash(Node) <= 1, fault duplication <= 1, fault byzantine(Node) <= 1",
    "set": "fault stop(Node) <= 1, fault byzantine(Hub) <= 1",
}


@cache
def model(kind: str) -> spectrace.Model:
    if kind not in KINDS:
        return spectrace.load(kind)
    text = SPEC.replace("KIND", kind).replace(" FROM", "").replace("FAULTS", KINDS[kind])
    return load_model(Source("t.spec", text))


@cache
def steps(kind: str, state: frozenset[tuple[str, object]]) -> list[tuple[str, State]]:
    """(printed text, successor) for each step from a state.

    kind: a key of KINDS, or the name of a shipped spec.
    """
    i = instance(kind)
    before = dict(state)
    next_steps = [as_step(a, o) for a, o in outcomes(i, before) if o.state is not None]
    uncut = (s for s in next_steps if not s.state.get(FULL))
    return [(Display(i).label(s, before), s.state) for s in uncut]


@cache
def instance(kind: str) -> Instance:
    return spectrace.bind(model(kind))


def walk(kind: str, rnd: random.Random, length: int) -> list[str]:
    """The printed steps of a random behaviour."""
    state = rnd.choice(list(initial_states(instance(kind))))
    labels = list[str]()
    while len(labels) < length and (options := steps(kind, state_key(state))):
        text, state = rnd.choice(options)
        labels.append(text)
    return labels


def possible(kind: str, lines: list[str]) -> bool:
    """By brute force: is there a trace whose printed steps are these, with any steps in place
    of `...`?
    """
    todo = [(state_key(s), 0) for s in initial_states(instance(kind))]
    seen = set(todo)
    for state, at in todo:
        if at == len(lines):
            return True
        loose = lines[at] == "..."
        following = [(state, at + 1)] if loose else []
        following += [
            (state_key(s), at if loose else at + 1)
            for text, s in steps(kind, state)
            if loose or text == lines[at]
        ]
        for x in following:
            if x not in seen:
                seen.add(x)
                todo.append(x)
    return False


@pytest.mark.parametrize("kind", KINDS)
def test_printed_steps_are_possible(kind: str) -> None:
    """The printed steps of a random walk are a possible scenario, and the behaviour that is found
    prints the same steps.
    """
    rnd = random.Random(1)
    display = Display(instance(kind))
    seen = set[str]()
    for _ in range(4):
        labels = walk(kind, rnd, 7)
        found = spectrace.scenario(model(kind), labels)
        assert found.verdict == "possible", f"{found}\n\n{labels}"
        trace = found.found[0].trace
        assert trace
        assert [
            display.label(s, before) for s, before in zip(trace.steps, trace.states, strict=False)
        ] == labels
        seen |= {s.kind for s in trace.steps}
    assert len(seen) > 2


@pytest.mark.slow(drafts=True)
def test_other_orders() -> None:
    """Steps in another order, or with others between them: possible exactly if brute force agrees."""
    kind = "two_phase_commit"
    rnd = random.Random(2)
    verdicts = list[bool]()
    for n in range(12):
        labels = walk(kind, rnd, 4)
        rnd.shuffle(labels)
        labels.insert(rnd.randrange(4), "...")
        expected = possible(kind, labels[:4])
        found = spectrace.scenario(model(kind), labels[:4])
        assert found.verdict == ("possible" if expected else "impossible"), (
            f"{n}: {found}\n\n{labels}"
        )
        assert expected or found.found[0].why
        verdicts.append(expected)
    assert len(set(verdicts)) == 2


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_the_native_engine_agrees(monkeypatch: pytest.MonkeyPatch) -> None:
    spec = "two_phase_commit"
    for lines in (
        ["RM1: Prepare", "...", "TM: DecideCommit", "_ receives Commit"],
        ["RM2: ChooseToAbort", "...", "TM: DecideCommit"],
    ):
        monkeypatch.setattr(scenarios, "COMPILED_FROM", 300)
        one = spectrace.scenario(spec, lines).found[0]
        monkeypatch.setattr(scenarios, "COMPILED_FROM", 0)
        other = spectrace.scenario(spec, lines).found[0]
        assert (one.status, one.at, one.why, len(one.trace or ())) == (
            other.status,
            other.at,
            other.why,
            len(other.trace or ()),
        )


LOCK = """
protocol lock
sort Client
var holder: Client? = none
action Take(c: Client)
    require holder == none
    holder := c
action Give
    require holder != none
    holder := none
terminal: false
scenario handed_over
    Take(ann)
    ...
    expect holder == bob
impossible scenario stolen
    Take(ann)
    Take(bob)
instance two: Client = {ann, bob}
"""


def test_a_scenario_is_a_property() -> None:
    """`check` and `test` evaluate scenarios, and name the guard that blocks one."""
    holds = spectrace.check(load_model(Source("lock.spec", LOCK)))
    assert holds.verdict == "holds" and "handed_over possible; stolen impossible" in str(holds)
    wrong = LOCK.replace("impossible scenario", "scenario")
    result = spectrace.check(load_model(Source("lock.spec", wrong)))
    assert (
        (result.verdict, result.property) == ("violated", "stolen")
        and result.trace
        and len(result.trace) == 1
    )
    assert "line 6: `holder == none` is false, as holder = ann" in str(result)
    both = wrong.replace("expect holder == bob", "expect holder == ann\n    Take(bob)")
    every = spectrace.check(load_model(Source("lock.spec", both)), every=True)
    assert [every.property, *(r.property for r in every.others)] == ["handed_over", "stolen"]
    expected = load_model(
        Source("lock.spec", wrong.replace("bob}", "bob}, expect violates stolen"))
    )
    assert "as the spec expects" in str(spectrace.check(expected))
    sizes = spectrace.check(load_model(Source("lock.spec", wrong)), sizes={"Client": 3})
    assert sizes.verdict == "holds"  # the scenario names ann and bob, who exist only in `two`


def test_a_fault_in_another_action_is_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    """A spec fault in another action does not end the search for the scenario."""
    text = LOCK.replace(
        "terminal",
        "action Break\n    require holder != none\n"
        "    holder := (none if 1 // 0 == 1 else none)\nterminal",
    )
    model = load_model(Source("lock.spec", text))
    for compiled_from in (300, 0):
        monkeypatch.setattr(scenarios, "COMPILED_FROM", compiled_from)
        assert (
            spectrace.scenario(model, ["Take(ann)", "...", "expect holder == bob"]).verdict
            == "possible"
        )
        assert spectrace.scenario(model, ["Take(ann)", "Break"]).verdict == "impossible"


def test_all_scenarios_of_a_spec() -> None:
    result = spectrace.scenario(load_model(Source("lock.spec", LOCK)))
    assert (
        result.verdict == "as_expected"
        and result.exit == 0
        and [f.status for f in result.found] == ["possible", "impossible"]
    )
    one = spectrace.scenario(load_model(Source("lock.spec", LOCK)), "stolen")
    assert one.verdict == "impossible" and one.exit == 0


@pytest.mark.slow(drafts=True)
def test_a_pasted_trace() -> None:
    """In the output of `check`, all lines but the steps are ignored."""
    printed = str(spectrace.check("lease_lock", "is_no_lock"))
    result = spectrace.scenario("lease_lock", printed)
    assert result.verdict == "possible" and len(result.trace or ()) == 7


def test_usage_errors() -> None:
    lock = load_model(Source("lock.spec", LOCK))
    with pytest.raises(spectrace.SpecErrors, match="no process is called `eve`"):
        spectrace.scenario(lock, ["Take(ann)", "eve: Take"])
    with pytest.raises(spectrace.BindError, match="there is no Client3 in two, where Client = 2"):
        spectrace.scenario(lock, ["Take(Client3)"])
    with pytest.raises(spectrace.UsageError, match="has no scenario"):
        spectrace.scenario("paxos")
    no_fault = spectrace.scenario("two_phase_commit", ["RM1 crashes"])
    assert (
        no_fault.exit == 12
        and "`RM1 crashes` is not possible then: the instance three has no `fault crash(RM) <= …`"
        in str(no_fault)
    )


def test_scenarios_notice_changes_of_a_spec() -> None:
    result = spectrace.weaken(load_model(Source("lock.spec", LOCK)), kinds=["require"])
    assert result.properties["stolen"][0] == 1 and result.properties["handed_over"][0] == 0


def test_the_diagram() -> None:
    """The page shows the behaviour as far as it is possible, and then why the next line is not."""
    page = spectrace.scenario(load_model(Source("lock.spec", LOCK)), "stolen").html()
    assert (
        "Take(ann)" in page and '<div class="why">`Take(bob)` is not possible then: line 6' in page
    )
