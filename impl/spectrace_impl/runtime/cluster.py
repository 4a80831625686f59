"""A real cluster on this machine: starts a process for each node, watches them, and stops them.

A node that was killed is started again. A node with a disk error stays down; the others continue.
"""

from __future__ import annotations

import contextlib
import queue
import signal
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import msgspec

from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.base.files import open_replacement
from spectrace.base.python_process import python_command
from spectrace_impl.runtime.folder import (
    ClusterConfig,
    load_cluster_model,
    load_cluster_plan,
    lock_folder,
    prepare_folder,
    read_config,
    runs_current_spec,
)
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.records.journal import RECORD_BYTES
from spectrace_impl.runtime.records.merge import merge_records

STOP_TIMEOUT = 10.0  # seconds until a node that does not stop is killed
RESTART_DELAY = 1.0  # seconds until a killed node is started again
POLL_INTERVAL = 0.2  # seconds
MAX_PROCESSES = 256  # all run on this machine

# The process of a node imports modules from where this process does, never from the working
# directory.
NODE_PROGRAM = """
import gc, sys
gc.disable()  # until the node has its plan
from spectrace_impl.runtime.node.process import main
sys.exit(main())
"""


def spawn_node(folder: Path, name: str) -> subprocess.Popen[bytes]:
    """Starts one node. It ends when this process does, and does not get its Ctrl-C."""
    command = python_command(NODE_PROGRAM, str(folder), name)
    return subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True
    )


@contextlib.contextmanager
def interruptible() -> Iterator[None]:
    """Makes Ctrl-C, SIGTERM and SIGHUP end only this block, not the process."""

    def end(*_: Any) -> None:
        raise KeyboardInterrupt

    is_main_thread = threading.current_thread() is threading.main_thread()
    signals = (signal.SIGTERM, signal.SIGHUP) if is_main_thread else ()
    before = {number: signal.signal(number, end) for number in signals}
    with contextlib.suppress(KeyboardInterrupt):
        yield
    for number, handler in before.items():
        signal.signal(number, handler)


def stop_node(p: subprocess.Popen[bytes]) -> dict[str, Any]:
    """Stops a node and returns its last report ({} if none)."""
    with contextlib.suppress(ProcessLookupError):
        p.send_signal(signal.SIGTERM)
    try:
        out, _ = p.communicate(timeout=STOP_TIMEOUT)
    except subprocess.TimeoutExpired:
        p.kill()
        out, _ = p.communicate()
    return _parse_report((out.splitlines() or [b""])[-1])


def _parse_report(line: bytes) -> dict[str, Any]:
    """The object in a line of a node's output ({}: there is none)."""
    try:
        report = msgspec.json.decode(line)
    except msgspec.DecodeError:
        return {}
    return report if isinstance(report, dict) else {}


class Supervisor:
    """Starts the nodes of a cluster, restarts those that are killed, and stops them.

    tell: called with lines for the user.
    """

    def __init__(self, folder: Path, plan: ClusterPlan, tell: Callable[[str], None]) -> None:
        self.folder = folder
        self.plan = plan
        self.tell = tell
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        # None: it ended
        self.reports: queue.Queue[tuple[str, subprocess.Popen[bytes], dict[str, Any] | None]] = (
            queue.Queue()
        )
        self.last: dict[str, dict[str, Any]] = {}  # node → its last report
        self.listening: set[str] = set()  # nodes that have listened at least once
        self.restarts: dict[str, float] = {}  # node → when to start it again
        self.down: dict[str, str] = {}  # node that stays down → why
        self.ended: set[subprocess.Popen[bytes]] = set()
        self.started = False  # every node has listened
        self.failure: str | None = None  # why the cluster cannot go on

    def start(self) -> None:
        """Starts every node and waits until each listens or has ended."""
        for name in self.plan.addresses:
            self._start(name)
        waiting = set(self.plan.addresses)
        while waiting and not self.failure:
            waiting.discard(self._handle_next_report(None))
        self.started = not waiting

    def _start(self, name: str) -> None:
        p = self.running[name] = spawn_node(self.folder, name)
        threading.Thread(target=self._read, args=(name, p), daemon=True).start()

    def _read(self, name: str, p: subprocess.Popen[bytes]) -> None:
        """Puts the output of a node into the queue."""
        assert p.stdout is not None
        for line in p.stdout:
            self.reports.put((name, p, _parse_report(line)))
        p.wait()
        self.reports.put((name, p, None))

    def watch(self, seconds: float | None) -> None:
        """Keeps the nodes running for `seconds` (None: forever), or until something fails."""
        end = time.monotonic() + seconds if seconds is not None else float("inf")
        while (now := time.monotonic()) < end and not self.failure and not self._has_spec_fault():
            for name in [n for n, at in self.restarts.items() if at <= now]:
                del self.restarts[name]
                self._start(name)
            self._handle_next_report(min(end - now, POLL_INTERVAL))

    def _handle_next_report(self, timeout: float | None) -> str | None:
        """Handles the next report.

        Returns the node's name if it has just started listening or has ended.
        """
        try:
            name, p, report = self.reports.get(timeout=timeout)
        except queue.Empty:
            return None
        if report is None:
            self.ended.add(p)
            self._on_exit(name, p)
            return name
        self.last[name] = report
        if "failed" in report:
            self._on_failure(name, report["failed"], report.get("alone", False))
        elif "leads" in report:
            self.tell(f"{name} leads" if report["leads"] else f"{name} no longer leads")
        elif "full" in report:
            self.tell(f"{name} takes no more requests: {report['full']}")
        elif "odd" in report:
            self.tell(f"{name} {report['odd']}")
        elif "listening" in report:
            self.listening.add(name)
            again = ", again, with what is on its disk" if report["started"] > 1 else ""
            self.tell(f"{name} is up, process {p.pid}{again}")
        return name if "listening" in report else None

    def _on_failure(self, name: str, why: str, alone: bool) -> None:
        """Handles a node that cannot continue. `alone`: the other nodes can."""
        self.down[name] = why
        if alone and len(self.down) < len(self.plan.addresses):
            self.tell(f"{why}; {name} stays down, and the others continue")
        else:
            self.failure = why

    def _on_exit(self, name: str, p: subprocess.Popen[bytes]) -> None:
        """Schedules a restart, unless the node stays down or the cluster has failed."""
        if name in self.down:
            return
        if p.returncode > 0 and name not in self.listening:
            self.failure = (
                self.failure
                or f"{name} cannot start: its process has stopped with code {p.returncode}"
            )
        if self.running.get(name) is p and not self.failure and not self._has_spec_fault():
            how = (
                f"was killed by signal {-p.returncode}"
                if p.returncode < 0
                else f"has stopped with code {p.returncode}"
            )
            self.tell(f"{name} {how}; it starts again in {RESTART_DELAY:g} s")
            self.restarts[name] = time.monotonic() + RESTART_DELAY

    def _has_spec_fault(self) -> bool:
        return any(d.get("fault") for d in self.last.values())

    def stop(self) -> dict[str, dict[str, Any]]:
        """Stops all nodes and returns the summary of each ({} if none)."""
        for p in self.running.values():
            with contextlib.suppress(ProcessLookupError):
                p.send_signal(signal.SIGTERM)
        end = time.monotonic() + STOP_TIMEOUT
        for p in self.running.values():
            try:
                p.wait(max(0.0, end - time.monotonic()))
            except subprocess.TimeoutExpired:
                p.kill()
        left = {name for name, p in self.running.items() if p not in self.ended}
        while left:
            name, p, report = self.reports.get()
            if report is not None:
                self.last[name] = report
            elif p is self.running[name]:
                left.discard(name)
        reports = {name: self.last.get(name, {}) for name in self.running}
        return {name: report if "steps" in report else {} for name, report in reports.items()}


def launch(
    plan: ClusterPlan,
    spec: str,
    instance: str | None,
    define: tuple[str, ...],
    nodes: int | None,
    seconds: float | None,
    data: Path | None,
    record: Path | None,
    whole: bool,
    tell: Callable[[str], None] = lambda line: None,
    most: int | None = RECORD_BYTES,
) -> dict[str, Any]:
    """Runs a cluster until the time is up, a spec fault occurs, or Ctrl-C; returns a summary.

    spec, instance, define, nodes: what the plan was made from; stored in the cluster's folder.
    seconds: how long to run (None: forever).
    data: the folder of the cluster (None: a temporary one).
    record: a file for the merged records.
    whole: record all variables in each step.
    tell: called with lines for the user.
    most: the size limit of each node's record in bytes (None: no records).
    """
    if len(plan.addresses) > MAX_PROCESSES:
        text = (
            f"{len(plan.addresses):,} nodes, and a real cluster has at most {MAX_PROCESSES} "
            "processes"
        )
        raise UsageError(text, "--simulate runs more")
    if record:
        check_writable(record)
    with contextlib.ExitStack() as stack:
        folder = data or Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="spectrace-")))
        read_config(folder)  # refuses a folder of a later version before anything is written
        stack.enter_context(lock_folder(folder))
        absolute = str(Path(spec).resolve()) if Path(spec).is_file() else spec
        keep = bool(most and (record or data))
        given = ClusterConfig(
            absolute, instance, list(define), nodes, {}, keep, whole, most=most or RECORD_BYTES
        )
        config = prepare_folder(plan, folder, given)
        if not runs_current_spec(config, plan.nodes.instance.model):
            plan = load_cluster_plan(config)
            tell(
                f"{folder} continues with {plan.nodes.instance.model.name} as it was when the "
                "folder was made"
            )
        load_cluster_model(config)  # warms the cache, so that no node has to parse the spec
        cluster = Supervisor(folder, plan, tell)
        with interruptible():
            cluster.start()
            cluster.watch(seconds)
        reports = cluster.stop()
        if cluster.failure:
            raise UsageError(cluster.failure)
        if record:
            with open_replacement(record) as file:
                file.writelines(
                    merge_records([folder / f"{name}.ndjson" for name in plan.addresses])
                )
    return _summarize(cluster, reports, data, record)


def _summarize(
    cluster: Supervisor, reports: dict[str, dict[str, Any]], data: Path | None, record: Path | None
) -> dict[str, Any]:
    """Combines the final reports of the nodes into the result of the run."""
    faulty = next((report for report in reports.values() if report.get("fault")), None)
    problems = list(cluster.down.values())
    silent = [
        name
        for name, report in reports.items()
        if not report and name in cluster.listening and name not in cluster.down
    ]
    if silent:
        problems.append(f"{', '.join(silent)} did not stop properly")

    verdict = "ran" if cluster.started else "interrupted"
    if faulty:
        verdict = "spec_fault"
        message = faulty["fault"]
        code = Exit.FAULT
    elif problems:
        message = "; ".join(problems)
        code = Exit.USAGE
    elif cluster.started:
        message = None
        code = Exit.OK
    else:
        message = "interrupted before every node was up"
        code = Exit.INTERRUPTED
    return {
        "spec": cluster.plan.nodes.instance.model.name,
        "verdict": verdict,
        "message": message,
        "place": faulty["place"] if faulty else None,
        "steps": {name: report.get("steps", 0) for name, report in reports.items()},
        "data": str(data) if data else None,
        "recorded": str(record) if record else None,
        "exit": code,
    }


def check_writable(path: Path) -> None:
    """Finds out before a long run whether a file can be written. Raises UsageError."""
    if str(path) == "-" or (path.exists() and not path.is_file()):
        return
    try:
        with contextlib.suppress(KeyError), open_replacement(path, sync=False):
            raise KeyError  # aborts the replacement
    except OSError as why:
        raise UsageError(f"cannot write {path}: {(why.strerror or str(why)).lower()}") from None


__all__ = ["Supervisor", "launch", "spawn_node", "stop_node"]
