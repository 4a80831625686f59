"""Groups the values of a spec into classes that flow into each other, by unification.

After `send Fill(lease, v)` and `if t == issued` in its handler, `lease`, `issued` and the first
field of `Fill` are in one class. Lemmas compare only values of the same class.
"""

from __future__ import annotations

from collections import defaultdict
from itertools import combinations, count

from spectrace.core.interface.spec import Model, expressions_of, ir, parts, statements, types

KEY = "#key"  # of a map; also the positions and the length of a sequence
ITEM = "#item"  # of any collection
UNION = "#union"

_numbers = count()
COPIES = "copies"  # the part of a bag's class for how often an item occurs


class ValueClass:
    """A node of a union-find structure. Indexing gives the class of a field, key or item."""

    def __init__(self) -> None:
        self.number = next(_numbers)
        self.parent: ValueClass | None = None
        self.parts: dict[str | int, ValueClass] = {}
        self.shape: set[str] = set()  # the name of its record or UNION, if it is either
        self.is_ordered = False
        self.is_summed = False  # are two of its values added or subtracted?
        self.is_lowered = False  # is a constant subtracted?
        self.is_size = False  # does it meet the size of a sort or a collection?
        self.moduli: set[int | str] = set()  # the divisors of its remainders
        self.constants: set[int | str] = set()  # numbers, and names of parameters
        self.offsets: set[int | str] = set()  # those that are added or subtracted

    @property
    def root(self) -> ValueClass:
        return self.parent.root if self.parent else self

    def __getitem__(self, label: str | int) -> ValueClass:
        known = self.root.parts
        if label not in known:
            known[label] = ValueClass()
        return known[label].root


def unify(first: ValueClass, *others: ValueClass) -> ValueClass:
    for other in others:
        # The older one stays the root, so asking for a class again gives the same object.
        kept, merged = sorted((first.root, other.root), key=lambda x: x.number)
        # The records in a union keep their own classes.
        if kept is not merged and len(kept.shape | merged.shape) <= 1:
            kept.shape |= merged.shape
            merged.parent = kept
            kept.is_ordered |= merged.is_ordered
            kept.is_summed |= merged.is_summed
            kept.is_lowered |= merged.is_lowered
            kept.is_size |= merged.is_size
            kept.moduli |= merged.moduli
            kept.constants |= merged.constants
            kept.offsets |= merged.offsets
            for label, part in list(merged.parts.items()):
                unify(kept[label], part)
    return first.root


def _list_logs(t: types.Type, kind: ValueClass) -> list[ValueClass]:
    if isinstance(t, types.MapOf):
        return _list_logs(t.val, kind[ITEM])
    return [kind] if isinstance(t, types.Seq) else []


class Flows:
    """The classes of the variables, local names and named types of a model."""

    def __init__(self, model: Model) -> None:
        self.model = model
        self._named: dict[tuple[str, str], ValueClass] = defaultdict(ValueClass)
        self._keys = [x.type.key for x in model.vars.values() if isinstance(x.type, types.MapOf)]
        for message in model.messages.values():
            self.of_type(message.payload)
        for var in model.vars.values():
            whole, start = self.of_variable(var.name), self.follow(var.init)
            cell = whole if var.type == var.cell else whole[ITEM]
            unify(cell, start[ITEM] if var.choice else start)
        for name, definition in model.defs.items():
            unify(self._named["def", name], self.follow(definition.body))
        for prop in model.properties:
            self.follow(prop.expr)
        for receive in (action.receive for action in model.actions if action.receive):
            self._fill(model.messages[receive.message].payload, *map(self.of_local, receive.fields))
        bodies = [action.body for action in model.actions]
        for body in (*bodies, *(process.on_restart for process in model.processes.values())):
            for statement in statements(body):
                self._follow_statement(statement)
        # Sequences that get the same items may be copies, though they never meet.
        logs = [
            x
            for name, var in model.vars.items()
            for x in _list_logs(var.type, self.of_variable(name))
        ]
        for a, b in combinations(logs, 2):
            if a[ITEM] is b[ITEM]:
                unify(a, b)

    def of_variable(self, name: str) -> ValueClass:
        return unify(self._named["var", name], self.of_type(self.model.vars[name].type))

    def of_local(self, name: str) -> ValueClass:
        return ValueClass() if name in ("_", "self") else self._named["local", name].root

    def of_type(self, t: types.Type) -> ValueClass:
        """Returns a new class, unless the type has a name."""
        if types.is_dict(t):  # it has the class of its pairs
            return self.of_type(types.pairs_of(t))
        name = getattr(t, "name", None)
        if isinstance(t, types.Tuple | types.Union) and t in self._keys:
            name = types.show(t)  # maps with the same keys are related, even if no key meets both
        found = self._named["type", name] if name else ValueClass()
        if isinstance(t, types.Record | types.Union):
            found.root.shape = {t.name if isinstance(t, types.Record) else UNION}
        match t:
            case types.Option():
                return self.of_type(t.elem)
            case types.Set() | types.Seq() | types.BagOf():
                unify(found[ITEM], self.of_type(t.elem))
                found[COPIES].constants.add(1)
            case types.MapOf():
                unify(found[KEY], self.of_type(t.key))
                unify(found[ITEM], self.of_type(t.val))
            case types.Record() | types.Tuple():
                for i, part in enumerate(types.children(t)):
                    unify(found[i], self.of_type(part))
        return found.root

    def _fill(self, t: types.Type, *fields: ValueClass) -> ValueClass:
        record = self.of_type(t)
        for i, field in enumerate(fields):
            unify(record[i], field)
        return record

    def _follow_statement(self, s: ir.Stmt) -> None:
        for expr in expressions_of(s):
            self.follow(expr)
        match s:
            case ir.LetStmt():
                unify(self.of_local(s.name), self.follow(s.value))
            case ir.Choose() | ir.For():
                unify(self.of_local(s.name), self.follow(s.domain)[ITEM])
            case ir.Send():
                self._fill(self.model.messages[s.message].payload, *map(self.follow, s.args))
            case ir.Assign():
                target, t = self.of_variable(s.var), self.model.vars[s.var].type
                for step in s.path:
                    if not isinstance(step, str):
                        unify(target[KEY], self.follow(step))
                        target, t = target[ITEM], types.children(t)[-1]
                    elif isinstance(t, types.Record):
                        target, t = target[t.index(step)], dict(t.fields)[step]
                unify(target, self.follow(s.value))

    def follow(self, e: ir.Expr) -> ValueClass:
        """Returns the class of an expression, and unifies those that meet inside it."""
        result = self.of_type(e.type)
        inner = [self.follow(part) for part in (e.args if isinstance(e, ir.Call) else parts(e))]
        match e:
            case ir.Read():
                unify(result, self.of_variable(e.var))
            case ir.Local():
                unify(result, self.of_local(e.name))
            case ir.Param(types.Int(), constant) | ir.Const(types.Int(), constant):
                result.root.constants.add(constant)
            case ir.Size():
                result.root.is_size = True
                result.root.constants.add(e.sort)
            case ir.Fit(types.Union()):
                pass  # each variant keeps its own classes
            case ir.Fit() | ir.If() if e.type != types.BOOL:
                unify(result, *inner[-2:])
            case ir.Let():
                unify(self.of_local(e.name), inner[0])
                unify(result, inner[-1])
            case ir.Mapping():
                unify(self.of_local(e.name), result[KEY])
                unify(result[ITEM], inner[-1])
            case ir.Quant() | ir.SetOf() | ir.Fold():
                unify(self.of_local(e.name), inner[0][ITEM])
                unify(result[ITEM] if isinstance(e, ir.SetOf) else result, inner[-1])
                result.root.is_summed |= isinstance(e, ir.Fold) and e.kind == "sum"
            case ir.Call():
                for (name, _), argument in zip(self.model.defs[e.name].params, inner, strict=False):
                    unify(self.of_local(name), argument)
                unify(result, self._named["def", e.name])
            case ir.Apply():
                self._follow_operator(e, result, inner)
        return result.root

    def _follow_operator(self, e: ir.Apply, result: ValueClass, inner: list[ValueClass]) -> None:
        match e.op, e.args:
            case "add" | "sub", (_, ir.Const(_, offset) | ir.Param(_, offset)):
                unify(result, inner[0]).offsets.add(offset)
                result.root.is_lowered |= e.op == "sub"
                if isinstance(offset, int) and offset > 1:  # steps of 2 keep a number even
                    result.root.moduli.add(offset)
            case "mod", (_, ir.Const(_, divisor) | ir.Param(_, divisor) | ir.Size(_, divisor)):
                inner[0].root.moduli.add(divisor)
                unify(result, inner[0][f"% {divisor}"])
            case "shape_field", (ir.Expr(types.Union(records)),):
                owners = (x for x in records if e.attr in dict(x.fields))
                unify(result, *(self.of_type(x)[x.index(e.attr)] for x in owners))
            case "eq" | "ne" | "subset" | "starts_with", _:
                unify(*inner)
            case "lt" | "le" | "gt" | "ge", operands:
                unify(*inner).is_ordered = True
                match operands:  # `a - b < 2` says `a < b + 2`
                    case ir.Apply(op="sub"), ir.Const(_, offset) | ir.Param(_, offset) if offset:
                        inner[0].root.offsets.add(offset)
            case "add" | "sub", _:
                unify(result, *inner).is_summed = True
            case "min2" | "max2", _:
                unify(result, *inner).is_ordered = True
            case "union" | "inter" | "diff" | "concat" | "the", _:
                unify(result, *inner)
            case "bag_add" | "bag_remove", _:
                unify(unify(result, inner[0])[ITEM], inner[1])
            case "count", _:
                unify(inner[0][ITEM], inner[1])
                unify(result, inner[0][COPIES])
            case "member" | "in_set", _:
                unify(inner[0], inner[1][ITEM])
            case "set" | "seq" | "range" | "span", _:
                unify(result[ITEM], *inner)
            case "index", _:
                unify(inner[0][KEY], inner[1])
                unify(result, inner[0][ITEM])
            case "slice", _:
                unify(unify(result, inner[0])[KEY], *inner[1:])
            case "len" | "indices", _:
                unify(result if e.op == "len" else result[ITEM], inner[0][KEY]).is_size = True
            case "elems" | "values" | "sorted", _:
                unify(result[ITEM], inner[0][ITEM])
            case op, (_,) if op.startswith(("min", "max", "last", "only")):
                unify(result, inner[0][ITEM])
            case "dict" | "field", _ if e.op == "dict" or e.attr == types.PAIRS:
                unify(result, inner[0])
            case "dict_keys", _:
                unify(result[ITEM], inner[0][ITEM][0])
            case "entry" | "has_key" | "with_entry" | "without_key", _:
                pair = inner[0][ITEM]
                for i, part in enumerate([inner[1], result] if e.op == "entry" else inner[1:]):
                    unify(pair[i], part)
                if types.is_dict(e.type) and e.op != "entry":
                    unify(result, inner[0])
            case "field", (ir.Expr(types.Record() as record),):
                unify(result, inner[0][record.index(e.attr)])
            case "with_field", (ir.Expr(types.Record() as record), _):
                unify(result[record.index(e.attr)], inner[1])
            case "item", _:
                unify(result, inner[0][e.attr])
            case "record" | "tuple", _:
                unify(result, self._fill(e.type, *inner))
