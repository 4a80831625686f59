"""The lemma modules that `prove --find-lemmas --write` of a release wrote still complete a proof."""

import shutil
from pathlib import Path

import pytest
from archives import DATA

import spectrace

pytestmark = pytest.mark.stored
SPECS = Path(__file__).parent / "specs"


@pytest.mark.slow
def test_a_lemma_module_is_used_and_can_be_checked(tmp_path: Path) -> None:
    for file in SPECS.glob("Ballot.*"):
        shutil.copy(file, tmp_path)
    assert spectrace.prove(tmp_path / "Ballot.tla", unbounded=True).verdict == "not_inductive"

    shutil.copytree(DATA / "lemmas", tmp_path, dirs_exist_ok=True)
    assert spectrace.prove(tmp_path / "Ballot.tla", unbounded=True).verdict == "holds"
    assert spectrace.check(tmp_path / "Ballot_lemmas.tla").verdict == "holds"


@pytest.mark.slow
@pytest.mark.parametrize(("name", "verdict"), [("pipe", "holds"), ("packer", "violated")])
def test_lemmas_about_lossy_channels_are_proved_and_checked(name: str, verdict: str) -> None:
    """`packer` expects a lost message to stay in `channel_log`, as it did before 0.10.0."""
    proved = spectrace.prove(SPECS / f"{name}.spec", unbounded=True, jobs=1)
    checked = spectrace.check(SPECS / f"{name}.lemmas")
    assert proved.verdict == checked.verdict == verdict
