"""Adapts how long a node waits before it repeats something, for a timer with `backoff`.

Time is counted in *turns*, the expiries of the timer. In a *stalled* turn, the timer's `unless`
sees no progress. After n attempts in a row, the node lets n stalled turns pass.

That is not enough for a slow peer: what it is still working on is sent again, which makes it slower
yet. So a *patient* timer also follows the time of answers, like TCP's. After a loss, a quick peer
answers the repetition before the next turn, and the node learns little. But if it lets two stalled
turns pass and sees progress in the third, the peer is slow, and the node is from then on willing to
wait for nine. Quick answers gradually undo that. The price is that a loss on a slow link is
repaired late, which is why a timer has to ask for it.
"""

from __future__ import annotations

from dataclasses import dataclass

MARGIN = 3  # times as long as an answer has taken, as in TCP's time-out after its first sample
RAREST_TRIAL = 16  # a patient timer tries a wait at least after this many attempts
DECAY = 7 / 8  # of the patience, in a turn with progress; TCP smooths round trips alike


@dataclass
class Backoff:
    """The time-out of one timer. `limit`: the most turns that it lets pass."""

    limit: int
    is_patient: bool
    patience: float = 0.0  # the stalled turns to let pass before a first attempt
    attempts: int = 0  # since the last progress
    waited: int = 0  # the stalled turns since the last attempt or progress
    unexplained: int = 0  # how often progress has followed an attempt, since it last ended a wait

    def note_progress(self) -> None:
        # An attempt may have been needless, which only a wait at the next stall shows. On a lossy
        # link that wait is in vain each time, so it is tried after 1, 2, 4, … such attempts.
        self.unexplained = 0 if self.waited else self.unexplained + bool(self.attempts)
        is_trial = self.unexplained.bit_count() <= 1 or self.unexplained % RAREST_TRIAL == 0
        if self.attempts and self.is_patient and is_trial:
            self.patience = max(self.patience, 1)
        self.patience *= DECAY
        if self.waited and self.is_patient:
            self.patience = max(self.patience, min(MARGIN * (self.waited + 1), self.limit))
        self.attempts = self.waited = 0

    def note_stall(self) -> bool:
        """Returns whether an attempt is due in this turn."""
        if self.waited < min(round(self.patience) + self.attempts, self.limit):
            self.waited += 1
            return False
        self.attempts += 1
        self.waited = 0
        return True
