"""A proof for any size takes the rounds of a loop as steps, and lemmas are its invariant."""

from textwrap import indent

import pytest
from short_tries import list_unproved

import spectrace
from spectrace.core.interface.spec import InstanceDecl, bind, frames
from spectrace.proofs import shares, tcp_failures
from spectrace.proofs.lemmas.false_lemmas import explain_sample
from spectrace.proofs.lemmas.loop_facts import list_loop_facts
from spectrace.proofs.lemmas.phrases import list_phrases
from spectrace.proofs.lemmas.scaling import _replace_in
from spectrace.proofs.loop_steps import cut_like, cut_loops, list_flags
from spectrace.proofs.lowered_results import carry_back
from spectrace.proofs.lowering import lower_for_any_size
from spectrace.proofs.proof import Settings, make_unencoded_proof
from spectrace.proofs.smt.plan import DEFINED, FAULT, INITIALLY, PRESERVED, STEP
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

pytestmark = pytest.mark.verdict

# A round takes an amount from `left`, and only the end of the step accounts for it.
PAYMENTS = """protocol payments
sort Node
param careful: bool = true
message Batch(amounts: seq[1..2, 2])
process Node
    var left: int = 3
    var paid: int = 0
    action Bill(a: 1..2)
        send Batch([a, 2])
    on Batch(amounts)
        let total = 0
        for amount in amounts
            if amount > left + (0 if careful else 1)
                break
            left -= amount
            total += amount
        paid += total
invariant Balanced: forall n: Node. left[n] >= 0 and left[n] + paid[n] == 3
terminal: true
instance fixed: Node = 1
instance flawed: Node = 1, careful = false
"""
ROUND = """lemma Round:
    forall n: Node.
        Batch.looping[n] implies left[n] >= 0 and left[n] + paid[n] + Batch.total[n] == 3
"""
COUNTER = "param top: int = 2\nvar n: int = 0\nvar m: int = 0\naction Count\n{}\nterminal: true\n"
WHILE = "while n < top\n    n += 1\nm := n"


def prove(text, instance=None, **options):
    return spectrace.prove(text, instance, unbounded=True, jobs=1, **{"audit": False, **options})


def count(body, *claims):
    return COUNTER.format(indent(body, "    ")) + "".join(f"{x}\n" for x in claims)


def test_written_lemmas_are_the_invariant_of_a_loop():
    assert list_unproved(PAYMENTS + ROUND) == set()
    assert list_unproved(PAYMENTS + ROUND.replace(" + Batch.total[n]", "")) == {PRESERVED}


@pytest.mark.slow
def test_found_lemmas_are_proved_again_from_the_file(tmp_path):
    (path := tmp_path / "payments.spec").write_text(PAYMENTS)
    assert prove(path, "fixed", find_lemmas=True, write=True).exit == 0
    assert "Batch.total[" in path.read_text()
    assert prove(path, "fixed", audit=True).exit == 0
    assert spectrace.check(path, "fixed", strict=True).exit == 0


@pytest.mark.slow
@pytest.mark.parametrize("find_lemmas", [False, True])
def test_a_violation_has_the_steps_of_the_spec(find_lemmas):
    result = prove(PAYMENTS, "flawed", find_lemmas=find_lemmas)
    assert (result.verdict, result.exit) == ("violated", 12)
    assert "counterexample: 2 steps" in str(result) and "looping" not in str(result)


def test_the_search_begins_with_the_sums_and_invariants_of_a_loop(tmp_path):
    text = count(
        "let k = 0\nwhile n < top\n    n += 1\n    k += 1\nm += k",
        "invariant Same: m == n",
        "invariant Up: n >= 0",
    )
    (tmp_path / "count.spec").write_text(text)
    (tmp_path / "count.lemmas").write_text("lemma Whole: m >= 0\n")
    result = prove(tmp_path / "count.spec", find_lemmas=True)
    assert (result.verdict, result.exit) == ("holds", 0)
    assert "Count.k" in str(result)


@pytest.mark.slow
def test_the_search_begins_with_the_reset_of_a_local(monkeypatch):
    facts = []

    def note_facts(grammar):
        facts.extend(found := list(list_loop_facts(grammar)))
        return found

    monkeypatch.setattr("spectrace.proofs.lemmas.search.list_loop_facts", note_facts)
    text = count(
        "let k = 0\nwhile n < top\n    n += 1\n    k += 1\nm += k", "invariant Same: m == n"
    )
    assert prove(text, find_lemmas=True).exit == 0
    reads = [{name for term, _ in x.literals for name in term.reads} for x in facts]
    assert {"Count.looping", "Count.k"} in reads


def test_a_counterexample_to_induction_shows_the_round():
    result = prove(count("while n < top\n    n += 1\n    m += 1", "invariant Same: m == n"))
    assert (result.verdict, result.exit) == ("not_inductive", 15)
    assert "`loop at line 5 of Count` breaks Same" in str(result)
    assert "is false:\n    m == n is false" in str(result)


def test_a_false_invariant_of_a_loop_is_shown_with_its_rounds():
    result = prove(count(WHILE, "lemma Low: Count.looping implies n < 1"))
    assert (result.verdict, result.exit) == ("violated", 12)
    assert "loop at line 5 of Count" in str(result)


def test_the_theorem_assumes_that_a_while_ends():
    result = prove(count(WHILE, "invariant Same: m == n"))
    assert (result.verdict, result.exit) == ("holds", 0)
    assert "assuming that the `while` at <text>:5 ends" in str(result)


def test_a_while_that_does_not_end_in_the_instance_is_an_error():
    result = prove(count("while n < 1\n    m := 1", "invariant Low: n == 0"))
    assert (result.verdict, result.exit) == ("spec_fault", 75)


@pytest.mark.slow
def test_the_audit_accepts_that_a_while_is_assumed_to_end():
    text = count("while top == 1 and n < 1\n    m := 1", "invariant Low: n == 0")
    result = prove("assume top >= 1\n" + text, audit="1s")
    assert (result.verdict, result.exit) == ("holds", 0)


def test_a_lemma_that_a_loop_suspends_is_claimed_between_steps():
    assert list_unproved(count(WHILE, "lemma Same: m == n")) == set()


@pytest.mark.parametrize(
    ("claim", "reason"),
    [("lemma Same: m == n", "between two rounds"), ("invariant Low: m < 1", "rounds of loops")],
)
def test_a_violation_that_the_spec_does_not_confirm_is_explained(claim, reason, monkeypatch):
    for search in "search_counterexample", "find_violation", "find_artefact":
        monkeypatch.setattr(tcp_failures, search, lambda *_: None)
    real = spectrace.bind(count(WHILE, claim))
    cut = bind(cut_loops(real.model, InstanceDecl(real.name)), real.name, real.sizes)
    proof = make_unencoded_proof(cut, Settings(), True)
    proof.cti = proof.counterexample = explain_sample(cut, shares.ARTEFACT.end_before(None))
    carry_back(proof, None, real, Settings())
    assert reason in proof.artefact and not proof.counterexample
    assert proof.reachability.reachable is None


@pytest.mark.slow
def test_a_lemma_that_fails_in_a_rare_round_gets_a_remedy():
    body = "for i in range(top)\n    n := n * n + i // 3\nn := 0"
    result = prove(count(body, "lemma Zero: n == 0", "instance one: top = 2"), None)
    assert (result.verdict, result.exit) == ("not_inductive", 15)
    assert "Zero fails between two rounds of a loop" in " ".join(str(result).split())


@pytest.mark.parametrize(
    ("claim", "unproved"), [("grown' >= grown", set()), ("grown' <= grown + 2", {STEP})]
)
def test_a_step_property_compares_the_states_around_the_whole_loop(claim, unproved):
    lemma = "lemma Up: Count.looping implies Count.old_n <= n"
    text = count(WHILE, "def grown = 2 * n", f"step Claim: {claim}", lemma)
    assert list_unproved(text) == unproved


@pytest.mark.parametrize(("limit", "unproved"), [("Count.i", set()), ("1", {PRESERVED})])
def test_a_lemma_makes_steps_of_a_loop_that_needs_none(limit, unproved):
    text = count(
        "n := 0\nfor i in range(3)\n    n += 1", f"lemma L: Count.looping implies n <= {limit}"
    )
    assert list_unproved(text) == unproved


def test_a_lemma_may_name_the_end_of_a_range():
    lemma = "lemma End: Count.looping implies Count.stop == top"
    assert list_unproved(count("for i in range(top)\n    n := i", lemma)) == set()


@pytest.mark.parametrize(("start", "unproved"), [("1", set()), ("0", {FAULT})])
def test_a_round_is_proved_free_of_errors(start, unproved):
    assert list_unproved(count(f"for i in range({start}, top)\n    n := 6 // i")) == unproved


@pytest.mark.parametrize(("test", "unproved"), [("==", set()), ("!=", {PRESERVED})])
def test_the_loop_of_a_definition_is_taken_where_a_step_calls_it(test, unproved):
    text = f"""var q: seq[int] = []
var found: int? = none
def find(x: int) -> int?
    for i in indices(q)
        if q[i] {test} x
            return i
action Add(x: 0..1)
    q += [x]
action Find
    found := find(1)
invariant Found: found != none implies found in indices(q) and q[found] == 1
lemma Searching: Find.find == none and (Find.looping implies Find.x == 1) and not Find.flag
"""
    assert list_unproved(text) - {FAULT} == unproved


def test_the_conditions_of_liveness_are_evaluated_only_between_steps():
    text = count("while n < top\n    n += 1\nn := 0", "lemma Zero: Count.looping or n == 0")
    assert list_unproved(text + "liveness L: eventually 1 // (1 - n) == 1\n") == set()
    assert list_unproved(text + "liveness L: eventually 1 // n == 1\n") == {DEFINED}


def test_rounds_that_add_to_a_set_or_have_their_own_entries_need_no_steps():
    text = """var s: set[int] = {}
var d: dict[int, bool] = {}
action Fill(k: 0..3)
    for i in range(k)
        s += {i}
        d[i] := true
invariant Keys: all(i in d for i in s)
"""
    assert not list_flags(lower_for_any_size(spectrace.bind(text)).model)
    assert list_unproved(text) == set()


def test_a_loop_over_a_set_that_shares_an_option_is_still_refused():
    text = "sort Node\nvar s: set[Node]? = {}\naction Fill\n    for n in Node\n        s += {n}\n"
    with pytest.raises(NotEncodable, match="one optional value"):
        list_unproved(text + "instance two: Node = 2\n")


def test_a_loop_that_is_switched_off_needs_no_steps():
    text = "param slow: bool = SLOW\n" + count("if slow\n    while n < top\n        n += 1")
    for value, flags in ("false", []), ("true", ["Count.looping"]):
        instance = lower_for_any_size(spectrace.bind(text.replace("SLOW", value)))
        assert list_flags(instance.model) == flags


def test_a_spec_that_is_read_again_has_the_same_steps():
    real = spectrace.bind(count(WHILE + "\nfor i in range(2)\n    m += 1", "invariant I: m > -n"))
    cut = lower_for_any_size(real).model
    assert list_flags(cut_like(cut, real.model)) == list_flags(cut) != []
    assert cut_like(real.model, real.model) is real.model
    assert list_flags(next(_replace_in(lower_for_any_size(real), {2: 3}))[0].model) == list_flags(
        cut
    )
    assert "(m > -n)" in [x.pattern.text for x in list_phrases(cut)]


NAMES = """sort Node
enum Colour = red, green
record Entry(colour: Colour, size: 1..2)
record Owned(by: Node)
var q: seq[int] = []
action Run(entry: Entry, owned: Owned, sizes: map Node -> 1..2)
    for x in reversed(q + [1])
        q := [x]
    for x in 1..2
        for n in Node
            assert sizes[n] > x and owned.by == n and entry.size == x
instance one: Node = 1
"""


def test_the_names_of_a_frame_and_their_first_values():
    model = spectrace.bind(NAMES).model
    (frame,) = frames.list_frames(model.actions, model.processes, model.vars, model.defs)
    names = {x.name.removeprefix("Run.") for x in frame.variables.values()}
    assert names >= {"looping", "looping_3", "index", "items", "x", "rest", "old_q", "owned"}


def test_a_lemma_may_read_a_tuple_before_its_loop_has_begun():
    body = "let pair = (1, 2)\nwhile n < top\n    n += pair[0]\nm := n"
    result = spectrace.check(count(body, "lemma Stride: Count.pair[0] >= 0"), engine="python")
    assert (result.verdict, result.exit) == ("holds", 0)


def test_a_bound_name_in_a_lemma_hides_a_step():
    rows = "record Row(size: 1..2)\nvar rows: set[Row] = {Row(1)}\n"
    text = rows + count(WHILE, "lemma Filled: forall Count in rows. Count.size > 1")
    result = spectrace.check(text, engine="python")
    assert (result.exit, result.property) == (12, "Filled")


def test_an_unknown_local_of_a_step_is_an_error():
    with pytest.raises(spectrace.SpecErrors, match="unknown local `totl` of Batch"):
        spectrace.bind(PAYMENTS + ROUND.replace("total", "totl"), "fixed")


def test_only_a_lemma_names_a_frame():
    with pytest.raises(spectrace.SpecErrors, match="Batch"):
        spectrace.bind(PAYMENTS + ROUND.replace("lemma", "invariant"), "fixed")


def test_check_does_not_call_the_invariant_of_a_loop_vacuous():
    text = count(WHILE, "invariant Same: m == n", "lemma L: Count.looping implies n >= 0")
    assert spectrace.check(text, strict=True).exit == 0


SENDER = """message Ping
single process P
    var n: int = 0
    var is_up: bool = true
    action Count
        while n < 2
            n += 1
            send Ping
        require is_up
    on Ping
        pass
    on restart
        while n < 1
            n += 1
def depth(k: 0..2) -> int = n if k == 0 else depth(k - 1)
CLAIM
instance one: fault crash(P) <= 1
"""


@pytest.mark.parametrize(
    ("claim", "reason"),
    [
        ("step S: sent Ping implies n' >= 0", "before the loop of `Count`"),
        ("step S: depth(2) <= n'", "before the loop of `Count`"),
        ("step S: n' >= n", "before the loop of `on restart`"),
        ("invariant I: enabled Count", "`enabled Count`"),
    ],
)
def test_a_claim_that_would_see_the_rounds_is_refused(claim, reason):
    with pytest.raises(NotEncodable, match=reason):
        list_unproved(SENDER.replace("CLAIM", claim))


def test_enabled_is_taken_if_all_guards_precede_the_loop():
    text = count("require top > 0\n" + WHILE, "invariant Ready: enabled Count == (top > LEAST)")
    assert list_unproved(text.replace("LEAST", "0")) == set()
    assert INITIALLY in list_unproved(text.replace("LEAST", "1"))
