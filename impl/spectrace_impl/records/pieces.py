"""Puts the files of a record together, and finds out what they lack, before any line is checked.

A real node writes NAME.ndjson, and rotates it to NAME.ndjson.old. These are its *pieces*. A record
of a simulation, or a merged one, is a single piece. Files that `cat` has joined are split at their
headers. Three signs show that steps are missing:

    the first line     has `part`, or `lines` is not the number of lines, or `continued` is true
    a later header     has `gap`: the node has found that a power cut may have cost it lines
    a vector clock     of another node has heard of a later step than the node's record has

If no later line depends on the missing ones, the rest is a whole run that ends early. Otherwise
there is a gap: nothing is known about the node from its last recorded step until its restart.
The header then gets `part`, and in `gaps` the node's own clock at that step.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise, takewhile

import msgspec

from spectrace.core.interface.diagrams import as_dict
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, format_count
from spectrace.logs.files.lines import Log, LogLine
from spectrace.logs.files.records import is_header
from spectrace_impl.records.lines import describe_damage, read_record

# The subjects of the entries in `not_checked`, with their remedies.
EARLIER, MISSING = "earlier lines", "missing lines"
OPEN_END = "the node was killed, or still runs, after"
CUT_OFF = "is cut off"
REMEDIES = {
    EARLIER: "keep more of it with --record-size, and give `validate` any `.old` files too",
    MISSING: "give the whole records of all nodes, after they have stopped",
}
Start = tuple[str, int]  # a node, and how often it has started: the upper bits of its clock


class Piece:
    """What one reading of a file has found, from the line `start` on. Raises UsageError."""

    def __init__(self, log: Log, start: int = 1) -> None:
        self.log = log
        self.start = start
        self.name = log.name if start == 1 else f"{log.name}:{start}"
        self.next_start = 0  # of another piece, if files were joined
        self.torn: list[int] = []  # the numbers of the lines that were skipped
        self.count = 0
        self.nodes: set[str] = set()
        self.clocks: dict[Start, int] = {}  # the node's own entry, at its last step
        self.heard: dict[Start, tuple[int, LogLine]] = {}  # its largest entry in any clock
        self.cuts: list[tuple[int, LogLine]] = []  # the clock and the line before each loss
        lines = read_record(log, self.torn, start)
        first = next((line for line in lines if not is_header(line)), None)
        if first is None:
            raise describe_damage(f"{log.name}:1")
        self.header = self.last = first
        self.number: int = first.data["piece"] if type(first.data.get("piece")) is int else 0
        self._note(first)
        for line in lines:
            # Unlike that of a restart, a file's header counts its lines or is of a simulation.
            is_first = "lines" in line.data or line.data.get("at") == 0
            if is_first and line.data.get("event") == "run":
                self.next_start = line.number
                break
            has_skipped = line.number > self.last.number + 1 or line.number in self.torn[-1:]
            if (self.number or has_skipped) and line.data.get("n") not in (1, self._next):
                raise describe_damage(line.place, "lines are missing before this one")
            is_restart = self.number and line.data.get("n") == 1 and self.clocks
            if is_restart and (has_skipped or line.data.get("gap")):
                self.cuts.append((max(self.clocks.values()), self.last))
            self._note(line)
        stated = first.data.get("lines", 0)
        self.is_open = type(stated) is not int or "open" in first.data
        self.lacking = max(0, stated - self.count) if type(stated) is int else 0

    def _note(self, line: LogLine) -> None:
        data = line.data
        self.count += 1
        self.last = line
        self._next = data["n"] + 1 if type(data.get("n")) is int else 1
        for node, clock in as_dict(data.get("clock")).items():
            start = node, clock >> 32 if type(clock) is int else -1
            if start[1] >= 0 and node == data.get("node"):
                self.nodes.add(node)
                self.clocks[start] = clock
            elif start[1] >= 0 and clock > self.heard.get(start, (0,))[0]:
                self.heard[start] = clock, line

    def reread(self) -> Iterator[LogLine]:
        lines = read_record(self.log, start=self.start)
        return takewhile(lambda line: line.number <= self.last.number, lines)

    def continues(self, older: Piece) -> bool:
        is_next = 0 < older.number == self.number - 1
        return is_next and not (older.lacking or older.torn)

    def describe_end(self) -> str | None:
        """Why lines may be missing at the end, if this is the last piece of its node."""
        if self.lacking:
            return f"{format_count(self.lacking, 'line')} should follow {self.last.place}"
        if self.is_open:
            return f"{OPEN_END} {self.last.place}"
        if self.header.data.get("continued"):
            return f"another file should follow {self.last.place}"
        return None


def _read_pieces(logs: Sequence[Log]) -> Iterator[Piece]:
    for log in logs:
        yield (piece := Piece(log))
        while piece.next_start:
            yield (piece := Piece(log, piece.next_start))


class Pieces:
    """The files of one run. Raises UsageError.

    is_whole: they are meant to have all nodes, and not only those of one machine.
    """

    def __init__(self, logs: Sequence[Log], is_whole: bool = True) -> None:
        self.missing: list[tuple[str, str]] = []  # subjects and reasons
        self.unread = 0  # lines
        self.chains = self._join(list(_read_pieces(logs)))
        self.header = self.chains[0][0].header
        self._gaps: dict[str, list[int]] = {}
        for chain in self.chains:
            self._note_losses(chain)
        recorded: dict[str, Piece] = {}
        for piece, node in ((chain[0], x) for chain in self.chains for x in chain[0].nodes):
            if (other := recorded.setdefault(node, piece)) is not piece:
                raise UsageError(f"{other.name} and {piece.name} both have steps of {node}")
        nodes = as_dict(self.header.data.get("nodes")) if is_whole else {}
        self.absent = [node for node in nodes if node not in recorded]
        if self.absent:
            self.missing.append((MISSING, f"there is no record of {', '.join(self.absent)}"))
        is_partial = any(chain[0].header.data.get("part") for chain in self.chains)
        if self.header.data.get("at") != 0:  # a simulation has one file, which can only end early
            self._find_lost_steps(is_partial)
        if self._gaps or is_partial:
            data = self.header.data | {"part": True, "gaps": self._gaps}
            self.header = replace(self.header, data=data)

    def _join(self, pieces: list[Piece]) -> list[list[Piece]]:
        """Returns the contiguous pieces of each node, from its newest one backwards."""
        by_node: dict[object, list[Piece]] = {}
        for piece in pieces:
            is_of_node = len(piece.nodes) == 1 and piece.header.data.get("at") != 0
            by_node.setdefault(min(piece.nodes) if is_of_node else piece, []).append(piece)
        for chain in by_node.values():
            chain.sort(key=lambda piece: piece.number)
            for one, other in (x for x in pairwise(chain) if x[0].number == x[1].number):
                raise UsageError(f"{one.name} and {other.name} are not pieces of one record")
            while not all(map(Piece.continues, chain[1:], chain)):
                older = chain.pop(0)
                self.unread += older.count + len(older.torn)
                reason = f"{older.name} is left out, as {chain[0].name} does not continue it"
                self.missing.append((MISSING, reason))
        return list(by_node.values())

    def _note_losses(self, chain: list[Piece]) -> None:
        first = chain[0].header
        try:  # a merged record says what its sources have lacked
            self.missing += msgspec.convert(first.data.get("missing", []), list[tuple[str, str]])
            self._gaps |= msgspec.convert(first.data.get("gaps", {}), dict[str, list[int]])
        except msgspec.ValidationError:
            raise describe_damage(first.place) from None
        if first.data.get("part") and "missing" not in first.data:
            whose = f" of {min(chain[0].nodes)}" if len(chain[0].nodes) == 1 else ""
            self.missing.append((EARLIER, f"the record{whose} does not begin with the run"))
        for piece in chain:
            self.unread += len(piece.torn)
            self.missing += [(MISSING, f"{piece.log.name}:{n} {CUT_OFF}") for n in piece.torn]
            for clock, line in piece.cuts:
                self._gaps.setdefault(min(piece.nodes), []).append(clock)
                self.missing.append((MISSING, f"steps may have been lost after {line.place}"))
        if reason := chain[-1].describe_end():
            self.missing.append((MISSING, reason))

    def _find_lost_steps(self, is_partial: bool) -> None:
        """Notes a gap wherever another node may depend on lines that a node has lost."""
        pieces = [piece for chain in self.chains for piece in chain]
        clocks = {start: clock for piece in pieces for start, clock in piece.clocks.items()}
        last_piece = {node: piece for piece in pieces for node in piece.nodes}
        for (node, start), (heard, line) in (x for piece in pieces for x in piece.heard.items()):
            if node in self.absent:
                self._gaps.setdefault(node, [])
            earlier = [x for (name, boot), x in clocks.items() if name == node and boot <= start]
            if not earlier or heard <= max(earlier) or max(earlier) in self._gaps.get(node, ()):
                continue
            # Only the last start of a closed file is certain to have all its lines.
            piece = last_piece[node]
            is_certain = "lines" in piece.header.data and (node, start) == max(piece.clocks)
            if piece.describe_end() or (piece.number and not is_certain):
                self._gaps.setdefault(node, []).append(max(earlier))
                reason = f"{line.place} depends on a step that the record of {node} lacks"
                self.missing.append((MISSING, reason))
        # A node that resumes after a restart does not tell which steps its state depends on.
        for node, piece in last_piece.items() if is_partial and len(self.chains) > 1 else ():
            if piece.describe_end():
                last = max(clock for (name, _), clock in clocks.items() if name == node)
                self._gaps.setdefault(node, []).append(last)

    def read(self) -> list[Iterator[LogLine]]:
        """The lines of each node, without those that it has written since the first reading."""
        return [(line for piece in chain for line in piece.reread()) for chain in self.chains]

    def list_omissions(self) -> Iterator[NotChecked]:
        reasons: dict[str, list[str]] = {}
        for subject, reason in dict.fromkeys(self.missing):
            reasons.setdefault(subject if subject in REMEDIES else MISSING, []).append(reason)
        for subject, texts in reasons.items():
            # A node's last line may be torn or unwritten, and then no recorded step is left out.
            gap = not all(x.startswith(OPEN_END) or x.endswith(CUT_OFF) for x in texts)
            reason = ", and ".join(texts)
            weight = Weight.GAP if gap else Weight.REMARK
            yield NotChecked(
                Unchecked.EVENT,
                subject,
                reason,
                REMEDIES[subject],
                weight,
                Cause.LOST,
                seen=reason if gap else "",
            )
