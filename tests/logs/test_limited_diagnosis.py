"""A rejection stands, however long the search for its reasons would take."""

import json
import signal

import pytest

import spectrace
from spectrace.core.base.deadline import ACTIVE_LIMITS
from spectrace.logs.api import validation_results
from spectrace.logs.api.validate import STOPS
from spectrace.logs.diagnosis.diagnose import Diagnoser

SPEC = """protocol window
network tcp
message Put(n: int)
message Done(n: int)
single process Client
    var count: int = 0
    action Send
        count += 1
        send Put(count)
    on Done(_)
        pass
single process Server
    on Put(n)
        send Done(n)
    on disconnect(Client)
        pass
"""
BINDING = """faults = ["disconnect <= 3"]
[[event]]
when = "n > 0"
do = "Send"
after = { count = "n" }
[[silent]]
do = "on Put"
run = 4
[[silent]]
do = "Server.on disconnect(Client)"
"""


@pytest.fixture
def files(tmp_path):
    numbers = [1, 3, 2, *range(4, 14)]
    (tmp_path / "log.ndjson").write_text("".join(json.dumps({"n": n}) + "\n" for n in numbers))
    (tmp_path / "b.toml").write_text(BINDING)
    return SPEC, tmp_path / "log.ndjson", tmp_path / "b.toml"


@pytest.mark.slow
def test_a_remedy_with_countless_explanations_is_given_up(files):
    result = spectrace.validate(*files)
    assert result.verdict == "reject" and "`count` is 2 in the spec" in str(result)


@pytest.mark.parametrize("stop", STOPS)
def test_a_stopped_diagnosis_keeps_the_rejection(files, monkeypatch, stop):
    def diagnose(_):
        raise stop

    monkeypatch.setattr(Diagnoser, "diagnose", diagnose)
    result = spectrace.validate(*files, time_limit=3600)
    assert result.verdict == "reject" and "log.ndjson:2" in str(result)
    assert "was stopped" in result.data()["diagnosis"]["reasons"][0]


def test_a_limit_that_stays_exceeded_keeps_the_rejection(files, monkeypatch):
    def diagnose(_):
        ACTIVE_LIMITS[-1].end = 0
        signal.raise_signal(signal.SIGALRM)

    def list_not_checked(_):
        if ACTIVE_LIMITS:
            signal.raise_signal(signal.SIGALRM)
        return []

    monkeypatch.setattr(Diagnoser, "diagnose", diagnose)
    monkeypatch.setattr(validation_results, "list_not_checked", list_not_checked)
    assert spectrace.validate(*files, time_limit=3600).verdict == "reject"


def test_ctrl_c_keeps_the_rejection_of_a_key(tmp_path, monkeypatch):
    spec = "protocol once\nsort Job\nvar done: set[Job] = {}\naction Do(j: Job)\n"
    spec += "    require j not in done\n    done += {j}\n"
    (tmp_path / "log.ndjson").write_text('{"j": "a"}\n{"j": "b"}\n{"j": "a"}\n')
    (tmp_path / "b.toml").write_text('[names]\nj = "Job = j"\n[[event]]\ndo = "Do"')
    monkeypatch.setattr(Diagnoser, "diagnose", lambda _: signal.raise_signal(signal.SIGINT))
    result = spectrace.validate(spec, tmp_path / "log.ndjson", tmp_path / "b.toml", per="Job")
    assert result.verdict == "reject" and result.place.endswith(":3")
    assert "was stopped" in str(result)
