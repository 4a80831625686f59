"""Proofs for any size of specs with `network tcp`."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from written import check_both, write

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.proofs import shares, tcp_failures
from spectrace.proofs.export_api import export_smt2
from spectrace.proofs.lemmas import false_lemmas

# A watcher's subscription ends with its connection.
FEED = """sort Watcher
network tcp
message Subscribe
process Watcher
    dials Feed
    var asked: bool = false
    action Ask
        require not asked
        asked := true
        send Subscribe
    on disconnect(Feed)
        asked := false
single process Feed
    var gone: set[(Watcher, int)] = {}
    var has_zombie: bool = false
    on Subscribe from w
        has_zombie := has_zombie or (w, connection) in gone
    on disconnect(Watcher) from w
        gone += {(w, connection)}
invariant NoZombie: not has_zombie
terminal: true
instance one: Watcher = 1, fault disconnect <= 2
"""
GONE = "lemma Gone: forall (w, n) in gone. n in ended_connections(Feed, w)\n"
# A meter reports once on each connection, and the office keeps the newest number.
METER = """network tcp
message Reading
single process Meter
    {dials}
    var has_sent: bool = false
    action Report
        require not has_sent
        has_sent := true
        send Reading
    on disconnect(Office)
        has_sent := false
single process Office
    durable newest: int = -1
    durable is_repeated: bool = false
    on Reading
        is_repeated := is_repeated or connection == newest
        newest := max(newest, connection)
invariant Once: not is_repeated
liveness Heard: eventually (newest >= 0 or enabled Reading)
terminal: true
instance lossy: fault disconnect <= 2
"""
ORDERED = """network tcp
message Open
message Write
single process Editor
    dials Disk
    var has_saved: bool = false
    action Save
        require not has_saved
        has_saved := true
        send Open
        send Write
single process Disk
    var is_open: bool = false
    var has_failed: bool = false
    on Open
        is_open := true
    on Write
        has_failed := not is_open
invariant Opened: not has_failed
terminal: true
instance lossy: fault disconnect <= 1
"""


def prove(spec, **options):
    return spectrace.prove(spec, unbounded=True, jobs=1, **options)


@pytest.mark.slow
def test_a_lemma_can_name_the_connections_that_have_ended(tmp_path):
    assert prove(write(tmp_path, FEED)).verdict == "not_inductive"
    file = write(tmp_path, FEED + GONE)
    assert check_both(file).verdict == "holds"
    result = prove(file)
    assert result.verdict == "holds" and "any number of broken connections" in str(result)
    assert result.data()["sizes"] == {"Watcher": 1}
    assert all("(set-info :status unsat)" in x for x in export_smt2(file, unbounded=True).values())


@pytest.mark.slow
@pytest.mark.parametrize("dials", ["dials Office", pytest.param("", marks=pytest.mark.long)])
def test_found_lemmas_name_connections_and_can_be_read_again(tmp_path, dials):
    file = write(tmp_path, METER.format(dials=dials) + '    not_checked "property Heard"\n')
    result = prove(file, find_lemmas=True, write=True)
    assert result.verdict == "holds" and "m.connection" in file.read_text()
    assert prove(file).verdict == "holds"
    assert spectrace.check(file).data()["property"] in (None, "Heard")


@pytest.mark.slow
def test_a_violation_is_shown_with_the_real_connections(tmp_path):
    text = METER.format(dials="dials Office").replace("connection == newest", "connection < newest")
    result = prove(write(tmp_path, text))
    assert (result.exit, result.data()["property"]) == (12, "Once")
    assert "the network breaks connection 0" in str(result)


@pytest.mark.slow
@pytest.mark.parametrize("find_lemmas", [False, True])
def test_the_report_says_if_a_design_needs_the_order_of_a_connection(tmp_path, find_lemmas):
    result = prove(write(tmp_path, ORDERED), find_lemmas=find_lemmas)
    assert result.exit in (15, 20)
    assert result.data()["artefact"].startswith("Opened fails if Write overtakes Open within one")
    assert "    losses: " not in str(result) and "\n    ended_connections(" not in str(result)


@pytest.mark.verdict
@pytest.mark.slow
def test_a_claim_that_needs_few_breaks_is_not_proved(tmp_path):
    text = METER.format(dials="dials Office") + "invariant Few: newest < 3\n"
    result = prove(write(tmp_path, text.replace("invariant Once", "#")))
    assert result.exit in (15, 20) and "Few fails with more faults" in result.data()["artefact"]


@pytest.mark.parametrize(
    "claim",
    [
        "step Slow: len(sent Subscribe)' >= len(sent Subscribe) - 1",
        "step Few: forall w: Watcher. len(ended_connections(Feed, w)') < 9",
        "invariant Ready: forall w: Watcher. asked[w] or enabled Ask(w)",
    ],
)
def test_what_the_lowering_would_change_is_refused(tmp_path, claim):
    with pytest.raises(spectrace.UnsupportedError, match=r"tcp.*here.spec:\d+"):
        prove(write(tmp_path, f"{FEED}{claim}\n"))


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("has_zombie or", "0 in ended_connections(Feed, w) or", "E403"),
        ("not has_zombie", "ended_connections(Feed) == {}", "E209"),
        ("not has_zombie", "sent Subscribe(connection = true)", "E303"),
    ],
)
def test_a_wrong_name_for_a_connection_is_an_error(tmp_path, old, new, error):
    with pytest.raises(spectrace.SpecErrors, match=error):
        spectrace.load(write(tmp_path, FEED.replace(old, new)))


@pytest.mark.slow
def test_equal_messages_on_two_connections_differ_only_if_a_claim_asks(tmp_path):
    once = "invariant Once: len({m for m in sent Subscribe}) <= 1\n"
    assert check_both(write(tmp_path, FEED + once)).verdict == "holds"
    twice = once.replace("{m for", "{m.connection for")
    assert check_both(write(tmp_path, FEED + twice)).data()["property"] == "Once"


def test_an_initial_value_that_reads_a_connection_is_refused(tmp_path):
    text = FEED.replace("    var asked", "    var epoch: int = connection(Feed)\n    var asked")
    with pytest.raises(spectrace.UnsupportedError, match="initial value that reads a connection"):
        prove(write(tmp_path, text))


@pytest.mark.slow
def test_a_lemma_that_needs_the_order_is_blamed_and_not_the_design(tmp_path):
    text = ORDERED.replace("not has_failed", "is_open implies has_saved")
    text += "lemma Sent: sent Open implies has_saved\n"
    result = prove(write(tmp_path, text + "lemma Early: has_failed implies not has_saved\n"))
    assert result.data()["artefact"].endswith("weaken or remove that lemma")
    assert prove(write(tmp_path, text)).verdict == "holds"


@pytest.mark.slow
def test_a_counterexample_to_induction_names_what_its_step_may_overtake(tmp_path):
    text = ORDERED.replace("has_failed := not is_open", "has_failed := not has_saved_too")
    text = text.replace(
        "has_failed: bool = false", "has_failed: bool = false\n    var has_saved_too: bool = true"
    )
    text = text.replace("is_open := true", "has_saved_too := true").replace(
        ": fault disconnect <= 1", ": network tcp"
    )
    result = prove(
        write(tmp_path, text + "lemma Both: sent Write implies sent Open or has_saved_too\n")
    )
    assert result.exit == 15 and "may overtake Open on the same connection" in str(result)


@pytest.mark.slow
def test_a_violation_that_time_leaves_unconfirmed_is_not_excused(tmp_path, monkeypatch):
    monkeypatch.setattr(tcp_failures, "search_counterexample", Mock(side_effect=TimeLimitExceeded))
    result = prove(write(tmp_path, ORDERED), time_limit=600)
    assert result.exit in (15, 20) and not result.data()["artefact"]


@pytest.mark.slow
def test_samples_refute_a_lemma_about_connections_that_are_closed(tmp_path, monkeypatch):
    monkeypatch.setattr(false_lemmas, "MANY_QUERIES", 0)
    monkeypatch.setattr(shares, "FIRST_SAMPLES", shares.Share(seconds=20))
    text = FEED.replace("        send Subscribe\n", "        send Subscribe\n        close Feed\n")
    result = prove(write(tmp_path, text + "lemma Wrong: gone == {}\n"))
    assert (result.data()["property"], result.data()["queries"]) == ("Wrong", [])


@pytest.mark.slow
def test_a_sum_can_compare_whole_messages(tmp_path):
    text = FEED.replace("message Subscribe", "message Subscribe(tier: 0..1)")
    text = text.replace("send Subscribe", "send Subscribe(1)").replace(
        "on Subscribe", "on Subscribe(_)"
    )
    claim = "forall k in sent Subscribe. sum(1 for m in copies(sent Subscribe) if m == k) >= 0"
    text = text.replace("not has_zombie", claim)
    assert prove(write(tmp_path, text), audit=False).verdict == "holds"


@pytest.mark.slow
def test_the_lowered_spec_can_be_searched_with_lemmas_about_connections(tmp_path):
    lemma = "lemma Old: forall w: Watcher, m in sent Subscribe from w. "
    lemma += "m.connection <= connection(w, Feed) or m.connection in ended_connections(Feed, w)"
    file = write(tmp_path, f"{FEED}{lemma}\ninvariant Never: gone == {{}}\n")
    assert prove(file).data()["property"] == "Never"


@pytest.mark.slow
def test_a_counterexample_keeps_a_variable_of_the_spec_named_losses(tmp_path):
    result = prove(write(tmp_path, ORDERED + "var losses: 0..7 = 7\nlemma Seven: losses == 7\n"))
    assert "    losses: 7" in str(result)
