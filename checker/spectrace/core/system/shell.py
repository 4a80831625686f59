"""Quotes and wildcards in command lines, which depend on the user's shell, and a quick exit."""

import atexit
import os
import sys
import threading
from collections.abc import Iterable
from contextlib import suppress


def join_words(words: Iterable[str]) -> str:
    """Quotes words as a command line to show. cmd.exe does not know POSIX's single quotes."""
    if sys.platform == "win32":
        return " ".join(f'"{word}"' if set(word) & set(" <>|&^(),;") else word for word in words)
    import shlex

    return shlex.join(words)


def read_arguments() -> list[str]:
    """Returns the program's arguments. On Windows it expands `*`, as the shells there do not."""
    if sys.platform == "win32":
        from glob import glob

        return [
            match
            for word in sys.argv[1:]
            for match in ("*" in word and sorted(glob(word))) or [word]
        ]
    return sys.argv[1:]


def exit_at_once(code: int) -> None:
    """Exits without freeing each object, to save time.

    It returns instead if another thread, a profiler or a debugger is at work.
    """
    if threading.active_count() > 1 or sys.getprofile() or sys.gettrace():
        return
    atexit._run_exitfuncs()
    for stream in (sys.stdout, sys.stderr):
        with suppress(OSError, ValueError):
            stream.flush()
    os._exit(code)
