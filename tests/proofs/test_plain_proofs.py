"""The plain command: a brief search, a proof for any size, and then one of the instance."""

from __future__ import annotations

import random
from pathlib import Path
from unittest.mock import Mock

import pytest
import z3
from tiers import for_seeds

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.checking.auditing.reference import Refuted
from spectrace.proofs import first_states, strategy
from spectrace.proofs.any_size import UnboundedAttempt, prepare
from spectrace.proofs.lemmas.result import OUT_OF_WORK, FoundLemmas
from spectrace.proofs.proof import Settings
from spectrace.proofs.provable import ProvableSpec
from spectrace.proofs.smt import solve, work
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.plan import PRESERVED, Answered
from spectrace.proofs.smt.unbounded import induction
from spectrace.proofs.tla.provable import ProvableModule

pytestmark = pytest.mark.verdict
ANY_SIZE = "holds: in all reachable states at any size"
THIS_INSTANCE = "holds: in all reachable states of this instance"
FALLBACK = "no proof for any size"

COUNTER = """protocol counter
param top: int = 2
var x: int = 0
action Up
    require x < top
    x += 1
terminal: true
"""
STAGES = """protocol stages
var sent_off: bool = false
var arrived: bool = false
var done: bool = false
action Send
    sent_off := true
action Arrive
    require sent_off
    arrived := true
action Finish
    require arrived
    done := true
invariant InOrder: done implies sent_off
"""
ONE_COPY = """protocol one_copy
network bag
message Ping
single process Sender
    var is_done: bool = false
    action Send
        require not is_done
        is_done := true
        send Ping
single process Receiver
    var got: int = 0
    on Ping
        got += 1
invariant Twice: got <= 2
lemma Sent: sent Ping implies is_done
terminal: true
instance one: fault duplication <= 1
"""
WATERMARK = """protocol watermark
param jobs: int = 2
var done: set[int] = {}
var low: int = 0
var saved: int = 0
action Finish(j: 0..jobs)
    done += {j}
action Advance
    require low < jobs and low in done
    low += 1
action Save
    saved := low
invariant NoSkip: forall j in range(saved). j in done
reachable Some: saved > 0
"""
MODULE = """---- MODULE M ----
EXTENDS Integers
CONSTANT N
VARIABLE x
Init == x = 0
Next == {}
Safe == {}
Few == x < 2
Small == x <= 2
====
"""


@pytest.fixture
def prove(cli, tmp_path, monkeypatch):
    """Runs the command on a spec, or on a module with the rest of its configuration."""
    monkeypatch.chdir(tmp_path)

    def run(text, *flags, config=None):
        name = "s.spec" if config is None else "M.tla"
        Path(name).write_text(text)
        Path("M.cfg").write_text(f"CONSTANT N = 2 INIT Init NEXT Next INVARIANT Safe {config}")
        result = cli("prove", name, "--jobs", 1, "--audit", "off", *flags)
        return result.code, " ".join((result.out + result.err).split())

    return run


def forbid_solver(monkeypatch):
    for provable in ProvableSpec, ProvableModule:
        monkeypatch.setattr(provable, "prove", lambda *_: pytest.fail("the solver was asked"))


def test_a_natural_parameter_is_taken_as_one_unless_the_flag_says_otherwise(prove):
    spec = COUNTER + "invariant Below: x <= top\n"
    code, out = prove(spec)
    assert code == 0 and ANY_SIZE in out and "any natural number for top" in out
    assert "lemma" not in out
    code, out = prove(spec, "--unbounded")
    assert code == 12 and "top = -1" in out
    code, out = prove(spec, "--instance-only")
    assert code == 0 and THIS_INSTANCE in out and FALLBACK not in out
    assert prove(spec, "--unbounded", "--instance-only")[0] == 1


def test_a_negative_parameter_may_be_any_integer(prove):
    code, out = prove(COUNTER + "invariant Natural: x >= 0\n", "-D", "top=-1")
    assert code == 0 and "any top" in out


def test_lemmas_are_found_without_a_flag_and_kept_with_one(prove, cli):
    code, out = prove(STAGES, "--write")
    assert code == 0 and ANY_SIZE in out and "added to s.spec" in out
    assert cli("prove", "s.spec", "--unbounded", "--jobs", 1).code == 0


def test_written_lemmas_are_not_completed_unasked(prove):
    code, out = prove(STAGES + "lemma Idle: done implies arrived\n")
    assert code == 15 and "add `--find-lemmas`" in out and FALLBACK not in out


def test_a_violation_at_another_size_is_the_verdict(prove):
    code, out = prove(COUNTER + "invariant Below: x < top or x > 0\n")
    assert code == 12 and "at top = 0" in out and "assume top >= 1" in out
    assert "use --instance-only" in out


def test_a_lemma_for_one_instance_still_proves_that(prove):
    code, out = prove(COUNTER + "invariant Natural: x >= 0\nlemma Some: top > 0\n")
    assert code == 0 and THIS_INSTANCE in out
    assert f"{FALLBACK} (`--unbounded` shows more): violated: Some" in out


def test_so_does_a_lemma_that_is_undefined_at_another_size(prove):
    code, out = prove(COUNTER + "invariant Natural: x >= 0\nlemma Share: x // top <= 1\n")
    assert code == 0 and THIS_INSTANCE in out and "division by zero" in out


@pytest.mark.slow
def test_an_invariant_that_fails_at_another_size_is_violated(prove):
    code, out = prove(COUNTER + "invariant Small: x <= 2\n")
    assert code == 12 and "violated: Small" in out and "at top = 3" in out


def test_a_design_that_needs_its_budget_of_faults_is_judged_with_that(prove):
    code, out = prove(ONE_COPY)
    assert code == 15 and "one_copy · one not inductive: Twice" in out
    assert f"{FALLBACK} (`--unbounded` shows more): Twice fails with more faults" in out


def test_a_spec_that_relies_on_its_bound_is_proved_within_it(prove):
    spec = "protocol p\nvar x: int = 0\naction Up\n    x += 1\ninvariant Small: x <= 2\n"
    code, out = prove(spec + "lemma Natural: x >= 0\ninstance few: bound x <= 2\n")
    assert code == 0 and "Small fails only outside the bound" in out


def test_an_initial_value_that_fits_only_some_sizes(prove):
    spec = COUNTER.replace("x: int = 0", "x: 0..top = 1") + "invariant Some: x >= 1\n"
    code, out = prove(spec)
    assert code == 0 and THIS_INSTANCE in out and "an `assume` can exclude" in out
    assert prove(spec, "--unbounded")[0] == 2


REFUSED = """protocol refused
var xs: seq[0..1, 2] = []
action Add
    require len(xs) < 2
    xs += [1]
invariant Few: len(sorted(xs, key=lambda x: -x)) <= {}
terminal: true
"""


def test_a_refusal_falls_back_on_the_instance_and_hides_no_flaw(prove):
    code, out = prove(REFUSED.format(2))
    assert code == 0 and THIS_INSTANCE in out and FALLBACK in out
    assert prove(REFUSED.format(2), "--unbounded")[0] == 20
    assert prove(REFUSED.format(1), "--unbounded")[0] == 12


@pytest.mark.parametrize("sizes", ["", "param n: int\nassume n == 0\n"], ids=["none", "only 0"])
def test_a_proof_for_any_size_needs_no_instance(prove, sizes):
    spec = STAGES.replace("done implies sent", "arrived implies sent") + sizes
    assert prove(spec, "--unbounded")[0] == 0


def test_a_spec_without_an_instance_has_nothing_to_fall_back_on(prove):
    spec = STAGES.replace("var sent_off", "sort Unused\nvar sent_off") + "lemma Idle: true\n"
    assert prove(spec)[0] == 15


@pytest.mark.parametrize(
    ("ending", "code"),
    [
        ("invariant Below: x < top", 12),
        ("step Same: x' == x", 12),
        ("invariant Defined: 2 // (2 - x) > 0", 75),
        ("", 11),
    ],
    ids=["invariant", "step", "error", "deadlock"],
)
def test_a_flaw_is_found_before_the_solver_is_asked(prove, monkeypatch, ending, code):
    forbid_solver(monkeypatch)
    spec = COUNTER if ending else COUNTER.replace("terminal: true", "invariant Any: x >= 0")
    assert prove(f"{spec}{ending}\n")[0] == code


def test_machine_code_finds_a_flaw_beyond_the_first_states(prove, monkeypatch):
    forbid_solver(monkeypatch)
    monkeypatch.setattr("spectrace.proofs.first_states.BRIEF_UNITS", 300)
    code, out = prove(COUNTER + "invariant Below: x < 50\n", "-D", "top=60")
    assert code == 12 and "50 steps" in out


@pytest.mark.parametrize(
    "name", ["precompile", "explore_with"], ids=["before compiling", "while searching"]
)
def test_a_brief_search_that_cannot_go_on_leaves_the_flaw_to_the_proof(prove, monkeypatch, name):
    monkeypatch.setattr(first_states, "BRIEF_UNITS", 300)
    monkeypatch.setattr(first_states, name, Mock(side_effect=TimeLimitExceeded))
    assert prove(COUNTER + "invariant Below: x < 50\n", "-D", "top=60")[0] == 12


def test_a_number_beyond_machine_code_is_no_flaw(prove):
    spec = "protocol p\nvar x: int = 1\naction Grow\n    x *= 1000\ninvariant Positive: x > 0\n"
    code, out = prove(spec + "terminal: true\n")
    assert code == 0 and ANY_SIZE in out


def test_an_error_in_the_first_state_is_left_to_the_proof(prove, monkeypatch):
    monkeypatch.setattr(first_states.ClaimSearch, "search", Mock(side_effect=Refuted("no state")))
    assert prove(COUNTER + "invariant Natural: x >= 0\n")[0] == 0


def test_the_graph_of_quantifiers_is_about_any_size(prove):
    assert prove(STAGES, "--show", "epr")[0] == 0
    assert prove(STAGES, "--show", "epr", "--instance-only")[0] == 1


def test_a_second_solver_confirms_the_plain_proof(prove):
    code, out = prove(COUNTER + "invariant Below: x <= top\n", "--cvc5")
    assert code == 0 and ANY_SIZE in out and "cvc5 confirms" in out


def test_found_lemmas_go_to_the_lemma_file_if_there_is_one(prove):
    Path("s.lemmas").write_text("lemma Idle: true\n")
    code, out = prove(STAGES, "--write")
    assert code == 0 and "added to s.lemmas" in out and Path("s.spec").read_text() == STAGES


def test_undecided_queries_ask_for_no_lemma(prove, monkeypatch):
    for owner in induction.Unbounded, Induction:
        monkeypatch.setattr(owner, "ask", lambda _, query, *__: Answered(query, "unknown", 1.0))
    monkeypatch.setattr(induction.Unbounded, "_run", lambda *_: z3.unknown)
    monkeypatch.setattr("spectrace.proofs.any_size.CtiSearch.ask", lambda *_: False)
    monkeypatch.setattr("spectrace.proofs.any_size.CtiSearch.ask_small", lambda *_: True)
    monkeypatch.setattr("spectrace.proofs.any_size.CtiSearch.find_needed", lambda *_: None)
    code, out = prove(STAGES.replace("done implies sent", "arrived implies sent"), "--unbounded")
    assert code == 20 and "undecided: InOrder" in out and "lemma" not in out


@pytest.mark.parametrize("is_proved", [True, False])
def test_the_lemmas_that_a_small_instance_needs_are_tried_alone(monkeypatch, is_proved):
    spec = spectrace.load(COUNTER + "invariant Natural: x >= 0\nlemma Other: x > -5\n")
    proof, encoded = prepare(spectrace.bind(spec), Settings())
    (query,) = (x for x in proof.list_requested() if (x.kind, x.target) == (PRESERVED, "Natural"))

    def run(_, strategy, __):
        return z3.unsat if is_proved and strategy == ("solve", ("Natural",), 0) else z3.unknown

    monkeypatch.setattr(encoded, "_run", run)
    assert encoded.ask(query, 1.0).status == ("proved" if is_proved else "unknown")


def test_a_deadlock_does_not_replace_a_proof_that_a_flag_has_asked_for(prove):
    spec = COUNTER.replace("terminal: true", "invariant Natural: x >= 0")
    code, out = prove(spec, "--unbounded", "--find-lemmas")
    assert code == 11 and "proved: Natural" in out


def test_an_error_in_an_initial_value_is_one_of_the_spec(prove):
    spec = "protocol p\nvar x: 0..2 in {n for n in 0..2 if 2 // n > 0}\ninvariant Any: x >= 0\n"
    assert prove(spec)[0] == 2


def test_counted_work_ends_the_search(prove, monkeypatch):
    monkeypatch.setattr(strategy, "ANY_SIZE_WORK", 1)
    code, out = prove(STAGES)
    assert code == 0 and THIS_INSTANCE in out
    assert f"{FALLBACK} (`--unbounded --find-lemmas` shows more): not inductive" in out
    assert not FoundLemmas(failure=OUT_OF_WORK).is_exhausted  # so no other encoding is tried


@pytest.mark.slow
def test_a_search_without_work_says_how_to_go_on(prove, monkeypatch):
    monkeypatch.setattr(strategy, "ANY_SIZE_WORK", 1)
    monkeypatch.setattr(strategy, "INSTANCE_WORK", 1)
    code, out = prove(STAGES)
    assert code == 15 and "has used up its work" in out and "cannot express" not in out
    assert prove(STAGES, "--find-lemmas")[0] == 0


@pytest.mark.parametrize("is_raised", [True, False], ids=["raised", "returned"])
def test_ctrl_c_in_the_fallback_keeps_the_first_result(prove, monkeypatch, is_raised):
    prove_instance = strategy._prove_instance

    def interrupt(*arguments):
        if is_raised:
            raise KeyboardInterrupt
        (result := prove_instance(*arguments)).mark_interrupted()
        return result

    monkeypatch.setattr(strategy, "_prove_instance", interrupt)
    code, out = prove(STAGES + "lemma Idle: true\n")
    assert code == 130 and "any sizes" in out and "InOrder" in out


def test_the_search_tries_an_invariant_about_another_variable(prove):
    code, out = prove(WATERMARK)
    assert code == 0 and ANY_SIZE in out and "forall j in range(low). j in done" in out


def test_the_defaults_of_the_solver_come_before_finite_instances(prove, monkeypatch):
    monkeypatch.setattr(induction.Unbounded, "_try_quickly", lambda *_, **__: "unknown")
    monkeypatch.setattr(UnboundedAttempt, "_look_further", lambda *_: pytest.fail("an instance"))
    monkeypatch.setattr("spectrace.proofs.any_size.CtiSearch.ask_smallest", pytest.fail)
    for spec in (
        COUNTER + "invariant Natural: x >= 0\n",
        STAGES + "lemma L: arrived implies sent_off\n",
    ):
        code, out = prove(spec, "--unbounded")
        assert code == 0 and ANY_SIZE in out


@pytest.mark.parametrize(
    ("safe", "config", "code"),
    [("x < 2", "", 12), ("x >= 0", "", 11)],
    ids=["invariant", "deadlock"],
)
def test_a_flaw_of_a_module_is_found_before_its_translation(prove, monkeypatch, safe, config, code):
    forbid_solver(monkeypatch)
    assert prove(MODULE.format("x < N /\\ x' = x + 1", safe), config=config)[0] == code


def test_a_module_is_proved_for_any_constants(prove):
    module = MODULE.format("x < N /\\ x' = x + 1", "x <= N")
    code, out = prove(module, config="CHECK_DEADLOCK FALSE")
    assert code == 0 and "for all values of the arbitrary constants" in out
    code, out = prove(module, "--unbounded", "--find-lemmas", config="")
    assert code == 11 and "queries" in out


@pytest.mark.parametrize(
    ("step", "safe", "flags", "config", "code"),
    [
        ("x' = x + 1", "x <= 2", [], "CONSTRAINT Few", 0),
        ("x < N /\\ x' = x + 1", "x >= 0", ["--invariant", "Small"], "", 0),
        ("x < N /\\ x' = x + 1", "x <= 2", [], "", 12),
    ],
    ids=["constraint", "lemma", "claim"],
)
def test_a_violation_beyond_the_configuration(prove, step, safe, flags, config, code):
    flags = flags or ["--invariant", "TRUE"]  # so that no lemma is searched for
    found, out = prove(MODULE.format(step, safe), *flags, config=f"{config} CHECK_DEADLOCK FALSE")
    assert found == code and "violated: S" in out and (FALLBACK in out) == (code == 0)


def test_machine_code_ends_the_brief_search_of_a_module(prove, monkeypatch):
    monkeypatch.setattr("spectrace.core.checking.tla.first_states.REFERENCE_UNITS", 200)
    monkeypatch.setattr(ProvableModule, "prove", Mock(side_effect=spectrace.UsageError("searched")))
    for step, is_explored in ("x < 150", True), ("TRUE", False):
        module = MODULE.format(f"{step} /\\ x' = x + 1", "x >= 0")
        assert "searched" in prove(module, "--max-states", 500, config="CHECK_DEADLOCK FALSE")[1]
        assert ProvableModule.prove.call_args.args[0].is_explored == is_explored


def test_a_module_that_fails_beyond_its_constraint_shows_the_failure_within(prove, monkeypatch):
    module = MODULE.format("x' = x + 2", "x # 1 /\\ x # 4").replace("x < 2", "x < 1 /\\ x > -9")
    flags = "--invariant", "x # -2"
    code, out = prove(module, *flags, config="CONSTRAINT Few CHECK_DEADLOCK FALSE")
    assert code == 15 and "beyond the configuration" in out
    monkeypatch.setattr(strategy, "_prove_instance", Mock(side_effect=KeyboardInterrupt))
    assert prove(module, *flags, config="CONSTRAINT Few CHECK_DEADLOCK FALSE")[0] == 12


def test_a_search_at_other_constants_follows_an_undecided_proof(prove, monkeypatch):
    monkeypatch.setattr(UnboundedAttempt, "refutes_early", False)
    monkeypatch.setattr(UnboundedAttempt, "explain", lambda _: None)
    monkeypatch.setattr(induction.Unbounded, "ask", lambda _, x, __: Answered(x, "unknown", 1.0))
    module = MODULE.format("x < N /\\ x' = x + 1", "x <= 2")
    code, out = prove(module, "--unbounded", config="CHECK_DEADLOCK FALSE")
    assert code == 12 and "N = 3" in out


def write_counters(rng):
    """Two counters, with random guards and claims, which may depend on the size."""

    def condition():
        left, right = rng.choice("ab"), rng.choice(["a", "b", "n", "n", "2", "3"])
        return f"{left} {rng.choice(['<=', '<=', '<', '!='])} {right} + {rng.choice([0, 0, 1])}"

    lines = ["protocol counters", "param n: int = 2", "var a: int = 0", "var b: int = 0"]
    for name in "ab":
        lines += [f"action Raise_{name}", f"    require {name} < n and {condition()}"]
        lines += [f"    {name} {rng.choice(['+= 1', '+= 1', ':= a'])}"]
    lines += [f"invariant Claim: {condition()}", "terminal: true"]
    lines += [f"lemma Help: {condition()}"] * (rng.random() < 0.3)
    return "\n".join([*lines, ""])


@pytest.mark.slow
@for_seeds(range(12), 300)
def test_the_verdict_agrees_with_the_search_at_each_size(seed, folder):
    path = folder / "counters.spec"
    path.write_text(write_counters(random.Random(seed)))
    plain = spectrace.prove(path, jobs=1)
    data = plain.data()

    def explore(n):
        return spectrace.check(path, sizes={"n": n}, engine="python").verdict

    if explore(2) == "violated":
        assert plain.exit == 12
    elif plain.exit == 12:
        assert explore(data["trace_sizes"]["n"]) == "violated" and data["trace_sizes"]["n"] >= 0
    elif plain.exit == 0 and data["unbounded"]:
        assert "violated" not in map(explore, range(7))
    elif plain.exit:
        assert spectrace.prove(path, jobs=1, unbounded=False).exit


def test_the_work_of_children_is_charged_to_their_parent(monkeypatch):
    def run_in_workers(ask, queries, *_, **__):
        for query in queries:
            with work.charging(work.WorkAccount(100, spent=7)):  # as a fork has its own copy
                answer = ask(query)
            yield query, answer

    def ask(query):
        work.add_work(query)
        return Answered(query, "proved", 0.0)

    monkeypatch.setattr(solve, "can_fork", lambda: True)
    monkeypatch.setattr(solve, "run_in_workers", run_in_workers)
    with work.charging(account := work.WorkAccount(100)):
        answers = list(solve.answer_all(list(range(8)), ask, jobs=2))
    assert [answer.query for answer in answers] == list(range(8))
    assert account.spent == sum(range(8))
