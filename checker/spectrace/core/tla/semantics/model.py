"""A TLA+ module together with its configuration: everything that a check needs, as terms.

language/load.py builds a `Model`, and the evaluator, the compiler and the provers read it. A term
(terms.py) is an expression with all definitions and constants inlined. Words such as ACTION, BOUND
and OR below are kinds of terms: an ACTION term wraps a formula with the name and the arguments that
a trace shows for its steps, and a BOUND term is a name that a quantifier binds.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Literal, NamedTuple

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.base.source import Source
from spectrace.core.tla.semantics.lost_updates import LostUpdates
from spectrace.core.tla.semantics.terms import FALSE, Location, Term, Variable

if TYPE_CHECKING:
    from spectrace.core.tla.pluscal.translate import ActionLabel
    from spectrace.core.tla.semantics.values import ModelValue


@dataclass(frozen=True)
class Formula:
    """A term with the name that the user knows it by."""

    name: str
    """The name in the configuration. The parts of one PROPERTY have the same name."""
    term: Term
    location: Location
    """Where the formula, or this part of it, is written."""
    is_possibility: bool = False
    """Is it a constraint or a postcondition that only serves a predicate of `_POSSIBLE`?"""


@dataclass(frozen=True)
class Action:
    """One ACTION term of the next-state relation, with the quantifiers around it."""

    name: str
    binders: tuple[tuple[Term, Term], ...]
    """The BOUND term and the set of each quantifier, outermost first."""
    parameters: tuple[str, ...]
    """The name of each argument."""
    arguments: tuple[Term, ...]
    term: Term
    """The ACTION term. Its first operand is the formula."""
    location: Location
    definition: Location | None = None
    """If `Next` was split as TLC does it: the body of the definition that names the action."""


class Definition(NamedTuple):
    """The data of an ACTION term that marks the use of a definition in `Model.mark_definitions`."""

    names: tuple[str, ...]
    """The definition's own name, then others such as `Instance!Name`."""
    parameters: tuple[str, ...]
    is_target: bool = False
    """Is it the use to which routes.py has restricted the next-state relation?"""


@dataclass(frozen=True)
class Algorithm:
    """The PlusCal algorithm of a module."""

    location: Location
    translation: Literal["matches", "stale", "missing"]
    """The state of the translation in the file."""
    problem: str = ""
    """Why the translation in the file is stale."""
    flags: tuple[str, ...] = ()
    """The flags with which the translator makes the matching translation that is checked."""
    labels: Mapping[str, ActionLabel] = field(default_factory=dict)
    """Its labels, by the names of their actions; none unless the algorithm is checked."""
    text: str = ""
    """The translation that is checked, if it was made in memory."""
    warnings: tuple[str, ...] = ()
    """Where the translation that is checked does not mean what the algorithm says."""

    @property
    def added_fairness(self) -> str | None:
        """The flag that explains fairness which only the translation has."""
        return next((flag for flag in self.flags if flag in ("-wf", "-sf", "-wfNext")), None)

    @property
    def is_checked(self) -> bool:
        return bool(self.text) or self.translation == "matches"


@dataclass(frozen=True)
class Model:
    """What to explore and what to check."""

    name: str
    """The name of the root module."""
    sources: tuple[Source, ...]
    """Every file that was read: the root module, the configuration, then other modules."""
    variables: tuple[Variable, ...]
    """In the order of their declarations."""
    strings: tuple[str, ...]
    """Strings, fields and names of model values, in TLC's order. It may contain unused ones."""
    comparison_order: tuple[int, ...] = ()
    """The indices of the variables, in the order in which TLC compares permuted states."""
    model_values: tuple[str, ...] = ()
    """In the order of the configuration."""
    constants: tuple[Formula, ...] = ()
    """The values of the declared constants that have no parameters."""
    constant_names: frozenset[str] = frozenset()
    """The declared constants of all modules, and their constant definitions without parameters."""
    assumptions: tuple[Formula, ...] = ()
    """The name of an unnamed one is empty."""
    constant_conditions: tuple[Formula, ...] = ()
    """What the configuration requires that does not depend on a state. TLC refuses a false one."""
    init: Term | None = None
    """None if the configuration names no behaviour, so that only assumptions are checked."""
    next: Term | None = None
    """A tree of OR and EXISTS whose leaves are ACTION terms."""
    actions: tuple[Action, ...] = ()
    """The leaves of `next`, from left to right."""
    fairness: tuple[Formula, ...] = ()
    """The temporal conjuncts of the specification, other than `[][Next]_v`."""
    invariants: tuple[Formula, ...] = ()
    """Each INVARIANT, and P for each conjunct `[]P` of a PROPERTY."""
    initial_properties: tuple[Formula, ...] = ()
    """The conjuncts of a PROPERTY that are state predicates: true in each initial state."""
    action_properties: tuple[Formula, ...] = ()
    """`A \\/ UNCHANGED v` for each conjunct `[][A]_v` of a PROPERTY: true of each step."""
    temporal_properties: tuple[Formula, ...] = ()
    """The remaining conjuncts of a PROPERTY."""
    constraints: tuple[Formula, ...] = ()
    action_constraints: tuple[Formula, ...] = ()
    view: Formula | None = None
    symmetry: Formula | None = None
    """A constant set of permutations of model values."""
    alias: Formula | None = None
    """A record to show in place of each state. It may read the next state."""
    postconditions: tuple[Formula, ...] = ()
    check_deadlock: bool = True
    warnings: tuple[str, ...] = ()
    """What the user should know about the files, each with its location."""
    urgent_warnings: tuple[str, ...] = ()
    """Those of `warnings` that say that a PlusCal algorithm and its translation differ."""
    omissions: tuple[NotChecked, ...] = ()
    """What the files supply, and no check of this model uses."""
    intended: tuple[str, ...] = ()
    """What the configuration declares as `not_checked`."""
    periodic: Formula | None = None
    """The formula of `_PERIODIC`, which a long run evaluates now and then. It must not be false."""
    algorithms: tuple[Algorithm, ...] = ()
    data_hashes: dict[str, str] = field(default_factory=dict, compare=False)
    """The hashes of the files and environment variables read so far. Copies share the dict."""
    constant_draws: list[Term] = field(default_factory=list, compare=False)
    """The random definitions that were replaced by one value while it was loaded."""
    lost_updates: LostUpdates = field(default_factory=LostUpdates, compare=False)
    skips_choices: bool = False
    """Does it take only one value of Apalache's `Gen` or `Guess`?"""
    mark_definitions: Callable[[], Term] = lambda: FALSE
    """Gives `next` with an ACTION term for every `Definition`. In place of each leaf of `next`, it
    has an ACTION term whose data is that leaf."""
    find_definition: Callable[[str, tuple[int, ...]], Term | None] = lambda _key, _arities: None
    """Gives a LAMBDA for a built-in operator, if that has a definition to compile. Its body applies
    a parameter that is an operator to the tuple of the arguments."""
    swaps: tuple[tuple[ModelValue | str, ModelValue | str], ...] = ()
    """With `--reduce`, these generate the permutations, in place of the term of `symmetry`."""
    unguarded: Model | None = None
    """If `--reduce` has added guards to the terms: the same model without them."""
    may_fail: bool = False
    """Can one of those guards fail although the model itself has no error?"""
    looks_ahead: bool = False
    """Should walks try those guards ahead of the search?"""

    def find_label(self, location: Location | None) -> ActionLabel | None:
        """The PlusCal label whose action contains a location."""
        if location is None:
            return None
        here = [x for x in self.algorithms if x.location.source.name == location.source.name]
        if here[1:]:  # in a file with several modules, it is the last one above the action
            above = [each for each in here if each.location.span.line <= location.span.line]
            here = sorted(above, key=lambda each: -each.location.span.line)
        return here[0].labels.get(location.definition) if here else None

    def list_searched_terms(self) -> list[Term]:
        """The terms that a search evaluates."""
        formulas = (
            *self.invariants,
            *self.initial_properties,
            *self.action_properties,
            *self.constraints,
            *self.action_constraints,
            self.view,
        )
        return list(filter(None, [self.init, self.next, *(x.term for x in formulas if x)]))

    def list_checked_terms(self) -> list[Term]:
        """These and the temporal properties, with the fairness if there are any."""
        fairness = self.fairness if self.temporal_properties else ()
        temporal = (*fairness, *self.temporal_properties)
        return [*self.list_searched_terms(), *(formula.term for formula in temporal)]

    @property
    def texts(self) -> list[str]:
        """The texts of the files, and the translations that were made in memory."""
        translations = [algorithm.text for algorithm in self.algorithms if algorithm.text]
        return [*(source.text for source in self.sources), *translations]

    @property
    def may_read_data(self) -> bool:
        """Does it mention an operator that reads a file or the environment?"""
        words = ("Deserialize", "CSVRead", "CSVRecords", "IOEnv")
        return any(word in source.text for source in self.sources for word in words)

    @property
    def safety_properties(self) -> tuple[Formula, ...]:
        return (*self.invariants, *self.initial_properties, *self.action_properties)

    @property
    def properties(self) -> tuple[Formula, ...]:
        """Everything that a search checks."""
        return (*self.safety_properties, *self.temporal_properties, *self.postconditions)

    @property
    def bounds(self) -> tuple[Formula, ...]:
        """The constraints and action constraints that can cut something."""
        formulas = (*self.constraints, *self.action_constraints)
        return tuple(formula for formula in formulas if not formula.is_possibility)
