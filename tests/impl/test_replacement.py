"""`--replace` acts without `--force` only for the processes for which it is shown to lose nothing."""

from __future__ import annotations

import shutil
import signal
import subprocess
import sys
import tomllib
from contextlib import closing, contextmanager
from pathlib import Path
from random import Random

import pytest
from shipped import load
from test_cluster import running

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.core.base.spec_files import shipped_specs
from spectrace_impl.runtime import cluster as clusters
from spectrace_impl.runtime.checking import skip_check
from spectrace_impl.runtime.cluster import ClusterOptions, Supervisor, run_cluster, write_folder
from spectrace_impl.runtime.plan import make_plan
from spectrace_impl.runtime.store.client import Session

SETTINGS = {
    path.name.partition(".")[0]: path
    for spec in shipped_specs().values()
    for path in spec.parent.glob("*.run.toml")
}
REPLACEABLE = [
    (name, process)
    for name, path in SETTINGS.items()
    for listed in [tomllib.loads(path.read_text()).get("replaceable", [])]
    for process in ([listed] if isinstance(listed, str) else listed)
]


@contextmanager
def serving(name: str, folder: Path, nodes: list[str], *flags: str):
    """Runs some nodes of a cluster, and yields a client."""
    with running(name, folder, "--node", ",".join(nodes), *flags) as cluster:
        while cluster.pids.keys() != set(nodes):
            cluster.until(r"\S+ is up")
        with closing(Session(folder, 60)) as session:
            yield session
        cluster.stop()


@pytest.mark.slow
@pytest.mark.verdict
@pytest.mark.parametrize(("name", "process"), REPLACEABLE)
def test_no_write_is_lost_while_another_node_is_behind(name: str, process: str, tmp_path: Path):
    """In the end, the only quorum is the replaced node's machine and the one that was behind."""
    rng = Random(name + process)
    plan = make_plan(load(name), None, 3)
    write_folder(plan, tmp_path, ClusterOptions(spec=name, nodes=3), print)
    nodes = list(plan.addresses)
    damaged, behind, healthy = (nodes[i::3] for i in rng.sample(range(3), 3))
    (lost,) = (node for node in damaged if plan.addresses[node].process == process)
    acknowledged: dict[str, int] = {}

    def compare_and_write(session: Session) -> None:
        assert {key: session.ask("get", key) for key in acknowledged} == acknowledged
        for _ in range(20):
            key, value = f"k{rng.randrange(30)}", rng.randrange(10**6)
            assert session.ask("put", key, value)
            acknowledged[key] = value

    for running_nodes in (nodes, damaged + healthy):
        with serving(name, tmp_path, running_nodes) as session:
            compare_and_write(session)
    for file in tmp_path.glob(f"{lost}.db*"):
        file.unlink()
    with serving(name, tmp_path, nodes, "--replace", lost):
        pass  # the replacement gets no time to catch up
    for running_nodes in (damaged + behind, nodes):
        with serving(name, tmp_path, running_nodes) as session:
            compare_and_write(session)


def read_folder(folder: Path) -> dict[str, bytes]:
    return {file.name: file.read_bytes() for file in folder.iterdir()}


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("name", "nodes"), [("pacifica", "Manager"), ("multi_paxos", "Replica1,Acceptor1")]
)
def test_any_other_node_needs_force(name: str, nodes: str, tmp_path: Path):
    plan = make_plan(load(name), None, 3)
    options = ClusterOptions(
        spec=name, nodes=3, data=tmp_path, replace=tuple(nodes.split(",")), seconds=0.1
    )
    write_folder(plan, tmp_path, options, print)
    before = read_folder(tmp_path)
    with pytest.raises(UsageError, match=f"{options.replace[-1]} is not replaced") as raised:
        run_cluster(plan, options)
    assert "acknowledged writes may be lost" in raised.value.hint
    assert read_folder(tmp_path) == before


def test_the_settings_decide_and_not_the_name(tmp_path: Path):
    spec = Path(shutil.copy(shipped_specs()["raft"], tmp_path))
    settings = SETTINGS["raft"].read_text().replace('replaceable = "Server"\n', "")
    spec.with_suffix(".run.toml").write_text(settings)
    assert make_plan(load("raft"), None, 3).protocol.replaceable == ("Server",)
    assert make_plan(spectrace.load(spec), None, 3).protocol.replaceable == ()


# A stand-in for a node. It answers SIGTERM only in its first life.
NODE = """
import signal, sys
if sys.argv[1] == "first":
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGTERM})
    print('{"listening": true, "started": 1}', flush=True)
    signal.sigwait({signal.SIGTERM})
    sys.exit(print('{"steps": 1}'))
signal.pause()
"""


@pytest.mark.parametrize("is_restarted", [False, True])
def test_stopping_after_a_node_was_killed_is_no_error(is_restarted, tmp_path, monkeypatch):
    def spawn(_: Path, name: str) -> subprocess.Popen[bytes]:
        life = "later" if name in supervisor.killed else "first"
        return subprocess.Popen([sys.executable, "-S", "-c", NODE, life], stdout=subprocess.PIPE)

    monkeypatch.setattr(clusters, "spawn_node", spawn)
    monkeypatch.setattr(clusters, "RESTART_DELAY", 0)
    monkeypatch.setattr(clusters, "POLL_INTERVAL", 0.01)
    plan = make_plan(load("raft"), None, 3)
    supervisor = Supervisor(tmp_path, plan, print)
    supervisor.start()
    first = supervisor.running["Server2"]
    first.send_signal(signal.SIGKILL)
    first.wait()
    while is_restarted and supervisor.running["Server2"] is first:
        supervisor.watch(0.01)
    reports = supervisor.stop()
    summary = clusters._summarize(
        supervisor, reports, ClusterOptions(spec="raft"), skip_check(plan, "", "")
    )
    assert (summary.exit, summary.message) == (0, None)
