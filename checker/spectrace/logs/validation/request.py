"""What one search of a log is asked to do."""

from __future__ import annotations

from dataclasses import dataclass
from math import inf

from spectrace.logs.validation.lookahead import Lookahead
from spectrace.logs.validation.postponing import Postponing
from spectrace.logs.validation.results import LogResult
from spectrace.logs.validation.turns import Turns


@dataclass(frozen=True)
class Request:
    """The settings of a search. A strategy derives those of its searches by `replace`."""

    turns: Turns[LogResult]  # the other searches that share its time
    thorough: bool = False  # try alternatives also where the search is not stuck
    lookahead: Lookahead | None = None  # makes a thorough search complete
    deferred: int | None = None  # defer events, and check the properties from this position on
    # Collects what the searches have postponed. None: try all silent steps before every event.
    postponed: list[Postponing] | None = None
    is_lenient: bool = False  # postponed steps are free of their budgets
    spares_silent_steps: bool = False  # try them only before an event that fails
    kept_from: float = inf  # the position from which messages that nodes keep are always tried
    unexplained: frozenset[int] = frozenset()  # positions at which the search before has failed
    needs_all_states: bool = False  # also those that differ only in unread variables
    last_line: int | None = None  # stop after the line with this number
    max_steps: float = inf  # that it may try, plus the candidates that it keeps
