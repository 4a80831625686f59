"""Finds the TLA+ modules in the folders and jars of a Java class path.

TLC also looks for modules there, so `spectrace tlc -cp …` has to. The loader reads only folders, so
the modules of jars are unpacked. Those that spectrace has built in (`MODULES`) are skipped.
"""

from __future__ import annotations

import contextlib
import os
import re
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path

from spectrace.core.tla.semantics.builtins import MODULES

UNREADABLE_JAR = (OSError, KeyError, RuntimeError, zipfile.BadZipFile, zlib.error)


def read_manifest(jar: Path, key: str) -> str:
    """Returns the value of a key in a jar's manifest; empty if it is missing or unreadable."""
    with contextlib.suppress(*UNREADABLE_JAR), zipfile.ZipFile(jar) as archive:
        manifest = archive.read("META-INF/MANIFEST.MF").decode(errors="replace")
        unfolded = re.sub(r"\r?\n ", "", manifest)
        if match := re.search(rf"^{key}:(.*)", unfolded, re.MULTILINE):
            return match[1].strip()
    return ""


def list_module_folders(class_path: str, unpacked: Path) -> Iterator[str]:
    """Yields a folder for each entry of the class path. The modules of jars go below `unpacked`."""
    entries: list[Path] = []
    for entry in map(Path, class_path.split(os.pathsep)):
        for path in sorted(entry.parent.glob("*.jar")) if entry.name == "*" else [entry]:
            named = read_manifest(path, "Class-Path").split()
            entries += [path, *(path.parent / name for name in named)]
    for index, entry in enumerate(entries):
        if os.path.isdir(entry):
            yield str(entry)
            continue
        # As in Java, an entry that cannot be read is skipped.
        with contextlib.suppress(*UNREADABLE_JAR), zipfile.ZipFile(entry) as archive:
            for name in archive.namelist():
                # Classes are unpacked so that the loader warns that they override nothing.
                match = re.fullmatch(r"(\w+)\.(tla|class)", name)
                if match and match[1] not in MODULES:
                    archive.extract(name, unpacked / str(index))
        yield str(unpacked / str(index))
