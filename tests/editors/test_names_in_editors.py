"""Every name in a spec resolves to a declaration, and renaming changes exactly the references to
that declaration.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.base.source import Source
from spectrace.core.spec.language.instances import COUNTS, FAULTS, VERDICTS
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.language.parsing.lalr import parser
from spectrace.core.spec.language.parsing.recover import code
from spectrace.core.spec.language.resolve import BUILT_IN, NETWORKS
from spectrace.editors.lsp.document import Document
from spectrace.editors.lsp.renaming import apply_edits, rename
from spectrace.editors.lsp.specs import Specs

WORDS = {t.pattern.value for t in parser().terminals} | {
    "always",
    "eventually",
    "steps",
    "while",
    *BUILT_IN,
    *COUNTS,
    *FAULTS,
    *VERDICTS,
    *NETWORKS,
    "bool",
    "int",
    "in_flight",
    "_",
}
# with messages, records, quorums, refinements, fairness
QUICK_SPECS = ["two_phase_commit", "paxos_commit", "peterson"]

ABSTRACT = """protocol cell
    "One value."

sort Node
enum Status = free, taken

var status: map Node -> Status = {n: free for n in Node}

action Take(n: Node)
    require status[n] == free
    status[n] := taken

terminal: true

instance one: Node = 2
"""
CONCRETE = """protocol leased

sort Node
enum Phase = idle, busy

process Node
    var phase: Phase = idle
    action Take()                       # phase of the moon
        let phase_now = phase
        require phase_now == idle
        phase := busy

refines cell
    status = {n: (taken if phase[n] == busy else free) for n in Node}

terminal: true

instance two: Node = 2
    expect holds
"""
WITH_SCENARIO = """protocol orders

network set
message Order(amount: 0..2)

single process Shop
    var stock: 0..2 in {0, 1}
    action Place(wanted: 0..1)
        choose extra in 0..1
        send Order(wanted + extra)
    on Order(n)
        stock := max(stock, n)

instance one: fault crash(Shop) <= 1

scenario order
    Shop: Place(wanted = 1), choosing extra = 1
    Shop receives Order(amount = 2)
    Shop crashes and restarts, choosing stock = 0
"""


def unknown(document: Document) -> list[str]:
    """The names in the text that do not resolve to a declaration."""
    places = {(span.line, span.column) for row in document.names.values() for span in row}
    new_texts = []
    for number, line in enumerate(document.source.lines, 1):
        text = re.sub(r'"[^"]*"', lambda m: " " * len(m[0]), code(line))
        if document.block(number)[0].startswith("instance"):
            # display names of identities
            text = re.sub(r"\{.*?\}", lambda m: " " * len(m[0]), text)
        new_texts += [
            f"{number}: {m[0]}"
            for m in re.finditer(r"(?<!\w)[A-Za-z_]\w*", text)
            if (number, m.start() + 1) not in places
        ]
    return [x for x in new_texts if x.split()[1] not in WORDS]


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(n, marks=[] if n in QUICK_SPECS else pytest.mark.slow)
        for n in spec_files.shipped_specs()
    ],
)
def test_every_name_of_a_spec_is_known(name: str) -> None:
    path = spec_files.shipped_specs()[name]
    assert unknown(Document(str(path), path.read_text(encoding="utf-8"))) == []


@pytest.fixture
def specs(tmp_path: Path) -> Specs:
    (tmp_path / "cell.spec").write_text(ABSTRACT)
    (tmp_path / "leased.spectrace").write_text(CONCRETE)
    return Specs()


def renamed(specs: Specs, folder: Path, file: str, text: str, new: str) -> dict[str, str]:
    """The new text of each file that changes if a name becomes `new`.

    `text`: a part of `file`, with `|` before the name.
    """
    document = specs.document(str(folder / file))
    offset = document.text.index(text.replace("|", "")) + text.index("|")
    name = document.name_at(document.places.at(offset))
    assert name
    edits = rename(specs, document, name, new)
    return {
        Path(path).name: apply_edits(specs.text(path), file_edits)
        for path, file_edits in edits.items()
    }


def test_renaming_a_variable_changes_nothing_else(specs: Specs, tmp_path: Path) -> None:
    new_texts = renamed(specs, tmp_path, "leased.spectrace", "|phase := busy", "state")
    text = re.sub(r"\bphase\b(?! of)", "state", CONCRETE)
    assert new_texts == {"leased.spectrace": text}


def test_renaming_a_process_renames_its_sort(specs: Specs, tmp_path: Path) -> None:
    """The abstract spec keeps the old name, so the refinement gets an explicit mapping."""
    new_texts = renamed(specs, tmp_path, "leased.spectrace", "process |Node", "Server")
    text = CONCRETE.replace("Node", "Server").replace(
        "refines cell", "refines cell\n    Node = Server"
    )
    assert new_texts == {"leased.spectrace": text}
    load_model(Source(str(tmp_path / "leased.spectrace"), text))


def test_renaming_a_name_of_the_abstract_spec(specs: Specs, tmp_path: Path) -> None:
    """A rename that starts in either file changes both."""
    renamed_abstract = ABSTRACT.replace("taken", "used")
    here = CONCRETE.replace("taken", "used")
    assert renamed(specs, tmp_path, "cell.spec", "free, |taken", "used") == {
        "cell.spec": renamed_abstract,
        "leased.spectrace": here,
    }
    assert renamed(specs, tmp_path, "leased.spectrace", "(|taken if", "used") == {
        "cell.spec": renamed_abstract,
        "leased.spectrace": here,
    }
    new_texts = renamed(specs, tmp_path, "cell.spec", "sort |Node", "Cell")
    assert new_texts["leased.spectrace"] == CONCRETE.replace(
        "refines cell", "refines cell\n    Cell = Node"
    )


@pytest.mark.parametrize("name", ["amount", "wanted", "extra", "stock"])
def test_renaming_reaches_the_named_values_of_a_scenario(specs, tmp_path, name):
    (tmp_path / "orders.spec").write_text(WITH_SCENARIO)
    expected = {"orders.spec": WITH_SCENARIO.replace(name, "other")}
    assert renamed(specs, tmp_path, "orders.spec", f"|{name}", "other") == expected
    assert renamed(specs, tmp_path, "orders.spec", f"|{name} = ", "other") == expected


def test_renaming_uses_unsaved_text(specs: Specs, tmp_path: Path) -> None:
    specs.change(str(tmp_path / "leased.spectrace"), CONCRETE.replace("phase", "mode"))
    assert (
        "var mood"
        in renamed(specs, tmp_path, "leased.spectrace", "var |mode", "mood")["leased.spectrace"]
    )


@pytest.mark.parametrize(
    ("place", "new", "why"),
    [
        ("var |phase", "busy", "already"),  # a member of an enum
        ("let |phase_now", "phase", "hides"),
        ("var |phase", "a b", "cannot be a name"),
        ("var |phase", "require", "cannot be a name"),
        ("refines |cell", "atom", "file"),
    ],
)
def test_a_name_that_would_change_the_meaning_is_refused(
    specs: Specs, tmp_path: Path, place: str, new: str, why: str
) -> None:
    with pytest.raises(UsageError, match=why):
        renamed(specs, tmp_path, "leased.spectrace", place, new)


def test_a_change_reaches_a_spec_through_two_imports(tmp_path) -> None:
    texts = {
        "top": 'protocol top\nimport "middle.spec" as middle\nvar x: 0..2 = middle.most\n',
        "middle": 'protocol middle\nimport "base.spec" as base\ndef most = base.limit\n',
        "base": "protocol base\ndef limit = 2\n",
    }
    for name, text in texts.items():
        (tmp_path / f"{name}.spec").write_text(text)
    specs = Specs()
    top = str(tmp_path / "top.spec")
    assert specs.document(top).model, specs.document(top).problems
    specs.change(str(tmp_path / "base.spec"), "protocol base\ndef other = 2\n")
    assert specs.document(top).model is None
