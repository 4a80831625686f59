"""Adds the values of a TLA+ search to its checkpoint, for `--save` and `--resume`.

The general search saves its states, but here these are only *rows* of ids. The ids mean nothing
without the *heap* that has the sets and functions, and the *atoms*: the strings, model values and
big numbers, which get their ids in the order in which they are met.

The file `values` has the bytes of the heap and is append-only. Its valid length, its checksum and
the atoms are a part of checkpoint.json. To resume, the atoms are encoded again in their saved
order, which must give them the same ids, and the heap is read back and indexed. Serialised states
(levels.py) contain their sets and functions, so they need only the atoms.

The checkpoint also has the registers of `TLCSet`, the *partitions* of the variables that are stored
in parts (partition.py), and hashes of the data that the spec has read.
"""

from __future__ import annotations

import json
import zlib
from contextlib import suppress
from dataclasses import dataclass, field, fields
from pathlib import Path
from typing import Any

from spectrace.core.base.data_inputs import find_changed_data
from spectrace.core.base.deadline import MemoryLimitExceeded
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.searching.checkpoint import (
    SERIALISED,
    SHARED,
    UNREADABLE,
    SearchFolder,
)
from spectrace.core.engines.native.searching.checksums import (
    CheckpointError,
    damage_error,
    verify_file,
)
from spectrace.core.engines.native.tla.heap import OPERATORS
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.partition import Partition
from spectrace.core.engines.native.tla.registers import decode_register
from spectrace.core.system.files import flush
from spectrace.core.tla.semantics.values import Boolean, ModelValue, Value

FILE = "values"
WITHOUT_HEAP = (SERIALISED, SHARED)  # the formats of checkpoints whose states are serialised

Atoms = tuple[list[list[Any]], list[str]]  # [id, value] for each, and all texts in their order


class HeapFile:
    """The saved part of a machine's heap."""

    def __init__(self, machine: Machine) -> None:
        self.machine = machine
        self._size = 0
        self._checksum = 0

    def save(self, folder: SearchFolder) -> dict[str, Any]:
        """Appends the new objects while the search goes on. Returns what `load` needs."""
        heap = self.machine.heap
        new = heap.bytes[h.FIRST_OBJECT + self._size : heap.close_blocks()]
        with (folder.path / FILE).open("r+b" if self._size else "wb") as file:
            file.seek(self._size)
            file.write(new.data)
            file.flush()
            flush(file.fileno())
        self._size += len(new)
        self._checksum = zlib.crc32(new.data, self._checksum)
        return {"bytes": self._size, "checksum": self._checksum}

    def load(self, folder: SearchFolder, saved: dict[str, Any]) -> None:
        """Fills an empty heap. Raises CheckpointError, MemoryLimitExceeded, OSError."""
        heap = self.machine.heap
        path = folder.path / FILE
        self._size = saved["bytes"]
        self._checksum = verify_file(path, self._size, saved["checksum"])
        end = h.FIRST_OBJECT + self._size
        heap.make_room(2 * end)  # with its table
        if end > heap.words[h.LIMIT]:
            raise MemoryLimitExceeded
        heap.bytes[h.FIRST_OBJECT : end] = 0  # Windows reads only into pages that were touched
        with path.open("rb") as file:
            file.readinto(heap.bytes[h.FIRST_OBJECT : end].data)
        with self.machine.borrow() as context:
            if not OPERATORS.index_objects(context.address, end):
                if heap.words[h.FULL]:
                    raise MemoryLimitExceeded
                raise damage_error(path, "it does not hold values")


def list_atoms(machine: Machine) -> Atoms:
    """Returns the atoms of a machine in a form that JSON can hold, for `adopt_atoms`."""
    atoms = [
        [atom, value.name if type(value) is ModelValue else value]
        for atom in machine.heap.list_atoms()
        if type(value := machine.heap.decode(atom)) is not Boolean
    ]
    return atoms, machine.fallback.evaluator.order.list_texts()


def list_registers(machine: Machine) -> list[tuple[Value, int]]:
    """The key of each register that a search may set, and the word of its value."""
    bank = machine.bank if machine.sets_registers else None
    pairs = [(key, bank.words[bank.locate(key)]) for key in bank] if bank else []
    return [pair for pair in pairs if pair[1]]  # the search may just have undone a write


def adopt_atoms(machine: Machine, listed: Atoms) -> bool:
    """Gives ids to the atoms of another machine. Returns whether they are the same as there."""
    atoms, texts = listed
    for text in texts:  # the evaluator has also ranked strings that never got an id
        machine.fallback.evaluator.order.rank(text)
    ids = [machine.heap.encode_atom(_read_atom(atom, written)) for atom, written in atoms]
    return ids == [atom for atom, _ in atoms]


def _upgrade(values: dict[str, Any]) -> dict[str, Any]:
    """Gives what any release has saved the keys that `FolderWithHeap.write` writes.

    `has_unrecorded_data` says that the hashes of the data that the spec has read are missing.
    """
    return {
        "texts": [],
        "registers": [],
        "initial": None,
        "forms": h.FUNCTIONS_BY_ID if values.get("by_id", 1) else h.LONG_LAST,
        "partitions": [],
        "data": {},
        "lost": [],
        **values,
        "has_unrecorded_data": "data" not in values,
    }


def _peek(file: Path) -> dict[str, Any]:
    return _upgrade(json.loads(file.read_bytes())["search"][FILE])


def read_released_texts(path: Path) -> list[str] | None:
    """Returns the strings, in their order, of a checkpoint without hashes of data; else None."""
    with suppress(*UNREADABLE, AttributeError):
        values = _peek(path / "checkpoint.json")
        if values["has_unrecorded_data"]:
            return list(map(str, values["texts"]))
    return None


def read_partitions(folder: SearchFolder, variables: int) -> list[Partition]:
    """The partitions of a saved search.

    If they are damaged, `read` finds that the layout has changed.
    """
    with suppress(*UNREADABLE, AttributeError):
        partitions = list(map(Partition.from_json, _peek(folder.file)["partitions"]))
        return [own for own in partitions if 0 <= own.variable < variables and own.pivots]
    return []


def read_forms(folder: SearchFolder) -> int:
    """How a saved search has chosen its canonical states, as a value of `h.FORMS`."""
    with suppress(*UNREADABLE, AttributeError):
        return int(_peek(folder.file)["forms"])
    return h.SETS_LAST


def _read_atom(atom: int, written: Any) -> Value:
    """Returns the value of a saved atom. Only its id tells a model value from a string."""
    return ModelValue(written) if atom & h.CLASS_MASK >= h.MODEL_VALUE else written


@dataclass(frozen=True)
class FolderWithHeap(SearchFolder):
    """A folder whose checkpoints include the heap."""

    heap_file: HeapFile = field(kw_only=True)

    @classmethod
    def of(cls, folder: SearchFolder, machine: Machine) -> FolderWithHeap:
        copied = {entry.name: getattr(folder, entry.name) for entry in fields(SearchFolder)}
        return cls(**copied, heap_file=HeapFile(machine))

    def read(self, layout_hash: str) -> tuple[int, dict[str, Any]] | None:
        saved = super().read(layout_hash)
        if saved:
            values = _upgrade(saved[1].pop(FILE))
            hashes = values["data"]
            if name := find_changed_data(hashes):
                raise CheckpointError(
                    f"{name} has changed since {self.path} was saved",
                    "the spec has read it; restore it, or start the search again in a new folder",
                )
            self.heap_file.machine.model.data_hashes.update(hashes)
            if not adopt_atoms(self.heap_file.machine, (values["atoms"], values["texts"])):
                raise CheckpointError(
                    f"the order of the model's strings has changed since {self.path} was saved",
                    "start the search again in a new folder",
                )
            self.heap_file.machine.initial_generated = values["initial"]
            self.heap_file.machine.model.lost_updates.saved.update(values["lost"])
            if saved[0] not in WITHOUT_HEAP:
                self.heap_file.load(self, values)
            machine = self.heap_file.machine
            for key, value in values["registers"]:
                machine.saved_registers[key] = decode_register(machine.heap, value)
        return saved

    def write(self, version: int, layout_hash: str, search: dict[str, Any]) -> None:
        registers = list_registers(self.heap_file.machine)  # first, so their values are saved
        values = {} if version in WITHOUT_HEAP else self.heap_file.save(self)
        values["registers"] = registers
        values["atoms"], values["texts"] = list_atoms(self.heap_file.machine)
        values["initial"] = self.heap_file.machine.initial_generated
        values["forms"] = self.heap_file.machine.heap.words[h.FORMS]
        values["partitions"] = [own.to_json() for own in self.heap_file.machine.partitions.listed]
        values["data"] = self.heap_file.machine.model.data_hashes.copy()
        values["lost"] = [x.name for x in self.heap_file.machine.model.lost_updates.list_lost()]
        super().write(version, layout_hash, {**search, FILE: values})
