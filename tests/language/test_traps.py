"""Texts that could be read as something else than they mean, and would then pass."""

import pytest

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.spec.language.load import load_model

pytestmark = pytest.mark.verdict

WAITING = """protocol waiting
message Done
single process Client
    steps job
        action Submit
            pass
        on Done
            pass
single process Server
    action Answer
        require false
        send Done
terminal: job == Done
instance one:
"""
TABLE = """protocol table
sort Worker
type Slot = 0..2
var lease: map Worker -> Slot? = {w: none for w in Worker}
var used: map Slot -> bool = {i: false for i in Slot}
var pairs: map (Worker, Slot) -> bool = {(w, i): false for w in Worker for i in Slot}
var owner: Worker? = none
var low: -1..1 = 0
invariant Known: forall w: Worker, i: 1..2, j: 0..3. TEST
"""


def load_text(text):
    return load_model(Source("t.spec", text))


def test_done_is_the_end_beside_a_step_of_that_name(tmp_path):
    path = tmp_path / "waiting.spec"
    path.write_text(WAITING)
    assert spectrace.check(path, engine="python").verdict == "deadlock"


def test_done_is_the_end_for_the_solver_too():
    assert spectrace.prove(WAITING, method="bmc", audit=False).verdict == "deadlock"


@pytest.mark.parametrize(
    ("steps", "labels"),
    [
        ("A A A_2", "A A_3 A_2 Done"),
        ("Done Done_2", "Done_3 Done_2 Done"),
    ],
)
def test_a_generated_label_is_not_the_name_of_a_step(steps, labels):
    handlers = "".join(f"        on {name}\n            pass\n" for name in steps.split())
    messages = "".join(f"message {name}\n" for name in set(steps.split()))
    model = load_text(f"protocol p\n{messages}single process P\n    steps job\n{handlers}")
    assert model.vars["job"].type.members == tuple(labels.split())


@pytest.mark.parametrize(
    ("test", "hint"),
    [
        ("w in lease", "`lease[w] != none`"),
        ("w not in lease", "`lease[w] == none`"),
        ("w in keys(lease)", "`lease[w] != none`"),
        ("{w} subset keys(lease)", "forall k in {w}. lease[k] != none"),
        ("i in keys(used)", "`dict[Slot, bool]`"),
        ("(w, i) in keys(pairs)", "`dict[(Worker, Slot), bool]`"),
        ("forall v in lease. v == w", "also those whose value is none"),
        ("owner in keys(lease)", "compare the map's value"),
    ],
)
def test_a_map_is_no_dictionary(test, hint):
    with pytest.raises(SpecErrors) as raised:
        load_text(TABLE.replace("TEST", test))
    (error,) = raised.value.diagnostics
    assert hint in error.hint


@pytest.mark.parametrize(
    "test",
    [
        "j in keys(used)",
        "(w, j) in keys(pairs)",
        "low in keys(used)",
        "{j} subset keys(used)",
        "{w} | keys(lease) != {}",
    ],
)
def test_a_value_that_may_be_no_key_can_be_tested(test):
    assert load_text(TABLE.replace("TEST", test)).properties
