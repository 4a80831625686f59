"""A log gives the same events wherever it is cut into files, and whatever these are called."""

import io
import json
import random
import re
from pathlib import Path

import pytest
from tiers import for_seeds

import spectrace

pytestmark = pytest.mark.verdict
EVENTS = """[[event]]
match = { text = '^login (?P<session>\\w+) (?P<who>\\w+)$' }
learn = { users = { key = "session", value = "who" } }
[[event]]
match = { text = '^redeemed in (?P<session>\\w+)$' }
give = { ev = "'redeemed'", user = "users[session]" }
"""
TEXT = "line = '^(?P<time>\\S+ \\S+) (?P<level>[A-Z]+) (?P<text>.*)$'\n"
FORMATS = {
    TEXT: lambda n, text: f"2026-03-04 10:00:{n:02} INFO {text}\n",
    "line = '^(?P<time>\\d+) (?P<text>.*)$'\n": lambda n, text: f"{1772618400 + n} {text}\r\n",
    "": lambda n, text: json.dumps({"ts": 1772618400 + n, "text": text}, ensure_ascii=False) + "\n",
    "logfmt = 'line'\n": lambda n, text: f'ts=2026-03-04T10:00:{n:02}Z text="{text}"\n',
    "csv = ['time', 'text']\n": lambda n, text: f'2026-03-04 10:00:{n:02},"{text}"\n',
}
NAMES = [  # oldest first, with their declaration
    (["app.log.2", "app.log.1", "app.log"], ""),
    (["app.log.1", "app.log.2", "app.log"], ""),
    (["log0304.txt", "log0304_001.txt", "log0304_002.txt"], "one_log = ['log*.txt']\n"),
    (["z.old", "previous", "current"], "one_log = [['z.old', 'previous', 'current']]\n"),
]


@pytest.fixture(autouse=True)
def change_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def extract(rules, files):
    Path("rules.toml").write_text(rules)
    for name, content in files.items():
        Path(name).write_bytes(content if isinstance(content, bytes) else content.encode())
    return spectrace.extract("rules.toml", sorted(files))


def list_users(found):
    return [x.get("user") for x in found.events]


def draw_log(rng):
    rules = rng.choice(list(FORMATS))
    texts, users = [], []
    for n in range(8):
        users.append(rng.choice(["Ann", "Zoë", "李"]))
        texts += [f"login s{n} {users[-1]}", "waited 5 ms", f"redeemed in s{n}"]
    content = "".join(FORMATS[rules](n, text) for n, text in enumerate(texts)).encode()
    third = len(content) // 3
    first, second = (n * third + rng.randint(-40, 40) for n in (1, 2))
    return rules, users, [content[:first], content[first:second], content[second:]]


@for_seeds(range(60), 5000)
def test_a_log_is_the_same_at_whichever_byte_it_is_cut(seed, folder):
    rng = random.Random(seed)
    rules, users, parts = draw_log(rng)
    names, declaration = rng.choice(NAMES)
    found = extract(declaration + rules + EVENTS, dict(zip(names, parts)))
    assert list_users(found) == users
    if found.exit:  # a cut within the last word of an event looks like a killed writer
        assert (found.exit, [x.subject for x in found.gaps]) == (20, ["glued"])
        assert any(re.search(rb"(login s\d |redeemed in )[^\s\"]+\Z", x) for x in parts[:2])


@for_seeds(range(30), 3000)
def test_files_that_are_not_known_as_one_log_lose_nothing_silently(seed, folder):
    rules, users, parts = draw_log(random.Random(seed))
    found = extract(rules + EVENTS, dict(zip(["old", "previous", "current"], parts)))
    assert found.exit == 20 or list_users(found) == users


LOGIN = "2026-03-04 10:00:01 INFO login s1 Ann\n"
REDEEM = "2026-03-04 10:00:03 INFO redeemed in s1\n"
HALVES = {
    "a killed writer": {"a.log.1": LOGIN + REDEEM[:30], "a.log": REDEEM},
    "within a name": {"a.log.1": LOGIN[:-2], "a.log": REDEEM},
    "before a banner": {"a.log.1": LOGIN + REDEEM[:-1], "a.log": "Starting up\n" + REDEEM},
    "no newer file": {"a.log.1": LOGIN + REDEEM + REDEEM[:30]},
    "no older file": {"a.log.1": REDEEM[30:] + LOGIN + REDEEM[:9], "a.log": REDEEM[9:]},
    "no file between": {"a.log.3": LOGIN + REDEEM[:-2], "a.log.1": "2\n" + REDEEM, "a.log": ""},
}


@pytest.mark.parametrize("case", HALVES)
def test_a_half_that_cannot_be_joined_is_a_gap(case):
    found = extract(TEXT + EVENTS, HALVES[case])
    assert found.exit == 20 and "cut" in [x.subject for x in found.gaps]


@pytest.mark.parametrize(("case", "count"), [("a killed writer", 1), ("before a banner", 2)])
def test_the_line_after_a_half_counts_only_if_it_is_not_whole(case, count):
    (gap,) = (x for x in extract(TEXT + EVENTS, HALVES[case]).gaps if x.subject == "cut")
    assert f"may have cut: {count} (first: a.log.1:2)" in gap.reason


BY = "[[event]]\nmatch.text = '^by (?P<who>\\S+)'\ngive = { ev = '1', user = 'who' }\n"
ANN = "2026-03-04 10:00:01 INFO by Ann"
UNTIMED = "line = '^(?P<level>\\w+) (?P<text>.*)$'\n"


def list_gaps(found):
    return [x.subject for x in found.gaps]


def read_header(found):
    return json.loads(found.text.partition("\n")[0])["not_extracted"]


def paste(text, rules):
    """The rules with the first code in a text."""
    return f"{text.split('`')[1]}\n{rules}"


def test_a_join_that_changes_an_event_is_a_gap():
    files = {f"a.log.{n}": "Starting...\n" + ANN.replace(":01", f":0{5 - n}") for n in (1, 2)}
    files["a.log"] = "Starting...\n"
    found = extract(TEXT + BY, files)
    assert found.exit == 20 and "glued" in list_gaps(found)
    assert read_header(found)["glued"].count("INFO by AnnStarting...`") == 2
    found = extract(TEXT + BY, {name: text + "\n" for name, text in files.items()})
    assert (list_users(found), found.exit) == (["Ann", "Ann"], 0)


def test_such_a_join_is_only_listed_if_the_rotation_cuts_lines():
    later = ANN.replace(":01", ":02")
    files = {"a.log.2": ANN, "a.log.1": "e\n" + later[:8], "a.log": later[8:] + "\n"}
    found = extract(TEXT + BY, files)
    assert (list_users(found), found.exit) == (["Anne", "Ann"], 0)
    assert f"a.log.2:1 `{ANN}e`" in read_header(found)["rejoined"]


def test_a_join_that_changes_no_event_is_no_gap():
    found = extract(TEXT + BY, {"a.log.1": ANN + " at ho", "a.log": "me\n"})
    assert (list_users(found), found.exit) == (["Ann"], 0)


def test_a_half_whose_rule_fails_is_joined():
    rules = TEXT + BY.replace("'who'", "'6 // int(who)'")
    found = extract(rules, {"a.log.1": ANN.replace("Ann", "0"), "a.log": "2\n"})
    assert (list_users(found), list_gaps(found)) == ([3], ["glued"])


def test_a_whole_line_without_a_time_is_not_joined():
    files = {"a.log.1": "INFO by Ann", "a.log": "INFO server started\nINFO by Bob\n"}
    found = extract("one_log = [['a.log.1', 'a.log']]\n" + UNTIMED + BY, files)
    assert (list_users(found), list_gaps(found)) == (["Ann", "Bob"], ["cut"])
    assert "killed" in found.gaps[0].remedy and "one_log" not in found.gaps[0].remedy


@pytest.mark.parametrize(
    ("old", "new", "user"),
    [
        ("a.log.2", "a.log", "Ann"),
        ("a-2026-03-04.log", "a-2026-03-06.log", "Ann"),
        ("a-2026-03-04.log", "a-2026-03-05.log", "Anne"),
        ("a-2026-03-04.log", "a.log", "Anne"),
    ],
)
def test_nothing_is_joined_across_a_missing_file(old, new, user):
    found = extract(TEXT + BY, {old: ANN, new: "e\n" + ANN.replace(":01", ":09") + "\n"})
    assert (list_users(found), found.exit) == ([user, "Ann"], 20)


def test_the_advised_declaration_makes_one_log():
    files = {"a.log.1": "INFO by Ann\n", "a.log": "INFO by Bob\n"}
    with pytest.raises(spectrace.UsageError, match="one by itself") as error:
        extract("one_log = ['a.log.1', 'a.log']\n" + UNTIMED + BY, files)
    for advice in error.value.hint, extract(UNTIMED + BY, files).gaps[0].remedy:
        found = extract(paste(advice, UNTIMED + BY), files)
        assert (list_users(found), found.exit) == (["Ann", "Bob"], 0)


def test_the_advice_for_halves_in_two_logs_joins_them():
    files = {"old": LOGIN + REDEEM + REDEEM[:30], "current": REDEEM[30:]}
    (advice,) = (x for x in extract(TEXT + EVENTS, files).gaps if x.subject == "cut")
    found = extract(paste(advice.remedy, TEXT + EVENTS), files)
    assert (list_users(found), found.exit) == (["Ann", "Ann"], 0)


def test_a_whole_line_of_another_log_is_no_half():
    found = extract(TEXT + EVENTS, {"a.log": LOGIN + REDEEM[:-1], "b.log": LOGIN + REDEEM})
    assert (list_users(found), found.exit) == (["Ann", "Ann"], 0)


def test_one_pattern_keeps_the_files_of_nodes_apart():
    for name in "n1", "n2":
        Path(name).mkdir()
    rules = "one_log = 'log*'\nfile = '(?P<node>n\\d)/'\n" + TEXT + BY.replace("'who'", "'node'")
    names = ["n1/log1", "n1/log2", "n2/log1"]
    found = extract(rules, {x: ANN.replace(":01", f":0{n}") + "\n" for n, x in enumerate(names)})
    assert (list_users(found), found.exit) == (["n1", "n1", "n2"], 0)


def test_a_key_that_is_learned_again_later_is_still_foreign():
    rules = TEXT + EVENTS.replace("users[session]", "users[session] if session in users else 0")
    later = REDEEM.replace(":03", ":08") + LOGIN.replace(":01", ":09").replace("Ann", "Bob")
    files = {"old": LOGIN + REDEEM, "current": later}
    found = extract(rules, files)
    assert list_gaps(found) == ["learned"]
    found = extract(paste(found.gaps[0].remedy, rules), files)
    assert (list_users(found), found.exit) == (["Ann", "Ann"], 0)


def test_an_error_that_only_a_foreign_key_causes_is_a_gap():
    rules = TEXT + EVENTS.replace("users[session]", "1 // 0 if session in users else 0")
    found = extract(rules, {"old": LOGIN, "current": REDEEM + REDEEM})
    assert list_users(found) == [0, 0] and "learned" in list_gaps(found)


def test_an_encoding_does_not_reach_a_file_of_the_same_name():
    Path("new").mkdir()
    text = ANN.replace("Ann", "Zoë\n")
    files = {"a.log": text.encode("cp1252"), "new/a.log": text}
    for rules in "", "encoding = { 'a.log' = 'cp1252' }\n":
        with pytest.raises(spectrace.UsageError, match="UTF-8") as error:
            extract(rules + TEXT + BY, files)
        assert list_users(extract(paste(error.value.hint, TEXT + BY), files)) == ["Zoë", "Zoë"]


def test_a_whole_object_needs_no_line_end():
    lines = [FORMATS[""](n, x).strip() for n, x in enumerate(["login s1 Ann", "redeemed in s1"])]
    found = extract(EVENTS, {"a.log.2": lines[0], "a.log.1": lines[1]})
    assert (list_users(found), found.exit) == (["Ann"], 0)


@pytest.mark.parametrize("user", ["users[session]", "get(users[session], 'nobody')"])
def test_a_key_of_another_file_is_a_gap(user):
    rules = TEXT + EVENTS.replace("users[session]", user)
    files = {"old": LOGIN + REDEEM, "current": REDEEM.replace(":03", ":09")}
    found = extract(rules, files)
    assert (found.exit, [x.subject for x in found.gaps]) == (20, ["learned"])
    found = extract("one_log = ['*']\n" + rules, files)
    assert (list_users(found), found.exit) == (["Ann", "Ann"], 0)


def test_a_key_that_no_file_has_learned_is_only_listed():
    found = extract(TEXT + EVENTS, {"a": LOGIN + REDEEM, "b": REDEEM.replace("s1", "s2")})
    assert (list_users(found), found.exit) == (["Ann", None], 0)


def test_declared_files_whose_times_overlap_need_their_order():
    files = {"a": LOGIN + REDEEM + REDEEM.replace(":03", ":30"), "b": REDEEM.replace(":03", ":09")}
    assert extract("one_log = ['*']\n" + TEXT + EVENTS, files).exit == 20
    assert extract("one_log = [['a', 'b']]\n" + TEXT + EVENTS, files).exit == 0


@pytest.mark.parametrize("key", ["one_log = [3]", "one_log = ['']", "encoding.a = 'klingon'"])
def test_a_wrong_declaration_is_located(key):
    with pytest.raises(spectrace.UsageError, match=r"rules\.toml:1: "):
        extract(f"{key}\n{TEXT}{EVENTS}", {"a": LOGIN})


def test_an_encoding_is_declared_for_the_file_that_needs_it():
    text = LOGIN.replace("Ann", "Zoë") + REDEEM
    files = {"a.log.1": text.encode("cp1252"), "a.log": text.replace("10:00", "10:01")}
    for rules, problem in [("", "a.log.1:1: "), ("encoding = 'cp1252'\n", "a.log: .* UTF-8")]:
        with pytest.raises(spectrace.UsageError, match=problem) as error:
            extract(rules + TEXT + EVENTS, files)
        found = extract(f"{error.value.hint.split('`')[1]}\n{TEXT}{EVENTS}", files)
        assert (list_users(found), found.exit) == (["Zoë", "Zoë"], 0)


def test_standard_input_has_the_encoding_of_all_files(monkeypatch):
    text = (LOGIN.replace("Ann", "Zoë") + REDEEM).encode("cp1252")
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(text)))
    extract("encoding = 'cp1252'\n" + TEXT + EVENTS, {"a": text})
    assert list_users(spectrace.extract("rules.toml", ["a", "-"])) == ["Zoë", "Zoë"]


def test_the_option_names_the_file_too():
    Path("v.spec").write_text(
        "protocol v\nsort User\nvar used: set[User] = {}\n"
        "action Redeem(user: User)\n    require user not in used\n    used += {user}\n"
    )
    Path("b.toml").write_text(
        "sizes.User.from = 'user'\nnames.user = 'User = user'\n[[event]]\ndo = 'Redeem'"
    )
    for name, encoding in {"old": "cp1252", "new": "utf-8"}.items():
        Path(name).write_text('{"user": "Zoë"}\n', encoding)
    for encoding in (None, "cp1252"):
        with pytest.raises(spectrace.UsageError, match="UTF-8") as error:
            spectrace.validate("v.spec", ["old", "new"], "b.toml", encoding=encoding)
        assert "`--encoding old=cp1252`" in error.value.hint
    found = spectrace.validate("v.spec", ["old", "new"], "b.toml", encoding="old=cp1252")
    assert (found.verdict, found.exit) == ("reject", 14)


def test_the_line_that_causes_a_gap_is_shown_with_its_rule():
    rules = TEXT + "[[event]]\nmatch.text = 'Lost'\ngive.ev = \"'lost'\""
    found = extract(rules, {"a": "2026-03-04 10:00:01 ERROR Lost\nTraceback\n  raise Lost(pid)\n"})
    (gap,) = found.gaps
    assert found.exit == 20 and "a:1" not in gap.reason and "a:2" not in gap.reason
    assert "a:3 `raise Lost(pid)` might be an event of rules.toml:2" in gap.reason


def test_openbsd_has_its_own_notice_of_lost_lines():
    notice = "2026-03-04 10:00:02 INFO sendsyslog: dropped 5 messages, error 55, pid 7\n"
    found = extract(TEXT + EVENTS, {"a": LOGIN + notice + REDEEM})
    assert (found.exit, [x.subject for x in found.gaps]) == (20, ["dropped"])
