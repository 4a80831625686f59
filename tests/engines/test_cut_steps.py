"""Which steps a bound cuts, and what the properties see of them, in every engine."""

from __future__ import annotations

from pathlib import Path
from textwrap import dedent, indent

import pytest
from oracle import verdicts

import spectrace
from spectrace import Result
from spectrace.core.spec.semantics.bounds import describes_overflow

pytestmark = pytest.mark.verdict


def write(folder: Path, text: str, name: str = "cut") -> Path:
    path = folder / f"{name}.spec"
    path.write_text(f"protocol {name}\n{dedent(text)}")
    return path


def summary(result: Result) -> tuple[object, ...]:
    length = None if result.trace is None else len(result.trace)
    return result.verdict, result.property, length, result.distinct_states, result.cut


def check(path: Path) -> Result:
    """The result of the native engine, which must be that of the reference engine."""
    result = spectrace.check(path, symmetry=False)
    assert summary(result) == summary(spectrace.check(path, engine="python"))
    return result


JOBS = """
    sort Worker
    network {network}
    message Job(size: 1..2)
    message Done
    single process Boss
        var given: 0..2 = 0
        var finished: 0..2 = 0
        action Give(w: Worker)
            require given < 2
            given += 1
            send Job(given) to w
        on Done
            finished += 1
    process Worker
        var load: 0..3 = 0
        on Job(size)
            load += size
            send Done
    terminal: true
    {property}
    instance i: Worker = 2
        {bound}
"""
RECEIVED_WAS_THERE = [
    "forall w: Worker. load'[w] == load[w] or sent Job(load'[w] - load[w]) to w",
    "finished' == finished or (sent Done and in_flight' == in_flight - 1)",
]


@pytest.mark.parametrize("network", ["fifo", "bag"])
@pytest.mark.slow(drafts=True)
def test_the_state_before_a_step_has_the_received_message(tmp_path: Path, network: str) -> None:
    condition = " and ".join(f"({part})" for part in RECEIVED_WAS_THERE)
    asked = write(
        tmp_path, JOBS.format(network=network, property=f"step Was: {condition}", bound=""), "asked"
    )
    bounded = write(tmp_path, JOBS.format(network=network, property="", bound=f"bound {condition}"))
    plain = check(asked)
    result = check(bounded)
    assert (plain.verdict, result.verdict) == ("holds", "holds")
    assert (result.cut, result.distinct_states) == (0, plain.distinct_states)
    assert spectrace.simulate(asked, traces=20, seed=1).result.verdict == "unknown"


@pytest.mark.parametrize("network", ["fifo", "bag"])
def test_a_bound_can_cut_exactly_the_steps_that_receive(tmp_path: Path, network: str) -> None:
    result = check(
        write(
            tmp_path,
            JOBS.format(network=network, property="", bound="bound in_flight' >= in_flight"),
        )
    )
    assert result.cut == result.fired["on Done"] > 0


def test_a_scenario_under_a_bound_that_reads_a_channel(tmp_path: Path) -> None:
    scenario = (
        "scenario served\n        Boss: Give\n        _ receives Job(1)\n        Boss receives Done"
    )
    path = write(
        tmp_path,
        JOBS.format(
            network="fifo", property=scenario, bound="bound sent Done or finished' == finished"
        ),
    )
    assert spectrace.check(path, max_memory=1 << 28).verdict == "holds"


# The declaration with a place for the type, the types that overflow and that do not, the statement,
# and the value.
STORES = {
    "number": ("var v: {} = 0", "0..2", "int", "v += 1", "v{}"),
    "cell": (
        "var v: map bool -> {} = {{b: 0 for b in bool}}",
        "0..2",
        "int",
        "v[true] += 1",
        "v{}[true]",
    ),
    "sequence": ("var v: {} = []", "seq[bool, 2]", "seq[bool]", "v := v + [true]", "len(v{})"),
}


@pytest.mark.parametrize(
    ("store", "bound"),
    [("number", "{0} <= 2"), ("number", "{1} <= 2"), ("cell", "{0} <= 2"), ("sequence", "{1} < 3")],
)
def test_only_a_wider_type_has_its_cut_step_checked(tmp_path: Path, store: str, bound: str) -> None:
    declaration, narrow, wide, statement, value = STORES[store]
    before = value.format("")
    after = value.format("'")
    text = f"""
action Step
    {statement}
step Rises: {after} == {before} + 1
step Low: {after} < 3
instance i:
    bound {bound.format(before, after)}
"""
    result = check(write(tmp_path, declaration.format(narrow) + text))
    twin = spectrace.check(
        write(tmp_path, declaration.format(wide) + text, "twin"), engine="python"
    )
    assert summary(result) == ("holds", None, None, 3, 1)
    assert "Low on cut steps" in [entry.subject for entry in result.not_checked]
    assert summary(twin) == ("violated", "Low", 3, 3, 1)


COPY = """
    var n: 0..2 = 0
    var copy: 0..3 = 0
    action Count
        n += 1
        {rest}
    step Follows: copy' >= n'
    instance i:
        bound n <= 2
"""


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "rest",
    ["copy := n", "require n > copy\n        copy += 1", "copy += 1 // (n - copy)", "copy += 1"],
    ids=["copied", "required", "divided", "independent"],
)
def test_a_step_does_not_continue_with_the_old_value(tmp_path: Path, rest: str) -> None:
    path = write(tmp_path, COPY.format(rest=rest))
    assert summary(check(path)) == ("holds", None, None, 3, 1)
    assert spectrace.prove(path, method="bmc", depth=4).verdict != "violated"


def test_a_guard_after_an_overflow_causes_no_deadlock(tmp_path: Path) -> None:
    result = check(write(tmp_path, COPY.format(rest="require copy < 2\n        copy += 1")))
    assert (result.verdict, result.cut) == ("holds", 1)


def test_a_proof_skips_an_overflowing_step_too(tmp_path: Path) -> None:
    path = write(
        tmp_path, COPY.format(rest="copy += 1").replace("copy' >= n'", "n' < 3 or copy != 2")
    )
    assert spectrace.prove(path, method="k-induction", k=4).verdict == "holds"


def test_a_guarded_assignment_costs_step_properties_nothing(tmp_path: Path) -> None:
    text = COPY.format(rest="copy := n").replace("n += 1", "require n < 2\n        n += 1")
    assert not any(map(describes_overflow, spectrace.bind(write(tmp_path, text)).vars))


def test_an_overflow_in_a_loop(tmp_path: Path) -> None:
    text = """
        sort Node
        var clock: map Node -> 0..2 = {n: 0 for n in Node}
        action One(n: Node)
            clock[n] += 1
        action All
            for n in Node
                clock[n] += 1
        step Ticks: exists n: Node. clock'[n] > clock[n]
        instance i: Node = 2
            bound forall n: Node. clock[n] <= 2
    """
    assert summary(check(write(tmp_path, text))) == ("holds", None, None, 9, 11)


def test_an_oversized_argument_is_not_an_evaluation_error(tmp_path: Path) -> None:
    text = """
        type Level = 0..2
        var level: Level = 0
        def is_set(l: Level) = l > 0
        action Raise
            level += 1
        step Set: is_set(level')
        instance i:
            bound level <= 2
    """
    assert check(write(tmp_path, text)).verdict == "holds"


@pytest.mark.parametrize(
    ("condition", "bound", "verdict"),
    [
        ("level' > 0 and 1 // left' >= 0", "level <= 2", "holds"),
        ("[0, 1][level'] > 0", "level' <= 1", "spec_fault"),  # it is cut, but it fits
        ("[0, 1, 2][level'] > 0", "level <= 2", "holds"),
        ("exists k in 0..2. level' == k", "level <= 2", "holds"),
    ],
)
def test_a_cut_step_is_skipped_only_if_it_overflows(tmp_path, condition, bound, verdict):
    text = f"""
        var level: 0..2 = 0
        var left: 0..3 = 3
        action Raise
            left -= 1
            level += 1
        step Defined: {condition}
        instance i:
            bound {bound}
    """
    path = write(tmp_path, text)
    assert verdicts.check(verdicts.load(path)).verdicts == {(verdict, None)}
    assert check(path).verdict == verdict


ELECTION = """
type Term = 0..2
message Vote(t: Term)
record Count(won: Term)
single process Node
    var term: Term = 0
    var other: 0..9 = 0
    var count: Count = Count(0)
    var led: map Term -> bool = {{t: false for t in Term}}
    action Start
{body}
    on Vote(t)
        pass
{claim}
instance i:
    bound {bound}
"""
LEFT = "def left(t: Term): int = 0 if t == 2 else 1 + left(t + 1)"
LOW = "step Low: other' < 3"
UNKNOWN_COUNT = "term += 1; count := Count(term // 3 * 3)"
BOTH_LOW = "def low(a: int, b: int) = a < 2 and b <= 2"
SPELLINGS = [
    "not (count.won > 1 or term > 2)",
    "term > 2 implies count.won > 1 and term < 2",
    "low(count.won, term)",
    "not exists k in 0..1. count.won > k or term > 2 + k",
    "max(count.won, term) <= 2",
    "3 > count.won + term",
    "term <= 1 if count.won > 1 else term <= 2",
]


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(
    ("body", "bound", "claim", "expected"),
    [
        ("term += 1; term := term % 3", "term <= 2", "", "3 does not fit `term`"),
        ("term += 1; other += 1", "term <= other", "", "3 does not fit `term`"),
        ("term += 1; other += 1", "term + other <= 5", "", "holds"),
        ("term += 1; send Vote(term); term := term % 3", "term <= 2", "", "3 does not fit `term`"),
        ("term += 1; require term < 3; term += 0", "term <= 7", "", "3 does not fit `term`"),
        ("term += 1; require term < 3", "term <= 2", "", "holds"),
        ("term += 1; send Vote(term)", "term <= 2 and in_flight < 9", "", "holds"),
        ("term += 1; send Vote(term); other := term", "term <= 2", LOW, "holds"),
        (
            "term += 1; led[term] := true",
            "term <= 2",
            "step New: led' != led or term' == term",
            "holds",
        ),
        ("term += 1; require led[term] or term < 3; other += 1", "term <= 2", LOW, "holds"),
        ("term += 1; choose t in Term where t >= term; term := t", "term <= 2", "", "holds"),
        ("term += 1; other := [1, 2, 3][term]; term += 0", "term <= 2", "", "holds"),
        ("term += 1; require not led[term]; term += 0", "term <= 2", "", "holds"),
        ("term += 1; term := Count(term).won", "term <= 2", "", "3 does not fit `term`"),
        ("term += 1; other += 1", "other <= 2", "", "holds"),
        ("term += 1; other += 1", "other <= 2 and term < 7", "", "holds"),
        ("term += 1; other += 1", "5 >= term and other <= 2", "", "holds"),
        ("term += 1; send Vote(0)", "term + in_flight <= 3", "network set capacity 2", "holds"),
        (
            "term += 1; send Vote(term // 3)",
            "term + in_flight <= 4",
            "network set capacity 2",
            "holds",
        ),
        ("term += 1; other += 1", "other <= 3", "", "3 does not fit `term`"),
        *((UNKNOWN_COUNT, bound, BOTH_LOW, "holds") for bound in SPELLINGS),
        (UNKNOWN_COUNT, "term <= 2 or count.won < 2", "", "3 does not fit `term`"),
        (UNKNOWN_COUNT, "min(term, count.won) <= 2", "", "3 does not fit `term`"),
        ("term += 1; other := left(term)", "term <= 2", LEFT, "holds"),
        ("term += 1; other += 1", "other < 3 and term // (3 - other) < 9", "", "holds"),
        ("count.won += 1; other := count.won", "count.won <= 2", LOW, "holds"),
    ],
)
def test_a_step_runs_to_its_end_before_the_bound_is_tested(tmp_path, body, bound, claim, expected):
    body = indent(body.replace("; ", "\n"), " " * 8)
    result = check(write(tmp_path, ELECTION.format(body=body, bound=bound, claim=claim)))
    assert (result.property or result.message or result.verdict) == expected


@pytest.mark.parametrize("command", [spectrace.check, spectrace.simulate, spectrace.prove])
def test_a_property_that_may_skip_a_cut_step_is_listed(tmp_path, command):
    body = indent("term += 1\ncount := Count(term)", " " * 8)
    claim = "step Few: count'.won < 3\nstep Grows: term' >= term"
    result = command(write(tmp_path, ELECTION.format(body=body, bound="term <= 2", claim=claim)))
    listed = [entry.subject for entry in result.not_checked if entry.kind == "property"]
    assert listed == ["Few on cut steps", "Grows on cut steps"]


NUMBERING = """
    sort Peer
    network {network}
    message Data(n: 0..{most})
    process Peer
        var next: map Peer -> 0..1 = {{p: 0 for p in Peer}}
        var last: 0..2 = 0
        def total() = sum(next[p] for p in Peer)
        def tell()
            for p in Peer
                next[p] += 1
                send Data(next[p]) to p
            let t = total()
            require t > 0
        action Greet
            tell()
        action Remind
            tell()
        on Data(n)
            last := n
    instance i: Peer = 2
        bound forall p, q: Peer. next[p][q] <= 1
"""


@pytest.mark.slow(drafts=True)
def test_a_loop_may_send_the_numbers_that_overflow(tmp_path):
    path = write(tmp_path, NUMBERING.format(network="set", most=1))
    assert summary(check(path))[::3] == ("holds", 13)
    assert spectrace.check(path, reduce=True, symmetry=False).distinct_states == 4
    full = write(tmp_path, NUMBERING.format(network="bag capacity 4", most=2), "full")
    assert spectrace.check(full).verdict == "holds"  # only steps that overflow would fill it


def test_a_ghost_of_a_lemma_file_hides_no_cut_step(tmp_path):
    path = write(tmp_path, ELECTION.format(body="        other += 1", bound="other < 3", claim=LOW))
    path.with_suffix(".lemmas").write_text(
        "single process Node\n    ghost was: Term = 0\n    action Start\n        was := other\n"
    )
    assert spectrace.prove(path, unbounded=False).verdict != "holds"


def test_a_new_record_that_does_not_fit_gets_a_hint(tmp_path):
    body = "        count := Count(count.won + 1)"
    path = write(tmp_path, ELECTION.format(body=body, bound="count.won <= 2", claim=""))
    assert "widen that type" in str(spectrace.check(path))


@pytest.mark.parametrize("engine", ["native", "python"])
def test_random_walks_check_cut_steps(tmp_path: Path, engine: str) -> None:
    text = """
        var n: 0..5 = 0
        action Count
            n += 1
        step Low: n' < 3
        instance i:
            bound n <= 2
    """
    result = spectrace.simulate(write(tmp_path, text), traces=1, seed=0, engine=engine).result
    assert (result.property, len(result.trace)) == ("Low", 3)


RING = """
    var at: 0..4 = 0
    var trapped: bool = false
    action Next
        require not trapped
        at := (at + 1) % 5
    action Trap
        require {trap} and at == 2
        trapped := true
    recoverable Start: at == 0
    terminal: true
    instance i:
        bound {bound}
"""


@pytest.mark.parametrize("bound", ["at < 4", "at' >= at"])
def test_recovery_may_need_a_cut_step(tmp_path: Path, bound: str) -> None:
    result = check(write(tmp_path, RING.format(trap="false", bound=bound)))
    assert (result.verdict, result.stopped_by) == ("unknown", "bound")
    result = check(write(tmp_path, RING.format(trap="true", bound=bound)))
    assert (result.property, len(result.trace)) == ("Start", 3)
