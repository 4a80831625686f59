"""`spectrace mcp`: tools for language models and other programs, by the Model Context Protocol.

Each tool runs a command in a subprocess, so cancelling a request stops its work.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from importlib import import_module
from typing import TYPE_CHECKING, Annotated, Any, cast

from typer import Option

from spectrace.base.errors import UsageError
from spectrace.base.exits import VERDICTS, Exit
from spectrace.language.settings import parse_duration

if TYPE_CHECKING:
    from mcp.server.mcpserver import MCPServer

MAX_LINES = 400  # maximum lines of an explanation
RESULT_CODES = {*VERDICTS.values(), Exit.NEVER}  # any other exit code is an error
ABOUT = """Checks specs of distributed protocols.  Call `guide` before you write one: the language is neither Python nor TLA+.

- A `spec` is the path of a file, the name of a shipped protocol, or the whole text of a spec.
- The verdict `unknown` (exit code 20) means that a limit was hit.  It says nothing about the protocol.
- A property that `holds` may be one that cannot be false.  Give the spec an instance that `expect violates` it, and `reachable`
  properties for what should happen."""
# The program of each subprocess: the command line, with the import path of this process.
COMMAND = """
import os, sys
sys.path[:] = sys.argv.pop(1).split(os.pathsep)
from spectrace.cli import main
main()
"""


def create_server(seconds: str = "60s") -> MCPServer[Any]:
    """The server with its tools.  seconds: the time limit of each answer."""
    from anyio import run_process

    from spectrace.tools.language_guide import guide as language_guide
    from spectrace.tools.mcp_strict import StrictServer, error_result

    found = StrictServer(
        "spectrace",
        instructions=ABOUT,
        version=import_module("spectrace").__version__,
        log_level="WARNING",
    )
    limit = ["--time-limit", seconds]

    async def run(
        command: str, spec: str, *more: str, flags: list[str]
    ) -> subprocess.CompletedProcess[bytes]:
        is_text = "\n" in spec
        call = [
            sys.executable,
            "-P",
            "-c",
            COMMAND,
            os.pathsep.join(sys.path),
            command,
            *flags,
            "--",
            "-" if is_text else spec,
            *more,
        ]
        return await run_process(call, input=spec.encode() if is_text else b"", check=False)

    async def answer(command: str, spec: str, *more: str, flags: list[str]) -> dict[str, Any]:
        done = await run(command, spec, *more, flags=[*flags, *limit, "--brief", "--json"])
        data: dict[str, Any] = (
            json.loads(done.stdout)
            if done.stdout
            else {"exit": done.returncode, "error": done.stderr.decode()}
        )
        if done.returncode not in RESULT_CODES or ("error" in data and "verdict" not in data):
            return cast(
                dict[str, Any], error_result(json.dumps(data, indent=2, ensure_ascii=False), data)
            )
        return data

    def instance_flags(
        instance: str, sizes: dict[str, int | bool | str] | None, faults: str = ""
    ) -> list[str]:
        set_to = [
            f"{name}={str(v).lower() if isinstance(v, bool) else v}"
            for name, v in (sizes or {}).items()
        ]
        flags = [
            *(["-i", instance] if instance else []),
            *(part for x in set_to for part in ("-D", x)),
        ]
        return [*flags, *(["--faults", faults] if faults else [])]

    @found.tool()
    async def check(
        spec: str,
        instance: str = "",
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> dict[str, Any]:
        """Explore every reachable state of an instance: the verdict, and of a counterexample the
        steps and the reason.

        Mistakes in the text come with their places, hints, and `fix`: the text to put in that
        place.
        instance: by default the first.  sizes: other sizes or parameters, {"Node": 4}.  faults:
        "crash(P) <= 1, loss".
        """
        return await answer("check", spec, flags=instance_flags(instance, sizes, faults))

    @found.tool()
    async def explain(
        spec: str,
        instance: str = "",
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> str:
        """A counterexample with all that each step changes and sends, and why the property is false
        at its end.
        """
        done = await run("check", spec, flags=[*instance_flags(instance, sizes, faults), *limit])
        lines = (done.stdout + done.stderr).decode().splitlines()
        text = "\n".join(
            lines[:MAX_LINES]
            + [f"… {len(lines) - MAX_LINES} lines left out"] * (len(lines) > MAX_LINES)
        )
        if done.returncode not in RESULT_CODES or text.startswith("error:"):
            return cast(str, error_result(text, {"result": text}))
        return text

    @found.tool()
    async def scenario(
        spec: str,
        steps: list[str],
        instance: str = "",
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> dict[str, Any]:
        """Are these steps possible, in this order?  If not, which guard forbids them?

        steps: as `check` prints them, without their numbers; "..." stands for any steps, "expect
        EXPR" for a condition.
        """
        return await answer("scenario", spec, *steps, flags=instance_flags(instance, sizes, faults))

    @found.tool()
    async def prove(
        spec: str,
        instance: str = "",
        unbounded: bool = False,
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> dict[str, Any]:
        """Prove the properties of an instance by induction, without exploring it; unbounded: for
        every size.

        A property that is `not inductive` may still hold: it needs a `lemma`.  sizes, faults: as
        for `check`.
        """
        return await answer(
            "prove",
            spec,
            flags=[
                *instance_flags(instance, sizes, faults),
                *(["--unbounded"] if unbounded else []),
            ],
        )

    @found.tool()
    async def validate(
        spec: str, traces: list[str], binding: str = "", instance: str = ""
    ) -> dict[str, Any]:
        """Hold logs of an implementation against a spec.  traces: NDJSON files.  binding: the file
        that says how they meet, by default `binding.toml` beside the first.
        """
        flags = [*(["-b", binding] if binding else []), *instance_flags(instance, None)]
        return await answer("validate", spec, *traces, flags=flags)

    @found.tool()
    def guide() -> str:
        """The language on one page, with an example."""
        return language_guide().text

    return found


def command(
    time_limit: Annotated[
        str, Option("--time-limit", metavar="TIME", help="Stop each answer after this time.")
    ] = "60s",
) -> int:
    """Offer tools to language models by the Model Context Protocol, on stdin and stdout.

    The tools are check, explain, scenario, prove, validate and guide."""
    parse_duration(time_limit)
    try:
        found = create_server(time_limit)
    except ImportError as why:
        if (why.name or "").partition(".")[0] not in ("mcp", "anyio"):
            raise
        raise UsageError(
            "`spectrace mcp` needs the package mcp", "python -m pip install 'spectrace[mcp]'"
        ) from None
    found.run()
    return 0
