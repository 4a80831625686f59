"""Sets up `spectrace validate` for a TLA+ module, and lists what the run has not checked.

`validate` decides whether the lines of some logs can be steps of the spec. The search itself is in
../validation/, and `TlaValidation` supplies what depends on the language. Simple logs need no
binding. The class `Config` is a candidate state of the search, and has nothing to do with TLC's
`.cfg` file.

A `.cfg` file has small constants, and `Init` may have too many states to list. So the binding's
`[sizes]`, which may come from the log, replace the constants, and if need be `Init` is solved with
the values in the first lines of the logs.

Without a binding, a field `term` may be the whole variable, or its entry for the line's node. A
field must have one such reading in the whole log (readings.py). If an accepting search has mixed
them, it is repeated with each.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from copy import copy
from dataclasses import replace
from itertools import islice
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.loading import OpenModel, TlaOptions
from spectrace.core.interface.machine import (
    Coverage,
    Expression,
    ModelError,
    State,
    TooManyOpenValues,
    is_bool,
    is_collection,
)
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.tla import (
    Kind,
    NamedTlaMachine,
    TlaPresenter,
    boolean,
    is_level,
    list_omitted_tla_properties,
    show,
    walk,
)
from spectrace.logs.events.binding import Binding
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import Log
from spectrace.logs.tla.accesses import list_variables
from spectrace.logs.tla.footprints import TlaAnalysis
from spectrace.logs.tla.layering import flatten_state, layer_states
from spectrace.logs.tla.nodes import find_variables
from spectrace.logs.tla.readings import ENTRY, WHOLE
from spectrace.logs.tla.reference import TlaReference
from spectrace.logs.tla.rules import DefaultRules, TlaExpressionReader, TlaPlanParser, TlaRules
from spectrace.logs.tla.scope import describe_configuration
from spectrace.logs.tla.search import Expected, TlaReasons, TlaSearch
from spectrace.logs.tla.whole_sets import list_shrunk_sets
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.explanation import Explanation
from spectrace.logs.validation.results import LogResult, StopPoint
from spectrace.logs.validation.rules import DecodedEvent, EventRule, calls_in
from spectrace.logs.validation.sizes import UsedInstance, find_sizes, list_derived_sizes
from spectrace.logs.validation.validate import Validation

IDENTIFIER = re.compile(r'(?<!\\)"([A-Za-z]\w*)"', re.ASCII)  # in quotes
MESSAGES = "messages are values of variables; select them with `args`, `where` or `require`"
FAULTS = "write the faults as actions of the module"
NOT_FOR_TLA = {  # a key of bindings, and what to do instead
    "per": "the keys of a module are not known to be independent; split the log instead",
    **dict.fromkeys(["send", "receive", "message"], MESSAGES),
    **dict.fromkeys(["faults", "volatile", "durable"], FAULTS),
}


class TlaValidation(Validation):
    """The validation of some logs against one TLA+ module. Its constructor raises UsageError.

    `Validation.run` may need several searches. It gets each from `_make_search`, and its first
    states from `_list_initial`. The public `list_` methods supply parts of the report.

    `instance` is the loaded module with its configuration. `machine` computes its initial states
    and the steps of an action by name, and has the `properties` that are checked on the way.
    """

    presenter: TlaPresenter

    def __init__(self, options: TlaOptions, binding: Binding, logs: list[Log]) -> None:
        _check_keys(binding)
        super().__init__(binding, logs)
        # For TLA+, the binding's `instance` is the path of a configuration.
        if binding.instance and not options.config:
            options = replace(options, config=Path(binding.instance))
        self.sizes = binding.sizes | find_sizes(binding, logs, self.reader)
        for name, size in self.sizes.items():
            if name not in options.constants and not _is_constant(size):
                what = f"`{name}` of [sizes] should consist of whole numbers, names and lists"
                raise binding.error(what, name)
        try:
            opened = self._open(options)
        except UsageError as error:
            # If the error names something that the binding has given, it is located there.
            given = [x for x in self.sizes if x not in options.constants]
            given += filter(None, [binding.instance])
            near = next((x for x in given if re.search(rf"\b{re.escape(x)}\b", error.text)), None)
            if near is None:
                raise
            raise binding.error(error.text, near, error.hint) from None
        derived = [x for x in list_derived_sizes(binding) if x not in options.constants]
        self._found = {name: self.sizes[name] for name in derived}
        opened.check_assumptions()
        self.instance = model = opened.model
        self.name = model.name
        if model.next is None:
            raise UsageError(
                f"the configuration of {self.name} names no behaviour", "add `SPECIFICATION Spec`"
            )
        self.machine = machine = NamedTlaMachine(opened)
        self._check_skipped(
            [x.name for x in machine.properties] + [x.name for x in model.temporal_properties]
        )
        machine.properties = [x for x in machine.properties if x.name not in binding.skip]
        terms = walk([model.next, *(prop.origin.term for prop in machine.properties)])
        if any(map(is_level, terms)):
            what = f'{self.name} reads TLCGet("level"), which a log does not determine'
            raise UsageError(what, "`spectrace check` runs a trace spec")
        # Accept the notations that only logs have for values, and the binding's own, such as "0"
        # for `Nil`.
        machine.reader.reads_logs = True
        machine.translate(binding.values.get("all", {}))
        self.presenter = TlaPresenter(machine)
        self._analysis = TlaAnalysis(machine)
        self._all_initial: list[State] = []  # kept for the next search
        self._expressions = TlaExpressionReader(machine, binding, self.reader)
        self._fixed_readings: dict[str, str] = {}  # for some variables, WHOLE or ENTRY

    def _open(self, options: TlaOptions) -> OpenModel:
        """Opens the module with the constants of `[sizes]`, except those that `options` already
        sets.

        Names in these are strings, unless the configuration has model values in their place. Then
        the module is opened a second time, with the quotes removed. With `Node = {n1, n2}` in the
        configuration, the size `["a", "b"]` becomes `Node = {a, b}`.
        """
        sizes = {name: size for name, size in self.sizes.items() if name not in options.constants}
        texts = {name: x if isinstance(x, str) else format_constant(x) for name, x in sizes.items()}
        opened = OpenModel(replace(options, constants={**texts, **options.constants}))
        model = opened.model
        # This is the text of the second source, the configuration, or of the module if it is alone.
        config = model.sources[:2][-1].text  # the configuration follows the root module
        known = set(model.model_values)

        def unquote(name: re.Match[str]) -> str:
            # Without its quotes, a name such as "INIT" would be a keyword of configurations.
            may_be_keyword = re.fullmatch("[A-Z_]{4,}", name[1]) and name[1] not in known
            return name[0] if may_be_keyword else name[1]

        constants = dict(opened.options.constants)
        for name, text in texts.items():
            # `words` has the first value that the configuration gives this constant (`n1` in `Node
            # = {n1, n2}`), and the quoted names in its new value. One model value among them
            # suffices.
            words = re.findall(rf"\b{name}\s*=[\s{{]*(\w+)", config) + IDENTIFIER.findall(text)
            if isinstance(sizes[name], list) and known.intersection(words):
                constants[name] = IDENTIFIER.sub(unquote, text)
        if constants == opened.options.constants:
            return opened
        return OpenModel(replace(options, constants=constants))

    def run(self, follow: bool = False) -> LogResult:
        """Validates the logs. With `follow`, waits for more lines at their end.

        Raises UsageError if acceptance rests on one reading of a field, although no line shows that
        this one is meant (`is_open`) and the binding does not say so.
        """
        result = self._run_with_one_reading(follow)
        assert isinstance(result.search, TlaSearch)
        for reading in result.search.readings if result.verdict == "accept" else ():
            name = reading.variable
            if reading.is_open and name not in self.binding.after.values():
                raise UsageError(
                    f"{reading.place}: `{name}` may be {WHOLE} or {ENTRY}, and no line shows which",
                    f'write `after.{name} = "{name}"` in a binding for the first, '
                    f'or `names.me = "node"` and `after."{name}[me]" = "{name}"` for the second',
                )
        return result

    def _run_with_one_reading(self, follow: bool = False) -> LogResult:
        """Validates the logs so that no acceptance needs both readings of one field.

        If one does, the first such variable is fixed to each reading in turn. The recursion deals
        with the other variables.
        """
        with self.machine.session():
            result = super().run(follow)
        assert isinstance(result.search, TlaSearch)
        mixed = [x.variable for x in result.search.readings if len(x.used) > 1]
        if result.verdict != "accept" or not mixed:
            return result
        # A field has one meaning in the whole log. It is rejected only if both meanings are.
        results = []
        for reading in (ENTRY, WHOLE):
            again = copy(self)
            again._fixed_readings = self._fixed_readings | {mixed[0]: reading}
            results.append(again._run_with_one_reading())
        # Prefer a result that is no rejection, and then the one that has explained more events.
        return max(results, key=lambda x: (x.verdict != "reject", x.explained))

    def _make_search(self, order: Ordering, thorough: bool) -> TlaSearch:
        planner = TlaPlanParser(self.binding, self.machine, self.reader, self._expressions)
        rules = (
            TlaRules(planner) if self.binding.event else DefaultRules(planner, self._fixed_readings)
        )
        return TlaSearch(rules, order, thorough, self._analysis)

    def _list_initial(self, search: TlaSearch) -> list[Config]:
        """Returns the initial states, with the values that lines give by the `set` of their rule.

        All such lines apply from the start, as an invariant may relate the nodes. They are noted in
        `search.applied`, so that the search does not assign their values again.
        """
        has_settings = any(rule.set for rule in self.binding.event)
        events = self._read_initial_events() if has_settings else []
        states = self._solve_init(search)
        for decoded in events:
            states = [search.assign(state, decoded) for state in states]
            search.applied[decoded.event.place] = decoded.event.data
        self._analysis.initial_states = states
        states = layer_states(self.machine, states)
        # TLA+ has no messages in flight (None), and the caller adds the budgets of hidden steps.
        return search.tracker.distinct([Config(state, None, ()) for state in states])

    def _solve_init(self, search: TlaSearch) -> list[State]:
        """Returns all initial states, or else those that fit the first lines of the logs.

        The second way is taken if there are more than `binding.states`, or none, or if listing them
        fails. Raises UsageError if that way fails too.
        """
        limit = self.binding.states
        problem = f"there are more than {limit:,}"
        try:
            states = self._all_initial or list(islice(self.machine.initial_states(), limit + 1))
            self._all_initial = states
            if 0 < len(states) <= limit:
                return states
            problem = problem if states else "there is none"
        except ModelError as error:
            problem = error.describe()
        with suppress(TooManyOpenValues):
            if logged := self._list_logged(search):
                states = list(self.machine.initial_states(expected=logged))
                if 0 < len(states) <= limit:
                    return states
                problem = problem if states else "none has the values of the log"
        hint = 'a first line can give the variables: with `"ev": "Init"`, or `set` in a binding'
        raise UsageError(f"the initial states of {self.name}: {problem}", hint)

    def _list_logged(self, search: TlaSearch) -> Expected:
        """Returns what the logs say about the initial state.

        Each entry is (an expression over the state, the values of its names, what it must equal).
        They come from the `after` of initial events, and from each `set` whose value is a field of
        the line and not computed by an expression.
        """
        expected = []
        for decoded in self._read_initial_events():
            expected += search.list_expected({}, decoded, decoded.after)
            expected += [(x.path, decoded.env, value) for x, value in decoded.sets if not x.value]
        return expected

    def _read_initial_events(self) -> list[DecodedEvent]:
        """Returns the events that describe the initial state, and precede the steps of their node.

        This is a pass of its own over the logs as they are now, so following them is switched off
        meanwhile. Errors are ignored here, since the search reports them.
        """
        following = [log.follow for log in self.logs]
        self.follow(False)
        search = self.search(thorough=False)
        events = []
        with suppress(UsageError):
            for e in search.order.events(self.logs):
                kind = search.rules.kind(e)
                # `acted` gets the position of each node's first step, with which `is_late`
                # compares.
                if kind and kind.acts:
                    search.acted.setdefault(e.node, e.seq)
                elif kind and kind.is_initial and not search.is_late(e):
                    events.append(search.rules.decode(e, kind))
        self.follow(any(following))
        self.initial_places = {decoded.event.place for decoded in events}
        return events

    def make_reasons(self, stopped: StopPoint, logs: list[Log]) -> TlaReasons:
        return TlaReasons(stopped.search, stopped.event, self.presenter)

    def describe_instance(self) -> UsedInstance:
        return describe_configuration(self.presenter)

    def make_reference(self, search: TlaSearch) -> TlaReference:
        return TlaReference(self.machine)

    def explain(self, search: TlaSearch) -> Explanation | None:
        if explanation := super().explain(search):
            explanation.instance = {"instance": self.binding.instance, "sizes": self.sizes}
            explanation.first = flatten_state(explanation.first)
            steps = explanation.steps
            explanation.steps = [replace(x, state=flatten_state(x.require_state())) for x in steps]
        return explanation

    def read_start(self, document: dict[str, Any]) -> State:
        presenter = self.presenter
        first = presenter.read_states(document)[0]
        # Only the spec's own state tells a string from a model value of the same name.
        with suppress(ModelError):
            for state in islice(self.machine.initial_states(), self.binding.states):
                if presenter.export_state(state) == first:
                    return presenter.export_state(state)
        with suppress(KeyError, TypeError):
            return presenter.export_state(presenter.read_state(first) or {})
        raise UsageError(f"{self.binding.file} does not begin with a state of {self.name}")

    def measure_coverage(self, search: TlaSearch, covered: int) -> Coverage:
        taken = search.statistics.actions
        # In `covered`, bit n stands for action n.
        counts = {1 << n: taken.get(a.name, 0) for n, a in enumerate(self.machine.actions)}
        return self.presenter.make_coverage({bit: n for bit, n in counts.items() if bit & covered})

    def may_write(self, rule: EventRule, expression: Expression) -> bool:
        routes = (route for call in calls_in(rule.plans) for route in call.action.origin)
        written = find_variables((route.formula for route in routes), Kind.NEXT)
        return not written.isdisjoint(list_variables([expression.origin.term]))

    def list_guesses(self, search: TlaSearch) -> list[str]:
        """Says how each field was read that could have had another reading."""
        return [f"`{x.variable}` is read as {' or '.join(sorted(x.used))}" for x in search.readings]

    def list_doubts(self, search: TlaSearch) -> Iterator[NotChecked]:
        """Yields an entry if the search has dropped a candidate state because of an evaluation
        error."""
        if search.error:
            reason = f"a candidate was dropped, as {search.error}"
            remedy = "correct the module"
            yield NotChecked(
                Unchecked.STATES,
                "errors",
                reason,
                remedy,
                Weight.GAP,
                Cause.NOT_EVALUATED,
                seen=str(search.error),
                warning=reason,
            )

    def list_omissions(self, search: TlaSearch) -> Iterator[NotChecked]:
        r"""Yields the parts of the module and its configuration that the verdict does not cover.

        A property such as `[]P /\ <>Q` is both in `machine.properties` and among the temporal
        ones. Only its safety part is checked, so it is listed too.
        """
        model = self.instance
        yield from self._list_skipped()
        omitted = list_omitted_tla_properties(model, model.safety_properties)
        yield from (entry for entry in omitted if entry.subject not in self.binding.skip)
        yield from self.presenter.list_unapplied()
        yield from list_shrunk_sets(self.machine.opened, self._found, self.binding)
        # These are definitions that the binding uses as actions, although `Next` lacks them.
        for name in self.machine.added_actions:
            if name in search.statistics.actions:
                reason = (
                    "it is no step of the next-state relation, so the spec does not vouch for it"
                )
                remedy = "add it to the module"
                yield NotChecked(
                    Unchecked.ACTION,
                    name,
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.UNSUPPORTED,
                    self.binding.file,
                )

    def _list_bounds(self) -> list[str]:
        model = self.instance
        return [formula.name for formula in (*model.bounds, model.view, model.symmetry) if formula]

    def list_scope(self) -> list[str]:
        checked = ", ".join(dict.fromkeys(prop.name for prop in self.machine.properties))
        binding = [f"binding: {self.binding.file}"] if self.binding.text else []
        return [*binding, f"properties checked: {checked or 'none'}"]

    def list_scope_data(self, result: LogResult) -> list[str]:
        """Returns the lines of `list_scope` for JSON, with some of what was not checked."""
        temporal = [f"{formula.name} (liveness)" for formula in self.instance.temporal_properties]
        rows = {
            "not checked": [*self.binding.skip, *temporal],
            "bounds of the configuration are ignored": self._list_bounds(),
            "fields that nothing reads": sorted(result.unread),
        }
        lines = [
            f"{title}: {', '.join(dict.fromkeys(names))}" for title, names in rows.items() if names
        ]
        return [*self.list_scope(), *lines, *filter(None, [self.presenter.caveat])]


def _is_constant(size: Any) -> bool:
    return all(map(_is_constant, size)) if isinstance(size, list) else isinstance(size, int | str)


def _check_keys(binding: Binding) -> None:
    """Raises UsageError for the settings of a binding that work only for `.spec` files."""
    empty = Binding("", "")
    for key, hint in NOT_FOR_TLA.items():
        if getattr(binding, key) != getattr(empty, key):
            raise binding.error(f"`{key}` does not work for TLA+", key, hint)
    if binding.order.by == "pairs":
        raise binding.error(
            "an order by `pairs` does not work for TLA+", "pairs", "log vector clocks"
        )
    for name, table in binding.values.items():
        if name != "all":
            raise binding.error("TLA+ has no types", f"values.{name}", "write [values.all]")
        if not all(isinstance(text, str) for text in table.values()):
            raise binding.error("[values.all] should map to strings", "values.all")


def format_constant(given: Any) -> str:
    """A plain value in the syntax of configurations, where a list is a set."""
    if is_collection(given):
        return f"{{{', '.join(map(format_constant, given))}}}"
    return show(boolean(given) if is_bool(given) else given)
