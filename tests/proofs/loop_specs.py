"""Random specs whose steps have loops. Their numbers wrap around, so that the states are few."""

from random import Random

SPEC = """protocol loops
sort Node
param size: int = 2
network {network}
message Item(n: 0..2)
message List(items: seq[0..2, 2])
ghost count: 0..2 = 0
{kind}
    {keeps} a: 0..2 = 0
    var b: 0..2 = 1
    var q: seq[0..2, 2] = [1, 2]
    var s: set[0..2] = {{0, 2}}
    var last: Node? = none
    def bump(k: int)
        for j in range(k)
            if j == b
                return
            a := (a + j + 1) % 3
    def find(k: int) -> int
        for j, item in enumerate(q)
            if item == k
                return j
        return 2
    def halve(k: int) -> int
        let left, times = k, 0
        while left > 1
            left, times = left // 2, times + 1
        return times
    def pick(one: Node, k: int) -> Node
        let best = one
        for j in range(k)
            if last != none and j == b
                best := last
        return best
    action Run(p: 0..1, who: Node)
{run}
    on List(items)
{handle}
    on Item(n)
        {discard}
        b := n
    on restart
{restart}
    action Post
        send List([a, b])
def total = count + 1
step Claim: {claim}
invariant Holds: {invariant}
terminal: true
instance one: Node = 2{faults}
    bound {bound}
"""
CLAIMS = [
    "({A}' + {B} + count') % 2 == ({A} + {B}' + len({Q}) + total) % 2",
    "{A}' + len({S}') >= {A} + len({S}) and ({L}' == {L} or {B}' == {B})",
    "{A}' == {A} or {B}' != {B} or total' != total",
    "len({Q}') + {A}' >= len({Q})",
    "{S}' != {S} or {L}' == {L} or count' == count",
]
INVARIANTS = [
    "{A} != 2 or {B} != 0",
    "len({Q}) > 0 or {A} > 0",
    "not sent Item(2)",
    "{A} < {B} + 1",
]


class Writer:
    """Writes one block. `names` are the numbers in scope, and `changed` the locals among them."""

    def __init__(self, random, has_who):
        self.random, self.has_who, self.serial = random, has_who, 0

    def name(self):
        self.serial += 1
        return f"v{self.serial}"

    def number(self, names):
        x, y = (self.random.choice([*names, *names, "a", "b", "len(q)", "1"]) for _ in "xy")
        calls = [f"find({x})", f"halve({x} + find({y}))", f"(halve({x}) if {y} > 0 else 1)"]
        return self.random.choice([x, x, f"({x} + {y})", f"({x} + 1)"] * 8 + calls)

    def test(self, names):
        x, y = self.number(names), self.number(names)
        return self.random.choice([f"{x} < {y}", f"{x} == {y}", f"{x} != {y}", f"{x} % 3 in s"])

    def block(self, names, changed, depth, is_in_loop, first=None):
        names, changed, lines = list(names), list(changed), []
        kinds = [None] * self.random.randint(1, 3)
        if first:
            kinds.insert(self.random.randint(0, len(kinds)), first)
        for kind in kinds:
            lines += self.statement(kind, names, changed, depth, is_in_loop)
        return [f"    {line}" for line in lines]

    def statement(self, kind, names, changed, depth, is_in_loop):
        pick, x = self.random.choice, self.number(names)
        kinds = ["assign"] * 4 + ["let", "let", "jump", "jump", "other", "other"]
        kind = kind or pick(kinds + ["if", "loop"] * (depth > 0))
        if kind == "loop":
            return self.loop(names, changed, depth - 1)
        if kind == "if":
            then, orelse = (self.block(names, changed, depth - 1, is_in_loop) for _ in "ab")
            return [f"if {self.test(names)}", *then, *pick([[], ["else", *orelse]])]
        if kind == "jump":
            words = ["break", "break", "continue", "return"] if is_in_loop else ["return"]
            return [f"if {self.test(names)}", f"    {pick(words)}"]
        if kind == "let":
            names.append(name := self.name())
            changed += [name] * pick([0, 1])
            return [f"let {name} = {x}"]
        if kind == "assign":
            target = pick(["a", "b", *changed, *changed])
            return [f"{target} := ({target} + {x}) % 3"]
        others = [
            [f"require {self.test(names)}"],
            [f"send Item({x} % 3)"],
            [f"send Item({x} % 3)"],
            [f"q := q[1:] + [{x} % 3]"],
            ["q := q[1:]"],
            [f"s := s - {{{x} % 3}}"],
            [f"assert {x} < 3"],
            [f"bump({x})"],
            ["count := (count + 1) % 3"],
        ]
        return pick(
            others
            + [["last := who if last == none else none"], [f"last := pick(who, {x})"]]
            * self.has_who
        )

    def loop(self, names, changed, depth):
        name, x, y = self.name(), self.number(names), self.number(names)
        inner = self.block([*names, name], changed, depth, True)
        heads = [
            [f"for {name} in q.copy()"],
            [f"for {name} in reversed(q + [a])"],
            [f"for {name} in range({x})"],
            [f"for {name} in range({x}, {y})"],
            [f"for {name} in 1..size"],
            [f"let {name} = {x}", f"while {name} > 0", f"    {name} -= 1"],
            [f"let {name} = 0", "while true", f"    {name} += 1", f"    if {name} > b: break"],
        ]
        if self.random.random() < 0.1:
            search = [f"    for k in range({x})", f"        if k == {name}: break"]
            return [f"for {name} in s", *search, "        send Item(k % 3)"]
        return [*self.random.choice(heads), *inner]


def write_spec(seed):
    """Returns the text of a spec, which the front end may refuse."""
    random = Random(seed)
    is_single = random.random() < 0.4
    network = random.choice(["set", "set", "bag", "fifo"])

    def write(names, has_who=False, is_wanted=True):
        lines = Writer(random, has_who).block(names, [], 2, False, "loop") if is_wanted else []
        return "\n".join(f"    {line}" for line in lines or ["    pass"])

    key = "" if is_single else "[n]"
    cells = dict(zip("ABQSL", (x + key for x in ("a", "b", "q", "s", "last")), strict=True))
    claim, invariant = (
        "forall n: Node. " * (not is_single) + random.choice(x).format(**cells)
        for x in (CLAIMS, INVARIANTS)
    )
    process = "Worker" if is_single else "Node"
    has_restart = random.random() < 0.2
    return SPEC.format(
        network=network,
        kind="single process Worker" if is_single else "process Node",
        keeps=random.choice(["var", "durable"]),
        run=write(["p"], has_who=True),
        handle=write(["len(items)"], is_wanted=random.random() < 0.5),
        discard="discard n < a" if network == "set" and random.random() < 0.5 else "require n > 0",
        restart=write([], is_wanted=has_restart),
        claim="count' == count" if has_restart else claim,
        invariant=invariant,
        faults=f", fault crash({process}) <= 1" * (has_restart or random.random() < 0.3),
        bound="true" if network == "set" else "in_flight <= 3",
    )
