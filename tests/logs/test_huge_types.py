"""Generic values decide a quantifier as trying all values does."""

from random import Random

import pytest

import spectrace
from spectrace.core.base.meter import WorkLimitExceeded
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.spec.typed import types
from spectrace.logs.spec import huge_types

pytestmark = pytest.mark.verdict
SPEC = """protocol bids
type Price = 0..11
sort Desk
record Offer(price: Price, firm: bool)
network set
message Bid(price: Price, limit: Price?)
message Ask(offer: Offer)
ghost high: Price = 0
ghost low: Price? = none
ghost seen: set[Price] = {}
process Desk
    action Quote(p: 0..4, q: 0..4, to_desk: Desk)
        high := q
        low := p if p < q else none
        seen += {p}
        send Bid(p, p if p < q else none) to to_desk
        send Ask(Offer(q, p == 1))
    on Bid(price, limit)
        require false
instance two: Desk = 2
"""
ATOMS = [
    "X == Y", "X != Y", "X == low", "X < high", "X >= low", "X > 2", "X == 11", "X < 11",
    "X in seen", "X in Price", "(sent Bid(X, Y))", "(sent Bid(_, X))", "(X, high) == (Y, X)",
    "(sent Ask(Offer(X, true)))", "(forall d: Desk. sent Bid(X, _) to d)", "X + 1 == Y", "X <= Y",
    "(forall o: Price?. o != none or X != high)", "(exists o: Price?. sent Bid(X, o))",
]  # fmt: skip
BINDERS = [
    "(forall X: Price. BODY)",
    "(exists X: Price. BODY)",
    "len({X for X in Price if BODY}) > 1",
]


def draw_formula(rng, names, depth):
    if not names or (depth and rng.random() < 0.3):
        name = f"x{len(names)}"
        body = draw_formula(rng, [*names, name], depth - 1)
        return rng.choice(BINDERS).replace("X", name).replace("BODY", body)
    if depth and rng.random() < 0.8:
        left, right = (draw_formula(rng, names, depth - 1) for _ in range(2))
        return f"({left} {rng.choice(['and', 'or', 'implies'])} {right})"
    return rng.choice(ATOMS).replace("X", rng.choice(names)).replace("Y", rng.choice(names))


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.long) for n in range(1, 20))]
)
def test_random_formulas(seed, tmp_path, monkeypatch):
    rng = Random(seed)
    formulas = [draw_formula(rng, [], rng.randint(2, 4)) for _ in range(60)]
    spec = tmp_path / "bids.spec"
    spec.write_text(SPEC + "".join(f"invariant P{n}: {x}\n" for n, x in enumerate(formulas)))
    machine = SpecMachine(spectrace.bind(spec))
    states = [next(machine.initial_states())]
    for _ in range(3):
        states.append(rng.choice([*machine.steps(states[-1])]).state)
    monkeypatch.setattr(huge_types, "_is_huge", lambda t: types.card(t) > 11)
    decided = []
    for prop, formula in zip(machine.properties, formulas, strict=True):
        adapted = huge_types.adapt_property(machine, prop)
        for state in states if adapted is not prop else ():
            try:
                decided.append(adapted.holds(None, state, 1))
            except WorkLimitExceeded:
                continue
            assert decided[-1] == prop.holds(None, state, 1), (formula, state)
    assert min(decided.count(True), decided.count(False)) > 25
