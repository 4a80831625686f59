"""The shipped specs as earlier releases had them.

When a shipped spec changes, a saved search goes on with the text that it began with, and a sweep
still finds its runs. Both store that text. Those of the `RELEASES` have only its hash, so archives
have their texts. The archives never change, and no further one is needed.
"""

from __future__ import annotations

import re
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


def is_shipped(model: Model) -> bool:
    """Is this a shipped spec, in its present or an earlier text, and not a user's file?"""
    shipped = shipped_specs().get(model.name)
    file = re.sub(r" of \d+\.\d+\.\d+$", "", model.source.name)
    return shipped is not None and shipped.resolve() == Path(file).resolve()


def find_text(model: Model, release: str) -> str | None:
    """The archived text of a shipped spec; None for a user's file, or if the archive lacks it."""
    return released_texts(release).get(model.name) if is_shipped(model) else None


def load_released(model: Model, release: str, text: str | None = None) -> Model:
    """A shipped spec as a release had it. text: as `Source.packed`; by default from the archive."""
    text = text or released_texts(release)[model.name]
    return model_of(Source.unpack(f"{model.source.name} of {release}", text))
