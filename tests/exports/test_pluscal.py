"""`steps` and PlusCal give the same number of states for the same algorithm."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest
from tlc import JAVA, SHORT, jar, printed

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model

PETERSON = (
    """
variables wants = [t \\in 1..2 |-> FALSE], turn \\in 1..2;
process P \\in 1..2
begin
  Rest: while TRUE do
    skip;
    Want: wants[self] := TRUE;
    Yield: turn := 3 - self;
    Wait: await turn = self \\/ ~wants[3 - self];
    Leave: wants[self] := FALSE;
  end while;
end process;
""",
    """protocol peterson
sort Thread
var wants: map Thread -> bool = {t: false for t in Thread}
var turn: Thread in Thread
steps at(me: Thread)
    while true
        action Rest
            pass
        action Want
            wants[me] := true
        action Yield
            choose other in Thread where other != me
            turn := other
        action Wait
            require turn == me or not exists t: Thread. t != me and wants[t]
        action Leave
            wants[me] := false
instance main: Thread = 2
""",
)
RETRYING = (
    """
variables tries = 0, ok = FALSE, asked = 0, answers = {};
process Server = 1
begin
  Serve: while TRUE do
    await asked > 0;
    asked := asked - 1;
    either answers := answers \\union {TRUE}; or answers := answers \\union {FALSE}; end either;
  end while;
end process;
process Client = 2
begin
  Ask: tries := tries + 1; asked := asked + 1;
  Reply: either with a \\in answers do ok := a; answers := answers \\ {a}; end with;
         or skip;
         end either;
         if tries < 3 /\\ ~ok then goto Ask; elsif ~ok then goto GiveUp; else goto Done; end if;
  GiveUp: answers := {};
end process;
""",
    """protocol retrying
var tries: 0..3 = 0
var ok: bool = false
var asked: 0..3 = 0
var answers: set[bool] = {}
steps server
    while true
        action Serve
            require asked > 0
            asked -= 1
            choose yes in bool
            answers += {yes}
steps client
    while tries < 3 and not ok
        action Ask
            tries += 1
            asked += 1
        either
            action Answer
                choose a in answers
                ok := a
                answers -= {a}
        or
            action Timeout
                pass
    if not ok
        action GiveUp
            answers := {}
terminal: client == Done
instance main:
""",
)


@pytest.mark.slow
@pytest.mark.parametrize(("pluscal", "spec"), [PETERSON, RETRYING], ids=["peterson", "retrying"])
def test_as_many_states_as_in_pluscal(pluscal: str, spec: str, tmp_path: Path) -> None:
    java = [*JAVA, *SHORT, "-cp", jar()]
    text = (
        "---- MODULE Algorithm ----\nEXTENDS Naturals\n"
        f"(* --algorithm Algorithm{pluscal}end algorithm; *)\n====\n"
    )
    (tmp_path / "Algorithm.tla").write_text(text, encoding="utf-8")
    subprocess.run(
        [*java, "pcal.trans", "Algorithm.tla"],
        cwd=tmp_path,
        check=True,
        capture_output=True,
        timeout=100,
    )
    out = printed(tmp_path / "Algorithm.tla", "-deadlock")
    match = re.search(r"([\d,]+) distinct states found", out)
    assert match and "No error has been found" in out
    result = spectrace.explore(
        bind(load_model(Source("spec", spec))), symmetry=False, deadlock=False
    )
    assert result.distinct_states == int(match[1].replace(",", ""))
