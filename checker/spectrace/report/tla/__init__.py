"""Exports an instance as a TLA+ module and TLC configuration, ready to run.  TLC finds the same
distinct states, verdict and counterexample length.

Each declared variable becomes a TLA+ variable of the same name, and each action one operator.
Identities become model values, enum members strings, messages pairs of a name and a record, and
bags functions to counts.  Records and sequences map to those of TLA+, whose sequences start at 1.
A spec fault is a step that sets `fault`, which the invariant `NoFault` forbids, so TLC's
counterexample to a fault is one step longer than ours.  `reachable` and scenarios have no
counterpart and are left out.
"""

from spectrace.core.typed.instance import Instance
from spectrace.report.tla.module import Exporter
from spectrace.report.tla.names import RESERVED, identifier, identity_name
from spectrace.report.tla.numbers import ExportError


def export(instance: Instance, symmetry: bool = False, deadlock: bool = True) -> tuple[str, str]:
    """(module, configuration) as text.

    `symmetry`: with TLC's SYMMETRY over the sorts.  Raises ExportError.
    """
    return Exporter(instance, symmetry, deadlock).text()


__all__ = ["RESERVED", "ExportError", "Exporter", "export", "identifier", "identity_name"]
