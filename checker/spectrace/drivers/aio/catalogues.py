"""Decides what other sessions may notice of a statement in PostgreSQL.

Only a *plain read* is known to be harmless. The text cannot show that: `SELECT ok FROM book()`
writes, and a view may ask for the time. So the server's catalogue says what the names stand for,
and the definitions of routines and views count as a part of the statement that names them.

So do the policies of a table that it names, and for a write also the rules, defaults, constraints
and the triggers that it can fire. A trigger is a routine like any other: each of its queries sees
the latest commits. Definitions may also use the clock, for which schemas.py adds those of SQLite.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

# Each row has a name, whether it is volatile, its definition, and a pattern for the writes to which
# that applies, which is empty if it also applies to reads. These are the user's routines and
# operators, the server's functions that may have effects, and what is attached to a table or view.
#
# - What is attached is read from the stored expression, since printing it would wait for a lock on
#   the table. The first nine SQLVALUEFUNCTIONs are clocks.
# - It may cause further writes, whose verbs are added to its definition. `*` is for any column.
# - A default is marked as one, since it only stores its value, unless a unique index compares it.
# - Texts come as bytes, since a database in SQL_ASCII does not know their encoding.
ASK_CATALOGUE = r"""
    WITH own AS (
        SELECT oid FROM pg_namespace WHERE nspname NOT IN ('pg_catalog', 'information_schema')),
    attached (relation, expression, writes, causes) AS (
        SELECT polrelid, concat(polqual, polwithcheck), '', '' FROM pg_policy
        UNION ALL SELECT tgrelid, 'funcid ' || tgfoid, concat_ws('|',
            CASE WHEN tgtype & 4 > 0 THEN 'insert|copy' END,
            CASE WHEN tgtype & 8 > 0 THEN 'delete' END,
            CASE WHEN tgtype & 32 > 0 THEN 'truncate' END,
            CASE WHEN tgtype & 16 > 0 THEN concat('(?<!for )(?<!key )update', (
                SELECT '.*(\*|' || string_agg(regexp_replace(attname, '[^a-z_]+', '.*', 'g'), '|')
                    || ')'
                FROM pg_attribute WHERE attrelid = tgrelid AND attnum = ANY (tgattr)
                HAVING bool_and(attgenerated = ''))) END), ''
            FROM pg_trigger WHERE NOT tgisinternal AND tgenabled <> 'D'
        UNION ALL SELECT ev_class, ev_action::text, '', '*' FROM pg_rewrite
            WHERE ev_type = '1' AND ev_class IN (SELECT oid FROM pg_class WHERE relkind = 'v')
        UNION ALL SELECT ev_class, ev_action::text, '.', 'insert delete update *' FROM pg_rewrite
            WHERE ev_type <> '1'
        UNION ALL SELECT adrelid, adbin::text, '.', CASE WHEN NOT EXISTS (SELECT FROM pg_index
            WHERE indrelid = adrelid AND adnum = ANY (indkey) AND (indisunique OR indisexclusion))
            THEN 'default' END FROM pg_attrdef
        UNION ALL SELECT conrelid, conbin::text, '.', '' FROM pg_constraint
        UNION ALL SELECT inhparent, 'relid ' || inhrelid, '.', '' FROM pg_inherits
        UNION ALL SELECT partrelid, 'relid ' || partrelid, 'update', 'insert delete'
            FROM pg_partitioned_table
        UNION ALL SELECT confrelid, 'relid ' || conrelid, 'delete|truncate',
            CASE confdeltype WHEN 'c' THEN '' ELSE 'update *' END
            FROM pg_constraint WHERE confdeltype IN ('c', 'n', 'd')
        UNION ALL SELECT confrelid, 'relid ' || conrelid, 'update', '*'
            FROM pg_constraint WHERE confupdtype IN ('c', 'n', 'd')),
    named (name, is_volatile, definition, writes) AS (
        SELECT proname || '(', provolatile = 'v', CASE WHEN lanname NOT IN ('c', 'internal')
            AND pronamespace IN (TABLE own) THEN pg_get_functiondef(p.oid) END, ''
        FROM pg_proc p JOIN pg_language l ON l.oid = prolang
        WHERE provolatile = 'v' OR pronamespace IN (TABLE own)
        UNION ALL SELECT oprname::text, false, proname || '(', ''
        FROM pg_operator JOIN pg_proc p ON p.oid = oprcode WHERE oprnamespace IN (TABLE own)
        UNION SELECT relname::text, false, concat(causes, ' ', CASE used[1]
            WHEN 'funcid' THEN (SELECT proname || '(' FROM pg_proc WHERE oid = used[2]::oid)
            WHEN 'relid' THEN (SELECT relname::text FROM pg_class WHERE oid = used[2]::oid)
            ELSE CASE WHEN used[2]::int < 9 THEN 'now(' END END), writes
        FROM attached JOIN pg_class c ON c.oid = relation AND relnamespace IN (TABLE own),
            regexp_matches(expression, '(funcid|relid|SQLVALUEFUNCTION :op) ([0-9]+)', 'g') AS used)
    SELECT convert_to(name, code), is_volatile, convert_to(coalesce(definition, ''), code),
        convert_to(writes, code)
    FROM named, coalesce(substring(getdatabaseencoding(), 'SQL_ASCII'), 'UTF8') AS code"""

# The first group is a quoted name, within which no comment or string begins.
COMMENT_OR_STRING = re.compile(
    r"""("[^"]*")|--[^\n]*|/\*.*?\*/|\be'(?:[^'\\]|\\.|'')*'|'[^']*'|(\$(?:[a-z_]\w*)?\$).*?\2""",
    re.DOTALL,
)
NAME = re.compile(r'(\w+)"?\s*(\(?)')  # that of a function comes with its bracket
READS = {"select", "values", "table"}
# These act on the session or its transaction, and mean something else within a further one.
CONTROLS = {
    *("begin", "start", "commit", "end", "rollback", "abort", "savepoint", "release", "prepare"),
    *("set", "reset", "show", "discard", "deallocate", "listen", "unlisten", "lock", "load"),
    *("declare", "fetch", "move", "close", "checkpoint"),
}
LOCKS_OR_WRITES = re.compile(r"\b(into|update|share|insert|delete|merge)\b")
CHANGES_ROWS = re.compile(
    r"\b(insert|replace\s+into|delete|merge|truncate|copy|(?<!for )(?<!key )update)\b"
)
# One that only changes its row, as by `NEW.at := now()`, is a part of its statement.
TRIGGER_WITHOUT_QUERY = re.compile(
    r"(?!.*(?<!')(?<!distinct )(?<!epoch )"
    r"\b(select|from|table|insert|update|delete|merge|perform|execute|call)\b)"
    r".*\breturns trigger\s+language plpgsql\b",
    re.DOTALL,
)
NEEDS_NO_TRANSACTION = re.compile(
    r"\s*(vacuum|reindex|cluster|(create|drop|alter)\s+(database|tablespace|system|subscription)"
    r"|(create|drop|alter)\b.*\bconcurrently)\b",
    re.DOTALL,
)
ENDS_TRANSACTION = re.compile(r"\b(commit|rollback)\b")
BOUNDARIES = {"begin", "start", "commit", "end", "rollback", "abort"}


class Effects(NamedTuple):
    may_write: bool
    commits: bool
    """Does the text itself commit?"""
    fits_transaction: bool
    """Does it mean the same between BEGIN and COMMIT?"""
    routines: tuple[str, ...]
    """The user's routines that it runs, which may have several steps; also DO and EXECUTE."""
    routine_commits: bool
    has_parts: bool
    """Does it have several statements that read or write?"""
    definitions: str
    """Of all that it names or fires."""


class Catalogue:
    """rows: the answer to ASK_CATALOGUE."""

    def __init__(self, rows: Iterable[tuple[bytes, bool, bytes, bytes]]) -> None:
        self._volatile: set[str] = set()
        self._definitions: dict[str, str] = {}  # of all objects with a name
        self._on_write: dict[str, list[tuple[str, str]]] = {}  # likewise, each with its pattern
        self._operators: list[str] = []
        for raw_name, is_volatile, *raw in rows:
            texts = (str(x, "utf-8", "replace").lower() for x in (raw_name, *raw))
            name, definition, writes = texts
            if words := NAME.findall(name):
                name = "".join(words[-1])
            elif name not in self._operators:
                self._operators.append(name)
            if is_volatile:
                self._volatile.add(name)
            if writes:
                self._on_write.setdefault(name, []).append((writes, f" {definition}"))
            elif definition:
                self._definitions[name] = f"{self._definitions.get(name, '')} {definition}"
        self._routines = {
            name
            for name in self._volatile & self._definitions.keys()
            if not TRIGGER_WITHOUT_QUERY.match(self._definitions[name])
        }

    def find_effects(self, statement: str) -> Effects:
        code = COMMENT_OR_STRING.sub(r" \1", statement := statement.lower())
        verbs = [word[0] for part in code.split(";") if (word := re.search(r"\w+", part))]
        work = [verb for verb in verbs if verb not in CONTROLS]
        runs_code = work or "declare" in verbs  # a cursor's query runs when it is fetched
        names = self._collect_names(statement if "do" in verbs else code) if runs_code else {}
        definitions = "".join(names.values())
        routines = [name for name in names if name in self._routines]
        may_write = bool(work) and bool(
            not READS.issuperset(work)
            or LOCKS_OR_WRITES.search(code)
            or self._volatile.intersection(names)
        )
        may_commit = {"call", "do"} & set(verbs) and ENDS_TRANSACTION.search(
            statement + definitions
        )
        is_alone = may_commit or BOUNDARIES.intersection(verbs) or NEEDS_NO_TRANSACTION.match(code)
        named = [name.removesuffix("(") for name in routines]
        named += [verb.upper() for verb in verbs if verb in ("do", "execute")]
        commits = "commit" in verbs or "end" in verbs
        has_parts = len(work) > 1
        if named and not CHANGES_ROWS.search(statement):  # what its writes fire is unknown
            definitions += "; now()"
        return Effects(
            may_write, commits, not is_alone, tuple(named), bool(may_commit), has_parts, definitions
        )

    def _collect_names(self, text: str, caused: str = "") -> dict[str, str]:
        """The names in a statement and in their definitions, each with its definition.

        caused: the definitions that an earlier pass has found. Their writes fire triggers, too.
        """
        writes = text + caused if CHANGES_ROWS.search(text) else ""
        names: dict[str, str] = {}
        texts = [text]
        for each in texts:
            found = [operator for operator in self._operators if operator in each]
            for word, bracket in NAME.findall(each):
                found += word, word + bracket  # as in `INSERT INTO claims (n)`
            for name in found:
                if name not in names:
                    attached = self._on_write.get(name, ())
                    fired = [x for pattern, x in attached if re.search(pattern, writes, re.DOTALL)]
                    names[name] = "".join([self._definitions.get(name, ""), *fired])
                    texts.append(names[name])
        new = "".join(x for x in names.values() if x not in caused)
        return self._collect_names(text, caused + new) if writes and new else names
