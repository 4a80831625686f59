"""Others check a proof: cvc5 its queries, and TLC the induction in the user's module."""

from __future__ import annotations

from pathlib import Path

import pytest
from exports.tlc import printed
from other_solver import cvc5_confirms
from test_tla_bag_proofs import BY_HAND, CLOCKS, CREDIT, NODES, QUEUE, WITH_BAGS

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.proofs import confirmation
from spectrace.proofs.tla import sample_states
from spectrace.proofs.tla.translation import values

pytestmark = pytest.mark.verdict
slow = pytest.mark.slow
COUNTER = r"""CONSTANT N VARIABLES x, y Init == x = 0 /\ y = 0
    Next == x < N /\ x' = x + 1 /\ y' = x' Safe == y <= N Same == x = y"""
ELECTION = r"""
CONSTANTS Node, Quorum, Nil, Chair
ASSUME Quorum \subseteq SUBSET Node /\ Chair \in Node
ASSUME \A P, Q \in Quorum : P \cap Q # {}
VARIABLES vote, leaders
Init == vote = [n \in Node |-> IF n = Chair THEN n ELSE Nil] /\ leaders = {}
Cast(m, n) == vote[m] = Nil /\ vote' = [vote EXCEPT ![m] = n] /\ UNCHANGED leaders
Win(n) == \E Q \in Quorum : (\A m \in Q : vote[m] = n) /\ leaders' = leaders \cup {n} /\ vote' = vote
Next == \E n \in Node : Win(n) \/ \E m \in Node : Cast(m, n)
Safe == \A m, n \in leaders : m = n
"""
VOTERS = "CONSTANTS Node = {a, b, c} Quorum = {{a, b}, {a, c}, {b, c}} Nil = Nil Chair = a"
ROUNDS = r"""CONSTANT Start VARIABLES round, limit, log Few == 0..2 Begin == <<-1, "x">>
Init == round = 0 /\ limit \in {3, 5} /\ log = [i \in {1, 4} |-> Start]
Next == \E r \in Nat : r > round /\ r < limit /\ round' = r /\ UNCHANGED <<limit, log>>
Safe == round < 5 /\ log[4] = Start Grows == [][round' >= round]_round"""
# Safe has no value in some states that Short excludes.
LOG = r"""VARIABLES log, done Init == log = <<>> /\ done = 0
Next == (log' = Append(log, TRUE) /\ done' = done) \/ (done' \in 0..Len(log) /\ log' = log)
Safe == (\A i \in 1..done : log[i]) /\ \A i \in DOMAIN log : log[i] Short == done <= Len(log)"""


@pytest.mark.slow
def test_cvc5_confirms_each_exported_query(prove):
    result = prove(COUNTER, "CONSTANT N = 2", invariants="Same", cvc5=True)
    files = spectrace.export("M.tla", "smt2", unbounded=True, invariants="Same").files
    names = [name.removesuffix(".smt2") for name in files]
    assert result.data()["cvc5"] == {"confirmed": names, "unconfirmed": []}
    assert f"cvc5 confirms {len(names)} of {len(names)} queries" in str(result)
    assert any(name.endswith("preserved_Same_Next") for name in names)
    assert all(r"; assuming N \in Nat" in text and cvc5_confirms(text) for text in files.values())


@slow
@pytest.mark.parametrize(
    "options", [{}, {"unbounded": True}, {"method": "k-induction"}], ids=["instance", "any", "k"]
)
def test_cvc5_confirms_the_proof_of_a_spec(options):
    result = spectrace.prove("two_phase_commit", cvc5=True, audit=False, **options)
    assert result.confirmation.confirmed
    assert result.confirmation.unconfirmed == [confirmation.BASE_CASE] * ("method" in options)


@slow
def test_a_query_that_cvc5_does_not_confirm_is_listed(prove, monkeypatch):
    monkeypatch.setattr(confirmation, "_ask", lambda *_: "unknown")
    config = "CONSTANT N = 2 CHECK_DEADLOCK FALSE"
    result = prove(COUNTER, config, cvc5=True, strict=True, audit=True)
    assert (result.verdict, result.exit, result.data()["cvc5"]["confirmed"]) == ("holds", 20, [])
    assert [x.subject for x in result.not_checked if not x.is_excused] == ["cvc5"]


@slow
def test_an_interrupted_confirmation_is_listed(prove, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr("spectrace.proofs.export.confirm_files", interrupt)
    result = prove(COUNTER, "CONSTANT N = 2", invariants="Same", cvc5=True)
    assert result.exit == 130
    assert "cvc5" in [x.subject for x in result.not_checked]


def test_a_model_of_a_proved_query_is_an_error():
    script = "(set-logic ALL)\n(set-info :status unsat)\n(assert true)\n(check-sat)\n"
    with pytest.raises(AuditError, match="cvc5 refutes"):
        confirmation.confirm_files({"001.smt2": script}, confirmation.ProveArguments("M.tla"))


@slow
def test_an_export_says_what_it_assumes_without_an_assume(prove):
    module = r"""CONSTANTS Node, Crew VARIABLE duty Init == duty = Node Next == duty' \in Crew
        Safe == \A n \in duty : n \in Node /\ (duty = Node \/ duty \in Crew)"""
    result = prove(module, f"{NODES} CONSTANT Crew = {{{{a}}, {{b}}}}", cvc5=True, write=True)
    assert (result.verdict, result.data()["cvc5"], result.tlc_files) == ("unknown", None, [])
    exported = spectrace.export("M.tla", "smt2", unbounded=True)
    assert exported.files
    assert result.missing_assumptions[0] in exported.warnings[0]
    assert all("without ASSUME" in text for text in exported.files.values())


def run_tlc(result) -> list[str]:
    module, *configs = (Path(name).resolve() for name in result.tlc_files)
    return [printed(module, "-config", config.name, "-seed", "1") for config in configs]


@slow
@pytest.mark.parametrize(
    ("module", "config", "options"),
    [
        (COUNTER, "CONSTANT N = 2", {"invariants": "Same"}),
        (COUNTER + " Low == x < 2", "CONSTANT N = 9 CONSTRAINT Low", {"unbounded": False}),
        (ELECTION, VOTERS, {"find_lemmas": True}),
        (ROUNDS, "CONSTANT Nat <- Few Start <- Begin PROPERTY Grows CHECK_DEADLOCK FALSE", {}),
        (WITH_BAGS + CLOCKS, NODES, {}),
        (BY_HAND + CREDIT, NODES, {"invariants": "Once"}),
        (QUEUE, NODES, {}),
        (LOG, "", {"invariants": "Short"}),
    ],
    ids=["counter", "instance", "lemmas", "overrides", "set", "counts", "queue", "guard"],
)
def test_tlc_confirms_the_induction(prove, monkeypatch, module, config, options):
    monkeypatch.setattr(sample_states, "MAX_STATES", 5000)
    result = prove(module, config, write=True, audit=False, **options)
    assert result.verdict == "holds"
    outputs = run_tlc(result)
    assert outputs
    for output in outputs:
        assert "No error has been found" in output, output


@slow
def test_tlc_catches_a_wrong_rule_of_the_translation(prove, monkeypatch):
    """The invariant is true in all reachable states of the configuration."""
    module = r"""CONSTANT N VARIABLE x Init == x = 0
        Next == x > 0 /\ x' = x - N Safe == x >= 0"""
    monkeypatch.setitem(values.ARITHMETIC, "-", "+")
    result = prove(module, "CONSTANT N = 2 CHECK_DEADLOCK FALSE", write=True)
    assert result.verdict == "holds"
    assert "Invariant Inductive is violated" in run_tlc(result)[0]


@slow
@pytest.mark.parametrize("nodes", ["{a, b, c, k}", '{"1", "2", "3", "4"}'])
def test_tlc_catches_a_wrong_rule_though_no_random_state_satisfies_the_invariant(
    prove, monkeypatch, nodes
):
    """Only an unreachable value of `back` shows the mistake, and only after a step."""
    module = r"""CONSTANT Node VARIABLES sent, got, back
        Init == sent = [n \in Node |-> 0] /\ got = sent /\ back = FALSE
        Count == sent' = [n \in Node |-> sent[n] + 20] /\ got' = sent'
        Undo == back /\ (\A n \in Node : sent[n] > 30) /\ sent' = sent
                /\ got' = [n \in Node |-> got[n] - 1]
        Next == (Count \/ Undo) /\ back' = (back /\ sent' = sent)
        Safe == \A c \in Node : sent[c] <= got[c]"""
    monkeypatch.setitem(values.ARITHMETIC, "-", "+")
    monkeypatch.setattr(sample_states, "MAX_STATES", 50)
    result = prove(module, f"CONSTANT Node = {nodes}", write=True, audit=False)
    assert result.verdict == "holds"
    assert all("Invariant Inductive is violated" in output for output in run_tlc(result))


def test_the_configurations_have_the_values_of_the_theorem(prove):
    module = "CONSTANTS N, Name VARIABLE x Init == x = Name Next == x' = x Safe == N >= 0"
    result = prove(module, 'CONSTANTS N = 7 Name = "n"', write=True)
    texts = [Path(name).read_text() for name in result.tlc_files[1:]]
    assert [text.partition("N = ")[2][0] for text in texts] == ["7", "0", "1"]
    assert all('Name = "n"' in text for text in texts)


@pytest.mark.slow
def test_the_configurations_declare_what_they_leave_out(prove, monkeypatch):
    monkeypatch.setattr(sample_states, "MAX_STATES", 5)
    module = r"""CONSTANT Node VARIABLE up Init == up = {}
        Never == up = {} /\ up # {} /\ up' = up
        Next == Never \/ \E n \in Node : up' = up \cup {n}
        Safe == up \subseteq Node /\ (~(up \subseteq Node) => up = {})"""
    config = "CONSTANT Node = {a, b, c, d}\n\\* not_checked: Never\n"
    path, *configs = prove(module, config, write=True, audit=False).tlc_files
    assert "RandomSubset" in Path(path).read_text()
    for name in configs:
        assert spectrace.check(path, config=name, engine="python", strict=True).exit == 0


def test_a_file_of_the_user_is_not_replaced(prove):
    Path("M_inductive.cfg").write_text("INIT Mine")
    result = prove(COUNTER, "CONSTANT N = 2 CHECK_DEADLOCK FALSE", write=True, audit=False)
    assert (result.exit, result.tlc_files) == (0, [])
    assert "would replace M_inductive.cfg" in result.warnings[0]
    assert Path("M_inductive.cfg").read_text() == "INIT Mine"


@slow
def test_an_export_says_if_unsatisfiable_queries_are_no_proof(prove):
    prove(r"VARIABLE x Init == x \in 1..2 /\ x > 2 Next == x' = x + 1 Safe == x > 5")
    exported = spectrace.export("M.tla", "smt2", unbounded=True)
    assert "may be no proof" in exported.warnings[0]


GAUGE = r"""VARIABLES level, spilled, poured Init == level = 0 /\ spilled = 0 /\ poured = 0
    Pour == level < FULL /\ level' = level + 1 /\ poured' = poured + 1 /\ UNCHANGED spilled
    Tip == level = FULL /\ level' = 0 /\ spilled' = spilled + level /\ UNCHANGED poured
    Next == Pour \/ Tip Safe == poured = spilled + level"""


# Here TLC counts Tip as a part of the action Next.
NESTED_GAUGE = GAUGE.replace(r"Pour \/ Tip", r"level >= 0 /\ (Pour \/ Tip)")


@slow
@pytest.mark.parametrize("gauge", [GAUGE, NESTED_GAUGE], ids=["action", "branch"])
def test_tlc_starts_from_a_state_that_enables_a_late_action(prove, gauge):
    result = prove(gauge.replace("FULL", "7 * 9"), write=True, audit=False)
    assert "Tip" not in [entry.subject for entry in result.not_checked]
    module = Path("M.tla")
    module.write_text(module.read_text().replace("level' = 0", "level' = 1"))
    assert "Invariant Inductive is violated" in run_tlc(result)[0]


@pytest.mark.parametrize("gauge", [GAUGE, NESTED_GAUGE], ids=["action", "branch"])
def test_an_action_that_tlc_may_never_take_is_listed(prove, gauge):
    module = gauge.replace("FULL", "90000")
    result = prove(module, "CHECK_DEADLOCK FALSE", write=True, audit=False, strict=True)
    (entry,) = (entry for entry in result.not_checked if not entry.is_excused)
    assert (result.verdict, result.exit, entry.subject) == ("holds", 20, "Tip")
    assert "TLC" in entry.reason


@slow
def test_cvc5_confirms_a_claim_about_the_tail_of_a_queue(prove):
    module = r"""VARIABLES jobs, names Init == jobs = <<>> /\ names = <<TRUE>>
        Next == \/ jobs' = Append(jobs, Len(names) + 1) /\ names' = Append(names, TRUE)
                \/ jobs # <<>> /\ jobs' = Tail(jobs) /\ names' = names
        Safe == \A i \in DOMAIN jobs : jobs[i] \in DOMAIN names /\ names[jobs[i]]"""
    answers = prove(module, cvc5=True, audit=False).data()["cvc5"]
    assert answers["confirmed"] and not answers["unconfirmed"]


@slow
def test_stored_lemmas_name_the_invariants_that_are_not_stored(prove):
    module = COUNTER + " Started == x >= 0"
    options = {"invariants": "Started", "find_lemmas": True, "write": True, "audit": False}
    result = prove(module.replace("y' = x'", "y' = y + 1"), "CONSTANT N = 2", **options)
    assert result.written_to
    assert any("--invariant Started" in warning for warning in result.warnings)
