"""An editor reads a lemma file together with its spec."""

from __future__ import annotations

import re

import pytest
from test_names_in_editors import unknown

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.editors.lsp.hover import hover
from spectrace.editors.lsp.renaming import apply_edits, rename
from spectrace.editors.lsp.specs import Specs
from spectrace.editors.lsp.worker import handle_request

SPEC = """protocol desk
sort Clerk
message Ticket(number: 0..2)
process Clerk
    var drawn: 0..2 = 0
    action Draw(amount: 1..2)
        drawn := amount
        send Ticket(amount)
    on Ticket(seen)
        drawn := seen
instance two: Clerk = 2
"""
LEMMAS = """ghost latest: 0..2 = 0
process Clerk
    action Draw(amount: 1..2)
        latest := amount
    on Ticket(seen)
        latest := seen
def is_small(n: int) = n <= 2
lemma Small: forall c: Clerk. is_small(drawn[c]) and (sent Ticket(0) implies latest == 0)
"""
TEXTS = {"desk.spec": SPEC, "desk.lemmas": LEMMAS}
WITH_LEMMAS = [x for x in spec_files.shipped_specs().values() if x.with_suffix(".lemmas").exists()]


@pytest.fixture
def folder(tmp_path):
    for name, text in TEXTS.items():
        (tmp_path / name).write_text(text)
    return tmp_path.resolve()


@pytest.mark.parametrize("start", TEXTS)
@pytest.mark.parametrize("old", ["drawn", "Clerk", "Draw", "amount", "seen", "Ticket"])
def test_renaming_reaches_both_files(old, start, folder):
    specs = Specs()
    document = specs.document(str(folder / start))
    name = next(x for x in document.all_names() if document.source.snippet(x) == old)
    edits = rename(specs, document, name, "fresh")
    for file, text in TEXTS.items():
        assert apply_edits(text, edits[str(folder / file)]) == re.sub(rf"\b{old}\b", "fresh", text)


def test_a_ghost_is_renamed_in_its_own_file(folder):
    specs = Specs()
    document = specs.document(str(folder / "desk.lemmas"))
    ((path, edits),) = rename(specs, document, document.all_names()[0], "newest").items()
    assert (path, apply_edits(LEMMAS, edits)) == (document.path, LEMMAS.replace("latest", "newest"))


def test_the_diagnostics_follow_an_unsaved_edit_of_the_spec(folder):
    specs = Specs()
    path = str(folder / "desk.lemmas")
    assert not specs.document(path).problems
    specs.change(str(folder / "desk.spec"), SPEC.replace("drawn", "taken"))
    (problem,) = specs.document(path).problems
    assert (problem.source.name, problem.span.line) == (path, 8) and "drawn" in problem.message


@pytest.mark.slow
@pytest.mark.parametrize("spec", WITH_LEMMAS[::4], ids=lambda path: path.stem)
def test_a_shipped_lemma_file_has_no_errors_and_no_unknown_names(spec):
    document = Specs().document(str(spec.with_suffix(".lemmas")))
    assert not [x for x in document.problems if x.severity == "error"]
    assert not [x for x in unknown(document) if "channel_" not in x]


@pytest.mark.parametrize(
    ("lemmas", "old", "new"),
    [
        ("ghost latest: 0..2 = 0\nlemma Zero: latest == 0", "drawn", "latest"),
        (LEMMAS + "lemma Cut: forall", "drawn", "taken"),
    ],
)
def test_a_rename_that_would_break_the_lemma_file_is_refused(lemmas, old, new, folder):
    (folder / "desk.lemmas").write_text(lemmas)
    specs = Specs()
    document = specs.document(str(folder / "desk.spec"))
    name = next(x for x in document.all_names() if document.source.snippet(x) == old)
    with pytest.raises(UsageError, match="cannot rename"):
        rename(specs, document, name, new)


@pytest.mark.parametrize(("file", "old"), [("desk.spec", "Low"), ("desk.lemmas", "Small")])
def test_renaming_reaches_the_hints_but_no_other_comment(file, old, folder):
    hints = "# Low uses Small\n# Small follows from Smaller,\n#     Low\n"
    prose = "# Low and Small are easy.\n"
    (folder / "desk.spec").write_text(SPEC + "invariant Low: forall c: Clerk. drawn[c] < 3\n")
    (folder / "desk.lemmas").write_text(hints + prose + LEMMAS)
    specs = Specs()
    document = specs.document(str(folder / file))
    name = next(x for x in document.all_names() if document.source.snippet(x) == old)
    edits = rename(specs, document, name, "Fresh")[str(folder / "desk.lemmas")]
    renamed = apply_edits(hints + prose + LEMMAS, edits)
    assert renamed.startswith(re.sub(rf"\b{old}\b", "Fresh", hints) + prose)


def test_a_name_that_only_the_lemma_file_reads_is_not_unused(folder):
    lets = "let old = drawn\n        let spare = drawn\n        drawn := amount"
    (folder / "desk.spec").write_text(SPEC.replace("drawn := amount", lets))
    (folder / "desk.lemmas").write_text(LEMMAS.replace("latest := amount", "latest := old"))
    specs = Specs()
    (problem,) = specs.list_problems(specs.document(str(folder / "desk.spec")))
    assert "`spare` is never used" in problem.message


def test_hover_in_a_lemma_file_shows_no_unknown_type(folder):
    specs = Specs()
    document = specs.document(str(folder / "desk.lemmas"))
    texts = [hover(specs, document, document.places.range(x)[0])[0] for x in document.all_names()]
    assert any("`drawn`: `0..2`" in x for x in texts) and not any("?" in x for x in texts)


@pytest.mark.parametrize(("file", "instance"), [("desk.spec", "nine"), ("desk.lemmas", "two")])
def test_a_missing_instance_is_no_error_in_the_spec(file, instance, folder):
    answer = handle_request({"path": str(folder / file), "texts": {}, "instance": instance})
    assert answer["found"] == "this file has no such instance"
