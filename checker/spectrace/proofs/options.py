"""The options of `prove`, and their validation."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from spectrace.core.interface.commands import Size
from spectrace.core.interface.errors import UsageError, arguments, suggest_name
from spectrace.core.interface.runtime import perf_counter
from spectrace.core.interface.spec import Instance, Model
from spectrace.proofs.smt.work import WorkAccount

MAX_INDUCTION_STEPS = 10_000  # the k of k-induction
DEFAULT_DEPTH = 20
DEFAULT_K = 2


@dataclass(frozen=True)
class ProveArguments:
    """What to prove, by which method, and within which limits."""

    spec: str | Path | Model
    """A file, the name of a library spec, or a loaded model."""
    instance: str | None = None
    """The name of an instance of the spec; None selects the default one."""
    sizes: Mapping[str, Size] = field(default_factory=dict)
    """Overrides of sort sizes and parameters."""
    method: str = "induction"
    """One of "induction", "k-induction" and "bmc"."""
    depth: int = DEFAULT_DEPTH
    """For bmc, the maximum length of a counterexample."""
    k: int = DEFAULT_K
    """For k-induction, the number of states in the induction hypothesis."""
    jobs: int = 1
    """The number of solver processes."""
    timeout: float | None = None
    """Seconds for each query."""
    deadlock: bool = True
    """Whether a deadlock is a violation."""
    max_states: int = 1_000_000
    """Limits the search that tells whether a counterexample to induction is reachable."""
    unbounded: bool = False
    """Whether to prove the spec for all sizes instead of one instance."""
    find_lemmas: bool = False
    """Whether to search for the lemmas that the proof needs."""
    write: bool = False
    """Whether to append the lemmas that are found to the spec's file."""
    time_limit: float | None = None
    """Seconds for the whole request."""
    max_memory: int | None = None
    """Bytes that the request may use."""
    show: str | None = None
    """With "epr", the quantifier alternation graph is returned instead of a proof."""
    warnings: tuple[str, ...] = ()
    """Warnings about the options themselves, which the result repeats."""
    started: float = field(default_factory=perf_counter, compare=False)
    """When the request began, by `perf_counter`."""
    finds_dead_actions: bool = True
    """Whether to ask if each action can be enabled. Translated actions often cannot."""
    cvc5: bool = False
    """Whether cvc5 is asked to confirm a finished proof."""
    only: tuple[str, ...] = ()
    """If not empty, the only claims whose queries are asked."""
    is_plain: bool = False
    """Whether no flag has chosen between any size and the instance (strategy.py)."""
    lemma_work: WorkAccount | None = None
    """The counted work that a search for lemmas may do, if only `is_plain` has asked for it."""
    is_explored: bool = False
    """Whether a search has covered all states of the instance, and found no failure."""
    strict: bool = False
    """Whether a remark on what was not checked spoils a pass."""

    @property
    def end(self) -> float | None:
        """The deadline, by `perf_counter`."""
        return None if self.time_limit is None else self.started + self.time_limit

    def flags(self) -> list[str]:
        """The command-line flags that decide what is proved, and how."""
        flags = []
        if self.method == "bmc":
            flags += ["--method", "bmc", "--depth", str(self.depth)]
        if self.method == "k-induction":
            flags += ["--method", "k-induction", "--k", str(self.k)]
        if self.method == "induction" and not self.is_plain:
            flags.append("--unbounded" if self.unbounded else "--instance-only")
        if self.find_lemmas and not self.lemma_work:
            flags.append("--find-lemmas")
        if self.cvc5:
            flags.append("--cvc5")
        if not self.deadlock:
            flags.append("--no-deadlock")
        if self.timeout is not None:
            flags += ["--timeout", f"{self.timeout:g}s"]
        return flags


def validate_options(options: ProveArguments, is_tla: bool = False) -> ProveArguments:
    """Checks the options and normalises their durations. Raises UsageError."""
    arguments.check_numbers(0, depth=options.depth)
    arguments.check_numbers(1, MAX_INDUCTION_STEPS, k=options.k)
    arguments.check_numbers(1, max_states=options.max_states, max_memory=options.max_memory)
    arguments.check_numbers(1, arguments.MAX_THREADS, jobs=options.jobs)
    for flag, given in (("--unbounded", options.unbounded), ("--find-lemmas", options.find_lemmas)):
        if given and options.method != "induction":
            raise UsageError(f"{flag} is for a proof by induction: omit --method")
    if options.cvc5 and (options.method == "bmc" or options.show):
        raise UsageError("--cvc5 confirms a proof by induction: omit --method bmc and --show")
    if options.write and is_tla and options.method != "induction":
        raise UsageError("--write is for a proof by induction: omit --method")
    if options.write and options.is_plain and not (is_tla or options.only):
        options = replace(options, find_lemmas=True)
    if options.write and not is_tla and (options.show or not options.find_lemmas):
        raise UsageError("--write adds found lemmas to the spec: use it with --find-lemmas")
    is_other = options.method == "bmc" or options.find_lemmas or options.show or options.cvc5
    if options.only and (is_other or is_tla):
        text = "--only asks for a part of an induction with written lemmas, in a .spec"
        raise UsageError(text, "omit it, or --method bmc, --find-lemmas, --show and --cvc5")
    if options.show and not options.unbounded:
        raise UsageError(
            "--show epr is about a proof for any size: omit --instance-only and --method"
        )
    return replace(
        options,
        timeout=arguments.validate_seconds(timeout=options.timeout),
        time_limit=arguments.validate_seconds(time_limit=options.time_limit),
    )


def validate_claims(names: tuple[str, ...], instance: Instance) -> None:
    """Raises UsageError unless each name of --only is that of a claim."""
    claims = [x.name for x in instance.properties if x.kind != "reachable"]
    for name in names:
        if name not in claims:
            text = f"--only: there is no lemma, invariant or step property `{name}`"
            raise UsageError(
                text, suggest_name(name, claims) or f"the claims are: {', '.join(claims)}"
            )


def ignored_option_warnings(method: str, depth: int | None, k: int | None) -> tuple[str, ...]:
    """A warning for each option that was given although `method` does not use it."""
    warnings = []
    if depth is not None and method != "bmc":
        warnings.append("--depth is ignored: it applies only to --method bmc")
    if k is not None and method != "k-induction":
        warnings.append("--k is ignored: it applies only to --method k-induction")
    return tuple(warnings)
