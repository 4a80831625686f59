"""Each way to link two keys is refused by its own rule, which the reason shows."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

import spectrace
from spectrace.core.interface.spec import TRUE, Model, ir
from spectrace.logs.spec.keys.dependence import Classifier, CouplingError, Scope, SharedStateError

from .keyed_specs import DECLARATIONS, JOBS, load

ACTION = "action A(k: Key, w: Worker)\n    n[k] := 1\n    marked += {k}\n"
MANY = "depends on more than one Key"


@pytest.mark.parametrize(
    ("addition", "why"),
    [
        ("    require k in {j for j in Key if j != k}", "relates one Key to another"),
        ("    let is_any = (exists j in marked. true)", "relates one Key to the others"),
        ("    require (exists l in leases. (l.worker, k) == (w, k))", "relates one Key to the others"),
        ("    require (exists l in leases. 2 // n[k] > 1 and l.key == k)", "to the others"),
        ("    require (exists l in leases. l.key == l.key)", "to the others"),
        ("    require len(marked) < 2", f"`len(marked)` {MANY}"),
        ("    marked := {k} if marked == {} else marked", MANY),
        ("action B\n    let is_clear = marked == {}", f"`marked == {{}}` {MANY}"),
        ("action B(p: Pair)\n    pass", "takes more than one Key"),
        ("invariant P: exists w: Worker. seen[w] == {}", MANY),
        ("invariant P: forall w: Worker. seen[w] != {}", MANY),
        ("invariant P: exists k: Key. n[k] == 0", "asks for some Key, not for each"),
        ("invariant P: {l.worker for l in leases} == {}", f"for l in leases}}` {MANY}"),
        ("def is_own(own: Lease) = exists l in leases. l.worker == own.worker\n"
         "invariant P: forall k: Key, w: Worker. is_own(Lease(k, w))", "to the others"),
        ("invariant P: sum(n[k] for k in Key) < 2", f"for k in Key)` {MANY}"),
        ("invariant P: {seen[w] for w in Worker} == {}", f"for w in Worker}}` {MANY}"),
        ("def all_clear() = {w: seen[w] == {} for w in Worker}\n"
         "invariant P: forall w: Worker. all_clear()[w]", f"for w in Worker}}` {MANY}"),
        ("def both(a: bool, b: bool) = a == b\ninvariant P: both(marked == {}, true)",
         f"`both(marked == {{}}, true)` {MANY}"),
        ("def both(a: bool, b: bool) = a == b\ninvariant P: both(marked != {}, true)",
         f"`both(marked != {{}}, true)` {MANY}"),
        ("def is_clear(i: 0..2): bool = marked == {} if i == 0 else not is_clear(i - 1)\n"
         "invariant P: is_clear(1)", MANY),
        ("def few(s: set[Key, 1]) = s\ninvariant P: few(marked) == marked", f"`marked` {MANY}"),
        ("def small(m: map Key -> 0..1, k: Key) = m[k]\n"
         "invariant P: forall k: Key. small(n, k) < 2", f"`n` {MANY}"),
        ("invariant P: forall k: Key. n[k] == 0 or sent Note(_)", "does not say which Key"),
        ("def rows() = {p: 0 for p in Pair}\ninvariant P: rows() == rows()", f"Pair}}` {MANY}"),
        ("param most: int = len(Key)", "`most` depends on the size of Key"),
        ("param most: int = 1\ninstance sized: Key = 1, Worker = 2, most = len(Key)",
         "`most` depends on the size of Key"),
    ],
)  # fmt: skip
def test_a_link_is_refused(addition: str, why: str, tmp_path: Path) -> None:
    text = f"{DECLARATIONS}{ACTION}{addition}\ninstance one: Key = 1, Worker = 2\n"
    model = load(tmp_path, text)
    with pytest.raises(SharedStateError, match=re.escape(why)):
        spectrace.watch(model, per="Key")


def test_a_byzantine_key_could_forge_the_messages_of_others(tmp_path: Path) -> None:
    text = JOBS.replace("Worker = 2", "Worker = 2, fault byzantine(Job) <= 1")
    with pytest.raises(SharedStateError, match=r"byzantine\(Job\) affects all keys"):
        spectrace.watch(load(tmp_path, text), "small", per="Job")


@pytest.mark.parametrize("fault", ["loss", "duplication"])
def test_a_fault_of_one_message_links_no_keys(fault: str, tmp_path: Path) -> None:
    text = JOBS.replace("Worker = 2", f"Worker = 2, fault {fault} <= 1")
    assert spectrace.watch(load(tmp_path, text), "small", per="Job").verdict == "accept"


@pytest.fixture
def model(tmp_path: Path) -> Model:
    return load(tmp_path, f"{DECLARATIONS}{ACTION}instance one: Key = 1, Worker = 2\n")


def test_only_a_map_is_a_map_of_keys(model: Model) -> None:
    classifier = Classifier(model, "Key")
    maps = [x for x, v in model.vars.items() if classifier.is_map_of_keys(v.type)]
    assert maps == ["n"]


def test_a_fold_over_all_keys_links_them_even_if_it_gives_a_key(model: Model) -> None:
    marked = ir.Read(model.vars["marked"].type, "marked")
    key = ir.Local(marked.type.elem, "k")
    least = ir.Fold(key.type, "min", key.name, marked, TRUE, key)
    with pytest.raises(CouplingError, match=MANY):
        Classifier(model, "Key").classify(least, Scope())


def test_a_condition_about_all_keys_cannot_be_named(model: Model) -> None:
    marked = ir.Read(model.vars["marked"].type, "marked")
    is_same = ir.Apply(TRUE.type, "eq", (marked, marked))
    named = ir.Let(TRUE.type, "is_same", is_same, ir.Local(TRUE.type, "is_same"))
    with pytest.raises(CouplingError, match=MANY):
        Classifier(model, "Key").classify(named, Scope())
