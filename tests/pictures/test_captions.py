"""The texts above a diagram and beside its lanes, and the tables of a profile."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.engines.profiles import Profile, TimeShare
from spectrace.core.report.crosscheck import CrossCheck
from spectrace.core.report.diagrams.overview import Overview
from spectrace.core.report.profile import format_profile

LAMP = "protocol lamp\nvar lit: bool = false\naction Flip\n    lit := not lit\ninvariant Any: lit or not lit\n"
PINGS = r"""---- MODULE Pings ----
VARIABLES net, heard
Node == {"a", "b"}
Init == net = {} /\ heard = [n \in Node |-> FALSE]
Send(p) == p = "a" /\ net' = {[type |-> "ping", to |-> "b"]} /\ UNCHANGED heard
Hear(q) == \E m \in net : m.to = q /\ net' = net \ {m} /\ heard' = [heard EXCEPT ![q] = TRUE]
Next == \E n \in Node : Send(n) \/ Hear(n)
====
"""


@pytest.mark.parametrize("disagrees", [False, True])
def test_a_page_says_if_the_engines_disagree(disagrees: bool) -> None:
    result = spectrace.check(LAMP, engine="python")
    report = result.reporter(result)
    report.cross = CrossCheck(2, 2, disagreements=[("Any differs", {"lit": True})] * disagrees)
    page = report.html()
    assert [x in page for x in ("ENGINES DISAGREE", "Any differs", "claim bad")] == [disagrees] * 3


def test_a_message_without_content_is_named_only_in_its_caption(tmp_path: Path) -> None:
    (module := tmp_path / "Pings.tla").write_text(PINGS)
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    overview = Overview(spectrace.explorer(module).take("Send").take("Hear").diagram(title=""))
    assert "ping" in "".join(text for line in overview.captions[2] for _, text in line)
    assert not any(x.text.lstrip("← ") == "ping" for x in overview.summaries[2][0])


def test_a_profile_without_counts_of_variables_has_the_other_tables() -> None:
    phases = {"search": {"wall": 1.0, "cpu": 2.0}, "audit": {"wall": 0.5, "cpu": 0.5}}
    profile = Profile((TimeShare("action", "Flip", 1.0, 1e-6),), (), 2, True, phases)
    lines = [line.plain for line in format_profile(profile, 2)]
    assert [x for x in lines if x.endswith(":")] == [
        "time, measured on 2 states:",
        "seconds, by phase:",
    ]
    assert lines[-1].split() == ["1.50", "2.50", "in", "all"]
