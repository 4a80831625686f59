"""Numbers the `if` statements of a spec, so that compiled actions can report their branches.

Coverage reports use this to list the branches that a test or a log never exercised. A set of
branches is an integer with two bits for each condition in the source. An `if` in a definition is
one condition, however many actions call it.
"""

from __future__ import annotations

from spectrace.core.base.source import Span
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.traversal import statements

WRITTEN_KINDS = ("action", "handler")  # others, such as crashes, are generated


def number_branches(instance: Instance) -> dict[Span, tuple[int, int]]:
    """For each condition, the bits that mean that it was true and that it was false."""
    bits: dict[Span, tuple[int, int]] = {}
    for action in instance.actions:
        if action.kind not in WRITTEN_KINDS:
            continue
        for s in statements(action.body):
            if isinstance(s, ir.IfStmt) and s.span and not s.span.empty and s.span not in bits:
                true_bit = 1 << (2 * len(bits))
                bits[s.span] = (true_bit, true_bit << 1)
    return bits
