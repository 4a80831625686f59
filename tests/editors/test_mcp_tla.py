"""An agent's work with TLA+ through `spectrace mcp`, with the official client."""

import asyncio
import os
import sys
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from called import environment

pytestmark = pytest.mark.slow

LIMITS = "---- MODULE Limits ----\nMost == 1\n====\n"
MODULE = """---- MODULE Votes ----
EXTENDS Naturals, Limits
CONSTANT Voter
VARIABLES count, last
Init == count = [v \\in Voter |-> 0] /\\ last = "a"
Vote(v) == /\\ count[v] < Most
           /\\ count' = [count EXCEPT ![v] = @ + 1]
           /\\ last' = v
Next == \\E v \\in Voter: Vote(v)
TypeOK == count \\in [Voter -> 0..Most]
SomeoneIsLeft == \\E v \\in Voter: count[v] = 0
Shown == [who |-> last]
====
"""
CONFIG = "INIT Init NEXT Next CONSTANT Voter = {a, b} INVARIANT SomeoneIsLeft ALIAS Shown"
TEXTS = {"spec": MODULE, "config": CONFIG, "modules": [LIMITS]}


class Agent:
    def __init__(self, client):
        self.client = client

    async def ask(self, tool, **given):
        response = await self.client.call_tool(tool, given)
        assert not response.is_error, response
        return response.structured_content

    async def fail(self, tool, **given):
        response = await self.client.call_tool(tool, given)
        assert response.is_error, response
        return response.structured_content["error"]


@asynccontextmanager
async def connect(folder):
    pytest.importorskip("mcp")
    from mcp.client import Client
    from mcp.client.stdio import StdioServerParameters, stdio_client

    env = environment() | {"TMPDIR": str(folder)}
    arguments = ["-m", "spectrace", "mcp", "--time-limit", "10m"]
    how = StdioServerParameters(command=sys.executable, args=arguments, env=env, cwd=folder)
    async with Client(stdio_client(how)) as client:
        yield Agent(client)


def test_from_a_text_to_the_states_of_its_counterexample(tmp_path):
    async def work():
        async with connect(tmp_path) as agent:
            wrong = MODULE.replace("< Most", "< Mots").replace("0..Most", "0..Max")
            error = await agent.fail("parse", spec=wrong, modules=[LIMITS])
            places = [(x["file"], x["line"]) for x in error["diagnostics"]]
            assert places == [("Votes.tla", 6), ("Votes.tla", 10)]
            outline = await agent.ask("parse", spec=MODULE, modules=[LIMITS])
            assert {"name": "Vote", "kind": "action", "arity": 1, "line": 6} in outline[
                "definitions"
            ]
            error = await agent.fail("check", spec=MODULE, modules=[LIMITS])
            assert error["hint"] == "pass one as `config`; `parse` drafts one"
            drafted = await agent.ask("check", **TEXTS | {"config": outline["draft_config"]})
            assert "Votes.tla:11: violated: SomeoneIsLeft" in drafted["lines"]

            trace = (await agent.ask("check", **TEXTS))["trace"]

            async def evaluate(expression, step):
                answer = await agent.ask("evaluate", trace=trace, expression=expression, step=step)
                return answer["value"]

            assert await evaluate("<<last, last', count'[a]>>", 0) == '<<"a", a, 1>>'
            assert await evaluate("<<last, SomeoneIsLeft>>", -1) == "<<b, FALSE>>"
            error = await agent.fail("evaluate", trace=trace, expression="last'")
            assert error["message"] == "no state follows this one"
            error = await agent.fail("evaluate", trace=trace, expression="count[3]")
            assert "domain" in error["message"]
            error = await agent.fail("evaluate", trace=trace, expression="count +")
            assert error["diagnostics"][0]["message"] == "this expression is not complete"
            assert "no module" in (await agent.fail("parse", spec="VARIABLE x\n"))["message"]
            assert (
                "no trace" in (await agent.fail("evaluate", trace="x", expression="1"))["message"]
            )

            why = await agent.ask("why_not_enabled", trace=trace, action="Vote(a)", step=1)
            assert not why["enabled"]
            assert "Votes.tla:6: `count[v] < Most` is false" in why["why"][0]
            why = await agent.ask("why_not_enabled", trace=trace, step=1)
            assert [x["action"] for x in why["disabled"]] == ["Vote(a)"]
            assert why["steps"] == [
                {"action": "Vote(b)", "changes": {"count[b]": "1", "last": "b"}}
            ]

    asyncio.run(work())
    assert not list(tmp_path.glob("spectrace-*"))


def test_a_trace_of_an_earlier_server_is_an_error(tmp_path):
    async def work():
        async with connect(tmp_path) as agent:
            old = (await agent.ask("check", **TEXTS))["trace"]
        async with connect(tmp_path) as agent:
            await agent.ask("check", **TEXTS, sizes={"Voter": "{x}"})
            return await agent.fail("evaluate", trace=old, expression="Voter")

    assert "there is no trace" in asyncio.run(work())["message"]


def test_the_other_tools_take_texts_and_files(tmp_path):
    (tmp_path / "lib").mkdir()
    (tmp_path / "lib" / "Limits.tla").write_text(LIMITS)
    (tmp_path / "Votes.tla").write_text(MODULE)
    (tmp_path / "Small.cfg").write_text(CONFIG)
    files = {"spec": "Votes.tla", "config": "Small.cfg", "library": ["lib"]}

    async def work():
        async with connect(tmp_path) as agent:
            walk = await agent.ask("simulate", **files, sizes={"Voter": "{x, y, z}"})
            answer = await agent.ask("evaluate", trace=walk["trace"], expression="Voter")
            assert answer == {"step": 3, "value": "{x, y, z}"}
            config = "INIT Init NEXT Next CONSTANT Voter = {a, b} INVARIANT TypeOK"
            typed = TEXTS | {"config": f"{config} CHECK_DEADLOCK FALSE"}
            typed["spec"] = MODULE.replace('last = "a"', "last \\in Voter")
            assert (await agent.ask("prove", **typed, unbounded=True))["verdict"] == "holds"
            smaller = await agent.ask("prove", **typed | {"config": CONFIG}, unbounded=True)
            answer = await agent.ask(
                "evaluate", trace=smaller["trace"], expression="DOMAIN count = Voter"
            )
            assert answer["value"] == "TRUE"
            log = '{"ev": "Vote", "v": "a"}\n' * 2
            rejected = await agent.ask("validate", **TEXTS, traces=[log])
            assert rejected["lines"][-1].startswith("log1.ndjson:2: REJECT")
            error = await agent.fail("check", spec="Votes.tla", modules=[LIMITS, MODULE])
            assert "would hide" in error["message"]
            assert "TLC" in (await agent.ask("guide", language="tla"))["result"]

    asyncio.run(work())


def list_processes(folder):
    """Those that work in this folder."""
    found = []
    for link in Path("/proc").glob("[0-9]*/cwd"):
        try:
            found += [link.parent.name] * (os.readlink(link) == str(folder))
        except OSError:
            continue
    return found


@pytest.mark.skipif(sys.platform != "linux", reason="it reads /proc")
def test_a_cancelled_call_stops_its_processes(tmp_path):
    endless = "---- MODULE Up ----\nEXTENDS Naturals\nVARIABLE x\n"
    endless += "Init == x = 0\nNext == x' = x + 1\n===="

    async def wait_for(condition):
        async with asyncio.timeout(300):
            while not condition(len(list_processes(tmp_path))):
                await asyncio.sleep(0.05)

    async def work():
        async with connect(tmp_path) as agent:
            call = asyncio.create_task(
                agent.ask("check", spec=endless, config="INIT Init NEXT Next")
            )
            await wait_for(lambda count: count >= 3)  # the server, the command and its guardian
            call.cancel()
            await wait_for(lambda count: count == 1)
            assert "protocol" in (await agent.ask("guide"))["result"]

    asyncio.run(work())


PAIRS = """---- MODULE Pairs ----
EXTENDS Naturals, TLC
VARIABLE n
Init == n = 0
Next == n < 60 /\\ n' = n + 2
Loud == Next /\\ PrintT(<<"at", n>>)
NotSeven == n # 7
====
"""


def test_output_progress_hints_and_weak_properties(tmp_path):
    config = "INIT Init NEXT Next INVARIANT NotSeven CHECK_DEADLOCK FALSE"
    reports = []

    async def note(progress, total, message):
        reports.append(message)

    async def work():
        async with connect(tmp_path) as agent:
            tools = (await agent.client.list_tools()).tools
            assert all(tool.annotations.read_only_hint for tool in tools)
            loud = {"spec": PAIRS, "config": config.replace("Next", "Loud")}
            response = await agent.client.call_tool("check", loud, progress_callback=note)
            printed = response.structured_content["printed"]
            assert (printed[0], printed[-1]) == ('<<"at", 0>>', "… 10 lines left out")
            assert reports[0] == "check has run for 0 s"
            weak = await agent.ask("weaken", spec=PAIRS, config=config, kinds=["comparison"])
            assert "  noticed no change: NotSeven" in weak["lines"]
            assert "  Pairs.tla:5  Next: `n < 60` with <=" in weak["lines"]
            text = "\n".join(
                (await agent.ask("prove", spec=PAIRS, config=config, unbounded=False))["lines"]
            )
            assert "`invariants`; or try `find_lemmas`" in text and "--" not in text
            assert "n: 5" in text.partition("1  Next")[0]
            misplaced = {"spec": "two_phase_commit", "invariants": ["Consistent"]}
            response = await agent.client.call_tool("prove", misplaced)
            assert response.structured_content["error"]["message"].startswith("`invariants` is")

    asyncio.run(work())
