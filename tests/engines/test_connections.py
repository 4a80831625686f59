"""`network tcp` on hand-written specs: each rule, the reports, and the commands that refuse it.

fuzz/test_connections.py compares random specs with the oracle.
"""

import json
from textwrap import indent

import pytest

import spectrace
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.liveness import build_graph

SHOP = """\
protocol shop
network tcp
message Order(n: 1..2)
message Done

single process Client
    var next: 1..3 = 1
    var done: int = -1

    action Buy
        require next < 3
        send Order(next)
        next += 1

    on Done
        done := connection

    on disconnect(Server)
        pass

single process Server
    durable got: seq[1..2] = []

    on Order(n)
        got += [n]
        send Done

terminal: true
instance breaks: fault disconnect <= 2
instance crashes: fault crash(Server) <= 1, fault crash(Client) <= 1
instance both: fault crash(Server) <= 1, fault disconnect <= 2
"""
BUY = "Client: Buy"
BREAK = "the network breaks connection 0 between Server and Client"
LEARNS = "Client learns that connection 0 to Server is broken"
SERVER_LEARNS = "Server learns that connection 0 to Client is broken"
FIRST, SECOND = "Server receives Order(1)", "Server receives Order(2)"
STORIES = {
    "a break may lose the last": (True, [BUY, BUY, BREAK, FIRST, "expect not sent Order"]),
    "but not only the first": (False, [BUY, BUY, BREAK, SECOND]),
    "it may lose nothing": (True, [BUY, BUY, BREAK, FIRST, SECOND]),
    "a later message is lost": (False, [BREAK, BUY, FIRST]),
    "the next connection works": (True, [BREAK, LEARNS, BUY, f"{FIRST} on connection 1"]),
    "a newer one overtakes": (True, [BUY, BREAK, LEARNS, BUY, SECOND, FIRST]),
    "nothing follows the notice": (False, [BUY, BREAK, SERVER_LEARNS, FIRST]),
    "the notice may be late": (True, [BREAK, LEARNS, BUY, FIRST, SERVER_LEARNS]),
    "a reply keeps the connection": (
        False,
        [BUY, BREAK, LEARNS, BUY, SECOND, "Client receives Done", FIRST, "Client receives Done"],
    ),
    "an unused one does not break": (False, [BREAK, BREAK.replace("0", "_")]),
    "notices are in order": (
        False,
        [BREAK, LEARNS, BREAK.replace("0", "1"), SERVER_LEARNS.replace("0", "1")],
    ),
}
CRASH_STORIES = {
    "what is on its way is lost": (False, [BUY, "Server crashes", FIRST]),
    "what it has sent may arrive": (True, [BUY, "Client crashes", FIRST]),
    "the peer learns of it": (True, ["Server crashes", LEARNS]),
    "the process itself does not": (False, ["Client crashes", LEARNS]),
    "both may restart and not be told": (
        True,
        ["Client crashes", BUY, "Server crashes", f"{FIRST} on connection 1"],
    ),
    "it restarts connected": (True, ["Client crashes", BUY, f"{FIRST} on connection 1"]),
}
CRASH, NEXT = "Server crashes", f"{FIRST} on connection 1"
LEARNS_AGAIN = LEARNS.replace("0", "1")
RECONNECT_STORIES = {
    "a message waits for the reconnect": (True, [BREAK, LEARNS, BUY, CRASH, NEXT]),
    "even if both know of the break": (True, [BREAK, LEARNS, SERVER_LEARNS, BUY, CRASH, NEXT]),
    "or the crash breaks that one too": (True, [BREAK, LEARNS, CRASH, LEARNS_AGAIN]),
    "one that has delivered is open": (False, [BREAK, LEARNS, BUY, BUY, NEXT, CRASH, SECOND]),
    "the old one is lost all the same": (False, [BUY, BREAK, LEARNS, CRASH, FIRST]),
    "so is one that broke unopened": (
        False,
        [BREAK, LEARNS, BUY, BREAK.replace("0", "1"), CRASH, FIRST],
    ),
    "a restart may be behind": (
        True,
        [BREAK, LEARNS, BREAK.replace("0", "1"), CRASH, SERVER_LEARNS.replace("0", "1")],
    ),
}
INSTANCES = {"breaks": STORIES, "crashes": CRASH_STORIES, "both": RECONNECT_STORIES}


def tell(lines, is_possible=True, instance="breaks", spec=SHOP):
    head = f"{'impossible ' * (not is_possible)}scenario Story in {instance}\n"
    return spec + head + indent("\n".join(lines), "    ") + "\n"


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", [name for stories in INSTANCES.values() for name in stories])
def test_the_rules_of_the_manual(name):
    instance = next(x for x, stories in INSTANCES.items() if name in stories)
    is_possible, lines = INSTANCES[instance][name]
    result = spectrace.check(tell(lines, is_possible, instance), instance, engine="python")
    assert result.verdict == "holds", str(result)


def test_the_lines_of_a_scenario_are_formatted(cli, tmp_path):
    lines = [BREAK.replace("0", "_"), LEARNS, BUY, f"{FIRST} from Client on connection 1"]
    path = tmp_path / "shop.spec"
    path.write_text(tell(lines))
    cli("fmt", str(path))
    assert path.read_text().endswith(indent("\n".join(lines), "    ") + "\n")


WAITING = """\
protocol waiting
network tcp
message Job
single process Worker
    var taken: set[0..1] = {}
    fair on Job
        require connection == 1 or 1 in taken
        taken += {connection}
single process Boss
    var posts: int = 0
    fair action Post
        require posts == 0
        posts := 1
        send Job
    fair on disconnect(Worker)
        posts := 0
liveness Taken: always (enabled Job implies eventually 1 in taken)
terminal: not sent Job or taken == {}
instance one: fault disconnect <= 1
"""


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("engine", ["python", "native"])
def test_a_waiting_message_holds_up_no_other_connection(engine):
    text = WAITING + "reachable Both: taken == {0, 1}\n"
    assert spectrace.check(text, engine=engine).verdict == "holds"


ENDLESS = """\
protocol endless
network tcp
message Ping(is_old: bool)
message Pong
single process Client
    var started: bool = false
    fair action Start
        require not started
        started := true
        send Ping(true)
    fair on disconnect(Server)
        send Ping(false)
    fair on Pong
        send Ping(false)
single process Server
    fair on Ping(is_old)
        if not is_old
            send Pong
liveness Drains: eventually always not sent Ping(true)
terminal: true
instance each: fault disconnect <= 1
instance together: fault disconnect <= 1, jointly fair on Ping
"""


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("engine", ["python", "native", "symbolic"])
def test_endless_traffic_starves_no_older_connection(engine):
    assert spectrace.check(ENDLESS, "each", engine=engine).verdict == "holds"
    assert spectrace.check(ENDLESS, "together", engine=engine).verdict == "violated"


def test_a_message_that_waits_on_a_broken_connection_is_a_deadlock():
    text = WAITING.replace("connection == 1 or", "").replace(" or taken == {}", " or 1 in taken")
    text = text.replace("        posts := 0\n", "        pass\n")
    assert spectrace.check(text, engine="python").verdict == "deadlock"


def test_a_send_on_a_broken_connection_needs_no_room():
    text = SHOP.replace("network tcp", "network tcp capacity 1").replace(
        "    action Buy\n", "    action Buy\n        require next == 1 or late\n"
    )
    text = text.replace("    var done", "    var late: bool = false\n    var done")
    text = text.replace("    on Done\n", "    action Wait\n        late := true\n    on Done\n")
    lines = [BUY, BREAK, "Client: Wait", BUY, FIRST]
    text = tell(lines, spec=text)
    assert spectrace.scenario(text, "Story").exit == 0


# Reports

SILENT = SHOP.replace("        pass", "        done := -2") + (
    "invariant Whole: not (done == -2 and got == [1] and next == 3 and in_flight == 0)\n"
)


def test_a_counterexample_shows_the_break_the_losses_and_the_notice():
    text = str(spectrace.check(SILENT, engine="python"))
    assert "the network breaks connection 0 between Client and Server" in text
    assert "lost: Order(2) to Server from Client on connection 0" in text
    assert "lost: Done to Client from Server on connection 0" in text
    assert LEARNS in text


@pytest.mark.parametrize(
    ("notation", "arrow"), [("mermaid", "p0-xp1: "), ("plantuml", "p0 ->x p1")]
)
def test_a_diagram_shows_them_too(notation, arrow, cli, tmp_path):
    spec, trace = tmp_path / "shop.spec", tmp_path / "trace.itf.json"
    spec.write_text(SILENT)
    cli("export", str(spec), "--to", "itf", "-o", str(trace))
    lines = cli("show", str(trace), "--as", notation).out.splitlines()
    assert any(arrow in line and "Order(2)" in line for line in lines)
    assert any("breaks connection 0" in line for line in lines)
    assert any("learns that connection 0" in line for line in lines)


def test_the_explorer_tells_the_breaks_apart():
    explorer = spectrace.explorer(SHOP)
    explorer.take(BUY)
    breaks = [step for step in explorer.data()["next"] if "breaks" in step["label"]]
    assert sorted(len(step.get("lost", ())) for step in breaks) == [0, 1]


@pytest.mark.slow
def test_a_missing_handler_is_not_reported_as_unused():
    text = SHOP.replace("    on disconnect(Server)\n        pass\n", "")
    text = text.replace("send Done", "send Done\n        send Note\n\n    on Note\n        pass")
    text += "message Note\ninvariant Few: len(got) < 5\n"
    for instance in ("breaks", "crashes"):
        result = spectrace.check(text, instance, engine="python")
        assert result.verdict == "holds"
        assert "disconnect" not in json.dumps(result.data()["not_checked"])


def test_a_dead_handler_is_not_masked_by_that_of_another_process():
    text = SHOP + "invariant Few: len(got) < 3\nsingle process Monitor\n"
    text += "    var seen: bool = false\n    on disconnect(Server)\n        require seen\n"
    result = spectrace.check(text + "        seen := false\n", engine="python", strict=True)
    assert result.exit == 20 and "on disconnect(Server)" in str(result)


@pytest.mark.parametrize("others", [SHOP, SHOP.split("instance")[0]], ids=["covered", "forgotten"])
def test_a_handler_without_a_fault_asks_for_one(others):
    text = others + "invariant Few: len(got) < 3\ninstance calm:\n    expect holds\n"
    result = spectrace.check(text, "calm", engine="python", strict=True)
    assert result.exit == 0 and "no fault of this instance" in json.dumps(result.data())


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        ([LEARNS], "the connection is not broken"),
        ([BREAK, LEARNS, LEARNS], "not the next connection"),
        ([BUY, BREAK, "expect sent Order", SERVER_LEARNS], "must first receive the rest"),
        ([BREAK, BREAK.replace("0", "_")], "neither end has moved"),
        ([BUY, BUY, SECOND], "no such Order is next on its connection"),
    ],
)
def test_an_impossible_scenario_names_its_cause(lines, reason):
    assert reason in " ".join(str(spectrace.check(tell(lines), engine="python")).split())


@pytest.mark.slow
def test_a_hang_suggests_a_fair_handler():
    text = (
        SHOP.replace("        pass", "        done := 0") + "liveness Done: eventually done >= 0\n"
    )
    text = text.replace("    action", "    fair action").replace("    on Done", "    fair on Done")
    text = text.replace("    on Order", "    fair on Order")
    result = spectrace.check(text, engine="python")
    assert "`fair on disconnect(Server)` would exclude it" in " ".join(str(result).split())


def test_a_deadlock_says_why_no_break_is_noticed():
    text = " ".join(str(spectrace.check(SHOP.replace("terminal: true", ""))).split())
    assert "on disconnect(Server) — the connection is not broken" in text
    assert "missing" not in text


def test_nothing_waits_for_a_stopped_process():
    lines = ["Server stops", LEARNS, BUY, "expect sent Order"]
    text = tell(lines, False, "stops", SHOP + "instance stops: fault stop(Server) <= 1\n")
    assert spectrace.check(text, "stops", engine="python").verdict == "holds"


@pytest.mark.slow
@pytest.mark.parametrize(("breaks", "verdict"), [(0, "holds"), (1, "violated")])
def test_a_stop_before_a_reconnect_may_go_unnoticed(breaks, verdict):
    text = f"""protocol gone
network tcp
message Ask
single process Client
    var told: int = 0
    fair action Call
        require told == {breaks} and not called
        called := true
        send Ask
    var called: bool = false
    fair on disconnect(Server)
        told += 1
single process Server
    durable served: bool = false
    fair on Ask
        served := true
liveness Ends: (called and sent Ask) leads_to (served or told > {breaks})
terminal: true
instance stops: fault stop(Server) <= 1, fault disconnect <= {breaks}
"""
    assert spectrace.check(text, "stops", engine="python").verdict == verdict


def test_a_variable_that_hides_the_connection_gets_a_warning(cli, tmp_path):
    path = tmp_path / "shop.spec"
    path.write_text(SHOP.replace("    var done", "    var connection: int = 0\n    var done"))
    assert "own `connection`" in cli("check", str(path), "--engine", "python").out


PLAIN = SHOP.replace("    on disconnect(Server)\n        pass\n", "").replace("connection", "0")
PLAIN += "invariant Few: len(got) < 5\n"


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("network", "is_said"), [("fifo", True), ("bag", True), ("tcp", False)], ids=str
)
def test_a_verdict_says_that_messages_survive_a_crash(network, is_said):
    text = PLAIN.replace("tcp", network).replace("fault disconnect <= 2", "fault stop(Server) <= 1")
    result = spectrace.check(text, "crashes", engine="python", strict=True)
    assert ("a crash loses no message" in " ".join(str(result).split())) == is_said
    assert result.exit == 0
    assert "loses no" not in str(spectrace.check(text, "breaks", engine="python"))


# Names and refusals


@pytest.mark.parametrize("network", ["fifo", "tcp"])
def test_the_new_words_stay_names(network):
    text = f"""\
protocol names
network {network}
enum tcp = breaks, learns, between, broken, that
message disconnect(connection: tcp)
single process is
    var connection: tcp = breaks
    action broken
        require connection == breaks
        connection := learns
        send disconnect(between)
    on disconnect(x)
        connection := x
reachable Told: connection == between
terminal: true
scenario Story
    is: broken
    is receives disconnect(connection = between)
"""
    assert spectrace.check(text, engine="python").verdict == "holds"


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("network tcp", "network fifo", "`on disconnect` needs connections"),
        ("fault disconnect <= 2", "network bag", "`connection` needs connections"),
        ("fault disconnect", "fault loss", "a tcp network has no `fault loss`"),
        ("fault disconnect", "fault byzantine(Client)", "has no `fault byzantine`"),
        ("fault disconnect", "fault disconnect(Order)", "`disconnect` has no argument"),
        ("disconnect(Server)", "disconnect", "needs the kind of process"),
        ("disconnect(Server)", "disconnect(Sever)", "Server"),
        ("disconnect(Server)", "disconnect(Client)", "no peer of its own kind"),
        ("next < 3", "connection < 3", "only a handler has a `connection`"),
        ("terminal: true", "terminal: enabled disconnect", "cannot test `on disconnect`"),
    ],
)
def test_a_mistake_is_located(old, new, message, cli, tmp_path):
    path = tmp_path / "shop.spec"
    path.write_text(SHOP.replace(old, new))
    result = cli("check", str(path))
    assert result.code == 2
    assert message in result.err and "shop.spec:" in result.err


def test_a_break_needs_connections():
    with pytest.raises(spectrace.BindError, match="a fifo network has no connections"):
        spectrace.check(PLAIN.replace("tcp", "fifo"))


# The same protocol without `tcp`: each connection is a process that relays its messages. A message
# that a link has not relayed when it breaks is lost, and the notice follows the others.

ENDS = """\
single process Client
    var asked: 0..2 = 0
    var answers: seq[0..2] = []
    var closed: int = 0
    {client}
    action Ask
        require asked < 2
        asked += 1
        send {Question}

    on Answer{source}
        answers += [connection]
        {client_moves}

    on {ClientClosed}
        {client_notices}
        closed += 1

single process Server
    var heard: seq[0..2] = []
    var ended: int = 0
    var pushed: bool = false
    {server}
    action Push
        require not pushed
        pushed := true
        send {Push}

    on Question{source}
        heard += [connection]
        {server_moves}
        send {Reply}

    on {ServerClosed}
        {server_notices}
        ended += 1
"""
DIRECT = "protocol direct\nnetwork tcp\nmessage Question\nmessage Answer\n" + ENDS.format(
    **dict.fromkeys(["client", "server", "source", "client_moves", "server_moves"], ""),
    **dict.fromkeys(["client_notices", "server_notices"], ""),
    Question="Question",
    Push="Answer",
    Reply="Answer",
    ClientClosed="disconnect(Server)",
    ServerClosed="disconnect(Client)",
)
RELAYED = """\
protocol relayed
param breaks: int
type Link = 0..breaks
network fifo
message Up
message Down
message Question
message Answer
message ClientClosed
message ServerClosed

process Link
    var broken: bool = false
    action Break
        require not broken and self < breaks
        broken := true
        send ClientClosed
        send ServerClosed
    on Up
        if not broken
            send Question
    on Down
        if not broken
            send Answer
""" + ENDS.format(
    client="var uses: Link = 0",
    server="var serves: Link = 0",
    source=" from connection",
    client_moves="uses := max(uses, connection)",
    server_moves="serves := max(serves, connection)",
    client_notices="require connection == closed\n        uses := max(uses, connection + 1)",
    server_notices="require connection == ended\n        serves := max(serves, connection + 1)",
    Question="Up to uses",
    Push="Down to serves",
    Reply="Down to connection",
    ClientClosed="ClientClosed from connection",
    ServerClosed="ServerClosed from connection",
)
VISIBLE = ("asked", "answers", "closed", "heard", "ended", "pushed")


class Observer:
    """Follows the visible variables of a spec, with the set of states that it may be in."""

    def __init__(self, text):
        self.graph = build_graph(with_unlimited_capacities(spectrace.bind(text)))
        self.views = [
            tuple(x for name, x in state.items() if name.split(".")[-1] in VISIBLE)
            for state in self.graph.states
        ]

    def list_next(self, states):
        """For each view that can follow, the states that have it."""
        following, seen, pending = {}, set(states), list(states)
        while pending:
            state = pending.pop()
            for target in self.graph.list_targets(state):
                if self.views[target] != self.views[state]:
                    following.setdefault(self.views[target], set()).add(target)
                elif target not in seen:
                    seen.add(target)
                    pending.append(target)
        return {view: frozenset(targets) for view, targets in following.items()}


@pytest.mark.parametrize(
    "breaks", [pytest.param(1, marks=pytest.mark.slow), pytest.param(2, marks=pytest.mark.long)]
)
def test_relays_allow_the_same_sequences_of_steps(breaks):
    direct = Observer(f"{DIRECT}instance one: fault disconnect <= {breaks}\n")
    relayed = Observer(f"{RELAYED}instance one: breaks = {breaks}\n")
    pending = [(frozenset([0]), frozenset([0]))]
    seen = set(pending)
    while pending:
        left, right = pending.pop()
        one, other = direct.list_next(left), relayed.list_next(right)
        assert one.keys() == other.keys()
        new = {(one[view], other[view]) for view in one} - seen
        seen |= new
        pending += new
    assert len(seen) > 200
