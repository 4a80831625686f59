"""Runs the corpus with the working tree and with a release, and lists every difference.

    python tests/run_corpus.py logs                      # one part, beside the last release
    python tests/run_corpus.py --release df71b5e8        # all parts, beside an earlier one
    python tests/run_corpus.py check -k lease --text     # some lines, with their changed text
    python tests/run_corpus.py ~/Examples                # the models in a folder

It exits with 1 if something got worse. See tests/corpus/README.md.
"""

import argparse
import difflib
import re
import statistics
import sys
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).parent / "support"))

from differences.cases import ROOT, Case, find_cases, list_parts
from differences.facts import hide_times
from differences.ranking import Difference, Kind, compare_times, list_differences
from differences.versions import Answer, Version, get_working_tree, install_commit
from released.recorded import LAST_RELEASE


@dataclass
class Comparison:
    case: Case
    old: Answer
    new: Answer
    differences: list[Difference]


def parse_arguments(words: list[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    add = parser.add_argument
    add("parts", nargs="*", metavar="PART", help=f"a folder, or {', '.join(list_parts())}")
    add("--release", default=LAST_RELEASE, metavar="COMMIT", help="default: the last release")
    add("--new", metavar="COMMIT", help="in place of the working tree")
    add("-k", default="", metavar="REGEX", help="only the lines that match")
    add("--text", action="store_true", help="also show changed text")
    add("--list", action="store_true", help="only print the lines")
    add("--jobs", type=int, default=1, metavar="N", help="lines that run at once")
    add("--timeout", type=float, default=60, metavar="SECONDS", help="for each line")
    add("--output", type=Path, default=ROOT / "build" / "corpus", help="keeps the old answers")
    return parser.parse_args(words)


def compare(old: Version, new: Version, timeout: float, case: Case) -> Comparison:
    before, now = old.answer(case, timeout), new.answer(case, timeout)
    differences = list_differences(before, now)
    if compare_times(before, now) and before.exit == now.exit:
        # The kept time may be that of a busier or an idler machine.
        before = _keep_best_times(before, old.run(case, timeout))
        now = _keep_best_times(now, new.run(case, timeout))
        differences += compare_times(before, now)
    return Comparison(case, before, now, differences)


def _keep_best_times(first: Answer, second: Answer) -> Answer:
    return replace(first, cpu=min(first.cpu, second.cpu), wall=min(first.wall, second.wall))


def print_differences(comparisons: list[Comparison], shows_text: bool) -> None:
    for kind in Kind:
        found = [x for x in comparisons if any(d.kind is kind for d in x.differences)]
        if not found:
            continue
        print(f"\n{kind.name.lower().replace('_', ' ')}: {len(found)}")
        if kind is Kind.OTHER_TEXT and not shows_text:
            print("  --text shows them")
            continue
        cases_by_change = defaultdict(list)  # one change often shows in many lines
        for comparison in found:
            lines = [x.text for x in comparison.differences if x.kind is kind]
            change = _diff_texts(comparison) if kind is Kind.OTHER_TEXT else lines
            cases_by_change[tuple(change)].append(comparison.case)
        for change, cases in cases_by_change.items():
            print(*(f"  {case}" for case in cases), *(f"      {x}" for x in change), sep="\n")


def _diff_texts(comparison: Comparison) -> list[str]:
    old, new = (hide_times(x.text).splitlines() for x in (comparison.old, comparison.new))
    lines = list(difflib.unified_diff(old, new, n=0, lineterm=""))[2:]
    return [line for line in lines if not line.startswith("@@")]


def print_summary(comparisons: list[Comparison]) -> None:
    kinds = [{d.kind for d in x.differences} - {Kind.OTHER_TEXT} for x in comparisons]
    worse = sum(any(kind.is_worse for kind in own) for own in kinds)
    print(f"\n{len(comparisons)} lines: {sum(map(bool, kinds))} differ, and {worse} got worse")
    ratios = [x.new.cpu / x.old.cpu for x in comparisons if x.old.cpu]
    seconds = [sum(x.old.cpu for x in comparisons), sum(x.new.cpu for x in comparisons)]
    print(f"CPU seconds: {seconds[0]:.0f} → {seconds[1]:.0f}", end="")
    print(f", with a median ratio of {statistics.median(ratios):.2f}" if ratios else "")
    # Two equal errors look like agreement, although nothing was compared.
    for x in comparisons:
        if x.old.exit == x.new.exit and not x.new.results and x.new.exit not in (0, *range(10, 21)):
            print(f"no answer from either, exit {x.new.exit}: {x.case}")


def main(words: list[str] | None = None) -> int:
    options = parse_arguments(words)
    cases = [case for part in options.parts or list_parts() for case in find_cases(part)]
    cases = [case for case in cases if re.search(options.k, str(case))]
    if not cases:
        sys.exit("no line is selected; --help lists the parts")
    if options.list:
        print(*cases, sep="\n")
        return 0

    output = options.output.resolve()
    old = install_commit(options.release, output)
    new = install_commit(options.new, output) if options.new else get_working_tree()
    print(f"{old.name} → {new.name}", flush=True)
    with ThreadPoolExecutor(options.jobs) as pool:
        comparisons = list(pool.map(partial(compare, old, new, options.timeout), cases))
    print_differences(comparisons, options.text)
    print_summary(comparisons)
    return any(d.kind.is_worse for x in comparisons for d in x.differences)


if __name__ == "__main__":
    sys.exit(main())
