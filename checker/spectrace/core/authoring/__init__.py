"""The commands that write or rewrite a spec: `new`, `fmt`, `show` and `export`."""
