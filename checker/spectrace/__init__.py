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

from spectrace.core.base.version import __version__ as __version__


def _keep_imports_eager() -> None:
    """Exempts our modules if the program makes all imports lazy, as Python 3.15 can.

    They defer their slow imports themselves. The others must not wait: drivers replace clocks and
    locks, and a name that is resolved meanwhile would keep the replacement.
    """
    if getattr(sys, "get_lazy_imports", str)() == "all":
        others = vars(sys)["get_lazy_imports_filter"]() or (lambda *_: True)

        def may_wait(importer: object, *imported: object) -> object:
            is_ours = str(importer).partition(".")[0] in ("spectrace", "spectrace_impl")
            return not is_ours and others(importer, *imported)

        vars(sys)["set_lazy_imports_filter"](may_wait)


_keep_imports_eager()

if "types" not in sys.modules:  # a `types.py` beside the user's program would hide it
    sys.path.insert(0, os.path.dirname(os.__file__))
    __import__("types")
    del sys.path[0]

TYPE_CHECKING = False  # start.py reorders sys.path before any other module is imported
if TYPE_CHECKING:  # for type checkers and editors; a test compares this with _EXPORTS
    from spectrace.core.authoring.export import export as export
    from spectrace.core.authoring.formatting import fmt as fmt
    from spectrace.core.authoring.outline import show as show
    from spectrace.core.authoring.templates import new as new
    from spectrace.core.base.command_result import CommandResult as CommandResult
    from spectrace.core.base.errors import AssumptionFails as AssumptionFails
    from spectrace.core.base.errors import AuditError as AuditError
    from spectrace.core.base.errors import BindError as BindError
    from spectrace.core.base.errors import Diagnostic as Diagnostic
    from spectrace.core.base.errors import Error as Error
    from spectrace.core.base.errors import NoReplyError as NoReplyError
    from spectrace.core.base.errors import SpecErrors as SpecErrors
    from spectrace.core.base.errors import UnsupportedError as UnsupportedError
    from spectrace.core.base.errors import UsageError as UsageError
    from spectrace.core.base.not_checked import NotChecked as NotChecked
    from spectrace.core.checking.api import check as check
    from spectrace.core.checking.api import explore as explore
    from spectrace.core.checking.scenario_api import scenario as scenario
    from spectrace.core.checking.simulation import Simulation as Simulation
    from spectrace.core.checking.simulation import simulate as simulate
    from spectrace.core.checking.spec.unused import unused as unused
    from spectrace.core.checking.state_space import graph as graph
    from spectrace.core.checking.state_space import state_space as state_space
    from spectrace.core.checking.test_results import test as test
    from spectrace.core.engines.results import Limits as Limits
    from spectrace.core.engines.results import Progress as Progress
    from spectrace.core.engines.results import Result as Result
    from spectrace.core.engines.results import Step as Step
    from spectrace.core.engines.results import Trace as Trace
    from spectrace.core.engines.results import Verdict as Verdict
    from spectrace.core.explorer.api import explorer as explorer
    from spectrace.core.manual.catalog import shipped as shipped
    from spectrace.core.manual.guide import guide as guide
    from spectrace.core.manual.pages import docs as docs
    from spectrace.core.models.loading.api import bind as bind
    from spectrace.core.models.loading.api import load as load
    from spectrace.core.spec.typed.instance import Instance as Instance
    from spectrace.core.spec.typed.model import Model as Model
    from spectrace.drivers.api import drive as drive
    from spectrace.experiments.mutants.api import weaken as weaken
    from spectrace.experiments.sweeps.api import sweep as sweep
    from spectrace.histories.api import linearizable as linearizable
    from spectrace.logs.api.extract import extract as extract
    from spectrace.logs.api.mutate import mutate as mutate
    from spectrace.logs.api.validate import validate as validate
    from spectrace.logs.api.watch import watch as watch
    from spectrace.logs.files.event_log import EventLog as EventLog
    from spectrace.logs.watching.rejection import Rejection as Rejection
    from spectrace.logs.watching.watcher import Watcher as Watcher
    from spectrace.proofs.api import prove as prove
    from spectrace.races.specless.api import race as race
    from spectrace.tlc_cli.api import tlc as tlc
    from spectrace_impl.compare.api import compare as compare
    from spectrace_impl.runtime.api import prepare_cluster as prepare_cluster
    from spectrace_impl.runtime.detector import Detector as Detector
    from spectrace_impl.runtime.node.embedded import Node as Node
    from spectrace_impl.runtime.simulation.api import run as run
    from spectrace_impl.runtime.store.api import client as client
    from spectrace_impl.runtime.store.caller import Client as Client

# The public names of each module, which is imported when one of them is first used. They are not
# read from the imports above, since that needs `re`, and sys.path may not be in order yet.
_EXPORTS = {
    "spectrace.core.base.command_result": ["CommandResult"],
    "spectrace.core.base.errors": [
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
    "spectrace.core.base.not_checked": ["NotChecked"],
    "spectrace.core.checking.api": ["check", "explore"],
    "spectrace.experiments.mutants.api": ["weaken"],
    "spectrace.core.checking.scenario_api": ["scenario"],
    "spectrace.core.checking.simulation": ["Simulation", "simulate"],
    "spectrace.core.checking.state_space": ["graph", "state_space"],
    "spectrace.core.checking.test_results": ["test"],
    "spectrace.core.checking.spec.unused": ["unused"],
    "spectrace.logs.api.extract": ["extract"],
    "spectrace.histories.api": ["linearizable"],
    "spectrace.logs.api.mutate": ["mutate"],
    "spectrace.logs.api.validate": ["validate"],
    "spectrace.logs.api.watch": ["watch"],
    "spectrace.logs.files.event_log": ["EventLog"],
    "spectrace.logs.watching.rejection": ["Rejection"],
    "spectrace.logs.watching.watcher": ["Watcher"],
    "spectrace.core.spec.typed.instance": ["Instance"],
    "spectrace.core.spec.typed.model": ["Model"],
    "spectrace.core.engines.results": ["Limits", "Progress", "Result", "Step", "Trace", "Verdict"],
    "spectrace.core.models.loading.api": ["bind", "load"],
    "spectrace.proofs.api": ["prove"],
    "spectrace.drivers.api": ["drive"],
    "spectrace.races.specless.api": ["race"],
    "spectrace.core.manual.catalog": ["shipped"],
    "spectrace.core.explorer.api": ["explorer"],
    "spectrace.core.authoring.export": ["export"],
    "spectrace.core.authoring.formatting": ["fmt"],
    "spectrace.core.manual.guide": ["guide"],
    "spectrace.core.manual.pages": ["docs"],
    "spectrace.core.authoring.outline": ["show"],
    "spectrace.experiments.sweeps.api": ["sweep"],
    "spectrace.core.authoring.templates": ["new"],
    "spectrace.tlc_cli.api": ["tlc"],
    "spectrace_impl.compare.api": ["compare"],
    "spectrace_impl.runtime.api": ["prepare_cluster"],
    "spectrace_impl.runtime.node.embedded": ["Node"],
    "spectrace_impl.runtime.store.caller": ["Client"],
    "spectrace_impl.runtime.detector": ["Detector"],
    "spectrace_impl.runtime.simulation.api": ["run"],
    "spectrace_impl.runtime.store.api": ["client"],
}

_HOME = {name: module for module, names in _EXPORTS.items() for name in names}

if not TYPE_CHECKING:  # a type checker that sees `__getattr__` accepts every name
    __all__ = sorted(_HOME)

    def __getattr__(name: str) -> object:
        if name not in _HOME:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        from spectrace.core.base.lazy import import_name
        from spectrace.core.system import IS_WINDOWS, POSIX_COMMANDS

        # only the call fails, so `import *` works
        if IS_WINDOWS and name in (*POSIX_COMMANDS, "Node", "prepare_cluster"):
            from spectrace.core.base.exits import require_posix

            return lambda *_, **__: require_posix(f"spectrace.{name}")
        value = import_name(_HOME[name], name)
        globals()[name] = value
        return value


def __dir__() -> list[str]:
    return sorted({*globals(), *_HOME})
