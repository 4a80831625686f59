"""Says which client a step is about, and whether it can wait for that one's next line.

A variable is *private* if every step uses only the entry of the client that it is about. That may
be a variable of the client, or a map or set of the server, as `c in sessions` is. A silent step
that uses nothing else can always wait.

A server's silent handler may also use shared variables, but mostly leaves them alone:

    on disconnect(Client) from c
        if holder == c
            holder := none

It can wait while it does nothing to them. So only the holder is *involved* in every line, and so is
a client that becomes the holder. To find these, the handler is tried for each client.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import cache, lru_cache
from itertools import chain
from math import prod
from typing import NamedTuple

from spectrace.core.interface.machine import Action, Expression
from spectrace.core.interface.spec import Map, Rec, State, Value, assigned_variables, ir, types
from spectrace.logs.compiled.connections import ConnectedMachine
from spectrace.logs.compiled.restarts import CONTACTS, PENDING, list_client_kinds
from spectrace.logs.compiled.start import start_states
from spectrace.logs.spec.footprints import (
    Argument,
    is_plain_write,
    list_entries,
    list_reads,
    variables_in,
)
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.search import list_sent
from spectrace.logs.validation.footprints import Footprints
from spectrace.logs.validation.rules import calls_in

MAX_TRIED_MESSAGES = 16  # contents of one kind of message
MAX_CACHED_EFFECTS = 1_000
END = ""  # stands for the end of a connection among the names of messages
BLOCKED, IDLE, ACTS = range(3)  # what a handler does to shared variables and to other processes


class Client(NamedTuple):
    kind: str
    identity: Value


class Role(NamedTuple):
    """The client that a step is about."""

    kind: str
    parameter: str  # "" for the sender of its message
    local: str  # its name in the body


class Effects(NamedTuple):
    """What a handler does in one state."""

    of: dict[Client, list[int]]  # for each content of its message
    acting: list[Client]


class ClientSteps:
    """The steps of one binding.

    postponed: the silent steps that wait for their client.
    private: the private variables that these use, each with the kind of its clients.
    is_exact: can all of them wait? Otherwise the search may miss an explanation.
    """

    def __init__(self, rules: SpecRules) -> None:
        assert isinstance(rules.machine, ConnectedMachine)
        self._machine = machine = rules.machine
        self._instance = instance = rules.instance
        self.kinds = list_client_kinds(instance.model)
        self.start = next(start_states(instance))
        self.list_clients = cache(self._list_clients)
        self.list_compared = cache(self._list_compared)
        self._can_try = cache(self._can_try)  # type: ignore[method-assign]
        self._list_effects = lru_cache(MAX_CACHED_EFFECTS)(self._try_handler)
        self._names = {name: Argument(name) for name in rules.phrase_reader.names}
        self.roles = {x: role for x in machine.actions if (role := self._find_role(x))}
        guessed = {x: role for x in machine.actions if (role := self._guess_role(x))}
        self._roles = guessed | self.roles
        self._entries = {x: self._list_entries(x, x.origin.body) for x in machine.actions}
        # A client's stop takes a line about that client, and a server's is postponed for it.
        writers = (x.origin.body for x in machine.actions if x.kind != "stop")
        self._written = set(chain(*map(assigned_variables, writers)))
        self._owners = self._find_owners(rules)
        self._shared: dict[Action, list[str]] = {}  # the variables of each step that cannot wait

        plans = [rule.plan for rule in rules.silent_rules]
        silent = list(dict.fromkeys(call.action for call in calls_in(plans)))
        self.postponed = self._list_postponed([x for x in silent if x in self._roles])
        used = {name for x in self.postponed for name, _ in self._entries[x]}
        self.private = {name: kind for name, kind in self._owners.items() if name in used}
        for action, role in guessed.items():
            if action in self.postponed or any(x in self.private for x, _ in self._entries[action]):
                self.roles.setdefault(action, role)

        self._silent_arrivals = list_sent(plans)
        if any(map(self._machine.list_ended, silent)):
            self._silent_arrivals.add(END)
        self.of_servers = [x for x in self.postponed if x.process not in self.kinds]
        # A server's receipt changes the number of the connection that its other steps read.
        is_seen = self.of_servers and instance.model.reads_connections
        self._watched = [x for x in self.postponed if x in self._shared]
        self.is_exact = not is_seen and all(map(self._can_watch, self._watched))
        if not self.is_exact:
            self._watched = []

    def _find_role(self, action: Action) -> Role | None:
        origin = action.origin
        if origin.process in self.kinds:
            return Role(origin.process, "self", "self")
        if origin.receive:
            senders = self._instance.model.senders.get(origin.receive.message, ())
            roles = [Role(x, "", origin.receive.sender or "") for x in senders]
        else:
            names = {ir.base_name(name): name for name, _ in origin.params}
            ends = zip(origin.ends or origin.listening, self._machine.name_ends(action))
            roles = [Role(kind, name, names.get(name, "")) for kind, name in ends]
        return next((role for role in roles if role.kind in self.kinds), None)

    def _guess_role(self, action: Action) -> Role | None:
        """An action such as `Expire(c: Client)` may be about the client that it names."""
        roles = [
            Role(kind, ir.base_name(name), name)
            for name, t in action.origin.params
            for kind in self.kinds
            if name != "self" and t == self._get_identities(kind)
        ]
        is_plain = action.kind == "action" and not self._instance.model.reads_connections
        return roles[0] if len(roles) == 1 and is_plain else None

    def _get_identities(self, kind: str) -> types.Type:
        ends = (x for name, x in self._instance.vars.items() if name.split()[1:2] == [kind])
        return types.children(next(x for x in ends if x.hidden == "connection").type)[0]

    def _list_clients(self, kind: str) -> dict[Client, None]:
        return dict.fromkeys(Client(kind, x) for x in types.values(self._get_identities(kind)))

    # ── private variables ──

    def _list_entries(self, action: Action, body: tuple[ir.Stmt, ...]) -> set[tuple[str, bool]]:
        """The variables that a step uses, and whether it is the entry of its client."""
        role = self._roles.get(action)
        return set(list_entries(self._instance, body, role.local if role else ""))

    def _is_connection(self, name: str) -> bool:
        return self._instance.vars[name].hidden in ("network", "connection")

    def _find_owners(self, rules: SpecRules) -> dict[str, str]:
        """The variables that may be private."""
        kinds = defaultdict[str, set[str | None]](set)
        for action, entries in self._entries.items():
            for name, is_own in entries:
                if not self._is_reset(action, name):
                    kinds[name].add(self._roles[action].kind if is_own else None)
        comparisons = {x.expr for kind in rules.kinds for x in (*kind.before, *kind.after)}
        others = {*Footprints(rules, set()).list_expressions()} - comparisons
        reads = (list_reads(self._instance, x.origin, self._names) for x in comparisons)
        seen = {x.target for x in chain(*reads) if type(x.key) is not Argument}
        seen |= variables_in(self._instance, (x.origin for x in others))
        return {
            name: kind
            for name, (kind, *more) in kinds.items()
            if kind and not (more or name in seen or self._is_connection(name))
            if name in self._written and self._can_reset(name, kind) and self._has_all(name, kind)
        }

    def _has_all(self, name: str, kind: str) -> bool:
        """Has a variable an entry for each client? A map may range over only some of them."""
        value = self.start[name]
        if isinstance(value, Map):
            keys = types.children(self._instance.vars[name].type)[0]
            return all(types.is_member(x.identity, keys) for x in self.list_clients(kind))
        return isinstance(value, frozenset)

    def _list_postponed(self, silent: list[Action]) -> list[Action]:
        """A step that cannot wait makes its variables shared, and then others may not either."""
        while more := [x for x in silent if x not in self._shared and not self._can_wait(x)]:
            for action in more:
                self._share_variables(action, is_postponed=action in self.roles)
        return [x for x in silent if x in self.roles or x not in self._shared]

    def _is_reset(self, action: Action, name: str) -> bool:
        """Is it a server's crash, which only gives this variable its first value again?"""
        if action.kind != "crash" or action.process in self.kinds:
            return False
        own = [s for s in action.origin.body if (name, False) in self._list_entries(action, (s,))]
        declared = self._instance.model.vars.get(name)
        match own:
            case [ir.Assign(var=var, path=(), value=ir.Const(value=value))] if declared:
                return var == name and value == self.start[name] and not declared.choice
        return False

    def _can_reset(self, name: str, kind: str) -> bool:
        """A pending stop looks like a pending crash, but resets nothing."""
        server = self.find_resetting(name)
        may_stop = any(x.kind == "stop" and x.process == server for x in self._entries)
        return not server or (f"{PENDING} {server} {kind}" in self._instance.vars and not may_stop)

    def find_resetting(self, name: str) -> str | None:
        """The server whose crash resets a private variable."""
        crashes = (x for x in self._entries if x.kind == "crash" and x.process not in self.kinds)
        return next((x.process for x in crashes if (name, False) in self._entries[x]), None)

    def _can_wait(self, action: Action) -> bool:
        kind = self._roles[action].kind
        stops = (x for x in self._entries if x.kind == "stop" and x.process == action.process)
        written = set(self._written)
        if action.process not in self.kinds or action.kind == "stop":
            written.update(*(assigned_variables(x.origin.body) for x in stops))
        networks = [x for kinds, x in self._machine.list_networks().items() if kind in kinds]
        return all(
            is_own and (name in networks or kind in name.split()[1:])
            if self._is_connection(name)
            else name in self._owners or name not in written
            for name, is_own in self._entries[action]
        )

    def _share_variables(self, action: Action, is_postponed: bool) -> None:
        """A write such as `sessions -= {c}` stays private, as it is the same in every state."""
        local = self._roles[action].local
        plain = [s for s in action.origin.body if is_postponed and is_plain_write(s, local)]
        rest = tuple(s for s in action.origin.body if s not in plain)
        for name, _ in self._list_entries(action, rest):
            self._owners.pop(name, None)
        self._shared[action] = [x for x, _ in self._entries[action] if not self._is_connection(x)]

    def _list_compared(self, expression: Expression) -> list[tuple[str, str]]:
        """The kind of each client whose private entry a comparison reads, and its name there."""
        reads = list_reads(self._instance, expression.origin, self._names)
        return [
            (self.private[str(x.target)], x.key.name) for x in reads if x.target in self.private
        ]

    # ── handlers that use shared variables ──

    def _can_watch(self, action: Action) -> bool:
        """Can `list_involved` tell when a step has to be taken?"""
        is_logged = _name_arrival(action) not in self._silent_arrivals
        is_of_server = action.kind == "handler" and action.process not in self.kinds
        return is_of_server and (is_logged or self._can_try(action))

    def _can_try(self, action: Action) -> bool:
        model = self._instance.model
        contents = prod(map(types.card, self._machine.list_contents(action)))
        is_single = action.process and not model.processes[action.process].ident
        # A trial sees only what is closed to clients.
        if any(set(self.kinds).isdisjoint(x) for x in self._machine.list_ended(action)):
            return False
        return bool(is_single) and not model.reads_numbers and contents <= MAX_TRIED_MESSAGES

    def list_involved(
        self, states: list[State], may_arrive: Callable[[Client, str], bool]
    ) -> Iterator[Client]:
        """The clients whose silent handlers cannot wait while the state is each of these in turn.

        may_arrive: can a message with this name, or END, come from a client without a silent step?
        """
        for action in self._watched:
            clients: Iterable[Client] = self.list_clients(self.roles[action].kind)
            if self._can_try(action):
                names = [x for x in self._shared[action] if x not in self.private]
                views = dict.fromkeys(tuple((x, state[x]) for x in names) for state in states)
                first, *later = (self._list_effects(action, view) for view in views)
                changed = (x for y in later for x, z in y.of.items() if z != first.of[x])
                clients = [*first.acting, *changed]
            name = _name_arrival(action)
            yield from (x for x in clients if name in self._silent_arrivals or may_arrive(x, name))

    def _try_handler(self, action: Action, view: tuple[tuple[str, Value], ...]) -> Effects:
        """What a handler does if these variables have these values."""
        watched = [name for name, _ in view] + [x for x in self.start if x.startswith(CONTACTS)]
        state = self.start | dict(view)
        effects = {}
        for client in self.list_clients(self.roles[action].kind):
            trials = self._machine.try_arrivals(action, state, client)
            effects[client] = [_classify(state, watched, results) for results in trials]
        return Effects(effects, [client for client, x in effects.items() if ACTS in x])


def _classify(
    before: State, watched: list[str], results: list[tuple[State, list[Rec]] | None]
) -> int:
    """A result is None for an evaluation error."""
    is_idle = all(
        x and not x[1] and all(x[0][name] == before[name] for name in watched) for x in results
    )
    if not results:
        return BLOCKED
    return IDLE if is_idle else ACTS


def _name_arrival(handler: Action) -> str:
    return handler.origin.receive.message if handler.origin.receive else END
