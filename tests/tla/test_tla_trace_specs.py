"""What trace specs and CI jobs use: depth-first search, `_PERIODIC`, and Apalache's modules."""

from __future__ import annotations

import json
import random
from pathlib import Path

import pytest
import random_graph
from random_tla import RandomTla
from tla_text import file_name, module_text

import spectrace
from spectrace.core.base.errors import AssumptionFails, SpecErrors, UsageError
from spectrace.core.base.exits import Exit
from spectrace.core.checking.tla import periodic
from spectrace.core.engines.native.searching import running
from spectrace.core.engines.python import tla as reference

# The log has only the parity of a counter, which grows by 1 to 4 in each step.
TRACE_SPEC = r"""
VARIABLES count, line
Log == ndJsonDeserialize(IOEnv.LOG)
ASSUME TLCSet(0, 0)
Init == count = 0 /\ line = 1
Next == /\ line <= Len(Log)
        /\ count' \in count + 1 .. count + 4
        /\ count' % 2 = Log[line].parity
        /\ line' = line + 1
        /\ TLCSet(0, IF line > TLCGet(0) THEN line ELSE TLCGet(0))
Spec == Init /\ [][Next]_<<count, line>>
Stop == line = Len(Log) => TLCSet("exit", TRUE)
Matched == [](line <= Len(Log) => [](TLCGet("queue") > 0 \/ line > Len(Log)))
Unambiguous == [](line <= Len(Log) => [](TLCGet("queue") = 1 \/ line > Len(Log)))
Reached == TLCGet(0) = Len(Log)
Deep == TLCGet("stats").diameter = Len(Log) + 1
"""
TRACE_MODULES = "Integers, Sequences, TLC, Json, IOUtils"
COUNTER = r"""
VARIABLE n
Init == n = 0
Next == n' = n + 1
Ends == TLCSet("exit", TLCGet("distinct") > 5 \/ TLCGet("config").mode = "simulate")
Fails == TLCGet("duration") < 0
Undefined == TLCGet(9)
Prints == Print(TLCGet("generated") > 0, 7)
Small == n < 50
"""


def write(folder: Path, module: str, config: str) -> Path:
    path = folder / file_name(module)
    path.write_text(module, encoding="utf-8")
    path.with_suffix(".cfg").write_text(config, encoding="utf-8")
    return path


# ── depth first ──


def list_expansions(graph: random_graph.RandomGraph) -> list[str]:
    stack = list(graph.initial)
    levels = dict.fromkeys(stack, 1)
    lines = []
    while stack:
        node = stack.pop()
        lines.append(f"<<{node}, {levels[node]}, {len(stack)}, {max(levels.values())}>>")
        found = [target for target in graph.targets[node] if target not in levels]
        levels |= dict.fromkeys(found, levels[node] + 1)
        stack += found
        if graph.goal in graph.targets[node]:
            break
    return lines


@pytest.mark.slow
def test_states_are_expanded_in_the_order_of_a_stack(tmp_path: Path) -> None:
    for graph in map(random_graph.RandomGraph.draw, range(15)):
        path = write(tmp_path, graph.format_module(), random_graph.CONFIG)
        assert spectrace.check(path, depth_first=True).printed == list_expansions(graph)


@pytest.mark.verdict
@pytest.mark.slow
def test_the_order_changes_neither_verdicts_nor_counts(tmp_path: Path) -> None:
    generator = RandomTla(random.Random(0))
    complete = 0
    for _ in range(25):
        module, config = generator.spec()
        path = write(tmp_path, module, config)
        wide = spectrace.check(path, engine="python", max_states=300)
        deep = spectrace.check(path, depth_first=True, max_states=300)
        if "VIEW" not in config and "holds" in (wide.verdict, deep.verdict):
            complete += 1
            assert wide.verdict == deep.verdict
            assert wide.distinct_states == deep.distinct_states
            assert wide.generated_states == deep.generated_states
    assert complete >= 3


@pytest.mark.verdict
@pytest.mark.slow
def test_temporal_properties_have_the_verdicts_of_a_breadth_first_search(tmp_path: Path) -> None:
    verdicts = set()
    for graph in map(random_graph.RandomGraph.draw, range(12)):
        fair = (
            "Fair == Spec /\\ WF_node(node' \\in Targets[node])\nLive == []<>(node % 4 # 0)\n===="
        )
        module = graph.format_module().replace("====", fair)
        path = write(tmp_path, module, "SPECIFICATION Fair PROPERTY Live CHECK_DEADLOCK FALSE")
        verdict = spectrace.check(path, depth_first=True).verdict
        assert verdict == spectrace.check(path, engine="python").verdict
        verdicts.add(verdict)
    assert verdicts == {"holds", "violated"}


@pytest.mark.parametrize(
    ("criterion", "code"),
    [("PROPERTY Matched", 13), ("POSTCONDITION Reached", 10), ("POSTCONDITION Deep", 10)],
)
def test_a_trace_spec_stops_at_the_first_match(
    criterion: str, code: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config = f"SPECIFICATION Spec ACTION_CONSTRAINT Stop CHECK_DEADLOCK FALSE {criterion}"
    path = write(tmp_path, module_text(TRACE_SPEC, TRACE_MODULES), config)
    monkeypatch.setenv("LOG", str(tmp_path / "log.ndjson"))

    def validate(parities: list[int]) -> spectrace.Result:
        lines = [json.dumps({"parity": parity}) for parity in parities]
        (tmp_path / "log.ndjson").write_text("\n".join(lines))
        return spectrace.check(path, depth_first=True)

    matched = validate([1, 0] * 20)
    assert (matched.verdict, matched.stopped_by, matched.distinct_states) == ("unknown", "exit", 81)
    assert "to depth" not in str(matched)
    assert validate([1, 0, 1, 2, 0]).exit == code


def test_temporal_properties_are_checked_after_an_exit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config = "SPECIFICATION Spec ACTION_CONSTRAINT Stop PROPERTY Unambiguous"
    path = write(tmp_path, module_text(TRACE_SPEC, TRACE_MODULES), config)
    (tmp_path / "log.ndjson").write_text('{"parity": 1}\n' * 3)
    monkeypatch.setenv("LOG", str(tmp_path / "log.ndjson"))
    assert spectrace.check(path, depth_first=True).property == "Unambiguous"


def test_tlcs_property_selects_the_order(tmp_path: Path) -> None:
    graph = random_graph.RandomGraph([1, 2], {1: [3], 2: [4], 3: [], 4: []}, goal=0)
    path = write(tmp_path, graph.format_module(), random_graph.CONFIG)

    def list_nodes(queue: str) -> list[str]:
        run = spectrace.tlc([f"-Dtlc2.tool.queue.IStateQueue={queue}", path])
        return [line[2] for line in run.lines() if line.startswith("<<")]

    assert list_nodes("StateDeque") == list("2413")
    assert list_nodes("MemStateQueue") == list("1234")
    assert spectrace.tlc(["-Dtlc2.tool.queue.IStateQueue=Deque", path]).exit == Exit.USAGE


def test_a_counterexample_is_not_called_shortest(tmp_path: Path) -> None:
    body = "VARIABLE n\nInit == n = 0\nNext == n' \\in {n - 1, n + 1}\nInv == n \\in -1..5"
    path = write(tmp_path, module_text(body), "INIT Init NEXT Next INVARIANT Inv")
    result = spectrace.check(path, depth_first=True)
    assert len(result.trace) > len(spectrace.check(path).trace)
    assert "not known to be shortest" in str(result)


def test_depth_first_needs_tla_and_is_not_saved(tmp_path: Path) -> None:
    path = write(tmp_path, module_text(COUNTER), "INIT Init NEXT Next")
    with pytest.raises(UsageError, match="only for TLA"):
        spectrace.check("two_phase_commit", depth_first=True)
    with pytest.raises(UsageError, match="--save"):
        spectrace.check(path, depth_first=True, save=tmp_path / "saved")


# ── where a log cannot be followed ──

IDIOMS = r"""
Unfinished == line <= Len(Log)
Goes == Unfinished => ENABLED Next
Ends == <>(line > Len(Log))
Fair == Spec /\ WF_line(Next)
Free == line <= Len(Log) /\ count' \in count + 1 .. count + 4 /\ line' = line + 1
Logged == count' % 2 = Log[line].parity
"""
LENIENT = "CHECK_DEADLOCK FALSE SPECIFICATION"


@pytest.mark.parametrize(
    ("config", "engine"),
    [
        ("SPECIFICATION Spec", "python"),
        (f"{LENIENT} Spec POSTCONDITION Deep", "python"),
        (f"{LENIENT} Spec PROPERTY Matched", "python"),
        (f"{LENIENT} Fair PROPERTY Ends", "python"),
        (f"{LENIENT} Spec INVARIANT Unfinished", "python"),
        (f"{LENIENT} Spec INVARIANT Goes", "python"),
        ("INIT Init NEXT Free ACTION_CONSTRAINT Logged POSTCONDITION Deep", "python"),
        pytest.param(f"{LENIENT} Spec POSTCONDITION Reached", "compiled", marks=pytest.mark.slow),
    ],
)
def test_the_deepest_state_is_explained(
    config: str, engine: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = write(tmp_path, module_text(TRACE_SPEC + IDIOMS, TRACE_MODULES), config)
    log = tmp_path / "log.ndjson"
    monkeypatch.setenv("LOG", str(log))
    log.write_text('{"parity": 1}\n' * 12 + '{"parity": 2}\n')
    report = str(spectrace.check(path, engine=engine))
    assert "entry 13 of 13 in the log: [parity |-> 2]" in report
    assert "`count' % 2 = Log[line].parity` is false" in report
    assert len(report.splitlines()) < 20
    log.write_text('{"parity": 1}\n' * 2)
    assert "deepest state" not in str(spectrace.check(path, engine="python"))


# ── _PERIODIC ──


@pytest.fixture
def always_due(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(periodic, "FIRST_SECONDS", 0)
    monkeypatch.setattr(periodic, "INTERVAL_SECONDS", 0)
    monkeypatch.setattr(reference, "_PROGRESS_SECONDS", 0)
    monkeypatch.setattr(running, "PROGRESS_SECONDS", 0)


def write_counter(folder: Path, formula: str) -> Path:
    return write(folder, module_text(COUNTER), f"INIT Init NEXT Next _PERIODIC {formula}")


@pytest.mark.usefixtures("always_due")
@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_a_periodic_formula_ends_an_endless_search(engine: str, tmp_path: Path) -> None:
    result = spectrace.check(write_counter(tmp_path, "Ends"), engine=engine)
    assert (result.verdict, result.stopped_by) == ("unknown", "exit")
    assert result.distinct_states > 5
    for formula, code in (("Fails", Exit.ASSUMPTION), ("Undefined", Exit.FAULT)):
        with pytest.raises(AssumptionFails, match=f"_PERIODIC formula {formula}") as raised:
            spectrace.check(write_counter(tmp_path, formula), engine=engine)
        assert raised.value.exit == code


@pytest.mark.usefixtures("always_due")
def test_a_periodic_formula_may_have_any_value(tmp_path: Path) -> None:
    result = spectrace.check(write_counter(tmp_path, "Prints CONSTRAINT Small"), engine="python")
    assert result.verdict == "holds"
    assert set(result.printed) == {"TRUE  7"}


@pytest.mark.usefixtures("always_due")
def test_a_periodic_formula_ends_walks(tmp_path: Path) -> None:
    assert len(spectrace.simulate(write_counter(tmp_path, "Ends")).traces) == 1
    with pytest.raises(AssumptionFails, match="is false"):
        spectrace.simulate(write_counter(tmp_path, "Fails"))


def test_a_short_search_does_not_evaluate_a_periodic_formula(tmp_path: Path) -> None:
    assert spectrace.check(write_counter(tmp_path, "Fails CONSTRAINT Small")).verdict == "holds"
    with pytest.raises(SpecErrors, match="_PERIODIC `Small`"):
        spectrace.check(write_counter(tmp_path, "Small"))


@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_an_interval_is_shown_by_its_bounds(engine: str, tmp_path: Path) -> None:
    body = COUNTER + 'Range == 1..n\nUnseen == ToString(Range) # "1..3"'
    path = write(
        tmp_path, module_text(body), "INIT Init NEXT Next CONSTRAINT Small INVARIANT Unseen"
    )
    assert len(spectrace.check(path, engine=engine).trace) == 3


# ── Apalache ──


def test_the_claims_about_apalaches_operators_hold(tmp_path: Path) -> None:
    claims = (Path(__file__).parent / "claims" / "ApalacheOperators.tla").read_text()
    assert spectrace.check(write(tmp_path, claims, r"\* not_checked: states")).verdict == "holds"


@pytest.mark.parametrize("engine", ["python", pytest.param("compiled", marks=pytest.mark.slow)])
def test_a_spec_assigns_and_folds_with_apalaches_operators(engine: str, tmp_path: Path) -> None:
    body = r"""
VARIABLES seen, last
Init == seen := {} /\ last := None
Next == \E n \in 1..4 : seen' := seen \cup {n} /\ last' := Some(n)
Sum == ApaFoldSet(LAMBDA total, n : total + n, 0, seen)
Inv == Sum >= OptionGetOrElse(last, 0) /\ OptionToSet(last) \subseteq seen
"""
    module = module_text(body, "Integers, Option")
    path = write(tmp_path, module, "INIT Init NEXT Next INVARIANT Inv")
    result = spectrace.check(path, engine=engine)
    assert (result.verdict, result.distinct_states) == ("holds", 1 + 4 * 2**3)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "config",
    [
        "NEXT Next CONSTRAINT Stop INVARIANT Small",
        "NEXT Next INVARIANT Stop Small",
        "NEXT Next CONSTRAINT Stop INVARIANT Smaller",
        "NEXT Stuck",
    ],
)
def test_machine_code_ends_where_the_spec_asks(tmp_path: Path, config: str) -> None:
    body = r"""VARIABLE n
Init == n = 0
Next == n' = n + 1
Stop == TLCSet("exit", n = 20)
Stuck == Stop /\ n < 20 /\ Next
Small == n <= 20
Smaller == n < 20
Deep == TLCGet("stats").diameter = 21"""
    path = write(tmp_path, module_text(body), f"INIT Init {config} POSTCONDITION Deep")
    expected, found = (spectrace.check(path, engine=name) for name in ("python", "compiled"))
    for field in ("verdict", "stopped_by", "distinct_states", "generated_states"):
        assert getattr(found, field) == getattr(expected, field)
    assert (found.engine == "native") == config.endswith("Small")
