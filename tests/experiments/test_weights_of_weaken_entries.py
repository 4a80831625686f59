"""What `weaken` says of the instances and failures that its limits leave."""

from unittest.mock import Mock

import pytest

from spectrace.core.engines.results import Result, Verdict
from spectrace.experiments.mutants import result, trials


@pytest.mark.parametrize(("slow", "weight"), [(True, "intended"), (False, "remark")])
def test_a_skipped_instance_is_intended_only_if_it_is_marked_slow(slow, weight):
    weakening = Mock(skipped=["big"])
    weakening.instance.model.instances = {"big": Mock(slow=slow)}
    (entry,) = result.Weakening._list_omissions(weakening)
    assert (entry.subject, entry.weight) == ("big", weight)


def test_a_refinement_that_fails_among_the_first_states_notices_a_change(monkeypatch):
    failure = Result(Verdict.VIOLATED, "abstract")
    monkeypatch.setattr(trials, "search_first_states", lambda *_: (None, failure))
    monkeypatch.setattr(trials, "replace", Mock())
    assert trials.MutantRunner._find_early_failures(Mock(), Mock(temporal=[])) == ["abstract"]
