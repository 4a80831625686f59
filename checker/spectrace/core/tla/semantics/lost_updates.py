r"""Notes the updates of a TLA+ model that are silently lost. TLC warns of both kinds.

    [node EXCEPT !.trem = 1]         changes nothing, since the key is not in the domain
    x' = e /\ UNCHANGED <<x, y>>     is no assignment, but the guard `e = x`

Each such piece of text has a flag, which an engine raises when it loses an update there. Machine
code does so by the flag's address, on a path that a correct spec never takes, so it costs nothing.

Most false tests of `x' = x` are no slips, such as those in a property `[A]_x`. So only those
equations are *watched* that the text of `Next` conjoins with a rival for the same variable.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from ctypes import c_int64
from functools import cache, cached_property
from typing import NamedTuple

from spectrace.core.tla.semantics.terms import Kind, Level, Location, Term, walk

_ASSIGNING = (Kind.EQUAL, Kind.IN, Kind.SUBSETEQ)
_CONNECTIVES = (Kind.AND, Kind.OR, Kind.ACTION)
_CONDITIONAL = (Kind.IF, Kind.IMPLIES, Kind.EXISTS, Kind.FORALL)  # after their first operand


class Update(NamedTuple):
    location: Location
    variable: str = ""
    """The variable that is both assigned and UNCHANGED; empty for a clause of an EXCEPT."""

    @property
    def name(self) -> str:
        """A text that is the same in every run, and in every folder."""
        span = self.location.span
        return f"{self.location.definition}:{span.line}:{span.column}:{self.variable}"


class LostUpdates:
    """The flags of one model, which its copies share.

    relation: the next-state action. tested: the formulas that are evaluated on its steps.
    """

    def __init__(self, relation: Term | None = None, tested: Sequence[Term] = ()) -> None:
        self.saved: set[str] = set()
        """The names of the updates that were lost in an earlier run, or on another machine."""
        self._relation = relation
        self._tested = tested
        self._flags: defaultdict[Update, c_int64] = defaultdict(c_int64)

    def find_flag(self, term: Term) -> c_int64 | None:
        """The flag to raise if an EXCEPT misses its key, or if a watched equation is false."""
        if term.kind is Kind.EXCEPT and term.location:
            return self._flags[Update(term.location)]
        if term.kind is Kind.EQUAL and term.operands[0].kind is Kind.NEXT and term.location:
            update = Update(term.location, term.operands[0].data.name)
            return self._flags[update] if update in self._watched else None
        return None

    def list_lost(self) -> list[Update]:
        flags = list(self._flags.items())
        lost = (update for update, flag in flags if flag.value or update.name in self.saved)
        return sorted(lost, key=lambda x: (x.location.source.name, x.location.span.line, x.name))

    @cached_property
    def _watched(self) -> set[Update]:
        contested = list(_list_contested(self._relation)) if self._relation else []
        # A property may test an action on the step of another, where it reaches only one rival.
        tested = {x.location for x in walk(self._tested)} if contested else set()
        terms = (x for x, may_exclude in contested if not (may_exclude and x.location in tested))
        return {Update(x.location, x.operands[0].data.name) for x in terms if x.location}


def _list_contested(relation: Term) -> Iterator[tuple[Term, bool]]:
    """Yields each UNCHANGED that follows an assignment to its variable, and the reverse.

    Each comes with whether both have conditions, which may exclude each other.
    In the reverse order, both must be in one definition, since `Next /\\ x' = e` is the usual way
    to select among the steps of a spec.
    """

    @cache
    def list_assignments(term: Term) -> dict[Term, bool]:
        """Maps each to whether it has a condition."""
        if _assigns(term):
            return {term: False}
        if term.kind is Kind.CALL and term.level is Level.ACTION:
            return dict.fromkeys(filter(_assigns, walk([term.data.body])), True)
        if term.level is not Level.ACTION or term.kind not in (*_CONNECTIVES, *_CONDITIONAL):
            return {}
        parts = term.operands[1:] if term.kind in _CONDITIONAL else term.operands
        branches = term.kind not in (Kind.AND, Kind.ACTION, Kind.EXISTS)
        return {x: branches or y for part in parts for x, y in list_assignments(part).items()}

    for term in walk([relation]):
        earlier: defaultdict[Term, dict[Term, bool]] = defaultdict(dict)  # by their variables
        for part in term.operands if term.kind is Kind.AND else ():
            own = list_assignments(part)
            for later, has_condition in own.items():
                for rival, has_other in earlier[later.operands[0]].items():
                    if _contradicts(later, rival):
                        yield later, has_condition and has_other
            for assignment, has_condition in own.items():
                earlier[assignment.operands[0]][assignment] = has_condition


def _assigns(term: Term) -> bool:
    return term.kind in _ASSIGNING and term.operands[0].kind is Kind.NEXT


def _contradicts(later: Term, earlier: Term) -> bool:
    if not (later.location and earlier.location) or _keeps(later) == _keeps(earlier):
        return False
    return _keeps(later) or later.location.definition == earlier.location.definition


def _keeps(assignment: Term) -> bool:
    return assignment.location is not None and assignment.location.text.startswith("UNCHANGED")
