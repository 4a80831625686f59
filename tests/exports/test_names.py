"""The export renames identifiers that TLA+, TLC or the export itself reserves.

Each such name is tried in every role that it can have in a spec.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from roles import ROLES, assign_roles, spec
from test_tla import agree, native_result, run_tlc, top_level_names
from tlc import jar

from spectrace.core.base.source import Source
from spectrace.core.report.export import export, identifier
from spectrace.core.report.export.helpers import NAMES
from spectrace.core.report.export.names import module_name
from spectrace.core.report.export.words import (
    BUILT_IN,
    CONFIGURATION,
    MODULES,
    OPERATORS,
    OWN,
    SANY,
)
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance

SIMILAR = """
    WF SF WF_ SF_ WF_x SF_vars xWF_x W S a_1 b_ x_1 _1 _1x __ _a STATE_ State TLC Bags Sequences
    message
"""
SPEC_KEYWORDS = {"none", "fault"}  # reserved in specs, in some of the roles
TESTED_NAMES = sorted(
    (SANY | BUILT_IN | CONFIGURATION | OPERATORS | OWN | NAMES | {*SIMILAR.split()}) - SPEC_KEYWORDS
)


def instance_with_roles(offset: int) -> Instance:
    return bind(load_model(Source("names.spec", spec("named", assign_roles(TESTED_NAMES, offset)))))


def bound_names(text: str) -> set[str]:
    """The names of parameters and bound variables."""
    signatures = re.findall(r"^\w+\((.*)\) ==", text, re.M)
    parameters = {name for signature in signatures for name in signature.split(", ")}
    variables = re.findall(r"(?:\\[EA]|\[|\{|CHOOSE) ?(\w+) \\in", text)
    return parameters | set(variables)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "offset",
    [pytest.param(i, marks=[pytest.mark.slow] if i % 5 else []) for i in range(len(ROLES))],
)
def test_every_name_is_free(offset: int) -> None:
    text, config = export(instance_with_roles(offset))
    names = top_level_names(text)
    assert len(names) == len(set(names)) > 100 and not bound_names(text) & set(names)
    chosen = (bound_names(text) | set(names)) - NAMES - OWN
    assert not chosen & (SANY | BUILT_IN | CONFIGURATION | OPERATORS)
    assert not [n for n in chosen if n.startswith(("WF_", "SF_"))]
    values = re.findall(r"^    (\w+) = \1$", config, re.M)
    assert len(values) > 5 and not [x for x in values if re.match("[A-Za-z]_", x)]


def test_distinct_names_stay_distinct() -> None:
    """`identifier` is injective, so record fields do not collide."""
    names = {
        *TESTED_NAMES,
        *MODULES,
        *(f"{n}_" for n in TESTED_NAMES),
        *(f"x{n}" for n in TESTED_NAMES),
        "_",
        "_x",
        "_1xx",
        "xSF",
        "xxSF",
    }
    assert len({identifier(n) for n in names}) == len(names)


def test_module_names_do_not_shadow_standard_modules() -> None:
    """Some file systems do not distinguish tlc.tla from TLC.tla."""
    taken = {m.lower() for m in MODULES}
    assert not [
        m for m in MODULES for n in (m, m.lower(), m.upper()) if module_name(n).lower() in taken
    ]
    assert module_name("raft") == "raft"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("offset", range(0, len(ROLES), 3))
def test_tlc_runs_it(offset: int, tmp_path: Path) -> None:
    jar()
    instance = instance_with_roles(offset)
    result = native_result(instance, False)
    agree(result, run_tlc(instance, False, tmp_path))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("name", ["TLC", "sequences", "STATE", "WF_x", "_", "named", "Next"])
def test_tlc_runs_a_protocol_of_any_name(name: str, tmp_path: Path) -> None:
    jar()
    text = (
        f"protocol {name}\nvar named: 0..2 = 0\naction Up\n    named := min(named + 1, 2)\n"
        f"terminal: true\ninstance {name}:\n"
    )
    instance = bind(load_model(Source("protocol.spec", text)))
    result = native_result(instance, False)
    agree(result, run_tlc(instance, False, tmp_path))
