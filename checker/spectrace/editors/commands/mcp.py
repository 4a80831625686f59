"""`spectrace mcp`: the Model Context Protocol server."""

from __future__ import annotations

from pathlib import Path
from tempfile import TemporaryDirectory

from spectrace.core.interface.commands import Flag, derive_flags, parse_duration
from spectrace.core.interface.errors import UsageError, suggest_install

FLAGS = [Flag("--time-limit TIME", "Time limit for each tool call.")]


@derive_flags(flags=FLAGS)
def command(time_limit: str = "60s") -> int:
    """Run a Model Context Protocol server for language models on stdin and stdout.

    The tools are parse, check, explain, simulate, scenario, prove, validate, evaluate,
    why_not_enabled and guide.
    """
    parse_duration(time_limit)
    try:
        from spectrace.editors.mcp.server import create_server
    except ImportError as error:
        if (error.name or "").partition(".")[0] not in ("mcp", "anyio"):
            raise
        raise UsageError(
            "`spectrace mcp` needs the package mcp", suggest_install("mcp>=2")
        ) from None
    with TemporaryDirectory(prefix="spectrace-") as folder:
        create_server(time_limit, Path(folder)).run()
    return 0
