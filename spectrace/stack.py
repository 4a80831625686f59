"""`call_with_stack`, for the command line and for tests."""

from spectrace.checker.stack import call_with_stack

__all__ = ["call_with_stack"]
