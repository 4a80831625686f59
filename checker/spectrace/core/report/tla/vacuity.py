r"""Words the warnings about branches of `Next` and premises of properties that a search never used.

A property holds vacuously if the situation that it is about never occurs, as `P => Q` does when P
is always false. After a TLA+ check has passed, tla/vacuity/ looks for such unused pieces of text.
This module turns each into an entry of the result's `not_checked` (base/not_checked.py): a
subject, a reason and a remedy, which the report prints and which makes `--strict` fail.

Each piece is a `Part`. For the branch `B` in `up /\ (A \/ B)`, it has:

    parent   the operator around it, here the disjunction
    uses     the term that it stands for, once for each use of its definition
    route    the formula that would be true if it were used, here `up /\ B`

A branch that is never taken is reported by the name of its action. If it has none of its own, it
is reported by its line, which for PlusCal is the line of the algorithm. An entry is intended,
and so passes `--strict` and is only summed up, if:

- a constant *switches off* the part, as `Lossy = FALSE` does for `Lossy /\ Drop`;
- the user has declared it;
- the model is a trace spec that has got through its log, which need not use everything;
- the branch only records a violation, as in `THEN safe' = FALSE`; or
- it is the `Terminating` of an algorithm that never ends.

Formulas are `Term`s (tla/semantics/terms.py), in which definitions are expanded. To keep their
names, each use of a definition in `Next` is wrapped in an ACTION term, which `is_definition`
recognizes. `list_actions` gives those that the search counts as actions. A `label` is that of the
PlusCal algorithm from which a piece of text was translated, if any.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cached_property, partial
from typing import TYPE_CHECKING

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight, split_declarations
from spectrace.core.engines.results import Result
from spectrace.core.engines.vacuity import describe_reached, describe_scope, describe_vacuous
from spectrace.core.report.account import describe_switched_off, describe_untaken
from spectrace.core.report.tla.account import format_never_enabled
from spectrace.core.report.tla.trace_specs import list_log_ends
from spectrace.core.report.units import truncate
from spectrace.core.tla.effects import DRAWS, list_effects, name_effect
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.routes import is_definition, list_subactions
from spectrace.core.tla.semantics.terms import TRUE, Kind, Level, Location, Term, conjuncts, walk
from spectrace.core.tla.vacuity.fairness import list_doubtful_fairness
from spectrace.core.tla.vacuity.parts import (
    Branches,
    Part,
    Premises,
    Spellings,
    cut_body,
    does_nothing,
    is_unchanged,
    list_actions,
    list_assignments,
    locate_operands,
)

if TYPE_CHECKING:
    from spectrace.core.tla.pluscal.translate import ActionLabel
    from spectrace.core.tla.vacuity.switches import Switches

MAX_QUOTE = 60  # characters
# What an entry calls the unused condition of a quantifier.
_NOUNS = {Kind.FORALL: "set of", Kind.EXISTS: "premise under"}
# The tokens after which a branch begins.
_BRANCH = r"\bTHEN\b|\bELSE\b|\\/"

_COPYING = (Kind.VARIABLE, Kind.BOUND, Kind.APPLY, Kind.RECORD, Kind.TUPLE)


class VacuityReport:
    """Writes the entries for the unused parts of one model.

    is_taken: for each branch that was examined, whether some step may have taken it. The `is_used`
        of the methods says the same of the parts of a property.
    is_possible: says whether a route has a witness.
    """

    def __init__(
        self,
        evaluator: Evaluator,
        result: Result,
        branches: Branches,
        is_taken: Mapping[Part, bool],
        is_possible: Callable[[Term], bool] = lambda _: False,
    ) -> None:
        self._evaluator = evaluator
        self._is_possible = is_possible
        self._model = model = evaluator.model
        viewed = model.view is not None
        draws = DRAWS.intersection(map(name_effect, list_effects(model.list_searched_terms())))
        # If states were cut off or merged, or values were drawn at random, an entry must not claim
        # that the search was exhaustive.
        is_partial = result.cut or result.excluded or viewed or draws or model.constant_draws
        is_partial = is_partial or model.skips_choices
        self._result = result.with_(viewed=viewed, exhaustive=not is_partial)
        self._branches = branches
        uses = [term for part in is_taken if is_taken[part] for term in part.uses]
        # The terms of the taken branches, without the branches within them.
        self._taken = branches.list_unconditional(uses)
        # The names of the definitions that occur in them. None of these may be called untaken.
        self._taken_names = _name_definitions(self._taken)
        self._untaken = [x for part in is_taken if not is_taken[part] for x in self._divide(part)]

    @cached_property
    def _switches(self) -> Switches:
        """The finder of switches: conditions on constants, such as `Lossy`, that rule out a part.

        Its `find(route)` gives the text of such a condition. After `switch_off(actions, switch)`,
        it also blames that switch for a route that needs a variable or string which only those
        actions write.
        """
        from spectrace.core.tla.vacuity.switches import Switches

        return Switches(self._evaluator, self._taken, self._is_possible)

    def _divide(self, part: Part) -> list[Part]:
        r"""Returns the parts to list for an untaken branch.

        For `Faults == Crash \/ Lose`, these are `Crash` and `Lose`. A branch stays whole if it has
        fewer than two actions, or one that is taken elsewhere.
        """
        # The `data` of an action that the search counts is its name.
        names = {action.data for term in part.uses for action in list_actions(term)}
        if len(names) < 2 or names & self._taken_names:
            return [part]
        inner = self._branches.list_outermost(part.uses)
        return [each for other in inner for each in self._divide(other)] or [part]

    def list_untaken(self) -> list[NotChecked]:
        """Returns the entries for the branches that no step has taken.

        Call it before the other `list_` methods. It tells `_switches` which actions are switched
        off, and that excuses a premise which only those actions could make true.
        """
        switches = self._find_switches()
        declared = [name for text in self._model.intended for name in split_declarations(text)]
        warning = format_never_enabled(self._result)
        entries: dict[tuple[str, str], NotChecked] = {}
        for part in self._untaken:
            entry, name = self._describe(part)
            key = entry.subject, entry.reason
            is_quoted = any(text in declared for text in entry.declare_as or ())
            if part in switches:
                entry = describe_switched_off(entry.subject, f"`{switches[part]}`")
            # The user's `not_checked` is matched against the definition's name, as line numbers
            # change. So declaring `Send` covers the entry "Send at line 12".
            elif is_quoted or any(map(replace(entry, subject=name).matches, declared)):
                entry = replace(entry, weight=Weight.INTENDED)
            elif self._raises_flag(part):
                entry = replace(entry, reason="it only records a violation", weight=Weight.NOTE)
            elif name == "Terminating" and self._model.algorithms:
                entry = replace(entry, reason="the algorithm never ends", weight=Weight.NOTE)
            # Of the branches with the same entry, one that is not intended must prevail.
            if key not in entries or entries[key].is_excused:
                entries[key] = replace(entry, warning=warning)
            elif entry.declare_as and not entry.is_excused:
                names = (*(entries[key].declare_as or ()), *entry.declare_as)
                entries[key] = replace(entries[key], declare_as=names)
        return list(entries.values())

    def excuse_by_log(self, entries: Iterable[NotChecked]) -> Iterator[NotChecked]:
        for entry in entries:
            is_excused = not entry.is_excused and self._has_followed_log
            reason = f"{entry.reason}, with this log"
            yield replace(entry, reason=reason, weight=Weight.NOTE) if is_excused else entry

    @cached_property
    def _has_followed_log(self) -> bool:
        return any(map(self._is_possible, list_log_ends(self._evaluator)))

    def _find_switches(self) -> dict[Part, str]:
        """Maps each untaken branch that a constant switches off to the text of that condition."""
        found: dict[Part, str] = {}
        known = -1
        # A branch may be off only because another is, so this repeats until nothing new is found.
        while known < len(found):
            known = len(found)
            for part in self._untaken:
                if part in found:
                    continue
                if switch := self._switches.find(part.route, part.location):
                    found[part] = switch
                    self._switches.switch_off(part.uses, switch)
        return found

    def _raises_flag(self, part: Part) -> bool:
        """Does a branch only record a violation, so that it is meant never to be taken?

        That is an arm like `THEN safe' = FALSE`, or the same for an entry of `safe` with EXCEPT, if
        an invariant is about `safe` alone and no step that was taken changes it.
        """
        changes = [term for term in conjuncts(part.uses[0]) if not is_unchanged(term)]
        if part.parent.kind is not Kind.IF or [term.kind for term in changes] != [Kind.EQUAL]:
            return False
        flag, value = changes[0].operands
        # The operands of EXCEPT are the function, the argument and the new value.
        while value.kind is Kind.EXCEPT:
            value = value.operands[2]
        claims = [term for each in self._model.invariants for term in conjuncts(each.term)]
        # Some conjunct of an invariant must read the flag and no other variable. One with `\in`,
        # such as `safe \in BOOLEAN`, does not count, as it only gives the flag's type.
        return value.kind is Kind.BOOLEAN and any(
            [name.data for name in claim.free] == [flag.data]
            and all(term.kind is not Kind.IN for term in walk([claim]))
            and self._switches.is_fixed(*claim.free)
            for claim in claims
        )

    def _describe(self, part: Part) -> tuple[NotChecked, str]:
        """Returns the entry for a branch, and the name of the definition or label that has it.

        A branch that is a whole action has that action's name as its subject. Any other has a
        subject like "Send at line 12", and a reason that begins with one of these:

            the branch `x' = 0`              in TLA+
            the case that `x > 0` is false   for an ELSE in PlusCal
            this branch                      for any other branch in PlusCal
        """
        action = self._find_name(part)
        name, location = action or (part.location.definition, part.location)
        line = location.span.line
        if label := self._model.find_label(location):
            line = label.line if action else _find_algorithm_line(label, location)
        subject = name if action else f"{name} at line {line}"
        # The last argument says that the search was no random walk.
        entry = describe_untaken(subject, f"{location.source.name}:{line}", self._result, False)
        if action:
            return entry, name
        # Unlike the line, the text survives edits elsewhere. A comma would end the declaration.
        text = _quote(location).replace(",", "").replace("…", "...")
        entry = replace(entry, declare_as=(f"action {name} at `{text}`",))
        branch = f"the branch `{_quote(location)}`"
        if label:
            branch = "this branch"
            is_else = part.parent.kind is Kind.IF and part.parent.operands[2] in part.uses
            if is_else and (condition := locate_operands(part.parent)[0]):
                branch = f"the case that `{_quote(condition)}` is false"
        # The reason so far is "never happens", or else like "not taken in any explored state".
        verb = " " if self._result.exhaustive else " is "
        return replace(entry, reason=branch + verb + entry.reason), name

    def _find_name(self, part: Part) -> tuple[str, Location] | None:
        r"""Returns the name and place of the action that a branch consists of.

        That is the outermost suitable definition in the branch, such as `Send` in
        `\E m \in M : Send(m)`. It must not be taken elsewhere, and the branch must have no untaken
        action of another name. Returns None if there is no such definition.
        """
        terms = self._branches.list_unconditional(part.uses[:1])
        actions = {action.data for action in list_actions(part.uses[0])} - self._taken_names
        # Whether a conjunction has come before the definition, as in `up /\ Send`. Its other
        # conjuncts may be the cause, so the place to report is then the branch and not the
        # definition.
        has_guards = False
        for term in terms:
            has_guards |= term.kind is Kind.AND
            # A helper such as `Rest == UNCHANGED <<x, y>>` is no name for the branch around it.
            is_named = is_definition(term) and not (has_guards and does_nothing(term.operands[0]))
            name = term.data.names[0] if is_named else None
            if name and term.location and name not in self._taken_names and actions <= {name}:
                return name, part.location if has_guards else term.location
        return None

    def list_vacuous(
        self, name: str, premises: Premises, is_used: Mapping[Part, bool]
    ) -> Iterator[NotChecked]:
        r"""Yields an entry for each unused premise of the property `name`.

        That includes the set of a `\A` that is always empty, and the goal of a `<>` that never has
        to be waited for.
        """
        for part in (part for part in is_used if not is_used[part]):
            location = part.location
            kind = part.parent.kind
            if kind is Kind.EVENTUALLY:
                text = _quote(part.uses[0].location or location).removeprefix("<>")
                condition = f"the goal `{text.strip()}`"
                describe = describe_reached
            else:
                # `arms[0]` is where the condition of a `=>`, `~>` or IF is written. A quantifier
                # has no arms, and is quoted without its body.
                text = _quote(location.arms[0]) if location.arms else cut_body(_quote(location))
                # `IF P THEN TRUE ELSE Q` has the premise ~P.
                is_negated = part.parent.operands[1] is TRUE
                noun = _NOUNS.get(kind, "negation of" if is_negated else "premise")
                condition = f"the {noun} `{text.strip()}`"
                describe = partial(describe_vacuous, is_set=kind is Kind.FORALL)
            is_whole = _is_only_claim(premises, part)
            is_initial = part in premises.initial  # it is about initial states only
            entry = describe(
                name,
                location.place,
                self._result,
                condition,
                is_whole=is_whole,
                is_initial=is_initial,
            )
            # `\E n \in S : P => Q` is true as soon as P is false for one n, which is rarely meant.
            if kind is Kind.EXISTS:
                reason = f"holds vacuously{'' if is_whole else ' in part'}: {condition}"
                reason += " is always false for some element"
                entry = replace(entry, reason=reason, remedy=r"did you mean `\A`, or `/\`?")
            if switch := self._switches.find(part.route):
                cause = "a constant" if switch == text.strip() else f"`{switch}`"
                reason = f"{condition} is switched off by {cause}"
                entry = replace(entry, reason=reason, weight=Weight.INTENDED)
            yield entry

    def list_unchanging(self, name: str, is_used: Mapping[Part, bool]) -> Iterator[NotChecked]:
        """Yields an entry for each `[A]_v` in the property `name` whose subscript never changes."""
        for part in (part for part in is_used if not is_used[part]):
            finding = f"the subscript of `{_quote(part.location)}` never changes"
            finding = f"{finding} {describe_scope(self._result)}".strip()
            if switch := self._switches.find_cause(walk(part.uses)):
                reason = f"{finding}, because of `{switch}`"
            else:
                reason = f"holds vacuously in every step: {finding}"
            remedy = "correct the subscript or the refinement mapping"
            place = part.location.place
            weight = Weight.INTENDED if switch else Weight.REMARK
            yield NotChecked(Unchecked.PROPERTY, name, reason, remedy, weight, Cause.VACUOUS, place)

    def may_record_violation(self, variables: frozenset[Term]) -> bool:
        r"""Might some variables keep their values only because the protocol is correct?

        That is so if a branch that is never taken writes one, or if its next value is computed
        from anything else, as in `lost' = (lost \/ buffered > 0)`. A mere copy tests nothing.
        """
        untaken = [term for part in self._untaken for term in part.uses]
        if any(list_assignments(untaken, variables)):
            return True
        for assignment in list_assignments([self._branches.root], variables):
            value = assignment.operands[-1]
            while value.kind is Kind.EXCEPT and value.operands[0].free <= variables:
                value = value.operands[2]
            is_copy = all(part.kind in _COPYING for part in walk([value]) if part.free)
            if value.has_effects or not (is_copy or value.free <= variables):
                return True
        return False

    def describe_static(self, invariant: Formula, claim: Term, is_whole: bool) -> NotChecked:
        """Returns the entry for an invariant, or a conjunct, whose variables never change."""
        names = ", ".join(sorted(variable.data.name for variable in claim.free))
        finding = f"no step changes {names} {describe_scope(self._result)}".strip()
        reason = f"holds vacuously{'' if is_whole else ' in part'}: {finding}"
        remedy = "correct the invariant, or the action that should change what it reads"
        place = (claim.location or invariant.location).place
        return NotChecked(
            Unchecked.PROPERTY, invariant.name, reason, remedy, Weight.REMARK, Cause.VACUOUS, place
        )

    def list_misspelt(
        self, name: str, spellings: Spellings, is_used: Mapping[Part, bool]
    ) -> Iterator[NotChecked]:
        """Yields an entry for each string that the property `name` tests, but no action has."""
        # `Kind[n] = "x"`, with a constant Kind, says what the configuration has chosen.
        unused = [x for x in is_used if not is_used[x] and x.route.level is not Level.CONSTANT]
        places = {
            string: part.location.place
            for part in unused
            for string in spellings.list_strings(part.uses[0])
        }
        for string, place in places.items():
            reason = f'it looks for the string "{string}", which no action mentions'
            remedy = "correct its spelling"
            yield NotChecked(
                Unchecked.PROPERTY, name, reason, remedy, Weight.REMARK, Cause.VACUOUS, place
            )


def describe_unfair(formula: Formula, is_whole: bool, has_fair: bool, model: Model) -> NotChecked:
    """Returns the entry for a conjunct of a liveness property that no fair behaviour triggers.

    Such a conjunct holds whatever its goal is, as `P ~> Q` does if no fair behaviour reaches P.

    is_whole: the whole property is vacuous, and not only this conjunct.

    has_fair: some behaviour is fair.
    """
    scope = " within the constraints" if model.bounds else " under the view" if model.view else ""
    cause = f"no fair behaviour{scope} triggers it" if has_fair else f"no behaviour{scope} is fair"
    reason = f"holds vacuously{'' if is_whole else ' in part'}: {cause}"
    places = ", ".join(dict.fromkeys(x.location.place for x in list_doubtful_fairness(model)))
    remedy = f"see that the next-state action has the steps that the fairness at {places} demands"
    if not places and model.bounds and not has_fair:
        remedy = "bound the actions with guards instead"
    elif not places:
        remedy = "correct its premise, or the fairness that rules it out"
    return NotChecked(
        Unchecked.PROPERTY,
        formula.name,
        reason,
        remedy,
        Weight.REMARK if has_fair else Weight.GAP,
        Cause.VACUOUS,
        formula.location.place,
        declare_as=None if has_fair else (f"property {formula.name} without fair behaviours",),
    )


def _quote(location: Location) -> str:
    """The start of a formula on one line, without its first bullet and the comments after lines."""
    # A location in a PlusCal algorithm is quoted from the translation, which is `generated`.
    location = location.generated or location
    span = location.span
    lines = list(location.source.lines[span.line - 1 : span.end_line])
    lines[-1] = lines[-1][: span.end_column - 1]
    lines[0] = lines[0][span.column - 1 :]
    words = [word for line in lines for word in line.partition("\\*")[0].split()]
    return truncate(" ".join(words).removeprefix("/\\ "), MAX_QUOTE)


def _is_only_claim(premises: Premises, part: Part) -> bool:
    r"""Is the whole property true where this premise is false?

    That is so for P in `[](P => Q)`, but not in `(P => Q) /\ R`, which is vacuous only in part.
    """

    # A term is covered if it is sure to be true when the premise is false. `list_positions` gives
    # the operands that a term claims, such as the right side of `=>`.
    def is_covered(term: Term) -> bool:
        if term is TRUE or (term.location, term.kind) == (part.parent.location, part.parent.kind):
            return True
        inner = [term.operands[position] for position in premises.list_positions(term)]
        if term.kind is Kind.OR:
            return any(map(is_covered, inner))
        return bool(inner) and term.kind is not Kind.EXISTS and all(map(is_covered, inner))

    return is_covered(premises.root)


def _name_definitions(terms: list[Term]) -> set[str]:
    """The definitions of actions in some formulas, also where no ACTION term marks them."""
    names = {term.data.names[0] for term in terms if is_definition(term)}
    unmarked = walk(term for term in terms if not list_subactions(term))
    actions = [term for term in unmarked if term.level is Level.ACTION]
    return names | {term.location.definition for term in actions if term.location}


def _find_algorithm_line(label: ActionLabel, branch: Location) -> int:
    """Returns the line of the PlusCal algorithm for a branch of its translation.

    A translation in the file may have any layout, but it has the same branches as a new one. So the
    branches before this one in its definition are counted, and the branch with that number is
    looked up in `label.lines`, the lines of the new translation with their origins.
    """
    if branch.generated:
        return branch.span.line
    span = branch.span
    lines = [
        *branch.source.lines[: span.line - 1],
        branch.source.line(span.line)[: span.column - 1],
    ]
    name = branch.definition  # a pattern is far faster if it begins with the name, and not with \b
    before = re.split(rf"{name}(?<!\w{name})(?:\(self\))?\s*==", "\n".join(lines))[-1]
    origins = [origin for text, origin in label.lines for _ in re.findall(_BRANCH, text)]
    index = len(re.findall(_BRANCH, before)) - 1
    return (origins[index] if 0 <= index < len(origins) else None) or label.line
