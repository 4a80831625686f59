"""Conditions that withhold a pass, each with an input that passes without it."""

from copy import copy
from dataclasses import replace

import pytest

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.exits import StopCause
from spectrace.core.checking.spec import endless_closing
from spectrace.core.checking.spec.model import SpecModel
from spectrace.core.engines import retries
from spectrace.core.engines.liveness import confirm_fair_lasso
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.reduction import deadlocks
from spectrace.core.engines.reduction.deadlocks import excludes_deadlock, excludes_idle_states
from spectrace.core.engines.reduction.explanations import explain_actions
from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.engines.reduction.local import find_surroundings, isolate_process
from spectrace.core.engines.results import Trace, Verdict
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.typed.instance import FORGED, Instance
from spectrace.core.spec.typed.traversal import statements

pytestmark = pytest.mark.verdict

KNOCKS = """
network tcp
message Knock
single process Guest
    dials Host
    action Try
        send Knock
        close Host
single process Host
    var is_open: bool = false
    fair on Knock
        require not is_open
        is_open := true
    fair action Shut
        is_open := false
terminal: true
"""
SHUTS = "liveness Shuts: is_open leads_to not is_open\n"
OPENS = "recoverable Opens: is_open\n"
STATED = "instance one: backlog 2\n"


def check(text, **options):
    return spectrace.check(text, engine="python", swarm=False, rivals="off", **options)


@pytest.fixture
def short_searches(monkeypatch):
    monkeypatch.setattr(endless_closing, "FIRST_PYTHON_STATES", 3)
    monkeypatch.setattr(endless_closing, "FURTHER_PYTHON_STATES", 100)


@pytest.mark.parametrize("cause", [StopCause.TIME, StopCause.MEMORY])
def test_no_search_of_endless_closing_passes_if_it_gives_up(cause, short_searches, monkeypatch):
    run_search, conclusions = endless_closing.run_search, []

    def record(*arguments):
        conclusions.append(run_search(*arguments))
        return replace(conclusions[-1], result=copy(conclusions[-1].result))

    monkeypatch.setattr(endless_closing, "run_search", record)
    assert check(KNOCKS + SHUTS + OPENS + STATED, audit=False).exit == 0
    assert len(conclusions) == 5  # plain, renumbered, confined, blocked, forgetting
    for number in range(1, len(conclusions)):
        replies = [replace(x, result=copy(x.result)) for x in conclusions]
        stopped = replies[number].result.with_(verdict=Verdict.UNKNOWN, stopped_by=cause)
        replies[number] = replace(replies[number], result=stopped)
        monkeypatch.setattr(endless_closing, "run_search", lambda *_, x=replies: x.pop(0))
        result = check(KNOCKS + SHUTS + OPENS + STATED, audit=False)
        assert (result.verdict, result.stopped_by) == ("unknown", cause), number


def test_a_backlog_that_nobody_has_stated_gives_no_pass(short_searches):
    result = check(KNOCKS, audit=False)
    assert (result.verdict, result.exit) == ("unknown", 20) and "add `backlog 2`" in result.message
    assert "endless closing leaves the verdict open" in str(result)
    assert check(KNOCKS + STATED, audit=False).verdict == "holds"
    assert check(KNOCKS + "invariant Few: in_flight <= 4\n").verdict == "violated"


@pytest.mark.parametrize("option", ["save", "ray"])
def test_a_stored_search_refuses_a_backlog(option, tmp_path):
    with pytest.raises(spectrace.UsageError, match=f"--{option} cannot be .* the `backlog`"):
        spectrace.check(KNOCKS + STATED, **{option: "local" if option == "ray" else tmp_path})


@pytest.mark.parametrize(
    ("tries", "most", "verdict", "is_anew"),
    [(None, 4, "holds", True), (5, 4, "holds", True), (5, 1, "violated", False)],
    ids=["endless", "beyond", "within"],
)
def test_a_resumed_search_obeys_a_backlog(tries, most, verdict, is_anew, tmp_path, monkeypatch):
    text = f"{KNOCKS}invariant Few: in_flight <= {most}\n{STATED}"
    if tries:
        counted = (
            f"var n: 0..{tries} = 0\n    action Try\n        require n < {tries}\n        n += 1"
        )
        text = text.replace("action Try", counted)
    with monkeypatch.context() as patch:  # as the release that saved such searches
        patch.setattr(Instance, "declared_backlog", None)
        assert spectrace.check(text, save=tmp_path, max_states=2).verdict == "unknown"
    result = spectrace.check(text, resume=tmp_path, audit=False, swarm=False)
    assert (result.verdict, "searched anew" in str(result)) == (verdict, is_anew)


def test_a_client_that_pauses_for_good_starves_nothing(short_searches):
    text = """network tcp
message Lock
message Unlock
single process Guest
    dials Host
    var is_calm: bool = false
    action Try
        require not is_calm
        send Lock
        send Unlock
        close Host
    fair action Settle
        is_calm := true
single process Host
    var is_open: bool = false
    fair on Lock
        require not is_open
        is_open := true
    fair on Unlock
        require is_open
        is_open := false
terminal: true
"""
    assert check(f"{text}{SHUTS}instance one: backlog 1\n", audit=False).verdict == "holds"


def test_a_way_back_may_need_a_larger_backlog(short_searches):
    text = KNOCKS + "recoverable Crowded: in_flight >= 4\ninstance one: backlog 2\n"
    result = check(text)
    assert result.verdict == "unknown" and "may need a larger `backlog`" in str(result)


def test_a_cycle_that_is_unfair_with_the_real_numbers_is_no_verdict(short_searches, monkeypatch):
    monkeypatch.setattr(endless_closing, "show_fairness", lambda *_: None)
    result = check(KNOCKS + "liveness Rests: eventually always not is_open\n")
    assert (result.verdict, result.message) == ("unknown", endless_closing.STRONG)


def test_a_starved_handler_is_no_verdict(short_searches, monkeypatch):
    run_search = endless_closing.run_search

    def starve(instance, *arguments):
        found = run_search(instance, *arguments)
        if instance.model.recycling and instance.model.recycling.forgets:
            found = replace(found, result=found.result.with_(verdict=Verdict.VIOLATED))
        return found

    monkeypatch.setattr(endless_closing, "run_search", starve)
    result = check(KNOCKS + SHUTS, audit=False)
    assert result.verdict == "unknown" and "never pauses" in result.message


def test_a_cycle_on_new_connections_is_confirmed(short_searches, monkeypatch):
    text = KNOCKS + "liveness Rests: eventually always not is_open\n"
    trace = check(text).trace
    instance = with_unlimited_capacities(spectrace.bind(text))
    assert trace.states[-1] != trace.states[trace.loop]
    assert confirm_fair_lasso(instance, "Rests", trace)
    with pytest.raises(Disagreement, match="does not return"):
        confirm_fair_lasso(instance, "Rests", Trace(trace.initial, trace.steps[:1], loop=0))
    with pytest.raises(Disagreement, match="exists only with other connections"):
        retries.follow_steps(instance, trace.initial, trace.steps[1:], settles=False)
    monkeypatch.setattr(retries, "show_fairness", lambda *_: None)
    with pytest.raises(Disagreement, match="is not fair"):
        confirm_fair_lasso(instance, "Rests", trace)


@pytest.mark.parametrize(("most", "verdict"), [(3, "unknown"), (2, "violated")])
def test_ctrl_c_during_the_report_keeps_only_a_failure(most, verdict, monkeypatch):
    report = SpecModel.report

    def interrupt_once(*_):
        monkeypatch.setattr(SpecModel, "report", report)
        raise KeyboardInterrupt

    monkeypatch.setattr(SpecModel, "report", interrupt_once)
    text = f"var n: 0..3 = 0\naction Up\n    n := (n + 1) % 4\ninvariant Low: n <= {most}\n"
    assert check(text).verdict == verdict


WORKERS = """
sort Worker
network set
message Ping
process Worker
    var mark: 0..1 = 0
    var flip: 0..1 = 0
    var is_done: bool = false
    action Work
        require GUARD
        BODY
    on Ping
        pass
terminal: forall w: Worker. is_done[w]
instance two: Worker = 2 FAULTS
"""


def bind_workers(guard, *body, faults=""):
    text = WORKERS.replace("GUARD", guard).replace("BODY", "\n        ".join([*body, "send Ping"]))
    return with_unlimited_capacities(spectrace.bind(text.replace(" FAULTS", faults)))


def test_a_change_that_the_same_step_undoes_is_no_progress():
    assert excludes_idle_states(bind_workers("not is_done", "mark := 1 - mark"))
    assert not excludes_idle_states(bind_workers("not is_done", *["mark := 1 - mark"] * 2))


def test_a_deadlock_may_come_before_any_lasting_step():
    assert excludes_deadlock(bind_workers("mark == 0", "mark := 1"))
    assert not excludes_deadlock(bind_workers("mark == 1", "mark := 0"))


@pytest.mark.parametrize("fault", ["crash(Worker)", "stop(Worker)"])
def test_a_fault_that_is_always_enabled_excludes_no_deadlock(fault):
    assert not excludes_deadlock(
        bind_workers("mark == 1", "mark := 0", faults=f", fault {fault} <= 1")
    )


def test_a_step_of_the_adversary_excludes_no_deadlock():
    rules = Independence(bind_workers("not is_done", "mark := 1"), True)
    (work,) = (x for x in rules.local.values() if x.name == "Work")
    assert deadlocks._is_enabled_until_terminal(rules, work)
    assert not deadlocks._is_enabled_until_terminal(rules, replace(work, kind="byzantine"))


def test_only_the_actions_of_the_spec_are_blamed_for_a_lack_of_reduction():
    faults = ", fault crash(Worker) <= 1\naction Reset(w: Worker)\n    mark[w] := 0"
    lines = list(explain_actions(Independence(bind_workers("true", faults=faults), True)))
    assert [x for x in lines if "Reset" in x] and not [x for x in lines if "crash" in x]


def test_a_variable_that_a_foreign_action_reads_is_visible():
    instance = bind_workers("true", faults="\naction Peek(w: Worker)\n    require flip[w] == 0")
    assert "flip" in find_surroundings(instance, False).visible


ECHOES = """
sort Node
network set
message Echo(n: Node)
process Node
    var heard: set[Node] = {}
    action Call
        send Echo(self)
    on Echo(n)
        discard n in heard
        heard := heard + {n}
instance two: Node = 2, fault byzantine(Node) <= 1
"""


def test_the_network_and_its_forgeries_are_no_part_of_a_process():
    instance = with_unlimited_capacities(spectrace.bind(ECHOES))
    shared = {x.name for x in instance.vars.values() if x.hidden == "network"}
    shared |= {name for name in instance.vars if name.startswith(FORGED)}
    process = next(x.process for x in instance.actions if x.process)
    isolated = isolate_process(instance, process, find_surroundings(instance, False))

    def list_written(actions):
        return {getattr(s, "var", None) for x in actions for s in statements(x.body)}

    assert any(name.startswith(FORGED) for name in list_written(instance.actions) & shared)
    assert not list_written(isolated.actions) & shared


@pytest.mark.parametrize("error", [None, KeyboardInterrupt, TimeLimitExceeded])
def test_a_stop_while_memory_is_freed_is_no_pass(error, monkeypatch):
    """Without an error, the stop comes before the search."""
    close = Exploration.close

    def stop(*arguments, **_):
        if error is None:
            raise KeyboardInterrupt
        close(*arguments)
        monkeypatch.setattr(Exploration, "close", close)
        raise error

    monkeypatch.setattr(Exploration, "close" if error else "__init__", stop)
    result = spectrace.check(
        "var n: 0..3 = 0\naction Up\n    n := (n + 1) % 4\n", engine="compiled"
    )
    cause = "time" if error is TimeLimitExceeded else "interrupt"
    assert (result.verdict, result.stopped_by) == ("unknown", cause)


SPARE = """
network bag capacity 1
message Job
single process Boss
    var sent_jobs: 0..2 = 0
    action Hand
        require sent_jobs < MOST
        sent_jobs += 1
        send Job
    action Retire
        require sent_jobs > 2
single process Clerk
    on Job
        pass
terminal: true
instance one: fault duplication <= 1
"""


def test_a_capacity_that_cuts_a_fault_excuses_no_other_action():
    result = spectrace.check(SPARE.replace("MOST", "1"), engine="compiled")
    listed = {x.subject: x.reason for x in result.not_checked if x.kind == "action"}
    assert "capacity" in listed["duplication"] and "its guard" in listed["Retire"]


@pytest.mark.parametrize("bound", ["", "\n    bound in_flight == 0"], ids=["idle", "bounded"])
def test_a_fault_that_no_capacity_cuts_is_listed(bound):
    text = SPARE.replace("MOST", "1" if bound else "0").rstrip() + bound
    text = text.replace(" capacity 1", "") if bound else text
    result = spectrace.check(text, engine="compiled")
    (entry,) = (x for x in result.not_checked if x.subject == "duplication")
    assert entry.reason == ("cannot happen within the bound" if bound else "never happens")
    assert not entry.is_excused


def test_a_proof_says_that_the_instance_exceeds_its_capacity():
    text = SPARE.replace("MOST", "2").replace("terminal", "invariant Few: sent_jobs <= 2\nterminal")
    proof = spectrace.prove(text, unbounded=True)
    assert "can exceed it after" in " ".join(str(proof).split())


def test_a_proof_says_that_the_instance_gets_stuck():
    text = SPARE.replace("MOST", "1").partition("terminal")[0] + "invariant Few: sent_jobs <= 2\n"
    assert spectrace.prove(text, unbounded=True).exit == 11
    assert spectrace.prove(text, unbounded=True, deadlock=False).exit == 0


def test_a_capacity_that_cuts_nothing_excuses_no_fault(monkeypatch):
    monkeypatch.setattr("spectrace.core.report.account.list_untaken", lambda *_: ())
    result = spectrace.check(SPARE.replace("MOST", "0"), engine="compiled")
    assert "duplication" in [x.subject for x in result.not_checked]
