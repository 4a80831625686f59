"""`spectrace tlc -dump`: the states of a search in TLC's text format, or its graph in TLC's DOT.

A search stores no transitions, so it is repeated afterwards. The `Repetition` (transitions.py)
yields each state with its outgoing steps. It gives a state as a node, a sequence with a token
for each variable's value, and a step's action and arguments as a token too. Equal values have equal
tokens, so the text of a value that recurs is made only once for a batch of states.

States are numbered from 1 in the order of the search, where TLC has fingerprints. A step is cut
if a constraint of the configuration excludes it. `-dump dot,constrained` shows those too.

A source is a state whose steps are listed, and its level is its depth, from 1. A state's key
identifies it in the search, so states that a symmetry or view merges have the same one.
`dump.options` is None for the text format, and otherwise has the words after `dot`, such as
"colorize". In the graph's text, "node" has DOT's meaning.
"""

from __future__ import annotations

import shutil
import time
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Sequence
from functools import cache
from itertools import islice
from math import inf
from pathlib import Path

from spectrace.core.base.errors import UsageError
from spectrace.core.base.escaping import escape_controls
from spectrace.core.base.exits import StopCause, describe_error
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.outputs import check_output
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.tla.replay import Inspector
from spectrace.core.tla.semantics.terms import Level, Location
from spectrace.core.tla.semantics.values import State
from spectrace.tlc_cli.flags import Dump, Settings
from spectrace.tlc_cli.layout import wrap_values
from spectrace.tlc_cli.messages import MessageWriter
from spectrace.tlc_cli.traces import TracePrinter, Values, format_location
from spectrace.tlc_cli.transitions import (
    Expansion,
    Label,
    Node,
    Repetition,
    prepare_repetition,
)

BATCH_STATES = 256  # that are formatted together
COLOUR_SCHEME = "paired12"
FIRST_COLOUR = 2
INTERRUPTED_SECONDS = 3.0  # for the dump after Ctrl-C


def create_dump(dump: Dump, metadir: Path | None) -> Dump:
    """Creates the empty file, to find a wrong path before the search. Raises UsageError."""
    path = Path(str(dump.path).replace("${metadir}", str(metadir or "states")))
    try:
        check_output(path, OutputKind.TLC_STATES)
        if "snapshot" in (dump.options or ()):
            check_output(_name_snapshot(path), OutputKind.TLC_STATES)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(b"")
    except OSError as error:
        raise UsageError(f"-dump {path}: {describe_error(error)}") from None
    return dump._replace(path=path)


@with_deep_stack
def write_dump(dump: Dump, report: TlaReport, settings: Settings, writer: MessageWriter) -> None:
    """Writes the states or the graph for `-dump`. Raises OSError or KeyboardInterrupt."""
    is_interrupted = report.result.stopped_by == StopCause.INTERRUPT
    limit = _TimeLimit(INTERRUPTED_SECONDS if is_interrupted else settings.time_limit)
    if not Inspector(report.model, report.evaluator).is_repeatable():
        text = "The dump repeats the search, and may differ: the spec uses chance or registers."
        writer.write_warning(text)
    lists_cut = "constrained" in (dump.options or ())
    repetition = Repetition(report) if lists_cut else prepare_repetition(report)
    printer = TracePrinter(repetition.evaluator, settings)
    if dump.options is None:
        parts = _list_states(repetition, printer, limit)
    else:
        numbers = _number_states(report, limit) if lists_cut else {}
        parts = _Graph(repetition, dump.options, printer, numbers).list_parts(limit)
    work = "-dump" if dump.options is None else "-dump dot, which lists every step"
    if lists_cut:
        work += ", and uses no machine code with `constrained`"
    with (
        writer.warn_if_slow(work),
        dump.path.open("w", encoding="utf-8", errors="replace") as stream,
    ):
        stream.writelines(map(escape_controls, parts))
    if limit.count is not None:
        writer.write_warning(f"{dump.path} has only the first states: its time was up.", True)
    if "snapshot" in (dump.options or ()):
        shutil.copyfile(dump.path, _name_snapshot(dump.path))


def _name_snapshot(path: Path) -> Path:
    return path.with_stem(f"{path.stem}_snapshot")


class _TimeLimit:
    """Limits each pass over the states to some seconds, or not at all for None.

    A dump may take two passes. If the first runs out of time, the second ends after as many items,
    so that it meets no state that the first has not numbered.
    """

    def __init__(self, seconds: float | None) -> None:
        self._seconds = seconds
        self.count: int | None = None
        """The number of items after which a pass ran out of time; None if none did."""

    def apply[T](self, items: Iterator[T]) -> Iterator[T]:
        end = inf if self._seconds is None else time.monotonic() + self._seconds
        for count, item in enumerate(islice(items, self.count)):
            if count and time.monotonic() >= end:
                self.count = count
                return
            yield item


def _number_states(report: TlaReport, limit: _TimeLimit) -> dict[Hashable, int]:
    """Numbers all states by their keys, in a pass of its own.

    A step that is cut may lead to a state that an allowed step reaches only later.
    """
    repetition = Repetition(report)
    for _ in limit.apply(repetition.run()):
        pass
    return repetition.numbers


def _list_states(repetition: Repetition, printer: TracePrinter, limit: _TimeLimit) -> Iterator[str]:
    text = _StateText(repetition, printer, str)
    nodes = limit.apply(repetition.list_states())
    first = 1
    while batch := list(islice(nodes, BATCH_STATES)):
        numbered = enumerate(text.format_nodes(batch), first)
        yield "".join([f"State {number}:\n{state}\n\n" for number, state in numbered])
        first += len(batch)


def _escape(text: str) -> str:
    return text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")


class _StateText:
    """Formats many states at once, since the same values recur in them."""

    def __init__(
        self, repetition: Repetition, printer: TracePrinter, escape: Callable[[str], str]
    ) -> None:
        self._repetition = repetition
        self._printer = printer
        self._escape = escape
        self._newline = escape("\n")
        variables = repetition.model.variables
        self._order = repetition.model.comparison_order
        bullet = "/\\ " if len(variables) > 1 else ""
        self._starts = [f"{bullet}{variables[index].name} = " for index in self._order]

    def _format_lines(self, start: str, tokens: Sequence[Hashable]) -> list[str]:
        width = self._printer.settings.width
        texts = self._repetition.show_values(tokens)
        return [self._escape(start + wrap_values(text, width)) for text in texts]

    def format_nodes(self, nodes: Sequence[Node]) -> Iterator[str]:
        """Returns the text of each state. It formats each value of a variable only once."""
        # Transpose the states to a column of tokens for each variable. The columns of text are then
        # joined back into states, with the variables in TLC's order.
        tokens = list(zip(*nodes, strict=True)) or [()] * len(self._order)
        columns = []
        for index, start in zip(self._order, self._starts, strict=True):
            distinct = list(dict.fromkeys(tokens[index]))
            lines = dict(zip(distinct, self._format_lines(start, distinct), strict=True))
            columns.append(map(lines.__getitem__, tokens[index]))
        return map(self._newline.join, zip(*columns, strict=True))

    def format_alias(self, node: Node, before: Node | None) -> str:
        """Formats one state as the configuration's ALIAS shows it, or else by its variables.

        With `before`, as for `-difftrace`, the values that are the same there are left out.
        """
        old = {} if before is None else self._name_values(before)
        return self._escape(self._printer.format_values(self._name_values(node), old).strip())

    def _name_values(self, node: Node) -> Values:
        """The values to print for a state, by name.

        As in TLC, an ALIAS that reads the next state is not used.
        """
        state = self._repetition.read_state(node)
        alias = self._repetition.model.alias
        if alias and alias.term.level < Level.ACTION:
            return self._printer.evaluate_alias([state], 0)
        return self._printer.name_values(state)


class _Graph:
    """Writes an edge for each transition, and a node after the first edge that reaches it."""

    def __init__(
        self,
        repetition: Repetition,
        options: frozenset[str],
        printer: TracePrinter,
        numbers: dict[Hashable, int],
    ) -> None:
        self._printer = printer
        self._repetition = repetition
        self._options = options
        self._difftrace = printer.settings.difftrace
        self._has_plain_labels = not (self._difftrace or repetition.model.alias)
        self._text = _StateText(repetition, printer, _escape)
        self._colours: dict[str, int] = {}  # of the actions, by their names
        self._numbers = numbers  # of all states by their keys, if steps that are cut are shown
        # This gives the attributes of an edge, from the token of its action and arguments.
        self._format_token = cache(lambda token: self._format_edge(repetition.read_value(token)))

    def list_parts(self, limit: _TimeLimit) -> Iterator[str]:
        yield "strict digraph DiskGraph {\nnode [shape=box,style=rounded]\n"
        if "colorize" in self._options:
            yield f'edge [colorscheme="{COLOUR_SCHEME}"]\n'
        yield 'nodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n'
        ranks: dict[int, list[int]] = defaultdict(list)
        yield from self._list_steps(ranks, limit)
        for numbers in ranks.values():
            yield f"{{rank = same; {''.join(f'{number};' for number in numbers)}}}\n"
        yield "}\n"
        if len(self._colours) > 1:
            yield from self._list_legend()
        yield "}"

    def _list_steps(self, ranks: dict[int, list[int]], limit: _TimeLimit) -> Iterator[str]:
        """Yields the DOT text of each source: its edges, and the states that they reach first.

        Source 0 is no state, and leads to the initial ones. A transition has the number of its
        target, the target itself if it is new (else None), and the token of its action.

        It adds the initial states and the sources of edges to `ranks`, by their levels. DOT draws
        the states of one rank side by side.
        """
        is_strict = "strict" in self._options  # at most one edge between two states
        # TLC takes stuttering steps only for temporal properties.
        stutters = "stuttering" in self._options and self._repetition.model.temporal_properties
        for source, level, node, transitions in self._run_in_batches(limit):
            lines = []
            reached = set()
            for target, new, token in transitions:
                if not source:
                    if new is not None:
                        label = self._text.format_alias(new, None)
                        lines.append(f'{target} [label="{label}",style = filled]\n')
                        ranks[1].append(target)
                    continue
                if is_strict:
                    if target in reached:
                        continue
                    reached.add(target)
                lines.append(f"{source} -> {target}{self._format_token(token)}")
                if new is not None:
                    text = next(self._new_texts)
                    lines.append(f"{self._format_node(target, new, node, text)}];\n")
            if source and "constrained" in self._options:
                lines += self._list_cut(source, level, node)
            if source and stutters and source not in reached:
                lines.append(f'{source} -> {source} [style="dashed",color="lightgray"];\n')
            if lines and level > 1:
                ranks[level].append(source)
            yield "".join(lines)

    def _run_in_batches(self, limit: _TimeLimit) -> Iterator[Expansion]:
        """Yields the number, level, state and transitions of each source.

        For each batch it sets `_new_texts` to the texts of the new states that are not initial. The
        caller must take exactly one for each of these, in order.

        Cut steps are known only for the latest source, so with `constrained` a batch has only one.
        """
        expansions = limit.apply(self._repetition.run())
        size = 1 if "constrained" in self._options else BATCH_STATES
        while batch := list(islice(expansions, size)):
            new = [node for source, _, _, steps in batch if source for _, node, _ in steps if node]
            self._new_texts = self._text.format_nodes(new)
            yield from batch

    def _list_cut(self, source: int, level: int, state: State) -> Iterator[str]:
        """Yields the edges of the steps that a constraint cuts, and their targets in yellow."""
        repetition = self._repetition
        for step, label in repetition.cut:
            key = repetition.find_key(step.state, level + 1)
            target = self._numbers.setdefault(key, len(self._numbers) + 1)
            node = self._format_node(
                target, step.state, state, *self._text.format_nodes([step.state])
            )
            for constraint in repetition.list_violated(state, step.state, level):
                yield f"{source} -> {target}{self._format_edge(label, constraint.location)}"
                yield f"{node},style = filled, fillcolor=lightyellow];\n"

    def _format_node(self, number: int, node: Node, source: Node, tooltip: str) -> str:
        """A node in the dot language, without its closing bracket."""
        label = tooltip
        if not self._has_plain_labels:
            label = self._text.format_alias(node, source if self._difftrace else None)
        return f'{number} [label="{label}",tooltip="{tooltip}"'

    def _format_edge(self, label: Label, constraint: Location | None = None) -> str:
        """Returns the attributes of an edge. `label` has the action's index, then its arguments.

        constraint: the place of the constraint that cuts the step, if one does.
        """
        position, *arguments = label
        name = self._repetition.model.actions[position].name
        colour: int | str = "black"
        if "colorize" in self._options:
            colour = self._colours.setdefault(name, FIRST_COLOUR + len(self._colours))
        text = ""
        if "actionlabels" in self._options:
            text = _escape(self._printer.format_call(name, arguments))
        if constraint:
            text += f"\n{format_location(constraint)}"
        return f' [label="{text}",color="{colour}",fontcolor="{colour}"];\n'

    def _list_legend(self) -> Iterator[str]:
        yield 'subgraph cluster_legend {graph[style=bold];label = "Next State Actions" '
        yield 'style="solid"\n'
        yield f'node [ labeljust="l",colorscheme="{COLOUR_SCHEME}",style=filled,shape=record ]\n'
        for name, colour in self._colours.items():
            yield f'{name.replace("!", ":")} [label="{name}",fillcolor={colour}]\n'
        yield "}"
