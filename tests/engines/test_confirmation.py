"""No failure is shown that the reference interpreter does not confirm.

The machine code is compiled from a changed text, which has a failure that the real one lacks.
"""

from dataclasses import replace

import pytest

import spectrace
from spectrace.core.engines.native import compilation, refinement
from spectrace.core.engines.native.liveness import abstract_fairness, properties
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions

pytestmark = pytest.mark.verdict
GRID = """protocol grid
var x: 0..40 = 0
var y: 0..40 = 0
action Right
    require x < 30
    x += 1
action Up
    require y < 30
    y += 1
invariant Near: x + y <= 60 and x != 35
step Rises: x' >= x
terminal: x + y == 60
instance i:
    bound y < 35
"""

TLA_GRID = r"""---- MODULE Grid ----
EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\ y = 0
Right == x < 30 /\ x' = x + 1 /\ y' = y
Up == y < 40 /\ y' = y + 1 /\ x' = x
Next == Right \/ Up
Near == x + y <= 61 /\ y < 33
Rises == [][x' >= x]_x
Low == y <= 30
====
"""
TLA_CONFIG = "INIT Init NEXT Next INVARIANT Near PROPERTY Rises CONSTRAINT Low"


def check_with_threads(path, monkeypatch, **options):
    monkeypatch.setattr("spectrace.core.engines.native.searching.search.PARALLEL_LEVEL", 4)
    return spectrace.check(path, threads=3, **options)


def check_resumed(path, _, **options):
    saved = path.parent / "saved"
    spectrace.check(path, max_depth=3, save=saved, **options)
    return spectrace.check(path, resume=saved, **options)


def check_on_disk(path, monkeypatch, **options):
    search = "spectrace.core.engines.native.searching.search.MemorySearch"
    monkeypatch.setattr(f"{search}._halt_reason", lambda self: "memory" if self._ends else None)
    monkeypatch.setattr(f"{search}._last_level", 0)
    return spectrace.check(path, disk=path.parent / "disk", **options)


MODES = {
    "check": lambda path, _, **options: spectrace.check(path, audit=False, **options),
    "threads": check_with_threads,
    "resumed": check_resumed,
    "disk": check_on_disk,
    "simulate": lambda path, *_, **__: spectrace.simulate(path, depth=100, seed=1),
    "swarm": lambda path, *_, **__: spectrace.simulate(path, swarm=True, traces=50, seed=1),
}


@pytest.fixture
def miscompile(tmp_path, monkeypatch):
    """Writes a spec, and makes the engine compile it with one replacement."""

    def install(right, wrong, text=GRID):
        assert right in text
        (tmp_path / "wrong").mkdir()
        (tmp_path / "wrong" / "grid.spec").write_text(text.replace(right, wrong))
        (tmp_path / "grid.spec").write_text(text)
        program = compilation.lower(spectrace.bind(tmp_path / "wrong" / "grid.spec"), True)
        monkeypatch.setattr(
            compilation, "lower", lambda instance, _: replace(program, instance=instance)
        )
        monkeypatch.setattr(compilation.program_cache, "get_cache_key", lambda _: None)
        return tmp_path / "grid.spec"

    return install


@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(
    ("right", "wrong", "finding"),
    [
        ("x + y <= 60", "x + y <= 20", "Near is not false"),
        ("x + y <= 60", "x // (20 - x) <= 60", "there is no error"),
        ("x' >= x", "x' >= x and x < 20", "no step violates Rises"),
        ("x += 1", "x += 1 + 0 * (1 // (20 - x))", "there is no error"),
        ("x + y == 60", "x + y == 59", "there is no deadlock"),
        ("x += 1", "x := 35 if x == 20 else x + 1", "no action takes step"),
        ("x: 0..40 = 0", "x: 0..40 = 35", "does not start in"),
    ],
)
def test_a_false_failure(miscompile, monkeypatch, mode, right, wrong, finding):
    with pytest.raises(spectrace.AuditError, match=finding) as refusal:
        MODES[mode](miscompile(right, wrong), monkeypatch)
    assert refusal.value.exit == 71


def test_a_failure_beyond_the_bound(miscompile):
    spec = miscompile(
        "y < 5", "y < 50", GRID.replace("y < 35", "y < 5").replace("x != 35", "y < 9")
    )
    with pytest.raises(spectrace.AuditError, match="the bound cuts") as refusal:
        spectrace.check(spec)
    assert refusal.value.reproducer.startswith("spectrace check")


def test_a_false_error_in_an_initial_value(miscompile):
    text = GRID.replace("x: 0..40 = 0", "x: 0..40 in 0..1").replace("y: 0..40 = 0", "y: 0..40 = x")
    with pytest.raises(spectrace.AuditError, match="no initial value has the error"):
        spectrace.check(miscompile("y: 0..40 = x", "y: 0..40 = 1 // x", text))


@pytest.mark.parametrize("goal", ["x == 2", "x == 30 and y > 10"])
def test_a_goal_that_is_reached_after_all(miscompile, goal):
    text = GRID.replace("terminal", f"reachable Goal: {goal}\nterminal")
    spec = miscompile(f"Goal: {goal}", "Goal: x == 31", text)
    assert spectrace.check(spec, audit=False).verdict == "violated"
    with pytest.raises(spectrace.AuditError, match="Goal is reached"):
        spectrace.check(spec)


def test_an_unreached_goal_is_audited(tmp_path):
    (tmp_path / "grid.spec").write_text(GRID.replace("terminal", "reachable Far: x > 30\nterminal"))
    result = spectrace.check(tmp_path / "grid.spec")
    assert (result.verdict, result.property, result.audit.rechecked) == ("violated", "Far", 961)


def test_a_state_that_can_recover(tmp_path, monkeypatch):
    (tmp_path / "grid.spec").write_text(
        GRID.replace("terminal", "recoverable End: x > 5\nterminal")
    )
    checker = properties.LivenessChecker
    monkeypatch.setattr(checker, "counterexample", lambda self, _: self.exploration.trace(3))
    with pytest.raises(spectrace.AuditError, match="End can be recovered"):
        spectrace.check(tmp_path / "grid.spec")


@pytest.fixture
def refining(tmp_path):
    text = """protocol {}
var on: bool = false
fair action Switch
    require not on
    on := true
terminal: true
{}
instance i:
"""
    (tmp_path / "light.spec").write_text(text.format("light", ""))
    (tmp_path / "lamp.spec").write_text(text.format("lamp", "refines light"))
    assert spectrace.check(tmp_path / "lamp.spec").verdict == "holds"
    return tmp_path / "lamp.spec"


@pytest.mark.parametrize(
    ("is_initial", "finding"), [(True, "allows"), (False, "no step violates light")]
)
def test_a_false_violation_of_a_refinement(refining, monkeypatch, is_initial, finding):
    monkeypatch.setattr(refinement.RefinementChecker, "_not_initial", lambda *_: [is_initial])
    monkeypatch.setattr(refinement.RefinementChecker, "_first_violation", lambda *_: 0)
    with pytest.raises(spectrace.AuditError, match=finding):
        spectrace.check(refining)


@pytest.mark.parametrize(("steps", "finding"), [(0, "is not fair"), (1, "light allows")])
def test_a_false_violation_of_abstract_fairness(refining, monkeypatch, steps, finding):
    def stutter(self):
        return replace(self.edges.exploration.trace(steps), loop=steps)

    monkeypatch.setattr(abstract_fairness.AbstractFairnessChecker, "counterexample", stutter)
    with pytest.raises(spectrace.AuditError, match=finding):
        spectrace.check(refining)


@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("mode", MODES)
@pytest.mark.parametrize(
    ("right", "wrong", "finding"),
    [
        ("x + y <= 61", "x + y <= 20", "nothing is wrong"),
        ("x + y <= 61", r"x \div (20 - x) <= 61", "nothing is wrong"),
        ("x' >= x", r"x' >= x /\ x < 20", "nothing is wrong"),
        ("y < 40", "y < 20", "nothing is wrong"),
        ("x' = x + 1", "x' = (IF x = 20 THEN 70 ELSE x + 1)", "no action takes"),
        ("y <= 30", "y <= 50", "a constraint excludes"),
    ],
)
def test_a_false_failure_in_tla(tmp_path, monkeypatch, mode, right, wrong, finding):
    texts = {"right": TLA_GRID, "wrong": TLA_GRID.replace(right, wrong)}
    for name, text in texts.items():
        (tmp_path / name).mkdir()
        (tmp_path / name / "Grid.tla").write_text(text)
        (tmp_path / name / "Grid.cfg").write_text(TLA_CONFIG)
    opened = OpenModel(TlaOptions(tmp_path / "wrong" / "Grid.tla"))
    start = Machine.__init__

    def start_wrongly(self, _model, _evaluator, *others):
        start(self, opened.model, opened.evaluator, *others)

    monkeypatch.setattr(Machine, "__init__", start_wrongly)
    if mode == "simulate":  # the reference takes the last step itself, and finds a harmless one
        finding = "nothing is wrong"
    with pytest.raises(spectrace.AuditError, match=finding):
        MODES[mode](tmp_path / "right" / "Grid.tla", monkeypatch, engine="compiled")
