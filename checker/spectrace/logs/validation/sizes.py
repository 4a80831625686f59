"""Reads the sizes of the spec's instance from a log, before the log is validated.

The instance must have all the nodes and numbers that occur in the log. The binding can say where to
find them:

    [sizes]
    Server = { from = "id", also = ["spare"] }    the names in the field `id`, and one more
    MaxTerm = { max = "term", plus = 1 }          the largest `term`, plus 1
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from itertools import chain
from typing import Any, NamedTuple

from spectrace.core.interface.machine import name_of, read_whole_number
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.logs.events.binding import Binding
from spectrace.logs.events.expressions import MISSING, FieldCompiler, key_of
from spectrace.logs.files.lines import Log


class UsedInstance(NamedTuple):
    """What a log was checked against. The values of sizes and parameters are texts."""

    name: str | None  # of the declared instance or the configuration; None for the defaults
    sizes: dict[str, str]
    network: str | None = None
    faults: list[str] | None = None

    def describe(self) -> str:
        implied = "allows loss and duplication" if self.network == "set" else "no faults"
        parts = [
            ", ".join(f"{name} = {truncate(value, 30)}" for name, value in self.sizes.items()),
            self.network and f"network {self.network}",
            self.faults is not None and (", ".join(self.faults) or implied),
        ]
        title = f"instance {self.name}" if self.name else "instance"
        return f"{title}: {'; '.join(str(x) for x in parts if x) or 'no constants'}"


def find_sizes(binding: Binding, logs: list[Log], reader: FieldCompiler) -> dict[str, Any]:
    """Finds the sizes given by `from` and `max`, in one pass through the logs.

    A size with `from` is a list of names, each in the form in which it first occurs.
    """
    wanted: dict[str, tuple[str, list[Any]]] = {}
    for key, v in binding.sizes.items():
        if isinstance(v, dict):
            how = next((k for k in ("from", "max") if k in v), None)
            plus, also = v.get("plus", 0), v.get("also", [])
            is_number = (isinstance(plus, int | float) and abs(plus) < math.inf) or str(
                plus
            ).isdecimal()
            if not is_number or not isinstance(also, list | str):
                raise binding.error(f"for `{key}`, `plus` is a number and `also` a list", key)
            if how is None or set(v) - {how, "plus", "also"}:
                raise binding.error(
                    f"the size of `{key}` is found by `from` or `max` (and `plus` or `also`)", key
                )
            texts = v[how] if isinstance(v[how], list) else [v[how]]
            wanted[key] = how, [reader.read_leniently(t) for t in texts]
    out: dict[str, Any] = {}
    for key, (how, _) in wanted.items():
        also = binding.sizes[key].get("also", [])
        names = [also] if isinstance(also, str) else also
        out[key] = {name_of(x): x for x in names} if how == "from" else 0
    fields = [(key, how, getter) for key, (how, getters) in wanted.items() for getter in getters]
    for line in chain.from_iterable(logs if fields else ()):
        for key, how, getter in fields:
            raw = getter(line.data)
            if raw is MISSING:
                continue
            for x in (raw,) if type(raw) is str or type(raw) is int else _flat(raw):
                if how == "from":
                    out[key].setdefault(x if type(x) is str else name_of(x), x)
                elif (n := x if type(x) is int else read_whole_number(x)) is not None:
                    out[key] = max(n, out[key])
    return {
        k: list(out[k].values()) if how == "from" else out[k] + int(binding.sizes[k].get("plus", 0))
        for k, (how, _) in wanted.items()
    }


def list_derived_sizes(binding: Binding) -> list[str]:
    """The sorts, sets and numbers that are only as large as the log shows."""
    return [name for name, x in binding.sizes.items() if isinstance(x, dict)]


def may_lack_names(binding: Binding, name: str) -> bool:
    """Does a size have only the names in the log, with no word on those that have not logged?"""
    return "from" in binding.sizes[name] and "also" not in binding.sizes[name]


def describe_shrunk(
    sort: str, found: int, declared: int, instance: str, step: str, is_number: bool
) -> NotChecked:
    reason = (
        f"the log names {found} of the {declared} in {instance}, and {step} depends on them all"
    )
    remedy = "list all names in [sizes], or the silent ones in its `also`"
    if found >= declared:
        reason = f"{step} depends on how many there are, and only the {found} in the log are known"
    if is_number:
        reason = f"it is {found} by the log but {declared} in {instance}, and {step} depends on it"
        remedy = "give its real value in [sizes]"
    weight = Weight.GAP if is_number or found < declared else Weight.REMARK
    return NotChecked(
        Unchecked.CONFIGURATION, f"size of {sort}", reason, remedy, weight, Cause.ASSUMED
    )


def suggest_size(name: str, value: str) -> str:
    return (
        f"the range depends on `{name}`, which is {value}: set it with `-D {name}=…`, or in [sizes]"
    )


def _flat(x: Any) -> Iterator[Any]:
    """The scalars in a field, also in nested lists."""
    if isinstance(x, list):
        for y in x:
            yield from _flat(y)
    elif not isinstance(x, dict) and key_of(x) is not MISSING:
        yield x
