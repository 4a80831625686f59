"""Results of library functions: they share one interface, match the command's text and JSON, and
use the printed names.
"""

from __future__ import annotations

import copy
import inspect
import json
import pickle
import re
import signal
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from called import HERE, REPO

import spectrace
from spectrace.cli import run as command_line
from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.checking.testing import load_tests, run_case
from spectrace.core.models.loading.tla_options import LoadOptions
from spectrace.distributed.serialization import deserialize, serialize

SPECS = HERE / "specs"
LOCK = SPECS / "lock.spec"
COMMIT = REPO / "traces" / "two_phase_commit" / "accepted" / "commit.ndjson"
PAIR = """protocol pair
sort Node
type Pair = (Node, Node)
var told: map Pair -> bool = {_p: false for _p in Pair}
action Tell(a: Node, b: Node)
    require a != b
    told[(a, b)] := true
invariant Silent: forall a: Node, b: Node. not told[(a, b)]
instance two: Node = {ann, ben}
"""
COPY = """protocol copy
param n: int
var a: bool = false
var b: bool = false
action Copy
    b := a
action Back
    a := b
invariant Unset: not b
scenario Once
    Copy
instance one: n = 1
"""

REQUESTS: dict[str, tuple[Callable[[], spectrace.CommandResult], str]] = {
    "check": (lambda: spectrace.check(LOCK, "careless"), f"check {LOCK} -i careless"),
    "prove": (
        lambda: spectrace.prove("two_phase_commit", sizes={"RM": 2}),
        "prove two_phase_commit -D RM=2",
    ),
    "prove --show epr": (
        lambda: spectrace.prove("lock_server", unbounded=True, show="epr"),
        "prove lock_server --unbounded --show epr",
    ),
    "simulate": (
        lambda: spectrace.simulate(LOCK, traces=3, seed=1),
        f"simulate {LOCK} --traces 3 --seed 1",
    ),
    "validate": (
        lambda: spectrace.validate("two_phase_commit", COMMIT),
        f"validate two_phase_commit {COMMIT}",
    ),
    "mutate": (
        lambda: spectrace.mutate("two_phase_commit", COMMIT, limit=5, jobs=1),
        f"mutate two_phase_commit {COMMIT} --limit 5 --jobs 1",
    ),
    "linearizable": (
        lambda: spectrace.linearizable(REPO / "traces" / "register" / "stale_read.ndjson"),
        f"linearizable {REPO / 'traces' / 'register' / 'stale_read.ndjson'}",
    ),
    "run": (
        lambda: spectrace.run("raft", duration=1, faults={"loss": 0.1}),
        "run raft --simulate --duration 1s --faults loss=0.1",
    ),
}


def without_times(text: str) -> list[str]:
    """The lines that have no times in them."""
    return [
        line.rstrip()
        for line in text.splitlines()
        if line.strip() and not re.search(r"\d (s|min)\b", line)
    ]


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", REQUESTS)
def test_a_result_matches_the_output_of_the_command(
    name: str, capsys: pytest.CaptureFixture[str]
) -> None:
    ask, line = REQUESTS[name]
    answer = ask()
    assert isinstance(answer, spectrace.CommandResult) and isinstance(answer.verdict, str)
    assert answer.exit == command_line(line.split())
    assert str(answer) == "\n".join(answer.lines())
    assert without_times(str(answer)) == without_times(capsys.readouterr().out) != []
    command_line([*line.split(), "--json"])
    printed = json.loads(capsys.readouterr().out)
    assert answer.data().keys() == printed.keys()
    assert answer.data()["verdict"] == answer.verdict


def test_the_data_has_the_verdict() -> None:
    for answer in (
        spectrace.mutate("two_phase_commit", COMMIT, limit=1, jobs=1),
        spectrace.unused(LOCK, time_limit=0),
    ):
        assert answer.data()["verdict"] == answer.verdict == "done"


def test_a_simulation_has_a_trace_and_a_result_with_its_text() -> None:
    walks = spectrace.simulate(LOCK, "careless", seed=1, engine="python")
    assert walks.trace is walks.result.trace is not None
    assert (
        walks.result.lines() == walks.lines()
        and walks.result.data()["trace"] == walks.data()["trace"]
    )


@pytest.fixture
def copy_spec(tmp_path: Path) -> Path:
    """A spec that holds, but is not inductive."""
    (tmp_path / "copy.spec").write_text(COPY)
    return tmp_path / "copy.spec"


@pytest.mark.slow
def test_proofs_have_diagrams(copy_spec: Path) -> None:
    step = spectrace.prove(copy_spec, jobs=1, unbounded=False)
    bounded = spectrace.prove(LOCK, method="bmc", depth=0)
    assert (
        step.verdict == "not_inductive"
        and step.pictured()
        and "b: false → true" in step.draw("mermaid")
    )
    assert bounded.exhaustive is bounded.data()["exhaustive"] is False
    assert not bounded.pictured() and "no counterexample" in bounded.html()


@pytest.mark.parametrize("limit", [TimeLimitExceeded, MemoryLimitExceeded])
@pytest.mark.parametrize(
    "where",
    [
        "core.engines.reduction.explore.build_reduction",
        "core.models.spec.scenarios.check_scenarios",
    ],
)
def test_a_limit_outside_the_search_does_not_raise(
    where: str, limit: Any, copy_spec: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(f"spectrace.{where}", Mock(side_effect=limit))
    options = {"reduce": True} if "reduction" in where else {"engine": "python"}
    result = spectrace.check(copy_spec, **options)
    assert (result.verdict, result.exit, result.data()["stopped_by"]) == ("unknown", 20, limit.kind)


def test_every_function_is_annotated() -> None:
    """No annotation is missing or `Any`, so that editors show useful types."""
    for name in spectrace.__all__:
        function = getattr(spectrace, name)
        if inspect.isfunction(function):
            signature = inspect.signature(function)
            written = [
                signature.return_annotation,
                *(p.annotation for p in signature.parameters.values()),
            ]
            assert not [
                a for a in written if a is inspect.Parameter.empty or "Any" in re.findall(r"\w+", a)
            ], name


def test_names_are_those_that_are_printed(tmp_path: Path) -> None:
    trace = spectrace.check(LOCK, "careless").trace
    assert trace is not None
    phase = trace[-1].state["phase"]
    assert (
        phase["alice"] == phase.get("alice") == phase["Client1"] == "holding" and "alice" in phase
    )
    assert "carol" not in phase and phase.get("carol", "nobody") == "nobody"
    assert {str(who): what for who, what in phase.items()} == {"alice": "holding", "bob": "holding"}
    assert str(trace[0].chosen["self"]) in ("alice", "bob") and "#" not in repr(trace)
    (tmp_path / "pair.spec").write_text(PAIR)
    (step,) = spectrace.check(tmp_path / "pair.spec").trace or ()
    pair = tuple(map(str, step.chosen.values()))
    assert (
        step.state["told"][pair] is True
        and pair in step.state["told"]
        and ("ann", "ann") in step.state["told"]
    )


@pytest.mark.parametrize("engine", ["native", "python"])
def test_a_trace_may_have_no_steps(engine: str) -> None:
    result = spectrace.check(SPECS / "lock.spec", engine=engine, max_states=1)
    assert result.verdict == "unknown" and not result.exhaustive and result.trace is None
    trace = next(iter(spectrace.simulate(LOCK, traces=1, depth=0).traces))
    assert len(trace) == 0 and trace.states == [trace.initial]


def test_a_result_can_be_copied_and_pickled() -> None:
    result = spectrace.check(LOCK, "careless")
    for other in (pickle.loads(pickle.dumps(result)), copy.deepcopy(result)):
        assert str(other) == str(result) and other.trace[-1].state["phase"]["bob"] == "holding"


@pytest.mark.slow
def test_limits_work_in_a_thread_and_restore_signal_handlers() -> None:
    """Limits use signals only in the main thread."""
    signals = (signal.SIGINT, signal.SIGALRM, signal.SIGVTALRM)
    before = [signal.getsignal(s) for s in signals]
    result = []

    def work() -> None:
        result.append(spectrace.check(LOCK, time_limit=60, max_memory=10**9).verdict)
        result.append(spectrace.simulate(LOCK, traces=2, time_limit=60).verdict)
        result.append(spectrace.prove("two_phase_commit", time_limit=60).verdict)
        result.append(spectrace.validate("two_phase_commit", COMMIT, time_limit=60).verdict)

    thread = threading.Thread(target=work)
    thread.start()
    thread.join()
    threaded = result
    result = []
    work()
    assert threaded == result == ["holds", "nothing_found", "holds", "accept"]
    assert before == [signal.getsignal(s) for s in signals]


def test_a_spec_and_an_instance_are_shown_in_a_line() -> None:
    """Notebooks print the repr of the last value of a cell."""
    assert repr(spectrace.load(LOCK)) == "<Model lock with the instances two, careless>"
    assert (
        repr(spectrace.bind(LOCK, sizes={"Client": 3}))
        == "<Instance two of lock: Client = 3, careful = True>"
    )


def test_walks_are_like_a_list() -> None:
    """Walks are built on access, but can be copied, pickled and concatenated."""
    walks = spectrace.simulate("two_phase_commit", traces=3, depth=5, seed=1)
    for other in (pickle.loads(pickle.dumps(walks)), copy.deepcopy(walks)):
        assert (
            isinstance(other.traces, list)
            and other.traces == walks.traces
            and str(other) == str(walks)
        )
    listed = list(walks.traces)
    last = [walks.traces[-1]]
    assert (
        walks.traces + last == listed + last
        and last + walks.traces == last + listed
        and walks.traces[-2:] == listed[1:]
    )


def test_a_path_can_be_sent_to_a_cluster() -> None:
    """A sweep sends that of a TLA+ module."""
    assert deserialize(serialize(Path("Lock.tla"))) == Path("Lock.tla")


def test_a_test_can_be_sent_to_a_cluster() -> None:
    tests = load_tests("die_hard", spectrace.Limits(), LoadOptions())
    assert run_case(deserialize(serialize(tests))[1]).found == "violates Solved"
