"""`prepare_cluster`: writes the folder of a real cluster from Python."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from spectrace.core.interface.commands import parse_definitions
from spectrace.core.interface.errors import arguments
from spectrace.core.interface.loading import model_of


@arguments.validate_arguments
def prepare_cluster(
    spec: str | Path,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    data: str | Path,
    nodes: int | None = None,
    addresses: Mapping[str, str] | None = None,
    detector: str | Path | None = None,
) -> dict[str, str]:
    """Writes the folder of a real cluster, for `Node`. Returns the address of each node.

        addresses = spectrace.prepare_cluster("raft", data="cluster", nodes=3)
        assert list(addresses) == ["Server1", "Server2", "Server3"]

    data: the folder. If it has this cluster already, the cluster keeps its data and addresses.
    nodes: the number of nodes of each kind of process.
    addresses: "HOST:PORT" by the name of each node; by default, free ports of 127.0.0.1.
    detector: the Python file of a failure detector that the settings name.
    """
    from spectrace_impl.runtime.cluster import ClusterOptions
    from spectrace_impl.runtime.detector import check_used, permitting
    from spectrace_impl.runtime.folder import prepare_folder
    from spectrace_impl.runtime.simulation.api import plan_cluster

    define = [f"{n}={str(v).lower() if type(v) is bool else v}" for n, v in (sizes or {}).items()]
    options = ClusterOptions(
        spec=str(spec),
        instance=instance,
        define=tuple(define),
        nodes=nodes,
        data=Path(data),
        addresses=addresses or {},
    ).inherit_sizes()
    definitions = parse_definitions(options.define)
    with permitting(detector or ()):
        plan = plan_cluster(model_of(spec), options.instance, options.nodes, definitions)
        check_used(detector or (), [plan.protocol])
        return prepare_folder(plan, Path(data), options.to_config()).list_addresses()
