"""Derives the settings of a sweep from the flags that its command declares.

`Flag("--max-states N", least=1)` gives the key `max_states`, which takes whole numbers from 1, and
`Flag("--no-symmetry")` the key `symmetry`. A run stores its settings as the file has them, since
they identify it. `SweepSetting.convert` turns one into the argument of the library function.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any, get_origin

from spectrace.core.interface.commands import Flag, Parameters, parse_duration
from spectrace.core.interface.errors import arguments
from spectrace.experiments.sweeps.kind import (
    SweepSetting,
    format_value,
    integer_reader,
    read_bool,
    read_seconds,
    read_text,
    split_commas,
)

# A sweep has these for every command.
COMMON = ("spec", "protocols", "instance", "sizes", "time_limit", "max_memory", "strict")
# A sweep's file is data, and its runs are independent of each other.
REFUSED = {
    "detector": "a sweep's file cannot run code; name the detector in SPECTRACE_DETECTORS",
    "ray": "use `spectrace sweep --ray`",
    "rivals": "a sweep measures one method; choose it with `reduce` or `engine`",
    "show": "it gives no verdict",
    "config": "name the configuration in `instance`",
    **dict.fromkeys(
        ("write", "allow_writes", "save", "resume", "disk", "store"),
        "a sweep's file cannot have its runs write any file but a `record`",
    ),
}


def derive_settings(module: str, **changes: Mapping[str, Any]) -> dict[str, SweepSetting]:
    """The settings of the command in a module.

    changes: fields to replace, by key, such as a validator that finds an error before any run.
    """
    command = import_module(module).command
    parameters = Parameters(command.function)
    settings = {}
    for name, flag in command.flags.items():
        if name in parameters.defaults and name not in (*COMMON, *REFUSED):
            setting = _derive(flag, arguments.evaluate_annotation(parameters, name))
            # Where the flag and the keyword differ, as `--all` and `every` do, both are keys.
            for key in (flag._replace(keyword="").parameter, name):
                settings[key] = replace(setting, **changes.get(name, {}))
    return settings


def _derive(flag: Flag, annotation: Any) -> SweepSetting:
    make = partial(SweepSetting, flag.spellings[0], keyword=flag.parameter)
    if not flag.metavar:
        return make(read_bool, switch=not flag.is_negated)
    if flag.least is not None:
        return make(integer_reader(flag.least, flag.most or 1 << 62))
    if flag.parse is parse_duration:
        return make(read_seconds)
    several = get_origin(flag.kind) is list

    def convert(text: str) -> Any:
        given = split_commas(text) if several else text
        value = flag.parse(given) if flag.parse else given
        return arguments.convert_argument(flag.parameter, value, annotation)

    is_file = flag.metavar in ("FILE", "FOLDER") or flag.kind is Path
    return make(**parse_with(convert), several=several, is_input=is_file)


def parse_with(convert: Callable[[str], Any]) -> dict[str, Any]:
    """The fields of a setting whose text this function converts, and thereby validates."""

    def read(value: Any) -> str:
        text = format_value(value) if isinstance(value, Path) else read_text(value)
        convert(text)
        return text

    return {"read": read, "convert": convert}
