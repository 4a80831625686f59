"""The state of a proof by induction: its settings, the solver's answers, and the verdict.

induction.py and any_size.py fill it in, and report.py prints it. A query asks the solver whether
something can happen, such as that an action breaks an invariant. Its status is "proved" if it
cannot, or else "refuted" or "unknown". The obligations are the queries that must be proved. Two
other kinds only help: IMPLIED asks whether an invariant follows from the others, and POSSIBLE
whether an action can be enabled.

A refuted obligation gives a counterexample to induction (CTI), a step from a state that satisfies
the hypotheses. It is a real counterexample only if that state is reachable.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any

from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.search import Verdict
from spectrace.core.interface.spec import (
    Instance,
    SpecReport,
    find_disabled_actions,
    ir,
    lower,
    types,
)
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.cti import Cti
from spectrace.proofs.smt.plan import Answered, ProofPlan, Query
from spectrace.proofs.smt.work import WorkAccount


@dataclass(frozen=True)
class Settings:
    """How to run a proof by induction."""

    k: int = 1
    """The number of states in the induction hypothesis."""
    jobs: int = 1
    """The number of solver processes."""
    timeout: float | None = None
    """Seconds for each query."""
    deadlock: bool = True
    """Whether a deadlock is a violation."""
    max_states: int = 1_000_000
    """Limits the search for a reachable counterexample."""
    end: float | None = None
    """The deadline, by `perf_counter`."""
    memory: int | None = None
    """How many additional bytes may be used."""
    finds_dead_actions: bool = True
    """Whether to ask if each action can be enabled."""
    fixes_sizes: bool = False
    """Whether the encoding for any size is used for one instance (large_instance.py)."""
    max_terms: int | None = None
    """If the Boolean encoding needs more, it raises WorkLimitExceeded."""
    is_translated: bool = False
    """Whether the spec stands for a TLA+ module, in whose language found lemmas are written."""
    uses_cache: bool = False
    """Whether a proof for any size starts with the strategies of earlier runs."""
    narrow: Callable[[Instance], Instance] | None = None
    """Gives an instance small capacities, with which a counterexample is found sooner."""
    only: tuple[str, ...] = ()
    """If not empty, only the queries about these properties are asked."""
    is_explored: bool = False
    """Whether a search has covered all states of the instance, and found no failure."""
    lemma_work: WorkAccount | None = None
    """Limits the search for lemmas, besides the deadline."""


@dataclass(frozen=True)
class Reachability:
    """Whether the first state of a counterexample to induction is reachable."""

    reachable: bool | None
    """None if the search was incomplete and did not find the state."""
    states: int = 0
    """How many states were explored."""
    depth: int = 0
    """To which depth they were explored."""
    symmetry: bool = False
    """Whether they are counted up to symmetry."""
    cut: bool = False
    """Whether the instance's bound excluded states."""
    why_not: str = ""
    """The reason, if there was no search."""


@dataclass
class Proof:
    """The answers to the queries, and the counterexample."""

    instance: Instance
    settings: Settings
    plan: ProofPlan
    actions: list[str]
    """A unique name for each action of the plan."""
    answered: list[Answered]
    """The queries that have an answer so far."""
    cti: Cti | None = None
    """The counterexample to induction."""
    reachability: Reachability | None = None
    """Whether its first state is reachable."""
    counterexample: SpecReport | None = None
    """A real counterexample, which starts in an initial state."""
    cti_report: SpecReport | None = None
    """The counterexample to induction, with its explanation."""
    scope: tuple[str, ...] | None = None
    """What a proof for any size covers, in words; None for a proof of one instance."""
    small_instance: Instance | None = None
    """The instance of the counterexample to induction, if it is not `instance`."""
    confirmed: set[Query] = field(default_factory=set)
    """In a proof for any size, the queries that a finite instance refutes."""
    largest_proved: Instance | None = None
    """The largest small instance up to which all undecided queries were proved."""
    seconds: dict[str, float] = field(default_factory=dict)
    """The duration of each stage."""
    stopped: bool = False
    """Whether a limit ended the proof."""
    vacuous: str = ""
    """The reason, if there is no initial state to prove anything about."""
    unencoded: tuple[str, ...] = ()
    """In a proof for any size, the expressions that are not proved free of evaluation errors."""
    instance_failure: SpecReport | None = None
    """A hang, a deadlock or a full network of the instance, which the proof says nothing about."""
    idle_states: list[NotChecked] = field(default_factory=list, kw_only=True)
    """What the proof of "no deadlock" leaves open, as old messages keep a handler enabled."""
    assumed: list[str] = field(default_factory=list)
    """Inferred capacities that are only assumed to suffice."""
    encoding: Any = field(default=None, repr=False, compare=False)
    """The formulas of a proof for any size (`Encoding`), until they have been audited."""
    interrupted: bool = False
    """Whether Ctrl-C ended the proof, the search for lemmas, or the audit."""
    is_inductive_as_configured: bool = False
    """Whether the queries that a proof for any size leaves open hold at the given sizes."""
    relevant: list[str] = field(default_factory=list)
    """The variables and messages on which the counterexample to induction depends."""
    suspects: list[str] = field(default_factory=list)
    """Some of the `relevant` ones, whose values in the CTI no sampled state has together."""

    tried_queries: set[Query] = field(default_factory=set)
    """The queries on which the solver has worked, also if they have no final answer."""
    tried_implied: set[str] = field(default_factory=set)
    """The claims that a proof for any size has tried to derive from the others."""
    inductive_at: dict[Query, list[Instance]] = field(default_factory=dict)
    """For a query that a proof for any size leaves open, the instances in which it is proved."""

    artefact: str = ""
    """What the encoding for any size allows, unlike the instance, that breaks the spec."""
    lower_limit: tuple[str, int] | None = None
    """A parameter that is too low in `counterexample`, and its least value that seems safe."""
    is_lemma_file_new: bool = False
    """Whether a search has added the lemma file of `instance`, and has not written it."""
    needed: dict[Query, tuple[str, ...]] = field(default_factory=dict)
    """For an undecided query, the lemmas and invariants that finite instances need to prove it."""
    original: Instance | None = None
    """The requested instance, if `instance` has a bag in place of its `network tcp` (tcp.py)."""
    is_walked: bool = False
    """Whether random walks have searched the given instance for a violation."""

    def status(self, status: str) -> list[Answered]:
        """The obligations with this status."""
        return [answer for answer in self.obligations if answer.status == status]

    def list_requested(self) -> list[Query]:
        """Returns the queries to ask, other than the IMPLIED ones."""
        only = self.settings.only
        return [x for x in self.plan.rest(self.implied) if not only or x.target in only]

    @property
    def is_part_proved(self) -> bool:
        """Was only a part of the proof requested, and are all its queries proved?"""
        proved = {answer.query for answer in self.status("proved")}
        if not self.settings.only or self.counterexample or self.vacuous or self.assumed:
            return False
        return len(proved) == len(self.obligations) and proved.issuperset(self.list_requested())

    def is_untried(self, answer: Answered) -> bool:
        """Has a limit ended the proof before the solver got to this query?"""
        is_open = answer.status == "unknown" and not answer.seconds
        return is_open and answer.query not in self.tried_queries

    @property
    def obligations(self) -> list[Answered]:
        """The answers, without those to POSSIBLE and IMPLIED queries."""
        return [a for a in self.answered if a.query.kind not in (p.POSSIBLE, p.IMPLIED)]

    @property
    def implied(self) -> frozenset[str]:
        """The invariants that the others and the lemmas imply in one state."""
        return frozenset(
            a.query.target or ""
            for a in self.answered
            if a.query.kind == p.IMPLIED and a.status == "proved"
        )

    @property
    def is_general(self) -> bool:
        """Is the encoding that for any size, which knows neither deadlocks nor capacities?"""
        return self.scope is not None or self.settings.fixes_sizes

    @property
    def switches(self) -> dict[str, Any]:
        """The parameters whose values a proof for any size keeps."""
        return find_switches(self.instance)

    def cut_short(self) -> None:
        """Ends the proof at a limit: unanswered queries become unknown.

        A counterexample that has no explanation yet is dropped.
        """
        self.stopped = True
        answered = {a.query for a in self.answered}
        self.answered += [
            Answered(q, "unknown", 0.0) for q in self.list_requested() if q not in answered
        ]
        # The base case of k-induction is checked after the queries, so it may not have been.
        if self.settings.k > 1 and (self.verdict is Verdict.HOLDS or self.is_part_proved):
            self.answered.append(Answered(Query(p.INITIALLY), "unknown", 0.0))
        if self.reachability is None:
            self.cti = None
            self.cti_report = None
            self.small_instance = None

    @property
    def overflow(self) -> SpecReport | None:
        """The counterexample, if it only shows a value that outgrows a guessed capacity."""
        shown = self.counterexample or self.cti_report
        return shown if shown and shown.result.error_kind is ir.ErrorKind.OVERFLOW else None

    def withdraw_overflow(self) -> None:
        """Leaves the refuted queries undecided if their counterexample is none."""
        if self.overflow:
            self.counterexample = self.cti = self.cti_report = self.reachability = None
            self.confirmed.clear()
            self.settle()
            if not self.status("unknown"):
                self.answered.append(Answered(Query(p.INITIALLY), "unknown", 0.0))

    def settle(self) -> None:
        """Marks as refuted exactly the queries that a finite instance refutes.

        This is for a proof for any size, where a model of the solver may be no real step.
        """
        for i, answer in enumerate(self.answered):
            if answer.query in self.confirmed:
                self.answered[i] = replace(answer, status="refuted")
            elif answer.status == "refuted" and answer.query.kind != p.POSSIBLE:
                self.answered[i] = replace(answer, status="unknown")

    @property
    def cti_instance(self) -> Instance:
        """The instance of the counterexample to induction."""
        return self.small_instance or self.instance

    @property
    def verdict(self) -> Verdict:
        if self.counterexample:
            return self.counterexample.result.verdict
        if self.status("refuted"):
            return Verdict.NOT_INDUCTIVE
        if self.status("unknown") or self.vacuous or self.assumed or self.settings.only:
            return Verdict.UNKNOWN
        needed = {query for query in self.plan.rest(self.implied) if query.kind != p.POSSIBLE}
        is_complete = needed <= {answer.query for answer in self.answered}
        return Verdict.HOLDS if is_complete else Verdict.UNKNOWN

    @property
    def impossible(self) -> list[str]:
        """The actions that are never enabled where the lemmas and invariants hold.

        Those that a parameter switches off are left out.
        """
        disabled = [
            answer.query.action
            for answer in self.answered
            if answer.query.kind == p.POSSIBLE and answer.status == "proved"
        ]
        names = [self.actions[i] for i in disabled if i is not None]
        switched_off = find_disabled_actions(self.instance, names) if names else {}
        return [name for name in names if name not in switched_off]


def make_unencoded_proof(instance: Instance, settings: Settings, unbounded: bool) -> Proof:
    """A proof that has ended before the solver got any query."""
    program = lower(instance)
    plan = p.make_plan(program, settings.deadlock)
    proof = Proof(instance, settings, plan, p.name_actions(instance.actions), [])
    proof.scope = () if unbounded else None
    proof.seconds = dict.fromkeys(("encode", "solve", "explain"), 0.0)
    return proof


def find_switches(instance: Instance) -> dict[str, Any]:
    """The values of the bool and enum parameters."""
    params = instance.model.params
    names = [n for n, d in params.items() if isinstance(d.type, types.Bool | types.Enum)]
    return {name: instance.sizes[name] for name in names}
