"""`with_room`, for the command line and for tests."""

from spectrace.checker.stack import with_room

__all__ = ["with_room"]
