"""Creates and reads the folder of a real cluster, as in `spectrace run SPEC --data DIR`.

Nodes and clients learn all about their cluster from `cluster.json` in it: the spec, its text and
sizes, and the endpoint (host and port) of each node. For several machines, the folder is written
once and copied to each. membership.py describes the files that admit nodes and clients.

The nodes keep their databases there too, so a later start must be of the same cluster (`IDENTITY`).
A folder keeps the text of a *shipped* spec, one that comes with spectrace, even if a later version
ships another text. A user's own spec file is read again at each start.

The *run file*, `NAME.run.toml` beside a spec, has its settings for running, and is stored too.
`format` says which layout a folder has, and a start upgrades it under the folder's lock. A folder
is a *copy* if nodes had run in it before it was copied, and none has since.

Invariant: a start that fails leaves the folder as it was.
"""

from __future__ import annotations

import contextlib
import hashlib
import re
import socket
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.commands import parse_definitions, validate_sizes
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import (
    NestingError,
    exists,
    limit_json,
    read_toml,
    replace_file,
    spec_files,
)
from spectrace.core.interface.loading import load
from spectrace.core.interface.runtime import lock_file, locking_folder
from spectrace.core.interface.spec import Model, NetworkKind
from spectrace_impl.records.versions import (
    FOLDER_FORMAT,
    TCP_FOLDER_FORMAT,
    check_format,
    is_shipped,
    load_stored_model,
    sizes_from_json,
    sizes_to_json,
    text_of,
)
from spectrace_impl.runtime.membership import (
    Endpoint,
    is_copy,
    is_local,
    write_certificate,
    write_secret,
)
from spectrace_impl.runtime.plan import ClusterPlan, make_plan, plan_for
from spectrace_impl.runtime.protocol import Protocol
from spectrace_impl.runtime.records.journal import RECORD_BYTES
from spectrace_impl.runtime.run_file import protocol_for
from spectrace_impl.settings import read_run_file

HINT = "give an empty folder with --data"
# The keys of a folder that cannot change, and how the user gives them.
IDENTITY = {"spec": "the spec", "instance": "--instance", "define": "-D", "nodes": "--nodes"}
HOST_LABEL = re.compile(r"[\w:%-]{1,63}", re.ASCII)
WITH_SECRET = 3  # the first format in which a folder has a secret


@dataclass
class ClusterConfig:
    """The content of `cluster.json`. The first four fields are what the user gave (`IDENTITY`)."""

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
    # The spec's own requests: the nodes that take each, and whether it is idempotent.
    requests: dict[str, tuple[list[str], bool]] = field(default_factory=dict)
    # Whether a spec without settings gets those of the shipped spec with the same name, as in a
    # folder that was made before WITH_SECRET.
    by_name: bool = False
    max_data: int | None = None  # the limit on a node's durable bytes; None for MAX_DATA

    def list_addresses(self) -> dict[str, str]:
        """The endpoints as users write them."""
        return {
            name: f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
            for name, (host, port) in self.endpoints.items()
        }

    def hash_spec(self) -> bytes:
        """Returns a hash of the spec's text and sizes, on which all nodes must agree."""
        return hashlib.sha256(msgspec.json.encode([self.text, self.sizes], order="sorted")).digest()


def read_config(folder: Path) -> ClusterConfig | None:
    """The cluster of a folder; None if it has none. Raises UsageError."""
    file = folder / "cluster.json"
    try:
        data = file.read_bytes()
    except FileNotFoundError:
        return None
    except OSError as why:
        raise UsageError(f"{file} cannot be read: {(why.strerror or str(why)).lower()}") from None
    # A full disk may have left an empty file in format 0. It counts as missing, so that it is
    # written again; the files of the nodes are still valid.
    if not data:
        return None
    try:
        check_format(msgspec.json.decode(limit_json(data)), str(folder), TCP_FOLDER_FORMAT)
        cluster = msgspec.json.decode(data, type=ClusterConfig)
    except (msgspec.DecodeError, UnicodeDecodeError, NestingError) as why:
        raise UsageError(f"{file} cannot be read: {why}", HINT) from None
    check_endpoints(cluster.endpoints, str(file))
    cluster.by_name |= cluster.format < WITH_SECRET
    return cluster


def require_config(folder: Path) -> ClusterConfig:
    """Like `read_config`, for a folder that must have a cluster."""
    if cluster := read_config(folder):
        return cluster
    raise UsageError(
        f"{folder} has no cluster",
        "write it once with `spectrace run SPEC --data DIR --addresses LIST`, and copy it",
    )


def parse_endpoint(text: str) -> Endpoint:
    """HOST:PORT, with an IPv6 address in brackets. Raises UsageError."""
    host, _, port = text.strip().rpartition(":")
    if not (host and port.isdecimal() and len(port) < 6):
        raise UsageError(f"`{text}` is not an address", "write HOST:PORT, as in 10.0.0.1:7000")
    return host.strip("[]"), int(port)


def check_endpoints(endpoints: Mapping[str, Endpoint], where: str) -> None:
    """Raises UsageError unless each node has an address of its own, which others can call."""
    owners: dict[Endpoint, str] = {}
    for name, (host, port) in endpoints.items():
        is_host = all(HOST_LABEL.fullmatch(x) for x in host.removesuffix(".").split("."))
        if not is_host or not host.strip("0.:") or not 0 < port < 1 << 16:
            raise UsageError(f"{where}: nobody can reach {name} at {host}:{port}")
        if (other := owners.setdefault((host, port), name)) != name:
            raise UsageError(f"{where}: {other} and {name} have the same address")


def check_names(names: Iterable[str], known: Collection[str]) -> None:
    """Raises UsageError if any of `names` is not the name of a node."""
    for name in names:
        if name not in known:
            raise UsageError(f"the cluster has no node `{name}`", f"it has {', '.join(known)}")


def load_cluster_model(cluster: ClusterConfig) -> Model:
    """The spec of a cluster, with the text in its folder."""
    return load_stored_model(Path(cluster.spec).stem, _upgrade(cluster).text or "", "the cluster")


def load_cluster_plan(cluster: ClusterConfig) -> ClusterPlan:
    """Compiles the spec with the text, sizes and settings that the cluster's folder stores."""
    cluster = _upgrade(cluster)
    model = load_cluster_model(cluster)
    sizes = sizes_from_json(model, cluster.sizes or {})
    return _apply_settings(cluster, model, lambda x: plan_for(model, x, cluster.instance, sizes))


def _apply_settings(
    cluster: ClusterConfig, model: Model, make: Callable[[Protocol], ClusterPlan]
) -> ClusterPlan:
    """Without a stored run file, a folder that is `by_name` tries that of the shipped spec."""
    shipped = spec_files.shipped_specs().get(model.name) if cluster.by_name else None
    if cluster.run_file is None and (file := shipped and spec_files.run_file(str(shipped))):
        with contextlib.suppress(UsageError):  # it is another protocol with that name
            return make(protocol_for(model, read_toml(file), is_strict=False))
    return make(protocol_for(model, cluster.run_file, is_strict=False))


def _upgrade(cluster: ClusterConfig) -> ClusterConfig:
    """Adds the text and the sizes, which format 0 lacks."""
    if cluster.text is not None and cluster.sizes is not None:
        return cluster
    present = load(cluster.spec)
    text = text_of(present.name, vars(cluster)) if is_shipped(present) else cluster.text
    model = load_stored_model(present.name, text or present.source.packed, "the cluster")
    given = validate_sizes(model, parse_definitions(_select_declared(model, cluster.define)))
    make = partial(make_plan, model, cluster.instance, cluster.nodes, given)
    plan = _apply_settings(cluster, model, lambda protocol: make(protocol=protocol))
    return replace(cluster, text=model.source.packed, sizes=sizes_to_json(plan.nodes.instance))


def _select_declared(model: Model, definitions: list[str]) -> list[str]:
    """A folder may store a `-D` for a size that its spec no longer has."""
    return [x for x in definitions if x.partition("=")[0].strip() in {*model.sorts, *model.params}]


def prepare_folder(
    plan: ClusterPlan, folder: Path, cluster: ClusterConfig, alone: bool = False
) -> ClusterConfig:
    """Writes `cluster.json`, the secret, and a certificate if one is needed. Raises UsageError.

    Returns what it has written. If the folder already has this cluster, the text of a shipped spec
    is kept, and so are the endpoints that `cluster` does not give.

    plan: the compiled spec and its nodes.
    cluster: the user's options.
    alone: only some of the nodes start here, and the others elsewhere. Without it, a copy of a used
        folder gets a new secret, and so becomes a new cluster.
    """
    try:
        folder.mkdir(parents=True, exist_ok=True)
        with locking_folder(folder):
            old = read_config(folder)
            # A spec file with the same name at another path may still be this cluster's. Taking
            # over the path keeps `_complete_config` from refusing the folder.
            if old and Path(old.spec).name == Path(cluster.spec).name:
                is_other_machine = alone or cluster.endpoints
                if is_other_machine or _has_moved(plan, folder, old):
                    old.spec = cluster.spec
            config = _complete_config(plan, folder, cluster, old)
            if cluster.endpoints and not is_local(config.endpoints.values()):
                write_certificate(folder)
            # A new secret makes a new cluster. Nodes that start `alone` must share the secret of
            # the other machines, so they write one only into a folder from before secrets.
            lacks_secret = not (folder / "secret").exists()
            if alone:
                is_new = lacks_secret and old is not None and old.format < WITH_SECRET
            else:
                is_new = lacks_secret or is_copy(folder)
            if is_new:
                write_secret(folder)
            replace_file(folder / "cluster.json", msgspec.json.encode(config))
    except OSError as why:
        raise UsageError(
            f"cannot write into {folder}: {(why.strerror or str(why)).lower()}"
        ) from None
    return config


def _has_moved(plan: ClusterPlan, folder: Path, old: ClusterConfig) -> bool:
    """Is a spec at another path the one of this cluster, after a project was renamed or copied?"""
    is_same_text = old.text == plan.nodes.instance.model.source.packed
    return is_same_text or is_copy(folder) or not exists(Path(old.spec))


def _complete_config(
    plan: ClusterPlan, folder: Path, cluster: ClusterConfig, old: ClusterConfig | None
) -> ClusterConfig:
    """Returns the new content of `cluster.json`, from the options in `cluster` and the `old` file.

    Raises UsageError if the folder belongs to another cluster, or the addresses cannot work.
    """
    model = plan.nodes.instance.model
    sizes = sizes_to_json(plan.nodes.instance)
    is_tcp = plan.network == NetworkKind.TCP
    if old and is_tcp != (old.format == TCP_FOLDER_FORMAT):
        how = "without" if is_tcp else "with"
        raise UsageError(f"{folder} belongs to another cluster, made {how} `network tcp`", HINT)
    version = TCP_FOLDER_FORMAT if is_tcp else FOLDER_FORMAT
    cluster = replace(cluster, format=version, text=model.source.packed, sizes=sizes)
    check_names(cluster.endpoints, plan.addresses)
    cluster.run_file = read_run_file(model)
    if (service := plan.protocol.service) and service.replica:
        processes = {name: plan.process(a) for name, a in plan.addresses.items()}
        cluster.roles = (
            [name for name, p in processes.items() if service.accepts(p)],
            [name for name, p in processes.items() if service.executes(p)],
        )
    for request in plan.protocol.interface.requests.values() if plan.protocol.interface else ():
        takers = [name for name, a in plan.addresses.items() if a.process == request.process]
        cluster.requests = cluster.requests | {request.name: (takers, request.idempotent)}
    # An existing cluster keeps its endpoints, and the stored text of a shipped spec. It keeps its
    # sizes too, unless the user's own spec or settings have changed.
    if old:
        if cluster.define == _select_declared(model, old.define):
            cluster.define = old.define
        for key, flag in IDENTITY.items():
            if (value := getattr(old, key)) != getattr(cluster, key):
                given = ", ".join(value) if isinstance(value, list) else value
                how = f"with {flag} {given}" if given else f"without {flag}"
                raise UsageError(f"{folder} belongs to another cluster, made {how}", HINT)
        cluster.endpoints = old.endpoints | cluster.endpoints
        if old.by_name and cluster.run_file is None:
            cluster.by_name = True
            cluster.roles = cluster.roles or old.roles
        cluster.max_data = cluster.max_data or old.max_data
        if is_shipped(model):
            old = _upgrade(old)
            cluster.text, cluster.sizes = old.text, old.sizes
        elif (cluster.text, cluster.run_file) == (old.text, old.run_file):
            cluster.sizes = old.sizes
    elif not cluster.endpoints:
        ports = find_free_ports(len(plan.addresses))
        cluster.endpoints = {
            a: ("127.0.0.1", p) for a, p in zip(plan.addresses, ports, strict=True)
        }
    if missing := [name for name in plan.addresses if name not in cluster.endpoints]:
        raise UsageError(f"no address for {', '.join(missing)}", "give one with --addresses")
    check_endpoints(cluster.endpoints, "the addresses")
    if len({is_local([endpoint]) for endpoint in cluster.endpoints.values()}) > 1:
        raise UsageError(
            "some nodes have loopback addresses, which other machines cannot reach",
            "give the addresses of all nodes",
        )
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
