"""How reports sum up what is intended, and the declarations that `--strict` offers."""

import random
import re
import shlex
import tomllib
from pathlib import Path

import pytest
from called import REPO

import spectrace
from spectrace.core.base.not_checked import (
    Cause,
    DeclaredIn,
    NotChecked,
    Unchecked,
    Weight,
    format_declarations,
    format_not_checked,
    leave_to_check,
    make_blocking,
    mark_intended,
    split_declarations,
)
from spectrace.proofs import account

ACTIONS = [
    NotChecked(
        Unchecked.ACTION, f"Retry{n}", "never happens", "fix it", Weight.REMARK, Cause.UNUSED
    )
    for n in range(12)
]
READERS = {
    DeclaredIn.INSTANCE: lambda line: line.split('"')[1:2],
    DeclaredIn.CONFIGURATION: lambda line: split_declarations(line.partition(":")[2]),
    DeclaredIn.BINDING: lambda line: tomllib.loads(line)["not_checked"],
    DeclaredIn.FLAG: lambda line: shlex.split(line)[1::2],
}


def test_bare_kinds_and_wildcards_are_counted() -> None:
    entries = mark_intended(ACTIONS, ["Retry1*", "action", "Retry0"])
    (line,) = format_not_checked(entries)
    assert '12 unused actions; "Retry1*" covers 3; "action" covers 8' in line
    assert [entry.data().get("covered_by") for entry in entries[:3]] == [None, "Retry1*", "action"]
    assert '"action" covers 8' in format_not_checked(entries, verbose=True)


@pytest.mark.parametrize("declarations", [[], ["action"]])
def test_verbose_shows_every_name(declarations: list[str]) -> None:
    entries = mark_intended(ACTIONS, declarations)
    assert "Retry11" not in format_not_checked(entries)[0]
    assert "Retry11: never happens" in format_not_checked(entries, verbose=True)[0]


@pytest.mark.parametrize("where", READERS)
def test_any_subject_can_be_declared_as_offered(where: DeclaredIn) -> None:
    draw = random.Random(1)
    for _ in range(300):
        subjects = ["".join(draw.choices("ab ,'\"\\()[*é\n", k=5)) + "z" for _ in range(3)]
        entries = [
            NotChecked(Unchecked.RULE, subject, "", "", Weight.REMARK, Cause.UNUSED)
            for subject in subjects
        ]
        _, *lines = format_declarations(mark_intended(entries, [], where))
        declarations = [name for line in lines for name in READERS[where](line)]
        assert all(entry.is_excused for entry in mark_intended(entries, declarations)), lines


def test_a_printed_list_is_a_declaration() -> None:
    names = "actions Retry0, Retry1"
    assert format_not_checked(ACTIONS[:2]) == [f"not checked: {names}: never happens; fix it"]
    assert [x.is_excused for x in mark_intended(ACTIONS[:3], [names])] == [True, True, False]


def test_intended_entries_are_counted() -> None:
    subjects = ["refused Vote", "Reset", "refused Ack"]
    entries = [
        NotChecked(Unchecked.ACTION, x, "in `skip`", "", Weight.INTENDED, Cause.UNUSED)
        for x in subjects
    ]
    names = "inputs that the spec refuses, 1 unused action"
    assert format_not_checked(entries) == [f"not checked (intended): {names} (see -v)"]


def test_an_offered_list_keeps_the_present_declarations() -> None:
    entries = mark_intended(ACTIONS[:2], ["Retry0"], DeclaredIn.DRIVER)
    assert (
        format_declarations([x for x in entries if not x.is_excused])[-1]
        == '  not_checked = ["Retry0", "action Retry1"]'
    )


def test_a_spec_without_an_instance_is_offered_one(tmp_path: Path) -> None:
    file = tmp_path / "idle.spec"
    text = "protocol idle\nvar x: bool = false\nterminal: true\naction Never\n    require x\n"
    file.write_text(text)
    offered = spectrace.check(file, engine="python", strict=True).lines()[-1]
    file.write_text(f"{text}{offered.strip()}\n")
    assert spectrace.check(file, engine="python", strict=True).exit == 0


def test_a_shipped_spec_explains_each_bare_kind_and_wildcard() -> None:
    kinds = set(Unchecked) - {Unchecked.DEADLOCK}  # which is also the name of its only entry
    for file in REPO.glob("specs/**/*.spec"):
        text = file.read_text("utf-8")
        for name in split_declarations(",".join(re.findall(r'not_checked "(.*?)"', text))):
            if name in kinds or name.endswith("*"):
                assert f'`not_checked "{name}"`' in text, f"{file} needs a comment on {name}"


def test_what_a_proof_never_covers_takes_one_line() -> None:
    entries = [
        leave_to_check(Unchecked.PROPERTY, "Held", "lock.spec:4"),
        account.describe_deadlock(account.NOT_FOR_ANY_SIZE),
        account.FULL_NETWORK,
    ]
    assert format_not_checked(entries) == [
        "only `check` covers Held, network capacity and deadlocks"
    ]
    assert all(entry.is_excused for entry in entries)
    entries = make_blocking(entries)
    assert not any(entry.is_excused for entry in entries)
    names = "property Held, deadlock, network capacity"
    assert len(format_not_checked(entries, verbose=True)) == 3
    assert all(entry.is_excused for entry in mark_intended(entries, [names]))


def test_the_summary_names_every_property() -> None:
    entries = [
        NotChecked(Unchecked.PROPERTY, "Far", "", "", Weight.NOTE, Cause.VACUOUS),
        NotChecked(Unchecked.PROPERTY, "Ends", "", "", Weight.GAP, Cause.LIMIT),
    ]
    (line,) = format_not_checked(mark_intended([*entries, *ACTIONS[:2]], ["Ends, Retry0, Retry1"]))
    assert line == (
        "not checked (note): property Far; "
        "not checked (intended): property Ends, 2 unused actions (see -v)"
    )
