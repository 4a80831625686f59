"""Stated links and sites, compared with arithmetic on the rules."""

import json
import random

import pytest
from tiers import for_seeds

import spectrace

SPEC = """protocol beacons
network {}
type Node = 0..2
message Red(n: 0..4)
message Blue(n: 0..4)
process Node
    var round: 0..4 = 0
    var reds: set[(Node, 0..4)] = {{}}
    var blues: set[(Node, 0..4)] = {{}}
    action Flash
        require round < 4
        round += 1
        send Red(round)
        send Blue(round)
    on Red(n) from p
        reds += {{(p, n)}}
    on Blue(n) from p
        blues += {{(p, n)}}
terminal: true
"""
SITES = "[sites]\nnear = [2, 40]\nfar = [60, 4]\n"
ONE_WAY = [[0.001, 0.02], [0.03, 0.002]]
MEMBERS = {"Node": {0, 1, 2}, "near": {0, 2}, "far": {1}} | {f"Node-{n}": {n} for n in range(3)}


def draw_rule(rng, may_cut):
    one, other = rng.choices(list(MEMBERS), k=2)
    rule = rng.choice([{"between": [one, other]}, {"from": one, "to": other}, {"to": one}, {}])
    rule |= rng.choice([{}, {"message": "Red"}, {"message": "Blue"}])
    rule |= rng.choice([{}, {"during": "1.5s..3.5s"}, {"during": "2.5s.."}])
    if may_cut and rng.random() < 0.5:
        return rule | {"cut": rng.random() < 0.7}
    return rule | {"delay": f"{rng.randrange(1, 300)}ms"}


def predict_arrival(rules, source, target, message, sent):
    values = {"delay": f"{1000 * ONE_WAY[source % 2][target % 2]}ms", "cut": False}
    for rule in rules:
        ends = rule.get("between") or [rule.get("from", "Node"), rule.get("to", "Node")]
        ways = [ends, ends[::-1]] if "between" in rule else [ends]
        times = {"1.5s..3.5s": (2, 3), "2.5s..": (3, 4), None: (1, 2, 3, 4)}[rule.get("during")]
        has_ends = any(source in MEMBERS[a] and target in MEMBERS[b] for a, b in ways)
        if has_ends and sent in times and rule.get("message", message) == message:
            values |= rule
    return None if values["cut"] else sent + float(values["delay"][:-2]) / 1000


@pytest.mark.verdict
@pytest.mark.slow
@for_seeds(range(12), 300)
def test_messages_arrive_when_the_rules_say(seed, folder):
    rng = random.Random(seed)
    kind = ("set", "bag", "fifo")[seed % 3]
    rules = [draw_rule(rng, kind == "set") for _ in range(4)]
    tables = (
        "[[links]]\n" + "".join(f"{k} = {json.dumps(x)}\n" for k, x in r.items()) for r in rules
    )
    conditions, expected = {}, {}
    for n in range(16):
        source, target = rng.sample(range(3), 2)
        message, sent = rng.choice(["Red", "Blue"]), rng.randint(1, 4)
        conditions[f"m{n}"] = f"({source}, {sent}) in {message.lower()}s[{target}]"
        awaited = ["Red", message] if kind == "fifo" else [message]
        expected[f"m{n}"] = max(predict_arrival(rules, source, target, x, sent) for x in awaited)
    result = spectrace.run(
        SPEC.format(kind),
        network=SITES + "".join(tables),
        timers={"Flash": 1.0},
        time_to=conditions,
        duration=5,
        explore=None if seed < 3 else 0,
        record=folder / "run.ndjson",
    )
    assert result.outcome.time_to == pytest.approx(expected), rules
    assert spectrace.validate(SPEC.format(kind), folder / "run.ndjson").verdict == "accept"


@pytest.mark.parametrize("kind", ["bag", "fifo"])
def test_a_reliable_network_delivers_once_the_cut_is_over(kind):
    links = 'links = [{ delay = "10ms" }, { to = "Node-1", cut = true, during = "0..3s" }]'
    time_to = {"cut": "(0, 1) in reds[1]", "back": "(1, 1) in reds[0]"}
    result = spectrace.run(
        SPEC.format(kind), network=links, timers={"Flash": 1.0}, time_to=time_to, explore=0
    )
    assert result.outcome.time_to == pytest.approx({"cut": 3.01, "back": 1.01})


def test_a_link_loses_its_share_and_an_unused_one_is_listed():
    links = 'links = [{ message = "AppendEntries", loss = 0.2 }, { to = "client7", cut = true }]'
    result = spectrace.run("raft", network=links, duration=10, explore=0, check=False)
    counts = result.outcome.counts
    assert 0.15 < counts["lost"] / (counts["lost"] + counts["on AppendEntries"]) < 0.25
    assert [x.subject for x in result.not_checked if "links" in x.subject] == ["links[2]"]


def test_a_link_changes_nothing_before_its_period():
    def measure(network):
        run = spectrace.run("zab", network=network, clients=1, duration=1.5, explore=0, check=False)
        return run.outcome.latencies

    assert measure('links = [{ delay = "1s", during = "9s.." }]') == measure(None) != []


def test_what_has_no_effect_is_listed():
    network = SITES + '[places]\nfar = "client2"\n' + "[[links]]\nloss = 0.1\n" * 2
    metrics = {"final": {"x": "1 % (4 - round[0])"}, "time_to": {"y": "1 % round[0] == 5"}}
    result = spectrace.run(
        SPEC.format("set"), network=network, faults="delay=1", explore=0, **metrics
    )
    subjects = {"--faults delay", "the place of client2", "links[1]", "--final x", "--time-to y"}
    assert subjects <= {entry.subject for entry in result.not_checked if not entry.is_excused}
    assert result.outcome.final == result.outcome.time_to == {}


APART = SITES + '[places]\nnear = "Server"\nfar = "clients"\n'


def test_the_place_of_clients_adds_a_round_trip():
    result = spectrace.run("raft", network=APART, clients=1, duration=2, explore=0, check=False)
    assert 0.052 < min(result.outcome.latencies) < 0.06


@pytest.mark.slow
def test_a_comparison_counts_in_the_delays_of_its_network():
    result = spectrace.compare(
        "raft", network=APART, seed=1, condition=["normal", "one_client"], jobs=1
    )
    rounds, normal = result.rows
    assert rounds["rounds"] == 4
    assert 0.052 < normal["latency"] * normal["delay_seconds"] < 0.065
    assert "one delay is 13.25 ms" in str(result)


@pytest.mark.slow
def test_a_real_cluster_says_that_it_has_no_links(cli, tmp_path):
    (tmp_path / "beacons.spec").write_text(SPEC.format("set"))
    (tmp_path / "beacons.run.toml").write_text(SITES)
    done = cli("run", str(tmp_path / "beacons.spec"), "--duration", "0.5s")
    assert "sites: it has no effect without --simulate" in done.out


@pytest.mark.parametrize(
    ("mistake", "message"),
    [
        ('[[links]]\nto = "Node-3"\ncut = true', "no node, process, client or site `Node-3`"),
        ('[[links]]\nmessage = "Rde"\ncut = true', "no message `Rde`"),
        ("[[links]]\nloss = 5", "not a probability"),
        ("[[links]]\nloss = nan", "not a probability"),
        ("[[links]]\ndelay = 5", "not a time"),
        ('[[links]]\ndelay = "5ms..1ms"', "not a time"),
        ('[[links]]\ncut = "yes"', "not true or false"),
        ('[[links]]\nduring = "1s"\ncut = true', "no period"),
        ('[[links]]\nbetween = ["Node"]\ncut = true', "two ends"),
        ('[[links]]\ndealy = "1s"', "no key `dealy`"),
        ('\n[[links]]\nto = "Node"', "needs one of"),
        ("[sites]\na = [1]\nb = [1, 2]", "takes 2 round trips"),
        ('[places]\nmars = "Node"', "no site `mars`"),
    ],
)
def test_a_mistake_is_located(mistake, message, tmp_path):
    (tmp_path / "net.toml").write_text(f'[[links]]\nloss = 0.1\ndelay = "1s"\n{mistake}')
    with pytest.raises(spectrace.UsageError, match=f"net.toml:5: .*{message}"):
        spectrace.run(SPEC.format("set"), network=tmp_path / "net.toml", explore=0)


@pytest.mark.parametrize(
    ("text", "hint"),
    [("", "links = []"), ("[links]\ncut = true", "[[links]]"), ('[[links]]\nloss = "5%"', "0.25")],
)
def test_a_hint_says_what_to_write(text, hint, tmp_path):
    (tmp_path / "net.toml").write_text(text)
    with pytest.raises(spectrace.UsageError) as raised:
        spectrace.run(SPEC.format("set"), network=tmp_path / "net.toml", explore=0)
    assert hint in raised.value.hint
