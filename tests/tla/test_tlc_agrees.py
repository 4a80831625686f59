"""`spectrace tlc` prints what TLC prints, and has its exit code, on random models."""

from __future__ import annotations

import re
from contextlib import nullcontext
from pathlib import Path
from random import Random
from unittest.mock import patch

import pytest
from exports import tlc
from fuzz.thresholds import THREADS, lowered
from tiers import chunks
from tla_text import module_text

import spectrace
from spectrace.core.checking.tla.search import ModelSearch

pytestmark = [pytest.mark.slow, pytest.mark.verdict]

MODELS = 10  # in a chunk
ATOMS = (("7", "-12", "123456"), ('"idle"', '"a, b"', '"<<]"'), ("m1", "m2"), ("TRUE", "FALSE"))
CONFIG = "INIT Init NEXT Next CONSTANTS m1 = m1 m2 = m2"
SPACES = (" ", " \t")
FIELDS = ("term", "entries", "destination", "index")
# What depends on the machine or on the release of TLC.
SKIPPED_CODES = (2262, 2187, 2200, 2212, 2268, 2269, 2401)
SKIPPED_LINES = re.compile(
    r"TLC2|Running|Parsing|Semantic|Linting|Progress|Implied|The average|Computed|\tat |javax"
)
# TLC has no such warnings, and -nowarning keeps them if a property holds vacuously.
NOT_CHECKED = re.compile(r"(?m)^Warning: not checked: .*\n|^@.*\nnot checked: .*\n@.*\n")
COUNTS = re.compile(r"(?m)^(\d+ states generated|The depth of).*")
VARYING = re.compile(r"\d{4}-\d\d-\d\d [\d:]+|val = .*|in \d+m?s at|(?<=<Move\d)\(\d\)")


def draw_value(random: Random, depth: int, shape: int) -> str:
    """Values of one `shape` have one type, so TLC can compare them."""
    types = Random(shape)
    kind = types.randrange(5) if depth else 0
    if kind == 0:
        return random.choice(types.choice(ATOMS))
    if kind == 1:
        fields = types.sample(FIELDS, types.randint(1, 3))
        pairs = (f"{f} |-> {draw_value(random, depth - 1, types.getrandbits(30))}" for f in fields)
        return f"[{', '.join(pairs)}]"
    inner = types.getrandbits(30)
    items = [draw_value(random, depth - 1, inner) for _ in range(random.randint(kind == 4, 4))]
    if kind == 4:
        padding = ', "key"' * random.choice([0, 1, 12])
        pairs = (f"<<{n}{padding}>> :> {item}" for n, item in enumerate(items))
        return f"({' @@ '.join(pairs)})"
    return ("<<{}>>" if kind == 2 else "{{{}}}").format(", ".join(items))


def draw_model(random: Random) -> tuple[str, str, list[str]]:
    """The body of a module, its configuration and flags."""
    shape = random.getrandbits(30)
    start = random.choice(["n = 0", "n \\in {0, 1}", "\\E k \\in 1..3 : n = k % 2"])
    lines = ["CONSTANTS m1, m2", "VARIABLES n, data"]
    lines.append(f"Init == ({start}) /\\ data = {draw_value(random, 3, shape)}")
    calls = []
    for number in range(random.randint(1, 3)):
        step = f"n + k <= {random.randint(2, 6)} /\\ n' = n + k"
        step += f" /\\ data' = {draw_value(random, 3, shape)}"
        if random.random() < 0.2:
            step += f"\n    \\/ n = {random.randint(1, 4)} /\\ n' = 0 /\\ UNCHANGED data"
        lines.append(f"Move{number}(k) ==\n    \\/{random.choice(SPACES)}{step}")
        forms = ["Move{}(2)", "(\\E k \\in {{1, 2}} : Move{}(k))", "(\\E k \\in {{n}} : Move{}(k))"]
        calls.append(random.choice(forms).format(number))
    lines.append("Next == " + " \\/ ".join(calls))
    lines.append(f"Small == n < {random.randint(0, 6)}")
    lines.append(f"Slow == [][n' < n + {random.randint(1, 2)}]_n")
    lines.append(f"Within == n < {random.randint(2, 5)}")
    sections = ["INVARIANT Small", "PROPERTY Slow", "CONSTRAINT Within"]
    config = [CONFIG]
    config += [section for section in sections if random.random() < 0.4]
    chances = {"-tool": 0.4, "-deadlock": 0.25, "-continue": 0.25}
    flags = [flag for flag, chance in chances.items() if random.random() < chance]
    return "\n".join(lines), "\n".join(config), flags


def normalise(output: str, continues: bool) -> list[str]:
    """After violations, TLC's -continue says that there were none."""
    for code in (*SKIPPED_CODES, *((1000, 2193) if continues else ())):
        output = re.sub(rf"@!@!@STARTMSG {code}:.*?ENDMSG {code} @!@!@\n", "", output, flags=re.S)
    output = NOT_CHECKED.sub("", output)
    if continues:
        output = re.sub(r"Model checking completed.*\n(  .*\n)*", "", output)
        # It shows violations by initial states before their number.
        output = re.sub(r"(@.*\n)?Finished computing.*\n(@.*\n)?", "", output)
    lines = VARYING.sub("", output).splitlines()
    return [line for line in lines if not SKIPPED_LINES.match(line)]


def compare(folder: Path, body: str, config: str, flags: list[str], workers: int = 1) -> int:
    """With several workers, it also compares machine code that shares each level among them."""
    module = folder / "Test.tla"
    module.write_text(module_text(body))
    module.with_suffix(".cfg").write_text(config)
    expected = tlc.printed(module, *flags)
    continues = "-continue" in flags
    run = spectrace.tlc(["-nowarning", *flags, module])
    assert normalise(f"{run}\n", continues) == normalise(expected, continues), (body, config, flags)
    assert run.exit == int((folder / "status").read_text())
    if workers > 1 and not continues:  # that search has one thread
        with lowered(THREADS), patch.object(ModelSearch, "_may_try_reference", lambda _: False):
            shared = spectrace.tlc(["-nowarning", "-workers", str(workers), *flags, module])
        # After a failure, machine code finishes the level, and so has other counts.
        texts = [COUNTS.sub("", x) if run.exit else x for x in (f"{shared}\n", expected)]
        assert normalise(texts[0], False) == normalise(texts[1], False), (body, config, flags)
        assert shared.exit == run.exit
    return run.exit


@pytest.mark.parametrize("chunk", chunks(10))
def test_random_models(chunk: int, tmp_path: Path) -> None:
    seeds = range(chunk * MODELS, (chunk + 1) * MODELS)
    exits = {compare(tmp_path, *draw_model(Random(seed)), 1 + seed % 3) for seed in seeds}
    assert len(exits) >= 3


@pytest.mark.parametrize("chunk", chunks(4))
def test_random_values_are_wrapped_alike(chunk: int, tmp_path: Path) -> None:
    random = Random(chunk)
    values = [draw_value(random, random.randint(2, 4), random.getrandbits(30)) for _ in range(150)]
    lines = ["CONSTANTS m1, m2", "VARIABLE n", "Init == n = 0", "Next == n' = n"]
    lines += [f"ASSUME PrintT({value})" for value in values]
    assert compare(tmp_path, "\n".join(lines), CONFIG, []) == 0


@pytest.mark.parametrize("checker", [tlc.without_java, nullcontext])
def test_a_model_has_the_recorded_counts(checker, tmp_path: Path) -> None:
    body, config, flags = draw_model(Random(4))
    module = tmp_path / "Test.tla"
    module.write_text(module_text(body))
    module.with_suffix(".cfg").write_text(config)
    with checker():
        output = tlc.printed(module, *flags)
    assert "Error: Invariant Small is violated." in output
    assert "6 states generated, 4 distinct" in output
