r"""Writes the TLA+ text of the starting states from which TLC tests that an invariant is inductive.

`prove --write` produces files for that test (tlc_check.py), in which TLC must start from arbitrary
states of the variables' inferred types. But it cannot list `Nat` or `Seq(S)`, and a product of
finite types is soon too large. So a `Sample` is the text of a finite part of a type, with an
estimate of its size: a few numbers, sequences of up to two items, or the subsets of a large set
that have up to two elements. For example, the sequences over S become `UNION {[D -> S] : D \in
{{}, {1}, {1, 2}}}`. What is still too large goes through `RandomSubset`. `Sampler.is_complete`
says whether nothing was left out.

Random states hardly ever satisfy all lemmas. So `visit_states` also finds reachable ones, in which
`sample_changes` varies one variable.

A type is a set of alternatives, its *cases* (translation/types.py). A function whose values have
the case ABSENT is partial. The *parts* of a case are the types in it: the items of a set or
sequence, the keys and values of a function, or the fields of a `Product` (a record or tuple). The
`Bridge` gives access to the module's translation for the prover, which has inferred the types.
`new_name` returns an identifier that the written module does not use yet.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from contextlib import suppress
from itertools import islice
from math import prod
from typing import NamedTuple

from spectrace.core.interface.runtime import Meter, WorkLimitExceeded
from spectrace.core.interface.tla import EvaluationError, Kind, State, Term, make, show, walk
from spectrace.proofs.tla.instances import SEARCH_UNITS, UNITS_PER_STEP, Bridge, TlaInstance
from spectrace.proofs.tla.printing import print_type
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.bags import find_count_fact
from spectrace.proofs.tla.translation.bounds import Linear
from spectrace.proofs.tla.translation.types import ABSENT, Type

MAX_STATES = 200_000  # that TLC tests for the invariant
MAX_PART = 300  # values of a part of a variable
MAX_ELEMENTS = 8  # of a set all of whose subsets are taken
MAX_KEYS = 4  # likewise for the domains of a function
MAX_NUMBERS = 8  # that stand for `Int`
MAX_VISITED = 24  # reachable states near which TLC starts
SMALL_NUMBERS = (0, 1, 2)


class Sample(NamedTuple):
    """The TLA+ text of a finite set, and an estimate of its size, which may be too high."""

    text: str
    size: int


def find_type(bridge: Bridge, variable: Term) -> Type:
    """Returns the type that a variable has in the user's module.

    The translation may treat a bag as the set of its elements. In the module it is a partial
    function from these elements to their counts, so that type is returned.
    """
    translation = bridge.translation
    type = translation.types.type_of(variable)
    if variable not in translation.bags:
        return type
    keys = translation.types.items_of(type)
    return t.Function(keys, t.INT | {ABSENT}).type if keys else t.NO_ITEMS.type


def write_type_condition(bridge: Bridge, variable: Term, new_name: Callable[[str], str]) -> str:
    r"""Returns the TLA+ formula that a variable has its inferred type.

    That is `x \in T`, unless the type has a partial function, which is described key by key. In the
    inner functions, `place` is the TLA+ text of the value to describe, such as `box[x]`.
    """

    def has_type(place: str, type: Type) -> str:
        if not _has_partial_function(type):
            return f"{place} \\in {print_type(bridge, type)}"
        return " \\/ ".join(f"({has_case(place, case)})" for case in t.list_cases(type))

    def has_case(place: str, case: t.Case) -> str:
        x = new_name("x")
        match case:
            case t.Set(item):
                return f"\\A {x} \\in {place} : {has_type(x, item)}"
            case t.Seq(item) | t.Function(_, item):
                is_total = isinstance(case, t.Function) and ABSENT not in item
                keys = case.key if isinstance(case, t.Function) else t.INT
                value = has_type(f"{place}[{x}]", item - {ABSENT})
                each = f"\\A {x} \\in DOMAIN {place} : ({has_type(x, keys)}) /\\ ({value})"
                return f"DOMAIN {place} = {print_type(bridge, keys)} /\\ " * is_total + each
            case t.Product():
                parts = [has_type(f"{place}[{show(k)}]", item) for k, item in case.fields.items()]
                has_keys = f"DOMAIN {place} = {{{', '.join(map(show, case.keys))}}}"
                return " /\\ ".join(f"({part})" for part in (has_keys, *parts))
        return has_type(place, case.type)

    condition = has_type(str(variable), find_type(bridge, variable))
    if variable in bridge.translation.bags and find_count_fact(bridge.constants.model, variable):
        x = new_name("x")
        return f"({condition}) /\\ \\A {x} \\in DOMAIN {variable} : {variable}[{x}] > 0"
    return condition


def _has_partial_function(type: Type) -> bool:
    parts = (part for case in type for part in t.list_parts(case))
    return ABSENT in type or any(map(_has_partial_function, parts))


def visit_states(tla: TlaInstance, wanted: Mapping[str, Term]) -> tuple[list[State], set[str]]:
    """Returns some reachable states, and the keys of those `wanted` branches that they enable.

    `wanted` maps the place in the source of a branch of `Next` to its formula.

    The states come from a walk that prefers the actions that it has taken least. After its first
    states, it keeps only those that enable a new branch, such as one that flushes a full buffer. An
    evaluation error or the end of its budget of work ends it with what it has found.
    """
    states: list[State] = []
    primed = tuple(tla.evaluator.primed)
    # For each branch that no visited state enables yet, the formula `ENABLED branch`. In it,
    # `tla.limit` replaces sets such as `Nat` by finite ranges.
    missing = {
        place: make(Kind.ENABLED, tla.limit(action, Kind.NEXT), data=primed)
        for place, action in wanted.items()
    }
    taken: Counter[str] = Counter()
    meter = Meter(SEARCH_UNITS)
    with suppress(EvaluationError, WorkLimitExceeded), meter.running():
        seen = dict.fromkeys(islice(tla.evaluator.initial_states(), MAX_VISITED))
        pending = {"": list(seen)}  # the states to visit, by the action that has led to them
        while any(pending.values()) and (len(states) < MAX_VISITED or missing):
            action = min(filter(pending.get, pending), key=taken.__getitem__)
            taken[action] += 1
            state = pending[action].pop()
            # A state that violates the constraints is not expanded. The 1 is the value that
            # `TLCGet("level")` gets, since the walk does not track depths.
            is_allowed = tla.inspector.allows_state(state, 1)
            steps = tla.inspector.list_steps(state, 1) if is_allowed else []
            enabled = [x for x in missing if steps and tla.evaluator.holds(missing[x], state)]
            if len(states) < MAX_VISITED or enabled:
                states.append(state)
            for place in enabled:
                del missing[place]
            for step in steps:
                if step.state not in seen:
                    seen[step.state] = None
                    pending.setdefault(str(step.action), []).append(step.state)
            meter.spend(UNITS_PER_STEP + len(steps))
    return states, wanted.keys() - missing.keys()


class Sampler:
    """Writes finite sets of values for the variables, at given sizes of the constants.

    `random` is the name by which the written module calls `RandomSubset`.
    """

    def __init__(
        self, bridge: Bridge, sizes: Mapping[str, int], new_name: Callable[[str], str], random: str
    ) -> None:
        self.bridge = bridge
        self.sizes = sizes
        self.new_name = new_name
        self.random = random
        self.is_complete = True
        """Are all values of the types included?"""
        written = [x.data for x in walk(bridge.translation.rewritten) if x.kind is Kind.NUMBER]
        # Unbounded numbers are sampled at and next to the sizes and the numbers in the spec.
        near = [n + step for step in (0, 1, -1) for n in (*sizes.values(), *sorted(written))]
        self.numbers = sorted(list(dict.fromkeys([*SMALL_NUMBERS, -1, *near]))[:MAX_NUMBERS])

    def sample_variables(self) -> dict[Term, str]:
        """Returns a set for each variable, so that there are at most `MAX_STATES` states."""
        variables = self.bridge.translation.variables
        samples = {x: self._sample(find_type(self.bridge, x), 0) for x in variables}
        limits = {variable: sample.size for variable, sample in samples.items()}
        while prod(limits.values()) > MAX_STATES:
            largest = max(limits, key=limits.__getitem__)
            limits[largest] = limits[largest] * 2 // 3
        return {x: self._limit(sample, limits[x]).text for x, sample in samples.items()}

    def sample_changes(self, state: str, index: str) -> dict[Term, str]:
        """Returns a set for each variable, such that one variable differs from a given state.

        `state` and `index` are TLA+ expressions: a tuple of all values, and the position of the
        variable that may take any value of its sample.
        """
        values = {}
        for n, variable in enumerate(self.bridge.translation.variables, 1):
            sample = self._limit(self._sample(find_type(self.bridge, variable), 0), MAX_PART)
            values[variable] = f"(IF {index} = {n} THEN {sample.text} ELSE {{{state}[{n}]}})"
        return values

    def _limit(self, sample: Sample, limit: int) -> Sample:
        """Returns a sample of at most `limit` values, which TLC draws at random if need be."""
        if sample.size <= limit:
            return sample
        self.is_complete = False
        return Sample(f"{self.random}({limit}, {sample.text})", limit)

    def _sample(self, type: Type, depth: int) -> Sample:
        """Samples a type that is nested `depth` levels deep in the type of a variable."""
        if t.is_finite(type) and all(isinstance(x, t.Literal | t.Sort | t.Boolean) for x in type):
            # A type of atoms is taken whole. BOOLEAN is one case, but has two values.
            sizes = [self.sizes[x.name] if isinstance(x, t.Sort) else 1 for x in type]
            return Sample(f"({print_type(self.bridge, type)})", sum(sizes) + (type >= t.BOOL))
        parts = [self._sample_case(case, depth) for case in t.list_cases(type)]
        if depth or parts[1:]:  # TLC lists a union before it draws from it
            parts = [self._limit(part, MAX_PART) for part in parts]
        text = " \\cup ".join(part.text for part in parts)
        return Sample(f"({text})" if parts[1:] else text, sum(part.size for part in parts))

    def _sample_case(self, case: t.Case, depth: int) -> Sample:
        parts = [self._sample(part - {ABSENT}, depth + 1) for part in t.list_parts(case)]
        match case:
            # A range whose two bounds follow from the sizes is taken whole. Any other gets a few
            # numbers.
            case t.Range(Linear() as low, Linear() as high):
                first, last = (bound.evaluate(self.sizes) for bound in (low, high))
                return Sample(f"({first}..{last})".replace("..-", ".. -"), last - first + 1)
            case t.Range():
                self.is_complete = False
                numbers = SMALL_NUMBERS if depth > 1 else self.numbers
                return Sample(f"{{{', '.join(map(str, numbers))}}}", len(numbers))
            case t.Set():
                return self._list_subsets(parts[0])
            case t.Seq():
                self.is_complete = False
                return self._list_functions(Sample("{{}, {1}, {1, 2}}", 3), parts[0], 2)
            case t.Function(_, item) if ABSENT in item:
                most = parts[0].size if parts[0].size <= MAX_KEYS else 2
                return self._list_functions(self._list_subsets(parts[0], MAX_KEYS), parts[1], most)
            case t.Function(key):
                # A total function needs its whole domain, so this is not limited like a part.
                domain = self._sample(key, 0)
                return Sample(f"[{domain.text} -> {parts[1].text}]", parts[1].size ** domain.size)
            case t.Product(keys):
                text = ", ".join(f"{key} : {x.text}" for key, x in zip(keys, parts, strict=True))
                tuples = " \\X ".join(part.text for part in parts)
                size = prod(part.size for part in parts)
                return Sample(f"({tuples})" if case.is_tuple else f"[{text}]", size)
        return self._sample(case.type, depth)

    def _list_subsets(self, elements: Sample, most: int = MAX_ELEMENTS) -> Sample:
        """Samples all subsets of a set of at most `most` elements, or else those with up to two."""
        if elements.size <= most:
            return Sample(f"(SUBSET {elements.text})", 2**elements.size)
        self.is_complete = False
        elements = self._limit(elements, 3 * MAX_ELEMENTS)
        a, b = map(self.new_name, "ab")
        text = f"({{{{}}}} \\cup {{{{{a}, {b}}} : {a}, {b} \\in {elements.text}}})"
        return Sample(text, 1 + elements.size * (elements.size + 1) // 2)

    def _list_functions(self, domains: Sample, items: Sample, most: int) -> Sample:
        """Samples the functions from any of these domains, of at most `most` keys, to the items."""
        items = self._limit(items, MAX_ELEMENTS)
        name = self.new_name("D")
        text = f"(UNION {{[{name} -> {items.text}] : {name} \\in {domains.text}}})"
        return Sample(text, domains.size * items.size**most)
