"""Other names for the blocks in which a step is replayed."""

from contextlib import nullcontext as narrowing

from spectrace.core.tla.replay import rehearse as replaying

__all__ = ["narrowing", "replaying"]
