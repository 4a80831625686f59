"""Logs of job queues with whole seconds and killed workers, whose silent step links two ids.

The brute force has its own model of the queue. `SPECTRACE_LOG_SEEDS=1000:3000` draws other cases.
"""

import json
import os
from collections import Counter
from contextlib import contextmanager
from functools import cache
from random import Random
from typing import NamedTuple
from unittest.mock import patch

import pytest

import spectrace
from spectrace.logs.api import validate as api
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.validation.validate import Validation

from .searches import racing, solving_first, without_solver
from .walks import write

SPEC = """protocol crew
sort Task, Hand
enum Phase = new, ready, taken, done
var phase: map Task -> Phase = {t: new for t in Task}
var holds: map Hand -> Task? = {h: none for h in Hand}
var gone: set[Hand] = {}
var losses: map Task -> 0..2 = {t: 0 for t in Task}
action Add(task: Task)
    require phase[task] == new
    phase[task] := ready
action Take(hand: Hand, task: Task)
    require phase[task] == ready and holds[hand] == none and hand not in gone
    phase[task] := taken
    holds[hand] := task
action Finish(hand: Hand, task: Task)
    require holds[hand] == task
    phase[task] := done
    holds[hand] := none
action Yield(hand: Hand, task: Task)
    require holds[hand] == task
    phase[task] := ready
    holds[hand] := none
action See(task: Task)
    require phase[task] == taken
action Rest(hand: Hand)
    require holds[hand] == none
def lose(h: Hand, t: Task)
    gone += {h}
    phase[t] := ready
    losses[t] := min(losses[t] + 1, 2)
    holds[h] := none
"""
LOSSES = {
    "pair": "action Lose(h: Hand, t: Task)\n    require holds[h] == t\n    lose(h, t)\n",
    "entry": "action Lose(h: Hand)\n    require holds[h] != none\n"
    "    let t = the(holds[h])\n    lose(h, t)\n",
    "choice": "action Lose(h: Hand)\n    choose t in Task\n"
    "    require holds[h] == t\n    lose(h, t)\n",
}
# Each worker holds up to two tasks, which stay lost until a second silent step finds them.
SETS = {
    "Task? = {h: none": "set[Task] = {h: {}",
    "holds[hand] == none and": "len(holds[hand]) < 2 and",
    "holds[hand] := task": "holds[hand] += {task}",
    "holds[hand] == task": "task in holds[hand]",
    "holds[hand] := none": "holds[hand] -= {task}",
    "holds[hand] == none": "holds[hand] == {}",
    "holds[h] := none": "holds[h] := {}",
    "taken, done": "taken, done, lost",
}
LOSSES["set"] = """action Lose(h: Hand)
    require holds[h] != {}
    gone += {h}
    for t in holds[h]
        phase[t] := lost
        losses[t] := min(losses[t] + 1, 2)
    holds[h] := {}
action Find(t: Task)
    require phase[t] == lost
    phase[t] := ready
"""
ENDS = {
    "forall t: Task. phase[t] != taken": lambda s: "taken" not in s.phase,
    "forall t: Task. phase[t] in {new, done}": lambda s: set(s.phase) <= {"new", "done"},
    "gone == {}": lambda s: not s.gone,
    "exists t: Task. losses[t] == 1": lambda s: 1 in s.losses,
}
ACTIONS = ["Add", "Take", "Finish", "Yield", "See", "Rest"]


class Crew(NamedTuple):
    phase: tuple
    holds: tuple
    gone: frozenset
    losses: tuple
    slots: int


def start(tasks, hands, slots):
    return Crew(("new",) * tasks, (frozenset(),) * hands, frozenset(), (0,) * tasks, slots)


def put(items, n, value):
    return (*items[:n], value, *items[n + 1 :])


def step(s, action, h, t):
    """The next state, or None."""
    phase, held = s.phase[t], s.holds[h]
    if (action, phase) in [("Add", "new"), ("Find", "lost")]:
        return s._replace(phase=put(s.phase, t, "ready"))
    if action == "Take" and phase == "ready" and len(held) < s.slots and h not in s.gone:
        return s._replace(phase=put(s.phase, t, "taken"), holds=put(s.holds, h, held | {t}))
    if action in ("Finish", "Yield") and t in held:
        phases = put(s.phase, t, "done" if action == "Finish" else "ready")
        return s._replace(phase=phases, holds=put(s.holds, h, held - {t}))
    if action == "Lose" and held:
        for x in held:
            phases = put(s.phase, x, "ready" if s.slots == 1 else "lost")
            s = s._replace(phase=phases, losses=put(s.losses, x, min(s.losses[x] + 1, 2)))
        return s._replace(gone=s.gone | {h}, holds=put(s.holds, h, frozenset()))
    return s if (action, phase) == ("See", "taken") or (action == "Rest" and not held) else None


class Case(NamedTuple):
    tasks: int
    hands: int
    lines: list
    run: int = 1
    limit: int = 99
    at_end: str = ""
    loses_once: bool = False  # an invariant
    uncertainty: int = 0
    slots: int = 1

    def explains(self, required=None):
        """Tries every order, and every silent step before each line and before the end."""
        lines = self.lines

        @cache
        def search(s, done, used, run):
            if required is not None and required <= done:
                return True
            left = [n for n in range(len(lines)) if n not in done]
            if not left and (not self.at_end or ENDS[self.at_end](s)):
                return True
            for n in left:
                time, action, h, t = lines[n]
                earlier = (lines[m] for m in left if m < n)
                if not any(x[2] == h or x[0] + self.uncertainty < time for x in earlier):
                    after = step(s, action, h, t)
                    if after and search(after, done | {n}, used, 0):
                        return True
            may_lose = run < self.run and used < self.limit
            found = filter(None, (step(s, "Find", 0, t) for t in range(self.tasks)))
            if any(search(x, done, used, run) for x in found):
                return True
            lost = filter(None, (step(s, "Lose", h, 0) for h in range(self.hands)))
            allowed = (x for x in lost if not (self.loses_once and 2 in x.losses))
            return may_lose and any(search(x, done, used + 1, run + 1) for x in allowed)

        return search(start(self.tasks, self.hands, self.slots), frozenset(), 0, 0)

    def validate(self, folder, form, **options):
        invariant = "invariant Once: forall t: Task. losses[t] < 2\n" * self.loses_once
        text = SPEC
        for old, new in SETS.items() if form == "set" else ():
            text = text.replace(old, new)
        (folder / "crew.spec").write_text(text + LOSSES[form] + invariant)
        rules = "".join(f'[[event]]\nwhen = "ev == \'{x}\'"\ndo = "{x}"\n' for x in ACTIONS)
        binding = f"""at_end = {json.dumps([self.at_end] if self.at_end else [])}
            sizes.Task = {json.dumps([f"t{n}" for n in range(self.tasks)])}
            sizes.Hand = {json.dumps([f"h{n}" for n in range(self.hands)])}
            names = {{ task = "Task = task", hand = "Hand = node" }}
            order = {{ by = "time", uncertainty = {self.uncertainty} }}
            {rules}[[silent]]
            do = "Lose"
            run = {self.run}
            limit = {self.limit}
        """
        binding += '[[silent]]\ndo = "Find"\nrun = 5' * (form == "set")
        rows = [{"ts": s, "ev": x, "node": f"h{h}", "task": f"t{t}"} for s, x, h, t in self.lines]
        log = write(folder / "log", rows)
        return spectrace.validate(folder / "crew.spec", log, parse_binding(binding), **options)


def simulate(rng, tasks, hands, length, per_second, loss, actions=ACTIONS, slots=1):
    """The lines of a run. Within each second they are sorted by worker."""
    s = start(tasks, hands, slots)
    lines = []
    for _ in range(300 * length):
        action = "Lose" if rng.random() < loss else rng.choice(actions + ["Find"] * (slots - 1))
        h, t = rng.randrange(hands), rng.randrange(tasks)
        is_idle = action in ("See", "Rest") and rng.random() < 0.8
        if len(lines) < length and not is_idle and (after := step(s, action, h, t)):
            s = after
            lines += [(len(lines) // per_second, action, h, t)] * (action in ACTIONS)
    return sorted(lines, key=lambda x: (x[0], x[2]))


def draw_case(rng, slots):
    tasks, hands = rng.choice([(2, 3), (3, 3), (3, 4), (5, 4)])
    shape = rng.randint(6, 15), rng.choice([1, 4, 8, 20])
    lines = simulate(rng, tasks, hands, *shape, loss=0.25, slots=slots)
    if rng.random() < 0.5:
        n = rng.randrange(len(lines))
        time, action, h, t = lines[n]
        others = [(time, rng.choice(ACTIONS), h, t), (time, action, h, rng.randrange(tasks))]
        lines[n : n + 1] = rng.choice([[], [lines[n]] * 2, others[:1], others[1:]])
    budgets = rng.choice([1, 1, 3]), rng.choice([1, 99, 99])
    at_end = rng.choice(["", "", "", *ENDS])
    loses_once = rng.random() < 0.3
    return Case(tasks, hands, lines, *budgets, at_end, loses_once, rng.choice([0, 0, 1]), slots)


@contextmanager
def deferring():
    """The search that defers events decides, with no help from those that can only accept."""
    with (
        without_solver(),
        patch("spectrace.logs.validation.validate.FEW_STEPS", 0),
        patch("spectrace.logs.compiled.steps.FEW_IDS", 0),
        patch.object(Validation, "_search_sparingly", lambda *_: None),
    ):
        yield


@pytest.mark.verdict
@pytest.mark.slow
def test_random_logs_agree_with_brute_force(tmp_path):
    seen = Counter()
    for seed in range(*map(int, os.environ.get("SPECTRACE_LOG_SEEDS", "0:30").split(":"))):
        rng = Random(seed)
        form = rng.choice(["pair", "entry", "set", "set", "choice"])
        case = draw_case(rng, slots=2 if form == "set" else 1)
        expected = "accept" if case.explains() else "reject"
        searches = [racing, deferring, *[solving_first] * (seed % 5 == 0)]
        # The solver is slow with long runs of silent steps.
        for search in [without_solver, deferring] if form == "set" else searches:
            with search():
                found = case.validate(tmp_path, form)
            assert found.verdict == expected, f"{seed} {search.__name__}\n{found}"
            if stopped := found.result.stopped:
                is_end = stopped.event.is_end
                # Some order explains all lines before the end, and none those up to a wrong one.
                needed = range(stopped.event.seq + (not is_end))
                assert case.explains(frozenset(needed)) == is_end, f"{seed}\n{found}"
                seen["end" if is_end else "line"] += 1
            else:
                assert found.result.events == found.result.explained == len(case.lines)
                seen["silent"] += any(found.silent())
    print(seen)
    assert seen["end"] and seen["line"] and seen["silent"]


def make_busy_log():
    """Two seconds with fifty lines each. The worker h5 is killed in the first."""
    lines = simulate(Random(1), 30, 5, 100, 50, 0, ["Add", "Take", "Take", "Finish", "Yield"])
    lines += [(0, "Add", 5, 30), (0, "Take", 5, 30), (1, "Take", 6, 30), (1, "Finish", 6, 30)]
    return sorted(lines, key=lambda x: (x[0], x[2]))


@pytest.mark.slow
@pytest.mark.parametrize("form", ["pair", "entry", "choice"])
def test_a_killed_worker_does_not_make_all_tied_lines_conflict(form, tmp_path):
    with without_solver():
        found = Case(31, 7, make_busy_log()).validate(tmp_path, form)
    assert found.verdict == "accept" and found.silent() == (1,)
    assert found.result.search.enabled_steps < 3000


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("form", ["pair", "entry", "set"])
def test_a_killed_worker_that_goes_on_is_rejected(form, tmp_path):
    lines = [*make_busy_log(), (2, "Finish", 5, 30)]
    with without_solver():
        found = Case(31, 7, lines).validate(tmp_path, form)
    assert found.place.endswith(f":{len(lines)}")
    assert found.result.search.enabled_steps < 10_000


@pytest.mark.slow
def test_the_line_that_fails_with_few_silent_steps_is_a_suspect(tmp_path):
    lines = [*make_busy_log(), (2, "Finish", 5, 30)]
    with patch.object(Validation, "_search_completely", side_effect=KeyboardInterrupt):
        found = Case(31, 7, lines).validate(tmp_path, "choice")
    assert found.verdict == "inconclusive" and found.suspect.place.endswith(f":{len(lines)}")


def test_a_guard_gives_the_second_id(tmp_path):
    lines = [(0, "Add", 0, 99), (1, "Take", 49, 99), (2, "Take", 1, 99)]
    with without_solver():
        assert Case(100, 50, lines).validate(tmp_path, "pair").silent() == (1,)


def test_progress_names_the_step_that_links_the_ids(tmp_path, monkeypatch):
    monkeypatch.setattr(api, "PROGRESS_SECONDS", -1)
    lines = [(0, "Add", 0, 0), (1, "Take", 1, 0), (2, "Take", 2, 0)]
    texts = []
    found = Case(2, 3, lines).validate(tmp_path, "choice")
    api.Progress(texts.append).show_furthest(found.result.validation)
    assert "silent `Lose` ties distant lines together" in texts[0]
