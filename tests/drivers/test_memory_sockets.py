"""Sockets in memory: what client libraries call, the faults, the reports and the refusals."""

import asyncio
import socket
import ssl
from contextlib import closing, suppress

import pytest

import spectrace
from spectrace.testing import Driver, DriverError, action, on

pytestmark = pytest.mark.verdict
SPEC = """protocol orders
network tcp
single process Buyer
    durable asked: 0..2 = 0
    durable ended: 0..2 = 0
    action Order
        require asked < 2 and asked == ended
        asked += 1
single process Shop
    durable shipped: 0..9 = 0
    action Count
        require false
invariant Once: shipped <= asked
"""
ENDS = "liveness Ends: eventually always asked == ended\n"


class Orders(Driver):
    skip = ("Count",)
    asked = ended = shipped = 0
    _attempts = 1

    def setup(self):
        self.network.listen("Shop", 7000, self.serve)

    async def serve(self, reader, writer):
        while await reader.readuntil():
            self.shipped += 1
            writer.write(b"shipped\n")

    async def order(self):
        for _ in range(self._attempts):
            with suppress(OSError):
                reader, writer = await asyncio.open_connection("shop", 7000)
                with closing(writer):
                    writer.write(b"one tea\n")
                    if await reader.readline():
                        return

    @action
    async def Order(self):
        self.asked += 1
        await self.order()
        self.ended += 1

    def observe(self):
        return {"asked": self.asked, "ended": self.ended, "shipped": self.shipped}


@pytest.fixture
def lead(tmp_path):
    def drive(members=(), text=SPEC, faults="disconnect <= 1", **options):
        (tmp_path / "orders.spec").write_text(text)
        driver = type("Orders", (Orders,), dict(members), spec=tmp_path / "orders.spec")
        defaults = {"code_leads": True, "steps": 60, "saved": False, "shrink": False}
        return spectrace.drive(driver, faults=faults, **defaults | options)

    return drive


def collect(lead, order, members=(), **options):
    """Returns all that the calls of a run return."""
    seen = set()

    async def note(self):
        try:
            seen.add(await order(self))
        except OSError as error:
            seen.add(type(error))

    result = lead({"order": note, **dict(members)}, **options)
    assert result.verdict == "accept", result
    return seen


@pytest.mark.slow
def test_a_repeated_request_is_shrunk_shown_and_replayed(lead, tmp_path):
    result = lead({"_attempts": 2}, steps=1000, shrink=True, saved=tmp_path)
    assert result.violation == "Once" and len(result.inputs) == 9, result
    assert "the network breaks connection 0 between Buyer and Shop" in result.inputs
    assert "sends b'one tea\\n' on connection 1 to Shop" in str(result)
    assert "reads b'one tea\\n'" in str(result) and "one tea" in result.draw()
    again = lead({"_attempts": 2}, seed=5, saved=tmp_path)
    assert (again.found_by, again.inputs) == ("saved", result.inputs)
    assert lead(text=SPEC + ENDS, steps=300, strict=True).exit == 0


@pytest.mark.slow
def test_a_call_that_overlooks_the_end_of_the_stream_stalls(lead):
    class Waiting(asyncio.Protocol):
        def __init__(self):
            self.answer = asyncio.Event()

        def __len__(self):  # as in aiohttp, whose protocol is a queue
            return 0

        def data_received(self, data):
            self.answer.set()

        def connection_lost(self, error):
            if error:
                self.answer.set()

    async def order(self):
        with suppress(OSError):
            connect = asyncio.get_running_loop().create_connection
            transport, protocol = await connect(Waiting, "Shop", 7000)
            transport.write(b"one tea\n")
            await protocol.answer.wait()

    result = lead({"order": order}, SPEC + ENDS, steps=400, strict=True, shrink=True)
    assert result.exit == 20 and "receives the end of the stream" in result.inputs[-1], result
    assert not lead({"order": order}, SPEC + ENDS, "").stalls


async def read_once(self):
    reader, writer = await asyncio.open_connection("shop", 7000)
    with closing(writer):
        return await reader.read(99)


async def greet(self, reader, writer):
    writer.write(b"ab")
    writer.write(b"c")


@pytest.mark.slow
@pytest.mark.parametrize("settle", [True, False])
def test_the_walk_chooses_portions_refusals_and_breaks(lead, settle):
    members, starts = {"serve": greet, "settle": settle}, {b"a", b"ab", b"abc"}
    assert collect(lead, read_once, members, faults="", steps=600) == starts
    failures = {b"", ConnectionRefusedError, ConnectionResetError, TimeoutError, OSError}
    assert collect(lead, read_once, members, steps=600) - starts == failures


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["crash", "stop"])
def test_a_server_that_fails_breaks_its_connections(lead, fault):
    async def serve(self, reader, writer):
        await reader.read()

    members = {"serve": serve, "restart": lambda self, process: self.kill(process)}
    seen = collect(lead, read_once, members, faults=f"{fault}(Shop) <= 1", steps=300)
    assert seen >= {b"", ConnectionRefusedError, ConnectionResetError}


@pytest.mark.slow
def test_one_crash_can_refuse_several_dials(lead):
    async def count_refusals(self):
        for count in range(3):
            with suppress(ConnectionRefusedError):
                (await asyncio.open_connection("shop", 7000))[1].close()
                return count
        return 3

    members = {"restart": lambda self, process: self.kill(process)}
    assert collect(lead, count_refusals, members, faults="crash(Shop) <= 1", steps=400) >= {0, 1, 3}


class Hearing(asyncio.Protocol):
    def __init__(self):
        self.heard, self.lost = asyncio.Event(), asyncio.Future()

    def data_received(self, data):
        self.heard.set()

    def connection_lost(self, error):
        self.lost.done() or self.lost.set_result(type(error))


@pytest.mark.slow
def test_a_close_can_follow_its_bytes_before_the_reader_goes_on(lead):
    async def order(self):
        _, protocol = await asyncio.get_running_loop().create_connection(Hearing, "shop", 7000)
        await protocol.heard.wait()
        at_once = protocol.lost.done()
        for _ in range(5):
            await asyncio.sleep(0)
        return at_once, protocol.lost.done()

    seen = collect(lead, order, {"serve": greet}, faults="", steps=400)
    assert seen == {(False, False), (False, True)}


def test_an_error_of_a_protocol_ends_its_connection(lead):
    class Picky(Hearing):
        def data_received(self, data):
            raise ConnectionAbortedError

    async def order(self):
        _, protocol = await asyncio.get_running_loop().create_connection(Picky, "shop", 7000)
        return await protocol.lost

    assert collect(lead, order, {"serve": greet}, faults="") == {ConnectionAbortedError}


def test_teardown_does_not_pull_the_client_from_under_a_call(lead):
    async def order(self):
        await read_once(self)
        assert self.client

    async def teardown(self):
        self.client = None
        await asyncio.sleep(1)

    members = {"order": order, "teardown": teardown, "serve": greet, "client": True}
    assert lead(members, faults="", depth=2).verdict == "accept"


@pytest.mark.slow
def test_may_block_excuses_a_liveness_property_that_a_break_defeats(lead, tmp_path):
    async def order(self):
        with suppress(OSError):
            if await read_once(self):
                return
        await asyncio.Event().wait()

    (tmp_path / "orders.run.toml").write_text('may_block = "it never retries"')
    text = SPEC.replace("invariant Once: shipped <= asked\n", ENDS)
    result = lead({"order": order, "serve": greet}, text, steps=100, strict=True)
    assert result.exit == 0 and result.stalls and result.properties == ["Ends"], str(result)


@pytest.mark.parametrize("network", ["bag", "tcp"])
def test_a_message_of_the_code_may_be_called_disconnect(lead, network):
    async def order(self):
        self.network.send("Shop", {"type": "disconnect"})

    @on("*")
    def deliver(self, to, message):
        self.shipped += 2 * (message == {"type": "disconnect"})

    members = {"order": order, "deliver": deliver, "setup": Driver.setup}
    assert lead(members, SPEC.replace("tcp", network), "").violation == "Once"


def test_a_listener_without_a_coroutine_refuses(lead):
    members = {"setup": lambda self: self.network.listen("shop", 7000, None)}
    assert collect(lead, read_once, members, faults="") == {ConnectionRefusedError}


@pytest.mark.slow
def test_a_large_write_waits_for_its_reader_and_survives_a_half_close(lead):
    size = 2**19

    async def serve(self, reader, writer):
        writer.write(b"%d" % len(await reader.read()))

    async def order(self):
        reader, writer = await asyncio.open_connection("shop", 7000)
        writer.writelines([bytes(size), memoryview(b"!")])
        held = writer.transport.get_write_buffer_size()
        await writer.drain()
        assert writer.transport.get_write_buffer_size() <= 2**14 < held
        writer.write_eof()
        answer = await reader.read()
        writer.close()
        await writer.wait_closed()
        return int(answer)

    assert collect(lead, order, {"serve": serve}, faults="") == {size + 1}


def test_a_client_may_resolve_first_and_bring_its_own_socket_and_buffer(lead):
    class Buffered(asyncio.BufferedProtocol):
        def __init__(self):
            self.buffer, self.got, self.lost = bytearray(1), b"", asyncio.Future()

        def get_buffer(self, hint):
            return self.buffer

        def buffer_updated(self, count):
            self.got += self.buffer[:count]

        def connection_lost(self, error):
            self.lost.done() or self.lost.set_result(error)

    async def order(self):
        loop = asyncio.get_running_loop()
        (found,) = await loop.getaddrinfo("shop", "7000")
        assert socket.getaddrinfo(b"Shop", 7000) == [found]
        with socket.socket(*found[:3]) as sock:
            await loop.sock_connect(sock, found[4])
            transport, protocol = await loop.create_connection(Buffered, sock=sock)
        transport.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        assert transport.get_extra_info("peername") == found[4]
        return await protocol.lost, protocol.got

    assert collect(lead, order, {"serve": greet}, faults="") == {(None, b"abc")}


def test_setup_and_teardown_may_use_the_sockets(lead):
    said = set()

    async def setup(self):
        self.network.listen("127.0.0.1", 7000, self.serve)
        self.reader, self.writer = await asyncio.open_connection("localhost", 7000)
        self.network.listen("127.0.0.1", 7000, None)

    async def teardown(self):
        self.writer.write(b"bye\n")
        said.add(await self.reader.readline())
        self.writer.close()

    members = {"setup": setup, "teardown": teardown, "order": lambda self: asyncio.sleep(0)}
    assert lead(members, faults="").verdict == "accept" and said == {b"shipped\n"}


def test_what_was_not_tried_is_listed(lead):
    def setup(self):
        self.network.listen("Shop", 7000, self.serve)
        self.network.listen("Shop", 7001, self.serve)

    result = lead({"setup": setup}, faults="")
    assert {x.subject for x in result.not_checked if not x.is_excused} == {
        "disconnect",
        "Shop:7001",
    }
    members = {"setup": lambda self: self.network.listen("shop.test", 7000, None)}
    members |= {"order": lambda self: asyncio.sleep(0), "skip": ["Count", "disconnect"]}
    members["restart"] = lambda self, process: None
    result = lead(members, faults="disconnect <= 1, crash(Shop) <= 1")
    assert {"crash", "disconnect"} <= {x.subject for x in result.not_checked}


async def block(self):
    socket.create_connection(("shop", 7000))


@pytest.mark.parametrize(
    ("connect", "text"),
    [
        (block, "outside asyncio"),
        (lambda _: asyncio.open_connection("shop", 7001), "listens only on Shop:7000"),
        (lambda _: asyncio.open_connection("shop", 7000, ssl=ssl.SSLContext(16)), "no TLS"),
        (lambda _: asyncio.open_unix_connection("shop"), "uses a socket"),
    ],
    ids=["blocking", "port", "tls", "unix"],
)
def test_other_sockets_are_refused_even_if_the_code_catches_that(lead, connect, text):
    async def order(self):
        with suppress(Exception):
            await connect(self)

    resolve = socket.getaddrinfo
    with pytest.raises(DriverError, match=text):
        lead({"order": order})
    assert socket.getaddrinfo is resolve


def test_listening_needs_tcp_and_that_the_code_leads(lead):
    with pytest.raises(DriverError, match="--code-leads"):
        lead(code_leads=False)
    with pytest.raises(DriverError, match="write `network tcp`"):
        lead(text=SPEC.replace("network tcp\n", ""), faults="")
    with pytest.raises(DriverError, match="a host, a port and"):
        lead({"setup": lambda self: self.network.listen("Shop", "7000", self.serve)})
    with pytest.raises(DriverError, match="must be async"):
        lead({"serve": lambda self, reader, writer: None})
