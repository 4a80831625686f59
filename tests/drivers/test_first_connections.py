"""When the code leads, a fault around the first dial has exactly the outcomes that the spec has."""

from types import SimpleNamespace

import pytest
from every_walk import play_all
from reference_code import Reference, freeze
from written import write

import spectrace
from spectrace.drivers.leading.connections import TcpNetwork
from spectrace.drivers.leading.events import Connection, End
from spectrace.testing import Driver, action, on

pytestmark = pytest.mark.verdict
ACTS, RECEIVES, NOTICES, RESTARTS = 1, 2, 3, 4
VISIT = """network tcp
message Hello
message Welcome
single process Guest
    {dials}
    durable guest: seq[1..4, 6] = []
    action Greet
        require 1 not in guest
        guest += [1]
        send Hello
    on Welcome
        guest += [2]
    on disconnect(Host)
        guest += [3]
    on restart
        guest += [4]
single process Host
    durable host: seq[1..4, 6] = []
    action React
        require {reacts} and 4 in host and 1 not in host
        host += [1]
        send Welcome
        {close}
    on Hello
        host += [2]
    on disconnect(Guest)
        host += [3]
    on restart
        host += [4]
instance one: {faults}
"""


class Visit(Driver):
    """Both processes write down all that happens to them."""

    closes = False

    def setup(self):
        self.diaries = {"Guest": [], "Host": []}
        type(self).current = self

    @action
    def Greet(self):
        self.diaries["Guest"].append(ACTS)
        self.network.send("Host", ("Hello",))

    @action
    def React(self):
        self.diaries["Host"].append(ACTS)
        self.network.send("Guest", ("Welcome",))
        if self.closes:
            self.network.close("Guest")

    @on("Hello", "Welcome")
    def receive(self, to):
        self.diaries[to].append(RECEIVES)

    @on("disconnect")
    def notice(self, to):
        self.diaries[to].append(NOTICES)

    def restart(self, process):
        self.diaries[process].append(RESTARTS)

    def observe(self):
        return {name.lower(): tuple(diary) for name, diary in self.diaries.items()}


@pytest.mark.parametrize(
    ("dials", "faults", "reaction"),
    [
        (True, "crash(Host)", "sends and closes"),
        (True, "crash(Guest)", "none"),
        (True, "stop(Guest)", "none"),
        (True, "stop(Host)", "none"),
        (False, "crash(Guest)", "none"),
        (True, "crash(Host)", "sends"),
        (False, "stop(Guest)", "none"),
        (True, "crash(Guest) disconnect", "none"),
        (False, "crash(Host) disconnect", "none"),
    ],
)
def test_the_code_meets_the_histories_of_the_spec(tmp_path, dials, faults, reaction):
    closes = "closes" in reaction
    text = VISIT.format(
        dials="dials Host" * dials,
        reacts=str(reaction != "none").lower(),
        close="close Guest" * closes,
        faults=", ".join(f"fault {x} <= 1" for x in faults.split()),
    )
    path = write(tmp_path, text)
    transitions = Reference(spectrace.bind(path)).transitions(10_000)
    left = {freeze(before) for _, before, _, _ in transitions}
    wanted = {((x["guest"], x["host"]), freeze(x) not in left) for *_, x in transitions}
    driver = type("Visit", (Visit,), {"closes": closes}, spec=path)
    histories = {}

    def note(steps):
        histories[tuple(steps)] = tuple(driver.current.observe().values())
        return True

    found = set()
    for seed in range(2):  # it decides whether the fault spares a connection that was not used
        histories.clear()
        play_all(driver, path, note, seed=seed)
        continued = {steps[:-1] for steps in histories}
        found |= {(x, steps not in continued) for steps, x in histories.items() if steps}
    assert {x for x, _ in found} == {x for x, _ in wanted}
    ends, wanted_ends = ({x for x, is_end in each if is_end} for each in (found, wanted))
    # Only the spec can hide a break from a server for ever. Here its notice is merely late.
    assert ends <= wanted_ends if dials and "disconnect" in faults else ends == wanted_ends


@pytest.mark.parametrize("sign", [None, "socket", "has_delivered", "is_broken"])
def test_a_crash_spares_no_connection_that_is_known_to_have_been_open(sign):
    connection = Connection(1, "key", (End("Guest", True), End("Host", True)))
    end = connection.ends[0]
    if sign:
        setattr(end if sign == "socket" else connection, sign, True)
    assert TcpNetwork._may_be_unopened(SimpleNamespace(), end, is_for_good=False) == (not sign)
