"""A name means what it means where it is written: in a module, an importer or an abstract spec."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import AssumptionFails, BindError, SpecErrors
from spectrace.core.engines.native.searching.checksums import CheckpointError, checksum_of_json
from spectrace.editors.lsp.renaming import apply_edits, rename
from spectrace.editors.lsp.specs import Specs


def write(folder: Path, **texts: str) -> Path:
    """Writes specs, with `;` for the end of a line. Returns the path of `main`."""
    for name, text in texts.items():
        (folder / f"{name}.spec").write_text(f"protocol {name}\n{text.replace('; ', chr(10))}\n")
    return folder / "main.spec"


def check(spec: Path) -> str:
    return spectrace.check(spec, engine="python", deadlock=False).verdict.value


# a module, and an importer whose properties hold
TRUE_CLAIMS = {
    "quorum": (
        "sort Site; quorum Most of Site meets Most; def least() = min(len(q) for q in Most)",
        "sort Site, Disk; import m;     Site = Disk; invariant I: m.least() == 2; "
        "instance i: Site = 7, Disk = 2",
    ),
    "swapped sorts": (
        "sort A, B; def gap() = len(A) - len(B)",
        "sort A, B; import m;     A = B;     B = A; invariant I: m.gap() == 2; "
        "instance i: A = 1, B = 3",
    ),
    "swapped parameters": (
        "param a: int; param b: int; param c: int = a - b; def gap() = c",
        "param a: int = 1; param b: int = 5; import m;     a = b;     b = a; "
        "invariant I: m.gap() == 4",
    ),
    "size of an alias, a range and an enum": (
        "sort S; type Count = 0..len(S); def size() = len(S) + len(Count)",
        "sort N; type Alias = N; enum E = x, y; import m as a;     S = Alias; import m as b; "
        "    S = 1..len(N) + 1; import m as c;     S = E; "
        "invariant I: (a.size(), b.size(), c.size()) == (7, 9, 5); instance i: N = 3",
    ),
    "built-in that the importer shadows": (
        "def first(s: set[0..3]) = sorted(s)[0]",
        "import m; def sorted(s: set[0..3]) = [3]; invariant I: m.first({1, 2}) == 1",
    ),
    "variable with the name of a built-in": (
        "var last: seq[0..3, 2] = [1, 2]; param max: int = 3; def f() = max(last(last), max)",
        "import m; invariant I: m.f() == 3",
    ),
    "local and argument": (
        "param n: int; def f(k: 0..9) = sum(n for j in {k})",
        "param k: int = 2; param j: int = 3; import m;     n = k * j; invariant I: m.f(9) == 6",
    ),
    "local and sort": (
        "sort S; def f(T: 0..9) = T + len(S)",
        "sort T; import m;     S = T; invariant I: m.f(1) == 3; instance i: T = 2",
    ),
    "fields": (
        "param n: int = 1; record R(n: 0..3, f: 0..3); def f() = (R(n = n, f = 2) with f = 3).f",
        "import m; invariant I: m.f() == 3 and m.R(0, 1).n == 0",
    ),
    "field and local with the name of the module": (
        "var x: 0..3 = 1",
        "import m; record In(x: 0..3, y: 0..3); record Out(m: In); var o: Out = Out(In(2, 3)); "
        "invariant I: o.m.x == 2 and forall m in {o.m}. m.y == 3",
    ),
    "nested": (
        "param n: int = 1; import inner as m;     k = n + 1; def f() = m.f()",
        "param k: int = 7; param n: int = 4; import m; invariant I: m.f() == 5 and m.m.f() == 5",
    ),
    "unused definitions that need actions": (
        "var x: bool = true; def idle() = not enabled Go; def busy() = not idle(); "
        "def over() = at == Done; steps at;     action Go;         x := false",
        "import m; invariant I: m.x",
    ),
    "constants of a module in a process": (
        "sort S; param n: 0..3; param k: int = twice(); def twice() = 2 * n; assume twice() < 5; "
        "quorum Q(q) of S where len(q) >= need(); def need() = 1; var x: 0..9 = k",
        "sort S; type P = 1..2; process P;     import m;         n = self; "
        "invariant I: m.x[2] == 4 and len(m.Q) == 3; instance i: S = 2",
    ),
    "identities": (
        "sort S; param a: S; param b: S; def differ() = a != b",
        "sort S; param a: S; param c: S; import m;     b = c; invariant I: m.differ(); "
        "instance i: S = 2",
    ),
}


@pytest.mark.parametrize("case", TRUE_CLAIMS)
def test_a_module_keeps_its_meaning(tmp_path: Path, case: str) -> None:
    module, main = TRUE_CLAIMS[case]
    spec = write(tmp_path, m=module, main=main, inner="param k: int = 0; def f() = k")
    assert check(spec) == "holds"


CONSTANT = "param n: int = 1; def f() = n"
REFUSED = [
    ("def f() = y", "var y: bool = true; import m", "unknown name `y`"),
    ("def f() = g()", "def g() = 1; import m", "unknown definition `g`"),
    ("var x: T = 0", "type T = 0..1; import m", "unknown type `T`"),
    ("def f();     y := 1", "var y: 0..1 = 0; import m", "unknown variable `y`"),
    ("def f() = {y for y in 0..1} | {y}", "param y: int = 1; import m", "unknown name `y`"),
    ("quorum Q of S", "sort S; import m", "unknown sort `S`"),
    ("def f() = sent M", "message M; import m", "unknown message `M`"),
    ("def f() = in_flight", "import m", "unknown name `in_flight`"),
    ("def f() = self", "sort P; process P;     import m", "no `self`"),
    ("def f() = enabled(A)", "import m; action A;     pass; invariant I: m.f()", "its module"),
    ("sort S; def f(S: bool) = S", "sort S; import m", "hides the sort"),
    ("var x: 0..1 = 0; def f(x: bool) = x", "import m", "`x` hides the variable `x`"),
    (CONSTANT, "var n: 0..3 = 0; import m", "is constant"),
    (CONSTANT, "var x: 0..3 = 0; def g() = x; import m;     n = g()", "is constant"),
    (
        CONSTANT,
        "single process P;     var x: 0..3 = 0;     def g() = x;     import m;         n = g()",
        "is constant",
    ),
    (CONSTANT, "import m;     n = {1}", "`n` is of type `int`"),
    ("var x: 0..1 = 0; param n: int = x", "import m", "is constant"),
    (
        "param n: int; var x: 0..n = 0",
        "type P = 2..3; process P;     import m;         n = self",
        "must be constant",
    ),
    ("param a: int = b; param b: int = a", "import m", "depends on itself"),
    ("sort S; def f() = {x for x in S}", "var S: set[bool] = {}; import m", "not a type"),
    (
        "sort S; param a: S; param b: S",
        "sort S; param a: S; import m;     b = a",
        "`a` and `b` are distinct",
    ),
    (
        "var x: bool = true",
        "import m; record R(x: bool); invariant I: forall m: R. m.x",
        "ambiguous",
    ),
    (
        "var x: bool = true",
        "record R(x: bool); single process P;     import m;     var m: R = R(true); "
        "    action A;         m.x := false",
        "ambiguous",
    ),
]


@pytest.mark.parametrize(("module", "main", "message"), REFUSED)
def test_an_importer_captures_no_name(tmp_path: Path, module: str, main: str, message: str) -> None:
    with pytest.raises(SpecErrors) as why:
        spectrace.load(write(tmp_path, m=module, main=main))
    assert message in why.value.render()


@pytest.mark.parametrize(
    "main",
    [
        "import m;     n = 4",
        "param n: int = 4; import m",
        "def n = 4; import m",
        "import m;     top = 1",
        "import m;     k = 0",
        "sort S; import m;     n = len(S); instance i: S = 4",
        "type P = 2..4; process P;     import m;         n = self",
        "import outer;     more = 2",
    ],
)
def test_a_parameter_lies_in_its_range(tmp_path: Path, main: str) -> None:
    module = "param top: int = 3; param n: 1..top = 2; type Small = 1..2; param k: Small = 1"
    outer = "param more: int; import m;     n = more + 2"
    with pytest.raises(AssumptionFails, match="param"):
        spectrace.bind(write(tmp_path, m=module, outer=outer, main=main))


def test_reports_quote_a_shared_parameter_by_its_name(tmp_path: Path) -> None:
    module = "param n: int; var x: 0..n = 0"
    spec = write(tmp_path, m=module, main="param n: int = 2; import m")
    assert "m.x: 0..n" in str(spectrace.show(spec))


def test_a_range_may_depend_on_a_size(tmp_path: Path) -> None:
    spec = write(tmp_path, main="sort S; param f: 0..len(S) - 1 = 2; instance i: S = 3")
    assert spectrace.bind(spec).sizes["f"] == 2
    with pytest.raises(BindError, match=r"f must lie in 0\.\.1"):
        spectrace.bind(spec, sizes={"S": 2})


def test_defaults_are_evaluated_after_all_that_they_need(tmp_path: Path) -> None:
    main = (
        "sort S; param high: low..9 = low + pairs(); param low: 0..high = 1; "
        "def pairs() = len({(a, b) for a in S for b in S}); instance i: S = low + 1"
    )
    assert spectrace.bind(write(tmp_path, main=main)).sizes == {"S": 2, "low": 1, "high": 5}


def test_a_scenario_names_imported_variables_and_choices(tmp_path: Path) -> None:
    module = "var x: 0..3 = 0; def pick();     choose v in 1..3;     x := v"
    spec = write(tmp_path, m=module, main="param v: int = 0; import m; action A;     m.pick()")
    assert spectrace.scenario(spec, "A, choosing v = 2\nexpect m.x == 2").verdict == "possible"
    assert spectrace.scenario(spec, "A, choosing v = 2\nexpect m.x == 3").verdict == "impossible"


def test_a_scenario_names_an_imported_variable_that_a_restart_chooses(tmp_path: Path) -> None:
    main = "single process P;     import m; instance i: fault crash(P) <= 1"
    spec = write(tmp_path, m="var x: bool in bool", main=main)
    steps = "P crashes and restarts, choosing m.x = true\nexpect "
    assert spectrace.scenario(spec, steps + "m.x").verdict == "possible"
    assert spectrace.scenario(spec, steps + "not m.x").verdict == "impossible"


def test_a_lemma_file_cannot_redirect_steps(tmp_path: Path) -> None:
    spec = write(tmp_path, main="steps at;     action A;         pass;     action B;         pass")
    spec.with_suffix(".lemmas").write_text("action A\n    let B = A\n")
    with pytest.raises(SpecErrors, match="`B` hides"):
        spectrace.load(spec.with_suffix(".lemmas"))


@pytest.mark.parametrize("file", ["main", "m"])
def test_renaming_keeps_a_shared_parameter(tmp_path: Path, file: str) -> None:
    main = "param n: int = 3; single process P;     import m; invariant I: m.f() == 3"
    spec = write(tmp_path, m=CONSTANT, main=main)
    specs = Specs()
    specs.document(str(spec))
    document = specs.document(str(tmp_path / f"{file}.spec"))
    for path, edits in rename(specs, document, document.names[2][0], "other").items():
        Path(path).write_text(apply_edits(Path(path).read_text(), edits))
    assert "param other" in (tmp_path / f"{file}.spec").read_text()
    assert check(spec) == "holds"


# ── abstract specs ──

COUNTER = "var x: 0..5 = 0; action Up;     require x < 5;     x += 1; "
BELOW_TOP = "var x: 0..top = 0; action Up;     require x < top;     x += 1"


@pytest.mark.parametrize("base", [1, 2])
@pytest.mark.parametrize(
    "default",
    [
        "base + 3",
        "more(base)",
        "len(S) + base",
        "middle + 1",
        "later()",
        "len({s for s in S}) + base",
    ],
)
def test_defaults_are_evaluated_in_the_abstract_spec(
    tmp_path: Path, default: str, base: int
) -> None:
    abstract = (
        f"sort S; param base: int = 0; param top: 0..base + 3 = {default}; "
        f"param middle: int = base + 2; def more(k: int) = k + 3; "
        f"def later() = middle + 1; {BELOW_TOP}"
    )
    main = (
        f"sort S, T; param base: int = 9; def more(k: int) = 0; {COUNTER}"
        f"refines abstract;     S = T;     base = {base}; instance i: S = 1, T = 3"
    )
    assert (check(write(tmp_path, abstract=abstract, main=main)) == "holds") == (base == 2)


def test_a_mapping_binds_names_that_the_abstract_spec_declares(tmp_path: Path) -> None:
    abstract = f"sort S; enum E = k, j; param top: int = 5; {BELOW_TOP}"
    mapping = "    S = T;     x = sum(1 for k in 1..x) + len(S) - 2"
    main = f"sort T; {COUNTER}refines abstract; {mapping}; instance i: T = 2"
    assert check(write(tmp_path, abstract=abstract, main=main)) == "holds"


def test_an_abstract_member_captures_no_variable(tmp_path: Path) -> None:
    abstract = "enum Way = up, down, now; var way: Way = now"
    main = "enum Way = up, down; var now: Way = up; refines abstract;     way = now"
    with pytest.raises(SpecErrors, match="`now` is a value of this spec"):
        spectrace.load(write(tmp_path, abstract=abstract, main=main))


# ── settings ──


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", ["faults", "symmetry", "deadlocks", "spec"])
def test_a_saved_search_keeps_parameters_and_settings_apart(tmp_path: Path, name: str) -> None:
    spec = write(tmp_path, main=f"param {name}: int = 0; {COUNTER}terminal: x > {name}")
    folder = tmp_path / "saved"
    spectrace.check(spec, save=folder, max_depth=2)
    with pytest.raises(CheckpointError, match=f"{name} = 0"):
        spectrace.check(spec, sizes={name: 1}, resume=folder)
    # as an earlier release saved it
    data = json.loads((folder / "checkpoint.json").read_text())
    data["about"] = {key: value for key, value in data["about"].items() if key[0] != "-"}
    data["checksum"] = checksum_of_json(data)
    (folder / "checkpoint.json").write_text(json.dumps(data))
    assert spectrace.check(spec, resume=folder).distinct_states == 6


TRANSFERS = (
    "sort N; record Note(record: bool); record Blank(); type Memo = Note or Blank; "
    "message Pay(to: N, from: N, id: 0..1, message: Memo); process N; "
    "    var paid: bool = false;     var wrong: bool = false;     var memo: Memo = Blank(); "
    "    action Go(a: N);         require a != self and not paid;         paid := true; "
    "        send Pay(a, a, 1, Note(true)) to self;     on Pay(x, y, _, m) from z; "
    "        wrong := z != self or x == self;         memo := m; "
    "invariant I: forall n: N. not wrong[n] and not enabled Pay(n, n, _, _, _); "
    "reachable Received: exists n: N. enabled Pay(n, _, _, _, _); terminal: true; "
    "scenario Own;     N1: Go(N2);     N1 receives Pay(N2, N2, _, _) from N1; instance i: N = 2"
)


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("network", ["set", "bag", "fifo"])
def test_the_fields_of_a_message_are_not_its_address(tmp_path: Path, network: str) -> None:
    spec = write(tmp_path, main=f"network {network}; {TRANSFERS}")
    result = spectrace.check(spec, symmetry=False)
    assert (result.verdict, result.distinct_states) == ("holds", 9)
    spectrace.run(spec, duration=2.0, record=tmp_path / "run.ndjson")
    assert '"received"' in (tmp_path / "run.ndjson").read_text()
    assert spectrace.validate(spec, tmp_path / "run.ndjson").verdict == "accept"


@pytest.mark.parametrize("name", ["fault", "volatile", "durable", "expect", "bound"])
def test_an_instance_sets_a_parameter_with_the_name_of_an_item(tmp_path: Path, name: str) -> None:
    spec = write(tmp_path, main=f"param {name}: int; instance i: {name} = 2 expect holds")
    assert spectrace.bind(spec).sizes == {name: 2}


@pytest.mark.slow
def test_a_sweep_does_not_take_a_parameter_for_its_seed(tmp_path: Path) -> None:
    spec = write(tmp_path, main=f"param seed: int; {BELOW_TOP.replace('top', 'seed')}")
    run = {"spec": str(spec), "sizes": {"seed": [2, 6]}, "engine": "python", "deadlock": False}
    lines = str(spectrace.sweep({"run": [run], "measure": ["states"]})).splitlines()
    rows = [line.split() for line in lines if "holds" in line]
    assert [(row[0], row[-1]) for row in rows] == [("2", "3"), ("6", "7")]
