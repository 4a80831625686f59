"""Editor support: `spectrace lsp` speaks the Language Server Protocol.

server.py dispatches requests, document.py analyses a text, and positions.py converts positions.
Most other files implement one feature each.
"""
