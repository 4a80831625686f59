"""Prepares a binding for checking a log key by key, and splits each line into its key and the rest.

With `per = "Order"` in the binding, each order is a key: a log of a million orders is checked as a
million short logs, in an instance that has one order. That is valid only if the keys share nothing.
So whatever would couple them is refused, such as a budget of faults, or a comparison that reads
several keys.

Apart from its key, one line is much like another. A reading is what a line says with the key left
out: `{"ev": "pay", "order": "a"}` and `{"ev": "pay", "order": "b"}` have the same one. It is
decoded once for all lines with the same signature, which consists of the line's rule and the
values of the other fields that the rule uses. keyed_search.py caches its results by reading.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import name_of
from spectrace.core.interface.spec import Model, ir, types
from spectrace.logs.events.binding import Binding, SilentSteps
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expressions import MISSING, Fields, Getter
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.instance import UNLIMITED
from spectrace.logs.spec.keys import independence, key_types
from spectrace.logs.spec.keys.dependence import (
    OWN,
    Classifier,
    CouplingError,
    Scope,
    SharedStateError,
)
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.rules import DecodedEvent, EventRule, calls_in
from spectrace.logs.validation.survey import Shape

PLACEHOLDER = "\0"  # the name of the key in the instance; no log has it
MAX_READINGS = 20_000  # the cache of readings is emptied when it has this many


def validation_of_one_key(
    model: Model, binding: Binding, logs: list[Log], instance: str | None, key: str = PLACEHOLDER
) -> SpecValidation:
    """Returns the validation in an instance with one key.

    Raises UsageError if the spec or the binding lets the keys share anything.
    """
    sort = binding.per
    assert sort is not None
    declared = model.instances.get(instance or binding.instance or "")
    # An instance may change the kind of network. `carried` is the model with that change.
    carried = model.carried(declared) if declared else model
    independence.check_independence(carried, sort, binding.skip)
    if declared:
        independence.check_sizes(model, sort, declared, binding.sizes)
    _check_sections(binding, sort)
    one_key = replace(binding, sizes={**binding.sizes, sort: [key]})
    model = independence.without_assumed_size(model, sort)
    model = independence.lower_refinements_per_key(model, sort, instance or binding.instance)
    validation = SpecValidation(model, one_key, logs, instance)
    validation.outside = False  # messages in flight are kept in the states, not outside them
    bound = validation.instance  # it also has the faults that the binding declares
    analysis = independence.IndependenceAnalysis(carried, sort)
    for fault in bound.model.instances[bound.name].faults:
        analysis.check_fault(fault)
        if not (isinstance(fault.budget, ir.Const) and fault.budget.value == UNLIMITED):
            hint = f'declare it in the binding, without `<=`: `faults = ["{fault.kind}…"]`'
            why = f"all keys share the budget of the fault {fault.kind}"
            raise _refusal(binding, why, "faults", hint)
    return validation


def _refusal(binding: Binding, why: str, near: Any, hint: str | None = None) -> SharedStateError:
    """Returns the error for coupled keys. `near` is a line number or a text in the binding."""
    error = binding.error(f"cannot check per {binding.per}: {why}", near)
    return SharedStateError(error.text, hint or independence.WHOLE_HINT)


def _check_sections(binding: Binding, sort: str) -> None:
    if binding.unlogged.do:
        raise _refusal(binding, f"the last step of a process may be of any {sort}", "[unlogged]")
    if binding.request:
        raise _refusal(binding, "all keys share the open requests of a node", binding.request[0].at)
    for silent in binding.silent:
        if silent.limit < SilentSteps.limit:  # the default is taken for no limit
            raise _refusal(binding, "all keys share the `limit` of these steps", silent.at)
    for event in binding.event:
        if event.set:
            hint = "let the variable start with any value, and compare it in `before`"
            raise _refusal(binding, "`set` comes before the steps of all keys", event.at, hint)


def check_comparisons(rules: SpecRules, sort: str) -> None:
    """Raises SharedStateError if the binding compares something that several keys determine."""
    reader = rules.phrase_reader
    classifier = Classifier(rules.instance.model, sort)
    # The values that [names] takes from a line count as belonging to that line's key (OWN). `plain`
    # refuses an expression unless it depends on that key alone, or on none.
    scope = Scope(dict.fromkeys(reader.names, OWN), has_key=True)
    for text in dict.fromkeys(x.text for kind in rules.kinds for x in (*kind.before, *kind.after)):
        phrase = rules.machine.phrases.read(
            text, "property", rules.binding.file, reader.model_types
        )
        try:
            classifier.plain(phrase, scope)
        except CouplingError as error:
            raise _refusal(rules.binding, f"`{text}` {error.why}", text) from None


@dataclass(eq=False, slots=True)
class Reading:
    """What a line says about its key. Lines that say the same share one."""

    decoded: DecodedEvent | None  # None: it contradicts the spec's types, its clock or other lines
    is_shared: bool = False  # it is cached, so other lines may have it too
    shape: Shape | None = None  # counts the fields of such lines, to report the unread ones


@dataclass(frozen=True)
class RuleFields:
    """The fields that decide what a line of one rule means."""

    keys: tuple[Getter, ...]  # each gives the key, or nothing
    others: tuple[Getter, ...] | None  # None: the meaning cannot be told from a list of fields


class KeyedReader:
    """Reads the key of each line, and the rest of it as a `Reading`.

    `recall` is the fast way, which only looks at some fields. `read` decodes the line: the decoder
    then gives the placeholder for every key, and collects the real names in `keys_read`. A `kind`
    is a compiled [[event]] rule, and a `Getter` computes a value from the fields of a line.
    """

    def __init__(self, rules: SpecRules, binding: Binding) -> None:
        assert binding.per is not None
        self.rules = rules
        self.sort = binding.per
        # This maps a key as the log writes it to the name that the binding gives it.
        self.renamed = binding.values.get(self.sort, {})
        rules.decoder.read_as_keys(self.sort)
        # An entry of `[sizes]` may be a table whose `from` names one field or a list of them.
        size = binding.sizes.get(self.sort)
        listed = size.get("from", []) if isinstance(size, dict) else []
        # The fields that may hold a key, as the binding writes them. Those from `[sizes]` come
        # first, and give the key of a line in which the rule reads none.
        self.key_texts: list[Any] = list(listed) if isinstance(listed, list) else [listed]
        self._size_fields = [rules.reader.read(text) for text in self.key_texts]
        self._fields = {id(kind): self._find_fields(kind) for kind in rules.kinds}
        self._readings: dict[tuple[Any, ...], Reading] = {}  # by signature; see `recall`

    def _typed_fields(self, kind: EventRule) -> Iterator[tuple[types.Type, Getter, str]]:
        """Yields the type, the getter and the text of each field that a rule may decode."""
        for name in self.rules.phrase_reader.names.values():
            yield name.type, name.want, name.text
        for comparison in (*kind.before, *kind.after):
            if comparison.want is not None:
                yield comparison.expr.type, comparison.want, comparison.field
        for call in calls_in([*kind.plans, *(rule.plan for rule in self.rules.silent_rules)]):
            yield from call.args.values()

    def _find_fields(self, kind: EventRule) -> RuleFields:
        """Sorts the fields of a rule into those for the key and the others. Extends `key_texts`.

        The others include the conditions of silent steps and the counts of repeated steps. Whatever
        else decoding reads from a line must be among them, or different lines would share a
        reading.
        """
        rules = self.rules
        plans = [*kind.plans, *(rule.plan for rule in rules.silent_rules)]
        has_messages = rules.messages.sends or rules.binding.receive.when != "false"
        # A list of fields does not describe messages, arguments that differ in each round of a
        # repeated step, or a compound value with a key inside. Such lines are always decoded.
        is_plain = not (has_messages or any(call.indexed for call in calls_in(plans)))
        keys: dict[str, Getter] = {}
        others: dict[str, Getter] = {}
        for t, getter, text in self._typed_fields(kind):
            if key_types.is_key(t.elem if isinstance(t, types.Option) else t, self.sort):
                keys[text] = getter
            else:
                others[text] = getter
                is_plain = is_plain and not key_types.mentions_key(t, self.sort)
        self.key_texts += [text for text in keys if text not in self.key_texts]
        conditions = [rule.when for rule in rules.silent_rules]
        counts = [item.count for plan in plans for item in plan if item.count]
        rest = (*others.values(), *conditions, *counts) if is_plain else None
        return RuleFields(tuple(keys.values()), rest)

    def recall(self, kind: EventRule, data: Fields) -> tuple[str, tuple[Any, ...] | None]:
        """Returns the key of a line and the signature of its reading, without decoding the line.

        The signature is (id of the rule, absent key fields, repr of the other fields' values). The
        result is `("", None)` if `read` has to decide: no field has a key, the fields disagree on
        it, one is no string or integer, or the rule has no list of `others`.
        """
        fields = self._fields[id(kind)]
        key = None
        absent: tuple[Any, ...] = ()  # position, then MISSING or None, of each absent key field
        for position, getter in enumerate(fields.keys):
            value = getter(data)
            if type(value) is int:
                value = str(value)
            if value is MISSING or value is None:
                absent += (position, value)
            elif type(value) is str and key in (None, value):
                key = value
            else:
                return "", None
        if key is None or fields.others is None:
            return "", None
        values = repr([getter(data) for getter in fields.others])  # tells true from 1
        return self.renamed.get(key, key), (id(kind), absent, values)

    def known_reading(self, signature: tuple[Any, ...] | None) -> Reading | None:
        return self._readings.get(signature) if signature else None

    def read(
        self, event: LogEvent, kind: EventRule, signature: tuple[Any, ...] | None
    ) -> tuple[str | None, Reading]:
        """Decodes a line into its key, or None if it has none, and its reading.

        The reading is cached under `signature`, if there is one. Raises UsageError.
        """
        rules = self.rules
        rules.decoder.keys_read.clear()
        decoded = None  # it stays None if a field has a value that no state of the spec can have
        with suppress(ForeignValue):
            decoded = rules.decode(event, kind)
        # Arguments are otherwise decoded only during the search, but one may be the key.
        for call in calls_in(kind.plans) if decoded else ():
            assert decoded is not None
            with suppress(ForeignValue):  # another step may not need the field
                rules.arguments(decoded, call, 0)
        key = self.only_key(event)
        if key is None:
            key = self._key_from_sizes(event.data)
        # A line that contradicts its vector clock or another line has no explanation. That does not
        # follow from its signature, so it is not cached.
        if event.clock_error or event.conflict:
            return key, Reading(None)
        reading = Reading(decoded, is_shared=signature is not None)
        if signature is not None:
            if len(self._readings) >= MAX_READINGS:
                self._readings.clear()
            self._readings[signature] = reading
        return key, reading

    def read_keys(self, kind: EventRule, uses: Iterable[Getter], data: Fields) -> list[Any]:
        """Returns the keys that a line yields, for the survey of unread fields.

        That survey (../../validation/survey.py) changes a field, and looks whether the `uses`, the
        functions that take values from the line, give other results. They decode every key to the
        same placeholder, so their results alone would make the field of the key look unread.
        """
        self.rules.decoder.keys_read.clear()
        for use in uses:
            with suppress(UsageError):
                use(data)
        named = [getter(data) for getter in self._fields[id(kind)].keys]
        return [*named, *sorted(self.rules.decoder.keys_read), self._key_from_sizes(data)]

    def only_key(self, event: LogEvent) -> str | None:
        """Returns the key among the values decoded last. Raises UsageError if there are several."""
        keys = sorted(self.rules.decoder.keys_read)
        if len(keys) > 1:
            raise UsageError(
                f"{event.place}: this line is about more than one {self.sort}: {', '.join(keys)}",
                independence.WHOLE_HINT,
            )
        return keys[0] if keys else None

    def _key_from_sizes(self, data: Fields) -> str | None:
        for getter in self._size_fields:
            if type(value := getter(data)) in (str, int, float):
                return self.renamed.get(name_of(value), name_of(value))
        return None
