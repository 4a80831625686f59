"""Writes costly.toml, from the times of a run of one tier.

    python -m pytest -m slow --durations=0 > times.txt
    python tests/generate_costly.py slow times.txt

A costly case moves to the next tier, and a listed one that has become cheap moves back. Between
the two limits a case stays where it is, so that a busy machine changes little. Without arguments,
the file is only formatted.
"""

import argparse
import json
import re
import textwrap
import tomllib
from collections import defaultdict
from functools import cache
from pathlib import Path

import spectrace

FILE = Path(__file__).with_name("costly.toml")
NEXT_TIER = {"default": "slow", "slow": "long"}
ENTERS_ABOVE = {"slow": 1.0, "long": 3.0}  # seconds on a 2 GHz Xeon, as CI runs them
LEAVES_BELOW = {"slow": 0.25, "long": 1.0}
DURATION = re.compile(r"^([\d.]+)s call +tests/(.+)$", re.MULTILINE)
WIDTH = 120

MAIN_PROTOCOLS = ("raft", "paxos", "multi_paxos", "zab")
PROMISED = (
    "cli/test_guides.py::",
    "library/test_page.py::",
    "proofs/test_proved_specs.py::test_a_known_bug_breaks_the_proof",
    "proofs/test_proved_specs.py::test_the_proof_goes_through",
    "protocols/test_traces.py::test_rejected",  # its snapshots must all be in one tier
    "test_docs.py::",
)
# Tests of these names look for a wrong verdict. Their cases leave CI only if they are listed by hand.
SOUNDNESS = re.compile(
    r"brute_force|oracle|audit|false_proofs|not_proved|nothing_is_proved|no_failing_variant"
    r"|proved_exactly|random_bindings|test_rows|one_answer|fresh_build|test_tlc_|as_expected"
    r"|about_all_numbers|agree_with|check_is_needed|from_its_records|is_rejected|no_write_is_lost"
    r"|misses_no_choice|unoptimised|values_of_the_reference|large_constants|order_of_silent_steps"
    r"|do_not_prove"
)
RANDOM_RELEASED = ("test_last_release.py", "test_a_rewritten_spec_has_the_released_steps")
COMMENTS = {
    "slow": "CI runs these after the default tests. The id of a test without parameters is empty.",
    "long": "CI leaves these out.",
    "seconds": "What the listed cases took when they were last measured. The others are listed by estimate.",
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


def split_case(case):
    function, _, rest = case.partition("[")
    return function, rest[:-1]


def read_listing(text):
    """Returns the cases of each tier, and their seconds."""
    tables = tomllib.loads(text)
    listed = {
        tier: {f"{name}[{x}]" if x else name for name, ids in tables[tier].items() for x in ids}
        for tier in NEXT_TIER.values()
    }
    return listed, tables.get("seconds", {})


def read_times(output):
    return {case.strip(): float(seconds) for seconds, case in DURATION.findall(output)}


def move_cases(listed, tier, times):
    """Changes `listed` by the times of a run of this tier."""
    if tier in listed:
        listed[tier] -= {case for case in times if times[case] < LEAVES_BELOW[tier]}
    if later := NEXT_TIER.get(tier):
        costly = {case for case in times if times[case] > ENTERS_ABOVE[later]}
        if later == "long":  # CI keeps the cheapest case of each function
            by_cost = sorted(times, key=times.get, reverse=True)
            costly -= set({split_case(case)[0]: case for case in by_cost}.values())
            costly -= set(filter(is_promised, costly))
            costly -= set(filter(SOUNDNESS.search, costly))
        listed[later] |= costly


def format_listing(listed, seconds):
    lines = ["# The cases that cost too much for their tier. generate_costly.py writes this file."]
    for tier, cases in listed.items():
        lines += ["", f"# {COMMENTS[tier]}", f"[{tier}]"]
        by_function = defaultdict(list)
        for function, name in sorted(map(split_case, cases)):
            by_function[function].append(name)
        lines += [format_entry(function, ids) for function, ids in by_function.items()]
    lines += ["", f"# {COMMENTS['seconds']}", "[seconds]"]
    measured = sorted(seconds.keys() & set().union(*listed.values()))
    lines += [f"{json.dumps(case)} = {seconds[case]}" for case in measured]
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
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("tier", nargs="?", choices=["default", "slow", "long"])
    parser.add_argument("output", nargs="?", type=Path, help="of pytest --durations=0")
    arguments = parser.parse_args()
    listed, seconds = read_listing(FILE.read_text("utf-8"))
    if arguments.tier:
        times = arguments.output and read_times(arguments.output.read_text("utf-8", "replace"))
        if not times:
            parser.error("name a file with the output of pytest --durations=0")
        move_cases(listed, arguments.tier, times)
        seconds |= times
    FILE.write_text(format_listing(listed, seconds), "utf-8")


if __name__ == "__main__":
    main()
