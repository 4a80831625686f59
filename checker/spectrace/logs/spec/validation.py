"""Validates logs against a `.spec` file.

../validation/ has the search, and this module sets it up from the spec and the binding. It also
answers the report's questions on coverage and on what was not checked. Two choices depend on the
spec:

- If the binding pairs sends with receipts by ids, the messages in transit can stay *outside* the
  spec's state, in a map by id. That needs a network without channels, that nothing reads, and that
  neither duplicates nor has logged losses.
- A log seldom shows that the network has duplicated a message. The copy is inferred when it is
  received. If something reads the network, its moment matters, and it becomes a silent step,
  which the search may take between any two lines.

With clients' requests in the binding, an accepted log must also have a linearizable history of
replies.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import suppress
from copy import copy
from dataclasses import replace
from functools import cached_property, partial
from itertools import islice
from math import inf
from typing import TYPE_CHECKING, Any, Self, cast

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Expression, Presenter, Step, list_other_requests
from spectrace.core.interface.reports import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    list_omitted_properties,
)
from spectrace.core.interface.spec import (
    Instance,
    Model,
    NetworkKind,
    Phrases,
    SpecCoverage,
    SpecMachine,
    State,
    assigned_variables,
    elem,
    ir,
    lower_refinements,
    types,
    with_free_parameters,
)
from spectrace.logs.compiled.clauses import reads_at
from spectrace.logs.compiled.connections import ConnectedMachine
from spectrace.logs.compiled.layered import layer_large_maps
from spectrace.logs.compiled.properties import reads_network
from spectrace.logs.compiled.restarts import has_failing_server, list_client_kinds
from spectrace.logs.compiled.start import start_states
from spectrace.logs.events.binding import INSTANCE_KEYS, Binding, EventSection, SilentSteps
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.order import Ordering
from spectrace.logs.files.lines import Log
from spectrace.logs.look_alikes import warn_of_look_alikes
from spectrace.logs.spec import footprints
from spectrace.logs.spec.client_cells import make_guide
from spectrace.logs.spec.clients import ClientSearch, EndlessSteps, ManyCandidates, NarrowSearch
from spectrace.logs.spec.costly import list_costly_features
from spectrace.logs.spec.duplicates import Duplicates
from spectrace.logs.spec.in_flight import MessagesInFlight
from spectrace.logs.spec.instance import (
    compare_with_first,
    describe_instance,
    instance_for,
)
from spectrace.logs.spec.lemmas import FalseLemma
from spectrace.logs.spec.reasons import SpecReasons
from spectrace.logs.spec.reference import SpecReference
from spectrace.logs.spec.requests import RequestRules, RequestSearch, overlap_calls, read_calls
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.search import SpecSearch
from spectrace.logs.spec.supply import Supply
from spectrace.logs.spec.whole_sorts import list_shrunk_sorts
from spectrace.logs.validation.configs import Config
from spectrace.logs.validation.explanation import Explanation
from spectrace.logs.validation.footprints import RefusedMessage
from spectrace.logs.validation.plan_runner import TooManyInstances
from spectrace.logs.validation.request import Request
from spectrace.logs.validation.results import LogResult, StopPoint, choose_config
from spectrace.logs.validation.rules import EventRule, calls_in
from spectrace.logs.validation.sizes import UsedInstance
from spectrace.logs.validation.suspects import Furthest
from spectrace.logs.validation.trail import Trail
from spectrace.logs.validation.turns import Turns
from spectrace.logs.validation.validate import OpenGoal, Validation, have_same_cause
from spectrace.proofs.smt.lock import using_z3

if TYPE_CHECKING:
    from spectrace.core.interface.diagrams import TraceEvent

Method = Callable[[SpecRules, Ordering, bool], SpecSearch]  # makes a search, which may be thorough


class SpecValidation(Validation):
    """Validates logs against a `.spec` model, in the instance that the binding describes."""

    instance: Instance
    has_variables_of_check = False  # messages are stored as in a trace of `check`
    # the position of a reply that makes the history not linearizable, and the reason
    _wrong_reply: tuple[int, str] | None = None
    _replied: set[Hashable] | None = None  # the ids of the requests that the log answers
    _trusted_lemmas: frozenset[str] = frozenset()  # checked only on the explanation
    _method: Method | None = None  # one of clients.py; only `_using` sets it, in a copy
    _confirmed: LogResult | None = None  # the last result of the lenient search

    def __init__(
        self, model: Model, binding: Binding, logs: list[Log], instance: str | None = None
    ) -> None:
        super().__init__(binding, logs)
        rules: list[EventSection | SilentSteps] = [*binding.event, *binding.silent]
        if binding.definitions or any(rule.where for rule in rules):
            key = "definitions" if binding.definitions else "where"
            raise binding.error(f"`{key}` is only for TLA+", key)
        model = lower_refinements(model, instance or binding.instance, skips_cuts=False)
        self.instance = instance_for(
            model, binding, logs, self.reader, instance, self.has_variables_of_check
        )
        self.name = self.instance.model.name
        self._whole = model
        self.chosen = instance or binding.instance  # the declared instance that it starts from
        self._other_instance = (
            [] if self.chosen else [*compare_with_first(model, self.instance, binding)]
        )
        self._other_instance += list_shrunk_sorts(model, self.instance, binding, self.chosen)
        self.sizes = self.instance.sizes, self.instance.names
        self.phrases = Phrases(self.instance.model)  # slow to create, so all searches share it
        self._check_skipped([p.name for p in self.instance.model.properties])

    def run(self, follow: bool = False) -> LogResult:
        """Validates the logs, and then the history of their requests.

        With `follow`, it waits at the end of the logs for more lines. With requests in the binding
        there are up to three passes: a scan for the requests that get a reply, the validation
        itself, and, if the history is not linearizable, another validation that stops at the wrong
        reply.
        """
        self._wrong_reply = self._replied = None
        if self.binding.request and not follow:
            # This search is not run. It only supplies the rules and the order for reading the
            # lines.
            scan = self.search(False)
            assert isinstance(scan, RequestSearch)
            self._replied = scan.rules.find_replied(scan.order.events(self.logs))
        result = self._run_by_clients(follow) or self._run_trusting_lemmas(follow)
        if result.verdict != "accept" or not isinstance(result.rules, RequestRules):
            return result
        # The search has recorded the clients' calls in the states, beside the spec's variables.
        calls = read_calls(result.search.frontier[0].state)
        self._wrong_reply = result.rules.service.check_history(calls)
        if self._wrong_reply is None:
            return result
        is_certain = True
        if result.search.reorders:  # the clients may have seen another order than the search took
            order = self.search(False).order
            overlapping = overlap_calls(calls, order, {e.seq: e for e in order.events(self.logs)})
            in_all_orders = result.rules.service.check_history(overlapping)
            is_certain = in_all_orders is not None
            self._wrong_reply = in_all_orders or self._wrong_reply
        # A second pass stops at that reply, so that it is reported like any other line.
        result = self._run_trusting_lemmas(follow=False)
        if not is_certain:
            result.verdict = "inconclusive"
            result.why = "the history is not linearizable in one of the orders that the log allows"
        return result

    def _can_postpone_crashes(self, follow: bool) -> bool:
        """Has a server that fails clients, whose connections nothing else can see?"""
        instance = self.instance
        if not (self.needs_one_explanation and list_client_kinds(instance.model)):
            return False
        if self.binding.request or self.binding.unlogged.do:
            return False
        search = self.search(False)
        if follow and search.reorders:  # a later line may yet explain what was rejected
            return False
        is_hidden = search.breaks and search.breaks.hides_connections()
        return bool(is_hidden) and has_failing_server(instance)

    def _run_by_clients(self, follow: bool) -> LogResult | None:
        """Runs the searches of clients.py. Returns None if they do not apply, or leave a doubt."""
        if not self._can_postpone_crashes(follow):
            return None
        if result := self._run_narrowly(follow):
            return result
        other = self.fork()
        given = self._whole, self.binding, self.logs, self.reader, self.chosen
        other.instance = instance_for(*given, postpones_crashes=True)
        result = other._search_by_clients(follow, splits_on_property_reads=follow)
        has_refused = any(x.name in other.refusals for x in self.instance.properties)
        if not (result or follow) and has_refused:
            result = other._search_by_clients(follow, splits_on_property_reads=True)
        self.abandoned = other.abandoned
        return result

    def _using(self, method: Method | None) -> Self:
        """A copy whose searches are of another kind. It shares the refusals."""
        other = copy(self)
        other._method = method
        return other

    def _search_by_clients(self, follow: bool, splits_on_property_reads: bool) -> LogResult | None:
        """Returns the result if it is sound, and the run with a guide has the same."""
        method = partial(ClientSearch, splits_on_property_reads=splits_on_property_reads)
        unguided = self._using(method)
        unguided.budget = None  # its trails may mix alternatives
        result = first = unguided._run_trusting_lemmas(follow)
        if unguided._verdict_is_sound(first):
            guide = make_guide(choose_config(first.search.frontier))
            guided = unguided._using(partial(method, guide=guide))
            guided.budget = self.budget
            result = guided._run_trusting_lemmas(follow=False)
            result.validation = guided._using(ClientSearch)
            cast(ClientSearch, result.search).guide = None  # for a diagnosis
            if result.verdict == first.verdict == "accept" or have_same_cause(first, result):
                return result
        self._keep_suspect(first if first.stopped else result)
        return None

    def _keep_suspect(self, result: LogResult) -> None:
        """The ordinary search may never get as far as the one by clients."""
        reached = self.abandoned.furthest.position if self.abandoned else 0
        if (stopped := result.stopped) and stopped.event.seq >= reached:
            self.abandoned = self._using(ClientSearch).fork()
            self.abandoned.abandoned = None
            self.abandoned.furthest = Furthest()
            self.abandoned.furthest.accuse(stopped.event, stopped.before)

    def _run_narrowly(self, follow: bool) -> LogResult | None:
        """A search by clients keeps a history, and reads all lines twice, so it comes second."""
        if self.search(False).reorders:
            return None
        narrow = self._using(NarrowSearch).fork()
        try:
            result = narrow._run_trusting_lemmas(follow)
        except ManyCandidates, TooManyInstances:
            return None
        result.validation = narrow._using(None)
        search = cast(NarrowSearch, result.search)
        search.gives_up = False  # for a diagnosis
        search.keep_few(self.binding.states)
        return result

    def _verdict_is_sound(self, first: LogResult) -> bool:
        search = cast(ClientSearch, first.search)
        if any(isinstance(x, RefusedMessage) for x in self.refusals):
            return False  # its handler may run during a line about another client
        if first.verdict != "reject":
            return first.verdict == "accept"
        if search.is_partial or (search.steps.postponed and not self._lenient_search_agrees(first)):
            return False
        # Such a property has seen only the first alternative of each client.
        refusing = [x.expr for x in self.instance.properties if x.name in self.refusals]
        return footprints.variables_in(self.instance, refusing).isdisjoint(search.steps.private)

    def _lenient_search_agrees(self, rejected: LogResult) -> bool:
        """Does the lenient search of clients.py reject the same event?"""
        if self._confirmed and have_same_cause(rejected, self._confirmed):
            return True
        search = cast(ClientSearch, rejected.search)
        if search.guide is not None or search.is_partial:
            return False
        assert rejected.stopped
        last = inf if search.reorders else rejected.stopped.event.seq
        lenient = self._using(partial(ClientSearch, lenient_until=last))
        lenient.needs_one_explanation = lenient.following = False
        lenient.budget = lenient.progress = None
        lenient.furthest = Furthest()
        with suppress(EndlessSteps, UsageError):
            # In an open order, the complete search builds on the failures of its own cheap one.
            if search.reorders:
                result = lenient._run_trusting_lemmas(follow=False)
            else:
                result = lenient._search(Request(Turns(lenient), thorough=True))
            is_whole = not cast(ClientSearch, result.search).is_partial
            self._confirmed = result if is_whole else None
            return is_whole and have_same_cause(rejected, result)
        return False

    def _search_further(self, request: Request, first: LogResult) -> LogResult:
        """The lenient search misses nothing, so its rejection makes a complete search needless."""
        order = first.search.order
        is_ordered = not (first.search.reorders or order.gave_up_waiting or order.misordered)
        is_clear = is_ordered and first.verdict == "reject"
        if (
            is_clear
            and isinstance(first.search, ClientSearch)
            and self._lenient_search_agrees(first)
        ):
            return replace(first, thorough=True)
        return super()._search_further(request, first)

    def _run_trusting_lemmas(self, follow: bool) -> LogResult:
        # A message from outside changes a state without a step, and a followed log has no end.
        needs_all = follow or self.compares_states or self.binding.receive.open
        if self.needs_one_explanation and not needs_all:
            lemmas = frozenset(x.name for x in self.instance.properties if x.kind == "lemma")
            self._trusted_lemmas = lemmas.difference(self.binding.skip)
        while self._trusted_lemmas:
            try:
                # A false lemma may come before an unreadable line, or keep a search within limits.
                with suppress(UsageError):
                    result = super().run(follow)
                    if result.verdict != "inconclusive":
                        assert isinstance(result.search, SpecSearch)
                        result.search.include_lemmas(choose_config(result.search.frontier))
                        self._trusted_lemmas = frozenset()
                        return result
                self._trusted_lemmas = frozenset()
            except FalseLemma as false:
                self._trusted_lemmas -= {false.name}
        return super().run(follow)

    def find_impossible(self, stuck: list[LogEvent]) -> LogEvent | None:
        if self.instance.network != NetworkKind.TCP or self.following:
            return None
        return Supply(self.search(False)).find_impossible(stuck, self.logs)

    def search(self, thorough: bool) -> SpecSearch:
        search = super().search(thorough)
        assert isinstance(search, SpecSearch)
        return search

    def _make_search(self, order: Ordering, thorough: bool) -> SpecSearch:
        """Makes a search, with the two choices that the module's docstring describes.

        `self.outside` is False once a search has found that it needs the network in the state.
        """
        machine = ConnectedMachine(self.instance, skip=self.binding.skip)
        machine.phrases = self.phrases
        machine.left_to_caller = self._trusted_lemmas
        rules = (RequestRules if self.binding.request else SpecRules)(
            machine, self.binding, self.reader
        )
        # These are the kinds of action that the binding names, such as "loss" or "duplication". If
        # it names no duplication although the spec has some, copies are inferred.
        called = {call.action.kind for call in rules.calls()}
        duplications = [a for a in machine.actions if a.kind == "duplication"]
        outside = self.outside and rules.messages.paired and not self.instance.has_channels
        network_is_read = bool(outside or duplications) and (
            reads_network(self.instance, self.binding.skip) or footprints.reads_network(rules)
        )
        infers_duplicates = bool(duplications) and "duplication" not in called
        if infers_duplicates and network_is_read:  # then it matters when the copy is made
            rules.add_silent_rule(duplications)
        machine.network_outside = outside and not (
            network_is_read or duplications or "loss" in called
        )
        if self._method:
            return self._method(rules, order, thorough)
        search = (RequestSearch if self.binding.request else SpecSearch)(rules, order, thorough)
        if isinstance(search, RequestSearch):
            search.wrong_reply = self._wrong_reply
            search.rules.replied = self._replied
        if infers_duplicates and not network_is_read:
            search.delivery.inferred = Duplicates(machine, [a.origin for a in duplications])
        return search

    def _solve(self) -> Iterator[int | LogResult]:
        is_encoded = not (self.binding.request or self.binding.unlogged.do)
        if is_encoded and not self.compares_states and self.instance.network != NetworkKind.TCP:
            with using_z3():  # slow to import, and it makes terms
                from spectrace.logs.spec.solving.search import solve
            yield from solve(self)

    def _has_many_initial_states(self) -> bool:
        count = 1
        for var in (x for x in self.instance.vars.values() if x.choice):
            options = getattr(var.init.type, "cap", None) or types.card(elem(var.init))
            count *= options ** (types.card(types.children(var.type)[0]) if var.keyed else 1)
        return count > self.binding.states

    def _list_initial(self, search: SpecSearch) -> list[Config]:
        """The initial configurations, in which an identity parameter may be any identity."""
        limit = self.binding.states
        states = list(islice(start_states(with_free_parameters(self.instance)), limit + 1))
        if len(states) > limit:
            text = f"{self.instance.model.name} has more than {limit:,} initial states here"
            # Fixing the parameters leaves fewer states, but makes a rejection inconclusive (`cut`).
            states = list(islice(start_states(self.instance), limit + 1))
            if len(states) > limit:
                raise UsageError(text)
            search.statistics.cut = (
                f"{text}, so its parameters were taken to be the first identities"
            )
        # At the start no message is in transit, and no silent step has been counted.
        return [Config(layer_large_maps(s), MessagesInFlight(), ()) for s in states]

    def make_reasons(self, stopped: StopPoint, logs: list[Log]) -> SpecReasons:
        assert isinstance(stopped.search, SpecSearch)
        return SpecReasons(stopped.search, stopped, logs)

    def describe_instance(self) -> UsedInstance:
        used = describe_instance(self.instance, self.chosen)
        used.sizes.pop(self.binding.per or "", None)
        return used

    def make_reference(self, search: SpecSearch) -> SpecReference:
        reference = SpecReference(search.machine, search.machine.list_unchecked)
        reference.counts_messages = search.machine.network_outside and not self.binding.receive.open
        return reference

    @cached_property
    def presenter(self) -> Presenter:  # type: ignore[override]
        from spectrace.core.interface.spec import SpecPresenter  # slow to import

        return SpecPresenter(SpecMachine(self.instance))

    def list_instance_keys(self) -> dict[str, Any]:
        """The keys of a binding that give this instance without a log."""
        instance = self.instance
        sizes = {x: list(instance.names.get(x, ())) or n for x, n in instance.sizes.items()}
        keys = {key: getattr(self.binding, key) for key in INSTANCE_KEYS}
        return keys | {"instance": self.chosen, "sizes": sizes}

    def explain(self, search: SpecSearch) -> Explanation | None:
        instance = self.instance
        if explanation := super().explain(search):
            explanation.instance = self.list_instance_keys()
            if search.delivery.inferred:
                search.delivery.inferred.insert_steps(explanation)
            if search.machine.network_outside:
                explanation.unknown_variables = {m.var for m in instance.messages.values()}
        return explanation

    def read_start(self, document: dict[str, Any]) -> State:
        return next(start_states(self.instance)) | self.presenter.read_states(document)[0]

    def place_rejected(
        self, drawn: TraceEvent, stopped: StopPoint, steps: Sequence[Step]
    ) -> TraceEvent:
        from spectrace.logs.spec.diagrams import place_rejected

        assert isinstance(stopped.search, SpecSearch)
        return place_rejected(drawn, stopped.event, stopped.search.rules, steps)

    def measure_coverage(self, search: SpecSearch, covered: int) -> SpecCoverage:
        """Returns the coverage of the spec. `covered` has a bit for each action and branch
        taken."""
        coverage = SpecCoverage(search.instance)
        for action in search.instance.actions:
            if covered & search.machine.action_bits[id(action)]:
                coverage.add(action, covered, search.statistics.actions.get(action.name, 1))
        return coverage

    def count_guards(self, search: SpecSearch) -> dict[str, tuple[int | None, int]]:
        """Maps each `require` to the steps that its action took, and to how often it refused one.

        The first number is None for a `require` inside a nested block.
        """
        machine = search.machine
        taken = search.statistics.actions
        out = dict[str, tuple[int | None, int]]()
        # This maps each top-level statement of an action, by its `id`, to the steps of that action.
        steps = {id(s): taken.get(a.name, 0) for a in self.instance.actions for s in a.body}
        # The sites are the nodes at which generated code can stop, and it reports them by index.
        for i, node in enumerate(machine.compiled.module.sites):
            if isinstance(node, ir.Require) and node.span:
                text = machine.text(node)
                _, refused = out.get(text, (0, 0))
                out[text] = steps.get(id(node)), refused + machine.refusals[i]
        return out

    def list_unfinished(self, search: SpecSearch, end: Config) -> list[OpenGoal]:
        links = (end.trail or Trail(None, end.state)).unwind(to_checkpoint=True)
        return [OpenGoal(*x) for x in search.get_goals(end.state).list_unfinished(links)]

    def list_name_warnings(self) -> list[str]:
        sorts = self.instance.names.items()
        return [w for sort, names in sorts for w in warn_of_look_alikes(sort, dict.fromkeys(names))]

    def may_change(self, rule: EventRule, expression: Expression) -> bool:
        written = {message.var for message in self.instance.messages.values()}
        written.update(*(assigned_variables(x.action.origin.body) for x in calls_in(rule.plans)))
        return any(x in written for x, _ in reads_at(self.instance, expression.origin, frozenset()))

    def list_costly(self) -> list[str]:
        if self.instance.network != NetworkKind.TCP:
            return super().list_costly()
        refusals = self.refusals | (self.abandoned.refusals if self.abandoned else set())
        return list_costly_features(self.search(False).rules, refusals) or super().list_costly()

    def list_notes(self) -> list[str]:
        # A report only counts the intended entries, and this one may be why a log is rejected.
        return [x.reason for x in self._other_instance if x.is_excused]

    def list_held(self) -> list[str]:
        """Returns the names of the properties that are checked after each step."""
        safety = [p.name for p in self.instance.properties if p.kind != "reachable"]
        return [name for name in dict.fromkeys(safety) if name not in self.binding.skip]

    def list_omissions(self, search: SpecSearch) -> Iterator[NotChecked]:
        instance = self.instance
        yield from self._list_skipped()
        covered = {*self.list_held(), *self.binding.skip}
        whole = replace(instance, unhidden=self._whole)
        yield from list_omitted_properties(whole, covered, is_run=True)
        yield from self._other_instance
        if not self.compares_states:  # a file of states has no place for requests
            followed = [section.name for section in self.binding.request]
            how = "add [[request]] and [[reply]] to the binding"
            yield from list_other_requests(instance.model.source.name, followed, how)
        if isinstance(search, RequestSearch) and search.last:
            yield from search.rules.list_omissions(search.last)
        for name, fault in search.machine.checker.overflowed.items():
            place = instance.model.place(fault.node)
            reason = f"not checked in every state: {fault.text}"
            warning = f"{name} was {reason} ({place})"
            remedy = "raise the capacity"
            yield NotChecked(
                Unchecked.PROPERTY,
                name,
                reason,
                remedy,
                Weight.GAP,
                Cause.NOT_EVALUATED,
                place,
                warning=warning,
            )
