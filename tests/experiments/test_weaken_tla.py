"""`weaken` for TLA+ and PlusCal: each outcome is that of the text with the same change."""

import random
import re
from pathlib import Path

import pytest
from called import Command

import spectrace
from spectrace.core.checking.tla.search import ModelSearch
from spectrace.core.engines.python import tla as reference
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.tla.semantics.symmetry import Canonicalizer

TANK = r"""VARIABLES level, filled
Room == level < 2
Fill == /\ Room
        /\ level' = level + 1
        /\ filled' = TRUE
Drain == /\ level = 2
         /\ level' = 0
         /\ UNCHANGED filled
Spec == level = 0 /\ filled = FALSE /\ [][Fill \/ Drain]_<<level, filled>> /\ WF_level(Fill)
Typed == level \in 0..2
NoSpill == Room \/ level = 2
Trivial == filled \in BOOLEAN
Fills == <>(level = 2)
"""
ALGORITHM = """(* --algorithm Gate {
variables inside = 0, visits = 0;
process (guest \\in 1..2) {
  enter: await inside < 1;
         inside := inside + 1;
  leave: assert inside = 1;
         visits := visits + 1;
         inside := inside - 1;
} } *)
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def write(body: str, config: str = "", name: str = "M") -> str:
    """The body begins in line 3."""
    Path(f"{name}.tla").write_text(f"---- MODULE {name} ----\nEXTENDS Integers, TLC\n{body}====\n")
    Path(f"{name}.cfg").write_text(f"SPECIFICATION Spec {config}")
    return f"{name}.tla"


def summarise(result) -> dict[str, object]:
    return {x["change"]: x["by"] or x["verdict"] for x in result.data()["all_changes"]}


def test_every_property_gets_its_credit_and_keeps_its_definitions() -> None:
    result = spectrace.weaken(write(TANK, "INVARIANT Typed NoSpill Trivial"), max_states=20)
    assert summarise(result)["`level < 2` with <="] == ["Typed", "NoSpill", "deadlock"]
    assert summarise(result)["`level = 2` with >="] == "same"
    assert result.idle_properties == ["Trivial"] and "noticed no change: Trivial" in str(result)
    assert "M.tla:7  Fill: filled unchanged" in str(result)
    assert "new after 1 step: Fill" in str(result)


def test_an_infinite_mutant_is_undecided(cli: Command) -> None:
    module = write(TANK, "INVARIANT Trivial")
    outcome = cli("weaken", module, "--kinds", "require", "--max-states", "20", "--strict")
    assert outcome.code == 20 and "Fill: without `Room`" in outcome.out
    assert outcome.out.endswith("\\* not_checked: states [limit]\n")


@pytest.mark.slow
def test_the_fairness_of_an_instantiated_module_changes_too() -> None:
    write(TANK, name="Tank")
    module = write("VARIABLES a, b\nINSTANCE Tank WITH level <- a, filled <- b\n", "PROPERTY Fills")
    result = spectrace.weaken(module, kinds=["assignment", "reversal"], deadlock=False)
    assert summarise(result)["a unchanged by `level' = level + 1`"] == ["Fills"]
    assert summarise(result)["`Room` negated"] == ["Fills"]
    assert {trial.change.file for trial in result.trials} == {"Tank.tla"}


@pytest.mark.parametrize("is_translated", [False, True])
def test_pluscal_is_changed_at_the_lines_of_the_algorithm(is_translated: bool) -> None:
    module = write(ALGORITHM)
    if is_translated:
        translation = OpenModel(TlaOptions(Path(module))).model.algorithms[0].text
        write(f"{ALGORITHM}\\* BEGIN TRANSLATION\n{translation}\\* END TRANSLATION\n")
    result = spectrace.weaken(module)
    assert {trial.change.edit.span.line for trial in result.trials} == {6, 7, 9, 10}
    assert summarise(result)["without `inside < 1`"] == ["spec fault"]
    assert [trial.change.edit.text for trial in result.unnoticed] == [
        "visits unchanged by `visits := visits + 1`"
    ]


def test_a_comparison_after_an_assignment_is_a_guard() -> None:
    algorithm = ALGORITHM.replace("await inside < 1;", "skip;")
    module = write(algorithm.replace("inside + 1;", "inside + 1; await inside = 1;"))
    changes = summarise(spectrace.weaken(module, kinds=["require", "assignment"]))
    assert changes["without `inside = 1`"] == ["spec fault"]
    assert "inside unchanged by `inside = 1`" not in changes


def test_an_assertion_hides_no_property() -> None:
    algorithm = ALGORITHM.replace("inside < 1;", "inside < 1; assert inside = 0;")
    module = write(algorithm + "Alone == inside < 2\n", "INVARIANT Alone")
    result = spectrace.weaken(module, kinds=["require"])
    assert summarise(result) == {"without `inside < 1`": ["spec fault", "Alone"]}


def test_two_conditions_in_one_line_of_pluscal_are_told_apart() -> None:
    algorithm = ALGORITHM.replace("visits = 0", "visits = 0, f = <<0, 0>>")
    module = write(algorithm.replace("inside < 1", r"f[self] < 1 /\ inside <= f[self]"))
    changes = summarise(spectrace.weaken(module, kinds=["require"]))
    assert {"without `f[self] < 1`", "without `inside <= f[self]`"} <= changes.keys()


@pytest.mark.parametrize(
    ("config", "keywords", "message"),
    [
        ("INVARIANT Room", {}, r"does not hold \(Room\)"),
        ("", {"max_states": 2}, "more than 2 states"),
        ("", {"all_instances": True}, "does not work for TLA"),
    ],
)
def test_refusals(config: str, keywords: dict, message: str) -> None:
    with pytest.raises(spectrace.UsageError, match=message):
        spectrace.weaken(write(TANK, config), **keywords)


def test_a_run_without_any_change_says_so() -> None:
    result = spectrace.weaken(write(TANK, "INVARIANT Typed"), kinds=["quorum"], strict=True)
    assert (result.exit, result.idle_properties) == (20, [])


def test_an_interrupt_keeps_the_outcomes() -> None:
    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    result = spectrace.weaken(write(TANK, "INVARIANT Typed"), max_states=20, progress=interrupt)
    assert (result.exit, len(result.trials)) == (130, 1)


# ── random models ──

GUARDS = ["x < 2", "x >= f[p]", "f[p] = 0", "x # 1", r"\A q \in P : (f[q] <= x /\ x < 3)"]
VALUES = ["(x + 1) % 3", "f[p]", "0", "IF x > 0 THEN 1 ELSE 2"]
CLAIMS = {
    "Low": "x < 2",
    "Below": r"\A p \in P : f[p] <= x",
    "Able": r"x = 0 => \E p \in P : ENABLED A0(p)",
    "Grows": "[][x' >= x]_x",
    "Moves": "<>(x > 0)",
}


def draw_model(draw: random.Random) -> tuple[str, str]:
    """A module, and its configuration without properties."""
    lines = ["CONSTANT P", "VARIABLES x, f"]
    for n in range(2):
        conjuncts = [*draw.sample(GUARDS, 2 - n), f"x' = {draw.choice(VALUES[: 1 + 3 * n])}"]
        conjuncts.append(draw.choice(["UNCHANGED f", "f' = [f EXCEPT ![p] = x]"]))
        lines += [f"A{n}(p) ==", *(f"  /\\ {conjunct}" for conjunct in conjuncts)]
    lines += [
        r"Next == \E p \in P : A0(p) \/ A1(p)",
        r"Spec == x = 0 /\ f = [p \in P |-> 0] /\ [][Next]_<<x, f>> /\ WF_x(Next)",
        r"Swaps == Permutations(P)  Shown == <<f, x + 1>>  Small == \E p \in P : f[p] = 0",
        *(f"{name} == {formula}" for name, formula in CLAIMS.items()),
    ]
    extras = draw.sample(["", "", "SYMMETRY Swaps", "VIEW Shown", "CONSTRAINT Small"], 2)
    config = f"CONSTANT P = {{a, b}} CHECK_DEADLOCK FALSE {' '.join(extras)} "
    return "\n".join(lines) + "\n", config


def change_text(body: str, edit) -> str:
    """Makes the change by its place and description alone."""
    lines = body.split("\n")
    line = lines[edit.span.line - 3]
    start, end = edit.span.column - 1, edit.span.end_column - 1
    old = line[start:end]
    new = {
        "require": "TRUE",
        "condition": "TRUE",
        "reversal": edit.text.endswith("negated") and f"~({old})",
        "assignment": f"UNCHANGED {old[0]}",
    }.get(edit.kind) or re.sub("[<>=]+", edit.text.split()[-1], old)
    lines[edit.span.line - 3] = line[:start] + new + line[end:]
    return "\n".join(lines)


def name_claim(name: str) -> str:
    return f"{'PROPERTY' if CLAIMS[name][0] in '[<' else 'INVARIANT'} {name} "


def find_false(body: str, config: str, claims) -> set[str]:
    def fails(name: str) -> bool:
        module = write(body, config + name_claim(name))
        return spectrace.check(module, engine="python", audit=False).verdict != "holds"

    return set(filter(fails, claims))


def list_graph(body: str, config: str) -> tuple[set, set]:
    evaluator = OpenModel(TlaOptions(Path(write(body, config)))).evaluator
    found = reference.search(evaluator, reference.TlaSearchOptions(keep_graph=True))
    keys = list(map(Canonicalizer(evaluator).key, found.states))
    edges = {(keys[i], keys[j]) for i, row in enumerate(found.edges) for j, _ in row if i != j}
    return set(keys), edges


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(28))
def test_outcomes_agree_with_changed_texts(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    if seed % 2:  # machine code, although the models are small
        monkeypatch.setattr(ModelSearch, "_may_try_reference", lambda _: False)
    body, config = draw_model(random.Random(seed))
    claims = sorted(CLAIMS.keys() - find_false(body, config, CLAIMS))
    states, edges = list_graph(body, config)
    result = spectrace.weaken(write(body, config + "".join(map(name_claim, claims))))
    assert len(result.trials) >= 8
    for trial in result.trials:
        changed = change_text(body, trial.change.edit)
        assert set(trial.by) == find_false(changed, config, claims), changed
        if not trial.by:
            new_states, new_edges = list_graph(changed, config)
            is_same = (new_states, new_edges) == (states, edges)
            assert trial.verdict == ("same" if is_same else "unnoticed"), changed
            assert trial.more == bool(new_states - states) == bool(trial.steps), changed
            assert trial.less == bool(states - new_states), changed
            assert trial.has_new_steps == bool(new_edges - edges), changed
