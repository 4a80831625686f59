"""spectrace as users install it: a wheel of this checkout, in a separate environment.

Its dependencies come from the running Python, so nothing is downloaded.  Their folders come last on
the path and their `.pth` files are ignored, so another spectrace there is not seen.
"""

from __future__ import annotations

import fcntl
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def environment() -> dict[str, str]:
    """The environment variables, without those that could lead Python to the checkout."""
    return {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}


def wheel(folder: Path) -> Path:
    """A wheel of this checkout."""
    command = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(folder)]
    subprocess.run(command, cwd=ROOT, check=True, capture_output=True)
    return next(folder.glob("*.whl"))


def fresh(folder: Path) -> Path:
    """Creates an environment without spectrace; returns its Python."""
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", str(folder)], check=True)
    others = [path for path in sys.path if Path(path).name in ("site-packages", "dist-packages")]
    (packages(folder) / "zz_others.pth").write_text("".join(f"{path}\n" for path in others))
    return folder / "bin" / "python"


def packages(folder: Path) -> Path:
    """The site-packages folder of an environment."""
    return next(folder.glob("lib/python*/site-packages"))


def install(python: Path, *wheels: Path) -> None:
    """Installs wheels with the running Python's pip, ignoring any spectrace installed there."""
    command = [
        str(python),
        "-m",
        "pip",
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--no-deps",
        "--no-index",
    ]
    subprocess.run(
        [*command, "--ignore-installed", "--no-compile", *map(str, wheels)],
        check=True,
        env=environment(),
    )


def shared(folder: Path) -> Path:
    """The Python of an environment with spectrace.

    It is created once for all test processes that pass the same folder.
    """
    with open(folder / "installed.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        python = folder / "installed" / "bin" / "python"
        ready = folder / "installed.ready"
        if not ready.exists():
            install(fresh(folder / "installed"), wheel(folder))
            ready.touch()
    return python
