"""`spectrace linearizable`: checks a recorded history of the calls and replies of a store's
clients, for linearizability or, with `--isolation`, for an isolation level of transactions.

    lines ─ objects/ ─▶ operations ─ choice.py ─▶ subhistories ─ objects/linearize.py ─▶ result.py
                            └─ isolation/ ─▶ dependencies and their cycles ─▶ isolation_result.py

Where written values are distinct, distinct_values.py uses that graph in place of the search.

The sequential object is built in (objects/), or a spec of the user's (spec/, tla.py). The part
`logs` reads the files.

Terms:
  operation    a call and its reply: a name (`f`), a key, an argument (`given`), a result (`answer`)
  history      the operations of all clients, with their order in real time
  outcome      "ok": it took effect before its reply. "fail": it had no effect. "info": unknown,
               so it may take effect at any time after its call, or never
  known        said of an operation whose outcome is "ok"; only its result is compared
  dropped      said of one that cannot affect the verdict: it failed, or is a read that is not known
  object       what the operations do when they run one at a time, such as a register or a queue
  subhistory   the operations on one key, or on keys that transactions connect; searched by itself
  echo         a reply that repeats the argument, as in Jepsen's histories; it is no result
  envelope     an object around a result, as `{"value": 1, "revision": 7}` is around 1
  convention   a usual way to log something, such as a delete, that shipped objects understand
  reading      one interpretation of the whole history; if two fit, both must give the same verdict

Tests: python -m pytest tests/histories
"""
