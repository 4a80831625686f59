"""The module and its configuration.

A step property is checked as an invariant over the variable `broken`, which names the property that
the last step violated.  `[][P]_vars` would exempt stuttering steps, which spectrace checks like any
other.
"""

from __future__ import annotations

from dataclasses import replace
from math import factorial
from pathlib import PurePath

from spectrace.core.typed import view
from spectrace.core.typed.instance import BoundRefinement, Instance
from spectrace.core.typed.ir import Const, Expr, Read, Sent
from spectrace.core.typed.model import Property
from spectrace.core.typed.traversal import parts
from spectrace.core.typed.types import MapOf, Type, children, is_sparse
from spectrace.report.tla.fairness import FairnessTranslator
from spectrace.report.tla.helpers import HELPERS
from spectrace.report.tla.names import module_name
from spectrace.report.tla.numbers import ExportError
from spectrace.report.tla.steps import indent, qualified_action_name

MAX_ORDERS = 5_040  # permutations of a sort: 7!


def _too_large(t: Type) -> bool:
    """Does the type contain a map with too many keys for TLC?"""
    return (isinstance(t, MapOf) and is_sparse(t)) or any(map(_too_large, children(t)))


def _reads_state(e: Expr) -> bool:
    """Does a value depend on the state?"""
    return isinstance(e, Read | Sent) or any(map(_reads_state, parts(e)))


class Exporter(FairnessTranslator):
    """Writes one instance."""

    def __init__(self, instance: Instance, symmetry: bool, deadlock: bool) -> None:
        super().__init__(instance)
        self.symmetry = symmetry
        self.deadlock = deadlock
        self.actions = [self.names.name(qualified_action_name(a)) for a in instance.actions]
        self.asked = {
            p.name: self.names.name(p.name) for p in instance.properties if p.kind != "reachable"
        }
        self.temporal = {
            t.name: self.names.name(t.name) for t in instance.temporal if t.kind != "recoverable"
        }
        self.refined = {r.name: self.names.name(r.name) for r in instance.refinements}
        self.formulas = {p.name: self.names.name(f"{p.name}_step") for p in self._step_properties()}
        self.view = self.names.fresh("View") if instance.view else None

    def _step_properties(self) -> list[Property]:
        return [p for p in self.instance.properties if p.kind == "step"]

    def text(self) -> tuple[str, str]:
        """(module, configuration).  Raises ExportError."""
        i = self.instance
        self._refuse_large_maps()
        actions = [self.action(a, name) for a, name in zip(i.actions, self.actions, strict=True)]
        ways, fair = self._fairness(actions)
        init = self.initial()
        step_definitions = self._steps()
        asked = [
            f"Terminal == {self.expr(i.terminal, self.now()) if self.deadlock else 'TRUE'}",
            f"Next ==\n{indent(self._next([call for _, call in actions]), 4)}\n",
            *ways,
            "\n    /\\ ".join(["Spec ==", "Init", "[][Next]_vars", *fair])
            if fair
            else "Spec == Init /\\ [][Next]_vars",
            self._no_fault(),
            *([f"Bound == {self._where_defined(i.bound)}"] if i.bound else []),
            *self._view(),
            *self._properties(),
            *(
                f"{self.temporal[t.name]} == {self.temporal_formula(t)}"
                for t in i.temporal
                if t.name in self.temporal
            ),
            *(line for r in i.refinements for line in self._refinement(r)),
            *self._symmetry(),
        ]
        every = ", ".join(
            [*self.names.vars.values(), "fault", *(["broken"] if self.has_step_properties else [])]
        )
        name = module_name(i.model.name)
        body = [
            f"{'-' * 20} MODULE {name} {'-' * 20}",
            f"\\* {i.model.name}, instance {i.name}: written by spectrace",
            *(
                f"\\* left out: the scenario {s.name}, as TLA+ has no word for the steps of one "
                "behaviour"
                for s in i.scenarios
            ),
            *(
                f"\\* {PurePath(i.model.source.name).name + w.removeprefix(i.model.source.name)}"
                for w in self.numbers.warnings
            ),
            "EXTENDS Integers, Sequences, FiniteSets, TLC",
            "",
            f"CONSTANTS {', '.join(['none', *self.names.identities.values()])}",
            *(
                f"{name} == {{{', '.join(self._identities(s))}}}"
                for s, name in self.names.sorts.items()
            ),
            f"VARIABLES {every}",
            f"vars == <<{every}>>",
            HELPERS,
            # these and the constants were collected by the translation above
            *self._rank_definitions(),
            *(f"{name} == {value}" for value, name in self.constants.items()),
            f"Init ==\n{init}\n",
            *step_definitions,
            *(text for text, _ in actions),
            *asked,
            "=" * 60,
            "",
        ]
        return "\n".join(body), self._config()

    def abstract(self) -> dict[str, str]:
        """The modules of the abstract specs, by their names.  Raises ExportError."""
        return {self._module(r): self._exporter(r).text()[0] for r in self.instance.refinements}

    def _module(self, r: BoundRefinement) -> str:
        return module_name(f"{self.instance.model.name}_{r.name}")

    def _exporter(self, r: BoundRefinement) -> Exporter:
        model = replace(r.abstract.model, name=self._module(r))
        return Exporter(replace(r.abstract, model=model), self.symmetry, False)

    def _refinement(self, r: BoundRefinement) -> list[str]:
        """The abstract module instantiated with the mapping, and the property that its `Spec`
        holds.
        """
        theirs = self._exporter(r).names
        own = self.names
        given = {"none": "none", "fault": "FALSE"} | {
            name: own.identities[x] for x, name in theirs.identities.items()
        }
        given |= {theirs.vars[name]: self.expr(e, self.now()) for name, e in r.mapping.items()}
        name = own.fresh(f"{self.refined[r.name]}_spec")
        lines = [
            f"{name} == INSTANCE {self._module(r)} WITH",
            *(f"    {n} <- {value}," for n, value in given.items()),
        ]
        return ["\n".join(lines).removesuffix(","), f"{self.refined[r.name]} == {name}!Spec"]

    def _fairness(self, actions: list[tuple[str, str]]) -> tuple[list[str], list[str]]:
        """The extra definitions for fair actions, and the fairness formulas."""
        found = [
            self.fairness_of(a, plain, name, self.names.name(f"{qualified_action_name(a)}_way"))
            for a, plain, name in zip(self.instance.actions, actions, self.actions, strict=True)
            if a.fair
        ]
        return [text for texts, _ in found for text in texts], [
            x for _, formulas in found for x in formulas
        ]

    def _refuse_large_maps(self) -> None:
        for v in self.instance.vars.values():
            if _too_large(v.type):
                self.numbers.at = v.span
                raise ExportError(
                    f"{self.numbers.place}`{v.name}` is a map of more keys than TLC can hold (a "
                    "million)"
                )

    def _config(self) -> str:
        lines = ["SPECIFICATION Spec", "CONSTANTS", "    none = none"]
        lines += [f"    {x} = {x}" for x in self.names.identities.values()]
        lines += ["INVARIANT NoFault", *(f"INVARIANT {n}" for n in self.asked.values())]
        lines += [f"PROPERTY {n}" for n in (*self.refined.values(), *self.temporal.values())]
        lines += ["CONSTRAINT Bound"] if self.instance.bound else []
        lines += [f"VIEW {self.view}"] if self.view else []
        lines += (
            ["SYMMETRY Symmetry"]
            if self.symmetry and any(n > 1 for n in self.instance.sorts.values())
            else []
        )
        return "\n".join(lines) + "\n"

    def _identities(self, sort: str) -> list[str]:
        """The identities of a sort."""
        return [name for x, name in self.names.identities.items() if x.sort == sort]

    def _rank_definitions(self) -> list[str]:
        """The rank of enum members where they are compared."""
        out = []
        for rank, e in self.enums.values():
            cases = " [] ".join(f'x__ = "{m}" -> {k}' for k, m in enumerate(e.members))
            out.append(f"{rank}(x__) == CASE {cases}")
        return out

    def _view(self) -> list[str]:
        """The VIEW definition.  It always includes `fault` and `broken`."""
        if not self.view:
            return []
        values = f"<<{', '.join(self.expr(e, self.now()) for e in view.view_expressions(self.instance))}>>"
        if defined := self._defined(view.view_is_defined(self.instance)):
            values = f"IF {defined} THEN {values} ELSE <<>>"
        return [f"{self.view} == <<fault, {'broken, ' * bool(self.has_step_properties)}{values}>>"]

    def _symmetry(self) -> list[str]:
        """The definition of Symmetry.

        Without `symmetry` a large one is omitted, because TLC computes the set even if unused.
        """
        if not self.symmetry and sum(map(factorial, self.instance.sorts.values())) > MAX_ORDERS:
            return []
        return [
            "Symmetry == "
            + (" \\cup ".join(f"Permutations({s})" for s in self.names.sorts.values()) or "{}")
        ]

    # actions

    def _next(self, calls: list[str]) -> str:
        t = self.instance.terminal
        ends = not self.deadlock or not (isinstance(t, Const) and not t.value)
        steps = "\n".join(f"\\/ {call}" for call in calls) or "FALSE"
        stay = "\n\\/ Terminal /\\ UNCHANGED vars" if ends else ""
        return steps + stay

    def _steps(self) -> list[str]:
        """The step properties as formulas, and which of them a step breaks."""
        if not self.has_step_properties:
            return []
        out: list[str] = []
        cases: list[str] = []
        undefined = " /\\ ".join(
            dict.fromkeys(filter(None, (self._defined(p.expr) for p in self._step_properties())))
        )
        cases += [f'~ ({undefined}) -> "no value"'] if undefined else []
        for p in self._step_properties():
            out.append(f"{self.formulas[p.name]} == {self.expr(p.expr, self.now())}")
            cases.append(f'~ {self.formulas[p.name]} -> "{p.name}"')
        return [*out, f'Broken == CASE {" [] ".join(cases)} [] OTHER -> ""\n']

    # properties

    def _no_fault(self) -> str:
        """The invariant NoFault: no step had a spec fault, and all properties are defined."""
        defined = [self._defined(p.expr) for p, _ in self.instance.asked()] + [
            self._defined(view.view_is_defined(self.instance))
        ]
        own = [
            "fault = FALSE",
            *(
                ['broken # "no value"']
                if any(self._defined(p.expr) for p in self._step_properties())
                else []
            ),
        ]
        parts = dict.fromkeys([*own, *filter(None, defined)])
        return (
            "NoFault == fault = FALSE"
            if len(parts) == 1
            else "NoFault ==\n" + "\n".join(f"    /\\ {x}" for x in parts)
        )

    def _defined(self, e: Expr) -> str:
        return " /\\ ".join(self.expr(c.cond, self.now()) for c in self.low.checks(e))

    def _where_defined(self, e: Expr) -> str:
        defined = self._defined(e)
        value = self.expr(e, self.now())
        return f"({defined}) => {value}" if defined else value

    def _properties(self) -> list[str]:
        out = []
        for p in self.instance.properties:
            if p.kind == "reachable":
                continue
            if p.kind == "step":
                out.append(f'{self.asked[p.name]} == broken # "{p.name}"')
                continue
            e = self.expr(p.expr, self.now())
            if not _reads_state(p.expr):
                # TLC rejects an invariant that is constantly false
                e = f"fault \\in BOOLEAN /\\ {e}"
            out.append(
                f"{self.asked[p.name]} == "
                f"{f'Bound => ({e})' if self.instance.bound is not None else e}"
            )
        return out
