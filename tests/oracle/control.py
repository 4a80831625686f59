"""The control flow of `steps`.

A *continuation* is the list of the stages that are still to run. In it, `("repeat", loop)` marks the
end of the body of a `while`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from oracle.model import ProgramCounter
from oracle.syntax import Node
from oracle.values import Invalid, Member


def list_steps(stages: list[Node], after: list[Node]) -> Iterator[tuple[Node, list[Node]]]:
    """Each action and handler, with its continuation."""
    for position, stage in enumerate(stages):
        rest = [*stages[position + 1 :], *after]
        match stage:
            case ("action", _, _):
                yield stage, rest
            case ("while", _, body):
                yield from list_steps(body, [("repeat", stage), *rest])
            case ("if" | "either", branches):
                for _, body in branches:
                    yield from list_steps(body, rest)


def find_next(counter: ProgramCounter, stages: list[Node], evaluate: Callable) -> Member:
    """The value of the program counter before these stages."""
    entered = set()
    while stages:
        stage, *stages = stages
        match stage:
            case ("action", _, _):
                return Member(counter.labels[id(stage)])
            case ("either", branches):
                firsts = [find_next(counter, body + stages, evaluate) for _, body in branches]
                return Member("_or_".join(first.name for first in firsts))
            case ("if", branches):
                stages = next((body for test, body in branches if evaluate(test)), []) + stages
            case ("while", condition, body) if evaluate(condition):
                if id(stage) in entered:
                    raise Invalid("a `while` can repeat without a step")
                entered.add(id(stage))
                stages = [*body, ("repeat", stage), *stages]
            case ("repeat", loop):
                stages = [loop, *stages]
            case ("break" | "continue" as keyword,):
                end = [each[0] for each in stages].index("repeat")
                stages = stages[end + 1 :] if keyword == "break" else stages[end:]
    return Member("Done")


def is_next(label: str, value: Member) -> bool:
    return f"_or_{label}_or_" in f"_or_{value.name}_or_"
