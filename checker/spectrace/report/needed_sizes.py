"""Reports on the sizes that a spec leaves out: how large they became, and which may be
unbounded.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed import types
from spectrace.core.typed.capacities import LOWER_PREFIX, Capacity
from spectrace.core.typed.instance import Instance, Var

MESSAGES = {"bag": "messages in the network", "fifo": "messages in a channel"}


MAX_SHOWN = 6  # sizes that are printed


@dataclass(frozen=True)
class SizedValue:
    """A value with an open size.  ends: the names of its Rooms: two for the range of a number, one
    for a length.  bound: the start of a condition that would limit it, such as `len(log) <= `;
    empty if there is no short one.
    """

    name: str
    ends: tuple[str, ...] = ()
    bound: str = ""

    def with_size(self, found: Mapping[str, int]) -> str:
        """`log 7`, `count 0..12`"""
        return f"{self.name} {'..'.join(str(found[end]) for end in self.ends if end in found)}"


def capacity_owners(instance: Instance) -> dict[str, SizedValue]:
    """The owner of each Room, by the Room's name."""
    found: dict[str, SizedValue] = {}
    for v in instance.vars.values():
        for owner in _of_variable(instance, v):
            for end in owner.ends:
                found.setdefault(end, owner)
    return found


def _of_variable(instance: Instance, v: Var) -> Iterator[SizedValue]:
    if v.hidden == "network":
        held = next(m.name for m in instance.messages.values() if m.var == v.name)
        yield from _sizes(
            MESSAGES.get(instance.network, f"{held} messages"), "in_flight", v.type, ""
        )
        return
    of = v.type.val if v.keyed and isinstance(v.type, types.MapOf) else v.type
    around = f"forall p: {v.process}. " if v.keyed else ""
    yield from _sizes(v.name, v.name + ("[p]" if v.keyed else ""), of, around)


def _sizes(name: str, value: str, t: types.Type, around: str) -> Iterator[SizedValue]:
    """The owners of the open sizes in type t.  value: the expression for the value; empty inside
    collections and records.  around: the quantifier that must precede a condition on it.
    """
    match t:
        case types.Int(lo, hi) if isinstance(lo, Capacity) and isinstance(hi, Capacity):
            yield SizedValue(name, (lo.name, hi.name), f"{around}{value} <= " if value else "")
            return
        case types.Set(_, cap) | types.Seq(_, cap) | types.BagOf(_, cap) if isinstance(
            cap, Capacity
        ):
            length = value if value == "in_flight" else f"len({value})"
            yield SizedValue(name, (cap.name,), f"{around}{length} <= " if value else "")
        case types.Record(record, fs):
            for field, f in fs:
                yield from _sizes(f"{record}.{field}", "", f, "")
            return
        case types.MapOf(_, val) if value == "in_flight":
            yield from _sizes(name, value, val, around)
            return
    for part in types.children(t):
        yield from _sizes(
            f"{name}[_]"
            if isinstance(t, types.Set | types.Seq | types.BagOf | types.MapOf)
            else name,
            "",
            part,
            "",
        )


def describe_needed_sizes(instance: Instance, found: Mapping[str, int]) -> list[str]:
    """The sizes that were reached, as texts: `log 7`, `count 0..12`, `messages in a channel 3`."""
    every = capacity_owners(instance)
    known = list({id(every[name]): every[name] for name in found if name in every}.values())
    # Omit sizes that stay 0.
    known = [
        owner
        for owner in known
        if len({0, *(found[end] for end in owner.ends if end in found)}) > 1
    ]
    known.sort(key=lambda owner: not owner.bound)  # sizes nested in another value come last
    return [owner.with_size(found) for owner in known[:MAX_SHOWN]] + ["…"] * (
        len(known) > MAX_SHOWN
    )


def needed_sizes_data(instance: Instance, found: Mapping[str, int]) -> dict[str, int | list[int]]:
    """Like `describe_needed_sizes`, as data: a length, or the ends of a range."""
    every = capacity_owners(instance)
    ends = {
        every[name].name: [found[end] for end in every[name].ends if end in found]
        for name in found
        if name in every
    }
    return {name: n if len(n) > 1 else n[0] for name, n in ends.items()}


def unbounded_growth_hint(instance: Instance, growing: Mapping[str, int]) -> str | None:
    """A hint for a search that did not end while these sizes grew."""
    every = capacity_owners(instance)
    names = list(dict.fromkeys(every[name].name for name in growing if name in every))
    if not names:
        return None
    upper = [
        (every[name], n)
        for name, n in growing.items()
        if name in every and not name.startswith(LOWER_PREFIX)
    ]
    limits = [f"{owner.bound}{max(1, n // 2)}" for owner, n in upper if owner.bound]
    how = f"`bound {limits[0]}`" if limits else "`bound EXPR`"
    what = f"{', '.join(names)} {'grows' if len(names) == 1 else 'grow'}"
    return (
        f"{what} from level to level; if that has no end, the instance needs a limit, such as {how}"
    )


__all__ = ["describe_needed_sizes", "needed_sizes_data", "unbounded_growth_hint"]
