"""`spectrace lsp`: the language server."""

from __future__ import annotations

from typing import Annotated

from typer import Option

from spectrace.core.base.errors import UsageError
from spectrace.core.base.installing import suggest_install
from spectrace.core.spec.language.settings import parse_duration


def command(
    time_limit: Annotated[
        str,
        Option("--time-limit", metavar="TIME", help="Time limit for checking an instance."),
    ] = "60s",
    stdio: Annotated[
        bool, Option("--stdio", help="Use stdin and stdout (the default and only transport).")
    ] = False,
) -> int:
    """Run the language server on stdin and stdout."""
    seconds = parse_duration(time_limit)
    try:
        from spectrace.editors.lsp.server import serve
    except ImportError as error:
        if error.name not in ("pygls", "lsprotocol"):
            raise
        raise UsageError("the language server needs pygls", suggest_install("pygls>=3")) from None
    return serve(seconds)
