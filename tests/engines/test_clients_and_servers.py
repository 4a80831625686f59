"""What `dials`, `close` and `connection(…)` mean to a user of `check`."""

import pytest
from connected_runs import POOL

import spectrace
from spectrace.core.authoring.export import export_tla
from spectrace.core.base.source import Source
from spectrace.core.sizing import widening
from spectrace.core.spec.instantiate import connections
from spectrace.core.spec.language.format import format_text

RETRIES = """protocol retries
network tcp
message Call
single process Server
    durable served: bool = false
    fair on Call
        served := true
single process Client
    dials Server
    var waits: bool = false
    var failures: 0..3 = 0
    fair action Try
        require not waits
        waits := true
        send Call
    fair on disconnect(Server)
        waits := false
        failures := min(failures + 1, 3)
terminal: true
"""
CHURN = """protocol churn
network tcp
single process Server
    var unused: bool = false
single process Client
    dials Server
    action Leave
        close Server
"""


def check(text, **keywords):
    return spectrace.check(text, **{"engine": "python"} | keywords)


def test_a_client_that_retries_for_ever_has_finitely_many_states():
    text = RETRIES + "reachable Thrice: failures == 3\ninstance i: fault stop(Server) <= 1\n"
    assert check(text + "invariant Same: connection(Client, Server) <= 1").verdict == "holds"


def test_a_server_that_has_crashed_refuses_for_a_while():
    text = RETRIES + "instance i: fault crash(Server) <= 1\n"
    assert check(text + "liveness Served: eventually served").verdict == "holds"
    result = check(text + "invariant Once: failures <= 1")
    assert result.verdict == "violated" and "Client learns that Server is down" in str(result)


@pytest.mark.verdict
def test_a_restart_tells_a_server_of_no_connection_that_it_has_missed():
    text = RETRIES + "instance i: fault disconnect <= 2, fault crash(Server) <= 1\n"
    text += "invariant Heard: connection(Server, Client) == 0 or served\n"
    assert check(text).verdict == "holds"


def test_a_refused_message_is_lost_even_if_the_client_never_handles_that():
    text = RETRIES.replace(
        "        waits := false\n", "        require failures == 0\n        waits := false\n"
    )
    text += "instance i: fault crash(Server) <= 1\nliveness Served: eventually served"
    result = check(text)
    assert result.verdict == "violated" and "Server listens for Client again" in str(result)


def test_the_steps_of_refusals_can_be_written_in_a_scenario():
    story = """instance i: fault crash(Server) <= 1
{} scenario Story
    Server crashes and restarts
    Client learns that connection 0 to Server is broken
    Client: Try
    {}
    Client learns that Server is down
"""
    again = "Server listens for Client again"
    for text in (
        story.format("", "...").replace(" scenario", "scenario"),
        story.format("impossible", again),
    ):
        assert check(RETRIES + text).verdict == "holds"
        assert format_text(Source("s", RETRIES + text)).endswith(text.partition("scenario")[2])


def test_peers_of_different_kinds_are_named_and_pass_strictly():
    text = RETRIES.replace("    dials Server\n", "") + "invariant I: failures < 2\n"
    result = check(text + "instance i: fault disconnect <= 1", strict=True)
    assert result.exit == 0 and "either of which may connect: Client and Server" in str(result)
    assert "peers" not in str(check(RETRIES))


def test_the_new_words_are_still_names():
    text = """protocol names
network tcp
def connection(x: int) = x
single process Door
    var close: bool = false
    var dials: 0..1 = 0
    action Shut
        close := not close
        dials := connection(1)
invariant Shut: close implies dials == 1
"""
    assert check(text).verdict == "holds"


@pytest.mark.slow
def test_endless_closing_names_its_remedy(monkeypatch):
    monkeypatch.setattr(widening, "MAX_CLOSES", 3)
    text = CHURN.replace(
        "    var unused: bool = false", "    on disconnect(Client)\n        require false"
    )
    result = spectrace.check(
        text + "invariant I: connection(Client, Server) >= 0\n", engine="native"
    )
    remedy = "bound connection(Client, Server) <= 2"
    assert result.verdict == "unknown" and remedy in " ".join(str(result).split())
    assert spectrace.check(f"{text}instance i: {remedy}").distinct_states == 3


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["python", "native", "symbolic"])
def test_guessing_the_number_of_connections_changes_no_count(monkeypatch, engine):
    text = RETRIES + "instance i: fault disconnect <= 2, fault crash(Server) <= 1\n"
    plain = check(text)
    monkeypatch.setattr(connections, "FIRST_ELEMENTS", 1)
    guessed = spectrace.check(text.replace("retries", f"guessed_{engine}"), engine=engine)
    assert (guessed.verdict, guessed.distinct_states) == ("holds", plain.distinct_states)


def test_an_export_has_all_connections_or_says_that_it_has_not():
    warnings = []
    files = export_tla(spectrace.bind(f"{RETRIES}instance i: fault disconnect <= 20"), warnings)
    assert "0..20" in files["retries.tla"] and not warnings
    export_tla(spectrace.bind(POOL), warnings)
    assert "up to number" in " ".join(warnings)


def test_an_unused_budget_is_not_listed():
    huge, small = (f"{RETRIES}instance i: fault disconnect <= {n}" for n in (10**9, 10))
    assert check(huge, max_depth=6).distinct_states == check(small, max_depth=6).distinct_states


@pytest.mark.slow
def test_a_pool_that_times_out_is_safe_only_if_it_closes():
    assert spectrace.check(POOL, "closes").verdict == "holds"
    assert spectrace.check(POOL, "reuses").property == "Own"


def test_a_trace_shows_what_a_step_closes():
    text = CHURN.replace("single process Server", "sort Server\nprocess Server")
    text = text.replace("close Server", "for s in Server\n            close s")
    text += "invariant Once: forall s: Server. connection(Client, s) < 2\ninstance i: Server = 2"
    shown = str(check(text))
    assert shown.count("closes connection") == 4 and "closes connection 1 to Server2" in shown


def test_a_handler_that_no_close_reaches_asks_for_a_fault():
    text = RETRIES.replace(
        "served := true", "served := true\n        if not served\n            close"
    )
    entries = check(text + "invariant I: failures < 3").not_checked
    assert any(x.is_excused and "add `fault disconnect" in x.remedy for x in entries)
