"""Reports on the sizes that a spec leaves open: how large they became, and which keep growing.

A spec need not bound a number, a collection or the network. The native engine packs states into
words, so it guesses a capacity for each such value, and enlarges it when it is exceeded. Results
know these capacities only by internal names. This module maps them back to the user's variables,
for the report (`log 7`, `count 0..12`), and for the hint to add a `bound` when a search does not
end.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.results import Result
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import LOWER_PREFIX, Capacity
from spectrace.core.spec.typed.connections import NUMBERS
from spectrace.core.spec.typed.instance import Instance, Var
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.traversal import reads

MAX_SHOWN = 6
IN_FLIGHT = "in_flight"  # how a spec writes the number of messages in the network
NETWORK_NAMES = {
    "bag": "messages in the network",
    "fifo": "messages in a channel",
    NetworkKind.TCP: "messages in a channel",
}

Sizes = Mapping[str, int]  # by the name of a capacity


@dataclass(frozen=True)
class SizedValue:
    """A part of the state whose size the spec leaves open."""

    name: str
    capacities: tuple[str, ...]
    """The names of its capacities: two for the range of a number, one for a length."""
    bound: str
    """The start of a condition that would limit it, such as `len(log) <= `; may be empty."""

    def sizes(self, sizes: Sizes) -> list[int]:
        """The value's length, or the ends of its range."""
        return [sizes[name] for name in self.capacities if name in sizes]


def describe_needed_sizes(instance: Instance, sizes: Sizes) -> list[str]:
    """The sizes that were reached: `log 7`, `count 0..12`, `messages in a channel 3`."""
    values = [value for value in _values_with(instance, sizes) if any(value.sizes(sizes))]
    values.sort(key=lambda value: not value.bound)  # those nested in another value come last
    texts = [f"{value.name} {'..'.join(map(str, value.sizes(sizes)))}" for value in values]
    return texts if len(texts) <= MAX_SHOWN else [*texts[:MAX_SHOWN], "…"]


def needed_sizes_data(instance: Instance, sizes: Sizes) -> dict[str, int | list[int]]:
    """The sizes that were reached, as JSON: a length, or the two ends of a range."""
    data: dict[str, int | list[int]] = {}
    for value in _values_with(instance, sizes):
        numbers = value.sizes(sizes)
        data[value.name] = numbers if len(numbers) > 1 else numbers[0]
    return data


def unbounded_growth_hint(instance: Instance, result: Result) -> str | None:
    """A hint for a search that did not finish while some sizes kept growing."""
    growing = result.growing
    is_endless = result.stopped_by == StopCause.SIZE or instance.model.reads_numbers
    if NUMBERS in growing and is_endless and (remedy := suggest_connection_bound(instance)):
        return remedy
    owners = _find_owners(instance)
    growing = {x: size for x, size in growing.items() if x in owners}
    if instance.network == "set":  # it keeps all messages, so a bound would only cut runs short
        growing = {x: size for x, size in growing.items() if IN_FLIGHT not in owners[x].bound}
    names = list(dict.fromkeys(owners[capacity].name for capacity in growing))
    if not names:
        return None
    # Suggest half of the size reached. The lower end of a range does not fit `<=`.
    examples = (
        f"`bound {owners[x].bound}{max(1, size // 2)}`. That would leave out every behaviour "
        f"that goes further, and any flaw in it; this search has reached {size:,}"
        for x, size in growing.items()
        if owners[x].bound and not x.startswith(LOWER_PREFIX)
    )
    verb = "was" if len(names) == 1 else "were"
    example = next(examples, "`bound EXPR`. That would leave out every behaviour that breaks it")
    return (
        f"{', '.join(names)} {verb} still growing when the search stopped; only if that never ends "
        f"does the instance need a limit, such as {example}"
        + (". Liveness needs a limit in the spec, such as a `require`" if instance.temporal else "")
    )


def suggest_connection_bound(instance: Instance) -> str | None:
    """The remedy for endless closing, unless no process closes or the instance has that bound."""
    variables = reads(instance.bound) if instance.bound else ()
    if not instance.model.closing or any(
        instance.vars[x].hidden == "connection" for x in variables
    ):
        return None
    cause = (
        instance.renumbering_obstacle
        or "of a bound, --save, --reduce, --ray or the symbolic engine"
    )
    return (
        f"each `close` leads to a new connection, and no number can be reused because {cause}. "
        "Count the closes, `require closes < 3`, and excuse that end with `or closes == 3` in "
        f"`terminal` and in liveness. For safety, `bound {_bound_numbers(instance)}2` suffices"
    )


def _values_with(instance: Instance, sizes: Sizes) -> list[SizedValue]:
    """The values that own the capacities in `sizes`, each once."""
    owners = _find_owners(instance)
    return list(dict.fromkeys(owners[capacity] for capacity in sizes if capacity in owners))


def _find_owners(instance: Instance) -> dict[str, SizedValue]:
    """For the name of each capacity, the first value that has it."""
    owners: dict[str, SizedValue] = {}
    for var in instance.vars.values():
        for value in _sized_values_of(instance, var):
            for capacity in value.capacities:
                owners.setdefault(capacity, value)
    return owners


def _sized_values_of(instance: Instance, var: Var) -> Iterator[SizedValue]:
    if var.hidden == "local":  # no state shows how much of it was needed
        return iter(())
    if var.hidden == "connection":
        return iter([SizedValue("the number of connections", (NUMBERS,), _bound_numbers(instance))])
    if var.hidden == "network":
        message = next(m.name for m in instance.messages.values() if m.var == var.name)
        name = NETWORK_NAMES.get(instance.network, f"{message} messages")
        return _sized_values_in(var.type, name, IN_FLIGHT)
    if not var.keyed:
        return _sized_values_in(var.type, var.name, var.name)
    entry_type = var.type.val if isinstance(var.type, types.MapOf) else var.type
    return _sized_values_in(entry_type, var.name, f"{var.name}[p]", f"forall p: {var.process}. ")


def _bound_numbers(instance: Instance) -> str:
    """The start of a bound on the connections of a process that moves on after a `close`."""
    model = instance.model
    pair = min(model.closing or model.connected)
    kinds = dict(zip("pq", pair[::-1] if model.dials(pair[1], pair[0]) else pair))
    binders = [f"{x}: {kind}" for x, kind in kinds.items() if model.processes[kind].ident]
    ends = (x if model.processes[kind].ident else kind for x, kind in kinds.items())
    return f"forall {', '.join(binders)}. " * bool(binders) + f"connection({', '.join(ends)}) <= "


def _sized_values_in(
    t: types.Type, name: str, expression: str = "", quantifier: str = ""
) -> Iterator[SizedValue]:
    """Yields the parts of a type that have open sizes.

    Args:
        t: The type.
        name: How a value of it is called in the report.
        expression: How a spec writes that value; empty inside collections and records.
        quantifier: What must precede a condition on `expression`.
    """

    def bound_on(measure: str) -> str:
        return f"{quantifier}{measure} <= " if expression else ""

    match t:
        case types.Int(lo, hi) if isinstance(lo, Capacity) and isinstance(hi, Capacity):
            yield SizedValue(name, (lo.name, hi.name), bound_on(expression))
            return
        case types.Set(_, cap) | types.Seq(_, cap) | types.BagOf(_, cap):
            if isinstance(cap, Capacity):
                length = expression if expression == IN_FLIGHT else f"len({expression})"
                yield SizedValue(name, (cap.name,), bound_on(length))
            name += "[_]"
        case types.Record() if types.is_dict(t):
            yield from _sized_values_in(types.pairs_of(t), name, expression, quantifier)
            return
        case types.Record(record, fields):
            for field, field_type in fields:
                yield from _sized_values_in(field_type, f"{record}.{field}")
            return
        # A fifo network is a map of maps of channels, which share one entry in the report.
        case types.MapOf(_, channel) if expression == IN_FLIGHT:
            yield from _sized_values_in(channel, name, expression, quantifier)
            return
        case types.MapOf():
            name += "[_]"
    for child in types.children(t):
        yield from _sized_values_in(child, name)
