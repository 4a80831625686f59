"""A block of a lemma file reads the whole state, and still changes no behaviour."""

from __future__ import annotations

from random import Random

import pytest
from tiers import for_seeds
from written import check_both, write

import spectrace

LIBRARY = """sort Reader
network {network}
message Borrow(days: 1..2)
message Lent
single process Desk
    var loans: 0..2 = 0
    def is_empty() = loans == 2
    on Borrow(_) from r
        require loans < 2
        loans += 1
        send Lent to r
process Reader
    var asked: bool = false
    var holds: bool = false
    action Ask(days: 1..2)
        require not asked
        asked := true
        send Borrow(days)
    on Lent
        holds := true
def all_asked() = forall r: Reader. asked[r]
def is_waiting(r: Reader) = sent Borrow from r
invariant Few: loans <= 2
terminal: true
instance two: Reader = 2
"""
FACTS = [
    "loans > 0",
    "is_empty()",
    "all_asked()",
    "(exists r: Reader. Reader.holds[r])",
    "(exists r: Reader. is_waiting(r))",
    "sent Borrow(2)",
    "(forall r: Reader. not sent Lent to r)",
    "len(sent Lent) == 1",
    "in_flight > 1",
]
RECORD = "    def after_step()\n        seen := {0}\n"
LEMMAS = f"ghost seen: bool? = none\nsingle process Desk\n{RECORD}process Reader\n{RECORD}"


def write_both(folder, network, lemmas):
    file = write(folder, LIBRARY.format(network=network))
    file.with_suffix(".lemmas").write_text(lemmas, encoding="utf-8")
    return file


@pytest.mark.verdict
@pytest.mark.slow
@for_seeds(range(3), 60)
def test_a_ghost_sees_what_a_property_sees_after_the_step(seed, tmp_path):
    random = Random(seed)
    one, other = random.sample(FACTS, 2)
    fact = f"({one} {random.choice(['and', 'or'])} {other})"
    network = ("set", "bag", "fifo")[seed % 3]
    claim = f"lemma Same: seen == none or seen == {fact}\n"
    file = write_both(tmp_path, network, LEMMAS.format(fact) + claim)
    plain = spectrace.check(file, symmetry=False, engine="python")
    recorded = check_both(file.with_suffix(".lemmas"))
    assert (recorded.verdict, recorded.distinct_states) == ("holds", plain.distinct_states)
    assert spectrace.check(file.with_suffix(".lemmas"), reduce=True).verdict == "holds"
    for unbounded in (False, True):
        assert spectrace.prove(file, unbounded=unbounded, jobs=1).verdict == "holds"


@pytest.mark.verdict
@pytest.mark.slow
def test_a_ghost_that_misses_a_step_of_another_process_is_refuted(tmp_path):
    lemmas = "ghost seen: bool = false\nprocess Reader\n" + RECORD.format("sent Lent")
    file = write_both(tmp_path, "bag", lemmas + "lemma Same: seen == sent Lent\n")
    assert spectrace.prove(file, unbounded=True, jobs=1).verdict == "violated"


@pytest.mark.parametrize(
    ("statement", "error"),
    [
        ("require loans == 0", "E706"),
        ("Desk.loans := 0", "E706"),
        ("seen := sent Lent from self to self", "`to` comes before `from`"),
        ("seen := exists r: Reader. holds[r]", r"`Reader.holds\[…\]` is that of another"),
    ],
)
def test_a_block_can_only_read(tmp_path, statement, error):
    lemmas = f"ghost seen: bool = false\nprocess Reader\n    action Ask\n        {statement}\n"
    with pytest.raises(spectrace.SpecErrors, match=error):
        spectrace.load(write_both(tmp_path, "bag", lemmas).with_suffix(".lemmas"))


def test_an_initial_value_still_cannot_read_the_network(tmp_path):
    file = write_both(tmp_path, "bag", "process Reader\n    ghost seen: bool = sent Lent\n")
    with pytest.raises(spectrace.SpecErrors, match="E311"):
        spectrace.load(file.with_suffix(".lemmas"))


@pytest.mark.parametrize(("fact", "code"), [("loans > 0", "E401"), ("sent Lent", "E403")])
def test_a_ghost_of_the_spec_itself_still_sees_only_its_process(tmp_path, fact, code):
    text = LIBRARY.format(network="bag").replace("holds := true", f"seen := {fact}")
    file = write(tmp_path, text + "ghost seen: bool = false\n")
    file.with_suffix(".lemmas").write_text("lemma Some: loans >= 0\n", encoding="utf-8")
    with pytest.raises(spectrace.SpecErrors, match=code):
        spectrace.load(file.with_suffix(".lemmas"))
