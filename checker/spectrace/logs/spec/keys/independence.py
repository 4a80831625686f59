"""Decides whether the keys of a spec share nothing, so that each can be checked by itself.

With `per = "Order"`, `validate` and `watch` check each order, a *key*, in an instance that has only
that one. A spec with a counter of all orders would then get wrong verdicts, so it is refused. The
check is on the text, and errs on the side of refusing:

- A variable is a constant, or consists of one slice for each key, as a map from orders does.
- An action concerns one key, which a parameter, its process, its message or a `choose` gives. It
  reads and changes only the slices of that key.
- A message or a fault belongs to one key, and a property is a conjunction over the keys.

dependence.py classifies the expressions. With a set of orders `paid`, in an action `Pay(o)`:

    3            FREE     depends on no key
    o in paid    OWN      depends only on the key *in scope*, that of the action
    paid         SLICED   is a collection with a slice for each key

In a property, `paid == {}` is EVERY, a condition on all keys, and `paid != {}` is SOME, a condition
on at least one. `classifier.classify` raises CouplingError for what fits no class, such as
`len(paid)`, and `classifier.plain` also for what is neither FREE nor OWN. So both are often called
only as checks. A `Scope` has the class of each local name, and says whether there is a key in scope
(`has_key`). `scope.open_key(name)` makes the key in that name the key in scope.

If `check_independence` passes, the behaviours of an instance with any number of keys are exactly
the interleavings of behaviours of the instance with one key, and a property holds if and only if it
holds for each key. One condition is left to `stuttering.py`: a step property must hold for a key
that stands still while another takes a step.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.spec import (
    TRUE,
    Action,
    FaultDecl,
    InstanceDecl,
    LoweredRefinement,
    MessageDecl,
    Model,
    Property,
    RefinementDecl,
    VarDecl,
    assigned_variables,
    ir,
    lower_refinements,
    statements,
    types,
    without_properties,
)
from spectrace.logs.spec.keys import key_types
from spectrace.logs.spec.keys.dependence import (
    EVERY,
    FREE,
    OWN,
    PLAIN,
    SLICED,
    SOME,
    Classifier,
    CouplingError,
    Scope,
    SharedStateError,
)

MAX_SNIPPET = 60  # characters of an expression in a message
WHOLE_HINT = "without `per`, all keys are checked together in one instance"


def check_independence(
    model: Model, sort: str, skip: Collection[str] = (), faults: Iterable[FaultDecl] = ()
) -> None:
    """Raises SharedStateError, with the reason and its location, if the keys share anything.

    Args:
        model: The spec, with the network of the instance.
        sort: The sort of the keys.
        skip: Properties that are not checked.
        faults: The faults that can happen.
    """
    model.require_network(("set", "bag", "fifo"), "a check per key")
    check_sort(model, sort)
    analysis = IndependenceAnalysis(model, sort)
    for variable in model.vars.values():
        analysis.check_variable(variable)
    for message in model.messages.values():
        analysis.check_message(message)
    for action in model.actions:
        analysis.check_action(action)
    for prop in model.properties:
        if prop.kind != "reachable" and prop.name not in skip:
            analysis.check_property(prop)
    for fault in faults:
        analysis.check_fault(fault)
    analysis.check_parameters()


def lower_refinements_per_key(model: Model, sort: str, instance: str | None) -> Model:
    """A refinement can be evaluated for each key if the mapping and the abstract spec allow it."""
    model = lower_refinements(model, instance, skips_cuts=False)
    reason = f"its mapping or its abstract spec relates one {sort} to another, which `per` hides"
    shared = {r.name for r in model.refinements if not _is_sliced(model, r, sort)}
    properties = (
        replace(x, expr=TRUE, obstacle=reason)
        if isinstance(x, LoweredRefinement) and x.name in shared
        else x
        for x in model.properties
    )
    return replace(model, properties=tuple(properties))


def _is_sliced(model: Model, r: RefinementDecl, sort: str) -> bool:
    keys = [name for name, t in r.sorts.items() if key_types.mentions_key(t, sort)]
    if len(keys) != 1 or not key_types.is_key(r.sorts[keys[0]], sort):
        return False
    try:
        check_independence(without_properties(r.spec), keys[0])
        kinds = {Classifier(model, sort).classify(e, Scope()) for e in r.mapping.values()}
    except SharedStateError, CouplingError:
        return False
    has_size = any(key_types.uses_size(e, sort) for e in r.params.values())
    return kinds <= {SLICED, FREE} and not has_size


def check_sort(model: Model, sort: str) -> None:
    """Raises UsageError unless the spec has this sort."""
    if sort not in model.sorts:
        known = f"it has {', '.join(model.sorts) or 'no sorts'}"
        raise UsageError(
            f"`per`: {model.name} has no sort `{sort}`", suggest_name(sort, model.sorts) or known
        )


def check_sizes(model: Model, sort: str, declared: InstanceDecl, given: Collection[str]) -> None:
    """Raises SharedStateError if an instance derives a size from the number of keys.

    given: the sizes that the user has overridden, whose declarations do not count.
    """
    for name, size in declared.sizes.items():
        if name != sort and name not in given and key_types.uses_size(size, sort):
            why = f"`{name}` depends on the size of {sort}"
            raise shared_state_error(model, sort, declared, why)


def without_assumed_size(model: Model, sort: str) -> Model:
    """Returns the model without assumptions about the number of keys, which is not known."""
    assumes = tuple(a for a in model.assumes if not key_types.uses_size(a.expr, sort))
    return replace(model, assumes=assumes)


def shared_state_error(
    model: Model, sort: str, node: ir.Node, why: str, hint: str = WHOLE_HINT
) -> SharedStateError:
    location = model.place(node)
    return SharedStateError(f"{location}: cannot check per {sort}: {why}", hint, location)


class IndependenceAnalysis:
    """Checks the declarations of one model. Its methods raise SharedStateError."""

    def __init__(self, model: Model, sort: str) -> None:
        self.model = model
        self.sort = sort
        self.classifier = Classifier(model, sort)
        bodies = [action.body for action in model.actions]
        bodies += [process.on_restart for process in model.processes.values()]
        self.assigned = assigned_variables(s for body in bodies for s in body)

    def _error(self, node: ir.Node, why: str, hint: str = WHOLE_HINT) -> SharedStateError:
        return shared_state_error(self.model, self.sort, node, why, hint)

    @contextmanager
    def _explaining(self, node: ir.Node, what: str, hint: str = WHOLE_HINT) -> Iterator[None]:
        """Turns a CouplingError into an error for the user, about the declaration `node`.

        `what` names that declaration in the message.
        """
        try:
            yield
        except CouplingError as error:
            span = error.node.span
            if span is None or span.empty or error.node is node:
                raise self._error(node, f"{what} {error.why}", hint) from None
            text = " ".join(self.model.source.snippet(span).split())
            if len(text) > MAX_SNIPPET:
                text = f"{text[:MAX_SNIPPET]} …"
            raise self._error(error.node, f"in {what}, `{text}` {error.why}", hint) from None

    def _is_key_process(self, process: str | None) -> bool:
        """Is there one such process for each key?"""
        return bool(process and key_types.is_key(self.model.processes[process].ident, self.sort))

    def _process_scope(self, process: str | None) -> Scope:
        is_key = self._is_key_process(process)
        return Scope({"self": OWN if is_key else FREE}, has_key=is_key)

    # Variables

    def check_variable(self, variable: VarDecl) -> None:
        name = variable.name
        # `constant` marks a `param` of a sort, which is one fixed identity. `is_constant` below is
        # something else: a variable without keys that has one initial value and is never assigned.
        # With `choice`, `init` is the set of the possible initial values.
        if variable.constant:
            raise self._error(variable, f"all keys must agree on the identity `{name}`")
        has_keys = key_types.mentions_key(variable.type, self.sort)
        is_constant = not (has_keys or variable.choice or name in self.assigned)
        if not (is_constant or key_types.is_sliceable(variable.type, self.sort)):
            raise self._error(
                variable,
                f"all keys share the variable `{name}`",
                f"a variable must be a map from {self.sort}, or a set without a capacity whose "
                f"elements each have one {self.sort}; {WHOLE_HINT}",
            )
        scope = self._process_scope(variable.process)
        with self._explaining(variable, f"the initial value of `{name}`"):
            self.classifier.check_type(variable.type, variable)
            if is_constant or scope.has_key:
                self.classifier.plain(variable.init, scope)
            elif variable.choice:
                self._check_choices(variable.init, scope)
            else:
                self.classifier.classify(variable.init, scope)

    def _check_choices(self, e: ir.Expr, scope: Scope) -> None:
        """Checks that a set of initial values lets each key choose its slice by itself.

        The accepted forms are: all values of a type that combines slices freely; all subsets of a
        set; a set of one value; and a filter of one of these whose condition is not SOME. `Fit`
        only converts a value to another type.
        """
        match e:
            case ir.Fit():
                self._check_choices(e.value, scope)
            case ir.Apply(op="all") if self._has_free_slices(e.attr):
                pass
            case ir.Apply(op="subsets") | ir.Apply(op="set", args=(_,)):
                self.classifier.classify(e.args[0], scope)
            case ir.SetOf(body=ir.Local(name=name)) if name == e.name:
                self._check_choices(e.domain, scope)
                if self.classifier.classify(e.where, scope.bind(name, SLICED)) is SOME:
                    raise CouplingError(e.where, f"depends on more than one {self.sort}")
            case _:
                raise CouplingError(e, f"does not let each {self.sort} start by itself")

    def _has_free_slices(self, t: types.Type) -> bool:
        """Is every combination of slices, one for each key, a value of this type?

        It is for a map from orders to booleans, and for a set of orders without a capacity.
        """
        if not key_types.is_sliceable(t, self.sort):
            return False
        if not isinstance(t, types.MapOf):
            return isinstance(t, types.Set) and key_types.has_one_key(t.elem, self.sort)
        if self.classifier.is_map_of_keys(t):
            return not key_types.mentions_key(t.val, self.sort)
        return self._has_free_slices(t.val)

    def check_parameters(self) -> None:
        for parameter in self.model.params.values():
            if parameter.default and key_types.uses_size(parameter.default, self.sort):
                why = f"`{parameter.name}` depends on the size of {self.sort}"
                raise self._error(parameter, why)

    # Messages and faults

    def check_message(self, message: MessageDecl) -> None:
        """Checks that each message of this kind belongs to one key, and blocks none of another."""
        sends = [
            (action, s)
            for action in self.model.actions
            for s in statements(action.body)
            if isinstance(s, ir.Send) and s.message == message.name
        ]
        with self._explaining(message, f"the message {message.name}"):
            self.classifier.check_type(message.payload, message)
        handlers = self.model.handlers.get(message.name, [])
        if key_types.is_key(message.to, self.sort) or any(map(self._is_key_process, handlers)):
            return  # its key is its receiver, and `_check_send` refuses a broadcast
        # `from_key`: only processes of which there is one for each key send it. A fifo network has
        # a channel for each sender and receiver, so each key then has its own.
        from_key = all(self._is_key_process(action.process) for action, _ in sends)
        if self.model.network.kind == "fifo":
            if not from_key:
                why = f"the messages {message.name} of all keys wait in one fifo channel"
                raise self._error(message, why)
            return
        # Otherwise the key of a message is its sender, or in one of its fields.
        has_sender = from_key and message.sender is not None
        if sends and not (has_sender or key_types.carries_key(message.payload, self.sort)):
            raise self._error(
                message,
                f"the message {message.name} belongs to no {self.sort}, so all keys share it",
                f"give it a field of type {self.sort}",
            )

    def _check_send(self, send: ir.Send, scope: Scope) -> None:
        for argument in (*send.args, send.to, send.sender, send.number):
            if argument is not None:
                self.classifier.plain(argument, scope)
        handlers = self.model.handlers.get(send.message, [])
        to_keys = key_types.is_key(self.model.messages[send.message].to, self.sort)
        if send.to is None and (to_keys or any(map(self._is_key_process, handlers))):
            raise CouplingError(send, f"goes to every {self.sort}")

    def check_fault(self, fault: FaultDecl) -> None:
        if fault.kind in ("loss", "duplication"):
            return  # these affect one message, and so one key
        if fault.kind == "byzantine" or not self._is_key_process(fault.target):
            raise self._error(fault, f"the fault {fault.kind}({fault.target}) affects all keys")
        assert fault.target is not None
        process = self.model.processes[fault.target]
        scope = replace(self._process_scope(fault.target), in_action=True)
        with self._explaining(process, f"the restart of {process.name}"):
            self._check_block(process.on_restart, scope)

    # Actions

    def check_action(self, action: Action) -> None:
        scope = replace(self._process_scope(action.process), in_action=True)
        with self._explaining(action, action.name):
            for name, t in action.params:
                self.classifier.check_type(t, action)
                if not key_types.mentions_key(t, self.sort):
                    scope = scope.bind(name, FREE)
                elif scope.has_key or not key_types.has_one_key(t, self.sort):
                    raise CouplingError(action, f"takes more than one {self.sort}")
                else:
                    scope = scope.open_key(name)
            # `check_message` has shown that each message belongs to one key, which is then that of
            # its handler.
            if action.receive:
                bound = [*action.receive.fields, action.receive.sender or ""]
                scope = replace(scope, names=scope.names | dict.fromkeys(bound, OWN), has_key=True)
                if action.receive.discard is not None:
                    self.classifier.plain(action.receive.discard, scope)
            for s in action.body:
                scope = self._check_statement(s, scope, may_open_key=True)

    def _check_block(self, body: tuple[ir.Stmt, ...], scope: Scope) -> None:
        for s in body:
            scope = self._check_statement(s, scope, may_open_key=False)

    def _check_statement(self, s: ir.Stmt, scope: Scope, may_open_key: bool) -> Scope:
        """Checks a statement of an action, and returns the scope after it.

        With `may_open_key`, a `choose` may pick the key of the action. That is not so in a branch
        or a loop, since two of them could pick different keys.
        """
        classifier = self.classifier
        match s:
            case ir.Require():
                classifier.plain(s.cond, scope)
            case ir.IfStmt():
                classifier.plain(s.cond, scope)
                self._check_block(s.then, scope)
                self._check_block(s.orelse, scope)
            case ir.For():
                domain = classifier.plain(s.domain, scope)
                self._check_block(s.body, scope.bind(s.name, domain))
            case ir.SetFlag():
                return scope.bind(s.name, classifier.plain(ir.Const(types.BOOL, s.value), scope))
            case ir.LetStmt():
                value = classifier.classify(s.value, scope)
                if value in (EVERY, SOME):
                    raise CouplingError(s.value, f"depends on more than one {self.sort}")
                return scope.bind(s.name, value)
            case ir.Choose():
                return self._check_choose(s, scope, may_open_key)
            case ir.Send():
                self._check_send(s, scope)
            case ir.Assign():
                self._check_assignment(s, scope)
            case _:
                raise CouplingError(s, "is not known to concern only one key")
        return scope

    def _check_choose(self, s: ir.Choose, scope: Scope, may_open_key: bool) -> Scope:
        """Checks a `choose`, and returns the scope with its name.

        It may choose from a plain domain. From a domain with the values of all keys, either its
        `where` must select those of the key in scope, or the choice must give the action its key.
        """
        domain = self.classifier.classify(s.domain, scope)
        if domain in PLAIN:
            inner = scope.bind(s.name, domain)
        elif self.classifier.selects_own_key(s.where, s.name, scope):
            inner = scope.bind(s.name, OWN)
        elif may_open_key and not scope.has_key:
            inner = scope.open_key(s.name)
        else:
            raise CouplingError(s, f"can choose another {self.sort}")
        self.classifier.plain(s.where, inner)
        return inner

    def _check_assignment(self, s: ir.Assign, scope: Scope) -> None:
        """Checks that an assignment changes only the slice of the key in scope.

        Either its target is indexed by a key, as in `status[o] = paid`, or it has the slices of all
        keys, and the new value must keep those of the others.
        """
        for index in s.path:
            if isinstance(index, ir.Expr):
                self.classifier.plain(index, scope)
        target = self.model.vars[s.var].type
        # Follow the indices down the type. Below a map from keys, the target is within one slice.
        for _ in s.path:
            if self.classifier.is_map_of_keys(target):
                self.classifier.plain(s.value, scope)
                return
            assert isinstance(target, types.MapOf)  # as the variable is sliceable
            target = target.val
        if not self._keeps_other_keys(s.value, s, scope):
            raise CouplingError(s, f"can change `{s.var}` for more than one {self.sort}")

    def _keeps_other_keys(self, e: ir.Expr, assignment: ir.Assign, scope: Scope) -> bool:
        """Does `e` equal the target of the assignment, except in the slice of the key in scope?

        That is so for the target itself, after adding or removing plain values, and after a filter
        that all elements of other keys pass. So `paid` may be assigned `paid` with the order in
        scope added, but not `{}`, which would also drop the other orders.
        """

        def keeps(part: ir.Expr) -> bool:
            return self._keeps_other_keys(part, assignment, scope)

        def are_plain(parts: Iterable[ir.Expr]) -> bool:
            return all(self.classifier.classify(part, scope) in PLAIN for part in parts)

        match e:
            case ir.Fit():
                return key_types.is_sliceable(e.type, self.sort) and keeps(e.value)
            case ir.If():
                return are_plain([e.cond]) and keeps(e.then) and keeps(e.orelse)
            case ir.Apply(op="union") if are_plain(e.args[:1]):
                return keeps(e.args[1])
            case ir.Apply(op="union" | "diff" | "bag_add" | "bag_remove"):
                return keeps(e.args[0]) and are_plain(e.args[1:])
            case ir.Apply(op="with_index") if self.classifier.is_map_of_keys(e.type):
                return keeps(e.args[0]) and are_plain(e.args[1:])
            # This is a filter: a comprehension whose body is just its bound name.
            case ir.SetOf(body=ir.Local(name=name)) if name == e.name:
                self.classifier.plain(e.where, scope.bind(name, OWN))
                return keeps(e.domain) and self._passes_other_keys(e.where, name, scope)
        return _location(e) == (assignment.var, *assignment.path)

    def _passes_other_keys(self, condition: ir.Expr, name: str, scope: Scope) -> bool:
        """Is the condition true for each value of `name` that has another key?

        With `o` in scope, these forms are recognised: `x != o`, `not (x == o and ...)`, and an `or`
        that begins with one of them.
        """
        # `a or b` is an `If` whose first branch is true.
        if isinstance(condition, ir.If) and condition.then == TRUE:
            return self._passes_other_keys(condition.cond, name, scope)
        if isinstance(condition, ir.Apply) and condition.op == "not":
            return self.classifier.selects_own_key(condition.args[0], name, scope)
        return self.classifier.compares_key(condition, "ne", name, scope)

    # Properties

    def check_property(self, prop: Property) -> None:
        hint = f'`skip = ["{prop.name}"]` leaves it unchecked; {WHOLE_HINT}'
        with self._explaining(prop, f"the property {prop.name}", hint):
            if self.classifier.classify(prop.expr, Scope()) is SOME:
                raise CouplingError(prop, f"asks for some {self.sort}, not for each")


def _location(e: ir.Expr) -> tuple[ir.Expr | str, ...] | None:
    """The variable and the indices of `x[i][j]`; None for other expressions."""
    if isinstance(e, ir.Read):
        return (e.var,)
    if isinstance(e, ir.Apply) and e.op == "index" and (outer := _location(e.args[0])):
        return (*outer, e.args[1])
    return None
