"""The weights of actions in random walks."""

from __future__ import annotations

import sys
from collections.abc import Collection, Iterable, Mapping

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError


def validate_weights(spec: str, actions: Collection[str], weights: Mapping[str, float]) -> None:
    """Raises UsageError for an unknown action, or a weight that is negative or infinite."""
    for name, weight in weights.items():
        if name not in actions:
            raise UsageError(
                f"{spec} has no action `{name}`",
                suggest_name(name, actions) or f"it has {', '.join(sorted(actions))}",
            )
        if not 0 <= weight <= sys.float_info.max:
            raise UsageError(
                f"the weight of {name} is {weight!r}",
                "it must be 0 or more; the default is 1",
            )


def parse_weights(items: Iterable[str]) -> dict[str, float]:
    """The values of --weight. Raises UsageError."""
    weights = {}
    for item in items:
        name, _, text = item.rpartition("=")
        try:
            weights[name.strip()] = float(text)
        except ValueError:
            raise UsageError(
                f"--weight {item}: it takes ACTION=W", "for example --weight Timeout=0.1"
            ) from None
    return weights
