"""When the code leads, it has to reach the goals of the spec's settings once the faults end."""

import asyncio

import pytest
from raft_code import Peer, Peers

import spectrace
from spectrace.drivers.leading import recovery
from spectrace.testing import Driver, DriverError, action, on, request

BELL = """protocol bell
sort Guest
param most: int = 1000
network set
message Ring
message Open
single process Door
    on Ring from g
        send Open to g
process Guest
    durable waits: bool = false
    durable tries: 0..most = 0
    action Come
        require not waits
        waits := true
        send Ring
    action Again
        require waits and tries < most
        tries += 1
        send Ring
    on Open
        waits := false
step Counts: forall g: Guest. tries'[g] >= tries[g]
instance two: Guest = 2
"""
OPERATION = 'operations.acquire = { begins = "Come", done = "not waits" }\n'
REQUEST = 'requests.enter = { action = "Come", reply = { step = "on Open" } }\n'


class Bell(Driver):
    not_checked = ("most", "request enter", "Linearizable")
    _repeats = True

    def setup(self):
        self.replies = {guest: [] for guest in self.sort("Guest")}
        self.tries = dict.fromkeys(self.replies, 0)

    def _come(self, guest, reply=lambda: None):
        if not self.replies[guest]:
            self.network.send("Door", "Ring")
        self.replies[guest].append(reply)

    @action
    def Again(self, guest):
        self.tries[guest] += 1
        if self._repeats:
            self.network.send("Door", "Ring")

    @on("*")
    def deliver(self, to, message, sender):
        if message == "Ring":
            self.network.send(sender, "Open")
        while self.replies.get(to):
            self.replies[to].pop()()

    def observe(self):
        return {"waits": {g: bool(x) for g, x in self.replies.items()}, "tries": self.tries}


@pytest.fixture
def lead(tmp_path):
    def drive(settings, members=(), text=BELL, **options):
        (tmp_path / "bell.spec").write_text(text)
        (tmp_path / "bell.run.toml").write_text(settings)
        if REQUEST in settings:
            come = request("enter")(lambda self, guest, reply: self._come(guest, reply))
        else:
            come = action("Come")(lambda self, guest: self._come(guest))
        driver = type("Bell", (Bell,), {"come": come, **dict(members)}, spec=tmp_path / "bell.spec")
        defaults = {"saved": False, "steps": 30, "depth": 20, "shrink": False, "strict": True}
        return spectrace.drive(driver, code_leads=True, **defaults | options)

    return drive


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("goal", [OPERATION, REQUEST], ids=["operation", "request"])
@pytest.mark.parametrize(
    ("network", "faults", "loses"),
    [("set", "", True), ("bag", "", False), ("fifo", "", False), ("fifo", "loss <= 2", True)],
)
def test_code_stalls_exactly_if_it_never_repeats_a_lost_message(lead, goal, network, faults, loses):
    options = {"text": BELL.replace("network set", f"network {network}"), "faults": faults}
    for seed in range(2):
        right = lead(goal, seed=seed, **options)
        assert right.exit == 0 and right.recoveries, right
        wrong = lead(goal, {"_repeats": False}, seed=seed, **options)
        assert (wrong.exit, bool(wrong.stalls)) == (20 * loses, loses), wrong


def test_a_stall_is_shrunk_saved_and_drawn(lead, tmp_path):
    result = lead(OPERATION, {"_repeats": False}, shrink=True, saved=tmp_path)
    (stall,) = result.data()["stalls"]
    assert result.inputs == [f"{stall['node']}: Come"]
    assert "STALLED" in result.draw() and "Again (in the recovery)" in str(result)
    again = lead(OPERATION, {"_repeats": False}, saved=tmp_path, seed=7, strict=False)
    assert (again.found_by, again.inputs, again.exit) == ("saved", result.inputs, 20)


@pytest.mark.parametrize("declaration", ['may_block = "it rings once"', "reliable = true"])
def test_the_settings_can_excuse_it(lead, declaration):
    result = lead(OPERATION + declaration, {"_repeats": False})
    assert result.exit == 0 and "STALLED" not in str(result), result


@pytest.mark.slow
def test_may_block_excuses_no_stall_that_needs_no_fault(lead):
    @on("*")
    def deliver(self, to, message, sender):
        if not (message == "Ring" and self.tries[sender] >= 1):  # the door ignores the impatient
            Bell.deliver(self, to, message, sender)

    members = {"_repeats": False, "deliver": deliver}
    result = lead(OPERATION + 'may_block = "it rings once"', members, shrink=True)
    assert result.exit == 20 and "without any fault" in str(result), result
    assert result.lost == 0 and not any("again receives" in text for text in result.inputs)


@pytest.mark.slow
def test_polling_in_vain_costs_no_later_recovery(lead, monkeypatch):
    @action("Come")
    async def come(self, guest):
        self._come(guest)
        while self.replies[guest]:
            asyncio.get_running_loop().time()
            await asyncio.sleep(0.1)

    def count_recoveries(polls):
        monkeypatch.setattr(recovery, "MAX_POLLS", polls)
        members = {"_repeats": False, "come": come}
        return lead(OPERATION + 'may_block = "it rings once"', members, steps=300).recoveries

    monkeypatch.setattr(recovery, "PATIENCE", 10)
    assert count_recoveries(5000) >= count_recoveries(0) > 0


def test_the_code_is_not_blamed_for_the_limits_of_the_test(lead):
    assert not lead(OPERATION, sizes={"most": 1}).stalls
    assert not lead(OPERATION, {"skip": ["Again"]}).stalls
    assert not lead(OPERATION, faults="stop(Door)").stalls
    assert not lead(OPERATION, {"skip": ["Open"]}).stalls
    blind = lead(OPERATION, {"observe": lambda self: {"tries": self.tries}})
    assert "does not show `waits`" in "\n".join(blind.verbose())


@pytest.mark.slow
def test_messages_that_circulate_in_vain_are_a_stall(lead):
    def bounce(self, to, message, sender):
        self.network.send(sender, message)

    assert lead(OPERATION + "reliable = true", {"deliver": bounce}).stalls


@pytest.mark.slow
def test_a_stock_that_is_not_used_up_excuses_no_missing_reply(lead):
    come = "    durable coins: 0..9 = 9\n    action Come\n        require coins > 0\n"
    assert lead(REQUEST, {"_repeats": False}, BELL.replace("    action Come\n", come)).stalls


@pytest.mark.verdict
@pytest.mark.slow
def test_a_bound_that_may_hide_a_stall_is_no_pass(lead):
    wave = "    var waves: int = 0\n    action Wave\n        require waves < few\n"
    text = BELL.replace("    on Open", wave + "        waves += 1\n    on Open")
    text = text.replace("network", "param few: int = 1\nnetwork")

    def observe(self):
        return Bell.observe(self) | {"waves": {g: getattr(self, g, 0) for g in self.tries}}

    members = {"observe": observe, "wave": action("Wave")(lambda self, g: setattr(self, g, 1))}
    members["not_checked"] = ["most", "few"]
    assert lead(OPERATION, members, text).exit == 0
    members["_repeats"] = False
    result = lead(OPERATION, members, text)
    assert result.exit == 20 and "stall at few" in str(result), result
    members["not_checked"].append("stall at few")
    assert lead(OPERATION, members, text).exit == 0
    assert lead(OPERATION, members, text, sizes={"few": 9}).exit == 20


@pytest.mark.verdict
def test_a_mistake_in_the_settings_is_no_pass(lead):
    result = lead(OPERATION.replace("not waits", "not wiats"), steps=10)
    assert result.exit == 20 and "wiats" in str(result), result


@pytest.mark.slow
def test_a_skipped_action_with_an_unobserved_guard_may_be_needed(lead):
    members = {"skip": ["Again"], "observe": lambda self: {"waits": Bell.observe(self)["waits"]}}
    result = lead(OPERATION, members)
    assert not result.stalls and "never takes `Again`" in str(result.not_checked)


@pytest.mark.slow
def test_an_action_without_a_method_may_be_needed(lead):
    knock = "    action Knock\n        require waits\n        send Ring\n    on Open"
    result = lead(OPERATION, {"_repeats": False}, BELL.replace("    on Open", knock))
    assert not result.stalls and "never takes `Knock`" in str(result.not_checked)


@pytest.mark.slow
def test_the_tries_of_another_process_do_not_count(lead):
    def observe(self):
        return Bell.observe(self) | {"tries": self.tries | {"Guest1": 1000}}

    result = lead(OPERATION, {"observe": observe}, BELL.replace("waits and tries", "tries"))
    assert not result.stalls and "stall at most" in str(result), result


@pytest.mark.slow
def test_a_saved_stall_needs_no_share_of_the_steps(lead, tmp_path, monkeypatch):
    assert lead(OPERATION, {"_repeats": False}, saved=tmp_path).stalls
    monkeypatch.setattr("spectrace.drivers.leading.recovery.FREE_STEPS", 0)
    assert lead(OPERATION, {"_repeats": False}, saved=tmp_path).found_by == "saved"


@pytest.mark.slow
def test_an_exception_while_a_stall_is_shrunk_is_a_failure(lead):
    runs = []
    members = {"_repeats": False, "teardown": lambda self: runs.append(None)}
    assert lead(OPERATION, members).stalls
    members["teardown"] = lambda self: runs.pop()  # raises once the walks are over
    assert lead(OPERATION, members, shrink=True).exit == 14


def test_a_decision_for_zero_is_one(lead):
    text = BELL.replace("    on Open", "    def decided() = none if waits else 0\n    on Open")
    result = lead("", text=text)
    assert result.recoveries and not result.stalls


def test_an_exception_in_a_recovery_is_a_failure(lead):
    result = lead(OPERATION, {"Again": lambda self, guest: 1 / 0}, depth=1, shrink=True)
    assert (result.exit, len(result.inputs), result.warnings) == (14, 2, [])


@pytest.mark.parametrize("network", ["set", "bag", "fifo"])
def test_no_message_takes_longer_than_the_limit(lead, network):
    delays = set()

    def tick(self):
        loop = asyncio.get_running_loop()
        self.network.send("Door", ("at", loop.time()), sender="Guest1")
        loop.call_later(1, tick, self)

    def deliver(self, to, message):
        delays.add(round(asyncio.get_running_loop().time() - message[1]))

    members = {
        "setup": tick,
        "deliver": deliver,
        "observe": lambda _: {},
        "skip": ["Come", "Again"],
    }
    text = BELL.replace("network set", f"network {network}")
    lead("", {**members, "max_delay": 2.5}, text, steps=80)
    assert delays == {0, 1, 2}
    lead("", members, text, steps=80)
    assert max(delays) > 2


def test_a_useless_limit_is_listed_or_refused(lead):
    assert "never moved" in str(lead("", {"max_delay": 1}))
    with pytest.raises(DriverError, match="number of seconds"):
        lead("", {"max_delay": "1s"})


@pytest.mark.slow
@pytest.mark.parametrize("problem", ["no new command", "catch up"])
def test_a_store_has_to_go_on_at_every_replica(monkeypatch, problem):
    append = Peer.append
    if problem == "catch up":  # followers never learn of a commit
        monkeypatch.setattr(Peer, "append", lambda *arguments: append(*arguments[:-1], 0))
    else:
        monkeypatch.setattr(Peer, "confirm", lambda *_: None)
    result = spectrace.drive(Peers, code_leads=True, steps=50, saved=False, shrink=False)
    assert problem in result.stalls[0]["problem"]


BOARD = """protocol board
sort Desk, Note
param room: int = 2
network set
process Desk
    var chairs: bool = false
    var notes: seq[Note, room] = []
    action Chair
        require not chairs
        chairs := true
    action Pin(note: Note)
        require chairs and len(notes) < room
        notes += [note]
invariant OneChair: len({d for d in Desk if chairs[d]}) <= 1
instance three: Desk = 3, Note = 2
"""
BOARD_SETTINGS = """accepts = "Pin"
replaces_leader = "Chair"
store = { log = "notes", ready = "chairs" }
sizes = { room = "unbounded" }
"""


@pytest.mark.slow
@pytest.mark.parametrize("repairs", [True, False])
def test_no_failover_rescues_a_backup_that_only_lacks_a_repair(tmp_path, repairs):
    (tmp_path / "board.spec").write_text(BOARD)
    (tmp_path / "board.run.toml").write_text(BOARD_SETTINGS)

    class Board(Driver, spec=tmp_path / "board.spec"):
        def setup(self):
            self.notes = {desk: [] for desk in self.sort("Desk")}
            self.chair = None

        @action
        def Chair(self, desk):
            self.chair = desk
            self.notes[desk] = list(max(self.notes.values(), key=len))
            self.publish(0)

        @action
        def Pin(self, desk, note):
            self.notes[desk].append(note)
            self.publish(0 if repairs else len(self.notes[desk]) - 1)

        def publish(self, first):
            for desk in (x for x in self.notes if x != self.chair):
                self.network.send(desk, ("Notes", first, self.notes[self.chair][first:]))

        @on("*")
        def deliver(self, desk, message):
            _, first, notes = message
            if first <= len(self.notes[desk]):
                self.notes[desk][first : first + len(notes)] = notes

        def observe(self):
            return {"notes": self.notes, "chairs": {x: x == self.chair for x in self.notes}}

    result = spectrace.drive(Board, code_leads=True, steps=3000, seed=1, saved=False, strict=True)
    assert bool(result.stalls) != repairs
