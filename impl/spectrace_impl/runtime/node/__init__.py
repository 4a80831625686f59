"""A real node: one process of the operating system, with TCP, SQLite and timers around a `Core`."""
