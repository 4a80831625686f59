"""The result of a lemma search: a proof, or else whatever helps the user to go on.

A success has `lemmas`, such as ["lemma Found1: 0 <= free"], and their `proof`. A failure has its
reason in `failure`, the lemmas so far, and what is still `open`, such as "Take preserves Safe".
"""

from __future__ import annotations

from dataclasses import dataclass, field

from spectrace.core.interface.spec import SpecReport
from spectrace.proofs.proof import Proof

# The reasons why a search ends without a proof, as the report states them.
INTERRUPTED = "interrupted"
OUT_OF_TIME = "time limit reached"
OUT_OF_WORK = "the search has used up its work; --find-lemmas goes on until --time-limit"
OUT_OF_MEMORY = "memory limit reached"
STOPPED = (INTERRUPTED, OUT_OF_TIME, OUT_OF_WORK, OUT_OF_MEMORY)
BUG = "an internal error has ended the search"
VIOLATED = "a property is violated"
ARTEFACT = "no lemma can help, for the reason given above"
NO_INSTANCE = "no small instance has an initial state, and fits into the solver in time"
UNPROVED = "small instances need no further lemma, but the proof for any size fails"
NOT_GENERAL = "the lemmas that suffice in small instances give no proof for any size"
LARGE_NUMBERS = "the numbers in the spec are too large to search, and smaller ones break it"
MISLED = "the numbers in the spec are too large to search, and smaller ones need other lemmas"
UNENCODABLE = "the solver cannot represent one of the lemmas that were tried"
SWAMPED = "each lemma that was tried needs further ones"
INEXPRESSIBLE = "there is a counterexample to induction that no such lemma excludes"


@dataclass
class Statistics:
    """Counts the work of a search, for its report."""

    states: int = 0
    """How many reachable states were sampled."""
    atoms: int = 0
    counterexamples: int = 0
    banned: int = 0
    """How many clauses were given up."""
    variables: int = 0
    """The most variables of a clause that was searched for."""
    literals: int = 0
    """The most literals of such a clause."""


@dataclass
class FoundLemmas:
    """The result of a lemma search."""

    lemmas: list[str] = field(default_factory=list)
    """Declarations for the spec. Without a proof, those that are inductive so far."""
    proof: Proof | None = None
    """The proof of the spec with the lemmas."""
    statistics: Statistics = field(default_factory=Statistics)
    failure: str = ""
    """Why there is no proof."""
    sizes: str = ""
    """The sizes of the first instance in which lemmas were searched for."""
    seconds: float = 0.0
    open: list[str] = field(default_factory=list)
    """The obligations that have a counterexample to induction in spite of the lemmas."""
    suspects: list[str] = field(default_factory=list)
    """Variables and messages whose values in the counterexample no sampled state has together."""
    gaps: list[str] = field(default_factory=list)
    """What the lemmas that were searched for cannot express about the spec."""
    violation: SpecReport | None = None
    """A counterexample from an initial state, in one of the small instances."""
    walk: SpecReport | None = field(default=None, kw_only=True)
    """One that may need more faults than the instance has, or leave its bound."""
    written_to: str | None = None
    """The file to which the lemmas were added."""
    candidates: list[str] = field(default_factory=list, kw_only=True)
    """The conditions that a stopped search was working on. They hold in all sampled states."""
    needs_lemma_file: bool = field(default=False, kw_only=True)
    """Do the lemmas name channel ghosts, which a spec cannot do?"""
    advice: str = field(default="", kw_only=True)
    """What a person could do about the counterexample to induction."""
    are_assumed: bool = True
    """Are the lemmas among the hypotheses of the failed proof that is reported?"""
    are_proved: bool = True
    """Do they hold as long as the invariants do? If not, that is shown only in small instances."""
    internal_errors: dict[str, str] = field(default_factory=dict, kw_only=True)
    """The parts of the search that a bug has ended."""

    @property
    def names(self) -> list[str]:
        """The names of the lemmas."""
        return [text.removeprefix("lemma ").partition(":")[0] for text in self.lemmas]

    @property
    def conditions(self) -> list[str]:
        """The lemmas without their names."""
        return [text.partition(": ")[2] for text in self.lemmas]

    @property
    def unproved(self) -> list[str]:
        """The candidates that are not among the lemmas, unless there is a verdict."""
        return [] if self.is_final else [x for x in self.candidates if x not in self.conditions]

    @property
    def is_final(self) -> bool:
        """Has the search ended in a proof or a violation?"""
        return not self.failure or self.failure.startswith(VIOLATED)

    @property
    def is_out_of_time(self) -> bool:
        return self.failure in (OUT_OF_TIME, OUT_OF_WORK)

    @property
    def is_too_large(self) -> bool:
        """Might smaller instances have helped?"""
        return self.failure in (NO_INSTANCE, OUT_OF_TIME, OUT_OF_WORK, OUT_OF_MEMORY)

    @property
    def is_exhausted(self) -> bool:
        """Has the search failed for another reason than the effort that it takes?"""
        return self.failure not in ("", *STOPPED, SWAMPED)
