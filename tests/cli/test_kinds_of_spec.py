"""Runs each cell of the manual's table of which command takes which kind of spec."""

import json
import re
from pathlib import Path

import pytest

import spectrace

PAGE = Path(__file__).parents[2] / "docs" / "reference" / "commands.md"
# Each spec counts to LIMIT, and claims never to count beyond 2.
PROCESSES = """protocol meter
{network}
sort Peer
message Hello
single process Meter
    durable count: 0..3 = 0
    action Tick
        require count < LIMIT
        count += 1
    on Hello
        pass
process Peer
    durable greeted: bool = false
    action Greet
        require not greeted
        greeted := true
        send Hello
invariant Low: count <= 2
terminal: true
instance main: Peer = 1{faults}
"""
GLOBAL = """protocol meter
var count: 0..3 = 0
action Tick
    require count < LIMIT
    count += 1
invariant Low: count <= 2
terminal: true
"""
TLA = """---- MODULE Meter ----
EXTENDS Naturals
VARIABLE count
Init == count = 0
Tick == count < LIMIT /\\ count' = count + 1
Next == Tick
Low == count \\in 0..2
====
"""
SPECS = {
    "processes": PROCESSES.format(network="", faults=""),
    "global variables": GLOBAL,
    "`network tcp`": PROCESSES.format(network="network tcp", faults=", fault disconnect <= 1"),
    "Byzantine faults": PROCESSES.format(network="", faults=", fault byzantine(Peer) <= 1"),
    "TLA+": TLA,
}
DRIVER = """from spectrace.testing import Driver, action, on

class Meter(Driver, spec={spec!r}):
    def setup(self):
        self.count = 0

    @action
    def Tick(self):
        self.count += {step}

    def observe(self):
        return {{"count": self.count}}
"""
PEERS = """
    @action
    def Greet(self, peer):
        pass

    @on("Hello")
    def receive(self, *arguments):
        pass
"""
CHECKS = {
    "`check`": ["check"],
    "`--reduce`": ["check", "--reduce"],
    "diagrams": ["check", "--engine", "symbolic"],
    "`prove`": ["prove"],
    "`--unbounded`": ["prove", "--unbounded"],
    "`run`": ["run", "--simulate", "--duration", "1s"],
}


def list_cells():
    section = PAGE.read_text("utf-8").partition("## Which command takes which spec")[2]
    table = re.search(r"(^\|.*\n)+", section, re.MULTILINE)[0]
    table = re.sub(r"\[(.*?)\]\(.*?\)", r"\1", table)
    heading, _, *rows = ([x.strip() for x in line.split("|")[1:-1]] for line in table.splitlines())
    assert [row[0] for row in rows] == list(SPECS)
    assert heading[1:] == [*CHECKS, "`drive`", "`validate`", "`watch`"]
    return [
        pytest.param(kind, column, cell, id=f"{kind}-{column}".replace("`", ""))
        for kind, *cells in rows
        for column, cell in zip(heading[1:], cells, strict=True)
    ]


def write_spec(folder, kind, limit):
    path = folder / ("Meter.tla" if kind == "TLA+" else "meter.spec")
    path.write_text(SPECS[kind].replace("LIMIT", str(limit)))
    config = "INIT Init\nNEXT Next\nINVARIANT Low\nCHECK_DEADLOCK FALSE\n"
    (folder / "Meter.cfg").write_text(config)
    return path


def run_column(cli, folder, kind, column, has_flaw):
    """Returns the exit code. The flaw is in what the command judges: the spec, code or a log."""
    folder.mkdir()
    spec = write_spec(folder, kind, 3 if has_flaw and column in CHECKS else 2)
    if column in CHECKS:
        return cli(CHECKS[column][0], spec, *CHECKS[column][1:]).code
    if column == "`drive`":
        text = DRIVER.format(spec=str(spec), step=1 + has_flaw) + PEERS * ("Peer" in SPECS[kind])
        (folder / "meter_driver.py").write_text(text)
        return cli("drive", folder / "meter_driver.py").code
    ticks = range(2 + has_flaw)
    if column == "`validate`":
        log = folder / "log.ndjson"
        log.write_text("".join(json.dumps({"action": "Tick"}) + "\n" for _ in ticks))
        (folder / "binding.toml").write_text(
            '[[event]]\nwhen = "action == \'Tick\'"\ndo = "Tick"\n'
        )
        return cli("validate", spec, log, *["-D", "Peer=1"] * ("Peer" in SPECS[kind])).code
    try:
        watcher = spectrace.watch(spec, on_reject=lambda _: None)
    except spectrace.BindError:
        return 2
    for _ in ticks:
        watcher.did("Tick")
    return {"accept": 0, "reject": 14}[watcher.verdict]


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(("kind", "column", "cell"), list_cells())
def test_a_command_takes_a_kind_of_spec_exactly_if_the_table_says_so(
    cli, tmp_path, kind, column, cell
):
    right, flawed = (run_column(cli, tmp_path / str(x), kind, column, x) for x in (False, True))
    if cell == "no":
        assert right == flawed in (1, 2)
    else:
        assert (right, flawed in (12, 14, 15)) == (0, True), flawed
