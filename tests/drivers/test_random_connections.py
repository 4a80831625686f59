"""`network tcp` in both directions: drivers of random specs, and the histories of simple code."""

import random
import re
from collections import defaultdict

import pytest
from every_walk import play_all
from fuzz.tcp_protocols import TcpProtocol
from judgements import verdict_despite
from reference_code import Reference
from tiers import chunks

import spectrace
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.drivers.models.spec import list_signatures
from spectrace.testing import Driver, action, on

pytestmark = pytest.mark.verdict
FAST = {"saved": False, "steps": 100}


def list_closed(instance, before, step, after):
    """The connections that the process of a step is newly done with, but for a notice's own."""
    me, closed = step.chosen.get("self", step.process), []
    for name in (x for x in before if x.startswith(f"noticed {step.process} ")):
        others = name.replace("noticed", "finished")
        for peer in before[name][me] if step.kind in ("action", "handler") else ():
            old, new = (
                {*range(x[name][me][peer]), *(x[others][me][peer] if others in x else ())}
                for x in (before, after)
            )
            closed += [(peer, number) for number in sorted(new - old)]
    if step.kind == "handler" and not step.received:
        action = next(
            x for x in instance.actions if x.name == step.action and x.process == step.process
        )
        *peer, number = (dict(step.binders)[x] for x, _ in action.params if x != "self")
        return [x for x in closed if x != ([*peer, action.ends[1]][0], number)]
    return closed


def make_driver(reference, bug=None):
    """The reference interpreter as the code. It is not told of breaks, so it keeps all states
    that fit. Each message has a serial number, by which a lost one would show."""
    instance = reference.instance

    def follow_unseen(states):
        for state in states:
            for step, after in reference.steps(state):
                is_unseen = step.kind == "disconnect" or step.action.startswith("listen ")
                if is_unseen and after not in states:
                    states.append(after)
        return states

    class Interpreted(Driver, spec=instance):
        choices = tuple(c for s in list_signatures(instance) for c in s.choices)

        def setup(self):
            self.net, self.states, self.delivered = self.network, reference.initial[:], set()
            self.shown, self.serial = self.states[0], 0

        def perform(self, given):
            if given.message and not given.is_refused:
                assert given.message[-1] not in self.delivered
                self.delivered.add(given.message[-1])
            found = [
                (state, step, after)
                for state in follow_unseen(self.states)
                for step, after in reference.steps(state)
                if reference.label(step, state) == given.label
            ]
            if given.is_refused:
                return
            state, step, after = found[0]
            self.states = [x for *_, x in found]
            planted = bug[1] if bug and bug[0] == given.label else None
            self.shown = state if planted == "forget" else after
            closed = list_closed(instance, state, step, after)
            for message in step.sent if planted != "silence" else ():
                *fields, used, to, sender = map(reference.plain, message.values)
                # A close has come first if it has moved the sender on, or has lost the message.
                is_lost = repr(message) not in repr(list(after.values()))
                for peer, number in closed[:]:
                    if reference.plain(peer) == to and (
                        number < used or (number == used and is_lost)
                    ):
                        self.net.close(to, number)
                        closed.remove((peer, number))
                self.serial += 1
                self.net.send(to, (message.name, *fields, self.serial), sender)
            for peer, number in closed:
                self.net.close(reference.plain(peer), number)

        def translate(self, message):
            return message[:-1]

        def observe(self):
            return {name: reference.plain(self.shown[name]) for name in reference.visible}

    return Interpreted


def draw_bug(rng, reference, transitions):
    for _, state, step, after in rng.sample(transitions, len(transitions)):
        if step.sent and rng.random() < 0.5:
            return reference.label(step, state), "silence"
        if any(state[name] != after[name] for name in reference.visible):
            return reference.label(step, state), "forget"
    return None


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(16, always=2))
def test_the_spec_leads_through_random_specs(chunk, tmp_path):
    checked = 0
    for seed in range(chunk * 12, chunk * 12 + 12):
        (path := tmp_path / f"drawn{seed}.spec").write_text(TcpProtocol(seed).text())
        try:
            reference = Reference(spectrace.bind(path))
            transitions = reference.transitions(400)
        except EvaluationError, spectrace.SpecErrors:
            continue
        if not transitions:
            continue
        checked += 1
        right = spectrace.drive(make_driver(reference), seed=seed, **FAST)
        if "step Slow" in path.read_text() and spectrace.check(path).property == "Slow":
            assert (right.verdict, right.exit) == ("violated", 12), (seed, str(right))
            continue
        assert right.verdict == "accept", (seed, str(right))
        assert right.transitions == len(transitions)
        assert right.exhaustive or reference.instance.bound, (seed, str(right))
        if bug := draw_bug(random.Random(seed), reference, transitions):
            wrong = spectrace.drive(make_driver(reference, bug), seed=seed, **FAST)
            assert wrong.verdict == "reject", (seed, bug, str(wrong))
        led = type("Led", (Driver,), {"perform": lambda *_: None, "checks_itself": True}, spec=path)
        # It shows no variable, so a property may be left out.
        blind = spectrace.drive(led, code_leads=True, **FAST)
        assert verdict_despite(blind, "property *") == "accept", (seed, str(blind))
    assert checked >= 2


DIARY = """protocol diary
network tcp
message Note
message Thanks
message News
single process Reader
    {dials}
    durable read: seq[0..99, 9] = []
    durable notes: 0..2 = 0
    action Write
        require notes < {notes}
        notes += 1
        read += [1]
        send Note
    action Leave
        require {reader_closes} and 2 not in read
        read += [2]
        {close_desk}
    on Thanks
        read += [3]
    on News
        read += [4]
    on disconnect(Desk)
        read += [5]
    on restart
        read += [6]
single process Desk
    durable seen: seq[0..99, 9] = []
    action Tell
        require {tells} and 1 not in seen
        seen += [1]
        send News
    on Note
        seen += [10 + connection]
        send Thanks
        {close}
    on disconnect(Reader)
        seen += [20 + connection]
    on restart
        seen += [6]
instance small: bound len(read) <= 5 and len(seen) <= 4, {faults}
"""


class Diary(Driver):
    """Implements DIARY. Both processes write down all that they see."""

    closes = False

    def setup(self):
        self.read, self.seen, self.notes = [], [], 0
        type(self).current = self

    @action
    def Write(self):
        self.notes += 1
        self.read.append(1)
        self.network.send("Desk", ("Note",))

    @action
    def Leave(self):
        self.read.append(2)
        self.network.close("Desk")

    @action
    def Tell(self):
        self.seen.append(1)
        self.network.send("Reader", ("News",))

    @on("Thanks", "News")
    def hear(self, message):
        self.read.append(3 if message == ("Thanks",) else 4)

    @on("Note")
    def thank(self, connection):
        self.seen.append(10 + connection)
        self.network.send("Reader", ("Thanks",))
        if self.closes:
            self.network.close("Reader")

    @on("disconnect")
    def learn(self, to, peer, connection):
        assert {to, peer} == {"Reader", "Desk"}
        self.read += [5] * (to == "Reader")
        self.seen += [20 + (connection or 0)] * (to == "Desk")

    def restart(self, process):
        (self.read if process == "Reader" else self.seen).append(6)

    def observe(self):
        return {"read": self.read, "seen": self.seen, "notes": self.notes}


def draw_diary(seed, folder):
    rng = random.Random(seed)
    closer = rng.choice([None, None, "Reader", "Desk"])
    kinds = ["disconnect", "disconnect", "crash(Desk)", "crash(Reader)", "stop(Desk)"]
    faults = rng.choices(kinds, k=1 if closer else rng.choice([1, 2]))
    tells = rng.random() < 0.4
    text = DIARY.format(
        dials="dials Desk" * (rng.random() < 0.7),
        notes=1 if tells else 2,
        tells=str(tells).lower(),
        reader_closes=str(closer == "Reader").lower(),
        close_desk="close Desk" * (closer == "Reader"),
        close="close" * (closer == "Desk"),
        faults=", ".join(f"fault {x} <= {faults.count(x)}" for x in dict.fromkeys(faults)),
    )
    (path := folder / f"diary{seed}.spec").write_text(text)
    return path, type("Diary", (Diary,), {"closes": closer == "Desk"}, spec=path)


def rename(seen):
    """Keeps only which events belong to the same connection."""
    names = defaultdict(lambda: len(names))
    return tuple((x // 10, names[x % 10]) if x >= 10 else x for x in seen)


def list_histories(driver, path, seed):
    found, visited = set(), set()

    def goes_on(steps):
        code = driver.current
        if len(code.read) > 5 or len(code.seen) > 4:
            return False
        found.add(histories := (tuple(code.read), tuple(code.seen)))
        network = code._session.mailbox
        connections = [
            (x.is_broken, x.has_delivered, *(end.is_open for end in x.ends))
            for x in network.connections
        ]
        waiting = [
            (x.name, x.receiver, x.end.connection.number, len(x.lanes), x.content is None)
            for x in network.pending.values()
        ]
        faults = sorted(text for text in steps if "network" in text or "stops" in text)
        key = repr((histories, connections, waiting, faults, network._current, network._down))
        return key not in visited and not visited.add(key)

    play_all(driver, path, goes_on, seed=seed)
    return found


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("chunk", chunks(20))
def test_the_simulated_connections_give_the_histories_of_the_spec(chunk, tmp_path):
    for seed in range(chunk * 3, chunk * 3 + 3):
        path, driver = draw_diary(seed, tmp_path)
        states = spectrace.state_space(path).graph().states
        wanted = {(tuple(x["read"]), tuple(x["seen"])) for x in states}
        seeds = range(2 ** sum(map(int, re.findall(r"crash\S+ <= (\d)", path.read_text()))))
        found = set().union(*(list_histories(driver, path, bits) for bits in seeds))
        case = seed, re.findall("dials|close.*|fault.*", path.read_text())
        assert not sorted(found - wanted, key=repr)[:5], case
        lacking = {(x, rename(y)) for x, y in wanted} - {(x, rename(y)) for x, y in found}
        assert not sorted(lacking, key=repr)[:5], case
        assert spectrace.drive(driver, **FAST).verdict == "accept", case
        wrong = type("Diary", (driver,), {"closes": not driver.closes})
        assert "closes other connections" in spectrace.drive(wrong, **FAST).failure.text, case


@pytest.mark.slow(drafts=True)
def test_a_dial_that_fails_while_the_server_starts_is_no_close_of_its_code(tmp_path):
    parts = {"dials": "dials Desk", "notes": 1, "tells": "false", "reader_closes": "false"}
    parts |= {"close_desk": "", "close": "", "faults": "fault crash(Desk) <= 1"}
    (path := tmp_path / "diary.spec").write_text(DIARY.format(**parts))
    result = spectrace.drive(type("Diary", (Diary,), {}, spec=path), **FAST)
    assert (result.verdict, result.exhaustive) == ("accept", True), str(result)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mistake", "text"),
    [(None, None), ("number", "closes other connections"), ("order", "in another order")],
)
def test_the_code_must_close_the_same_connection_at_the_same_point(mistake, text, tmp_path):
    parts = {"dials": "dials Desk", "notes": 2, "tells": "false", "reader_closes": "false"}
    parts |= {"close_desk": "", "close": "close", "faults": "fault disconnect <= 1"}
    (path := tmp_path / "diary.spec").write_text(DIARY.format(**parts))

    class Closing(Diary, spec=path):
        @on("Note")
        def thank(self, connection):
            self.seen.append(10 + connection)
            newest = max(x for x in self.seen if x < 20) - 10
            if mistake == "order":
                self.network.close("Reader")
            self.network.send("Reader", ("Thanks",))
            self.network.close("Reader", newest if mistake == "number" else connection)

    result = spectrace.drive(Closing, shrink=False, **FAST)
    assert text in result.failure.text if mistake else result.verdict == "accept"


@pytest.mark.slow
def test_a_counterexample_is_replayed_but_no_tour_is_written(tmp_path):
    path, driver = draw_diary(0, tmp_path)
    path.write_text(path.read_text().replace("instance", "invariant Calm: 5 not in read\ninstance"))
    found = spectrace.check(path, deadlock=False)
    assert spectrace.drive(driver, replay=found, saved=False).reproduced
    with pytest.raises(spectrace.UsageError, match="network tcp"):
        spectrace.drive(path, write_tour=tmp_path / "tour")
