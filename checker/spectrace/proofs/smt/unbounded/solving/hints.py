"""Chooses the lemmas with which a query for any size is tried by E-matching, and in which order.

Matching (../matching.py) has a limited number of steps, and each assumed lemma or invariant (a
hypothesis) uses some up. So the author of a spec can give hints. The comment `# A uses B, C`
suggests hypotheses for the queries about A. `# A follows from B, C` also suggests that they imply A
in one state.

Invariant: an attempt has only hypotheses of its query, so a wrong hint costs nothing but time.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from spectrace.core.interface.spec import Model, walk_with_definitions
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import Query

# A hint continues on comment lines that are indented.
HINT = re.compile(r"^# (\w+) (uses?|follows from) (.*(?:\n#  +.*)*)", re.MULTILINE)
FAULTS = "faults"  # in a hint, the queries about evaluation errors
MANY_LEMMAS = 10  # then it pays to leave some out
SHARES = (1 / 2, 2 / 3, 5 / 6)  # of the hypotheses, for the attempts with only the shortest

# The levels of the axioms about sums. Each makes far more instances than the one before.
SINGLE = 1  # about one sum
ORDER = 2  # greater summands give a greater sum
DIFFERENCE = 3  # the exact difference of two sums


class Effort(NamedTuple):
    """The limits of one attempt."""

    depth: int  # how often a term of one instance may trigger the next
    steps: int  # the solver's resource limit
    marks_all: bool = False  # whether a variable without a trigger takes every term of its sort
    fills_wildcards: bool = False  # whether `sent M(a, _)` gives a term for the second field
    sums: int = DIFFERENCE  # the highest level of the axioms about sums
    is_costly: bool = False  # whether it has the axioms about three sets, and about products
    is_strict: bool = False  # whether Z3 must observe the depth; see matching.py
    marks_numbers: bool = False  # whether the integer constants are tried as numbered nodes
    uses_models: bool = False  # whether Z3 has its defaults, and so finds instances in models too


QUICK = Effort(3, 30_000, sums=0)
SHALLOW = Effort(2, 400_000, sums=0)
BROAD = Effort(6, 300_000, marks_all=True)
NUMBERED = Effort(1, 300_000, sums=0, is_strict=True, marks_numbers=True)
DEEP = (Effort(4, 1_000_000), Effort(9, 3_000_000))
WHOLE = Effort(4, 400_000, fills_wildcards=True, sums=SINGLE)
ORDERED = Effort(5, 1_000_000, fills_wildcards=True, sums=ORDER)
LONG = Effort(8, 2_000_000, fills_wildcards=True, sums=SINGLE)
COSTLY = Effort(3, 1_000_000, sums=0, is_costly=True)
THOROUGH = Effort(8, 3_000_000, marks_all=True, fills_wildcards=True, sums=SINGLE)
# These end the matching loop of a lemma such as "each message is the last, or has a later one".
STRICT = tuple(
    Effort(depth, 600_000, fills_wildcards=True, sums=SINGLE, is_strict=True) for depth in (3, 4, 6)
)
DEFAULTS = Effort(10, 3_000_000, uses_models=True)
EFFORTS = (
    *(QUICK, SHALLOW, BROAD, *DEEP, WHOLE, ORDERED, LONG, COSTLY, THOROUGH),
    *(*STRICT, NUMBERED, DEFAULTS),
)


class Attempt(NamedTuple):
    """One call of the solver."""

    effort: Effort
    hypotheses: tuple[str, ...]
    seed: int = 0  # any other also shuffles the formulas


class Hints:
    """The hints in the comments of a spec and its lemma file."""

    def __init__(self, model: Model) -> None:
        self.has_logs = model.has_channel_ghosts
        self.lemmas = [prop.name for prop in model.properties if prop.kind == "lemma"]
        self.names = [x.name for x in model.properties if x.kind in ("lemma", "invariant")]
        self.by_target: dict[str, list[list[str]]] = {}  # for each property, the names in each hint
        self.sources: dict[str, list[str]] = {}  # what each property follows from
        sizes = {x.name: len([*walk_with_definitions(model, x.expr)]) for x in model.properties}
        self._by_size = sorted(self.names, key=sizes.__getitem__)
        targets = {FAULTS, *(prop.name for prop in model.properties)}
        # The parser accepts all line ends and kinds of spaces, so hints do, too.
        comments = re.sub(r"[^\S\n]", " ", re.sub(r"\r\n?", "\n", model.source.whole))
        for target, verb, text in HINT.findall(comments):
            used = [word for word in re.findall(r"\w+", text) if word in self.names]
            if used and target in targets:
                self.by_target.setdefault(target, []).append(used)
                if verb == "follows from":
                    self.sources.setdefault(target, []).extend(used)

    @property
    def derived_lemmas(self) -> tuple[str, ...]:
        """The lemmas that are said to follow from others, each after those."""
        unvisited = {name for name in self.lemmas if name in self.sources}

        def visit(names: list[str]) -> Iterator[str]:
            for name in filter(unvisited.__contains__, names):
                unvisited.remove(name)
                yield from visit(self.sources[name])
                yield name

        return tuple(visit(self.lemmas))

    def list_hinted(self, query: Query) -> list[tuple[str, ...]]:
        """Returns the hypotheses of each hint for a query, with its own property."""
        hints = self.by_target.get(FAULTS if query.kind == p.FAULT else query.target or "", ())
        return [self.select(query, (query.target or "", *hint)) for hint in hints]

    def first_attempts(self, query: Query) -> list[Attempt]:
        """Returns the cheap attempts: the property alone, then with each hint or all lemmas."""
        alone = self._attempt(query, QUICK, [])
        if query.kind == p.POSSIBLE:
            return [alone]
        hints = self.list_hinted(query)
        if not hints and self.has_logs:
            return [
                self._attempt(query, STRICT[0], []),
                *(self._attempt(query, x, self.names) for x in STRICT[:2]),
            ]
        if not hints:
            shallow = self._attempt(query, SHALLOW, self.lemmas)
            return [alone, shallow, self._attempt(query, WHOLE, self.names)]
        return [alone, *(self._attempt(query, e, hint) for e in (SHALLOW, *DEEP) for hint in hints)]

    def default_attempts(self, query: Query) -> list[Attempt]:
        """Returns attempts with the solver's own settings, whose success varies with the seed."""
        return [self._attempt(query, DEFAULTS, self.names)._replace(seed=x) for x in (0, 1)]

    def last_attempts(self, query: Query) -> list[Attempt]:
        """Returns the attempts with the shorter hypotheses, and then the costly ones with all."""
        if query.kind == p.POSSIBLE:
            return []
        efforts = (ORDERED, NUMBERED, *STRICT, COSTLY, LONG, *DEEP, BROAD, THOROUGH)
        shorter = [self._attempt(query, WHOLE, names) for names in self._list_shorter()]
        return [*shorter, *(self._attempt(query, effort, self.names) for effort in efforts)]

    def list_restarts(self, query: Query, seeds: int) -> list[Attempt]:
        """Returns attempts with other seeds.

        The steps of one attempt vary tenfold with the order of its formulas. So where they ran out,
        several short attempts are more likely to succeed than a long one.
        """
        unhinted = [*self._list_shorter(), self.names]
        choices: Sequence[Sequence[str]] = self.list_hinted(query) or unhinted
        attempts = [self._attempt(query, DEEP[-1], names) for names in choices]
        return [x._replace(seed=seed) for seed in range(1, seeds + 1) for x in attempts]

    def _list_shorter(self) -> list[Sequence[str]]:
        """Long lemmas make most of the instances, while most queries need only short ones."""
        shares = SHARES if len(self.names) >= MANY_LEMMAS else ()
        return [self._by_size[: int(share * len(self.names))] for share in shares]

    def all_attempts(self, query: Query) -> list[Attempt]:
        return [*self.first_attempts(query), *self.last_attempts(query)]

    def _attempt(self, query: Query, effort: Effort, wanted: Sequence[str]) -> Attempt:
        """Returns an attempt with the target and `wanted`, as far as the query may assume them."""
        return Attempt(effort, self.select(query, (query.target or "", *wanted)))

    def select(self, query: Query, wanted: Sequence[str]) -> tuple[str, ...]:
        """Returns those of the wanted lemmas and invariants that the query may assume."""
        if query.kind in (p.START, p.INITIALLY):
            return ()
        if query.kind == p.IMPLIED:
            return tuple(name for name in query.given if name != query.target and name in wanted)
        return tuple(name for name in query.given or self.names if name in wanted)
