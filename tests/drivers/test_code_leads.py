"""`drive --code-leads`: the code's own messages, timers and requests, judged by properties."""

import asyncio
import json
import sys
import uuid
from itertools import permutations
from pathlib import Path

import pytest
from called import REPO
from judgements import judgement
from mirror_code import Mirror
from raft_code import BUGS, Peers

import spectrace
from spectrace.testing import Driver, DriverError, action, on, request

RELAY = """protocol relay
param most: int = 2
param alarm: int = 1000
network bag
message Item(n: 0..most)
single process Source
    durable made: 0..most = 0
    action Make
        require made < most
        made += 1
        send Item(made)
single process Sink
    durable got: 0..most = 0
    on Item(n)
        got := max(got, n)
invariant Behind: got <= made
invariant Quiet: got < alarm
step Grows: got' >= got
instance one: bound made <= 1
"""
RELAY_TLA = r"""---- MODULE Relay ----
EXTENDS Naturals
VARIABLES made, got
Init == made = 0 /\ got = 0
Make == made < got + 3 /\ made' = made + 1 /\ UNCHANGED got
Take == \E n \in got..made: got' = n /\ UNCHANGED made
Next == Make \/ Take
Behind == got <= made /\ made <= got + 3
Grows == [][got' >= got]_got
Small == made <= 1
====
"""
MIRROR = REPO / "tests/support/mirror/mirror.spec"


class Relay(Driver):
    def setup(self):
        self.made = self.got = 0
        self.seen = []

    @action
    def Make(self):
        self.made += 1
        self.network.send("Sink", f"{self.made} <b>{uuid.uuid4()}")

    @on("*")
    def deliver(self, to, message):
        self.seen.append(int(message.split()[0]))
        self.got = max(self.seen)

    def observe(self):
        return {"made": self.made, "got": self.got}


def overwrite(self, to, message):
    self.got = int(message.split()[0])


@pytest.fixture
def lead(tmp_path):
    """Drives a subclass of `Relay` with these members."""
    (tmp_path / "relay.run.toml").write_text('[sizes]\nmost = "unbounded"\n')
    (tmp_path / "Relay.tla").write_text(RELAY_TLA)
    config = "INIT Init NEXT Next INVARIANT Behind PROPERTY Grows CONSTRAINT Small"
    (tmp_path / "Relay.cfg").write_text(config)

    def drive(members=(), file="relay.spec", text=RELAY, **options):
        (tmp_path / "relay.spec").write_text(text)
        driver = type("Relay", (Relay,), dict(members), spec=tmp_path / file)
        defaults = {"saved": False, "steps": 60, "shrink": False, "code_leads": True}
        return spectrace.drive(driver, **defaults | options)

    return drive


def list_gaps(result):
    return {entry.subject: entry.reason for entry in result.not_checked if not entry.is_excused}


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("file", ["relay.spec", "Relay.tla"])
def test_right_code_passes_with_messages_of_its_own(lead, file):
    result = lead({"outputs": ["Take"] if file.endswith("tla") else []}, file, strict=True)
    assert result.exit == 0 and {"Behind", "Grows"} <= set(result.properties), result
    assert "not conformance" in str(result) and "not conformance" in result.draw()


@pytest.mark.slow
@pytest.mark.parametrize("file", ["relay.spec", "Relay.tla"])
def test_a_violation_is_shrunk_saved_and_drawn(lead, file, tmp_path):
    members = {"deliver": overwrite, "skip": ["Behind"]}
    result = lead(members, file, shrink=True, saved=tmp_path)
    assert (result.exit, result.violation, len(result.inputs)) == (14, "Grows", 4), result
    assert [state["got"] for state in result.trace.states] == [0, 0, 0, 2, 1]
    assert "&lt;b&gt;" in result.draw() and "Sink" in result.trace.draw("mermaid")
    assert json.loads(json.dumps(result.data()))["trace"]["steps"][-1]["state"]["got"] == 1
    assert result.report.itf()["states"][-1]["got"] == {"#bigint": "1"}
    again = lead(members, file, saved=tmp_path, seed=5)
    assert (again.found_by, again.inputs) == ("saved", result.inputs)


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize(
    ("network", "faults", "expected"),
    [
        ("fifo", "", set()),
        ("fifo", "loss <= 1", {"skips"}),
        ("fifo", "duplication <= 1", {"repeats"}),
        ("bag", "", {"skips", "reorders"}),
        ("set", "", {"skips", "reorders", "repeats"}),
    ],
)
def test_the_network_is_that_of_the_instance(lead, network, faults, expected):
    found = set()

    def teardown(self):
        skipped = max(self.seen, default=0) - len(set(self.seen))
        repeated = len(self.seen) - len(set(self.seen))
        facts = {"skips": skipped, "repeats": repeated, "reorders": self.seen != sorted(self.seen)}
        found.update(fact for fact in facts if facts[fact])
        assert not faults or skipped + repeated <= 1

    text = RELAY.replace("network bag", f"network {network}")
    assert lead({"teardown": teardown}, text=text, faults=faults, steps=160, depth=30).exit == 0
    assert found == expected


@pytest.mark.slow
def test_a_partition_heals_if_the_protocol_needs_all_processes(lead):
    reached = []
    lead({"teardown": lambda self: reached.append((self.made, len(self.seen)))}, steps=600)
    delivered = [seen for made, seen in reached if made + seen == 200]
    assert min(delivered) > 15


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("has_heartbeat", [False, True])
@pytest.mark.parametrize(
    ("network", "faults"), [("set", "crash(Sink) <= 1"), ("bag", "duplication <= 1")]
)
def test_every_short_order_of_silent_steps_is_taken(lead, network, faults, has_heartbeat):
    text = RELAY.replace("network bag", f"network {network}").replace("made < most", "made < 1")
    text += "var done: bool = false\naction Finish\n    require not done\n    done := true\n"
    text += "action Beat\n    require done or not done\n" * has_heartbeat
    orders = set()
    members = {
        "deliver": lambda self, to, message: self.seen.append("get"),
        "restart": lambda self, _: self.seen.append("crash"),
        "Finish": action("Finish")(lambda self: self.seen.append("finish")),
        "observe": lambda self: {"made": self.made, "done": "finish" in self.seen},
        "teardown": lambda self: orders.add(tuple(self.seen[:3])),
    }
    if has_heartbeat:
        members["Beat"] = action("Beat")(lambda self: None)
    lead(members, text=text, faults=faults, steps=2000, depth=12)
    steps = ["get", "get", "finish"] + ["crash"] * (network == "set")
    assert orders >= set(permutations(steps, 3))


@pytest.mark.slow
def test_only_a_parameter_that_is_not_unbounded_limits_the_run(lead, tmp_path):
    text = RELAY.replace("got < alarm", "forall n: 0..most. n == 12 implies got < n")
    assert lead(text=text).violation == "Quiet"
    (tmp_path / "relay.run.toml").unlink()
    assert "may have limited the run" in list_gaps(lead(text=text))["most"]
    doubled = lead({"observe": lambda self: {"made": 9 * self.made, "got": 0}})
    assert "leaves its type" in list_gaps(doubled)["made"]


@pytest.mark.parametrize("budget", [2, 0])
def test_a_fault_without_a_message_in_the_spec_is_listed(lead, budget):
    text = RELAY.replace("message Item(n: 0..most)\n", "").replace("send Item(made)", "")
    text = text.replace("on Item(n)", "action Take(n: 0..most)")
    result = lead(text=text, faults=f"loss <= {budget}")
    assert ("losses" in list_gaps(result)) == (budget > 0)


def test_a_map_over_an_unbounded_range_needs_only_its_used_entries(lead):
    text = RELAY + "ghost has: map 0..most -> bool = {n: false for n in 0..most}\n"
    text += "invariant Few: forall n: 0..most. has[n] implies n < 9\n"
    result = lead({"observe": lambda self: {"has": dict.fromkeys(self.seen, True)}}, text=text)
    assert result.violation == "Few" and "its guard reads `made`" in str(result)


def test_sent_is_known_if_the_messages_translate(lead):
    text = RELAY.replace("network bag", "network set") + "invariant One: not sent Item(2)\n"
    assert "does not show" in list_gaps(lead(text=text))["One"]
    members = {"translate": lambda self, message: ("Item", int(message.split()[0]))}
    assert lead(members, text=text).violation == "One"


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("file", ["relay.spec", "Relay.tla"])
def test_what_could_not_fail_is_listed(lead, file):
    partial = lead({"observe": lambda self: {"got": self.got, "made": ...}}, file, strict=True)
    assert partial.exit == 20 and "reads `made`" in list_gaps(partial)["Behind"]
    frozen = lead({"observe": lambda self: {"got": 0, "made": 0}}, file)
    assert frozen.verdict == "inconclusive" and "no step could" in list_gaps(frozen)["Behind"]


def test_the_observed_part_of_a_property_is_judged(lead):
    text = RELAY.replace("got < alarm", "got <= made and got < alarm")
    members = {"observe": lambda self: {"got": self.got}}
    assert "only the rest" in list_gaps(lead(members, text=text))["Quiet"]
    result = lead(members, text=text, sizes={"alarm": 3})
    assert result.violation == "Quiet" and "got < alarm is false" in result.failure.text


@pytest.mark.slow
@pytest.mark.parametrize("file", ["relay.spec", "Relay.tla"])
@pytest.mark.parametrize("limit", [3, 1000])
def test_a_conjunct_without_a_value_hides_no_other(lead, tmp_path, file, limit):
    spec = f"forall n: 0..1. ((made < 0 and [1][got] > n) or got >= 0) and got < {limit}"
    tla = rf"\A n \in 0..1: ((made < 0 /\ <<1>>[got] > n) \/ got >= 0) /\ got < {limit}"
    (tmp_path / "Relay.tla").write_text(RELAY_TLA.replace("got <= made", tla))
    members = {"observe": lambda self: {"got": self.got}}
    result = lead(members, file, RELAY.replace("got <= made", spec))
    assert result.violation == "Behind" if limit == 3 else "no value" in list_gaps(result)["Behind"]


def test_a_violation_counts_even_if_it_is_costly_to_confirm(lead, monkeypatch):
    monkeypatch.setattr("spectrace.drivers.leading.monitor.PROPERTY_UNITS", 100)
    text = RELAY.replace("got < alarm", "got < 2 or (forall n: 0..500. n + got < 500)")
    assert lead(text=text).violation == "Quiet"


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("member", ["setup", "deliver", "observe", "teardown"])
def test_an_exception_fails(lead, member):
    async def fail(self, *args):
        raise ArithmeticError("planted")

    result = lead({member: fail})
    assert result.exit == 14 and "planted" in str(result) and "planted" in result.draw()


@pytest.mark.parametrize("owner", ["Source", None])
def test_timers_fire_but_not_those_of_a_crashed_process(lead, owner):
    async def tick(self, life):
        while True:
            await asyncio.sleep(1)
            assert life is self.life
            self.Make()

    def restart(self, process):
        self.life = object()
        self.spawn(tick(self, self.life))

    def setup(self):
        Relay.setup(self)
        with self.running_as(owner):
            self.restart("Source")

    members = {"setup": setup, "restart": restart, "skip": ["Make"]}
    result = lead(members, faults="crash(Source) <= 2", depth=40)
    assert result.verdict == "accept" and {"timer", "crash", "delivery"} <= set(result.events)
    assert ("timers" in list_gaps(result)) == (owner is None)


def test_a_stopped_process_gets_nothing(lead):
    result = lead({"stop": lambda self, _: delattr(self, "seen")}, faults="stop(Sink)", depth=20)
    assert result.verdict == "accept" and result.events["stop"]


def test_a_late_timer_fires_once_after_its_guard_has_become_false(lead):
    text = RELAY.replace("made < most", "is_open").replace(
        "durable made", "var is_open: bool = true\n    durable made"
    )

    def make(self):
        assert self.got == 0
        Relay.Make(self)

    members = {"Make": make, "observe": lambda self: {"got": self.got, "is_open": not self.got}}
    # The invariant reads `made`, which this driver does not show.
    assert judgement(lead(members, text=text)) == ("inconclusive", 20, "property Behind")
    assert lead({**members, "late_timers": ["Make"]}, text=text).exit == 14


def test_nothing_to_cancel_fails_only_where_the_guard_is_known_to_hold(lead):
    members = {"Make": lambda self: self.cancel("worker")}
    assert lead(members).verdict == "reject"
    assert lead({**members, "observe": lambda self: {"got": 0}}).verdict == "inconclusive"


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "make",
    [
        r"made' = made + 1 /\ made' <= got + 3",
        r"made' \in {n \in {made + 1}: n <= got + 3}",
        r"made' \in {made + 1, made + 9} /\ got' = got /\ ~(made' > got' + 3)",
        r"\A n \in {3, 4}: made < got + n /\ made' = made + 1",
    ],
)
def test_a_formula_with_primes_can_disable_an_action(lead, tmp_path, make):
    text = RELAY_TLA.replace(r"made < got + 3 /\ made' = made + 1", f"({make})")
    (tmp_path / "Relay.tla").write_text(text)
    assert lead({"outputs": ["Take"]}, "Relay.tla", strict=True).exit == 0


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("names", [["*"], ["Item", "Note"], ["Item"]])
def test_a_message_that_only_the_code_handles_is_delivered_or_listed(tmp_path, names):
    spec = tmp_path / "relay.spec"
    spec.write_text(RELAY.replace("network bag", "network set\nmessage Note"))

    class Noting(Driver, spec=spec):
        @action
        def Make(self):
            self.network.send("Sink", "Item")
            self.network.send("Sink", "Note")

        @on(*names)
        def deliver(self, to, message):
            assert message != "Note"

    result = spectrace.drive(Noting, code_leads=True, steps=50, saved=False, shrink=False)
    is_listed = "on Note" in [entry.subject for entry in result.not_checked]
    assert is_listed if names == ["Item"] else result.exit == 14


def test_the_method_for_all_messages_gets_those_that_no_other_names(lead):
    assert lead({"ping": on("Ping")(lambda self, to, message: 1 / 0)}).verdict == "accept"


@pytest.mark.slow
def test_a_choice_from_a_large_unobserved_set_has_a_value(lead):
    text = RELAY + "var pool: seq[0..300, 2] = [1]\n"
    text += "action Pick\n    choose k in elems(pool)\n    pool := [k]\n"
    picked = set()
    lead({"Pick": action("Pick")(lambda self, k: picked.add(k))}, text=text)
    assert picked and picked <= set(range(301))


@pytest.mark.slow
def test_mistakes(lead):
    with pytest.raises(DriverError, match="cannot be an address"):
        lead({"Make": lambda self: self.network.send("Sink", "1", sender=["host", 1])})
    with pytest.raises(DriverError, match="'nowhere', which is no process"):
        lead({"Make": lambda self: self.network.send("nowhere", b"")})
    with pytest.raises(DriverError, match="takes `n`"):
        lead({"deliver": lambda self, n: None})
    with pytest.raises(spectrace.UsageError, match="cannot be combined"):
        lead(threads=2)


def test_a_difference_in_messages_names_the_option(lead):
    assert "--code-leads" in str(lead(code_leads=False))


@pytest.mark.slow
@pytest.mark.parametrize("bug", [None, "dirty_read", "early_reply", "two_replies"])
def test_requests_are_judged_by_their_object(bug):
    class Served(Driver, spec=MIRROR):
        def setup(self):
            self.code = Mirror(self.network.send, "refuse", bug)

        @request
        def write(self, v, reply):
            self.code.write(v, reply)

        @request
        def read(self, reply):
            self.code.read(reply)

        @request
        def get(self, reply):
            self.code.get(reply)

        @on("Copy", "Copied")
        def deliver(self, to, message):
            self.code.handle(message)

    result = spectrace.drive(Served, code_leads=True, steps=160, saved=False, shrink=False)
    assert result.exit == (14 if bug else 0), result
    assert (result.violation == "Linearizable") == (bug in ("dirty_read", "early_reply"))
    assert bug or result.properties == ["Linearizable"]


@pytest.mark.slow
def test_the_replies_of_a_recovery_are_judged():
    class Forgetful(Driver, spec=MIRROR):
        @request
        def write(self, v, reply):
            reply()

        @request
        def read(self, reply):
            reply(None)

        @request
        def get(self, reply):
            reply(None)

    # A walk of one step cannot read after a write.
    result = spectrace.drive(Forgetful, code_leads=True, steps=80, depth=1, saved=False)
    assert result.violation == "Linearizable", result


@pytest.mark.slow
@pytest.mark.parametrize(("bug", "exit"), [("none", 0), ("early_reply", 14)])
def test_a_program_leads(bug, exit):
    command = [sys.executable, Path(__file__).with_name("mirror_code.py"), bug]
    options = {"code_leads": True, "steps": 120, "saved": False, "shrink": False, "strict": True}
    assert spectrace.drive(MIRROR, command=command, **options).exit == exit


@pytest.mark.slow
@pytest.mark.parametrize("bug", [None, *BUGS])
def test_another_raft_under_the_shipped_properties(bug):
    driver = type("Peers", (Peers,), {"_bug": bug})
    options = {"steps": 3_000 if bug else 400, "saved": False, "shrink": False, "strict": True}
    result = spectrace.drive(driver, code_leads=True, **options)
    assert result.violation if bug else result.exit == 0, result


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_a_crash_comes_between_the_requests_of_rivals(tmp_path, monkeypatch, seed):
    monkeypatch.setattr("spectrace.drivers.leading.walks.CRASH_CHANCES", [0])
    monkeypatch.setattr("spectrace.drivers.leading.walks.EARLY_STEPS", 0)
    spec = tmp_path / "poll.spec"
    spec.write_text("""protocol poll
sort Node
network bag
message Ask
process Node
    durable asked: bool = false
    action Stand
        send Ask
    on Ask
        asked := true
instance five: Node = 5, fault crash(Node) <= 1
""")
    hits = []

    class Poll(Driver, spec=spec):
        def setup(self):
            self.steps = []

        @action
        def Stand(self, node):
            for peer in sorted(set(self.sort("Node")) - {node}):
                self.network.send(peer, "Ask")

        def restart(self, process):
            self.steps.append((process, "crash", None))

        @on("*")
        def deliver(self, to, message, sender):
            self.steps.append((to, message, sender))
            if message == "Ask":
                self.network.send(sender, "Yes")
            asked = [x[2] for x in self.steps if x[:2] == (to, "Ask")]
            if [x[:2] for x in self.steps[-2:]] == [(to, "crash"), (to, "Ask")]:
                hits.append(len(set(asked[-2:])) == 2)

    result = spectrace.drive(Poll, code_leads=True, steps=400, depth=40, seed=seed, saved=False)
    assert sum(hits) > result.events["crash"] / 5


@pytest.mark.slow
def test_a_step_property_that_is_false_across_an_overlap_is_no_pass(lead):
    async def setup(self):
        self.made = self.got = 0
        self.spawn(asyncio.Event().wait())

    async def deliver(self, to, message):
        await asyncio.sleep(0)
        self.got = min(self.got + 1, self.made)

    text = RELAY.replace("got' >= got", "got' <= got + 1")
    result = lead({"setup": setup, "deliver": on("*")(deliver)}, text=text, steps=600, seed=1)
    assert result.exit == 20 and "steps that overlap" in list_gaps(result)["Grows"], result
