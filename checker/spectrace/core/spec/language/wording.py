"""Describes types and symbols for error messages, and compares types despite earlier errors."""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.spec.typed import subtyping, types

KIND = {
    "sort": "sort",
    "param": "parameter",
    "type": "type",
    "enum": "enum",
    "member": "member of an enum",
    "record": "record",
    "quorum": "quorum",
    "var": "variable",
    "def": "definition",
    "procedure": "definition with a block",
    "process": "process",
}
VALUE_KIND = {
    types.Bool: "a bool",
    types.Int: "a number",
    types.Option: "an option",
    types.Tuple: "a tuple",
    types.Set: "a set",
    types.Seq: "a sequence",
    types.BagOf: "a bag",
    types.MapOf: "a map",
    types.Enum: "a member of an enum",
    types.Sort: "an identity",
    types.Record: "a record",
    types.Union: "one of several records",
}


def no_method(name: str) -> str:
    """The hint for a call of an unknown method."""
    if name in ("size", "length", "len", "cardinality"):
        return "`len(s)` is the number of elements"
    return "`x in s`, `s.add(x)`, `s.remove(x)`, `q.append(x)`, `m[k]`, `{f(x) for x in s if c}`"


def has_int(t: types.Type) -> bool:
    """Does the type contain an integer type?"""
    return isinstance(t, types.Int) or any(map(has_int, types.children(t)))


def describe(t: types.Type) -> str:
    """A type as error messages show it.

    A number without a type name or constant bounds is `int`.
    """
    match t:
        case types.Int(lo, hi, name):
            return name or (f"{lo}..{hi}" if isinstance(lo, int) and isinstance(hi, int) else "int")
        case types.Option(types.Unknown()):
            return "none"
        case types.Option(e):
            return f"{describe(e)}?"
        case types.Tuple(es):
            return f"({', '.join(map(describe, es))})"
        case types.Set(types.Unknown()) | types.Seq(types.Unknown()):
            return "{}" if isinstance(t, types.Set) else "[]"
        case types.Set(e):
            return f"set[{describe(e)}]"
        case types.Seq(e):
            return f"seq[{describe(e)}]"
        case types.BagOf(e):
            return f"bag[{describe(e)}]"
        case types.Record() if types.is_dict(t):
            return f"dict[{', '.join(map(describe, types.dict_parts(t)))}]"
        case types.MapOf(k, v):
            return f"map {describe(k)} -> {describe(v)}"
    return types.show(t)


def describe_fields(fields: Iterable[tuple[str, types.Type]]) -> list[str]:
    """Fields or parameters as `name: type`."""
    return [f"{name}: {describe(t)}" for name, t in fields]


def pluralize(count: int, noun: str) -> str:
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def through(cycle: Iterable[str]) -> str:
    """The end of "`a` calls itself, through `b`, `c`", from the names of the whole cycle."""
    _, *others = (f"`{name}`" for name in cycle)
    return f", through {', '.join(others)}" if others else ""


def kind_of(t: types.Type) -> str:
    """The kind of a type's values in words: "a set", "a number"."""
    if t == types.Option(types.Unknown()):
        return "none"
    return "a dictionary" if types.is_dict(t) else VALUE_KIND.get(type(t), "a value")


def value_of_type(t: types.Type) -> str:
    """The kind and type of a value, for messages: `a set of type set[RM]`."""
    kind = kind_of(t)
    return kind if describe(t) in ("bool", "int", "none") else f"{kind} of type `{describe(t)}`"


def fits(a: types.Type, b: types.Type) -> bool:
    """Is type a assignable to b? Unknown is compatible with everything."""
    if a is b:
        return True
    match a, b:
        case (_, types.Unknown()) | (types.Unknown(), _):
            return True
        case (
            (types.Set(x), types.Set(y))
            | (types.BagOf(x), types.BagOf(y))
            | (types.Seq(x), types.Seq(y))
            | (types.Option(x), types.Option(y))
        ):
            return fits(x, y)
        case x, types.Option(y):
            return fits(x, y)
        case types.Tuple(xs), types.Tuple(ys):
            return len(xs) == len(ys) and all(map(fits, xs, ys))
        case types.MapOf(k1, v1), types.MapOf(k2, v2):
            return fits(k1, k2) and fits(v1, v2)
        case _ if types.is_dict(a) and types.is_dict(b):
            return fits(types.pairs_of(a), types.pairs_of(b))
    return subtyping.fits(a, b)


def a_kind(kind: str) -> str:
    """A kind of symbol with its article."""
    article = "an" if kind == "enum" else "a"
    return f"{article} {KIND[kind]}"
