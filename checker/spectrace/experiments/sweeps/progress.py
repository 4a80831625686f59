"""The progress bar of `sweep` and `weaken`, drawn on stderr if that is a terminal."""

from __future__ import annotations

import sys

from rich.console import Console
from rich.markup import escape
from rich.progress import (
    BarColumn,
    MofNCompleteColumn,
    Progress,
    TextColumn,
    TimeElapsedColumn,
    TimeRemainingColumn,
)
from rich.table import Column

from spectrace.core.interface.reports import one_line


class ProgressBar:
    """A progress callback: takes the finished runs, the total, and the title of the last run."""

    def __init__(self, title: str) -> None:
        self.done = 0
        console = Console(file=sys.stderr)
        columns = (
            TextColumn("{task.description}", table_column=Column(no_wrap=True, max_width=30)),
            BarColumn(20),
            MofNCompleteColumn(table_column=Column(no_wrap=True)),
            TimeElapsedColumn(table_column=Column(no_wrap=True)),
            TimeRemainingColumn(table_column=Column(no_wrap=True)),
            TextColumn("{task.fields[run]}", table_column=Column(no_wrap=True, ratio=1)),
        )
        self.progress = Progress(
            *columns, console=console, transient=True, expand=True, disable=not console.is_terminal
        )
        self.task = self.progress.add_task(escape(one_line(title)), total=None, run="")

    def __enter__(self) -> ProgressBar:
        self.progress.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.progress.stop()

    def __call__(self, done: int, total: int, run: str) -> None:
        self.done = done
        self.progress.update(self.task, completed=done, total=total, run=escape(one_line(run)))
