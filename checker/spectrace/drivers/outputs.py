"""Matches the steps that the code reports with `did` against those of the spec.

In `drive`, the test takes most steps. But the actions in a driver's `outputs` are taken by the code
itself, which reports each with a call such as `self.did("Take", worker)`. Its arguments are the
process, if there are several of its kind, then the action's parameters, then its choices. Any may
be left out, so a report may fit several *labels*, which are steps of the spec with all their
values. tracking.py follows all of them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.errors import suggest_name
from spectrace.core.interface.machine import ConversionError, show_plain
from spectrace.drivers.errors import DriverError
from spectrace.drivers.methods import find_signatures
from spectrace.drivers.models.machine import Label, Signature


@dataclass(frozen=True)
class ReportedStep:
    """One call of `did`."""

    name: str
    args: tuple[Any, ...]
    named: Mapping[str, Any]
    signatures: Collection[Signature]
    """The outputs with this name."""

    def __str__(self) -> str:
        arguments = [*map(show_plain, self.args)]
        arguments += [f"{name}={show_plain(value)}" for name, value in self.named.items()]
        return f"{self.name}({', '.join(arguments)})" if arguments else self.name

    def allows(self, label: Label) -> bool:
        """Can the reported step be the spec's step with this label?

        Raises DriverError if an argument has the wrong shape.
        """
        if label.signature not in self.signatures:
            return False
        for name, given in self.name_arguments(label.signature):
            if name not in label.values:  # a choice in a branch that is not taken
                if given is not None:
                    return False
                continue
            value, shape = label.values[name]
            try:
                if shape.from_plain(given, value) != value:
                    return False
            except ConversionError as error:
                if error.has_shape:
                    return False
                what = "process" if name == "self" else name
                raise DriverError(f"the code reports {self}: {error.describe(what)}") from None
        return True

    def name_arguments(self, signature: Signature) -> Iterator[tuple[str, Any]]:
        """Yields the reported arguments with their names in the spec. The process is "self"."""
        yield from zip(_list_arguments(signature), self.args)
        yield from self.named.items()


def read_report(
    report: tuple[str, tuple[Any, ...], dict[str, Any]], outputs: Collection[Signature]
) -> ReportedStep:
    """Reads a step that the code reports.

    Raises DriverError unless the report fits one of the outputs.
    """
    name, args, named = report
    step = ReportedStep(name, args, named, find_signatures(name, outputs))
    if not step.signatures:
        hint = suggest_name(str(name), [output.name for output in outputs])
        text = f"the code reports `{name}`, which is not in the driver's `outputs`"
        raise DriverError(text, hint or "list the steps that the code takes by itself there")
    for signature in step.signatures:
        known = _list_arguments(signature)
        if len(args) > len(known) or any(given not in known[len(args) :] for given in named):
            listed = ", ".join("the process" if x == "self" else f"`{x}`" for x in known)
            hint = f"the arguments of `{name}` are {listed}" if known else f"`{name}` has none"
            raise DriverError(f"the code reports {step}, with other arguments than the spec", hint)
    return step


def _list_arguments(signature: Signature) -> tuple[str, ...]:
    own = ("self",) if signature.has_identity else ()
    return (*own, *signature.parameters, *signature.choices)
