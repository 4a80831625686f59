"""No command passes `--strict` with a doubt that is only a warning.

Each input below deserves a warning, and is given to every command that takes it. Nothing is
declared as intended, so a warning that an entry covers makes the command fail.
"""

import re
from pathlib import Path

import pytest
from called import Command
from cli.test_verdict_contract import COMMANDS, FILES, READ, STEP, WRITE, format_lines

from spectrace.core.manual.pages import read

ABOUT_OTHER_THINGS = [
    r"cache|one thread was used|fewer threads",  # speed
    r"is given twice|was rotated",  # how the arguments and line numbers are read
    r"is never (read|used)|never changes",  # the style of a spec, which is checked as it stands
    r"no action sends|no process handles",  # likewise; a handler that never runs has an entry
    r"writes no -dump|despite -continue",  # the output, and what follows a violation
]
ALGORITHM = """(* --algorithm Lamp { variable lit = TRUE;
macro Set(k) { with (k \\in {k, FALSE}) { lit := k } }
{ Toggle: Set(~lit); goto Toggle } } *)"""
BEHAVIOUR = "VARIABLE lit\nInit == lit = TRUE\nToggle == lit' = ~lit"


def make_module(body: str, name: str = "Lamp") -> dict[str, str]:
    claim = "Known == lit \\in BOOLEAN" if name == "Lamp" else ""
    return {f"{name}.tla": f"---- MODULE {name} ----\n{body}\n{claim}\n===="}


def extend_spec(text: str) -> dict[str, str]:
    return {"whole.spec": FILES["whole.spec"].replace("invariant", f"{text}\ninvariant")}


BASE = FILES | make_module(BEHAVIOUR) | {"whole.cfg": "INIT Init NEXT Toggle INVARIANT Known"}
FORGETFUL = """
async def warm_up():
    pass

def start(lamp):
    lamp.pending = [*getattr(lamp, "pending", ()), warm_up()]
    return True
"""
# For each doubt: a pattern for the commands that it applies to, the changed files, and flags.
DOUBTS: dict[str, tuple[str, dict[str, str], str]] = {
    "Java override": ("Lamp.tla", {"Lamp.class": ""}, ""),
    "defined twice": (
        "Lamp.tla",
        make_module(f"EXTENDS A, B\n{BEHAVIOUR}")
        | make_module("Watts == 40", "A")
        | make_module("Watts == 60", "B"),
        "",
    ),
    "mistranslation": ("Lamp.tla", make_module(ALGORITHM), ""),
    "stale translation": ("Lamp.tla", make_module(f"{ALGORITHM}\n{BEHAVIOUR}"), ""),
    "chance": (
        "Lamp.tla",
        make_module(f"EXTENDS TLC\n{BEHAVIOUR} /\\ RandomElement({{TRUE}})"),
        "",
    ),
    "dead action": (
        r"\.spec|sweep",
        extend_spec("    action Burn\n        require lit and not used"),
        "",
    ),
    "vacuous": (r"\.spec|sweep", extend_spec("invariant V: lit and not used implies not lit"), ""),
    "ignored flag": ("^prove", {}, "--depth 3"),
    "missing await": (
        "^drive",
        {"whole.py": FILES["whole.py"].replace("used = True", "used = start(self)") + FORGETFUL},
        "",
    ),
    "cut log": ("^validate", {"whole.ndjson": format_lines(STEP, STEP) + '{"act'}, ""),
    "cut history": ("^linear", {"whole_history.ndjson": format_lines(WRITE, READ) + '{"cl'}, ""),
}
TLA_COMMANDS = [f"{name} Lamp.tla --config whole.cfg" for name in ("simulate", "prove")]
WHOLE_COMMANDS = [*(command.format("whole") for command in COMMANDS), *TLA_COMMANDS]


def find_doubts(output: str) -> list[str]:
    warnings = re.findall(r"^ *warning\b.*", output, re.I | re.M)
    return [text for text in warnings if not re.search("|".join(ABOUT_OTHER_THINGS), text)]


@pytest.mark.slow
@pytest.mark.parametrize("doubt", DOUBTS)
def test_a_strict_pass_has_no_warning(
    doubt: str, cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    pattern, files, flags = DOUBTS[doubt]
    monkeypatch.chdir(tmp_path)
    for name, text in (BASE | files).items():
        Path(name).write_text(text)
    codes = []
    for command in filter(re.compile(pattern).search, WHOLE_COMMANDS):
        name, *arguments = f"{command} {flags}".split()
        outcome = cli(name, "--strict", *arguments)
        assert outcome.code or not find_doubts(outcome.out + outcome.err), (command, outcome)
        codes.append(outcome.code)
    assert 20 in codes and set(codes) <= {0, 20}, codes


def test_every_command_with_the_flag_is_tried() -> None:
    sections = read("flags")[1].split("\n## spectrace ")[1:]
    strict = {section.split()[0] for section in sections if "`--strict`" in section}
    tried = {command.split()[0] for command in WHOLE_COMMANDS}
    # These share their accounts with `sweep` and `validate`.
    assert strict - tried <= {"compare", "mutate", "extract"} and "check" in strict
