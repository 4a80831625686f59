"""`validate` agrees with brute force on random specs, bindings and logs, and what it says of a
rejection is true.

`SPECTRACE_LOG_SEEDS=1000:3000` runs the slow test on other specs.
"""

from __future__ import annotations

import json
import os
import re
from collections import Counter
from dataclasses import replace
from itertools import combinations
from pathlib import Path
from random import Random
from typing import Any

import pytest
from judgements import verdict_despite
from tiers import long

from spectrace.core.spec.semantics.interpreter import (
    EvaluationScope,
    deliverable_messages,
    messages_in_network,
)
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.spec.direct import DirectSteps
from spectrace.logs.validation import depth_first

from .brute_force import BruteForce, order_of
from .drawn_logs import Line, Setup, draw_files, draw_setup, draw_spec, identity
from .searches import solving_first, solving_in_pieces

LOGS_PER_SPEC = 8
FEATURES = ["silent", "unlogged", "files", "root", "duplication", "invariant", "ids", "shared"]
ORDERS = ["file", "time", "lazy", "clock", "pairs"]
NETWORKS = ["set", "bag", "fifo"]
COMPARED = {"x": "x[self] = x", "d": "d[self] = d", "g": "g = g"}


class Case:
    """One log, validated and solved by brute force."""

    def __init__(self, setup: Setup, files: list[list[Line]], folder: Path) -> None:
        self.setup = setup
        self.files = files
        self.by_place: dict[str, Line] = {}
        paths = [str(folder / f"{i}.ndjson") for i in range(len(files))]
        for path, file in zip(paths, files, strict=True):
            Path(path).write_text("".join(json.dumps(line) + "\n" for line in file))
            self.by_place |= {f"{path}:{number}": line for number, line in enumerate(file, 1)}
        self.lines = [line for line in self.by_place.values() if line["ev"] != "banner"]
        self.before = order_of(setup, files)
        self.answer: Any = validate(setup.spec.model, paths, parse_binding(setup.toml()))
        assert self.answer.audit is None or self.answer.audit.complete
        self.strict = self.brute_force()
        # A comparison can be a gap only if some line lacks its field.
        lacking = [x for field, x in COMPARED.items() if any(field not in y for y in self.lines)]
        self.verdict = verdict_despite(self.answer, *(f"comparison {x}*" for x in lacking))

    def __str__(self) -> str:
        logs = "\n\n".join("\n".join(map(json.dumps, file)) for file in self.files)
        return "\n".join([self.setup.spec.text, self.setup.toml(), logs, *self.answer.lines()])

    def brute_force(self, **changes: Any) -> BruteForce:
        return replace(
            BruteForce(self.setup, self.lines, self.before, self.setup.spec.instance), **changes
        )

    def check_verdict(self) -> None:
        verdicts = ["accept" if self.strict.explains() else "reject"]
        if self.verdict not in verdicts and self.brute_force(handles_kept=True).explains():
            verdicts.append("accept")  # it tries kept messages only where nothing else fits
        assert self.verdict in verdicts

    def check_duplications(self, seen: Counter[str]) -> None:
        """With its inferred duplications, the explanation is a behaviour of the spec."""
        result = self.answer.result
        if not result.search.delivery.inferred or "unlogged" in self.setup.features():
            return
        explanation = result.validation.explain(result.search)
        state = explanation.first
        for step in explanation.steps:
            assert step.state in (x.state for x in explanation.presenter.machine.steps(state))
            state = step.state
            seen[f"{step.action.kind} step"] += 1

    def check_diagnosis(self, seen: Counter[str]) -> None:
        diagnosis = self.answer.diagnosis
        line = self.by_place[diagnosis.place]
        earlier = {p.event.data["n"] for p in self.answer.result.stopped.past}
        assert self.answer.result.explained == len(earlier)
        assert not self.brute_force().explains(earlier | {line["n"]})
        if self.setup.order == "file" and not self.setup.merge:
            assert self.brute_force().explains(earlier)
        if (line["n"], line["n"]) in self.before:
            assert self.setup.order == "clock"
            return
        # it receives a message that is sent only after it
        if line["n"] not in self.strict.attempts:
            assert self.setup.order == "pairs" and diagnosis.about == "order"
            return
        if diagnosis.about == "order":
            assert (
                any("happening before" in x for x in diagnosis.remedies)
                or "after it is received" in diagnosis.related[0]
            )
        seen[diagnosis.about] += 1
        assert diagnosis.reasons
        for text in diagnosis.reasons:
            seen[self._check_reason(text, line, self.strict)] += 1
        for text in diagnosis.related:
            seen[self._check_related(text, line)] += 1
        for text in diagnosis.remedies:
            seen[self._check_remedy(text, line)] += 1

    def _check_reason(self, text: str, line: Line, witness: BruteForce) -> str:
        """A reason has to be true at some point where the line can be next.  Returns its kind."""
        if text.startswith("this line would pass after a silent step"):
            keys = {"`run": "run", "`limit": "limit", "`when": "only_before", "`args": "own_node"}
            lifted = {"run": 8, "limit": 8, "only_before": None, "own_node": False}
            named = {key: lifted[key] for word, key in keys.items() if word in text}
            rules = [
                replace(x, **named) if f"step {x.action} " in text else x for x in self.setup.silent
            ]
            if self.setup.order == "file" and not self.setup.merge and rules != self.setup.silent:
                lines = self.lines[: self.lines.index(line) + 1]
                assert self.brute_force(
                    setup=replace(self.setup, silent=rules), lines=lines
                ).explains()
            return "limits"
        if text.startswith("  `"):  # the false parts of a property
            assert self.answer.diagnosis.about == "property"
            return "values"
        points = witness.attempts[line["n"]]
        me = identity(line["node"])
        worlds = [EvaluationScope(witness.instance, witness.state(point)) for point in points]
        if claim := re.match(
            r"after the step `(\w).*` is (\d) in the spec, but (\d) in the log", text
        ):
            # the step may violate a property as well
            unchecked = self.brute_force(checks_properties=False)
            states = (
                witness.state(after)
                for point in points
                for after in unchecked.after_line(point, line, compares=False)
            )
            values = {state["g"] if claim[1] == "g" else state[claim[1]][me] for state in states}
            assert int(claim[2]) in values and line[claim[1]] == int(claim[3]) != int(claim[2])
            return "differs"
        if claim := re.search(r"the (?:invariant|step) (\w+) .* is false after it", text):
            assert self.answer.diagnosis.about == "property"
            assert self.brute_force(checks_properties=False).explains({line["n"]})
            return "property"
        if claim := re.search(r"no message .*with the id (\d+) is in flight", text):
            assert any(
                all(message_id != int(claim[1]) for message_id, _ in point.ids) for point in points
            )
            return "unknown id"
        if claim := re.search(r"no message (\w).* is in flight to this receiver", text):
            assert any(
                not any(witness.fits(m, line) for m in messages_in_network(world, claim[1]))
                for world in worlds
            )
            return "no message"
        if claim := re.search(r": (\w).* is in flight, but not the first in its channel", text):
            decl = witness.instance.messages[claim[1]]
            queued = (
                set(messages_in_network(world, claim[1]))
                - set(deliverable_messages(world, decl, me))
                for world in worlds
            )
            assert any(witness.fits(m, line) for messages in queued for m in messages)
            return "not first"
        if claim := re.search(r"the message (\d+) was already received at (\S+), and", text):
            other = self.by_place[claim[2]]
            assert other is not line and other["id"] == line["id"] == int(claim[1])
            assert ("faults = [" in text) == ("duplication" not in self.setup.spec.features)
            return "received twice"
        if re.search(r"but the log says|is not for|another process receives it", text):
            named = {
                m for point in points for message_id, m in point.ids if message_id == line["id"]
            }
            senders = {
                x["node"]
                for x in self.lines
                if any(m["id"] == line["id"] for m in x.get("sent", ()))
            }
            assert any(not witness.fits(m, line) for m in named) or senders != {line.get("src")}
            return "other message"
        if "is no longer in flight" in text:
            assert any(
                not witness.copies(point, m)
                for point in points
                for key, m in point.ids
                if key == line["id"]
            )
            return "gone"
        if claim := re.search(r"the step sends (.*) in the spec, but (.*) in the log", text):
            assert claim[1] != claim[2] and (claim[2] == "nothing") == (not line["sent"])
            return "sends"
        if claim := re.search(r"the id (\d+) belongs to .* so it cannot also belong to", text):
            assert (
                sum(m["id"] == int(claim[1]) for x in self.lines for m in x.get("sent", ())) > 1
                or self.setup.unlogged
            )
            return "id twice"
        if "was discarded by its receiver" in text:
            assert any(
                m.values[0] < w.state["d"][me]
                for p, w in zip(points, worlds, strict=True)
                for m in p.ever_sent
                if m.name == "M"
            )
            return "discarded"
        claim = re.match(
            r"(?:Node\.)?((?:on |crash )?\w+)(?:\(.*?\))?: .*(is false|is true|used up|not possible)",
            text,
        )
        assert claim, text
        assert claim[1] in self.setup.plans.get(line["ev"], "on M, on N")
        return "guard"

    def _check_related(self, text: str, line: Line) -> str:
        senders = [x for x in self.lines if any(m["id"] == line["id"] for m in x.get("sent", ()))]
        if text.startswith("no line"):
            assert not senders
            return "never sent"
        sender = self.by_place[text.split()[0]]
        assert sender in senders
        if "after it is received" in text:
            assert not self._can_precede(sender["n"], line["n"])
        return "sent"

    def _can_precede(self, first: int, second: int) -> bool:
        later = {second}
        for _ in self.lines:
            later |= {b for a, b in self.before if a in later}
        return first not in later

    def _check_remedy(self, text: str, line: Line) -> str:
        """The whole log has to be explained with the change."""
        n = line["n"]
        if claim := re.fullmatch(r"this happening before (\S+)|(\S+) happening before it", text):
            first, second = (
                (n, self.by_place[claim[1]]["n"]) if claim[1] else (self.by_place[claim[2]]["n"], n)
            )
            before = {pair for pair in self.before if pair[1] != first} | {(first, second)}
            assert self.brute_force(before=before).explains()
            return "swap"
        if text.startswith("this line not being there"):
            lines = [x for x in self.lines if x is not line]
            before = {pair for pair in self.before if n not in pair}
            assert self.brute_force(lines=lines, before=before).explains()
            return "drop"
        if text.startswith("a silent step"):
            rules = [
                replace(rule, own_node=False) if rule.action == text.split()[3] else rule
                for rule in self.setup.silent
            ]
            assert self.brute_force(setup=replace(self.setup, silent=rules)).explains()
            return "names"
        assert text.startswith("a step before it that left no line"), text
        spec = self.setup.spec
        faults = list(spec.faults)
        if spec.network != "set" and "loss" not in spec.features:
            faults.append("loss <= 1")
        assert self.brute_force(instance=spec.bind(faults), extra_step_before=n).explains()
        return "step"


def compare(seed: int, folder: Path, seen: Counter[Any], **changes: Any) -> None:
    rng = Random(seed)
    spec = draw_spec(rng)
    for _ in range(LOGS_PER_SPEC):
        setup = replace(draw_setup(rng, spec), **changes)
        case = Case(setup, draw_files(rng, setup), folder)
        try:
            case.check_verdict()
            case.check_duplications(seen)
            if case.verdict == "reject":
                case.check_diagnosis(seen)
        except Exception as error:
            error.add_note(f"seed {seed}\n{case}")
            raise
        seen[case.verdict, case.answer.result.thorough] += 1
        seen[case.verdict, "solved"] += case.answer.result.is_solved
        seen.update(map(frozenset, combinations(setup.features(), 2)))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [4, long(10)])
def test_validate_agrees_with_brute_force(count: int, tmp_path: Path) -> None:
    seen: Counter[Any] = Counter()
    for seed in range(count):
        compare(seed, tmp_path, seen)
    assert seen["accept", False] and seen["accept", True] and seen["reject", True]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("kind", [depth_first.DepthFirst, depth_first.Repairing])
@pytest.mark.parametrize("count", [3, long(8)])
def test_the_depth_first_search_agrees_with_brute_force(
    count: int, kind: type, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    resume = depth_first.DepthFirst.resume
    accepted: list[bool] = []

    def run_to_the_end(self: depth_first.DepthFirst, *_: int) -> bool:
        accepted.append(resume(self, 10**5))
        return accepted[-1]

    monkeypatch.setattr(depth_first.DepthFirst, "resume", run_to_the_end)
    monkeypatch.setattr(depth_first, "DepthFirst", kind)
    monkeypatch.setattr(depth_first, "MIN_CANDIDATES", 0)
    monkeypatch.setattr(depth_first, "MIN_STEPS", 0)
    monkeypatch.setattr(depth_first, "FIRST_HIDDEN", 1)
    for seed in range(
        *map(int, os.environ.get("SPECTRACE_LOG_SEEDS", f"300:{300 + count}").split(":"))
    ):
        monkeypatch.setattr(depth_first, "MAX_RETREAT", 2 if seed % 2 else 100)
        compare(seed, tmp_path, Counter())
    assert set(accepted) == {False, True}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("search", [solving_first, solving_in_pieces])
def test_the_solver_agrees_with_brute_force(search: Any, tmp_path: Path) -> None:
    seen: Counter[Any] = Counter()
    with search():
        for seed in range(*map(int, os.environ.get("SPECTRACE_LOG_SEEDS", "0:3").split(":"))):
            compare(seed, tmp_path, seen, unlogged=[])  # that switches the solver off
    print({key: n for key, n in seen.items() if isinstance(key, tuple)})
    for verdict in ("accept", "reject"):  # it may give up
        assert seen[verdict, "solved"] > (seen[verdict, False] + seen[verdict, True]) / 2


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [12, long(40)])
def test_the_shortcut_for_ordinary_events_changes_no_result(
    count: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    take = DirectSteps.take
    taken: list[bool] = []

    def take_and_count(*args: Any) -> Any:
        config = take(*args)
        taken.append(config is not None)
        return config

    def without_timings(case: Case) -> Any:
        return {key: value for key, value in case.answer.data().items() if "second" not in key}

    for seed in range(200, 200 + count):
        rng = Random(seed)
        setup = draw_setup(rng, draw_spec(rng))
        files = draw_files(rng, setup)
        monkeypatch.setattr(DirectSteps, "take", take_and_count)
        fast = without_timings(Case(setup, files, tmp_path))
        monkeypatch.setattr(DirectSteps, "take", lambda *_: None)
        assert fast == without_timings(Case(setup, files, tmp_path)), seed
    assert any(taken)


@pytest.mark.long(reason="more seeds of the first comparison")
def test_validate_agrees_with_brute_force_on_more_specs(tmp_path: Path) -> None:
    for seed in range(10, 22):
        compare(seed, tmp_path, Counter())


@pytest.mark.long(reason="only a hundred more seeds draw every pair")
def test_validate_agrees_with_brute_force_on_every_pair_of_features(tmp_path: Path) -> None:
    first, last = map(int, os.environ.get("SPECTRACE_LOG_SEEDS", "10:120").split(":"))
    seen: Counter[Any] = Counter()
    for seed in range(first, last):
        compare(seed, tmp_path, seen)
    pairs = [*combinations(FEATURES, 2), *((a, b) for a in FEATURES + NETWORKS for b in ORDERS)]
    pairs += [(a, b) for a in FEATURES for b in NETWORKS if (a, b) != ("duplication", "set")]
    assert [pair for pair in pairs if not seen[frozenset(pair)]] == []
    texts = [
        "order",
        "property",
        "differs",
        "unknown id",
        "no message",
        "received twice",
        "guard",
        "swap",
        "drop",
        "step",
    ]
    assert [kind for kind in texts if not seen[kind]] == []
