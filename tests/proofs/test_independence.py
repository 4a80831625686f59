"""The verdict of a proof depends neither on its trial search nor on its lemma file."""

from dataclasses import replace

import pytest
from judgements import judgement

import spectrace
from spectrace.proofs import api, trial_sizes

RETRIES = """protocol retries
var tries: 0..12 = 0
def pause(n: 0..12): int = 1 if n == 0 else 3 * pause(n - 1)
action Fail
    tries := min(tries + 1, 12)
invariant Waits: tries <= 12 and pause(tries) > 0
"""
STOCK = """protocol stock
var left: 0..5000 = 4
action Sell
    require left > 0
    left -= 1
invariant Few: left <= 4
"""


@pytest.mark.slow
@pytest.mark.parametrize(("rounds", "verdict"), [(api.MAX_WIDENINGS, "holds"), (1, "unknown")])
def test_a_result_that_outgrows_the_trial_search_is_no_error(monkeypatch, rounds, verdict):
    monkeypatch.setattr(trial_sizes, "SIZING_LIMITS", spectrace.Limits(max_states=1))
    monkeypatch.setattr(api, "MAX_WIDENINGS", rounds)
    proof = spectrace.prove(RETRIES, unbounded=False)
    assert proof.verdict == verdict and f"\n{verdict}: " in str(proof)


@pytest.mark.verdict
def test_a_deadlock_that_the_audit_meets_is_reported():
    for proof in (
        spectrace.prove(STOCK, unbounded=False),
        spectrace.prove(STOCK, method="bmc", depth=6),
    ):
        assert (proof.exit, len(proof.data()["trace"])) == (11, 5)
        assert "deadlock: no action" in str(proof)
    assert spectrace.prove(STOCK, deadlock=False, unbounded=False).verdict == "holds"
    assert spectrace.prove(STOCK, unbounded=True).exit == 11


@pytest.mark.verdict
@pytest.mark.parametrize("unbounded", [False, True])
def test_the_audit_searches_the_spec_without_its_lemma_file(tmp_path, unbounded):
    """The planted bug is that the lemma file removes an action."""
    (tmp_path / "stock.spec").write_text(STOCK + "action Buy\n    left := 5\nterminal: true\n")
    (tmp_path / "stock.lemmas").write_text("lemma Some: left >= 0\n")
    model = spectrace.load(tmp_path / "stock.lemmas")
    with pytest.raises(spectrace.AuditError, match="Few is false"):
        spectrace.prove(replace(model, actions=model.actions[:1]), unbounded=unbounded)


def test_channel_ghosts_may_not_change_a_number_of_messages(tmp_path):
    (tmp_path / "ping.spec").write_text("""protocol ping
sort Node
network fifo
message Ping
process Node
    action Call(peer: Node)
        send Ping to peer
    on Ping
        pass
invariant Few: in_flight < 3
instance lossy: Node = 2, network set
""")
    (tmp_path / "ping.lemmas").write_text("lemma L: forall a: Node. channel_head[a][a] >= 0\n")
    with pytest.raises(spectrace.SpecErrors, match="counts messages on a set network"):
        spectrace.load(tmp_path / "ping.lemmas")


@pytest.mark.slow
def test_an_overflow_in_the_base_case_of_k_induction_gives_no_proof(monkeypatch):
    monkeypatch.setattr(api, "with_trial_capacities", lambda instance, **_: (instance, False))
    text = """protocol deposit
var day: 0..6 = 0
var cash: int = 0
action Pass
    cash += 70 if day == 0 else 0
    day := min(day + 1, 6)
invariant Poor: day < 6 or cash < 70
"""
    assert spectrace.prove(text, method="k-induction", audit=False).verdict == "violated"


def test_a_number_that_only_a_witness_uses_as_an_index_is_encoded():
    text = """protocol levels
sort Node
process Node
    var level: 0..1 = 0
    action Set(v: 0..1)
        level := v
reachable High: exists n: Node. [false, true][level[n]]
invariant Same: forall n: Node. level[n] == level[n]
instance i: Node = 2
"""
    # The invariant is proved, but not that the witness is free of evaluation errors.
    result = spectrace.prove(text, unbounded=True, jobs=1)
    assert judgement(result) == ("unknown", 20, "property High")


def test_reachability_by_no_pairs_is_refused_like_any_other():
    text = "protocol alone\nvar x: bool = true\ninvariant I: forall y in reachable({x}, {}). y\n"
    with pytest.raises(spectrace.UnsupportedError, match="`reachable` has no encoding"):
        spectrace.prove(text, unbounded=True, jobs=1)


def test_a_lemma_may_ask_for_senders_that_channels_store_anyway(tmp_path):
    spec = "protocol ping\nsort Node\nnetwork fifo\nmessage Ping\nprocess Node\n"
    spec += "    action Call\n        send Ping\n    on Ping\n        pass\n"
    (tmp_path / "ping.spec").write_text(spec + "terminal: in_flight == 0\n")
    lemmas = tmp_path / "ping.lemmas"
    lemmas.write_text("lemma L: forall a: Node. sent Ping from a\n")
    assert spectrace.load(lemmas).messages["Ping"].sender
    lemmas.write_text("lemma L: forall a: Node. sent Ping from a or channel_head[a][a] >= 0\n")
    assert spectrace.load(lemmas).has_channel_ghosts
