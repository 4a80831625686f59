"""Where `race` switches, which bound it states, what it lists, and how it explains a failure."""

import asyncio
import copy
import dis
import functools
import io
import itertools
import json
import queue
import runpy
import sqlite3
import subprocess
import sys
import threading
import time
import weakref
from contextlib import closing
from dataclasses import dataclass, field
from pathlib import Path
from types import CodeType

import pytest
from judgements import judgement, verdict_despite

import spectrace
from spectrace.races.memory import operands, sites, tracer
from spectrace.races.specless import runner
from spectrace.testing import Driver, action

race = functools.partial(spectrace.race, saved=False, strict=True)

LIBRARY = """
rates = None

def draw(box):
    number = box.count
    box.count = number + 1

def find_rate():
    global rates
    if rates is None:
        rates = []
        rates.append(7)
    return rates[0]

def visit(db):
    ((n,),) = db.execute("select n from visits").fetchall()
    db.execute("update visits set n = ?", [n + 1])
"""


@pytest.fixture
def library(tmp_path):
    file = tmp_path / "site-packages" / "lottery.py"
    file.parent.mkdir()
    file.write_text(LIBRARY)
    return runpy.run_path(str(file), run_name="lottery")


class Box:
    def __init__(self):
        self.count, self.is_busy, self.items = 0, False, {"a": 1, "b": 2}
        self.lock = threading.Lock()

    def add(self):
        self.count += 1

    def add_locked(self):
        with self.lock:
            self.count += 1

    def read(self):
        return self.count


def list_subjects(result, is_short=False):
    """is_short: the search may end before it has tried all schedules with one preemption."""
    assert verdict_despite(result, *["order schedules"] * is_short) == "accept", result
    return [entry.subject for entry in result.not_checked]


# the search and its bound


def test_a_small_test_ends_once_every_schedule_is_tried():
    result = race(Box, Box.add_locked, lambda box: box.add_locked(), observe=Box.read)
    assert (result.exit, result.exhaustive, result.schedules) == (0, True, 2)
    assert "tried every schedule" in str(result)


def add_often(box):
    for _ in range(5):
        box.add_locked()


@pytest.mark.slow
def test_the_bound_is_stated():
    def run(schedules):
        return race(Box, add_often, add_often, observe=Box.read, schedules=schedules)

    assert list_subjects(short := run(4), is_short=True) == ["schedules"] and short.exit == 20
    result = run(9)  # each call can be preempted between any two of its five steps
    assert "all 5 schedules with up to one preemption, and 25% of those with two" in str(result)
    assert (result.exit, result.preemption_bound, result.exhaustive) == (0, 1, False)
    assert result.data()["levels"][2] == {"tried": 4, "known": 16}
    assert run(25).random_schedules == 4


@pytest.mark.slow
def test_calls_in_worker_threads_get_a_bound():
    def run(*calls):
        jobs = [functools.partial(asyncio.to_thread, call) for call in calls]
        return race(Box, *jobs, observe=Box.read, schedules=100, shrink=False)

    def double(box):
        with box.lock:
            box.count = 2 * box.count + 5

    assert run(Box.add_locked, Box.add_locked).preemption_bound
    assert run(Box.add, double).verdict == run(double, Box.add).verdict == "reject"


def scan_and_use(box, turns=150):
    turn = 0
    while turn < turns:
        turn += len(box.items) >= 0
    return box.items["a"] if box.items else 0


@pytest.mark.slow
@pytest.mark.parametrize("switch_in", [None, [__name__]])
def test_a_window_after_a_long_loop_is_found_soon(switch_in):
    result = race(Box, scan_and_use, lambda x: x.items.clear(), schedules=30, switch_in=switch_in)
    assert (result.failure_switches, result.cause.subject) == (1, "the item 'a' of the same `dict`")


@pytest.mark.slow
def test_a_driver_reaches_a_late_window_within_a_line(tmp_path):
    file = tmp_path / "any.spec"
    file.write_text(
        "protocol any\nvar n: bool = false\naction Use\n    n := not n\naction Clear\n    n := not n\n"
    )

    class Late(Driver, spec=spectrace.bind(file)):
        checks_itself, switch_in = True, (__name__,)

        def setup(self):
            self.items = {"a": 1}

        @action
        def Use(self):
            for _ in range(60):
                pass
            return self.items["a"] if self.items.get("a") else 0

        @action
        def Clear(self):
            self.items.clear()

    result = spectrace.drive(Late, threads=2, depth=1, saved=False, shrink=False, schedules=6000)
    assert "KeyError" in result.failure.text


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("is_large", [False, True])
def test_a_conflict_that_only_an_overlap_reveals_is_added(is_large, monkeypatch):
    if is_large:
        monkeypatch.setattr(tracer, "RECORDED_ACCESSES", 0)

    def work(box):
        box.is_busy = True
        box.is_busy = False
        return box.count == box.count

    def is_busy(box):
        return box.is_busy

    def complain(box):
        if is_busy(box):
            box.count = 1

    assert race(Box, work, complain, strict=False).failure_switches == 3


@pytest.mark.slow
def test_a_thread_that_spins_lets_the_other_one_run():
    def work(box):
        box.is_busy = True
        box.count = 1
        box.is_busy = False

    def wait(box):
        while box.is_busy:
            pass

    assert race(Box, work, wait, observe=Box.read, schedules=20).exit == 0


def loop_over_tuple(read):
    for item in (0,) * 40:
        read(item)


LOOPS = [loop_over_tuple, lambda f: list(map(f, [0] * 40)), lambda f: sorted([0] * 40, key=f)]


@pytest.mark.slow
@pytest.mark.parametrize("loop", LOOPS)
def test_a_loop_over_equal_items_is_no_spin(loop):
    def look_up(prices):
        is_done = False
        while not is_done:
            loop(lambda _: len(prices))
            is_done = not prices or prices["tea"]

    result = race(lambda: {"tea": 1}, look_up, dict.clear, invariant=lambda _: True, shrink=False)
    assert "KeyError" in result.failure.text


@pytest.mark.slow
def test_a_thread_is_started_twice():
    def start(thread):
        if thread.ident is None:
            thread.start()

    result = race(threading.Thread, start, start, invariant=lambda _: True, shrink=False)
    assert "only be started once" in result.failure.text


async def add_in_two_steps(box, delay=0):
    await asyncio.sleep(delay)
    count = box.count
    await asyncio.sleep(0)
    box.count = count + 1


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(
    "calls",
    [
        (Box.add, lambda box: time.sleep(5) or box.add()),
        (add_in_two_steps, lambda box: add_in_two_steps(box, 5)),
    ],
)
def test_a_long_sleep_of_a_call_ends_within_another_call(calls):
    assert race(Box, *calls, observe=Box.read, shrink=False).verdict == "reject"


@pytest.mark.slow
def test_calls_that_do_not_repeat_have_no_bound():
    runs = itertools.count()

    def vary(box):
        code = {}
        exec(f"def read{next(runs)}(box): box.count, box.count", globals(), code)
        code.popitem()[1](box)

    result = race(Box, vary, Box.add, invariant=bool, schedules=40, switch_in=[__name__])
    assert judgement(result) == ("inconclusive", 20, "order schedules")
    assert "the calls vary" in " ".join(result.warnings)


# what counts as an access


def count_up():
    yield 1
    yield 2


def add_in_two_threads(box):
    thread = threading.Thread(target=box.add)
    thread.start()
    box.add()
    thread.join()
    assert box.count == 2


def put_twice(box):
    box.items["a"] = 5
    box.items["b"] = 5


def add_by_proxy(box):
    weakref.proxy(box).count += 1
    return box.count


RACES = {
    "standard library": (Box, lambda x: copy.deepcopy(x.items), lambda x: x.items.pop("a")),
    "native call": (lambda: [1], lambda x: x[0] if x else 0, list.clear),
    "nested": (Box, put_twice, lambda x: json.dumps([[x.items]])),
    "order of keys": (dict, *(lambda d, k=k: [d.setdefault(x) for x in k] + [*d] for k in ("ab", "c"))),
    "native object": (io.StringIO, lambda x: x.closed or x.write("a"), lambda x: x.close()),
    "iterator": (itertools.count, lambda x: next(x) - next(x), next),
    "generator": (lambda: [count_up()], *[lambda x: next(x[0])] * 2),
    "cache": (lambda: functools.cache(Box), *[lambda x: x() is x()] * 2),
    "callback": (lambda: [2, 1], lambda x: x.sort(key=lambda n: -n), len),
    "thread": (threading.Thread, *[lambda x: x.is_alive() or bool(x.ident) or x.start()] * 2),
    "proxy": (Box, add_by_proxy, add_by_proxy),
    "within a call": (Box, add_in_two_threads, lambda _: None),
}  # fmt: skip


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("name", RACES)
def test_a_race_is_found_wherever_the_state_is(name):
    result = race(*RACES[name], shrink=False)
    assert result.verdict == "reject" and result.failure_switches, result


@pytest.mark.slow
@pytest.mark.parametrize("is_older", [False, True])
def test_the_loop_of_a_worker_is_traced(is_older):
    def start_worker():
        def work():
            while box := jobs.get():
                box.count += 1
                jobs.task_done()

        jobs = queue.Queue()
        threading.Thread(target=work, daemon=True).start()
        jobs.put(Box())
        jobs.join()
        while not jobs.not_empty._waiters:
            time.sleep(0.001)
        return jobs

    def setup():
        box = Box()
        box.jobs = older or start_worker()
        return box

    def overwrite(box):
        box.count = 10

    older = is_older and start_worker()
    result = race(setup, lambda x: x.jobs.put(x), overwrite, invariant=lambda x: x.count >= 10)
    if older:
        older.put(None)
    assert result.verdict == "reject"


@pytest.mark.slow
def test_tracing_keeps_no_object_alive():
    def drop(box):
        boxes = [Box()]
        reference = weakref.ref(boxes[0])
        del boxes
        assert reference() is None

    assert race(Box, drop, Box.add, observe=Box.read).exit == 0


def list_codes(code):
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from list_codes(constant)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("module", [asyncio.tasks, asyncio.streams, functools, dis])
def test_the_depths_of_the_stack_agree_with_the_compiler(module):
    for code in list_codes(compile(Path(module.__file__).read_bytes(), "", "exec")):
        assert operands.find_depths(code, list(dis.get_instructions(code))), code
        for site in sites.find_sites(code, "", "").values():
            if site.slots and site.rule is not sites.use_cell:
                assert site.slots.start >= operands.count_variables(code), code


def test_every_opcode_that_loads_stores_or_calls_has_a_rule():
    real = {name for name, number in dis.opmap.items() if number < 256}
    verbs = ("LOAD", "STORE", "DELETE", "CALL", "BINARY", "UNPACK")
    # They use constants or local variables, or belong to the definition of a class.
    private = "FAST CONST SMALL_INT INTRINSIC CLOSURE ASSERTION CLASS LOCALS FROM_DICT"
    for name in real - sites.RULES.keys():
        assert not name.startswith(verbs) or any(word in name for word in private.split()), name


# what is listed


@pytest.mark.slow
def test_the_first_use_of_a_library_is_listed(library):
    calls = [lambda _: library["find_rate"]()] * 2
    assert list_subjects(race(Box, *calls, invariant=bool)) == ["first_use"]
    assert list_subjects(race(Box, *calls, invariant=bool)) == []


@pytest.mark.slow
def test_a_first_use_within_a_line_is_listed():
    shared = {}

    def add(box):
        box.items = shared.get("items") or shared.setdefault("items", {"tea": 1})

    assert list_subjects(race(Box, add, add, invariant=bool, schedules=20)) == ["first_use"]


def add_by_timer(box):
    threading.Timer(3, box.add).start()


async def add_by_task(box):
    async def add():
        await asyncio.sleep(3)
        count = box.count
        await asyncio.sleep(1)
        box.count = count + 1

    box.items[asyncio.create_task(add())] = 0
    await asyncio.sleep(0)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("call", [add_by_timer, add_by_task])
def test_delayed_work_runs_or_is_listed(call):
    run = functools.partial(race, Box, call, call, invariant=lambda x: x.count != 1, shrink=False)
    assert "delayed_work" in list_subjects(run(schedules=10), is_short=True)
    assert run(patience=5).verdict == "reject"


def start_thread(box):
    def work():
        while not threading.Event().wait(3):
            box.add()

    threading.Thread(target=work).start()
    return box


async def start_task(box):
    async def work():
        while True:
            await add_in_two_steps(box, 3)

    box.items[asyncio.create_task(work())] = 0
    return box


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("start", [start_thread, start_task])
def test_a_periodic_worker_of_setup_runs_or_is_listed(start):
    call = Box.read if start is start_thread else add_in_two_steps
    run = functools.partial(race, lambda: start(Box()), call, call, invariant=bool, schedules=10)
    assert "delayed_work" in list_subjects(run(), is_short=True)
    assert "delayed_work" not in list_subjects(run(patience=5), is_short=True)


@dataclass
class Row:
    key: int = 1
    count: int = field(default=0, compare=False, repr=False)
    stamp: int = field(default_factory=itertools.count().__next__, compare=False)


@pytest.mark.slow
def test_fields_that_equality_ignores_are_compared():
    result = race(Row, Box.add, Box.add, observe=lambda row: {"rows": [row]})
    assert "count=2" in result.failure.expected and "count=1" in result.failure.actual
    assert list_subjects(race(Row, Box.add, lambda _: 0, observe=lambda row: row)) == ["stamp"]


@pytest.mark.slow
def test_the_fields_of_a_key_are_compared():
    @dataclass(unsafe_hash=True)
    class Key:
        count: int = field(default=0, compare=False)

    result = race(Key, Box.add, Box.add, observe=lambda key: {key: 0}, shrink=False)
    assert result.verdict == "reject"


@pytest.mark.slow
def test_a_field_that_equality_uses_is_left_to_it():
    class Bag:
        def __init__(self):
            self.items = []

        def __eq__(self, other):
            return sorted(self.items) == sorted(other.items)

    def fill(bag):
        bag.items.append(1)
        bag.items.append(2)

    assert race(Bag, fill, fill, observe=lambda bag: bag).exit == 0


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("invariant", [None, lambda busy: not busy])
def test_a_state_that_never_changes_is_listed(invariant):
    result = race(Box, Box.add, Box.add, observe=lambda box: box.is_busy, invariant=invariant)
    assert list_subjects(result) == ["changes"]


# the report


@pytest.mark.slow
def test_a_long_failure_is_short_and_names_the_lines_of_the_library(library, tmp_path):
    def draw(box):
        for number in range(15):
            (tmp_path / "journal").write_text(str(number))
        library["draw"](box)

    result = race(Box, draw, draw, observe=Box.read)
    assert (result.failure_switches, result.cause.subject) == (1, "the attribute `Box.count`")
    assert all(" at lottery.py:6 " in access for access in result.cause.accesses)
    assert len(str(result).splitlines()) <= 60


@pytest.mark.slow
def test_the_cause_may_be_guarded_by_a_lock_or_lie_across_an_await():
    def add(box):
        with box.lock:
            count = box.count
        with box.lock:
            box.count = count + 1

    async def add_later(box):
        box.count = await asyncio.sleep(0, box.count + 1)

    for call in (add, add_later):
        assert race(Box, call, call, observe=Box.read).cause.subject == "the attribute `Box.count`"


@pytest.mark.slow
def test_statements_are_shown_in_their_library_and_a_late_commit_is_known(library, tmp_path):
    def use(work, _=None):
        with closing(sqlite3.connect(tmp_path / "db", isolation_level=None)) as db:
            return work(db)

    def run(work):
        script = "drop table if exists visits; create table visits as select 0 as n"
        reset = functools.partial(use, lambda db: db.executescript(script))
        read = functools.partial(use, lambda db: db.execute("select n from visits").fetchall())
        return race(reset, *[functools.partial(use, work)] * 2, observe=read, schedules=15)

    cause = run(library["visit"]).cause
    assert cause.subject == "`visits`" and " at lottery.py:17 " in cause.accesses[1]
    assert not list_subjects(
        run(lambda db: [*db.execute("update visits set n = n + 1 returning n")])
    )


@pytest.mark.slow
def test_a_saved_failure_names_its_points_for_another_process(tmp_path):
    (tmp_path / "twice.py").write_text(
        "import spectrace\n"
        "def step(x):\n"
        "    for _ in range(9): x[0] += 1\n"
        "result = spectrace.race(lambda: [0], step, step, invariant=lambda x: x[0] != 12)\n"
        "print(result.found_by, result.schedules)\n"
    )
    run = functools.partial(subprocess.check_output, cwd=tmp_path, text=True)
    assert run([sys.executable, "twice.py"]).startswith("schedules")
    assert run([sys.executable, "twice.py"]) == "saved 1\n"


@pytest.mark.slow
def test_a_long_test_shows_its_progress(monkeypatch, capsys):
    monkeypatch.setattr(runner, "PROGRESS_SECONDS", 0)
    race(Box, Box.add, Box.read)
    assert "2 of at most 500 schedules" in capsys.readouterr().err
