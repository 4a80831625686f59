"""Gives a proof the older meaning of `channel_log`, if a fault breaks a lemma with the newer one.

core/checking/whole_logs.py has both meanings. With the older one, a proof allows any order.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import UnsupportedError
from spectrace.core.interface.search import Verdict, may_need_whole_logs
from spectrace.core.interface.spec import Instance, bind
from spectrace.proofs import shares
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.induction import FIRST_TIMEOUT, EncodingTimeout, list_unanswered
from spectrace.proofs.proof import Settings
from spectrace.proofs.result import Bounded, Inductive
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable


def choose_logs(instance: Instance, settings: Settings) -> Instance:
    """Returns the instance with whole logs if only these give a proof for any size.

    It asks the solver, since the violation of the lemma may lie too deep for any search.
    """
    attempt = UnboundedAttempt(instance, settings)
    attempt.encode_once()
    first_fault = len(instance.model.actions)
    faults = (x for x in list_unanswered(attempt.proof) if (x.action or 0) >= first_fault)
    queries = (x for x in faults if x.target in attempt.proof.plan.lemmas)
    if all(attempt.encoded.ask(x, FIRST_TIMEOUT).status == "proved" for x in queries):
        return instance
    whole = UnboundedAttempt(_with_whole_logs(instance), settings)
    try:
        if not whole.ask(shares.WHOLE_LOGS):
            return instance
    except NotEncodable:  # a claim needs the order of the channel
        return instance
    if whole.proof.interrupted:
        raise KeyboardInterrupt
    return whole.instance if whole.proof.verdict is Verdict.HOLDS else instance


def prove_with_either_log[T](
    instance: Instance, prove: Callable[[Instance], T]
) -> tuple[Instance, T]:
    """Returns the result to report, and the instance whose logs it is about."""
    first = prove(instance)
    if _is_refuted(first):
        whole = _with_whole_logs(instance)
        with suppress(EncodingTimeout, UnsupportedError):
            if not _is_refuted(second := prove(whole)):
                return whole, second
    return instance, first


def _with_whole_logs(instance: Instance) -> Instance:
    whole = bind(replace(instance.model, has_whole_logs=True), instance.name, instance.sizes)
    return replace(whole, unhidden=instance.unhidden)


def _is_refuted(result: object) -> bool:
    report = result.report if isinstance(result, Bounded) else None
    if isinstance(result, Inductive):
        search = result.lemma_search
        report = result.proof.counterexample or (search.walk if search else None)
    return report is not None and may_need_whole_logs(report.instance.model, report.result)
