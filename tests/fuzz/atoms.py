"""Random conditions on the states of a protocol, from which its properties are made."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace

from fuzz.datatypes import BOOL, Type
from fuzz.expressions import Impossible, Scope, Value
from fuzz.protocols import NETWORK_CAPACITY, Protocol
from fuzz.statements import Message, Owner

EACH = "each0"  # the process, or the identity, of which an open condition speaks
NETWORK_IS_FULL = f"in_flight >= {NETWORK_CAPACITY - 2}"


@dataclass
class Atom:
    text: str
    states: int = 0  # those in which it is true, once there is a survey
    variable: Value | None = None  # the atom says that this variable has the value `literal`
    literal: str = ""
    subject: Type | None = None  # the atom is `exists EACH: subject. open_text`
    open_text: str = ""
    source: str = ""  # the only variable that it reads
    is_record: bool = False  # that variable logs the messages that a process receives


def draw_atoms(protocol: Protocol) -> list[Atom]:
    atoms = [atom for owner in protocol.owners for atom in _of_owner(protocol, owner)]
    for ghost in protocol.ghosts:
        atoms += _of_variable(protocol, ghost, None)
    if protocol.chance(40):  # these keep --reduce from forgetting messages
        atoms += [_sent(protocol, message) for message in protocol.messages]
        if protocol.messages:
            atoms.append(Atom(f"in_flight >= {protocol.rng.randint(1, 3)}"))
    if protocol.often("enabled", 25):
        atoms += _enabled(protocol)
    for fault in protocol.spec.faults:
        atoms += _byzantine(protocol, fault.text)
    for parameter in protocol.declarations.identities:
        about_sort = [atom for atom in atoms if atom.subject == parameter.type]
        for atom in protocol.rng.sample(about_sort, min(6, len(about_sort))):
            atoms += _with_exception(protocol, atom, parameter)
    return atoms


def _with_exception(protocol: Protocol, atom: Atom, parameter: Value) -> list[Atom]:
    """A quantified atom that treats the identity of a parameter differently from the others."""
    test = f"{EACH} {protocol.rng.choice(['==', '!='])} {parameter.text}"
    text = f"({test} {protocol.rng.choice(['and', 'or'])} {atom.open_text})"
    variants = _quantified(parameter.type, text)
    return [replace(x, source=atom.source, is_record=atom.is_record) for x in variants]


def _quantified(subject: Type, text: str) -> list[Atom]:
    some = Atom(f"(exists {EACH}: {subject.text}. {text})", subject=subject, open_text=text)
    return [some, Atom(f"(forall {EACH}: {subject.text}. {text})")]


def _of_owner(protocol: Protocol, owner: Owner) -> Iterator[Atom]:
    index = f"[{EACH}]" if owner.identity else ""
    variables = [Value(v.text + index, v.type) for v in (*owner.variables, *owner.observed)]
    for variable in variables:
        yield from _of_variable(protocol, variable, owner.identity)
    for name, t in owner.recorders:
        atoms = _of_variable(protocol, Value(name + index, t), owner.identity)
        yield from (replace(atom, is_record=True) for atom in atoms)
    scope = Scope((*protocol.declarations.constants, *variables))
    if owner.identity:
        scope = scope.plus(Value(EACH, owner.identity))
        yield from _quantified(owner.identity, protocol.expressions.condition(scope, 2))
    else:
        definitions = () if owner.name else owner.scope.definitions
        yield Atom(protocol.expressions.condition(Scope(scope.values, definitions), 2))


def _of_variable(protocol: Protocol, variable: Value, process: Type | None) -> list[Atom]:
    return [replace(atom, source=variable.text) for atom in _on_values(protocol, variable, process)]


def _on_values(protocol: Protocol, variable: Value, process: Type | None) -> Iterator[Atom]:
    name, t = variable
    if t.literals and not process:
        yield from (Atom(f"({name} == {x})", variable=variable, literal=x) for x in t.literals)
        return
    subject = process or _sort_in(t)
    scope = Scope((variable, *protocol.declarations.identities))
    literals = t.item.literals if t.kind == "option" else t.literals
    texts = [f"({name} == {x})" for x in protocol.rng.sample(literals, min(3, len(literals)))]
    if subject:
        scope = scope.plus(Value(EACH, subject))
    if subject and t.kind in ("set", "seq") and t.item == subject:
        texts.append(f"({EACH} in {name})")
    if t != BOOL and not (protocol.small and literals):
        texts += [protocol.expressions.condition(scope) for _ in range(2)]
    for text in texts:
        yield from _quantified(subject, text) if subject else [Atom(text)]


def _sort_in(t: Type) -> Type | None:
    return next((part for part in (t, *t.parts) if part.kind == "sort"), None)


def _argument(protocol: Protocol, t: Type) -> str:
    with suppress(Impossible):
        if protocol.chance(60):
            return protocol.expressions.leaf(t, Scope(tuple(protocol.declarations.identities)))
    return "_"


def _sent(protocol: Protocol, message: Message) -> Atom:
    text = f"sent {message.applied([_argument(protocol, t) for t in message.fields])}"
    if message.addressed and message.receiver.identity and protocol.chance(50):
        return _quantified(message.receiver.identity, f"({text} to {EACH})")[0]
    if message.sender.identity and protocol.chance(30):
        return _quantified(message.sender.identity, f"({text} from {EACH})")[0]
    return Atom(f"({text})")


def _enabled(protocol: Protocol) -> Iterator[Atom]:
    for action in protocol.rng.sample(protocol.actions, min(2, len(protocol.actions))):
        arguments = ", ".join(_argument(protocol, t) for t in action.arguments)
        yield Atom(
            f"(enabled {action.name}({arguments}))" if arguments else f"(enabled {action.name})"
        )
    if protocol.messages and protocol.chance(30):
        message = protocol.rng.choice(protocol.messages)
        if not message.second_receiver:
            yield Atom(f"(enabled {message.name})")


def _byzantine(protocol: Protocol, fault: str) -> Iterator[Atom]:
    for owner in protocol.owners:
        call = f"byzantine({owner.name})"
        if call in fault:
            yield Atom(f"({call} != {{}})" if owner.identity else call)
