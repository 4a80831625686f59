"""Reads a result as its user does: the verdict, the exit code, and the gaps that rule out a pass.

A result has `gaps` only if nothing else keeps it from passing. So they tell an input that lacks
only declarations from one whose search has failed or has reached a limit.
"""

from __future__ import annotations

from typing import Any

ANY_GAP = "*"  # for inputs of which the test knows too little, such as random specs


def judgement(result: Any) -> tuple[Any, ...]:
    """As `("accept", 0)`, or with the titles of gaps: `("inconclusive", 20, "comparison id")`."""
    return (result.verdict, result.exit, *(gap.title for gap in result.gaps))


def passes_despite(result: Any, *allowed: str) -> bool:
    """Is it a pass, or would it be one without its gaps? Fails for a gap that is not allowed.

    This is for inputs that have a gap only at times. Otherwise declare it, or use `judgement`.

    allowed: the titles of gaps, in which a final `*` stands for any text.
    """
    beginnings = tuple(title[:-1] for title in allowed if title.endswith("*"))
    for gap in result.gaps:
        is_allowed = gap.title in allowed or gap.title.startswith(beginnings)
        assert is_allowed, f"the gap `{gap.title}` is not among {allowed}:\n{result}"
        assert result.exit == 20, str(result)
    return result.exit == 0 or bool(result.blocking)  # with `strict`, remarks block a pass too


def verdict_despite(result: Any, *allowed: str) -> str:
    """The verdict about a log, a history or code, which the allowed gaps do not spoil.

    So it is "inconclusive" only for another reason, such as a limit.
    """
    if not passes_despite(result, *allowed):
        assert result.verdict != "accept", str(result)
        return result.verdict
    assert result.verdict == ("inconclusive" if result.gaps else "accept"), str(result)
    return "accept"
