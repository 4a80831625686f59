r"""Infers the value of a bound name from a logged value, by solving a TLA+ term for the name.

    \E n \in Nat : f' = [f EXCEPT ![k] = @ + n]

To check a log against this action, solver.py cannot try every `n`. But if `f[k]` is 3 and the log
has 5 for `f'[k]`, then `n` is 2. `Inverter.invert` finds that by descending from the term to the
name, and undoing one operator at a time: tuples, records, function application, EXCEPT, Append,
`:>`, `@@`, `+`, `-` and set union.

What is known about a term's value is a *pattern* (plain.py):

    a plain value   as the log has it, such as a list that may be a set or a sequence
    ...             anything
    Exactly(v)      the TLA+ value v
    Entries         a function with at least these entries
    Alternatives    one of several patterns

`PlainReader` interprets patterns. `find_entry` gives the part at one key, or `...` if it finds
none. `align` gives the parts at all keys of a function, or None if the pattern has other keys.
`list_meanings` gives the TLA+ values that a logged scalar may stand for.

The answer is a list of patterns for the name: empty if no value is possible, and None if nothing
is known. It only narrows a set, whose remaining elements are still tried. So it may be too wide or
unknown, but never too narrow.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from spectrace.core.models.plain.reader import is_collection, is_sequence
from spectrace.core.models.tla.plain import SCALARS, Entries, Exactly, PlainReader
from spectrace.core.tla.semantics.closures import Environment
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.operands import as_mapping
from spectrace.core.tla.semantics.terms import Kind, Term
from spectrace.core.tla.semantics.values import Function, Value, find_layers

Patterns = list[Any] | None
"""Patterns of which every possible value matches one; None if nothing is known."""


class Alternatives(list[Any]):
    """Patterns of which one is right."""


class Inverter:
    """Solves terms for a bound name. `env` has the values of the other names and variables."""

    def __init__(self, evaluator: Evaluator, reader: PlainReader) -> None:
        self._evaluator = evaluator
        self._reader = reader

    def invert_all(
        self, known: Iterable[tuple[Term, Any]], name: Term, env: Environment
    ) -> Patterns:
        """Returns patterns for a name, given several terms that must each match their pattern.

        Any one of the terms gives a valid answer, so the first definite one is taken. Answers that
        only know some entries of a function are merged instead.
        """
        entries = Entries()
        for term, pattern in known:
            match self.invert(term, pattern, name, env):
                case [Entries() as more]:
                    entries.update(more)
                case [*patterns]:
                    return patterns
        return [entries] if entries else None

    def invert(self, term: Term, pattern: Any, name: Term, env: Environment) -> Patterns:
        """Returns patterns for the values of a name with which a term may match a pattern."""
        if pattern is ... or name not in term.free:
            return None
        if type(pattern) is Alternatives:
            return unite([self.invert(term, each, name, env) for each in pattern])
        if term is name:
            return [pattern]
        reader = self._reader
        operands = term.operands
        # In `values`, None marks an operand whose value is unknown, as it is if it contains the
        # name. A case either returns, with `[]` if the term cannot match the pattern at all, or
        # puts into `known` the operands to descend into, each with the pattern that it must match.
        # If no case applies, `known` stays empty and the answer is None.
        values: list[Value] = [self._evaluate(x, name, env) for x in operands]
        known: list[tuple[Term, Any]] = []
        # An operator of a standard module is matched by its name, such as "Naturals!+".
        match term.data if term.kind is Kind.BUILTIN else term.kind, values:
            case Kind.TUPLE | Kind.RECORD | "TLC!:>", _ if self._is_scalar(pattern):
                return []
            case Kind.TUPLE | Kind.RECORD, _:
                keys = term.data or range(1, len(operands) + 1)  # a record's data: its fields
                known = [(x, self._find_item(pattern, key)) for key, x in zip(keys, operands)]
            # If `f[key]` matches the pattern, then f is a function with that entry.
            case Kind.APPLY, [None, key] if key is not None:
                known = [(operands[0], Entries({key: pattern}))]
            case Kind.EXCEPT, _:
                return self._invert_updates(term, pattern, name, env)
            # In `Append(old, x)`, the pattern must have one item more than `old`, and x is its
            # last.
            case "Sequences!Append", [tuple() as old, None]:
                if (
                    self._reader.align(pattern, range(1, len(old) + 2)) is None
                    and type(pattern) is not Exactly
                ):
                    return []
                known = [(operands[1], self._find_item(pattern, len(old) + 1))]
            case "TLC!:>", [key, None] if key is not None and not is_sequence(pattern):
                known = [(operands[1], reader.find_entry(pattern, key))]
            # In `(k :> x) @@ f`, the left entry wins, so the whole has `x` at `k`.
            case "TLC!@@", [None, _] if operands[0].data == "TLC!:>":
                known = [(operands[0], pattern)]
            case "Naturals!+" | "Naturals!-", [int(), None] | [None, int()]:
                sign = 1 if term.data == "Naturals!+" else -1
                left, right = values
                if isinstance(pattern, Mapping) or is_collection(pattern):
                    return []
                for total in reader.list_meanings(pattern):
                    if type(total) is int:
                        # This solves `left + sign * right = total` for the unknown operand.
                        value = total - sign * right if left is None else sign * (total - left)
                        known = [(operands[values.index(None)], Exactly(value))]
            # A union is a set, and so matches no pattern for a function.
            case Kind.CUP, _ if type(pattern) is Entries:
                return []
            # In `S \cup {x}`, `x` must be one of the logged elements.
            case Kind.CUP, _ if is_collection(pattern):
                added = [x for part in operands if part.kind is Kind.SET for x in part.operands]
                if added:
                    return unite([self.invert(added[0], item, name, env) for item in pattern])
        return self.invert_all(known, name, env)

    def _invert_updates(self, term: Term, pattern: Any, name: Term, env: Environment) -> Patterns:
        """Inverts `[f EXCEPT ![a] = x, ![b] = y]`: each new value must match the entry at its key.

        The term has one EXCEPT for each update, with the last one outermost. Nothing is known
        unless `f` and all keys can be evaluated.
        """
        updates: dict[Value, Term] = {}
        while term.kind is Kind.EXCEPT and name in term.free:
            term, key, new = term.operands
            updates.setdefault(self._evaluate(key, name, env), new)  # the last for a key wins
        old = self._evaluate(term, name, env)
        old = old.expand() if find_layers(old) else old
        if type(old) not in (tuple, Function) or None in updates:
            return None
        # `keys` maps each key of `f` to its old value, and `entries` to its part of the pattern.
        keys = as_mapping(old)
        if type(pattern) is Exactly:
            entries: Any = {key: self._reader.find_entry(pattern, key) for key in keys}
        elif type(old) is Function and is_sequence(pattern) and all(map(is_sequence, pattern)):
            return None  # it may be a list of pairs
        elif (entries := self._reader.align(pattern, keys)) is None:
            return []
        # A logged list may be the sequence itself, or the pairs [index, value] of one. The second
        # reading counts too if the entries that are not updated have their old values in it.
        readings = [entries]
        pairs = dict(enumerate(self._reader.read_numbered(pattern), 1))
        if pairs and all(self._reader.matches(pairs[k], keys[k]) for k in keys if k not in updates):
            readings.append(pairs)
        known = [[(x, each.get(key, ...)) for key, x in updates.items()] for each in readings]
        return unite([self.invert_all(each, name, env) for each in known])

    def _find_item(self, pattern: Any, key: Value) -> Any:
        """Returns the pattern at a key. `[[1, 5]]` may have `[1, 5]` at 1 or, as pairs, 5."""
        entry = self._reader.find_entry(pattern, key)
        pairs = dict(enumerate(self._reader.read_numbered(pattern), 1))
        return Alternatives([entry, pairs[key]]) if key in pairs else entry

    def _is_scalar(self, pattern: Any) -> bool:
        """Returns whether a pattern can only be a number, a string, a Boolean or a model value."""
        meanings = self._reader.list_meanings(pattern)
        return bool(meanings) and SCALARS.issuperset(map(type, meanings))

    def _evaluate(self, term: Term, name: Term, env: Environment) -> Value:
        """Returns the value of a term; None if it contains the name, or has no value."""
        return None if name in term.free else self._evaluator.read_argument(term, env)


def unite(alternatives: list[Patterns]) -> Patterns:
    """Returns the patterns of all alternatives; None if nothing is known about one of them."""
    return None if None in alternatives else [x for each in alternatives for x in each or ()]
