"""Decides whether an expression of a spec relates several keys, such as two different orders.

With `per = "Order"`, `validate` and `watch` check each order, a *key*, in an instance that has only
that one. This is sound only if keys cannot affect each other. independence.py checks that for the
declarations and statements of a spec, and asks this module about their expressions.

The *slice* of a value for a key is the part about that key: its entry in a map, or the elements of
a set that contain it. Compare an instance with many keys to the instances with one key each, whose
states are the slices of its state. `Dependence` says how the values of an expression in these are
related. With a set of orders `paid`:

    3                 FREE     no key matters
    o in paid         OWN      only `o` matters, the key *in scope*, as in an action `Pay(o)`
    paid              SLICED   it is the union of its values for the single keys
    paid == {}        EVERY    it is the conjunction of these values; only with no key in scope
    paid != {}        SOME     it is their disjunction
    len(paid)         refused with CouplingError

FREE and OWN are called *plain*. Only those may decide a step, as they have the same value in the
instance of one key. An expression that fits no rule is refused, so a missing rule costs a feature
and never a verdict.

Invariant: a value that belongs to one key contains no other key, since no expression can name two.

key_types.py has the tests on types. A type *mentions* a key if a value of it can contain one, as a
set of orders can, and *carries* one if every value does, as a record with an order does. It is
*sliceable* if its values consist of independent slices: a map from orders is, but a sequence of
orders is not.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from enum import Enum, auto

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import (
    FALSE,
    TRUE,
    Model,
    conjuncts,
    ir,
    is_partial,
    parts,
    types,
    walk_with_definitions,
)
from spectrace.logs.spec.keys import key_types


class Dependence(Enum):
    """How the value with many keys follows from the values with one."""

    FREE = auto()  # it is the same everywhere, and reads no state of any key
    OWN = auto()  # it is the value in the instance of the key in scope
    SLICED = auto()  # a collection: its slice for a key is the value in that key's instance
    EVERY = auto()  # a condition that is true if it is true for every key
    SOME = auto()  # a condition that is false if it is false for every key


FREE = Dependence.FREE
OWN = Dependence.OWN
SLICED = Dependence.SLICED
EVERY = Dependence.EVERY
SOME = Dependence.SOME
PLAIN = frozenset((FREE, OWN))
NEGATION = {EVERY: SOME, SOME: EVERY}

Comprehension = ir.SetOf | ir.Fold


class CouplingError(Exception):
    """An expression or statement relates several keys.

    `why` is the rest of a sentence about `node`, such as "depends on more than one Order".
    """

    def __init__(self, node: ir.Node, why: str) -> None:
        super().__init__(why)
        self.node = node
        self.why = why


class SharedStateError(UsageError):
    """The keys of a spec are not independent, so they cannot be checked one by one."""

    def __init__(self, text: str, hint: str | None = None, location: str | None = None) -> None:
        super().__init__(text, hint)
        self.location = location  # file:line


@dataclass(frozen=True)
class Scope:
    """The local names that an expression can use, and the context in which it is evaluated.

    names: the dependence of each local. One that belongs to another key than that in scope is left
    out.
    has_key: one key is in scope.
    in_action: the expression is part of a step. An evaluation error for another key would then
    disable this key's step, although the instance of this key alone has no error.
    """

    names: dict[str, Dependence] = field(default_factory=dict)
    has_key: bool = False
    in_action: bool = False

    def bind(self, name: str, dependence: Dependence) -> Scope:
        return replace(self, names={**self.names, name: dependence})

    def open_key(self, name: str) -> Scope:
        """Returns the scope in which `name` holds an arbitrary key, which becomes the key in scope.

        Names that belong to the previous key are dropped, so that using one is refused.
        """
        kept = {n: d for n, d in self.names.items() if d is FREE or not self.has_key}
        return replace(self, names={**kept, name: OWN}, has_key=True)


class Classifier:
    """Finds the dependence of expressions. Its methods raise CouplingError.

    sort: the name of the sort of the keys, such as "Order".
    """

    def __init__(self, model: Model, sort: str) -> None:
        self.model = model
        self.sort = sort
        # The dependence of a definition's body, by the `signature` in `_call`.
        self._calls: dict[object, Dependence] = {}
        self._checked_types: set[types.Type] = set()

    def plain(self, e: ir.Expr, scope: Scope) -> Dependence:
        """Returns the dependence of an expression, and refuses it unless that is FREE or OWN."""
        dependence = self.classify(e, scope)
        if dependence not in PLAIN:
            raise self._all_keys_error(e)
        return dependence

    def classify(self, e: ir.Expr, scope: Scope) -> Dependence:
        self.check_type(e.type, e)
        try:
            return self._classify(e, scope)
        except CouplingError as error:
            # A generated node has no place in the source, so an enclosing one is blamed.
            if error.node.span is None:
                error.node = e
            raise

    def check_type(self, t: types.Type, node: ir.Node) -> None:
        if t not in self._checked_types and key_types.counts_keys(t, self.sort):
            raise CouplingError(node, f"has a type that depends on the size of {self.sort}")
        self._checked_types.add(t)

    def _classify(self, e: ir.Expr, scope: Scope) -> Dependence:
        match e:
            case ir.Const() | ir.Param():
                return FREE
            case ir.Size() if e.sort != self.sort:
                return FREE
            case ir.Local():
                if e.name not in scope.names:
                    raise CouplingError(e, f"relates one {self.sort} to another")
                return scope.names[e.name]
            case ir.Read():  # a variable without keys is a constant, or the spec is refused
                return SLICED if key_types.mentions_key(e.type, self.sort) else FREE
            case ir.Apply():
                return self._apply(e, scope)
            case ir.If():
                return self._conditional(e, scope)
            case ir.Quant():
                return self._quantifier(e, scope)
            case ir.SetOf() | ir.Fold():
                return self._comprehension(e, scope)
            case ir.Reduce():
                inputs = _join(self.plain(e.value, scope), self.plain(e.domain, scope))
                # A later round also gets what the body has read.
                first = _join(inputs, self.plain(e.body, scope.bind(e.name, inputs)))
                return _join(first, self.plain(e.body, scope.bind(e.name, first)))
            case ir.Mapping():
                return self._mapping(e, scope)
            case ir.Let():
                return self._let(e, scope)
            case ir.Call():
                return self._call(e, scope)
            case ir.Fit():
                return self._fit(e, scope)
            case ir.Sent() | ir.Enabled():
                return self._query(e, scope)
        raise self._all_keys_error(e)

    def _all_keys_error(self, e: ir.Expr) -> CouplingError:
        return CouplingError(e, f"depends on more than one {self.sort}")

    def _apply(self, e: ir.Apply, scope: Scope) -> Dependence:
        # "all" is the set of all values of the type in `attr`, as in the domain of `forall o:
        # Order`.
        if e.op == "all" and key_types.mentions_key(e.attr, self.sort):
            if not key_types.has_one_key(e.attr, self.sort):
                raise self._all_keys_error(e)
            return SLICED
        args = [self.classify(argument, scope) for argument in e.args]
        if PLAIN.issuperset(args):
            return _join(*args)
        if e.op == "not":
            return NEGATION[args[0]]
        result = None if EVERY in args or SOME in args else self._apply_to_slices(e, args, scope)
        if result is None:
            raise self._all_keys_error(e)
        return result

    def _apply_to_slices(
        self, e: ir.Apply, args: list[Dependence], scope: Scope
    ) -> Dependence | None:
        """Returns the dependence of an operator with a SLICED argument; None if no rule fits.

        A plain value contains no key but the one in scope. So looking it up, as in `o in paid`,
        reads one slice, and so does subtracting from it or intersecting with it. Other set
        operations work slice by slice. A comparison of whole collections reads all slices.
        """
        first_is_plain = args[0] in PLAIN
        rest_is_plain = PLAIN.issuperset(args[1:])
        match e.op:
            case "index" if rest_is_plain:
                # In a map from another type, such as workers, each entry has slices again.
                return OWN if self.is_map_of_keys(e.args[0].type) else SLICED
            # "count" is how often one value occurs in a collection, and not its size.
            case "count" if rest_is_plain:
                return OWN
            case "member" | "in_set" | "subset" | "diff" if first_is_plain:
                return OWN
            case "inter" if first_is_plain or rest_is_plain:
                return OWN if scope.has_key else SLICED
            case "union" | "inter" | "diff":
                return SLICED
            case "bag_add" | "bag_remove" | "with_index" if rest_is_plain:
                return SLICED
            case "keys" if self.is_map_of_keys(e.args[0].type):
                return SLICED
            case "eq" | "subset" if not scope.has_key:
                return EVERY
            case "ne" if not scope.has_key:
                return SOME
        return None

    def is_map_of_keys(self, t: types.Type) -> bool:
        return isinstance(t, types.MapOf) and key_types.mentions_key(t.key, self.sort)

    def _conditional(self, e: ir.If, scope: Scope) -> Dependence:
        """Classifies an `If`, which is also the form of `and`, `or` and `implies`."""
        condition = self.classify(e.cond, scope)
        then = self.classify(e.then, scope)
        orelse = self.classify(e.orelse, scope)
        if condition in PLAIN:
            # A plain condition takes the same branch in the instance of one key. So the result is
            # like the branch that is not plain, if any; EVERY beside SOME is refused below.
            results = {then, orelse} - PLAIN
            if len(results) < 2:
                return results.pop() if results else _join(condition, then, orelse)
        # One key can make an EVERY condition false, or a SOME condition true, for all keys.
        # `decided` is the branch that is then taken, and `rest` the dependence of the other one.
        # `decided` must be a constant, so that this key decides the whole. So `a and b`, which is
        # `If(a, b, false)`, is EVERY if a and b are. But `a or b`, which is `If(a, true, b)`, is
        # refused: a may fail for one key and b for another.
        decided, rest = (e.orelse, then) if condition is EVERY else (e.then, orelse)
        if decided == FALSE and rest in (EVERY, FREE):
            return EVERY
        if decided == TRUE and rest in (SOME, FREE):
            return SOME
        raise self._all_keys_error(e)

    def _quantifier(self, e: ir.Quant, scope: Scope) -> Dependence:
        """Classifies `forall` and `exists`. There are three cases:

        - Over a plain domain, the body must be plain or of the same kind: EVERY below `forall`, and
          SOME below `exists`.
        - Over a SLICED domain with no key in scope, the variable brings its key into scope, and the
          result is EVERY or SOME.
        - Over a SLICED domain with a key in scope, the body must select that key, and the result is
          OWN.
        """
        domain = self.classify(e.domain, scope)
        combined = EVERY if e.kind == "forall" else SOME
        if domain in PLAIN:
            body = self.classify(e.body, scope.bind(e.name, domain))
            if body in PLAIN:
                return _join(domain, body)
            if body is not combined:
                raise self._all_keys_error(e)
            return combined
        if not scope.has_key:
            self.plain(e.body, scope.open_key(e.name))
            return combined
        # Inside the scope of one key, a quantifier over all keys must first filter for that key, as
        # in `exists l in leases. l.job == j and ...`. An implication is an `If` whose else is true.
        guard = e.body
        if e.kind == "forall":
            guard = e.body.cond if isinstance(e.body, ir.If) and e.body.orelse == TRUE else TRUE
        if not self.selects_own_key(guard, e.name, scope):
            raise CouplingError(e, f"relates one {self.sort} to the others")
        self.plain(e.body, scope.bind(e.name, OWN))
        return OWN

    def _comprehension(self, e: Comprehension, scope: Scope) -> Dependence:
        """Classifies a set comprehension, or a fold such as a sum or a union."""
        domain = self.classify(e.domain, scope)
        if domain is SLICED and self.selects_own_key(e.where, e.name, scope):
            domain = OWN
        if domain in PLAIN:
            inner = scope.bind(e.name, domain)
            where = self.plain(e.where, inner)
            body = self.classify(e.body, inner)
            if body in PLAIN:
                return _join(domain, where, body)
            if isinstance(e, ir.Fold) and e.kind == "union":
                return SLICED
            raise self._all_keys_error(e)
        # A fold over all keys mixes their slices. So does a set whose elements lose their key, like
        # the set of all amounts paid.
        if isinstance(e, ir.Fold) or not key_types.carries_key(e.body.type, self.sort):
            raise self._all_keys_error(e)
        return self._for_each_key(e, (e.where, e.body), scope)

    def _mapping(self, e: ir.Mapping, scope: Scope) -> Dependence:
        """Classifies a map that is given by an expression for its entry at `e.name`."""
        if not self.is_map_of_keys(e.type):
            body = self.classify(e.body, scope.bind(e.name, FREE))
            # The body is EVERY or SOME, and there is no dependence for a map of such conditions.
            if body in NEGATION:
                raise self._all_keys_error(e)
            return body
        if not key_types.is_sliceable(e.type, self.sort):
            raise self._all_keys_error(e)
        return self._for_each_key(e, (e.body,), scope)

    def _for_each_key(
        self, e: Comprehension | ir.Mapping, bodies: tuple[ir.Expr, ...], scope: Scope
    ) -> Dependence:
        """Checks a set or map that is built from all keys, where each key gives its own slice.

        An evaluation error for one key would spoil the whole value, so in a step none may be
        possible.
        """
        for body in bodies:
            self.plain(body, scope.open_key(e.name))
            if (scope.has_key or scope.in_action) and self.can_fail(body):
                raise CouplingError(e, f"can fail because of another {self.sort}")
        return SLICED

    def _let(self, e: ir.Let, scope: Scope) -> Dependence:
        value = self.classify(e.value, scope)
        # A local may not be EVERY or SOME, and nor may an argument in `_call`.
        if value in NEGATION:
            raise self._all_keys_error(e.value)
        body = self.classify(e.body, scope.bind(e.name, value))
        return _join(value, body) if body in PLAIN else body

    def _call(self, e: ir.Call, scope: Scope) -> Dependence:
        definition = self.model.defs[e.name]
        args = [self.classify(argument, scope) for argument in e.args]
        if EVERY in args or SOME in args:
            raise self._all_keys_error(e)
        names = dict(zip((name for name, _ in definition.params), args, strict=True))
        if definition.process and "self" in scope.names:
            names.setdefault("self", scope.names["self"])
        signature = (e.name, tuple(names.items()), scope.has_key, scope.in_action)
        if signature not in self._calls:
            # A recursive call is assumed to be plain, and that is checked below.
            self._calls[signature] = OWN if scope.has_key else FREE
            result = self.classify(definition.body, replace(scope, names=names))
            if result not in PLAIN and self._is_recursive(e.name):
                raise self._all_keys_error(e)
            self._calls[signature] = result
        result = self._calls[signature]
        return _join(result, *args) if result in PLAIN else result

    def _fit(self, e: ir.Fit, scope: Scope) -> Dependence:
        """Classifies a conversion to another type, which fails if the value does not fit."""
        value = self.classify(e.value, scope)
        if value in PLAIN:
            return value
        can_fail_for_others = (scope.has_key or scope.in_action) and e.type != e.value.type
        if can_fail_for_others or not key_types.is_sliceable(e.type, self.sort):
            raise self._all_keys_error(e)
        return value

    def _query(self, e: ir.Sent | ir.Enabled, scope: Scope) -> Dependence:
        """Classifies `sent` and `enabled`: OWN if an argument names a key, and else SOME.

        An argument, sender or receiver that is None matches anything.
        """
        for argument in parts(e):
            self.plain(argument, scope)
        matched = list(e.args)
        if isinstance(e, ir.Sent):
            message = self.model.messages[e.message]
            matched += [e.to if message.to else None, e.sender if message.sender else None]
        if any(x is not None and key_types.carries_key(x.type, self.sort) for x in matched):
            return OWN
        if scope.has_key:
            raise CouplingError(e, f"does not say which {self.sort} it means")
        return SOME

    # Filters by key

    def selects_own_key(self, condition: ir.Expr, name: str, scope: Scope) -> bool:
        """Returns whether a condition excludes each value of `name` whose key is not the one in
        scope.

        It must have a conjunct such as `l.job == j`, for the name `l` and the key `j`. No earlier
        conjunct may be able to fail, since those are evaluated for the other keys too.
        """
        for conjunct in conjuncts(condition):
            if self.compares_key(conjunct, "eq", name, scope):
                return True
            if self.can_fail(conjunct):
                return False
        return False

    def compares_key(self, e: ir.Expr, op: str, name: str, scope: Scope) -> bool:
        """Returns whether `e` compares a key in the value of `name` with the key in scope.

        op: the comparison, "eq" or "ne".
        """
        if not (isinstance(e, ir.Apply) and e.op == op):
            return False
        if not all(key_types.carries_key(side.type, self.sort) for side in e.args):
            return False
        roots = [_root_name(side) for side in e.args]
        if roots.count(name) != 1:
            return False
        roots.remove(name)
        return scope.names.get(roots[0]) is OWN

    def can_fail(self, e: ir.Expr) -> bool:
        """Can an expression have an evaluation error?"""
        return any(map(_is_partial, walk_with_definitions(self.model, e)))

    def _is_recursive(self, name: str) -> bool:
        reached = walk_with_definitions(self.model, self.model.defs[name].body)
        return any(isinstance(node, ir.Call) and node.name == name for node in reached)


def _join(*dependences: Dependence) -> Dependence:
    """Returns the dependence of a value that is computed from plain ones."""
    return OWN if OWN in dependences else FREE


def _root_name(e: ir.Expr) -> str:
    """The `x` of `x`, `x.field` or `x[0]`; "" for other expressions."""
    while isinstance(e, ir.Apply) and e.op in ("field", "item"):
        e = e.args[0]
    return e.name if isinstance(e, ir.Local) else ""


def _is_partial(e: ir.Node) -> bool:
    """Can this node itself fail? The conversion from T to T? cannot."""
    is_optional = isinstance(e, ir.Fit) and e.type == types.Option(e.value.type)
    return is_partial(e) and not is_optional
