"""Turns units into machine code: all of them quickly, and the busy ones again with optimisation."""

from __future__ import annotations

import re
import threading
from collections.abc import Iterable
from contextlib import suppress
from functools import cache
from typing import Any

import llvmlite.binding as llvm
import numpy as np
from numpy.typing import NDArray

from spectrace.core.base.threads import start_thread
from spectrace.core.engines.native.jit.machine import create_engine, create_target_machine
from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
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
from spectrace.core.engines.native.tla.heap import ACCESS, OPERATORS, SCALARS, SEQUENTIAL, STEPS
from spectrace.core.engines.native.tla.rewriting import count_uses
from spectrace.core.engines.native.tla.units import Mode, Unit, Units
from spectrace.core.engines.native.tla.writer import Operand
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
"""For contexts that have a bank of registers."""
WALKS = get_kernels("walks/tla_walks")

# Optimising a unit takes about as long as it saves in this many runs, whatever its length.
BUSY_RUNS = 200_000
LOOP_FACTOR = 8  # a run of a unit with a loop counts as this many
MIN_LOOKUPS_PER_HIT = 8  # a memo with fewer hits than one in this many lookups is not worth it

_DEFINITION = re.compile(r"^define i64 @(\w+)(\(.*?\)) nounwind \{$(.*?)^\}$", re.M | re.S)


class Linker:
    """The table of the functions of a model's units.

    in_background: optimise in a thread of its own, so that those of the search need not wait.
    """

    def __init__(self, units: Units, rules: Rules, in_background: bool) -> None:
        self.functions = np.zeros(h.MAX_UNITS, np.int64)
        """The address of each unit's code."""
        self._units = units
        self._rules = rules
        self._in_background = in_background
        self._optimising: threading.Thread | None = None
        self._engines: list[Any] = []  # they own the code
        self._unoptimised: list[Unit] = []

    def compile_pending(self) -> None:
        """Compiles the units that have no code yet, and those that they need."""
        pending = self._units.pending
        for unit in pending:
            count_uses(self._units.uses, unit.term)
        if pending:
            module = self._write_module(pending, inline=False)  # the list grows meanwhile
            self._install(_compile(module, optimise=False), pending)
            self._unoptimised += pending
            self._units.pending = []

    def optimise(self, records: NDArray[np.int64], busy_runs: int = BUSY_RUNS) -> None:
        """Optimises the units that have been busy. Other threads may be running them.

        records: the sums of the records of the units over all threads.
        """
        if self._optimising and self._optimising.is_alive():
            return
        runs = records[:, h.RUNS].tolist()
        hits = records[:, h.HITS].tolist()

        def weigh(unit: Unit) -> int:
            return int(runs[unit.number] * (LOOP_FACTOR if unit.has_loop else 1))

        if all(weigh(unit) < 2 * busy_runs for unit in self._unoptimised):
            return  # wait for more to come together
        if not synchronise_code():
            return  # running threads could not safely switch to new code
        for number, unit in self._units.by_number.items():
            is_missed = runs[number] > MIN_LOOKUPS_PER_HIT * hits[number] + busy_runs // 4
            is_cheap = unit.mode is not Mode.REFERENCE and not unit.has_loop
            unit.skips_memo |= is_missed and is_cheap and bool(unit.keys)
        busy = [unit for unit in self._unoptimised if weigh(unit) >= busy_runs]
        module = self._write_module(busy, inline=True)
        self.compile_pending()
        self._unoptimised = [unit for unit in self._unoptimised if unit not in busy]

        def install() -> None:
            self._install(_compile(module, optimise=True), busy)

        if self._in_background:
            with suppress(RuntimeError):  # the system allows no more threads
                self._optimising = start_thread(install, daemon=False)
                return
        install()

    def _install(self, engine: Any, units: Iterable[Unit]) -> None:
        self._engines.append(engine)
        for unit in units:
            self.functions[unit.number] = engine.get_function_address(f"unit{unit.number}")

    def _write_module(self, units: Iterable[Unit], inline: bool) -> str:
        definitions, declarations = _read_short_kernels() if inline else ({}, [])
        inlined = {}

        def name_kernel(kernel: str) -> str:
            if kernel not in definitions:
                return _address_kernel(kernel)
            inlined[kernel] = definitions[kernel]
            return f"@kernel.{kernel}"

        functions = []
        for unit in units:
            code = Emitter(self._units, unit, self._rules, name_kernel)
            with registers.savepoint(code):
                result = _write_body(code, unit)
            functions.append(code.finish(f"unit{unit.number}", result))
            unit.has_loop = code.has_loop
        return "\n".join([*functions, *inlined.values(), *declarations])


def _compile(ir: str, optimise: bool) -> Any:
    """An engine with the code of a module.

    Inlining and register allocation give the speed; LLVM's usual passes would triple the time.
    """
    target = create_target_machine(opt=int(optimise))
    module = llvm.parse_assembly(ir)
    module.verify()
    if optimise:
        passes = llvm.create_new_module_pass_manager()
        passes.add_always_inliner_pass()
        passes.add_sroa_pass()
        passes.add_instruction_combine_pass()
        passes.add_jump_threading_pass()
        passes.add_simplify_cfg_pass()
        options = llvm.create_pipeline_tuning_options(speed_level=1)
        passes.run(module, llvm.create_pass_builder(target, options))
    return create_engine(bytes(target.emit_object(module)))


def _write_body(code: Emitter, unit: Unit) -> Operand:
    term = unit.term
    if unit.mode is Mode.VALUE:
        is_known = is_constant(term) and code.units.encode_constant(term)
        return is_known or code.evaluate(term)
    if unit.mode is Mode.FORMULA:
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
    if term.kind in (Kind.VARIABLE, Kind.BOUND):
        return code.value(term)
    return code.recall(code.units.get(Mode.FORMULA, term))


@cache
def _address_kernel(kernel: str) -> str:
    """A kernel's address as an operand.

    A call by symbol would take three times as long to compile, which is more than a cache saves.
    """
    modules = ACCESS, OPERATORS, SCALARS, STEPS, registers.REGISTERS, WALKS, SEQUENTIAL
    module = next(module for module in modules if module.defines(kernel))
    return f"inttoptr (i64 {module.address(kernel)} to ptr)"


@cache
def _read_short_kernels() -> tuple[dict[str, str], list[str]]:
    """The definition of each kernel to inline, and the declarations that these need."""
    text = ACCESS.read_ir()
    definitions = {
        name: f"define internal i64 @kernel.{name}{parameters} alwaysinline {{{body}}}"
        for name, parameters, body in _DEFINITION.findall(text)
    }
    return definitions, re.findall(r"^declare .*", text, re.M)
