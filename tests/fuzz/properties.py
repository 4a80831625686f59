"""Sharp properties, derived from the state graph: one lost or invented state changes a verdict."""

from __future__ import annotations

import re
from functools import reduce
from itertools import product
from operator import and_

from fuzz.atoms import EACH, Atom
from fuzz.expressions import PRIMED, Scope, Value
from fuzz.protocols import Protocol
from fuzz.survey import Survey
from fuzz.tree import SAFETY_ONLY, Line, either, only, together

WITNESSES = 10
CANDIDATES = 30  # random conjunctions, of which the rarest is taken


class Properties:
    def __init__(self, protocol: Protocol, survey: Survey, atoms: list[Atom]) -> None:
        self.protocol = protocol
        self.spec = protocol.spec
        self.rng = protocol.rng
        self.chance = protocol.chance
        self.survey = survey
        self.atoms = [a for a in atoms if a.states not in (0, survey.everything)] or atoms
        self.open_atoms = [atom for atom in atoms if atom.subject and atom.states]

    def narrow(self) -> None:
        """From now on, properties read one or two variables, which leaves much for --reduce."""
        if (records := [atom for atom in self.atoms if atom.is_record]) and self.chance(80):
            self.atoms = records
            return
        sources = sorted({atom.source for atom in self.atoms if atom.source})
        kept = self.rng.sample(sources, min(len(sources), self.rng.choice([1, 1, 2])))
        self.atoms = [atom for atom in self.atoms if atom.source in kept] or self.atoms

    def _add(self, word: str, text: str) -> None:
        self.spec.properties.append(Line(f"{word} {self.spec.fresh(word.capitalize())}: {text}"))

    def _add_temporal(self, word: str, text: str) -> None:
        name = self.spec.fresh(word.capitalize())
        self.spec.properties.append(only(SAFETY_ONLY, False, Line(f"{word} {name}: {text}")))
        if self.chance(10):
            self.spec.instance.body.append(only(SAFETY_ONLY, False, Line(f"asks {name}")))

    def _literal(self) -> Atom:
        atom = self.rng.choice(self.atoms)
        return self._negated(atom) if self.chance(40) else atom

    def _negated(self, atom: Atom) -> Atom:
        return Atom(f"(not {atom.text})", self.survey.everything & ~atom.states)

    def _conjunction(self, most: int) -> Atom:
        parts = [self._literal() for _ in range(self.rng.randint(1, most))]
        states = self.survey.everything
        for part in parts:
            states &= part.states
        texts = dict.fromkeys(self.spec.simplifiable(part.text, "true") for part in parts)
        return Atom(f"({' and '.join(texts)})", states)

    def _rare(self) -> Atom:
        """A condition that is reached late, and in few states."""
        candidates = [self._conjunction(self.rng.choice([1, 2, 3])) for _ in range(CANDIDATES)]
        reached = [c for c in candidates if c.states] or [Atom("true", self.survey.everything)]
        return max(reached, key=lambda c: (self.survey.depth_of(c.states), -c.states.bit_count()))

    def _unreached(self) -> list[Atom]:
        candidates = [self._conjunction(3) for _ in range(CANDIDATES)]
        return [c for c in candidates if not c.states]

    # safety

    def rare_violation(self) -> None:
        self._add("invariant", f"not {self._rare().text}")

    def tight_invariant(self) -> None:
        if unreached := self._unreached()[: self.rng.randint(1, 4)]:
            word = self.rng.choice(["invariant", "invariant", "lemma"])
            self._add(word, " and ".join(f"not {c.text}" for c in unreached))

    def exact_invariant(self) -> None:
        """Lists the reachable valuations of a few atoms, so that any other one is a violation."""
        atoms = self.rng.sample(self.atoms, min(2, len(self.atoms)))
        guards = [atom for atom in self.atoms if "enabled" in atom.text]
        atoms.append(self.rng.choice(guards or self.atoms))
        valuations = []
        for literals in product(*((atom, self._negated(atom)) for atom in atoms)):
            if reduce(and_, (literal.states for literal in literals)):
                valuations.append(" and ".join(literal.text for literal in literals))
        self._add("invariant", " or ".join(f"({text})" for text in valuations))

    def witness(self) -> None:
        unreached = self._unreached() if self.chance(10) else []
        self._add("reachable", (unreached[0] if unreached else self._rare()).text)

    def witnesses(self) -> None:
        """Each must be reached after the same number of steps in every mode."""
        conditions = [*self.atoms, *(self._conjunction(2) for _ in range(CANDIDATES))]
        candidates = {condition.states: condition for condition in conditions}
        for states in [x for x in candidates if x and not x & self.survey.initial][:WITNESSES]:
            self._add("reachable", candidates[states].text)

    def _changes(self) -> list[tuple[str, int | None]]:
        """Step conditions, each with the position of the first arc that makes it false."""
        changes = []
        for _ in range(CANDIDATES):
            before = self._conjunction(2)
            after = self._literal()
            if self.chance(40):  # the condition for a change, rather than its effect
                changes += self._guarded_change(after, self._literal())
                continue
            varies = after.states not in (0, self.survey.everything)  # a constant takes no prime
            if before.states and varies and "enabled" not in before.text + after.text:
                arcs = enumerate(self.survey.arcs)
                breaking = (i for i, (s, t) in arcs if before.states >> s & ~after.states >> t & 1)
                changes.append((f"{before.text} implies ({after.text})'", next(breaking, None)))
        return changes

    def _guarded_change(self, changing: Atom, guard: Atom) -> list[tuple[str, int | None]]:
        if (
            changing.states in (0, self.survey.everything)
            or "enabled" in changing.text + guard.text
        ):
            return []
        arcs = enumerate(self.survey.arcs)
        rises = ((i, s) for i, (s, t) in arcs if ~changing.states >> s & changing.states >> t & 1)
        breaking = (i for i, s in rises if not guard.states >> s & 1)
        text = f"{changing.text} or not ({changing.text})' or {guard.text}"
        return [(text, next(breaking, None))]

    def rare_step(self) -> None:
        if broken := [change for change in self._changes() if change[1] is not None]:
            self._add("step", max(broken, key=lambda change: change[1])[0])

    def true_step(self) -> None:
        """A step property that holds.  As a bound it must cut nothing."""
        true = [text for text, position in self._changes() if position is None]
        about_network = [text for text in true if "sent " in text or "in_flight" in text]
        if not true:
            return
        text = self.rng.choice(about_network or true)
        step = only("step as bound", False, Line(f"step Always: {text}", keep=True))
        self.spec.properties.append(step)
        self.spec.bounds.append(only("step as bound", True, Line(text, keep=True)))
        if self.survey.is_cut or self.survey.has_fault:
            self.spec.forbidden.add("step as bound")

    def same_primes(self) -> None:
        """A step property that holds if a prime on an expression is one on each variable in it."""
        owner = self.rng.choice(self.protocol.owners)
        variables = [*owner.variables, *owner.observed]
        names = re.compile("|".join(rf"(?<!\w){re.escape(v.text)}(?!\w)" for v in variables))
        index = f"[{EACH}]" * bool(owner.identity)
        values = tuple(Value(v.text + index, v.type) for v in variables)
        scope = Scope(values, primable=names)
        texts = [self.protocol.expressions.condition(scope, 2) for _ in range(3 * len(values))]
        equations = []
        for text in [*filter(PRIMED.search, texts)][:3] + self._primed_selections(values):
            whole = PRIMED.sub(r"(\1)'", text)
            each = PRIMED.sub(lambda primed: names.sub(r"\g<0>'", f"({primed[1]})"), text)
            equations.append(f"({either('primes on variables', whole, each)}) == ({each})")
        if equations:
            quantifier = f"forall {EACH}: {owner.name}. " * bool(owner.identity)
            self._add("step", quantifier + " and ".join(equations))

    def _primed_selections(self, values: tuple[Value, ...]) -> list[str]:
        """Primes that must reach an index, and primes that must not reach a bound name."""
        texts = []
        for v, t in values:
            if t.kind == "seq":
                x = self.spec.fresh("x")
                texts.append(f"‹{v}[len({v}) - 1]› if ‹{v}› != [] else none")
                texts.append(f"[‹({x}, len({v}))› for {x} in {v}]")
            if t.kind == "map":
                texts += [f"‹{v}[{k.text}]›" for k in values if k.type == t.parts[0]]
        return texts

    def progress(self) -> None:
        """A step property that notices a step in which nothing happens."""
        variables = list(dict.fromkeys(a.variable.text for a in self.atoms if a.variable))
        if variables:
            self._add("step", " or ".join(f"{v}' != {v}" for v in variables))

    def risky(self) -> None:
        """A property, a bound or `terminal` that may have no value."""
        owner = self.rng.choice(self.protocol.owners)
        primed = self.chance(50)
        suffix = "'" * primed + f"[{EACH}]" * bool(owner.identity)
        scope = Scope(tuple(v._replace(text=v.text + suffix) for v in owner.variables), risky=True)
        text = f"{self.protocol.expressions.condition(scope)} or true"
        if owner.identity:
            text = f"forall {EACH}: {owner.name}. {text}"
        if self.chance(50):
            self.spec.bounds.append(Line(text))
        else:
            self._add("step" if primed else "invariant", text)

    def bound(self) -> None:
        self.spec.bounds.append(Line(f"not {self._rare().text}"))
        self.spec.forbidden.add("step as bound")

    def terminal(self) -> None:
        text = self.rng.choice(["true"] * 8 + [self._literal().text, ""])
        if text:
            self.spec.properties.append(together(Line(f"terminal: {text}")))

    # liveness

    def _goal(self) -> Atom:
        """Mostly a condition that fair behaviours may come to, so that fairness decides."""
        final = self.survey.final
        literals = [self._literal() for _ in range(CANDIDATES)]
        goals = [
            a for a in literals if a.states & final == final and ~a.states & self.survey.initial
        ]
        return self.rng.choice(goals if goals and self.chance(80) else literals)

    def open_goal(self) -> Atom:
        """Mostly a condition that some process or identity satisfies in the end."""
        final = self.survey.final
        goals = [atom for atom in self.open_atoms if atom.states & final == final]
        return self.rng.choice(goals or self.open_atoms)

    def liveness(self) -> None:
        goal = self._goal().text
        prefix = ""
        if self.open_atoms and self.chance(65):
            atom = self.open_goal()
            prefix = f"forall who0: {atom.subject.text}. "
            goal = atom.open_text.replace(EACH, "who0")
        trigger = self._literal().text
        forms = ["eventually"] * 3 + ["always eventually", "eventually always"]
        forms += [f"{trigger} leads_to", f"{trigger} leads_to always"]
        formula = f"{self.rng.choice(forms)} {goal}"
        if self.chance(35):
            formula = self._nest(formula, prefix)
            prefix = "" if "who0:" in formula else prefix
        self._add_temporal("liveness", f"{prefix}{formula}")

    def _nest(self, formula: str, quantifier: str) -> str:
        """A nested formula around `formula`. It may contain `quantifier`, or its dual."""
        if quantifier and self.chance(40):
            quantifier = quantifier.replace("forall", self.rng.choice(["forall", "exists"]))
            formula = f"{quantifier}({formula})"
        modals = ["", "always ", "eventually ", "always eventually ", "eventually always "]
        other = f"({self.rng.choice(modals)}{self._literal().text})"
        connective = self.rng.choice(["implies", "implies", "and", "or", "leads_to"])
        outer = self.rng.choice(["", "", "", "not ", "always ", "eventually "])
        return f"{outer}({other} {connective} ({formula}))"

    def recoverable(self) -> None:
        self._add_temporal("recoverable", self.rng.choice([self._goal(), self._literal()]).text)
