"""The shipped specs as earlier releases had them.

Saved searches and the stores of sweeps identify a spec by a hash of its text. When a shipped spec
changes, the released text keeps that data usable. The archives never change.
"""

from __future__ import annotations

import tarfile
from functools import cache
from pathlib import Path

from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.language.model_cache import model_of
from spectrace.core.spec.typed.model import Model

# The newest comes first. An archive may lack a spec whose text is in another one.
RELEASES = ("0.15.0", "0.14.0", "0.8.0", "0.7.0", "0.6.0", "0.5.0", "0.3.0", "0.2.0")


@cache
def released_texts(release: str) -> dict[str, str]:
    """The texts of a release, by the name of the spec. None of them imports a module."""
    with tarfile.open(Path(__file__).with_name(f"specs-{release}.tar.xz")) as tar:
        return {
            member.name.removesuffix(".spec"): file.read().decode()
            for member in tar
            if (file := tar.extractfile(member))
        }


def find_released_text(model: Model, release: str) -> str | None:
    """The released text of a shipped spec; None for a user's file, or a spec that is newer."""
    shipped = shipped_specs().get(model.name)
    if shipped is None or shipped.resolve() != Path(model.source.name).resolve():
        return None
    return released_texts(release).get(model.name)


def load_released(model: Model, release: str) -> Model:
    """A shipped spec as a release had it."""
    text = released_texts(release)[model.name]
    return model_of(Source(f"{model.source.name} of {release}", text))
