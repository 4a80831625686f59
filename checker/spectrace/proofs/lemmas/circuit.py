"""Evaluates Boolean Z3 terms over the bits of a state in many states at once, without the solver.

The lemma search needs the truth of its atoms in thousands of sampled states, and the random walks
that sample them need the guards and effects of all actions. So the terms are translated into a list
of AND gates, which a native kernel runs.

States are bit-sliced: an array has one row of 64-bit words for each bit of the state, and each bit
position in a row (a *lane*) is one state. One AND of two words thus serves 64 states.

An *operand* is twice the number of a node, plus 1 if it is negated, so `^ 1` negates it. Node 0 is
false, then come the inputs, and then the gates. A gate is stored as the number of its operands,
followed by these. With the inputs a and b, `a and not b` is the gate `2, 2, 5`.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import numpy as np
import z3
from numpy.typing import NDArray

from spectrace.core.interface.search import KernelModule
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.bits import Bit

KERNELS = KernelModule(Path(__file__).parent.parent / "kernels" / "circuits.py")
BLOCK_WORDS = 16  # evaluated at once, so that the values of all gates stay small

Sliced = NDArray[np.int64]  # [bit, word]
Flags = NDArray[np.uint8]  # [state, bit], each 0 or 1


def slice_states(states: Flags) -> Sliced:
    """The states bit-sliced. They are repeated to fill the last word."""
    lanes = -(-len(states) // 64) * 64
    filled = states[np.arange(lanes) % len(states)]
    packed = np.packbits(np.ascontiguousarray(filled.T), axis=1, bitorder="little")
    return packed.view(np.int64)


def unslice_states(sliced: Sliced) -> Flags:
    """The inverse of `slice_states`."""
    return np.unpackbits(sliced.view(np.uint8), axis=1, bitorder="little").T


class Circuit:
    """Some terms over the bits of a state, as gates for proofs/kernels/circuits.py."""

    def __init__(self, inputs: Sequence[z3.BoolRef], outputs: Sequence[Bit]) -> None:
        self._inputs = len(inputs)
        # The operand of each term that is translated already, by the address of the term.
        self._operands = {bit.ast.value: 2 * node for node, bit in enumerate(inputs, 1)}
        self._nodes = len(inputs) + 1
        self._code: list[int] = []
        self._terms: list[Bit] = []  # keeps the addresses in use
        self.set_outputs(outputs)

    def set_outputs(self, outputs: Sequence[Bit]) -> None:
        """Chooses the terms that `evaluate` computes. They share the gates of earlier outputs."""
        self._terms += outputs
        results = np.array([self._add(bit) for bit in outputs], np.int64)
        self._gates = np.array(self._code, np.int64)
        self._rows = results >> 1
        # All ones for a negated output, and otherwise 0.
        self._flips = -(results & 1)[:, None]

    def evaluate(self, states: Sliced) -> Sliced:
        """Returns the truth of the outputs in the states, as a bit-sliced row for each."""
        results = np.empty((len(self._rows), states.shape[1]), np.int64)
        for start in range(0, states.shape[1], BLOCK_WORDS):
            block = states[:, start : start + BLOCK_WORDS]
            values = np.empty((self._nodes, block.shape[1]), np.int64)
            values[0] = 0
            values[1 : self._inputs + 1] = block
            KERNELS.evaluate_gates(self._gates, values, self._inputs + 1)
            results[:, start : start + BLOCK_WORDS] = values[self._rows] ^ self._flips
        return results

    def _add(self, bit: Bit) -> int:
        """Adds the gates of a term, and returns its operand. Terms may be too deep to recurse."""
        if isinstance(bit, bool):
            return int(bit)
        operands = self._operands
        stack: list[tuple[z3.Ast, list[z3.Ast] | None]] = [(bit.ast, None)]
        while stack:
            term, arguments = stack.pop()
            if term.value in operands:
                continue
            if arguments is None:
                arguments = direct.arguments(term)
                stack.append((term, arguments))
                stack += [(part, None) for part in arguments if part.value not in operands]
            else:
                inputs = [operands[argument.value] for argument in arguments]
                operands[term.value] = self._apply(direct.operator(term), inputs)
        return operands[bit.ast.value]

    def _apply(self, operator: int, inputs: list[int]) -> int:
        match operator:
            case z3.Z3_OP_NOT:
                return inputs[0] ^ 1
            case z3.Z3_OP_AND:
                return self._all(inputs)
            case z3.Z3_OP_OR:
                return self._all([operand ^ 1 for operand in inputs]) ^ 1
            case z3.Z3_OP_EQ:
                return self._choose(inputs[0], inputs[1], inputs[1] ^ 1)
            case z3.Z3_OP_ITE:
                return self._choose(*inputs)
        raise AssertionError(f"a term has the operator {operator}")

    def _all(self, inputs: list[int]) -> int:
        """Adds an AND gate, and returns its operand."""
        self._code += [len(inputs), *inputs]
        self._nodes += 1
        return 2 * (self._nodes - 1)

    def _choose(self, condition: int, then: int, otherwise: int) -> int:
        cases = [self._all([condition, then]), self._all([condition ^ 1, otherwise])]
        return self._apply(z3.Z3_OP_OR, cases)
