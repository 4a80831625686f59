"""Random scenarios, and whether they are possible, decided on the state graph."""

from __future__ import annotations

import random
import re

from fuzz.survey import Survey

GAP = "..."
EXPECT = "expect "


def draw_lines(rng: random.Random, survey: Survey, condition: str | None) -> list[str]:
    """A path of the graph, with gaps, and often with one step that is taken from elsewhere."""
    if not survey.arcs:
        return []
    state = rng.choice([source for source, _ in survey.arcs if survey.depths[source] == 0])
    lines = []
    for _ in range(rng.randint(1, 4)):
        leaving = [
            i for i, e in enumerate(survey.edges) if e.source == state and e.target is not None
        ]
        if not leaving:
            break
        faults = [i for i in leaving if survey.edges[i].action.kind not in ("action", "handler")]
        edge = rng.choice(faults if faults and rng.random() < 0.3 else leaving)
        state = survey.edges[edge].target
        lines.append(survey.labels[edge])
    if lines and rng.random() < 0.5:
        position = rng.randrange(len(lines))
        head, _ = _split(lines[position])
        similar = [x for x in survey.labels if x != lines[position] and _split(x)[0] == head]
        lines[position] = rng.choice(similar or survey.labels)
    if len(lines) > 1 and rng.random() < 0.4:
        lines[rng.randrange(len(lines) - 1)] = GAP
    if condition:
        lines += [GAP] * (rng.random() < 0.3) + [EXPECT + condition]
    return lines


def is_possible(lines: list[str], survey: Survey, expected_states: int) -> bool:
    """expected_states: those in which the condition of `expect` is true."""
    states = survey.initial
    for line in lines:
        if line == GAP:
            states = _closure(survey, states)
        elif line.startswith(EXPECT):
            states &= expected_states
        else:
            steps = [e for e, label in zip(survey.edges, survey.labels) if _matches(line, label)]
            targets = {e.target for e in steps if states >> e.source & 1} - {None}
            states = sum(1 << target for target in targets)
    return bool(states)


def _closure(survey: Survey, states: int) -> int:
    before = None
    while before != states:
        before = states
        for source, target in survey.arcs:
            states |= (states >> source & 1) << target
    return states


def _matches(line: str, label: str) -> bool:
    """A line need not name all that its step chooses."""
    head, choices = _split(line)
    step_head, step_choices = _split(label)
    return head == step_head and choices <= step_choices


def _split(label: str) -> tuple[str, set[str]]:
    head, _, choices = label.partition(", choosing ")
    return head, set(re.split(r", (?=\w+ = )(?![^(]*\))", choices)) - {""}
