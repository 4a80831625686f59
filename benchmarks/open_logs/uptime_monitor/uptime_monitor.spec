# An uptime monitor fires an alert when four of five probes last saw a site down, and resolves it when at most one does.
# The log shows that a probe reported, and the state of the alert at each evaluation, but omits all votes.
# The planted bug resolves an alert as soon as some probe sees the site up.
protocol uptime_monitor

sort Site, Probe
param fire_at: int = 4
param resolve_at: int = 1

var down: map Site -> set[Probe] = {s: {} for s in Site}
var firing: map Site -> bool = {s: false for s in Site}

action Report(s: Site, p: Probe, up: bool)
    if up
        down[s] -= {p}
    else
        down[s] += {p}

action Evaluate(s: Site)
    if firing[s]
        firing[s] := len(down[s]) > resolve_at
    else
        firing[s] := len(down[s]) >= fire_at

step FiresOnQuorum: forall s: Site. (firing'[s] and not firing[s]) implies len(down[s]) >= fire_at

instance small: Site = 1, Probe = 5
