r"""Writes the fairness conditions of `Spec` in the translation of a PlusCal algorithm.

A `fair process` is weakly fair and a `fair+ process` strongly, and so are the procedures that it
calls. A label `L:-` is exempt from that, and a label `L:+` is strongly fair. For example,
`fair process (P \in S)` with the label `Wait:-` gives

    \A self \in S : WF_vars((pc[self] # "Wait") /\ P(self))

The translator's options `-wf` and `-sf` give fairness to the processes that declare none,
`-wfNext` gives it to `Next` as a whole, and `-nof` removes it. A *routine* is a process or a
procedure, and a `Text` is a block of lines (layout.py).
"""

from __future__ import annotations

from spectrace.core.tla.pluscal.layout import Text, attribute, conjoin, join, stack
from spectrace.core.tla.pluscal.options import Options
from spectrace.core.tla.pluscal.syntax import Algorithm, Routine

_AND = " /\\ "


def write_fairness(algorithm: Algorithm, options: Options) -> list[Text]:
    r"""Returns the conjuncts that follow `Init /\ [][Next]_vars`."""
    whole = [join("WF_vars(Next)")]
    if not algorithm.is_multiprocess:
        return whole if algorithm.is_fair or options.fairness not in ("", "nof") else []
    if options.fairness == "nof":
        return []
    conjuncts = whole if algorithm.is_fair or options.fairness == "wfNext" else []
    default = options.fairness.upper() if options.fairness in ("wf", "sf") else ""
    width = options.line_width - len("Spec == /\\ ")
    for process in algorithm.processes:
        if strength := process.fairness or default:
            condition = _write_process(algorithm, process, strength, width)
            conjuncts.append(attribute(condition, process.token.line))
    return conjuncts


def _write_process(algorithm: Algorithm, process: Routine, strength: str, width: int) -> Text:
    """Returns the fairness of a process and its procedures. `strength` is "WF" or "SF"."""
    identity = "self"
    prefix: Text = ()
    if process.is_set:
        prefix = join("\\A self \\in ", process.identity, " : ")
    # The identity of this single process has several lines, so it gets a name.
    elif len(process.identity) > 1:
        prefix = stack(join("LET self == ", process.identity), "IN ")
    else:
        identity = process.identity[0].text
    routines = [process, *find_callees(algorithm, process)]
    groups = [_list_conditions(routine, strength, identity) for routine in routines]
    conditions = [condition for group in groups for condition in group]
    if len(conditions) == 1 or len("".join(conditions)) <= width:
        return join(prefix, _AND.join(conditions))
    room = width - len(join(prefix, "/\\ ")[-1].text)
    lines: list[str] = []
    for group in groups:
        lines += [_AND.join(group)] if len(_AND.join(group)) <= room else group
    return join(prefix, conjoin(lines))


def _list_conditions(routine: Routine, strength: str, identity: str) -> list[str]:
    """The fairness of a routine except at its labels with `-`, and that of its labels with `+`."""
    argument = f"({identity})" if routine.is_set or routine.kind == "procedure" else ""
    action = routine.operator + argument
    exempt = [f'"{label.action}"' for label in routine.labels if label.fairness == "-"]
    if len(exempt) == 1:
        action = f"(pc[{identity}] # {exempt[0]}) /\\ {action}"
    elif exempt:
        action = f"(pc[{identity}] \\notin {{{', '.join(exempt)}}}) /\\ {action}"
    conditions = [f"{strength}_vars({action})"]
    strong = [f"SF_vars({x.action}{argument})" for x in routine.labels if x.fairness == "+"]
    if strong and strength == "WF":
        conditions.append(_AND.join(strong))
    return conditions


def find_callees(algorithm: Algorithm, process: Routine) -> list[Routine]:
    """Returns the procedures that a process calls, and then those that each of them can reach."""
    procedures = {procedure.name: procedure for procedure in algorithm.procedures}
    names = list(process.calls)
    for name in process.calls:
        reached = {name}
        while new := {callee for n in reached for callee in procedures[n].calls} - reached:
            reached |= new
        names += [other for other in procedures if other in reached]
    return [procedures[name] for name in dict.fromkeys(names)]
