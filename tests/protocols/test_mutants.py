"""The instances of a shipped spec notice each change of `weaken`, or its README lists the change.

The listed changes are not tried: they are the expensive ones, as they go through all instances.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from functools import cache, partial

import pytest
from rotation import rotating
from shipped import load

import spectrace
from spectrace.base.spec_files import shipped_specs
from spectrace.checking.mutants.api import MAX_STATES
from spectrace.checking.mutants.changes import KINDS, SpecMutant, generate_mutants
from spectrace.checking.mutants.instances import InstanceTrials
from spectrace.checking.mutants.verdicts import JudgeOptions

HEADINGS = ("## Harmless changes", "## Changes that need larger instances")
# The slow tests try the changes that invert a rule on these. All other cases rotate.
CONSENSUS_AND_COMMIT = (
    "flexible_paxos",
    "lamport_paxos",
    "multi_paxos",
    "paxos",
    "paxos_commit",
    "paxos_log",
    "raft",
    "three_phase_commit",
    "transaction",
    "two_phase_commit",
    "zab",
)
INVERTING_KINDS = ("quorum", "reversal", "extremum")
NAMES = list(shipped_specs())


def read_rows(name: str) -> list[tuple[list[str], list[str], str]]:
    """The places, changes and reason of each row in the README's tables of surviving changes."""
    text = shipped_specs()[name].with_name("README.md").read_text(encoding="utf-8")
    rows = []
    for heading in HEADINGS:
        section = text.partition(f"\n{heading}\n")[2].partition("\n## ")[0]
        for line in section.splitlines():
            if line.startswith("| `"):
                cells = re.split(r"(?<!\\)\|", line)[1:-1]
                places, changes, reason = (cell.strip().replace("\\|", "|") for cell in cells)
                rows.append((re.findall("`([^`]*)`", places), changes.split("<br>"), reason))
    return rows


def make_trials(name: str) -> InstanceTrials:
    options = JudgeOptions(counts=True, deadlock=True, max_states=MAX_STATES, end=None)
    return InstanceTrials(load(name), partial(spectrace.bind, name), options)


@cache
def all_changes(name: str) -> list[SpecMutant]:
    return generate_mutants(load(name), *make_trials(name).declarations)


def find_unlisted_survivors(name: str, kinds: Collection[str]) -> list[str]:
    listed = {
        (place, change)
        for places, changes, _ in read_rows(name)
        for place in places
        for change in changes
    }
    unlisted = [
        mutant
        for mutant in all_changes(name)
        if mutant.edit.kind in kinds and (mutant.where, mutant.edit.text) not in listed
    ]
    return [
        f"{outcome.change.where}: {outcome.change.edit.text}"
        for outcome in make_trials(name).run(unlisted)
        if outcome.verdict != "noticed"
    ]


@pytest.mark.slow
@pytest.mark.parametrize("name", CONSENSUS_AND_COMMIT)
def test_an_inverted_rule_is_noticed(name: str) -> None:
    assert find_unlisted_survivors(name, INVERTING_KINDS) == []


def estimate_seconds(name: str) -> float:
    return 2 + (len(load(name).source.text) / 2500) ** 2


@pytest.mark.parametrize("name", [rotating(name, seconds=estimate_seconds(name)) for name in NAMES])
def test_every_change_is_noticed_or_listed(name: str) -> None:
    assert find_unlisted_survivors(name, KINDS) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_the_listed_changes_exist(name: str) -> None:
    for places, changes, reason in read_rows(name):
        existing = [(m.where, m.edit.text) for m in all_changes(name)]
        covered = [(where, text) for where, text in existing if where in places and text in changes]
        assert {where for where, _ in covered} == set(places)
        assert {text for _, text in covered} == set(changes)
        assert reason


@pytest.mark.slow
@pytest.mark.parametrize("name", ["multi_paxos", "paxos_commit"])
def test_the_lowest_vote_violates_a_property(name: str) -> None:
    """Not only a count notices it."""
    (lowest,) = (
        m for m in all_changes(name) if m.edit.kind == "reversal" and "best" in m.edit.text
    )
    result = spectrace.check(lowest.model, "three_ballots", audit=False)
    assert (result.verdict, result.property in ("Agreement", "OneOutcome")) == ("violated", True)
