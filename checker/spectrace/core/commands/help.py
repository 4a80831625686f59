"""The layout of `spectrace COMMAND --help`: flags in groups by purpose, the usual ones first."""

from __future__ import annotations

import re
from typing import Any

from typer.core import TyperCommand

from spectrace.core.commands.flags import COMMON_FLAGS, GROUPS, OTHER_FLAGS

MAX_UNGROUPED_FLAGS = 12
# The parser's notes after a help text, such as `[default: 0; x>=0]`. Only the default is kept.
NOTES = re.compile(r"  \[(?:(default: [^;]*);? ?)?(?:\d*[<=]*x[<>=]+\d+|required)?\]$")
# The flags that a command puts elsewhere than GROUPS does, by their parameters and in this order.
OWN_GROUPS = {
    "check": {
        "What to check": "faults deadlock every witnesses watch follow",
        "How to search": "reduce symmetry engine depth_first profile",
        "Beside a long search": "rivals swarm seed early_liveness",
        "Second checks": "audit crosscheck",
    },
    "prove": {
        COMMON_FLAGS: "unbounded find_lemmas write",
        "What to prove": "faults deadlock invariants",
        "How to prove": "method depth k timeout show",
        "Second checks": "audit cvc5",
    },
    "validate": {
        COMMON_FLAGS: "binding explain coverage",
        "How to read the log": "per follow history",
        "Second checks": "audit",
        "Output": "coverage_html",
    },
    "run": {
        COMMON_FLAGS: "simulate nodes duration",
        "Simulation": "faults seed clients workload timers network explore replay bug",
        "Measurement in a simulation": "final time_to stop_early warm_up",
        "Records and checks": "record whole_state check not_checked keeps_records record_size",
        "Real cluster": "data addresses node max_data replace force detector",
        "Output": "json verbose",
    },
    "drive": {OTHER_FLAGS: "threads"},  # it means something else there
}


class GroupedCommand(TyperCommand):
    """A typer command whose help groups the flags under headings, if there are many."""

    def collect_usage_pieces(self, ctx: Any) -> list[str]:
        arguments = (x for x in self.get_params(ctx) if x.param_type_name == "argument")
        return ["[OPTIONS]", *(_name(x) if x.required else f"[{_name(x)}]" for x in arguments)]

    def format_options(self, ctx: Any, formatter: Any) -> None:
        params = self.get_params(ctx)
        flags = {str(x.name): x for x in params if x.param_type_name == "option"}
        groups = {"Arguments": [x for x in params if x.param_type_name == "argument"]}
        if len(flags) <= MAX_UNGROUPED_FLAGS:
            groups["Options"] = list(flags.values())
        else:
            arranged = _arrange(list(flags), OWN_GROUPS.get(str(self.name), {}))
            groups |= {title: [flags[x] for x in names] for title, names in arranged.items()}
        for title, members in groups.items():
            if rows := [_make_row(param, ctx) for param in members]:
                with formatter.section(title):
                    formatter.write_dl(rows)


def _arrange(names: list[str], own: dict[str, str]) -> dict[str, list[str]]:
    """Gives each heading its parameters. A command's own headings follow the common flags."""
    groups = {title: own.get(title, "").split() for title in (COMMON_FLAGS, *own, *GROUPS)}
    groups["Output"] = groups.pop("Output")
    placed = {name for group in groups.values() for name in group}
    titles = {flag.parameter: title for title, flags in GROUPS.items() for flag in flags}
    for name in names:
        if name not in placed:
            groups[titles.get(name, OTHER_FLAGS)].append(name)
    return groups


def _name(argument: Any) -> str:
    name = str(argument.metavar or argument.name).strip("[.]").upper()
    return name if argument.nargs == 1 else f"{name}..."


def _make_row(param: Any, ctx: Any) -> tuple[str, str]:
    usage, text = param.get_help_record(ctx)
    text = NOTES.sub(lambda notes: f" ({notes[1]})" if notes[1] else "", text)
    return _name(param) if param.param_type_name == "argument" else usage, text
