"""The declarations of a spec as they are written, and the scopes of their names."""

from __future__ import annotations

from collections.abc import Container, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from oracle.lines import Line
from oracle.syntax import Fairness, Field, Header, Node, walk
from oracle.values import Member


@dataclass(eq=False, repr=False)
class Scope:
    """A file, or the block of a process. Each import of a module has a scope of its own."""

    spec: Spec
    path: Path
    process: Process | None = None
    parent: Scope | None = None  # of a process: its file
    client: Scope | None = None  # of a module or an abstract spec: where it is named
    settings: dict[str, Node] = field(default_factory=dict)  # the lines below that place
    names: dict[str, Declaration] = field(default_factory=dict)

    @property
    def is_module(self) -> bool:
        return self.parent is None and self is not self.spec.top

    def find(self, name: str) -> Declaration | None:
        return self.names.get(name) or (self.parent and self.parent.find(name))

    def resolve(self, e: Node, bound: Container[str] = ()) -> Declaration | None:
        """What `x`, `Process.x` or `module.x` names. None for any other expression."""
        match e:
            case ("name", name) if name not in bound:
                return self.find(name) or self._find_elsewhere(name)
            case ("field", ("name", owner), name) if self._is_process(owner):
                return self.spec.processes[owner].scope.names[name]
            case ("field", owner, name):
                module = self.resolve(owner, bound)
                return module.contents.find(name) if isinstance(module, Module) else None
        return None

    def _is_process(self, name: str) -> bool:
        return name in self.spec.processes and not self.is_module

    def _find_elsewhere(self, name: str) -> Declaration | None:
        """Properties see into processes, and mappings into abstract specs."""
        if self is not self.spec.top:
            return None
        scopes = [process.scope for process in self.spec.processes.values()]
        scopes += [abstract.top for abstract in self.spec.abstract]
        return next((scope.names[name] for scope in scopes if name in scope.names), None)

    def walk_calls(self, tree: object, seen: set | None = None) -> Iterator[tuple[Node, Scope]]:
        """The nodes of a tree and of the definitions that it uses, each with its scope."""
        seen = set() if seen is None else seen
        for node in walk(tree):
            yield node, self
            used = self.resolve(node)
            if isinstance(used, Definition) and used not in seen:
                seen.add(used)
                yield from used.scope.walk_calls(used.body, seen)

    def find_variables(self, tree: object) -> set[Variable]:
        used = (scope.resolve(node) for node, scope in self.walk_calls(tree))
        return {each for each in used if isinstance(each, Variable)}


@dataclass(eq=False)
class Declaration:
    name: str
    scope: Scope = field(repr=False)

    def find_setting(self) -> Node | None:
        """What the importing or refining spec gives for this sort or parameter."""
        client = self.scope.client
        if self.name in self.scope.settings:
            return self.scope.settings[self.name]
        if client and isinstance(client.find(self.name), NamedType | Parameter | Definition):
            return ("name", self.name)
        return None


@dataclass(eq=False)
class NamedType(Declaration):
    """In an expression, its name is the set of its values."""

    listed: dict = field(default_factory=dict, init=False, repr=False)  # these, for each `self`


@dataclass(eq=False)
class Sort(NamedType):
    value: Node | None = None  # its size, or the set of the names of its identities


@dataclass(eq=False)
class Enum(NamedType):
    members: list[Member]


@dataclass(eq=False)
class Alias(NamedType):
    type: Node


@dataclass(eq=False)
class RecordType(NamedType):
    """A record or a message."""

    fields: list[Field]
    capacity: Node | None = None


@dataclass(eq=False)
class Quorum(NamedType):
    fields: list[Field]
    of: Node
    condition: Node | None


@dataclass(eq=False)
class Constant(Declaration):
    value: Member


@dataclass(eq=False)
class Parameter(Declaration):
    type: Node
    value: Node | None


@dataclass(eq=False)
class Definition(Declaration):
    fields: list[Field]
    type: Node | None
    body: Node | list[Node]


@dataclass(eq=False)
class Module(Declaration):
    contents: Scope


@dataclass(eq=False)
class Variable(Declaration):
    keyword: str  # var, durable or ghost
    type: Node | None = None
    initial: Node | None = None  # the collection of its initial values
    condition: Node | None = None


@dataclass(eq=False)
class ProgramCounter(Variable):
    fields: list[Field] = field(default_factory=list)
    stages: list[Node] = field(default_factory=list)
    labels: dict[int, str] = field(default_factory=dict)  # by the `id` of a stage


@dataclass(eq=False)
class Process:
    """A kind of process."""

    name: str
    single: bool
    scope: Scope = field(init=False, repr=False)
    restart: list[Node] = field(default_factory=list, repr=False)
    dials: list[str] = field(default_factory=list, repr=False)


class Actor(NamedTuple):
    """One process. A single process has the identity None."""

    process: Process | None
    identity: object


@dataclass(eq=False)
class Action:
    header: Header
    body: list[Node]
    scope: Scope
    label: str  # its name, with a number if `steps` have it twice
    fairness: list[Fairness]
    counter: ProgramCounter | None = None
    continuation: list[Node] = field(default_factory=list)  # the stages that follow it

    @property
    def parameters(self) -> list[Field]:
        return [*(self.counter.fields if self.counter else ()), *self.header.fields]

    def is_quorum(self, parameter: Field) -> bool:
        """Such a parameter counts as a choice, for fairness and in scenarios."""
        t = parameter.type
        return bool(t) and t[0] == "named" and isinstance(self.scope.resolve(t[1]), Quorum)


class Property(NamedTuple):
    kind: str
    name: str
    condition: Node


class Scenario(NamedTuple):
    name: str
    possible: bool
    instances: list[str]
    lines: list[Line]


@dataclass(eq=False, repr=False)
class Spec:
    """A spec with the items of one instance."""

    top: Scope = field(init=False)
    variables: list[Variable] = field(default_factory=list)
    actions: list[Action] = field(default_factory=list)
    processes: dict[str, Process] = field(default_factory=dict)
    messages: dict[str, RecordType] = field(default_factory=dict)
    signed: set[str] = field(default_factory=set)  # the messages whose sender the spec asks for
    assumptions: list[tuple[Node, Scope]] = field(default_factory=list)
    properties: list[Property] = field(default_factory=list)
    scenarios: list[Scenario] = field(default_factory=list)
    abstract: list[Spec] = field(default_factory=list)
    instances: dict[str, list[Node]] = field(default_factory=dict)
    channel_ghosts: dict[tuple[str, Process, Process], Variable] = field(default_factory=dict)
    network: str = "set"
    capacity: Node | None = None
    faults: dict[tuple[str, str | None], Node] = field(default_factory=dict)  # by kind and subject
    bounds: list[Node] = field(default_factory=list)  # the conjuncts without primes
    step_bounds: list[Node] = field(default_factory=list)
    hidden: set[Variable] = field(default_factory=set)
    view: list[Node] = field(default_factory=list)
    skipped: set[str] = field(default_factory=set)  # properties that other instances ask for
    asked: set[str] = field(default_factory=set)

    def list_properties(self, *kinds: str) -> list[Property]:
        return [p for p in self.properties if p.kind in kinds and p.name not in self.skipped]

    def list_handlers(self, message: str) -> list[Action]:
        return [a for a in self.actions if a.header.is_handler and a.header.name == message]
