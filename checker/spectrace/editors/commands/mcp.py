"""`spectrace mcp`: the Model Context Protocol server."""

from __future__ import annotations

from pathlib import Path
from tempfile import TemporaryDirectory

from spectrace.core.interface.commands import Flag, derive_flags, parse_duration
from spectrace.core.interface.errors import UsageError, suggest_install

FLAGS = [
    Flag("--time-limit TIME", "Time limit for each tool call."),
    Flag("--folder FOLDER", "Also let the tools read below this folder.", kind=list[Path]),
    Flag("--env NAME", "Let a module read this environment variable with IOEnv.", kind=list[str]),
]


@derive_flags(flags=FLAGS)
def command(
    time_limit: str = "60s", folder: list[Path] | None = None, env: list[str] | None = None
) -> int:
    """Run a Model Context Protocol server for language models on stdin and stdout.

    The tools are parse, check, explain, simulate, scenario, prove, weaken, validate, evaluate,
    why_not_enabled and guide. They read only below the working folder, and the shipped specs.
    """
    parse_duration(time_limit)
    for path in folder or ():
        if not path.is_dir():
            raise UsageError(f"--folder {path}: no such folder")
    if any("=" in name for name in env or ()):
        raise UsageError("--env takes a name", "set its value in the environment of the server")
    try:
        from spectrace.editors.mcp.server import create_server
    except ImportError as error:
        if (error.name or "").partition(".")[0] not in ("mcp", "anyio"):
            raise
        raise UsageError(
            "`spectrace mcp` needs the package mcp", suggest_install("mcp>=2")
        ) from None
    with TemporaryDirectory(prefix="spectrace-") as temporary:
        create_server(time_limit, Path(temporary), folder or (), env or ()).run()
    return 0
