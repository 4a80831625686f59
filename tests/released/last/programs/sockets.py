"""A server that answers on a kept socket, and a client that reconnects for ever."""

import spectrace

stale = spectrace.check("proxy.spec", "stale")
print(stale.verdict, stale.property)
health = spectrace.check("health.spec", "fixed")
print(health.verdict, health.distinct_states)
