"""Random logs with open numbers, handlers, sets and silent steps get the verdict of brute force.

Brute force takes every step with the reference interpreter, in every order that equal times allow.
"""

from collections import Counter
from functools import cache
from itertools import groupby, permutations
from random import Random

import pytest

import spectrace
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import successors
from spectrace.logs.events.binding import parse_binding

from .searches import racing, refuting_suspects, solving_first, solving_in_pieces, without_solver
from .test_random_open_logs import format_toml, list_seeds
from .walks import write

pytestmark = pytest.mark.verdict
SPEC = """protocol shop
sort Cart
network NETWORK
message Bill(c: Cart, n: 0..1)
var total: map Cart -> -4..18 = {c: 0 for c in Cart}
var held: set[Cart] = {}
var marks: set[(Cart, 0..1)] = {}
action Add(c: Cart, n: -1..16)
    let next = SUM
    require next in -4..18 and n % 6 < 2
    total[c] := next
action Refund(c: Cart)
    choose n in total[c] - 1..total[c] where n > 0
    total[c] -= n
action Hold(c: Cart)
    require c not in held and total[c] < 7
    held += {c}
action Drop(c: Cart)
    require c in held
    held -= {c}
    total[c] := total[c] // 2
action Charge(c: Cart)
    require (c, 1) not in marks
    marks += {(c, 1)}
    send Bill(c, total[c] % 2)
action Note(c: Cart, n: 0..1)
    require sent Bill(c, n) and (c, 0) not in marks
    marks += {(c, 0)}
    total[c] := n
single process Bank
    var paid: map Cart -> 0..2 = {c: 0 for c in Cart}
    on Bill(c, n)
        paid[c] := (paid[c] + n + 1) % 3
lemma Modest: forall c in held. total[c] != 6
instance two: Cart = 2
"""
SUMS = ["x + n", "x - n", "x * n + 1", "(x - n) // 3", "(x - n) % 5", "max(x, n)", "n // (x + 5)"]
ACTIONS = ["Add", "Refund", "Hold", "Drop", "Charge", "on Bill", "Note"]


class BruteForce:
    def __init__(self, instance, silent):
        self.instance = instance
        self.silent = silent
        self.first = tuple(next(initial_states(instance)).items())
        self.list_steps = cache(self._list_steps)

    def _list_steps(self, state, name):
        """Each is the line that shows all, and the next state."""
        action = next(x for x in self.instance.actions if x.name == name)
        steps = []
        for outcome in successors(self.instance, action, dict(state)):
            after = outcome.state
            if after and all(after["total"][c] != 6 for c in after["held"]):
                cart = outcome.received.values[0] if outcome.received else outcome.choices[0][1]
                line = {"ev": name, "c": "ab"[cart.index]}
                line |= {x: after[x][cart] for x in ("total", "paid")}
                steps.append((line, tuple(after.items())))
        return steps

    def follow(self, states, lines):
        for line in lines:
            runs = {(state, ()) for state in states}
            for _ in range(sum(self.silent.values())):
                runs |= {
                    (after, tuple(sorted([*taken, name])))
                    for state, taken in runs
                    for name, most in self.silent.items()
                    if taken.count(name) < most
                    for _, after in self.list_steps(state, name)
                }
            steps = (x for state, _ in runs for x in self.list_steps(state, line["ev"]))
            states = {after for shown, after in steps if shown | line == line | shown}
        return states

    def find_wrong_lines(self, lines):
        """The numbers of the lines of the first moment that cannot be explained."""
        states = {self.first}
        for _, group in groupby(lines, lambda line: line["ts"]):
            tied = list(group)
            states = set().union(*(self.follow(states, x) for x in permutations(tied)))
            if not states:
                return [lines.index(line) + 1 for line in tied]
        return []


def draw_lines(rng, brute, has_ties):
    state = brute.first
    lines = []
    for _ in range(rng.randint(12, 22)):
        line, state = rng.choice(brute.list_steps(state, rng.choice(ACTIONS)) or [(None, state)])
        if line and (line["ev"] not in brute.silent or rng.random() < 0.2):
            lines.append({k: x for k, x in line.items() if k in ("ev", "c") or rng.random() < 0.6})
    lines.append({"ev": "Add", "c": "a"})
    if rng.random() < 0.6:
        lines.insert(rng.randint(len(lines) // 2, len(lines)), rng.choice(lines) | {"paid": 1})
    lines = [x | {"node": n % 2, "ts": n // 2 if has_ties else n} for n, x in enumerate(lines)]
    return sorted(lines, key=lambda line: (line["ts"], rng.random()))


@pytest.mark.slow
def test_every_search_agrees_with_brute_force(tmp_path):
    seen = compare(list_seeds("0:10"), tmp_path)
    assert seen[0, True] and seen[14, True]


def test_every_search_agrees_on_one_log(tmp_path):
    assert compare([0], tmp_path)


def compare(seeds, tmp_path):
    seen = Counter()
    for seed in seeds:
        rng = Random(seed)
        text = SPEC.replace("NETWORK", rng.choice(["set", "bag capacity 2"]))
        spec = tmp_path / f"shop{seed}.spec"
        spec.write_text(
            text.replace("next = SUM", f"x = total[c]\n    let next = {rng.choice(SUMS)}")
        )
        silent = {name: rng.randint(1, 2) for name in rng.sample(ACTIONS[1:], rng.randint(1, 2))}
        brute = BruteForce(spectrace.bind(spec), silent)
        has_ties = rng.random() < 0.4
        lines = draw_lines(rng, brute, has_ties)
        binding = {
            "sizes": {"Cart": ["a", "b"]},
            "names": {"c": "Cart = c"},
            "after": {"total[c]": "total", "paid[c]": "paid"},
            "order": {"by": "time"} if has_ties else {},
            "event": [{"when": f"ev == {x!r}", "do": x} for x in sorted({x["ev"] for x in lines})],
            "silent": [{"do": x, "run": n, "args": {"c": "missing"}} for x, n in silent.items()],
            "not_checked": ["Add.n", "Refund.n", "Note.n", "ts", "node"],
        }
        parsed = parse_binding("".join(f"{k} = {format_toml(v)}\n" for k, v in binding.items()))
        log = write(tmp_path / "log", lines)
        places = [f"{log}:{n}" for n in brute.find_wrong_lines(lines)]
        pass_strictly = set()
        for search in (racing, without_solver, solving_first, solving_in_pieces, refuting_suspects):
            with search():
                found = spectrace.validate(spec, log, parsed)
            case = f"seed {seed}, {search.__name__}: {found}"
            assert found.verdict == ("reject" if places else "accept"), case
            assert found.exit == (14 if places else 0), case
            assert found.place in (places or [None]), case
            pass_strictly.add(found.is_clean_pass)
            assert len(pass_strictly) == 1, case
            seen[found.exit, found.result.is_solved] += 1
    print(seen)
    return seen
