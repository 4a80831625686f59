"""`import`: the declarations of another spec, instantiated with sorts and parameters of the
importer.
"""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Span
from spectrace.core.base.spec_files import shipped_modules
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.editors.lsp.completion import complete
from spectrace.editors.lsp.document import Document
from spectrace.editors.lsp.renaming import rename
from spectrace.editors.lsp.specs import Specs
from spectrace_impl.records.versions import load_stored_model

STACK = """protocol stack
sort Item
param most: int = 2
record Top(item: Item, depth: 0..most)
var items: seq[Item, most] = []
var named: seq[Item, most] = []
def top() = Top(last(items), len(items))
def push(x: Item)
    require len(items) < most
    items := items + [x]
invariant Small: len(items) <= most
action Push(x: Item)
    push(x)
instance own: Item = 2
"""
USER = """protocol user
sort Job, Worker
import stack as jobs
    Item = Job
import stack as workers
    Item = Worker
    most = 1
process Worker
    import stack as seen
        Item = Job
    action See(j: Job)
        seen.push(j)
        require seen.top().depth == len(seen.items)
action Both(x: Job, w: Worker)
    jobs.push(x)
    workers.push(w)
    require jobs.top().item == x and jobs.Top(x, 1) == jobs.top()
invariant One: len(workers.items) <= 1 and forall w: Worker. len(seen.items[w]) < 3
terminal: true
instance main: Job = 2, Worker = 1
instance other: Job = 2, Worker = 1, volatile seen.items
"""


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "stack.spec").write_text(STACK)
    (tmp_path / "user.spec").write_text(USER)
    return tmp_path


@pytest.mark.parametrize("name", sorted(shipped_modules()))
def test_shipped_modules(name: str) -> None:
    result = spectrace.test(name)
    assert result.verdict == "as_expected", str(result)


def test_imports_do_not_collide(folder: Path) -> None:
    model = spectrace.load(folder / "user.spec")
    assert {"jobs.items", "workers.items", "seen.items"} <= set(model.vars) and model.warnings == ()
    assert model.instances["other"].volatile == ("seen.items",)
    # the module's actions are not imported
    assert [a.name for a in model.actions] == ["See", "Both"]
    result = spectrace.check(folder / "user.spec", symmetry=False)
    # values of `jobs.items` times those of `seen.items`
    assert result.verdict == "holds" and result.distinct_states == 3 * 7


def test_modules_of_modules(folder: Path) -> None:
    (folder / "pair.spec").write_text(
        "protocol pair\nsort Item\nimport stack as left\nimport stack as right\n    most = 1\n"
    )
    use = (
        "    two.left.push(j)\n    two.right.push(two.left.items[0])\n"
        "    require two.right.top().depth == 1\n"
    )
    text = (
        "protocol p\nsort Job\nimport pair as two\n    Item = Job\naction A(j: Job)\n"
        f"{use}terminal: true\ninstance i: Job = 2\n"
    )
    (folder / "p.spec").write_text(text)
    assert spectrace.check(folder / "p.spec", symmetry=False).distinct_states == 3


def test_omitted_parameters_get_their_defaults(folder: Path) -> None:
    """Defaults may depend on other parameters and on the module's own names."""
    head = (
        "protocol m\nsort Item\nparam twice: int = 2 * most\nparam most: int = 1\n"
        "enum Way = slow, fast\nparam way: Way = fast\n"
    )
    (folder / "m.spec").write_text(
        f"{head}var x: 0..twice = 0\ndef add()\n    require way == fast and x < twice\n    x += 1\n"
    )
    uses = "import stack\n    Item = bool\nimport m\n    Item = stack.Top\n    most = 2\n"
    (folder / "p.spec").write_text(
        f"protocol p\n{uses}action A\n    m.add()\nterminal: true\ninstance i:\n"
    )
    assert spectrace.check(folder / "p.spec").distinct_states == 5


def test_a_changed_module_is_noticed(folder: Path) -> None:
    before = spectrace.check(folder / "user.spec").distinct_states
    (folder / "stack.spec").write_text(STACK.replace("most: int = 2", "most: int = 1"))
    assert spectrace.check(folder / "user.spec").distinct_states < before


def test_stored_specs_have_their_modules(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The nodes of a cluster load the stored text, possibly on another machine that lacks the
    modules.
    """
    model = spectrace.load(folder / "user.spec")
    (folder / "stack.spec").unlink()
    monkeypatch.chdir(folder.parent)
    again = load_stored_model("user", model.source.packed, "the cluster")
    assert again.vars == model.vars and again.source.imported == model.source.imported
    assert again.place(again.defs["jobs.top"]) == model.place(model.defs["jobs.top"])
    with_steps = spectrace.scenario(again, "See(_)")
    assert with_steps.verdict in ("possible", "impossible")


def test_a_stored_module_may_lack_the_brackets_that_a_file_needs(folder: Path) -> None:
    bracketed, plain = "({1} | {2}) - {1}", "{1} | {2} - {1}"
    (folder / "stack.spec").write_text(f"{STACK}def rest() = {bracketed}\n")
    stored = spectrace.load(folder / "user.spec").source
    modules = tuple(replace(x, text=x.text.replace(bracketed, plain)) for x in stored.imported)
    text = replace(stored, imported=modules).packed
    assert "jobs.rest" in load_stored_model("user", text, "the cluster").defs
    (folder / "stack.spec").write_text(modules[0].text)
    with pytest.raises(SpecErrors, match="E110"):
        spectrace.load(folder / "user.spec")


def test_errors_are_reported_in_their_own_file(folder: Path) -> None:
    (folder / "stack.spec").write_text(STACK.replace("items + [x]", "items + x"))
    with pytest.raises(SpecErrors) as why:
        spectrace.load(folder / "user.spec")
    assert {(Path(d.source.name).name, d.span.line) for d in why.value.diagnostics} == {
        ("stack.spec", 10)
    }
    (folder / "stack.spec").write_text("import user\n" + STACK)
    with pytest.raises(SpecErrors, match="imports itself"):
        spectrace.load(folder / "user.spec")


def test_navigation_and_renaming_across_an_import(folder: Path) -> None:
    specs = Specs()
    user = specs.document(str(folder / "user.spec"))
    assert isinstance(user, Document) and not user.problems
    at = next(span for span in user.names[15] if user.source.snippet(span) == "push")
    origin = specs.origin(user, at)
    assert origin and origin[0].path == str(folder / "stack.spec") and origin[1] == Span(8, 5, 8, 9)
    edits = rename(specs, user, at, "add")
    assert {Path(name).name: len(changes) for name, changes in edits.items()} == {
        "stack.spec": 2,
        "user.spec": 3,
    }
    specs.change(str(folder / "stack.spec"), STACK.replace("def push", "def put"))
    assert specs.document(str(folder / "user.spec")).problems


def test_completion_offers_imported_names(folder: Path) -> None:
    def completions(text: str) -> set[str]:
        document = Document(str(folder / "user.spec"), text)
        return {item.label for item in complete(document, document.places.at(len(text)))}

    action = (
        USER[: USER.index("action Both")]
        + "def twice(j: Job)\n    jobs.push(j)\naction Once(j: Job)\n    "
    )
    assert {"twice", "jobs.push", "require"} <= completions(action) and {
        "push",
        "items",
        "Top",
    } <= completions(action + "jobs.")
    assert {"while", "action", "either"} <= completions(USER + "steps at\n    while true\n        ")


def test_a_local_of_the_module_captures_no_name_of_the_importer(folder: Path) -> None:
    """The importer's `x` is substituted for a parameter, inside a comprehension that binds another
    `x`.
    """
    module = "protocol m\nparam n: int\ndef many(s: set[0..3]) = {x for x in s if x < n}\n"
    (folder / "m.spec").write_text(module)
    text = (
        "protocol p\nparam x: int = 2\nimport m\n    n = x\n"
        "var a: set[0..3] = m.many({0, 1, 2, 3})\ninstance i:\n"
    )
    (folder / "p.spec").write_text(text)
    bound = spectrace.bind(folder / "p.spec")
    assert next(initial_states(bound)) == {"a": frozenset({0, 1})}


def test_imported_names_in_standalone_expressions(folder: Path) -> None:
    """Watched expressions are read like the expressions of bindings."""
    (folder / "full.spec").write_text(USER + "invariant Empty: jobs.items == []\n")
    result = spectrace.check(folder / "full.spec", engine="python", watch=["len(jobs.items)"])
    assert result.property == "Empty" and "len(jobs.items)" in str(result)


@pytest.mark.parametrize("body", ["x := m.half(x)", "x := 1\ninvariant I: m.small(x)", "m.wait(x)"])
def test_reports_have_the_lines_of_a_module(tmp_path: Path, body: str) -> None:
    module = (
        "protocol m\nvar idle: bool = true\ndef half(k: 0..6) = 6 // k\n"
        "def small(k: 0..6) = k < 1 or k > 5\n"
    )
    (tmp_path / "m.spec").write_text(module + "def wait(k: 0..6)\n    require k > 0\n")
    (spec := tmp_path / "u.spec").write_text(
        f"protocol u\nimport m\nvar x: 0..6 = 0\naction A\n    {body}\ninstance one:\n"
    )
    for answer in (spectrace.check(spec), spectrace.unused(spec), spectrace.show(spec)):
        assert not re.search(r"\b1000000\d\b", f"{answer} {answer.data()}")
