"""Fairness and liveness properties in TLA+."""

from __future__ import annotations

from spectrace.core.typed import ir
from spectrace.core.typed.instance import Transition
from spectrace.core.typed.model import Temporal
from spectrace.core.typed.operators.table import apply
from spectrace.core.typed.traversal import reads
from spectrace.core.typed.types import card
from spectrace.report.tla.expressions import VariableNames
from spectrace.report.tla.numbers import ExportError
from spectrace.report.tla.steps import ActionTranslator, indent

MAX_COMBINATIONS = 256  # argument combinations of a fair action: TLC makes a formula for each
FORMULAS = {
    "eventually": "<>({})",
    "always eventually": "[]<>({})",
    "eventually always": "<>[]({})",
    "leads_to": "({}) ~> ({})",
    "leads_to always": "({}) ~> []({})",
}


class FairnessTranslator(ActionTranslator):
    """Translates fairness conditions and temporal properties."""

    def fairness_of(
        self, a: Transition, plain: tuple[str, str], name: str, own: str
    ) -> tuple[list[str], list[str]]:
        """The extra definitions and the fairness formulas of an action.

        `plain`: the action's definition under `name`, and its call in Next.  `own`: the name for a
        second definition, used if fairness needs other parameters than the plain one has.
        """
        definitions = []
        formulas = []
        for f in a.fair:
            word = "SF_vars" if f.strong else "WF_vars"
            if f.joint:
                formulas.append(f"{word}({plain[1]})")
                continue
            text, domains = self._with_fair_params(a, name)
            if text != plain[0]:
                name = own
                (text, domains) = self._with_fair_params(a, own)
                definitions = [text]
            names = [n for n, _ in domains]
            of = "".join(f"\\A {n} \\in {domain} : " for n, domain in domains)
            formulas.append(
                f"{of}{word}({name}({', '.join(names)}))" if names else f"{word}({name})"
            )
        return definitions, formulas

    def _with_fair_params(self, a: Transition, name: str) -> tuple[str, list[tuple[str, str]]]:
        """An action as a definition with the parameters over which fairness is quantified, and
        their domains.
        """
        lowered = self.low.action(a)
        chosen = [s for s in lowered.body if isinstance(s, ir.Choose)]
        mine = {local.name for local in lowered.way}
        if a.receive and self.instance.network != "fifo":
            mine.add(chosen[0].name)  # the received message
        params = []
        body = list[ir.Stmt]()
        ways = 1
        for s in lowered.body:
            if isinstance(s, ir.Choose) and s.name in mine:
                ways *= card(s.type)
                local = self.names.local(s.name)
                params.append((local, self.expr(apply("all", attr=s.type), self.now())))
                if not (isinstance(s.domain, ir.Apply) and s.domain.op == "all"):
                    body.append(ir.Require(apply("member", ir.Local(s.type, s.name), s.domain)))
            else:
                body.append(s)
        if ways > MAX_COMBINATIONS:
            raise ExportError(
                f"{self.numbers.place}{a.name} is fair in {ways:,} ways, "
                f"too many for TLC (at most {MAX_COMBINATIONS})"
            )
        head = f"{name}({', '.join(n for n, _ in params)})" if params else name
        return (
            f"{head} ==\n"
            f"{indent(self.block(tuple(body), VariableNames(dict(self.names.vars))), 4)}\n",
            params,
        )

    def temporal_formula(self, t: Temporal) -> str:
        """A property as a formula."""
        binders = [(self.names.local(n), self.expr(domain, self.now())) for n, domain in t.binders]
        parts = [self._state_formula(e) for e in (t.first, t.then) if e is not None]
        return "".join(f"\\A {n} \\in {domain} : " for n, domain in binders) + FORMULAS[
            t.kind
        ].format(*parts)

    def _state_formula(self, e: ir.Expr) -> str:
        """A condition in a temporal formula.

        TLC evaluates `<>TRUE` as false, so a constant one also reads `vars`.
        """
        text = self.expr(e, self.now())
        return text if reads(e) else f"({text}) /\\ vars = vars"


__all__ = ["FairnessTranslator"]
