"""Drivers that make the requests of a `.run.toml`, and report their replies."""

import asyncio
import shutil
import sys
from pathlib import Path

import mirror_code
import pytest
from mirror_code import Ignored, Mirror

import spectrace
from spectrace.drivers.outline import write_outline
from spectrace.testing import Driver, DriverError, action, on, request
from spectrace_impl.requests.history import History, omit

SPEC = Path(__file__).parents[1] / "support" / "mirror" / "mirror.spec"
FAST = {"saved": False, "steps": 40, "depth": 10}


class Nodes(Driver, spec=SPEC):
    early, bug = "keep", None

    def setup(self):
        self.code = Mirror(self.network.send, self.early, self.bug)

    @on("Copy", "Copied")
    def deliver(self, to, message):
        self.code.handle(message)

    def observe(self):
        return self.code.observe()


class Served(Nodes):
    @request
    def write(self, v, reply):
        self.code.write(v, reply)

    @request("read")
    def ask_primary(self, reply):
        self.code.read(reply)

    @request
    def get(self, reply):
        self.code.get(reply)


class Plain(Nodes):
    @action
    def Write(self, v):
        self.code.write(v, Ignored())

    @action
    def Read(self):
        return self.code.value


def vary(base=Served, spec=None, **members):
    return type("Varied", (base,), members, spec=spec)


def copy_spec(folder, old, new):
    """The spec with changed settings."""
    settings = SPEC.with_suffix(".run.toml")
    (folder / settings.name).write_text(settings.read_text().replace(old, new))
    return shutil.copy(SPEC, folder)


def list_subjects(result):
    return {entry.subject for entry in result.not_checked if not entry.is_excused}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("early", ["keep", "refuse", "give_up"])
def test_the_code_may_refuse_or_delay_what_the_spec_holds_back(early):
    result = spectrace.drive(vary(early=early), strict=True, **FAST)
    assert result.exit == 0, str(result)
    assert result.refused_count and result.transitions_taken == result.transitions


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize(
    ("bug", "length", "text"),
    [
        ("early_reply", 1, "its reply is due only after on Copied"),
        ("dirty_read", 2, "the spec has not taken its action Read"),
        ("overlapping_write", 2, "other messages"),
        ("stale_kept", 4, "answered with None, but its reply should be Value"),
        ("refuses_all", 1, "is refused, but its reply should be none"),
        ("wrong_value", 2, "`Backup: get()` is answered with 'Value"),
        ("refuses_and_keeps", 4, "other messages"),
        ("no_reply", 3, "is due, but the code is idle"),
        ("two_replies", 3, "not open"),
    ],
)
def test_a_bug_is_found_and_shrunk(bug, length, text):
    result = spectrace.drive(vary(bug=bug), **FAST)
    assert result.verdict == "reject" and text in result.failure.text, str(result)
    assert len(result.inputs) == length


@pytest.mark.slow
def test_guided_walks_make_requests():
    result = spectrace.drive(Served, max_transitions=0, **FAST)
    assert result.verdict == "accept" and result.phases["guided"]


@pytest.mark.slow
def test_a_held_request_is_explained_saved_and_can_be_skipped(tmp_path):
    driver = vary(bug="dirty_read")
    options = FAST | {"saved": tmp_path}
    assert "dirty" in spectrace.drive(driver, **options).failure.remark
    assert spectrace.drive(driver, **options).found_by == "saved"
    skipped = spectrace.drive(vary(driver, skip=["refused read"]), **FAST)
    assert [(x.subject, x.is_excused) for x in skipped.not_checked] == [("refused read", True)]


@pytest.mark.slow
def test_a_bound_holds_requests_back_unless_the_settings_lift_it(tmp_path):
    spec = copy_spec(tmp_path, 'most = "unbounded"', "")
    result = spectrace.drive(vary(spec=spec, early="refuse"), shrink=False, **FAST)
    assert result.verdict == "reject" and "writes < most" in result.failure.remark


@pytest.mark.slow
def test_a_busy_node_takes_only_concurrent_requests(tmp_path):
    driver = vary(spec=copy_spec(tmp_path, "concurrent = true", ""), bug="dirty_read")
    result = spectrace.drive(driver, sizes={"waits": False}, **FAST)
    assert "neither is `concurrent`" in result.failure.text


@pytest.mark.slow
def test_code_that_follows_a_faulty_spec_violates_the_object():
    options = FAST | {"steps": 1000}
    result = spectrace.drive(vary(bug="dirty_read"), sizes={"waits": False}, **options)
    assert "no linearization" in result.failure.text
    assert result.inputs[1:] == ["Primary: read()", "Backup: get()"]


@pytest.mark.slow
@pytest.mark.parametrize(("late", "verdict"), [("ok", "accept"), ("unknown", "reject")])
def test_a_timer_may_bring_a_due_reply_but_not_replace_it(late, verdict):
    async def get(self, reply):
        arguments = (reply, self.code.copy) if late == "ok" else (reply.unknown,)
        asyncio.get_running_loop().call_later(1, *arguments)

    assert spectrace.drive(vary(get=get), **FAST).verdict == verdict


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("ending", "has_action", "is_listed"),
    [
        ("__call__", False, True),
        ("refused", False, True),
        ("unknown", False, False),
        ("__call__", True, False),
    ],
)
def test_a_time_out_that_no_action_explains_is_listed(tmp_path, ending, has_action, is_listed):
    async def write(self, v, reply):
        if self.code.dirty:
            return reply.refused()
        copied = asyncio.Event()
        self.code.write(v, copied.set)
        try:
            await asyncio.wait_for(copied.wait(), 5)
        except TimeoutError:
            if has_action:
                self.code.dirty = False
            return getattr(reply, ending)()
        return reply()

    driver = vary(write=write, early="refuse")
    if has_action:
        spec = Path(copy_spec(tmp_path, '"on Copied"', '["on Copied", "GoOn"]'))
        go_on = "action GoOn\n        dirty := false\n    on Copied"
        spec.write_text(spec.read_text().replace("on Copied", go_on))
        driver = vary(driver, spec, skip=["GoOn"])
    result = spectrace.drive(driver, **FAST)
    assert result.verdict == "accept"
    assert list_subjects(result) == ({"time-outs"} if is_listed else set())


@pytest.mark.slow
def test_giving_up_a_due_reply_is_listed():
    driver = vary(get=lambda self, reply: reply.unknown() if self.code.copy else reply(None))
    assert list_subjects(spectrace.drive(driver, **FAST)) == {"request get"}


@pytest.mark.slow
def test_giving_up_a_running_request_is_listed():
    def write(self, v, reply):
        if self.code.dirty or not self.code.writes:
            return self.code.write(v, reply)
        self.code.write(v, Ignored())
        return reply.unknown()

    assert list_subjects(spectrace.drive(vary(write=write), **FAST)) == {"abandoned write"}


@pytest.mark.slow
def test_a_call_that_was_given_up_does_not_hide_lost_requests():
    def setup(self):
        Nodes.setup(self)
        self.code.hold = lambda retry, reply: (reply.unknown(), setattr(self, "is_stuck", True))

    def read(self, reply):
        if not self.is_stuck:
            self.code.read(reply)

    def write(self, v, reply):
        return reply.refused() if self.code.dirty else self.code.write(v, reply)

    driver = vary(setup=setup, is_stuck=False, ask_primary=read, write=write)
    assert list_subjects(spectrace.drive(driver, **FAST)) == {"unanswered read"}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("ending", ["refused", "unknown"])
@pytest.mark.parametrize("is_timed", [False, True])
def test_code_that_takes_no_call_after_giving_one_up_is_listed(ending, is_timed):
    async def write(self, v, reply):
        if self.is_stuck:
            if is_timed:
                await asyncio.sleep(5)
            return getattr(reply, ending)()
        self.is_stuck = self.code.dirty
        return reply.unknown() if self.is_stuck else self.code.write(v, reply)

    driver = vary(is_stuck=False, write=write, early="refuse")
    assert list_subjects(spectrace.drive(driver, **FAST)) == {"unanswered write"}


@pytest.mark.slow
def test_held_requests_that_the_code_loses_are_listed():
    result = spectrace.drive(vary(early="drop"), **FAST)
    assert result.verdict == "accept"
    assert list_subjects(result) == {"unanswered read", "unanswered write"}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("retries", [False, True])
def test_a_heartbeat_does_not_hide_lost_requests(retries):
    def setup(self):
        Nodes.setup(self)
        kept = []
        self.code.hold = lambda retry, reply: kept.append((retry, reply))

        async def beat():
            while True:
                await asyncio.sleep(1)
                while retries and kept and not self.code.dirty:
                    retry, reply = kept.pop(0)
                    retry(reply)

        self.spawn(beat())

    result = spectrace.drive(vary(setup=setup), **FAST)
    assert result.verdict == "accept"
    assert list_subjects(result) == (set() if retries else {"unanswered read", "unanswered write"})


@pytest.mark.slow
def test_a_time_out_that_answers_a_held_read_is_listed():
    async def read(self, reply):
        is_clean = asyncio.Event()
        self.code.read(lambda value: (reply(value), is_clean.set()))
        try:
            await asyncio.wait_for(is_clean.wait(), 5)
        except TimeoutError:
            reply(self.code.value)

    assert list_subjects(spectrace.drive(vary(ask_primary=read), **FAST)) == {"time-outs"}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(
    ("bug", "text"),
    [("goes_on", "`value` differs"), ("retries", "`value` differs"), ("raises", "raises KeyError")],
)
def test_what_a_timer_does_to_a_held_write_is_listed(bug, text):
    def write(self, v, reply):
        def expire():
            if bug == "raises":
                raise KeyError(v)
            if bug == "goes_on" or not self.code.dirty:
                self.code.value = v

        if not self.code.dirty:
            return self.code.write(v, reply)
        if v != self.code.value:
            asyncio.get_running_loop().call_later(5, expire)
        return reply.unknown() if bug == "goes_on" else reply.refused()

    result = spectrace.drive(vary(write=write), **FAST)
    assert text in {entry.subject: entry.reason for entry in result.not_checked}["time-outs"]


@pytest.mark.slow
def test_a_time_out_that_outlives_its_answer_is_listed():
    def write(self, v, reply):
        def expire():
            return reply.unknown() if self.code.dirty else reply.refused()

        if not self.code.dirty:
            asyncio.get_running_loop().call_later(5, expire)
        self.code.write(v, reply)

    result = spectrace.drive(vary(write=write, early="refuse"), **FAST)
    assert list_subjects(result) == {"time-outs"}


@pytest.mark.slow
def test_a_replay_lists_a_history_that_is_not_decided(monkeypatch):
    steps = ["Primary: Read(none)"]
    assert not list_subjects(spectrace.drive(Served, replay=steps))
    monkeypatch.setattr(History, "check", lambda self: (None, [omit("too long", "shorten it")]))
    assert list_subjects(spectrace.drive(Served, replay=steps)) == {"Linearizable"}


@pytest.mark.verdict
def test_a_driver_without_requests_keeps_its_verdict(tmp_path):
    result = spectrace.drive(vary(Plain, bug="early_reply"), strict=True, **FAST)
    assert (result.verdict, result.exit) == ("accept", 20)
    assert list_subjects(result) == {"request write", "request read", "request get"}
    damaged = spectrace.drive(vary(Plain, copy_spec(tmp_path, "[sizes]", "[")), **FAST)
    assert (damaged.verdict, list_subjects(damaged)) == ("accept", {"requests"})


def test_what_a_driver_leaves_out_of_its_requests_is_listed():
    @request
    def read(self, reply):
        reply.unknown()
        return "unused"

    result = spectrace.drive(vary(Plain, read=read), **FAST)
    requests = {"request write", "request read", "request get"}
    assert list_subjects(result) == {*requests, "Linearizable", "Read", "read", "unanswered read"}


@pytest.mark.slow
def test_a_crash_ends_the_calls_of_its_node_and_a_stopped_node_gets_none():
    def restart(self, process):
        self.code.writer, self.code.kept = None, []

    def stop(self, process):
        self.code.get = None

    options = FAST | {"faults": "crash(Primary) <= 1, stop(Backup) <= 1"}
    assert spectrace.drive(vary(restart=restart, stop=stop), **options).verdict == "accept"
    result = spectrace.drive(vary(restart=lambda self, process: None), **options)
    assert "lost in a crash" in result.failure.text


def test_a_replay_makes_the_requests_of_its_steps():
    steps = ["Primary: Write(Value2)"]
    assert spectrace.drive(Served, replay=steps).reproduced
    assert spectrace.drive(vary(bug="early_reply"), replay=steps).verdict == "reject"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["run.ndjson", "run.itf.json"])
def test_the_replay_of_a_record_makes_its_requests(tmp_path, name):
    record = tmp_path / name
    spectrace.run(SPEC, clients=3, duration=0.3, record=record)
    result = spectrace.drive(Served, replay=record)
    assert result.verdict == "accept" and result.result_count > 5, str(result)
    for wrong in (vary(bug="early_reply"), vary(get=lambda self, reply: reply())):
        assert spectrace.drive(wrong, replay=record).verdict == "reject"


@pytest.mark.slow
def test_the_replay_of_a_record_makes_the_reads_that_had_to_wait(tmp_path):
    waiting = 'process = "Primary"\nreply = { when = "not dirty", value = "value" }'
    spec = copy_spec(tmp_path, 'action = "Read"', waiting)
    record = tmp_path / "run.ndjson"
    run = spectrace.run(spec, clients=9, duration=0.2, timers={"Read": 9}, record=record)
    driver = vary(spec=spec, skip=["Read"])
    result = spectrace.drive(driver, replay=record)
    assert result.verdict == "accept" and result.result_count == run.outcome.counts["return"]
    assert spectrace.drive(vary(driver, bug="dirty_read"), replay=record).verdict == "reject"


def test_a_request_needs_the_action_of_a_process(tmp_path):
    spec = Path(copy_spec(tmp_path, '"Read"', '"Tick"'))
    spec.write_text(
        spec.read_text() + "var on_time: bool = false\naction Tick\n    on_time := true\n"
    )
    with pytest.raises(spectrace.UsageError, match="no action `Tick`"):
        spectrace.drive(vary(spec=spec))


def test_the_outline_of_a_driver_has_the_requests(tmp_path):
    text = write_outline(SPEC, None, tmp_path)
    assert "@request\n    def write(self, v, reply):" in text and "def Write" not in text


@pytest.mark.parametrize(
    ("members", "options", "text"),
    [
        ({"x": request("wirte")(lambda self: 0)}, {}, "did you mean `write`"),
        ({"write": lambda self, v: 0}, {}, r"def write\(self, v, reply\)"),
        ({"outputs": ["Read"]}, {}, "the action of a request"),
        ({}, {"threads": 2}, "does not work with `threads`"),
    ],
)
def test_mistakes(members, options, text):
    with pytest.raises(DriverError, match=text):
        spectrace.drive(vary(**members), **options)


@pytest.mark.slow
@pytest.mark.parametrize(("bug", "exit"), [("none", 0), ("dirty_read", 14), ("early_reply", 14)])
def test_a_program_takes_requests(bug, exit):
    command = [sys.executable, mirror_code.__file__, bug]
    assert spectrace.drive(SPEC, command=command, strict=True, shrink=False, **FAST).exit == exit
