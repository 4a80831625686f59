"""Reads and writes `Spec_lemmas.tla`, which extends `Spec.tla` with the lemmas of its proof.

A lemma is an auxiliary invariant that makes the user's invariants inductive.
`prove --find-lemmas --write` stores those it finds in this file, so that the user's module stays as
it is, and later runs of `prove` load them and prove them again. Each of the file's definitions
whose name begins with `Lemma` is a lemma. `Spec_lemmas.cfg` lists them as invariants, so that TLC
can check them.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from itertools import count
from pathlib import Path

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import decode_text, spec_files
from spectrace.core.interface.tla import LoadedSpec, defined_in

SUFFIX = "_lemmas"
PREFIX = "Lemma"
COMMENT = "\\* Found by `spectrace prove --find-lemmas`."
END_LINE = re.compile(r"^====", re.M)
NEEDED_FOR = {  # the standard modules, and signs that a formula needs them
    "Integers": r"\d\b|\b(Nat|Int)\b| (<|<=|>|>=|\+|-) |\.\.",
    "FiniteSets": r"\bCardinality\(",
    "Sequences": r"\b(Len|Seq|SubSeq)\(|\\o ",
    "TLC": r" :> ",
}


def find_path(module: LoadedSpec) -> Path:
    path = Path(module.model.sources[0].name)
    return path.with_name(f"{module.model.name.removesuffix(SUFFIX)}{SUFFIX}.tla")


def with_lemmas(module: LoadedSpec) -> tuple[LoadedSpec, list[str]]:
    """Returns the module extended by its file of lemmas, if it has one, and the lemmas' names.

    Raises UsageError if that file would change the spec, as by a new variable or ASSUME.
    """
    path = find_path(module)
    root = module.root
    # The user may also give the module of lemmas itself.
    if path.stem == root.name or not spec_files.probe_input(path):
        return module, []
    added = module.find_module(path.stem)
    is_same = all(added.symbols.get(name) is symbol for name, symbol in root.exports.items())
    if not is_same or len(added.declarations) != len(root.declarations):
        raise UsageError(
            f"{path.stem} must extend {root.name}, and declare no constant or variable"
        )
    for assumption in added.assumptions:
        if assumption not in root.assumptions:
            hint = f"move it to {root.name}, where the configuration must satisfy it"
            place = assumption.body.location.place
            raise UsageError(f"{place}: a module of lemmas cannot add an ASSUME", hint)
    lemmas = [x for x in added.symbols if x.startswith(PREFIX) and x not in module.names]
    return module.extend([path.stem]), lemmas


def name_lemmas(module: LoadedSpec, formulas: Iterable[str]) -> dict[str, str]:
    names = (name for number in count(1) if (name := f"{PREFIX}{number}") not in module.names)
    return dict(zip(names, formulas, strict=False))


def list_imports(module: LoadedSpec, formulas: Iterable[str]) -> list[str]:
    """The standard modules that some formulas need, and the module lacks."""
    text = " ".join(formulas)
    return [
        name
        for name, pattern in NEEDED_FOR.items()
        if re.search(pattern, text) and defined_in(name).keys().isdisjoint(module.public_names)
    ]


def write_lemmas(module: LoadedSpec, lemmas: Mapping[str, str]) -> Path:
    """Creates the module of lemmas and its configuration, or adds to them. Raises UsageError."""
    path = find_path(module)
    text = read_text(path, f"---- MODULE {path.stem} ----\nEXTENDS {module.model.name}\n====\n")
    end = END_LINE.search(text)
    if end is None:
        raise UsageError(f"cannot add to {path}: no line begins with `====`")
    imports = "".join(f"{name}, " for name in list_imports(module, lemmas.values()))
    start = re.sub(r"(?m)^\s*EXTENDS\s+", rf"\g<0>{imports}", text[: end.start()], count=1)
    definitions = "".join(f"{name} == {formula}\n" for name, formula in lemmas.items())
    config = read_text(path.with_suffix(".cfg"), module.config_text)
    spec_files.write(
        path,
        f"{start}\n{COMMENT}\n{definitions}{text[end.start() :]}",
        verbatim=True,
        rewrites=True,
    )
    config = f"{config.rstrip()}\nINVARIANT {' '.join(lemmas)}\n"
    spec_files.write(path.with_suffix(".cfg"), config, verbatim=True, rewrites=True)
    return path


def read_text(path: Path, default: str) -> str:
    return decode_text(spec_files.load_bytes(path), "replace") if path.is_file() else default
