"""`run --simulate` agrees with `check` on the shipped specs, the cookbook and the designs.

The faults only delay messages, so every failure of the exploration is one of the instance.
With `-m long -k share -s`, this prints how many flaws a simulation shows.
"""

from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from code_blocks import apply_diff, read_blocks
from tiers import long

import spectrace
from spectrace_impl.local_instance import find_obstacles

ROOT = Path(__file__).parents[2]
FAULTS = "partition,loss,duplicate"
FILES = sorted([*ROOT.glob("specs/*/*.spec"), *ROOT.glob("benchmarks/designs/*.spec")])
FILES += sorted(ROOT.glob("docs/how-to/cookbook/*.md"))
FLAWED_IF_LARGER = {("article_zab", "one_time")}  # as its instance `two_times` shows
# Their flaws need servers that fail for good or are suspected, which their settings switch off.
SWITCHED_OFF = ("chain_replication", "primary_backup", "three_phase_commit")
# The settings end these hangs: by a stated timer, by a random one, or by lifting a limit.
CURED = {
    "lock_queue": "never_released any_order",
    "lock_server": "paused",
    "paxos_commit": "no_leader",
    "raft": "no_new_entry",
    "raft_prevote": "restarting",
    "ricart_agrawala": "never_left",
    "two_phase_commit": "coordinator_stops",
    "viewstamped_replication": "primary_stops",
    "zab": "interrupted",
}
MISSED = {
    "safety": [
        "paxos_commit -i commits_freely",
        "tendermint -i amnesia",
        "two_phase_commit -i hasty",
        "viewstamped_replication -i forgotten_view",
    ],
    "hang": [],
}
# For each protocol, its first instance, one with crashes, and one with liveness.
CORRECT = {
    "raft": ("small", "crash", "commits"),
    "paxos": ("small", "acceptor_crash", "retries"),
    "zab": ("small", "crash", "delivers"),
}


def list_models(file: Path) -> Iterator[spectrace.Model]:
    if file.suffix == ".spec":
        yield spectrace.load(file)
        return
    texts = {}
    for block in read_blocks(file):
        name = block.title or f"{block.spec_name}.spec"
        if block.spec_name or (block.language == "diff" and name in texts):
            texts[name] = (
                apply_diff(texts[name], block.text) if block.language == "diff" else block.text
            )
            yield spectrace.load(texts[name])


@cache
def list_cases(file: Path) -> list[tuple[spectrace.Model, str, str]]:
    """The instances that can run, each with "holds", or with the kind of its flaw."""
    cases = []
    models = (x for x in list_models(file) if x.processes)
    for model in (x for x in models if not find_obstacles(x)):
        kinds = {x.name: "safety" for x in model.properties if x.kind != "reachable"}
        kinds |= {x.name: "hang" for x in model.temporal} | {"deadlock": "hang", "holds": "holds"}
        for name, declared in model.instances.items():
            is_shipped = declared.expect and file.suffix == ".spec"
            answer = (
                declared.expect if is_shipped else spectrace.check(model, name, max_states=10**6)
            )
            kind = kinds.get(answer.property or answer.verdict)
            is_forged = any(fault.kind == "byzantine" for fault in declared.faults)
            is_ruled_out = model.name in SWITCHED_OFF or name in CURED.get(model.name, "").split()
            if kind == "holds" or (kind and not (is_forged or is_ruled_out)):
                cases.append((model, name, kind))
    return cases


def is_shown(model: spectrace.Model, instance: str, kind: str) -> bool:
    run = spectrace.run(model, instance, faults=FAULTS)
    assert run.verdict != "diverged", str(run)
    return run.verdict == "violated" if kind == "safety" else bool(run.progress.stalls)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("name", ["raft", "paxos", "zab"])
def test_every_known_bug_is_shown(name):
    flawed = [x for x in list_cases(ROOT / f"specs/{name}/{name}.spec") if x[2] != "holds"]
    assert len(flawed) >= 6
    assert [case[1] for case in flawed if not is_shown(*case)] == []


@pytest.mark.long(reason="it takes minutes; CI has the bugs of Raft, Paxos and Zab")
@pytest.mark.parametrize("kind", ["safety", "hang"])
def test_the_share_of_flaws_that_are_shown(kind):
    flawed = [case for file in FILES for case in list_cases(file) if case[2] == kind]
    missed = [f"{case[0].name} -i {case[1]}" for case in flawed if not is_shown(*case)]
    print(f"{kind}: {len(flawed) - len(missed)} of {len(flawed)}; missed: {', '.join(missed)}")
    assert missed == MISSED[kind]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    "file", [x if x.stem == "outbox" else long(x) for x in FILES], ids=lambda x: x.stem
)
def test_a_correct_instance_passes_or_is_left(file):
    for model, instance, kind in list_cases(file):
        if (file.stem, instance) in FLAWED_IF_LARGER:
            run = spectrace.run(model, instance, faults=f"crash,{FAULTS}", duration=3)
            assert run.data()["beyond"], str(run)
        elif kind == "holds":
            assert_not_accused(model, instance)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("name", CORRECT)
def test_a_correct_protocol_is_not_accused(name):
    for instance in CORRECT[name]:
        assert not assert_not_accused(spectrace.load(name), instance).exit


def assert_not_accused(model, instance):
    run = spectrace.run(model, instance, faults=f"crash,{FAULTS}", duration=3)
    has_failed = run.exit or run.outcome.exploration.hang
    assert not has_failed or run.data()["within_instance"] is False, str(run)
    assert run.exit not in (11, 13), str(run)
    return run
