"""Java's options, on the command line and in the environment."""

import shutil
import subprocess
from pathlib import Path

import pytest

import spectrace
from spectrace.tlc_cli.flags import EXTENDED_STATISTICS, JAVA_VARIABLES, parse_arguments
from spectrace.tlc_cli.java_home import run_as_java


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
    assert spectrace.tlc(["-DTLA-Library=.", "Top"]).exit == (
        0 if variable == "_JAVA_OPTIONS" else 150
    )
    monkeypatch.setenv(variable, "'")
    assert f"cannot read the options in {variable}" in str(spectrace.tlc(["Top"]))


def test_extended_statistics_get_a_warning():
    run = spectrace.tlc(["-DTLA-Library=my lib", f"{EXTENDED_STATISTICS}=true", "Top"])
    assert run.exit == 0 and "these statistics are not collected" in str(run)


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("java"), reason="needs Java")
def test_properties_have_the_values_that_java_gives_them(monkeypatch):
    values = [r"C:\lib", "C:\\tmp\\", "a#b", r'"a b\\c"d', "'it\"s'\"it's\"", "$HOME", r"'\d#'"]
    texts = [
        "\n".join([f"-Dmy.{n}.{i}={x}" for i, x in enumerate(values)])
        + f"\t-Dmy.{n}=0 -Dmy.all={n}"
        for n in range(4)
    ]
    old_mac = '# a comment\r-Dmy.next=1 -Dmy.joined="a\\\r  b"\r'
    Path("options").write_text(
        f'# -Dmy.no=1\n{old_mac}{texts[3]} -Dmy.long="a\\\n   b" -Dmy.open="a b\n'
    )
    monkeypatch.setenv("JAVA_TOOL_OPTIONS", texts[0])
    monkeypatch.setenv("JDK_JAVA_OPTIONS", f"{texts[1]} @options")
    monkeypatch.setenv("_JAVA_OPTIONS", texts[2])
    given = [f"-Dmy.{n}=given" for n in range(4)]
    command = ["java", *given, "-XshowSettings:properties", "-version"]
    lines = subprocess.run(command, capture_output=True, text=True, check=True).stderr.splitlines()
    real = dict(f"-D{x.strip()}".split(" = ") for x in lines if x.startswith("    my."))
    assert parse_arguments([*given, "Top"]).properties == real


def test_the_last_variable_leaves_the_class_path_alone(monkeypatch):
    monkeypatch.setenv("_JAVA_OPTIONS", "-DTLA-Library=.")
    assert run_as_java(["-cp", "my lib", "tlc2.TLC", "Top"], print) == 0
    assert run_as_java(["-cp", "my lib", "tla2sany.SANY", "Top"], print) == 0
