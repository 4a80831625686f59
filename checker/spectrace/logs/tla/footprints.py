r"""Computes what each event of a log can read and write in a TLA+ state: its *footprint*.

If a log leaves the order of events open, the search tries both orders of two events only if their
footprints conflict (../validation/footprints.py). accesses.py finds the accesses of an action with
symbolic keys, such as `box[i].size`. Here the logged arguments replace the symbols.

The target of an access is a path into the state, as far as the event gives its keys. Each shorter
path gets a READ_PART or WRITE_PART, so two accesses conflict if one path continues the other. For
a write of `box[i].size`:

    the line gives i = a     WRITE box[a].size, and WRITE_PART of box[a], box and the state
    the line has no i        WRITE box, and WRITE_PART of the state

The first conflicts with a read of `box[a]`, but not with any access to `box[b]`.

Properties can tell orders apart even if the steps commute. An event is *visible* if it changes
what a property reads, and the search may have to try all orders of those. A *local* invariant,
such as `\A n \in Node : term[n] >= 0`, needs less: once it has refused a step, only changes to the
entries of the same key conflict.

The *binding* (`rules`) is the user's mapping from lines to the spec. For each kind of event it has
*plans*, which say which actions are called; *comparisons* of logged values with the state before or
after; and `set`, which gives parts of the initial state. *Silent* steps leave no line. A property
*refuses* a step if the search drops that step for violating it.

A `Use` is an access whose keys are still terms. Its mode TRAFFIC adds an element to a set, with the
element as the last key; two such additions commute. `use.serves` is the variable for whose next
value alone something is read, or None if a condition depends on it. The target of an `Access` is
a tuple such as `(STATE, "box", "a", "size")`, so the field `key` is mostly not needed, and is ANY.

A *route* is one way in which `Next` uses an action, with the quantifiers and guards around it. A
*pattern* is a logged JSON value, which may have several *meanings* in TLA+, such as the string "a"
and the model value a. The *default format* is that of lines that name their action in `ev`; there
a field may be a whole variable, or its entry for the line's node.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cache, cached_property, lru_cache
from itertools import product, takewhile
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Action, Property, State, Value
from spectrace.core.interface.tla import (
    BINDERS,
    SCALARS,
    Function,
    Kind,
    NamedTlaMachine,
    Pattern,
    Term,
    as_mapping,
    conjuncts,
    make_pattern,
    show,
    walk,
)
from spectrace.logs.tla.accesses import Use, UseFinder, list_variables
from spectrace.logs.tla.nodes import find_constant_range
from spectrace.logs.validation.footprints import (
    ANY,
    STATE,
    Access,
    Flow,
    Footprint,
    Footprints,
    Mode,
    Refusal,
    Refusals,
)
from spectrace.logs.validation.plans import ActionCall
from spectrace.logs.validation.rules import BindingRules, DecodedEvent, calls_in

CHANGES = (Mode.WRITE, Mode.TRAFFIC)

# Accesses with symbolic keys, and the term for each name or argument that an event may give.
Template = tuple[frozenset[Use], Mapping[str, Term]]
Known = dict[Term, Any]  # the patterns that an event gives for terms; `...` stands for none


class TlaAnalysis:
    """The symbolic accesses of a module's actions and properties, shared by all searches."""

    def __init__(self, machine: NamedTlaMachine) -> None:
        self.machine = machine
        self.finder = UseFinder()
        self.of_action = cache(self._analyse_action)
        self.initial_states: list[State] = []  # those of the last search

    def _analyse_action(self, action: Action) -> list[Template]:
        """Returns a template for each route to an action.

        A name that two quantifiers bind stays unknown, as a logged value may belong to either.
        """
        templates: list[Template] = []
        for route in action.origin:
            # An event may give the action's arguments, and the names that an `\E` of the route
            # binds. The first filter drops a name that occurs twice among the latter, and the
            # second a term with a bound variable that several quantifiers share.
            choices = [(name, value) for name, _, value in route.list_choices()]
            counts = Counter(name for name, _ in choices)
            named = route.arguments | {name: x for name, x in choices if counts[name] == 1}
            binders = Counter(x.data for x in walk([route.formula]) if x.kind in BINDERS)
            named = {name: x for name, x in named.items() if all(binders[y] < 2 for y in x.free)}
            with self.machine.session():
                templates.append((self.finder.run(route.formula).uses, named))
        return templates

    def of_expression(self, term: Term) -> Template:
        """Returns the reads of an expression of the binding, and its free names by their text."""
        names = {x.data.text: x for x in term.free if x.kind is Kind.BOUND}
        with self.machine.session():
            return self.finder.read(term), names

    @cached_property
    def local_properties(self) -> set[str]:
        """The names of the local invariants, which are about each entry of functions by itself."""
        properties = self.machine.properties
        return {x.name for x in properties} - {x.name for x in properties if not self._is_local(x)}

    def _is_local(self, prop: Property) -> bool:
        with self.machine.session():
            parts = conjuncts(prop.origin.term)
            return prop.kind == "invariant" and all(map(self._is_about_entries, parts))

    def _is_about_entries(self, term: Term) -> bool:
        r"""Can a formula be checked for each key of some functions separately?

        That is so for `f \in [S -> T]` with constant sets, for a `\A n` whose reads all have n as
        their first key, and for a formula that reads no variable.
        """
        operands = term.operands
        if term.kind is Kind.IN and operands[1].kind is Kind.FUNCTION_SET:
            return operands[0].kind is Kind.VARIABLE and not list_variables(operands[1:])
        keys = (term.data,) if term.kind is Kind.FORALL else None  # no read matches None
        return all(use.keys[:1] == keys for use in self.finder.read(term))


class TlaFootprints(Footprints):
    """The footprints of the events in one search.

    `refusals` names the properties that have refused a step so far. Variables that decide nothing
    (`unread`, see the base class) are left out, and so is what is read only for their sake.
    """

    def __init__(self, rules: BindingRules, analysis: TlaAnalysis, refusals: Refusals) -> None:
        super().__init__(rules, refusals)
        self._analysis = analysis
        self._machine = analysis.machine
        self._instantiate = lru_cache(4096)(self._make_footprint)

    # ── variables ──

    def list_flows(self) -> Iterator[Flow]:
        """Yields each variable that is read, with the variable that is computed from it, if any.

        The base class follows these flows backwards from the conditions, to find `unread`.
        """
        yield from map(Flow, list_variables(x.origin.term for x in self.list_expressions()))
        yield from (Flow(x.variable, x.serves) for x in self._uses if x.mode not in CHANGES)

    @cached_property
    def _uses(self) -> set[Use]:
        """The uses of variables by all steps of the binding."""
        actions = {call.action for call in self.rules.calls()}
        return {
            x for action in actions for uses, _ in self._analysis.of_action(action) for x in uses
        }

    @cached_property
    def _domains(self) -> dict[str, frozenset[Value]]:
        """The domain of each variable that is a function with the same keys in every state."""
        # The keys are those of the initial states, unless a step replaces the whole variable.
        replaced = {x.variable for x in self._uses if x.mode in CHANGES and not x.keys}
        domains = {}
        for name in self._machine.variables.keys() - replaced:
            found = {_find_domain(state[name]) for state in self._analysis.initial_states}
            if len(found) == 1 and (domain := found.pop()):
                domains[name] = domain
        return domains

    def list_observed(self, names: Iterable[Refusal]) -> set[str]:
        return list_variables(x.origin.term for x in self._machine.properties if x.name in names)

    def is_outdated(self, refusals: Refusals) -> bool:
        """Must the search be repeated with new footprints, given the refusals that it has met?

        Besides the reason of the base class, that is so if a local invariant has refused its first
        step, as these footprints ignore the orders that it can tell apart.
        """
        has_new_local = not self._analysis.local_properties.isdisjoint(refusals - self.refusals)
        return has_new_local or super().is_outdated(refusals)

    @cached_property
    def _visible(self) -> set[str]:
        """The variables that the properties read, apart from the local invariants."""
        names = {x.name for x in self._machine.properties}
        return self.list_observed(names - self._analysis.local_properties)

    @cached_property
    def _observed_by_entry(self) -> set[str]:
        """The variables of the local invariants that have refused a step."""
        return self.list_observed(self.refusals & self._analysis.local_properties)

    def is_visible(self, footprint: Footprint) -> bool:
        paths: list[Any] = [x.target for x in footprint if x.mode in CHANGES]
        return any(path[0] == STATE and path[1] in self._visible for path in paths)

    # ── events ──

    def of_event(self, decoded: DecodedEvent, with_silent: bool = True) -> Footprint:
        """Returns the accesses of an event's steps, silent steps, comparisons and `set`."""
        data = decoded.event.data
        silent = [x.plan for x in self.rules.silent_rules if with_silent and x.when(data)]
        plans = [*decoded.kind.plans, *silent]
        names = tuple(decoded.env.items())
        parts = [self._of_call(decoded, call) for call in calls_in(plans)]
        for comparison, want in (*decoded.before, *decoded.after):
            # In the default format, `comparison` is with the whole variable, such as `term`, and
            # `otherwise` with the node's entry `term[node]`. The event reads only that entry if the
            # logged value, `want`, cannot be the whole variable.
            entry = comparison.otherwise
            is_entry = entry and not self._may_be_whole(comparison.variable, want)
            read = entry if entry and is_entry else comparison
            parts.append(self._instantiate(read.expr.origin.term, names))
        for setting, _ in decoded.sets:
            # The target of `set` is analysed as an expression, and its reads become writes.
            place = self._instantiate(setting.path.origin.term, names)
            written = {Mode.READ: Mode.WRITE, Mode.READ_PART: Mode.WRITE_PART}
            parts.append(frozenset(x._replace(mode=written.get(x.mode, x.mode)) for x in place))
            parts.append(self._instantiate((setting.value or setting.path).origin.term, names))
        return frozenset[Access]().union(*parts)

    def _may_be_whole(self, variable: str, want: Pattern) -> bool:
        """Can the logged value `want` stand for the whole variable, and not only for one entry?

        For `term` with the keys a and b, `{"a": 1, "b": 2}` can, and `1` cannot. If in doubt the
        answer is True, which only makes the footprint larger.
        """
        domain = self._domains.get(variable)
        # Only a JSON scalar has `meanings`. It can mean a compound value, as a text in the syntax
        # of TLA+ does. Any other JSON value is in `want.plain`.
        if want.meanings is not None:
            compound = [x for x in want.meanings if type(x) not in SCALARS]
            return any(domain is None or domain == _find_domain(x) for x in compound)
        if domain is None or not isinstance(want.plain, list | dict):
            return True
        # A function may also be logged as a list of pairs [key, value].
        are_pairs = all(isinstance(x, list | tuple) and len(x) == 2 for x in want.plain)
        has_keys = are_pairs or self._machine.reader.align(want.plain, domain) is not None
        return has_keys and len(want.plain) == len(domain)

    def _of_call(self, decoded: DecodedEvent, call: ActionCall) -> Footprint:
        """Returns the accesses of one call of an action, and of its `where` condition."""
        arguments = {}
        # A call may be repeated in *rounds*. If it is `indexed`, its arguments use the number of
        # the round, and count as unknown. Otherwise those of round 0 stand for all.
        if not call.indexed:
            with suppress(UsageError):  # the search reports it, if it tries this call
                arguments = self.rules.arguments(decoded, call, 0)
        return self.of_step(call, arguments, decoded.env)

    def of_step(
        self, call: ActionCall, arguments: dict[str, Value], env: Mapping[str, Value] = {}
    ) -> Footprint:
        footprint = self._instantiate(call.action, tuple(arguments.items()))
        if call.where is None:
            return footprint
        # `where` sees the event's names (`env`), but the action's own names hide them.
        names = {name: x for name, x in env.items() if name not in call.action.types}
        names |= {name: x for name, x in arguments.items() if name in call.action.parameters}
        return footprint | self._instantiate(call.where.origin.term, tuple(names.items()))

    def list_values(self, action: Action, name: str, limit: int) -> list[Value]:
        sets = find_constant_range(self._machine, action, name)
        is_unique = all(name in named for _, named in self._analysis.of_action(action))
        if not is_unique or any(type(x) is not frozenset for x in sets):
            return []
        values = frozenset().union(*sets)
        return sorted(values, key=show) if len(values) <= limit else []

    def _make_footprint(
        self, source: Action | Term, names: tuple[tuple[str, Value], ...]
    ) -> Footprint:
        """Returns the footprint of an action or an expression, given the values of some names."""
        if isinstance(source, Action):
            templates = self._analysis.of_action(source)
        else:
            templates = [self._analysis.of_expression(source)]
        accesses: set[Access] = set()
        for uses, terms in templates:
            known = {terms[name]: make_pattern(value) for name, value in names if name in terms}
            with self._machine.session():
                keys = {x: self._find_key(x, known) for x in {x for use in uses for x in use.keys}}
            for use in uses:
                if use.serves not in self.unread:
                    accesses.update(self._list_accesses(use, [keys[x] for x in use.keys]))
        return frozenset(accesses)

    def _list_accesses(self, use: Use, keys: list[str | None]) -> Iterator[Access]:
        """Yields the access at the known prefix of the keys, and those to all enclosing parts.

        keys: the value of each key of the use, or None if the event leaves it open.
        """
        path = (STATE, use.variable, *takewhile(lambda key: key is not None, keys))
        mode = use.mode
        # The number of keys that are cut off. The path begins with STATE and the variable.
        unknown = len(keys) + 2 - len(path)
        # An addition to a set stays TRAFFIC only if just its last key, the element, is cut off.
        # With a known element it is a WRITE of that element alone, and with an unknown set a WRITE
        # of what encloses the set. READ_PART, as of `DOMAIN f[i]`, is only right at its full path.
        if mode is Mode.TRAFFIC and unknown != 1:
            mode = Mode.WRITE
        elif mode is Mode.READ_PART and unknown:
            mode = Mode.READ
        yield Access(path, ANY, mode)
        for end in range(1, len(path)):
            yield Access(path[:end], ANY, Mode.WRITE_PART if mode in CHANGES else Mode.READ_PART)
        if mode in CHANGES and use.variable in self._observed_by_entry:
            # A local invariant may relate `term[a]` to `vote[a]`. So all changes with the first key
            # a write one made-up target, whatever their variable, and both their orders are tried.
            # A change without a known key conflicts with all of them.
            yield Access(("entries",), path[2] if path[2:] else ANY, Mode.WRITE)

    def _find_key(self, term: Term, known: Known) -> str | None:
        """The value of a term as a text; None if the event leaves it open.

        The text has no quotes, since the log does not say whether it means `a` or `"a"`.
        """
        evaluator = self._machine.evaluator
        values: Iterable[Value] = self._list_meanings(self._find_pattern(term, known))
        if not values:  # a key such as `i + 1` is evaluated, for all meanings of its names
            rows = product(*(self._list_meanings(known.get(name, ...)) for name in term.free))
            values = [evaluator.read_argument(term, dict(zip(term.free, row))) for row in rows]
        texts = {show(x, evaluator.order).replace('"', "") for x in values if x is not None}
        return texts.pop() if len(texts) == 1 else None

    def _find_pattern(self, term: Term, known: Known) -> Any:
        """What the event gives for a name, or for a field of one such as `m.dest`."""
        if term in known or term.kind is not Kind.APPLY or term.operands[1].kind is not Kind.STRING:
            return known.get(term, ...)
        record = self._find_pattern(term.operands[0], known)
        return self._machine.reader.find_entry(record, term.operands[1].data)

    def _list_meanings(self, pattern: Any) -> tuple[Value, ...]:
        return () if pattern is ... else self._machine.reader.list_meanings(pattern)


def _find_domain(value: Value) -> frozenset[Value] | None:
    return frozenset(as_mapping(value)) if type(value) in (tuple, Function) else None
