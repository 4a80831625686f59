"""Says briefly how a value of a log differs from one of a TLA+ model, however large they are.

The sentences explain why a step of a log or of the code under test is rejected. Two large values
side by side would hide the difference, so they are compared part by part:

    `term[n1]` is 2 in the spec, but 3 in the log

Throughout, `given` is the logged value, a *pattern* (plain.py) that may stand for several TLA+
values, and `value` is the spec's. With `may_omit`, the log may leave out fields of records.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

from spectrace.core.models.plain.reader import is_collection, is_sequence
from spectrace.core.models.tla.plain import Entries, Exactly, PlainReader
from spectrace.core.report.tla.display import TlaDisplay
from spectrace.core.report.tla.explain import MAX_VALUE_LENGTH, quote
from spectrace.core.report.units import truncate
from spectrace.core.tla.semantics.misses import Mismatch
from spectrace.core.tla.semantics.operands import as_mapping
from spectrace.core.tla.semantics.values import Function, Value

MAX_WHOLE_LENGTH = 40  # of a value that is shown whole, and not by the part that differs


class MismatchWriter:
    def __init__(self, reader: PlainReader, display: TlaDisplay) -> None:
        self._reader = reader
        self._display = display

    def describe(self, mismatch: Mismatch) -> list[str]:
        """Explains why a parameter or bound name cannot have the value that the log gives it.

        The step has no such name, or has another value for it, or draws it from a set that lacks
        the logged one.
        """
        # With a `collection`, the term for the name's set, `value` is the value of that set.
        name, given, value, collection = mismatch
        if value is None:
            return [f"the log has {name} = {self.show_given(given)}, but the step has no `{name}`"]
        if collection is None:
            return [next(self.list_differences(name, given, value, True))]
        shown = self._show(value)
        text = quote(collection.location) if collection.location else repr(collection)
        if collection.location and not collection.location.definition:  # in the configuration
            text = shown
        claim = f"{name} = {self.show_given(given)} is not in `{text}`"
        if isinstance(given, Mapping) and type(value) is frozenset and value:
            elements = self._display.order.sort(value)
            lists = (list(self.list_differences(name, given, x, True)) for x in elements)
            return [claim, *(f"in the nearest element, {x}" for x in min(lists, key=len)[:2])]
        return [claim] if text == shown else [claim, f"{text} = {shown}"]

    def list_differences(
        self, path: str, given: Any, value: Value, may_omit: bool = False
    ) -> Iterator[str]:
        """Yields at least one sentence on how a logged value differs from the spec's.

        path: the expression that names the value, such as `term[n1]`.
        """
        parts = list(self._compare_parts(path, given, value, may_omit))
        shown = self._show(value)
        if parts and (len(shown) > MAX_WHOLE_LENGTH or isinstance(given, Mapping)):
            yield from parts
        else:
            yield f"`{path}` is {shown} in the spec, but {self.show_given(given)} in the log"

    def _compare_parts(self, path: str, given: Any, value: Value, may_omit: bool) -> Iterator[str]:
        reader = self._reader
        if type(value) is frozenset and is_collection(given):
            yield from self._compare_elements(path, given, value)
        elif type(value) is tuple and is_sequence(given) and len(given) != len(value):
            yield f"`Len({path})` is {len(value)} in the spec, but {len(given)} in the log"
        elif type(value) in (tuple, Function):
            function = as_mapping(value)
            entries = reader.align(given, function)
            for key, item in (entries or {}).items():
                if not reader.matches(item, function[key], may_omit):
                    inner = self._display.path(path, key)
                    yield from self.list_differences(inner, item, function[key], may_omit)
            if isinstance(given, Mapping) and (entries is None or not may_omit):
                yield from self._compare_elements(f"DOMAIN {path}", given, frozenset(function))

    def _compare_elements(self, path: str, given: Any, value: frozenset[Value]) -> Iterator[str]:
        unmatched = set(value)
        for element in given:
            partner = self._reader.find_key(element, value)
            if partner is None:
                yield f"`{path}` has {self.show_given(element)} in the log, but not in the spec"
            unmatched.discard(partner)
        for element in self._display.order.sort(frozenset(unmatched)):
            yield f"`{path}` has {self._show(element)} in the spec, but not in the log"

    def _show(self, value: Value) -> str:
        return truncate(self._display.value(value), MAX_VALUE_LENGTH)

    def show_given(self, given: Any) -> str:
        if type(given) is Exactly:
            return self._show(given.value)
        if type(given) is Entries:
            entries = (f"{self._show(key)} :> {self.show_given(x)}" for key, x in given.items())
            return f"({' @@ '.join(entries)} @@ …)"
        try:
            text = json.dumps(given, ensure_ascii=False)
        except TypeError:  # from code
            text = repr(given)
        return truncate(text, MAX_VALUE_LENGTH)
