"""An MCP server that refuses unaccepted arguments. The package `mcp` would drop them silently."""

from __future__ import annotations

from typing import Any

from mcp.server.mcpserver import MCPServer
from mcp.types import CallToolResult, TextContent, Tool

from spectrace.core.interface.errors import UsageError, suggest_name


class StrictServer(MCPServer[Any]):
    """A tool takes only the arguments in its schema."""

    async def list_tools(self) -> list[Tool]:
        tools = await super().list_tools()
        for tool in tools:
            tool.input_schema["additionalProperties"] = False
        return tools

    async def call_tool(
        self, name: str, arguments: dict[str, Any], *more: Any, **options: Any
    ) -> Any:
        schemas = {tool.name: tool.input_schema for tool in await self.list_tools()}
        if name in schemas:
            accepted = schemas[name].get("properties", {})
            for argument in arguments:
                if argument not in accepted:
                    listed = f"it has {', '.join(accepted) or 'none'}"
                    hint = "; ".join(filter(None, [listed, suggest_name(argument, accepted)]))
                    return error_result(f"`{name}` has no argument `{argument}`; {hint}")
        try:
            return await super().call_tool(name, arguments, *more, **options)
        except Exception as error:
            if not isinstance(cause := error.__cause__, UsageError):
                raise
            data = {"error": {"kind": "usage", "message": cause.text, "hint": cause.hint}}
            return error_result("; ".join(filter(None, [cause.text, cause.hint])), data)


def error_result(text: str, data: dict[str, Any] | None = None) -> CallToolResult:
    """A result that is marked as an error. A tool may return it in place of its declared type."""
    content = TextContent(type="text", text=text)
    return CallToolResult(content=[content], structured_content=data, is_error=True)
