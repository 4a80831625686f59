r"""Writes `Spec_inductive.tla` and its `.cfg` files, with which TLC can test a finished proof.

`prove --write` produces them, so that a user need not trust spectrace's translation of the module
or its solver. TLC starts from the initial states, and from states in which the invariants hold. It
takes one step of the user's own action, and tests them again. The translation only suggests types
and sizes. In outline, the written module is:

    Inductive == TypeOf_x /\ Inv /\ Lemma1      the INVARIANT; its conjuncts are the parts
    Step      == Next \/ UNCHANGED <<x>>        the NEXT
    OneStep   == UNCHANGED <<x>>                an ACTION_CONSTRAINT that ends the search there
    Arbitrary == x \in ... /\ the parts         all values of the types, or a sample of them
    Near      == ...                            reachable states with one variable changed
    Start     == Init \/ Arbitrary \/ Near      the INIT

There is one configuration with the user's constants, and up to two with other, small sizes. Each
has its own last three definitions, whose sets come from sample_states.py. `Near` is needed only if
`Arbitrary` is a sample.

A `Bridge` holds the module's constants and its translation, and `Theorem` says what was proved.
`sizes` maps the constants that the proof leaves arbitrary to numbers, as in `{"Node": 3}`. They may
include TOP, the number at which finite instances of the translation cut off `Nat`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import chain, count, islice
from pathlib import Path

from spectrace.core.interface.errors import BindError, SpecErrors
from spectrace.core.interface.files import OutputKind, Source, check_output, spec_files
from spectrace.core.interface.spec import Model, bind, initial_states
from spectrace.core.interface.tla import (
    Assignment,
    EnabledBranches,
    Inline,
    Kind,
    Location,
    ModelValue,
    State,
    Term,
    conjuncts,
    expand,
    format_assignment,
    parse_config,
    show,
)
from spectrace.proofs.sizes import LEVELS, small_instances
from spectrace.proofs.tla import lemma_module
from spectrace.proofs.tla.instances import Bridge, Decoder, TlaInstance, load_as_configured
from spectrace.proofs.tla.printing import Unprintable, print_lemma
from spectrace.proofs.tla.sample_states import Sampler, visit_states, write_type_condition
from spectrace.proofs.tla.theorem import OWN_NAME, Theorem
from spectrace.proofs.tla.translation import forms
from spectrace.proofs.tla.translation.bounds import TOP

SUFFIX = "_inductive"
MARK = "\\* Written by `spectrace prove --write`, which replaces this file."
OTHER_SIZES = 2
PLAIN_VALUE = re.compile(r'(?:[\w{}, ]|"[^"\\]*")*')  # what a configuration can state
OVER_INTEGERS = re.compile(r"(\\[AE] \w+ \\in )Int\b")
SOME_INTEGERS = "(-2)..12"  # replaces `Int` in the quantifiers of lemmas, as TLC cannot list it


def write_check(
    bridge: Bridge, model: Model, theorem: Theorem, found: Mapping[str, str], has_lemmas: bool
) -> tuple[list[Path], EnabledBranches]:
    """Writes the files, and returns them with the branches of `Next` that they are known to enable.

    model: the translation.
    found: the text of each lemma that this run has stored, by name.
    has_lemmas: `Spec_lemmas.tla` exists, so the written module extends that instead of `Spec`.

    Raises UsageError for a file that is edited or not ours, and Unprintable if the text
    for `Init`, `Next`, an invariant or a constant cannot be recovered.
    """
    writer = _CheckWriter(bridge, theorem)
    files = writer.build(model, found, has_lemmas)
    first = next(iter(files))
    # An earlier run may have written more configurations than this one.
    stale = [first.with_name(f"{first.stem}_{n}.cfg") for n in range(1, OTHER_SIZES + 1)]
    for path in dict.fromkeys([*files, *stale]):
        check_output(path, OutputKind.PROOF_CHECK, files.get(path, "").encode())
    for path in stale:
        path.unlink(missing_ok=True)
    for path, text in files.items():
        spec_files.write(path, text, OutputKind.PROOF_CHECK, verbatim=True)
    return list(files), writer.enabled


class _CheckWriter:
    """Builds the text of the files.

    `self.model` is the TLA+ module with only the properties that were proved, whereas a parameter
    `model` is always its translation.

    `taken` has the names in use, and `atoms` the model values that the text may mention.
    `definitions` collects the text of the module, and `enabled` the branches of `Next` that some
    starting state is known to enable. Any other branch may go untested by TLC.
    """

    def __init__(self, bridge: Bridge, theorem: Theorem) -> None:
        self.bridge = bridge
        self.theorem = theorem
        self.constants = bridge.constants
        self.module = bridge.constants.module
        self.model = self.constants.select_claims(self.module, self.constants.invariants)
        self.taken = {*self.module.names, *self.module.model.model_values}
        self.atoms = set(self.module.model.model_values)
        self.definitions: list[str] = []
        self.enabled = EnabledBranches()

    def _new_name(self, stem: str) -> str:
        names = chain([stem], (f"{stem}{n}" for n in count(2)))
        name = next(name for name in names if name not in self.taken)
        self.taken.add(name)
        return name

    def _define(self, stem: str, *lines: str) -> str:
        """Adds a definition with a new name that begins with `stem`, and returns that name."""
        name = self._new_name(stem)
        self.definitions.append("\n".join([f"{name} ==", *(f"  {line}" for line in lines), ""]))
        return name

    def build(self, model: Model, found: Mapping[str, str], has_lemmas: bool) -> dict[Path, str]:
        """Returns the text of each file, with the module first."""
        assert self.model.init
        assert self.model.next
        self.taken.update(found)
        # First come the definitions that all configurations share.
        parts = self._list_parts(found)
        invariant = self._define("Inductive", *(f"/\\ {name}" for name in parts))
        init = " /\\ ".join(self._name_conjuncts(self.model.init))
        unchanged = f"UNCHANGED <<{', '.join(map(str, self.bridge.translation.variables))}>>"
        # Older versions of TLC have no CHECK_DEADLOCK, so a stuttering step prevents deadlocks.
        stutter = f" \\/ {unchanged}" * (not self.bridge.deadlock)
        step = self._define("Step", self._name(self.model.next) + stutter)
        stop = self._define(
            "OneStep", "\\* Other successors are checked, but not explored.", unchanged
        )
        random = self._new_name("Random")
        lemmas = lemma_module.find_path(self.module)
        path = lemmas.with_name(lemmas.name.replace(f"{lemma_module.SUFFIX}.", f"{SUFFIX}."))
        # The module's entry only reserves the first place; its text is filled in at the end.
        files = {path: ""}
        first, self.definitions = "\n".join(self.definitions), []
        # Then each choice of sizes gets its starting states and its configuration.
        for index, (sizes, values, tla) in enumerate(self._list_sizes(model)):
            sampler = Sampler(self.bridge, sizes, self._new_name, f"{random}!RandomSubset")
            arbitrary = self._define("Arbitrary", *_order(sampler.sample_variables(), parts))
            visited, enabled = visit_states(tla, self.enabled.list_missing(tla.unlimited))
            near = [] if sampler.is_complete else self._define_near(sampler, visited, parts)
            # The visited states count only if TLC starts from them, through `Near` or because
            # `Arbitrary` has all states.
            if near or sampler.is_complete:
                self.enabled.places |= enabled
            start = self._define("Start", " \\/ ".join([f"({init})", arbitrary, *near]))
            scope = "every state" if sampler.is_complete else "a sample of the states"
            lines = [MARK, f"\\* TLC takes one step from {scope} in which {invariant} holds."]
            # A comment tells `spectrace check` which gaps of this configuration are intended.
            intended = [*self.model.intended, f"property {invariant}"]  # a lemma may be vacuous
            intended += ["action"] * bool(index)  # small sizes may never enable an action
            intended += ["states RandomSubset"] * (not sampler.is_complete)
            lines += [f"\\* not_checked: {', '.join(intended)}"]
            lines += ["CONSTANTS", *(f"  {entry}" for entry in self._list_entries(values))]
            lines += [f"INIT {start}", f"NEXT {step}", f"INVARIANT {invariant}"]
            lines += [*self._list_sections(), f"ACTION_CONSTRAINT {stop}"]
            files[path.with_name(f"{path.stem}{f'_{index}' * bool(index)}.cfg")] = "\n".join(lines)
        rest = "\n".join(self.definitions)
        # Last comes the module. A model value can be written in it only as a declared constant. The
        # shared definitions (`first`) may use the same name for a bound variable, which TLA+
        # forbids after the declaration. So a value that only `rest` needs is declared after them.
        early = self._find_atoms(first)
        late = [name for name in self._find_atoms(rest) if name not in early]
        body = "\n".join([first, *(f"CONSTANT {name}" for name in late), rest])
        extended = lemmas.stem if has_lemmas else self.model.name
        imports = [*lemma_module.list_imports(self.module, [body]), extended]
        head = [f"---- MODULE {path.stem} ----", MARK, f"EXTENDS {', '.join(imports)}"]
        head += [f"CONSTANT {name}" for name in early]
        head += [f"{random} == INSTANCE Randomization"] * (f"{random}!" in body)
        own = "".join(f"\nCONSTANT {name} = {name}" for name in (*early, *late))
        module = "\n".join([*head, "", body, "====\n"])
        # Each configuration gives the added constants their own names as values.
        return {name: f"{text}{own}\n" for name, text in files.items()} | {path: module}

    def _find_atoms(self, text: str) -> list[str]:
        r"""Returns the model values that a text mentions, and that the module does not declare.

        A name that the text binds, as in `\E n1 \in S`, does not count.
        """
        words = set(re.findall(r"\w+", text)).difference(re.findall(r"(\w+) \\in ", text))
        return sorted(self.atoms.difference(self.module.names) & words)

    def _define_near(
        self, sampler: Sampler, reached: list[State], parts: Mapping[str, frozenset[Term]]
    ) -> list[str]:
        """Defines `Near`: the reached states, each with at most one variable changed.

        Random states hardly ever satisfy all parts of the invariant, but these often do. Returns a
        list with the definition's name, or an empty one if there is no state that can be written.
        """
        states = [f"<<{', '.join(map(show, state))}>>" for state in reached]
        # A function is shown with `:>`, which the module must have or be able to import.
        can_show = ":>" in self.module.names or lemma_module.list_imports(self.module, [" :> "])
        if not (states and can_show):
            return []
        # `Visited` is a tuple of the states, one on each line. `Near` chooses state n of it, and
        # lets variable i take any value of its sample; i = 0 changes none.
        visited = self._define("Visited", *",\n  ".join(states).join(["<<", ">>"]).split("\n"))
        n, i = map(self._new_name, "ni")
        values = sampler.sample_changes(f"{visited}[{n}]", i)
        choice = f"\\E {n} \\in DOMAIN {visited}, {i} \\in 0..{len(values)} :"
        return [self._define("Near", choice, *_order(values, parts))]

    def _list_parts(self, found: Mapping[str, str]) -> dict[str, frozenset[Term]]:
        """Returns the name of each part of `Inductive`, with the variables that it reads.

        The parts are all that the proof assumes before a step: the types, the conjuncts of Init
        about variables that never change, the invariants and the lemmas. Those that have no name
        yet are defined here. TLC evaluates them in the returned order.
        """
        assert self.model.init
        translation = self.bridge.translation
        parts = {}
        for variable in translation.variables:
            conditions = [write_type_condition(self.bridge, variable, self._new_name)]
            conditions += [print_lemma(self.bridge, x) for x in translation.facts[variable]]
            name = self._define(f"TypeOf_{variable}", *(f"/\\ {x}" for x in conditions))
            parts[name] = frozenset([variable])
        for term in conjuncts(self.model.init):
            if term.free and {x.data.name for x in term.free} <= translation.unchanged:
                with suppress(Unprintable):
                    parts[self._name(term)] = term.free
        claims = {}
        for formula in self.model.invariants:
            text = _read_source(formula.term.location or formula.location)
            if formula.name in translation.problem.lemmas and OVER_INTEGERS.search(text):
                claims[self._limit_integers(text)] = formula.term
            else:
                claims[self._name(formula.term, formula.name)] = formula.term
        extended = self.module.extend(lemma_module.list_imports(self.module, found.values()))
        for name, text in found.items():
            claims[name] = extended.expression(text)
        # `n <= Len(log)` must exclude a state before TLC evaluates `log[n]` in it, which would be
        # an error. So the formulas that index less deeply come first.
        ordered = sorted(claims, key=lambda name: _count_nested_accesses(claims[name]))
        return parts | {name: claims[name].free for name in ordered}

    def _limit_integers(self, lemma: str) -> str:
        """Defines a copy of a lemma with SOME_INTEGERS for `Int`, and returns its name."""
        return self._define("Finite", *OVER_INTEGERS.sub(rf"\1{SOME_INTEGERS}", lemma).split("\n"))

    def _name_conjuncts(self, term: Term) -> list[str]:
        """Returns one name for a term, or else a name for each conjunct. Raises Unprintable."""
        with suppress(Unprintable):
            return [self._name(term)]
        if term.kind is not Kind.AND:
            raise Unprintable
        return [name for operand in term.operands for name in self._name_conjuncts(operand)]

    def _name(self, term: Term, *texts: str) -> str:
        """Returns a name in the written module that means the same as a term. Raises Unprintable.

        Loading has expanded all definitions, so candidates are loaded and compared with the term:
        `texts`, the definition and source text that it comes from, and all names of the module.
        """
        location = term.location
        written = [location.definition, _read_source(location)] if location else []
        for text in chain(texts, written, self.module.names):
            with suppress(SpecErrors):
                self.module.check_expression(text)
                if forms.is_same(_strip(self.module.expression(text)), _strip(term)):
                    return text if text.isidentifier() else self._define("Part", *text.split("\n"))
        raise Unprintable

    def _list_sizes(
        self, model: Model
    ) -> Iterator[tuple[Mapping[str, int], dict[str, str], TlaInstance]]:
        """Yields the sizes, the texts of the arbitrary constants, and the module loaded with them.

        The configured sizes come first, and then small ones that satisfy the assumptions.
        """
        given = bind(model, "configured", {})
        names = self.theorem.arbitrary
        sizes = self.bridge.translation.sizes
        tla = load_as_configured(self.bridge, model)
        yield sizes, {name: show(self.constants.values[name]) for name in names}, tla
        others = []
        with suppress(BindError):
            # In the first LEVELS instances, all sizes grow together.
            for instance in islice(small_instances(model, given), LEVELS if names else 0):
                decoder = Decoder(self.bridge, instance)
                # The translation keeps a frozen constant in a variable that never changes, so its
                # value has to be read from an initial state.
                has_frozen = self.bridge.translation.problem.frozen
                start = next(initial_states(instance), None) if has_frozen else None
                if has_frozen and start is None:
                    continue
                tla = TlaInstance(self.bridge, decoder.read_symbols(start))
                # TOP stays as configured. Then no size may exceed its configured one, since with
                # `Nat <- Few` a larger N may fail `ASSUME N \in Nat`.
                small = decoder.sizes | {TOP: sizes[TOP]} if TOP in sizes else decoder.sizes
                is_listed = TOP not in sizes or all(small[x] <= sizes[x] for x in sizes)
                if small != sizes and is_listed and tla.satisfies_assumptions():
                    members = chain.from_iterable(decoder.members.values())
                    self.atoms.update(x.name for x in members if isinstance(x, ModelValue))
                    others.append((small, self._show_constants(tla), tla))
        yield from others[:OTHER_SIZES]

    def _show_constants(self, tla: TlaInstance) -> dict[str, str]:
        constants = [x for x in tla.model.constants if x.name in self.theorem.arbitrary]
        return {x.name: show(expand(tla.evaluator.evaluate(x.term))) for x in constants}

    def _list_entries(self, arbitrary: Mapping[str, str]) -> Iterator[str]:
        """Yields the entries for the CONSTANTS of a configuration.

        `arbitrary` has the text of a value for each arbitrary constant. The other entries come from
        the text of the theorem, so that a mistake in that text shows in the test. A value that a
        `.cfg` cannot state gets a definition in the module.
        """
        values = {**arbitrary, **self.theorem.fixed}
        for name, text in values.items():
            is_plain = PLAIN_VALUE.fullmatch(text)
            yield f"{name} = {text}" if is_plain else f"{name} <- {self._define('Value', text)}"
        # The user's entries of the form `Nil = Nil`, which declare a model value, are kept.
        entries = map(format_assignment, self.module.assignments)
        yield from (x for x in entries if OWN_NAME.fullmatch(x) and x.split()[0] not in values)
        stated = parse_config(Source("<theorem>", "\n".join(["CONSTANT", *self.theorem.overrides])))
        yield from map(self._format_for_tlc, stated.assignments)
        if TOP in self.bridge.translation.sizes:
            yield "\\* The theorem is without these, but TLC cannot list an infinite set."
            top = max(self.bridge.translation.sizes.values())
            # `dropped` are the user's own entries that make an infinite set finite, such as `Nat <-
            # Few`.
            stand_ins = list(map(self._format_for_tlc, self.constants.dropped))
            yield from stand_ins or [f"Nat <- {self._define('SomeNat', f'0..{top}')}"]

    def _format_for_tlc(self, entry: Assignment) -> str:
        """Returns the text of an entry. TLC reads no expression, so that gets a definition."""
        if not isinstance(entry.value, Inline):
            return format_assignment(entry)
        if entry.arguments:  # `<-` takes none
            raise Unprintable
        module = f"[{entry.module.text}]" if entry.module else ""
        name = self._define("Value", *entry.value.text.splitlines())
        return f"{entry.name.text} <-{module} {name}"

    def _list_sections(self) -> Iterator[str]:
        """Yields the lines for the proved step properties, and the constraints that were used."""
        on_steps = [x.name for x in self.model.action_properties]
        yield from (f"PROPERTY {name}" for name in dict.fromkeys(on_steps))
        for formula in self.bridge.translation.constraints:
            is_on_steps = formula in self.constants.model.action_constraints
            yield f"{'ACTION_' * is_on_steps}CONSTRAINT {formula.name}"


def _order(values: Mapping[Term, str], parts: Mapping[str, frozenset[Term]]) -> Sequence[str]:
    """Returns conjuncts that draw each variable from its set, and test each part of the invariant.

    A part is tested as soon as its variables have values, so that TLC discards states early.
    """
    lines = []
    known: set[str] = set()
    waiting = dict(parts)
    for variable, text in values.items():
        known.add(str(variable))
        ready = [name for name, free in waiting.items() if known.issuperset(map(str, free))]
        # Without `= TRUE`, TLC would take a disjunction in a part for alternatives, and list the
        # state once for each.
        lines += [f"/\\ {variable} \\in {text}", *(f"/\\ {name} = TRUE" for name in ready)]
        waiting = {name: free for name, free in waiting.items() if name not in ready}
    return lines


@lru_cache  # terms share their parts
def _count_nested_accesses(term: Term) -> int:
    """Returns how deeply a term nests operations that may be undefined: 2 for `log[n][i]`."""
    is_access = term.kind is Kind.APPLY or forms.operator(term) in ("Head", "Tail", "SubSeq")
    return is_access + max(map(_count_nested_accesses, term.operands), default=0)


def _strip(term: Term) -> Term:
    """Removes the names of actions from a term."""
    return forms.rewrite(term, lambda x: x.operands[0] if x.kind is Kind.ACTION else x)


def _read_source(location: Location) -> str:
    """The text of an expression, with its columns."""
    location = location.generated or location
    span = location.span
    lines = [location.source.line(number) for number in range(span.line, span.end_line + 1)]
    lines[-1] = lines[-1][: span.end_column - 1]
    lines[0] = " " * (span.column - 1) + lines[0][span.column - 1 :]
    return "\n".join(lines) if lines[1:] else lines[0].strip()
