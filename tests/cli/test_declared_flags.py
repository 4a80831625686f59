"""Flags are derived from the library functions, and their values arrive there."""

import dataclasses
import inspect
import re
from pathlib import Path

import pytest

import spectrace
from spectrace.cli import COMMANDS, FIRST_COMMANDS, import_command
from spectrace.core.checking.options import SearchOptions
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.explore import _format_command_line
from spectrace.core.commands.flags import SHARED, Flag
from spectrace.core.models.loading.tla_options import LoadOptions, TlaKeywords
from spectrace.proofs.options import ProveArguments

TAKE_MODULES = ["check", "simulate", "scenario", "prove", "validate", "mutate", "linearizable"]
REGISTER = r"""---- MODULE Register ----
(* --algorithm Register {
variables stored = 0;
process (Client \in {0}) { Close: stored := 1 }
} *)
\* BEGIN TRANSLATION
\* END TRANSLATION
====
"""


@pytest.fixture
def call(cli, monkeypatch):
    """Runs a command line, and returns the keywords that reach the library function."""

    def run(name, *words):
        received = {}

        def record(**keywords):
            received.update(keywords)
            raise spectrace.UsageError("recorded")

        monkeypatch.setattr(import_command(name), name, record)
        assert "recorded" in cli(name, *words).err
        return received

    return run


@pytest.mark.parametrize(
    ("words", "keywords"),
    [
        (["-D", "N=3", "-D", "on=true"], {"sizes": {"N": 3, "on": True}}),
        (["--time-limit", "2m", "--max-memory", "1K"], {"time_limit": 120, "max_memory": 1024}),
        (["--no-deadlock", "--all"], {"deadlock": False, "every": True}),
        (["--max-depth", "0", "--seed", "7"], {"max_depth": 0, "seed": 7}),
        (["--witness", "Done", "--library", "a"], {"witnesses": ["Done"], "library": ["a"]}),
        (["--disk", "none", "--save", "here"], {"disk": False, "save": Path("here")}),
        (["--disk", ""], {"disk": True, "threads": None}),
    ],
)
def test_values_arrive_converted(call, words, keywords):
    assert keywords.items() <= call("check", "lock.spec", *words).items()


def test_an_empty_limit_is_none(call):
    assert "time_limit" not in call("check", "lock.spec", "--time-limit", "")


@pytest.mark.parametrize("name", ["check", "simulate", "scenario", "prove", "drive"])
def test_the_defaults_are_those_of_the_library(call, name):
    parameters = inspect.signature(getattr(spectrace, name)).parameters
    received = call(name, "lock.spec")
    differing = {key for key, value in received.items() if value != parameters[key].default}
    expected = {"threads", "disk", "engine"} if name == "check" else set()
    assert differing - {"spec", "driver", "progress", "on_print"} == expected


def test_a_flag_without_a_parameter_is_a_bug():
    with pytest.raises(AssertionError, match="a flag has no parameter"):
        derive_flags(spectrace.docs, [Flag("--colour", "Use colours.")])(lambda **_: 0)


@pytest.mark.parametrize(
    ("function", "kind", "others"),
    [
        (spectrace.check, SearchOptions, {"spec", *vars(spectrace.Limits())}),
        (spectrace.explore, SearchOptions, set()),
        (spectrace.prove, ProveArguments, {"audit", "invariants", "progress"}),
    ],
)
def test_no_keyword_is_lost_when_options_are_gathered(function, kind, others):
    fields = {field.name for field in dataclasses.fields(kind)}
    keywords = inspect.signature(function).parameters.keys()
    assert keywords - fields - set(LoadOptions._fields) <= {"strict", *others}


def list_described(function):
    """The parameters that have an entry in the docstring."""
    entries = re.findall(r"^ *(?:- )?(\w+(?:, \w+)*): ", function.__doc__ or "", flags=re.M)
    return {name for entry in entries for name in entry.split(", ")}


def find_flags(function):
    """The declarations of those parameters that the docstring leaves to them."""
    commands = [import_command(name).command for name in COMMANDS]
    declared = {command.function: command.flags for command in commands}
    declared[spectrace.explore] = declared[spectrace.check]
    flags = declared.get(function, SHARED)
    names = inspect.signature(function).parameters.keys() - list_described(function)
    return {name: flag for name, flag in flags.items() if name in names and flag.spellings}


def test_every_keyword_is_described():
    for name in COMMANDS:
        if function := import_command(name).command.function:
            parameters = inspect.signature(function).parameters.values()
            keywords = {each.name for each in parameters if each.kind is each.KEYWORD_ONLY}
            described = {*list_described(function), *find_flags(function)}
            assert keywords <= described, name


@pytest.mark.parametrize("name", TAKE_MODULES)
def test_the_keywords_for_modules_are_parameters_and_flags(name):
    function = getattr(spectrace, name)
    assert TlaKeywords.__annotations__.keys() <= inspect.signature(function).parameters.keys()
    assert TlaKeywords.__annotations__.keys() <= import_command(name).command.flags.keys()
    with pytest.raises(spectrace.UsageError) as error:
        function("a", "b", plusal="algorithm")
    assert error.value.hint == "did you mean `pluscal`?"


def test_an_object_may_be_an_algorithm(tmp_path):
    module = tmp_path / "Register.tla"
    module.write_text(REGISTER)
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    history = tmp_path / "history.ndjson"
    history.write_text(
        '{"process": 0, "type": "invoke", "f": "close"}\n'
        '{"process": 0, "type": "ok", "f": "close"}\n'
    )
    assert spectrace.linearizable(history, module, pluscal="algorithm").verdict == "accept"
    with pytest.raises(spectrace.Error, match="translation"):
        spectrace.linearizable(history, module, pluscal="translation")


def test_the_explorer_shows_its_command_line():
    keywords = {"sizes": {"N": 2, "on": True}, "library": ["a", "b"], "start": "t", "binding": None}
    expected = "spectrace explore s -D N=2 -D on=true --library a --library b --from t"
    assert _format_command_line("explore", "s", keywords, {}) == expected


def test_help_lists_eight_commands_first_and_each_command_once(cli):
    text = cli("--help").out.partition("Main commands:\n")[2]
    names = re.findall(r"^  (\w+)", text, flags=re.M)
    assert names[:8] == list(FIRST_COMMANDS)
    assert sorted(names) == sorted(COMMANDS)
