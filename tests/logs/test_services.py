"""Logs as services write them: merged from several files, with equal times and handlers."""

import json
import re
from pathlib import Path
from unittest.mock import patch

import pytest
import z3

import spectrace
from spectrace.core.interface.loading import LoadOptions
from spectrace.logs.api.new_binding import draft_binding
from spectrace.logs.spec.solving.search import _Attempt
from spectrace.logs.validation.search import LogSearch

from .searches import racing, solving_first, solving_in_pieces, without_solver

MAIL = """protocol mail
sort Letter
network bag
message Post(letter: Letter)
single process Sender
    action Write(x: Letter)
        send Post(x)
single process Reader
    var seen: set[Letter] = {}
    on Post(item)
        seen += {item}
    action File(x: Letter)
        require x in seen and 2 * len(seen) > len(Letter)
instance pair: Letter = 2
"""
BINDING = """sizes.Letter = { from = "x" }
names.x = "Letter = x"
event = [
    { when = "ev == 'Write'", do = "Write" },
    { when = "ev == 'File'", do = "File" },
    { when = "ev == 'Read'", do = "on Post" },
]
"""
RECEIVE = """receive = { when = "ev not in ['Write', 'File']", message = "_" }
message.Post = { when = "true", letter = "body" }
"""
ONE_LETTER = 'not_checked = ["configuration size of Letter"]\n'  # the instance has two


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def validate(lines, binding, spec=MAIL, **options):
    Path("my.spec").write_text(spec)
    Path("binding.toml").write_text(binding)
    if lines:
        rows = (dict(zip(["ev", "x", "body"], x.split())) for x in lines.split(","))
        Path("log").write_text("".join(json.dumps(row) + "\n" for row in rows))
    return spectrace.validate("my.spec", "log", **options)


def extract(files):
    """A line is a second, a kind and a value."""
    rules = "line = '(?P<time>.+) (?P<what>.+) (?P<x>.+)'\n"
    rules += """event = [{ match.what = '.', give = { ev = "what", x = "x" } }]"""
    Path("rules.toml").write_text(rules)
    for name, lines in files.items():
        Path(name).write_text("".join(f"2030-01-02T03:04:0{x[0]}Z{x[1:]}\n" for x in lines))
    spectrace.extract("rules.toml", list(files), output="log")


@pytest.mark.parametrize("search", [racing, solving_first])
@pytest.mark.parametrize("name", ["letter", "item"])
def test_names_and_arguments_select_a_message(search, name):
    as_name = BINDING + f'names.{name} = "Letter = x"'
    as_argument = BINDING.replace("on Post", f"on Post({name} = x)")
    with search():
        for binding in (as_name, as_argument):
            lines = "Write a, Write b, Read b, Read a, File a"
            assert validate(lines, binding, instance="pair", strict=True).exit == 0
            result = validate("Write a, Write b, Read b, Read b", binding)
            assert result.place == "log:4" and "b)" in result.diagnosis.reasons[0]
        assert validate("Write a, Write b, Read a a", as_argument + RECEIVE).place is None
        result = validate("Write a, Write b, Read a b", as_argument + RECEIVE)
        assert result.place == "log:3" and "different messages" in result.diagnosis.reasons[0]


def test_names_yield_to_what_a_line_says_of_its_message():
    result = validate("Write a, Read b a", BINDING + RECEIVE + 'names.item = "Letter = x"')
    assert result.verdict == "accept" and "field x" in str(result)


def test_a_silent_handler_takes_any_message():
    binding = BINDING + 'names.item = "Letter = x"\nsilent = [{ do = "on Post" }]'
    assert validate("Write a, Write b, File b", binding).verdict == "accept"


def test_a_quorum_is_doubted_unless_its_instance_is_chosen():
    binding = BINDING + 'names.item = "Letter = x"'
    lines = "Write a, Write b, Read b, Read a, File a"
    assert "size of Letter" in str(validate(lines, binding))
    assert "size of Letter" in str(validate(lines + ", Write c", binding, instance="pair"))


def test_the_header_does_not_satisfy_a_negation():
    extract({"a.log": ["1 Write a", "2 Read a"]})
    assert validate("", BINDING + RECEIVE + ONE_LETTER).exit == 0


TICKETS = """protocol tickets
sort Ticket
var sold: set[Ticket] = {}
action Sell(x: Ticket)
    require x not in sold
    sold += {x}
action Use(x: Ticket)
    require x in sold
    sold -= {x}
"""


@pytest.mark.parametrize("is_wrong", [False, True])
def test_equal_times_survive_a_guessed_binding_and_cost_nothing(is_wrong):
    files = {f"host:{n}.log": [f"1 Sell t{n}{k}" for k in range(5)] for n in range(8)}
    files["host:0.log"] += ["1 Use t70", "2 Use t70"][: 1 + is_wrong]
    extract(files)
    Path("my.spec").write_text(TICKETS)
    guessed = draft_binding("log", "my.spec", LoadOptions(), "binding.toml")
    assert guessed.verdict == ("reject" if is_wrong else "accept")
    result = validate("", guessed.text, TICKETS)
    assert result.place == ("log:43" if is_wrong else None)
    assert result.data()["most_explanations"] <= 2


@pytest.mark.verdict
@pytest.mark.parametrize(("second", "verdict"), [(3, "reject"), (2, "inconclusive")])
def test_a_stale_read_is_rejected_unless_a_tie_excuses_it(second, verdict):
    spec = """protocol cached
sort Value
single process Store
    var value: Value? = none
    var cached: Value? = none
    action Write(x: Value)
        value := x
        cached := x if cached == none else cached
"""
    Path("my.run.toml").write_text("""data = ["Value"]
object = "register"
requests = { write.action = "Write", read = { process = "Store", reply = "cached" } }
""")
    binding = """sizes.Value = ["a", "b"]
event = [{ when = "ev == 'put'", do = "Write" }]
request = [{ name = "write", when = "ev == 'put'" }, { name = "read", when = "ev == 'get'" }]
reply = [{ when = "ev == 'put'", value = "missing" }, { when = "ev == 'get'", value = "x" }]
"""
    extract({"a.log": ["1 put a", "2 put b"], "b.log": ["1 get a", f"{second} get a"]})
    assert validate("", binding, spec).verdict == verdict


@pytest.mark.parametrize(
    ("keys", "limits"),
    [
        ("run = 1", ["`run = 1`"]),
        ("run = 2, limit = 1", ["`limit = 1`"]),
        ('when = "false"', ['`when = "false"`', "`run = 1`"]),
    ],
)
def test_a_rejection_names_the_limits_of_silent_steps(keys, limits):
    binding = BINDING.replace('do = "Write"', 'do = "Write; Write(x = body)"')
    binding = binding.replace('{ from = "x" }', '["a", "b"]')
    result = validate("Write a b, File a", binding + f'silent = [{{ do = "on Post", {keys} }}]')
    assert re.findall("`.*?`", result.diagnosis.reasons[-1]) == limits


METER = """protocol meter
record Reading(used: int, last: int?)
var meter: Reading = Reading(0, none)
action Draw(n: 1..1000000)
    require meter.used + n < 9000000
    meter := Reading(meter.used + n, n)
action Pay
    choose n in 1..meter.used
    meter.used -= n
"""
METER_BINDING = """after."meter.used" = "int(x) if has(x) else missing"
event = [{ when = "ev == 'Draw'", do = "Draw" }, { when = "ev == 'Pay'", do = "Pay" }]
"""


@pytest.mark.slow
@pytest.mark.parametrize(("used", "place"), [(2_000_007, None), (2_000_008, "log:152")])
def test_large_open_amounts_are_solved(used, place):
    result = validate(
        "Draw, Draw 1500000, Pay 7," * 50 + f"Draw, Draw {used}", METER_BINDING, METER
    )
    assert result.place == place and result.result.is_solved
    assert place is None or "meter.used" in result.diagnosis.reasons[0]


@pytest.mark.slow
def test_a_wrong_guess_makes_no_suspect():
    shown = []
    spec = METER.replace("1..1000000", "1..12")
    with without_solver():
        result = validate("Draw," * 14 + "Draw 170", METER_BINDING, spec, progress=shown.append)
    assert result.verdict == "accept" and not any("suspect" in x for x in shown)


def test_ids_that_cannot_take_a_silent_step_are_not_tried():
    binding = """sizes.Ticket = 5000
event = [{ do = "Sell(x = x)" }]
silent = [{ do = "Use; Use" }]
"""
    lines = "Sell Ticket1, Sell Ticket2, Sell Ticket1, Sell Ticket1"
    with without_solver():
        assert validate(lines, binding, TICKETS).place == "log:4"


@pytest.mark.parametrize(
    "claim",
    [
        "forall p: Node, x: Item. count[p][x] < 2",
        "forall p: Node, x: Item. x not in twice[p]",
        "forall x: Item. x not in queue",
        "forall x: Item. not sent Again(x, _)",
        "forall n: 0..99. not sent Again(_, n)",
    ],
)
def test_a_property_over_many_ids_sees_each_kind_of_change(claim):
    spec = f"""protocol items
sort Node, Item
message Again(x: Item, n: 0..99)
var count: map Node -> map Item -> 0..2 = {{p: {{x: 0 for x in Item}} for p in Node}}
var twice: map Node -> set[Item] = {{p: {{}} for p in Node}}
var queue: seq[Item] = []
action See(p: Node, x: Item)
    if count[p][x] == 1
        twice[p] += {{x}}
        queue += [x]
        send Again(x, 70)
    count[p][x] += 1
invariant Once: {claim}
"""
    binding = 'sizes = { Node = 2, Item = 99 }\nevent = [{ do = "See(p = ev, x = x)" }]'
    assert validate("Node1 Item7, Node2 Item7, Node2 Item7", binding, spec).place == "log:3"


@pytest.mark.slow
def test_an_election_without_votes_is_decided():
    Path("binding.toml").write_text("""sizes = { Node = 5, max_term = 4 }
event = [{ when = "won", do = "BecomeLeader(n = n, t = t)" }, { do = "Timeout(n = n, t = t)" }]
silent = [{ do = "Grant", run = 3 }]
""")
    winners = [(1, 1), (2, 2), (3, 3), (4, 4), (5, 4)]
    rows = ({"won": won, "n": f"Node{n}", "t": t} for n, t in winners for won in (False, True))
    Path("log").write_text("".join(json.dumps(row) + "\n" for row in rows))
    assert spectrace.validate("raft_election", "log").place == "log:10"


def test_a_refused_message_must_fit_the_arguments_too():
    spec = MAIL.replace("seen += {item}", "require item in seen")
    binding = BINDING.replace("on Post", "on Post(item = x)?") + RECEIVE + ONE_LETTER
    assert validate("Write a, Read a a", binding, spec).verdict == "accept"
    assert validate("Write a, Read b a", binding, spec).place == "log:2"


def test_a_name_of_two_fields_is_refused():
    spec = MAIL.replace("letter: Letter", "letter: Letter, item: Letter")
    spec = spec.replace("Post(x)", "Post(x, x)").replace("Post(item)", "Post(item, other)")
    with pytest.raises(spectrace.UsageError, match="no parameter or choice `item`"):
        validate("Write a", BINDING.replace("on Post", "on Post(item = x)"), spec)


def test_settling_may_run_out_of_work():
    error = z3.Z3Exception("max. resource limit exceeded")
    with solving_in_pieces(), patch("z3.Solver.consequences", side_effect=error) as query:
        result = validate("Write a, Write b, Read a, Read b, Read a", BINDING)
    assert query.called and result.place == "log:5" and result.result.is_solved


SEATS = """protocol seats
sort Guest
var held: map Guest -> bool = {g: false for g in Guest}
action Hold(x: Guest)
    require len({g for g in Guest if held[g]}) < 12
    held[x] := true
action Pay(x: Guest)
    require held[x]
action Miss(x: Guest)
    require not held[x]
action Lapse(g: Guest)
    require held[g]
    held[g] := false
"""
LAPSING = """sizes.Guest = { from = "x" }
names.x = "Guest = x"
silent = [{ do = "Lapse", run = 12 }]
event = [
    { when = "ev == 'Hold'", do = "Hold" },
    { when = "ev == 'Pay'", do = "Pay" },
    { when = "ev == 'Miss'", do = "Miss" },
]
"""
HOLDS = ", ".join(f"Hold g{n}" for n in range(14))


@pytest.mark.slow
def test_many_silent_steps_before_one_line_leave_time_for_the_solver():
    step = LogSearch._after_silent_step
    with patch.object(LogSearch, "_after_silent_step", autospec=True, side_effect=step) as steps:
        assert validate(HOLDS + ", Pay g0", LAPSING, SEATS).verdict == "accept"
    assert steps.call_count < 10_000  # the subsets of twelve seats take 24,576


@pytest.mark.slow
def test_a_contradiction_is_found_without_unrolling_all_silent_steps():
    with (
        solving_first(),
        patch("spectrace.logs.spec.solving.search.EASY_WORK", 1),
        patch.object(_Attempt, "_reject", autospec=True, side_effect=_Attempt._reject) as reject,
    ):
        assert validate(HOLDS + ", Miss g3, Pay g3", LAPSING, SEATS).place == "log:16"
    attempt = reject.call_args.args[0]
    assert attempt.has_postponed() and len(attempt._encoder.prefixes) == 2  # lines in its formula
