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

PYTEST_DONT_REWRITE: else pytest warns if a program has imported this package before it starts.
"""

import os
import sys

from spectrace import compat
from spectrace.base.version import __version__ as __version__

if "types" not in sys.modules:  # a `types.py` beside the user's program would hide it
    sys.path.insert(0, os.path.dirname(os.__file__))
    __import__("types")
    del sys.path[0]

compat.install()

TYPE_CHECKING = False  # start.py reorders sys.path before any other module is imported
if TYPE_CHECKING:  # for type checkers and editors; a test compares this with _EXPORTS
    from spectrace.base.command_result import CommandResult as CommandResult
    from spectrace.base.errors import AssumptionFails as AssumptionFails
    from spectrace.base.errors import AuditError as AuditError
    from spectrace.base.errors import BindError as BindError
    from spectrace.base.errors import Diagnostic as Diagnostic
    from spectrace.base.errors import Error as Error
    from spectrace.base.errors import NoReplyError as NoReplyError
    from spectrace.base.errors import SpecErrors as SpecErrors
    from spectrace.base.errors import UnsupportedError as UnsupportedError
    from spectrace.base.errors import UsageError as UsageError
    from spectrace.base.not_checked import NotChecked as NotChecked
    from spectrace.checking.api import check as check
    from spectrace.checking.api import explore as explore
    from spectrace.checking.mutants.api import weaken as weaken
    from spectrace.checking.scenario_api import scenario as scenario
    from spectrace.checking.simulation import Simulation as Simulation
    from spectrace.checking.simulation import simulate as simulate
    from spectrace.checking.spec.unused import unused as unused
    from spectrace.checking.state_space import graph as graph
    from spectrace.checking.state_space import state_space as state_space
    from spectrace.checking.test_results import test as test
    from spectrace.conformance.api.extract import extract as extract
    from spectrace.conformance.api.linearizable import linearizable as linearizable
    from spectrace.conformance.api.mutate import mutate as mutate
    from spectrace.conformance.api.validate import validate as validate
    from spectrace.conformance.api.watch import watch as watch
    from spectrace.conformance.logs.event_log import EventLog as EventLog
    from spectrace.conformance.watching.rejection import Rejection as Rejection
    from spectrace.conformance.watching.watcher import Watcher as Watcher
    from spectrace.engines.results import Limits as Limits
    from spectrace.engines.results import Progress as Progress
    from spectrace.engines.results import Result as Result
    from spectrace.engines.results import Step as Step
    from spectrace.engines.results import Trace as Trace
    from spectrace.engines.results import Verdict as Verdict
    from spectrace.models.loading.api import bind as bind
    from spectrace.models.loading.api import load as load
    from spectrace.proving.api import prove as prove
    from spectrace.spec.typed.instance import Instance as Instance
    from spectrace.spec.typed.model import Model as Model
    from spectrace.testing.api import drive as drive
    from spectrace.tools.catalog import shipped as shipped
    from spectrace.tools.explorer.api import explorer as explorer
    from spectrace.tools.export import export as export
    from spectrace.tools.formatting import fmt as fmt
    from spectrace.tools.language_guide import guide as guide
    from spectrace.tools.manual import docs as docs
    from spectrace.tools.outline import show as show
    from spectrace.tools.sweeps.api import sweep as sweep
    from spectrace.tools.templates import new as new
    from spectrace.tools.tlc.api import tlc as tlc
    from spectrace_impl.compare.api import compare as compare
    from spectrace_impl.runtime.simulation.api import run as run
    from spectrace_impl.runtime.store.api import client as client

    Answer = CommandResult
    Mistake = UsageError
    Unable = UnsupportedError
    Unanswered = NoReplyError

_EXPORTS = {  # the public names of each module, which is imported when one is first used
    "spectrace.base.command_result": ["CommandResult"],
    "spectrace.base.errors": [
        "AssumptionFails",
        "AuditError",
        "BindError",
        "Diagnostic",
        "Error",
        "NoReplyError",
        "SpecErrors",
        "UnsupportedError",
        "UsageError",
    ],
    "spectrace.base.not_checked": ["NotChecked"],
    "spectrace.checking.api": ["check", "explore"],
    "spectrace.checking.mutants.api": ["weaken"],
    "spectrace.checking.scenario_api": ["scenario"],
    "spectrace.checking.simulation": ["Simulation", "simulate"],
    "spectrace.checking.state_space": ["graph", "state_space"],
    "spectrace.checking.test_results": ["test"],
    "spectrace.checking.spec.unused": ["unused"],
    "spectrace.conformance.api.extract": ["extract"],
    "spectrace.conformance.api.linearizable": ["linearizable"],
    "spectrace.conformance.api.mutate": ["mutate"],
    "spectrace.conformance.api.validate": ["validate"],
    "spectrace.conformance.api.watch": ["watch"],
    "spectrace.conformance.logs.event_log": ["EventLog"],
    "spectrace.conformance.watching.rejection": ["Rejection"],
    "spectrace.conformance.watching.watcher": ["Watcher"],
    "spectrace.spec.typed.instance": ["Instance"],
    "spectrace.spec.typed.model": ["Model"],
    "spectrace.engines.results": ["Limits", "Progress", "Result", "Step", "Trace", "Verdict"],
    "spectrace.models.loading.api": ["bind", "load"],
    "spectrace.proving.api": ["prove"],
    "spectrace.testing.api": ["drive"],
    "spectrace.tools.catalog": ["shipped"],
    "spectrace.tools.explorer.api": ["explorer"],
    "spectrace.tools.export": ["export"],
    "spectrace.tools.formatting": ["fmt"],
    "spectrace.tools.language_guide": ["guide"],
    "spectrace.tools.manual": ["docs"],
    "spectrace.tools.outline": ["show"],
    "spectrace.tools.sweeps.api": ["sweep"],
    "spectrace.tools.templates": ["new"],
    "spectrace.tools.tlc.api": ["tlc"],
    "spectrace_impl.compare.api": ["compare"],
    "spectrace_impl.runtime.simulation.api": ["run"],
    "spectrace_impl.runtime.store.api": ["client"],
}

_RENAMED = {  # names of earlier releases
    "Answer": "CommandResult",
    "Mistake": "UsageError",
    "Unable": "UnsupportedError",
    "Unanswered": "NoReplyError",
}

_HOME = {name: module for module, names in _EXPORTS.items() for name in names}
_HOME |= {old: _HOME[new] for old, new in _RENAMED.items()}

if not TYPE_CHECKING:  # a type checker that sees `__getattr__` accepts every name
    __all__ = sorted(_HOME)

    def __getattr__(name: str) -> object:
        if name not in _HOME:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        import importlib

        from spectrace.system import IS_WINDOWS, POSIX_COMMANDS

        if IS_WINDOWS and name in POSIX_COMMANDS:  # only the call fails, so `import *` works
            from spectrace.base.exits import require_posix

            return lambda *_, **__: require_posix(f"spectrace.{name}")
        value = getattr(importlib.import_module(_HOME[name]), _RENAMED.get(name, name))
        globals()[name] = value
        return value


def __dir__() -> list[str]:
    return sorted({*globals(), *_HOME})
