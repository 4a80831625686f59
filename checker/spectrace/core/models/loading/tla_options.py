"""Turns the arguments of a command or library function into the options for loading a TLA+ model.

`find_tla_options` decides whether the spec is TLA+ at all, finds the module and its configuration,
and rejects the flags that belong to the other language. Since `.spec` files pass through it too,
this module imports no part of the TLA+ front end.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Literal, NamedTuple, TypedDict

from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import field, strict_dataclass
from spectrace.core.base.files import is_dir
from spectrace.core.base.spec_files import (
    find_configured_module,
    find_piped_module,
    is_tla,
    probe_input,
)

PlusCalChoice = Literal["algorithm", "translation"]
LIBRARY_VARIABLE = "TLA_PATH"
NOT_FOR_TLA = {  # a keyword of the library: its flag, and what to do instead
    "faults": ("--faults", "write the faults as actions of the module"),
    "witnesses": ("--witness", "check the negation of the condition as an INVARIANT"),
    "crosscheck": ("--crosscheck", "--audit compares the search with the reference evaluator"),
    "ray": ("--ray", "--threads uses several cores of one machine"),
    "binding": ("--binding", "`spectrace validate` checks a log"),
}


class TlaKeywords(TypedDict, total=False):
    """The keywords of every library function that takes a TLA+ module."""

    config: str | Path | None
    library: str | Path | Sequence[str | Path] | None
    pluscal: PlusCalChoice | None


class LoadOptions(NamedTuple):
    """How a spec of either language is loaded, as the caller of the library has put it."""

    instance: str | None = None
    sizes: Mapping[str, int | bool | str] | None = None
    faults: str | Sequence[str] = ""
    allow_writes: bool = False
    on_print: Callable[[str], None] | None = None
    config: str | Path | None = None
    library: str | Path | Sequence[str | Path] | None = None
    pluscal: PlusCalChoice | None = None


@strict_dataclass(frozen=True)
class TlaOptions:
    """A module, and how it is loaded and evaluated."""

    module: Path
    config: Path | None = None
    """By default the `.cfg` with the name of the module."""
    library: tuple[Path, ...] = ()
    """Folders with further modules."""
    constants: Mapping[str, str] = field(default_factory=dict)
    """Values that replace those of the configuration, in its syntax."""
    invariants: tuple[str, ...] = ()
    """Expressions that are checked besides those of the configuration."""
    postconditions: tuple[str, ...] = ()
    """Postconditions besides those of the configuration, each as `Module!Operator`."""
    allow_writes: bool = False
    writes_below: tuple[Path, ...] = ()
    """If there are any, the spec may write only below these folders."""
    on_print: Callable[[str], None] | None = None
    """Gets each line of `Print` and `PrintT`."""
    pluscal: PlusCalChoice | None = None
    """What is checked of a module with an algorithm; by default its translation, if it has one."""
    tlc_actions: bool = False
    """Divide the next-state relation into the actions that TLC names and counts."""
    assumes_instances: bool = True
    """Is an ASSUME that is false in an instance a failure? TLC does not evaluate those."""
    text: str | None = None
    """The module, if it has come on standard input. `module` is then only its name."""

    def flags(self) -> list[str]:
        """The words of a command line that select this model."""
        words = [str(self.module) if self.text is None else "-"]
        if self.config:
            words += ["--config", str(self.config)]
        for folder in self.library:
            words += ["--library", str(folder)]
        for name, value in self.constants.items():
            words += ["-D", f"{name}={value}"]
        if self.pluscal:
            words += ["--pluscal", self.pluscal]
        return words


def find_tla_options(
    spec: object, options: LoadOptions, **not_for_tla: object
) -> TlaOptions | None:
    """The model that the arguments of a library function select; None if it is not TLA+.

    not_for_tla: further arguments that `NOT_FOR_TLA` lists.

    Raises UsageError for an argument that does not apply to the language of the spec.
    """
    piped = find_piped_module() if isinstance(spec, str) and spec == "-" else None
    if not (piped or is_tla(spec)):
        for name in ("allow_writes", *TlaKeywords.__annotations__):
            if getattr(options, name):
                flag = "--" + name.replace("_", "-")
                raise UsageError(f"{flag} is only for TLA+ modules, which end in .tla")
        return None
    for name, given in {"faults": options.faults, **not_for_tla}.items():
        if given:
            flag, hint = NOT_FOR_TLA[name]
            raise UsageError(f"{flag} does not work for TLA+", hint)
    module = Path(piped.name if piped else str(spec))
    config, instance = options.config, options.instance
    if config and instance:
        raise UsageError("--config and --instance both select a configuration")
    if instance:
        beside = module.parent / f"{instance}.cfg"
        config = beside if probe_input(beside) else instance
    if module.suffix.lower() == ".cfg":
        if config:
            raise UsageError(f"{spec} is a configuration", "name the module, which ends in .tla")
        config = module
        module = find_configured_module(module, probe_input) or module.with_suffix(".tla")
    return TlaOptions(
        module=module,
        config=Path(config) if config else None,
        library=list_library(options.library or ()),
        constants={name: _format_constant(value) for name, value in (options.sizes or {}).items()},
        allow_writes=options.allow_writes,
        on_print=options.on_print,
        pluscal=options.pluscal,
        text=piped.text if piped else None,
    )


def list_library(given: str | Path | Sequence[str | Path]) -> tuple[Path, ...]:
    entries = [given] if isinstance(given, str | Path) else given
    folders = [part for entry in entries for part in str(entry).split(os.pathsep) if part]
    for folder in folders:
        if not is_dir(folder):
            hint = "unpack the modules of a jar into a folder" if folder.endswith(".jar") else None
            raise UsageError(f"--library {folder}: it is not a folder", hint)
    folders += filter(os.path.isdir, os.environ.get(LIBRARY_VARIABLE, "").split(os.pathsep))
    return tuple(map(Path, folders))


def _format_constant(value: int | bool | str) -> str:
    return str(value).upper() if isinstance(value, bool) else str(value)
