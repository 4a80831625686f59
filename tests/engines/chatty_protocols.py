"""Random protocols with steps that only count or only send, and all that can observe such steps."""

import random

CONDITIONS = ("a == 0", "a == 1", "a < 2", "a > 0", "b", "not b", "not done", "len(s) < 2")
COUNTING = ("a := min(2, a + 1)", "a := 1", "a := 0", "b := true", "b := not b")
OTHER_EFFECTS = ("done := true", "done := a == 1", "g := a", "g := 0", "h[self] := b", "a += 1")
RARE_EFFECTS = ("g := min(2, g + 1)", "g := 1 if (exists z: P. h[z]) else g")
OBSERVATIONS = (
    *["exists p: P. done[p]", "forall p: P. done[p]", "g == 1", "g == 2"] * 2,
    "exists p: P. a[p] == 2",
    "exists p: P. h[p]",
    "sent N",
    "(exists p: P. done[p]) and not sent M(1, _)",
    "in_flight == 2",
    "len(sent N) == 1",
    "exists m in sent M. m.x == 1",
    "exists p: P. len(reachable({p}, {(u, v) for u in P for v in s[u]})) > 1",
    "exists p: P. reduce(lambda u, v: u + a[v], [p, p], 0) == 4",
    "exists p: P. deep(p, 7 - g) == 2",
    "exists p: P. enabled Finish(p)",
)
STEP_PROPERTIES = ("g' >= g", "forall p: P. done[p] implies done'[p]", "g < 2 or g' != g")
TERMINALS = ("true", "false", "forall p: P. done[p]", "exists p: P. a[p] > 0", "in_flight == 0")
BOUNDS = ("g < 2", "in_flight <= 3", "g' >= g", "forall p: P. a[p] < 2", "in_flight' <= 3")
# The last field of M has one value. Its type makes the network a mask, a list, or a wide list.
PADDINGS = ("0..0", "0..0", "0..999", f"0..{2**63}")


class ProtocolWriter:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.pick = self.random.choice
        self.network = self.pick(["set", "set", "bag", "fifo"])
        self.padding = self.pick(PADDINGS)
        self.to = self.pick([" to p", " to p", ""])
        self.has_clerk = self.chance(0.3)

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def maybe(self, probability: float, *lines: str) -> list[str]:
        return list(lines) if self.chance(probability) else []

    def guard(self, probability: float) -> list[str]:
        return self.maybe(probability, f"require {self.pick(CONDITIONS)}")

    def sometimes(self, line: str) -> list[str]:
        return self.pick([[line], [f"if {self.pick(CONDITIONS)}", f"    {line}"]])

    def effects(self, *more: str) -> list[str]:
        drawn = [self.pick([*COUNTING, *more])]
        drawn += self.maybe(0.3, self.pick(OTHER_EFFECTS))
        drawn += self.maybe(0.04, self.pick(RARE_EFFECTS))
        by_variable = {effect.split()[0]: effect for effect in drawn}
        return [line for effect in by_variable.values() for line in self.sometimes(effect)]

    def handler(self, *conditions: str) -> list[str]:
        discard = f"discard {self.pick([*CONDITIONS, *conditions])}"
        return self.maybe(0.35 * (self.network == "set"), discard) + self.guard(0.3)

    def actions(self) -> dict[str, list[str]]:
        once = self.maybe(0.3 if self.network == "set" else 1, "require fresh", "fresh := false")
        ask = f"send M(1 if b else 0, 0){self.to}"
        answer = self.sometimes(f"send N{self.to}")
        finish = ["require not done", *self.guard(0.8), self.pick(["g := a", "pass"])]
        actions = {
            "action Ask(p: P)": ["require p != self", *self.guard(0.3), *once, ask],
            "on M(x, _) from p": [*self.handler("x < a", "x == a"), *self.effects("pass"), *answer],
            "on N from p": self.handler("p in s", "deep(7 - a) == 1")
            + self.effects("s += {p}", "s += {p}"),
            "action Finish": [*finish, "done := true", *["send Report(a)"] * self.has_clerk],
        }
        if self.chance(0.4):
            actions["action Think"] = self.guard(1) + self.effects()
        return actions

    def others(self) -> list[str]:
        reset = self.pick(["b[p] := false", "g := a[p]", "done[p] := b[p]"])
        lines = self.maybe(0.15, "action Meddle(p: P)", "    require a[p] == 1", f"    {reset}")
        if self.has_clerk:
            lines += ["message Report(n: 0..2)", "single process Clerk", "    var last: 0..2 = 0"]
            lines += ["    on Report(n)", "        if n < last", "            g := 2"]
            lines += ["        last := n"]
        return lines

    def properties(self) -> list[str]:
        first, second = self.random.sample(OBSERVATIONS, 2)
        lines = [f"reachable Seen: {first}"]
        lines += self.maybe(0.25, f"invariant Apart: not (({first}) and ({second}))")
        lines += self.maybe(0.15, f"step Steady: {self.pick(STEP_PROPERTIES)}")
        return [*lines, f"terminal: {self.pick(TERMINALS)}"]

    def items(self) -> list[str]:
        faults = ["crash(P)", "stop(P)"]
        faults += ["byzantine(P)"] * (self.padding == PADDINGS[0])
        faults += ["loss", "duplication"] * (self.network != "set")
        fault = self.maybe(0.45, f"fault {self.pick(faults)} <= 1")
        return fault + self.maybe(0.15, f"bound {self.pick(BOUNDS)}")

    def text(self) -> str:
        size = self.pick([2, 2, 2, 2, 3])
        sizes = self.maybe(0.6, f"P = {size}")
        capacity = self.maybe(0.2 * (self.network != "set"), f" capacity {self.pick([2, 3, 4])}")
        lines = [
            "protocol chatty",
            "sort P" if sizes else f"type P = 1..{size}",
            f"network {self.network}{''.join(capacity)}",
            f"message M(x: 0..1, padding: {self.padding})",
            "message N",
            "ghost g: 0..2 = 0",
            "ghost h: map P -> bool = {p: false for p in P}",
            "process P",
            "    durable fresh: bool = true",
            "    durable done: bool = false",
            "    def deep(k: 0..7): 0..2 = a if k == 0 else deep(k - 1)",
        ]
        for variable in ("a: 0..2 = 0", "b: bool = false", "s: set[P] = {}"):
            lines.append(f"    {self.pick(['var', 'durable'])} {variable}")
        for head, body in self.actions().items():
            lines += [f"    {head}", *(f"        {line}" for line in body)]
        lines += [*self.others(), *self.properties()]
        return "\n".join([*lines, f"instance drawn: {', '.join(sizes + self.items())}", ""])
