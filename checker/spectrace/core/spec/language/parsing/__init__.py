"""From text to a syntax tree, with messages for syntax errors."""
