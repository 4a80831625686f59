"""Chooses the lemmas with which a query for any size is tried by E-matching, and in which order.

Matching (../matching.py) has a limited number of steps, and each assumed lemma or invariant (a
*hypothesis*) uses some up. So the author of a spec can give *hints*. The comment `# A uses B, C`
suggests hypotheses for the queries about A. `# A follows from B, C` also suggests that they imply A
in one state.

Invariant: an attempt has only hypotheses of its query, so a wrong hint costs nothing but time.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from spectrace.core.interface.spec import Model
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Query

# A hint continues on comment lines that are indented.
HINT = re.compile(r"^# (\w+) (uses?|follows from) (.*(?:\n#  +.*)*)", re.MULTILINE)
FAULTS = "faults"  # in a hint, the queries about evaluation errors


class Effort(NamedTuple):
    """The limits of one attempt."""

    depth: int  # how often a term of one instance may trigger the next
    steps: int  # the solver's resource limit
    marks_all: bool = False  # whether a variable without a trigger takes every term of its sort


QUICK = Effort(3, 30_000)
SHALLOW = Effort(2, 400_000)
BROAD = Effort(6, 300_000, marks_all=True)
DEEP = (Effort(4, 1_000_000), Effort(9, 3_000_000))


class Attempt(NamedTuple):
    """One call of the solver."""

    effort: Effort
    hypotheses: tuple[str, ...]


class Hints:
    """The hints in the comments of a spec and its lemma file."""

    def __init__(self, model: Model) -> None:
        self.lemmas = [prop.name for prop in model.properties if prop.kind == "lemma"]
        self.names = [x.name for x in model.properties if x.kind in ("lemma", "invariant")]
        self.by_target: dict[str, list[list[str]]] = {}  # for each property, the names in each hint
        self._derived: set[str] = set()
        targets = {FAULTS, *(prop.name for prop in model.properties)}
        # The parser accepts all line ends and kinds of spaces, so hints do, too.
        comments = re.sub(r"[^\S\n]", " ", re.sub(r"\r\n?", "\n", model.source.whole))
        for target, verb, text in HINT.findall(comments):
            used = [word for word in re.findall(r"\w+", text) if word in self.names]
            if used and target in targets:
                self.by_target.setdefault(target, []).append(used)
                if verb == "follows from":
                    self._derived.add(target)

    @property
    def derived_lemmas(self) -> tuple[str, ...]:
        """The lemmas that are said to follow from others."""
        return tuple(name for name in self.lemmas if name in self._derived)

    def first_attempts(self, query: Query) -> list[Attempt]:
        """Returns the cheap attempts: the property alone, then with each hint or all lemmas."""
        alone = self._attempt(query, QUICK, [])
        if query.kind == p.POSSIBLE:
            return [alone]
        hints = self.by_target.get(FAULTS if query.kind == p.FAULT else query.target or "")
        if hints is None:
            return [alone, self._attempt(query, SHALLOW, self.lemmas)]
        return [alone, *(self._attempt(query, e, hint) for e in (SHALLOW, *DEEP) for hint in hints)]

    def last_attempts(self, query: Query) -> list[Attempt]:
        """Returns the costly attempts, which have all hypotheses."""
        efforts = () if query.kind == p.POSSIBLE else (*DEEP, BROAD)
        return [self._attempt(query, effort, self.names) for effort in efforts]

    def _attempt(self, query: Query, effort: Effort, wanted: list[str]) -> Attempt:
        """Returns an attempt with the target and `wanted`, as far as the query may assume them."""
        if query.kind in (p.START, p.INITIALLY):
            return Attempt(effort, ())
        if query.kind == p.IMPLIED:
            others = (name for name in query.given if name != query.target)
            return Attempt(effort, tuple(name for name in others if name in wanted))
        given = query.given or self.names
        return Attempt(effort, tuple(name for name in given if name in (query.target, *wanted)))
