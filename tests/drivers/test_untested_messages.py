"""A pass lists the messages that the code has never sent, refused or answered."""

import pytest
from test_driven_requests import FAST, Plain, vary

import spectrace
from spectrace.drivers import runner
from spectrace.testing import Driver, action, on, request

SPEC = """protocol bell
network set
message Ring
single process Visitor
    var has_rung: bool = false
    action Press
        require not has_rung
        has_rung := true
        send Ring
single process Host
    var is_awake: bool = false
    on Ring
        require not is_awake
        is_awake := true
terminal: true
"""


class Bell(Driver):
    has_rung = is_awake = False

    @action
    def Press(self):
        self.has_rung = True

    @on("Ring")
    def wake(self):
        self.is_awake = True

    def observe(self):
        return {"has_rung": self.has_rung, "is_awake": self.is_awake}


@pytest.fixture(scope="module")
def driver(tmp_path_factory):
    file = tmp_path_factory.mktemp("bell") / "bell.spec"
    file.write_text(SPEC)
    return type("Bell", (Bell,), {}, spec=spectrace.bind(file))


def list_titles(driver, **options):
    result = spectrace.drive(driver, saved=False, **options)
    return [entry.title for entry in result.not_checked]


def test_a_message_is_listed_if_the_code_has_no_network(driver):
    assert "event Ring" in list_titles(driver, steps=6)


def test_refused_messages_are_listed_if_time_runs_out_before_them(driver, monkeypatch):
    assert "action refused" not in list_titles(driver, steps=6)
    ended = []
    monkeypatch.setattr(driver, "teardown", lambda _: ended.append(True))
    monkeypatch.setattr(runner.Stopwatch, "has_run_out", lambda _: bool(ended))
    assert "action refused" in list_titles(driver, time_limit=600)


def test_a_request_that_is_never_answered_is_listed():
    @request
    def read(self, reply):
        reply.unknown()

    result = spectrace.drive(vary(Plain, read=read), **FAST)
    reasons = {entry.subject: entry.reason for entry in result.not_checked}
    assert reasons["request read"] == "never answered"
