r"""Drafts a TLC configuration for a TLA+ module that has none, for `spectrace new Module.tla`.

TLA+ has no types, so everything is a guess from names and uses, which the user has to review:

- The behaviour is a temporal formula such as `Spec`, or else `Init` and `Next`.
- Each constant starts with a value that fits most of its uses. `N + 1` suggests `N = 3`, and
  `x \in Nodes` suggests `Nodes = {node1, node2, node3}`.
- A *trial* loads the module with these values, and evaluates its assumptions and a few states.
  While that shows a problem, one constant at a time gets another value. The change is kept if it
  makes more assumptions true, or lets more states be evaluated.
- Properties are definitions that the behaviour does not use, or that have names like `TypeOK`.
  Doubtful ones are written as comments.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import combinations, islice
from typing import NamedTuple

from spectrace.core.base.errors import Error, UsageError
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.tla.algorithms.resolving import ResolvedModule, walk_syntax
from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.config import parse_config
from spectrace.core.tla.language.load import LoadedSpec
from spectrace.core.tla.language.text import make_source
from spectrace.core.tla.semantics.context import EvaluatorOptions
from spectrace.core.tla.semantics.errors import AssertionFailed, EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.terms import Kind, Level
from spectrace.core.tla.semantics.values import FALSE, TRUE

MAX_TRIALS = 150
TRIAL_STATES = 30  # the most states that a trial expands
# The limit of work (base/meter.py) for each assumption, and for all states of a trial together.
TRIAL_UNITS = 200_000
# For each operator, the kind of value that it expects of each operand; "" is any kind.
OPERANDS = {
    **dict.fromkeys(["+", "-", "*", "%", "\\div", "..", "<", ">", "<=", ">="], ("number",) * 2),
    **dict.fromkeys(["\\subseteq", "\\cup", "\\cap", "\\", "\\X"], ("set",) * 2),
    **dict.fromkeys(["SUBSET", "UNION", "Cardinality", "IsFiniteSet", "Seq"], ("set",)),
    **dict.fromkeys(["\\in", "\\notin"], ("", "set")),
    **dict.fromkeys(["/\\", "\\/", "=>", "~"], ("boolean",) * 2),
}
# The same for the constructs of the syntax. 99 stands for any number of operands.
PARTS = {
    **dict.fromkeys([Kind.FUNCTION_SET, Kind.RECORD_SET, Kind.PRODUCT], ("set",) * 99),
    **dict.fromkeys([Kind.AND, Kind.OR], ("boolean",) * 99),
    Kind.IF: ("boolean",),
}
# What `x` is in `x \in S`, by the outermost name in S.
ELEMENTS = {"Nat": "number", "Int": "number", "..": "number", "BOOLEAN": "boolean", "SUBSET": "set"}
INVARIANT_NAME = re.compile("type|inv|safe|correct", re.I)
CONSTRAINT_NAME = re.compile(r"constr(aint)?\d*$", re.I)
INIT_NAME = re.compile(r"(^i|I)nit(ial)?(?![a-z])")
FAIRNESS = (Kind.WEAK_FAIRNESS, Kind.STRONG_FAIRNESS)


class Trial(NamedTuple):
    """How far a configuration gets: the numbers of true assumptions and of evaluated states.

    Trials are compared by these two numbers, as `trial[:2]`, and more is better. The default of -1
    is for a configuration that does not even load. `problem` says what went wrong, and is empty if
    nothing did.
    """

    assumptions: int = -1
    states: int = 0
    problem: str = ""


class ConfigDraft:
    """Drafts the configuration of one module; call `write`. Raises SpecErrors or UsageError."""

    def __init__(self, resolved: ResolvedModule) -> None:
        self._resolved = resolved
        self._root = root = resolved.require_root()
        units = (unit for module in resolved.loader.modules.values() for unit in module.units)
        theorems = {x.definition for x in units if isinstance(x, syntax.Statement)}
        # The definitions without parameters, which alone a configuration can name; no theorems.
        self._definitions = {
            name: symbol
            for name, symbol in root.symbols.items()
            if isinstance(syntax.original_of(symbol), syntax.Definition) and not symbol.arities
            if syntax.original_of(symbol) not in theorems
        }
        self._behaviour = self._choose_behaviour()
        # These lines, such as `INIT Init`, are the same in every trial and in the draft.
        self._fixed = [f"{keyword} {name}" for keyword, name in self._behaviour.items()]
        self._initial_values: dict[str, object] = {}
        # `_unused` has the state-level definitions that the behaviour does not use, and
        # `_candidates` those that may be invariants. `_explore` stores each candidate's value in
        # the first initial state in `_initial_values`, unless it cannot be evaluated.
        self._unused = self._list_unused(Level.STATE)
        self._candidates = [
            x for x in self._list_at(Level.STATE) if x in self._unused or INVARIANT_NAME.search(x)
        ]
        # Notes that become comments of the draft, but need no correction.
        self._remarks: list[str] = []

    # ── definitions ──

    def _list_reached(self, *names: str) -> list[object]:
        """Returns the syntax nodes of these definitions, and of all definitions that they use."""
        pending = [syntax.original_of(self._definitions[name]) for name in names]
        seen, nodes = set(pending), []
        while pending:
            for node in walk_syntax(pending.pop()):
                nodes.append(node)
                symbol = getattr(node, "symbol", None)
                if symbol and (symbol := syntax.original_of(symbol)) not in seen:
                    seen.add(symbol)
                    pending.append(symbol)
        return nodes

    def _has(self, name: str, *forms: Kind | str) -> bool:
        """Does a definition, or one that it uses, contain one of these constructs or operators?"""
        nodes = self._list_reached(name)
        return any(getattr(x, "kind", getattr(x, "name", None)) in forms for x in nodes)

    def _is_always(self, name: str) -> bool:
        body = getattr(syntax.original_of(self._definitions[name]), "body", None)
        return getattr(body, "name", None) == "[]"

    def _list_at(self, level: Level) -> list[str]:
        """Lists the definitions of one TLA+ level: constant, state, action or temporal."""
        return [n for n, x in self._definitions.items() if self._resolved.get_level(x) is level]

    def _list_unused(self, level: Level) -> list[str]:
        used = set(self._list_reached(*self._behaviour.values()))
        return [
            x for x in self._list_at(level) if syntax.original_of(self._definitions[x]) not in used
        ]

    def _choose_behaviour(self) -> dict[str, str]:
        """Returns the definitions of the behaviour by keyword: SPECIFICATION, or INIT and NEXT.

        A specification with a name like `Spec` is preferred, then `Init` and `Next`, and then any
        specification. Failing that, the result is empty for a module without variables.
        """

        def choose(names: list[str], usual: str) -> str | None:
            similar = [name for name in names if usual.lower() in name.lower()]
            return usual if usual in names else next(iter(similar), None)

        # A specification contains `[A]_v`. One that begins with `[]` has no initial predicate.
        specs = [
            name
            for name in self._list_at(Level.TEMPORAL)
            if self._has(name, Kind.STEP_OR_STUTTER) and not self._is_always(name)
        ]
        init = choose(self._list_at(Level.STATE), "Init")
        step = choose(self._list_at(Level.ACTION), "Next")
        if spec := choose(specs, "Spec") or (specs and not (init and step) and specs[0]):
            return {"SPECIFICATION": spec}
        if init and step:
            return {"INIT": init, "NEXT": step}
        if any(declaration.is_variable for declaration in self._root.declarations):
            text = f"{self._root.name} has no `Init` and `Next`, and no formula with `[][A]_vars`"
            raise UsageError(text, "define `Spec == Init /\\ [][Next]_vars`")
        return {}

    # ── constants ──

    def _count_uses(self) -> dict[str, Counter[str]]:
        """Counts how often each name is used as a number, as a set and as a Boolean.

        Uses are matched by name, since an INSTANCE mostly passes constants on under their own
        names.
        """
        uses: dict[str, Counter[str]] = defaultdict(Counter)
        for node in walk_syntax(*self._resolved.loader.modules.values()):
            pairs: Iterator[tuple[object, str]] = iter(())
            if isinstance(node, syntax.Binding):
                pairs = ((bound.domain, "set") for bound in node.bounds)
            elif isinstance(node, syntax.Construct):
                pairs = zip(node.operands, PARTS.get(node.kind, ()))
            elif isinstance(node, syntax.Reference):
                kinds = OPERANDS.get(node.name, ())
                if node.name == "\\in" and node.arguments:
                    kinds = (ELEMENTS.get(getattr(node.arguments[1], "name", ""), ""), "set")
                pairs = zip(node.arguments, kinds)
            for operand, kind in pairs:
                if kind and isinstance(operand, syntax.Reference):
                    uses[operand.name][kind] += 1
        return uses

    def _list_options(self) -> dict[str, list[str]]:
        """The values that each constant may get, the likeliest first."""
        uses = self._count_uses()
        names = [x.name for x in self._root.declarations if not (x.is_variable or x.arities)]
        kinds = {name: max(uses[name], key=uses[name].__getitem__, default="") for name in names}
        members = {
            name: [f"{name[0].lower() + name[1:].removesuffix('s')}{i}" for i in (1, 2, 3)]
            for name in names
        }
        sets = [members[name] for name in names if kinds[name] == "set"]
        # Sets of quorums, such as `{{n1, n2}, {n1, n3}, {n2, n3}}`.
        majorities = [_format_set(map(_format_set, combinations(own, 2))) for own in sets]
        options = {}
        for name in names:
            own = _format_set(members[name])
            others = [x for x in sets if x != members[name]]
            # The values by the kind of use; "" is for no telling use. `N = N` makes a model value,
            # and `others` offers an element or a subset of another set.
            by_kind = {
                "": [name, *(x[0] for x in others), '"text"', "{}"],
                "number": ["3", "2", "1", "0", "4", "10"],
                "set": [own, "{1, 2, 3}", *(_format_set(x[:1]) for x in others)],
                "boolean": ["FALSE", "TRUE"],
            }
            by_kind["set"] += [x for x in majorities if members[name][0] not in x]
            # The values of the constant's most frequent kind come first, and then all others.
            options[name] = [*by_kind.pop(kinds[name]), *(x for y in by_kind.values() for x in y)]
        return options | dict(self._list_overrides())

    def _list_overrides(self) -> Iterator[tuple[str, list[str]]]:
        r"""Yields finite replacements for definitions that cannot be evaluated.

        Examples are `Ballot == Nat` and `None == CHOOSE x : x \notin S`.
        """
        for name, symbol in self._definitions.items():
            match getattr(symbol, "body", None):
                case syntax.Reference(name="Nat" | "Int"):
                    yield name, ["{0, 1, 2}"]
                case syntax.Binding(kind=Kind.CHOOSE, bounds=[syntax.Bound(domain=None)]):
                    yield name, [name]

    def _try(self, values: Mapping[str, str]) -> Trial:
        """Runs a trial with these values, which are TLA+ text by the name of the constant."""
        text = "\n".join([*self._fixed, *(f"CONSTANT {x} = {y}" for x, y in values.items())])
        config = make_source(f"{self._root.name}.cfg", text)
        try:
            loaded = LoadedSpec(self._root, parse_config(config), self._resolved.loader)
        except Error as error:
            return Trial(problem=next((x.message for x in getattr(error, "diagnostics", ())), ""))
        evaluator = Evaluator(loaded.model, EvaluatorOptions(lambda _: None))
        # An assumption counts as false unless it evaluates to true within the limit of work.
        false = []
        for assumption in loaded.model.assumptions:
            false.append(assumption)
            with suppress(EvaluationError, WorkLimitExceeded), Meter(TRIAL_UNITS).running():
                false = false[:-1] if evaluator.holds(assumption.term) else false
        count = len(loaded.model.assumptions) - len(false)
        states, problem = self._explore(loaded, evaluator)
        if false:
            problem = f"the assumption at {false[0].location.place} is not true"
        return Trial(count, states, problem)

    def _explore(self, loaded: LoadedSpec, evaluator: Evaluator) -> tuple[int, str]:
        """Returns how many states can be evaluated, and why the next one cannot."""
        self._initial_values = {}
        if loaded.model.init is None:
            return 0, ""
        done = 0
        try:
            with Meter(TRIAL_UNITS).running():
                initial = iter(evaluator.initial_states())
                states = list(islice(initial, 1))
                if not states:
                    return 0, "there is no initial state"
                for name in self._candidates:
                    with suppress(Error, EvaluationError):
                        term = loaded.expand(self._definitions[name]).term
                        self._initial_values[name] = evaluator.evaluate(term, states[0])
                is_only_start = next(initial, None) is None
                # `states` is a queue that grows during the loop. Duplicates are not removed.
                for state in islice(states, TRIAL_STATES):
                    done += 1
                    evaluator.visit_successors(state, lambda step: states.append(step.state))
                if is_only_start and all(state == states[0] for state in states):
                    return 1, "no step leaves the initial state"
        # These count as no problem of the values: looking for others would only hide a bug.
        except WorkLimitExceeded, AssertionFailed:
            pass
        except EvaluationError as error:
            return done, f"{error.place}: {error.text}"
        # More than any trial with a problem can reach, even if the model has fewer states.
        return TRIAL_STATES + 1, ""

    def _choose_values(self) -> tuple[dict[str, str], Trial]:
        """Improves the values of the constants greedily, and returns them with their trial."""
        options = self._list_options()
        values = {name: own[0] for name, own in options.items()}
        best = self._try(values)
        most = max(map(len, options.values()), default=0)
        # The first value of each constant, then the second of each, and so on. All are tried twice,
        # since a value may help only after another constant has changed.
        changes = [(name, x[i]) for i in range(most) for name, x in options.items() if x[i:]]
        for name, value in (changes * 2)[:MAX_TRIALS]:
            if not best.problem:
                break
            if value != values[name] and (new := self._try(values | {name: value}))[:2] > best[:2]:
                # If one number replaces another that the assumptions allow as well, the old
                # number's problem may be a bug of the spec. A remark tells the user.
                if new.assumptions == best.assumptions and (values[name] + value).isdigit():
                    self._remarks.append(f"With {name} = {values[name]}: {best.problem}")
                values[name], best = value, new
        # The trial is repeated so that `_initial_values` belongs to the chosen values.
        return values, self._try(values)

    # ── text ──

    def _list_properties(self) -> Iterator[str]:
        """Yields the lines for properties and constraints; doubtful ones are commented out."""
        definitions = {name: syntax.original_of(x) for name, x in self._definitions.items()}
        # A definition that another one mentions is probably a part, and no property of its own.
        named = {getattr(node, "name", "") for x in definitions.values() for node in _list_parts(x)}
        for name in self._candidates:
            # The value is None if it could not be evaluated. `is_meant` is the guess that the
            # author wrote the definition as an invariant.
            value = self._initial_values.get(name)
            is_meant = bool(INVARIANT_NAME.search(name)) or (value is TRUE and name not in named)
            if name not in self._unused:  # the behaviour uses it, perhaps as a guard
                is_meant = name.startswith("Type")
            if CONSTRAINT_NAME.search(name):
                yield f"CONSTRAINT {name}"
            elif value is TRUE or value is FALSE or (value is None and is_meant):
                yield _comment_unless(is_meant and not INIT_NAME.search(name), f"INVARIANT {name}")
        spec = self._behaviour.get("SPECIFICATION")
        is_fair = spec and self._has(spec, *FAIRNESS)
        for name in self._list_unused(Level.TEMPORAL):
            if not self._has(name, *FAIRNESS):
                # Without fairness a behaviour may stutter forever, so `<>` and `~>` mostly fail.
                can_hold = is_fair or not self._has(name, "<>", "~>")
                is_doubtful = (
                    name in named or "spec" in name.lower() or (spec and self._has(name, spec))
                )
                yield _comment_unless(can_hold and not is_doubtful, f"PROPERTY {name}")

    @with_deep_stack
    def write(self) -> tuple[str, list[str]]:
        """Returns the text of the configuration, and the problems that the user has to correct."""
        operators = [x for x in self._root.declarations if x.arities]
        values, trial = self._choose_values()
        problems = [f"define an operator for `{x.name}`, and name it here" for x in operators]
        problems = problems or [trial.problem] * bool(trial.problem)
        properties = list(self._list_properties())
        if self._behaviour and not any(x.startswith(("INVARIANT", "PROPERTY")) for x in properties):
            problems.append("no INVARIANT or PROPERTY is in force, so a pass would say little")
        elif not self._behaviour and trial.assumptions == 0:
            problems = problems or ["there is no variable and no ASSUME, so nothing is checked"]
        if "NEXT" in self._behaviour and (actions := self._list_unused(Level.ACTION)):
            self._remarks.append(f"NEXT does not use {', '.join(actions)}.")
        constants = [f"    {name} = {value}" for name, value in values.items()]
        constants += [f"    \\* {x.name} <- MC{x.name}" for x in operators]
        sections = [
            [f"\\* A draft for {self._root.name}. Check the sizes and the list of properties."],
            [f"\\* To correct: {' '.join(text.split())}" for text in problems],
            [f"\\* {' '.join(text.split())}" for text in self._remarks],
            self._fixed,
            ["CONSTANTS", *constants] * bool(constants),
            properties,
        ]
        return "\n\n".join("\n".join(lines) for lines in sections if lines) + "\n", problems


def _list_parts(definition: syntax.Symbol) -> Iterator[object]:
    return walk_syntax(getattr(definition, "body", None))


def _format_set(elements: Iterator[str] | list[str] | tuple[str, ...]) -> str:
    return "{" + ", ".join(elements) + "}"


def _comment_unless(is_meant: object, line: str) -> str:
    return line if is_meant else f"\\* {line}"
