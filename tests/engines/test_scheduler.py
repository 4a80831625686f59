"""A long `check` as users get it: walks, early liveness and both rivals together, in real processes.

No search here can finish. Each one waits until all methods have begun, and no message of a child is
read before that, so no result depends on time.
"""

import os
import signal
import time
from math import inf
from types import SimpleNamespace

import pytest

import spectrace
from spectrace.core.base.limits import PROGRAM_BYTES, Progress
from spectrace.core.checking import background_walks, child, early_liveness, scheduler
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.scheduler import SHARES, Method, Scheduler, Share
from spectrace.core.checking.spec import plain_race, rival
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.checking.spec.rival_process import pack_conclusion
from spectrace.core.engines.native.searching import running
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.report.text.terminal import _format_progress

MB = 1 << 20
DIALS = """protocol dials
type Dial = 1..30
var stage: 0..40 = 0
process Dial
    var position: 0..2 = 0
    fair action Turn
        position := (position + 1) % 3
action Rise
    require stage < 40
    stage += 1
invariant Low: sum(position[x] for x in Dial) <= 60
liveness Returns: always eventually position[1] == 0
"""
DEEP_BUG = DIALS + "invariant Shallow: stage < 40\n"
LASSO = DIALS + "liveness Rises: eventually stage == 1\n"
# Its numbers are too large for the diagrams, and the invariant leaves nothing to reduce.
HOPELESS = """protocol meters
single process Meter
    var reading: map 1..60 -> 0..999999 = {x: 0 for x in 1..60}
    fair action Count(x: 1..9)
        reading[x] := (7 * reading[x] + x) % 999983
invariant Low: sum(reading[x] for x in 1..9) < 9000000
liveness Counts: always eventually reading[1] != 1
"""


@pytest.fixture
def begun(monkeypatch):
    """Starts all methods at once. Returns those that have begun, and asserts that all end."""
    monkeypatch.delenv("SPECTRACE_SWARM")
    monkeypatch.delenv("SPECTRACE_DIAGRAMS")
    monkeypatch.setattr(running, "PROGRESS_SECONDS", 0.0)
    monkeypatch.setattr(plain_race, "LONG_SECONDS", 0)
    monkeypatch.setattr(rival, "ALONE_SECONDS", 0)
    monkeypatch.setattr(background_walks, "LEAST_SECONDS", 0)
    monkeypatch.setattr(background_walks, "NEAR_END_SECONDS", 0)
    monkeypatch.setattr(background_walks, "CROWDED_SECONDS", 0)
    monkeypatch.setattr(early_liveness, "NEAR_END_SECONDS", 0)
    monkeypatch.setattr(early_liveness, "LAST_SECONDS", 0)
    for method, share in SHARES.items():
        monkeypatch.setitem(SHARES, method, share._replace(start=0))
    methods, processes = set(), []
    serve, deliver = child.Child._serve, Scheduler.deliver
    is_due = early_liveness.EarlyLiveness._is_due

    def note_and_serve(self, process):
        methods.add(self.method)
        processes.append(process)
        return serve(self, process)

    def wait_for_children(self, progress):
        if not is_due(self, progress) or len(self.scheduler.children) < 3:
            return False
        while len(processes) < 3:
            time.sleep(0.01)
        methods.add(Method.LIVENESS)
        return True

    def deliver_later(self):
        if methods == set(Method):
            deliver(self)

    monkeypatch.setattr(child.Child, "_serve", note_and_serve)
    monkeypatch.setattr(early_liveness.EarlyLiveness, "_is_due", wait_for_children)
    monkeypatch.setattr(Scheduler, "deliver", deliver_later)
    yield methods
    assert methods == set(Method)
    assert all(process.poll() is not None for process in processes)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.usefixtures("begun")
@pytest.mark.parametrize(
    ("spec", "code", "name"),
    [(DIALS, 0, None), (DEEP_BUG, 12, "Shallow"), (LASSO, 13, "Rises")],
    ids=["pass", "deep_bug", "lasso"],
)
def test_all_methods_together_decide_what_no_search_can(spec, code, name):
    result = spectrace.check(spec, disk=True, audit=0.01)
    assert (result.exit, result.property) == (code, name), str(result)
    assert code or result.distinct_states == 41 * 3**30


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.usefixtures("begun")
def test_a_limit_ends_all_methods():
    result = spectrace.check(HOPELESS, max_memory=300 * MB)
    assert (result.exit, result.stopped_by, result.internal_errors) == (20, "memory", {})


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
def test_ctrl_c_ends_all_methods_and_all_searches(begun):
    def press_ctrl_c(progress):
        if Method.LIVENESS in progress.methods:
            assert _format_progress(progress, 79).endswith("walks, liveness")
            signal.raise_signal(signal.SIGINT)

    result = spectrace.check(HOPELESS, every=True, progress=press_ctrl_c)
    assert (result.exit, result.stopped_by, result.others) == (130, "interrupt", ())


@pytest.mark.parametrize("network", ["set", "bag", "fifo", "tcp", None])
def test_the_reduced_rival_runs_only_where_it_can_save_states(network):
    greeters = f"network {network}\nmessage Hello\nprocess Node\n    var count: 0..1 = 0\n"
    greeters += "    action Greet(n: Node)\n        require count == 0 and n != self\n"
    greeters += "        count := 1\n        send Hello to n\n    on Hello\n        count := 1\n"
    text = f"protocol greeters\nsort Node\n{greeters}instance two: Node = 2\n"
    race = plain_race.PlainRace(spectrace.bind(text if network else PARTS), SearchOptions(), None)
    assert (Method.REDUCTION in race.methods) == (network in ("set", "bag", "fifo"))


PARTS = """protocol parts
var stored: map 1..24 -> 0..2 = {p: 0 for p in 1..24}
action Store(p: 1..24)
    stored[p] := (stored[p] + 1) % 3
invariant Low: sum(stored[p] for p in 1..24) <= 48
"""


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("disk", [False, True])
def test_the_rivals_get_room_once_the_memory_is_full(disk, monkeypatch):
    """They may start only then, as if the search had filled it in its first seconds."""
    monkeypatch.delenv("SPECTRACE_DIAGRAMS")
    monkeypatch.setattr(plain_race.PlainRace, "_is_due", lambda x: x.scheduler.progress.disk)
    monkeypatch.setattr(rival, "ALONE_SECONDS", inf)
    result = spectrace.check(PARTS, max_memory=200 * MB, disk=disk, audit=0.01)
    assert (result.verdict, result.distinct_states) == ("holds", 3**24)


def make_scheduler(monkeypatch, megabytes, *methods):
    """A scheduler whose search has no memory yet, and whose children have no threads."""
    monkeypatch.setattr(child.Child, "start", lambda _: None)
    monkeypatch.setattr(scheduler, "memory_in_use", lambda: 0)
    monkeypatch.setattr(scheduler, "available_memory", lambda: 1 << 40)
    made = Scheduler(spectrace.Limits(max_memory=megabytes and megabytes * MB), None)
    for method in methods:
        made.planned.add(method)
        child.Child(made, method, pytest.fail, lambda: 1.0, pytest.fail)
    return made


@pytest.mark.parametrize(
    ("own", "sizes", "evicted"),
    [
        (200, (100, 200), [False, False]),
        (250, (100, 200), [False, True]),
        (0, (501, 0), [True, False]),
    ],
    ids=["fits", "search_grows", "child_grows"],
)
def test_the_largest_child_leaves_when_all_exceed_the_limit(own, sizes, evicted, monkeypatch):
    shared = make_scheduler(monkeypatch, 500, Method.WALKS, Method.DIAGRAMS)
    monkeypatch.setattr(scheduler, "memory_in_use", lambda: own * MB + PROGRAM_BYTES)
    for each, size in zip(shared.children, sizes, strict=True):
        each.memory = size * MB
    assert list(map(shared.must_evict, shared.children)) == evicted


def test_the_children_give_way_when_the_machine_is_full(monkeypatch):
    shared = make_scheduler(monkeypatch, None, Method.WALKS)
    (walks,) = shared.children
    for megabytes, may_start, must_leave in (
        (1000, True, False),
        (230, False, False),
        (100, False, True),
    ):
        monkeypatch.setattr(scheduler, "available_memory", lambda: megabytes * MB)  # noqa: B023
        assert (shared.may_run(walks), shared.must_evict(walks)) == (may_start, must_leave)


def test_a_search_on_disk_leaves_memory_only_while_it_is_wanted(monkeypatch):
    shared = make_scheduler(monkeypatch, 500, Method.DIAGRAMS, Method.REDUCTION)
    left = []
    for each in shared.children:
        left.append(shared.leave_memory(500 * MB) // MB)
        each.done.set()
    assert [*left, shared.leave_memory(500 * MB) // MB] == [244, 372, 500]


@pytest.mark.parametrize(
    ("cores", "threads", "left"), [(2, 2, 2), (4, 4, 4), (7, 7, 7), (8, 8, 6), (8, 3, 3), (8, 9, 6)]
)
def test_with_many_cores_each_rival_has_one(cores, threads, left, monkeypatch):
    shared = make_race(monkeypatch, 5, cores, threads=threads).scheduler
    child.Child(shared, Method.WALKS, pytest.fail, lambda: 1.0, pytest.fail)
    assert shared.leave_threads(threads) == threads
    for each in shared.children:
        each.is_running = True
    assert shared.leave_threads(threads) == left


def make_race(monkeypatch, seconds, cores=2, spec="two_phase_commit", **options):
    """A race whose search has had so many seconds, and whose rivals have no threads."""
    monkeypatch.delenv("SPECTRACE_DIAGRAMS")
    for module in (scheduler, rival):
        monkeypatch.setattr(module, "count_cores", lambda: cores)
    options = SearchOptions(scheduler=make_scheduler(monkeypatch, None), **options)
    kind = rival.Race if options.reduce else plain_race.PlainRace
    race = kind(spectrace.bind(spec), options, None)
    race.scheduler.clock = SimpleNamespace(cpu=seconds, elapsed=seconds)
    race._start_rivals()
    return race


@pytest.mark.parametrize("seconds", [5, 9000])
@pytest.mark.parametrize(
    ("options", "count"),
    [
        ({}, 2),
        ({"cores": 4, "threads": 4}, 2),
        ({"reduce": True, "threads": 2}, 1),
        ({"spec": PARTS}, 1),
    ],
    ids=["plain", "four_cores", "reduce", "no_processes"],
)
def test_the_rivals_get_at_most_a_third_of_the_time(options, count, seconds, monkeypatch):
    race = make_race(monkeypatch, seconds, **options)
    share = sum(each.allowance() for each in race.rivals)
    assert len(race.rivals) == count and seconds / 5 < share < seconds / 3
    first, *others = race.rivals
    race.rivals[-1].seconds = 0.1
    first.seconds, first.has_given_up = 0.5, True
    assert all(each.allowance() == pytest.approx(share - 0.5) for each in others)
    race.scheduler.has_stopped = True
    assert first.allowance() == (inf if "reduce" in options else max(10, seconds))


@pytest.mark.parametrize("options", [{"cores": 4, "threads": 2}, {"reduce": True}])
@pytest.mark.parametrize(("seconds", "allowance"), [(1, 0), (5, inf)])
def test_on_spare_cores_the_rivals_run_freely_once_the_search_is_long(
    seconds, allowance, options, monkeypatch
):
    race = make_race(monkeypatch, seconds, **options)
    assert {each.allowance() for each in race.rivals} == {allowance}


@pytest.mark.parametrize(
    ("engine", "options", "factor"),
    [
        ("symbolic", {}, 100),
        ("symbolic", {"symmetry": False}, 600),
        ("symbolic", {"reduce": True, "threads": 2}, 1),
        ("native", {}, 1),
    ],
)
def test_the_count_of_the_diagrams_earns_them_the_share_of_the_whole_search(
    engine, options, factor, monkeypatch
):
    race = make_race(monkeypatch, 5, **options)  # whose sort has 6 permutations
    race.scheduler.progress = spectrace.Progress(10, 0, 0, 3, 5.0, 0)
    before = race.rivals[0].allowance()
    counted = Result(Verdict.HOLDS, engine=engine, distinct_states=6000)
    race.receive("safety", pack_conclusion(SpecConclusion(counted, race.instance)))
    assert race.rivals[0].allowance() == pytest.approx(factor * before)


@pytest.mark.parametrize(
    "flags",
    [["--save", "x"], ["--max-depth", "0"], ["--disk", "x"], ["--engine", "compiled"]],
    ids=["save", "depth", "disk", "engine"],
)
def test_rivals_that_cannot_start_are_refused(flags, cli):
    run = cli("check", "die_hard", "--rivals", "first", *flags)
    assert run.code == 1 and f"--rivals first cannot be combined with {flags[0]}" in run.err


def spin(connection):
    while True:
        pass


@pytest.mark.slow
def test_a_child_waits_for_its_allowance_and_returns_after_an_eviction(monkeypatch):
    allowance = SimpleNamespace(seconds=0.5)
    with Scheduler(spectrace.Limits(), None) as shared:
        job = child.Child(
            shared, Method.WALKS, lambda: spin, lambda: allowance.seconds, pytest.fail
        )
        shared.wait([job], None)
        first = job._process
        assert job.seconds >= 0.5 and first.poll() is None
        with monkeypatch.context() as full:
            full.setattr(scheduler, "available_memory", lambda: 0)
            first.wait()
        allowance.seconds = job.seconds + 0.1
        while job._process is first:
            time.sleep(0.01)
        shared.wait([job], None)
        assert job.seconds >= allowance.seconds and not job.has_left


def test_a_share_shrinks_after_its_first_seconds():
    share = Share(start=0, first=0.5, until=10, later=0.1)
    assert [share.earn(seconds) for seconds in (4, 10, 30)] == [2, 5, 7]


def die(connection):
    os._exit(1)


def finish(connection):
    return True


@pytest.mark.slow
@pytest.mark.parametrize(
    ("jobs", "is_done"), [([finish], True), ([die, finish], True), ([die] * 3, False)]
)
def test_a_child_that_dies_starts_again_twice(jobs, is_done):
    left, deaths = list(jobs), ["exit code 1"] * jobs.count(die)
    with Scheduler(spectrace.Limits(), None) as shared:
        job = child.Child(shared, Method.WALKS, lambda: left.pop(0), lambda: inf, pytest.fail)
        shared.wait([job], None)
        assert (left, job.done.is_set(), job.deaths) == ([], is_done, deaths)
    assert len(shared.describe_deaths()) == len(deaths)


@pytest.mark.parametrize(("found", "is_due"), [("", True), ("Safe is violated", False)])
def test_no_lasso_is_sought_once_the_walks_have_a_violation(found, is_due, monkeypatch):
    monkeypatch.setattr(early_liveness.TimeShare, "elapsed", 60.0)
    model = SimpleNamespace(has_liveness=True)
    with Scheduler(spectrace.Limits(), None) as shared:
        shared.found = found
        checks = early_liveness.EarlyLiveness(model, SearchOptions(), shared, None)
        assert checks._is_due(Progress(10_000, 10_000, 100, 5, 60.0, 0)) == is_due
