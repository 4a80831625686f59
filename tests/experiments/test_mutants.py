"""The instances of a shipped spec notice each change of `weaken`, or its README lists the change.

A listed change is expensive to try, as it goes through all instances. CI tries those of small specs.
"""

from __future__ import annotations

import re
from functools import cache, partial
from itertools import product

import pytest
from shipped import load

import spectrace
from spectrace.core.base.spec_files import shipped_specs
from spectrace.experiments.mutants.api import MAX_STATES
from spectrace.experiments.mutants.changes import SpecMutant, generate_mutants
from spectrace.experiments.mutants.instances import InstanceTrials
from spectrace.experiments.mutants.verdicts import JudgeOptions

HEADING = "## Harmless changes"
# The slow tests try the changes that invert a rule on these.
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
    """The places, changes and reason of each row in the README's table of surviving changes."""
    text = shipped_specs()[name].with_name("README.md").read_text(encoding="utf-8")
    section = text.partition(f"\n{HEADING}\n")[2].partition("\n## ")[0]
    rows = []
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


def find_changes(name: str, place: str, change: str) -> list[SpecMutant]:
    """All occurrences of a change in a place, or only the second if it ends in "(no. 2)"."""
    text, _, number = change.partition(" (no. ")
    found = [m for m in all_changes(name) if (m.where, m.edit.text) == (place, text)]
    if not number:
        return found
    found.sort(key=lambda m: (m.edit.span.line, m.edit.span.column))
    index = int(number.removesuffix(")")) - 1
    return found[index : index + 1]


def find_wrongly_listed(name: str, mutants: list[SpecMutant]) -> list[str]:
    """The changes that survive and are not listed, or are listed and do not survive."""
    listed = find_listed_ids(name)
    return [
        f"{outcome.verdict}: {outcome.change.where}: {outcome.change.edit.text}"
        for outcome in make_trials(name).run(mutants)
        if (outcome.verdict == "noticed") == (id(outcome.change) in listed)
    ]


def find_listed_ids(name: str) -> set[int]:
    return {
        id(mutant)
        for places, changes, _ in read_rows(name)
        for place, change in product(places, changes)
        for mutant in find_changes(name, place, change)
    }


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("name", CONSENSUS_AND_COMMIT)
def test_an_inverted_rule_is_noticed(name: str) -> None:
    listed = find_listed_ids(name)
    inverted = [m for m in all_changes(name) if m.edit.kind in INVERTING_KINDS]
    assert find_wrongly_listed(name, [m for m in inverted if id(m) not in listed]) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_exactly_the_listed_changes_survive(name: str) -> None:
    assert find_wrongly_listed(name, all_changes(name)) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_the_listed_changes_exist(name: str) -> None:
    for places, changes, reason in read_rows(name):
        existing = [pair for pair in product(places, changes) if find_changes(name, *pair)]
        assert {place for place, _ in existing} == set(places)
        assert {change for _, change in existing} == set(changes)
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
