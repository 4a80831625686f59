"""The layout of `spectrace COMMAND --help`: flags in groups, the common ones first."""

from __future__ import annotations

from typing import Any

from typer.core import TyperCommand

from spectrace.core.commands.flags import GROUPS, OTHER_FLAGS

MAX_UNGROUPED_FLAGS = 12
TITLES = {flag.parameter: title for title, flags in GROUPS.items() for flag in flags}
OWN_TITLES = {"drive": {"threads": OTHER_FLAGS}}  # where a flag means something else


class GroupedCommand(TyperCommand):
    """A typer command whose help groups the flags under headings, if there are many."""

    def format_options(self, ctx: Any, formatter: Any) -> None:
        params = self.get_params(ctx)
        flags = [param for param in params if param.param_type_name == "option"]
        if len(flags) <= MAX_UNGROUPED_FLAGS:
            super().format_options(ctx, formatter)
            return
        groups = {"Arguments": [param for param in params if param not in flags]}
        titles = TITLES | OWN_TITLES.get(str(self.name), {})
        for title in GROUPS:
            groups[title] = [flag for flag in flags if titles.get(flag.name, OTHER_FLAGS) == title]
        for title, members in groups.items():
            if rows := [row for param in members if (row := param.get_help_record(ctx))]:
                with formatter.section(title):
                    formatter.write_dl(rows)
