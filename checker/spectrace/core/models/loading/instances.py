"""Two aids for binding an instance, which fixes the sizes, parameters and faults of a spec.

`with_faults` implements `--faults`. `locating_errors` lets an error of binding quote the spec.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import BindError, UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.settings import validate_instance_name
from spectrace.core.spec.typed.ir import Const
from spectrace.core.spec.typed.model import FaultDecl, InstanceDecl, Model
from spectrace.core.spec.typed.subtyping import TypeMismatch
from spectrace.core.spec.typed.types import INT, Infinite

# The kinds of faults, and the kind of target of each.
FAULTS = {
    "crash": "process",
    "stop": "process",
    "byzantine": "process",
    "loss": "message",
    "duplication": "message",
    "disconnect": None,
}


@contextmanager
def locating_errors(model: Model, given: bool) -> Iterator[None]:
    """Adds the spec's source to errors of `bind`. `given`: the caller has overridden sizes."""
    try:
        yield
    except (BindError, Infinite, TypeMismatch) as why:
        error = why if isinstance(why, BindError) else BindError(str(why))
        error.source, error.given = model.source, error.given or given
        raise error from None


def with_faults(model: Model, instance: str | None, faults: str | Sequence[str]) -> Model:
    """Returns the model with more faults in one instance, such as `crash(Acceptor) <= 2, loss`.

    A budget is 1 by default, and replaces that of a fault that is already declared. The instance's
    `expect` is dropped. Raises UsageError.
    """
    name = validate_instance_name(model, instance) or next(iter(model.instances), "default")
    decl = model.instances.get(name) or InstanceDecl(name)
    declared = {(f.kind, f.target): f for f in decl.faults}
    added: dict[tuple[str, str | None], FaultDecl] = {}
    listed = faults if isinstance(faults, str) else ",".join(faults)
    for text in filter(None, map(str.strip, listed.split(","))):
        parts = re.fullmatch(r"(\w+)\s*(?:\(\s*(\w+)\s*\))?\s*(?:<=\s*(\d{1,18}))?", text)
        kind, target, budget = parts.groups() if parts else ("", None, None)
        kind = "duplication" if kind == "duplicate" else kind  # as `run` spells it
        if kind not in FAULTS:
            hint = (
                suggest_name(kind, FAULTS) or "for example `crash(P) <= 1`, `stop(P)`, `loss <= 2`"
            )
            raise UsageError(f"--faults {text}: there is no such fault", hint)
        if target and not FAULTS[kind]:
            raise UsageError(f"--faults {text}: this fault has no argument", f"`{kind} <= 1`")
        known = model.processes if FAULTS[kind] == "process" else model.messages
        if target not in known and (target or FAULTS[kind] == "process"):
            hint = suggest_name(target or "", known) or f"{model.name} has {', '.join(known)}"
            raise UsageError(f"--faults {text}: it names no {FAULTS[kind]}", hint)
        fault = FaultDecl(kind, target, Const(INT, int(budget or 1)))
        if added.setdefault((kind, target), fault) != fault:
            raise UsageError(f"--faults {text}: this fault is given twice")
    decl = replace(decl, faults=tuple((declared | added).values()), expect=None)
    return replace(model, instances={**model.instances, name: decl})
