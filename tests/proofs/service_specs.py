"""Random designs in which clients write through a chain of relays to a store.

A correct design satisfies all its claims at any size. A flaw breaks one in the instance `small`.
"""

from __future__ import annotations

from random import Random

NETWORKS = ("set", "bag", "fifo")
# For each kind of store: its variable, the update by a write, the claim, and a flawed update.
STORES = {
    "register": (
        "map Client -> Number = {c: 0 for c in Client}",
        "kept[c] := max(kept[c], n)",
        "forall c: Client. acked[c] <= kept[c]",
        "kept[c] := min(1, n)",
    ),
    "table": (
        "set[Row] = {}",
        "kept += {Row(c, n)}",
        "forall c: Client. acked[c] > 0 implies Row(c, acked[c]) in kept",
        "kept := {Row(c, n)}",
    ),
    "counter": (
        "map Client -> int = {c: 0 for c in Client}",
        "kept[c] += 1",
        "forall c: Client. kept[c] <= issued[c]",
        "kept[c] += n",
    ),
    "last": (
        "map Client -> Number = {c: 0 for c in Client}",
        "kept[c] := n",
        "forall c: Client. acked[c] <= kept[c]",
        "kept[c] := most - n",
    ),
}


def write_service(seed: int, is_flawed: bool = False) -> str:
    rng = Random(seed)
    network = NETWORKS[seed % 3]
    kind = rng.choice(list(STORES)[: 2 if network == "set" else 4])
    variable, update, claim, flaw = STORES[kind]
    # Only channels keep the order of a client's writes, unless it waits for each answer.
    is_waiting = rng.random() < 0.4 or (kind, network) == ("last", "bag")
    hops = rng.randint(0, 1)
    relay = "single process Relay\n    on Put0(c, n)\n        send Put1(c, n)\n"
    messages = "".join(f"message Put{i}(who: Client, number: Number)\n" for i in range(hops + 1))
    has_loss = network == "bag" and kind != "counter" and rng.random() < 0.5
    return f"""protocol service
sort Client
param most: int
type Number = 0..most
record Row(who: Client, number: Number)
network {network}
{messages}message Done(number: Number)
process Client
    var issued: Number = 0
    var acked: Number = 0
    action Write
        require issued < most{" and acked == issued" * is_waiting}
        issued += 1
        send Put0(self, issued)
    on Done(n)
        acked := {rng.choice(["n", "max(acked, n)"])}
{relay * hops}single process Store
    var kept: {variable}
    on Put{hops}(c, n)
        {flaw if is_flawed else update}
        send Done(n) to c
invariant Safe: {claim}
terminal: true
instance small: Client = 2, most = 2{", fault loss <= 1" * has_loss}
"""
