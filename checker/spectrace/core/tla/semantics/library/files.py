"""The operators of the TLA+ modules Json, CSV and IOUtils, which use files and the environment.

`define` registers a function as an operator of the evaluator (registry.py). A spec may write files
only with `--allow-writes`, and cannot start programs. Each file and environment variable that it
reads is hashed with `note_data`, because a saved search is valid only for the same data.
`context.note_string` gives each new string its place in TLC's order, which is that of first
appearance.
"""

from __future__ import annotations

import json
import os
import re
from contextlib import suppress
from pathlib import Path
from typing import Any

from spectrace.core.base.data_inputs import (
    FILE,
    VARIABLE,
    VARIABLE_NAMES,
    locate_data,
    note_data,
    read_environment,
)
from spectrace.core.base.files import exists, is_below, is_stream, require_writable
from spectrace.core.base.nesting import NestingError, limit_json
from spectrace.core.base.outputs import HINT
from spectrace.core.base.source import decode_text
from spectrace.core.base.spec_files import note_inputs, note_output
from spectrace.core.tla.semantics.builtins import ENVIRONMENT_ENTRY
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.errors import EvaluationError, UnsupportedOperator
from spectrace.core.tla.semantics.library.registry import define, refuse
from spectrace.core.tla.semantics.operands import (
    as_mapping,
    as_number,
    as_sequence,
    as_string,
    as_truth,
    expand,
    wrong_operand,
)
from spectrace.core.tla.semantics.operators import apply
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.values import (
    MAX_INT,
    MIN_INT,
    TRUE,
    Boolean,
    Function,
    ModelValue,
    Value,
    boolean,
    is_function,
    make_function,
)

# A line as `JsonSerialize` writes it, and the files in which free text is expected
COMPACT_JSON = re.compile(r'(?:"(?:[^"\\]|\\.)*+"|[-\d\[\]{}:,]|true|false)*+(?<![\[{:,])')
PLAIN_DATA = (".csv", ".tsv", ".txt", ".out", ".dat", ".dot", ".svg", ".ndjson", ".json")

for _name in ("IOExec", "IOEnvExec", "IOExecTemplate", "IOEnvExecTemplate"):
    refuse(f"IOUtils!{_name}", "a spec cannot start programs")
for _name in ("IOSerialize", "IODeserialize"):
    refuse(f"IOUtils!{_name}", "it uses TLC's binary format; the module Json reads and writes text")


def _locate(context: Context, path: Value) -> Path:
    """Returns a path as it is if that file exists, or else below `options.folder`, if set."""
    if "\0" in as_string(path):
        raise wrong_operand("the path of a file", path)
    if context.options.folder is None or os.path.exists(path):
        return Path(path)
    return context.options.folder / as_string(path)


def _locate_input(context: Context, path: Value) -> Path:
    """Like `_locate`, and notes the file for `check --follow` and for saved searches."""
    file = _locate(context, path)
    note_inputs(file)
    note_data(context.model.data_hashes, f"{FILE}{file}")
    return Path(locate_data(str(file)))


def _read(context: Context, path: Value) -> str:
    file = _locate_input(context, path)
    try:
        if file.exists() and not file.is_file():
            raise EvaluationError(f"cannot read {file}: it is not a regular file")
        return decode_text(file.read_bytes())
    except OSError as error:
        raise EvaluationError(f"cannot read {file}: {(error.strerror or '').lower()}") from None
    except UnicodeError:
        raise EvaluationError(f"cannot read {file}: it is not UTF-8 or UTF-16") from None


def _split_lines(text: str) -> list[str]:
    lines = re.split(r"\r\n|\r|\n", text)
    return lines[:-1] if lines[-1] == "" else lines


def write_file(context: Context, path: Value, text: str, append: bool = False) -> Value:
    """Writes a file for the spec, unless this evaluation only repeats an earlier one."""
    file = _locate(context, path)
    if not context.options.allow_writes:
        raise UnsupportedOperator(
            f"the spec wants to write the file {file}", "--allow-writes lets it write files"
        )
    if (folders := context.options.writes_below) and not is_below(file, folders):
        text = f"the spec wants to write the file {file}, outside its own and the current folder"
        raise UnsupportedOperator(text, "--allow-writes lets it write there")
    if context.options.quiet:
        return TRUE
    try:
        is_input = f"{FILE}{file}" in context.model.data_hashes
        if file not in context.written_files and not _may_change(file, text, append, is_input):
            raise UnsupportedOperator(f"the spec wants to change {file}", f"{HINT}, or remove it")
        context.written_files.add(file)
        note_output(file)
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("a" if append else "w", encoding="utf-8", errors="replace") as stream:
            stream.write(text)
    except OSError as error:
        raise EvaluationError(f"cannot write {file}: {(error.strerror or '').lower()}") from None
    return TRUE


def _may_change(file: Path, text: str, append: bool, is_input: bool) -> bool:
    """May a file be from an earlier run of the spec? What a spec writes has no mark of ours."""
    if is_stream(file) or not file.is_file():
        return True
    require_writable(file)
    with file.open(encoding="utf-8", errors="replace") as lines:
        old = next(filter(None, map(str.strip, lines)), "")
    new = text.strip().partition("\n")[0].strip()
    is_data = Path(os.path.realpath(file)).suffix.lower() in PLAIN_DATA
    if append:  # which loses nothing, but could spoil a source
        return old in ("", new) or is_data or file.suffix in ("", ".log")
    if not old or file.read_bytes() == text.encode(errors="replace"):
        return True
    if COMPACT_JSON.fullmatch(new) and new.startswith(("{", "[")):
        return not is_input and COMPACT_JSON.fullmatch(old) is not None
    return is_data and not is_input


# Json


def _to_data(context: Context, value: Value) -> Any:
    """Converts a value to JSON data. Sets and sequences become arrays, other functions objects."""
    value = expand(value)
    kind = type(value)
    if kind is Boolean:
        return bool(value)
    if kind is ModelValue:
        return value.name
    if kind is frozenset:
        value = context.order.sort(value)
    if kind is tuple or kind is frozenset:
        return [_to_data(context, item) for item in value]
    if kind is Function:
        return {
            key if type(key) is str else show(key, context.order): _to_data(context, item)
            for key, item in context.order.items(value)
        }
    return value


def _dump(data: Any) -> str:
    return json.dumps(data, separators=(",", ":"), ensure_ascii=False)


@define("Json!ToJson")
def to_json(context: Context, value: Value) -> str:
    return context.note_string(_dump(_to_data(context, value)))


@define("Json!ToJsonArray")
def to_json_array(context: Context, value: Value) -> str:
    if not isinstance(_to_data(context, value), list | dict):
        raise wrong_operand("a sequence or a set", value)
    return to_json(context, value)


@define("Json!ToJsonObject")
def to_json_object(context: Context, value: Value) -> str:
    if not is_function(value):
        raise wrong_operand("a function", value)
    data = _to_data(context, value)
    return context.note_string(_dump(dict(enumerate(data)) if isinstance(data, list) else data))


@define("Json!JsonSerialize")
def write_json(context: Context, path: Value, value: Value) -> Value:
    return write_file(context, path, _dump(_to_data(context, value)))


def _json_lines(context: Context, values: Value) -> str:
    return "".join(_dump(_to_data(context, value)) + "\n" for value in as_sequence(values))


@define("Json!ndJsonSerialize")
def write_json_lines(context: Context, path: Value, values: Value) -> Value:
    return write_file(context, path, _json_lines(context, values))


def _from_data(context: Context, data: Any) -> Value:
    if isinstance(data, bool):
        return boolean(data)
    if isinstance(data, str):
        return context.note_string(data)
    if isinstance(data, list):
        return tuple([_from_data(context, item) for item in data])
    if isinstance(data, dict):
        return make_function(
            {context.note_string(key): _from_data(context, item) for key, item in data.items()}
        )
    if data is None:
        raise ValueError("null is not a value of TLA+")
    # As in TLC, a fraction is cut off, and only the low 32 bits count: logs have timestamps
    return (int(data) - MIN_INT) % 2**32 + MIN_INT


def _parse(context: Context, text: str, place: str) -> Value:
    try:
        return _from_data(context, json.loads(limit_json(text)))
    except (ValueError, OverflowError, NestingError) as error:
        raise EvaluationError(f"cannot read the JSON in {place}: {error}") from None


@define("Json!JsonDeserialize")
def read_json(context: Context, path: Value) -> Value:
    return _parse(context, _read(context, path), path)


@define("Json!ndJsonDeserialize")
def read_json_lines(context: Context, path: Value) -> Value:
    lines = enumerate(_split_lines(_read(context, path)), 1)
    return tuple([_parse(context, line, f"{path}:{n}") for n, line in lines if line.strip()])


# CSV


@define("CSV!CSVWrite")
def write_row(context: Context, template: Value, values: Value, path: Value) -> Value:
    """Appends a line. The template has `%s` for the next value, or `%1$s` for the first."""
    texts = [show(value, context.order) for value in as_sequence(values)]
    unnumbered = iter(range(len(texts)))

    def fill(match: re.Match[str]) -> str:
        if match[0] in ("%%", "%n"):
            return "%" if match[0] == "%%" else "\n"
        index = int(match[1]) - 1 if match[1] else next(unnumbered, len(texts))
        if not 0 <= index < len(texts):
            raise EvaluationError(f"CSVWrite has no value for {match[0]}")
        return texts[index]

    row = re.sub(r"%(?:(\d{1,9})\$)?s|%%|%n", fill, as_string(template))
    return write_file(context, path, row + "\n", append=True)


@define("CSV!CSVWriteRecord")
def write_record(
    context: Context, record: Value, delimiter: Value, with_header: Value, path: Value
) -> Value:
    fields = as_mapping(record)
    names = [as_string(name) for name in context.elements(frozenset(fields))]
    rows = [names] if as_truth(with_header) else []
    rows.append([show(fields[name], context.order) for name in names])
    text = "".join(as_string(delimiter).join(row) + "\n" for row in rows)
    return write_file(context, path, text, append=True)


def _read_rows(context: Context, path: Value) -> list[str]:
    """Returns the lines of a CSV file. A missing file has none."""
    file = _locate_input(context, path)
    with suppress(OSError):  # reading reports it
        if not exists(file):
            return []
    return _split_lines(_read(context, path))


define("CSV!CSVRecords")(lambda context, path: len(_read_rows(context, path)))


@define("CSV!CSVRead")
def read_rows(context: Context, columns: Value, delimiter: Value, path: Value) -> Value:
    # TLC takes the delimiter as a regular expression, so specs escape `|`
    separator = re.sub(r"\\(\W)", r"\1", as_string(delimiter))
    if not separator:
        raise wrong_operand("a delimiter", delimiter)
    names = [as_string(name) for name in as_sequence(columns)]
    records = []
    for number, row in enumerate(_read_rows(context, path), 1):
        cells = [context.note_string(cell) for cell in row.split(separator)]
        if len(cells) < len(names):
            raise EvaluationError(f"{path}:{number} has fewer than {len(names)} columns")
        records.append(make_function(dict(zip(names, cells, strict=False))))
    return tuple(records)


# IOUtils


def io_result(exit_value: int, stdout: str = "", stderr: str = "") -> Value:
    return Function(exitValue=exit_value, stdout=stdout, stderr=stderr)


def _format(options: Value, *supported: str) -> str:
    name = as_string(apply(options, "format"))
    if name not in supported:
        raise UnsupportedOperator(f"the format {name} is not supported", f"use {supported[0]}")
    return name


@define("IOUtils!Serialize")
def serialize(context: Context, value: Value, path: Value, options: Value) -> Value:
    append = "APPEND" in as_sequence(apply(options, "openOptions"))
    if _format(options, "TXT", "NDJSON") == "NDJSON":
        return write_file(context, path, _json_lines(context, value), append)
    write_file(context, path, as_string(value), append)
    return io_result(0)


@define("IOUtils!Deserialize")
def deserialize(context: Context, path: Value, options: Value) -> Value:
    _format(options, "TXT")
    try:
        return io_result(0, stdout=context.note_string(_read(context, path)))
    except EvaluationError as error:
        return io_result(1, stderr=context.note_string(error.text))


@define("IOUtils!IOEnv")
def environment(context: Context) -> Value:
    variables = _read_variables(context, sorted(read_environment()))
    note_data(context.model.data_hashes, VARIABLE_NAMES)
    return variables


@define(ENVIRONMENT_ENTRY)
def environment_entry(context: Context, name: Value) -> Value:
    """Returns the record `IOEnv`, restricted to one variable.

    `IOEnv[name]` is rewritten to use it, so that a saved search depends on no other variable.
    """
    return _read_variables(context, [name] if type(name) is str else [])


def _read_variables(context: Context, names: list[str]) -> Value:
    visible = read_environment()
    variables = {}
    for name in names:
        note_data(context.model.data_hashes, VARIABLE + name)
        if name in visible:
            context.note_string(name)
            variables[name] = context.note_string(visible[name])
    return make_function(variables)


@define("IOUtils!atoi")
def parse_number(text: Value) -> int:
    if (
        not re.fullmatch(r"[-+]?[0-9]{1,20}", as_string(text))
        or not MIN_INT <= int(text) <= MAX_INT
    ):
        raise wrong_operand("the digits of a number", text)
    return int(text)


@define("IOUtils!zeroPadN")
def pad_with_zeros(context: Context, number: Value, width: Value) -> str:
    return context.note_string(show(number, context.order).rjust(as_number(width), "0"))
