"""`spectrace tlc -dumpTrace`: writes a counterexample to a file, in one of TLC's formats.

The formats `tla`, `json` and `tlc` contain one value of TLA+, a graph: `state` is a set of numbered
states, and `action` a set of triples of a state, an action and the next state. Postconditions can
read the same value. The other formats show parts of it. In Python, a record of TLA+ is a
`Function`, a set a `frozenset`, and a sequence a `tuple`.
"""

from __future__ import annotations

import gzip
import struct
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import chain

from spectrace.core.base.errors import UsageError
from spectrace.core.base.escaping import escape_controls
from spectrace.core.base.exits import describe_error
from spectrace.core.base.files import replace
from spectrace.core.report.tla.display import TlaDisplay
from spectrace.core.tla.language.formulas import UNNAMED_ACTION
from spectrace.core.tla.replay import Behaviour
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Step
from spectrace.core.tla.semantics.library.files import to_json
from spectrace.core.tla.semantics.operands import expand
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.printing import describe, show
from spectrace.core.tla.semantics.terms import Location
from spectrace.core.tla.semantics.values import Boolean, Function, ModelValue, Value, is_record
from spectrace.tlc_cli.messages import MessageWriter
from spectrace.tlc_cli.traces import TracePrinter, convert_span, name_module

# The first byte of each kind of value in TLC's binary format
BOOLEAN, NUMBER, STRING, RECORD, SET, TUPLE, FUNCTION, MODEL_VALUE = 0, 1, 3, 4, 5, 7, 9, 21
UNSORTED_KEYS = 2
MAX_SHORT = 0x7FFF


class Counterexample:
    """A behaviour as TLC's graph. Its states are shown by their ALIAS.

    The model's next-state relation must be split into the actions that TLC names.
    """

    def __init__(self, behaviour: Behaviour, printer: TracePrinter) -> None:
        self._evaluator = printer.evaluator
        self._display = TlaDisplay(printer.model, printer.evaluator.order)
        self._show = self._display.value
        states = behaviour.states
        records = [Function(printer.evaluate_alias(states, index)) for index in range(len(states))]
        steps: list[Step | None] = list(behaviour.steps)
        if behaviour.loop == len(steps):  # it ends by stuttering
            steps.append(None)
        elif behaviour.loop is not None:  # the last state repeats the first of the cycle
            records.pop()
        self.records = tuple(records)
        self.nodes = list(enumerate(records, 1))
        # The extra target closes a cycle. Without one there is no step for it, and `zip` drops it.
        targets = [*self.nodes[1:], self.nodes[behaviour.loop or 0]]
        self.edges = list(zip(self.nodes, map(self._describe, steps), targets, strict=False))
        self.graph = Function(action=frozenset(self.edges), state=frozenset(self.nodes))
        names = frozenset(name for record in records for name in record)
        self.document = Function(counterexample=self.graph, vars=names)

    def _describe(self, step: Step | None) -> Function:
        if step is None or step.term is None:
            return Function(name=UNNAMED_ACTION, location=_describe_location(None))
        fields = {"name": step.action, "location": _describe_location(step.term.location)}
        if arguments := self._display.name_arguments(step):
            return Function(**fields, context=Function(arguments), parameters=tuple(arguments))
        return Function(fields)

    # ── formats: each gets the name of a module ──

    def format_json(self, _: str) -> str:
        return to_json(self._evaluator.context, self.document)

    def format_graph(self, module: str) -> str:
        return _format_module(module, "CounterExample", self._show(self.graph))

    def format_states(self, module: str) -> str:
        return _format_module(module, "Trace", self._show(self.records))

    def format_actions(self, module: str) -> str:
        """A module with an action constraint that allows only the actions of the behaviour."""
        actions = [action for _, action, _ in self.edges]
        modules = dict.fromkeys(action["location"]["module"] for action in actions)
        lines = [f"---- MODULE {module} ----", f"EXTENDS {', '.join(modules)}", ""]
        lines += [f"_length == {len(actions)}", "", "_next(_idx) =="]
        for number, action in enumerate(actions, 1):
            listed = ", ".join(map(self._show, action.get("context", {}).values()))
            lines.append(f"\\/ {number} = _idx /\\ {action['name']}{listed and f'({listed})'}")
        constraint = '_next(LET T == INSTANCE TLC IN T!TLCGet("level"))'
        return "\n".join([*lines, "", "_actionConstraint ==", constraint, "", "===="])

    def format_dot(self, _: str) -> str:
        parts = []
        for number, record in self.nodes:
            values = "".join(f"{self._show(value)}\n" for value in record.values())
            parts.append(f"{number}[label={self._show(values)}];")
        for (source, _old), action, (target, _new) in self.edges:
            parts.append(f"{source}->{target}[label={self._show(action['name'])}];")
        return f"digraph MyGraph {{{''.join(parts)}}}"

    def format_binary(self, _: str) -> bytes:
        """Returns the bytes that TLC's `-loadTrace tlc` reads. Raises UsageError."""
        encoder = _Encoder(self._evaluator.model.model_values, self._evaluator.order)
        return gzip.compress(b"".join(encoder.encode(self.document)), mtime=0)


FORMATS: Mapping[str, Callable[[Counterexample, str], str | bytes]] = {
    "tlc": Counterexample.format_binary,
    "json": Counterexample.format_json,
    "tla": Counterexample.format_graph,
    "tlcplain": Counterexample.format_states,
    "tlcaction": Counterexample.format_actions,
    "dot": Counterexample.format_dot,
}


def write_trace_files(behaviour: Behaviour, printer: TracePrinter, writer: MessageWriter) -> None:
    """Writes each file that `-dumpTrace` asks for.

    One that cannot be written is only a warning, so that the violation keeps its exit code.
    """
    counterexample = Counterexample(behaviour, printer)
    for form, path in printer.settings.trace_files:
        if form == "tlcaction" and not counterexample.edges:
            continue
        try:
            content = FORMATS[form](counterexample, path.stem)
            path.parent.mkdir(parents=True, exist_ok=True)
            if isinstance(content, str):
                content = escape_controls(content).encode()
            replace(path, content, sync=False)
        except (OSError, UsageError, EvaluationError) as error:
            reason = describe_error(error) if isinstance(error, OSError) else error.text
            writer.write_warning(f"The counterexample was not written to {path}: {reason}")
        else:
            writer.emit(show(f"CounterExample written: {path}"))


def _format_module(module: str, name: str, value: str) -> str:
    return f"---- MODULE {module} ----\nLOCAL INSTANCE TLC\n\n{name} == \n\t{value}\n\n===="


def _describe_location(location: Location | None) -> Function:
    numbers = convert_span(location.source, location.span) if location else (0, 0, 0, 0)
    fields = zip(("beginLine", "beginColumn", "endLine", "endColumn"), numbers, strict=True)
    return Function(
        fields, module=name_module(location.source) if location else "--TLA+ BUILTINS--"
    )


class _Encoder:
    """Writes values in TLC's binary format. A negative length says that TLC must sort them."""

    def __init__(self, model_values: Sequence[str], order: Order) -> None:
        self._model_values = model_values
        self._order = order

    def encode(self, value: Value) -> Iterator[bytes]:
        parts: Iterable[Value] = ()
        match value := expand(value):
            case Boolean():
                yield bytes([BOOLEAN, bool(value)])
            case int():
                yield struct.pack(">Bi", NUMBER, value)
            case str():
                text = value.encode("latin-1", "replace")
                yield struct.pack(">Biii", STRING, 0, -1, len(text)) + text
            case ModelValue() if value.name in self._model_values:
                yield struct.pack(">Bh", MODEL_VALUE, self._model_values.index(value.name))
            case frozenset():
                yield struct.pack(">Bi", SET, -len(value))
                parts = self._order.sort(value)
            case tuple():
                yield bytes([TUPLE]) + _encode_length(len(value))
                parts = value
            case Function():
                if is_record(value):
                    yield struct.pack(">Bi", RECORD, -len(value))
                else:
                    yield bytes([FUNCTION]) + _encode_length(len(value)) + bytes([UNSORTED_KEYS])
                parts = chain.from_iterable(self._order.items(value))
            case _:
                raise UsageError(f"TLC's binary format cannot hold {describe(value)}")
        for part in parts:
            yield from self.encode(part)


def _encode_length(length: int) -> bytes:
    return struct.pack(">h", length) if length <= MAX_SHORT else struct.pack(">i", -length)
