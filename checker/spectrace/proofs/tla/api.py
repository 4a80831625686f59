"""Runs `prove` on a TLA+ module: translates it, calls the prover, and checks the answer.

The prover only reads spectrace's typed language, that of `.spec` files. A translation into it may
allow more than the module does. So the TLA+ evaluator (the interpreter of `check`) has the last
word. `prove_module` takes these steps:

1. `translate` makes an `Attempt`, which is one translation. The first is the easiest to prove: it
   takes the ranges of numbers from a type invariant, and may take a bag (multiset) as the set of
   its elements. If one of these may have caused a failure, `_prove` makes another attempt without
   it.
2. `Attempt.run` calls the prover. A counterexample, or a counterexample to induction (*CTI*),
   counts only after the evaluator has replayed it. Otherwise the result gets a `doubt`: a text that
   says why the verdict is `unknown`.
3. `Attempt.complete` follows up. The prover was given guesses: facts about the constants that
   hold in the configuration but that no ASSUME states, such as that quorums intersect
   (assumptions.py). After a proof, it finds out which were needed, and audits the translation by
   comparing it with the module on sample states (audit.py). After a failure, it looks for a real
   violation at other sizes.
4. With `--write`, found lemmas are stored, and files are written with which TLC tests the
   induction.

constants.py decides which constants an unbounded proof leaves arbitrary. TOP is the greatest number
in the finite instances that stand in for `Nat`.

A `result` is a `TlaProof`, which most methods here change in place. `result.translated` is the
prover's own result about the translation: `Inductive`, with a `Proof`, or `Bounded`, from bounded
model checking. The verdict is decided by the first of these that is set: `counterexample` (a
real violation), `cti`, `doubt`, and the verdict of `translated`. So setting a doubt withdraws a
`holds`. `result.omissions` are the report's "not checked" entries.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from functools import partial
from threading import Event

from spectrace.core.interface.errors import (
    STOPS,
    BindError,
    Exit,
    SpecErrors,
    UnsupportedError,
    UsageError,
)
from spectrace.core.interface.loading import OpenModel, TlaOptions
from spectrace.core.interface.reports import NotChecked
from spectrace.core.interface.runtime import (
    Budget,
    Meter,
    Progress,
    TimeLimitExceeded,
    WorkLimitExceeded,
    enforce_deadline,
    perf_counter,
    seconds_left,
    start_thread,
)
from spectrace.core.interface.search import Result, Trace, Verdict
from spectrace.core.interface.spec import InitialOverflowError, Instance, NoInitialValue, bind
from spectrace.core.interface.tla import (
    EvaluationError,
    Inspector,
    LoadedSpec,
    Model,
    Term,
    TlaReport,
    silence,
    with_wide_integers,
)
from spectrace.proofs import shares
from spectrace.proofs.account import TOO_LARGE, describe_deadlock, describe_ignored, list_audit_gaps
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.export import Wording, build_proof_files, confirm_proof
from spectrace.proofs.induction import FIRST_TIMEOUT, EncodingTimeout, encoding_in_time, run_stage
from spectrace.proofs.lemmas.sizes import SizeChooser
from spectrace.proofs.lemmas.suspects import add_suspects
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.proof import Proof, Reachability, Settings
from spectrace.proofs.reachability import examine_counterexample
from spectrace.proofs.refutation import CtiSearch
from spectrace.proofs.result import Bounded, Inductive
from spectrace.proofs.sampling import leaves
from spectrace.proofs.smt.cti import Cti
from spectrace.proofs.smt.plan import FAULT, START, ProofPlan
from spectrace.proofs.tla import account, lemma_module
from spectrace.proofs.tla.assumptions import (
    Guess,
    list_guesses,
    read_intersection,
    with_intersections,
)
from spectrace.proofs.tla.audit import RealFailure, TranslationAudit, audit_translation
from spectrace.proofs.tla.constants import Constants, list_atoms, list_claims, list_left_out
from spectrace.proofs.tla.instances import (
    DEPENDS_ON_TOP,
    SEARCH_UNITS,
    Bridge,
    Counterexample,
    Decoder,
    TlaInstance,
    Unconfirmed,
    confirm,
    has_only_majorities,
    load_as_configured,
    search_sizes,
    with_configured_families,
)
from spectrace.proofs.tla.printing import Unprintable, print_lemma
from spectrace.proofs.tla.result import TlaProof, make_report
from spectrace.proofs.tla.splicing import find_spliced_cti
from spectrace.proofs.tla.theorem import quote, state_theorem
from spectrace.proofs.tla.tlc_check import write_check
from spectrace.proofs.tla.translation.bounds import TOP
from spectrace.proofs.tla.translation.forms import Untranslatable
from spectrace.proofs.tla.translation.infinite import CHOICE_BITS
from spectrace.proofs.tla.translation.spec import Translation
from spectrace.proofs.tla.witnesses import Witnesses

# `prove_and_audit`, called as `prover(options, progress)`. The keyword `budget=None` switches its
# own audit off.
Prover = Callable[..., object]
QUIET_SECONDS = 3.0  # after which a translation says that it is at work
NOT_CONFIRMED = "the TLA+ evaluator does not confirm the prover's counterexample"
# A quantifier that TLC cannot evaluate. A found lemma with one is not stored.
OVER_INFINITE_SET = re.compile(r"\\[AE] \w+ \\in \(?(SUBSET )?(Int\b|Seq\()")


@dataclass
class Request:
    """A module with its lemmas, and what is asked of it."""

    opened: OpenModel
    module: LoadedSpec
    """The module of `opened`, extended by its file of stored lemmas."""
    lemmas: list[str]
    """The names of those lemmas. `_repeat_proof` adds the formulas of new ones."""
    invariants: Sequence[str]
    """The expressions given with `--invariant`."""
    options: ProveArguments
    progress: Callable[[Progress], None] | None = None
    limits_choices: bool = False
    """For a bounded check: are `Nat` and `Int` taken as large ranges in a choice?"""


@with_wide_integers
def open_request(tla: TlaOptions, invariants: Sequence[str], options: ProveArguments) -> Request:
    """Loads the module, its configuration and its stored lemmas.

    Raises UnsupportedError if there is nothing to prove, and the errors of loading.
    """
    if options.show:
        raise UsageError("--show does not work for TLA+")
    opened = OpenModel(tla, deadlock=options.deadlock)
    silence(opened.evaluator)
    opened.check_assumptions()
    model = opened.model
    left_out = list_left_out(model)
    has_claims = any(list_claims(opened.module)) or invariants
    if model.init is None or not model.variables or not has_claims:
        lack = "invariant" if model.init and model.variables else "behaviour"
        hint = "name a SPECIFICATION and an INVARIANT there, or use --invariant"
        if left_out:
            hint += f"; only `spectrace check` decides {', '.join(left_out)}"
        raise UnsupportedError(f"there is nothing to prove: the configuration has no {lack}", hint)
    module, lemmas = opened.module, list[str]()
    if options.method != "bmc":
        module, lemmas = lemma_module.with_lemmas(module)
    for text in invariants:
        module.predicate(text)  # so that a constant which only this reads counts as used
    return Request(opened, module, lemmas, invariants, options)


class Attempt:
    """One translation of a request, and its proof. Creating it raises Untranslatable.

    guess_ranges: let a type invariant suggest the ranges of numbers.
    abstract_bags: in a proof for any size, take bags as sets where that is sound.

    `model` is what the prover gets, and `theorem` says what its `holds` means for the module.
    `bridge` bundles the constants and the translation for the code that maps results back.
    """

    def __init__(
        self,
        request: Request,
        constants: Constants,
        guess_ranges: bool = True,
        abstract_bags: bool = True,
    ) -> None:
        self.request = request
        self.constants = constants
        problem = constants.make_problem(request.lemmas)
        # An ASSUME that quorums intersect is not translated as a formula. It becomes a declaration
        # on the prover's quorums, in `with_intersections` below. `pairs` has the names of the two
        # families for each such ASSUME, and () for any other.
        pairs = {x: read_intersection(x.term, problem.families) for x in problem.assumptions}
        others = [clause for clause, pair in pairs.items() if not pair]
        guesses = problem.type_invariants if guess_ranges else ()
        problem = replace(
            problem,
            abstracts_bags=abstract_bags and problem.unbounded,
            limits_choices=request.limits_choices,
            guesses_intervals=guess_ranges and request.options.method == "bmc",
            is_bounded=request.options.method == "bmc",
        )
        self.translation = Translation(
            replace(problem, assumptions=others, type_invariants=guesses)
        )
        # The elements of an arbitrary set must be interchangeable, so the spec may not build one.
        built = list_atoms(self.translation.rewritten)  # such as `"node" \o "1"`
        for x in request.module.model.constants:
            if not built.isdisjoint(constants.sorts.get(x.name, ())):
                raise Untranslatable(f"the spec computes an element of {x.name}", x.location)
        self.intersections = list(pairs.values())
        # A guess has a `pair` if it says that two families intersect, and a `condition` if it
        # orders two numbers, as in `Low <= High`. One with neither says that a family contains only
        # subsets of its set.
        self.guesses = list(list_guesses(problem, self.translation, constants.values))
        model = self.translation.load([x.condition for x in self.guesses if x.condition])
        known = [*self.intersections, *(guess.pair for guess in self.guesses)]
        self.model = with_intersections(model, self.translation, known)
        # A proof for any size does not look for deadlocks. And a translation that lets a CHOOSE
        # take any candidate (`loosened`) could hide one.
        is_exact = not (request.options.unbounded or self.translation.loosened)
        self.bridge = Bridge(
            constants, self.translation, request.opened.model.check_deadlock and is_exact
        )
        # The theorem states the assumptions that the prover really gets: the translated ones, the
        # intersections, and those that give a frozen constant its values (`ASSUME Leader \in
        # Node`).
        used = [*self.translation.assumed, *(clause for clause, pair in pairs.items() if pair)]
        used += [clause for clause in others if clause.term in problem.frozen.values()]
        orders = [guess.text for guess in self.guesses if guess.condition]
        self.theorem = state_theorem(self.bridge, used, problem.assumptions, orders)
        if request.limits_choices:
            self.theorem.conditions.append(f"no choice from Nat or Int beyond ±2^{CHOICE_BITS}")
        if self.translation.writer.orders_sets:
            self.theorem.conditions.append("that a fold visits a set in TLC's order")
        self.witnesses = Witnesses(request.opened.module, self.theorem, constants)
        self.weakest: Proof | None = None
        """The proof that did without some guesses, if one did."""

    def run(self, prover: Prover) -> TlaProof:
        """Runs the prover, writes its lemmas in TLA+, and replays its counterexample.

        Raises Untranslatable if the prover refuses the translation.
        """
        request = self.request
        restore = self.translation.restore_names
        options = replace(
            request.options, spec=self.model, deadlock=self.bridge.deadlock, write=False
        )
        if options.unbounded and options.time_limit:
            options = replace(options, time_limit=options.time_limit * shares.TRANSLATED.fraction)
        try:
            # Small capacities: lemmas were found with those, and the solver is slow on large bags.
            if options.unbounded and (request.lemmas or self.translation.has_bags):
                given = bind(self.model, "configured", {})
                options = replace(options, spec=SizeChooser(given).narrow(given).model)
            translated = prover(options, self._report if request.progress else None)
        except BindError as error:
            is_initial = isinstance(error, NoInitialValue | InitialOverflowError)
            reason = "an initial value may be undefined" if is_initial else error.text
            reason += f" ({error.hint.replace('`assume`', 'ASSUME')})" if error.hint else ""
            raise Untranslatable(restore(reason), self.translation.locate(error.span)) from None
        except EncodingTimeout:
            raise
        except UnsupportedError as error:
            if node := getattr(error.__cause__, "node", None):
                reason = f"the solver has no encoding of {restore(str(error.__cause__))}"
                raise Untranslatable(reason, self.translation.locate(node.span)) from None
            raise UnsupportedError(restore(error.text), error.hint) from None
        assert isinstance(translated, Inductive | Bounded)
        result = self._make_result(translated, options)
        if translated.is_general and self.bridge.deadlock:
            self.bridge.deadlock = False
            result.omissions.append(describe_deadlock(TOO_LARGE))
        self._print_lemmas(result)
        self._replay(result)
        return result

    def refute_unencoded(self) -> TlaProof | None:
        """Looks for a CTI with the evaluator alone, after the encoding has run out of time.

        Returns a result that shows it, or None if there is none.
        """
        options = replace(self.request.options, spec=self.model, deadlock=False)
        # An empty proof, without queries, carries the result.
        plan = ProofPlan((), (), (), (), (), deadlock=False)
        proof = Proof(bind(self.model, "configured", {}), Settings(), plan, [], [], scope=())
        proof.seconds = dict.fromkeys(("encode", "solve", "explain"), 0.0)
        result = self._make_result(Inductive(options, proof), options)
        result.warnings.append("the time limit was reached before the solver had any query")
        self._splice_cti(result, proof)
        return result if result.cti else None

    def _make_result(self, translated: Inductive | Bounded, options: ProveArguments) -> TlaProof:
        request = self.request
        configured = TlaReport(
            request.opened.model, request.opened.evaluator, Result(Verdict.UNKNOWN)
        )
        result = TlaProof(configured, self.theorem, translated, self.translation.restore_names)
        result.limits_numbers = TOP in self.translation.sizes
        result.warnings = [*options.warnings, *request.opened.model.warnings]
        result.lemma_file = str(lemma_module.find_path(request.module)) if request.lemmas else None
        result.omissions = account.list_omissions(request.opened, self.bridge, self.theorem)
        result.omissions += map(describe_ignored, options.warnings)
        for name in sorted(self.constants.named) if options.unbounded else ():
            entry = account.describe_named_set(name)
            result.omissions.append(entry)
            result.warnings.append(entry.warning)
        return result

    def _report(self, progress: Progress) -> None:
        assert self.request.progress
        self.request.progress(replace(progress, note=self.translation.restore_names(progress.note)))

    def _replay(self, result: TlaProof) -> None:
        """Replays the prover's trace, and sets the result's `counterexample`, `cti` or `doubt`.

        A confirmed trace clears an earlier doubt. If the prover has no trace, nothing changes.
        """
        translated = result.translated
        if isinstance(translated, Bounded):
            report = translated.report
        elif shown := translated.proof.counterexample or translated.proof.cti_report:
            report = shown
        else:
            return
        if (trace := report.result.trace) is None:
            return
        if translated.is_general and not self.request.options.unbounded:
            values = leaves((*trace.states, *(step.choices for step in trace.steps)))
            self.bridge.choices = {0, *(x for x in values if type(x) is int)}
            self.bridge.collections = Decoder(self.bridge, report.instance).read_choices(trace)
        is_from_start = translated.provisional is not Verdict.NOT_INDUCTIVE
        result.cti = None
        try:
            if is_from_start:
                confirmed = confirm(self.bridge, report.instance, trace.states, True)
                result.set_counterexample(confirmed)
            else:
                result.cti = make_report(self._confirm_step(result, report.instance, trace))
            result.doubt = ""
        except Unconfirmed as reason:
            result.doubt = self._explain_doubt(report.result, is_from_start, str(reason))
        self.bridge.choices = None  # the audit compares all steps
        self.bridge.collections = {}
        if isinstance(translated, Bounded) and translated.is_general:
            report.result.trace = None  # its maps may be incomplete
            if result.doubt and report.result.depth >= 0:
                result.doubt = f"{translated.claim()}: {result.doubt}"

    def _confirm_step(self, result: TlaProof, instance: Instance, trace: Trace) -> Counterexample:
        """Replays a counterexample to induction. Raises Unconfirmed.

        Found lemmas are among its hypotheses, and one of them may be what the step breaks. If it is
        not confirmed with them, it is replayed without, and the result notes that they are not
        assumed. `False` tells `confirm` that the trace does not start in an initial state."""

        def load_with_lemmas(terms: Mapping[str, Term]) -> Model:
            found = result.found_lemmas
            module = self.constants.load(terms)
            module = module.extend(lemma_module.list_imports(module, found.values()))
            model = self.constants.select_claims(module, self.constants.invariants)
            lemmas = [replace(module.predicate(text), name=name) for name, text in found.items()]
            return replace(model, invariants=(*model.invariants, *lemmas))

        if result.lemma_search and result.found_lemmas:
            with suppress(Unconfirmed):
                return confirm(self.bridge, instance, trace.states, False, load_with_lemmas)
            result.lemma_search.are_assumed = False
        return confirm(self.bridge, instance, trace.states, False)

    def retry_as_configured(self, result: TlaProof, proof: Proof) -> None:
        """Looks for a counterexample to induction with exactly the configured constants.

        Unlike small constants, they satisfy even an ASSUME without a translation. And their quorums
        may be others than the majorities, with which the prover has searched."""

        def accepts(instance: Instance, cti: Cti) -> bool:
            with suppress(Unconfirmed):
                return bool(self._confirm_step(result, instance, cti.trace))
            return False

        # The search replaces `proof.cti` only by one that the evaluator accepts.
        rejected = proof.cti
        is_symmetric = has_only_majorities(self.bridge)
        if not is_symmetric:
            given = proof.instance
            model = with_configured_families(self.bridge, given.model)
            proof.instance = bind(model, given.name, given.sizes)
            proof.is_inductive_as_configured = False
        proof.settings = replace(proof.settings, end=self.request.options.end)
        run_stage(proof, "explain", CtiSearch(proof, [], accepts).ask_configured)
        if proof.cti is not rejected:
            # There is a new CTI. `settle` marks exactly the queries that a finite instance refutes
            # as refuted.
            proof.counterexample = None
            proof.settle()
            self._replay(result)
            add_suspects(proof)
            # The search for a path to the CTI relies on the symmetry of the quorums.
            if is_symmetric:
                run_stage(proof, "explain", partial(examine_counterexample, proof))
            else:
                proof.reachability = Reachability(None, why_not="the quorums are not majorities")
            # `examine_counterexample` has found a path to the CTI, so the violation may be real.
            if proof.counterexample:
                self._replay(result)

    def _explain_doubt(self, failure: Result, is_from_start: bool, reason: str) -> str:
        """Returns the likely reason why the evaluator has rejected a trace of the prover."""
        text = NOT_CONFIRMED if is_from_start else f"{NOT_CONFIRMED} to induction"
        if reason:
            return f"{text}, {reason}"
        translation = self.translation
        if failure.verdict is Verdict.SPEC_FAULT:
            line = (failure.place or "").rpartition(":")[2]
            location = translation.locate_line(int(line)) if line.isdigit() else None
            where = f" in {location.definition} ({location.place})" if location else ""
            return (
                f"an expression{where} is not proved to have one defined value; "
                "the prover evaluates quantifiers completely, "
                "and a CHOOSE in a property must be unique"
            )
        # The lemma search names its lemmas Found1, Found2 and so on.
        if re.fullmatch(r"Found\d+", failure.property or ""):
            return "the lemmas that were found so far are not inductive"
        if translation.bags:
            return f"{text}, in which an element of {translation.bags[0]} may have further copies"
        for choose in (*translation.loosened, *translation.frozen):
            if choose.location:
                return (
                    f"{text}, in which the CHOOSE at {choose.location.place} may take any candidate"
                )
        return f"{text}, {DEPENDS_ON_TOP}" if TOP in translation.sizes else text

    def complete(self, result: TlaProof, budget: Budget | None) -> None:
        """Checks what a `holds` of the prover leaves open, or seeks a violation after a failure.

        A `holds` gets a doubt if it needs a guess that only an ASSUME can supply, if an expression
        may be undefined, or if there is no initial state. A guessed order of numbers causes no
        doubt: if needed, it stays a hypothesis of the theorem. The audit, or the search at other
        sizes, may then set `result.counterexample`.

        `budget` limits the audit, and None switches it off. Raises AuditError.
        """
        translated = result.translated
        if isinstance(translated, Inductive) and result.provisional is Verdict.HOLDS:
            needed = self._find_needed_guesses(translated.proof)
            result.missing_assumptions = [guess.text for guess in needed if not guess.condition]
            spare = [guess.text for guess in self.guesses if guess not in needed]
            self.theorem.hypotheses = [x for x in self.theorem.hypotheses if x not in spare]
            if result.missing_assumptions:
                result.doubt = "the proof needs an assumption that the module does not make"
            elif unencoded := ", ".join(translated.proof.unencoded):
                result.doubt = f"{result.restore_names(unencoded)} is not proved to be defined"
        skips_choices = self.request.opened.model.skips_choices
        if skips_choices and isinstance(translated, Inductive) and result.cti:
            translated.proof.reachability = Reachability(None, why_not="`Gen` or `Guess` is used")
        # Without an initial state, every invariant would hold vacuously. The `Meter` limits the
        # evaluator's work; if that runs out or the evaluation fails, there is no doubt.
        with suppress(EvaluationError, WorkLimitExceeded), Meter(SEARCH_UNITS).running():
            opened = self.request.opened
            inspector = Inspector(opened.model, opened.evaluator)
            where = " within the constraint" * bool(self.theorem.constraints)
            # `where` is empty if the theorem has no constraint. The 1 is the level of an initial
            # state.
            if result.provisional is Verdict.HOLDS and not any(
                not where or inspector.allows_state(x, 1) for x in opened.evaluator.initial_states()
            ):
                result.doubt = (
                    f"the configuration has no initial state{where}, so nothing is proved"
                )
        # A proof or a bounded check claims that there is no violation, so its translation is
        # audited. After a failed proof for any size, a real violation is sought instead.
        is_claim = translated.provisional is Verdict.HOLDS or isinstance(translated, Bounded)
        if result.counterexample or result.exit == Exit.INTERRUPTED:
            return
        options = self.request.options
        found = None
        try:
            if budget and is_claim:
                audit = audit_translation(
                    self.bridge, self.model, self.witnesses, budget, options.end
                )
                result.translation_audit = audit
            elif options.unbounded and isinstance(translated, Inductive) and not is_claim:
                is_thorough = options.find_lemmas or translated.provisional is Verdict.UNKNOWN
                settings = replace(
                    translated.proof.settings, end=options.end, max_states=options.max_states
                )
                if translated.proof.status("unknown") or translated.proof.status("refuted"):
                    self._splice_cti(result, translated.proof)
                found = search_sizes(self.bridge, self.model, settings, is_thorough)
        except RealFailure as failure:
            found = failure.counterexample
        except KeyboardInterrupt:
            translated.mark_interrupted()
        if found:
            result.set_counterexample(found)
            result.cti = None

    def _splice_cti(self, result: TlaProof, proof: Proof) -> None:
        """Lets the evaluator look for a CTI, if the solver has found none to show.

        It *splices* states from parts of reachable ones (splicing.py). A CTI that it finds replaces
        the result's doubt and the counterexamples in `proof`.
        """
        if result.cti or proof.is_inductive_as_configured:
            return
        end = self.request.options.end
        if end:
            end -= (end - perf_counter()) / 4  # the rest is for the search at other sizes
        found = None
        with suppress(TimeLimitExceeded, BindError), enforce_deadline(end):
            found = find_spliced_cti(self.bridge, load_as_configured(self.bridge, self.model))
        if found is None:
            return
        result.cti = make_report(found.counterexample)
        result.doubt = ""
        # The evaluator has confirmed none of the solver's refutations. So they are dropped, and
        # `settle` turns their queries into unknown ones.
        proof.cti = proof.cti_report = proof.counterexample = None
        proof.confirmed.clear()
        proof.settle()
        proof.relevant, proof.suspects = found.relevant, found.suspects
        proof.reachability = Reachability(None, why_not="it was made of parts of reachable states")
        if search := result.lemma_search:
            search.are_assumed = False
            search.suspects = found.suspects

    def list_audit_gaps(self, result: TlaProof, budget: Budget | None) -> list[NotChecked]:
        """Returns what the two audits of a `holds` have left unchecked.

        One compares the module with its translation (`result.translation_audit`). The other is the
        prover's own, of the translation and its encoding for the solver
        (`result.translated.audit`).
        """
        if result.provisional is not Verdict.HOLDS:
            return []
        if budget is None:
            return [account.AUDIT_OFF]
        audit = result.translated.audit
        encoded = None
        if audit and audit.encoding and not audit.encoding.is_empty:
            encoded = set(map(result.restore_names, audit.encoding.actions))
        compared = result.translation_audit or TranslationAudit()
        gaps = account.list_audit_gaps(self.request.opened, self.bridge, compared, encoded)
        return [*gaps, *list_audit_gaps(audit)]

    def _find_needed_guesses(self, proof: Proof) -> list[Guess]:
        """Returns the guesses that the proof needs, by repeating it without each in turn.

        A guess stays if the repetition fails for any reason, even a time-out. The last successful
        repetition becomes `weakest`.
        """
        needed = list(self.guesses)
        end = self.request.options.end
        # Other guesses are built into the translation, and so always count as needed.
        for guess in [guess for guess in needed if guess.pair or guess.condition]:
            rest = [other for other in needed if other != guess]
            pairs = [*self.intersections, *(other.pair for other in rest)]
            model = with_intersections(proof.instance.model, self.translation, pairs)
            assumes = self.translation.load([x.condition for x in rest if x.condition]).assumes
            instance = bind(replace(model, assumes=assumes), proof.instance.name, {})
            attempt = UnboundedAttempt(
                instance, replace(proof.settings, timeout=FIRST_TIMEOUT, end=end)
            )
            if attempt.ask() and attempt.proof.verdict is Verdict.HOLDS:
                needed = rest
                self.weakest = attempt.proof
        return needed

    def _print_lemmas(self, result: TlaProof) -> None:
        """Sets `result.found_lemmas` to the lemmas in TLA+, and warns of unusable ones."""
        search = result.lemma_search
        module = self.request.module
        formulas = []
        for lemma in search.lemmas if search else ():
            try:
                formula = print_lemma(self.bridge, lemma)
                imports = lemma_module.list_imports(module, [formula])
                module.extend(imports).check_expression(formula)
            except Unprintable, SpecErrors:
                shown = result.restore_names(lemma.partition(": ")[2])
                result.warnings.append(
                    f"a lemma cannot be written with the module's names: {shown}"
                )
            else:
                formulas.append(formula)
        while refuted := self._find_refuted(formulas):
            formulas.remove(refuted)
            result.warnings.append(
                f"a lemma is left out, as the configuration refutes it: {refuted}"
            )
        result.found_lemmas = lemma_module.name_lemmas(module, formulas)
        for condition in search.unproved if search else ():
            with suppress(Unprintable, SpecErrors):
                result.candidates.append(print_lemma(self.bridge, f"lemma Candidate: {condition}"))

    def keep_lemmas(self, result: TlaProof, prover: Prover) -> None:
        """With --write, stores the found lemmas, unless their text fails to repeat the proof.

        A repetition that is stopped says nothing against them, and the search may have taken hours.
        So they are stored then, which is safe because every later `prove` proves them."""
        search = result.lemma_search
        if result.counterexample or not (search and search.lemmas):
            result.found_lemmas = {}
            return
        usable = {}
        for name, formula in result.found_lemmas.items():
            if OVER_INFINITE_SET.search(formula):
                warning = f"to check or store {name}, give its quantifiers finite sets: {formula}"
                result.warnings.append(warning)
            else:
                usable[name] = formula
        if not self.request.options.write:
            return
        # The lemmas have completed the proof. Their text in TLA+ must do so too.
        if search.proof:
            try:
                if result.exit == Exit.INTERRUPTED:
                    raise KeyboardInterrupt
                result.not_written = self._repeat_proof(list(usable.values()), prover)
            except STOPS as stop:
                if isinstance(stop, KeyboardInterrupt):
                    result.translated.mark_interrupted()
                result.omissions.append(account.NOT_REPEATED)
                result.warnings.append(account.NOT_REPEATED.warning)
        if result.not_written:
            return
        result.found_lemmas = usable
        if usable:
            result.written_to = str(lemma_module.write_lemmas(self.request.module, usable))
            result.warnings += [
                f"the lemmas may need `--invariant {text}`, which is not stored; "
                "give it to each later `prove`, or add it to the configuration"
                for text in self.request.invariants
            ]

    def _repeat_proof(self, lemmas: list[str], prover: Prover) -> str:
        """Proves the module as a later `prove` will with these lemmas.

        Returns "" if that succeeds, and otherwise the reason. Raises one of STOPS if a limit or
        Ctrl-C leaves that open.
        """
        request = self.request
        now = perf_counter()
        seconds = request.options.end - now if request.options.end else shares.WITH_SEARCH.seconds
        options = replace(request.options, find_lemmas=False, started=now, time_limit=seconds)
        module = request.module.extend(lemma_module.list_imports(request.module, lemmas))
        repeated = replace(request, module=module, lemmas=request.lemmas + lemmas, options=options)
        try:
            _, again = _prove(translate(repeated), partial(prover, budget=None))
        except (Untranslatable, UnsupportedError) as error:
            # A lack of time to encode is an UnsupportedError too, but says nothing against the
            # lemmas. In that case this call raises TimeLimitExceeded.
            seconds_left(now + shares.TRANSLATED.fraction * seconds)
            return str(error)
        if again.exit == Exit.INTERRUPTED:
            raise KeyboardInterrupt
        assert isinstance(again.translated, Inductive)
        proof = again.translated.proof
        if proof.stopped and proof.verdict is Verdict.UNKNOWN:
            raise TimeLimitExceeded
        # The second line of a report is its verdict with the reason.
        return "" if again.provisional is Verdict.HOLDS else again.lines()[1]

    def word_queries(self, missing: Sequence[str] = ()) -> Wording:
        """Returns the title and names with which queries are written for another solver.

        `missing` is what the queries assume although the module does not.
        """
        theorem = self.theorem
        title = [f"{self.request.module.model.name}: {', '.join(theorem.properties)}"]
        title += [*theorem.list_scope(), *(f"assuming {text}, without ASSUME" for text in missing)]
        return Wording(title, self.translation.restore_names)

    def write_tlc_check(self, result: TlaProof) -> None:
        has_lemmas = bool(result.lemma_file or result.written_to)
        try:
            paths, enabled = write_check(
                self.bridge, self.model, self.theorem, result.found_lemmas, has_lemmas
            )
        except Unprintable:
            result.warnings.append(
                "nothing is written for TLC: define the initial predicate, the next-state action "
                "and each invariant or replaced operator by a name of its own in this module"
            )
        except UsageError as error:  # the proof and its lemmas do not depend on these files
            result.warnings.append(f"the files for TLC are not written: {error.text}")
        else:
            result.tlc_files = list(map(str, paths))
            entries = account.list_unexercised(self.request.opened, enabled)
            result.omissions += [entry for entry in entries if entry not in result.omissions]

    def _find_refuted(self, formulas: Sequence[str]) -> str | None:
        """Returns a lemma that a short search refutes in `check`'s model, with all overrides."""
        if not formulas:
            return None
        module = self.request.module
        module = module.extend(lemma_module.list_imports(module, formulas))
        lemmas = tuple(map(module.predicate, formulas))
        model = replace(self.witnesses.load_configured({}), invariants=lemmas, action_properties=())
        failure = TlaInstance(replace(self.bridge, deadlock=False), {}, lambda _: model).search()
        return failure.formula.name if failure and failure.formula else None


def translate(request: Request) -> Attempt:
    r"""Returns the first attempt that has a translation. Raises Untranslatable.

    It tries with bags as sets, then with their counts, and then with fewer arbitrary constants. In
    a proof for any size, the intervals (`Slot = {1, 2, 3}`) and frozen constants
    (`ASSUME Leader \in Node`) then keep their configured values, and otherwise all constants do.
    """
    unbounded = request.options.unbounded
    claims = [*request.invariants, *request.lemmas]
    with encoding_in_time(Settings(end=request.options.end)):
        constants = Constants(request.module, unbounded, claims, ())
        numbers = constants.terms.keys() - {*constants.sorts, *constants.families}
        if request.options.method == "bmc" and numbers:  # their values give shorter ranges
            constants = Constants(request.module, unbounded, claims, numbers)
        with suppress(Untranslatable):
            return Attempt(request, constants)
        try:
            return Attempt(request, constants, abstract_bags=False)
        except Untranslatable:
            fixed = (
                [*constants.frozen, *constants.intervals]
                if unbounded
                else [*constants.terms, *numbers]
            )
            if not fixed:
                raise
        return Attempt(request, Constants(request.module, unbounded, claims, fixed))


def _prove(first: Attempt, prover: Prover) -> tuple[Attempt, TlaProof]:
    """Runs an attempt, and another with the counts of bags if their abstraction may be at fault."""
    request = first.request
    attempt, result = _prove_with_guesses(first, prover)
    if attempt.translation.bags and result.doubt and result.exit != Exit.INTERRUPTED:
        with suppress(Untranslatable, UnsupportedError):
            with encoding_in_time(Settings(end=request.options.end)):
                exact = Attempt(request, attempt.constants, abstract_bags=False)
            return _prove_with_guesses(exact, prover)
    return attempt, result


def _prove_with_guesses(attempt: Attempt, prover: Prover) -> tuple[Attempt, TlaProof]:
    """Runs an attempt, and another without guessed ranges if one of these may have failed.

    Returns the attempt to report, with its result. That is the second, unless it is refused, or
    runs out of time where the first has something to show. Guessed ranges are unrelated to
    `Attempt.guesses`.
    """
    if not attempt.translation.types.has_guessed:
        return attempt, attempt.run(prover)
    first = None
    with suppress(Untranslatable):
        first = attempt.run(prover)
        if not _may_overflow(first):
            return attempt, first
    try:
        with encoding_in_time(Settings(end=attempt.request.options.end)):
            abstracts = bool(attempt.translation.bags)
            wider = Attempt(
                attempt.request, attempt.constants, guess_ranges=False, abstract_bags=abstracts
            )
        second = wider.run(prover)
    except Untranslatable, UnsupportedError:
        if first is None:
            raise
        return attempt, first
    # The first attempt may have used most of the time.
    if first is not None and _is_silent(second) and not (first.doubt or _is_silent(first)):
        return attempt, first
    return wider, second


def _is_silent(result: TlaProof) -> bool:
    """Did a limit end the proof before it had shown anything, even for the configured size?"""
    if result.provisional is not Verdict.UNKNOWN or isinstance(result.translated, Bounded):
        return False
    proof = result.translated.proof
    return proof.stopped and not (proof.interrupted or proof.is_inductive_as_configured)


def _may_overflow(result: TlaProof) -> bool:
    """Could the proof have failed because a value does not fit a guessed range?"""
    if result.counterexample or result.cti or isinstance(result.translated, Bounded):
        return bool(result.doubt)
    proof = result.translated.proof
    # A value that does not fit is an evaluation error: in an action (FAULT), or initially (START).
    kinds = {answer.query.kind for answer in proof.obligations if answer.status != "proved"}
    return not proof.interrupted and bool(kinds & {FAULT, START} or proof.unencoded)


@contextmanager
def _announcing_delay(request: Request) -> Iterator[None]:
    note = Progress(0, 0, 0, 0, QUIET_SECONDS, 0, note="translating the module for the solver")
    finished, report = Event(), request.progress or (lambda _: None)
    timer = start_thread(lambda: finished.wait(QUIET_SECONDS) or report(note))
    try:
        yield
    finally:
        finished.set()
        timer.join()


@with_wide_integers
def prove_module(
    request: Request, prover: Prover, budget: Budget | None
) -> tuple[Attempt, TlaProof]:
    """Proves the module, or checks it up to a bound, in the first three steps described above.

    The caller must hold the lock on Z3. Raises UnsupportedError for what has no translation.
    """
    first = None
    try:
        with _announcing_delay(request):
            first = translate(request)
        attempt, result = _prove(first, prover)
    except Untranslatable as error:
        if request.options.method == "bmc" and not request.limits_choices:
            return prove_module(replace(request, limits_choices=True), prover, budget)
        raise _refuse(request, error) from None
    except EncodingTimeout:
        if (
            first
            and request.options.unbounded
            and (refuted := first.refute_unencoded()) is not None
        ):
            return first, refuted
        raise
    translated = result.translated
    if request.options.unbounded and isinstance(translated, Inductive):
        # The configured constants may give a real CTI if the prover's was rejected, or if queries
        # are undecided and it has searched with other quorums than the configured ones.
        is_open = result.provisional is Verdict.UNKNOWN and translated.proof.status("unknown")
        if result.doubt or (is_open and not has_only_majorities(attempt.bridge)):
            attempt.retry_as_configured(result, translated.proof)
    attempt.complete(result, budget)
    result.omissions += attempt.list_audit_gaps(result, budget)
    return attempt, result


@with_wide_integers
def finish_proof(attempt: Attempt, result: TlaProof, prover: Prover) -> None:
    """Asks cvc5, and writes the files, if the options say so."""
    options, translated = attempt.request.options, result.translated
    if options.cvc5 and isinstance(translated, Inductive) and result.verdict_exit == Exit.OK:
        confirm_proof(translated, attempt.weakest or translated.proof, attempt.word_queries())
        result.omissions += translated.confirmation.list_gaps() if translated.confirmation else ()
    attempt.keep_lemmas(result, prover)  # after cvc5, as its second proof may use all the time
    if options.write and isinstance(translated, Inductive) and result.verdict_exit == Exit.OK:
        attempt.write_tlc_check(result)


@with_wide_integers
def export_module(
    request: Request, prover: Prover, seconds: float, warnings: list[str]
) -> dict[str, str]:
    """Returns, by file name, the solver's queries for the translation that `prove` ends with.

    It runs the prover to learn which that is. The lock and errors are as for `prove_module`.
    """
    limit = request.options.time_limit
    first = replace(request.options, time_limit=(limit or seconds) / 2, max_states=1)
    try:
        attempt, result = _prove(translate(replace(request, options=first)), prover)
    except Untranslatable as error:
        raise _refuse(request, error) from None
    assert isinstance(result.translated, Inductive)
    missing = [guess.text for guess in attempt.guesses if not guess.condition]
    if result.provisional is Verdict.HOLDS:
        attempt.complete(result, None)
        missing = result.missing_assumptions
    if result.provisional is not Verdict.HOLDS and not result.missing_assumptions:
        warnings.append("the queries may be no proof, as `prove` did not end with `holds`")
    warnings += [f"the queries assume {text}, which the module does not" for text in missing]
    warnings += [
        f"not checked: {x.subject}: {x.reason}" for x in result.not_checked if not x.is_excused
    ]
    proof = attempt.weakest or result.translated.proof
    files = build_proof_files(proof, request.options, seconds, attempt.word_queries(missing))
    if not files:
        warnings.append("there is no query to write, as the inferred types decide all of them")
    return files


def _refuse(request: Request, error: Untranslatable) -> UnsupportedError:
    """Returns the user's error for a module without a translation, with a hint at what works."""
    hint = "`spectrace check` explores this configuration"
    if request.options.unbounded:
        with suppress(Untranslatable, UnsupportedError):
            translate(replace(request, options=replace(request.options, unbounded=False)))
            hint += ", and `spectrace prove --instance-only` accepts it"
    elif request.options.method == "induction":
        with suppress(Untranslatable, UnsupportedError):
            translate(replace(request, options=replace(request.options, unbounded=True)))
            hint = "`spectrace prove --unbounded` accepts it"
    location = error.location or request.opened.model.actions[0].location
    return UnsupportedError(
        f"{location.place}: cannot prove with `{quote(location)}`: {error}", hint
    )
