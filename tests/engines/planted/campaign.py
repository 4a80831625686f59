"""Plants each bug of bugs.py, checks large models with the default audit, and prints the outcomes.

    python tests/engines/planted/campaign.py          the pairs in wrong.json
    python tests/engines/planted/campaign.py --all    all pairs; writes wrong.json
    python tests/engines/planted/campaign.py --macro  the bugs of `--reduce`, with macro steps

wrong.json has the pairs of a bug and a model whose result the bug changes, whether or not that is
stopped. To save time, it has only the first false trace of each bug. Each check runs in a process of
its own, and nothing in it depends on the clock.
"""

import gc
import importlib
import json
import os
import resource
import sys
from functools import cache
from pathlib import Path
from types import CodeType, FunctionType

from bugs import AREAS, MACRO_STEPS, REDUCTION, TLA

import spectrace
from spectrace.core.base import cache as disk_cache
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.auditing import search as audit
from spectrace.core.engines.native import compilation, run
from spectrace.core.engines.native.tla import heap, machine

HERE = Path(__file__).parent
WRONG = HERE / "wrong.json"
MAX_STATES = 200_000  # a bug may make the search endless
MAX_CPU_SECONDS = 60
REDUCED = {"reduce": True, "max_depth": 1000}  # single steps

SPECS = {
    "raft": {"spec": "raft", "instance": "small"},
    "raft, violated": {"spec": "raft", "instance": "any_log"},
    "paxos_commit": {"spec": "paxos_commit", "instance": "small"},
    "paxos, violated": {"spec": "paxos", "instance": "amnesia"},
}
PLAIN = HERE.parents[2] / "benchmarks" / "plain" / "development"
MACRO_SPECS = {
    "paxos, reduced": {"spec": "paxos", "instance": "three_ballots", "reduce": True},
    "hermes": {
        "spec": PLAIN / "hermes.spec",
        "sizes": {"nodes": 3, "max_version": 1},
        "reduce": True,
    },
    "maekawa, violated": {"spec": PLAIN / "maekawa.spec", "instance": "flawed", "reduce": True},
}
MODULES = {
    config: {
        "spec": HERE / f"{module}.tla",
        "config": HERE / f"{config}.cfg",
        "library": HERE.parents[2] / "benchmarks" / "tla",
        "engine": "compiled",
    }
    for module, configs in {"Mutex": ("", "Hasty"), "Ballots": ("", "Split")}.items()
    for config in (module + suffix for suffix in configs)
}


@cache
def compile_bug(bug):
    """The code of a module with the bug."""
    path = importlib.import_module(f"spectrace.{bug.module}").__file__
    source = Path(path).read_text()
    assert source.count(bug.right) == 1, f"{bug.right!r} must occur once in {bug.module}"
    return compile(source.replace(bug.right, bug.wrong), path, "exec")


def plant(bug):
    """Replaces the code of the functions that the bug changes."""
    path = compile_bug(bug).co_filename
    changed = {}
    todo = [compile_bug(bug)]
    for code in todo:
        changed[code.co_qualname, code.co_firstlineno] = code
        todo += [constant for constant in code.co_consts if isinstance(constant, CodeType)]
    gc.unfreeze()
    for function in gc.get_objects():
        if type(function) is FunctionType and (code := function.__code__).co_filename == path:
            function.__code__ = changed[code.co_qualname, code.co_firstlineno]


def isolate(optimised):
    """Compiles afresh, and keeps the clock out of the search and the audit."""
    compilation.program_cache.get_cache_key = lambda _: None
    run.Exploration._plan_upgrade = lambda _: None
    run.Exploration.predicts_long_search = lambda _: optimised
    run.Exploration.is_long = property(lambda _: optimised, lambda *_: None)
    machine.Machine.optimise = lambda _: None
    find_function = heap.find_c_function
    heap.find_c_function = lambda name: find_function(name.replace("clock_gettime", "getpid"))
    audit.deadline = lambda *_: None


def summarise(result):
    if result.verdict == "violated" and result.trace is None:
        return ["unreached", result.property]
    if result.verdict != "holds":
        return [result.verdict, result.property]
    return [result.verdict, result.distinct_states, result.transitions]


def check(model, area, bug):
    """The result of the search before any audit, and what has stopped it, if anything."""
    isolate(optimised=area == "memos")  # unoptimised code for a `.spec` has no memos
    if bug:
        disk_cache.write = lambda *_: None
        plant(bug)
    audited = []
    run_audit = audit.SearchAudit.run

    def record_and_run(self, *limits):
        audited.append(summarise(self.result))
        return run_audit(self, *limits)

    audit.SearchAudit.run = record_and_run
    request = (SPECS | MACRO_SPECS | MODULES)[model] | (REDUCED if area == "reduction" else {})
    try:
        result = spectrace.check(**request, threads=1, swarm=False, max_states=MAX_STATES)
    except Disagreement:
        return ["refuted"], "confirmation"
    except spectrace.AuditError as error:
        return audited[-1], error.text.splitlines()[2].partition("interpreter ")[2]
    assert bug or result.verdict != "holds" or not result.audit.complete, "the model is too small"
    return summarise(result), None


def check_in_child(model, area, bug=None):
    """As `check`; None if the bug ends the process or raises an exception."""
    reader, writer = os.pipe()
    if not (child := os.fork()):
        try:
            resource.setrlimit(resource.RLIMIT_CPU, (MAX_CPU_SECONDS, MAX_CPU_SECONDS))
            resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
            os.write(writer, json.dumps(with_deep_stack(check)(model, area, bug)).encode())
        except Exception as error:
            print(f"{model}: {error!r}"[:200], file=sys.stderr, flush=True)
        finally:
            os._exit(0)
    os.close(writer)
    with open(reader) as pipe:
        text = pipe.read()
    os.waitpid(child, 0)
    return json.loads(text) if text else None


@cache
def find_right_result(model, reduce):
    result, stopped_by = check_in_child(model, "reduction" if reduce else None)
    assert not stopped_by, stopped_by
    return result


def classify(model, area, bug):
    """What is wrong with the result, and what has stopped it."""
    compile_bug(bug)  # here, where a line that has changed is an error and not a crash of the check
    right = find_right_result(model, area == "reduction")
    result, stopped_by = check_in_child(model, area, bug) or (None, None)
    if result is None or result[0] == "unknown":
        return "no result", stopped_by
    if result == right:
        return "right", stopped_by
    if result[0] == "holds":
        return "wrong count" if right[0] == "holds" else "wrong holds", stopped_by
    if result[0] == "unreached":
        return "unreached goal", stopped_by
    # The reference has confirmed any other failure with a trace, so the model has that one too.
    return "false trace" if stopped_by or right[0] == "holds" else "right", stopped_by


def report(model, area, name, bug):
    """Prints a line for a pair, and returns what is wrong with its result."""
    kind, stopped_by = classify(model, area, bug)
    case = {"area": area, "bug": name, "model": model}
    print(json.dumps(case | {"result": kind, "stopped_by": stopped_by}), flush=True)
    return kind


def try_macro_steps():
    for name, bug in (MACRO_STEPS | REDUCTION).items():
        for model in MACRO_SPECS:
            report(model, "macro steps", name, bug)


def import_checkers():
    for module in ("spec.audit", "tla.audit"):  # imported once, and not in each child
        importlib.import_module(f"spectrace.core.checking.{module}")
    for module in (
        "core.checking.spec.loader",
        "core.checking.tla.loader",
        "core.engines.native.codegen.compile",
    ):
        importlib.import_module(f"spectrace.{module}")


def main(tries_all):
    listed = {} if tries_all else json.loads(WRONG.read_text())
    wrong = {}
    has_false_trace = set()
    for area, bugs in AREAS.items():
        for name, bug in bugs.items():
            models = MODULES if bug.module.startswith(TLA) else SPECS
            for model in models if tries_all else listed.get(name, ()):
                kind = report(model, area, name, bug)
                is_first = kind == "false trace" and name not in has_false_trace
                if is_first:
                    has_false_trace.add(name)
                if is_first or kind in ("wrong holds", "wrong count", "unreached goal"):
                    wrong.setdefault(name, []).append(model)
    if tries_all:
        WRONG.write_text(json.dumps(wrong, indent=1) + "\n")


if __name__ == "__main__":
    if os.environ.get("PYTHONHASHSEED") != "0":  # what some bugs do depends on the order in sets
        os.execve(sys.executable, [sys.executable, *sys.argv], os.environ | {"PYTHONHASHSEED": "0"})
    import_checkers()
    if "--macro" in sys.argv:
        try_macro_steps()
    else:
        main("--all" in sys.argv)
