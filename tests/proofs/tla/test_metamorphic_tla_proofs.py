"""Changes one item of a random module or its configuration, and compares `prove` with `check`."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from pathlib import Path
from random import Random
from typing import Any

import pytest
from tiers import chunks

import spectrace
from spectrace.core.base.errors import AssumptionFails, AuditError
from spectrace.core.tla.language.load import LoadedSpec
from spectrace.proofs.tla import lemma_module
from spectrace.proofs.tla.constants import Constants

pytestmark = pytest.mark.verdict
MODES = [
    {"unbounded": True},
    {"unbounded": True},
    {"unbounded": True, "find_lemmas": True},
    {},
    {"method": "k-induction"},
    {"method": "bmc", "depth": 4},
]
NAMES = ["Seq", "Int", "Pool", "Spare", "Item", "Extra"]
WAYS = ["constant", "definition", "local", "instantiated", "extended", "operator"]
TRIVIAL = ["TRUE", "held = held", r"\A i \in Item : i = i", "n >= n"]


@dataclass
class Drawn:
    """`held` takes its values from several sets, each of which the configuration supplies."""

    random: Random
    declarations: list[str] = field(default_factory=list)
    libraries: dict[str, str] = field(default_factory=dict)
    extends: list[str] = field(default_factory=lambda: ["Naturals"])
    items: dict[str, tuple[str, str]] = field(default_factory=dict)
    """The correct and the broken text of each. `<key>` stands for it in the files."""
    subjects: dict[str, str] = field(default_factory=dict)
    entries: list[str] = field(default_factory=list)
    sources: list[str] = field(default_factory=lambda: ["Item"])

    def __post_init__(self) -> None:
        for index, name in enumerate(self.random.sample(NAMES, 2)):
            self._add_source(f"source{index}", name)
        self.items |= {
            "Safe": ("TRUE", "n = 0"),
            "Grows": ("n' >= n", "n' < n"),
            "Ends": ("TRUE", "FALSE"),
            "After": ("TRUE", "FALSE"),
            "Keep": ("held", "Out"),
            "Checked": ("TRUE", "n = 0"),
            "Level": ("{0, 1}", "{0}"),
            "deadlock": ("TRUE", "n = 0"),
            "ASSUME": (r"Out \notin {}", "Out # Out"),
        }
        sections = ["PROPERTY Grows", "PROPERTY Ends", "POSTCONDITION After", "PROPERTY Safe"]
        self.entries += ["INVARIANTS Known Safe", *self.random.sample(sections, 2)]
        self.entries += ["CONSTANT Level = <Level>", "VIEW vars" * self.random.randrange(2)]
        self.random.shuffle(self.entries)
        self.mode = self.random.choice(MODES)
        self.lemma = self.random.choice(TRIVIAL)

    def _add_source(self, key: str, name: str) -> None:
        way = "instantiated" if name == "Item" else self.random.choice(WAYS)
        library = f"Lib{len(self.sources)}"
        scope = f"[{library}]" if way in ("instantiated", "extended") else ""
        values = self.random.choice([("= {} {{}}", "= {} {{Out}}"), ("<- {} Good", "<- {} Bad")])
        source = name
        if way == "constant":
            self.declarations.append(f"CONSTANT {name}")
        elif way == "instantiated":
            self.declarations.append(f"In{library} == INSTANCE {library}")
            source = f"In{library}!{name}"
        elif way == "extended":
            self.extends.append(library)
        elif way == "operator":
            self.declarations.append(f"{name}(i) == {{}}")
            source = f"{name}(0)"
            values = ("<- GoodFor", "<- BadFor")
        else:
            self.declarations.append(f"{'LOCAL' * (way == 'local')} {name} == {{}}")
        if scope:
            self.libraries[library] = f"{name} == {{}}"
        self.sources.append(source)
        self.items[key] = (values[0].format(scope), values[1].format(scope))
        self.subjects[key] = name
        self.entries.append(f"CONSTANT {name} <{key}>")

    def list_breakable(self) -> list[str]:
        config = " ".join(self.entries)
        return [x for x in self.items if x not in ("Grows", "Ends", "After") or x in config]

    def write(self, folder: Path, broken: str = "", lemmas: bool = False, extra: str = "") -> Path:
        def save(name: str, text: str) -> None:
            for key, texts in self.items.items():
                text = text.replace(f"<{key}>", texts[key == broken])
            if name.endswith(".tla"):
                text = f"---- MODULE {name[:-4]} ----\n{text}\n===="
            (folder / name).write_text(text)

        folder.mkdir(exist_ok=True)
        choices = r" \/ ".join(rf"held' \in {source}" for source in self.sources)
        lines = [
            f"EXTENDS {', '.join(filter(None, [*self.extends, 'TLC', extra]))}",
            "CONSTANTS Item, Out VARIABLES held, n",
            "ASSUME <ASSUME>",
            " ".join(self.declarations),
            r"Good == Item  Bad == Item \cup {Out}  GoodFor(i) == Good  BadFor(i) == Bad",
            "Level == Nat  vars == <<held, n>>",
            r"Init == held \in Item /\ n = 0",
            rf"Take == ({choices}) /\ n' = 1",
            r"Keep == held' = <Keep> /\ n' = n",
            r"""Idle == n' = (IF Assert(<Checked>, "") THEN n ELSE 0) /\ n > 1 /\ held' = held""",
            r"Next == <deadlock> /\ (Take \/ Keep \/ Idle)",
            r"Known == held \in Item /\ n \in Level",
            "Safe == n < 2 /\\ <Safe>  Grows == [][<Grows>]_vars  After == <After>",
            r"Ends == <>(n = 0 /\ <Ends>)",
        ]
        save("M.tla", "\n".join(lines))
        head = "INIT Init NEXT Next CONSTANTS Item = {a, b} Out = Out"
        save("M.cfg", "\n".join([head, *self.entries]))
        for name, text in (self.libraries | {"Unused": "Nothing == 0"}).items():
            save(f"{name}.tla", text)
        if lemmas:
            save("M_lemmas.tla", f"EXTENDS M\nLemma1 == {self.lemma}")
        return folder / "M.tla"

    def prove(self, path: Path, audit: bool | float) -> Any:
        return spectrace.prove(
            path, jobs=1, max_states=500, audit=audit, **{"unbounded": False} | self.mode
        )


def is_noticed(folder: Path, seed: int, audit: bool | float = False) -> bool:
    """Without the audit, which could make up for a mistake in loading."""
    drawn = Drawn(Random(seed))
    item = drawn.random.choice(drawn.list_breakable() + ["source0", "source1"] * 3)
    path = drawn.write(folder / str(seed), item, lemmas=drawn.random.random() < 0.5)
    if item == "ASSUME":
        with pytest.raises(AssumptionFails):
            drawn.prove(path, audit)
        return True
    assert spectrace.check(path, engine="python").exit not in (0, 20), (seed, item)
    result = drawn.prove(path, audit)
    is_for_check = item in ("Ends", "After", "deadlock")  # no proof covers these, so they pass
    named = {entry.subject for entry in result.not_checked if is_for_check or not entry.is_excused}
    return result.verdict != "holds" or drawn.subjects.get(item, item) in named


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_a_broken_item_is_refuted_or_named(tmp_path, chunk):
    seeds = range(16 * chunk, 16 * chunk + 16)
    assert [seed for seed in seeds if not is_noticed(tmp_path, seed)] == []


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(12))
def test_trivial_lemmas_and_an_unused_module_change_nothing(tmp_path, monkeypatch, chunk):
    verdicts = []
    for seed in range(5 * chunk, 5 * chunk + 5):
        drawn = Drawn(Random(seed))
        extra = drawn.random.choice(["Unused", "FiniteSets", "Bags"])
        answers = []
        for name, additions in ("plain", {}), ("more", {"lemmas": True, "extra": extra}):
            monkeypatch.chdir(drawn.write(tmp_path / f"{name}{seed}", **additions).parent)
            result = drawn.prove(Path("M.tla"), audit=0.002)
            entries = [x for x in result.not_checked if x.kind not in ("action", "audit")]
            answers.append((result.verdict, result.theorem, entries))
        assert answers[0] == answers[1], seed
        verdicts.append(answers[0][0])
    assert "holds" in verdicts


# With the corrections of loading undone


def ignore_scopes(monkeypatch: pytest.MonkeyPatch) -> None:
    """`X <- [Module] Y` is taken for the constant X."""
    find = LoadedSpec.find_replaced
    monkeypatch.setattr(
        LoadedSpec, "find_replaced", lambda self, entry: find(self, replace(entry, module=None))
    )


def configure_the_lemmas(monkeypatch: pytest.MonkeyPatch) -> None:
    """The module of lemmas takes the place of the user's, and does not see its LOCAL names."""

    def with_lemmas(module: LoadedSpec) -> tuple[LoadedSpec, list[str]]:
        root = module.find_module("M_lemmas")
        return LoadedSpec(root, module.config, module._loader), ["Lemma1"]

    monkeypatch.setattr(lemma_module, "with_lemmas", with_lemmas)


def state_configured_values(monkeypatch: pytest.MonkeyPatch) -> None:
    """A constant is said to be fixed, although its definition reads an arbitrary one."""
    monkeypatch.setattr(
        Constants,
        "find_fixed_values",
        lambda self: {name: x for name, x in self.values.items() if name not in self.terms},
    )


@pytest.mark.slow
def test_breaking_finds_an_override_that_is_taken_for_a_constant(tmp_path, monkeypatch):
    ignore_scopes(monkeypatch)
    seeds = (x for x in range(200) if "Item" in Drawn(Random(x)).subjects.values())
    assert not all(is_noticed(tmp_path, seed) for seed in seeds)


HIDDEN = r"""
    LOCAL Doors == 1 VARIABLE open
    Init == open = 0 Next == open < Doors /\ open' = open + 1 Safe == open < 2
    """
DEFINED = r"""
    CONSTANTS Port, Main, First VARIABLE open ASSUME Main \in Port
    Init == open = First Next == open' = Main Safe == open = Main
    """


@pytest.mark.parametrize(
    ("module", "config", "undo", "verdict"),
    [
        pytest.param(
            r"""CONSTANTS Port, Far VARIABLE open W == INSTANCE Wall Remote == {Far}
            Init == open \in Port Next == open' \in W!Port Safe == open \in Port""",
            "CONSTANTS Port = {p, q} Far = Far Port <- [Wall] Remote",
            ignore_scopes,
            "violated",
            id="scoped",
        ),
        pytest.param(HIDDEN, "CONSTANT Doors = 2", configure_the_lemmas, "violated", id="local"),
        pytest.param(
            DEFINED,
            "CONSTANTS Port = {p, q} Main = p First <- Main",
            state_configured_values,
            "holds",
            id="stated",
        ),
    ],
)
def test_a_witness_notices_a_mistake_in_loading(prove, monkeypatch, module, config, undo, verdict):
    Path("Wall.tla").write_text("---- MODULE Wall ----\nPort == {}\n====")
    Path("M_lemmas.tla").write_text("---- MODULE M_lemmas ----\nEXTENDS M\nLemma1 == TRUE\n====")
    assert prove(module, config).verdict == verdict
    undo(monkeypatch)
    assert prove(module, config, audit=False, deadlock=False).verdict == "holds"
    with pytest.raises(AuditError):
        prove(module, config)
