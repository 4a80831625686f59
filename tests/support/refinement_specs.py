"""Random pairs of a spec and the abstract spec that it may refine."""

from __future__ import annotations

import random
import re
from pathlib import Path

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance

VARIABLES = {
    "x": "0..2 = 0",
    "y": "0..2 in {0, 1}",
    "inside": "set[P] = {}",
    "owner": "P? = none",
    "rank": "map P -> 0..1 = {p: 0 for p in P}",
}
GUARDS = [
    "x < 2", "x == y", "y != 0", "p in inside", "p not in inside", "owner == none", "owner == p", "owner in {none, p}",
    "len(inside) < 2", "rank[p] == 0", "rank[p] == x",
]  # fmt: skip
EFFECTS = [
    "x := (x + 1) % 3", "x := y", "y := 2 - x", "inside += {p}", "inside -= {p}", "inside := {p}", "owner := p", "owner := none",
    "rank[p] := 1 - rank[p]", "rank[p] := 0",
]  # fmt: skip
MAPPINGS = {
    "x": ["y", "2 - x", "len(inside)", "0"],
    "y": ["x", "0"],
    "inside": [
        "{p for p in P if rank[p] == 1}",
        "{p for p in P if owner == p}",
        "P - inside",
        "{}",
    ],
    "owner": ["none", "owner if x == 0 else none"],
    "rank": ["{p: 1 if p in inside else 0 for p in P}", "{p: 1 - rank[p] for p in P}"],
}
FAIR = ["", "fair ", "fair ", "strongly fair ", "jointly fair ", "jointly strongly fair "]
Action = tuple[list[str], list[str]]


def spec(
    name: str, variables: list[str], actions: list[Action], rest: list[str], fair: list[str]
) -> str:
    text = [f"protocol {name}", "sort P", *(f"var {v}: {VARIABLES[v]}" for v in variables)]
    for n, (guards, effects) in enumerate(actions):
        how = fair[n % len(fair)]
        text += [
            "",
            f"{how}action A{n}(p: P)",
            *(f"    require {g}" for g in guards),
            *(f"    {e}" for e in effects),
        ]
    return "\n".join([*text, "", *rest, "terminal: true", "instance main: P = 2", ""])


def pair(number: int, fair: bool = False) -> tuple[str, str]:
    """A random spec, and an abstract one derived from it: some guards are dropped or added, some
    variables are hidden, and some are mapped differently. With `fair`, the steps nearly always
    refine, and both specs have fairness.
    """
    rng = random.Random(number)
    change_rate = 0.2 * (not fair)
    names = rng.sample(list(VARIABLES), rng.randint(2, 5))

    def drawn(lines: list[str], visible: list[str], most: int, least: int = 0) -> list[str]:
        known = [x for x in lines if mentions(x) <= set(visible)]
        chosen = rng.sample(known, min(len(known), rng.randint(least, most)))
        # one effect per variable
        return list({re.split(r"\W", x)[0] if lines is EFFECTS else x: x for x in chosen}.values())

    actions = [
        (drawn(GUARDS, names, 1), drawn(EFFECTS, names, 3, 1) or ["pass"])
        for _ in range(rng.randint(3, 5))
    ]
    visible = rng.sample(names, rng.randint(1, len(names)))
    abstract = []
    for guards, effects in actions:
        kept = [
            g for g in guards if mentions(g) <= set(visible) and rng.random() < (1 if fair else 0.9)
        ]
        new = drawn(GUARDS, visible, 1) if rng.random() < change_rate else []
        abstract.append(
            (kept + new, [e for e in effects if mentions(e) <= set(visible)] or ["pass"])
        )
    lines = [f"    {v} = {rng.choice(MAPPINGS[v])}" for v in visible if rng.random() < change_rate]
    lines = [line for line in lines if mentions(line.split("=", 1)[1]) <= set(names)]
    fairness = [[rng.choice(FAIR if fair else [""]) for _ in actions] for _ in range(2)]
    concrete = spec("concrete", names, actions, ["refines abstract", *lines], fairness[0])
    return concrete, spec("abstract", visible, abstract, [], fairness[1])


def mentions(line: str) -> set[str]:
    """The variables in a line."""
    return set(re.findall(r"\w+", line)) & VARIABLES.keys()


def load(folder: Path, concrete: str, abstract: str) -> Instance:
    (folder / "abstract.spec").write_text(abstract, encoding="utf-8")
    return bind(load_model(Source(str(folder / "concrete.spec"), concrete)))
