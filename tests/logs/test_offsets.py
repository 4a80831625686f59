"""Clocks that differ by constants: given and found offsets, and the advice of a rejection."""

import json
import random
import tomllib
from functools import cache
from itertools import product
from pathlib import Path

import pytest
from tiers import for_seeds

import spectrace
from spectrace.logs.validation import interleavings, offsets

from .skewed_clocks import SPECS, draw_log, write_case

pytestmark = pytest.mark.verdict
BY_TIME = '[order]\nby = "time"\n'
SPEC = """protocol shop
sort Node
var holders: set[Node] = {}
var x: 0..3 = 0
var is_due: bool = false
action Acquire(me: Node)
    require me not in holders
    holders += {me}
action Release(me: Node)
    require me in holders
    holders -= {me}
action Put(me: Node, k: 0..3)
    x := k
    is_due := true
action Get(me: Node, k: 0..3)
    require x == k
action Expire
    require is_due
    x := 0
    is_due := false
invariant Exclusive: len(holders) <= 1
"""
BINDING = """ignore = ["ev == 'noise'"]
[sizes]
Node = ["a", "b", "c"]
[names]
me = "Node = node"
k = "int = k"
""" + "".join(
    f'[[event]]\nwhen = "ev == \'{x}\'"\ndo = "{x}"\n' for x in ("Acquire", "Release", "Put", "Get")
)


def step(state, line):
    """SPEC in Python. Returns None for a step that it does not allow."""
    holder, x, is_due = state
    match line["ev"]:
        case "Acquire" if holder is None:
            return line["node"], x, is_due
        case "Release" if holder == line["node"]:
            return None, x, is_due
        case "Put":
            return holder, line["k"], True
        case "Get" if x == line["k"]:
            return state
    return None


def is_explained(lines, shift, uncertainty, expires, ends_free):
    """Tries every interleaving that the corrected times allow."""
    queues = [[x for x in lines if x["node"] == node and x["ev"] != "noise"] for node in "abc"]

    @cache
    def search(cut, state):
        heads = {n: queue[i] for n, (queue, i) in enumerate(zip(queues, cut)) if i < len(queue)}
        times = {n: x["ts"] - shift.get(x["node"], 0) for n, x in heads.items()}
        if not heads:
            return not ends_free or state[0] is None
        starts = [state, (state[0], 0, False)] if expires and state[2] else [state]
        return any(
            search(tuple(i + (m == n) for m, i in enumerate(cut)), after)
            for n, line in heads.items()
            if times[n] <= min(times.values()) + uncertainty
            for start in starts
            if (after := step(start, line))
        )

    return search((0, 0, 0), (None, 0, False))


def draw_lines(rng):
    lines, state, now = [], (None, 0, False), 100
    shift = {node: rng.choice([0, rng.randint(-4, 4)]) for node in "abc"}
    while len(lines) < 9:
        node = "abc"[len(lines)] if len(lines) < 3 else rng.choice("abc")
        line = {"node": node, "ev": rng.choice(["Acquire", "Release", "Put", "Get"])}
        line |= {"k": rng.randint(0, 3)} if line["ev"] in ("Put", "Get") else {}
        if (after := step(state, line)) or rng.random() < 0.1:
            state, now = after or state, now + rng.randint(0, 3)
            lines.append(line | {"ts": now + shift[node]})
    lines.sort(key=lambda x: x["ts"])
    lines.insert(rng.randrange(9), {"node": "a", "ev": "noise", "ts": rng.randint(90, 130)})
    return lines


def compare_with_brute_force(seed, folder, may_give_up=False):
    rng = random.Random(seed)
    lines = draw_lines(rng)
    limit, uncertainty = rng.choice([0, 2, 3, 5, 5]), rng.choice([0, 0, 1])
    given = {"b": rng.randint(-3, 3)} if not limit or rng.random() < 0.3 else {}
    expires, ends_free = rng.random() < 0.3, rng.random() < 0.3
    binding = 'at_end = ["holders == {}"]\n' * ends_free + BINDING
    binding += '[[silent]]\ndo = "Expire"\n' * expires + BY_TIME
    binding += f"uncertainty = {uncertainty}\nmax_offset = {limit}\n"
    binding += "".join(f"offsets.{node} = {x}\n" for node, x in given.items())
    (folder / "shop.spec").write_text(SPEC)
    (folder / "b.toml").write_text(binding)
    parts = {"all": lines} if seed % 2 else {n: [x for x in lines if x["node"] == n] for n in "abc"}
    for name, part in parts.items():
        (folder / name).write_text("".join(json.dumps(x) + "\n" for x in part))
    found = spectrace.validate(folder / "shop.spec", [folder / x for x in parts], folder / "b.toml")

    def explains(shift):
        return is_explained(lines, shift, uncertainty, expires, ends_free)

    shifts = (x for x in product(range(limit + 1), repeat=3) if 0 in x)
    is_correct = any(explains({n: x + given.get(n, 0) for n, x in zip("abc", s)}) for s in shifts)
    if may_give_up and found.exit == 20:
        assert "too many to rule out" in str(found)
        return
    assert (found.verdict, found.exit) == (("accept", 0) if is_correct else ("reject", 14))
    if is_correct:
        named = found.data()["offsets"]
        added = [named.get(node, 0) - given.get(node, 0) for node in "abc"]
        assert explains(named) and max(added) - min(added) <= limit


@for_seeds(range(14), 3000)
def test_offsets_agree_with_brute_force(seed, folder):
    compare_with_brute_force(seed, folder)


@for_seeds(range(10), 2000)
def test_the_complete_search_needs_no_guess(seed, folder):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(interleavings.Interleaver, "guess_offsets", lambda *_: None)
        compare_with_brute_force(seed, folder)


@for_seeds(range(6), 1000)
def test_giving_up_is_never_a_wrong_verdict(seed, folder):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(offsets, "MIN_TRIES", 0)
        patch.setattr(offsets, "GUESSING_TRIES", 0)
        patch.setattr(offsets, "COMPLETE_TRIES", 40 * (seed % 3 > 0))
        patch.setattr(interleavings, "MAX_LAYER", 0)
        compare_with_brute_force(seed, folder, may_give_up=True)


def validate(folder, name, lines, order, **keywords):
    return spectrace.validate(*write_case(folder, name, lines, order), **keywords)


@pytest.mark.parametrize(
    ("name", "count"),
    [
        ("lock", 300),
        ("replicated", 300),
        *(pytest.param(name, 10_000, marks=pytest.mark.slow) for name in SPECS),
    ],
)
def test_a_clock_that_is_ahead_is_found_in_about_one_pass(name, count, tmp_path, monkeypatch):
    take, tries = interleavings.Interleaver.take, []
    monkeypatch.setattr(interleavings.Interleaver, "take", lambda *x: tries.append(1) or take(*x))
    monkeypatch.setattr(interleavings, "PATIENCE", count // 5 if name == "lock" else 2_000)
    monkeypatch.setattr(interleavings, "KEPT_POINTS", 100)
    lines = draw_log(name, count, {"n3": count // 7})
    found = validate(tmp_path, name, lines, BY_TIME + f'max_offset = "{count // 5}ms"')
    assert (found.verdict, found.exit) == ("accept", 0)
    assert len(tries) < 2 * count + 5_000
    pasted = str(found).partition("offsets = ")[2].partition("}")[0]
    assert validate(tmp_path, name, lines, f"{BY_TIME}offsets = {pasted}}}").exit == 0


@pytest.mark.slow
@pytest.mark.parametrize("name", ["fenced", "replicated", "jobs"])
def test_a_fault_is_rejected_at_its_line_although_the_clocks_differ(name, tmp_path):
    lines = draw_log(name, 1500, {"n3": 1500})
    lines.insert(1000, lines[1000])
    found = validate(tmp_path, name, lines, BY_TIME + 'max_offset = "2s"')
    assert (found.verdict, found.exit, found.place[-5:]) == ("reject", 14, ":1002")


def test_an_offset_beyond_the_limit_is_not_found(tmp_path):
    lines = draw_log("fenced", 40, {"n3": -150})
    assert validate(tmp_path, "fenced", lines, BY_TIME + 'offsets.n3 = "-0.15s"').exit == 0
    found = validate(tmp_path, "fenced", lines, BY_TIME + 'max_offset = "0.1s"')
    assert (found.verdict, found.exit) == ("reject", 14)
    assert "no other offsets within `max_offset` explain the log" in str(found)


def test_the_clock_of_a_single_node_needs_no_offset(tmp_path):
    lines = [x | {"node": "n1"} for x in draw_log("lock", 4, {})]
    assert validate(tmp_path, "lock", lines, BY_TIME + "max_offset = 1").exit == 0


MISTAKES = {
    'max_offset = "2s"': "`max_offset` has no effect, as the order is by file",
    'uncertainty = "2s"': "`uncertainty` has no effect, as the order is by file",
    'by = "time"\nuncertainty = 1\nnode = "host"': "no effect, as no line has `host`",
    'by = "time"\nmax_offset = 1\nnode = "host"': "log.ndjson:1: this line has no `host`",
    'by = "time"\noffsets.n33 = 1': "no line is of the node `n33`",
    'by = "time"\noffsets.n3 = "soon"': "`offsets` of .order. is 'soon', which is no duration",
    'by = "time"\nmax_offset = 1\ntime = "float(\'inf\')"': "a time must be finite",
    'by = "time"\nmax_offset = -1': "`max_offset` of .order. is -1, which is no duration",
}


@pytest.mark.parametrize("keys", MISTAKES, ids=lambda x: x.replace("\n", " "))
def test_a_setting_that_cannot_apply_is_refused(keys, tmp_path):
    with pytest.raises(spectrace.UsageError, match=MISTAKES[keys]):
        validate(tmp_path, "lock", draw_log("lock", 20, {}), f"[order]\n{keys}")


@pytest.mark.parametrize("keys", ["offsets.n3 = 1", "max_offset = 1"])
def test_offsets_need_the_whole_log(keys, tmp_path):
    with pytest.raises(spectrace.UsageError, match="--follow"):
        validate(tmp_path, "lock", draw_log("lock", 20, {}), BY_TIME + keys, follow=True)


def read_block(result):
    """The `[order]` block of a rejection, as it is printed."""
    assert (result.verdict, result.exit) == ("reject", 14)
    _, title, rest = str(result).partition("  [order]\n")
    return title + rest.partition("\n\n")[0]


@pytest.mark.parametrize(
    ("count", "ahead", "key"), [(30, 9, "uncertainty"), (150, 400, "max_offset")]
)
@pytest.mark.parametrize("order", ["", BY_TIME], ids=["by file", "by time"])
def test_the_printed_order_passes_a_log_with_a_wrong_clock(count, ahead, key, order, tmp_path):
    lines = draw_log("fenced", count, {"n3": ahead})
    block = read_block(validate(tmp_path, "fenced", lines, order))
    assert key in tomllib.loads(block)["order"]
    assert validate(tmp_path, "fenced", lines, block).exit == 0


def test_offsets_are_advised_for_a_short_log_if_many_lines_are_overtaken(tmp_path):
    lines = draw_log("fenced", 40, {"n3": 100})
    block = read_block(validate(tmp_path, "fenced", lines, ""))
    assert "max_offset" in tomllib.loads(block)["order"]
    assert validate(tmp_path, "fenced", lines, block).exit == 0


@for_seeds(range(8), 600)
def test_the_printed_order_gets_past_the_rejected_line(seed, folder):
    lines = [x for x in draw_lines(random.Random(seed)) if x["ev"] != "noise"]
    (folder / "shop.spec").write_text(SPEC)
    (folder / "log").write_text("".join(json.dumps(x) + "\n" for x in lines))

    def run(order):
        (folder / "b.toml").write_text(BINDING.partition("\n")[2] + order)
        return spectrace.validate(folder / "shop.spec", folder / "log", folder / "b.toml")

    first = run("")
    if first.verdict == "reject" and (block := read_block(first)):
        second = run(block)
        assert second.exit == 0 or second.result.search.failures.first_open > first.result.explained


TURNS = [("n1", "Acquire", 0), ("n2", "Acquire", 1), ("n1", "Release", 1.04)]


def write_turns(turns, start=1772618401):
    return [{"ts": start + time, "node": node, "ev": ev} for node, ev, time in turns]


def test_only_the_uncertainty_may_be_infinite(tmp_path):
    lines = write_turns(TURNS)
    assert validate(tmp_path, "lock", lines, BY_TIME + "uncertainty = inf").exit == 0
    with pytest.raises(spectrace.UsageError, match="is inf, which is no duration"):
        validate(tmp_path, "lock", lines, BY_TIME + "max_offset = inf")


def test_the_advice_names_the_field_of_the_node(tmp_path):
    spec, log, binding = map(Path, write_case(tmp_path, "lock", write_turns(TURNS), ""))
    log.write_text(log.read_text().replace("node", "worker"))
    binding.write_text(binding.read_text().replace("= node", "= worker"))
    found = spectrace.validate(spec, log, binding)
    assert not read_block(found)
    assert "only if each `worker` is a machine with its own clock" in " ".join(str(found).split())
    named = tmp_path / "named.toml"
    named.write_text(binding.read_text() + '[order]\nnode = "worker"')
    found = spectrace.validate(spec, log, named)
    assert "replace the binding's [order] by:" in str(found)
    block = read_block(found)
    assert tomllib.loads(block)["order"] == {"by": "time", "node": "worker", "uncertainty": "50ms"}
    binding.write_text(binding.read_text() + block)
    assert spectrace.validate(spec, log, binding).exit == 0


@pytest.mark.parametrize(("other", "has_block"), [("b.log", True), ("a.log.1", False)])
def test_a_field_is_the_node_if_each_value_has_its_own_log(other, has_block, tmp_path):
    lines = [
        {"i": i, "ts": x["ts"], "ev": x["ev"], "worker": x["node"], "at": f"{file}:{i}"}
        for i, (x, file) in enumerate(zip(write_turns(TURNS), ["a.log", other, "a.log"]), 2)
    ]
    found = validate_shop(tmp_path, *use_workers(lines))
    assert ('node = "worker"' in read_block(found)) == has_block


def use_workers(lines):
    spec = SPEC.replace("require me not in holders", "require holders == {}")
    binding = BINDING.replace("= node", "= worker").replace('"a", "b", "c"', '"n1", "n2"')
    return lines, "", spec, binding


def test_the_order_is_not_blamed_for_a_line_without_a_node(tmp_path):
    turns = [("n1", "Acquire", 0), ("n1", "Release", 1), ("n2", "Acquire", 2), ("n2", "Release", 3)]
    lines = [{"ts": x["ts"], "ev": x["ev"], "worker": x["node"]} for x in write_turns(turns)]
    found = validate_shop(tmp_path, *use_workers([*lines, {"ts": 1772618405, "ev": "Release"}]))
    assert found.exit == 14 and "may be to blame" not in str(found)


def test_offsets_are_not_advised_if_a_line_has_no_node(tmp_path):
    turns = [(n, ev, 10 * i + t) for i in range(30) for n, ev, t in OVERLAP]
    lines = [*write_turns(turns), {"ts": 1772619000, "ev": "Put", "k": 1}]
    assert "max_offset" in read_block(validate_shop(tmp_path, lines[:-1], ""))
    block = read_block(validate_shop(tmp_path, lines, ""))
    assert "uncertainty" in block
    assert validate_shop(tmp_path, lines, "", binding=BINDING + block).verdict == "accept"


def test_without_times_the_advice_has_no_block(tmp_path):
    lines = [{"node": node, "ev": ev} for node, ev, _ in TURNS]
    found = validate(tmp_path, "lock", lines, "")
    assert not read_block(found) and "log times or message ids" in str(found)


def test_lines_with_equal_times_need_no_uncertainty(tmp_path):
    lines = write_turns([*TURNS[:2], ("n1", "Release", 1)])
    block = read_block(validate(tmp_path, "lock", lines, ""))
    assert "uncertainty" not in block and validate(tmp_path, "lock", lines, block).exit == 0


INNOCENT_ORDERS = {
    "an hour apart": [("n1", "Acquire", 0), ("n2", "Acquire", 3600), ("n1", "Release", 7200)],
    "one node": [("n1", "Release", 0), ("n1", "Acquire", 0.01), ("n2", "Release", 0.02)],
    "never released": [("n1", "Acquire", 0), ("n2", "Acquire", 0.01), ("n3", "Acquire", 0.02)],
}


@pytest.mark.parametrize("case", INNOCENT_ORDERS)
def test_the_order_is_not_blamed_for_a_fault(case, tmp_path):
    found = validate(tmp_path, "lock", write_turns(INNOCENT_ORDERS[case]), "")
    assert found.exit == 14 and "may be to blame" not in str(found)


def validate_shop(folder, lines, keys, spec=SPEC, binding=BINDING):
    (folder / "shop.spec").write_text(spec)
    (folder / "log").write_text("".join(json.dumps(x) + "\n" for x in lines))
    (folder / "b.toml").write_text(keys + "\n" + binding)
    return spectrace.validate(folder / "shop.spec", folder / "log", folder / "b.toml")


OVERLAP = [("a", "Acquire", 0), ("b", "Acquire", 1), ("a", "Release", 2), ("b", "Release", 3)]
UP_TO = 'order.by = "time"\norder.max_offset = '


def test_offsets_are_found_on_either_side_of_those_that_fail(tmp_path, monkeypatch):
    monkeypatch.setattr(interleavings.Interleaver, "guess_offsets", lambda *_: None)
    lines = [{"ev": "Put", "k": 1}, *write_turns(OVERLAP, 10)]  # a header needs no node
    found = validate_shop(tmp_path, lines, f'at_end = ["x == 1"]\n{UP_TO}5')
    named = found.data()["offsets"]
    assert found.exit == 0 and not -1 < named["b"] - named["a"] < 3


@pytest.mark.parametrize(
    ("keys", "has_work", "code"),
    [("", True, 14), ("", False, 20), ("order.loose = \"ev == 'Put'\"", True, 20)],
)
def test_without_a_complete_search_only_an_uncertainty_can_reject(
    keys, has_work, code, tmp_path, monkeypatch
):
    """The search for offsets does not try the last steps of killed processes everywhere."""
    monkeypatch.setattr(interleavings, "PATIENCE", -100)
    if not has_work:
        monkeypatch.setattr(offsets, "MIN_TRIES", 0)
        monkeypatch.setattr(offsets, "COMPLETE_TRIES", 0)
    keys += f'\nunlogged = {{ when = "ev == \'Put\'", do = "Expire" }}\n{UP_TO}5'
    assert validate_shop(tmp_path, write_turns(OVERLAP[:2], 10), keys).exit == code


def test_a_limit_of_the_search_rules_out_no_offsets(tmp_path):
    lines = [{"node": "a", "ev": "Put", "ts": 1}, {"node": "b", "ev": "Release", "ts": 2}]
    keys = f'unlogged = {{ when = "false", do = "Expire" }}\n{UP_TO}2\nstates = '
    assert [validate_shop(tmp_path, lines, f"{keys}{n}").exit for n in (1, 100)] == [20, 14]


POST = """protocol post
sort Node
message Note
process Node
    var notes: 0..9 = 0
    action Write(other: Node)
        send Note to other
    on Note
        notes += 1
    action Read(k: 0..9)
        require notes == k
"""
POSTING = """sizes.Node = ["a", "b", "c"]
names = { self = "Node = node", other = "Node = to", k = "int = k" }
send = { each = "[id] if ev == 'write' else []", id = "it", message = "{'type': 'Note'}" }
receive = { when = "ev == 'get'", id = "id", message = "missing" }
event = [{ when = "ev == 'write'", do = "Write" }, { when = "ev == 'read'", do = "Read" }]
"""
WRITE = {"node": "a", "ev": "write", "to": "b", "id": 1}
READ = {"node": "b", "ev": "read", "k": 1}


def test_a_silent_receipt_needs_its_send_first(tmp_path):
    keys = 'silent = [{ do = "on Note" }]\n'
    lines = [READ | {"ts": 1}, WRITE | {"ts": 4}]
    codes = [
        validate_shop(tmp_path, lines, f"{keys}{UP_TO}{n}", POST, POSTING).exit for n in (2, 3)
    ]
    assert codes == [14, 0]
    assert (
        validate_shop(tmp_path, lines[::-1], keys + "not_checked = ['ts']", POST, POSTING).exit == 0
    )


def test_an_id_that_two_nodes_send_excuses_no_wrong_line(tmp_path):
    lines = [WRITE, WRITE | {"node": "c"}, {"node": "b", "ev": "get", "id": 1}, READ | {"k": 2}]
    assert validate_shop(tmp_path, lines, 'order.by = "pairs"', POST, POSTING).exit == 14


def test_a_first_line_may_be_too_early(tmp_path):
    lines = write_turns([("a", "Get", 0), ("b", "Put", 0.5)])
    block = read_block(validate_shop(tmp_path, [x | {"k": 1} for x in lines], 'order.by = "time"'))
    assert 'uncertainty = "1s"' in block
