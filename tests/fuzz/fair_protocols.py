"""Small random protocols with fairness, temporal properties, and data that nothing needs.

`phase` decides what a process does. `junk` and `heard` are written often and read seldom, so that
`--reduce` has states to merge, and fair steps that change nothing else.
"""

import random
import re

FAIRNESS = ("", "fair", "fair", "fair", "strongly fair", "jointly fair", "jointly strongly fair")
GUARDS = ("phase == 0", "phase == 1", "phase < 2", "phase > 0", "phase != 1")
MOVES = ("phase := 1", "phase := 2", "phase := 2", "phase := 0", "phase := (phase + 1) % 3")
JUNK = ("junk := not junk", "junk := not junk", "junk := true", "junk := false")
FORMULAS = (
    *["eventually {0}", "always eventually {0}", "{1} leads_to {0}"] * 2,
    "eventually always {0}",
    "{1} leads_to always {0}",
    "(always eventually {1}) implies (always eventually {0})",
    "(eventually always {0}) or (always eventually {1})",
)


class FairProtocol:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.pick = self.random.choice
        self.network = self.pick(["set", "set", "bag", "fifo"])
        self.size = self.pick([1, 1, 2, 2, 2])
        self.is_symmetric = self.chance(0.7)
        self.has_leader = self.is_symmetric and self.chance(0.2)

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def maybe(self, probability: float, *lines: str) -> list[str]:
        return list(lines) if self.chance(probability) else []

    def step(self, head: str, *body: str) -> list[str]:
        return [f"{self.pick(FAIRNESS)} {head}".strip(), *indent(body or ["pass"])]

    def effects(self, *conditions: str) -> list[str]:
        condition = "junk" if self.chance(0.05) else self.pick([*GUARDS, *conditions * 5])
        move = [f"if {condition}", f"    {self.pick(MOVES)}"]
        lines = self.maybe(0.8, *move) + self.maybe(0.5, self.pick(JUNK))
        return lines + self.maybe(0.04, "mark := phase == 1")

    def guard(self, probability: float) -> list[str]:
        return self.maybe(probability, f"require {self.pick(GUARDS)}")

    def discard(self, condition: str) -> list[str]:
        return self.maybe(0.4 * (self.network == "set"), f"discard {condition}")

    def worker(self) -> list[str]:
        start = "= 1 if self == leader else 0" if self.has_leader else "= 0"
        kind = self.pick(["0..2", "0..2", "int"])
        lines = [f"{self.pick(['var', 'durable'])} phase: {kind} {start}"]
        lines += [f"var junk: bool {self.pick(['= false'] * 4 + ['in {false, true}'])}"]
        # In a bag or a channel, a worker has one request under way, or the states would not end.
        is_set = self.network == "set"
        lines += [] if is_set else ["durable waits: bool = false"]
        once = [] if is_set else ["require not waits", "waits := true"]
        lines += self.step("action Ask", *self.guard(0.7), *once, "send Request")
        answered = self.discard(self.pick(GUARDS)) + self.guard(0.2) + self.effects()
        lines += self.step("on Reply", *answered, *self.maybe(0.6 * (not is_set), "waits := false"))
        body = self.guard(0.4) + self.effects("go") + self.maybe(0.3 * is_set, "send Request")
        if self.chance(0.5):
            lines += self.step("action Work(go: bool)", *body)
        else:
            lines += self.step("action Work", "choose go in {false, true}", *body)
        return lines + self.maybe(0.3, *self.step("action Idle", *self.guard(0.3), *self.effects()))

    def server(self) -> list[str]:
        lines = ["var open: bool = true", "var heard: set[P] = {}"]
        reply = self.pick(["true", "open", "open", "p not in heard", "false"])
        body = [*self.discard("not open"), *self.maybe(0.2, "require open")]
        body += [f"if {reply}", "    send Reply to p"]
        body += self.maybe(0.5, self.pick(["heard += {p}", "heard := {p}"]))
        lines += self.step("on Request from p", *body)
        change = self.pick(["open := not open", "open := not open", "open := false", "heard := {}"])
        return lines + self.maybe(0.6, *self.step("action Switch", change))

    def condition(self) -> str:
        rare = ["junk[p]", "mark", "sent Reply", "in_flight == 0", "enabled Ask(p)", "p in heard"]
        usual = ["phase[p] == 2", "phase[p] > 0", "phase[p] != 1", "phase[p] == 0", "open"]
        usual += ["exists q: P. phase[q] > 0", "phase[p] > 0 or not open"]
        return f"({self.pick(rare if self.chance(0.05) else usual)})"

    def claim(self, name: str) -> str:
        quantifier = self.pick(["forall", "forall", "forall", "exists"])
        if self.chance(0.15):
            return f"recoverable {name}: {quantifier} p: P. {self.condition()}"
        formula = self.pick(FORMULAS).format(self.condition(), self.condition())
        return f"liveness {name}: {quantifier} p: P. ({formula})"

    def items(self) -> list[str]:
        faults = ["crash(P)", "crash(Server)", "stop(P)"]
        faults += ["byzantine(P)"] * (self.network == "set")
        faults += ["byzantine(Server)"]
        faults += ["loss", "duplication"] * (self.network != "set")
        items = [f"P = {self.size}"] * self.is_symmetric
        items += self.maybe(0.4, f"fault {self.pick(faults)} <= 1")
        bound = self.pick(["forall p: P. phase[p] < 2", "open or not open'", "in_flight <= 2"])
        return items + self.maybe(0.08, f"bound {bound}")

    def text(self) -> str:
        lines = ["protocol drawn", "sort P" if self.is_symmetric else f"type P = 1..{self.size}"]
        lines += ["param leader: P"] * self.has_leader
        lines += [f"network {self.network}", "message Request", "message Reply"]
        lines += ["ghost mark: bool = false", "process P", *indent(self.worker())]
        lines += ["single process Server", *indent(self.server())]
        lines += self.maybe(0.08, *self.step("action Look(p: P)", "mark := phase[p] == 2"))
        lines += [self.claim(f"Claim{i}") for i in range(self.pick([1, 2, 3, 4]))]
        lines += self.maybe(0.3, "invariant Typed: forall p: P. junk[p] or phase[p] <= 2")
        lines += ["terminal: true", f"instance drawn: {', '.join(self.items())}", ""]
        text = "\n".join(lines)
        can_share = self.network == "set" and "byzantine" not in text
        return share_one_list(text, self.chance(0.5)) if can_share and self.chance(0.2) else text


def share_one_list(text: str, is_queried: bool) -> str:
    """With a capacity, the kinds of messages that are too large for a mask share one variable."""
    for word, field in (("message", "padding: 0..9999"), ("send", "0"), ("on", "_")):
        text = re.sub(rf"\b{word} (Request|Reply)", rf"\g<0>({field})", text)
    if is_queried:
        text = text.replace("terminal:", "recoverable Answered: sent Reply\nterminal:")
    return text.replace("network set", "network set capacity 4")


def indent(lines) -> list[str]:
    return [f"    {line}" for line in lines]
