"""spectrace checks models of distributed protocols, and validates implementations against them.

    import spectrace

    result = spectrace.check("two_phase_commit", sizes={"RM": 4})
    assert result.verdict == "holds" and result.exhaustive
    print(result)  # the text that `spectrace check` prints
    for step in result.trace or ():  # the counterexample
        print(step.action, step.chosen, step.state)

Each command but `lsp`, `mcp` and `completion` has a function of its name; that of `explore` is
`explorer`, and that of `list` is `shipped`.  Results have `verdict`, `exit`, `lines()` and
`data()`.  Errors that the caller can correct are instances of `Error`.
`print(spectrace.docs("library"))` says more.
"""

import os
import sys

from spectrace import compat

if "types" not in sys.modules:  # a `types.py` beside the user's program would hide it
    sys.path.insert(0, os.path.dirname(os.__file__))
    __import__("types")
    del sys.path[0]

compat.install()

TYPE_CHECKING = False  # start.py reorders sys.path before any other module is imported
if TYPE_CHECKING:
    from spectrace.base.command_result import CommandResult
    from spectrace.base.errors import (
        AssumptionFails,
        AuditError,
        BindError,
        Diagnostic,
        Error,
        NoReplyError,
        SpecErrors,
        UnsupportedError,
        UsageError,
    )
    from spectrace.checking.api import check, explore, graph
    from spectrace.checking.mutants.api import weaken
    from spectrace.checking.scenario_api import scenario
    from spectrace.checking.simulation import Simulation, simulate
    from spectrace.checking.test_results import test
    from spectrace.checking.unused import unused
    from spectrace.conformance.api.extract import extract
    from spectrace.conformance.api.linearizable import linearizable
    from spectrace.conformance.api.mutate import mutate
    from spectrace.conformance.api.validate import validate
    from spectrace.conformance.logs.event_log import EventLog
    from spectrace.core.typed.instance import Instance
    from spectrace.core.typed.model import Model
    from spectrace.engines.results import Limits, Progress, Result, Step, Trace, Verdict
    from spectrace.loading.api import bind, load
    from spectrace.proving.api import prove
    from spectrace.tools.catalog import shipped
    from spectrace.tools.explorer.api import explorer
    from spectrace.tools.export import export
    from spectrace.tools.formatting import fmt
    from spectrace.tools.language_guide import guide
    from spectrace.tools.manual import docs
    from spectrace.tools.outline import show
    from spectrace.tools.sweeps.api import sweep
    from spectrace.tools.templates import new
    from spectrace_impl.compare.api import compare
    from spectrace_impl.runtime.simulation.api import run
    from spectrace_impl.runtime.store.api import client

    Answer = CommandResult
    Mistake = UsageError
    Unable = UnsupportedError
    Unanswered = NoReplyError

__version__ = "0.3.0"

_HOME = {  # name: the module that has it, imported when the name is first used
    "CommandResult": "spectrace.base.command_result",
    "AssumptionFails": "spectrace.base.errors",
    "AuditError": "spectrace.base.errors",
    "BindError": "spectrace.base.errors",
    "Diagnostic": "spectrace.base.errors",
    "Error": "spectrace.base.errors",
    "EventLog": "spectrace.conformance.logs.event_log",
    "Instance": "spectrace.core.typed.instance",
    "Limits": "spectrace.engines.results",
    "UsageError": "spectrace.base.errors",
    "Model": "spectrace.core.typed.model",
    "Progress": "spectrace.engines.results",
    "Result": "spectrace.engines.results",
    "Simulation": "spectrace.checking.simulation",
    "SpecErrors": "spectrace.base.errors",
    "Step": "spectrace.engines.results",
    "Trace": "spectrace.engines.results",
    "UnsupportedError": "spectrace.base.errors",
    "NoReplyError": "spectrace.base.errors",
    "Verdict": "spectrace.engines.results",
    "bind": "spectrace.loading.api",
    "check": "spectrace.checking.api",
    "client": "spectrace_impl.runtime.store.api",
    "compare": "spectrace_impl.compare.api",
    "docs": "spectrace.tools.manual",
    "explore": "spectrace.checking.api",
    "explorer": "spectrace.tools.explorer.api",
    "export": "spectrace.tools.export",
    "extract": "spectrace.conformance.api.extract",
    "fmt": "spectrace.tools.formatting",
    "graph": "spectrace.checking.api",
    "guide": "spectrace.tools.language_guide",
    "linearizable": "spectrace.conformance.api.linearizable",
    "load": "spectrace.loading.api",
    "mutate": "spectrace.conformance.api.mutate",
    "new": "spectrace.tools.templates",
    "prove": "spectrace.proving.api",
    "run": "spectrace_impl.runtime.simulation.api",
    "scenario": "spectrace.checking.scenario_api",
    "shipped": "spectrace.tools.catalog",
    "show": "spectrace.tools.outline",
    "simulate": "spectrace.checking.simulation",
    "sweep": "spectrace.tools.sweeps.api",
    "test": "spectrace.checking.test_results",
    "unused": "spectrace.checking.unused",
    "validate": "spectrace.conformance.api.validate",
    "weaken": "spectrace.checking.mutants.api",
}

_RENAMED = {  # names of earlier releases
    "Answer": "CommandResult",
    "Mistake": "UsageError",
    "Unable": "UnsupportedError",
    "Unanswered": "NoReplyError",
}

__all__ = [
    "Answer",
    "AssumptionFails",
    "AuditError",
    "BindError",
    "CommandResult",
    "Diagnostic",
    "Error",
    "EventLog",
    "Instance",
    "Limits",
    "Mistake",
    "Model",
    "NoReplyError",
    "Progress",
    "Result",
    "Simulation",
    "SpecErrors",
    "Step",
    "Trace",
    "Unable",
    "Unanswered",
    "UnsupportedError",
    "UsageError",
    "Verdict",
    "bind",
    "check",
    "client",
    "compare",
    "docs",
    "explore",
    "explorer",
    "export",
    "extract",
    "fmt",
    "graph",
    "guide",
    "linearizable",
    "load",
    "mutate",
    "new",
    "prove",
    "run",
    "scenario",
    "shipped",
    "show",
    "simulate",
    "sweep",
    "test",
    "unused",
    "validate",
    "weaken",
]


if not TYPE_CHECKING:  # a type checker that sees `__getattr__` accepts every name

    def __getattr__(name: str) -> object:
        if name in _RENAMED:
            return __getattr__(_RENAMED[name])
        if name in _HOME:
            import importlib

            from spectrace.system import USE_WSL, is_supported

            # classes work: a program there can write an EventLog
            if name.islower() and not is_supported():
                raise __getattr__("UsageError")(USE_WSL)
            found = globals()[name] = getattr(importlib.import_module(_HOME[name]), name)
            return found
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
