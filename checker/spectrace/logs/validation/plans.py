"""Parses the steps that a log line stands for, such as `Propose(v = value)` or `receive; Apply*`.

Such a text is a *plan*. The user writes it as `do` in the binding, the TOML file that maps lines to
steps, and plan_runner.py runs it. `v = value` takes the parameter `v` from the field `value`, and
`receive` is the handler of the message that the line received.

`;` is a sequence, `|` a choice, `?` optional, `*` any number of times, `{n}` as often as the field
n says (`i` then counts from 0 in the arguments). `A if enabled` is nothing where A is blocked.

Plans do not nest: one is a list of `PlanItem`, each a choice of `ActionCall` with one repetition.
The parameter `near` locates an error in the binding, by a line number or a text.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Mapping, Sequence
from dataclasses import field, replace
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import Action, Expression, StateMachine, Type, Value
from spectrace.core.interface.runtime import dataclass
from spectrace.logs.events.binding import Binding, Texts
from spectrace.logs.events.compiler import parse_expression
from spectrace.logs.events.expressions import FieldCompiler, Getter, list_free_names
from spectrace.logs.validation.state_expressions import StateExpressionReader

IF_ENABLED = "if enabled"


@dataclass(frozen=True, eq=False)
class ActionCall:
    """One action of the spec, with the arguments that a plan gives to it.

    `args`: for each given parameter, its type, a function that reads its value from the fields of a
    line, and the text of that expression (`value` for `v = value`).
    `named`: the parameters that are not given, but take their value from the binding's table
    [names], which declares names for fields, as in `self = "Server = node"`.
    `indexed`: an argument uses `i`, the number of the repetition.
    `only_received`: it was written as `receive`, so it may only handle the message that the line
    received.
    `repeats`: its item has `*` or `{n}`.
    `where`: a condition on its arguments and the state before it.
    """

    action: Action
    args: dict[str, tuple[Type, Getter, str]]
    named: tuple[str, ...]
    indexed: bool = False
    only_received: bool = False
    repeats: bool = False
    where: Expression | None = None
    text: str = ""  # as the binding has it; one text may stand for several actions
    is_indirect: bool = False  # it is `indexed` only through a name of [fields]
    logged: int = 0  # the number of its arguments that come from the line, unlike constants
    fixed: Mapping[str, Value] | None = None  # in place of all other arguments (postponing.py)
    # For a handler: the names by which arguments give the fields of its message → their positions.
    fields: Mapping[str, int] = field(default_factory=dict)


@dataclass(frozen=True, eq=False)
class PlanItem:
    """One element of a plan's sequence: a choice of calls, and how often it is taken.

    kind: "" once, "?" optional, "*" any number of times, "n" as often as `count` says, or
    IF_ENABLED.
    """

    calls: tuple[ActionCall, ...]
    kind: str = ""
    count: Getter | None = None

    @property
    def is_once(self) -> bool:
        return not self.kind

    @property
    def title(self) -> str:
        names = ("receive" if x.only_received else x.action.name for x in self.calls)
        # Further handlers of one message have names like `on Vote#2`, and are shown as one.
        return "/".join(dict.fromkeys(name.partition("#")[0] for name in names))


class PlanParser:
    """Parses plans, and checks their actions and arguments against the spec.

    `reader` compiles expressions over the fields of a line, and `phrase_reader` those in the
    language of the spec. `.spec` and TLA+ each have a subclass, which knows what its steps are
    called.
    """

    def __init__(
        self,
        binding: Binding,
        machine: StateMachine,
        reader: FieldCompiler,
        phrase_reader: StateExpressionReader,
    ) -> None:
        self.binding = binding
        self.machine = machine
        self.reader = reader
        self.phrase_reader = phrase_reader

    def plan(self, text: str, args: Texts, near: Any, where: str = "") -> list[PlanItem]:
        """Parses a plan. Raises UsageError.

        A *rule* of the binding has the plan for some lines. `args` has the arguments that the rule
        gives to all steps, as expressions by parameter name; at least one step must take each.
        `where` is a condition on each step.
        """
        used: set[str] = set()
        items = [
            self._item(part.strip(), args, used, near) for part in _split(text, ";") if part.strip()
        ]
        unknown = [a for a in args if a not in used]
        if unknown:
            have = sorted(
                {n for i in items for c in i.calls for n in self.list_parameters(c.action)}
            )
            hint = suggest_name(unknown[0], have) or (
                f"there are {', '.join(have)}" if have else None
            )
            raise self.binding.error(
                f"no step of `{text}` has a parameter or choice `{unknown[0]}`", near, hint
            )
        return [self._with_condition(item, where) for item in items] if where else items

    def _with_condition(self, item: PlanItem, where: str) -> PlanItem:
        read = self.phrase_reader.condition
        calls = [replace(call, where=read(where, call.action.parameters)) for call in item.calls]
        if any(call.where and self.phrase_reader.reads_next(call.where) for call in calls):
            raise self.binding.error("`where` cannot have primes", where, "`require` can")
        return replace(item, calls=tuple(calls))

    def _item(self, text: str, args: Texts, used: set[str], near: Any) -> PlanItem:
        """Parses one item of a plan, and adds the names of the `args` that it takes to `used`."""
        kind = ""
        count = None
        # `A{n}(v = x)` or `(A | B){n}`: what precedes the count, the count, and the rest
        times = re.fullmatch(r"(\([^{]*\)|[^({]+)\{([^{}]*)\}(.*)", text)
        if guarded := re.fullmatch(r"(.*\S)\s+if\s+enabled", text, re.S):
            kind = IF_ENABLED
            text = guarded[1]
            if times or text[-1] in "?*":
                raise self.binding.error(f"`{text}` cannot also have `{IF_ENABLED}`", near)
        elif times:
            kind = "n"
            count = self.reader.read_value(times[2], near)
            text = times[1].strip() + times[3]
        elif text[-1] in "?*":
            kind = text[-1]
            text = text[:-1].strip()
        if text.startswith("(") and text.endswith(")"):
            text = text[1:-1]
        calls = [
            replace(c, repeats=kind in ("n", "*"), text=part.strip())
            for part in _split(text, "|")
            for c in self._calls(part.strip(), args, used, near)
        ]
        return PlanItem(tuple(map(self._mark_indirect, calls) if count else calls), kind, count)

    def _mark_indirect(self, call: ActionCall) -> ActionCall:
        """Makes `A{n}(v = item)` indexed if [fields] has `item = "items[i]"`."""
        texts = self.reader.texts.intersection(text for _, _, text in call.args.values())
        words = {word for text in texts for word in list_free_names(text)}
        if call.indexed or words.isdisjoint(self.reader.by_round):
            return call
        return replace(call, indexed=True, is_indirect=True)

    def _calls(self, text: str, args: Texts, used: set[str], near: Any) -> list[ActionCall]:
        """Parses one alternative, such as `A(v = x)`, to a call for each action that has this name.

        The arguments in its brackets override those of the rule.
        """
        name, bracket, inside = text.partition("(")
        own: Texts = {}
        if bracket:
            own = self._arguments(inside, text, near)
        only_received = name.strip() == "receive"
        return [
            self._call(a, {**args, **own}, set(own), used, near, only_received)
            for a in self.find_actions(name.strip(), near)
        ]

    def _arguments(self, inside: str, text: str, near: Any) -> Texts:
        """Returns the expressions in the brackets of `text` by parameter name.

        `inside` is what follows the opening bracket, such as `v = x)`.
        """
        try:
            call: ast.expr | None = parse_expression("f(" + inside)
        except UsageError:
            call = None
        if not isinstance(call, ast.Call) or call.args or any(k.arg is None for k in call.keywords):
            raise self.binding.error(f"`{text}`: arguments are written `name = field`", near)
        return {str(k.arg): ast.unparse(k.value) for k in call.keywords}

    def find_actions(self, name: str, near: Any) -> Sequence[Action]:
        known = self.machine.named_actions
        if name not in known:
            hint = suggest_name(name, known) or f"there are {', '.join(known)}"
            raise self.binding.error(f"{self.machine.name} has no step `{name}`", near, hint)
        return known[name]

    def list_parameters(self, action: Action) -> Mapping[str, Type]:
        """Returns what a line may specify of a step: its parameters and choices, with their
        types."""
        return action.types

    def list_fields(self, action: Action) -> Mapping[str, tuple[int, Type]]:
        """The position and type of each field of the message that a step receives."""
        return {}

    def _call(
        self,
        action: Action,
        args: Texts,
        own: set[str],
        used: set[str],
        near: Any,
        only_received: bool,
    ) -> ActionCall:
        """Makes the call of one action, with those of `args` that it has.

        `args` may serve several steps, but the `own` ones, from its brackets, must be parameters of
        this one. `receive` takes the fields of its message only from [names].
        """
        fields = self.list_fields(action)
        parameters = {**self.list_parameters(action), **{n: t for n, (_, t) in fields.items()}}
        settable = self.list_parameters(action) if only_received else parameters
        given = {n: x for n, x in args.items() if n in settable}
        unknown = own - set(given)
        if unknown:
            hint = f"it has {', '.join(settable)}" if settable else "it has none"
            raise self.binding.error(
                f"`{action.name}` has no parameter or choice `{min(unknown)}`", near, hint
            )
        used.update(given)
        read = {
            n: (parameters[n], self.reader.read_value(x, near), str(x)) for n, x in given.items()
        }
        indexed = any(isinstance(x, str) and "i" in list_free_names(x) for x in given.values())
        named = tuple(
            n for n, t in parameters.items() if n not in given and self.phrase_reader.applies(n, t)
        )
        logged = [x for x in given.values() if isinstance(x, str) and self.reader.list_fields(x)]
        count = len(logged) + len(named)
        places = {n: place for n, (place, _) in fields.items() if n in settable or n in named}
        return ActionCall(action, read, named, indexed, only_received, logged=count, fields=places)


def _split(text: str, at: str) -> list[str]:
    """Splits at separators outside of brackets and quotes."""
    parts = [""]
    depth = 0
    quote = ""
    for c in text:
        if quote:
            quote = "" if c == quote else quote
        elif c in "\"'":
            quote = c
        else:
            depth += (c in "([{") - (c in ")]}")
        if c == at and not depth and not quote:
            parts.append("")
        else:
            parts[-1] += c
    return parts
