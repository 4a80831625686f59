"""The systems that spectrace runs on."""

import signal
import sys

USE_WSL = (
    "spectrace needs Linux or macOS; on Windows, use WSL: run `wsl --install`, "
    "and install spectrace there"
)


def is_supported() -> bool:
    """Does the system have POSIX signals, and with them the file locks and process groups?"""
    return sys.platform != "win32" and hasattr(signal, "pthread_sigmask")
