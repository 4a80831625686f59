"""If the successors of one state fail in several ways, the first failure is reported, as in TLC."""

import re
from random import Random

import pytest
from exports import tlc
from fuzz.thresholds import THREADS, lowered
from tiers import chunks
from tla_text import module_text

import spectrace

pytestmark = pytest.mark.verdict

# What happens to a state depends on its value of `fate`.
FATES = {
    "fine": "1",
    "violates": "2",
    "violates a property": "3",
    "is cut": "4",
    "is cut and violates": "5",
    "cannot be judged": "6",
    "cannot be computed": "<<1>>[n + 2]",
    "violates another invariant": "7",
    "cannot be judged by a property": "8",
    "has no view": "9",
    "cannot be judged by the constraint": "11",
}
CONFIG = "INIT Init NEXT Next INVARIANT Safe Other PROPERTY Step CONSTRAINT Within"
MODULES = 12  # in a chunk


def write_module(folder, seed):
    """The fates are those of the successors of one or two states, or of the initial states."""
    random = Random(seed)
    has_view = random.random() < 0.3
    # With the statistics, machine code stores each successor at once.
    counted = 'TLCGet("distinct") < 99' if random.random() < 0.25 else "TRUE"
    fates = [FATES[x] for x in random.sample(list(FATES), random.randint(2, 4))]
    step = "n = 3 /\\ n' = 4 /\\ ({})"
    start, last = "fate = 0", step.format(" \\/ ".join(f"fate' = {x}" for x in fates))
    shape = random.choice(["one action", "actions", "two states", "initial"])
    if shape == "actions":
        last = " \\/ ".join("(" + step.format(f"fate' = {x}") + ")" for x in fates)
    elif shape == "two states":
        start = "fate \\in {0, 10}"
        steps = (f"(fate = {random.choice([0, 10])} /\\ fate' = {x})" for x in fates)
        last = step.format(" \\/ ".join(steps))
    elif shape == "initial":
        start = " \\/ ".join(f"fate = {x}" for x in fates)
    body = f"""VARIABLES n, fate
Init == n = 0 /\\ ({start})
Next == (n < 3 /\\ {counted} /\\ n' = n + 1 /\\ fate' = fate) \\/ ({last})
Safe == fate \\notin {{2, 5}} /\\ (fate = 6 => <<TRUE>>[n + 2])
Other == fate # 7
Step == fate # 3 /\\ [][fate' # 3 /\\ (fate' = 8 => <<TRUE>>[n + 2])]_<<n, fate>>
Within == fate \\notin {{4, 5}} /\\ (fate = 11 => <<TRUE>>[n + 2])
View == IF fate = 9 THEN <<1>>[n + 2] ELSE <<n, fate>>"""
    module = folder / "Test.tla"
    module.write_text(module_text(body))
    module.with_suffix(".cfg").write_text(CONFIG + " VIEW View" * has_view)
    return module


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
def test_the_engines_agree(chunk, tmp_path):
    for seed in range(chunk * MODULES, (chunk + 1) * MODULES):
        module = write_module(tmp_path, seed)
        results = [spectrace.check(module, engine="python")]
        with lowered(THREADS):
            results.append(spectrace.check(module, engine="compiled", threads=1 + seed % 3))
        python, compiled = (
            (x.verdict, x.property, x.place, x.trace and x.trace.states) for x in results
        )
        assert python == compiled, module.read_text()


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
def test_tlc_agrees(chunk, tmp_path):
    for seed in range(chunk * MODULES, (chunk + 1) * MODULES):
        module = write_module(tmp_path, seed)
        # The exit code is no guide, as TLC may fail once more while it rebuilds the trace.
        outputs = tlc.printed(module, "-deadlock"), str(spectrace.tlc(["-deadlock", module]))
        # Evaluation errors are worded differently, so each gives an empty text.
        pattern = r"^Error: (?:(\w+ \w+).* is violated)?"
        theirs, ours = (re.findall(pattern, output, re.M)[:1] for output in outputs)
        assert ours == theirs, module.read_text()
