"""`spectrace tlc --java-home`, and the `bin/java` that it makes."""

from __future__ import annotations

import re
import signal
import subprocess
import zipfile
from pathlib import Path

import pytest
from called import environment
from tla_text import module_text

from spectrace.cli import run

COUNT = "VARIABLE n\nInit == n = 0\nNext == n' = (n + 1) % Limit"
LIMITS = "---- MODULE Limits ----\nLimit == 3\n===="


@pytest.fixture
def java(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    for name in ("JAVA_HOME", "CLASSPATH", "JAVA_TOOL_OPTIONS"):
        monkeypatch.delenv(name, raising=False)
    Path("Test.tla").write_text(module_text(COUNT, "Naturals, Limits"))
    Path("Test.cfg").write_text("INIT Init NEXT Next")
    assert run(["tlc", "--java-home", "it's a home"]) == 0
    return tmp_path / "it's a home" / "bin" / "java"


def write_program(path: Path, line: str) -> None:
    path.parent.mkdir(parents=True)
    path.write_text(f"#!/bin/sh\n{line}\n")
    path.chmod(0o755)


def call(java: Path, *words: str, **variables: str) -> subprocess.CompletedProcess[str]:
    env = environment() | variables
    return subprocess.run([java, *words], capture_output=True, text=True, env=env, timeout=120)


def test_the_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    home = tmp_path / "spectrace" / "java"
    for _ in range(2):
        assert run(["tlc", "--java-home"]) == 0
        out, err = capsys.readouterr()
        assert out == f"{home}\n" and f'"tlaplus.java.home": "{home}"' in err
    version = call(home / "bin" / "java", "-version")
    assert re.search(r'version "\d\d\.', version.stderr) and "spectrace" in version.stderr


def test_no_other_java_is_replaced(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    real = tmp_path / "jdk" / "bin" / "java"
    write_program(real, "echo real")
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))
    for folder in (tmp_path / "jdk", tmp_path, real):
        assert run(["tlc", "--java-home", str(folder)]) == 1
    assert call(real).stdout == "real\n" and not (tmp_path / "bin").exists()


@pytest.mark.parametrize(
    "options",
    [
        "-cp tla2tools.jar:modules -XX:+UseParallelGC -Xmx1g -Dfile.encoding=UTF-8 tlc2.TLC",
        "--add-opens a/b=c -verbose:gc --class-path=lib/* tlc2.TLC",
        "-DTLA-Library=wrong -DTLA-Library=modules -jar /not/there/tla2tools.jar",
        "-jar tools.jar",
        "@options tlc2.TLC",
        "JAVA_TOOL_OPTIONS=-DTLA-Library=modules tlc2.TLC",
        "CLASSPATH=lib/limits.jar tlc2.TLC",
    ],
)
def test_options_of_java(
    java: Path, options: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    for folder in ("modules", "lib"):
        Path(folder).mkdir()
    Path("modules/Limits.tla").write_text(LIMITS)
    Path("options").write_text("# the modules\n-classpath 'modules'\n")
    with zipfile.ZipFile("lib/limits.jar", "w") as jar:
        jar.writestr("Limits.tla", LIMITS)
    with zipfile.ZipFile("tools.jar", "w") as jar:
        manifest = "Main-Class: tlc2.TLC\r\nClass-Path: Test.cfg lib/lim\r\n its.jar\r\n"
        jar.writestr("META-INF/MANIFEST.MF", manifest)
    words = options.split()
    if words[0][0].isupper():
        monkeypatch.setenv(*words.pop(0).split("=", 1))
    assert run(["tlc", "--as-java", *words, "-config", "Test.cfg", "Test"]) == 0
    assert "3 distinct states found" in capsys.readouterr().out


def test_the_other_tools(java: Path, capsys: pytest.CaptureFixture[str]) -> None:
    parsed = call(java, "-cp", "tla2tools.jar", "tla2sany.SANY", "Test.tla")
    assert parsed.returncode == 255 and "source file for module Limits" in parsed.stdout
    Path("Test.tla").write_text(module_text("(* --algorithm A { { a: skip } } *)"))
    Path("Test.cfg").write_text("SPECIFICATION Spec")
    assert run(["tlc", "--as-java", "tlc2.TLC", "-coverage", "1", "Test"]) == 0
    assert "<a line 3, " in capsys.readouterr().out
    assert run(["tlc", "--as-java", "-Xss4m", "pcal.trans", "-nocfg", "Test.tla"]) == 0
    assert "BEGIN TRANSLATION" in Path("Test.tla").read_text()
    assert run(["tlc", "--as-java", "pcal.trans", "-help"]) == 0
    assert "-reportLabels" in capsys.readouterr().out


@pytest.mark.slow
def test_other_classes_go_to_a_real_java(java: Path, tmp_path: Path) -> None:
    write_program(tmp_path / "launcher" / "java", f'exec "{java}" -Dmore "$@"')
    write_program(tmp_path / "jdk" / "java", 'echo "real [$JAVA_HOME]" "$@"; exit 7')
    path = f"{java.parent}:{tmp_path / 'launcher'}"
    variables = {"JAVA_HOME": str(java.parent.parent), "PATH": f"{path}:{tmp_path / 'jdk'}"}
    done = call(java, "-cp", "a b", "tla2tex.TLA", "--json", "-h", **variables)
    assert (done.returncode, done.stdout) == (7, "real [] -Dmore -cp a b tla2tex.TLA --json -h\n")
    done = call(java, "tla2tex.TLA", PATH=path)
    assert done.returncode == 1 and "tla2tex.TLA needs Java" in done.stderr


@pytest.mark.slow
def test_an_interrupt_reaches_the_search(java: Path) -> None:
    Path("Test.tla").write_text(module_text(COUNT.replace("% Limit", "")))
    command = [java, "tlc2.TLC", "-tool", "Test"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment()) as process:
        assert any("Finished computing initial states" in line for line in process.stdout)
        process.send_signal(signal.SIGINT)
        rest = process.stdout.read()
    assert process.returncode == 130 and "cut short" in rest and "Finished in" not in rest
