"""The archives in data/, which hold what releases have stored."""

import tarfile
from pathlib import Path

DATA = Path(__file__).parent / "data"


def unpack(kind: str, name: str, where: Path) -> Path:
    with tarfile.open(DATA / kind / f"{name}.tar.xz") as tar:
        # from Python 3.11.4 on
        safely = {"filter": "data"} if hasattr(tarfile, "data_filter") else {}
        tar.extractall(where, **safely)
    return where / name
