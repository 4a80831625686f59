"""Random rings with shortcuts, in both languages, with ways to break them or to add nothing.

A walker goes round the nodes `0 .. size - 1`. Every property holds, and every action happens.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from random_tla import RandomTla


@dataclass
class Ring:
    """The fields are lines of the files. `rng` draws the changes."""

    rng: Random
    is_tla: bool
    size: int
    edges: dict[str, tuple[int, int]]
    extends: list[str] = field(default_factory=lambda: ["Integers"])
    body: list[str] = field(default_factory=list)
    settings: list[str] = field(default_factory=list)
    """Of the configuration, or of the instance."""
    modules: dict[str, str] = field(default_factory=dict)
    drawn_names: int = 0

    @staticmethod
    def draw(seed: int, language: str) -> Ring:
        rng = Random(seed)
        size = rng.randint(3, 6)
        edges = {f"Go{node}": (node, (node + 1) % size) for node in range(size)}
        for node in rng.sample(range(size - 2), rng.randint(0, size - 2)):
            edges[f"Jump{node}"] = (node, rng.randrange(node + 2, size))
        return Ring(rng, language == "tla", size, edges)

    @property
    def tour(self) -> list[str]:
        """A scenario that takes every `Go`."""
        return [f"Go{node}" for node in range(self.size)]

    def draw_node(self) -> int:
        return self.rng.randrange(self.size)

    def draw_name(self) -> str:
        self.drawn_names += 1
        return f"Item{self.rng.randrange(1000)}x{self.drawn_names}"

    def write(self, folder: Path) -> Path:
        folder.mkdir()
        files = self._format_tla() if self.is_tla else self._format_spec()
        for name, lines in files.items():
            (folder / name).write_text("\n".join([*lines, ""]), encoding="utf-8")
        return folder / next(iter(files))

    def _format_spec(self) -> dict[str, list[str]]:
        lines = ["protocol ring", "param limit: int", "var at: 0..9 = 0"]
        for name, (source, target) in self.edges.items():
            lines += [f"fair action {name}", f"    require at == {source}", f"    at := {target}"]
        lines += ["invariant Inside: at < limit", *self.body, f"instance one: limit = {self.size}"]
        return {"ring.spec": lines + [f"    {setting}" for setting in self.settings]}

    def _format_tla(self) -> dict[str, list[str]]:
        lines = [f"EXTENDS {', '.join(self.extends)}", "CONSTANT Limit", "VARIABLE at"]
        lines += [f"{name} == at = {a} /\\ at' = {b}" for name, (a, b) in self.edges.items()]
        lines += ["Next == " + " \\/ ".join(self.edges), "Inside == at < Limit"]
        lines += ["Spec == at = 0 /\\ [][Next]_at /\\ WF_at(Next)", *self.body]
        modules = {"Ring": "\n".join(lines), **self.modules}
        files = {f"{name}.tla": [format_module(name, text)] for name, text in modules.items()}
        config = ["SPECIFICATION Spec INVARIANT Inside", *self.settings]
        return {**files, "Ring.cfg": [*config, f"CONSTANT Limit = {self.size}"]}

    def require(self, keyword: str, formula: str) -> str:
        """Adds a property, and returns its name."""
        name = self.draw_name()
        if self.is_tla:
            self.body.append(f"{name} == {formula}")
            self.settings.append(f"{keyword} {name}")
        else:
            self.body.append(f"{keyword} {name}: {formula}")
        return name


def format_module(name: str, text: str) -> str:
    return f"---- MODULE {name} ----\n{text}\n===="


# ── Each of these makes something false, and returns the subject of its entry. ──


def break_guard(ring: Ring) -> str:
    name = ring.rng.choice(list(ring.edges))
    ring.edges[name] = (9, ring.edges[name][1])
    return name


def break_spec_property(ring: Ring) -> str:
    node = ring.draw_node()
    claims = {
        "invariant": f"at != {node}",
        "lemma": f"at != {node}",
        "step": f"at' != {node}",
        "reachable": "at == 9",
        "recoverable": "at == 9",
        "liveness": f"at == {node} leads_to at == 9",
    }
    return ring.require(*ring.rng.choice(list(claims.items())))


def break_behind_view(ring: Ring) -> str:
    ring.settings.append("view at")
    return ring.require(
        *ring.rng.choice([("liveness", "eventually at == 9"), ("recoverable", "at == 9")])
    )


def break_behind_ghost(ring: Ring) -> str:
    ring.body.append("ghost seen: bool = false")
    ring.settings.append("hide seen")
    return ring.require(ring.rng.choice(["invariant", "reachable"]), "seen")


def break_declared_scenario(ring: Ring) -> str:
    name = ring.draw_name()
    ring.body += [f"scenario {name}", f"    Go{ring.rng.randrange(1, ring.size)}"]
    return name


def break_tla_property(ring: Ring) -> str:
    node = ring.rng.randrange(1, ring.size)
    claims = [
        ("INVARIANT", f"at # {node}"),
        ("PROPERTY", f"at # {node}"),  # meant as an invariant
        ("PROPERTY", f"at = {node} /\\ [](at >= 0)"),
        ("PROPERTY", f"[][at' # {node}]_at"),
        ("PROPERTY", "<>(at = 9)"),
        ("POSTCONDITION", "Limit < 0"),
    ]
    return ring.require(*ring.rng.choice(claims))


def break_assumption(ring: Ring) -> str:
    name = ring.draw_name()
    keyword = ring.rng.choice(["ASSUME", "ASSUMPTION", "AXIOM"])
    claim = f"{keyword} {name} == Limit = 0"
    place = ring.rng.choice(["root", "extended", "instantiated", "named", "nested"])
    if place == "root":
        ring.body.append(claim)
        return f"Ring!{name}"
    if place == "extended":
        ring.extends.append("Other")
        ring.modules["Other"] = f"{keyword} {name} == 1 = 0"
    elif place == "nested":
        ring.body += [format_module("Other", claim), "Inner == INSTANCE Other"]
    else:
        ring.modules["Other"] = f"CONSTANT Limit\n{claim}"
        ring.body.append("Inner == INSTANCE Other" if place == "named" else "INSTANCE Other")
    return f"Other!{name}"


def break_constant(ring: Ring) -> str:
    """Asks for a limit that is too low, by an entry that does not reach the invariant."""
    name = ring.rng.choice(["Limit", "limit", "Limits", "at", "Spare"])
    value = ring.draw_node()
    ring.body += ["Spare == 9", f"Low == {value}"]
    is_operator = name == "Spare" and ring.rng.random() < 0.5
    ring.settings.append(f"CONSTANT {name} <- Low" if is_operator else f"CONSTANT {name} = {value}")
    return name


Break = Callable[[Ring], str]
BREAKS: dict[str, list[Break]] = {
    "spec": [
        break_guard,
        break_spec_property,
        break_spec_property,
        break_behind_view,
        break_behind_ghost,
        break_declared_scenario,
    ],
    "tla": [break_guard, break_tla_property, break_assumption, break_constant],
}
OF_STEPS = (break_guard, break_assumption, break_constant)  # a scenario asks about no property


def add_nothing(ring: Ring) -> None:
    name = ring.draw_name()
    if not ring.is_tla:
        additions = [f"lemma {name}: true", f"def f{name}() = at + 1", f"# {name}"]
        ring.body.append(ring.rng.choice(additions))
        return
    match ring.rng.randrange(6):
        case 0:
            ring.extends.append(ring.rng.choice(["TLC", "Bags", "SequencesExt", "Functions"]))
        case 1:
            ring.extends.append(name)
            ring.modules[name] = f"ASSUME TRUE\nLEMMA Of{name} == TRUE\nTHEOREM TRUE"
        case 2:
            ring.settings.append(f"CONSTANT Limit = {ring.size} {name} = {name}")
        case 3:
            ring.require("INVARIANT", "at = at")
        case 4:
            ring.modules[name] = "CONSTANT Limit\nASSUME Given == Limit # 0"
            ring.body += [f"Of{name} == INSTANCE {name}", f"ASSUME Of{name}!Given"]
        case 5:
            ring.body.append(f"{name} == {RandomTla(ring.rng).leaf('int', {})}")
