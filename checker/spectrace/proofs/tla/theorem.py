"""States what a verdict of `prove` on a TLA+ module is about.

A proof is rarely about the module exactly as it is configured. Some constants are arbitrary, as
`Node` may stand for any finite set, and others keep their values. The translation may assume what
no ASSUME says, such as that two such sets are disjoint, and it ignores a VIEW. `Theorem` collects
all this for the report, so that "holds" claims no more than was proved.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from spectrace.core.interface.reports import truncate
from spectrace.core.interface.tla import Formula, Location, format_assignment, show
from spectrace.proofs.tla.constants import list_left_out
from spectrace.proofs.tla.instances import Bridge

MAX_SHOWN = 200  # characters of a value or an assumption
MAX_WORDS = 12  # of the assumptions that a short report quotes
OWN_NAME = re.compile(r"(\w+) = \1")  # an entry that only declares a model value


@dataclass
class Theorem:
    """The properties hold for all arbitrary constants that satisfy the assumptions."""

    properties: list[str]
    arbitrary: dict[str, str]
    """For each such constant, what it may be."""
    fixed: dict[str, str]
    """The values of the other constants."""
    overrides: list[str]
    """The replacements of the configuration that are in force."""
    assumptions: list[str]
    """The module's assumptions that the prover was given."""
    conditions: list[str]
    """What is assumed although no ASSUME says it."""
    unused_assumptions: list[str]
    constraints: list[str]
    """Only behaviours within these are covered, with the step that leaves them."""
    ignored: list[str]
    """The parts of the configuration that do not limit the claim."""
    left_out: list[str]
    """The properties of the configuration that are not proved."""
    hypotheses: list[str]
    """Formulas about numbers that are assumed because the configured ones satisfy them."""
    abstracted_bags: list[str]
    """The bags that are taken as sets, with any number of copies. That only adds behaviours."""

    def list_scope(self, verbose: bool = True) -> Iterator[str]:
        """Unless `verbose`, side conditions and lengthy assumptions are only counted."""
        for kind in dict.fromkeys(self.arbitrary.values()):
            names = [name for name, other in self.arbitrary.items() if other == kind]
            yield f"arbitrary: {', '.join(names)} ({kind})"
        fixed = [f"{name} = {truncate(value, MAX_SHOWN)}" for name, value in self.fixed.items()]
        if fixed or self.overrides:
            overrides = [re.sub(r"\s*\n\s*", " ", text) for text in self.overrides]
            yield f"fixed: {', '.join(fixed + overrides)}"
        assumptions, conditions = self.assumptions, self.conditions
        if assumptions[1:] and len(" ".join(assumptions).split()) > MAX_WORDS and not verbose:
            assumptions = [f"{len(assumptions)} conditions of ASSUME (see -v)"]
        if conditions[1:] and not verbose:
            conditions = [f"{len(conditions)} side conditions (see -v)"]
        yield from (f"assuming {text}" for text in (*assumptions, *conditions))
        if self.hypotheses:
            yield f"assuming {', '.join(self.hypotheses)}, as in the configuration"
        yield from (f"not used: ASSUME {text}" for text in self.unused_assumptions)
        for name in self.abstracted_bags:
            yield f"abstracted: the bag {name} to a set, with any number of copies of each element"
        if self.constraints:
            yield f"within the constraint {', '.join(self.constraints)}"
        if self.ignored:
            yield f"not limited by: {', '.join(self.ignored)}"


def state_theorem(
    bridge: Bridge, used: Sequence[Formula], given: Sequence[Formula], orders: Sequence[str]
) -> Theorem:
    """Collects the scope of a proof.

    `given` are the clauses of the module's assumptions, and `used` those of them that the prover
    got. `orders` are the hypotheses about bounds, such as `Low <= High`.
    """
    constants = bridge.constants
    translation = bridge.translation
    model = constants.module.model
    claims = _list_names(*constants.model.invariants, *constants.model.action_properties)
    arbitrary = dict(_describe_arbitrary(bridge)) if constants.unbounded else {}
    values = {name: show(value) for name, value in constants.find_fixed_values().items()}
    overrides = [
        format_assignment(entry)
        for entry in constants.module.assignments
        if entry not in constants.dropped
        and constants.module.find_replaced(entry)
        and constants.name_constant(entry) not in (*values, *arbitrary)
    ]
    assumptions = _quote_all(used)
    constraints = _list_names(*translation.constraints)
    ignored = [f"CONSTRAINT {x}" for x in _list_names(*model.bounds) if x not in constraints]
    ignored += [
        f"{k} {x.name}" for k, x in (("VIEW", model.view), ("SYMMETRY", model.symmetry)) if x
    ]
    return Theorem(
        properties=[name for name in claims if name not in translation.problem.lemmas],
        arbitrary=arbitrary,
        fixed={name: value for name, value in values.items() if name != value},
        overrides=[x for x in overrides if not OWN_NAME.fullmatch(x)],
        assumptions=assumptions,
        conditions=list(_list_conditions(bridge)) if constants.unbounded else [],
        unused_assumptions=[text for text in _quote_all(given) if text not in assumptions],
        constraints=constraints,
        ignored=[*ignored, *dict.fromkeys(map(format_assignment, constants.dropped))],
        left_out=list_left_out(model),
        hypotheses=[*(f"{name} \\in Nat" for name in translation.naturals), *orders],
        abstracted_bags=list(map(str, translation.bags)),
    )


def _describe_arbitrary(bridge: Bridge) -> Iterator[tuple[str, str]]:
    """Yields each arbitrary constant with the words for its kind (constants.py)."""
    problem = bridge.translation.problem
    for name in bridge.constants.terms:
        least = bridge.translation.bounds.least.get(name)
        limit = "" if least is None else f" >= {least}"
        if name in problem.sorts:
            yield name, "any finite, non-empty set"
        elif name in problem.families:
            yield name, f"any set of subsets of {problem.families[name]}"
        elif name in problem.frozen:
            yield name, "any value that the assumptions allow"
        elif name not in problem.sizes:
            yield name, "not used"
        elif name in bridge.constants.intervals:
            yield name, f"{bridge.constants.intervals[name]}..n for any n{limit}"
        else:
            yield name, f"any integer{limit}"


def _list_conditions(bridge: Bridge) -> Iterator[str]:
    sorts = list(bridge.translation.problem.sorts)
    if sorts:
        verb = "are disjoint, and contain" if sorts[1:] else "contains"
        yield f"that {', '.join(sorts)} {verb} no value that the spec names or builds"
    if names := bridge.constants.list_model_values():
        verb = "are model values" if names[1:] else "is a model value"
        yield f"that {', '.join(names)} {verb}, different from all other values"
    for name, interval in bridge.translation.nonempty.items():
        yield f"that {name if name in bridge.constants.intervals else interval} is not empty"


def _list_names(*formulas: Formula) -> list[str]:
    return list(dict.fromkeys(formula.name for formula in formulas))


def _quote_all(clauses: Iterable[Formula]) -> list[str]:
    return list(dict.fromkeys(map(_quote_assumption, clauses)))


def _quote_assumption(clause: Formula) -> str:
    instance = clause.name.rpartition("!")[0]
    where = f", in the instance {instance}" if instance else ""
    return f"{quote(clause.location)} ({clause.location.place}{where})"


def quote(location: Location) -> str:
    """The text of an expression, on one line."""
    span = location.span
    lines = [location.source.line(number) for number in range(span.line, span.end_line + 1)]
    lines[-1] = lines[-1][: span.end_column - 1]
    lines[0] = lines[0][span.column - 1 :]
    words = [word for line in lines for word in line.partition("\\*")[0].split()]
    return truncate(" ".join(words), MAX_SHOWN)
