"""Writes costly.toml, from the stored seconds of each case.

    python -m pytest -m slow -n 3 --store-seconds
    python tests/generate_costly.py

A default case that is costly becomes slow. Of the slow ones, CI keeps all that are protected, and
then the cheapest, as far as SLOW_SECONDS allows. A case that was never measured stays where it is.
"""

import json
import sys
import textwrap
import tomllib
from collections import defaultdict
from functools import cache
from pathlib import Path

import pytest

import spectrace

sys.path.append(str(Path(__file__).with_name("support")))

from seconds import join_case, name_case, read_seconds, split_case, write_seconds
from tiers import is_named_by_position

FILE = Path(__file__).with_name("costly.toml")
# All are seconds on an AMD EPYC with two cores, as CI runs the cases.
SLOW_ABOVE = 0.2
VERDICT_SLOW_ABOVE = 0.4
DEFAULT_BELOW = 0.1  # between the two, a case stays, so that a busy machine changes little
SLOW_SECONDS = 4500  # of three workers together
WIDTH = 120

MAIN_PROTOCOLS = ("raft", "paxos", "multi_paxos", "zab")
PROMISED = (
    "cli/test_guides.py::",
    "cli/test_kinds_of_spec.py::",
    "library/test_page.py::",
    "proofs/test_counting_lemmas.py::test_each_kind_of_condition_is_found",
    "proofs/test_lemma_kinds.py::",
    "proofs/test_message_lemmas.py::test_each_kind_of_lemma_is_found",
    "proofs/test_proved_specs.py::test_a_known_bug_breaks_the_proof",
    "proofs/test_proved_specs.py::test_the_proof_goes_through[multi_paxos-",
    "proofs/test_proved_specs.py::test_the_proof_goes_through[paxos-",
    "proofs/test_proved_specs.py::test_the_proof_goes_through[raft-",
    "protocols/test_traces.py::test_rejected",  # its snapshots must all be in one tier
    "test_docs.py::",
)
RANDOM_RELEASED = ("test_last_release.py", "test_a_rewritten_spec_has_the_released_steps")
COMMENTS = {
    "default": "Chosen by hand, so that each file with the marker `verdict` has a default case, and each new branch.",
    "slow": "CI runs these after the default tests. The id of a test without parameters is empty.",
    "long": "CI leaves these out. None has the marker `verdict`.",
    "further": "Further seeds and instances of tests with that marker. This table may only shrink.",
}


@cache
def list_known_bugs():
    return {
        f"protocols/test_specs.py::test_instance_is_as_expected[{spec}-{name}]"
        for spec in MAIN_PROTOCOLS
        for name, instance in spectrace.load(spec).instances.items()
        if instance.expect and instance.expect.verdict != "holds"
    }


def is_promised(case):
    """Does README.md say that CI runs it, whatever it costs?"""
    is_stored = case.startswith("released/") and not any(x in case for x in RANDOM_RELEASED)
    return is_stored or case.startswith(PROMISED) or case in list_known_bugs()


def read_listing(text):
    """Returns the cases of each table."""
    return {
        title: {join_case(function, x) for function, ids in table.items() for x in ids}
        for title, table in tomllib.loads(text).items()
    }


def collect_markers():
    """Returns the names of the markers of each case, with "fixed" if it cannot be listed."""
    markers = {}

    class Collector:
        def pytest_collection_finish(self, session):
            for item in session.items:
                names = markers[name_case(item.nodeid)] = {x.name for x in item.iter_markers()}
                if is_named_by_position(item) or "snapshot" in item.fixturenames:
                    names.add("fixed")

    arguments = [str(FILE.parent), "--collect-only", "-qqq", "-n0", "-m", "long or not long"]
    if pytest.main(arguments, [Collector()]) != pytest.ExitCode.OK:
        raise SystemExit("the tests cannot be collected")
    return markers


def choose_slow(listed, markers, seconds):
    """Returns the cases that cost too much for the default tier."""
    default = {x for x in seconds if not markers[x] & {"slow", "long", "fixed"}}
    limits = {x: VERDICT_SLOW_ABOVE if "verdict" in markers[x] else SLOW_ABOVE for x in default}
    costly = {x for x in default - listed["default"] if seconds[x] > limits[x]}
    return costly | {x for x in listed["slow"] if seconds.get(x, SLOW_ABOVE) >= DEFAULT_BELOW}


def choose_long(listed, markers, seconds):
    """Returns the cases that do not fit into the time of the slow tier."""
    slow = {x for x in seconds if "slow" in markers[x] and "long" not in markers[x]}
    candidates = slow | (listed["long"] & seconds.keys())
    dearest_first = sorted(candidates, key=lambda x: (seconds[x], x), reverse=True)
    cheapest = set({split_case(x)[0]: x for x in dearest_first}.values())  # of each function
    excess = sum(seconds[x] for x in candidates) - SLOW_SECONDS
    chosen = listed["long"] - candidates
    for case in dearest_first:
        is_kept = markers[case] & {"verdict", "fixed"} or is_promised(case) or case in cheapest
        if excess > 0 and not is_kept:
            chosen.add(case)
            excess -= seconds[case]
    if excess > 0:
        raise SystemExit(f"the protected cases take {excess:.0f} s too long; make some faster")
    return chosen


def format_listing(listed):
    lines = ["# The cases that cost too much for their tier. generate_costly.py writes this file."]
    for title, cases in listed.items():
        lines += ["", f"# {COMMENTS[title]}", f"[{title}]"]
        by_function = defaultdict(list)
        for function, name in sorted(map(split_case, cases)):
            by_function[function].append(name)
        lines += [format_entry(function, ids) for function, ids in by_function.items()]
    return "\n".join(lines) + "\n"


def format_entry(function, ids):
    line = f'"{function}" = {json.dumps(ids)}'
    if len(line) <= WIDTH:
        return line
    # A space within an id is hidden, so that no line ends there.
    words = " ".join(json.dumps(x).replace(" ", "\0") + "," for x in ids)
    rows = textwrap.wrap(words, WIDTH - 4, break_long_words=False, break_on_hyphens=False)
    return "\n".join([f'"{function}" = [', *(f"    {x}" for x in rows), "]"]).replace("\0", " ")


def main():
    markers = collect_markers()
    seconds = {case: x for case, x in read_seconds().items() if case in markers}
    write_seconds(seconds)  # without the cases that are gone
    listed = read_listing(FILE.read_text("utf-8"))
    listed["slow"] = choose_slow(listed, markers, seconds)
    listed["long"] = choose_long(listed, markers, seconds)
    FILE.write_text(format_listing(listed), "utf-8")


if __name__ == "__main__":
    main()
