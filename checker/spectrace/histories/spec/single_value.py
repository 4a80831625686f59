"""Shrinks the search for a linearization if the object holds one value, like a register or a lock.

`spectrace linearizable` searches for an order of a log's operations that a spec of the object
allows. `SingleValue.of` inspects the spec's actions, to see if they only set the value, append to
it, or compare it as a whole with parameters and constants. If so, objects.py uses two reductions:

- `NamedValues`: all values that no operation compares with behave alike, so one state stands for
  them. If 1, 2 and 3 are written and only 3 is read, the states with 1 and 2 are merged.
- `Overwriting`: a value that only one operation writes cannot come back once it is overwritten, so
  it must last until all operations that read it have been called. Time is given as a *level*, the
  number of responses that the search has processed.

The value may be a *text*: a sequence of pieces that grows by appending. A prefix of a text that is
read matters too, as it may still grow into that. A `Call` is an action with the values of its
parameters, among them the result.
"""

from __future__ import annotations

from array import array
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any

from spectrace.core.interface.spec import Instance, Transition, Value, ir, types
from spectrace.histories.objects.spec_calls import Call

OTHER = object()  # any value that no operation names


@dataclass
class SingleValue:
    """The only variable of an object, and what the actions do with it."""

    name: str
    text: bool  # it is a sequence that can grow
    # the values that the spec itself assigns to it or compares it with
    constants: set[Value] = field(default_factory=set)
    # the name of an action → its parameters that become the value or a part of it
    sets: dict[str, set[str]] = field(default_factory=dict)
    reads: set[str] = field(default_factory=set)  # the actions that only return the value

    @staticmethod
    def of(instance: Instance, shown: list[str], longest: int) -> SingleValue | None:
        """Recognises an object that is a single value; returns None for any other.

        shown: the variables that tell its states apart, which are those that are not ghost or
        hidden.
        longest: a bound on the length of any text that the history can build.
        """
        if len(shown) != 1:
            return None
        t = instance.vars[shown[0]].type
        text = isinstance(t, types.Seq) and isinstance(t.elem, types.Sort)
        # A text whose capacity can be reached behaves differently depending on its length.
        if isinstance(t, types.Seq) and not (text and isinstance(t.cap, int) and t.cap >= longest):
            return None
        variable = SingleValue(shown[0], text)
        for action in instance.actions:
            variable.sets[action.name] = set()
            if not all(variable._only_compares(s, action.name, longest) for s in action.body):
                return None
            if _only_returns_value(action):
                variable.reads.add(action.name)
        return variable

    def _only_compares(self, s: ir.Node, action: str, longest: int) -> bool:
        """Does a statement only compare the value, set it or append to it?

        As a side effect, it adds to `constants`, and to `sets` for this action.
        """
        match s:
            # A guard such as `require len(value) + len(x) <= 100` is harmless if the history cannot
            # reach that limit.
            case ir.Require(cond=ir.Apply(op="le", args=(left, ir.Const(value=int(most))))) if (
                self.text and _is_length(left)
            ):
                return most >= longest
            case ir.Require(cond=cond):
                return self._compares(cond)
            case ir.IfStmt(cond=cond, then=then, orelse=orelse):
                return self._compares(cond) and all(
                    self._only_compares(x, action, longest) for x in (*then, *orelse)
                )
            case ir.Assign(var=var, path=(), value=value) if var == self.name:
                return self._record_assignment(
                    value.value if isinstance(value, ir.Fit) else value, action
                )
            # an assignment to another variable, such as a ghost
            case ir.Assign(path=(), value=value):
                return self._compares(value)
        return False

    def _record_assignment(self, e: ir.Expr, action: str) -> bool:
        """Is e, which is assigned to the value, a constant, a parameter x, or the value with x
        appended?

        If so, the constant is added to `constants`, or x to `sets`.
        """
        match e:
            case ir.Const(value=v):
                self.constants.add(v)
                return True
            case (
                ir.Local(name=n)
                | ir.Apply(op="concat", args=(ir.Read(var=self.name), ir.Local(name=n)))
            ):
                self.sets[action].add(ir.base_name(n))
                return True
        return False

    def _compares(self, e: ir.Expr) -> bool:
        """Does an expression use the value only to compare it with parameters and constants?

        Such an expression cannot cause an evaluation error either.
        """
        match e:
            # `value == x` or `value != x`, in either order, for a parameter or constant x
            case ir.Apply(
                op="eq" | "ne",
                args=(ir.Read(var=self.name), ir.Local() | ir.Const() as x)
                | (ir.Local() | ir.Const() as x, ir.Read(var=self.name)),
            ):
                if isinstance(x, ir.Const):
                    self.constants.add(x.value)
                return True
            case ir.Apply(op="eq" | "ne" | "not", args=args):
                return all(map(self._compares, args))
            case ir.If():  # this also represents `and` and `or`
                return all(map(self._compares, (e.cond, e.then, e.orelse)))
            case ir.Read(var=var):
                return var != self.name
        return isinstance(e, ir.Local | ir.Const)


def _only_returns_value(action: Transition) -> bool:
    """Is the action just `require result == value`?"""
    match action.body:
        case (ir.Require(cond=ir.Apply(op="eq", args=args)),) if len(action.params) == 1:
            return {type(arg) for arg in args} == {ir.Local, ir.Read}
    return False


def _is_length(e: ir.Expr) -> bool:
    """Is an expression a sum of lengths?"""
    match e:
        case ir.Apply(op="add", args=args):
            return all(map(_is_length, args))
        case ir.Apply(op="len", args=(ir.Read() | ir.Local(),)):
            return True
    return False


class NamedValues:
    """The values that the spec or the operations name, and all prefixes of named texts.

    overwriting: the names of the actions that set the value without reading it, like a register's
    write. Their parameters do not count, since they are compared with nothing.
    """

    def __init__(self, variable: SingleValue, calls: Iterable[Call], overwriting: set[str]) -> None:
        named = {
            v
            for action, parameters in calls
            if action.name not in overwriting
            for v in parameters.values()
        } | variable.constants
        self.text = variable.text
        self.values: set[Value] = set() if variable.text else named
        self.texts = (
            sorted({_bytes(v) for v in named if isinstance(v, tuple)}) if variable.text else []
        )

    def __contains__(self, value: Value) -> bool:
        if not self.text:
            return value in self.values
        # In sorted order, the texts that have this prefix come right at or after it.
        key = _bytes(value)
        at = bisect_left(self.texts, key)
        return at < len(self.texts) and self.texts[at].startswith(key)


class Overwriting:
    """Says from which level on a value may be overwritten.

    Suppose that only one operation writes 3, and that reads which return 3 are called at the levels
    4 and 9. To overwrite 3 before level 9 would leave the second read without its result.

    since: for each of `calls`, the level at which it is called.
    first: the possible initial values.

    The *origin* of a value identifies the operation that wrote it. For a text it is the first item,
    which appending does not change. Any other value is its own origin.
    """

    def __init__(
        self,
        variable: SingleValue,
        calls: Sequence[Call],
        since: Sequence[int],
        first: Iterable[Value],
    ) -> None:
        self.single_value = variable
        writers = Counter(
            _origin(variable, parameters[n])
            for action, parameters in calls
            for n in variable.sets[action.name]
            if n in parameters
        )
        writers.update(_origin(variable, v) for v in first)
        # The spec may assign a constant any number of times, so that never counts as written once.
        writers.update({_origin(variable, v): 2 for v in variable.constants})
        # For each origin with a single writer: the results of its reads, and the levels of their
        # calls.
        self.reads: dict[Any, list[tuple[Value, int]]] = {}
        for (action, parameters), level in zip(calls, since, strict=True):
            if action.name in variable.reads and parameters:
                (answer,) = parameters.values()
                if writers[root := _origin(variable, answer)] == 1:
                    self.reads.setdefault(root, []).append((answer, level))
        if any(
            n not in parameters for action, parameters in calls for n in variable.sets[action.name]
        ):
            self.reads = {}  # an operation may have written any value

    def earliest(self, value: Value, after: Any) -> int:
        """The first level at which `value` may be replaced by `after`, which may be OTHER."""
        readers = self.reads.get(_origin(self.single_value, value), ())
        return max(
            (level for answer, level in readers if not self._can_lead_to(after, answer)), default=0
        )

    def _can_lead_to(self, value: Any, answer: Value) -> bool:
        """Can the answer still be read after this value, without a new write?"""
        if self.single_value.text and isinstance(value, tuple) and isinstance(answer, tuple):
            return bool(value) and answer[: len(value)] == value
        return bool(value == answer)


def _origin(variable: SingleValue, value: Value) -> Any:
    return value[:1] if variable.text and isinstance(value, tuple) else value


def _bytes(value: Any) -> bytes:
    """A text as bytes, each item in the same width: prefixes of texts are prefixes of bytes."""
    return array("I", [x.index for x in value]).tobytes()
