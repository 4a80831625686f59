"""Reads the declarations of a spec, of its modules and abstract specs, and of its lemma file."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

from oracle import channel_ghosts
from oracle import model as m
from oracle.control import list_steps
from oracle.instances import read_items
from oracle.lines import Line, split_lines
from oracle.syntax import (
    Fairness,
    read_block,
    read_expression,
    read_fairness,
    read_fields,
    read_formula,
    read_postfix,
    read_statement,
    read_type,
)
from oracle.values import Member

SHIPPED = Path(__file__).parents[2] / "specs"
PROPERTIES = ("invariant", "lemma", "step", "reachable", "recoverable", "liveness")


def read_spec(path: Path, client: m.Scope | None = None) -> m.Spec:
    """client: the spec that refines this one."""
    spec = m.Spec()
    spec.top = m.Scope(spec, path.with_suffix(".spec"), client=client)
    _declare_all(_read_file(spec.top.path, spec), spec.top)
    if path.suffix == ".lemmas":
        lines = _read_file(path, spec)
        _add_lemmas(lines, spec.top)
        channel_ghosts.declare_if_named(spec, _collect_words(lines))
    return spec


def _read_file(path: Path, spec: m.Spec) -> list[Line]:
    lines = split_lines(path.read_text(encoding="utf-8"))
    _note_senders(lines, spec)
    return lines


def _collect_words(lines: list[Line]) -> set[str]:
    return {word for line in lines for word in (*line.tokens, *_collect_words(line.block))}


def _note_senders(lines: list[Line], spec: m.Spec) -> None:
    """Finds `on M from q` and `sent M from q`."""
    for line in lines:
        for position, token in enumerate(line.tokens):
            is_signed = token == "on" and line.tokens[-2] == "from"
            if token == "sent":
                is_signed = read_postfix(Line(line.tokens[position:], 0))[4:] not in ((), (None,))
            if is_signed:
                spec.signed.add(line.tokens[position + 1])
        _note_senders(line.block, spec)


def _declare_all(lines: list[Line], scope: m.Scope) -> None:
    for line in lines:
        if declarations := _read_names(line, scope):
            scope.names |= {each.name: each for each in declarations}
        elif line.accept("assume"):
            scope.spec.assumptions.append((read_expression(line), scope))
        elif not scope.is_module:
            _declare_behaviour(line, scope)


def _read_names(line: Line, scope: m.Scope) -> list[m.Declaration]:
    """The kinds of declarations that a module exports."""
    match keyword := line.next():
        case "sort":
            return [m.Sort(name, scope) for name in line.read_list(Line.next)]
        case "enum":
            name = line.next()
            line.expect("=")
            members = [Member(x, i) for i, x in enumerate(line.read_list(Line.next))]
            return [m.Enum(name, scope, members), *(m.Constant(x.name, scope, x) for x in members)]
        case "param":
            name, t = line.next(), line.after(":", read_type)
            return [m.Parameter(name, scope, t, line.after("=", read_expression))]
        case "type":
            return [m.Alias(line.next(), scope, line.after("=", read_type))]
        case "record":
            return [m.RecordType(line.next(), scope, read_fields(line))]
        case "quorum":
            name, fields, of = line.next(), read_fields(line), line.after("of", read_postfix)
            return [m.Quorum(name, scope, fields, of, line.after("where", read_expression))]
        case "var" | "ghost" | "durable" if line.peek(1) == ":":
            return [_read_variable(line, scope, keyword)]
        case "def":
            name, fields, t = line.next(), read_fields(line), line.after(":", read_type)
            body = line.after("=", read_expression) or read_block(line.block)
            return [m.Definition(name, scope, fields, t, body)]
        case "import":
            return [_read_module(line, scope)]
    line.position = 0
    return []


def _read_variable(line: Line, scope: m.Scope, keyword: str) -> m.Variable:
    variable = m.Variable(line.next(), scope, keyword, line.after(":", read_type))
    if line.accept("="):
        variable.initial = ("sequence", [read_expression(line)], [])
    else:
        variable.initial = line.after("in", read_expression)
        variable.condition = line.after("where", read_expression)
    scope.spec.variables.append(variable)
    return variable


def _read_module(line: Line, scope: m.Scope) -> m.Module:
    path = _locate(line.next(), scope)
    contents = m.Scope(scope.spec, path, scope.process, client=scope, settings=_read_settings(line))
    _declare_all(_read_file(path, scope.spec), contents)
    return m.Module(line.after("as", Line.next) or path.stem, scope, contents)


def _locate(name: str, scope: m.Scope) -> Path:
    if name.startswith('"'):
        return scope.path.parent / name.strip('"')
    folders = (scope.path.parent, SHIPPED / "modules", SHIPPED / name)
    return next(path for folder in folders if (path := folder / f"{name}.spec").is_file())


def _read_settings(line: Line) -> dict:
    return {row.next(): row.after("=", read_expression) for row in line.block}


def _declare_behaviour(line: Line, scope: m.Scope) -> None:
    spec = scope.spec
    fairness = read_fairness(line)
    prefix = line.accept("single", "durable", "impossible")
    match keyword := line.next():
        case "protocol":
            pass
        case "network":
            spec.network, spec.capacity = line.next(), line.after("capacity", read_expression)
        case "message":
            message = m.RecordType(line.next(), scope, read_fields(line))
            message.capacity = line.after("capacity", read_expression)
            spec.messages[message.name] = message
        case "process":
            process = m.Process(line.next(), single=bool(prefix))
            process.scope = m.Scope(spec, scope.path, process, parent=scope)
            spec.processes[process.name] = process
            _declare_all(line.block, process.scope)
        case "dials":
            scope.process.dials += line.read_list(Line.next)
        case "on" if line.peek() == "restart":
            scope.process.restart = read_block(line.block)
        case "action" | "on":
            line.position = 0
            _, header, body = read_statement(line)
            conditions = [fairness] if fairness else []
            spec.actions.append(m.Action(header, body, scope, header.name, conditions))
        case "steps":
            _declare_steps(line, m.ProgramCounter(line.next(), scope, prefix or "var"), fairness)
        case "refines":
            spec.abstract.append(read_spec(_locate(line.next(), scope), client=scope))
            spec.abstract[-1].top.settings = _read_settings(line)
        case "instance":
            name = line.next()
            spec.instances[name] = line.after(":", read_items)
        case "scenario":
            name = line.next()
            instances = line.read_list(Line.next) if line.accept("in") else []
            spec.scenarios.append(m.Scenario(name, not prefix, instances, line.block))
        case "terminal":
            spec.properties.append(m.Property(keyword, keyword, line.after(":", read_expression)))
        case _ if keyword in PROPERTIES:
            spec.properties.append(m.Property(keyword, line.next(), line.after(":", read_formula)))
        case _:
            raise SyntaxError(f"unknown declaration `{keyword}`")


def _declare_steps(line: Line, counter: m.ProgramCounter, fairness: Fairness | None) -> None:
    scope = counter.scope
    counter.fields = read_fields(line)
    counter.stages = read_block(line.block)
    scope.names[counter.name] = counter
    scope.spec.variables.append(counter)
    occurrences = Counter()
    for stage, continuation in list_steps(counter.stages, []):
        _, header, body = stage
        if header.name == "Await":  # these are numbered throughout the spec
            earlier = sum(x.label.partition("_")[0] == "Await" for x in scope.spec.actions)
            header = header._replace(name=f"Await_{earlier + 1}" if earlier else "Await")
        occurrences[header.name] += 1
        number = occurrences[header.name]
        number += header.name == "Done"  # that is the end
        label = f"{header.name}_{number}" if number > 1 else header.name
        counter.labels[id(stage)] = label
        condition = header.fairness or fairness
        conditions = [condition] if condition else []
        action = m.Action(header, body, scope, label, conditions, counter, continuation)
        scope.spec.actions.append(action)


def _add_lemmas(lines: list[Line], scope: m.Scope) -> None:
    """A block of a lemma file runs at the end of the spec's step of that name."""
    actions = [action for action in scope.spec.actions if action.scope is scope]
    after_step = []
    for line in lines:
        match line.tokens:
            case ["process", name] | ["single", "process", name]:
                _add_lemmas(line.block, scope.spec.processes[name].scope)
            case ["on", "restart"]:
                scope.process.restart += read_block(line.block)
            case ["action" | "on" as keyword, name, *_]:
                block = read_block(line.block)
                for action in actions:
                    if (action.header.name, action.header.is_handler) == (name, keyword == "on"):
                        action.body += block
            case ["def", "after_step", *_]:
                after_step = [("after_step",), *read_block(line.block)]
            case _:
                _declare_all([line], scope)
    for action in actions:
        action.body += after_step
