"""If the successors of one state fail in several ways, the first failure is reported, as in TLC."""

import re
from random import Random

import pytest
from exports import tlc
from tiers import chunks
from tla_text import module_text

import spectrace

# What happens to a successor depends on its value of `fate`.
FATES = {
    "fine": "fate' = 1",
    "violates": "fate' = 2",
    "violates the action property": "fate' = 3",
    "is cut": "fate' = 4",
    "is cut and violates": "fate' = 5",
    "cannot be judged": "fate' = 6",
    "cannot be computed": "fate' = <<1>>[n]",
}
CONFIG = "INIT Init NEXT Next INVARIANT Safe PROPERTY Step CONSTRAINT Within"
MODULES = 16  # in a chunk


def write_module(folder, seed, names=tuple(FATES)):
    random = Random(seed)
    fates = [FATES[x] for x in random.sample(names, random.randint(2, 4))]
    step = "n = 3 /\\ n' = 4 /\\ ({})"
    if random.random() < 0.5:
        last = step.format(" \\/ ".join(fates))
    else:
        last = " \\/ ".join(f"({step.format(fate)})" for fate in fates)
    body = f"""VARIABLES n, fate
Init == n = 0 /\\ fate = 0
Next == (n < 3 /\\ n' = n + 1 /\\ fate' = 0) \\/ ({last})
Safe == fate \\notin {{2, 5}} /\\ (fate = 6 => <<TRUE>>[n])
Step == [][fate' # 3]_<<n, fate>>
Within == fate \\notin {{4, 5}}"""
    module = folder / "Test.tla"
    module.write_text(module_text(body))
    module.with_suffix(".cfg").write_text(CONFIG)
    return module


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
def test_the_engines_agree_on_a_violation_beside_an_error(chunk, tmp_path):
    names = ["fine", "violates", "is cut", "is cut and violates", "cannot be computed"]
    for seed in range(chunk * MODULES, (chunk + 1) * MODULES):
        module = write_module(tmp_path, seed, names)
        results = [spectrace.check(module, engine=engine) for engine in ("python", "compiled")]
        python, compiled = (str(result).splitlines()[-1] for result in results)
        assert python == compiled, module.read_text()


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(4))
def test_tlc_agrees(chunk, tmp_path):
    for seed in range(chunk * MODULES, (chunk + 1) * MODULES):
        module = write_module(tmp_path, seed)
        # The exit code is no guide, as TLC may fail once more while it rebuilds the trace.
        outputs = tlc.printed(module, "-deadlock"), str(spectrace.tlc(["-deadlock", module]))
        theirs, ours = (re.findall(r"^Error: \w+ \w+", output, re.M)[:1] for output in outputs)
        assert ours == theirs, module.read_text()
