"""Java's options, on the command line and in the environment."""

import pytest

import spectrace
from spectrace.tlc_cli.flags import EXTENDED_STATISTICS, JAVA_VARIABLES


@pytest.fixture(autouse=True)
def modules(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "my lib").mkdir()
    (tmp_path / "my lib" / "Base.tla").write_text(
        "---- MODULE Base ----\nVARIABLE on\nInit == on = TRUE\nNext == on' = ~on\n===="
    )
    (tmp_path / "Top.tla").write_text("---- MODULE Top ----\nEXTENDS Base\n====")
    (tmp_path / "Top.cfg").write_text("INIT Init NEXT Next")


@pytest.mark.parametrize("variable", JAVA_VARIABLES)
def test_options_are_read_from_the_environment(variable, monkeypatch):
    monkeypatch.setenv(variable, "-verbose:gc '-DTLA-Library=my lib'")
    assert spectrace.tlc(["Top"]).exit == 0
    assert spectrace.tlc(["Top"], parse=True).verdict == "ok"
    assert spectrace.tlc(["-DTLA-Library=.", "Top"]).exit == 150
    monkeypatch.setenv(variable, "'")
    assert f"cannot read the options in {variable}" in str(spectrace.tlc(["Top"]))


def test_extended_statistics_get_a_warning():
    run = spectrace.tlc(["-DTLA-Library=my lib", f"{EXTENDED_STATISTICS}=true", "Top"])
    assert run.exit == 0 and "these statistics are not collected" in str(run)
