"""CI runs a case of every test function, and a case has the same tier however it is selected."""

import ast
import os
import re
import subprocess
import sys
from pathlib import Path

import generate_costly
import pytest
import run_touched
import seconds
import tiers

MAX_FURTHER = 812
TEST = """import pytest
@pytest.mark.slow
@pytest.mark.{}
@pytest.mark.parametrize("name", ["raft", "zab"])
def test_it(name): pass
"""


def test_the_list_of_costly_cases_names_existing_tests():
    """Their ids are checked as they are collected."""
    for name in (name for table in tiers.COSTLY.values() for name in table):
        file, *_, function = name.split("::")
        assert re.search(rf"\b{function}\b", (tiers.TESTS / file).read_text("utf-8")), name


def test_the_script_has_written_that_list_and_it_keeps_the_promises():
    text = generate_costly.FILE.read_text("utf-8")
    listed = generate_costly.read_listing(text)
    assert generate_costly.format_listing(listed) == text, "run generate_costly.py"
    assert not any(map(generate_costly.is_promised, listed["long"] | listed["further"]))
    assert len(listed["further"]) <= MAX_FURTHER


CASES = {  # their seconds and markers
    "test_docs.py::test_page[a]": (90, "slow"),
    "test_docs.py::test_page[b]": (80, "slow"),
    "x.py::test_oracle[1]": (70, "slow verdict"),
    "x.py::test_oracle[2]": (65, "slow verdict"),
    "x.py::test_oracle[3]": (500, "slow long verdict"),
    "x.py::test_it[a [b] c]": (60, "slow"),
    "x.py::test_all[dear]": (50, "slow"),
    "x.py::test_all[cheapest]": (40, "slow"),
    "x.py::test_it[returns]": (4, "slow long"),
    "x.py::test_it[middle]": (0.5, "slow"),
    "x.py::test_quick": (0.05, "slow"),
    "x.py::test_grown": (2, ""),
    "x.py::test_chosen": (2, "verdict"),
}


def test_cases_move_by_their_seconds(monkeypatch):
    times = {case: CASES[case][0] for case in CASES}
    markers = {case: set(CASES[case][1].split()) for case in CASES}
    listed = {
        "default": {"x.py::test_chosen"},
        "slow": {"x.py::test_quick", "x.py::test_it[middle]", "y.py::test_unmeasured"},
        "long": {"x.py::test_it[returns]", "y.py::test_unmeasured"},
    }
    slow = generate_costly.choose_slow(listed, markers, times)
    assert slow == {"x.py::test_it[middle]", "x.py::test_grown", "y.py::test_unmeasured"}
    monkeypatch.setattr(generate_costly, "SLOW_SECONDS", 350)
    long = generate_costly.choose_long(listed, markers, times)
    assert long == {"x.py::test_it[a [b] c]", "x.py::test_all[dear]", "y.py::test_unmeasured"}
    assert (
        generate_costly.read_listing(generate_costly.format_listing({"long": long}))["long"] == long
    )
    monkeypatch.setattr(generate_costly, "SLOW_SECONDS", 300)
    with pytest.raises(SystemExit, match="the protected cases take 46 s too long"):
        generate_costly.choose_long(listed, markers, times)


def test_jobs_get_equal_work_and_each_case_once():
    groups = [["a1", "a2"], ["b"], ["c"], ["d"], ["new"]]
    jobs = seconds.deal(groups, {"a1": 3, "a2": 2, "b": 4, "c": 2, "d": 2}, 2)
    assert jobs == [{"a1", "a2", "d"}, {"b", "c", "new"}]


@pytest.mark.parametrize(
    ("file", "expected"),
    [
        ("checker/spectrace/races/scheduler.py", "races"),
        ("checker/spectrace/drivers/runner.py", "drivers races"),
        ("checker/spectrace/logs/files/times.py", "histories impl logs"),
        ("impl/spectrace_impl/runtime/core.py", "impl"),
        ("tests/logs/helper.py", "logs"),
        ("tests/test_tiers.py", "test_tiers.py"),
        ("checker/spectrace/core/base/limits.py", "tests"),
        ("checker/spectrace/cli.py", "tests"),
        ("tests/support/tiers.py", "tests"),
        ("specs/raft/raft.spec", "tests"),
    ],
)
def test_a_change_selects_its_part_and_those_that_import_it(file, expected):
    assert sorted(Path(x).name for x in run_touched.select_tests(file)) == expected.split()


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
        ("verdict", "", "it guards a verdict, so give it a case in `default`"),
        ("verdict", "zab", "test_it[zab] guards a verdict, so it must not leave CI"),
        ("verdict\n@pytest.mark.long(reason='sizes')", "", "test_it, which guards a verdict"),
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
