"""A server in memory stops as one on loopback does, in whichever Python runs this."""

import asyncio
import random

import pytest
from tiers import chunks

import spectrace
from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
SPEC = """protocol stops
network tcp
var seen: bool = false
action Look
    require not seen
instance calm: fault disconnect <= 0
"""
OPERATIONS = [
    "connect",
    "connect",
    "leave",
    "serve",
    "serve",
    "cancel",
    "cancel",
    "close",
    "wait",
    "exit",
    "drop",
]


async def run_script(script, rest):
    """Returns what has become of each task and client, after each operation."""
    history, tasks, clients, ends = [], [], [], []

    async def serve(reader, writer):
        ends.append(writer)
        await reader.read()
        writer.close()

    server = await asyncio.start_server(serve, "127.0.0.1", 0)
    address = server.sockets[0].getsockname()
    starters = {"serve": server.serve_forever, "wait": server.wait_closed, "exit": server.__aexit__}
    for operation in script:
        if operation in starters:
            tasks.append(asyncio.create_task(starters[operation]()))
        elif operation == "connect" and server.is_serving():
            clients.append(await asyncio.open_connection(*address))
        elif operation == "leave" and clients:
            clients.pop()[1].close()
        elif operation == "cancel" and tasks:
            tasks[-1].cancel()
        elif operation == "close":
            server.close()
        elif operation == "drop" and hasattr(server, "close_clients"):
            server.close_clients()
        await rest()
        endings = [x.done() and (x.cancelled() or type(x.exception())) for x in tasks]
        history.append((server.is_serving(), endings, [x.at_eof() for x, _ in clients]))
    server.close()
    for writer in [*ends, *(writer for _, writer in clients)]:
        writer.close()
    await rest()
    return history


async def rest_really():
    for _ in range(30):
        await asyncio.sleep(0)


def compare(seeds, folder):
    (spec := folder / "stops.spec").write_text(SPEC)
    scripts = [["connect", *random.Random(x).choices(OPERATIONS, k=6)] for x in seeds]
    histories = {}

    class Stopping(Driver, spec=spec):
        checks_itself, seen = True, False

        async def setup(self):  # here, all segments arrive before time passes
            for number, script in enumerate(scripts):
                histories[number] = await run_script(script, lambda: asyncio.sleep(1))

        @action
        def Look(self):
            assert histories
            self.seen = True

        def observe(self):
            return {"seen": self.seen}

    result = spectrace.drive(Stopping, code_leads=True, steps=1, saved=False)
    assert result.verdict == "accept", result
    for number, script in enumerate(scripts):
        assert histories[number] == asyncio.run(run_script(script, rest_really)), script


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(10))
def test_a_server_stops_as_on_loopback(chunk, tmp_path):
    compare(range(100 + chunk * 60, 160 + chunk * 60), tmp_path)


def test_a_few_scripts(tmp_path):
    compare(range(20), tmp_path)
