"""Exit code 0 means that every stated property was evaluated, and was never seen to fail.

Each case draws a counter that passes its limit after a few steps, and hides that flaw from one
command. With no flag, the exit code must show the failure or the gap. The same input without the
flaw must pass, where nothing is left unchecked.
"""

import json
from dataclasses import dataclass
from pathlib import Path
from random import Random

import pytest

import spectrace

pytestmark = pytest.mark.verdict
VIOLATED, REJECTED, UNKNOWN = 12, 14, 20


@dataclass
class Meter:
    """Counts to `top` and starts again. It is flawed if that passes `limit`."""

    name: str
    top: int
    limit: int

    def write_spec(self, instance="", more="", file="meter.spec", kind="invariant"):
        Path(file).write_text(
            f"protocol meter\nvar {self.name}: 0..9 = 0\nvar lit: bool = false\n"
            f"action Up\n    {self.name} := ({self.name} + 1) % {self.top + 1}\n"
            f"    lit := not lit\n{kind} Low: {self.name} <= {self.limit}\n{more}\n"
            f"instance one:\n    {instance or 'expect holds'}\n"
        )
        return file

    def write_module(self, config, more="", start="0", file="Meter.cfg"):
        Path("Meter.tla").write_text(
            f"---- MODULE Meter ----\nEXTENDS Integers, TLC\nVARIABLES {self.name}, lit\n"
            f"Init == {self.name} \\in {{{start}}} /\\ lit = FALSE\n"
            f"Next == {self.name}' = ({self.name} + 1) % {self.top + 1} /\\ lit' = ~lit\n"
            f"Low == {self.name} <= {self.limit}\nLit == lit\n{more}\n===="
        )
        Path(file).write_text(config)
        return "Meter.tla"

    def write_driver(self, observed):
        Path("meter_driver.py").write_text(
            "from spectrace.testing import Driver, action\n"
            f"class Code(Driver, spec={str(Path(self.write_spec()).resolve())!r}):\n"
            "    def setup(self): self.n, self.lit = 0, False\n"
            "    @action\n"
            f"    def Up(self): self.n, self.lit = (self.n + 1) % {self.top + 1}, not self.lit\n"
            f"    def observe(self): return {observed}\n"
        )
        return "meter_driver.py"

    def write_log(self, field, head=""):
        """The code that has written it skips a number if the meter is flawed."""
        values = [1, 2, 0 if self.top > self.limit else 3]
        lines = (json.dumps({"ev": "up", "level": "info", field: n}) + "\n" for n in values)
        Path("log").write_text("".join(lines))
        return self.write_binding(head)

    def write_binding(self, head=""):
        rule = f"[[event]]\nwhen = \"ev == 'up'\"\ndo = 'Up'\nafter.{self.name} = 'n'\n"
        Path("b.toml").write_text(head + rule)
        return ["validate", Meter(self.name, 9, 9).write_spec(), "log", "-b", "b.toml"]


def view(meter, command="check"):
    return [command, meter.write_spec("view lit")], VIOLATED


def view_in_a_test(meter):
    return view(meter, "test")[0], 1


def view_in_a_sweep(meter):
    Path("s.toml").write_text(f"[[run]]\nspec = '{meter.write_spec('view lit')}'\n")
    return ["sweep", "s.toml", "--jobs", "1"], VIOLATED


def view_of_a_module(meter, command="check"):
    config = "INIT Init NEXT Next INVARIANT Low VIEW Lit"
    return [command, meter.write_module(config)], VIOLATED


def view_under_tlc(meter):
    return view_of_a_module(meter, "tlc")


def view_with_a_declaration(meter):
    config = "INIT Init NEXT Next INVARIANT Low VIEW Lit\n\\* not_checked: states, Low"
    return ["check", meter.write_module(config)], VIOLATED


def symmetry(meter):
    Path("Pair.tla").write_text(
        "---- MODULE Pair ----\nEXTENDS Integers, TLC\nCONSTANT Side\nVARIABLE load\n"
        "Init == load = [s \\in Side |-> 0]\nFirst == CHOOSE s \\in Side : TRUE\n"
        "Next == \\E s \\in Side : (\\A t \\in Side \\ {s} : load[t] = 0)\n"
        f"  /\\ load' = [load EXCEPT ![s] = (@ + 1) % {meter.top + 1}]\n"
        f"Low == \\A s \\in Side \\ {{First}} : load[s] <= {meter.limit}\n"
        "Swaps == Permutations(Side)\n===="
    )
    config = "CONSTANT Side = {a, b} INIT Init NEXT Next INVARIANT Low SYMMETRY Swaps"
    Path("Pair.cfg").write_text(config)
    return ["check", "Pair.tla"], VIOLATED


def stale_translation(meter):
    text = (
        "---- MODULE Up ----\nEXTENDS Integers\n(* --algorithm up\nvariables n = 0;\nbegin\n"
        f"A: while n < 1 do n := n + 1; end while;\nend algorithm *)\nLow == n <= {meter.limit}\n===="
    )
    Path("Up.tla").write_text(text)
    assert spectrace.tlc(["Up.tla"], translate=True).exit == 0
    edited = Path("Up.tla").read_text().replace("while n < 1", f"while n < {meter.top}")
    Path("Up.tla").write_text(edited)
    Path("Up.cfg").write_text("SPECIFICATION Spec INVARIANT Low")
    return ["check", "Up.tla"], VIOLATED


def old_messages(meter, *command):
    """The sink ignores all pings but the first `limit`, and the source waits for `top` pongs."""
    Path("echo.spec").write_text(
        f"protocol echo\nmessage Ping(n: 0..9)\nmessage Pong(n: 0..9)\nsingle process Source\n"
        f"    var got: 0..9 = 0\n    action Start\n        require got == 0\n        got := 1\n"
        f"        send Ping(1)\n    on Pong(n)\n        if n == got and got <= {meter.top}\n"
        "            got := n + 1\n            send Ping(n + 1)\nsingle process Sink\n"
        f"    on Ping(n)\n        if n <= {meter.limit}\n            send Pong(n)\n"
        f"invariant Small: got <= 9\nterminal: got > {meter.top}\n"
    )
    return [*(command or ["check"]), "echo.spec"], 11


def old_messages_in_walks(meter):
    return old_messages(meter, "simulate", "--seed", "1")


def old_messages_in_a_proof(meter):
    return old_messages(meter, "prove", "--find-lemmas", "--jobs", "1")


def old_messages_in_a_run(meter):
    return old_messages(meter, "run", "--simulate")


def late_header(meter):
    header, _, rest = Path(meter.write_spec()).read_text().partition("\n")
    Path("meter.spec").write_text(f"{rest}{header}\n")
    return ["test"], 1


def followed_spec(meter):
    driver = meter.write_driver(f"{{'{meter.name}': self.n}}")
    return ["drive", driver, "--steps", "50", "--no-saved"], VIOLATED


def race_between_lines(meter):
    """The code counts its calls under a lock, and the flawed one then updates the meter outside."""
    lock = "if True" if meter.top > meter.limit else "with self.lock"
    spec = Path(Meter(meter.name, 9, 9).write_spec()).resolve()
    Path("racing_driver.py").write_text(
        "import threading\nfrom spectrace.testing import Driver, action\n"
        f"class Code(Driver, spec={str(spec)!r}):\n"
        "    def setup(self): self.n, self.calls, self.lock = 0, 0, threading.Lock()\n"
        "    @action\n    def Up(self):\n        with self.lock: self.calls += 1\n"
        f"        {lock}:\n            n = self.n\n            self.n = (n + 1) % 10\n"
        f"    def observe(self): return {{'{meter.name}': self.n}}\n"
    )
    words = ["drive", "racing_driver.py", "--threads", "2", "--schedules", "60", "--no-saved"]
    return words, REJECTED


def declared_hang(meter):
    Path("dial.spec").write_text(
        "protocol dial\nsingle process Dial\n    var n: 0..9 = 0\n    fair action Up\n"
        f"        n := min(n + 1, {meter.limit})\nliveness Full: eventually n == {meter.top}\n"
    )
    return ["run", "dial.spec", "--simulate", "--not-checked", "deadlock stall"], 13


def lemma_of_a_log(meter):
    Path("log").write_text('{"ev": "up"}\n' * (meter.top + 1))
    Path("b.toml").write_text("[[event]]\nwhen = \"ev == 'up'\"\ndo = 'Up'\n")
    return ["validate", meter.write_spec(kind="lemma"), "log", "-b", "b.toml"], REJECTED


def shadowed_name(meter):
    meter.write_spec(file="die_hard.spec")
    return ["check", "die_hard"], 1


def unmatched_configuration(meter):
    meter.write_module("INIT Init NEXT Next")
    Path("Small.cfg").write_text("INIT Init NEXT Next INVARIANT Low")
    return ["test", "."], UNKNOWN


def no_initial_state(meter):
    return ["check", meter.write_module("INIT Init NEXT Next INVARIANT Low", start="")], UNKNOWN


def invariant_as_property(meter):
    return ["check", meter.write_module("INIT Init NEXT Next PROPERTY Low")], UNKNOWN


def no_fair_behaviour(meter):
    more = f"Spec == Init /\\ [][Next]_<<{meter.name}, lit>> /\\ WF_lit(Next)\nKept == <>[]Low"
    config = "SPECIFICATION Spec PROPERTY Kept CONSTRAINT Low"
    return ["check", meter.write_module(config, more)], UNKNOWN


def one_random_value(meter):
    more = f"Draw == {meter.name}' = RandomElement(0..{meter.top}) * 0 /\\ UNCHANGED lit"
    return ["check", meter.write_module("INIT Init NEXT Draw INVARIANT Low", more)], UNKNOWN


def unobserved_variable(meter):
    driver = meter.write_driver("{'lit': self.lit}")
    Path("meter.spec").write_text(Path("meter.spec").read_text() + "step Blinks: lit' != lit\n")
    return ["drive", driver, "--code-leads", "--steps", "30", "--no-saved"], UNKNOWN


def renamed_field(meter):
    return meter.write_log("count"), UNKNOWN


def all_lines_ignored(meter):
    return meter.write_log("n", "ignore = [\"level != 'INFO'\"]\n"), UNKNOWN


def line_of_another_form(meter):
    Path("r.toml").write_text(
        "line = '(?P<text>.*)'\n[[event]]\nmatch.text = '^up to (?P<n>\\d+)$'\ngive = { ev = \"'up'\", n = 'int(n)' }\n"
    )
    Path("text").write_text(f"up to 1\nup to -{meter.top}\n")
    assert spectrace.extract("r.toml", "text", output="log").exit == UNKNOWN
    return meter.write_binding("ignore = [\"ev == 'meta'\"]\n"), UNKNOWN


def unread_operation(meter):
    write = {"client": 0, "op": "write", "value": 1, "start": 0, "end": 1}
    read = {"client": 0, "op": "read", "result": 1, "start": 2, "end": 3}
    lines = [write, read, {"note": f"read returns {meter.top}"}]
    Path("history").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return ["linearizable", "history"], UNKNOWN


FOUND = [
    *(view, view_in_a_test, view_of_a_module, view_under_tlc, view_with_a_declaration),
    *(symmetry, stale_translation, old_messages, late_header, followed_spec, lemma_of_a_log),
    race_between_lines,
]
COSTLY = [
    view_in_a_sweep,
    old_messages_in_walks,
    old_messages_in_a_proof,
    old_messages_in_a_run,
    declared_hang,
]
GAPS = [
    *(shadowed_name, unmatched_configuration, no_initial_state, invariant_as_property),
    *(no_fair_behaviour, one_random_value, unobserved_variable, renamed_field, all_lines_ignored),
    *(line_of_another_form, unread_operation),
]
SEEDS = [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in (1, 2))]


def draw(hide, seed, is_flawed):
    random = Random(f"{hide.__name__} {seed}")
    limit = random.randint(2, 5)
    top = limit + random.randint(1, 3) if is_flawed else random.randint(2, limit)
    return hide(Meter(random.choice(["n", "level_of", "count"]), top, limit))


@pytest.fixture(autouse=True)
def folder(cli, tmp_path, monkeypatch):
    (tmp_path / "empty").mkdir()
    monkeypatch.chdir(tmp_path / "empty")


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("hide", [*FOUND, *COSTLY, *GAPS], ids=lambda hide: hide.__name__)
def test_a_hidden_flaw_never_exits_with_0(hide, seed, cli):
    words, code = draw(hide, seed, is_flawed=True)
    outcome = cli(*words)
    assert outcome.code == code, outcome.out + outcome.err
    assert not any(line.startswith(("holds", "ACCEPT")) for line in outcome.out.splitlines())


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("hide", FOUND, ids=lambda hide: hide.__name__)
def test_the_same_input_passes_without_its_flaw(hide, seed, cli):
    outcome = cli(*draw(hide, seed, is_flawed=False)[0])
    assert outcome.code == 0, outcome.out + outcome.err
