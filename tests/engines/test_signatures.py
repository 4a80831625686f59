"""Canonical forms of random values with identities: one for each orbit, in unoptimised and
optimised code.
"""

import ctypes
import random
import zlib
from types import SimpleNamespace

import numpy as np
import pytest
from agreement import instance_of, renamed, renamings
from tiers import split_seeds

import spectrace
from spectrace.core.engines.native.codegen.compile import ProgramCompiler, compile_program
from spectrace.core.engines.native.jit.machine import Effort, compile_with, create_engine
from spectrace.core.engines.native.searching.plan import CanonicalPlan
from spectrace.core.spec.lower.lowering import lower
from spectrace.core.spec.lower.packing import state_layout
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec

SPEC = """
sort A, B, One
type Bit = 0..1
record Vote(n: 0..2, b: B)
record Own(by: A?, seen: set[A], vote: Vote?, next: map A -> 0..1, only: One)
record Ask(a: A, n: 0..500)
record Tell(a: A, to: A)
{variables}
action Idle
    pass
instance i: A = 3, B = 2, One = 1
"""
VARIABLES = {
    "processes": [
        "map A -> A? = {a: none for a in A}",
        "map A -> set[A] = {a: {} for a in A}",
        "set[Tell] = {}",
    ],
    "records": ["map A -> Own? = {a: none for a in A}", "set[Ask, 8] = {}", "B? = none"],
    "collections": [
        "map A -> map A -> seq[Ask or Tell, 2] = {a: {b: [] for b in A} for a in A}",
        "bag[Vote, 3] = {}",
    ],
    "wide": [
        "(A, seq[Ask, 9])? = none",
        "map Bit -> B? = {i: none for i in Bit}",
        "set[set[A]] = {}",
    ],
    "masks": [
        "set[(A?, Bit, B)] = {}",
        "set[(Vote, A, A, 0..2)] = {}",
        "map A -> set[(A, B)] = {a: {} for a in A}",
        "map B -> map A -> (A?, set[B], bool) = {b: {a: (none, {}, true) for a in A} for b in B}",
        "map Vote -> Bit = {k: 0 for k in Vote}",
    ],
    "slots": [
        "set[(A, 0..16383), 11] = {}",
        "set[(0..999999999, A, B), 3] = {}",
        "bag[(A, B), 40] = {}",
        "map A -> set[Ask or Tell, 2] = {a: {} for a in A}",
        "set[Ask, 1] = {}",
    ],
}


def random_value(t, rng):
    """A random value, mostly with few different parts, so that identities are hard to tell
    apart.
    """
    match t:
        case types.Option(e):
            return random_value(e, rng) if rng.random() < 0.5 else None
        case types.Record(name, fields):
            return Rec(name, tuple(random_value(f, rng) for _, f in fields))
        case types.Tuple(elems):
            return tuple(random_value(e, rng) for e in elems)
        case types.Union(variants):
            return random_value(rng.choice(variants), rng)
        case types.MapOf(key, value):
            usual = random_value(value, rng)
            return Map(
                (k, usual if rng.random() < 0.6 else random_value(value, rng))
                for k in types.values(key)
            )
        case types.Set(e, cap) | types.Seq(e, cap) | types.BagOf(e, cap):
            items = [
                random_value(e, rng) for _ in range(rng.choice((0, 1, rng.randint(0, cap or 4))))
            ]
            if isinstance(t, types.BagOf):
                return Bag({x: items.count(x) for x in items})
            return frozenset(items) if isinstance(t, types.Set) else tuple(items)
        case types.Int(low, high) if high > 500:
            return rng.choice((low, high, rng.randint(low, high)))
    return rng.choice(list(types.values(t))[:3])


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("shapes", VARIABLES)
@pytest.mark.parametrize("optimised", [False, pytest.param(True, marks=pytest.mark.slow)])
def test_an_orbit_has_one_form(shapes, optimised):
    instance = instance_of(
        SPEC.format(variables="\n".join(f"var x{i}: {v}" for i, v in enumerate(VARIABLES[shapes])))
    )
    program = lower(instance)
    rng = random.Random(0)
    plans = []
    code = compile_program(program, True)
    for improved in range(1 + optimised):
        if improved:
            code.optimise()
        plans.append(
            CanonicalPlan(
                code.layout.words,
                code.sorts,
                *(code.addresses[name] for name in ("refine", "permute", "key")),
                rank=code.addresses["rank"] * improved,
            )
        )
    assert code.addresses["rank"] or not optimised
    for _ in range(300 if optimised else 40):
        state = {name: random_value(t, rng) for name, t in program.vars.items()}
        orbit = {
            tuple(code.layout.pack({n: renamed(v, how) for n, v in state.items()}))
            for how in renamings(instance.sorts)
        }
        (form,) = {
            tuple(map(int, plan(np.array(row, np.uint64)))) for row in orbit for plan in plans
        }
        assert form in orbit


@pytest.mark.parametrize("shapes", ["masks", "slots"])
def test_permute_renames_every_identity(shapes, extracts):
    lines = [f"var x{i}: {v}" for i, v in enumerate(VARIABLES[shapes])]
    instance = instance_of(SPEC.format(variables="\n".join(lines)))
    program = lower(instance)
    code = compile_program(program, True)
    permute = ctypes.CFUNCTYPE(None, *[ctypes.c_void_p] * 3)(code.addresses["permute"])
    rng = random.Random(1)
    for how in renamings(instance.sorts):
        new = [
            renamed(Id(sort, i), how).index for sort, n in instance.sorts.items() for i in range(n)
        ]
        permutation = np.array(new, np.int64)
        for _ in range(5):
            state = {name: random_value(t, rng) for name, t in program.vars.items()}
            row = np.array(code.layout.pack(state), np.uint64)
            image = ~row
            permute(row.ctypes.data, permutation.ctypes.data, image.ctypes.data)
            expected = {name: renamed(value, how) for name, value in state.items()}
            assert image.tolist() == code.layout.pack(expected)


def draw_type(rng, leaves, depth):
    if not depth:
        return rng.choice(leaves)

    def draw():
        return draw_type(rng, leaves, rng.choice((0, depth - 1, depth - 1)))

    def draw_record(name):
        return types.Record(name, tuple((f"f{i}", draw()) for i in range(rng.randint(1, 3))))

    sort = rng.choice(leaves[:2])
    key = rng.choice((sort, sort, types.Option(sort), types.Tuple((types.BOOL, sort)), types.BOOL))
    match rng.randrange(8):
        case 0:
            return types.Option(rng.choice((sort, draw_record("R"))))
        case 1:
            return draw_record("R")
        case 2:
            return types.Union(tuple(draw_record(f"V{i}") for i in range(rng.randint(1, 5))))
        case 3:
            return types.MapOf(key, draw())
        case 4:
            return types.Set(key, None)
    capacity = rng.choice((1, 2, 3, 7, 20, 40) if depth == 3 else (1, 2, 3))
    return rng.choice((types.Seq, types.Set, types.BagOf))(draw(), capacity)


def check_random_types(seed):
    rng = random.Random(seed)
    sorts = {"A": rng.choice((2, 3, 3, 4, 5)), "B": rng.randint(1, 3)}
    leaves = [types.Sort(*sort) for sort in sorts.items()]
    leaves += [leaves[0], types.Option(leaves[0]), types.BOOL, types.Int(1, 6)]
    variables = {f"x{i}": draw_type(rng, leaves, depth) for i, depth in enumerate((0, 1, 2, 3))}
    variables["messages"] = types.BagOf(draw_type(rng, leaves, 2), rng.choice((4, 11, 40)))
    return check_forms(seed, rng, sorts, variables)


def check_forms(seed, rng, sorts, variables, draw_value=random_value):
    """Compares renaming with Python's, and the forms of two builds. Returns the forms' checksum."""
    layout = state_layout(variables)
    program = lower(instance_of(SPEC.format(variables="var x: Bit = 0")))
    engines, plans = [], []
    for effort in (Effort.NONE, Effort.QUICK if seed % 4 else Effort.LIGHT):
        compiler = ProgramCompiler(program, True, layout=layout, unoptimised=not effort)
        compiler.program, compiler.sorts = SimpleNamespace(vars=variables), sorts
        engines.append(create_engine(compile_with(compiler._build_symmetry(), effort)))
        find = engines[-1].get_function_address
        functions = map(find, ("refine", "permute", "key"))
        plans.append(CanonicalPlan(layout.words, [*sorts.values()], *functions, rank=find("rank")))
    permute = ctypes.CFUNCTYPE(None, *[ctypes.c_void_p] * 3)(find("permute"))
    group = list(renamings(sorts))
    checksum = 0
    for _ in range(30):
        state = {name: draw_value(t, rng) for name, t in variables.items()}
        how = rng.choice(group)
        new = [renamed(Id(sort, i), how).index for sort, n in sorts.items() for i in range(n)]
        permutation = np.array(new, np.int64)
        row = np.array(layout.pack(state), np.uint64)
        image = ~row
        permute(row.ctypes.data, permutation.ctypes.data, image.ctypes.data)
        assert image.tolist() == layout.pack({n: renamed(v, how) for n, v in state.items()}), seed
        forms = {plan(each).tobytes() for plan in plans for each in (row, image)}
        assert len(forms) == 1, seed
        checksum = zlib.crc32(forms.pop(), checksum)
    return checksum


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 50, 16), ids=str)
def test_random_types(seeds):
    for seed in seeds:
        check_random_types(seed)


@pytest.mark.parametrize("words", [2, 8, 9])
def test_values_that_differ_in_one_word_are_told_apart(words):
    sort = types.Sort("A", 5)
    word = types.Tuple((sort,) * 4 + (types.Int(0, 1 << 40),))
    identities = list(types.values(sort))

    def draw_value(_, rng):
        value = [(*identities[:4], 0)] * words
        value[rng.randrange(words)] = (*rng.choices(identities, k=4), 0)
        return tuple(value)

    check_forms(1, random.Random(0), {"A": 5}, {"x": types.Seq(word, words)}, draw_value)


@pytest.mark.slow
@pytest.mark.parametrize("size", [3, 8])
def test_channels_and_unusual_keys(size):
    a, b = types.Sort("A", size), types.Sort("B", 2)
    keys = types.Tuple((a, a)), types.Tuple((a, b)), types.Set(b, None), types.Seq(b, 2)
    entries = types.BOOL, types.Seq(a, 2), types.Int(0, 0)
    variables = {str((key, entry)): types.MapOf(key, entry) for key in keys for entry in entries}
    check_forms(1, random.Random(0), {"A": size, "B": 2}, variables)


def test_forms_are_those_of_saved_searches():
    """The checksums are those of 0.8.0. Other forms need another `CANONICAL_VERSION`."""
    assert [check_random_types(seed) for seed in (17, 18, 19)] == [
        4169577902,
        1935770882,
        2916937287,
    ]


@pytest.mark.slow(drafts=True)
def test_a_search_that_was_saved_with_other_forms_is_not_resumed(tmp_path, monkeypatch):
    assert spectrace.check("raft", max_depth=3, save=tmp_path).verdict == "unknown"
    assert spectrace.check("raft", max_depth=4, resume=tmp_path).depth == 4
    monkeypatch.setattr("spectrace.core.engines.native.compilation.CANONICAL_VERSION", 0)
    with pytest.raises(spectrace.Error, match="has changed since"):
        spectrace.check("raft", resume=tmp_path)
