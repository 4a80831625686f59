"""Lets asyncio look for work twice a second. `.ci/windows` installs this in its Python.

Under Wine 8 on a busy machine, an event loop sometimes misses the wake-up from another thread, and
then waits for ever. A loop around `run_in_executor` is enough to show it. The language server reads
each request in that way.
"""

import _overlapped

MAX_MILLISECONDS = 500
wait_for_completion = _overlapped.GetQueuedCompletionStatus


def wait_briefly(port: int, milliseconds: int) -> object:
    return wait_for_completion(port, min(milliseconds, MAX_MILLISECONDS))


_overlapped.GetQueuedCompletionStatus = wait_briefly
