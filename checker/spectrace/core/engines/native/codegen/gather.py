"""Emits LLVM code that gathers single bits of a packed state into a mask, with few instructions.

lanes.py evaluates a quantifier for all its values at once, with one bit of a mask for each value.
For `forall a: A. voted[a]` it needs the mask whose bit a is the state's bit for `voted[a]`. The
positions are known at compile time, but moving each bit alone would take three instructions. So:

- Bits that move by the same distance share one shift and one `and`.
- With the x86 extension BMI2, bits that keep their order are moved together: `pext` packs the
  selected bits of a word, and `pdep` spreads them to their targets.
- If every bit is wanted several times in the same pattern, as under nested quantifiers, one copy is
  gathered and then multiplied: the bits `ba` times 0b0101 are `baba`.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from spectrace.core.engines.native.codegen.llvm.emit import Num, ones, signed
from spectrace.core.engines.native.codegen.llvm.module import Emitter

StateBit = tuple[bool, int, int]  # (in the next state?, word, bit in the word)
BitSource = StateBit | bool  # a bit of the state, or a constant
Move = tuple[int, int]  # (bit of the mask, bit of the word that it is taken from)


def make_mask(positions: Iterable[int]) -> int:
    """The constant with these bits set."""
    return signed(sum(1 << i for i in positions))


class BitGatherer:
    """Emits gathers from the states at `row` and `next_row`.

    Loaded words and finished masks are reused, so all gathers must be in one basic block.
    """

    def __init__(self, gen: Emitter, row: str, next_row: str) -> None:
        self._fn = gen.fn
        self._use_bmi2 = gen.module.use_bmi2
        self._row = row
        self._next_row = next_row
        self._words: dict[tuple[bool, int], Num] = {}
        self._masks: dict[tuple[BitSource, ...], Num] = {}

    def gather(self, sources: Sequence[BitSource]) -> Num:
        """The mask whose bit i is `sources[i]`."""
        key = tuple(sources)
        if key not in self._masks:
            self._masks[key] = self._emit_gather(sources)
        return self._masks[key]

    def _emit_gather(self, sources: Sequence[BitSource]) -> Num:
        fn = self._fn
        constant = make_mask(i for i, source in enumerate(sources) if source is True)
        # The positions in the mask at which each bit of the state is wanted.
        targets: dict[StateBit, list[int]] = {}
        moves: dict[tuple[bool, int], list[Move]] = {}  # by the word that they read
        for i, source in enumerate(sources):
            if not isinstance(source, bool):
                primed, word, bit = source
                targets.setdefault(source, []).append(i)
                moves.setdefault((primed, word), []).append((i, bit))

        # The distinct patterns of these positions, relative to the first of each.
        patterns = list({tuple(i - each[0] for i in each) for each in targets.values()})
        if len(patterns) == 1 and len(patterns[0]) == len(sources):
            # One bit fills the whole mask.
            ((primed, word, bit),) = targets
            value = fn.bit_field(self._load_word(primed, word), bit, 1)
            return fn.and_(fn.sub(0, value), ones(len(sources)))
        if len(patterns) == 1 and len(patterns[0]) > 1:
            # Each bit is repeated in the same pattern: gather it once, and multiply.
            first_copies: list[BitSource] = [False] * len(sources)
            for state_bit, positions in targets.items():
                first_copies[positions[0]] = state_bit
            return fn.or_(fn.mul(self.gather(first_copies), make_mask(patterns[0])), constant)

        mask: Num = constant
        for (primed, word), from_word in moves.items():
            mask = fn.or_(mask, self._move_bits(self._load_word(primed, word), from_word))
        return mask

    def _load_word(self, primed: bool, word: int) -> Num:
        if (primed, word) not in self._words:
            self._words[primed, word] = self._fn.load(self._next_row if primed else self._row, word)
        return self._words[primed, word]

    def _move_bits(self, word: Num, moves: list[Move]) -> Num:
        """Moves bits of one word, by shifts or by BMI2, whichever takes fewer instructions."""
        fn = self._fn
        by_distance: dict[int, int] = {}  # the mask of the targets that lie this far to the left
        for target, source in moves:
            by_distance[target - source] = by_distance.get(target - source, 0) | 1 << target
        runs = _split_into_increasing_runs(moves)
        mask: Num = 0
        # A run takes up to four instructions, and a distance three.
        if self._use_bmi2 and 4 * len(runs) < 3 * len(by_distance):
            for run in runs:
                mask = fn.or_(mask, self._move_run(word, run))
        else:
            for distance, targets in by_distance.items():
                shifted = fn.shl(word, distance) if distance > 0 else fn.lshr(word, -distance)
                mask = fn.or_(mask, fn.and_(shifted, targets))
        return mask

    def _move_run(self, word: Num, run: list[Move]) -> Num:
        """`pext` and `pdep`; a shift replaces one of them where the bits are adjacent."""
        fn = self._fn
        targets = sum(1 << target for target, _ in run)
        sources = sum(1 << source for _, source in run)
        first_target, first_source = run[0]
        if sources >> first_source == ones(len(run)):
            return fn.pdep(fn.lshr(word, first_source), targets)  # it ignores the higher bits
        bits = fn.pext(word, sources)
        if targets >> first_target == ones(len(run)):
            return fn.shl(bits, first_target)
        return fn.pdep(bits, targets)


def _split_into_increasing_runs(moves: list[Move]) -> list[list[Move]]:
    """Splits moves into as few runs as possible in which both target and source increase."""
    runs: list[list[Move]] = []
    for target, source in moves:
        extensible = [run for run in runs if run[-1][1] < source]
        if extensible:
            max(extensible, key=lambda run: run[-1][1]).append((target, source))
        else:
            runs.append([(target, source)])
    return runs
