"""Models of thousands of states in both languages, whose answers are computed without spectrace.

Each has some registers of nested types. The step `Put1(n)` writes sample 1 of its type into each,
for the identities `n` and `writer`, and makes `n` the writer. It also moves a clock, which multiplies
the states: in a small model, the audit would finish before it samples, and TLA+ would not be compiled.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from itertools import permutations, product
from pathlib import Path
from random import Random
from typing import NamedTuple

from fuzz.nested_types import NODES, SAMPLES, NestedType, Nesting, cover_pairs, draw_nesting

COVERING_SEEDS = 16


class State(NamedTuple):
    contents: tuple[int, int, int]  # the sample, the writer, and the writer before
    clock: int
    level: int


class Setting(NamedTuple):
    """A line of a TLA+ configuration, with its definition and the steps that it allows."""

    keyword: str
    definition: str
    allows: Callable[[State, State], bool] = lambda before, after: True


SETTINGS = {
    "Swaps": Setting("SYMMETRY", "Permutations(Node)"),
    "Visible": Setting("VIEW", "<<writer, clock, registers>>"),
    "Layered": Setting("VIEW", '<<writer, clock, registers, TLCGet("level")>>'),
    "Gaps": Setting("CONSTRAINT", "clock % 7 # 6", lambda _, after: after.clock % 7 != 6),
    "Shallow": Setting("CONSTRAINT", 'TLCGet("level") <= LastLevel'),  # see `Registers.explore`
    "Turns": Setting(
        "ACTION_CONSTRAINT",
        r"writer' # writer \/ clock % 2 = 0",
        lambda before, after: after.contents[1] != before.contents[1] or before.clock % 2 == 0,
    ),
    "Timed": Setting(
        "ACTION_CONSTRAINT",
        """(clock' + TLCGet("level")) % 5 # 0""",
        lambda before, after: (after.clock + before.level) % 5 != 0,
    ),
}


class Registers:
    """A module gets further random settings. With the level in its view, it may be wide or deep."""

    def __init__(self, nestings: list[Nesting], language: str, rng: Random) -> None:
        self.types = {f"x{i}": NestedType(f"T{i}", x, rng) for i, x in enumerate(nestings)}
        self.language = language
        self.period = rng.randrange(300, 600)
        self.settings = ["Swaps"]
        if language == "tla":
            self.settings = [name for name in SETTINGS if rng.random() < 0.4]
        if "Layered" in self.settings:  # there is only one view, and this one needs a last level
            self.settings = sorted({*self.settings, "Shallow"} - {"Visible"})
            self.period = rng.choice([3, 5, 30, self.period])
        self.last_level = 6 + 1500 // self.period
        has_view = any(SETTINGS[name].keyword == "VIEW" for name in self.settings)
        self.has_history = has_view and rng.random() < 0.5  # a variable that grows for ever

    def explore(self) -> list[State]:
        """The distinct states, breadth first."""
        renamings = list(permutations(NODES)) if "Swaps" in self.settings else [NODES]
        orbits = {
            (i, a, b): frozenset(self._evaluate(i, new[a], new[b]) for new in renamings)
            for i, a, b in product(range(SAMPLES), NODES, NODES)
        }
        states = {}
        queue = [State((0, node, node), 0, 1) for node in NODES]
        for state in queue:
            if "Shallow" in self.settings and state.level > self.last_level:
                break
            key = (
                orbits[state.contents],
                state.clock,
                state.level if "Layered" in self.settings else 0,
            )
            if key not in states:
                states[key] = state
                queue += self._find_successors(state)
        return list(states.values())

    def _evaluate(self, sample: int, a: int, b: int) -> Hashable:
        return a, *(t.evaluate(sample, a, b) for t in self.types.values())

    def _find_successors(self, state: State) -> Iterator[State]:
        for i, node in product(range(SAMPLES), NODES):
            clock = (SAMPLES * state.clock + i) % self.period
            after = State((i, node, state.contents[1]), clock, state.level + 1)
            if all(SETTINGS[name].allows(state, after) for name in self.settings):
                yield after

    def _each(self, template: str, separator: str) -> str:
        return separator.join(template.format(x=x, T=t.name) for x, t in self.types.items())

    def write(self, folder: Path, alarm: int = -1) -> Path:
        """The invariant `Quiet` fails when the clock shows `alarm`."""
        return (self._write_spec if self.language == "spec" else self._write_tla)(folder, alarm)

    def _write_spec(self, folder: Path, alarm: int) -> Path:
        lines = ["protocol registers", "sort Node", "enum Colour = red, green, blue"]
        lines += [line for t in self.types.values() for line in t.spec]
        lines += [
            "var writer: Node in Node",
            f"var clock: 0..{self.period - 1} = 0",
            self._each("var {x}: {T} = {T}_0(writer, writer)", "\n"),
        ]
        written = []
        for i in range(SAMPLES):
            written.append(self._each(f"{{x}} == {{T}}_{i}(writer, n)", " and "))
            lines += [
                f"action Put{i}(n: Node)",
                self._each(f"    {{x}} := {{T}}_{i}(n, writer)", "\n"),
                "    writer := n",
                f"    clock := ({SAMPLES} * clock + {i}) % {self.period}",
            ]
        lines += [
            f"invariant Whole: exists n: Node. {' or '.join(written)}",
            f"invariant Quiet: clock != {alarm}",
            f"instance main: Node = {len(NODES)}",
        ]
        return _write(folder / "registers.spec", lines)

    def _write_tla(self, folder: Path, alarm: int) -> Path:
        names = ", ".join(self.types)
        lines = [
            "---- MODULE Registers ----",
            "EXTENDS Bags, Integers, Sequences, TLC",
            "CONSTANTS Node, None",
            f"VARIABLES writer, clock, history, {names}",
            f"LastLevel == {self.last_level}",
            f"registers == <<{names}>>",
            *(line for t in self.types.values() for line in t.tla),
            r"Init == writer \in Node /\ clock = 0 /\ history = 0",
            self._each(r"    /\ {x} = {T}_0(writer, writer)", "\n"),
        ]
        written = []
        for i in range(SAMPLES):
            written.append(f"<<{self._each(f'{{T}}_{i}(writer, n)', ', ')}>>")
            lines += [
                rf"Put{i}(n) == writer' = n /\ history' = history + {i if self.has_history else 0}",
                rf"    /\ clock' = ({SAMPLES} * clock + {i}) % {self.period}",
                self._each(rf"    /\ {{x}}' = {{T}}_{i}(n, writer)", "\n"),
            ]
        lines += [
            r"Next == \E n \in Node : " + r" \/ ".join(f"Put{i}(n)" for i in range(SAMPLES)),
            rf"Whole == \E n \in Node : registers \in {{{', '.join(written)}}}",
            f"Quiet == clock # {alarm}",
            *(f"{name} == {SETTINGS[name].definition}" for name in self.settings),
            "====",
        ]
        config = [
            "INIT Init NEXT Next INVARIANTS Whole Quiet",
            f"CONSTANTS None = None Node = {{{', '.join(f'n{i}' for i in NODES)}}}",
            *(f"{SETTINGS[name].keyword} {name}" for name in self.settings),
        ]
        _write(folder / "Registers.cfg", config)
        return _write(folder / "Registers.tla", lines)


def draw_model(seed: int, language: str) -> Registers:
    """The first seeds together have each pair of types, and later ones nest more deeply."""
    rng = Random(seed)
    if seed < COVERING_SEEDS:
        return Registers(cover_pairs(Random(0))[seed::COVERING_SEEDS], language, rng)
    return Registers([draw_nesting(rng, language) for _ in range(2)], language, rng)


def _write(file: Path, lines: list[str]) -> Path:
    file.write_text("\n".join(lines) + "\n")
    return file
