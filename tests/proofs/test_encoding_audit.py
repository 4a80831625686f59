"""A proof for any size cannot rest on axioms that exclude a real state or step."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import z3
from defects import SIZED
from partial_specs import DEPTH, write_partial
from tiers import long

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.core.base.source import Source
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import EvaluationScope, evaluate, successors
from spectrace.proofs.any_size import prepare
from spectrace.proofs.encoding_audit import EncodingAuditor
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.plan import PRESERVED, Answered, Query
from spectrace.proofs.smt.unbounded import consistency, recursion
from spectrace.proofs.smt.unbounded.consistency import Excluded
from spectrace.proofs.smt.unbounded.induction import Unbounded
from spectrace.proofs.smt.unbounded.terms.formula import fresh_const
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable, Parts, Term
from spectrace.proofs.smt.unbounded.terms.sorts import Sorts
from spectrace.proofs.smt.unbounded.terms.state import Symbols
from spectrace.proofs.smt.unbounded.theories import arranging
from spectrace.proofs.trial_sizes import with_trial_capacities

pytestmark = pytest.mark.verdict
Patches = tuple[tuple[Any, str, Any], ...]


def fresh_value(theory: Sorts, t: Any) -> Any:
    _, sorts, make = theory.alternatives(t)[-1]
    return make([fresh_const(sort, "junk") for sort in sorts])


def evaluated_again(item: Any, old: Any, new: Any, original: Any = arranging._moved) -> Any:
    """Like a second evaluation of the item, which gets undefined values of its own."""
    if isinstance(item, Parts):
        return Parts(tuple(evaluated_again(x, old, new) for x in item.values), item.name)
    if isinstance(item, Term) and item.term.decl().name().startswith("junk"):
        return Term(fresh_const(item.term.sort(), "junk"))
    return original(item, old, new)


def never_empty(symbols: Symbols, name: str, t: Any, keys: Any, original=Symbols._sequence) -> Any:
    sequence = original(symbols, name, t, keys)
    symbols.axioms.append(sequence([]).length.term > 0)
    return sequence


def always_defined(here: Any, definition: Any, case: Any, f: Any, original=recursion._axioms):
    yield from original(here, definition, case, f)
    yield f([z3.IntVal(0)]).values[0]


def uses_contradiction(prover: Unbounded, query: Query, *rest: Any, original=Unbounded._answer):
    """Contradictory axioms prove any step, but the time until Z3 notices that varies widely."""
    if query.kind == PRESERVED:
        return Answered(query, "proved", 0.0)
    return original(prover, query, *rest)


FRESH_UNDEFINED_VALUES: Patches = (
    (Sorts, "undefined", fresh_value),
    (arranging, "_moved", evaluated_again),
)
FALSE_PROOF: Patches = (*FRESH_UNDEFINED_VALUES, (Unbounded, "_answer", uses_contradiction))

# The invariants are false only after more steps than a small instance has.
CLOCK = "param hours: int\nvar hour: int = 0\n"
TICK = "    require hour < hours\n    hour += 1\n"
SCORES = f"""{CLOCK}
param last_team: int
type Team = 0..last_team
var score: map Team -> (0..2)? = {{t: none for t in Team}}
def table() = sorted([(the(score[t]), t) for t in range(last_team + 1) if score[t] != none])
action Play(t: Team, s: 0..2)
    score[t] := s
action NewSeason
{TICK}    score := {{t: none for t in Team}}
invariant Early: hour < 30 and (len(table()) == 0 or table()[0][1] >= 0)
"""
SMALL = "instance small: hours = 2, last_team = 1\n"
DRAIN = f"""{CLOCK}
var tank: seq[bool] = [true]
action Drain
    tank := []
action Wait
    require tank == []
{TICK}invariant Early: hour < 30
"""
RECURSION = f"""{CLOCK}
var note: (0..1)? = 0
def noted(k: 0..1): int = the(note) if k == 0 else noted(k - 1)
action Forget
{TICK}    note := none
invariant Early: hour < 30 and ((note == none and hour < 40) or noted(1) >= 0)
"""
HALVES = f"""{CLOCK}
sort Node
quorum Half(q) of Node where 2 * len(q) >= len(Node)
var side: set[Node] in subsets(Node)
action Split
    require exists q: Half. q subset side
    require exists q: Half. q & side == {{}}
{TICK}invariant Early: hour < 30
"""
TOTAL = f"""{CLOCK}
sort Node
var up: set[Node] = {{}}
action Start(a: Node)
    up += {{a}}
action Wait
    require len(up) - hour > 1
{TICK}invariant Early: hour < 30
"""


@dataclass(frozen=True)
class Bug:
    """A planted bug, a spec that it proves wrongly, and what the audit then says."""

    patches: Patches
    text: str
    finding: str
    lemmas: str = ""
    options: dict[str, Any] = field(default_factory=dict)


CONTRADICTION = "the axioms contradict each other"
BUGS = {
    "sorted": Bug(FALSE_PROOF, SCORES + SMALL, CONTRADICTION),
    "sorted, without an instance": Bug(FALSE_PROOF, SCORES, CONTRADICTION),
    "sorted, with the lemma search": Bug(
        FALSE_PROOF, SCORES + SMALL, CONTRADICTION, options={"find_lemmas": True}
    ),
    "no sequence is empty": Bug(((Symbols, "_sequence", never_empty),), DRAIN, "exclude one of"),
    "sorted, in a lemma file": Bug(
        FALSE_PROOF,
        SCORES.replace("invariant Early: hour < 30 and", "invariant Early: hour < 30\n#"),
        CONTRADICTION,
        "lemma Sooner: hour < 29 and (len(table()) == 0 or table()[0][1] >= 0)\n",
    ),
    "a call is defined": Bug(((recursion, "_axioms", always_defined),), RECURSION, "Forget cannot"),
    "half is a majority": Bug(SIZED["half is a majority"].places, HALVES, CONTRADICTION),
    "a counted set has one element": Bug(
        SIZED["a counted set has one element"].places, TOTAL, CONTRADICTION
    ),
}


def prove(folder: Path, text: str, lemmas: str = "", **options: Any) -> Any:
    path = folder / "sample.spec"
    path.write_text("protocol sample\n" + text)
    if lemmas:
        path.with_suffix(".lemmas").write_text(lemmas)
    return spectrace.prove(path, unbounded=True, jobs=1, **options)


def plant(monkeypatch: pytest.MonkeyPatch, patches: Patches) -> None:
    for owner, name, wrong in patches:
        monkeypatch.setattr(owner, name, wrong)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", BUGS)
def test_the_audit_stops_a_proof_that_excludes_a_real_step(
    name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    bug = BUGS[name]
    plant(monkeypatch, bug.patches)
    # Only a `holds` is audited, and only the audit of the encoding has these words.
    with pytest.raises(AuditError, match=f"while in the encoding .*{bug.finding}") as raised:
        prove(tmp_path, bug.text, bug.lemmas, **bug.options)
    assert raised.value.exit == 71


STOCK = """
param room: int
var shelf: seq[bool] = []
action Put
    require len(shelf) < room
    shelf += [true]
action Clear
    shelf := []
action Celebrate
    require len(shelf) == 50
invariant Good: forall i in indices(shelf). shelf[i]
"""


@pytest.mark.slow
def test_the_report_says_which_actions_were_checked(tmp_path: Path) -> None:
    result = prove(tmp_path, STOCK)
    audit = result.data()["audit"]["encoding"]
    assert (sorted(audit["actions"]), audit["unchecked"]) == (["Clear", "Put"], ["Celebrate"])
    assert f"and {audit['steps']} steps of 2 of 3 actions" in "".join(result.verbose())
    assert result.proof.encoding is None


def test_an_undecided_step_is_not_counted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(consistency, "check", lambda *_, **__: z3.unknown)
    result = prove(tmp_path, STOCK)
    audit = result.audit.encoding
    assert (audit.initial_states, audit.steps, audit.actions) == (0, 0, []) and audit.undecided
    assert "encoding not audited" in str(result) and result.verdict == "holds"


def is_violated_deep_down(model: Any) -> bool:
    instance = with_unlimited_capacities(bind(model, None, {"stock": DEPTH}))
    (state,) = initial_states(instance)
    for _ in range(DEPTH):
        (outcome,) = successors(instance, instance.actions[-1], state)
        state = outcome.state
    return not evaluate(instance.properties[0].expr, {}, EvaluationScope(instance, state))


def wrong_proof(seed: int) -> bool:
    """Is the planted violation of a random spec proved impossible? Raises Excluded."""
    model = load_model(Source("partial", write_partial(seed)))
    assert is_violated_deep_down(model)
    try:
        proof, encoding = prepare(bind(model), Settings())
    except NotEncodable:
        return False
    # `holds` needs this query. The audit also finds contradictions that the solver misses here.
    encoding.small = None
    answer = encoding.ask(Query(PRESERVED, "Deep", len(model.actions) - 1), 0.05)
    EncodingAuditor(proof, 1e6, 1e5, None).run()  # whatever the answer, which depends on time
    return answer.status == "proved"


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "seeds",
    [
        range(2),
        pytest.param(range(2, 9), marks=pytest.mark.slow),
        long(range(9, 50)),
    ],
    ids=["few", "many", "more"],
)
def test_undefined_values_do_not_hide_a_deep_violation(seeds: range) -> None:
    assert [seed for seed in seeds if wrong_proof(seed)] == []


@pytest.mark.slow
@pytest.mark.parametrize("k", [1, 2])
def test_undefined_values_do_not_hide_it_in_one_instance(k: int) -> None:
    for seed in range(4 * k, 4 * k + 4):
        model = load_model(Source("partial", write_partial(seed)))
        instance, _ = with_trial_capacities(bind(model, None, {"stock": DEPTH}))
        answer = Induction(instance, k).ask(Query(PRESERVED, "Deep", len(model.actions) - 1))
        assert answer.status == "refuted", seed


@pytest.mark.slow
def test_the_random_specs_find_fresh_undefined_values(monkeypatch: pytest.MonkeyPatch) -> None:
    """If the generator changes, search from 0 for the first seed that detects the bug."""
    plant(monkeypatch, FRESH_UNDEFINED_VALUES)
    with pytest.raises(Excluded, match=CONTRADICTION):
        wrong_proof(3)
