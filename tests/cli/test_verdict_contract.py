"""Every command that gives a verdict accounts for what it has not checked, in the same way."""

import json
import shlex
from pathlib import Path

import pytest
from called import Command

from spectrace.core.base.not_checked import Unchecked

pytestmark = pytest.mark.verdict
LAMP = """protocol lamp
single process Lamp
    var lit: bool = false
    var used: bool = false
    action Toggle
        lit := not lit
        used := true
invariant Either: used or not lit
"""
DRIVER = """from spectrace.testing import Driver, action

class LampDriver(Driver, spec="whole.spec"):
    def setup(self):
        self.lit = self.used = False

    @action
    def Toggle(self):
        self.lit = not self.lit
        self.used = True

    def observe(self):
        return {{name: getattr(self, name) for name in {observed}}}
"""
WRITE = {"client": 0, "op": "write", "value": 1, "start": 0, "end": 1}
READ = {"client": 0, "op": "read", "result": 1, "start": 2, "end": 3}
STEP = {"action": "Toggle"}
MODULE = "---- MODULE Lamp ----\nVARIABLE lit\nInit == lit = TRUE\nToggle == lit' = ~lit\n===="


def format_lines(*lines: dict) -> str:
    return "".join(f"{json.dumps(line)}\n" for line in lines)


# Each `whole` input is checked completely, and each `partial` one has something more.
FILES = {
    "whole.spec": f"{LAMP}instance one: expect holds\n",
    "partial.spec": f"{LAMP}liveness Never: eventually false\ninstance one:\n    view lit, used\n",
    "whole_run.spec": f"{LAMP}instance one: expect holds\n",  # a run would refute `Never`
    "partial_run.spec": f"{LAMP}reachable Odd: lit and not used\ninstance one: expect holds\n",
    "Lamp.tla": MODULE,
    "whole.cfg": "INIT Init NEXT Toggle",
    "partial.cfg": "INIT Init NEXT Toggle CONSTANT Watts = 40",
    "whole_sweep.toml": '[[run]]\nspec = "whole.spec"\n',
    "partial_sweep.toml": '[[run]]\nspec = "partial.spec"\n',
    "binding.toml": '[[event]]\nwhen = \'action == "Toggle"\'\ndo = "Toggle"\n',
    "whole.ndjson": format_lines(STEP, STEP),
    "partial.ndjson": format_lines(STEP, {**STEP, "watts": 40}),
    "whole_history.ndjson": format_lines(WRITE, READ),
    "partial_history.ndjson": format_lines({**WRITE, "unless": 2}, READ),
    "whole.py": DRIVER.format(observed=["lit", "used"]),
    "partial.py": DRIVER.format(observed=["lit"]),
}
# With the verdict and the exit code of the partial input: 20 for a gap, and 0 for a remark.
COMMANDS = {
    "check {}.spec": ("unknown", 20),
    "check Lamp.tla --config {}.cfg": ("holds", 0),
    "simulate {}.spec --seed 1": ("unknown", 20),
    "test {}.spec": ("unknown", 20),
    "scenario Lamp.tla Toggle --config {}.cfg": ("possible", 0),
    "weaken {}.spec": ("done", 20),
    "weaken Lamp.tla --config {}.cfg": ("done", 0),
    "tlc -config {}.cfg Lamp.tla": ("holds", 0),
    "prove {}.spec --instance-only": ("unknown", 20),
    "validate whole.spec {}.ndjson": ("accept", 0),
    "validate Lamp.tla {}.ndjson --config whole.cfg": ("accept", 0),
    "linearizable {}_history.ndjson": ("accept", 0),
    "drive {}.py": ("accept", 0),
    "run {}_run.spec --simulate --duration 1s": ("nothing_found", 0),
    "sweep {}_sweep.toml --jobs 1": ("unknown", 20),
}
BLOCKING = ("gap", "remark")  # with --strict
KEYS = {"kind", "subject", "reason", "remedy", "place", "intended", "gap", "weight", "cause"}


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("command", COMMANDS)
def test_the_account(
    command: str, cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        Path(name).write_text(text)
    name, *whole = command.format("whole").split()
    _, *partial = command.format("partial").split()

    assert cli(name, "--json", *whole).json["not_checked"] == []
    text = cli(name, "--strict", *whole)
    assert text.code == 0 and "not checked" not in text.out, text.out

    lenient = cli(name, "--json", *partial)
    entries = lenient.json["not_checked"]
    verdict, code = COMMANDS[command]
    assert (lenient.json["verdict"], lenient.code) == (verdict, code)
    assert any(entry["gap"] for entry in entries) == (code == 20)
    assert any(entry["weight"] in BLOCKING for entry in entries)
    assert all(entry.keys() == KEYS and Unchecked(entry["kind"]) for entry in entries)
    text = cli(name, "--strict", *partial)
    assert text.code == 20 and "not checked" in text.out and "exit code 20" in text.out, text.out
    assert all(entry["subject"] in text.out for entry in entries if entry["weight"] in BLOCKING)

    flags = paste_declarations(text.out, is_last=name != "tlc")
    declared = cli(name, "--strict", *partial, *flags)
    assert declared.code == 0 and declared.out.count("not checked") <= 1, declared.out
    if name != "tlc":
        verbose = " ".join(cli(name, "-v", *partial, *flags).out.split())
        assert all(entry["subject"] in verbose and entry["reason"] in verbose for entry in entries)


def paste_declarations(report: str, is_last: bool) -> list[str]:
    """Does what the end of a report says, and returns the flags to add."""
    where, *lines = report.partition("unless you declare in the ")[2].splitlines()
    text = "".join(f"\n    {line.strip()}" for line in (lines if is_last else lines[:1])) + "\n"
    if where.startswith("command line"):
        return shlex.split(text)
    if where.startswith("binding"):
        Path("binding.toml").write_text(text + FILES["binding.toml"])
        return []
    files = {"instance": "partial.spec", "configuration": "partial.cfg", "driver": "partial.py"}
    file = files[where.split()[0].rstrip(":")]
    Path(file).write_text(FILES[file] + text)
    return []
