"""Abstract specs that a protocol refines, or nearly does."""

from __future__ import annotations

from fuzz import datatypes as dt
from fuzz.atoms import EACH, Atom
from fuzz.datatypes import Type
from fuzz.properties import Properties
from fuzz.tree import SAFETY_ONLY, Line, either, only

REORDERED = "abstract types reordered"
FILE = "abstract.spec"
NAMES = ("seen", "Member", "n0", "s0", "lowest", "highest", "next_to")
# An abstract number ends at 2, but only if the default is evaluated in the abstract spec.
PARAMETERS = (
    "param lowest: int = 0",
    "param highest: int = next_to(lowest)",
    "def next_to(n0: int) = n0 + 1",
)


def add_refinement(properties: Properties, atoms: list[Atom]) -> None:
    """atoms: all atoms, also those that are always true or always false."""
    rng = properties.rng
    changing = [a for a in properties.atoms if a.variable and a.variable.type.kind != "union"]
    named = [a for a in changing if a.variable.type.kind in ("enum", "record")]
    goal = properties.open_goal() if properties.open_atoms else None
    settings = ["lowest = 1"]
    if goal and goal.subject.kind == "sort" and properties.chance(15 if named else 80):
        lines, mapping = _membership(properties, goal)
        settings.append(f"Member = {goal.subject.text}")
    elif changing:
        variable = rng.choice(named or changing).variable
        values = [atom for atom in atoms if atom.variable is variable]
        lines = _automaton(properties, variable.type, {a.literal: a.states for a in values})
        mapping = variable.text
    else:
        atom = rng.choice(properties.atoms)
        values = {"true": atom.states, "false": properties.survey.everything & ~atom.states}
        lines = _automaton(properties, dt.BOOL, values)
        mapping = atom.text
    spec = properties.spec
    head = [Line(text, keep=True) for text in ("protocol abstract", *PARAMETERS)]
    spec.other_files[FILE] = only(SAFETY_ONLY, False, *head, *lines)
    spec.own_names[FILE] = list(NAMES)
    spec.defaults.add("highest")
    name = rng.choice(["abstract", "abstract", '"abstract.spec"'])
    settings.append(f"seen = {mapping}")
    refines = Line(f"refines {name}", [Line(text, keep=True) for text in settings])
    spec.properties.append(only(SAFETY_ONLY, False, refines))
    if properties.chance(15):
        spec.instance.body.append(only(SAFETY_ONLY, False, Line("asks abstract")))


def _fairness(properties: Properties) -> str:
    return (
        properties.rng.choice(["fair ", "fair ", "strongly fair ", ""]) * properties.protocol.fair
    )


def _membership(properties: Properties, atom: Atom) -> tuple[list[Line], str]:
    """The abstract state is the set of identities of which an atom is true."""
    sort = atom.subject.text
    fairness = properties.rng.choice(["fair ", "fair ", "fair ", "strongly fair ", ""])
    lines = [
        Line("sort Member", keep=True),
        Line("var seen: set[Member] in subsets(Member)", keep=True),
        Line(f"{fairness}action Join(n0: Member)", [Line("seen += {n0}")]),
    ]
    if properties.chance(70):
        lines.append(Line("action Jump(s0: set[Member])", [Line("seen := s0")]))
    return lines, f"{{{EACH} for {EACH} in {sort} if {atom.open_text}}}"


def _automaton(properties: Properties, t: Type, values: dict[str, int]) -> list[Line]:
    """The abstract state is one value.  Its steps are those of the survey, perhaps but the last.
    values: for each literal, the states with this value."""
    survey = properties.survey
    value_of = [next(x for x in values if values[x] >> i & 1) for i in range(len(survey.states))]
    changes = [(value_of[s], value_of[t]) for s, t in survey.arcs if value_of[s] != value_of[t]]
    changes = list(dict.fromkeys(changes))
    if properties.chance(25):
        changes = changes[:-1]
    elif changes and properties.chance(30):  # a step that the protocol may never take
        changes.append((changes[-1][1], properties.rng.choice(list(values))))
    initial = ", ".join(x for x in values if values[x] & survey.initial)
    lines = [Line(f"var seen: {_text(t)} in {{{initial}}}", keep=True)]
    for i, (before, after) in enumerate(changes):
        body = [Line(f"require seen == {before}"), Line(f"seen := {after}")]
        lines.append(Line(f"{_fairness(properties)}action Change{i}", body))
    if t.kind == "record" and properties.chance(10):  # another record, which is to be refused
        declaration = f"record {t.name}({t.fields[0]}: {t.parts[0].text})"
        return [Line(declaration, keep=True), Line(f"var seen: {t.name} in {t.name}", keep=True)]
    return [*(Line(text, keep=True) for text in _declarations(t)), *lines]


def _text(t: Type) -> str:
    return "0..highest" if t.kind == "number" else t.text


def _declarations(t: Type) -> list[str]:
    if t.kind == "rank":
        return [f"type {t.name} = {t.literals[0]}..{t.literals[-1]}"]
    if t.kind == "enum":
        return [f"enum {t.name} = {_in_order(list(t.literals), 'members reordered')}"]
    if t.kind == "record":
        fields = [f"{name}: {part.text}" for name, part in zip(t.fields, t.parts)]
        return [f"record {t.name}({_in_order(fields, 'fields reordered')})"]
    return []


def _in_order(items: list[str], switch: str) -> str:
    """In the order of the protocol, or in the opposite one."""
    return either(REORDERED, dt.reorderable(items, switch), dt.reorderable(items[::-1], switch))
