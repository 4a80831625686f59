r"""Looks for speed cliffs: puts each TLA+ operator into a hot action, and runs each mode of `tlc`.

    python benchmarks/cliffs.py operators [--only REGEX] [--states N] [--tlc CLASSPATH]
    python benchmarks/cliffs.py modes [--only REGEX] [--states N] [--tlc CLASSPATH]

Without TLC, `operators` is quick: it searches in this process, and shows the calls of Python and
their share of the time. With TLC, each case runs in a process of each tool, and the exit code is 1
if their counts differ. The calls are in tla/operators.toml.
"""

from __future__ import annotations

import argparse
import re
import sys
import tempfile
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from measuring import measure
from tools import spectrace_command

from spectrace.engines.native.tla.run import TlaExploration
from spectrace.tla.language.load import load
from spectrace.tla.semantics.evaluator import Evaluator

MAX_SECONDS = 600  # for one process
COUNTS = re.compile(r"^\d+ states generated, \d+ distinct", re.M)
SLOWNESS = re.compile(r"^Warning: (.*machine code.*)", re.M)
COUNTERS = r"""
CONSTANT Nodes
VARIABLES c, x
Size == CHOOSE n \in 1..70 : n ^ 5 >= States
Init == c = [p \in Nodes |-> 1] /\ x = 0
Step(p) == c[p] < Size /\ c' = [c EXCEPT ![p] = @ + 1] /\ x' = x + 1
Next == \E p \in Nodes : Step(p)
Spec == Init /\ [][Next]_<<c, x>> /\ WF_c(Next)
Chain == Init /\ [][x < 5 * States /\ x' = x + 1 /\ c' = c]_<<c, x>>
Swaps == Permutations(Nodes)
View == c
Second == x # 1
Grows == [][\A p \in Nodes : c'[p] >= c[p]]_c
Ends == <>(\A p \in Nodes : c[p] = Size)
Shown == PrintT(c)
Level == TLCGet("level") < 999
Time == TLCSet("exit", TLCGet("duration") > 9999)
Budget == TLCGet("distinct") > 99 * States => TLCSet("exit", TRUE)
Bounded == TLCGet("distinct") < 99 * States
"""
# the flags, and the configuration after SPECIFICATION
MODES = {
    "search": ("", "Spec"),
    "two workers": ("-workers 2", "Spec"),
    "-tool": ("-tool", "Spec"),
    "-coverage": ("-coverage 1", "Spec"),
    "-checkpoint": ("-checkpoint 1", "Spec"),
    "-continue": ("-continue", "Spec INVARIANT Second"),
    "-dump": ("-dump states", "Spec"),
    "-dump dot": ("-dump dot,actionlabels graph", "Spec"),
    "-simulate": ("-simulate num={walks}", "Spec"),
    "-generate": ("-generate num={walks}", "Spec"),
    "StateDeque": ("-Dtlc2.tool.queue.IStateQueue=StateDeque", "Spec"),
    "symmetry": ("", "Spec SYMMETRY Swaps"),
    "view": ("", "Spec VIEW View"),
    "action property": ("", "Spec PROPERTY Grows"),
    "liveness": ("", "Spec PROPERTY Ends"),
    "printing": ("", "Spec INVARIANT Shown"),
    "level": ("", "Spec CONSTRAINT Level"),
    "exit by time": ("", "Spec CONSTRAINT Time"),
    "exit by states": ("", "Spec CONSTRAINT Budget"),
    "exit and liveness": ("", "Spec CONSTRAINT Time PROPERTY Ends"),
    "statistics": ("", "Spec CONSTRAINT Bounded"),
    "chain": ("", "Chain"),
    "chain and exit": ("", "Chain CONSTRAINT Time"),
}


class Case(NamedTuple):
    name: str
    module: str
    config: str
    flags: str = ""


def write_module(states: int, body: str, extended: str = "TLC") -> str:
    modules = ", ".join(dict.fromkeys(["Integers", "Sequences", "FiniteSets", "TLC", extended]))
    return f"---- MODULE Case ----\nEXTENDS {modules}\nStates == {states}\n{body}\n====\n"


def list_operators(states: int) -> Iterator[Case]:
    table = tomllib.loads((Path(__file__).parent / "tla/operators.toml").read_text())
    lines = ["VARIABLES x, y", r"Init == x = 1 /\ y = <<>>"]
    lines += [f"{name} == {value}" for name, value in table["operands"].items()]
    for module, calls in table["calls"].items():
        for call in map(str.strip, calls.split(";")):
            step = rf"Next == 2 * x < States /\ y' = <<{call}>> /\ x' \in {{2 * x, 2 * x + 1}}"
            text = write_module(states, "\n".join([*lines, step]), module)
            yield Case(f"{module}: {call}", text, "INIT Init NEXT Next")


def list_modes(states: int) -> Iterator[Case]:
    for name, (flags, sections) in MODES.items():
        config = f"CONSTANT Nodes = {{n1, n2, n3, n4, n5}} SPECIFICATION {sections}"
        yield Case(name, write_module(states, COUNTERS), config, flags.format(walks=states // 20))
    claim = r"ASSUME \A a \in 1..(States \div 100), b, c \in 1..70 : a * b # a * c \/ b = c"
    yield Case("assumption", write_module(states, claim), "")


def survey(case: Case) -> None:
    model = load("Case.tla", text=case.module, config_text=case.config).model
    exploration = TlaExploration(model, Evaluator(model), deadlock=False)
    outcome = exploration.run()
    exploration.close()
    assert outcome.kind is None, f"{case.name}: {outcome.kind}"
    fallback = exploration.machine.fallback
    seconds = outcome.search.cpu_seconds
    calls = fallback.evaluations + fallback.expansions
    share = sum(fallback.seconds.values()) / seconds
    print(f"{1e6 * seconds / outcome.search.distinct:8.2f} {calls:8} {share:6.0%}  {case.name}")


def compare(case: Case, class_path: str | None) -> bool:
    """Returns whether both tools have succeeded, with the same counts."""
    properties = [flag for flag in case.flags.split() if flag.startswith("-D")]
    flags = [flag for flag in case.flags.split() if flag not in properties]
    commands = [[*spectrace_command(), "tlc", *properties]]
    if class_path:
        commands.append(["java", "-XX:+UseParallelGC", *properties, "-cp", class_path, "tlc2.TLC"])
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "Case.tla").write_text(case.module)
        Path(scratch, "Case.cfg").write_text(case.config)
        words = ["-deadlock", "-workers", "1", *flags, "Case"]
        runs = [measure([*command, *words], Path(scratch), MAX_SECONDS) for command in commands]
    counts = {tuple(COUNTS.findall(run.stdout)) for run in runs}
    agrees = len(counts) == 1 and not any(run.exit_code for run in runs)
    versus = f"{runs[1].cpu:8.1f} {runs[1].cpu / runs[0].cpu:6.1f}" if class_path else " " * 15
    remarks = [*SLOWNESS.findall(runs[0].stdout), *["FAILS OR DIFFERS"] * (not agrees)]
    print(f"{runs[0].cpu:8.1f} {versus}  {'; '.join([case.name, *remarks])}", flush=True)
    return agrees


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("cases", choices=["operators", "modes"])
    parser.add_argument("--only", default="", help="a regular expression for the names of cases")
    parser.add_argument("--states", type=int, help="default: 5,000,000 with TLC, else 20,000")
    parser.add_argument("--tlc", help="the class path with TLC and the Community Modules")
    options = parser.parse_args()
    states = options.states or (5_000_000 if options.tlc else 20_000)
    listed = (list_operators if options.cases == "operators" else list_modes)(states)
    cases = [case for case in listed if re.search(options.only, case.name)]
    if options.cases == "operators" and not options.tlc:
        print("us/state    calls Python")
        for case in cases:
            survey(case)
        return 0
    print("   CPU s    TLC s  ratio")
    agreements = [compare(case, options.tlc) for case in cases]
    return int(not all(agreements))


if __name__ == "__main__":
    sys.exit(main())
