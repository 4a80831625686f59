"""Decides whether a logged field is a whole TLA+ variable, or its entry for the line's node.

Without a binding, the line `{"ev": "Vote", "node": "a", "term": 3}` says that after the step either
`term` or `term[a]` is 3. These are the two *readings* of the field.

Most values can only be one of the two: for a function `term`, 3 is an entry. But if `votes` maps
nodes to sets, `{"a": {}, "b": {}}` is either the set {a, b} or the function with two empty sets. A
log that could choose anew in each line would pass although a node has kept its votes.

So the search notes how it has read the values that have the keys of the variable. If it has needed
both readings, `TlaValidation.run` repeats it with each of them alone.
"""

from __future__ import annotations

from spectrace.core.interface.machine import Expression, ModelError, State
from spectrace.core.interface.tla import Function, Pattern, as_mapping, find_layers
from spectrace.logs.validation.rules import DecodedEvent

WHOLE = "the whole variable"
ENTRY = "the entry of the line's node"


class VariableReading:
    """How one search reads the field of one variable."""

    def __init__(self, variable: str, entry: Expression, fixed: str | None) -> None:
        self.variable = variable
        self._entry = entry
        self.fixed = fixed  # WHOLE or ENTRY, if only that one is allowed
        self.used = {fixed} if fixed else set()  # the readings of values with the variable's keys
        self.place = ""  # of the first value that fits both readings
        self._evident = set[str]()  # the readings of values that cannot be read in the other way

    @property
    def is_open(self) -> bool:
        """Has a value been read in one of two ways, with no line to show that this one is meant?"""
        return bool(self.used - self._evident)

    def agrees(self, want: Pattern, state: State, decoded: DecodedEvent, is_whole: bool) -> bool:
        """Does a logged value match a state? `is_whole`: it equals the whole variable."""
        whole = state[self.variable]
        if type(whole) is not Function and type(whole) is not tuple and not find_layers(whole):
            return is_whole
        try:
            entry = self._entry.evaluate(state, None, decoded.env)
        except ModelError:  # the variable has no entry for this node
            return is_whole
        # `parts` pairs the parts of the logged value with keys of the variable. Without any, the
        # value cannot be mistaken, and `self.fixed` does not restrict it.
        layers = find_layers(whole)
        function = (
            (layers.base if layers else as_mapping(whole))
            if type(want.plain) in (dict, list)
            else {}
        )
        parts = want.reader.align(want.plain, function) if function else None
        fixed = self.fixed if parts else None
        if is_whole and fixed != ENTRY:
            reading = WHOLE
        elif fixed != WHOLE and want == entry:
            reading = ENTRY
            decoded.kind.has_read_entry = True
        else:
            return False
        fits_both = False
        if parts:
            self.used.add(reading)
            # An object with all keys and only empty values may be a set, as in the example above.
            is_full_set = type(entry) is frozenset and len(parts) == len(function)
            fits_both = is_full_set and all(part in ({}, None) for part in parts.values())
        if fits_both:
            self.place = self.place or decoded.event.place
        else:
            self._evident.add(reading)
        return True
