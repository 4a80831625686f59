"""The hint on what to do next, printed below the report of a check."""

from __future__ import annotations

from spectrace.base.spec_files import as_argument
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import ErrorKind
from spectrace.engines.results import Result, Verdict
from spectrace.report.needed_sizes import unbounded_growth_hint

LIMITS = ("states", "depth", "memory", "time")


def suggest_next_step(instance: Instance, r: Result) -> str | None:
    """A hint for a deadlock, for a full network, and for a search that a limit ended."""
    model = instance.model
    match r.verdict:
        case Verdict.DEADLOCK if model.terminal is None:
            return "if the protocol may stop here, say in which states: `terminal: EXPR`"
        case Verdict.DEADLOCK:
            return (
                "`terminal` is false here; if the protocol may stop in such states, too, "
                "it should say so"
            )
        case Verdict.SPEC_FAULT if r.error_kind is ErrorKind.NETWORK_FULL:
            place = f" (line {model.network.span.line})" if model.network.span else ""
            return f"raise the capacity{place}, or let the instance end earlier, with `bound EXPR`"
        case Verdict.UNKNOWN if r.growing and (hint := unbounded_growth_hint(instance, r.growing)):
            return hint
        case Verdict.UNKNOWN if r.stopped_by in LIMITS and not r.advice:
            spec = as_argument(model.source)
            return (
                "smaller sizes can be explored whole (-D NAME=VALUE); "
                f"`spectrace simulate {spec}` looks deeper"
            )
    return None


__all__ = ["suggest_next_step"]
