"""The commands that create, format, outline and convert a spec: `new`, `fmt`, `show`, `export`."""
