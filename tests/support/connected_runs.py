"""Specs over `network tcp` for clusters, and a check of their records that uses no code of theirs."""

import json
from pathlib import Path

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


def write_spec(folder: Path, text: str) -> Path:
    path = folder / f"{text.split()[1]}.spec"
    path.write_text(text, encoding="utf-8")
    return path


def read_lines(*records: Path) -> list[dict]:
    return [json.loads(line) for record in records for line in record.read_bytes().splitlines()]


def assert_checker_follows(spec: Path, records: list[Path], unseen_breaks: int = 0) -> None:
    """The steps of a record are a behaviour of the instance that `check` explores.

    That has the connections as variables. unseen_breaks: how many it may take by itself.
    """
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
    instance = with_unlimited_capacities(bind(spectrace.load(text), "own"))

    def list_successors(states, fits):
        found = (x for state in states for x in outcomes(instance, state))
        steps = [as_step(action, x) for action, x in found if x.state]
        return list({frozenset(x.state.items()): x.state for x in steps if fits(x)}.values())

    states = list(initial_states(instance))
    for number, recorded in enumerate(behaviour.steps):
        broken = states
        while unseen_breaks and broken:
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
