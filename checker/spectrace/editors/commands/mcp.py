"""`spectrace mcp`: the Model Context Protocol server."""

from __future__ import annotations

from spectrace.core.interface.commands import Flag, derive_flags, parse_duration
from spectrace.core.interface.errors import UsageError, suggest_install

FLAGS = [Flag("--time-limit TIME", "Time limit for each tool call.")]


@derive_flags(flags=FLAGS)
def command(time_limit: str = "60s") -> int:
    """Run a Model Context Protocol server for language models on stdin and stdout.

    The tools are check, explain, scenario, prove, validate and guide.
    """
    parse_duration(time_limit)
    try:
        from spectrace.editors.mcp_server import create_server
    except ImportError as error:
        if (error.name or "").partition(".")[0] not in ("mcp", "anyio"):
            raise
        raise UsageError(
            "`spectrace mcp` needs the package mcp", suggest_install("mcp>=2")
        ) from None
    create_server(time_limit).run()
    return 0
