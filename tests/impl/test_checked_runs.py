"""What a run tries and checks, simulated or real, and that `validate` agrees with it."""

import json
import random
import shutil
from pathlib import Path

import pytest
from fuzz.focus import draw_focus
from fuzz.generator import generate
from fuzz.product import Workspace
from judgements import ANY_GAP, passes_despite
from tiers import chunks

import spectrace
from spectrace.cli import run
from spectrace_impl.runtime.cluster import ClusterOptions, Supervisor, run_cluster
from spectrace_impl.runtime.plan import make_plan

DRAWN = """protocol drawn
param top: int = 1000000000
record Pair(low: 0..top, high: 0..top)
single process P
    var n: 0..top = 500
    var steps: 0..20 = 0
    action Go({parameter})
        require steps < 20
        {body}
        steps += 1
invariant Short: {invariant}
"""
PASSING = """protocol passing
type Node = 0..1
message Token
process Node
    durable has: bool = self == 0
    durable rounds: 0..{most} = 0
    action Pass
        require has and rounds < 3
        has := {kept}
        rounds += 1
        send Token to 1 - self
    on Token
        has := true
invariant One: not (has[0] and has[1])
"""
LOCAL_READS = """object = "counter"
requests.add = { action = "Add" }
requests.read = { reply = { value = "total()" } }
timers.Gossip = "1000s"
"""


def write(folder, text, **parts):
    path = folder / f"{text.split()[1]}.spec"
    path.write_text(text.format(**parts))
    return path


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "parameter, body, invariant",
    [
        ("b: 0..top", "require b > n and b % 7 == 0\n        n := b", "steps < 20 or n > 5000"),
        ("b: 0..top", "require b == 3 * n + 12345", "steps == 0"),
        ("b: 0..top", "require b - 7000 == n", "steps == 0"),
        ("b: 0..top", "n := b", "n < top // 2"),
        ("b: (0..top)?", "require b > n", "steps == 0"),
        ("p: Pair", "require p.low > n and p.high > p.low", "steps == 0"),
        ("a: 0..top, b: 0..top, c: 0..top", "require a > n and b > a and c > b", "steps == 0"),
        ("p: Pair", "require p in {Pair(n, 7), Pair(123456, n)}", "steps == 0"),
        ("s: set[0..9]", "require len(s) > 6", "steps == 0"),
        ("a: bool", "choose b in 0..200\n        n := b", "n == 500 or n < 50"),
    ],
)
def test_values_are_drawn_from_large_types(parameter, body, invariant, tmp_path):
    spec = write(tmp_path, DRAWN, parameter=parameter, body=body, invariant=invariant)
    results = (spectrace.run(spec, duration=5, seed=seed, explore=0) for seed in range(4))
    assert "Short" in (result.property for result in results)


def test_an_action_that_was_not_tried_in_every_way_is_listed(tmp_path):
    body = "require (b * 7919) % 1000003 == 12"
    spec = write(tmp_path, DRAWN, parameter="b: 0..top", body=body, invariant="true")
    (entry,) = spectrace.run(spec, duration=0.5, explore=0).not_checked
    assert (entry.subject, entry.is_excused) == ("Go", False) and "drawn for `b`" in entry.reason
    assert "timer" in spectrace.run(spec, duration=0.01, explore=0).not_checked[0].reason
    assert spectrace.run(spec, duration=0.5, not_checked=["Go"], explore=0).not_checked[0].intended


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("top, reason", [(100_000, "too many"), (1000, "only some states")])
def test_a_property_over_many_pairs_does_not_stall_a_run(top, reason, tmp_path):
    invariant = "forall x, y: 0..top. x * y >= -n"
    spec = write(tmp_path, DRAWN, parameter="a: bool", body="n += 1", invariant=invariant)
    (entry,) = spectrace.run(spec, sizes={"top": top}, duration=1, explore=0).not_checked
    assert entry.subject == "Short" and reason in entry.reason


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    "kept, most, verdict, code",
    [("false", 3, "ran", 0), ("true", 3, "violated", 12), ("false", 1, "spec_fault", 75)],
)
def test_a_real_run_is_checked_from_its_records(kept, most, verdict, code, tmp_path, capsys):
    spec = write(tmp_path, PASSING, kept=kept, most=most)
    record = tmp_path / "merged.json"
    argv = ["run", str(spec), "--data", str(tmp_path / "data"), "--record", str(record), "--json"]
    for _ in range(30):  # the cluster goes on where it has stopped
        found = run([*argv, "--duration", "1s", "--strict"])
        answer = json.loads(capsys.readouterr().out)
        if found or record.read_text().count('"action":"Pass"') == 6:
            break
    assert (found, answer["verdict"], answer["not_checked"]) == (code, verdict, [])
    assert spectrace.validate(spec, record).verdict == ("reject" if code else "accept")
    if verdict == "violated":
        assert answer["property"] == "One" and answer["place"].endswith("passing.spec:14")
        assert answer["trace"][-1]["action"] == "on Token"
        apart = spectrace.validate(spec, sorted((tmp_path / "data").glob("*.ndjson")))
        assert apart.data()["diagnosis"]["property"] == "One"
        assert run([*argv[:4], "--duration", "0.1s", "--no-record", "--strict"]) == 20
        assert "property One" in capsys.readouterr().out


def is_unsafe(result):
    """A hang shows only after the record ends, so `validate` accepts that."""
    return not passes_despite(result, ANY_GAP) and result.exit not in (11, 13)


def check_random_spec(seed, folder):
    """Returns the verdict of the run; None if the spec is no cluster."""
    rng = random.Random(seed)
    workspace = Workspace(folder / str(seed))
    record = folder / "record.ndjson"
    try:
        path = workspace.write(generate(rng, draw_focus(rng), workspace).render(frozenset()))
        result = spectrace.run(
            path, seed=seed, duration=2, faults="delay", record=record, explore=0
        )
    except spectrace.SpecErrors, spectrace.BindError, spectrace.UsageError:
        return None
    assert result.verdict != "diverged", str(result)
    validated = spectrace.validate(path, record)
    assert passes_despite(validated, ANY_GAP) != is_unsafe(result), (str(result), str(validated))
    if result.property and is_unsafe(result):
        assert validated.data()["diagnosis"]["property"] == result.property
    faults = "crash=0.3,partition=1,loss,duplicate,torn,delay"
    result = spectrace.run(path, seed=seed, duration=2, faults=faults, record=record, explore=0)
    assert result.verdict != "diverged", str(result)
    validated = spectrace.validate(path, record)
    assert passes_despite(validated, ANY_GAP) != is_unsafe(result), str(result)
    return result.verdict


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(6))
def test_random_specs(chunk, tmp_path):
    verdicts = []
    for seed in range(chunk * 20, chunk * 20 + 20):
        print("seed", seed)
        verdicts.append(check_random_spec(seed, tmp_path))
    print(verdicts)
    assert {"nothing_found", "violated"} <= set(verdicts)


def test_frequent_changes_of_the_leader_are_summed_up(tmp_path):
    lines = []
    plan = make_plan(spectrace.load(write(tmp_path, PASSING, kept="false", most=3)), None, None)
    supervisor = Supervisor(tmp_path, plan, lines.append)
    for n in range(500):
        supervisor.reports.put(("Node-1", None, {"leads": n % 2 == 1}))
        supervisor._handle_next_report(None)
    supervisor._end_period(0.0)
    assert lines[10:] == ["after 490 more such changes, Node-1 leads"]


@pytest.mark.slow
def test_the_history_of_a_real_run_is_checked(tmp_path):
    spec = Path(shutil.copy(Path(__file__).parent / "own" / "tally.spec", tmp_path))
    spec.with_suffix(".run.toml").write_text(LOCAL_READS)
    options = ClusterOptions(spec=str(spec), data=tmp_path / "data", check=True)
    up = []

    def call_when_up(line):
        up.append(line)
        if len(up) == 2:
            with spectrace.Client(options.data, node="Replica1", timeout=60) as client:
                client.call("add", 1)
            with spectrace.Client(options.data, node="Replica2", timeout=60) as client:
                assert client.call("read") == 0
            raise KeyboardInterrupt

    plan = make_plan(spectrace.load(spec), None, None)
    summary = run_cluster(plan, options, call_when_up)
    assert (summary.exit, summary.check.property) == (12, "Linearizable")
    assert [step.action for step in summary.check.trace.steps] == ["Add"]
    validated = spectrace.validate(spec, sorted(options.data.glob("*.ndjson")))
    assert validated.data()["diagnosis"]["line"]["event"] == "return"
