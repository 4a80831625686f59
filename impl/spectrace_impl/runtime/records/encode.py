"""Generates fast JSON encoders for the values in a record, the log of steps of `spectrace run`.

A node encodes messages and variables at every step, so that must be cheap. The types are known in
advance, so a Python function is generated once for each, instead of inspecting every value.

A generated function unpacks a value with an assignment target, the pattern, and puts the names
into an f-string, the template. A value of a spec's record type is a pair of its name and its
fields, so `Vote(bal: 0..3, ok: bool)` becomes:

    (_, [v1, v3]) = given
    return f'{{"bal":{v1},"ok":{w2[v3]}}}'    # w2 is {False: "false", True: "true"}

Integers and records are inlined in this way. Any other type has an expression, in which `@` stands
for the value, such as `w2[@]`. Generated names begin with v for values, w for helper objects, and f
for functions.

Two things keep lines short. A sequence or map variable is written as its difference from the last
recorded value. And a *long identity*, a value of a sort that carries much data of a client, is
written once in Base64, and otherwise by a short name.
"""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Callable, Sequence
from typing import Any

import msgspec

from spectrace.core.interface.diagrams import JsonEncoder, field_key
from spectrace.core.interface.spec import (
    MIN_TRACKED_KEYS,
    REST,
    Id,
    common_prefix_length,
    natural_sort_key,
    types,
)

ENCODER = msgspec.json.Encoder()
CACHED_VALUES = 10_000  # texts kept in each cache
CACHED_SET = 8  # sets of at most this many elements are cached
MAX_NUMBERED_BITS = 512  # an identity with a longer index is written once, and then named
# for the constant parts of an f-string
ESCAPED = str.maketrans({"{": "{{", "}": "}}", "'": "\\'", "\\": "\\\\"})
COMMA = ",".join
Encode = Callable[[Any], str]


def to_json(data: Any) -> str:
    """Any plain data as JSON."""
    return ENCODER.encode(data).decode()


class BoundedCache(dict[Any, Any]):
    """Memoizes a function of one argument. A full cache is emptied."""

    def __init__(self, compute: Callable[[Any], Any]) -> None:
        self.compute = compute

    def __missing__(self, v: Any) -> Any:
        if len(self) >= CACHED_VALUES:
            self.clear()
        self[v] = result = self.compute(v)
        return result


class LongIdentities:
    """Names long identities, and collects the data of those that the record does not have yet."""

    def __init__(self) -> None:
        # Each identity with its quoted name, by `id`, as hashing a long number is slow. The entry
        # keeps the identity alive, so that its `id` is not reused.
        self.names: dict[int, tuple[Id, str]] = {}
        self.defined: set[str] = set()  # the names that this file has, or is about to get
        self.new: list[str] = []  # the texts `"name":"base64"` that `define` has yet to return

    def encode(self, v: Id) -> str:
        if (known := self.names.get(id(v))) is None:
            known = self.names[id(v)] = v, f'"{v.digest_name()}"'
            if known[1] not in self.defined:
                self.defined.add(known[1])
                self.new.append(f'{known[1]}:"{b64encode(v.to_bytes()).decode()}"')
            elif len(self.names) > len(self.defined) + CACHED_VALUES:
                self.names.clear()  # it holds many copies, from repeated messages
        return known[1]

    def define(self) -> str:
        """The key `values` for the line that was just encoded, if it has new identities."""
        new, self.new = self.new, []
        return f',"values":{{{COMMA(new)}}}' if new else ""


class Encoders:
    """Generates the encoding function of each type.

    plain: the general encoder, which inspects values. It serves for rare types, and to fill caches.

    `namespace` has the globals of the generated code, and `expressions` the expression for each
    type.
    """

    def __init__(self, plain: JsonEncoder) -> None:
        self.plain = plain
        self.expressions: dict[types.Type, str] = {}
        self.namespace: dict[str, Any] = {"COMMA": COMMA, "COMMON": common_prefix_length}
        self.names = 0
        self.long = LongIdentities()
        # The cached texts of sets. They may name long identities, so `forget` clears them.
        self.sets: list[BoundedCache] = []

    def forget(self) -> None:
        """Begins a new file, which has to define long identities again."""
        self.long = LongIdentities()
        for cache in self.sets:
            cache.clear()

    def value(self, t: types.Type) -> Encode:
        """A function that encodes a value of a type."""
        pattern, template = self._template(t)
        return self._function(pattern, f"f'{template}'")

    def fields(self, fields: Sequence[tuple[str, types.Type]], prefix: str = "") -> Encode:
        """A function that encodes named fields, after a constant prefix and without braces."""
        pattern, template = self._fields(fields)
        return self._function(pattern, f"f'{prefix.translate(ESCAPED)}{template}'")

    def message(self, name: str, fields: Sequence[tuple[str, types.Type]]) -> Encode:
        """A function that encodes the name of a message and its fields."""
        return self._tagged("message", name, [(field_key(field), t) for field, t in fields])

    def _tagged(self, tag: str, name: str, fields: Sequence[tuple[str, types.Type]]) -> Encode:
        """Returns a function that encodes `"tag":"name"` and then the fields, without braces."""
        keyed = [(field_key(field, [tag]), t) for field, t in fields]
        return self.fields(keyed, f'"{tag}":"{name}"{"," if fields else ""}')

    def variable(self, name: str, t: types.Type) -> Callable[[dict[str, Any], Any], str]:
        """A function that encodes a variable with its name.

        Its first argument holds the last encoded value of each variable, so that a sequence or map
        is encoded as a difference if at most half of it changed.
        """
        name, prefix = repr(name), f'"{name}":'.translate(ESCAPED)
        pattern, template = self._template(t)
        if not isinstance(t, types.Seq | types.MapOf):
            return self._define(
                "last, given", f"{pattern} = given", f"return f'{prefix}{template}'"
            )
        # For these types, the pattern is one name. The generated function begins with `old,
        # last['log'] = last.get('log'), v1`, and writes the whole value if `old` is missing or
        # empty.
        before = f"old, last[{name}] = last.get({name}), {pattern}", "if old:"
        return self._define(
            "last, " + pattern,
            *before,
            *self._difference(t, prefix, pattern),
            f"return f'{prefix}{template}'",
        )

    def _difference(self, t: types.Seq | types.MapOf, prefix: str, v: str) -> Sequence[str]:
        """Returns lines of code that return the difference between `old` and `v`, if it is small.

        They go below `if old:`, and so are indented by a space. For a sequence, they amount to:

            keep = COMMON(old, v)    # the length of the common prefix
            if 2 * keep > len(v):
                return '"log":{"keep":…,"add":[…]}'

        For a map, they return the changed pairs as `[[key, value], …]`.
        """
        if isinstance(t, types.Seq):
            pattern, template = self._template(t.elem)
            new = f"add = COMMA([f'{template}' for {pattern} in {v}[keep:]])"
            result = f"""return f'{prefix}{{{{"keep":{{keep}},"add":[{{add}}]}}}}'"""
            return (
                f" keep = COMMON(old, {v})",
                f" if 2 * keep > len({v}):",
                f"  {new}",
                f"  {result}",
            )
        keys = self._keys()
        (pattern, template) = self._template(t.val)
        # A large map tracks its changes, so `new` can list them without a look at every key. Below,
        # `for PATTERN in (x,)` unpacks a value inside the comprehension.
        pairs = f"{v}.items()" if types.card(t.key) < MIN_TRACKED_KEYS else f"{v}.new(old)"
        each = f"for k, x in {pairs} if x is not old[k] and x != old[k] for {pattern} in (x,)"
        new = f"add = [f'[{{{keys}[k]}},{template}]' {each}]"
        return (
            f" {new}",
            f" if add and 2 * len(add) <= len({v}):",
            f"  return f'{prefix}[{{COMMA(add)}}]'",
        )

    def _keys(self) -> str:
        """Returns the generated name of a cache from the keys of a map to their JSON texts."""
        return self._bind(BoundedCache(lambda k: to_json(self.plain.display.value(k))))

    def _template(self, t: types.Type) -> tuple[str, str]:
        """A pattern for values of a type, and the part of an f-string that encodes them."""
        match t:
            case types.Int():
                name = self._name("v")
                return name, f"{{{name}}}"
            case types.Record(_, fields) if not types.is_dict(t):
                pattern, template = self._fields(fields)
                return f"(_, {pattern})", f"{{{{{template}}}}}"
        if t not in self.expressions:
            self.expressions[t] = self._expression(t)
        name = self._name("v")
        return name, "{" + self.expressions[t].replace("@", name) + "}"

    def _fields(self, fields: Sequence[tuple[str, types.Type]]) -> tuple[str, str]:
        parts = [(name, *self._template(t)) for name, t in fields]
        patterns = ", ".join(pattern for _, pattern, _ in parts)
        templates = ",".join(f'"{name}":{template}' for name, _, template in parts)
        return f"[{patterns}]", templates

    def _expression(self, t: types.Type) -> str:
        """An expression that encodes `@`."""
        plain = self.plain
        match t:
            case types.Bool():
                return self._bind({False: "false", True: "true"}) + "[@]"
            case types.Enum(_, members):
                return self._bind({m: to_json(m) for m in members}) + "[@]"
            case types.Sort(_, int(size)) if size.bit_length() > MAX_NUMBERED_BITS:
                return self._bind(self._encode_data) + "(@)"
            case types.Sort(name, _):
                given = plain.instance.names.get(name)
                identities = BoundedCache(
                    lambda v: (
                        to_json(plain.display.identity(v)) if given else f'"{name}{v.index + 1}"'
                    )
                )
                return self._bind(identities) + "[@]"
            case types.Option(e):
                return f'("null" if @ is None else {self._bind(self.value(e))}(@))'
            case types.Union(variants):
                named = {r.name: self._tagged("record", r.name, r.fields) for r in variants}
                return self._bind(lambda v: f"{{{named[v.name](v.values)}}}") + "(@)"
            case types.Tuple(es):
                parts = [self.value(e) for e in es]
                return (
                    self._bind(
                        lambda v: f"[{COMMA([f(x) for f, x in zip(parts, v, strict=True)])}]"
                    )
                    + "(@)"
                )
            case types.Seq(e, _):
                pattern, template = self._template(e)
                body = f"'[' + COMMA([f'{template}' for {pattern} in v]) + ']'"
                return self._bind(self._function("v", body)) + "(@)"
            case types.MapOf(_, e):
                pattern, template = self._template(e)
                each = f"[f'{{{self._keys()}[k]}}:{template}' for k, {pattern} in v.items()]"
                # A map with very many keys lists only some, and has one value, `rest`, for all
                # others. That is written first, under the key REST.
                if types.is_sparse(t):
                    rest = self.value(e)
                    listed = self._function("v", f"COMMA({each})")
                    return (
                        self._bind(
                            lambda v: f'{{"{REST}":{rest(v.rest)}{"," if v else ""}{listed(v)}}}'
                        )
                        + "(@)"
                    )
                return self._bind(self._function("v", f"'{{' + COMMA({each}) + '}}'")) + "(@)"
            case types.Set(e, _):
                order = BoundedCache(lambda x: natural_sort_key(plain.display.value(x)))
                element = self.value(e)

                def elements(v: frozenset[Any]) -> str:
                    return f"[{','.join([element(x) for x in sorted(v, key=order.__getitem__)])}]"

                sets = BoundedCache(elements)
                self.sets.append(sets)
                return (
                    self._bind(lambda v: sets[v] if len(v) <= CACHED_SET else elements(v)) + "(@)"
                )
            case types.BagOf(e, _):
                item = self.value(e)

                def counted(v: Any) -> str:
                    pairs = [
                        f'{{"element":{item(x)},"count":{v[x]}}}' for x in plain.display.sort(v)
                    ]
                    return f"[{COMMA(pairs)}]"

                return self._bind(counted) + "(@)"
        return self._bind(lambda v: to_json(plain.value(v))) + "(@)"

    def _encode_data(self, v: Id) -> str:
        """An identity of a sort whose values carry data."""
        if v.index.bit_length() > MAX_NUMBERED_BITS:
            return self.long.encode(v)
        return to_json(self.plain.identity(v))

    def _function(self, pattern: str, result: str) -> Encode:
        return self._define("given", f"{pattern} = given", f"return {result}")

    def _define(self, params: str, *lines: str) -> Callable[..., str]:
        """Compiles a function and returns it. The lines of its body get an indentation of one
        space."""
        name = self._name("f")
        exec("\n ".join([f"def {name}({params}):", *lines]), self.namespace)
        return self.namespace[name]  # type: ignore[no-any-return]

    def _bind(self, value: Any) -> str:
        """Makes a value available to the generated code, and returns its name there."""
        name = self._name("w")
        self.namespace[name] = value
        return name

    def _name(self, letter: str) -> str:
        self.names += 1
        return f"{letter}{self.names}"
