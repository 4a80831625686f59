"""The tools that `spectrace mcp` offers."""

from __future__ import annotations

import asyncio
import re
import sys
from pathlib import Path
from typing import Any

import pytest
from called import REPO, environment

import spectrace

SPEC = """protocol counter
var n: 0..3 = 0
action Up
    require n < 3
    n += 1
terminal: n == 3
invariant Small: n < 2
"""


@pytest.fixture(autouse=True)
def needs_mcp() -> None:
    pytest.importorskip("mcp")


@pytest.mark.slow
def test_tools() -> None:
    """One client calls every tool, over stdin and stdout of the command."""
    from mcp.client import Client
    from mcp.client.stdio import StdioServerParameters, stdio_client

    async def session() -> None:
        how = StdioServerParameters(
            command=sys.executable, args=["-m", "spectrace", "mcp"], env=environment(), cwd=REPO
        )
        async with Client(stdio_client(how)) as client:

            async def ask(tool: str, **given: Any) -> Any:
                response = await client.call_tool(tool, given)
                assert not response.is_error, response
                return response.structured_content

            tools = {t.name for t in (await client.list_tools()).tools}
            assert tools == {
                "check",
                "explain",
                "scenario",
                "prove",
                "validate",
                "guide",
                "parse",
                "simulate",
                "weaken",
                "evaluate",
                "why_not_enabled",
            }
            response = await ask("check", spec=SPEC + "instance one:\n    expect violates Small\n")
            assert response["verdict"] == "violated" and "2  Up" in response["lines"]
            failed = await client.call_tool("check", {"spec": SPEC.replace("n < 3", "N < 3")})
            assert (
                failed.is_error
                and failed.structured_content["error"]["diagnostics"][0]["fix"] == "n"
            )
            failed = await client.call_tool("explain", {"spec": "no_such_spec"})
            assert failed.is_error and "no_such_spec" in failed.content[0].text
            failed = await client.call_tool("check", {"spec": "lock_server", "size": {"Client": 5}})
            assert failed.is_error and "did you mean `sizes`?" in failed.content[0].text
            assert (await client.call_tool("guide", {"topic": "networks"})).is_error
            assert all(
                t.input_schema["additionalProperties"] is False
                for t in (await client.list_tools()).tools
            )
            response = await ask("prove", spec="two_phase_commit", sizes={"RM": 2}, unbounded=False)
            assert "RM = 2" in response["lines"][0]
            response = await ask(
                "scenario",
                spec=SPEC + "instance one:\n",
                steps=["Up", "...", "expect n == 3", "Up"],
            )
            assert response["verdict"] == "impossible" and "n < 3" in "".join(response["lines"])
            assert (await ask("prove", spec="lock_server", instance="fenced"))["verdict"] == "holds"
            assert "n: 1 → 2" in (await ask("explain", spec=SPEC + "instance one:\n"))["result"]
            long = SPEC.replace("3", "300").replace("n < 2", "n < 280") + "instance one:\n"
            _, end = (await ask("explain", spec=long))["result"].split(" left out")
            assert "n: 279 → 280" in end and "Small (line 7) is false" in end
            trace = "traces/two_phase_commit/accepted/abort.ndjson"
            binding = "traces/two_phase_commit/binding.toml"
            response = await ask(
                "validate", spec="two_phase_commit", traces=[trace], binding=binding
            )
            assert response["verdict"] == "accept"
            assert "protocol election" in (await ask("guide"))["result"]

    asyncio.run(session())


@pytest.mark.slow
def test_a_long_trace_loses_whole_steps_and_keeps_its_cycle() -> None:
    from spectrace.editors.mcp.server import shorten_trace

    spec = SPEC.replace("3", "300").replace("action Up", "fair action Up")
    spec = spec.replace("n += 1", "n := n + 1 if n < 299 else 100")
    spec = spec.replace("invariant Small: n < 2", "liveness Ends: eventually n == 300")
    lines = str(spectrace.check(spec + "instance one:\n", engine="python")).splitlines()
    text = "\n".join(shorten_trace(lines))
    cut = r"→ (\d+)\n… steps (\d+) to (\d+) left out\nrepeat forever, from step 101\n *(\d+)  Up"
    before, first, last, after = map(int, re.search(cut, text).groups())
    assert (first, last) == (before + 1, after - 1) and text.endswith(lines[-1])
    assert shorten_trace(lines[:200]) == lines[:200]
    assert len(shorten_trace(["x"] * 900)) == 401


READER = """---- MODULE Reader ----
EXTENDS Json, TLC
VARIABLE x
Init == x = JsonDeserialize("{}")
Next == x' = x
Never == x # x
====
"""
READER_CONFIG = "INIT Init NEXT Next INVARIANT Never"
READING = {  # calls that read something in the folder `private`
    "spec": ("check", {"spec": "../private/hidden.spec"}),
    "link": ("parse", {"spec": "link.spec"}),
    "folder": ("explain", {"spec": "../private"}),
    "config": ("check", {"spec": READER.format("own.json"), "config": "../private/hidden.cfg"}),
    "library": ("parse", {"spec": READER.format("own.json"), "library": ["../private"]}),
    "data": ("explain", {"spec": READER.format("../private/hidden.json"), "config": READER_CONFIG}),
    "import": ("parse", {"spec": 'protocol p\nimport "../private/hidden.spec" as h\n'}),
    "log": ("validate", {"spec": "own.spec", "traces": ["../private/hidden.json"]}),
    "binding": (
        "validate",
        {"spec": "own.spec", "traces": ["own.json"], "binding": "../private/hidden.toml"},
    ),
}


@pytest.fixture
def private(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A folder beside the working folder."""
    texts = {"spec": SPEC + "instance one:\n", "json": '{"ev": "Up"}\n', "cfg": READER_CONFIG}
    for folder, stem in (("work", "own"), ("private", "hidden")):
        (tmp_path / folder).mkdir()
        for ending, text in (texts | {"toml": 'event = [{ do = "Up" }]'}).items():
            (tmp_path / folder / f"{stem}.{ending}").write_text(text)
    (tmp_path / "work" / "link.spec").symlink_to("../private/hidden.spec")
    monkeypatch.chdir(tmp_path / "work")
    return tmp_path / "private"


def make_caller(*readable: Path) -> Any:
    from spectrace.editors.mcp.server import create_server

    server = create_server(readable=readable)
    return lambda tool, arguments: asyncio.run(server.call_tool(tool, arguments))


@pytest.mark.slow  # the default tests run without `mcp`
@pytest.mark.parametrize("case", READING)
def test_only_allowed_folders_are_read(case: str, private: Path) -> None:
    refused = make_caller()(*READING[case])
    assert refused.is_error and "outside the folders" in refused.content[0].text
    assert "outside the folders" not in make_caller(private)(*READING[case]).content[0].text


@pytest.mark.slow
@pytest.mark.parametrize("named", [[], ["MY_COLOUR"]])
def test_only_named_variables_are_read(named: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    from spectrace.editors.mcp.server import create_server

    monkeypatch.setenv("MY_COLOUR", "mauve")
    server = create_server(variables=named)
    module = "---- MODULE Env ----\nEXTENDS IOUtils\nVARIABLE x\nInit == x = IOEnv\n"
    module += "Next == x' = x\nNever == x # x\n===="
    given = {"spec": module, "config": "INIT Init NEXT Next INVARIANT Never"}
    found = asyncio.run(server.call_tool("check", given))
    question = {"trace": found.structured_content["trace"], "expression": "IOEnv"}
    for answer in (found, asyncio.run(server.call_tool("evaluate", question))):
        assert ("mauve" in answer.content[0].text) == bool(named)
        assert "PATH" not in answer.content[0].text


@pytest.mark.slow
def test_an_expression_reads_only_allowed_folders(private: Path) -> None:
    call = make_caller()
    found = call("check", {"spec": READER.format("own.json"), "config": READER_CONFIG})
    question = {"trace": found.structured_content["trace"]}
    own = call("evaluate", question | {"expression": 'JsonDeserialize("own.json")'})
    other = call("evaluate", question | {"expression": f'JsonDeserialize("{private}/hidden.json")'})
    assert not own.is_error and "Up" in own.content[0].text
    assert other.is_error and "outside the folders" in other.content[0].text


@pytest.mark.slow
def test_an_error_fits_the_schema_of_its_tool() -> None:
    call = make_caller()
    arguments = {"spec": "EXTENDS Naturals\nVARIABLE x"}
    assert "MODULE Name" in call("check", arguments).structured_content["error"]["hint"]
    failed = call("explain", arguments)  # its schema requires `result`
    assert failed.structured_content is None and "MODULE Name" in failed.content[0].text


@pytest.mark.slow
def test_a_tool_that_does_not_exist_is_named() -> None:
    from spectrace.editors.mcp.server import create_server

    with pytest.raises(Exception, match="Unknown tool: absent"):
        asyncio.run(create_server().call_tool("absent", {}))


@pytest.mark.slow
def test_a_misspelt_argument_is_refused() -> None:
    refused = make_caller()("check", {"spec": "lock_server", "size": {"Client": 5}})
    assert refused.is_error and "did you mean `sizes`?" in refused.content[0].text
