"""Whatever `run` records, `validate` accepts and `drive` replays, as NDJSON and as ITF."""

import asyncio
import json
import random
from collections import defaultdict
from contextlib import suppress
from pathlib import Path

import pytest
from fuzz.expressions import Style
from fuzz.focus import FEATURES
from fuzz.product import Workspace
from fuzz.protocols import Protocol
from judgements import ANY_GAP, passes_despite, verdict_despite

import spectrace
from spectrace.cli import run as run_command
from spectrace.core.spec.typed.values import Map
from spectrace.testing import Driver, action, on
from spectrace_impl.runtime.records.record import Recorder

MIRROR = Path(__file__).parent / "own/mirror.spec"
FORMATS = ("run.ndjson", "run.itf.json")
FAULTS = ("crash=0.2", "loss=0.2", "duplicate=0.2", "partition=0.3")


def list_seeds(default, slow, long):
    return [
        *range(default),
        *(pytest.param(n, marks=pytest.mark.slow) for n in range(default, slow)),
        *(pytest.param(n, marks=pytest.mark.long) for n in range(slow, long)),
    ]


class Mirror(Driver, spec=MIRROR):
    """An implementation that shares no code with the runtime."""

    def setup(self):
        self.table = defaultdict(lambda: None)
        self.stale = set()
        self.version = 0
        self.copies = {r: defaultdict(lambda: None) for r in self.spec.sorts["Replica"]}
        self.latest = dict.fromkeys(self.copies, 0)
        self.side = self.initial["side"]

    @action
    def Write(self, key, v):
        self.table[key] = v
        self.stale.add(key)

    @action
    def Read(self, key):
        return self.table[key]

    @action
    def Flush(self, key, gap):
        self.version += gap
        self.stale.remove(key)
        self.network.broadcast(("Copy", key, self.table[key], self.version))

    @on("Copy")
    def copy(self, replica, message):
        _, key, self.copies[replica][key], self.latest[replica] = message

    def restart(self, process):
        if process in self.latest:
            self.latest[process] = 0

    def observe(self):
        return {n: getattr(self, n) for n in ("table", "stale", "copies", "latest", "side")}


class Passive(Mirror):
    @action
    def Show(self, replica):
        pass


def replay(driver, spec, record):
    class Bound(driver, spec=spec):
        pass

    return spectrace.drive(Bound, replay=record, saved=False)


def draw_mirror(rng, folder):
    """The spec with some network, faults, data and timers."""
    network = rng.choice(["set", "bag", "fifo"])
    text = MIRROR.read_text().replace("network fifo", f"network {network}").rstrip()
    for fault in ("loss", "duplication") if network != "set" else ():
        text += f", fault {fault} <= {rng.randrange(4)}"
    data = rng.choice([["Key", "Value"], ["Key", "Value"], ["Key"], ["Value"], []])
    settings = MIRROR.with_suffix(".run.toml").read_text()
    settings = settings.replace('["Key", "Value"]', json.dumps(data))
    settings = settings.replace('per = "key"', rng.choice(['per = "key"', "each = true"]))
    (folder / "mirror.run.toml").write_text(settings)
    (folder / "mirror.spec").write_text(text + "\n")
    return folder / "mirror.spec"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", list_seeds(1, 8, 60))
def test_a_service_with_requests(seed, tmp_path):
    class Forgetful(Passive):
        def Write(self, key, v):
            self.stale.add(key)

    rng = random.Random(seed)
    spec = draw_mirror(rng, tmp_path)
    record = tmp_path / FORMATS[seed % 2]
    options = {"faults": ",".join(rng.sample(FAULTS, 3)), "nodes": rng.randint(1, 3), "seed": seed}
    sizes = rng.choice([{}, {"limit": 9}])
    run = spectrace.run(
        spec, sizes=sizes, clients=2, duration=0.4, record=record, explore=0, **options
    )
    assert run.verdict == "nothing_found"
    assert spectrace.validate(spec, record).verdict == "accept"
    result = replay(Passive, spec, record)
    assert (result.verdict, result.reproduced) == ("accept", True), result
    assert result.steps >= run.outcome.steps - len(run.plan.addresses)
    if run.outcome.counts["Write"]:
        wrong = replay(Forgetful, spec, record)
        assert wrong.verdict == "reject" and "Write(" in wrong.inputs[-1] and "table" in str(wrong)


@pytest.mark.slow
def test_a_driver_that_lists_its_keys_and_meets_no_crash(tmp_path):
    class Listing(Passive):
        def setup(self):
            super().setup()
            self.table = dict.fromkeys(self.sort("Key"))

    spectrace.run(MIRROR, clients=2, duration=0.3, record=tmp_path / "run.ndjson", explore=0)
    result = replay(Listing, MIRROR, tmp_path / "run.ndjson")
    assert result.verdict == "accept", result
    assert "restart" not in [entry.subject for entry in result.not_checked]
    assert "initially" not in result.lines() and "initially" in result.verbose()


def test_a_run_that_ended_with_a_spec_fault_is_no_strict_pass(tmp_path):
    spec = tmp_path / "meter.spec"
    spec.write_text(
        "protocol meter\nsingle process Meter\n    var n: 0..2 = 0\n    action Add\n        n += 1\n"
    )

    class Meter(Driver, spec=spec):
        n = 0

        @action
        def Add(self):
            self.n += 1

        def observe(self):
            return {"n": self.n}

    assert spectrace.run(spec, record=tmp_path / "run.ndjson", explore=0).verdict == "spec_fault"
    result = spectrace.drive(Meter, replay=tmp_path / "run.ndjson", strict=True)
    assert result.exit == 20 and [x.subject for x in result.not_checked] == ["last step"]


def test_a_set_network_has_the_faults_that_it_declares(tmp_path):
    text = MIRROR.read_text().replace("network fifo", "network set").rstrip()
    (tmp_path / "mirror.spec").write_text(text + ", fault loss <= 1, fault duplication <= 1\n")
    result = spectrace.run(tmp_path / "mirror.spec", duration=1, faults="loss=0.9", explore=0)
    assert {x.subject for x in result.not_checked} & {"loss", "duplication"} == {"duplication"}


def check_round_trip(spec, record, monkeypatch, **options):
    """The driver shows the variables that the nodes had in memory, so it reads no record."""
    taken = []
    write_step = Recorder.step
    monkeypatch.setattr(Recorder, "step", lambda *args: (taken.append(args[2]), write_step(*args)))
    run = spectrace.run(spec, record=record, explore=0, **options)
    addresses = run.plan.addresses
    starts = {r.node: r.state for r in taken if r.action.action.kind == "start"}
    steps = [r for r in reversed(taken) if r.action.action.kind != "start"]

    class Nodes(Driver, spec=spec):
        def setup(self):
            dict(self.initial)  # the run has decided on all of it
            self.states = dict(starts)

        def perform(self, step):
            if step.kind not in ("loss", "duplication"):
                ready = steps.pop()
                assert step.process == addresses[ready.node].process
                self.states[ready.node] = ready.state

        def observe(self):
            cells = defaultdict(dict)
            for node, state in self.states.items():
                for name, value in state.items():
                    cells[name][addresses[node].identity] = value
            shapes = {name: variable.shape for name, variable in self.spec.variables.items()}
            return {n: shapes[n].to_plain(x.get(None, Map(x))) for n, x in cells.items()}

    Nodes.choices = [name for ready in steps for name, _ in ready.choices]
    is_clean = passes_despite(run, ANY_GAP)
    assert run.verdict != "diverged", run
    validated = spectrace.validate(spec, record)
    assert verdict_despite(validated, ANY_GAP) == ("accept" if is_clean else "reject"), validated
    if is_clean:
        result = spectrace.drive(Nodes, replay=record, saved=False)
        assert result.reproduced and result.verdict != "reject" and not steps, result


def draw_runnable(rng, folder):
    """A random spec that has only processes. Half of them get a request for an action."""
    workspace = Workspace(folder)
    while True:
        style = Style(frozenset(["faults", *rng.sample(FEATURES, 2)]), True)
        path = Path(workspace.write(Protocol(rng, "safety", style).spec.render(frozenset())))
        with suppress(spectrace.SpecErrors, spectrace.BindError, spectrace.UsageError):
            plan = spectrace.run(path, duration=0.01, explore=0).plan
            actions = [(p.name, a) for p in plan.nodes.processes.values() for a in p.spontaneous]
            if actions:
                break
    if rng.random() < 0.5:
        return path, 0
    request = '[requests.ask]\nprocess = "{}"\naction = "{}"\n'.format(*rng.choice(actions))
    path.with_suffix(".run.toml").write_text(request)
    return path, 2


@pytest.mark.verdict
@pytest.mark.parametrize("seed", list_seeds(0, 8, 80))
def test_random_specs(seed, tmp_path, monkeypatch):
    rng = random.Random(seed)
    spec, clients = draw_runnable(rng, tmp_path)
    options = {"faults": ",".join(rng.sample(FAULTS, 3)), "clients": clients, "seed": seed}
    check_round_trip(spec, tmp_path / FORMATS[seed % 2], monkeypatch, duration=0.6, **options)


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["raft", "zab", "multi_paxos", "chain_replication", "paxos_commit", "lock_queue"]
)
def test_shipped_protocols(name, tmp_path, monkeypatch):
    options = {"faults": "crash=0.5,loss", "clients": 2, "duration": 1.5}
    check_round_trip(name, tmp_path / "run.itf.json", monkeypatch, **options)


@pytest.fixture(scope="module")
def itf(tmp_path_factory):
    file = tmp_path_factory.mktemp("run") / "run.itf.json"
    spectrace.run(MIRROR, clients=2, duration=0.2, seed=1, record=file, explore=0)
    return file


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("edit", "reason"),
    [
        (lambda states: states[3].update(clock={"#bigint": "77"}), "`clock` is"),
        (lambda states: states[3].update(clocks=1), "no variable `clocks`"),
        (lambda states: states[3]["#meta"].update(action="Other"), "not `Other`"),
        (lambda states: states.pop(3), "a line is missing"),
    ],
)
def test_an_edited_trace_is_rejected_at_its_state(itf, tmp_path, edit, reason):
    document = json.loads(itf.read_text())
    edit(document["states"])
    file = tmp_path / itf.name
    file.write_text(json.dumps(document, sort_keys=True))
    result = spectrace.validate(MIRROR, file)
    assert result.place == f"{file}, state:3" and reason in result.data()["diagnosis"]["reasons"][0]
    with pytest.raises(spectrace.UsageError, match="state:3"):
        replay(Passive, MIRROR, file)


def test_code_that_chooses_otherwise_is_not_rejected(itf):
    class Steady(Passive):
        def Flush(self, key):
            super().Flush(key, 1)

    assert replay(Steady, MIRROR, itf).verdict == "inconclusive"


@pytest.mark.slow
def test_a_choice_that_nothing_shows_does_not_end_the_replay(tmp_path):
    spec = draw_mirror(random.Random(0), tmp_path)
    chosen = "        choose n in 0..2\n        shown := latest\n"
    spec.write_text(spec.read_text().replace("        shown := latest\n", chosen))
    run = spectrace.run(spec, clients=1, duration=0.3, record=tmp_path / "run.ndjson", explore=0)
    assert run.outcome.counts["Show"] > 1
    assert replay(Passive, spec, run.recorded).verdict == "accept"


def test_code_may_take_recorded_steps_by_itself(itf):
    class Eager(Mirror):
        outputs = ("Show",)

        def copy(self, replica, message):
            super().copy(replica, message)
            self.did("Show", replica)

    result = replay(Eager, MIRROR, itf)
    assert result.verdict == "accept" and result.output_count


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("name", FORMATS)
def test_the_violation_of_a_run_is_reproduced(name, tmp_path):
    spec = draw_mirror(random.Random(0), tmp_path)
    spec.write_text(spec.read_text() + "invariant Early: clock < 5\n")
    assert spectrace.run(spec, clients=1, record=tmp_path / name, explore=0).property == "Early"
    assert spectrace.validate(spec, tmp_path / name).data()["diagnosis"]["property"] == "Early"
    result = replay(Passive, spec, tmp_path / name)
    assert (result.exit, result.violation) == (12, "Early")


@pytest.mark.slow
def test_a_real_cluster_with_any_data(tmp_path):
    keys = ["else", "Key1", 7, "7", "k" * 2000, "²", "9" * 5000]
    values = [{"a": [1, None]}, "Value2", False, 1.5, [], "v" * 3000, 10**30]
    folder = tmp_path / "cluster"

    async def call(requests):
        async with spectrace.Node(folder, "Primary") as node:
            return [await node.call(*request) for request in requests]

    spectrace.prepare_cluster(MIRROR, data=folder)
    asyncio.run(call(("write", key, value) for key, value in zip(keys, values)))
    assert asyncio.run(call(("read", key) for key in keys)) == values
    record = tmp_path / "run.itf.json"
    command = ["run", MIRROR, "--data", folder, "--duration", "0.2s", "--record", record]
    assert run_command(list(map(str, command))) == 0
    assert len(json.loads(record.read_text())["states"]) > 2 * len(keys)
    assert spectrace.validate(MIRROR, record).verdict == "accept"
    assert replay(Passive, MIRROR, record).verdict == "accept"
