"""Translates `enabled A(x)` into the guard of the action, as an expression of the model.

This is for proofs for any size. Their encoding does not represent what else disables a process that
may stop or be Byzantine, so `enabled` is refused for those.
"""

from __future__ import annotations

from dataclasses import replace

from spectrace.core.interface.spec import (
    guard_in_model,
    ir,
)
from spectrace.proofs.smt.plan import LAST_CONNECTION
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable
from spectrace.proofs.smt.unbounded.theories.theory import Theory

HINT = "put the guard in a `def` and use it in both the action and the property"


def expand_enabled(theory: Theory, e: ir.Enabled) -> ir.Expr:
    """The condition under which the action is enabled. Raises NotEncodable."""
    if e.process in theory.byzantine.values:
        raise NotEncodable(f"`enabled {e.action}` of a process that may be Byzantine", HINT, e)
    if LAST_CONNECTION in theory.model.params:
        raise NotEncodable(f"`enabled {e.action}` with `network tcp`", HINT, e)
    if e.process in theory.stopping:
        raise NotEncodable(f"`enabled {e.action}`: stopped processes are not encoded", HINT, e)
    model = replace(theory.model, has_channel_ghosts=theory.keeps_order)
    return guard_in_model(model, e, lambda text, node: NotEncodable(text, HINT, node))
