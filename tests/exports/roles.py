"""Generates specs that use given names in every role: as a sort, a variable, an action, and so
on.
"""

from __future__ import annotations

from collections.abc import Sequence

WORDS = """
    sort identity enum member record field message payload variable ghost parameter local process process_variable
    action argument definition invariant step quorum type
"""
ROLES = WORDS.split()


def rotated(names: Sequence[str], by: int) -> dict[str, list[str]]:
    """The names of each role, dealt out in turn from role number `by` on.

    As `by` varies, a name gets every role.
    """
    roles: dict[str, list[str]] = {r: [] for r in ROLES}
    for n, name in enumerate(names):
        roles[ROLES[(n + by) % len(ROLES)]].append(name)
    return roles


def spec(protocol: str, roles: dict[str, list[str]]) -> str:
    """A spec that declares each name in its role.

    Its actions run one after the other and use the names.
    """
    r = {k: v or [f"Plain_{k}"] for k, v in roles.items()}
    first = r["sort"][0]
    enum = r["enum"][0]
    record = r["record"][0]
    member = r["member"][0]
    identity = r["identity"][0]
    ends = len(r["action"]) + len(r["process"])
    out = [f"protocol {protocol}", ""]
    out += [f"sort {s}" for s in r["sort"]]
    out += [f"param {p}: 0..2 = 1" for p in r["parameter"]]
    out += [
        f"enum {enum} = {', '.join(r['member'])}",
        *(f"enum {e} = {e}_one" for e in r["enum"][1:]),
    ]
    out += [f"type {t} = 0..3" for t in r["type"]]
    out += [f"quorum {q}(some) of {first} where 2 * len(some) > len({first})" for q in r["quorum"]]
    fields = ", ".join(f"{f}: bool" for f in r["field"])
    out += [f"record {x}({fields})" for x in r["record"]]
    sent = [(m, r["payload"][k :: len(r["message"])]) for k, m in enumerate(r["message"])]
    out += [f"message {m}({', '.join(f'{f}: {enum}' for f in fs)})" for m, fs in sent]
    out += [f"def {d}(n: 0..99): bool = n < {ends}" for d in r["definition"]]
    out += ["", f"var at: 0..{ends} = 0"]
    out += [
        f"var {v}: {r['type'][k % len(r['type'])]}? = none" for k, v in enumerate(r["variable"])
    ]
    out += [
        f"ghost {g}: {record} = {record}({', '.join('false' for _ in r['field'])})"
        for g in r["ghost"]
    ]
    for k, a in enumerate(r["action"]):
        v, g, p = (r[x][k % len(r[x])] for x in ("variable", "ghost", "parameter"))
        arg, local, d, q, f = (
            r[x][k % len(r[x])] for x in ("argument", "local", "definition", "quorum", "field")
        )
        out += [
            f"action {a}({arg}: {first})",
            f"    require at == {k} and {d}(at)",
            f"    let {local} = at + {p}",
            f"    {v} := 1 if exists some: {q}. {arg} in some and {local} > 0 else none",
            f"    {g}.{f} := {v} == 1",
            "    at := at + 1",
            "",
        ]
    sends = [
        f"send {m}({', '.join(r['member'][k % len(r['member'])] for _ in fs)})"
        for k, (m, fs) in enumerate(sent)
    ]
    for k, p in enumerate(r["process"]):  # each waits for what the one before sends
        own = r["process_variable"][k % len(r["process_variable"])]
        message, fields = sent[k - 1] if 0 < k <= len(sent) else (None, [])
        begins = f"on {message}({', '.join(fields)})" if message else "action Start"
        out += [
            f"single process {p}",
            f"    var {own}: {enum}? = none",
            f"    {begins}",
            f"        require {own} == none",
        ]
        out += [
            f"        {own} := {fields[0] if fields else member}",
            *(f"        {x}" for x in sends[k : k + 1]),
            "",
        ]
    out += [f"invariant {i}: at <= {ends}" for i in r["invariant"]]
    out += [f"step {s}: at' >= at" for s in r["step"]]
    out += ["terminal: true", ""]
    sizes = [f"{first} = {{{', '.join(r['identity'])}}}", *(f"{s} = 1" for s in r["sort"][1:])]
    return "\n".join([*out, f"instance {identity}_case: {', '.join(sizes)}", ""])
