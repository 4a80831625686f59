"""The rule for clients and servers, judged by a model of sockets."""

import pytest
from socket_model import CRASH, HUNG_UP, PUSH, Sizes, explore, rename

import spectrace

pytestmark = pytest.mark.verdict
HISTORIES = """protocol histories
network tcp
message Request(n: 1..3)
message Reply
message Push
single process Server
    durable saw: seq[0..999, 9] = []
    durable pushes: 0..2 = {pushes}
    durable closes: 0..2 = {server_closes}
    durable kept: int = -1
    on Request(n)
        if {keeps} and kept < 0
            kept := connection
        saw += [100 * connection + 10 + n]
        if {says_bye}
            send Reply
            send Push
            close
        elif n == 1 and {pushes} == 0
            send Reply
    action Tell
        require pushes > 0
        pushes -= 1
        saw += [30]
        if {keeps}
            send Push on kept
        else
            send Push
    action Evict
        require closes > 0
        closes -= 1
        saw += [60]
        close Client
    on disconnect(Client)
        saw += [100 * connection + 40]
    on restart
        saw += [50]
single process Client
    dials Server
    durable saw: seq[0..999, 9] = []
    durable asked: 0..3 = 0
    durable closes: 0..2 = {client_closes}
    action Ask
        require asked < {requests}
        asked += 1
        saw += [10 + asked]
        send Request(asked)
    action Leave
        require closes > 0
        closes -= 1
        saw += [60]
        close Server
    on Reply
        saw += [21]
    on Push
        saw += [30]
    on disconnect(Server)
        require len([x for x in saw if x == 40]) < {notices}
        saw += [40]
    on restart
        saw += [50]
terminal: true
instance judged: fault disconnect <= {resets}, fault stop(Server) <= {stops}
    fault crash(Server) <= {server_crashes}, fault crash(Client) <= {client_crashes}
"""


def explore_rule(sizes):
    text = HISTORIES.format(**sizes._asdict()).replace("False", "false").replace("True", "true")

    def read_event(x):
        return x % 100, None if x in (PUSH, CRASH, HUNG_UP) else x // 100

    graph = spectrace.state_space(text).graph()
    pairs = [(x["Client.saw"], rename(map(read_event, x["Server.saw"]))) for x in graph.states]
    pairs = [(tuple(client), server) for client, server in pairs]
    busy = {
        x.source for x in graph.edges if x.action.split()[0] not in ("disconnect", "crash", "stop")
    }
    return set(pairs), {pair for n, pair in enumerate(pairs) if n not in busy}


# By sizes, the pairs of histories that sockets have, and those that the rule adds. It adds some
# only while a server is down, or if it has pushed before the first dial, as the manual says.
PAIRS = {
    Sizes(2, resets=2): (547, 0),
    Sizes(2, says_bye=True, resets=1): (159, 0),
    Sizes(3, server_crashes=1): (182, 0),
    Sizes(1, 1, resets=2): (351, 0),
    Sizes(2, resets=1, server_crashes=1): (547, 15),
    Sizes(1, 1, resets=1, server_crashes=1): (424, 13),
    Sizes(2, resets=1, client_crashes=1): (970, 0),
    Sizes(1, 1, resets=1, client_crashes=1): (622, 0),
    Sizes(1, 1, server_crashes=1, client_crashes=1): (441, 17),
    Sizes(2, server_crashes=1, client_crashes=1): (572, 22),
    Sizes(1, 1, server_crashes=2): (188, 4),
    Sizes(2, client_crashes=2): (434, 0),
    Sizes(2, server_crashes=1, notices=1): (57, 0),
    Sizes(2, resets=2, notices=1): (194, 0),
    Sizes(3, stops=1): (94, 0),
    Sizes(2, resets=1, stops=1): (202, 8),
    Sizes(2, client_closes=2): (377, 0),
    Sizes(2, 1, client_closes=1, server_closes=1): (1356, 0),
    Sizes(2, client_closes=1, resets=1): (908, 0),
    Sizes(2, client_closes=1, server_crashes=1): (524, 0),
    Sizes(2, client_closes=2, client_crashes=1): (5275, 0),
    Sizes(2, client_closes=1, stops=1): (235, 0),
    Sizes(2, server_closes=1, resets=1): (392, 0),
    Sizes(1, 1, server_closes=1, server_crashes=1): (277, 4),
    Sizes(2, says_bye=True, server_crashes=1): (132, 0),
    Sizes(2, 1, resets=1, keeps=True): (238, 0),
    Sizes(2, 1, client_closes=1, keeps=True): (184, 0),
    Sizes(2, 1, server_crashes=1, keeps=True): (163, 3),
    Sizes(2, 1, client_crashes=1, keeps=True): (210, 0),
}


def name_sizes(sizes):
    return ",".join(f"{name}={n}" for name, n in sizes._asdict().items() if n not in (0, 9))


@pytest.mark.mostly_slow(every=24)
@pytest.mark.parametrize("sizes", PAIRS, ids=name_sizes)
def test_the_rule_allows_all_that_sockets_do(sizes):
    (real, real_ends), (allowed, allowed_ends) = explore(sizes), explore_rule(sizes)
    assert real - allowed == set()
    # The rule always tells the server of a close, even of a connection that was never dialled.
    assert sizes.client_closes or real_ends - allowed_ends == set()
    assert (len(real), len(allowed - real)) == PAIRS[sizes]
