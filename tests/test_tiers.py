"""CI runs a case of every test function, and a case has the same tier however it is selected."""

import ast
import os
import re
import subprocess
import sys
from pathlib import Path

import generate_costly
import pytest
import tiers

TEST = """import pytest
@pytest.mark.slow
@pytest.mark.{}
@pytest.mark.parametrize("name", ["raft", "zab"])
def test_it(name): pass
"""


def test_the_list_of_costly_cases_names_existing_tests():
    """Their ids are checked as they are collected."""
    for name in (*tiers.COSTLY["slow"], *tiers.COSTLY["long"]):
        file, *_, function = name.split("::")
        assert re.search(rf"\b{function}\b", (tiers.TESTS / file).read_text("utf-8")), name


def test_the_script_has_written_that_list_and_it_keeps_the_promises():
    text = generate_costly.FILE.read_text("utf-8")
    listed, seconds = generate_costly.read_listing(text)
    assert generate_costly.format_listing(listed, seconds) == text, "run generate_costly.py"
    assert not any(map(generate_costly.is_promised, listed["long"]))


TIMES = """=== slowest durations ===
90.00s call     tests/test_docs.py::test_page[a]
80.00s call     tests/test_docs.py::test_page[b]
70.00s setup    tests/x.py::test_it[fixture]
65.00s call     tests/x.py::test_it[brute_force]
60.00s call     tests/x.py::test_it[a [b] c]
50.00s call     tests/x.py::test_all[dear]
40.00s call     tests/x.py::test_all[cheapest]
3.00s call     tests/x.py::test_it[middle]
0.10s call     tests/x.py::test_it[fixture]
0.05s call     tests/x.py::test_quick
"""


def test_cases_move_by_their_times():
    listed = {"slow": {"x.py::test_quick", "x.py::test_it[middle]"}, "long": {"y.py::test_it[1]"}}
    times = generate_costly.read_times(TIMES)
    generate_costly.move_cases(listed, "slow", times)
    costly = {"x.py::test_it[a [b] c]": 60, "x.py::test_all[dear]": 50}
    assert listed == {"slow": {"x.py::test_it[middle]"}, "long": {"y.py::test_it[1]", *costly}}
    written = generate_costly.format_listing(listed, times)
    assert generate_costly.read_listing(written) == (listed, costly | {"x.py::test_it[middle]": 3})


def test_only_long_cases_get_new_seeds(monkeypatch):
    monkeypatch.setattr(tiers, "OFFSET", 7000)
    assert tiers.chunks(2) == [0, tiers.long(7001)]
    assert tiers.split_seeds(1, 10, 3) == [range(3), tiers.long(range(7000, 7010))]
    dealt = [(*x.values, bool(x.marks)) for x in tiers.deal_seeds(range(10, 20), 2)]
    assert dealt == [(range(10, 20, 2), False), (range(7011, 7020, 2), True)]
    with pytest.raises(AssertionError, match="no seed"):
        tiers.deal_seeds(range(3), 4)


def test_no_range_of_seeds_becomes_empty_when_its_chunk_moves():
    for file in tiers.TESTS.rglob("*.py"):
        text = file.read_text("utf-8")
        for node in ast.walk(ast.parse(text)) if re.search(r"range\(.*chunk", text) else ():
            match node:
                case ast.Call(ast.Name("range"), [start, stop, *_]):
                    moves = ["chunk" in ast.unparse(x) for x in (start, stop)]
                    assert moves != [True, False], f"{file}:{node.lineno}: use deal_seeds"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("marker", "costly", "expected"),
    [
        ("long", "", "CI runs no case of test_it"),
        ("long(reason='sizes')", "", "1 deselected"),
        ("slow", "raft zab", "CI runs no case of test_it"),
        ("slow", "zab", "1 deselected"),
        ("slow", "raft", "1 passed"),
        ("slow", "paxos", "costly.toml lists ['paxos']"),
    ],
)
def test_cases_leave_ci_by_name(tmp_path, marker, costly, expected):
    listing = f"import tiers\ntiers.COSTLY['long']['test_x.py::test_it'] = {costly.split()}\n"
    (tmp_path / "test_x.py").write_text(listing + TEST.format(marker))
    command = [sys.executable, "-m", "pytest", "-ptiers", "-mnot long", "test_x.py::test_it[zab]"]
    paths = {"PYTHONPATH": str(Path(tiers.__file__).parent), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    done = subprocess.run(command, cwd=tmp_path, env=os.environ | paths, capture_output=True)
    assert expected in done.stdout.decode()


# Only an import can depend on another folder, so no cases are generated.
COLLECT = """import contextlib, gc, importlib.metadata, os, sys
gc.disable()
sys.path.append("tests/support")
import pytest, shipped, spectrace.cli, hypothesis, numpy, z3
for plugin in importlib.metadata.entry_points(group="pytest11"):
    plugin.load()
for module in input().split():
    with contextlib.suppress(ImportError):  # it needs an optional dependency
        importlib.import_module(module)
for name in shipped.NAMES:
    shipped.load(name)
for folder in sys.argv[1:]:  # a fork saves the work above
    if os.fork() == 0:
        os._exit(pytest.main([folder, "--collect-only", "-qq", "-n0", "-opython_functions=NONE"]))
    assert os.waitstatus_to_exitcode(os.wait()[1]) == pytest.ExitCode.NO_TESTS_COLLECTED, folder
"""


@pytest.mark.long(reason="it checks only the tests, and collects all of them again")
def test_each_folder_is_collected_alone():
    tests = Path(__file__).parent
    folders = sorted({file.parent for file in tests.glob("*/**/test_*.py")})
    code = "\n".join(file.read_text("utf-8") for file in tests.rglob("test_*.py"))
    modules = " ".join(sorted(set(re.findall(r"^from (spectrace\S*)", code, re.M))))
    command = [sys.executable, "-c", COLLECT, *folders]
    done = subprocess.run(command, cwd=tests.parent, input=modules, capture_output=True, text=True)
    assert len(folders) > 20
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
