"""Whatever random programs see on loopback sockets is possible with the sockets in memory."""

import asyncio
import random
import socket
import struct
from functools import partial

import pytest
from every_walk import play_all
from tiers import chunks

from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
SPEC = """protocol scripts
network tcp
var left: map 0..1 -> 0..9 = {side: 0 for side in 0..1}
action Go(side: 0..1)
    require left[side] > 0
"""
OPERATIONS = ["write"] * 3 + ["read"] * 3 + ["drain", "write_eof", "pause_reading", "is_closing"]
ENDINGS = ["close", "close", "abort", "reset"]


async def perform(operation, number, reader, writer):
    match operation:
        case "write":
            writer.write(b"%d" % number)
            if writer.is_closing():  # the reader learns of a failure in the loop's next turn
                await asyncio.sleep(0)
        case "read":
            writer.transport.resume_reading()
            return await reader.read(9)
        case "drain":
            await writer.drain()
        case "close":
            writer.close()
            await writer.wait_closed()
        case "reset":
            if not writer.is_closing():
                linger = socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0)
                writer.get_extra_info("socket").setsockopt(*linger)
            writer.transport.abort()
        case _:
            return getattr(writer.transport, operation)()
    return None


async def run_script(script, history, pause, reader, writer):
    for number, operation in enumerate(script):
        await pause()
        try:
            history.append(await perform(operation, number, reader, writer))
        except (OSError, RuntimeError) as error:
            # A real `write_eof` also tells of a reset, with an error that depends on the system.
            # That of `drain` depends on whether the loop has had a turn since the write.
            names = {"write_eof": None, "drain": "ConnectionError"}
            history.append(names.get(operation, type(error).__name__))


def draw_script(rng):
    script = rng.choices(OPERATIONS, k=rng.randrange(1, 5))
    return [*script, rng.choice(ENDINGS)]


async def see_on_loopback(scripts, rng):
    """Returns the two histories. They are cut short if both sides wait for each other."""
    histories, accepted = ([], []), asyncio.Future()

    async def pause():
        for _ in range(rng.choice([0, 0, 1, 3, 8])):
            await asyncio.sleep(0)

    server = await asyncio.start_server(lambda *ends: accepted.set_result(ends), "127.0.0.1", 0)
    streams = await asyncio.open_connection(*server.sockets[0].getsockname()), await accepted
    sides = zip(scripts, histories, streams)
    tasks = [asyncio.create_task(run_script(x, seen, pause, *ends)) for x, seen, ends in sides]
    for _ in range(150):
        await asyncio.sleep(0)
    seen = tuple(map(tuple, histories))
    for task, (_, writer) in zip(tasks, streams):
        task.cancel()
        writer.transport.abort()
    server.close()
    await asyncio.wait(tasks)
    return seen


def find_in_memory(scripts, wanted, spec):
    """Returns those of the wanted pairs of histories that no behaviour has."""
    missing, current = set(wanted), []

    class Scripted(Driver):
        async def setup(self):
            self.histories = current[:] = [], []
            self.gate = self.gated("pause")
            self.network.listen("server", 1, partial(self.run, 1))
            self.spawn(self.run(0, *await asyncio.open_connection("server", 1)))

        async def run(self, side, reader, writer):
            pause = partial(self.gate.pause, side)
            await run_script(scripts[side], self.histories[side], pause, reader, writer)

        @action
        def Go(self, side):
            self.release("pause", side)

        def observe(self):
            return {"left": {side: len(self.held("pause", side)) for side in (0, 1)}}

    def goes_on(_):
        missing.discard(seen := tuple(map(tuple, current)))
        return any(all(x[: len(own)] == own for x, own in zip(pair, seen)) for pair in missing)

    play_all(Scripted, spec, goes_on)
    return missing


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_loopback_shows_nothing_that_memory_lacks(chunk, tmp_path):
    (spec := tmp_path / "scripts.spec").write_text(SPEC)
    kinds = set()
    for seed in range(chunk * 15, chunk * 15 + 15):
        rng = random.Random(seed)
        scripts = draw_script(rng), draw_script(rng)
        wanted = {asyncio.run(see_on_loopback(scripts, rng)) for _ in range(8)}
        assert not find_in_memory(scripts, wanted, spec), (seed, scripts)
        kinds |= {seen for pair in wanted for history in pair for seen in history}
    assert len(kinds) >= 5


def test_memory_lacks_what_is_impossible(tmp_path):
    (spec := tmp_path / "scripts.spec").write_text(SPEC)
    scripts = ["write", "write", "close"], ["read", "read", "close"]
    reads = [(b"0", b"1"), (b"01", b""), (b"1", b"0"), (b"0", b""), (b"0", "ConnectionResetError")]
    wanted = [((None,) * 3, (*pair, None)) for pair in reads]
    assert find_in_memory(scripts, wanted, spec) == set(wanted[2:])


@pytest.mark.slow
def test_a_write_after_the_end_is_an_error_also_once_the_connection_is_lost(tmp_path):
    (spec := tmp_path / "scripts.spec").write_text(SPEC)
    scripts = ["reset"], ["write_eof", "is_closing", "write", "close"]
    assert not find_in_memory(scripts, {((None,), (None, True, "RuntimeError"))}, spec)
