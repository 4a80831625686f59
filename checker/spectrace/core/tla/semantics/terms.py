"""Terms: the form in which a loaded TLA+ model is evaluated, compiled and analysed.

A term is an expression in which definitions, modules and instances have been inlined, and only
variables are primed (language/ does that). It has a `Kind`, operands, and some `data` that depends
on the kind. `x' = x + 1` is

    EQUAL(NEXT x, BUILTIN "Naturals!+" (VARIABLE x, NUMBER 1))

Equal terms are one object, so terms form a shared graph, and are compared and hashed by identity.
The location is a part of a term; `location_stripper` gives the graph in which equal text at
different places is shared.
"""

from __future__ import annotations

import itertools
import weakref
from collections.abc import Callable, Iterable, Iterator
from enum import Enum, IntEnum, auto
from functools import cache
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.source import Source, Span


class Level(IntEnum):
    """What the value of a term depends on. Bound names are constant."""

    CONSTANT = 0
    STATE = 1
    ACTION = 2
    TEMPORAL = 3


class Kind(Enum):
    """The operator of a term. Each comment gives `data; operands`."""

    __hash__ = object.__hash__  # the default of Enum is slow

    BOOLEAN = auto()  # bool
    NUMBER = auto()  # int
    STRING = auto()  # str
    MODEL_VALUE = auto()  # str
    VARIABLE = auto()  # Variable: its value in the current state
    NEXT = auto()  # Variable: its value in the next state
    BOUND = auto()  # Name

    NOT = auto()  # ; formula
    AND = auto()  # ; any number of formulas
    OR = auto()  # ; any number of formulas
    IMPLIES = auto()  # ; premise, conclusion
    EQUIVALENT = auto()  # ; left, right
    IF = auto()  # ; condition, then, else
    FAIL = auto()  # str, the message of the evaluation error; values to show after it
    EQUAL = auto()  # ; left, right
    IN = auto()  # ; element, set

    FORALL = auto()  # BOUND term; set, formula
    EXISTS = auto()  # BOUND term; set, formula
    CHOOSE = auto()  # BOUND term; set, formula
    FILTER = auto()  # BOUND term; set, formula
    MAP = auto()  # BOUND term; set, element
    FUNCTION = auto()  # BOUND term; domain, value

    SET = auto()  # ; elements
    SUBSETEQ = auto()  # ; left, right
    CUP = auto()  # ; left, right
    CAP = auto()  # ; left, right
    DIFFERENCE = auto()  # ; left, right
    POWERSET = auto()  # ; set
    UNION = auto()  # ; set of sets
    PRODUCT = auto()  # ; two or more sets
    FUNCTION_SET = auto()  # ; domain, range
    RECORD_SET = auto()  # field names as written; a set for each
    STRING_SET = auto()  # STRING

    TUPLE = auto()  # ; elements
    RECORD = auto()  # field names as written; a value for each
    APPLY = auto()  # ; function, argument
    DOMAIN = auto()  # ; function
    EXCEPT = auto()  # ; function, argument, new value (not evaluated outside the domain)

    BUILTIN = auto()  # str, the name of a native operator of the library; arguments
    EFFECT = auto()  # like BUILTIN, but its value must not be remembered or computed early
    LAMBDA = auto()  # tuple of BOUND terms; body. Only as an argument of BUILTIN or EFFECT
    CALL = auto()  # Function; arguments

    ACTION = auto()  # str, the name for traces; formula, then the arguments to show
    ENABLED = auto()  # tuple of the NEXT terms that it binds; action
    COMPOSE = auto()  # ; first action, second action

    ALWAYS = auto()  # ; formula
    EVENTUALLY = auto()  # ; formula
    WEAK_FAIRNESS = auto()  # ; ENABLED <<A>>_v, <<A>>_v
    STRONG_FAIRNESS = auto()  # ; ENABLED <<A>>_v, <<A>>_v

    # These exist only while a model is loaded.
    SUBSTITUTED = auto()  # Variable of an instantiated module; its replacement
    PRIME = auto()  # ; term
    UNCHANGED = auto()  # ; term
    STEP_OR_STUTTER = auto()  # ; action, subscript
    CHANGING_STEP = auto()  # ; action, subscript


BINDERS = frozenset({Kind.FORALL, Kind.EXISTS, Kind.CHOOSE, Kind.FILTER, Kind.MAP, Kind.FUNCTION})
LITERALS = frozenset({Kind.BOOLEAN, Kind.NUMBER, Kind.STRING, Kind.MODEL_VALUE})
NAMES = frozenset({Kind.VARIABLE, Kind.NEXT, Kind.BOUND})

_LEAST_LEVEL = {
    Kind.VARIABLE: Level.STATE,
    Kind.EFFECT: Level.STATE,
    Kind.SUBSTITUTED: Level.STATE,
    Kind.NEXT: Level.ACTION,
    Kind.COMPOSE: Level.ACTION,
    Kind.PRIME: Level.ACTION,
    Kind.UNCHANGED: Level.ACTION,
    Kind.STEP_OR_STUTTER: Level.ACTION,
    Kind.CHANGING_STEP: Level.ACTION,
    Kind.ALWAYS: Level.TEMPORAL,
    Kind.EVENTUALLY: Level.TEMPORAL,
    Kind.WEAK_FAIRNESS: Level.TEMPORAL,
    Kind.STRONG_FAIRNESS: Level.TEMPORAL,
}


@dataclass(eq=False, slots=True)
class Location:
    """Where a term was written."""

    source: Source
    span: Span
    definition: str = ""
    """The name of the module's definition that contains it."""
    parts: tuple[Location, ...] = ()
    """For AND and OR: where each operand stands, before definitions were expanded."""
    generated: Location | None = None
    """If `span` is in a PlusCal algorithm: the term in its translation, which is in no file."""
    arms: tuple[Location, ...] = ()
    """Like `parts`, for IF, `=>` and `~>`. A CASE has each condition and value, and then OTHER."""

    @property
    def text(self) -> str:
        """The first line of the text."""
        return self.generated.text if self.generated else self.source.snippet(self.span)

    @property
    def place(self) -> str:
        return f"{self.source.name}:{self.span.line}"

    def __str__(self) -> str:
        return f"{self.place}:{self.span.column}"


@dataclass(eq=False, slots=True)
class Variable:
    """A state variable, or one that exists only inside an ENABLED."""

    name: str
    index: int
    """Its position in a state; -1 if it exists only inside an ENABLED."""
    location: Location | None = None


@dataclass(eq=False, slots=True)
class Name:
    """A bound name. Two names with the same text are different."""

    text: str


@dataclass(eq=False, slots=True)
class Function:
    """The target of CALL terms: a recursive operator or function, or a body with a shared value.

    Once a model is loaded, its body has no free bound names but the parameters.
    """

    name: str
    parameters: tuple[Term, ...] = ()
    body: Term = field(init=False, repr=False)
    free: frozenset[Term] = frozenset()
    """The VARIABLE and NEXT terms that a call may read."""
    level: Level = Level.CONSTANT
    """The level of a call with constant arguments."""
    has_effects: bool = False
    """May a call evaluate an EFFECT?"""


class Term:
    """A node of the graph. Create it with `make`, and never change it."""

    __slots__ = (
        "__weakref__",
        "data",
        "free",
        "has_effects",
        "kind",
        "level",
        "location",
        "operands",
        "serial",
    )

    kind: Kind
    data: Any
    operands: tuple[Term, ...]
    location: Location | None
    """None for literals and names."""
    level: Level
    free: frozenset[Term]
    """The VARIABLE, NEXT and BOUND terms that its value depends on, also through calls."""
    has_effects: bool
    """Does it contain an EFFECT, also through calls?"""
    serial: int
    """Counts in the order of creation, for sorting terms."""

    def __repr__(self) -> str:
        if self.kind in LITERALS:
            return repr(self.data)
        if self.kind is Kind.BOUND:
            return str(self.data.text)
        if self.kind in NAMES:
            return str(self.data.name) + "'" * (self.kind is Kind.NEXT)
        parts = [repr(operand) for operand in self.operands]
        if self.data is not None:
            parts.insert(0, self.data.name if self.kind is Kind.CALL else str(self.data))
        return f"{self.kind.name}({', '.join(parts)})"


_terms: weakref.WeakValueDictionary[tuple[Any, ...], Term] = weakref.WeakValueDictionary()
_serials = itertools.count()
_NOTHING: frozenset[Term] = frozenset()


def make(kind: Kind, *operands: Term, data: Any = None, location: Location | None = None) -> Term:
    """The one term with these parts."""
    key = (kind, data, operands, location)
    term = _terms.get(key)
    if term is not None:
        return term
    term = Term()
    term.kind = kind
    term.data = data
    term.operands = operands
    term.location = location
    term.serial = next(_serials)
    _summarize(term)
    _terms[key] = term
    return term


def _summarize(term: Term) -> None:
    """Sets the level, the free names and the effects of a new term."""
    kind = term.kind
    level = _LEAST_LEVEL.get(kind, Level.CONSTANT)
    has_effects = kind is Kind.EFFECT
    free = _NOTHING
    for operand in term.operands:
        if operand.level > level:
            level = operand.level
        if operand.has_effects:
            has_effects = True
        if not operand.free <= free:
            free = free | operand.free if free else operand.free
    if kind in NAMES:
        free = frozenset((term,))
    elif kind in BINDERS:
        free = term.operands[0].free | (term.operands[1].free - {term.data})
    elif kind is Kind.LAMBDA:
        free = free.difference(term.data)
    elif kind is Kind.ENABLED:
        free = free.difference(term.data)
        reads_next = any(name.kind is Kind.NEXT for name in free)
        level = Level.ACTION if reads_next else Level.STATE
    elif kind is Kind.CALL:
        free = free | term.data.free
        level = max(level, term.data.level)
        has_effects = has_effects or term.data.has_effects
    term.level = level
    term.free = free
    term.has_effects = has_effects


TRUE = make(Kind.BOOLEAN, data=True)
FALSE = make(Kind.BOOLEAN, data=False)


def number(value: int) -> Term:
    return make(Kind.NUMBER, data=value)


def string(text: str) -> Term:
    return make(Kind.STRING, data=text)


def new_bound(text: str) -> Term:
    """A bound name that differs from all others."""
    return make(Kind.BOUND, data=Name(text))


def with_operands(term: Term, operands: Iterable[Term]) -> Term:
    """A copy of a term with other operands, at the same location."""
    new = tuple(operands)
    if new == term.operands:
        return term
    return make(term.kind, *new, data=term.data, location=term.location)


def sort_terms(terms: Iterable[Term]) -> tuple[Term, ...]:
    """Sorts terms in the order of their creation, which is the same in every run."""
    return tuple(sorted(terms, key=lambda term: term.serial))


def conjuncts(term: Term) -> list[Term]:
    """The operands of nested conjunctions, in order."""
    if term.kind is not Kind.AND:
        return [term]
    return [part for operand in term.operands for part in conjuncts(operand)]


def walk(roots: Iterable[Term]) -> Iterator[Term]:
    """Every term that the roots reach, once, including the bodies of recursive functions."""
    seen = set()
    pending = list(roots)[::-1]
    while pending:
        term = pending.pop()
        if term in seen:
            continue
        seen.add(term)
        yield term
        if term.kind is Kind.CALL:
            pending.append(term.data.body)
        pending.extend(reversed(term.operands))


def substitute(term: Term, values: dict[Term, Term]) -> Term:
    """Replaces free BOUND terms."""
    done = dict(values)

    def visit(part: Term) -> Term:
        if part.free.isdisjoint(values):
            return part
        if part not in done:
            done[part] = with_operands(part, map(visit, part.operands))
        return done[part]

    return visit(term)


def replace_part(
    term: Term, old: Term, new: Term, finish: Callable[[Term], Term] = lambda changed: changed
) -> Term:
    """Replaces the subterm `old` by `new`, except under a binder that may rebind its names.

    finish: is applied to each term whose operands have changed.
    """

    @cache
    def visit(part: Term) -> Term:
        if part is old:
            return new
        if not part.operands or not old.free <= part.free or _binds_any(part, old.free):
            return part
        changed = with_operands(part, map(visit, part.operands))
        return part if changed is part else finish(changed)

    return term if old is new else visit(term)


def _binds_any(term: Term, names: frozenset[Term]) -> bool:
    if term.kind in BINDERS:
        return term.data in names
    return term.kind in (Kind.LAMBDA, Kind.ENABLED, Kind.COMPOSE)


def location_stripper() -> Callable[[Term], Term]:
    """A function that removes locations. Its results share their recursive functions."""
    done: dict[Term, Term] = {}
    functions: dict[Function, Function] = {}

    def strip_function(old: Function) -> Function:
        if old not in functions:
            new = Function(old.name, old.parameters, old.free, old.level, old.has_effects)
            functions[old] = new
            new.body = strip(old.body)
        return functions[old]

    def strip(term: Term) -> Term:
        if term not in done:
            data = strip_function(term.data) if term.kind is Kind.CALL else term.data
            done[term] = make(term.kind, *map(strip, term.operands), data=data)
        return done[term]

    return strip
