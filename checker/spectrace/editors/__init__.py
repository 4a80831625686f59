"""Serves editors and language models: `lsp` and `mcp`.

    editor ─ lsp/server.py ─▶ lsp/document.py ─▶ diagnostics, hovers, names; lsp/worker.py checks
    language model ─ mcp/server.py ─▶ a command in a process of its own ─▶ its JSON

lsp/ extends the front ends, so it may import the internals of the core. The VS Code
extension is in editors/ at the top of the repository.

Tests: python -m pytest tests/editors
"""
