"""Audits a proof: the reference interpreter searches for a counterexample to what was claimed.

A bug in the solver's encoding could make `prove` say `holds` wrongly. So each such result is tested
with the reference interpreter, which searches breadth first and along random walks. A proof for any
size is tested in several small instances, and encoding_audit.py also checks that its formulas allow
real steps. A finding is an AuditError.

The budget is in units of the interpreter's work, which a `Meter` counts, so the result does not
depend on the speed of the machine.

The claim is built from the request, not from the proof, so the audit also notices if a proof has
dropped part of the request, such as a fault or the value of a Boolean parameter. For the same
reason, the spec is also searched without its lemma file.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import islice
from random import Random

from spectrace.core.interface.errors import StopCause
from spectrace.core.interface.loading import bind
from spectrace.core.interface.machine import Path
from spectrace.core.interface.reports import format_count
from spectrace.core.interface.runtime import (
    Budget,
    MemoryLimitExceeded,
    Meter,
    TimeLimitExceeded,
    WorkLimitExceeded,
    enforce_limits,
    memory_limit,
)
from spectrace.core.interface.search import (
    AuditSummary,
    ReferenceSearch,
    Refuted,
    deadline,
    make_audited,
    report_refutation,
    with_unlimited_capacities,
)
from spectrace.core.interface.spec import (
    UNLIMITED_CAPACITIES,
    Instance,
    Model,
    NoInitialValue,
    SpecMachine,
    frames,
    ir,
)
from spectrace.proofs.encoding_audit import EncodingAudit, EncodingAuditor
from spectrace.proofs.loading import load_without_lemmas
from spectrace.proofs.proof import Proof
from spectrace.proofs.sizes import LEVELS, Sizes, open_sizes, small_instances
from spectrace.proofs.smt.plan import STEP_BOUND
from spectrace.proofs.smt.unbounded.consistency import Excluded
from spectrace.proofs.smt.unbounded.theories.defaults import assume_default_thresholds

# The duration of a proof is estimated from its counts, so that the audit is the same in every run.
SECONDS_PER_QUERY = 0.01

# The default budget for the audit of an encoding, in multiples of that for the search.
FIRST_STEPS_FACTOR = 30  # until every action has been checked
FURTHER_STEPS_FACTOR = 3

BREADTH_FIRST_SHARE = 0.5  # of the budget for an instance; the rest is for random walks
FURTHER_SHARE = 0.5  # of the budget, once more, for the spec without its lemma file
MIN_WALK_STEPS = 100
SEED = 0

# For a proof for any size, the LEVELS smallest instances and the given one share the budget.
FIRST_INSTANCES = LEVELS + 1
MAX_INSTANCES = 12  # further ones get what is left of it
UNITS_PER_BINDING = 5000  # charged for making each further instance


@dataclass(frozen=True)
class Claim:
    """The claim that a request has no safety violation and no evaluation error."""

    instance: Instance
    """The instance as it was bound from the request, before the proof changed it."""
    queries: int
    """How many queries the solver has answered."""
    deadlock: bool = False
    any_size: bool = False
    ignores_capacities: bool = False
    """Is a full network no violation, although the claim is about one instance?"""
    unencoded: tuple[str, ...] = ()
    """The expressions for which a proof for any size does not exclude errors."""
    max_depth: int | None = None
    """The claim is only about traces of at most this many steps."""
    proof: Proof | None = None
    """A proof for any size, whose encoding is audited as well."""


@dataclass(frozen=True)
class ProofAudit(AuditSummary):
    """The summary of the audit of a proof. The counts are sums over all instances."""

    sizes: list[Sizes] = field(default_factory=list)
    """The sizes and numeric parameters of each instance that was searched."""
    max_depth: int | None = None
    """The most steps that the claim is about; None if it is about all traces."""
    encoding: EncodingAudit | None = None
    """For a proof for any size, the real steps that its encoding was found to allow."""

    def lines(self) -> list[str]:
        """What was audited."""
        return [self.line(), *([self.encoding.line()] if self.encoding else [])]

    def line(self) -> str:
        """What the reference interpreter has searched, in one line."""
        limit = f"; stopped by the {self.stopped_by} limit" if self.stopped_by else ""
        if not self.states:
            return f"not audited: no state fits into the budget, which --audit raises{limit}"
        covered = format_count(self.states, "state")
        if self.complete:
            covered = "the only state" if self.states == 1 else f"all {covered}"
        if self.max_depth is not None:
            covered += f" within {format_count(self.max_depth, 'step')}"
        if len(self.sizes) > 1:
            covered += f" of {len(self.sizes)} small instances"
        if not self.complete:
            walks = f", {format_count(self.walks, 'random walk')}" if self.walks else ""
            covered += f" (breadth first{walks})"
        return f"audited: the reference interpreter agrees on {covered}{limit}"


def audit_claim(
    claim: Claim, budget: Budget, end: float | None, max_memory: int | None
) -> ProofAudit:
    """Tries to refute a claim before the time `end`. Needs the lock on Z3. Raises AuditError."""
    units = budget.units(claim.queries * SECONDS_PER_QUERY)
    searches: list[ClaimSearch] = []
    stopped_by = None
    try:
        with enforce_limits(deadline(units, end), memory_limit(max_memory)):
            for search in _plan_searches(claim, units):
                searches.append(search)
                search.run()
            for search in _plan_without_lemmas(claim, units * FURTHER_SHARE):
                search.run()
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        stopped_by = limit.kind
    except Refuted as refuted:
        raise report_refutation(search.machine, refuted, "the proof") from None
    except NoInitialValue as error:  # when a small instance is bound
        raise report_refutation(
            SpecMachine(claim.instance), Refuted(f"{error.text} ({error.hint})"), "the proof"
        ) from None
    encoding = None
    if claim.proof is not None:
        encoding, limit_kind = _audit_encoding(claim.proof, budget, units, end, max_memory)
        stopped_by = stopped_by or limit_kind
    return ProofAudit(
        states=sum(len(search.checked) for search in searches),
        depth=max((search.depth for search in searches), default=0),
        walks=sum(search.walks for search in searches),
        sampled=0,
        complete=stopped_by is None and all(search.complete for search in searches),
        stopped_by=stopped_by,
        sizes=[open_sizes(search.instance) for search in searches],
        max_depth=claim.max_depth,
        encoding=encoding,
    )


def _audit_encoding(
    proof: Proof, budget: Budget, units: float, end: float | None, max_memory: int | None
) -> tuple[EncodingAudit, StopCause | None]:
    """Audits the formulas of a proof for any size. Raises AuditError.

    Returns the summary, and the limit that ended the audit if one did.
    """
    further_units = units
    if budget.seconds is None:
        units, further_units = FIRST_STEPS_FACTOR * units, FURTHER_STEPS_FACTOR * units
    end = deadline(units, end)
    auditor = EncodingAuditor(proof, units, further_units, end)
    try:
        with enforce_limits(end, memory_limit(max_memory)):
            auditor.run()
    except (TimeLimitExceeded, MemoryLimitExceeded) as limit:
        return auditor.summary, limit.kind
    except Excluded as excluded:
        finding = f"this trace is possible, while in the encoding {excluded}"
        refuted = Refuted(finding, excluded.trace)
        raise report_refutation(SpecMachine(excluded.instance), refuted, "the proof") from None
    return auditor.summary, None


class ClaimSearch(ReferenceSearch):
    """The search of one instance: breadth first, then along random walks."""

    def __init__(self, instance: Instance, claim: Claim, units: float) -> None:
        meter = Meter(units)
        # A proof for any size says that it ignores the capacity of the network.
        is_general = claim.any_size or claim.ignores_capacities
        model = make_audited(instance, claim.deadlock, is_general)
        if is_general:  # its numbers have no limit, but those of the interpreter do
            limits = (ir.ErrorKind.NETWORK_FULL, ir.ErrorKind.OVERFLOW)
            model = model._replace(  # and the theorem assumes that a `while` ends
                excuses=lambda error: (
                    error.cause.kind in limits or frames.is_endless(error.cause.text)
                )
            )
        super().__init__(model, meter, claim.max_depth)
        self.instance = instance
        self.walks = 0
        self.expanded: list[object] = []  # the states of the breadth-first search
        self.costs: list[float] = []  # the work for the steps of each

    def list_successors(self, path: Path) -> list[Path]:
        spent = self.meter.spent
        successors = super().list_successors(path)
        self.costs.append(self.meter.spent - spent)
        self.expanded.append(path.state)
        return successors

    def run(self) -> None:
        """Ends when the instance is explored or the budget is spent. Raises Refuted."""
        random = Random(SEED)
        with suppress(WorkLimitExceeded), self.meter.running():
            self.search(pause_at=BREADTH_FIRST_SHARE * self.meter.limit)
            max_steps = max(MIN_WALK_STEPS, 2 * self.depth)
            while not self.complete:
                self.meter.spend(1)
                self.walks += 1
                if self.instance.has_faults and self.walks % 2:
                    self._walk_beside_faults(random, max_steps)
                else:
                    self.walk(random, max_steps)

    def _walk_beside_faults(self, random: Random, max_steps: int) -> None:
        """Takes only steps of the protocol, and tries every fault in each state on the way.

        An ordinary walk uses up the allowed faults in its first few steps."""
        path = next(self.initial_paths(random), None)
        for _ in range(max_steps):
            if path is None:
                return
            choices = [
                following
                for following in self.expand(path)
                if following.step and following.step.action.is_own and following.state != path.state
            ]
            path = random.choice(choices) if choices else None


def _plan_searches(claim: Claim, units: float) -> Iterator[ClaimSearch]:
    """The searches of an audit.

    Each must be run before the next is requested, since that gets the remaining budget.
    """
    if not claim.any_size:
        yield ClaimSearch(
            replace(with_unlimited_capacities(claim.instance), refinements=()), claim, units
        )
        return
    instances = small_instances(_claimed_model(claim), claim.instance)
    for number, instance in enumerate(islice(instances, MAX_INSTANCES), 1):
        share = units / max(1, FIRST_INSTANCES + 1 - number)
        search = ClaimSearch(instance, claim, share)
        yield search
        units -= min(share, search.meter.spent)
        if number >= FIRST_INSTANCES:
            units -= UNITS_PER_BINDING
            if units <= 0:
                return


def _plan_without_lemmas(claim: Claim, units: float) -> Iterator[ClaimSearch]:
    given = claim.instance
    if given.model.source.lemmas:
        plain = bind(load_without_lemmas(given.model), given.name, given.sizes)
        yield from _plan_searches(replace(claim, instance=plain), units)


def _claimed_model(claim: Claim) -> Model:
    """The model without guessed capacities, and without what a proof for any size leaves out."""
    model = assume_default_thresholds(claim.instance).model
    instances = dict(model.instances)
    if (decl := instances.get(claim.instance.name)) is not None:
        instances[decl.name] = replace(
            decl,
            bound=None if "bound" in claim.unencoded else decl.bound,
            steps=None if STEP_BOUND in claim.unencoded else decl.steps,
        )
    return replace(
        model,
        instances=instances,
        properties=tuple(prop for prop in model.properties if prop.name not in claim.unencoded),
        temporal=tuple(prop for prop in model.temporal if prop.name not in claim.unencoded),
        terminal=None if "terminal" in claim.unencoded else model.terminal,
        refinements=(),
        capacities=UNLIMITED_CAPACITIES,
    )
