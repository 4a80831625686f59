"""Runs the workers of a distributed search as Ray actors, and replaces those that die.

Each worker has one *share*: a hash partition of the states (share.py). `ShareWorker` is the actor,
and `Workers` is the coordinator's handle on all of them (search.py). A worker sends states directly
to the workers that own them. These receive them on separate threads, since they are busy with the
same phase. The search goes by *levels*, the states at one depth. For each, the coordinator calls a
few *phases* on all shares, and waits for them. A `step` here is one such call, not one of the spec.

A share keeps its checkpoints in a temporary folder on its machine. If a worker dies, a new one
opens that folder or, if it is gone, the copy that `--save` has made (copies.py). All others roll
back to the same level. Packets of states from before that may still be under way, so each packet
carries an *epoch*, the number of the attempt, and those of earlier epochs are dropped.
"""

from __future__ import annotations

import pickle
from collections import deque
from collections.abc import Callable
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from importlib import import_module
from pathlib import Path
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.searching.checkpoint import CheckpointError, SearchFolder
from spectrace.core.engines.native.searching.levels import DiskLevels
from spectrace.core.engines.native.searching.memory import choose_budget
from spectrace.core.engines.native.searching.temporary import make_temporary_folder
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.system.memory import available_memory
from spectrace.distributed.cluster import READY_SECONDS, RayCluster, WorkerPlacement
from spectrace.distributed.copies import SORTED_FILES, ShareCopy, repartition
from spectrace.distributed.search import ShareLost, StatesLost
from spectrace.distributed.serialization import deserialize, serialize
from spectrace.distributed.share import Packet, Send, Share, reopen_levels

# the least memory that a worker gets, in bytes, if no limit is given
MIN_MEMORY = 256 << 20
MAX_IN_FLIGHT = 8  # most packets that a worker may have in flight
POLL_SECONDS = 0.2  # between polls of a running step
CLEANUP_SECONDS = 10.0  # timeout for the workers' clean-up
SAVE_HINT = "--save FOLDER, on a disk that all machines share, keeps copies"
ATTEMPTS = 3  # how often replacing a dead worker is tried
# concurrency groups for calls that must not wait for the running step
POST = "post"  # calls from other workers
WATCH = "watch"  # the coordinator's `load` and `halt`


@dataclass(frozen=True)
class WorkerTask:
    """The configuration of the workers."""

    instance: bytes
    """What the worker needs to make its share, pickled."""
    owners: int
    """The number of shares."""
    name: str
    """The name of the spec."""
    max_memory: int | None
    copies: Path | None
    """The shared folder for copies of checkpoints."""


class ShareExploration(Exploration):
    """An exploration whose states are one share."""

    @property
    def layout_hash(self) -> str:
        """A hash of the state layout."""
        return self._hash_layout()

    def share(self, folder: SearchFolder, levels: int, worker: SpecWorker, send: Send) -> Share:
        """Opens the share with the first `levels` levels in the folder.

        Raises CheckpointError, OSError.
        """
        words = self.compiled.layout.words
        if levels:
            stored = reopen_levels(folder, words, self.layout_hash, levels)
        else:
            stored = DiskLevels(folder, words, self.layout_hash)
        task = worker.task
        self.search = search = Share(
            self._make_kernel(),
            worker.threads,
            worker.memory,
            stored,
            worker.me,
            task.owners,
            worker.seed_row,
            send,
            self._plan_upgrade(),
        )
        return search


class ShareWorker:
    """The actor that runs share `me`. A subclass makes the share in `_open_share`.

    Ray runs `step` calls one at a time. Calls in the groups POST and WATCH run beside them.
    """

    copied_files: tuple[str, ...] = SORTED_FILES

    def __init__(self, task: WorkerTask, me: int, place: WorkerPlacement) -> None:
        self.task = task
        self.me = me
        self.threads = place.threads
        # What Ray's object store leaves is divided among the workers on this machine.
        free = available_memory() - place.store
        self.memory = task.max_memory or max(MIN_MEMORY, choose_budget(free // place.sharing))
        self.share: Share | None = None
        self.folder: SearchFolder | None = None
        self.copy: ShareCopy | None = None
        self.cleanup = ExitStack()
        self.peers: list[Any] = []
        self.epoch = 0
        self.sent: deque[Any] = deque()  # Ray's references for the packets in flight

    @property
    def ray(self) -> Any:
        return import_module("ray")

    @with_deep_stack
    def open(self, path: str | None, levels: int, old_owners: int) -> str:
        """Opens the share with its first `levels` levels, and returns the path of its folder.

        There are four cases:

        - A new search has no `path` and no levels, and gets an empty temporary folder.
        - A worker that has survived rolls back in the folder that it has.
        - A replacement on the same machine takes over the dead worker's folder at `path`.
        - A replacement that finds no folder, or a worker of a resumed search, reads the levels from
          the copies that `old_owners` shares have saved.

        Raises CheckpointError, OSError.
        """
        task = self.task
        exists = path is not None and Path(path).exists()
        self.copy = (
            ShareCopy(task.copies, self.me, task.owners, self.copied_files) if task.copies else None
        )
        # A new worker that has to start with levels, but finds no folder, needs the copies.
        is_lost = self.folder is None and levels and not exists
        if is_lost and not self.copy:
            raise CheckpointError(f"there is no folder {path}")
        if self.folder is None:
            if path is not None and exists:
                # The empty arguments are the settings, input hashes and version.
                self.folder = SearchFolder(Path(path), False, {}, {}, "", owns_folder=True)
            else:
                self.folder = make_temporary_folder(task.name, {}, {}, "")
            self.cleanup.callback(self.folder.hold())
        self.share = self._open_share(self.folder, levels, old_owners if is_lost else 0)
        return str(self.folder.path)

    def _open_share(self, folder: SearchFolder, levels: int, old_owners: int) -> Any:
        """Opens this worker's share of the states in `folder`, and returns it.

        old_owners: the number of shares that have saved the copies from which the levels must be
        read, or 0 if the levels are in the folder.
        """
        raise NotImplementedError

    def set_peers(self, peers: list[Any], epoch: int) -> None:
        """Sets the peers and starts a new epoch. Packets from earlier epochs are dropped."""
        self.peers = peers
        self.epoch = epoch
        self.sent = deque()

    @with_deep_stack
    def step(self, name: str, *args: Any) -> Any:
        """Calls a method of the share."""
        result = getattr(self.share, name)(*args)
        # All packets must have arrived before the coordinator begins the next phase.
        self._wait(0)
        if name == "save" and self.copy and self.folder:
            self.copy.update(self.folder.path)
        return result

    def _send(self, owner: int, packet: Packet) -> None:
        if owner == self.me:
            self.receive(packet, self.epoch)
            return
        self.sent.append(
            self.peers[owner].receive.options(concurrency_group=POST).remote(packet, self.epoch)
        )
        self._wait(MAX_IN_FLIGHT)

    def _wait(self, max_packets: int) -> None:
        """Waits until at most `max_packets` packets are in flight. Thread-safe."""
        while len(self.sent) > max_packets:
            with suppress(IndexError):  # another thread has taken the last one
                self.ray.get(self.sent.popleft())

    def receive(self, packet: Packet, epoch: int) -> None:
        assert self.share
        if epoch == self.epoch:
            self.share.receive(packet)

    def load(self) -> Any:
        """Returns the share's progress and resource usage, or None before it is open."""
        return self.share.load() if self.share else None

    def halt(self) -> None:
        """Ends the step that is running."""
        if self.share:
            self.share.halt()

    def end(self) -> None:
        """Closes the share and removes its folder."""
        if self.share:
            self.share.close()
        if self.folder:
            self.folder.remove()
        self.cleanup.close()


class SpecWorker(ShareWorker):
    """The worker for a `.spec` file."""

    @with_deep_stack
    def __init__(self, task: WorkerTask, me: int, place: WorkerPlacement) -> None:
        super().__init__(task, me, place)
        instance, symmetry, deadlock, self.seed_row = pickle.loads(task.instance)
        self.exploration = ShareExploration(deserialize(instance), symmetry, deadlock)

    @staticmethod
    def pack(exploration: Exploration, seed_row: Rows) -> bytes:
        """Pickles what a worker needs to make its share, for `WorkerTask.instance`.

        seed_row: any state that was found already; see `Share`.
        """
        instance = serialize(exploration.instance)
        return pickle.dumps((instance, exploration.symmetry, exploration.deadlock, seed_row))

    def _open_share(self, folder: SearchFolder, levels: int, old_owners: int) -> Share:
        if self.share:
            self.share.close()
        task = self.task
        layout = self.exploration.compiled.layout.words, self.exploration.layout_hash
        # With as many shares as before, this share's own copy has its states. With another number,
        # it picks them from all copies.
        if self.copy and old_owners == task.owners:
            self.copy.verify(*layout, levels)
            self.copy.fetch(folder.path)
        elif task.copies and old_owners:
            share = self.exploration.share(folder, 0, self, self._send)
            owned = repartition(task.copies, old_owners, *layout, levels, self.me, task.owners)
            if stopped := share.take(owned):
                raise CheckpointError(f"the levels in {task.copies} could not be read: {stopped}")
            return share
        return self.exploration.share(folder, levels, self, self._send)

    @with_deep_stack
    def ask(self, method: str, *args: Any) -> Any:
        """Calls a method of the exploration."""
        return getattr(self.exploration, method)(*args)


@dataclass
class Workers:
    """All workers of a search, as `search.Shares`."""

    cluster: RayCluster
    task: WorkerTask
    levels: int = 0  # levels to resume from, in copies saved by `old_owners` shares
    old_owners: int = 0
    worker_class: type[ShareWorker] = SpecWorker
    # For each share: its actor, and the path of its folder on that machine.
    actors: list[Any] = field(default_factory=list)
    paths: list[str] = field(default_factory=list)
    epochs: int = 0

    def __post_init__(self) -> None:
        self.actors = [
            self._start_actor(me, place.threads) for me, place in enumerate(self.cluster.places)
        ]
        self._check_started()
        self.paths = self._gather(
            [actor.open.remote(None, self.levels, self.old_owners) for actor in self.actors]
        )
        self._start_epoch()

    @property
    def count(self) -> int:
        return len(self.cluster.places)

    def _start_actor(self, me: int, cores: int) -> Any:
        """Starts worker `me` on its machine, or elsewhere if that machine is lost."""
        place = self.cluster.places[me]
        settings = {"num_cpus": cores, "max_restarts": 0, "concurrency_groups": {POST: 4, WATCH: 1}}
        make_remote = self.cluster.ray.remote(**settings, **self.cluster.at(place, soft=True))
        actor_class = make_remote(self.worker_class)
        return actor_class.remote(self.task, me, place)

    def _check_started(self) -> None:
        """Raises UsageError if a machine is busy with other work."""
        ray = self.cluster.ray
        calls = {actor.load.remote(): n for n, actor in enumerate(self.actors)}
        _, waiting = ray.wait(list(calls), num_returns=len(calls), timeout=READY_SECONDS)
        if waiting:
            name = self.cluster.places[calls[waiting[0]]].name
            raise UsageError(
                f"{name} has not started a worker within a minute",
                "`ray status` shows what uses its processors",
            )

    def _start_epoch(self) -> None:
        self.epochs += 1
        self._gather([actor.set_peers.remote(self.actors, self.epochs) for actor in self.actors])

    def _gather(self, calls: list[Any], meanwhile: Callable[[], None] | None = None) -> list[Any]:
        """Waits for the results of remote calls. Raises ShareLost as soon as a worker has died.

        An exception in a worker is raised here as itself. `meanwhile` is called between polls.
        """
        ray = self.cluster.ray
        waiting = list(calls)
        try:
            while waiting:
                done, waiting = ray.wait(waiting, num_returns=len(waiting), timeout=POLL_SECONDS)
                ray.get(done)
                if waiting and meanwhile:
                    meanwhile()
            return list(ray.get(calls))
        except ray.exceptions.RayTaskError as error:
            if isinstance(error.cause, _loss_errors(ray)):  # a worker has sent to a dead peer
                raise ShareLost from None
            raise error.cause from None
        except _loss_errors(ray):
            raise ShareLost from None

    def all(self, step: str, *args: Any, meanwhile: Callable[[], None] | None = None) -> list[Any]:
        """Calls the method `step` of every share, and returns the results in the order of the
        shares."""
        # Progress is asked for while a phase runs, so that call must not queue behind it.
        if step == "load":
            return self._gather(
                [actor.load.options(concurrency_group=WATCH).remote() for actor in self.actors]
            )
        return self._gather([actor.step.remote(step, *args) for actor in self.actors], meanwhile)

    def one(self, owner: int, step: str, *args: Any) -> Any:
        return self._gather([self.actors[owner].step.remote(step, *args)])[0]

    def ask(self, method: str, *args: Any) -> list[Any]:
        """Calls a method of each worker's exploration, and returns the results."""
        return self._gather([actor.ask.remote(method, *args) for actor in self.actors])

    def restore(self, levels: int) -> None:
        """Replaces dead workers, and rolls all back to their first `levels` levels.

        Raises StatesLost if a folder is gone.
        """
        for actor in self.actors:
            actor.halt.options(concurrency_group=WATCH).remote()
        for me, path in enumerate(self.paths):
            self.paths[me] = self._reopen(me, path, levels)
        self._start_epoch()

    def _reopen(self, me: int, path: str, levels: int) -> str:
        """Rolls worker `me` back, after replacing it if it is dead. Returns its folder's path."""
        name = self.cluster.places[me].name
        for _ in range(ATTEMPTS):
            try:
                call = self.actors[me].open.remote(path, levels, self.count)
                return str(self._gather([call])[0])
            except ShareLost:
                self.cluster.ray.kill(self.actors[me])
                # The replacement reserves 0 processors, as it may have to run on a machine where
                # another worker has them all.
                self.actors[me] = self._start_actor(me, 0)
            except (CheckpointError, OSError) as error:
                raise StatesLost(
                    f"the states that {name} had are lost: {error}", SAVE_HINT
                ) from None
        raise StatesLost(f"every replacement for the worker on {name} has died")

    def close(self) -> None:
        ray = self.cluster.ray
        for actor in self.actors:
            actor.halt.options(concurrency_group=WATCH).remote()
        # an unresponsive worker leaves its folder; the next search on that machine removes it
        with suppress(Exception):
            ray.get([actor.end.remote() for actor in self.actors], timeout=CLEANUP_SECONDS)
        for actor in self.actors:
            ray.kill(actor)


def _loss_errors(ray: Any) -> tuple[type[Exception], ...]:
    """What Ray raises when a worker or its machine has ended."""
    return (
        ray.exceptions.RayActorError,
        ray.exceptions.ObjectLostError,
        ray.exceptions.NodeDiedError,
    )
