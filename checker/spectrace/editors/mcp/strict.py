"""An MCP server that refuses unknown arguments, and reports progress during every call.

The package `mcp` would drop an argument that a tool does not have, so a misspelt option would be
ignored silently. And a client that hears nothing may give up before the server's time limit.
"""

from __future__ import annotations

import asyncio
from itertools import count
from typing import Any

from mcp.server.mcpserver import Context, MCPServer
from mcp.types import CallToolResult, TextContent, Tool

from spectrace.core.interface.errors import UsageError, suggest_name

PROGRESS_SECONDS = 2


class StrictServer(MCPServer[Any]):
    async def list_tools(self) -> list[Tool]:
        tools = await super().list_tools()
        for tool in tools:
            tool.input_schema["additionalProperties"] = False
        return tools

    async def call_tool(
        self, name: str, arguments: dict[str, Any], context: Context[Any, Any] | None = None
    ) -> Any:
        tools = {tool.name: tool for tool in await self.list_tools()}
        if name in tools:
            accepted = tools[name].input_schema.get("properties", {})
            for argument in arguments:
                if argument not in accepted:
                    listed = f"it has {', '.join(accepted) or 'none'}"
                    hint = "; ".join(filter(None, [listed, suggest_name(argument, accepted)]))
                    return error_result(f"`{name}` has no argument `{argument}`; {hint}")
        reporter = asyncio.create_task(_report_progress(name, context)) if context else None
        try:
            return await super().call_tool(name, arguments, context)
        except Exception as error:
            # The package wraps what a tool raises in an exception of its own.
            if not isinstance(cause := error.__cause__, UsageError):
                raise
            data = {"error": {"kind": "usage", "message": cause.text, "hint": cause.hint}}
            # Clients validate errors too, and `data` has no `result` for a tool that returns text.
            fits = not (tools[name].output_schema or {}).get("required")
            text = "; ".join(filter(None, [cause.text, cause.hint]))
            return error_result(text, data if fits else None)
        finally:
            if reporter:
                reporter.cancel()


async def _report_progress(tool: str, context: Context[Any, Any]) -> None:
    """Sends the seconds so far, if the client has asked for progress. No search knows its total."""
    for seconds in count(0, PROGRESS_SECONDS):
        await context.report_progress(seconds, message=f"{tool} has run for {seconds} s")
        await asyncio.sleep(PROGRESS_SECONDS)


def error_result(text: str, data: dict[str, Any] | None = None) -> CallToolResult:
    """Returns an error result, which a tool may return in place of its declared type."""
    content = TextContent(type="text", text=text)
    return CallToolResult(content=[content], structured_content=data, is_error=True)
