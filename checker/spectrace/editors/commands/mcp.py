"""`spectrace mcp`: the Model Context Protocol server."""

from __future__ import annotations

from typing import Annotated

from typer import Option

from spectrace.core.base.errors import UsageError
from spectrace.core.base.installing import suggest_install
from spectrace.core.spec.language.settings import parse_duration


def command(
    time_limit: Annotated[
        str, Option("--time-limit", metavar="TIME", help="Time limit for each tool call.")
    ] = "60s",
) -> int:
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
