"""Prints the arrows of a random walk through each held-out TLA+ model, to be labelled.

    python benchmarks/arrows.py CHECKOUTS

Each step of a walk draws an action, and then one of its steps that changes the state. The output
has its changes, and the messages that a picture shows it to receive.

Read each step against its module. An arrow is right if the step uses that message, and both ends
are in the lanes of the right processes. One is missing if the step uses a message of a network or
queue, and has no arrow for it. A quorum counts with as many messages of other processes as it
needs. Arrows between the same two steps count once.
"""

from __future__ import annotations

import argparse
from collections import defaultdict
from pathlib import Path
from random import Random

import tla

import spectrace

LISTING = Path(__file__).parent / "tla" / "held_out.toml"
STEPS = 20


def print_walk(module: Path) -> None:
    random = Random(0)
    walk = spectrace.explorer(module)
    for _ in range(STEPS):
        by_action = defaultdict(list)
        for index, move in enumerate(walk.moves):
            if move.changes and not move.beyond:
                by_action[move.label.partition("(")[0]].append(index)
        if not by_action:
            break
        walk.take(random.choice(by_action[random.choice(sorted(by_action))]))
    print(module.stem)
    for number, step in enumerate(walk.diagram(title="").steps, 1):
        print(f"{number:2}  {step.label}, in the lane of {step.event.process}")
        for effect in step.list_effects(is_brief=True):
            print("     ", "".join(text for _, text in effect.line))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("checkouts", type=Path)
    folder = parser.parse_args().checkouts
    for model in tla.write_models(folder, LISTING, only=[""]):
        print_walk(folder / model.module)


if __name__ == "__main__":
    main()
