"""`FOR UPDATE` locks nothing if the row is missing, so two first requests count as one."""

from database import create, execute, transaction

from spectrace.testing import Driver, action


class Quota(Driver, spec="specs/limited.spec"):
    not_checked = ("lines",)

    def setup(self):
        create(quota="key text PRIMARY KEY, used int")

    @action
    def Request(self):
        with transaction() as db:
            used = self.lock(db)
            if used >= self.param("limit"):
                return False
            insert = "INSERT INTO quota VALUES ('key', %s)"
            db.execute(insert + " ON CONFLICT (key) DO UPDATE SET used = excluded.used", [used + 1])
            return True

    def lock(self, db):
        row = db.execute("SELECT used FROM quota WHERE key = 'key' FOR UPDATE").fetchone()
        return row[0] if row else 0

    def observe(self):
        return {"granted": execute("SELECT coalesce(sum(used), 0) FROM quota")[0][0]}


class QuotaFixed(Quota):
    def lock(self, db):
        db.execute("INSERT INTO quota VALUES ('key', 0) ON CONFLICT DO NOTHING")
        return super().lock(db)
