"""Exports an instance as a TLA+ module with a configuration for TLC.

TLC finds the same distinct states, verdict and counterexample length.

Each variable becomes a TLA+ variable of the same name, and each action one operator. Identities
become model values, enum members strings, messages pairs of a name and a record, and bags functions
to counts. Records and sequences become those of TLA+, whose sequences start at 1.

An evaluation error is a step that sets `fault`, which the invariant `NoFault` forbids. So TLC's
counterexample for it is one step longer than ours. `reachable` and `recoverable` properties and
scenarios have no counterpart and are omitted.
"""

from spectrace.core.report.export.module import Exporter
from spectrace.core.report.export.names import RESERVED, identifier, identity_name
from spectrace.core.report.export.numbers import ExportError
from spectrace.core.spec.typed.instance import Instance


def export(instance: Instance, symmetry: bool = False, deadlock: bool = True) -> tuple[str, str]:
    """Returns the module and the configuration; see `Exporter`. Raises ExportError."""
    return Exporter(instance, symmetry, deadlock).text()


__all__ = ["RESERVED", "ExportError", "Exporter", "export", "identifier", "identity_name"]
