"""What once left machine code gives the reference's answers there, and the rest is reported."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from random_tla import RandomTla
from tiers import long
from tla_text import STANDARD, evaluator_for, module_text

import spectrace
from spectrace.core.base.errors import AssumptionFails, UndefinedAssumption
from spectrace.core.base.limits import Limits
from spectrace.core.base.meter import Meter
from spectrace.core.checking.tla import assumptions, audit
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla import slowness
from spectrace.core.engines.python.tla import TlaSearchOptions, search
from spectrace.tlc_cli import messages, session
from spectrace.tlc_cli import search as tlc_search
from spectrace.tlc_cli.violations import list_violations


@pytest.fixture
def write(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.chdir(tmp_path)

    def write_model(body: str, config: str = "", start: str = "0") -> Path:
        """The body begins in line 5."""
        path = Path("Test.tla")
        text = f"VARIABLE x\nInit == x = {start}\n{body}"
        path.write_text(module_text(text, f"{STANDARD}, TLCExt, SequencesExt"), encoding="utf-8")
        path.with_suffix(".cfg").write_text(f"INIT Init NEXT Next CHECK_DEADLOCK FALSE {config}")
        return path

    return write_model


@pytest.fixture
def always_advises(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(slowness, "MIN_SECONDS", -1)
    monkeypatch.setattr(slowness, "MIN_SHARE", -1)
    monkeypatch.setattr(tlc_search, "MIN_ADVISED_SECONDS", -1)
    monkeypatch.setattr("spectrace.core.checking.tla.search.TRIAL_SECONDS", 0)


SLOW_STEPS = {
    "x' = x + Len(ToString(TLCModelValue(ToString(x))))": "`TLCModelValue` at Test.tla:7",
    'x\' = x + Len(ReplaceAllSubSeqs("", "", ToString(x)))': "`ReplaceAllSubSeqs` at Test.tla:7",
    "x' = x + 1 /\\ PrintT(x)": "`PrintT` at Test.tla:7",
    "x' = IF x < 50 THEN x + 1 ELSE x'": "ELSE x'` at Test.tla:7",
    'x\' = x + Len(TLCGet("action").name)': 'Test.tla:7: the register "action"',
}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.usefixtures("always_advises")
@pytest.mark.parametrize("step", SLOW_STEPS)
def test_what_runs_in_python_is_named(step: str, write) -> None:
    path = write(f"Next ==\n  /\\ x < 40\n  /\\ {step}")
    assert SLOW_STEPS[step] in " ".join(str(spectrace.check(path)).split())
    assert SLOW_STEPS[step] in str(spectrace.tlc([path]))


@pytest.mark.usefixtures("always_advises")
@pytest.mark.parametrize("call", ["TLCModelValue(ToString(x))", "JavaTime"])
def test_what_is_simulated_in_python_is_named(call: str, write) -> None:
    path = write(f"Next == x' = x + Len(ToString({call}))")
    named = f"`{call.partition('(')[0]}` at Test.tla:5"
    assert named in " ".join(str(spectrace.simulate(path, traces=2)).split())
    assert named in str(spectrace.tlc(["-simulate", "num=2", path]))


def test_slow_passes_after_the_search_are_named(write, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "SLOW_SECONDS", -1)
    path = write("Next == x < 3 /\\ x' = RandomElement({x + 1})\nInv == x # 1", "INVARIANT Inv")
    output = str(spectrace.tlc(["-continue", "-dump", "dot", "graph", path]))
    assert "for -continue with `RandomElement` at Test.tla:5" in output
    assert "for -dump dot" in output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "config"), [(0, ""), (0, "PROPERTY Live"), (400_000, ""), (400_000, "VIEW View")]
)
def test_strings_count_as_memory(first: int, config: str, write) -> None:
    """If the first one comes late, the search is on disk by then."""
    text = f'x > {first} => Len("{"a" * 20}" \\o ToString(x)) > 0'
    step = f"x < 900000 /\\ ({text}) /\\ x' \\in {{2 * x + 1, 2 * x + 2}}"
    path = write(f"Next == {step}\nView == -x\nLive == <>(x = 0)", config)
    result = spectrace.check(path, engine="compiled", max_memory=12 << 20, threads=1, disk="disk")
    assert (result.verdict, result.stopped_by) == ("unknown", "memory")
    assert result.distinct_states > first
    assert "stay in memory" in result.advice


@pytest.mark.slow
def test_big_numbers_count_as_memory_in_a_simulation(write) -> None:
    path = write("Next == x' = 2^30 + RandomElement(1..10^9)")
    walks = spectrace.simulate(path, traces=10**5, max_memory=8 << 20, threads=1)
    assert walks.result.stopped_by == "memory"
    assert "stay in memory" in str(walks)


def test_a_chosen_interval_is_shown_by_its_bounds(write) -> None:
    path = write("Next == x = 0 /\\ x' = 1 /\\ PrintT(IF x = 0 THEN x..9999 ELSE {})")
    assert spectrace.check(path, engine="compiled").printed == ["0..9999"]


def test_output_is_that_of_the_reference(write, monkeypatch: pytest.MonkeyPatch) -> None:
    shown = r'<<[a |-> {x, -2147483647}], ("a b" :> "é\"\n") @@ (ToString(x) :> (x = 1))>>'
    path = write(rf"Next == x < 9 /\ x' = Print({shown}, x + 1) /\ PrintT(<<x, Nat, x..9999>>)")
    expected = spectrace.check(path, engine="python").printed
    assert len(expected) == 18
    assert spectrace.check(path, engine="compiled").printed == expected
    monkeypatch.setattr(session, "BATCH_LINES", 4)
    lines = spectrace.tlc([path]).lines()
    assert lines[lines.index(expected[0]) :][:18] == expected


def test_new_strings_and_big_numbers_are_resumed(write, tmp_path: Path) -> None:
    step = r"x' = <<x[1] \o ToString(n), x[2] + n * Len(x[1]), x[3] \cup {x[2]}>>"
    path = write(rf"Next == \E n \in 1..2 : Len(x[1]) < 6 /\ {step}", start='<<"", 2^30 - 2, {}>>')
    assert spectrace.check(path, save=tmp_path / "saved", max_depth=4).distinct_states == 31
    resumed = spectrace.check(path, resume=tmp_path / "saved")
    assert (resumed.verdict, resumed.distinct_states) == ("holds", 127)


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "stop",
    [
        'TLCSet("exit", TLCGet("diameter") > 3000 \\/ TLCGet("duration") > 9999)',
        'TLCGet("stats").distinct > 3000 => TLCSet("exit", TRUE)',
        'IF TLCGet("generated") < 3000 THEN TRUE ELSE TLCSet("exit", TRUE)',
    ],
)
def test_statistics_end_a_compiled_search(stop: str, write) -> None:
    path = write(f"Next == x' = x + 1\nStop == {stop}", "CONSTRAINT Stop")
    result = spectrace.check(path, engine="compiled", max_states=9999)
    assert (result.engine, result.verdict, result.stopped_by) == ("native", "unknown", "exit")
    assert result.distinct_states == spectrace.check(path, engine="python").distinct_states


@pytest.mark.parametrize(
    "condition",
    [
        'TLCGet("diameter") = 1001',
        '(TLCGet("distinct") % 1000) > 998',
        'TLCGet("stats").generated \\in {1002}',
        'TLCGet("queue") > 0',
    ],
)
def test_an_exit_is_neither_missed_nor_invented(condition: str, write) -> None:
    body = f'Next == x < 1100 /\\ x\' = x + 1\nStop == TLCSet("exit", {condition})'
    path = write(body, "CONSTRAINT Stop")
    expected, actual = (spectrace.check(path, engine=name) for name in ("python", "compiled"))
    assert (actual.verdict, actual.distinct_states) == (expected.verdict, expected.distinct_states)


@pytest.mark.parametrize("last", [5, 99])
@pytest.mark.parametrize("claim", ["[](x = 3 => [](x >= 3))", "<>(x = 20)"])
def test_an_exit_beside_a_temporal_property(claim: str, last: int, write) -> None:
    body = f'Next == x < 9 /\\ x\' = x + 1\nStop == TLCSet("exit", x = {last})\nClaim == {claim}'
    path = write(body, "CONSTRAINT Stop PROPERTY Claim")
    expected, actual = (spectrace.check(path, engine=name) for name in ("python", "compiled"))
    assert (actual.verdict, actual.stopped_by) == (expected.verdict, expected.stopped_by)
    assert actual.engine == "native" or actual.verdict == "violated"


def test_compiled_assumptions(write, monkeypatch: pytest.MonkeyPatch) -> None:
    def check(claim: str):
        assumption = rf"ASSUME PrintT(1) /\ \A a, b \in 1..9 : {claim}"
        return spectrace.check(write(f"Next == x' = x\n{assumption}"))

    monkeypatch.setattr(assumptions, "TRIAL_WORK", 20)
    with pytest.raises(AssumptionFails, match="is false"):
        check("a * b # 72")
    with pytest.raises(UndefinedAssumption, match="division by zero"):
        check(r"1 \div (a * b - 72) < 2")
    monkeypatch.delattr("spectrace.core.models.loading.tla._check_assumption")
    assert check("a * b # 71").printed == ["1"]
    assert not spectrace.simulate("Test.tla", traces=1).wrong


@pytest.mark.verdict
@pytest.mark.parametrize("seeds", [pytest.param(32, marks=pytest.mark.slow), long(400)])
def test_all_violations_of_random_specs(seeds: int) -> None:
    compared = 0
    expected = []

    def add(kind, formula, trace) -> None:
        expected.append((kind, formula, trace[0].state, tuple(trace[1:])))

    for seed in range(seeds):
        module, config = RandomTla(Random(seed)).spec()
        config += "INVARIANT Inv PROPERTY Steps" + " CHECK_DEADLOCK FALSE" * (seed % 3 > 0)
        evaluator = evaluator_for(module, config)
        expected.clear()
        search(evaluator, TlaSearchOptions(on_violation=add, depth_first=seed % 4 == 0))
        failures, _ = list_violations(evaluator, Limits(), seed % 4 == 0)
        actual = [(f.kind, f.formula, f.behaviour.initial, f.behaviour.steps) for f in failures]
        assert actual == expected, module + config
        compared += len(expected) > 1
    assert compared >= seeds // 8


def test_output_and_levels_with_continue(write, monkeypatch: pytest.MonkeyPatch) -> None:
    def run() -> list[str]:
        return [line for line in spectrace.tlc(["-continue", path]).lines() if " at " not in line]

    body = """Next == x < 6 /\\ x' \\in {x + 1, x + 2} /\\ PrintT(<<x, x'>>)
Inv == PrintT(x) /\\ TLCGet("level") # 3"""
    path = write(body, "INVARIANT Inv")
    expected = run()
    monkeypatch.setattr(tlc_search.Search, "_ends_soon", lambda *_: False)
    start = expected.index("Computing initial states...")
    assert run()[start:] == expected[start:] and "<<5, 7>>" in expected


def test_an_action_that_goes_on_after_its_translation_is_stale(tmp_path: Path) -> None:
    path = tmp_path / "Test.tla"
    path.write_text(module_text("(* --algorithm A { variable x = 0; { a: x := 1; b: x := 2 } } *)"))
    spectrace.tlc([path], translate=True)
    assert not spectrace.check(path).warnings
    path.write_text(path.read_text().replace("\nb ==", "\n     /\\ x = 0\n\nb =="))
    assert "they differ in a" in spectrace.check(path).warnings[0]


def test_a_compiled_assumption_with_registers(write, monkeypatch: pytest.MonkeyPatch) -> None:
    count = r"\A a, b \in 1..9 : TLCSet(1, TLCGet(1) + RandomElement({1}))"
    start = f"Next == x' = x\nASSUME TLCSet(1, 5)\nASSUME {count}\n"
    monkeypatch.setattr(assumptions, "TRIAL_WORK", 20)
    monkeypatch.delattr("spectrace.core.models.loading.tla._check_assumption")
    assert spectrace.check(write(f"{start}ASSUME PrintT(TLCGet(1))")).printed == ["86"]
    path = write(rf"{start}ASSUME \A a, b \in 1..12 : a * b # TLCGet(1) + 2")
    with pytest.raises(AssumptionFails) as failure:
        spectrace.check(path)
    assert "a * b = 88" in failure.value.hint
    monkeypatch.setattr("spectrace.core.models.loading.tla.REASON_WORK", 20)
    with pytest.raises(AssumptionFails) as failure:
        spectrace.check(path)
    assert "--engine python" in failure.value.hint


REGISTER_STEPS = [
    "TLCSet(1, Append(TLCGet(1), x))",
    r"TLCSet(1, TLCGet(1) \o <<{x}>>)",
    "TLCSet(2, Append(TLCGet(2), Len(TLCGet(1))))",
    "TLCSet(1, Append(TLCGet(1), TLCSet(1, <<>>)))",
    "TLCSet(2, Append(TLCGet(1), x))",
    "(Len(TLCGet(1)) > 3 => TLCSet(2, TLCGet(1)) /\\ TLCSet(1, <<Len(TLCGet(1 + (x % 2)))>>))",
    "(x % 5 = 4 => TLCSet(1, Tail(Append(TLCGet(1), 0))))",
    # The reference evaluator takes over, after the register has been set.
    "TLCSet(1, Append(TLCGet(1), 7)) /\\ x \\in {n \\in Nat : n >= 0} \\cup Int",
    'TLCSet(2, Append(TLCGet(2), TLCModelValue("m")))',
]


@pytest.mark.verdict
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in range(1, 9))]
)
def test_appending_to_registers(seed: int, write) -> None:
    effects = " /\\ ".join(Random(seed).choices(REGISTER_STEPS, k=4) + REGISTER_STEPS[:1])
    body = f"""ASSUME TLCSet(1, <<9>>) /\\ TLCSet(2, <<>>)
Next == x < 12 /\\ x' = x + 1 /\\ {effects}
Shown == PrintT(<<TLCGet(1), TLCGet(2)>>)"""
    path = write(body, "POSTCONDITION Shown")
    expected, actual = (spectrace.check(path, engine=name) for name in ("python", "compiled"))
    assert actual.printed == expected.printed and actual.verdict == "holds"


@pytest.mark.slow
def test_appending_takes_little_memory_and_is_saved(write) -> None:
    body = """ASSUME TLCSet(1, <<>>)
Next == x < 9000 /\\ x' = x + 1 /\\ TLCSet(1, Append(TLCGet(1), x)) /\\ Len(TLCGet(1)) > 0
Shown == PrintT(TLCGet(1) = [i \\in 1..9000 |-> i - 1])"""
    path = write(body, "POSTCONDITION Shown")
    assert spectrace.check(path, engine="compiled", max_memory=1 << 25).printed == ["TRUE"]
    body = body.replace("Len(TLCGet(1)) > 0", "TRUE")  # a register in a guard rules out saving
    path = write(body.replace("TLCGet(1) =", "TLCGet(1) #"))
    spectrace.check(path, save="saved", max_depth=50)
    assert spectrace.check(path, resume="saved").distinct_states == 9001


def draw_log(random: Random, size: int, kept: float) -> str:
    """Shuffled entries of three nodes, whose clocks may have a gap."""
    clocks = {node: {} for node in "pqr"}
    entries = []
    for _ in range(size):
        node, other = random.choices("pqr", k=2)
        clock = clocks[node]
        clock |= {k: max(n, clock.get(k, 0)) for k, n in clocks[other].items()}
        clock[node] = clock.get(node, 0) + 1
        fields = ", ".join(f"{k} |-> {n}" for k, n in clock.items())
        entries += [f'[node |-> "{node}", clock |-> [{fields}]]'] * (random.random() < kept)
    random.shuffle(entries)
    return f"<<{', '.join(entries)}>>"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_causal_orders(seed: int, write, always_advises, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(slowness, "MIN_SHARE", 1e-9)
    random = Random(seed)
    logs = [draw_log(random, random.randrange(9), 0.97) for _ in range(12)]
    body = f"""INSTANCE VectorClocks
Logs == <<{", ".join([draw_log(random, 300, 1), *logs])}>>
Order(log) == CausalOrder(log, LAMBDA e : e.clock, LAMBDA e : e.node, LAMBDA c : DOMAIN c)
Next == x[1] < Len(Logs) /\\ x' = <<x[1] + 1, Order(Logs[x[1] + 1])>>
Ends == x[1] < Len(Logs)"""
    path = write(body, "INVARIANT Ends", "<<0, <<>>>>")
    # The replay by the reference evaluator compares each order.
    expected, actual = (spectrace.check(path, engine=name) for name in ("python", "compiled"))
    assert (actual.verdict, actual.trace.states) == (expected.verdict, expected.trace.states)
    assert actual.verdict == "spec_fault" or "CausalOrder" not in actual.advice


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("test", ["TRUE", "TLCModelValue(ToString(x % 3)) # 1"])
def test_a_slow_audit_covers_the_same_states(test: str, write, monkeypatch) -> None:
    """It gets memos, unless these would save calls of the reference evaluator."""
    contexts = set()
    evaluate = audit.TlaEngine.evaluate

    def note_context(engine, *arguments):
        contexts.add(engine._context)
        return evaluate(engine, *arguments)

    monkeypatch.setattr(audit.TlaEngine, "evaluate", note_context)
    body = f"Next == x' = (x + 1) % 3000\nInv == {test} /\\ \\E n \\in 0..9 : x % 10 = n"
    audits = []
    for factor, has_memos in ((1e9, False), (0, test == "TRUE")):
        contexts.clear()
        monkeypatch.setattr(audit, "NO_MEMO_FACTOR", factor)
        audits.append(spectrace.check(write(body, "INVARIANT Inv"), engine="compiled").audit)
        assert {context.words[h.MEMO_END] > h.MEMOS for context in contexts} == {has_memos}
    assert audits[0] == audits[1] and audits[0].rechecked


@pytest.mark.slow
def test_a_recursion_over_filters_takes_polynomial_work() -> None:
    module = module_text(r"""
VARIABLE x
Closure[k \in 0..20] ==
    IF k = 0 THEN {<<n, n + 1>> : n \in 1..19}
    ELSE LET known == Closure[k - 1]
         IN known \cup {p \in (1..20) \X (1..20) : <<p[1], k>> \in known /\ <<k, p[2]>> \in known}
Init == x = Cardinality(Closure[20])
Next == UNCHANGED x
""")
    with Meter(20 * 20**3).running():
        assert list(evaluator_for(module, "INIT Init NEXT Next").initial_states()) == [(190,)]


def test_the_next_value_of_an_unchanged_expression_is_shown_with_a_prime(cli, write) -> None:
    path = write("Next == x' = x + 1\nSame == [][UNCHANGED (x \\div 2)]_x", "PROPERTY Same")
    assert "(x \\div 2)' = 1, x \\div 2 = 0" in " ".join(cli("check", path).out.split())


@pytest.mark.parametrize(
    "use",
    [
        "F(1, G) = 6",
        "F(0, G) = 6",
        "(IF G = G THEN <<1>> ELSE <<>>)[1] = 1",
        "<<G>>[1] # <<>>",
        "[g |-> G].g = G",
    ],
)
def test_an_undefined_point_fails_wherever_it_is_needed(use: str, write) -> None:
    body = (
        "RECURSIVE F(_, _)\nF(n, f) == IF n < 2 THEN f[n] ELSE F(n - 1, f)\n"
        f"G == [i \\in 0..2 |-> 6 \\div (i + x)]\nNext == x' = x\nInv == {use}"
    )
    result = spectrace.check(write(body, "INVARIANT Inv"), engine="python")
    assert result.verdict == ("holds" if "F(1" in use else "spec_fault")
