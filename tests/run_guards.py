"""Forces each new condition, and lists those for which all tests still pass.

See "New branches and conditions" in README.md. Other arguments go to pytest, and select the tests.
"""

import argparse
import importlib
import json
import os
import re
import sys
import tempfile
import tomllib
from contextlib import suppress
from functools import partial
from pathlib import Path

import pytest
from guards.campaign import CAUGHT, Campaign, Limits
from guards.changes import find_new_mutants, list_old_tests
from guards.conditions import install_switches
from guards.rule import Mutant, is_exempt, is_in_share

ROOT = Path(__file__).resolve().parent.parent
PACKAGES = ["checker/spectrace", "impl/spectrace_impl"]
EXEMPTIONS = ROOT / "tests" / "guards" / "exempt.toml"
KILLERS = ROOT / "tests" / "guards" / "killers.json"
SHARE = 80  # CI tries one in so many mutants
# Modules that need an optional package or another system, or that run when they are imported.
NOT_PRELOADED = re.compile(r"/(kernels|distributed|editors|clients)/|__main__|windows")


def parse_arguments() -> tuple[argparse.Namespace, list[str]]:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--only", default="", metavar="REGEX", help="mutants with such a name")
    parser.add_argument("--since", metavar="COMMIT", required=True, help="the last release")
    parser.add_argument("--share", action="store_true", help="only the mutants that CI tries")
    parser.add_argument("--store", action="store_true", help=f"update {KILLERS.name}")
    parser.add_argument("--stored", action="store_true", help=f"the tests of {KILLERS.name}")
    parser.add_argument("--again", action="store_true", help="the tests have changed")
    parser.add_argument("--output", type=Path, default=Path("findings/guards"), metavar="FOLDER")
    parser.add_argument("--each", type=float, default=10.0, metavar="SECONDS", help="for a mutant")
    parser.add_argument("--cpu", type=float, default=float("inf"), metavar="SECONDS", help="in all")
    return parser.parse_known_args()


def find_part(file: str) -> str:
    folders = file.split("/")
    return "impl" if folders[0] == "impl" else folders[2]


def prepare(scratch: Path, mutant: Mutant | None) -> None:
    if mutant is None:
        preload_modules()
    else:
        separate_cache(scratch, mutant)


def preload_modules() -> None:
    """Imports the product once, instead of in every fork."""
    paths = sorted(path for package in PACKAGES for path in (ROOT / package).rglob("*.py"))
    for file in (path.relative_to(ROOT).as_posix() for path in paths):
        if not NOT_PRELOADED.search(file):
            _, *names = file.removesuffix(".py").removesuffix("/__init__").split("/")
            with suppress(ImportError):  # an optional package is missing
                importlib.import_module(".".join(names))


def separate_cache(scratch: Path, mutant: Mutant) -> None:
    """Gives a mutant its own keys in the cache, if it changes code whose results are cached.

    The keys contain a hash of some folders of the sources, which a mutant leaves as they are. So a
    folder with the mutant's name is added to these.
    """
    from spectrace.core.spec.typed import cache_keys

    path = ROOT / mutant.file
    core = Path(cache_keys.CHECKER_FOLDER)
    is_hashed = any(path.is_relative_to(core / folder) for folder in cache_keys.FOLDERS)
    if is_hashed or path.parent == core / "engines":
        folder = scratch / "mutant"
        folder.mkdir(exist_ok=True)
        (folder / "name.json").write_text(f'"{mutant.key}"')
        cache_keys.FOLDERS += (str(folder),)
        cache_keys.code_version.cache_clear()


def run(arguments: argparse.Namespace, selection: list[str], scratch: Path) -> int:
    output = arguments.output.resolve()
    output.mkdir(parents=True, exist_ok=True)
    os.environ["SPECTRACE_CACHE_DIR"] = str(scratch / "cache")  # mutants write to it

    # Kernels are compiled ahead of time, so a switch would not reach them.
    mutants = find_new_mutants(arguments.since, ROOT, [*PACKAGES, ":!*/kernels/*"])
    if arguments.share:
        mutants = [mutant for mutant in mutants if is_in_share(mutant, SHARE, arguments.since)]
    # All get a switch, so that the coverage also serves a later run with another `--only`.
    files = {ROOT / mutant.file: mutant.file for mutant in mutants}
    install_switches(files, {mutant.condition for mutant in mutants})

    exemptions = tomllib.loads(EXEMPTIONS.read_text("utf-8"))
    matching = [mutant for mutant in mutants if re.search(arguments.only, mutant.name)]
    chosen = [mutant for mutant in matching if not is_exempt(mutant, exemptions)]
    limits = Limits(arguments.each, arguments.cpu)
    campaign = Campaign(chosen, output, limits, partial(prepare, scratch))
    campaign.old_tests = list_old_tests(arguments.since, ROOT)
    campaign.stored_killers = stored = json.loads(KILLERS.read_text("utf-8"))
    if arguments.stored and not stored:  # pytest would run all tests
        print(*(f"no stored test: {mutant.name}" for mutant in chosen), sep="\n")
        return bool(chosen)
    if arguments.stored:
        selection = [*selection, "-m", "not long", *sorted(set(stored.values()))]
    campaign.has_changed_tests = arguments.again
    options = ["-n0", "--tb=no", "-p", "no:cacheprovider", f"--basetemp={scratch / 'tmp'}"]
    status = pytest.main([*options, *selection], [campaign])
    print(*campaign.report(find_part), f"exempt: {len(matching) - len(chosen)}", sep="\n")
    if arguments.store:
        known = stored | campaign.find_killers()
        killers = {x.name: known[x.name] for x in mutants if x.name in known}
        KILLERS.write_text(json.dumps(killers, indent=1, sort_keys=True) + "\n", "utf-8")
    return status or any(campaign.find_state(x) not in CAUGHT for x in chosen)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as temporary:
        sys.exit(run(*parse_arguments(), Path(temporary)))
