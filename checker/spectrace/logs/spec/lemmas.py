"""Checks lemmas on the explanation of a log, and not on every step that a search tries.

A lemma is written for the prover, and may well range over all terms and all triples of nodes. It is
almost always true, so searches leave it out. If it is false after a step of their explanation, the
validation starts again and checks it like an invariant. That finds the line, or other steps.
"""

from __future__ import annotations

from spectrace.logs.compiled.properties import PropertyChecker
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.validation.trail import Trail


class FalseLemma(Exception):
    def __init__(self, name: str) -> None:
        self.name = name


class LemmaChecker(PropertyChecker):
    """Checks the lemmas that a machine leaves out."""

    def __init__(self, machine: CompiledMachine) -> None:
        names = {x.name for x in machine.instance.properties}
        super().__init__(machine.valuations, sorted(names.difference(machine.left_to_caller)))
        self.overflowed = machine.checker.overflowed
        self._has_lemmas = bool(machine.left_to_caller)

    def check_links(self, links: list[Trail]) -> None:
        """Raises FalseLemma."""
        for link in (x for x in links if self._has_lemmas and not x.satisfies_lemmas):
            is_initial = link.previous is None or (link.decoded and link.decoded.sets)
            steps = [(before, step.state) for before, step, _ in link.moves if step.state]
            for before, after in [(None, link.state)] if is_initial else steps:
                if violation := self.breach(before, after):
                    raise FalseLemma(violation.property.name)
            link.satisfies_lemmas = True
