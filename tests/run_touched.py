"""Runs the slow tests of the parts that a change touches, and of the parts that import those.

    python tests/run_touched.py                # what is not committed yet
    python tests/run_touched.py main -x        # what differs from `main`; the rest goes to pytest

Everything depends on the core and on the shipped specs, so a change there runs all slow tests.
"""

import configparser
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[1]
ALL = "tests"
GUIDES = {"tests/test_docs.py", "tests/library/test_page.py"}
GUIDES |= {"tests/cli/test_guides.py", "tests/cli/test_kinds_of_spec.py"}
PART = re.compile(r"spectrace_(impl)|spectrace[./](\w+)")


def read_contract():
    """Returns the parts, and for each allowed import its importing and its imported part."""
    contracts = configparser.ConfigParser()
    contracts.read(ROOT / ".importlinter", encoding="utf-8")
    contract = contracts["importlinter:contract:parts"]
    imports = [list_parts(line) for line in contract["ignored_imports"].splitlines()]
    return list_parts(contract["modules"]), [pair for pair in imports if len(pair) == 2]


def list_parts(text):
    return [match[1] or match[2] for match in PART.finditer(text)]


def add_importers(part, imports):
    importers = (add_importers(importer, imports) for importer, x in imports if x == part)
    return {part}.union(*importers)


def select_tests(file):
    """Returns the files and folders of the tests that a change of this file may break."""
    parts, imports = read_contract()
    top, _, rest = file.partition("/")
    if top in ("checker", "impl") and (found := list_parts(rest)) and found[0] in parts:
        return {f"tests/{part}" for part in add_importers(found[0], imports)}
    if file.endswith(".md") or top == "docs":
        return GUIDES
    if top == "tests" and Path(file).name.startswith("test_"):
        return set(list_importing_tests(ROOT / file))
    if top == "tests" and (folder := rest.partition("/")[0]) in parts:
        return {f"tests/{folder}"}
    return {ALL}


def list_importing_tests(module):
    """Yields a file of tests, unless it was deleted, and those that import from it."""
    for path in (ROOT / "tests").rglob("test_*.py"):
        if path == module or f"{module.stem} import " in path.read_text("utf-8"):
            yield path.relative_to(ROOT).as_posix()


def list_changes(base):
    commands = (
        ["diff", "--name-only", "--no-renames", base],
        ["ls-files", "-o", "--exclude-standard"],
    )
    for command in commands:
        done = subprocess.run(["git", *command], cwd=ROOT, stdout=subprocess.PIPE, text=True)
        if done.returncode:
            sys.exit(done.returncode)
        yield from done.stdout.splitlines()


def main(arguments):
    base = arguments.pop(0) if arguments and not arguments[0].startswith("-") else "HEAD"
    selected = set().union(*map(select_tests, list_changes(base)))
    paths = [ALL] if ALL in selected else sorted(selected)
    print("slow tests of:", " ".join(paths) or "nothing", flush=True)
    command = [sys.executable, "-m", "pytest", "-m", "slow", *paths, *arguments]
    return subprocess.call(command, cwd=ROOT) if paths else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
