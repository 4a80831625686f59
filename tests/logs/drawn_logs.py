"""Random small specs, with bindings and logs, for the comparison of `validate` with brute force.

A `Setup` describes a binding as data, which `brute_force.py` reads; `validate` gets it as TOML.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass, field
from random import Random
from typing import Any

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import ActionOutcome, State, successors
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.values import Id, Rec

Line = dict[str, Any]
ACTIONS = ["A", "B", "C", "D"]
HANDLERS = ["on M", "on N"]
NAMES = ["a", "b", "c"]


@dataclass
class Spec:
    text: str
    nodes: list[str]
    network: str
    faults: list[str]
    features: set[str]

    def __post_init__(self) -> None:
        self.model = load_model(Source("drawn.spec", self.text))
        self.instance = self.bind(self.faults)

    def bind(self, faults: list[str]) -> Instance:
        """The instance for brute force."""
        settings = [f"Node = {len(self.nodes)}", *(f"fault {fault}" for fault in faults)]
        return bind(
            load_model(Source("drawn.spec", f"{self.text}instance all: {', '.join(settings)}\n")),
            "all",
        )

    def is_global(self, action: str) -> bool:
        """Global actions share variables.  Their parameter `who` is the node."""
        return "shared" in self.features and action in ("C", "D")


def start_states(instance: Instance) -> list[State]:
    """The initial states, with any node as the root.  No other initial value depends on it."""
    states = list(initial_states(instance))
    if "root" not in instance.vars:
        return states
    return [
        {**state, "root": Id("Node", i)} for state in states for i in range(instance.sizes["Node"])
    ]


@dataclass
class Silent:
    action: str
    run: int
    limit: int
    only_before: str | None  # the `ev` of the next line
    own_node: bool  # only the node of the next line takes it


@dataclass
class Setup:
    spec: Spec
    order: str = "file"
    uncertainty: int = 0
    lazy: bool = False
    merge: bool = False
    loose: list[str] | None = None
    several_files: bool = False
    ids: bool = False
    plans: dict[str, str] = field(default_factory=dict)  # `ev` → `do`
    silent: list[Silent] = field(default_factory=list)
    unlogged: list[str] = field(default_factory=list)

    def features(self) -> set[str]:
        flags = {
            "lazy": self.lazy,
            "merge": self.merge,
            "loose": self.loose is not None,
            "files": self.several_files,
            "ids": self.ids,
            "silent": bool(self.silent),
            "unlogged": bool(self.unlogged),
        }
        return {
            self.order,
            self.spec.network,
            *self.spec.features,
            *(name for name, on in flags.items() if on),
        }

    def toml(self) -> str:
        rows = [f"faults = {json.dumps(self.spec.faults)}", "ignore = [\"ev == 'banner'\"]"]
        rows += [
            "[sizes]",
            f"Node = {json.dumps(self.spec.nodes)}",
            "[names]",
            'self = "Node = node"',
            'who = "Node = node"',
        ]
        rows += ["[after]", '"x[self]" = "x"', '"d[self]" = "d"', '"g" = "g"']
        rows += ["[order]", f'by = "{self.order}"', f"uncertainty = {self.uncertainty}"]
        rows += [f"lazy = {json.dumps(self.lazy)}", f"merge = {json.dumps(self.merge)}"]
        if self.loose is not None:
            rows.append(f'loose = "ev in {self.loose}"')
        rows += ["[receive]", "when = \"ev == 'recv'\"", 'from = "src"']
        if self.ids:
            rows += ['id = "id"', "[send]", 'each = "sent"', 'id = "it.id"', 'to = "it.to"']
        for name, plan in self.plans.items():
            rows += ["[[event]]", f"when = \"ev == '{name}'\"", f'do = "{plan}"']
        for rule in self.silent:
            rows += [
                "[[silent]]",
                f'do = "{rule.action}"',
                f"run = {rule.run}",
                f"limit = {rule.limit}",
            ]
            if rule.only_before:
                rows.append(f"when = \"ev == '{rule.only_before}'\"")
            if self.spec.is_global(rule.action) and not rule.own_node:
                rows.append('args = { who = "missing" }')
            if not self.spec.is_global(rule.action) and rule.own_node:
                rows.append('args = { self = "node" }')
        if self.unlogged:
            rows += [
                "[unlogged]",
                "when = \"ev == 'restart'\"",
                f"do = {json.dumps(self.unlogged)}",
            ]
        return "\n".join(rows) + "\n"


# ── specs ──


def draw_spec(rng: Random) -> Spec:
    network = rng.choice(["set", "bag", "fifo"])
    odds = {
        "shared": 0.6,
        "root": 0.3,
        "invariant": 0.45,
        "step": 0.12,
        "ghost": 0.25,
        "reads network": 0.12,
    }
    features = {name for name, chance in odds.items() if rng.random() < chance}
    if network == "set" and rng.random() < 0.35:
        features.add("discard")
    faults = ["crash(Node) <= 2"]
    for fault in ("duplication", "loss") if network != "set" else ():
        if rng.random() < 0.45:
            features.add(fault)
            faults.append(f"{fault} <= {rng.randint(1, 2)}")
    rows = [
        "protocol drawn",
        "sort Node",
        "network set" if network == "set" else f"network {network} capacity 60",
    ]
    if "root" in features:
        rows.append("param root: Node")
    rows += ["message M(v: 0..1)", "message N", "var g: 0..2 = 0", "ghost h: 0..2 = 0"]
    rows += ["process Node", "    durable d: 0..2 = 0", "    var x: 0..2 = 0"]
    sends = ["send M(min(x, 1)) to q", "send N to q" if rng.random() < 0.7 else "send N", "", ""]
    for name, send in zip(ACTIONS[:2] if "shared" in features else ACTIONS, sends, strict=False):
        rows.append(f"    action {name}(q: Node)" if "to q" in send else f"    action {name}")
        rows += _indent([*_draw_body(rng, features, []), send])
    discard = ["discard v < d"] if "discard" in features else []
    reply = rng.choice(["", "", "send M(1 - v) to p"])
    rows += [
        "    on M(v) from p",
        *_indent([*discard, *_draw_body(rng, features, ["x := v + 1"]), reply]),
    ]
    rows += ["    on N", *_indent(_draw_body(rng, features, []))]
    for name in ACTIONS[2:] if "shared" in features else ():
        rows += [
            f"action {name}(who: Node)",
            *(f"    {statement}" for statement in _draw_global_body(rng, features)),
        ]
    if "invariant" in features:
        rows.append(f"invariant Safe: {rng.choice(_invariants(features))}")
    if "step" in features:
        rows.append(
            "step Steady: " + rng.choice(["g' >= g", "forall n: Node. g == 1 implies x'[n] != 2"])
        )
    return Spec("\n".join(rows) + "\n", NAMES[: rng.choice([2, 2, 3])], network, faults, features)


def _indent(statements: list[str]) -> list[str]:
    return [f"        {statement}" for statement in statements if statement]


def _draw_body(rng: Random, features: set[str], more_effects: list[str]) -> list[str]:
    value = rng.randrange(3)
    guards = [f"x != {value}", f"d != {value or 1}"]
    effects = ["x := (x + 1) % 3", "d := (d + 1) % 3", f"x := {value}", "d := x", *more_effects]
    if "root" in features:
        guards += ["self == root", "self != root"]
    body = [f"require {rng.choice(guards)}"] if rng.random() < 0.5 else []
    body += _draw_effects(rng, effects)
    if "ghost" in features and rng.random() < 0.6:
        body.append(rng.choice([f"h := {value}", "h := (2 * h + x) % 3"]))
    return body


def _draw_global_body(rng: Random, features: set[str]) -> list[str]:
    value = rng.randrange(3)
    guards = [
        f"g == {value % 2}",
        f"g != {value}",
        f"forall n: Node. x[n] != {value or 1}",
        f"x[who] != {value}",
    ]
    effects = [
        "g := (g + 1) % 3",
        f"g := {value}",
        "x[who] := g",
        "g := x[who]",
        "d[who] := (d[who] + 1) % 3",
    ]
    if "reads network" in features:
        guards += ["not sent M(0)", "sent M(0)"]
    body = [f"require {rng.choice(guards)}"] if rng.random() < 0.6 else []
    return body + _draw_effects(rng, effects)


def _draw_effects(rng: Random, effects: list[str]) -> list[str]:
    """One or two assignments, to different variables."""
    return list({effect[0]: effect for effect in rng.sample(effects, rng.randint(1, 2))}.values())


def _invariants(features: set[str]) -> list[str]:
    invariants = [
        "forall m, n: Node. m == n or x[m] + x[n] < 3",
        "forall m, n: Node. m == n or x[m] != 1 or d[n] != 1",
    ]
    if "shared" in features:
        invariants.append("forall n: Node. g + x[n] < 3")
    if "ghost" in features:
        invariants += ["h != 2", "forall n: Node. h + d[n] < 3"]
    if "reads network" in features:
        invariants.append("not (sent M(1) and sent N)")
    return invariants


# ── bindings ──


def draw_setup(rng: Random, spec: Spec) -> Setup:
    setup = Setup(spec, rng.choice(["file", "time", "time", "clock", "clock", "pairs"]))
    setup.ids = setup.order == "pairs" or rng.random() < 0.5
    setup.several_files = rng.random() < 0.6
    setup.plans = {name: name for name in ACTIONS} | {"restart": "crash Node"}
    if rng.random() < 0.3:
        setup.plans["C"] = rng.choice(["C*", "C; D?", "C | D", "D*; C"])
    if setup.order == "time":
        setup.uncertainty = rng.choice([0, 1, 2, 4, 20])
        setup.lazy = rng.random() < 0.5
        if rng.random() < 0.25:
            setup.loose = rng.sample([*ACTIONS, "recv"], 3)
    elif setup.order == "file":
        setup.merge = setup.several_files
    elif setup.order == "clock":
        setup.merge = rng.random() < 0.15
    hidden = [*ACTIONS, "on N", "crash Node", *sorted(spec.features & {"loss", "duplication"})]
    for action in rng.sample(hidden, rng.choice([0, 0, 1, 1, 2])):
        only_before = rng.choice([None, None, None, "recv", "C"])
        own_node = action not in ("loss", "duplication") and rng.random() < 0.4
        setup.silent.append(
            Silent(action, rng.randint(1, 2), rng.randint(1, 2), only_before, own_node)
        )
    if rng.random() < 0.3:
        del setup.silent[1:]  # both together are too much for brute force
        setup.unlogged = rng.sample([*ACTIONS, "on M"], 2)
    return setup


# ── logs ──


def outcomes(instance: Instance, name: str, state: State) -> Iterator[ActionOutcome]:
    """The outcomes of the actions of a name, by the reference interpreter."""
    for action in instance.actions:
        if action.name.split("#")[0] == name:
            yield from (
                outcome
                for outcome in successors(instance, action, state)
                if outcome.state is not None
            )


def actor(outcome: ActionOutcome) -> str | None:
    nodes = [
        NAMES[value.index]
        for name, value in outcome.choices
        if name.split("#")[0] in ("self", "who")
    ]
    return nodes[0] if nodes else None


def identity(node: str) -> Id:
    return Id("Node", NAMES.index(node))


def as_json(instance: Instance, message: Rec) -> Line:
    names = (name for name, _ in instance.messages[message.name].full.fields)
    values = (NAMES[value.index] if isinstance(value, Id) else value for value in message.values)
    return {"type": message.name, **dict(zip(names, values, strict=True))}


class Run:
    """A random run of a spec, and the lines that it logs.  It may violate properties, and may hide
    more steps than the binding allows."""

    def __init__(self, rng: Random, setup: Setup) -> None:
        self.rng = rng
        self.setup = setup
        self.instance = setup.spec.instance
        self.state = rng.choice(start_states(self.instance))
        self.lines: list[Line] = []
        self.in_flight: list[tuple[int, Rec]] = []
        self.last_ids: dict[Rec, int] = {}
        self.next_id = 0
        self.killed: set[str] = set()

    def step(self) -> None:
        hidden = [rule.action for rule in self.setup.silent] + sorted(
            self.setup.spec.features & {"duplication"}
        )
        draw = self.rng.random()
        if self.killed and draw < 0.5:
            node = min(self.killed)
            self.killed.remove(node)
            self._log("restart", self._take(["crash Node"], {node}))
        elif draw < 0.25 and self.setup.unlogged:
            if outcome := self._take(self.setup.unlogged):
                self.killed.add(str(actor(outcome)))
        elif draw < 0.45 and hidden:
            self._take(hidden)
        elif self.rng.random() < 0.55 and (outcome := self._take(HANDLERS)):
            self._log("recv", outcome)
        else:
            name = self.rng.choice([*ACTIONS, "A"])
            self._log(name, self._take([name]))

    def _take(self, names: list[str], nodes: set[str] | None = None) -> ActionOutcome | None:
        allowed = nodes or {None, *self.setup.spec.nodes} - self.killed
        choices = [
            x
            for name in names
            for x in outcomes(self.instance, name, self.state)
            if actor(x) in allowed
        ]
        if not choices:
            return None
        outcome = self.rng.choice(choices)
        assert outcome.state is not None
        self.state = outcome.state
        self.sent = []
        if outcome.received is not None:
            self.received_id = self._deliver(outcome.received)
        for message in outcome.sent:
            self.next_id += 1
            self.in_flight.append((self.next_id, message))
            self.sent.append({**as_json(self.instance, message), "id": self.next_id})
        return outcome

    def _deliver(self, message: Rec) -> int:
        for entry in self.in_flight:
            if entry[1] == message:
                self.in_flight.remove(entry)
                self.last_ids[message] = entry[0]
                break
        return self.last_ids[message]

    def _log(self, name: str, outcome: ActionOutcome | None) -> None:
        if outcome is None:
            return
        node = str(actor(outcome))
        me = identity(node)
        values = {"x": self.state["x"][me], "d": self.state["d"][me], "g": self.state["g"]}
        shown = {"x": 0.7, "d": 0.6, "g": 0.5 if "shared" in self.setup.spec.features else 0}
        line = {
            "ev": name,
            "node": node,
            **{k: v for k, v in values.items() if self.rng.random() < shown[k]},
        }
        if self.setup.ids:
            line["sent"] = self.sent
        if outcome.received is not None:
            message = as_json(self.instance, outcome.received)
            line["msg"] = {
                k: v
                for k, v in message.items()
                if k == "type" or (k == "v" and self.rng.random() < 0.8)
            }
            if "from" in message and self.rng.random() < 0.8:
                line["src"] = message["from"]
            if self.setup.ids and self.rng.random() < 0.93:
                line["id"] = self.received_id
        self.lines.append(line)


def draw_files(rng: Random, setup: Setup) -> list[list[Line]]:
    """The files of one log.  Each line has a number `n` of its own."""
    run = Run(rng, setup)
    length = rng.randint(2, 7)
    for _ in range(40):
        if len(run.lines) >= length and not run.killed:
            break
        run.step()
    lines = run.lines[:8] or [{"ev": "C", "node": "a"}]
    if rng.random() < 0.5:
        lines = _mutate(rng, lines)
    lines = [{**line, "n": n} for n, line in enumerate(lines)]
    _add_clocks(rng, lines)
    if setup.order != "file" and rng.random() < 0.85:
        lines = _interleave(rng, lines, keep_causes=setup.order == "clock")
    time = 100
    for line in lines:
        time += rng.choice([0, 1, 1, 2])
        line["ts"] = time
    files = [lines]
    if setup.several_files:
        files = [
            own
            for node in setup.spec.nodes
            if (own := [line for line in lines if line["node"] == node])
        ]
        rng.shuffle(files)
    elif setup.order == "time" and rng.random() < 0.3:
        for line in lines:
            line["ts"] += rng.randint(-2, 2)
    if rng.random() < 0.15:
        files[0].insert(rng.randint(0, len(files[0])), {"ev": "banner", "node": "a"})
    return files


def _mutate(rng: Random, lines: list[Line]) -> list[Line]:
    at = rng.randrange(len(lines))
    line = lines[at]
    changes = [
        [{**line, rng.choice("xxd"): rng.randrange(3)}],
        [line, line],
        [{**line, "node": rng.choice("ab")}],
    ]
    if len(lines) > 1:
        changes.append([])
    if "msg" in line:
        changes += [[line, {k: v for k, v in line.items() if k not in "xdg" and k != "sent"}]] * 2
        changes.append([{**line, "msg": {**line["msg"], "v": rng.randrange(2)}}])
    if at + 1 < len(lines) and rng.random() < 0.2:
        return [*lines[:at], lines[at + 1], line, *lines[at + 2 :]]
    return [*lines[:at], *rng.choice(changes), *lines[at + 1 :]]


def _add_clocks(rng: Random, lines: list[Line]) -> None:
    """A line knows the sends of its message's id, and sometimes any earlier line."""
    for at, line in enumerate(lines):
        clock: dict[str, int] = {}
        for earlier in lines[:at]:
            sends_it = any(message["id"] == line.get("id") for message in earlier.get("sent", ()))
            if earlier["node"] == line["node"] or sends_it or rng.random() < 0.1:
                for node, count in earlier["vc"].items():
                    clock[node] = max(count, clock.get(node, 0))
        clock[line["node"]] = clock.get(line["node"], 0) + 1
        line["vc"] = clock


def _interleave(rng: Random, lines: list[Line], keep_causes: bool) -> list[Line]:
    """Another order of the lines, in which each node keeps its own."""
    lines = list(lines)
    for _ in range(rng.choice([1, 3, 20]) if len(lines) > 1 else 0):
        at = rng.randrange(len(lines) - 1)
        first, second = lines[at : at + 2]
        is_cause = second["vc"].get(first["node"], 0) >= first["vc"][first["node"]]
        if first["node"] != second["node"] and not (keep_causes and is_cause):
            lines[at : at + 2] = second, first
    return lines
