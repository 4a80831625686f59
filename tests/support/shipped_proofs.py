"""The record of the shipped specs that are proved for any size: `specs/proofs.toml`."""

from __future__ import annotations

import tomllib
from dataclasses import dataclass, field

from spectrace.core.base.spec_files import HERE

RECORD = HERE / "specs" / "proofs.toml"


@dataclass(frozen=True)
class ShippedProof:
    """One proof for any size."""

    spec: str
    """The name of the shipped spec."""
    instance: str
    """The instance that gives the bool and enum parameters, and the kinds of faults."""
    properties: list[str]
    """The invariants and step properties that are proved."""
    any: list[str]
    """The sorts and parameters that may have any size or value."""
    cvc5: bool
    """Whether cvc5 confirms every exported obligation."""
    seconds: float
    """Roughly the CPU time of the proof."""
    switches: dict[str, bool | str] = field(default_factory=dict)
    """The bool and enum parameters that differ from those of the instance."""
    find_lemmas: bool = False
    """Whether the proof needs `--find-lemmas`."""
    faults: str = ""
    """Faults that are added to those of the instance, as for `--faults`."""


def shipped_proofs() -> list[ShippedProof]:
    """All entries of the record, in its order."""
    entries = tomllib.loads(RECORD.read_text(encoding="utf-8"))["proof"]
    return [ShippedProof(**entry) for entry in entries]
