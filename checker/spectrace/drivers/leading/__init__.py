"""`drive --code-leads`: deterministic simulation testing, with the spec's properties as the oracle.

No step of the code has to be one of the spec. The test delivers the messages that the code has
sent, fires its timers, makes requests, injects the instance's faults, and calls the driver's
actions where their guards hold. After each step, the properties judge what the driver observes.

    walks.py ─ chooses among events.py ─▶ player.py ─▶ the code ─▶ network.py, monitor.py
    failure ─ ../shrinking.py ─▶ result.py
    end of a walk ─ recovery.py ─▶ a stall

runner.py coordinates these. The event loop, shrinking and saved failures are those of `drive`.
"""
