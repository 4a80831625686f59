"""The kinds of files that spectrace writes, and how each is recognised by its content.

A report is recognised by a signature, a pattern that only our own files match. A text that people
go on to edit ends with a *seal*, a comment with its kind and its checksum. Neither depends on a
name, a time or a record elsewhere, so both hold on any machine.
"""

from __future__ import annotations

import os
import re
import zlib
from contextlib import suppress
from enum import Enum
from pathlib import Path

SAMPLE_BYTES = 1 << 18  # at each end of a file; PDF and Parquet describe themselves at the end

_STRING = r'"(?:[^"\\]|\\.)*+"'
_ITF = r'\{\s*"#meta":\s*\{\s*'
_ITF_SOURCE = rf'"format":\s*"ITF",[^{{}}]{{,200}}"source":\s*{_STRING},\s*"description":\s*'
_PAGE = r'<!doctype html>\n<html lang="en">\s*<head>\s*<meta charset="utf-8">\s*<meta http-equiv='
_PAGE += r"\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; "


def _match_columns(names: str) -> str:
    """The signature of a table with these columns in a row, as CSV, JSON or Parquet."""
    csv = names.replace(" ", ",")
    json = r'": [^\n]*\n +"'.join(names.split())
    return rf'[^\n]*\b{csv}\b|[\[{{]\n.*?"{json}"|PAR1.*{".{,40}".join(names.split())}'


class OutputKind(Enum):
    """A kind has a name for messages, a signature, and the start of a comment if it is sealed.

    The signature of a sealed kind only tells what may be such a text without its seal.
    """

    PAGE = "HTML page", rf"{_PAGE}script-src .*?<style>/\* The colours and shapes of all pages"
    IMAGE = "SVG diagram", r'<svg xmlns="[^"]*" xml:space="preserve" .*?/\* Lanes: \.who '
    JUNIT = "JUnit report", r'<\?xml [^>]*>\n<testsuites name="spectrace"(>\n  <testsuite | />)'
    SARIF = "SARIF log", r'\{\n "\$schema":[^\[]*\[\s*\{\s*"tool":[^,]*"name": "spectrace"'
    TRACE = "ITF trace", rf'{_ITF}.*?{_ITF_SOURCE}{_STRING},\s*"(spec|why)":(?!.*?"record":\[)'
    TOUR = "tour", rf'{_ITF}{_ITF_SOURCE}"a part of the tour of '
    EXPLANATION = "trace of an accepted log", rf'{_ITF}"validatedIn":'
    RECORD = (
        "record of a run",
        r'\{"n":\d+,"at":[\d.]+,("node":"[^"]*",)?"event":"run","format":\d'
        rf'|{_ITF}{_ITF_SOURCE}"a (simulated|real) run"',
    )
    EVENTS = (
        "extracted log",
        r'\{"i":1,"ev":"meta",[^\n]*(?<=,)"nodes":\[[^\n]*\n(\Z|\{"i":[^\n]*"at":"[^\n]*:\d+")',
    )
    TABLE = "table of runs", _match_columns("repetition verdict property message stopped_by")
    SUMMARY = "summary", _match_columns("metric unit time value low high count") + r"|\[\]\n\Z"
    SWEEP_PAGE = "page of a sweep", rf"{_PAGE}img-src data:.*?<style>\n:root \{{ color-scheme"
    PLOT = "plot", r"(.PNG|%PDF|<\?xml).*?(Software\x00|/Creator \(|<dc:title>)spectrace with Mat"
    TLC_STATES = "dump of states", r"State 1:\n(/\\ )?\w+ = |(strict )?digraph DiskGraph \{"
    TLC_TRACE = (
        "trace in a format of TLC",
        r'\{"(counterexample":\{"(state|action)"|vars":\[[^\]]*\],"counterexample")'
        r"|digraph MyGraph \{1\[label=|\x04.{17}(counterexample|vars)"
        r"|---- MODULE [^\n]*\nLOCAL INSTANCE TLC\n\n(CounterExample|Trace) == \n"
        r"([\t ][^\n]*\n)++\n===="
        r"|---- MODULE [^\n]*\nEXTENDS [^\n]*\n\n_length == \d+\n\n_next.*\"level\"\)\)\n\n===="
        r"|-{16} MODULE [^\n]*\n\\\* [^\n]*\nSTATE_1 ==",
    )
    BACKUP = "copy of a module with an algorithm", r"(?=.*?MODULE).*?--(fair\s+)?algorithm"

    MODULE = "TLA+ module", r"[^\n]*\n\\\* [^\n]*: written by spectrace", "\\*"
    CONFIG = "configuration", r"SPECIFICATION Spec\nCONSTANTS\n", "\\*"
    PROOF_CHECK = "check of a proof", r".{,200}Written by `spectrace prove --write`", "\\*"
    SMT = "SMT script", r"(; [^\n]*\n)+\(set-info :smt-lib-version", ";"
    DOT = "DOT graph", r'digraph "[^\n]*\n  node \[shape=box, fontname=monospace\]', "//"
    MERMAID = "Mermaid diagram", r"sequenceDiagram\n", "%%"
    PLANTUML = "PlantUML diagram", r"@startuml\nhide footbox\n", "'"
    BINDING_DRAFT = "draft of a binding", r"# Made from [\d,]+ lines of ", "#"
    DRIVER_DRAFT = "draft of a driver", r"(?!)", "#"
    CONFIG_DRAFT = "draft of a configuration", r"(?!)", "\\*"

    def __init__(self, title: str, signature: str, comment: str = "") -> None:
        self.title = title
        self.signature = signature
        self.comment = comment
        self._seal_start = f"{comment} spectrace may replace this {title} until you edit it (sum"

    def seal(self, content: bytes) -> bytes:
        """Appends the seal to a text, if this kind has one."""
        if not self.comment:
            return content
        # Git and editors may change the ends of lines unasked.
        checksum = zlib.crc32(b"\n".join(map(bytes.rstrip, content.rstrip().splitlines())))
        line = f"{self._seal_start} {checksum:08x})\n"
        return content.removesuffix(b"\n") + b"\n" + line.encode()

    def is_sealed(self, sample: str) -> bool:
        return self._seal_start in sample

    def is_intact(self, content: bytes) -> bool:
        """Does a text end with the seal that fits it?"""
        text, _, last = content.rstrip().rpartition(b"\n")
        return self.seal(text).splitlines()[-1] == last

    def matches(self, sample: str) -> bool:
        return re.match(self.signature, sample, re.DOTALL) is not None


# The kinds that `show --as` and `export --to` write
FORMAT_KINDS = {
    "html": OutputKind.PAGE,
    "svg": OutputKind.IMAGE,
    "mermaid": OutputKind.MERMAID,
    "plantuml": OutputKind.PLANTUML,
    "dot": OutputKind.DOT,
    "itf": OutputKind.TRACE,
    "smt2": OutputKind.SMT,
    "tla": OutputKind.MODULE,
}


def read_sample(path: Path) -> str:
    """The two ends of a file, or the beginning of a compressed one. Raises OSError."""
    with path.open("rb") as file:
        data = file.read(SAMPLE_BYTES)
        file.seek(max(len(data), os.fstat(file.fileno()).st_size - SAMPLE_BYTES))
        data += file.read()
    with suppress(zlib.error):
        data = zlib.decompressobj(16 + zlib.MAX_WBITS).decompress(data, SAMPLE_BYTES) or data
    encoding = "utf-16" if data.startswith((b"\xff\xfe", b"\xfe\xff")) else "latin-1"
    return data.decode(encoding, "replace").replace("\r\n", "\n")
