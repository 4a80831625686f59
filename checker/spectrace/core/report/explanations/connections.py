"""Puts the generated guards of `disconnect` and its handler into words.

They have no source text, so each is known by the first word of the hidden variable that it reads.
"""

from __future__ import annotations

from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.connections import BROKEN, DOWN, NOTICED, USED
from spectrace.core.spec.typed.instance import Transition
from spectrace.core.spec.typed.traversal import reads

OTHER_CONNECTION = "that is not the next connection between these processes"
HANDLER_REASONS = {
    "stopped": "it has stopped",
    DOWN: OTHER_CONNECTION,
    NOTICED: OTHER_CONNECTION,
    BROKEN: "the connection is not broken",
    "network": "it must first receive the rest of that connection's messages",
}
FAULT_REASONS = {
    "disconnects": "the budget of this fault is used up",
    BROKEN: OTHER_CONNECTION,
    USED: "neither end has moved to that connection",
}


def describe_guard(action: Transition, guard: ir.Stmt | None) -> str:
    reasons = FAULT_REASONS if action.kind == "disconnect" else HANDLER_REASONS
    variables = reads(guard.cond) if isinstance(guard, ir.Require) else ()
    first_words = {name.split()[0] for name in variables}
    return next((why for word, why in reasons.items() if word in first_words), OTHER_CONNECTION)
