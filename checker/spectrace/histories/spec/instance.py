"""Makes a finite instance of a sequential object's spec, whose sorts have the values of a history.

`spectrace linearizable` checks a log of clients' operations by running their arguments (`given`)
and results (`answer`) through such a spec. It says `sort Value`, an uninterpreted type, but not
which values there are. Here each distinct value in the history becomes an identity, an element of
the sort, so a history that writes 7 and "a" gets a sort with these two. At first every value is in
every sort. A spec that counts or chooses members needs more care: it is bound (instantiated) again
with the `members` that were really read as each sort.

If the object keeps a sequence, a string is split into the pieces that were written. After appends
of "ab" and "c", the read "abc" is the sequence of these two.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from itertools import filterfalse, pairwise
from typing import Any

from spectrace.core.interface.errors import BindError, UsageError, suggest_name
from spectrace.core.interface.machine import ConversionError, Converter
from spectrace.core.interface.spec import (
    UNLIMITED_CAPACITIES,
    Id,
    Instance,
    InstanceDecl,
    Model,
    Value,
    bind,
    ir,
    lower_refinements,
    sizes_of,
    types,
)
from spectrace.histories.objects.fields import action_key, possible_actions
from spectrace.histories.objects.json_values import (
    are_scalars,
    canonical,
    identity_name,
    parts_of,
    value_text,
)
from spectrace.histories.objects.operations import ClientOperation
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.spec.values import Decoder

# The objects that ship with spectrace, in the order in which they are tried for a history.
OBJECTS = (
    "register",
    "mutex",
    "append_register",
    "counter",
    "element_set",
    "fifo_queue",
    "lifo_stack",
    "deletable_register",
)


Members = Mapping[str, set[str]]  # the values of each sort, as `identity_name` writes them


class _HistoryDecoder(Decoder):
    """Converts the JSON values of a history to the spec's, and notes of which sorts they are.

    `of(t)` returns the converter for a type. `members` collects the values that were read as each
    sort.
    """

    reads_logs = False  # a result of null is no empty collection

    def __init__(self, instance: Instance, split: Callable[[str], list[str]]) -> None:
        super().__init__(instance, {})
        self._ids = {
            sort: {name: index for index, name in enumerate(names)}
            for sort, names in instance.names.items()
        }
        self._split = split
        self.members: Members = defaultdict(set)

    def list_names(self, t: types.Type) -> Mapping[str, Value] | None:
        return None if isinstance(t, types.Sort) else super().list_names(t)

    def read_identity(self, t: types.Sort, given: Any) -> Id:
        name = identity_name(given)
        index = self._ids[t.name].get(name)
        if index is None:
            raise ConversionError(given, "a value of the history")
        self.members[t.name].add(name)
        return Id(t.name, index)

    def of(self, t: types.Type) -> Converter:
        convert = super().of(t)
        match t:
            case types.Bool():  # stores and tables have 1 and 0
                return lambda x: bool(x) if type(x) is int and x in (0, 1) else convert(x)
            case types.Int(0, 1):
                return lambda x: int(x) if isinstance(x, bool) else convert(x)
            case types.Seq(types.Sort(), _):
                return partial(self._convert_text, convert)
            case types.Set(types.Sort() as sort):
                read = cache(partial(self.read_identity, sort))
                return lambda x: (
                    frozenset(map(read, x)) if type(x) is list and are_scalars(x) else convert(x)
                )
        return convert

    def _convert_text(self, convert: Converter, given: Any) -> Value:
        if is_text(given) or given is None:  # in a table, 12 and null are texts, too
            given = self._split("" if given is None else str(given))
        return convert(given)


class HistoryInstance:
    """The instance of a model for the values in some operations. Raises UsageError, BindError.

    instance: the name of the spec's instance that the user has chosen, if any.
    initial: the JSON values of `--initial`, with which the object may start.
    members: what an earlier `decoder` has read as each sort. Without it, every value is in every
    sort.
    """

    def __init__(
        self,
        model: Model,
        operations: list[ClientOperation],
        instance: str | None = None,
        initial: tuple[Any, ...] = (),
        members: Members | None = None,
    ) -> None:
        self.model = model
        if not model.actions or any(a.process for a in model.actions):
            hint = (
                "its operations are global actions; `register` is one, "
                "see `spectrace docs linearizable`"
            )
            raise UsageError(f"{model.name} is not a sequential object", hint)
        # a value of the history, as `identity_name` writes it → the index of its identity
        self.ids: dict[str, int] = {}
        self._elements: set[int | str] = set()  # of the flat lists that were collected
        written = [*(operation.given for operation in operations), *initial]
        # the pieces into which strings are split; none if they are split into characters
        self.written_texts = {str(x) for x in written if is_text(x) and x != ""}
        parameter_types = (t for a in model.actions for _, t in a.params)
        self.has_sequences = any(isinstance(t, types.Seq) for t in parameter_types)
        self._pattern = self._make_splitter()
        self._collect_identities(operations, initial)
        self.instance = self._bind_instance(instance, members)
        self.decoder = _HistoryDecoder(self.instance, self._split_text)
        # Whether the history writes sequences as strings. Reports then show them so too.
        self.texts = False

    def _collect_identities(
        self, operations: list[ClientOperation], initial: tuple[Any, ...]
    ) -> None:
        """Makes an identity of every value that a parameter or variable may have to hold."""
        parameters = {ir.base_name(n) for action in self.model.actions for n, _ in action.params}
        argument_names = parameters - {"process", "result"}
        for operation in operations:
            self._collect(operation.given)
            self._collect(operation.answer)
            if "process" in parameters:
                self._collect(operation.process)
            # Without an argument, the parameters may be fields of the line (`at`).
            if operation.given is MISSING:
                for name in argument_names.intersection(operation.at.data):
                    self._collect(canonical(operation.at.data[name]))
            # A user's spec may take the envelope, the object around a result, as the result.
            if operation.envelope and self.model.name not in OBJECTS:
                self._collect(operation.envelope)
        for value in initial:
            self._collect(value)

    def _make_splitter(self) -> re.Pattern[str]:
        """The pattern that splits strings into the pieces that operations wrote or appended.

        If one piece is a prefix of another, that split is ambiguous, and it splits into characters.
        """
        pieces = sorted(self.written_texts)
        if not self.has_sequences:
            pieces = []
        # The pieces are sorted, so if one is a prefix of any other, it is a prefix of the next.
        if any(b.startswith(a) for a, b in pairwise(pieces)):
            self.written_texts = set()
            return re.compile(".", re.DOTALL)
        # Without pieces, `\b\B` never matches.
        return re.compile("|".join(map(re.escape, pieces)) or r"\b\B")

    def _bind_instance(self, name: str | None, members: Members | None) -> Instance:
        """Binds the spec with the history's values as its sorts, and without limits on capacities.

        name: the instance that the user has chosen. Its parameters apply, and its sizes are
        minimums. Without one, the first instance supplies only what neither the history nor a
        default gives.
        """
        model = self.model
        if name is None:
            base = next(iter(model.instances.values()), InstanceDecl("history"))
        elif name in model.instances:
            base = model.instances[name]
        else:
            hint = suggest_name(name, model.instances)
            raise UsageError(f"{model.name} has no instance `{name}`", hint)
        # `declared` has the sizes that the spec itself gives. They count only in the second
        # instantiation, the one with `members`.
        declared = {}
        if members is not None:
            with suppress(BindError):  # the spec may leave all sizes to the history
                declared = sizes_of(model, base, {})
        names = {}
        for sort in model.sorts:
            seen = [x for x in self.ids if members is None or x in members[sort]]
            # A sort cannot be empty, so the declared size also applies if no value was seen.
            least = declared.get(sort, 1) if name or not seen else 0
            names[sort] = self._add_unseen(sort, seen, least)
        sizes = {
            key: size
            for key, size in base.sizes.items()
            if key not in model.sorts and (name or model.params[key].default is None)
        }
        decl = replace(base, sizes=sizes, names=names, bound=None, expect=None)
        model = lower_refinements(model, name, skips_cuts=False)
        unlimited = replace(model, instances={decl.name: decl}, capacities=UNLIMITED_CAPACITIES)
        return bind(unlimited, decl.name, {sort: len(names[sort]) for sort in names})

    def _add_unseen(self, sort: str, seen: list[str], least: int) -> tuple[str, ...]:
        """Returns the names of a sort's elements: those `seen` in the history, and invented ones.

        One is added for each `param` of this sort, since that may be a value that does not occur in
        the history, and more until there are `least`.
        """
        unseen = [
            f"<another {var.name}>"
            for var in self.model.vars.values()
            # A `param` of a sort is kept as a constant variable.
            if var.constant and any(t.name == sort for t in types.sorts_in(var.type))
        ]
        unseen += [f"<{sort}{n + 1}>" for n in range(len(seen) + len(unseen), least)]
        return (*seen, *map(value_text, unseen))

    def _collect(self, value: Any) -> None:
        """Gives identities to a value, its parts, and the pieces that its texts may yield."""
        parts: Iterable[Any] = parts_of(value)
        if type(value) is list and are_scalars(value):
            parts = [value, *filterfalse(self._elements.__contains__, value)]
            self._elements.update(value)
        for x in parts:
            self.ids.setdefault(identity_name(x), len(self.ids))
            # A number may turn out to be a piece of a string.
            if self.has_sequences and is_text(x):
                self.ids.setdefault(identity_name(str(x)), len(self.ids))
            # Only the pattern that splits into characters has this flag.
            if is_text(x) and self._pattern.flags & re.DOTALL:
                for c in str(x):
                    self.ids.setdefault(identity_name(c), len(self.ids))

    def _split_text(self, text: str) -> list[str]:
        """A string as a sequence of written pieces, or as a single piece if that fails."""
        self.texts = True
        if not text or text in self.written_texts:
            return [text] if text else []
        pieces = self._pattern.findall(text)
        return pieces if "".join(pieces) == text else [text]


def is_text(x: Any) -> bool:
    """Can a value be a string? A table does not say whether 12 is one."""
    return type(x) in (str, int, float)


def has_operation(model: Model, f: str) -> bool:
    """Does an object have an operation of this name, or of a synonym?"""
    return not {action_key(a.name) for a in model.actions}.isdisjoint(possible_actions(f))
