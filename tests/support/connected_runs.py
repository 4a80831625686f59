"""Specs over `network tcp` for clusters, and a check of their records that uses no code of theirs."""

import json
from pathlib import Path

from oracle import connections, transitions, verdicts
from oracle.expressions import list_actors
from oracle.values import Identity

import spectrace
from spectrace.core.interface.search import as_step, outcomes, with_unlimited_capacities
from spectrace.core.interface.spec import bind, initial_states
from spectrace.logs.files.lines import Log
from spectrace_impl.records.behaviour import RecordedBehaviour

RETRY = """protocol retry
param remembers: bool = true
param calls: int = 2
sort Client
network tcp
message Add(number: 0..calls)
message Added(number: 0..calls)

single process Server
    durable total: map Client -> int = {c: 0 for c in Client}
    durable last: map Client -> 0..calls = {c: 0 for c in Client}
    fair on Add(number) from c
        if number > last[c] or not remembers
            total[c] += 1
            last[c] := number
        send Added(number) to c

process Client
    durable asked: 0..calls = 0
    durable answered: 0..calls = 0
    fair action Ask
        require asked == answered and asked < calls
        asked += 1
        send Add(asked)
    fair on Added(number)
        answered := max(answered, number)
    fair on disconnect(Server)
        if answered < asked
            send Add(asked)
    on restart
        if answered < asked
            send Add(asked)

invariant Once: forall c: Client. total[c] <= asked[c]
liveness Done: forall c: Client. eventually answered[c] == calls
terminal: true

instance fixed: Client = 1, fault disconnect <= 2, fault crash(Server) <= 1
instance flawed: Client = 1, remembers = false, fault disconnect <= 1
instance plain: Client = 1
"""

# Both ends send without waiting, and again at each restart.
STREAM = """protocol stream
param length: int = 6
param compares: bool = true
network tcp
message Hello
message Item(n: 0..length)

single process Feed
    durable written: 0..length = 0
    var session: int = -1
    var online: bool = false
    durable breaks: int = 0
    fair on Hello
        if connection > session
            session := connection
            online := true
    fair on disconnect(Reader)
        breaks += 1
        if connection == session or not compares
            online := false
    fair action Write
        require online and written < length
        written += 1
        send Item(written)
    on restart
        send Item(written)

single process Reader
    var greeted: bool = false
    durable seen: 0..length = 0
    durable closed: int = 0
    fair action Greet
        require not greeted
        greeted := true
        send Hello
    fair on Item(n)
        seen := n
    fair on disconnect(Feed)
        closed += 1
        greeted := false
    on restart
        send Hello

invariant Behind: seen <= written
liveness Online: eventually always online
terminal: true

instance fixed: length = 1, fault disconnect <= 2
instance flawed: length = 1, compares = false, fault disconnect <= 1
"""

# Bob crashes only after Carol has told him that Alice has sent Late.
WITNESS = """protocol witness
network tcp
message Late
message Told
message Heard
single process Alice
    durable done: bool = false
    action Tell
        require not done and cut
        done := true
        send Late
        send Told
    var cut: bool = false
    on disconnect(Bob)
        cut := true
    on restart
        cut := true
single process Carol
    on Told
        send Heard
single process Bob
    durable heard: bool = false
    durable crashed_later: bool = false
    durable surprised: bool = false
    on Heard
        heard := true
    on Late
        surprised := crashed_later
    on disconnect(Alice)
        require crashed_later
    on restart
        crashed_later := heard
invariant Lost: not surprised
terminal: true
instance reset: fault disconnect <= 1, fault crash(Bob) <= 1
instance restart: fault crash(Alice) <= 1, fault crash(Bob) <= 1
"""

# A client gives a call up, and must not take its late answer for that of the next.
POOL = """protocol pool
param calls: int = 2
param closes: bool = true
param evictions: int = 1
network tcp
message Get(n: 0..calls)
message Got(n: 0..calls)

single process Server
    durable evicted: 0..evictions = 0
    var served: int? = none
    fair on Get(n)
        served := connection
        send Got(n)
    action Evict
        require served != none and evicted < evictions
        evicted += 1
        close Client on the(served)
        served := none

single process Client
    dials Server
    durable asked: 0..calls = 0
    var waits: bool = false
    var sent_on: int = 0
    durable wrong: bool = false
    fair action Ask
        require not waits and asked < calls
        asked += 1
        waits := true
        sent_on := connection(Server)
        send Get(asked)
    action GiveUp
        require waits
        waits := false
        if closes
            close Server
    fair on Got(n)
        wrong := wrong or n != asked
        waits := false
    fair on disconnect(Server)
        if connection == sent_on
            waits := false

invariant Own: not wrong
invariant Behind: connection(Server, Client) <= connection(Client, Server)
liveness Ends: waits leads_to not waits
terminal: true

instance closes: fault disconnect <= 1, fault crash(Server) <= 1
instance reuses: closes = false
"""


def write_spec(folder: Path, text: str) -> Path:
    path = folder / f"{text.split()[1]}.spec"
    path.write_text(text, encoding="utf-8")
    return path


def read_lines(*records: Path) -> list[dict]:
    return [json.loads(line) for record in records for line in record.read_bytes().splitlines()]


def _read_record(spec: Path, records: list[Path], unseen_breaks: int) -> tuple:
    """Returns its behaviour, and the text of the spec with an instance that has its faults."""
    model = spectrace.load(spec)
    behaviour = RecordedBehaviour(model, *(Log(str(x)) for x in records))
    assert not behaviour.result.rejected or behaviour.result.rejected.about == "property"
    local = behaviour.result.instance
    taken = [step.action for step in behaviour.steps]
    breaks = unseen_breaks + sum(x.kind == "disconnect" for x in taken)
    faults = [f"disconnect <= {breaks}"]
    for name in model.processes:
        for kind, fault in (("restart", "crash"), ("stop", "stop")):
            count = sum((x.kind, x.process) == (kind, name) for x in taken)
            faults += [f"{fault}({name}) <= {count}"] * bool(count)
    items = [f"{x} = {json.dumps(local.sizes[x])}" for x in (*model.params, *model.sorts)]
    items += [f"fault {fault}" for fault in faults]
    text = spec.read_text().partition("\ninstance ")[0] + f"\ninstance own: {', '.join(items)}\n"
    return behaviour, text


def assert_checker_follows(spec: Path, records: list[Path], unseen_breaks: int = 0) -> None:
    """The steps of a record are a behaviour of the instance that `check` explores.

    That has the connections as variables. unseen_breaks: how many it may take by itself.
    """
    behaviour, text = _read_record(spec, records, unseen_breaks)
    model, local = spectrace.load(spec), behaviour.result.instance
    _follow_with_oracle(spec, behaviour, text, unseen_breaks)
    instance = with_unlimited_capacities(bind(spectrace.load(text), "own"))

    def list_successors(states, fits):
        found = (x for state in states for x in outcomes(instance, state))
        steps = [as_step(action, x) for action, x in found if x.state]
        return list({frozenset(x.state.items()): x.state for x in steps if fits(x)}.values())

    states = list(initial_states(instance))
    for number, recorded in enumerate(behaviour.steps):
        listening = states
        while listening:
            listening = list_successors(listening, lambda step: step.action.startswith("listen "))
            states = [*states, *listening]
        broken = states
        while unseen_breaks and broken and _may_show_break(behaviour.lines[number].data):
            broken = list_successors(broken, lambda step: step.kind == "disconnect")
            states = [*states, *broken]
        # A simulation also knows what is in flight.
        names = [x for x in local.vars if x in model.vars or not unseen_breaks]
        expected = {x: recorded.after[x] for x in names if x in instance.vars}
        kind = recorded.action.kind.replace("restart", "crash")
        arguments = [value for _, value in recorded.arguments]

        def fits(step, recorded=recorded, expected=expected, kind=kind, arguments=arguments):
            return (
                (step.kind, step.process) == (kind, recorded.action.process)
                and step.received == recorded.received
                and [value for _, value in step.binders][: len(arguments)] == arguments
                and all(step.state[name] == value for name, value in expected.items())
            )

        states = list_successors(states, fits)
        assert states, f"the checker cannot take {behaviour.lines[number].data}"


def _may_show_break(line: dict) -> bool:
    """Trying breaks only before these lines keeps the states few."""
    return "peer" in line or "connections" in line


def assert_oracle_follows(spec: Path, records: list[Path], unseen_breaks: int) -> None:
    _follow_with_oracle(spec, *_read_record(spec, records, unseen_breaks), unseen_breaks)


def _follow_with_oracle(
    path: Path, behaviour: RecordedBehaviour, text: str, unseen_breaks: int
) -> None:
    path.with_name("own.spec").write_text(text)
    spec = verdicts.load(path.with_name("own.spec"))
    states = set(transitions.list_initial_states(spec))
    for line in behaviour.lines:
        todo, following = list(states), set()
        for state in todo:
            for event, outcome in transitions.list_steps(spec, state):
                if event.kind == "listen" or (unseen_breaks and event.kind == "disconnect"):
                    if event.kind == "listen" or _may_show_break(line.data):
                        todo += {outcome.state} - states
                        states.add(outcome.state)
                elif outcome.state and _is_line(spec, event, outcome.state, line.data):
                    following.add(outcome.state)
        states = following
        assert states, f"the oracle cannot take {line.data}"


def _name_node(actor) -> str:
    name, identity = actor.process.name, actor.identity
    if isinstance(identity, Identity):
        return f"{name}{identity.number + 1}"
    return name if identity is None else f"{name}-{identity}"


def _is_line(spec, event, after, line: dict) -> bool:
    """Compares the kind of step, its ends, its connection, and the numbers and flags that it sets."""
    node = _name_node(event.actor)
    if event.kind == "disconnect":
        other, number = event.arguments
        seen = line["event"], {line["node"], line.get("peer")}, line.get("connection")
        return seen == ("disconnect", {node, _name_node(other)}, number)
    if node != line["node"]:
        return False
    if event.kind == "notice":
        peer, number = event.arguments
        fits = (line.get("peer"), line.get("params", {}).get("connection")) == (
            _name_node(peer),
            -1 if number is None else number,
        )
    elif event.kind == "receive":
        sent = event.envelope
        told = {"from": _name_node(sent.sender), "message": sent.message.name}
        fits = (told | {"connection": sent.connection}).items() <= line.get("received", {}).items()
    elif event.kind == "action":
        fits = line.get("action") == event.action.header.name
    else:
        fits = line["event"] == event.kind.replace("crash", "restart")
        for peer in (x for kind in spec.processes.values() for x in list_actors(kind)):
            number = line.get("connections", {}).get(_name_node(peer))
            unnoticed = connections.get_end(after, event.actor, peer).unnoticed
            may_have_missed = connections.dials(peer, event.actor) and (number or 0) < unnoticed
            fits &= number in (None, unnoticed) or may_have_missed
    changed = {name: x for name, x in line.get("state", {}).items() if isinstance(x, int)}
    own = (x for x in spec.variables if x.scope.process is event.actor.process)
    return fits and all(after[x, event.actor] == changed[x.name] for x in own if x.name in changed)
