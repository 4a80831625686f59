"""The page of every command shows the failure and the omissions that the terminal prints."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path
from types import SimpleNamespace

import pytest
from called import REPO, Command
from pictured import Page

import spectrace
from spectrace.cli import COMMANDS, import_command
from spectrace.core.report.failures import failure_from
from spectrace.experiments.sweeps import page as sweep_page

pytestmark = pytest.mark.verdict
TICKER = """protocol ticker
var n: 0..4 = 0
action Tick
    require n < 4
    n += 1
terminal: true
"""
COUNTER = """protocol counter
var x: 0..4 = 0
action Step
    require x < 4
    x += 1
"""
STOPS = f"{COUNTER}terminal: true\n"
JUMPS = f"{STOPS}action Jump\n    require x == 1\n    x := 3\n"
MODULE = """---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Step == x < 4 /\\ x' = x + 1
Spec == Init /\\ [][Step]_x
Small == x < 2
Ends == <>(x = 9)
====
"""
DRIVER = """from spectrace.testing import Driver, action

class CounterDriver(Driver, spec="{spec}"):
    def setup(self):
        self.x = 0

    @action
    def Step(self):
        self.x += {step}

    def observe(self):
        return {{"x": self.x}}
"""
SCENARIOS = """scenario fine
    Step
scenario far
    Step
    expect x == 4
scenario small
    Step
    Step
"""
SENDER = """protocol sender
type Peer = 1..3
network fifo capacity 12
message Part(n: 0..3)
single process Sender
    var done: bool = false
    action Flush
        require not done
        done := true
{body}
process Peer
    on Part(n)
        pass
invariant Idle: not done
"""
WRITE = {"client": 0, "op": "write", "value": 1, "start": 0, "end": 1}
READ = {"client": 0, "op": "read", "result": 1, "start": 2, "end": 3}
STEP = {"action": "Step"}
RECORD = REPO / "traces" / "two_phase_commit" / "rejected" / "run_false_guard.ndjson.gz"


def format_lines(*lines: dict) -> str:
    return "".join(f"{json.dumps(line)}\n" for line in lines)


FILES = {
    "ticker.spec": TICKER,
    "eager.spec": TICKER.replace("ticker", "eager").replace("action", "fair action"),
    "plain.spec": STOPS,
    "deadlock.spec": COUNTER,
    "invariant.spec": f"{STOPS}invariant Small: x < 2\n",
    "liveness.spec": f"{STOPS}liveness Ends: eventually x == 4\n",
    "refinement.spec": f"{JUMPS}refines ticker\n    n = x\n",
    "start.spec": f"{STOPS}refines ticker\n    n = 4\n",
    "mapping.spec": f"{STOPS}refines ticker\n    n = x * (2 - x) // (2 - x)\n",
    "fairness.spec": f"{STOPS}refines eager\n    n = x\n",
    "error.spec": f"{STOPS}invariant Ratio: 4 // (2 - x) != 7\n",
    "gap.spec": f"{STOPS}liveness Ends: eventually x == 4\ninstance one:\n    view x\n",
    "remark.spec": f"{STOPS}action Never\n    require x > 2 * x\n    x := 0\n",
    "hidden.spec": f"{COUNTER}    y := not y\nterminal: true\nvar y: bool = false\n",
    "scenarios.spec": f"{STOPS}invariant Small: x < 2\n{SCENARIOS}",
    "M.tla": MODULE,
    "M.cfg": "SPECIFICATION Spec INVARIANT Small",
    "live.cfg": "SPECIFICATION Spec PROPERTY Ends CHECK_DEADLOCK FALSE",
    "gap.cfg": "SPECIFICATION Spec CONSTANT Watts = 40 CHECK_DEADLOCK FALSE",
    "binding.toml": '[[event]]\nwhen = \'action == "Step"\'\ndo = "Step"\n',
    "long.ndjson": format_lines(*[STEP] * 5),
    "more.ndjson": format_lines(STEP, {**STEP, "watts": 40}),
    "stale.ndjson": format_lines(WRITE, {**READ, "result": 7}),
    "unread.ndjson": format_lines({**WRITE, "unless": 2}, READ),
    "wrong.py": DRIVER.format(spec="plain.spec", step=2),
    "blind.py": DRIVER.format(spec="hidden.spec", step=1),
}
# A command, its exit code, and what both the terminal and the page must say.
FAILURES = [
    ("scenario refinement.spec Step Jump Step", 0, "violated: ticker does not allow step 2"),
    ("scenario invariant.spec Step Step", 0, "violated: Small is false after step 2"),
    ("scenario error.spec Step Step", 0, "Ratio has no value"),
    ("scenario plain.spec Step 'expect x == 3'", 12, "`x == 3` is false then"),
    ("scenario scenarios.spec", 12, "impossible: far"),
    ("scenario scenarios.spec --strict", 12, "violated: Small is false after step 2"),
    ("scenario M.tla Step Step", 0, "violated: Small"),
    ("scenario M.tla Step --config gap.cfg --strict", 20, "Watts"),
    ("check invariant.spec", 12, "violated: Small"),
    ("check deadlock.spec", 11, "deadlock"),
    ("check liveness.spec", 13, "violated: Ends"),
    ("check refinement.spec", 12, "violated: ticker"),
    ("check error.spec", 75, "division by zero"),
    ("check gap.spec", 20, "property Ends"),
    ("check remark.spec --strict", 20, "exit code 20"),
    ("check plain.spec --max-states 2", 20, "unknown"),
    ("check M.tla", 12, "violated: Small"),
    ("check M.tla --config live.cfg", 13, "violated: Ends"),
    ("check M.tla --config gap.cfg --strict", 20, "Watts"),
    ("prove invariant.spec", 12, "violated: Small"),
    ("prove invariant.spec --depth 3", 12, "violated: Small"),
    ("prove gap.spec", 20, "property Ends"),
    ("prove M.tla", 12, "Small"),
    ("validate plain.spec long.ndjson", 14, '{"action":"Step"}'),
    ("validate invariant.spec long.ndjson", 14, "Small"),
    ("validate plain.spec more.ndjson --strict", 20, "watts"),
    ("validate M.tla long.ndjson", 14, "Small"),
    ("validate two_phase_commit RECORD", 14, '{"n":12,"at":0.097258,"node":"RM3"'),
    ("linearizable stale.ndjson", 14, "REJECT"),
    ("linearizable unread.ndjson --strict", 20, "unless"),
    ("drive wrong.py", 14, "expected:"),
    ("drive blind.py --strict", 20, "exit code 20"),
]
SLOW = re.compile(r"check (?!remark)|prove invariant")


@pytest.fixture(autouse=True)
def folder(cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        Path(name).write_text(text, encoding="utf-8")


def squeeze(text: str) -> str:
    """The text without what wrapping changes."""
    return "".join(text.split())


def read_header(page: str) -> str:
    """The text at the top of a page, apart from the folded copy of the terminal's."""
    header = page.partition("<header>")[2].partition("</header>")[0]
    return "".join(Page(header.partition('<details id="printed"')[0]).words)


def list_red_steps(page: str) -> list[str]:
    return re.findall(r'<tr data-n="(\d+)" class="[^"]*wrong', page)


@pytest.mark.slow
def test_no_command_with_a_page_is_left_out() -> None:
    with_page = {name for name in COMMANDS if "html" in import_command(name).command.flags}
    assert with_page == {command.split()[0] for command, _, _ in FAILURES}


@pytest.mark.parametrize(
    ("command", "code", "failure"),
    [
        pytest.param(*case, id=case[0], marks=[pytest.mark.slow] if SLOW.match(case[0]) else [])
        for case in FAILURES
    ],
)
def test_a_page_shows_the_failure(cli: Command, command: str, code: int, failure: str) -> None:
    words = [RECORD if word == "RECORD" else word for word in shlex.split(command)]
    outcome = cli(*words, "--html", "page.html")
    assert outcome.code == code and squeeze(failure) in squeeze(outcome.out), outcome
    page = Path("page.html").read_text(encoding="utf-8")
    assert failure in read_header(page) and 'class="claim bad"' in page
    assert squeeze(outcome.out) in squeeze("".join(Page(page).words))


def test_a_pass_is_not_red_and_names_what_it_leaves_out() -> None:
    result = spectrace.scenario("M.tla", ["Step"], config="gap.cfg")
    assert (result.verdict, result.exit) == ("possible", 0)
    assert "Watts" in read_header(result.html()) and "claim bad" not in result.html()
    assert "Watts" in result.draw("svg")
    result.strict = True
    assert result.exit == 20 and "Watts" in result.draw("mermaid")


@pytest.mark.parametrize(("strict", "code"), [(False, 0), (True, 20)])
def test_an_omission_that_fails_is_shown_as_the_reason(strict: bool, code: int) -> None:
    result = spectrace.scenario("M.tla", ["Step"], config="gap.cfg")
    result.strict = strict
    reasons = re.findall(r'<div class="why">(.*?)</div>', result.html(), re.DOTALL)
    assert (result.exit, "Watts" in "".join(reasons)) == (code, strict)


def test_an_accepted_record_is_not_red(cli: Command) -> None:
    cli("run", "two_phase_commit", "--simulate", "--duration", "1s", "--record", "run.ndjson")
    outcome = cli("validate", "two_phase_commit", "run.ndjson", "--html", "-")
    assert outcome.code == 0 and "ACCEPT" in outcome.err
    assert "accept" in read_header(outcome.out) and "claim bad" not in outcome.out


def test_a_scenario_without_a_trace() -> None:
    result = spectrace.scenario("plain.spec", ["...", "expect x == 4"], max_states=1)
    assert (result.verdict, result.exit) == ("unknown", 20) and not result.pictured()
    assert "unknown" in read_header(result.html()) and 'class="claim bad"' in result.html()


def test_a_scenario_that_passes_is_not_among_the_failures(cli: Command) -> None:
    assert cli("scenario", "scenarios.spec", "--html", "page.html").code == 12
    header = read_header(Path("page.html").read_text(encoding="utf-8"))
    assert "far" in header and "Small" in header and "fine" not in header


def test_the_page_of_an_error_has_its_hint() -> None:
    page = failure_from(spectrace.UsageError("no such step", "try <Step>")).html()
    assert "hint: try &lt;Step&gt;" in page and 'class="claim bad"' in page


def test_the_page_of_a_sweep(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sweep_page, "draw", lambda *_: b"<svg/>")  # Matplotlib is slow to import
    text = "<b>\u202e"
    plot = SimpleNamespace(title=text)
    plan = SimpleNamespace(title=text, about=text, text=f"{text}\nnext", plots=[plot])
    results = sweep_page.render_results(plan, [plot], [(text, [[text], [text]])], [text])
    page = sweep_page.render_page(plan, results, {"versions": [text], "machine": [text]})
    assert "<b>" not in page and "\u202e" not in page and "&lt;b&gt;\\u202e\nnext" in page


def test_a_scenario_marks_the_step_that_fails() -> None:
    page = spectrace.scenario("refinement.spec", ["Step", "Jump", "Step"]).html()
    assert list_red_steps(page) == ["2"]


@pytest.mark.parametrize(
    ("spec", "shown", "is_red"),
    [
        ("invariant.spec", "violates Small", True),
        ("deadlock.spec", "deadlock", True),
        ("refinement.spec", "violates ticker", True),
        ("start.spec", "violates ticker", True),
        ("mapping.spec", "violates ticker (division by zero", True),
        ("fairness.spec", "not checked here: the fairness of eager", False),
        ("liveness.spec", "not checked here: Ends", False),
        ("gap.spec", "not checked here: Ends", False),
        ("M.tla --config live.cfg", "not checked here: Ends", False),
        ("M.tla --config gap.cfg", "Watts", False),
    ],
)
def test_a_state_graph(cli: Command, spec: str, shown: str, is_red: bool) -> None:
    outcome = cli("export", *spec.split(), "--to", "html")
    header = read_header(outcome.out)
    assert outcome.code == 0 and shown in header, header
    assert ("claim bad" in outcome.out) == is_red == ("not checked" not in header)


@pytest.mark.parametrize(
    ("spec", "steps", "shown"),
    [
        ("refinement.spec", "Step Jump Step", "violated: ticker (at step 2)"),
        ("refinement.spec", "Step Jump", "violated: ticker"),
        ("invariant.spec", "Step Step", "invariant Small is false"),
    ],
)
def test_a_saved_trace(cli: Command, spec: str, steps: str, shown: str) -> None:
    run = spectrace.explorer(spec)
    for step in steps.split():
        run.take(step)
    run.save("saved.itf.json")
    assert shown in str(run) and shown in cli("show", "saved.itf.json").out
    page = cli("show", "saved.itf.json", "--as", "html").out
    assert shown in read_header(page) and list_red_steps(page) == ["2"]
    recorded = spectrace.explorer("saved.itf.json").go([0] * (len(run) + 1))
    assert shown in str(recorded) and shown in str(recorded.go([0, 0, 0]))
    assert shown not in str(recorded.back())


@pytest.mark.parametrize(
    ("loop", "sent"),
    [
        ("n in [1, 2, 1]: send Part(n) to 1", "Part(1) to 1, Part(2) to 1, Part(1) to 1"),
        ("n in [1, 1]: send Part(n) to 1", "Part(1) to 1, Part(1) to 1"),
        ("p in [3, 1, 2]: send Part(0) to p", "Part(0) to 3, 1, 2"),
        (
            "p in [3, 1]: send Part(0) to p: send Part(p) to p",
            "Part(0) to 3, Part(3) to 3, Part(0) to 1, Part(1) to 1",
        ),
    ],
    ids=["alternating", "repeated", "multicast", "interleaved"],
)
def test_messages_are_in_the_order_of_sending(loop: str, sent: str) -> None:
    body = "        for " + loop.replace(": ", "\n            ")
    result = spectrace.check(SENDER.format(body=body), engine="python")
    assert (result.verdict, result.exit) == ("violated", 12)
    diagram = "".join(Page(result.html().partition("</header>")[2]).words)
    for text in (str(result), diagram):
        assert f"sends {sent}\n" in text.replace("Peer ", "")


@pytest.mark.parametrize("network", ["set", "bag", "fifo"])
@pytest.mark.parametrize(
    ("peers", "receivers"),
    [
        ("sort Peer\ninstance many: Peer = 11", ", ".join(f"Peer{n}" for n in range(1, 12))),
        ("type Peer = -2..1", "Peer -2, Peer -1, Peer 0, Peer 1"),
        ("enum Peer = caroline, di, bob", "bob, caroline, di"),
    ],
    ids=["identities", "numbers", "names"],
)
def test_a_loop_over_a_set_sends_in_the_same_order_in_every_run(
    network: str, peers: str, receivers: str
) -> None:
    text = SENDER.format(body="        for p in Peer\n            send Part(0) to p")
    text = text.replace("type Peer = 1..3", peers).replace("fifo capacity 12", network)
    result = spectrace.check(text, engine="python")
    assert (result.verdict, result.exit) == ("violated", 12)
    assert f"sends Part(0) to {receivers} " in " ".join(str(result).split())
