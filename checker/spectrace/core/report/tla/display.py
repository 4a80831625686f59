"""Formats the values, steps and changes of a TLA+ model: `Prepare(r1)`, `log[n1][2].term`.

A *location* is a variable or a part of one. A counterexample shows each step by the innermost
locations that change, such as `log[n1][2].term`, since the whole of `log` would hide the
difference. Sets and functions are printed in the evaluator's `Order` of values.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from pathlib import PurePath

from spectrace.core.report.changes import (
    MAX_LINE_LENGTH,
    REMOVED,
    StateChange,
    compare_sequences,
    format_difference,
)
from spectrace.core.tla.semantics.evaluator import Step
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import Location, Term, Variable, walk
from spectrace.core.tla.semantics.values import Function, State, Value, is_record

Values = Mapping[str, Value]
MAX_REPEATED = 30  # characters of an old collection; a longer one shows only the difference
ADDED = "(none)"  # the old value of a location that did not exist


def find_variables(terms: Iterable[Term]) -> set[str]:
    """The names of the variables that some terms read."""
    return {term.data.name for term in walk(terms) if isinstance(term.data, Variable)}


def _are_bags(old: Value, new: Value) -> bool:
    """Do both count records, of which single copies come or go, as in a network?"""
    if not all(type(x) is Function or x == () for x in (old, new)):
        return False
    had, has = dict(old), dict(new)
    counts = [(key, had.get(key, 0), has.get(key, 0)) for key in had | has]
    is_counted = all(is_record(key) and type(a) is type(b) is int for key, a, b in counts)
    is_counted = is_counted and all(min(a, b) >= 0 and abs(a - b) < 2 for _, a, b in counts)
    return is_counted and had.keys() != has.keys()


class TlaDisplay:
    def __init__(self, model: Model, order: Order) -> None:
        self.model = model
        self.order = order
        self._parameters = {action.term: action.parameters for action in model.actions}

    @property
    def config_file(self) -> str:
        """The file with the configuration, which may be a section of the root module's."""
        root, *others = (source.name for source in self.model.sources)
        return others[0] if others and not others[0].endswith(".tla") else root

    @property
    def config_name(self) -> str:
        """The name of the configuration, which stands where other specs have an instance."""
        return PurePath(self.config_file).stem

    def value(self, value: Value) -> str:
        return show(value, self.order)

    def name_values(self, state: State) -> dict[str, Value]:
        return {variable.name: state[variable.index] for variable in self.model.variables}

    def name_arguments(self, step: Step) -> dict[str, Value]:
        """Returns the arguments of a step by parameter name, except those without a value."""
        names = self._parameters.get(step.term, ()) if step.term else ()
        pairs = zip(names, step.arguments, strict=False)
        return {name: value for name, value in pairs if value is not None}

    def arguments(self, values: Iterable[Value]) -> str:
        """Formats arguments like `(r1, 2)`, with `_` for an unknown one. No arguments give ""."""
        texts = ", ".join("_" if value is None else self.value(value) for value in values)
        return f"({texts})" if texts else ""

    def label(self, step: Step) -> str:
        return f"{step.action}{self.arguments(step.arguments)}"

    def state(self, values: Values) -> list[tuple[str, str]]:
        return [(name, self.value(value)) for name, value in values.items()]

    def file_of(self, location: Location) -> str | None:
        """The name of the file, unless it is that of the root module."""
        is_root = location.source.name == self.model.sources[0].name
        return None if is_root else PurePath(location.source.name).name

    # ── locations and their changes ──

    def path(self, function: str, key: Value) -> str:
        """Returns the text of a function's entry: `f.name` or `f[key]`."""
        if isinstance(key, str) and key.isidentifier():
            return f"{function}.{key}"
        return f"{function}[{self.value(key)}]"

    def changes(self, old: Values, new: Values) -> list[StateChange]:
        """The innermost locations that differ. With an ALIAS, the names may differ, too."""
        changes: list[StateChange] = []
        for name in dict.fromkeys([*old, *new]):
            changes += self._entry_changes(name, name, old, new)
        return changes

    def _entry_changes(
        self, path: str, key: Value, old: Mapping[Value, Value], new: Mapping[Value, Value]
    ) -> Iterator[StateChange]:
        if key not in new:
            yield StateChange(path, self.value(old[key]), REMOVED)
        elif key not in old:
            yield StateChange(path, ADDED, self.value(new[key]))
        else:
            yield from self._changes(path, old[key], new[key])

    def _changes(self, path: str, old: Value, new: Value) -> Iterator[StateChange]:
        """Yields the changes within one location.

        It descends into sequences of equal length, unless they have moved like a queue, and into
        functions with a common key, except bags. Any other value is shown as a whole.
        """
        if old == new:
            return
        is_aligned = type(old) is tuple and type(new) is tuple and len(old) == len(new)
        if is_aligned and not (old[1:] and old[1:] == new[:-1] and is_record(old[0])):
            for index, (before, after) in enumerate(zip(old, new, strict=True), 1):
                yield from self._changes(self.path(path, index), before, after)
        elif (
            type(old) is Function
            and type(new) is Function
            and old.keys() & new.keys()
            and not _are_bags(old, new)
        ):
            for key in self.order.sort(frozenset((*old, *new))):
                yield from self._entry_changes(self.path(path, key), key, old, new)
        else:
            old_text = self.value(old)
            new_text = self.value(new)
            is_long = len(old_text) + len(new_text) > MAX_LINE_LENGTH
            is_long = is_long or len(old_text) > MAX_REPEATED
            difference = self._shorten(old, new)
            yield StateChange(path, old_text, new_text, difference if is_long else None, difference)

    def _shorten(self, old: Value, new: Value) -> str | None:
        """What a set, a bag or a sequence loses and gains; None for other changes."""
        parts: Mapping[str, Iterable[Value]] = {}
        if type(old) is tuple and type(new) is tuple:
            parts = compare_sequences(old, new)
        elif (type(old) is frozenset and type(new) is frozenset) or _are_bags(old, new):
            had, has = Counter[Value](old), Counter[Value](new)
            lost, gained = (self.order.sort(frozenset(x)) for x in (had - has, has - had))
            parts = {"loses": lost, "gains": gained}
        return format_difference({verb: map(self.value, xs) for verb, xs in parts.items()})

    def cells(self, values: Values, split: Iterable[str]) -> dict[str, str]:
        """Returns the text of each variable, for a diagram.

        A variable in `split` is a function, and gets one entry for each of its keys.
        """
        cells = {}
        for name, value in values.items():
            if name in split:
                for key, item in self.order.items(value):
                    cells[f"{name}[{self.value(key)}]"] = self.value(item)
            else:
                cells[name] = self.value(value)
        return cells
