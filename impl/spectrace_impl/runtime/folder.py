"""The folder of a real cluster.

`cluster.json` holds the spec, its text and sizes, and the endpoint of each node. A folder keeps the
text of a shipped spec, even if a later version of spectrace ships another one. A user's own spec
file is read again at each start.

Invariant: a start that fails leaves the folder as it was.
"""

from __future__ import annotations

import contextlib
import socket
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.commands import parse_definitions, validate_sizes
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import NestingError, limit_json, replace_file
from spectrace.core.interface.loading import load
from spectrace.core.interface.runtime import lock_file
from spectrace.core.interface.spec import Model
from spectrace_impl.records.versions import (
    FORMAT,
    check_format,
    is_shipped,
    load_stored_model,
    sizes_from_json,
    sizes_to_json,
    text_of,
)
from spectrace_impl.runtime.plan import ClusterPlan, make_plan, plan_for
from spectrace_impl.runtime.records.journal import RECORD_BYTES
from spectrace_impl.runtime.run_file import protocol_for, read_run_file

Endpoint = tuple[str, int]
HINT = "give an empty folder with --data"


@dataclass
class ClusterConfig:
    """The content of `cluster.json`."""

    spec: str
    instance: str | None
    define: list[str]
    nodes: int | None
    endpoints: dict[str, Endpoint]
    # Whether the nodes keep records.
    record: bool = True
    # Whether each recorded step has all variables.
    whole: bool = False
    # Format 0 has neither `text` nor `sizes`.
    format: int = 0
    text: str | None = None
    sizes: dict[str, Any] | None = None
    # The size limit of each record in bytes.
    most: int = RECORD_BYTES
    run_file: str | None = None  # the text of NAME.run.toml
    # The nodes that accept commands and those that execute them, if they differ.
    roles: tuple[list[str], list[str]] | None = None


def read_config(folder: Path) -> ClusterConfig | None:
    """The cluster of a folder; None if it has none. Raises UsageError."""
    file = folder / "cluster.json"
    try:
        data = file.read_bytes()
    except FileNotFoundError:
        return None
    except OSError as why:
        raise UsageError(f"{file} cannot be read: {(why.strerror or str(why)).lower()}") from None
    # format 0 left an empty file when the disk was full; the files of the nodes are valid
    if not data:
        return None
    try:
        check_format(msgspec.json.decode(limit_json(data)), str(folder))
        return msgspec.json.decode(data, type=ClusterConfig)
    except (msgspec.DecodeError, UnicodeDecodeError, NestingError) as why:
        raise UsageError(f"{file} cannot be read: {why}", HINT) from None


def load_cluster_model(cluster: ClusterConfig) -> Model:
    """The spec of a cluster, with the text in its folder."""
    if cluster.text is None:
        return load(cluster.spec)
    return load_stored_model(Path(cluster.spec).stem, cluster.text, "the cluster")


def load_cluster_plan(cluster: ClusterConfig) -> ClusterPlan:
    """The plan of a cluster, with the text and the sizes in its folder."""
    model = load_cluster_model(cluster)
    if cluster.text is None or cluster.sizes is None:
        sizes = validate_sizes(model, parse_definitions(cluster.define))
        return make_plan(model, cluster.instance, cluster.nodes, sizes)
    return plan_for(
        model,
        protocol_for(model, cluster.run_file),
        cluster.instance,
        sizes_from_json(model, cluster.sizes),
    )


def prepare_folder(plan: ClusterPlan, folder: Path, cluster: ClusterConfig) -> ClusterConfig:
    """Writes `cluster.json`. Raises UsageError.

    If the folder already has this cluster, its endpoints and the text of a shipped spec are kept.
    """
    folder.mkdir(parents=True, exist_ok=True)
    old = read_config(folder)
    model = plan.nodes.instance.model
    cluster = replace(
        cluster, format=FORMAT, text=model.source.packed, sizes=sizes_to_json(plan.nodes.instance)
    )
    cluster.run_file = read_run_file(model)
    if (service := plan.protocol.service) and service.replica:
        processes = {name: plan.process(a) for name, a in plan.addresses.items()}
        cluster.roles = (
            [name for name, p in processes.items() if service.accepts(p)],
            [name for name, p in processes.items() if service.executes(p)],
        )
    if old:
        if any(
            getattr(old, n) != getattr(cluster, n) for n in ("spec", "instance", "define", "nodes")
        ):
            raise UsageError(f"{folder} belongs to another cluster", HINT)
        cluster.endpoints = old.endpoints
        text = text_of(model.name, msgspec.to_builtins(old)) if is_shipped(model) else None
        if text is not None:
            cluster.text = text
        if cluster.text == old.text:
            cluster.sizes = old.sizes
        elif cluster.text != model.source.packed:
            # format 0: the sizes have to be computed from the old text
            cluster.sizes = None
            cluster.sizes = sizes_to_json(load_cluster_plan(cluster).nodes.instance)
    else:
        ports = find_free_ports(len(plan.addresses))
        cluster.endpoints = {
            a: ("127.0.0.1", p) for a, p in zip(plan.addresses, ports, strict=True)
        }
    try:
        replace_file(folder / "cluster.json", msgspec.json.encode(cluster))
    except OSError as why:
        raise UsageError(
            f"cannot write into {folder}: {(why.strerror or str(why)).lower()}"
        ) from None
    return cluster


def find_free_ports(n: int) -> list[int]:
    """Local ports that are free now."""
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(socket.socket()) for _ in range(n)]
        for s in sockets:
            s.bind(("127.0.0.1", 0))
        return [int(s.getsockname()[1]) for s in sockets]


@contextlib.contextmanager
def lock_folder(folder: Path) -> Iterator[None]:
    """Holds the lock of a folder: only one cluster may use it at a time. Raises UsageError."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
        file = (folder / "lock").open("ab")
    except OSError as why:
        raise UsageError(
            f"cannot write into {folder}: {(why.strerror or str(why)).lower()}"
        ) from None
    with file:
        try:
            lock_file(file.fileno(), wait=False)
        except OSError:
            raise UsageError(
                f"the cluster of {folder} is already running", "give another folder with --data"
            ) from None
        yield
