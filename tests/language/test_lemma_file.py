"""Lemma files add claims and ghosts to a spec, and nothing else."""

from __future__ import annotations

from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import SpecErrors, UsageError

SPEC = """protocol tickets
sort Node
param limit: int
type Number = 0..limit
message Ticket(number: Number)

process Node
    var last: Number = 0
    var seen: Number = 0

    action Draw(n: Number)
        require n > last
        last := n
        send Ticket(n)

    on Ticket(n)
        seen := max(seen, n)

invariant Drawn: forall a: Node. seen[a] == 0 or exists b: Node. seen[a] <= last[b]
terminal: true
instance two: Node = 2, limit = 2
"""
LEMMAS = """ghost owner: map Number -> Node? = {n: none for n in Number}

process Node
    ghost highest: Number = 0

    action Draw(n: Number)
        owner[n] := self

    def after_step()
        highest := last

lemma Owned: forall n: Number. sent Ticket(n) implies owner[n] != none
lemma Below: forall n: Number, a: Node. owner[n] == a implies n <= highest[a]
lemma Current: forall a: Node. highest[a] == last[a]
"""


def write(folder: Path, lemmas: str | None, spec: str = SPEC) -> Path:
    path = folder / "tickets.spec"
    path.write_text(spec)
    if lemmas is not None:
        path.with_suffix(".lemmas").write_text(lemmas)
    return path


@pytest.mark.slow
def test_a_proof_uses_the_lemma_file_and_says_so(tmp_path):
    result = spectrace.prove(write(tmp_path, LEMMAS), unbounded=True, jobs=1, audit=False)
    assert result.verdict == "holds"
    assert result.data()["lemmas"] == ["Owned", "Below", "Current"]
    assert result.data()["lemma_file"] == str(tmp_path / "tickets.lemmas")
    assert any("with the lemmas in" in str(line) for line in result.lines())


def test_check_reads_the_lemma_file_only_if_it_is_named(tmp_path):
    path = write(tmp_path, None)
    states = spectrace.check(path, engine="python").distinct_states
    write(tmp_path, LEMMAS + "lemma Wrong: forall a: Node. highest[a] < 2\n")
    plain = spectrace.check(path, engine="python")
    assert (plain.verdict, plain.distinct_states) == ("holds", states)
    tested = spectrace.check(path.with_suffix(".lemmas"), engine="python")
    assert (tested.verdict, tested.property) == ("violated", "Wrong")
    assert "Wrong (line 15 of" in "\n".join(map(str, tested.lines()))


def test_a_false_lemma_is_not_assumed(tmp_path):
    result = spectrace.prove(write(tmp_path, "lemma Never: false\n"), jobs=1, unbounded=False)
    assert result.verdict == "violated"


def test_a_violated_lemma_is_located_in_its_file(tmp_path):
    spec = write(tmp_path, "# false\nlemma Idle: forall a: Node. last[a] == 0\n")
    result = spectrace.check(spec.with_suffix(".lemmas"))
    assert f"Idle (line 2 of {spec.stem}.lemmas) is false" in str(result)


def test_a_changed_lemma_file_is_read_again(tmp_path):
    for name in ("First", "Second"):
        path = write(tmp_path, f"lemma {name}: true\n")
        assert spectrace.bind(path.with_suffix(".lemmas")).properties[-1].name == name


def test_a_lemma_can_name_what_the_spec_imports(tmp_path):
    spec = "protocol jobs\nsort Item\nimport queue as q\n    room = 2\ninstance one: Item = 1\n"
    path = write(tmp_path, "lemma Short: len(q.items) <= 2\n", spec)
    model = spectrace.load(path.with_suffix(".lemmas"))
    assert model.place(model.properties[-1]) == f"{path.with_suffix('.lemmas')}:1"


DRAW = "ghost g: bool = false\nprocess Node\n    action Draw\n        "
REFUSED = {
    "var x: bool = false": "have this declaration",
    "quorum Q of Node": "have this declaration",
    "network bag": "have this declaration",
    "terminal: false": "have this declaration",
    "instance three: Node = 3, limit = 1": "have this declaration",
    "import queue": "have this declaration",
    "process Node\n    durable x: bool = false": "have this declaration",
    "ghost g: bool in {b for b in bool if false}": "choose an initial value",
    "ghost g: 5..limit = 5": "declare a size",
    "def top() = limit - 5\nghost g: 0..top() = 0": "declare a size",
    "type Late = seq[Node, limit - 5]": "declare a size",
    "def max(a: int, b: int) = 0": "declare `max`",
    "process Node\n    def Number = 0": "declare `Number`",
    "ghost last: bool = false": "declare `last`",
    DRAW + "require false": "change what a step does",
    DRAW + "choose b in {true}": "change what a step does",
    DRAW + "if n > 0\n            send Ticket(0)": "change what a step does",
    DRAW + "seen := 0": "assign `seen`",
    DRAW + "1 := 2": "assign this",
    DRAW + "let x = seen.pop()": "assign `seen`",
    DRAW + "reset()": "run `reset`",
    "def after_step()\n    require false": "change what a step does",
    "process Node\n    fair action Draw\n        pass": "add fairness",
    "process Node\n    action Other\n        pass": "the spec has no `action Other`",
    "process Node\n    on Ticket(m)\n        pass": "other names",
    "process Number\n    ghost g: bool = false": "Number",
    "action Draw\n    pass": "the spec has no `action Draw`",
}


@pytest.mark.parametrize("text", REFUSED)
def test_a_lemma_file_cannot_change_the_spec(tmp_path, text):
    path = write(tmp_path, text + "\n").with_suffix(".lemmas")
    with pytest.raises(SpecErrors) as raised:
        spectrace.load(path)
    assert REFUSED[text] in str(raised.value)
    assert "E706" in str(raised.value)
    assert "tickets.lemmas:" in str(raised.value)


def test_a_lemma_cannot_split_messages_that_the_spec_counts(tmp_path):
    spec = SPEC + "invariant Few: in_flight <= limit\n"
    path = write(tmp_path, "lemma L: forall a: Node. not sent Ticket(0) from a\n", spec)
    with pytest.raises(SpecErrors, match="ask who sent `Ticket`"):
        spectrace.load(path.with_suffix(".lemmas"))


def test_a_lemma_file_needs_its_spec(tmp_path):
    (tmp_path / "alone.lemmas").write_text("lemma L: true\n")
    with pytest.raises(UsageError, match="has no spec beside it"):
        spectrace.load(tmp_path / "alone.lemmas")
    with pytest.raises(UsageError, match="has no lemma file"):
        spectrace.load(write(tmp_path, None).with_suffix(".lemmas"))


def test_a_return_does_not_skip_what_follows_every_step(tmp_path):
    spec = SPEC.replace("send Ticket(n)\n", "send Ticket(n)\n        return\n")
    spec = spec.replace("seen := max(seen, n)", "pass")
    lemmas = """process Node
    ghost highest: Number = 0
    def after_step()
        highest := last
lemma Current: forall a: Node. highest[a] == last[a]
"""
    path = write(tmp_path, lemmas, spec.replace("Node = 2", "Node = 1")).with_suffix(".lemmas")
    assert spectrace.check(path, engine="python").verdict == "holds"


def test_no_target_of_an_assignment_may_belong_to_the_spec(tmp_path):
    path = write(tmp_path, f"{DRAW}g, last := true, 0\n")
    with pytest.raises(SpecErrors, match="assign `last`"):
        spectrace.bind(path.with_suffix(".lemmas"))
