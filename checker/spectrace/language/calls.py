"""Type checking of calls: definitions, record constructors, built-ins, and `sent`.

A definition is typed at its first call (or by load.py if it is never called). Its reads are
checked at each call, in the scope of the caller.
"""

from __future__ import annotations

from spectrace.base.source import Span
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators import CALLS
from spectrace.core.typed.subtyping import TypeMismatch, join
from spectrace.language import syntax as s
from spectrace.language.comprehensions import Comprehensions, as_set
from spectrace.language.names import Definition, Process, SentSite, Variable
from spectrace.language.resolve import BUILT_IN, RESERVED
from spectrace.language.scope import Scope, element, retype
from spectrace.language.wording import a_kind, describe, no_method

FOLDS = ("sum", "min", "max")
SET_FUNCTIONS = ("only", "union", "intersection")  # `f(e for x in S)` is `f({e for x in S})`
PYTHON_HINTS = {
    **dict.fromkeys(
        ["set", "frozenset"],
        "`{}` is the empty set, and `elems(q)` the set of the elements of a sequence",
    ),
    **dict.fromkeys(
        ["list", "tuple"],
        "`sorted(S)` makes a sequence of a set; `reversed`, `zip` and `enumerate` give sequences",
    ),
    **dict.fromkeys(["map", "filter"], "`[f(x) for x in q if c]` maps and filters a sequence"),
    "dict": "a map is `{k: v for k in K}`",
    "all": "`forall x in S. c`",
    "any": "`exists x in S. c`",
}


def cycle_of(d: Definition) -> list[Definition]:
    """The definitions that are mutually recursive with `d`."""
    cycle = list(d.cycle)
    for x in cycle:  # a worklist: it grows during the loop
        cycle += [y for y in x.cycle if y not in cycle]
    return cycle


class Calls(Comprehensions):
    """Rules foreverything with arguments."""

    def call(self, e: s.Call) -> ir.Expr:
        name = e.name.name
        if name in self.scope.locals:
            return self._not_callable(e, self.scope.locals[name].what)
        if e.generators and name not in (*FOLDS, *SET_FUNCTIONS):
            body = self.text(e.args[0])
            g = e.generators[0]
            over = f"{g.names[0].name} in {self.text(g.domain)}"
            hint = {
                "any": f"`exists {over}. {body}`",
                "all": f"`forall {over}. {body}`",
                "sorted": f"`sorted({{{body} for …}})`",
                "list": f"a sequence is `[{body} for …]`",
                "tuple": f"a sequence is `[{body} for …]`",
            }.get(name, f"a set is `{{{body} for …}}`")
            expected = "`sum`, `min`, `max`, `only`, `union` or `intersection` before it"
            self.report.error("E302", f"`{name}` does not take a generator", e.span, expected, hint)
            return self.placeholder(e.span)
        own = self.scope.process
        if own and name in own.defs:
            return self.call_definition(own.defs[name], e.args, e)
        if name in self.names.defs:
            self.names.use(name, e.name.span)
            return self.call_definition(self.names.defs[name], e.args, e)
        if name in RESERVED or (name in CALLS and not self.names.declares(name)):
            return self.builtin(e)
        if name == "enabled" and not self.names.declares(name):
            if not self.arity(e, name, ["A(x)"], e.args):
                return self.placeholder(e.span)
            return self.enabled(e, e.args[0])
        if name in self.names.symbols and self.names.symbols[name].kind == "record":
            return self.record(e)
        return self._call_out_of_scope(e)

    def _call_out_of_scope(self, e: s.Call) -> ir.Expr:
        name = e.name.name
        in_processes = [p.defs[name] for p in self.names.processes.values() if name in p.defs]
        if in_processes and self.scope.process is None:
            if len(in_processes) > 1:
                self.report.error(
                    "E205",
                    f"`{name}` is a definition of "
                    f"{' and '.join(d.process.name for d in in_processes if d.process)}",
                    e.name.span,
                    "a name that is used once",
                )
                return self._failed_call(e)
            return self.call_definition(in_processes[0], e.args, e)
        if name in self.names.messages:
            self._message_as_value(name, e.name.span)
            return self._failed_call(e)
        if "." in name and not self.names.imports(name):
            self.report.error(
                "E103",
                "collections have no methods",
                e.name.span,
                None,
                no_method(name.rpartition(".")[2]),
            )
            return self._failed_call(e)
        if name in self.names.symbols:
            return self._not_callable(e, a_kind(self.names.symbols[name].kind))
        if (
            in_processes
            or self.names.process_vars(name)
            or (self.scope.process is not None and name in self.scope.process.vars)
        ):
            return self._not_callable(
                e, "a definition of another process" if in_processes else "a variable"
            )
        if self.scope.process and name in self.scope.process.procedures:
            return self._not_callable(e, "a definition with a block")
        candidates = [
            *self.names.defs,
            *(self.scope.process.defs if self.scope.process else ()),
            *BUILT_IN,
            *(n for n, t in self.names.types.items() if isinstance(t, types.Record)),
        ]
        if name == "isinstance" and len(e.args) == 2:
            hint = f"`{self.text(e.args[0])} in {self.text(e.args[1])}` asks which record it is"
            self.report.error(
                "E203",
                "unknown definition `isinstance`",
                e.name.span,
                "`x in T` for a type T",
                hint,
            )
            return self._failed_call(e)
        if name.startswith(("WF_", "SF_")):
            self.report.error(
                "E203",
                "fairness is not written as a formula",
                e.name.span,
                None,
                "`fair action A`, or `strongly fair action A`",
            )
            return self.placeholder(e.span)
        if name in PYTHON_HINTS:
            self.report.error(
                "E203", f"unknown definition `{name}`", e.name.span, None, PYTHON_HINTS[name]
            )
            return self._failed_call(e)
        self.report.unknown(
            "E203", "definition", e.name, candidates, "a definition, a record, or a built-in"
        )
        return self._failed_call(e)

    def _not_callable(self, e: s.Call, what: str) -> ir.Expr:
        name = e.name.name
        variable = self._variable_of(e.name.name)
        hint = None
        if what == "a definition with a block":
            hint = "a line of its own, `f(…)`, runs its statements; a value is `def f(…) = …`"
            self.report.error(
                "E210", f"`{name}` is {what} and has no value", e.name.span, "a value", hint
            )
            return self._failed_call(e)
        if variable:
            variable.read = True
            if len(e.args) == 1 and isinstance(
                variable.type if variable.process is not self.scope.process else variable.cell,
                types.MapOf | types.Seq,
            ):
                hint = f"an index goes in `[…]`: `{name}[{self.text(e.args[0])}]`"
        expected = "a definition, a record, or a built-in"
        self.report.error(
            "E210", f"`{name}` is {what} and cannot be called", e.name.span, expected, hint
        )
        return self._failed_call(e)

    def _variable_of(self, name: str) -> Variable | None:
        """The variable of this name, for the error when a variable is called like a function."""
        own = self.scope.process.vars.get(name) if self.scope.process else None
        return own or self.names.vars.get(name) or next(iter(self.names.process_vars(name)), None)

    def _failed_call(self, e: s.Call) -> ir.Expr:
        """Checks the arguments of a call that already has an error, and returns a placeholder."""
        if not e.generators:
            for a in e.args:
                self.expr(a)
        return self.placeholder(e.span)

    # ── definitions ──

    def call_definition(self, d: Definition, args: list[s.Expr], e: s.Expr) -> ir.Expr:
        d.used = True
        self.names.uses.refer(
            e.name.span if isinstance(e, s.Call | s.Member) else e.place, d.decl.name.span
        )
        self.define(d)
        inside = self.scope.process is d.process
        params = list(d.params)
        # outside, the process is the first argument
        if d.process and d.process.ident is not None and not inside:
            params.insert(0, (s.Ident(e.span, "self"), d.process.ident))
        if not self.arity(e, d.name, [f"{n.name}: {describe(t)}" for n, t in params], args):
            return self.placeholder(e.span)
        typed_args = [
            self.expr_as(a, t, f"the argument `{n.name}` of `{d.name}`")
            for a, (n, t) in zip(args, params, strict=True)
        ]
        if d.process and d.process.ident is not None:
            if inside and d.footprint.uses_self:
                typed_args.insert(0, ir.Local(d.process.ident, "self", span=e.span))
            elif not inside and not d.footprint.uses_self:
                del typed_args[0]
        self.check_reads(d, e.span)
        return ir.Call(d.type, d.key, tuple(typed_args), span=e.span)

    def arity(self, e: s.Expr, name: str, params: list[str], args: list[s.Expr]) -> bool:
        """Are there as many arguments as parameters? An error if not."""
        keyword = next((a for a in args if isinstance(a, s.Keyword)), None)
        if keyword:
            self.report.error(
                "E209",
                f"`{name}` takes its arguments by position",
                keyword.span,
                f"`{self.text(keyword.value)}`",
            )
            return False
        if len(params) == len(args):
            return True
        if isinstance(e, s.Name):
            self.report.error(
                "E210", f"`{name}` needs arguments", e.span, f"`{name}({', '.join(params)})`"
            )
            return False
        for a in args:
            # `_` is checked only once the number of arguments is right
            if not (isinstance(a, s.Name) and a.name == "_"):
                self.expr(a)
        count = f"{len(params)} argument{'s' * (len(params) != 1)}"
        self.report.error(
            "E209",
            f"`{name}` takes {count}, not {len(args)}",
            e.span,
            f"`{name}({', '.join(params)})`",
        )
        return False

    def check_reads(self, d: Definition, at: Span) -> None:
        """Checks that the calling scope may read everything that the definition reads."""
        self.scope.footprint.add(d.footprint, at)
        variables = self.names.by_key
        # if so, only its reads of ghosts remain to be checked
        own = d.process is not None and d.process is self.scope.process
        for key in d.footprint.reads:
            v = variables[key]
            if (v.ghost or not own) and not (
                self.may_read(v, at, via=d.name) and (own or self._check_own_cell(v, at, d))
            ):
                return
        if d.footprint.sent and not own and (self.scope.where == "constant" or self.scope.process):
            self.report_not_local(at, f"`{d.name}` reads `sent`, which")
        if d.footprint.byzantine:
            self.check_byzantine_use(at, f"`{d.name}`")
        if d.footprint.enabled:
            self._check_enabled_use(at)

    def _check_own_cell(self, v: Variable, at: Span, d: Definition) -> bool:
        """False, with an error, if a process calls a global definition that reads `v` of every
        identity of that process.
        """
        p = self.scope.process
        if p is None or v.process is not p or not v.keyed or v.ghost:
            return True
        self.report.error(
            "E401",
            f"`{d.name}` reads `{v.name}` of every {p.name}, and each {p.name} sees only its own",
            at,
            f"variables of {p.name}, parameters, and the message's fields",
            f"a `def` inside the process reads the `{v.name}` of `self`",
        )
        return False

    def define(self, d: Definition) -> None:
        """Types the body of a definition, once."""
        if d.state == "busy":
            self._record_recursion(d)
        if d.state != "new":
            return
        d.state = "busy"
        self.names.busy.append(d)
        ident = d.process.ident if d.process else None
        inner = type(self)(
            self.names, self.types, Scope("def", d.process, self_type=ident, footprint=d.footprint)
        )
        locals_ = [inner.declare(n, t, "the parameter") for n, t in d.params]
        if d.result:
            d.body = inner.expr_as(d.decl.body, d.result, f"the result of `{d.name}`")
        else:
            d.body = inner.expr(d.decl.body)
        own = [("self", ident)] if ident is not None and d.footprint.uses_self else []
        self.names.busy.pop()
        d.locals = (*own, *((n.name, n.type) for n in locals_))
        d.state = "done"
        for other in cycle_of(d):  # mutually recursive definitions share one footprint
            other.footprint.add(d.footprint, other.decl.name.span)

    def _record_recursion(self, d: Definition) -> None:
        """Records a recursive call.

        A recursive definition needs parameters and a declared result type.
        """
        cycle = self.names.busy[self.names.busy.index(d) :]
        others = [f"`{x.name}`" for x in cycle[1:]]
        through = f", through {', '.join(others)}" if others else ""
        what = f"the definition `{d.name}` calls itself{through}"
        if not d.params:
            hint = (
                "the recursion must terminate, as in `def f(n: 0..9): "
                "int = 0 if n == 0 else n + f(n - 1)`"
            )
            self.report.error(
                "E212",
                f"{what}, always with the same result",
                d.decl.name.span,
                "a definition with parameters",
                hint,
            )
        elif d.result is None:
            params = ", ".join(f"{n.name}: {describe(t)}" for n, t in d.params)
            expected = f"the type of its result: `def {d.name}({params}): T = …`"
            self.report.error("E212", what, d.decl.name.span, expected)
        d.cycle += cycle
        for x in cycle:
            x.footprint.uses_self = x.footprint.uses_self or (
                x.process is not None and x.process.ident is not None
            )

    # ── records ──

    def record(self, e: s.Call, t: types.Type | None = None) -> ir.Expr:
        """R(a, b) or R(f = a, g = b)"""
        self.names.use(e.name.name, e.name.span)
        t = t or self.names.types.get(e.name.name)
        if not isinstance(t, types.Record):
            return self._failed_call(e)
        args = (
            self._order_keyword_args(e, t)
            if any(isinstance(a, s.Keyword) for a in e.args)
            else e.args
        )
        if args is None or not self.arity(
            e, t.name, [f"{n}: {describe(f)}" for n, f in t.fields], args
        ):
            return self.placeholder(e.span)
        values = [
            self.expr_as(a, f, f"the field `{n}` of `{t.name}`")
            for a, (n, f) in zip(args, t.fields, strict=True)
        ]
        return ir.Apply(t, "record", tuple(values), t, span=e.span)

    def _order_keyword_args(self, e: s.Call, t: types.Record) -> list[s.Expr] | None:
        given = {a.name.name: a.value for a in e.args if isinstance(a, s.Keyword)}
        for a in e.args:
            if isinstance(a, s.Keyword) and a.name.name not in dict(t.fields):
                self.no_field(t, a.name, t.name)
                return None
            if isinstance(a, s.Keyword):
                self.names.uses.refer_to_field(a.name.span, t, a.name.name)
        missing = [n for n, _ in t.fields if n not in given]
        if missing or len(given) != len(e.args):
            self.report.error(
                "E209",
                f"`{t.name}` needs each field once, by name",
                e.span,
                ", ".join(f"`{n} = …`" for n, _ in t.fields),
            )
            return None
        return [given[n] for n, _ in t.fields]

    # ── built-ins ──

    def builtin(self, e: s.Call) -> ir.Expr:
        name = e.name.name
        if e.generators:
            return self._fold(e)
        if name == "sum":
            if not self.arity(e, name, ["numbers"], e.args):
                return self.placeholder(e.span)
            return self.sum_of(e.args[0], e.span)
        if name == "range" and len(e.args) == 1:
            e = s.Call(e.span, e.name, [s.Number(e.name.span, 0), *e.args])
        if name == "byzantine":
            return self._byzantine(e)
        operator = next((r for r in CALLS[name] if len(r.params) == len(e.args)), CALLS[name][0])
        if not self.arity(e, name, operator.params, e.args):
            return self.placeholder(e.span)
        if name == "len" and isinstance(e.args[0], s.Name) and self._is_sort(e.args[0].name):
            self.names.use(e.args[0].name, e.args[0].place)
            return ir.Size(types.INT, e.args[0].name, span=e.span)
        args = list(map(self.expr, e.args))
        if name in FOLDS and len(args) == 1:
            args = [as_set(args[0])]
        return self.apply(operator.name, args, e, e.args, label=f"`{name}`")

    def _byzantine(self, e: s.Call) -> ir.Expr:
        """byzantine(P): the Byzantine processes of P. The protocol itself must not read this."""
        if not self.arity(e, "byzantine", ["P"], e.args):
            return self.placeholder(e.span)
        at = e.args[0]
        if not isinstance(at, s.Name) or at.name in self.scope.locals:
            self.report.error(
                "E208",
                f"`{self.text(at)}` is not a process",
                at.span,
                "`byzantine(P)` for a process P",
            )
            return self.placeholder(e.span)
        if at.name not in self.names.processes:
            self.report.unknown(
                "E208", "process", at, self.names.processes, "`byzantine(P)` for a process P"
            )
            return self.placeholder(e.span)
        self.names.use(at.name, at.place)
        self.scope.footprint.byzantine = self.scope.footprint.byzantine or e.span
        self.check_byzantine_use(e.span, f"`{self.text(e)}`")
        ident = self.names.processes[at.name].ident
        return ir.Byzantine(types.BOOL if ident is None else types.Set(ident), at.name, span=e.span)

    def check_byzantine_use(self, at: Span, what: str) -> None:
        """Only only properties and assignments to ghosts may read this who is Byzantine."""
        if self.scope.where == "constant":
            self.report_not_local(at, f"{what}: who is Byzantine")
        elif self.scope.where in ("action", "process") and not self.scope.ghosts:
            self.report.error(
                "E418",
                f"{what}: the protocol cannot know who is Byzantine",
                at,
                "what a process can know",
                "only properties and assignments to ghosts may read this",
            )

    # ── enabled ──

    def enabled(self, e: s.Expr, action: s.Expr) -> ir.Expr:
        """enabled A(x, _): can this action be taken, or such a message be received?"""
        self.scope.footprint.enabled = self.scope.footprint.enabled or e.span
        self._check_enabled_use(e.span)
        called = action.name if isinstance(action, s.Call) and not action.generators else None
        action_name = s.Ident(action.span, action.name) if isinstance(action, s.Name) else called
        matches = self._actions_named(action_name.name) if action_name else []
        if action_name is None or not matches:
            candidates = [
                *self.names.global_actions,
                *(self._name_of(x) for p in self.names.processes.values() for x in p.decl.members),
            ]
            expected = "the name of an action, or of a message that is handled"
            if action_name is None:
                self.report.error(
                    "E215", f"`{self.text(action)}` is not an action", action.span, expected
                )
            else:
                self.report.unknown(
                    "E215", "action", action_name, [n for n in candidates if n], expected
                )
            return self.placeholder(e.span)
        if len({p.name if p else "" for p, _ in matches}) > 1:
            several = " and ".join(dict.fromkeys(p.name for p, _ in matches if p))
            self.report.error(
                "E205",
                f"`{action_name.name}` belongs to {several}",
                action_name.span,
                "a name that is used once",
            )
            return self.placeholder(e.span)
        process, decl = matches[0]
        self.names.uses.refer(
            action_name.span, (decl.name if isinstance(decl, s.ActionDecl) else decl.message).span
        )
        params = [("self", process.ident)] if process and process.ident is not None else []
        # indices of the parameters that range over a quorum; a Model lists them last
        quorum_params: list[int] = []
        if isinstance(decl, s.ActionDecl):
            for f in decl.params or []:
                if isinstance(f.type, s.Named) and f.type.name in self.names.quorums:
                    quorum_params.append(len(params))
                    family = self.symbol(s.Name(f.type.span, f.type.name))
                    params.append((f.name.name, element(family.type)))
                else:
                    params.append((f.name.name, self.types.read(f.type)))
        else:
            params += self.names.messages[action_name.name].fields
        args: list[ir.Expr | None] = [None] * len(params)
        if isinstance(action, s.Call):
            if not self.arity(
                action, action_name.name, [f"{n}: {describe(t)}" for n, t in params], action.args
            ):
                return self.placeholder(e.span)
            args = [
                None if isinstance(a, s.Name) and a.name == "_" else self.expr_as(a, t, f"`{n}`")
                for a, (n, t) in zip(action.args, params, strict=True)
            ]
        args = [a for i, a in enumerate(args) if i not in quorum_params] + [
            args[i] for i in quorum_params
        ]
        return ir.Enabled(
            types.BOOL,
            action_name.name,
            process.name if process else None,
            tuple(args),
            span=e.span,
        )

    def _name_of(self, member: s.Decl) -> str:
        """The name of an action, or the message of a handler; otherwise empty."""
        if isinstance(member, s.ActionDecl):
            return member.name.name
        if isinstance(member, s.Handler):
            return member.message.name
        return ""

    def _actions_named(self, name: str) -> list[tuple[Process | None, s.ActionDecl | s.Handler]]:
        """The actions and handlers of this name, each with its process."""
        matches: list[tuple[Process | None, s.ActionDecl | s.Handler]] = []
        if name in self.names.global_actions:
            matches.append((None, self.names.global_actions[name]))
        for process in self.names.processes.values():
            for member in process.decl.members:
                if isinstance(member, s.ActionDecl | s.Handler) and self._name_of(member) == name:
                    matches.append((process, member))
        return matches

    def _check_enabled_use(self, at: Span) -> None:
        if self.scope.where not in ("property", "step") and (
            self.scope.where != "def" or self.scope.process
        ):
            hint = "repeat the condition in the action, or share it through a `def`"
            self.report.error(
                "E418",
                "`enabled` is only allowed in properties",
                at,
                "a condition on the state",
                hint,
            )

    def _is_sort(self, name: str) -> bool:
        return name not in self.scope.locals and isinstance(self.names.types.get(name), types.Sort)

    def _fold(self, e: s.Call) -> ir.Expr:
        kind = e.name.name
        assert e.generators is not None
        body = e.args[0]
        if kind in SET_FUNCTIONS:
            return self.apply(
                CALLS[kind][0].name,
                [self.set_of_all(e.generators, body, e.span)],
                e,
                [e],
                label=f"`{kind}`",
            )
        return self.fold_generators(kind, e.generators, body, e.span)

    # ── messages ──

    def sent(self, e: s.Sent) -> ir.Expr:
        self.scope.footprint.sent = self.scope.footprint.sent or e.span
        if self.scope.where in ("process", "constant") or (
            self.scope.where == "def" and self.scope.process
        ):
            self.report_not_local(e.span, "what was sent")
        m = self.names.messages.get(e.message.name)
        if m is None:
            self.report.unknown("E207", "message", e.message, self.names.messages, "a message")
            for a in e.args or []:
                self._pattern(a, None)
            return self.placeholder(e.span)
        self.names.uses.refer(e.message.span, m.decl.name.span)
        to, sender = (self.expr(x) if x is not None else None for x in (e.to, e.sender))
        m.sent_sites.append(
            SentSite(
                e.span,
                (to.type, to.span or e.span) if to else None,
                (sender.type, sender.span or e.span) if sender else None,
            )
        )
        args = e.args or []
        if e.args is None and m.fields:
            return ir.Sent(types.BOOL, m.name, (None,) * len(m.fields), to, sender, span=e.span)
        if len(args) != len(m.fields):
            self._report_field_count(
                e, m.name, [f"{n}: {describe(t)}" for n, t in m.fields], len(args)
            )
            return self.placeholder(e.span)
        patterns = tuple(self._pattern(a, (n, t)) for a, (n, t) in zip(args, m.fields, strict=True))
        return ir.Sent(types.BOOL, m.name, patterns, to, sender, span=e.span)

    def _report_field_count(self, e: s.Sent, name: str, fields: list[str], given: int) -> None:
        count = f"{len(fields)} field{'s' * (len(fields) != 1)}"
        self.report.error(
            "E209",
            f"`{name}` has {count}, not {given}",
            e.span,
            f"`{name}({', '.join(fields)})`; `_` matches anything" if fields else f"`sent {name}`",
        )

    def _pattern(self, a: s.Expr, field: tuple[str, types.Type] | None) -> ir.Expr | None:
        """Types an argument of `sent`; None for `_`, which matches anything.

        field: its name and type. The value is only compared, so it need not fit that type.
        """
        if isinstance(a, s.Name) and a.name == "_":
            return None
        value = self.expr(a)
        if field is not None:
            value = retype(value, field[1])
            try:
                join(value.type, field[1])
            except TypeMismatch:
                self.report.error(
                    "E303",
                    f"the field `{field[0]}` is of type `{describe(field[1])}`, "
                    f"but this is of type `{describe(value.type)}`",
                    a.span,
                    f"`{describe(field[1])}` or `_`",
                )
        return value

    def keyword(self, e: s.Keyword) -> ir.Expr:
        self.report.error(
            "E209",
            "a named argument",
            e.span,
            f"`{self.text(e.value)}`",
            "only the fields of a record can be named",
        )
        return self.placeholder(e.span)
