"""The updates that a module loses silently, and TLC's other warnings about a spec."""

from __future__ import annotations

import re
from random import Random

import pytest
from exports import tlc
from tiers import chunks
from tla_text import module_text

import spectrace

pytestmark = pytest.mark.verdict
STEPS = "INIT Init NEXT Next CHECK_DEADLOCK FALSE "
LEDGER = r"""VARIABLES n, paid, owner
rest == <<paid, owner>>
Init == n = 0 /\ paid = [i \in 1..2 |-> 0] /\ owner = [id |-> 0]
Count == n < 3 /\ n' = n + 1 /\ UNCHANGED rest
"""
SLIPS = {
    r"n > 0 /\ paid' = [paid EXCEPT ![n] = 1] /\ UNCHANGED <<n, owner>>": "EXCEPT ![n] in Step",
    r"owner' = [owner EXCEPT !.id = 1, !.di = 1] /\ UNCHANGED <<n, paid>>": "EXCEPT !.di in Step",
    r"owner' = [id |-> n] /\ UNCHANGED <<n, rest>>": "UNCHANGED owner in Step",
    r"UNCHANGED <<n, rest>> /\ owner' = [id |-> n]": "UNCHANGED owner in Step",
    r"n' = 1 /\ (IF n = 2 THEN UNCHANGED n ELSE TRUE) /\ UNCHANGED rest": "UNCHANGED n in Step",
    r"UNCHANGED <<n, owner>> /\ \A i \in 1..2 : paid' = [paid EXCEPT ![i] = 1]": (
        "second paid' in Step"
    ),
    r"n' = 1 /\ UNCHANGED rest /\ (n > 0 => n' = n)": "second n' in Step",
}
SOUND = [
    r"n \in 1..2 /\ paid' = [paid EXCEPT ![n] = 1] /\ UNCHANGED <<n, owner>>",
    r"(n = 1 => n' = 0) /\ (n # 1 => UNCHANGED n) /\ UNCHANGED rest",
    r"Count /\ owner' = [id |-> 0]",
    r"n' \in 0..2 /\ n' = 1 /\ UNCHANGED rest",
    r"(\E k \in 0..2 : n' = k) /\ n' = 1 /\ UNCHANGED rest",
    r"n' = (n + 1) % 2 /\ (n' = 0 \/ n' = 1) /\ UNCHANGED rest",
    r"UNCHANGED <<n, owner>> /\ \A i \in {1} : paid' = [paid EXCEPT ![i] = 1]",
]
ENGINES = ["python", pytest.param("native", marks=pytest.mark.slow)]


@pytest.fixture
def write(tmp_path):
    def write(body, config=STEPS):
        (tmp_path / "Test.tla").write_text(module_text(body))
        (tmp_path / "Test.cfg").write_text(config)
        return tmp_path / "Test.tla"

    return write


def with_step(step):
    return f"{LEDGER}Step == {step}\nNext == Count \\/ Step\nSmall == n < 4"


def list_lost(result):
    kinds = ("EXCEPT", "UNCHANGED", "second")
    return [x for x in result.not_checked if x.subject.startswith(kinds)]


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("step", SLIPS)
def test_a_slip_is_listed_with_its_line(step, engine, write):
    path = write(with_step(step), STEPS + "INVARIANT Small")
    result = spectrace.check(path, engine=engine, strict=True)
    (entry,) = list_lost(result)
    assert (entry.subject, result.verdict, result.exit) == (SLIPS[step], "holds", 20)
    assert path.read_text().splitlines()[int(entry.place.rpartition(":")[2]) - 1].startswith("Step")


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("step", SOUND)
def test_a_sound_update_is_not_listed(step, engine, write):
    assert not list_lost(spectrace.check(write(with_step(step)), engine=engine))


@pytest.mark.parametrize("engine", ENGINES)
def test_a_property_that_tests_an_action_raises_no_alarm(engine, write):
    body = with_step(SOUND[1]) + "\nSteps == [][Step \\/ Count]_n"
    assert not list_lost(spectrace.check(write(body, STEPS + "PROPERTY Steps"), engine=engine))


@pytest.mark.parametrize("engine", ENGINES)
def test_an_assignment_in_a_recursion_counts(engine, write):
    body = LEDGER + "RECURSIVE Set(_)\nSet(k) == IF k = 0 THEN n' = 1 ELSE Set(k - 1)\n"
    body += "Next == Set(2) /\\ UNCHANGED <<n, rest>>"
    assert list_lost(spectrace.check(write(body), engine=engine))


@pytest.mark.parametrize("engine", ENGINES)
def test_an_empty_function_lacks_a_key_of_any_type(engine, write):
    body = 'VARIABLE f\nInit == f = <<>>\nNext == f\' = [f EXCEPT !["a"] = 1]'
    result = spectrace.check(write(body), engine=engine)
    assert result.verdict == "holds" and list_lost(result)


@pytest.mark.parametrize("config", [STEPS, "SPECIFICATION Spec PROPERTY Pays CHECK_DEADLOCK FALSE"])
def test_two_helpers_that_change_one_variable_are_listed(config, write):
    body = LEDGER + "Pay(i) == paid' = [paid EXCEPT ![i] = 1]\n"
    body += "Refund(i) == paid' = [paid EXCEPT ![i] = 0]\n"
    body += "Next == Count \\/ (Pay(1) /\\ Refund(2) /\\ UNCHANGED <<n, owner>>)\n"
    body += "Spec == Init /\\ [][Next]_<<n, rest>> /\\ WF_n(Next)\nPays == <>(n = 3)"
    (entry,) = list_lost(spectrace.check(write(body, config), engine="python"))
    assert entry.subject == "second paid' in Refund"


def test_a_property_does_not_make_one_value_for_all_elements_a_slip(write):
    body = with_step(r"UNCHANGED rest /\ \A i \in 1..2 : paid[i] = 0 /\ n' = 0")
    path = write(body + "\nSteps == [][Step \\/ Count]_n", STEPS + "PROPERTY Steps")
    assert not list_lost(spectrace.check(path, engine="python"))


def test_a_property_may_try_an_except_on_any_key(write):
    body = with_step(SOUND[0])
    body += "\nSteps == [][\\E i \\in 0..2 : paid' = [paid EXCEPT ![i] = 1]]_paid"
    path = write(body, STEPS + "PROPERTY Steps")
    result = spectrace.check(path, engine="python", strict=True)
    assert result.exit == 0 and list_lost(result)
    assert spectrace.tlc(["-messagesAsErrors", "2144", path]).exit == 255  # as in TLC


def test_a_slip_can_be_declared(write):
    config = STEPS + "INVARIANT Small\n\\* not_checked: EXCEPT ![n] in Step"
    path = write(with_step(next(iter(SLIPS))), config)
    (entry,) = list_lost(spectrace.check(path, engine="python"))
    run = spectrace.tlc(["-messagesAsErrors", "2144", path])
    assert entry.is_excused and run.exit == 0 and "non-existing" not in str(run)


@pytest.mark.slow
@pytest.mark.parametrize("step", SLIPS)
def test_random_walks_list_a_slip(step, write):
    result = spectrace.simulate(write(with_step(step)), seed=1)
    assert [entry.subject for entry in list_lost(result)] == [SLIPS[step]]


@pytest.mark.slow
def test_a_resumed_search_remembers_a_slip(write, tmp_path):
    path = write(with_step(r"n = 0 /\ paid' = [paid EXCEPT ![n] = 1] /\ UNCHANGED <<n, owner>>"))
    spectrace.check(path, save=tmp_path / "saved", max_depth=2)
    assert list_lost(spectrace.check(path, resume=tmp_path / "saved", audit="off"))


def draw_step(rng):
    key = rng.choice(["1", "n", "n + 1", "(n % 2) + 1", "(n % 2) + 1"])
    field = rng.choice(["id", "id", "id", "di"])
    changes = {
        "n": rng.choice(["n' = (n + 1) % 4", "n' \\in {n, 2}", "n' = n * 1"]),
        "paid": f"paid' = [paid EXCEPT ![{key}] = 1 - @{rng.choice(['', ', ![2] = 0'])}]",
        "owner": f"owner' = [owner EXCEPT !.{field} = n]",
    }
    changed = rng.sample(list(changes), rng.randint(1, 2))
    kept = ", ".join(name for name in changes if name not in changed or rng.random() < 0.15)
    others = ", ".join(name for name in changes if name not in changed)
    keeping = f"(IF n = {rng.randrange(4)} THEN UNCHANGED <<{others}>> ELSE UNCHANGED <<{kept}>>)"
    guard = rng.choice(["TRUE", "n > 0", "n = 1", "n < 2"])
    return " /\\ ".join([guard, *map(changes.get, changed), keeping])


def read_warnings(output):
    """The lines of the lost updates, each with its variable if it has one."""
    pattern = r"Warning: The (?:variable (\w+) was changed|EXCEPT was applied).*\nline (\d+)"
    return set(re.findall(pattern, output))


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(8))
def test_random_modules_get_the_warnings_of_tlc(chunk, write):
    seen = set()
    for seed in range(4 * chunk, 4 * chunk + 4):
        rng = Random(seed)
        steps = [f"Step{n} == {draw_step(rng)}\n" for n in range(6)]
        calls = " \\/ ".join(f"Step{n}" for n in range(6))
        path = write(f"{LEDGER}{''.join(steps)}Next == Count \\/ {calls}", "INIT Init NEXT Next")
        expected = read_warnings(tlc.printed(path, warn=True))
        assert read_warnings(str(spectrace.tlc([path]))) == expected, path.read_text()
        for engine in ("python", "native"):
            lost = list_lost(spectrace.check(path, engine=engine))
            assert {x.place.rpartition(":")[2] for x in lost} == {line for _, line in expected}
        seen |= expected
    assert {bool(variable) for variable, _ in seen} == {False, True}


def draw_payment(rng):
    """Returns a step that pays twice, and the value of `n` and the two keys that it has."""
    guard, first, second = rng.randrange(4), rng.randint(1, 2), rng.randint(1, 2)
    if rng.random() < 0.5:
        text = f"\\A i \\in {{{first}, {second}}} : paid' = [paid EXCEPT ![i] = 1]"
    else:
        text = " /\\ ".join(f"paid' = [paid EXCEPT ![{key}] = 1]" for key in (first, second))
    return f"n = {guard} /\\ UNCHANGED <<n, owner>> /\\ {text}", (guard, first, second)


def find_contradicted(payments):
    """Searches the ledger in plain Python. Returns the numbers of the steps that are lost."""
    states, lost = [(0, frozenset())], set()
    for n, paid in states:
        after = [(min(n + 1, 3), paid)]
        for number, (guard, first, second) in enumerate(payments):
            if n == guard and paid | {first} == paid | {second}:
                after.append((n, paid | {first}))
            elif n == guard:
                lost.add(number)
        states += [state for state in dict.fromkeys(after) if state not in states]
    return lost


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(8))
def test_random_second_assignments_are_listed_but_are_no_warnings_of_tlc(chunk, write):
    for seed in range(6 * chunk, 6 * chunk + 6):
        rng = Random(seed)
        texts, payments = zip(*(draw_payment(rng) for _ in range(4)), strict=True)
        steps = "".join(f"Step{n} == {text}\n" for n, text in enumerate(texts))
        calls = " \\/ ".join(f"Step{n}" for n in range(4))
        path = write(f"{LEDGER}{steps}Next == Count \\/ {calls}")
        expected = {f"second paid' in Step{n}" for n in find_contradicted(payments)}
        for engine in ("python", "compiled"):
            assert {x.subject for x in list_lost(spectrace.check(path, engine=engine))} == expected
        run = spectrace.tlc(["-messagesAsErrors", "2143,2144", path])
        assert run.exit == 0 and not read_warnings(str(run))
        assert all(subject in str(run) for subject in expected)


COUNTER = "VARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == x' = 1 - x /\\ y' = x\n"
FAIR = "Fair == WF_<<x, y>>(Next)\nSpec == Init /\\ [][Next]_<<x, y>> /\\ Fair"
WARNINGS = {
    2140: (COUNTER + "Spec == Init /\\ [][Next]_x", "SPECIFICATION Spec"),
    2143: (with_step(list(SLIPS)[2]), STEPS),
    2144: (with_step(next(iter(SLIPS))), STEPS),
    2149: (COUNTER + "Done == TRUE", STEPS + "INVARIANT Done"),
    2255: (COUNTER + "Zero == x = 0", STEPS + "PROPERTY Zero"),
    2258: (COUNTER + FAIR, "SPECIFICATION Spec PROPERTY Fair"),
}


@pytest.mark.slow
@pytest.mark.parametrize("code", WARNINGS)
def test_a_warning_can_be_an_error(code, write):
    path = write(*WARNINGS[code])
    others = ",".join(str(other) for other in WARNINGS if other != code)
    run = spectrace.tlc(["-messagesAsErrors", others, path])
    assert run.exit == 0 and "Warning: " in str(run)
    run = spectrace.tlc(["-nowarning", "-messagesAsErrors", str(code), path])
    assert run.exit == 255 and f"Warning {code} is an error" in str(run)
    assert "No error has been found" not in str(run)
    run = spectrace.tlc(["-simulate", "num=30", "-messagesAsErrors", str(code), path])
    assert run.exit == 255 and f"Warning {code} is an error" in str(run)
    warnings = [
        str(spectrace.tlc([*flags, path])).count("Warning: ")
        for flags in ([], ["-suppressMessages", others], ["-suppressMessages", str(code)])
    ]
    assert warnings[0] == warnings[1] == warnings[2] + 1


@pytest.mark.slow
def test_a_name_that_is_imported_twice_can_be_an_error(write, tmp_path):
    for name in "AB":
        (tmp_path / f"{name}.tla").write_text(f"---- MODULE {name} ----\nOne == 1\n====")
    path = write(COUNTER)
    path.write_text(module_text(COUNTER, "Naturals, A, B"))
    assert spectrace.tlc(["-messagesAsErrors", "4800", path]).exit == 255


@pytest.mark.slow
def test_a_lasso_without_fairness_gets_a_warning(write):
    path = write(COUNTER + "Moves == <>(x = 1)", STEPS + "PROPERTY Moves")
    assert "STARTMSG 2259:3" in str(spectrace.tlc(["-tool", path]))


@pytest.mark.parametrize("flags", ["4802", "2134", "2144 -suppressMessages 2144"])
def test_a_warning_that_would_not_come_cannot_be_an_error(flags, write):
    assert spectrace.tlc(["-messagesAsErrors", *flags.split(), write(COUNTER)]).exit == 1


@pytest.mark.parametrize(
    ("invariant", "is_listed"),
    [
        (r"Inv == ok /\ n < 3", True),
        (r"Inv == \A i \in 1..2 : n < 2 + i /\ (ok \/ i = 0)", True),
        (r"Inv == ok /\ n < 3 /\ (Off => n < 1)", True),
        (r"Inv == n > 0 => ok", True),
        (r"Inv == \A i \in 1..2 : IF n = i THEN n < 3 /\ ok ELSE TRUE", True),
        (r"Inv == n < 3 /\ (Off => ok)", False),
        (r"Inv == ok \in BOOLEAN /\ n < 3", False),
        ("TypeOK == ok = TRUE /\\ n \\in Nat\nInv == TypeOK /\\ n < 3", False),
    ],
)
def test_a_conjunct_whose_variables_never_change_is_listed(invariant, is_listed, write):
    body = "Off == FALSE\nVARIABLES n, ok\nInit == n = 0 /\\ ok = TRUE\n"
    body += "Next == n' = n + 1 /\\ ok' = ok /\\ n < 2\n"
    result = spectrace.check(write(body + invariant, STEPS + "INVARIANT Inv"), engine="python")
    assert ("in part: no step changes ok" in str(result.not_checked)) == is_listed


@pytest.mark.parametrize(
    ("start", "code"), [(r"\in 1..2", 0), (r"\in {2}", 20), ("= 2", 20), ("= n + 2", 20)]
)
def test_a_claim_about_what_init_chooses_is_real(start, code, write):
    body = f"VARIABLES n, size\nInit == n = 0 /\\ size {start}\n"
    body += "Next == n < size /\\ n' = n + 1 /\\ UNCHANGED size\nInv == n < 3 /\\ size < 3"
    path = write(body, STEPS + "INVARIANT Inv")
    assert spectrace.check(path, engine="python", strict=True).exit == code


@pytest.mark.parametrize(
    ("value", "guard", "code"),
    [
        ("Sync", "TRUE", 0),
        ('(Mode = "sync")', "TRUE", 0),
        ("TRUE", "TRUE", 20),
        ("Sync", "n > 5", 20),  # the constant is not what prevents it
    ],
)
def test_a_constant_switches_a_branch_off_through_a_variable(value, guard, code, write):
    body = f"""Sync == TRUE
Mode == "sync"
VARIABLES n, safe
Init == n = 0 /\\ safe = [i \\in 1..2 |-> FALSE]
Open == n = 0 /\\ n' = 1 /\\ safe' = [safe EXCEPT ![1] = {value}]
Write == n = 1 /\\ UNCHANGED safe /\\ IF safe[1] THEN n' = 2 ELSE {guard} /\\ n' = 3
Next == Open \\/ Write
Inv == n < 3"""
    path = write(body, STEPS + "INVARIANT Inv")
    assert spectrace.check(path, engine="python", strict=True).exit == code


@pytest.mark.parametrize(
    ("write_step", "code"), [("UNCHANGED on", 0), ("on' = (n = 0)", 20), ("on' = TRUE", 20)]
)
def test_a_constant_that_only_starts_a_flag_excuses_nothing(write_step, code, write):
    body = f"""Start == FALSE
VARIABLES n, on
Init == n = 0 /\\ on = Start
Next == (n = 0 /\\ n' = 1 /\\ {write_step}) \\/ (n = 0 /\\ on /\\ n' = 2 /\\ UNCHANGED on)
Inv == n < 2"""
    path = write(body, STEPS + "INVARIANT Inv")
    assert spectrace.check(path, engine="python", strict=True).exit == code


def test_what_init_chooses_excuses_no_other_variable(write):
    body = "VARIABLES n, size, got\nInit == n = 0 /\\ size \\in 1..2 /\\ got = 0\n"
    body += "Next == n' = 1 - n /\\ UNCHANGED <<size, got>>\nInv == got <= size"
    assert (
        spectrace.check(write(body, STEPS + "INVARIANT Inv"), engine="python", strict=True).exit
        == 20
    )


def test_a_misspelt_field_in_a_property_is_a_slip(write):
    body = with_step(SOUND[0]) + "\nSteps == [][owner' = [owner EXCEPT !.di = 1]]_n"
    (entry,) = list_lost(spectrace.check(write(body, STEPS + "PROPERTY Steps"), engine="python"))
    assert not entry.is_excused


READ = 'J!ndJsonDeserialize("FILE")'
WRITTEN = "<<[to |-> 1], [to |-> 1]>>"


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("log", "last", "config", "code"),
    [
        (WRITTEN, 1, "POSTCONDITION Ends", 0),
        (WRITTEN, 1, "", 20),  # a workload
        (READ, 1, "", 0),
        (READ, 5, "", 20),  # nothing matches the last entry
    ],
)
def test_a_log_that_is_followed_need_not_use_its_whole_spec(
    log, last, config, code, engine, write, tmp_path
):
    body = f"""VARIABLES at, level
J == INSTANCE Json
Log == {log}
Init == at = 1 /\\ level = 0
Model == (level = 0 /\\ level' = 1) \\/ (level = 2 /\\ level' = 3) \\/ UNCHANGED level
Next == at <= Len(Log) /\\ at' = at + 1 /\\ level' = Log[at].to /\\ Model
Inv == level = 3 => at > 1
Ends == TLCGet("stats").diameter = Len(Log) + 1"""
    file = tmp_path / "log.ndjson"
    path = write(body.replace("FILE", file.as_posix()), f"{STEPS}INVARIANT Inv {config}")
    file.write_text(f'{{"to": 1}}\n{{"to": {last}}}\n')
    assert spectrace.check(path, engine=engine, strict=True).exit == code


def test_a_disjunction_after_an_assignment_needs_parentheses(write):
    body = "VARIABLES n, late\nInit == n = 0 /\\ late = FALSE\n"
    body += "Next == /\\ n' = 1\n        /\\ late' = late \\/ n > 0"
    assert "write `late' = (" in str(spectrace.check(write(body), engine="python"))


def test_a_module_can_read_its_specification(write):
    claims = r"""Spec == TLCGet("spec")
Names(S) == {each.name : each \in S}
ASSUME Names(Spec.actions) = {"Count", "Step"} /\ Names(Spec.invariants) = {"Small"}
ASSUME Names(Spec.variables) = {"n", "paid", "owner"} /\ Spec.impliedtemporals = {}
ASSUME \A each \in Spec.inits : each.name = "Init" /\ each.location.module = "Test"
"""
    path = write(f"{with_step(SOUND[0])}\n{claims}", STEPS + "INVARIANT Small")
    assert spectrace.check(path, engine="python").verdict == "holds"


@pytest.mark.slow
@pytest.mark.parametrize(("highest", "verdict"), [(90, "holds"), (91, "violated")])
def test_a_type_of_partial_functions_is_proved(highest, verdict, write):
    body = rf"""VARIABLE votes
Init == votes = <<>>
Next == \E n \in 1..3, v \in {{0, {highest}}} : votes' = (n :> v) @@ votes
TypeOK == votes \in UNION {{[S -> 0..90] : S \in SUBSET (1..3)}}"""
    result = spectrace.prove(write(body, STEPS + "INVARIANT TypeOK"), unbounded=True)
    assert result.verdict == verdict
