"""The script that runs the corpus beside a release."""

import re
from dataclasses import replace

import pytest
import run_corpus

import spectrace
from differences.cases import CORPUS, INDEX, Case, expand_braces, find_cases, list_parts
from differences.ranking import Kind, compare_times, list_differences
from differences.versions import KILLED, Answer, get_working_tree

LOCK = """
sort Node
var holders: set[Node] = {}
action Take(n: Node)
    require len(holders) < %d
    holders += {n}
action Give(n: Node)
    holders -= {n}
invariant Alone: len(holders) <= 1
instance two: Node = 2
"""


def answer(code=0, verdict="holds", text="", diagram="", **data):
    results = [{"data": {"verdict": verdict, **data}, "diagram": diagram}] if verdict else []
    return Answer(code, text, results, 1.0, 1.0)


def omit(subject, intended):
    return [{"kind": "action", "subject": subject, "intended": intended}]


def load(throughput=50.0, unanswered=0):
    figures = {"requests": 100, "throughput": throughput, "unanswered": unanswered}
    return answer(verdict="nothing_found", **figures)


def draw(lane):
    lines = ["participant p0 as a", "participant p1 as b", f"Note over {lane}: 1 Sync"]
    return answer(12, "violated", diagram="\n".join([*lines, f"p0->>{lane}: 1 Copy"]))


PAIRS = {
    "a violation holds": (answer(12, "violated"), answer(), Kind.LOST_FAILURE),
    "a violation is unknown": (answer(12, "violated"), answer(20, "unknown"), Kind.LOST_FAILURE),
    "strict passes": (answer(20), answer(), Kind.LOST_FAILURE),
    "a pass is unknown": (answer(), answer(20, "unknown"), Kind.LOST_VERDICT),
    "a pass does not end": (answer(), answer(KILLED, None), Kind.LOST_VERDICT),
    "a pass is refused": (answer(), answer(2, None), Kind.LOST_VERDICT),
    "strict fails": (answer(), answer(20), Kind.NEW_FAILURE),
    "a program rejects": (answer(0, None, "accept"), answer(0, None, "reject"), Kind.NEW_FAILURE),
    "fewer tests fail": (
        answer(1, None, "3 failed"),
        answer(1, None, "1 failed"),
        Kind.LOST_FAILURE,
    ),
    "a limit is ignored": (answer(20, "unknown"), answer(KILLED, None), Kind.LOST_VERDICT),
    "a crash": (answer(), answer(70, None), Kind.CRASH),
    "unknown holds": (answer(20, "unknown"), answer(), Kind.NEW_VERDICT),
    "fewer answers": (load(), load(throughput=40.0), Kind.WORSE_FIGURE),
    "more answers": (load(), load(throughput=60.0), Kind.BETTER_FIGURE),
    "unanswered": (load(), load(unanswered=5), Kind.WORSE_FIGURE),
    "states": (answer(distinct_states=4), answer(distinct_states=3), Kind.OTHER_COUNTS),
    "omissions": (answer(not_checked=omit("Go", True)), answer(), Kind.OTHER_OMISSIONS),
    "assumptions": (answer(text="assuming that x"), answer(), Kind.OTHER_ASSUMPTIONS),
    "lanes": (draw("p0"), draw("p1"), Kind.OTHER_PICTURE),
    "text": (answer(text="a"), answer(text="b"), Kind.OTHER_TEXT),
}


@pytest.mark.parametrize("name", PAIRS)
def test_the_worst_difference_has_its_kind(name):
    old, new, kind = PAIRS[name]
    assert min(x.kind for x in list_differences(old, new)) is kind
    assert not list_differences(new, new)


def test_noise_is_no_difference():
    assert not list_differences(answer(text="depth 3, 0.21 s"), answer(text="depth 3, 1.07 s"))
    assert not list_differences(load(), load(throughput=48.0))
    assert not compare_times(answer(), replace(answer(), cpu=1.4))
    assert [x.kind for x in compare_times(answer(), replace(answer(), cpu=2.0))] == [Kind.SLOWER]


def test_braces_expand_as_in_a_shell(tmp_path):
    (tmp_path / "a.spec").touch()
    lines = expand_braces("check {*.spec,raft} -i {x,y} '{p,q}'", tmp_path)
    assert lines == [f"check {x} -i {y} '{{p,q}}'" for x in ("a.spec", "raft") for y in "xy"]


def test_a_folder_of_models_needs_no_index(tmp_path):
    (tmp_path / "lock.spec").write_text(LOCK % 1)
    for name in ("Clock.tla", "Clock.cfg", "Library.tla"):
        (tmp_path / name).touch()
    lines = [case.line.split(" --")[0] for case in find_cases(str(tmp_path))]
    assert lines == ["spectrace check 'Clock.tla'", "spectrace check 'lock.spec' -i two"]


def test_the_corpus_has_every_command_with_a_verdict_or_a_figure():
    lines = "\n".join(case.line for part in list_parts() for case in find_cases(part))
    commands = "check prove drive validate run test simulate scenario weaken tlc extract"
    commands += " linearizable mutate compare sweep"
    assert set(commands.split()) <= set(re.findall(r"spectrace (\w+)", lines))
    assert all(index.read_text("utf-8").startswith("# ") for index in CORPUS.rglob(INDEX))


@pytest.mark.slow
def test_an_old_answer_is_kept_until_its_input_changes(tmp_path):
    (folder := tmp_path / "case").mkdir()
    (folder / "lock.spec").write_text(LOCK % 1)
    version = replace(get_working_tree(), kept=tmp_path)
    case = Case(folder, "spectrace check lock.spec")
    first = version.answer(case, 300)
    assert first.results[0]["data"]["distinct_states"] == 2
    assert version.answer(case, 300) == first
    (folder / "lock.spec").write_text(LOCK % 2)
    assert min(list_differences(first, version.answer(case, 300))).kind is Kind.NEW_FAILURE


@pytest.mark.slow
def test_the_last_release_runs_beside_the_working_tree(tmp_path, capsys):
    (folder := tmp_path / "case").mkdir()
    (folder / "lock.spec").write_text(LOCK % 2)
    (folder / INDEX).write_text("spectrace check lock.spec\nspectrace --version\n")
    run_corpus.main([str(folder), "--text", "--output", str(tmp_path / "kept")])
    output = capsys.readouterr().out
    assert f"+spectrace {spectrace.__version__}" in output
    assert "2 lines: " in output
    assert not re.search("lost|new failure|crash|no answer", output)
