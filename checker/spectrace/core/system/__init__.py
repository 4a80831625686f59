"""Everything that differs between Linux, macOS and Windows. It imports no other part of spectrace.

- cores.py, memory.py: what this process has, and what it may still take.
- pages.py: address space that costs memory only where it is used.
- native.py: what machine code needs: C functions, the size of the stack, and a barrier.
- files.py, folders.py: descriptors, locks and pipes; the user's folders, and who can write there.
- signals.py, clocks.py: Ctrl-C and timers; the real time.
- processes.py, forks.py: child processes that end together with their own children.
- shell.py: quotes and wildcards in command lines.
- windows.py, windows.ll: the calls of the Windows API behind these.
"""

import sys

IS_LINUX = sys.platform == "linux"
IS_MACOS = sys.platform == "darwin"
IS_WINDOWS = sys.platform == "win32"

# The commands of spectrace that do not work on Windows.
POSIX_COMMANDS = ("run", "client", "compare", "sweep", "mcp")
