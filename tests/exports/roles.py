"""Generates specs that use given names in every role: as a sort, a variable, an action, etc."""

from __future__ import annotations

from collections.abc import Sequence

WORDS = """
    sort identity enum member record field message payload variable ghost parameter local process
    process_variable action argument definition invariant step quorum type
"""
ROLES = WORDS.split()


def assign_roles(names: Sequence[str], offset: int) -> dict[str, list[str]]:
    """Deals the names out to the roles, starting with role number `offset`."""
    roles: dict[str, list[str]] = {role: [] for role in ROLES}
    for i, name in enumerate(names):
        roles[ROLES[(i + offset) % len(ROLES)]].append(name)
    return roles


def spec(protocol: str, roles: dict[str, list[str]]) -> str:
    """A spec that declares each name in its role.

    Its actions run one after the other and use the names.
    """
    names = {role: given or [f"Plain_{role}"] for role, given in roles.items()}

    def pick(role: str, i: int = 0) -> str:
        return names[role][i % len(names[role])]

    sort = pick("sort")
    enum = pick("enum")
    record = pick("record")
    last = len(names["action"]) + len(names["process"])
    fields = ", ".join(f"{field}: bool" for field in names["field"])
    all_false = ", ".join("false" for _ in names["field"])
    messages = [
        (message, names["payload"][i :: len(names["message"])])
        for i, message in enumerate(names["message"])
    ]

    lines = [f"protocol {protocol}", ""]
    lines += [f"sort {name}" for name in names["sort"]]
    lines += [f"param {name}: 0..2 = 1" for name in names["parameter"]]
    lines.append(f"enum {enum} = {', '.join(names['member'])}")
    lines += [f"enum {name} = {name}_one" for name in names["enum"][1:]]
    lines += [f"type {name} = 0..3" for name in names["type"]]
    for name in names["quorum"]:
        lines.append(f"quorum {name}(some) of {sort} where 2 * len(some) > len({sort})")
    lines += [f"record {name}({fields})" for name in names["record"]]
    for message, payload in messages:
        typed_payload = ", ".join(f"{field}: {enum}" for field in payload)
        lines.append(f"message {message}({typed_payload})")
    lines += [f"def {name}(n: 0..99): bool = n < {last}" for name in names["definition"]]
    lines += ["", f"var at: 0..{last} = 0"]
    lines += [f"var {name}: {pick('type', i)}? = none" for i, name in enumerate(names["variable"])]
    lines += [f"ghost {name}: {record} = {record}({all_false})" for name in names["ghost"]]

    for i, action in enumerate(names["action"]):
        argument = pick("argument", i)
        local = pick("local", i)
        variable = pick("variable", i)
        condition = f"exists some: {pick('quorum', i)}. {argument} in some and {local} > 0"
        lines += [
            f"action {action}({argument}: {sort})",
            f"    require at == {i} and {pick('definition', i)}(at)",
            f"    let {local} = at + {pick('parameter', i)}",
            f"    {variable} := 1 if {condition} else none",
            f"    {pick('ghost', i)}.{pick('field', i)} := {variable} == 1",
            "    at := at + 1",
            "",
        ]

    for i, process in enumerate(names["process"]):
        variable = pick("process_variable", i)
        header = "action Start"
        value = pick("member")
        if 0 < i <= len(messages):  # it waits for its predecessor's message
            message, payload = messages[i - 1]
            header = f"on {message}({', '.join(payload)})"
            value = payload[0] if payload else value
        lines += [
            f"single process {process}",
            f"    var {variable}: {enum}? = none",
            f"    {header}",
            f"        require {variable} == none",
            f"        {variable} := {value}",
        ]
        if i < len(messages):
            message, payload = messages[i]
            values = ", ".join(pick("member", i) for _ in payload)
            lines.append(f"        send {message}({values})")
        lines.append("")

    lines += [f"invariant {name}: at <= {last}" for name in names["invariant"]]
    lines += [f"step {name}: at' >= at" for name in names["step"]]
    lines += ["terminal: true", ""]
    sizes = [f"{sort} = {{{', '.join(names['identity'])}}}"]
    sizes += [f"{name} = 1" for name in names["sort"][1:]]
    lines += [f"instance {pick('identity')}_case: {', '.join(sizes)}", ""]
    return "\n".join(lines)
