r"""Looks for speed cliffs: puts each TLA+ operator into a hot action, and runs each mode of `tlc`.

    python benchmarks/cliffs.py operators [--only REGEX] [--states N] [--tlc CLASSPATH]
    python benchmarks/cliffs.py modes [--only REGEX] [--states N] [--tlc CLASSPATH]
    python benchmarks/cliffs.py selections [--only REGEX] [--tlc CLASSPATH]

Without TLC, `operators` is a quick survey: it searches in this process, and shows the calls of
Python and their share of the time. The calls are in tla/operators.toml.

With TLC, each case runs in a process of each tool, and their CPU times are compared. `operators`
then takes a model for each module, with all its calls that do not print, and a model for each of
the dearest calls of the survey. TLC searches each for `--seconds`, and spectrace then searches the
same states. The modes have fixed sizes, as have the selections from large sets in
tla/selections.toml. The exit code is 1 if a case fails, or if counts differ.

These models are hard cases for spectrace: their steps are trivial, no value repeats, and the
searches are so short that starting takes much of the time.
"""

from __future__ import annotations

import argparse
import re
import statistics
import sys
import tempfile
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from measuring import Measurement, measure
from tools import SERIAL_GC, make_java_command, spectrace_command

from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.tla.language.load import load
from spectrace.core.tla.semantics.evaluator import Evaluator

MAX_SECONDS = 600  # for one process
MIN_TLC_SECONDS = 10  # shorter runs mostly measure start-up, and are left out of the summary
SURVEYED_STATES = 10_000
MODE_STATES = 750_000
HEADING = "   CPU s    TLC s  ratio"
ENDLESS = 10**8  # states
UNCOMPARED = ("Print", "ReplaceAllSubSeqs(t")  # for the latter, TLC builds too large a set
TABLE = tomllib.loads((Path(__file__).parent / "tla/operators.toml").read_text())
SELECTIONS = tomllib.loads((Path(__file__).parent / "tla/selections.toml").read_text())
COUNTS = re.compile(r"^\d+ states generated, (\d+) distinct", re.M)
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
# the part of --states for the modes in which TLC is much slower or faster
SCALES = {"-dump": 0.6, "-dump dot": 0.3, "-generate": 2, "symmetry": 2, "printing": 0.7}
SCALES |= dict.fromkeys(["liveness", "exit and liveness"], 0.13)


class Case(NamedTuple):
    name: str
    module: str
    config: str
    flags: str = ""


def write_module(states: int, body: str, extended: str = "TLC") -> str:
    modules = ", ".join(dict.fromkeys(["Integers", "Sequences", "FiniteSets", "TLC", extended]))
    return f"---- MODULE Case ----\nEXTENDS {modules}\nStates == {states}\n{body}\n====\n"


def list_operators() -> Iterator[tuple[str, str]]:
    for module, calls in TABLE["calls"].items():
        yield from ((module, call.strip()) for call in calls.split(";"))


def make_case(module: str, calls: list[str], states: int) -> Case:
    """The states are the numbers up to `states`, in the order of a breadth-first search."""
    lines = ["VARIABLES x, y", r"Init == x = 1 /\ y = <<>>"]
    lines += [f"{name} == {value}" for name, value in TABLE["operands"].items()]
    values = ", ".join(f"({call})" for call in calls)
    lines.append(rf"Next == 2 * x < States /\ y' = <<{values}>> /\ x' \in {{2 * x, 2 * x + 1}}")
    name = f"{module}: {calls[0] if len(calls) == 1 else f'{len(calls)} calls'}"
    return Case(name, write_module(states, "\n".join(lines), module), "INIT Init NEXT Next")


def list_modes(states: int) -> Iterator[Case]:
    for name, (flags, sections) in MODES.items():
        config = f"CONSTANT Nodes = {{n1, n2, n3, n4, n5}} SPECIFICATION {sections}"
        size = int(states * SCALES.get(name, 1))
        yield Case(name, write_module(size, COUNTERS), config, flags.format(walks=size // 20))
    claim = r"ASSUME \A a \in 1..(States \div 100), b, c \in 1..70 : a * b # a * c \/ b = c"
    yield Case("assumption", write_module(states, claim), "")


def list_selections() -> Iterator[Case]:
    for name, body in SELECTIONS.items():
        steps = "" if "Next ==" in body else "Next == UNCHANGED x"
        yield Case(name, write_module(0, f"VARIABLE x\n{body}\n{steps}"), "INIT Init NEXT Next")


def survey(case: Case) -> float:
    """Returns the CPU seconds of the search."""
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
    return seconds


def run_case(case: Case, class_path: str | None = None) -> Measurement:
    """Runs TLC, or without its class path spectrace."""
    properties = [flag for flag in case.flags.split() if flag.startswith("-D")]
    flags = [flag for flag in case.flags.split() if flag not in properties]
    with tempfile.TemporaryDirectory() as name:
        scratch = Path(name)
        (scratch / "Case.tla").write_text(case.module)
        (scratch / "Case.cfg").write_text(case.config)
        command = [*spectrace_command(), "tlc", *properties]
        if class_path:
            command = make_java_command(class_path, scratch, SERIAL_GC, *properties)
        return measure(
            [*command, "-deadlock", "-workers", "1", *flags, "Case"], scratch, MAX_SECONDS
        )


class Comparison:
    def __init__(self, class_path: str | None, least_seconds: float) -> None:
        self.class_path = class_path
        self.least_seconds = least_seconds
        self.ratios: dict[str, float] = {}
        self.has_failed = False

    def add_mode(self, case: Case) -> None:
        self._add(case, run_case(case, self.class_path) if self.class_path else None)

    def add_calls(self, module: str, calls: list[str], seconds: int) -> None:
        endless = make_case(module, calls, ENDLESS)
        tlc = run_case(endless._replace(flags=f"-Dtlc2.TLC.stopAfter={seconds}"), self.class_path)
        unknown = set(re.findall(r"Unknown operator: `(\w+)'", tlc.stdout))
        known = [call for call in calls if unknown.isdisjoint(re.findall(r"\w+", call))]
        if known and known != calls:
            print(f"{'':26}{module}: this TLC lacks {', '.join(sorted(unknown))}")
            self.add_calls(module, known, seconds)
        elif tlc.exit_code:
            print(f"{'':26}{endless.name}: not compared, as TLC exits with {tlc.exit_code}")
        else:
            self._add(make_case(module, calls, int(COUNTS.findall(tlc.stdout)[-1])), tlc)

    def _add(self, case: Case, tlc: Measurement | None) -> None:
        ours = run_case(case)
        runs = [ours, tlc or ours]
        counts = {match and match[0] for match in (COUNTS.search(run.stdout) for run in runs)}
        remarks = SLOWNESS.findall(ours.stdout)
        if len(counts) > 1 or any(run.exit_code for run in runs):
            self.has_failed = True
            remarks.append(f"FAILS OR DIFFERS: {[run.exit_code for run in runs]}, {counts}")
        elif tlc and tlc.cpu >= self.least_seconds:
            self.ratios[case.name] = tlc.cpu / ours.cpu
        versus = f"{tlc.cpu:8.1f} {tlc.cpu / ours.cpu:6.1f}" if tlc else " " * 15
        print(f"{ours.cpu:8.1f} {versus}  {'; '.join([case.name, *remarks])}", flush=True)

    def summarise(self) -> None:
        if ratios := self.ratios:
            worst = min(ratios, key=ratios.__getitem__)
            median = statistics.median(ratios.values())
            print(f"{len(ratios)} cases take TLC over {self.least_seconds} s:", end=" ")
            print(f"median {median:.1f}, worst {ratios[worst]:.1f} ({worst})")


def compare_operators(comparison: Comparison, options: argparse.Namespace) -> None:
    print("us/state    calls Python")
    costs = {
        (module, call): survey(make_case(module, [call], options.states or SURVEYED_STATES))
        for module, call in list_operators()
        if re.search(options.only, f"{module}: {call}")
    }
    if not options.tlc:
        return
    print(HEADING)
    for name in TABLE["calls"]:
        calls = [call for module, call in costs if module == name]
        if calls := [call for call in calls if not call.startswith(UNCOMPARED)]:
            comparison.add_calls(name, calls, options.seconds)
    for module, call in sorted(costs, key=costs.__getitem__, reverse=True)[: options.dearest]:
        comparison.add_calls(module, [call], options.seconds)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("cases", choices=["operators", "modes", "selections"])
    parser.add_argument("--only", default="", help="a regular expression for the names of cases")
    parser.add_argument("--states", type=int, help="the size of the survey, or of the modes")
    parser.add_argument("--tlc", help="the class path with TLC and the Community Modules")
    parser.add_argument("--seconds", type=int, default=10, help="of TLC's search for operators")
    parser.add_argument("--dearest", type=int, default=5, help="the calls to compare one by one")
    options = parser.parse_args()
    comparison = Comparison(options.tlc, 0 if options.cases == "selections" else MIN_TLC_SECONDS)
    if options.cases == "operators":
        compare_operators(comparison, options)
    else:
        print(HEADING)
        states = options.states or (MODE_STATES if options.tlc else SURVEYED_STATES)
        for case in list_modes(states) if options.cases == "modes" else list_selections():
            if re.search(options.only, case.name):
                comparison.add_mode(case)
    comparison.summarise()
    return int(comparison.has_failed)


if __name__ == "__main__":
    sys.exit(main())
