"""Several shares find the states of one machine in the same order, also if shares are lost.

They run in this process; engines/test_ray_cluster.py has real workers.
"""

import pickle
import random
import shutil
from contextlib import closing, nullcontext
from types import SimpleNamespace

import pytest
from random_networks import draw_network
from random_tla import RandomTla
from tiers import chunks, split_seeds
from tla.test_tla_disk import BARE, MESSAGES, REDUCED, check, draw_config, explore
from tla_text import evaluator_for, module_text

from spectrace.core.base.errors import UsageError
from spectrace.core.base.limits import Limits
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.checkpoint import CheckpointError
from spectrace.core.engines.native.tla import disk, linker, serialiser
from spectrace.core.engines.native.tla.machine import Tuning
from spectrace.core.engines.python import tla as reference
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.distributed import cluster, exploration
from spectrace.distributed.search import ShareLost
from spectrace.distributed.tla import exploration as tla_exploration
from spectrace.distributed.tla import share

# Each level has new strings and big numbers, which the shares meet in different orders.
NEW_ATOMS = module_text(r"""
VARIABLES text, stamp
Init == text = "" /\ stamp = 2000000000
Next == \E k \in 1..3 : /\ Len(text) < 4
                        /\ text' = (IF k = 1 THEN "a" \o text ELSE text \o <<"", "a", "b">>[k])
                        /\ stamp' = stamp + 10 + (k % 2)
""")


class LocalWorkers:
    """Before each call of `all` whose number is in `cluster.losses`, a worker is lost."""

    def __init__(self, cluster, task, worker_class):
        self.cluster, self.task, self.worker_class = cluster, task, worker_class
        self.count = task.owners
        self.workers = [self.start(me, None, 0) for me in range(self.count)]
        self.calls = 0

    def start(self, me, path, levels):
        worker = self.worker_class(self.task, me, self.cluster.places[me])
        worker._ask = self.one
        worker.open(path, levels, self.count)
        return worker

    def one(self, owner, *call):
        return pickle.loads(pickle.dumps(self.workers[owner].step(*call)))

    def all(self, *call, meanwhile=None):
        self.calls += 1
        if self.calls in self.cluster.losses:
            self.one(0, *call)
            raise ShareLost
        return [self.one(me, *call) for me in range(self.count)]

    def restore(self, levels):
        lost = self.workers[self.calls % self.count]
        lost.share.close()
        lost.cleanup.close()
        if self.task.copies:  # with its machine
            shutil.rmtree(lost.folder.path)
        self.workers[lost.me] = self.start(lost.me, str(lost.folder.path), levels)

    def close(self):
        for worker in self.workers:
            worker.end()


def make_cluster(count, losses=()):
    places = [cluster.WorkerPlacement("", "", 1 + me % 2, 0, 50) for me in range(count)]
    return SimpleNamespace(places=places, losses=losses)


@pytest.fixture(autouse=True)
def without_ray(monkeypatch):
    monkeypatch.setattr(tla_exploration, "Workers", LocalWorkers)
    monkeypatch.setattr(cluster, "connect", lambda _, count: nullcontext(make_cluster(count, [12])))
    monkeypatch.setattr(exploration, "LOCAL_STATES", 3)
    monkeypatch.setattr(disk, "MIN_CHUNK", 1)


def compare(module, config, rng, folder):
    """Returns whether the model was neither too small nor too large."""
    expected = explore(module, config, limits=Limits(max_states=50_000))
    levels = expected["counts"][0]
    if len(levels) < 3 or expected["stopped by"] == "states":
        return False
    (folder / "Test.tla").write_text(module)
    (folder / "Test.cfg").write_text(config)
    machines = make_cluster(rng.randint(1, 4), rng.sample(range(2, 30), rng.randrange(3)))
    opened = OpenModel(TlaOptions(folder / "Test.tla"))
    search = tla_exploration.DistributedTlaExploration(opened, machines)
    with pytest.MonkeyPatch.context() as patch, closing(search):
        patch.setattr(exploration, "LOCAL_STATES", rng.randrange(1, sum(levels[:-1][:3])))
        patch.setattr(disk, "EMPTIED_FROM", rng.choice([0, 0.5]))
        patch.setattr(share, "KEY_SHARE", rng.choice([1e-5, 0.1]))
        patch.setattr(share, "FETCHED_BYTES", rng.choice([0, 1 << 20]))
        patch.setattr(serialiser, "MAX_ENTRIES", rng.choice([2, 64, 4096]))
        outcome = search.run()
        assert search.serialised_search
        assert (outcome.kind, outcome.states) == expected["failure"], module + config
        if outcome.kind != "error":  # one machine does not finish that level
            counts = outcome.levels, outcome.generated, outcome.fired, outcome.search.cut
            assert counts == expected["counts"], module + config
            assert list(search.states()) == expected["states"]
        for state_id in rng.choices(range(sum(outcome.levels)), k=10):
            assert search.search.find(search.search.row(state_id)) == state_id
    return True


@pytest.mark.verdict
@pytest.mark.slow
def test_shares_agree_on_new_strings_and_numbers(tmp_path):
    assert compare(NEW_ATOMS, BARE, random.Random(5), tmp_path)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(18))
def test_random_configurations_and_specs(chunk, tmp_path):
    rng = random.Random(chunk)
    assert compare(MESSAGES, draw_config(rng), rng, tmp_path)
    for _ in range(2):
        module, config = RandomTla(rng).spec()
        compare(module, config + "CHECK_DEADLOCK FALSE", rng, tmp_path)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(6, 10, in_ci=5), ids=str)
def test_flat_code_in_shares(seeds, tmp_path, monkeypatch):
    """A search on a cluster splits no variable, so there are no parts to draw."""
    has_flat_steps = set()
    optimise = linker.Linker.optimise

    def record(self, *arguments):
        optimise(self, *arguments)
        if self._heap.words[h.HAS_FLAT_STEPS]:
            has_flat_steps.add(seed)

    monkeypatch.setattr(linker.Linker, "optimise", record)
    monkeypatch.setattr(linker, "MIN_RETRIES", 20)
    # A share optimises when it reports progress, which must not depend on the clock here.
    monkeypatch.setattr("spectrace.core.engines.native.searching.running.PROGRESS_SECONDS", 0)
    monkeypatch.setattr(share, "Tuning", lambda: Tuning(busy_runs=1))
    for seed in seeds:
        rng = random.Random(seed)
        module, config = draw_network(rng, is_odd=seed % 2 == 1)
        options = reference.TlaSearchOptions(max_states=1000)
        expected = reference.search(evaluator_for(module, config), options)
        if expected.outcome == "complete":  # the shares are compared with this search
            found = explore(module, config)
            assert found["counts"][:2] == (expected.levels, expected.generated), module + config
            assert found["states"] == expected.states, module + config
        if expected.outcome != "limit":
            compare(module, config, rng, tmp_path)
    assert len(has_flat_steps) > 2


@pytest.mark.slow
def test_a_saved_search_resumes_on_any_number_of_machines(tmp_path):
    expected = check(tmp_path, MESSAGES, REDUCED)
    saved = tmp_path / "saved"

    def run(**options):
        return check(tmp_path, MESSAGES, REDUCED, ray="local", **options)

    assert run(threads=2, save=saved, max_depth=2).stopped_by == "depth"
    assert run(threads=2, resume=saved, max_depth=4).stopped_by == "depth"
    result = run(threads=3, resume=saved, audit=True)
    assert result.verdict == "holds" and result.audit.rechecked
    assert (result.levels, result.generated_states) == (expected.levels, expected.generated_states)
    records = saved / "1-of-3" / "records"
    records.write_bytes(records.read_bytes()[::-1])
    with pytest.raises(CheckpointError, match="1-of-3"):
        run(threads=3, resume=saved)


@pytest.mark.verdict
@pytest.mark.slow
def test_the_audit_finds_the_orbits_of_a_symmetry_without_a_view(tmp_path):
    module = module_text(r"""
CONSTANT Node
VARIABLE round
Init == round = [n \in Node |-> 0]
Next == \E n \in Node : round[n] < 3 /\ round' = [round EXCEPT ![n] = @ + 1]
Renamings == Permutations(Node)
""")
    config = BARE + "CONSTANT Node = {a, b, c} SYMMETRY Renamings"
    result = check(tmp_path, module, config, ray="local", threads=2, audit=True)
    assert (result.verdict, result.distinct_states) == ("holds", 20)
    assert result.audit.complete


@pytest.mark.verdict
def test_a_premise_that_one_state_satisfies_is_used(tmp_path, monkeypatch):
    monkeypatch.setattr("spectrace.distributed.tla.search.MAX_FETCHED", 2)
    premises = "\n".join(f"P{n} == x = {n} => x < 99" for n in range(13))
    module = module_text(f"VARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 12\n{premises}")
    config = BARE + "INVARIANTS " + " ".join(f"P{n}" for n in range(13))
    result = check(tmp_path, module, config, ray="local", threads=2)
    listed = [entry.subject for entry in result.not_checked if entry.kind != "deadlock"]
    assert (result.verdict, result.exit, listed) == ("holds", 0, ["P12"])


@pytest.mark.slow
def test_what_needs_one_machine_does_not_hold(tmp_path):
    text = "VARIABLE x\nInit == x = 0\nNext == x < 9 /\\ x' = x + 1\nLive == <>(x = 99)\n"
    text += "Sets == TLCSet(1, x)\nA == x # 6\nB == x # 8\n"
    module = module_text(text)
    result = check(tmp_path, module, BARE + "PROPERTY Live", ray="local", early_liveness=False)
    assert result.verdict == "unknown" and "Live needs all states on one machine" in result.message
    with pytest.raises(UsageError, match="registers"):
        check(tmp_path, module, BARE + "INVARIANT Sets", ray="local")
    result = check(tmp_path, module, BARE + "INVARIANT A B", ray="local", every=True)
    assert [each.property for each in (result, *result.others)] == ["A", "B"]
