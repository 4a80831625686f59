"""spectrace checks models of distributed protocols, and validates implementations against them.

    import spectrace

    result = spectrace.check("two_phase_commit", sizes={"RM": 4})
    assert result.verdict == "holds" and result.exhaustive
    print(result)  # the text that `spectrace check` prints
    for step in result.trace or ():  # the counterexample
        print(step.action, step.chosen, step.state)

Each command but `lsp`, `mcp` and `completion` has a function of its name; that of `explore` is `explorer`, and that of `list`
is `shipped`.  Results have `verdict`, `exit`, `lines()` and `data()`.  Errors that the caller can correct are instances of
`Error`.  `print(spectrace.docs("library"))` says more.
"""

TYPE_CHECKING = False  # `typing` is slow to import, and spectrace.pth imports this file whenever Python starts
if TYPE_CHECKING:
    from spectrace.checker.answer import CommandResult
    from spectrace.checker.checking.api import bind, check, explore, graph, load
    from spectrace.checker.checking.unused import unused
    from spectrace.checker.commands.docs import docs
    from spectrace.checker.commands.explore import explorer
    from spectrace.checker.commands.export import export
    from spectrace.checker.commands.extract import extract
    from spectrace.checker.commands.fmt import fmt
    from spectrace.checker.commands.guide import guide
    from spectrace.checker.commands.linearizable import linearizable
    from spectrace.checker.commands.list import shipped
    from spectrace.checker.commands.mutate import mutate
    from spectrace.checker.commands.new import new
    from spectrace.checker.commands.prove import prove
    from spectrace.checker.commands.scenario import scenario
    from spectrace.checker.commands.show import show
    from spectrace.checker.commands.simulate import Simulation, simulate
    from spectrace.checker.commands.sweep import sweep
    from spectrace.checker.commands.test import test
    from spectrace.checker.commands.validate import validate
    from spectrace.checker.commands.weaken import weaken
    from spectrace.checker.conformance.logs.event_log import EventLog
    from spectrace.checker.core.instance import Instance
    from spectrace.checker.core.model import Model
    from spectrace.checker.errors import (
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
    from spectrace.checker.verdict import Limits, Progress, Result, Step, Trace, Verdict
    from spectrace.impl.commands.client import client
    from spectrace.impl.commands.compare import compare
    from spectrace.impl.commands.run import run

    Answer = CommandResult
    Mistake = UsageError
    Unable = UnsupportedError
    Unanswered = NoReplyError

__version__ = "0.3.0"

_HOME = {  # name: the module that has it, imported when the name is first used
    "CommandResult": "checker.answer",
    "AssumptionFails": "checker.errors",
    "AuditError": "checker.errors",
    "BindError": "checker.errors",
    "Diagnostic": "checker.errors",
    "Error": "checker.errors",
    "EventLog": "checker.conformance.logs.event_log",
    "Instance": "checker.core.instance",
    "Limits": "checker.verdict",
    "UsageError": "checker.errors",
    "Model": "checker.core.model",
    "Progress": "checker.verdict",
    "Result": "checker.verdict",
    "Simulation": "checker.commands.simulate",
    "SpecErrors": "checker.errors",
    "Step": "checker.verdict",
    "Trace": "checker.verdict",
    "UnsupportedError": "checker.errors",
    "NoReplyError": "checker.errors",
    "Verdict": "checker.verdict",
    "bind": "checker.checking.api",
    "check": "checker.checking.api",
    "client": "impl.commands.client",
    "compare": "impl.commands.compare",
    "docs": "checker.commands.docs",
    "explore": "checker.checking.api",
    "explorer": "checker.commands.explore",
    "export": "checker.commands.export",
    "extract": "checker.commands.extract",
    "fmt": "checker.commands.fmt",
    "graph": "checker.checking.api",
    "guide": "checker.commands.guide",
    "linearizable": "checker.commands.linearizable",
    "load": "checker.checking.api",
    "mutate": "checker.commands.mutate",
    "new": "checker.commands.new",
    "prove": "checker.commands.prove",
    "run": "impl.commands.run",
    "scenario": "checker.commands.scenario",
    "shipped": "checker.commands.list",
    "show": "checker.commands.show",
    "simulate": "checker.commands.simulate",
    "sweep": "checker.commands.sweep",
    "test": "checker.commands.test",
    "unused": "checker.checking.unused",
    "validate": "checker.commands.validate",
    "weaken": "checker.commands.weaken",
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

            if name.islower() and not is_supported():  # classes work: a program there can write an EventLog
                raise __getattr__("UsageError")(USE_WSL)
            found = globals()[name] = getattr(importlib.import_module(f"spectrace.{_HOME[name]}"), name)
            return found
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
