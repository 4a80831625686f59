"""The layout of `spectrace COMMAND --help`: flags in groups, the common ones first."""

from __future__ import annotations

from typing import Any

from typer.core import TyperCommand

MAX_UNGROUPED_FLAGS = 12
OTHER_FLAGS = "Other options"
FLAG_GROUPS = {
    "Common options": ("--instance", "-D", "--time-limit", "--strict", "--verbose", "--json"),
    OTHER_FLAGS: (),
    "Large runs": (
        *("--threads", "--jobs", "--max-states", "--max-depth", "--max-memory"),
        *("--disk", "--save", "--resume", "--ray"),
    ),
    "TLA+": ("--config", "--library", "--allow-writes", "--pluscal"),
    "Output": ("--output", "--html", "--brief", "--help"),
}


class GroupedCommand(TyperCommand):
    """Shows many flags in groups."""

    def format_options(self, ctx: Any, formatter: Any) -> None:
        params = self.get_params(ctx)
        flags = [param for param in params if param.param_type_name == "option"]
        if len(flags) <= MAX_UNGROUPED_FLAGS:
            super().format_options(ctx, formatter)
            return
        groups = {"Arguments": [param for param in params if param not in flags]}
        for title in FLAG_GROUPS:
            groups[title] = [flag for flag in flags if _find_group(flag.opts) == title]
        for title, members in groups.items():
            if rows := [row for param in members if (row := param.get_help_record(ctx))]:
                with formatter.section(title):
                    formatter.write_dl(rows)


def _find_group(names: list[str]) -> str:
    groups = (title for title, flags in FLAG_GROUPS.items() if set(flags) & set(names))
    return next(groups, OTHER_FLAGS)
