"""The tools that `spectrace mcp` offers to AI agents over the Model Context Protocol.

Most tools translate their arguments into flags, and let `Runner` (running.py) run a `spectrace`
command in a child process. The signature and the docstring of each tool are sent to the agent as
its description, and INSTRUCTIONS as that of the server.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Literal, cast

from mcp.server.mcpserver import MCPServer
from mcp.types import ToolAnnotations

from spectrace.core.interface.commands import __version__, docs, parse_duration
from spectrace.core.interface.commands import guide as language_guide
from spectrace.editors.mcp.running import RESULT_CODES, Runner
from spectrace.editors.mcp.strict import StrictServer, error_result

MAX_LINES = 400  # in an answer of the tool `explain`
FIRST_LINES = 150  # of a longer one; the others are from its end
STEP = re.compile(r" {0,3}(\d+)  \S")  # the first line of a step
INSTRUCTIONS = """Checks specs of distributed protocols, in TLA+, PlusCal or spectrace's language.
Call `guide` before you write one in the latter: it is neither Python nor TLA+.

- A `spec` is the path of a `.tla` or `.spec` file, the whole text of one, or the name of a shipped
  protocol. Paths must stay below the working folder, or one that the user has allowed.
- For TLA+, `config` is the path or the text of a configuration; by default the `.cfg` beside the
  module. `parse` drafts one. `modules` has the texts of further modules, and `library` folders with
  more. `sizes` overrides constants.
- A TLA+ counterexample comes with a `trace`, for `evaluate` and `why_not_enabled`.
- The verdict `unknown` (exit code 20) means that a limit was hit. It says nothing about the
  protocol. Read the lines that begin with `not checked`.
- A property that `holds` may be vacuous. `weaken` shows which faults it would miss."""

# No tool passes --write or --allow-writes, so they change only temporary files and the cache.
READ_ONLY = ToolAnnotations(read_only_hint=True, open_world_hint=False)

Json = dict[str, Any]
Names = list[str] | None
Sizes = dict[str, int | bool | str] | None


def shorten_trace(lines: list[str]) -> list[str]:
    """Leaves out the middle steps of a long report, since its end and the reason matter most."""
    middle = range(FIRST_LINES, len(lines) + FIRST_LINES - MAX_LINES)
    steps = {i: int(step[1]) for i in middle if (step := STEP.match(lines[i]))}
    if len(steps) < 2:  # the report is short, or a single state or step is long
        note = [f"… {len(middle)} lines left out"] if middle else []
        return [*lines[: middle.start], *note, *lines[max(middle.start, middle.stop) :]]
    start, stop = min(steps), max(steps)
    note = [f"… steps {steps[start]} to {steps[stop] - 1} left out"]
    for i, number in steps.items():
        if i > start and lines[i - 1] == "repeat forever":
            note.append(f"repeat forever, from step {number}")
    return [*lines[:start], *note, *lines[stop:]]


def create_server(
    time_limit: str = "60s",
    folder: Path | None = None,
    readable: Sequence[Path] = (),
    variables: Sequence[str] = (),
) -> MCPServer[Any]:
    """Returns a server with all tools.

    time_limit: applies to each call.
    folder: where temporary files go.
    readable: the folders that calls may read, besides the working folder and what is shipped.
    variables: the environment variables that a module may read.
    """
    server = StrictServer(
        "spectrace",
        instructions=INSTRUCTIONS,
        version=__version__,
        log_level="WARNING",
    )
    runner = Runner(folder, parse_duration(time_limit), readable, variables)
    limit = ["--time-limit", time_limit]
    brief = [*limit, "--brief"]

    @server.tool(annotations=READ_ONLY)
    async def parse(
        spec: str, config: str = "", modules: Names = None, library: Names = None
    ) -> Json:
        """Report the errors of a spec with their places, or else its outline.

        For a TLA+ module without a configuration, `draft_config` has one to start from.
        """
        inputs = runner.open(spec, config, modules, library)
        outline = await runner.run_for_json("show", inputs, [])
        if isinstance(outline, dict) and outline.get("config", "") is None:
            code, draft, _ = await runner.run("new", inputs, ["-o", "-"])
            outline["draft_config"] = None if code else draft
        return outline

    @server.tool(annotations=READ_ONLY)
    async def check(
        spec: str,
        instance: str = "",
        sizes: Sizes = None,
        faults: str = "",
        config: str = "",
        modules: Names = None,
        library: Names = None,
    ) -> Json:
        """Explore every reachable state of an instance.

        Returns the verdict and, for a counterexample, its steps and the reason. Errors in the spec
        come with their locations, hints, and `fix`: the replacement text. `printed` has the first
        lines of `Print` and `PrintT`.

        instance: by default the first.
        sizes: overrides sort sizes, parameters or constants, as in {"Node": 4}.
        faults: additional faults, as in "crash(P) <= 1, loss". Not for TLA+.
        """
        inputs = runner.open(spec, config, modules, library, instance, sizes, faults)
        return await runner.run_for_json("check", inputs, brief)

    @server.tool(annotations=READ_ONLY)
    async def explain(
        spec: str,
        instance: str = "",
        sizes: Sizes = None,
        faults: str = "",
        config: str = "",
        modules: Names = None,
        library: Names = None,
    ) -> str:
        """Show a counterexample: what each step changes and sends, and why the property fails."""
        inputs = runner.open(spec, config, modules, library, instance, sizes, faults)
        code, output, errors = await runner.run("check", inputs, limit)
        text = "\n".join(shorten_trace((output + errors).splitlines()))
        if code not in RESULT_CODES or not output:
            # `mcp` 2.0 validates a returned error against the tool's schema.
            return cast(str, error_result(text, {"result": text}))
        return text

    @server.tool(annotations=READ_ONLY)
    async def simulate(
        spec: str,
        instance: str = "",
        sizes: Sizes = None,
        faults: str = "",
        config: str = "",
        modules: Names = None,
        library: Names = None,
        traces: int = 100,
        depth: int = 50,
        seed: int = 0,
    ) -> Json:
        """Run random walks, for a model that is too large to check. A pass is not a proof."""
        inputs = runner.open(spec, config, modules, library, instance, sizes, faults)
        flags = [f"--traces={traces}", f"--depth={depth}", f"--seed={seed}"]
        return await runner.run_for_json("simulate", inputs, flags + brief)

    @server.tool(annotations=READ_ONLY)
    async def scenario(
        spec: str,
        steps: list[str],
        instance: str = "",
        sizes: Sizes = None,
        faults: str = "",
        config: str = "",
        modules: Names = None,
        library: Names = None,
    ) -> Json:
        """Check whether a sequence of steps is possible, and if not, which guard blocks it.

        steps: as `check` prints them, without their numbers; "..." stands for any steps,
            "expect EXPR" for a condition.
        """
        inputs = runner.open(spec, config, modules, library, instance, sizes, faults)
        return await runner.run_for_json("scenario", inputs, brief, steps)

    @server.tool(annotations=READ_ONLY)
    async def prove(
        spec: str,
        instance: str = "",
        unbounded: bool | None = None,
        sizes: Sizes = None,
        faults: str = "",
        config: str = "",
        modules: Names = None,
        library: Names = None,
        invariants: Names = None,
        find_lemmas: bool = False,
    ) -> Json:
        """Prove the properties by induction: for any size if possible, else for the instance.

        A property that is `not inductive` may still hold: it needs a lemma.

        unbounded: true tries only any size, and false only the instance.
        invariants: for TLA+, further definitions to prove, such as an inductive invariant.
        find_lemmas: search longer for lemmas, and also beside written ones.
        """
        inputs = runner.open(spec, config, modules, library, instance, sizes, faults)
        flags = [f"--invariant={name}" for name in invariants or ()]
        flags += {True: ["--unbounded"], False: ["--instance-only"], None: []}[unbounded]
        flags += ["--find-lemmas"] * find_lemmas
        return await runner.run_for_json("prove", inputs, flags + brief)

    @server.tool(annotations=READ_ONLY)
    async def weaken(
        spec: str,
        instance: str = "",
        sizes: Sizes = None,
        config: str = "",
        modules: Names = None,
        library: Names = None,
        kinds: Names = None,
        max_states: int | None = None,
    ) -> Json:
        """Test the properties of a small model that holds, by changing its actions one at a time.

        Returns the changes that no property notices, and the properties that notice no change.

        kinds: try only these, such as "require" (drop a guard), "reversal",
            "assignment" or "comparison". Use it if the answer is cut short.
        max_states: the limit for each changed model.
        """
        inputs = runner.open(spec, config, modules, library, instance, sizes)
        flags = [f"--kinds={','.join(kinds)}"] if kinds else []
        if max_states is not None:
            flags.append(f"--max-states={max_states}")
        return await runner.run_for_json("weaken", inputs, flags + brief)

    @server.tool(annotations=READ_ONLY)
    async def validate(
        spec: str,
        traces: list[str],
        binding: str = "",
        instance: str = "",
        sizes: Sizes = None,
        config: str = "",
        modules: Names = None,
        library: Names = None,
    ) -> Json:
        """Check an implementation's logs against a spec.

        traces: the paths or the texts of NDJSON logs. Without a binding, a line is like
            {"ev": "ActionName", "parameter": 1, "variable": "its value afterwards"}.
        binding: the path or the text of the TOML that maps events to steps; by default
            `binding.toml` beside the first log.
        """
        inputs = runner.open(spec, config, modules, library, instance, sizes)
        logs = [inputs.find_file(log, f"log{n}.ndjson") for n, log in enumerate(traces, 1)]
        flags = ["-b", inputs.find_file(binding, "binding.toml")] if binding else []
        return await runner.run_for_json("validate", inputs, flags + brief, logs)

    @server.tool(annotations=READ_ONLY)
    async def evaluate(trace: str, expression: str, step: int = -1) -> Json:
        """Evaluate a TLA+ expression in a state of a counterexample.

        trace: as another tool has returned it.
        expression: it may use definitions and model values. Primes refer to the next state.
        step: the state after this many steps: 0 is the initial one, and -1 the last.
        """
        return await runner.ask(trace, step=step, expression=expression)

    @server.tool(annotations=READ_ONLY)
    async def why_not_enabled(trace: str, action: str = "", step: int = -1) -> Json:
        """Say which conjunct of a TLA+ action is false in a state of a counterexample.

        If the action is enabled, returns its steps.

        action: a name, as in "Send", or a call, as in "Send(n1, 2)"; by default all actions.
            For a name, each false conjunct is shown with one choice of arguments only.
        trace, step: as for `evaluate`.
        """
        return await runner.ask(trace, step=step, action=action)

    @server.tool(annotations=READ_ONLY)
    def guide(language: Literal["spec", "tla"] = "spec") -> str:
        """spectrace's own language on one page; or with "tla", the guide to checking TLA+."""
        return (docs("tla") if language == "tla" else language_guide()).text

    return server
