r"""Finds the parts of a TLA+ state that a formula reads and changes.

A log may leave the order of concurrent events open. Log validation need not try both orders of two
events that touch different parts of the state. This module finds those parts from the text of an
action, and footprints.py fills in the arguments that an event gives. For example,

    Put(i) == up[i] /\ box' = [box EXCEPT ![i].size = n] /\ seen' = seen \cup {i} /\ n' = n

reads `up[i]`, writes `box[i].size`, reads `n` for the sake of `box`, and adds `i` to `seen`. A
part is a variable with a sequence of *keys*, such as `i` and `"size"`. The elements of a set count
as its parts. Any other use of a variable is an access to all of it, which is safe: too many
accesses only cost time.

Adding to a set has a mode of its own, TRAFFIC, since two additions commute.

A `Term` is a node of the syntax tree, and `term.free` has the names that occur free in it.
`Kind.NEXT` is a primed variable, and `Kind.APPLY` is `f[x]` or `r.field`. The modes of access are
defined in ../validation/footprints.py.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cache
from typing import NamedTuple

from spectrace.core.interface.tla import Kind, Term, list_subactions, new_bound
from spectrace.logs.validation.footprints import Mode

VARIABLES = (Kind.VARIABLE, Kind.NEXT)
# Apart from those with subactions, the formulas that can give a value to a primed variable.
ASSIGNING = (Kind.FORALL, Kind.CALL, Kind.COMPOSE)
ANY_ELEMENT = new_bound("element")  # a key for which no event gives a value

Keys = tuple[Term, ...]


class Use(NamedTuple):
    """An access whose keys are still terms."""

    variable: str
    keys: Keys
    mode: Mode
    """TRAFFIC adds to a set; the last key is the element."""
    serves: str | None = None
    """The variable whose next value is all that depends on it; None if a condition does."""


class Effect(NamedTuple):
    """The accesses of an action."""

    uses: frozenset[Use]
    assigned: frozenset[str] = frozenset()
    """The variables to which a formula may give a value, even if that is the old one."""


class UseFinder:
    """Finds the accesses of expressions (`read`) and of actions (`run`).

    Terms share their subterms, so each result is cached.
    """

    def __init__(self) -> None:
        self.read = cache(self._read)
        self.run = cache(self._run)

    def _read(self, term: Term, keys: Keys = ()) -> frozenset[Use]:
        """Returns the reads on which the part of an expression's value at these keys depends.

        A primed part counts as the part itself: it is either that, or written by the same step.
        """
        if not list_variables([term]):
            return frozenset()
        if term.kind in VARIABLES:
            return frozenset([Use(term.data.name, keys, Mode.READ)])
        operands = term.operands
        match term.kind:
            case Kind.APPLY:
                return self.read(operands[0], (operands[1], *keys)) | self.read(operands[1])
            case Kind.IN if _find_place(operands[1]):
                return self.read(operands[1], operands[:1]) | self.read(operands[0])
            # READ_PART conflicts with replacing the function, but not with a change of one entry.
            case Kind.DOMAIN if place := _find_place(operands[0]):
                return self._read_all(place[1]) | {Use(*place, Mode.READ_PART)}
            case Kind.EXCEPT:
                return self.read(operands[0], keys) | self._read_all(operands[1:])
            case Kind.CALL | Kind.COMPOSE:
                names = list_variables(term.data.free if term.kind is Kind.CALL else [term])
                return self._read_all(operands) | {Use(name, (), Mode.READ) for name in names}
        return self._read_all(operands)

    def _read_all(self, terms: Iterable[Term]) -> frozenset[Use]:
        return frozenset[Use]().union(*map(self.read, terms))

    def _run(self, term: Term) -> Effect:
        """Returns the accesses of an action. One without primes is only a condition."""
        operands = term.operands
        assigned = frozenset(x.data.name for x in term.free if x.kind is Kind.NEXT)
        if not assigned:
            return Effect(self.read(term))
        if subactions := dict(list_subactions(term)):
            return self._combine(term, subactions)
        if term.kind in (Kind.EQUAL, Kind.IN, Kind.SUBSETEQ) and operands[0].kind is Kind.NEXT:
            name = operands[0].data.name
            if term.kind is Kind.EQUAL:
                uses = {x._replace(serves=name) for x in self._update(name, (), operands[1])}
            else:
                uses = {Use(name, (), Mode.WRITE, name), *self.read(operands[1])}
            return Effect(frozenset(uses), frozenset([name]))
        if term.kind in ASSIGNING:
            return Effect(self.read(term) | {Use(x, (), Mode.WRITE) for x in assigned}, assigned)
        return Effect(self.read(term))

    def _combine(self, term: Term, subactions: dict[int, Term]) -> Effect:
        """Returns the accesses of an action that is made of others, such as a conjunction."""
        uses = set(self._read_all(x for n, x in enumerate(term.operands) if n not in subactions))
        # `\E m \in msgs` reads only the element m, which the event may give.
        if term.kind is Kind.EXISTS and _find_place(term.operands[0]):
            uses = set(self.read(term.operands[0], (term.data,)))
        assigned: set[str] = set()
        for effect in map(self.run, subactions.values()):
            if term.kind is Kind.AND:  # a second assignment is a condition on the variable
                uses.update(Use(name, (), Mode.READ) for name in assigned & effect.assigned)
                # What either assignment reads then decides a condition too.
                twice = {x for x in uses | effect.uses if x.serves in assigned & effect.assigned}
                uses.update(x._replace(serves=None) for x in twice)
            uses |= effect.uses
            assigned |= effect.assigned
        return Effect(frozenset(uses), frozenset(assigned))

    def _update(self, variable: str, keys: Keys, value: Term) -> Iterator[Use]:
        """Yields the accesses of giving a value to the part of a variable at `keys`."""
        operands = value.operands
        # The part keeps its old value. `VARIABLES[:1]` admits only unprimed variables.
        if _find_place(value, VARIABLES[:1]) == (variable, keys):
            return
        is_changed_set = value.kind in (Kind.CUP, Kind.DIFFERENCE)
        if value.kind is Kind.EXCEPT:
            yield from self._update(variable, keys, operands[0])
            yield from self._update(variable, (*keys, operands[1]), operands[2])
            yield from self.read(operands[1])
        elif value.kind is Kind.IF:
            yield from self.read(operands[0])
            yield from self._update(variable, keys, operands[1])
            yield from self._update(variable, keys, operands[2])
        elif is_changed_set and _find_place(operands[0], VARIABLES[:1]) == (variable, keys):
            mode = Mode.TRAFFIC if value.kind is Kind.CUP else Mode.WRITE
            is_listed = operands[1].kind is Kind.SET
            for element in operands[1].operands if is_listed else [ANY_ELEMENT]:
                yield Use(variable, (*keys, element), mode)
            yield from self.read(operands[1])
        else:
            yield Use(variable, keys, Mode.WRITE)
            yield from self.read(value)


def list_variables(terms: Iterable[Term]) -> set[str]:
    return {name.data.name for term in terms for name in term.free if name.kind in VARIABLES}


def _find_place(term: Term, roots: tuple[Kind, ...] = VARIABLES) -> tuple[str, Keys] | None:
    """The variable and the keys of `x[a][b]`; None for any other term."""
    keys: Keys = ()
    while term.kind is Kind.APPLY:
        term, key = term.operands
        keys = (key, *keys)
    return (term.data.name, keys) if term.kind in roots else None
