"""The hint on what to do next, which is printed below the report of a check."""

from __future__ import annotations

from spectrace.core.base.exits import StopCause
from spectrace.core.base.spec_files import as_argument
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.report.needed_sizes import unbounded_growth_hint
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import ErrorKind

LIMITS = (StopCause.STATES, StopCause.DEPTH, StopCause.MEMORY, StopCause.TIME)


def suggest_next_step(instance: Instance, result: Result) -> str | None:
    """A hint for a deadlock, a full network, an overflow, or a search that a limit stopped."""
    model = instance.model
    match result.verdict:
        case Verdict.DEADLOCK if model.terminal is None:
            return "if the protocol may stop here, say in which states: `terminal: EXPR`"
        case Verdict.DEADLOCK:
            return "`terminal` is false here; extend it if the protocol may stop in this state"
        case Verdict.SPEC_FAULT if result.error_kind is ErrorKind.NETWORK_FULL:
            line = f" (line {model.network.span.line})" if model.network.span else ""
            if instance.bound:
                return (
                    f"raise the capacity{line} above the bound, or leave it out: "
                    "a step must fit it before the bound can cut it"
                )
            remedy = f"raise the capacity{line}, or replace it by `bound EXPR`"
            return f"a property may still fail: {remedy}"
        case Verdict.SPEC_FAULT if instance.bound and " does not fit" in (result.message or ""):
            return (
                "widen that type: the bound excuses only a value that is assigned to a variable, "
                "in a step that is known to end outside the bound"
            )
        case Verdict.UNKNOWN if result.engine == "symbolic" and result.stopped_by in LIMITS:
            return "try it without --engine symbolic: diagrams do not suit every spec"
        case Verdict.UNKNOWN:
            if result.growing and (hint := unbounded_growth_hint(instance, result)):
                return hint
            if result.stopped_by in LIMITS and not result.advice:
                return (
                    "smaller sizes (-D NAME=VALUE) can be explored exhaustively; "
                    f"`spectrace simulate {as_argument(model.source)} --swarm` samples "
                    "longer traces"
                )
    return None
