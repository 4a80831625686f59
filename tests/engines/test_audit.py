"""The audit of `check`: what it covers, and that it stops a wrong `holds` when a bug is put into
the engine.
"""

import shlex
from dataclasses import replace
from textwrap import dedent

import numpy as np
import pytest
from fuzz import thresholds

import spectrace
from spectrace.cli import run as run_command
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.checking.auditing.budget import Budget, parse_budget
from spectrace.core.checking.auditing.search import SearchAudit
from spectrace.core.checking.spec import audit as spec_audit
from spectrace.core.engines.native import compilation
from spectrace.core.engines.native.codegen import compile as compiler
from spectrace.core.engines.native.liveness import abstract_fairness, properties
from spectrace.core.engines.native.searching.sampling import sample_rows
from spectrace.core.engines.native.searching.states import StateStore
from spectrace.core.engines.reduction import effects, graph

pytestmark = pytest.mark.verdict


@pytest.fixture
def write(tmp_path):
    def write_spec(text):
        text = dedent(text).lstrip()
        path = tmp_path / f"{text.split()[1]}.spec"
        path.write_text(text)
        return path

    return write_spec


@pytest.fixture
def miscompile(monkeypatch):
    """Makes the native engine run a changed instance, as a bug in lowering would.

    Nothing wrong is cached.
    """

    def install(change):
        lower = compilation.lower
        monkeypatch.setattr(
            compilation, "lower", lambda instance, *rest: lower(change(instance), *rest)
        )
        monkeypatch.setattr(compilation.program_cache, "get_cache_key", lambda _: None)

    return install


def without_action(name):
    return lambda instance: replace(
        instance, actions=tuple(a for a in instance.actions if a.name != name)
    )


def assert_stopped(spec, finding, **options):
    """The search alone says `holds`; with the audit there is an error that names the finding."""
    assert spectrace.check(spec, audit=False, **options).verdict == "holds"
    with pytest.raises(spectrace.AuditError, match=finding) as refusal:
        spectrace.check(spec, **options)
    assert refusal.value.exit == 71
    with (
        thresholds.lowered(thresholds.DIVIDED_AUDIT),
        pytest.raises(spectrace.AuditError, match=finding) as divided,
    ):
        spectrace.check(spec, threads=7, **options)
    assert divided.value.reproducer.replace(" --threads 7", "") == refusal.value.reproducer
    return refusal.value


# What is covered


def test_a_small_instance_is_audited_completely():
    result = spectrace.check("two_phase_commit", sizes={"RM": 2})
    assert (result.distinct_states, result.audit.states, result.audit.complete) == (34, 56, True)
    assert [line for line in result.verbose() if "audit" in line] == [
        "  audited: the reference interpreter agrees on all 56 states"
    ]


@pytest.mark.slow(drafts=True)
def test_a_large_instance_is_audited_in_every_way():
    result = spectrace.check("two_phase_commit", sizes={"RM": 6})
    audit = result.audit
    assert not audit.complete
    assert audit.walks > 0 and audit.sampled > 0 and audit.depth > 5 and audit.spliced > 0
    assert audit.rechecked == result.distinct_states


@pytest.mark.slow(drafts=True)
def test_the_audit_is_the_same_for_threads_and_disk(monkeypatch, tmp_path):
    monkeypatch.setattr("spectrace.core.engines.native.searching.search.PARALLEL_LEVEL", 6)
    request = {"spec": "two_phase_commit", "sizes": {"RM": 6}, "symmetry": False}
    expected = spectrace.check(**request).audit
    assert spectrace.check(**request, threads=3).audit == expected
    spectrace.check(**request, max_memory=1 << 20, disk=True, save=tmp_path)
    assert (tmp_path / "sorted").exists()
    assert spectrace.check(**request, resume=tmp_path).audit == expected


@pytest.mark.slow(drafts=True)
def test_a_divided_audit_covers_as_much_with_any_number_of_processes():
    def audit(threads):
        return spectrace.check("paxos", symmetry=False, audit=0.1, threads=threads).audit

    with thresholds.lowered({"core.checking.auditing.division.MIN_UNITS": 1 << 60}):
        whole = audit(1)
    with thresholds.lowered(thresholds.DIVIDED_AUDIT):
        divided = audit(1)
        assert audit(2) == audit(7) == divided != whole
    for count in ("states", "walks", "sampled", "spliced", "rechecked"):
        assert getattr(divided, count) >= 0.9 * getattr(whole, count) > 0


@pytest.mark.slow(drafts=True)
def test_the_budget_can_be_raised_or_switched_off():
    def audit(budget):
        return spectrace.check("two_phase_commit", audit=budget).audit

    assert audit(False) is None
    assert audit("10ms").states < audit(True).states < audit("full").states == 288


@pytest.mark.slow(drafts=True)
def test_a_long_search_gets_a_longer_audit(monkeypatch):
    short = spectrace.check("two_phase_commit", sizes={"RM": 5}).audit
    monkeypatch.setattr(spec_audit, "SECONDS_PER_TRANSITION", 2e-3)
    assert spectrace.check("two_phase_commit", sizes={"RM": 5}).audit.states > 2 * short.states


@pytest.mark.parametrize(
    ("given", "budget"),
    [
        ("off", None),
        ("0", None),
        ("0s", None),
        (0, None),
        ("2m", Budget(120)),
        (1.5, Budget(1.5)),
        (True, Budget()),
    ],
)
def test_values_of_the_option(given, budget):
    assert parse_budget(given) == budget


@pytest.mark.parametrize("given", ["lots", "", "-1", -1, float("nan")])
def test_wrong_values_of_the_option(given):
    with pytest.raises(spectrace.UsageError, match="--audit"):
        spectrace.check("die_hard", audit=given)


def test_only_holds_of_the_native_engine_is_audited():
    assert spectrace.check("two_phase_commit", "hasty").audit is None
    assert spectrace.check("two_phase_commit", max_states=5).audit is None
    assert spectrace.check("two_phase_commit", sizes={"RM": 1}, engine="python").audit is None


def test_an_expensive_state_ends_the_audit_and_not_the_check(write):
    spec = write("""
        protocol heavy
        var x: 0..1 = 0
        action Up
            x := 1
        invariant Sum: forall a, b, c: 0..99. a + b + c + x != 1000 - x * a
        instance i:
        """)
    result = spectrace.check(spec)
    assert result.verdict == "holds"
    assert any(line.startswith("  not audited") for line in result.lines())


@pytest.mark.parametrize("engine", ["compiled", "python"])
def test_a_violation_that_a_view_hides_is_reported(write, engine):
    spec = write("""
        protocol blurred
        var x: 0..3 = 0
        action Up
            x := min(x + 1, 3)
        invariant Low: x < 3
        instance i:
            view x > 0
        """)
    result = spectrace.check(spec, engine=engine)
    assert (result.verdict, result.property, result.exit) == ("violated", "Low", 12)
    assert [state["x"] for state in result.trace.states] == [0, 1, 2, 3]


@pytest.mark.slow(drafts=True)
def test_a_sample_does_not_depend_on_the_order_of_the_rows():
    rows = np.unique(
        np.random.default_rng(1).integers(0, 50, (100_000, 3)).astype(np.uint64), axis=0
    )
    shuffled = np.random.default_rng(2).permutation(rows)
    sample = sample_rows([rows], 3, 40)
    assert len(np.unique(sample, axis=0)) == 40
    assert np.array_equal(sample, sample_rows(np.array_split(shuffled, 7), 3, 40))


# Bugs in the compiled code

DIAL = """
    protocol dial
    var x: 0..4 = 0
    action Up
        require x < 2
        x += 1
    {more}
    instance i:
    """


@pytest.mark.parametrize(
    ("more", "finding"),
    [
        ("action Lost\n        x := 4\n    terminal: true", "the search has not explored"),
        ("action Lost\n        x := 0\n    terminal: true", "there are 5 transitions, not 2"),
        (
            "action Lost\n        x := 4\n    invariant Low: x < 4\n    terminal: true",
            "Low is false",
        ),
        (
            "action Lost\n        x := 0\n    step Rises: x' > x\n    terminal: true",
            "Rises is false of the last step",
        ),
        ("action Lost\n        x := x + 3\n    terminal: true", "Lost has an evaluation error"),
        (
            "action Lost\n        require x == 0\n        x := 4\n    terminal: x == 2",
            "there is a deadlock",
        ),
    ],
)
@pytest.mark.slow(drafts=True)
def test_a_lost_action(write, miscompile, more, finding):
    miscompile(without_action("Lost"))
    assert_stopped(write(DIAL.format(more=more)), finding)


@pytest.mark.slow(drafts=True)
def test_a_lost_action_deep_in_a_large_instance(write, miscompile):
    """Neither the breadth-first search nor a walk comes this far: only the sample of stored states
    does.
    """
    spec = write("""
        protocol deep
        var x: 0..50000 = 0
        var lost: bool = false
        action Up
            require x < 50000
            x += 1
        action Lost
            require x > 30000
            lost := true
        terminal: true
        instance i:
        """)
    miscompile(without_action("Lost"))
    assert "from this stored state" in assert_stopped(spec, "the search has not explored").text


LINE = """
    protocol line
    var x: 0..60000 = 0
    var y: 0..1 = 0
    action Up
        require x < 50000
        x += 1
    {more}
    terminal: true
    instance i:
    """


@pytest.mark.parametrize(
    ("right", "wrong", "finding"),
    [
        # Neither changes the states, so only whole sets of successors show them.
        ("action Back\n        x := 0", "action Back\n        x := x", "does not take"),
        ("action Back\n        x := x", "action Back\n        x := 0", "does not exist"),
        # Only one stored state shows it, but many spliced ones.
        (
            "action Flip\n        require x > 25000 and y == 0\n        y := 1\n"
            "    invariant Late: x != 40000 and (x > 25000 or y == 0)",
            "action Flip\n        require x > 25000 and y == 0\n        y := 1\n"
            "    invariant Late: x <= 50000",
            "Late has another value",
        ),
    ],
)
@pytest.mark.slow(drafts=True)
def test_code_that_differs_from_the_spec(write, miscompile, right, wrong, finding):
    changed = spectrace.bind(write(LINE.format(more=wrong).replace("line", "other")))
    miscompile(lambda instance: replace(changed, model=instance.model))
    assert_stopped(write(LINE.format(more=right)), finding)


@pytest.mark.slow(drafts=True)
def test_a_property_that_the_search_skips_in_one_state(write, monkeypatch):
    monkeypatch.setattr(compiler, "emit_touched", lambda fn, *_: fn.ret_default())
    monkeypatch.setattr(compilation.program_cache, "get_cache_key", lambda _: None)
    assert_stopped(write(LINE.format(more="invariant Lucky: x != 31313")), "Lucky is false")

    def run_out_of_time(*_):
        raise TimeLimitExceeded

    monkeypatch.setattr(SearchAudit, "_expand_stored", run_out_of_time)
    with pytest.raises(spectrace.AuditError, match="now reports a property"):
        spectrace.check(write(LINE.format(more="invariant Lucky: x != 31313")))


@pytest.mark.slow(drafts=True)
def test_states_that_the_search_has_lost(write, monkeypatch):
    """One in 50 states is a dead end, which the interpreter is too slow to meet."""
    more = "action Park\n        require x % 50 == 49 and x > 1000\n        y := 1"
    spec = write(LINE.format(more=more).replace("x < 50000", "x < 50000 and y == 0"))
    contains = StateStore.contains
    monkeypatch.setattr(
        StateStore, "contains", lambda self, rows: contains(self, rows) & (rows[:, 0] >> 16 == 0)
    )
    for check in ("_expand_sample", "_walk_until"):
        monkeypatch.setattr(SearchAudit, check, lambda *_: None)
    assert_stopped(spec, "the search has not explored")


@pytest.mark.slow(drafts=True)
def test_a_lost_overflow(write, miscompile):
    spec = write("""
        protocol narrow
        var x: int = 0
        action Lost
            x := 100000
        terminal: true
        instance i:
        """)
    miscompile(without_action("Lost"))
    assert_stopped(spec, "`x` exceeds the capacity", deadlock=False)


@pytest.mark.slow(drafts=True)
def test_the_command_prints_a_reproducer(write, miscompile, capsys):
    spec = write(
        DIAL.format(more="param n: int = 3\n    action Lost\n        x := n\n    terminal: true")
    )
    miscompile(without_action("Lost"))
    error = assert_stopped(spec, "1  Lost", sizes={"n": 4}, deadlock=False)
    assert run_command(shlex.split(error.reproducer)[1:]) == 71
    out, err = capsys.readouterr()
    assert not out
    assert error.reproducer in err and "x: 0 → 4" in err
    assert spectrace.test(spec).exit == 71


# Bugs that have occurred, put back one at a time

SENDER = """
    protocol sender
    network {network}
    message Note(v: 0..1)
    ghost spent: 0..3 = 0
    single process Writer
        var mode: 0..1 in 0..1
        var over: bool = false
        action Write
            require not over
            over := true
            {body}
    single process Reader
        var seen: seq[0..1, 2] = []
        on Note(v)
            seen := seen + [v]
    invariant Claim: {claim}
    terminal: true
    instance i:
    """


@pytest.mark.parametrize(
    ("forgotten", "network", "body", "claim"),
    [
        ("count_copies", "bag", "for _k in 0..mode\n                send Note(0)", "len(seen) < 2"),
        (
            "order_by_channel",
            "fifo",
            "send Note(mode)\n            send Note(1 - mode)",
            "seen != [1, 0]",
        ),
        (
            "count_ghost_updates",
            "bag",
            "for _k in 0..mode\n                spent += 1",
            "spent < 2",
        ),
    ],
)
@pytest.mark.slow(drafts=True)
def test_a_reduction_that_forgets_an_effect(write, monkeypatch, forgotten, network, body, claim):
    spec = write(SENDER.format(network=network, body=body, claim=claim))
    assert spectrace.check(spec, reduce=True).verdict == "violated"
    monkeypatch.setattr(effects, forgotten, lambda _: None)
    assert_stopped(spec, "Claim is false", reduce=True)


@pytest.mark.slow(drafts=True)
def test_a_reduction_that_takes_every_process_for_the_parameter(write, monkeypatch):
    spec = write("""
        protocol chief
        sort Member
        param boss: Member
        message Report
        process Member
            var leads: bool = self == boss
            var listening: bool = false
            var informed: bool = false
            action Listen
                require leads
                listening := true
            action Speak
                require not leads
                send Report
            on Report
                require listening
                informed := true
        invariant Uninformed: not informed[boss]
        terminal: true
        instance i: Member = 2
        """)
    assert spectrace.check(spec, reduce=True).verdict == "violated"
    monkeypatch.setattr(graph, "with_free_parameters", lambda instance: instance)
    assert_stopped(spec, "Uninformed is false", reduce=True)


VISITS = """
    protocol {name}
    sort Town
    {parameter}
    var visited: set[Town] = {{}}
    fair action Visit{visit}
    {claim}
    terminal: true
    instance i: Town = 3
    """


def first_only(_instance, items, key):
    return list(items)[:1]


def home_only(write, claim):
    return write(
        VISITS.format(
            name="trips",
            parameter="param home: Town",
            visit="\n        visited += {home}",
            claim=claim,
        )
    )


@pytest.mark.slow(drafts=True)
def test_liveness_that_is_checked_for_the_parameter_only(write, monkeypatch):
    spec = home_only(write, "liveness Everywhere: forall t: Town. eventually t in visited")
    assert spectrace.check(spec, symmetry=False).verdict == "violated"
    monkeypatch.setattr(properties, "skip_symmetric", first_only)
    assert_stopped(spec, "Everywhere is violated", symmetry=False)


@pytest.mark.slow(drafts=True)
def test_abstract_fairness_that_is_checked_for_the_parameter_only(write, monkeypatch):
    write(
        VISITS.format(
            name="tour", parameter="", visit="(t: Town)\n        visited += {t}", claim=""
        )
    )
    spec = home_only(write, "refines tour")
    assert spectrace.check(spec).verdict == "violated"
    monkeypatch.setattr(abstract_fairness, "skip_symmetric", first_only)
    assert_stopped(spec, "tour is violated")


@pytest.mark.slow(drafts=True)
def test_a_refinement_that_is_not_checked(write, monkeypatch):
    write(
        VISITS.format(
            name="tour", parameter="", visit="\n        visited := Town", claim=""
        ).replace("fair ", "")
    )
    spec = home_only(write, "refines tour")
    monkeypatch.setattr(
        "spectrace.core.engines.native.refinement.check_refinements",
        lambda _exploration, result, *_, **__: result,
    )
    assert_stopped(spec, "tour does not allow the last step")


def test_optional_sets_and_maps_are_spliced(write):
    spec = write("""
        protocol optional_parts
        sort Key
        var ticks: 0..400 = 0
        var held: map Key -> set[Key]? = {k: none for k in Key}
        type Flags = map Key -> bool
        var flags: Flags? = none
        action Hold(k: Key)
            held[k] := {k}
            flags := {other: other == k for other in Key}
        action Drop(k: Key)
            held[k] := none
            flags := none
            ticks := (ticks + 1) % 401
        invariant Own: forall k: Key. held[k] == none or k in the(held[k])
        instance two: Key = 2
        """)
    result = spectrace.check(spec)
    assert result.verdict == "holds"
    assert result.audit.spliced > 3


@pytest.mark.parametrize("view", ["", "view (queue, size, ticks)"])
def test_a_bound_that_only_larger_capacities_could_overflow(write, view):
    """The interpreter then has a hidden variable for the cut, which the stored states lack."""
    spec = write(f"""
        protocol measured_queue
        sort Key
        var queue: seq[Key] = []
        var size: 0..100 = 0
        var ticks: 0..400 = 0
        action Add(k: Key)
            require len(queue) < 2
            queue := queue + [k]
        action Measure
            size := len(queue)
            ticks := (ticks + 1) % 401
        invariant Short: size <= len(queue)
        instance two: Key = 2
            bound size <= 50
            {view}
        """)
    result = spectrace.check(spec)
    assert result.verdict == "holds"
    assert result.audit.spliced > 0
