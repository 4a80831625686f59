"""Files that were rotated, joined, recoded and cut give the same events, or list a loss."""

import bz2
import gzip
import io
import json
import lzma
import random
import sys
from compression import zstd
from contextlib import nullcontext, suppress
from functools import partial
from itertools import pairwise
from pathlib import Path
from unittest.mock import Mock

import pytest
from tiers import split_seeds

import spectrace
from spectrace.core.base import arguments
from spectrace.histories.objects.history_files import read_lines
from spectrace.logs.files import encodings
from spectrace.logs.files.following import FollowedLog
from spectrace.logs.files.lines import Log, preview_log

pytestmark = pytest.mark.verdict
WORDS = ["take", "née", "上海", "上一个", "Њива", "🙂"]  # in UTF-16, some have a line feed's byte
RULES = """not_checked = ["one log"]
[[event]]
match = { line = '^(?P<word>\\S+) free=(?P<n>\\d+);$' }
give = { word = "word", n = "int(n)" }
"""
FORMATS = {
    "text": "{word} free={n};",
    "ndjson": '{{"word": "{word}", "n": {n}}}',
    "followed": '{{"word": "{word}", "n": {n}}}',
    "table": "{n},{word},;",
    "edn": '{{:word "{word}", :n {n}}}',
    "columns": '{n}\t:ok\t:read\t"{word}"',
}


ENCODINGS = ["utf-8", "utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"]


def write_piece(rng, kind, rows, encoding, needs_mark):
    lines = ["n,word,end"] * (kind == "table")
    lines += [FORMATS[kind].format(word=word, n=n) for word, n in rows]
    end = rng.choice(["\n", "\r\n"])
    mark = "\ufeff" if needs_mark or rng.random() < 0.5 else ""
    return (mark + "".join(line + end for line in lines)).encode(encoding)


def compress(rng, data):
    """As two members, as `cat` joins them. Zeros may pad each."""
    pack = rng.choice([gzip.compress, bz2.compress, partial(lzma.compress, preset=0)])
    at = rng.randrange(len(data))
    return b"".join(pack(x) + bytes(rng.choice([0, 0, 512])) for x in (data[:at], data[at:]))


def read(kind, paths):
    """The rows, and whether a loss is listed."""
    if kind == "text":
        found = spectrace.extract("rules.toml", paths)
        return [(x["word"], x["n"]) for x in found.events], any(
            x.subject != "one log" for x in found.not_checked
        )
    log = (FollowedLog if kind == "followed" else Log)(paths[0])
    rows = [x.data for x in (read_lines(log) if kind in ("edn", "columns") else log)]
    if kind == "followed":
        log.close()
    if kind == "columns":
        rows = [{"word": x["value"], "n": x["process"]} for x in rows]
    return [(x.get("word"), x.get("n")) for x in rows], bool(log.warnings or log.truncated_line)


def compare(seed, monkeypatch):
    rng = random.Random(seed)
    kind = rng.choice(list(FORMATS))
    groups = [[(rng.choice(WORDS), n) for n in range(k, k + 3)] for k in range(10, 40, 10)]
    is_rotated = kind == "text" and rng.random() < 0.5
    used = rng.choices(ENCODINGS, k=3) if rng.random() < 0.5 else [rng.choice(ENCODINGS)] * 3
    is_mixed = len(set(used[is_rotated:])) > 1
    pieces = [
        write_piece(rng, kind, rows, encoding, encoding != "utf-8" and i <= is_rotated)
        for i, (rows, encoding) in enumerate(zip(groups, used, strict=True))
    ]
    rows = [row for group in groups for row in group]
    damage = rng.choice(["", "", "hole", "cut"])
    if damage == "hole":
        # A hole before the first mark would hide it.
        is_first_free = kind != "followed" and used == ["utf-8"] * 3
        at = rng.randrange(0 if is_first_free else 1 + is_rotated, 3)
        pieces[at] = bytes(rng.choice([4, 96, 70_000])) + pieces[at]
    if damage == "cut":
        pieces[-1] = pieces[-1][: -rng.randint(1, 9)]
    files = {"app.log": b"".join(pieces)}
    if is_rotated:
        files = {"app.log.1": pieces[0], "app.log": b"".join(pieces[1:])}
    for name, data in files.items():
        is_compressed = kind != "followed" and rng.random() < 0.3
        Path(name).write_bytes(compress(rng, data) if is_compressed else data)
    monkeypatch.setattr(encodings, "CHUNK_BYTES", rng.choice([100, 1 << 16]))
    try:
        found, is_listed = read(kind, list(files))
    except spectrace.UsageError:
        assert is_mixed, seed
        return
    if is_mixed:
        assert found == rows or is_listed, seed
    elif damage != "cut":
        assert (found, is_listed) == (rows, bool(damage)), seed
    elif kind == "followed":  # it waits for the rest of the line
        assert found in (rows, rows[:-1]), seed
    else:
        assert found == rows or (found == rows[:-1] and is_listed), seed


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("rules.toml").write_text(RULES)


def test_a_few_random_files(monkeypatch):
    for seed in range(-150, 0):
        compare(seed, monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 3000, in_ci=1000), ids=str)
def test_random_files(seeds, monkeypatch):
    for seed in seeds:
        compare(seed, monkeypatch)


def test_a_hole_is_no_endless_line(monkeypatch):
    monkeypatch.setattr(encodings, "MAX_LINE_BYTES", 200_000)
    Path("app.log").write_bytes(bytes(1_000_001) + b"take free=1;\n")
    assert read("text", ["app.log"]) == ([("take", 1)], True)


@pytest.mark.parametrize("module", [gzip, bz2, lzma])
def test_what_follows_a_compressed_member_is_never_dropped(module):
    plain = b'{"word": "take", "n": 1}\n'
    member = module.compress(plain)
    for rest in plain, b"?" + member[1:], member[:-9]:
        Path("app.log").write_bytes(member + rest)
        with pytest.raises(spectrace.UsageError):
            read("ndjson", ["app.log"])


@pytest.mark.verdict
@pytest.mark.parametrize("seed", range(5))
def test_a_zstandard_file_is_read_whole_or_refused(seed):
    rng = random.Random(seed)
    rows = [f'{{"word": "take", "n": {rng.randrange(10**9)}}}\n' for _ in range(3000)]
    at = rng.randrange(1, len(rows))
    frames = [zstd.compress("".join(x).encode()) for x in (rows[:at], rows[at:])]
    skipped = bytes([0x50 + seed]) + b"\x2a\x4d\x18\x02\0\0\0ab"
    whole = b"".join(skipped * (seed % 2) + x for x in frames)
    Path("app.log").write_bytes(whole)
    assert [line.data for line in Log("app.log")] == list(map(json.loads, rows))
    for damaged in whole[: -rng.randrange(1, len(frames[1]))], whole + rows[0].encode():
        Path("app.log").write_bytes(damaged)
        with pytest.raises(spectrace.UsageError, match=r"app\.log"):
            list(Log("app.log"))


def test_every_damaged_byte_of_an_archive_is_a_usage_error():
    packed = gzip.compress(b"".join(b'{"word": "take", "n": %d}\n' % n for n in range(9)))
    for at in range(10, len(packed)):
        Path("app.log").write_bytes(packed[:at] + bytes([packed[at] ^ 0x11]) + packed[at + 1 :])
        with suppress(spectrace.UsageError):
            assert len(read("ndjson", ["app.log"])[0]) == 9


@pytest.mark.parametrize("kind", FORMATS)
@pytest.mark.parametrize(
    ("word", "encoding"), [("Њива", "cp1251"), ("予約", "shift_jis"), ("née", "cp1252")]
)
def test_other_bytes_are_refused_until_the_encoding_is_named(kind, word, encoding):
    rows = [("take", 1), (word, 2)]
    lines = ["n,word,end"] * (kind == "table") + [
        FORMATS[kind].format(word=x, n=n) for x, n in rows
    ]
    Path("app.log").write_text("\n".join(lines) + "\n", encoding=encoding)
    with pytest.raises(
        spectrace.UsageError, match=rf"app\.log:{len(lines)}: this line is not UTF-8"
    ):
        read(kind, ["app.log"])
    Path("rules.toml").write_text(f"encoding = '{encoding}'\n{RULES}")

    @arguments.validate_arguments
    def read_as(encoding: str) -> list[object]:
        return read(kind, ["app.log"])[0]

    assert read_as(encoding=encoding) == rows
    with pytest.raises(spectrace.UsageError, match="`base64` is not an encoding"):
        read_as(encoding="base64")


STRAY_FORMS = {
    "ndjson": '{{"level": "{}", "log": {{"by": "app", "text": "{}"}}}}',
    "prefixed": '{1} {{"level": "{0}", "log": {{"by": "app", "text": "{1}"}}}}',
    "table": "{},{}",
}


def validate_stray(lines, condition, more=""):
    Path("s.spec").write_text(
        "protocol s\nvar n: 0..2 = 0\naction Tick\n    require n < 2\n    n += 1\n"
    )
    Path("b.toml").write_text(f'ignore = ["{condition}"]\n{more}\n[[event]]\ndo = "Tick"\n')
    Path("s.log").write_text("\n".join(lines) + "\n", encoding="cp1252")
    return spectrace.validate("s.spec", "s.log", binding="b.toml")


@pytest.mark.parametrize("form", STRAY_FORMS)
@pytest.mark.parametrize("position", [0, 2])
def test_other_bytes_are_refused_unless_their_line_is_ignored(form, position):
    def validate(level):
        lines = [STRAY_FORMS[form].format("info", "tick")] * 2
        lines.insert(position, STRAY_FORMS[form].format(level, "née"))
        return validate_stray(["level,text"] * (form == "table") + lines, "level == 'debug'")

    assert validate("debug").verdict == "accept"  # a third step would be too many
    number = position + 1 + (form == "table")
    with pytest.raises(spectrace.UsageError, match=rf"s\.log:{number}: this line is not UTF-8"):
        validate("info")


@pytest.mark.parametrize(
    ("condition", "more", "is_refused"),
    [
        ("log.by == 'app'", "", False),
        ("log.text != 'née'", "", True),
        ("has(log) and 'né' not in log.text", "", True),
        ("has(log) and not has(_['é'])", "", True),
        ("has(level) and not has(_['é'])", "", True),
        ("is_other", "[fields]\nis_other = \"log.text != 'née'\"", True),
        ("log.by == 'app'", "[group]\nby = 'level'", True),
        ("log.by == 'app'", "[group]\nbegin = 'true'\nend = 'true'", True),
    ],
)
def test_other_bytes_never_decide_that_a_line_is_ignored(condition, more, is_refused):
    lines = ['{"level": 1, "é": 1, "log": {"by": "app", "text": "née"}}', '{"ev": 1}']
    with pytest.raises(spectrace.UsageError, match="not UTF-8") if is_refused else nullcontext():
        validate_stray(lines, condition, more)


def test_an_ignored_line_with_other_bytes_hides_no_clock():
    lines = ['{"level": "débogage", "n": 0}', '{"node": "b", "vc": {"a": 1, "b": 1}}']
    result = validate_stray([*lines, '{"node": "a", "vc": {"a": 1}}'], "has(n)")
    assert result.verdict == "reject" and "vector clock" in str(result)


def test_each_command_that_reads_a_log_takes_its_encoding():
    Path("s.spec").write_text("protocol s\nvar n: 0..1 = 0\naction Tick\n    n := 1 - n\n")
    Path("binding.toml").write_text("[[event]]\ndo = 'Tick'\n")
    Path("s.log").write_text('{"ev": "née"}\n' * 2, encoding="cp1252")
    Path("h.csv").write_text("client,op,start,end,value\nzoë,write,0,10,7\n", encoding="cp1252")
    for command in (
        partial(spectrace.validate, "s.spec", "s.log"),
        partial(spectrace.mutate, "s.spec", "s.log", jobs=1),
        partial(spectrace.explorer, "s.spec", start="s.log"),
        partial(spectrace.new, binding="s.log"),
        partial(spectrace.linearizable, "h.csv"),
    ):
        with pytest.raises(spectrace.UsageError, match="this line is not UTF-8"):
            command()
        command(encoding="cp1252")


@pytest.mark.parametrize(
    ("pattern", "line", "is_refused"),
    [
        (r"^(?P<word>\w+) free", b"usb \xff\xe9 reset", False),
        (r"^(?P<word>\w+) free", b"n\xe9e free", True),
        (r"^(?P<word>[a-z]+)\sfree", b"take\xa0free", True),
        (r"^(?P<word>take|бронь) free", "бронь free".encode("cp1251"), True),
        (
            r"^(?P<word>\w+) free",
            b'{"MESSAGE": [233, 32, 102, 114, 101, 101], "__REALTIME_TIMESTAMP": "1"}',
            True,
        ),
        (r"^(?P<word>\w+) free", b'{"MESSAGE": [233], "__REALTIME_TIMESTAMP": "1"}', False),
    ],
)
def test_wrong_bytes_matter_only_in_a_line_that_may_be_used(pattern, line, is_refused):
    is_journal = line.startswith(b"{")
    rule = (
        f"[[event]]\nmatch.{'MESSAGE' if is_journal else 'line'} = '{pattern}'\ngive.word = 'word'"
    )
    Path("rules.toml").write_text(rule, encoding="utf-8")
    first = b'{"MESSAGE": "take free"}' if is_journal else b"take free"
    Path("app.log").write_bytes(first + b"\n" + line + b"\n")
    with pytest.raises(spectrace.UsageError, match=r"app\.log:2") if is_refused else nullcontext():
        assert len(spectrace.extract("rules.toml", "app.log").events) == 1


@pytest.mark.parametrize(
    ("rule", "line", "is_gap"),
    [
        ("match.text = '^take \\d$'", '  File "shop.py", line 3, in take', False),
        ("match.text = '^take \\d$'", "[10:00:01] take 2", True),
        ("when = 'true'", "KeyError", True),
    ],
)
def test_an_unreadable_line_is_a_gap_if_a_rule_could_use_it(rule, line, is_gap):
    Path("rules.toml").write_text(
        f"line = '^INFO (?P<text>.*)'\n[[event]]\n{rule}\ngive.ev = 'text'"
    )
    Path("app.log").write_text(f"INFO take 1\n{line}\n")
    found = spectrace.extract("rules.toml", "app.log")
    assert [(x.subject, x.is_gap) for x in found.not_checked] == [("unreadable", is_gap)]


def test_a_part_of_docker_goes_on_in_the_next_file():
    Path("rules.toml").write_text("[[event]]\nmatch.log = '^x+ free=(?P<n>\\d)$'\ngive.n = 'n'")
    Path("c.log.1").write_text(wrap("x" * 16_384) + "\n")
    Path("c.log").write_text(wrap(" free=1\n") + "\n")
    found = spectrace.extract("rules.toml", ["c.log", "c.log.1"])
    assert [x["at"] for x in found.events] == ["c.log.1:1"] and not found.not_checked


@pytest.mark.verdict
def test_lines_that_a_container_has_split_anywhere_are_joined():
    rule = "[[event]]\nmatch = { text = '^täke (?P<n>\\d+)$' }\ngive = { n = 'int(n)' }"
    Path("rules.toml").write_text(
        f"line = '^(?P<time>\\S+) \\w+ [FP] (?P<text>.*)$'\n{rule}", encoding="utf-8"
    )
    for seed in range(30):
        rng = random.Random(seed)
        streams = {"stdout": [], "stderr": []}
        for n in range(100, 110):
            text = f"täke {n}".encode().decode("latin-1")  # one character for each byte
            cuts = [0, *sorted(rng.sample(range(1, 9), rng.randrange(3)))]
            parts = [f"P {text[x:y]}" for x, y in pairwise(cuts)] + [f"F {text[cuts[-1] :]}"]
            rng.choice([*streams.values()]).extend(parts)
        turns = [name for name, parts in streams.items() for _ in parts]
        rng.shuffle(turns)
        rows = [f"2026-07-01T10:00:{n:02}Z {x} {streams[x].pop(0)}\n" for n, x in enumerate(turns)]
        is_cut = seed % 3 == 0
        rows += ["2026-07-01T10:01:00Z stdout P tak\n"] * is_cut
        at = rng.randrange(len(rows))
        files = {"0.log.20260701-100000": rows[:at], "0.log": rows[at:]}
        for name, part in files.items():
            Path(name).write_text("".join(part), encoding="latin-1")
        found = spectrace.extract("rules.toml", list(files))
        assert sorted(x["n"] for x in found.events) == list(range(100, 110)), rows
        assert [x.subject for x in found.not_checked if x.is_gap] == ["truncated"] * is_cut


JOURNAL = """{"time": 1, "MESSAGE": "free=1;", "_SYSTEMD_UNIT": "a.service"}
{"MESSAGE": "Suppressed 9 messages from %s.service", "N_DROPPED": "9"}"""


def wrap(*texts, **fields):
    fields |= {"stream": "stdout", "time": "2026-07-01T10:00:00Z"}
    return "\n".join(json.dumps({"log": x} | fields) for x in texts)


@pytest.mark.parametrize(
    ("head", "log", "events", "subjects"),
    [
        ("", "a free=1;\ufeffb free=2;", 1, ["joined"]),
        ("", "10:00:01 a fr10:00:02 b free=2;", 1, ["joined"]),
        ("", "10:00:01 a free=1; since 10:00:01 b free=2;", 1, []),
        ("line = '\\S+ (?P<line>.*)'", "10:00:01 a free=1;10:00:01 b free=2;", 1, ["joined"]),
        ("", "message repeated 2 times: [ a free=1;]", 1, ["dropped"]),
        (
            "",
            "a free=1;\njournald[1]: Suppressed 12 messages from a.service",
            1,
            ["dropped a.service"],
        ),
        (
            "",
            "a free=1;\nLast message 'a fr' repeated 2 times, suppressed by syslog-ng on h",
            1,
            ["dropped"],
        ),
        (
            "",
            "a free=1;\nb\nLast message 'b' repeated 2 times, suppressed by syslog-ng on h",
            1,
            [],
        ),
        ("", "a[7]: free=1;\njournald[1]: Missed 2 kernel messages", 1, []),
        ("", "kernel: a[7]: free=1;\njournald[1]: Missed 2 kernel messages", 1, ["dropped kernel"]),
        (
            "",
            "a[7]: free=1;\njournald[1]: Suppressed 2 messages from /system.slice/b.service",
            1,
            ["dropped b.service"],
        ),
        (
            "",
            "a free=1;\nimuxsock lost 3 messages from pid 7 due to rate-limiting",
            1,
            ["dropped pid 7"],
        ),
        (
            "not_checked = ['event dropped']",
            "a free=1;\nSuppressed 2 messages from b.service",
            1,
            [],
        ),
        ("json = 'line'", JOURNAL % "b", 1, []),
        ("json = 'line'", JOURNAL.replace("%s.service", "a.slice"), 1, ["dropped a.slice"]),
        ("json = 'line'", JOURNAL % "a", 1, ["dropped a.service"]),
        ("", "a free=1;\nimjournal: 31 messages lost due to rate-limiting", 1, ["dropped"]),
        ("", "a free=1;\nlast message repeated 3 times", 1, ["dropped"]),
        ("", "a free=1; refused 3 messages due to rate-limiting", 1, []),
        ("", "last message repeated 3 times\na free=1;", 1, ["dropped"]),
        ("", "a free=1;\nidle\nlast message repeated 3 times", 1, []),
        (
            "json = 'line'",
            wrap("a free=1;\n", MESSAGE="b fr", _LINE_BREAK="line-max", __REALTIME_TIMESTAMP="1"),
            1,
            ["truncated"],
        ),
        ("", "a \x1b[38:5:9mfree\x1b(B\x1b[m=1;\nb free=#033[31m2;", 2, []),
        ("json = 'line'", wrap("a free=\x1b[31m1;\n"), 1, []),
        ("json = 'line'", wrap("a free=1;\n", "b fr", "ee=2;\n"), 1, ["truncated"]),
        (
            "json = 'line'",
            wrap("a free=1;\n", MESSAGE="Suppressed", N_DROPPED="9", __REALTIME_TIMESTAMP="1"),
            1,
            ["dropped"],
        ),
    ],
)
def test_an_event_in_a_spoilt_line_is_found_or_listed(head, log, events, subjects):
    rule = "[[event]]\nmatch = { line = 'free=(?P<n>\\d);' }\ngive = { n = 'n' }"
    Path("rules.toml").write_text(f"{head}\n{rule}")
    Path("app.log").write_text(log + "\n", encoding="utf-8")
    found = spectrace.extract("rules.toml", "app.log")
    assert len(found.events) == events
    assert [x.subject for x in found.not_checked if not x.is_excused] == subjects


def test_a_history_whose_last_row_is_cut_off_is_not_rejected():
    Path("h.csv").write_text("client,op,start,end,value\na,write,0,10,7\nb,read,20,30")
    result = spectrace.linearizable("h.csv")
    assert result.verdict == "accept" and "truncated" in [x.subject for x in result.not_checked]


@pytest.mark.parametrize("prefix", ["[main] INFO jepsen.util - ", "[2026-07-01 10:00:00,123] "])
def test_a_line_of_jepsen_may_have_any_prefix_and_error(prefix):
    text = f"{prefix}1\t:invoke\t:write\t2\n{prefix}1\t:fail\t:write\t2\tDélai dépassé\n"
    Path("h.txt").write_text(text, encoding="latin-1")
    assert [line.data["type"] for line in read_lines(Log("h.txt"))] == ["invoke", "fail"]


def test_the_error_column_of_jepsen_is_free_text():
    error = "[:aborted ERROR: transaction is aborted; see below\n  Hint: retry]"
    Path("h.txt").write_text(f"1\t:invoke\t:write\t2\n1\t:fail\t:write\t2\t{error}\n")
    assert [line.data["value"] for line in read_lines(Log("h.txt"))] == [2, 2]


@pytest.mark.parametrize(
    ("one", "other", "is_listed"),
    [(":red", '"red"', True), ("#{1 2}", "[1 2]", True), ('"write"', '"write"', False)],
)
def test_values_that_differ_only_as_edn_are_listed(one, other, is_listed):
    steps = [("invoke", "write", one), ("ok", "write", one), ("invoke", "read", "nil")]
    rows = [*steps, ("ok", "read", other)]
    lines = (f"{{:process 0 :type :{kind} :f :{f} :value {x}}}\n" for kind, f, x in rows)
    Path("h.edn").write_text("".join(lines))
    subjects = [x.subject for x in spectrace.linearizable("h.edn").not_checked]
    assert ("spelling" in subjects) == is_listed


def clean(pieces, encoding=None, warned=None):
    """What each piece of a file gives, and then its end."""
    cleaner = encodings.LineCleaner("f", None if warned is None else warned.append, encoding)
    return [*(cleaner.feed(x) for x in pieces), cleaner.feed(b"", is_last=True)]


@pytest.mark.parametrize("encoding", [*ENCODINGS[1:], "shift_jis"])
def test_lines_are_the_same_if_their_bytes_come_one_by_one(encoding):
    is_named = encoding == "shift_jis"
    data = ("\ufeff" * (not is_named) + "a\n上海\nb").encode(encoding)
    found = clean([bytes([x]) for x in data], encoding if is_named else None)
    assert list(filter(None, found)) == [b"a\n", "上海\n".encode(), b"b"]


def test_a_line_waits_for_its_end_and_loses_the_mark_of_a_joined_file():
    assert clean([b"a\n\xef\xbb\xbfb", b"\xe9\n"]) == [b"a\n", b"b\xe9\n", b""]


def test_zeros_are_skipped_only_with_a_warning_for_their_line():
    pieces, warned = [b"a\n", bytes(3), b"b\nc\n"], []
    assert (b"".join(clean(pieces, warned=warned)), warned) == (b"a\nb\nc\n", [2])
    assert b"".join(clean(pieces)) == b"".join(pieces)


def wide(text, encoding="utf-16-le"):
    return f"\ufeff{text}".encode(encoding, "surrogatepass")


MIXED_FILES = {
    "wide after narrow": ([b"a\n" + "take\n".encode("utf-16-le")], "UTF-8"),
    "half of a character": ([wide("a\n\udc80b\n")], "UTF-16-LE"),
    "the other byte order": ([wide("a\n") + wide("b c\n", "utf-16-be")], "UTF-16-LE"),
    "before more lines": ([wide("a\n\ufffeb\n"), wide("c\n")], "UTF-16-LE"),
    "narrow at the end": ([wide("a\n") + b"abc\n"], "UTF-16-LE"),
    "less than a character": ([wide("a\n", "utf-32-le") + b"ok\n"], "UTF-32-LE"),
    "narrow JSON": ([wide("a\n") + b'{"n": 1}', *[wide("b\n")] * 2], "UTF-16-LE"),
    "narrow in a piece of its own": ([wide("a\n"), b"abc\n", wide("take\n")[2:]], "UTF-16-LE"),
}


@pytest.mark.parametrize("case", MIXED_FILES)
def test_a_line_in_another_encoding_is_refused(case):
    pieces, encoding = MIXED_FILES[case]
    with pytest.raises(spectrace.UsageError, match=f"f:2: this line is not {encoding}$"):
        clean(pieces, warned=[])


@pytest.mark.parametrize(
    ("data", "encoding", "text"),
    [
        (wide("上\nb"), None, "上\nb"),
        (wide("a\nbc")[:-1], None, "a\nb"),
        ("née\n".encode("cp1252") + b"\x81\n", "cp1252", "née\n\udc81\n"),
        ("a\n上".encode("shift_jis")[:-1], "shift_jis", "a\n\udc8f"),
    ],
    ids=["a line feed's byte", "wide and cut off", "undefined", "narrow and cut off"],
)
def test_bytes_that_are_left_to_the_reader(data, encoding, text):
    cleaner = encodings.LineCleaner("f", None, encoding)
    assert cleaner.feed(data, is_last=True) == text.encode(errors="surrogatepass")


@pytest.mark.parametrize(
    ("data", "number"),
    [
        (b'{"n": 1}\n"n\xe9e"\n', 2),
        (b'{"resourceLogs": []}\n{"resourceLogs": [], "n": "\xe9e"}\n', 2),
        (b"n\xe9e,end\n1,2\n", 1),
        (b"n\xe9e\n", 1),
        (b'[{"n": "n\xe9e"}]', 1),
    ],
    ids=["no object", "OTLP", "heading", "no table", "array"],
)
def test_other_bytes_that_no_condition_can_ignore(data, number):
    Path("app.log").write_bytes(data)
    with pytest.raises(spectrace.UsageError, match=rf"app\.log:{number}: this line is not UTF-8"):
        list(preview_log("app.log"))


@pytest.mark.parametrize(
    "line",
    [
        '{"n": {"m": "née"}}',
        'app: {"n": "née"}',
        'app: {"n": "née", "prefix": "own"}',
        '{"n": "née", "prefix": "own"}',
    ],
)
def test_a_condition_sees_the_same_fields_despite_other_bytes(line):
    Path("app.log").write_text(f"{line}\n", encoding="cp1252")
    log, seen = Log("app.log"), []
    log.is_unused = lambda fields: not seen.append(fields)
    assert [x.data for x in log] == seen[-1:] and seen


def test_other_bytes_are_refused_if_the_decoder_of_json_fails_on_them(monkeypatch):
    """Older versions of msgspec raise this error in place of their own."""
    error = UnicodeDecodeError("utf-8", b"\xe9", 0, 1, "invalid continuation byte")
    monkeypatch.setattr("spectrace.logs.files.lines.array_items", Mock(side_effect=error))
    Path("app.log").write_bytes(b'[{"n": "n\xe9e"}]')
    with pytest.raises(spectrace.UsageError, match=r"app\.log:1: this line is not UTF-8"):
        list(Log("app.log"))


def test_a_table_may_contain_the_replacement_character():
    Path("app.log").write_text("n,word,end\n1,\ufffd,;\n", encoding="utf-8")
    assert read("table", ["app.log"]) == ([("\ufffd", 1)], False)


def test_other_bytes_in_a_value_of_jepsen_are_refused():
    text = '[main] INFO util - 1\t:invoke\t:read\tnil\n[main] INFO util - 1\t:ok\t:read\t"née"\n'
    Path("h.txt").write_text(text, encoding="utf-8")
    assert [line.data["value"] for line in read_lines(Log("h.txt"))] == [None, "née"]
    Path("h.txt").write_text(text, encoding="latin-1")
    with pytest.raises(spectrace.UsageError, match=r"h\.txt:2: this line is not UTF-8"):
        list(read_lines(Log("h.txt")))


def test_the_rules_name_an_encoding_of_text():
    Path("rules.toml").write_text(f"encoding = 'base64'\n{RULES}")
    Path("app.log").write_text("take free=1;\n")
    with pytest.raises(spectrace.UsageError, match="`base64` is not an encoding"):
        spectrace.extract("rules.toml", "app.log")


TAKE = "[[event]]\nmatch.text = '^take \\d$'\ngive.ev = 'text'\n"
INFO = "line = '^INFO (?P<text>.*)'\n"
LEARN = "[[event]]\nmatch.text = 'name'\nlearn.names = { key = '1', value = 'text' }\n"
FIELDS = "[[event]]\ngive.ev = 'n'\n"


@pytest.mark.parametrize(
    ("rules", "log", "is_gap"),
    [
        (INFO + TAKE, "INFO take 1\ntake 2\nKeyError", True),
        (INFO + TAKE + LEARN, "INFO take 1\nname", True),
        (INFO + TAKE + "[[event]]\nmatch.text = 'idle'", "INFO take 1\nidle", False),
        (INFO + TAKE.replace("\\d", "[z$-9]"), "INFO take 1\ntake 2", True),
        (f"json = 'line'\n{FIELDS}", '{"ts": 1, "n": 1}\nKeyError', False),
        (f"json = 'line'\n{FIELDS}", '{"ts": 1, "n": 1}\n"n": 2}', True),
        (f"logfmt = 'line'\n{FIELDS}", "ts=1 n=1\nKeyError", False),
    ],
    ids=["not the last", "learns", "ignores", "odd pattern", "JSON", "part of JSON", "logfmt"],
)
def test_which_rules_could_use_an_unreadable_line(rules, log, is_gap):
    Path("rules.toml").write_text(rules)
    Path("app.log").write_text(f"{log}\n")
    found = spectrace.extract("rules.toml", "app.log")
    assert [x.is_gap for x in found.not_checked if x.subject == "unreadable"] == [is_gap]


@pytest.mark.parametrize(
    ("rule", "line", "is_refused"),
    [
        ("[[event]]\nmatch.MESSAGE = 'idle'", b'{"MESSAGE": "idle \xe9"}', False),
        ("# \n[meta]\nby = 'zoë'", b'{"MESSAGE": [233], "__REALTIME_TIMESTAMP": "1"}', True),
    ],
    ids=["a rule only ignores it", "a rule may mean those bytes"],
)
def test_wrong_bytes_in_a_line_that_gives_no_event(rule, line, is_refused):
    rules = f"[[event]]\nmatch.MESSAGE = 'take'\ngive.n = '1'\n{rule}"
    Path("rules.toml").write_text(rules, encoding="utf-8")
    Path("app.log").write_bytes(b'{"MESSAGE": "take"}\n' + line + b"\n")
    with pytest.raises(spectrace.UsageError, match=r"app\.log:2") if is_refused else nullcontext():
        assert len(spectrace.extract("rules.toml", "app.log").events) == 1


CONTAINER = f"line = '^(?P<time>\\S+) \\w+ [FP] (?P<text>.*)$'\n{TAKE}"
STAMP = "2026-07-01T10:00:00Z stdout"


@pytest.mark.parametrize(
    ("rules", "log", "events", "entries"),
    [
        (INFO + TAKE, "INFO take 1\n" * 201 + "INFO ta", 201, [("truncated", False)]),
        (CONTAINER, f"{STAMP} F take 1", 1, []),
        (CONTAINER, f"{STAMP} P take\n{STAMP} F  1", 1, [("truncated", True)]),
        (
            "[[event]]\nmatch.log = '^take'\ngive.n = '1'",
            wrap("take\n", "take".ljust(16_384)) + "\n",
            2,
            [("truncated", True)],
        ),
    ],
    ids=["no event", "whole", "last part", "part of Docker"],
)
def test_a_last_line_that_may_be_cut_off(rules, log, events, entries):
    Path("rules.toml").write_text(rules)
    Path("app.log").write_text(log)
    found = spectrace.extract("rules.toml", "app.log")
    assert len(found.events) == events
    assert [(x.subject, x.is_gap) for x in found.not_checked if not x.is_excused] == entries
    Path("out.ndjson").write_text(found.text)
    extracted = Log("out.ndjson")
    assert len(list(extracted)) == events + 1
    assert [(x.subject, x.is_gap) for x in extracted.list_not_extracted()] == entries


@pytest.mark.parametrize(
    ("subject", "is_gap"), [("order", False), ("without n", False), ("form", True)]
)
def test_a_header_that_does_not_say_what_is_lost(subject, is_gap):
    Path("out.ndjson").write_text(json.dumps({"not_extracted": {subject: "why"}}) + "\n")
    log = Log("out.ndjson")
    assert len(list(log)) == 1
    assert [x.is_gap for x in log.list_not_extracted()] == [is_gap]


@pytest.mark.parametrize("field", ["who", "node"])
def test_standard_input_has_no_name_to_give_a_node(field, monkeypatch):
    Path("rules.toml").write_text(f"{INFO}{TAKE}give.{field} = 'node'")
    Path("app.log").write_text("INFO take 1\n")
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(b"INFO take 2\n")))
    refusal = pytest.raises(spectrace.UsageError, match="standard input has none")
    with refusal if field == "node" else nullcontext():
        events = spectrace.extract("rules.toml", ["app.log", "-"]).events
        assert {x["ev"]: x["who"] for x in events} == {"take 1": "app.log", "take 2": None}


def test_an_event_of_a_file_may_lack_its_node():
    Path("rules.toml").write_text("[[event]]\ngive.node = 'who'")
    Path("app.log").write_text('{"ts": 1, "who": "a"}\n{"ts": 2}\n')
    found = spectrace.extract("rules.toml", "app.log")
    assert ([x.subject for x in found.not_checked], found.exit) == (["without node"], 0)


@pytest.mark.parametrize("condition", ["not has(ev)", "has(_['é'])"])
def test_a_missing_or_intact_field_may_ignore_a_line_with_other_bytes(condition):
    lines = ['{"\\u00e9": 1, "text": "née"}', '{"ev": 1}']
    assert validate_stray(lines, condition).verdict == "accept"


def test_a_line_that_a_rule_only_ignores_does_not_make_its_source_matter():
    Path("rules.toml").write_text(f"{RULES.replace('^', '')}[[event]]\nmatch.line = '^kernel'")
    Path("app.log").write_text("a[7]: take free=1;\nkernel: up\nMissed 2 kernel messages\n")
    assert spectrace.extract("rules.toml", "app.log").exit == 0


def test_a_notice_of_a_loss_counts_in_any_format():
    Path("rules.toml").write_text(INFO + TAKE)
    Path("app.log").write_text("INFO take 1\nlast message repeated 3 times\n")
    found = spectrace.extract("rules.toml", "app.log")
    assert ([x.subject for x in found.gaps], found.exit) == (["dropped"], 20)


def test_times_that_are_no_dates_have_one_unit_in_all_logs():
    Path("rules.toml").write_text(FIELDS)
    for name, time in ("a", 5), ("b", 2 * 10**11):
        Path(name).write_text(json.dumps({"ts": time, "n": 1}) + "\n")
    assert [x["ts"] for x in spectrace.extract("rules.toml", ["a", "b"]).events] == [5, 2 * 10**11]
