"""Exports an instance as a TLA+ module and TLC configuration, ready to run.  TLC finds the same distinct states, verdict and
counterexample length.

Every declared variable is a TLA+ variable of its name; identities are model values, enum members strings, records records, a
message is a pair of its name and a record, sequences are TLA+ sequences (from 1), bags are functions to counts. An action is
one operator. A spec fault is a step that sets `fault`, which the invariant `NoFault` forbids; so TLC's counterexample to a fault
is one step longer than ours. `reachable` and
scenarios have no counterpart and are left out.
"""

from spectrace.checker.core.instance import Instance
from spectrace.checker.report.tla.module import Exporter
from spectrace.checker.report.tla.names import RESERVED, identifier, shown
from spectrace.checker.report.tla.numbers import ExportError


def export(instance: Instance, symmetry: bool = False, deadlock: bool = True) -> tuple[str, str]:
    """(module, configuration) as text.  `symmetry`: with TLC's SYMMETRY over the sorts.  Raises ExportError."""
    return Exporter(instance, symmetry, deadlock).text()


__all__ = ["RESERVED", "ExportError", "Exporter", "export", "identifier", "shown"]
