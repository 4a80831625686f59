"""Logs of leases get the verdict of brute force, however they are read and bound.

The invariants relate two clients, or a restart makes them false. They are written a second time in
Python, for the brute force of test_random_connections.py. Each log is also followed while it grows.
"""

import json
import random
import signal
import time
from collections import Counter
from functools import cache

import pytest
from oracle.expressions import list_actors
from tiers import split_seeds

import spectrace
from spectrace.logs.api import validate
from spectrace.logs.spec import clients
from spectrace.logs.spec.clients import FEW_CANDIDATES, ClientSearch

from .test_random_connections import Case, label_messages, skip_narrow_search

pytestmark = pytest.mark.verdict
SPEC = """protocol leases
type P = 1..2
param most: int = 2
network tcp
message Request(more: bool)
message Reply
process P
    dials Server
    durable left: 0..1 = 1
    var holds: bool = false
    action Ask
        require left > 0
        left -= 1
        send Request({more})
    action Beat
        pass
    action Write
        require holds
    action Leave
        require holds
        holds := false
    on Reply
        holds := true
    on disconnect(Server)
        {notice}
single process Server
    {storage} open: set[P] = {{}}
    durable served: map {first}..2 -> bool = {{p: false for p in {first}..2}}
    on Request(more) from p
        open += {{p}}
        if p >= {first}
            served[p] := true
        send Reply to p
invariant Drawn: {invariant}
instance drawn: fault crash(Server) <= 1
"""
# Each function gets the clients that hold, and those that the server knows.
INVARIANTS = {
    "forall a: P, b: P. holds[a] and holds[b] implies a == b": lambda held, _: len(held) < 2,
    "forall p: P. holds[p] implies p == 1": lambda held, _: held <= {1},
    "exists p: P. not holds[p]": lambda held, _: len(held) < 2,
    "not (holds[1] and holds[2])": lambda held, _: len(held) < 2,
    "forall p: P. holds[p] implies p in open": lambda held, known: held <= known,
    "forall p: P. holds[p] implies len(open) == 1": lambda held, known: not held or len(known) == 1,
}
NAMED = 'names.more = "bool = more"'
# The ways to say that a line has received `Request(more)`: the steps, the message, and [names].
SPELLINGS = [
    ("on Request(more = more)", "{'type': 'Request'}", ""),
    ("on Request", "{'type': 'Request'}", NAMED),
    ("receive", "{'type': 'Request'}", NAMED),
    ("receive", "{'type': 'Request', 'more': more}", ""),
    ("receive", "{'type': 'Request', 'more': more}", NAMED),
]


class Leases(Case):
    """It uses only the brute force of its base class."""

    has_ids = has_ties = shows_state = counts = logs_breaks = False
    max_lines = 12
    generous_share = 0.8

    def __init__(self, seed, folder):
        self.random = rng = random.Random(f"leases {seed}")
        self.folder = folder
        self.invariant = [*INVARIANTS][seed % len(INVARIANTS)]
        self.text = SPEC.format(
            more=rng.choice(["true", "self == 1"]),
            notice=rng.choice(["pass", "holds := false"]),
            storage=rng.choice(["var", "var", "durable"]),
            first=rng.choice([1, 2]),
            invariant=self.invariant,
        )
        self.spec = self.load("drawn.spec", self.text)
        self.generous = self.load("generous.spec", self.text)
        self.silent = ["P.on Reply", *rng.sample(["P.on disconnect", "Server.on Request"], 1)]
        self.spelling = SPELLINGS[seed % len(SPELLINGS)]
        # A size from the log takes a pass of its own, which must not wait for more lines.
        self.sizes = 'sizes.most = { max = "who" }' if seed % 4 == 3 else ""
        self.list_steps = cache(self.list_steps)

    def list_steps(self, spec, state):
        """Only the walks of the generous spec may violate the invariant."""
        steps = super().list_steps(spec, state)
        return steps if spec is self.generous else [x for x in steps if self.is_safe(x[2])]

    def is_safe(self, state):
        variables = {x.name: x for x in self.spec.variables}
        holds, known = variables["holds"], variables["open"]
        held = {x.identity for x in list_actors(holds.scope.process) if state[holds, x]}
        (server,) = list_actors(known.scope.process)
        return INVARIANTS[self.invariant](held, set(state[known, server]))

    def describe(self, spec, event, after, sent):
        line = super().describe(spec, event, after, sent)
        if line and line.get("got") == "Request":
            line["more"] = dict(event.envelope.message.fields)["more"]
            line["peer"] = event.envelope.sender.identity
        return line

    def draw_logs(self):
        walks = [self.walk() for _ in range(4)]
        flipped = [x | {"more": not x["more"]} if "more" in x else x for x in walks[0]]
        return [*walks, flipped if flipped != walks[0] else self.spoil(walks[0])]

    def write_binding(self, lines):
        steps, message, names = self.spelling
        rules = [f"{{ when = \"do == '{x}'\", do = '{x}' }}" for x in {x["do"] for x in lines}]
        text = f"""instance = "drawn"
            names.self = "P = who"
            {names}
            {self.sizes}
            receive = {{ when = "has(more)", from = "peer", message = "{message}" }}
            event = [{{ when = "has(more)", do = "{steps}" }}, {", ".join(sorted(rules))}]
            silent = [{{ do = "{" | ".join(self.silent)}", run = 100 }}]
        """
        (self.folder / "binding.toml").write_text(text)

    def follow(self, lines, monkeypatch):
        """Writes a line whenever the reader waits. Returns the result, and if all were read."""
        log = self.folder / "growing.ndjson"
        log.write_text(json.dumps(lines[0]) + "\n")
        unwritten = lines[1:]
        waits = []
        shown, clock = [], [0]

        def write_more(_):
            clock[0] += 60
            if not unwritten:
                waits.append(True)
                signal.raise_signal(signal.SIGINT)
                return
            with log.open("a") as file:
                file.write(json.dumps(unwritten.pop(0)) + "\n")

        with monkeypatch.context() as patch:
            patch.setattr(time, "sleep", write_more)
            patch.setattr(validate, "perf_counter", lambda: clock[0])
            patch.setattr(validate, "PROGRESS_SECONDS", 100)
            files = self.folder / "drawn.spec", log, self.folder / "binding.toml"
            result = spectrace.validate(*files, follow=True, progress=shown.append)
        assert not any("read up to here" in text for text in shown), "only waiting took time"
        return result, bool(waits)


def compare(seeds, folder, monkeypatch):
    label_messages(monkeypatch)
    found = Counter()
    for seed in seeds:
        case = Leases(seed, folder)
        skip_narrow_search(monkeypatch, seed % 7 < 6 and not case.sizes)
        monkeypatch.setattr(clients, "FEW_CANDIDATES", 1 if case.sizes else FEW_CANDIDATES)
        for lines in case.draw_logs():
            expected = "accept" if case.allows(lines) else "reject"
            context = f"seed {seed}\n{case.text}\n{case.spelling}\n{lines}"
            result = case.validate(lines)
            assert result.verdict == expected, f"{context}\n{result}"
            followed, has_waited = case.follow(lines, monkeypatch)
            assert followed.verdict == expected, f"{context}\n{followed}"
            assert has_waited == (expected == "accept"), f"it was silent: {context}"
            found[result.diagnosis.about if result.diagnosis else expected] += 1
            found["by clients"] += isinstance(followed.result.search, ClientSearch)
    print(found)
    return found


def test_one_lease_agrees_with_brute_force(tmp_path, monkeypatch):
    assert compare([11], tmp_path, monkeypatch)


@pytest.mark.parametrize(
    ("invariant", "is_visible"),
    [
        ("forall a: P, b: P. holds[a] and holds[b] implies a == b", True),
        ("forall p: P. holds[p] implies p == 1", False),
    ],
)
def test_clients_stay_apart_in_what_a_property_of_two_reads(
    invariant, is_visible, tmp_path, monkeypatch
):
    case = Leases([*INVARIANTS].index(invariant), tmp_path)
    lines = [{"do": "P.Ask", "who": who} for who in (1, 2)]
    case.write_binding(lines)
    skip_narrow_search(monkeypatch, True)
    search = case.follow(lines, monkeypatch)[0].result.search
    assert any(name.endswith("holds") for name in search._cells.visible) == is_visible


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 60, in_ci=20), ids=str)
def test_leases_agree_with_brute_force(seeds, tmp_path, monkeypatch):
    found = compare(seeds, tmp_path, monkeypatch)
    assert all(found[x] for x in ("accept", "property", "behaviour", "by clients"))
