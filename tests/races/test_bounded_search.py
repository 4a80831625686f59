"""Compares the search of `race` with brute force over all lines of random programs.

A program uses two cells, each kept in some kind of shared memory. No line uses more than one, so a
model can interleave the lines, and count the fewest preemptions that each outcome needs.
"""

import random
import runpy
from collections import deque
from typing import NamedTuple

import pytest
from judgements import verdict_despite
from tiers import split_seeds

import spectrace

pytestmark = pytest.mark.verdict

# For each kind of memory: its initialisation, the ways to read it, and the ways to write it.
# `#` is the number of the cell, and `V` the new value.
STORES = [
    (
        "s.a# = 0",
        ["s.a#", "getattr(s, 'a#')", "vars(s)['a#']", "operator.attrgetter('a#')(s)"],
        ["s.a# = V", "setattr(s, 'a#', V)", "s.__dict__.update(a#=V)"],
    ),
    ("s.o# = Slotted(); s.o#.x = 0", ["s.o#.x"], ["object.__setattr__(s.o#, 'x', V)"]),
    ("Base.c# = 0", ["s.c#", "State.c#", "super(State, s).c#"], ["Base.c# = V"]),
    ("g# = 0", ["g#", "globals()['g#']"], ["g# = V", "globals()['g#'] = V"]),
    ("n# = 0", ["n#", "(lambda: n#)()"], ["n# = V"]),
    (
        "s.d# = {'k': 0}",
        ["s.d#['k']", "s.d#.get('k')", "sum(s.d#.values())", "{**s.d#}['k']"],
        ["s.d#['k'] = V", "s.d#.update(k=V)", "operator.setitem(*[s.d#, 'k', V])"],
    ),
    (
        "s.l# = [0]",
        ["s.l#[-1]", "max(s.l#)", "[*s.l#][0]", "[x for x in s.l#][0]", "int(f'{[s.l#]}'[2:-2])"],
        ["s.l#[0] = V", "s.l#[:] = [V]", "heapq.heapreplace(s.l#, V)"],
    ),
    ("s.q# = collections.deque([0], 1)", ["s.q#[0]"], ["s.q#.append(V)"]),
    ("s.u# = collections.UserDict(k=0)", ["s.u#.get('k')"], ["s.u#['k'] = V"]),
    ("s.b# = array.array('i', [0])", ["s.b#[0]", "sum(s.b#)"], ["memoryview(s.b#)[0] = V"]),
]
HEADER = """import array, collections, heapq, operator, threading
class Base: pass
class State(Base): pass
class Slotted: __slots__ = ['x']
def make():
 n0 = n1 = 0
"""


class Line(NamedTuple):
    operation: str
    target: int
    """A cell or a lock."""
    condition: str = "True"


def draw_call(rng, length):
    lines = []
    for _ in range(length):
        operation = rng.choice(["read", "read", "write", "write", "write", "compute", "probe"])
        condition = rng.choice(["True", "True", "True", "r == 1", "r % 2 == 0"])
        lines.append(Line(operation, rng.randrange(2), condition))
    for lock in range(rng.choice([0, 0, 1, 2])):  # the second encloses the first: no deadlock
        start = 0 if lock else rng.randrange(len(lines))
        end = len(lines) if lock else rng.randint(start + 1, len(lines))
        lines[start:end] = [Line("acquire", lock), *lines[start:end], Line("release", lock)]
    return lines


def find_outcomes(calls):
    """For each outcome, the fewest preemptions that lead to it."""
    start = ((0,) * len(calls), (0,) * len(calls), (0, 0), frozenset(), None)
    todo, seen, outcomes = deque([(0, start)]), set(), {}
    while todo:
        preemptions, state = todo.popleft()
        if state in seen:
            continue
        seen.add(state)
        counters, registers, cells, held, last = state
        lines = {i: call[counters[i]] for i, call in enumerate(calls) if counters[i] < len(call)}
        ready = {i: x for i, x in lines.items() if x.operation != "acquire" or x.target not in held}
        if not lines:
            outcomes.setdefault((registers, cells), preemptions)
        for thread, line in ready.items():
            r, new_cells, new_held = execute(line, registers[thread], cells, held)
            moved = put(counters, thread, counters[thread] + 1)
            following = (moved, put(registers, thread, r), new_cells, new_held, thread)
            if last in ready and last != thread:
                todo.append((preemptions + 1, following))
            else:
                todo.appendleft((preemptions, following))
    return outcomes


def put(values, position, value):
    return (*values[:position], value, *values[position + 1 :])


def execute(line, r, cells, held):
    match eval(line.condition, {"r": r}) and line.operation:
        case "read":
            r = 2 * r + cells[line.target]
        case "write":
            r += 1
            cells = put(cells, line.target, r)
        case "probe":
            r += line.target in held
        case "acquire" | "release":
            held ^= {line.target}
    return r, cells, held


def write_program(rng, calls):
    stores = rng.choices(STORES, k=2)

    def write_line(line):
        _, reads, writes = stores[line.target]
        text = {
            "read": f"r = 2 * r + {rng.choice(reads)}",
            "write": f"r += 1; {rng.choice(writes).replace('V', 'r')}",
            "compute": "[x * x for x in range(5)]",
            "probe": "r += s.locks[#].locked()",
        }.get(line.operation, f"s.locks[#].{line.operation}()")
        return f"if {line.condition}: {text.replace('#', str(line.target))}"

    def write_function(head, *body):
        return "\n  ".join([f" def {head}:", "global g0, g1; nonlocal n0, n1", *body]) + "\n"

    starts = [store[0].replace("#", str(i)) for i, store in enumerate(stores)]
    cells = [store[1][0].replace("#", str(i)) for i, store in enumerate(stores)]
    first = "s = State(); s.locks = threading.Lock(), threading.Lock()"
    text = HEADER + write_function("setup()", first, *starts, "return s")
    registers = ", ".join(f"s.r{i}" for i in range(len(calls)))
    text += write_function("observe(s)", f"return ({registers}), ({', '.join(cells)})")
    for i, call in enumerate(calls):
        text += write_function(f"call{i}(s)", "r = 0", *map(write_line, call), f"s.r{i} = r")
    return text + f" return setup, observe, {', '.join(f'call{i}' for i in range(len(calls)))}\n"


def compare_with_brute_force(seed, folder):
    rng = random.Random(seed)
    lengths = rng.choice([(2, 3), (3, 3), (4, 3), (5, 4), (2, 2, 1), (3, 2, 2)])
    calls = [draw_call(rng, length) for length in lengths]
    file = folder / f"program{seed}.py"
    file.write_text(write_program(rng, calls))
    setup, observe, *functions = runpy.run_path(str(file), run_name=file.stem)["make"]()
    possible = find_outcomes(calls)

    def race(**options):
        return spectrace.race(setup, *functions, observe=observe, saved=False, seed=seed, **options)

    reached = set()
    result = race(invariant=lambda x: not reached.add(x), schedules=rng.choice([15, 40, 120]))
    bound = 99 if result.exhaustive else result.preemption_bound or -1
    assert {x for x, needed in possible.items() if needed <= bound} <= reached <= {*possible}, seed
    assert (bound < 1) == ("schedules" in [entry.subject for entry in result.not_checked]), seed

    # Without a preemption, the calls run one at a time. So any other outcome is a race.
    fewest = min(filter(None, possible.values()), default=None)
    if fewest or result.exhaustive:
        result = race()
        assert result.verdict == ("reject" if fewest else "accept"), seed
        assert result.failure_switches >= (fewest or 0), seed
        if not any(line.operation == "acquire" for call in calls for line in call):
            assert result.failure_switches == (fewest or 0), seed
    return verdict_despite(result, "order schedules")  # the first search may have too few


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(30, 20, in_ci=8), ids=str)
def test_the_search_reaches_what_brute_force_does_within_its_bound(seeds, tmp_path):
    assert {compare_with_brute_force(seed, tmp_path) for seed in seeds} == {"accept", "reject"}


def test_one_program_agrees_with_brute_force(tmp_path):
    assert compare_with_brute_force(0, tmp_path) in ("accept", "reject")
