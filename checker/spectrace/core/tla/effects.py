"""Decides which temporal properties can be checked exactly in a model that has side effects.

An *effect* is a call of an operator whose value or output is not a function of the state, such as
`PrintT`, `RandomElement`, or `TLCGet` and `TLCSet`, which read and write TLC's global registers.
It is a term of the kind EFFECT, whose `data` is the name, as in "TLC!PrintT".

A temporal check evaluates steps and formulas again, in another order than the search, so an effect
might give another value then. The check therefore gets a *plain* model: each effect whose value is
known beforehand is replaced by that value, and a condition that then decides nothing is dropped.
For example, `PrintT` and `TLCSet` are always true, so this whole conjunct becomes TRUE:

    IF TLCGet("duration") > 60 THEN TLCSet("exit", TRUE) ELSE TRUE

A property is *exact* if no effect remains in it, in the fairness, or in the terms that make the
state graph. Any other property may still be found violated, but is never said to hold: it is
reported as not checked. An operator that is not listed here always remains.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from functools import cached_property

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.operands import as_number
from spectrace.core.tla.semantics.sets import cardinality
from spectrace.core.tla.semantics.terms import (
    FALSE,
    LITERALS,
    TRUE,
    Function,
    Kind,
    Level,
    Term,
    make,
    new_bound,
    walk,
    with_operands,
)

GET = "TLC!TLCGet"
LEVEL = 'TLCGet("level")'
QUEUE = 'TLCGet("queue")'
DRAWS = frozenset({"RandomElement", "RandomSubset", "RandomSetOfSubsets"})

_ALWAYS_TRUE = frozenset(
    {
        *("TLC!PrintT", "TLC!TLCSet", "TLCExt!TLCDefer", "_Possible!_Track"),
        *("CSV!CSVWrite", "CSV!CSVWriteRecord", "Json!JsonSerialize", "Json!ndJsonSerialize"),
    }
)
_SETTERS = ("TLC!TLCSet", "TLCExt!TLCGetAndSet")
_GETTERS = (GET, "TLCExt!TLCGetOrDefault")
# The beginnings of the keys for which `TLCGet` gives a setting of the run, not its progress.
_SETTINGS = ("config", "spec", "revision", "-D")
_FILE_READERS = ("CSV!CSVRead", "CSV!CSVRecords", "IOUtils!Deserialize")
# These are no effects: they count as constants, which is wrong only if the model writes files.
_JSON_READERS = ("Json!JsonDeserialize", "Json!ndJsonDeserialize")
# Constants of these forms are quick to evaluate, and depend on neither files nor options.
_SWITCH_FORMS = frozenset(
    {
        *LITERALS,
        *(Kind.NOT, Kind.AND, Kind.OR, Kind.IF, Kind.EQUAL, Kind.IN, Kind.ACTION),
        *(Kind.SET, Kind.TUPLE, Kind.RECORD, Kind.APPLY, Kind.DOMAIN),
    }
)
_COMPARISONS = ("Naturals!<", "Naturals!<=", "Naturals!>", "Naturals!>=")


def name_effect(effect: Term) -> str:
    """Returns the name of an effect for messages, such as `RandomElement` or `TLCGet("level")`."""
    name: str = effect.data.partition("!")[2]
    if effect.data == GET and effect.operands[0].kind is Kind.STRING:
        return f'{name}("{effect.operands[0].data}")'
    return name


def uses_register(effect: Term) -> bool:
    """May an effect read or write a register, and not only a fact like `TLCGet("duration")`?"""
    if effect.data in ("TLC!TLCGet", "TLC!TLCSet"):
        key = effect.operands[0]
        # "s:" begins a named register, "-D" a property of Java, and "all" reads all registers.
        return key.kind is not Kind.STRING or key.data.startswith(("s:", "-D", "all"))
    return bool(effect.data.startswith(("TLCExt!TLCGet", "_Possible!")))


def writes_file(effect: Term) -> bool:
    return "Serialize" in effect.data or "Write" in effect.data


def list_effects(roots: Iterable[Term | None]) -> list[Term]:
    terms = walk(root for root in roots if root and root.has_effects)
    return [term for term in terms if term.kind is Kind.EFFECT]


def _list_draws(roots: Iterable[Term]) -> list[Term]:
    return [term for term in list_effects(roots) if name_effect(term) in DRAWS]


def list_terms(*formulas: Formula | None) -> list[Term]:
    return [formula.term for formula in formulas if formula]


def drop_dead_effects(term: Term, evaluator: Evaluator) -> Term:
    r"""Replaces by FALSE each operand that has effects, but that a constant switches off.

    With `Debug = FALSE`, that is the `PrintT(x)` in `Debug => PrintT(x)`, in `Debug /\ PrintT(x)`
    and after THEN. A disjunction stays as it is, since an action evaluates all its disjuncts.
    """
    if not term.has_effects or term.level > Level.ACTION:
        return term
    operands = list(term.operands)
    dead: Iterable[int] = ()
    if term.kind is Kind.AND:
        truths = [_decide_switch(operand, evaluator) for operand in operands]
        dead = range(truths.index(False), len(operands)) if False in truths else ()
    elif term.kind in (Kind.IF, Kind.IMPLIES):
        truth = _decide_switch(operands[0], evaluator)
        if truth is not None:
            dead = range(2, len(operands)) if truth else [1]
    for position in dead:
        if operands[position].has_effects:
            operands[position] = FALSE
    return with_operands(term, operands)


def _decide_switch(condition: Term, evaluator: Evaluator) -> bool | None:
    """The value of a simple constant condition, such as `Verbosity > 1`; otherwise None."""
    if condition.free:
        return None
    if not all(x.kind in _SWITCH_FORMS or x.data in _COMPARISONS for x in walk([condition])):
        return None
    try:
        return evaluator.holds(condition)
    except EvaluationError:
        return None


class EffectRule:
    """Makes the plain model of a model, and tells what the remaining effects rule out.

    The formulas that its methods take and return are those of `plain`.
    """

    def __init__(self, model: Model) -> None:
        self._model = model
        # The effects in the fairness and the temporal properties, before any is erased.
        self._temporal = list_effects(list_terms(*model.fairness, *model.temporal_properties))
        searched = [*model.list_searched_terms(), *list_terms(model.periodic)]
        effects = list_effects(searched) + self._temporal
        # The terms that name the registers which the model may write.
        self._set_keys = {term.operands[0] for term in effects if term.data in _SETTERS}
        self._writes_files = any(map(writes_file, effects))
        self._erased: dict[Term, Term] = {}
        self._functions: dict[Function, Function] = {}

    @cached_property
    def plain(self) -> Model:
        """The model with every effect erased whose value is known.

        It has the same graph and temporal properties, and no other properties.
        """
        model = self._model
        return replace(
            model,
            init=model.init and self._erase(model.init),
            next=model.next and self._erase(model.next),
            actions=tuple(replace(each, term=self._erase(each.term)) for each in model.actions),
            fairness=self._erase_all(*model.fairness),
            temporal_properties=self._erase_all(*model.temporal_properties),
            constraints=self._erase_all(*model.constraints),
            action_constraints=self._erase_all(*model.action_constraints),
            view=model.view and self._erase_all(model.view)[0],
            invariants=(),
            initial_properties=(),
            action_properties=(),
            check_deadlock=False,
        )

    @cached_property
    def plain_safety(self) -> Model:
        """Like `plain`, but with the properties that a search checks in place of temporal ones."""
        model = self._model
        return replace(
            self.plain,
            temporal_properties=(),
            invariants=self._erase_all(*model.invariants),
            initial_properties=self._erase_all(*model.initial_properties),
            action_properties=self._erase_all(*model.action_properties),
            check_deadlock=model.check_deadlock,
        )

    def list_deciding_draws(self) -> list[Term]:
        """The random operators that a state or a verdict may depend on, also in a constant.

        A draw that is erased cannot matter, unless it may be stored and then read again.
        """
        model = self._model
        constant = list_terms(*model.assumptions, *model.postconditions, model.symmetry)
        roots = [*model.list_searched_terms(), *constant, *model.constant_draws]
        if not (draws := _list_draws(roots)):
            return []
        erased = list(map(self._erase, roots))
        readers = (*_FILE_READERS, *_JSON_READERS) * any(map(writes_file, list_effects(roots)))
        others = map(self._erase, list_terms(*model.fairness, *model.properties, model.periodic))
        calls = (x for x in walk([*erased, *others]) if x.kind in (Kind.EFFECT, Kind.BUILTIN))
        is_read = any(uses_register(x) or x.data in readers for x in calls)
        return draws if is_read else _list_draws(erased)

    def _list_remaining(self, *roots: Term | None) -> list[Term]:
        """Lists the effects in these terms, and their reads of JSON if the model writes files."""
        terms = walk(filter(None, roots)) if self._writes_files else ()
        return list_effects(roots) + [term for term in terms if term.data in _JSON_READERS]

    def name_remaining(self, *roots: Term | None) -> set[str]:
        return set(map(name_effect, self._list_remaining(*roots)))

    @cached_property
    def has_fixed_graph(self) -> bool:
        """Does every breadth-first search find the same states and edges?

        `TLCGet("level")` may remain, as the depth of a state is the same in every such search.
        """
        return self.name_remaining(*self.plain.list_searched_terms()) <= {LEVEL}

    @cached_property
    def obstacles(self) -> dict[Formula, Term]:
        """Each temporal property that is not exact, with the first effect that prevents it."""
        plain = self.plain
        # An effect in the graph or in the fairness is an obstacle for every property.
        shared = self._list_remaining(*plain.list_searched_terms(), *list_terms(*plain.fairness))
        # TLC evaluates temporal formulas during its search, so other properties see their writes.
        # If they touch registers or files, the effects that safety depends on are obstacles too,
        # except for facts about the run such as `TLCGet("duration")`.
        if any(uses_register(term) or writes_file(term) for term in self._temporal):
            shared += [
                term for term in self._list_read() if term.data != GET or uses_register(term)
            ]
        return {
            each: effects[0]
            for each in plain.temporal_properties
            if (effects := self._list_remaining(each.term) + shared)
        }

    def list_refutable(self, has_queue: bool) -> tuple[Formula, ...]:
        """Returns the temporal properties, exact or not, whose violation a replay can confirm.

        The replay of a lasso knows the depth of each state, which is `TLCGet("level")`, and can
        draw random values again.

        has_queue: were the states found in TLC's order, so that `TLCGet("queue")` is known too?
        """
        plain = self.plain
        if not self.name_remaining(plain.init, plain.next) <= {LEVEL, *DRAWS}:
            return ()
        known = {LEVEL, QUEUE} if has_queue else {LEVEL}
        return tuple(
            each
            for each in plain.temporal_properties
            if self.name_remaining(*list_terms(each, *plain.fairness)) <= known
        )

    def is_resumable(self) -> bool:
        """Is it harmless for every verdict if a resumed search takes some steps a second time?"""
        return set(map(name_effect, self._list_read())) <= {LEVEL, *DRAWS}

    def _list_read(self) -> list[Term]:
        """The effects that the verdict on safety may depend on."""
        model = self._model
        terms = [*model.list_searched_terms(), *list_terms(*model.postconditions, model.periodic)]
        return self._list_remaining(*map(self._erase, terms))

    def list_not_checked(self) -> list[NotChecked]:
        """Returns an entry of the report for each temporal property that is not exact."""
        entries: dict[str, NotChecked] = {}
        for formula, effect in self.obstacles.items():
            name = name_effect(effect)
            remedy = "choose with `\\E`" if name in DRAWS else "keep that value in a variable"
            if effect.data == GET and not uses_register(effect):
                remedy += ', or let it decide only about `TLCSet("exit", TRUE)`'
            reason = f"behaviours cannot be checked exactly with `{name}`"
            place = (effect.location or formula.location).place
            entry = NotChecked(
                Unchecked.PROPERTY,
                formula.name,
                reason,
                remedy,
                Weight.GAP,
                Cause.UNSUPPORTED,
                place,
            )
            entries.setdefault(formula.name, entry)
        return list(entries.values())

    # ── erasing ──

    @cached_property
    def _evaluator(self) -> Evaluator:
        return Evaluator(self._model)

    def _erase_all(self, *formulas: Formula) -> tuple[Formula, ...]:
        return tuple(replace(formula, term=self._erase(formula.term)) for formula in formulas)

    def _erase(self, term: Term) -> Term:
        """Returns the term with each effect whose value is known replaced by that value."""
        if not term.has_effects:
            return term
        if term not in self._erased:
            data = self._erase_function(term.data) if term.kind is Kind.CALL else term.data
            operands = map(self._erase, drop_dead_effects(term, self._evaluator).operands)
            plain = make(term.kind, *operands, data=data, location=term.location)
            self._erased[term] = self._evaluate(plain) if term.kind is Kind.EFFECT else _fold(plain)
        return self._erased[term]

    def _erase_function(self, old: Function) -> Function:
        """Returns a copy of a recursive operator whose body is erased.

        The copy is stored before its body is made, so that the calls in the body find it.
        """
        if old not in self._functions:
            new = Function(old.name, old.parameters, old.free, old.level, old.has_effects)
            self._functions[old] = new
            new.body = self._erase(old.body)
        return self._functions[old]

    def _evaluate(self, effect: Term) -> Term:
        """Returns a term without the effect that has its value, or the effect if that is unknown.

        A read of something constant becomes a BUILTIN: the same call, which counts as free of
        effects.
        """
        if effect.data in _ALWAYS_TRUE:
            return TRUE
        if effect.data == "TLC!Print":
            return _as_value(effect.operands[1])
        if effect.data == "TLCExt!AssertEq":
            return _as_value(make(Kind.EQUAL, *effect.operands, location=effect.location))
        if name_effect(effect) in DRAWS:
            return self._find_only_outcome(effect) or effect
        if self._is_constant(effect):
            return make(Kind.BUILTIN, *effect.operands, data=effect.data, location=effect.location)
        return effect

    def _find_only_outcome(self, draw: Term) -> Term | None:
        """The value of a draw from a set of one element, or of none or all of a constant set."""
        collection = draw.operands[-1]
        is_element = name_effect(draw) == "RandomElement"
        if is_element and collection.kind is Kind.SET and len(collection.operands) == 1:
            return _as_value(collection.operands[0])
        if any(x.free or x.has_effects for x in draw.operands):
            return None
        with suppress(EvaluationError):
            size = cardinality(self._evaluator.evaluate(collection))
            if is_element and size == 1:
                return make(Kind.CHOOSE, collection, TRUE, data=new_bound("element"))
            if name_effect(draw) == "RandomSubset":
                count = as_number(self._evaluator.evaluate(draw.operands[0]))
                return collection if count >= size else make(Kind.SET) if count <= 0 else None
        return None

    def _is_constant(self, effect: Term) -> bool:
        """Does the effect read a file, a setting or a register that the search leaves alone?"""
        if effect.data in _FILE_READERS:
            return not self._writes_files
        if effect.data not in _GETTERS:
            return False
        key = effect.operands[0]
        is_setting = key.kind is Kind.STRING and key.data.startswith(_SETTINGS)
        # A `TLCSet` whose key is computed might write any register.
        are_keys_known = all(other.kind in (Kind.NUMBER, Kind.STRING) for other in self._set_keys)
        is_never_set = are_keys_known and key not in self._set_keys
        return is_never_set and (is_setting or key.kind is Kind.NUMBER)


def _as_value(term: Term) -> Term:
    """Wraps a former argument of an effect in an identity operator, so that it is only tested.

    In an action, a bare `x' = 1` would assign and a disjunction would branch. As the argument of an
    operator they do neither, and erasing the operator must not change that.
    """
    return term if term is TRUE else make(Kind.BUILTIN, term, data="TLCExt!TLCNoOp")


def _fold(term: Term) -> Term:
    """Returns TRUE if the term is true whatever its other operands are, and else the term."""
    are_true = [operand is TRUE for operand in term.operands]
    if term.kind in (Kind.IF, Kind.IMPLIES, Kind.FORALL):
        # The first operand is the condition, the premise or the set, and then does not matter.
        return TRUE if all(are_true[1:]) else term
    if term.kind in (Kind.AND, Kind.OR):
        return TRUE if (all if term.kind is Kind.AND else any)(are_true) else term
    return term
