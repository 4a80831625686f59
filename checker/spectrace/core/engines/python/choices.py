"""Runs an action that was compiled to Python once for each sequence of its choices.

One call of the compiled action follows one path, and cannot backtrack. At every `choose` it calls
`pick(site, domain, filter)`, where the *site* is the number of that statement. The filter, if there
is one, yields the options that meet the `where` condition. An option whose condition is undefined
is a pair (value, EvaluationError), and choosing it raises that error.

To enumerate all successors, the action is run again and again from its start. A *trail* records the
choices; each run repeats them, with the last one advanced to its next option. Two choices from
`{1, 2}` thus give the runs (1, 1), (1, 2), (2, 1) and (2, 2).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import statements
from spectrace.core.spec.typed.values import Value

OptionFilter = Callable[[Iterable[Value]], Iterator[Value]]
Pick = Callable[[int, Iterable[Value], OptionFilter | None], Value]
ListOptions = Callable[[int, Iterable[Value], OptionFilter | None], Iterator[Value]]


class Disabled(Exception):
    """The `choose` with the number `site` has no option, so the action is not enabled."""

    def __init__(self, site: int) -> None:
        super().__init__(site)
        self.site = site


def _is_undefined(option: Any) -> bool:
    return type(option) is tuple and len(option) == 2 and isinstance(option[1], EvaluationError)


def unwrap_choice(option: Any) -> Value:
    """The value of a chosen option. Raises the error of an option whose condition is undefined."""
    if type(option) is tuple and _is_undefined(option):
        raise option[1]
    return option


def has_choices(body: tuple[ir.Stmt, ...]) -> bool:
    return any(isinstance(s, ir.Choose) for s in statements(body))


def get_written_sequence(domain: ir.Expr) -> ir.Expr | None:
    """The sequence in `choose x in [1, 1, 2]`. An `elems` that the user has written is a set."""
    match domain:
        case ir.Apply(op="elems", args=(sequence,)) if domain.span == sequence.span:
            return sequence
    return None


def find_given_choices(sites: list[ir.Node], given: Mapping[str, Value]) -> dict[int, Value]:
    """Translates given choices from their names in the spec to the numbers of their sites."""
    by_site = {}
    for site, statement in enumerate(sites):
        if isinstance(statement, ir.Choose) and ir.base_name(statement.name) in given:
            by_site[site] = given[ir.base_name(statement.name)]
    return by_site


def get_chosen_name(sites: list[ir.Node], site: int) -> str:
    statement = sites[site]
    assert isinstance(statement, ir.Choose)
    return statement.name


class ChoiceEnumerator:
    """Enumerates the runs of a function of `pick`, depth first. `given` fixes choices, by site.

    reorder: gives the options of a choice in the order in which to try them.
    list_options: does so from the arguments of `pick`, so that it need not filter the whole domain.
    """

    def __init__(
        self,
        run: Callable[[Pick], Any],
        given: Mapping[int, Value] | None = None,
        reorder: OptionFilter = iter,
        list_options: ListOptions | None = None,
    ) -> None:
        self._list_options = list_options
        self._reorder = reorder
        self._run = run
        self._given = given or {}
        self._trail: list[tuple[int, Value, Iterator[Value]]] = []  # site, option, further options
        self._depth = 0  # the choices that the current run has made

    def __iter__(self) -> Iterator[tuple[tuple[tuple[int, Value], ...], Any]]:
        """Yields the choices of each run as (site, value), and its outcome.

        The outcome is the run's result, its EvaluationError, or the site of a `choose` without
        options.
        """
        while True:
            self._depth = 0
            try:
                outcome = self._run(self.pick)
            except EvaluationError as error:
                outcome = error
            except Disabled as disabled:
                outcome = disabled.site
            choices = [
                (site, option[0] if _is_undefined(option) else option)
                for site, option, _ in self._trail[: self._depth]
            ]
            yield tuple(choices), outcome
            if not self._backtrack():
                return

    def pick(self, site: int, domain: Iterable[Value], option_filter: OptionFilter | None) -> Value:
        """Repeats the choices on the trail, and takes the first option at each further one."""
        if self._depth == len(self._trail):
            if site in self._given:
                value = self._given[site]
                domain = (value,) if value in domain else ()
            if self._list_options:
                options = self._list_options(site, domain, option_filter)
            else:
                options = self._reorder(option_filter(domain) if option_filter else iter(domain))
            if not self._push_next(site, options):
                raise Disabled(site)
        self._depth += 1
        return unwrap_choice(self._trail[self._depth - 1][1])

    def _push_next(self, site: int, options: Iterator[Value]) -> bool:
        for option in options:
            self._trail.append((site, option, options))
            return True
        return False

    def _backtrack(self) -> bool:
        """Advances the last choice that has another option. False if there is none."""
        while self._trail:
            site, _, options = self._trail.pop()
            if self._push_next(site, options):
                return True
        return False
