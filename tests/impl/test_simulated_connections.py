"""`network tcp` in simulations and in their records."""

import json
from statistics import fmean

import pytest
from connected_runs import (
    POOL,
    RETRY,
    STREAM,
    WITNESS,
    assert_checker_follows,
    read_lines,
    write_spec,
)
from fuzz.tcp_protocols import TcpProtocol
from tiers import split_seeds

import spectrace
from spectrace_impl.compare.families import measure_protocol
from spectrace_impl.records.diagrams import draw_record
from spectrace_impl.records.faults import BREAKS
from spectrace_impl.runtime.simulation.api import plan_cluster

FAULTS = "disconnect=0.1,crash=0.5,partition=0.5,loss,delay=0.03"
REQUESTS = """[sizes]
calls = "unbounded"
[requests.add]
action = "Ask"
reply = { when = "answered == asked", value = "answered" }
"""


def simulate(folder, text, instance="fixed", **keywords):
    spec, record = write_spec(folder, text), folder / "run.ndjson"
    keywords = {"explore": 0, "duration": 3, **keywords}
    return spectrace.run(spec, instance, record=record, **keywords), spec, record


def list_events(record, event):
    return [line for line in read_lines(record) if line["event"] == event]


def list_notices(record):
    return [line for line in list_events(record, "step") if "peer" in line]


@pytest.mark.slow
@pytest.mark.parametrize(("text", "code"), [(RETRY, 12), (STREAM, 13)], ids=["retry", "stream"])
def test_the_exploration_finds_the_flaw_and_passes_the_fix(tmp_path, text, code):
    run, spec, record = simulate(tmp_path, text, "flawed", explore=None)
    assert run.exit == code and "the network breaks connection 0" in str(run)
    assert spectrace.validate(spec, record).verdict == ("reject" if code == 12 else "accept")
    assert_checker_follows(spec, [record])
    run, _, _ = simulate(tmp_path, text, explore=None)
    assert run.exit == 0 and not run.progress.stalls and run.outcome.exploration.replayed


@pytest.mark.slow
def test_a_fault_that_the_instance_lacks_is_explored_and_named(tmp_path):
    keywords = {"sizes": {"remembers": False}, "explore": 10}
    assert simulate(tmp_path, RETRY, "plain", **keywords)[0].exit == 0
    run, _, _ = simulate(tmp_path, RETRY, "plain", faults="disconnect", **keywords)
    assert run.property == "Once" and run.departure.subject == "disconnect"


@pytest.mark.slow
def test_a_trace_is_replayed_on_the_flaw_and_on_the_fix(tmp_path, cli):
    spec, trace = write_spec(tmp_path, RETRY), tmp_path / "trace.itf.json"
    cli("export", str(spec), "-i", "flawed", "--to", "itf", "-o", str(trace))
    assert spectrace.run(spec, replay=trace).property == "Once"
    assert spectrace.run(spec, "fixed", replay=trace).verdict == "nothing_found"


@pytest.mark.slow
def test_the_exploration_crashes_a_node_before_a_reconnect(tmp_path):
    run, spec, record = simulate(tmp_path, WITNESS, "reset", explore=None)
    assert run.property == "Lost"
    assert_checker_follows(spec, [record])


def check_random_runs(folder, seeds, explore):
    """Both the timed run and the nodes' replays of the checker's walks must keep the rules."""
    events = set()
    for seed in seeds:
        text = TcpProtocol(seed).text().replace(" capacity 2", "").replace("0..3", "int")
        keywords = {"seed": seed, "faults": FAULTS, "duration": 0.7, "explore": explore}
        run, spec, record = simulate(folder, text, "drawn", **keywords)
        assert run.verdict not in ("diverged", "spec_fault"), f"{seed}: {run}"
        verdict = spectrace.validate(spec, record).verdict
        assert verdict == ("reject" if run.outcome.has_failed else "accept"), seed
        assert_checker_follows(spec, [record])
        events |= {line["event"] for line in read_lines(record)}
    assert {"disconnect", "crash", "lost"} <= events


def test_timed_runs_of_random_protocols_are_behaviours_of_the_checker(tmp_path):
    check_random_runs(tmp_path, range(5), 0)


def test_a_flaw_in_random_protocols_that_close_is_shown(tmp_path):
    claims = ["forall p: P. P.left[p] > 0", "not sent Request"]
    for seed in (1, 2, 4, 5, 7, 8):
        text = TcpProtocol(seed).text().replace(" capacity 2", "").replace("0..3", "int")
        run, _, _ = simulate(tmp_path, f"{text}invariant Mute: {claims[seed % 2]}\n", "drawn")
        assert run.exit == 12, seed


@pytest.mark.slow
def test_nodes_follow_the_walks_of_random_protocols(tmp_path):
    check_random_runs(tmp_path, [5, 6, 7, 8, 158], 20)  # the last loses one of two equal messages


@pytest.mark.long(reason="it takes minutes; CI has the first seeds")
@pytest.mark.parametrize("explore", [0, 20])
def test_many_random_protocols(tmp_path, explore):
    check_random_runs(tmp_path, range(9, 200), explore)


def check_pool(folder, seed):
    """Returns the kinds of line in its record."""
    text = (
        POOL
        if seed % 4
        else POOL.replace("    dials Server\n", "").replace("invariant Behind", "#")
    )
    (folder / "pool.run.toml").write_text('[timers]\nAsk = "20ms"\nGiveUp = "90ms"\nEvict = "70ms"')
    keywords = {"sizes": {"calls": 12, "evictions": 3}, "seed": seed, "duration": 1}
    faults = "disconnect=0.5,crash=0.4,delay=0.02"
    run, spec, record = simulate(folder, text, "closes", faults=faults, **keywords)
    assert run.verdict == "nothing_found", str(run)
    assert spectrace.validate(spec, record).verdict == "accept"
    assert_checker_follows(spec, [record])
    labels = [step.label for step in draw_record(record).steps]
    return {word for word in ("is down", "listens", "is broken") if word in " ".join(labels)}


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 30, in_ci=8), ids=str)
def test_closes_and_refusals_in_timed_runs_are_behaviours_of_the_checker(tmp_path, seeds):
    kinds = set().union(*(check_pool(tmp_path, seed) for seed in seeds))
    assert kinds >= {"is down", "is broken"} and (seeds.start or "listens" in kinds)


@pytest.mark.slow
def test_the_report_of_a_failed_run_shows_what_its_steps_close(tmp_path):
    text = POOL.replace("invariant Own", "invariant Kept: evicted == 0\ninvariant Own")
    run, _, record = simulate(tmp_path, text, "closes", explore=None)
    assert run.property == "Kept"
    drawn = spectrace.show(record, form="mermaid").text
    assert "closes connection 0 to Client" in drawn and "used Server" not in drawn
    assert "closes connection 0 to Client" in str(run)


@pytest.mark.slow
def test_the_exploration_finds_a_connection_that_is_not_closed(tmp_path):
    assert simulate(tmp_path, POOL, "reuses", explore=None)[0].property == "Own"
    run, _, _ = simulate(tmp_path, POOL, "closes", explore=None)
    assert run.exit == 0 and run.outcome.exploration.replayed


@pytest.mark.slow
def test_the_nodes_hang_after_a_refusal_that_the_client_overlooks(tmp_path):
    text = RETRY.replace("process Client\n", "process Client\n    dials Server\n")
    text = text.replace(
        "on disconnect(Server)\n", "on disconnect(Server)\n        require connection == 0\n"
    )
    run, spec, record = simulate(
        tmp_path, text + "instance c: Client = 1, fault crash(Server) <= 1", "c", explore=None
    )
    assert run.exit == 13 and not run.departure
    assert_checker_follows(spec, [record])


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(("explore", "faults"), [(None, None), (0, "disconnect=0.02")])
def test_a_handler_that_is_not_fair_may_never_run(tmp_path, explore, faults):
    keywords = {
        "explore": explore,
        "faults": faults,
        "sizes": {"calls": 2 if faults is None else 50},
    }
    unfair = RETRY.replace("fair on disconnect", "on disconnect")
    run, _, _ = simulate(tmp_path, unfair, **keywords)
    assert run.progress.stalls if faults else run.exit == 13
    run, _, _ = simulate(tmp_path, RETRY, **keywords)
    assert run.exit == 0 and not run.progress.stalls


@pytest.mark.parametrize(("end", "breaks"), [("0.9s", 0), ("2s", 1)])
def test_only_a_cut_that_lasts_breaks_a_connection(tmp_path, end, breaks):
    network = f'[[links]]\ncut = true\nduring = "0.5s..{end}"'
    run, _, record = simulate(tmp_path, STREAM, network=network, sizes={"length": 50})
    assert [line["at"] for line in list_events(record, "disconnect")] == [1.0] * breaks
    assert len(list_notices(record)) == 2 * breaks and not run.progress.stalls
    assert bool(run.outcome.counts["lost"]) == bool(breaks)


def test_only_a_partition_that_lasts_breaks_a_connection(tmp_path):
    _, _, record = simulate(tmp_path, RETRY, faults="partition=0.5", duration=30)
    periods = list(zip(list_events(record, "partition"), list_events(record, "heal")))
    split = [(x["at"], y["at"]) for x, y in periods if all(x["sides"])]
    expected = [start + 0.5 for start, end in split if end - start > 0.5]
    times = [x["at"] for x in list_events(record, "disconnect") if x["at"] < periods[-1][1]["at"]]
    assert times == pytest.approx(expected, abs=1e-5) and 0 < len(expected) < len(split)


def test_a_peer_learns_of_a_crash_while_the_node_is_down(tmp_path):
    network = '[[crashes]]\nnode = "Reader"\nduring = "1s..2s"'
    _, spec, record = simulate(tmp_path, STREAM, network=network)
    (notice,) = list_notices(record)
    assert notice["node"] == "Feed" and 1 < notice["at"] < 2
    hellos = [x["at"] for x in list_events(record, "step") if x["action"] == "on Hello"]
    assert hellos[0] < 1 and hellos[1] >= 2
    assert_checker_follows(spec, [record])


def test_each_end_learns_after_the_documented_delay(tmp_path):
    run, _, record = simulate(tmp_path, RETRY, faults="disconnect=0.5", duration=100)
    broken = {line["connection"]: line["at"] for line in list_events(record, "disconnect")}
    delays = [x["at"] - broken[x["params"]["connection"]] for x in list_notices(record)]
    assert not [entry for entry in run.not_checked if entry.subject.startswith("on disconnect")]
    assert len(delays) > 300 and len(set(delays)) > 300
    assert fmean(delays) == pytest.approx(0.05 + 0.0052, rel=0.2)


def test_a_waiting_message_holds_up_only_its_own_connection(tmp_path):
    text = STREAM.replace("fair on Hello\n", "fair on Hello\n        require connection > 0\n")
    _, _, record = simulate(tmp_path, text, network='[[links]]\ncut = true\nduring = "1s..2s"')
    taken = [x["received"] for x in list_events(record, "step") if x["action"] == "on Hello"]
    assert [message["connection"] for message in taken] == [1]
    assert [line["node"] for line in list_notices(record)] == ["Reader"]


@pytest.mark.parametrize("bug", ["overtaken", "delivered_twice", "altered_message"])
def test_bugs_of_the_network_are_found(tmp_path, bug):
    keywords = {"sizes": {"length": 1000}, "faults": "delay=0.2,disconnect=5", "duration": 20}
    assert simulate(tmp_path, STREAM, bug=bug, **keywords)[0].verdict == "diverged"


def test_clients_are_served_across_breaks(tmp_path):
    (tmp_path / "retry.run.toml").write_text(REQUESTS)
    options = {"clients": 2, "faults": FAULTS, "duration": 10, "seed": 1}
    # `Done` waits for the last call, and the settings lift their number.
    run, spec, record = simulate(tmp_path, RETRY, not_checked=["Done"], **options)
    assert run.exit == 0 and not run.progress.stalls and run.outcome.counts["return"] > 5
    assert run.data()["events"]["disconnect"] == len(list_events(record, "disconnect")) > 0
    assert spectrace.validate(spec, record).verdict == "accept"
    assert (
        simulate(tmp_path, RETRY, "flawed", clients=2, faults=FAULTS, duration=10)[0].property
        == "Once"
    )


@pytest.mark.slow
def test_comparisons_and_sweeps(tmp_path):
    (tmp_path / "retry.run.toml").write_text(REQUESTS)
    spec = write_spec(tmp_path, RETRY)
    plan = plan_cluster(spectrace.load(spec), "fixed", None, {})
    assert measure_protocol(plan, 0, "one_client")[0]["messages"] == 2
    figures, cluster = measure_protocol(plan, 0, "partition")
    assert cluster.outcome.counts[BREAKS] == 1 and figures["unanswered"] == 0
    assert measure_protocol(plan, 0, "node_stops")[1].outcome.counts["on disconnect(Server)"] == 1
    sweep = tmp_path / "breaks.toml"
    sweep.write_text(
        'measure = ["disconnects"]\n[[run]]\ncommand = "run"\nspec = "retry.spec"\n'
        'duration = "2s"\nfaults = ["disconnect=0.1", "disconnect=1000"]'
    )
    often, never = spectrace.sweep(sweep, jobs=1, store=tmp_path / "runs.sqlite").rows
    assert often["disconnects"] > 5 and never["disconnects"] == 0


def test_the_fault_has_no_effect_on_another_network():
    run = spectrace.run("alternating_bit", faults="disconnect", explore=0, duration=0.1)
    assert "--faults disconnect" in [entry.subject for entry in run.not_checked]


def change(line, **fields):
    return [line | fields]


def is_notice(line):
    return line["event"] == "step" and "peer" in line


def renumber_sent(line):
    return change(line, sent=[x | {"connection": x["connection"] + 1} for x in line["sent"]])


EARLY_NOTICE = {"event": "step", "action": "on disconnect(Feed)", "params": {"connection": 0}}
EDITS = {  # the reason → which line, and what replaces it
    "is not broken": (
        lambda x: x["event"] == "start" and x["node"] == "Reader",
        lambda x: [x, x | EARLY_NOTICE],
    ),
    "comes first": (lambda x: x.get("lost") and "peer" in x, lambda x: change(x, lost=[])),
    "not among the last": (lambda x: "lost" in x, lambda x: change(x, lost=["Feed.9.9"])),
    "that could break": (lambda x: x["event"] == "disconnect", lambda x: change(x, connection=7)),
    "has to learn of": (is_notice, lambda x: [x, x]),
    "`peer` should be": (is_notice, lambda x: change(x, peer=x["node"])),
    "cannot restart on": (lambda x: "connections" in x, lambda x: change(x, connections={})),
    "which the spec does not send": (lambda x: x.get("sent"), renumber_sent),
    "was not sent to": (lambda x: x["event"] == "lost", lambda x: [x, x]),
    "needs one restart": (lambda x: x["event"] == "restart", lambda x: []),
    "the field `lost`": (lambda x: "lost" in x, lambda x: change(x, lost=3)),
}


@pytest.fixture(scope="module")
def recorded(tmp_path_factory):
    keywords = {"sizes": {"length": 200}, "faults": "disconnect=0.3,crash=2,delay=0.05"}
    _, spec, record = simulate(tmp_path_factory.mktemp("tcp"), STREAM, duration=8, **keywords)
    return spec, record


@pytest.mark.verdict
@pytest.mark.parametrize("reason", EDITS)
def test_a_record_that_breaks_a_rule_is_rejected(recorded, tmp_path, reason):
    spec, record = recorded
    lines = read_lines(record)
    selects, edit = EDITS[reason]
    at = next(n for n, line in enumerate(lines) if selects(line))
    lines[at : at + 1] = edit(lines[at])
    edited = tmp_path / "edited.ndjson"
    edited.write_text("".join(json.dumps(x | {"n": n}) + "\n" for n, x in enumerate(lines, 1)))
    result = spectrace.validate(spec, edited)
    assert result.verdict == "reject" and reason in str(result)


def test_the_record_has_a_format_of_its_own_and_can_be_drawn(recorded):
    spec, record = recorded
    assert read_lines(record)[0]["format"] == 6
    assert spectrace.validate(spec, record).verdict == "accept"
    labels = [step.label for step in draw_record(record).steps]
    assert any(label.startswith("the network breaks connection") for label in labels)
    assert any(label.startswith("Feed learns that connection") for label in labels)


def test_commands_without_connections_refuse_the_record(recorded, tmp_path, cli):
    spec, record = recorded
    driver = tmp_path / "driver.py"
    driver.write_text(
        f"from spectrace.testing import Driver\nclass D(Driver, spec={str(spec)!r}): ..."
    )
    for words in (["drive", driver, "--replay", record], ["explore", spec, "--from", record]):
        result = cli(*map(str, words))
        assert result.code in (1, 2, 20) and "`network tcp`" in result.err
