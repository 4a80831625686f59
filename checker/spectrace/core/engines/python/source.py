"""Translates the actions and properties of a spec to Python functions (compiled.py runs them).

States and values are those of the reference interpreter (spec/typed/values.py); nothing is packed
or converted. Partial operators raise the same errors as there. An action that requires `x < 3` and
increments x becomes roughly

    def action_0(S, PARAMS, FIELDS, SENDER, pick):
        v0_x = S['x']
        SENT = []
        if not (v0_x < 3): return 0
        v0_x = (v0_x + 1)
        return {**S, 'x': v0_x}, SENT

It returns the next state and the messages that it sent, or the site, the number of the statement
that disables it. FIELDS and SENDER belong to the message that a handler receives. The code follows
one path, and calls `pick` at each `choose`, so its caller decides how to choose (choices.py).

With `local`, the code is that of one process, whose variables hold only its own values. With `log`,
the network is not a variable of the state.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import assert_never

from spectrace.core.engines.python.choices import get_written_sequence
from spectrace.core.engines.python.expressions import ExpressionWriter
from spectrace.core.engines.python.hoisting import is_costly
from spectrace.core.engines.python.lines import NAME, format_tuple, indent
from spectrace.core.engines.python.module import GeneratedModule, NotLocal
from spectrace.core.engines.python.operators import format_record, format_with_field
from spectrace.core.spec.instantiate.quorums import MAX_LISTED_IDENTITIES
from spectrace.core.spec.instantiate.subsets import MAX_LISTED, allowed_sizes
from spectrace.core.spec.semantics.interpreter import capacity_node
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import MessageType, Transition
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.subtyping import max_elements
from spectrace.core.spec.typed.traversal import reads


class StatementWriter(ExpressionWriter):
    """Writes the function of an action.

    The code of one process (`local`) leaves out assignments to the network, and to ghosts, the
    variables that exist only for checking.

    The base classes supply the means of writing (lines.py). `out` has the lines so far, and `env`
    maps the spec's local names to Python's. `expr` returns the text of an expression, and may first
    add lines to `out`. `temp` assigns a text to a new local; `atom` does so unless the text is a
    name or a number, so that it can be used twice. `capture` returns the lines that a function
    writes, with its result, instead of adding them. `checks` counts the places that can raise.
    """

    def write_block(self, body: tuple[ir.Stmt, ...]) -> None:
        for s in body:
            self._write_statement(s)

    def _capture_block(self, body: tuple[ir.Stmt, ...]) -> list[str]:
        return self.capture(lambda: self.write_block(body))[0]

    def _write_statement(self, s: ir.Stmt) -> None:
        match s:
            case ir.Require():
                cond = self.expr(s.cond)
                self.out.append(f"if not {cond}: return {self.module.add_site(s)}")
            case ir.Check():
                cond = self.expr(s.cond)
                self.add_check(cond, f"raise_error({self.module.add_node(s)}, {s.fault!r})")
            case ir.LetStmt() if self.local and self._reads_ghost(s.value):
                pass  # it keeps the old value for a hoisted sum, whose assignments are left out
            case ir.LetStmt():
                name = self.name(s.name)
                value = self.expr(s.value)
                self.out.append(f"{name} = {value}")
                self.env[s.name] = name
            case ir.Assign():
                variable = self.instance.vars[s.var]
                lacks_ghost = self.local and variable.ghost
                lacks_network = (self.local or self.log) and variable.hidden == "network"
                if not (lacks_ghost or lacks_network):
                    self._write_assignment(s)
            case ir.SetFlag():
                flag = self.env.setdefault(s.name, self.name(s.name))
                self.out.append(f"{flag} = {s.value}")
            case ir.Send():
                self._write_send(s)
            case ir.IfStmt():
                self._write_branches(s)
            case ir.ForAll():
                self._write_loop(s, self.domains.write_ordered(s.domain), [])
            case ir.Loop():
                self._write_loop(s, self._write_numbers(s.domain), s.exits)
            case ir.Choose():
                self._write_choice(s)
            case _:
                raise AssertionError(s)

    def _write_numbers(self, domain: ir.Expr) -> str:
        """An iterable over a set of numbers, in ascending order."""
        numbers = sorted(domain.value) if isinstance(domain, ir.Const) else []
        if numbers and len(numbers) == numbers[-1] + 1 - numbers[0]:
            return f"range({numbers[0]}, {numbers[-1] + 1})"
        iterable = self.domains.write_ordered(domain)
        return iterable if iterable.startswith("range(") else f"sorted({iterable})"

    def _write_loop(self, s: ir.For, iterable: str, exits: list[str]) -> None:
        element = self.env[s.name] = self.name(s.name)
        tests = [f"if {self.env[flag]}: break" for flag in exits]
        self.add_block(f"for {element} in {iterable}:", [*tests, *self._capture_block(s.body)])

    def _reads_ghost(self, e: ir.Expr) -> bool:
        return any(self.instance.vars[name].ghost for name in reads(e))

    def _write_branches(self, s: ir.IfStmt) -> None:
        cond = self.expr(s.cond)
        then = self._capture_block(s.then)
        orelse = self._capture_block(s.orelse)
        # If branches are recorded, each condition has a bit for either outcome (branches.py). The
        # function then returns the bits that it has set as a third result.
        if self.module.branch_bits and s.span in self.module.branch_bits:
            true_bit, false_bit = self.module.branch_bits[s.span]
            then.append(f"BRANCHES |= {true_bit:#x}")
            orelse.append(f"BRANCHES |= {false_bit:#x}")
        self.add_block(f"if {cond}:", then)
        if orelse:
            self.add_block("else:", orelse)

    def _write_choice(self, s: ir.Choose) -> None:
        """Writes a call of `pick`, with a generator that filters the options by the condition.

        For a choice of n with the condition `n > x`, that is roughly

            def options_2(every, v0_x=v0_x):
                for n_1 in every:
                    if n_1 > v0_x: yield n_1
            n_1 = pick(site, domain, options_2)
        """
        iterable = self.domains.try_subrange(s.name, s.domain, s.where)
        if self.local and (sequence := get_written_sequence(s.domain)):
            iterable = f"sort_elements({self.expr(sequence)})"  # a node draws from all the copies
        iterable = iterable or self._try_lazy_subsets(s)
        iterable = iterable or self.domains.write_ordered(s.domain, lazily=True)
        site = self.module.add_site(s)
        chosen = self.env[s.name] = self.name(s.name)
        if s.where == TRUE:
            self.out.append(f"{chosen} = pick({site}, {iterable}, None)")
            return

        checks = self.checks
        name_count = self.name_count
        lines, test = self.capture(lambda: self.expr(s.where))
        body = [*lines, f"if {test}: yield {chosen}"]
        # If the condition can raise, an option for which it does is yielded with the error. `pick`
        # raises that when it takes the option.
        if self.checks > checks:
            body = ["try:", *indent(body), f"except EvaluationError as why: yield ({chosen}, why)"]

        # The generator may be resumed later, so it captures the current values of outer locals.
        # `locals` numbers the names in the order of their creation, so these are the ones up to
        # `name_count`.
        mentioned = {name for line in body for name in NAME.findall(line)} - {chosen}
        outer = sorted(n for n in mentioned & self.locals.keys() if self.locals[n] <= name_count)
        generator = self.name("options")
        params = ", ".join(["every", *(f"{name}={name}" for name in outer)])
        head = f"def {generator}({params}):  # as things are now"
        self.add_block(head, [f"for {chosen} in every:", *indent(body)])
        self.out.append(f"{chosen} = pick({site}, {iterable}, {generator})")

    def _try_lazy_subsets(self, s: ir.Choose) -> str | None:
        """The domain of a choice among the subsets of a large set, enumerated on demand."""
        if not (isinstance(s.domain, ir.Apply) and s.domain.op == "subsets"):
            return None
        whole = s.domain.args[0]
        most = max_elements(whole.type)
        if most is None or not MAX_LISTED_IDENTITIES < most <= MAX_LISTED:
            return None
        sizes = tuple(allowed_sizes(s.where, s.name, most))
        return f"Subsets({self.expr(whole)}, {sizes})"

    # assignments

    def _write_assignment(self, s: ir.Assign) -> None:
        value = self.expr(s.value)
        variable = self.instance.vars[s.var]
        path = s.path
        t = variable.type
        if self.local and variable.keyed:  # a map over all processes, of which this has one entry
            if not (path and isinstance(path[0], ir.Local) and path[0].name == "self"):
                raise NotLocal(s, f"`{s.var}` of other processes")
            assert isinstance(t, types.MapOf)
            path = path[1:]
            t = t.val
        name = self.var(s.var)
        self.writes.add(s.var)
        if path or isinstance(s.value.type, types.Seq):
            value = self.atom(value)
        self._record_prefix(s.value, value)
        updated = self._write_update(s, name, t, path, value)
        self.out.append(f"{name} = {updated}")

    def _record_prefix(self, e: ir.Expr, new: str) -> None:
        """Writes a call that notes which prefix a new sequence shares with its origin.

        After `log += [entry]`, the common prefix of the old and the new log can then be found
        without comparing their items (spec/typed/sequences.py).
        """
        # Find the expression with which the new sequence begins, below conversions (`Fit`) and `+`.
        while isinstance(e, ir.Fit) or (isinstance(e, ir.Apply) and e.op == "concat"):
            e = e.value if isinstance(e, ir.Fit) else e.args[0]
        match e:
            case ir.Apply(op="slice", args=(old, ir.Const(value=0), stop)):
                if is_costly(old) or is_costly(stop):
                    return
                length = f"min({self.expr(stop)}, len({self.expr(old)}))"
            case ir.Read() | ir.Apply(op="index"):
                old = e
                length = ""  # all of it
            case _:
                return
        if isinstance(old.type, types.Seq):
            text = self.atom(self.expr(old))
            self.out.append(f"record_prefix({new}, {text}, {length or f'len({text})'})")

    def _write_update(
        self, s: ir.Assign, old: str, t: types.Type, path: tuple[ir.Expr | str, ...], new: str
    ) -> str:
        """Returns the text of the old value with the part at `path` replaced by `new`.

        A step of the path is the name of a record's field, or the expression for a key or index.
        """
        if not path:
            return new
        if isinstance(path[0], str):
            assert isinstance(t, types.Record)
            old = self.atom(old)
            i = t.index(path[0])
            inner = self._write_update(s, f"{old}.values[{i}]", t.fields[i][1], path[1:], new)
            return format_with_field(old, t, i, inner)
        key = self.atom(self.expr(path[0]))
        old = self.atom(old)
        if isinstance(t, types.MapOf):
            inner = self._write_update(s, f"{old}[{key}]", t.val, path[1:], new)
            return f"{old}.set({key}, {inner})"
        assert isinstance(t, types.Seq)
        raise_call = f"raise_out_of_range({self.module.add_node(s)}, {key}, len({old}))"
        self.add_check(f"0 <= {key} < len({old})", raise_call)
        inner = self._write_update(s, f"{old}[{key}]", t.elem, path[1:], new)
        return f"(*{old}[:{key}], {inner}, *{old}[{key} + 1:])"

    # messages

    def _write_send(self, s: ir.Send) -> None:
        """Appends a message to SENT, and to the network if that is a variable."""
        message = self.instance.messages[s.message]
        fields = [self.expr(arg) for arg in s.args]
        if self.local:
            to = self.expr(s.to) if s.to is not None and message.to else "None"
            self.out.append(f"SENT.append(({message.name!r}, {format_tuple(fields)}, {to}))")
            return
        sender = [self.expr(s.sender)] if message.sender and s.sender else []
        if message.to and s.to is None:  # a broadcast
            to = self.name("to")
            fields = [*map(self.atom, fields), to, *map(self.atom, sender)]
            head = f"for {to} in {self.module.add_all_values(message.to)}:"
            self.add_block(head, self.capture(lambda: self._write_one_send(s, message, fields))[0])
            return
        if message.to and s.to:
            fields.append(self.expr(s.to))
        self._write_one_send(s, message, fields + sender)

    def _write_one_send(self, s: ir.Send, message: MessageType, fields: list[str]) -> None:
        record = self.temp(format_record(message.name, fields))
        self.out.append(f"SENT.append({record})")
        if self.log:
            return
        network = self.var(message.var)
        self.writes.add(message.var)
        # These are only for a fifo network, whose messages end with their receiver and their
        # sender.
        sender = f"{record}.values[-1]"
        receiver = f"{record}.values[-2]"
        match self.instance.network:
            case NetworkKind.SET:
                self.out.append(f"{network} = {network} | {{{record}}}")
            case NetworkKind.BAG:
                self.out.append(f"{network} = {network}.add({record})")
            case NetworkKind.FIFO | NetworkKind.TCP:
                queues = self.temp(f"{network}[{sender}]")
                extended = f"{queues}.set({receiver}, (*{queues}[{receiver}], {record}))"
                self.out.append(f"{network} = {network}.set({sender}, {extended})")
            case unknown:
                assert_never(unknown)

        node = self.module.add_node(capacity_node(s))
        raise_call = f"raise_misfit({node}, {network}, {ir.NETWORK_CAPACITY!r})"
        match self.instance.vars[message.var].type:
            case types.MapOf(_, types.MapOf(_, types.Seq(_, capacity))):
                self.add_check(f"len({network}[{sender}][{receiver}]) <= {capacity}", raise_call)
            case types.Set(_, capacity) | types.BagOf(_, capacity) if capacity is not None:
                self.add_check(f"len({network}) <= {capacity}", raise_call)


def write_action(
    module: GeneratedModule, name: str, action: Transition, local: bool, log: bool
) -> frozenset[str]:
    """Adds the function of an action, and returns the variables that it may write."""
    writer = StatementWriter(module, local, log)

    def bind(variables: Iterable[str]) -> list[str]:
        return [writer.env.setdefault(variable, writer.name(variable)) for variable in variables]

    params = bind(param for param, _ in action.params)
    fields = bind(action.receive.fields) if action.receive else []
    if action.receive and action.receive.sender:
        writer.env[action.receive.sender] = "SENDER"
    writer.write_block(action.body)

    prologue = []
    if params:
        prologue.append(f"{format_tuple(params)} = PARAMS")
    if fields:
        prologue.append(f"{format_tuple(fields)} = FIELDS")
    prologue += [f"{writer.vars[var]} = S[{var!r}]" for var in sorted(writer.reads)]
    prologue.append("SENT = []")
    updates = "".join(f", {var!r}: {writer.vars[var]}" for var in sorted(writer.writes))
    next_state = f"{{**S{updates}}}" if updates else "S"
    head = f"def {name}(S, PARAMS, FIELDS, SENDER, pick):  # {action.name}"
    result = f"{next_state}, SENT"
    if module.branch_bits is not None:
        prologue.append("BRANCHES = 0")
        result += ", BRANCHES"
    writer.finish(head, prologue, result)
    return frozenset(writer.writes)


def write_property(module: GeneratedModule, name: str, e: ir.Expr, log: bool) -> ExpressionWriter:
    """Adds the function of an expression over a state, the next state and a log."""
    writer = ExpressionWriter(module, log=log)
    result = writer.expr(e)
    queries = [f"{local} = {call}" for call, local in writer.log_queries.items()]
    writer.finish(f"def {name}(S, AFTER, LOG):", writer.load_state() + queries, result)
    return writer
