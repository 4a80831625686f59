"""Compares the verdicts and counts of the installed spectrace with known ones, on any system.

    python tests/platforms/compare.py [CASE ...]

It needs `spectrace[lsp]`, but not pytest. The counts of shipped specs are TLC's, and those of
Grid.tla follow from a formula. Most commands run in this process, since emulators start slowly.
"""

import contextlib
import ctypes
import faulthandler
import io
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import traceback
from http.client import HTTPConnection
from pathlib import Path
from unittest import TestCase, mock
from urllib.parse import urlsplit

import spectrace
from spectrace import cli
from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.threads import start_pool
from spectrace.core.engines.native.jit.machine import create_engine, emit_object_code
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.searching.memory import Region
from spectrace.core.system import files, native, processes
from spectrace.logs.events import regex

HERE = Path(__file__).resolve().parent
TRACES = HERE.parents[1] / "traces"
SPECTRACE = [sys.executable, "-m", "spectrace"]
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
HANG_SECONDS = 900
MEMORY = "--max-memory 200M"  # QEMU needs memory for all address space that is reserved
COMMIT = "check two_phase_commit -i seven --no-symmetry --no-swarm --threads 3"
COMMIT_COUNTS = {"distinct_states": 296_448, "transitions": 2_744_705, "depth": 22}
GRID = "check Grid.tla --engine compiled --no-swarm --threads 2"
GRID_COUNTS = {"distinct_states": 10**5, "transitions": 5 * 9 * 10**4, "depth": 45}
CASES = {}
raises = TestCase().assertRaises


def case(function):
    CASES[function.__name__] = function


def run(code, line, *arguments):
    """Runs a command that must end with this exit code, and returns its output."""
    with contextlib.redirect_stdout(io.StringIO()) as output:
        found = cli.run([*line.split(), *map(str, arguments)])
    assert found == code, f"`{line}` exits with {found}, not {code}:\n{output.getvalue()}"
    return output.getvalue()


def expect(code, line, *arguments, **fields):
    result = json.loads(run(code, f"{line} --json", *arguments))
    assert {name: result[name] for name in fields} == fields, f"`{line}` gives {result}"


def press_ctrl_c():
    """Windows handles it in a new thread."""
    threading.Thread(target=signal.raise_signal, args=[signal.SIGINT]).start()


@case
def spec():
    expect(0, f"{COMMIT} {MEMORY}", **COMMIT_COUNTS)
    expect(0, f"check two_phase_commit -i five {MEMORY}", distinct_states=314)
    expect(0, f"check two_phase_commit --engine symbolic {MEMORY}", distinct_states=288)
    expect(13, f"check two_phase_commit -i coordinator_stops {MEMORY}", property="Decided")


@case
def tla():
    expect(0, f"{GRID} {MEMORY}", **GRID_COUNTS)
    expect(0, f"{GRID} {MEMORY} --config Live.cfg", distinct_states=1000)
    expect(12, f"{GRID} {MEMORY} --config Wrong.cfg", property="Unfinished", depth=18)


@case
def disk():
    for check, counts in (COMMIT, COMMIT_COUNTS), (GRID, GRID_COUNTS):
        folder = Path("saved search").absolute()
        expect(20, f"{check} {MEMORY} --max-depth 5", "--save", folder)
        expect(20, f"{check} --max-memory 3M --max-depth {counts['depth'] - 4}", "--resume", folder)
        assert not (folder / "states").exists(), "the search has not moved to disk"
        expect(0, f"{check} --max-memory 3M", "--resume", folder, **counts)
        shutil.rmtree(folder)  # on Windows, this shows that the files are closed
        expect(0, f"{check} --max-memory 3M", "--disk", folder, **counts)
        assert not folder.exists()


@case
def growing_capacities():
    for name, memory in ("in memory", MEMORY), ("on disk", "--max-memory 2M"):
        check = f"check words.spec --no-swarm {memory}"
        expect(20, f"{check} --max-depth 3", "--save", name)
        expect(0, check, "--resume", name, distinct_states=2**18 - 1)
        assert not Path(name, "checkpoint.wider").exists()


@case
def walks():
    for flags in MEMORY, f"{MEMORY} --swarm --threads 2":
        expect(12, f"simulate two_phase_commit -i hasty --seed 0 {flags}")
        expect(12, f"simulate Grid.tla --config Wrong.cfg --seed 0 {flags}")


@case
def proofs():
    expect(0, f"prove two_phase_commit {MEMORY}", verdict="holds")
    expect(12, f"prove two_phase_commit -i hasty -D RM=2 --method bmc {MEMORY}")


@case
def commands():
    expect(0, "test die_hard", verdict="as_expected")
    output = run(0, "tlc -workers 2 -config Live.cfg", Path("Grid.tla").absolute())
    assert "2701 states generated, 1000 distinct states found" in output, output
    for line in "new lock", "fmt lock.spec", "show lock.spec", "docs tutorial":
        run(0, line)


@case
def logs():
    expect(0, "validate two_phase_commit", TRACES / "two_phase_commit/accepted/run.ndjson.gz")
    expect(0, "linearizable", TRACES / "register/etcd.ndjson")
    shutil.copy(TRACES / "two_phase_commit/binding.toml", ".")
    for line, log in [
        (
            "validate two_phase_commit - -b binding.toml",
            "two_phase_commit/rejected/early_commit.ndjson",
        ),
        ("linearizable -", "register/stale_read.ndjson"),
    ]:
        data = (TRACES / log).read_bytes().replace(b"\n", b"\r\n")
        done = subprocess.run([*SPECTRACE, *line.split()], input=data, capture_output=True)
        assert done.returncode == 14, done


@case
def drivers():
    expect(0, "drive drivers.py:Right --steps 200")
    expect(0, "drive drivers.py:Stamping --code-leads --steps 20 --step-timeout 1m")
    expect(14, "drive drivers.py:Wrong")
    expect(14, "drive drivers.py:Hanging --step-timeout 1s --no-shrink")
    expect(0, "drive tally.spec --steps 200 --step-timeout 1m", "--", sys.executable, "program.py")


@case
def legacy_code_page():
    environment = {**os.environ, "PYTHONIOENCODING": "cp437"}
    command = [*SPECTRACE, "check", "two_phase_commit", "-i", "hasty"]
    done = subprocess.run(command, capture_output=True, env=environment)
    assert done.returncode == 12 and b" -> " in done.stdout, done


@case
def explorer():
    statuses = []

    def browse(address):
        url = urlsplit(address)
        try:
            with contextlib.closing(HTTPConnection(url.netloc)) as connection:
                connection.request("GET", f"/?{url.query}")
                response = connection.getresponse()
                response.read()
                statuses.append(response.status)
        finally:
            press_ctrl_c()

    with (
        mock.patch("spectrace.core.commands.explore._has_browser"),
        mock.patch("webbrowser.open", lambda url: threading.Timer(1, browse, [url]).start()),
    ):
        run(0, "explore tally.spec")
    assert statuses == [200]


@case
def language_server():
    def send(method, parameters, **fields):
        body = json.dumps({"jsonrpc": "2.0", "method": method, "params": parameters, **fields})
        server.stdin.write(f"Content-Length: {len(body)}\r\n\r\n{body}".encode())
        server.stdin.flush()

    def receive():
        length = int(server.stdout.readline().split()[1])
        while server.stdout.readline().strip():
            pass
        return json.loads(server.stdout.read(length))

    path = Path("edited.spec").absolute()
    text = Path("tally.spec").read_text() + "invariant Small: count < 2\n"
    path.write_text(text)
    document = {"uri": path.as_uri(), "languageId": "spectrace", "version": 1, "text": text}
    with subprocess.Popen([*SPECTRACE, "lsp", "--time-limit", "5m"], **PIPES) as server:
        send("initialize", {"capabilities": {}}, id=1)
        receive()
        send("textDocument/didOpen", {"textDocument": document})
        assert receive()["params"] == {"uri": path.as_uri(), "diagnostics": []}
        check = {"command": "spectrace.check", "arguments": [path.as_uri(), "three"]}
        send("workspace/executeCommand", check, id=2)
        receive()
        lenses = "spectrace.stop"
        while "spectrace.stop" in lenses:  # the check is running
            time.sleep(0.2)
            send("textDocument/codeLens", {"textDocument": {"uri": path.as_uri()}}, id=3)
            while (answer := receive()).get("id") != 3:  # the verdict is also announced
                pass
            lenses = str(answer)
        assert "violates Small" in lenses, lenses


@case
def interrupts():
    def interrupt_once(_):
        if presses:
            presses.pop()()

    presses = [press_ctrl_c]
    endless = {"sizes": {"RM": 14}, "symmetry": False, "max_memory": 200 << 20, "threads": 2}
    with contextlib.suppress(KeyboardInterrupt):
        result = spectrace.check("two_phase_commit", **endless, progress=interrupt_once)
        assert result.stopped_by == "interrupt"
    assert spectrace.check("two_phase_commit", **endless, time_limit=1).stopped_by == "time"
    with raises(TimeLimitExceeded), enforce_deadline(time.perf_counter() + 0.1):
        while True:
            pass
    with (
        raises(regex.TooCostly),
        mock.patch.object(regex, "SEARCH_SECONDS", 0.1),
        regex.limit_search_time(),
    ):
        regex.search(re.compile("(a+)+b"), "a" * 100)


LARGE_FRAME = """
define i64 @sixth(i64, i64, i64, i64, i64, i64 %last) nounwind {
  %frame = alloca [100000 x i64]
  store volatile i64 %last, ptr %frame
  %value = load volatile i64, ptr %frame
  ret i64 %value
}
"""


@case
def machine_code():
    if os.environ.get("SPECTRACE_BUILD_TARGETS"):  # all cases must run the cross-compiled kernels
        assert get_kernels("search/bfs")._precompiled
    engine = create_engine(emit_object_code(LARGE_FRAME))
    assert (b"__chkstk" in emit_object_code(LARGE_FRAME)) == (sys.platform == "win32")
    sixth = ctypes.CFUNCTYPE(*[ctypes.c_int64] * 7)(engine.get_function_address("sixth"))
    with start_pool(1) as pool:
        assert pool.submit(sixth, 1, 2, 3, 4, 5, 6).result() == 6
        assert native.synchronise_code()
    region = Region(1 << 30)
    sparse = region.view("u1", 1 << 30)[:: 1 << 26]
    sparse[:] = 1
    region.clear(0, 1 << 29)
    assert sparse.tolist() == [0] * 8 + [1] * 8


@case
def locks_and_processes():
    with open("lock", "wb") as first, open("lock", "wb") as second:
        files.lock_file(first.fileno(), wait=False)
        with raises(BlockingIOError):
            files.lock_file(second.fileno(), wait=False)
    sleeper = [sys.executable, "-uc", "import time; print(); time.sleep(3600)"]
    parent = f"import subprocess, sys; subprocess.run({sleeper!a}, stdout=sys.stdout)"
    with processes.ProcessTree([sys.executable, "-c", parent], **PIPES) as tree:
        assert tree.stdout.readline() and processes.is_alive(tree.pid)
        tree.stop()
        assert not processes.is_alive(tree.pid)
        assert tree.stdout.read() == b""  # which waits for the sleeper, too


def main(names):
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it
    failed = []
    with tempfile.TemporaryDirectory(prefix="spectrace é ") as folder, contextlib.chdir(folder):
        shutil.copytree(HERE / "inputs", folder, copy_function=shutil.copy, dirs_exist_ok=True)
        for name in names or CASES:
            faulthandler.dump_traceback_later(HANG_SECONDS, exit=True)
            start = time.process_time()
            try:
                CASES[name]()
            except Exception:
                traceback.print_exc()
                failed.append(name)
            status = "FAILED" if name in failed else "ok"
            print(f"{name}: {status} ({time.process_time() - start:.1f} s of CPU)", flush=True)
    print(f"failed: {failed}" if failed else "all cases agree")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
