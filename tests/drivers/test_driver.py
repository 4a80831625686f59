"""Driving code: verdicts, shrinking, saved failures, choices, outputs, faults and replays."""

import asyncio
import json
import random

import pytest
from handoff_code import BUGS, Handoff

import spectrace
from spectrace.testing import Driver, DriverError, action, on

QUICK = {"saved": False, "steps": 300}

COUNTER = """protocol counter
param top: int = 3
var total: 0..top = 0
action Add(n: 1..2)
    require total + n <= top
    total += n
action Clear
    total := 0
instance small: top = 3
"""

DICE = """protocol dice
var start: 0..2 in 0..2
var face: 0..3 = 0
var shown: 0..3 = 0
action Roll
    require face == 0
    choose pips in 1..3
    face := pips
action Show
    require face != 0
    shown := face
    face := 0
"""

JOBS = """protocol jobs
sort Job
var waiting: set[Job] = {}
var done: set[Job] = {}
action Submit(j: Job)
    require j not in waiting and j not in done
    waiting += {j}
fair action Finish(j: Job)
    require j in waiting
    waiting -= {j}
    done += {j}
instance two: Job = 2
"""

PIPE = """protocol pipe
network fifo
message Item(n: 0..1)
single process Source
    var started: bool = false
    action Start
        require not started
        started := true
        send Item(0)
        send Item(1)
single process Sink
    durable got: seq[0..1] = []
    on Item(n)
        got := got + [n]
instance plain: fault loss <= 0
instance faulty: fault loss <= 1, fault duplication <= 1, fault crash(Sink) <= 1
"""


SAFE = """protocol safe
var stage: 0..14 = 0
var dial: 0..9999 = 0
action Press(key: 0..2)
    if stage < 14 and key == stage % 3
        stage += 1
    else
        stage := 0
action Turn(by: 1..3)
    dial := (dial * 7 + by) % 10000
"""


@pytest.fixture(scope="module")
def specs(tmp_path_factory):
    folder = tmp_path_factory.mktemp("specs")
    for text in (COUNTER, DICE, JOBS, PIPE, SAFE):
        (folder / f"{text.split()[1]}.spec").write_text(text)
    return folder


@pytest.fixture
def counter(specs):
    class Counter(Driver, spec=specs / "counter.spec"):
        def setup(self):
            self.total = 0

        @action
        def Add(self, n):
            self.total += n

        @action
        def Clear(self):
            self.total = 0

        def observe(self):
            return {"total": self.total}

    return Counter


# the shard handoff


@pytest.mark.slow(drafts=True)
def test_right_code_takes_every_transition():
    result = spectrace.drive(Handoff, saved=False, steps=1000)
    assert (result.verdict, result.exit, result.trace) == ("accept", 0, None)
    assert result.exhaustive and result.transitions == result.transitions_taken == 6352
    assert not result.never_taken and not result.warnings


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_is_found_and_shrunk(bug):
    result = spectrace.drive(Handoff, saved=False, fixtures={"bug": bug})
    assert (result.verdict, result.exit, len(result.trace)) == ("reject", 14, BUGS[bug])
    assert result.failure.expected != result.failure.actual
    assert result.scenario in str(result) and result.failure.text in result.html()
    assert json.loads(json.dumps(result.data()))["failure"]["text"] == result.failure.text
    steps = result.scenario.splitlines()[1:]
    assert spectrace.scenario(Handoff._target.spec, steps, "two").verdict == "possible"
    again = spectrace.drive(Handoff, replay=result.scenario, fixtures={"bug": bug})
    assert again.failure.text == result.failure.text


@pytest.mark.slow
def test_a_counterexample_shows_whether_the_code_has_its_bug(tmp_path):
    found = spectrace.check(Handoff._target.spec, "stale")
    buggy = {"bug": "stale answer"}
    result = spectrace.drive(Handoff, replay=found, fixtures=buggy)
    assert (result.verdict, result.exit, result.reproduced) == ("violated", 12, True)
    assert result.violation == "OneOwner" and len(result.trace) == len(found.trace)

    file = tmp_path / "stale.itf.json"
    file.write_text(spectrace.explorer(Handoff._target.spec, "stale", start=found.trace).itf())
    assert spectrace.drive(Handoff, "stale", replay=file, fixtures=buggy).verdict == "violated"

    fixed = spectrace.drive(Handoff, replay=found.trace)
    assert (fixed.verdict, fixed.reproduced) == ("reject", False)
    with pytest.raises(spectrace.UsageError, match="is not possible in handoff · two"):
        spectrace.drive(Handoff, "two", replay=found)


# strategies


@pytest.mark.slow
def test_equal_seeds_give_equal_runs_and_leave_random_alone(counter):
    random.seed(5)
    wanted = random.Random(5).random()
    first, second = (spectrace.drive(counter, seed=3, **QUICK) for _ in range(2))
    assert (first.steps, first.behaviours) == (second.steps, second.behaviours)
    assert random.random() == wanted


@pytest.mark.slow
def test_the_tour_alone_finds_a_bug_in_one_transition(counter):
    class Rare(counter, sizes={"top": 400}):
        def Add(self, n):  # it inherits the mark
            self.total += n + (self.total == 397 and n == 1)

    assert spectrace.drive(Rare, tour=False, **QUICK).verdict == "accept"
    result = spectrace.drive(Rare, saved=False, steps=0, shrink=False)
    assert (result.failure.expected, result.failure.actual) == ("398", "399")


@pytest.mark.slow
def test_walks_find_a_bug_in_private_state(counter):
    class Worn(counter):
        clears = 0

        def Clear(self):
            self.clears += 1
            self.total = int(self.clears == 30)

    assert spectrace.drive(Worn, saved=False, steps=0).verdict == "accept"
    assert spectrace.drive(Worn, saved=False, steps=3000).inputs == ["Clear"] * 30


def test_guided_walks_replace_the_tour_of_a_large_graph(counter):
    result = spectrace.drive(counter, sizes={"top": 10**6}, max_transitions=1000, **QUICK)
    assert result.verdict == "accept" and list(result.phases) == ["walks", "guided"]
    assert not result.exhaustive and "too large for a tour" in str(result)


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("seed", range(3))
def test_guided_walks_find_what_random_walks_do_not(specs, seed):
    class Safe(Driver, spec=specs / "safe.spec"):
        stage = 0

        @action
        def Press(self, key):
            self.stage = self.stage + 1 if key == self.stage % 3 else 0
            assert self.stage < 14

        @action
        def Turn(self, by):
            pass

    options = {"saved": False, "shrink": False, "seed": seed, "max_transitions": 100}
    result = spectrace.drive(Safe, steps=5000, **options)
    assert result.verdict == "reject" and list(result.phases) == ["walks", "guided"]


@pytest.mark.slow
def test_numbers_may_outgrow_the_packed_states(counter, tmp_path):
    spec = tmp_path / "open.spec"
    spec.write_text(COUNTER.replace("total: 0..top", "total: int"))

    class Open(counter, spec=spec, sizes={"top": 150}):
        pass

    result = spectrace.drive(Open, **QUICK)
    assert result.transitions == result.transitions_taken == 151 + 150 + 149


@pytest.mark.slow
def test_a_saved_failure_is_tried_first(counter, tmp_path):
    class Broken(counter):
        def Clear(self):
            assert self.total < 3, "too full"
            self.total = 0

    first = spectrace.drive(Broken, saved=tmp_path, depth=10)
    assert len(first.trace) == 3 and "too full" in first.failure.text
    assert "in Clear" in first.failure.traceback and "player.py" not in first.failure.traceback
    second = spectrace.drive(Broken, saved=tmp_path, seed=1, shrink=False)
    assert second.phases == {"saved": 3} and second.inputs == first.inputs

    first.saved_in.write_text("[1, 2")
    assert "cannot be read" in spectrace.drive(Broken, saved=tmp_path, shrink=False).warnings[0]
    assert (
        "cannot be saved" in spectrace.drive(Broken, saved=first.saved_in, shrink=False).warnings[0]
    )


def test_a_failure_that_does_not_repeat_is_still_one(counter):
    once = iter([1])

    class Flaky(counter):
        def Clear(self):
            self.total = next(once, 0)

    result = spectrace.drive(Flaky, **QUICK)
    assert result.verdict == "reject" and "did not fail again" in result.warnings[0]


@pytest.mark.verdict
def test_no_step_is_no_pass(counter):
    class Idle(counter):
        skip = ("Add", "Clear")

    result = spectrace.drive(Idle, **QUICK)
    assert (result.verdict, result.exit, result.never_taken) == ("inconclusive", 20, [*Idle.skip])


def test_teardown_runs_after_each_behaviour(counter):
    calls = []

    class Tidy(counter):
        def teardown(self):
            calls.append(self)

    assert spectrace.drive(Tidy, **QUICK).behaviours == len(set(calls))


# choices


@pytest.fixture
def dice(specs):
    class Dice(Driver, spec=specs / "dice.spec"):
        faces = (1, 2, 3)
        face = shown = 0

        @action
        def Roll(self):
            self.face = random.choice(self.faces)

        @action
        def Show(self):
            self.shown, self.face = self.face, 0

        def observe(self):
            return {"shown": self.shown}  # the choice shows only one step later

    return Dice


@pytest.mark.slow
def test_the_code_may_take_any_outcome(dice):
    assert spectrace.drive(dice, **QUICK).verdict == "accept"

    class Loaded(dice):
        faces = (1, 2, 3, 4)

    result = spectrace.drive(Loaded, **QUICK)
    assert result.inputs == ["Roll", "Show"]
    assert (result.failure.expected, result.failure.actual) == ("1 or 2 or 3", "4")


def test_steps_that_are_left_out_for_uncertainty_are_reported(dice, tmp_path):
    spec = tmp_path / "dice.spec"
    spec.write_text(DICE + "action Cheat\n    require start == 2\n    shown := 3\n")

    class Unsure(dice, spec=spec):
        @action
        def Cheat(self):
            self.shown = 3

    result = spectrace.drive(Unsure, **QUICK)
    assert result.never_taken == ["Cheat"] and not result.exhaustive
    assert "some steps were not tried" in result.warnings[0]


def test_outcomes_that_the_code_never_takes_are_not_covered(dice):
    class Fixed(dice):
        faces = (2,)

        def observe(self):
            return {"shown": self.shown, "face": self.face, "start": 1}

    result = spectrace.drive(Fixed, **QUICK)
    assert result.exhaustive and (result.transitions_taken, result.transitions) == (4, 72)


def test_the_test_makes_the_choices_that_the_driver_asks_for(dice):
    class Told(dice):
        def setup(self):
            self.start = self.initial["start"]

        def Roll(self, pips):
            self.face = pips

        def observe(self):
            return {"shown": self.shown, "start": self.start}

    result = spectrace.drive(Told, **QUICK)
    assert result.transitions_taken == result.transitions == 72

    class Stuck(Told):
        def setup(self):
            self.start = min(1, self.initial["start"])

    result = spectrace.drive(Stuck, **QUICK)
    assert result.trace.initial["start"] == 2 and "expect start == 2" in result.scenario


# outputs


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("bug", "text"),
    [
        (None, None),
        ("sleeps", "a wake-up is lost"),
        ("twice", "Finish('Job1'), which the spec does not allow here: line 9: `j in waiting`"),
    ],
)
def test_outputs(specs, bug, text):
    class Jobs(Driver, spec=specs / "jobs.spec"):
        outputs = ("Finish",)

        @action
        def Submit(self, j):
            for _ in range({"sleeps": 0, "twice": 2}.get(bug, 1) if j == "Job1" else 1):
                self.did("Finish", j)

    result = spectrace.drive(Jobs, **QUICK)
    if bug:
        assert text in result.failure.text and result.inputs == ["Submit(Job1)"]
    else:
        assert result.verdict == "accept" and result.exhaustive and not result.never_taken


@pytest.mark.parametrize(
    ("report", "text"),
    [
        (("Finnish", "Job1"), "did you mean `Finish`"),
        (("Finish", "Job1", 2), "with other arguments"),
        (("Finish", 1), "must be a name of Job"),
    ],
)
def test_wrong_reports(specs, report, text):
    class Jobs(Driver, spec=specs / "jobs.spec"):
        outputs = ("Finish",)

        @action
        def Submit(self, j):
            self.did(*report)

    with pytest.raises(DriverError, match=text):
        spectrace.drive(Jobs, **QUICK)


# messages and faults


@pytest.fixture
def pipe(specs):
    class Pipe(Driver, spec=specs / "pipe.spec"):
        messages = ({"type": "Item", "n": 0, "tag": "own"}, {"type": "Item", "n": 1, "tag": "own"})

        def setup(self):
            self.got = []

        @action
        def Start(self):
            for message in self.messages:
                self.network.send("sink", message)

        @on("Item")
        def deliver(self, to, message):
            assert to == "Sink" and message.pop("tag") == "own"  # a copy of the code's object
            self.got.append(message["n"])

        def restart(self, process):
            assert process == "Sink"

        def observe(self):
            return {"got": self.got}

    return Pipe


@pytest.mark.slow
def test_faults_are_steps(pipe):
    result = spectrace.drive(pipe, "faulty", **QUICK)
    assert result.verdict == "accept" and result.transitions_taken == result.transitions

    class Forgetful(pipe):
        def restart(self, process):
            self.got = []

    assert spectrace.drive(Forgetful, "faulty", **QUICK).inputs[-1] == "Sink crashes and restarts"


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("sent", "text"),
    [
        ([("Item", 1), ("Item", 0)], "in another order"),
        ([("Item", 0)], "other messages"),
        ([("Item", 0), ("Item", 1), ("Item", 1)], "other messages"),
        ([("Iten", 0)], "did you mean `Item`"),
        ([("Item", None)], "`Item.n` is None"),
    ],
)
def test_wrong_messages(pipe, sent, text):
    class Wrong(pipe):
        messages = sent

    assert text in spectrace.drive(Wrong, **QUICK).failure.text


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("message", [{"n": 0}, {"type": "Item", "m": 0}, ("Item", "0"), ("Item",)])
def test_a_message_of_the_wrong_shape_is_an_error_even_if_the_code_catches_all(pipe, message):
    class Careless(pipe):
        def Start(self):
            try:
                self.network.send("sink", message)
            except Exception:
                return

    with pytest.raises(DriverError, match="the code sends"):
        spectrace.drive(Careless, **QUICK)


# mistakes in the driver


def method(source):
    names = {"action": action, "on": on}
    exec(source, names)
    return {n: x for n, x in names.items() if n not in ("action", "on", "__builtins__")}


@pytest.mark.parametrize(
    ("source", "text"),
    [
        ("@action\ndef Clean(self): ...", "no action `Clean`\nhint: did you mean `Clear`"),
        ("@on('Add')\ndef deliver(self, to, message): ...", "hint: use `@action`"),
        (
            "def Add(self): ...",
            r"`Add\(self\)` does not fit `Add`\nhint: write `def Add\(self, n\)`",
        ),
        ("def Clear(self, n): ...", "does not fit"),
        ("def Clear(self): yield", "has a `yield`"),
        ("outputs = 'Add'", "must be a list of names"),
        ("outputs = ['Add']", "is also in `outputs`"),
        ("skip = ['Ad']", "did you mean `Add`"),
        ("ignored_messages = ['Ping']", "has no such message"),
        ("def observe(self): return {'totl': 0}", "no such variable\nhint: did you mean `total`"),
        ("def observe(self): return {'total': '0'}", "`total` is '0', but it must be an int"),
        ("def observe(self): return {'total': False}", "must be an int"),
        ("def observe(self): pass", "`observe` returns None"),
        ("def setup(self, tmp_path): ...", "`setup` needs `tmp_path`"),
        ("def setup(self): self.sort('Node')", "no sort or process `Node`"),
    ],
)
def test_mistakes(counter, source, text):
    with pytest.raises(DriverError, match=text):
        spectrace.drive(type("Wrong", (counter,), method(source)), **QUICK)


def test_missing_methods(specs):
    def drive(spec, source, instance=None):
        driver = type("Wrong", (Driver,), method(source), spec=specs / spec)
        return spectrace.drive(driver, instance, **QUICK)

    with pytest.raises(DriverError, match="no method for `Add`, `Clear`"):
        drive("counter.spec", "")
    with pytest.raises(DriverError, match="the method `Add` lacks `@action`"):
        drive("counter.spec", "def Add(self, n): ...")
    with pytest.raises(DriverError, match="did you mean `observe`"):
        drive("counter.spec", "def obseve(self): ...")
    with pytest.raises(DriverError, match="there is no `restart`"):
        drive("pipe.spec", "skip = ['Start', 'Item']", "faulty")
    with pytest.raises(DriverError, match="nothing was checked"):
        drive("counter.spec", "def perform(self, step): ...")


def test_an_exception_that_is_named_like_one_of_pytest_is_a_failure(tmp_path):
    (tmp_path / "counter.spec").write_text(COUNTER)

    class Exit(Exception):
        pass

    class Leaving(Driver, spec=tmp_path / "counter.spec"):
        def perform(self, step):
            raise Exit(0)

    assert spectrace.drive(Leaving, **QUICK).verdict == "reject"


def test_a_replay_reports_a_property_without_a_value(tmp_path):
    (tmp_path / "counter.spec").write_text(COUNTER + "invariant Share: 6 // (2 - total) != 0\n")

    class Idle(Driver, spec=tmp_path / "counter.spec"):
        checks_itself = True

        def perform(self, step):
            pass

    result = spectrace.drive(Idle, replay=["Add(2)"])
    assert (result.violation, result.exit) == ("Share", 75)


def test_a_forbidden_output_of_a_late_timer_is_a_warning(tmp_path):
    (tmp_path / "jobs.spec").write_text(JOBS)

    class Late(Driver, spec=tmp_path / "jobs.spec"):
        outputs = ("Finish",)

        @action
        async def Submit(self, j):
            asyncio.get_running_loop().call_later(1, self.did, "Finish", "Job1")

    result = spectrace.drive(Late, replay=["Submit(Job2)"])
    assert any("while timers fire" in warning for warning in result.warnings)
