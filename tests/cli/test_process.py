"""The command as a process: Ctrl-C, terminals, closed pipes, full disks, standard input, and which
modules are imported.
"""

from __future__ import annotations

import io
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from called import HERE, Outcome, command, environment

from spectrace import cli as command_line
from spectrace.core.checking import search

BIG = ["check", "two_phase_commit", "-D", "RM=14", "--no-symmetry", "--max-memory", "2G"]


@pytest.fixture(autouse=True)
def ctrl_c() -> Iterator[None]:
    """Restores the SIGINT handler: a shell starts background jobs with SIGINT ignored, and
    subprocesses inherit that.
    """
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, before)


def start(*args: object, **how: object) -> subprocess.Popen[str]:
    pipes: dict[str, object] = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **how}
    return subprocess.Popen(
        command(*args), text=True, env=environment(), cwd=HERE / "specs", **pipes
    )


def interrupt(*args: object, signals=(signal.SIGINT,)) -> tuple[int, str, str]:
    """Presses Ctrl-C at the first line of progress.

    Returns the exit code, stdout, and stderr, which is a terminal.
    """
    terminal, end = os.openpty()
    p = start(*args, stderr=end)
    os.close(end)
    seen = b""
    while b"depth" not in seen:
        seen += os.read(terminal, 4096)
    for number in signals:
        p.send_signal(number)
    out, _ = p.communicate(timeout=60)
    seen += rest(terminal)
    return p.returncode, out, seen.decode()


def rest(terminal: int) -> bytes:
    """Reads the remaining output after the process has ended, and closes the terminal."""
    seen = b""
    try:
        while data := os.read(terminal, 4096):
            seen += data
    except OSError:
        pass
    os.close(terminal)
    return seen


@pytest.mark.verdict
@pytest.mark.slow
def test_interrupt_gives_a_partial_verdict():
    code, out, err = interrupt(*BIG, "--json")
    assert code == 130, err
    data = json.loads(out)
    assert (data["verdict"], data["stopped_by"], data["exhaustive"]) == (
        "unknown",
        "interrupt",
        False,
    )
    assert data["distinct_states"] > 0


@pytest.mark.slow
def test_interrupt_in_text():
    code, out, err = interrupt(*BIG)
    assert code == 130, err
    assert "unknown: stopped by Ctrl-C" in out and "not exhaustive" in out
    assert "Traceback" not in err and err.endswith("\x1b[2K")


EARLY = """
import os, signal, sys
class Pressed:
    def find_spec(self, name, *_):
        if name == "spectrace.cli":
            os.kill(os.getpid(), signal.SIGINT)
sys.meta_path.insert(0, Pressed())
"""


@pytest.mark.parametrize(
    "begin",
    [
        "from spectrace.start import main; main()",
        "import runpy; runpy.run_module('spectrace', {}, '__main__')",
    ],
)
def test_interrupt_during_imports(begin: str):
    made = [sys.executable, "-c", EARLY + begin, "list"]
    done = subprocess.run(
        made, capture_output=True, text=True, env=environment(), cwd=HERE / "specs", timeout=60
    )
    assert (done.returncode, done.stdout, done.stderr) == (130, "", "error: interrupted\n")


@pytest.mark.slow
def test_interrupt_before_the_search_is_reported_like_a_limit():
    late = EARLY.replace("spectrace.cli", "spectrace.core.engines.native.searching.search")
    made = [
        sys.executable,
        "-c",
        # The package's own finder must be in place, or it would come before that one.
        f"from spectrace.start import main{late}main()",
        "check",
        "lock.spec",
        "--json",
    ]
    done = subprocess.run(
        made, capture_output=True, text=True, env=environment(), cwd=HERE / "specs", timeout=60
    )
    assert done.returncode == 130 and json.loads(done.stdout)["stopped_by"] == "interrupt"


@pytest.mark.slow
def test_a_closed_pipe_prints_no_error():
    p = start("show", "two_phase_commit")
    assert p.stdout is not None and p.stderr is not None
    p.stdout.close()
    assert p.wait(timeout=60) in (0, 1)
    assert p.stderr.read() == ""


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="no /dev/full")
def test_full_disk():
    with open("/dev/full", "w") as full:
        done = subprocess.run(
            command("show", "lock.spec"),
            stdout=full,
            stderr=subprocess.PIPE,
            text=True,
            env=environment(),
            cwd=HERE / "specs",
        )
    assert done.returncode == 1
    assert "no space left on device" in done.stderr and "Traceback" not in done.stderr


@pytest.mark.slow
def test_standard_input(process):
    text = (HERE / "specs" / "wrong.spec").read_text()
    outcome = process("check", "-", "--json", input=text)
    assert outcome.code == 12
    assert outcome.json["file"] == "<stdin>"


@pytest.mark.slow
def test_a_real_exit_code(process):
    assert process("check", "stuck.spec", "--engine", "python").code == 11
    assert process("check", "nowhere").code == 1


def test_help_imports_nothing_heavy():
    program = (
        "import sys, spectrace.cli as c; c.run(['--help']); c.run(['check', '--help']); "
        "print(*sys.modules, file=sys.stderr)"
    )
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, env=environment(), cwd=HERE
    )
    loaded = set(done.stderr.split())
    assert "typer" in loaded and "check" in done.stdout
    assert not loaded & {"numba", "numpy", "llvmlite", "z3", "lark"}
    of_language = {name for name in loaded if name.startswith("spectrace.core.spec.language.")}
    assert of_language <= {"spectrace.core.spec.language.settings"}  # it parses the values of flags


@pytest.mark.slow
def test_show_imports_no_engine():
    program = (
        "import sys, spectrace.cli as c; c.run(['show', 'lock.spec']); print(*sys.modules, "
        "file=sys.stderr)"
    )
    done = subprocess.run(
        [sys.executable, "-c", program],
        capture_output=True,
        text=True,
        env=environment(),
        cwd=HERE / "specs",
    )
    assert not set(done.stderr.split()) & {
        "numba",
        "llvmlite",
        "z3",
        "spectrace.core.engines.native.run",
    }


@pytest.mark.slow
def test_a_cached_check_imports_no_compiler():
    program = (
        "import sys, spectrace.cli as c; c.run(['check', 'two_phase_commit', '-D', 'RM=3', "
        "'--threads', '1'])"
    )
    program += "; print(*sys.modules, file=sys.stderr)"
    for _ in range(2):
        done = subprocess.run(
            [sys.executable, "-c", program],
            capture_output=True,
            text=True,
            env=environment(),
            cwd=HERE,
        )
    assert "holds" in done.stdout
    assert not set(done.stderr.split()) & {
        "lark",
        "pydantic",
        "rich.console",
        "spectrace.core.spec.instantiate.binder",
        "spectrace.core.spec.lower.lowering",
        "spectrace.core.engines.native.codegen.compile",
    }


@pytest.mark.slow
def test_a_search_needs_no_numba():
    """Numba is not installed for users.

    The search from disk is loaded only when memory is full.
    """
    program = (
        "import sys, spectrace.cli as c; c.run(['check', 'peterson']); "
        "import spectrace.core.engines.native.searching.external"
    )
    program += "; print(*sys.modules, file=sys.stderr)"
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, env=environment(), cwd=HERE
    )
    loaded = set(done.stderr.split())
    assert "spectrace.core.engines.native.searching.external" in loaded and "holds" in done.stdout
    assert not loaded & {"numba", "z3"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "args",
    [
        [
            "simulate",
            "two_phase_commit",
            "--seed",
            "3",
            "--traces",
            "5",
            "--depth",
            "9",
            "-i",
            "hasty",
        ],
        ["check", "two_phase_commit", "-i", "hasty", "--engine", "python"],
    ],
    ids=["simulate", "check"],
)
def test_the_same_output_every_time(args):
    """The output does not depend on the order of Python's sets."""
    outs = set()
    for seed in ("1", "2", "3"):
        env = {**environment(), "PYTHONHASHSEED": seed}
        out = subprocess.run(
            command(*args), capture_output=True, text=True, env=env, cwd=HERE / "specs"
        ).stdout
        outs.add(Outcome(0, out, "").text)
    assert len(outs) == 1
    assert "violated" in outs.pop()


@pytest.mark.slow
def test_the_same_lemmas_every_time():
    spec = HERE.parents[1] / "benchmarks/lemmas/distributed_lock.spec"
    args = ["prove", str(spec), "--find-lemmas", "--no-deadlock"]
    lemmas = set()
    for seed in ("1", "2", "3"):
        env = {**environment(), "PYTHONHASHSEED": seed}
        out = subprocess.check_output(command(*args), env=env)
        lemmas.add(out[out.index(b"lemma Found1") :])
    assert len(lemmas) == 1


def test_version(process):
    from spectrace import __version__

    outcome = process("--version")
    assert (outcome.code, outcome.out) == (0, f"spectrace {__version__}\n")


@pytest.mark.slow
def test_no_colour_and_no_progress_in_a_pipe(process):
    outcome = process("check", "lock.spec", "-i", "careless", "--engine", "python")
    assert "\x1b" not in outcome.out and "\r" not in outcome.out
    assert outcome.err == ""


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


def test_progress_is_for_terminals(monkeypatch):
    from spectrace.core.engines.results import Progress
    from spectrace.core.report.text import ProgressLine

    seen = Terminal()
    monkeypatch.setattr(sys, "stderr", seen)
    ticker = ProgressLine()
    ticker(Progress(2_000_000, 9_000_000, 1_000, 12, 2.0, 48_000_000))
    assert (
        "2,000,000 states · 1.0 M/s · frontier 1,000 · depth 12 · 48.0 MB · 2.00 s"
        in seen.getvalue()
    )
    monkeypatch.setattr("spectrace.core.report.text.terminal._stderr_columns", lambda: 50)
    ticker(Progress(2_000_000, 9_000_000, 1_000, 12, 2.0, 48_000_000))
    assert seen.getvalue().endswith("2,000,000 states · depth 12 · 48.0 MB · 2.00 s")
    ticker.done()
    assert seen.getvalue().endswith("\x1b[2K")


@pytest.mark.slow
@pytest.mark.parametrize("home", [None, "/nonexistent"])
def test_without_a_writable_cache(home: str | None, tmp_path: Path):
    """Without a home or cache folder, as in some containers, a check works and prints one
    warning.
    """
    env = {
        n: x
        for n, x in environment().items()
        if n not in ("HOME", "SPECTRACE_CACHE_DIR", "XDG_CACHE_HOME")
    }
    env |= {"TMPDIR": "/nonexistent", "SPECTRACE_CACHE_DIR": "/dev/null/cache"} | (
        {"HOME": home} if home else {}
    )
    done = subprocess.run(
        command("check", HERE / "specs" / "lock.spec"),
        capture_output=True,
        text=True,
        env=env,
        cwd=tmp_path,
    )
    assert done.returncode == 0 and "holds" in done.stdout
    (line,) = done.stderr.splitlines()
    assert line.startswith("warning: compiled code is not kept")


@pytest.mark.slow
@pytest.mark.parametrize("ctrl_c_does", [signal.default_int_handler, signal.SIG_IGN])
def test_sigterm_reports_the_result_so_far(ctrl_c_does):
    """`timeout` sends it twice, and a script's background job ignores Ctrl-C."""
    signal.signal(signal.SIGINT, ctrl_c_does)
    code, out, _ = interrupt(*BIG, "--engine", "compiled", signals=[signal.SIGTERM] * 2)
    assert code == 130 and "stopped by SIGTERM" in out and "no violation in" in out


def test_test_goes_no_further_after_sigterm(tmp_path, monkeypatch, capsys):
    """Even if the signal comes too late to stop a search, as it will not come again."""

    def check_and_terminate(*arguments):
        result = check_once(*arguments)
        with suppress(KeyboardInterrupt):
            signal.raise_signal(signal.SIGTERM)
        return result

    check_once = search._check_once
    monkeypatch.setattr(search, "_check_once", check_and_terminate)
    for name in ("first", "second"):
        text = f"protocol {name}\nparam n: int\nvar x: 0..n = 0\naction Flip\n    x := n - x\n"
        text += "instance one: n = 1\n"
        (tmp_path / f"{name}.spec").write_text(text)
    assert command_line.run(["test", str(tmp_path)]) == 130
    assert "second" not in capsys.readouterr().out
