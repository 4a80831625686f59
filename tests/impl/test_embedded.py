"""Nodes in the event loop of a user's program. `TIMEOUT` ends only a broken run."""

from __future__ import annotations

import asyncio
import random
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


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("spec", ["raft", "zab", "multi_paxos"])
@pytest.mark.mostly_long(every=9)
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


@pytest.mark.slow
def test_the_guide(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    blocks = read_blocks(EXAMPLES.parents[1] / "docs" / "how-to" / "embed.md", "python")
    assert blocks
    for block in blocks:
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
