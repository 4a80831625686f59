"""Runs a spec as a real cluster on this machine, for `spectrace run` without `--simulate`.

`run_cluster` prepares the cluster's folder (folder.py), starts an operating system process for each
node, and waits until the time is up. It then stops them, and checks the logs of their steps, the
records, against the spec (checking.py).

A node that was killed is started again. A node with a disk error stays down; the others continue. A
spec fault, which is an evaluation error in the spec, ends the run. The plan (`ClusterPlan`) is
the spec prepared for running, and the keys of its `addresses` are the names of the nodes.

With `--node` (`options.only`), only some nodes run here, from a folder that was written before and
copied to each machine. Their records alone cannot be checked.

Each node prints reports for the `Supervisor`, one JSON object a line. A key tells their kind:

    listening   it is up, and `started` counts its starts
    leads       whether it is the leader, after that has changed
    full        why it takes no more requests
    odd         a warning for the user
    failed      why it cannot continue; with `alone`, the others can
    steps       its summary when it stops, which has any spec `fault`
"""

from __future__ import annotations

import contextlib
import queue
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import msgspec

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.errors import VERDICTS, Exit, UsageError
from spectrace.core.interface.files import open_replacement
from spectrace.core.interface.reports import format_count, to_lines
from spectrace.core.interface.runtime import (
    end_on_signal,
    python_command,
)
from spectrace.core.interface.spec import NetworkKind
from spectrace.logs.api.validation_results import describe_goal
from spectrace_impl.records.lines import CountingWriter, refuse_compressed_name
from spectrace_impl.runtime.account import list_missing_faults, list_untried_actions
from spectrace_impl.runtime.checking import VALIDATE, RunCheck, check_records, skip_check
from spectrace_impl.runtime.folder import (
    ClusterConfig,
    check_names,
    load_cluster_model,
    load_cluster_plan,
    lock_folder,
    parse_endpoint,
    prepare_folder,
    read_config,
    require_config,
)
from spectrace_impl.runtime.membership import is_copy, is_local, list_homes, renew_secret
from spectrace_impl.runtime.node.recovery import FORCE_HINT, request_replacement
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.records.journal import RECORD_BYTES
from spectrace_impl.runtime.records.merge import merge_records
from spectrace_impl.runtime.records.states import convert_to_itf
from spectrace_impl.runtime.simulation.result import format_last_steps

STOP_TIMEOUT = 10.0  # seconds until a node that does not stop is killed
CHECK_AFTER_SIGNAL = 10.0  # seconds for the records; whoever sent the signal is waiting
LEADER_LINES = 10  # changes of the leader that are printed in each period
LEADER_PERIOD = 10.0  # seconds
RESTART_DELAY = 1.0  # seconds until a killed node is started again
POLL_INTERVAL = 0.2  # seconds
LARGEST_MAX_DATA = 500 << 20  # one message may hold all data, and SQLite stores 1 GB in a row
FOLDER_FILES = ("cluster.json", "lock", "secret", "ca.pem", "cert.pem", "key.pem")
MAX_PROCESSES = 256  # all run on this machine

# The process of a node imports modules from where this process does, never from the working
# directory.
NODE_PROGRAM = """
import gc, sys
gc.disable()  # until the node has its plan
from spectrace_impl.runtime.node.process import main
sys.exit(main())
"""

# The name of a node, its process, and its report; None in place of a report: the process ended.
NodeEvent = tuple[str, subprocess.Popen[bytes], dict[str, Any] | None]


def spawn_node(folder: Path, name: str) -> subprocess.Popen[bytes]:
    """Starts one node. It ends when this process does, and does not get its Ctrl-C."""
    command = python_command(NODE_PROGRAM, str(folder), name)
    return subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True
    )


def _parse_report(line: bytes) -> dict[str, Any]:
    """The JSON object in a line of a node's output, or {} if there is none."""
    try:
        report = msgspec.json.decode(line)
    except msgspec.DecodeError:
        return {}
    return report if isinstance(report, dict) else {}


class Supervisor:
    """Starts the nodes of a cluster, restarts those that are killed, and stops them.

    tell: called with lines for the user.
    names: the nodes that run here; by default, all.
    """

    def __init__(
        self,
        folder: Path,
        plan: ClusterPlan,
        tell: Callable[[str], None],
        names: Sequence[str] = (),
    ) -> None:
        self.names = list(dict.fromkeys(names or plan.addresses))
        self.folder = folder
        self.plan = plan
        self.tell = tell
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.reports = queue.Queue[NodeEvent]()
        self.last: dict[str, dict[str, Any]] = {}  # node → its last report
        self.listening: set[str] = set()  # nodes that have listened at least once
        self.up: set[str] = set()  # nodes that listen now, or did until they were stopped
        self.restarts: dict[str, float] = {}  # node → when to start it again
        self.killed: set[str] = set()  # nodes whose first process has ended without a summary
        self.down: dict[str, str] = {}  # node that stays down → the reason
        self.ended: set[subprocess.Popen[bytes]] = set()  # processes whose end was handled
        self.leaders: dict[str, bool] = {}  # node → whether it last said that it leads
        self.leader_changes = 0  # in this period
        self.period_end = time.monotonic() + LEADER_PERIOD
        self.failure: str | None = None  # why the cluster cannot continue

    @property
    def started(self) -> bool:
        """Has each node listened or ended?"""
        waiting = set(self.names) - self.listening - self.killed
        return all(self.running.get(name) in self.ended for name in waiting)

    def start(self) -> None:
        """Starts every node and waits until each listens or has ended."""
        for name in self.names:
            self._start(name)
        waiting = set(self.names)
        while waiting and not self.failure:
            waiting.discard(self._handle_next_report(None))

    def _start(self, name: str) -> None:
        process = self.running[name] = spawn_node(self.folder, name)
        threading.Thread(target=self._read, args=(name, process), daemon=True).start()

    def _read(self, name: str, process: subprocess.Popen[bytes]) -> None:
        """Puts the output of a node into the queue."""
        assert process.stdout is not None
        for line in process.stdout:
            self.reports.put((name, process, _parse_report(line)))
        process.wait()
        self.reports.put((name, process, None))

    def watch(self, seconds: float | None) -> None:
        """Keeps the nodes running for `seconds` (None: forever), or until something fails."""
        end = time.monotonic() + seconds if seconds is not None else float("inf")
        while (now := time.monotonic()) < end and not self.failure and not self._has_spec_fault():
            for name in [n for n, at in self.restarts.items() if at <= now]:
                del self.restarts[name]
                self._start(name)
            if now > self.period_end:
                self._end_period(now)
            self._handle_next_report(min(end - now, POLL_INTERVAL))

    def _end_period(self, now: float) -> None:
        """Sums up the changes of the leader that were too many to print."""
        if (more := self.leader_changes - LEADER_LINES) > 0:
            leading = ", ".join(name for name, leads in self.leaders.items() if leads)
            self.tell(f"after {more:,} more such changes, {leading or 'no node'} leads")
        self.leader_changes = 0
        self.period_end = now + LEADER_PERIOD

    def _handle_next_report(self, timeout: float | None) -> str | None:
        """Handles the next report, for which it waits up to `timeout` seconds (None: forever).

        Returns the node's name if it has just started listening or has ended, and otherwise None.
        """
        try:
            name, process, report = self.reports.get(timeout=timeout)
        except queue.Empty:
            return None
        if report is None:
            self.ended.add(process)
            self._on_exit(name, process)
            return name
        self.last[name] = report
        if "failed" in report:
            self._on_failure(name, report["failed"], report.get("alone", False))
        elif "leads" in report:
            self.leaders[name] = report["leads"]
            self.leader_changes += 1
            if self.leader_changes <= LEADER_LINES:
                self.tell(f"{name} leads" if report["leads"] else f"{name} no longer leads")
        elif "full" in report:
            self.tell(f"{name} takes no more requests: {report['full']}")
        elif "odd" in report:
            self.tell(f"{name} {report['odd']}")
        elif "listening" in report:
            self.listening.add(name)
            self.up.add(name)
            again = ", again, with what is on its disk" if report["started"] > 1 else ""
            self.tell(f"{name} is up, process {process.pid}{again}")
        return name if "listening" in report else None

    def _on_failure(self, name: str, why: str, alone: bool) -> None:
        """Handles a node that cannot continue. `alone`: the other nodes can."""
        self.down[name] = why
        if alone and len(self.down) < len(self.names):
            self.tell(f"{why}; {name} stays down, and the others continue")
        else:
            self.failure = why

    def _on_exit(self, name: str, process: subprocess.Popen[bytes]) -> None:
        """Schedules a restart, unless the node stays down or the cluster has failed."""
        if name in self.down:
            return
        code = process.returncode
        if code > 0 and not self.failure and not self._has_spec_fault():
            what = "has failed" if name in self.listening else "cannot start"
            self.failure = f"{name} {what}: its process has stopped with code {code}"
        if self.running.get(name) is process and not self.failure and not self._has_spec_fault():
            how = f"was killed by signal {-code}" if code < 0 else f"has stopped with code {code}"
            self.tell(f"{name} {how}; it starts again in {RESTART_DELAY:g} s")
            self.killed.add(name)
            self.up.discard(name)
            self.restarts[name] = time.monotonic() + RESTART_DELAY

    def _has_spec_fault(self) -> bool:
        return any(report.get("fault") for report in self.last.values())

    def stop(self) -> dict[str, dict[str, Any]]:
        """Stops all nodes and returns the summary of each ({} if none)."""
        for name, process in self.running.items():
            if (process.poll() or 0) < 0:  # it was killed just now
                self.up.discard(name)
            with contextlib.suppress(ProcessLookupError):
                process.terminate()
        end = time.monotonic() + STOP_TIMEOUT
        for process in self.running.values():
            try:
                process.wait(max(0.0, end - time.monotonic()))
            except subprocess.TimeoutExpired:
                process.kill()
        # Read the rest of each node's output, whose last report should be its summary. The queue
        # may also have the end of an earlier process of the same node.
        unfinished = {name for name, process in self.running.items() if process not in self.ended}
        while unfinished:
            name, process, report = self.reports.get()
            if report is not None:
                self.last[name] = report
            elif process is self.running[name]:
                unfinished.discard(name)
        reports = {name: self.last.get(name, {}) for name in self.running}
        return {name: report if "steps" in report else {} for name, report in reports.items()}


@dataclass(frozen=True, kw_only=True)
class ClusterOptions:
    """What a real cluster runs, for how long, and what it keeps."""

    # A path, or the name of a shipped protocol.
    spec: str
    # None: the first instance.
    instance: str | None = None
    # The values of -D, each NAME=VALUE.
    define: tuple[str, ...] = ()
    # The number of nodes of each process. None: as in the instance.
    nodes: int | None = None
    # How long to run. None: until Ctrl-C.
    seconds: float | None = None
    # The folder of the cluster. None: a temporary one.
    data: Path | None = None
    # A file for the merged records of the nodes.
    record: Path | None = None
    # Whether each recorded step has all variables of its node.
    whole_state: bool = False
    # The size limit of each node's record. None: the nodes keep no records.
    max_record_bytes: int | None = RECORD_BYTES
    # The nodes to run here. Empty: all.
    only: tuple[str, ...] = ()
    # New addresses of nodes, each HOST:PORT.
    addresses: Mapping[str, str] = field(default_factory=dict)
    # Bytes of a node's durable variables at which writes are refused. None: as in the folder.
    max_data: int | None = None
    # Damaged nodes to replace by empty ones, and whether to do so even if that is not safe.
    replace: tuple[str, ...] = ()
    force: bool = False
    # Whether the records are checked at the end, as `validate` does it.
    check: bool = False

    def inherit_sizes(self) -> ClusterOptions:
        """Takes the instance, sizes and number of nodes from the folder, unless they are given."""
        if self.data is None:
            raise UsageError("--node and --addresses need the folder of the cluster", "give --data")
        if self.only and self.addresses:
            raise UsageError(
                "--node and --addresses cannot both be given",
                "write the folder once with --addresses, and copy it to each machine",
            )
        old = require_config(self.data) if self.only else read_config(self.data)
        if old is None:
            return self
        return replace(
            self,
            instance=self.instance or old.instance,
            define=self.define or tuple(old.define),
            nodes=self.nodes or old.nodes,
        )

    def to_config(self) -> ClusterConfig:
        """The part of `cluster.json` that the options determine."""
        path = Path(self.spec)
        return ClusterConfig(
            spec=str(path.resolve()) if path.is_file() else self.spec,
            instance=self.instance,
            define=list(self.define),
            nodes=self.nodes,
            endpoints={name: parse_endpoint(text) for name, text in self.addresses.items()},
            record=bool(self.max_record_bytes and (self.record or self.data or self.check)),
            whole=self.whole_state,
            most=self.max_record_bytes or RECORD_BYTES,
            max_data=self.max_data,
        )


@dataclass(frozen=True, kw_only=True)
class ClusterSummary:
    """The result of running a real cluster. The fields before `check` are keys of `run --json`."""

    # The name of the protocol.
    spec: str
    # "ran", "interrupted" (before every node was up), "violated", "diverged" or "spec_fault".
    verdict: str
    # What went wrong, if anything.
    message: str | None
    # The location of a spec fault.
    place: str | None
    # How many steps each node took, after a kill since its restart.
    steps: dict[str, int]
    # The folder of the cluster, unless it was temporary.
    data: str | None
    # The file with the merged records.
    recorded: str | None
    # The exit code of the command.
    exit: int
    # What the records show.
    check: RunCheck
    killed: frozenset[str]

    def lines(self) -> list[str]:
        """The text that the command prints at the end."""
        lines = []
        for name, n in self.steps.items() if self.verdict != "interrupted" else ():
            since = " since its restart" if name in self.killed else ""
            lines.append(f"{name}: {format_count(n, 'step')}{since}")
        if self.message:
            location = f" ({self.place})" if self.place else ""
            lines.append(self.message + location)
        elif self.check.steps:
            lines.append(
                f"no violation in {format_count(self.check.steps, 'recorded step')} (not a proof)"
            )
            omitted = {entry.subject for entry in self.check.not_checked}
            safety = (x.name for x in self.check.instance.properties if x.kind != "reachable")
            lines.append(
                f"checked: {', '.join(x for x in safety if x not in omitted) or 'no property'}"
            )
        lines += [describe_goal(goal, verbose=False) for goal in self.check.unfinished]
        steps = format_last_steps(self.check.instance, self.check.trace, self.check.steps)
        return lines + to_lines([*steps])

    def to_json(self) -> dict[str, Any]:
        plain = {
            name: value for name, value in vars(self).items() if name not in ("check", "killed")
        }
        trace = JsonEncoder(self.check.instance).trace(self.check.trace)
        unfinished = [goal.data() for goal in self.check.unfinished]
        return plain | {"property": self.check.property, "trace": trace, "unfinished": unfinished}


def run_cluster(
    plan: ClusterPlan, options: ClusterOptions, report: Callable[[str], None] = lambda line: None
) -> ClusterSummary:
    """Runs a cluster until the time is up, a spec fault occurs, or the user presses Ctrl-C.

    plan: made from the spec, instance, sizes and number of nodes in `options`.
    report: called with lines for the user.
    """
    check_names(options.only, plan.addresses)
    _check_storage_options(plan, options)
    count = len(options.only or plan.addresses)
    if count > MAX_PROCESSES:
        text = f"{count:,} nodes, and a real cluster has at most {MAX_PROCESSES} processes"
        raise UsageError(text, "--simulate runs more")
    if options.record:
        refuse_compressed_name(options.record)
    with contextlib.ExitStack() as stack:
        folder = options.data
        if folder is None:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="spectrace-")))
        read_config(folder)  # refuses a folder of a later version before anything is written
        if not options.only:
            stack.enter_context(lock_folder(folder))
        config = write_folder(plan, folder, options, report)
        # The nodes of a cluster share a secret. If all are on this machine and none has run yet
        # (each leaves a home file), it is renewed.
        if not options.only and is_local(config.endpoints.values()) and not list_homes(folder):
            # No other machine needs it, and earlier copies of the folder then stay outside.
            renew_secret(folder)
        # The folder keeps the text of a shipped spec, even if this release has another one.
        if config.text != plan.nodes.instance.model.source.packed:
            plan = load_cluster_plan(config)
            protocol = plan.nodes.instance.model.name
            report(f"{folder} continues with {protocol} as it was when the folder was made")
        load_cluster_model(config)  # warms the cache, so that no node has to parse the spec
        for name in options.replace:
            request_replacement(folder, name, options.force)
        cluster = Supervisor(folder, plan, report, options.only)
        started = time.monotonic()
        # The time limit for checking the records. A signal or Ctrl-C leaves the `with` block at
        # once, and so skips the line that lifts the limit.
        patience: float | None = CHECK_AFTER_SIGNAL
        with end_on_signal():
            cluster.start()
            cluster.watch(options.seconds)
            patience = None
        seconds = time.monotonic() - started
        reports = cluster.stop()
        if cluster.failure:
            raise UsageError(cluster.failure)
        unrecorded = _write_record(cluster, options, _find_fault(reports).get("fault"))
        check = _check_run(cluster, options, patience)
    # If the records tell which actions were taken, list those that were not, and the faults of the
    # instance that did not happen. This run injects none, hence the empty arguments.
    if check.taken is not None:
        check.not_checked.extend(
            list_untried_actions(plan, check.taken, check.answered, seconds, check.not_checked)
        )
        check.not_checked.extend(list_missing_faults(plan, check.taken, (), {}))
    return _summarize(cluster, reports, options, check, unrecorded)


def _write_record(cluster: Supervisor, options: ClusterOptions, fault: str | None) -> str | None:
    """Merges the records for `--record`. Returns why that is not possible, if so."""
    if not options.record:
        return None
    lines = merge_records([cluster.folder / f"{name}.ndjson" for name in cluster.names], fault)
    try:
        with open_replacement(options.record) as file:
            if options.record.name.endswith(".itf.json") and not options.only:
                file.write(convert_to_itf(cluster.plan.nodes.instance, lines, "a real run"))
            else:
                with contextlib.closing(CountingWriter(file)) as writer:
                    for line in lines:
                        writer.write(line)
    except UsageError as why:
        return f"{options.record} was not written: {why}"
    return None


def _check_run(cluster: Supervisor, options: ClusterOptions, seconds: float | None) -> RunCheck:
    plan = cluster.plan
    if not options.check:
        return skip_check(plan, "switched off by --no-check", "leave that out")
    if not options.max_record_bytes:
        return skip_check(plan, "the nodes keep no records", "leave out --no-record")
    if len(cluster.names) < len(plan.addresses):
        return skip_check(plan, "other nodes keep their records elsewhere", VALIDATE)
    if cluster.listening != set(cluster.names):
        return skip_check(plan, "not every node was up", VALIDATE)
    files = [cluster.folder / f"{name}.ndjson" for name in cluster.names]
    return check_records(plan, files, seconds, cluster.tell)


def _find_fault(reports: dict[str, dict[str, Any]]) -> dict[str, Any]:
    """Returns the first summary with a spec fault, or {} if there is none."""
    return next((report for report in reports.values() if report.get("fault")), {})


def _check_storage_options(plan: ClusterPlan, options: ClusterOptions) -> None:
    check_names(options.replace, plan.addresses)
    if options.replace and plan.network == NetworkKind.TCP:
        raise UsageError("--replace does not support `network tcp`", "put back the node's files")
    unsafe = [
        x for x in options.replace if plan.addresses[x].process not in plan.protocol.replaceable
    ]
    if options.force and not options.replace:
        raise UsageError("--force needs --replace")
    if options.replace and not (options.data and read_config(options.data)):
        raise UsageError("--replace needs the folder of an existing cluster", "give --data")
    if options.only and not set(options.replace) <= set(options.only):
        raise UsageError("--replace takes only nodes that start here", "name them in --node too")
    if unsafe and not options.force:
        raise UsageError(
            f"{unsafe[0]} is not replaced: an empty node forgets its votes and promises, and the "
            "spec's settings do not list its process as `replaceable`",
            f"put back its files, or restore all nodes from one backup; {FORCE_HINT}",
        )
    if (
        options.record
        and options.data
        and options.record.resolve().parent == options.data.resolve()
    ):
        name = options.record.resolve().name
        if name in FOLDER_FILES or name.partition(".")[0] in plan.addresses:
            raise UsageError(f"--record {options.record} would replace a file of the cluster")


def write_folder(
    plan: ClusterPlan, folder: Path, options: ClusterOptions, report: Callable[[str], None]
) -> ClusterConfig:
    """Prepares the folder of a cluster, and starts nothing. Raises UsageError."""
    if options.max_data is not None and not 0 < options.max_data <= LARGEST_MAX_DATA:
        raise UsageError(f"--max-data takes a size of at most {LARGEST_MAX_DATA >> 20}M")
    was_copy = is_copy(folder)
    config = prepare_folder(plan, folder, options.to_config(), alone=bool(options.only))
    if was_copy and not options.only:
        report(f"{folder} is a copy, and becomes a cluster of its own, with a new secret")
    return config


def _summarize(
    cluster: Supervisor,
    reports: dict[str, dict[str, Any]],
    options: ClusterOptions,
    check: RunCheck,
    unrecorded: str | None = None,
) -> ClusterSummary:
    """Combines the final reports of the nodes into the result of the run."""
    faulty = _find_fault(reports)
    place = faulty.get("place")
    problems = [*cluster.down.values(), *filter(None, [unrecorded])]
    # nodes that were up, and have ended without their summary although they were asked to stop
    silent = [
        name
        for name, report in reports.items()
        if not report and name in cluster.up and name not in cluster.down
    ]
    if silent:
        problems.append(f"{', '.join(silent)} did not stop properly")

    verdict = "ran" if cluster.started else "interrupted"
    # What the check has found in the records comes first. It happened before any spec fault of a
    # node, as that ends the run.
    if check.verdict:
        verdict = check.verdict
        message = "; ".join([str(check.message), *problems])
        code = VERDICTS[verdict]
        model = check.instance.model
        place = next((model.place(x) for x in model.properties if x.name == check.property), None)
    elif faulty:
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
    return ClusterSummary(
        spec=cluster.plan.nodes.instance.model.name,
        verdict=verdict,
        message=message,
        place=place,
        steps={name: report.get("steps", 0) for name, report in reports.items()},
        data=str(options.data) if options.data else None,
        recorded=str(options.record) if options.record and not unrecorded else None,
        exit=code,
        check=check,
        killed=frozenset(cluster.killed),
    )
