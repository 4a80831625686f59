"""After any series of edits, the cache gives what an empty cache gives."""

import random
import re
import shutil
from dataclasses import fields, is_dataclass
from unittest.mock import patch

import pytest

import spectrace
from fuzz.cases import Case
from spectrace.core.base import cache
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.engines.native.codegen import incremental
from spectrace.core.engines.native.jit import program_cache
from spectrace.core.spec.language import model_cache
from spectrace.core.spec.typed.capacities import Capacity

SIMILAR = [
    "0 1 2 3",
    "== !=",
    "< <= > >=",
    "and or",
    "+ -",
    "true false",
    "forall exists",
    "min max",
]
REPLACEMENTS = {word: group.split() for group in SIMILAR for word in group.split()}
SPEC = """protocol p
var n: 0..3 = 0
var log: seq[int] = []
action Add
    require n < 3
    n += 1
action Note
    require len(log) < 2
    log += [n * 100]
invariant Short: len(log) <= 2
terminal: true
"""


def edit_comments(rng, text):
    lines = text.split("\n")
    for _ in range(rng.randint(1, 8)):
        i = rng.randrange(len(lines))
        if lines[i].strip()[:1] in ("", "#"):
            del lines[i]
        elif rng.random() < 0.3:
            lines[i] += rng.choice(["  ", ' # a "note', "# é"])
        else:
            lines.insert(i, rng.choice(["", "   ", "# note", "      # require false"]))
    return "\n".join(lines)


def edit_word(rng, text):
    words = re.findall(r"\w+|[<>=!]=|\W", text)
    if places := [i for i, word in enumerate(words) if word in REPLACEMENTS]:
        i = rng.choice(places)
        words[i] = rng.choice([word for word in REPLACEMENTS[words[i]] if word != words[i]])
    return "".join(words)


def edit_line(rng, text):
    lines = text.split("\n")
    i = rng.randrange(len(lines))
    line, *following = lines[i : i + 2]
    choices = [[f"#{line}", *following], [line, line, *following], [*following, line]]
    lines[i : i + 2] = rng.choice(choices)
    return "\n".join(lines)


def run_afresh(function, *arguments, **options):
    """As in a new process."""
    model_cache._cached_model.cache_clear()
    return function(*arguments, **options)


def run_uncached(function, *arguments, **options):
    """Also compiles the program as a whole."""
    read = cache.read

    def read_kernel(name):
        return None if name.startswith(("model", "instance", "capacities")) else read(name)

    with (
        patch.multiple(cache, read=read_kernel, write=lambda *_: None),
        patch.object(program_cache, "get_cache_key", lambda _: None),
    ):
        return run_afresh(function, *arguments, **options)


def report(path):
    """The text of a check without its time, and the counts. No audit may catch a wrong result."""
    try:
        result = spectrace.check(path, max_states=3000, audit=False, early_liveness=False)
    except (spectrace.SpecErrors, spectrace.BindError, spectrace.UnsupportedError) as error:
        return str(error), None
    if result.stopped_by not in (None, "event"):
        return "too large", None
    return re.sub(r"[\d.]+ m?s\b", "", str(result)), (result.fired, result.needed)


def spell_out(x):
    """All that an object holds, also what equality ignores, but for the numbers of fresh names."""
    if is_dataclass(x):
        return type(x), [spell_out(getattr(x, field.name)) for field in fields(x)]
    if type(x) is dict:
        return spell_out(list(x.items()))
    if isinstance(x, list | tuple):
        return [spell_out(part) for part in x]
    if isinstance(x, str):
        return x.partition("#_")[0]
    return (x, x.name) if isinstance(x, Capacity) else x


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(8))
def test_random_edits(seed, tmp_path):
    rng = random.Random(seed)
    case = Case(seed, tmp_path)
    path = case.workspace.write(case.spec.render(case.trials[0].base))
    run_afresh(report, path)
    for _ in range(10):
        file = rng.choice([path, *sorted(path.parent.iterdir())])
        before = file.read_text()
        file.write_text(rng.choice([edit_comments, edit_word, edit_word, edit_line])(rng, before))
        expected = run_uncached(report, path)
        assert run_afresh(report, path) == expected
        if expected[1] is None:
            file.write_text(before)


@pytest.mark.mostly_slow(every=16)
@pytest.mark.parametrize("name", sorted(shipped_specs())[::4])
def test_every_location_moves_with_its_code(name, tmp_path):
    shipped = shipped_specs()[name]
    path = shutil.copytree(shipped.parent, tmp_path / "copy") / shipped.name
    instances = list(spectrace.load(path).instances)
    instances = {instances[0], instances[-1]}
    for instance in instances:
        spectrace.bind(path, instance)
    path.write_text("\n" + edit_comments(random.Random(name), path.read_text()))
    for instance in instances:
        expected = run_uncached(spectrace.bind, path, instance)
        assert spell_out(run_afresh(spectrace.bind, path, instance)) == spell_out(expected)


@pytest.fixture
def path(tmp_path):
    path = tmp_path / "p.spec"
    path.write_text(SPEC)
    assert spectrace.check(path).verdict == "holds"
    return path


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_an_edit_of_comments_builds_nothing(path, line_end):
    path.write_text(f"# new\n\n{SPEC}".replace("n += 1", "n += 1  # more"), newline=line_end)
    writes = cache.count_writes()
    assert run_afresh(report, path) == run_uncached(report, path)
    assert cache.count_writes() == writes


def test_an_abstract_spec_with_crlf_is_cached(path):
    path.with_name("a.spec").write_text(SPEC, newline="\r\n")
    path.write_text(f"{SPEC}refines a\n    n = n\n    log = log\n")
    run_afresh(spectrace.bind, path)
    writes = cache.count_writes()
    run_afresh(spectrace.bind, path)
    assert cache.count_writes() == writes


def test_a_search_that_is_saved_after_an_edit_of_comments_resumes_without_the_cache(path):
    path.write_text(f"# new\n{SPEC}")
    run_afresh(spectrace.check, path, max_depth=3, save=path.parent / "saved")
    resumed = run_uncached(spectrace.check, path, resume=path.parent / "saved")
    assert resumed.distinct_states == spectrace.check(path, engine="python").distinct_states


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("before", "after"),
    [
        (SPEC, SPEC + "# a\ttab\n"),
        (SPEC, SPEC + "# a line end\u2028invariant No: false\n"),
        (f" {SPEC}", f"\n {SPEC}"),
        (SPEC.replace("p\n", 'p\n    "a # b"\n', 1), SPEC.replace("p\n", 'p\n    "a # b\n', 1)),
        (SPEC + "assume (1 >  # a\n    2)\n", SPEC + "assume (1 >  # b\n    2)\n"),
        tuple(SPEC + f"{gap}action Twice\n    n := 1\n    n := 2\n" for gap in ("", "\n")),
    ],
    ids=["tab", "line end", "indented", "string", "quoted", "line in a warning"],
)
def test_comments_that_matter(before, after, tmp_path):
    path = tmp_path / "p.spec"
    path.write_text(before)
    first = report(path)
    path.write_text(after)
    assert run_afresh(report, path) == run_uncached(report, path) != first


def test_only_a_new_action_is_compiled(path):
    """It comes first, and so changes the numbers of the other actions, names and error sites."""
    new = "action Halve(k: 1..2)\n    n := n // (n - n + k)\n"
    path.write_text(SPEC.replace("action Add", f"{new}action Add"))
    with patch.object(incremental, "ActionEmitter", wraps=incremental.ActionEmitter) as emitter:
        assert run_afresh(report, path) == run_uncached(report, path)
    assert {"k#" in str(call.args[1]) for call in emitter.call_args_list} == {True}


@pytest.mark.slow
def test_a_full_library_starts_afresh(path, monkeypatch):
    monkeypatch.setattr(incremental, "MAX_OBJECTS", 2)
    for guard in ("n < 2", "n < 4", "n != 1", "n < 2"):
        path.write_text(SPEC.replace("n < 3", guard))
        assert run_afresh(report, path) == run_uncached(report, path)
