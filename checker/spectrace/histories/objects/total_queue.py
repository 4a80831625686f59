"""Decides whether a queue has lost or invented an item. It may reorder and redeliver.

An item is *invented* if a dequeue returns it before any enqueue of it has begun. It is *lost* if it
was acknowledged before a complete drain began, and never comes out. Any other dequeue that finds
nothing shows no loss, since a broker hides an item while it waits for a consumer's acknowledgement.
"""

from __future__ import annotations

from spectrace.histories.objects.decided import CollectionCall, NotLinearizable
from spectrace.histories.objects.drains import NOT_DRAINED, list_undelivered
from spectrace.histories.objects.fields import is_drain

TOTAL_QUEUE = "total_queue"


def order_deliveries(calls: list[CollectionCall]) -> list[CollectionCall]:
    """Returns an order in which each item enters before it leaves. Raises NotLinearizable."""
    order = sorted(
        calls, key=lambda x: x.operation.call if x.action == "Enqueue" else x.operation.ret
    )
    enqueued = {None}
    for operation, action, item, result in order:
        if action == "Enqueue":
            enqueued.add(item)
        elif operation.known and result not in enqueued:
            raise NotLinearizable(operation, "nobody had enqueued {}", [result])
    _check_not_lost(calls)
    return order


def _check_not_lost(calls: list[CollectionCall]) -> None:
    drains = [x.operation for x in calls if x.result is None and is_drain(x.operation.title)]
    if not drains:
        return
    undelivered = set(map(id, list_undelivered([x.operation for x in calls])))
    lost = [
        x for x in calls if id(x.operation) in undelivered and x.operation.ret < drains[-1].call
    ]
    unanswered = sum(x.action == "Dequeue" and not x.operation.known for x in calls)
    if len(lost) > unanswered:
        because = NOT_DRAINED
        if unanswered:
            because = "unanswered dequeues cannot have taken all of {}"
        enqueues = [x.operation for x in lost]
        raise NotLinearizable(drains[-1], because, [x.item for x in lost], enqueues, are_lost=True)
