"""Command lines as the user's shell writes them."""

import shlex
import sys
from collections.abc import Iterable


def join_words(words: Iterable[str]) -> str:
    """A command line to show. The single quotes of POSIX mean nothing to cmd.exe."""
    if sys.platform == "win32":
        return " ".join(f'"{word}"' if set(word) & set(" <>|&^(),;") else word for word in words)
    return shlex.join(words)


def read_arguments() -> list[str]:
    """The shells of Windows leave `logs/*.ndjson` for the program to expand."""
    if sys.platform == "win32":
        from glob import glob

        return [
            match
            for word in sys.argv[1:]
            for match in ("*" in word and sorted(glob(word))) or [word]
        ]
    return sys.argv[1:]
