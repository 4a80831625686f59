"""Which isolation level of PostgreSQL prevents which anomaly? Set `level` to find out."""

from database import create, execute, transaction
from psycopg.errors import SerializationFailure

from spectrace.testing import Driver, action


class Isolation(Driver, spec="specs/anomalies.spec"):
    not_checked = ("lines",)
    level = "READ COMMITTED"
    aborts = (SerializationFailure,)

    def setup(self):
        create(bank="id int PRIMARY KEY, counter int, on_call bool, coins int")
        execute("INSERT INTO bank VALUES (0, 0, true, 0), (1, 0, true, 1)")

    def observe(self):
        rows = execute("SELECT id, counter, on_call, coins FROM bank ORDER BY id")
        return {
            "counter": rows[0][1],
            "on_call": {row[0] for row in rows if row[2]},
            "coins": {row[0]: row[3] for row in rows},
        }


def read(db, column, row):
    return db.execute(f"SELECT {column} FROM bank WHERE id = %s", [row]).fetchone()[0]


class LostUpdate(Isolation):
    skip = ("Leave", "Join", "Transfer", "Total")

    @action
    def Increment(self):
        with transaction(self.level) as db:
            counter = (read(db, "counter", 0) + 1) % 8
            db.execute("UPDATE bank SET counter = %s WHERE id = 0", [counter])


class WriteSkew(Isolation):
    skip = ("Increment", "Transfer", "Total")

    @action
    def Leave(self, doctor):
        with transaction(self.level) as db:
            may_leave = read(db, "on_call", 1 - doctor)
            if may_leave:
                db.execute("UPDATE bank SET on_call = false WHERE id = %s", [doctor])
            return may_leave

    @action
    def Join(self, doctor):
        with transaction(self.level) as db:
            db.execute("UPDATE bank SET on_call = true WHERE id = %s", [doctor])


class ReadSkew(Isolation):
    skip = ("Increment", "Leave", "Join")

    @action
    def Transfer(self):
        with transaction(self.level) as db:
            db.execute("UPDATE bank SET coins = 1 - coins WHERE id = 0")
            db.execute("UPDATE bank SET coins = 1 - coins WHERE id = 1")

    @action
    def Total(self):
        with transaction(self.level) as db:
            return read(db, "coins", 0) + read(db, "coins", 1)
