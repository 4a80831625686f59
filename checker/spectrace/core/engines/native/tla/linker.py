"""The tiered JIT compiler for TLA+: compiles all code quickly, and hot code again with care.

A unit is a term with a function of its own (units.py). Most run too rarely to repay LLVM's
optimiser. So each counts its runs, and goes through these tiers:

    0  general code, unoptimised, which calls a precompiled kernel for each operator
    1  once it is busy: flat code, specialised to the shapes of the values so far (flat.py)
    2  once it is very busy: flat code with longer unrolled loops, and all of LLVM's passes

Flat code that meets another shape falls back on the general code, which counts as a *retry*. With
too many retries or bail-outs to the reference evaluator (`doubts`), the unit is written again for a
new sample. After MAX_FAILURES such wrong guesses, or if it has side effects, a busy unit gets
lightly optimised general code instead.

Units are called through a table, so their code can be replaced while threads run. Each thread
counts in a record for each unit its RUNS, its RETRIES, and the HITS of its memo, the cache of
its values. A unit *joins* if it rebuilds a variable that is stored in parts (partition.py).

machine.py calls `compile_pending` for new units, and from time to time `is_due` and `optimise`.
These two take:

    records     an entry for each unit's number, with its record summed over all threads; the
                columns are `h.RUNS` and so on (heap_fields.py)
    busy_runs   the weighted runs that make a unit busy: BUSY_RUNS, or fewer if the runs so far
                are only a sample of the work to come; tests lower it too

Code is first written as the text of LLVM IR into a `_Module`, and then installed: compiled, and
entered into the tables.
"""

from __future__ import annotations

import re
import threading
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from typing import Any

import llvmlite.binding as llvm
import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.children import map_halves
from spectrace.core.base.threads import start_thread
from spectrace.core.engines.native.jit.machine import (
    Effort,
    compile_with,
    create_engine,
    create_target_machine,
)
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.kernel_code import KernelModule, get_kernels
from spectrace.core.engines.native.tla import (
    bags,
    chance,
    effects,
    expressions,
    library,
    membership,
    registers,
    steps,
)
from spectrace.core.engines.native.tla.analysis import is_constant
from spectrace.core.engines.native.tla.emitter import Emitter, Rules
from spectrace.core.engines.native.tla.fallback import Fallback
from spectrace.core.engines.native.tla.flat import FlatEmitter, Profile
from spectrace.core.engines.native.tla.flat_parts import PartsEmitter
from spectrace.core.engines.native.tla.heap import (
    ACCESS,
    OPERATORS,
    PARTS,
    SCALARS,
    SEQUENTIAL,
    STEPS,
)
from spectrace.core.engines.native.tla.rewriting import count_uses
from spectrace.core.engines.native.tla.shapes import Shapes
from spectrace.core.engines.native.tla.units import Mode, Unit, Units
from spectrace.core.engines.native.tla.writer import Operand
from spectrace.core.system.cores import has_idle_core
from spectrace.core.system.memory import memory_in_use
from spectrace.core.system.native import synchronise_code
from spectrace.core.tla.semantics.terms import Kind, Term

RULES = Rules(
    values={
        **expressions.VALUES,
        **library.VALUES,
        **bags.VALUES,
        **effects.VALUES,
        **steps.VALUES,
    },
    tests={**expressions.TESTS, **library.TESTS, **bags.TESTS, **membership.TESTS},
)
STATEFUL_RULES = Rules({**RULES.values, **registers.VALUES, **chance.VALUES}, RULES.tests)
"""The rules for models that use the registers of `TLCSet`, or random values."""
WALKS = get_kernels("walks/tla_walks")

# Optimising a unit takes about as long as it saves in this many runs, whatever its length.
BUSY_RUNS = 200_000
# A run counts as so many if the unit has no loops, simple ones, or nested ones.
LOOP_FACTORS = (1, 8, 20)
# A run that joins counts as so many, by whether the unit generates steps, which add to the heap.
JOIN_FACTORS = {
    False: 10,
    True: 40,
}
FLAT_FACTOR = 3  # a run's least weight if flat code is possible: it gains more and compiles faster
MIN_LOOKUPS_PER_HIT = 8  # a memo with fewer hits than one in this many lookups is not worth it
MAX_LOOKUPS_PER_HIT = 24  # the same for a unit with loops, once it has run for long
LEVEL_FACTOR = 40  # level 2 takes this many times the weighted runs of level 1
LEVEL_RATIO = 6  # the check must also have run this many times as long as LLVM for the first level
RUNS_PER_RETRY = 50  # flat code is written again if more than one in so many runs is a retry
MIN_RETRIES = 1000  # so many retries are tolerated on top of that
DOUBT_RETRIES = 20  # a bail-out counts as so many retries
MAX_FAILURES = 3  # a unit whose flat code has been rejected so often gets general code
FORKED_LINES = 8000  # a fork compiles half of the general code of this length, if a core is idle
MAX_FORKED_BYTES = 1 << 29  # a larger process takes too long to fork
SLOW_LINES = 4000  # with full effort, these take a quarter of a second
POLL_SECONDS = 0.02

# For each level. Flat code is short and straight, so all of LLVM's passes gain only a fifth, and
# take four to eight times as long.
_EFFORTS = {1: Effort.QUICK, 2: Effort.FULL}
_UNROLLED_LINES = {1: 1000, 2: 2500}  # of the longest loop that is unrolled

# Matches a kernel in LLVM IR: its name, its parameters and its body.
_DEFINITION = re.compile(r"^define i64 @(\w+)(\(.*?\)) nounwind \{$(.*?)^\}$", re.M | re.S)


@dataclass
class _Tier:
    """The code that a unit has, and the counts at the time when it got it."""

    level: int = 0
    """0 if it is not optimised; else 1 or 2, also if it has got optimised general code."""
    failures: int = 0
    """How often its flat code has had to be replaced."""
    joins: bool = False
    """Does its general code join or split a variable?"""
    runs: int = 0
    retries: int = 0
    doubts: int = 0


class Linker:
    """Compiles a model's units, and holds the tables of their functions, by the units' numbers.

    rules: how to write the code for each operator.
    shapes: the guesses for flat code; None if there must be no flat code.
    in_background: optimise in a thread of its own, so that those of the search need not wait.
    """

    def __init__(
        self,
        units: Units,
        rules: Rules,
        fallback: Fallback,
        shapes: Shapes | None,
        in_background: bool,
    ) -> None:
        self.functions = np.zeros(h.MAX_UNITS, np.int64)
        """The address of each unit's fastest code."""
        self.general = np.zeros(h.MAX_UNITS, np.int64)
        """The address of each unit's general code, on which flat code falls back."""
        self._units = units
        self._rules = rules
        self._in_background = in_background
        self._optimising: threading.Thread | None = None
        self._stopping = threading.Event()
        self._has_slow_module = False  # among the last that were written
        self._engines: list[Any] = []  # they own the code
        self._tiers: dict[Unit, _Tier] = {}
        self._shapes = shapes
        self._fallback = fallback
        self._heap = fallback.heap
        self._started = time.process_time()
        self._first_level_seconds = 0.0

    def compile_pending(self) -> None:
        """Gives level 0 to the units that have no code yet, and to those that they need."""
        pending = self._units.pending
        for unit in pending:
            count_uses(self._units.uses, unit.term)
        if pending:
            module = _Module(Effort.NONE)
            for unit in pending:  # writing a unit appends the new units that it calls
                self._tiers[unit] = _Tier(joins=self._write_general(module, unit).joins)
            self._install(module)
            self._units.pending = []

    def is_due(self, records: NDArray[np.int64], busy_runs: int) -> bool:
        """Is there enough to optimise?

        Some unit must have twice the runs that `optimise` asks for, since it pays to wait until
        several units come together.
        """
        return not self._is_optimising() and bool(self._list_busy(records, 2 * busy_runs))

    def _is_optimising(self) -> bool:
        """Is the thread in the background at work? Raises the exception that has ended it."""
        if self._optimising and not self._optimising.is_alive():
            self._optimising.join()
            return False
        return self._optimising is not None

    def _list_busy(self, records: NDArray[np.int64], busy_runs: int) -> list[Unit]:
        """Returns the units that have earned their next level, or whose flat code must be replaced.

        A unit's runs since it last got code are weighted by how much optimising would save in each.
        """
        runs: list[int] = records[:, h.RUNS].tolist()
        retries = records[:, h.RETRIES].tolist()
        # Level 2 is slow to compile, so it waits until the check has run long compared with the
        # compile time of level 1. A `busy_runs` below the default shortens that wait in proportion.
        least_seconds = LEVEL_RATIO * self._first_level_seconds * min(busy_runs / BUSY_RUNS, 1)
        is_long = time.process_time() - self._started >= least_seconds

        def is_busy(unit: Unit, tier: _Tier) -> bool:
            new_runs = runs[unit.number] - tier.runs
            # The slice picks the factor for the loop depth, or the last one for deeper loops.
            weight = new_runs * LOOP_FACTORS[: unit.loop_depth + 1][-1]
            # The greatest factor that applies counts. A Boolean zeroes one that does not apply.
            if tier.level == 0:
                weight = max(weight, new_runs * FLAT_FACTOR * self._may_flatten(unit))
                return (
                    max(weight, new_runs * JOIN_FACTORS[unit.emits_steps] * tier.joins) >= busy_runs
                )
            if not self._may_flatten(unit):
                return False
            is_due = is_long and tier.level + 1 in _EFFORTS and weight >= LEVEL_FACTOR * busy_runs
            return is_due or self._has_failed(unit, runs[unit.number], retries[unit.number])

        return [unit for unit, tier in self._tiers.items() if is_busy(unit, tier)]

    def _has_failed(self, unit: Unit, runs: int, retries: int) -> bool:
        """Does its flat code often meet other shapes, or leave much to the reference evaluator?"""
        tier = self._tiers[unit]
        lost = retries - tier.retries + DOUBT_RETRIES * (self._count_doubts(unit) - tier.doubts)
        return tier.level > 0 and lost > MIN_RETRIES + (runs - tier.runs) // RUNS_PER_RETRY

    def _count_doubts(self, unit: Unit) -> int:
        """Returns a unit's bail-outs. Those in steps are all counted at the unit of `Next`."""
        number = self._heap.words[h.STEPS] if unit.emits_steps else unit.number
        return self._fallback.doubts[number]

    def _may_flatten(self, unit: Unit) -> bool:
        """May a unit get flat code?

        When flat code gives up, the general code repeats its work, so it must have no side effects.
        In a unit that generates steps, the code gives up just before an effect.
        """
        if not self._shapes or self._tiers[unit].failures >= MAX_FAILURES:
            return False
        # Only a unit for an action or for the initial predicate has a `goal`.
        if not (unit.goal and unit.emits_steps):
            return not unit.term.has_effects
        # Each effect makes the general code take the steps again, so they should be rare.
        return not (unit.goal.is_initial or self._fallback.has_had_effects)

    def optimise(self, records: NDArray[np.int64], busy_runs: int) -> None:
        """Gives new code to the units that have been busy. Other threads may be running them.

        Each such unit starts its counts afresh, and then one of three things happens:

        - If its flat code has failed, it is written again at the same level.
        - If the new flat code of other units has inlined it, and none of that code calls it, it is
          left as it is. Should it still be run, it will become busy again.
        - Otherwise it goes up a level.

        The new code is flat if `_may_flatten` allows that, and else lightly optimised general code.
        """
        if not synchronise_code():
            return  # running threads could not safely switch to new code
        runs, hits, retries = (records[:, field].tolist() for field in (h.RUNS, h.HITS, h.RETRIES))
        # New code bypasses the memo (the cache of values) of a cheap unit if it rarely hits.
        for number, unit in self._units.by_number.items():
            is_missed = runs[number] > MIN_LOOKUPS_PER_HIT * hits[number] + busy_runs // 4
            is_cheap = unit.mode is not Mode.REFERENCE and not unit.loop_depth
            is_useless = runs[number] > MAX_LOOKUPS_PER_HIT * hits[number] + 5 * busy_runs
            is_useless &= unit.mode is not Mode.REFERENCE
            unit.skips_memo |= ((is_missed and is_cheap) or is_useless) and bool(unit.keys)
        profile = Profile(runs, hits, frozenset(self._fallback.doubts))
        modules = {effort: _Module(effort) for effort in (Effort.LIGHT, *_EFFORTS.values())}
        called: set[Unit] = set()  # the units that the new flat code calls
        unused: set[Unit] = set()  # the units that the new flat code inlines, and never calls
        busy = self._list_busy(records, busy_runs)
        # The units in `unused` come last, since code that is written meanwhile may call them.
        while busy:
            unit = min(busy, key=lambda unit: (unit in unused, unit.number))
            busy.remove(unit)
            tier = self._tiers[unit]
            has_failed = self._has_failed(unit, runs[unit.number], retries[unit.number])
            tier.runs, tier.retries = runs[unit.number], retries[unit.number]
            tier.doubts = self._count_doubts(unit)
            if unit in unused and not has_failed:
                continue
            tier.failures += has_failed
            tier.level += not has_failed
            if self._may_flatten(unit):
                code = self._write_flat(modules[_EFFORTS[tier.level]], unit, profile)
                called |= code.called
                unused = (unused | code.inlined) - called
            else:
                self._write_general(modules[Effort.LIGHT], unit)
        self.compile_pending()  # the new code may call new units, which need code before it runs
        self._has_slow_module = modules[Effort.FULL].is_slow

        def install() -> None:
            for module in modules.values():
                is_dropped = module.effort is Effort.FULL and self._stopping.is_set()
                if module.functions and not is_dropped:
                    self._install(module)

        if self._in_background:
            with suppress(RuntimeError):  # the system allows no more threads
                self._optimising = start_thread(install, daemon=False)
                return
        install()

    def stop(self, only_subprocess: bool) -> None:
        """Ends the thread in the background, which finishes only what is quick to compile.

        The other units keep the code that they have. `optimise` may be called again.

        only_subprocess: leave the thread alone unless it has work for a subprocess.
        """
        if self._is_optimising() and (self._has_slow_module or not only_subprocess):
            assert self._optimising
            self._stopping.set()
            self._optimising.join()
            self._stopping.clear()

    def _install(self, module: _Module) -> None:
        """Compiles a module, and switches the tables to its functions."""
        started = time.thread_time()
        functions = list(module.functions.values())
        if module.effort is Effort.NONE and _is_worth_forking(functions):
            engine = create_engine(*map_halves(module.compile, functions))
        elif self._in_background and module.is_slow:
            if (code := self._compile_apart(module)) is None:
                return
            engine = create_engine(code)
        else:
            engine = create_engine(module.compile(functions))
        if module.effort is _EFFORTS[1]:
            self._first_level_seconds += time.thread_time() - started
        self._engines.append(engine)
        for unit in module.functions:
            address = engine.get_function_address(f"unit{unit.number}")
            if unit not in module.flat:
                self.general[unit.number] = address
            self.functions[unit.number] = address

    def _compile_apart(self, module: _Module) -> bytes | None:
        """Compiles in a subprocess, which `stop` can end. Returns None if that gives no code."""
        from spectrace.core.engines.native.jit.child_process import start_compilation

        functions = list(module.functions.values())
        try:
            job = start_compilation(module.write(functions), module.effort)
        except OSError:  # no process can be started
            return module.compile(functions)
        while not (job.has_ended or self._stopping.wait(POLL_SECONDS)):
            pass
        code: bytes | None = job.close()
        return code

    def _write_general(self, module: _Module, unit: Unit) -> Emitter:
        """Adds a unit's general code to a module, sets its `loop_depth`, and returns the
        emitter."""
        code = Emitter(self._units, unit, self._rules, module.name_kernel)
        with registers.savepoint(code):
            result = _write_body(code, unit)
        module.functions[unit] = code.finish(f"unit{unit.number}", result)
        unit.loop_depth = code.loop_depth
        return code

    def _write_flat(self, module: _Module, unit: Unit, profile: Profile) -> FlatEmitter:
        """Adds a unit's flat code to a module. The returned emitter knows what it calls and
        inlines."""
        assert self._shapes
        settings = self._shapes, profile, _write_body, _UNROLLED_LINES[self._tiers[unit].level]
        # `listed` has the variables that are stored in parts.
        emitter = PartsEmitter if self._units.partitions.listed else FlatEmitter
        code = emitter(self._units, unit, self._rules, module.name_kernel, *settings)
        module.functions[unit] = code.write_function(f"unit{unit.number}")
        module.flat.add(unit)
        self._heap.words[h.HAS_FLAT_STEPS] |= unit.emits_steps
        return code


class _Module:
    """The LLVM IR of some units that are compiled together.

    Unless the effort is NONE, it includes the short kernels that they call, so that LLVM can inline
    them.
    """

    def __init__(self, effort: Effort) -> None:
        self.effort = effort
        self.functions: dict[Unit, str] = {}
        self.flat: set[Unit] = set()
        self._definitions, self._declarations = _read_short_kernels() if effort else ({}, [])
        self._inlined: dict[str, str] = {}

    def name_kernel(self, kernel: str) -> str:
        """Returns the operand by which IR calls a kernel. A short one is added to the module."""
        if kernel not in self._definitions:
            return _address_kernel(kernel)
        self._inlined[kernel] = self._definitions[kernel]
        return f"@kernel.{kernel}"

    @property
    def is_slow(self) -> bool:
        """Does it take far longer to compile than to start a subprocess?"""
        return self.effort is Effort.FULL and _count_lines(self.functions.values()) >= SLOW_LINES

    def write(self, functions: Sequence[str]) -> str:
        """Returns the IR for some of the functions. They call each other through tables."""
        return "\n".join([*functions, *self._inlined.values(), *self._declarations])

    def compile(self, functions: Sequence[str]) -> bytes:
        return _compile(self.write(functions), self.effort)


def _count_lines(functions: Iterable[str]) -> int:
    return sum(text.count("\n") for text in functions)


def _is_worth_forking(functions: list[str]) -> bool:
    is_long = _count_lines(functions) >= FORKED_LINES
    return is_long and memory_in_use() <= MAX_FORKED_BYTES and has_idle_core()


def _compile(ir: str, effort: Effort) -> bytes:
    """Compiles LLVM IR to object code.

    Inlining and register allocation give most of the speed, so only FULL runs LLVM's usual passes.
    """
    if effort is Effort.FULL:
        return compile_with(ir, effort)
    target = create_target_machine(opt=int(effort is not Effort.NONE))
    module = llvm.parse_assembly(ir)
    module.verify()
    if effort is not Effort.NONE:
        passes = llvm.create_new_module_pass_manager()
        passes.add_always_inliner_pass()
        passes.add_sroa_pass()
        if effort is Effort.LIGHT:  # flat code is folded already
            passes.add_instruction_combine_pass()
            passes.add_jump_threading_pass()
        passes.add_simplify_cfg_pass()
        options = llvm.create_pipeline_tuning_options(speed_level=1)
        passes.run(module, llvm.create_pass_builder(target, options))
    if effort is Effort.QUICK:  # selects instructions quickly, but allocates registers with care
        for function in module.functions:
            if not function.is_declaration:
                function.add_function_attribute("noinline")
                function.add_function_attribute("optnone")
    return bytes(target.emit_object(module))


def _write_body(code: Emitter, unit: Unit) -> Operand:
    """Writes the code of a unit according to its mode, and returns the operand with its result.

        VALUE     evaluates the term
        FORMULA   does the same for a formula at the top level, such as an invariant
        WAYS      counts how often TLC passes the term as a guard
        VIEW      pushes the value of each operand on the thread's stack
        STEPS     emits a step for each way to satisfy the term

    `code.evaluate` applies a term's operator in place, while `code.value` may go through the term's
    own unit and its memo.
    """
    term = unit.term
    if unit.mode is Mode.VALUE:
        # This is the id of the constant's value, or false if that is not at hand.
        is_known = is_constant(term) and code.units.encode_constant(term)
        return is_known or code.evaluate(term)
    if unit.mode is Mode.FORMULA:  # it has no memo itself, but `value` may use one
        return code.evaluate(term) if term.kind is Kind.AND else code.value(term)
    if unit.mode is Mode.WAYS:
        return steps.count_ways_here(code, term)
    if unit.mode is Mode.VIEW:
        code.push_all([_evaluate_alone(code, part) for part in term.operands])
    else:
        assert unit.goal
        steps.solve(code, (term,), unit.goal)
    return h.TRUE


def _evaluate_alone(code: Emitter, term: Term) -> Operand:
    """Emits a part of a VIEW as a unit of its own, which the reference evaluator can take over."""
    if term.kind in (Kind.VARIABLE, Kind.BOUND):
        return code.value(term)
    return code.recall(code.units.get(Mode.FORMULA, term))


@cache
def _address_kernel(kernel: str) -> str:
    """A kernel's address as an operand.

    A call by symbol would take three times as long to compile, which is more than a cache saves.
    """
    return f"inttoptr (i64 {find_kernel(kernel).address(kernel)} to ptr)"


def find_kernel(kernel: str) -> KernelModule:
    modules = ACCESS, OPERATORS, SCALARS, STEPS, registers.REGISTERS, WALKS, SEQUENTIAL, PARTS
    return next(module for module in modules if module.defines(kernel))


@cache
def _read_short_kernels() -> tuple[dict[str, str], list[str]]:
    """The definition of each kernel to inline, and the declarations that these need."""
    text = ACCESS.read_ir()
    definitions = {
        name: f"define internal i64 @kernel.{name}{parameters} alwaysinline {{{body}}}"
        for name, parameters, body in _DEFINITION.findall(text)
    }
    rotation = "declare i64 @llvm.fshr.i64(i64, i64, i64)"
    return definitions, list(dict.fromkeys([*re.findall(r"^declare .*", text, re.M), rotation]))
