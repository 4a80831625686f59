"""A spec, its TLA+ export, and TLC with a trace spec explain the same lines of a log.

The logs are random walks that omit arguments and variables at random, and mutants of these.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

import pytest
from judgements import ANY_GAP, verdict_despite
from models import Dice, Impossible, write
from shipped import load
from tiers import chunks, long
from tlc import printed, without_java

import spectrace
from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.models.machine import Action, State, Value
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.report.export import Exporter, ExportError
from spectrace.core.report.export.names import module_name
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.model import Model

pytestmark = [pytest.mark.slow, pytest.mark.verdict]

WALKS = 3
MUTANTS = 3  # of each walk
LENGTH = 8
MAX_STATES = 60  # that explain a prefix

TRACE_SPEC = r"""---- MODULE Trace ----
EXTENDS {module}
VARIABLES Log, Line
TraceInit == Init /\ Log \in 0..{last} /\ Line = 0
TraceNext == Log' = Log /\ Line' = Line + 1 /\ ({steps})
Explained == {invariants} /\ PrintT(<<"explained", Log, Line>>)
====
"""


class Line(NamedTuple):
    action: Action
    arguments: dict[str, Value]
    after: State


Log = list[Line]


class Comparison:
    """The first instance of a spec, without its bound, in both languages."""

    def __init__(self, model: Model, folder: Path) -> None:
        self.model = model
        self.folder = folder
        instance = replace(spectrace.bind(model), bound=None, refinements=(), temporal=())
        self.machine = machine = SpecMachine(instance)
        self.initial = list(islice(machine.initial_states(), MAX_STATES + 1))
        self.exporter = Exporter(instance, symmetry=False, deadlock=False)
        self.names = self.exporter.names
        self.module = folder / f"{module_name(model.name)}.tla"
        text, self.config = self.exporter.text()
        self.module.write_text(text)
        self.module.with_suffix(".cfg").write_text(self.config)
        self.tla_names = dict(zip(machine.actions, self.exporter.action_names, strict=True))
        disjuncts = text.partition("\nNext ==")[2].split("\n    \\/ ")[1:]
        self.calls = dict(zip(machine.actions, disjuncts))  # each with its quantifiers
        written = [a for a in machine.actions if a.kind in ("action", "handler")]
        self.actions = [a for a in written if machine.named_actions.get(a.name) == [a]]
        variables = machine.variables.items()
        self.variables = [x for x, t in variables if x in model.vars and self.is_loggable(t)]

    def is_loggable(self, t: types.Type) -> bool:
        """The export gives bags, messages and the records of unions another form."""
        tagged = {*self.exporter.expressions.values.tagged_records, *self.model.messages}
        if isinstance(t, types.BagOf) or (isinstance(t, types.Record) and t.name in tagged):
            return False
        return all(map(self.is_loggable, types.children(t)))

    def list_parameters(self, action: Action) -> dict[str, types.Type]:
        return {name: t for name, t in action.origin.params if self.is_loggable(t)}

    # ── logs ──

    def walk(self, rng: Random) -> Iterator[Line]:
        state = rng.choice(self.initial)
        for _ in range(LENGTH):
            steps = [x for a in self.actions for x in self.machine.steps(state, a) if x.state]
            if not steps:
                return
            step = rng.choice(steps)
            state = step.require_state()
            parameters = self.list_parameters(step.action)
            arguments = {name: x for name, x in step.arguments if name in parameters}
            yield Line(step.action, arguments, {name: state[name] for name in self.variables})

    def is_comparable(self, log: Log) -> bool:
        """Not if a capacity is exceeded, which only the export treats as a fault."""
        states = self.initial
        for action, arguments, after in log:
            given = {ir.base_name(name): value for name, value in arguments.items()}
            steps = [x for state in states for x in self.machine.steps(state, action, given)]
            if len(states) > MAX_STATES or any(x.error for x in steps):
                return False
            fitting = [x.state for x in steps if x.state and after.items() <= x.state.items()]
            states = list({self.machine.key(state): state for state in fitting}.values())
        return True

    def encode(self, value: Value, t: types.Type) -> Any:
        match t:
            case types.Option(inner):
                return None if value is None else self.encode(value, inner)
            case types.Sort():
                return self.names.identities[value]
            case types.Record(_, fields):
                pairs = zip(fields, value.values, strict=True)
                return {name: self.encode(x, part) for (name, part), x in pairs}
            case types.Tuple(parts):
                return list(map(self.encode, value, parts))
            case types.Seq(inner, _) | types.Set(inner, _):
                return [self.encode(x, inner) for x in value]
            case types.MapOf(key, inner):
                entries = [(self.encode(k, key), self.encode(value[k], inner)) for k in value]
                return entries if types.children(key) else dict(entries)
        return value

    def format_line(self, line: Line) -> str:
        data = {"ev": self.tla_names[line.action]}
        parameters = self.list_parameters(line.action)
        for name, value in line.arguments.items():
            data[self.names.local(name)] = self.encode(value, parameters[name])
        for name, value in line.after.items():
            data[self.names.vars[name]] = self.encode(value, self.machine.variables[name])
        return json.dumps(data) + "\n"

    # ── the three checkers ──

    def make_binding(self) -> Iterator[str]:
        yield f'instance = "{self.machine.instance.name}"'
        for sort in self.names.sorts:
            names = [name for x, name in self.names.identities.items() if x.sort == sort]
            yield f"sizes.{sort} = {json.dumps(names)}"
        for name in self.variables:
            yield f'after."{name}" = "{self.names.vars[name]}"'
        for action in self.actions:
            yield f'[[event]]\nwhen = "ev == {self.tla_names[action]!r}"\ndo = "{action.name}"'
            for parameter in self.list_parameters(action):
                yield f'args.{ir.base_name(parameter)} = "{self.names.local(parameter)}"'

    def format_step(self, line: Line) -> str:
        values = self.exporter.expressions.values
        step = self.calls[line.action]
        for name, t in line.action.origin.params:
            if name in line.arguments and not line.action.origin.receive:
                step += rf" /\ {self.names.local(name)} = {values.value(line.arguments[name], t)}"
        for name, value in line.after.items():
            text = values.value(value, self.machine.variables[name])
            step += rf" /\ {self.names.vars[name]}' = {text}"
        return step

    def run_tlc(self, logs: list[Log]) -> list[int]:
        """For each log, the number of lines that are explained."""
        steps = "\n  \\/ ".join(
            rf"(Log = {n} /\ Line = {i} /\ {self.format_step(line)})"
            for n, log in enumerate(logs)
            for i, line in enumerate(log)
        )
        invariants = r" /\ ".join(re.findall(r"INVARIANT (\w+)", self.config))
        trace = self.folder / "Trace.tla"
        trace.write_text(
            TRACE_SPEC.format(
                module=self.module.stem, last=len(logs) - 1, steps=steps, invariants=invariants
            )
        )
        constants = " ".join(re.findall(r"\w+ = \w+", self.config))
        trace.with_suffix(".cfg").write_text(
            f"INIT TraceInit NEXT TraceNext CONSTRAINT Explained CONSTANTS {constants}"
        )
        output = printed(trace, "-deadlock")
        assert "No error has been found" in output, output
        explained = [0] * len(logs)
        for n, count in re.findall(r'"explained", (\d+), (\d+)', output):
            explained[int(n)] = max(explained[int(n)], int(count))
        return explained

    def compare(self, rng: Random) -> list[str]:
        """The verdicts on some random logs."""
        walks = [list(self.walk(rng)) for _ in range(WALKS) if self.initial]
        logs = [log for log in draw_logs(walks, rng) if log and self.is_comparable(log)]
        if not logs or self.exporter.numbers.warnings:
            return []
        binding = self.folder / "for-spec.toml"
        binding.write_text("\n".join(self.make_binding()))
        path = self.folder / "log.ndjson"
        verdicts = []
        for log, explained in zip(logs, self.run_tlc(logs), strict=True):
            path.write_text("".join(map(self.format_line, log)))
            spec = spectrace.validate(self.model, path, binding)
            tla = spectrace.validate(self.module, path)
            reports = "\n".join([self.model.source.text, *spec.lines(), *tla.lines()])
            # The two bindings compare different things, so their gaps may differ.
            verdict = verdict_despite(tla, ANY_GAP)
            assert (verdict_despite(spec, ANY_GAP), spec.place) == (verdict, tla.place), reports
            # A trace spec cannot name the receiver, which an exported handler chooses itself.
            if not any(line.arguments for line in log if line.action.origin.receive):
                assert verdict == ("accept" if explained == len(log) else "reject"), reports
                assert explained == len(log) or tla.place == f"{path}:{explained + 1}", reports
            verdicts.append(verdict)
        return verdicts


def draw_logs(walks: list[Log], rng: Random) -> Iterator[Log]:
    lines = [line for walk in walks for line in walk]
    for n, walk in enumerate(filter(None, walks)):
        for log in [walk, *(mutate(walk, lines, rng) for _ in range(MUTANTS))]:
            share = rng.choice([0.3, 0.7, 1])
            yield [omit_fields(line, share, n == 0, rng) for line in log]


def omit_fields(line: Line, share: float, has_receiver: bool, rng: Random) -> Line:
    def sample(values: dict[str, Value]) -> dict[str, Value]:
        return {name: value for name, value in values.items() if rng.random() < share}

    has_arguments = has_receiver or not line.action.origin.receive
    return Line(line.action, sample(line.arguments) if has_arguments else {}, sample(line.after))


def mutate(log: Log, others: list[Line], rng: Random) -> Log:
    """Drops, repeats or replaces a line, or gives it the arguments or a variable of another."""
    at = rng.randrange(len(log))
    line = log[at]
    changes = [[], [line, line], [rng.choice(others)]]
    if calls := [x for x in others if x.action is line.action and x.arguments != line.arguments]:
        changes.append([line._replace(arguments=rng.choice(calls).arguments)])
    if values := [{k: v} for x in others for k, v in x.after.items() if v != line.after[k]]:
        changes.append([line._replace(after=line.after | rng.choice(values))])
    return [*log[:at], *rng.choice(changes), *log[at + 1 :]]


@pytest.mark.parametrize("seed", chunks(6))
@pytest.mark.parametrize("count", [16, long(48)])
def test_random_specs(count: int, seed: int, tmp_path: Path) -> None:
    rng = Random(seed)
    verdicts: list[str] = []
    while len(verdicts) < count:
        with suppress(Impossible, BindError, ExportError):
            model = load_model(Source("random", write(Dice(rng.randint))))
            verdicts += Comparison(model, tmp_path).compare(rng)
    assert set(verdicts) == {"accept", "reject"}


@pytest.mark.parametrize("seed", chunks(2))
@pytest.mark.parametrize(
    "spec", ["two_phase_commit", "peterson", long("paxos"), long("alternating_bit")]
)
def test_shipped_specs(spec: str, seed: int, tmp_path: Path) -> None:
    assert set(Comparison(load(spec), tmp_path).compare(Random(seed))) == {"accept", "reject"}


def test_our_tlc_explains_the_same_lines(tmp_path: Path) -> None:
    with without_java():
        assert set(Comparison(load("mutex"), tmp_path).compare(Random(0))) == {"accept", "reject"}
