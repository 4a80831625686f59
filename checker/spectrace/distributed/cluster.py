"""A connection to a Ray cluster: an existing one, or a private one started on this machine.

Ray sends usage reports, and its head node queries cloud metadata services even if reports are off.
The dashboard process does both, so a private cluster is started without that process. It listens
on 127.0.0.1 only.
"""

from __future__ import annotations

import os
import shutil
import socket
import tempfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from importlib import import_module
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.installing import suggest_install
from spectrace.distributed import installed

LOCAL = "local"
LOOPBACK = "127.0.0.1"
MIN_WORKERS = 2  # minimum number of workers in a private cluster
STORE_BYTES = 256 << 20  # bytes in the object store of a private cluster
CONNECT_SECONDS = 10.0  # timeout for connecting to a cluster
READY_SECONDS = 60.0  # timeout for its machines to respond
MAX_FOLDER_BYTES = 39  # Ray adds 64 for its sockets, whose paths have at most 103 on macOS
INSTALL_RAY = suggest_install("ray>=2.61,<2.62")
RAY_MISSING = UsageError("Ray is not installed", INSTALL_RAY)
# the dashboard with its reports, and the autoscaler
DISABLED_METHODS = ("start_api_server", "start_monitor")
_CONNECTION_LOCK = threading.RLock()  # a process has one connection to Ray, so threads take turns


@dataclass(frozen=True)
class WorkerPlacement:
    """Where a worker runs."""

    node: str
    """Ray's id of the machine."""
    name: str
    """Its host name."""
    threads: int
    store: int
    """The bytes of memory that Ray's object store takes there."""
    sharing: int
    """The number of workers on the machine."""


@dataclass(frozen=True)
class RayCluster:
    """An open connection to a cluster.

    ray: the imported module `ray`. places: where each worker runs.
    """

    ray: Any
    places: list[WorkerPlacement]

    @property
    def threads(self) -> int:
        """The processors of all machines."""
        return sum(place.threads for place in self.places)

    def at(self, place: WorkerPlacement, soft: bool = False) -> dict[str, Any]:
        """Ray options that pin a task or actor to a place.

        soft: it may run elsewhere if that machine is lost.
        """
        strategies = import_module("ray.util.scheduling_strategies")
        return {
            "scheduling_strategy": strategies.NodeAffinitySchedulingStrategy(place.node, soft=soft)
        }


@contextmanager
def connect(address: str, workers: int) -> Iterator[RayCluster]:
    """Connects to HOST:PORT, or starts a private cluster for `local`. Raises UsageError.

    workers: the size of a private cluster, which has at least MIN_WORKERS.
    """
    ray = _import_ray(address)
    workers = max(MIN_WORKERS, workers)
    with _CONNECTION_LOCK:
        if ray.is_initialized():  # by the program that calls the library
            yield _check_machines(ray, 0)
            return
        folder = _short_folder() if address == LOCAL else None
        try:
            _start(ray, address, workers, folder)
            yield _check_machines(ray, workers if folder else 0)
        finally:
            ray.shutdown()
            if folder:
                shutil.rmtree(folder, ignore_errors=True)


def _short_folder() -> str:
    """Makes a temporary folder with a path that is short enough for Ray's sockets.

    Raises UsageError.
    """
    for parent in (tempfile.gettempdir(), "/tmp", "/var/tmp"):
        with suppress(OSError):
            folder = tempfile.mkdtemp(prefix="spectrace-ray-", dir=parent)
            if len(os.fsencode(folder)) <= MAX_FOLDER_BYTES:
                return folder
            os.rmdir(folder)
    raise UsageError(
        "Ray needs a temporary folder with a short path",
        "set TMPDIR to a folder of at most 16 characters",
    )


def _start(ray: Any, address: str, workers: int, folder: str | None) -> None:
    """Connects to a cluster, or starts one with its files in a folder. Raises UsageError."""
    quiet = {"logging_level": "CRITICAL", "log_to_driver": False}
    # else Ray reports dead workers on stdout
    setattr(import_module("ray._private.worker"), "print_to_stdstream", _do_nothing)
    try:
        if folder is None:
            ray.init(address, **quiet)
            return
        settings = {
            "num_cpus": workers,
            "num_gpus": 0,
            "include_dashboard": False,
            "object_store_memory": STORE_BYTES,
        }
        with without_reports(import_module("ray._private.node").Node):
            ray.init(LOCAL, _node_ip_address=LOOPBACK, _temp_dir=folder, **settings, **quiet)
    except ConnectionError as error:
        raise UsageError(f"no Ray cluster answers at {address}: {_one_line(error)}") from None
    except RuntimeError as error:
        if "ersion mismatch" not in str(error):
            raise
        raise UsageError(
            f"the cluster at {address} runs other versions: {_one_line(error)}"
        ) from None


def _do_nothing(*_: Any, **__: Any) -> None:
    pass


def _one_line(error: Exception) -> str:
    return " ".join(str(error).split())


def _import_ray(address: str) -> Any:
    """Imports Ray with the settings for this address. Raises UsageError."""
    host, _, port = address.rpartition(":")
    if address != LOCAL and (not host or not port.isdigit() or "/" in host):
        raise UsageError(
            f"{address!r} is not the address of a Ray cluster", "it is HOST:PORT, or `local`"
        )
    os.environ["RAY_USAGE_STATS_ENABLED"] = "0"
    # else Ray looks for an address that others can reach
    if address == LOCAL or host in (LOOPBACK, "localhost"):
        os.environ["RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER"] = "0"
    if address != LOCAL:
        try:
            socket.create_connection((host.strip("[]"), int(port)), CONNECT_SECONDS).close()
        except (OSError, OverflowError) as error:
            raise UsageError(
                f"nothing answers at {address}: {error}",
                "`spectrace docs long-runs#several-machines` says how to start a cluster",
            ) from None
    try:
        return import_module("ray")
    except ImportError:
        raise RAY_MISSING from None


@contextmanager
def without_reports(node: Any) -> Iterator[None]:
    """A context in which Ray starts no dashboard and no autoscaler. `node` is Ray's class `Node`.

    Raises UsageError if that cannot be prevented in this version of Ray.
    """
    originals = {name: getattr(node, name, None) for name in DISABLED_METHODS}
    if not all(originals.values()):
        raise UsageError(
            "this version of Ray cannot be started without its usage reports",
            INSTALL_RAY,
        )
    for name in DISABLED_METHODS:
        setattr(node, name, _do_nothing)
    try:
        yield
    finally:
        for name, method in originals.items():
            setattr(node, name, method)


def _check_machines(ray: Any, workers: int) -> RayCluster:
    """Places the workers, and checks that all machines have this version of spectrace.

    workers: the size of a private cluster; 0 for any other, which gets one worker per machine.
    Raises UsageError.
    """
    nodes = [node for node in ray.nodes() if node["Alive"] and node["Resources"].get("CPU", 0) >= 1]
    if not nodes:
        raise UsageError(
            "the cluster has no machine with a free processor", "`ray status` lists its resources"
        )
    places = []
    for node in nodes:
        resources = node["Resources"]
        host = node["NodeManagerHostname"] or node["NodeManagerAddress"]
        store = int(resources.get("object_store_memory", 0))
        if workers:
            places += [WorkerPlacement(node["NodeID"], host, 1, store, workers)] * workers
        else:
            places.append(WorkerPlacement(node["NodeID"], host, int(resources["CPU"]), store, 1))
    cluster = RayCluster(ray, places)
    import_module("ray.cloudpickle").register_pickle_by_value(installed)
    ask = ray.remote(installed.installed_version)
    answers = {place: ask.options(num_cpus=0, **cluster.at(place)).remote() for place in places}
    own_version = installed.installed_version()
    for place, answer in answers.items():
        try:
            version = ray.get(answer, timeout=READY_SECONDS)
        except ray.exceptions.GetTimeoutError:
            raise UsageError(
                f"{place.name} does not answer", "`ray status` shows its state"
            ) from None
        if version != own_version:
            installed_text = f"spectrace {version[0]}" if version[0] else "no spectrace"
            installed_text += " with other code" if version[0] == own_version[0] else ""
            raise UsageError(
                f"{place.name} has {installed_text}, and this machine has {own_version[0]}",
                "all need the same version",
            )
    return cluster
