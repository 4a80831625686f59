"""Random specs with partial operations on collections that steps empty, and a deep violation.

Every partial operation is guarded, so there is no evaluation error. `Deep` is false only after
`DEPTH` steps of `Tick`, which no small instance allows.
"""

from __future__ import annotations

import random
from itertools import count

DEPTH = 25

HEAD = """protocol partial
param n: int
param stock: int
assume n >= 1
type K = 0..n
record Put(k: K, v: K)
record Stop()
var ticks: int = 0
var out: int = 0
"""
# For each variable: its type, its empty value, and a statement that fills it.
VARIABLES = {
    "opt": ("K?", "none", "opt := k"),
    "slots": ("map K -> K?", "{j: none for j in K}", "slots[k] := n - k"),
    "queue": ("seq[K]", "[]", "queue := [k] + queue[:min(len(queue), 1)]"),
    "rows": ("map K -> seq[K]", "{j: [] for j in K}", "rows[k] := [k, 0]"),
    "pool": ("set[K]", "{}", "pool += {k}"),
    "pile": ("bag[K]", "{}", "pile := add(pile, k) if count(pile, k) < 2 else pile"),
    "task": ("Put or Stop", "Stop()", "task := Put(k, 0)"),
}


class Writer:
    """Writes expressions. `keys` are the names in scope that have type K."""

    def __init__(self, rng: random.Random) -> None:
        self.rng = rng
        self.used: set[str] = set()
        self.names = (f"x{i}" for i in count())

    def pick(self, *choices):
        return self.rng.choice(choices)()

    def var(self, name: str) -> str:
        self.used.add(name)
        return name

    def partial(self, keys: list[str], depth: int) -> tuple[str, str]:
        """A number, and the condition under which it is defined."""
        key = keys[-1] if keys and self.rng.random() < 0.8 else self.rng.choice([*keys, "0", "n"])

        def option() -> tuple[str, str]:
            x = self.pick(lambda: self.var("opt"), lambda: f"{self.var('slots')}[{key}]")
            return f"the({x})", f"{x} != none"

        def item() -> tuple[str, str]:
            s = self.sequence(keys, depth - 1)
            return self.rng.choice(
                [
                    (f"{s}[{key}]", f"{key} < len({s})"),
                    (f"last({s})", f"len({s}) > 0"),
                    (f"{s}[1:][0]", f"len({s}) > 1"),
                ]
            )

        def extreme() -> tuple[str, str]:
            s = self.set(keys, depth - 1)
            name = self.rng.choice(["min", "max", "only"])
            return f"{name}({s})", f"len({s}) == 1" if name == "only" else f"{s} != {{}}"

        return self.pick(
            option,
            option,
            item,
            item,
            extreme,
            lambda: (f"{self.var('task')}.v", "task in Put"),
            lambda: (f"(n {self.rng.choice(['//', '%'])} {key})", f"{key} != 0"),
            lambda: (f"len(remove({self.var('pile')}, {key}))", f"{key} in pile"),
        )

    def selection(self, keys: list[str], depth: int) -> tuple[str, str]:
        """A partial number, and the rest of a comprehension that guards it."""
        name = next(self.names)
        value, guard = self.partial([*keys, name], depth)
        return value, f"for {name} in range(n + 1) if {guard}"

    def sequence(self, keys: list[str], depth: int) -> str:
        if depth <= 0:
            row = self.rng.choice([*keys, "0"])
            return self.pick(lambda: self.var("queue"), lambda: f"{self.var('rows')}[{row}]")
        return self.pick(
            lambda: "[{} {}]".format(*self.selection(keys, depth)),
            lambda: "sorted([{} {}])".format(*self.selection(keys, depth)),
            lambda: "sorted([{} {}])".format(*self.selection(keys, depth)),
            lambda: f"sorted({self.var('pool')})",
            lambda: f"reversed({self.sequence(keys, depth - 1)})",
        )

    def set(self, keys: list[str], depth: int) -> str:
        if depth <= 0:
            return self.var("pool")
        return self.pick(
            lambda: "{{{} {}}}".format(*self.selection(keys, depth)),
            lambda: f"elems({self.sequence(keys, depth - 1)})",
        )

    def number(self, depth: int) -> str:
        """A number that is always defined."""

        def counted(domain: str) -> str:
            name = next(self.names)
            value, guard = self.partial([name], depth - 1)
            return f"len({{{name} for {name} in {domain} if {guard} and {value} > 0}})"

        def sorted_pairs() -> str:
            value, rest = self.selection([], depth - 1)
            pairs = f"sorted([({value}, {rest.split()[1]}) {rest}])"
            return f"({pairs}[0][1] if len({pairs}) > 0 else -1)"

        return self.pick(
            lambda: "({} if {} else -1)".format(*self.partial([], depth)),
            lambda: "({} if {} else -1)".format(*self.partial([], depth)),
            lambda: "sum({} {})".format(*self.selection([], depth - 1)),
            lambda: counted(self.rng.choice(["K", "range(n + 1)"])),
            sorted_pairs,
            lambda: "walk(n)",
        )


def write_partial(seed: int) -> str:
    rng = random.Random(seed)
    writer = Writer(rng)
    in_action, in_invariant = (writer.number(rng.choice([1, 2])) for _ in range(2))
    definitions = ""
    if "walk" in in_action + in_invariant:
        value, guard = writer.partial(["k"], 1)
        definitions = (
            f"def walk(k: K): int = {value} if {guard} else (0 if k == 0 else walk(k - 1))\n"
        )
    used = {name: VARIABLES[name] for name in sorted(writer.used)}
    tick = [f"{name} := {empty}" for name, (_, empty, _) in used.items() if rng.random() < 0.8]
    tick.insert(rng.randint(0, len(tick)), f"out := {in_action}")
    return "".join(
        [
            HEAD,
            *(f"var {name}: {t} = {empty}\n" for name, (t, empty, _) in used.items()),
            definitions,
            *(f"action Fill_{name}(k: K)\n    {fill}\n" for name, (_, _, fill) in used.items()),
            "action Tick\n    require ticks < stock\n    ticks += 1\n",
            *(f"    {statement}\n" for statement in tick),
            f"invariant Deep: ticks < {DEPTH} and ({in_invariant} != out or ticks >= 0)\n",
            "instance small: n = 1, stock = 2\n",
        ]
    )
