"""Runs each call of an MCP tool in a process of its own, so that cancelling it stops its work.

The process is an ordinary `spectrace` command, such as `check --json`. Its output is adapted for an
agent: temporary paths are removed, and hints name the arguments of tools in place of flags.

Each call has a numbered folder. If the command finds a TLA+ counterexample, it pickles the states
there (states.py), and the answer gets a handle such as `"trace": "trace-5e0c41d7"`. The tools
`evaluate` and `why_not_enabled` take that handle, and start another process that loads the states.
"""

from __future__ import annotations

import json
import os
import re
import secrets
import subprocess
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, cast

import anyio

from spectrace.core.interface.errors import VERDICTS, Exit, UsageError
from spectrace.core.interface.files import VISIBLE_VARIABLE, spec_files
from spectrace.core.interface.reports import fit_to_page
from spectrace.core.interface.runtime import ProcessTree, python_command
from spectrace.editors.mcp.inputs import Inputs
from spectrace.editors.mcp.strict import error_result

RESULT_CODES = {*VERDICTS.values(), Exit.NEVER}  # any other exit code is an error
GRACE_SECONDS = 30  # for a command to report that it has reached its time limit
STATES_FILE = "states.pickle"
# COMMAND and QUESTION are the Python source of the two kinds of child process.
STATES = "from spectrace.editors.mcp import states; "
COMMAND = f"{STATES}states.keep(sys.argv.pop(1)); from spectrace.cli import main; main()"
QUESTION = f"{STATES}states.answer()"
MAX_PRINTED = 20  # lines of a spec's own output
# An agent may have no shell, so hints name the arguments of tools in place of flags. These patterns
# are applied to JSON text, and so neither they nor their replacements have a quote.
HINTS = {
    r"`spectrace new [^`]+\.tla` drafts one": "pass one as `config`; `parse` drafts one",
    r"--write keeps them": "add them to the spec to keep them",
    r", so --write does not store them": "",
    r"(increase|raise) --time(out|-limit)": "choose smaller `sizes`",
    r" \(see -v\)|, which -v lists": "",
}
ARGUMENTS = {
    "--invariant": "invariants",
    "--find-lemmas": "find_lemmas",
    "--unbounded": "unbounded",
    "--instance-only": "unbounded=false",
    "--config": "config",
    "--library": "library",
    "--faults": "faults",
    "--binding": "binding",
    "--kinds": "kinds",
}
# A flag after a space or a bracket, or at the start of a message. Other strings may be user data.
FLAG = re.compile(rf"(?:(?<=[ (])|(?<=\"message\":\"))(`?)({'|'.join(ARGUMENTS)})(?![\w-])\1")


class Runner:
    """Runs the calls of one client, and remembers their counterexamples.

    folder: where the temporary folder for their texts and counterexamples is made.
    seconds: the time limit of each call.
    readable: the folders that calls may read, besides the working folder and what is shipped.
    variables: the environment variables that a module may read.
    """

    def __init__(
        self,
        folder: Path | None,
        seconds: float,
        readable: Sequence[Path] = (),
        variables: Sequence[str] = (),
    ) -> None:
        shipped = (spec_files.HERE / name for name in ("specs", "traces"))
        libraries = filter(None, os.environ.get("TLA_PATH", "").split(os.pathsep))
        self._readable = [os.path.abspath(str(x)) for x in (".", *shipped, *libraries, *readable)]
        self._temporary = TemporaryDirectory(dir=folder, ignore_cleanup_errors=True)
        self._folder = Path(self._temporary.name).resolve()
        self._seconds = seconds
        self._variables = variables
        self._calls = 0
        self._traces: dict[str, Inputs] = {}

    def open(
        self,
        spec: str,
        config: str,
        modules: Sequence[str] | None,
        library: Sequence[str] | None,
        instance: str = "",
        sizes: dict[str, int | bool | str] | None = None,
        faults: str = "",
    ) -> Inputs:
        """Starts a call: makes its folder, and writes the texts among its arguments there."""
        self._calls += 1
        folder = self._folder / str(self._calls)
        folder.mkdir()
        inputs = Inputs(
            folder,
            [*self._readable, str(folder)],
            instance=instance,
            sizes=sizes or {},
            faults=faults,
        )
        inputs.library += library or ()
        inputs.add_spec(spec, config, modules or ())
        return inputs

    async def run(
        self, command: str, inputs: Inputs, flags: Sequence[str], arguments: Sequence[str] = ()
    ) -> tuple[int, str, str]:
        """Runs a command, and returns its exit code, stdout and stderr."""
        words = [command, *inputs.list_flags(), *flags, "--", inputs.spec, *arguments]
        program = python_command(COMMAND, str(inputs.folder / STATES_FILE), *words)
        code, output, errors = await self._communicate(program, inputs.stdin, inputs)
        # Beside an answer, stderr has the spec's own output, which stays as it is.
        return code, _reword_hints(output), errors if output else _reword_hints(errors)

    async def run_for_json(
        self, command: str, inputs: Inputs, flags: Sequence[str], arguments: Sequence[str] = ()
    ) -> dict[str, Any]:
        """Returns a command's JSON, plus the handle `trace` if it saved a counterexample."""
        code, output, errors = await self.run(command, inputs, [*flags, "--json"], arguments)
        more: dict[str, Any] = {}
        if output and (printed := errors.splitlines()):  # with --json, a spec prints on stderr
            more["printed"] = fit_to_page(printed[:MAX_PRINTED])
            if len(printed) > MAX_PRINTED:
                more["printed"].append(f"… {len(printed) - MAX_PRINTED:,} lines left out")
        if (inputs.folder / STATES_FILE).exists():
            # A counter would give a handle of an earlier server to another counterexample.
            more["trace"] = name = f"trace-{secrets.token_hex(4)}"
            self._traces[name] = inputs
        return _read_answer(code, output, errors, more)

    async def ask(self, trace: str, **question: Any) -> dict[str, Any]:
        """Lets states.py answer a question about a counterexample."""
        if trace not in self._traces:
            hint = "`check`, `simulate`, `prove` and `scenario` return one, for a TLA+ module"
            raise UsageError(f"there is no trace `{trace}` since this server has started", hint)
        inputs = self._traces[trace]
        loading = {name: getattr(inputs, name) for name in ("config", "library", "instance")}
        loading["sizes"] = inputs.sizes
        file = str(inputs.folder / STATES_FILE)
        request = json.dumps({"file": file, "spec": inputs.spec, "loading": loading, **question})
        outcome = await self._communicate(python_command(QUESTION), request.encode(), inputs)
        return _read_answer(*outcome, {})

    async def _communicate(
        self, program: list[str], stdin: bytes, inputs: Inputs
    ) -> tuple[int, str, str]:
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        environment = os.environ | {spec_files.READABLE_VARIABLE: "\n".join(inputs.readable)}
        environment[VISIBLE_VARIABLE] = "=".join(self._variables) or "="  # Windows drops ""
        # With `is_guarded`, the command also ends if this server is killed.
        process = ProcessTree(program, is_guarded=True, env=environment, **pipes)
        try:
            with anyio.fail_after(self._seconds + GRACE_SECONDS):
                wait = partial(process.communicate, stdin)
                streams = await anyio.to_thread.run_sync(wait, abandon_on_cancel=True)
        except TimeoutError:
            raise UsageError("no answer within the server's --time-limit") from None
        finally:
            code = process.stop()
        paths = (inputs.folder, os.path.relpath(inputs.folder))
        folder = re.compile("|".join(re.escape(f"{path}{os.sep}") for path in paths))
        output, errors = (folder.sub("", data.decode(errors="replace")) for data in streams)
        return code, output, errors


def _reword_hints(text: str) -> str:
    for pattern, replacement in HINTS.items():
        text = re.sub(pattern, replacement, text)
    return FLAG.sub(lambda match: f"`{ARGUMENTS[match[2]]}`", text)


def _read_answer(code: int, output: str, errors: str, more: dict[str, Any]) -> dict[str, Any]:
    """Returns a command's JSON with the keys of `more`, as an MCP error result if it failed."""
    data: dict[str, Any] = json.loads(output) if output else {"exit": code, "error": errors}
    data |= more
    if code not in RESULT_CODES or ("error" in data and "verdict" not in data):
        text = json.dumps(data, indent=2, ensure_ascii=False)
        return cast(dict[str, Any], error_result(text, data))
    return data
