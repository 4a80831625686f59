"""Nodes in the event loop of a user's program. `TIMEOUT` ends only a broken run."""

from __future__ import annotations

import asyncio
import json
import random
import runpy
import subprocess
import sys
from collections.abc import Coroutine
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

import pytest
from code_blocks import read_blocks

import spectrace
from spectrace import Node, NoReplyError, UsageError, prepare_cluster

TIMEOUT = 120.0  # seconds
EXAMPLES = Path(__file__).parents[2] / "examples" / "embed"


def run(main: Coroutine[Any, Any, None]) -> None:
    asyncio.run(asyncio.wait_for(main, TIMEOUT))


def assert_valid(spec: Any, folder: Path) -> None:
    result = spectrace.validate(spec, sorted(folder.glob("*.ndjson")))
    assert result.verdict == "accept", str(result)


class Log(list[Any]):
    """A state machine. The result of a command is its position."""

    def apply(self, command: Any) -> int:
        self.append(command)
        return len(self) - 1


@pytest.mark.slow
def test_commands_come_again_after_a_restart(tmp_path: Path) -> None:
    """Without a new command; and only those that the state machine lacks."""
    (name,) = prepare_cluster("raft", data=tmp_path, nodes=1)
    commands = [{"b": [1.5, None], "a": "é"}, None, 10**30]

    async def main() -> None:
        async with Node(tmp_path, name, apply=Log().apply) as node:
            assert [await node.submit(c, timeout=TIMEOUT) for c in commands] == [0, 1, 2]
            for wrong in (object(), float("nan"), "x" * 100_000):
                with pytest.raises(UsageError):
                    await node.submit(wrong)
        rest = Log()
        async with Node(tmp_path, name, apply=rest.apply, applied=1) as node:
            await node.until(lambda: len(rest) == 2)
        assert rest == commands[1:]
        with pytest.raises(UsageError, match="1 more commands than the cluster has"):
            async with Node(tmp_path, name, apply=rest.apply, applied=4) as node:
                await node.wait()

    run(main())


@pytest.mark.slow
def test_an_exception_of_the_state_machine_stops_its_node(tmp_path: Path) -> None:
    (name,) = prepare_cluster("raft", data=tmp_path, nodes=1)

    async def main() -> None:
        async with Node(tmp_path, name, apply=lambda n: 1 / n) as node:
            with pytest.raises(NoReplyError, match="the node has stopped"):
                await node.submit(0, timeout=TIMEOUT)
            with pytest.raises(UsageError, match="is not running"):
                await node.submit(1)

    with pytest.raises(ZeroDivisionError):
        run(main())


def test_mistakes_are_usage_errors(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="has no cluster"):
        Node(tmp_path, "Acceptor1")
    prepare_cluster("paxos", data=tmp_path)
    for name, keywords, error in (
        ("Nobody", {}, "no node `Nobody`"),
        ("Acceptor1", {"apply": print}, "executes no decided commands"),
        ("Acceptor1", {"apply": asyncio.sleep}, "a plain function"),
        ("Acceptor1", {"applied": 3}, "needs `apply`"),
    ):
        with pytest.raises(UsageError, match=error):
            Node(tmp_path, name, **keywords)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("spec", ["raft", "zab", "multi_paxos"])
def test_all_state_machines_get_the_same_commands(spec: str, seed: int, tmp_path: Path) -> None:
    """Random nodes restart while commands are under way. Each result names a place in the log."""
    rng = random.Random(seed)
    names = list(prepare_cluster(spec, data=tmp_path, nodes=3))
    executing = [name for name in names if spec != "multi_paxos" or name.startswith("Replica")]
    logs: dict[str, Log] = {}
    nodes: dict[str, Node] = {}
    stacks = {name: AsyncExitStack() for name in names}
    outcomes: list[Any] = []

    async def restart(name: str) -> None:
        await stacks[name].aclose()
        keywords = {}
        if name in executing:
            logs[name] = Log(logs.get(name, [])[: rng.randrange(20)])  # what it has saved itself
            keywords = {"apply": logs[name].apply, "applied": len(logs[name])}
        nodes[name] = await stacks[name].enter_async_context(Node(tmp_path, name, **keywords))

    async def main() -> None:
        for name in names:
            await restart(name)
        for first in range(0, 60, 10):
            await nodes[executing[0]].sync(timeout=TIMEOUT)
            calls = [nodes[rng.choice(executing)].submit(first + i) for i in range(10)]
            under_way = asyncio.gather(*calls, return_exceptions=True)
            await asyncio.sleep(rng.uniform(0, 0.1))
            await restart(rng.choice(names))
            outcomes.extend(await under_way)
        for name in executing:
            await nodes[name].sync(timeout=TIMEOUT)
        for name in executing:
            await nodes[name].sync(timeout=TIMEOUT)
        await asyncio.gather(*(stack.aclose() for stack in stacks.values()))

    run(main())
    log, *others = logs.values()
    assert others == [log, log] and len(set(log)) == len(log) >= 20
    for command, outcome in enumerate(outcomes):
        if isinstance(outcome, UsageError):
            assert command not in log
        elif not isinstance(outcome, NoReplyError):
            assert log[outcome] == command
    assert_valid(spec, tmp_path)


COUNTER = """protocol counter
single process Counter
    durable n: 0..9 = 0
    var seen: set[0..9] = {}
    action Add(k: 1..3)
        require n + k <= 5
        n += k
        seen += {n}
    action Overflow
        n += 10
instance main:
    slow
"""


def test_a_program_takes_actions_and_reads_variables(tmp_path: Path) -> None:
    spec = tmp_path / "counter.spec"
    spec.write_text(COUNTER)
    spec.with_suffix(".run.toml").write_text('[timers]\nAdd = "never"\nOverflow = "never"\n')
    prepare_cluster(spec, data=tmp_path)

    async def count() -> None:
        async with Node(tmp_path, "Counter") as node:
            taken = [
                await node.take("Add", 3),
                await node.take("Add", 3),
                await node.take("Add", k=2),
            ]
            assert taken == [True, False, True]
            assert (node.read("n"), node.read("seen")) == (5, [3, 5])
            for args in (("Add",), ("Add", 4), ("Add", 1, 1), ("Add", "x"), ("Ad", 1)):
                with pytest.raises(UsageError):
                    await node.take(*args)
            with pytest.raises(UsageError, match="no variable `m`"):
                node.read("m")

    async def overflow() -> None:
        async with Node(tmp_path, "Counter") as node:
            assert (node.read("n"), node.read("seen")) == (5, [])
            with pytest.raises(NoReplyError, match="Overflow"):
                await node.take("Overflow")

    run(count())
    assert_valid(spec, tmp_path)
    with pytest.raises(spectrace.Error, match="Overflow") as raised:
        run(overflow())
    assert raised.value.exit == 75


@pytest.mark.slow
def test_the_register_is_served_over_http(tmp_path: Path) -> None:
    """Three web servers extend a list together."""
    httpx = pytest.importorskip("httpx")
    pytest.importorskip("fastapi")
    example = runpy.run_path(str(EXAMPLES / "register.py"))
    names = list(prepare_cluster(example["SPEC"], data=tmp_path, nodes=3))

    async def serve(stack: AsyncExitStack, name: str) -> Any:
        app = example["make_app"](tmp_path, name)
        await stack.enter_async_context(app.router.lifespan_context(app))
        client = httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test")
        return await stack.enter_async_context(client)

    async def send(client: Any, method: str, body: Any = None) -> Any:
        while (reply := await client.request(method, "/register", json=body)).status_code != 200:
            assert reply.status_code in (503, 504), reply.text
        return reply.json()

    async def join(client: Any, name: str) -> None:
        for i in range(3):
            while [name, i] not in (old := (await send(client, "GET"))["value"]):
                await send(client, "POST", {"old": old, "new": [*old, [name, i]]})

    async def main() -> None:
        async with AsyncExitStack() as stack:
            clients = [await serve(stack, name) for name in names]
            await send(clients[0], "PUT", {"value": []})
            await asyncio.gather(*map(join, clients, names))
        async with AsyncExitStack() as stack:  # a majority restarts
            clients = [await serve(stack, name) for name in names[1:]]
            value = (await send(clients[0], "GET"))["value"]
            assert sorted(value) == [[name, i] for name in names for i in range(3)]

    run(main())
    assert_valid(example["SPEC"], tmp_path)
    for name, hours in zip(names, (5, 0, -5), strict=True):
        record = tmp_path / f"{name}.ndjson"
        lines = [json.loads(line) for line in record.read_text().splitlines()]
        shifted = [{**line, "at": line["at"] + 3600 * hours} for line in lines]
        record.write_text("".join(json.dumps(line) + "\n" for line in shifted))
    assert_valid(example["SPEC"], tmp_path)


@pytest.mark.slow
def test_the_guide(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    blocks = read_blocks(EXAMPLES.parents[1] / "docs" / "how-to" / "embed.md", "python")
    programs = [block for block in blocks if "asyncio.run" in block.text]
    assert len(programs) == 2
    for block in programs:
        exec(block.text, {})


@pytest.mark.slow
def test_the_bank_keeps_its_balances(tmp_path: Path) -> None:
    example = EXAMPLES / "bank.py"
    assert len(example.read_text().splitlines()) < 60
    for total in (100, 200):
        done = subprocess.run([sys.executable, example, tmp_path], capture_output=True, text=True)
        assert done.stdout.splitlines() == [
            "['done', 'refused', 'refused']",
            *(f"Server{i} {{'ann': 0, 'bob': {total}}}" for i in (1, 2, 3)),
        ], done.stderr
    assert_valid("raft", tmp_path)


@pytest.mark.slow
def test_a_busy_node_queues_its_requests(tmp_path: Path) -> None:
    """A refused request would come back behind later ones."""
    (tmp_path / "desk.spec").write_text("""protocol desk
single process Desk
    var is_busy: bool = false
    var served: int = 0
    action Begin
        is_busy := true
    action End
        require is_busy
        is_busy := false
        served += 1
""")
    (tmp_path / "desk.run.toml").write_text("""timers.End = { milliseconds = "35" }
requests.serve = { action = "Begin", reply = { step = "End", value = "served" } }
""")
    (name,) = prepare_cluster(tmp_path / "desk.spec", data=tmp_path / "data")

    async def main() -> None:
        async with Node(tmp_path / "data", name) as node:
            calls = []
            for _ in range(16):
                calls.append(asyncio.create_task(node.call("serve", timeout=TIMEOUT)))
                await asyncio.sleep(0.011)
            assert await asyncio.gather(*calls) == list(range(1, 17))

    run(main())
