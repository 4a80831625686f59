"""Logs of random protocols over `network tcp`, against a brute force over the oracle's steps.

The brute force tries every omitted step before every line, and carries each id in its envelope.
"""

import json
import random
import re
from collections import Counter
from contextlib import suppress
from functools import cache, partial
from itertools import chain, product
from math import inf
from typing import NamedTuple

import pytest
from fuzz.tcp_protocols import TcpProtocol
from oracle import connections, network, transitions, verdicts
from oracle.expressions import list_envelopes
from oracle.values import Map
from tiers import split_seeds

import spectrace
from spectrace.logs.spec.clients import ClientSearch, EndlessSteps
from spectrace.logs.spec.supply import Supply
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.footprints import RefusedMessage

from .searches import search_thoroughly

pytestmark = pytest.mark.verdict
SENT = "sent by this step"
STATE = ["left", "flag", "last"]  # the variables that both kinds of process have
RUN_NARROWLY = SpecValidation._run_narrowly
MAX_WALKED_STEPS = 200  # a silent step may be the only one that is left, for ever
DECLARATIONS = {
    "Server.on disconnect": "on disconnect(P) from p",
    "P.on disconnect": "on disconnect(Server)",
    "Push": "action Push",
}
send_plainly = network.send


class Labelled(NamedTuple):
    message: object
    to: object
    sender: object
    connection: int
    id: object  # or (SENT, name, receiver, number) until a line names it

    is_for = network.Envelope.is_for


def send_labelled(spec, state, message, to, sender, on=None):
    for receiver in network.list_receivers(spec, message.name, to):
        current = connections.get_end(state, sender, receiver).current
        oldest = 0 if connections.dials(receiver, sender) else current
        if on is not None and not oldest <= on <= current:  # it has no such socket to write to
            continue
        key = message.name, receiver.identity
        key += (sum(x[:2] == key for x in state.get(SENT, ())),)
        after = send_plainly(spec, state, message, receiver.identity, sender, on)
        envelopes = [
            x if isinstance(x, Labelled) else Labelled(*x, (SENT, *key))
            for x in list_envelopes(after)
        ]
        sent = frozenset([*state.get(SENT, ()), key])
        state = network.store(spec, after, envelopes).updated(SENT, sent)
    return state


class Protocol(TcpProtocol):
    def __init__(self, seed, breaks):
        super().__init__(seed)
        self.is_symmetric = False
        self.breaks = breaks
        self.has_guards = seed % 2  # without them, `receive?` may leave out no step

    def claims(self):
        return []

    def items(self):
        other = self.pick(["crash(P)", "crash(Server)", "stop(P)", "stop(Server)"])
        crashes = ["fault crash(P) <= 2", "fault crash(Server) <= 1"]
        others = self.pick([[], [], [f"fault {other} <= 1"], [f"fault {other} <= 1"], crashes])
        server = "Server" if self.client == "P" else "P"
        others = (
            self.manage(0.5, [f"fault crash({server}) <= 1"], [f"fault stop({server}) <= 1"])
            or others
        )
        return [f"fault disconnect <= {self.breaks}", *others]

    def text(self):
        text = super().text().replace(" capacity 2", "")
        return text if self.has_guards else re.sub(r"require (?!left).*", "pass", text)


class RestartingProtocol(Protocol):
    """Two clients of a server that restarts, which are searched one by one."""

    def __init__(self, seed, breaks):
        super().__init__(seed, breaks)
        self.client, self.size, self.has_gossip = "P", 2, False

    def items(self):
        others = self.pick([[], ["stop(Server)"], ["crash(P)"]])
        faults = [f"fault {x} <= 1" for x in others] + [f"fault crash(Server) <= {2 - len(others)}"]
        return [f"fault disconnect <= {self.breaks - 1}", *faults]


class SessionProtocol(RestartingProtocol):
    """Its server has an entry for each client, and a variable that all of them share."""

    private = ["open += {p}"], ["open -= {p}"], ["if p in open", "    open -= {p}"], []
    shared = (
        *(["if holder == p", "    holder := 0"], ["if holder == 0", "    holder := p"]),
        *(["holder := p"], ["if holder == p", "    open -= {p}"], ["require holder != p"]),
        ["if p in open", "    flag := not flag"],
    )

    def __init__(self, seed, breaks):
        super().__init__(seed, breaks)
        self.reads_numbers = self.chance(0.15)
        self.is_managed = False
        self.has_guards = 1

    def effects(self):
        return super().effects() if self.reads_numbers else self.maybe(0.3, "flag := true")

    def change(self):
        return [*self.pick(self.private), *self.maybe(0.5, *self.pick(self.shared))]

    def server(self):
        kinds = ["var", "var", "durable"]
        lines = [*self.variables(1), f"{self.pick(kinds)} open: set[P] = {{}}"]
        lines += [f"{self.pick(kinds)} holder: 0..2 = 0"]
        reply = self.pick(
            [["send Reply to p"]] * 2
            + [["if p in open", "    send Reply to p"], ["send Reply to p", "close"]]
            + [["if holder > 0", "    send Reply to holder"]]
        )
        lines += self.step("on Request(more) from p", *self.change(), *reply)
        lines += self.step("on Bye from p", *self.change())
        lines += self.step("on disconnect(P) from p", *self.change())
        evict = self.pick([["open -= {p}"], ["open -= {p}", "close p"], self.change()])
        lines += self.step("action Evict(p: P)", "require p in open", *evict)
        lines += self.step("action Push(p: P)", "require left > 0", "left -= 1", "send Reply to p")
        return lines + self.step("action Tick", self.pick(["flag := not flag", "holder := 0"]))

    def worker(self):
        """It sends little, since the brute force tries all that silent steps can do."""
        budget = self.pick([1, 1, 1, 2])
        lines = ["dials Server", *self.variables(budget)]
        lines += self.step("action Ask", "require left > 0", "left -= 1", "send Request(true)")
        ending = self.pick([["send Bye"], ["send Bye"], ["send Bye", "close Server"]])
        lines += self.step("action Leave", "require left > 0", "left -= 1", *ending)
        lines += self.step("on Reply", *self.effects())
        return lines + self.maybe(0.7, "on disconnect(Server)", "    flag := false")

    def variables(self, budget):
        return [*super().variables(budget)[:2], "durable last: int = 0"]

    def items(self):
        crashes = 1 if self.breaks > 1 else self.pick([1, 1, 2])
        faults = [f"disconnect <= {self.breaks - 1}", f"crash(Server) <= {crashes}"]
        other = self.pick([[], ["stop(Server) <= 1"], ["crash(P) <= 1"]])
        faults += other if crashes == self.breaks == 1 else []
        return [f"fault {x}" for x in faults]


class Case:
    """A protocol, and what its logs show."""

    protocol = Protocol
    names = ()
    max_lines = 9
    generous_share = 0.3  # of the walks, which may take steps that the spec forbids
    silent_steps = [], [], [], ["Server.on Request"], ["Server.on disconnect"]

    def __init__(self, seed, folder):
        self.random = rng = random.Random(f"logs {seed}")
        self.folder = folder
        breaks = rng.choice([1, 2, 2])
        protocol = self.protocol(seed, breaks)
        self.has_guards = protocol.has_guards
        self.text = protocol.text()
        self.spec = self.load("drawn.spec", self.text)
        self.generous = self.load("generous.spec", self.protocol(seed, breaks + 1).text())
        self.has_ids = rng.random() < 0.6
        self.shows_state = rng.random() < 0.6
        self.counts = rng.random() < 0.15
        self.has_ties = rng.random() < 0.25
        self.logs_breaks = rng.random() < 0.25
        self.silent = rng.choice(self.silent_steps)
        if any(DECLARATIONS.get(x, "") not in self.text for x in self.silent):
            self.silent = []
        self.list_steps = cache(self.list_steps)

    def load(self, name, text):
        (self.folder / name).write_text(text)
        return verdicts.load(self.folder / name)

    def list_steps(self, spec, state):
        """Each step as its line without ids (None if it has none), the received id and the state."""
        steps = []
        for event, outcome in transitions.list_steps(spec, state):
            if outcome.state is not None:
                after = Map({k: x for k, x in outcome.state.items() if k != SENT})
                line = self.describe(spec, event, after, outcome.state.get(SENT, ()))
                steps.append((line, event.envelope and event.envelope.id, after))
        return steps

    def describe(self, spec, event, after, sent):
        if event.kind == "listen":
            return None
        process = event.actor.process.name
        line = {"node": f"{process}{event.actor.identity}", "who": event.actor.identity}
        if event.kind == "disconnect":
            other = event.arguments[0]
            line |= {"node": "proxy", "do": f"disconnect P {other.process.name}"}
            line["peer"] = other.identity
        elif event.kind == "notice":
            peer = event.arguments[0]
            line |= {"do": f"{process}.on disconnect({peer.process.name})"}
            line["peer"] = peer.identity if process == "Server" else None
            if event.action not in spec.actions:
                return None
        elif event.kind == "receive":
            line["do"] = f"{process}.on {event.action.header.name}"
            line |= {"got": event.action.header.name}
        elif event.kind == "action":
            line["do"] = event.action.header.name
        else:
            line["do"] = f"{event.kind} {process}"
        if line["do"].partition("(")[0] in self.silent:
            return None
        for variable in spec.variables if self.shows_state and line["node"] != "proxy" else ():
            if variable.scope.process is event.actor.process:
                line[variable.name] = after[variable, event.actor]
        if self.counts:
            line["count"] = len(list_envelopes(after))
        if self.has_ids:
            line["sent"] = [{"type": name, "to": to} for name, to, _ in sorted(sent, key=str)]
        return {key: value for key, value in line.items() if value is not None}

    def name_messages(self, spec, state, line):
        ids = {}
        for x in line.get("sent", ()):
            key = SENT, x["type"], x["to"]
            ids[*key, sum(known[:3] == key for known in ids)] = x["id"]
        envelopes = [
            x._replace(id=ids.get(x.id)) if isinstance(x.id, tuple) else x
            for x in list_envelopes(state)
        ]
        return network.store(spec, state, envelopes)

    def walk(self):
        rng = self.random
        spec = self.generous if rng.random() < self.generous_share else self.spec
        (state,) = transitions.list_initial_states(spec)
        lines = []
        for _ in range(MAX_WALKED_STEPS):
            if len(lines) >= self.max_lines or not (steps := self.list_steps(spec, state)):
                break
            line, received, after = rng.choice(steps)
            if line is None or (line["node"] == "proxy" and not self.logs_breaks):
                state = self.name_messages(spec, after, {})
                continue
            line = json.loads(json.dumps(line))
            for n, message in enumerate(line.get("sent", ())):
                message["id"] = rng.choice([1, 10 * len(lines) + n + 2, 10 * len(lines) + n + 2])
            lines.append(line | ({"id": received} if received else {}))
            state = self.name_messages(spec, after, line)
        return lines

    def spoil(self, lines):
        rng = self.random
        lines = list(lines)
        at, other = rng.randrange(len(lines)), rng.randrange(len(lines))
        ids = [x["id"] for line in lines for x in line.get("sent", ())]
        receipts = [n for n, line in enumerate(lines) if "id" in line]
        match rng.choice(["drop", "repeat", "move", "id"]):
            case "id" if receipts:
                at = rng.choice(receipts)
                lines[at] = lines[at] | {"id": rng.choice(ids)}
            case "drop":
                del lines[at]
            case "repeat":
                lines.insert(other, lines[at])
            case _:
                lines.insert(other, lines.pop(at))
        return lines

    def allows(self, lines):
        pairs = [lines[n : n + 2] for n in range(0, len(lines), 2)]
        orders = [
            [x, x[::-1]] if self.has_ties and x[0]["node"] != x[-1]["node"] else [x] for x in pairs
        ]
        return any(self.allows_in_order(chain(*order)) for order in product(*orders))

    def allows_in_order(self, lines):
        spec = self.spec
        states = set(transitions.list_initial_states(spec))
        for line in lines:
            plain = {key: value for key, value in line.items() if key != "id"}
            if self.has_ids:
                plain["sent"] = [{"type": x["type"], "to": x["to"]} for x in line["sent"]]
            todo, following = list(states), set()
            for state in todo:
                for step, received, after in self.list_steps(spec, state):
                    if step == plain and line.get("id", received) == received:
                        following.add(self.name_messages(spec, after, line))
                    if step is None or step["node"] == "proxy":
                        hidden = self.name_messages(spec, after, {})
                        todo += {hidden} - states
                        states.add(hidden)
            states = following
        return bool(states)

    def write_binding(self, lines):
        # A proxy logs the breaks, and knows the state of no process.
        unshown = []
        for process, cell in ("Server", "Server.{}"), ("P", "P.{}[me]"):
            has_lines = any(line["node"].startswith(process) for line in lines)
            rule = f" of disconnect P {process}" * has_lines
            unshown += [f"comparison {cell.format(x)} = {x}{rule}" for x in STATE]
        text = ['instance = "drawn"', f"not_checked = {json.dumps(unshown)}"]
        text += ["[receive]", 'when = "has(got)"']
        text += ["message = \"{'type': got}\""]
        if self.has_ids:
            text += ['id = "id"', "[send]", 'each = "sent"', 'as = "m"', 'message = "m"']
            text += ['id = "m.id"', 'to = "m.to if m.to else missing"']
        if self.has_ties:
            text += ["[order]", 'by = "time"', 'node = "node"', 'time = "t"', "uncertainty = 0"]
        text += ["[names]", 'me = "P = who"', *self.names]
        text += ["[after]", 'in_flight = "count"'] * self.counts
        for do in sorted({line["do"] for line in lines}):
            is_server = "Server" in do.partition("(")[0] or do in ("Push", "Evict", "Tick")
            args = {} if is_server else {"self": "who"}
            if do.startswith("Server.on disconnect"):
                args = {"p": "peer"}
            if do.startswith("disconnect"):
                args = {"one": "who"} | ({} if is_server else {"other": "peer"})
            is_optional = ".on " in do and "disconnect" not in do and not self.has_guards
            steps = "receive?" if is_optional else do
            text += ["[[event]]", f"when = \"do == '{do}'\"", f'do = "{steps}"']
            text += [f'args.{name} = "{field}"' for name, field in args.items()]
            for name in STATE * self.shows_state:
                text += [f'after."{f"Server.{name}" if is_server else f"P.{name}[me]"}" = "{name}"']
            text += self.bind_more(do) if is_server and not do.startswith("disconnect") else []
        for do in self.silent:
            text += ["[[silent]]", f'do = "{do}"', "run = 100"]
        (self.folder / "binding.toml").write_text("\n".join(text))

    def bind_more(self, do):
        """Further keys of the rule for a line of the server."""
        return []

    def validate(self, lines):
        self.write_binding(lines)
        log = self.folder / "log.ndjson"
        log.write_text("".join(json.dumps(x | {"t": n // 2}) + "\n" for n, x in enumerate(lines)))
        return spectrace.validate(self.folder / "drawn.spec", log, self.folder / "binding.toml")


class RestartingCase(Case):
    protocol = RestartingProtocol
    silent_steps = (
        *([], [], ["Server.on Request"], ["P.on Reply"], ["Ask", "P.on Reply"]),
        *(["crash Server"], ["P.on disconnect"], ["Push"]),
    )


class SessionCase(Case):
    """The server takes silent steps, and its lines name their client."""

    protocol = SessionProtocol
    names = ('them = "P = peer"',)
    max_lines = 7
    silent_steps = (
        *(["Server.on Request"], ["Server.on disconnect"], ["Evict"], ["Evict", "Tick"]),
        *(["Server.on Request", "Server.on Bye"], ["Server.on Bye", "Server.on disconnect"]),
        *(["Ask", "P.on Reply", "Server.on disconnect"], ["Ask", "Server.on Request"]),
        *(["Server.on Request", "crash Server"], ["Server.on Request", "Evict", "Push"]),
    )

    def __init__(self, seed, folder):
        super().__init__(seed, folder)
        self.counts = False  # or the clients are not searched one by one
        self.has_ties &= seed % 2 == 0  # the search of all orders is slow

    def describe(self, spec, event, after, sent):
        line = super().describe(spec, event, after, sent)
        if line is None or not line["node"].startswith("Server"):
            return line
        if event.kind == "receive":
            line["peer"] = event.envelope.sender.identity
        elif line["do"] in ("Evict", "Push"):
            (line["peer"],) = event.arguments
        opened = line.pop("open", None)
        if opened is not None and "peer" in line:
            line["is_open"] = line["peer"] in opened
        return line

    def bind_more(self, do):
        keys = ['after."Server.holder" = "holder"'] * self.shows_state
        if do in ("Evict", "Push") or ".on " in do:
            keys += ['args.p = "peer"'] * ("disconnect" not in do)
            keys += ['after."them in Server.open" = "is_open"'] * self.shows_state
        return keys


def is_missed_leniently(result):
    """A rejection rests on the lenient search, so that must explain every log which is allowed."""
    if not isinstance(result.search, ClientSearch) or result.search.reorders:
        return False
    lenient = result.validation.fork()
    lenient._method = partial(ClientSearch, lenient_until=inf)
    lenient.budget, lenient.needs_one_explanation = None, False
    with suppress(EndlessSteps):
        found = search_thoroughly(lenient)
        is_kept = any(isinstance(x, RefusedMessage) for x in lenient.refusals)
        return found.verdict == "reject" and not (found.search.is_partial or is_kept)
    return False


def label_messages(monkeypatch):
    monkeypatch.setattr(network, "send", send_labelled)


def skip_narrow_search(monkeypatch, skips):
    """Few small logs would otherwise get as far as the search by clients."""
    first = (lambda *_: None) if skips else RUN_NARROWLY
    monkeypatch.setattr(SpecValidation, "_run_narrowly", first)


def compare(seeds, folder, monkeypatch, draw=Case):
    label_messages(monkeypatch)
    found = Counter()
    for seed in seeds:
        case = draw(seed, folder)
        skip_narrow_search(monkeypatch, seed % 4 != 3)
        walks = [lines for lines in (case.walk(), case.walk()) if len(lines) > 1]
        for lines in [*walks, *map(case.spoil, walks * 2)]:
            result = case.validate(lines)
            expected = "accept" if case.allows(lines) else "reject"
            assert result.verdict == expected, f"seed {seed}\n{case.text}\n{lines}\n{result}"
            assert str(result)
            is_missed = expected == "accept" and is_missed_leniently(result.result)
            assert not is_missed, f"seed {seed}\n{case.text}\n{lines}"
            validation = result.result.validation
            events = list(validation.search(False).order.events(validation.logs))
            if Supply(validation.search(False)).find_impossible(events, validation.logs):
                assert expected == "reject", f"seed {seed}\n{case.text}\n{lines}"
                found["short of messages"] += 1
            found[expected] += 1
            found[f"{expected} by clients"] += isinstance(result.result.search, ClientSearch)
    print(found)
    assert found["accept"] and found["reject"]
    return found


def test_a_few_logs_agree_with_brute_force(tmp_path, monkeypatch):
    compare(range(1000, 1003), tmp_path, monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 60, in_ci=16), ids=str)
def test_logs_agree_with_brute_force(seeds, tmp_path, monkeypatch):
    compare(seeds, tmp_path, monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 20, in_ci=12), ids=str)
def test_logs_with_restarts_agree_with_brute_force(seeds, tmp_path, monkeypatch):
    found = compare(seeds, tmp_path, monkeypatch, RestartingCase)
    assert found["accept by clients"] and found["reject by clients"]


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 20, in_ci=10), ids=str)
def test_logs_with_silent_servers_agree_with_brute_force(seeds, tmp_path, monkeypatch):
    found = compare(seeds, tmp_path, monkeypatch, SessionCase)
    assert found["accept by clients"] and found["reject by clients"]
