"""The tools that `spectrace mcp` offers over the Model Context Protocol.

Each tool runs a command in a subprocess, so cancelling a request stops its work.
"""

from __future__ import annotations

import json
import subprocess
from typing import Any, cast

from anyio import run_process
from mcp.server.mcpserver import MCPServer

from spectrace.core.interface.commands import __version__
from spectrace.core.interface.commands import guide as language_guide
from spectrace.core.interface.errors import VERDICTS, Exit
from spectrace.core.interface.runtime import python_command
from spectrace.editors.mcp_strict import StrictServer, error_result

MAX_LINES = 400  # of an explanation
RESULT_CODES = {*VERDICTS.values(), Exit.NEVER}  # any other exit code is an error
CLI_PROGRAM = "from spectrace.cli import main; main()"
INSTRUCTIONS = """Checks specs of distributed protocols.
Call `guide` before you write one: the language is neither Python nor TLA+.

- A `spec` is the path of a `.spec` or `.tla` file, the name of a shipped protocol, or the whole
  text of a spec. For TLA+, `instance` is the name of a configuration.
- The verdict `unknown` (exit code 20) means that a limit was hit. It says nothing about the
  protocol.
- A property that `holds` may be vacuous. Give the spec an instance that `expect violates` it, and
  `reachable` properties for what should happen."""


def create_server(time_limit: str = "60s") -> MCPServer[Any]:
    """Creates the server with its tools. The time limit applies to each call."""
    server = StrictServer(
        "spectrace",
        instructions=INSTRUCTIONS,
        version=__version__,
        log_level="WARNING",
    )
    limit = ["--time-limit", time_limit]

    @server.tool()
    async def check(
        spec: str,
        instance: str = "",
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> dict[str, Any]:
        """Explore every reachable state of an instance.

        Returns the verdict and, for a counterexample, its steps and the reason. Errors in the spec
        come with their locations, hints, and `fix`: the replacement text.

        instance: by default the first.
        sizes: overrides sort sizes or parameters, as in {"Node": 4}.
        faults: additional faults, as in "crash(P) <= 1, loss".
        """
        flags = _instance_flags(instance, sizes, faults)
        return await _run_for_json("check", spec, flags=flags + limit)

    @server.tool()
    async def explain(
        spec: str,
        instance: str = "",
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> str:
        """Show a counterexample: what each step changes and sends, and why the property fails."""
        flags = _instance_flags(instance, sizes, faults)
        process = await _run_command("check", spec, flags=flags + limit)
        lines = (process.stdout + process.stderr).decode().splitlines()
        if len(lines) > MAX_LINES:
            lines[MAX_LINES:] = [f"… {len(lines) - MAX_LINES} lines left out"]
        text = "\n".join(lines)
        if process.returncode not in RESULT_CODES or text.startswith("error:"):
            return cast(str, error_result(text, {"result": text}))
        return text

    @server.tool()
    async def scenario(
        spec: str,
        steps: list[str],
        instance: str = "",
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> dict[str, Any]:
        """Check whether a sequence of steps is possible, and if not, which guard blocks it.

        steps: as `check` prints them, without their numbers; "..." stands for any steps,
            "expect EXPR" for a condition.
        """
        flags = _instance_flags(instance, sizes, faults)
        return await _run_for_json("scenario", spec, *steps, flags=flags + limit)

    @server.tool()
    async def prove(
        spec: str,
        instance: str = "",
        unbounded: bool = False,
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> dict[str, Any]:
        """Prove the properties of an instance by induction, without exploring it.

        A property that is `not inductive` may still hold: it needs a `lemma`.

        unbounded: prove them for every size.
        sizes, faults: as for `check`.
        """
        flags = _instance_flags(instance, sizes, faults)
        if unbounded:
            flags.append("--unbounded")
        return await _run_for_json("prove", spec, flags=flags + limit)

    @server.tool()
    async def validate(
        spec: str, traces: list[str], binding: str = "", instance: str = ""
    ) -> dict[str, Any]:
        """Check an implementation's logs against a spec.

        traces: NDJSON files.
        binding: the file that maps events to steps; by default `binding.toml` beside the first log.
        """
        flags = _instance_flags(instance, None)
        if binding:
            flags += ["-b", binding]
        return await _run_for_json("validate", spec, *traces, flags=flags + limit)

    @server.tool()
    def guide() -> str:
        """The language on one page, with an example."""
        return language_guide().text

    return server


def _instance_flags(
    instance: str, sizes: dict[str, int | bool | str] | None, faults: str = ""
) -> list[str]:
    flags = ["-i", instance] if instance else []
    for name, value in (sizes or {}).items():
        text = str(value).lower() if isinstance(value, bool) else value
        flags += ["-D", f"{name}={text}"]
    if faults:
        flags += ["--faults", faults]
    return flags


async def _run_command(
    command: str, spec: str, *arguments: str, flags: list[str]
) -> subprocess.CompletedProcess[bytes]:
    """Runs a command in a subprocess. A spec that is given as text goes to its stdin."""
    stdin = b""
    if "\n" in spec:
        stdin = spec.encode()
        spec = "-"
    argv = python_command(CLI_PROGRAM, command, *flags, "--", spec, *arguments)
    return await run_process(argv, input=stdin, check=False)


async def _run_for_json(
    command: str, spec: str, *arguments: str, flags: list[str]
) -> dict[str, Any]:
    """Runs a command and returns its brief JSON result, marked as an error if it is one."""
    process = await _run_command(command, spec, *arguments, flags=[*flags, "--brief", "--json"])
    data: dict[str, Any]
    if process.stdout:
        data = json.loads(process.stdout)
    else:
        data = {"exit": process.returncode, "error": process.stderr.decode()}
    if process.returncode not in RESULT_CODES or ("error" in data and "verdict" not in data):
        text = json.dumps(data, indent=2, ensure_ascii=False)
        return cast(dict[str, Any], error_result(text, data))
    return data
