"""Watches the steps of a program, key by key."""

import spectrace

rejections = []
orders = spectrace.watch("orders.spec", per="Order", on_reject=rejections.append)
orders.did("Hold", "a", status="held")
orders.did("Hold", 7)
orders.did("Pay", "a", status="paid")
print(orders.verdict, orders.seen.steps, orders.seen.rejected, orders.seen.unchecked.total())
orders.did("Expire", "a")
print(orders.verdict, orders.seen.rejected, isinstance(rejections[0], spectrace.Rejection))
