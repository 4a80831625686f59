"""Keeps the records (logs) and cluster folders of `spectrace run` readable by later releases.

A release may change a *shipped* spec, one that comes with spectrace, such as `raft`. An old record
could then be rejected, and an old cluster would continue with another protocol. So stored data
contains its `format`, the `text` of its spec and its `sizes`, and is read with these. Data of
format 0 only names its spec; `format0.tar.xz` has the specs of that time, and never changes.
"""

from __future__ import annotations

import re
import tarfile
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import Source, spec_files
from spectrace.core.interface.loading import released, with_faults
from spectrace.core.interface.spec import Instance, Model, Value, types

# The format of records. Each has only added to the one before, so one reader serves all, and this
# module knows what else differs in the first.
FORMAT = 6
FOLDER_FORMAT = 3  # that of cluster folders, whose nodes prove that they belong to the cluster
TCP_FOLDER_FORMAT = 4
UNBOUNDED = 1 << 40  # a size that no run reaches
ARCHIVE = Path(__file__).with_name("format0.tar.xz")


def check_format(data: Any, what: str, latest: int = FORMAT) -> int:
    """The format of stored data. Raises UsageError if it is newer than this version."""
    version = data.get("format", 0) if isinstance(data, dict) else 0
    if type(version) is not int or version < 0:
        raise UsageError(f"{what} has an unknown format: {version}")
    if version > latest:
        text = f"a later version of spectrace (format {version}; this one knows {latest})"
        raise UsageError(f"{what} was written by {text}", "use that version, or a later one")
    return version


@cache
def texts_of_format_0() -> dict[str, str]:
    """The specs of format 0, by name."""
    with tarfile.open(ARCHIVE) as tar:
        return {
            member.name.removesuffix(".spec"): file.read().decode()
            for member in tar
            if (file := tar.extractfile(member))
        }


def is_shipped(model: Model) -> bool:
    """Is it a spec of this installation, and not a file of the user?"""
    path = Path(model.source.name).resolve()
    return any(path == _resolve(known) for known in spec_files.shipped_specs().values())


@cache
def _resolve(known: Path) -> Path:
    return known.resolve()


def text_of(name: str, data: dict[str, Any]) -> str | None:
    """The text of the spec that data was made with, if known.

    For format 0, `name` is a shipped spec.
    """
    text = data.get("text")
    if isinstance(text, str):
        return text
    return None if data.get("format") else texts_of_format_0().get(name)


def model_as_recorded(model: Model, data: dict[str, Any], of: str) -> Model:
    """The spec as it was when `data` was made, with the faults that `--faults` has added.

    A user's file is taken as it is.
    """
    text = text_of(model.name, data) if is_shipped(model) else None
    if text is not None and text != model.source.packed:
        model = load_stored_model(model.name, text, of)
    if isinstance(faults := data.get("faults"), str):
        name = data.get("instance")
        return with_faults(model, name if name in model.instances else None, faults)
    return model


def may_lack_last_steps(header: dict[str, Any]) -> bool:
    """In format 0, a real node could persist a step, and be killed before it recorded it."""
    return not header.get("format")


def name_fields(message: dict[str, Any], keys: Mapping[str, str]) -> dict[str, Any]:
    """A message with each field under its name. It may be there already, or under its key."""
    return message | {name: message[key] for name, key in keys.items() if key in message}


def is_released_text(model: Model, text: str) -> bool:
    """Has any release shipped the spec with this text?"""
    if text == texts_of_format_0().get(model.name):
        return True
    return any(text == released.find_text(model, release) for release in released.RELEASES)


def load_stored_model(name: str, text: str, of: str) -> Model:
    """The model for a text in stored data."""
    from spectrace.core.interface.spec import model_of_source as model_of

    return model_of(Source.unpack(f"{name}.spec of {of}", text), refined=False)


def sizes_to_json(instance: Instance) -> dict[str, Any]:
    """Returns the sizes of an instance as JSON; a number of more than 63 bits becomes a string."""
    return {
        n: str(v) if isinstance(v, int) and v.bit_length() > 63 else v
        for n, v in instance.sizes.items()
    }


class PowerOfTwo(int):
    """A size that has too many digits for Python to print."""

    def __repr__(self) -> str:
        return f"2**{self.bit_length() - 1}"


def _parse_size(text: str) -> int:
    power = re.fullmatch(r"2\*\*(\d{1,7})", text)
    return PowerOfTwo(1 << int(power[1])) if power else int(text)


def sizes_from_json(model: Model, given: dict[str, Any]) -> dict[str, Value]:
    """Reads what `sizes_to_json` gave, without sorts and parameters that the spec does not have."""
    symbolic = {n for n, p in model.params.items() if isinstance(p.type, types.Bool | types.Enum)}
    declared = {n: v for n, v in given.items() if n in model.sorts or n in model.params}
    return {
        n: _parse_size(v) if isinstance(v, str) and n not in symbolic else v
        for n, v in declared.items()
    }
