"""The values that the keys of a store have before the first operation of a recorded history.

`spectrace linearizable` assumes an empty object, so a read of a value that was there from the start
would be a violation. The user can say `--initial 0` for all keys, `--initial x=0` for one, or
`--any-initial` to let the check choose. MISSING means that no value was given, as opposed to null.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.histories.objects.json_values import NestedKey, canonical, identity_name
from spectrace.logs.events.expressions import MISSING

Json = bool | int | float | str | Sequence[object] | Mapping[object, object]


@dataclass(frozen=True)
class InitialValues:
    """The initial values of the keys."""

    everywhere: Any = MISSING  # the default
    keys: tuple[tuple[Any, Any], ...] = ()  # (key, value) for single keys
    anything: bool = False  # other keys may hold anything

    @staticmethod
    def of_json(x: Json | None, anything: bool = False) -> InitialValues:
        """Reads the argument `initial`: one value for every key, or a dict of values by key.

        The key None stands for all other keys.
        """
        if x is None:
            return InitialValues(anything=anything)
        if not isinstance(x, Mapping):
            return InitialValues(canonical(x), (), anything)
        return InitialValues(
            canonical(x[None]) if None in x else MISSING,
            tuple((k, canonical(v)) for k, v in x.items() if k is not None),
            anything,
        )

    @property
    def given(self) -> bool:
        return self.everywhere is not MISSING or bool(self.keys) or self.anything

    @property
    def values(self) -> tuple[Any, ...]:
        values = tuple(value for _, value in self.keys)
        return values if self.everywhere is MISSING else (*values, self.everywhere)

    @cached_property
    def _by_name(self) -> dict[str, Any]:
        return {identity_name(key): value for key, value in reversed(self.keys)}

    def list_unused(self, keys: Iterable[Any]) -> list[NotChecked]:
        """Returns a warning if a value is given for a key that is not among `keys`."""
        used = {name for key in keys for name in _list_spellings(key)} if self.keys else set()
        unused = ", ".join(name for name in self._by_name if name not in used)
        text = f"--initial: no operation has the key {unused}"
        entry = NotChecked(
            Unchecked.CONFIGURATION,
            "initial",
            text,
            "correct it",
            Weight.REMARK,
            Cause.UNUSED,
            warning=text,
        )
        return [entry] if unused else []

    def of(self, key: Any) -> Any:
        """Returns the initial value of a key, or MISSING.

        On the command line, a key that is a list is given as its text.
        """
        names = _list_spellings(key) if self.keys else ()
        return next((self._by_name[n] for n in names if n in self._by_name), self.everywhere)


def _list_spellings(key: Any) -> Iterable[str]:
    """Returns the names that --initial may use for a key, such as `k` for `[store, k]`."""
    spellings = (key, str(key), key[-1]) if isinstance(key, NestedKey) else (key, str(key))
    return map(identity_name, spellings)
