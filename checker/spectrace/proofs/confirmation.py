"""`prove --cvc5`: sends the queries of a finished proof to a second solver, in case Z3 is wrong.

Each query is the text of an SMT-LIB file, as `export --to smt2` writes it, and `unsat` confirms it.
Those that cvc5 leaves undecided are tried again with other options, and in the end are listed as
not checked. If cvc5 finds a model where Z3 has found none, that is an error.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from importlib.util import find_spec

from spectrace.core.interface.errors import AuditError, UsageError, suggest_install
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, format_count
from spectrace.core.interface.runtime import run_in_workers, suspend_limits
from spectrace.proofs.options import ProveArguments

# Options of cvc5, and seconds. No single strategy decides all queries with quantifiers.
# `purify-triggers` lets `s[i - 1]` match any item of s, which a claim about `Tail(s)` needs.
ATTEMPTS = {"": 2.0, "purify-triggers": 2.0, "enum-inst": 5.0, "finite-model-find": 30.0}
LAST_ATTEMPT = ("", 30.0)
GRACE = 2.0  # seconds after its time-out until a solver is killed
MAX_NAMED = 5  # unconfirmed queries in the text of a report
UNREADABLE = "cannot parse it: "
BASE_CASE = "the base case of k-induction"


@dataclass
class Confirmation:
    """The answers of cvc5. Queries have the names of the files of `export --to smt2`."""

    confirmed: list[str] = field(default_factory=list)
    unconfirmed: list[str] = field(default_factory=list)

    def list_lines(self, verbose: bool) -> Iterator[str]:
        total = format_count(len(self.confirmed) + len(self.unconfirmed), "query", "queries")
        yield f"cvc5 confirms {len(self.confirmed)} of {total}, not counting trivial ones"
        yield from (f"confirmed: {name}" for name in self.confirmed if verbose)
        yield from (f"not confirmed: {name}" for name in self.unconfirmed if verbose)

    def list_gaps(self) -> Iterator[NotChecked]:
        if names := self.unconfirmed:
            listed = ", ".join(names[:MAX_NAMED]) + ", …" * (len(names) > MAX_NAMED)
            remedy = "raise --timeout"
            reason = f"only Z3 has proved {listed}"
            yield NotChecked(Unchecked.AUDIT, "cvc5", reason, remedy, Weight.REMARK, Cause.LIMIT)


def require_cvc5() -> None:
    if find_spec("cvc5") is None:
        raise UsageError("--cvc5 needs the package cvc5", suggest_install("cvc5"))


def confirm_files(files: Mapping[str, str], options: ProveArguments) -> Confirmation:
    """Asks cvc5 the queries of a proof again.

    Raises AuditError if cvc5 cannot parse a query, or has a model where Z3 has found none.
    """
    answers: dict[str, object] = {}
    for strategy, default in (*ATTEMPTS.items(), LAST_ATTEMPT):
        seconds = options.timeout or default
        names = [name for name in files if answers.get(name) not in ("sat", "unsat")]
        with suspend_limits():
            answers.update(
                run_in_workers(
                    partial(_ask, files, strategy, seconds),
                    names,
                    options.jobs,
                    timeout=lambda _, limit=seconds + GRACE: limit,  # type: ignore[misc]
                    end=options.end,
                    memory=options.max_memory and options.max_memory // options.jobs,
                    retries=True,
                )
            )
    confirmation = Confirmation()
    for name, text in files.items():
        if answers[name] == "sat" and "(set-info :status unsat)" in text:
            raise AuditError(
                f"cvc5 refutes the query {name}, which Z3 has proved",
                "please report it, with the spec and the command",
            )
        if str(answers[name]).startswith(UNREADABLE):
            raise AuditError(
                f"the query {name} shows a bug in spectrace, as cvc5 {answers[name]}",
                "please report it, with the spec and the command",
            )
        is_confirmed = answers[name] == "unsat"
        names = confirmation.confirmed if is_confirmed else confirmation.unconfirmed
        names.append(name.removesuffix(".smt2"))
    if options.method == "k-induction" and options.k > 1:
        confirmation.unconfirmed.append(BASE_CASE)
    return confirmation


def _ask(files: Mapping[str, str], strategy: str, seconds: float, name: str) -> str:
    import cvc5

    solver = cvc5.Solver(cvc5.TermManager())
    solver.setOption("tlimit-per", str(max(1, round(1000 * seconds))))
    if strategy:
        solver.setOption(strategy, "true")
    # cvc5 would compare its answer with Z3's, and abort.
    lines = [x for x in files[name].splitlines() if not x.startswith("(set-info :status")]
    parser = cvc5.InputParser(solver)
    parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, "\n".join(lines), name)
    output = ""
    try:
        while not (command := parser.nextCommand()).isNull():
            output += command.invoke(solver, parser.getSymbolManager())
    except RuntimeError as error:  # the parser raises it, while a command prints its errors
        return f"{UNREADABLE}{error}"
    return output.strip()
