"""The archives in data/, which hold what releases have stored."""

import tarfile
from pathlib import Path

DATA = Path(__file__).parent / "data"


def unpack(kind: str, name: str, folder: Path) -> Path:
    with tarfile.open(DATA / kind / f"{name}.tar.xz") as tar:
        tar.extractall(folder)
    return folder / name
