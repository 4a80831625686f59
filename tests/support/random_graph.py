"""Random graphs as TLA+ specs that print what `TLCGet` gives whenever a state is expanded."""

from __future__ import annotations

import random
from dataclasses import dataclass

MODULE = r"""---- MODULE Graph ----
EXTENDS Integers, TLC
VARIABLE node
Targets == <<{targets}>>
Init == node \in {initial}
Next == /\ PrintT(<<node, TLCGet("level"), TLCGet("queue"), TLCGet("stats").diameter>>)
        /\ node' \in Targets[node]
Stop == node' = {goal} => TLCSet("exit", TRUE)
Narrow == [](node > 0 => [](node < 0 \/ TLCGet("queue") < 4))
Spec == Init /\ [][Next]_node
====
"""
CONFIG = "SPECIFICATION Spec ACTION_CONSTRAINT Stop CHECK_DEADLOCK FALSE"


@dataclass
class RandomGraph:
    initial: list[int]
    targets: dict[int, list[int]]
    goal: int
    """A step to it ends the search. It may be unreachable."""

    @staticmethod
    def draw(seed: int) -> RandomGraph:
        generator = random.Random(seed)
        nodes = range(1, generator.randint(5, 25))

        def draw_nodes(least: int) -> list[int]:
            return sorted(generator.sample(nodes, generator.randint(least, 3)))

        goal = generator.choice([0, generator.choice(nodes)])
        return RandomGraph(draw_nodes(1), {node: draw_nodes(0) for node in nodes}, goal)

    def format_module(self) -> str:
        targets = ", ".join(map(_format_set, self.targets.values()))
        return MODULE.format(targets=targets, initial=_format_set(self.initial), goal=self.goal)


def _format_set(nodes: list[int]) -> str:
    return f"{{{', '.join(map(str, nodes))}}}"
