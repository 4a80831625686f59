"""Random protocols with few local states, so that thousands can be checked state by state."""

import random

VARIABLES = ("a: 0..2 = 0", "b: bool = false", "o: P? = none", "s: set[0..1] = {}")
CONDITIONS = (
    "a == 0",
    "a == 1",
    "a < 2",
    "a > 0",
    "b",
    "not b",
    "o == none",
    "o != self",
    "s == {}",
    "1 in s",
)
EFFECTS = (
    "a := 1",
    "a := min(2, a + 1)",
    "b := true",
    "b := not b",
    "o := self",
    "s += {1}",
    "g := a",
    "send N",
    "send M(a % 2){to}",
)
# More conditions and effects for the handler of M, in which x is the field and p the sender.
ON_M = (
    ("x >= a", "x not in s", "o != p", "x == 1"),
    ("a := max(a, x)", "s += {x}", "o := p", "g := x", "send M(1 - x){to}"),
)
PROPERTIES = (
    "invariant I: forall p: P. a[p] < 2",
    "invariant I: forall p, q: P. b[p] and b[q] implies p == q",
    "invariant I: forall p, q: P. o[p] == q implies a[q] > 0",
    "invariant I: g < 2",
    "invariant I: sent N implies exists p: P. b[p]",
    "reachable R: exists p: P. s[p] == {0, 1}",
    "step S: forall p: P. a'[p] >= a[p]",
    "step S: g' != g or b' == b",
)


def protocol(seed):
    r = random.Random(seed)
    network = r.choice(["set", "set", "set", "bag", "fifo"])
    addressed = r.random() < 0.5

    def block(conditions=(), effects=(), last=()):
        lines = [f"require {c}" for c in r.sample([*CONDITIONS, *conditions * 2], r.randint(0, 1))]
        chosen = {e.split()[0]: e for e in r.sample([*EFFECTS, *effects * 2], r.randint(1, 2))}
        for effect in chosen.values():
            lines += (
                [f"if {r.choice(CONDITIONS)}", f"    {effect}"] if r.random() < 0.2 else [effect]
            )
        return ["        " + line.replace("{to}", " to p" * addressed) for line in (*lines, *last)]

    def discard(*conditions):
        return (
            [f"        discard {r.choice(conditions)}"]
            if network == "set" and r.random() < 0.3
            else []
        )

    faults = [
        "crash(P)",
        "stop(P)",
        "byzantine(P)",
        *(["loss", "duplication"] if network != "set" else []),
    ]
    items = [f"fault {r.choice(faults)} <= 1"] if r.random() < 0.4 else []
    items += ["bound in_flight <= 3"] if network != "set" or r.random() < 0.1 else []
    lines = [
        "protocol small",
        "sort P",
        f"network {network}",
        "message M(x: 0..1)",
        "message N",
        "ghost g: 0..2 = 0",
        "process P",
    ]
    lines += [f"    {r.choice(['var', 'durable'])} {v}" for v in VARIABLES]
    lines += ["    action A(p: P)", *block(last=["send M(1 if b else 0){to}"])]
    lines += [
        "    on M(x) from p",
        *discard("x < a", "p == self", "b"),
        *block(*ON_M, last=["send N"]),
    ]
    lines += ["    on N from p", *discard("a == 2", "b"), *block()]
    lines += [r.choice(PROPERTIES), f"terminal: {r.choice(['true', 'false', 'forall p: P. b[p]'])}"]
    return "\n".join([*lines, f"instance two: {', '.join(['P = 2', *items])}", ""])
