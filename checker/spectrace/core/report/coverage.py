"""Reports which actions, handlers and branches of a spec were exercised by real code.

A test, a monitor or a log can agree with a spec and yet never reach parts of it. Those parts, the
gaps, are listed in the report, and marked on a page with the spec's source.
    coverage = SpecCoverage(instance)
    coverage.record(action, state_before, dict(step.binders), step.received)
    print(coverage.never_taken)  # ['Expire', 'Pay, line 17: status[o] := refunded']

`record` runs a step again to see its branches. A caller that has run it with
`CompiledInstance(..., branches=True)` has them already, and uses `add`. Actions and branches that
the parameters of the instance rule out are not counted.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from spectrace.core.base.command_result import CommandResult
from spectrace.core.base.source import Source, Span, line_name
from spectrace.core.engines.python.branches import WRITTEN_KINDS, number_branches
from spectrace.core.engines.python.compiled import CompiledInstance
from spectrace.core.spec.instantiate.switches import find_disabled_actions
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.values import Rec, Value

# The name, process and source span of an action, since several handlers can have one name.
ActionKey = tuple[str, str | None, Span | None]


@dataclass(frozen=True)
class Gap:
    """An action, a handler or a branch that was never taken."""

    action: str
    """The name of the action or handler."""
    kind: str
    """"action", "handler" or "branch"."""
    line: int
    """The line at which it begins."""
    text: str
    """How it is shown."""
    block: range
    """The numbers of its source lines; none if an `if` without `else` was never false."""
    note: str = "never taken"
    """What the page says beside its first line."""


class SpecCoverage:
    """Collects the steps that were taken in an instance."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.steps: Counter[ActionKey] = Counter()
        # The branches taken, as a mask. Each `if` has one bit for true and one for false, which
        # `_bits` gives by the span of its condition (engines/python/branches.py).
        self.branches = 0
        self._bits = number_branches(instance)
        self._source = instance.model.source
        written = [action for action in instance.actions if action.kind in WRITTEN_KINDS]
        disabled = find_disabled_actions(instance, {action.name for action in written})
        self._actions = [action for action in written if action.name not in disabled]
        # For each action that counts, the mask of the branches that it can take.
        self._possible = {_key(a): self._possible_branches(a.body) for a in self._actions}

    def add(self, action: Transition, branches: int = 0, steps: int = 1) -> None:
        """Counts steps whose branches are known."""
        self.steps[_key(action)] += steps
        self.branches |= branches

    def record(
        self,
        action: Transition,
        state: State,
        arguments: Mapping[str, Value],
        received: Rec | None = None,
    ) -> None:
        """Counts a step, and runs it again if it may have taken a new branch.

        Args:
            action: The action or handler.
            state: The state before the step.
            arguments: Its parameters and choices, by their unique names (`Step.binders`).
            received: The message that a handler received.
        """
        key = _key(action)
        self.steps[key] += 1
        if not self._possible.get(key, 0) & ~self.branches:
            return
        # The action is run with every value of its `choose` statements. The first successful run
        # whose choices agree with `arguments` is taken to be the recorded step.
        step = next(s for s in self._compiled.by_name[action.name] if _key(s.action) == key)
        parameters = {ir.base_name(n): arguments[n] for n, _ in action.params if n in arguments}
        for choices, _, result in self._compiled.run_all(step, state, parameters, received):
            # A run that succeeds gives a tuple, whose third part is the mask of its branches.
            if isinstance(result, tuple) and all(arguments.get(n, v) == v for n, v in choices):
                self.branches |= result[2]
                return

    @cached_property
    def _compiled(self) -> CompiledInstance:
        return CompiledInstance(replace(self.instance, properties=(), bound=None), branches=True)

    def _possible_branches(self, body: tuple[ir.Stmt, ...]) -> int:
        branches = 0
        for s in body:
            for bit, block in self._arms(s):
                branches |= bit | self._possible_branches(block)
        return branches

    def _arms(self, s: ir.Stmt) -> Iterator[tuple[int, tuple[ir.Stmt, ...]]]:
        """Yields the blocks of a statement that can run, each with its bit, or 0 if it has none.

        The body of a `forall` has no bit, nor has the block that a constant condition selects.
        """
        if isinstance(s, ir.For):
            yield 0, s.body
        elif isinstance(s, ir.IfStmt) and isinstance(s.cond, ir.Const):
            yield 0, s.then if s.cond.value else s.orelse
        elif isinstance(s, ir.IfStmt):
            true_bit, false_bit = self._bits.get(s.span, (0, 0)) if s.span else (0, 0)
            yield true_bit, s.then
            # An `elif` is a nested `if` with its own bits, so reaching it is no branch.
            yield 0 if self._has_elif(s) else false_bit, s.orelse

    def _has_elif(self, s: ir.IfStmt) -> bool:
        return s.span is not None and _next_arm(self._source, s.span)[0] == "elif"

    # What is missing

    @property
    def gaps(self) -> list[Gap]:
        """What was never taken, in the order of the actions. The parts of a gap are left out."""
        gaps: dict[object, Gap] = {}
        for action in self._actions:
            if not self.steps[_key(action)]:
                gaps[_key(action)] = self._action_gap(action)
                continue
            for gap in self._branch_gaps(action, action.body):
                gaps.setdefault((gap.line, gap.note), gap)  # several actions may call a definition
        return list(gaps.values())

    @property
    def never_taken(self) -> list[str]:
        """The gaps as text: the name of an action, or `Pay, line 17: ...` for a branch."""
        return [gap.text for gap in self.gaps]

    def _line_name(self, line: int) -> str:
        return line_name(line, self._source.lemma_file_of(line))

    def _action_gap(self, action: Transition) -> Gap:
        line = action.span.line if action.span else 0
        text = action.name
        if sum(other.name == action.name for other in self._actions) > 1:
            text += f", line {self._line_name(line)}"
        block = range(line, _block(self._source, line, line).stop) if line else range(0)
        return Gap(action.name, action.kind, line, text, block)

    def _branch_gaps(self, action: Transition, body: tuple[ir.Stmt, ...]) -> Iterator[Gap]:
        for s in body:
            for bit, block in self._arms(s):
                if bit & ~self.branches:
                    assert s.span is not None
                    yield self._branch_gap(action, s.span, bit == self._bits[s.span][0])
                else:
                    yield from self._branch_gaps(action, block)

    def _branch_gap(self, action: Transition, condition: Span, value: bool) -> Gap:
        """Returns the gap of an `if` whose condition never had this value.

        It quotes the first line of the block that was missed, or the condition if there is no such
        line. The typed tree has no lines for `else`, so blocks are found by their indentation in
        the source.
        """
        source = self._source
        keyword, else_line = _next_arm(source, condition)
        block = range(0)
        if value:
            block = _block(source, condition.line, condition.end_line)
        elif keyword == "else":
            block = _block(source, else_line, else_line)
        line = next((n for n in block if _code(source, n)), None)
        if line is not None:
            text = f"{action.name}, line {self._line_name(line)}: {_code(source, line)}"
            return Gap(action.name, "branch", line, text, block)
        note = "never true" if value else "never false"
        line = condition.line
        text = (
            f"{action.name}, line {self._line_name(line)}: `{source.snippet(condition)}` was {note}"
        )
        return Gap(action.name, "branch", line, text, block, note)

    # Reports

    def summary(self) -> str:
        """One line, such as `2 of 3 actions and handlers, 1 of 2 branches`."""
        data = self._totals()
        text = f"{data['actions_taken']} of {data['actions_total']} "
        has_handlers = any(action.receive for action in self._actions)
        text += "actions and handlers" if has_handlers else "actions"
        if data["branches_total"]:
            text += f", {data['branches_taken']} of {data['branches_total']} branches"
        return text

    def _totals(self) -> dict[str, int]:
        possible = 0
        for branches in self._possible.values():
            possible |= branches
        return {
            "actions_taken": sum(self.steps[key] > 0 for key in self._possible),
            "actions_total": len(self._possible),
            "branches_taken": (possible & self.branches).bit_count(),
            "branches_total": possible.bit_count(),
        }

    def lines(self) -> list[str]:
        lines = [f"coverage of the spec: {self.summary()}"]
        if never_taken := self.never_taken:
            lines += ["never taken:", *(f"  {text}" for text in never_taken)]
        return lines

    def data(self) -> dict[str, Any]:
        never_taken = []
        for gap in self.gaps:
            source, span = self._source.place(Span(gap.line, 1, gap.line, 1))
            location = {"file": source.name, "line": span.line}
            never_taken.append(
                {"kind": gap.kind, "action": gap.action, **location, "text": gap.text}
            )
        return {**self._totals(), "never_taken": never_taken}

    def draw(self, result: CommandResult | None = None) -> str:
        """An HTML page with the source of the spec, in which the gaps are marked."""
        from spectrace.core.report.diagrams.coverage import draw_source

        notes: dict[int, str] = {}
        for action in self._actions:
            if action.span and (count := self.steps[_key(action)]):
                notes[action.span.line] = f"{count:,} step{'s' if count > 1 else ''}"
        missed: set[int] = set()
        partial: set[int] = set()
        for gap in self.gaps:
            missed.update(gap.block)
            notes[gap.line] = gap.note
            if not gap.block:
                partial.add(gap.line)
        title = f"{self.instance.model.name}: coverage"
        return draw_source(title, self.summary(), self._source, missed, partial, notes, result)


def _key(action: Transition) -> ActionKey:
    return action.name, action.process, action.span


def _code(source: Source, line: int) -> str:
    """A line without its indentation and its comment."""
    return source.line(line).partition("#")[0].strip()


def _indentation(source: Source, line: int) -> int:
    text = source.line(line).expandtabs()
    return len(text) - len(text.lstrip())


def _block(source: Source, head: int, head_end: int) -> range:
    """Returns the indented lines after a heading that takes the lines `head` to `head_end`."""
    # The lines of an imported module are numbered from a large offset on, and `place` gives the
    # module's own file and numbers. The loop ends at the last line of that file.
    file, local = source.place(Span(head, 1, head, 1))
    last = head_end
    for line in range(head_end + 1, head - local.line + len(file.lines) + 1):
        if not _code(source, line):
            continue
        if _indentation(source, line) <= _indentation(source, head):
            break
        last = line
    return range(head_end + 1, last + 1)


def _next_arm(source: Source, condition: Span) -> tuple[str, int]:
    """The `elif` or `else` that follows the block of a condition, and its line; "" if none does."""
    file, local = source.place(condition)
    end = condition.line - local.line + len(file.lines) + 1
    first = _block(source, condition.line, condition.end_line).stop
    line = next((n for n in range(first, end) if _code(source, n)), None)
    if line is None or _indentation(source, line) != _indentation(source, condition.line):
        return "", 0
    word = _code(source, line).replace("(", " ").split()[0]
    return (word, line) if word in ("elif", "else") else ("", 0)
