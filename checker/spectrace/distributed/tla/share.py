"""One machine's part of a distributed TLA+ search: some states of each level, and some keys.

The *key* of a state is the bytes by which it is recognised: those of its VIEW, if there is one. A
state is stored by the *share* (machine) that found it, but its key belongs to the share that the
key's hash selects, its *owner*. The coordinator (search.py) calls three phases for each level, with
a barrier after each:

1. `expand`: each share expands an equal range of the level, in *batches* of states. It writes the
   successors, and their keys by owner, to a scratch file, the *spool*.
2. `exchange`: each owner fetches its keys from all spools, adds them to its `KeySet`, and notes a
   bit for each: was it new? It takes the shares in order, as one machine would meet the keys.
3. `end_level`: each share fetches these bits, stores its new successors, and checks the invariants.

So only keys travel to remove duplicates.

To find a state from its key later, the owner numbers the new keys of each share consecutively, and
that share lists the positions of their states in the same order. If the fifth new key that owner 0
got from share 2 has the state at position 17, then owner 0 has the number `2 << SHARE_SHIFT | 4`
for it, and entry 4 of `_positions[0]` in share 2 is 17.

*Atoms* are strings and numbers, which get ids as they occur. Keys contain these ids, so every share
first adopts those of the coordinator.
"""

from __future__ import annotations

import math
import pickle
import time
from collections.abc import Callable

import numpy as np

from spectrace.core.base.errors import UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.engines.native.kernels import fields as k
from spectrace.core.engines.native.searching.blockfile import AppendFile
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.engines.native.searching.external import LimitReached, catch_limits
from spectrace.core.engines.native.searching.keyset import KeySet
from spectrace.core.engines.native.searching.records import RecordFile, Records
from spectrace.core.engines.native.searching.worker import Cells
from spectrace.core.engines.native.tla.disk import KEY_SHARE, Batch
from spectrace.core.engines.native.tla.machine import Machine, Tuning
from spectrace.core.engines.native.tla.saving import Atoms, adopt_atoms, list_atoms
from spectrace.core.engines.native.tla.serialiser import Serialiser
from spectrace.core.system.clocks import perf_counter
from spectrace.core.system.files import flush
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.distributed.share import LevelFindings, ShareLoad
from spectrace.distributed.tla.expander import Expander
from spectrace.distributed.tla.levels import (
    Ask,
    Counts,
    SharedLevels,
    SharedRecords,
    divide,
)

FETCHED_BYTES = 4 << 20  # about the most bytes of keys that one call of `read_keys` returns
SHARE_SHIFT = 44  # the number of a key is (share with its state << SHARE_SHIFT | serial number)


def find_owners(keys: Records, owners: int) -> Cells:
    """Returns the share that owns each key, by bits of the hash that `KeySet` does not use."""
    return (keys.hashes >> 13 & 0xFFFF) % owners


def reject_data(model: Model) -> None:
    """Raises UsageError if the spec has read outside data, which may differ between machines."""
    if name := next(iter(model.data_hashes), None):
        raise UsageError(
            f"--ray: the spec reads {name}, which may differ between the machines",
            "make it a constant, which -D NAME=VALUE sets",
        )


class TlaShare:
    """Share `me` out of `owners`.

    ask: calls a method of any share, as `ask(share, method, *arguments)`.

    The `counts` that the phases get have, for each level, the number of states in each share
    (levels.py). Their `seconds` are the time that is left.

    A state has a *position* in the file of its share (`_states`), and an *id* among all states, by
    which `SharedRecords` reads it from any share. `Records` is a list of byte strings, and `Cells`
    an array of integers. The `Expander` runs the compiled model on a range of states, and passes
    each resulting batch to `_take`. `list_keys` must be the first phase that is called.
    """

    def __init__(
        self,
        model: Model,
        folder: SearchFolder,
        threads: int,
        memory: int,
        me: int,
        owners: int,
        ask: Ask,
    ) -> None:
        self._model = model
        self._folder = folder
        self._threads = threads
        self._memory = memory
        self._me = me
        self._owners = owners
        self._ask = ask
        self._cpu = time.process_time()
        self._states = RecordFile.reopen(folder)
        self._spool = self._open_scratch()
        # for each owner, the positions in `_states` by the serial numbers of their keys
        self._positions = [self._open_scratch() for _ in range(owners)]
        self._keys = KeySet(folder, int(KEY_SHARE * memory), 0)
        self._expander: Expander | None = None
        self._end = math.inf
        self._begin_level()

    def _open_scratch(self) -> AppendFile:
        """Opens a file and removes its name, so that all scratch files can use the same one."""
        file = AppendFile(self._folder.path / "received", 0, self._folder.spare)
        file.path.unlink()
        return file

    def _begin_level(self) -> None:
        self._spool.truncate()
        # For each batch, offsets in the spool. With two owners, [a, b, c, d] says that the keys for
        # owner 0 are at a..b, those for owner 1 at b..c, and the successors at c..d.
        self._batches: list[list[int]] = []
        # The transitions, those that a constraint has cut, the states in the middle of composed
        # actions, and then the transitions by action.
        self._counters = np.zeros(3 + len(self._model.actions), np.int64)
        # For each kind of finding (*event*), such as a deadlock, the first state that has it. The
        # kinds are numbered as in kernels/fields.py; `k.PREDICATES` is a violated invariant.
        self._events: dict[int, int] = {}
        self._unexpanded = 0

    def _prepare(self, atoms: Atoms) -> Expander:
        """Returns an expander whose code uses the coordinator's ids for the atoms.

        The model is compiled at first, and again if this share has given one of them another id.
        """
        if self._expander and adopt_atoms(self._expander.machine, atoms):
            return self._expander
        if self._expander:
            self._expander.close()
        evaluator = Evaluator(self._model).copy(quiet=True)
        machine = Machine(self._model, evaluator, self._memory // 2, self._threads, Tuning())
        if not adopt_atoms(machine, atoms):
            raise UsageError("--ray: the machines order the strings of the spec differently")
        with evaluator.session():
            machine.compile()
        levels = SharedLevels(Serialiser.of_frozen(self._memory, self._dictionary), self._states)
        self._expander = Expander(machine, self._threads, self._memory, levels, self._take)
        return self._expander

    def _run_within(self, seconds: float | None, work: Callable[[], None]) -> StopCause | None:
        """Runs the work of a phase. Returns the limit that has stopped it, or None if it is
        done."""
        self._end = math.inf if seconds is None else perf_counter() + seconds
        stopped = catch_limits(work)
        reject_data(self._model)
        return stopped

    def _check_time(self) -> None:
        if perf_counter() > self._end:
            raise LimitReached(StopCause.TIME)

    def halt(self) -> None:
        """Ends the running phase; called from another thread."""
        self._end = -math.inf

    # -- the phases. Each returns what stopped it, if anything.

    def list_keys(
        self, counts: Counts, atoms: Atoms, dictionary: tuple[str, int], seconds: float | None
    ) -> StopCause | None:
        """Rolls back to the levels in `counts`, and spools the keys of this share's own states.

        It takes the place of `expand` at the start and after the loss of a machine. The other two
        phases then fill the sets of keys, which no checkpoint has.

        dictionary: the table with which all shares compress values, from `Serialiser.freeze`.
        """
        self._dictionary = dictionary
        self._states.truncate(sum(level[self._me] for level in counts))
        self._keys.remove()
        self._keys = KeySet(self._folder, int(KEY_SHARE * self._memory), len(self._states))
        # For each share, the number for the next new key that comes from it.
        self._numbers = [share << SHARE_SHIFT for share in range(self._owners)]
        for file in self._positions:
            file.truncate()
        self._begin_level()
        expander = self._prepare(atoms)
        expander.forget_successors()
        ids = range(len(self._states))
        return self._run_within(
            seconds, lambda: expander.process("keys", self._states, ids, self._end)
        )

    def expand(self, counts: Counts, atoms: Atoms, seconds: float | None) -> StopCause | None:
        expander = self._prepare(atoms)
        # Batches are left if this phase is repeated, after a conflict between the ids of atoms.
        if self._batches:
            expander.forget_successors()
        self._begin_level()
        # This share expands its equal range of the last level, whichever shares store those states.
        states = SharedRecords(counts, self._ask)
        sizes = divide(sum(counts[-1]), self._owners)
        first = len(states) - sum(sizes[self._me :])
        ids = range(first, first + sizes[self._me])
        self._unexpanded = len(ids)
        return self._run_within(seconds, lambda: expander.process("expand", states, ids, self._end))

    def _take(self, batch: Batch) -> None:
        """Spools a batch of the expander: the keys for each owner, and then the successors."""
        self._check_time()
        self._events = batch.events | self._events
        # A batch of the task "check" has only events.
        if batch.keys is None:
            return
        self._counters += batch.counters
        self._unexpanded = max(0, self._unexpanded - (batch.last - batch.first))
        owners = find_owners(batch.keys, self._owners)
        keys = [batch.keys.select(np.flatnonzero(owners == n)) for n in range(self._owners)]
        parts = map(pickle.dumps, [*keys, (batch.first, owners, batch.successors)])
        starts = [self._spool.append(np.frombuffer(part, np.uint8)) for part in parts]
        self._batches.append([*starts, self._spool.size])

    def exchange(self, seconds: float | None) -> StopCause | None:
        return self._run_within(seconds, self._add_keys)

    def _add_keys(self) -> None:
        # for each share and each of its batches, a bit for each key
        self._new_bits: list[list[bytes]] = [[] for _ in range(self._owners)]
        for share, bits in enumerate(self._new_bits):
            while pieces := self._ask(share, "read_keys", self._me, len(bits)):
                self._check_time()
                for keys in map(pickle.loads, pieces):
                    is_new = self._keys.find(keys) < 0
                    new = keys.select(np.flatnonzero(is_new))
                    # `add` returns None if its table is full, and a merge empties that.
                    while self._keys.add(new, self._numbers[share]) is None:
                        self._keys.merge_if_due(self._check_time)
                    self._keys.merge_if_due(self._check_time)
                    self._numbers[share] += len(new)
                    bits.append(np.packbits(is_new).tobytes())

    def end_level(self, seconds: float | None) -> LevelFindings:
        """Stores and checks the new successors, and returns what the level has found.

        An event, such as a deadlock, comes with the id of the expanded state. A violated invariant
        comes with the position of the new state in this share's file.
        """
        known = len(self._states)
        stopped = self._run_within(seconds, self._store_new)
        transitions, cut = self._counters[:2].tolist()
        events = {index: (state,) for index, state in self._events.items()}
        new = len(self._states) - known
        return LevelFindings(stopped, new, transitions, cut, self._counters[2:], {**events})

    def _store_new(self) -> None:
        known = len(self._states)
        answers = [self._ask(owner, "list_new", self._me) for owner in range(self._owners)]
        for bounds, *new_bits in zip(self._batches, *answers, strict=True):
            self._check_time()
            # The last piece of a batch is what `_take` has spooled after the keys. `owners` has the
            # owner of each key, and `successors` begins with their states and their parents' ids.
            first, owners, successors = pickle.loads(self._spool.read_bytes(*bounds[-2:]).data)
            is_new = np.zeros(len(owners), np.bool_)
            for owner, bits in enumerate(new_bits):
                owned = np.flatnonzero(owners == owner)
                is_new[owned] = np.unpackbits(np.frombuffer(bits, np.uint8), count=len(owned))
            new = np.flatnonzero(is_new)
            # Either way, the states of the new keys lie at consecutive positions from `first` on.
            # After `list_keys` there are no successors, since those states are stored already.
            if successors:
                first = len(self._states)
                self._states.add(successors[0].select(new), successors[1][new])
            for owner, file in enumerate(self._positions):
                file.append(first + np.flatnonzero(owners[new] == owner))
        self._batches = []
        if self._expander and self._model.invariants:
            self._expander.process(
                "check", self._states, range(known, len(self._states)), self._end
            )

    # -- answers to other shares, on threads of their own

    def read(self, first: int, last: int) -> tuple[Records, Cells]:
        return self._states.read(first, last)

    def read_keys(self, owner: int, first_batch: int) -> list[bytes]:
        """Returns the pickled keys for an owner from the next batches; none after the last."""
        pieces = []
        size = 0
        for bounds in self._batches[first_batch:]:
            pieces.append(self._spool.read_bytes(bounds[owner], bounds[owner + 1]).tobytes())
            size += len(pieces[-1])
            if size > FETCHED_BYTES:
                break
        return pieces

    def list_new(self, share: int) -> list[bytes]:
        """Returns, for each batch of a share, a bit for each key owned here: was it new?"""
        return self._new_bits[share]

    # -- answers to the coordinator

    def add(self, states: Records, parents: Cells) -> None:
        self._states.add(states, parents)

    def find(self, keys: Records) -> Cells:
        """Returns the number of each of these keys, which this share owns; -1 for an unknown
        one."""
        return self._keys.find(keys)

    def find_position(self, owner: int, serial: int) -> int:
        """Returns the position of the state whose key has this serial number at its owner."""
        return int(self._positions[owner].read_bytes(8 * serial, 8 * serial + 8).view(np.int64)[0])

    def list_atoms(self) -> Atoms:
        assert self._expander
        return list_atoms(self._expander.machine)

    def list_lost_updates(self) -> list[str]:
        return [update.name for update in self._model.lost_updates.list_lost()]

    def pending_events(self) -> LevelFindings:
        """Returns the events of a level that a limit interrupted.

        Violated invariants are left out, since they are in new states, which have no ids yet.
        """
        events = self._events.items()
        return LevelFindings(events={i: (state,) for i, state in events if i != k.PREDICATES})

    def save(self) -> None:
        flush(self._states.data.descriptor)
        flush(self._states.links.descriptor)

    def load(self) -> ShareLoad:
        """Returns the share's progress and resource usage. Thread-safe."""
        memory = self._keys.used_bytes
        if expander := self._expander:
            memory += expander.used_bytes + expander.machine.used_bytes
        disk = sum(file.size for file in (*self._list_files(), *self._keys.files))
        seconds = time.process_time() - self._cpu
        return ShareLoad(self._unexpanded, 0, int(self._counters[0]), memory, disk, seconds)

    def _list_files(self) -> list[AppendFile]:
        return [self._states.data, self._states.links, self._spool, *self._positions]

    def close(self) -> None:
        if self._expander:
            self._expander.close()
        self._keys.remove()
        for file in self._list_files():
            file.close()
