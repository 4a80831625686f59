"""`spectrace lsp`: the language server."""

from __future__ import annotations

from spectrace.core.interface.commands import Flag, derive_flags, reword
from spectrace.core.interface.errors import UsageError, suggest_install

FLAGS = [
    reword("time_limit", "Time limit for checking an instance.", default="60s"),
    Flag("--stdio", "Use stdin and stdout (the default and only transport)."),
]


@derive_flags(flags=FLAGS)
def command(time_limit: float, stdio: bool) -> int:
    """Run the language server on stdin and stdout."""
    try:
        from spectrace.editors.lsp.server import serve
    except ImportError as error:
        if error.name not in ("pygls", "lsprotocol"):
            raise
        raise UsageError("the language server needs pygls", suggest_install("pygls>=3")) from None
    return serve(time_limit)
