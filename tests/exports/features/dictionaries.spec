protocol dictionaries

sort Node

var sizes: dict[int, int?] = {70: none}
var seen: dict[Node, dict[0..1, bool]] = {}

action Note(n: Node, k: 0..1)
    require k not in seen.get(n, {})
    seen.setdefault(n, {}).update({k: 70 in sizes})
    sizes[k] := len(seen[n])

action Sweep
    for k in list(sizes)
        if sizes[k] != 2
            del sizes[k]

invariant Counted: sum(v or 0 for v in sizes.values()) <= 2 * len(sizes.keys())

instance main: Node = 2
