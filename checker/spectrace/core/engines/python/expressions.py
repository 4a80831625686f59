"""Translates the typed expressions of a spec to Python source (compiled.py runs the result).

`ExpressionWriter.expr` returns the text of a Python expression, and first writes any statements
that must run before it: loops, and the checks of partial operators. The text itself cannot raise an
error, so it can be placed anywhere. `log[i] + 1` becomes roughly

    if not (0 <= i < len(log)): apply_operator(N0, log, i)    # raises the EvaluationError

followed by the text `(log[i] + 1)`. Where an operand is evaluated only conditionally, its
statements are *captured* and put under an `if` or into the loop.

Invariant: values and errors are those of the reference interpreter. There, a quantifier fails if
its body fails for any element. So a loop may end early only if the counter `checks`, of the places
that can raise an error, has not grown while its body was written.

The IR has no `and`, `or` or `implies`: they are `If` nodes. An atom is a text that is a name or a
number, and so can be used twice (lines.py). operators.py writes the plain operators, loops.py the
domains of loops, and hoisting.py moves invariant expressions out of them.

The base class (lines.py) collects the statements in `out`. Its `temp` assigns a text to a new local
and returns the name, `checked_temp` also counts it in `checks`, and `env` maps the IR's bound names
to their Python texts. The `add_` methods of `module` make an object a global of the generated code.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.python.hoisting import LoopNest, is_costly
from spectrace.core.engines.python.lines import FunctionWriter, format_tuple, indent
from spectrace.core.engines.python.loops import DomainWriter, check_size, to_half_open
from spectrace.core.engines.python.message_fields import find_source_fields
from spectrace.core.engines.python.module import DomainTooLarge, GeneratedModule, NotLocal
from spectrace.core.engines.python.operators import OperatorWriter, format_record, format_type_test
from spectrace.core.engines.python.recursion import CompiledFunction
from spectrace.core.spec.semantics.functions import LazyFunction
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import can_fail
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.subtyping import is_subtype
from spectrace.core.spec.typed.traversal import LEAVES, free_names


@dataclass
class _Comprehension:
    """The parts of `value for element in iterable if test`, with the lines that each one needs."""

    element: str
    iterable: str
    test_lines: list[str]
    test: str
    value_lines: list[str]
    value: str

    @property
    def is_inline(self) -> bool:
        """Can it be a Python comprehension?"""
        return not self.test_lines and not self.value_lines

    def format_clauses(self) -> str:
        clause = f"for {self.element} in {self.iterable}"
        return clause if self.test == "True" else f"{clause} if {self.test}"

    def write_loop(self, code: FunctionWriter, collect: str) -> None:
        """Writes a `for` statement that runs the statement `collect` for each value."""
        body = [*self.test_lines, f"if {self.test}:", *indent([*self.value_lines, collect])]
        code.add_block(f"for {self.element} in {self.iterable}:", body)


class ExpressionWriter(FunctionWriter):
    """Writes a function that evaluates expressions.

    local: write the code of one process. A variable then holds the value of this process alone, not
        a map over all processes.
    log: the network is not a variable but a separate log, which only properties read.
    """

    def __init__(self, module: GeneratedModule, local: bool = False, log: bool = False) -> None:
        super().__init__(module)
        self.local = local
        self.log = log
        self.queried_messages: set[str] = set()  # those in `sent` expressions
        self._callees: list[str] = []  # in a recursive definition, the names of the definitions
        self._operators = OperatorWriter(self)
        self._nest = LoopNest(self)
        self.domains = DomainWriter(self, self._nest, self.expr)

    def expr(self, e: ir.Expr) -> str:
        """Returns the text of an expression, and writes the lines that must run before it."""
        # `level` is the outermost open loop on whose element the expression does not depend.
        # Hoisting computes it only once for each run of that loop.
        if self._nest.loops and type(e) not in LEAVES and is_costly(e):
            level = self._nest.find_level(e)
            if level is not None:
                return self._nest.hoist("value", e, level, lambda: self._write_in_place(e))
        return self._write_in_place(e)

    def _write_in_place(self, e: ir.Expr) -> str:
        match e:
            case ir.Apply():
                return self._write_apply(e)
            case ir.Local():
                return self.env[e.name]
            case ir.Const(value=LazyFunction() as function):
                return self._write_recursive(function)
            case ir.Const():
                return self._operators.constant(e.value, e.type)
            case ir.Read():
                variables = self.instance.vars
                if self.local and (e.var not in variables or variables[e.var].keyed):
                    raise NotLocal(e, f"`{e.var}` of other processes")
                return self.var(e.var, e.primed)
            case ir.If():
                return self._write_if(e)
            case ir.Quant():
                return self._write_quantifier(e)
            case ir.SetOf():
                return self._write_set(e)
            case ir.Mapping():
                return self._write_map(e)
            case ir.Fold():
                return self._write_fold(e)
            case ir.Reduce():
                return self._write_reduce(e)
            case ir.Recursion():
                return self._write_function(e)
            case ir.Recur():
                stack = f"calls_{self.env[e.function.name]}"
                return self.checked_temp(f"{stack}.call({self.expr(e.value)})")
            case ir.Let():
                value = self.atom(self.expr(e.value))
                loops = self._nest.find_dependencies(e.value)
                return self._nest.bind(e.name, value, loops, lambda: self.expr(e.body))
            case ir.Fit():
                return self._write_conversion(e)
            case ir.Sent():
                return self._write_sent(e)
        raise AssertionError(f"not an instance-level expression: {e}")

    def _write_if(self, e: ir.If) -> str:
        cond = self.expr(e.cond)
        then_lines, then = self.capture(lambda: self.expr(e.then))
        else_lines, orelse = self.capture(lambda: self.expr(e.orelse))
        if then_lines or else_lines:
            result = self.name("r")
            then_lines.append(f"{result} = {then}")
            else_lines.append(f"{result} = {orelse}")
            self.add_branches(cond, then_lines, else_lines)
            return result
        if orelse == "False":
            return f"({cond} and {then})"
        if then == "True":
            return f"({cond} or {orelse})"
        return f"({then} if {cond} else {orelse})"

    def _write_conversion(self, e: ir.Fit) -> str:
        """Writes the conversion of a value to a type, with a check if the value may not fit."""
        module = self.module
        value = self.expr(e.value)
        if isinstance(e.type, types.BagOf):  # the empty set is also the empty bag
            return self.checked_temp(
                f"fit({module.add_node(e)}, {value}, {module.add_type(e.type)})"
            )
        if is_subtype(e.value.type, e.type):
            return value
        value = self.atom(value)
        fits = format_type_test(value, e.value.type, e.type, module)
        self.add_check(fits, f"raise_misfit({module.add_node(e)}, {value}, {e.what!r})")
        return value

    # recursive definitions

    def _write_function(self, e: ir.Recursion) -> str:
        """Writes a recursive function as a local one, and its outermost call."""
        argument = self.expr(e.value)
        name = self.name(e.name)
        loops = self._nest.loops
        self._nest.loops = []  # nothing can be hoisted out of a function
        lines, result = self.capture(
            lambda: self._nest.bind(e.name, name, frozenset(), lambda: self.expr(e.body))
        )
        self._nest.loops = loops
        self.add_block(f"def body_{name}({name}):", [*lines, f"return {result}"])
        self.out.append(f"calls_{name} = CallStack({self.module.add_node(e)}, body_{name})")
        return self.checked_temp(f"calls_{name}.run({argument})")

    def _write_recursive(self, function: LazyFunction) -> str:
        """Compiles a recursive definition (recursion.py), and returns its global name.

        If a body enumerates a huge type, that name stands for the interpreter's function instead.
        """
        module = self.module
        body_names: dict[str, str] = {}
        compiled = CompiledFunction(function, body_names, module.namespace)
        name = module.add_global(compiled, "K", ("recursive", function))
        if module.namespace[name] is not compiled:  # it was compiled earlier
            return name
        try:
            for i, (definition, (params, body)) in enumerate(function.bodies.items()):
                body_names[definition] = f"{name}_body{i}"
                writer = ExpressionWriter(module)
                writer._write_body(body_names[definition], list(function.bodies), params, body)
        except DomainTooLarge:
            module.namespace[name] = function
        return name

    def _write_body(
        self, name: str, callees: list[str], params: tuple[str, ...], body: ir.Expr
    ) -> None:
        """Writes the function for a body, with the signature that `CompiledFunction` expects."""
        self._callees = callees
        self.env = {variable: self.name(variable) for variable in (*callees, *params)}
        result = self.expr(body)
        signature = ", ".join(["S", "KNOWN", *(self.env[param] for param in params)])
        prologue = [f"{self.env[callee]} = KNOWN[{callee!r}]" for callee in callees]
        self.finish(f"def {name}({signature}):", prologue + self.load_state(), result)

    def _is_recursive(self, e: ir.Expr) -> bool:
        if isinstance(e, ir.Local):
            return e.name in self._callees
        return isinstance(e, ir.Const) and isinstance(e.value, LazyFunction)

    # loops

    def _write_quantifier(self, e: ir.Quant) -> str:
        is_forall = e.kind == "forall"
        # `where` is a condition without which an element cannot decide the result. Its conjuncts
        # may narrow the loop (loops.py), and over a log so may `sources` (message_fields.py).
        if not is_forall:
            if self.local and (count := self.domains.try_count(e.name, e.domain, e.body)):
                return f"({count} > 0)"
            where = e.body
        elif isinstance(e.body, ir.If) and e.body.orelse == TRUE:  # an implication
            where = e.body.cond
        else:
            where = TRUE
        # `sources` says in which fields of sent messages an element must occur to matter. The
        # `True` below is `allow_repeats`, as a quantifier may visit an element twice.
        sources = find_source_fields(e.name, e.body, not is_forall) if self.log else None
        iterable = self.domains.write_relevant(e.name, e.domain, where, True, sources)
        element = self.name(e.name)
        checks = self.checks
        lines, body = self._nest.capture_body(e.name, element, lambda: self.expr(e.body))
        result = self.temp(str(is_forall))
        decide = [f"{result} = {not is_forall}"]
        if self.checks == checks:  # a body that may be undefined is evaluated for every element
            decide.append("break")
        test = f"if not {body}:" if is_forall else f"if {body}:"
        self.add_block(f"for {element} in {iterable}:", [*lines, test, *indent(decide)])
        return result

    def _prepare_loop(
        self, name: str, domain: ir.Expr, where: ir.Expr, body: ir.Expr, allow_repeats: bool = True
    ) -> _Comprehension:
        """Writes what precedes a loop, and returns the loop's parts without writing them.

        allow_repeats: an element may be visited twice, which is harmless for a set, but not for a
        sum.
        """

        def write_body() -> tuple[str, tuple[list[str], str]]:
            return self.expr(where), self.capture(lambda: self.expr(body))

        iterable = self.domains.write_relevant(name, domain, where, allow_repeats, None)
        element = self.name(name)
        test_lines, (test, (value_lines, value)) = self._nest.capture_body(
            name, element, write_body
        )
        return _Comprehension(element, iterable, test_lines, test, value_lines, value)

    def _write_set(self, e: ir.SetOf) -> str:
        loop = self._prepare_loop(e.name, e.domain, e.where, e.body)
        if not loop.is_inline:
            result = self.temp("set()")
            loop.write_loop(self, f"{result}.add({loop.value})")
            return f"frozenset({result})"
        if loop.iterable == "()":
            return "frozenset(())"
        return f"frozenset({{{loop.value} {loop.format_clauses()}}})"

    def _write_map(self, e: ir.Mapping) -> str:
        assert isinstance(e.type, types.MapOf)
        # A map with too many keys to list is stored as a default value with exceptions.
        if types.is_sparse(e.type) and e.name not in free_names(e.body):
            return f"Sparse({self.expr(e.body)})"
        keys = ir.Apply(types.Set(e.type.key), "all", (), e.type.key)
        loop = self._prepare_loop(e.name, keys, TRUE, e.body)
        if loop.is_inline:
            return f"Map({{{loop.element}: {loop.value} {loop.format_clauses()}}})"
        result = self.temp("{}")
        loop.write_loop(self, f"{result}[{loop.element}] = {loop.value}")
        return f"Map({result})"

    def _write_fold(self, e: ir.Fold) -> str:
        loop = self._prepare_loop(e.name, e.domain, e.where, e.body, allow_repeats=False)
        if e.kind in ("union", "concat"):
            return self._write_flattening(e, loop)
        if e.kind == "sum":
            if loop.is_inline:
                return f"sum([{loop.value} {loop.format_clauses()}])"
            total = self.temp("0")
            loop.write_loop(self, f"{total} += {loop.value}")
            return total
        values = self.temp("[]")
        loop.write_loop(self, f"{values}.append({loop.value})")
        if e.kind == "sort":
            return self.checked_temp(f"sort_by_keys({self.module.add_node(e)}, {values})")
        general = f"find_extreme({self.module.add_node(e)}, {values})"
        # This is a minimum or maximum. Python's own will do for numbers, unless there are none.
        if not isinstance(e.type, types.Int):
            return self.checked_temp(general)
        self.checks += 1
        self.out.append(f"{values} = {e.kind}({values}) if {values} else {general}")
        return values

    def _write_reduce(self, e: ir.Reduce) -> str:
        result = self.temp(self.expr(e.value))
        numbers, _ = self.domains.write_all(to_half_open(e.domain))
        pair = self.name(e.name)
        index = self.name("i")
        lines, value = self._nest.capture_body(e.name, pair, lambda: self.expr(e.body))
        tests = [f"if {result}[{i}]: break" for i in e.exits]
        body = [*tests, f"{pair} = {result}, {index}", *lines, f"{result} = {value}"]
        self.add_block(f"for {index} in sorted({numbers}):", body)
        return result

    def _write_flattening(self, e: ir.Fold, loop: _Comprehension) -> str:
        """A fold that unites sets or concatenates sequences."""
        constructor = "frozenset" if e.kind == "union" else "tuple"
        if e.kind == "concat" and not loop.iterable.startswith("range("):
            loop.iterable = f"sorted({loop.iterable})"
        if not loop.is_inline:
            items = self.temp("[]")
            loop.write_loop(self, f"{items} += {loop.value}")
            return f"{constructor}({items})"
        # If each value is a sequence of one item, that item is collected directly.
        if isinstance(e.body, ir.Apply) and e.body.op == "seq" and len(e.body.args) == 1:
            item = loop.value[1:-2]  # without the "(" and ",)" of its tuple
            return f"{constructor}([{item} {loop.format_clauses()}])"
        return f"{constructor}([item {loop.format_clauses()} for item in {loop.value}])"

    # operators that need more than the texts of their arguments

    def _write_apply(self, e: ir.Apply) -> str:
        match e:
            # A `keyed` variable has an entry for each process, and local code has only its own.
            case ir.Apply(op="index", args=(ir.Read(var=var), ir.Local(name="self"))) if (
                self.local and self.instance.vars[var].keyed
            ):
                return self.var(var)
            case ir.Apply(op="index", args=(function, args)) if self._is_recursive(function):
                return self.checked_temp(f"{self.expr(function)}[{self.expr(args)}]")
            case ir.Apply(op="index", args=(sequence, ir.Local(name=index))):
                # `indexed` maps the variable of a loop over the indices of a sequence to that
                # sequence, as IR and as an atom.
                indexed = self.domains.indexed.get(index)
                if indexed and indexed[0] == sequence:  # the index is known to be in range
                    return f"{indexed[1]}[{self.env[index]}]"
            case ir.Apply(op="member" | "in_set"):
                return self._write_membership(e)
            # `len({x for x in s if p})` is counted without building the set.
            case ir.Apply(op="len", args=(ir.SetOf(body=ir.Local(name=name)) as s,)) if (
                name == s.name
            ):
                over_indices = isinstance(s.domain, ir.Apply) and s.domain.op == "indices"
                if (
                    self.local
                    and over_indices
                    and (text := self.domains.try_count(name, s.domain, s.where))
                ):
                    return text
                one = ir.Const(types.Int(1, 1), 1)
                count = ir.Fold(e.type, "sum", name, s.domain, s.where, one, span=e.span)
                return self._write_fold(count)
            case ir.Apply(op="all", attr=t):
                check_size(e, t)
                return self.module.add_global(frozenset(types.values(t)), "K", ("set", t))
        return self._operators.apply(e, [self.expr(arg) for arg in e.args])

    def _write_membership(self, e: ir.Apply) -> str:
        """Writes `element in collection`, if possible without building the collection."""
        element = e.args[0]
        collection = to_half_open(e.args[1])
        match collection:
            case ir.Apply(op="all", attr=t):
                return format_type_test(self.atom(self.expr(element)), element.type, t, self.module)
            case ir.Apply(op="range", args=(start, stop)):
                text = self.atom(self.expr(element))
                return f"({self.expr(start)} <= {text} < {self.expr(stop)})"
            case ir.Apply(op="indices", args=(sequence,)):
                text = self.atom(self.expr(element))
                return f"(0 <= {text} < len({self.expr(sequence)}))"
            case ir.SetOf() if can_fail(element):
                pass  # a loop over an empty domain would not evaluate the element
            # A set that no loop can share would be built for one test, so it becomes an `exists`.
            case ir.SetOf() if self._nest.find_level(collection) is None:
                matches: ir.Expr = ir.Apply(e.type, "eq", (collection.body, element))
                if collection.where != TRUE:
                    matches = ir.If(e.type, collection.where, matches, FALSE)
                exists = ir.Quant(e.type, "exists", collection.name, collection.domain, matches)
                return self._write_quantifier(exists)
        return f"({self.expr(element)} in {self.expr(collection)})"

    def _write_sent(self, e: ir.Sent) -> str:
        """Writes `sent M(...)`: a lookup in the log of messages, or a search in the network.

        A message has its arguments, then its receiver and its sender if it has these. A fifo
        network is a queue for each sender and receiver.
        """
        message = self.instance.messages[e.message]
        self.queried_messages.add(e.message)
        pattern = list(e.args)  # None matches anything
        if message.to:
            pattern.append(e.to)
        if message.sender:
            pattern.append(e.sender)
        fields = {i: self.atom(self.expr(x)) for i, x in enumerate(pattern) if x is not None}
        # `seen` gives the values that the sent messages have at the positions that are not
        # wildcards.
        if self.log:
            log = "LOG.after" if e.primed else "LOG"
            seen = self.query_log(f"{log}.seen({message.name!r}, {tuple(fields)!r})")
            return f"({format_tuple(list(fields.values()))} in {seen})"

        network = self.var(message.var, e.primed)
        if self.instance.has_channels:
            clauses = f"for row in {network}.values() for q in row.values() for m in q"
        elif len(fields) == len(pattern):
            return f"({format_record(message.name, list(fields.values()))} in {network})"
        else:
            clauses = f"for m in {network}"
        tests = [f"m.name == {message.name!r}"]
        tests += [f"m.values[{i}] == {text}" for i, text in fields.items()]
        return f"any([{' and '.join(tests)} {clauses}])"
